# Kubernetes doesn't get this rule, because kube-prometheus-stack has its own alert Watchdog.
groups:
  - name: platform-watchdog
    rules:
      - alert: PlatformWatchdog
        expr: vector(1)
        labels: { severity: none }
        annotations:
          summary: "the monitoring works"
          runbook_url: docs/deploy/monitoring.md#platformwatchdog
