apiVersion: batch/v1
kind: Job
metadata:
  name: main-migrate
  labels: { app.kubernetes.io/component: migration }
spec:
  # An interrupted migration can be repeated and continues where it stopped.
  backoffLimit: 3
  activeDeadlineSeconds: 1800
  template:
    metadata: { labels: { app.kubernetes.io/name: main-migrate, app.kubernetes.io/part-of: productplatform } }
    spec:
      restartPolicy: Never
      serviceAccountName: productplatform
      automountServiceAccountToken: false
      securityContext: { runAsNonRoot: true, runAsUser: 10001, runAsGroup: 10001, fsGroup: 10001, seccompProfile: { type: RuntimeDefault } }
      containers:
        - name: process
          image: productplatform/main-worker
          args: [migrate]
          env:
            - { name: SECRET_NAME, value: "" }
            - { name: SQL_SSL_CA, value: /app/rds-ca.pem }
            - { name: DataProtection__CertificateFile, value: /run/secrets/keys.pem }
          resources: { requests: { cpu: 100m, memory: 256Mi }, limits: { memory: 512Mi } }
          securityContext: { readOnlyRootFilesystem: true, allowPrivilegeEscalation: false, capabilities: { drop: [ALL] } }
          volumeMounts: [{ name: secrets, mountPath: /run/secrets, readOnly: true }, { name: tmp, mountPath: /tmp }]
      volumes:
        - { name: secrets, projected: { sources: [{ secret: { name: main } }] } }
        - { name: tmp, emptyDir: { sizeLimit: 64Mi } }
---
apiVersion: batch/v1
kind: Job
metadata:
  name: admin-migrate
  labels: { app.kubernetes.io/component: migration }
spec:
  # An interrupted migration can be repeated and continues where it stopped.
  backoffLimit: 3
  activeDeadlineSeconds: 1800
  template:
    metadata: { labels: { app.kubernetes.io/name: admin-migrate, app.kubernetes.io/part-of: productplatform } }
    spec:
      restartPolicy: Never
      serviceAccountName: productplatform
      automountServiceAccountToken: false
      securityContext: { runAsNonRoot: true, runAsUser: 10001, runAsGroup: 10001, fsGroup: 10001, seccompProfile: { type: RuntimeDefault } }
      containers:
        - name: process
          image: productplatform/admin-worker
          args: [migrate]
          env:
            - { name: SECRET_NAME, value: "" }
            - { name: SQL_SSL_CA, value: /app/rds-ca.pem }
            - { name: DataProtection__CertificateFile, value: /run/secrets/keys.pem }
          resources: { requests: { cpu: 100m, memory: 256Mi }, limits: { memory: 512Mi } }
          securityContext: { readOnlyRootFilesystem: true, allowPrivilegeEscalation: false, capabilities: { drop: [ALL] } }
          volumeMounts: [{ name: secrets, mountPath: /run/secrets, readOnly: true }, { name: tmp, mountPath: /tmp }]
      volumes:
        - { name: secrets, projected: { sources: [{ secret: { name: admin } }] } }
        - { name: tmp, emptyDir: { sizeLimit: 64Mi } }
