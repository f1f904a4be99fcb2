# Cases for minimal.yml that no recording covers.
rule_files: [../../minimal.yml]
evaluation_interval: 15s
tests:
  - name: 'EtcdDiskStalled fires for a hung member, and not for an idle cluster in the same job'
    interval: 15s
    input_series:
      - { series: 'etcd_server_proposals_committed_total{job="etcd",cluster="busy",instance="a"}', values: '0+9x20' }
      - { series: 'etcd_disk_wal_fsync_duration_seconds_bucket{job="etcd",cluster="busy",instance="a",le="+Inf"}', values: '0+9x20' }
      - { series: 'etcd_server_has_leader{job="etcd",cluster="busy",instance="a"}', values: '1x20' }
      - { series: 'etcd_server_proposals_committed_total{job="etcd",cluster="busy",instance="b"}', values: '5x20' }
      - { series: 'etcd_disk_wal_fsync_duration_seconds_bucket{job="etcd",cluster="busy",instance="b",le="+Inf"}', values: '5x20' }
      - { series: 'etcd_server_has_leader{job="etcd",cluster="busy",instance="b"}', values: '1x20' }
      - { series: 'etcd_server_proposals_committed_total{job="etcd",cluster="idle",instance="c"}', values: '5x20' }
      - { series: 'etcd_disk_wal_fsync_duration_seconds_bucket{job="etcd",cluster="idle",instance="c",le="+Inf"}', values: '5x20' }
      - { series: 'etcd_server_has_leader{job="etcd",cluster="idle",instance="c"}', values: '1x20' }
    promql_expr_test:
      - eval_time: 4m
        expr: 'count by (instance) (ALERTS{alertname=~"EtcdDiskStalled",alertstate="firing"})'
        exp_samples:
          - { labels: '{instance="b"}', value: 1 }
  - name: 'EtcdDiskStalled does not fire for a member that receives no entries'
    interval: 15s
    input_series:
      - { series: 'etcd_server_proposals_committed_total{etcd_cluster="prod",etcd_endpoint="healthy"}', values: '0+9x20' }
      - { series: 'etcd_disk_wal_fsync_duration_seconds_bucket{etcd_cluster="prod",etcd_endpoint="healthy",le="+Inf"}', values: '0+9x20' }
      - { series: 'etcd_server_has_leader{etcd_cluster="prod",etcd_endpoint="healthy"}', values: '1x20' }
      - { series: 'etcd_server_proposals_committed_total{etcd_cluster="prod",etcd_endpoint="hung"}', values: '5x20' }
      - { series: 'etcd_disk_wal_fsync_duration_seconds_bucket{etcd_cluster="prod",etcd_endpoint="hung",le="+Inf"}', values: '5x20' }
      - { series: 'etcd_server_has_leader{etcd_cluster="prod",etcd_endpoint="hung"}', values: '1x20' }
      - { series: 'etcd_server_proposals_committed_total{etcd_cluster="prod",etcd_endpoint="wrong-mtu"}', values: '5x20' }
      - { series: 'etcd_disk_wal_fsync_duration_seconds_bucket{etcd_cluster="prod",etcd_endpoint="wrong-mtu",le="+Inf"}', values: '5x20' }
      - { series: 'etcd_server_has_leader{etcd_cluster="prod",etcd_endpoint="wrong-mtu"}', values: '1x20' }
      - { series: 'etcd_probe_endpoint_cause_info{etcd_cluster="prod",etcd_endpoint="hung",cause="disk_hangs"}', values: '1x20' }
      - { series: 'etcd_probe_endpoint_cause_info{etcd_cluster="prod",etcd_endpoint="wrong-mtu",cause="entries_lost"}', values: '1x20' }
    promql_expr_test:
      - eval_time: 4m
        expr: 'count by (etcd_endpoint) (ALERTS{alertname=~"EtcdDiskStalled",alertstate="firing"})'
        exp_samples:
          - { labels: '{etcd_endpoint="hung"}', value: 1 }
  - name: 'The disk warnings fire only for the slow member'
    interval: 15s
    input_series:
      - { series: 'etcd_disk_wal_fsync_duration_seconds_bucket{instance="slow",le="0.008"}', values: '0x50' }
      - { series: 'etcd_disk_wal_fsync_duration_seconds_bucket{instance="slow",le="0.032"}', values: '0x50' }
      - { series: 'etcd_disk_wal_fsync_duration_seconds_bucket{instance="slow",le="0.064"}', values: '0+100x50' }
      - { series: 'etcd_disk_wal_fsync_duration_seconds_bucket{instance="slow",le="+Inf"}', values: '0+100x50' }
      - { series: 'etcd_disk_wal_fsync_duration_seconds_bucket{instance="fast",le="0.008"}', values: '0+100x50' }
      - { series: 'etcd_disk_wal_fsync_duration_seconds_bucket{instance="fast",le="0.032"}', values: '0+100x50' }
      - { series: 'etcd_disk_wal_fsync_duration_seconds_bucket{instance="fast",le="0.064"}', values: '0+100x50' }
      - { series: 'etcd_disk_wal_fsync_duration_seconds_bucket{instance="fast",le="+Inf"}', values: '0+100x50' }
      - { series: 'etcd_disk_backend_commit_duration_seconds_bucket{instance="slow",le="0.008"}', values: '0x50' }
      - { series: 'etcd_disk_backend_commit_duration_seconds_bucket{instance="slow",le="0.032"}', values: '0x50' }
      - { series: 'etcd_disk_backend_commit_duration_seconds_bucket{instance="slow",le="0.064"}', values: '0+100x50' }
      - { series: 'etcd_disk_backend_commit_duration_seconds_bucket{instance="slow",le="+Inf"}', values: '0+100x50' }
      - { series: 'etcd_disk_backend_commit_duration_seconds_bucket{instance="fast",le="0.008"}', values: '0+100x50' }
      - { series: 'etcd_disk_backend_commit_duration_seconds_bucket{instance="fast",le="0.032"}', values: '0+100x50' }
      - { series: 'etcd_disk_backend_commit_duration_seconds_bucket{instance="fast",le="0.064"}', values: '0+100x50' }
      - { series: 'etcd_disk_backend_commit_duration_seconds_bucket{instance="fast",le="+Inf"}', values: '0+100x50' }
    promql_expr_test:
      - eval_time: 12m
        expr: 'count by (alertname, severity, instance) (ALERTS{alertname=~"EtcdWalFsyncSlow|EtcdBackendCommitSlow",alertstate="firing"})'
        exp_samples:
          - { labels: '{alertname="EtcdWalFsyncSlow",severity="warning",instance="slow"}', value: 1 }
          - { labels: '{alertname="EtcdBackendCommitSlow",severity="warning",instance="slow"}', value: 1 }
  - name: 'One of two exporters dies, which warns and does not page'
    interval: 15s
    input_series:
      - { series: 'up{job="kv-probe",instance="a"}', values: '1x40' }
      - { series: 'etcd_probe_exporter_build_info{job="kv-probe",instance="a"}', values: '1x40' }
      - { series: 'up{job="kv-probe",instance="b"}', values: '1x4 0x35' }
      - { series: 'etcd_probe_exporter_build_info{job="kv-probe",instance="b"}', values: '1x4 stale' }
      - { series: 'up{job="other",instance="c"}', values: '0x40' }
    promql_expr_test:
      - eval_time: 7m
        expr: 'count by (alertname, instance) (ALERTS{alertname=~".+",alertstate="firing"})'
        exp_samples:
          - { labels: '{alertname="EtcdProbeExporterDown",instance="b"}', value: 1 }
  - name: 'The only exporter dies, which warns once, also after its target disappears'
    interval: 15s
    input_series:
      - { series: 'up{job="kv-probe",instance="a"}', values: '1x4 0x25 stale' }
      - { series: 'etcd_probe_exporter_build_info{job="kv-probe",instance="a"}', values: '1x4 stale' }
    promql_expr_test:
      - eval_time: 7m
        expr: 'count by (instance) (ALERTS{alertname=~"EtcdProbeExporterDown",alertstate="firing"})'
        exp_samples:
          - { labels: '{instance="a"}', value: 1 }
      - eval_time: 14m
        expr: 'count by (instance) (ALERTS{alertname=~"EtcdProbeExporterDown",alertstate="firing"})'
        exp_samples:
          - { labels: '{}', value: 1 }
  - name: 'An alarm keeps firing while its members crash, and resolves after it is disarmed'
    interval: 15s
    input_series:
      - { series: 'etcd_probe_member_alarm{etcd_cluster="prod",alarm="NOSPACE"}', values: '1 1 stale _x19 1 1 stale' }
      - { series: 'etcd_probe_member_alarm{etcd_cluster="prod",alarm="CORRUPT"}', values: '1 1 stale _x19 1 1 stale' }
    promql_expr_test:
      - eval_time: 0s
        expr: 'count by (alertname) (ALERTS{alertname=~"EtcdAlarm.*",alertstate="firing"})'
        exp_samples:
          - { labels: '{alertname="EtcdAlarmNoSpace"}', value: 1 }
          - { labels: '{alertname="EtcdAlarmCorrupt"}', value: 1 }
      - eval_time: 5m15s
        expr: 'count by (alertname) (ALERTS{alertname=~"EtcdAlarm.*",alertstate="firing"})'
        exp_samples:
          - { labels: '{alertname="EtcdAlarmNoSpace"}', value: 1 }
          - { labels: '{alertname="EtcdAlarmCorrupt"}', value: 1 }
      - eval_time: 12m
        expr: 'count by (alertname) (ALERTS{alertname=~"EtcdAlarm.*",alertstate="firing"})'
        exp_samples: []
  - name: 'After a calm hour, writes that keep failing page, and three short elections do not'
    interval: 15s
    input_series:
      - { series: 'etcd_probe_cluster_attempts_total{etcd_cluster="prod",operation="put"}', values: '0+3x280' }
      - { series: 'etcd_probe_cluster_failures_total{etcd_cluster="prod",operation="put",reason="connect"}', values: '0x240 1+1x39' }
      - { series: 'etcd_probe_cluster_attempts_total{etcd_cluster="restarted",operation="put"}', values: '0+3x280' }
      - { series: 'etcd_probe_cluster_failures_total{etcd_cluster="restarted",operation="put",reason="connect"}', values: '0x240 2x3 4x3 6x31' }
    promql_expr_test:
      - eval_time: 1h3m30s
        expr: 'count by (etcd_cluster) (ALERTS{alertname=~"EtcdWriteErrorBudgetBurn",alertstate="firing"})'
        exp_samples: []
      - eval_time: 1h5m
        expr: 'count by (etcd_cluster) (ALERTS{alertname=~"EtcdWriteErrorBudgetBurn",alertstate="firing"})'
        exp_samples:
          - { labels: '{etcd_cluster="prod"}', value: 1 }
  - name: 'Writes that keep failing page only if they fail for every exporter'
    interval: 15s
    input_series:
      - { series: 'etcd_probe_cluster_attempts_total{etcd_cluster="one-cut-off",instance="a",operation="put"}', values: '0+3x280' }
      - { series: 'etcd_probe_cluster_attempts_total{etcd_cluster="one-cut-off",instance="b",operation="put"}', values: '0+3x280' }
      - { series: 'etcd_probe_cluster_failures_total{etcd_cluster="one-cut-off",instance="a",operation="put",reason="connect"}', values: '0x240 3+3x39' }
      - { series: 'etcd_probe_cluster_failures_total{etcd_cluster="one-cut-off",instance="b",operation="put",reason="connect"}', values: '0x280' }
      - { series: 'etcd_probe_cluster_attempts_total{etcd_cluster="prod",instance="a",operation="put"}', values: '0+3x280' }
      - { series: 'etcd_probe_cluster_attempts_total{etcd_cluster="prod",instance="b",operation="put"}', values: '0+3x280' }
      - { series: 'etcd_probe_cluster_failures_total{etcd_cluster="prod",instance="a",operation="put",reason="connect"}', values: '0x240 1+1x39' }
      - { series: 'etcd_probe_cluster_failures_total{etcd_cluster="prod",instance="b",operation="put",reason="connect"}', values: '0x240 1+1x39' }
      - { series: 'etcd_probe_cluster_failures_total{etcd_cluster="prod",instance="b",operation="put",reason="timeout"}', values: '0x280' }
    promql_expr_test:
      - eval_time: 1h5m
        expr: 'count by (etcd_cluster) (ALERTS{alertname=~"EtcdWriteErrorBudgetBurn",alertstate="firing"})'
        exp_samples:
          - { labels: '{etcd_cluster="prod"}', value: 1 }
  - name: 'EtcdDataRolledBack fires once for two exporters, and resolves after an hour'
    interval: 15s
    input_series:
      - { series: 'etcd_probe_cluster_rollbacks_total{etcd_cluster="prod",instance="a"}', values: '0x3 1x260' }
      - { series: 'etcd_probe_cluster_rollbacks_total{etcd_cluster="prod",instance="b"}', values: '0x3 1x260' }
    promql_expr_test:
      - eval_time: 1m
        expr: 'count by (etcd_cluster) (ALERTS{alertname=~"EtcdDataRolledBack",alertstate="firing"})'
        exp_samples:
          - { labels: '{etcd_cluster="prod"}', value: 1 }
      - eval_time: 1h2m
        expr: 'count by (etcd_cluster) (ALERTS{alertname=~"EtcdDataRolledBack",alertstate="firing"})'
        exp_samples: []
  - name: 'EtcdDataRolledBack fires if the exporter restarts with an emptied cluster, and not after routine restarts'
    interval: 15s
    input_series:
      - series: 'etcd_probe_cluster_revision{etcd_cluster="sidecar",cluster_id="c1",job="kv-probe",namespace="kube-system",instance="10.0.0.1:10379",node="cp-1",pod="etcd-cp-1"}'
        values: '1000+12x19 stale _x11 5+12x280'
      - series: 'etcd_probe_cluster_revision{etcd_cluster="daemonset",cluster_id="c1",job="kv-probe",namespace="kube-system",instance="10.0.0.1:10379",node="cp-1",pod="probe-a"}'
        values: '1000+12x19 stale'
      - series: 'etcd_probe_cluster_revision{etcd_cluster="daemonset",cluster_id="c1",job="kv-probe",namespace="kube-system",instance="10.0.0.1:10379",node="cp-1",pod="probe-b"}'
        values: '_x32 5+12x280'
      - series: 'etcd_probe_cluster_revision{etcd_cluster="no-staleness-marker",cluster_id="c1",job="kv-probe",namespace="kube-system",instance="10.0.0.1:10379",node="cp-1",pod="probe-a"}'
        values: '1000+12x19'
      - series: 'etcd_probe_cluster_revision{etcd_cluster="no-staleness-marker",cluster_id="c1",job="kv-probe",namespace="kube-system",instance="10.0.0.1:10379",node="cp-1",pod="probe-b"}'
        values: '_x32 5+12x280'
      - series: 'etcd_probe_cluster_split_brain{etcd_cluster="sidecar",state="confirmed",job="kv-probe",instance="10.0.0.1:10379"}'
        values: '1x5 0x300'
      - series: 'etcd_probe_cluster_split_brain{etcd_cluster="split",state="confirmed",job="kv-probe",instance="10.0.0.1:10379"}'
        values: '0 1x3 0x300'
      - series: 'etcd_probe_cluster_revision{etcd_cluster="split",cluster_id="c1",job="kv-probe",instance="10.0.0.1:10379"}'
        values: '450 562 463 584 471 600+12x300'
      - series: 'etcd_probe_cluster_revision{etcd_cluster="rebooted",cluster_id="c1",job="kv-probe",namespace="kube-system",instance="10.0.0.1:10379",node="cp-1",pod="etcd-cp-1"}'
        values: '1000+12x19 stale _x11 1228+12x280'
      - series: 'etcd_probe_cluster_revision{etcd_cluster="new-pod",cluster_id="c1",job="kv-probe",namespace="kube-system",instance="10.0.0.1:10379",node="cp-1",pod="probe-a"}'
        values: '1000+12x19'
      - series: 'etcd_probe_cluster_revision{etcd_cluster="new-pod",cluster_id="c1",job="kv-probe",namespace="kube-system",instance="10.0.0.1:10379",node="cp-1",pod="probe-b"}'
        values: '_x22 1230+12x280'
      - series: 'etcd_probe_cluster_revision{etcd_cluster="scrape-gap",cluster_id="c1",job="kv-probe",namespace="kube-system",instance="10.0.0.1:10379",node="cp-1",pod="etcd-cp-1"}'
        values: '1000+12x4 _x25 1360+12x280'
      - series: 'etcd_probe_cluster_revision{etcd_cluster="lagging",cluster_id="c1",job="kv-probe",namespace="kube-system",instance="10.0.0.1:10379",node="cp-1",pod="etcd-cp-1"}'
        values: '1000+12x19 stale'
      - series: 'etcd_probe_cluster_revision{etcd_cluster="lagging",cluster_id="c1",job="kv-probe",namespace="kube-system",instance="10.0.0.2:10379",node="cp-2",pod="etcd-cp-2"}'
        values: '_x10 900+12x280'
      - series: 'etcd_probe_cluster_revision{etcd_cluster="new-id",cluster_id="c1",job="kv-probe",namespace="kube-system",instance="10.0.0.1:10379",node="cp-1",pod="etcd-cp-1"}'
        values: '1000+12x19 stale'
      - series: 'etcd_probe_cluster_revision{etcd_cluster="new-id",cluster_id="c2",job="kv-probe",namespace="kube-system",instance="10.0.0.1:10379",node="cp-1",pod="etcd-cp-1"}'
        values: '_x32 5+12x280'
    promql_expr_test:
      - eval_time: 7m45s
        expr: 'count by (etcd_cluster) (ALERTS{alertname=~"EtcdDataRolledBack",alertstate="firing"})'
        exp_samples: []
      - eval_time: 8m
        expr: 'count by (etcd_cluster) (ALERTS{alertname=~"EtcdDataRolledBack",alertstate="firing"})'
        exp_samples:
          - { labels: '{etcd_cluster="sidecar"}', value: 1 }
          - { labels: '{etcd_cluster="daemonset"}', value: 1 }
          - { labels: '{etcd_cluster="no-staleness-marker"}', value: 1 }
      - eval_time: 1h
        expr: 'count by (etcd_cluster) (ALERTS{alertname=~"EtcdDataRolledBack",alertstate="firing"})'
        exp_samples:
          - { labels: '{etcd_cluster="sidecar"}', value: 1 }
          - { labels: '{etcd_cluster="daemonset"}', value: 1 }
          - { labels: '{etcd_cluster="no-staleness-marker"}', value: 1 }
      - eval_time: 1h12m
        expr: 'count by (etcd_cluster) (ALERTS{alertname=~"EtcdDataRolledBack",alertstate="firing"})'
        exp_samples: []
  - name: 'EtcdClusterWritesFailing fires if no endpoint accepts a new client, although an old connection still writes'
    interval: 15s
    input_series:
      - { series: 'etcd_probe_cluster_writable{etcd_cluster="expired"}', values: '1x10' }
      - { series: 'etcd_probe_endpoint_state{etcd_cluster="expired",etcd_endpoint="a",state="healthy"}', values: '1 0x9' }
      - { series: 'etcd_probe_endpoint_state{etcd_cluster="expired",etcd_endpoint="a",state="unreachable"}', values: '0 1x9' }
      - { series: 'etcd_probe_endpoint_state{etcd_cluster="expired",etcd_endpoint="b",state="healthy"}', values: '1 0x9' }
      - { series: 'etcd_probe_endpoint_state{etcd_cluster="expired",etcd_endpoint="b",state="tls_error"}', values: '0 1x9' }
      - { series: 'etcd_probe_endpoint_state{etcd_cluster="one-down",etcd_endpoint="a",state="healthy"}', values: '1 0x9' }
      - { series: 'etcd_probe_endpoint_state{etcd_cluster="one-down",etcd_endpoint="a",state="unreachable"}', values: '0 1x9' }
      - { series: 'etcd_probe_endpoint_state{etcd_cluster="one-down",etcd_endpoint="b",state="healthy"}', values: '0x10' }
      - { series: 'etcd_probe_endpoint_state{etcd_cluster="one-down",etcd_endpoint="b",state="slow"}', values: '1x10' }
    promql_expr_test:
      - eval_time: 45s
        expr: 'count by (etcd_cluster) (ALERTS{alertname=~"EtcdClusterWritesFailing",alertstate="firing"})'
        exp_samples:
          - { labels: '{etcd_cluster="expired"}', value: 1 }
  - name: 'EtcdMemberListMismatch warns after 15 minutes, and only while a voting member is not probed'
    interval: 1m
    input_series:
      - { series: 'etcd_probe_cluster_member_mismatch{etcd_cluster="local-only",kind="not_probed"}', values: '2x19 0x5' }
      - { series: 'etcd_probe_cluster_member_mismatch{etcd_cluster="replacement",kind="not_probed"}', values: '1x9 0x15' }
      - { series: 'etcd_probe_cluster_member_mismatch{etcd_cluster="learner",kind="not_probed"}', values: '0x25' }
      - { series: 'etcd_probe_cluster_member_mismatch{etcd_cluster="learner",kind="learner_not_probed"}', values: '1x25' }
    promql_expr_test:
      - eval_time: 14m45s
        expr: 'count by (etcd_cluster) (ALERTS{alertname=~"EtcdMemberListMismatch",alertstate="firing"})'
        exp_samples: []
      - eval_time: 15m
        expr: 'count by (etcd_cluster) (ALERTS{alertname=~"EtcdMemberListMismatch",alertstate="firing"})'
        exp_samples:
          - { labels: '{etcd_cluster="local-only"}', value: 1 }
      - eval_time: 20m
        expr: 'count by (etcd_cluster) (ALERTS{alertname=~"EtcdMemberListMismatch",alertstate="firing"})'
        exp_samples: []
