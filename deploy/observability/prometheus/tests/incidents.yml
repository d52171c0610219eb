# Each incident fires the alert of its cause within three minutes, and no other. That leaves two minutes for detection and delivery.
rule_files: [../rules/*.yml]
evaluation_interval: 1m
group_eval_order: [platform-figures, platform-alerts, platform-watchdog]

tests:
  - name: a read-only database is reported without its effects, also after its end
    interval: 1m
    input_series:
      - &main-api { series: 'up{job="shop", instance="main-api"}', values: "1x30" }
      - &main-api-info { series: 'productplatform_info{job="shop", instance="main-api", process="main-api", environment="staging"}', values: "1x30" }
      - &main-worker { series: 'up{job="shop", instance="main-worker"}', values: "1x30" }
      - &main-worker-info { series: 'productplatform_info{job="shop", instance="main-worker", process="main-worker", environment="staging"}', values: "1x30" }
      - &admin-api { series: 'up{job="shop", instance="admin-api"}', values: "1x30" }
      - &admin-api-info { series: 'productplatform_info{job="shop", instance="admin-api", process="admin-api", environment="staging"}', values: "1x30" }
      - &admin-worker { series: 'up{job="shop", instance="admin-worker"}', values: "1x30" }
      - &admin-worker-info { series: 'productplatform_info{job="shop", instance="admin-worker", process="admin-worker", environment="staging"}', values: "1x30" }
      - { series: 'messaging_outbox_oldest_age_seconds{job="shop", instance="main-api"}', values: "0x30" }
      - { series: 'likes_stored{job="shop", instance="main-worker"}', values: "0x30" }
      - { series: 'likes_total{job="shop", instance="admin-worker"}', values: "0x30" }
      - { series: 'messaging_outbox_oldest_age_seconds{job="shop", instance="admin-api"}', values: "0x30" }
      - { series: 'health_check_status{job="shop", instance="main-api", check="database"}', values: "1x15 0x14" }
      - { series: 'http_server_request_duration_seconds_count{job="shop", instance="main-api", http_response_status_code="503"}', values: "0+9x15 135x14" }
    promql_expr_test:
      - expr: &fired group by (alertname, environment) (last_over_time(ALERTS{alertstate="firing", severity!="none"}[30m]))
        eval_time: 30m
        exp_samples:
          - { labels: '{alertname="PlatformDatabaseFailing", environment="staging"}', value: 1 }
    alert_rule_test:
      - eval_time: 2m
        alertname: PlatformDatabaseFailing
        exp_alerts:
          - exp_labels: { severity: critical, environment: staging, job: shop, process: main-api }
            exp_annotations: { summary: "main-api can't write to its database", runbook_url: "docs/deploy/monitoring.md#platformdatabasefailing" }

  - name: one replica with a wrong password hides no other incident
    interval: 1m
    input_series:
      - *main-api
      - *main-api-info
      - *main-worker
      - *main-worker-info
      - *admin-api
      - *admin-api-info
      - *admin-worker
      - *admin-worker-info
      - { series: 'messaging_outbox_oldest_age_seconds{job="shop", instance="main-api"}', values: "0x30" }
      - { series: 'likes_stored{job="shop", instance="main-worker"}', values: "0x30" }
      - { series: 'likes_total{job="shop", instance="admin-worker"}', values: "0x30" }
      - { series: 'messaging_outbox_oldest_age_seconds{job="shop", instance="admin-api"}', values: "0x30" }
      - { series: 'up{job="shop", instance="new"}', values: "1x30" }
      - { series: 'productplatform_info{job="shop", instance="new", process="main-api", environment="staging"}', values: "1x30" }
      - { series: 'health_check_status{job="shop", instance="new", check="database"}', values: "2x30" }
      - { series: 'http_server_request_duration_seconds_count{job="shop", instance="main-api", http_response_status_code="503"}', values: "0+9x30" }
    promql_expr_test:
      - expr: *fired
        eval_time: 30m
        exp_samples:
          - { labels: '{alertname="PlatformDatabaseFailing", environment="staging"}', value: 1 }
          - { labels: '{alertname="PlatformErrors", environment="staging"}', value: 1 }
    alert_rule_test:
      - eval_time: 2m
        alertname: PlatformDatabaseFailing
        exp_alerts:
          - exp_labels: { severity: critical, environment: staging, job: shop, process: main-api }
            exp_annotations: { summary: "main-api can't connect to its database", runbook_url: "docs/deploy/monitoring.md#platformdatabasefailing" }

  - name: a blocking broker is reported without the old outbox
    interval: 1m
    input_series:
      - *main-api
      - *main-api-info
      - *main-worker
      - *main-worker-info
      - *admin-api
      - *admin-api-info
      - *admin-worker
      - *admin-worker-info
      - { series: 'health_check_status{job="shop", instance="admin-api", check="messaging"}', values: "1x30" }
      - { series: 'messaging_outbox_oldest_age_seconds{job="shop", instance="admin-api"}', values: "0+60x30" }
    promql_expr_test:
      - expr: *fired
        eval_time: 30m
        exp_samples:
          - { labels: '{alertname="PlatformBrokerFailing", environment="staging"}', value: 1 }
    alert_rule_test:
      - eval_time: 2m
        alertname: PlatformBrokerFailing
        exp_alerts:
          - exp_labels: { severity: critical, environment: staging, job: shop, process: admin-api }
            exp_annotations: { summary: "admin-api is disconnected from the broker, or blocked by it", runbook_url: "docs/deploy/monitoring.md#platformbrokerfailing" }

  - name: a locked product is reported without the difference
    interval: 1m
    input_series:
      - *main-api
      - *main-api-info
      - *main-worker
      - *main-worker-info
      - *admin-api
      - *admin-api-info
      - *admin-worker
      - *admin-worker-info
      - { series: 'messaging_outbox_oldest_age_seconds{job="shop", instance="main-api"}', values: "0x30" }
      - { series: 'likes_stored{job="shop", instance="main-worker"}', values: "0x30" }
      - { series: 'likes_total{job="shop", instance="admin-worker"}', values: "0x30" }
      - { series: 'messaging_outbox_oldest_age_seconds{job="shop", instance="admin-api"}', values: "0x30" }
      - { series: 'health_check_status{job="shop", instance="main-worker", check="delivery"}', values: "1x30" }
      - { series: 'messaging_queue_oldest_age_seconds{job="shop", instance="main-worker", queue="main"}', values: "30+60x30" }
      - { series: 'consistency_differences{job="shop", instance="admin-worker"}', values: "0 1x29" }
    promql_expr_test:
      - expr: *fired
        eval_time: 30m
        exp_samples:
          - { labels: '{alertname="PlatformMessageStuck", environment="staging"}', value: 1 }
    alert_rule_test:
      - eval_time: 3m
        alertname: PlatformMessageStuck
        exp_alerts:
          - exp_labels: { severity: critical, environment: staging, queue: main, process: main-worker }
            exp_annotations: { summary: "a message of main has been waiting for main-worker for 3m 30s", runbook_url: "docs/deploy/monitoring.md#platformmessagestuck" }

  - name: a killed worker is reported without its queue
    interval: 1m
    input_series:
      - *main-api
      - *main-api-info
      - *admin-api
      - *admin-api-info
      - *admin-worker
      - *admin-worker-info
      - { series: 'up{job="shop", instance="a"}', values: "1 0x29" }
      - { series: 'productplatform_info{job="shop", instance="a", process="main-worker", environment="staging"}', values: "1 stale" }
      - { series: 'health_check_status{job="shop", instance="admin-api", check="delivery"}', values: "0 1x29" }
      - { series: 'messaging_queue_oldest_age_seconds{job="shop", instance="admin-api", queue="main"}', values: "0+60x30" }
      - { series: 'consistency_stalled{job="shop", instance="admin-worker"}', values: "0 1x29" }
    promql_expr_test:
      - expr: *fired
        eval_time: 30m
        exp_samples:
          - { labels: '{alertname="PlatformServiceDown", environment="staging"}', value: 1 }
    alert_rule_test:
      - eval_time: 3m
        alertname: PlatformServiceDown
        exp_alerts:
          - exp_labels: { severity: critical, environment: staging, job: shop, instance: a, process: main-worker }
            exp_annotations: { summary: "main-worker on a is not reachable", runbook_url: "docs/deploy/monitoring.md#platformservicedown" }

  - name: dead letters and other checks need no exporter
    interval: 1m
    input_series:
      - *main-api
      - *main-api-info
      - *main-worker
      - *main-worker-info
      - *admin-api
      - *admin-api-info
      - *admin-worker
      - *admin-worker-info
      - { series: 'messaging_outbox_oldest_age_seconds{job="shop", instance="main-api"}', values: "0x30" }
      - { series: 'likes_stored{job="shop", instance="main-worker"}', values: "0x30" }
      - { series: 'likes_total{job="shop", instance="admin-worker"}', values: "0x30" }
      - { series: 'messaging_outbox_oldest_age_seconds{job="shop", instance="admin-api"}', values: "0x30" }
      - { series: 'health_check_status{job="shop", instance="main-api", check="pictures"}', values: "1x30" }
      - { series: 'messaging_dead_letters{job="shop", instance="main-worker", queue="main.dead"}', values: "2x30" }
    promql_expr_test:
      - expr: *fired
        eval_time: 30m
        exp_samples:
          - { labels: '{alertname="PlatformCheckFailing", environment="staging"}', value: 1 }
          - { labels: '{alertname="PlatformDeadLetters", environment="staging"}', value: 1 }
    alert_rule_test:
      - eval_time: 3m
        alertname: PlatformCheckFailing
        exp_alerts:
          - exp_labels: { severity: warning, environment: staging, job: shop, process: main-api, check: pictures }
            exp_annotations: { summary: "the health check pictures of main-api fails", runbook_url: "docs/deploy/monitoring.md#platformcheckfailing" }

  - name: a restart of the servers fires only the watchdog
    interval: 1m
    input_series:
      - *main-api
      - *main-api-info
      - *main-worker
      - *main-worker-info
      - *admin-api
      - *admin-api-info
      - *admin-worker
      - *admin-worker-info
      - { series: 'messaging_outbox_oldest_age_seconds{job="shop", instance="main-api"}', values: "0x30" }
      - { series: 'likes_stored{job="shop", instance="main-worker"}', values: "0x30" }
      - { series: 'likes_total{job="shop", instance="admin-worker"}', values: "0x30" }
      - { series: 'messaging_outbox_oldest_age_seconds{job="shop", instance="admin-api"}', values: "0x30" }
      - { series: 'health_check_status{job="shop", instance="main-api", check="database"}', values: "0 2 2 0x27" }
      - { series: 'health_check_status{job="shop", instance="admin-api", check="messaging"}', values: "0 1 1 0x27" }
      - { series: 'http_server_request_duration_seconds_count{job="shop", instance="main-api", http_response_status_code="503"}', values: "0 50 100x28" }
    promql_expr_test:
      - expr: *fired
        eval_time: 30m
        exp_samples: []
    alert_rule_test:
      - eval_time: 0m
        alertname: PlatformWatchdog
        exp_alerts:
          - exp_labels: { severity: none }
            exp_annotations: { summary: "the monitoring works", runbook_url: "docs/deploy/monitoring.md#platformwatchdog" }

  - name: a large import fires nothing
    interval: 1m
    input_series:
      - *main-api
      - *main-api-info
      - *main-worker
      - *main-worker-info
      - *admin-api
      - *admin-api-info
      - *admin-worker
      - *admin-worker-info
      - { series: 'messaging_outbox_oldest_age_seconds{job="shop", instance="main-api"}', values: "0x30" }
      - { series: 'likes_stored{job="shop", instance="main-worker"}', values: "0x30" }
      - { series: 'likes_total{job="shop", instance="admin-worker"}', values: "0x30" }
      - { series: 'messaging_outbox_oldest_age_seconds{job="shop", instance="admin-api"}', values: "0+60x10 0x19" }
      - { series: 'messaging_outbox_depth{job="shop", instance="admin-api"}', values: "100000-10000x10 0x19" }
      - { series: 'messaging_queue_oldest_age_seconds{job="shop", instance="main-worker", queue="main"}', values: "0+60x30" }
      - { series: 'health_check_status{job="shop", instance="admin-api", check="outbox"}', values: "1x10 0x19" }
      - { series: 'health_check_status{job="shop", instance="main-worker", check="queues"}', values: "1x30" }
      - { series: 'health_check_status{job="shop", instance="main-worker", check="delivery"}', values: "0x30" }
      - { series: 'up{job="rabbitmq-queues"}', values: "1x30" }
      - { series: 'rabbitmq_detailed_queue_messages{job="rabbitmq-queues", queue="main"}', values: "0+10000x6 57000-3000x19" }
    promql_expr_test:
      - expr: *fired
        eval_time: 30m
        exp_samples: []

  - name: changes that keep failing are reported although reads succeed, but not one failure, or failures among successes
    interval: 1m
    input_series:
      - *main-api
      - *main-api-info
      - *admin-api
      - *admin-api-info
      - { series: 'http_server_request_duration_seconds_count{job="shop", instance="main-api", http_request_method="POST", http_route="/like", http_response_status_code="503"}', values: "0+1x30" }
      - { series: 'http_server_request_duration_seconds_count{job="shop", instance="main-api", http_request_method="POST", http_route="/like", http_response_status_code="200"}', values: "7x10 8+1x19" }
      - { series: 'http_server_request_duration_seconds_count{job="shop", instance="admin-api", http_request_method="POST", http_route="/once", http_response_status_code="500"}', values: "1x2 2x27" }
      - { series: 'http_server_request_duration_seconds_count{job="shop", instance="admin-api", http_request_method="POST", http_route="/some", http_response_status_code="500"}', values: "0+1x30" }
      - { series: 'http_server_request_duration_seconds_count{job="shop", instance="admin-api", http_request_method="POST", http_route="/some", http_response_status_code="302"}', values: "0+1x30" }
      - { series: 'http_server_request_duration_seconds_count{job="shop", instance="main-api", http_request_method="GET", http_route="/like", http_response_status_code="200"}', values: "0+900x30" }
    promql_expr_test:
      - expr: group by (http_route) (last_over_time(ALERTS{alertname="PlatformChangesFailing", alertstate="firing"}[30m]))
        eval_time: 30m
        exp_samples: [{ labels: '{http_route="/like"}', value: 1 }]
    alert_rule_test:
      - eval_time: 4m
        alertname: PlatformChangesFailing
        exp_alerts:
          - exp_labels: { severity: critical, environment: staging, job: shop, process: main-api, http_route: /like }
            exp_annotations: { summary: "main-api saves no change through /like", runbook_url: "docs/deploy/monitoring.md#platformchangesfailing" }
      - { eval_time: 11m, alertname: PlatformChangesFailing, exp_alerts: [] }

  - name: failed changes fire no second alert during an outage of the database or a restart of Admin.Api
    interval: 1m
    input_series:
      - *main-api
      - *main-api-info
      - { series: 'up{job="shop", instance="admin-api"}', values: "1x19 0 0 1x8" }
      - *admin-api-info
      - { series: 'health_check_status{job="shop", instance="main-api", check="database"}', values: "1x10 0x19" }
      - { series: 'http_server_request_duration_seconds_count{job="shop", instance="main-api", http_request_method="POST", http_route="/like", http_response_status_code="503"}', values: "0+1x10 10x7 11 12 13 14x8" }
    promql_expr_test:
      - expr: last_over_time(ALERTS{alertname="PlatformChangesFailing", alertstate="firing"}[30m])
        eval_time: 30m
        exp_samples: []
