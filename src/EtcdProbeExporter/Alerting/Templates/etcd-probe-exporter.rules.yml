## etcd-probe.rules.yml explains the format, and phrases.yml the ${...} placeholders.
# Alerts about the exporter itself and its disk probe.
groups:
  - name: etcd-probe-exporter
    rules:
      # The next four series serve EtcdClusterNotMonitored.
      # The time at which each exporter reported each of its clusters. The series without etcd_cluster is the time of the scrape itself.
      - record: instance:etcd_probe_scrape:timestamp
        expr: |-
          max without (etcd_endpoint, source, version, revision) (
            timestamp(etcd_probe_endpoint_configured{${probe_selector}}) or timestamp(etcd_probe_exporter_build_info{${probe_selector}})
          )
      # The latest of those times within a day, which outlasts the exporter.
      - record: instance:etcd_probe_scrape:last_timestamp
        expr: |-
          max_over_time(instance:etcd_probe_scrape:timestamp{${probe_selector}}[1d])
      # The clusters that each exporter had in its last scrape. A cluster that was removed from its configuration is not among them.
      # A pod that takes over an address is the same exporter. With remote write, the samples of a scrape arrive at different times, so this
      # allows for one and a half scrape intervals.
      - record: instance:etcd_probe_cluster:in_last_scrape
        expr: |-
          instance:etcd_probe_scrape:last_timestamp{${probe_selector},etcd_cluster!=""} + 1.5 * ${scrape_interval}
            > ignoring (etcd_cluster, pod) group_left () max without (etcd_cluster, pod) (instance:etcd_probe_scrape:last_timestamp)
      # An exporter is down if its scrapes fail, if all scrapes of its job, namespace and service fail, or if no exporter is left.
      # The second case is a replacement that cannot start. A target that was only removed raises just the warning EtcdProbeExporterDown.
      - record: instance:etcd_probe_exporter:down
        expr: |-
          group by (job, instance) (
            instance:etcd_probe_scrape:last_timestamp{${probe_selector}} and on (job, instance) up == 0
              or instance:etcd_probe_scrape:last_timestamp{${probe_selector}} and on (${shard_labels}) max by (${shard_labels}) (up{${probe_selector}}) == 0
              or instance:etcd_probe_scrape:last_timestamp{${probe_selector}} unless on () etcd_probe_exporter_build_info{${probe_selector}}
          )
      # Pages if no exporter reports a cluster that was reported in the last day, and the cluster is required or an exporter that had it in its last
      # scrape is down. No probe alert can then fire for that cluster, which may have failed together with its exporters.
      # The regular expression has the names from the setting required_clusters. List your clusters there, or a target that disappears while other
      # exporters remain only opens a ticket.
      - alert: EtcdClusterNotMonitored
        expr: |-
          group by (${cluster_labels}) (
            instance:etcd_probe_scrape:last_timestamp{${probe_selector},etcd_cluster!="",etcd_cluster=~${required_clusters}}
              or instance:etcd_probe_cluster:in_last_scrape{${probe_selector}} and on (job, instance) instance:etcd_probe_exporter:down
          ) unless on (${cluster_labels}) etcd_probe_endpoint_configured{${probe_selector}}
        for: 3m
        labels:
          severity: critical
          etcd_problem: outage
        annotations:
          summary: etcd cluster is no longer monitored and may be down.
          description: >-
            Cluster {{ $labels.etcd_cluster }} is no longer monitored and may be down: no exporter has reported it to Prometheus for ${for}.
            Do now: Check etcd first, with etcd-probe-exporter check or etcdctl endpoint health from another host. Then follow "Mitigation" in the
            runbook EtcdClusterNotMonitored.
        dashboard: overview
      # Exporters that probed a member in the last hour that none probes now, unless the cluster's voting members are all probed.
      - record: instance:etcd_probe_member:unprobed
        expr: |-
          group by (job, instance) (
            last_over_time(etcd_probe_endpoint_member_info{${probe_selector}}[1h])
              unless on (${cluster_labels, member_id}) etcd_probe_endpoint_member_info{${probe_selector}}
              unless on (${cluster_labels}) count by (${cluster_labels}) (group by (${cluster_labels, member_id}) (etcd_probe_endpoint_member_info{${probe_selector}}))
                >= max by (${cluster_labels}) (etcd_probe_cluster_members{${probe_selector},role="voter"})
          )
      # Scrapes fail, the target has disappeared, or there is no exporter at all. A target counts as replaced (a rescheduled pod, for example) if its
      # job has gained a new exporter since, and its members are still probed. The alert for a vanished target ends after an hour, unless no
      # exporter is left.
      - alert: EtcdProbeExporterDown
        expr: |-
          max by (job, instance) (
            up == 0 and on (job, instance) last_over_time(etcd_probe_exporter_build_info{${probe_selector}}[7d])
              or (
                last_over_time(etcd_probe_exporter_build_info{${probe_selector}}[1h])
                  unless on (job) (etcd_probe_exporter_build_info{${probe_selector}} unless on (job, instance) etcd_probe_exporter_build_info{${probe_selector}} offset 1h)
                  or last_over_time(etcd_probe_exporter_build_info{${probe_selector}}[1h]) and on (job, instance) instance:etcd_probe_member:unprobed
              ) unless on (job, instance) etcd_probe_exporter_build_info{${probe_selector}}
              or ALERTS{alertname="EtcdProbeExporterDown",alertstate="firing"} and on (job, instance) last_over_time(etcd_probe_exporter_build_info{${probe_selector}}[7d])
                unless on () etcd_probe_exporter_build_info{${probe_selector}}
          ) or on () absent(last_over_time(etcd_probe_exporter_build_info{${probe_selector}}[${range_5m}]))
        for: 5m
        labels:
          severity: warning
          etcd_problem: EtcdProbeExporterDown
        annotations:
          summary: etcd-probe-exporter is down.
          description: >-
            {{ if $labels.instance }}Exporter {{ $labels.instance }} (job {{ $labels.job }}) has been down for ${for}{{ else }}Prometheus
            has no metrics from any etcd-probe-exporter{{ end }}, so its probe alerts cannot fire.
            Do now: Read the exporter's log output, then follow "Mitigation" in the runbook EtcdProbeExporterDown.
      # The range bridges restarts, so that a long rolling update does not fire. While the totals differ, only the shards below the lowest are
      # expected.
      # The value is the number of missing shards. Replicas of one shard count once, and unsharded exporters do not count.
      - alert: EtcdProbeShardMissing
        expr: |-
          label_replace(
            min by (${shard_labels}) (etcd_probe_exporter_total_shards{${probe_selector}} > 1)
              - count by (${shard_labels}) (count_values by (${shard_labels}) ("ordinal",
                (last_over_time(etcd_probe_exporter_shard_ordinal{${probe_selector}}[${range_2m}]) and last_over_time(etcd_probe_exporter_total_shards{${probe_selector}}[${range_2m}]) > 1)
                  < on (${shard_labels}) group_left () min by (${shard_labels}) (etcd_probe_exporter_total_shards{${probe_selector}} > 1)
              )) > 0,
            ${keep_namespace}
          )
        for: 5m
        labels:
          severity: warning
          etcd_problem: EtcdProbeShardMissing
        annotations:
          summary: etcd-probe-exporter shards are missing.
          description: >-
            ${shards}: Prometheus has had no metrics from {{ $value }} shard(s) for at least ${for}, so their clusters are not monitored.
            Do now: Find the missing shard, then follow "Mitigation" in the runbook EtcdProbeShardMissing.
      # The totals also differ during a rolling update that changes the number of shards.
      - alert: EtcdProbeShardsDisagree
        expr: |-
          label_replace(
            count by (${shard_labels}) (
              count_values by (${shard_labels}) ("total", etcd_probe_exporter_total_shards{${probe_selector}} > 1)
            ) > 1,
            ${keep_namespace}
          )
        for: 30m
        labels:
          severity: warning
          etcd_problem: EtcdProbeShardsDisagree
        annotations:
          summary: etcd-probe-exporter shards disagree on the number of shards.
          description: >-
            ${shards}: the exporters have used {{ $value }} different values of --total-shards for ${for}, so clusters may be probed twice or not
            at all.
            Do now: Complete or roll back the rollout, as in "Mitigation" in the runbook EtcdProbeShardsDisagree.
      # An exporter that stops evaluating keeps its counters and drops its gauges. One that stops probing drops the results that have expired.
      # The alerts on those gauges then resolve after keep_firing_for, so this alert must fire sooner.
      - alert: EtcdProbeStale
        expr: |-
          (
            max by (${series_labels, source}) (etcd_probe_endpoint_configured{${probe_selector}})
              or on (${series_labels}) group by (${series_labels}) (etcd_probe_attempts_total{${probe_selector}})
          )
            unless on (${series_labels}) (etcd_probe_success{${probe_selector}}
              and on (${series_labels}) increase(etcd_probe_attempts_total{${probe_selector}}[9m]) > 0)
        for: 1m
        labels:
          severity: warning
          etcd_problem: EtcdProbeStale
        annotations:
          summary: etcd-probe-exporter has stopped probing or evaluating an endpoint.
          description: >-
            Exporter {{ $labels.instance }} has had no current probe result for endpoint {{ $labels.etcd_endpoint }} (cluster
            {{ $labels.etcd_cluster }}) for ${for}. Its alerts may resolve although an outage continues.
            Do now: Check whether the exporter's CPU is throttled, then follow "Mitigation" in the runbook EtcdProbeStale.
        dashboard: overview
      - alert: EtcdProbeInternalError
        expr: |-
          sum by (job, instance, where) (rate(etcd_probe_exporter_internal_errors_total{${probe_selector}}[15m])) > 0
        for: 0s
        labels:
          severity: warning
          etcd_problem: EtcdProbeInternalError
        annotations:
          summary: etcd-probe-exporter is reporting internal errors.
          description: >-
            Exporter {{ $labels.instance }} reported internal errors in the last 15 minutes (component: {{ $labels.where }}).
            Do now: Report the error, as in "Mitigation" in the runbook EtcdProbeInternalError. etcd needs no action.
      - alert: EtcdProbeConfigRefused
        expr: |-
          max by (job, instance) (etcd_probe_exporter_config_last_reload_successful{${probe_selector}}) == 0
        for: 5m
        labels:
          severity: warning
          etcd_problem: EtcdProbeConfigRefused
        annotations:
          summary: etcd-probe-exporter failed to reload its configuration.
          description: >-
            Exporter {{ $labels.instance }} kept its previous configuration, and cannot restart with the invalid file.
            Do now: Correct the errors listed in the exporter's log output, as in "Mitigation" in the runbook EtcdProbeConfigRefused.
      # One write every ten seconds is too few samples for a p99, so this uses p90. A blocked write is not in the histogram until it completes,
      # so the in-flight gauge is checked too.
      # The p90 is interpolated, so the recent p99 must reach the next bucket bound, or the mean must exceed the threshold. The 5m range is
      # shorter than the "for" duration, so the alert does not fire for a disk that has recovered.
      - alert: EtcdProbeDiskSlow
        expr: |-
          histogram_quantile(0.9, sum by (job, instance, le) (rate(etcd_probe_disk_sync_duration_seconds_bucket{${probe_selector}}[30m]))) > ${EtcdWalFsyncSlow.ticket}
            and on (job, instance) (
              histogram_quantile(0.99, rate(etcd_probe_disk_sync_duration_seconds_bucket{${probe_selector}}[${range_5m}])) >= ${EtcdWalFsyncSlow.ticket in disk_probe_bounds}
                or rate(etcd_probe_disk_sync_duration_seconds_sum{${probe_selector}}[${range_5m}]) / rate(etcd_probe_disk_sync_duration_seconds_count{${probe_selector}}[${range_5m}]) > ${EtcdWalFsyncSlow.ticket}
            )
            or max by (job, instance) (etcd_probe_disk_in_flight_seconds{${probe_selector}}) > 5
        for: 10m
        keep_firing_for: 1h
        labels:
          severity: warning
          etcd_problem: slowness
        annotations:
          summary: Disk probe reported a slow etcd disk.
          description: >-
            Exporter {{ $labels.instance }}: more than 10% of the probe's synced writes to etcd's disk took longer than
            ${EtcdWalFsyncSlow.ticket} within ${range_30m}, or a write was blocked.
            Do now: Find the other processes that write to that disk, then follow "Mitigation" in the runbook EtcdProbeDiskSlow.
      # The free fraction of the file system that holds etcd's data. Requires disk.path.
      - record: instance:etcd_probe_disk_free:ratio
        expr: |-
          min by (job, instance) (etcd_probe_disk_free_bytes{${probe_selector}} / (etcd_probe_disk_size_bytes{${probe_selector}} > 0))
        labels:
          resource: space
      - record: instance:etcd_probe_disk_free:ratio
        expr: |-
          min by (job, instance) (etcd_probe_disk_free_inodes{${probe_selector}} / (etcd_probe_disk_inodes{${probe_selector}} > 0))
        labels:
          resource: inodes
      ## SegmentSizeBytes in etcd's server/storage/wal/wal.go.
      # Pages if the file system is almost out of space or inodes. etcd exits when it cannot extend its WAL.
      # etcd preallocates WAL segments of 64 MB, so a small volume fails before its free fraction is low. The threshold in bytes covers that.
      - alert: EtcdDiskSpaceLow
        role: page
        expr: |-
          instance:etcd_probe_disk_free:ratio < ${EtcdDiskSpaceLow.page} and on (job, instance) etcd_probe_disk_free_bytes{${probe_selector}}
            or instance:etcd_probe_disk_free:ratio{resource="space"} and on (job, instance) etcd_probe_disk_free_bytes{${probe_selector}} < ${EtcdDiskSpaceLow.page_bytes}
        for: 1m
        labels:
          severity: critical
          etcd_problem: resources
        annotations:
          summary: etcd disk is almost full.
          description: >-
            Exporter {{ $labels.instance }}: etcd's file system has {{ $value | humanizePercentage }} of its {{ $labels.resource }} free.
            Do now: Free up space or expand the file system, as in "Mitigation" in the runbook EtcdDiskSpaceLow. Do not delete files in etcd's data
            directory.
      - alert: EtcdDiskSpaceLow
        role: ticket
        expr: |-
          instance:etcd_probe_disk_free:ratio < ${EtcdDiskSpaceLow.ticket} and on (job, instance) etcd_probe_disk_free_bytes{${probe_selector}}
            or instance:etcd_probe_disk_free:ratio{resource="space"} and on (job, instance) etcd_probe_disk_free_bytes{${probe_selector}} < ${EtcdDiskSpaceLow.ticket_bytes}
        for: 10m
        labels:
          severity: warning
          etcd_problem: EtcdDiskSpaceLow
        annotations:
          summary: etcd disk is running out of space.
          description: >-
            Exporter {{ $labels.instance }}: etcd's file system has {{ $value | humanizePercentage }} of its {{ $labels.resource }} free.
            Do now: Free up space or expand the file system, as in "Mitigation" in the runbook EtcdDiskSpaceLow. Do not delete files in etcd's data
            directory.
      # Native histograms have different series names, and VictoriaMetrics has no function that computes a fraction from them.
      # A shard without clusters has no probe histograms.
      - alert: EtcdProbeBucketsMissing
        expr: |-
          max by (job, instance, version, revision) (etcd_probe_exporter_build_info{${probe_selector}}) unless on (job, instance) etcd_probe_duration_seconds_bucket{${probe_selector},le="+Inf"}
            unless on (job, instance) etcd_probe_exporter_clusters{${probe_selector}} == 0
        for: 15m
        labels:
          severity: warning
          etcd_problem: EtcdProbeBucketsMissing
        annotations:
          summary: Classic histogram buckets are missing for etcd-probe-exporter.
          description: >-
            Exporter {{ $labels.instance }} has no classic histogram buckets in Prometheus, which the write latency alerts need.
            Do now: Enable classic histograms in the scrape job, as in "Mitigation" in the runbook EtcdProbeBucketsMissing.
      - alert: EtcdProbeWatchdog
        expr: |-
          vector(1)
        labels:
          severity: none
        annotations:
          summary: Alerting pipeline is working.
          description: >-
            This alert always fires to show that Prometheus and Alertmanager are working.
            Do now: Route it to a dead man's switch, as in "Mitigation" in the runbook EtcdProbeWatchdog.
  - name: etcd-probe-names
    rules:
      # The cluster ID that each exporter last saw, also while that cluster is down. An ID does not count for a day after any exporter has moved
      # from it to another, as in a restore, a cutover or a split brain. The exporters that still report it then belong to the same cluster.
      - record: instance:etcd_probe_cluster_id:info
        expr: |-
          group by (${exporter_labels, cluster_id}) (
            etcd_probe_target_success_timestamp_seconds{${probe_selector},etcd_endpoint="",cluster_id!=""}
              unless on (${cluster_labels, cluster_id}) (
                last_over_time(etcd_probe_target_success_timestamp_seconds{${probe_selector},etcd_endpoint="",cluster_id!=""}[24h])
                  and on (${exporter_labels}) etcd_probe_target_success_timestamp_seconds{${probe_selector},etcd_endpoint="",cluster_id!=""}
                  unless on (${exporter_labels, cluster_id}) etcd_probe_target_success_timestamp_seconds{${probe_selector},etcd_endpoint=""}
              )
          )
      # Unrelated clusters with one name share their pages and their availability. The value is the number of clusters.
      - alert: EtcdProbeNameConflict
        expr: |-
          count by (${cluster_labels}) (group by (${cluster_labels, cluster_id}) (instance:etcd_probe_cluster_id:info)) > 1
            ${in_selected_clusters}
            unless on (${cluster_labels}) etcd_probe_cluster_split_brain{${probe_selector},state="confirmed"} == 1
        for: 15m
        labels:
          severity: warning
          etcd_problem: EtcdProbeNameConflict
        annotations:
          summary: Several etcd clusters have the same name.
          description: >-
            Exporters have reported {{ $value }} different cluster IDs under the name {{ $labels.etcd_cluster }} for ${for}, so one cluster can
            hide another's outage.
            Do now: Compare the exporters' endpoints, then follow "Mitigation" in the runbook EtcdProbeNameConflict.
        dashboard: overview
