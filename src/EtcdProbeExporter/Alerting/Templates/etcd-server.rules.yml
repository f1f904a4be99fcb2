## etcd-probe.rules.yml explains the format, and phrases.yml the ${...} placeholders.
## The buckets are defined in etcd's server/storage/wal/metrics.go, server/storage/backend/metrics.go and rafthttp/metrics.go.
# Alerts based on etcd's own metrics, scraped directly or through the exporter (/sd/etcd). They do not need the probe metrics.
# Each member is evaluated separately. Clusters are identified by whichever of the job, cluster and etcd_cluster labels exist.
# etcd's bucket bounds double, starting at 1 ms for disks and 0.1 ms for peers. histogram_quantile() interpolates within a bucket, so steady
# 142 ms commits give a p99 of 255 ms. The latency alerts therefore round the p99 down to its bucket's lower bound, and report that value. If the
# p99 and the threshold share a bucket, the mean, which is exact, must exceed the threshold too.
# A critical latency alert also needs a slow observation in the last 90s. That is longer than a minute, so a disk that stalls every minute
# pages, and shorter than the "for" duration, so a single stall does not. A range without observations proves nothing, because the disk may hang.
# If 90s hold fewer than two scrapes, the last two are used.
## That range is a literal [1m30s], because it must not grow with scrape_interval.
groups:
  - name: etcd-server
    rules:
      - alert: EtcdWalFsyncSlow
        role: ticket
        expr: |-
          0.001 * 2 ^ floor(log2(histogram_quantile(0.99, rate(etcd_disk_wal_fsync_duration_seconds_bucket{${etcd_selector}}[${range_5m}])) / 0.001)) >= ${EtcdWalFsyncSlow.ticket}
            or clamp_max(
              histogram_quantile(0.99, rate(etcd_disk_wal_fsync_duration_seconds_bucket{${etcd_selector}}[${range_5m}])) > ${EtcdWalFsyncSlow.ticket}
                and rate(etcd_disk_wal_fsync_duration_seconds_sum{${etcd_selector}}[${range_5m}]) / rate(etcd_disk_wal_fsync_duration_seconds_count{${etcd_selector}}[${range_5m}]) > ${EtcdWalFsyncSlow.ticket},
              ${EtcdWalFsyncSlow.ticket}
            )
        for: 10m
        labels:
          severity: warning
          node: '${node}'
        annotations:
          summary: etcd member WAL fsync latency is high.
          description: >-
            ${member}: p99 WAL fsync latency is at least {{ $value | humanizeDuration }} over the last ${range_5m} (threshold
            ${EtcdWalFsyncSlow.ticket}).
            Do now: ${do_now}
          dashboard_url: /d/etcd-probe-disk?var-etcd_cluster={{ $labels.etcd_cluster | urlquery }}
        first_steps:
          otherwise: "Reduce other I/O on the disk of node {node}. If member {member} is the leader and another member has a healthy disk, transfer leadership (etcdctl move-leader)."
      - alert: EtcdWalFsyncSlow
        role: page
        expr: |-
          0.001 * 2 ^ floor(log2(histogram_quantile(0.99, rate(etcd_disk_wal_fsync_duration_seconds_bucket{${etcd_selector}}[${range_5m}])) / 0.001)) >= ${EtcdWalFsyncSlow.page}
            unless 0.001 * 2 ^ floor(log2(histogram_quantile(0.9999,
              rate(etcd_disk_wal_fsync_duration_seconds_bucket{${etcd_selector}}[1m30s]) or irate(etcd_disk_wal_fsync_duration_seconds_bucket{${etcd_selector}}[${range_5m}])
            ) / 0.001)) < ${EtcdWalFsyncSlow.page}
            or clamp_max(
              histogram_quantile(0.99, rate(etcd_disk_wal_fsync_duration_seconds_bucket{${etcd_selector}}[${range_5m}])) > ${EtcdWalFsyncSlow.page}
                and rate(etcd_disk_wal_fsync_duration_seconds_sum{${etcd_selector}}[${range_90s}]) / rate(etcd_disk_wal_fsync_duration_seconds_count{${etcd_selector}}[${range_90s}]) > ${EtcdWalFsyncSlow.page},
              ${EtcdWalFsyncSlow.page}
            )
        for: 2m
        labels:
          severity: critical
          node: '${node}'
        annotations:
          summary: etcd member WAL fsync latency is very high.
          description: >-
            ${member}: p99 WAL fsync latency is at least {{ $value | humanizeDuration }} over the last ${range_5m} (threshold
            ${EtcdWalFsyncSlow.page}).
            Do now: ${do_now}
          dashboard_url: /d/etcd-probe-disk?var-etcd_cluster={{ $labels.etcd_cluster | urlquery }}
      - alert: EtcdBackendCommitSlow
        role: ticket
        expr: |-
          0.001 * 2 ^ floor(log2(histogram_quantile(0.99, rate(etcd_disk_backend_commit_duration_seconds_bucket{${etcd_selector}}[${range_5m}])) / 0.001)) >= ${EtcdBackendCommitSlow.ticket}
            or clamp_max(
              histogram_quantile(0.99, rate(etcd_disk_backend_commit_duration_seconds_bucket{${etcd_selector}}[${range_5m}])) > ${EtcdBackendCommitSlow.ticket}
                and rate(etcd_disk_backend_commit_duration_seconds_sum{${etcd_selector}}[${range_5m}]) / rate(etcd_disk_backend_commit_duration_seconds_count{${etcd_selector}}[${range_5m}]) > ${EtcdBackendCommitSlow.ticket},
              ${EtcdBackendCommitSlow.ticket}
            )
        for: 10m
        labels:
          severity: warning
          node: '${node}'
        annotations:
          summary: etcd member backend commit latency is high.
          description: >-
            ${member}: p99 backend commit latency is at least {{ $value | humanizeDuration }} over the last ${range_5m} (threshold
            ${EtcdBackendCommitSlow.ticket}).
            Do now: ${do_now}
          dashboard_url: /d/etcd-probe-disk?var-etcd_cluster={{ $labels.etcd_cluster | urlquery }}
        first_steps:
          otherwise: "Reduce other I/O on the disk of node {node}. If member {member} is the leader and another member has a healthy disk, transfer leadership (etcdctl move-leader)."
      - alert: EtcdBackendCommitSlow
        role: page
        expr: |-
          0.001 * 2 ^ floor(log2(histogram_quantile(0.99, rate(etcd_disk_backend_commit_duration_seconds_bucket{${etcd_selector}}[${range_5m}])) / 0.001)) >= ${EtcdBackendCommitSlow.page}
            unless 0.001 * 2 ^ floor(log2(histogram_quantile(0.9999,
              rate(etcd_disk_backend_commit_duration_seconds_bucket{${etcd_selector}}[1m30s]) or irate(etcd_disk_backend_commit_duration_seconds_bucket{${etcd_selector}}[${range_5m}])
            ) / 0.001)) < ${EtcdBackendCommitSlow.page}
            or clamp_max(
              histogram_quantile(0.99, rate(etcd_disk_backend_commit_duration_seconds_bucket{${etcd_selector}}[${range_5m}])) > ${EtcdBackendCommitSlow.page}
                and rate(etcd_disk_backend_commit_duration_seconds_sum{${etcd_selector}}[${range_90s}]) / rate(etcd_disk_backend_commit_duration_seconds_count{${etcd_selector}}[${range_90s}]) > ${EtcdBackendCommitSlow.page},
              ${EtcdBackendCommitSlow.page}
            )
        for: 2m
        labels:
          severity: critical
          node: '${node}'
        annotations:
          summary: etcd member backend commit latency is very high.
          description: >-
            ${member}: p99 backend commit latency is at least {{ $value | humanizeDuration }} over the last ${range_5m} (threshold
            ${EtcdBackendCommitSlow.page}).
            Do now: ${do_now}
          dashboard_url: /d/etcd-probe-disk?var-etcd_cluster={{ $labels.etcd_cluster | urlquery }}
      ## The member must have had a leader for the whole range. After a partition heals, it sees the leader a few seconds before entries arrive.
      # Two cases without fsyncs are excluded. With --unsafe-no-fsync, the member keeps committing proposals. If the exporter reports that the
      # member receives no entries or is blocked on its log output, EtcdEndpointWriteStalled fires instead.
      - alert: EtcdDiskStalled
        role: fsyncs
        expr: |-
          increase(etcd_disk_wal_fsync_duration_seconds_count{${etcd_selector}}[${range_2m}]) == 0
            and on (${job, cluster, cluster_labels}) max by (${job, cluster, cluster_labels}) (delta(etcd_server_proposals_committed_total{${etcd_selector}}[${range_2m}])) > 0
            and on (job, instance, etcd_member) min_over_time(etcd_server_has_leader{${etcd_selector}}[${range_2m}]) == 1
            unless on (job, instance, etcd_member) delta(etcd_server_proposals_committed_total{${etcd_selector}}[${range_2m}]) > 0
            unless on (${cluster_labels, etcd_endpoint}) last_over_time(etcd_probe_endpoint_cause_info{${probe_selector},cause=~"entries_lost|log_unread"}[${range_2m}])
        for: 30s
        labels:
          severity: critical
          node: '${node}'
        annotations:
          summary: etcd member disk is stalled.
          description: >-
            ${member} has completed no WAL fsync for ${range_2m} while the cluster keeps committing. A disk write is likely blocked, which
            the latency histograms do not show.
            Do now: Check the disk and the kernel log on the node, and run etcd-probe-exporter check.
          dashboard_url: /d/etcd-probe-disk?var-etcd_cluster={{ $labels.etcd_cluster | urlquery }}
      ## This rule is in this file because it needs only etcd's metrics. It shares its runbook with the rule for the exporter's histograms.
      - alert: EtcdProbeBucketsMissing
        role: etcd
        expr: |-
          etcd_server_has_leader{${etcd_selector}} unless on (job, instance) etcd_disk_wal_fsync_duration_seconds_bucket{${etcd_selector},le="+Inf"}
        for: 15m
        labels:
          severity: warning
          node: '${node}'
        annotations:
          summary: Classic histogram buckets are missing for an etcd member.
          description: >-
            ${member} has no classic histogram buckets in Prometheus, which the disk and peer RTT alerts need.
            Do now: ${do_now}
          dashboard_url: /d/etcd-probe-disk?var-etcd_cluster={{ $labels.etcd_cluster | urlquery }}
        first_steps:
          otherwise: "Set always_scrape_classic_histograms: true in the Prometheus scrape job. Before Prometheus 3, the option is scrape_classic_histograms."
      # The 4m range is shorter than the "for" duration, so a single stall does not fire.
      - alert: EtcdHeartbeatsLate
        expr: |-
          increase(etcd_server_heartbeat_send_failures_total{${etcd_selector}}[15m]) > ${EtcdHeartbeatsLate.more_than}
            and increase(etcd_server_heartbeat_send_failures_total{${etcd_selector}}[${range_4m}]) > 0
        for: 5m
        labels:
          severity: warning
          node: '${node}'
        annotations:
          summary: etcd leader is sending heartbeats late.
          description: >-
            ${member} sent {{ $value | printf "%.0f" }} heartbeats late in the last 15 minutes.
            Do now: ${do_now}
          dashboard_url: /d/etcd-probe-disk?var-etcd_cluster={{ $labels.etcd_cluster | urlquery }}
        first_steps:
          otherwise: "Cause not determined. Check the WAL fsync latency of member {member}, and the CPU load and throttling on node {node}."
      - alert: EtcdPeerNetworkSlow
        expr: |-
          0.0001 * 2 ^ floor(log2(histogram_quantile(0.99, rate(etcd_network_peer_round_trip_time_seconds_bucket{${etcd_selector}}[${range_5m}])) / 0.0001)) >= ${EtcdPeerNetworkSlow.ticket}
            or clamp_max(
              histogram_quantile(0.99, rate(etcd_network_peer_round_trip_time_seconds_bucket{${etcd_selector}}[${range_5m}])) > ${EtcdPeerNetworkSlow.ticket}
                and rate(etcd_network_peer_round_trip_time_seconds_sum{${etcd_selector}}[${range_5m}]) / rate(etcd_network_peer_round_trip_time_seconds_count{${etcd_selector}}[${range_5m}]) > ${EtcdPeerNetworkSlow.ticket},
              ${EtcdPeerNetworkSlow.ticket}
            )
        for: 10m
        labels:
          severity: warning
          node: '${node}'
        annotations:
          summary: etcd peer round-trip time is high.
          description: >-
            ${member}: p99 RTT to peer {{ $labels.To }} is at least {{ $value | humanizeDuration }} over the last ${range_5m} (threshold
            ${EtcdPeerNetworkSlow.ticket}).
            Do now: ${do_now}
          dashboard_url: /d/etcd-probe-disk?var-etcd_cluster={{ $labels.etcd_cluster | urlquery }}
        first_steps:
          slow_peer_link: "Check the network between node {node} and the other members (port 2380) for saturation, packet loss and latency. Do not restart member {member}."
          otherwise: "Check the network link of node {node} for errors and saturation. If it is healthy, check the CPU load of both members, because a starved member also responds late."
      - alert: EtcdWatchersSlow
        expr: |-
          etcd_debugging_mvcc_slow_watcher_total{${etcd_selector}} > ${EtcdWatchersSlow.more_than}
            or etcd_debugging_mvcc_pending_events_total{${etcd_selector}} > ${EtcdWatchersSlow.pending_events}
        for: 15m
        labels:
          severity: warning
          node: '${node}'
        annotations:
          summary: etcd member has slow watchers.
          description: >-
            ${member} has had slow watchers or pending watch events for ${for} (currently {{ $value | printf "%.0f" }}).
            Do now: ${do_now}
          dashboard_url: /d/etcd-probe-cluster?var-etcd_cluster={{ $labels.etcd_cluster | urlquery }}
        first_steps:
          otherwise: "Find the client that is not reading its watches: on node {node}, ss -tn shows a full Send-Q. Restart that client, not the member."
      ## reservedInternalFDNum and LimitListener in etcd's server/embed/etcd.go.
      # etcd reserves 150 file descriptors, and stops accepting clients when their connections use the rest. Every job has process_* metrics, so
      # etcd_server_has_leader selects the members.
      - alert: EtcdOpenFilesHigh
        expr: |-
          process_open_fds / (process_max_fds - 150) > ${EtcdOpenFilesHigh.ticket} and etcd_server_has_leader{${etcd_selector}}
        for: 1m
        labels:
          severity: warning
          node: '${node}'
        annotations:
          summary: etcd member is running out of file descriptors.
          description: >-
            ${member} is using {{ $value | humanizePercentage }} of the file descriptors available for client connections. It stops accepting
            new clients at about 100%.
            Do now: ${do_now}
          dashboard_url: /d/etcd-probe-disk?var-etcd_cluster={{ $labels.etcd_cluster | urlquery }}
        first_steps:
          otherwise: "Find the client that holds the most connections to member {member}: on node {node}, ss -tn lists them. Fix that client, or raise the member's open file limit as the runbook describes."
      # The series is created on the first failure, which increase() cannot detect.
      - alert: EtcdSnapshotSendFailing
        expr: |-
          increase(etcd_network_snapshot_send_failures{${etcd_selector}}[15m]) > 0
            or etcd_network_snapshot_send_failures{${etcd_selector}} > 0 unless etcd_network_snapshot_send_failures{${etcd_selector}} offset 15m
        labels:
          severity: warning
          node: '${node}'
        annotations:
          summary: etcd leader is failing to send a snapshot.
          description: >-
            ${member} failed to send a snapshot to peer {{ $labels.To }} in the last 15 minutes.
            Do now: ${do_now}
          dashboard_url: /d/etcd-probe-disk?var-etcd_cluster={{ $labels.etcd_cluster | urlquery }}
        first_steps:
          otherwise: "Cause not determined. Search the log output of both members for database snapshot, and check that the receiver has free space for twice the size of the database."
      ## Each member has its own quota. --quota-backend-bytes=-1 disables it (etcd, server/storage/quota.go).
      - alert: EtcdDatabaseQuotaLow
        expr: |-
          last_over_time(etcd_mvcc_db_total_size_in_bytes{${etcd_selector}}[${range_5m}])
            / on (job, instance, etcd_member) group_left max by (job, instance, etcd_member) (last_over_time(etcd_server_quota_backend_bytes{${etcd_selector}}[${range_5m}]) > 0) > ${EtcdDatabaseQuotaLow.ticket}
        for: 10m
        labels:
          severity: warning
          node: '${node}'
        annotations:
          summary: etcd database is running out of quota.
          description: >-
            ${member}: the database is at {{ $value | humanizePercentage }} of its quota, and etcd rejects all writes at 100%.
            Do now: ${do_now}
          dashboard_url: /d/etcd-probe-disk?var-etcd_cluster={{ $labels.etcd_cluster | urlquery }}
        first_steps:
          not_compacted: "Free database space: compact the history with etcdctl compaction, and enable auto-compaction. Then defragment one member at a time. The runbook DatabaseSpace has the commands."
          otherwise: "Find what fills the database, then compact, delete data (on Kubernetes, with kubectl) or raise the quota as the runbook describes. Defragmentation helps only if much of the file is unused."
      # Skipped while the probe-based rule applies to the same endpoint.
      - alert: EtcdDatabaseFillingUp
        role: etcd_page
        expr: |-
          last_over_time(etcd_mvcc_db_total_size_in_bytes{${etcd_selector}}[${range_5m}])
            / on (job, instance, etcd_member) group_left max by (job, instance, etcd_member) (last_over_time(etcd_server_quota_backend_bytes{${etcd_selector}}[${range_5m}]) > 0) > ${EtcdDatabaseFillingUp.page}
            unless on (${cluster_labels, etcd_endpoint}) etcd_probe_member_db_size_bytes{${probe_selector}} / (etcd_probe_member_db_quota_bytes{${probe_selector}} > 0) > ${EtcdDatabaseFillingUp.page}
        for: 1m
        labels:
          severity: critical
          node: '${node}'
        annotations:
          summary: etcd database is about to reach its quota.
          description: >-
            ${member}: the database is at {{ $value | humanizePercentage }} of its quota, and etcd rejects all writes at 100%.
            Do now: ${do_now}
          dashboard_url: /d/etcd-probe-disk?var-etcd_cluster={{ $labels.etcd_cluster | urlquery }}
      - alert: EtcdDatabaseFillingUp
        role: etcd_ticket
        expr: |-
          (max by (job, instance, etcd_member) (etcd_server_quota_backend_bytes{${etcd_selector}} > 0) - on (job, instance, etcd_member) group_right etcd_mvcc_db_total_size_in_bytes{${etcd_selector}})
            / (deriv(etcd_mvcc_db_total_size_in_bytes{${etcd_selector}}[1h]) > 0) < ${EtcdDatabaseFillingUp.within}
            and (max by (job, instance, etcd_member) (etcd_server_quota_backend_bytes{${etcd_selector}} > 0) - on (job, instance, etcd_member) group_right etcd_mvcc_db_total_size_in_bytes{${etcd_selector}})
              / (deriv(etcd_mvcc_db_total_size_in_bytes{${etcd_selector}}[15m]) > 0) < ${EtcdDatabaseFillingUp.within}
            unless on (${cluster_labels, etcd_endpoint}) etcd_probe_member_db_quota_bytes{${probe_selector}}
        for: 15m
        labels:
          severity: warning
          node: '${node}'
        annotations:
          summary: etcd database is projected to reach its quota within hours.
          description: >-
            ${member}: the database will reach its quota in {{ $value | humanizeDuration }} at the last hour's growth rate.
            Do now: ${do_now}
          dashboard_url: /d/etcd-probe-disk?var-etcd_cluster={{ $labels.etcd_cluster | urlquery }}
      # Skipped if the exporter reports the quota, because the probe-based rule then covers the member.
      - alert: EtcdDatabaseGrowing
        role: etcd
        expr: |-
          (
            max by (job, instance, etcd_member) (last_over_time(etcd_server_quota_backend_bytes{${etcd_selector}}[15m]) > 0)
              - on (job, instance, etcd_member) group_right last_over_time(etcd_mvcc_db_total_size_in_use_in_bytes{${etcd_selector}}[15m]) > 0
          ) / (deriv(etcd_mvcc_db_total_size_in_use_in_bytes{${etcd_selector}}[7d:1h]) > 0) < ${EtcdDatabaseGrowing.within}
            and deriv(etcd_mvcc_db_total_size_in_use_in_bytes{${etcd_selector}}[1d:1h]) * 4 > deriv(etcd_mvcc_db_total_size_in_use_in_bytes{${etcd_selector}}[7d:1h])
            and count_over_time(etcd_mvcc_db_total_size_in_use_in_bytes{${etcd_selector}}[7d:1h]) > 120
            unless on (${cluster_labels, etcd_endpoint}) etcd_probe_member_db_quota_bytes{${probe_selector}}
        for: 15m
        labels:
          severity: warning
          node: '${node}'
        annotations:
          summary: etcd database is projected to reach its quota within days.
          description: >-
            ${member}: the database will reach its quota in {{ $value | humanizeDuration }} at the last week's growth rate.
            Do now: Check that compaction is running, and if it is, find the client whose data keeps growing.
          dashboard_url: /d/etcd-probe-disk?var-etcd_cluster={{ $labels.etcd_cluster | urlquery }}
      - alert: EtcdDatabaseFragmented
        expr: |-
          (last_over_time(etcd_mvcc_db_total_size_in_use_in_bytes{${etcd_selector}}[${range_5m}]) > 0)
            / last_over_time(etcd_mvcc_db_total_size_in_bytes{${etcd_selector}}[${range_5m}]) < ${EtcdDatabaseFragmented.ticket}
            and last_over_time(etcd_mvcc_db_total_size_in_bytes{${etcd_selector}}[${range_5m}]) > ${EtcdDatabaseFragmented.at_least}
        for: 1h
        labels:
          severity: warning
          node: '${node}'
        annotations:
          summary: etcd database is highly fragmented.
          description: >-
            ${member}: only {{ $value | humanizePercentage }} of the database file is in use.
            Do now: ${do_now}
          dashboard_url: /d/etcd-probe-disk?var-etcd_cluster={{ $labels.etcd_cluster | urlquery }}
        first_steps:
          otherwise: "Defragment member {member} during low traffic, while all other members are healthy. The member serves no requests during defragmentation."
