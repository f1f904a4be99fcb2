# Boundary tests for every threshold and duration, and isolation tests for exporters, clusters and endpoints that differ in only one label.
# They detect the mutations made by eng/mutate-rules.sh. In promtool notation, 1x400 is 401 samples of 1.
rule_files: [../etcd-probe.rules.yml, ../etcd-server.rules.yml, ../etcd-probe-exporter.rules.yml]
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
  - name: 'EtcdProbeConfigRefused: fires while the latest configuration file is rejected'
    interval: 1m
    input_series:
      - { series: 'etcd_probe_exporter_config_last_reload_successful{job="any",instance="x:10379"}', values: '1x5 0x10 1x30' }
      - { series: 'etcd_probe_exporter_config_last_reload_successful{job="any",instance="y:10379"}', values: '1x60' }
    promql_expr_test:
      - expr: 'count by (instance, severity) (ALERTS{alertname="EtcdProbeConfigRefused",alertstate="firing"})'
        eval_time: 10m
      - expr: 'count by (instance, severity) (ALERTS{alertname="EtcdProbeConfigRefused",alertstate="firing"})'
        eval_time: 11m
        exp_samples:
          - { labels: '{instance="x:10379",severity="warning"}', value: 1 }
      - expr: 'count by (instance, severity) (ALERTS{alertname="EtcdProbeConfigRefused",alertstate="firing"})'
        eval_time: 30m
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
  - name: 'EtcdProbeDiskSlow: fires for a p90 above 25ms or for a blocked write'
    interval: 1m
    input_series:
      - { series: 'etcd_probe_disk_sync_duration_seconds_bucket{job="any",instance="slow:10379",le="0.016"}', values: '0+5x60' }
      - { series: 'etcd_probe_disk_sync_duration_seconds_bucket{job="any",instance="slow:10379",le="0.032"}', values: '0+5x60' }
      - { series: 'etcd_probe_disk_sync_duration_seconds_bucket{job="any",instance="slow:10379",le="0.064"}', values: '0+6x60' }
      - { series: 'etcd_probe_disk_sync_duration_seconds_bucket{job="any",instance="slow:10379",le="+Inf"}', values: '0+6x60' }
      - { series: 'etcd_probe_disk_sync_duration_seconds_bucket{job="any",instance="fine:10379",le="0.016"}', values: '0+6x60' }
      - { series: 'etcd_probe_disk_sync_duration_seconds_bucket{job="any",instance="fine:10379",le="+Inf"}', values: '0+6x60' }
      - { series: 'etcd_probe_disk_in_flight_seconds{job="any",instance="fine:10379"}', values: '0x60' }
      - { series: 'etcd_probe_disk_in_flight_seconds{job="any",instance="hangs:10379"}', values: '0x20 0+60x40' }
    promql_expr_test:
      - expr: 'count by (instance, severity) (ALERTS{alertname="EtcdProbeDiskSlow",alertstate="firing"})'
        eval_time: 20m
        exp_samples:
          - { labels: '{instance="slow:10379",severity="warning"}', value: 1 }
      - expr: 'count by (instance, severity) (ALERTS{alertname="EtcdProbeDiskSlow",alertstate="firing"})'
        eval_time: 40m
        exp_samples:
          - { labels: '{instance="slow:10379",severity="warning"}', value: 1 }
          - { labels: '{instance="hangs:10379",severity="warning"}', value: 1 }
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
  - name: 'EtcdClusterWritesFailing, EtcdClusterReadsFailing, EtcdNoLeader: do not fire while one exporter sees a healthy cluster'
    interval: 15s
    input_series:
      - { series: 'etcd_probe_cluster_writable{etcd_cluster="sick",job="any",instance="x:10379"}', values: '0x400' }
      - { series: 'etcd_probe_cluster_success{etcd_cluster="sick",operation="get",job="any",instance="x:10379"}', values: '0x400' }
      - { series: 'etcd_probe_cluster_has_leader{etcd_cluster="sick",job="any",instance="x:10379"}', values: '0x400' }
      - { series: 'etcd_probe_cluster_writable{etcd_cluster="sick",job="any",instance="y:10379"}', values: '0x400' }
      - { series: 'etcd_probe_cluster_success{etcd_cluster="sick",operation="get",job="any",instance="y:10379"}', values: '0x400' }
      - { series: 'etcd_probe_cluster_has_leader{etcd_cluster="sick",job="any",instance="y:10379"}', values: '0x400' }
      - { series: 'etcd_probe_cluster_writable{etcd_cluster="disputed",job="any",instance="x:10379"}', values: '0x400' }
      - { series: 'etcd_probe_cluster_success{etcd_cluster="disputed",operation="get",job="any",instance="x:10379"}', values: '0x400' }
      - { series: 'etcd_probe_cluster_has_leader{etcd_cluster="disputed",job="any",instance="x:10379"}', values: '0x400' }
      - { series: 'etcd_probe_cluster_writable{etcd_cluster="disputed",job="any",instance="y:10379"}', values: '1x400' }
      - { series: 'etcd_probe_cluster_success{etcd_cluster="disputed",operation="get",job="any",instance="y:10379"}', values: '1x400' }
      - { series: 'etcd_probe_cluster_has_leader{etcd_cluster="disputed",job="any",instance="y:10379"}', values: '1x400' }
    promql_expr_test:
      - expr: 'count by (etcd_cluster) (ALERTS{alertname="EtcdClusterWritesFailing",alertstate="firing"}) > bool 0'
        eval_time: 15s
      - expr: 'count by (etcd_cluster) (ALERTS{alertname="EtcdClusterWritesFailing",alertstate="firing"}) > bool 0'
        eval_time: 30s
        exp_samples:
          - { labels: '{etcd_cluster="sick"}', value: 1 }
      - expr: 'count by (etcd_cluster) (ALERTS{alertname="EtcdClusterReadsFailing",alertstate="firing"}) > bool 0'
        eval_time: 15s
      - expr: 'count by (etcd_cluster) (ALERTS{alertname="EtcdClusterReadsFailing",alertstate="firing"}) > bool 0'
        eval_time: 30s
        exp_samples:
          - { labels: '{etcd_cluster="sick"}', value: 1 }
      - expr: 'count by (etcd_cluster) (ALERTS{alertname="EtcdNoLeader",alertstate="firing"}) > bool 0'
        eval_time: 45s
      - expr: 'count by (etcd_cluster) (ALERTS{alertname="EtcdNoLeader",alertstate="firing"}) > bool 0'
        eval_time: 1m
        exp_samples:
          - { labels: '{etcd_cluster="sick"}', value: 1 }
  - name: 'EtcdQuorumLost, EtcdFaultToleranceExhausted: use the lowest failure tolerance that any exporter reports'
    interval: 15s
    input_series:
      - { series: 'etcd_probe_cluster_failure_tolerance{etcd_cluster="lost",job="any",instance="x:10379"}', values: '-1x400' }
      - { series: 'etcd_probe_cluster_failure_tolerance{etcd_cluster="lost",job="any",instance="y:10379"}', values: '1x400' }
      - { series: 'etcd_probe_cluster_members{etcd_cluster="lost",role="voter",job="any",instance="x:10379"}', values: '3x400' }
      - { series: 'etcd_probe_cluster_failure_tolerance{etcd_cluster="last",job="any",instance="x:10379"}', values: '0x400' }
      - { series: 'etcd_probe_cluster_failure_tolerance{etcd_cluster="last",job="any",instance="y:10379"}', values: '1x400' }
      - { series: 'etcd_probe_cluster_members{etcd_cluster="last",role="voter",job="any",instance="x:10379"}', values: '3x400' }
      - { series: 'etcd_probe_cluster_failure_tolerance{etcd_cluster="two",job="any",instance="x:10379"}', values: '0x400' }
      - { series: 'etcd_probe_cluster_failure_tolerance{etcd_cluster="two",job="any",instance="y:10379"}', values: '0x400' }
      - { series: 'etcd_probe_cluster_members{etcd_cluster="two",role="voter",job="any",instance="x:10379"}', values: '2x400' }
      - { series: 'etcd_probe_cluster_failure_tolerance{etcd_cluster="calm",job="any",instance="x:10379"}', values: '1x400' }
      - { series: 'etcd_probe_cluster_failure_tolerance{etcd_cluster="calm",job="any",instance="y:10379"}', values: '1x400' }
      - { series: 'etcd_probe_cluster_members{etcd_cluster="calm",role="voter",job="any",instance="x:10379"}', values: '3x400' }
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
  - name: 'EtcdWriteErrorBudgetBurn: critical above 1.44% over both 1h and 5m, with at least three failures'
    interval: 1m
    input_series:
      - { series: 'etcd_probe_cluster_attempts_total{etcd_cluster="hour",operation="put",job="any",instance="x"}', values: '0+50x400' }
      - { series: 'etcd_probe_cluster_failures_total{etcd_cluster="hour",operation="put",reason="timeout",job="any",instance="x"}', values: '0+0.7x100 72.5+2.5x99' }
      - { series: 'etcd_probe_cluster_attempts_total{etcd_cluster="hour",operation="put",job="any",instance="y"}', values: '0+50x400' }
      - { series: 'etcd_probe_cluster_failures_total{etcd_cluster="hour",operation="put",reason="timeout",job="any",instance="y"}', values: '0+0.7x100 72.5+2.5x99' }
      - { series: 'etcd_probe_cluster_attempts_total{etcd_cluster="less in an hour",operation="put",job="any",instance="x"}', values: '0+50x400' }
      - { series: 'etcd_probe_cluster_failures_total{etcd_cluster="less in an hour",operation="put",reason="timeout",job="any",instance="x"}', values: '0+0.4x100 42.5+2.5x99' }
      - { series: 'etcd_probe_cluster_attempts_total{etcd_cluster="less in an hour",operation="put",job="any",instance="y"}', values: '0+50x400' }
      - { series: 'etcd_probe_cluster_failures_total{etcd_cluster="less in an hour",operation="put",reason="timeout",job="any",instance="y"}', values: '0+0.4x100 42.5+2.5x99' }
      - { series: 'etcd_probe_cluster_attempts_total{etcd_cluster="minutes",operation="put",job="any",instance="x"}', values: '0+50x400' }
      - { series: 'etcd_probe_cluster_failures_total{etcd_cluster="minutes",operation="put",reason="timeout",job="any",instance="x"}', values: '0+2.5x100 250.85+0.85x99' }
      - { series: 'etcd_probe_cluster_attempts_total{etcd_cluster="minutes",operation="put",job="any",instance="y"}', values: '0+50x400' }
      - { series: 'etcd_probe_cluster_failures_total{etcd_cluster="minutes",operation="put",reason="timeout",job="any",instance="y"}', values: '0+2.5x100 250.85+0.85x99' }
      - { series: 'etcd_probe_cluster_attempts_total{etcd_cluster="less in minutes",operation="put",job="any",instance="x"}', values: '0+50x400' }
      - { series: 'etcd_probe_cluster_failures_total{etcd_cluster="less in minutes",operation="put",reason="timeout",job="any",instance="x"}', values: '0+2.5x100 250.6+0.6x99' }
      - { series: 'etcd_probe_cluster_attempts_total{etcd_cluster="less in minutes",operation="put",job="any",instance="y"}', values: '0+50x400' }
      - { series: 'etcd_probe_cluster_failures_total{etcd_cluster="less in minutes",operation="put",reason="timeout",job="any",instance="y"}', values: '0+2.5x100 250.6+0.6x99' }
      - { series: 'etcd_probe_cluster_attempts_total{etcd_cluster="few",operation="put",job="any",instance="x"}', values: '0+6x400' }
      - { series: 'etcd_probe_cluster_failures_total{etcd_cluster="few",operation="put",reason="timeout",job="any",instance="x"}', values: '0+0.4x200' }
      - { series: 'etcd_probe_cluster_attempts_total{etcd_cluster="few",operation="put",job="any",instance="y"}', values: '0+6x400' }
      - { series: 'etcd_probe_cluster_failures_total{etcd_cluster="few",operation="put",reason="timeout",job="any",instance="y"}', values: '0+0.4x200' }
      - { series: 'etcd_probe_cluster_attempts_total{etcd_cluster="too few",operation="put",job="any",instance="x"}', values: '0+2x400' }
      - { series: 'etcd_probe_cluster_failures_total{etcd_cluster="too few",operation="put",reason="timeout",job="any",instance="x"}', values: '0+0.2x200' }
      - { series: 'etcd_probe_cluster_attempts_total{etcd_cluster="too few",operation="put",job="any",instance="y"}', values: '0+2x400' }
      - { series: 'etcd_probe_cluster_failures_total{etcd_cluster="too few",operation="put",reason="timeout",job="any",instance="y"}', values: '0+0.2x200' }
    promql_expr_test:
      - expr: 'count by (etcd_cluster) (ALERTS{alertname="EtcdWriteErrorBudgetBurn",alertstate="firing",severity="critical"}) > bool 0'
        eval_time: 1h48m
        exp_samples:
          - { labels: '{etcd_cluster="hour"}', value: 1 }
          - { labels: '{etcd_cluster="minutes"}', value: 1 }
          - { labels: '{etcd_cluster="few"}', value: 1 }
  - name: 'EtcdWriteErrorBudgetBurn: critical after two minutes'
    interval: 1m
    input_series:
      - { series: 'etcd_probe_cluster_attempts_total{etcd_cluster="sudden",operation="put",job="any",instance="x"}', values: '0+50x400' }
      - { series: 'etcd_probe_cluster_failures_total{etcd_cluster="sudden",operation="put",reason="timeout",job="any",instance="x"}', values: '0+0x100 25+25x99' }
      - { series: 'etcd_probe_cluster_attempts_total{etcd_cluster="sudden",operation="put",job="any",instance="y"}', values: '0+50x400' }
      - { series: 'etcd_probe_cluster_failures_total{etcd_cluster="sudden",operation="put",reason="timeout",job="any",instance="y"}', values: '0+0x100 25+25x99' }
    promql_expr_test:
      - expr: 'count by (etcd_cluster) (ALERTS{alertname="EtcdWriteErrorBudgetBurn",alertstate="firing",severity="critical"}) > bool 0'
        eval_time: 1h43m45s
      - expr: 'count by (etcd_cluster) (ALERTS{alertname="EtcdWriteErrorBudgetBurn",alertstate="firing",severity="critical"}) > bool 0'
        eval_time: 1h45m
        exp_samples:
          - { labels: '{etcd_cluster="sudden"}', value: 1 }
  - name: 'EtcdWriteErrorBudgetBurn: warning above 0.6% over both 6h and 30m, after 15 minutes'
    interval: 1m
    input_series:
      - { series: 'etcd_probe_cluster_attempts_total{etcd_cluster="hours",operation="put",job="any",instance="x"}', values: '0+50x400' }
      - { series: 'etcd_probe_cluster_failures_total{etcd_cluster="hours",operation="put",reason="timeout",job="any",instance="x"}', values: '0+0.25x90 23.25+0.75x199' }
      - { series: 'etcd_probe_cluster_attempts_total{etcd_cluster="hours",operation="put",job="any",instance="y"}', values: '0+50x400' }
      - { series: 'etcd_probe_cluster_failures_total{etcd_cluster="hours",operation="put",reason="timeout",job="any",instance="y"}', values: '0+0.25x90 23.25+0.75x199' }
      - { series: 'etcd_probe_cluster_attempts_total{etcd_cluster="less in hours",operation="put",job="any",instance="x"}', values: '0+50x400' }
      - { series: 'etcd_probe_cluster_failures_total{etcd_cluster="less in hours",operation="put",reason="timeout",job="any",instance="x"}', values: '0+0.15x90 13.9+0.4x199' }
      - { series: 'etcd_probe_cluster_attempts_total{etcd_cluster="less in hours",operation="put",job="any",instance="y"}', values: '0+50x400' }
      - { series: 'etcd_probe_cluster_failures_total{etcd_cluster="less in hours",operation="put",reason="timeout",job="any",instance="y"}', values: '0+0.15x90 13.9+0.4x199' }
      - { series: 'etcd_probe_cluster_attempts_total{etcd_cluster="minutes",operation="put",job="any",instance="x"}', values: '0+50x400' }
      - { series: 'etcd_probe_cluster_failures_total{etcd_cluster="minutes",operation="put",reason="timeout",job="any",instance="x"}', values: '0+1x90 90.35+0.35x199' }
      - { series: 'etcd_probe_cluster_attempts_total{etcd_cluster="minutes",operation="put",job="any",instance="y"}', values: '0+50x400' }
      - { series: 'etcd_probe_cluster_failures_total{etcd_cluster="minutes",operation="put",reason="timeout",job="any",instance="y"}', values: '0+1x90 90.35+0.35x199' }
      - { series: 'etcd_probe_cluster_attempts_total{etcd_cluster="less in minutes",operation="put",job="any",instance="x"}', values: '0+50x400' }
      - { series: 'etcd_probe_cluster_failures_total{etcd_cluster="less in minutes",operation="put",reason="timeout",job="any",instance="x"}', values: '0+1x90 90.25+0.25x199' }
      - { series: 'etcd_probe_cluster_attempts_total{etcd_cluster="less in minutes",operation="put",job="any",instance="y"}', values: '0+50x400' }
      - { series: 'etcd_probe_cluster_failures_total{etcd_cluster="less in minutes",operation="put",reason="timeout",job="any",instance="y"}', values: '0+1x90 90.25+0.25x199' }
      - { series: 'etcd_probe_cluster_attempts_total{etcd_cluster="few",operation="put",job="any",instance="x"}', values: '0+6x400' }
      - { series: 'etcd_probe_cluster_failures_total{etcd_cluster="few",operation="put",reason="timeout",job="any",instance="x"}', values: '0+0.1x300' }
      - { series: 'etcd_probe_cluster_attempts_total{etcd_cluster="few",operation="put",job="any",instance="y"}', values: '0+6x400' }
      - { series: 'etcd_probe_cluster_failures_total{etcd_cluster="few",operation="put",reason="timeout",job="any",instance="y"}', values: '0+0.1x300' }
      - { series: 'etcd_probe_cluster_attempts_total{etcd_cluster="too few",operation="put",job="any",instance="x"}', values: '0+1x400' }
      - { series: 'etcd_probe_cluster_failures_total{etcd_cluster="too few",operation="put",reason="timeout",job="any",instance="x"}', values: '0+0.05x300' }
      - { series: 'etcd_probe_cluster_attempts_total{etcd_cluster="too few",operation="put",job="any",instance="y"}', values: '0+1x400' }
      - { series: 'etcd_probe_cluster_failures_total{etcd_cluster="too few",operation="put",reason="timeout",job="any",instance="y"}', values: '0+0.05x300' }
    promql_expr_test:
      - expr: 'count by (etcd_cluster) (ALERTS{alertname="EtcdWriteErrorBudgetBurn",alertstate="firing",severity="warning"}) > bool 0'
        eval_time: 1h52m
        exp_samples:
          - { labels: '{etcd_cluster="less in minutes"}', value: 1 }
          - { labels: '{etcd_cluster="minutes"}', value: 1 }
          - { labels: '{etcd_cluster="few"}', value: 1 }
      - expr: 'count by (etcd_cluster) (ALERTS{alertname="EtcdWriteErrorBudgetBurn",alertstate="firing",severity="warning"}) > bool 0'
        eval_time: 2h5m
        exp_samples:
          - { labels: '{etcd_cluster="hours"}', value: 1 }
          - { labels: '{etcd_cluster="minutes"}', value: 1 }
          - { labels: '{etcd_cluster="few"}', value: 1 }
  - name: 'EtcdWriteLatencyBudgetBurn: critical above 1.44% over both 1h and 5m, with at least three slow writes'
    interval: 1m
    input_series:
      - { series: 'etcd_probe_cluster_duration_seconds_count{etcd_cluster="hour",operation="put",job="any",instance="x"}', values: '0+50x400' }
      - { series: 'etcd_probe_cluster_duration_seconds_bucket{etcd_cluster="hour",operation="put",le="0.5",job="any",instance="x"}', values: '0+49.3x100 4977.5+47.5x99' }
      - { series: 'etcd_probe_cluster_duration_seconds_count{etcd_cluster="hour",operation="put",job="any",instance="y"}', values: '0+50x400' }
      - { series: 'etcd_probe_cluster_duration_seconds_bucket{etcd_cluster="hour",operation="put",le="0.5",job="any",instance="y"}', values: '0+49.3x100 4977.5+47.5x99' }
      - { series: 'etcd_probe_cluster_duration_seconds_count{etcd_cluster="less in an hour",operation="put",job="any",instance="x"}', values: '0+50x400' }
      - { series: 'etcd_probe_cluster_duration_seconds_bucket{etcd_cluster="less in an hour",operation="put",le="0.5",job="any",instance="x"}', values: '0+49.6x100 5007.5+47.5x99' }
      - { series: 'etcd_probe_cluster_duration_seconds_count{etcd_cluster="less in an hour",operation="put",job="any",instance="y"}', values: '0+50x400' }
      - { series: 'etcd_probe_cluster_duration_seconds_bucket{etcd_cluster="less in an hour",operation="put",le="0.5",job="any",instance="y"}', values: '0+49.6x100 5007.5+47.5x99' }
      - { series: 'etcd_probe_cluster_duration_seconds_count{etcd_cluster="minutes",operation="put",job="any",instance="x"}', values: '0+50x400' }
      - { series: 'etcd_probe_cluster_duration_seconds_bucket{etcd_cluster="minutes",operation="put",le="0.5",job="any",instance="x"}', values: '0+47.5x100 4799.15+49.15x99' }
      - { series: 'etcd_probe_cluster_duration_seconds_count{etcd_cluster="minutes",operation="put",job="any",instance="y"}', values: '0+50x400' }
      - { series: 'etcd_probe_cluster_duration_seconds_bucket{etcd_cluster="minutes",operation="put",le="0.5",job="any",instance="y"}', values: '0+47.5x100 4799.15+49.15x99' }
      - { series: 'etcd_probe_cluster_duration_seconds_count{etcd_cluster="less in minutes",operation="put",job="any",instance="x"}', values: '0+50x400' }
      - { series: 'etcd_probe_cluster_duration_seconds_bucket{etcd_cluster="less in minutes",operation="put",le="0.5",job="any",instance="x"}', values: '0+47.5x100 4799.4+49.4x99' }
      - { series: 'etcd_probe_cluster_duration_seconds_count{etcd_cluster="less in minutes",operation="put",job="any",instance="y"}', values: '0+50x400' }
      - { series: 'etcd_probe_cluster_duration_seconds_bucket{etcd_cluster="less in minutes",operation="put",le="0.5",job="any",instance="y"}', values: '0+47.5x100 4799.4+49.4x99' }
      - { series: 'etcd_probe_cluster_duration_seconds_count{etcd_cluster="few",operation="put",job="any",instance="x"}', values: '0+6x400' }
      - { series: 'etcd_probe_cluster_duration_seconds_bucket{etcd_cluster="few",operation="put",le="0.5",job="any",instance="x"}', values: '0+5.6x200' }
      - { series: 'etcd_probe_cluster_duration_seconds_count{etcd_cluster="few",operation="put",job="any",instance="y"}', values: '0+6x400' }
      - { series: 'etcd_probe_cluster_duration_seconds_bucket{etcd_cluster="few",operation="put",le="0.5",job="any",instance="y"}', values: '0+5.6x200' }
      - { series: 'etcd_probe_cluster_duration_seconds_count{etcd_cluster="too few",operation="put",job="any",instance="x"}', values: '0+2x400' }
      - { series: 'etcd_probe_cluster_duration_seconds_bucket{etcd_cluster="too few",operation="put",le="0.5",job="any",instance="x"}', values: '0+1.8x200' }
      - { series: 'etcd_probe_cluster_duration_seconds_count{etcd_cluster="too few",operation="put",job="any",instance="y"}', values: '0+2x400' }
      - { series: 'etcd_probe_cluster_duration_seconds_bucket{etcd_cluster="too few",operation="put",le="0.5",job="any",instance="y"}', values: '0+1.8x200' }
    promql_expr_test:
      - expr: 'count by (etcd_cluster) (ALERTS{alertname="EtcdWriteLatencyBudgetBurn",alertstate="firing",severity="critical"}) > bool 0'
        eval_time: 1h48m
        exp_samples:
          - { labels: '{etcd_cluster="hour"}', value: 1 }
          - { labels: '{etcd_cluster="minutes"}', value: 1 }
          - { labels: '{etcd_cluster="few"}', value: 1 }
  - name: 'EtcdWriteLatencyBudgetBurn: critical after two minutes'
    interval: 1m
    input_series:
      - { series: 'etcd_probe_cluster_duration_seconds_count{etcd_cluster="sudden",operation="put",job="any",instance="x"}', values: '0+50x400' }
      - { series: 'etcd_probe_cluster_duration_seconds_bucket{etcd_cluster="sudden",operation="put",le="0.5",job="any",instance="x"}', values: '0+50x100 5025+25x99' }
      - { series: 'etcd_probe_cluster_duration_seconds_count{etcd_cluster="sudden",operation="put",job="any",instance="y"}', values: '0+50x400' }
      - { series: 'etcd_probe_cluster_duration_seconds_bucket{etcd_cluster="sudden",operation="put",le="0.5",job="any",instance="y"}', values: '0+50x100 5025+25x99' }
    promql_expr_test:
      - expr: 'count by (etcd_cluster) (ALERTS{alertname="EtcdWriteLatencyBudgetBurn",alertstate="firing",severity="critical"}) > bool 0'
        eval_time: 1h43m45s
      - expr: 'count by (etcd_cluster) (ALERTS{alertname="EtcdWriteLatencyBudgetBurn",alertstate="firing",severity="critical"}) > bool 0'
        eval_time: 1h45m
        exp_samples:
          - { labels: '{etcd_cluster="sudden"}', value: 1 }
  - name: 'EtcdWriteLatencyBudgetBurn: warning above 0.6% over both 6h and 30m, after 15 minutes'
    interval: 1m
    input_series:
      - { series: 'etcd_probe_cluster_duration_seconds_count{etcd_cluster="hours",operation="put",job="any",instance="x"}', values: '0+50x400' }
      - { series: 'etcd_probe_cluster_duration_seconds_bucket{etcd_cluster="hours",operation="put",le="0.5",job="any",instance="x"}', values: '0+49.75x90 4526.75+49.25x199' }
      - { series: 'etcd_probe_cluster_duration_seconds_count{etcd_cluster="hours",operation="put",job="any",instance="y"}', values: '0+50x400' }
      - { series: 'etcd_probe_cluster_duration_seconds_bucket{etcd_cluster="hours",operation="put",le="0.5",job="any",instance="y"}', values: '0+49.75x90 4526.75+49.25x199' }
      - { series: 'etcd_probe_cluster_duration_seconds_count{etcd_cluster="less in hours",operation="put",job="any",instance="x"}', values: '0+50x400' }
      - { series: 'etcd_probe_cluster_duration_seconds_bucket{etcd_cluster="less in hours",operation="put",le="0.5",job="any",instance="x"}', values: '0+49.85x90 4536.1+49.6x199' }
      - { series: 'etcd_probe_cluster_duration_seconds_count{etcd_cluster="less in hours",operation="put",job="any",instance="y"}', values: '0+50x400' }
      - { series: 'etcd_probe_cluster_duration_seconds_bucket{etcd_cluster="less in hours",operation="put",le="0.5",job="any",instance="y"}', values: '0+49.85x90 4536.1+49.6x199' }
      - { series: 'etcd_probe_cluster_duration_seconds_count{etcd_cluster="minutes",operation="put",job="any",instance="x"}', values: '0+50x400' }
      - { series: 'etcd_probe_cluster_duration_seconds_bucket{etcd_cluster="minutes",operation="put",le="0.5",job="any",instance="x"}', values: '0+49x90 4459.65+49.65x199' }
      - { series: 'etcd_probe_cluster_duration_seconds_count{etcd_cluster="minutes",operation="put",job="any",instance="y"}', values: '0+50x400' }
      - { series: 'etcd_probe_cluster_duration_seconds_bucket{etcd_cluster="minutes",operation="put",le="0.5",job="any",instance="y"}', values: '0+49x90 4459.65+49.65x199' }
      - { series: 'etcd_probe_cluster_duration_seconds_count{etcd_cluster="less in minutes",operation="put",job="any",instance="x"}', values: '0+50x400' }
      - { series: 'etcd_probe_cluster_duration_seconds_bucket{etcd_cluster="less in minutes",operation="put",le="0.5",job="any",instance="x"}', values: '0+49x90 4459.75+49.75x199' }
      - { series: 'etcd_probe_cluster_duration_seconds_count{etcd_cluster="less in minutes",operation="put",job="any",instance="y"}', values: '0+50x400' }
      - { series: 'etcd_probe_cluster_duration_seconds_bucket{etcd_cluster="less in minutes",operation="put",le="0.5",job="any",instance="y"}', values: '0+49x90 4459.75+49.75x199' }
      - { series: 'etcd_probe_cluster_duration_seconds_count{etcd_cluster="few",operation="put",job="any",instance="x"}', values: '0+6x400' }
      - { series: 'etcd_probe_cluster_duration_seconds_bucket{etcd_cluster="few",operation="put",le="0.5",job="any",instance="x"}', values: '0+5.9x300' }
      - { series: 'etcd_probe_cluster_duration_seconds_count{etcd_cluster="few",operation="put",job="any",instance="y"}', values: '0+6x400' }
      - { series: 'etcd_probe_cluster_duration_seconds_bucket{etcd_cluster="few",operation="put",le="0.5",job="any",instance="y"}', values: '0+5.9x300' }
      - { series: 'etcd_probe_cluster_duration_seconds_count{etcd_cluster="too few",operation="put",job="any",instance="x"}', values: '0+1x400' }
      - { series: 'etcd_probe_cluster_duration_seconds_bucket{etcd_cluster="too few",operation="put",le="0.5",job="any",instance="x"}', values: '0+0.95x300' }
      - { series: 'etcd_probe_cluster_duration_seconds_count{etcd_cluster="too few",operation="put",job="any",instance="y"}', values: '0+1x400' }
      - { series: 'etcd_probe_cluster_duration_seconds_bucket{etcd_cluster="too few",operation="put",le="0.5",job="any",instance="y"}', values: '0+0.95x300' }
    promql_expr_test:
      - expr: 'count by (etcd_cluster) (ALERTS{alertname="EtcdWriteLatencyBudgetBurn",alertstate="firing",severity="warning"}) > bool 0'
        eval_time: 1h52m
        exp_samples:
          - { labels: '{etcd_cluster="less in minutes"}', value: 1 }
          - { labels: '{etcd_cluster="minutes"}', value: 1 }
          - { labels: '{etcd_cluster="few"}', value: 1 }
      - expr: 'count by (etcd_cluster) (ALERTS{alertname="EtcdWriteLatencyBudgetBurn",alertstate="firing",severity="warning"}) > bool 0'
        eval_time: 2h5m
        exp_samples:
          - { labels: '{etcd_cluster="hours"}', value: 1 }
          - { labels: '{etcd_cluster="minutes"}', value: 1 }
          - { labels: '{etcd_cluster="few"}', value: 1 }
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
  - name: 'EtcdFrequentLeaderChanges: uses the highest count that any exporter reports'
    interval: 15s
    input_series:
      - { series: 'etcd_probe_cluster_leader_changes_total{etcd_cluster="prod",job="any",instance="x:10379"}', values: '0x8 4x200' }
      - { series: 'etcd_probe_cluster_leader_changes_total{etcd_cluster="prod",job="any",instance="y:10379"}', values: '0x200' }
    promql_expr_test:
      - expr: 'count by (etcd_cluster) (ALERTS{alertname="EtcdFrequentLeaderChanges",alertstate="firing"}) > bool 0'
        eval_time: 7m
      - expr: 'count by (etcd_cluster) (ALERTS{alertname="EtcdFrequentLeaderChanges",alertstate="firing"}) > bool 0'
        eval_time: 7m30s
        exp_samples:
          - { labels: '{etcd_cluster="prod"}', value: 1 }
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
  - name: 'EtcdLearnerLagging: learner status is matched by exporter and endpoint'
    interval: 15s
    input_series:
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="any",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="other",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="any",instance="y:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="other",etcd_endpoint="127.0.0.1:2379",job="any",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="b:2379",job="any",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_member_raft_applied_index{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="any",instance="x:10379"}', values: '10x400' }
      - { series: 'etcd_probe_member_is_learner{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="any",instance="x:10379"}', values: '0x400' }
      - { series: 'etcd_probe_member_raft_applied_index{etcd_cluster="prod",etcd_endpoint="lead:2379",job="any",instance="x:10379"}', values: '100000x400' }
      - { series: 'etcd_probe_member_is_learner{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="other",instance="x:10379"}', values: '1x400' }
      - { series: 'etcd_probe_member_is_learner{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="any",instance="y:10379"}', values: '1x400' }
      - { series: 'etcd_probe_member_is_learner{etcd_cluster="other",etcd_endpoint="127.0.0.1:2379",job="any",instance="x:10379"}', values: '1x400' }
      - { series: 'etcd_probe_member_is_learner{etcd_cluster="prod",etcd_endpoint="b:2379",job="any",instance="x:10379"}', values: '1x400' }
    promql_expr_test:
      - expr: 'count by (etcd_cluster, etcd_endpoint, node) (ALERTS{alertname="EtcdLearnerLagging",alertstate="firing"}) > bool 0'
        eval_time: 40m
  - name: 'EtcdLearnerLagging: learner status 45 minutes ago is matched by exporter and endpoint'
    interval: 15s
    input_series:
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="any",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="other",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="any",instance="y:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="other",etcd_endpoint="127.0.0.1:2379",job="any",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="b:2379",job="any",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_member_is_learner{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="any",instance="x:10379"}', values: '0x199 1x120' }
      - { series: 'etcd_probe_member_is_learner{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="other",instance="x:10379"}', values: '1x199 0x120' }
      - { series: 'etcd_probe_member_is_learner{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="any",instance="y:10379"}', values: '1x199 0x120' }
      - { series: 'etcd_probe_member_is_learner{etcd_cluster="other",etcd_endpoint="127.0.0.1:2379",job="any",instance="x:10379"}', values: '1x199 0x120' }
      - { series: 'etcd_probe_member_is_learner{etcd_cluster="prod",etcd_endpoint="b:2379",job="any",instance="x:10379"}', values: '1x199 0x120' }
    promql_expr_test:
      - expr: 'count by (etcd_cluster, etcd_endpoint, node) (ALERTS{alertname="EtcdLearnerLagging",alertstate="firing"}) > bool 0'
        eval_time: 1h6m
  - name: 'EtcdLearnerLagging: fires for a member that has been a learner for an hour'
    interval: 15s
    input_series:
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="any",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="other",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="any",instance="y:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="other",etcd_endpoint="127.0.0.1:2379",job="any",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="b:2379",job="any",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_member_is_learner{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="any",instance="x:10379"}', values: '1x400' }
    promql_expr_test:
      - expr: 'count by (etcd_cluster, etcd_endpoint, node) (ALERTS{alertname="EtcdLearnerLagging",alertstate="firing"}) > bool 0'
        eval_time: 59m45s
      - expr: 'count by (etcd_cluster, etcd_endpoint, node) (ALERTS{alertname="EtcdLearnerLagging",alertstate="firing"}) > bool 0'
        eval_time: 1h
        exp_samples:
          - { labels: '{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",node="x"}', value: 1 }
  - name: 'EtcdVersionsDiffer: fires after an hour, only for the cluster with two versions'
    interval: 15s
    input_series:
      - { series: 'etcd_probe_member_info{etcd_cluster="prod",etcd_endpoint="a:2379",version="3.5.16",member_id="a",job="any",instance="x:10379"}', values: '1x400' }
      - { series: 'etcd_probe_member_info{etcd_cluster="prod",etcd_endpoint="b:2379",version="3.6.1",member_id="b",job="any",instance="x:10379"}', values: '1x400' }
      - { series: 'etcd_probe_member_info{etcd_cluster="prod",etcd_endpoint="d:2379",version="",member_id="d",job="any",instance="x:10379"}', values: '1x400' }
      - { series: 'etcd_probe_member_info{etcd_cluster="other",etcd_endpoint="a:2379",version="3.5.16",member_id="a",job="any",instance="x:10379"}', values: '1x400' }
      - { series: 'etcd_probe_member_info{etcd_cluster="other",etcd_endpoint="b:2379",version="3.5.16",member_id="b",job="any",instance="x:10379"}', values: '1x400' }
      - { series: 'etcd_probe_member_info{etcd_cluster="other",etcd_endpoint="d:2379",version="",member_id="d",job="any",instance="x:10379"}', values: '1x400' }
    promql_expr_test:
      - expr: 'count by (etcd_cluster) (ALERTS{alertname="EtcdVersionsDiffer",alertstate="firing"}) > bool 0'
        eval_time: 59m45s
      - expr: 'count by (etcd_cluster) (ALERTS{alertname="EtcdVersionsDiffer",alertstate="firing"}) > bool 0'
        eval_time: 1h
        exp_samples:
          - { labels: '{etcd_cluster="prod"}', value: 1 }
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
  - name: 'EtcdDatabaseFillingUp: warning when both the 1h and 15m growth rates leave less than four hours'
    interval: 1m
    input_series:
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="soon:2379",job="any",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="later:2379",job="any",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="slower:2379",job="any",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="faster:2379",job="any",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_member_db_size_bytes{etcd_cluster="prod",etcd_endpoint="soon:2379",job="any",instance="x:10379"}', values: '333333333+5555556x120' }
      - { series: 'etcd_probe_member_db_quota_bytes{etcd_cluster="prod",etcd_endpoint="soon:2379",job="any",instance="x:10379"}', values: '2000000000x200' }
      - { series: 'etcd_probe_member_db_size_bytes{etcd_cluster="prod",etcd_endpoint="later:2379",job="any",instance="x:10379"}', values: '600000000+3333333x120' }
      - { series: 'etcd_probe_member_db_quota_bytes{etcd_cluster="prod",etcd_endpoint="later:2379",job="any",instance="x:10379"}', values: '2000000000x200' }
      - { series: 'etcd_probe_member_db_size_bytes{etcd_cluster="prod",etcd_endpoint="slower:2379",job="any",instance="x:10379"}', values: '-533333333+16666667x85 886666667+3333333x34' }
      - { series: 'etcd_probe_member_db_quota_bytes{etcd_cluster="prod",etcd_endpoint="slower:2379",job="any",instance="x:10379"}', values: '2000000000x200' }
      - { series: 'etcd_probe_member_db_size_bytes{etcd_cluster="prod",etcd_endpoint="faster:2379",job="any",instance="x:10379"}', values: '630952381+1388889x60 719047619+4761905x59' }
      - { series: 'etcd_probe_member_db_quota_bytes{etcd_cluster="prod",etcd_endpoint="faster:2379",job="any",instance="x:10379"}', values: '2000000000x200' }
    promql_expr_test:
      - expr: 'count by (etcd_cluster, etcd_endpoint, node) (ALERTS{alertname="EtcdDatabaseFillingUp",alertstate="firing",severity="warning"}) > bool 0'
        eval_time: 1h49m
        exp_samples:
          - { labels: '{etcd_cluster="prod",etcd_endpoint="soon:2379",node="soon"}', value: 1 }
  - name: 'EtcdDatabaseFillingUp: both growth rates are matched by exporter and endpoint'
    interval: 1m
    input_series:
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="any",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="other",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="any",instance="y:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="other",etcd_endpoint="127.0.0.1:2379",job="any",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="b:2379",job="any",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_member_db_size_bytes{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="any",instance="x:10379"}', values: '-333333333+16666667x80 1000000000+0x39' }
      - { series: 'etcd_probe_member_db_quota_bytes{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="any",instance="x:10379"}', values: '2000000000x200' }
      - { series: 'etcd_probe_member_db_size_bytes{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="other",instance="x:10379"}', values: '2000000000-16666667x80 675000000+8333333x39' }
      - { series: 'etcd_probe_member_db_quota_bytes{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="other",instance="x:10379"}', values: '2000000000x200' }
      - { series: 'etcd_probe_member_db_size_bytes{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="any",instance="y:10379"}', values: '2000000000-16666667x80 675000000+8333333x39' }
      - { series: 'etcd_probe_member_db_quota_bytes{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="any",instance="y:10379"}', values: '2000000000x200' }
      - { series: 'etcd_probe_member_db_size_bytes{etcd_cluster="other",etcd_endpoint="127.0.0.1:2379",job="any",instance="x:10379"}', values: '2000000000-16666667x80 675000000+8333333x39' }
      - { series: 'etcd_probe_member_db_quota_bytes{etcd_cluster="other",etcd_endpoint="127.0.0.1:2379",job="any",instance="x:10379"}', values: '2000000000x200' }
      - { series: 'etcd_probe_member_db_size_bytes{etcd_cluster="prod",etcd_endpoint="b:2379",job="any",instance="x:10379"}', values: '2000000000-16666667x80 675000000+8333333x39' }
      - { series: 'etcd_probe_member_db_quota_bytes{etcd_cluster="prod",etcd_endpoint="b:2379",job="any",instance="x:10379"}', values: '2000000000x200' }
    promql_expr_test:
      - expr: 'count by (etcd_cluster, etcd_endpoint, node) (ALERTS{alertname="EtcdDatabaseFillingUp",alertstate="firing",severity="warning"}) > bool 0'
        eval_time: 1h48m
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
  - name: 'EtcdWalFsyncSlow (warning): fires for a p99 above the threshold and not below it'
    interval: 15s
    input_series:
      - { series: 'etcd_disk_wal_fsync_duration_seconds_bucket{instance="above:1",job="etcd",le="0.016"}', values: '0+92x400' }
      - { series: 'etcd_disk_wal_fsync_duration_seconds_bucket{instance="above:1",job="etcd",le="0.032"}', values: '0+100x400' }
      - { series: 'etcd_disk_wal_fsync_duration_seconds_bucket{instance="above:1",job="etcd",le="+Inf"}', values: '0+100x400' }
      - { series: 'etcd_disk_wal_fsync_duration_seconds_bucket{instance="below:1",job="etcd",le="0.016"}', values: '0+98.6667x400' }
      - { series: 'etcd_disk_wal_fsync_duration_seconds_bucket{instance="below:1",job="etcd",le="0.032"}', values: '0+100x400' }
      - { series: 'etcd_disk_wal_fsync_duration_seconds_bucket{instance="below:1",job="etcd",le="+Inf"}', values: '0+100x400' }
    promql_expr_test:
      - expr: 'count by (instance) (ALERTS{alertname="EtcdWalFsyncSlow",alertstate="firing",severity="warning"}) > bool 0'
        eval_time: 10m
      - expr: 'count by (instance) (ALERTS{alertname="EtcdWalFsyncSlow",alertstate="firing",severity="warning"}) > bool 0'
        eval_time: 10m15s
        exp_samples:
          - { labels: '{instance="above:1"}', value: 1 }
  - name: 'EtcdWalFsyncSlow (critical): fires for a p99 above the threshold and not below it'
    interval: 15s
    input_series:
      - { series: 'etcd_disk_wal_fsync_duration_seconds_bucket{instance="above:1",job="etcd",le="0.512"}', values: '0+98.7925x400' }
      - { series: 'etcd_disk_wal_fsync_duration_seconds_bucket{instance="above:1",job="etcd",le="1.024"}', values: '0+100x400' }
      - { series: 'etcd_disk_wal_fsync_duration_seconds_bucket{instance="above:1",job="etcd",le="+Inf"}', values: '0+100x400' }
      - { series: 'etcd_disk_wal_fsync_duration_seconds_bucket{instance="below:1",job="etcd",le="0.256"}', values: '0+97.7143x400' }
      - { series: 'etcd_disk_wal_fsync_duration_seconds_bucket{instance="below:1",job="etcd",le="0.512"}', values: '0+100x400' }
      - { series: 'etcd_disk_wal_fsync_duration_seconds_bucket{instance="below:1",job="etcd",le="+Inf"}', values: '0+100x400' }
    promql_expr_test:
      - expr: 'count by (instance) (ALERTS{alertname="EtcdWalFsyncSlow",alertstate="firing",severity="critical"}) > bool 0'
        eval_time: 2m
      - expr: 'count by (instance) (ALERTS{alertname="EtcdWalFsyncSlow",alertstate="firing",severity="critical"}) > bool 0'
        eval_time: 2m15s
        exp_samples:
          - { labels: '{instance="above:1"}', value: 1 }
  - name: 'EtcdBackendCommitSlow (warning): fires for a p99 above the threshold and not below it'
    interval: 15s
    input_series:
      - { series: 'etcd_disk_backend_commit_duration_seconds_bucket{instance="above:1",job="etcd",le="0.016"}', values: '0+92x400' }
      - { series: 'etcd_disk_backend_commit_duration_seconds_bucket{instance="above:1",job="etcd",le="0.032"}', values: '0+100x400' }
      - { series: 'etcd_disk_backend_commit_duration_seconds_bucket{instance="above:1",job="etcd",le="+Inf"}', values: '0+100x400' }
      - { series: 'etcd_disk_backend_commit_duration_seconds_bucket{instance="below:1",job="etcd",le="0.016"}', values: '0+98.6667x400' }
      - { series: 'etcd_disk_backend_commit_duration_seconds_bucket{instance="below:1",job="etcd",le="0.032"}', values: '0+100x400' }
      - { series: 'etcd_disk_backend_commit_duration_seconds_bucket{instance="below:1",job="etcd",le="+Inf"}', values: '0+100x400' }
    promql_expr_test:
      - expr: 'count by (instance) (ALERTS{alertname="EtcdBackendCommitSlow",alertstate="firing",severity="warning"}) > bool 0'
        eval_time: 10m
      - expr: 'count by (instance) (ALERTS{alertname="EtcdBackendCommitSlow",alertstate="firing",severity="warning"}) > bool 0'
        eval_time: 10m15s
        exp_samples:
          - { labels: '{instance="above:1"}', value: 1 }
  - name: 'EtcdBackendCommitSlow (critical): fires for a p99 above the threshold and not below it'
    interval: 15s
    input_series:
      - { series: 'etcd_disk_backend_commit_duration_seconds_bucket{instance="above:1",job="etcd",le="0.256"}', values: '0+98.7925x400' }
      - { series: 'etcd_disk_backend_commit_duration_seconds_bucket{instance="above:1",job="etcd",le="0.512"}', values: '0+100x400' }
      - { series: 'etcd_disk_backend_commit_duration_seconds_bucket{instance="above:1",job="etcd",le="+Inf"}', values: '0+100x400' }
      - { series: 'etcd_disk_backend_commit_duration_seconds_bucket{instance="below:1",job="etcd",le="0.128"}', values: '0+97.7143x400' }
      - { series: 'etcd_disk_backend_commit_duration_seconds_bucket{instance="below:1",job="etcd",le="0.256"}', values: '0+100x400' }
      - { series: 'etcd_disk_backend_commit_duration_seconds_bucket{instance="below:1",job="etcd",le="+Inf"}', values: '0+100x400' }
    promql_expr_test:
      - expr: 'count by (instance) (ALERTS{alertname="EtcdBackendCommitSlow",alertstate="firing",severity="critical"}) > bool 0'
        eval_time: 2m
      - expr: 'count by (instance) (ALERTS{alertname="EtcdBackendCommitSlow",alertstate="firing",severity="critical"}) > bool 0'
        eval_time: 2m15s
        exp_samples:
          - { labels: '{instance="above:1"}', value: 1 }
  - name: 'EtcdPeerNetworkSlow (warning): fires for a p99 above the threshold and not below it'
    interval: 15s
    input_series:
      - { series: 'etcd_network_peer_round_trip_time_seconds_bucket{instance="above:1",job="etcd",le="0.1024"}', values: '0+95.871x400' }
      - { series: 'etcd_network_peer_round_trip_time_seconds_bucket{instance="above:1",job="etcd",le="0.2048"}', values: '0+100x400' }
      - { series: 'etcd_network_peer_round_trip_time_seconds_bucket{instance="above:1",job="etcd",le="+Inf"}', values: '0+100x400' }
      - { series: 'etcd_network_peer_round_trip_time_seconds_bucket{instance="below:1",job="etcd",le="0.1024"}', values: '0+98.7925x400' }
      - { series: 'etcd_network_peer_round_trip_time_seconds_bucket{instance="below:1",job="etcd",le="0.2048"}', values: '0+100x400' }
      - { series: 'etcd_network_peer_round_trip_time_seconds_bucket{instance="below:1",job="etcd",le="+Inf"}', values: '0+100x400' }
    promql_expr_test:
      - expr: 'count by (instance) (ALERTS{alertname="EtcdPeerNetworkSlow",alertstate="firing",severity="warning"}) > bool 0'
        eval_time: 10m
      - expr: 'count by (instance) (ALERTS{alertname="EtcdPeerNetworkSlow",alertstate="firing",severity="warning"}) > bool 0'
        eval_time: 10m15s
        exp_samples:
          - { labels: '{instance="above:1"}', value: 1 }
  - name: 'EtcdHeartbeatsLate: fires after five minutes for more than three late heartbeats in 15m'
    interval: 15s
    input_series:
      - { series: 'etcd_server_heartbeat_send_failures_total{instance="four:1",job="etcd"}', values: '0x8 4x100' }
      - { series: 'etcd_server_heartbeat_send_failures_total{instance="two:1",job="etcd"}', values: '0x8 2x100' }
    promql_expr_test:
      - expr: 'count by (instance) (ALERTS{alertname="EtcdHeartbeatsLate",alertstate="firing"}) > bool 0'
        eval_time: 7m
      - expr: 'count by (instance) (ALERTS{alertname="EtcdHeartbeatsLate",alertstate="firing"}) > bool 0'
        eval_time: 7m30s
        exp_samples:
          - { labels: '{instance="four:1"}', value: 1 }
  - name: 'EtcdWatchersSlow: fires after 15 minutes for one slow watcher or more than 10000 pending events'
    interval: 15s
    input_series:
      - { series: 'etcd_debugging_mvcc_slow_watcher_total{instance="slow:1",job="etcd"}', values: '1x400' }
      - { series: 'etcd_debugging_mvcc_pending_events_total{instance="many:1",job="etcd"}', values: '12000x400' }
      - { series: 'etcd_debugging_mvcc_pending_events_total{instance="few:1",job="etcd"}', values: '8000x400' }
    promql_expr_test:
      - expr: 'count by (instance) (ALERTS{alertname="EtcdWatchersSlow",alertstate="firing"}) > bool 0'
        eval_time: 14m45s
      - expr: 'count by (instance) (ALERTS{alertname="EtcdWatchersSlow",alertstate="firing"}) > bool 0'
        eval_time: 15m
        exp_samples:
          - { labels: '{instance="slow:1"}', value: 1 }
          - { labels: '{instance="many:1"}', value: 1 }
  - name: 'EtcdDatabaseQuotaLow, EtcdDatabaseFillingUp: each member is compared with its own quota when all are scraped through one exporter'
    interval: 15s
    input_series:
      - { series: 'etcd_mvcc_db_total_size_in_bytes{instance="x:10379",job="etcd",etcd_member="m1"}', values: '1.8e+09x400' }
      - { series: 'etcd_server_quota_backend_bytes{instance="x:10379",job="etcd",etcd_member="m1"}', values: '2e+09x400' }
      - { series: 'etcd_mvcc_db_total_size_in_bytes{instance="x:10379",job="etcd",etcd_member="m2"}', values: '1.4e+09x400' }
      - { series: 'etcd_server_quota_backend_bytes{instance="x:10379",job="etcd",etcd_member="m2"}', values: '2e+09x400' }
      - { series: 'etcd_mvcc_db_total_size_in_bytes{instance="x:10379",job="etcd",etcd_member="m3"}', values: '1.94e+09x400' }
      - { series: 'etcd_server_quota_backend_bytes{instance="x:10379",job="etcd",etcd_member="m3"}', values: '2e+09x400' }
      - { series: 'etcd_mvcc_db_total_size_in_bytes{instance="y:10379",job="etcd",etcd_member="m1"}', values: '1.4e+09x400' }
      - { series: 'etcd_server_quota_backend_bytes{instance="y:10379",job="etcd",etcd_member="m1"}', values: '2e+09x400' }
      - { series: 'etcd_mvcc_db_total_size_in_bytes{instance="x:10379",job="more",etcd_member="m1"}', values: '1.4e+09x400' }
      - { series: 'etcd_server_quota_backend_bytes{instance="x:10379",job="more",etcd_member="m1"}', values: '2e+09x400' }
    promql_expr_test:
      - expr: 'count by (instance, etcd_member) (ALERTS{alertname="EtcdDatabaseQuotaLow",alertstate="firing"}) > bool 0'
        eval_time: 9m45s
      - expr: 'count by (instance, etcd_member) (ALERTS{alertname="EtcdDatabaseQuotaLow",alertstate="firing"}) > bool 0'
        eval_time: 10m
        exp_samples:
          - { labels: '{instance="x:10379",etcd_member="m1"}', value: 1 }
          - { labels: '{instance="x:10379",etcd_member="m3"}', value: 1 }
      - expr: 'count by (instance, etcd_member) (ALERTS{alertname="EtcdDatabaseFillingUp",alertstate="firing"}) > bool 0'
        eval_time: 45s
      - expr: 'count by (instance, etcd_member) (ALERTS{alertname="EtcdDatabaseFillingUp",alertstate="firing",severity="critical"}) > bool 0'
        eval_time: 1m
        exp_samples:
          - { labels: '{instance="x:10379",etcd_member="m3"}', value: 1 }
  - name: 'EtcdDatabaseFillingUp: uses the 1h and 15m growth rates from etcd''s own metrics'
    interval: 1m
    input_series:
      - { series: 'etcd_mvcc_db_total_size_in_bytes{instance="x:10379",job="etcd",etcd_member="soon"}', values: '333333333+5555556x120' }
      - { series: 'etcd_server_quota_backend_bytes{instance="x:10379",job="etcd",etcd_member="soon"}', values: '2000000000x200' }
      - { series: 'etcd_mvcc_db_total_size_in_bytes{instance="x:10379",job="etcd",etcd_member="later"}', values: '600000000+3333333x120' }
      - { series: 'etcd_server_quota_backend_bytes{instance="x:10379",job="etcd",etcd_member="later"}', values: '2000000000x200' }
      - { series: 'etcd_mvcc_db_total_size_in_bytes{instance="x:10379",job="etcd",etcd_member="slower"}', values: '-533333333+16666667x85 886666667+3333333x34' }
      - { series: 'etcd_server_quota_backend_bytes{instance="x:10379",job="etcd",etcd_member="slower"}', values: '2000000000x200' }
      - { series: 'etcd_mvcc_db_total_size_in_bytes{instance="x:10379",job="etcd",etcd_member="faster"}', values: '630952381+1388889x60 719047619+4761905x59' }
      - { series: 'etcd_server_quota_backend_bytes{instance="x:10379",job="etcd",etcd_member="faster"}', values: '2000000000x200' }
      - { series: 'etcd_mvcc_db_total_size_in_bytes{instance="y:10379",job="etcd",etcd_member="soon"}', values: '600000000+3333333x120' }
      - { series: 'etcd_server_quota_backend_bytes{instance="y:10379",job="etcd",etcd_member="soon"}', values: '3000000000x200' }
      - { series: 'etcd_mvcc_db_total_size_in_bytes{instance="x:10379",job="more",etcd_member="soon"}', values: '600000000+3333333x120' }
      - { series: 'etcd_server_quota_backend_bytes{instance="x:10379",job="more",etcd_member="soon"}', values: '3000000000x200' }
    promql_expr_test:
      - expr: 'count by (instance, etcd_member) (ALERTS{alertname="EtcdDatabaseFillingUp",alertstate="firing",severity="warning"}) > bool 0'
        eval_time: 1h49m
        exp_samples:
          - { labels: '{instance="x:10379",etcd_member="soon"}', value: 1 }
  - name: 'EtcdDatabaseFillingUp: the warning from etcd''s own metrics fires after 15 minutes'
    interval: 15s
    input_series:
      - { series: 'etcd_mvcc_db_total_size_in_bytes{instance="a:2379",job="etcd"}', values: '1000000000+2083333x200' }
      - { series: 'etcd_server_quota_backend_bytes{instance="a:2379",job="etcd"}', values: '2000000000x200' }
    promql_expr_test:
      - expr: 'count by (instance) (ALERTS{alertname="EtcdDatabaseFillingUp",alertstate="firing",severity="warning"}) > bool 0'
        eval_time: 15m
      - expr: 'count by (instance) (ALERTS{alertname="EtcdDatabaseFillingUp",alertstate="firing",severity="warning"}) > bool 0'
        eval_time: 15m15s
        exp_samples:
          - { labels: '{instance="a:2379"}', value: 1 }
  - name: 'EtcdDatabaseFillingUp: fires only once when the exporter also reports the endpoint''s quota'
    interval: 15s
    input_series:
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
  - name: 'EtcdDatabaseFragmented: fires after an hour when less than 25% of a file over 100 MB is in use'
    interval: 15s
    input_series:
      - { series: 'etcd_mvcc_db_total_size_in_bytes{instance="sparse:1",job="etcd"}', values: '120000000x400' }
      - { series: 'etcd_mvcc_db_total_size_in_use_in_bytes{instance="sparse:1",job="etcd"}', values: '24000000x400' }
      - { series: 'etcd_mvcc_db_total_size_in_bytes{instance="small:1",job="etcd"}', values: '80000000x400' }
      - { series: 'etcd_mvcc_db_total_size_in_use_in_bytes{instance="small:1",job="etcd"}', values: '16000000x400' }
      - { series: 'etcd_mvcc_db_total_size_in_bytes{instance="dense:1",job="etcd"}', values: '120000000x400' }
      - { series: 'etcd_mvcc_db_total_size_in_use_in_bytes{instance="dense:1",job="etcd"}', values: '36000000x400' }
    promql_expr_test:
      - expr: 'count by (instance) (ALERTS{alertname="EtcdDatabaseFragmented",alertstate="firing"}) > bool 0'
        eval_time: 59m45s
      - expr: 'count by (instance) (ALERTS{alertname="EtcdDatabaseFragmented",alertstate="firing"}) > bool 0'
        eval_time: 1h
        exp_samples:
          - { labels: '{instance="sparse:1"}', value: 1 }
  - name: 'EtcdDiskStalled: fires when fsyncs stop while the same cluster, by any cluster label, commits at least one proposal'
    interval: 15s
    input_series:
      - { series: 'etcd_disk_wal_fsync_duration_seconds_count{instance="cluster-hung:1",job="etcd",cluster="one"}', values: '7x400' }
      - { series: 'etcd_server_proposals_committed_total{instance="cluster-hung:1",job="etcd",cluster="one"}', values: '7x400' }
      - { series: 'etcd_server_has_leader{instance="cluster-hung:1",job="etcd",cluster="one"}', values: '1x400' }
      - { series: 'etcd_disk_wal_fsync_duration_seconds_count{instance="cluster-fine:1",job="etcd",cluster="one"}', values: '0+1x400' }
      - { series: 'etcd_server_proposals_committed_total{instance="cluster-fine:1",job="etcd",cluster="one"}', values: '0+.12x400' }
      - { series: 'etcd_server_has_leader{instance="cluster-fine:1",job="etcd",cluster="one"}', values: '1x400' }
      - { series: 'etcd_disk_wal_fsync_duration_seconds_count{instance="cluster-first:1",job="etcd",cluster="idle"}', values: '7x400' }
      - { series: 'etcd_server_proposals_committed_total{instance="cluster-first:1",job="etcd",cluster="idle"}', values: '7x400' }
      - { series: 'etcd_server_has_leader{instance="cluster-first:1",job="etcd",cluster="idle"}', values: '1x400' }
      - { series: 'etcd_disk_wal_fsync_duration_seconds_count{instance="cluster-second:1",job="etcd",cluster="idle"}', values: '7x400' }
      - { series: 'etcd_server_proposals_committed_total{instance="cluster-second:1",job="etcd",cluster="idle"}', values: '7x400' }
      - { series: 'etcd_server_has_leader{instance="cluster-second:1",job="etcd",cluster="idle"}', values: '1x400' }
      - { series: 'etcd_disk_wal_fsync_duration_seconds_count{instance="etcd_cluster-hung:1",job="etcd",etcd_cluster="one"}', values: '7x400' }
      - { series: 'etcd_server_proposals_committed_total{instance="etcd_cluster-hung:1",job="etcd",etcd_cluster="one"}', values: '7x400' }
      - { series: 'etcd_server_has_leader{instance="etcd_cluster-hung:1",job="etcd",etcd_cluster="one"}', values: '1x400' }
      - { series: 'etcd_disk_wal_fsync_duration_seconds_count{instance="etcd_cluster-fine:1",job="etcd",etcd_cluster="one"}', values: '0+1x400' }
      - { series: 'etcd_server_proposals_committed_total{instance="etcd_cluster-fine:1",job="etcd",etcd_cluster="one"}', values: '0+.12x400' }
      - { series: 'etcd_server_has_leader{instance="etcd_cluster-fine:1",job="etcd",etcd_cluster="one"}', values: '1x400' }
      - { series: 'etcd_disk_wal_fsync_duration_seconds_count{instance="etcd_cluster-first:1",job="etcd",etcd_cluster="idle"}', values: '7x400' }
      - { series: 'etcd_server_proposals_committed_total{instance="etcd_cluster-first:1",job="etcd",etcd_cluster="idle"}', values: '7x400' }
      - { series: 'etcd_server_has_leader{instance="etcd_cluster-first:1",job="etcd",etcd_cluster="idle"}', values: '1x400' }
      - { series: 'etcd_disk_wal_fsync_duration_seconds_count{instance="etcd_cluster-second:1",job="etcd",etcd_cluster="idle"}', values: '7x400' }
      - { series: 'etcd_server_proposals_committed_total{instance="etcd_cluster-second:1",job="etcd",etcd_cluster="idle"}', values: '7x400' }
      - { series: 'etcd_server_has_leader{instance="etcd_cluster-second:1",job="etcd",etcd_cluster="idle"}', values: '1x400' }
      - { series: 'etcd_disk_wal_fsync_duration_seconds_count{instance="x:1",job="etcd",cluster="through",etcd_member="m1"}', values: '7x400' }
      - { series: 'etcd_server_proposals_committed_total{instance="x:1",job="etcd",cluster="through",etcd_member="m1"}', values: '7x400' }
      - { series: 'etcd_server_has_leader{instance="x:1",job="etcd",cluster="through",etcd_member="m1"}', values: '0x400' }
      - { series: 'etcd_disk_wal_fsync_duration_seconds_count{instance="x:1",job="etcd",cluster="through",etcd_member="m2"}', values: '0+1x400' }
      - { series: 'etcd_server_proposals_committed_total{instance="x:1",job="etcd",cluster="through",etcd_member="m2"}', values: '0+1x400' }
      - { series: 'etcd_server_has_leader{instance="x:1",job="etcd",cluster="through",etcd_member="m2"}', values: '1x400' }
      - { series: 'etcd_disk_wal_fsync_duration_seconds_count{instance="x:1",job="more",cluster="through",etcd_member="m1"}', values: '0+1x400' }
      - { series: 'etcd_server_proposals_committed_total{instance="x:1",job="more",cluster="through",etcd_member="m1"}', values: '0+1x400' }
      - { series: 'etcd_server_has_leader{instance="x:1",job="more",cluster="through",etcd_member="m1"}', values: '1x400' }
    promql_expr_test:
      - expr: 'count by (instance) (ALERTS{alertname="EtcdDiskStalled",alertstate="firing"}) > bool 0'
        eval_time: 30s
      - expr: 'count by (instance) (ALERTS{alertname="EtcdDiskStalled",alertstate="firing"}) > bool 0'
        eval_time: 45s
        exp_samples:
          - { labels: '{instance="cluster-hung:1"}', value: 1 }
          - { labels: '{instance="etcd_cluster-hung:1"}', value: 1 }
      - expr: 'count by (instance) (ALERTS{alertname="EtcdDiskStalled",alertstate="firing"}) > bool 0'
        eval_time: 5m
        exp_samples:
          - { labels: '{instance="cluster-hung:1"}', value: 1 }
          - { labels: '{instance="etcd_cluster-hung:1"}', value: 1 }
  - name: 'EtcdCertificateExpiring (critical): requires less than 24 hours and the lifetime fraction; a CA needs only the expiry time'
    interval: 1m
    input_series:
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="near:2379",job="any",instance="x:10379",source="configured"}', values: '1x250' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="far:2379",job="any",instance="x:10379",source="configured"}', values: '1x250' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="young:2379",job="any",instance="x:10379",source="configured"}', values: '1x250' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="ca:2379",job="any",instance="x:10379",source="configured"}', values: '1x250' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="later:2379",job="any",instance="x:10379",source="configured"}', values: '1x250' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="near:2379",job="any",instance="y:10379",source="configured"}', values: '1x250' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="near:2379",job="other",instance="x:10379",source="configured"}', values: '1x250' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="other",etcd_endpoint="near:2379",job="any",instance="x:10379",source="configured"}', values: '1x250' }
      - { series: 'etcd_probe_tls_peer_certificate_not_after_timestamp_seconds{etcd_cluster="prod",etcd_endpoint="near:2379",job="any",instance="x:10379",side="client"}', values: '_x120 93514x90' }
      - { series: 'etcd_probe_tls_peer_certificate_not_before_timestamp_seconds{etcd_cluster="prod",etcd_endpoint="near:2379",job="any",instance="x:10379",side="client"}', values: '_x120 -770486x90' }
      - { series: 'etcd_probe_tls_peer_chain_not_after_timestamp_seconds{etcd_cluster="prod",etcd_endpoint="near:2379",job="any",instance="x:10379",side="client"}', values: '_x120 93514x90' }
      - { series: 'etcd_probe_tls_peer_certificate_not_after_timestamp_seconds{etcd_cluster="prod",etcd_endpoint="far:2379",job="any",instance="x:10379",side="client"}', values: '_x120 115200x90' }
      - { series: 'etcd_probe_tls_peer_certificate_not_before_timestamp_seconds{etcd_cluster="prod",etcd_endpoint="far:2379",job="any",instance="x:10379",side="client"}', values: '_x120 -1234800x90' }
      - { series: 'etcd_probe_tls_peer_chain_not_after_timestamp_seconds{etcd_cluster="prod",etcd_endpoint="far:2379",job="any",instance="x:10379",side="client"}', values: '_x120 115200x90' }
      - { series: 'etcd_probe_tls_peer_certificate_not_after_timestamp_seconds{etcd_cluster="prod",etcd_endpoint="young:2379",job="any",instance="x:10379",side="client"}', values: '_x120 93514x90' }
      - { series: 'etcd_probe_tls_peer_certificate_not_before_timestamp_seconds{etcd_cluster="prod",etcd_endpoint="young:2379",job="any",instance="x:10379",side="client"}', values: '_x120 -625766x90' }
      - { series: 'etcd_probe_tls_peer_chain_not_after_timestamp_seconds{etcd_cluster="prod",etcd_endpoint="young:2379",job="any",instance="x:10379",side="client"}', values: '_x120 93514x90' }
      - { series: 'etcd_probe_tls_peer_certificate_not_after_timestamp_seconds{etcd_cluster="prod",etcd_endpoint="ca:2379",job="any",instance="x:10379",side="client"}', values: '_x120 4327200x90' }
      - { series: 'etcd_probe_tls_peer_certificate_not_before_timestamp_seconds{etcd_cluster="prod",etcd_endpoint="ca:2379",job="any",instance="x:10379",side="client"}', values: '_x120 -856800x90' }
      - { series: 'etcd_probe_tls_peer_chain_not_after_timestamp_seconds{etcd_cluster="prod",etcd_endpoint="ca:2379",job="any",instance="x:10379",side="client"}', values: '_x120 93514x90' }
      - { series: 'etcd_probe_tls_peer_certificate_not_after_timestamp_seconds{etcd_cluster="prod",etcd_endpoint="later:2379",job="any",instance="x:10379",side="client"}', values: '_x120 4327200x90' }
      - { series: 'etcd_probe_tls_peer_certificate_not_before_timestamp_seconds{etcd_cluster="prod",etcd_endpoint="later:2379",job="any",instance="x:10379",side="client"}', values: '_x120 -856800x90' }
      - { series: 'etcd_probe_tls_peer_chain_not_after_timestamp_seconds{etcd_cluster="prod",etcd_endpoint="later:2379",job="any",instance="x:10379",side="client"}', values: '_x120 115200x90' }
      - { series: 'etcd_probe_exporter_client_certificate_not_after_timestamp_seconds{etcd_cluster="near",job="any",instance="x:10379"}', values: '_x120 93514x90' }
      - { series: 'etcd_probe_exporter_client_certificate_not_before_timestamp_seconds{etcd_cluster="near",job="any",instance="x:10379"}', values: '_x120 -770486x90' }
      - { series: 'etcd_probe_exporter_client_certificate_not_after_timestamp_seconds{etcd_cluster="far",job="any",instance="x:10379"}', values: '_x120 115200x90' }
      - { series: 'etcd_probe_exporter_client_certificate_not_before_timestamp_seconds{etcd_cluster="far",job="any",instance="x:10379"}', values: '_x120 -1234800x90' }
      - { series: 'etcd_probe_exporter_client_certificate_not_after_timestamp_seconds{etcd_cluster="young",job="any",instance="x:10379"}', values: '_x120 93514x90' }
      - { series: 'etcd_probe_exporter_client_certificate_not_before_timestamp_seconds{etcd_cluster="young",job="any",instance="x:10379"}', values: '_x120 -625766x90' }
    promql_expr_test:
      - expr: 'count by (etcd_cluster, etcd_endpoint, side) (ALERTS{alertname="EtcdCertificateExpiring",alertstate="firing",severity="critical"}) > bool 0'
        eval_time: 2h4m45s
      - expr: 'count by (etcd_cluster, etcd_endpoint, side) (ALERTS{alertname="EtcdCertificateExpiring",alertstate="firing",severity="critical"}) > bool 0'
        eval_time: 2h5m
        exp_samples:
          - { labels: '{etcd_cluster="prod",etcd_endpoint="near:2379",side="client"}', value: 1 }
          - { labels: '{etcd_cluster="prod",etcd_endpoint="ca:2379",side="client"}', value: 1 }
          - { labels: '{etcd_cluster="near"}', value: 1 }
  - name: 'EtcdCertificateExpiring (warning): requires less than 720 hours and the lifetime fraction; a CA needs only the expiry time'
    interval: 1m
    input_series:
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="near:2379",job="any",instance="x:10379",source="configured"}', values: '1x250' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="far:2379",job="any",instance="x:10379",source="configured"}', values: '1x250' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="young:2379",job="any",instance="x:10379",source="configured"}', values: '1x250' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="ca:2379",job="any",instance="x:10379",source="configured"}', values: '1x250' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="later:2379",job="any",instance="x:10379",source="configured"}', values: '1x250' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="near:2379",job="any",instance="y:10379",source="configured"}', values: '1x250' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="near:2379",job="other",instance="x:10379",source="configured"}', values: '1x250' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="other",etcd_endpoint="near:2379",job="any",instance="x:10379",source="configured"}', values: '1x250' }
      - { series: 'etcd_probe_tls_peer_certificate_not_after_timestamp_seconds{etcd_cluster="prod",etcd_endpoint="near:2379",job="any",instance="x:10379",side="client"}', values: '_x120 2596608x90' }
      - { series: 'etcd_probe_tls_peer_certificate_not_before_timestamp_seconds{etcd_cluster="prod",etcd_endpoint="near:2379",job="any",instance="x:10379",side="client"}', values: '_x120 -5187176x90' }
      - { series: 'etcd_probe_tls_peer_chain_not_after_timestamp_seconds{etcd_cluster="prod",etcd_endpoint="near:2379",job="any",instance="x:10379",side="client"}', values: '_x120 2596608x90' }
      - { series: 'etcd_probe_tls_peer_certificate_not_after_timestamp_seconds{etcd_cluster="prod",etcd_endpoint="far:2379",job="any",instance="x:10379",side="client"}', values: '_x120 3247200x90' }
      - { series: 'etcd_probe_tls_peer_certificate_not_before_timestamp_seconds{etcd_cluster="prod",etcd_endpoint="far:2379",job="any",instance="x:10379",side="client"}', values: '_x120 -8914962x90' }
      - { series: 'etcd_probe_tls_peer_chain_not_after_timestamp_seconds{etcd_cluster="prod",etcd_endpoint="far:2379",job="any",instance="x:10379",side="client"}', values: '_x120 3247200x90' }
      - { series: 'etcd_probe_tls_peer_certificate_not_after_timestamp_seconds{etcd_cluster="prod",etcd_endpoint="young:2379",job="any",instance="x:10379",side="client"}', values: '_x120 2596608x90' }
      - { series: 'etcd_probe_tls_peer_certificate_not_before_timestamp_seconds{etcd_cluster="prod",etcd_endpoint="young:2379",job="any",instance="x:10379",side="client"}', values: '_x120 -3883392x90' }
      - { series: 'etcd_probe_tls_peer_chain_not_after_timestamp_seconds{etcd_cluster="prod",etcd_endpoint="young:2379",job="any",instance="x:10379",side="client"}', values: '_x120 2596608x90' }
      - { series: 'etcd_probe_tls_peer_certificate_not_after_timestamp_seconds{etcd_cluster="prod",etcd_endpoint="ca:2379",job="any",instance="x:10379",side="client"}', values: '_x120 129607200x90' }
      - { series: 'etcd_probe_tls_peer_certificate_not_before_timestamp_seconds{etcd_cluster="prod",etcd_endpoint="ca:2379",job="any",instance="x:10379",side="client"}', values: '_x120 -25912800x90' }
      - { series: 'etcd_probe_tls_peer_chain_not_after_timestamp_seconds{etcd_cluster="prod",etcd_endpoint="ca:2379",job="any",instance="x:10379",side="client"}', values: '_x120 2596608x90' }
      - { series: 'etcd_probe_tls_peer_certificate_not_after_timestamp_seconds{etcd_cluster="prod",etcd_endpoint="later:2379",job="any",instance="x:10379",side="client"}', values: '_x120 129607200x90' }
      - { series: 'etcd_probe_tls_peer_certificate_not_before_timestamp_seconds{etcd_cluster="prod",etcd_endpoint="later:2379",job="any",instance="x:10379",side="client"}', values: '_x120 -25912800x90' }
      - { series: 'etcd_probe_tls_peer_chain_not_after_timestamp_seconds{etcd_cluster="prod",etcd_endpoint="later:2379",job="any",instance="x:10379",side="client"}', values: '_x120 3247200x90' }
      - { series: 'etcd_probe_exporter_client_certificate_not_after_timestamp_seconds{etcd_cluster="near",job="any",instance="x:10379"}', values: '_x120 2596608x90' }
      - { series: 'etcd_probe_exporter_client_certificate_not_before_timestamp_seconds{etcd_cluster="near",job="any",instance="x:10379"}', values: '_x120 -5187176x90' }
      - { series: 'etcd_probe_exporter_client_certificate_not_after_timestamp_seconds{etcd_cluster="far",job="any",instance="x:10379"}', values: '_x120 3247200x90' }
      - { series: 'etcd_probe_exporter_client_certificate_not_before_timestamp_seconds{etcd_cluster="far",job="any",instance="x:10379"}', values: '_x120 -8914962x90' }
      - { series: 'etcd_probe_exporter_client_certificate_not_after_timestamp_seconds{etcd_cluster="young",job="any",instance="x:10379"}', values: '_x120 2596608x90' }
      - { series: 'etcd_probe_exporter_client_certificate_not_before_timestamp_seconds{etcd_cluster="young",job="any",instance="x:10379"}', values: '_x120 -3883392x90' }
    promql_expr_test:
      - expr: 'count by (etcd_cluster, etcd_endpoint, side) (ALERTS{alertname="EtcdCertificateExpiring",alertstate="firing",severity="warning"}) > bool 0'
        eval_time: 2h59m45s
      - expr: 'count by (etcd_cluster, etcd_endpoint, side) (ALERTS{alertname="EtcdCertificateExpiring",alertstate="firing",severity="warning"}) > bool 0'
        eval_time: 3h
        exp_samples:
          - { labels: '{etcd_cluster="prod",etcd_endpoint="near:2379",side="client"}', value: 1 }
          - { labels: '{etcd_cluster="prod",etcd_endpoint="ca:2379",side="client"}', value: 1 }
          - { labels: '{etcd_cluster="near"}', value: 1 }
  - name: 'EtcdProbeExporterDown: keeps firing while the target is listed'
    interval: 1m
    input_series:
      - { series: 'up{job="any",instance="down:10379"}', values: '1x60 0x200' }
      - { series: 'etcd_probe_exporter_build_info{job="any",instance="down:10379"}', values: '1x60 stale' }
      - { series: 'up{job="any",instance="fine:10379"}', values: '1x300' }
      - { series: 'etcd_probe_exporter_build_info{job="any",instance="fine:10379"}', values: '1x300' }
      - { series: 'up{job="any",instance="another:9100"}', values: '0x300' }
    promql_expr_test:
      - expr: 'count by (job, instance) (ALERTS{alertname="EtcdProbeExporterDown",alertstate="firing"}) > bool 0'
        eval_time: 1h5m
      - expr: 'count by (job, instance) (ALERTS{alertname="EtcdProbeExporterDown",alertstate="firing"}) > bool 0'
        eval_time: 4h
        exp_samples:
          - { labels: '{job="any",instance="down:10379"}', value: 1 }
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
  - name: 'EtcdProbeExporterDown: fires for a removed target regardless of other exporters and jobs on that host'
    interval: 1m
    input_series:
      - { series: 'etcd_probe_exporter_build_info{job="any",instance="gone:10379"}', values: '1x60 stale' }
      - { series: 'etcd_probe_exporter_build_info{job="any",instance="fine:10379"}', values: '1x300' }
      - { series: 'etcd_probe_exporter_build_info{job="other",instance="gone:10379"}', values: '1x300' }
      - { series: 'up{job="any",instance="fine:10379"}', values: '1x400' }
      - { series: 'up{job="other",instance="gone:10379"}', values: '1x400' }
      - { series: 'up{job="node",instance="fine:10379"}', values: '0x400' }
    promql_expr_test:
      - expr: 'count by (job, instance) (ALERTS{alertname="EtcdProbeExporterDown",alertstate="firing"}) > bool 0'
        eval_time: 1h10m
        exp_samples:
          - { labels: '{job="any",instance="gone:10379"}', value: 1 }
  - name: 'EtcdProbeStale: probe attempts are matched by exporter and endpoint'
    interval: 15s
    input_series:
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="any",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="other",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="any",instance="y:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="other",etcd_endpoint="127.0.0.1:2379",job="any",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="b:2379",job="any",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_attempts_total{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="any",instance="x:10379",operation="put"}', values: '7x400' }
      - { series: 'etcd_probe_attempts_total{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="other",instance="x:10379",operation="put"}', values: '0+3x400' }
      - { series: 'etcd_probe_attempts_total{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="any",instance="y:10379",operation="put"}', values: '0+3x400' }
      - { series: 'etcd_probe_attempts_total{etcd_cluster="other",etcd_endpoint="127.0.0.1:2379",job="any",instance="x:10379",operation="put"}', values: '0+3x400' }
      - { series: 'etcd_probe_attempts_total{etcd_cluster="prod",etcd_endpoint="b:2379",job="any",instance="x:10379",operation="put"}', values: '0+3x400' }
    promql_expr_test:
      - expr: 'count by (job, instance, etcd_cluster, etcd_endpoint) (ALERTS{alertname="EtcdProbeStale",alertstate="firing"}) > bool 0'
        eval_time: 15m
        exp_samples:
          - { labels: '{job="any",instance="x:10379",etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379"}', value: 1 }
  - name: 'EtcdDiskStalled: ignores a member that runs with --unsafe-no-fsync and keeps committing'
    interval: 15s
    input_series:
      - { series: 'etcd_server_has_leader{job="etcd",instance="a:2379"}', values: '1x80' }
      - { series: 'etcd_disk_wal_fsync_duration_seconds_count{job="etcd",instance="a:2379"}', values: '2x80' }
      - { series: 'etcd_server_proposals_committed_total{job="etcd",instance="a:2379"}', values: '0+20x80' }
      - { series: 'etcd_server_has_leader{job="etcd",instance="b:2379"}', values: '1x80' }
      - { series: 'etcd_disk_wal_fsync_duration_seconds_count{job="etcd",instance="b:2379"}', values: '2x80' }
      - { series: 'etcd_server_proposals_committed_total{job="etcd",instance="b:2379"}', values: '90x80' }
    promql_expr_test:
      - expr: 'count by (instance) (ALERTS{alertname="EtcdDiskStalled",alertstate="firing"}) > bool 0'
        eval_time: 10m
        exp_samples:
          - { labels: '{instance="b:2379"}', value: 1 }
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
      - eval_time: 3m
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
  - name: 'EtcdDiskStalled: does not fire when the exporter reports that the member receives no entries'
    interval: 15s
    input_series:
      - { series: 'etcd_server_has_leader{job="etcd",instance="a:2379",etcd_cluster="prod",etcd_endpoint="a:2379"}', values: '1x80' }
      - { series: 'etcd_disk_wal_fsync_duration_seconds_count{job="etcd",instance="a:2379",etcd_cluster="prod",etcd_endpoint="a:2379"}', values: '0+20x80' }
      - { series: 'etcd_server_proposals_committed_total{job="etcd",instance="a:2379",etcd_cluster="prod",etcd_endpoint="a:2379"}', values: '0+20x80' }
      - { series: 'etcd_server_has_leader{job="etcd",instance="b:2379",etcd_cluster="prod",etcd_endpoint="b:2379"}', values: '1x80' }
      - { series: 'etcd_disk_wal_fsync_duration_seconds_count{job="etcd",instance="b:2379",etcd_cluster="prod",etcd_endpoint="b:2379"}', values: '90x80' }
      - { series: 'etcd_server_proposals_committed_total{job="etcd",instance="b:2379",etcd_cluster="prod",etcd_endpoint="b:2379"}', values: '90x80' }
      - { series: 'etcd_server_has_leader{job="etcd",instance="c:2379",etcd_cluster="prod",etcd_endpoint="c:2379"}', values: '1x80' }
      - { series: 'etcd_disk_wal_fsync_duration_seconds_count{job="etcd",instance="c:2379",etcd_cluster="prod",etcd_endpoint="c:2379"}', values: '90x80' }
      - { series: 'etcd_server_proposals_committed_total{job="etcd",instance="c:2379",etcd_cluster="prod",etcd_endpoint="c:2379"}', values: '90x80' }
      - { series: 'etcd_server_has_leader{job="etcd",instance="d:2379",etcd_cluster="prod",etcd_endpoint="d:2379"}', values: '1x80' }
      - { series: 'etcd_disk_wal_fsync_duration_seconds_count{job="etcd",instance="d:2379",etcd_cluster="prod",etcd_endpoint="d:2379"}', values: '90x80' }
      - { series: 'etcd_server_proposals_committed_total{job="etcd",instance="d:2379",etcd_cluster="prod",etcd_endpoint="d:2379"}', values: '90x80' }
      - { series: 'etcd_probe_endpoint_cause_info{etcd_cluster="prod",etcd_endpoint="b:2379",cause="entries_lost"}', values: '1x80' }
      - { series: 'etcd_probe_endpoint_cause_info{etcd_cluster="prod",etcd_endpoint="c:2379",cause="log_unread"}', values: '1x80' }
      - { series: 'etcd_probe_endpoint_cause_info{etcd_cluster="prod",etcd_endpoint="d:2379",cause="disk_hangs"}', values: '1x80' }
    promql_expr_test:
      - expr: 'count by (instance) (ALERTS{alertname="EtcdDiskStalled",alertstate="firing"}) > bool 0'
        eval_time: 10m
        exp_samples:
          - { labels: '{instance="d:2379"}', value: 1 }
  - name: 'EtcdDiskStalled: does not fire when a reconnected member sees a leader one scrape before it receives entries'
    interval: 1m
    input_series:
      - { series: 'etcd_server_has_leader{job="etcd",instance="a:2379"}', values: '1x10 0x9 1x20' }
      - { series: 'etcd_disk_wal_fsync_duration_seconds_count{job="etcd",instance="a:2379"}', values: '0+10x10 100x10 110+10x20' }
      - { series: 'etcd_server_proposals_committed_total{job="etcd",instance="a:2379"}', values: '0+10x10 100x10 110+10x20' }
      - { series: 'etcd_server_has_leader{job="etcd",instance="b:2379"}', values: '1x42' }
      - { series: 'etcd_disk_wal_fsync_duration_seconds_count{job="etcd",instance="b:2379"}', values: '0+10x42' }
      - { series: 'etcd_server_proposals_committed_total{job="etcd",instance="b:2379"}', values: '0+10x42' }
    promql_expr_test:
      - expr: 'ALERTS{alertname="EtcdDiskStalled",alertstate="firing"}'
        eval_time: 21m45s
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
  - name: 'EtcdProbeBucketsMissing: fires for etcd when only native histograms are stored'
    interval: 15s
    input_series:
      - { series: 'etcd_server_has_leader{job="etcd",instance="a:2379"}', values: '1x120' }
      - { series: 'etcd_server_has_leader{job="etcd",instance="b:2379"}', values: '1x120' }
      - { series: 'etcd_disk_wal_fsync_duration_seconds_bucket{job="etcd",instance="b:2379",le="+Inf"}', values: '0+4x120' }
    promql_expr_test:
      - expr: 'count by (instance) (ALERTS{alertname="EtcdProbeBucketsMissing",alertstate="firing"}) > bool 0'
        eval_time: 20m
        exp_samples:
          - { labels: '{instance="a:2379"}', value: 1 }
