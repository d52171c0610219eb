# The Pod in which deploy/ci/backup runs its commands. That script fills in the image and the name of the settings. Without a volume for the
# photos, it drops each line with "pictures".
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
      image: productplatform/admin-worker
      command: [dotnet, /app/ProductPlatform.BackupTool.dll, pod, idle]
      envFrom: [{ configMapRef: { name: platform } }]
      env:
        # A backup has the database of each connection string whose name ends with "db".
        - { name: ConnectionStrings__maindb, valueFrom: { secretKeyRef: { name: main, key: ConnectionStrings__maindb } } }
        - { name: ConnectionStrings__admindb, valueFrom: { secretKeyRef: { name: admin, key: ConnectionStrings__admindb } } }
        - { name: ConnectionStrings__main-messaging, valueFrom: { secretKeyRef: { name: main, key: ConnectionStrings__messaging } } }
        - { name: ConnectionStrings__admin-messaging, valueFrom: { secretKeyRef: { name: admin, key: ConnectionStrings__messaging } } }
        # The mounted Secret provides only certificates. Its settings are those of one service.
        - { name: Secrets__Directory, value: /none }
        - { name: DataProtection__CertificateFile, value: /run/secrets/keys.pem }
        - { name: Backup__AdminCommand, value: kubectl exec --namespace productplatform deployment/admin-worker -- dotnet /app/Admin.Worker.dll }
        - { name: Backup__RepairCommand, value: deploy/ci/backup repair <an earlier backup> }
      # A restore runs five processes.
      resources: { requests: { cpu: 50m, memory: 128Mi }, limits: { memory: 1536Mi } }
      securityContext: { readOnlyRootFilesystem: true, allowPrivilegeEscalation: false, capabilities: { drop: [ALL] } }
      volumeMounts:
        - { name: tmp, mountPath: /tmp }
        - { name: trust, mountPath: /run/secrets, readOnly: true }
        - { name: pictures, mountPath: /pictures }
  volumes:
    - { name: tmp, emptyDir: {} }
    - { name: trust, secret: { secretName: admin } }
    - { name: pictures, persistentVolumeClaim: { claimName: pictures } }
