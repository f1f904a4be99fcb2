# An endpoint is slow either because of its put latency alone, or because probes timed out or were skipped. Only the first kind pages like a
# healthy endpoint.
rule_files: [../etcd-probe.rules.yml]
evaluation_interval: 15s
tests:
  - name: 'EtcdEndpointWriteStalled: in-flight puts page at the same time on a healthy endpoint and on one that is slow without missed probes'
    interval: 15s
    input_series:
      - { series: 'etcd_probe_cluster_writable{etcd_cluster="prod",job="any",instance="x:10379"}', values: '1x12' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="healthy:2379",job="any",instance="x:10379"}', values: '1x12' }
      - { series: 'etcd_probe_endpoint_state{etcd_cluster="prod",etcd_endpoint="healthy:2379",job="any",instance="x:10379",state="slow"}', values: '0x12' }
      - { series: 'etcd_probe_endpoint_state{etcd_cluster="prod",etcd_endpoint="healthy:2379",job="any",instance="x:10379",state="healthy"}', values: '1x12' }
      - { series: 'etcd_probe_in_flight_seconds{etcd_cluster="prod",etcd_endpoint="healthy:2379",job="any",instance="x:10379",operation="put"}', values: '0x3 4x8' }
      - { series: 'etcd_probe_in_flight_seconds{etcd_cluster="prod",etcd_endpoint="healthy:2379",job="any",instance="x:10379",operation="get_local"}', values: '0x12' }
      - { series: 'etcd_probe_success{etcd_cluster="prod",etcd_endpoint="healthy:2379",job="any",instance="x:10379",operation="get_local"}', values: '1x12' }
      - { series: 'etcd_probe_failures_total{etcd_cluster="prod",etcd_endpoint="healthy:2379",job="any",instance="x:10379",operation="put",reason="timeout"}', values: '0x12' }
      - { series: 'etcd_probe_skipped_total{etcd_cluster="prod",etcd_endpoint="healthy:2379",job="any",instance="x:10379",operation="put",reason="in_flight"}', values: '0x12' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="latency:2379",job="any",instance="x:10379"}', values: '1x12' }
      - { series: 'etcd_probe_endpoint_state{etcd_cluster="prod",etcd_endpoint="latency:2379",job="any",instance="x:10379",state="slow"}', values: '1x12' }
      - { series: 'etcd_probe_in_flight_seconds{etcd_cluster="prod",etcd_endpoint="latency:2379",job="any",instance="x:10379",operation="put"}', values: '0x3 4x8' }
      - { series: 'etcd_probe_in_flight_seconds{etcd_cluster="prod",etcd_endpoint="latency:2379",job="any",instance="x:10379",operation="get_local"}', values: '0x12' }
      - { series: 'etcd_probe_success{etcd_cluster="prod",etcd_endpoint="latency:2379",job="any",instance="x:10379",operation="get_local"}', values: '1x12' }
      - { series: 'etcd_probe_failures_total{etcd_cluster="prod",etcd_endpoint="latency:2379",job="any",instance="x:10379",operation="put",reason="timeout"}', values: '0x12' }
      - { series: 'etcd_probe_skipped_total{etcd_cluster="prod",etcd_endpoint="latency:2379",job="any",instance="x:10379",operation="put",reason="in_flight"}', values: '0x12' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="two-skips:2379",job="any",instance="x:10379"}', values: '1x12' }
      - { series: 'etcd_probe_endpoint_state{etcd_cluster="prod",etcd_endpoint="two-skips:2379",job="any",instance="x:10379",state="slow"}', values: '1x12' }
      - { series: 'etcd_probe_in_flight_seconds{etcd_cluster="prod",etcd_endpoint="two-skips:2379",job="any",instance="x:10379",operation="put"}', values: '0x3 4x8' }
      - { series: 'etcd_probe_in_flight_seconds{etcd_cluster="prod",etcd_endpoint="two-skips:2379",job="any",instance="x:10379",operation="get_local"}', values: '0x12' }
      - { series: 'etcd_probe_success{etcd_cluster="prod",etcd_endpoint="two-skips:2379",job="any",instance="x:10379",operation="get_local"}', values: '1x12' }
      - { series: 'etcd_probe_failures_total{etcd_cluster="prod",etcd_endpoint="two-skips:2379",job="any",instance="x:10379",operation="put",reason="timeout"}', values: '0x12' }
      - { series: 'etcd_probe_skipped_total{etcd_cluster="prod",etcd_endpoint="two-skips:2379",job="any",instance="x:10379",operation="put",reason="in_flight"}', values: '0x4 2x7' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="late-watch:2379",job="any",instance="x:10379"}', values: '1x12' }
      - { series: 'etcd_probe_endpoint_state{etcd_cluster="prod",etcd_endpoint="late-watch:2379",job="any",instance="x:10379",state="slow"}', values: '1x12' }
      - { series: 'etcd_probe_in_flight_seconds{etcd_cluster="prod",etcd_endpoint="late-watch:2379",job="any",instance="x:10379",operation="put"}', values: '0x3 4x8' }
      - { series: 'etcd_probe_in_flight_seconds{etcd_cluster="prod",etcd_endpoint="late-watch:2379",job="any",instance="x:10379",operation="get_local"}', values: '0x12' }
      - { series: 'etcd_probe_success{etcd_cluster="prod",etcd_endpoint="late-watch:2379",job="any",instance="x:10379",operation="get_local"}', values: '1x12' }
      - { series: 'etcd_probe_failures_total{etcd_cluster="prod",etcd_endpoint="late-watch:2379",job="any",instance="x:10379",operation="put",reason="timeout"}', values: '0x12' }
      - { series: 'etcd_probe_failures_total{etcd_cluster="prod",etcd_endpoint="late-watch:2379",job="any",instance="x:10379",operation="watch",reason="timeout"}', values: '0+1x12' }
      - { series: 'etcd_probe_skipped_total{etcd_cluster="prod",etcd_endpoint="late-watch:2379",job="any",instance="x:10379",operation="put",reason="in_flight"}', values: '0x12' }
    promql_expr_test:
      - expr: 'group by (node) (ALERTS{alertname="EtcdEndpointWriteStalled",alertstate="firing",severity="critical"})'
        eval_time: 1m45s
      - expr: 'group by (node) (ALERTS{alertname="EtcdEndpointWriteStalled",alertstate="firing",severity="critical"})'
        eval_time: 2m
        exp_samples:
          - { labels: '{node="healthy"}', value: 1 }
          - { labels: '{node="latency"}', value: 1 }
          - { labels: '{node="two-skips"}', value: 1 }
          - { labels: '{node="late-watch"}', value: 1 }
  - name: 'EtcdEndpointWriteStalled: the first timeout of a stall on a slow endpoint does not delay the page'
    interval: 15s
    input_series:
      - { series: 'etcd_probe_cluster_writable{etcd_cluster="prod",job="any",instance="x:10379"}', values: '1x12' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="stalls:2379",job="any",instance="x:10379"}', values: '1x12' }
      - { series: 'etcd_probe_endpoint_state{etcd_cluster="prod",etcd_endpoint="stalls:2379",job="any",instance="x:10379",state="slow"}', values: '1x6 0x5' }
      - { series: 'etcd_probe_endpoint_state{etcd_cluster="prod",etcd_endpoint="stalls:2379",job="any",instance="x:10379",state="write_stalled"}', values: '0x6 1x5' }
      - { series: 'etcd_probe_in_flight_seconds{etcd_cluster="prod",etcd_endpoint="stalls:2379",job="any",instance="x:10379",operation="put"}', values: '0x3 4x8' }
      - { series: 'etcd_probe_in_flight_seconds{etcd_cluster="prod",etcd_endpoint="stalls:2379",job="any",instance="x:10379",operation="get_local"}', values: '0x12' }
      - { series: 'etcd_probe_success{etcd_cluster="prod",etcd_endpoint="stalls:2379",job="any",instance="x:10379",operation="get_local"}', values: '1x12' }
      - { series: 'etcd_probe_failures_total{etcd_cluster="prod",etcd_endpoint="stalls:2379",job="any",instance="x:10379",operation="put",reason="timeout"}', values: '0x5 1+3x6' }
      - { series: 'etcd_probe_skipped_total{etcd_cluster="prod",etcd_endpoint="stalls:2379",job="any",instance="x:10379",operation="put",reason="in_flight"}', values: '0x12' }
    promql_expr_test:
      - expr: 'group by (node) (ALERTS{alertname="EtcdEndpointWriteStalled",alertstate="firing",severity="critical"})'
        eval_time: 2m
        exp_samples:
          - { labels: '{node="stalls"}', value: 1 }
  - name: 'EtcdEndpointWriteStalled: in-flight puts do not page on an endpoint that is slow because of timeouts or skipped probes'
    interval: 15s
    input_series:
      - { series: 'etcd_probe_cluster_writable{etcd_cluster="prod",job="any",instance="x:10379"}', values: '1x12' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="put-timeouts:2379",job="any",instance="x:10379"}', values: '1x12' }
      - { series: 'etcd_probe_endpoint_state{etcd_cluster="prod",etcd_endpoint="put-timeouts:2379",job="any",instance="x:10379",state="slow"}', values: '1x12' }
      - { series: 'etcd_probe_in_flight_seconds{etcd_cluster="prod",etcd_endpoint="put-timeouts:2379",job="any",instance="x:10379",operation="put"}', values: '0x3 4x8' }
      - { series: 'etcd_probe_in_flight_seconds{etcd_cluster="prod",etcd_endpoint="put-timeouts:2379",job="any",instance="x:10379",operation="get_local"}', values: '0x12' }
      - { series: 'etcd_probe_success{etcd_cluster="prod",etcd_endpoint="put-timeouts:2379",job="any",instance="x:10379",operation="get_local"}', values: '1x12' }
      - { series: 'etcd_probe_failures_total{etcd_cluster="prod",etcd_endpoint="put-timeouts:2379",job="any",instance="x:10379",operation="put",reason="timeout"}', values: '0+1x12' }
      - { series: 'etcd_probe_skipped_total{etcd_cluster="prod",etcd_endpoint="put-timeouts:2379",job="any",instance="x:10379",operation="put",reason="in_flight"}', values: '0x12' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="get-timeouts:2379",job="any",instance="x:10379"}', values: '1x12' }
      - { series: 'etcd_probe_endpoint_state{etcd_cluster="prod",etcd_endpoint="get-timeouts:2379",job="any",instance="x:10379",state="slow"}', values: '1x12' }
      - { series: 'etcd_probe_in_flight_seconds{etcd_cluster="prod",etcd_endpoint="get-timeouts:2379",job="any",instance="x:10379",operation="put"}', values: '0x3 4x8' }
      - { series: 'etcd_probe_in_flight_seconds{etcd_cluster="prod",etcd_endpoint="get-timeouts:2379",job="any",instance="x:10379",operation="get_local"}', values: '0x12' }
      - { series: 'etcd_probe_success{etcd_cluster="prod",etcd_endpoint="get-timeouts:2379",job="any",instance="x:10379",operation="get_local"}', values: '1x12' }
      - { series: 'etcd_probe_failures_total{etcd_cluster="prod",etcd_endpoint="get-timeouts:2379",job="any",instance="x:10379",operation="put",reason="timeout"}', values: '0x12' }
      - { series: 'etcd_probe_failures_total{etcd_cluster="prod",etcd_endpoint="get-timeouts:2379",job="any",instance="x:10379",operation="get",reason="timeout"}', values: '0+1x12' }
      - { series: 'etcd_probe_skipped_total{etcd_cluster="prod",etcd_endpoint="get-timeouts:2379",job="any",instance="x:10379",operation="put",reason="in_flight"}', values: '0x12' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="one-timeout:2379",job="any",instance="x:10379"}', values: '1x12' }
      - { series: 'etcd_probe_endpoint_state{etcd_cluster="prod",etcd_endpoint="one-timeout:2379",job="any",instance="x:10379",state="slow"}', values: '0x3 1x4 0x3' }
      - { series: 'etcd_probe_in_flight_seconds{etcd_cluster="prod",etcd_endpoint="one-timeout:2379",job="any",instance="x:10379",operation="put"}', values: '0x3 4x8' }
      - { series: 'etcd_probe_in_flight_seconds{etcd_cluster="prod",etcd_endpoint="one-timeout:2379",job="any",instance="x:10379",operation="get_local"}', values: '0x12' }
      - { series: 'etcd_probe_success{etcd_cluster="prod",etcd_endpoint="one-timeout:2379",job="any",instance="x:10379",operation="get_local"}', values: '1x12' }
      - { series: 'etcd_probe_failures_total{etcd_cluster="prod",etcd_endpoint="one-timeout:2379",job="any",instance="x:10379",operation="put",reason="timeout"}', values: '0x3 1x8' }
      - { series: 'etcd_probe_skipped_total{etcd_cluster="prod",etcd_endpoint="one-timeout:2379",job="any",instance="x:10379",operation="put",reason="in_flight"}', values: '0x12' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="skips:2379",job="any",instance="x:10379"}', values: '1x12' }
      - { series: 'etcd_probe_endpoint_state{etcd_cluster="prod",etcd_endpoint="skips:2379",job="any",instance="x:10379",state="slow"}', values: '1x12' }
      - { series: 'etcd_probe_in_flight_seconds{etcd_cluster="prod",etcd_endpoint="skips:2379",job="any",instance="x:10379",operation="put"}', values: '0x3 4x8' }
      - { series: 'etcd_probe_in_flight_seconds{etcd_cluster="prod",etcd_endpoint="skips:2379",job="any",instance="x:10379",operation="get_local"}', values: '0x12' }
      - { series: 'etcd_probe_success{etcd_cluster="prod",etcd_endpoint="skips:2379",job="any",instance="x:10379",operation="get_local"}', values: '1x12' }
      - { series: 'etcd_probe_failures_total{etcd_cluster="prod",etcd_endpoint="skips:2379",job="any",instance="x:10379",operation="put",reason="timeout"}', values: '0x12' }
      - { series: 'etcd_probe_skipped_total{etcd_cluster="prod",etcd_endpoint="skips:2379",job="any",instance="x:10379",operation="put",reason="in_flight"}', values: '0+1x12' }
    promql_expr_test:
      - expr: 'group by (node) (ALERTS{alertname="EtcdEndpointWriteStalled",alertstate="firing",severity="critical"})'
        eval_time: 2m
      - expr: 'group by (node) (ALERTS{alertname="EtcdEndpointWriteStalled",alertstate="firing",severity="critical"})'
        eval_time: 3m
  - name: 'EtcdCertificateExpiring: an exporter that is cut off does not page for a certificate that has been renewed on a slow endpoint'
    interval: 1m
    input_series:
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="renewed:2379",job="any",instance="x:10379"}', values: '1x8' }
      - { series: 'etcd_probe_endpoint_state{etcd_cluster="prod",etcd_endpoint="renewed:2379",job="any",instance="x:10379",state="slow"}', values: '1x8' }
      - { series: 'etcd_probe_tls_peer_certificate_not_after_timestamp_seconds{etcd_cluster="prod",etcd_endpoint="renewed:2379",job="any",instance="x:10379",side="client"}', values: '90000000x8' }
      - { series: 'etcd_probe_tls_peer_certificate_not_before_timestamp_seconds{etcd_cluster="prod",etcd_endpoint="renewed:2379",job="any",instance="x:10379",side="client"}', values: '-1000000x8' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="renewed:2379",job="any",instance="cut:10379"}', values: '1x8' }
      - { series: 'etcd_probe_endpoint_state{etcd_cluster="prod",etcd_endpoint="renewed:2379",job="any",instance="cut:10379",state="unreachable"}', values: '1x8' }
      - { series: 'etcd_probe_tls_peer_certificate_not_after_timestamp_seconds{etcd_cluster="prod",etcd_endpoint="renewed:2379",job="any",instance="cut:10379",side="client"}', values: '3600x8' }
      - { series: 'etcd_probe_tls_peer_certificate_not_before_timestamp_seconds{etcd_cluster="prod",etcd_endpoint="renewed:2379",job="any",instance="cut:10379",side="client"}', values: '-1000000x8' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="expiring:2379",job="any",instance="x:10379"}', values: '1x8' }
      - { series: 'etcd_probe_endpoint_state{etcd_cluster="prod",etcd_endpoint="expiring:2379",job="any",instance="x:10379",state="slow"}', values: '1x8' }
      - { series: 'etcd_probe_tls_peer_certificate_not_after_timestamp_seconds{etcd_cluster="prod",etcd_endpoint="expiring:2379",job="any",instance="x:10379",side="client"}', values: '3600x8' }
      - { series: 'etcd_probe_tls_peer_certificate_not_before_timestamp_seconds{etcd_cluster="prod",etcd_endpoint="expiring:2379",job="any",instance="x:10379",side="client"}', values: '-1000000x8' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="expiring:2379",job="any",instance="cut:10379"}', values: '1x8' }
      - { series: 'etcd_probe_endpoint_state{etcd_cluster="prod",etcd_endpoint="expiring:2379",job="any",instance="cut:10379",state="unreachable"}', values: '1x8' }
      - { series: 'etcd_probe_tls_peer_certificate_not_after_timestamp_seconds{etcd_cluster="prod",etcd_endpoint="expiring:2379",job="any",instance="cut:10379",side="client"}', values: '3600x8' }
      - { series: 'etcd_probe_tls_peer_certificate_not_before_timestamp_seconds{etcd_cluster="prod",etcd_endpoint="expiring:2379",job="any",instance="cut:10379",side="client"}', values: '-1000000x8' }
    promql_expr_test:
      - expr: 'group by (node) (ALERTS{alertname="EtcdCertificateExpiring",alertstate="firing",severity="critical"})'
        eval_time: 7m
        exp_samples:
          - { labels: '{node="expiring"}', value: 1 }
