# The default rules with a 1m scrape interval, which is the default in Prometheus and Alloy. A single sample then outlasts the shortest
# "for" durations.
rule_files: [../etcd-probe.rules.yml]
evaluation_interval: 15s
tests:
  - name: 'One scrape during a brief leader change does not page'
    interval: 1m
    input_series:
      - series: 'etcd_probe_cluster_writable{etcd_cluster="prod",instance="x:10379",job="any"}'
        values: '1x9 0 1x20'
      - series: 'etcd_probe_cluster_success{etcd_cluster="prod",operation="get",instance="x:10379",job="any"}'
        values: '1x9 0 1x20'
      - series: 'etcd_probe_cluster_failure_tolerance{etcd_cluster="prod",instance="x:10379",job="any"}'
        values: '1x9 -1 1x20'
      - series: 'etcd_probe_cluster_has_leader{etcd_cluster="prod",instance="x:10379",job="any"}'
        values: '1x9 0 1x20'
    promql_expr_test:
      - { expr: 'count_over_time(ALERTS{alertstate="firing",severity="critical"}[30m])', eval_time: 15m, exp_samples: [] }
  - name: 'One scrape during a disk stall does not page'
    interval: 1m
    input_series:
      - series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="a:2379",source="configured",instance="x:10379",job="any"}'
        values: '1x30'
      - series: 'etcd_probe_endpoint_state{etcd_cluster="prod",etcd_endpoint="a:2379",state="write_stalled",instance="x:10379",job="any"}'
        values: '0x9 1 0x20'
      - series: 'etcd_probe_endpoint_stall_info{etcd_cluster="prod",etcd_endpoint="a:2379",where="log",instance="x:10379",job="any"}'
        values: '_x9 1 stale _x19'
      - series: 'etcd_probe_cluster_writable{etcd_cluster="prod",instance="x:10379",job="any"}'
        values: '1x30'
    promql_expr_test:
      - { expr: 'count_over_time(ALERTS{alertstate="firing",severity="critical"}[30m])', eval_time: 15m, exp_samples: [] }
  - name: 'A cluster outage pages 30s after the second scrape'
    interval: 1m
    input_series:
      - series: 'etcd_probe_cluster_writable{etcd_cluster="prod",instance="x:10379",job="any"}'
        values: '1x9 0x20'
      - series: 'etcd_probe_cluster_success{etcd_cluster="prod",operation="get",instance="x:10379",job="any"}'
        values: '1x9 0x20'
      - series: 'etcd_probe_cluster_failure_tolerance{etcd_cluster="prod",instance="x:10379",job="any"}'
        values: '1x9 -1x20'
    promql_expr_test:
      - expr: 'count by (alertname) (ALERTS{alertstate="firing",severity="critical"})'
        eval_time: 11m45s
        exp_samples:
          - { labels: '{alertname="EtcdClusterWritesFailing"}', value: 1 }
          - { labels: '{alertname="EtcdClusterReadsFailing"}', value: 1 }
          - { labels: '{alertname="EtcdQuorumLost"}', value: 1 }
  - name: 'A stalled disk pages 30s after the second scrape'
    interval: 1m
    input_series:
      - series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="a:2379",source="configured",instance="x:10379",job="any"}'
        values: '1x30'
      - series: 'etcd_probe_endpoint_state{etcd_cluster="prod",etcd_endpoint="a:2379",state="write_stalled",instance="x:10379",job="any"}'
        values: '0x9 1x20'
      - series: 'etcd_probe_endpoint_stall_info{etcd_cluster="prod",etcd_endpoint="a:2379",where="log",instance="x:10379",job="any"}'
        values: '_x9 1x20'
      - series: 'etcd_probe_cluster_writable{etcd_cluster="prod",instance="x:10379",job="any"}'
        values: '1x30'
    promql_expr_test:
      - expr: 'count by (alertname) (ALERTS{alertstate="firing",alertname="EtcdDiskStalled"})'
        eval_time: 11m45s
        exp_samples: [{ labels: '{alertname="EtcdDiskStalled"}', value: 1 }]
