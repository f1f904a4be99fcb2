# Boundary and isolation tests that involve several rule files. See probe-alert-thresholds.test.yml.
rule_files: [../etcd-probe.rules.yml, ../etcd-server.rules.yml, ../etcd-probe-exporter.rules.yml]
group_eval_order: [etcd-probe-exporter, etcd-probe-identity, etcd-probe-outage, etcd-probe-cluster, etcd-probe-endpoint, etcd-probe-budget-sources, etcd-probe-error-budget, etcd-probe-upkeep, etcd-server]
evaluation_interval: 1m
tests:
  - name: 'EtcdDiskStalled: does not fire when the exporter reports that the member receives no entries'
    interval: 15s
    input_series:
      - { series: 'etcd_server_has_leader{job="etcd",instance="a:2379",etcd_cluster="prod",etcd_endpoint="a:2379"}', values: '1x80' }
      - { series: 'etcd_disk_wal_fsync_duration_seconds_bucket{job="etcd",instance="a:2379",etcd_cluster="prod",etcd_endpoint="a:2379",le="+Inf"}', values: '0+20x80' }
      - { series: 'etcd_server_proposals_committed_total{job="etcd",instance="a:2379",etcd_cluster="prod",etcd_endpoint="a:2379"}', values: '0+20x80' }
      - { series: 'etcd_server_has_leader{job="etcd",instance="b:2379",etcd_cluster="prod",etcd_endpoint="b:2379"}', values: '1x80' }
      - { series: 'etcd_disk_wal_fsync_duration_seconds_bucket{job="etcd",instance="b:2379",etcd_cluster="prod",etcd_endpoint="b:2379",le="+Inf"}', values: '90x80' }
      - { series: 'etcd_server_proposals_committed_total{job="etcd",instance="b:2379",etcd_cluster="prod",etcd_endpoint="b:2379"}', values: '90x80' }
      - { series: 'etcd_server_has_leader{job="etcd",instance="d:2379",etcd_cluster="prod",etcd_endpoint="d:2379"}', values: '1x80' }
      - { series: 'etcd_disk_wal_fsync_duration_seconds_bucket{job="etcd",instance="d:2379",etcd_cluster="prod",etcd_endpoint="d:2379",le="+Inf"}', values: '90x80' }
      - { series: 'etcd_server_proposals_committed_total{job="etcd",instance="d:2379",etcd_cluster="prod",etcd_endpoint="d:2379"}', values: '90x80' }
      - { series: 'etcd_probe_endpoint_cause_info{etcd_cluster="prod",etcd_endpoint="b:2379",cause="entries_lost"}', values: '1x80' }
      - { series: 'etcd_probe_endpoint_cause_info{etcd_cluster="prod",etcd_endpoint="d:2379",cause="disk_hangs"}', values: '1x80' }
    promql_expr_test:
      - expr: 'count by (instance) (ALERTS{alertname="EtcdDiskStalled",alertstate="firing"}) > bool 0'
        eval_time: 10m
        exp_samples:
          - { labels: '{instance="d:2379"}', value: 1 }
  - name: 'EtcdDatabaseFillingUp: fires only once when the exporter also reports the endpoint''s quota'
    interval: 15s
    input_series:
      - { series: 'etcd_probe_member_db_size_bytes{etcd_cluster="known",etcd_endpoint="a:2379",job="any",instance="x:10379"}', values: '1960000000+83333x200' }
      - { series: 'etcd_mvcc_db_total_size_in_bytes{instance="known-a:1",job="etcd",etcd_cluster="known",etcd_endpoint="a:2379"}', values: '1960000000+83333x200' }
      - { series: 'etcd_server_quota_backend_bytes{instance="known-a:1",job="etcd",etcd_cluster="known",etcd_endpoint="a:2379"}', values: '2000000000x200' }
      - { series: 'etcd_mvcc_db_total_size_in_bytes{instance="known-b:1",job="etcd",etcd_cluster="known",etcd_endpoint="b:2379"}', values: '1960000000+83333x200' }
      - { series: 'etcd_server_quota_backend_bytes{instance="known-b:1",job="etcd",etcd_cluster="known",etcd_endpoint="b:2379"}', values: '2000000000x200' }
      - { series: 'etcd_mvcc_db_total_size_in_bytes{instance="new-a:1",job="etcd",etcd_cluster="new",etcd_endpoint="a:2379"}', values: '1960000000+83333x200' }
      - { series: 'etcd_server_quota_backend_bytes{instance="new-a:1",job="etcd",etcd_cluster="new",etcd_endpoint="a:2379"}', values: '2000000000x200' }
      - { series: 'etcd_mvcc_db_total_size_in_bytes{instance="new-b:1",job="etcd",etcd_cluster="new",etcd_endpoint="b:2379"}', values: '1960000000+83333x200' }
      - { series: 'etcd_server_quota_backend_bytes{instance="new-b:1",job="etcd",etcd_cluster="new",etcd_endpoint="b:2379"}', values: '2000000000x200' }
      - { series: 'etcd_probe_member_db_quota_bytes{etcd_cluster="known",etcd_endpoint="a:2379",job="any",instance="x:10379"}', values: '2000000000x200' }
    promql_expr_test:
      - expr: 'count by (instance) (ALERTS{alertname="EtcdDatabaseFillingUp",alertstate="firing",severity="critical"}) > bool 0'
        eval_time: 10m
        exp_samples:
          - { labels: '{instance="known-b:1"}', value: 1 }
          - { labels: '{instance="new-a:1"}', value: 1 }
          - { labels: '{instance="new-b:1"}', value: 1 }
      - expr: 'count by (instance) (ALERTS{alertname="EtcdDatabaseFillingUp",alertstate="firing",severity="warning"}) > bool 0'
        eval_time: 40m
        exp_samples:
          - { labels: '{instance="known-b:1"}', value: 1 }
          - { labels: '{instance="new-a:1"}', value: 1 }
          - { labels: '{instance="new-b:1"}', value: 1 }
  - name: 'EtcdDatabaseFillingUp: pages although an exporter reports a smaller database under the same labels'
    interval: 15s
    input_series:
      - { series: 'etcd_mvcc_db_total_size_in_bytes{instance="a:1",job="etcd",etcd_cluster="default",etcd_endpoint="a:2379"}', values: '1960000000x8' }
      - { series: 'etcd_server_quota_backend_bytes{instance="a:1",job="etcd",etcd_cluster="default",etcd_endpoint="a:2379"}', values: '2000000000x8' }
      - { series: 'etcd_probe_member_db_size_bytes{etcd_cluster="default",etcd_endpoint="a:2379",job="any",instance="x:10379"}', values: '1000000x8' }
      - { series: 'etcd_probe_member_db_quota_bytes{etcd_cluster="default",etcd_endpoint="a:2379",job="any",instance="x:10379"}', values: '2000000000x8' }
    promql_expr_test:
      - expr: 'count by (instance) (ALERTS{alertname="EtcdDatabaseFillingUp",alertstate="firing",severity="critical"}) > bool 0'
        eval_time: 1m
        exp_samples:
          - { labels: '{instance="a:1"}', value: 1 }
  - name: 'A quota of -1 is treated as no quota'
    interval: 1m
    input_series:
      - { series: 'etcd_mvcc_db_total_size_in_bytes{job="etcd",instance="a:2379"}', values: '1000000000+1000000x200' }
      - { series: 'etcd_server_quota_backend_bytes{job="etcd",instance="a:2379"}', values: '-1x200' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="a:2379",job="any",instance="x:10379",source="configured"}', values: '1x200' }
      - { series: 'etcd_probe_member_db_size_bytes{etcd_cluster="prod",etcd_endpoint="a:2379",job="any",instance="x:10379"}', values: '1000000000+1000000x200' }
      - { series: 'etcd_probe_member_db_quota_bytes{etcd_cluster="prod",etcd_endpoint="a:2379",job="any",instance="x:10379"}', values: '-1x200' }
    promql_expr_test:
      - expr: 'count by (alertname) (ALERTS{alertname=~"EtcdDatabase(FillingUp|QuotaLow)"})'
        eval_time: 2h
