# Gradual problems that etcd's own metrics show.
rule_files: [../etcd-server.rules.yml]
evaluation_interval: 1m
tests:
  - name: 'A database file 25 times its in-use size warns; a small or half-full file does not'
    interval: 1m
    input_series:
      - series: 'etcd_mvcc_db_total_size_in_bytes{job="etcd",instance="a:2379",etcd_cluster="prod",etcd_member="m1"}'
        values: '2500000000x120 100000000x60'
      - series: 'etcd_mvcc_db_total_size_in_use_in_bytes{job="etcd",instance="a:2379",etcd_cluster="prod",etcd_member="m1"}'
        values: '100000000x180'
      - series: 'etcd_mvcc_db_total_size_in_bytes{job="etcd",instance="b:2379"}'
        values: '90000000x180'
      - series: 'etcd_mvcc_db_total_size_in_use_in_bytes{job="etcd",instance="b:2379"}'
        values: '1000000x180'
      - series: 'etcd_mvcc_db_total_size_in_bytes{job="etcd",instance="c:2379"}'
        values: '2000000000x180'
      - series: 'etcd_mvcc_db_total_size_in_use_in_bytes{job="etcd",instance="c:2379"}'
        values: '600000000x180'
    alert_rule_test:
      - eval_time: 59m
        alertname: EtcdDatabaseFragmented
      - eval_time: 1h30m
        alertname: EtcdDatabaseFragmented
        exp_alerts:
          - exp_labels: { severity: warning, etcd_problem: EtcdDatabaseFragmented, job: etcd, instance: 'a:2379', etcd_cluster: prod, etcd_member: m1, node: a }
            exp_annotations:
              summary: "etcd database is highly fragmented."
              description: 'Member m1 (prod): only 4% of the database file is in use. Do now: Check the free disk space of the member. During low traffic, follow "Defragment" in the runbook DatabaseSpace.'
              diagnosis: ""
              runbook_url: "etcd-probe-exporter runbook EtcdDatabaseFragmented"
              dashboard_url: ""
      - eval_time: 2h30m
        alertname: EtcdDatabaseFragmented
  - name: 'Slow watchers or pending events warn after 15 minutes; a short burst does not'
    interval: 1m
    input_series:
      - series: 'etcd_debugging_mvcc_slow_watcher_total{job="etcd",instance="a:2379",etcd_cluster="prod"}'
        values: '0x30 3x30 0x60'
      - series: 'etcd_debugging_mvcc_slow_watcher_total{job="etcd",instance="b:2379",etcd_cluster="prod"}'
        values: '0x30 3x5 0x90'
      - series: 'etcd_debugging_mvcc_pending_events_total{job="etcd",instance="c:2379",etcd_cluster="prod"}'
        values: '0x30 20000x30 100x60'
    alert_rule_test:
      - eval_time: 40m
        alertname: EtcdWatchersSlow
      - eval_time: 50m
        alertname: EtcdWatchersSlow
        exp_alerts:
          - exp_labels: { severity: warning, etcd_problem: EtcdWatchersSlow, job: etcd, instance: 'a:2379', etcd_cluster: prod, node: a }
            exp_annotations:
              summary: "etcd member has slow watchers."
              description: 'Member a:2379 (prod) has had slow watchers or pending watch events for 15 minutes (currently 3). Do now: Find the client that is not reading its watches, then follow "Mitigation" in the runbook EtcdWatchersSlow.'
              diagnosis: ""
              runbook_url: "etcd-probe-exporter runbook EtcdWatchersSlow"
              dashboard_url: ""
          - exp_labels: { severity: warning, etcd_problem: EtcdWatchersSlow, job: etcd, instance: 'c:2379', etcd_cluster: prod, node: c }
            exp_annotations:
              summary: "etcd member has slow watchers."
              description: 'Member c:2379 (prod) has had slow watchers or pending watch events for 15 minutes (currently 20000). Do now: Find the client that is not reading its watches, then follow "Mitigation" in the runbook EtcdWatchersSlow.'
              diagnosis: ""
              runbook_url: "etcd-probe-exporter runbook EtcdWatchersSlow"
              dashboard_url: ""
      - eval_time: 80m
        alertname: EtcdWatchersSlow
  - name: 'The first failed snapshot send warns even though it creates the series, and the alert resolves'
    interval: 1m
    input_series:
      - series: 'etcd_network_snapshot_send_failures{job="etcd",instance="a:2379",etcd_cluster="prod",To="b1"}'
        values: '_x30 1x10 2x60'
    alert_rule_test:
      - eval_time: 25m
        alertname: EtcdSnapshotSendFailing
      - eval_time: 31m
        alertname: EtcdSnapshotSendFailing
        exp_alerts:
          - exp_labels: { severity: warning, etcd_problem: EtcdSnapshotSendFailing, job: etcd, instance: 'a:2379', etcd_cluster: prod, To: b1, node: a }
            exp_annotations:
              summary: "etcd leader is failing to send a snapshot."
              description: 'Member a:2379 (prod) failed to send a snapshot to peer b1 in the last 15 minutes. Do now: Read both members'' log output, then follow "Mitigation" in the runbook EtcdSnapshotSendFailing.'
              diagnosis: ""
              runbook_url: "etcd-probe-exporter runbook EtcdSnapshotSendFailing"
              dashboard_url: ""
      - eval_time: 50m
        alertname: EtcdSnapshotSendFailing
        exp_alerts:
          - exp_labels: { severity: warning, etcd_problem: EtcdSnapshotSendFailing, job: etcd, instance: 'a:2379', etcd_cluster: prod, To: b1, node: a }
            exp_annotations:
              summary: "etcd leader is failing to send a snapshot."
              description: 'Member a:2379 (prod) failed to send a snapshot to peer b1 in the last 15 minutes. Do now: Read both members'' log output, then follow "Mitigation" in the runbook EtcdSnapshotSendFailing.'
              diagnosis: ""
              runbook_url: "etcd-probe-exporter runbook EtcdSnapshotSendFailing"
              dashboard_url: ""
      - eval_time: 90m
        alertname: EtcdSnapshotSendFailing
