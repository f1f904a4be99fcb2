# EtcdProbeNameConflict.
rule_files: [../etcd-probe-exporter.rules.yml]
evaluation_interval: 1m
tests:
  - name: 'Two clusters with one name open a ticket after 15 minutes, also while one is down, until one is renamed'
    interval: 1m
    input_series:
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="default",etcd_endpoint="a:2379",job="any",instance="a:10379"}', values: '1x40' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="default",etcd_endpoint="a:2379",job="any",instance="b:10379"}', values: '1x29 stale' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="renamed",etcd_endpoint="a:2379",job="any",instance="b:10379"}', values: '_x30 1x10' }
      - { series: 'etcd_probe_target_success_timestamp_seconds{etcd_cluster="default",operation="get",working="true",cluster_id="c1",job="any",instance="a:10379"}', values: '1x40' }
      - { series: 'etcd_probe_target_success_timestamp_seconds{etcd_cluster="default",operation="get",working="true",cluster_id="c2",job="any",instance="b:10379"}', values: '1x5 stale' }
      - { series: 'etcd_probe_target_success_timestamp_seconds{etcd_cluster="default",operation="get",working="false",cluster_id="c2",job="any",instance="b:10379"}', values: '_x6 1x23 stale' }
      - { series: 'etcd_probe_target_success_timestamp_seconds{etcd_cluster="renamed",operation="get",working="true",cluster_id="c2",job="any",instance="b:10379"}', values: '_x30 1x10' }
    promql_expr_test:
      - expr: 'group by (etcd_cluster) (ALERTS{alertstate="firing",alertname="EtcdProbeNameConflict"})'
        eval_time: 14m
        exp_samples: []
      - expr: 'group by (etcd_cluster) (ALERTS{alertstate="firing",alertname="EtcdProbeNameConflict"})'
        eval_time: 15m
        exp_samples:
          - { labels: '{etcd_cluster="default"}', value: 1 }
      - expr: 'group by (etcd_cluster) (ALERTS{alertstate="firing",alertname="EtcdProbeNameConflict"})'
        eval_time: 29m
        exp_samples:
          - { labels: '{etcd_cluster="default"}', value: 1 }
      - expr: 'group by (etcd_cluster) (ALERTS{alertstate="firing",alertname="EtcdProbeNameConflict"})'
        eval_time: 35m
        exp_samples: []
  - name: 'A restore of one of the two clusters does not hide the conflict'
    interval: 1m
    input_series:
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="default",etcd_endpoint="a:2379",job="any",instance="a:10379"}', values: '1x40' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="default",etcd_endpoint="a:2379",job="any",instance="b:10379"}', values: '1x40' }
      - { series: 'etcd_probe_target_success_timestamp_seconds{etcd_cluster="default",operation="get",working="true",cluster_id="c1",job="any",instance="a:10379"}', values: '1x40' }
      - { series: 'etcd_probe_target_success_timestamp_seconds{etcd_cluster="default",operation="get",working="true",cluster_id="c2",job="any",instance="b:10379"}', values: '1x5 stale' }
      - { series: 'etcd_probe_target_success_timestamp_seconds{etcd_cluster="default",operation="get",working="true",cluster_id="c3",job="any",instance="b:10379"}', values: '_x6 1x34' }
    promql_expr_test:
      - expr: 'group by (etcd_cluster) (ALERTS{alertstate="firing",alertname="EtcdProbeNameConflict"})'
        eval_time: 15m
        exp_samples:
          - { labels: '{etcd_cluster="default"}', value: 1 }
      - expr: 'group by (etcd_cluster) (ALERTS{alertstate="firing",alertname="EtcdProbeNameConflict"})'
        eval_time: 40m
        exp_samples:
          - { labels: '{etcd_cluster="default"}', value: 1 }
  - name: 'Sites whose exporters share an instance label are in conflict too'
    interval: 1m
    input_series:
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="default",etcd_endpoint="a:2379",job="any",instance="a:10379"}', values: '1x40' }
      - { series: 'etcd_probe_target_success_timestamp_seconds{etcd_cluster="default",operation="get",working="true",cluster_id="c1",job="any",instance="a:10379",cluster="east"}', values: '1x40' }
      - { series: 'etcd_probe_target_success_timestamp_seconds{etcd_cluster="default",operation="get",working="true",cluster_id="c2",job="any",instance="a:10379",cluster="west"}', values: '1x40' }
    promql_expr_test:
      - expr: 'group by (etcd_cluster) (ALERTS{alertstate="firing",alertname="EtcdProbeNameConflict"})'
        eval_time: 15m
        exp_samples:
          - { labels: '{etcd_cluster="default"}', value: 1 }
  - name: 'A restore with a new ID stays quiet, although the exporter of a member that is still down keeps the old ID'
    interval: 1m
    input_series:
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="default",etcd_endpoint="a:2379",job="any",instance="a:10379"}', values: '1x40' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="default",etcd_endpoint="a:2379",job="any",instance="b:10379"}', values: '1x40' }
      - { series: 'etcd_probe_target_success_timestamp_seconds{etcd_cluster="default",operation="get",working="true",cluster_id="c1",job="any",instance="a:10379"}', values: '1x5 stale' }
      - { series: 'etcd_probe_target_success_timestamp_seconds{etcd_cluster="default",operation="get",working="true",cluster_id="c2",job="any",instance="a:10379"}', values: '_x8 1x32' }
      - { series: 'etcd_probe_target_success_timestamp_seconds{etcd_cluster="default",operation="get",working="true",cluster_id="c1",job="any",instance="b:10379"}', values: '1x5 stale' }
      - { series: 'etcd_probe_target_success_timestamp_seconds{etcd_cluster="default",operation="get",working="false",cluster_id="c1",job="any",instance="b:10379"}', values: '_x6 1x34' }
    promql_expr_test:
      - expr: 'last_over_time(ALERTS{alertstate="firing",alertname="EtcdProbeNameConflict"}[1d])'
        eval_time: 40m
        exp_samples: []
  - name: 'A cutover that reaches the exporters one by one stays quiet, and so does a split brain between sidecars'
    interval: 1m
    input_series:
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="default",etcd_endpoint="a:2379",job="any",instance="a:10379"}', values: '1x40' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="default",etcd_endpoint="a:2379",job="any",instance="b:10379"}', values: '1x40' }
      - { series: 'etcd_probe_target_success_timestamp_seconds{etcd_cluster="default",operation="get",working="true",cluster_id="c1",job="any",instance="a:10379"}', values: '1x5 stale' }
      - { series: 'etcd_probe_target_success_timestamp_seconds{etcd_cluster="default",operation="get",working="true",cluster_id="c2",job="any",instance="a:10379"}', values: '_x6 1x34' }
      - { series: 'etcd_probe_target_success_timestamp_seconds{etcd_cluster="default",operation="get",working="true",cluster_id="c1",job="any",instance="b:10379"}', values: '1x29 stale' }
      - { series: 'etcd_probe_target_success_timestamp_seconds{etcd_cluster="default",operation="get",working="true",cluster_id="c2",job="any",instance="b:10379"}', values: '_x30 1x10' }
    promql_expr_test:
      - expr: 'last_over_time(ALERTS{alertstate="firing",alertname="EtcdProbeNameConflict"}[1d])'
        eval_time: 40m
        exp_samples: []
  - name: 'A split brain stays quiet if the exporters started on different sides'
    interval: 1m
    input_series:
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="default",etcd_endpoint="a:2379",job="any",instance="a:10379"}', values: '1x40' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="default",etcd_endpoint="a:2379",job="any",instance="b:10379"}', values: '1x40' }
      - { series: 'etcd_probe_target_success_timestamp_seconds{etcd_cluster="default",operation="get",working="true",cluster_id="c1",job="any",instance="a:10379"}', values: '1x40' }
      - { series: 'etcd_probe_target_success_timestamp_seconds{etcd_cluster="default",operation="get",working="true",cluster_id="c2",job="any",instance="b:10379"}', values: '1x40' }
      - { series: 'etcd_probe_cluster_split_brain{etcd_cluster="default",state="confirmed",job="any",instance="a:10379"}', values: '1x40' }
    promql_expr_test:
      - expr: 'last_over_time(ALERTS{alertstate="firing",alertname="EtcdProbeNameConflict"}[1d])'
        eval_time: 40m
        exp_samples: []
  - name: 'A rollout stays quiet, also without staleness markers, with an unknown ID, and to another cluster'
    interval: 1m
    input_series:
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="default",etcd_endpoint="a:2379",job="any",instance="old:10379"}', values: '1x10' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="default",etcd_endpoint="a:2379",job="any",instance="new:10379"}', values: '_x5 1x35' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="default",etcd_endpoint="a:2379",job="any",instance="cut-off:10379"}', values: '1x40' }
      - { series: 'etcd_probe_target_success_timestamp_seconds{etcd_cluster="default",operation="get",working="true",cluster_id="c1",job="any",instance="old:10379"}', values: '1x10' }
      - { series: 'etcd_probe_target_success_timestamp_seconds{etcd_cluster="default",operation="get",working="true",cluster_id="c2",job="any",instance="new:10379"}', values: '_x5 1x35' }
      - { series: 'etcd_probe_target_success_timestamp_seconds{etcd_cluster="default",operation="get",working="false",cluster_id="",job="any",instance="cut-off:10379"}', values: '0x40' }
    promql_expr_test:
      - expr: 'last_over_time(ALERTS{alertstate="firing",alertname="EtcdProbeNameConflict"}[1d])'
        eval_time: 40m
        exp_samples: []
  - name: 'The description counts the clusters'
    interval: 1m
    input_series:
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="default",etcd_endpoint="a:2379",job="any",instance="a:10379"}', values: '1x40' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="default",etcd_endpoint="a:2379",job="any",instance="b:10379"}', values: '1x40' }
      - { series: 'etcd_probe_target_success_timestamp_seconds{etcd_cluster="default",operation="get",working="true",cluster_id="c1",job="any",instance="a:10379"}', values: '1x40' }
      - { series: 'etcd_probe_target_success_timestamp_seconds{etcd_cluster="default",operation="get",working="true",cluster_id="c2",job="any",instance="b:10379"}', values: '1x40' }
    alert_rule_test:
      - eval_time: 20m
        alertname: EtcdProbeNameConflict
        exp_alerts:
          - exp_labels: { severity: warning, etcd_problem: EtcdProbeNameConflict, etcd_cluster: default }
            exp_annotations:
              summary: "Several etcd clusters have the same name."
              description: 'Exporters have reported 2 different cluster IDs under the name default for 15 minutes, so one cluster can hide another''s outage. Do now: Compare the exporters'' endpoints, then follow "Mitigation" in the runbook EtcdProbeNameConflict.'
              diagnosis: ""
              runbook_url: "etcd-probe-exporter runbook EtcdProbeNameConflict"
              dashboard_url: ""
