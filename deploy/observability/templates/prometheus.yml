# Scrapes the management port of each process (Management__Port=9090), which is not published. A name can resolve to several replicas. If it resolves to none, the
# alert PlatformServiceMissing fires. If Management__Key is set, add this line to the job in generate.cs:
#   authorization: { credentials_file: /run/secrets/management-key }
global:
  scrape_interval: 15s
  evaluation_interval: 15s

rule_files: [rules/*.yml]
alerting: { alertmanagers: [{ dns_sd_configs: [{ names: [alertmanager], type: A, port: 9093 }] }] }

scrape_configs:
$jobs
  # The official image enables the plugin rabbitmq_prometheus. Its path /metrics has only totals, this path has metrics for each queue.
  - job_name: rabbitmq
    dns_sd_configs: [{ names: [messaging], type: A, port: 15692 }]
  - job_name: rabbitmq-queues
    metrics_path: /metrics/detailed
    params: { family: [queue_coarse_metrics, queue_consumer_count] }
    dns_sd_configs: [{ names: [messaging], type: A, port: 15692 }]

  # Optional: a mysqld_exporter with this name. Its account needs the privileges PROCESS and REPLICATION CLIENT.
  - job_name: mysql
    dns_sd_configs: [{ names: [mysqld-exporter], type: A, port: 9104 }]
