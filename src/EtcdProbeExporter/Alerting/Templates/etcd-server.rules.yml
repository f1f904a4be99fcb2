## etcd-probe.rules.yml explains the format, and phrases.yml the ${...} placeholders.
# Alerts based on etcd's own metrics. Each member is evaluated separately. If the metrics are scraped through the exporter (/sd/etcd), these
# alerts cannot fire while the exporter is down. EtcdClusterNotMonitored covers that case.
# The exceptions that use the exporter's metrics, and its diagnosis, need the etcd_cluster and etcd_endpoint labels that /sd/etcd adds.
#
# The lines "label_replace(label_join(" and '"node", ...' around an expression only set the node label. It is that of the target, or else the host
# in the instance label. A template under "labels" would be shorter, but Prometheus cannot restore such an alert after a restart, and would start
# its "for" duration again (QueryForStateSeries in rules/alerting.go).
groups:
  ## Mimir allows 20 rules in a group. Prometheus keeps the state of an alert across a reload only within its file and group.
  ## MinimalRulesTests compares each expression with that in minimal.yml.
  # The disks. Each alert follows its measurements, because it would otherwise read those of the previous evaluation.
  # A slow disk lasts for days, with calm minutes in between. Its alerts therefore have a long keep_firing_for, so that they notify once.
  - name: etcd-server
    rules:
      # The p99 over five minutes. It is interpolated within buckets that double in size, so steady 17ms operations give a p99 of almost 32ms.
      - record: instance:etcd_wal_fsync_seconds:p99
        expr: |-
          ${with_node}
            histogram_quantile(0.99, rate(etcd_disk_wal_fsync_duration_seconds_bucket{${etcd_selector}}[${range_5m}])),
          ${end_with_node}
      # The mean over five minutes. The _sum and _count series are optional in all rules.
      - record: instance:etcd_wal_fsync_seconds:mean
        expr: |-
          ${with_node}
            rate(etcd_disk_wal_fsync_duration_seconds_sum{${etcd_selector}}[${range_5m}])
              / rate(etcd_disk_wal_fsync_duration_seconds_count{${etcd_selector}}[${range_5m}]),
          ${end_with_node}
      ## The ranges [1m30s] and [1m15s] are literals, because they must not grow with scrape_interval.
      # The slowest recent operation took at least this long: the lower bound of its bucket, or the mean between the last two scrapes if that is
      # higher. The first irate() applies if the range holds only one scrape.
      # The range is shorter than the "for" duration of the page, so one hiccup does not page. It is longer than a minute, so a disk that is slow
      # every minute does.
      - record: instance:etcd_wal_fsync_seconds:recent_max
        expr: |-
          ${with_node}
            max without (le) (
              histogram_quantile(1,
                rate(etcd_disk_wal_fsync_duration_seconds_bucket{${etcd_selector}}[1m30s]) or irate(etcd_disk_wal_fsync_duration_seconds_bucket{${etcd_selector}}[${range_5m}])
              ) / 2
              or label_replace(
                irate(etcd_disk_wal_fsync_duration_seconds_sum{${etcd_selector}}[${range_5m}]) / irate(etcd_disk_wal_fsync_duration_seconds_count{${etcd_selector}}[${range_5m}]),
                "le", "mean", "", ""
              )
            ),
          ${end_with_node}
      # The operations in two minutes that took longer than le seconds. A disk completes few operations while it stalls, so the p99 of a busy
      # member misses them. Prometheus extrapolates the number, so two operations give about 2.3.
      - record: instance_le:etcd_wal_fsyncs_above:increase2m
        expr: |-
          ${with_node}
            120 * (
              rate(etcd_disk_wal_fsync_duration_seconds_bucket{${etcd_selector},le="+Inf"}[${range_2m}])
                - ignoring (le) group_right () rate(etcd_disk_wal_fsync_duration_seconds_bucket{${etcd_selector}}[${range_2m}])
            ),
          ${end_with_node}
      # Warns if the p99 is above the threshold. Because the p99 is interpolated, it must reach the next bucket bound, unless the mean is that high too.
      - alert: EtcdWalFsyncSlow
        role: ticket
        expr: |-
          instance:etcd_wal_fsync_seconds:p99{${etcd_selector}} > ${EtcdWalFsyncSlow.ticket}
            and (instance:etcd_wal_fsync_seconds:p99 >= ${EtcdWalFsyncSlow.ticket in disk_bounds} or instance:etcd_wal_fsync_seconds:mean > ${EtcdWalFsyncSlow.ticket})
        for: 10m
        keep_firing_for: 1h
        labels:
          severity: warning
          etcd_problem: slowness
        annotations:
          summary: etcd member WAL fsync latency was high.
          description: >-
            ${member}: p99 WAL fsync latency was about {{ $value | humanizeDuration }}, estimated from bucket bounds (threshold ${EtcdWalFsyncSlow.ticket}).
            Do now: Run etcd-probe-exporter check, which says whether a leadership transfer helps, then follow "Mitigation" in the runbook
            EtcdWalFsyncSlow. ${unless_data_differs}
        dashboard: disk
      # Pages if the p99 is above the threshold, or three fsyncs in two minutes took longer than the next bucket bound. A recent fsync must have
      # reached the threshold too, which ends the condition soon after a single hiccup.
      - alert: EtcdWalFsyncSlow
        role: page
        expr: |-
          instance:etcd_wal_fsync_seconds:recent_max{${etcd_selector}} >= ${EtcdWalFsyncSlow.page} and ignoring (le) (
            instance:etcd_wal_fsync_seconds:p99 > ${EtcdWalFsyncSlow.page}
              or instance_le:etcd_wal_fsyncs_above:increase2m{le="${EtcdWalFsyncSlow.page in disk_bounds}"} > 2.4
          )
        for: 2m
        keep_firing_for: 30m
        labels:
          severity: critical
          etcd_problem: slowness
        annotations:
          summary: etcd member WAL fsync latency was very high.
          description: >-
            ${member}: the slowest WAL fsyncs took at least {{ $value | humanizeDuration }} (threshold ${EtcdWalFsyncSlow.page}).
            Do now: Run etcd-probe-exporter check, which says whether a leadership transfer helps, then follow "Mitigation" in the runbook
            EtcdWalFsyncSlow. ${unless_data_differs}
        dashboard: disk
      # The same four measurements for backend commits. The range of recent_max is 75s, so that one minute of other I/O on the node does not page.
      - record: instance:etcd_backend_commit_seconds:p99
        expr: |-
          ${with_node}
            histogram_quantile(0.99, rate(etcd_disk_backend_commit_duration_seconds_bucket{${etcd_selector}}[${range_5m}])),
          ${end_with_node}
      - record: instance:etcd_backend_commit_seconds:mean
        expr: |-
          ${with_node}
            rate(etcd_disk_backend_commit_duration_seconds_sum{${etcd_selector}}[${range_5m}])
              / rate(etcd_disk_backend_commit_duration_seconds_count{${etcd_selector}}[${range_5m}]),
          ${end_with_node}
      - record: instance:etcd_backend_commit_seconds:recent_max
        expr: |-
          ${with_node}
            max without (le) (
              histogram_quantile(1,
                rate(etcd_disk_backend_commit_duration_seconds_bucket{${etcd_selector}}[1m15s]) or irate(etcd_disk_backend_commit_duration_seconds_bucket{${etcd_selector}}[${range_5m}])
              ) / 2
              or label_replace(
                irate(etcd_disk_backend_commit_duration_seconds_sum{${etcd_selector}}[${range_5m}]) / irate(etcd_disk_backend_commit_duration_seconds_count{${etcd_selector}}[${range_5m}]),
                "le", "mean", "", ""
              )
            ),
          ${end_with_node}
      - record: instance_le:etcd_backend_commits_above:increase2m
        expr: |-
          ${with_node}
            120 * (
              rate(etcd_disk_backend_commit_duration_seconds_bucket{${etcd_selector},le="+Inf"}[${range_2m}])
                - ignoring (le) group_right () rate(etcd_disk_backend_commit_duration_seconds_bucket{${etcd_selector}}[${range_2m}])
            ),
          ${end_with_node}
      # The warning of EtcdWalFsyncSlow, for backend commits.
      - alert: EtcdBackendCommitSlow
        role: ticket
        expr: |-
          instance:etcd_backend_commit_seconds:p99{${etcd_selector}} > ${EtcdBackendCommitSlow.ticket}
            and (instance:etcd_backend_commit_seconds:p99 >= ${EtcdBackendCommitSlow.ticket in disk_bounds} or instance:etcd_backend_commit_seconds:mean > ${EtcdBackendCommitSlow.ticket})
        for: 10m
        keep_firing_for: 1h
        labels:
          severity: warning
          etcd_problem: slowness
        annotations:
          summary: etcd member backend commit latency was high.
          description: >-
            ${member}: p99 backend commit latency was about {{ $value | humanizeDuration }}, estimated from bucket bounds (threshold ${EtcdBackendCommitSlow.ticket}).
            Do now: Run etcd-probe-exporter check, which says whether a leadership transfer helps, then follow "Mitigation" in the runbook
            EtcdWalFsyncSlow. ${unless_data_differs}
        dashboard: disk
      # The page of EtcdWalFsyncSlow, for backend commits. The three slow commits must take four times the threshold, because a commit makes two
      # fdatasync calls, and compactions prolong single commits.
      - alert: EtcdBackendCommitSlow
        role: page
        expr: |-
          instance:etcd_backend_commit_seconds:recent_max{${etcd_selector}} >= ${EtcdBackendCommitSlow.page} and ignoring (le) (
            instance:etcd_backend_commit_seconds:p99 > ${EtcdBackendCommitSlow.page}
              or instance_le:etcd_backend_commits_above:increase2m{le="${4 * EtcdBackendCommitSlow.page in disk_bounds}"} > 2.4
          )
        for: 2m
        keep_firing_for: 30m
        labels:
          severity: critical
          etcd_problem: slowness
        annotations:
          summary: etcd member backend commit latency was very high.
          description: >-
            ${member}: the slowest backend commits took at least {{ $value | humanizeDuration }} (threshold ${EtcdBackendCommitSlow.page}).
            Do now: Run etcd-probe-exporter check, which says whether a leadership transfer helps, then follow "Mitigation" in the runbook
            EtcdWalFsyncSlow. ${unless_data_differs}
        dashboard: disk
      # The fsyncs in an hour that took longer than le seconds. Every bucket must have the same number of samples, because a missing sample would
      # look like stalls.
      - record: instance_le:etcd_wal_fsyncs_above:increase1h
        expr: |-
          ${with_node}
            increase(etcd_disk_wal_fsync_duration_seconds_bucket{${etcd_selector},le="+Inf"}[1h])
              - ignoring (le) group_right () increase(etcd_disk_wal_fsync_duration_seconds_bucket{${etcd_selector}}[1h])
              and ignoring (le) stddev without (le) (count_over_time(etcd_disk_wal_fsync_duration_seconds_bucket{${etcd_selector}}[1h])) == 0,
          ${end_with_node}
      # The fsyncs that took over 8.192s, the highest bucket bound, in 5 and in 15 minutes. Each is the lower of two counts.
      # The first is too high if a bucket lacks samples, as with remote write or relabeling. The second uses only the scrapes that have both buckets,
      # but is too high on VictoriaMetrics, which takes a new target's small total for an increase.
      # A recorded counter cannot replace the subquery: with evaluations a minute apart, it would miss stalls that the scrapes show.
      - record: instance:etcd_wal_fsyncs_above_8s:increase5m
        expr: |-
          ${with_node}
            min without (le) (
              increase(etcd_disk_wal_fsync_duration_seconds_bucket{${etcd_selector},le="+Inf"}[${range_5m}])
                - ignoring (le) increase(etcd_disk_wal_fsync_duration_seconds_bucket{${etcd_selector},le="8.192"}[${range_5m}])
              or increase((
                ${stalled_fsyncs}
              )[${range_5m}:5s])
            ),
          ${end_with_node}
      - record: instance:etcd_wal_fsyncs_above_8s:increase15m
        expr: |-
          ${with_node}
            min without (le) (
              increase(etcd_disk_wal_fsync_duration_seconds_bucket{${etcd_selector},le="+Inf"}[15m])
                - ignoring (le) increase(etcd_disk_wal_fsync_duration_seconds_bucket{${etcd_selector},le="8.192"}[15m])
              or increase((
                ${stalled_fsyncs}
              )[15m:5s])
            ),
          ${end_with_node}
      ## --leader-elect-renew-deadline of kube-controller-manager and kube-scheduler, and retry_timeout of Patroni.
      # Warns at once after an fsync of over 8s. Kubernetes's controllers and Patroni give up their leases after 10s.
      - alert: EtcdWalFsyncStalled
        role: ticket
        expr: |-
          instance:etcd_wal_fsyncs_above_8s:increase5m{${etcd_selector}} >= 1
        keep_firing_for: 1h
        labels:
          severity: warning
          etcd_problem: slowness
        annotations:
          summary: etcd member WAL fsync stalled for long enough that clients can lose their leases.
          description: >-
            ${member}: a WAL fsync stalled for over 8s. Clients may have lost their leases.
            Do now: Check the kernel log and the storage of its node, then follow "Mitigation" in the runbook EtcdWalFsyncStalled.
        dashboard: disk
      # Pages for the third such fsync in 15m.
      - alert: EtcdWalFsyncStalled
        role: page
        expr: |-
          instance:etcd_wal_fsyncs_above_8s:increase15m{${etcd_selector}} >= 3
        keep_firing_for: 30m
        labels:
          severity: critical
          etcd_problem: slowness
        annotations:
          summary: etcd member WAL fsync kept stalling for long enough that clients can lose their leases.
          description: >-
            ${member}: {{ $value | printf "%.0f" }} WAL fsyncs stalled for over 8s within 15 minutes. Clients may have lost their leases.
            Do now: Check the kernel log and the storage of its node, then follow "Mitigation" in the runbook EtcdWalFsyncStalled.
        dashboard: disk
      ## The stalls label keeps this alert apart from the other warning of the same name.
      # Warns for stalls that are too rare to page: 30 short ones or 3 long ones in an hour. A healthy cloud volume or a backup has fewer.
      - alert: EtcdWalFsyncStalled
        role: recurring
        expr: |-
          max without (le) (
            instance_le:etcd_wal_fsyncs_above:increase1h{${etcd_selector},le="${EtcdWalFsyncStalled.longer_than in disk_bounds}"} >= 30
              or instance_le:etcd_wal_fsyncs_above:increase1h{${etcd_selector},le="4.096"} >= 3
          )
        keep_firing_for: 1h
        labels:
          severity: warning
          etcd_problem: slowness
          stalls: recurring
        annotations:
          summary: etcd member WAL fsync stalled repeatedly.
          description: >-
            ${member}: at least {{ $value | printf "%.0f" }} WAL fsyncs stalled within an hour.
            Do now: Check the kernel log and the storage of its node, then follow "Mitigation" in the runbook EtcdWalFsyncStalled.
        dashboard: disk
      # Pages if a member with a leader has neither completed an fsync nor committed a proposal, while another member has committed some. A hung
      # fsync adds no sample to the histogram, so the latency alerts cannot see it.
      # The member must have had a leader for the whole range, because after a partition heals, it sees the leader a few seconds before entries
      # arrive. With --unsafe-no-fsync, a member keeps committing proposals without fsyncs. If the exporter finds that no entries reach the member,
      # EtcdEndpointWriteStalled fires instead. If one job scrapes several clusters, their targets need a cluster or etcd_cluster label.
      - alert: EtcdDiskStalled
        role: fsyncs
        expr: |-
          ${with_node}
            delta(etcd_server_proposals_committed_total{${etcd_selector}}[${range_2m}]) <= 0
              and ignoring (le) increase(etcd_disk_wal_fsync_duration_seconds_bucket{${etcd_selector},le="+Inf"}[${range_2m}]) == 0
              and min_over_time(etcd_server_has_leader{${etcd_selector}}[${range_2m}]) == 1
              and on (${job, cluster, cluster_labels}) delta(etcd_server_proposals_committed_total{${etcd_selector}}[${range_2m}]) > 0
              unless on (${cluster_labels, etcd_endpoint}) last_over_time(etcd_probe_endpoint_cause_info{${probe_selector},cause="entries_lost"}[${range_2m}]),
          ${end_with_node}
        for: 30s
        labels:
          severity: critical
          etcd_problem: member
        annotations:
          summary: etcd member disk is stalled.
          description: >-
            ${member} has completed no WAL fsync for ${range_2m} while the cluster keeps committing. A disk write is likely blocked.
            Do now: Check the disk and the kernel log of its node, then follow "Mitigation" in the runbook EtcdDiskStalled.
        dashboard: disk
  # Whether the disk alerts have data.
  - name: etcd-server-scrapes
    rules:
      # The members that respond to an exporter's reads, and so should be scraped. Proxies and kine have no member_info.
      # The targets of a site's own etcd job match no cluster, so a member is left out if the etcd_server_id of such a target names it.
      - record: etcd_cluster:etcd_members_to_scrape:count
        expr: |-
          max by (${cluster_labels}) (count by (${exporter_labels}) (group by (${exporter_labels, member_id}) (
            etcd_probe_member_info{${probe_selector}} and on (${series_labels}) etcd_probe_success{${probe_selector},operation="get"} == 1
              unless on (member_id) label_replace(
                etcd_server_id{${etcd_selector}} and ignoring (le, server_id) (
                  ${disk_histograms}
                ) ${outside_probed_clusters},
                "member_id", "$1", "server_id", "(.+)"
              )
          )))
      # The targets of each probed cluster that have both histograms.
      - record: etcd_cluster:etcd_members_scraped:count
        expr: |-
          count by (${cluster_labels}) (
            ${disk_histograms}
              and on (${cluster_labels}) etcd_probe_member_info{${probe_selector}}
          ) or 0 * group by (${cluster_labels}) (etcd_probe_member_info{${probe_selector}})
      # Present for every probed cluster while some target has neither etcd_server_id nor a probed cluster's name. It could be any cluster's member.
      - record: etcd_cluster:etcd_unidentified_target:info
        expr: |-
          group by (${cluster_labels}) (etcd_probe_member_info{${probe_selector}}) and on () (
            ${disk_histograms}
              unless ignoring (le, server_id) etcd_server_id{${etcd_selector}}
              ${outside_probed_clusters}
          )
      # Warns if a member that works is not scraped. The last line limits the alert to the clusters of this rule set.
      - alert: EtcdDiskMetricsMissing
        expr: |-
          etcd_cluster:etcd_members_to_scrape:count > etcd_cluster:etcd_members_scraped:count
            unless etcd_cluster:etcd_unidentified_target:info
            and on (${cluster_labels}) etcd_probe_member_info{${probe_selector}}
        for: 10m
        labels:
          severity: warning
          etcd_problem: EtcdDiskMetricsMissing
        annotations:
          summary: The disk alerts of an etcd cluster have no data.
          description: >-
            Cluster {{ $labels.etcd_cluster }}: Prometheus lacks a member's WAL fsync or backend commit histogram, so its disk latency alerts cannot fire.
            Do now: Check that Prometheus scrapes every member, as in "Mitigation" in the runbook EtcdDiskMetricsMissing.
        dashboard: disk
      ## This rule is in this file because it needs only etcd's metrics. It shares its runbook with the rule for the exporter's histograms.
      - alert: EtcdProbeBucketsMissing
        role: etcd
        expr: |-
          ${with_node}
            etcd_server_has_leader{${etcd_selector}} unless ignoring (le) etcd_disk_wal_fsync_duration_seconds_bucket{${etcd_selector},le="+Inf"},
          ${end_with_node}
        for: 15m
        labels:
          severity: warning
          etcd_problem: EtcdProbeBucketsMissing
        annotations:
          summary: Classic histogram buckets are missing for an etcd member.
          description: >-
            ${member} has no classic histogram buckets in Prometheus, which the disk and peer RTT alerts need.
            Do now: Enable classic histograms in the scrape job, as in "Mitigation" in the runbook EtcdProbeBucketsMissing.
        dashboard: disk
  # The peer network, watchers, open files and the size of the database.
  - name: etcd-server-resources
    rules:
      # The 4m range is shorter than the "for" duration, so a single stall does not fire.
      - alert: EtcdHeartbeatsLate
        expr: |-
          ${with_node}
            increase(etcd_server_heartbeat_send_failures_total{${etcd_selector}}[15m]) > ${EtcdHeartbeatsLate.more_than}
              and increase(etcd_server_heartbeat_send_failures_total{${etcd_selector}}[${range_4m}]) > 0,
          ${end_with_node}
        for: 5m
        keep_firing_for: 1h
        labels:
          severity: warning
          etcd_problem: slowness
        annotations:
          summary: etcd leader sent heartbeats late.
          description: >-
            ${member} sent {{ $value | printf "%.0f" }} heartbeats late within 15 minutes.
            Do now: Run etcd-probe-exporter check, then follow "Mitigation" in the runbook EtcdHeartbeatsLate.
        dashboard: disk
      # Half of etcd's samples include the DNS, TCP and TLS setup of a new connection (etcd-io/etcd#17837), so the quantile is one from the lower
      # half. It must be in the threshold's bucket or above. Within that bucket, the mean must exceed the threshold too.
      - alert: EtcdPeerNetworkSlow
        expr: |-
          ${with_node}
            histogram_quantile(0.4, rate(etcd_network_peer_round_trip_time_seconds_bucket{${etcd_selector}}[${range_5m}])) > ${0.5 * EtcdPeerNetworkSlow.ticket in peer_bounds}
              and (
                histogram_quantile(0.4, rate(etcd_network_peer_round_trip_time_seconds_bucket{${etcd_selector}}[${range_5m}])) >= ${EtcdPeerNetworkSlow.ticket in peer_bounds}
                  or rate(etcd_network_peer_round_trip_time_seconds_sum{${etcd_selector}}[${range_5m}]) / rate(etcd_network_peer_round_trip_time_seconds_count{${etcd_selector}}[${range_5m}]) > ${EtcdPeerNetworkSlow.ticket}
              ),
          ${end_with_node}
        for: 10m
        keep_firing_for: 1h
        labels:
          severity: warning
          etcd_problem: EtcdPeerNetworkSlow
        annotations:
          summary: etcd peer round-trip time was high.
          description: >-
            ${member}: the RTT to peer {{ $labels.To }} was about {{ $value | humanizeDuration }}, estimated from bucket bounds (threshold ${EtcdPeerNetworkSlow.ticket}).
            Do now: Check the network link of its node, then follow "Mitigation" in the runbook EtcdPeerNetworkSlow.
        dashboard: disk
      - alert: EtcdWatchersSlow
        expr: |-
          ${with_node}
            etcd_debugging_mvcc_slow_watcher_total{${etcd_selector}} > ${EtcdWatchersSlow.more_than}
              or etcd_debugging_mvcc_pending_events_total{${etcd_selector}} > ${EtcdWatchersSlow.pending_events},
          ${end_with_node}
        for: 15m
        labels:
          severity: warning
          etcd_problem: EtcdWatchersSlow
        annotations:
          summary: etcd member has slow watchers.
          description: >-
            ${member} has had slow watchers or pending watch events for ${for} (currently {{ $value | printf "%.0f" }}).
            Do now: Find the client that is not reading its watches, then follow "Mitigation" in the runbook EtcdWatchersSlow.
      ## reservedInternalFDNum and LimitListener in etcd's server/embed/etcd.go.
      # etcd reserves 150 file descriptors, and stops accepting clients when their connections use the rest. Every job has process_* metrics, so
      # etcd_server_has_leader selects the members.
      - alert: EtcdOpenFilesHigh
        expr: |-
          ${with_node}
            process_open_fds / (process_max_fds - 150) > ${EtcdOpenFilesHigh.ticket} and etcd_server_has_leader{${etcd_selector}},
          ${end_with_node}
        for: 1m
        labels:
          severity: warning
          etcd_problem: EtcdOpenFilesHigh
        annotations:
          summary: etcd member is running out of file descriptors.
          description: >-
            ${member} is using {{ $value | humanizePercentage }} of the file descriptors available for client connections.
            Do now: Find the client that holds the most connections, then follow "Mitigation" in the runbook EtcdOpenFilesHigh.
        dashboard: disk
      # The series is created on the first failure, which increase() cannot detect.
      - alert: EtcdSnapshotSendFailing
        expr: |-
          ${with_node}
            increase(etcd_network_snapshot_send_failures{${etcd_selector}}[15m]) > 0
              or etcd_network_snapshot_send_failures{${etcd_selector}} > 0 unless etcd_network_snapshot_send_failures{${etcd_selector}} offset 15m,
          ${end_with_node}
        labels:
          severity: warning
          etcd_problem: EtcdSnapshotSendFailing
        annotations:
          summary: etcd leader is failing to send a snapshot.
          description: >-
            ${member} failed to send a snapshot to peer {{ $labels.To }} in the last 15 minutes.
            Do now: Read both members' log output, then follow "Mitigation" in the runbook EtcdSnapshotSendFailing.
        dashboard: disk
      # Each member has its own quota. --quota-backend-bytes=-1 disables it (etcd, server/storage/quota.go).
      - alert: EtcdDatabaseQuotaLow
        expr: |-
          ${with_node}
            last_over_time(etcd_mvcc_db_total_size_in_bytes{${etcd_selector}}[${range_5m}]) / (last_over_time(etcd_server_quota_backend_bytes{${etcd_selector}}[${range_5m}]) > 0) > ${EtcdDatabaseQuotaLow.ticket},
          ${end_with_node}
        for: 10m
        labels:
          severity: warning
          etcd_problem: EtcdDatabaseQuotaLow
        annotations:
          summary: etcd database is running out of quota.
          description: >-
            ${member}: the database is at {{ $value | humanizePercentage }} of its quota.
            Do now: Find what fills the database, then follow "Mitigation" in the runbook EtcdDatabaseQuotaLow.
        dashboard: disk
      # Pages if a member's database file has almost reached its quota. Skipped while the probe-based rule applies to the same endpoint.
      - alert: EtcdDatabaseFillingUp
        role: etcd_page
        expr: |-
          ${with_node}
            last_over_time(etcd_mvcc_db_total_size_in_bytes{${etcd_selector}}[${range_5m}]) / (last_over_time(etcd_server_quota_backend_bytes{${etcd_selector}}[${range_5m}]) > 0) > ${EtcdDatabaseFillingUp.page}
              unless on (${cluster_labels, etcd_endpoint}) etcd_probe_member_db_size_bytes{${probe_selector}} / (etcd_probe_member_db_quota_bytes{${probe_selector}} > 0) > ${EtcdDatabaseFillingUp.page},
          ${end_with_node}
        for: 1m
        labels:
          severity: critical
          etcd_problem: resources
        annotations:
          summary: etcd database is at or near its quota.
          description: >-
            ${member}: the database is at {{ $value | humanizePercentage }} of its quota.
            Do now: Find what fills the database, then follow "Mitigation" in the runbook EtcdDatabaseFillingUp.
        dashboard: disk
      # Warns if the growth rates of both the last hour and the last 15m would reach the quota soon. Skipped if the exporter reports the quota.
      - alert: EtcdDatabaseFillingUp
        role: etcd_ticket
        expr: |-
          ${with_node}
            ((etcd_server_quota_backend_bytes{${etcd_selector}} > 0) - etcd_mvcc_db_total_size_in_bytes{${etcd_selector}}) / (deriv(etcd_mvcc_db_total_size_in_bytes{${etcd_selector}}[1h]) > 0) < ${EtcdDatabaseFillingUp.within}
              and (etcd_server_quota_backend_bytes{${etcd_selector}} - etcd_mvcc_db_total_size_in_bytes{${etcd_selector}}) / (deriv(etcd_mvcc_db_total_size_in_bytes{${etcd_selector}}[15m]) > 0) < ${EtcdDatabaseFillingUp.within}
              unless on (${cluster_labels, etcd_endpoint}) etcd_probe_member_db_quota_bytes{${probe_selector}},
          ${end_with_node}
        for: 15m
        labels:
          severity: warning
          etcd_problem: EtcdDatabaseFillingUp
        annotations:
          summary: etcd database is projected to reach its quota within hours.
          description: >-
            ${member}: the database ${reaches_quota}.
            Do now: Find what fills the database, then follow "Mitigation" in the runbook EtcdDatabaseFillingUp.
        dashboard: disk
      # Skipped if the exporter reports the quota, because the probe-based rule then covers the member.
      - alert: EtcdDatabaseGrowing
        role: etcd
        expr: |-
          ${with_node}
            ((last_over_time(etcd_server_quota_backend_bytes{${etcd_selector}}[15m]) > 0) - last_over_time(etcd_mvcc_db_total_size_in_use_in_bytes{${etcd_selector}}[15m]) > 0)
              / (deriv(etcd_mvcc_db_total_size_in_use_in_bytes{${etcd_selector}}[7d:1h]) > 0) < ${EtcdDatabaseGrowing.within}
              and deriv(etcd_mvcc_db_total_size_in_use_in_bytes{${etcd_selector}}[1d:1h]) * 4 > deriv(etcd_mvcc_db_total_size_in_use_in_bytes{${etcd_selector}}[7d:1h])
              and count_over_time(etcd_mvcc_db_total_size_in_use_in_bytes{${etcd_selector}}[7d:1h]) > 120
              unless on (${cluster_labels, etcd_endpoint}) etcd_probe_member_db_quota_bytes{${probe_selector}},
          ${end_with_node}
        for: 15m
        labels:
          severity: warning
          etcd_problem: EtcdDatabaseGrowing
        annotations:
          summary: etcd database is projected to reach its quota within days.
          description: >-
            ${member}: the database will reach its quota in {{ $value | humanizeDuration }} at the last week's growth rate.
            Do now: Check that compaction runs, then follow "Mitigation" in the runbook EtcdDatabaseGrowing.
        dashboard: disk
      - alert: EtcdDatabaseFragmented
        expr: |-
          ${with_node}
            (last_over_time(etcd_mvcc_db_total_size_in_use_in_bytes{${etcd_selector}}[${range_5m}]) > 0)
              / last_over_time(etcd_mvcc_db_total_size_in_bytes{${etcd_selector}}[${range_5m}]) < ${EtcdDatabaseFragmented.ticket}
              and last_over_time(etcd_mvcc_db_total_size_in_bytes{${etcd_selector}}[${range_5m}]) > ${EtcdDatabaseFragmented.at_least},
          ${end_with_node}
        for: 1h
        labels:
          severity: warning
          etcd_problem: EtcdDatabaseFragmented
        annotations:
          summary: etcd database is highly fragmented.
          description: >-
            ${member}: only {{ $value | humanizePercentage }} of the database file is in use.
            Do now: Check the free disk space of the member. During low traffic, follow "Defragment" in the runbook DatabaseSpace.
        dashboard: disk
  # The clients' own requests, including those through the JSON gateway. etcd counts the exporters' requests too, so each alert first subtracts
  # the most that those can contribute. A target that matches no probed cluster gets the highest figure of any cluster.
  - name: etcd-server-clients
    rules:
      ## The codes are those of etcd's api/v3rpc/rpctypes/error.go and server/etcdserver/api/v3rpc/util.go.
      # The requests per second that etcd rejected or failed. The selectors match, in order:
      #   1. Rejections, such as a wrong password (InvalidArgument) or a full database (ResourceExhausted). Status is left out, because etcd can
      #      deny it to an exporter that works.
      #   2. Errors and timeouts. A client's own timeout is Unknown up to etcd 3.5, and Canceled from 3.6. Streams and locks are left out,
      #      because they get the same codes when a client closes its watch or stops waiting.
      #   3. Invalid tokens, if far fewer logins follow. A client that renews its expired token logs in again.
      # The other codes are routine: NotFound (a lease), OutOfRange (a compacted revision) and FailedPrecondition (a learner, or a login while
      # authentication is disabled).
      - record: instance_method:etcd_requests_failed:rate1m
        expr: |-
          sum without (grpc_service, grpc_type, grpc_code) (
            rate(grpc_server_handled_total{${etcd_selector},grpc_code=~"InvalidArgument|PermissionDenied|ResourceExhausted|DataLoss",
              ${etcd_services},grpc_method!="Status"}[${range_1m}])
              or rate(grpc_server_handled_total{${etcd_selector},grpc_code=~"Unknown|Internal|Unavailable|DeadlineExceeded|Canceled",
                grpc_service=~"etcdserverpb.+",grpc_type="unary",grpc_method!="Status"}[${range_1m}])
              or rate(grpc_server_handled_total{${etcd_selector},grpc_code="Unauthenticated",
                ${etcd_services},grpc_method!="Status"}[${range_1m}])
                > ignoring (grpc_service, grpc_type, grpc_code, grpc_method) group_left ()
                  10 * rate(grpc_server_handled_total{${etcd_selector},grpc_code="OK",grpc_service="etcdserverpb.Auth",grpc_method="Authenticate"}[${range_1m}])
          )
      # The requests per second that took over 500ms. etcd has this histogram only with --metrics=extensive. Streams, locks and maintenance
      # requests such as Defragment take long by design.
      - record: instance_method:etcd_requests_slow:rate1m
        expr: |-
          sum without (grpc_service, grpc_type) (
            rate(grpc_server_handling_seconds_bucket{${etcd_selector},grpc_service=~"etcdserverpb.(KV|Lease|Auth|Cluster)",
              grpc_type="unary",le="+Inf"}[${range_1m}])
              - ignoring (le) rate(grpc_server_handling_seconds_bucket{${etcd_selector},le="0.5"}[${range_1m}])
          )
      # An upper bound for the exporters' failed requests per second, for any one member and method. Each probe that failed or was still running
      # stands for three, because the cluster probe, the JSON gateway probe and the logins fail with it. A failed connection sends no request.
      - record: etcd_cluster:etcd_probe_requests_failed:max_rate1m
        expr: |-
          3 * sum by (${cluster_labels}) (
            rate(etcd_probe_failures_total{${probe_selector},operation!~"status|watch",reason!~"dns|connect|tls|learner"}[${range_1m}])
              or rate(etcd_probe_skipped_total{${probe_selector},operation!~"status|watch",reason="in_flight"}[${range_1m}])
          )
      # The same for their slow requests, from the probes that did not succeed within 500ms. The last line is for probe.read_beside_watch, whose
      # ten readers send up to 60 slow requests a minute.
      - record: etcd_cluster:etcd_probe_requests_slow:max_rate1m
        expr: |-
          3 * sum by (${cluster_labels}) (
            rate(etcd_probe_attempts_total{${probe_selector},operation=~"put|get|get_local"}[${range_1m}])
              or -rate(etcd_probe_duration_seconds_bucket{${probe_selector},operation=~"put|get|get_local",le="0.5"}[${range_1m}])
              or rate(etcd_probe_skipped_total{${probe_selector},operation=~"put|get|get_local",reason="in_flight"}[${range_1m}])
              or 1 / 3 + 0 * etcd_probe_endpoint_watch_delay_beside_reads_seconds{${probe_selector}}
          )
      # Warns if over 5% of a method's requests fail, and over 6 a minute. The range is short, so that a rolling restart's failures do not add up.
      # The minimum is low, because a small client retries slowly. A single Patroni with a wrong password sends 18 a minute (measured with Patroni 3.0).
      - alert: EtcdClientRequestsFailing
        expr: |-
          ${with_node}
            (
              instance_method:etcd_requests_failed:rate1m{${etcd_selector}}
                - on (${cluster_labels}) group_left () max by (${cluster_labels}) (etcd_cluster:etcd_probe_requests_failed:max_rate1m)
              or instance_method:etcd_requests_failed:rate1m{${etcd_selector}} - scalar(max(etcd_cluster:etcd_probe_requests_failed:max_rate1m) or vector(0))
            ) > clamp_min(0.05 * sum without (grpc_service, grpc_type, grpc_code) (rate(grpc_server_handled_total{${etcd_selector}}[${range_1m}])), 0.1),
          ${end_with_node}
        for: 5m
        labels:
          severity: warning
          etcd_problem: EtcdClientRequestsFailing
        annotations:
          summary: etcd member keeps failing or rejecting client requests.
          description: >-
            ${member} has failed or rejected {{ $labels.grpc_method }} requests for ${for} (at least {{ $value | printf "%.1f" }} per second).
            Do now: Find the gRPC code and the client, as in "Diagnosis" in the runbook EtcdClientRequestsFailing. If the method is Authenticate,
            check the clients' passwords.
      # The same for requests that take over 500ms, with a minimum of 30 a minute.
      - alert: EtcdClientRequestsSlow
        expr: |-
          ${with_node}
            (
              instance_method:etcd_requests_slow:rate1m{${etcd_selector}}
                - on (${cluster_labels}) group_left () max by (${cluster_labels}) (etcd_cluster:etcd_probe_requests_slow:max_rate1m)
              or instance_method:etcd_requests_slow:rate1m{${etcd_selector}} - scalar(max(etcd_cluster:etcd_probe_requests_slow:max_rate1m) or vector(0))
            ) > clamp_min(0.05 * sum without (grpc_service, grpc_type, grpc_code) (rate(grpc_server_handled_total{${etcd_selector}}[${range_1m}])), 0.5),
          ${end_with_node}
        for: 10m
        keep_firing_for: 1h
        labels:
          severity: warning
          etcd_problem: slowness
        annotations:
          summary: etcd member served client requests slowly.
          description: >-
            ${member}: at least {{ $value | printf "%.1f" }} {{ $labels.grpc_method }} requests per second took over 500ms.
            Do now: Search its log output for took too long, then follow "Mitigation" in the runbook EtcdClientRequestsSlow.
