- name: platform-alerts
  rules:
    # The first four alerts name causes. They fire earlier than the alerts of their effects, which platform:outage:info then prevents.
    - alert: PlatformServiceDown
      expr: >-
        platform(up == 0 or mysql_up == 0)
        unless on (job, instance) platform:target:info{process="rabbitmq-queues"}
      for: 2m
      labels: { severity: critical }
      annotations:
        summary: "{{ $labels.process }} on {{ $labels.instance }} is not reachable"
        runbook_url: docs/deploy/monitoring.md#platformservicedown
    - alert: PlatformServiceMissing
      expr: label_replace(platform:expected:info unless on (environment, process) platform:target:info, "job", "$1", "process", "(.+)")
      for: 2m
      labels: { severity: critical }
      annotations:
        summary: "no instance of {{ $labels.process }} is running"
        runbook_url: docs/deploy/monitoring.md#platformservicemissing
    - alert: PlatformDatabaseFailing
      expr: max by (environment, job, process) (platform(health_check_status{check="database"})) > 0
      for: 2m
      labels: { severity: critical }
      annotations:
        summary: "{{ $labels.process }} can't {{ if eq $value 1.0 }}write{{ else }}connect{{ end }} to its database"
        runbook_url: docs/deploy/monitoring.md#platformdatabasefailing
    # A worker stops consuming while its database fails.
    - alert: PlatformBrokerFailing
      expr: >-
        max by (environment, job, process) (
          platform(health_check_status{check="messaging"} > 0 unless on (job, instance) health_check_status{check="database"} > 0))
      for: 2m
      labels: { severity: critical }
      annotations:
        summary: "{{ $labels.process }} is disconnected from the broker, or blocked by it"
        runbook_url: docs/deploy/monitoring.md#platformbrokerfailing
    # The age is also high during a large import. The check is degraded only without progress.
    - alert: PlatformMessageStuck
      expr: >-
        consumed(max by (environment, queue) (
          platform(messaging_queue_oldest_age_seconds > 0 and on (job, instance) health_check_status{check="delivery"} > 0)))
        unless on (environment, process) platform:outage:info
      for: 3m
      labels: { severity: critical }
      annotations:
        summary: "a message of {{ $labels.queue }} has been waiting for {{ $labels.process }} for {{ $value | humanizeDuration }}"
        runbook_url: docs/deploy/monitoring.md#platformmessagestuck
    # The excluded checks have alerts of their own, which ignore imports and queues with other arguments.
    - alert: PlatformCheckFailing
      expr: >-
        max by (environment, job, process, check) (
          platform(health_check_status{check!~"database|messaging|outbox|queues|delivery|consistency"})) > 0
      for: 3m
      labels: { severity: warning }
      annotations:
        summary: "the health check {{ $labels.check }} of {{ $labels.process }} fails"
        runbook_url: docs/deploy/monitoring.md#platformcheckfailing
    # Without their metrics, the alerts for queues, outboxes and likes would stay silent.
    - alert: PlatformMetricsMissing
      expr: >-
        (
          (each(platform:expected:info{process="rabbitmq"}, queue, $built_in_queues))
            unless on (environment, queue) queue:messages:sum
          or label_replace(platform:expected:info{process="rabbitmq"}, "job", "rabbitmq-queues", "", "")
            unless on (environment) platform(rabbitmq_detailed_queue_consumers)
          or group by (environment, job, process) (platform:target:info{process=~"$built_in_processes"})
            unless on (environment, process) platform(messaging_outbox_oldest_age_seconds or likes_stored or likes_total)
        )
        unless on (environment) platform:outage:info
      for: 10m
      labels: { severity: warning }
      annotations:
        summary: "metrics of {{ or $labels.queue $labels.process }} are missing, so their alerts can't fire"
        runbook_url: docs/deploy/monitoring.md#platformmetricsmissing
    # The errors must continue. Those of a short restart stay in the ratio for five minutes.
    - alert: PlatformErrors
      expr: >-
        job:http_errors:ratio5m > 0.05
        and on (environment, job, process)
          platform(rate(http_server_request_duration_seconds_count{$without_probes, http_response_status_code=~"5.."}[3m]) > 0)
        unless on (environment, process) platform:outage:info{alertname="PlatformDatabaseFailing"}
      for: 5m
      labels: { severity: critical }
      annotations:
        summary: "{{ $value | humanizePercentage }} of the requests to {{ $labels.process }} fail"
        runbook_url: docs/deploy/monitoring.md#platformerrors
    # Changes are too few for the ratio of PlatformErrors. The last three conditions leave out causes with an alert of their own, and restarts.
    - alert: PlatformChangesFailing
      expr: >-
        group by (environment, job, process, http_route) (
          platform(rate(http_server_request_duration_seconds_count{$changes, http_response_status_code=~"5.."}[100s]) > 0))
        unless on (environment, process, http_route)
          platform(rate(http_server_request_duration_seconds_count{$changes, http_response_status_code=~"[23].."}[100s]) > 0)
        unless on (environment) platform(max_over_time(health_check_status{check=~"database|pictures|delivery"}[100s]) > 0)
        unless on (environment) platform(min_over_time(up[100s]) == 0 and on (job, instance) platform:target:info{process="admin-api"})
        unless on (environment) platform:outage:info{process="admin-api"}
      for: 3m
      labels: { severity: critical }
      annotations:
        summary: "{{ $labels.process }} saves no change through {{ $labels.http_route }}"
        runbook_url: docs/deploy/monitoring.md#platformchangesfailing
    - alert: PlatformSlow
      expr: >-
        job:http_duration_seconds:p99_5m > 1
        unless on (environment, process) platform:outage:info{alertname="PlatformDatabaseFailing"}
      for: 10m
      labels: { severity: warning }
      annotations:
        summary: "one of 100 requests to {{ $labels.process }} takes longer than {{ $value | humanizeDuration }}"
        runbook_url: docs/deploy/monitoring.md#platformslow
    # The broker's number is used only if no worker reports one.
    - alert: PlatformDeadLetters
      expr: >-
        (max by (environment, queue) (platform(messaging_dead_letters))
        or queue:messages:sum{queue=~"$dead_queues"}) > 0
      for: 1m
      labels: { severity: warning }
      annotations:
        summary: "{{ $value }} dead letters in {{ $labels.queue }}"
        runbook_url: docs/deploy/monitoring.md#platformdeadletters
    # After a large import, the events are old, but the outbox shrinks.
    - alert: PlatformOutboxOld
      expr: >-
        max by (environment, job, process) (platform(messaging_outbox_oldest_age_seconds)) > 60
        unless on (environment, process) platform(messaging_outbox_depth offset 1m - messaging_outbox_depth > 100)
        unless on (environment, process) platform:outage:info
      for: 2m
      labels: { severity: critical }
      annotations:
        summary: "the oldest event of {{ $labels.process }} has been waiting for publication for {{ $value | humanizeDuration }}"
        runbook_url: docs/deploy/monitoring.md#platformoutboxold
    - alert: PlatformNoConsumers
      expr: >-
        consumed(sum by (environment, queue) (
          platform(rabbitmq_detailed_queue_consumers{$consumed_queues})) == 0)
        unless on (environment, process) platform:outage:info
      for: 3m
      labels: { severity: critical }
      annotations:
        summary: "no process consumes the queue {{ $labels.queue }}"
        runbook_url: docs/deploy/monitoring.md#platformnoconsumers
    # After a large import, the queue is long, but it shrinks.
    - alert: PlatformBacklog
      expr: >-
        consumed(
          queue:messages:sum{$consumed_queues} > 1000
          unless queue:messages:sum offset 2m - queue:messages:sum > 1000)
        unless on (environment, process) platform:outage:info
      for: 10m
      labels: { severity: warning }
      annotations:
        summary: "{{ $value }} messages are waiting in {{ $labels.queue }}"
        runbook_url: docs/deploy/monitoring.md#platformbacklog
    - alert: PlatformWebhookFailing
      expr: max by (environment) (platform(webhooks_endpoints{state="failing"})) > 0
      for: 30m
      labels: { severity: warning }
      annotations:
        summary: "failing endpoints of webhooks: {{ $value }}"
        runbook_url: docs/deploy/monitoring.md#platformwebhookfailing
    # A job that has failed during an outage of the database tries again within 15 minutes.
    - alert: PlatformJobOverdue
      expr: >-
        max by (environment, job, process, name) (platform(jobs_overdue_seconds)) > 3600
        unless on (environment, process) last_over_time(platform:outage:info{alertname="PlatformDatabaseFailing"}[20m])
      labels: { severity: warning }
      annotations:
        summary: "{{ $labels.name }} in {{ $labels.process }} has not succeeded for more than an hour"
        runbook_url: docs/deploy/monitoring.md#platformjoboverdue
    # A stuck message or a dead letter is a difference too, until the comparison after its remedy.
    - alert: PlatformDataDiffers
      expr: >-
        max by (environment) (platform(consistency_differences)) > 0
        unless on (environment) platform(health_check_status{check="delivery"} > 0)
        unless on (environment) last_over_time(ALERTS{alertname=~"PlatformMessageStuck|PlatformDeadLetters"}[2m])
      for: 1m
      labels: { severity: warning }
      annotations:
        summary: "differences between Admin and Main that aren't repaired: {{ $value }}"
        runbook_url: docs/deploy/monitoring.md#platformdatadiffers
    - alert: PlatformComparisonStalled
      expr: >-
        max by (environment) (platform(consistency_stalled)) > 0
        unless on (environment) platform:outage:info{process=~".+-worker"}
      for: 3m
      labels: { severity: warning }
      annotations:
        summary: "Admin and Main aren't compared, so lost events aren't repaired"
        runbook_url: docs/deploy/monitoring.md#platformcomparisonstalled
    # One incident can lose many events, so count the periods with a repair.
    - alert: PlatformEventsLost
      expr: count_over_time((sum by (environment) (platform(increase(consistency_repaired_total[10m]))) > 0)[6h:10m]) >= 3
      labels: { severity: warning }
      annotations:
        summary: "events keep getting lost, and sums of visits can't be repaired"
        runbook_url: docs/deploy/monitoring.md#platformeventslost
    # The two gauges can be up to 75 seconds apart, so ignore as many likes as arrive in this time.
    - alert: PlatformLikeDrift
      expr: >-
        min_over_time(platform:like_difference:likes[30m])
        > (75 * sum by (environment) (platform(rate(likes_requests_total{outcome=~"liked|unliked"}[30m])))
          or 0 * platform:environment:info)
        unless on (environment) platform:outage:info
      for: 15m
      labels: { severity: warning }
      annotations:
        summary: "Admin's counts differ from Main's likes by {{ $value }}"
        runbook_url: docs/deploy/monitoring.md#platformlikedrift
    - alert: PlatformSignInFailures
      expr: sum by (environment) (platform(increase(signin_refused_total[15m]))) > 50
      labels: { severity: warning }
      annotations:
        summary: "{{ $value | humanize }} sign-in attempts were refused in 15 minutes"
        runbook_url: docs/deploy/monitoring.md#platformsigninfailures
    - alert: PlatformCertificateExpires
      expr: min by (environment, job, process, setting) (platform(certificate_not_after_seconds)) - time() < 21 * 86400
      for: 10m
      labels: { severity: warning }
      annotations:
        summary: "the certificate of {{ $labels.setting }} in {{ $labels.process }} expires in {{ $value | humanizeDuration }}"
        runbook_url: docs/deploy/monitoring.md#platformcertificateexpires
