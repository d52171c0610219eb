groups:
  - name: platform-figures
    rules:
      - record: job:http_requests:rate5m
        expr: sum by (job) (rate(http_server_request_duration_seconds_count[5m]))
      - record: job:http_errors:ratio5m
        expr: >-
          sum by (job) (rate(http_server_request_duration_seconds_count{http_response_status_code=~"5.."}[5m]))
          / job:http_requests:rate5m
      - record: job:http_duration_seconds:p99_5m
        expr: >-
          histogram_quantile(0.99, sum by (job, le) (
            rate(http_server_request_duration_seconds_bucket[5m])))
      # Ready and unacknowledged messages.
      - record: queue:messages:sum
        expr: sum by (queue) (rabbitmq_detailed_queue_messages{queue=~"(main|admin)(.dead|.unlikes|.visits|.arrivals|.shop|.pages)?"})
      # All replicas report the same value, so use the maximum. Likes whose messages are delayed are also part of the difference.
      - record: platform:like_difference:likes
        expr: abs(max(likes_stored) - max(likes_total))

  - name: platform-alerts
    rules:
      - alert: PlatformServiceDown
        expr: up{job=~"main-api|main-worker|admin-api|admin-worker|rabbitmq|mysql"} == 0 or label_replace(mysql_up == 0, "job", "mysql", "", "")
        for: 2m
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.job }} on {{ $labels.instance }} is not reachable"
          runbook_url: docs/deploy/monitoring.md#platformservicedown
      - alert: PlatformServiceMissing
        expr: >-
          absent(up{job="main-api"}) or absent(up{job="main-worker"}) or absent(up{job="admin-api"}) or absent(up{job="admin-worker"})
          or absent(up{job="rabbitmq"})
        for: 5m
        labels: { severity: critical }
        annotations:
          summary: "no instance of {{ $labels.job }} is running"
          runbook_url: docs/deploy/monitoring.md#platformservicemissing
      # Without their metrics, the alerts for queues, outboxes and likes would stay silent.
      - alert: PlatformMetricsMissing
        expr: >-
          absent(rabbitmq_detailed_queue_messages{queue="main"}) or absent(rabbitmq_detailed_queue_messages{queue="admin"})
          or absent(rabbitmq_detailed_queue_messages{queue="main.shop"}) or absent(rabbitmq_detailed_queue_messages{queue="admin.unlikes"})
          or absent(rabbitmq_detailed_queue_messages{queue="admin.visits"}) or absent(rabbitmq_detailed_queue_messages{queue="admin.arrivals"})
          or absent(rabbitmq_detailed_queue_messages{queue="main.pages"})
          or absent(rabbitmq_detailed_queue_messages{queue="main.dead"}) or absent(rabbitmq_detailed_queue_messages{queue="admin.dead"})
          or absent(rabbitmq_detailed_queue_consumers{job="rabbitmq-queues"})
          or absent(messaging_outbox_oldest_age_seconds{job="main-api"}) or absent(messaging_outbox_oldest_age_seconds{job="admin-api"})
          or absent(likes_stored{job="main-worker"}) or absent(likes_total{job="admin-worker"})
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "metrics of {{ or $labels.queue $labels.job }} are missing, so their alerts can't fire"
          runbook_url: docs/deploy/monitoring.md#platformmetricsmissing
      - alert: PlatformErrors
        expr: job:http_errors:ratio5m > 0.05
        for: 5m
        labels: { severity: critical }
        annotations:
          summary: "{{ $value | humanizePercentage }} of the requests to {{ $labels.job }} fail"
          runbook_url: docs/deploy/monitoring.md#platformerrors
      - alert: PlatformSlow
        expr: job:http_duration_seconds:p99_5m > 1
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "one of 100 requests to {{ $labels.job }} takes longer than {{ $value | humanizeDuration }}"
          runbook_url: docs/deploy/monitoring.md#platformslow
      - alert: PlatformDeadLetters
        expr: queue:messages:sum{queue=~".+dead"} > 0
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: "{{ $value }} dead letters in {{ $labels.queue }}"
          runbook_url: docs/deploy/monitoring.md#platformdeadletters
      - alert: PlatformOutboxOld
        expr: max by (job) (messaging_outbox_oldest_age_seconds) > 60
        for: 2m
        labels: { severity: critical }
        annotations:
          summary: "the oldest event of {{ $labels.job }} has been waiting for publication for {{ $value | humanizeDuration }}"
          runbook_url: docs/deploy/monitoring.md#platformoutboxold
      - alert: PlatformNoConsumers
        expr: sum by (queue) (rabbitmq_detailed_queue_consumers{queue=~"main|admin|admin.unlikes|admin.visits|admin.arrivals|main.shop|main.pages"}) == 0
        for: 2m
        labels: { severity: critical }
        annotations:
          summary: "no process consumes the queue {{ $labels.queue }}"
          runbook_url: docs/deploy/monitoring.md#platformnoconsumers
      - alert: PlatformBacklog
        expr: queue:messages:sum{queue=~"main|admin|admin.unlikes|admin.visits|admin.arrivals|main.shop|main.pages"} > 1000
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "{{ $value }} messages are waiting in {{ $labels.queue }}"
          runbook_url: docs/deploy/monitoring.md#platformbacklog
      - alert: PlatformWebhookFailing
        expr: max(webhooks_endpoints{state="failing"}) > 0
        for: 30m
        labels: { severity: warning }
        annotations:
          summary: "failing endpoints of webhooks: {{ $value }}"
          runbook_url: docs/deploy/monitoring.md#platformwebhookfailing
      - alert: PlatformJobOverdue
        expr: max by (job, name) (jobs_overdue_seconds) > 3600
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.name }} in {{ $labels.job }} has not succeeded for more than an hour"
          runbook_url: docs/deploy/monitoring.md#platformjoboverdue
      - alert: PlatformDataDiffers
        expr: max(consistency_differences) > 0
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: "differences between Admin and Main that aren't repaired: {{ $value }}"
          runbook_url: docs/deploy/monitoring.md#platformdatadiffers
      - alert: PlatformComparisonStalled
        expr: max(consistency_stalled) > 0
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: "Admin and Main aren't compared, so lost events aren't repaired"
          runbook_url: docs/deploy/monitoring.md#platformcomparisonstalled
      # The two gauges can be up to 75 seconds apart, so ignore as many likes as arrive in this time.
      - alert: PlatformLikeDrift
        expr: >-
          min_over_time(platform:like_difference:likes[30m])
          > (75 * sum(rate(likes_requests_total{outcome=~"liked|unliked"}[30m])) or vector(0))
        for: 15m
        labels: { severity: warning }
        annotations:
          summary: "Admin's counts differ from Main's likes by {{ $value }}"
          runbook_url: docs/deploy/monitoring.md#platformlikedrift
      - alert: PlatformSignInFailures
        expr: sum(increase(signin_refused_total[15m])) > 50
        labels: { severity: warning }
        annotations:
          summary: "{{ $value | humanize }} sign-in attempts were refused in 15 minutes"
          runbook_url: docs/deploy/monitoring.md#platformsigninfailures
      - alert: PlatformCertificateExpires
        expr: min by (job, setting) (certificate_not_after_seconds) - time() < 21 * 86400
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "the certificate of {{ $labels.setting }} in {{ $labels.job }} expires in {{ $value | humanizeDuration }}"
          runbook_url: docs/deploy/monitoring.md#platformcertificateexpires
