# MissingDiskMetricsTests has the further cases, for both rule sets.
rule_files: [../etcd-server.rules.yml]
evaluation_interval: 1m
tests:
  - name: 'EtcdDiskMetricsMissing fires after ten minutes, and resolves once the member is scraped'
    interval: 1m
    input_series:
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="a:2379",job="any",instance="x:10379"}', values: '1x20' }
      - { series: 'etcd_probe_member_info{etcd_cluster="prod",etcd_endpoint="a:2379",member_id="a",job="any",instance="x:10379"}', values: '1x20' }
      - { series: 'etcd_probe_success{etcd_cluster="prod",etcd_endpoint="a:2379",operation="get",job="any",instance="x:10379"}', values: '1x20' }
      - { series: 'etcd_disk_wal_fsync_duration_seconds_bucket{etcd_cluster="prod",job="etcd",instance="a:2379",le="+Inf"}', values: '_x12 1+9x8' }
      - { series: 'etcd_disk_backend_commit_duration_seconds_bucket{etcd_cluster="prod",job="etcd",instance="a:2379",le="+Inf"}', values: '_x12 1+9x8' }
    alert_rule_test:
      - { eval_time: 9m, alertname: EtcdDiskMetricsMissing }
      - eval_time: 10m
        alertname: EtcdDiskMetricsMissing
        exp_alerts:
          - exp_labels: { severity: warning, etcd_problem: EtcdDiskMetricsMissing, etcd_cluster: prod }
            exp_annotations:
              summary: "The disk alerts of an etcd cluster have no data."
              description: 'Cluster prod: Prometheus lacks a member''s WAL fsync or backend commit histogram, so its disk latency alerts cannot fire. Do now: Check that Prometheus scrapes every member, as in "Mitigation" in the runbook EtcdDiskMetricsMissing.'
              diagnosis: ""
              runbook_url: "etcd-probe-exporter runbook EtcdDiskMetricsMissing"
              dashboard_url: ""
      - { eval_time: 20m, alertname: EtcdDiskMetricsMissing }
