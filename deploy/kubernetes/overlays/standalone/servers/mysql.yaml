apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: mysql
spec:
  serviceName: mysql
  selector: { matchLabels: { app.kubernetes.io/name: mysql } }
  template:
    metadata: { labels: { app.kubernetes.io/name: mysql } }
    spec:
      serviceAccountName: productplatform
      automountServiceAccountToken: false
      enableServiceLinks: false
      terminationGracePeriodSeconds: 60
      securityContext:
        runAsNonRoot: true
        runAsUser: 999
        runAsGroup: 999
        fsGroup: 999
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: { type: RuntimeDefault }
      containers:
        - name: mysql
          # A long-term release, because the data can't go back to an older one.
          image: docker.io/library/mysql:9.7
          # Each of the eight processes can open 100 connections.
          args: [--max-connections=900]
          env: [{ name: MYSQL_ROOT_PASSWORD_FILE, value: /run/platform/root-password }]
          ports: [{ name: mysql, containerPort: 3306 }]
          # During its initialization, the server listens only on its socket. There is no liveness probe, which could interrupt a recovery.
          readinessProbe: { exec: { command: [mysqladmin, ping, --host=127.0.0.1, --user=root, --silent] }, periodSeconds: 3, timeoutSeconds: 10 }
          resources: { requests: { cpu: 100m, memory: 512Mi }, limits: { memory: 2Gi } }
          securityContext: { readOnlyRootFilesystem: true, allowPrivilegeEscalation: false, capabilities: { drop: [ALL] } }
          volumeMounts:
            # MySQL initializes only an empty folder, and the root of a volume can have lost+found.
            - { name: data, mountPath: /var/lib/mysql, subPath: mysql }
            - { name: secrets, mountPath: /run/platform, readOnly: true }
            - { name: secrets, mountPath: /docker-entrypoint-initdb.d/accounts.sql, subPath: accounts.sql, readOnly: true }
            - { name: tmp, mountPath: /tmp, subPath: tmp }
            - { name: tmp, mountPath: /var/run/mysqld, subPath: run }
      volumes:
        - { name: secrets, secret: { secretName: mysql } }
        - { name: tmp, emptyDir: {} }
  volumeClaimTemplates:
    - metadata: { name: data }
      spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 10Gi } } }
---
apiVersion: v1
kind: Service
metadata:
  name: mysql
spec:
  selector: { app.kubernetes.io/name: mysql }
  ports: [{ name: mysql, port: 3306 }]
