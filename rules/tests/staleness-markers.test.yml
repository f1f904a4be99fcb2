# Federation and a restart of Prometheus lose staleness markers, so a series that disappears stays visible for five minutes.
rule_files: [../etcd-probe.rules.yml]
group_eval_order: [etcd-probe-identity, etcd-probe-outage, etcd-probe-cluster, etcd-probe-endpoint, etcd-probe-budget-sources, etcd-probe-error-budget, etcd-probe-upkeep]
evaluation_interval: 15s
tests:
  - name: 'Lease renewals that work again do not page'
    interval: 15s
    input_series:
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="a:2379",job="any",instance="x:10379"}', values: '1x24' }
      - { series: 'etcd_probe_endpoint_lease_info{etcd_cluster="prod",etcd_endpoint="a:2379",trouble="not_renewed",job="any",instance="x:10379"}', values: '_x4 1' }
      - { series: 'etcd_probe_success{etcd_cluster="prod",etcd_endpoint="a:2379",operation="lease",job="any",instance="x:10379"}', values: '1x1 0x2 1x19' }
    promql_expr_test:
      - expr: 'group by (alertname) (last_over_time(ALERTS{alertstate="firing"}[1d]))'
        eval_time: 6m
        exp_samples: []
  - name: 'A leader that is unknown again after a short outage does not page'
    interval: 15s
    input_series:
      - { series: 'etcd_probe_cluster_has_leader{etcd_cluster="prod",job="any",instance="x:10379"}', values: '_x4 0' }
      - { series: 'etcd_probe_cluster_success{etcd_cluster="prod",operation="get",job="any",instance="x:10379"}', values: '1x3 0 1x19' }
    promql_expr_test:
      - expr: 'group by (alertname) (last_over_time(ALERTS{alertstate="firing"}[1d]))'
        eval_time: 6m
        exp_samples: []
  - name: 'An alarm resolves when it has been disarmed'
    interval: 15s
    input_series:
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="a:2379",job="any",instance="x:10379"}', values: '1x24' }
      - { series: 'etcd_probe_member_alarm{etcd_cluster="prod",etcd_endpoint="a:2379",alarm="NOSPACE",alarm_member_id="a1",job="any",instance="x:10379"}', values: '1x3' }
      - { series: 'etcd_probe_endpoint_state{etcd_cluster="prod",etcd_endpoint="a:2379",state="healthy",job="any",instance="x:10379"}', values: '0x3 1x20' }
    promql_expr_test:
      - expr: 'group by (alertname) (ALERTS{alertstate="firing",alertname="EtcdAlarmNoSpace"})'
        eval_time: 45s
        exp_samples:
          - { labels: '{alertname="EtcdAlarmNoSpace"}', value: 1 }
      - expr: 'group by (alertname) (ALERTS{alertstate="firing",alertname="EtcdAlarmNoSpace"})'
        eval_time: 3m15s
        exp_samples: []
