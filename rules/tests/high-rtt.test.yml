rule_files: [../etcd-probe.rules.yml]
group_eval_order: [etcd-probe-identity, etcd-probe-outage, etcd-probe-cluster, etcd-probe-endpoint, etcd-probe-budget-sources, etcd-probe-error-budget, etcd-probe-upkeep]
evaluation_interval: 1m
tests:
  - name: 'High RTT does not count as slow writes, even when every write takes more than 500ms'
    interval: 15s
    input_series:
      - series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="a:2379",source="configured",instance="x:10379",job="any"}'
        values: '1x400'
      - series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="a:2379",source="configured",instance="x:10379",job="any",prometheus_replica="2"}'
        values: '1x400'
      - series: 'etcd_probe_duration_seconds_bucket{etcd_cluster="prod",etcd_endpoint="a:2379",operation="put",le="0.1",instance="x:10379",job="any"}'
        values: '0x400'
      - series: 'etcd_probe_duration_seconds_count{etcd_cluster="prod",etcd_endpoint="a:2379",operation="put",instance="x:10379",job="any"}'
        values: '0+15x400'
      - series: 'etcd_probe_put_excess_seconds_bucket{etcd_cluster="prod",etcd_endpoint="a:2379",le="0.1",instance="x:10379",job="any"}'
        values: '0+15x120 1800+12x80 2760+15x200'
      - series: 'etcd_probe_put_excess_seconds_bucket{etcd_cluster="prod",etcd_endpoint="a:2379",instance="x:10379",job="any",le="+Inf"}'
        values: '0+15x400'
      - series: 'etcd_probe_put_excess_seconds_bucket{etcd_cluster="prod",etcd_endpoint="a:2379",le="0.1",instance="x:10379",job="any",prometheus_replica="2"}'
        values: '0+15x120 1800+12x80 2760+15x200'
      - series: 'etcd_probe_put_excess_seconds_bucket{etcd_cluster="prod",etcd_endpoint="a:2379",instance="x:10379",job="any",prometheus_replica="2",le="+Inf"}'
        values: '0+15x400'
      - series: 'etcd_probe_cluster_duration_seconds_bucket{etcd_cluster="prod",operation="put",le="0.5",instance="x:10379",job="any"}'
        values: '0x400'
      - series: 'etcd_probe_cluster_duration_seconds_count{etcd_cluster="prod",operation="put",instance="x:10379",job="any"}'
        values: '0+15x400'
      - series: 'etcd_probe_cluster_attempts_total{etcd_cluster="prod",operation="put",instance="x:10379",job="any"}'
        values: '0+15x400'
      - series: 'etcd_probe_cluster_put_excess_seconds_bucket{etcd_cluster="prod",le="0.5",instance="x:10379",job="any"}'
        values: '0+15x120 1800+12x80 2760+15x200'
      - series: 'etcd_probe_cluster_put_excess_seconds_bucket{etcd_cluster="prod",instance="x:10379",job="any",le="+Inf"}'
        values: '0+15x400'
    promql_expr_test:
      - expr: 'count by (alertname) (ALERTS{alertstate="firing",alertname=~"EtcdProbeSlowWrites|EtcdWriteLatencyBudgetBurn"}) > bool 0'
        eval_time: 30m
        exp_samples: []
      - expr: 'count by (alertname) (ALERTS{alertstate="firing",alertname=~"EtcdProbeSlowWrites|EtcdWriteLatencyBudgetBurn"}) > bool 0'
        eval_time: 48m
        exp_samples:
          - labels: '{alertname="EtcdProbeSlowWrites"}'
            value: 1
          - labels: '{alertname="EtcdWriteLatencyBudgetBurn"}'
            value: 1
      - expr: 'count by (alertname) (ALERTS{alertstate="firing",alertname="EtcdProbeSlowWrites"}) > bool 0'
        eval_time: 128m
        exp_samples: []
