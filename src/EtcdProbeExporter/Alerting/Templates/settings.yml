# Rule settings, which users override with --set KEY=VALUE or in the --values file. The first key of each entry is the value's type, followed by
# its default. "limits" is the allowed range, and "below" names a setting that this one must be lower than. A default with "grows_with" is given
# for an election_timeout of 1s and scales with it. One with "shrinks_with" scales only with a shorter timeout. A setting with "twice" defaults
# to twice that other setting.

scrape_interval:
  duration: 15s
  limits: 1s to 2m
  help: Prometheus scrape interval. Range selectors cover at least four scrapes, and a nonzero "for" duration spans more than one.

keep_firing_for:
  duration: 2m
  limits: at most 1h
  help: How long an alert keeps firing after its condition clears, so that an exporter restart does not resolve it. Alerts about slowness keep firing for at least 30m, and their warnings for 1h. 0s disables this for all alerts.

election_timeout:
  duration: 1s
  limits: 100ms to 50s
  help: The value of etcd's --election-timeout. Defaults that relate to leader elections scale with it.

probe_selector:
  matchers: ''
  help: Label matchers added to every selector for the exporter's metrics.

etcd_selector:
  matchers: ''
  help: Label matchers added to every selector for etcd's own metrics.

cluster_labels:
  cluster_labels: etcd_cluster
  help: Labels that identify a cluster. Must include etcd_cluster.

required_clusters:
  names: ''
  help: Comma-separated names of the clusters for which EtcdClusterNotMonitored pages even if their exporter's target was removed. The Helm chart adds its own.

object_labels:
  object_labels: ''
  help: Labels for the PrometheusRule object. kube-prometheus-stack selects only objects with release=NAME.

runbook_url:
  runbook_url: ''
  help: Runbook URL, with {name} in place of the alert name. If empty, alerts link to the exporter's runbook pages at its scrape address.

dashboard_url:
  url: ''
  help: Grafana base URL for dashboard links. If empty, alerts link to the exporter's status page.

labels.NAME:
  label: ''
  help: Custom label added to every alert, such as labels.env=prod. The value cannot be a template.

severity.critical:
  word: critical
  help: Value of the severity label for critical alerts.

severity.warning:
  word: warning
  help: Value of the severity label for warning alerts.

severity.info:
  word: info
  help: Value of the severity label for info alerts.

severity.none:
  word: none
  help: Value of the severity label for alerts with severity none, such as EtcdProbeWatchdog.

EtcdEndpointWriteStalled.in_flight:
  duration: 3s
  limits: 500ms to 2m30s
  grows_with: election_timeout
  help: How long a write may be in flight before it counts as stalled. The default is three election timeouts.

EtcdProbeSlowWrites.slow:
  edge: 100ms
  help: Latency above which a write counts as slow, excluding network RTT.

EtcdProbeSlowWrites.ticket:
  share: 5%
  limits: 0.1% to 99%
  help: Fraction of slow writes that triggers the alert when exceeded for ten minutes.

EtcdWriteErrorBudgetBurn.allowed:
  share: 0.1%
  limits: 0.001% to 5%
  help: Monthly error budget, as the fraction of writes that may fail.

EtcdWriteErrorBudgetBurn.page:
  number: 14.4
  limits: 1 to 1000
  help: Burn rate over both 1h and 5m that triggers the critical alert.

EtcdWriteErrorBudgetBurn.page_at_least:
  number: 3
  limits: at least 1
  help: Minimum number of failed writes in 5m for the critical alert.

EtcdWriteErrorBudgetBurn.ticket:
  number: 6
  limits: 1 to 1000
  below: EtcdWriteErrorBudgetBurn.page
  help: Burn rate over both 6h and 30m that triggers the warning.

EtcdWriteErrorBudgetBurn.ticket_at_least:
  number: 5
  limits: at least 1
  help: Minimum number of failed writes in 30m for the warning.

EtcdWriteLatencyBudgetBurn.slow:
  edge: 500ms
  help: Latency above which a cluster probe write counts as slow, excluding network RTT.

EtcdWriteLatencyBudgetBurn.allowed:
  share: 0.1%
  limits: 0.001% to 50%
  help: Monthly latency budget, as the fraction of writes that may be slow.

EtcdWriteLatencyBudgetBurn.page:
  number: 14.4
  limits: 1 to 1000
  help: Burn rate over both 1h and 5m that triggers the critical alert.

EtcdWriteLatencyBudgetBurn.page_at_least:
  number: 3
  limits: at least 1
  help: Minimum number of slow writes in 5m for the critical alert.

EtcdWriteLatencyBudgetBurn.ticket:
  number: 6
  limits: 1 to 1000
  below: EtcdWriteLatencyBudgetBurn.page
  help: Burn rate over both 6h and 30m that triggers the warning.

EtcdWriteLatencyBudgetBurn.ticket_at_least:
  number: 4
  limits: at least 1
  help: Minimum number of slow writes in 30m for the warning.

EtcdFrequentLeaderChanges.more_than:
  number: 3.5
  limits: at least 0.5
  help: Maximum number of elections in 15m for up to three voting members. Each further member adds one, to allow for a rolling restart.

