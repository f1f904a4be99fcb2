# Boundary and isolation tests that span 40 minutes or more. See probe-alert-thresholds.test.yml.
rule_files: [../etcd-probe.rules.yml]
group_eval_order: [etcd-probe-identity, etcd-probe-outage, etcd-probe-cluster, etcd-probe-endpoint, etcd-probe-budget-sources, etcd-probe-error-budget, etcd-probe-upkeep]
evaluation_interval: 1m
tests:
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
      - { series: 'etcd_probe_cluster_attempts_total{etcd_cluster="few",operation="put",job="any",instance="x"}', values: '0+12x400' }
      - { series: 'etcd_probe_cluster_failures_total{etcd_cluster="few",operation="put",reason="timeout",job="any",instance="x"}', values: '0+0.8x200' }
      - { series: 'etcd_probe_cluster_attempts_total{etcd_cluster="too few",operation="put",job="any",instance="x"}', values: '0+4x400' }
      - { series: 'etcd_probe_cluster_failures_total{etcd_cluster="too few",operation="put",reason="timeout",job="any",instance="x"}', values: '0+0.4x200' }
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
        eval_time: 1h43m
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
      - { series: 'etcd_probe_cluster_attempts_total{etcd_cluster="few",operation="put",job="any",instance="x"}', values: '0+12x400' }
      - { series: 'etcd_probe_cluster_failures_total{etcd_cluster="few",operation="put",reason="timeout",job="any",instance="x"}', values: '0+0.2x300' }
      - { series: 'etcd_probe_cluster_attempts_total{etcd_cluster="too few",operation="put",job="any",instance="x"}', values: '0+2x400' }
      - { series: 'etcd_probe_cluster_failures_total{etcd_cluster="too few",operation="put",reason="timeout",job="any",instance="x"}', values: '0+0.1x300' }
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
      - { series: 'etcd_probe_cluster_put_excess_seconds_bucket{etcd_cluster="hour",job="any",instance="x",le="+Inf"}', values: '0+50x400' }
      - { series: 'etcd_probe_cluster_attempts_total{etcd_cluster="hour",operation="put",job="any",instance="x"}', values: '0+50x400' }
      - { series: 'etcd_probe_cluster_put_excess_seconds_bucket{etcd_cluster="hour",le="0.5",job="any",instance="x"}', values: '0+49.3x100 4977.5+47.5x99' }
      - { series: 'etcd_probe_cluster_put_excess_seconds_bucket{etcd_cluster="hour",job="any",instance="y",le="+Inf"}', values: '0+50x400' }
      - { series: 'etcd_probe_cluster_attempts_total{etcd_cluster="hour",operation="put",job="any",instance="y"}', values: '0+50x400' }
      - { series: 'etcd_probe_cluster_put_excess_seconds_bucket{etcd_cluster="hour",le="0.5",job="any",instance="y"}', values: '0+49.3x100 4977.5+47.5x99' }
      - { series: 'etcd_probe_cluster_put_excess_seconds_bucket{etcd_cluster="less in an hour",job="any",instance="x",le="+Inf"}', values: '0+50x400' }
      - { series: 'etcd_probe_cluster_attempts_total{etcd_cluster="less in an hour",operation="put",job="any",instance="x"}', values: '0+50x400' }
      - { series: 'etcd_probe_cluster_put_excess_seconds_bucket{etcd_cluster="less in an hour",le="0.5",job="any",instance="x"}', values: '0+49.6x100 5007.5+47.5x99' }
      - { series: 'etcd_probe_cluster_put_excess_seconds_bucket{etcd_cluster="less in an hour",job="any",instance="y",le="+Inf"}', values: '0+50x400' }
      - { series: 'etcd_probe_cluster_attempts_total{etcd_cluster="less in an hour",operation="put",job="any",instance="y"}', values: '0+50x400' }
      - { series: 'etcd_probe_cluster_put_excess_seconds_bucket{etcd_cluster="less in an hour",le="0.5",job="any",instance="y"}', values: '0+49.6x100 5007.5+47.5x99' }
      - { series: 'etcd_probe_cluster_put_excess_seconds_bucket{etcd_cluster="minutes",job="any",instance="x",le="+Inf"}', values: '0+50x400' }
      - { series: 'etcd_probe_cluster_attempts_total{etcd_cluster="minutes",operation="put",job="any",instance="x"}', values: '0+50x400' }
      - { series: 'etcd_probe_cluster_put_excess_seconds_bucket{etcd_cluster="minutes",le="0.5",job="any",instance="x"}', values: '0+47.5x100 4799.15+49.15x99' }
      - { series: 'etcd_probe_cluster_put_excess_seconds_bucket{etcd_cluster="minutes",job="any",instance="y",le="+Inf"}', values: '0+50x400' }
      - { series: 'etcd_probe_cluster_attempts_total{etcd_cluster="minutes",operation="put",job="any",instance="y"}', values: '0+50x400' }
      - { series: 'etcd_probe_cluster_put_excess_seconds_bucket{etcd_cluster="minutes",le="0.5",job="any",instance="y"}', values: '0+47.5x100 4799.15+49.15x99' }
      - { series: 'etcd_probe_cluster_put_excess_seconds_bucket{etcd_cluster="less in minutes",job="any",instance="x",le="+Inf"}', values: '0+50x400' }
      - { series: 'etcd_probe_cluster_attempts_total{etcd_cluster="less in minutes",operation="put",job="any",instance="x"}', values: '0+50x400' }
      - { series: 'etcd_probe_cluster_put_excess_seconds_bucket{etcd_cluster="less in minutes",le="0.5",job="any",instance="x"}', values: '0+47.5x100 4799.4+49.4x99' }
      - { series: 'etcd_probe_cluster_put_excess_seconds_bucket{etcd_cluster="less in minutes",job="any",instance="y",le="+Inf"}', values: '0+50x400' }
      - { series: 'etcd_probe_cluster_attempts_total{etcd_cluster="less in minutes",operation="put",job="any",instance="y"}', values: '0+50x400' }
      - { series: 'etcd_probe_cluster_put_excess_seconds_bucket{etcd_cluster="less in minutes",le="0.5",job="any",instance="y"}', values: '0+47.5x100 4799.4+49.4x99' }
      - { series: 'etcd_probe_cluster_put_excess_seconds_bucket{etcd_cluster="few",job="any",instance="x",le="+Inf"}', values: '0+12x400' }
      - { series: 'etcd_probe_cluster_attempts_total{etcd_cluster="few",operation="put",job="any",instance="x"}', values: '0+12x400' }
      - { series: 'etcd_probe_cluster_put_excess_seconds_bucket{etcd_cluster="few",le="0.5",job="any",instance="x"}', values: '0+11.2x200' }
      - { series: 'etcd_probe_cluster_put_excess_seconds_bucket{etcd_cluster="too few",job="any",instance="x",le="+Inf"}', values: '0+4x400' }
      - { series: 'etcd_probe_cluster_attempts_total{etcd_cluster="too few",operation="put",job="any",instance="x"}', values: '0+4x400' }
      - { series: 'etcd_probe_cluster_put_excess_seconds_bucket{etcd_cluster="too few",le="0.5",job="any",instance="x"}', values: '0+3.6x200' }
    promql_expr_test:
      - expr: 'count by (etcd_cluster) (ALERTS{alertname="EtcdWriteLatencyBudgetBurn",alertstate="firing",severity="critical"}) > bool 0'
        eval_time: 1h48m
        exp_samples:
          - { labels: '{etcd_cluster="hour"}', value: 1 }
          - { labels: '{etcd_cluster="minutes"}', value: 1 }
          - { labels: '{etcd_cluster="few"}', value: 1 }
          - { labels: '{etcd_cluster="less in minutes"}', value: 1 } # This one only keeps firing.
      - expr: 'count by (etcd_cluster) (ALERTS{alertname="EtcdWriteLatencyBudgetBurn",alertstate="firing",severity="critical",etcd_cluster=~".*minutes"}) > bool 0'
        eval_time: 2h16m
        exp_samples:
          - { labels: '{etcd_cluster="minutes"}', value: 1 }
  - name: 'EtcdWriteLatencyBudgetBurn: critical after two minutes'
    interval: 1m
    input_series:
      - { series: 'etcd_probe_cluster_put_excess_seconds_bucket{etcd_cluster="sudden",job="any",instance="x",le="+Inf"}', values: '0+50x400' }
      - { series: 'etcd_probe_cluster_attempts_total{etcd_cluster="sudden",operation="put",job="any",instance="x"}', values: '0+50x400' }
      - { series: 'etcd_probe_cluster_put_excess_seconds_bucket{etcd_cluster="sudden",le="0.5",job="any",instance="x"}', values: '0+50x100 5025+25x99' }
      - { series: 'etcd_probe_cluster_put_excess_seconds_bucket{etcd_cluster="sudden",job="any",instance="y",le="+Inf"}', values: '0+50x400' }
      - { series: 'etcd_probe_cluster_attempts_total{etcd_cluster="sudden",operation="put",job="any",instance="y"}', values: '0+50x400' }
      - { series: 'etcd_probe_cluster_put_excess_seconds_bucket{etcd_cluster="sudden",le="0.5",job="any",instance="y"}', values: '0+50x100 5025+25x99' }
    promql_expr_test:
      - expr: 'count by (etcd_cluster) (ALERTS{alertname="EtcdWriteLatencyBudgetBurn",alertstate="firing",severity="critical"}) > bool 0'
        eval_time: 1h43m
      - expr: 'count by (etcd_cluster) (ALERTS{alertname="EtcdWriteLatencyBudgetBurn",alertstate="firing",severity="critical"}) > bool 0'
        eval_time: 1h45m
        exp_samples:
          - { labels: '{etcd_cluster="sudden"}', value: 1 }
  - name: 'EtcdWriteLatencyBudgetBurn: warning above 0.6% over both 6h and 30m, after 15 minutes'
    interval: 1m
    input_series:
      - { series: 'etcd_probe_cluster_put_excess_seconds_bucket{etcd_cluster="hours",job="any",instance="x",le="+Inf"}', values: '0+50x400' }
      - { series: 'etcd_probe_cluster_attempts_total{etcd_cluster="hours",operation="put",job="any",instance="x"}', values: '0+50x400' }
      - { series: 'etcd_probe_cluster_put_excess_seconds_bucket{etcd_cluster="hours",le="0.5",job="any",instance="x"}', values: '0+49.75x90 4526.75+49.25x199' }
      - { series: 'etcd_probe_cluster_put_excess_seconds_bucket{etcd_cluster="hours",job="any",instance="y",le="+Inf"}', values: '0+50x400' }
      - { series: 'etcd_probe_cluster_attempts_total{etcd_cluster="hours",operation="put",job="any",instance="y"}', values: '0+50x400' }
      - { series: 'etcd_probe_cluster_put_excess_seconds_bucket{etcd_cluster="hours",le="0.5",job="any",instance="y"}', values: '0+49.75x90 4526.75+49.25x199' }
      - { series: 'etcd_probe_cluster_put_excess_seconds_bucket{etcd_cluster="less in hours",job="any",instance="x",le="+Inf"}', values: '0+50x400' }
      - { series: 'etcd_probe_cluster_attempts_total{etcd_cluster="less in hours",operation="put",job="any",instance="x"}', values: '0+50x400' }
      - { series: 'etcd_probe_cluster_put_excess_seconds_bucket{etcd_cluster="less in hours",le="0.5",job="any",instance="x"}', values: '0+49.85x90 4536.1+49.6x199' }
      - { series: 'etcd_probe_cluster_put_excess_seconds_bucket{etcd_cluster="less in hours",job="any",instance="y",le="+Inf"}', values: '0+50x400' }
      - { series: 'etcd_probe_cluster_attempts_total{etcd_cluster="less in hours",operation="put",job="any",instance="y"}', values: '0+50x400' }
      - { series: 'etcd_probe_cluster_put_excess_seconds_bucket{etcd_cluster="less in hours",le="0.5",job="any",instance="y"}', values: '0+49.85x90 4536.1+49.6x199' }
      - { series: 'etcd_probe_cluster_put_excess_seconds_bucket{etcd_cluster="minutes",job="any",instance="x",le="+Inf"}', values: '0+50x400' }
      - { series: 'etcd_probe_cluster_attempts_total{etcd_cluster="minutes",operation="put",job="any",instance="x"}', values: '0+50x400' }
      - { series: 'etcd_probe_cluster_put_excess_seconds_bucket{etcd_cluster="minutes",le="0.5",job="any",instance="x"}', values: '0+49x90 4459.65+49.65x199' }
      - { series: 'etcd_probe_cluster_put_excess_seconds_bucket{etcd_cluster="minutes",job="any",instance="y",le="+Inf"}', values: '0+50x400' }
      - { series: 'etcd_probe_cluster_attempts_total{etcd_cluster="minutes",operation="put",job="any",instance="y"}', values: '0+50x400' }
      - { series: 'etcd_probe_cluster_put_excess_seconds_bucket{etcd_cluster="minutes",le="0.5",job="any",instance="y"}', values: '0+49x90 4459.65+49.65x199' }
      - { series: 'etcd_probe_cluster_put_excess_seconds_bucket{etcd_cluster="less in minutes",job="any",instance="x",le="+Inf"}', values: '0+50x400' }
      - { series: 'etcd_probe_cluster_attempts_total{etcd_cluster="less in minutes",operation="put",job="any",instance="x"}', values: '0+50x400' }
      - { series: 'etcd_probe_cluster_put_excess_seconds_bucket{etcd_cluster="less in minutes",le="0.5",job="any",instance="x"}', values: '0+49x90 4459.75+49.75x199' }
      - { series: 'etcd_probe_cluster_put_excess_seconds_bucket{etcd_cluster="less in minutes",job="any",instance="y",le="+Inf"}', values: '0+50x400' }
      - { series: 'etcd_probe_cluster_attempts_total{etcd_cluster="less in minutes",operation="put",job="any",instance="y"}', values: '0+50x400' }
      - { series: 'etcd_probe_cluster_put_excess_seconds_bucket{etcd_cluster="less in minutes",le="0.5",job="any",instance="y"}', values: '0+49x90 4459.75+49.75x199' }
      - { series: 'etcd_probe_cluster_put_excess_seconds_bucket{etcd_cluster="few",job="any",instance="x",le="+Inf"}', values: '0+12x400' }
      - { series: 'etcd_probe_cluster_attempts_total{etcd_cluster="few",operation="put",job="any",instance="x"}', values: '0+12x400' }
      - { series: 'etcd_probe_cluster_put_excess_seconds_bucket{etcd_cluster="few",le="0.5",job="any",instance="x"}', values: '0+11.8x300' }
      - { series: 'etcd_probe_cluster_put_excess_seconds_bucket{etcd_cluster="too few",job="any",instance="x",le="+Inf"}', values: '0+2x400' }
      - { series: 'etcd_probe_cluster_attempts_total{etcd_cluster="too few",operation="put",job="any",instance="x"}', values: '0+2x400' }
      - { series: 'etcd_probe_cluster_put_excess_seconds_bucket{etcd_cluster="too few",le="0.5",job="any",instance="x"}', values: '0+1.9x300' }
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
          - { labels: '{etcd_cluster="less in minutes"}', value: 1 } # This one only keeps firing.
      - expr: 'count by (etcd_cluster) (ALERTS{alertname="EtcdWriteLatencyBudgetBurn",alertstate="firing",severity="warning",etcd_cluster=~".*minutes"}) > bool 0'
        eval_time: 3h3m
        exp_samples:
          - { labels: '{etcd_cluster="minutes"}', value: 1 }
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
        eval_time: 59m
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
        eval_time: 59m
      - expr: 'count by (etcd_cluster) (ALERTS{alertname="EtcdVersionsDiffer",alertstate="firing"}) > bool 0'
        eval_time: 1h
        exp_samples:
          - { labels: '{etcd_cluster="prod"}', value: 1 }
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
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="near",etcd_endpoint="a:2379",job="any",instance="x:10379"}', values: '_x120 1x90' }
      - { series: 'etcd_probe_exporter_client_certificate_not_after_timestamp_seconds{etcd_cluster="near",job="any",instance="x:10379"}', values: '_x120 93514x90' }
      - { series: 'etcd_probe_exporter_client_certificate_not_before_timestamp_seconds{etcd_cluster="near",job="any",instance="x:10379"}', values: '_x120 -770486x90' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="far",etcd_endpoint="a:2379",job="any",instance="x:10379"}', values: '_x120 1x90' }
      - { series: 'etcd_probe_exporter_client_certificate_not_after_timestamp_seconds{etcd_cluster="far",job="any",instance="x:10379"}', values: '_x120 115200x90' }
      - { series: 'etcd_probe_exporter_client_certificate_not_before_timestamp_seconds{etcd_cluster="far",job="any",instance="x:10379"}', values: '_x120 -1234800x90' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="young",etcd_endpoint="a:2379",job="any",instance="x:10379"}', values: '_x120 1x90' }
      - { series: 'etcd_probe_exporter_client_certificate_not_after_timestamp_seconds{etcd_cluster="young",job="any",instance="x:10379"}', values: '_x120 93514x90' }
      - { series: 'etcd_probe_exporter_client_certificate_not_before_timestamp_seconds{etcd_cluster="young",job="any",instance="x:10379"}', values: '_x120 -625766x90' }
    promql_expr_test:
      - expr: 'count by (etcd_cluster, etcd_endpoint, side) (ALERTS{alertname="EtcdCertificateExpiring",alertstate="firing",severity="critical"}) > bool 0'
        eval_time: 2h4m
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
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="near",etcd_endpoint="a:2379",job="any",instance="x:10379"}', values: '_x120 1x90' }
      - { series: 'etcd_probe_exporter_client_certificate_not_after_timestamp_seconds{etcd_cluster="near",job="any",instance="x:10379"}', values: '_x120 2596608x90' }
      - { series: 'etcd_probe_exporter_client_certificate_not_before_timestamp_seconds{etcd_cluster="near",job="any",instance="x:10379"}', values: '_x120 -5187176x90' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="far",etcd_endpoint="a:2379",job="any",instance="x:10379"}', values: '_x120 1x90' }
      - { series: 'etcd_probe_exporter_client_certificate_not_after_timestamp_seconds{etcd_cluster="far",job="any",instance="x:10379"}', values: '_x120 3247200x90' }
      - { series: 'etcd_probe_exporter_client_certificate_not_before_timestamp_seconds{etcd_cluster="far",job="any",instance="x:10379"}', values: '_x120 -8914962x90' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="young",etcd_endpoint="a:2379",job="any",instance="x:10379"}', values: '_x120 1x90' }
      - { series: 'etcd_probe_exporter_client_certificate_not_after_timestamp_seconds{etcd_cluster="young",job="any",instance="x:10379"}', values: '_x120 2596608x90' }
      - { series: 'etcd_probe_exporter_client_certificate_not_before_timestamp_seconds{etcd_cluster="young",job="any",instance="x:10379"}', values: '_x120 -3883392x90' }
    promql_expr_test:
      - expr: 'count by (etcd_cluster, etcd_endpoint, side) (ALERTS{alertname="EtcdCertificateExpiring",alertstate="firing",severity="warning"}) > bool 0'
        eval_time: 2h59m
      - expr: 'count by (etcd_cluster, etcd_endpoint, side) (ALERTS{alertname="EtcdCertificateExpiring",alertstate="firing",severity="warning"}) > bool 0'
        eval_time: 3h
        exp_samples:
          - { labels: '{etcd_cluster="prod",etcd_endpoint="near:2379",side="client"}', value: 1 }
          - { labels: '{etcd_cluster="prod",etcd_endpoint="ca:2379",side="client"}', value: 1 }
          - { labels: '{etcd_cluster="near"}', value: 1 }
