# The Pod in which deploy/ci/backup runs deploy/backup. Without a volume for the photos, that script drops each line with "pictures".
apiVersion: v1
kind: Pod
metadata:
  name: backup
  labels: { app.kubernetes.io/name: backup, app.kubernetes.io/part-of: productplatform }
spec:
  restartPolicy: Never
  terminationGracePeriodSeconds: 1
  serviceAccountName: productplatform
  automountServiceAccountToken: false
  enableServiceLinks: false
  securityContext:
    runAsNonRoot: true
    runAsUser: 10001
    runAsGroup: 10001
    fsGroup: 10001
    fsGroupChangePolicy: OnRootMismatch
    seccompProfile: { type: RuntimeDefault }
  # The node that has the volume, unless no service runs.
  affinity:
    podAffinity:
      requiredDuringSchedulingIgnoredDuringExecution:
        - topologyKey: kubernetes.io/hostname
          labelSelector: { matchExpressions: [{ key: app.kubernetes.io/name, operator: In, values: [admin-api, admin-worker, main-api, backup] }] }
  containers:
    - name: backup
      image: docker.io/library/mysql:9.7
      # The Pod ends by itself if the script is killed.
      command: [sleep, 1d]
      env:
        - { name: ConnectionStrings__maindb, valueFrom: { secretKeyRef: { name: main, key: ConnectionStrings__maindb } } }
        - { name: ConnectionStrings__admindb, valueFrom: { secretKeyRef: { name: admin, key: ConnectionStrings__admindb } } }
        - { name: Pictures__Folder, value: /pictures }
      resources: { requests: { cpu: 50m, memory: 64Mi }, limits: { memory: 512Mi } }
      securityContext: { readOnlyRootFilesystem: true, allowPrivilegeEscalation: false, capabilities: { drop: [ALL] } }
      volumeMounts:
        - { name: tmp, mountPath: /tmp }
        - { name: trust, mountPath: /run/secrets, readOnly: true }
        - { name: pictures, mountPath: /pictures }
  volumes:
    - { name: tmp, emptyDir: {} }
    - { name: trust, secret: { secretName: main, optional: true, items: [{ key: ca.pem, path: ca.pem }] } }
    - { name: pictures, persistentVolumeClaim: { claimName: pictures } }
