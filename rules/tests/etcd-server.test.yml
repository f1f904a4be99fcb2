# Alerts based on etcd's own metrics. In promtool notation, 1x7 is eight samples of 1, one per interval.
rule_files: [../etcd-server.rules.yml]
evaluation_interval: 15s
tests:
  - name: 'EtcdWalFsyncSlow (warning) fires on the slow member and resolves'
    interval: 15s
    input_series:
      - series: 'etcd_disk_wal_fsync_duration_seconds_bucket{job="etcd",instance="a:2379",etcd_cluster="prod",etcd_member="m1",etcd_endpoint="a:2379",le="0.001"}'
        values: '0+0x20 0+0x79 0+0x100'
      - series: 'etcd_disk_wal_fsync_duration_seconds_bucket{job="etcd",instance="a:2379",etcd_cluster="prod",etcd_member="m1",etcd_endpoint="a:2379",le="0.002"}'
        values: '0+0x20 0+0x79 0+0x100'
      - series: 'etcd_disk_wal_fsync_duration_seconds_bucket{job="etcd",instance="a:2379",etcd_cluster="prod",etcd_member="m1",etcd_endpoint="a:2379",le="0.004"}'
        values: '0+0x20 0+0x79 0+0x100'
      - series: 'etcd_disk_wal_fsync_duration_seconds_bucket{job="etcd",instance="a:2379",etcd_cluster="prod",etcd_member="m1",etcd_endpoint="a:2379",le="0.008"}'
        values: '0+10x20 200+0x79 210+10x100'
      - series: 'etcd_disk_wal_fsync_duration_seconds_bucket{job="etcd",instance="a:2379",etcd_cluster="prod",etcd_member="m1",etcd_endpoint="a:2379",le="0.016"}'
        values: '0+10x20 200+0x79 210+10x100'
      - series: 'etcd_disk_wal_fsync_duration_seconds_bucket{job="etcd",instance="a:2379",etcd_cluster="prod",etcd_member="m1",etcd_endpoint="a:2379",le="0.032"}'
        values: '0+10x20 200+0x79 210+10x100'
      - series: 'etcd_disk_wal_fsync_duration_seconds_bucket{job="etcd",instance="a:2379",etcd_cluster="prod",etcd_member="m1",etcd_endpoint="a:2379",le="0.064"}'
        values: '0+10x20 210+10x79 1010+10x100'
      - series: 'etcd_disk_wal_fsync_duration_seconds_bucket{job="etcd",instance="a:2379",etcd_cluster="prod",etcd_member="m1",etcd_endpoint="a:2379",le="0.128"}'
        values: '0+10x20 210+10x79 1010+10x100'
      - series: 'etcd_disk_wal_fsync_duration_seconds_bucket{job="etcd",instance="a:2379",etcd_cluster="prod",etcd_member="m1",etcd_endpoint="a:2379",le="0.256"}'
        values: '0+10x20 210+10x79 1010+10x100'
      - series: 'etcd_disk_wal_fsync_duration_seconds_bucket{job="etcd",instance="a:2379",etcd_cluster="prod",etcd_member="m1",etcd_endpoint="a:2379",le="0.512"}'
        values: '0+10x20 210+10x79 1010+10x100'
      - series: 'etcd_disk_wal_fsync_duration_seconds_bucket{job="etcd",instance="a:2379",etcd_cluster="prod",etcd_member="m1",etcd_endpoint="a:2379",le="1.024"}'
        values: '0+10x20 210+10x79 1010+10x100'
      - series: 'etcd_disk_wal_fsync_duration_seconds_bucket{job="etcd",instance="a:2379",etcd_cluster="prod",etcd_member="m1",etcd_endpoint="a:2379",le="2.048"}'
        values: '0+10x20 210+10x79 1010+10x100'
      - series: 'etcd_disk_wal_fsync_duration_seconds_bucket{job="etcd",instance="a:2379",etcd_cluster="prod",etcd_member="m1",etcd_endpoint="a:2379",le="4.096"}'
        values: '0+10x20 210+10x79 1010+10x100'
      - series: 'etcd_disk_wal_fsync_duration_seconds_bucket{job="etcd",instance="a:2379",etcd_cluster="prod",etcd_member="m1",etcd_endpoint="a:2379",le="8.192"}'
        values: '0+10x20 210+10x79 1010+10x100'
      - series: 'etcd_disk_wal_fsync_duration_seconds_bucket{job="etcd",instance="a:2379",etcd_cluster="prod",etcd_member="m1",etcd_endpoint="a:2379",le="+Inf"}'
        values: '0+10x20 210+10x79 1010+10x100'
      - series: 'etcd_disk_wal_fsync_duration_seconds_count{job="etcd",instance="a:2379",etcd_cluster="prod",etcd_member="m1",etcd_endpoint="a:2379"}'
        values: '0+10x20 210+10x79 1010+10x100'
      - series: 'etcd_disk_wal_fsync_duration_seconds_bucket{job="etcd",instance="b:2379",le="0.001"}'
        values: '0+0x200'
      - series: 'etcd_disk_wal_fsync_duration_seconds_bucket{job="etcd",instance="b:2379",le="0.002"}'
        values: '0+0x200'
      - series: 'etcd_disk_wal_fsync_duration_seconds_bucket{job="etcd",instance="b:2379",le="0.004"}'
        values: '0+0x200'
      - series: 'etcd_disk_wal_fsync_duration_seconds_bucket{job="etcd",instance="b:2379",le="0.008"}'
        values: '0+10x200'
      - series: 'etcd_disk_wal_fsync_duration_seconds_bucket{job="etcd",instance="b:2379",le="0.016"}'
        values: '0+10x200'
      - series: 'etcd_disk_wal_fsync_duration_seconds_bucket{job="etcd",instance="b:2379",le="0.032"}'
        values: '0+10x200'
      - series: 'etcd_disk_wal_fsync_duration_seconds_bucket{job="etcd",instance="b:2379",le="0.064"}'
        values: '0+10x200'
      - series: 'etcd_disk_wal_fsync_duration_seconds_bucket{job="etcd",instance="b:2379",le="0.128"}'
        values: '0+10x200'
      - series: 'etcd_disk_wal_fsync_duration_seconds_bucket{job="etcd",instance="b:2379",le="0.256"}'
        values: '0+10x200'
      - series: 'etcd_disk_wal_fsync_duration_seconds_bucket{job="etcd",instance="b:2379",le="0.512"}'
        values: '0+10x200'
      - series: 'etcd_disk_wal_fsync_duration_seconds_bucket{job="etcd",instance="b:2379",le="1.024"}'
        values: '0+10x200'
      - series: 'etcd_disk_wal_fsync_duration_seconds_bucket{job="etcd",instance="b:2379",le="2.048"}'
        values: '0+10x200'
      - series: 'etcd_disk_wal_fsync_duration_seconds_bucket{job="etcd",instance="b:2379",le="4.096"}'
        values: '0+10x200'
      - series: 'etcd_disk_wal_fsync_duration_seconds_bucket{job="etcd",instance="b:2379",le="8.192"}'
        values: '0+10x200'
      - series: 'etcd_disk_wal_fsync_duration_seconds_bucket{job="etcd",instance="b:2379",le="+Inf"}'
        values: '0+10x200'
      - series: 'etcd_disk_wal_fsync_duration_seconds_count{job="etcd",instance="b:2379"}'
        values: '0+10x200'
    alert_rule_test:
      - eval_time: 5m
        alertname: EtcdWalFsyncSlow
      - eval_time: 16m
        alertname: EtcdWalFsyncSlow
        exp_alerts:
          - exp_labels: { severity: warning, etcd_problem: slowness, job: etcd, instance: 'a:2379', etcd_cluster: prod, etcd_member: m1, etcd_endpoint: 'a:2379', node: a }
            exp_annotations:
              summary: "etcd member WAL fsync latency was high."
              description: 'Member m1 (prod): p99 WAL fsync latency was about 63.68ms, estimated from bucket bounds (threshold 25ms). Do now: Run etcd-probe-exporter check, which says whether a leadership transfer helps, then follow "Mitigation" in the runbook EtcdWalFsyncSlow. Do not move the leadership or any clients while another alert reports a split brain or inconsistent data.'
              diagnosis: ""
              runbook_url: "etcd-probe-exporter runbook EtcdWalFsyncSlow"
              dashboard_url: ""
      - eval_time: 98m
        alertname: EtcdWalFsyncSlow
  - name: 'EtcdWalFsyncSlow (critical) fires on the slow member and resolves'
    interval: 15s
    input_series:
      - series: 'etcd_disk_wal_fsync_duration_seconds_bucket{job="etcd",instance="a:2379",etcd_cluster="prod",etcd_member="m1",etcd_endpoint="a:2379",le="0.001"}'
        values: '0+0x20 0+0x79 0+0x100'
      - series: 'etcd_disk_wal_fsync_duration_seconds_bucket{job="etcd",instance="a:2379",etcd_cluster="prod",etcd_member="m1",etcd_endpoint="a:2379",le="0.002"}'
        values: '0+0x20 0+0x79 0+0x100'
      - series: 'etcd_disk_wal_fsync_duration_seconds_bucket{job="etcd",instance="a:2379",etcd_cluster="prod",etcd_member="m1",etcd_endpoint="a:2379",le="0.004"}'
        values: '0+0x20 0+0x79 0+0x100'
      - series: 'etcd_disk_wal_fsync_duration_seconds_bucket{job="etcd",instance="a:2379",etcd_cluster="prod",etcd_member="m1",etcd_endpoint="a:2379",le="0.008"}'
        values: '0+10x20 200+0x79 210+10x100'
      - series: 'etcd_disk_wal_fsync_duration_seconds_bucket{job="etcd",instance="a:2379",etcd_cluster="prod",etcd_member="m1",etcd_endpoint="a:2379",le="0.016"}'
        values: '0+10x20 200+0x79 210+10x100'
      - series: 'etcd_disk_wal_fsync_duration_seconds_bucket{job="etcd",instance="a:2379",etcd_cluster="prod",etcd_member="m1",etcd_endpoint="a:2379",le="0.032"}'
        values: '0+10x20 200+0x79 210+10x100'
      - series: 'etcd_disk_wal_fsync_duration_seconds_bucket{job="etcd",instance="a:2379",etcd_cluster="prod",etcd_member="m1",etcd_endpoint="a:2379",le="0.064"}'
        values: '0+10x20 200+0x79 210+10x100'
      - series: 'etcd_disk_wal_fsync_duration_seconds_bucket{job="etcd",instance="a:2379",etcd_cluster="prod",etcd_member="m1",etcd_endpoint="a:2379",le="0.128"}'
        values: '0+10x20 200+0x79 210+10x100'
      - series: 'etcd_disk_wal_fsync_duration_seconds_bucket{job="etcd",instance="a:2379",etcd_cluster="prod",etcd_member="m1",etcd_endpoint="a:2379",le="0.256"}'
        values: '0+10x20 200+0x79 210+10x100'
      - series: 'etcd_disk_wal_fsync_duration_seconds_bucket{job="etcd",instance="a:2379",etcd_cluster="prod",etcd_member="m1",etcd_endpoint="a:2379",le="0.512"}'
        values: '0+10x20 200+0x79 210+10x100'
      - series: 'etcd_disk_wal_fsync_duration_seconds_bucket{job="etcd",instance="a:2379",etcd_cluster="prod",etcd_member="m1",etcd_endpoint="a:2379",le="1.024"}'
        values: '0+10x20 210+10x79 1010+10x100'
      - series: 'etcd_disk_wal_fsync_duration_seconds_bucket{job="etcd",instance="a:2379",etcd_cluster="prod",etcd_member="m1",etcd_endpoint="a:2379",le="2.048"}'
        values: '0+10x20 210+10x79 1010+10x100'
      - series: 'etcd_disk_wal_fsync_duration_seconds_bucket{job="etcd",instance="a:2379",etcd_cluster="prod",etcd_member="m1",etcd_endpoint="a:2379",le="4.096"}'
        values: '0+10x20 210+10x79 1010+10x100'
      - series: 'etcd_disk_wal_fsync_duration_seconds_bucket{job="etcd",instance="a:2379",etcd_cluster="prod",etcd_member="m1",etcd_endpoint="a:2379",le="8.192"}'
        values: '0+10x20 210+10x79 1010+10x100'
      - series: 'etcd_disk_wal_fsync_duration_seconds_bucket{job="etcd",instance="a:2379",etcd_cluster="prod",etcd_member="m1",etcd_endpoint="a:2379",le="+Inf"}'
        values: '0+10x20 210+10x79 1010+10x100'
      - series: 'etcd_disk_wal_fsync_duration_seconds_count{job="etcd",instance="a:2379",etcd_cluster="prod",etcd_member="m1",etcd_endpoint="a:2379"}'
        values: '0+10x20 210+10x79 1010+10x100'
      - series: 'etcd_disk_wal_fsync_duration_seconds_bucket{job="etcd",instance="b:2379",le="0.001"}'
        values: '0+0x200'
      - series: 'etcd_disk_wal_fsync_duration_seconds_bucket{job="etcd",instance="b:2379",le="0.002"}'
        values: '0+0x200'
      - series: 'etcd_disk_wal_fsync_duration_seconds_bucket{job="etcd",instance="b:2379",le="0.004"}'
        values: '0+0x200'
      - series: 'etcd_disk_wal_fsync_duration_seconds_bucket{job="etcd",instance="b:2379",le="0.008"}'
        values: '0+10x200'
      - series: 'etcd_disk_wal_fsync_duration_seconds_bucket{job="etcd",instance="b:2379",le="0.016"}'
        values: '0+10x200'
      - series: 'etcd_disk_wal_fsync_duration_seconds_bucket{job="etcd",instance="b:2379",le="0.032"}'
        values: '0+10x200'
      - series: 'etcd_disk_wal_fsync_duration_seconds_bucket{job="etcd",instance="b:2379",le="0.064"}'
        values: '0+10x200'
      - series: 'etcd_disk_wal_fsync_duration_seconds_bucket{job="etcd",instance="b:2379",le="0.128"}'
        values: '0+10x200'
      - series: 'etcd_disk_wal_fsync_duration_seconds_bucket{job="etcd",instance="b:2379",le="0.256"}'
        values: '0+10x200'
      - series: 'etcd_disk_wal_fsync_duration_seconds_bucket{job="etcd",instance="b:2379",le="0.512"}'
        values: '0+10x200'
      - series: 'etcd_disk_wal_fsync_duration_seconds_bucket{job="etcd",instance="b:2379",le="1.024"}'
        values: '0+10x200'
      - series: 'etcd_disk_wal_fsync_duration_seconds_bucket{job="etcd",instance="b:2379",le="2.048"}'
        values: '0+10x200'
      - series: 'etcd_disk_wal_fsync_duration_seconds_bucket{job="etcd",instance="b:2379",le="4.096"}'
        values: '0+10x200'
      - series: 'etcd_disk_wal_fsync_duration_seconds_bucket{job="etcd",instance="b:2379",le="8.192"}'
        values: '0+10x200'
      - series: 'etcd_disk_wal_fsync_duration_seconds_bucket{job="etcd",instance="b:2379",le="+Inf"}'
        values: '0+10x200'
      - series: 'etcd_disk_wal_fsync_duration_seconds_count{job="etcd",instance="b:2379"}'
        values: '0+10x200'
    alert_rule_test:
      - eval_time: 5m
        alertname: EtcdWalFsyncSlow
      - eval_time: 11m
        alertname: EtcdWalFsyncSlow
        exp_alerts:
          - exp_labels: { severity: critical, etcd_problem: slowness, job: etcd, instance: 'a:2379', etcd_cluster: prod, etcd_member: m1, etcd_endpoint: 'a:2379', node: a }
            exp_annotations:
              summary: "etcd member WAL fsync latency was very high."
              description: 'Member m1 (prod): the slowest WAL fsyncs took at least 512ms (threshold 500ms). Do now: Run etcd-probe-exporter check, which says whether a leadership transfer helps, then follow "Mitigation" in the runbook EtcdWalFsyncSlow. Do not move the leadership or any clients while another alert reports a split brain or inconsistent data.'
              diagnosis: ""
              runbook_url: "etcd-probe-exporter runbook EtcdWalFsyncSlow"
              dashboard_url: ""
      - eval_time: 98m
        alertname: EtcdWalFsyncSlow
  - name: 'EtcdBackendCommitSlow (warning) fires on the slow member and resolves'
    interval: 15s
    input_series:
      - series: 'etcd_disk_backend_commit_duration_seconds_bucket{job="etcd",instance="a:2379",etcd_cluster="prod",etcd_member="m1",etcd_endpoint="a:2379",le="0.001"}'
        values: '0+0x20 0+0x79 0+0x100'
      - series: 'etcd_disk_backend_commit_duration_seconds_bucket{job="etcd",instance="a:2379",etcd_cluster="prod",etcd_member="m1",etcd_endpoint="a:2379",le="0.002"}'
        values: '0+0x20 0+0x79 0+0x100'
      - series: 'etcd_disk_backend_commit_duration_seconds_bucket{job="etcd",instance="a:2379",etcd_cluster="prod",etcd_member="m1",etcd_endpoint="a:2379",le="0.004"}'
        values: '0+0x20 0+0x79 0+0x100'
      - series: 'etcd_disk_backend_commit_duration_seconds_bucket{job="etcd",instance="a:2379",etcd_cluster="prod",etcd_member="m1",etcd_endpoint="a:2379",le="0.008"}'
        values: '0+10x20 200+0x79 210+10x100'
      - series: 'etcd_disk_backend_commit_duration_seconds_bucket{job="etcd",instance="a:2379",etcd_cluster="prod",etcd_member="m1",etcd_endpoint="a:2379",le="0.016"}'
        values: '0+10x20 200+0x79 210+10x100'
      - series: 'etcd_disk_backend_commit_duration_seconds_bucket{job="etcd",instance="a:2379",etcd_cluster="prod",etcd_member="m1",etcd_endpoint="a:2379",le="0.032"}'
        values: '0+10x20 200+0x79 210+10x100'
      - series: 'etcd_disk_backend_commit_duration_seconds_bucket{job="etcd",instance="a:2379",etcd_cluster="prod",etcd_member="m1",etcd_endpoint="a:2379",le="0.064"}'
        values: '0+10x20 210+10x79 1010+10x100'
      - series: 'etcd_disk_backend_commit_duration_seconds_bucket{job="etcd",instance="a:2379",etcd_cluster="prod",etcd_member="m1",etcd_endpoint="a:2379",le="0.128"}'
        values: '0+10x20 210+10x79 1010+10x100'
      - series: 'etcd_disk_backend_commit_duration_seconds_bucket{job="etcd",instance="a:2379",etcd_cluster="prod",etcd_member="m1",etcd_endpoint="a:2379",le="0.256"}'
        values: '0+10x20 210+10x79 1010+10x100'
      - series: 'etcd_disk_backend_commit_duration_seconds_bucket{job="etcd",instance="a:2379",etcd_cluster="prod",etcd_member="m1",etcd_endpoint="a:2379",le="0.512"}'
        values: '0+10x20 210+10x79 1010+10x100'
      - series: 'etcd_disk_backend_commit_duration_seconds_bucket{job="etcd",instance="a:2379",etcd_cluster="prod",etcd_member="m1",etcd_endpoint="a:2379",le="1.024"}'
        values: '0+10x20 210+10x79 1010+10x100'
      - series: 'etcd_disk_backend_commit_duration_seconds_bucket{job="etcd",instance="a:2379",etcd_cluster="prod",etcd_member="m1",etcd_endpoint="a:2379",le="2.048"}'
        values: '0+10x20 210+10x79 1010+10x100'
      - series: 'etcd_disk_backend_commit_duration_seconds_bucket{job="etcd",instance="a:2379",etcd_cluster="prod",etcd_member="m1",etcd_endpoint="a:2379",le="4.096"}'
        values: '0+10x20 210+10x79 1010+10x100'
      - series: 'etcd_disk_backend_commit_duration_seconds_bucket{job="etcd",instance="a:2379",etcd_cluster="prod",etcd_member="m1",etcd_endpoint="a:2379",le="8.192"}'
        values: '0+10x20 210+10x79 1010+10x100'
      - series: 'etcd_disk_backend_commit_duration_seconds_bucket{job="etcd",instance="a:2379",etcd_cluster="prod",etcd_member="m1",etcd_endpoint="a:2379",le="+Inf"}'
        values: '0+10x20 210+10x79 1010+10x100'
      - series: 'etcd_disk_backend_commit_duration_seconds_count{job="etcd",instance="a:2379",etcd_cluster="prod",etcd_member="m1",etcd_endpoint="a:2379"}'
        values: '0+10x20 210+10x79 1010+10x100'
      - series: 'etcd_disk_backend_commit_duration_seconds_bucket{job="etcd",instance="b:2379",le="0.001"}'
        values: '0+0x200'
      - series: 'etcd_disk_backend_commit_duration_seconds_bucket{job="etcd",instance="b:2379",le="0.002"}'
        values: '0+0x200'
      - series: 'etcd_disk_backend_commit_duration_seconds_bucket{job="etcd",instance="b:2379",le="0.004"}'
        values: '0+0x200'
      - series: 'etcd_disk_backend_commit_duration_seconds_bucket{job="etcd",instance="b:2379",le="0.008"}'
        values: '0+10x200'
      - series: 'etcd_disk_backend_commit_duration_seconds_bucket{job="etcd",instance="b:2379",le="0.016"}'
        values: '0+10x200'
      - series: 'etcd_disk_backend_commit_duration_seconds_bucket{job="etcd",instance="b:2379",le="0.032"}'
        values: '0+10x200'
      - series: 'etcd_disk_backend_commit_duration_seconds_bucket{job="etcd",instance="b:2379",le="0.064"}'
        values: '0+10x200'
      - series: 'etcd_disk_backend_commit_duration_seconds_bucket{job="etcd",instance="b:2379",le="0.128"}'
        values: '0+10x200'
      - series: 'etcd_disk_backend_commit_duration_seconds_bucket{job="etcd",instance="b:2379",le="0.256"}'
        values: '0+10x200'
      - series: 'etcd_disk_backend_commit_duration_seconds_bucket{job="etcd",instance="b:2379",le="0.512"}'
        values: '0+10x200'
      - series: 'etcd_disk_backend_commit_duration_seconds_bucket{job="etcd",instance="b:2379",le="1.024"}'
        values: '0+10x200'
      - series: 'etcd_disk_backend_commit_duration_seconds_bucket{job="etcd",instance="b:2379",le="2.048"}'
        values: '0+10x200'
      - series: 'etcd_disk_backend_commit_duration_seconds_bucket{job="etcd",instance="b:2379",le="4.096"}'
        values: '0+10x200'
      - series: 'etcd_disk_backend_commit_duration_seconds_bucket{job="etcd",instance="b:2379",le="8.192"}'
        values: '0+10x200'
      - series: 'etcd_disk_backend_commit_duration_seconds_bucket{job="etcd",instance="b:2379",le="+Inf"}'
        values: '0+10x200'
      - series: 'etcd_disk_backend_commit_duration_seconds_count{job="etcd",instance="b:2379"}'
        values: '0+10x200'
    alert_rule_test:
      - eval_time: 5m
        alertname: EtcdBackendCommitSlow
      - eval_time: 16m
        alertname: EtcdBackendCommitSlow
        exp_alerts:
          - exp_labels: { severity: warning, etcd_problem: slowness, job: etcd, instance: 'a:2379', etcd_cluster: prod, etcd_member: m1, etcd_endpoint: 'a:2379', node: a }
            exp_annotations:
              summary: "etcd member backend commit latency was high."
              description: 'Member m1 (prod): p99 backend commit latency was about 63.68ms, estimated from bucket bounds (threshold 25ms). Do now: Run etcd-probe-exporter check, which says whether a leadership transfer helps, then follow "Mitigation" in the runbook EtcdWalFsyncSlow. Do not move the leadership or any clients while another alert reports a split brain or inconsistent data.'
              diagnosis: ""
              runbook_url: "etcd-probe-exporter runbook EtcdBackendCommitSlow"
              dashboard_url: ""
      - eval_time: 98m
        alertname: EtcdBackendCommitSlow
  - name: 'EtcdBackendCommitSlow (critical) fires on the slow member and resolves'
    interval: 15s
    input_series:
      - series: 'etcd_disk_backend_commit_duration_seconds_bucket{job="etcd",instance="a:2379",etcd_cluster="prod",etcd_member="m1",etcd_endpoint="a:2379",le="0.001"}'
        values: '0+0x20 0+0x79 0+0x100'
      - series: 'etcd_disk_backend_commit_duration_seconds_bucket{job="etcd",instance="a:2379",etcd_cluster="prod",etcd_member="m1",etcd_endpoint="a:2379",le="0.002"}'
        values: '0+0x20 0+0x79 0+0x100'
      - series: 'etcd_disk_backend_commit_duration_seconds_bucket{job="etcd",instance="a:2379",etcd_cluster="prod",etcd_member="m1",etcd_endpoint="a:2379",le="0.004"}'
        values: '0+0x20 0+0x79 0+0x100'
      - series: 'etcd_disk_backend_commit_duration_seconds_bucket{job="etcd",instance="a:2379",etcd_cluster="prod",etcd_member="m1",etcd_endpoint="a:2379",le="0.008"}'
        values: '0+10x20 200+0x79 210+10x100'
      - series: 'etcd_disk_backend_commit_duration_seconds_bucket{job="etcd",instance="a:2379",etcd_cluster="prod",etcd_member="m1",etcd_endpoint="a:2379",le="0.016"}'
        values: '0+10x20 200+0x79 210+10x100'
      - series: 'etcd_disk_backend_commit_duration_seconds_bucket{job="etcd",instance="a:2379",etcd_cluster="prod",etcd_member="m1",etcd_endpoint="a:2379",le="0.032"}'
        values: '0+10x20 200+0x79 210+10x100'
      - series: 'etcd_disk_backend_commit_duration_seconds_bucket{job="etcd",instance="a:2379",etcd_cluster="prod",etcd_member="m1",etcd_endpoint="a:2379",le="0.064"}'
        values: '0+10x20 200+0x79 210+10x100'
      - series: 'etcd_disk_backend_commit_duration_seconds_bucket{job="etcd",instance="a:2379",etcd_cluster="prod",etcd_member="m1",etcd_endpoint="a:2379",le="0.128"}'
        values: '0+10x20 200+0x79 210+10x100'
      - series: 'etcd_disk_backend_commit_duration_seconds_bucket{job="etcd",instance="a:2379",etcd_cluster="prod",etcd_member="m1",etcd_endpoint="a:2379",le="0.256"}'
        values: '0+10x20 200+0x79 210+10x100'
      - series: 'etcd_disk_backend_commit_duration_seconds_bucket{job="etcd",instance="a:2379",etcd_cluster="prod",etcd_member="m1",etcd_endpoint="a:2379",le="0.512"}'
        values: '0+10x20 210+10x79 1010+10x100'
      - series: 'etcd_disk_backend_commit_duration_seconds_bucket{job="etcd",instance="a:2379",etcd_cluster="prod",etcd_member="m1",etcd_endpoint="a:2379",le="1.024"}'
        values: '0+10x20 210+10x79 1010+10x100'
      - series: 'etcd_disk_backend_commit_duration_seconds_bucket{job="etcd",instance="a:2379",etcd_cluster="prod",etcd_member="m1",etcd_endpoint="a:2379",le="2.048"}'
        values: '0+10x20 210+10x79 1010+10x100'
      - series: 'etcd_disk_backend_commit_duration_seconds_bucket{job="etcd",instance="a:2379",etcd_cluster="prod",etcd_member="m1",etcd_endpoint="a:2379",le="4.096"}'
        values: '0+10x20 210+10x79 1010+10x100'
      - series: 'etcd_disk_backend_commit_duration_seconds_bucket{job="etcd",instance="a:2379",etcd_cluster="prod",etcd_member="m1",etcd_endpoint="a:2379",le="8.192"}'
        values: '0+10x20 210+10x79 1010+10x100'
      - series: 'etcd_disk_backend_commit_duration_seconds_bucket{job="etcd",instance="a:2379",etcd_cluster="prod",etcd_member="m1",etcd_endpoint="a:2379",le="+Inf"}'
        values: '0+10x20 210+10x79 1010+10x100'
      - series: 'etcd_disk_backend_commit_duration_seconds_count{job="etcd",instance="a:2379",etcd_cluster="prod",etcd_member="m1",etcd_endpoint="a:2379"}'
        values: '0+10x20 210+10x79 1010+10x100'
      - series: 'etcd_disk_backend_commit_duration_seconds_bucket{job="etcd",instance="b:2379",le="0.001"}'
        values: '0+0x200'
      - series: 'etcd_disk_backend_commit_duration_seconds_bucket{job="etcd",instance="b:2379",le="0.002"}'
        values: '0+0x200'
      - series: 'etcd_disk_backend_commit_duration_seconds_bucket{job="etcd",instance="b:2379",le="0.004"}'
        values: '0+0x200'
      - series: 'etcd_disk_backend_commit_duration_seconds_bucket{job="etcd",instance="b:2379",le="0.008"}'
        values: '0+10x200'
      - series: 'etcd_disk_backend_commit_duration_seconds_bucket{job="etcd",instance="b:2379",le="0.016"}'
        values: '0+10x200'
      - series: 'etcd_disk_backend_commit_duration_seconds_bucket{job="etcd",instance="b:2379",le="0.032"}'
        values: '0+10x200'
      - series: 'etcd_disk_backend_commit_duration_seconds_bucket{job="etcd",instance="b:2379",le="0.064"}'
        values: '0+10x200'
      - series: 'etcd_disk_backend_commit_duration_seconds_bucket{job="etcd",instance="b:2379",le="0.128"}'
        values: '0+10x200'
      - series: 'etcd_disk_backend_commit_duration_seconds_bucket{job="etcd",instance="b:2379",le="0.256"}'
        values: '0+10x200'
      - series: 'etcd_disk_backend_commit_duration_seconds_bucket{job="etcd",instance="b:2379",le="0.512"}'
        values: '0+10x200'
      - series: 'etcd_disk_backend_commit_duration_seconds_bucket{job="etcd",instance="b:2379",le="1.024"}'
        values: '0+10x200'
      - series: 'etcd_disk_backend_commit_duration_seconds_bucket{job="etcd",instance="b:2379",le="2.048"}'
        values: '0+10x200'
      - series: 'etcd_disk_backend_commit_duration_seconds_bucket{job="etcd",instance="b:2379",le="4.096"}'
        values: '0+10x200'
      - series: 'etcd_disk_backend_commit_duration_seconds_bucket{job="etcd",instance="b:2379",le="8.192"}'
        values: '0+10x200'
      - series: 'etcd_disk_backend_commit_duration_seconds_bucket{job="etcd",instance="b:2379",le="+Inf"}'
        values: '0+10x200'
      - series: 'etcd_disk_backend_commit_duration_seconds_count{job="etcd",instance="b:2379"}'
        values: '0+10x200'
    alert_rule_test:
      - eval_time: 5m
        alertname: EtcdBackendCommitSlow
      - eval_time: 11m
        alertname: EtcdBackendCommitSlow
        exp_alerts:
          - exp_labels: { severity: critical, etcd_problem: slowness, job: etcd, instance: 'a:2379', etcd_cluster: prod, etcd_member: m1, etcd_endpoint: 'a:2379', node: a }
            exp_annotations:
              summary: "etcd member backend commit latency was very high."
              description: 'Member m1 (prod): the slowest backend commits took at least 256ms (threshold 250ms). Do now: Run etcd-probe-exporter check, which says whether a leadership transfer helps, then follow "Mitigation" in the runbook EtcdWalFsyncSlow. Do not move the leadership or any clients while another alert reports a split brain or inconsistent data.'
              diagnosis: ""
              runbook_url: "etcd-probe-exporter runbook EtcdBackendCommitSlow"
              dashboard_url: ""
      - eval_time: 98m
        alertname: EtcdBackendCommitSlow
  - name: 'EtcdWalFsyncSlow names the job when there is no etcd_cluster label'
    interval: 15s
    input_series:
      - series: 'etcd_disk_wal_fsync_duration_seconds_bucket{job="etcd",instance="a:2379",le="0.001"}'
        values: '0+0x20 0+0x79 0+0x100'
      - series: 'etcd_disk_wal_fsync_duration_seconds_bucket{job="etcd",instance="a:2379",le="0.002"}'
        values: '0+0x20 0+0x79 0+0x100'
      - series: 'etcd_disk_wal_fsync_duration_seconds_bucket{job="etcd",instance="a:2379",le="0.004"}'
        values: '0+0x20 0+0x79 0+0x100'
      - series: 'etcd_disk_wal_fsync_duration_seconds_bucket{job="etcd",instance="a:2379",le="0.008"}'
        values: '0+10x20 200+0x79 210+10x100'
      - series: 'etcd_disk_wal_fsync_duration_seconds_bucket{job="etcd",instance="a:2379",le="0.016"}'
        values: '0+10x20 200+0x79 210+10x100'
      - series: 'etcd_disk_wal_fsync_duration_seconds_bucket{job="etcd",instance="a:2379",le="0.032"}'
        values: '0+10x20 200+0x79 210+10x100'
      - series: 'etcd_disk_wal_fsync_duration_seconds_bucket{job="etcd",instance="a:2379",le="0.064"}'
        values: '0+10x20 200+0x79 210+10x100'
      - series: 'etcd_disk_wal_fsync_duration_seconds_bucket{job="etcd",instance="a:2379",le="0.128"}'
        values: '0+10x20 200+0x79 210+10x100'
      - series: 'etcd_disk_wal_fsync_duration_seconds_bucket{job="etcd",instance="a:2379",le="0.256"}'
        values: '0+10x20 200+0x79 210+10x100'
      - series: 'etcd_disk_wal_fsync_duration_seconds_bucket{job="etcd",instance="a:2379",le="0.512"}'
        values: '0+10x20 200+0x79 210+10x100'
      - series: 'etcd_disk_wal_fsync_duration_seconds_bucket{job="etcd",instance="a:2379",le="1.024"}'
        values: '0+10x20 210+10x79 1010+10x100'
      - series: 'etcd_disk_wal_fsync_duration_seconds_bucket{job="etcd",instance="a:2379",le="2.048"}'
        values: '0+10x20 210+10x79 1010+10x100'
      - series: 'etcd_disk_wal_fsync_duration_seconds_bucket{job="etcd",instance="a:2379",le="4.096"}'
        values: '0+10x20 210+10x79 1010+10x100'
      - series: 'etcd_disk_wal_fsync_duration_seconds_bucket{job="etcd",instance="a:2379",le="8.192"}'
        values: '0+10x20 210+10x79 1010+10x100'
      - series: 'etcd_disk_wal_fsync_duration_seconds_bucket{job="etcd",instance="a:2379",le="+Inf"}'
        values: '0+10x20 210+10x79 1010+10x100'
      - series: 'etcd_disk_wal_fsync_duration_seconds_count{job="etcd",instance="a:2379"}'
        values: '0+10x20 210+10x79 1010+10x100'
    alert_rule_test:
      - eval_time: 11m
        alertname: EtcdWalFsyncSlow
        exp_alerts:
          - exp_labels: { severity: critical, etcd_problem: slowness, job: etcd, instance: 'a:2379', node: a }
            exp_annotations:
              summary: "etcd member WAL fsync latency was very high."
              description: 'Member a:2379 (etcd): the slowest WAL fsyncs took at least 512ms (threshold 500ms). Do now: Run etcd-probe-exporter check, which says whether a leadership transfer helps, then follow "Mitigation" in the runbook EtcdWalFsyncSlow. Do not move the leadership or any clients while another alert reports a split brain or inconsistent data.'
              diagnosis: ""
              runbook_url: "etcd-probe-exporter runbook EtcdWalFsyncSlow"
              dashboard_url: ""
  - name: 'EtcdDiskStalled fires when fsyncs stop on one member while the cluster commits'
    interval: 15s
    input_series:
      - series: 'etcd_disk_wal_fsync_duration_seconds_bucket{job="etcd",instance="a:2379",le="+Inf"}'
        values: '0+10x20 200+0x80 200+10x100'
      - series: 'etcd_server_proposals_committed_total{job="etcd",instance="a:2379"}'
        values: '0+10x20 200+0x80 1000+10x100'
      - series: 'etcd_server_has_leader{job="etcd",instance="a:2379"}'
        values: '1x200'
      - series: 'etcd_disk_wal_fsync_duration_seconds_bucket{job="etcd",instance="b:2379",le="+Inf"}'
        values: '0+10x200'
      - series: 'etcd_server_proposals_committed_total{job="etcd",instance="b:2379"}'
        values: '0+10x200'
      - series: 'etcd_server_has_leader{job="etcd",instance="b:2379"}'
        values: '1x200'
    alert_rule_test:
      - eval_time: 5m
        alertname: EtcdDiskStalled
      - eval_time: 7m45s
        alertname: EtcdDiskStalled
        exp_alerts:
          - exp_labels: { severity: critical, etcd_problem: member, job: etcd, instance: 'a:2379', node: a }
            exp_annotations:
              summary: "etcd member disk is stalled."
              description: 'Member a:2379 (etcd) has completed no WAL fsync for 2 minutes while the cluster keeps committing. A disk write is likely blocked. Do now: Check the disk and the kernel log of its node, then follow "Mitigation" in the runbook EtcdDiskStalled.'
              diagnosis: ""
              runbook_url: "etcd-probe-exporter runbook EtcdDiskStalled"
              dashboard_url: ""
      - eval_time: 30m
        alertname: EtcdDiskStalled
  - name: 'EtcdDiskStalled does not fire for a member that reports no leader'
    interval: 15s
    input_series:
      - series: 'etcd_disk_wal_fsync_duration_seconds_bucket{job="etcd",instance="a:2379",le="+Inf"}'
        values: '0+10x20 200+0x80 200+10x100'
      - series: 'etcd_server_proposals_committed_total{job="etcd",instance="a:2379"}'
        values: '0+10x20 200+0x80 1000+10x100'
      - series: 'etcd_server_has_leader{job="etcd",instance="a:2379"}'
        values: '1x20 0x180'
      - series: 'etcd_disk_wal_fsync_duration_seconds_bucket{job="etcd",instance="b:2379",le="+Inf"}'
        values: '0+10x200'
      - series: 'etcd_server_proposals_committed_total{job="etcd",instance="b:2379"}'
        values: '0+10x200'
      - series: 'etcd_server_has_leader{job="etcd",instance="b:2379"}'
        values: '1x200'
    alert_rule_test:
      - eval_time: 10m
        alertname: EtcdDiskStalled
  - name: 'EtcdDiskStalled does not fire while the cluster commits nothing, even if another cluster commits'
    interval: 15s
    input_series:
      - series: 'etcd_disk_wal_fsync_duration_seconds_bucket{job="etcd",instance="a:2379",le="+Inf"}'
        values: '0+10x20 200+0x80 200+10x100'
      - series: 'etcd_server_proposals_committed_total{job="etcd",instance="a:2379"}'
        values: '0+10x20 200+0x80 1000+10x100'
      - series: 'etcd_server_has_leader{job="etcd",instance="a:2379"}'
        values: '1x200'
      - series: 'etcd_disk_wal_fsync_duration_seconds_bucket{job="etcd",instance="b:2379",le="+Inf"}'
        values: '0+10x200'
      - series: 'etcd_server_proposals_committed_total{job="etcd",instance="b:2379"}'
        values: '0+10x20 200+0x180'
      - series: 'etcd_server_has_leader{job="etcd",instance="b:2379"}'
        values: '1x200'
      - series: 'etcd_server_proposals_committed_total{job="other",instance="z:2379"}'
        values: '0+10x200'
    alert_rule_test:
      - eval_time: 10m
        alertname: EtcdDiskStalled
  - name: 'EtcdHeartbeatsLate fires and resolves'
    interval: 15s
    input_series:
      - series: 'etcd_server_heartbeat_send_failures_total{job="etcd",instance="a:2379"}'
        values: '0x20 0+1x40 40x160'
      - series: 'etcd_server_heartbeat_send_failures_total{job="etcd",instance="b:2379"}'
        values: '2x220'
    alert_rule_test:
      - eval_time: 5m
        alertname: EtcdHeartbeatsLate
      - eval_time: 14m
        alertname: EtcdHeartbeatsLate
        exp_alerts:
          - exp_labels: { severity: warning, etcd_problem: slowness, job: etcd, instance: 'a:2379', node: a }
            exp_annotations:
              summary: "etcd leader sent heartbeats late."
              description: 'Member a:2379 (etcd) sent 35 heartbeats late within 15 minutes. Do now: Run etcd-probe-exporter check, then follow "Mitigation" in the runbook EtcdHeartbeatsLate.'
              diagnosis: ""
              runbook_url: "etcd-probe-exporter runbook EtcdHeartbeatsLate"
              dashboard_url: ""
      - eval_time: 98m
        alertname: EtcdHeartbeatsLate
  - name: 'EtcdPeerNetworkSlow names the peer and resolves'
    interval: 15s
    input_series:
      - series: 'etcd_network_peer_round_trip_time_seconds_bucket{job="etcd",instance="a:2379",To="1f",le="0.0001"}'
        values: '0+0x20 0+0x79 0+0x100'
      - series: 'etcd_network_peer_round_trip_time_seconds_bucket{job="etcd",instance="b:2379",To="1f",le="0.0001"}'
        values: '0+0x200'
      - series: 'etcd_network_peer_round_trip_time_seconds_bucket{job="etcd",instance="a:2379",To="1f",le="0.0016"}'
        values: '0+10x20 200+0x79 210+10x100'
      - series: 'etcd_network_peer_round_trip_time_seconds_bucket{job="etcd",instance="b:2379",To="1f",le="0.0016"}'
        values: '0+10x200'
      - series: 'etcd_network_peer_round_trip_time_seconds_bucket{job="etcd",instance="a:2379",To="1f",le="0.1024"}'
        values: '0+10x20 200+0x79 210+10x100'
      - series: 'etcd_network_peer_round_trip_time_seconds_bucket{job="etcd",instance="b:2379",To="1f",le="0.1024"}'
        values: '0+10x200'
      - series: 'etcd_network_peer_round_trip_time_seconds_bucket{job="etcd",instance="a:2379",To="1f",le="0.2048"}'
        values: '0+10x20 200+0x79 210+10x100'
      - series: 'etcd_network_peer_round_trip_time_seconds_bucket{job="etcd",instance="b:2379",To="1f",le="0.2048"}'
        values: '0+10x200'
      - series: 'etcd_network_peer_round_trip_time_seconds_bucket{job="etcd",instance="a:2379",To="1f",le="0.4096"}'
        values: '0+10x20 210+10x79 1010+10x100'
      - series: 'etcd_network_peer_round_trip_time_seconds_bucket{job="etcd",instance="b:2379",To="1f",le="0.4096"}'
        values: '0+10x200'
      - series: 'etcd_network_peer_round_trip_time_seconds_bucket{job="etcd",instance="a:2379",To="1f",le="3.2768"}'
        values: '0+10x20 210+10x79 1010+10x100'
      - series: 'etcd_network_peer_round_trip_time_seconds_bucket{job="etcd",instance="b:2379",To="1f",le="3.2768"}'
        values: '0+10x200'
      - series: 'etcd_network_peer_round_trip_time_seconds_bucket{job="etcd",instance="a:2379",To="1f",le="+Inf"}'
        values: '0+10x20 210+10x79 1010+10x100'
      - series: 'etcd_network_peer_round_trip_time_seconds_count{job="etcd",instance="a:2379",To="1f"}'
        values: '0+10x20 210+10x79 1010+10x100'
      - series: 'etcd_network_peer_round_trip_time_seconds_bucket{job="etcd",instance="b:2379",To="1f",le="+Inf"}'
        values: '0+10x200'
      - series: 'etcd_network_peer_round_trip_time_seconds_count{job="etcd",instance="b:2379",To="1f"}'
        values: '0+10x200'
    alert_rule_test:
      - eval_time: 5m
        alertname: EtcdPeerNetworkSlow
      - eval_time: 20m
        alertname: EtcdPeerNetworkSlow
        exp_alerts:
          - exp_labels: { severity: warning, etcd_problem: EtcdPeerNetworkSlow, job: etcd, instance: 'a:2379', To: 1f, node: a }
            exp_annotations:
              summary: "etcd peer round-trip time was high."
              description: 'Member a:2379 (etcd): the RTT to peer 1f was about 286.7ms, estimated from bucket bounds (threshold 150ms). Do now: Check the network link of its node, then follow "Mitigation" in the runbook EtcdPeerNetworkSlow.'
              diagnosis: ""
              runbook_url: "etcd-probe-exporter runbook EtcdPeerNetworkSlow"
              dashboard_url: ""
      - eval_time: 98m
        alertname: EtcdPeerNetworkSlow
  - name: 'EtcdDatabaseQuotaLow fires at 80%, keeps firing through a scrape gap, and resolves'
    interval: 15s
    input_series:
      - series: 'etcd_mvcc_db_total_size_in_bytes{job="etcd",instance="a:2379"}'
        values: '100x20 900x30 _x10 900x60 100x100'
      - series: 'etcd_server_quota_backend_bytes{job="etcd",instance="a:2379"}'
        values: '1000x50 _x10 1000x170'
      - series: 'etcd_mvcc_db_total_size_in_bytes{job="etcd",instance="b:2379"}'
        values: '100x240'
      - series: 'etcd_server_quota_backend_bytes{job="etcd",instance="b:2379"}'
        values: '1000x240'
    alert_rule_test:
      - eval_time: 14m
        alertname: EtcdDatabaseQuotaLow
      - eval_time: 16m
        alertname: EtcdDatabaseQuotaLow
        exp_alerts:
          - exp_labels: { severity: warning, etcd_problem: EtcdDatabaseQuotaLow, job: etcd, instance: 'a:2379', node: a }
            exp_annotations:
              summary: "etcd database is running out of quota."
              description: 'Member a:2379 (etcd): the database is at 90% of its quota. Do now: Find what fills the database, then follow "Mitigation" in the runbook EtcdDatabaseQuotaLow.'
              diagnosis: ""
              runbook_url: "etcd-probe-exporter runbook EtcdDatabaseQuotaLow"
              dashboard_url: ""
      - eval_time: 45m
        alertname: EtcdDatabaseQuotaLow