EtcdLearnerLagging.more_than:
  number: 5000
  limits: at least 1
  help: Maximum number of entries that a learner may lag behind.

EtcdDatabaseFillingUp.page:
  share: 95%
  limits: 5% to 99%
  help: Database size, as a fraction of the quota, that triggers the critical alert. The write probes stop at 95%, so a higher value leaves a gap in which nothing pages.

EtcdDatabaseFillingUp.within:
  duration: 4h
  limits: 30m to 30d
  help: Warn if the database will reach its quota within this time at its current growth rate.

EtcdDatabaseGrowing.within:
  duration: 1w
  limits: 1d to 90d
  help: Warn if the in-use size will reach the quota within this time at the last week's growth rate.

EtcdDiskSpaceLow.page:
  share: 5%
  limits: 0.1% to 90%
  below: EtcdDiskSpaceLow.ticket
  help: Free fraction of the space or inodes on etcd's file system below which the critical alert fires.

EtcdDiskSpaceLow.page_bytes:
  number: 128000000
  limits: at least 0
  help: Free bytes below which the critical alert fires, regardless of the fraction. The default is two WAL segments.

EtcdDiskSpaceLow.ticket:
  share: 10%
  limits: 0.1% to 99%
  help: Free fraction of the space or inodes on etcd's file system below which the warning fires.

EtcdDiskSpaceLow.ticket_bytes:
  number: 256000000
  limits: at least 0
  help: Free bytes below which the warning fires, regardless of the fraction.

EtcdCertificateExpiring.page:
  duration: 1d
  limits: 1m to 30d
  help: Time until certificate expiry below which the critical alert fires.

EtcdCertificateExpiring.page_share:
  share: 10%
  limits: 0.1% to 100%
  help: The critical alert also requires that less than this fraction of the certificate's lifetime remains.

EtcdCertificateExpiring.ticket:
  duration: 30d
  limits: at least 1h
  help: Time until certificate expiry below which the warning fires.

EtcdCertificateExpiring.ticket_share:
  share: 33.3%
  limits: 0.1% to 100%
  help: The warning also requires that less than this fraction of the certificate's lifetime remains.

EtcdBackupOld.older_than:
  duration: 1d2h
  limits: 5m to 366d
  help: Maximum age of the newest backup. The default allows a daily backup to be two hours late.

EtcdBackupSmall.less_than:
  share: 50%
  limits: 1% to 99%
  help: Minimum size of the newest backup, as a fraction of the usual size.

EtcdWalFsyncSlow.ticket:
  duration: 25ms
  limits: 1ms to 8s
  below: EtcdWalFsyncSlow.page
  help: p99 WAL fsync latency that triggers the warning. etcd recommends less than 10ms.

EtcdWalFsyncSlow.page:
  duration: 500ms
  limits: 1ms to 8s
  shrinks_with: election_timeout
  help: WAL fsync latency that triggers the critical alert, as the p99 or in stalls that keep returning. The default is half the election timeout, but at most 500ms, because a slow disk delays clients even if it causes no election.

EtcdWalFsyncStalled.longer_than:
  duration: 1s
  limits: 1ms to 8s
  twice: EtcdWalFsyncSlow.page
  help: Length from which a WAL fsync counts as a stall, rounded up to a bucket bound. 30 stalls in an hour trigger the warning. The default is twice EtcdWalFsyncSlow.page.

EtcdBackendCommitSlow.ticket:
  duration: 25ms
  limits: 1ms to 8s
  below: EtcdBackendCommitSlow.page
  help: p99 backend commit latency that triggers the warning. etcd recommends less than 25ms.

EtcdBackendCommitSlow.page:
  duration: 250ms
  limits: 1ms to 8s
  grows_with: election_timeout
  help: p99 backend commit latency that triggers the critical alert. So do stalls of four times that length that keep returning. The default is a quarter of the election timeout.

EtcdHeartbeatsLate.more_than:
  number: 3
  limits: at least 0
  help: Maximum number of late heartbeats in 15m.

EtcdPeerNetworkSlow.ticket:
  duration: 150ms
  limits: 1ms to 3s
  grows_with: election_timeout
  help: Round-trip time between two members, without connection setup, that triggers the warning. The default is 15% of the election timeout.

EtcdWatchersSlow.more_than:
  number: 0
  limits: at least 0
  help: Maximum number of slow watchers.

EtcdWatchersSlow.pending_events:
  number: 10000
  limits: at least 1
  help: Maximum number of events waiting to be sent to watchers.

EtcdOpenFilesHigh.ticket:
  share: 80%
  limits: 1% to 99%
  help: Open file descriptors that trigger the warning, as a fraction of the member's limit minus the 150 that etcd reserves.

EtcdDatabaseQuotaLow.ticket:
  share: 80%
  limits: 1% to 99%
  below: EtcdDatabaseFillingUp.page
  help: Database size, as a fraction of the quota, that triggers the warning.

EtcdDatabaseFragmented.ticket:
  share: 25%
  limits: 0.1% to 90%
  help: Warn if less than this fraction of the database file is in use.

EtcdDatabaseFragmented.at_least:
  number: 100000000
  limits: at least 0
  help: Minimum database file size in bytes. Smaller files are ignored.
