# Boundary tests for every threshold and duration, and isolation tests for exporters, clusters and endpoints that differ in only one label.
# They detect the mutations made by eng/checks/mutate-rules.sh. In promtool notation, 1x400 is 401 samples of 1.
rule_files: [../etcd-probe.rules.yml]
group_eval_order: [etcd-probe-identity, etcd-probe-outage, etcd-probe-cluster, etcd-probe-endpoint, etcd-probe-budget-sources, etcd-probe-error-budget, etcd-probe-upkeep]
evaluation_interval: 15s
tests:
  - name: 'EtcdWatchStalled: matched by exporter, cluster and endpoint'
    interval: 15s
    input_series:
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="any",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="other",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="any",instance="y:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="other",etcd_endpoint="127.0.0.1:2379",job="any",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="b:2379",job="any",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_state{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="any",instance="x:10379",state="watch_stalled"}', values: '1x400' }
    promql_expr_test:
      - expr: 'count by (etcd_cluster, etcd_endpoint, node) (ALERTS{alertname="EtcdWatchStalled",alertstate="firing"}) > bool 0'
        eval_time: 1m45s
      - expr: 'count by (etcd_cluster, etcd_endpoint, node) (ALERTS{alertname="EtcdWatchStalled",alertstate="firing"}) > bool 0'
        eval_time: 2m
        exp_samples:
          - { labels: '{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",node="x"}', value: 1 }
  - name: 'EtcdLeaseFailing: critical when renewals fail, warning when a lease expires early or never expires'
    interval: 15s
    input_series:
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="a:2379",job="any",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="b:2379",job="any",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="c:2379",job="any",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="d:2379",job="any",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_lease_info{etcd_cluster="prod",etcd_endpoint="a:2379",job="any",instance="x:10379",trouble="not_renewed"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_lease_info{etcd_cluster="prod",etcd_endpoint="b:2379",job="any",instance="x:10379",trouble="ended_early"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_lease_info{etcd_cluster="prod",etcd_endpoint="c:2379",job="any",instance="x:10379",trouble="never_ends"}', values: '1x400' }
    promql_expr_test:
      - expr: 'count by (etcd_endpoint, severity) (ALERTS{alertname="EtcdLeaseFailing",alertstate="firing"})'
        eval_time: 1m45s
        exp_samples:
          - { labels: '{etcd_endpoint="b:2379",severity="warning"}', value: 1 }
          - { labels: '{etcd_endpoint="c:2379",severity="warning"}', value: 1 }
      - expr: 'count by (etcd_endpoint, severity) (ALERTS{alertname="EtcdLeaseFailing",alertstate="firing"})'
        eval_time: 2m
        exp_samples:
          - { labels: '{etcd_endpoint="a:2379",severity="critical"}', value: 1 }
          - { labels: '{etcd_endpoint="b:2379",severity="warning"}', value: 1 }
          - { labels: '{etcd_endpoint="c:2379",severity="warning"}', value: 1 }
    alert_rule_test:
      - eval_time: 3m
        alertname: EtcdLeaseFailing
        exp_alerts:
          - exp_labels: { severity: critical, etcd_problem: member, etcd_cluster: prod, etcd_endpoint: 'a:2379', node: a }
            exp_annotations:
              summary: "Lease renewals through an etcd endpoint are failing."
              description: 'a:2379 on node a (prod): lease renewals have failed for 2 minutes, although writes succeed. Do now: Run etcd-probe-exporter check, then follow "Mitigation" in the runbook EtcdLeaseFailing.'
              diagnosis: ""
              runbook_url: "etcd-probe-exporter runbook EtcdLeaseFailing"
              dashboard_url: ""
          - exp_labels: { severity: warning, etcd_problem: EtcdLeaseFailing, etcd_cluster: prod, etcd_endpoint: 'b:2379', node: b }
            exp_annotations:
              summary: "etcd lease expired early or failed to expire."
              description: 'b:2379 on node b (prod): a probe lease expired before its TTL or failed to expire. Do now: Run etcd-probe-exporter check, then follow "Mitigation" in the runbook EtcdLeaseFailing.'
              diagnosis: ""
              runbook_url: "etcd-probe-exporter runbook EtcdLeaseFailing"
              dashboard_url: ""
          - exp_labels: { severity: warning, etcd_problem: EtcdLeaseFailing, etcd_cluster: prod, etcd_endpoint: 'c:2379', node: c }
            exp_annotations:
              summary: "etcd lease expired early or failed to expire."
              description: 'c:2379 on node c (prod): a probe lease expired before its TTL or failed to expire. Do now: Run etcd-probe-exporter check, then follow "Mitigation" in the runbook EtcdLeaseFailing.'
              diagnosis: ""
              runbook_url: "etcd-probe-exporter runbook EtcdLeaseFailing"
              dashboard_url: ""
  - name: 'EtcdLargePacketsLost: fires only for the affected endpoint'
    interval: 15s
    input_series:
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="a:2379",job="any",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="b:2379",job="any",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_large_values_lost{etcd_cluster="prod",etcd_endpoint="a:2379",job="any",instance="x:10379"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_large_values_lost{etcd_cluster="prod",etcd_endpoint="b:2379",job="any",instance="x:10379"}', values: '0x400' }
    promql_expr_test:
      - expr: 'count by (etcd_endpoint, severity) (ALERTS{alertname="EtcdLargePacketsLost",alertstate="firing"})'
        eval_time: 45s
      - expr: 'count by (etcd_endpoint, severity) (ALERTS{alertname="EtcdLargePacketsLost",alertstate="firing"})'
        eval_time: 1m
        exp_samples:
          - { labels: '{etcd_endpoint="a:2379",severity="warning"}', value: 1 }
  - name: 'EtcdWatchStarved: fires only for a delay of at least 500ms'
    interval: 15s
    input_series:
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="a:2379",job="any",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="b:2379",job="any",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_watch_delay_beside_reads_seconds{etcd_cluster="prod",etcd_endpoint="a:2379",job="any",instance="x:10379"}', values: '2.5x400' }
      - { series: 'etcd_probe_endpoint_watch_delay_beside_reads_seconds{etcd_cluster="prod",etcd_endpoint="b:2379",job="any",instance="x:10379"}', values: '0.4x400' }
    promql_expr_test:
      - expr: 'count by (etcd_endpoint, severity) (ALERTS{alertname="EtcdWatchStarved",alertstate="firing"})'
        eval_time: 45s
      - expr: 'count by (etcd_endpoint, severity) (ALERTS{alertname="EtcdWatchStarved",alertstate="firing"})'
        eval_time: 1m
        exp_samples:
          - { labels: '{etcd_endpoint="a:2379",severity="warning"}', value: 1 }
  - name: 'EtcdEndpointDown: fires for every state in which the endpoint serves no clients'
    interval: 15s
    input_series:
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="defragmenting:2379",job="any",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="unresponsive:2379",job="any",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="unreachable:2379",job="any",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="tls-error:2379",job="any",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="unauthorized:2379",job="any",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="unknown:2379",job="any",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="slow:2379",job="any",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="defragmenting:2379",job="other",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_state{etcd_cluster="prod",etcd_endpoint="defragmenting:2379",job="any",instance="x:10379",state="defragmenting"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_state{etcd_cluster="prod",etcd_endpoint="unresponsive:2379",job="any",instance="x:10379",state="unresponsive"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_state{etcd_cluster="prod",etcd_endpoint="unreachable:2379",job="any",instance="x:10379",state="unreachable"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_state{etcd_cluster="prod",etcd_endpoint="tls-error:2379",job="any",instance="x:10379",state="tls_error"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_state{etcd_cluster="prod",etcd_endpoint="unauthorized:2379",job="any",instance="x:10379",state="unauthorized"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_state{etcd_cluster="prod",etcd_endpoint="unknown:2379",job="any",instance="x:10379",state="unknown"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_state{etcd_cluster="prod",etcd_endpoint="slow:2379",job="any",instance="x:10379",state="slow"}', values: '1x400' }
    promql_expr_test:
      - expr: 'count by (etcd_cluster, etcd_endpoint, node) (ALERTS{alertname="EtcdEndpointDown",alertstate="firing"}) > bool 0'
        eval_time: 4m45s
      - expr: 'count by (etcd_cluster, etcd_endpoint, node) (ALERTS{alertname="EtcdEndpointDown",alertstate="firing"}) > bool 0'
        eval_time: 5m
        exp_samples:
          - { labels: '{etcd_cluster="prod",etcd_endpoint="defragmenting:2379",node="defragmenting"}', value: 1 }
          - { labels: '{etcd_cluster="prod",etcd_endpoint="unresponsive:2379",node="unresponsive"}', value: 1 }
          - { labels: '{etcd_cluster="prod",etcd_endpoint="unreachable:2379",node="unreachable"}', value: 1 }
          - { labels: '{etcd_cluster="prod",etcd_endpoint="tls-error:2379",node="tls-error"}', value: 1 }
          - { labels: '{etcd_cluster="prod",etcd_endpoint="unauthorized:2379",node="unauthorized"}', value: 1 }
          - { labels: '{etcd_cluster="prod",etcd_endpoint="unknown:2379",node="unknown"}', value: 1 }
  - name: 'EtcdEndpointDown: a member without a leader also counts, unless the cluster has none'
    interval: 15s
    input_series:
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="any",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="any",instance="y:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="other",etcd_endpoint="127.0.0.1:2379",job="any",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="b:2379",job="any",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="lost",etcd_endpoint="127.0.0.1:2379",job="any",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_state{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="any",instance="x:10379",state="no_leader"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_state{etcd_cluster="lost",etcd_endpoint="127.0.0.1:2379",job="any",instance="x:10379",state="no_leader"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_state{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="any",instance="y:10379",state="unreachable"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_state{etcd_cluster="other",etcd_endpoint="127.0.0.1:2379",job="any",instance="x:10379",state="unreachable"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_state{etcd_cluster="prod",etcd_endpoint="b:2379",job="any",instance="x:10379",state="unreachable"}', values: '1x400' }
      - { series: 'etcd_probe_cluster_has_leader{etcd_cluster="prod",job="any",instance="x:10379"}', values: '1x400' }
      - { series: 'etcd_probe_cluster_has_leader{etcd_cluster="prod",job="any",instance="y:10379"}', values: '0x400' }
      - { series: 'etcd_probe_cluster_has_leader{etcd_cluster="lost",job="any",instance="x:10379"}', values: '0x400' }
    promql_expr_test:
      - expr: 'count by (etcd_cluster, etcd_endpoint, node) (ALERTS{alertname="EtcdEndpointDown",alertstate="firing"}) > bool 0'
        eval_time: 6m
        exp_samples:
          - { labels: '{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",node="x"}', value: 1 }
          - { labels: '{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",node="y"}', value: 1 }
          - { labels: '{etcd_cluster="other",etcd_endpoint="127.0.0.1:2379",node="x"}', value: 1 }
          - { labels: '{etcd_cluster="prod",etcd_endpoint="b:2379",node="b"}', value: 1 }
  - name: 'EtcdProbeSlowWrites: the slow state is matched by exporter, cluster and endpoint'
    interval: 15s
    input_series:
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="any",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="other",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="any",instance="y:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="other",etcd_endpoint="127.0.0.1:2379",job="any",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="b:2379",job="any",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_state{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="any",instance="x:10379",state="slow"}', values: '1x400' }
    promql_expr_test:
      - expr: 'count by (etcd_cluster, etcd_endpoint, node) (ALERTS{alertname="EtcdProbeSlowWrites",alertstate="firing"}) > bool 0'
        eval_time: 45s
      - expr: 'count by (etcd_cluster, etcd_endpoint, node) (ALERTS{alertname="EtcdProbeSlowWrites",alertstate="firing"}) > bool 0'
        eval_time: 1m
        exp_samples:
          - { labels: '{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",node="x"}', value: 1 }
  - name: 'EtcdProbeSlowWrites: the 5% threshold applies to each exporter'
    interval: 15s
    input_series:
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="a:2379",job="any",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="b:2379",job="any",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="a:2379",job="any",instance="y:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="b:2379",job="any",instance="y:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="a:2379",job="other",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_put_excess_seconds_bucket{etcd_cluster="prod",etcd_endpoint="a:2379",job="any",instance="x:10379",le="+Inf"}', values: '0+100x400' }
      - { series: 'etcd_probe_put_excess_seconds_bucket{etcd_cluster="prod",etcd_endpoint="a:2379",job="any",instance="x:10379",le="0.1"}', values: '0+94x400' }
      - { series: 'etcd_probe_put_excess_seconds_bucket{etcd_cluster="prod",etcd_endpoint="a:2379",job="any",instance="y:10379",le="+Inf"}', values: '0+200x400' }
      - { series: 'etcd_probe_put_excess_seconds_bucket{etcd_cluster="prod",etcd_endpoint="a:2379",job="any",instance="y:10379",le="0.1"}', values: '0+200x400' }
      - { series: 'etcd_probe_put_excess_seconds_bucket{etcd_cluster="prod",etcd_endpoint="b:2379",job="any",instance="x:10379",le="+Inf"}', values: '0+100x400' }
      - { series: 'etcd_probe_put_excess_seconds_bucket{etcd_cluster="prod",etcd_endpoint="b:2379",job="any",instance="x:10379",le="0.1"}', values: '0+96x400' }
      - { series: 'etcd_probe_put_excess_seconds_bucket{etcd_cluster="prod",etcd_endpoint="b:2379",job="any",instance="y:10379",le="+Inf"}', values: '0+200x400' }
      - { series: 'etcd_probe_put_excess_seconds_bucket{etcd_cluster="prod",etcd_endpoint="b:2379",job="any",instance="y:10379",le="0.1"}', values: '0+200x400' }
    promql_expr_test:
      - expr: 'count by (etcd_cluster, etcd_endpoint, node) (ALERTS{alertname="EtcdProbeSlowWrites",alertstate="firing"}) > bool 0'
        eval_time: 20m
        exp_samples:
          - { labels: '{etcd_cluster="prod",etcd_endpoint="a:2379",node="a"}', value: 1 }
  - name: 'EtcdSplitBrain, EtcdTermDivergence, EtcdMemberListMismatch: fire if any one exporter reports the condition'
    interval: 15s
    input_series:
      - { series: 'etcd_probe_cluster_split_brain{etcd_cluster="split",state="confirmed",job="any",instance="x:10379"}', values: '1x400' }
      - { series: 'etcd_probe_cluster_split_brain{etcd_cluster="perhaps",state="suspected",job="any",instance="x:10379"}', values: '1x400' }
      - { series: 'etcd_probe_cluster_term_spread{etcd_cluster="terms",job="any",instance="x:10379"}', values: '1x400' }
      - { series: 'etcd_probe_cluster_member_mismatch{etcd_cluster="list",kind="not_probed",job="any",instance="x:10379"}', values: '1x400' }
      - { series: 'etcd_probe_cluster_split_brain{etcd_cluster="split",state="confirmed",job="any",instance="y:10379"}', values: '0x400' }
      - { series: 'etcd_probe_cluster_split_brain{etcd_cluster="perhaps",state="suspected",job="any",instance="y:10379"}', values: '0x400' }
      - { series: 'etcd_probe_cluster_term_spread{etcd_cluster="terms",job="any",instance="y:10379"}', values: '0x400' }
      - { series: 'etcd_probe_cluster_member_mismatch{etcd_cluster="list",kind="not_probed",job="any",instance="y:10379"}', values: '0x400' }
      - { series: 'etcd_probe_cluster_member_mismatch{etcd_cluster="list",kind="never_started",job="any",instance="x:10379"}', values: '0x400' }
      - { series: 'etcd_probe_cluster_member_mismatch{etcd_cluster="list",kind="duplicate_member",job="any",instance="x:10379"}', values: '1x400' }
    promql_expr_test:
      - expr: 'count by (etcd_cluster) (ALERTS{alertname="EtcdSplitBrain",alertstate="firing",severity="critical"}) > bool 0'
        eval_time: 0s
        exp_samples:
          - { labels: '{etcd_cluster="split"}', value: 1 }
      - expr: 'count by (etcd_cluster) (ALERTS{alertname="EtcdSplitBrain",alertstate="firing",severity="warning"}) > bool 0'
        eval_time: 15s
      - expr: 'count by (etcd_cluster) (ALERTS{alertname="EtcdSplitBrain",alertstate="firing",severity="warning"}) > bool 0'
        eval_time: 30s
        exp_samples:
          - { labels: '{etcd_cluster="perhaps"}', value: 1 }
      - expr: 'count by (etcd_cluster) (ALERTS{alertname="EtcdTermDivergence",alertstate="firing"}) > bool 0'
        eval_time: 1m45s
      - expr: 'count by (etcd_cluster) (ALERTS{alertname="EtcdTermDivergence",alertstate="firing"}) > bool 0'
        eval_time: 2m
        exp_samples:
          - { labels: '{etcd_cluster="terms"}', value: 1 }
      - expr: 'count by (etcd_cluster, kind) (ALERTS{alertname="EtcdMemberListMismatch",alertstate="firing"}) > bool 0'
        eval_time: 14m45s
      - expr: 'count by (etcd_cluster, kind) (ALERTS{alertname="EtcdMemberListMismatch",alertstate="firing"}) > bool 0'
        eval_time: 15m
        exp_samples:
          - { labels: '{etcd_cluster="list",kind="not_probed"}', value: 1 }
          - { labels: '{etcd_cluster="list",kind="duplicate_member"}', value: 1 }
  - name: 'EtcdStaleLeader: names the stale leader per cluster, and falls back to a cluster-level alert'
    interval: 15s
    input_series:
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="a:2379",job="any",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="b:2379",job="any",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="other",etcd_endpoint="a:2379",job="any",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="other",etcd_endpoint="b:2379",job="any",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="calm",etcd_endpoint="a:2379",job="any",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="a:2379",job="any",instance="y:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="a:2379",job="other",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_member_is_leader{etcd_cluster="prod",etcd_endpoint="a:2379",job="any",instance="x:10379"}', values: '1x400' }
      - { series: 'etcd_probe_member_is_leader{etcd_cluster="prod",etcd_endpoint="b:2379",job="any",instance="x:10379"}', values: '1x400' }
      - { series: 'etcd_probe_member_is_leader{etcd_cluster="other",etcd_endpoint="a:2379",job="any",instance="x:10379"}', values: '1x400' }
      - { series: 'etcd_probe_member_is_leader{etcd_cluster="other",etcd_endpoint="b:2379",job="any",instance="x:10379"}', values: '1x400' }
      - { series: 'etcd_probe_member_is_leader{etcd_cluster="calm",etcd_endpoint="a:2379",job="any",instance="x:10379"}', values: '1x400' }
      - { series: 'etcd_probe_cluster_leader_info{etcd_cluster="prod",leader_endpoint="b:2379",job="any",instance="x:10379"}', values: '1x400' }
      - { series: 'etcd_probe_cluster_leader_info{etcd_cluster="other",leader_endpoint="a:2379",job="any",instance="x:10379"}', values: '1x400' }
      - { series: 'etcd_probe_cluster_split_brain{etcd_cluster="prod",state="stale_leader",job="any",instance="x:10379"}', values: '1x400' }
      - { series: 'etcd_probe_cluster_split_brain{etcd_cluster="prod",state="stale_leader",job="any",instance="y:10379"}', values: '0x400' }
      - { series: 'etcd_probe_cluster_split_brain{etcd_cluster="other",state="stale_leader",job="any",instance="x:10379"}', values: '1x400' }
      - { series: 'etcd_probe_cluster_split_brain{etcd_cluster="other",state="stale_leader",job="any",instance="y:10379"}', values: '0x400' }
      - { series: 'etcd_probe_cluster_split_brain{etcd_cluster="hidden",state="stale_leader",job="any",instance="x:10379"}', values: '1x400' }
      - { series: 'etcd_probe_cluster_split_brain{etcd_cluster="hidden",state="stale_leader",job="any",instance="y:10379"}', values: '0x400' }
      - { series: 'etcd_probe_cluster_split_brain{etcd_cluster="calm",state="stale_leader",job="any",instance="x:10379"}', values: '0x400' }
    promql_expr_test:
      - expr: 'count by (etcd_cluster, etcd_endpoint, node) (ALERTS{alertname="EtcdStaleLeader",alertstate="firing"}) > bool 0'
        eval_time: 15s
      - expr: 'count by (etcd_cluster, etcd_endpoint, node) (ALERTS{alertname="EtcdStaleLeader",alertstate="firing"}) > bool 0'
        eval_time: 30s
        exp_samples:
          - { labels: '{etcd_cluster="prod",etcd_endpoint="a:2379",node="a"}', value: 1 }
          - { labels: '{etcd_cluster="other",etcd_endpoint="b:2379",node="b"}', value: 1 }
          - { labels: '{etcd_cluster="hidden"}', value: 1 }
  - name: 'EtcdAlarmNoSpace: fires per member and cluster, for an unprobed member, and from the endpoint state alone'
    interval: 15s
    input_series:
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="a:2379",job="any",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="b:2379",job="any",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="other",etcd_endpoint="a:2379",job="any",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="other",etcd_endpoint="b:2379",job="any",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="a:2379",job="any",instance="y:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="a:2379",job="other",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_member_info{etcd_cluster="prod",etcd_endpoint="a:2379",job="any",instance="x:10379",member_id="a1",member_name="prod-a"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_member_info{etcd_cluster="prod",etcd_endpoint="b:2379",job="any",instance="x:10379",member_id="b1",member_name="prod-b"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_member_info{etcd_cluster="other",etcd_endpoint="a:2379",job="any",instance="x:10379",member_id="a1",member_name="other-a"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_member_info{etcd_cluster="other",etcd_endpoint="b:2379",job="any",instance="x:10379",member_id="b1",member_name="other-b"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_member_info{etcd_cluster="prod",etcd_endpoint="a:2379",job="any",instance="y:10379",member_id="a1",member_name="prod-a"}', values: '1x400' }
      - { series: 'etcd_probe_member_alarm{etcd_cluster="prod",etcd_endpoint="a:2379",job="any",instance="x:10379",alarm="NOSPACE",alarm_member_id="a1"}', values: '1x400' }
      - { series: 'etcd_probe_member_alarm{etcd_cluster="prod",etcd_endpoint="a:2379",job="any",instance="x:10379",alarm="NOSPACE",alarm_member_id="b1"}', values: '1x400' }
      - { series: 'etcd_probe_member_alarm{etcd_cluster="prod",etcd_endpoint="a:2379",job="any",instance="x:10379",alarm="NOSPACE",alarm_member_id="c1"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_state{etcd_cluster="prod",etcd_endpoint="a:2379",job="any",instance="x:10379",state="no_space"}', values: '1x400' }
      - { series: 'etcd_probe_member_alarm{etcd_cluster="prod",etcd_endpoint="b:2379",job="any",instance="x:10379",alarm="NOSPACE",alarm_member_id="a1"}', values: '0x400' }
      - { series: 'etcd_probe_member_alarm{etcd_cluster="prod",etcd_endpoint="b:2379",job="any",instance="x:10379",alarm="NOSPACE",alarm_member_id="b1"}', values: '0x400' }
      - { series: 'etcd_probe_member_alarm{etcd_cluster="prod",etcd_endpoint="b:2379",job="any",instance="x:10379",alarm="NOSPACE",alarm_member_id="c1"}', values: '0x400' }
      - { series: 'etcd_probe_endpoint_state{etcd_cluster="prod",etcd_endpoint="b:2379",job="any",instance="x:10379",state="no_space"}', values: '1x400' }
      - { series: 'etcd_probe_member_alarm{etcd_cluster="other",etcd_endpoint="a:2379",job="any",instance="x:10379",alarm="NOSPACE",alarm_member_id="a1"}', values: '1x400' }
      - { series: 'etcd_probe_member_alarm{etcd_cluster="other",etcd_endpoint="a:2379",job="any",instance="x:10379",alarm="NOSPACE",alarm_member_id="b1"}', values: '1x400' }
      - { series: 'etcd_probe_member_alarm{etcd_cluster="other",etcd_endpoint="a:2379",job="any",instance="x:10379",alarm="NOSPACE",alarm_member_id="c1"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_state{etcd_cluster="other",etcd_endpoint="a:2379",job="any",instance="x:10379",state="no_space"}', values: '1x400' }
      - { series: 'etcd_probe_member_alarm{etcd_cluster="other",etcd_endpoint="b:2379",job="any",instance="x:10379",alarm="NOSPACE",alarm_member_id="a1"}', values: '0x400' }
      - { series: 'etcd_probe_member_alarm{etcd_cluster="other",etcd_endpoint="b:2379",job="any",instance="x:10379",alarm="NOSPACE",alarm_member_id="b1"}', values: '0x400' }
      - { series: 'etcd_probe_member_alarm{etcd_cluster="other",etcd_endpoint="b:2379",job="any",instance="x:10379",alarm="NOSPACE",alarm_member_id="c1"}', values: '0x400' }
      - { series: 'etcd_probe_endpoint_state{etcd_cluster="other",etcd_endpoint="b:2379",job="any",instance="x:10379",state="no_space"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_state{etcd_cluster="hidden",etcd_endpoint="a:2379",job="any",instance="x:10379",state="no_space"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_state{etcd_cluster="hidden",etcd_endpoint="b:2379",job="any",instance="x:10379",state="no_space"}', values: '0x400' }
      - { series: 'etcd_probe_member_alarm{etcd_cluster="unnamed",etcd_endpoint="z:2379",job="any",instance="x:10379",alarm="NOSPACE",alarm_member_id="a1"}', values: '1x400' }
    promql_expr_test:
      - expr: 'count by (etcd_cluster, alarm_member_id, etcd_member, etcd_endpoint, node) (ALERTS{alertname="EtcdAlarmNoSpace",alertstate="firing"}) > bool 0'
        eval_time: 15s
        exp_samples:
          - { labels: '{etcd_cluster="prod",alarm_member_id="a1",etcd_member="prod-a",etcd_endpoint="a:2379",node="a"}', value: 1 }
          - { labels: '{etcd_cluster="prod",alarm_member_id="b1",etcd_member="prod-b",etcd_endpoint="b:2379",node="b"}', value: 1 }
          - { labels: '{etcd_cluster="other",alarm_member_id="a1",etcd_member="other-a",etcd_endpoint="a:2379",node="a"}', value: 1 }
          - { labels: '{etcd_cluster="other",alarm_member_id="b1",etcd_member="other-b",etcd_endpoint="b:2379",node="b"}', value: 1 }
          - { labels: '{etcd_cluster="prod",alarm_member_id="c1"}', value: 1 }
          - { labels: '{etcd_cluster="other",alarm_member_id="c1"}', value: 1 }
          - { labels: '{etcd_cluster="unnamed",alarm_member_id="a1"}', value: 1 }
          - { labels: '{etcd_cluster="hidden"}', value: 1 }
  - name: 'EtcdAlarmCorrupt: fires per member and cluster, for an unprobed member, and from the endpoint state alone'
    interval: 15s
    input_series:
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="a:2379",job="any",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="b:2379",job="any",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="other",etcd_endpoint="a:2379",job="any",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="other",etcd_endpoint="b:2379",job="any",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="a:2379",job="any",instance="y:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="a:2379",job="other",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_member_info{etcd_cluster="prod",etcd_endpoint="a:2379",job="any",instance="x:10379",member_id="a1",member_name="prod-a"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_member_info{etcd_cluster="prod",etcd_endpoint="b:2379",job="any",instance="x:10379",member_id="b1",member_name="prod-b"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_member_info{etcd_cluster="other",etcd_endpoint="a:2379",job="any",instance="x:10379",member_id="a1",member_name="other-a"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_member_info{etcd_cluster="other",etcd_endpoint="b:2379",job="any",instance="x:10379",member_id="b1",member_name="other-b"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_member_info{etcd_cluster="prod",etcd_endpoint="a:2379",job="any",instance="y:10379",member_id="a1",member_name="prod-a"}', values: '1x400' }
      - { series: 'etcd_probe_member_alarm{etcd_cluster="prod",etcd_endpoint="a:2379",job="any",instance="x:10379",alarm="CORRUPT",alarm_member_id="a1"}', values: '1x400' }
      - { series: 'etcd_probe_member_alarm{etcd_cluster="prod",etcd_endpoint="a:2379",job="any",instance="x:10379",alarm="CORRUPT",alarm_member_id="b1"}', values: '1x400' }
      - { series: 'etcd_probe_member_alarm{etcd_cluster="prod",etcd_endpoint="a:2379",job="any",instance="x:10379",alarm="CORRUPT",alarm_member_id="c1"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_state{etcd_cluster="prod",etcd_endpoint="a:2379",job="any",instance="x:10379",state="corrupt"}', values: '1x400' }
      - { series: 'etcd_probe_member_alarm{etcd_cluster="prod",etcd_endpoint="b:2379",job="any",instance="x:10379",alarm="CORRUPT",alarm_member_id="a1"}', values: '0x400' }
      - { series: 'etcd_probe_member_alarm{etcd_cluster="prod",etcd_endpoint="b:2379",job="any",instance="x:10379",alarm="CORRUPT",alarm_member_id="b1"}', values: '0x400' }
      - { series: 'etcd_probe_member_alarm{etcd_cluster="prod",etcd_endpoint="b:2379",job="any",instance="x:10379",alarm="CORRUPT",alarm_member_id="c1"}', values: '0x400' }
      - { series: 'etcd_probe_endpoint_state{etcd_cluster="prod",etcd_endpoint="b:2379",job="any",instance="x:10379",state="corrupt"}', values: '1x400' }
      - { series: 'etcd_probe_member_alarm{etcd_cluster="other",etcd_endpoint="a:2379",job="any",instance="x:10379",alarm="CORRUPT",alarm_member_id="a1"}', values: '1x400' }
      - { series: 'etcd_probe_member_alarm{etcd_cluster="other",etcd_endpoint="a:2379",job="any",instance="x:10379",alarm="CORRUPT",alarm_member_id="b1"}', values: '1x400' }
      - { series: 'etcd_probe_member_alarm{etcd_cluster="other",etcd_endpoint="a:2379",job="any",instance="x:10379",alarm="CORRUPT",alarm_member_id="c1"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_state{etcd_cluster="other",etcd_endpoint="a:2379",job="any",instance="x:10379",state="corrupt"}', values: '1x400' }
      - { series: 'etcd_probe_member_alarm{etcd_cluster="other",etcd_endpoint="b:2379",job="any",instance="x:10379",alarm="CORRUPT",alarm_member_id="a1"}', values: '0x400' }
      - { series: 'etcd_probe_member_alarm{etcd_cluster="other",etcd_endpoint="b:2379",job="any",instance="x:10379",alarm="CORRUPT",alarm_member_id="b1"}', values: '0x400' }
      - { series: 'etcd_probe_member_alarm{etcd_cluster="other",etcd_endpoint="b:2379",job="any",instance="x:10379",alarm="CORRUPT",alarm_member_id="c1"}', values: '0x400' }
      - { series: 'etcd_probe_endpoint_state{etcd_cluster="other",etcd_endpoint="b:2379",job="any",instance="x:10379",state="corrupt"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_state{etcd_cluster="hidden",etcd_endpoint="a:2379",job="any",instance="x:10379",state="corrupt"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_state{etcd_cluster="hidden",etcd_endpoint="b:2379",job="any",instance="x:10379",state="corrupt"}', values: '0x400' }
      - { series: 'etcd_probe_member_alarm{etcd_cluster="unnamed",etcd_endpoint="z:2379",job="any",instance="x:10379",alarm="CORRUPT",alarm_member_id="a1"}', values: '1x400' }
    promql_expr_test:
      - expr: 'count by (etcd_cluster, alarm_member_id, etcd_member, etcd_endpoint, node) (ALERTS{alertname="EtcdAlarmCorrupt",alertstate="firing"}) > bool 0'
        eval_time: 15s
        exp_samples:
          - { labels: '{etcd_cluster="prod",alarm_member_id="a1",etcd_member="prod-a",etcd_endpoint="a:2379",node="a"}', value: 1 }
          - { labels: '{etcd_cluster="prod",alarm_member_id="b1",etcd_member="prod-b",etcd_endpoint="b:2379",node="b"}', value: 1 }
          - { labels: '{etcd_cluster="other",alarm_member_id="a1",etcd_member="other-a",etcd_endpoint="a:2379",node="a"}', value: 1 }
          - { labels: '{etcd_cluster="other",alarm_member_id="b1",etcd_member="other-b",etcd_endpoint="b:2379",node="b"}', value: 1 }
          - { labels: '{etcd_cluster="prod",alarm_member_id="c1"}', value: 1 }
          - { labels: '{etcd_cluster="other",alarm_member_id="c1"}', value: 1 }
          - { labels: '{etcd_cluster="unnamed",alarm_member_id="a1"}', value: 1 }
          - { labels: '{etcd_cluster="hidden"}', value: 1 }
  - name: 'EtcdLearnerLagging: fires above 5000 entries behind the most advanced member of the same cluster'
    interval: 15s
    input_series:
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="far",etcd_endpoint="a:2379",job="any",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_member_raft_applied_index{etcd_cluster="far",etcd_endpoint="a:2379",job="any",instance="x:10379"}', values: '100000x400' }
      - { series: 'etcd_probe_member_is_learner{etcd_cluster="far",etcd_endpoint="a:2379",job="any",instance="x:10379"}', values: '0x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="far",etcd_endpoint="l:2379",job="any",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_member_raft_applied_index{etcd_cluster="far",etcd_endpoint="l:2379",job="any",instance="x:10379"}', values: '94000x400' }
      - { series: 'etcd_probe_member_is_learner{etcd_cluster="far",etcd_endpoint="l:2379",job="any",instance="x:10379"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="far",etcd_endpoint="slow:2379",job="any",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_member_raft_applied_index{etcd_cluster="far",etcd_endpoint="slow:2379",job="any",instance="x:10379"}', values: '10000x400' }
      - { series: 'etcd_probe_member_is_learner{etcd_cluster="far",etcd_endpoint="slow:2379",job="any",instance="x:10379"}', values: '0x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="near",etcd_endpoint="a:2379",job="any",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_member_raft_applied_index{etcd_cluster="near",etcd_endpoint="a:2379",job="any",instance="x:10379"}', values: '100000x400' }
      - { series: 'etcd_probe_member_is_learner{etcd_cluster="near",etcd_endpoint="a:2379",job="any",instance="x:10379"}', values: '0x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="near",etcd_endpoint="l:2379",job="any",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_member_raft_applied_index{etcd_cluster="near",etcd_endpoint="l:2379",job="any",instance="x:10379"}', values: '96000x400' }
      - { series: 'etcd_probe_member_is_learner{etcd_cluster="near",etcd_endpoint="l:2379",job="any",instance="x:10379"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="near",etcd_endpoint="slow:2379",job="any",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_member_raft_applied_index{etcd_cluster="near",etcd_endpoint="slow:2379",job="any",instance="x:10379"}', values: '10000x400' }
      - { series: 'etcd_probe_member_is_learner{etcd_cluster="near",etcd_endpoint="slow:2379",job="any",instance="x:10379"}', values: '0x400' }
      - { series: 'etcd_probe_member_raft_applied_index{etcd_cluster="ahead",etcd_endpoint="a:2379",job="any",instance="x:10379"}', values: '900000x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="far",etcd_endpoint="l:2379",job="any",instance="y:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="far",etcd_endpoint="l:2379",job="other",instance="x:10379",source="configured"}', values: '1x400' }
    promql_expr_test:
      - expr: 'count by (etcd_cluster, etcd_endpoint, node) (ALERTS{alertname="EtcdLearnerLagging",alertstate="firing"}) > bool 0'
        eval_time: 14m45s
      - expr: 'count by (etcd_cluster, etcd_endpoint, node) (ALERTS{alertname="EtcdLearnerLagging",alertstate="firing"}) > bool 0'
        eval_time: 15m
        exp_samples:
          - { labels: '{etcd_cluster="far",etcd_endpoint="l:2379",node="l"}', value: 1 }
  - name: 'EtcdDatabaseFillingUp: critical above 95% of the quota, using the highest value that any exporter reports'
    interval: 15s
    input_series:
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="any",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="other",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="any",instance="y:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="other",etcd_endpoint="127.0.0.1:2379",job="any",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="b:2379",job="any",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_member_db_size_bytes{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="any",instance="x:10379"}', values: '1.94e+09x400' }
      - { series: 'etcd_probe_member_db_quota_bytes{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="any",instance="x:10379"}', values: '2e+09x400' }
      - { series: 'etcd_probe_member_db_size_bytes{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="other",instance="x:10379"}', values: '1.8e+09x400' }
      - { series: 'etcd_probe_member_db_quota_bytes{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="other",instance="x:10379"}', values: '2e+09x400' }
      - { series: 'etcd_probe_member_db_size_bytes{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="any",instance="y:10379"}', values: '1.8e+09x400' }
      - { series: 'etcd_probe_member_db_quota_bytes{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="any",instance="y:10379"}', values: '2e+09x400' }
      - { series: 'etcd_probe_member_db_size_bytes{etcd_cluster="other",etcd_endpoint="127.0.0.1:2379",job="any",instance="x:10379"}', values: '1.8e+09x400' }
      - { series: 'etcd_probe_member_db_quota_bytes{etcd_cluster="other",etcd_endpoint="127.0.0.1:2379",job="any",instance="x:10379"}', values: '2e+09x400' }
      - { series: 'etcd_probe_member_db_size_bytes{etcd_cluster="prod",etcd_endpoint="b:2379",job="any",instance="x:10379"}', values: '1.8e+09x400' }
      - { series: 'etcd_probe_member_db_quota_bytes{etcd_cluster="prod",etcd_endpoint="b:2379",job="any",instance="x:10379"}', values: '2e+09x400' }
    promql_expr_test:
      - expr: 'count by (etcd_cluster, etcd_endpoint, node) (ALERTS{alertname="EtcdDatabaseFillingUp",alertstate="firing",severity="critical"}) > bool 0'
        eval_time: 45s
      - expr: 'count by (etcd_cluster, etcd_endpoint, node) (ALERTS{alertname="EtcdDatabaseFillingUp",alertstate="firing",severity="critical"}) > bool 0'
        eval_time: 1m
        exp_samples:
          - { labels: '{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",node="x"}', value: 1 }
  - name: 'EtcdDatabaseFillingUp: warning after 15 minutes'
    interval: 15s
    input_series:
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="any",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="other",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="any",instance="y:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="other",etcd_endpoint="127.0.0.1:2379",job="any",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="b:2379",job="any",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_member_db_size_bytes{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="any",instance="x:10379"}', values: '1000000000+2083333x200' }
      - { series: 'etcd_probe_member_db_quota_bytes{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="any",instance="x:10379"}', values: '2000000000x200' }
    promql_expr_test:
      - expr: 'count by (etcd_cluster, etcd_endpoint, node) (ALERTS{alertname="EtcdDatabaseFillingUp",alertstate="firing",severity="warning"}) > bool 0'
        eval_time: 15m
      - expr: 'count by (etcd_cluster, etcd_endpoint, node) (ALERTS{alertname="EtcdDatabaseFillingUp",alertstate="firing",severity="warning"}) > bool 0'
        eval_time: 15m15s
        exp_samples:
          - { labels: '{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",node="x"}', value: 1 }
  - name: 'The member name is matched by exporter and endpoint, and an endpoint without a member name still alerts'
    interval: 15s
    input_series:
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="any",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="other",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="any",instance="y:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="other",etcd_endpoint="127.0.0.1:2379",job="any",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="b:2379",job="any",instance="x:10379",source="configured"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_member_info{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="other",instance="x:10379",member_id="a1",member_name="of-another"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_member_info{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="any",instance="y:10379",member_id="a1",member_name="of-another"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_member_info{etcd_cluster="other",etcd_endpoint="127.0.0.1:2379",job="any",instance="x:10379",member_id="a1",member_name="of-another"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_member_info{etcd_cluster="prod",etcd_endpoint="b:2379",job="any",instance="x:10379",member_id="a1",member_name="of-another"}', values: '1x400' }
      - { series: 'etcd_probe_endpoint_state{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",job="any",instance="x:10379",state="watch_stalled"}', values: '1x400' }
    promql_expr_test:
      - expr: 'count by (etcd_cluster, etcd_endpoint, node, etcd_member) (ALERTS{alertname="EtcdWatchStalled",alertstate="firing"}) > bool 0'
        eval_time: 3m
        exp_samples:
          - { labels: '{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",node="x"}', value: 1 }
