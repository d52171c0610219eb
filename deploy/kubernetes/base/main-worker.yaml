apiVersion: apps/v1
kind: Deployment
metadata:
  name: main-worker
  labels: { productplatform/process: main-worker }
spec:
  # One replica consumes messages, the other is on standby.
  replicas: 2
  selector: { matchLabels: { app.kubernetes.io/name: main-worker } }
  template:
    metadata: { labels: { app.kubernetes.io/name: main-worker } }
    spec:
      containers:
        - name: process
          image: productplatform/main-worker
          readinessProbe: { httpGet: { path: "/alive?afterFirstRead", port: http } }
      volumes: [{ name: secrets, secret: { secretName: main } }]
---
apiVersion: v1
kind: Service
metadata:
  name: main-worker
spec:
  selector: { app.kubernetes.io/name: main-worker }
  ports: [{ name: http, port: 8080 }]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: main-worker
spec:
  maxUnavailable: 1
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector: { matchLabels: { app.kubernetes.io/name: main-worker } }
