# Alerts from etcd's own metrics: complete with etcd scraped alone, directly or through the exporter (/sd/etcd). Nothing is aggregated away:
# each member is judged by itself. Clusters are distinguished by job, cluster and etcd_cluster, whichever of these labels there are.
# etcd's disk histograms have edges at 1, 2, 4, 8, 16, 32, ... 512, 1024 ms: a p99 between two edges is interpolated.
groups:
  - name: etcd-server
    rules:
      - alert: EtcdWalFsyncSlow
        expr: |-
          histogram_quantile(0.99, rate(etcd_disk_wal_fsync_duration_seconds_bucket[5m])) > 0.025
        for: 10m
        keep_firing_for: 2m
        labels:
          severity: warning
          node: '{{ with $labels.node }}{{ . }}{{ else }}{{ $labels.instance | reReplaceAll ":[0-9]+$" "" }}{{ end }}'
        annotations:
          summary: Fdatasync of the write-ahead log is slow on an etcd member.
          description: >-
            Member {{ $labels.instance }}{{ with $labels.etcd_member }} ({{ . }}){{ end }} on node {{ with $labels.node }}{{ .
            }}{{ else }}{{ $labels.instance | reReplaceAll ":[0-9]+$" "" }}{{ end }} of {{ with $labels.etcd_cluster }}cluster {{
            . }}{{ else }}job {{ $labels.job }}{{ end }}: the 99th percentile of fdatasync of the write-ahead log over 5 minutes
            is {{ $value | humanizeDuration }}, above 25 ms. Do now: Find what else uses the disk of node {{ with $labels.node
            }}{{ . }}{{ else }}{{ $labels.instance | reReplaceAll ":[0-9]+$" "" }}{{ end }}, and stop that; if member {{ or
            $labels.etcd_member $labels.instance }} leads, move the leadership to one with a healthy disk with etcdctl
            move-leader.
          runbook_url: >-
            {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%q})" (or $labels.etcd_cluster ".+") | query
            }}http://{{ .Labels.instance }}/runbooks/EtcdWalFsyncSlow{{ with $labels.etcd_cluster }}?cluster={{ . | urlquery }}{{
            end }}{{ else
            }}https://github.com/etcd-probe-exporter/etcd-probe-exporter/blob/main/rules/runbooks/EtcdWalFsyncSlow.md{{ end }}
          dashboard_url: >-
            {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%q})" (or $labels.etcd_cluster ".+") | query
            }}http://{{ .Labels.instance }}/{{ else }}/d/etcd-probe-disk?var-etcd_cluster={{ $labels.etcd_cluster }}{{ end }}
      - alert: EtcdWalFsyncSlow
        expr: |-
          histogram_quantile(0.99, rate(etcd_disk_wal_fsync_duration_seconds_bucket[5m])) > 0.5
        for: 2m
        keep_firing_for: 2m
        labels:
          severity: critical
          node: '{{ with $labels.node }}{{ . }}{{ else }}{{ $labels.instance | reReplaceAll ":[0-9]+$" "" }}{{ end }}'
        annotations:
          summary: Fdatasync of the write-ahead log is slow on an etcd member.
          description: >-
            Member {{ $labels.instance }}{{ with $labels.etcd_member }} ({{ . }}){{ end }} on node {{ with $labels.node }}{{ .
            }}{{ else }}{{ $labels.instance | reReplaceAll ":[0-9]+$" "" }}{{ end }} of {{ with $labels.etcd_cluster }}cluster {{
            . }}{{ else }}job {{ $labels.job }}{{ end }}: the 99th percentile of fdatasync of the write-ahead log over 5 minutes
            is {{ $value | humanizeDuration }}, above 500 ms. Leaders lose their term over a disk like this. Do now: Find what
            else uses the disk of node {{ with $labels.node }}{{ . }}{{ else }}{{ $labels.instance | reReplaceAll ":[0-9]+$" ""
            }}{{ end }}, and stop that; if member {{ or $labels.etcd_member $labels.instance }} leads, move the leadership to one
            with a healthy disk with etcdctl move-leader.
          runbook_url: >-
            {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%q})" (or $labels.etcd_cluster ".+") | query
            }}http://{{ .Labels.instance }}/runbooks/EtcdWalFsyncSlow{{ with $labels.etcd_cluster }}?cluster={{ . | urlquery }}{{
            end }}{{ else
            }}https://github.com/etcd-probe-exporter/etcd-probe-exporter/blob/main/rules/runbooks/EtcdWalFsyncSlow.md{{ end }}
          dashboard_url: >-
            {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%q})" (or $labels.etcd_cluster ".+") | query
            }}http://{{ .Labels.instance }}/{{ else }}/d/etcd-probe-disk?var-etcd_cluster={{ $labels.etcd_cluster }}{{ end }}
      - alert: EtcdBackendCommitSlow
        expr: |-
          histogram_quantile(0.99, rate(etcd_disk_backend_commit_duration_seconds_bucket[5m])) > 0.025
        for: 10m
        keep_firing_for: 2m
        labels:
          severity: warning
          node: '{{ with $labels.node }}{{ . }}{{ else }}{{ $labels.instance | reReplaceAll ":[0-9]+$" "" }}{{ end }}'
        annotations:
          summary: Commits of the database are slow on an etcd member.
          description: >-
            Member {{ $labels.instance }}{{ with $labels.etcd_member }} ({{ . }}){{ end }} on node {{ with $labels.node }}{{ .
            }}{{ else }}{{ $labels.instance | reReplaceAll ":[0-9]+$" "" }}{{ end }} of {{ with $labels.etcd_cluster }}cluster {{
            . }}{{ else }}job {{ $labels.job }}{{ end }}: the 99th percentile of commits of the database over 5 minutes is {{
            $value | humanizeDuration }}, above 25 ms. Do now: Find what else uses the disk of node {{ with $labels.node }}{{ .
            }}{{ else }}{{ $labels.instance | reReplaceAll ":[0-9]+$" "" }}{{ end }}, and stop that; if member {{ or
            $labels.etcd_member $labels.instance }} leads, move the leadership to one with a healthy disk with etcdctl
            move-leader.
          runbook_url: >-
            {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%q})" (or $labels.etcd_cluster ".+") | query
            }}http://{{ .Labels.instance }}/runbooks/EtcdBackendCommitSlow{{ with $labels.etcd_cluster }}?cluster={{ . | urlquery
            }}{{ end }}{{ else
            }}https://github.com/etcd-probe-exporter/etcd-probe-exporter/blob/main/rules/runbooks/EtcdBackendCommitSlow.md{{ end
            }}
          dashboard_url: >-
            {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%q})" (or $labels.etcd_cluster ".+") | query
            }}http://{{ .Labels.instance }}/{{ else }}/d/etcd-probe-disk?var-etcd_cluster={{ $labels.etcd_cluster }}{{ end }}
      - alert: EtcdBackendCommitSlow
        expr: |-
          histogram_quantile(0.99, rate(etcd_disk_backend_commit_duration_seconds_bucket[5m])) > 0.25
        for: 2m
        keep_firing_for: 2m
        labels:
          severity: critical
          node: '{{ with $labels.node }}{{ . }}{{ else }}{{ $labels.instance | reReplaceAll ":[0-9]+$" "" }}{{ end }}'
        annotations:
          summary: Commits of the database are slow on an etcd member.
          description: >-
            Member {{ $labels.instance }}{{ with $labels.etcd_member }} ({{ . }}){{ end }} on node {{ with $labels.node }}{{ .
            }}{{ else }}{{ $labels.instance | reReplaceAll ":[0-9]+$" "" }}{{ end }} of {{ with $labels.etcd_cluster }}cluster {{
            . }}{{ else }}job {{ $labels.job }}{{ end }}: the 99th percentile of commits of the database over 5 minutes is {{
            $value | humanizeDuration }}, above 250 ms. Leaders lose their term over a disk like this. Do now: Find what else uses
            the disk of node {{ with $labels.node }}{{ . }}{{ else }}{{ $labels.instance | reReplaceAll ":[0-9]+$" "" }}{{ end }},
            and stop that; if member {{ or $labels.etcd_member $labels.instance }} leads, move the leadership to one with a
            healthy disk with etcdctl move-leader.
          runbook_url: >-
            {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%q})" (or $labels.etcd_cluster ".+") | query
            }}http://{{ .Labels.instance }}/runbooks/EtcdBackendCommitSlow{{ with $labels.etcd_cluster }}?cluster={{ . | urlquery
            }}{{ end }}{{ else
            }}https://github.com/etcd-probe-exporter/etcd-probe-exporter/blob/main/rules/runbooks/EtcdBackendCommitSlow.md{{ end
            }}
          dashboard_url: >-
            {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%q})" (or $labels.etcd_cluster ".+") | query
            }}http://{{ .Labels.instance }}/{{ else }}/d/etcd-probe-disk?var-etcd_cluster={{ $labels.etcd_cluster }}{{ end }}
      # With --unsafe-no-fsync a member counts no fsync at all, and its own proposals go on.
      # Nor does one to which no entries come: where it is probed, the exporter says so, and EtcdEndpointWriteStalled pages.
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
          summary: The disk of one etcd member hangs.
          description: >-
            Member {{ $labels.instance }}{{ with $labels.etcd_member }} ({{ . }}){{ end }} on node {{ with $labels.node }}{{ .
            }}{{ else }}{{ $labels.instance | reReplaceAll ":[0-9]+$" "" }}{{ end }} of {{ with $labels.etcd_cluster }}cluster {{
            . }}{{ else }}job {{ $labels.job }}{{ end }} has completed no fdatasync for 2 minutes while the cluster commits, and
            still says that it has a leader: a write to its disk does not return. Its latency histograms are silent for the same
            reason. Do now: Stop member {{ or $labels.etcd_member $labels.instance }} on node {{ with $labels.node }}{{ . }}{{
            else }}{{ $labels.instance | reReplaceAll ":[0-9]+$" "" }}{{ end }}: its disk hangs, it serves no writes and counts
            for no quorum, so stopping it costs nothing and lets clients move on.
          runbook_url: >-
            {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%q})" (or $labels.etcd_cluster ".+") | query
            }}http://{{ .Labels.instance }}/runbooks/EtcdDiskStalled{{ with $labels.etcd_cluster }}?cluster={{ . | urlquery }}{{
            end }}{{ else
            }}https://github.com/etcd-probe-exporter/etcd-probe-exporter/blob/main/rules/runbooks/EtcdDiskStalled.md{{ end }}
          dashboard_url: >-
            {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%q})" (or $labels.etcd_cluster ".+") | query
            }}http://{{ .Labels.instance }}/{{ else }}/d/etcd-probe-disk?var-etcd_cluster={{ $labels.etcd_cluster }}{{ end }}
      - alert: EtcdProbeBucketsMissing
        expr: |-
          etcd_server_has_leader unless on (job, instance) etcd_disk_wal_fsync_duration_seconds_bucket{le="+Inf"}
        for: 15m
        keep_firing_for: 2m
        labels:
          severity: warning
          node: '{{ with $labels.node }}{{ . }}{{ else }}{{ $labels.instance | reReplaceAll ":[0-9]+$" "" }}{{ end }}'
        annotations:
          summary: Prometheus keeps no classic histograms of etcd.
          description: >-
            Member {{ $labels.instance }}{{ with $labels.etcd_member }} ({{ . }}){{ end }} on node {{ with $labels.node }}{{ .
            }}{{ else }}{{ $labels.instance | reReplaceAll ":[0-9]+$" "" }}{{ end }} of {{ with $labels.etcd_cluster }}cluster {{
            . }}{{ else }}job {{ $labels.job }}{{ end }}: its histograms are not stored, or only as native ones, so
            EtcdWalFsyncSlow, EtcdBackendCommitSlow, EtcdPeerNetworkSlow and EtcdDiskStalled cannot fire for it. Do now: Set
            always_scrape_classic_histograms: true in the job of Prometheus that scrapes them; before Prometheus 3 it is
            scrape_classic_histograms.
          runbook_url: >-
            {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%q})" (or $labels.etcd_cluster ".+") | query
            }}http://{{ .Labels.instance }}/runbooks/EtcdProbeBucketsMissing{{ with $labels.etcd_cluster }}?cluster={{ . |
            urlquery }}{{ end }}{{ else
            }}https://github.com/etcd-probe-exporter/etcd-probe-exporter/blob/main/rules/runbooks/EtcdProbeBucketsMissing.md{{ end
            }}
          dashboard_url: >-
            {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%q})" (or $labels.etcd_cluster ".+") | query
            }}http://{{ .Labels.instance }}/{{ else }}/d/etcd-probe-disk?var-etcd_cluster={{ $labels.etcd_cluster }}{{ end }}
      - alert: EtcdHeartbeatsLate
        expr: |-
          increase(etcd_server_heartbeat_send_failures_total[15m]) > 3
        for: 5m
        keep_firing_for: 2m
        labels:
          severity: warning
          node: '{{ with $labels.node }}{{ . }}{{ else }}{{ $labels.instance | reReplaceAll ":[0-9]+$" "" }}{{ end }}'
        annotations:
          summary: An etcd leader sends its heartbeats late.
          description: >-
            Member {{ $labels.instance }}{{ with $labels.etcd_member }} ({{ . }}){{ end }} on node {{ with $labels.node }}{{ .
            }}{{ else }}{{ $labels.instance | reReplaceAll ":[0-9]+$" "" }}{{ end }} of {{ with $labels.etcd_cluster }}cluster {{
            . }}{{ else }}job {{ $labels.job }}{{ end }} failed to send {{ $value | printf "%.0f" }} heartbeats on time in 15
            minutes: its disk or its CPU is overloaded, and followers are about to call elections. Do now: Take other load off the
            disk and the CPU of node {{ with $labels.node }}{{ . }}{{ else }}{{ $labels.instance | reReplaceAll ":[0-9]+$" "" }}{{
            end }}, and take away etcd's CPU limit if it has one.
          runbook_url: >-
            {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%q})" (or $labels.etcd_cluster ".+") | query
            }}http://{{ .Labels.instance }}/runbooks/EtcdHeartbeatsLate{{ with $labels.etcd_cluster }}?cluster={{ . | urlquery
            }}{{ end }}{{ else
            }}https://github.com/etcd-probe-exporter/etcd-probe-exporter/blob/main/rules/runbooks/EtcdHeartbeatsLate.md{{ end }}
          dashboard_url: >-
            {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%q})" (or $labels.etcd_cluster ".+") | query
            }}http://{{ .Labels.instance }}/{{ else }}/d/etcd-probe-disk?var-etcd_cluster={{ $labels.etcd_cluster }}{{ end }}
      - alert: EtcdPeerNetworkSlow
        expr: |-
          histogram_quantile(0.99, rate(etcd_network_peer_round_trip_time_seconds_bucket[5m])) > 0.15
        for: 10m
        keep_firing_for: 2m
        labels:
          severity: warning
          node: '{{ with $labels.node }}{{ . }}{{ else }}{{ $labels.instance | reReplaceAll ":[0-9]+$" "" }}{{ end }}'
        annotations:
          summary: The network between two etcd members is slow.
          description: >-
            Member {{ $labels.instance }}{{ with $labels.etcd_member }} ({{ . }}){{ end }} on node {{ with $labels.node }}{{ .
            }}{{ else }}{{ $labels.instance | reReplaceAll ":[0-9]+$" "" }}{{ end }} of {{ with $labels.etcd_cluster }}cluster {{
            . }}{{ else }}job {{ $labels.job }}{{ end }}: the 99th percentile of the round trip to peer {{ $labels.To }} over 5
            minutes is {{ $value | humanizeDuration }}, above 150 ms. Do now: Look at the network link of node {{ with
            $labels.node }}{{ . }}{{ else }}{{ $labels.instance | reReplaceAll ":[0-9]+$" "" }}{{ end }}: a speed of 100 Mbit,
            errors or a full uplink slow every write down.
          runbook_url: >-
            {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%q})" (or $labels.etcd_cluster ".+") | query
            }}http://{{ .Labels.instance }}/runbooks/EtcdPeerNetworkSlow{{ with $labels.etcd_cluster }}?cluster={{ . | urlquery
            }}{{ end }}{{ else
            }}https://github.com/etcd-probe-exporter/etcd-probe-exporter/blob/main/rules/runbooks/EtcdPeerNetworkSlow.md{{ end }}
          dashboard_url: >-
            {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%q})" (or $labels.etcd_cluster ".+") | query
            }}http://{{ .Labels.instance }}/{{ else }}/d/etcd-probe-disk?var-etcd_cluster={{ $labels.etcd_cluster }}{{ end }}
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
          summary: Watchers of an etcd member do not keep up.
          description: >-
            Member {{ $labels.instance }}{{ with $labels.etcd_member }} ({{ . }}){{ end }} on node {{ with $labels.node }}{{ .
            }}{{ else }}{{ $labels.instance | reReplaceAll ":[0-9]+$" "" }}{{ end }} of {{ with $labels.etcd_cluster }}cluster {{
            . }}{{ else }}job {{ $labels.job }}{{ end }}: {{ $value | printf "%.0f" }} watchers that are behind, or events that
            wait for them, for 15 minutes. Their clients see an old state of the keys, and the member keeps the events in memory.
            Do now: Find the client on node {{ with $labels.node }}{{ . }}{{ else }}{{ $labels.instance | reReplaceAll ":[0-9]+$"
            "" }}{{ end }} that does not read its watches, by a full Send-Q in ss -tn, and restart that client, not the member.
          runbook_url: >-
            {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%q})" (or $labels.etcd_cluster ".+") | query
            }}http://{{ .Labels.instance }}/runbooks/EtcdWatchersSlow{{ with $labels.etcd_cluster }}?cluster={{ . | urlquery }}{{
            end }}{{ else
            }}https://github.com/etcd-probe-exporter/etcd-probe-exporter/blob/main/rules/runbooks/EtcdWatchersSlow.md{{ end }}
          dashboard_url: >-
            {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%q})" (or $labels.etcd_cluster ".+") | query
            }}http://{{ .Labels.instance }}/{{ else }}/d/etcd-probe-cluster?var-etcd_cluster={{ $labels.etcd_cluster }}{{ end }}
      # The series appears with the first failure, and then has not increased yet.
      - alert: EtcdSnapshotSendFailing
        expr: |-
          increase(etcd_network_snapshot_send_failures[15m]) > 0
            or etcd_network_snapshot_send_failures > 0 unless etcd_network_snapshot_send_failures offset 15m
        keep_firing_for: 2m
        labels:
          severity: warning
          node: '{{ with $labels.node }}{{ . }}{{ else }}{{ $labels.instance | reReplaceAll ":[0-9]+$" "" }}{{ end }}'
        annotations:
          summary: An etcd leader cannot send its snapshot to a member that needs it.
          description: >-
            Member {{ $labels.instance }}{{ with $labels.etcd_member }} ({{ . }}){{ end }} on node {{ with $labels.node }}{{ .
            }}{{ else }}{{ $labels.instance | reReplaceAll ":[0-9]+$" "" }}{{ end }} of {{ with $labels.etcd_cluster }}cluster {{
            . }}{{ else }}job {{ $labels.job }}{{ end }} failed to send a snapshot of the database to peer {{ $labels.To }} within
            the last 15 minutes: that member is too far behind to follow by the log alone, and cannot take part until it has one.
            Do now: Make room on the disk of the member that receives the snapshot: it needs the size of the database twice.
          runbook_url: >-
            {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%q})" (or $labels.etcd_cluster ".+") | query
            }}http://{{ .Labels.instance }}/runbooks/EtcdSnapshotSendFailing{{ with $labels.etcd_cluster }}?cluster={{ . |
            urlquery }}{{ end }}{{ else
            }}https://github.com/etcd-probe-exporter/etcd-probe-exporter/blob/main/rules/runbooks/EtcdSnapshotSendFailing.md{{ end
            }}
          dashboard_url: >-
            {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%q})" (or $labels.etcd_cluster ".+") | query
            }}http://{{ .Labels.instance }}/{{ else }}/d/etcd-probe-disk?var-etcd_cluster={{ $labels.etcd_cluster }}{{ end }}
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
          summary: An etcd database is about to reach its quota.
          description: >-
            Member {{ $labels.instance }}{{ with $labels.etcd_member }} ({{ . }}){{ end }} on node {{ with $labels.node }}{{ .
            }}{{ else }}{{ $labels.instance | reReplaceAll ":[0-9]+$" "" }}{{ end }} of {{ with $labels.etcd_cluster }}cluster {{
            . }}{{ else }}job {{ $labels.job }}{{ end }}: the database fills {{ $value | humanizePercentage }} of its quota; at
            100 % etcd refuses all writes. Do now: Compact, and defragment one member after the other, the leader last; if the
            data are wanted, raise the quota.
          runbook_url: >-
            {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%q})" (or $labels.etcd_cluster ".+") | query
            }}http://{{ .Labels.instance }}/runbooks/EtcdDatabaseQuotaLow{{ with $labels.etcd_cluster }}?cluster={{ . | urlquery
            }}{{ end }}{{ else
            }}https://github.com/etcd-probe-exporter/etcd-probe-exporter/blob/main/rules/runbooks/EtcdDatabaseQuotaLow.md{{ end }}
          dashboard_url: >-
            {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%q})" (or $labels.etcd_cluster ".+") | query
            }}http://{{ .Labels.instance }}/{{ else }}/d/etcd-probe-disk?var-etcd_cluster={{ $labels.etcd_cluster }}{{ end }}
      # Where the probes know the quota, they report it.
      - alert: EtcdDatabaseFillingUp
        expr: |-
          last_over_time(etcd_mvcc_db_total_size_in_bytes[5m])
            / on (job, instance, etcd_member) group_left max by (job, instance, etcd_member) (last_over_time(etcd_server_quota_backend_bytes[5m]) > 0) > 0.95
            unless on (etcd_cluster, etcd_endpoint) etcd_probe_member_db_quota_bytes
        for: 1m
        keep_firing_for: 2m
        labels:
          severity: critical
          node: '{{ with $labels.node }}{{ . }}{{ else }}{{ $labels.instance | reReplaceAll ":[0-9]+$" "" }}{{ end }}'
        annotations:
          summary: An etcd database is about to reach its quota.
          description: >-
            Member {{ $labels.instance }}{{ with $labels.etcd_member }} ({{ . }}){{ end }} on node {{ with $labels.node }}{{ .
            }}{{ else }}{{ $labels.instance | reReplaceAll ":[0-9]+$" "" }}{{ end }} of {{ with $labels.etcd_cluster }}cluster {{
            . }}{{ else }}job {{ $labels.job }}{{ end }}: the database fills {{ $value | humanizePercentage }} of its quota. At
            100 % etcd raises the NOSPACE alarm and the whole cluster refuses writes until an operator frees space and disarms it.
            Do now: Find and stop what writes so much, then compact, and defragment one member after the other, the leader last,
            before etcd refuses all writes.
          runbook_url: >-
            {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%q})" (or $labels.etcd_cluster ".+") | query
            }}http://{{ .Labels.instance }}/runbooks/EtcdDatabaseFillingUp{{ with $labels.etcd_cluster }}?cluster={{ . | urlquery
            }}{{ end }}{{ else
            }}https://github.com/etcd-probe-exporter/etcd-probe-exporter/blob/main/rules/runbooks/EtcdDatabaseFillingUp.md{{ end
            }}
          dashboard_url: >-
            {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%q})" (or $labels.etcd_cluster ".+") | query
            }}http://{{ .Labels.instance }}/{{ else }}/d/etcd-probe-disk?var-etcd_cluster={{ $labels.etcd_cluster }}{{ end }}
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
          summary: An etcd database grows so fast that it reaches its quota within hours.
          description: >-
            Member {{ $labels.instance }}{{ with $labels.etcd_member }} ({{ . }}){{ end }} on node {{ with $labels.node }}{{ .
            }}{{ else }}{{ $labels.instance | reReplaceAll ":[0-9]+$" "" }}{{ end }} of {{ with $labels.etcd_cluster }}cluster {{
            . }}{{ else }}job {{ $labels.job }}{{ end }}: the database reaches its quota in {{ $value | humanizeDuration }} if it
            goes on growing as in the last hour, and it still grew in the last 15 minutes. Do now: Find and stop what writes so
            much, then compact, and defragment one member after the other, the leader last, before etcd refuses all writes.
          runbook_url: >-
            {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%q})" (or $labels.etcd_cluster ".+") | query
            }}http://{{ .Labels.instance }}/runbooks/EtcdDatabaseFillingUp{{ with $labels.etcd_cluster }}?cluster={{ . | urlquery
            }}{{ end }}{{ else
            }}https://github.com/etcd-probe-exporter/etcd-probe-exporter/blob/main/rules/runbooks/EtcdDatabaseFillingUp.md{{ end
            }}
          dashboard_url: >-
            {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%q})" (or $labels.etcd_cluster ".+") | query
            }}http://{{ .Labels.instance }}/{{ else }}/d/etcd-probe-disk?var-etcd_cluster={{ $labels.etcd_cluster }}{{ end }}
      # Where the probes know the quota, they report it.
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
          summary: What an etcd database holds grows steadily and reaches the quota within days.
          description: >-
            Member {{ $labels.instance }}{{ with $labels.etcd_member }} ({{ . }}){{ end }} on node {{ with $labels.node }}{{ .
            }}{{ else }}{{ $labels.instance | reReplaceAll ":[0-9]+$" "" }}{{ end }} of {{ with $labels.etcd_cluster }}cluster {{
            . }}{{ else }}job {{ $labels.job }}{{ end }}: the database reaches its quota in {{ $value | humanizeDuration }} if it
            goes on growing as in the last week.{{ range printf "max(etcd_debugging_mvcc_current_revision{job=%q,instance=%q} -
            etcd_debugging_mvcc_compact_revision{job=%q,instance=%q})" $labels.job $labels.instance $labels.job $labels.instance |
            query }} Its history goes back {{ .Value | printf "%.0f" }} revisions.{{ end }} Most often nothing compacts it. Do
            now: Find out whether anything compacts cluster {{ or $labels.etcd_cluster $labels.job }}, and turn on automatic
            compaction if nothing does; otherwise find what writes more every day.
          runbook_url: >-
            {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%q})" (or $labels.etcd_cluster ".+") | query
            }}http://{{ .Labels.instance }}/runbooks/EtcdDatabaseGrowing{{ with $labels.etcd_cluster }}?cluster={{ . | urlquery
            }}{{ end }}{{ else
            }}https://github.com/etcd-probe-exporter/etcd-probe-exporter/blob/main/rules/runbooks/EtcdDatabaseGrowing.md{{ end }}
          dashboard_url: >-
            {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%q})" (or $labels.etcd_cluster ".+") | query
            }}http://{{ .Labels.instance }}/{{ else }}/d/etcd-probe-disk?var-etcd_cluster={{ $labels.etcd_cluster }}{{ end }}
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
          summary: An etcd database file is mostly empty.
          description: >-
            Member {{ $labels.instance }}{{ with $labels.etcd_member }} ({{ . }}){{ end }} on node {{ with $labels.node }}{{ .
            }}{{ else }}{{ $labels.instance | reReplaceAll ":[0-9]+$" "" }}{{ end }} of {{ with $labels.etcd_cluster }}cluster {{
            . }}{{ else }}job {{ $labels.job }}{{ end }}: only {{ $value | humanizePercentage }} of the database file are in use.
            The rest counts against the quota until an operator defragments the member. Do now: Defragment member {{ or
            $labels.etcd_member $labels.instance }} at a quiet hour, when all others are healthy: it answers nothing meanwhile.
          runbook_url: >-
            {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%q})" (or $labels.etcd_cluster ".+") | query
            }}http://{{ .Labels.instance }}/runbooks/EtcdDatabaseFragmented{{ with $labels.etcd_cluster }}?cluster={{ . | urlquery
            }}{{ end }}{{ else
            }}https://github.com/etcd-probe-exporter/etcd-probe-exporter/blob/main/rules/runbooks/EtcdDatabaseFragmented.md{{ end
            }}
          dashboard_url: >-
            {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%q})" (or $labels.etcd_cluster ".+") | query
            }}http://{{ .Labels.instance }}/{{ else }}/d/etcd-probe-disk?var-etcd_cluster={{ $labels.etcd_cluster }}{{ end }}
