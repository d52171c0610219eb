# Sends each group of alerts when it begins, every four hours while it lasts, and when it ends. For mails instead of chat messages, replace slack_configs with
# email_configs.
route:
  receiver: chat
  group_by: [alertname, environment]
  group_wait: 30s
  group_interval: 1m
  repeat_interval: 4h
  routes:
    - matchers: [alertname = PlatformWatchdog]
      receiver: watchdog
      repeat_interval: 1m

receivers:
  # The script 'start' adds WATCHDOG_URL here. Without it, the alert is dropped.
  - name: watchdog
  - name: chat
    slack_configs:
      # The script 'start' writes this file.
      - api_url_file: /tmp/alerts-url
        send_resolved: true
        title: "{{ .Status | toUpper }}: {{ .CommonLabels.alertname }}{{ with .CommonLabels.environment }} ({{ . }}){{ end }}"
        text: "{{ range .Alerts }}{{ .Annotations.summary }} ({{ .Annotations.runbook_url }})\n{{ end }}"
