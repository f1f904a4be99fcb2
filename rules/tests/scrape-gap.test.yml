# Routine events that must not trigger alerts. The paging scorecard covers restarts of members and exporters.
# In promtool notation, 1x7 is eight samples of 1, one per interval.
rule_files: [../etcd-probe.rules.yml, ../etcd-server.rules.yml, ../etcd-probe-exporter.rules.yml]
group_eval_order: [etcd-probe-exporter, etcd-probe-identity, etcd-probe-outage, etcd-probe-cluster, etcd-probe-endpoint, etcd-probe-budget-sources, etcd-probe-error-budget, etcd-probe-upkeep, etcd-server]
evaluation_interval: 15s
tests:
  - name: 'A four-minute scrape gap triggers no alert'
    interval: 15s
    input_series:
      - { series: 'etcd_probe_duration_seconds_bucket{le="+Inf",job="any",instance="x:10379"}', values: '1x20 _x16 1x80' }
      - { series: 'etcd_probe_success{etcd_cluster="prod",etcd_endpoint="a:2379",operation="put",job="any",instance="x:10379"}', values: '1x20 _x16 1x80' }
      - { series: 'etcd_probe_success{etcd_cluster="prod",etcd_endpoint="b:2379",operation="put",job="any",instance="x:10379"}', values: '1x20 _x16 1x80' }
      - { series: 'etcd_probe_success{etcd_cluster="prod",etcd_endpoint="c:2379",operation="put",job="any",instance="x:10379"}', values: '1x20 _x16 1x80' }
      - series: 'etcd_probe_endpoint_member_info{etcd_cluster="prod",etcd_endpoint="a:2379",member_id="a1",member_name="m-a",instance="x:10379",job="any"}'
        values: '1x400'
      - series: 'etcd_probe_endpoint_member_info{etcd_cluster="prod",etcd_endpoint="b:2379",member_id="b1",member_name="m-b",instance="x:10379",job="any"}'
        values: '1x400'
      - series: 'etcd_probe_endpoint_member_info{etcd_cluster="prod",etcd_endpoint="c:2379",member_id="c1",member_name="m-c",instance="x:10379",job="any"}'
        values: '1x400'
      - series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="a:2379",source="configured",instance="x:10379",job="any"}'
        values: '1x20 _x16 1x80'
      - series: 'etcd_probe_attempts_total{etcd_cluster="prod",etcd_endpoint="a:2379",operation="put",instance="x:10379",job="any"}'
        values: '0+3x20 _x16 108+3x80'
      - series: 'etcd_probe_endpoint_state{etcd_cluster="prod",etcd_endpoint="a:2379",state="healthy",instance="x:10379",job="any"}'
        values: '1x20 _x16 1x80'
      - series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="b:2379",source="configured",instance="x:10379",job="any"}'
        values: '1x20 _x16 1x80'
      - series: 'etcd_probe_attempts_total{etcd_cluster="prod",etcd_endpoint="b:2379",operation="put",instance="x:10379",job="any"}'
        values: '0+3x20 _x16 108+3x80'
      - series: 'etcd_probe_endpoint_state{etcd_cluster="prod",etcd_endpoint="b:2379",state="healthy",instance="x:10379",job="any"}'
        values: '1x20 _x16 1x80'
      - series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="c:2379",source="configured",instance="x:10379",job="any"}'
        values: '1x20 _x16 1x80'
      - series: 'etcd_probe_attempts_total{etcd_cluster="prod",etcd_endpoint="c:2379",operation="put",instance="x:10379",job="any"}'
        values: '0+3x20 _x16 108+3x80'
      - series: 'etcd_probe_endpoint_state{etcd_cluster="prod",etcd_endpoint="c:2379",state="healthy",instance="x:10379",job="any"}'
        values: '1x20 _x16 1x80'
      - series: 'etcd_probe_exporter_build_info{etcd_cluster="prod",version="1",revision="r",instance="x:10379",job="any"}'
        values: '1x20 _x16 1x80'
      - series: 'up{instance="x:10379",job="any"}'
        values: '1x20 _x16 1x80'
      - series: 'etcd_probe_cluster_writable{etcd_cluster="prod",instance="x:10379",job="any"}'
        values: '1x20 _x16 1x80'
      - series: 'etcd_probe_cluster_raft_term{etcd_cluster="prod",instance="x:10379",job="any"}'
        values: '2x20 _x16 2x80'
      - series: 'etcd_probe_cluster_failure_tolerance{etcd_cluster="prod",instance="x:10379",job="any"}'
        values: '1x20 _x16 1x80'
      - series: 'etcd_probe_consistency_violations_total{etcd_cluster="prod",kind="lost_write",instance="x:10379",job="any"}'
        values: '3x20 _x16 3x80'
    promql_expr_test:
      - expr: 'group by (alertname) (last_over_time(ALERTS{alertstate="firing"}[1h]))'
        eval_time: 20m
        exp_samples:
          - { labels: '{alertname="EtcdProbeWatchdog"}', value: 1 }
