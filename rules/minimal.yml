# Alerts for one etcd-probe-exporter and the members that it probes, with 15s scrapes. Critical alerts page, and warnings open a ticket.
# Alertmanager's routes group the alerts by their etcd_problem label.
# This file is written by hand. The thresholds of "etcd-probe-exporter rules --set" do not apply to it.
# Load and edit a copy outside the directory of "etcd-probe-exporter rules --output", because that command replaces the original.
# To change a disk threshold, replace it throughout its alert, and replace the bucket bound next to it with the first of etcd's that is not lower
# (0.032, 0.064, 0.128, ... 8.192). For example, to page for fsyncs of 1s, replace 0.5 with 1, and le="0.512" with le="1.024". In the page for
# backend commits, the bound is that of four times the threshold. The recording rules contain no thresholds.
#
# A slow disk lasts for days, with calm minutes in between. Its alerts therefore have a long keep_firing_for, so that they notify once.
# That field needs Prometheus 2.42+ or vmalert 1.92+. "etcd-probe-exporter rules --set keep_firing_for=0s" writes this file without it.
# vmalert also needs -remoteWrite.url, to store the recorded series.
#
# Load either this file or the full set (*.rules.yml), never both, because the alerts have the same names. The full set adds:
#   - the exporter's diagnosis and links in each alert
#   - a comparison between several exporters, so that one that is cut off from etcd does not page
#   - alerts for stalled reads and watches, certificates, database growth, disk space, backups, the peer network and slow writes
#   - alerts for the clients' own failing or slow requests
#   - alerts for a cluster without a leader, no remaining failure tolerance, and a stale or misconfigured exporter
#   - EtcdProbeWatchdog for a dead man's switch, and outage alerts that keep firing while the exporter restarts
groups:
  # These rules use etcd's own metrics, so Prometheus must scrape the members too. The measurements come first, and then the alerts.
  - name: etcd-minimal-members
    rules:
      # The p99 over five minutes. It is interpolated within buckets that double in size, so steady 17ms operations give a p99 of almost 32ms.
      - record: instance:etcd_wal_fsync_seconds:p99
        expr: |
          histogram_quantile(0.99, rate(etcd_disk_wal_fsync_duration_seconds_bucket[5m]))
      - record: instance:etcd_backend_commit_seconds:p99
        expr: |
          histogram_quantile(0.99, rate(etcd_disk_backend_commit_duration_seconds_bucket[5m]))

      # The mean over five minutes. The _sum and _count series are optional in all rules.
      - record: instance:etcd_wal_fsync_seconds:mean
        expr: |
          rate(etcd_disk_wal_fsync_duration_seconds_sum[5m])
            / rate(etcd_disk_wal_fsync_duration_seconds_count[5m])
      - record: instance:etcd_backend_commit_seconds:mean
        expr: |
          rate(etcd_disk_backend_commit_duration_seconds_sum[5m])
            / rate(etcd_disk_backend_commit_duration_seconds_count[5m])

      # The slowest recent operation took at least this long: the lower bound of its bucket, or the mean between the last two scrapes if that is
      # higher. The first irate() applies if the range holds only one scrape.
      # The range is shorter than the "for" duration of the page, so one hiccup does not page. It is longer than a minute, so a disk that is slow
      # every minute does. For commits, it is 75s, so that one minute of other I/O on the node does not page.
      - record: instance:etcd_wal_fsync_seconds:recent_max
        expr: |
          max without (le) (
            histogram_quantile(1,
              rate(etcd_disk_wal_fsync_duration_seconds_bucket[1m30s]) or irate(etcd_disk_wal_fsync_duration_seconds_bucket[5m])
            ) / 2
            or label_replace(
              irate(etcd_disk_wal_fsync_duration_seconds_sum[5m]) / irate(etcd_disk_wal_fsync_duration_seconds_count[5m]),
              "le", "mean", "", ""
            )
          )
      - record: instance:etcd_backend_commit_seconds:recent_max
        expr: |
          max without (le) (
            histogram_quantile(1,
              rate(etcd_disk_backend_commit_duration_seconds_bucket[1m15s]) or irate(etcd_disk_backend_commit_duration_seconds_bucket[5m])
            ) / 2
            or label_replace(
              irate(etcd_disk_backend_commit_duration_seconds_sum[5m]) / irate(etcd_disk_backend_commit_duration_seconds_count[5m]),
              "le", "mean", "", ""
            )
          )

      # The operations in two minutes that took longer than le seconds. A disk completes few operations while it stalls, so the p99 of a busy
      # member misses them. Prometheus extrapolates the number, so two operations give about 2.3.
      - record: instance_le:etcd_wal_fsyncs_above:increase2m
        expr: |
          120 * (
            rate(etcd_disk_wal_fsync_duration_seconds_bucket{le="+Inf"}[2m])
              - ignoring (le) group_right () rate(etcd_disk_wal_fsync_duration_seconds_bucket[2m])
          )
      - record: instance_le:etcd_backend_commits_above:increase2m
        expr: |
          120 * (
            rate(etcd_disk_backend_commit_duration_seconds_bucket{le="+Inf"}[2m])
              - ignoring (le) group_right () rate(etcd_disk_backend_commit_duration_seconds_bucket[2m])
          )

      # The same in an hour. The last line requires the same number of samples in every bucket, because a missing sample would look like stalls.
      - record: instance_le:etcd_wal_fsyncs_above:increase1h
        expr: |
          increase(etcd_disk_wal_fsync_duration_seconds_bucket{le="+Inf"}[1h])
            - ignoring (le) group_right () increase(etcd_disk_wal_fsync_duration_seconds_bucket[1h])
            and ignoring (le) stddev without (le) (count_over_time(etcd_disk_wal_fsync_duration_seconds_bucket[1h])) == 0

      # The fsyncs that took over 8.192s, the highest bucket bound, in 5 and in 15 minutes. Each is the lower of two counts.
      # The first is too high if a bucket lacks samples, as with remote write or relabeling. The second uses only the scrapes that have both buckets,
      # but is too high on VictoriaMetrics, which takes a new target's small total for an increase.
      # A recorded counter cannot replace the subquery: with evaluations a minute apart, it would miss stalls that the scrapes show.
      - record: instance:etcd_wal_fsyncs_above_8s:increase5m
        expr: |
          min without (le) (
            increase(etcd_disk_wal_fsync_duration_seconds_bucket{le="+Inf"}[5m])
              - ignoring (le) increase(etcd_disk_wal_fsync_duration_seconds_bucket{le="8.192"}[5m])
            or increase((
              etcd_disk_wal_fsync_duration_seconds_bucket{le="+Inf"}
                - ignoring (le) group_right () etcd_disk_wal_fsync_duration_seconds_bucket{le="8.192"}
                and ignoring (le) timestamp(etcd_disk_wal_fsync_duration_seconds_bucket{le="+Inf"})
                  == ignoring (le) timestamp(etcd_disk_wal_fsync_duration_seconds_bucket{le="8.192"})
            )[5m:5s])
          )
      - record: instance:etcd_wal_fsyncs_above_8s:increase15m
        expr: |
          min without (le) (
            increase(etcd_disk_wal_fsync_duration_seconds_bucket{le="+Inf"}[15m])
              - ignoring (le) increase(etcd_disk_wal_fsync_duration_seconds_bucket{le="8.192"}[15m])
            or increase((
              etcd_disk_wal_fsync_duration_seconds_bucket{le="+Inf"}
                - ignoring (le) group_right () etcd_disk_wal_fsync_duration_seconds_bucket{le="8.192"}
                and ignoring (le) timestamp(etcd_disk_wal_fsync_duration_seconds_bucket{le="+Inf"})
                  == ignoring (le) timestamp(etcd_disk_wal_fsync_duration_seconds_bucket{le="8.192"})
            )[15m:5s])
          )

      # Warns if the p99 is above the threshold. Because the p99 is interpolated, it must reach the next bucket bound, unless the mean is that high too.
      - alert: EtcdWalFsyncSlow
        expr: |
          instance:etcd_wal_fsync_seconds:p99 > 0.025
            and (instance:etcd_wal_fsync_seconds:p99 >= 0.032 or instance:etcd_wal_fsync_seconds:mean > 0.025)
        for: 10m
        keep_firing_for: 1h
        labels: { severity: warning, etcd_problem: slowness }
        annotations:
          summary: etcd member WAL fsync latency was high.
          description: >-
            Member {{ $labels.instance }}: p99 WAL fsync latency was about {{ $value | humanizeDuration }}, estimated from bucket bounds.
            Do now: Run etcd-probe-exporter check, which says whether a leadership transfer helps, then follow "Mitigation" in the runbook
            EtcdWalFsyncSlow. Do not move the leadership or any clients while another alert reports a split brain or inconsistent data.
          runbook_url: etcd-probe-exporter runbook EtcdWalFsyncSlow

      # Pages if the p99 is above the threshold, or three fsyncs in two minutes took longer than the next bucket bound. A recent fsync must have
      # reached the threshold too, which ends the condition soon after a single hiccup.
      - alert: EtcdWalFsyncSlow
        expr: |
          instance:etcd_wal_fsync_seconds:recent_max >= 0.5 and ignoring (le) (
            instance:etcd_wal_fsync_seconds:p99 > 0.5
              or instance_le:etcd_wal_fsyncs_above:increase2m{le="0.512"} > 2.4
          )
        for: 2m
        keep_firing_for: 30m
        labels: { severity: critical, etcd_problem: slowness }
        annotations:
          summary: etcd member WAL fsync latency was very high.
          description: >-
            Member {{ $labels.instance }}: the slowest WAL fsyncs took at least {{ $value | humanizeDuration }}.
            Do now: Run etcd-probe-exporter check, which says whether a leadership transfer helps, then follow "Mitigation" in the runbook
            EtcdWalFsyncSlow. Do not move the leadership or any clients while another alert reports a split brain or inconsistent data.
          runbook_url: etcd-probe-exporter runbook EtcdWalFsyncSlow

      # Warns at once after an fsync of over 8s. Kubernetes's controllers and Patroni give up their leases after 10s.
      - alert: EtcdWalFsyncStalled
        expr: |
          instance:etcd_wal_fsyncs_above_8s:increase5m >= 1
        keep_firing_for: 1h
        labels: { severity: warning, etcd_problem: slowness }
        annotations:
          summary: etcd member WAL fsync stalled for long enough that clients can lose their leases.
          description: >-
            Member {{ $labels.instance }}: a WAL fsync stalled for over 8s. Clients may have lost their leases.
            Do now: Check the kernel log and the storage of its node, then follow "Mitigation" in the runbook EtcdWalFsyncStalled.
          runbook_url: etcd-probe-exporter runbook EtcdWalFsyncStalled

      # Pages for the third such fsync in 15m.
      - alert: EtcdWalFsyncStalled
        expr: |
          instance:etcd_wal_fsyncs_above_8s:increase15m >= 3
        keep_firing_for: 30m
        labels: { severity: critical, etcd_problem: slowness }
        annotations:
          summary: etcd member WAL fsync kept stalling for long enough that clients can lose their leases.
          description: >-
            Member {{ $labels.instance }}: {{ $value | printf "%.0f" }} WAL fsyncs stalled for over 8s within 15 minutes.
            Clients may have lost their leases.
            Do now: Check the kernel log and the storage of its node, then follow "Mitigation" in the runbook EtcdWalFsyncStalled.
          runbook_url: etcd-probe-exporter runbook EtcdWalFsyncStalled

      # Warns for stalls that are too rare to page: 30 short ones or 3 long ones in an hour. A healthy cloud volume or a backup has fewer.
      - alert: EtcdWalFsyncStalled
        expr: |
          max without (le) (
            instance_le:etcd_wal_fsyncs_above:increase1h{le="1.024"} >= 30
              or instance_le:etcd_wal_fsyncs_above:increase1h{le="4.096"} >= 3
          )
        keep_firing_for: 1h
        labels: { severity: warning, etcd_problem: slowness, stalls: recurring } # The label keeps this alert apart from the other warning of the same name.
        annotations:
          summary: etcd member WAL fsync stalled repeatedly.
          description: >-
            Member {{ $labels.instance }}: at least {{ $value | printf "%.0f" }} WAL fsyncs stalled within an hour.
            Do now: Check the kernel log and the storage of its node, then follow "Mitigation" in the runbook EtcdWalFsyncStalled.
          runbook_url: etcd-probe-exporter runbook EtcdWalFsyncStalled

      # The warning of EtcdWalFsyncSlow, for backend commits.
      - alert: EtcdBackendCommitSlow
        expr: |
          instance:etcd_backend_commit_seconds:p99 > 0.025
            and (instance:etcd_backend_commit_seconds:p99 >= 0.032 or instance:etcd_backend_commit_seconds:mean > 0.025)
        for: 10m
        keep_firing_for: 1h
        labels: { severity: warning, etcd_problem: slowness }
        annotations:
          summary: etcd member backend commit latency was high.
          description: >-
            Member {{ $labels.instance }}: p99 backend commit latency was about {{ $value | humanizeDuration }}, estimated from bucket bounds.
            Do now: Run etcd-probe-exporter check, which says whether a leadership transfer helps, then follow "Mitigation" in the runbook
            EtcdWalFsyncSlow. Do not move the leadership or any clients while another alert reports a split brain or inconsistent data.
          runbook_url: etcd-probe-exporter runbook EtcdBackendCommitSlow

      # The page of EtcdWalFsyncSlow, for backend commits. The three slow commits must take four times the threshold, because a commit makes two
      # fdatasync calls, and compactions prolong single commits.
      - alert: EtcdBackendCommitSlow
        expr: |
          instance:etcd_backend_commit_seconds:recent_max >= 0.25 and ignoring (le) (
            instance:etcd_backend_commit_seconds:p99 > 0.25
              or instance_le:etcd_backend_commits_above:increase2m{le="1.024"} > 2.4
          )
        for: 2m
        keep_firing_for: 30m
        labels: { severity: critical, etcd_problem: slowness }
        annotations:
          summary: etcd member backend commit latency was very high.
          description: >-
            Member {{ $labels.instance }}: the slowest backend commits took at least {{ $value | humanizeDuration }}.
            Do now: Run etcd-probe-exporter check, which says whether a leadership transfer helps, then follow "Mitigation" in the runbook
            EtcdWalFsyncSlow. Do not move the leadership or any clients while another alert reports a split brain or inconsistent data.
          runbook_url: etcd-probe-exporter runbook EtcdBackendCommitSlow

      # A hung fsync adds no sample to the histogram. This member has a leader, but completes no fsync while another member commits.
      # If one job scrapes several clusters, their targets need a cluster or etcd_cluster label. Otherwise, an idle cluster pages.
      # If the exporter finds that no entries reach the member, as with a wrong MTU, EtcdEndpointWriteStalled fires instead.
      - alert: EtcdDiskStalled
        expr: |
          delta(etcd_server_proposals_committed_total[2m]) <= 0
            and ignoring (le) increase(etcd_disk_wal_fsync_duration_seconds_bucket{le="+Inf"}[2m]) == 0
            and min_over_time(etcd_server_has_leader[2m]) == 1
            and on (job, cluster, etcd_cluster) delta(etcd_server_proposals_committed_total[2m]) > 0
            unless on (etcd_cluster, etcd_endpoint) last_over_time(etcd_probe_endpoint_cause_info{cause="entries_lost"}[2m])
        for: 30s
        labels: { severity: critical, etcd_problem: member, source: member } # promtool rejects two rules in a file with the same name and labels.
        annotations:
          summary: etcd member disk is stalled.
          description: >-
            Member {{ $labels.instance }} has completed no WAL fsync for 2 minutes.
            Do now: Check the disk and the kernel log of its node, then follow "Mitigation" in the runbook EtcdDiskStalled.
          runbook_url: etcd-probe-exporter runbook EtcdDiskStalled

  # Whether the rules above have data. Delete this group if you cannot scrape etcd.
  - name: etcd-minimal-scrapes
    rules:
      # The members that respond to an exporter's reads, and so should be scraped. Proxies and kine have no member_info.
      # The targets of a site's own etcd job match no cluster, so a member is left out if the etcd_server_id of such a target names it.
      - record: etcd_cluster:etcd_members_to_scrape:count
        expr: |
          max by (etcd_cluster) (count by (job, instance, etcd_cluster) (group by (job, instance, etcd_cluster, member_id) (
            etcd_probe_member_info and on (job, instance, etcd_cluster, etcd_endpoint) etcd_probe_success{operation="get"} == 1
              unless on (member_id) label_replace(
                etcd_server_id and ignoring (le, server_id) (
                  etcd_disk_wal_fsync_duration_seconds_bucket{le="+Inf"} and etcd_disk_backend_commit_duration_seconds_bucket{le="+Inf"}
                ) unless on (etcd_cluster) last_over_time(etcd_probe_endpoint_configured[10m]),
                "member_id", "$1", "server_id", "(.+)"
              )
          )))

      # The targets of each probed cluster that have both histograms.
      - record: etcd_cluster:etcd_members_scraped:count
        expr: |
          count by (etcd_cluster) (
            etcd_disk_wal_fsync_duration_seconds_bucket{le="+Inf"} and etcd_disk_backend_commit_duration_seconds_bucket{le="+Inf"}
              and on (etcd_cluster) etcd_probe_member_info
          ) or 0 * group by (etcd_cluster) (etcd_probe_member_info)

      # Present for every probed cluster while some target has neither etcd_server_id nor a probed cluster's name. It could be any cluster's member.
      - record: etcd_cluster:etcd_unidentified_target:info
        expr: |
          group by (etcd_cluster) (etcd_probe_member_info) and on () (
            etcd_disk_wal_fsync_duration_seconds_bucket{le="+Inf"} and etcd_disk_backend_commit_duration_seconds_bucket{le="+Inf"}
              unless ignoring (le, server_id) etcd_server_id
              unless on (etcd_cluster) last_over_time(etcd_probe_endpoint_configured[10m])
          )

      # Warns if a member that works is not scraped.
      - alert: EtcdDiskMetricsMissing
        expr: |
          etcd_cluster:etcd_members_to_scrape:count > etcd_cluster:etcd_members_scraped:count
            unless etcd_cluster:etcd_unidentified_target:info
            and on (etcd_cluster) etcd_probe_member_info
        for: 10m
        labels: { severity: warning, etcd_problem: EtcdDiskMetricsMissing }
        annotations:
          summary: The disk alerts of an etcd cluster have no data.
          description: >-
            Cluster {{ $labels.etcd_cluster }}: Prometheus lacks a member's WAL fsync or backend commit histogram.
            Do now: Check that Prometheus scrapes every member, as in "Mitigation" in the runbook EtcdDiskMetricsMissing.
          runbook_url: etcd-probe-exporter runbook EtcdDiskMetricsMissing

  # These rules use the exporter's probes.
  - name: etcd-minimal-probes
    rules:
      # No endpoint has acknowledged a write for one probe interval plus the timeout. Or no endpoint accepts a new client, as when the
      # server certificates have expired and only the exporter's old connections still work.
      - alert: EtcdClusterWritesFailing
        expr: |
          max by (etcd_cluster) (etcd_probe_cluster_writable) == 0
            or max by (etcd_cluster) (etcd_probe_endpoint_state{state!~"unreachable|tls_error"}) == 0
        for: 30s
        labels: { severity: critical, etcd_problem: outage }
        annotations:
          summary: etcd cluster writes are failing on all endpoints.
          description: >-
            Cluster {{ $labels.etcd_cluster }}: writes or new connections fail on all endpoints.
            Do now: Run etcd-probe-exporter check, and follow its first step. If that does not help, see "Mitigation" in the alert's runbook.
            If a page about data is open, follow it first.
          runbook_url: etcd-probe-exporter runbook EtcdClusterWritesFailing

      # Writes keep failing in outages that are each too short for the rule above, as when a single member keeps crashing. The last hour used
      # a 0.1% error budget 14.4 times too fast. The 90s range is shorter than the "for" duration, so one restart does not page.
      # With several exporters, the writes of all must fail. The comparison with 3600 times the current pace makes a page need as many failures
      # in the exporter's first hour as later. The alert does not begin during an outage's alert, which has already paged. Afterward, the 90s
      # range keeps it from firing unless writes fail again.
      - alert: EtcdWriteErrorBudgetBurn
        expr: |
          sum by (etcd_cluster) (increase(etcd_probe_cluster_failures_total{operation="put"}[1h]))
            / sum by (etcd_cluster) (increase(etcd_probe_cluster_attempts_total{operation="put"}[1h])) > 14.4 * 0.001
            and sum by (etcd_cluster) (increase(etcd_probe_cluster_failures_total{operation="put"}[5m])) >= 3
            and min by (etcd_cluster) (sum without (reason) (increase(etcd_probe_cluster_failures_total{operation="put"}[90s]))) > 0
            and sum by (etcd_cluster) (increase(etcd_probe_cluster_failures_total{operation="put"}[1h])) > 14.4 * 0.001 * 3600 * max by (etcd_cluster) (
              deriv(etcd_probe_cluster_attempts_total{operation="put"}[5m]) unless resets(etcd_probe_cluster_attempts_total{operation="put"}[5m]) > 0
                or rate(etcd_probe_cluster_attempts_total{operation="put"}[5m]))
            unless on (etcd_cluster) (ALERTS{alertstate="firing",etcd_problem="outage"}
              unless on (etcd_cluster) ALERTS{alertstate="firing",etcd_problem="budget"})
        for: 2m
        labels: { severity: critical, etcd_problem: budget }
        annotations:
          summary: etcd cluster writes keep failing.
          description: >-
            Cluster {{ $labels.etcd_cluster }}: {{ $value | humanizePercentage }} of writes failed on all endpoints in the last hour.
            Do now: Run etcd-probe-exporter report --since 6h, then follow "Mitigation" in the runbook EtcdWriteErrorBudgetBurn.
          runbook_url: etcd-probe-exporter runbook EtcdWriteErrorBudgetBurn

      # Warns after an outage that was too short to page, such as a file system that was frozen for a backup. A put of the cluster probe timed
      # out, and so did either a put through every endpoint or a second one of the cluster probe. The puts are spread over the probe interval,
      # so that takes about ten seconds, which is longer than an election. With several exporters, all must have seen it.
      # The subquery checks that every 15s, so that no outage falls between two evaluations that are a minute apart.
      # The offset gives the alerts in the last line a minute to report the same event. The warning for recurring stalls does not count,
      # because one follower can keep it firing for days.
      - alert: EtcdClusterWritesTimedOut
        expr: |
          max_over_time((
            min by (etcd_cluster) (rate(etcd_probe_cluster_failures_total{operation="put",reason="timeout"}[1m] offset 1m)) > 0
              and (min by (etcd_cluster) (rate(etcd_probe_failures_total{operation="put",reason="timeout"}[1m] offset 1m)) > 0
                or min by (etcd_cluster) (etcd_probe_cluster_failures_total{operation="put",reason="timeout"} offset 1m
                  - etcd_probe_cluster_failures_total{operation="put",reason="timeout"} offset 2m) >= 2)
          )[75s:15s])
            unless on (etcd_cluster) count_over_time(
              ALERTS{alertstate="firing",alertname=~"EtcdCluster.+Failing|EtcdQuorumLost|EtcdDiskStalled|EtcdWalFsyncStalled",stalls=""}[5m])
        keep_firing_for: 1h
        labels: { severity: warning, etcd_problem: slowness }
        annotations:
          summary: etcd cluster writes timed out on all endpoints.
          description: >-
            Cluster {{ $labels.etcd_cluster }}: writes timed out on all endpoints for about ten seconds or longer. Clients may have lost their leases.
            Do now: Run etcd-probe-exporter report --since 6h, then follow "Mitigation" in the runbook EtcdClusterWritesTimedOut.
          runbook_url: etcd-probe-exporter runbook EtcdClusterWritesTimedOut

      # The latest linearizable read failed on all endpoints. This also fires if the exporter's own user is denied.
      - alert: EtcdClusterReadsFailing
        expr: max by (etcd_cluster) (etcd_probe_cluster_success{operation="get"}) == 0
        for: 30s
        labels: { severity: critical, etcd_problem: outage }
        annotations:
          summary: etcd cluster linearizable reads are failing on all endpoints.
          description: >-
            Cluster {{ $labels.etcd_cluster }}: linearizable reads fail on all endpoints.
            Do now: Run etcd-probe-exporter check, and follow its first step. If that does not help, see "Mitigation" in the alert's runbook.
            If a page about data is open, follow it first.
          runbook_url: etcd-probe-exporter runbook EtcdClusterReadsFailing

      # The failure tolerance is the number of members that can still fail. It is negative without a quorum.
      - alert: EtcdQuorumLost
        expr: max by (etcd_cluster) (etcd_probe_cluster_failure_tolerance) < 0
        for: 30s
        labels: { severity: critical, etcd_problem: outage }
        annotations:
          summary: etcd cluster has lost quorum.
          description: >-
            Cluster {{ $labels.etcd_cluster }} has too few voting members for quorum.
            Do now: Run etcd-probe-exporter check to find the unavailable members, then follow "Mitigation" in the runbook EtcdQuorumLost. Do not
            delete any data directory. If a page about data is open, follow it first.
          runbook_url: etcd-probe-exporter runbook EtcdQuorumLost

      # Puts through a member time out, and its WAL is blocked. The cluster must be writable, because a member also stops writing its WAL
      # if nothing is committed.
      - alert: EtcdDiskStalled
        expr: |
          max by (etcd_cluster, etcd_endpoint) (etcd_probe_endpoint_write_stall_seconds{kind="disk"}) > 0
            and on (etcd_cluster) etcd_probe_cluster_writable == 1
        for: 20s
        labels: { severity: critical, etcd_problem: member }
        annotations:
          summary: etcd member disk is stalled.
          description: >-
            Endpoint {{ $labels.etcd_endpoint }}: a WAL write is blocked, and writes time out.
            Do now: Check the disk and the kernel log of its node, then follow "Mitigation" in the runbook EtcdDiskStalled.
          runbook_url: etcd-probe-exporter runbook EtcdDiskStalled

      # Puts through a reachable member time out, or keep stalling. A member that is defragmenting does not count.
      - alert: EtcdEndpointWriteStalled
        expr: max by (etcd_cluster, etcd_endpoint) (etcd_probe_endpoint_write_stall_seconds{kind=~"disk|apply|other|recurring"}) > 0
        for: 1m
        labels: { severity: critical, etcd_problem: member }
        annotations:
          summary: Writes through an etcd endpoint are stalled.
          description: >-
            Endpoint {{ $labels.etcd_endpoint }} is reachable, but writes through it stall.
            Do now: Check the disk and the peer network of its node, then follow "Diagnosis" in the runbook EtcdEndpointWriteStalled.
          runbook_url: etcd-probe-exporter runbook EtcdEndpointWriteStalled

      # A voting member has no leader and fails linearizable reads, while the cluster serves them. A learner has another state.
      - alert: EtcdEndpointNoLeader
        expr: |
          max by (etcd_cluster, etcd_endpoint) (etcd_probe_endpoint_state{state="no_leader"}) == 1
            and on (etcd_cluster, etcd_endpoint) etcd_probe_success{operation="get"} == 0
            and on (etcd_cluster) etcd_probe_cluster_success{operation="get"} == 1
            unless on (etcd_cluster, etcd_endpoint) etcd_probe_endpoint_cause_info{cause="removed"}
        for: 1m
        labels: { severity: critical, etcd_problem: member }
        annotations:
          summary: etcd member accepts clients but has no leader.
          description: >-
            Endpoint {{ $labels.etcd_endpoint }} has no leader. Requests through it fail, while the rest of the cluster works.
            Do now: Read its log output for peer connection errors, then follow "Mitigation" in the runbook EtcdEndpointNoLeader.
          runbook_url: etcd-probe-exporter runbook EtcdEndpointNoLeader

      # Lease keep-alives through a member fail, although writes succeed.
      - alert: EtcdLeaseFailing
        expr: max by (etcd_cluster, etcd_endpoint) (etcd_probe_endpoint_lease_info{trouble="not_renewed"}) == 1
        for: 2m
        labels: { severity: critical, etcd_problem: member }
        annotations:
          summary: Lease renewals through an etcd endpoint are failing.
          description: >-
            Endpoint {{ $labels.etcd_endpoint }}: lease renewals fail.
            Do now: Run etcd-probe-exporter check, then follow "Mitigation" in the runbook EtcdLeaseFailing.
          runbook_url: etcd-probe-exporter runbook EtcdLeaseFailing

      # 1 if an endpoint's JSON gateway has worked in the last day. A restarted exporter has forgotten that.
      # It says nothing about another endpoint, which may be a load balancer that forwards only gRPC.
      - record: etcd_endpoint:etcd_probe_json_gateway:worked
        expr: max by (etcd_cluster, etcd_endpoint) (max_over_time(etcd_probe_json_gateway_success[1d]))

      # A JSON gateway that is expected to work fails, and none works. A rejected common name depends on the exporter's own certificate.
      # The ALERTS operand keeps the page firing while the exporter restarts or is down, and for ten minutes after the cluster's removal.
      - alert: EtcdJsonGatewayFailing
        expr: |
          group by (etcd_cluster) (
            etcd_probe_json_gateway_failure_info{expected="configured"}
              or etcd_probe_json_gateway_failure_info{expected="observed",reason!="common_name"}
              or etcd_probe_json_gateway_failure_info{expected=~"unknown|no",reason!="common_name"}
                and on (etcd_cluster, etcd_endpoint) etcd_endpoint:etcd_probe_json_gateway:worked == 1
              or ALERTS{alertname="EtcdJsonGatewayFailing",alertstate="firing",etcd_problem="json_gateway"} and on (etcd_cluster) (
                last_over_time(etcd_probe_json_gateway_enabled[10m])
                  or last_over_time(etcd_probe_json_gateway_enabled[7d]) and on (job, instance) up == 0)
          ) unless on (etcd_cluster) (etcd_probe_json_gateway_success == 1 or max by (etcd_cluster) (etcd_probe_json_gateway_enabled) == 0)
        for: 30s
        labels: { severity: critical, etcd_problem: json_gateway }
        annotations:
          summary: etcd's JSON gateway works on no endpoint.
          description: >-
            Cluster {{ $labels.etcd_cluster }}: the JSON gateway works on no endpoint, so clients such as Patroni and APISIX cannot reach etcd.
            If no client needs it, set probe.json_gateway to false in the exporter, which ends this alert.
            Do now: Run etcd-probe-exporter check --probe.json-gateway=true, then follow "Mitigation" in the runbook EtcdJsonGatewayFailing.
          runbook_url: etcd-probe-exporter runbook EtcdJsonGatewayFailing

      # The same failure while another gateway works, or for a rejected common name until the exporter restarts.
      - alert: EtcdJsonGatewayFailing
        expr: |
          group by (etcd_cluster, etcd_endpoint, reason) (
            etcd_probe_json_gateway_failure_info{expected=~"configured|observed"}
              or etcd_probe_json_gateway_failure_info{expected=~"unknown|no",reason!="common_name"}
                and on (etcd_cluster, etcd_endpoint) etcd_endpoint:etcd_probe_json_gateway:worked == 1
          ) unless on (etcd_cluster) ALERTS{alertname="EtcdJsonGatewayFailing",alertstate="firing",etcd_problem="json_gateway"}
        for: 2m
        labels: { severity: warning, etcd_problem: EtcdJsonGatewayFailing }
        annotations:
          summary: etcd's JSON gateway is failing on an endpoint.
          description: >-
            Endpoint {{ $labels.etcd_endpoint }}: reads through the JSON gateway fail, while gRPC works.{{ if eq $labels.reason "common_name" }}
            etcd rejects the exporter's certificate for its common name. That depends on the caller's certificate, so other clients may be
            unaffected.{{ end }}
            Do now: Run etcd-probe-exporter check --probe.json-gateway=true, then follow "Mitigation" in the runbook EtcdJsonGatewayFailing.
          runbook_url: etcd-probe-exporter runbook EtcdJsonGatewayFailing

      # The exporter has conclusive evidence, such as two cluster IDs, so this pages at once.
      - alert: EtcdSplitBrain
        expr: max by (etcd_cluster) (etcd_probe_cluster_split_brain{state="confirmed"}) == 1
        labels: { severity: critical, etcd_problem: data }
        annotations:
          summary: etcd cluster has a confirmed split brain.
          description: >-
            Cluster {{ $labels.etcd_cluster }} has a split brain.
            Do now: Check that every configured endpoint belongs to the cluster. If they all do, stop all writing clients, and follow "Mitigation"
            in the runbook EtcdSplitBrain. Do not restart or remove any member yet.
          runbook_url: etcd-probe-exporter runbook EtcdSplitBrain

      # Pages at once, and for an hour, after a lost write or a stale read, for example.
      - alert: EtcdConsistencyViolation
        expr: sum by (etcd_cluster, kind) (rate(etcd_probe_consistency_violations_total[1h])) > 0
        labels: { severity: critical, etcd_problem: data }
        annotations:
          summary: etcd cluster violated a consistency guarantee.
          description: >-
            Cluster {{ $labels.etcd_cluster }} violated a consistency guarantee ({{ $labels.kind }}).
            Do now: Do not restart or defragment any member. Back up every member's data directory, then follow "Mitigation" in the runbook
            EtcdConsistencyViolation.
          runbook_url: etcd-probe-exporter runbook EtcdConsistencyViolation

      # Pages at once, and for an hour, if the whole cluster restarts at a lower revision: with the same ID, or empty with a new one.
      # An exporter that restarts with etcd cannot count that, so resets() finds it in the stored revisions. A reboot can rename its pod.
      # During a split brain, the revision alternates between the two sides.
      # On VictoriaMetrics, increase() would count an old rollback again after a gap in the scrapes.
      - alert: EtcdDataRolledBack
        expr: |
          max by (etcd_cluster) (rate(etcd_probe_cluster_rollbacks_total[1h])) > 0
            or max by (etcd_cluster) (resets((min without (pod) (
              etcd_probe_cluster_revision unless on (etcd_cluster) etcd_probe_cluster_split_brain{state="confirmed"} == 1
            ))[1h:15s])) > 0
        labels: { severity: critical, etcd_problem: data }
        annotations:
          summary: etcd cluster went back to an earlier revision.
          description: >-
            Cluster {{ $labels.etcd_cluster }} went back to an earlier revision in the last hour, and may have lost data.
            Do now: Check whether the cluster was restored on purpose. If not, stop its clients and check that each member's data volume is mounted.
            Do not delete data or start a member with old data. Then follow "Mitigation" in the runbook EtcdDataRolledBack.
          runbook_url: etcd-probe-exporter runbook EtcdDataRolledBack

      # The exporter stops its write probes at the same size, so that it never raises the alarm itself.
      - alert: EtcdDatabaseFillingUp
        expr: max by (etcd_cluster, etcd_endpoint) (etcd_probe_member_db_size_bytes / (etcd_probe_member_db_quota_bytes > 0)) > 0.95
        for: 1m
        labels: { severity: critical, etcd_problem: resources }
        annotations:
          summary: etcd database is at or near its quota.
          description: >-
            Endpoint {{ $labels.etcd_endpoint }}: the database is at {{ $value | humanizePercentage }} of its quota.
            Do now: Find what fills the database, then follow "Mitigation" in the runbook EtcdDatabaseFillingUp.
          runbook_url: etcd-probe-exporter runbook EtcdDatabaseFillingUp

      # A member's database has reached its quota. The state covers an exporter that may not call Status.
      # An alarm can fail liveness probes, and the range outlasts the 5m that a kubelet waits at most to restart a member.
      - alert: EtcdAlarmNoSpace
        expr: |
          max by (etcd_cluster) (
            max_over_time(etcd_probe_member_alarm{alarm="NOSPACE"}[6m]) or max_over_time(etcd_probe_endpoint_state{state="no_space"}[6m])
          ) == 1
        labels: { severity: critical, etcd_problem: outage }
        annotations:
          summary: etcd cluster has a NOSPACE alarm.
          description: >-
            Cluster {{ $labels.etcd_cluster }} rejects all writes.
            Do now: Run etcd-probe-exporter check, which says what frees the space, then follow "Mitigation" in the runbook EtcdAlarmNoSpace. If a
            page about data is open, follow it first.
          runbook_url: etcd-probe-exporter runbook EtcdAlarmNoSpace

      # etcd has found that the members' data differs.
      - alert: EtcdAlarmCorrupt
        expr: |
          max by (etcd_cluster) (
            max_over_time(etcd_probe_member_alarm{alarm="CORRUPT"}[6m]) or max_over_time(etcd_probe_endpoint_state{state="corrupt"}[6m])
          ) == 1
        labels: { severity: critical, etcd_problem: data }
        annotations:
          summary: etcd cluster has a CORRUPT alarm.
          description: >-
            Cluster {{ $labels.etcd_cluster }} rejects all writes.
            Do now: Do not restart or defragment any member. Back up every member's data directory, then follow "Mitigation" in the runbook
            EtcdAlarmCorrupt.
          runbook_url: etcd-probe-exporter runbook EtcdAlarmCorrupt

      # One member that is down only warns, because the cluster still serves requests. The range covers a member that keeps crashing.
      - alert: EtcdEndpointDown
        expr: |
          max by (etcd_cluster, etcd_endpoint) (
            max_over_time(etcd_probe_endpoint_state{state=~"defragmenting|unresponsive|unreachable|tls_error|unauthorized|no_leader|unknown"}[1m])
          ) == 1
        for: 5m
        labels: { severity: warning, etcd_problem: member }
        annotations:
          summary: etcd endpoint is unavailable.
          description: >-
            Endpoint {{ $labels.etcd_endpoint }} is unavailable.
            Do now: Run etcd-probe-exporter check, then follow "Mitigation" in the runbook EtcdEndpointDown.
          runbook_url: etcd-probe-exporter runbook EtcdEndpointDown

      # No alert on the probes covers a voting member that is not among the endpoints, and the failure tolerance is unknown.
      - alert: EtcdMemberListMismatch
        expr: max by (etcd_cluster, kind) (etcd_probe_cluster_member_mismatch{kind="not_probed"}) > 0
        for: 15m
        labels: { severity: warning, etcd_problem: EtcdMemberListMismatch }
        annotations:
          summary: Some voting etcd members are not probed.
          description: >-
            Cluster {{ $labels.etcd_cluster }}: the exporter does not probe {{ $value }} of the voting members, so they can fail unnoticed.
            Do now: Add each member's own address to the exporter's endpoints, or turn on --discover. The status page names the members.
          runbook_url: etcd-probe-exporter runbook EtcdMemberListMismatch

      # The time of the exporter's last scrape, for the next alert.
      - record: instance:etcd_probe_scrape:timestamp
        expr: max by (job, instance) (timestamp(etcd_probe_exporter_build_info))

      # Every scrape of the exporter's job fails, so no probe alert can fire. The second line finds that job, which must have no other targets.
      # The other lines apply once the exporter's target has vanished. Removing a job leaves no staleness markers, so the target also counts as
      # gone when its last scrape is 150s old, or when the time of its last scrape changed frequently and has stopped changing.
      - alert: EtcdClusterNotMonitored
        expr: |
          max by (job) (up) == 0
            and on (job) last_over_time(etcd_probe_exporter_build_info[7d])
            or group by (job) (last_over_time(etcd_probe_exporter_build_info[7d])) unless on () (
              timestamp(etcd_probe_exporter_build_info) > time() - 150
                unless on (job, instance) (changes(instance:etcd_probe_scrape:timestamp[45s]) == 0
                  and changes(instance:etcd_probe_scrape:timestamp[1m] offset 150s) >= 2))
        for: 3m
        labels: { severity: critical, etcd_problem: outage }
        annotations:
          summary: etcd cluster is no longer monitored and may be down.
          description: >-
            The scrapes of job {{ $labels.job }} fail, or its target has vanished.
            Do now: Check etcd first, with etcd-probe-exporter check or etcdctl endpoint health from another host. Then follow "Mitigation" in the
            runbook EtcdClusterNotMonitored.
          runbook_url: etcd-probe-exporter runbook EtcdClusterNotMonitored

      # One exporter's scrapes fail, or the last scrape target has disappeared.
      - alert: EtcdProbeExporterDown
        expr: |
          up == 0 and on (job, instance) last_over_time(etcd_probe_exporter_build_info[7d])
            or on () absent(etcd_probe_exporter_build_info)
        for: 5m
        labels: { severity: warning, etcd_problem: EtcdProbeExporterDown }
        annotations:
          summary: etcd-probe-exporter is down.
          description: >-
            Prometheus has no metrics from etcd-probe-exporter{{ with $labels.instance }} at {{ . }}{{ end }}.
            Do now: Read the exporter's log output, then follow "Mitigation" in the runbook EtcdProbeExporterDown.
          runbook_url: etcd-probe-exporter runbook EtcdProbeExporterDown

      # Every election increases the term. A rolling restart causes up to one per member, so add 1 for each member above three.
      # The 4m range is shorter than the "for" duration, so a single burst does not fire.
      - alert: EtcdFrequentLeaderChanges
        expr: |
          max_over_time(etcd_probe_cluster_raft_term[15m]) - min_over_time(etcd_probe_cluster_raft_term[15m]) > 3.5
            and max_over_time(etcd_probe_cluster_raft_term[4m]) > min_over_time(etcd_probe_cluster_raft_term[4m])
        for: 5m
        keep_firing_for: 1h
        labels: { severity: warning, etcd_problem: slowness }
        annotations:
          summary: etcd cluster had frequent leader changes.
          description: >-
            Cluster {{ $labels.etcd_cluster }} had {{ $value | printf "%.0f" }} elections within 15 minutes.
            Do now: Run etcd-probe-exporter check, then follow "Mitigation" in the runbook EtcdFrequentLeaderChanges.
          runbook_url: etcd-probe-exporter runbook EtcdFrequentLeaderChanges
