- name: platform-figures
  rules:
    # The processes that have identified themselves, under any job name. One that is down keeps its last labels.
    - record: platform:process:info
      expr: >-
        topk by (job, instance) (1, group by (job, instance, namespace, environment, process) (
          productplatform_info
          or on (job, instance) (platform:process:info and on (job, instance) up == 0)
          or on (job, instance) (last_over_time(productplatform_info[1d]) and on (job, instance) up == 0)))
    # The targets that the scrape configuration names, with the label productplatform or with a standard job name.
    # Other applications have the jobs rabbitmq and mysql too, so these count only in a namespace of the platform.
    - record: platform:named_target:info
      expr: >-
        group by (job, instance, namespace, environment, process) (
          label_replace(up{productplatform=~"$processes|$servers"}, "process", "$1", "productplatform", "(.+)")
          or label_replace(
            up{productplatform="", job=~"$processes"}
            or (up{productplatform="", job=~"$servers"} and on (namespace) (platform:process:info or up{productplatform="", job=~"$processes"})),
            "process", "$1", "job", "(.+)"))
    # The selector of all rules and panels: one series for each target of the platform.
    # A target without an environment gets that of the processes in its namespace if they agree, and otherwise production.
    - record: platform:target:info
      expr: >-
        topk by (job, instance) (1,
          platform:process:info
          or on (job, instance) platform:named_target:info{environment!=""}
          or on (job, instance) platform:named_target:info * on (namespace) group_left (environment) (
            group by (namespace, environment) (platform:process:info)
            and on (namespace) count by (namespace) (group by (namespace, environment) (platform:process:info)) == 1)
          or on (job, instance) label_replace(platform:named_target:info, "environment", "production", "", ""))
    # An environment stays for an hour after its last process, so that its loss causes an alert.
    - record: platform:environment:info
      expr: >-
        group by (environment) (platform:target:info{process=~"$processes"} or last_over_time(platform:process:info[1h]))
        or on () label_replace(vector(1), "environment", "production", "", "")
    # What each environment must have. The broker's metrics are optional if they aren't in use and the processes report their health.
    - record: platform:expected:info
      expr: >-
        each(platform:environment:info, process, $processes)
        or label_replace(
          (platform:environment:info and on (environment) last_over_time(platform:target:info{process="rabbitmq"}[1d]))
          or (platform:environment:info unless on (environment) last_over_time(platform:process:info[1h])),
          "process", "rabbitmq", "", "")
    # The processes that have no working replica, for a cause that an alert reports. The alerts of the effects stay silent meanwhile.
    - record: platform:outage:info
      expr: >-
        group by (environment, process, alertname) (ALERTS{alertstate="firing", process=~"$processes",
          alertname=~"PlatformServiceDown|PlatformServiceMissing|PlatformDatabaseFailing|PlatformBrokerFailing"})
        unless on (environment, process) platform(up == 1 unless on (job, instance) health_check_status{check=~"database|messaging"} > 0)

    - record: job:http_requests:rate5m
      expr: >-
        sum by (environment, job, process) (
          platform(rate(http_server_request_duration_seconds_count{$without_probes}[5m])))
    - record: job:http_errors:ratio5m
      expr: >-
        sum by (environment, job, process) (
          platform(rate(http_server_request_duration_seconds_count{$without_probes, http_response_status_code=~"5.."}[5m])))
        / job:http_requests:rate5m
    - record: job:http_duration_seconds:p99_5m
      expr: >-
        histogram_quantile(0.99, sum by (environment, job, process, le) (
          platform(rate(http_server_request_duration_seconds_bucket{$without_probes}[5m]))))
    # Ready and unacknowledged messages.
    - record: queue:messages:sum
      expr: sum by (environment, queue) (platform(rabbitmq_detailed_queue_messages{$all_queues}))
    # All replicas report the same value, so use the maximum. Likes whose messages are delayed are also part of the difference.
    - record: platform:like_difference:likes
      expr: >-
        abs(max by (environment) (platform(likes_stored))
        - max by (environment) (platform(likes_total)))
