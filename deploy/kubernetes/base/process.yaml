# The common settings of the four Deployments. deploy/ci/deploy applies them in turn, by their label productplatform/process.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: every
spec:
  # The autoscalers set the number of replicas.
  strategy: { rollingUpdate: { maxUnavailable: 0, maxSurge: 1 } }
  template:
    metadata: { labels: { app.kubernetes.io/part-of: productplatform } }
    spec:
      serviceAccountName: productplatform
      automountServiceAccountToken: false
      # A process stops within 20 seconds.
      terminationGracePeriodSeconds: 30
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        # Otherwise, each start of a Pod changes the group of every picture.
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: { type: RuntimeDefault }
      topologySpreadConstraints:
        - topologyKey: topology.kubernetes.io/zone
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector: { matchLabels: { app.kubernetes.io/part-of: productplatform } }
          matchLabelKeys: [app.kubernetes.io/name]
        - topologyKey: kubernetes.io/hostname
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector: { matchLabels: { app.kubernetes.io/part-of: productplatform } }
          matchLabelKeys: [app.kubernetes.io/name]
      containers:
        - name: process
          envFrom: [{ configMapRef: { name: platform } }]
          ports: [{ name: http, containerPort: 8080 }, { name: metrics, containerPort: 9090 }]
          # On a busy node, a healthy process needs more than the default timeout of one second.
          startupProbe: { httpGet: { path: /alive, port: http }, periodSeconds: 2, timeoutSeconds: 5, failureThreshold: 60 }
          # A short period keeps a rollout short. A Pod still gets requests until it has failed for 30 seconds.
          readinessProbe: { periodSeconds: 3, timeoutSeconds: 5, failureThreshold: 10 }
          livenessProbe: { httpGet: { path: /alive, port: http }, periodSeconds: 10, timeoutSeconds: 5, failureThreshold: 6 }
          # Kubernetes removes the endpoints of a Pod shortly after it asks the Pod to stop. Serve requests until then.
          lifecycle: { preStop: { sleep: { seconds: 5 } } }
          resources: { requests: { cpu: 250m, memory: 256Mi }, limits: { memory: 512Mi } }
          securityContext: { readOnlyRootFilesystem: true, allowPrivilegeEscalation: false, capabilities: { drop: [ALL] } }
          volumeMounts: [{ name: secrets, mountPath: /run/secrets, readOnly: true }, { name: tmp, mountPath: /tmp }]
      volumes: [{ name: tmp, emptyDir: { sizeLimit: 512Mi } }]
