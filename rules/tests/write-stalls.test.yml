# Alerts about one endpoint whose writes stall. The node label names the case.
rule_files: [../etcd-probe.rules.yml]
group_eval_order: [etcd-probe-identity, etcd-probe-outage, etcd-probe-cluster, etcd-probe-endpoint, etcd-probe-budget-sources, etcd-probe-error-budget, etcd-probe-upkeep]
evaluation_interval: 15s
tests:
  - name: 'Each kind of stall pages after a minute, except a defragmentation and a put that has been in flight for up to three seconds'
    interval: 15s
    input_series:
      - { series: 'etcd_probe_cluster_writable{etcd_cluster="prod",job="any",instance="x:10379"}', values: '1x32' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="disk:2379",job="any",instance="x:10379"}', values: '1x32' }
      - { series: 'etcd_probe_endpoint_write_stall_seconds{etcd_cluster="prod",etcd_endpoint="disk:2379",kind="disk",job="any",instance="x:10379"}', values: '0x3 1+15x28' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="apply:2379",job="any",instance="x:10379"}', values: '1x32' }
      - { series: 'etcd_probe_endpoint_write_stall_seconds{etcd_cluster="prod",etcd_endpoint="apply:2379",kind="apply",job="any",instance="x:10379"}', values: '0x3 1+15x28' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="other:2379",job="any",instance="x:10379"}', values: '1x32' }
      - { series: 'etcd_probe_endpoint_write_stall_seconds{etcd_cluster="prod",etcd_endpoint="other:2379",kind="other",job="any",instance="x:10379"}', values: '0x3 1+15x28' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="recurring:2379",job="any",instance="x:10379"}', values: '1x32' }
      - { series: 'etcd_probe_endpoint_write_stall_seconds{etcd_cluster="prod",etcd_endpoint="recurring:2379",kind="recurring",job="any",instance="x:10379"}', values: '0x3 1+15x28' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="defragmentation:2379",job="any",instance="x:10379"}', values: '1x32' }
      - { series: 'etcd_probe_endpoint_write_stall_seconds{etcd_cluster="prod",etcd_endpoint="defragmentation:2379",kind="defragmentation",job="any",instance="x:10379"}', values: '0x3 1+15x28' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="in_flight-3s:2379",job="any",instance="x:10379"}', values: '1x32' }
      - { series: 'etcd_probe_endpoint_write_stall_seconds{etcd_cluster="prod",etcd_endpoint="in_flight-3s:2379",kind="in_flight",job="any",instance="x:10379"}', values: '3x32' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="in_flight-4s:2379",job="any",instance="x:10379"}', values: '1x32' }
      - { series: 'etcd_probe_endpoint_write_stall_seconds{etcd_cluster="prod",etcd_endpoint="in_flight-4s:2379",kind="in_flight",job="any",instance="x:10379"}', values: '0x3 4x28' }
      - { series: 'etcd_probe_endpoint_state{etcd_cluster="prod",etcd_endpoint="defragmentation:2379",state="write_stalled",job="any",instance="x:10379"}', values: '1x32' }
    promql_expr_test:
      - expr: 'group by (node) (last_over_time(ALERTS{alertstate="firing",alertname="EtcdEndpointWriteStalled"}[1d]))'
        eval_time: 1m45s
        exp_samples: []
      - expr: 'group by (node) (last_over_time(ALERTS{alertstate="firing",alertname="EtcdEndpointWriteStalled"}[1d]))'
        eval_time: 2m
        exp_samples:
          - { labels: '{node="apply"}', value: 1 }
          - { labels: '{node="disk"}', value: 1 }
          - { labels: '{node="in_flight-4s"}', value: 1 }
          - { labels: '{node="other"}', value: 1 }
          - { labels: '{node="recurring"}', value: 1 }
      - expr: 'group by (node) (last_over_time(ALERTS{alertstate="firing",alertname="EtcdEndpointWriteStalled"}[1d]))'
        eval_time: 8m
        exp_samples:
          - { labels: '{node="apply"}', value: 1 }
          - { labels: '{node="disk"}', value: 1 }
          - { labels: '{node="in_flight-4s"}', value: 1 }
          - { labels: '{node="other"}', value: 1 }
          - { labels: '{node="recurring"}', value: 1 }
      - expr: 'group by (node) (last_over_time(ALERTS{alertstate="firing",alertname="EtcdDiskStalled"}[1d]))'
        eval_time: 1m15s
        exp_samples: []
      - expr: 'group by (node) (last_over_time(ALERTS{alertstate="firing",alertname="EtcdDiskStalled"}[1d]))'
        eval_time: 1m30s
        exp_samples:
          - { labels: '{node="disk"}', value: 1 }
      - expr: 'group by (node) (last_over_time(ALERTS{alertstate="firing",alertname="EtcdDiskStalled"}[1d]))'
        eval_time: 8m
        exp_samples:
          - { labels: '{node="disk"}', value: 1 }
  - name: 'A blocked WAL or a waiting put counts only while some exporter can write to the cluster'
    interval: 15s
    input_series:
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="up",etcd_endpoint="a:2379",job="any",instance="x:10379"}', values: '1x8' }
      - { series: 'etcd_probe_endpoint_write_stall_seconds{etcd_cluster="up",etcd_endpoint="a:2379",kind="disk",job="any",instance="x:10379"}', values: '1+15x8' }
      - { series: 'etcd_probe_cluster_writable{etcd_cluster="up",job="any",instance="x:10379"}', values: '0x8' }
      - { series: 'etcd_probe_cluster_writable{etcd_cluster="up",job="any",instance="y:10379"}', values: '1x8' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="down",etcd_endpoint="a:2379",job="any",instance="x:10379"}', values: '1x8' }
      - { series: 'etcd_probe_endpoint_write_stall_seconds{etcd_cluster="down",etcd_endpoint="a:2379",kind="disk",job="any",instance="x:10379"}', values: '1+15x8' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="down",etcd_endpoint="b:2379",job="any",instance="x:10379"}', values: '1x8' }
      - { series: 'etcd_probe_endpoint_write_stall_seconds{etcd_cluster="down",etcd_endpoint="b:2379",kind="in_flight",job="any",instance="x:10379"}', values: '4+15x8' }
      - { series: 'etcd_probe_cluster_writable{etcd_cluster="down",job="any",instance="x:10379"}', values: '0x8' }
    promql_expr_test:
      - expr: 'group by (etcd_cluster) (ALERTS{alertstate="firing",alertname="EtcdDiskStalled"} or ALERTS{alertstate="firing",node="b"})'
        eval_time: 2m
        exp_samples:
          - { labels: '{etcd_cluster="up"}', value: 1 }
  - name: 'The alert names the member, and resolves'
    interval: 15s
    input_series:
      - { series: 'etcd_probe_endpoint_member_info{etcd_cluster="prod",etcd_endpoint="a:2379",member_id="a1",member_name="m-a",job="any",instance="x:10379"}', values: '1x32' }
      - { series: 'etcd_probe_endpoint_write_stall_seconds{etcd_cluster="prod",etcd_endpoint="a:2379",kind="apply",job="any",instance="x:10379"}', values: '1+15x9 stale' }
    alert_rule_test:
      - eval_time: 2m
        alertname: EtcdEndpointWriteStalled
        exp_alerts:
          - exp_labels: { severity: critical, etcd_problem: member, etcd_cluster: prod, etcd_endpoint: 'a:2379', etcd_member: m-a, node: a }
            exp_annotations:
              summary: "Writes through an etcd endpoint are stalled."
              description: 'm-a on node a (prod) is reachable, but writes through it stall. Do now: Check the disk and the peer network of its node, then follow "Diagnosis" in the runbook EtcdEndpointWriteStalled.'
              diagnosis: ""
              runbook_url: "etcd-probe-exporter runbook EtcdEndpointWriteStalled"
              dashboard_url: ""
      - eval_time: 5m
        alertname: EtcdEndpointWriteStalled
  - name: 'A member without a leader warns if the exporter cannot tell whether the cluster has one'
    interval: 15s
    input_series:
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="a:2379",job="any",instance="x:10379"}', values: '1x32' }
      - { series: 'etcd_probe_endpoint_state{etcd_cluster="prod",etcd_endpoint="a:2379",state="no_leader",job="any",instance="x:10379"}', values: '1x32' }
    promql_expr_test:
      - expr: 'group by (alertname) (last_over_time(ALERTS{alertstate="firing"}[1d]))'
        eval_time: 5m
        exp_samples:
          - { labels: '{alertname="EtcdEndpointDown"}', value: 1 }
