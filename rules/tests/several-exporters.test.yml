# When one exporter may vouch for another. Each check lists the alerts that have fired so far. An alert that another exporter must not delay
# is checked just before and at the time when it fires for exporter a alone.
rule_files: [../etcd-probe.rules.yml]
group_eval_order: [etcd-probe-identity, etcd-probe-outage, etcd-probe-cluster, etcd-probe-endpoint, etcd-probe-budget-sources, etcd-probe-error-budget, etcd-probe-upkeep]
evaluation_interval: 15s
tests:
  - name: 'A single exporter pages after 30s, because it cannot tell an outage from being cut off'
    interval: 15s
    input_series:
      - { series: 'etcd_probe_cluster_writable{etcd_cluster="prod",job="any",instance="a:10379"}', values: '1x11 0x20' }
      - { series: 'etcd_probe_cluster_success{etcd_cluster="prod",operation="get",job="any",instance="a:10379"}', values: '1x11 0x20' }
      - { series: 'etcd_probe_cluster_failure_tolerance{etcd_cluster="prod",job="any",instance="a:10379"}', values: '1x11 -2x20' }
      - { series: 'etcd_probe_cluster_has_leader{etcd_cluster="prod",job="any",instance="a:10379"}', values: '1x11 0x20' }
      - { series: 'etcd_probe_target_success_timestamp_seconds{etcd_cluster="prod",operation="put",cluster_id="c1",working="true",job="any",instance="a:10379"}', values: '0+15x11 stale' }
      - { series: 'etcd_probe_target_success_timestamp_seconds{etcd_cluster="prod",operation="put",cluster_id="c1",working="false",job="any",instance="a:10379"}', values: '_x12 175x20' }
      - { series: 'etcd_probe_target_success_timestamp_seconds{etcd_cluster="prod",operation="get",cluster_id="c1",working="true",job="any",instance="a:10379"}', values: '0+15x11 stale' }
      - { series: 'etcd_probe_target_success_timestamp_seconds{etcd_cluster="prod",operation="get",cluster_id="c1",working="false",job="any",instance="a:10379"}', values: '_x12 175x20' }
    promql_expr_test:
      - expr: 'group by (alertname) (last_over_time(ALERTS{alertstate="firing",severity="critical"}[1d]))'
        eval_time: 3m15s
        exp_samples: []
      - expr: 'group by (alertname) (last_over_time(ALERTS{alertstate="firing",severity="critical"}[1d]))'
        eval_time: 3m30s
        exp_samples:
          - { labels: '{alertname="EtcdClusterWritesFailing"}', value: 1 }
          - { labels: '{alertname="EtcdClusterReadsFailing"}', value: 1 }
          - { labels: '{alertname="EtcdQuorumLost"}', value: 1 }
      - expr: 'group by (alertname) (last_over_time(ALERTS{alertstate="firing",severity="critical"}[1d]))'
        eval_time: 4m
        exp_samples:
          - { labels: '{alertname="EtcdClusterWritesFailing"}', value: 1 }
          - { labels: '{alertname="EtcdClusterReadsFailing"}', value: 1 }
          - { labels: '{alertname="EtcdQuorumLost"}', value: 1 }
          - { labels: '{alertname="EtcdNoLeader"}', value: 1 }
  - name: 'An exporter that works on the same cluster prevents the page'
    interval: 15s
    input_series:
      - { series: 'etcd_probe_cluster_writable{etcd_cluster="prod",job="any",instance="a:10379"}', values: '1x11 0x20' }
      - { series: 'etcd_probe_cluster_success{etcd_cluster="prod",operation="get",job="any",instance="a:10379"}', values: '1x11 0x20' }
      - { series: 'etcd_probe_cluster_failure_tolerance{etcd_cluster="prod",job="any",instance="a:10379"}', values: '1x11 -2x20' }
      - { series: 'etcd_probe_cluster_has_leader{etcd_cluster="prod",job="any",instance="a:10379"}', values: '1x11 0x20' }
      - { series: 'etcd_probe_target_success_timestamp_seconds{etcd_cluster="prod",operation="put",cluster_id="c1",working="true",job="any",instance="a:10379"}', values: '0+15x11 stale' }
      - { series: 'etcd_probe_target_success_timestamp_seconds{etcd_cluster="prod",operation="put",cluster_id="c1",working="false",job="any",instance="a:10379"}', values: '_x12 175x20' }
      - { series: 'etcd_probe_target_success_timestamp_seconds{etcd_cluster="prod",operation="get",cluster_id="c1",working="true",job="any",instance="a:10379"}', values: '0+15x11 stale' }
      - { series: 'etcd_probe_target_success_timestamp_seconds{etcd_cluster="prod",operation="get",cluster_id="c1",working="false",job="any",instance="a:10379"}', values: '_x12 175x20' }
      - { series: 'etcd_probe_target_success_timestamp_seconds{etcd_cluster="prod",operation="put",cluster_id="c1",working="true",job="any",instance="b:10379"}', values: '0+15x32' }
      - { series: 'etcd_probe_target_success_timestamp_seconds{etcd_cluster="prod",operation="get",cluster_id="c1",working="true",job="any",instance="b:10379"}', values: '0+15x32' }
    promql_expr_test:
      - expr: 'group by (alertname) (last_over_time(ALERTS{alertstate="firing",severity="critical"}[1d]))'
        eval_time: 8m
        exp_samples: []
  - name: 'An exporter that probes as rarely as the failing one prevents the page between its probes'
    interval: 15s
    input_series:
      - { series: 'etcd_probe_cluster_writable{etcd_cluster="prod",job="any",instance="a:10379"}', values: '1x11 0x20' }
      - { series: 'etcd_probe_target_success_timestamp_seconds{etcd_cluster="prod",operation="put",cluster_id="c1",working="true",job="any",instance="a:10379"}', values: '0x3 60x3 120x3 stale' }
      - { series: 'etcd_probe_target_success_timestamp_seconds{etcd_cluster="prod",operation="put",cluster_id="c1",working="false",job="any",instance="a:10379"}', values: '_x12 120x20' }
      - { series: 'etcd_probe_target_success_timestamp_seconds{etcd_cluster="prod",operation="put",cluster_id="c1",working="true",job="any",instance="b:10379"}', values: '0x3 60x3 120x3 180x3 240x3 300x3 360x3 420x3 480' }
    promql_expr_test:
      - expr: 'group by (alertname) (last_over_time(ALERTS{alertstate="firing",severity="critical"}[1d]))'
        eval_time: 8m
        exp_samples: []
  - name: 'An exporter of another cluster does not vouch'
    interval: 15s
    input_series:
      - { series: 'etcd_probe_cluster_writable{etcd_cluster="prod",job="any",instance="a:10379"}', values: '1x11 0x20' }
      - { series: 'etcd_probe_cluster_success{etcd_cluster="prod",operation="get",job="any",instance="a:10379"}', values: '1x11 0x20' }
      - { series: 'etcd_probe_cluster_failure_tolerance{etcd_cluster="prod",job="any",instance="a:10379"}', values: '1x11 -2x20' }
      - { series: 'etcd_probe_cluster_has_leader{etcd_cluster="prod",job="any",instance="a:10379"}', values: '1x11 0x20' }
      - { series: 'etcd_probe_target_success_timestamp_seconds{etcd_cluster="prod",operation="put",cluster_id="c1",working="true",job="any",instance="a:10379"}', values: '0+15x11 stale' }
      - { series: 'etcd_probe_target_success_timestamp_seconds{etcd_cluster="prod",operation="put",cluster_id="c1",working="false",job="any",instance="a:10379"}', values: '_x12 175x20' }
      - { series: 'etcd_probe_target_success_timestamp_seconds{etcd_cluster="prod",operation="get",cluster_id="c1",working="true",job="any",instance="a:10379"}', values: '0+15x11 stale' }
      - { series: 'etcd_probe_target_success_timestamp_seconds{etcd_cluster="prod",operation="get",cluster_id="c1",working="false",job="any",instance="a:10379"}', values: '_x12 175x20' }
      - { series: 'etcd_probe_target_success_timestamp_seconds{etcd_cluster="prod",operation="put",cluster_id="c2",working="true",job="any",instance="b:10379"}', values: '0+15x32' }
      - { series: 'etcd_probe_target_success_timestamp_seconds{etcd_cluster="prod",operation="get",cluster_id="c2",working="true",job="any",instance="b:10379"}', values: '0+15x32' }
    promql_expr_test:
      - expr: 'group by (alertname) (last_over_time(ALERTS{alertstate="firing",severity="critical"}[1d]))'
        eval_time: 3m15s
        exp_samples: []
      - expr: 'group by (alertname) (last_over_time(ALERTS{alertstate="firing",severity="critical"}[1d]))'
        eval_time: 3m30s
        exp_samples:
          - { labels: '{alertname="EtcdClusterWritesFailing"}', value: 1 }
          - { labels: '{alertname="EtcdClusterReadsFailing"}', value: 1 }
          - { labels: '{alertname="EtcdQuorumLost"}', value: 1 }
      - expr: 'group by (alertname) (last_over_time(ALERTS{alertstate="firing",severity="critical"}[1d]))'
        eval_time: 4m
        exp_samples:
          - { labels: '{alertname="EtcdClusterWritesFailing"}', value: 1 }
          - { labels: '{alertname="EtcdClusterReadsFailing"}', value: 1 }
          - { labels: '{alertname="EtcdQuorumLost"}', value: 1 }
          - { labels: '{alertname="EtcdNoLeader"}', value: 1 }
  - name: 'An exporter of a cluster with the same ID but another history does not vouch'
    interval: 15s
    input_series:
      - { series: 'etcd_probe_cluster_writable{etcd_cluster="prod",job="any",instance="a:10379"}', values: '1x27 0x20' }
      - { series: 'etcd_probe_target_success_timestamp_seconds{etcd_cluster="prod",operation="put",cluster_id="c1",working="true",job="any",instance="a:10379"}', values: '0+15x27 stale' }
      - { series: 'etcd_probe_target_success_timestamp_seconds{etcd_cluster="prod",operation="put",cluster_id="c1",working="false",job="any",instance="a:10379"}', values: '_x28 415x20' }
      - { series: 'etcd_probe_target_success_timestamp_seconds{etcd_cluster="prod",operation="put",cluster_id="c1",working="true",job="any",instance="b:10379"}', values: '0+15x48' }
      - { series: 'etcd_probe_cluster_revision{etcd_cluster="prod",cluster_id="c1",job="any",instance="a:10379"}', values: '5000+15x27 stale' }
      - { series: 'etcd_probe_cluster_revision{etcd_cluster="prod",cluster_id="c1",job="any",instance="b:10379"}', values: '0+15x48' }
    promql_expr_test:
      - expr: 'group by (alertname) (last_over_time(ALERTS{alertstate="firing",severity="critical"}[1d]))'
        eval_time: 7m15s
        exp_samples: []
      - expr: 'group by (alertname) (last_over_time(ALERTS{alertstate="firing",severity="critical"}[1d]))'
        eval_time: 7m30s
        exp_samples:
          - { labels: '{alertname="EtcdClusterWritesFailing"}', value: 1 }
  - name: 'A restore does not make a cluster look like two'
    interval: 15s
    input_series:
      - { series: 'etcd_probe_cluster_writable{etcd_cluster="prod",job="any",instance="a:10379"}', values: '1x27 0x20' }
      - { series: 'etcd_probe_target_success_timestamp_seconds{etcd_cluster="prod",operation="put",cluster_id="c1",working="true",job="any",instance="a:10379"}', values: '0+15x27 stale' }
      - { series: 'etcd_probe_target_success_timestamp_seconds{etcd_cluster="prod",operation="put",cluster_id="c1",working="false",job="any",instance="a:10379"}', values: '_x28 415x20' }
      - { series: 'etcd_probe_target_success_timestamp_seconds{etcd_cluster="prod",operation="put",cluster_id="c1",working="true",job="any",instance="b:10379"}', values: '0+15x48' }
      - { series: 'etcd_probe_cluster_revision{etcd_cluster="prod",cluster_id="c1",job="any",instance="a:10379"}', values: '5000+15x13 210+15x13 stale' }
      - { series: 'etcd_probe_cluster_revision{etcd_cluster="prod",cluster_id="c1",job="any",instance="b:10379"}', values: '5000+15x13 210+15x34' }
    promql_expr_test:
      - expr: 'group by (alertname) (last_over_time(ALERTS{alertstate="firing",severity="critical"}[1d]))'
        eval_time: 12m
        exp_samples: # The restore pages, and the exporter that is cut off does not.
          - { labels: '{alertname="EtcdDataRolledBack"}', value: 1 }
  - name: 'An exporter that has never reached its cluster pages, even next to one that works on a server without IDs'
    interval: 15s
    input_series:
      - { series: 'etcd_probe_cluster_writable{etcd_cluster="prod",job="any",instance="a:10379"}', values: '1x11 0x20' }
      - { series: 'etcd_probe_target_success_timestamp_seconds{etcd_cluster="prod",operation="put",working="true",job="any",instance="a:10379"}', values: '0+15x11 stale' }
      - { series: 'etcd_probe_target_success_timestamp_seconds{etcd_cluster="prod",operation="put",working="false",job="any",instance="a:10379"}', values: '_x12 175x20' }
      - { series: 'etcd_probe_target_success_timestamp_seconds{etcd_cluster="prod",operation="put",working="true",job="any",instance="b:10379"}', values: '0+15x32' }
      - { series: 'etcd_probe_target_success_timestamp_seconds{etcd_cluster="prod",operation="put",cluster_id="c1",working="true",job="any",instance="c:10379"}', values: '0+15x32' }
    promql_expr_test:
      - expr: 'group by (alertname) (last_over_time(ALERTS{alertstate="firing",severity="critical"}[1d]))'
        eval_time: 3m15s
        exp_samples: []
      - expr: 'group by (alertname) (last_over_time(ALERTS{alertstate="firing",severity="critical"}[1d]))'
        eval_time: 3m30s
        exp_samples:
          - { labels: '{alertname="EtcdClusterWritesFailing"}', value: 1 }
  - name: 'A restarted exporter is identified by its earlier cluster ID'
    interval: 15s
    input_series:
      - { series: 'etcd_probe_target_success_timestamp_seconds{etcd_cluster="prod",operation="put",cluster_id="c1",working="true",job="any",instance="a:10379"}', values: '0+15x9 stale' }
      - { series: 'etcd_probe_cluster_writable{etcd_cluster="prod",job="any",instance="a:10379"}', values: '_x12 0x20' }
      - { series: 'etcd_probe_target_success_timestamp_seconds{etcd_cluster="prod",operation="put",working="false",job="any",instance="a:10379"}', values: '_x12 0x20' }
      - { series: 'etcd_probe_target_success_timestamp_seconds{etcd_cluster="prod",operation="put",cluster_id="c1",working="true",job="any",instance="b:10379"}', values: '0+15x32' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="m0:2379",source="configured",job="any",instance="a:10379"}', values: '1x9 stale _ 1x20' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="m1:2379",source="discovered",job="any",instance="a:10379"}', values: '1x9 stale' }
    promql_expr_test:
      - expr: 'group by (alertname) (last_over_time(ALERTS{alertstate="firing",severity="critical"}[1d]))'
        eval_time: 8m
        exp_samples: []
  - name: 'An exporter that was moved to another endpoint pages although its previous cluster works'
    interval: 15s
    input_series:
      - { series: 'etcd_probe_target_success_timestamp_seconds{etcd_cluster="prod",operation="put",cluster_id="c1",working="true",job="any",instance="a:10379"}', values: '0+15x9 stale' }
      - { series: 'etcd_probe_cluster_writable{etcd_cluster="prod",job="any",instance="a:10379"}', values: '_x12 0x20' }
      - { series: 'etcd_probe_target_success_timestamp_seconds{etcd_cluster="prod",operation="put",working="false",job="any",instance="a:10379"}', values: '_x12 0x20' }
      - { series: 'etcd_probe_target_success_timestamp_seconds{etcd_cluster="prod",operation="put",cluster_id="c1",working="true",job="any",instance="b:10379"}', values: '0+15x32' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="m0:2379",source="configured",job="any",instance="a:10379"}', values: '1x9 stale' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="other:2379",source="configured",job="any",instance="a:10379"}', values: '_x12 1x20' }
    promql_expr_test:
      - expr: 'group by (alertname) (last_over_time(ALERTS{alertstate="firing",severity="critical"}[1d]))'
        eval_time: 3m15s
        exp_samples: []
      - expr: 'group by (alertname) (last_over_time(ALERTS{alertstate="firing",severity="critical"}[1d]))'
        eval_time: 3m30s
        exp_samples:
          - { labels: '{alertname="EtcdClusterWritesFailing"}', value: 1 }
  - name: 'A read-only exporter vouches only for reads'
    interval: 15s
    input_series:
      - { series: 'etcd_probe_cluster_writable{etcd_cluster="prod",job="any",instance="a:10379"}', values: '1x11 0x20' }
      - { series: 'etcd_probe_cluster_success{etcd_cluster="prod",operation="get",job="any",instance="a:10379"}', values: '1x11 0x20' }
      - { series: 'etcd_probe_cluster_failure_tolerance{etcd_cluster="prod",job="any",instance="a:10379"}', values: '1x11 -2x20' }
      - { series: 'etcd_probe_cluster_has_leader{etcd_cluster="prod",job="any",instance="a:10379"}', values: '1x11 0x20' }
      - { series: 'etcd_probe_target_success_timestamp_seconds{etcd_cluster="prod",operation="put",cluster_id="c1",working="true",job="any",instance="a:10379"}', values: '0+15x11 stale' }
      - { series: 'etcd_probe_target_success_timestamp_seconds{etcd_cluster="prod",operation="put",cluster_id="c1",working="false",job="any",instance="a:10379"}', values: '_x12 175x20' }
      - { series: 'etcd_probe_target_success_timestamp_seconds{etcd_cluster="prod",operation="get",cluster_id="c1",working="true",job="any",instance="a:10379"}', values: '0+15x11 stale' }
      - { series: 'etcd_probe_target_success_timestamp_seconds{etcd_cluster="prod",operation="get",cluster_id="c1",working="false",job="any",instance="a:10379"}', values: '_x12 175x20' }
      - { series: 'etcd_probe_target_success_timestamp_seconds{etcd_cluster="prod",operation="get",cluster_id="c1",working="true",job="any",instance="b:10379"}', values: '0+15x32' }
    promql_expr_test:
      - expr: 'group by (alertname) (last_over_time(ALERTS{alertstate="firing",severity="critical"}[1d]))'
        eval_time: 3m15s
        exp_samples: []
      - expr: 'group by (alertname) (last_over_time(ALERTS{alertstate="firing",severity="critical"}[1d]))'
        eval_time: 3m30s
        exp_samples:
          - { labels: '{alertname="EtcdClusterWritesFailing"}', value: 1 }
      - expr: 'group by (alertname) (last_over_time(ALERTS{alertstate="firing",severity="critical"}[1d]))'
        eval_time: 8m
        exp_samples:
          - { labels: '{alertname="EtcdClusterWritesFailing"}', value: 1 }
  - name: 'An exporter whose last probe succeeded just before the outage does not delay the page'
    interval: 15s
    input_series:
      - { series: 'etcd_probe_cluster_writable{etcd_cluster="prod",job="any",instance="a:10379"}', values: '1x11 0x20' }
      - { series: 'etcd_probe_cluster_success{etcd_cluster="prod",operation="get",job="any",instance="a:10379"}', values: '1x11 0x20' }
      - { series: 'etcd_probe_cluster_failure_tolerance{etcd_cluster="prod",job="any",instance="a:10379"}', values: '1x11 -2x20' }
      - { series: 'etcd_probe_cluster_has_leader{etcd_cluster="prod",job="any",instance="a:10379"}', values: '1x11 0x20' }
      - { series: 'etcd_probe_target_success_timestamp_seconds{etcd_cluster="prod",operation="put",cluster_id="c1",working="true",job="any",instance="a:10379"}', values: '0+15x11 stale' }
      - { series: 'etcd_probe_target_success_timestamp_seconds{etcd_cluster="prod",operation="put",cluster_id="c1",working="false",job="any",instance="a:10379"}', values: '_x12 175x20' }
      - { series: 'etcd_probe_target_success_timestamp_seconds{etcd_cluster="prod",operation="get",cluster_id="c1",working="true",job="any",instance="a:10379"}', values: '0+15x11 stale' }
      - { series: 'etcd_probe_target_success_timestamp_seconds{etcd_cluster="prod",operation="get",cluster_id="c1",working="false",job="any",instance="a:10379"}', values: '_x12 175x20' }
      - { series: 'etcd_probe_target_success_timestamp_seconds{etcd_cluster="prod",operation="put",cluster_id="c1",working="true",job="any",instance="b:10379"}', values: '0+15x12 180x6 stale' }
      - { series: 'etcd_probe_target_success_timestamp_seconds{etcd_cluster="prod",operation="put",cluster_id="c1",working="false",job="any",instance="b:10379"}', values: '_x20 180x12' }
      - { series: 'etcd_probe_target_success_timestamp_seconds{etcd_cluster="prod",operation="get",cluster_id="c1",working="true",job="any",instance="b:10379"}', values: '0+15x12 180x6 stale' }
      - { series: 'etcd_probe_target_success_timestamp_seconds{etcd_cluster="prod",operation="get",cluster_id="c1",working="false",job="any",instance="b:10379"}', values: '_x20 180x12' }
    promql_expr_test:
      - expr: 'group by (alertname) (last_over_time(ALERTS{alertstate="firing",severity="critical"}[1d]))'
        eval_time: 3m15s
        exp_samples: []
      - expr: 'group by (alertname) (last_over_time(ALERTS{alertstate="firing",severity="critical"}[1d]))'
        eval_time: 3m30s
        exp_samples:
          - { labels: '{alertname="EtcdClusterWritesFailing"}', value: 1 }
          - { labels: '{alertname="EtcdClusterReadsFailing"}', value: 1 }
          - { labels: '{alertname="EtcdQuorumLost"}', value: 1 }
      - expr: 'group by (alertname) (last_over_time(ALERTS{alertstate="firing",severity="critical"}[1d]))'
        eval_time: 4m
        exp_samples:
          - { labels: '{alertname="EtcdClusterWritesFailing"}', value: 1 }
          - { labels: '{alertname="EtcdClusterReadsFailing"}', value: 1 }
          - { labels: '{alertname="EtcdQuorumLost"}', value: 1 }
          - { labels: '{alertname="EtcdNoLeader"}', value: 1 }
  - name: 'An exporter that has long been cut off does not let a slow exporter delay the page'
    interval: 15s
    input_series:
      - { series: 'etcd_probe_cluster_writable{etcd_cluster="prod",job="any",instance="a:10379"}', values: '1x11 0x20' }
      - { series: 'etcd_probe_target_success_timestamp_seconds{etcd_cluster="prod",operation="put",cluster_id="c1",working="true",job="any",instance="a:10379"}', values: '0+15x11 stale' }
      - { series: 'etcd_probe_target_success_timestamp_seconds{etcd_cluster="prod",operation="put",cluster_id="c1",working="false",job="any",instance="a:10379"}', values: '_x12 175x20' }
      - { series: 'etcd_probe_cluster_writable{etcd_cluster="prod",job="any",instance="c:10379"}', values: '1x3 0x28' }
      - { series: 'etcd_probe_target_success_timestamp_seconds{etcd_cluster="prod",operation="put",cluster_id="c1",working="true",job="any",instance="c:10379"}', values: '0+15x3 stale' }
      - { series: 'etcd_probe_target_success_timestamp_seconds{etcd_cluster="prod",operation="put",cluster_id="c1",working="false",job="any",instance="c:10379"}', values: '_x4 55x28' }
      - { series: 'etcd_probe_target_success_timestamp_seconds{etcd_cluster="prod",operation="put",cluster_id="c1",working="true",job="any",instance="b:10379"}', values: '0+15x12 180x6 stale' }
      - { series: 'etcd_probe_target_success_timestamp_seconds{etcd_cluster="prod",operation="put",cluster_id="c1",working="false",job="any",instance="b:10379"}', values: '_x20 180x12' }
    promql_expr_test:
      - expr: 'group by (alertname) (last_over_time(ALERTS{alertstate="firing",severity="critical"}[1d]))'
        eval_time: 3m15s
        exp_samples: []
      - expr: 'group by (alertname) (last_over_time(ALERTS{alertstate="firing",severity="critical"}[1d]))'
        eval_time: 3m30s
        exp_samples:
          - { labels: '{alertname="EtcdClusterWritesFailing"}', value: 1 }
  - name: 'An exporter whose samples stopped without staleness markers vouches only for a while'
    interval: 15s
    input_series:
      - { series: 'etcd_probe_cluster_writable{etcd_cluster="prod",job="any",instance="a:10379"}', values: '1x3 0x28' }
      - { series: 'etcd_probe_target_success_timestamp_seconds{etcd_cluster="prod",operation="put",cluster_id="c1",working="true",job="any",instance="a:10379"}', values: '0+15x3 stale' }
      - { series: 'etcd_probe_target_success_timestamp_seconds{etcd_cluster="prod",operation="put",cluster_id="c1",working="false",job="any",instance="a:10379"}', values: '_x4 55x28' }
      - { series: 'etcd_probe_target_success_timestamp_seconds{etcd_cluster="prod",operation="put",cluster_id="c1",working="true",job="any",instance="b:10379"}', values: '0+15x12 _' }
    promql_expr_test:
      - expr: 'group by (alertname) (last_over_time(ALERTS{alertstate="firing",severity="critical"}[1d]))'
        eval_time: 5m30s
        exp_samples: []
      - expr: 'group by (alertname) (last_over_time(ALERTS{alertstate="firing",severity="critical"}[1d]))'
        eval_time: 5m45s
        exp_samples:
          - { labels: '{alertname="EtcdClusterWritesFailing"}', value: 1 }
  - name: 'Sidecars that fail in turn during a rolling restart do not page'
    interval: 15s
    input_series:
      - { series: 'etcd_probe_cluster_writable{etcd_cluster="prod",job="any",instance="a:10379"}', values: '1x7 0x3 1x20' }
      - { series: 'etcd_probe_target_success_timestamp_seconds{etcd_cluster="prod",operation="put",cluster_id="c1",working="true",job="any",instance="a:10379"}', values: '0+15x7 stale _x3 180+15x20' }
      - { series: 'etcd_probe_target_success_timestamp_seconds{etcd_cluster="prod",operation="put",cluster_id="c1",working="false",job="any",instance="a:10379"}', values: '_x8 115x3 stale' }
      - { series: 'etcd_probe_cluster_writable{etcd_cluster="prod",job="any",instance="b:10379"}', values: '1x12 0x3 1x15' }
      - { series: 'etcd_probe_target_success_timestamp_seconds{etcd_cluster="prod",operation="put",cluster_id="c1",working="true",job="any",instance="b:10379"}', values: '0+15x12 stale _x3 255+15x15' }
      - { series: 'etcd_probe_target_success_timestamp_seconds{etcd_cluster="prod",operation="put",cluster_id="c1",working="false",job="any",instance="b:10379"}', values: '_x13 190x3 stale' }
      - { series: 'etcd_probe_cluster_writable{etcd_cluster="prod",job="any",instance="c:10379"}', values: '1x17 0x3 1x10' }
      - { series: 'etcd_probe_target_success_timestamp_seconds{etcd_cluster="prod",operation="put",cluster_id="c1",working="true",job="any",instance="c:10379"}', values: '0+15x17 stale _x3 330+15x10' }
      - { series: 'etcd_probe_target_success_timestamp_seconds{etcd_cluster="prod",operation="put",cluster_id="c1",working="false",job="any",instance="c:10379"}', values: '_x18 265x3 stale' }
    promql_expr_test:
      - expr: 'group by (alertname) (last_over_time(ALERTS{alertstate="firing",severity="critical"}[1d]))'
        eval_time: 8m
        exp_samples: []
  - name: 'Quorum loss pages with three exporters, one of which was already cut off'
    interval: 15s
    input_series:
      - { series: 'etcd_probe_cluster_writable{etcd_cluster="prod",job="any",instance="a:10379"}', values: '1x11 0x20' }
      - { series: 'etcd_probe_cluster_success{etcd_cluster="prod",operation="get",job="any",instance="a:10379"}', values: '1x11 0x20' }
      - { series: 'etcd_probe_cluster_failure_tolerance{etcd_cluster="prod",job="any",instance="a:10379"}', values: '1x11 -2x20' }
      - { series: 'etcd_probe_cluster_has_leader{etcd_cluster="prod",job="any",instance="a:10379"}', values: '1x11 0x20' }
      - { series: 'etcd_probe_target_success_timestamp_seconds{etcd_cluster="prod",operation="put",cluster_id="c1",working="true",job="any",instance="a:10379"}', values: '0+15x11 stale' }
      - { series: 'etcd_probe_target_success_timestamp_seconds{etcd_cluster="prod",operation="put",cluster_id="c1",working="false",job="any",instance="a:10379"}', values: '_x12 175x20' }
      - { series: 'etcd_probe_target_success_timestamp_seconds{etcd_cluster="prod",operation="get",cluster_id="c1",working="true",job="any",instance="a:10379"}', values: '0+15x11 stale' }
      - { series: 'etcd_probe_target_success_timestamp_seconds{etcd_cluster="prod",operation="get",cluster_id="c1",working="false",job="any",instance="a:10379"}', values: '_x12 175x20' }
      - { series: 'etcd_probe_cluster_writable{etcd_cluster="prod",job="any",instance="b:10379"}', values: '1x11 0x20' }
      - { series: 'etcd_probe_cluster_success{etcd_cluster="prod",operation="get",job="any",instance="b:10379"}', values: '1x11 0x20' }
      - { series: 'etcd_probe_cluster_failure_tolerance{etcd_cluster="prod",job="any",instance="b:10379"}', values: '1x11 -2x20' }
      - { series: 'etcd_probe_cluster_has_leader{etcd_cluster="prod",job="any",instance="b:10379"}', values: '1x11 0x20' }
      - { series: 'etcd_probe_target_success_timestamp_seconds{etcd_cluster="prod",operation="put",cluster_id="c1",working="true",job="any",instance="b:10379"}', values: '0+15x11 stale' }
      - { series: 'etcd_probe_target_success_timestamp_seconds{etcd_cluster="prod",operation="put",cluster_id="c1",working="false",job="any",instance="b:10379"}', values: '_x12 175x20' }
      - { series: 'etcd_probe_target_success_timestamp_seconds{etcd_cluster="prod",operation="get",cluster_id="c1",working="true",job="any",instance="b:10379"}', values: '0+15x11 stale' }
      - { series: 'etcd_probe_target_success_timestamp_seconds{etcd_cluster="prod",operation="get",cluster_id="c1",working="false",job="any",instance="b:10379"}', values: '_x12 175x20' }
      - { series: 'etcd_probe_cluster_writable{etcd_cluster="prod",job="any",instance="c:10379"}', values: '1x3 0x28' }
      - { series: 'etcd_probe_cluster_success{etcd_cluster="prod",operation="get",job="any",instance="c:10379"}', values: '1x3 0x28' }
      - { series: 'etcd_probe_cluster_failure_tolerance{etcd_cluster="prod",job="any",instance="c:10379"}', values: '1x3 -2x28' }
      - { series: 'etcd_probe_cluster_has_leader{etcd_cluster="prod",job="any",instance="c:10379"}', values: '1x3 0x28' }
      - { series: 'etcd_probe_target_success_timestamp_seconds{etcd_cluster="prod",operation="put",cluster_id="c1",working="true",job="any",instance="c:10379"}', values: '0+15x3 stale' }
      - { series: 'etcd_probe_target_success_timestamp_seconds{etcd_cluster="prod",operation="put",cluster_id="c1",working="false",job="any",instance="c:10379"}', values: '_x4 55x28' }
      - { series: 'etcd_probe_target_success_timestamp_seconds{etcd_cluster="prod",operation="get",cluster_id="c1",working="true",job="any",instance="c:10379"}', values: '0+15x3 stale' }
      - { series: 'etcd_probe_target_success_timestamp_seconds{etcd_cluster="prod",operation="get",cluster_id="c1",working="false",job="any",instance="c:10379"}', values: '_x4 55x28' }
    promql_expr_test:
      - expr: 'group by (alertname) (last_over_time(ALERTS{alertstate="firing",severity="critical"}[1d]))'
        eval_time: 3m15s
        exp_samples: []
      - expr: 'group by (alertname) (last_over_time(ALERTS{alertstate="firing",severity="critical"}[1d]))'
        eval_time: 3m30s
        exp_samples:
          - { labels: '{alertname="EtcdClusterWritesFailing"}', value: 1 }
          - { labels: '{alertname="EtcdClusterReadsFailing"}', value: 1 }
          - { labels: '{alertname="EtcdQuorumLost"}', value: 1 }
      - expr: 'group by (alertname) (last_over_time(ALERTS{alertstate="firing",severity="critical"}[1d]))'
        eval_time: 4m
        exp_samples:
          - { labels: '{alertname="EtcdClusterWritesFailing"}', value: 1 }
          - { labels: '{alertname="EtcdClusterReadsFailing"}', value: 1 }
          - { labels: '{alertname="EtcdQuorumLost"}', value: 1 }
          - { labels: '{alertname="EtcdNoLeader"}', value: 1 }
  - name: 'Stalls that only one of two exporters sees do not page, and that exporter warns about itself'
    interval: 15s
    input_series:
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="m0:2379",job="any",instance="a:10379"}', values: '1x36' }
      - { series: 'etcd_probe_cluster_writable{etcd_cluster="prod",job="any",instance="a:10379"}', values: '1x60' }
      - { series: 'etcd_probe_endpoint_write_stall_seconds{etcd_cluster="prod",etcd_endpoint="m0:2379",kind="disk",job="any",instance="a:10379"}', values: '_x12 1+15x24' }
      - { series: 'etcd_probe_target_success_timestamp_seconds{etcd_cluster="prod",etcd_endpoint="m0:2379",operation="put",cluster_id="c1",member_id="m0",working="true",job="any",instance="a:10379"}', values: '0+15x11 stale' }
      - { series: 'etcd_probe_target_success_timestamp_seconds{etcd_cluster="prod",etcd_endpoint="m0:2379",operation="put",cluster_id="c1",member_id="m0",working="false",job="any",instance="a:10379"}', values: '_x12 175x24' }
      - { series: 'etcd_probe_endpoint_state{etcd_cluster="prod",etcd_endpoint="m0:2379",state="read_stalled",job="any",instance="a:10379"}', values: '0x11 1x24' }
      - { series: 'etcd_probe_target_success_timestamp_seconds{etcd_cluster="prod",etcd_endpoint="m0:2379",operation="get",cluster_id="c1",member_id="m0",working="true",job="any",instance="a:10379"}', values: '0+15x11 stale' }
      - { series: 'etcd_probe_target_success_timestamp_seconds{etcd_cluster="prod",etcd_endpoint="m0:2379",operation="get",cluster_id="c1",member_id="m0",working="false",job="any",instance="a:10379"}', values: '_x12 175x24' }
      - { series: 'etcd_probe_endpoint_state{etcd_cluster="prod",etcd_endpoint="m0:2379",state="watch_stalled",job="any",instance="a:10379"}', values: '0x11 1x24' }
      - { series: 'etcd_probe_target_success_timestamp_seconds{etcd_cluster="prod",etcd_endpoint="m0:2379",operation="watch",cluster_id="c1",member_id="m0",working="true",job="any",instance="a:10379"}', values: '0+15x11 stale' }
      - { series: 'etcd_probe_target_success_timestamp_seconds{etcd_cluster="prod",etcd_endpoint="m0:2379",operation="watch",cluster_id="c1",member_id="m0",working="false",job="any",instance="a:10379"}', values: '_x12 175x24' }
      - { series: 'etcd_probe_endpoint_lease_info{etcd_cluster="prod",etcd_endpoint="m0:2379",trouble="not_renewed",job="any",instance="a:10379"}', values: '_x12 1x24' }
      - { series: 'etcd_probe_target_success_timestamp_seconds{etcd_cluster="prod",etcd_endpoint="m0:2379",operation="lease",cluster_id="c1",member_id="m0",working="true",job="any",instance="a:10379"}', values: '0+15x11 stale' }
      - { series: 'etcd_probe_target_success_timestamp_seconds{etcd_cluster="prod",etcd_endpoint="m0:2379",operation="lease",cluster_id="c1",member_id="m0",working="false",job="any",instance="a:10379"}', values: '_x12 175x24' }
      - { series: 'etcd_probe_target_success_timestamp_seconds{etcd_cluster="prod",etcd_endpoint="10.0.0.1:2379",operation="put",cluster_id="c1",member_id="m0",working="true",job="any",instance="b:10379"}', values: '0+15x36' }
      - { series: 'etcd_probe_target_success_timestamp_seconds{etcd_cluster="prod",etcd_endpoint="10.0.0.1:2379",operation="get",cluster_id="c1",member_id="m0",working="true",job="any",instance="b:10379"}', values: '0+15x36' }
      - { series: 'etcd_probe_target_success_timestamp_seconds{etcd_cluster="prod",etcd_endpoint="10.0.0.1:2379",operation="watch",cluster_id="c1",member_id="m0",working="true",job="any",instance="b:10379"}', values: '0+15x36' }
      - { series: 'etcd_probe_target_success_timestamp_seconds{etcd_cluster="prod",etcd_endpoint="10.0.0.1:2379",operation="lease",cluster_id="c1",member_id="m0",working="true",job="any",instance="b:10379"}', values: '0+15x36' }
    promql_expr_test:
      - expr: 'group by (alertname) (last_over_time(ALERTS{alertstate="firing"}[1d]))'
        eval_time: 8m
        exp_samples: []
      - expr: 'group by (alertname) (last_over_time(ALERTS{alertstate="firing"}[1d]))'
        eval_time: 8m15s
        exp_samples:
          - { labels: '{alertname="EtcdProbeExporterIsolated"}', value: 1 }
  - name: 'A stall pages if the other exporter does not probe the stalled operation'
    interval: 15s
    input_series:
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="m0:2379",job="any",instance="a:10379"}', values: '1x32' }
      - { series: 'etcd_probe_cluster_writable{etcd_cluster="prod",job="any",instance="a:10379"}', values: '1x60' }
      - { series: 'etcd_probe_endpoint_write_stall_seconds{etcd_cluster="prod",etcd_endpoint="m0:2379",kind="disk",job="any",instance="a:10379"}', values: '_x12 1+15x20' }
      - { series: 'etcd_probe_target_success_timestamp_seconds{etcd_cluster="prod",etcd_endpoint="m0:2379",operation="put",cluster_id="c1",member_id="m0",working="true",job="any",instance="a:10379"}', values: '0+15x11 stale' }
      - { series: 'etcd_probe_target_success_timestamp_seconds{etcd_cluster="prod",etcd_endpoint="m0:2379",operation="put",cluster_id="c1",member_id="m0",working="false",job="any",instance="a:10379"}', values: '_x12 175x20' }
      - { series: 'etcd_probe_target_success_timestamp_seconds{etcd_cluster="prod",etcd_endpoint="m0:2379",operation="get",cluster_id="c1",member_id="m0",working="true",job="any",instance="b:10379"}', values: '0+15x32' }
    promql_expr_test:
      - expr: 'group by (alertname) (last_over_time(ALERTS{alertstate="firing",severity="critical"}[1d]))'
        eval_time: 3m15s
        exp_samples: []
      - expr: 'group by (alertname) (last_over_time(ALERTS{alertstate="firing",severity="critical"}[1d]))'
        eval_time: 3m30s
        exp_samples:
          - { labels: '{alertname="EtcdDiskStalled"}', value: 1 }
      - expr: 'group by (alertname) (last_over_time(ALERTS{alertstate="firing",severity="critical"}[1d]))'
        eval_time: 4m
        exp_samples:
          - { labels: '{alertname="EtcdDiskStalled"}', value: 1 }
          - { labels: '{alertname="EtcdEndpointWriteStalled"}', value: 1 }
  - name: 'Sidecars: a stalled member pages although the same address and the cluster work on the other nodes'
    interval: 15s
    input_series:
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="any",instance="a:10379"}', values: '1x32' }
      - { series: 'etcd_probe_cluster_writable{etcd_cluster="prod",job="any",instance="a:10379"}', values: '1x60' }
      - { series: 'etcd_probe_endpoint_write_stall_seconds{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",kind="disk",job="any",instance="a:10379"}', values: '_x12 1+15x20' }
      - { series: 'etcd_probe_target_success_timestamp_seconds{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",operation="put",cluster_id="c1",member_id="m0",working="true",job="any",instance="a:10379"}', values: '0+15x11 stale' }
      - { series: 'etcd_probe_target_success_timestamp_seconds{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",operation="put",cluster_id="c1",member_id="m0",working="false",job="any",instance="a:10379"}', values: '_x12 175x20' }
      - { series: 'etcd_probe_target_success_timestamp_seconds{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",operation="put",cluster_id="c1",member_id="m1",working="true",job="any",instance="b:10379"}', values: '0+15x32' }
      - { series: 'etcd_probe_target_success_timestamp_seconds{etcd_cluster="prod",operation="put",cluster_id="c1",working="true",job="any",instance="b:10379"}', values: '0+15x32' }
    promql_expr_test:
      - expr: 'group by (alertname) (last_over_time(ALERTS{alertstate="firing",severity="critical"}[1d]))'
        eval_time: 3m15s
        exp_samples: []
      - expr: 'group by (alertname) (last_over_time(ALERTS{alertstate="firing",severity="critical"}[1d]))'
        eval_time: 3m30s
        exp_samples:
          - { labels: '{alertname="EtcdDiskStalled"}', value: 1 }
      - expr: 'group by (alertname) (last_over_time(ALERTS{alertstate="firing",severity="critical"}[1d]))'
        eval_time: 4m
        exp_samples:
          - { labels: '{alertname="EtcdDiskStalled"}', value: 1 }
          - { labels: '{alertname="EtcdEndpointWriteStalled"}', value: 1 }
  - name: 'A member of another cluster with the same ID and address does not vouch for a stall'
    interval: 15s
    input_series:
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="m0:2379",job="any",instance="a:10379"}', values: '1x32' }
      - { series: 'etcd_probe_cluster_writable{etcd_cluster="prod",job="any",instance="a:10379"}', values: '1x60' }
      - { series: 'etcd_probe_endpoint_write_stall_seconds{etcd_cluster="prod",etcd_endpoint="m0:2379",kind="disk",job="any",instance="a:10379"}', values: '_x12 1+15x20' }
      - { series: 'etcd_probe_target_success_timestamp_seconds{etcd_cluster="prod",etcd_endpoint="m0:2379",operation="put",cluster_id="c1",member_id="m0",working="true",job="any",instance="a:10379"}', values: '0+15x11 stale' }
      - { series: 'etcd_probe_target_success_timestamp_seconds{etcd_cluster="prod",etcd_endpoint="m0:2379",operation="put",cluster_id="c1",member_id="m0",working="false",job="any",instance="a:10379"}', values: '_x12 175x20' }
      - { series: 'etcd_probe_target_success_timestamp_seconds{etcd_cluster="prod",etcd_endpoint="m0:2379",operation="put",cluster_id="c2",member_id="m0",working="true",job="any",instance="b:10379"}', values: '0+15x32' }
    promql_expr_test:
      - expr: 'group by (alertname) (last_over_time(ALERTS{alertstate="firing",severity="critical"}[1d]))'
        eval_time: 3m15s
        exp_samples: []
      - expr: 'group by (alertname) (last_over_time(ALERTS{alertstate="firing",severity="critical"}[1d]))'
        eval_time: 3m30s
        exp_samples:
          - { labels: '{alertname="EtcdDiskStalled"}', value: 1 }
      - expr: 'group by (alertname) (last_over_time(ALERTS{alertstate="firing",severity="critical"}[1d]))'
        eval_time: 4m
        exp_samples:
          - { labels: '{alertname="EtcdDiskStalled"}', value: 1 }
          - { labels: '{alertname="EtcdEndpointWriteStalled"}', value: 1 }
  - name: 'Sidecars on Unix sockets stay separate'
    interval: 15s
    input_series:
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="unix:///run/etcd.sock",job="any",instance="a:10379"}', values: '1x32' }
      - { series: 'etcd_probe_cluster_writable{etcd_cluster="prod",job="any",instance="a:10379"}', values: '1x60' }
      - { series: 'etcd_probe_endpoint_write_stall_seconds{etcd_cluster="prod",etcd_endpoint="unix:///run/etcd.sock",kind="disk",job="any",instance="a:10379"}', values: '_x12 1+15x20' }
      - { series: 'etcd_probe_target_success_timestamp_seconds{etcd_cluster="prod",etcd_endpoint="unix:///run/etcd.sock",operation="put",cluster_id="c1",member_id="m0",working="true",job="any",instance="a:10379"}', values: '0+15x11 stale' }
      - { series: 'etcd_probe_target_success_timestamp_seconds{etcd_cluster="prod",etcd_endpoint="unix:///run/etcd.sock",operation="put",cluster_id="c1",member_id="m0",working="false",job="any",instance="a:10379"}', values: '_x12 175x20' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="unix:///run/etcd.sock",job="any",instance="b:10379"}', values: '1x32' }
      - { series: 'etcd_probe_endpoint_write_stall_seconds{etcd_cluster="prod",etcd_endpoint="unix:///run/etcd.sock",kind="disk",job="any",instance="b:10379"}', values: '_x12 1+15x20' }
      - { series: 'etcd_probe_target_success_timestamp_seconds{etcd_cluster="prod",etcd_endpoint="unix:///run/etcd.sock",operation="put",cluster_id="c1",member_id="m1",working="true",job="any",instance="b:10379"}', values: '0+15x11 stale' }
      - { series: 'etcd_probe_target_success_timestamp_seconds{etcd_cluster="prod",etcd_endpoint="unix:///run/etcd.sock",operation="put",cluster_id="c1",member_id="m1",working="false",job="any",instance="b:10379"}', values: '_x12 175x20' }
    promql_expr_test:
      - expr: 'group by (node) (last_over_time(ALERTS{alertstate="firing",severity="critical"}[1d]))'
        eval_time: 3m30s
        exp_samples:
          - { labels: '{node="a"}', value: 1 }
          - { labels: '{node="b"}', value: 1 }
  - name: 'An exporter that cannot reach one member does not report it as down, lower the failure tolerance or page for its old certificate'
    interval: 15s
    input_series:
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="m0:2379",job="any",instance="a:10379"}', values: '1x32' }
      - { series: 'etcd_probe_endpoint_state{etcd_cluster="prod",etcd_endpoint="m0:2379",state="unreachable",job="any",instance="a:10379"}', values: '0x3 1x28' }
      - { series: 'etcd_probe_target_success_timestamp_seconds{etcd_cluster="prod",etcd_endpoint="m0:2379",operation="get",cluster_id="c1",member_id="m0",working="true",job="any",instance="a:10379"}', values: '0+15x3 stale' }
      - { series: 'etcd_probe_target_success_timestamp_seconds{etcd_cluster="prod",etcd_endpoint="m0:2379",operation="get",cluster_id="c1",member_id="m0",working="false",job="any",instance="a:10379"}', values: '_x4 55x28' }
      - { series: 'etcd_probe_cluster_failure_tolerance{etcd_cluster="prod",job="any",instance="a:10379"}', values: '1x3 0x28' }
      - { series: 'etcd_probe_cluster_members{etcd_cluster="prod",role="voter",job="any",instance="a:10379"}', values: '3x32' }
      - { series: 'etcd_probe_cluster_member_mismatch{etcd_cluster="prod",kind="not_probed",job="any",instance="a:10379"}', values: '1x32' }
      - { series: 'etcd_probe_tls_peer_certificate_not_after_timestamp_seconds{etcd_cluster="prod",etcd_endpoint="m0:2379",side="client",job="any",instance="a:10379"}', values: '3600x32' }
      - { series: 'etcd_probe_target_success_timestamp_seconds{etcd_cluster="prod",etcd_endpoint="m0:2379",operation="get",cluster_id="c1",member_id="m0",working="true",job="any",instance="b:10379"}', values: '0+15x32' }
    promql_expr_test:
      - expr: 'group by (alertname) (last_over_time(ALERTS{alertstate="firing"}[1d]))'
        eval_time: 8m
        exp_samples:
          - { labels: '{alertname="EtcdProbeExporterIsolated"}', value: 1 }
  - name: 'A member that is down for every exporter warns'
    interval: 15s
    input_series:
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="m0:2379",job="any",instance="a:10379"}', values: '1x32' }
      - { series: 'etcd_probe_endpoint_state{etcd_cluster="prod",etcd_endpoint="m0:2379",state="unreachable",job="any",instance="a:10379"}', values: '0x3 1x28' }
      - { series: 'etcd_probe_target_success_timestamp_seconds{etcd_cluster="prod",etcd_endpoint="m0:2379",operation="get",cluster_id="c1",member_id="m0",working="true",job="any",instance="a:10379"}', values: '0+15x3 stale' }
      - { series: 'etcd_probe_target_success_timestamp_seconds{etcd_cluster="prod",etcd_endpoint="m0:2379",operation="get",cluster_id="c1",member_id="m0",working="false",job="any",instance="a:10379"}', values: '_x4 55x28' }
      - { series: 'etcd_probe_cluster_failure_tolerance{etcd_cluster="prod",job="any",instance="a:10379"}', values: '1x3 0x28' }
      - { series: 'etcd_probe_cluster_members{etcd_cluster="prod",role="voter",job="any",instance="a:10379"}', values: '3x32' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="m0:2379",job="any",instance="b:10379"}', values: '1x32' }
      - { series: 'etcd_probe_endpoint_state{etcd_cluster="prod",etcd_endpoint="m0:2379",state="unreachable",job="any",instance="b:10379"}', values: '0x3 1x28' }
      - { series: 'etcd_probe_target_success_timestamp_seconds{etcd_cluster="prod",etcd_endpoint="m0:2379",operation="get",cluster_id="c1",member_id="m0",working="true",job="any",instance="b:10379"}', values: '0+15x3 stale' }
      - { series: 'etcd_probe_target_success_timestamp_seconds{etcd_cluster="prod",etcd_endpoint="m0:2379",operation="get",cluster_id="c1",member_id="m0",working="false",job="any",instance="b:10379"}', values: '_x4 55x28' }
      - { series: 'etcd_probe_cluster_failure_tolerance{etcd_cluster="prod",job="any",instance="b:10379"}', values: '1x3 0x28' }
      - { series: 'etcd_probe_cluster_members{etcd_cluster="prod",role="voter",job="any",instance="b:10379"}', values: '3x32' }
      - { series: 'etcd_probe_target_success_timestamp_seconds{etcd_cluster="prod",etcd_endpoint="m1:2379",operation="get",cluster_id="c1",member_id="m1",working="true",job="any",instance="b:10379"}', values: '0+15x32' }
    promql_expr_test:
      - expr: 'group by (alertname) (last_over_time(ALERTS{alertstate="firing"}[1d]))'
        eval_time: 8m
        exp_samples:
          - { labels: '{alertname="EtcdEndpointDown"}', value: 1 }
          - { labels: '{alertname="EtcdFaultToleranceExhausted"}', value: 1 }
  - name: 'Sidecars: a member that is down warns, and its sidecar is not reported as isolated'
    interval: 15s
    input_series:
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="any",instance="a:10379"}', values: '1x32' }
      - { series: 'etcd_probe_endpoint_state{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",state="unreachable",job="any",instance="a:10379"}', values: '0x3 1x28' }
      - { series: 'etcd_probe_target_success_timestamp_seconds{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",operation="get",cluster_id="c1",member_id="m0",working="true",job="any",instance="a:10379"}', values: '0+15x3 stale' }
      - { series: 'etcd_probe_target_success_timestamp_seconds{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",operation="get",cluster_id="c1",member_id="m0",working="false",job="any",instance="a:10379"}', values: '_x4 55x28' }
      - { series: 'etcd_probe_cluster_writable{etcd_cluster="prod",job="any",instance="a:10379"}', values: '1x3 0x28' }
      - { series: 'etcd_probe_cluster_success{etcd_cluster="prod",operation="get",job="any",instance="a:10379"}', values: '1x3 0x28' }
      - { series: 'etcd_probe_cluster_failure_tolerance{etcd_cluster="prod",job="any",instance="a:10379"}', values: '1x3 -2x28' }
      - { series: 'etcd_probe_cluster_has_leader{etcd_cluster="prod",job="any",instance="a:10379"}', values: '1x3 0x28' }
      - { series: 'etcd_probe_target_success_timestamp_seconds{etcd_cluster="prod",operation="put",cluster_id="c1",working="true",job="any",instance="a:10379"}', values: '0+15x3 stale' }
      - { series: 'etcd_probe_target_success_timestamp_seconds{etcd_cluster="prod",operation="put",cluster_id="c1",working="false",job="any",instance="a:10379"}', values: '_x4 55x28' }
      - { series: 'etcd_probe_target_success_timestamp_seconds{etcd_cluster="prod",operation="get",cluster_id="c1",working="true",job="any",instance="a:10379"}', values: '0+15x3 stale' }
      - { series: 'etcd_probe_target_success_timestamp_seconds{etcd_cluster="prod",operation="get",cluster_id="c1",working="false",job="any",instance="a:10379"}', values: '_x4 55x28' }
      - { series: 'etcd_probe_target_success_timestamp_seconds{etcd_cluster="prod",operation="put",cluster_id="c1",working="true",job="any",instance="b:10379"}', values: '0+15x32' }
      - { series: 'etcd_probe_target_success_timestamp_seconds{etcd_cluster="prod",operation="get",cluster_id="c1",working="true",job="any",instance="b:10379"}', values: '0+15x32' }
      - { series: 'etcd_probe_target_success_timestamp_seconds{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",operation="get",cluster_id="c1",member_id="m1",working="true",job="any",instance="b:10379"}', values: '0+15x32' }
    promql_expr_test:
      - expr: 'group by (alertname) (last_over_time(ALERTS{alertstate="firing"}[1d]))'
        eval_time: 8m
        exp_samples:
          - { labels: '{alertname="EtcdEndpointDown"}', value: 1 }
  - name: 'Findings that one exporter can prove page although it is isolated'
    interval: 15s
    input_series:
      - { series: 'etcd_probe_cluster_writable{etcd_cluster="prod",job="any",instance="a:10379"}', values: '1x3 0x28' }
      - { series: 'etcd_probe_target_success_timestamp_seconds{etcd_cluster="prod",operation="put",cluster_id="c1",working="true",job="any",instance="a:10379"}', values: '0+15x3 stale' }
      - { series: 'etcd_probe_target_success_timestamp_seconds{etcd_cluster="prod",operation="put",cluster_id="c1",working="false",job="any",instance="a:10379"}', values: '_x4 55x28' }
      - { series: 'etcd_probe_target_success_timestamp_seconds{etcd_cluster="prod",operation="put",cluster_id="c1",working="true",job="any",instance="b:10379"}', values: '0+15x32' }
      - { series: 'etcd_probe_cluster_split_brain{etcd_cluster="prod",state="confirmed",job="any",instance="a:10379"}', values: '0x11 1x20' }
      - { series: 'etcd_probe_member_alarm{etcd_cluster="prod",etcd_endpoint="m0:2379",alarm="NOSPACE",alarm_member_id="m0",job="any",instance="a:10379"}', values: '_x12 1x20' }
    promql_expr_test:
      - expr: 'group by (alertname) (last_over_time(ALERTS{alertstate="firing",severity="critical"}[1d]))'
        eval_time: 3m
        exp_samples:
          - { labels: '{alertname="EtcdSplitBrain"}', value: 1 }
          - { labels: '{alertname="EtcdAlarmNoSpace"}', value: 1 }
