# Alerts about the exporter itself.
groups:
  - name: etcd-probe-exporter
    rules:
      # A target that disappeared counts as replaced (a rescheduled pod, for example) if its job has gained a new exporter since. Every member
      # must then still be probed by some exporter.
      - alert: EtcdProbeExporterDown
        expr: |-
          max by (job, instance) (up == 0 and on (job, instance) last_over_time(etcd_probe_exporter_build_info[7d])) == 0
            or max by (job, instance) (
              last_over_time(etcd_probe_exporter_build_info[1h])
                unless on (job, instance) etcd_probe_exporter_build_info
                unless on (job) (etcd_probe_exporter_build_info unless on (job, instance) etcd_probe_exporter_build_info offset 1h)
            )
            or max by (job, instance) (
              last_over_time(etcd_probe_endpoint_member_info[1h])
                unless on (job, instance) etcd_probe_exporter_build_info
                unless on (etcd_cluster, member_id) etcd_probe_endpoint_member_info
                unless on (etcd_cluster) (
                  count by (etcd_cluster) (count by (etcd_cluster, member_id) (etcd_probe_endpoint_member_info))
                    >= on (etcd_cluster) max by (etcd_cluster) (etcd_probe_cluster_members{role="voter"})
                )
            )
            or absent(last_over_time(etcd_probe_exporter_build_info[7d]))
        for: 5m
        keep_firing_for: 2m
        labels:
          severity: warning
        annotations:
          summary: etcd-probe-exporter is down.
          description: >-
            {{ if $labels.instance }}Exporter {{ $labels.instance }} (job {{ $labels.job }}) has been down for 5
            minutes{{ else }}Prometheus has no metrics from any etcd-probe-exporter{{ end }}, so its probe alerts cannot fire. Do
            now: Start the exporter again. If it exits immediately, its log output names the invalid setting.
          runbook_url: >-
            {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q,node!=%[2]q} + 2 or
            etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q})" (or $labels.etcd_cluster ".+") (or $labels.node "") | query
            }}http://{{ .Labels.instance }}/runbooks/EtcdProbeExporterDown{{ with $labels.etcd_cluster }}?cluster={{ . | urlquery }}{{ end }}{{ else }}etcd-probe-exporter
            runbook EtcdProbeExporterDown{{ end }}
          dashboard_url: >-
            {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q,node!=%[2]q} + 2 or
            etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q})" (or $labels.etcd_cluster ".+") (or $labels.node "") | query
            }}http://{{ .Labels.instance }}/{{ else }}/d/etcd-probe-overview{{ end }}
      # The value is the number of missing shards. Replicas of one shard count once, and unsharded exporters do not count. The range bridges
      # restarts, so that a long rolling update does not fire. While the totals differ, only the shards below the lowest are expected.
      - alert: EtcdProbeShardMissing
        expr: |-
          label_replace(
            min by (job, namespace, service, etcd_cluster) (etcd_probe_exporter_total_shards > 1)
              - count by (job, namespace, service, etcd_cluster) (count_values by (job, namespace, service, etcd_cluster) ("ordinal",
                (last_over_time(etcd_probe_exporter_shard_ordinal[2m]) and last_over_time(etcd_probe_exporter_total_shards[2m]) > 1)
                  < on (job, namespace, service, etcd_cluster) group_left () min by (job, namespace, service, etcd_cluster) (etcd_probe_exporter_total_shards > 1)
              )) > 0,
            "exporter_namespace", "$1", "namespace", "(.+)"
          )
        for: 5m
        keep_firing_for: 2m
        labels:
          severity: warning
        annotations:
          summary: etcd-probe-exporter shards are missing.
          description: >-
            Job {{ $labels.job }}{{ with $labels.service }}, service {{ . }}{{ end }}{{ with $labels.exporter_namespace }},
            namespace {{ . }}{{ end }}: Prometheus has had no metrics from {{ $value }} shard(s) for at least 5 minutes, so their
            clusters are not monitored. Do now: Find the ordinal that etcd_probe_exporter_shard_ordinal lacks, then start that
            shard or restore its scrape target.
          runbook_url: >-
            {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q,node!=%[2]q} + 2 or
            etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q})" (or $labels.etcd_cluster ".+") (or $labels.node "") | query
            }}http://{{ .Labels.instance }}/runbooks/EtcdProbeShardMissing{{ with $labels.etcd_cluster }}?cluster={{ . | urlquery }}{{ end }}{{ else }}etcd-probe-exporter
            runbook EtcdProbeShardMissing{{ end }}
          dashboard_url: >-
            {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q,node!=%[2]q} + 2 or
            etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q})" (or $labels.etcd_cluster ".+") (or $labels.node "") | query
            }}http://{{ .Labels.instance }}/{{ else }}/d/etcd-probe-overview{{ end }}
      # The totals also differ during a rolling update that changes the number of shards.
      - alert: EtcdProbeShardsDisagree
        expr: |-
          label_replace(
            count by (job, namespace, service, etcd_cluster) (count_values by (job, namespace, service, etcd_cluster) ("total", etcd_probe_exporter_total_shards > 1)) > 1,
            "exporter_namespace", "$1", "namespace", "(.+)"
          )
        for: 30m
        keep_firing_for: 2m
        labels:
          severity: warning
        annotations:
          summary: etcd-probe-exporter shards disagree on the number of shards.
          description: >-
            Job {{ $labels.job }}{{ with $labels.service }}, service {{ . }}{{ end }}{{ with $labels.exporter_namespace }},
            namespace {{ . }}{{ end }}: the exporters have used {{ $value }} different values of --total-shards for 30 minutes, so
            clusters may be probed twice or not at all. Do now: Complete or roll back the rollout, so that all shards run with the
            same --total-shards.
          runbook_url: >-
            {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q,node!=%[2]q} + 2 or
            etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q})" (or $labels.etcd_cluster ".+") (or $labels.node "") | query
            }}http://{{ .Labels.instance }}/runbooks/EtcdProbeShardsDisagree{{ with $labels.etcd_cluster }}?cluster={{ . | urlquery }}{{ end }}{{ else }}etcd-probe-exporter
            runbook EtcdProbeShardsDisagree{{ end }}
          dashboard_url: >-
            {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q,node!=%[2]q} + 2 or
            etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q})" (or $labels.etcd_cluster ".+") (or $labels.node "") | query
            }}http://{{ .Labels.instance }}/{{ else }}/d/etcd-probe-overview{{ end }}
      # An exporter that stops evaluating keeps its counters and drops its gauges. One that stops probing drops the results that have expired.
      # The alerts on those gauges then resolve after keep_firing_for, so this alert must fire sooner.
      - alert: EtcdProbeStale
        expr: |-
          (
            max by (job, instance, etcd_cluster, etcd_endpoint, source) (etcd_probe_endpoint_configured)
              or on (job, instance, etcd_cluster, etcd_endpoint) group by (job, instance, etcd_cluster, etcd_endpoint) (etcd_probe_attempts_total)
          )
            unless on (job, instance, etcd_cluster, etcd_endpoint) (etcd_probe_success and on (job, instance, etcd_cluster, etcd_endpoint) increase(etcd_probe_attempts_total[9m]) > 0)
        for: 1m
        keep_firing_for: 2m
        labels:
          severity: warning
        annotations:
          summary: etcd-probe-exporter has stopped probing or evaluating an endpoint.
          description: >-
            Exporter {{ $labels.instance }} has had no current probe result for endpoint {{ $labels.etcd_endpoint }} (cluster
            {{ $labels.etcd_cluster }}) for 1 minute. It cannot report an outage, and its alerts may resolve although an outage
            continues. Do now: Remove or double the exporter's CPU limit if it is throttled. Otherwise, restart the exporter.
            Meanwhile, run etcd-probe-exporter check to see the state of etcd.
          runbook_url: >-
            {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q,node!=%[2]q} + 2 or
            etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q})" (or $labels.etcd_cluster ".+") (or $labels.node "") | query
            }}http://{{ .Labels.instance }}/runbooks/EtcdProbeStale{{ with $labels.etcd_cluster }}?cluster={{ . | urlquery }}{{ end }}{{ else }}etcd-probe-exporter
            runbook EtcdProbeStale{{ end }}
          dashboard_url: >-
            {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q,node!=%[2]q} + 2 or
            etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q})" (or $labels.etcd_cluster ".+") (or $labels.node "") | query
            }}http://{{ .Labels.instance }}/{{ else }}/d/etcd-probe-overview{{ end }}
      - alert: EtcdProbeInternalError
        expr: |-
          sum by (job, instance, where) (increase(etcd_probe_exporter_internal_errors_total[15m])) > 0
        for: 0s
        keep_firing_for: 2m
        labels:
          severity: warning
        annotations:
          summary: etcd-probe-exporter is reporting internal errors.
          description: >-
            Exporter {{ $labels.instance }} reported internal errors in the last 15 minutes (component: {{ $labels.where }}). Do
            now: Report the internal error from the exporter's log output as a bug, and restart the exporter if the errors
            continue. etcd needs no action.
          runbook_url: >-
            {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q,node!=%[2]q} + 2 or
            etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q})" (or $labels.etcd_cluster ".+") (or $labels.node "") | query
            }}http://{{ .Labels.instance }}/runbooks/EtcdProbeInternalError{{ with $labels.etcd_cluster }}?cluster={{ . | urlquery }}{{ end }}{{ else }}etcd-probe-exporter
            runbook EtcdProbeInternalError{{ end }}
          dashboard_url: >-
            {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q,node!=%[2]q} + 2 or
            etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q})" (or $labels.etcd_cluster ".+") (or $labels.node "") | query
            }}http://{{ .Labels.instance }}/{{ else }}/d/etcd-probe-overview{{ end }}
      - alert: EtcdProbeConfigRefused
        expr: |-
          max by (job, instance) (etcd_probe_exporter_config_last_reload_successful) == 0
        for: 5m
        keep_firing_for: 2m
        labels:
          severity: warning
        annotations:
          summary: etcd-probe-exporter failed to reload its configuration.
          description: >-
            Exporter {{ $labels.instance }} kept its previous configuration because the file is invalid, and would fail to restart
            with that file. Do now: Correct the configuration errors listed in the exporter's log output. By default, the exporter
            reloads the file within 30 seconds, without a restart.
          runbook_url: >-
            {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q,node!=%[2]q} + 2 or
            etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q})" (or $labels.etcd_cluster ".+") (or $labels.node "") | query
            }}http://{{ .Labels.instance }}/runbooks/EtcdProbeConfigRefused{{ with $labels.etcd_cluster }}?cluster={{ . | urlquery }}{{ end }}{{ else }}etcd-probe-exporter
            runbook EtcdProbeConfigRefused{{ end }}
          dashboard_url: >-
            {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q,node!=%[2]q} + 2 or
            etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q})" (or $labels.etcd_cluster ".+") (or $labels.node "") | query
            }}http://{{ .Labels.instance }}/{{ else }}/d/etcd-probe-overview{{ end }}
      # The p90 is interpolated, so it must reach a bucket bound that is not below the threshold, or the mean must exceed the threshold too.
      # The 5m range is shorter than the "for" duration, so the alert does not fire for a disk that has recovered.
      - alert: EtcdProbeDiskSlow
        expr: |-
          histogram_quantile(0.9, sum by (job, instance, le) (rate(etcd_probe_disk_sync_duration_seconds_bucket[30m]))) > 0.025
            and on (job, instance) (
              histogram_quantile(0.99, sum by (job, instance, le) (rate(etcd_probe_disk_sync_duration_seconds_bucket[5m]))) >= scalar(
                vector(0.001) >= 0.025 or vector(0.005) >= 0.025 or vector(0.01) >= 0.025
                  or vector(0.025) >= 0.025 or vector(0.05) >= 0.025 or vector(0.1) >= 0.025
                  or vector(0.25) >= 0.025 or vector(0.5) >= 0.025 or vector(1) >= 0.025
                  or vector(2.5) >= 0.025 or vector(5)
              )
                or rate(etcd_probe_disk_sync_duration_seconds_sum[5m]) / rate(etcd_probe_disk_sync_duration_seconds_count[5m]) > 0.025
            )
            or max by (job, instance) (etcd_probe_disk_in_flight_seconds) > 5
        for: 10m
        keep_firing_for: 2m
        labels:
          severity: warning
        annotations:
          summary: Disk probe reports a slow etcd disk.
          description: >-
            Exporter {{ $labels.instance }}: more than 10% of the probe's synced writes to etcd's disk took longer than 25ms in
            the last 30 minutes, or a write is blocked. Do now: Find the other processes that write to the disk of that node, and
            stop them or move them to another disk.
          runbook_url: >-
            {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q,node!=%[2]q} + 2 or
            etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q})" (or $labels.etcd_cluster ".+") (or $labels.node "") | query
            }}http://{{ .Labels.instance }}/runbooks/EtcdProbeDiskSlow{{ with $labels.etcd_cluster }}?cluster={{ . | urlquery }}{{ end }}{{ else }}etcd-probe-exporter
            runbook EtcdProbeDiskSlow{{ end }}
          dashboard_url: >-
            {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q,node!=%[2]q} + 2 or
            etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q})" (or $labels.etcd_cluster ".+") (or $labels.node "") | query
            }}http://{{ .Labels.instance }}/{{ else }}/d/etcd-probe-overview{{ end }}
      # Requires disk.path. The value is the free fraction of the file system's space or inodes.
      - alert: EtcdDiskSpaceLow
        expr: |-
          min by (job, instance, resource) (
            label_replace(
              etcd_probe_disk_free_bytes / (etcd_probe_disk_size_bytes > 0) < 0.05
                or (etcd_probe_disk_free_bytes < 128000000) / (etcd_probe_disk_size_bytes > 0),
              "resource", "space", "", ""
            )
              or label_replace(etcd_probe_disk_free_inodes / (etcd_probe_disk_inodes > 0) < 0.05, "resource", "inodes", "", "")
          )
        for: 1m
        keep_firing_for: 2m
        labels:
          severity: critical
        annotations:
          summary: etcd disk is almost full.
          description: >-
            Exporter {{ $labels.instance }}: etcd's file system has {{ $value | humanizePercentage }} of its
            {{ $labels.resource }} free. etcd exits when it cannot write to its data directory. Do now: Free up space on the file
            system that holds etcd's data directory, or expand it. Do not delete files in the data directory.
          runbook_url: >-
            {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q,node!=%[2]q} + 2 or
            etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q})" (or $labels.etcd_cluster ".+") (or $labels.node "") | query
            }}http://{{ .Labels.instance }}/runbooks/EtcdDiskSpaceLow{{ with $labels.etcd_cluster }}?cluster={{ . | urlquery }}{{ end }}{{ else }}etcd-probe-exporter
            runbook EtcdDiskSpaceLow{{ end }}
          dashboard_url: >-
            {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q,node!=%[2]q} + 2 or
            etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q})" (or $labels.etcd_cluster ".+") (or $labels.node "") | query
            }}http://{{ .Labels.instance }}/{{ else }}/d/etcd-probe-overview{{ end }}
      - alert: EtcdDiskSpaceLow
        expr: |-
          min by (job, instance, resource) (
            label_replace(
              etcd_probe_disk_free_bytes / (etcd_probe_disk_size_bytes > 0) < 0.1
                or (etcd_probe_disk_free_bytes < 256000000) / (etcd_probe_disk_size_bytes > 0),
              "resource", "space", "", ""
            )
              or label_replace(etcd_probe_disk_free_inodes / (etcd_probe_disk_inodes > 0) < 0.1, "resource", "inodes", "", "")
          )
        for: 10m
        keep_firing_for: 2m
        labels:
          severity: warning
        annotations:
          summary: etcd disk is running out of space.
          description: >-
            Exporter {{ $labels.instance }}: etcd's file system has {{ $value | humanizePercentage }} of its
            {{ $labels.resource }} free. etcd exits when it cannot write to its data directory. Do now: Free up space on the file
            system that holds etcd's data directory, or expand it. Do not delete files in the data directory.
          runbook_url: >-
            {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q,node!=%[2]q} + 2 or
            etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q})" (or $labels.etcd_cluster ".+") (or $labels.node "") | query
            }}http://{{ .Labels.instance }}/runbooks/EtcdDiskSpaceLow{{ with $labels.etcd_cluster }}?cluster={{ . | urlquery }}{{ end }}{{ else }}etcd-probe-exporter
            runbook EtcdDiskSpaceLow{{ end }}
          dashboard_url: >-
            {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q,node!=%[2]q} + 2 or
            etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q})" (or $labels.etcd_cluster ".+") (or $labels.node "") | query
            }}http://{{ .Labels.instance }}/{{ else }}/d/etcd-probe-overview{{ end }}
      - alert: EtcdProbeBucketsMissing
        expr: |-
          max by (job, instance, version, revision) (etcd_probe_exporter_build_info) unless on (job, instance) etcd_probe_duration_seconds_bucket{le="+Inf"}
            unless on (job, instance) etcd_probe_exporter_clusters == 0
        for: 15m
        keep_firing_for: 2m
        labels:
          severity: warning
        annotations:
          summary: Classic histogram buckets are missing for etcd-probe-exporter.
          description: >-
            Exporter {{ $labels.instance }} has no classic histogram buckets in Prometheus, which the write latency alerts need.
            Do now: Set always_scrape_classic_histograms: true in the Prometheus scrape job. Before Prometheus 3, the option is
            scrape_classic_histograms.
          runbook_url: >-
            {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q,node!=%[2]q} + 2 or
            etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q})" (or $labels.etcd_cluster ".+") (or $labels.node "") | query
            }}http://{{ .Labels.instance }}/runbooks/EtcdProbeBucketsMissing{{ with $labels.etcd_cluster }}?cluster={{ . | urlquery }}{{ end }}{{ else }}etcd-probe-exporter
            runbook EtcdProbeBucketsMissing{{ end }}
          dashboard_url: >-
            {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q,node!=%[2]q} + 2 or
            etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q})" (or $labels.etcd_cluster ".+") (or $labels.node "") | query
            }}http://{{ .Labels.instance }}/{{ else }}/d/etcd-probe-overview{{ end }}
      - alert: EtcdProbeWatchdog
        expr: |-
          vector(1)
        keep_firing_for: 2m
        labels:
          severity: none
        annotations:
          summary: Alerting pipeline is working.
          description: >-
            This alert always fires to show that Prometheus and Alertmanager are working. Do now: Route it to a dead man's switch
            that pages when it stops arriving.
          runbook_url: >-
            {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q,node!=%[2]q} + 2 or
            etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q})" (or $labels.etcd_cluster ".+") (or $labels.node "") | query
            }}http://{{ .Labels.instance }}/runbooks/EtcdProbeWatchdog{{ with $labels.etcd_cluster }}?cluster={{ . | urlquery }}{{ end }}{{ else }}etcd-probe-exporter
            runbook EtcdProbeWatchdog{{ end }}
          dashboard_url: >-
            {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q,node!=%[2]q} + 2 or
            etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q})" (or $labels.etcd_cluster ".+") (or $labels.node "") | query
            }}http://{{ .Labels.instance }}/{{ else }}/d/etcd-probe-overview{{ end }}
