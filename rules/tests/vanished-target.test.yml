# The target of the last exporter disappears from Prometheus for over a day.
rule_files: [../etcd-probe-exporter.rules.yml]
evaluation_interval: 1m
tests:
  - name: 'The page ends after a day, and the ticket lasts until an exporter returns'
    interval: 1m
    input_series:
      - { series: 'up{job="any",instance="old:10379"}', values: '1x5 stale' }
      - { series: 'etcd_probe_exporter_build_info{job="any",instance="old:10379"}', values: '1x5 stale' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="a:2379",job="any",instance="old:10379"}', values: '1x5 stale' }
      - { series: 'up{job="any",instance="new:10379"}', values: '_x1470 1x10' }
      - { series: 'etcd_probe_exporter_build_info{job="any",instance="new:10379"}', values: '_x1470 1x10' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="a:2379",job="any",instance="new:10379"}', values: '_x1470 1x10' }
    promql_expr_test:
      - expr: 'group by (etcd_cluster) (ALERTS{alertstate="firing",alertname="EtcdClusterNotMonitored"})'
        eval_time: 24h
        exp_samples: [{ labels: '{etcd_cluster="prod"}', value: 1 }]
      - expr: 'group by (etcd_cluster) (ALERTS{alertstate="firing",alertname="EtcdClusterNotMonitored"})'
        eval_time: 24h15m
        exp_samples: []
      - expr: 'group(count_over_time(ALERTS{alertstate="firing",alertname="EtcdProbeExporterDown"}[24h10m30s]) == 1451)'
        eval_time: 24h29m
        exp_samples: [{ labels: '{}', value: 1 }]
      - expr: 'group(ALERTS{alertstate="firing",alertname="EtcdProbeExporterDown"})'
        eval_time: 24h35m
        exp_samples: []
