apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: platform
spec:
  jobLabel: app.kubernetes.io/name
  # Migrations and backups have this label too, but not the port.
  selector: { matchLabels: { app.kubernetes.io/part-of: productplatform } }
  podMetricsEndpoints: [{ port: metrics, interval: 15s }]
---
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: rabbitmq
spec:
  selector: { matchLabels: { app.kubernetes.io/name: messaging } }
  podMetricsEndpoints:
    - { port: prometheus, interval: 15s, relabelings: [{ targetLabel: job, replacement: rabbitmq }] }
    - port: prometheus
      interval: 15s
      path: /metrics/detailed
      params: { family: [queue_coarse_metrics, queue_consumer_count] }
      relabelings: [{ targetLabel: job, replacement: rabbitmq-queues }]
