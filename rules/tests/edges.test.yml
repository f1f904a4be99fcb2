# Boundary tests for every threshold and duration, and isolation tests for exporters, clusters and endpoints that differ in only one label.
# They detect the mutations made by eng/mutate-rules.sh. In promtool notation, 1x400 is 401 samples of 1.
rule_files: [../etcd-probe.rules.yml]
evaluation_interval: 15s
tests:
  - name: 'EtcdEndpointWriteStalled: a backend stall on another exporter, cluster or endpoint does not suppress the alert'
    interval: 15s
    input_series:
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="any",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="other",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="any",instance="y:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="other",etcd_endpoint="127.0.0.1:2379",job="any",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="b:2379",job="any",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_state{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="any",instance="x:10379",state="write_stalled"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_state{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="other",instance="x:10379",state="write_stalled"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_stall_info{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="other",instance="x:10379",where="backend"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_state{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="any",instance="y:10379",state="write_stalled"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_stall_info{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="any",instance="y:10379",where="backend"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_state{etcd_cluster="other",etcd_endpoint="127.0.0.1:2379",job="any",instance="x:10379",state="write_stalled"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_stall_info{etcd_cluster="other",etcd_endpoint="127.0.0.1:2379",job="any",instance="x:10379",where="backend"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_state{etcd_cluster="prod",etcd_endpoint="b:2379",job="any",instance="x:10379",state="write_stalled"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_stall_info{etcd_cluster="prod",etcd_endpoint="b:2379",job="any",instance="x:10379",where="backend"}', values: '1x400' }
    promql_expr_test:
      - expr: 'count by (etcd_cluster, etcd_endpoint, node) (ALERTS{alertname="EtcdEndpointWriteStalled",alertstate="firing"}) > bool 0'
        eval_time: 45s
      - expr: 'count by (etcd_cluster, etcd_endpoint, node) (ALERTS{alertname="EtcdEndpointWriteStalled",alertstate="firing"}) > bool 0'
        eval_time: 1m
        exp_samples:
          - { labels: '{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",node="x"}', value: 1 }
  - name: 'EtcdEndpointWriteStalled: a backend stall counts after 90s on the same endpoint'
    interval: 15s
    input_series:
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="any",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="other",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="any",instance="y:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="other",etcd_endpoint="127.0.0.1:2379",job="any",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="b:2379",job="any",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_stall_info{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="any",instance="x:10379",where="backend"}', values: '_x6 1x106' }
      - { series: 'etcd_probe_endpoint_stall_info{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="other",instance="x:10379",where="backend"}', values: '1x6 stale' }
      - { series: 'etcd_probe_endpoint_stall_info{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="any",instance="y:10379",where="backend"}', values: '1x6 stale' }
      - { series: 'etcd_probe_endpoint_stall_info{etcd_cluster="other",etcd_endpoint="127.0.0.1:2379",job="any",instance="x:10379",where="backend"}', values: '1x6 stale' }
      - { series: 'etcd_probe_endpoint_stall_info{etcd_cluster="prod",etcd_endpoint="b:2379",job="any",instance="x:10379",where="backend"}', values: '1x6 stale' }
    promql_expr_test:
      - expr: 'count by (etcd_cluster, etcd_endpoint, node) (ALERTS{alertname="EtcdEndpointWriteStalled",alertstate="firing"}) > bool 0'
        eval_time: 2m45s
      - expr: 'count by (etcd_cluster, etcd_endpoint, node) (ALERTS{alertname="EtcdEndpointWriteStalled",alertstate="firing"}) > bool 0'
        eval_time: 3m45s
      - expr: 'count by (etcd_cluster, etcd_endpoint, node) (ALERTS{alertname="EtcdEndpointWriteStalled",alertstate="firing"}) > bool 0'
        eval_time: 6m
        exp_samples:
          - { labels: '{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",node="x"}', value: 1 }
  - name: 'EtcdEndpointWriteStalled: each condition triggers the alert independently'
    interval: 15s
    input_series:
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="any",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="any",instance="y:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="other",etcd_endpoint="127.0.0.1:2379",job="any",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="b:2379",job="any",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_stall_info{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="any",instance="x:10379",where="backend"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_state{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="any",instance="y:10379",state="write_stalled"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_state{etcd_cluster="other",etcd_endpoint="127.0.0.1:2379",job="any",instance="x:10379",state="write_stalled"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_state{etcd_cluster="prod",etcd_endpoint="b:2379",job="any",instance="x:10379",state="write_stalled"}', values: '1x400' }
    promql_expr_test:
      - expr: 'count by (etcd_cluster, etcd_endpoint, node) (ALERTS{alertname="EtcdEndpointWriteStalled",alertstate="firing"}) > bool 0'
        eval_time: 5m
        exp_samples:
          - { labels: '{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",node="x"}', value: 1 }
          - { labels: '{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",node="y"}', value: 1 }
          - { labels: '{etcd_cluster="other",etcd_endpoint="127.0.0.1:2379",node="x"}', value: 1 }
          - { labels: '{etcd_cluster="prod",etcd_endpoint="b:2379",node="b"}', value: 1 }
  - name: 'EtcdEndpointWriteStalled: an in-flight write counts in addition to the stalled states'
    interval: 15s
    input_series:
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="any",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="any",instance="y:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="other",etcd_endpoint="127.0.0.1:2379",job="any",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="b:2379",job="any",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_in_flight_seconds{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="any",instance="x:10379",operation="put"}', values: '4x400' }
      - { series: 'etcd_probe_in_flight_seconds{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="any",instance="x:10379",operation="get_local"}', values: '0x400' }
      - { series: 'etcd_probe_success{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="any",instance="x:10379",operation="get_local"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_state{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="any",instance="x:10379",state="healthy"}', values: '1x400' }
      - { series: 'etcd_probe_cluster_writable{etcd_cluster="prod",job="any",instance="x:10379"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_state{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="any",instance="y:10379",state="write_stalled"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_state{etcd_cluster="other",etcd_endpoint="127.0.0.1:2379",job="any",instance="x:10379",state="write_stalled"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_state{etcd_cluster="prod",etcd_endpoint="b:2379",job="any",instance="x:10379",state="write_stalled"}', values: '1x400' }
    promql_expr_test:
      - expr: 'count by (etcd_cluster, etcd_endpoint, node) (ALERTS{alertname="EtcdEndpointWriteStalled",alertstate="firing"}) > bool 0'
        eval_time: 2m
        exp_samples:
          - { labels: '{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",node="x"}', value: 1 }
          - { labels: '{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",node="y"}', value: 1 }
          - { labels: '{etcd_cluster="other",etcd_endpoint="127.0.0.1:2379",node="x"}', value: 1 }
          - { labels: '{etcd_cluster="prod",etcd_endpoint="b:2379",node="b"}', value: 1 }
  - name: 'EtcdEndpointWriteStalled: requires a write in flight for three seconds and a serializable read that is not blocked'
    interval: 15s
    input_series:
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="a:2379",job="any",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="b:2379",job="any",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="d:2379",job="any",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_in_flight_seconds{etcd_cluster="prod",etcd_endpoint="a:2379",job="any",instance="x:10379",operation="put"}', values: '3.5x400' }
      - { series: 'etcd_probe_in_flight_seconds{etcd_cluster="prod",etcd_endpoint="a:2379",job="any",instance="x:10379",operation="get_local"}', values: '2.5x400' }
      - { series: 'etcd_probe_success{etcd_cluster="prod",etcd_endpoint="a:2379",job="any",instance="x:10379",operation="get_local"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_state{etcd_cluster="prod",etcd_endpoint="a:2379",job="any",instance="x:10379",state="healthy"}', values: '1x400' }
      - { series: 'etcd_probe_in_flight_seconds{etcd_cluster="prod",etcd_endpoint="b:2379",job="any",instance="x:10379",operation="put"}', values: '2.5x400' }
      - { series: 'etcd_probe_in_flight_seconds{etcd_cluster="prod",etcd_endpoint="b:2379",job="any",instance="x:10379",operation="get_local"}', values: '0x400' }
      - { series: 'etcd_probe_success{etcd_cluster="prod",etcd_endpoint="b:2379",job="any",instance="x:10379",operation="get_local"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_state{etcd_cluster="prod",etcd_endpoint="b:2379",job="any",instance="x:10379",state="healthy"}', values: '1x400' }
      - { series: 'etcd_probe_in_flight_seconds{etcd_cluster="prod",etcd_endpoint="d:2379",job="any",instance="x:10379",operation="put"}', values: '3.5x400' }
      - { series: 'etcd_probe_in_flight_seconds{etcd_cluster="prod",etcd_endpoint="d:2379",job="any",instance="x:10379",operation="get_local"}', values: '3.5x400' }
      - { series: 'etcd_probe_success{etcd_cluster="prod",etcd_endpoint="d:2379",job="any",instance="x:10379",operation="get_local"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_state{etcd_cluster="prod",etcd_endpoint="d:2379",job="any",instance="x:10379",state="healthy"}', values: '1x400' }
      - { series: 'etcd_probe_cluster_writable{etcd_cluster="prod",job="any",instance="x:10379"}', values: '1x400' }
    promql_expr_test:
      - expr: 'count by (etcd_cluster, etcd_endpoint, node) (ALERTS{alertname="EtcdEndpointWriteStalled",alertstate="firing"}) > bool 0'
        eval_time: 2m
        exp_samples:
          - { labels: '{etcd_cluster="prod",etcd_endpoint="a:2379",node="a"}', value: 1 }
  - name: 'EtcdEndpointWriteStalled: serializable read success is matched by exporter and endpoint'
    interval: 15s
    input_series:
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="any",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="other",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="any",instance="y:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="other",etcd_endpoint="127.0.0.1:2379",job="any",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="b:2379",job="any",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_in_flight_seconds{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="any",instance="x:10379",operation="put"}', values: '4x400' }
      - { series: 'etcd_probe_in_flight_seconds{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="any",instance="x:10379",operation="get_local"}', values: '0x400' }
      - { series: 'etcd_probe_success{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="any",instance="x:10379",operation="get_local"}', values: '0x400' }
      - { series: 'etcd_probe_endpoint_state{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="any",instance="x:10379",state="healthy"}', values: '1x400' }
      - { series: 'etcd_probe_cluster_writable{etcd_cluster="prod",job="any",instance="x:10379"}', values: '1x400' }
      - { series: 'etcd_probe_cluster_writable{etcd_cluster="other",job="any",instance="x:10379"}', values: '1x400' }
      - { series: 'etcd_probe_in_flight_seconds{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="other",instance="x:10379",operation="put"}', values: '0x400' }
      - { series: 'etcd_probe_in_flight_seconds{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="other",instance="x:10379",operation="get_local"}', values: '0x400' }
      - { series: 'etcd_probe_success{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="other",instance="x:10379",operation="get_local"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_state{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="other",instance="x:10379",state="healthy"}', values: '1x400' }
      - { series: 'etcd_probe_in_flight_seconds{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="any",instance="y:10379",operation="put"}', values: '0x400' }
      - { series: 'etcd_probe_in_flight_seconds{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="any",instance="y:10379",operation="get_local"}', values: '0x400' }
      - { series: 'etcd_probe_success{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="any",instance="y:10379",operation="get_local"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_state{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="any",instance="y:10379",state="healthy"}', values: '1x400' }
      - { series: 'etcd_probe_in_flight_seconds{etcd_cluster="other",etcd_endpoint="127.0.0.1:2379",job="any",instance="x:10379",operation="put"}', values: '0x400' }
      - { series: 'etcd_probe_in_flight_seconds{etcd_cluster="other",etcd_endpoint="127.0.0.1:2379",job="any",instance="x:10379",operation="get_local"}', values: '0x400' }
      - { series: 'etcd_probe_success{etcd_cluster="other",etcd_endpoint="127.0.0.1:2379",job="any",instance="x:10379",operation="get_local"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_state{etcd_cluster="other",etcd_endpoint="127.0.0.1:2379",job="any",instance="x:10379",state="healthy"}', values: '1x400' }
      - { series: 'etcd_probe_in_flight_seconds{etcd_cluster="prod",etcd_endpoint="b:2379",job="any",instance="x:10379",operation="put"}', values: '0x400' }
      - { series: 'etcd_probe_in_flight_seconds{etcd_cluster="prod",etcd_endpoint="b:2379",job="any",instance="x:10379",operation="get_local"}', values: '0x400' }
      - { series: 'etcd_probe_success{etcd_cluster="prod",etcd_endpoint="b:2379",job="any",instance="x:10379",operation="get_local"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_state{etcd_cluster="prod",etcd_endpoint="b:2379",job="any",instance="x:10379",state="healthy"}', values: '1x400' }
    promql_expr_test:
      - expr: 'count by (etcd_cluster, etcd_endpoint, node) (ALERTS{alertname="EtcdEndpointWriteStalled",alertstate="firing"}) > bool 0'
        eval_time: 3m
  - name: 'EtcdEndpointWriteStalled: serializable read in-flight time is matched by exporter and endpoint'
    interval: 15s
    input_series:
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="any",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="other",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="any",instance="y:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="other",etcd_endpoint="127.0.0.1:2379",job="any",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="b:2379",job="any",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_in_flight_seconds{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="any",instance="x:10379",operation="put"}', values: '4x400' }
      - { series: 'etcd_probe_in_flight_seconds{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="any",instance="x:10379",operation="get_local"}', values: '9x400' }
      - { series: 'etcd_probe_success{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="any",instance="x:10379",operation="get_local"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_state{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="any",instance="x:10379",state="healthy"}', values: '1x400' }
      - { series: 'etcd_probe_cluster_writable{etcd_cluster="prod",job="any",instance="x:10379"}', values: '1x400' }
      - { series: 'etcd_probe_cluster_writable{etcd_cluster="other",job="any",instance="x:10379"}', values: '1x400' }
      - { series: 'etcd_probe_in_flight_seconds{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="other",instance="x:10379",operation="put"}', values: '0x400' }
      - { series: 'etcd_probe_in_flight_seconds{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="other",instance="x:10379",operation="get_local"}', values: '0x400' }
      - { series: 'etcd_probe_success{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="other",instance="x:10379",operation="get_local"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_state{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="other",instance="x:10379",state="healthy"}', values: '1x400' }
      - { series: 'etcd_probe_in_flight_seconds{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="any",instance="y:10379",operation="put"}', values: '0x400' }
      - { series: 'etcd_probe_in_flight_seconds{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="any",instance="y:10379",operation="get_local"}', values: '0x400' }
      - { series: 'etcd_probe_success{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="any",instance="y:10379",operation="get_local"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_state{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="any",instance="y:10379",state="healthy"}', values: '1x400' }
      - { series: 'etcd_probe_in_flight_seconds{etcd_cluster="other",etcd_endpoint="127.0.0.1:2379",job="any",instance="x:10379",operation="put"}', values: '0x400' }
      - { series: 'etcd_probe_in_flight_seconds{etcd_cluster="other",etcd_endpoint="127.0.0.1:2379",job="any",instance="x:10379",operation="get_local"}', values: '0x400' }
      - { series: 'etcd_probe_success{etcd_cluster="other",etcd_endpoint="127.0.0.1:2379",job="any",instance="x:10379",operation="get_local"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_state{etcd_cluster="other",etcd_endpoint="127.0.0.1:2379",job="any",instance="x:10379",state="healthy"}', values: '1x400' }
      - { series: 'etcd_probe_in_flight_seconds{etcd_cluster="prod",etcd_endpoint="b:2379",job="any",instance="x:10379",operation="put"}', values: '0x400' }
      - { series: 'etcd_probe_in_flight_seconds{etcd_cluster="prod",etcd_endpoint="b:2379",job="any",instance="x:10379",operation="get_local"}', values: '0x400' }
      - { series: 'etcd_probe_success{etcd_cluster="prod",etcd_endpoint="b:2379",job="any",instance="x:10379",operation="get_local"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_state{etcd_cluster="prod",etcd_endpoint="b:2379",job="any",instance="x:10379",state="healthy"}', values: '1x400' }
    promql_expr_test:
      - expr: 'count by (etcd_cluster, etcd_endpoint, node) (ALERTS{alertname="EtcdEndpointWriteStalled",alertstate="firing"}) > bool 0'
        eval_time: 3m
  - name: 'EtcdEndpointWriteStalled: the healthy state is matched by exporter and endpoint'
    interval: 15s
    input_series:
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="any",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="other",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="any",instance="y:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="other",etcd_endpoint="127.0.0.1:2379",job="any",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="b:2379",job="any",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_in_flight_seconds{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="any",instance="x:10379",operation="put"}', values: '4x400' }
      - { series: 'etcd_probe_in_flight_seconds{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="any",instance="x:10379",operation="get_local"}', values: '0x400' }
      - { series: 'etcd_probe_success{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="any",instance="x:10379",operation="get_local"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_state{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="any",instance="x:10379",state="healthy"}', values: '0x400' }
      - { series: 'etcd_probe_cluster_writable{etcd_cluster="prod",job="any",instance="x:10379"}', values: '1x400' }
      - { series: 'etcd_probe_cluster_writable{etcd_cluster="other",job="any",instance="x:10379"}', values: '1x400' }
      - { series: 'etcd_probe_in_flight_seconds{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="other",instance="x:10379",operation="put"}', values: '0x400' }
      - { series: 'etcd_probe_in_flight_seconds{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="other",instance="x:10379",operation="get_local"}', values: '0x400' }
      - { series: 'etcd_probe_success{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="other",instance="x:10379",operation="get_local"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_state{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="other",instance="x:10379",state="healthy"}', values: '1x400' }
      - { series: 'etcd_probe_in_flight_seconds{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="any",instance="y:10379",operation="put"}', values: '0x400' }
      - { series: 'etcd_probe_in_flight_seconds{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="any",instance="y:10379",operation="get_local"}', values: '0x400' }
      - { series: 'etcd_probe_success{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="any",instance="y:10379",operation="get_local"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_state{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="any",instance="y:10379",state="healthy"}', values: '1x400' }
      - { series: 'etcd_probe_in_flight_seconds{etcd_cluster="other",etcd_endpoint="127.0.0.1:2379",job="any",instance="x:10379",operation="put"}', values: '0x400' }
      - { series: 'etcd_probe_in_flight_seconds{etcd_cluster="other",etcd_endpoint="127.0.0.1:2379",job="any",instance="x:10379",operation="get_local"}', values: '0x400' }
      - { series: 'etcd_probe_success{etcd_cluster="other",etcd_endpoint="127.0.0.1:2379",job="any",instance="x:10379",operation="get_local"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_state{etcd_cluster="other",etcd_endpoint="127.0.0.1:2379",job="any",instance="x:10379",state="healthy"}', values: '1x400' }
      - { series: 'etcd_probe_in_flight_seconds{etcd_cluster="prod",etcd_endpoint="b:2379",job="any",instance="x:10379",operation="put"}', values: '0x400' }
      - { series: 'etcd_probe_in_flight_seconds{etcd_cluster="prod",etcd_endpoint="b:2379",job="any",instance="x:10379",operation="get_local"}', values: '0x400' }
      - { series: 'etcd_probe_success{etcd_cluster="prod",etcd_endpoint="b:2379",job="any",instance="x:10379",operation="get_local"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_state{etcd_cluster="prod",etcd_endpoint="b:2379",job="any",instance="x:10379",state="healthy"}', values: '1x400' }
    promql_expr_test:
      - expr: 'count by (etcd_cluster, etcd_endpoint, node) (ALERTS{alertname="EtcdEndpointWriteStalled",alertstate="firing"}) > bool 0'
        eval_time: 3m
  - name: 'EtcdEndpointWriteStalled: an in-flight write does not count while the cluster is not writable'
    interval: 15s
    input_series:
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="any",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="other",etcd_endpoint="127.0.0.1:2379",job="any",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_in_flight_seconds{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="any",instance="x:10379",operation="put"}', values: '4x400' }
      - { series: 'etcd_probe_in_flight_seconds{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="any",instance="x:10379",operation="get_local"}', values: '0x400' }
      - { series: 'etcd_probe_success{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="any",instance="x:10379",operation="get_local"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_state{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="any",instance="x:10379",state="healthy"}', values: '1x400' }
      - { series: 'etcd_probe_in_flight_seconds{etcd_cluster="other",etcd_endpoint="127.0.0.1:2379",job="any",instance="x:10379",operation="put"}', values: '4x400' }
      - { series: 'etcd_probe_in_flight_seconds{etcd_cluster="other",etcd_endpoint="127.0.0.1:2379",job="any",instance="x:10379",operation="get_local"}', values: '0x400' }
      - { series: 'etcd_probe_success{etcd_cluster="other",etcd_endpoint="127.0.0.1:2379",job="any",instance="x:10379",operation="get_local"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_state{etcd_cluster="other",etcd_endpoint="127.0.0.1:2379",job="any",instance="x:10379",state="healthy"}', values: '1x400' }
      - { series: 'etcd_probe_cluster_writable{etcd_cluster="prod",job="any",instance="x:10379"}', values: '0x400' }
      - { series: 'etcd_probe_cluster_writable{etcd_cluster="other",job="any",instance="x:10379"}', values: '0x400' }
      - { series: 'etcd_probe_cluster_writable{etcd_cluster="other",job="any",instance="y:10379"}', values: '1x400' }
    promql_expr_test:
      - expr: 'count by (etcd_cluster, etcd_endpoint, node) (ALERTS{alertname="EtcdEndpointWriteStalled",alertstate="firing"}) > bool 0'
        eval_time: 3m
        exp_samples:
          - { labels: '{etcd_cluster="other",etcd_endpoint="127.0.0.1:2379",node="x"}', value: 1 }
  - name: 'EtcdEndpointWriteStalled: apply stalls with members on one host, sidecars that share an address, and a single-member cluster'
    interval: 15s
    input_series:
      - { series: 'etcd_probe_cluster_writable{etcd_cluster="host",job="any",instance="x:10379"}', values: '0x400' }
      - { series: 'etcd_probe_cluster_writable{etcd_cluster="sidecars",job="any",instance="x:10379"}', values: '0x400' }
      - { series: 'etcd_probe_cluster_writable{etcd_cluster="lone",job="any",instance="x:10379"}', values: '0x400' }
      - { series: 'etcd_probe_cluster_writable{etcd_cluster="two",job="any",instance="x:10379"}', values: '0x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="host",etcd_endpoint="a:1",job="any",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="host",etcd_endpoint="a:2",job="any",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="host",etcd_endpoint="a:3",job="any",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="sidecars",etcd_endpoint="127.0.0.1:2379",job="any",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="sidecars",etcd_endpoint="127.0.0.1:2379",job="any",instance="y:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="sidecars",etcd_endpoint="127.0.0.1:2379",job="any",instance="z:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="lone",etcd_endpoint="a:1",job="any",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="two",etcd_endpoint="a:1",job="any",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="two",etcd_endpoint="b:1",job="any",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="host",etcd_endpoint="a:1",job="other",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_state{etcd_cluster="host",etcd_endpoint="a:1",job="any",instance="x:10379",state="apply_stalled"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_state{etcd_cluster="host",etcd_endpoint="a:2",job="any",instance="x:10379",state="apply_stalled"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_state{etcd_cluster="host",etcd_endpoint="a:3",job="any",instance="x:10379",state="apply_stalled"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_state{etcd_cluster="sidecars",etcd_endpoint="127.0.0.1:2379",job="any",instance="x:10379",state="apply_stalled"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_state{etcd_cluster="sidecars",etcd_endpoint="127.0.0.1:2379",job="any",instance="y:10379",state="apply_stalled"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_state{etcd_cluster="sidecars",etcd_endpoint="127.0.0.1:2379",job="any",instance="z:10379",state="apply_stalled"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_state{etcd_cluster="lone",etcd_endpoint="a:1",job="any",instance="x:10379",state="apply_stalled"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_state{etcd_cluster="two",etcd_endpoint="a:1",job="any",instance="x:10379",state="apply_stalled"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_state{etcd_cluster="two",etcd_endpoint="b:1",job="any",instance="x:10379",state="apply_stalled"}', values: '1x400' }
      - { series: 'etcd_probe_cluster_members{etcd_cluster="host",role="voter",job="any",instance="x:10379"}', values: '3x400' }
      - { series: 'etcd_probe_cluster_members{etcd_cluster="sidecars",role="voter",job="any",instance="x:10379"}', values: '3x400' }
      - { series: 'etcd_probe_cluster_members{etcd_cluster="lone",role="voter",job="any",instance="x:10379"}', values: '1x400' }
      - { series: 'etcd_probe_cluster_members{etcd_cluster="two",role="voter",job="any",instance="x:10379"}', values: '3x400' }
      - { series: 'etcd_probe_cluster_members{etcd_cluster="two",role="voter",job="any",instance="y:10379"}', values: '2x400' }
    promql_expr_test:
      - expr: 'count by (etcd_cluster, etcd_endpoint, node) (ALERTS{alertname="EtcdEndpointWriteStalled",alertstate="firing"}) > bool 0'
        eval_time: 2m
        exp_samples:
          - { labels: '{etcd_cluster="lone",etcd_endpoint="a:1",node="a"}', value: 1 }
          - { labels: '{etcd_cluster="two",etcd_endpoint="a:1",node="a"}', value: 1 }
          - { labels: '{etcd_cluster="two",etcd_endpoint="b:1",node="b"}', value: 1 }
  - name: 'EtcdDiskStalled: has_leader is matched by exporter and endpoint'
    interval: 15s
    input_series:
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="any",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="other",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="any",instance="y:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="other",etcd_endpoint="127.0.0.1:2379",job="any",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="b:2379",job="any",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_stall_info{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="any",instance="x:10379",where="log"}', values: '1x400' }
      - { series: 'etcd_probe_member_has_leader{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="any",instance="x:10379"}', values: '1x400' }
      - { series: 'etcd_probe_member_has_leader{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="other",instance="x:10379"}', values: '0x400' }
      - { series: 'etcd_probe_member_has_leader{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="any",instance="y:10379"}', values: '0x400' }
      - { series: 'etcd_probe_member_has_leader{etcd_cluster="other",etcd_endpoint="127.0.0.1:2379",job="any",instance="x:10379"}', values: '0x400' }
      - { series: 'etcd_probe_member_has_leader{etcd_cluster="prod",etcd_endpoint="b:2379",job="any",instance="x:10379"}', values: '0x400' }
      - { series: 'etcd_probe_cluster_writable{etcd_cluster="prod",job="any",instance="x:10379"}', values: '1x400' }
      - { series: 'etcd_probe_cluster_writable{etcd_cluster="prod",job="any",instance="y:10379"}', values: '0x400' }
      - { series: 'etcd_probe_cluster_writable{etcd_cluster="other",job="any",instance="x:10379"}', values: '0x400' }
      - { series: 'etcd_probe_endpoint_state{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="any",instance="x:10379",state="write_stalled"}', values: '1x400' }
    promql_expr_test:
      - expr: 'count by (etcd_cluster, etcd_endpoint, node) (ALERTS{alertname="EtcdDiskStalled",alertstate="firing"}) > bool 0'
        eval_time: 15s
      - expr: 'count by (etcd_cluster, etcd_endpoint, node) (ALERTS{alertname="EtcdDiskStalled",alertstate="firing"}) > bool 0'
        eval_time: 30s
        exp_samples:
          - { labels: '{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",node="x"}', value: 1 }
  - name: 'EtcdDiskStalled: a different cluster being writable does not count'
    interval: 15s
    input_series:
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="any",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_stall_info{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="any",instance="x:10379",where="disk"}', values: '1x400' }
      - { series: 'etcd_probe_cluster_writable{etcd_cluster="prod",job="any",instance="x:10379"}', values: '0x400' }
      - { series: 'etcd_probe_cluster_writable{etcd_cluster="other",job="any",instance="x:10379"}', values: '1x400' }
    promql_expr_test:
      - expr: 'count by (etcd_cluster, etcd_endpoint, node) (ALERTS{alertname="EtcdDiskStalled",alertstate="firing"}) > bool 0'
        eval_time: 2m
  - name: 'EtcdWatchStalled: matched by exporter, cluster and endpoint'
    interval: 15s
    input_series:
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="any",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="other",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="any",instance="y:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="other",etcd_endpoint="127.0.0.1:2379",job="any",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="b:2379",job="any",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_state{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="any",instance="x:10379",state="watch_stalled"}', values: '1x400' }
    promql_expr_test:
      - expr: 'count by (etcd_cluster, etcd_endpoint, node) (ALERTS{alertname="EtcdWatchStalled",alertstate="firing"}) > bool 0'
        eval_time: 1m45s
      - expr: 'count by (etcd_cluster, etcd_endpoint, node) (ALERTS{alertname="EtcdWatchStalled",alertstate="firing"}) > bool 0'
        eval_time: 2m
        exp_samples:
          - { labels: '{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",node="x"}', value: 1 }
  - name: 'EtcdLeaseFailing: critical when renewals fail, warning when a lease expires early or never expires'
    interval: 15s
    input_series:
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="a:2379",job="any",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="b:2379",job="any",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="c:2379",job="any",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="d:2379",job="any",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_lease_info{etcd_cluster="prod",etcd_endpoint="a:2379",job="any",instance="x:10379",trouble="not_renewed"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_lease_info{etcd_cluster="prod",etcd_endpoint="b:2379",job="any",instance="x:10379",trouble="ended_early"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_lease_info{etcd_cluster="prod",etcd_endpoint="c:2379",job="any",instance="x:10379",trouble="never_ends"}', values: '1x400' }
    promql_expr_test:
      - expr: 'count by (etcd_endpoint, severity) (ALERTS{alertname="EtcdLeaseFailing",alertstate="firing"})'
        eval_time: 1m45s
        exp_samples:
          - { labels: '{etcd_endpoint="b:2379",severity="warning"}', value: 1 }
          - { labels: '{etcd_endpoint="c:2379",severity="warning"}', value: 1 }
      - expr: 'count by (etcd_endpoint, severity) (ALERTS{alertname="EtcdLeaseFailing",alertstate="firing"})'
        eval_time: 2m
        exp_samples:
          - { labels: '{etcd_endpoint="a:2379",severity="critical"}', value: 1 }
          - { labels: '{etcd_endpoint="b:2379",severity="warning"}', value: 1 }
          - { labels: '{etcd_endpoint="c:2379",severity="warning"}', value: 1 }
    alert_rule_test:
      - eval_time: 3m
        alertname: EtcdLeaseFailing
        exp_alerts:
          - exp_labels: { severity: critical, etcd_cluster: prod, etcd_endpoint: 'a:2379', node: a }
            exp_annotations:
              summary: "Lease renewals through an etcd endpoint are failing."
              description: "Endpoint a:2379 (node a, cluster prod): lease renewals have failed for 2 minutes, although writes succeed. Its clients lose their locks when their leases expire. Do now: Run etcd-probe-exporter check to find the cause."
              runbook_url: "etcd-probe-exporter runbook EtcdLeaseFailing"
              dashboard_url: "/d/etcd-probe-cluster?var-etcd_cluster=prod"
          - exp_labels: { severity: warning, etcd_cluster: prod, etcd_endpoint: 'b:2379', node: b }
            exp_annotations:
              summary: "etcd lease expired early or failed to expire."
              description: "Endpoint b:2379 (node b, cluster prod): a probe lease expired before its TTL or failed to expire. Two clients may hold the same lock, or a lock may never be released. Do now: Run etcd-probe-exporter check to find the cause."
              runbook_url: "etcd-probe-exporter runbook EtcdLeaseFailing"
              dashboard_url: "/d/etcd-probe-cluster?var-etcd_cluster=prod"
          - exp_labels: { severity: warning, etcd_cluster: prod, etcd_endpoint: 'c:2379', node: c }
            exp_annotations:
              summary: "etcd lease expired early or failed to expire."
              description: "Endpoint c:2379 (node c, cluster prod): a probe lease expired before its TTL or failed to expire. Two clients may hold the same lock, or a lock may never be released. Do now: Run etcd-probe-exporter check to find the cause."
              runbook_url: "etcd-probe-exporter runbook EtcdLeaseFailing"
              dashboard_url: "/d/etcd-probe-cluster?var-etcd_cluster=prod"
  - name: 'EtcdLargePacketsLost: fires only for the affected endpoint'
    interval: 15s
    input_series:
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="a:2379",job="any",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="b:2379",job="any",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_large_values_lost{etcd_cluster="prod",etcd_endpoint="a:2379",job="any",instance="x:10379"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_large_values_lost{etcd_cluster="prod",etcd_endpoint="b:2379",job="any",instance="x:10379"}', values: '0x400' }
    promql_expr_test:
      - expr: 'count by (etcd_endpoint, severity) (ALERTS{alertname="EtcdLargePacketsLost",alertstate="firing"})'
        eval_time: 45s
      - expr: 'count by (etcd_endpoint, severity) (ALERTS{alertname="EtcdLargePacketsLost",alertstate="firing"})'
        eval_time: 1m
        exp_samples:
          - { labels: '{etcd_endpoint="a:2379",severity="warning"}', value: 1 }
  - name: 'EtcdWatchStarved: fires only for a delay of at least 500ms'
    interval: 15s
    input_series:
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="a:2379",job="any",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="b:2379",job="any",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_watch_delay_beside_reads_seconds{etcd_cluster="prod",etcd_endpoint="a:2379",job="any",instance="x:10379"}', values: '2.5x400' }
      - { series: 'etcd_probe_endpoint_watch_delay_beside_reads_seconds{etcd_cluster="prod",etcd_endpoint="b:2379",job="any",instance="x:10379"}', values: '0.4x400' }
    promql_expr_test:
      - expr: 'count by (etcd_endpoint, severity) (ALERTS{alertname="EtcdWatchStarved",alertstate="firing"})'
        eval_time: 45s
      - expr: 'count by (etcd_endpoint, severity) (ALERTS{alertname="EtcdWatchStarved",alertstate="firing"})'
        eval_time: 1m
        exp_samples:
          - { labels: '{etcd_endpoint="a:2379",severity="warning"}', value: 1 }
  - name: 'EtcdEndpointDown: fires for every state in which the endpoint serves no clients'
    interval: 15s
    input_series:
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="defragmenting:2379",job="any",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="unresponsive:2379",job="any",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="unreachable:2379",job="any",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="tls-error:2379",job="any",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="unauthorized:2379",job="any",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="unknown:2379",job="any",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="slow:2379",job="any",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="defragmenting:2379",job="other",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_state{etcd_cluster="prod",etcd_endpoint="defragmenting:2379",job="any",instance="x:10379",state="defragmenting"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_state{etcd_cluster="prod",etcd_endpoint="unresponsive:2379",job="any",instance="x:10379",state="unresponsive"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_state{etcd_cluster="prod",etcd_endpoint="unreachable:2379",job="any",instance="x:10379",state="unreachable"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_state{etcd_cluster="prod",etcd_endpoint="tls-error:2379",job="any",instance="x:10379",state="tls_error"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_state{etcd_cluster="prod",etcd_endpoint="unauthorized:2379",job="any",instance="x:10379",state="unauthorized"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_state{etcd_cluster="prod",etcd_endpoint="unknown:2379",job="any",instance="x:10379",state="unknown"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_state{etcd_cluster="prod",etcd_endpoint="slow:2379",job="any",instance="x:10379",state="slow"}', values: '1x400' }
    promql_expr_test:
      - expr: 'count by (etcd_cluster, etcd_endpoint, node) (ALERTS{alertname="EtcdEndpointDown",alertstate="firing"}) > bool 0'
        eval_time: 4m45s
      - expr: 'count by (etcd_cluster, etcd_endpoint, node) (ALERTS{alertname="EtcdEndpointDown",alertstate="firing"}) > bool 0'
        eval_time: 5m
        exp_samples:
          - { labels: '{etcd_cluster="prod",etcd_endpoint="defragmenting:2379",node="defragmenting"}', value: 1 }
          - { labels: '{etcd_cluster="prod",etcd_endpoint="unresponsive:2379",node="unresponsive"}', value: 1 }
          - { labels: '{etcd_cluster="prod",etcd_endpoint="unreachable:2379",node="unreachable"}', value: 1 }
          - { labels: '{etcd_cluster="prod",etcd_endpoint="tls-error:2379",node="tls-error"}', value: 1 }
          - { labels: '{etcd_cluster="prod",etcd_endpoint="unauthorized:2379",node="unauthorized"}', value: 1 }
          - { labels: '{etcd_cluster="prod",etcd_endpoint="unknown:2379",node="unknown"}', value: 1 }
  - name: 'EtcdEndpointDown: a member without a leader also counts, but only if the cluster has a leader'
    interval: 15s
    input_series:
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="any",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="any",instance="y:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="other",etcd_endpoint="127.0.0.1:2379",job="any",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="b:2379",job="any",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="lost",etcd_endpoint="127.0.0.1:2379",job="any",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_state{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="any",instance="x:10379",state="no_leader"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_state{etcd_cluster="lost",etcd_endpoint="127.0.0.1:2379",job="any",instance="x:10379",state="no_leader"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_state{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="any",instance="y:10379",state="unreachable"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_state{etcd_cluster="other",etcd_endpoint="127.0.0.1:2379",job="any",instance="x:10379",state="unreachable"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_state{etcd_cluster="prod",etcd_endpoint="b:2379",job="any",instance="x:10379",state="unreachable"}', values: '1x400' }
      - { series: 'etcd_probe_cluster_has_leader{etcd_cluster="prod",job="any",instance="x:10379"}', values: '1x400' }
      - { series: 'etcd_probe_cluster_has_leader{etcd_cluster="prod",job="any",instance="y:10379"}', values: '0x400' }
      - { series: 'etcd_probe_cluster_has_leader{etcd_cluster="lost",job="any",instance="x:10379"}', values: '0x400' }
    promql_expr_test:
      - expr: 'count by (etcd_cluster, etcd_endpoint, node) (ALERTS{alertname="EtcdEndpointDown",alertstate="firing"}) > bool 0'
        eval_time: 6m
        exp_samples:
          - { labels: '{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",node="x"}', value: 1 }
          - { labels: '{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",node="y"}', value: 1 }
          - { labels: '{etcd_cluster="other",etcd_endpoint="127.0.0.1:2379",node="x"}', value: 1 }
          - { labels: '{etcd_cluster="prod",etcd_endpoint="b:2379",node="b"}', value: 1 }
  - name: 'EtcdProbeSlowWrites: the slow state is matched by exporter, cluster and endpoint'
    interval: 15s
    input_series:
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="any",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="other",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="any",instance="y:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="other",etcd_endpoint="127.0.0.1:2379",job="any",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="b:2379",job="any",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_state{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="any",instance="x:10379",state="slow"}', values: '1x400' }
    promql_expr_test:
      - expr: 'count by (etcd_cluster, etcd_endpoint, node) (ALERTS{alertname="EtcdProbeSlowWrites",alertstate="firing"}) > bool 0'
        eval_time: 45s
      - expr: 'count by (etcd_cluster, etcd_endpoint, node) (ALERTS{alertname="EtcdProbeSlowWrites",alertstate="firing"}) > bool 0'
        eval_time: 1m
        exp_samples:
          - { labels: '{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",node="x"}', value: 1 }
  - name: 'EtcdProbeSlowWrites: the 5% threshold applies across all exporters'
    interval: 15s
    input_series:
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="a:2379",job="any",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="b:2379",job="any",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="a:2379",job="any",instance="y:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="b:2379",job="any",instance="y:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="a:2379",job="other",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_duration_seconds_count{etcd_cluster="prod",etcd_endpoint="a:2379",job="any",instance="x:10379",operation="put"}', values: '0+100x400' }
      - { series: 'etcd_probe_duration_seconds_bucket{etcd_cluster="prod",etcd_endpoint="a:2379",job="any",instance="x:10379",operation="put",le="0.1"}', values: '0+82x400' }
      - { series: 'etcd_probe_duration_seconds_count{etcd_cluster="prod",etcd_endpoint="a:2379",job="any",instance="y:10379",operation="put"}', values: '0+200x400' }
      - { series: 'etcd_probe_duration_seconds_bucket{etcd_cluster="prod",etcd_endpoint="a:2379",job="any",instance="y:10379",operation="put",le="0.1"}', values: '0+200x400' }
      - { series: 'etcd_probe_duration_seconds_count{etcd_cluster="prod",etcd_endpoint="b:2379",job="any",instance="x:10379",operation="put"}', values: '0+100x400' }
      - { series: 'etcd_probe_duration_seconds_bucket{etcd_cluster="prod",etcd_endpoint="b:2379",job="any",instance="x:10379",operation="put",le="0.1"}', values: '0+88x400' }
      - { series: 'etcd_probe_duration_seconds_count{etcd_cluster="prod",etcd_endpoint="b:2379",job="any",instance="y:10379",operation="put"}', values: '0+200x400' }
      - { series: 'etcd_probe_duration_seconds_bucket{etcd_cluster="prod",etcd_endpoint="b:2379",job="any",instance="y:10379",operation="put",le="0.1"}', values: '0+200x400' }
    promql_expr_test:
      - expr: 'count by (etcd_cluster, etcd_endpoint, node) (ALERTS{alertname="EtcdProbeSlowWrites",alertstate="firing"}) > bool 0'
        eval_time: 20m
        exp_samples:
          - { labels: '{etcd_cluster="prod",etcd_endpoint="a:2379",node="a"}', value: 1 }
  - name: 'EtcdQuorumLost, EtcdFaultToleranceExhausted: an exporter that reaches more members of the same cluster takes precedence'
    interval: 15s
    input_series:
      - { series: 'etcd_probe_member_info{etcd_cluster="last",etcd_endpoint="a:1",cluster_id="c1",job="any",instance="x:10379"}', values: '1x400' }
      - { series: 'etcd_probe_cluster_success{etcd_cluster="last",operation="get",job="any",instance="x:10379"}', values: '1x400' }
      - { series: 'etcd_probe_member_info{etcd_cluster="last",etcd_endpoint="a:1",cluster_id="c1",job="any",instance="y:10379"}', values: '1x400' }
      - { series: 'etcd_probe_cluster_success{etcd_cluster="last",operation="get",job="any",instance="y:10379"}', values: '1x400' }
      - { series: 'etcd_probe_member_info{etcd_cluster="calm",etcd_endpoint="a:1",cluster_id="c1",job="any",instance="x:10379"}', values: '1x400' }
      - { series: 'etcd_probe_cluster_success{etcd_cluster="calm",operation="get",job="any",instance="x:10379"}', values: '1x400' }
      - { series: 'etcd_probe_member_info{etcd_cluster="calm",etcd_endpoint="a:1",cluster_id="c1",job="any",instance="y:10379"}', values: '1x400' }
      - { series: 'etcd_probe_cluster_success{etcd_cluster="calm",operation="get",job="any",instance="y:10379"}', values: '1x400' }
      - { series: 'etcd_probe_cluster_failure_tolerance{etcd_cluster="lost",job="any",instance="x:10379"}', values: '-1x400' }
      - { series: 'etcd_probe_cluster_failure_tolerance{etcd_cluster="lost",job="any",instance="y:10379"}', values: '-2x400' }
      - { series: 'etcd_probe_cluster_members{etcd_cluster="lost",role="voter",job="any",instance="x:10379"}', values: '3x400' }
      - { series: 'etcd_probe_cluster_failure_tolerance{etcd_cluster="last",job="any",instance="x:10379"}', values: '0x400' }
      - { series: 'etcd_probe_cluster_failure_tolerance{etcd_cluster="last",job="any",instance="y:10379"}', values: '-1x400' }
      - { series: 'etcd_probe_cluster_members{etcd_cluster="last",role="voter",job="any",instance="x:10379"}', values: '3x400' }
      - { series: 'etcd_probe_cluster_failure_tolerance{etcd_cluster="two",job="any",instance="x:10379"}', values: '0x400' }
      - { series: 'etcd_probe_cluster_failure_tolerance{etcd_cluster="two",job="any",instance="y:10379"}', values: '0x400' }
      - { series: 'etcd_probe_cluster_members{etcd_cluster="two",role="voter",job="any",instance="x:10379"}', values: '2x400' }
      - { series: 'etcd_probe_cluster_failure_tolerance{etcd_cluster="calm",job="any",instance="x:10379"}', values: '1x400' }
      - { series: 'etcd_probe_cluster_failure_tolerance{etcd_cluster="calm",job="any",instance="y:10379"}', values: '0x400' }
      - { series: 'etcd_probe_cluster_members{etcd_cluster="calm",role="voter",job="any",instance="y:10379"}', values: '3x400' }
      - { series: 'etcd_probe_cluster_members{etcd_cluster="last",role="voter",job="any",instance="y:10379"}', values: '1x400' }
    promql_expr_test:
      - expr: 'count by (etcd_cluster) (ALERTS{alertname="EtcdQuorumLost",alertstate="firing"}) > bool 0'
        eval_time: 15s
      - expr: 'count by (etcd_cluster) (ALERTS{alertname="EtcdQuorumLost",alertstate="firing"}) > bool 0'
        eval_time: 30s
        exp_samples:
          - { labels: '{etcd_cluster="lost"}', value: 1 }
      - expr: 'count by (etcd_cluster) (ALERTS{alertname="EtcdFaultToleranceExhausted",alertstate="firing"}) > bool 0'
        eval_time: 4m45s
      - expr: 'count by (etcd_cluster) (ALERTS{alertname="EtcdFaultToleranceExhausted",alertstate="firing"}) > bool 0'
        eval_time: 5m
        exp_samples:
          - { labels: '{etcd_cluster="last"}', value: 1 }
  - name: 'EtcdSplitBrain, EtcdTermDivergence, EtcdMemberListMismatch: fire if any one exporter reports the condition'
    interval: 15s
    input_series:
      - { series: 'etcd_probe_cluster_split_brain{etcd_cluster="split",state="confirmed",job="any",instance="x:10379"}', values: '1x400' }
      - { series: 'etcd_probe_cluster_split_brain{etcd_cluster="perhaps",state="suspected",job="any",instance="x:10379"}', values: '1x400' }
      - { series: 'etcd_probe_cluster_term_spread{etcd_cluster="terms",job="any",instance="x:10379"}', values: '1x400' }
      - { series: 'etcd_probe_cluster_member_mismatch{etcd_cluster="list",kind="not_probed",job="any",instance="x:10379"}', values: '1x400' }
      - { series: 'etcd_probe_cluster_split_brain{etcd_cluster="split",state="confirmed",job="any",instance="y:10379"}', values: '0x400' }
      - { series: 'etcd_probe_cluster_split_brain{etcd_cluster="perhaps",state="suspected",job="any",instance="y:10379"}', values: '0x400' }
      - { series: 'etcd_probe_cluster_term_spread{etcd_cluster="terms",job="any",instance="y:10379"}', values: '0x400' }
      - { series: 'etcd_probe_cluster_member_mismatch{etcd_cluster="list",kind="not_probed",job="any",instance="y:10379"}', values: '0x400' }
      - { series: 'etcd_probe_cluster_member_mismatch{etcd_cluster="list",kind="never_started",job="any",instance="x:10379"}', values: '0x400' }
      - { series: 'etcd_probe_cluster_member_mismatch{etcd_cluster="list",kind="duplicate_member",job="any",instance="x:10379"}', values: '1x400' }
    promql_expr_test:
      - expr: 'count by (etcd_cluster) (ALERTS{alertname="EtcdSplitBrain",alertstate="firing",severity="critical"}) > bool 0'
        eval_time: 0s
        exp_samples:
          - { labels: '{etcd_cluster="split"}', value: 1 }
      - expr: 'count by (etcd_cluster) (ALERTS{alertname="EtcdSplitBrain",alertstate="firing",severity="warning"}) > bool 0'
        eval_time: 15s
      - expr: 'count by (etcd_cluster) (ALERTS{alertname="EtcdSplitBrain",alertstate="firing",severity="warning"}) > bool 0'
        eval_time: 30s
        exp_samples:
          - { labels: '{etcd_cluster="perhaps"}', value: 1 }
      - expr: 'count by (etcd_cluster) (ALERTS{alertname="EtcdTermDivergence",alertstate="firing"}) > bool 0'
        eval_time: 1m45s
      - expr: 'count by (etcd_cluster) (ALERTS{alertname="EtcdTermDivergence",alertstate="firing"}) > bool 0'
        eval_time: 2m
        exp_samples:
          - { labels: '{etcd_cluster="terms"}', value: 1 }
      - expr: 'count by (etcd_cluster, kind) (ALERTS{alertname="EtcdMemberListMismatch",alertstate="firing"}) > bool 0'
        eval_time: 14m45s
      - expr: 'count by (etcd_cluster, kind) (ALERTS{alertname="EtcdMemberListMismatch",alertstate="firing"}) > bool 0'
        eval_time: 15m
        exp_samples:
          - { labels: '{etcd_cluster="list",kind="not_probed"}', value: 1 }
          - { labels: '{etcd_cluster="list",kind="duplicate_member"}', value: 1 }
  - name: 'EtcdStaleLeader: names the stale leader per cluster, and falls back to a cluster-level alert'
    interval: 15s
    input_series:
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="a:2379",job="any",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="b:2379",job="any",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="other",etcd_endpoint="a:2379",job="any",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="other",etcd_endpoint="b:2379",job="any",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="calm",etcd_endpoint="a:2379",job="any",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="a:2379",job="any",instance="y:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="a:2379",job="other",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_member_is_leader{etcd_cluster="prod",etcd_endpoint="a:2379",job="any",instance="x:10379"}', values: '1x400' }
      - { series: 'etcd_probe_member_is_leader{etcd_cluster="prod",etcd_endpoint="b:2379",job="any",instance="x:10379"}', values: '1x400' }
      - { series: 'etcd_probe_member_is_leader{etcd_cluster="other",etcd_endpoint="a:2379",job="any",instance="x:10379"}', values: '1x400' }
      - { series: 'etcd_probe_member_is_leader{etcd_cluster="other",etcd_endpoint="b:2379",job="any",instance="x:10379"}', values: '1x400' }
      - { series: 'etcd_probe_member_is_leader{etcd_cluster="calm",etcd_endpoint="a:2379",job="any",instance="x:10379"}', values: '1x400' }
      - { series: 'etcd_probe_cluster_leader_info{etcd_cluster="prod",leader_endpoint="b:2379",job="any",instance="x:10379"}', values: '1x400' }
      - { series: 'etcd_probe_cluster_leader_info{etcd_cluster="other",leader_endpoint="a:2379",job="any",instance="x:10379"}', values: '1x400' }
      - { series: 'etcd_probe_cluster_split_brain{etcd_cluster="prod",state="stale_leader",job="any",instance="x:10379"}', values: '1x400' }
      - { series: 'etcd_probe_cluster_split_brain{etcd_cluster="prod",state="stale_leader",job="any",instance="y:10379"}', values: '0x400' }
      - { series: 'etcd_probe_cluster_split_brain{etcd_cluster="other",state="stale_leader",job="any",instance="x:10379"}', values: '1x400' }
      - { series: 'etcd_probe_cluster_split_brain{etcd_cluster="other",state="stale_leader",job="any",instance="y:10379"}', values: '0x400' }
      - { series: 'etcd_probe_cluster_split_brain{etcd_cluster="hidden",state="stale_leader",job="any",instance="x:10379"}', values: '1x400' }
      - { series: 'etcd_probe_cluster_split_brain{etcd_cluster="hidden",state="stale_leader",job="any",instance="y:10379"}', values: '0x400' }
      - { series: 'etcd_probe_cluster_split_brain{etcd_cluster="calm",state="stale_leader",job="any",instance="x:10379"}', values: '0x400' }
    promql_expr_test:
      - expr: 'count by (etcd_cluster, etcd_endpoint, node) (ALERTS{alertname="EtcdStaleLeader",alertstate="firing"}) > bool 0'
        eval_time: 15s
      - expr: 'count by (etcd_cluster, etcd_endpoint, node) (ALERTS{alertname="EtcdStaleLeader",alertstate="firing"}) > bool 0'
        eval_time: 30s
        exp_samples:
          - { labels: '{etcd_cluster="prod",etcd_endpoint="a:2379",node="a"}', value: 1 }
          - { labels: '{etcd_cluster="other",etcd_endpoint="b:2379",node="b"}', value: 1 }
          - { labels: '{etcd_cluster="hidden"}', value: 1 }
  - name: 'EtcdAlarmNoSpace: fires per member and cluster, for an unprobed member, and from the endpoint state alone'
    interval: 15s
    input_series:
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="a:2379",job="any",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="b:2379",job="any",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="other",etcd_endpoint="a:2379",job="any",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="other",etcd_endpoint="b:2379",job="any",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="a:2379",job="any",instance="y:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="a:2379",job="other",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_member_info{etcd_cluster="prod",etcd_endpoint="a:2379",job="any",instance="x:10379",member_id="a1",member_name="prod-a"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_member_info{etcd_cluster="prod",etcd_endpoint="b:2379",job="any",instance="x:10379",member_id="b1",member_name="prod-b"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_member_info{etcd_cluster="other",etcd_endpoint="a:2379",job="any",instance="x:10379",member_id="a1",member_name="other-a"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_member_info{etcd_cluster="other",etcd_endpoint="b:2379",job="any",instance="x:10379",member_id="b1",member_name="other-b"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_member_info{etcd_cluster="prod",etcd_endpoint="a:2379",job="any",instance="y:10379",member_id="a1",member_name="prod-a"}', values: '1x400' }
      - { series: 'etcd_probe_member_alarm{etcd_cluster="prod",etcd_endpoint="a:2379",job="any",instance="x:10379",alarm="NOSPACE",alarm_member_id="a1"}', values: '1x400' }
      - { series: 'etcd_probe_member_alarm{etcd_cluster="prod",etcd_endpoint="a:2379",job="any",instance="x:10379",alarm="NOSPACE",alarm_member_id="b1"}', values: '1x400' }
      - { series: 'etcd_probe_member_alarm{etcd_cluster="prod",etcd_endpoint="a:2379",job="any",instance="x:10379",alarm="NOSPACE",alarm_member_id="c1"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_state{etcd_cluster="prod",etcd_endpoint="a:2379",job="any",instance="x:10379",state="no_space"}', values: '1x400' }
      - { series: 'etcd_probe_member_alarm{etcd_cluster="prod",etcd_endpoint="b:2379",job="any",instance="x:10379",alarm="NOSPACE",alarm_member_id="a1"}', values: '0x400' }
      - { series: 'etcd_probe_member_alarm{etcd_cluster="prod",etcd_endpoint="b:2379",job="any",instance="x:10379",alarm="NOSPACE",alarm_member_id="b1"}', values: '0x400' }
      - { series: 'etcd_probe_member_alarm{etcd_cluster="prod",etcd_endpoint="b:2379",job="any",instance="x:10379",alarm="NOSPACE",alarm_member_id="c1"}', values: '0x400' }
      - { series: 'etcd_probe_endpoint_state{etcd_cluster="prod",etcd_endpoint="b:2379",job="any",instance="x:10379",state="no_space"}', values: '1x400' }
      - { series: 'etcd_probe_member_alarm{etcd_cluster="other",etcd_endpoint="a:2379",job="any",instance="x:10379",alarm="NOSPACE",alarm_member_id="a1"}', values: '1x400' }
      - { series: 'etcd_probe_member_alarm{etcd_cluster="other",etcd_endpoint="a:2379",job="any",instance="x:10379",alarm="NOSPACE",alarm_member_id="b1"}', values: '1x400' }
      - { series: 'etcd_probe_member_alarm{etcd_cluster="other",etcd_endpoint="a:2379",job="any",instance="x:10379",alarm="NOSPACE",alarm_member_id="c1"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_state{etcd_cluster="other",etcd_endpoint="a:2379",job="any",instance="x:10379",state="no_space"}', values: '1x400' }
      - { series: 'etcd_probe_member_alarm{etcd_cluster="other",etcd_endpoint="b:2379",job="any",instance="x:10379",alarm="NOSPACE",alarm_member_id="a1"}', values: '0x400' }
      - { series: 'etcd_probe_member_alarm{etcd_cluster="other",etcd_endpoint="b:2379",job="any",instance="x:10379",alarm="NOSPACE",alarm_member_id="b1"}', values: '0x400' }
      - { series: 'etcd_probe_member_alarm{etcd_cluster="other",etcd_endpoint="b:2379",job="any",instance="x:10379",alarm="NOSPACE",alarm_member_id="c1"}', values: '0x400' }
      - { series: 'etcd_probe_endpoint_state{etcd_cluster="other",etcd_endpoint="b:2379",job="any",instance="x:10379",state="no_space"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_state{etcd_cluster="hidden",etcd_endpoint="a:2379",job="any",instance="x:10379",state="no_space"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_state{etcd_cluster="hidden",etcd_endpoint="b:2379",job="any",instance="x:10379",state="no_space"}', values: '0x400' }
      - { series: 'etcd_probe_member_alarm{etcd_cluster="unnamed",etcd_endpoint="z:2379",job="any",instance="x:10379",alarm="NOSPACE",alarm_member_id="a1"}', values: '1x400' }
    promql_expr_test:
      - expr: 'count by (etcd_cluster, alarm_member_id, etcd_member, etcd_endpoint, node) (ALERTS{alertname="EtcdAlarmNoSpace",alertstate="firing"}) > bool 0'
        eval_time: 15s
        exp_samples:
          - { labels: '{etcd_cluster="prod",alarm_member_id="a1",etcd_member="prod-a",etcd_endpoint="a:2379",node="a"}', value: 1 }
          - { labels: '{etcd_cluster="prod",alarm_member_id="b1",etcd_member="prod-b",etcd_endpoint="b:2379",node="b"}', value: 1 }
          - { labels: '{etcd_cluster="other",alarm_member_id="a1",etcd_member="other-a",etcd_endpoint="a:2379",node="a"}', value: 1 }
          - { labels: '{etcd_cluster="other",alarm_member_id="b1",etcd_member="other-b",etcd_endpoint="b:2379",node="b"}', value: 1 }
          - { labels: '{etcd_cluster="prod",alarm_member_id="c1"}', value: 1 }
          - { labels: '{etcd_cluster="other",alarm_member_id="c1"}', value: 1 }
          - { labels: '{etcd_cluster="unnamed",alarm_member_id="a1"}', value: 1 }
          - { labels: '{etcd_cluster="hidden"}', value: 1 }
  - name: 'EtcdAlarmCorrupt: fires per member and cluster, for an unprobed member, and from the endpoint state alone'
    interval: 15s
    input_series:
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="a:2379",job="any",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="b:2379",job="any",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="other",etcd_endpoint="a:2379",job="any",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="other",etcd_endpoint="b:2379",job="any",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="a:2379",job="any",instance="y:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="a:2379",job="other",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_member_info{etcd_cluster="prod",etcd_endpoint="a:2379",job="any",instance="x:10379",member_id="a1",member_name="prod-a"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_member_info{etcd_cluster="prod",etcd_endpoint="b:2379",job="any",instance="x:10379",member_id="b1",member_name="prod-b"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_member_info{etcd_cluster="other",etcd_endpoint="a:2379",job="any",instance="x:10379",member_id="a1",member_name="other-a"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_member_info{etcd_cluster="other",etcd_endpoint="b:2379",job="any",instance="x:10379",member_id="b1",member_name="other-b"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_member_info{etcd_cluster="prod",etcd_endpoint="a:2379",job="any",instance="y:10379",member_id="a1",member_name="prod-a"}', values: '1x400' }
      - { series: 'etcd_probe_member_alarm{etcd_cluster="prod",etcd_endpoint="a:2379",job="any",instance="x:10379",alarm="CORRUPT",alarm_member_id="a1"}', values: '1x400' }
      - { series: 'etcd_probe_member_alarm{etcd_cluster="prod",etcd_endpoint="a:2379",job="any",instance="x:10379",alarm="CORRUPT",alarm_member_id="b1"}', values: '1x400' }
      - { series: 'etcd_probe_member_alarm{etcd_cluster="prod",etcd_endpoint="a:2379",job="any",instance="x:10379",alarm="CORRUPT",alarm_member_id="c1"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_state{etcd_cluster="prod",etcd_endpoint="a:2379",job="any",instance="x:10379",state="corrupt"}', values: '1x400' }
      - { series: 'etcd_probe_member_alarm{etcd_cluster="prod",etcd_endpoint="b:2379",job="any",instance="x:10379",alarm="CORRUPT",alarm_member_id="a1"}', values: '0x400' }
      - { series: 'etcd_probe_member_alarm{etcd_cluster="prod",etcd_endpoint="b:2379",job="any",instance="x:10379",alarm="CORRUPT",alarm_member_id="b1"}', values: '0x400' }
      - { series: 'etcd_probe_member_alarm{etcd_cluster="prod",etcd_endpoint="b:2379",job="any",instance="x:10379",alarm="CORRUPT",alarm_member_id="c1"}', values: '0x400' }
      - { series: 'etcd_probe_endpoint_state{etcd_cluster="prod",etcd_endpoint="b:2379",job="any",instance="x:10379",state="corrupt"}', values: '1x400' }
      - { series: 'etcd_probe_member_alarm{etcd_cluster="other",etcd_endpoint="a:2379",job="any",instance="x:10379",alarm="CORRUPT",alarm_member_id="a1"}', values: '1x400' }
      - { series: 'etcd_probe_member_alarm{etcd_cluster="other",etcd_endpoint="a:2379",job="any",instance="x:10379",alarm="CORRUPT",alarm_member_id="b1"}', values: '1x400' }
      - { series: 'etcd_probe_member_alarm{etcd_cluster="other",etcd_endpoint="a:2379",job="any",instance="x:10379",alarm="CORRUPT",alarm_member_id="c1"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_state{etcd_cluster="other",etcd_endpoint="a:2379",job="any",instance="x:10379",state="corrupt"}', values: '1x400' }
      - { series: 'etcd_probe_member_alarm{etcd_cluster="other",etcd_endpoint="b:2379",job="any",instance="x:10379",alarm="CORRUPT",alarm_member_id="a1"}', values: '0x400' }
      - { series: 'etcd_probe_member_alarm{etcd_cluster="other",etcd_endpoint="b:2379",job="any",instance="x:10379",alarm="CORRUPT",alarm_member_id="b1"}', values: '0x400' }
      - { series: 'etcd_probe_member_alarm{etcd_cluster="other",etcd_endpoint="b:2379",job="any",instance="x:10379",alarm="CORRUPT",alarm_member_id="c1"}', values: '0x400' }
      - { series: 'etcd_probe_endpoint_state{etcd_cluster="other",etcd_endpoint="b:2379",job="any",instance="x:10379",state="corrupt"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_state{etcd_cluster="hidden",etcd_endpoint="a:2379",job="any",instance="x:10379",state="corrupt"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_state{etcd_cluster="hidden",etcd_endpoint="b:2379",job="any",instance="x:10379",state="corrupt"}', values: '0x400' }
      - { series: 'etcd_probe_member_alarm{etcd_cluster="unnamed",etcd_endpoint="z:2379",job="any",instance="x:10379",alarm="CORRUPT",alarm_member_id="a1"}', values: '1x400' }
    promql_expr_test:
      - expr: 'count by (etcd_cluster, alarm_member_id, etcd_member, etcd_endpoint, node) (ALERTS{alertname="EtcdAlarmCorrupt",alertstate="firing"}) > bool 0'
        eval_time: 15s
        exp_samples:
          - { labels: '{etcd_cluster="prod",alarm_member_id="a1",etcd_member="prod-a",etcd_endpoint="a:2379",node="a"}', value: 1 }
          - { labels: '{etcd_cluster="prod",alarm_member_id="b1",etcd_member="prod-b",etcd_endpoint="b:2379",node="b"}', value: 1 }
          - { labels: '{etcd_cluster="other",alarm_member_id="a1",etcd_member="other-a",etcd_endpoint="a:2379",node="a"}', value: 1 }
          - { labels: '{etcd_cluster="other",alarm_member_id="b1",etcd_member="other-b",etcd_endpoint="b:2379",node="b"}', value: 1 }
          - { labels: '{etcd_cluster="prod",alarm_member_id="c1"}', value: 1 }
          - { labels: '{etcd_cluster="other",alarm_member_id="c1"}', value: 1 }
          - { labels: '{etcd_cluster="unnamed",alarm_member_id="a1"}', value: 1 }
          - { labels: '{etcd_cluster="hidden"}', value: 1 }
  - name: 'EtcdLearnerLagging: fires above 5000 entries behind the most advanced member of the same cluster'
    interval: 15s
    input_series:
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="far",etcd_endpoint="a:2379",job="any",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_member_raft_applied_index{etcd_cluster="far",etcd_endpoint="a:2379",job="any",instance="x:10379"}', values: '100000x400' }
      - { series: 'etcd_probe_member_is_learner{etcd_cluster="far",etcd_endpoint="a:2379",job="any",instance="x:10379"}', values: '0x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="far",etcd_endpoint="l:2379",job="any",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_member_raft_applied_index{etcd_cluster="far",etcd_endpoint="l:2379",job="any",instance="x:10379"}', values: '94000x400' }
      - { series: 'etcd_probe_member_is_learner{etcd_cluster="far",etcd_endpoint="l:2379",job="any",instance="x:10379"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="far",etcd_endpoint="slow:2379",job="any",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_member_raft_applied_index{etcd_cluster="far",etcd_endpoint="slow:2379",job="any",instance="x:10379"}', values: '10000x400' }
      - { series: 'etcd_probe_member_is_learner{etcd_cluster="far",etcd_endpoint="slow:2379",job="any",instance="x:10379"}', values: '0x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="near",etcd_endpoint="a:2379",job="any",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_member_raft_applied_index{etcd_cluster="near",etcd_endpoint="a:2379",job="any",instance="x:10379"}', values: '100000x400' }
      - { series: 'etcd_probe_member_is_learner{etcd_cluster="near",etcd_endpoint="a:2379",job="any",instance="x:10379"}', values: '0x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="near",etcd_endpoint="l:2379",job="any",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_member_raft_applied_index{etcd_cluster="near",etcd_endpoint="l:2379",job="any",instance="x:10379"}', values: '96000x400' }
      - { series: 'etcd_probe_member_is_learner{etcd_cluster="near",etcd_endpoint="l:2379",job="any",instance="x:10379"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="near",etcd_endpoint="slow:2379",job="any",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_member_raft_applied_index{etcd_cluster="near",etcd_endpoint="slow:2379",job="any",instance="x:10379"}', values: '10000x400' }
      - { series: 'etcd_probe_member_is_learner{etcd_cluster="near",etcd_endpoint="slow:2379",job="any",instance="x:10379"}', values: '0x400' }
      - { series: 'etcd_probe_member_raft_applied_index{etcd_cluster="ahead",etcd_endpoint="a:2379",job="any",instance="x:10379"}', values: '900000x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="far",etcd_endpoint="l:2379",job="any",instance="y:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="far",etcd_endpoint="l:2379",job="other",instance="x:10379",source="configured"}', values: '1x400' }
    promql_expr_test:
      - expr: 'count by (etcd_cluster, etcd_endpoint, node) (ALERTS{alertname="EtcdLearnerLagging",alertstate="firing"}) > bool 0'
        eval_time: 14m45s
      - expr: 'count by (etcd_cluster, etcd_endpoint, node) (ALERTS{alertname="EtcdLearnerLagging",alertstate="firing"}) > bool 0'
        eval_time: 15m
        exp_samples:
          - { labels: '{etcd_cluster="far",etcd_endpoint="l:2379",node="l"}', value: 1 }
  - name: 'EtcdDatabaseFillingUp: critical above 95% of the quota, using the highest value that any exporter reports'
    interval: 15s
    input_series:
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="any",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="other",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="any",instance="y:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="other",etcd_endpoint="127.0.0.1:2379",job="any",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="b:2379",job="any",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_member_db_size_bytes{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="any",instance="x:10379"}', values: '1.94e+09x400' }
      - { series: 'etcd_probe_member_db_quota_bytes{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="any",instance="x:10379"}', values: '2e+09x400' }
      - { series: 'etcd_probe_member_db_size_bytes{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="other",instance="x:10379"}', values: '1.8e+09x400' }
      - { series: 'etcd_probe_member_db_quota_bytes{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="other",instance="x:10379"}', values: '2e+09x400' }
      - { series: 'etcd_probe_member_db_size_bytes{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="any",instance="y:10379"}', values: '1.8e+09x400' }
      - { series: 'etcd_probe_member_db_quota_bytes{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="any",instance="y:10379"}', values: '2e+09x400' }
      - { series: 'etcd_probe_member_db_size_bytes{etcd_cluster="other",etcd_endpoint="127.0.0.1:2379",job="any",instance="x:10379"}', values: '1.8e+09x400' }
      - { series: 'etcd_probe_member_db_quota_bytes{etcd_cluster="other",etcd_endpoint="127.0.0.1:2379",job="any",instance="x:10379"}', values: '2e+09x400' }
      - { series: 'etcd_probe_member_db_size_bytes{etcd_cluster="prod",etcd_endpoint="b:2379",job="any",instance="x:10379"}', values: '1.8e+09x400' }
      - { series: 'etcd_probe_member_db_quota_bytes{etcd_cluster="prod",etcd_endpoint="b:2379",job="any",instance="x:10379"}', values: '2e+09x400' }
    promql_expr_test:
      - expr: 'count by (etcd_cluster, etcd_endpoint, node) (ALERTS{alertname="EtcdDatabaseFillingUp",alertstate="firing",severity="critical"}) > bool 0'
        eval_time: 45s
      - expr: 'count by (etcd_cluster, etcd_endpoint, node) (ALERTS{alertname="EtcdDatabaseFillingUp",alertstate="firing",severity="critical"}) > bool 0'
        eval_time: 1m
        exp_samples:
          - { labels: '{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",node="x"}', value: 1 }
  - name: 'EtcdDatabaseFillingUp: warning after 15 minutes'
    interval: 15s
    input_series:
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="any",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="other",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="any",instance="y:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="other",etcd_endpoint="127.0.0.1:2379",job="any",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="b:2379",job="any",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_member_db_size_bytes{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="any",instance="x:10379"}', values: '1000000000+2083333x200' }
      - { series: 'etcd_probe_member_db_quota_bytes{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="any",instance="x:10379"}', values: '2000000000x200' }
    promql_expr_test:
      - expr: 'count by (etcd_cluster, etcd_endpoint, node) (ALERTS{alertname="EtcdDatabaseFillingUp",alertstate="firing",severity="warning"}) > bool 0'
        eval_time: 15m
      - expr: 'count by (etcd_cluster, etcd_endpoint, node) (ALERTS{alertname="EtcdDatabaseFillingUp",alertstate="firing",severity="warning"}) > bool 0'
        eval_time: 15m15s
        exp_samples:
          - { labels: '{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",node="x"}', value: 1 }
  - name: 'The member name is matched by exporter and endpoint, and an endpoint without a member name still alerts'
    interval: 15s
    input_series:
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="any",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="other",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="any",instance="y:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="other",etcd_endpoint="127.0.0.1:2379",job="any",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="b:2379",job="any",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_member_info{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="other",instance="x:10379",member_id="a1",member_name="of-another"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_member_info{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="any",instance="y:10379",member_id="a1",member_name="of-another"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_member_info{etcd_cluster="other",etcd_endpoint="127.0.0.1:2379",job="any",instance="x:10379",member_id="a1",member_name="of-another"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_member_info{etcd_cluster="prod",etcd_endpoint="b:2379",job="any",instance="x:10379",member_id="a1",member_name="of-another"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_state{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="any",instance="x:10379",state="watch_stalled"}', values: '1x400' }
    promql_expr_test:
      - expr: 'count by (etcd_cluster, etcd_endpoint, node, etcd_member) (ALERTS{alertname="EtcdWatchStalled",alertstate="firing"}) > bool 0'
        eval_time: 3m
        exp_samples:
          - { labels: '{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",node="x"}', value: 1 }
  - name: 'Alerts for slow writes and failed lease renewals include the exporter''s first step'
    interval: 15s
    input_series:
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="a:2379",job="any",instance="x:10379",source="configured"}', values: '1x40' }
      - { series: 'etcd_probe_endpoint_lease_info{etcd_cluster="prod",etcd_endpoint="a:2379",job="any",instance="x:10379",trouble="not_renewed"}', values: '1x40' }
      - { series: 'etcd_probe_endpoint_cause_info{etcd_cluster="prod",etcd_endpoint="a:2379",job="any",instance="x:10379",cause="leader_hangs",first_step="Wait for the leader."}', values: '1x40' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="b:2379",job="any",instance="x:10379",source="configured"}', values: '1x40' }
      - { series: 'etcd_probe_endpoint_state{etcd_cluster="prod",etcd_endpoint="b:2379",job="any",instance="x:10379",state="slow"}', values: '1x40' }
      - { series: 'etcd_probe_endpoint_cause_info{etcd_cluster="prod",etcd_endpoint="b:2379",job="any",instance="x:10379",cause="slow_way",first_step="Check the network path."}', values: '1x40' }
      - { series: 'etcd_endpoint:etcd_probe_put_slow:ratio5m{etcd_cluster="prod",etcd_endpoint="b:2379",node="b"}', values: '0.5x40' }
      - { series: 'etcd_endpoint:etcd_probe_put_slow:ratio5m{etcd_cluster="prod",etcd_endpoint="c:2379",node="c"}', values: '0.5x19 0x20' }
    promql_expr_test:
      - expr: 'ALERTS{alertname="EtcdProbeSlowWrites",etcd_endpoint="c:2379"}'
        eval_time: 3m
    alert_rule_test:
      - eval_time: 3m
        alertname: EtcdLeaseFailing
        exp_alerts:
          - exp_labels: { severity: critical, etcd_cluster: prod, etcd_endpoint: 'a:2379', node: a }
            exp_annotations:
              summary: "Lease renewals through an etcd endpoint are failing."
              description: "Endpoint a:2379 (node a, cluster prod): lease renewals have failed for 2 minutes, although writes succeed. Its clients lose their locks when their leases expire. Do now: Wait for the leader."
              runbook_url: "etcd-probe-exporter runbook EtcdLeaseFailing"
              dashboard_url: "/d/etcd-probe-cluster?var-etcd_cluster=prod"
      - eval_time: 10m
        alertname: EtcdProbeSlowWrites
        exp_alerts:
          - exp_labels: { severity: warning, etcd_cluster: prod, etcd_endpoint: 'b:2379', node: b }
            exp_annotations:
              summary: "Writes through an etcd endpoint are slow."
              description: "Endpoint b:2379 (node b, cluster prod): at least 50% of recent writes took longer than 100ms, excluding network RTT. Do now: Check the network path."
              runbook_url: "etcd-probe-exporter runbook EtcdProbeSlowWrites"
              dashboard_url: "/d/etcd-probe-disk?var-etcd_cluster=prod"
  - name: 'A cluster alert includes the exporter''s first step for that cluster only'
    interval: 15s
    input_series:
      - { series: 'etcd_probe_cluster_has_leader{etcd_cluster="prod",job="any",instance="x:10379"}', values: '0x40' }
      - { series: 'etcd_probe_cluster_cause_info{etcd_cluster="other",job="any",instance="x:10379",cause="no_reserve",first_step="Start member m2."}', values: '1x40' }
      - { series: 'etcd_probe_cluster_cause_info{etcd_cluster="prod",job="any",instance="x:10379",cause="nobody_leads",first_step="Check the peer network."}', values: '1x40' }
    alert_rule_test:
      - eval_time: 3m
        alertname: EtcdNoLeader
        exp_alerts:
          - exp_labels: { severity: critical, etcd_cluster: prod }
            exp_annotations:
              summary: "etcd cluster has no leader."
              description: "Cluster prod has had no leader for 1 minute. Writes and linearizable reads fail until a leader is elected. Do now: Check the peer network."
              runbook_url: "etcd-probe-exporter runbook EtcdNoLeader"
              dashboard_url: "/d/etcd-probe-cluster?var-etcd_cluster=prod"
