# Tests the rules that are generated when deploy/services.txt lists the service ranking.
rule_files: [observability/prometheus/rules/platform.yml]
evaluation_interval: 1m
group_eval_order: [platform-figures, platform-alerts]

tests:
  - name: a working service and its locks fire nothing
    interval: 1m
    input_series:
      - &up { series: 'up{job="ranking"}', values: "1x30" }
      - &broker { series: 'up{job="rabbitmq-queues"}', values: "1x30" }
      - { series: 'rabbitmq_detailed_queue_consumers{job="rabbitmq-queues", queue="ranking"}', values: "1x30" }
      - { series: 'rabbitmq_detailed_queue_consumers{job="rabbitmq-queues", queue="ranking.dead"}', values: "0x30" }
      - { series: 'rabbitmq_detailed_queue_consumers{job="rabbitmq-queues", queue="ranking.dead.lock"}', values: "0x30" }
      - { series: 'rabbitmq_detailed_queue_consumers{job="rabbitmq-queues", queue="ranking.likes.consumer.1"}', values: "0x30" }
      - { series: 'rabbitmq_detailed_queue_consumers{job="rabbitmq-queues", queue="rankings"}', values: "0x30" }
      # Without an outage of the others, PlatformMetricsMissing is evaluated too.
      - { series: 'up{job="main-api"}', values: "1x30" }
      - { series: 'up{job="main-worker"}', values: "1x30" }
      - { series: 'up{job="admin-api"}', values: "1x30" }
      - { series: 'up{job="admin-worker"}', values: "1x30" }
    promql_expr_test:
      - expr: &fired group by (alertname, queue) (ALERTS{alertstate="firing", process="ranking"} or ALERTS{alertstate="firing", queue=~"ranking.*"})
        eval_time: 20m
        exp_samples: []

  - name: a service without a container is missing
    interval: 1m
    input_series: [*broker]
    promql_expr_test:
      - { expr: *fired, eval_time: 20m, exp_samples: [{ labels: '{alertname="PlatformServiceMissing"}', value: 1 }] }

  - name: a service that is down fires only that alert
    interval: 1m
    input_series:
      - *broker
      - { series: 'up{job="ranking"}', values: "0x30" }
      - &unconsumed { series: 'rabbitmq_detailed_queue_consumers{job="rabbitmq-queues", queue="ranking.likes"}', values: "0x30" }
      - &long { series: 'rabbitmq_detailed_queue_messages{job="rabbitmq-queues", queue="ranking.likes"}', values: "2000x30" }
    promql_expr_test:
      - { expr: *fired, eval_time: 20m, exp_samples: [{ labels: '{alertname="PlatformServiceDown"}', value: 1 }] }

  - name: its queues and jobs have the alerts of the platform
    interval: 1m
    input_series:
      - *up
      - *broker
      - *unconsumed
      - *long
      - { series: 'messaging_dead_letters{job="ranking", queue="ranking.dead"}', values: "1x30" }
      - { series: 'messaging_queue_oldest_age_seconds{job="ranking", queue="ranking"}', values: "600x30" }
      - { series: 'health_check_status{job="ranking", check="delivery"}', values: "1x30" }
      - { series: 'jobs_overdue_seconds{job="ranking", name="catalogue"}', values: "4000x30" }
    promql_expr_test:
      - expr: *fired
        eval_time: 20m
        exp_samples:
          - { labels: '{alertname="PlatformBacklog", queue="ranking.likes"}', value: 1 }
          - { labels: '{alertname="PlatformDeadLetters", queue="ranking.dead"}', value: 1 }
          - { labels: '{alertname="PlatformJobOverdue"}', value: 1 }
          - { labels: '{alertname="PlatformMessageStuck", queue="ranking"}', value: 1 }
          - { labels: '{alertname="PlatformNoConsumers", queue="ranking.likes"}', value: 1 }
