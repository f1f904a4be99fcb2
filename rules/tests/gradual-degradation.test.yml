# Gradual problems: growth, aging and slowdowns that cause no failed requests.
rule_files: [../etcd-probe.rules.yml, ../etcd-server.rules.yml]
group_eval_order: [etcd-probe-identity, etcd-probe-outage, etcd-probe-cluster, etcd-probe-endpoint, etcd-probe-budget-sources, etcd-probe-error-budget, etcd-probe-upkeep, etcd-server]
evaluation_interval: 2m
tests:
  - name: 'A multi-second stall every five minutes warns and resolves; a single election does not warn'
    interval: 1m
    input_series:
      # Twelve puts per minute. In prod, one in sixty is slow for four hours. In the other cluster, three are slow in two hours.
      - series: 'etcd_probe_cluster_put_excess_seconds_bucket{etcd_cluster="prod",instance="x:10379",job="any",le="+Inf"}'
        values: '0+12x600'
      - series: 'etcd_probe_cluster_attempts_total{etcd_cluster="prod",operation="put",instance="x:10379",job="any"}'
        values: '0+12x600'
      - series: 'etcd_probe_cluster_put_excess_seconds_bucket{etcd_cluster="prod",le="0.5",instance="x:10379",job="any"}'
        values: '0+11.8x240 2844+12x360'
      - series: 'etcd_probe_cluster_put_excess_seconds_bucket{etcd_cluster="other",instance="x:10379",job="any",le="+Inf"}'
        values: '0+12x600'
      - series: 'etcd_probe_cluster_attempts_total{etcd_cluster="other",operation="put",instance="x:10379",job="any"}'
        values: '0+12x600'
      - series: 'etcd_probe_cluster_put_excess_seconds_bucket{etcd_cluster="other",le="0.5",instance="x:10379",job="any"}'
        values: '0+12x120 1449+12x480'
    alert_rule_test:
      - eval_time: 30m
        alertname: EtcdWriteLatencyBudgetBurn
      - eval_time: 4h
        alertname: EtcdWriteLatencyBudgetBurn
        exp_alerts:
          - exp_labels: { severity: warning, etcd_problem: slowness, etcd_cluster: prod }
            exp_annotations:
              summary: "etcd cluster was burning its write latency budget too fast."
              description: 'Cluster prod: 1.667% of successful writes within 6 hours took longer than 500ms, excluding network RTT (budget 0.1%). Do now: Run etcd-probe-exporter check, then follow "Mitigation" in the runbook EtcdWriteLatencyBudgetBurn.'
              diagnosis: ""
              runbook_url: "etcd-probe-exporter runbook EtcdWriteLatencyBudgetBurn"
              dashboard_url: ""
      - eval_time: 6h
        alertname: EtcdWriteLatencyBudgetBurn
  - name: 'A 10% rate of slow writes pages within an hour and resolves'
    interval: 1m
    input_series:
      - series: 'etcd_probe_cluster_put_excess_seconds_bucket{etcd_cluster="prod",instance="x:10379",job="any",le="+Inf"}'
        values: '0+12x600'
      - series: 'etcd_probe_cluster_attempts_total{etcd_cluster="prod",operation="put",instance="x:10379",job="any"}'
        values: '0+12x600'
      - series: 'etcd_probe_cluster_put_excess_seconds_bucket{etcd_cluster="prod",le="0.5",instance="x:10379",job="any"}'
        values: '0+12x120 1450.8+10.8x99 2532+12x379'
    alert_rule_test:
      - eval_time: 2h6m
        alertname: EtcdWriteLatencyBudgetBurn
      - eval_time: 3h30m
        alertname: EtcdWriteLatencyBudgetBurn
        exp_alerts:
          - exp_labels: { severity: critical, etcd_problem: slowness, etcd_cluster: prod }
            exp_annotations:
              summary: "etcd cluster was burning its write latency budget very fast."
              description: 'Cluster prod: 10% of successful writes within an hour took longer than 500ms, excluding network RTT (budget 0.1%). Do now: Run etcd-probe-exporter check, then follow "Mitigation" in the runbook EtcdWriteLatencyBudgetBurn.'
              diagnosis: ""
              runbook_url: "etcd-probe-exporter runbook EtcdWriteLatencyBudgetBurn"
              dashboard_url: ""
          - exp_labels: { severity: warning, etcd_problem: slowness, etcd_cluster: prod }
            exp_annotations:
              summary: "etcd cluster was burning its write latency budget too fast."
              description: 'Cluster prod: 4.286% of successful writes within 6 hours took longer than 500ms, excluding network RTT (budget 0.1%). Do now: Run etcd-probe-exporter check, then follow "Mitigation" in the runbook EtcdWriteLatencyBudgetBurn.'
              diagnosis: ""
              runbook_url: "etcd-probe-exporter runbook EtcdWriteLatencyBudgetBurn"
              dashboard_url: ""
      - eval_time: 9h
        alertname: EtcdWriteLatencyBudgetBurn
  - name: 'Database growth of 1 GB per hour warns early and pages at 95%; growth that has stopped does not alert'
    interval: 1m
    input_series:
      - series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="a:2379",source="configured",instance="x:10379",job="any"}'
        values: '1x600'
      - series: 'etcd_probe_endpoint_member_info{etcd_cluster="prod",etcd_endpoint="a:2379",member_id="a1",member_name="m1",instance="x:10379",job="any"}'
        values: '1x600'
      - series: 'etcd_probe_endpoint_configured{etcd_cluster="other",etcd_endpoint="a:2379",source="configured",instance="x:10379",job="any"}'
        values: '1x600'
      # The quota is 8 GB. The database stays at 2 GB for two hours, grows by 17 MB per minute to 7.8 GB, and is then defragmented.
      - series: 'etcd_probe_member_db_quota_bytes{etcd_cluster="prod",etcd_endpoint="a:2379",instance="x:10379",job="any"}'
        values: '8000000000x600'
      - series: 'etcd_probe_member_db_size_bytes{etcd_cluster="prod",etcd_endpoint="a:2379",instance="x:10379",job="any"}'
        values: '2000000000x120 2017000000+17000000x340 1000000000x140'
      # Grows once, by 1 GB in ten minutes.
      - series: 'etcd_probe_member_db_quota_bytes{etcd_cluster="other",etcd_endpoint="a:2379",instance="x:10379",job="any"}'
        values: '8000000000x600'
      - series: 'etcd_probe_member_db_size_bytes{etcd_cluster="other",etcd_endpoint="a:2379",instance="x:10379",job="any"}'
        values: '2000000000x120 2100000000+100000000x10 3100000000x460'
    alert_rule_test:
      - eval_time: 2h
        alertname: EtcdDatabaseFillingUp
      - eval_time: 5h
        alertname: EtcdDatabaseFillingUp
        exp_alerts:
          - exp_labels: { severity: warning, etcd_problem: EtcdDatabaseFillingUp, etcd_cluster: prod, etcd_endpoint: 'a:2379', etcd_member: m1, node: a }
            exp_annotations:
              summary: "etcd database is projected to reach its quota within hours."
              description: 'm1 on node a (prod): the database will reach its quota in 2h 52m 56s at the last hour''s growth rate. Do now: Find what fills the database, then follow "Mitigation" in the runbook EtcdDatabaseFillingUp.'
              diagnosis: ""
              runbook_url: "etcd-probe-exporter runbook EtcdDatabaseFillingUp"
              dashboard_url: ""
      - eval_time: 7h38m
        alertname: EtcdDatabaseFillingUp
        exp_alerts:
          - exp_labels: { severity: warning, etcd_problem: EtcdDatabaseFillingUp, etcd_cluster: prod, etcd_endpoint: 'a:2379', etcd_member: m1, node: a }
            exp_annotations:
              summary: "etcd database is projected to reach its quota within hours."
              description: 'm1 on node a (prod): the database will reach its quota in 14m 56s at the last hour''s growth rate. Do now: Find what fills the database, then follow "Mitigation" in the runbook EtcdDatabaseFillingUp.'
              diagnosis: ""
              runbook_url: "etcd-probe-exporter runbook EtcdDatabaseFillingUp"
              dashboard_url: ""
          - exp_labels: { severity: critical, etcd_problem: resources, etcd_cluster: prod, etcd_endpoint: 'a:2379', etcd_member: m1, node: a }
            exp_annotations:
              summary: "etcd database is at or near its quota."
              description: 'm1 on node a (prod): the database is at 96.83% of its quota. Do now: Find what fills the database, then follow "Mitigation" in the runbook EtcdDatabaseFillingUp.'
              diagnosis: ""
              runbook_url: "etcd-probe-exporter runbook EtcdDatabaseFillingUp"
              dashboard_url: ""
      - eval_time: 9h30m
        alertname: EtcdDatabaseFillingUp
  - name: 'If the exporter does not report the quota, etcd''s own metrics trigger the same alerts without duplicates'
    interval: 1m
    input_series:
      - { series: 'etcd_probe_member_db_size_bytes{etcd_cluster="new",etcd_endpoint="b:2379",job="any",instance="x:10379"}', values: '2000000000x120 2017000000+17000000x340 1000000000x140' }
      - series: 'etcd_server_quota_backend_bytes{job="etcd",instance="a:2379",etcd_cluster="prod",etcd_endpoint="a:2379",etcd_member="m1"}'
        values: '8000000000x600'
      - series: 'etcd_mvcc_db_total_size_in_bytes{job="etcd",instance="a:2379",etcd_cluster="prod",etcd_endpoint="a:2379",etcd_member="m1"}'
        values: '2000000000x120 2017000000+17000000x340 1000000000x140'
      - series: 'etcd_server_quota_backend_bytes{job="etcd",instance="b:2379",etcd_cluster="new",etcd_endpoint="b:2379",etcd_member="m1"}'
        values: '8000000000x600'
      - series: 'etcd_mvcc_db_total_size_in_bytes{job="etcd",instance="b:2379",etcd_cluster="new",etcd_endpoint="b:2379",etcd_member="m1"}'
        values: '2000000000x120 2017000000+17000000x340 1000000000x140'
      - series: 'etcd_probe_member_db_quota_bytes{etcd_cluster="new",etcd_endpoint="b:2379",instance="x:10379",job="any"}'
        values: '8000000000x600'
    alert_rule_test:
      - eval_time: 2h
        alertname: EtcdDatabaseFillingUp
      - eval_time: 5h
        alertname: EtcdDatabaseFillingUp
        exp_alerts:
          - exp_labels: { severity: warning, etcd_problem: EtcdDatabaseFillingUp, job: etcd, instance: 'a:2379', etcd_cluster: prod, etcd_endpoint: 'a:2379', etcd_member: m1, node: a }
            exp_annotations:
              summary: "etcd database is projected to reach its quota within hours."
              description: 'Member m1 (prod): the database will reach its quota in 2h 52m 56s at the last hour''s growth rate. Do now: Find what fills the database, then follow "Mitigation" in the runbook EtcdDatabaseFillingUp.'
              diagnosis: ""
              runbook_url: "etcd-probe-exporter runbook EtcdDatabaseFillingUp"
              dashboard_url: ""
      - eval_time: 7h38m
        alertname: EtcdDatabaseFillingUp
        exp_alerts:
          - exp_labels: { severity: warning, etcd_problem: EtcdDatabaseFillingUp, job: etcd, instance: 'a:2379', etcd_cluster: prod, etcd_endpoint: 'a:2379', etcd_member: m1, node: a }
            exp_annotations:
              summary: "etcd database is projected to reach its quota within hours."
              description: 'Member m1 (prod): the database will reach its quota in 14m 56s at the last hour''s growth rate. Do now: Find what fills the database, then follow "Mitigation" in the runbook EtcdDatabaseFillingUp.'
              diagnosis: ""
              runbook_url: "etcd-probe-exporter runbook EtcdDatabaseFillingUp"
              dashboard_url: ""
          - exp_labels: { severity: critical, etcd_problem: resources, job: etcd, instance: 'a:2379', etcd_cluster: prod, etcd_endpoint: 'a:2379', etcd_member: m1, node: a }
            exp_annotations:
              summary: "etcd database is at or near its quota."
              description: 'Member m1 (prod): the database is at 96.83% of its quota. Do now: Find what fills the database, then follow "Mitigation" in the runbook EtcdDatabaseFillingUp.'
              diagnosis: ""
              runbook_url: "etcd-probe-exporter runbook EtcdDatabaseFillingUp"
              dashboard_url: ""
      - eval_time: 9h30m
        alertname: EtcdDatabaseFillingUp
  - name: 'Mixed versions warn after an hour but not after 30 minutes; an unknown version is ignored'
    interval: 1m
    input_series:
      - series: 'etcd_probe_member_info{etcd_cluster="prod",etcd_endpoint="a:2379",member_id="a1",member_name="m1",version="3.5.30",cluster_id="c",instance="x:10379",job="any"}'
        values: '1x120 stale'
      - series: 'etcd_probe_member_info{etcd_cluster="prod",etcd_endpoint="a:2379",member_id="a1",member_name="m1",version="3.6.1",cluster_id="c",instance="x:10379",job="any"}'
        values: '_x121 1x120'
      - series: 'etcd_probe_member_info{etcd_cluster="prod",etcd_endpoint="b:2379",member_id="b1",member_name="m2",version="3.6.1",cluster_id="c",instance="x:10379",job="any"}'
        values: '1x240'
      - series: 'etcd_probe_member_info{etcd_cluster="other",etcd_endpoint="a:2379",member_id="a1",member_name="m1",version="",cluster_id="d",instance="x:10379",job="any"}'
        values: '1x240'
      - series: 'etcd_probe_member_info{etcd_cluster="other",etcd_endpoint="b:2379",member_id="b1",member_name="m2",version="3.6.1",cluster_id="d",instance="x:10379",job="any"}'
        values: '1x240'
    alert_rule_test:
      - eval_time: 55m
        alertname: EtcdVersionsDiffer
      - eval_time: 65m
        alertname: EtcdVersionsDiffer
        exp_alerts:
          - exp_labels: { severity: warning, etcd_problem: EtcdVersionsDiffer, etcd_cluster: prod }
            exp_annotations:
              summary: "etcd members are running different versions."
              description: 'Cluster prod has been running 2 different etcd versions for 1 hour. Do now: Run etcd-probe-exporter check, then follow "Mitigation" in the runbook EtcdVersionsDiffer.'
              diagnosis: ""
              runbook_url: "etcd-probe-exporter runbook EtcdVersionsDiffer"
              dashboard_url: ""
      - eval_time: 130m
        alertname: EtcdVersionsDiffer
  - name: 'A caught-up learner warns after an hour unless it is promoted in time'
    interval: 1m
    input_series:
      - series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="d:2379",source="configured",instance="x:10379",job="any"}'
        values: '1x200'
      - series: 'etcd_probe_endpoint_member_info{etcd_cluster="prod",etcd_endpoint="d:2379",member_id="d1",member_name="m4",instance="x:10379",job="any"}'
        values: '1x200'
      - series: 'etcd_probe_member_is_learner{etcd_cluster="prod",etcd_endpoint="d:2379",instance="x:10379",job="any"}'
        values: '1x90 0x100'
      - series: 'etcd_probe_member_raft_applied_index{etcd_cluster="prod",etcd_endpoint="d:2379",instance="x:10379",job="any"}'
        values: '100x200'
      - series: 'etcd_probe_endpoint_configured{etcd_cluster="other",etcd_endpoint="d:2379",source="configured",instance="x:10379",job="any"}'
        values: '1x200'
      - series: 'etcd_probe_member_is_learner{etcd_cluster="other",etcd_endpoint="d:2379",instance="x:10379",job="any"}'
        values: '1x50 0x150'
      - series: 'etcd_probe_member_raft_applied_index{etcd_cluster="other",etcd_endpoint="d:2379",instance="x:10379",job="any"}'
        values: '100x200'
    alert_rule_test:
      - eval_time: 58m
        alertname: EtcdLearnerLagging
      - eval_time: 65m
        alertname: EtcdLearnerLagging
        exp_alerts:
          - exp_labels: { severity: warning, etcd_problem: EtcdLearnerLagging, etcd_cluster: prod, etcd_endpoint: 'd:2379', etcd_member: m4, node: d }
            exp_annotations:
              summary: "etcd learner is lagging or has not been promoted."
              description: 'm4 on node d (prod) has been a learner for an hour. Do now: Compare its raft index with the leader''s, then follow "Mitigation" in the runbook EtcdLearnerLagging.'
              diagnosis: ""
              runbook_url: "etcd-probe-exporter runbook EtcdLearnerLagging"
              dashboard_url: ""
      - eval_time: 120m
        alertname: EtcdLearnerLagging
  - name: 'EtcdWriteErrorBudgetBurn warns when 1% of writes fail for hours'
    interval: 1m
    input_series:
      - series: 'etcd_probe_cluster_attempts_total{etcd_cluster="prod",operation="put",instance="x:10379",job="any"}'
        values: '0+20x400'
      - series: 'etcd_probe_cluster_failures_total{etcd_cluster="prod",operation="put",reason="timeout",instance="x:10379",job="any"}'
        values: '0+0.2x400'
    alert_rule_test:
      - eval_time: 10m
        alertname: EtcdWriteErrorBudgetBurn
      - eval_time: 5h
        alertname: EtcdWriteErrorBudgetBurn
        exp_alerts:
          - exp_labels: { severity: warning, etcd_problem: slowness, etcd_cluster: prod }
            exp_annotations:
              summary: "etcd cluster is burning its write error budget too fast."
              description: 'Cluster prod: 1% of writes failed on all endpoints in the last 6 hours (budget 0.1%). Do now: Run etcd-probe-exporter report --since 6h, then follow "Mitigation" in the runbook EtcdWriteErrorBudgetBurn.'
              diagnosis: ""
              runbook_url: "etcd-probe-exporter runbook EtcdWriteErrorBudgetBurn"
              dashboard_url: ""
  - name: 'EtcdWriteErrorBudgetBurn pages when an hour consumes days of budget'
    interval: 15s
    input_series:
      - series: 'etcd_probe_cluster_attempts_total{etcd_cluster="prod",operation="put",instance="x:10379",job="any"}'
        values: '0+10x600'
      - series: 'etcd_probe_cluster_failures_total{etcd_cluster="prod",operation="put",reason="timeout",instance="x:10379",job="any"}'
        values: '0+1x300 300x600'
      - series: 'etcd_probe_cluster_attempts_total{etcd_cluster="other",operation="put",instance="x:10379",job="any"}'
        values: '0+10x600'
      - series: 'etcd_probe_cluster_failures_total{etcd_cluster="other",operation="put",reason="timeout",instance="x:10379",job="any"}'
        values: '0x900'
    alert_rule_test:
      - eval_time: 1m
        alertname: EtcdWriteErrorBudgetBurn
      - eval_time: 20m
        alertname: EtcdWriteErrorBudgetBurn
        exp_alerts:
          - exp_labels: { severity: critical, etcd_problem: budget, etcd_cluster: prod }
            exp_annotations:
              summary: "etcd cluster is burning its write error budget very fast."
              description: 'Cluster prod: 3.333% of writes failed on all endpoints in the last hour (budget 0.1%). Do now: Run etcd-probe-exporter report --since 6h, then follow "Mitigation" in the runbook EtcdWriteErrorBudgetBurn.'
              diagnosis: ""
              runbook_url: "etcd-probe-exporter runbook EtcdWriteErrorBudgetBurn"
              dashboard_url: ""
          - exp_labels: { severity: warning, etcd_problem: slowness, etcd_cluster: prod }
            exp_annotations:
              summary: "etcd cluster is burning its write error budget too fast."
              description: 'Cluster prod: 10% of writes failed on all endpoints in the last 6 hours (budget 0.1%). Do now: Run etcd-probe-exporter report --since 6h, then follow "Mitigation" in the runbook EtcdWriteErrorBudgetBurn.'
              diagnosis: ""
              runbook_url: "etcd-probe-exporter runbook EtcdWriteErrorBudgetBurn"
              dashboard_url: ""
      - eval_time: 2h
        alertname: EtcdWriteErrorBudgetBurn
