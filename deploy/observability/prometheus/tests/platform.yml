# promtool test rules deploy/observability/prometheus/tests/platform.yml
rule_files: [../rules/platform.yml]
evaluation_interval: 1m
group_eval_order: [platform-figures, platform-alerts]

tests:
  - name: only a process that is unreachable for two minutes causes an alert
    interval: 1m
    input_series:
      - { series: 'up{job="mysql", instance="e"}', values: "1x90" }
      - { series: 'up{job="main-api", instance="a"}', values: "1 1 0x8" }
      - { series: 'up{job="main-api", instance="b"}', values: "1x10" }
      - { series: 'up{job="main-worker", instance="a"}', values: "1x10" }
      - { series: 'up{job="admin-api", instance="a"}', values: "1x10" }
      - { series: 'up{job="rabbitmq", instance="a"}', values: "1x10" }
      - { series: 'mysql_up{job="mysql", instance="e"}', values: "1 0x9" }
    alert_rule_test:
      - { eval_time: 2m, alertname: PlatformServiceDown, exp_alerts: [] }
      - eval_time: 5m
        alertname: PlatformServiceDown
        exp_alerts:
          - exp_labels: { severity: critical, environment: production, job: main-api, process: main-api, instance: a }
            exp_annotations: { summary: "main-api on a is not reachable", runbook_url: "docs/deploy/monitoring.md#platformservicedown" }
          - exp_labels: { severity: critical, environment: production, job: mysql, process: mysql, instance: e }
            exp_annotations: { summary: "mysql on e is not reachable", runbook_url: "docs/deploy/monitoring.md#platformservicedown" }
      - eval_time: 6m
        alertname: PlatformServiceMissing
        exp_alerts:
          - exp_labels: { severity: critical, environment: production, job: admin-worker, process: admin-worker }
            exp_annotations: { summary: "no instance of admin-worker is running", runbook_url: "docs/deploy/monitoring.md#platformservicemissing" }

  - name: a metric that other alerts need causes an alert when it disappears
    interval: 1m
    input_series:
      - { series: 'up{job="rabbitmq-queues"}', values: "1x90" }
      - { series: 'up{job="main-api"}', values: "1x90" }
      - { series: 'up{job="admin-api"}', values: "1x90" }
      - { series: 'up{job="main-worker"}', values: "1x90" }
      - { series: 'up{job="admin-worker"}', values: "1x90" }
      - { series: 'rabbitmq_detailed_queue_messages{job="rabbitmq-queues", queue="main"}', values: "0x30" }
      - { series: 'rabbitmq_detailed_queue_messages{job="rabbitmq-queues", queue="main.shop"}', values: "0x30" }
      - { series: 'rabbitmq_detailed_queue_messages{job="rabbitmq-queues", queue="main.pages"}', values: "0x30" }
      - { series: 'rabbitmq_detailed_queue_messages{job="rabbitmq-queues", queue="main.dead"}', values: "0x15 stale" }
      - { series: 'rabbitmq_detailed_queue_messages{job="rabbitmq-queues", queue="admin"}', values: "0x30" }
      - { series: 'rabbitmq_detailed_queue_messages{job="rabbitmq-queues", queue="admin.unlikes"}', values: "0x30" }
      - { series: 'rabbitmq_detailed_queue_messages{job="rabbitmq-queues", queue="admin.visits"}', values: "0x30" }
      - { series: 'rabbitmq_detailed_queue_messages{job="rabbitmq-queues", queue="admin.arrivals"}', values: "0x30" }
      - { series: 'rabbitmq_detailed_queue_messages{job="rabbitmq-queues", queue="admin.dead"}', values: "0x30" }
      - { series: 'rabbitmq_detailed_queue_consumers{job="rabbitmq-queues", queue="main"}', values: "1x30" }
      - { series: 'messaging_outbox_oldest_age_seconds{job="main-api"}', values: "0x30" }
      - { series: 'messaging_outbox_oldest_age_seconds{job="admin-api"}', values: "0x30" }
      - { series: 'likes_stored{job="main-worker"}', values: "0x30" }
      - { series: 'likes_total{job="admin-worker"}', values: "0x15 stale" }
    alert_rule_test:
      - { eval_time: 25m, alertname: PlatformMetricsMissing, exp_alerts: [] }
      - eval_time: 27m
        alertname: PlatformMetricsMissing
        exp_alerts:
          - exp_labels: { severity: warning, environment: production, queue: main.dead, process: rabbitmq }
            exp_annotations: { summary: "metrics of main.dead are missing, so their alerts can't fire", runbook_url: "docs/deploy/monitoring.md#platformmetricsmissing" }
          - exp_labels: { severity: warning, environment: production, job: admin-worker, process: admin-worker }
            exp_annotations: { summary: "metrics of admin-worker are missing, so their alerts can't fire", runbook_url: "docs/deploy/monitoring.md#platformmetricsmissing" }

  - name: an alert fires if 6 % of the requests fail
    interval: 1m
    input_series:
      - { series: 'up{job="main-api"}', values: "1x90" }
      - { series: 'up{job="admin-api"}', values: "1x90" }
      - { series: 'http_server_request_duration_seconds_count{job="main-api", http_route="/a", http_response_status_code="200"}', values: "0+94x20" }
      - { series: 'http_server_request_duration_seconds_count{job="main-api", http_route="/a", http_response_status_code="503"}', values: "0+6x20" }
      - { series: 'http_server_request_duration_seconds_count{job="admin-api", http_route="/a", http_response_status_code="200"}', values: "0+96x20" }
      - { series: 'http_server_request_duration_seconds_count{job="admin-api", http_route="/a", http_response_status_code="500"}', values: "0+4x20" }
    promql_expr_test:
      - expr: round(job:http_requests:rate5m{job="main-api"} * 60)
        eval_time: 10m
        exp_samples: [{ labels: '{environment="production", job="main-api", process="main-api"}', value: 100 }]
    alert_rule_test:
      - { eval_time: 4m, alertname: PlatformErrors, exp_alerts: [] }
      - eval_time: 10m
        alertname: PlatformErrors
        exp_alerts:
          - exp_labels: { severity: critical, environment: production, job: main-api, process: main-api }
            exp_annotations: { summary: "6% of the requests to main-api fail", runbook_url: "docs/deploy/monitoring.md#platformerrors" }

  - name: an alert fires if 2 % of the requests take longer than a second
    interval: 1m
    input_series:
      - { series: 'up{job="main-api"}', values: "1x90" }
      - { series: 'up{job="admin-api"}', values: "1x90" }
      - { series: 'http_server_request_duration_seconds_bucket{job="main-api", http_route="/a", le="1"}', values: "0+98x30" }
      - { series: 'http_server_request_duration_seconds_bucket{job="main-api", http_route="/a", le="3"}', values: "0+100x30" }
      - { series: 'http_server_request_duration_seconds_bucket{job="main-api", http_route="/a", le="+Inf"}', values: "0+100x30" }
      - { series: 'http_server_request_duration_seconds_bucket{job="admin-api", http_route="/a", le="1"}', values: "0+100x30" }
      - { series: 'http_server_request_duration_seconds_bucket{job="admin-api", http_route="/a", le="+Inf"}', values: "0+100x30" }
    alert_rule_test:
      - { eval_time: 10m, alertname: PlatformSlow, exp_alerts: [] }
      - eval_time: 20m
        alertname: PlatformSlow
        exp_alerts:
          - exp_labels: { severity: warning, environment: production, job: main-api, process: main-api }
            exp_annotations: { summary: "one of 100 requests to main-api takes longer than 2s", runbook_url: "docs/deploy/monitoring.md#platformslow" }

  - name: alerts fire for dead letters, missing consumers and long queues
    interval: 1m
    input_series:
      - { series: 'up{job="rabbitmq-queues"}', values: "1x90" }
      - { series: 'up{job="main-worker"}', values: "1x90" }
      - { series: 'up{job="admin-worker"}', values: "1x90" }
      - { series: 'rabbitmq_detailed_queue_messages{job="rabbitmq-queues", vhost="/", queue="main.dead"}', values: "0 3x30" }
      - { series: 'rabbitmq_detailed_queue_messages{job="rabbitmq-queues", vhost="/", queue="admin.dead"}', values: "0x31" }
      - { series: 'rabbitmq_detailed_queue_messages{job="rabbitmq-queues", vhost="/", queue="main"}', values: "1001x31" }
      - { series: 'rabbitmq_detailed_queue_messages{job="rabbitmq-queues", vhost="/", queue="admin"}', values: "1000x31" }
      - { series: 'rabbitmq_detailed_queue_messages{job="rabbitmq-queues", vhost="/", queue="others"}', values: "5000x31" }
      - { series: 'rabbitmq_detailed_queue_consumers{job="rabbitmq-queues", vhost="/", queue="main"}', values: "1x31" }
      - { series: 'rabbitmq_detailed_queue_consumers{job="rabbitmq-queues", vhost="/", queue="admin"}', values: "1 1 0x29" }
      - { series: 'rabbitmq_detailed_queue_consumers{job="rabbitmq-queues", vhost="/", queue="main.dead"}', values: "0x31" }
    alert_rule_test:
      - { eval_time: 1m, alertname: PlatformDeadLetters, exp_alerts: [] }
      - eval_time: 3m
        alertname: PlatformDeadLetters
        exp_alerts:
          - exp_labels: { severity: warning, environment: production, queue: main.dead }
            exp_annotations: { summary: "3 dead letters in main.dead", runbook_url: "docs/deploy/monitoring.md#platformdeadletters" }
      - { eval_time: 3m, alertname: PlatformNoConsumers, exp_alerts: [] }
      - eval_time: 5m
        alertname: PlatformNoConsumers
        exp_alerts:
          - exp_labels: { severity: critical, environment: production, queue: admin, process: admin-worker }
            exp_annotations: { summary: "no process consumes the queue admin", runbook_url: "docs/deploy/monitoring.md#platformnoconsumers" }
      - { eval_time: 9m, alertname: PlatformBacklog, exp_alerts: [] }
      - eval_time: 12m
        alertname: PlatformBacklog
        exp_alerts:
          - exp_labels: { severity: warning, environment: production, queue: main, process: main-worker }
            exp_annotations: { summary: "1001 messages are waiting in main", runbook_url: "docs/deploy/monitoring.md#platformbacklog" }

  - name: an event that waits for more than a minute causes one alert for all replicas
    interval: 1m
    input_series:
      - { series: 'up{job="main-api", instance="a"}', values: "1x90" }
      - { series: 'up{job="main-api", instance="b"}', values: "1x90" }
      - { series: 'up{job="admin-api", instance="a"}', values: "1x90" }
      - { series: 'messaging_outbox_oldest_age_seconds{job="main-api", instance="a"}', values: "0 0+60x10" }
      - { series: 'messaging_outbox_oldest_age_seconds{job="main-api", instance="b"}', values: "0 0+60x10" }
      - { series: 'messaging_outbox_oldest_age_seconds{job="admin-api", instance="a"}', values: "59x11" }
    alert_rule_test:
      - { eval_time: 4m, alertname: PlatformOutboxOld, exp_alerts: [] }
      - eval_time: 6m
        alertname: PlatformOutboxOld
        exp_alerts:
          - exp_labels: { severity: critical, environment: production, job: main-api, process: main-api }
            exp_annotations: { summary: "the oldest event of main-api has been waiting for publication for 5m 0s", runbook_url: "docs/deploy/monitoring.md#platformoutboxold" }

  - name: a lasting difference and a stalled comparison cause one alert each
    interval: 1m
    input_series:
      - { series: 'up{job="admin-worker", instance="a"}', values: "1x90" }
      - { series: 'up{job="admin-worker", instance="b"}', values: "1x90" }
      - { series: 'up{job="main-worker"}', values: "1x90" }
      - { series: 'consistency_differences{job="admin-worker", instance="a"}', values: "0x4 3x5" }
      - { series: 'consistency_differences{job="admin-worker", instance="b"}', values: "0x4 3x5" }
      - { series: 'consistency_stalled{job="admin-worker", instance="a"}', values: "0x4 1x5" }
    alert_rule_test:
      - { eval_time: 4m, alertname: PlatformDataDiffers, exp_alerts: [] }
      - { eval_time: 4m, alertname: PlatformComparisonStalled, exp_alerts: [] }
      - eval_time: 7m
        alertname: PlatformDataDiffers
        exp_alerts:
          - exp_labels: { severity: warning, environment: production }
            exp_annotations: { summary: "differences between Admin and Main that aren't repaired: 3", runbook_url: "docs/deploy/monitoring.md#platformdatadiffers" }
      - eval_time: 8m
        alertname: PlatformComparisonStalled
        exp_alerts:
          - exp_labels: { severity: warning, environment: production }
            exp_annotations: { summary: "Admin and Main aren't compared, so lost events aren't repaired", runbook_url: "docs/deploy/monitoring.md#platformcomparisonstalled" }

  - name: a lost like causes an alert
    interval: 1m
    input_series:
      - { series: 'up{job="main-worker"}', values: "1x90" }
      - { series: 'up{job="admin-worker"}', values: "1x90" }
      - { series: 'up{job="main-api"}', values: "1x90" }
      - { series: 'up{job="admin-api"}', values: "1x90" }
      - { series: 'likes_stored{job="main-worker"}', values: "100x90" }
      - { series: 'likes_total{job="admin-worker"}', values: "99x90" }
    alert_rule_test:
      - { eval_time: 10m, alertname: PlatformLikeDrift, exp_alerts: [] }
      - eval_time: 50m
        alertname: PlatformLikeDrift
        exp_alerts:
          - exp_labels: { severity: warning, environment: production }
            exp_annotations: { summary: "Admin's counts differ from Main's likes by 1", runbook_url: "docs/deploy/monitoring.md#platformlikedrift" }

  - name: likes that are still in transit cause no alert
    interval: 1m
    input_series:
      - { series: 'up{job="main-worker"}', values: "1x90" }
      - { series: 'up{job="admin-worker"}', values: "1x90" }
      - { series: 'up{job="main-api"}', values: "1x90" }
      - { series: 'up{job="admin-api"}', values: "1x90" }
      - { series: 'likes_stored{job="main-worker"}', values: "60+60x90" }
      - { series: 'likes_total{job="admin-worker"}', values: "0+60x90" }
      - { series: 'likes_requests_total{job="main-api", outcome="liked"}', values: "0+60x90" }
    alert_rule_test:
      - { eval_time: 80m, alertname: PlatformLikeDrift, exp_alerts: [] }

  - name: only repeated repairs of lost events cause an alert, however many events the first one had
    interval: 1m
    input_series:
      - { series: 'up{job="admin-worker", instance="a"}', values: "1x130" }
      - { series: 'consistency_repaired_total{job="admin-worker", instance="a", kind="product"}', values: "0x14 500x29 501x85" }
      - { series: 'consistency_repaired_total{job="admin-worker", instance="a", kind="like"}', values: "0x104 1x25" }
    alert_rule_test:
      - { eval_time: 100m, alertname: PlatformEventsLost, exp_alerts: [] }
      - eval_time: 115m
        alertname: PlatformEventsLost
        exp_alerts:
          - exp_labels: { severity: warning, environment: production }
            exp_annotations: { summary: "events keep getting lost, and sums of visits can't be repaired", runbook_url: "docs/deploy/monitoring.md#platformeventslost" }

  - name: an alert fires if many sign-in attempts are refused
    interval: 1m
    input_series:
      - { series: 'up{job="admin-api", instance="a"}', values: "1x90" }
      - { series: 'up{job="admin-api", instance="b"}', values: "1x90" }
      - { series: 'signin_refused_total{job="admin-api", instance="a", reason="wrong password"}', values: "0+2x40" }
      - { series: 'signin_refused_total{job="admin-api", instance="b", reason="too many failures"}', values: "0x20 0+2x20" }
    alert_rule_test:
      - { eval_time: 18m, alertname: PlatformSignInFailures, exp_alerts: [] }
      - eval_time: 40m
        alertname: PlatformSignInFailures
        exp_alerts:
          - exp_labels: { severity: warning, environment: production }
            exp_annotations: { summary: "60 sign-in attempts were refused in 15 minutes", runbook_url: "docs/deploy/monitoring.md#platformsigninfailures" }

  - name: an alert fires if a certificate expires in 20 days
    interval: 1m
    input_series:
      - { series: 'up{job="main-api", instance="a"}', values: "1x90" }
      - { series: 'certificate_not_after_seconds{job="main-api", instance="a", setting="SQL_SSL_CA"}', values: "1729200x30" }
      - { series: 'certificate_not_after_seconds{job="main-api", instance="a", setting="Messaging__CaFile"}', values: "2592000x30" }
    alert_rule_test:
      - { eval_time: 9m, alertname: PlatformCertificateExpires, exp_alerts: [] }
      - eval_time: 20m
        alertname: PlatformCertificateExpires
        exp_alerts:
          - exp_labels: { severity: warning, environment: production, job: main-api, process: main-api, setting: SQL_SSL_CA }
            exp_annotations: { summary: "the certificate of SQL_SSL_CA in main-api expires in 20d 0h 0m 0s", runbook_url: "docs/deploy/monitoring.md#platformcertificateexpires" }

  - name: an alert fires if a webhook fails for half an hour
    interval: 1m
    input_series:
      - { series: 'up{job="admin-worker", instance="a"}', values: "1x90" }
      - { series: 'up{job="admin-worker", instance="b"}', values: "1x90" }
      - { series: 'webhooks_endpoints{job="admin-worker", instance="a", state="failing"}', values: "1x40" }
      - { series: 'webhooks_endpoints{job="admin-worker", instance="b", state="failing"}', values: "1x40" }
    alert_rule_test:
      - { eval_time: 20m, alertname: PlatformWebhookFailing, exp_alerts: [] }
      - eval_time: 40m
        alertname: PlatformWebhookFailing
        exp_alerts:
          - exp_labels: { severity: warning, environment: production }
            exp_annotations: { summary: "failing endpoints of webhooks: 1", runbook_url: "docs/deploy/monitoring.md#platformwebhookfailing" }

  - name: an alert fires if a background job is overdue for an hour
    interval: 1m
    input_series:
      - { series: 'up{job="admin-worker", instance="a"}', values: "1x90" }
      - { series: 'jobs_overdue_seconds{job="admin-worker", instance="a", name="retention"}', values: "0+60x70" }
      - { series: 'jobs_overdue_seconds{job="admin-worker", instance="a", name="webhooks"}', values: "0x70" }
    alert_rule_test:
      - { eval_time: 55m, alertname: PlatformJobOverdue, exp_alerts: [] }
      - eval_time: 65m
        alertname: PlatformJobOverdue
        exp_alerts:
          - exp_labels: { severity: warning, environment: production, job: admin-worker, process: admin-worker, name: retention }
            exp_annotations: { summary: "retention in admin-worker has not succeeded for more than an hour", runbook_url: "docs/deploy/monitoring.md#platformjoboverdue" }
