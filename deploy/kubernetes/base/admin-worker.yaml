apiVersion: apps/v1
kind: Deployment
metadata:
  name: admin-worker
  labels: { productplatform/process: admin-worker }
spec:
  selector: { matchLabels: { app.kubernetes.io/name: admin-worker } }
  template:
    metadata: { labels: { app.kubernetes.io/name: admin-worker } }
    spec:
      containers:
        - name: process
          image: productplatform/admin-worker
          env: [{ name: services__main-worker__http__0, value: "http://main-worker:8080" }]
          readinessProbe: { httpGet: { path: "/alive?afterFirstRead", port: http } }
      volumes: [{ name: secrets, secret: { secretName: admin } }]
---
apiVersion: v1
kind: Service
metadata:
  name: admin-worker
spec:
  selector: { app.kubernetes.io/name: admin-worker }
  ports: [{ name: http, port: 8080 }]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: admin-worker
spec:
  maxUnavailable: 1
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector: { matchLabels: { app.kubernetes.io/name: admin-worker } }
---
# Scales with the queue: one replica for every 500 waiting messages. At least one is needed, because the worker also maintains the data.
apiVersion: keda.sh/v1alpha1
kind: ScaledObject
metadata:
  name: admin-worker
spec:
  scaleTargetRef: { name: admin-worker }
  minReplicaCount: 2
  maxReplicaCount: 6
  triggers:
    - type: rabbitmq
      metadata: { protocol: amqp, queueName: admin, mode: QueueLength, value: "500" }
      authenticationRef: { name: admin-worker }
---
apiVersion: keda.sh/v1alpha1
kind: TriggerAuthentication
metadata:
  name: admin-worker
spec:
  secretTargetRef: [{ parameter: host, name: admin, key: RABBIT_MQ_URL }]
