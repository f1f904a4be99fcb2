# The paging scorecard checks this alert in every recording, with both rule sets.
rule_files: [../etcd-probe.rules.yml]
evaluation_interval: 15s
tests:
  - name: 'EtcdClusterWritesTimedOut warns for timeouts on all endpoints, even with a member down, but not for an election or one exporter'
    interval: 15s
    input_series:
      - { series: 'etcd_probe_cluster_failures_total{etcd_cluster="frozen",operation="put",reason="timeout",instance="x:10379",job="probe"}', values: '0x9 1x20' }
      - { series: 'etcd_probe_failures_total{etcd_cluster="frozen",etcd_endpoint="a:2379",operation="put",reason="timeout",instance="x:10379",job="probe"}', values: '0x9 1x20' }
      - { series: 'etcd_probe_failures_total{etcd_cluster="frozen",etcd_endpoint="b:2379",operation="put",reason="timeout",instance="x:10379",job="probe"}', values: '0x9 1x20' }
      - { series: 'etcd_probe_cluster_failures_total{etcd_cluster="member-down",operation="put",reason="timeout",instance="x:10379",job="probe"}', values: '0x9 1 2x19' }
      - { series: 'etcd_probe_failures_total{etcd_cluster="member-down",etcd_endpoint="a:2379",operation="put",reason="timeout",instance="x:10379",job="probe"}', values: '0x9 1 2x19' }
      - { series: 'etcd_probe_failures_total{etcd_cluster="member-down",etcd_endpoint="b:2379",operation="put",reason="timeout",instance="x:10379",job="probe"}', values: '0x30' }
      - { series: 'etcd_probe_cluster_failures_total{etcd_cluster="election",operation="put",reason="timeout",instance="x:10379",job="probe"}', values: '0x9 1x20' }
      - { series: 'etcd_probe_failures_total{etcd_cluster="election",etcd_endpoint="a:2379",operation="put",reason="timeout",instance="x:10379",job="probe"}', values: '0x9 1x20' }
      - { series: 'etcd_probe_failures_total{etcd_cluster="election",etcd_endpoint="b:2379",operation="put",reason="timeout",instance="x:10379",job="probe"}', values: '0x30' }
      - { series: 'etcd_probe_cluster_failures_total{etcd_cluster="cut-off",operation="put",reason="timeout",instance="x:10379",job="probe"}', values: '0x9 1 2x19' }
      - { series: 'etcd_probe_failures_total{etcd_cluster="cut-off",etcd_endpoint="a:2379",operation="put",reason="timeout",instance="x:10379",job="probe"}', values: '0x9 1 2x19' }
      - { series: 'etcd_probe_cluster_failures_total{etcd_cluster="cut-off",operation="put",reason="timeout",instance="y:10379",job="probe"}', values: '0x30' }
      - { series: 'etcd_probe_failures_total{etcd_cluster="cut-off",etcd_endpoint="a:2379",operation="put",reason="timeout",instance="y:10379",job="probe"}', values: '0x30' }
      # A follower that stalls now and then does not explain the outage.
      - { series: 'ALERTS{alertname="EtcdWalFsyncStalled",alertstate="firing",etcd_cluster="frozen",stalls="recurring"}', values: '1x30' }
    promql_expr_test:
      - { expr: 'ALERTS{alertname="EtcdClusterWritesTimedOut"}', eval_time: 3m15s }
      - expr: 'group by (etcd_cluster) (ALERTS{alertname="EtcdClusterWritesTimedOut",alertstate="firing",severity="warning"})'
        eval_time: 7m
        exp_samples:
          - { labels: '{etcd_cluster="frozen"}', value: 1 }
          - { labels: '{etcd_cluster="member-down"}', value: 1 }
      - { expr: 'ALERTS{alertname="EtcdClusterWritesTimedOut"}', eval_time: 66m }
