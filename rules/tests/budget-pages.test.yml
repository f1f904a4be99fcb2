# The budgets in an exporter's first hour, and around an outage. minimal/budget-pages.test.yml has the same cases.
rule_files: [../etcd-probe.rules.yml]
group_eval_order: [etcd-probe-identity, etcd-probe-outage, etcd-probe-cluster, etcd-probe-endpoint, etcd-probe-budget-sources, etcd-probe-error-budget, etcd-probe-upkeep]
evaluation_interval: 30s
tests:
  - name: 'In the first hour, 9 failed writes do not page and more do, with a probe every 5s'
    interval: 30s
    input_series:
      - { series: 'etcd_probe_cluster_attempts_total{etcd_cluster="few",job="any",instance="x:10379",operation="put"}', values: '0+6x30' }
      - { series: 'etcd_probe_cluster_failures_total{etcd_cluster="few",job="any",instance="x:10379",operation="put",reason="timeout"}', values: '0 0+1x9 9x19' }
      - { series: 'etcd_probe_cluster_attempts_total{etcd_cluster="many",job="any",instance="x:10379",operation="put"}', values: '0+6x30' }
      - { series: 'etcd_probe_cluster_failures_total{etcd_cluster="many",job="any",instance="x:10379",operation="put",reason="timeout"}', values: '0 0+1x29' }
      - { series: 'etcd_probe_cluster_attempts_total{etcd_cluster="restarted",job="any",instance="x:10379",operation="put"}', values: '0+6x5 0+6x24' }
      - { series: 'etcd_probe_cluster_failures_total{etcd_cluster="restarted",job="any",instance="x:10379",operation="put",reason="timeout"}', values: '0x6 1+1x8 9x14' }
    promql_expr_test:
      - expr: 'group by (etcd_cluster, etcd_problem) (last_over_time(ALERTS{alertname="EtcdWriteErrorBudgetBurn",alertstate="firing",severity="critical"}[1d]))'
        eval_time: 15m
        exp_samples:
          - { labels: '{etcd_cluster="many",etcd_problem="budget"}', value: 1 }
  - name: 'In the first hour, 9 slow writes do not page and 12 do'
    interval: 30s
    input_series:
      - { series: 'etcd_probe_cluster_attempts_total{etcd_cluster="few",job="any",instance="x:10379",operation="put"}', values: '0+6x30' }
      - { series: 'etcd_probe_cluster_put_excess_seconds_bucket{etcd_cluster="few",job="any",instance="x:10379",le="+Inf"}', values: '0+6x30' }
      - { series: 'etcd_probe_cluster_put_excess_seconds_bucket{etcd_cluster="few",job="any",instance="x:10379",le="0.5"}', values: '0 6+5x9 57+6x19' }
      - { series: 'etcd_probe_cluster_attempts_total{etcd_cluster="many",job="any",instance="x:10379",operation="put"}', values: '0+6x30' }
      - { series: 'etcd_probe_cluster_put_excess_seconds_bucket{etcd_cluster="many",job="any",instance="x:10379",le="+Inf"}', values: '0+6x30' }
      - { series: 'etcd_probe_cluster_put_excess_seconds_bucket{etcd_cluster="many",job="any",instance="x:10379",le="0.5"}', values: '0 6+5x12 72+6x16' }
    promql_expr_test:
      - expr: 'group by (etcd_cluster) (last_over_time(ALERTS{alertname="EtcdWriteLatencyBudgetBurn",alertstate="firing",severity="critical"}[1d]))'
        eval_time: 15m
        exp_samples:
          - { labels: '{etcd_cluster="many"}', value: 1 }
  - name: 'In the first hour, the number follows the probe interval: 8 failed writes page with a probe every 15s'
    interval: 30s
    input_series:
      - { series: 'etcd_probe_cluster_attempts_total{etcd_cluster="prod",job="any",instance="x:10379",operation="put"}', values: '0+2x30' }
      - { series: 'etcd_probe_cluster_failures_total{etcd_cluster="prod",job="any",instance="x:10379",operation="put",reason="timeout"}', values: '0x3 1 1 2 2 3 3 4 4 5 5 6 6 7 7 8x12' }
    promql_expr_test:
      - expr: 'group by (etcd_cluster, etcd_problem) (last_over_time(ALERTS{alertname="EtcdWriteErrorBudgetBurn",alertstate="firing",severity="critical"}[1d]))'
        eval_time: 15m
        exp_samples:
          - { labels: '{etcd_cluster="prod",etcd_problem="budget"}', value: 1 }
  - name: 'An outage rings once: the budget does not begin during it or afterward'
    interval: 30s
    input_series:
      - { series: 'etcd_probe_cluster_attempts_total{etcd_cluster="prod",job="any",instance="x:10379",operation="put"}', values: '0+6x60' }
      - { series: 'etcd_probe_cluster_failures_total{etcd_cluster="prod",job="any",instance="x:10379",operation="put",reason="timeout"}', values: '0x9 6+6x11 72x38' }
      - { series: 'etcd_probe_cluster_writable{etcd_cluster="prod",job="any",instance="x:10379"}', values: '1x9 0x11 1x38' }
    promql_expr_test:
      - expr: 'group by (etcd_cluster) (ALERTS{alertname="EtcdClusterWritesFailing",alertstate="firing"})'
        eval_time: 8m
        exp_samples:
          - { labels: '{etcd_cluster="prod"}', value: 1 }
      - expr: 'group by (etcd_cluster, etcd_problem) (last_over_time(ALERTS{alertname="EtcdWriteErrorBudgetBurn",alertstate="firing",severity="critical"}[1d]))'
        eval_time: 30m
        exp_samples: []
  - name: 'A crash loop pages two minutes after the alert for the outage has resolved'
    interval: 30s
    input_series:
      - { series: 'etcd_probe_cluster_attempts_total{etcd_cluster="prod",job="any",instance="x:10379",operation="put"}', values: '0+6x30' }
      - { series: 'etcd_probe_cluster_failures_total{etcd_cluster="prod",job="any",instance="x:10379",operation="put",reason="timeout"}', values: '0x9 6+6x3 26+2x16' }
      - { series: 'etcd_probe_cluster_writable{etcd_cluster="prod",job="any",instance="x:10379"}', values: '1x9 0x3 1x16' }
    promql_expr_test:
      - expr: 'group by (etcd_cluster) (ALERTS{alertname="EtcdClusterWritesFailing",alertstate="firing"})'
        eval_time: 6m30s
        exp_samples:
          - { labels: '{etcd_cluster="prod"}', value: 1 }
      - expr: 'group by (etcd_cluster, etcd_problem) (last_over_time(ALERTS{alertname="EtcdWriteErrorBudgetBurn",alertstate="firing",severity="critical"}[1d]))'
        eval_time: 10m
        exp_samples: []
      - expr: 'group by (etcd_cluster, etcd_problem) (last_over_time(ALERTS{alertname="EtcdWriteErrorBudgetBurn",alertstate="firing",severity="critical"}[1d]))'
        eval_time: 11m30s
        exp_samples:
          - { labels: '{etcd_cluster="prod",etcd_problem="budget"}', value: 1 }
  - name: 'The outage of another cluster delays nothing'
    interval: 30s
    input_series:
      - { series: 'etcd_probe_cluster_attempts_total{etcd_cluster="prod",job="any",instance="x:10379",operation="put"}', values: '0+6x30' }
      - { series: 'etcd_probe_cluster_failures_total{etcd_cluster="prod",job="any",instance="x:10379",operation="put",reason="timeout"}', values: '0x9 6+6x20' }
      - { series: 'etcd_probe_cluster_writable{etcd_cluster="prod",job="any",instance="x:10379"}', values: '1x9 0x20' }
      - { series: 'etcd_probe_cluster_attempts_total{etcd_cluster="other",job="any",instance="x:10379",operation="put"}', values: '0+6x30' }
      - { series: 'etcd_probe_cluster_failures_total{etcd_cluster="other",job="any",instance="x:10379",operation="put",reason="timeout"}', values: '0x9 2+2x20' }
      - { series: 'etcd_probe_cluster_writable{etcd_cluster="other",job="any",instance="x:10379"}', values: '1x30' }
    promql_expr_test:
      - expr: 'group by (etcd_cluster, etcd_problem) (last_over_time(ALERTS{alertname="EtcdWriteErrorBudgetBurn",alertstate="firing",severity="critical"}[1d]))'
        eval_time: 11m
        exp_samples:
          - { labels: '{etcd_cluster="other",etcd_problem="budget"}', value: 1 }
  - name: 'A restart that fails two writes a few minutes after an outage does not page'
    interval: 30s
    input_series:
      - { series: 'etcd_probe_cluster_attempts_total{etcd_cluster="prod",job="any",instance="x:10379",operation="put"}', values: '0+6x32' }
      - { series: 'etcd_probe_cluster_failures_total{etcd_cluster="prod",job="any",instance="x:10379",operation="put",reason="timeout"}', values: '0x9 6+6x3 24x5 26x12' }
      - { series: 'etcd_probe_cluster_writable{etcd_cluster="prod",job="any",instance="x:10379"}', values: '1x9 0x3 1x18' }
    promql_expr_test:
      - expr: 'group by (etcd_cluster) (ALERTS{alertname="EtcdClusterWritesFailing",alertstate="firing"})'
        eval_time: 6m30s
        exp_samples:
          - { labels: '{etcd_cluster="prod"}', value: 1 }
      - expr: 'group by (etcd_cluster, etcd_problem) (last_over_time(ALERTS{alertname="EtcdWriteErrorBudgetBurn",alertstate="firing",severity="critical"}[1d]))'
        eval_time: 16m
        exp_samples: []
  - name: 'A budget that already fires continues through an outage, which has another group'
    interval: 30s
    input_series:
      - { series: 'etcd_probe_cluster_attempts_total{etcd_cluster="prod",job="any",instance="x:10379",operation="put"}', values: '0+6x60' }
      - { series: 'etcd_probe_cluster_failures_total{etcd_cluster="prod",job="any",instance="x:10379",operation="put",reason="timeout"}', values: '0+2x19 44+6x9 100+2x30' }
      - { series: 'etcd_probe_cluster_writable{etcd_cluster="prod",job="any",instance="x:10379"}', values: '1x19 0x9 1x30' }
    promql_expr_test:
      - expr: 'group by (etcd_cluster, etcd_problem) (ALERTS{alertname="EtcdWriteErrorBudgetBurn",alertstate="firing",severity="critical"})'
        eval_time: 9m
        exp_samples:
          - { labels: '{etcd_cluster="prod",etcd_problem="budget"}', value: 1 }
      - expr: 'group by (etcd_cluster) (ALERTS{alertname="EtcdClusterWritesFailing",alertstate="firing"})'
        eval_time: 12m
        exp_samples:
          - { labels: '{etcd_cluster="prod"}', value: 1 }
      - expr: 'group by (etcd_cluster) (count_over_time(ALERTS{alertname="EtcdWriteErrorBudgetBurn",alertstate="firing",severity="critical"}[20m15s]) == 41)'
        eval_time: 30m
        exp_samples:
          - { labels: '{etcd_cluster="prod"}', value: 1 }
  - name: 'With 1m scrapes, a crash loop after an outage pages and the outage alone does not'
    interval: 1m
    input_series:
      - { series: 'etcd_probe_cluster_attempts_total{etcd_cluster="loop",job="any",instance="x:10379",operation="put"}', values: '0+12x15' }
      - { series: 'etcd_probe_cluster_failures_total{etcd_cluster="loop",job="any",instance="x:10379",operation="put",reason="timeout"}', values: '0x4 12+12x1 28+4x8' }
      - { series: 'etcd_probe_cluster_writable{etcd_cluster="loop",job="any",instance="x:10379"}', values: '1x4 0x1 1x8' }
      - { series: 'etcd_probe_cluster_attempts_total{etcd_cluster="once",job="any",instance="x:10379",operation="put"}', values: '0+12x15' }
      - { series: 'etcd_probe_cluster_failures_total{etcd_cluster="once",job="any",instance="x:10379",operation="put",reason="timeout"}', values: '0x4 12+12x1 30x8' }
      - { series: 'etcd_probe_cluster_writable{etcd_cluster="once",job="any",instance="x:10379"}', values: '1x4 0x1 1x8' }
    promql_expr_test:
      - expr: 'group by (etcd_cluster) (ALERTS{alertname="EtcdClusterWritesFailing",alertstate="firing"})'
        eval_time: 7m
        exp_samples:
          - { labels: '{etcd_cluster="loop"}', value: 1 }
          - { labels: '{etcd_cluster="once"}', value: 1 }
      - expr: 'group by (etcd_cluster, etcd_problem) (last_over_time(ALERTS{alertname="EtcdWriteErrorBudgetBurn",alertstate="firing",severity="critical"}[1d]))'
        eval_time: 15m
        exp_samples:
          - { labels: '{etcd_cluster="loop",etcd_problem="budget"}', value: 1 }
