# DiskStallRuleTests has the further cases, for both rule sets.
rule_files: [../etcd-server.rules.yml]
evaluation_interval: 1m
tests:
  - name: 'EtcdWalFsyncStalled warns after one stall, and resolves'
    interval: 1m
    input_series:
      - { series: 'etcd_disk_wal_fsync_duration_seconds_bucket{etcd_cluster="prod",etcd_member="m0",instance="a:2379",job="etcd",le="8.192"}', values: '100+100x12' }
      - { series: 'etcd_disk_wal_fsync_duration_seconds_bucket{etcd_cluster="prod",etcd_member="m0",instance="a:2379",job="etcd",le="+Inf"}', values: '100 200 301+100x10' }
    alert_rule_test:
      - { eval_time: 1m, alertname: EtcdWalFsyncStalled }
      - eval_time: 2m
        alertname: EtcdWalFsyncStalled
        exp_alerts:
          - exp_labels: { severity: warning, etcd_problem: slowness, etcd_cluster: prod, etcd_member: m0, job: etcd, instance: 'a:2379', node: a }
            exp_annotations:
              summary: "etcd member WAL fsync stalled for long enough that clients can lose their leases."
              description: 'Member m0 (prod): a WAL fsync stalled for over 8s. Clients may have lost their leases. Do now: Check the kernel log and the storage of its node, then follow "Mitigation" in the runbook EtcdWalFsyncStalled.'
              diagnosis: ""
              runbook_url: "etcd-probe-exporter runbook EtcdWalFsyncStalled"
              dashboard_url: ""
      - { eval_time: 68m, alertname: EtcdWalFsyncStalled }
  - name: 'EtcdWalFsyncStalled keeps firing if the member exits after the stall, and restarts'
    interval: 1m
    input_series:
      - { series: 'etcd_disk_wal_fsync_duration_seconds_bucket{instance="a:2379",job="etcd",le="8.192"}', values: '100 200 300 stale 10 110' }
      - { series: 'etcd_disk_wal_fsync_duration_seconds_bucket{instance="a:2379",job="etcd",le="+Inf"}', values: '100 200 301 stale 10 110' }
    promql_expr_test:
      - { expr: 'group(ALERTS{alertname="EtcdWalFsyncStalled",alertstate="firing"})', eval_time: 5m, exp_samples: [{ labels: '{}', value: 1 }] }
  - name: 'EtcdWalFsyncStalled needs only the buckets, and pages for the third stall'
    interval: 1m
    input_series:
      - { series: 'etcd_disk_wal_fsync_duration_seconds_bucket{etcd_cluster="prod",etcd_member="m0",instance="a:2379",job="etcd",le="8.192"}', values: '1000+100x15' }
      - { series: 'etcd_disk_wal_fsync_duration_seconds_bucket{etcd_cluster="prod",etcd_member="m0",instance="a:2379",job="etcd",le="+Inf"}', values: '1000 1100 1201+100x5 1802+100x5 2403 2503' }
    alert_rule_test:
      - eval_time: 9m
        alertname: EtcdWalFsyncStalled
        exp_alerts:
          - exp_labels: { severity: warning, etcd_problem: slowness, etcd_cluster: prod, etcd_member: m0, job: etcd, instance: 'a:2379', node: a }
            exp_annotations:
              summary: "etcd member WAL fsync stalled for long enough that clients can lose their leases."
              description: 'Member m0 (prod): a WAL fsync stalled for over 8s. Clients may have lost their leases. Do now: Check the kernel log and the storage of its node, then follow "Mitigation" in the runbook EtcdWalFsyncStalled.'
              diagnosis: ""
              runbook_url: "etcd-probe-exporter runbook EtcdWalFsyncStalled"
              dashboard_url: ""
      - eval_time: 14m
        alertname: EtcdWalFsyncStalled
        exp_alerts:
          - exp_labels: { severity: warning, etcd_problem: slowness, etcd_cluster: prod, etcd_member: m0, job: etcd, instance: 'a:2379', node: a }
            exp_annotations:
              summary: "etcd member WAL fsync stalled for long enough that clients can lose their leases."
              description: 'Member m0 (prod): a WAL fsync stalled for over 8s. Clients may have lost their leases. Do now: Check the kernel log and the storage of its node, then follow "Mitigation" in the runbook EtcdWalFsyncStalled.'
              diagnosis: ""
              runbook_url: "etcd-probe-exporter runbook EtcdWalFsyncStalled"
              dashboard_url: ""
          - exp_labels: { severity: critical, etcd_problem: slowness, etcd_cluster: prod, etcd_member: m0, job: etcd, instance: 'a:2379', node: a }
            exp_annotations:
              summary: "etcd member WAL fsync kept stalling for long enough that clients can lose their leases."
              description: 'Member m0 (prod): 3 WAL fsyncs stalled for over 8s within 15 minutes. Clients may have lost their leases. Do now: Check the kernel log and the storage of its node, then follow "Mitigation" in the runbook EtcdWalFsyncStalled.'
              diagnosis: ""
              runbook_url: "etcd-probe-exporter runbook EtcdWalFsyncStalled"
              dashboard_url: ""
  - name: 'EtcdWalFsyncStalled warns for 30 short or 3 long stalls in an hour, and not for fewer'
    interval: 1m
    input_series:
      - { series: 'etcd_disk_wal_fsync_duration_seconds_bucket{instance="30-short",job="etcd",le="1.024"}', values: '1000+100x20' }
      - { series: 'etcd_disk_wal_fsync_duration_seconds_bucket{instance="30-short",job="etcd",le="+Inf"}', values: '1000+100x9 2030+100x10' }
      - { series: 'etcd_disk_wal_fsync_duration_seconds_bucket{instance="25-short",job="etcd",le="1.024"}', values: '1000+100x20' }
      - { series: 'etcd_disk_wal_fsync_duration_seconds_bucket{instance="25-short",job="etcd",le="+Inf"}', values: '1000+100x9 2025+100x10' }
      - { series: 'etcd_disk_wal_fsync_duration_seconds_bucket{instance="3-long",job="etcd",le="4.096"}', values: '1000+100x20' }
      - { series: 'etcd_disk_wal_fsync_duration_seconds_bucket{instance="3-long",job="etcd",le="+Inf"}', values: '1000+100x9 2003+100x10' }
      - { series: 'etcd_disk_wal_fsync_duration_seconds_bucket{instance="2-long",job="etcd",le="4.096"}', values: '1000+100x20' }
      - { series: 'etcd_disk_wal_fsync_duration_seconds_bucket{instance="2-long",job="etcd",le="+Inf"}', values: '1000+100x9 2002+100x10' }
    promql_expr_test:
      - expr: 'group by (instance) (ALERTS{alertname="EtcdWalFsyncStalled",alertstate="firing",severity="warning",stalls="recurring"})'
        eval_time: 20m
        exp_samples:
          - { labels: '{instance="30-short"}', value: 1 }
          - { labels: '{instance="3-long"}', value: 1 }
  - name: 'The node is that of the target, or else its host without brackets, even if targets differ only in their node'
    interval: 1m
    input_series:
      - { series: 'etcd_disk_wal_fsync_duration_seconds_bucket{instance="[fd00::1]:2381",job="etcd",le="8.192"}', values: '100+100x4' }
      - { series: 'etcd_disk_wal_fsync_duration_seconds_bucket{instance="[fd00::1]:2381",job="etcd",le="+Inf"}', values: '100 200 301+100x2' }
      - { series: 'etcd_disk_wal_fsync_duration_seconds_bucket{instance="localhost:2381",node="a",job="etcd",le="8.192"}', values: '100+100x4' }
      - { series: 'etcd_disk_wal_fsync_duration_seconds_bucket{instance="localhost:2381",node="a",job="etcd",le="+Inf"}', values: '100 200 301+100x2' }
      - { series: 'etcd_disk_wal_fsync_duration_seconds_bucket{instance="localhost:2381",node="b",job="etcd",le="8.192"}', values: '100+100x4' }
      - { series: 'etcd_disk_wal_fsync_duration_seconds_bucket{instance="localhost:2381",node="b",job="etcd",le="+Inf"}', values: '100 200 301+100x2' }
      - { series: 'etcd_disk_wal_fsync_duration_seconds_bucket{instance="localhost:2381",node="healthy",job="etcd",le="8.192"}', values: '100+100x4' }
      - { series: 'etcd_disk_wal_fsync_duration_seconds_bucket{instance="localhost:2381",node="healthy",job="etcd",le="+Inf"}', values: '100 200 300+100x2' }
      - { series: 'etcd_network_snapshot_send_failures{instance="[fd00::1]:2381",job="etcd"}', values: '0 0 1 1 1' }
    promql_expr_test:
      - expr: 'group by (alertname, node) (ALERTS{alertname=~"EtcdWalFsyncStalled|EtcdSnapshotSendFailing",alertstate="firing"})'
        eval_time: 4m
        exp_samples:
          - { labels: '{alertname="EtcdWalFsyncStalled",node="fd00::1"}', value: 1 }
          - { labels: '{alertname="EtcdWalFsyncStalled",node="a"}', value: 1 }
          - { labels: '{alertname="EtcdWalFsyncStalled",node="b"}', value: 1 }
          - { labels: '{alertname="EtcdSnapshotSendFailing",node="fd00::1"}', value: 1 }
