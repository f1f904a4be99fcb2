# Alerts based on etcd's own metrics, scraped directly or through the exporter (/sd/etcd). They do not need the probe metrics.
# Each member is evaluated separately. Clusters are identified by whichever of the job, cluster and etcd_cluster labels exist.
# etcd's bucket bounds double, starting at 1 ms for disks and 0.1 ms for peers. histogram_quantile() interpolates within a bucket, so steady
# 142 ms commits give a p99 of 255 ms. The latency alerts therefore round the p99 down to its bucket's lower bound, and report that value. If the
# p99 and the threshold share a bucket, the mean, which is exact, must exceed the threshold too.
# A critical latency alert also needs a slow observation in the last 90s. That is longer than a minute, so a disk that stalls every minute
# pages, and shorter than the "for" duration, so a single stall does not. A range without observations proves nothing, because the disk may hang.
# If 90s hold fewer than two scrapes, the last two are used.
groups:
  - name: etcd-server
    rules:
      - alert: EtcdWalFsyncSlow
        expr: |-
          0.001 * 2 ^ floor(log2(histogram_quantile(0.99, rate(etcd_disk_wal_fsync_duration_seconds_bucket[5m])) / 0.001)) >= 0.025
            or clamp_max(
              histogram_quantile(0.99, rate(etcd_disk_wal_fsync_duration_seconds_bucket[5m])) > 0.025
                and rate(etcd_disk_wal_fsync_duration_seconds_sum[5m]) / rate(etcd_disk_wal_fsync_duration_seconds_count[5m]) > 0.025,
              0.025
            )
        for: 10m
        keep_firing_for: 2m
        labels:
          severity: warning
          node: '{{ with $labels.node }}{{ . }}{{ else }}{{ $labels.instance | reReplaceAll ":[0-9]+$" "" }}{{ end }}'
        annotations:
          summary: etcd member WAL fsync latency is high.
          description: >-
            Member {{ $labels.instance }} ({{ with $labels.etcd_member }}{{ . }}, {{ end }}node
            {{ with $labels.node }}{{ . }}{{ else }}{{ $labels.instance | reReplaceAll ":[0-9]+$" "" }}{{ end }},
            {{ with $labels.etcd_cluster }}cluster {{ . }}{{ else }}job {{ $labels.job }}{{ end }}): p99 WAL fsync latency is at
            least {{ $value | humanizeDuration }} over the last 5 minutes (threshold 25ms). Do now: Reduce other I/O on the disk
            of node {{ with $labels.node }}{{ . }}{{ else }}{{ $labels.instance | reReplaceAll ":[0-9]+$" "" }}{{ end }}. If
            member {{ or $labels.etcd_member $labels.instance }} is the leader and another member has a healthy disk, transfer
            leadership (etcdctl move-leader).
          runbook_url: >-
            {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q,node!=%[2]q} + 2 or
            etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q})" (or $labels.etcd_cluster ".+") (or $labels.node "") | query
            }}http://{{ .Labels.instance }}/runbooks/EtcdWalFsyncSlow{{ with $labels.etcd_cluster }}?cluster={{ . | urlquery }}{{ end }}{{ else }}etcd-probe-exporter
            runbook EtcdWalFsyncSlow{{ end }}
          dashboard_url: >-
            {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q,node!=%[2]q} + 2 or
            etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q})" (or $labels.etcd_cluster ".+") (or $labels.node "") | query
            }}http://{{ .Labels.instance }}/{{ else }}/d/etcd-probe-disk?var-etcd_cluster={{ $labels.etcd_cluster | urlquery }}{{ end }}
      - alert: EtcdWalFsyncSlow
        expr: |-
          0.001 * 2 ^ floor(log2(histogram_quantile(0.99, rate(etcd_disk_wal_fsync_duration_seconds_bucket[5m])) / 0.001)) >= 0.5
            unless 0.001 * 2 ^ floor(log2(histogram_quantile(0.9999,
              rate(etcd_disk_wal_fsync_duration_seconds_bucket[1m30s]) or irate(etcd_disk_wal_fsync_duration_seconds_bucket[5m])
            ) / 0.001)) < 0.5
            or clamp_max(
              histogram_quantile(0.99, rate(etcd_disk_wal_fsync_duration_seconds_bucket[5m])) > 0.5
                and rate(etcd_disk_wal_fsync_duration_seconds_sum[90s]) / rate(etcd_disk_wal_fsync_duration_seconds_count[90s]) > 0.5,
              0.5
            )
        for: 2m
        keep_firing_for: 2m
        labels:
          severity: critical
          node: '{{ with $labels.node }}{{ . }}{{ else }}{{ $labels.instance | reReplaceAll ":[0-9]+$" "" }}{{ end }}'
        annotations:
          summary: etcd member WAL fsync latency is very high.
          description: >-
            Member {{ $labels.instance }} ({{ with $labels.etcd_member }}{{ . }}, {{ end }}node
            {{ with $labels.node }}{{ . }}{{ else }}{{ $labels.instance | reReplaceAll ":[0-9]+$" "" }}{{ end }},
            {{ with $labels.etcd_cluster }}cluster {{ . }}{{ else }}job {{ $labels.job }}{{ end }}): p99 WAL fsync latency is at
            least {{ $value | humanizeDuration }} over the last 5 minutes (threshold 500ms). Do now: Reduce other I/O on the disk
            of node {{ with $labels.node }}{{ . }}{{ else }}{{ $labels.instance | reReplaceAll ":[0-9]+$" "" }}{{ end }}. If
            member {{ or $labels.etcd_member $labels.instance }} is the leader and another member has a healthy disk, transfer
            leadership (etcdctl move-leader).
          runbook_url: >-
            {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q,node!=%[2]q} + 2 or
            etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q})" (or $labels.etcd_cluster ".+") (or $labels.node "") | query
            }}http://{{ .Labels.instance }}/runbooks/EtcdWalFsyncSlow{{ with $labels.etcd_cluster }}?cluster={{ . | urlquery }}{{ end }}{{ else }}etcd-probe-exporter
            runbook EtcdWalFsyncSlow{{ end }}
          dashboard_url: >-
            {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q,node!=%[2]q} + 2 or
            etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q})" (or $labels.etcd_cluster ".+") (or $labels.node "") | query
            }}http://{{ .Labels.instance }}/{{ else }}/d/etcd-probe-disk?var-etcd_cluster={{ $labels.etcd_cluster | urlquery }}{{ end }}
      - alert: EtcdBackendCommitSlow
        expr: |-
          0.001 * 2 ^ floor(log2(histogram_quantile(0.99, rate(etcd_disk_backend_commit_duration_seconds_bucket[5m])) / 0.001)) >= 0.025
            or clamp_max(
              histogram_quantile(0.99, rate(etcd_disk_backend_commit_duration_seconds_bucket[5m])) > 0.025
                and rate(etcd_disk_backend_commit_duration_seconds_sum[5m]) / rate(etcd_disk_backend_commit_duration_seconds_count[5m]) > 0.025,
              0.025
            )
        for: 10m
        keep_firing_for: 2m
        labels:
          severity: warning
          node: '{{ with $labels.node }}{{ . }}{{ else }}{{ $labels.instance | reReplaceAll ":[0-9]+$" "" }}{{ end }}'
        annotations:
          summary: etcd member backend commit latency is high.
          description: >-
            Member {{ $labels.instance }} ({{ with $labels.etcd_member }}{{ . }}, {{ end }}node
            {{ with $labels.node }}{{ . }}{{ else }}{{ $labels.instance | reReplaceAll ":[0-9]+$" "" }}{{ end }},
            {{ with $labels.etcd_cluster }}cluster {{ . }}{{ else }}job {{ $labels.job }}{{ end }}): p99 backend commit latency is
            at least {{ $value | humanizeDuration }} over the last 5 minutes (threshold 25ms). Do now: Reduce other I/O on the
            disk of node {{ with $labels.node }}{{ . }}{{ else }}{{ $labels.instance | reReplaceAll ":[0-9]+$" "" }}{{ end }}. If
            member {{ or $labels.etcd_member $labels.instance }} is the leader and another member has a healthy disk, transfer
            leadership (etcdctl move-leader).
          runbook_url: >-
            {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q,node!=%[2]q} + 2 or
            etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q})" (or $labels.etcd_cluster ".+") (or $labels.node "") | query
            }}http://{{ .Labels.instance }}/runbooks/EtcdBackendCommitSlow{{ with $labels.etcd_cluster }}?cluster={{ . | urlquery }}{{ end }}{{ else }}etcd-probe-exporter
            runbook EtcdBackendCommitSlow{{ end }}
          dashboard_url: >-
            {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q,node!=%[2]q} + 2 or
            etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q})" (or $labels.etcd_cluster ".+") (or $labels.node "") | query
            }}http://{{ .Labels.instance }}/{{ else }}/d/etcd-probe-disk?var-etcd_cluster={{ $labels.etcd_cluster | urlquery }}{{ end }}
      - alert: EtcdBackendCommitSlow
        expr: |-
          0.001 * 2 ^ floor(log2(histogram_quantile(0.99, rate(etcd_disk_backend_commit_duration_seconds_bucket[5m])) / 0.001)) >= 0.25
            unless 0.001 * 2 ^ floor(log2(histogram_quantile(0.9999,
              rate(etcd_disk_backend_commit_duration_seconds_bucket[1m30s]) or irate(etcd_disk_backend_commit_duration_seconds_bucket[5m])
            ) / 0.001)) < 0.25
            or clamp_max(
              histogram_quantile(0.99, rate(etcd_disk_backend_commit_duration_seconds_bucket[5m])) > 0.25
                and rate(etcd_disk_backend_commit_duration_seconds_sum[90s]) / rate(etcd_disk_backend_commit_duration_seconds_count[90s]) > 0.25,
              0.25
            )
        for: 2m
        keep_firing_for: 2m
        labels:
          severity: critical
          node: '{{ with $labels.node }}{{ . }}{{ else }}{{ $labels.instance | reReplaceAll ":[0-9]+$" "" }}{{ end }}'
        annotations:
          summary: etcd member backend commit latency is very high.
          description: >-
            Member {{ $labels.instance }} ({{ with $labels.etcd_member }}{{ . }}, {{ end }}node
            {{ with $labels.node }}{{ . }}{{ else }}{{ $labels.instance | reReplaceAll ":[0-9]+$" "" }}{{ end }},
            {{ with $labels.etcd_cluster }}cluster {{ . }}{{ else }}job {{ $labels.job }}{{ end }}): p99 backend commit latency is
            at least {{ $value | humanizeDuration }} over the last 5 minutes (threshold 250ms). Do now: Reduce other I/O on the
            disk of node {{ with $labels.node }}{{ . }}{{ else }}{{ $labels.instance | reReplaceAll ":[0-9]+$" "" }}{{ end }}. If
            member {{ or $labels.etcd_member $labels.instance }} is the leader and another member has a healthy disk, transfer
            leadership (etcdctl move-leader).
          runbook_url: >-
            {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q,node!=%[2]q} + 2 or
            etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q})" (or $labels.etcd_cluster ".+") (or $labels.node "") | query
            }}http://{{ .Labels.instance }}/runbooks/EtcdBackendCommitSlow{{ with $labels.etcd_cluster }}?cluster={{ . | urlquery }}{{ end }}{{ else }}etcd-probe-exporter
            runbook EtcdBackendCommitSlow{{ end }}
          dashboard_url: >-
            {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q,node!=%[2]q} + 2 or
            etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q})" (or $labels.etcd_cluster ".+") (or $labels.node "") | query
            }}http://{{ .Labels.instance }}/{{ else }}/d/etcd-probe-disk?var-etcd_cluster={{ $labels.etcd_cluster | urlquery }}{{ end }}
      # Two cases without fsyncs are excluded. With --unsafe-no-fsync, the member keeps committing proposals. If the exporter reports that the
      # member receives no entries or is blocked on its log output, EtcdEndpointWriteStalled fires instead.
      - alert: EtcdDiskStalled
        expr: |-
          increase(etcd_disk_wal_fsync_duration_seconds_count[2m]) == 0
            and on (job, cluster, etcd_cluster) max by (job, cluster, etcd_cluster) (delta(etcd_server_proposals_committed_total[2m])) > 0
            and on (job, instance, etcd_member) min_over_time(etcd_server_has_leader[2m]) == 1
            unless on (job, instance, etcd_member) delta(etcd_server_proposals_committed_total[2m]) > 0
            unless on (etcd_cluster, etcd_endpoint) last_over_time(etcd_probe_endpoint_cause_info{cause=~"entries_lost|log_unread"}[2m])
        for: 30s
        keep_firing_for: 2m
        labels:
          severity: critical
          node: '{{ with $labels.node }}{{ . }}{{ else }}{{ $labels.instance | reReplaceAll ":[0-9]+$" "" }}{{ end }}'
        annotations:
          summary: etcd member disk is stalled.
          description: >-
            Member {{ $labels.instance }} ({{ with $labels.etcd_member }}{{ . }}, {{ end }}node
            {{ with $labels.node }}{{ . }}{{ else }}{{ $labels.instance | reReplaceAll ":[0-9]+$" "" }}{{ end }},
            {{ with $labels.etcd_cluster }}cluster {{ . }}{{ else }}job {{ $labels.job }}{{ end }}) has completed no WAL fsync for
            2 minutes while the cluster keeps committing. A disk write is likely blocked, which the latency histograms do not
            show. Do now: Check the disk and the kernel log on the node, and run etcd-probe-exporter check.
          runbook_url: >-
            {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q,node!=%[2]q} + 2 or
            etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q})" (or $labels.etcd_cluster ".+") (or $labels.node "") | query
            }}http://{{ .Labels.instance }}/runbooks/EtcdDiskStalled{{ with $labels.etcd_cluster }}?cluster={{ . | urlquery }}{{ end }}{{ else }}etcd-probe-exporter
            runbook EtcdDiskStalled{{ end }}
          dashboard_url: >-
            {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q,node!=%[2]q} + 2 or
            etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q})" (or $labels.etcd_cluster ".+") (or $labels.node "") | query
            }}http://{{ .Labels.instance }}/{{ else }}/d/etcd-probe-disk?var-etcd_cluster={{ $labels.etcd_cluster | urlquery }}{{ end }}
      - alert: EtcdProbeBucketsMissing
        expr: |-
          etcd_server_has_leader unless on (job, instance) etcd_disk_wal_fsync_duration_seconds_bucket{le="+Inf"}
        for: 15m
        keep_firing_for: 2m
        labels:
          severity: warning
          node: '{{ with $labels.node }}{{ . }}{{ else }}{{ $labels.instance | reReplaceAll ":[0-9]+$" "" }}{{ end }}'
        annotations:
          summary: Classic histogram buckets are missing for an etcd member.
          description: >-
            Member {{ $labels.instance }} ({{ with $labels.etcd_member }}{{ . }}, {{ end }}node
            {{ with $labels.node }}{{ . }}{{ else }}{{ $labels.instance | reReplaceAll ":[0-9]+$" "" }}{{ end }},
            {{ with $labels.etcd_cluster }}cluster {{ . }}{{ else }}job {{ $labels.job }}{{ end }}) has no classic histogram
            buckets in Prometheus, which the disk and peer RTT alerts need. Do now: Set always_scrape_classic_histograms: true in
            the Prometheus scrape job. Before Prometheus 3, the option is scrape_classic_histograms.
          runbook_url: >-
            {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q,node!=%[2]q} + 2 or
            etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q})" (or $labels.etcd_cluster ".+") (or $labels.node "") | query
            }}http://{{ .Labels.instance }}/runbooks/EtcdProbeBucketsMissing{{ with $labels.etcd_cluster }}?cluster={{ . | urlquery }}{{ end }}{{ else }}etcd-probe-exporter
            runbook EtcdProbeBucketsMissing{{ end }}
          dashboard_url: >-
            {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q,node!=%[2]q} + 2 or
            etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q})" (or $labels.etcd_cluster ".+") (or $labels.node "") | query
            }}http://{{ .Labels.instance }}/{{ else }}/d/etcd-probe-disk?var-etcd_cluster={{ $labels.etcd_cluster | urlquery }}{{ end }}
      # The 4m range is shorter than the "for" duration, so a single stall does not fire.
      - alert: EtcdHeartbeatsLate
        expr: |-
          increase(etcd_server_heartbeat_send_failures_total[15m]) > 3
            and increase(etcd_server_heartbeat_send_failures_total[4m]) > 0
        for: 5m
        keep_firing_for: 2m
        labels:
          severity: warning
          node: '{{ with $labels.node }}{{ . }}{{ else }}{{ $labels.instance | reReplaceAll ":[0-9]+$" "" }}{{ end }}'
        annotations:
          summary: etcd leader is sending heartbeats late.
          description: >-
            Member {{ $labels.instance }} ({{ with $labels.etcd_member }}{{ . }}, {{ end }}node
            {{ with $labels.node }}{{ . }}{{ else }}{{ $labels.instance | reReplaceAll ":[0-9]+$" "" }}{{ end }},
            {{ with $labels.etcd_cluster }}cluster {{ . }}{{ else }}job {{ $labels.job }}{{ end }}) sent
            {{ $value | printf "%.0f" }} heartbeats late in the last 15 minutes. Do now: Cause not determined. Check the WAL fsync
            latency of member {{ or $labels.etcd_member $labels.instance }}, and the CPU load and throttling on node
            {{ with $labels.node }}{{ . }}{{ else }}{{ $labels.instance | reReplaceAll ":[0-9]+$" "" }}{{ end }}.
          runbook_url: >-
            {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q,node!=%[2]q} + 2 or
            etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q})" (or $labels.etcd_cluster ".+") (or $labels.node "") | query
            }}http://{{ .Labels.instance }}/runbooks/EtcdHeartbeatsLate{{ with $labels.etcd_cluster }}?cluster={{ . | urlquery }}{{ end }}{{ else }}etcd-probe-exporter
            runbook EtcdHeartbeatsLate{{ end }}
          dashboard_url: >-
            {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q,node!=%[2]q} + 2 or
            etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q})" (or $labels.etcd_cluster ".+") (or $labels.node "") | query
            }}http://{{ .Labels.instance }}/{{ else }}/d/etcd-probe-disk?var-etcd_cluster={{ $labels.etcd_cluster | urlquery }}{{ end }}
      - alert: EtcdPeerNetworkSlow
        expr: |-
          0.0001 * 2 ^ floor(log2(histogram_quantile(0.99, rate(etcd_network_peer_round_trip_time_seconds_bucket[5m])) / 0.0001)) >= 0.15
            or clamp_max(
              histogram_quantile(0.99, rate(etcd_network_peer_round_trip_time_seconds_bucket[5m])) > 0.15
                and rate(etcd_network_peer_round_trip_time_seconds_sum[5m]) / rate(etcd_network_peer_round_trip_time_seconds_count[5m]) > 0.15,
              0.15
            )
        for: 10m
        keep_firing_for: 2m
        labels:
          severity: warning
          node: '{{ with $labels.node }}{{ . }}{{ else }}{{ $labels.instance | reReplaceAll ":[0-9]+$" "" }}{{ end }}'
        annotations:
          summary: etcd peer round-trip time is high.
          description: >-
            Member {{ $labels.instance }} ({{ with $labels.etcd_member }}{{ . }}, {{ end }}node
            {{ with $labels.node }}{{ . }}{{ else }}{{ $labels.instance | reReplaceAll ":[0-9]+$" "" }}{{ end }},
            {{ with $labels.etcd_cluster }}cluster {{ . }}{{ else }}job {{ $labels.job }}{{ end }}): p99 RTT to peer
            {{ $labels.To }} is at least {{ $value | humanizeDuration }} over the last 5 minutes (threshold 150ms). Do now: Check
            the network link of node
            {{ with $labels.node }}{{ . }}{{ else }}{{ $labels.instance | reReplaceAll ":[0-9]+$" "" }}{{ end }} for errors and
            saturation. If it is healthy, check the CPU load of both members, because a starved member also responds late.
          runbook_url: >-
            {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q,node!=%[2]q} + 2 or
            etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q})" (or $labels.etcd_cluster ".+") (or $labels.node "") | query
            }}http://{{ .Labels.instance }}/runbooks/EtcdPeerNetworkSlow{{ with $labels.etcd_cluster }}?cluster={{ . | urlquery }}{{ end }}{{ else }}etcd-probe-exporter
            runbook EtcdPeerNetworkSlow{{ end }}
          dashboard_url: >-
            {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q,node!=%[2]q} + 2 or
            etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q})" (or $labels.etcd_cluster ".+") (or $labels.node "") | query
            }}http://{{ .Labels.instance }}/{{ else }}/d/etcd-probe-disk?var-etcd_cluster={{ $labels.etcd_cluster | urlquery }}{{ end }}
      - alert: EtcdWatchersSlow
        expr: |-
          etcd_debugging_mvcc_slow_watcher_total > 0
            or etcd_debugging_mvcc_pending_events_total > 10000
        for: 15m
        keep_firing_for: 2m
        labels:
          severity: warning
          node: '{{ with $labels.node }}{{ . }}{{ else }}{{ $labels.instance | reReplaceAll ":[0-9]+$" "" }}{{ end }}'
        annotations:
          summary: etcd member has slow watchers.
          description: >-
            Member {{ $labels.instance }} ({{ with $labels.etcd_member }}{{ . }}, {{ end }}node
            {{ with $labels.node }}{{ . }}{{ else }}{{ $labels.instance | reReplaceAll ":[0-9]+$" "" }}{{ end }},
            {{ with $labels.etcd_cluster }}cluster {{ . }}{{ else }}job {{ $labels.job }}{{ end }}) has had slow watchers or
            pending watch events for 15 minutes (currently {{ $value | printf "%.0f" }}). Do now: Find the client that is not
            reading its watches: on node
            {{ with $labels.node }}{{ . }}{{ else }}{{ $labels.instance | reReplaceAll ":[0-9]+$" "" }}{{ end }}, ss -tn shows a
            full Send-Q. Restart that client, not the member.
          runbook_url: >-
            {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q,node!=%[2]q} + 2 or
            etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q})" (or $labels.etcd_cluster ".+") (or $labels.node "") | query
            }}http://{{ .Labels.instance }}/runbooks/EtcdWatchersSlow{{ with $labels.etcd_cluster }}?cluster={{ . | urlquery }}{{ end }}{{ else }}etcd-probe-exporter
            runbook EtcdWatchersSlow{{ end }}
          dashboard_url: >-
            {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q,node!=%[2]q} + 2 or
            etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q})" (or $labels.etcd_cluster ".+") (or $labels.node "") | query
            }}http://{{ .Labels.instance }}/{{ else }}/d/etcd-probe-cluster?var-etcd_cluster={{ $labels.etcd_cluster | urlquery }}{{ end }}
      # etcd reserves 150 file descriptors, and stops accepting clients when their connections use the rest. Every job has process_* metrics, so
      # etcd_server_has_leader selects the members.
      - alert: EtcdOpenFilesHigh
        expr: |-
          process_open_fds / (process_max_fds - 150) > 0.8 and etcd_server_has_leader
        for: 1m
        keep_firing_for: 2m
        labels:
          severity: warning
          node: '{{ with $labels.node }}{{ . }}{{ else }}{{ $labels.instance | reReplaceAll ":[0-9]+$" "" }}{{ end }}'
        annotations:
          summary: etcd member is running out of file descriptors.
          description: >-
            Member {{ $labels.instance }} ({{ with $labels.etcd_member }}{{ . }}, {{ end }}node
            {{ with $labels.node }}{{ . }}{{ else }}{{ $labels.instance | reReplaceAll ":[0-9]+$" "" }}{{ end }},
            {{ with $labels.etcd_cluster }}cluster {{ . }}{{ else }}job {{ $labels.job }}{{ end }}) is using
            {{ $value | humanizePercentage }} of the file descriptors available for client connections. It stops accepting new
            clients at about 100%. Do now: Find the client that holds the most connections to member
            {{ or $labels.etcd_member $labels.instance }}: on node
            {{ with $labels.node }}{{ . }}{{ else }}{{ $labels.instance | reReplaceAll ":[0-9]+$" "" }}{{ end }}, ss -tn lists
            them. Fix that client, or raise the member's open file limit as the runbook describes.
          runbook_url: >-
            {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q,node!=%[2]q} + 2 or
            etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q})" (or $labels.etcd_cluster ".+") (or $labels.node "") | query
            }}http://{{ .Labels.instance }}/runbooks/EtcdOpenFilesHigh{{ with $labels.etcd_cluster }}?cluster={{ . | urlquery }}{{ end }}{{ else }}etcd-probe-exporter
            runbook EtcdOpenFilesHigh{{ end }}
          dashboard_url: >-
            {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q,node!=%[2]q} + 2 or
            etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q})" (or $labels.etcd_cluster ".+") (or $labels.node "") | query
            }}http://{{ .Labels.instance }}/{{ else }}/d/etcd-probe-disk?var-etcd_cluster={{ $labels.etcd_cluster | urlquery }}{{ end }}
      # The series is created on the first failure, which increase() cannot detect.
      - alert: EtcdSnapshotSendFailing
        expr: |-
          increase(etcd_network_snapshot_send_failures[15m]) > 0
            or etcd_network_snapshot_send_failures > 0 unless etcd_network_snapshot_send_failures offset 15m
        keep_firing_for: 2m
        labels:
          severity: warning
          node: '{{ with $labels.node }}{{ . }}{{ else }}{{ $labels.instance | reReplaceAll ":[0-9]+$" "" }}{{ end }}'
        annotations:
          summary: etcd leader is failing to send a snapshot.
          description: >-
            Member {{ $labels.instance }} ({{ with $labels.etcd_member }}{{ . }}, {{ end }}node
            {{ with $labels.node }}{{ . }}{{ else }}{{ $labels.instance | reReplaceAll ":[0-9]+$" "" }}{{ end }},
            {{ with $labels.etcd_cluster }}cluster {{ . }}{{ else }}job {{ $labels.job }}{{ end }}) failed to send a snapshot to
            peer {{ $labels.To }} in the last 15 minutes. Do now: Cause not determined. Search the log output of both members for
            database snapshot, and check that the receiver has free space for twice the size of the database.
          runbook_url: >-
            {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q,node!=%[2]q} + 2 or
            etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q})" (or $labels.etcd_cluster ".+") (or $labels.node "") | query
            }}http://{{ .Labels.instance }}/runbooks/EtcdSnapshotSendFailing{{ with $labels.etcd_cluster }}?cluster={{ . | urlquery }}{{ end }}{{ else }}etcd-probe-exporter
            runbook EtcdSnapshotSendFailing{{ end }}
          dashboard_url: >-
            {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q,node!=%[2]q} + 2 or
            etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q})" (or $labels.etcd_cluster ".+") (or $labels.node "") | query
            }}http://{{ .Labels.instance }}/{{ else }}/d/etcd-probe-disk?var-etcd_cluster={{ $labels.etcd_cluster | urlquery }}{{ end }}
      - alert: EtcdDatabaseQuotaLow
        expr: |-
          last_over_time(etcd_mvcc_db_total_size_in_bytes[5m])
            / on (job, instance, etcd_member) group_left max by (job, instance, etcd_member) (last_over_time(etcd_server_quota_backend_bytes[5m]) > 0) > 0.8
        for: 10m
        keep_firing_for: 2m
        labels:
          severity: warning
          node: '{{ with $labels.node }}{{ . }}{{ else }}{{ $labels.instance | reReplaceAll ":[0-9]+$" "" }}{{ end }}'
        annotations:
          summary: etcd database is running out of quota.
          description: >-
            Member {{ $labels.instance }} ({{ with $labels.etcd_member }}{{ . }}, {{ end }}node
            {{ with $labels.node }}{{ . }}{{ else }}{{ $labels.instance | reReplaceAll ":[0-9]+$" "" }}{{ end }},
            {{ with $labels.etcd_cluster }}cluster {{ . }}{{ else }}job {{ $labels.job }}{{ end }}): the database is at
            {{ $value | humanizePercentage }} of its quota, and etcd rejects all writes at 100%. Do now: Find what fills the
            database, then compact, delete data (on Kubernetes, with kubectl) or raise the quota as the runbook describes.
            Defragmentation helps only if much of the file is unused.
          runbook_url: >-
            {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q,node!=%[2]q} + 2 or
            etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q})" (or $labels.etcd_cluster ".+") (or $labels.node "") | query
            }}http://{{ .Labels.instance }}/runbooks/EtcdDatabaseQuotaLow{{ with $labels.etcd_cluster }}?cluster={{ . | urlquery }}{{ end }}{{ else }}etcd-probe-exporter
            runbook EtcdDatabaseQuotaLow{{ end }}
          dashboard_url: >-
            {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q,node!=%[2]q} + 2 or
            etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q})" (or $labels.etcd_cluster ".+") (or $labels.node "") | query
            }}http://{{ .Labels.instance }}/{{ else }}/d/etcd-probe-disk?var-etcd_cluster={{ $labels.etcd_cluster | urlquery }}{{ end }}
      # Skipped while the probe-based rule applies to the same endpoint.
      - alert: EtcdDatabaseFillingUp
        expr: |-
          last_over_time(etcd_mvcc_db_total_size_in_bytes[5m])
            / on (job, instance, etcd_member) group_left max by (job, instance, etcd_member) (last_over_time(etcd_server_quota_backend_bytes[5m]) > 0) > 0.95
            unless on (etcd_cluster, etcd_endpoint) etcd_probe_member_db_size_bytes / (etcd_probe_member_db_quota_bytes > 0) > 0.95
        for: 1m
        keep_firing_for: 2m
        labels:
          severity: critical
          node: '{{ with $labels.node }}{{ . }}{{ else }}{{ $labels.instance | reReplaceAll ":[0-9]+$" "" }}{{ end }}'
        annotations:
          summary: etcd database is about to reach its quota.
          description: >-
            Member {{ $labels.instance }} ({{ with $labels.etcd_member }}{{ . }}, {{ end }}node
            {{ with $labels.node }}{{ . }}{{ else }}{{ $labels.instance | reReplaceAll ":[0-9]+$" "" }}{{ end }},
            {{ with $labels.etcd_cluster }}cluster {{ . }}{{ else }}job {{ $labels.job }}{{ end }}): the database is at
            {{ $value | humanizePercentage }} of its quota, and etcd rejects all writes at 100%. Do now: Find what fills the
            database, and stop its growth. Defragmentation helps only if the size in use is well below the quota.
          runbook_url: >-
            {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q,node!=%[2]q} + 2 or
            etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q})" (or $labels.etcd_cluster ".+") (or $labels.node "") | query
            }}http://{{ .Labels.instance }}/runbooks/EtcdDatabaseFillingUp{{ with $labels.etcd_cluster }}?cluster={{ . | urlquery }}{{ end }}{{ else }}etcd-probe-exporter
            runbook EtcdDatabaseFillingUp{{ end }}
          dashboard_url: >-
            {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q,node!=%[2]q} + 2 or
            etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q})" (or $labels.etcd_cluster ".+") (or $labels.node "") | query
            }}http://{{ .Labels.instance }}/{{ else }}/d/etcd-probe-disk?var-etcd_cluster={{ $labels.etcd_cluster | urlquery }}{{ end }}
      - alert: EtcdDatabaseFillingUp
        expr: |-
          (max by (job, instance, etcd_member) (etcd_server_quota_backend_bytes > 0) - on (job, instance, etcd_member) group_right etcd_mvcc_db_total_size_in_bytes)
            / (deriv(etcd_mvcc_db_total_size_in_bytes[1h]) > 0) < 14400
            and (max by (job, instance, etcd_member) (etcd_server_quota_backend_bytes > 0) - on (job, instance, etcd_member) group_right etcd_mvcc_db_total_size_in_bytes)
              / (deriv(etcd_mvcc_db_total_size_in_bytes[15m]) > 0) < 14400
            unless on (etcd_cluster, etcd_endpoint) etcd_probe_member_db_quota_bytes
        for: 15m
        keep_firing_for: 2m
        labels:
          severity: warning
          node: '{{ with $labels.node }}{{ . }}{{ else }}{{ $labels.instance | reReplaceAll ":[0-9]+$" "" }}{{ end }}'
        annotations:
          summary: etcd database is projected to reach its quota within hours.
          description: >-
            Member {{ $labels.instance }} ({{ with $labels.etcd_member }}{{ . }}, {{ end }}node
            {{ with $labels.node }}{{ . }}{{ else }}{{ $labels.instance | reReplaceAll ":[0-9]+$" "" }}{{ end }},
            {{ with $labels.etcd_cluster }}cluster {{ . }}{{ else }}job {{ $labels.job }}{{ end }}): the database will reach its
            quota in {{ $value | humanizeDuration }} at the last hour's growth rate. Do now: Find what fills the database, and
            stop its growth. Defragmentation helps only if the size in use is well below the quota.
          runbook_url: >-
            {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q,node!=%[2]q} + 2 or
            etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q})" (or $labels.etcd_cluster ".+") (or $labels.node "") | query
            }}http://{{ .Labels.instance }}/runbooks/EtcdDatabaseFillingUp{{ with $labels.etcd_cluster }}?cluster={{ . | urlquery }}{{ end }}{{ else }}etcd-probe-exporter
            runbook EtcdDatabaseFillingUp{{ end }}
          dashboard_url: >-
            {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q,node!=%[2]q} + 2 or
            etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q})" (or $labels.etcd_cluster ".+") (or $labels.node "") | query
            }}http://{{ .Labels.instance }}/{{ else }}/d/etcd-probe-disk?var-etcd_cluster={{ $labels.etcd_cluster | urlquery }}{{ end }}
      # Skipped if the exporter reports the quota, because the probe-based rule then covers the member.
      - alert: EtcdDatabaseGrowing
        expr: |-
          (
            max by (job, instance, etcd_member) (last_over_time(etcd_server_quota_backend_bytes[15m]) > 0)
              - on (job, instance, etcd_member) group_right last_over_time(etcd_mvcc_db_total_size_in_use_in_bytes[15m]) > 0
          ) / (deriv(etcd_mvcc_db_total_size_in_use_in_bytes[7d:1h]) > 0) < 604800
            and deriv(etcd_mvcc_db_total_size_in_use_in_bytes[1d:1h]) * 4 > deriv(etcd_mvcc_db_total_size_in_use_in_bytes[7d:1h])
            and count_over_time(etcd_mvcc_db_total_size_in_use_in_bytes[7d:1h]) > 120
            unless on (etcd_cluster, etcd_endpoint) etcd_probe_member_db_quota_bytes
        for: 15m
        keep_firing_for: 2m
        labels:
          severity: warning
          node: '{{ with $labels.node }}{{ . }}{{ else }}{{ $labels.instance | reReplaceAll ":[0-9]+$" "" }}{{ end }}'
        annotations:
          summary: etcd database is projected to reach its quota within days.
          description: >-
            Member {{ $labels.instance }} ({{ with $labels.etcd_member }}{{ . }}, {{ end }}node
            {{ with $labels.node }}{{ . }}{{ else }}{{ $labels.instance | reReplaceAll ":[0-9]+$" "" }}{{ end }},
            {{ with $labels.etcd_cluster }}cluster {{ . }}{{ else }}job {{ $labels.job }}{{ end }}): the database will reach its
            quota in {{ $value | humanizeDuration }} at the last week's growth rate. Do now: Check that compaction is running, and
            if it is, find the client whose data keeps growing.
          runbook_url: >-
            {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q,node!=%[2]q} + 2 or
            etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q})" (or $labels.etcd_cluster ".+") (or $labels.node "") | query
            }}http://{{ .Labels.instance }}/runbooks/EtcdDatabaseGrowing{{ with $labels.etcd_cluster }}?cluster={{ . | urlquery }}{{ end }}{{ else }}etcd-probe-exporter
            runbook EtcdDatabaseGrowing{{ end }}
          dashboard_url: >-
            {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q,node!=%[2]q} + 2 or
            etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q})" (or $labels.etcd_cluster ".+") (or $labels.node "") | query
            }}http://{{ .Labels.instance }}/{{ else }}/d/etcd-probe-disk?var-etcd_cluster={{ $labels.etcd_cluster | urlquery }}{{ end }}
      - alert: EtcdDatabaseFragmented
        expr: |-
          (last_over_time(etcd_mvcc_db_total_size_in_use_in_bytes[5m]) > 0)
            / last_over_time(etcd_mvcc_db_total_size_in_bytes[5m]) < 0.25
            and last_over_time(etcd_mvcc_db_total_size_in_bytes[5m]) > 100000000
        for: 1h
        keep_firing_for: 2m
        labels:
          severity: warning
          node: '{{ with $labels.node }}{{ . }}{{ else }}{{ $labels.instance | reReplaceAll ":[0-9]+$" "" }}{{ end }}'
        annotations:
          summary: etcd database is highly fragmented.
          description: >-
            Member {{ $labels.instance }} ({{ with $labels.etcd_member }}{{ . }}, {{ end }}node
            {{ with $labels.node }}{{ . }}{{ else }}{{ $labels.instance | reReplaceAll ":[0-9]+$" "" }}{{ end }},
            {{ with $labels.etcd_cluster }}cluster {{ . }}{{ else }}job {{ $labels.job }}{{ end }}): only
            {{ $value | humanizePercentage }} of the database file is in use. Do now: Defragment member
            {{ or $labels.etcd_member $labels.instance }} during low traffic, while all other members are healthy. The member
            serves no requests during defragmentation.
          runbook_url: >-
            {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q,node!=%[2]q} + 2 or
            etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q})" (or $labels.etcd_cluster ".+") (or $labels.node "") | query
            }}http://{{ .Labels.instance }}/runbooks/EtcdDatabaseFragmented{{ with $labels.etcd_cluster }}?cluster={{ . | urlquery }}{{ end }}{{ else }}etcd-probe-exporter
            runbook EtcdDatabaseFragmented{{ end }}
          dashboard_url: >-
            {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q,node!=%[2]q} + 2 or
            etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q})" (or $labels.etcd_cluster ".+") (or $labels.node "") | query
            }}http://{{ .Labels.instance }}/{{ else }}/d/etcd-probe-disk?var-etcd_cluster={{ $labels.etcd_cluster | urlquery }}{{ end }}
