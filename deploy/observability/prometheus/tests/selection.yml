# The rules select the platform under any job name, and keep its environments apart.
rule_files: [../rules/*.yml]
evaluation_interval: 1m
group_eval_order: [platform-figures, platform-alerts, platform-watchdog]

tests:
  - name: other applications and probes fire nothing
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
      - { series: 'up{job="shop", instance="billing"}', values: "1x20 0x9" }
      - { series: 'http_server_request_duration_seconds_count{job="shop", instance="billing", http_response_status_code="503"}', values: "0+9x30" }
      - { series: 'health_check_status{job="shop", instance="billing", check="database"}', values: "2x30" }
      - { series: 'certificate_not_after_seconds{job="shop", instance="billing"}', values: "0x30" }
      - { series: 'up{job="rabbitmq", namespace="billing"}', values: "0x30" }
      - { series: 'up{job="admin-api", productplatform="none"}', values: "0x30" }
      - { series: 'http_server_request_duration_seconds_count{job="shop", instance="main-api", http_response_status_code="503", http_route="/health"}', values: "0+9x30" }
      - { series: 'http_server_request_duration_seconds_bucket{job="shop", instance="main-api", http_route="/metrics", le="5"}', values: "0+4x30" }
      - { series: 'http_server_request_duration_seconds_bucket{job="shop", instance="main-api", http_route="/metrics", le="+Inf"}', values: "0+4x30" }
    promql_expr_test:
      - expr: &fired group by (alertname, environment) (last_over_time(ALERTS{alertstate="firing", severity!="none"}[30m]))
        eval_time: 30m
        exp_samples: []

  - name: staging doesn't replace the missing processes of production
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
      - { series: 'up{job="live"}', values: "1x30" }
      - { series: 'productplatform_info{job="live", process="main-api", environment="production"}', values: "1x30" }
    promql_expr_test:
      - expr: *fired
        eval_time: 30m
        exp_samples:
          - { labels: '{alertname="PlatformServiceMissing", environment="production"}', value: 1 }

  - name: a labeled target that never came up gets the environment of its namespace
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
      - { series: 'up{job="shop", instance="new", productplatform="main-api"}', values: "0x30" }
    promql_expr_test:
      - expr: *fired
        eval_time: 30m
        exp_samples:
          - { labels: '{alertname="PlatformServiceDown", environment="staging"}', value: 1 }

  - name: a target's own environment comes first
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
      - { series: 'up{job="db", productplatform="mysql", environment="test"}', values: "0x30" }
    promql_expr_test:
      - expr: *fired
        eval_time: 30m
        exp_samples:
          - { labels: '{alertname="PlatformServiceDown", environment="test"}', value: 1 }

  - name: a replaced replica fires nothing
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
      - { series: 'up{job="shop", instance="old"}', values: "1 1 0 stale" }
      - { series: 'productplatform_info{job="shop", instance="old", process="main-api", environment="staging"}', values: "1 1 stale" }
    promql_expr_test:
      - expr: *fired
        eval_time: 30m
        exp_samples: []

  - name: a Prometheus without any process reports them as missing
    interval: 1m
    input_series:
      - { series: 'up{job="billing"}', values: "1x30" }
    promql_expr_test:
      - expr: *fired
        eval_time: 30m
        exp_samples:
          - { labels: '{alertname="PlatformServiceMissing", environment="production"}', value: 1 }
