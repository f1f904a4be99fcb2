# When one exporter may vouch for another. Exporter a reports a failure from 3m. Each test lists every critical alert that has fired so far.
# An alert that another exporter must not delay is checked just before and at the time when it fires for exporter a alone.
rule_files: [../etcd-probe.rules.yml]
evaluation_interval: 15s
tests:
  - name: 'A single exporter pages after 30s, because it cannot tell an outage from being cut off'
    interval: 15s
    input_series:
      - { series: 'etcd_probe_member_info{etcd_cluster="default",etcd_endpoint="etcd:2379",cluster_id="c1",job="any",instance="a"}', values: '1x11 stale' }
      - { series: 'etcd_probe_cluster_writable{etcd_cluster="default",job="any",instance="a"}', values: '1x11 0x28' }
      - { series: 'etcd_probe_cluster_success{etcd_cluster="default",operation="get",job="any",instance="a"}', values: '1x11 0x28' }
    promql_expr_test:
      - expr: 'group by (alertname) (last_over_time(ALERTS{alertstate="firing",severity="critical"}[1h]))'
        eval_time: 3m15s
      - expr: 'group by (alertname) (last_over_time(ALERTS{alertstate="firing",severity="critical"}[1h]))'
        eval_time: 3m30s
        exp_samples:
          - { labels: '{alertname="EtcdClusterWritesFailing"}', value: 1 }
          - { labels: '{alertname="EtcdClusterReadsFailing"}', value: 1 }
  - name: 'An exporter that works on the same cluster prevents the page'
    interval: 15s
    input_series:
      - { series: 'etcd_probe_member_info{etcd_cluster="default",etcd_endpoint="etcd:2379",cluster_id="c1",job="any",instance="a"}', values: '1x11 stale' }
      - { series: 'etcd_probe_cluster_writable{etcd_cluster="default",job="any",instance="a"}', values: '1x11 0x28' }
      - { series: 'etcd_probe_cluster_success{etcd_cluster="default",operation="get",job="any",instance="a"}', values: '1x11 0x28' }
      - { series: 'etcd_probe_member_info{etcd_cluster="default",etcd_endpoint="etcd:2379",cluster_id="c1",job="any",instance="b"}', values: '1x40' }
      - { series: 'etcd_probe_cluster_success{etcd_cluster="default",operation="put",job="any",instance="b"}', values: '1x40' }
      - { series: 'etcd_probe_cluster_attempts_total{etcd_cluster="default",operation="put",job="any",instance="b"}', values: '0+3x40' }
      - { series: 'etcd_probe_cluster_success{etcd_cluster="default",operation="get",job="any",instance="b"}', values: '1x40' }
      - { series: 'etcd_probe_cluster_attempts_total{etcd_cluster="default",operation="get",job="any",instance="b"}', values: '0+3x40' }
      - { series: 'etcd_probe_member_revision{etcd_cluster="default",etcd_endpoint="etcd:2379",job="any",instance="a"}', values: '0+9x11 stale' }
      - { series: 'etcd_probe_member_revision{etcd_cluster="default",etcd_endpoint="etcd:2379",job="any",instance="b"}', values: '0+9x40' }
    promql_expr_test:
      - expr: 'group by (alertname) (last_over_time(ALERTS{alertstate="firing",severity="critical"}[1h]))'
        eval_time: 8m
  - name: 'An exporter of another cluster does not vouch'
    interval: 15s
    input_series:
      - { series: 'etcd_probe_member_info{etcd_cluster="default",etcd_endpoint="etcd:2379",cluster_id="c1",job="any",instance="a"}', values: '1x11 stale' }
      - { series: 'etcd_probe_cluster_writable{etcd_cluster="default",job="any",instance="a"}', values: '1x11 0x28' }
      - { series: 'etcd_probe_cluster_success{etcd_cluster="default",operation="get",job="any",instance="a"}', values: '1x11 0x28' }
      - { series: 'etcd_probe_member_info{etcd_cluster="default",etcd_endpoint="etcd:2379",cluster_id="c2",job="any",instance="b"}', values: '1x40' }
      - { series: 'etcd_probe_cluster_success{etcd_cluster="default",operation="put",job="any",instance="b"}', values: '1x40' }
      - { series: 'etcd_probe_cluster_attempts_total{etcd_cluster="default",operation="put",job="any",instance="b"}', values: '0+3x40' }
      - { series: 'etcd_probe_cluster_success{etcd_cluster="default",operation="get",job="any",instance="b"}', values: '1x40' }
      - { series: 'etcd_probe_cluster_attempts_total{etcd_cluster="default",operation="get",job="any",instance="b"}', values: '0+3x40' }
    promql_expr_test:
      - expr: 'group by (alertname) (last_over_time(ALERTS{alertstate="firing",severity="critical"}[1h]))'
        eval_time: 3m15s
      - expr: 'group by (alertname) (last_over_time(ALERTS{alertstate="firing",severity="critical"}[1h]))'
        eval_time: 3m30s
        exp_samples:
          - { labels: '{alertname="EtcdClusterWritesFailing"}', value: 1 }
          - { labels: '{alertname="EtcdClusterReadsFailing"}', value: 1 }
  - name: 'An exporter of a cluster with the same ID but another history does not vouch'
    interval: 15s
    input_series:
      - { series: 'etcd_probe_member_info{etcd_cluster="default",etcd_endpoint="etcd:2379",cluster_id="c1",job="any",instance="a"}', values: '1x11 stale' }
      - { series: 'etcd_probe_cluster_writable{etcd_cluster="default",job="any",instance="a"}', values: '1x11 0x28' }
      - { series: 'etcd_probe_cluster_success{etcd_cluster="default",operation="get",job="any",instance="a"}', values: '1x11 0x28' }
      - { series: 'etcd_probe_member_info{etcd_cluster="default",etcd_endpoint="etcd:2379",cluster_id="c1",job="any",instance="b"}', values: '1x40' }
      - { series: 'etcd_probe_cluster_success{etcd_cluster="default",operation="put",job="any",instance="b"}', values: '1x40' }
      - { series: 'etcd_probe_cluster_attempts_total{etcd_cluster="default",operation="put",job="any",instance="b"}', values: '0+3x40' }
      - { series: 'etcd_probe_cluster_success{etcd_cluster="default",operation="get",job="any",instance="b"}', values: '1x40' }
      - { series: 'etcd_probe_cluster_attempts_total{etcd_cluster="default",operation="get",job="any",instance="b"}', values: '0+3x40' }
      - { series: 'etcd_probe_member_revision{etcd_cluster="default",etcd_endpoint="etcd:2379",job="any",instance="a"}', values: '0+9x11 stale' }
      - { series: 'etcd_probe_member_revision{etcd_cluster="default",etcd_endpoint="etcd:2379",job="any",instance="b"}', values: '500+9x40' }
    promql_expr_test:
      - expr: 'group by (alertname) (last_over_time(ALERTS{alertstate="firing",severity="critical"}[1h]))'
        eval_time: 3m15s
      - expr: 'group by (alertname) (last_over_time(ALERTS{alertstate="firing",severity="critical"}[1h]))'
        eval_time: 3m30s
        exp_samples:
          - { labels: '{alertname="EtcdClusterWritesFailing"}', value: 1 }
          - { labels: '{alertname="EtcdClusterReadsFailing"}', value: 1 }
  - name: 'An exporter that has never reached its cluster pages'
    interval: 15s
    input_series:
      - { series: 'etcd_probe_cluster_writable{etcd_cluster="default",job="any",instance="a"}', values: '0x40' }
      - { series: 'etcd_probe_cluster_success{etcd_cluster="default",operation="get",job="any",instance="a"}', values: '0x40' }
      - { series: 'etcd_probe_member_info{etcd_cluster="default",etcd_endpoint="etcd:2379",cluster_id="c1",job="any",instance="b"}', values: '1x40' }
      - { series: 'etcd_probe_cluster_success{etcd_cluster="default",operation="put",job="any",instance="b"}', values: '1x40' }
      - { series: 'etcd_probe_cluster_attempts_total{etcd_cluster="default",operation="put",job="any",instance="b"}', values: '0+3x40' }
      - { series: 'etcd_probe_cluster_success{etcd_cluster="default",operation="get",job="any",instance="b"}', values: '1x40' }
      - { series: 'etcd_probe_cluster_attempts_total{etcd_cluster="default",operation="get",job="any",instance="b"}', values: '0+3x40' }
    promql_expr_test:
      - expr: 'group by (alertname) (last_over_time(ALERTS{alertstate="firing",severity="critical"}[1h]))'
        eval_time: 30s
        exp_samples:
          - { labels: '{alertname="EtcdClusterWritesFailing"}', value: 1 }
          - { labels: '{alertname="EtcdClusterReadsFailing"}', value: 1 }
  - name: 'An exporter that was moved to another endpoint pages although its previous cluster works'
    interval: 15s
    input_series:
      - { series: 'etcd_probe_member_info{etcd_cluster="default",etcd_endpoint="etcd:2379",cluster_id="c1",job="any",instance="a"}', values: '1x11 stale' }
      - { series: 'etcd_probe_cluster_writable{etcd_cluster="default",job="any",instance="a"}', values: '1x11 0x28' }
      - { series: 'etcd_probe_cluster_success{etcd_cluster="default",operation="get",job="any",instance="a"}', values: '1x11 0x28' }
      - { series: 'etcd_probe_member_info{etcd_cluster="default",etcd_endpoint="etcd:2379",cluster_id="c1",job="any",instance="b"}', values: '1x40' }
      - { series: 'etcd_probe_cluster_success{etcd_cluster="default",operation="put",job="any",instance="b"}', values: '1x40' }
      - { series: 'etcd_probe_cluster_attempts_total{etcd_cluster="default",operation="put",job="any",instance="b"}', values: '0+3x40' }
      - { series: 'etcd_probe_cluster_success{etcd_cluster="default",operation="get",job="any",instance="b"}', values: '1x40' }
      - { series: 'etcd_probe_cluster_attempts_total{etcd_cluster="default",operation="get",job="any",instance="b"}', values: '0+3x40' }
      - { series: 'etcd_probe_endpoint_configured{source="configured",etcd_cluster="default",etcd_endpoint="etcd:2379",job="any",instance="a"}', values: '1x11 stale' }
      - { series: 'etcd_probe_endpoint_configured{source="configured",etcd_cluster="default",etcd_endpoint="new:2379",job="any",instance="a"}', values: '_x12 1x28' }
    promql_expr_test:
      - expr: 'group by (alertname) (last_over_time(ALERTS{alertstate="firing",severity="critical"}[1h]))'
        eval_time: 3m15s
      - expr: 'group by (alertname) (last_over_time(ALERTS{alertstate="firing",severity="critical"}[1h]))'
        eval_time: 3m30s
        exp_samples:
          - { labels: '{alertname="EtcdClusterWritesFailing"}', value: 1 }
          - { labels: '{alertname="EtcdClusterReadsFailing"}', value: 1 }
  - name: 'A restarted exporter that has lost its discovered endpoints is still identified'
    interval: 15s
    input_series:
      - { series: 'etcd_probe_member_info{etcd_cluster="default",etcd_endpoint="etcd:2379",cluster_id="c1",job="any",instance="a"}', values: '1x11 stale' }
      - { series: 'etcd_probe_cluster_writable{etcd_cluster="default",job="any",instance="a"}', values: '1x11 0x28' }
      - { series: 'etcd_probe_cluster_success{etcd_cluster="default",operation="get",job="any",instance="a"}', values: '1x11 0x28' }
      - { series: 'etcd_probe_member_info{etcd_cluster="default",etcd_endpoint="etcd:2379",cluster_id="c1",job="any",instance="b"}', values: '1x40' }
      - { series: 'etcd_probe_cluster_success{etcd_cluster="default",operation="put",job="any",instance="b"}', values: '1x40' }
      - { series: 'etcd_probe_cluster_attempts_total{etcd_cluster="default",operation="put",job="any",instance="b"}', values: '0+3x40' }
      - { series: 'etcd_probe_cluster_success{etcd_cluster="default",operation="get",job="any",instance="b"}', values: '1x40' }
      - { series: 'etcd_probe_cluster_attempts_total{etcd_cluster="default",operation="get",job="any",instance="b"}', values: '0+3x40' }
      - { series: 'etcd_probe_endpoint_configured{source="discovered",etcd_cluster="default",etcd_endpoint="etcd:2379",job="any",instance="a"}', values: '1x11 stale' }
      - { series: 'etcd_probe_endpoint_configured{source="configured",etcd_cluster="default",etcd_endpoint="new:2379",job="any",instance="a"}', values: '1x40' }
    promql_expr_test:
      - expr: 'group by (alertname) (last_over_time(ALERTS{alertstate="firing",severity="critical"}[1h]))'
        eval_time: 5m
  - name: 'A foreign endpoint does not identify the cluster'
    interval: 15s
    input_series:
      - { series: 'etcd_probe_member_info{etcd_cluster="default",etcd_endpoint="etcd:2379",cluster_id="c1",job="any",instance="a"}', values: '1x11 stale' }
      - { series: 'etcd_probe_cluster_writable{etcd_cluster="default",job="any",instance="a"}', values: '1x11 0x28' }
      - { series: 'etcd_probe_cluster_success{etcd_cluster="default",operation="get",job="any",instance="a"}', values: '1x11 0x28' }
      - { series: 'etcd_probe_member_info{etcd_cluster="default",etcd_endpoint="etcd:2379",cluster_id="c2",job="any",instance="b"}', values: '1x40' }
      - { series: 'etcd_probe_cluster_success{etcd_cluster="default",operation="put",job="any",instance="b"}', values: '1x40' }
      - { series: 'etcd_probe_cluster_attempts_total{etcd_cluster="default",operation="put",job="any",instance="b"}', values: '0+3x40' }
      - { series: 'etcd_probe_cluster_success{etcd_cluster="default",operation="get",job="any",instance="b"}', values: '1x40' }
      - { series: 'etcd_probe_cluster_attempts_total{etcd_cluster="default",operation="get",job="any",instance="b"}', values: '0+3x40' }
      - { series: 'etcd_probe_member_info{etcd_cluster="default",etcd_endpoint="a:2379",cluster_id="c1",job="any",instance="b"}', values: '1x40' }
      - { series: 'etcd_probe_endpoint_state{etcd_cluster="default",etcd_endpoint="a:2379",state="foreign",job="any",instance="b"}', values: '1x40' }
    promql_expr_test:
      - expr: 'group by (alertname) (last_over_time(ALERTS{alertstate="firing",severity="critical"}[1h]))'
        eval_time: 3m15s
      - expr: 'group by (alertname) (last_over_time(ALERTS{alertstate="firing",severity="critical"}[1h]))'
        eval_time: 3m30s
        exp_samples:
          - { labels: '{alertname="EtcdClusterWritesFailing"}', value: 1 }
          - { labels: '{alertname="EtcdClusterReadsFailing"}', value: 1 }
  - name: 'A read-only exporter vouches only for reads'
    interval: 15s
    input_series:
      - { series: 'etcd_probe_member_info{etcd_cluster="default",etcd_endpoint="etcd:2379",cluster_id="c1",job="any",instance="a"}', values: '1x11 stale' }
      - { series: 'etcd_probe_cluster_writable{etcd_cluster="default",job="any",instance="a"}', values: '1x11 0x28' }
      - { series: 'etcd_probe_cluster_success{etcd_cluster="default",operation="get",job="any",instance="a"}', values: '1x11 0x28' }
      - { series: 'etcd_probe_member_info{etcd_cluster="default",etcd_endpoint="etcd:2379",cluster_id="c1",job="any",instance="b"}', values: '1x40' }
      - { series: 'etcd_probe_cluster_success{etcd_cluster="default",operation="get",job="any",instance="b"}', values: '1x40' }
      - { series: 'etcd_probe_cluster_attempts_total{etcd_cluster="default",operation="get",job="any",instance="b"}', values: '0+3x40' }
    promql_expr_test:
      - expr: 'group by (alertname) (last_over_time(ALERTS{alertstate="firing",severity="critical"}[1h]))'
        eval_time: 8m
        exp_samples:
          - { labels: '{alertname="EtcdClusterWritesFailing"}', value: 1 }
  - name: 'An exporter whose last probe succeeded just before the outage does not delay the page'
    interval: 15s
    input_series:
      - { series: 'etcd_probe_member_info{etcd_cluster="default",etcd_endpoint="etcd:2379",cluster_id="c1",job="any",instance="a"}', values: '1x11 stale' }
      - { series: 'etcd_probe_cluster_writable{etcd_cluster="default",job="any",instance="a"}', values: '1x11 0x28' }
      - { series: 'etcd_probe_cluster_success{etcd_cluster="default",operation="get",job="any",instance="a"}', values: '1x11 0x28' }
      - { series: 'etcd_probe_member_info{etcd_cluster="default",etcd_endpoint="etcd:2379",cluster_id="c1",job="any",instance="b"}', values: '1x40' }
      - { series: 'etcd_probe_cluster_success{etcd_cluster="default",operation="put",job="any",instance="b"}', values: '1x40' }
      - { series: 'etcd_probe_cluster_attempts_total{etcd_cluster="default",operation="put",job="any",instance="b"}', values: '0x12 1x27' }
      - { series: 'etcd_probe_cluster_success{etcd_cluster="default",operation="get",job="any",instance="b"}', values: '1x40' }
      - { series: 'etcd_probe_cluster_attempts_total{etcd_cluster="default",operation="get",job="any",instance="b"}', values: '0x12 1x27' }
    promql_expr_test:
      - expr: 'group by (alertname) (last_over_time(ALERTS{alertstate="firing",severity="critical"}[1h]))'
        eval_time: 3m15s
      - expr: 'group by (alertname) (last_over_time(ALERTS{alertstate="firing",severity="critical"}[1h]))'
        eval_time: 3m30s
        exp_samples:
          - { labels: '{alertname="EtcdClusterWritesFailing"}', value: 1 }
          - { labels: '{alertname="EtcdClusterReadsFailing"}', value: 1 }
  - name: 'An exporter whose writes succeed only after seconds does not vouch for writes'
    interval: 15s
    input_series:
      - { series: 'etcd_probe_member_info{etcd_cluster="default",etcd_endpoint="etcd:2379",cluster_id="c1",job="any",instance="a"}', values: '1x11 stale' }
      - { series: 'etcd_probe_cluster_writable{etcd_cluster="default",job="any",instance="a"}', values: '1x11 0x28' }
      - { series: 'etcd_probe_cluster_success{etcd_cluster="default",operation="get",job="any",instance="a"}', values: '1x11 0x28' }
      - { series: 'etcd_probe_member_info{etcd_cluster="default",etcd_endpoint="etcd:2379",cluster_id="c1",job="any",instance="b"}', values: '1x40' }
      - { series: 'etcd_probe_cluster_success{etcd_cluster="default",operation="put",job="any",instance="b"}', values: '1x40' }
      - { series: 'etcd_probe_cluster_attempts_total{etcd_cluster="default",operation="put",job="any",instance="b"}', values: '0+3x40' }
      - { series: 'etcd_probe_cluster_success{etcd_cluster="default",operation="get",job="any",instance="b"}', values: '1x40' }
      - { series: 'etcd_probe_cluster_attempts_total{etcd_cluster="default",operation="get",job="any",instance="b"}', values: '0+3x40' }
      - { series: 'etcd_probe_cluster_duration_seconds_count{etcd_cluster="default",operation="put",job="any",instance="b"}', values: '0+3x40' }
      - { series: 'etcd_probe_cluster_duration_seconds_bucket{etcd_cluster="default",operation="put",le="1.0",job="any",instance="b"}', values: '0+3x12 36x27' }
    promql_expr_test:
      - expr: 'group by (alertname) (last_over_time(ALERTS{alertstate="firing",severity="critical"}[1h]))'
        eval_time: 3m15s
      - expr: 'group by (alertname) (last_over_time(ALERTS{alertstate="firing",severity="critical"}[1h]))'
        eval_time: 3m30s
        exp_samples:
          - { labels: '{alertname="EtcdClusterWritesFailing"}', value: 1 }
  - name: 'An exporter that has long been cut off does not let a slow exporter delay the page'
    interval: 15s
    input_series:
      - { series: 'etcd_probe_member_info{etcd_cluster="default",etcd_endpoint="etcd:2379",cluster_id="c1",job="any",instance="a"}', values: '1x23 stale' }
      - { series: 'etcd_probe_cluster_writable{etcd_cluster="default",job="any",instance="a"}', values: '1x23 0x16' }
      - { series: 'etcd_probe_cluster_success{etcd_cluster="default",operation="get",job="any",instance="a"}', values: '1x23 0x16' }
      - { series: 'etcd_probe_member_info{etcd_cluster="default",etcd_endpoint="etcd:2379",cluster_id="c1",job="any",instance="cut"}', values: '1x7 stale' }
      - { series: 'etcd_probe_cluster_writable{etcd_cluster="default",job="any",instance="cut"}', values: '1x7 0x32' }
      - { series: 'etcd_probe_cluster_success{etcd_cluster="default",operation="get",job="any",instance="cut"}', values: '1x7 0x32' }
      - { series: 'etcd_probe_member_info{etcd_cluster="default",etcd_endpoint="etcd:2379",cluster_id="c1",job="any",instance="b"}', values: '1x40' }
      - { series: 'etcd_probe_cluster_success{etcd_cluster="default",operation="put",job="any",instance="b"}', values: '1x40' }
      - { series: 'etcd_probe_cluster_attempts_total{etcd_cluster="default",operation="put",job="any",instance="b"}', values: '0+3x25 75x14' }
      - { series: 'etcd_probe_cluster_success{etcd_cluster="default",operation="get",job="any",instance="b"}', values: '1x40' }
      - { series: 'etcd_probe_cluster_attempts_total{etcd_cluster="default",operation="get",job="any",instance="b"}', values: '0+3x25 75x14' }
    promql_expr_test:
      - expr: 'group by (alertname) (last_over_time(ALERTS{alertstate="firing",severity="critical"}[1h]))'
        eval_time: 6m15s
      - expr: 'group by (alertname) (last_over_time(ALERTS{alertstate="firing",severity="critical"}[1h]))'
        eval_time: 6m30s
        exp_samples:
          - { labels: '{alertname="EtcdClusterWritesFailing"}', value: 1 }
          - { labels: '{alertname="EtcdClusterReadsFailing"}', value: 1 }
  - name: 'Sidecars that fail in turn during a rolling restart do not page'
    interval: 15s
    input_series:
      - { series: 'etcd_probe_member_info{etcd_cluster="default",etcd_endpoint="etcd:2379",cluster_id="c1",job="any",instance="a"}', values: '1x40' }
      - { series: 'etcd_probe_cluster_success{etcd_cluster="default",operation="get",job="any",instance="a"}', values: '1x40' }
      - { series: 'etcd_probe_cluster_writable{etcd_cluster="default",job="any",instance="a"}', values: '1x11 0x1 1x26' }
      - { series: 'etcd_probe_member_info{etcd_cluster="default",etcd_endpoint="etcd:2379",cluster_id="c1",job="any",instance="b"}', values: '1x40' }
      - { series: 'etcd_probe_cluster_success{etcd_cluster="default",operation="get",job="any",instance="b"}', values: '1x40' }
      - { series: 'etcd_probe_cluster_writable{etcd_cluster="default",job="any",instance="b"}', values: '1x13 0x1 1x24' }
      - { series: 'etcd_probe_member_info{etcd_cluster="default",etcd_endpoint="etcd:2379",cluster_id="c1",job="any",instance="c"}', values: '1x40' }
      - { series: 'etcd_probe_cluster_success{etcd_cluster="default",operation="put",job="any",instance="c"}', values: '1x40' }
      - { series: 'etcd_probe_cluster_attempts_total{etcd_cluster="default",operation="put",job="any",instance="c"}', values: '0+3x40' }
      - { series: 'etcd_probe_cluster_success{etcd_cluster="default",operation="get",job="any",instance="c"}', values: '1x40' }
      - { series: 'etcd_probe_cluster_attempts_total{etcd_cluster="default",operation="get",job="any",instance="c"}', values: '0+3x40' }
    promql_expr_test:
      - expr: 'group by (alertname) (last_over_time(ALERTS{alertstate="firing",severity="critical"}[1h]))'
        eval_time: 6m
  - name: 'An exporter that was just started does not delay the page'
    interval: 15s
    input_series:
      - { series: 'etcd_probe_member_info{etcd_cluster="default",etcd_endpoint="etcd:2379",cluster_id="c1",job="any",instance="a"}', values: '1x11 stale' }
      - { series: 'etcd_probe_cluster_writable{etcd_cluster="default",job="any",instance="a"}', values: '1x11 0x28' }
      - { series: 'etcd_probe_cluster_success{etcd_cluster="default",operation="get",job="any",instance="a"}', values: '1x11 0x28' }
      - { series: 'etcd_probe_cluster_writable{etcd_cluster="default",job="any",instance="b"}', values: '_x11 1 0x28' }
    promql_expr_test:
      - expr: 'group by (alertname) (last_over_time(ALERTS{alertstate="firing",severity="critical"}[1h]))'
        eval_time: 3m15s
      - expr: 'group by (alertname) (last_over_time(ALERTS{alertstate="firing",severity="critical"}[1h]))'
        eval_time: 3m30s
        exp_samples:
          - { labels: '{alertname="EtcdClusterWritesFailing"}', value: 1 }
          - { labels: '{alertname="EtcdClusterReadsFailing"}', value: 1 }
  - name: 'A stall does not page if the same member works for another exporter'
    interval: 15s
    input_series:
      - { series: 'etcd_probe_member_info{etcd_cluster="default",etcd_endpoint="etcd:2379",cluster_id="c1",job="any",instance="a"}', values: '1x40' }
      - { series: 'etcd_probe_cluster_success{etcd_cluster="default",operation="get",job="any",instance="a"}', values: '1x40' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="default",etcd_endpoint="etcd:2379",job="any",instance="a"}', values: '1x40' }
      - { series: 'etcd_probe_endpoint_member_info{etcd_cluster="default",etcd_endpoint="etcd:2379",member_id="1",member_name="m1",job="any",instance="a"}', values: '1x40' }
      - { series: 'etcd_probe_endpoint_state{etcd_cluster="default",etcd_endpoint="etcd:2379",state="write_stalled",job="any",instance="a"}', values: '0x11 1x28' }
      - { series: 'etcd_probe_success{etcd_cluster="default",etcd_endpoint="etcd:2379",operation="put",job="any",instance="a"}', values: '1x11 0x28' }
      - { series: 'etcd_probe_attempts_total{etcd_cluster="default",etcd_endpoint="etcd:2379",operation="put",job="any",instance="a"}', values: '0+3x40' }
      - { series: 'etcd_probe_member_info{etcd_cluster="default",etcd_endpoint="etcd:2379",cluster_id="c1",job="any",instance="b"}', values: '1x40' }
      - { series: 'etcd_probe_cluster_success{etcd_cluster="default",operation="get",job="any",instance="b"}', values: '1x40' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="default",etcd_endpoint="etcd:2379",job="any",instance="b"}', values: '1x40' }
      - { series: 'etcd_probe_endpoint_member_info{etcd_cluster="default",etcd_endpoint="etcd:2379",member_id="1",member_name="m1",job="any",instance="b"}', values: '1x40' }
      - { series: 'etcd_probe_success{etcd_cluster="default",etcd_endpoint="etcd:2379",operation="put",job="any",instance="b"}', values: '1x40' }
      - { series: 'etcd_probe_attempts_total{etcd_cluster="default",etcd_endpoint="etcd:2379",operation="put",job="any",instance="b"}', values: '0+3x40' }
    promql_expr_test:
      - expr: 'group by (alertname) (last_over_time(ALERTS{alertstate="firing",severity="critical"}[1h]))'
        eval_time: 8m
  - name: 'A member of another cluster with the same address and name does not vouch for a stall'
    interval: 15s
    input_series:
      - { series: 'etcd_probe_member_info{etcd_cluster="default",etcd_endpoint="etcd:2379",cluster_id="c1",job="any",instance="a"}', values: '1x40' }
      - { series: 'etcd_probe_cluster_success{etcd_cluster="default",operation="get",job="any",instance="a"}', values: '1x40' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="default",etcd_endpoint="etcd:2379",job="any",instance="a"}', values: '1x40' }
      - { series: 'etcd_probe_endpoint_member_info{etcd_cluster="default",etcd_endpoint="etcd:2379",member_id="1",member_name="m1",job="any",instance="a"}', values: '1x40' }
      - { series: 'etcd_probe_endpoint_state{etcd_cluster="default",etcd_endpoint="etcd:2379",state="write_stalled",job="any",instance="a"}', values: '0x11 1x28' }
      - { series: 'etcd_probe_success{etcd_cluster="default",etcd_endpoint="etcd:2379",operation="put",job="any",instance="a"}', values: '1x11 0x28' }
      - { series: 'etcd_probe_attempts_total{etcd_cluster="default",etcd_endpoint="etcd:2379",operation="put",job="any",instance="a"}', values: '0+3x40' }
      - { series: 'etcd_probe_member_info{etcd_cluster="default",etcd_endpoint="etcd:2379",cluster_id="c2",job="any",instance="b"}', values: '1x40' }
      - { series: 'etcd_probe_cluster_success{etcd_cluster="default",operation="get",job="any",instance="b"}', values: '1x40' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="default",etcd_endpoint="etcd:2379",job="any",instance="b"}', values: '1x40' }
      - { series: 'etcd_probe_endpoint_member_info{etcd_cluster="default",etcd_endpoint="etcd:2379",member_id="1",member_name="m1",job="any",instance="b"}', values: '1x40' }
      - { series: 'etcd_probe_success{etcd_cluster="default",etcd_endpoint="etcd:2379",operation="put",job="any",instance="b"}', values: '1x40' }
      - { series: 'etcd_probe_attempts_total{etcd_cluster="default",etcd_endpoint="etcd:2379",operation="put",job="any",instance="b"}', values: '0+3x40' }
    promql_expr_test:
      - expr: 'group by (alertname) (last_over_time(ALERTS{alertstate="firing",severity="critical"}[1h]))'
        eval_time: 3m45s
      - expr: 'group by (alertname) (last_over_time(ALERTS{alertstate="firing",severity="critical"}[1h]))'
        eval_time: 4m
        exp_samples:
          - { labels: '{alertname="EtcdEndpointWriteStalled"}', value: 1 }
  - name: 'An exporter whose write is still in flight does not vouch for a stall'
    interval: 15s
    input_series:
      - { series: 'etcd_probe_member_info{etcd_cluster="default",etcd_endpoint="etcd:2379",cluster_id="c1",job="any",instance="a"}', values: '1x40' }
      - { series: 'etcd_probe_cluster_success{etcd_cluster="default",operation="get",job="any",instance="a"}', values: '1x40' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="default",etcd_endpoint="etcd:2379",job="any",instance="a"}', values: '1x40' }
      - { series: 'etcd_probe_endpoint_member_info{etcd_cluster="default",etcd_endpoint="etcd:2379",member_id="1",member_name="m1",job="any",instance="a"}', values: '1x40' }
      - { series: 'etcd_probe_endpoint_state{etcd_cluster="default",etcd_endpoint="etcd:2379",state="write_stalled",job="any",instance="a"}', values: '0x11 1x28' }
      - { series: 'etcd_probe_success{etcd_cluster="default",etcd_endpoint="etcd:2379",operation="put",job="any",instance="a"}', values: '1x11 0x28' }
      - { series: 'etcd_probe_attempts_total{etcd_cluster="default",etcd_endpoint="etcd:2379",operation="put",job="any",instance="a"}', values: '0+3x40' }
      - { series: 'etcd_probe_member_info{etcd_cluster="default",etcd_endpoint="etcd:2379",cluster_id="c1",job="any",instance="b"}', values: '1x40' }
      - { series: 'etcd_probe_cluster_success{etcd_cluster="default",operation="get",job="any",instance="b"}', values: '1x40' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="default",etcd_endpoint="etcd:2379",job="any",instance="b"}', values: '1x40' }
      - { series: 'etcd_probe_endpoint_member_info{etcd_cluster="default",etcd_endpoint="etcd:2379",member_id="1",member_name="m1",job="any",instance="b"}', values: '1x40' }
      - { series: 'etcd_probe_success{etcd_cluster="default",etcd_endpoint="etcd:2379",operation="put",job="any",instance="b"}', values: '1x40' }
      - { series: 'etcd_probe_attempts_total{etcd_cluster="default",etcd_endpoint="etcd:2379",operation="put",job="any",instance="b"}', values: '0+3x13 39x26' }
    promql_expr_test:
      - expr: 'group by (alertname) (last_over_time(ALERTS{alertstate="firing",severity="critical"}[1h]))'
        eval_time: 3m45s
      - expr: 'group by (alertname) (last_over_time(ALERTS{alertstate="firing",severity="critical"}[1h]))'
        eval_time: 4m
        exp_samples:
          - { labels: '{alertname="EtcdEndpointWriteStalled"}', value: 1 }
  - name: 'An exporter that probes rarely does not vouch for a stall'
    interval: 15s
    input_series:
      - { series: 'etcd_probe_member_info{etcd_cluster="default",etcd_endpoint="etcd:2379",cluster_id="c1",job="any",instance="a"}', values: '1x40' }
      - { series: 'etcd_probe_cluster_success{etcd_cluster="default",operation="get",job="any",instance="a"}', values: '1x40' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="default",etcd_endpoint="etcd:2379",job="any",instance="a"}', values: '1x40' }
      - { series: 'etcd_probe_endpoint_member_info{etcd_cluster="default",etcd_endpoint="etcd:2379",member_id="1",member_name="m1",job="any",instance="a"}', values: '1x40' }
      - { series: 'etcd_probe_endpoint_state{etcd_cluster="default",etcd_endpoint="etcd:2379",state="write_stalled",job="any",instance="a"}', values: '0x11 1x28' }
      - { series: 'etcd_probe_success{etcd_cluster="default",etcd_endpoint="etcd:2379",operation="put",job="any",instance="a"}', values: '1x11 0x28' }
      - { series: 'etcd_probe_attempts_total{etcd_cluster="default",etcd_endpoint="etcd:2379",operation="put",job="any",instance="a"}', values: '0+3x40' }
      - { series: 'etcd_probe_member_info{etcd_cluster="default",etcd_endpoint="etcd:2379",cluster_id="c1",job="any",instance="b"}', values: '1x40' }
      - { series: 'etcd_probe_cluster_success{etcd_cluster="default",operation="get",job="any",instance="b"}', values: '1x40' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="default",etcd_endpoint="etcd:2379",job="any",instance="b"}', values: '1x40' }
      - { series: 'etcd_probe_endpoint_member_info{etcd_cluster="default",etcd_endpoint="etcd:2379",member_id="1",member_name="m1",job="any",instance="b"}', values: '1x40' }
      - { series: 'etcd_probe_success{etcd_cluster="default",etcd_endpoint="etcd:2379",operation="put",job="any",instance="b"}', values: '1x40' }
      - { series: 'etcd_probe_attempts_total{etcd_cluster="default",etcd_endpoint="etcd:2379",operation="put",job="any",instance="b"}', values: '0+1x40' }
    promql_expr_test:
      - expr: 'group by (alertname) (last_over_time(ALERTS{alertstate="firing",severity="critical"}[1h]))'
        eval_time: 3m45s
      - expr: 'group by (alertname) (last_over_time(ALERTS{alertstate="firing",severity="critical"}[1h]))'
        eval_time: 4m
        exp_samples:
          - { labels: '{alertname="EtcdEndpointWriteStalled"}', value: 1 }
  - name: 'An exporter whose writes succeed only after seconds does not vouch for a stall'
    interval: 15s
    input_series:
      - { series: 'etcd_probe_member_info{etcd_cluster="default",etcd_endpoint="etcd:2379",cluster_id="c1",job="any",instance="a"}', values: '1x40' }
      - { series: 'etcd_probe_cluster_success{etcd_cluster="default",operation="get",job="any",instance="a"}', values: '1x40' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="default",etcd_endpoint="etcd:2379",job="any",instance="a"}', values: '1x40' }
      - { series: 'etcd_probe_endpoint_member_info{etcd_cluster="default",etcd_endpoint="etcd:2379",member_id="1",member_name="m1",job="any",instance="a"}', values: '1x40' }
      - { series: 'etcd_probe_endpoint_state{etcd_cluster="default",etcd_endpoint="etcd:2379",state="write_stalled",job="any",instance="a"}', values: '0x11 1x28' }
      - { series: 'etcd_probe_success{etcd_cluster="default",etcd_endpoint="etcd:2379",operation="put",job="any",instance="a"}', values: '1x11 0x28' }
      - { series: 'etcd_probe_attempts_total{etcd_cluster="default",etcd_endpoint="etcd:2379",operation="put",job="any",instance="a"}', values: '0+3x40' }
      - { series: 'etcd_probe_member_info{etcd_cluster="default",etcd_endpoint="etcd:2379",cluster_id="c1",job="any",instance="b"}', values: '1x40' }
      - { series: 'etcd_probe_cluster_success{etcd_cluster="default",operation="get",job="any",instance="b"}', values: '1x40' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="default",etcd_endpoint="etcd:2379",job="any",instance="b"}', values: '1x40' }
      - { series: 'etcd_probe_endpoint_member_info{etcd_cluster="default",etcd_endpoint="etcd:2379",member_id="1",member_name="m1",job="any",instance="b"}', values: '1x40' }
      - { series: 'etcd_probe_success{etcd_cluster="default",etcd_endpoint="etcd:2379",operation="put",job="any",instance="b"}', values: '1x40' }
      - { series: 'etcd_probe_attempts_total{etcd_cluster="default",etcd_endpoint="etcd:2379",operation="put",job="any",instance="b"}', values: '0+3x40' }
      - { series: 'etcd_probe_duration_seconds_count{etcd_cluster="default",etcd_endpoint="etcd:2379",operation="put",job="any",instance="b"}', values: '0+3x40' }
      - { series: 'etcd_probe_duration_seconds_bucket{etcd_cluster="default",etcd_endpoint="etcd:2379",operation="put",le="1.0",job="any",instance="b"}', values: '0+3x12 36x27' }
    promql_expr_test:
      - expr: 'group by (alertname) (last_over_time(ALERTS{alertstate="firing",severity="critical"}[1h]))'
        eval_time: 3m45s
      - expr: 'group by (alertname) (last_over_time(ALERTS{alertstate="firing",severity="critical"}[1h]))'
        eval_time: 4m
        exp_samples:
          - { labels: '{alertname="EtcdEndpointWriteStalled"}', value: 1 }
  - name: 'Apply stalls on every member of another cluster do not hide a stall'
    interval: 15s
    input_series:
      - { series: 'etcd_probe_member_info{etcd_cluster="default",etcd_endpoint="etcd:2379",cluster_id="c1",job="any",instance="a"}', values: '1x40' }
      - { series: 'etcd_probe_cluster_success{etcd_cluster="default",operation="get",job="any",instance="a"}', values: '1x40' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="default",etcd_endpoint="etcd:2379",job="any",instance="a"}', values: '1x40' }
      - { series: 'etcd_probe_endpoint_member_info{etcd_cluster="default",etcd_endpoint="etcd:2379",member_id="1",member_name="m1",job="any",instance="a"}', values: '1x40' }
      - { series: 'etcd_probe_endpoint_state{etcd_cluster="default",etcd_endpoint="etcd:2379",state="write_stalled",job="any",instance="a"}', values: '0x11 1x28' }
      - { series: 'etcd_probe_success{etcd_cluster="default",etcd_endpoint="etcd:2379",operation="put",job="any",instance="a"}', values: '1x11 0x28' }
      - { series: 'etcd_probe_attempts_total{etcd_cluster="default",etcd_endpoint="etcd:2379",operation="put",job="any",instance="a"}', values: '0+3x40' }
      - { series: 'etcd_probe_cluster_writable{etcd_cluster="default",job="any",instance="a"}', values: '1x40' }
      - { series: 'etcd_probe_cluster_members{etcd_cluster="default",role="voter",job="any",instance="a"}', values: '2x40' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="default",etcd_endpoint="x:2379",job="any",instance="b"}', values: '1x40' }
      - { series: 'etcd_probe_endpoint_state{etcd_cluster="default",etcd_endpoint="x:2379",state="apply_stalled",job="any",instance="b"}', values: '1x40' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="default",etcd_endpoint="y:2379",job="any",instance="b"}', values: '1x40' }
      - { series: 'etcd_probe_endpoint_state{etcd_cluster="default",etcd_endpoint="y:2379",state="apply_stalled",job="any",instance="b"}', values: '1x40' }
    promql_expr_test:
      - expr: 'group by (alertname) (last_over_time(ALERTS{alertstate="firing",etcd_endpoint="etcd:2379"}[1h]))'
        eval_time: 4m
        exp_samples:
          - { labels: '{alertname="EtcdEndpointWriteStalled"}', value: 1 }
  - name: 'Failed writes burn the error budget'
    interval: 15s
    input_series:
      - { series: 'etcd_probe_member_info{etcd_cluster="default",etcd_endpoint="etcd:2379",cluster_id="c1",job="any",instance="a"}', values: '1x40' }
      - { series: 'etcd_probe_cluster_success{etcd_cluster="default",operation="get",job="any",instance="a"}', values: '1x40' }
      - { series: 'etcd_probe_cluster_success{etcd_cluster="default",operation="put",job="any",instance="a"}', values: '1x40' }
      - { series: 'etcd_probe_cluster_attempts_total{etcd_cluster="default",operation="put",job="any",instance="a"}', values: '0+3x40' }
      - { series: 'etcd_probe_cluster_failures_total{etcd_cluster="default",operation="put",reason="timeout",job="any",instance="a"}', values: '0x12 1+1x27' }
      - { series: 'etcd_probe_cluster_put_excess_seconds_count{etcd_cluster="default",job="any",instance="a"}', values: '0+3x12 38+2x27' }
      - { series: 'etcd_probe_cluster_put_excess_seconds_bucket{etcd_cluster="default",le="0.5",job="any",instance="a"}', values: '0+3x12 38+2x27' }
    promql_expr_test:
      - expr: 'group by (alertname) (last_over_time(ALERTS{alertstate="firing",severity="critical"}[1h]))'
        eval_time: 5m30s
      - expr: 'group by (alertname) (last_over_time(ALERTS{alertstate="firing",severity="critical"}[1h]))'
        eval_time: 5m45s
        exp_samples:
          - { labels: '{alertname="EtcdWriteErrorBudgetBurn"}', value: 1 }
  - name: 'Failed writes that another exporter of the same cluster does not see burn no budget'
    interval: 15s
    input_series:
      - { series: 'etcd_probe_member_info{etcd_cluster="default",etcd_endpoint="etcd:2379",cluster_id="c1",job="any",instance="a"}', values: '1x40' }
      - { series: 'etcd_probe_cluster_success{etcd_cluster="default",operation="get",job="any",instance="a"}', values: '1x40' }
      - { series: 'etcd_probe_cluster_success{etcd_cluster="default",operation="put",job="any",instance="a"}', values: '1x40' }
      - { series: 'etcd_probe_cluster_attempts_total{etcd_cluster="default",operation="put",job="any",instance="a"}', values: '0+3x40' }
      - { series: 'etcd_probe_cluster_failures_total{etcd_cluster="default",operation="put",reason="timeout",job="any",instance="a"}', values: '0x12 1+1x27' }
      - { series: 'etcd_probe_cluster_put_excess_seconds_count{etcd_cluster="default",job="any",instance="a"}', values: '0+3x12 38+2x27' }
      - { series: 'etcd_probe_cluster_put_excess_seconds_bucket{etcd_cluster="default",le="0.5",job="any",instance="a"}', values: '0+3x12 38+2x27' }
      - { series: 'etcd_probe_member_info{etcd_cluster="default",etcd_endpoint="etcd:2379",cluster_id="c1",job="any",instance="b"}', values: '1x40' }
      - { series: 'etcd_probe_cluster_success{etcd_cluster="default",operation="get",job="any",instance="b"}', values: '1x40' }
      - { series: 'etcd_probe_cluster_success{etcd_cluster="default",operation="put",job="any",instance="b"}', values: '1x40' }
      - { series: 'etcd_probe_cluster_attempts_total{etcd_cluster="default",operation="put",job="any",instance="b"}', values: '0+3x40' }
      - { series: 'etcd_probe_cluster_failures_total{etcd_cluster="default",operation="put",reason="timeout",job="any",instance="b"}', values: '0x40' }
      - { series: 'etcd_probe_cluster_put_excess_seconds_count{etcd_cluster="default",job="any",instance="b"}', values: '0+3x40' }
      - { series: 'etcd_probe_cluster_put_excess_seconds_bucket{etcd_cluster="default",le="0.5",job="any",instance="b"}', values: '0+3x40' }
    promql_expr_test:
      - expr: 'group by (alertname) (last_over_time(ALERTS{alertstate="firing",severity="critical"}[1h]))'
        eval_time: 10m
  - name: 'Another cluster does not dilute the error budget'
    interval: 15s
    input_series:
      - { series: 'etcd_probe_member_info{etcd_cluster="default",etcd_endpoint="etcd:2379",cluster_id="c1",job="any",instance="a"}', values: '1x40' }
      - { series: 'etcd_probe_cluster_success{etcd_cluster="default",operation="get",job="any",instance="a"}', values: '1x40' }
      - { series: 'etcd_probe_cluster_success{etcd_cluster="default",operation="put",job="any",instance="a"}', values: '1x40' }
      - { series: 'etcd_probe_cluster_attempts_total{etcd_cluster="default",operation="put",job="any",instance="a"}', values: '0+3x40' }
      - { series: 'etcd_probe_cluster_failures_total{etcd_cluster="default",operation="put",reason="timeout",job="any",instance="a"}', values: '0x12 1+1x27' }
      - { series: 'etcd_probe_cluster_put_excess_seconds_count{etcd_cluster="default",job="any",instance="a"}', values: '0+3x12 38+2x27' }
      - { series: 'etcd_probe_cluster_put_excess_seconds_bucket{etcd_cluster="default",le="0.5",job="any",instance="a"}', values: '0+3x12 38+2x27' }
      - { series: 'etcd_probe_member_info{etcd_cluster="default",etcd_endpoint="etcd:2379",cluster_id="c2",job="any",instance="b"}', values: '1x40' }
      - { series: 'etcd_probe_cluster_success{etcd_cluster="default",operation="get",job="any",instance="b"}', values: '1x40' }
      - { series: 'etcd_probe_cluster_success{etcd_cluster="default",operation="put",job="any",instance="b"}', values: '1x40' }
      - { series: 'etcd_probe_cluster_attempts_total{etcd_cluster="default",operation="put",job="any",instance="b"}', values: '0+3x40' }
      - { series: 'etcd_probe_cluster_failures_total{etcd_cluster="default",operation="put",reason="timeout",job="any",instance="b"}', values: '0x40' }
      - { series: 'etcd_probe_cluster_put_excess_seconds_count{etcd_cluster="default",job="any",instance="b"}', values: '0+3x40' }
      - { series: 'etcd_probe_cluster_put_excess_seconds_bucket{etcd_cluster="default",le="0.5",job="any",instance="b"}', values: '0+3x40' }
    promql_expr_test:
      - expr: 'group by (alertname) (last_over_time(ALERTS{alertstate="firing",severity="critical"}[1h]))'
        eval_time: 5m30s
      - expr: 'group by (alertname) (last_over_time(ALERTS{alertstate="firing",severity="critical"}[1h]))'
        eval_time: 5m45s
        exp_samples:
          - { labels: '{alertname="EtcdWriteErrorBudgetBurn"}', value: 1 }
  - name: 'An exporter that probes rarely does not dilute the error budget'
    interval: 15s
    input_series:
      - { series: 'etcd_probe_member_info{etcd_cluster="default",etcd_endpoint="etcd:2379",cluster_id="c1",job="any",instance="a"}', values: '1x40' }
      - { series: 'etcd_probe_cluster_success{etcd_cluster="default",operation="get",job="any",instance="a"}', values: '1x40' }
      - { series: 'etcd_probe_cluster_success{etcd_cluster="default",operation="put",job="any",instance="a"}', values: '1x40' }
      - { series: 'etcd_probe_cluster_attempts_total{etcd_cluster="default",operation="put",job="any",instance="a"}', values: '0+3x40' }
      - { series: 'etcd_probe_cluster_failures_total{etcd_cluster="default",operation="put",reason="timeout",job="any",instance="a"}', values: '0x12 1+1x27' }
      - { series: 'etcd_probe_cluster_put_excess_seconds_count{etcd_cluster="default",job="any",instance="a"}', values: '0+3x12 38+2x27' }
      - { series: 'etcd_probe_cluster_put_excess_seconds_bucket{etcd_cluster="default",le="0.5",job="any",instance="a"}', values: '0+3x12 38+2x27' }
      - { series: 'etcd_probe_member_info{etcd_cluster="default",etcd_endpoint="etcd:2379",cluster_id="c1",job="any",instance="b"}', values: '1x40' }
      - { series: 'etcd_probe_cluster_success{etcd_cluster="default",operation="get",job="any",instance="b"}', values: '1x40' }
      - { series: 'etcd_probe_cluster_success{etcd_cluster="default",operation="put",job="any",instance="b"}', values: '1x40' }
      - { series: 'etcd_probe_cluster_attempts_total{etcd_cluster="default",operation="put",job="any",instance="b"}', values: '0+1x40' }
      - { series: 'etcd_probe_cluster_failures_total{etcd_cluster="default",operation="put",reason="timeout",job="any",instance="b"}', values: '0x40' }
      - { series: 'etcd_probe_cluster_put_excess_seconds_count{etcd_cluster="default",job="any",instance="b"}', values: '0+1x40' }
      - { series: 'etcd_probe_cluster_put_excess_seconds_bucket{etcd_cluster="default",le="0.5",job="any",instance="b"}', values: '0+1x40' }
    promql_expr_test:
      - expr: 'group by (alertname) (last_over_time(ALERTS{alertstate="firing",severity="critical"}[1h]))'
        eval_time: 5m30s
      - expr: 'group by (alertname) (last_over_time(ALERTS{alertstate="firing",severity="critical"}[1h]))'
        eval_time: 5m45s
        exp_samples:
          - { labels: '{alertname="EtcdWriteErrorBudgetBurn"}', value: 1 }
  - name: 'An exporter whose long timeout turns failures into slow writes does not dilute the error budget'
    interval: 15s
    input_series:
      - { series: 'etcd_probe_member_info{etcd_cluster="default",etcd_endpoint="etcd:2379",cluster_id="c1",job="any",instance="a"}', values: '1x40' }
      - { series: 'etcd_probe_cluster_success{etcd_cluster="default",operation="get",job="any",instance="a"}', values: '1x40' }
      - { series: 'etcd_probe_cluster_success{etcd_cluster="default",operation="put",job="any",instance="a"}', values: '1x40' }
      - { series: 'etcd_probe_cluster_attempts_total{etcd_cluster="default",operation="put",job="any",instance="a"}', values: '0+3x40' }
      - { series: 'etcd_probe_cluster_failures_total{etcd_cluster="default",operation="put",reason="timeout",job="any",instance="a"}', values: '0x12 1+1x27' }
      - { series: 'etcd_probe_cluster_put_excess_seconds_count{etcd_cluster="default",job="any",instance="a"}', values: '0+3x12 38+2x27' }
      - { series: 'etcd_probe_cluster_put_excess_seconds_bucket{etcd_cluster="default",le="0.5",job="any",instance="a"}', values: '0+3x12 38+2x27' }
      - { series: 'etcd_probe_member_info{etcd_cluster="default",etcd_endpoint="etcd:2379",cluster_id="c1",job="any",instance="b"}', values: '1x40' }
      - { series: 'etcd_probe_cluster_success{etcd_cluster="default",operation="get",job="any",instance="b"}', values: '1x40' }
      - { series: 'etcd_probe_cluster_success{etcd_cluster="default",operation="put",job="any",instance="b"}', values: '1x40' }
      - { series: 'etcd_probe_cluster_attempts_total{etcd_cluster="default",operation="put",job="any",instance="b"}', values: '0+3x40' }
      - { series: 'etcd_probe_cluster_failures_total{etcd_cluster="default",operation="put",reason="timeout",job="any",instance="b"}', values: '0x40' }
      - { series: 'etcd_probe_cluster_put_excess_seconds_count{etcd_cluster="default",job="any",instance="b"}', values: '0+3x40' }
      - { series: 'etcd_probe_cluster_put_excess_seconds_bucket{etcd_cluster="default",le="0.5",job="any",instance="b"}', values: '0+3x12 38+2x27' }
    promql_expr_test:
      - expr: 'group by (alertname) (last_over_time(ALERTS{alertstate="firing",severity="critical"}[1h]))'
        eval_time: 5m30s
      - expr: 'group by (alertname) (last_over_time(ALERTS{alertstate="firing",severity="critical"}[1h]))'
        eval_time: 5m45s
        exp_samples:
          - { labels: '{alertname="EtcdWriteErrorBudgetBurn"}', value: 1 }
          - { labels: '{alertname="EtcdWriteLatencyBudgetBurn"}', value: 1 }
  - name: 'An exporter whose samples stopped without staleness markers does not vouch'
    interval: 15s
    input_series:
      - { series: 'etcd_probe_member_info{etcd_cluster="default",etcd_endpoint="etcd:2379",cluster_id="c1",job="any",instance="a"}', values: '1x11 stale' }
      - { series: 'etcd_probe_cluster_writable{etcd_cluster="default",job="any",instance="a"}', values: '1x11 0x28' }
      - { series: 'etcd_probe_cluster_success{etcd_cluster="default",operation="get",job="any",instance="a"}', values: '1x11 0x28' }
      - { series: 'etcd_probe_member_info{etcd_cluster="default",etcd_endpoint="etcd:2379",cluster_id="c1",job="any",instance="b"}', values: '1x10' }
      - { series: 'etcd_probe_cluster_success{etcd_cluster="default",operation="put",job="any",instance="b"}', values: '1x10' }
      - { series: 'etcd_probe_cluster_attempts_total{etcd_cluster="default",operation="put",job="any",instance="b"}', values: '0+3x10' }
      - { series: 'etcd_probe_cluster_success{etcd_cluster="default",operation="get",job="any",instance="b"}', values: '1x10' }
      - { series: 'etcd_probe_cluster_attempts_total{etcd_cluster="default",operation="get",job="any",instance="b"}', values: '0+3x10' }
    promql_expr_test:
      - expr: 'group by (alertname) (last_over_time(ALERTS{alertstate="firing",severity="critical"}[1h]))'
        eval_time: 3m15s
      - expr: 'group by (alertname) (last_over_time(ALERTS{alertstate="firing",severity="critical"}[1h]))'
        eval_time: 3m30s
        exp_samples:
          - { labels: '{alertname="EtcdClusterWritesFailing"}', value: 1 }
          - { labels: '{alertname="EtcdClusterReadsFailing"}', value: 1 }
  - name: 'An exporter whose samples stopped does not vouch for a stall'
    interval: 15s
    input_series:
      - { series: 'etcd_probe_member_info{etcd_cluster="default",etcd_endpoint="etcd:2379",cluster_id="c1",job="any",instance="a"}', values: '1x40' }
      - { series: 'etcd_probe_cluster_success{etcd_cluster="default",operation="get",job="any",instance="a"}', values: '1x40' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="default",etcd_endpoint="etcd:2379",job="any",instance="a"}', values: '1x40' }
      - { series: 'etcd_probe_endpoint_member_info{etcd_cluster="default",etcd_endpoint="etcd:2379",member_id="1",member_name="m1",job="any",instance="a"}', values: '1x40' }
      - { series: 'etcd_probe_endpoint_state{etcd_cluster="default",etcd_endpoint="etcd:2379",state="write_stalled",job="any",instance="a"}', values: '0x11 1x28' }
      - { series: 'etcd_probe_success{etcd_cluster="default",etcd_endpoint="etcd:2379",operation="put",job="any",instance="a"}', values: '1x11 0x28' }
      - { series: 'etcd_probe_attempts_total{etcd_cluster="default",etcd_endpoint="etcd:2379",operation="put",job="any",instance="a"}', values: '0+3x40' }
      - { series: 'etcd_probe_member_info{etcd_cluster="default",etcd_endpoint="etcd:2379",cluster_id="c1",job="any",instance="b"}', values: '1x12' }
      - { series: 'etcd_probe_cluster_success{etcd_cluster="default",operation="get",job="any",instance="b"}', values: '1x12' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="default",etcd_endpoint="etcd:2379",job="any",instance="b"}', values: '1x12' }
      - { series: 'etcd_probe_endpoint_member_info{etcd_cluster="default",etcd_endpoint="etcd:2379",member_id="1",member_name="m1",job="any",instance="b"}', values: '1x12' }
      - { series: 'etcd_probe_success{etcd_cluster="default",etcd_endpoint="etcd:2379",operation="put",job="any",instance="b"}', values: '1x12' }
      - { series: 'etcd_probe_attempts_total{etcd_cluster="default",etcd_endpoint="etcd:2379",operation="put",job="any",instance="b"}', values: '0+3x12' }
    promql_expr_test:
      - expr: 'group by (alertname) (last_over_time(ALERTS{alertstate="firing",severity="critical"}[1h]))'
        eval_time: 3m45s
      - expr: 'group by (alertname) (last_over_time(ALERTS{alertstate="firing",severity="critical"}[1h]))'
        eval_time: 4m
        exp_samples:
          - { labels: '{alertname="EtcdEndpointWriteStalled"}', value: 1 }
  - name: 'One slow write among fast ones does not keep an exporter from vouching'
    interval: 15s
    input_series:
      - { series: 'etcd_probe_member_info{etcd_cluster="default",etcd_endpoint="etcd:2379",cluster_id="c1",job="any",instance="a"}', values: '1x11 stale' }
      - { series: 'etcd_probe_cluster_writable{etcd_cluster="default",job="any",instance="a"}', values: '1x11 0x28' }
      - { series: 'etcd_probe_cluster_success{etcd_cluster="default",operation="get",job="any",instance="a"}', values: '1x11 0x28' }
      - { series: 'etcd_probe_member_info{etcd_cluster="default",etcd_endpoint="etcd:2379",cluster_id="c1",job="any",instance="b"}', values: '1x40' }
      - { series: 'etcd_probe_cluster_success{etcd_cluster="default",operation="put",job="any",instance="b"}', values: '1x40' }
      - { series: 'etcd_probe_cluster_attempts_total{etcd_cluster="default",operation="put",job="any",instance="b"}', values: '0+3x40' }
      - { series: 'etcd_probe_cluster_success{etcd_cluster="default",operation="get",job="any",instance="b"}', values: '1x40' }
      - { series: 'etcd_probe_cluster_attempts_total{etcd_cluster="default",operation="get",job="any",instance="b"}', values: '0+3x40' }
      - { series: 'etcd_probe_cluster_duration_seconds_count{etcd_cluster="default",operation="put",job="any",instance="b"}', values: '0+3x40' }
      - { series: 'etcd_probe_cluster_duration_seconds_bucket{etcd_cluster="default",operation="put",le="1.0",job="any",instance="b"}', values: '0+3x13 41+3x26' }
    promql_expr_test:
      - expr: 'group by (alertname) (last_over_time(ALERTS{alertstate="firing",severity="critical"}[1h]))'
        eval_time: 5m
  - name: 'A new pod at the same address continues the latency budget of the previous one'
    interval: 15s
    input_series:
      - { series: 'etcd_probe_cluster_put_excess_seconds_count{etcd_cluster="default",job="any",instance="a",pod="old"}', values: '0+3x20 stale' }
      - { series: 'etcd_probe_cluster_put_excess_seconds_bucket{etcd_cluster="default",le="0.5",job="any",instance="a",pod="old"}', values: '0+3x20 stale' }
      - { series: 'etcd_probe_cluster_put_excess_seconds_count{etcd_cluster="default",job="any",instance="a",pod="new"}', values: '_x21 0+3x19' }
      - { series: 'etcd_probe_cluster_put_excess_seconds_bucket{etcd_cluster="default",le="0.5",job="any",instance="a",pod="new"}', values: '_x21 0x19' }
    promql_expr_test:
      - expr: 'group by (alertname) (last_over_time(ALERTS{alertstate="firing",severity="critical"}[1h]))'
        eval_time: 7m45s
        exp_samples:
          - { labels: '{alertname="EtcdWriteLatencyBudgetBurn"}', value: 1 }
