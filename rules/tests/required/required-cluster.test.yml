# UnmonitoredClusterTests runs this file with the setting required_clusters="required, a.b".
rule_files: [../etcd-probe-exporter.rules.yml]
evaluation_interval: 1m
tests:
  - name: 'Only a required cluster pages when its target is removed and another exporter remains'
    interval: 1m
    input_series:
      - { series: 'up{job="any",instance="remains:10379"}', values: '1x15' }
      - { series: 'etcd_probe_exporter_build_info{job="any",instance="remains:10379"}', values: '1x15' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="other",etcd_endpoint="a:2379",job="any",instance="remains:10379"}', values: '1x15' }
      - { series: 'up{job="any",instance="removed:10379"}', values: '1x5 stale' }
      - { series: 'etcd_probe_exporter_build_info{job="any",instance="removed:10379"}', values: '1x5 stale' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="required",etcd_endpoint="a:2379",job="any",instance="removed:10379"}', values: '1x5 stale' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="a.b",etcd_endpoint="a:2379",job="any",instance="removed:10379"}', values: '1x5 stale' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="a-b",etcd_endpoint="a:2379",job="any",instance="removed:10379"}', values: '1x5 stale' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="required-2",etcd_endpoint="a:2379",job="any",instance="removed:10379"}', values: '1x5 stale' }
    promql_expr_test:
      - expr: 'group by (etcd_cluster) (last_over_time(ALERTS{alertstate="firing",alertname="EtcdClusterNotMonitored"}[1d]))'
        eval_time: 8m
        exp_samples: []
      - expr: 'group by (etcd_cluster) (ALERTS{alertstate="firing",alertname="EtcdClusterNotMonitored"})'
        eval_time: 9m
        exp_samples: [{ labels: '{etcd_cluster="required"}', value: 1 }, { labels: '{etcd_cluster="a.b"}', value: 1 }]
      - expr: 'group by (etcd_cluster) (last_over_time(ALERTS{alertstate="firing",alertname="EtcdClusterNotMonitored"}[1d]))'
        eval_time: 15m
        exp_samples: [{ labels: '{etcd_cluster="required"}', value: 1 }, { labels: '{etcd_cluster="a.b"}', value: 1 }]
  - name: 'Only a required cluster pages when it is removed from the file'
    interval: 1m
    input_series:
      - { series: 'up{job="any",instance="x:10379"}', values: '1x15' }
      - { series: 'etcd_probe_exporter_build_info{job="any",instance="x:10379"}', values: '1x15' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="kept",etcd_endpoint="a:2379",job="any",instance="x:10379"}', values: '1x15' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="required",etcd_endpoint="a:2379",job="any",instance="x:10379"}', values: '1x5 stale' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="optional",etcd_endpoint="a:2379",job="any",instance="x:10379"}', values: '1x5 stale' }
    promql_expr_test:
      - expr: 'group by (etcd_cluster) (last_over_time(ALERTS{alertstate="firing",alertname="EtcdClusterNotMonitored"}[1d]))'
        eval_time: 8m
        exp_samples: []
      - expr: 'group by (etcd_cluster) (ALERTS{alertstate="firing",alertname="EtcdClusterNotMonitored"})'
        eval_time: 9m
        exp_samples: [{ labels: '{etcd_cluster="required"}', value: 1 }]
      - expr: 'group by (etcd_cluster) (last_over_time(ALERTS{alertstate="firing",alertname="EtcdClusterNotMonitored"}[1d]))'
        eval_time: 15m
        exp_samples: [{ labels: '{etcd_cluster="required"}', value: 1 }]
  - name: 'A required cluster stays quiet in a rollout, with one pod down, and if it was never reported'
    interval: 1m
    input_series:
      - { series: 'up{job="any",instance="old:10379"}', values: '1x5 stale' }
      - { series: 'etcd_probe_exporter_build_info{job="any",instance="old:10379"}', values: '1x5 stale' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="required",etcd_endpoint="a:2379",job="any",instance="old:10379"}', values: '1x5 stale' }
      - { series: 'up{job="any",instance="new:10379"}', values: '_x8 1x12' }
      - { series: 'etcd_probe_exporter_build_info{job="any",instance="new:10379"}', values: '_x8 1x12' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="required",etcd_endpoint="a:2379",job="any",instance="new:10379"}', values: '_x8 1x12' }
      - { series: 'up{job="any",instance="down:10379"}', values: '1x3 0x17' }
      - { series: 'etcd_probe_exporter_build_info{job="any",instance="down:10379"}', values: '1x3 stale' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="required",etcd_endpoint="a:2379",job="any",instance="down:10379"}', values: '1x3 stale' }
    promql_expr_test:
      - expr: 'group by (etcd_cluster) (last_over_time(ALERTS{alertstate="firing",alertname="EtcdClusterNotMonitored"}[1d]))'
        eval_time: 20m
        exp_samples: []
