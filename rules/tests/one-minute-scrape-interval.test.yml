# The default rules with a 1m scrape interval, which is the default in Prometheus and Alloy. A single sample then outlasts the shortest
# "for" durations.
rule_files: [../etcd-probe.rules.yml]
group_eval_order: [etcd-probe-identity, etcd-probe-outage, etcd-probe-cluster, etcd-probe-endpoint, etcd-probe-budget-sources, etcd-probe-error-budget, etcd-probe-upkeep]
evaluation_interval: 15s
tests:
  - name: 'One scrape during a brief leader change does not page'
    interval: 1m
    input_series:
      - { series: 'up{job="any",instance="a:10379"}', values: '1x15' }
      - { series: 'etcd_probe_cluster_writable{etcd_cluster="prod",job="any",instance="a:10379"}', values: '1x9 0 1x4' }
      - { series: 'etcd_probe_cluster_success{etcd_cluster="prod",operation="get",job="any",instance="a:10379"}', values: '1x9 0 1x4' }
      - { series: 'etcd_probe_cluster_failure_tolerance{etcd_cluster="prod",job="any",instance="a:10379"}', values: '1x9 -2 1x4' }
      - { series: 'etcd_probe_cluster_has_leader{etcd_cluster="prod",job="any",instance="a:10379"}', values: '1x9 0 1x4' }
      - { series: 'etcd_probe_target_success_timestamp_seconds{etcd_cluster="prod",operation="put",cluster_id="c1",working="true",job="any",instance="a:10379"}', values: '0+60x9 stale 660+60x4' }
      - { series: 'etcd_probe_target_success_timestamp_seconds{etcd_cluster="prod",operation="put",cluster_id="c1",working="false",job="any",instance="a:10379"}', values: '_x10 595 stale' }
      - { series: 'etcd_probe_target_success_timestamp_seconds{etcd_cluster="prod",operation="get",cluster_id="c1",working="true",job="any",instance="a:10379"}', values: '0+60x9 stale 660+60x4' }
      - { series: 'etcd_probe_target_success_timestamp_seconds{etcd_cluster="prod",operation="get",cluster_id="c1",working="false",job="any",instance="a:10379"}', values: '_x10 595 stale' }
    promql_expr_test:
      - expr: 'group by (alertname) (last_over_time(ALERTS{alertstate="firing",severity="critical"}[1d]))'
        eval_time: 15m
        exp_samples: []
  - name: 'One scrape during a disk stall does not page'
    interval: 1m
    input_series:
      - { series: 'up{job="any",instance="a:10379"}', values: '1x15' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="m0:2379",job="any",instance="a:10379"}', values: '1x15' }
      - { series: 'etcd_probe_cluster_writable{etcd_cluster="prod",job="any",instance="a:10379"}', values: '1x60' }
      - { series: 'etcd_probe_endpoint_write_stall_seconds{etcd_cluster="prod",etcd_endpoint="m0:2379",kind="disk",job="any",instance="a:10379"}', values: '_x10 10 stale' }
      - { series: 'etcd_probe_target_success_timestamp_seconds{etcd_cluster="prod",etcd_endpoint="m0:2379",operation="put",cluster_id="c1",member_id="m0",working="true",job="any",instance="a:10379"}', values: '0+60x9 stale 660+60x4' }
      - { series: 'etcd_probe_target_success_timestamp_seconds{etcd_cluster="prod",etcd_endpoint="m0:2379",operation="put",cluster_id="c1",member_id="m0",working="false",job="any",instance="a:10379"}', values: '_x10 595 stale' }
    promql_expr_test:
      - expr: 'group by (alertname) (last_over_time(ALERTS{alertstate="firing",severity="critical"}[1d]))'
        eval_time: 15m
        exp_samples: []
  - name: 'A cluster outage pages 30s after the second scrape, and a missing leader at that scrape'
    interval: 1m
    input_series:
      - { series: 'up{job="any",instance="a:10379"}', values: '1x15' }
      - { series: 'etcd_probe_cluster_writable{etcd_cluster="prod",job="any",instance="a:10379"}', values: '1x9 0x5' }
      - { series: 'etcd_probe_cluster_success{etcd_cluster="prod",operation="get",job="any",instance="a:10379"}', values: '1x9 0x5' }
      - { series: 'etcd_probe_cluster_failure_tolerance{etcd_cluster="prod",job="any",instance="a:10379"}', values: '1x9 -2x5' }
      - { series: 'etcd_probe_cluster_has_leader{etcd_cluster="prod",job="any",instance="a:10379"}', values: '1x9 0x5' }
      - { series: 'etcd_probe_target_success_timestamp_seconds{etcd_cluster="prod",operation="put",cluster_id="c1",working="true",job="any",instance="a:10379"}', values: '0+60x9 stale' }
      - { series: 'etcd_probe_target_success_timestamp_seconds{etcd_cluster="prod",operation="put",cluster_id="c1",working="false",job="any",instance="a:10379"}', values: '_x10 595x5' }
      - { series: 'etcd_probe_target_success_timestamp_seconds{etcd_cluster="prod",operation="get",cluster_id="c1",working="true",job="any",instance="a:10379"}', values: '0+60x9 stale' }
      - { series: 'etcd_probe_target_success_timestamp_seconds{etcd_cluster="prod",operation="get",cluster_id="c1",working="false",job="any",instance="a:10379"}', values: '_x10 595x5' }
    promql_expr_test:
      - expr: 'group by (alertname) (last_over_time(ALERTS{alertstate="firing",severity="critical"}[1d]))'
        eval_time: 11m
        exp_samples:
          - { labels: '{alertname="EtcdNoLeader"}', value: 1 }
      - expr: 'group by (alertname) (last_over_time(ALERTS{alertstate="firing",severity="critical"}[1d]))'
        eval_time: 11m45s
        exp_samples:
          - { labels: '{alertname="EtcdClusterWritesFailing"}', value: 1 }
          - { labels: '{alertname="EtcdClusterReadsFailing"}', value: 1 }
          - { labels: '{alertname="EtcdQuorumLost"}', value: 1 }
          - { labels: '{alertname="EtcdNoLeader"}', value: 1 }
  - name: 'A stalled disk pages 30s after the second scrape, and the stalled writes at that scrape'
    interval: 1m
    input_series:
      - { series: 'up{job="any",instance="a:10379"}', values: '1x15' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="m0:2379",job="any",instance="a:10379"}', values: '1x15' }
      - { series: 'etcd_probe_cluster_writable{etcd_cluster="prod",job="any",instance="a:10379"}', values: '1x60' }
      - { series: 'etcd_probe_endpoint_write_stall_seconds{etcd_cluster="prod",etcd_endpoint="m0:2379",kind="disk",job="any",instance="a:10379"}', values: '_x10 1+60x5' }
      - { series: 'etcd_probe_target_success_timestamp_seconds{etcd_cluster="prod",etcd_endpoint="m0:2379",operation="put",cluster_id="c1",member_id="m0",working="true",job="any",instance="a:10379"}', values: '0+60x9 stale' }
      - { series: 'etcd_probe_target_success_timestamp_seconds{etcd_cluster="prod",etcd_endpoint="m0:2379",operation="put",cluster_id="c1",member_id="m0",working="false",job="any",instance="a:10379"}', values: '_x10 595x5' }
    promql_expr_test:
      - expr: 'group by (alertname) (last_over_time(ALERTS{alertstate="firing",severity="critical"}[1d]))'
        eval_time: 11m
        exp_samples:
          - { labels: '{alertname="EtcdEndpointWriteStalled"}', value: 1 }
      - expr: 'group by (alertname) (last_over_time(ALERTS{alertstate="firing",severity="critical"}[1d]))'
        eval_time: 11m45s
        exp_samples:
          - { labels: '{alertname="EtcdDiskStalled"}', value: 1 }
          - { labels: '{alertname="EtcdEndpointWriteStalled"}', value: 1 }
