rule_files: [../../minimal.yml]
evaluation_interval: 15s
tests:
  - name: 'The page fires 30s after the last gateway is lost, and ends when one works'
    interval: 15s
    input_series:
      - { series: 'up{job="any",instance="x:10379"}', values: '1x120' }
      - { series: 'etcd_probe_json_gateway_enabled{etcd_cluster="prod",job="any",instance="x:10379"}', values: '1x120' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="a:2379",job="any",instance="x:10379"}', values: '1x120' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="b:2379",job="any",instance="x:10379"}', values: '1x120' }
      - { series: 'etcd_probe_json_gateway_success{etcd_cluster="prod",etcd_endpoint="a:2379",job="any",instance="x:10379"}', values: '1x7 0x112' }
      - { series: 'etcd_probe_json_gateway_failure_info{etcd_cluster="prod",etcd_endpoint="a:2379",expected="observed",reason="not_found",job="any",instance="x:10379"}', values: '_x8 1x112' }
      - { series: 'etcd_probe_json_gateway_success{etcd_cluster="prod",etcd_endpoint="b:2379",job="any",instance="x:10379"}', values: '1x7 0x19 1x92' }
      - { series: 'etcd_probe_json_gateway_failure_info{etcd_cluster="prod",etcd_endpoint="b:2379",expected="observed",reason="not_found",job="any",instance="x:10379"}', values: '_x8 1x19 stale' }
    promql_expr_test:
      - expr: 'group by (severity) (ALERTS{alertstate="firing",alertname="EtcdJsonGatewayFailing"})'
        eval_time: 2m15s
        exp_samples: []
      - expr: 'group by (severity) (ALERTS{alertstate="firing",alertname="EtcdJsonGatewayFailing"})'
        eval_time: 2m45s
        exp_samples: [{ labels: '{severity="critical"}', value: 1 }]
      - expr: 'group by (severity) (ALERTS{alertstate="firing",alertname="EtcdJsonGatewayFailing"})'
        eval_time: 6m45s
        exp_samples: [{ labels: '{severity="critical"}', value: 1 }]
      - expr: 'group by (severity) (ALERTS{alertstate="firing",alertname="EtcdJsonGatewayFailing"})'
        eval_time: 12m
        exp_samples: [{ labels: '{severity="warning"}', value: 1 }]
  - name: 'One lost gateway opens a ticket'
    interval: 15s
    input_series:
      - { series: 'up{job="any",instance="x:10379"}', values: '1x120' }
      - { series: 'etcd_probe_json_gateway_enabled{etcd_cluster="prod",job="any",instance="x:10379"}', values: '1x120' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="a:2379",job="any",instance="x:10379"}', values: '1x120' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="b:2379",job="any",instance="x:10379"}', values: '1x120' }
      - { series: 'etcd_probe_json_gateway_success{etcd_cluster="prod",etcd_endpoint="a:2379",job="any",instance="x:10379"}', values: '1x7 0x23 1x88' }
      - { series: 'etcd_probe_json_gateway_failure_info{etcd_cluster="prod",etcd_endpoint="a:2379",expected="observed",reason="not_found",job="any",instance="x:10379"}', values: '_x8 1x23 stale' }
      - { series: 'etcd_probe_json_gateway_success{etcd_cluster="prod",etcd_endpoint="b:2379",job="any",instance="x:10379"}', values: '1x120' }
    promql_expr_test:
      - expr: 'group by (severity) (ALERTS{alertstate="firing",alertname="EtcdJsonGatewayFailing"})'
        eval_time: 3m30s
        exp_samples: []
      - expr: 'group by (severity) (ALERTS{alertstate="firing",alertname="EtcdJsonGatewayFailing"})'
        eval_time: 4m30s
        exp_samples: [{ labels: '{severity="warning"}', value: 1 }]
      - expr: 'group by (severity) (ALERTS{alertstate="firing",alertname="EtcdJsonGatewayFailing"})'
        eval_time: 11m
        exp_samples: []
      - expr: 'last_over_time(ALERTS{alertstate="firing",alertname="EtcdJsonGatewayFailing",severity="critical"}[1d])'
        eval_time: 30m
        exp_samples: []
  - name: 'A cluster that never had a gateway stays quiet, although another cluster has one'
    interval: 15s
    input_series:
      - { series: 'up{job="any",instance="x:10379"}', values: '1x120' }
      - { series: 'etcd_probe_json_gateway_enabled{etcd_cluster="prod",job="any",instance="x:10379"}', values: '1x120' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="a:2379",job="any",instance="x:10379"}', values: '1x120' }
      - { series: 'etcd_probe_json_gateway_success{etcd_cluster="prod",etcd_endpoint="a:2379",job="any",instance="x:10379"}', values: '0x20 stale _x5 0x93' }
      - { series: 'etcd_probe_json_gateway_failure_info{etcd_cluster="prod",etcd_endpoint="a:2379",expected="unknown",reason="not_found",job="any",instance="x:10379"}', values: '1x20 stale _x5 1x93' }
      - { series: 'etcd_probe_json_gateway_enabled{etcd_cluster="other",job="any",instance="x:10379"}', values: '1x120' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="other",etcd_endpoint="a:2379",job="any",instance="x:10379"}', values: '1x120' }
      - { series: 'etcd_probe_json_gateway_success{etcd_cluster="other",etcd_endpoint="a:2379",job="any",instance="x:10379"}', values: '1x120' }
    promql_expr_test:
      - expr: 'last_over_time(ALERTS{alertstate="firing",alertname="EtcdJsonGatewayFailing"}[1d])'
        eval_time: 30m
        exp_samples: []
  - name: 'A required gateway pages although it never worked'
    interval: 15s
    input_series:
      - { series: 'up{job="any",instance="x:10379"}', values: '1x120' }
      - { series: 'etcd_probe_json_gateway_enabled{etcd_cluster="prod",job="any",instance="x:10379"}', values: '1x120' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="a:2379",job="any",instance="x:10379"}', values: '1x120' }
      - { series: 'etcd_probe_json_gateway_success{etcd_cluster="prod",etcd_endpoint="a:2379",job="any",instance="x:10379"}', values: '0x120' }
      - { series: 'etcd_probe_json_gateway_failure_info{etcd_cluster="prod",etcd_endpoint="a:2379",expected="configured",reason="common_name",job="any",instance="x:10379"}', values: '1x120' }
    promql_expr_test:
      - expr: 'group by (severity) (ALERTS{alertstate="firing",alertname="EtcdJsonGatewayFailing"})'
        eval_time: 1m
        exp_samples: [{ labels: '{severity="critical"}', value: 1 }]
  - name: 'A rejected common name only opens a ticket'
    interval: 15s
    input_series:
      - { series: 'up{job="any",instance="x:10379"}', values: '1x120' }
      - { series: 'etcd_probe_json_gateway_enabled{etcd_cluster="prod",job="any",instance="x:10379"}', values: '1x120' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="a:2379",job="any",instance="x:10379"}', values: '1x120' }
      - { series: 'etcd_probe_json_gateway_success{etcd_cluster="prod",etcd_endpoint="a:2379",job="any",instance="x:10379"}', values: '1x7 0x112' }
      - { series: 'etcd_probe_json_gateway_failure_info{etcd_cluster="prod",etcd_endpoint="a:2379",expected="observed",reason="common_name",job="any",instance="x:10379"}', values: '_x8 1x112' }
    promql_expr_test:
      - expr: 'group by (severity) (ALERTS{alertstate="firing",alertname="EtcdJsonGatewayFailing"})'
        eval_time: 5m
        exp_samples: [{ labels: '{severity="warning"}', value: 1 }]
      - expr: 'last_over_time(ALERTS{alertstate="firing",alertname="EtcdJsonGatewayFailing",severity="critical"}[1d])'
        eval_time: 30m
        exp_samples: []
    alert_rule_test:
      - eval_time: 5m
        alertname: EtcdJsonGatewayFailing
        exp_alerts:
          - exp_labels: { severity: warning, etcd_problem: EtcdJsonGatewayFailing, etcd_cluster: prod, etcd_endpoint: 'a:2379', reason: common_name }
            exp_annotations:
              summary: etcd's JSON gateway is failing on an endpoint.
              description: >-
                Endpoint a:2379: reads through the JSON gateway fail, while gRPC works. etcd rejects the exporter's certificate for its common name.
                That depends on the caller's certificate, so other clients may be unaffected.
                Do now: Run etcd-probe-exporter check --probe.json-gateway=true, then follow "Mitigation" in the runbook EtcdJsonGatewayFailing.
              runbook_url: etcd-probe-exporter runbook EtcdJsonGatewayFailing
  - name: 'The ticket for a rejected common name ends when the exporter restarts'
    interval: 15s
    input_series:
      - { series: 'up{job="any",instance="x:10379"}', values: '1x40' }
      - { series: 'etcd_probe_json_gateway_enabled{etcd_cluster="prod",job="any",instance="x:10379"}', values: '1x40' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="a:2379",job="any",instance="x:10379"}', values: '1x40' }
      - { series: 'etcd_probe_json_gateway_success{etcd_cluster="prod",etcd_endpoint="a:2379",job="any",instance="x:10379"}', values: '1x3 0x36' }
      - { series: 'etcd_probe_json_gateway_failure_info{etcd_cluster="prod",etcd_endpoint="a:2379",expected="observed",reason="common_name",job="any",instance="x:10379"}', values: '_x4 1x11 stale' }
      - { series: 'etcd_probe_json_gateway_failure_info{etcd_cluster="prod",etcd_endpoint="a:2379",expected="unknown",reason="common_name",job="any",instance="x:10379"}', values: '_x16 1x24' }
    promql_expr_test:
      - expr: 'group by (severity) (ALERTS{alertstate="firing",alertname="EtcdJsonGatewayFailing"})'
        eval_time: 3m30s
        exp_samples:
          - { labels: '{severity="warning"}', value: 1 }
      - expr: 'group by (severity) (ALERTS{alertstate="firing",alertname="EtcdJsonGatewayFailing"})'
        eval_time: 10m
        exp_samples: []
  - name: 'A gateway that is turned off after that restart still pages'
    interval: 15s
    input_series:
      - { series: 'up{job="any",instance="x:10379"}', values: '1x40' }
      - { series: 'etcd_probe_json_gateway_enabled{etcd_cluster="prod",job="any",instance="x:10379"}', values: '1x40' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="a:2379",job="any",instance="x:10379"}', values: '1x40' }
      - { series: 'etcd_probe_json_gateway_success{etcd_cluster="prod",etcd_endpoint="a:2379",job="any",instance="x:10379"}', values: '1x3 0x36' }
      - { series: 'etcd_probe_json_gateway_failure_info{etcd_cluster="prod",etcd_endpoint="a:2379",expected="observed",reason="common_name",job="any",instance="x:10379"}', values: '_x4 1x11 stale' }
      - { series: 'etcd_probe_json_gateway_failure_info{etcd_cluster="prod",etcd_endpoint="a:2379",expected="unknown",reason="not_found",job="any",instance="x:10379"}', values: '_x16 1x24' }
    promql_expr_test:
      - expr: 'group by (severity) (ALERTS{alertstate="firing",alertname="EtcdJsonGatewayFailing"})'
        eval_time: 3m30s
        exp_samples:
          - { labels: '{severity="warning"}', value: 1 }
      - expr: 'group by (severity) (ALERTS{alertstate="firing",alertname="EtcdJsonGatewayFailing"})'
        eval_time: 10m
        exp_samples:
          - { labels: '{severity="critical"}', value: 1 }
  - name: 'A gateway that has worked is not excused by a restarted exporter'
    interval: 15s
    input_series:
      - { series: 'up{job="any",instance="x:10379"}', values: '1x60' }
      - { series: 'etcd_probe_json_gateway_enabled{etcd_cluster="prod",job="any",instance="x:10379"}', values: '1x60' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="a:2379",job="any",instance="x:10379"}', values: '1x60' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="b:2379",job="any",instance="x:10379"}', values: '1x60' }
      - { series: 'etcd_probe_json_gateway_success{etcd_cluster="prod",etcd_endpoint="a:2379",job="any",instance="x:10379"}', values: '1x3 0x56' }
      - { series: 'etcd_probe_json_gateway_success{etcd_cluster="prod",etcd_endpoint="b:2379",job="any",instance="x:10379"}', values: '1x40 stale' }
      - { series: 'etcd_probe_json_gateway_failure_info{etcd_cluster="prod",etcd_endpoint="a:2379",job="any",instance="x:10379",expected="no",reason="not_found"}', values: '_x4 1x56' }
    promql_expr_test:
      - expr: 'group by (severity) (ALERTS{alertstate="firing",alertname="EtcdJsonGatewayFailing"})'
        eval_time: 9m
        exp_samples:
          - { labels: '{severity="warning"}', value: 1 }
      - expr: 'group by (severity) (ALERTS{alertstate="firing",alertname="EtcdJsonGatewayFailing",severity="critical"})'
        eval_time: 14m
        exp_samples:
          - { labels: '{severity="critical"}', value: 1 }
  - name: 'A load balancer that forwards only gRPC stays quiet'
    interval: 15s
    input_series:
      - { series: 'up{job="any",instance="x:10379"}', values: '1x120' }
      - { series: 'etcd_probe_json_gateway_enabled{etcd_cluster="prod",job="any",instance="x:10379"}', values: '1x120' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="a:2379",job="any",instance="x:10379"}', values: '1x120' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="lb:2379",job="any",instance="x:10379"}', values: '1x120' }
      - { series: 'etcd_probe_json_gateway_success{etcd_cluster="prod",etcd_endpoint="a:2379",job="any",instance="x:10379"}', values: '1x120' }
      - { series: 'etcd_probe_json_gateway_success{etcd_cluster="prod",etcd_endpoint="lb:2379",job="any",instance="x:10379"}', values: '0x120' }
      - { series: 'etcd_probe_json_gateway_failure_info{etcd_cluster="prod",etcd_endpoint="lb:2379",expected="no",reason="connect",job="any",instance="x:10379"}', values: '1x120' }
    promql_expr_test:
      - expr: 'last_over_time(ALERTS{alertstate="firing",alertname="EtcdJsonGatewayFailing"}[1d])'
        eval_time: 30m
        exp_samples: []
  - name: 'An outage and a short failure raise nothing'
    interval: 15s
    input_series:
      - { series: 'up{job="any",instance="x:10379"}', values: '1x120' }
      - { series: 'etcd_probe_json_gateway_enabled{etcd_cluster="prod",job="any",instance="x:10379"}', values: '1x120' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="a:2379",job="any",instance="x:10379"}', values: '1x120' }
      - { series: 'etcd_probe_json_gateway_success{etcd_cluster="prod",etcd_endpoint="a:2379",job="any",instance="x:10379"}', values: '1x7 0 stale _x40 1x70' }
      - { series: 'etcd_probe_json_gateway_failure_info{etcd_cluster="prod",etcd_endpoint="a:2379",expected="observed",reason="connect",job="any",instance="x:10379"}', values: '_x8 1 stale' }
    promql_expr_test:
      - expr: 'last_over_time(ALERTS{alertstate="firing",alertname="EtcdJsonGatewayFailing"}[1d])'
        eval_time: 30m
        exp_samples: []
  - name: 'A gateway that is lost while the exporter is replaced pages'
    interval: 15s
    input_series:
      - { series: 'up{job="any",instance="x:10379"}', values: '1x7 stale' }
      - { series: 'etcd_probe_json_gateway_enabled{etcd_cluster="prod",job="any",instance="x:10379"}', values: '1x7 stale' }
      - { series: 'etcd_probe_json_gateway_success{etcd_cluster="prod",etcd_endpoint="a:2379",job="any",instance="x:10379"}', values: '1x7 stale' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="a:2379",job="any",instance="y:10379"}', values: '1x120' }
      - { series: 'up{job="any",instance="y:10379"}', values: '_x60 1x60' }
      - { series: 'etcd_probe_json_gateway_enabled{etcd_cluster="prod",job="any",instance="y:10379"}', values: '_x60 1x60' }
      - { series: 'etcd_probe_json_gateway_success{etcd_cluster="prod",etcd_endpoint="a:2379",job="any",instance="y:10379"}', values: '_x60 0x60' }
      - { series: 'etcd_probe_json_gateway_failure_info{etcd_cluster="prod",etcd_endpoint="a:2379",expected="unknown",reason="not_found",job="any",instance="y:10379"}', values: '_x60 1x60' }
    promql_expr_test:
      - expr: 'group by (severity) (ALERTS{alertstate="firing",alertname="EtcdJsonGatewayFailing"})'
        eval_time: 14m
        exp_samples: []
      - expr: 'group by (severity) (ALERTS{alertstate="firing",alertname="EtcdJsonGatewayFailing"})'
        eval_time: 16m
        exp_samples: [{ labels: '{severity="critical"}', value: 1 }]
  - name: 'The page keeps firing while the exporter is down, and after its restart'
    interval: 15s
    input_series:
      - { series: 'up{job="any",instance="x:10379"}', values: '1x20 0x59 1x39' }
      - { series: 'etcd_probe_json_gateway_enabled{etcd_cluster="prod",job="any",instance="x:10379"}', values: '1x20 stale _x59 1x39' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="a:2379",job="any",instance="x:10379"}', values: '1x120' }
      - { series: 'etcd_probe_json_gateway_success{etcd_cluster="prod",etcd_endpoint="a:2379",job="any",instance="x:10379"}', values: '1x7 0x12 stale _x63 0x35' }
      - { series: 'etcd_probe_json_gateway_failure_info{etcd_cluster="prod",etcd_endpoint="a:2379",expected="observed",reason="not_found",job="any",instance="x:10379"}', values: '_x8 1x12 stale' }
      - { series: 'etcd_probe_json_gateway_failure_info{etcd_cluster="prod",etcd_endpoint="a:2379",expected="unknown",reason="not_found",job="any",instance="x:10379"}', values: '_x85 1x35' }
    promql_expr_test:
      - expr: 'count_over_time(group(ALERTS{alertstate="firing",alertname="EtcdJsonGatewayFailing",severity="critical"})[25m:1m]) >= bool 25'
        eval_time: 30m
        exp_samples: [{ labels: '{}', value: 1 }]
  - name: 'The page keeps firing while gRPC fails too'
    interval: 15s
    input_series:
      - { series: 'up{job="any",instance="x:10379"}', values: '1x120' }
      - { series: 'etcd_probe_json_gateway_enabled{etcd_cluster="prod",job="any",instance="x:10379"}', values: '1x120' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="a:2379",job="any",instance="x:10379"}', values: '1x120' }
      - { series: 'etcd_probe_json_gateway_success{etcd_cluster="prod",etcd_endpoint="a:2379",job="any",instance="x:10379"}', values: '1x7 0x12 stale' }
      - { series: 'etcd_probe_json_gateway_failure_info{etcd_cluster="prod",etcd_endpoint="a:2379",expected="observed",reason="not_found",job="any",instance="x:10379"}', values: '_x8 1x12 stale' }
    promql_expr_test:
      - expr: 'count_over_time(group(ALERTS{alertstate="firing",alertname="EtcdJsonGatewayFailing",severity="critical"})[25m:1m]) >= bool 25'
        eval_time: 30m
        exp_samples: [{ labels: '{}', value: 1 }]
  - name: 'The setting false ends the page'
    interval: 15s
    input_series:
      - { series: 'up{job="any",instance="x:10379"}', values: '1x120' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="a:2379",job="any",instance="x:10379"}', values: '1x120' }
      - { series: 'etcd_probe_json_gateway_enabled{etcd_cluster="prod",job="any",instance="x:10379"}', values: '1x20 0x99' }
      - { series: 'etcd_probe_json_gateway_success{etcd_cluster="prod",etcd_endpoint="a:2379",job="any",instance="x:10379"}', values: '1x7 0x12 stale' }
      - { series: 'etcd_probe_json_gateway_failure_info{etcd_cluster="prod",etcd_endpoint="a:2379",expected="observed",reason="not_found",job="any",instance="x:10379"}', values: '_x8 1x12 stale' }
    promql_expr_test:
      - expr: 'group by (severity) (ALERTS{alertstate="firing",alertname="EtcdJsonGatewayFailing"})'
        eval_time: 5m
        exp_samples: [{ labels: '{severity="critical"}', value: 1 }]
      - expr: 'group by (severity) (ALERTS{alertstate="firing",alertname="EtcdJsonGatewayFailing"})'
        eval_time: 8m
        exp_samples: []
      - expr: 'group by (severity) (ALERTS{alertstate="firing",alertname="EtcdJsonGatewayFailing"})'
        eval_time: 30m
        exp_samples: []
  - name: 'Removing the cluster ends the page'
    interval: 15s
    input_series:
      - { series: 'up{job="any",instance="x:10379"}', values: '1x120' }
      - { series: 'etcd_probe_json_gateway_enabled{etcd_cluster="prod",job="any",instance="x:10379"}', values: '1x20 stale' }
      - { series: 'etcd_probe_json_gateway_success{etcd_cluster="prod",etcd_endpoint="a:2379",job="any",instance="x:10379"}', values: '1x7 0x12 stale' }
      - { series: 'etcd_probe_json_gateway_failure_info{etcd_cluster="prod",etcd_endpoint="a:2379",expected="observed",reason="not_found",job="any",instance="x:10379"}', values: '_x8 1x12 stale' }
    promql_expr_test:
      - expr: 'group by (severity) (ALERTS{alertstate="firing",alertname="EtcdJsonGatewayFailing"})'
        eval_time: 5m
        exp_samples: [{ labels: '{severity="critical"}', value: 1 }]
      - expr: 'group by (severity) (ALERTS{alertstate="firing",alertname="EtcdJsonGatewayFailing"})'
        eval_time: 18m
        exp_samples: []
  - name: 'A gateway that works for another exporter turns the page into a ticket'
    interval: 15s
    input_series:
      - { series: 'up{job="any",instance="x:10379"}', values: '1x120' }
      - { series: 'etcd_probe_json_gateway_enabled{etcd_cluster="prod",job="any",instance="x:10379"}', values: '1x120' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="a:2379",job="any",instance="x:10379"}', values: '1x120' }
      - { series: 'etcd_probe_json_gateway_success{etcd_cluster="prod",etcd_endpoint="a:2379",job="any",instance="x:10379"}', values: '1x3 0x116' }
      - { series: 'etcd_probe_json_gateway_failure_info{etcd_cluster="prod",etcd_endpoint="a:2379",expected="unknown",reason="not_found",job="any",instance="x:10379"}', values: '_x4 1x116' }
      - { series: 'up{job="any",instance="y:10379"}', values: '1x120' }
      - { series: 'etcd_probe_json_gateway_enabled{etcd_cluster="prod",job="any",instance="y:10379"}', values: '1x120' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="b:2379",job="any",instance="y:10379"}', values: '1x120' }
      - { series: 'etcd_probe_json_gateway_success{etcd_cluster="prod",etcd_endpoint="b:2379",job="any",instance="y:10379"}', values: '1x120' }
    promql_expr_test:
      - expr: 'group by (severity) (ALERTS{alertstate="firing",alertname="EtcdJsonGatewayFailing"})'
        eval_time: 5m
        exp_samples: [{ labels: '{severity="warning"}', value: 1 }]
      - expr: 'last_over_time(ALERTS{alertstate="firing",alertname="EtcdJsonGatewayFailing",severity="critical"}[1d])'
        eval_time: 30m
        exp_samples: []
  - name: 'Another exporter that does not probe the gateway hides no page'
    interval: 15s
    input_series:
      - { series: 'up{job="any",instance="x:10379"}', values: '1x120' }
      - { series: 'etcd_probe_json_gateway_enabled{etcd_cluster="prod",job="any",instance="x:10379"}', values: '1x120' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="a:2379",job="any",instance="x:10379"}', values: '1x120' }
      - { series: 'etcd_probe_json_gateway_success{etcd_cluster="prod",etcd_endpoint="a:2379",job="any",instance="x:10379"}', values: '1x7 0x112' }
      - { series: 'etcd_probe_json_gateway_failure_info{etcd_cluster="prod",etcd_endpoint="a:2379",expected="observed",reason="not_found",job="any",instance="x:10379"}', values: '_x8 1x112' }
      - { series: 'up{job="any",instance="y:10379"}', values: '1x120' }
      - { series: 'etcd_probe_json_gateway_enabled{etcd_cluster="prod",job="any",instance="y:10379"}', values: '0x120' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="b:2379",job="any",instance="y:10379"}', values: '1x120' }
    promql_expr_test:
      - expr: 'group by (severity) (ALERTS{alertstate="firing",alertname="EtcdJsonGatewayFailing"})'
        eval_time: 3m
        exp_samples: [{ labels: '{severity="critical"}', value: 1 }]
  - name: 'A second exporter behind a load balancer that forwards only gRPC stays quiet, also while the first restarts'
    interval: 15s
    input_series:
      - { series: 'up{job="any",instance="x:10379"}', values: '1x15 0x5 1x18' }
      - { series: 'etcd_probe_json_gateway_enabled{etcd_cluster="prod",job="any",instance="x:10379"}', values: '1x15 stale _x5 1x18' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="a:2379",job="any",instance="x:10379"}', values: '1x15 stale _x5 1x18' }
      - { series: 'etcd_probe_json_gateway_success{etcd_cluster="prod",etcd_endpoint="a:2379",job="any",instance="x:10379"}', values: '1x15 stale _x5 1x18' }
      - { series: 'up{job="any",instance="y:10379"}', values: '1x40' }
      - { series: 'etcd_probe_json_gateway_enabled{etcd_cluster="prod",job="any",instance="y:10379"}', values: '1x40' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="lb:2379",job="any",instance="y:10379"}', values: '1x40' }
      - { series: 'etcd_probe_json_gateway_success{etcd_cluster="prod",etcd_endpoint="lb:2379",job="any",instance="y:10379"}', values: '0x40' }
      - { series: 'etcd_probe_json_gateway_failure_info{etcd_cluster="prod",etcd_endpoint="lb:2379",expected="unknown",reason="connect",job="any",instance="y:10379"}', values: '1x40' }
    promql_expr_test:
      - expr: 'last_over_time(ALERTS{alertstate="firing",alertname="EtcdJsonGatewayFailing"}[1d])'
        eval_time: 10m
        exp_samples: []
  - name: 'An exporter that is moved behind such a load balancer stays quiet'
    interval: 15s
    input_series:
      - { series: 'up{job="any",instance="x:10379"}', values: '1x15 stale' }
      - { series: 'etcd_probe_json_gateway_enabled{etcd_cluster="prod",job="any",instance="x:10379"}', values: '1x15 stale' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="a:2379",job="any",instance="x:10379"}', values: '1x15 stale' }
      - { series: 'etcd_probe_json_gateway_success{etcd_cluster="prod",etcd_endpoint="a:2379",job="any",instance="x:10379"}', values: '1x15 stale' }
      - { series: 'up{job="any",instance="y:10379"}', values: '_x18 1x22' }
      - { series: 'etcd_probe_json_gateway_enabled{etcd_cluster="prod",job="any",instance="y:10379"}', values: '_x18 1x22' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="lb:2379",job="any",instance="y:10379"}', values: '_x18 1x22' }
      - { series: 'etcd_probe_json_gateway_success{etcd_cluster="prod",etcd_endpoint="lb:2379",job="any",instance="y:10379"}', values: '_x18 0x22' }
      - { series: 'etcd_probe_json_gateway_failure_info{etcd_cluster="prod",etcd_endpoint="lb:2379",expected="unknown",reason="connect",job="any",instance="y:10379"}', values: '_x18 1x22' }
    promql_expr_test:
      - expr: 'last_over_time(ALERTS{alertstate="firing",alertname="EtcdJsonGatewayFailing"}[1d])'
        eval_time: 10m
        exp_samples: []
