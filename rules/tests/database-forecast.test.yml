# Forecasts based on a week of data. One day is 48 samples.
rule_files: [../etcd-probe.rules.yml, ../etcd-server.rules.yml]
group_eval_order: [etcd-probe-identity, etcd-probe-outage, etcd-probe-cluster, etcd-probe-endpoint, etcd-probe-budget-sources, etcd-probe-error-budget, etcd-probe-upkeep, etcd-server]
evaluation_interval: 30m
tests:
  - name: 'An uncompacted database warns a week before it is full and resolves after compaction; slow or one-time growth does not warn'
    interval: 30m
    input_series:
      - series: 'etcd_probe_member_db_quota_bytes{etcd_cluster="prod",etcd_endpoint="a:2379",instance="x:10379",job="any"}'
        values: '8000000000x499'
      - series: 'etcd_probe_member_db_size_in_use_bytes{etcd_cluster="prod",etcd_endpoint="a:2379",instance="x:10379",job="any"}'
        values: '3000000000+10416666x191 4800000000+10416666x144 500000000x99'
      - series: 'etcd_probe_member_db_quota_bytes{etcd_cluster="slow",etcd_endpoint="a:2379",instance="x:10379",job="any"}'
        values: '8000000000x499'
      - series: 'etcd_probe_member_db_size_in_use_bytes{etcd_cluster="slow",etcd_endpoint="a:2379",instance="x:10379",job="any"}'
        values: '3500000000+6249999x466'
      - series: 'etcd_probe_member_db_quota_bytes{etcd_cluster="once",etcd_endpoint="a:2379",instance="x:10379",job="any"}'
        values: '8000000000x499'
      - series: 'etcd_probe_member_db_size_in_use_bytes{etcd_cluster="once",etcd_endpoint="a:2379",instance="x:10379",job="any"}'
        values: '1000000000x191 1500000000+1500000000x2 5000000000x299'
      - series: 'etcd_probe_member_db_quota_bytes{etcd_cluster="none",etcd_endpoint="a:2379",instance="x:10379",job="any"}'
        values: '-1x499'
      - series: 'etcd_probe_member_db_size_in_use_bytes{etcd_cluster="none",etcd_endpoint="a:2379",instance="x:10379",job="any"}'
        values: '3000000000+10416666x399'
    alert_rule_test:
      - eval_time: 4d12h
        alertname: EtcdDatabaseGrowing
      - eval_time: 6d
        alertname: EtcdDatabaseGrowing
        exp_alerts:
          - exp_labels: { severity: warning, etcd_problem: EtcdDatabaseGrowing, etcd_cluster: prod }
            exp_annotations:
              summary: "etcd database is projected to reach its quota within days."
              description: 'Cluster prod: the database will reach its quota in 4d 19h 54m 4s at the last week''s growth rate. Do now: Check that compaction runs, then follow "Mitigation" in the runbook EtcdDatabaseGrowing.'
              diagnosis: ""
              runbook_url: "etcd-probe-exporter runbook EtcdDatabaseGrowing"
              dashboard_url: ""
      - eval_time: 7d6h
        alertname: EtcdDatabaseGrowing
  - name: 'If the exporter does not report the quota, the forecast uses etcd''s own metrics'
    interval: 30m
    input_series:
      - series: 'etcd_server_quota_backend_bytes{job="etcd",instance="a:2379",etcd_cluster="prod",etcd_endpoint="a:2379",etcd_member="m1"}'
        values: '8000000000x499'
      - series: 'etcd_mvcc_db_total_size_in_use_in_bytes{job="etcd",instance="a:2379",etcd_cluster="prod",etcd_endpoint="a:2379",etcd_member="m1"}'
        values: '3000000000+10416666x336 500000000x99'
      - series: 'etcd_server_quota_backend_bytes{job="etcd",instance="b:2379",etcd_cluster="slow",etcd_endpoint="b:2379",etcd_member="m1"}'
        values: '8000000000x499'
      - series: 'etcd_mvcc_db_total_size_in_use_in_bytes{job="etcd",instance="b:2379",etcd_cluster="slow",etcd_endpoint="b:2379",etcd_member="m1"}'
        values: '3500000000+6249999x466'
      - series: 'etcd_server_quota_backend_bytes{job="etcd",instance="c:2379",etcd_cluster="none",etcd_endpoint="c:2379",etcd_member="m1"}'
        values: '0x499'
      - series: 'etcd_mvcc_db_total_size_in_use_in_bytes{job="etcd",instance="c:2379",etcd_cluster="none",etcd_endpoint="c:2379",etcd_member="m1"}'
        values: '3000000000+10416666x399'
      - series: 'etcd_server_quota_backend_bytes{job="etcd",instance="d:2379",etcd_cluster="once",etcd_endpoint="d:2379",etcd_member="m1"}'
        values: '8000000000x499'
      - series: 'etcd_mvcc_db_total_size_in_use_in_bytes{job="etcd",instance="d:2379",etcd_cluster="once",etcd_endpoint="d:2379",etcd_member="m1"}'
        values: '1000000000x191 1500000000+1500000000x2 5000000000x299'
      - series: 'etcd_debugging_mvcc_current_revision{job="etcd",instance="a:2379",etcd_cluster="prod",etcd_endpoint="a:2379",etcd_member="m1"}'
        values: '1000+3000x466'
      - series: 'etcd_debugging_mvcc_compact_revision{job="etcd",instance="a:2379",etcd_cluster="prod",etcd_endpoint="a:2379",etcd_member="m1"}'
        values: '1000x466'
      - series: 'etcd_server_quota_backend_bytes{job="etcd",instance="e:2379",etcd_cluster="new",etcd_endpoint="e:2379",etcd_member="m1"}'
        values: '8000000000x499'
      - series: 'etcd_mvcc_db_total_size_in_use_in_bytes{job="etcd",instance="e:2379",etcd_cluster="new",etcd_endpoint="e:2379",etcd_member="m1"}'
        values: '3000000000+10416666x336 500000000x99'
      - series: 'etcd_probe_member_db_quota_bytes{etcd_cluster="new",etcd_endpoint="e:2379",instance="x:10379",job="any"}'
        values: '8000000000x499'
    alert_rule_test:
      - eval_time: 4d12h
        alertname: EtcdDatabaseGrowing
      - eval_time: 6d
        alertname: EtcdDatabaseGrowing
        exp_alerts:
          - exp_labels: { severity: warning, etcd_problem: EtcdDatabaseGrowing, job: etcd, instance: 'a:2379', etcd_cluster: prod, etcd_endpoint: 'a:2379', etcd_member: m1, node: a }
            exp_annotations:
              summary: "etcd database is projected to reach its quota within days."
              description: 'Member m1 (prod): the database will reach its quota in 4d 0h 0m 0s at the last week''s growth rate. Do now: Check that compaction runs, then follow "Mitigation" in the runbook EtcdDatabaseGrowing.'
              diagnosis: ""
              runbook_url: "etcd-probe-exporter runbook EtcdDatabaseGrowing"
              dashboard_url: ""
      - eval_time: 7d6h
        alertname: EtcdDatabaseGrowing
