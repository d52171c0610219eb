apiVersion: apps/v1
kind: Deployment
metadata:
  name: main-api
  labels: { productplatform/process: main-api }
spec:
  selector: { matchLabels: { app.kubernetes.io/name: main-api } }
  template:
    metadata: { labels: { app.kubernetes.io/name: main-api } }
    spec:
      containers:
        - name: process
          image: productplatform/main-api
          env: [{ name: services__admin-api__http__0, value: "http://admin-api:8080" }]
          readinessProbe: { httpGet: { path: /ready, port: http } }
      volumes: [{ name: secrets, secret: { secretName: main } }]
---
apiVersion: v1
kind: Service
metadata:
  name: main-api
spec:
  selector: { app.kubernetes.io/name: main-api }
  ports: [{ name: http, port: 8080 }]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: main-api
spec:
  maxUnavailable: 1
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector: { matchLabels: { app.kubernetes.io/name: main-api } }
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata:
  name: main-api
spec:
  scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: main-api }
  minReplicas: 2
  maxReplicas: 6
  metrics: [{ type: Resource, resource: { name: cpu, target: { type: Utilization, averageUtilization: 60 } } }]
