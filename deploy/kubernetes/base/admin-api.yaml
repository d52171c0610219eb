apiVersion: apps/v1
kind: Deployment
metadata:
  name: admin-api
  labels: { productplatform/process: admin-api }
spec:
  selector: { matchLabels: { app.kubernetes.io/name: admin-api } }
  template:
    metadata: { labels: { app.kubernetes.io/name: admin-api } }
    spec:
      containers:
        - name: process
          image: productplatform/admin-api
          env: [{ name: services__main-worker__http__0, value: "http://main-worker:8080" }]
          readinessProbe: { httpGet: { path: /ready, port: http } }
      volumes: [{ name: secrets, secret: { secretName: admin } }]
---
apiVersion: v1
kind: Service
metadata:
  name: admin-api
spec:
  selector: { app.kubernetes.io/name: admin-api }
  ports: [{ name: http, port: 8080 }]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: admin-api
spec:
  maxUnavailable: 1
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector: { matchLabels: { app.kubernetes.io/name: admin-api } }
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata:
  name: admin-api
spec:
  scaleTargetRef: { apiVersion: apps/v1, kind: Deployment, name: admin-api }
  minReplicas: 2
  maxReplicas: 6
  metrics: [{ type: Resource, resource: { name: cpu, target: { type: Utilization, averageUtilization: 60 } } }]
