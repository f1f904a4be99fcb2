# EtcdClusterNotMonitored, in the cases that the paging scorecard lacks. Most changes happen at 6m.
rule_files: [../etcd-probe-exporter.rules.yml]
evaluation_interval: 1m
tests:
  - name: 'A shard that dies pages for its own clusters after three minutes, until its scrapes succeed'
    interval: 1m
    input_series:
      - { series: 'up{job="any",instance="shard-0:10379"}', values: '1x5 0x9 1x5' }
      - { series: 'etcd_probe_exporter_build_info{job="any",instance="shard-0:10379"}', values: '1x5 stale _x9 1x5' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="a",etcd_endpoint="a:2379",job="any",instance="shard-0:10379"}', values: '1x5 stale _x9 1x5' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="b",etcd_endpoint="a:2379",job="any",instance="shard-0:10379"}', values: '1x5 stale _x9 1x5' }
      - { series: 'up{job="any",instance="shard-1:10379"}', values: '1x21' }
      - { series: 'etcd_probe_exporter_build_info{job="any",instance="shard-1:10379"}', values: '1x21' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="c",etcd_endpoint="a:2379",job="any",instance="shard-1:10379"}', values: '1x21' }
    promql_expr_test:
      - expr: 'group by (etcd_cluster) (last_over_time(ALERTS{alertstate="firing",alertname="EtcdClusterNotMonitored"}[1d]))'
        eval_time: 8m
        exp_samples: []
      - expr: 'group by (etcd_cluster) (ALERTS{alertstate="firing",alertname="EtcdClusterNotMonitored"})'
        eval_time: 9m
        exp_samples: [{ labels: '{etcd_cluster="a"}', value: 1 }, { labels: '{etcd_cluster="b"}', value: 1 }]
      - expr: 'group by (etcd_cluster) (ALERTS{alertstate="firing",alertname="EtcdClusterNotMonitored"})'
        eval_time: 15m
        exp_samples: [{ labels: '{etcd_cluster="a"}', value: 1 }, { labels: '{etcd_cluster="b"}', value: 1 }]
      - expr: 'group by (etcd_cluster) (ALERTS{alertstate="firing",alertname="EtcdClusterNotMonitored"})'
        eval_time: 20m
        exp_samples: []
  - name: 'A cluster that was removed from the configuration, or moved to another shard, does not page when its former exporter dies'
    interval: 1m
    input_series:
      - { series: 'up{job="any",instance="shard-0:10379"}', values: '1x5 0x9' }
      - { series: 'etcd_probe_exporter_build_info{job="any",instance="shard-0:10379"}', values: '1x5 stale' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="kept",etcd_endpoint="a:2379",job="any",instance="shard-0:10379"}', values: '1x5 stale' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="removed",etcd_endpoint="a:2379",job="any",instance="shard-0:10379"}', values: '1x3 stale' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="moved",etcd_endpoint="a:2379",job="any",instance="shard-0:10379"}', values: '1x3 stale' }
      - { series: 'up{job="any",instance="shard-1:10379"}', values: '1x15' }
      - { series: 'etcd_probe_exporter_build_info{job="any",instance="shard-1:10379"}', values: '1x15' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="moved",etcd_endpoint="a:2379",job="any",instance="shard-1:10379"}', values: '_x4 1x11' }
      - { series: 'up{job="any",instance="shard-2:10379"}', values: '1x5 0x9' }
      - { series: 'etcd_probe_exporter_build_info{job="any",instance="shard-2:10379"}', values: '1x5 stale' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="only",etcd_endpoint="a:2379",job="any",instance="shard-2:10379"}', values: '1x3 stale' }
    promql_expr_test:
      - expr: 'group by (etcd_cluster) (last_over_time(ALERTS{alertstate="firing",alertname="EtcdClusterNotMonitored"}[1d]))'
        eval_time: 15m
        exp_samples: [{ labels: '{etcd_cluster="kept"}', value: 1 }]
  - name: 'A cluster whose last sample arrived after the rest of that scrape pages'
    interval: 15s
    input_series:
      - { series: 'up{job="any",instance="x:10379"}', values: '1x23 0x20' }
      - { series: 'etcd_probe_exporter_build_info{job="any",instance="x:10379"}', values: '1x23 stale' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="a:2379",job="any",instance="x:10379"}', values: '1x22 stale' }
    promql_expr_test:
      - expr: 'group by (etcd_cluster) (ALERTS{alertstate="firing",alertname="EtcdClusterNotMonitored"})'
        eval_time: 10m
        exp_samples: [{ labels: '{etcd_cluster="prod"}', value: 1 }]
  - name: 'A replacement that cannot start pages until it runs, although another service has an exporter'
    interval: 1m
    input_series:
      - { series: 'up{job="any",instance="remains:10379",namespace="n",service="b"}', values: '1x30' }
      - { series: 'etcd_probe_exporter_build_info{job="any",instance="remains:10379",namespace="n",service="b"}', values: '1x30' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="other",etcd_endpoint="a:2379",job="any",instance="remains:10379",namespace="n",service="b"}', values: '1x30' }
      - { series: 'up{job="any",instance="old:10379",namespace="n",service="a"}', values: '1x5 stale' }
      - { series: 'etcd_probe_exporter_build_info{job="any",instance="old:10379",namespace="n",service="a"}', values: '1x5 stale' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="a",etcd_endpoint="a:2379",job="any",instance="old:10379",namespace="n",service="a"}', values: '1x5 stale' }
      - { series: 'up{job="any",instance="new:10379",namespace="n",service="a"}', values: '_x6 0x19 1x5' }
      - { series: 'etcd_probe_exporter_build_info{job="any",instance="new:10379",namespace="n",service="a"}', values: '_x26 1x5' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="a",etcd_endpoint="a:2379",job="any",instance="new:10379",namespace="n",service="a"}', values: '_x26 1x5' }
    promql_expr_test:
      - expr: 'group by (etcd_cluster) (last_over_time(ALERTS{alertstate="firing",alertname="EtcdClusterNotMonitored"}[1d]))'
        eval_time: 8m
        exp_samples: []
      - expr: 'group by (etcd_cluster) (ALERTS{alertstate="firing",alertname="EtcdClusterNotMonitored"})'
        eval_time: 9m
        exp_samples: [{ labels: '{etcd_cluster="a"}', value: 1 }]
      - expr: 'group by (etcd_cluster) (ALERTS{alertstate="firing",alertname="EtcdClusterNotMonitored"})'
        eval_time: 25m
        exp_samples: [{ labels: '{etcd_cluster="a"}', value: 1 }]
      - expr: 'group by (etcd_cluster) (ALERTS{alertstate="firing",alertname="EtcdClusterNotMonitored"})'
        eval_time: 30m
        exp_samples: []
  - name: 'The last target vanishes, and only the clusters of its last scrape page'
    interval: 1m
    input_series:
      - { series: 'up{job="any",instance="x:10379"}', values: '1x5 stale' }
      - { series: 'etcd_probe_exporter_build_info{job="any",instance="x:10379"}', values: '1x5 stale' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="a:2379",job="any",instance="x:10379"}', values: '1x5 stale' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="removed",etcd_endpoint="a:2379",job="any",instance="x:10379"}', values: '1x2 stale' }
    promql_expr_test:
      - expr: 'group by (etcd_cluster) (last_over_time(ALERTS{alertstate="firing",alertname="EtcdClusterNotMonitored"}[1d]))'
        eval_time: 8m
        exp_samples: []
      - expr: 'group by (etcd_cluster) (ALERTS{alertstate="firing",alertname="EtcdClusterNotMonitored"})'
        eval_time: 9m
        exp_samples: [{ labels: '{etcd_cluster="prod"}', value: 1 }]
      - expr: 'group by (etcd_cluster) (last_over_time(ALERTS{alertstate="firing",alertname="EtcdClusterNotMonitored"}[1d]))'
        eval_time: 15m
        exp_samples: [{ labels: '{etcd_cluster="prod"}', value: 1 }]
  - name: 'A job that is removed leaves no staleness markers, and pages five minutes later'
    interval: 1m
    input_series:
      - { series: 'up{job="any",instance="x:10379"}', values: '1x5' }
      - { series: 'etcd_probe_exporter_build_info{job="any",instance="x:10379"}', values: '1x5' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="a:2379",job="any",instance="x:10379"}', values: '1x5' }
    promql_expr_test:
      - expr: 'group by (etcd_cluster) (last_over_time(ALERTS{alertstate="firing",alertname="EtcdClusterNotMonitored"}[1d]))'
        eval_time: 12m
        exp_samples: []
      - expr: 'group by (etcd_cluster) (ALERTS{alertstate="firing",alertname="EtcdClusterNotMonitored"})'
        eval_time: 14m
        exp_samples: [{ labels: '{etcd_cluster="prod"}', value: 1 }]
  - name: 'Of two exporters that share an instance label, only the dead one pages'
    interval: 1m
    input_series:
      - { series: 'up{job="any",instance="localhost:10379",site="a"}', values: '1x5 0x9' }
      - { series: 'etcd_probe_exporter_build_info{job="any",instance="localhost:10379",site="a"}', values: '1x5 stale' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="a",etcd_endpoint="a:2379",job="any",instance="localhost:10379",site="a"}', values: '1x5 stale' }
      - { series: 'up{job="any",instance="localhost:10379",site="b"}', values: '1x15' }
      - { series: 'etcd_probe_exporter_build_info{job="any",instance="localhost:10379",site="b"}', values: '1x15' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="b",etcd_endpoint="a:2379",job="any",instance="localhost:10379",site="b"}', values: '1x15' }
    promql_expr_test:
      - expr: 'group by (etcd_cluster) (last_over_time(ALERTS{alertstate="firing",alertname="EtcdClusterNotMonitored"}[1d]))'
        eval_time: 15m
        exp_samples: [{ labels: '{etcd_cluster="a"}', value: 1 }]
  - name: 'A Prometheus that never had an exporter opens a ticket and does not page'
    interval: 1m
    input_series:
      - { series: 'up{job="other",instance="unrelated:10379"}', values: '0x15' }
    promql_expr_test:
      - expr: 'group by (etcd_cluster) (last_over_time(ALERTS{alertstate="firing",alertname="EtcdClusterNotMonitored"}[1d]))'
        eval_time: 15m
        exp_samples: []
      - expr: 'group(ALERTS{alertstate="firing",alertname="EtcdProbeExporterDown"})'
        eval_time: 15m
        exp_samples: [{ labels: '{}', value: 1 }]
  - name: 'A restart that takes two minutes stays quiet'
    interval: 1m
    input_series:
      - { series: 'up{job="any",instance="x:10379"}', values: '1x5 0 0 1x9' }
      - { series: 'etcd_probe_exporter_build_info{job="any",instance="x:10379"}', values: '1x5 stale _ 1x9' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="a:2379",job="any",instance="x:10379"}', values: '1x5 stale _ 1x9' }
    promql_expr_test:
      - expr: 'group by (etcd_cluster) (last_over_time(ALERTS{alertstate="firing",alertname="EtcdClusterNotMonitored"}[1d]))'
        eval_time: 15m
        exp_samples: []
  - name: 'A rollout that leaves two minutes without a target stays quiet, also if it drops a cluster'
    interval: 1m
    input_series:
      - { series: 'up{job="any",instance="old:10379"}', values: '1x5 stale' }
      - { series: 'etcd_probe_exporter_build_info{job="any",instance="old:10379"}', values: '1x5 stale' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="a:2379",job="any",instance="old:10379"}', values: '1x5 stale' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="dropped",etcd_endpoint="a:2379",job="any",instance="old:10379"}', values: '1x5 stale' }
      - { series: 'up{job="any",instance="new:10379"}', values: '_x8 1x12' }
      - { series: 'etcd_probe_exporter_build_info{job="any",instance="new:10379"}', values: '_x8 1x12' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="a:2379",job="any",instance="new:10379"}', values: '_x8 1x12' }
    promql_expr_test:
      - expr: 'group by (etcd_cluster) (last_over_time(ALERTS{alertstate="firing",alertname="EtcdClusterNotMonitored"}[1d]))'
        eval_time: 20m
        exp_samples: []
      - expr: 'last_over_time(ALERTS{alertstate="firing",alertname="EtcdProbeExporterDown"}[1d])'
        eval_time: 20m
        exp_samples: []
  - name: 'One pod of a DaemonSet that is down stays quiet, also after a rollout has renamed the cluster'
    interval: 1m
    input_series:
      - { series: 'up{job="any",instance="old-1:10379"}', values: '1x5 stale' }
      - { series: 'etcd_probe_exporter_build_info{job="any",instance="old-1:10379"}', values: '1x5 stale' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="former",etcd_endpoint="a:2379",job="any",instance="old-1:10379"}', values: '1x5 stale' }
      - { series: 'up{job="any",instance="old-2:10379"}', values: '1x5 stale' }
      - { series: 'etcd_probe_exporter_build_info{job="any",instance="old-2:10379"}', values: '1x5 stale' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="former",etcd_endpoint="a:2379",job="any",instance="old-2:10379"}', values: '1x5 stale' }
      - { series: 'up{job="any",instance="new-1:10379"}', values: '_x6 1x14' }
      - { series: 'etcd_probe_exporter_build_info{job="any",instance="new-1:10379"}', values: '_x6 1x14' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="a:2379",job="any",instance="new-1:10379"}', values: '_x6 1x14' }
      - { series: 'up{job="any",instance="new-2:10379"}', values: '_x6 1x2 0x11' }
      - { series: 'etcd_probe_exporter_build_info{job="any",instance="new-2:10379"}', values: '_x6 1x2 stale' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="a:2379",job="any",instance="new-2:10379"}', values: '_x6 1x2 stale' }
    promql_expr_test:
      - expr: 'group by (etcd_cluster) (last_over_time(ALERTS{alertstate="firing",alertname="EtcdClusterNotMonitored"}[1d]))'
        eval_time: 20m
        exp_samples: []
  - name: 'A renamed cluster stays quiet while a pod that took over an address is down'
    interval: 1m
    input_series:
      - { series: 'up{job="any",instance="node-1:10379",pod="old"}', values: '1x5 stale' }
      - { series: 'etcd_probe_exporter_build_info{job="any",instance="node-1:10379",pod="old"}', values: '1x5 stale' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="former",etcd_endpoint="a:2379",job="any",instance="node-1:10379",pod="old"}', values: '1x5 stale' }
      - { series: 'up{job="any",instance="node-1:10379",pod="new"}', values: '_x6 1x2 0x11' }
      - { series: 'etcd_probe_exporter_build_info{job="any",instance="node-1:10379",pod="new"}', values: '_x6 1x2 stale' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="a:2379",job="any",instance="node-1:10379",pod="new"}', values: '_x6 1x2 stale' }
      - { series: 'up{job="any",instance="node-2:10379"}', values: '1x20' }
      - { series: 'etcd_probe_exporter_build_info{job="any",instance="node-2:10379"}', values: '1x20' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="a:2379",job="any",instance="node-2:10379"}', values: '1x20' }
    promql_expr_test:
      - expr: 'group by (etcd_cluster) (last_over_time(ALERTS{alertstate="firing",alertname="EtcdClusterNotMonitored"}[1d]))'
        eval_time: 20m
        exp_samples: []
  - name: 'A target that is removed does not page while the exporter of another cluster is down'
    interval: 1m
    input_series:
      - { series: 'up{job="any",instance="remains:10379"}', values: '1x20' }
      - { series: 'etcd_probe_exporter_build_info{job="any",instance="remains:10379"}', values: '1x20' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="c",etcd_endpoint="a:2379",job="any",instance="remains:10379"}', values: '1x20' }
      - { series: 'up{job="any",instance="removed:10379"}', values: '1x7 stale' }
      - { series: 'etcd_probe_exporter_build_info{job="any",instance="removed:10379"}', values: '1x7 stale' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="a",etcd_endpoint="a:2379",job="any",instance="removed:10379"}', values: '1x7 stale' }
      - { series: 'up{job="any",instance="down:10379"}', values: '1x5 0x14' }
      - { series: 'etcd_probe_exporter_build_info{job="any",instance="down:10379"}', values: '1x5 stale' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="b",etcd_endpoint="a:2379",job="any",instance="down:10379"}', values: '1x5 stale' }
    promql_expr_test:
      - expr: 'group by (etcd_cluster) (last_over_time(ALERTS{alertstate="firing",alertname="EtcdClusterNotMonitored"}[1d]))'
        eval_time: 20m
        exp_samples: [{ labels: '{etcd_cluster="b"}', value: 1 }]
  - name: 'A target that is removed after a failed scrape does not page without staleness markers'
    interval: 1m
    input_series:
      - { series: 'up{job="any",instance="remains:10379"}', values: '1x15' }
      - { series: 'etcd_probe_exporter_build_info{job="any",instance="remains:10379"}', values: '1x15' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="b",etcd_endpoint="a:2379",job="any",instance="remains:10379"}', values: '1x15' }
      - { series: 'up{job="any",instance="removed:10379"}', values: '1x5 0' }
      - { series: 'etcd_probe_exporter_build_info{job="any",instance="removed:10379"}', values: '1x5' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="a",etcd_endpoint="a:2379",job="any",instance="removed:10379"}', values: '1x5' }
    promql_expr_test:
      - expr: 'group by (etcd_cluster) (last_over_time(ALERTS{alertstate="firing",alertname="EtcdClusterNotMonitored"}[1d]))'
        eval_time: 15m
        exp_samples: []
  - name: 'One of two Prometheus replicas that cannot scrape does not page'
    interval: 1m
    input_series:
      - { series: 'up{job="any",instance="x:10379",replica="1"}', values: '1x5 0x9' }
      - { series: 'etcd_probe_exporter_build_info{job="any",instance="x:10379",replica="1"}', values: '1x5 stale' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="a",etcd_endpoint="a:2379",job="any",instance="x:10379",replica="1"}', values: '1x5 stale' }
      - { series: 'up{job="any",instance="x:10379",replica="2"}', values: '1x15' }
      - { series: 'etcd_probe_exporter_build_info{job="any",instance="x:10379",replica="2"}', values: '1x15' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="a",etcd_endpoint="a:2379",job="any",instance="x:10379",replica="2"}', values: '1x15' }
    promql_expr_test:
      - expr: 'group by (etcd_cluster) (last_over_time(ALERTS{alertstate="firing",alertname="EtcdClusterNotMonitored"}[1d]))'
        eval_time: 15m
        exp_samples: []
  - name: 'The description says that the cluster may be down, and what to check first'
    interval: 1m
    input_series:
      - { series: 'up{job="any",instance="x:10379"}', values: '1x5 0x9' }
      - { series: 'etcd_probe_exporter_build_info{job="any",instance="x:10379"}', values: '1x5 stale' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="a:2379",job="any",instance="x:10379"}', values: '1x5 stale' }
    alert_rule_test:
      - eval_time: 9m
        alertname: EtcdClusterNotMonitored
        exp_alerts:
          - exp_labels: { severity: critical, etcd_problem: outage, etcd_cluster: prod }
            exp_annotations:
              summary: "etcd cluster is no longer monitored and may be down."
              description: 'Cluster prod is no longer monitored and may be down: no exporter has reported it to Prometheus for 3 minutes. Do now: Check etcd first, with etcd-probe-exporter check or etcdctl endpoint health from another host. Then follow "Mitigation" in the runbook EtcdClusterNotMonitored.'
              diagnosis: ""
              runbook_url: "etcd-probe-exporter runbook EtcdClusterNotMonitored"
              dashboard_url: ""
