## phrases.yml says how this is read.
# Alerts from etcd's own metrics: complete with etcd scraped alone, directly or through the exporter (/sd/etcd). Nothing is aggregated away:
# each member is judged by itself. Clusters are distinguished by job, cluster and etcd_cluster, whichever of these labels there are.
# etcd's disk histograms have edges at 1, 2, 4, 8, 16, 32, ... 512, 1024 ms: a p99 between two edges is interpolated.
groups:
  - name: etcd-server
    rules:
      - alert: EtcdWalFsyncSlow # ticket
        expr: |-
          histogram_quantile(0.99, rate(etcd_disk_wal_fsync_duration_seconds_bucket[5m])) > ${EtcdWalFsyncSlow.ticket}
        for: 10m
        keep_firing_for: ${keep_firing_for}
        labels:
          severity: warning
          node: '${node}'
        annotations:
          summary: Fdatasync of the write-ahead log is slow on an etcd member.
          description: >-
            ${member}: the 99th percentile of fdatasync of the write-ahead log over ${range_5m} is {{ $value | humanizeDuration }}, above
            ${EtcdWalFsyncSlow.ticket}.
            Do now: ${do_now}
          runbook_url: ${runbook_url}
          dashboard_url: /d/etcd-probe-disk?var-etcd_cluster={{ $labels.etcd_cluster }}
      - alert: EtcdWalFsyncSlow # page
        expr: |-
          histogram_quantile(0.99, rate(etcd_disk_wal_fsync_duration_seconds_bucket[5m])) > ${EtcdWalFsyncSlow.page}
        for: 2m
        keep_firing_for: ${keep_firing_for}
        labels:
          severity: critical
          node: '${node}'
        annotations:
          summary: Fdatasync of the write-ahead log is slow on an etcd member.
          description: >-
            ${member}: the 99th percentile of fdatasync of the write-ahead log over ${range_5m} is {{ $value | humanizeDuration }}, above
            ${EtcdWalFsyncSlow.page}. Leaders lose their term over a disk like this.
            Do now: ${do_now}
          runbook_url: ${runbook_url}
          dashboard_url: /d/etcd-probe-disk?var-etcd_cluster={{ $labels.etcd_cluster }}
      - alert: EtcdBackendCommitSlow # ticket
        expr: |-
          histogram_quantile(0.99, rate(etcd_disk_backend_commit_duration_seconds_bucket[5m])) > ${EtcdBackendCommitSlow.ticket}
        for: 10m
        keep_firing_for: ${keep_firing_for}
        labels:
          severity: warning
          node: '${node}'
        annotations:
          summary: Commits of the database are slow on an etcd member.
          description: >-
            ${member}: the 99th percentile of commits of the database over ${range_5m} is {{ $value | humanizeDuration }}, above
            ${EtcdBackendCommitSlow.ticket}.
            Do now: ${do_now}
          runbook_url: ${runbook_url}
          dashboard_url: /d/etcd-probe-disk?var-etcd_cluster={{ $labels.etcd_cluster }}
      - alert: EtcdBackendCommitSlow # page
        expr: |-
          histogram_quantile(0.99, rate(etcd_disk_backend_commit_duration_seconds_bucket[5m])) > ${EtcdBackendCommitSlow.page}
        for: 2m
        keep_firing_for: ${keep_firing_for}
        labels:
          severity: critical
          node: '${node}'
        annotations:
          summary: Commits of the database are slow on an etcd member.
          description: >-
            ${member}: the 99th percentile of commits of the database over ${range_5m} is {{ $value | humanizeDuration }}, above
            ${EtcdBackendCommitSlow.page}. Leaders lose their term over a disk like this.
            Do now: ${do_now}
          runbook_url: ${runbook_url}
          dashboard_url: /d/etcd-probe-disk?var-etcd_cluster={{ $labels.etcd_cluster }}
      ## A leader all the while: a member whose peers come back has one some seconds before it has entries.
      # With --unsafe-no-fsync a member counts no fsync at all, and its own proposals go on.
      # Nor does one to which no entries come: where it is probed, the exporter says so, and EtcdEndpointWriteStalled pages.
      - alert: EtcdDiskStalled # fsyncs
        expr: |-
          increase(etcd_disk_wal_fsync_duration_seconds_count[2m]) == 0
            and on (job, cluster, etcd_cluster) max by (job, cluster, etcd_cluster) (delta(etcd_server_proposals_committed_total[2m])) > 0
            and on (job, instance, etcd_member) min_over_time(etcd_server_has_leader[2m]) == 1
            unless on (job, instance, etcd_member) delta(etcd_server_proposals_committed_total[2m]) > 0
            unless on (etcd_cluster, etcd_endpoint) last_over_time(etcd_probe_endpoint_cause_info{cause=~"entries_lost|log_unread"}[2m])
        for: 30s
        keep_firing_for: ${keep_firing_for}
        labels:
          severity: critical
          node: '${node}'
        annotations:
          summary: The disk of one etcd member hangs.
          description: >-
            ${member} has completed no fdatasync for ${range_2m} while the cluster commits, and still says that it has a leader: a write to
            its disk does not return. Its latency histograms are silent for the same reason.
            Do now: ${do_now}
          runbook_url: ${runbook_url}
          dashboard_url: /d/etcd-probe-disk?var-etcd_cluster={{ $labels.etcd_cluster }}
      ## Here, because it needs nothing but etcd's own metrics; the runbook is that of the exporter's buckets.
      - alert: EtcdProbeBucketsMissing # etcd
        expr: |-
          etcd_server_has_leader unless on (job, instance) etcd_disk_wal_fsync_duration_seconds_bucket{le="+Inf"}
        for: 15m
        keep_firing_for: ${keep_firing_for}
        labels:
          severity: warning
          node: '${node}'
        annotations:
          summary: Prometheus keeps no classic histograms of etcd.
          description: >-
            ${member}: its histograms are not stored, or only as native ones, so EtcdWalFsyncSlow, EtcdBackendCommitSlow,
            EtcdPeerNetworkSlow and EtcdDiskStalled cannot fire for it.
            Do now: ${do_now}
          runbook_url: ${runbook_url}
          dashboard_url: /d/etcd-probe-disk?var-etcd_cluster={{ $labels.etcd_cluster }}
      - alert: EtcdHeartbeatsLate
        expr: |-
          increase(etcd_server_heartbeat_send_failures_total[15m]) > ${EtcdHeartbeatsLate.more_than}
        for: 5m
        keep_firing_for: ${keep_firing_for}
        labels:
          severity: warning
          node: '${node}'
        annotations:
          summary: An etcd leader sends its heartbeats late.
          description: >-
            ${member} failed to send {{ $value | printf "%.0f" }} heartbeats on time in 15 minutes: its disk or its CPU is overloaded, and
            followers are about to call elections.
            Do now: ${do_now}
          runbook_url: ${runbook_url}
          dashboard_url: /d/etcd-probe-disk?var-etcd_cluster={{ $labels.etcd_cluster }}
      - alert: EtcdPeerNetworkSlow
        expr: |-
          histogram_quantile(0.99, rate(etcd_network_peer_round_trip_time_seconds_bucket[5m])) > ${EtcdPeerNetworkSlow.ticket}
        for: 10m
        keep_firing_for: ${keep_firing_for}
        labels:
          severity: warning
          node: '${node}'
        annotations:
          summary: The network between two etcd members is slow.
          description: >-
            ${member}: the 99th percentile of the round trip to peer {{ $labels.To }} over ${range_5m} is {{ $value | humanizeDuration }},
            above ${EtcdPeerNetworkSlow.ticket}.
            Do now: ${do_now}
          runbook_url: ${runbook_url}
          dashboard_url: /d/etcd-probe-disk?var-etcd_cluster={{ $labels.etcd_cluster }}
      - alert: EtcdWatchersSlow
        expr: |-
          etcd_debugging_mvcc_slow_watcher_total > ${EtcdWatchersSlow.more_than}
            or etcd_debugging_mvcc_pending_events_total > ${EtcdWatchersSlow.pending_events}
        for: 15m
        keep_firing_for: ${keep_firing_for}
        labels:
          severity: warning
          node: '${node}'
        annotations:
          summary: Watchers of an etcd member do not keep up.
          description: >-
            ${member}: {{ $value | printf "%.0f" }} watchers that are behind, or events that wait for them, for ${for}. Their clients see an
            old state of the keys, and the member keeps the events in memory.
            Do now: ${do_now}
          runbook_url: ${runbook_url}
          dashboard_url: /d/etcd-probe-cluster?var-etcd_cluster={{ $labels.etcd_cluster }}
      # The series appears with the first failure, and then has not increased yet.
      - alert: EtcdSnapshotSendFailing
        expr: |-
          increase(etcd_network_snapshot_send_failures[15m]) > 0
            or etcd_network_snapshot_send_failures > 0 unless etcd_network_snapshot_send_failures offset 15m
        keep_firing_for: ${keep_firing_for}
        labels:
          severity: warning
          node: '${node}'
        annotations:
          summary: An etcd leader cannot send its snapshot to a member that needs it.
          description: >-
            ${member} failed to send a snapshot of the database to peer {{ $labels.To }} within the last 15 minutes: that member is too far
            behind to follow by the log alone, and cannot take part until it has one.
            Do now: ${do_now}
          runbook_url: ${runbook_url}
          dashboard_url: /d/etcd-probe-disk?var-etcd_cluster={{ $labels.etcd_cluster }}
      ## One quota for each member; none with --quota-backend-bytes=-1, which is no quota (etcd, server/storage/quota.go).
      - alert: EtcdDatabaseQuotaLow
        expr: |-
          last_over_time(etcd_mvcc_db_total_size_in_bytes[5m])
            / on (job, instance, etcd_member) group_left max by (job, instance, etcd_member) (last_over_time(etcd_server_quota_backend_bytes[5m]) > 0) > ${EtcdDatabaseQuotaLow.ticket}
        for: 10m
        keep_firing_for: ${keep_firing_for}
        labels:
          severity: warning
          node: '${node}'
        annotations:
          summary: An etcd database is about to reach its quota.
          description: >-
            ${member}: the database fills {{ $value | humanizePercentage }} of its quota; at 100 % etcd refuses all writes.
            Do now: ${do_now}
          runbook_url: ${runbook_url}
          dashboard_url: /d/etcd-probe-disk?var-etcd_cluster={{ $labels.etcd_cluster }}
      # Where the probes know the quota, they report it.
      - alert: EtcdDatabaseFillingUp # etcd_page
        expr: |-
          last_over_time(etcd_mvcc_db_total_size_in_bytes[5m])
            / on (job, instance, etcd_member) group_left max by (job, instance, etcd_member) (last_over_time(etcd_server_quota_backend_bytes[5m]) > 0) > ${EtcdDatabaseFillingUp.page}
            unless on (etcd_cluster, etcd_endpoint) etcd_probe_member_db_quota_bytes
        for: 1m
        keep_firing_for: ${keep_firing_for}
        labels:
          severity: critical
          node: '${node}'
        annotations:
          summary: An etcd database is about to reach its quota.
          description: >-
            ${member}: the database fills {{ $value | humanizePercentage }} of its quota. At 100 % etcd raises the NOSPACE alarm and the
            whole cluster refuses writes until an operator frees space and disarms it.
            Do now: ${do_now}
          runbook_url: ${runbook_url}
          dashboard_url: /d/etcd-probe-disk?var-etcd_cluster={{ $labels.etcd_cluster }}
      - alert: EtcdDatabaseFillingUp # etcd_ticket
        expr: |-
          (max by (job, instance, etcd_member) (etcd_server_quota_backend_bytes > 0) - on (job, instance, etcd_member) group_right etcd_mvcc_db_total_size_in_bytes)
            / (deriv(etcd_mvcc_db_total_size_in_bytes[1h]) > 0) < ${EtcdDatabaseFillingUp.within}
            and (max by (job, instance, etcd_member) (etcd_server_quota_backend_bytes > 0) - on (job, instance, etcd_member) group_right etcd_mvcc_db_total_size_in_bytes)
              / (deriv(etcd_mvcc_db_total_size_in_bytes[15m]) > 0) < ${EtcdDatabaseFillingUp.within}
            unless on (etcd_cluster, etcd_endpoint) etcd_probe_member_db_quota_bytes
        for: 15m
        keep_firing_for: ${keep_firing_for}
        labels:
          severity: warning
          node: '${node}'
        annotations:
          summary: An etcd database grows so fast that it reaches its quota within hours.
          description: >-
            ${member}: the database reaches its quota in {{ $value | humanizeDuration }} if it goes on growing as in the last hour, and it
            still grew in the last 15 minutes.
            Do now: ${do_now}
          runbook_url: ${runbook_url}
          dashboard_url: /d/etcd-probe-disk?var-etcd_cluster={{ $labels.etcd_cluster }}
      # Where the probes know the quota, they report it.
      - alert: EtcdDatabaseGrowing # etcd
        expr: |-
          (
            max by (job, instance, etcd_member) (last_over_time(etcd_server_quota_backend_bytes[15m]) > 0)
              - on (job, instance, etcd_member) group_right last_over_time(etcd_mvcc_db_total_size_in_use_in_bytes[15m]) > 0
          ) / (deriv(etcd_mvcc_db_total_size_in_use_in_bytes[7d:1h]) > 0) < ${EtcdDatabaseGrowing.within}
            and deriv(etcd_mvcc_db_total_size_in_use_in_bytes[1d:1h]) * 4 > deriv(etcd_mvcc_db_total_size_in_use_in_bytes[7d:1h])
            and count_over_time(etcd_mvcc_db_total_size_in_use_in_bytes[7d:1h]) > 120
            unless on (etcd_cluster, etcd_endpoint) etcd_probe_member_db_quota_bytes
        for: 15m
        keep_firing_for: ${keep_firing_for}
        labels:
          severity: warning
          node: '${node}'
        annotations:
          summary: What an etcd database holds grows steadily and reaches the quota within days.
          description: >-
            ${member}: the database reaches its quota in {{ $value | humanizeDuration }} if it goes on growing as in the last week.{{ range
            printf "max(etcd_debugging_mvcc_current_revision{job=%q,instance=%q} -
            etcd_debugging_mvcc_compact_revision{job=%q,instance=%q})" $labels.job $labels.instance $labels.job $labels.instance | query }}
            Its history goes back {{ .Value | printf "%.0f" }} revisions.{{ end }} Most often nothing compacts it.
            Do now: ${do_now}
          runbook_url: ${runbook_url}
          dashboard_url: /d/etcd-probe-disk?var-etcd_cluster={{ $labels.etcd_cluster }}
      - alert: EtcdDatabaseFragmented
        expr: |-
          (last_over_time(etcd_mvcc_db_total_size_in_use_in_bytes[5m]) > 0)
            / last_over_time(etcd_mvcc_db_total_size_in_bytes[5m]) < ${EtcdDatabaseFragmented.ticket}
            and last_over_time(etcd_mvcc_db_total_size_in_bytes[5m]) > ${EtcdDatabaseFragmented.at_least}
        for: 1h
        keep_firing_for: ${keep_firing_for}
        labels:
          severity: warning
          node: '${node}'
        annotations:
          summary: An etcd database file is mostly empty.
          description: >-
            ${member}: only {{ $value | humanizePercentage }} of the database file are in use. The rest counts against the quota until an
            operator defragments the member.
            Do now: ${do_now}
          runbook_url: ${runbook_url}
          dashboard_url: /d/etcd-probe-disk?var-etcd_cluster={{ $labels.etcd_cluster }}
