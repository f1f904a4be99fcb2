# Alerts based on the exporter's probes. In promtool notation, 1x7 is eight samples of 1, one per interval.
rule_files: [../etcd-probe.rules.yml]
group_eval_order: [etcd-probe-identity, etcd-probe-outage, etcd-probe-cluster, etcd-probe-endpoint, etcd-probe-budget-sources, etcd-probe-error-budget, etcd-probe-upkeep]
evaluation_interval: 15s
tests:
  - name: 'EtcdClusterWritesFailing (critical) fires only for the affected cluster and resolves'
    interval: 15s
    input_series:
      - series: 'etcd_probe_cluster_writable{etcd_cluster="prod",instance="x:10379",job="any"}'
        values: '1x7 0x7 1x80'
      - series: 'etcd_probe_cluster_writable{etcd_cluster="other",instance="x:10379",job="any"}'
        values: '1x128'
    alert_rule_test:
      - eval_time: 2m15s
        alertname: EtcdClusterWritesFailing
      - eval_time: 2m45s
        alertname: EtcdClusterWritesFailing
        exp_alerts:
          - exp_labels: { severity: critical, etcd_problem: outage, etcd_cluster: prod }
            exp_annotations:
              summary: "etcd cluster writes are failing on all endpoints."
              description: 'Cluster prod: writes or new connections have failed on all endpoints for 30s. Do now: Run etcd-probe-exporter check, and follow its first step. If that does not help, see "Mitigation" in the alert''s runbook. If a page about data is open, follow it first.'
              diagnosis: ""
              runbook_url: "etcd-probe-exporter runbook EtcdClusterWritesFailing"
              dashboard_url: ""
      - eval_time: 10m
        alertname: EtcdClusterWritesFailing
  - name: 'EtcdClusterReadsFailing (critical) fires only for the affected cluster and resolves'
    interval: 15s
    input_series:
      - series: 'etcd_probe_cluster_success{etcd_cluster="prod",operation="get",instance="x:10379",job="any"}'
        values: '1x7 0x7 1x80'
      - series: 'etcd_probe_cluster_success{etcd_cluster="other",operation="get",instance="x:10379",job="any"}'
        values: '1x128'
    alert_rule_test:
      - eval_time: 2m15s
        alertname: EtcdClusterReadsFailing
      - eval_time: 2m45s
        alertname: EtcdClusterReadsFailing
        exp_alerts:
          - exp_labels: { severity: critical, etcd_problem: outage, etcd_cluster: prod }
            exp_annotations:
              summary: "etcd cluster linearizable reads are failing on all endpoints."
              description: 'Cluster prod: linearizable reads have failed on all endpoints for 30s. Do now: Run etcd-probe-exporter check, and follow its first step. If that does not help, see "Mitigation" in the alert''s runbook. If a page about data is open, follow it first.'
              diagnosis: ""
              runbook_url: "etcd-probe-exporter runbook EtcdClusterReadsFailing"
              dashboard_url: ""
      - eval_time: 10m
        alertname: EtcdClusterReadsFailing
  - name: 'EtcdQuorumLost (critical) fires only for the affected cluster and resolves'
    interval: 15s
    input_series:
      - series: 'etcd_probe_cluster_failure_tolerance{etcd_cluster="prod",instance="x:10379",job="any"}'
        values: '1x7 -1x7 1x80'
      - series: 'etcd_probe_cluster_failure_tolerance{etcd_cluster="other",instance="x:10379",job="any"}'
        values: '1x128'
    alert_rule_test:
      - eval_time: 2m15s
        alertname: EtcdQuorumLost
      - eval_time: 2m45s
        alertname: EtcdQuorumLost
        exp_alerts:
          - exp_labels: { severity: critical, etcd_problem: outage, etcd_cluster: prod }
            exp_annotations:
              summary: "etcd cluster has lost quorum."
              description: 'Cluster prod has no quorum until 1 of its unavailable members can vote again. Do now: Run etcd-probe-exporter check to find the unavailable members, then follow "Mitigation" in the runbook EtcdQuorumLost. Do not delete any data directory. If a page about data is open, follow it first.'
              diagnosis: ""
              runbook_url: "etcd-probe-exporter runbook EtcdQuorumLost"
              dashboard_url: ""
      - eval_time: 10m
        alertname: EtcdQuorumLost
  - name: 'EtcdFaultToleranceExhausted (warning) fires only for the affected cluster and resolves'
    interval: 15s
    input_series:
      - series: 'etcd_probe_cluster_failure_tolerance{etcd_cluster="prod",instance="x:10379",job="any"}'
        values: '1x7 0x27 1x80'
      - series: 'etcd_probe_cluster_failure_tolerance{etcd_cluster="other",instance="x:10379",job="any"}'
        values: '1x148'
      - series: 'etcd_probe_cluster_members{etcd_cluster="prod",role="voter",instance="x:10379",job="any"}'
        values: '3x148'
      - series: 'etcd_probe_cluster_members{etcd_cluster="other",role="voter",instance="x:10379",job="any"}'
        values: '3x148'
    alert_rule_test:
      - eval_time: 6m45s
        alertname: EtcdFaultToleranceExhausted
      - eval_time: 7m15s
        alertname: EtcdFaultToleranceExhausted
        exp_alerts:
          - exp_labels: { severity: warning, etcd_problem: member, etcd_cluster: prod }
            exp_annotations:
              summary: "etcd cluster cannot tolerate another member failure."
              description: 'Cluster prod has had a failure tolerance of 0 for 5 minutes. Do now: Find the unavailable member with etcd-probe-exporter check, then follow "Mitigation" in the runbook EtcdFaultToleranceExhausted. Do not restart any other member.'
              diagnosis: ""
              runbook_url: "etcd-probe-exporter runbook EtcdFaultToleranceExhausted"
              dashboard_url: ""
      - eval_time: 15m
        alertname: EtcdFaultToleranceExhausted
  - name: 'EtcdFaultToleranceExhausted does not fire for a cluster that is too small to tolerate a failure'
    interval: 15s
    input_series:
      - series: 'etcd_probe_cluster_failure_tolerance{etcd_cluster="prod",instance="x:10379",job="any"}'
        values: '0x240'
      - series: 'etcd_probe_cluster_members{etcd_cluster="prod",role="voter",instance="x:10379",job="any"}'
        values: '1x240'
    alert_rule_test:
      - eval_time: 6m
        alertname: EtcdFaultToleranceExhausted
  - name: 'A defragmentation does not page, and opens a ticket if it lasts ten minutes rather than two'
    interval: 15s
    input_series:
      - series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="a:2379",source="configured",instance="x:10379",job="any"}'
        values: '1x400'
      - series: 'etcd_probe_endpoint_member_info{etcd_cluster="prod",etcd_endpoint="a:2379",member_id="a1",member_name="m-a",instance="x:10379",job="any"}'
        values: '1x400'
      - series: 'etcd_probe_endpoint_state{etcd_cluster="prod",etcd_endpoint="a:2379",state="healthy",instance="x:10379",job="any"}'
        values: '1x7 0x39 1x159'
      - series: 'etcd_probe_endpoint_state{etcd_cluster="prod",etcd_endpoint="a:2379",state="defragmenting",instance="x:10379",job="any"}'
        values: '0x7 1x39 0x159'
      - series: 'etcd_probe_endpoint_write_stall_seconds{etcd_cluster="prod",etcd_endpoint="a:2379",kind="defragmentation",instance="x:10379",job="any"}'
        values: '_x7 1x39 stale'
      - series: 'etcd_probe_cluster_writable{etcd_cluster="prod",instance="x:10379",job="any"}'
        values: '1x240'
      - series: 'etcd_probe_cluster_members{etcd_cluster="prod",role="voter",instance="x:10379",job="any"}'
        values: '3x240'
    alert_rule_test:
      - eval_time: 4m
        alertname: EtcdEndpointWriteStalled
      - eval_time: 4m
        alertname: EtcdDiskStalled
      - eval_time: 4m
        alertname: EtcdEndpointDown
      - eval_time: 9m
        alertname: EtcdEndpointWriteStalled
      - eval_time: 9m
        alertname: EtcdDiskStalled
      - eval_time: 9m
        alertname: EtcdEndpointDown
        exp_alerts:
          - exp_labels: { severity: warning, etcd_problem: member, etcd_cluster: prod, etcd_endpoint: 'a:2379', etcd_member: m-a, node: a }
            exp_annotations:
              summary: "etcd endpoint is unavailable."
              description: 'm-a on node a (prod) has been unavailable or flapping for 5 minutes. Do now: Run etcd-probe-exporter check, then follow "Mitigation" in the runbook EtcdEndpointDown.'
              diagnosis: ""
              runbook_url: "etcd-probe-exporter runbook EtcdEndpointDown"
              dashboard_url: ""
  - name: 'EtcdWatchStalled fires only for the affected endpoint and resolves'
    interval: 15s
    input_series:
      - series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="a:2379",source="configured",instance="x:10379",job="any"}'
        values: '1x376'
      - series: 'etcd_probe_endpoint_member_info{etcd_cluster="prod",etcd_endpoint="a:2379",member_id="a1",member_name="m-a",instance="x:10379",job="any"}'
        values: '1x376'
      - series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="b:2379",source="configured",instance="x:10379",job="any"}'
        values: '1x376'
      - series: 'etcd_probe_endpoint_member_info{etcd_cluster="prod",etcd_endpoint="b:2379",member_id="b1",member_name="m-b",instance="x:10379",job="any"}'
        values: '1x376'
      - series: 'etcd_probe_endpoint_state{etcd_cluster="prod",etcd_endpoint="a:2379",state="healthy",instance="x:10379",job="any"}'
        values: '1x7 0x15 1x159'
      - series: 'etcd_probe_endpoint_state{etcd_cluster="prod",etcd_endpoint="a:2379",state="watch_stalled",instance="x:10379",job="any"}'
        values: '0x7 1x15 0x159'
      - series: 'etcd_probe_endpoint_state{etcd_cluster="prod",etcd_endpoint="b:2379",state="watch_stalled",instance="x:10379",job="any"}'
        values: '0x7 1x5 0x176'
    alert_rule_test:
      - eval_time: 3m45s
        alertname: EtcdWatchStalled
      - eval_time: 4m15s
        alertname: EtcdWatchStalled
        exp_alerts:
          - exp_labels: { severity: critical, etcd_problem: member, etcd_cluster: prod, etcd_endpoint: 'a:2379', etcd_member: m-a, node: a }
            exp_annotations:
              summary: "Watches through an etcd endpoint are not delivering events."
              description: 'm-a on node a (prod) has delivered no watch events for 2 minutes, although writes succeed. Do now: Try etcdctl watch on that endpoint, then follow "Mitigation" in the runbook EtcdWatchStalled.'
              diagnosis: ""
              runbook_url: "etcd-probe-exporter runbook EtcdWatchStalled"
              dashboard_url: ""
      - eval_time: 14m
        alertname: EtcdWatchStalled
  - name: 'EtcdEndpointReadStalled fires only for the affected endpoint and resolves'
    interval: 15s
    input_series:
      - series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="a:2379",source="configured",instance="x:10379",job="any"}'
        values: '1x372'
      - series: 'etcd_probe_endpoint_member_info{etcd_cluster="prod",etcd_endpoint="a:2379",member_id="a1",member_name="m-a",instance="x:10379",job="any"}'
        values: '1x372'
      - series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="b:2379",source="configured",instance="x:10379",job="any"}'
        values: '1x372'
      - series: 'etcd_probe_endpoint_member_info{etcd_cluster="prod",etcd_endpoint="b:2379",member_id="b1",member_name="m-b",instance="x:10379",job="any"}'
        values: '1x372'
      - series: 'etcd_probe_endpoint_state{etcd_cluster="prod",etcd_endpoint="a:2379",state="healthy",instance="x:10379",job="any"}'
        values: '1x7 0x11 1x159'
      - series: 'etcd_probe_endpoint_state{etcd_cluster="prod",etcd_endpoint="a:2379",state="read_stalled",instance="x:10379",job="any"}'
        values: '0x7 1x11 0x159'
      - series: 'etcd_probe_endpoint_state{etcd_cluster="prod",etcd_endpoint="b:2379",state="read_stalled",instance="x:10379",job="any"}'
        values: '0x7 1x2 0x172'
    alert_rule_test:
      - eval_time: 2m45s
        alertname: EtcdEndpointReadStalled
      - eval_time: 3m15s
        alertname: EtcdEndpointReadStalled
        exp_alerts:
          - exp_labels: { severity: critical, etcd_problem: member, etcd_cluster: prod, etcd_endpoint: 'a:2379', etcd_member: m-a, node: a }
            exp_annotations:
              summary: "Linearizable reads through an etcd endpoint are stalled."
              description: 'm-a on node a (prod): linearizable reads have timed out for 1 minute. Do now: Search its log output for ReadIndex warnings, then follow "Mitigation" in the runbook EtcdEndpointReadStalled.'
              diagnosis: ""
              runbook_url: "etcd-probe-exporter runbook EtcdEndpointReadStalled"
              dashboard_url: ""
      - eval_time: 13m
        alertname: EtcdEndpointReadStalled
  - name: 'EtcdProbeSlowWrites fires within two minutes for the slow state'
    interval: 15s
    input_series:
      - series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="a:2379",source="configured",instance="x:10379",job="any"}'
        values: '1x400'
      - series: 'etcd_probe_endpoint_member_info{etcd_cluster="prod",etcd_endpoint="a:2379",member_id="a1",member_name="m-a",instance="x:10379",job="any"}'
        values: '1x400'
      - series: 'etcd_probe_endpoint_state{etcd_cluster="prod",etcd_endpoint="a:2379",state="healthy",instance="x:10379",job="any"}'
        values: '1x7 0x39 1x159'
      - series: 'etcd_probe_endpoint_state{etcd_cluster="prod",etcd_endpoint="a:2379",state="slow",instance="x:10379",job="any"}'
        values: '0x7 1x39 0x159'
      - series: 'etcd_probe_put_excess_seconds_bucket{etcd_cluster="prod",etcd_endpoint="a:2379",le="0.1",instance="x:10379",job="any"}'
        values: '0+5x7 35x40 35+2x192'
      - series: 'etcd_probe_put_excess_seconds_bucket{etcd_cluster="prod",etcd_endpoint="a:2379",instance="x:10379",job="any",le="+Inf"}'
        values: '0+5x7 35+2x232'
    alert_rule_test:
      - eval_time: 2m45s
        alertname: EtcdProbeSlowWrites
      - eval_time: 3m15s
        alertname: EtcdProbeSlowWrites
        exp_alerts:
          - exp_labels: { severity: warning, etcd_problem: slowness, etcd_cluster: prod, etcd_endpoint: 'a:2379', etcd_member: m-a, node: a }
            exp_annotations:
              summary: "Writes through an etcd endpoint were slow."
              description: 'm-a on node a (prod): recent probes were slow, timed out or were skipped. Do now: Run etcd-probe-exporter check, then follow "Mitigation" in the runbook EtcdProbeSlowWrites.'
              diagnosis: ""
              runbook_url: "etcd-probe-exporter runbook EtcdProbeSlowWrites"
              dashboard_url: ""
      - eval_time: 78m
        alertname: EtcdProbeSlowWrites
  - name: 'EtcdEndpointDown fires across changing failure states and resolves'
    interval: 15s
    input_series:
      - series: 'etcd_probe_endpoint_configured{etcd_cluster="other",etcd_endpoint="a:2379",source="configured",instance="x:10379",job="any"}'
        values: '1x308'
      - series: 'etcd_probe_endpoint_member_info{etcd_cluster="other",etcd_endpoint="a:2379",member_id="a1",member_name="m-a",instance="x:10379",job="any"}'
        values: '1x308'
      - series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="a:2379",source="configured",instance="x:10379",job="any"}'
        values: '1x308'
      - series: 'etcd_probe_endpoint_member_info{etcd_cluster="prod",etcd_endpoint="a:2379",member_id="a1",member_name="m-a",instance="x:10379",job="any"}'
        values: '1x308'
      - series: 'etcd_probe_endpoint_state{etcd_cluster="prod",etcd_endpoint="a:2379",state="healthy",instance="x:10379",job="any"}'
        values: '1x7 0x27 1x79'
      - series: 'etcd_probe_endpoint_state{etcd_cluster="prod",etcd_endpoint="a:2379",state="unresponsive",instance="x:10379",job="any"}'
        values: '0x7 1x9 0x97'
      - series: 'etcd_probe_endpoint_state{etcd_cluster="prod",etcd_endpoint="a:2379",state="unreachable",instance="x:10379",job="any"}'
        values: '0x17 1x17 0x79'
      - series: 'etcd_probe_endpoint_state{etcd_cluster="other",etcd_endpoint="a:2379",state="healthy",instance="x:10379",job="any"}'
        values: '1x147'
    alert_rule_test:
      - eval_time: 6m45s
        alertname: EtcdEndpointDown
      - eval_time: 7m15s
        alertname: EtcdEndpointDown
        exp_alerts:
          - exp_labels: { severity: warning, etcd_problem: member, etcd_cluster: prod, etcd_endpoint: 'a:2379', etcd_member: m-a, node: a }
            exp_annotations:
              summary: "etcd endpoint is unavailable."
              description: 'm-a on node a (prod) has been unavailable or flapping for 5 minutes. Do now: Run etcd-probe-exporter check, then follow "Mitigation" in the runbook EtcdEndpointDown.'
              diagnosis: ""
              runbook_url: "etcd-probe-exporter runbook EtcdEndpointDown"
              dashboard_url: ""
      - eval_time: 15m
        alertname: EtcdEndpointDown
  - name: 'EtcdSplitBrain pages immediately when confirmed'
    interval: 15s
    input_series:
      - series: 'etcd_probe_cluster_split_brain{etcd_cluster="prod",state="none",instance="x:10379",job="any"}'
        values: '1x7 0x7 1x79'
      - series: 'etcd_probe_cluster_split_brain{etcd_cluster="prod",state="stale_leader",instance="x:10379",job="any"}'
        values: '0x95'
      - series: 'etcd_probe_cluster_split_brain{etcd_cluster="prod",state="suspected",instance="x:10379",job="any"}'
        values: '0x95'
      - series: 'etcd_probe_cluster_split_brain{etcd_cluster="prod",state="confirmed",instance="x:10379",job="any"}'
        values: '0x7 1x7 0x79'
      - series: 'etcd_probe_cluster_split_brain{etcd_cluster="other",state="none",instance="x:10379",job="any"}'
        values: '1x95'
      - series: 'etcd_probe_cluster_split_brain{etcd_cluster="other",state="stale_leader",instance="x:10379",job="any"}'
        values: '0x95'
      - series: 'etcd_probe_cluster_split_brain{etcd_cluster="other",state="suspected",instance="x:10379",job="any"}'
        values: '0x95'
      - series: 'etcd_probe_cluster_split_brain{etcd_cluster="other",state="confirmed",instance="x:10379",job="any"}'
        values: '0x95'
    alert_rule_test:
      - eval_time: 1m45s
        alertname: EtcdSplitBrain
      - eval_time: 2m
        alertname: EtcdSplitBrain
        exp_alerts:
          - exp_labels: { severity: critical, etcd_problem: data, etcd_cluster: prod }
            exp_annotations:
              summary: "etcd cluster has a confirmed split brain."
              description: 'Cluster prod has a split brain: two cluster IDs, one member ID with two raft logs, two leaders committing in one term, or a read that missed an acknowledged write. Do now: Check that every configured endpoint belongs to the cluster. If they all do, stop all writing clients, and follow "Mitigation" in the runbook EtcdSplitBrain. Do not restart or remove any member yet.'
              diagnosis: ""
              runbook_url: "etcd-probe-exporter runbook EtcdSplitBrain"
              dashboard_url: ""
      - eval_time: 2m
        alertname: EtcdStaleLeader
      - eval_time: 10m
        alertname: EtcdSplitBrain
  - name: 'EtcdSplitBrain is a warning while only suspected'
    interval: 15s
    input_series:
      - series: 'etcd_probe_cluster_split_brain{etcd_cluster="prod",state="none",instance="x:10379",job="any"}'
        values: '1x7 0x7 1x79'
      - series: 'etcd_probe_cluster_split_brain{etcd_cluster="prod",state="stale_leader",instance="x:10379",job="any"}'
        values: '0x95'
      - series: 'etcd_probe_cluster_split_brain{etcd_cluster="prod",state="suspected",instance="x:10379",job="any"}'
        values: '0x7 1x7 0x79'
      - series: 'etcd_probe_cluster_split_brain{etcd_cluster="prod",state="confirmed",instance="x:10379",job="any"}'
        values: '0x95'
      - series: 'etcd_probe_cluster_split_brain{etcd_cluster="other",state="none",instance="x:10379",job="any"}'
        values: '1x95'
      - series: 'etcd_probe_cluster_split_brain{etcd_cluster="other",state="stale_leader",instance="x:10379",job="any"}'
        values: '0x95'
      - series: 'etcd_probe_cluster_split_brain{etcd_cluster="other",state="suspected",instance="x:10379",job="any"}'
        values: '0x95'
      - series: 'etcd_probe_cluster_split_brain{etcd_cluster="other",state="confirmed",instance="x:10379",job="any"}'
        values: '0x95'
    alert_rule_test:
      - eval_time: 2m15s
        alertname: EtcdSplitBrain
      - eval_time: 2m45s
        alertname: EtcdSplitBrain
        exp_alerts:
          - exp_labels: { severity: warning, etcd_problem: EtcdSplitBrain, etcd_cluster: prod }
            exp_annotations:
              summary: "etcd cluster may have a split brain."
              description: 'Cluster prod: two members claim to be the leader. Do now: Run etcd-probe-exporter check, then follow "Mitigation" in the runbook EtcdSplitBrain. Do not restart or remove any member yet.'
              diagnosis: ""
              runbook_url: "etcd-probe-exporter runbook EtcdSplitBrain"
              dashboard_url: ""
      - eval_time: 10m
        alertname: EtcdSplitBrain
  - name: 'EtcdStaleLeader names the stale leader and resolves'
    interval: 15s
    input_series:
      - series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="a:2379",source="configured",instance="x:10379",job="any"}'
        values: '1x288'
      - series: 'etcd_probe_endpoint_member_info{etcd_cluster="prod",etcd_endpoint="a:2379",member_id="a1",member_name="m-a",instance="x:10379",job="any"}'
        values: '1x288'
      - series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="b:2379",source="configured",instance="x:10379",job="any"}'
        values: '1x288'
      - series: 'etcd_probe_endpoint_member_info{etcd_cluster="prod",etcd_endpoint="b:2379",member_id="b1",member_name="m-b",instance="x:10379",job="any"}'
        values: '1x288'
      - series: 'etcd_probe_cluster_split_brain{etcd_cluster="prod",state="none",instance="x:10379",job="any"}'
        values: '1x7 0x7 1x79'
      - series: 'etcd_probe_cluster_split_brain{etcd_cluster="prod",state="stale_leader",instance="x:10379",job="any"}'
        values: '0x7 1x7 0x79'
      - series: 'etcd_probe_cluster_split_brain{etcd_cluster="prod",state="suspected",instance="x:10379",job="any"}'
        values: '0x95'
      - series: 'etcd_probe_cluster_split_brain{etcd_cluster="prod",state="confirmed",instance="x:10379",job="any"}'
        values: '0x95'
      - series: 'etcd_probe_cluster_split_brain{etcd_cluster="other",state="none",instance="x:10379",job="any"}'
        values: '1x95'
      - series: 'etcd_probe_cluster_split_brain{etcd_cluster="other",state="stale_leader",instance="x:10379",job="any"}'
        values: '0x95'
      - series: 'etcd_probe_cluster_split_brain{etcd_cluster="other",state="suspected",instance="x:10379",job="any"}'
        values: '0x95'
      - series: 'etcd_probe_cluster_split_brain{etcd_cluster="other",state="confirmed",instance="x:10379",job="any"}'
        values: '0x95'
      - series: 'etcd_probe_member_is_leader{etcd_cluster="prod",etcd_endpoint="a:2379",instance="x:10379",job="any"}'
        values: '1x128'
      - series: 'etcd_probe_member_is_leader{etcd_cluster="prod",etcd_endpoint="b:2379",instance="x:10379",job="any"}'
        values: '0x7 1x128'
      - series: 'etcd_probe_member_raft_term{etcd_cluster="prod",etcd_endpoint="a:2379",instance="x:10379",job="any"}'
        values: '12082x128'
      - series: 'etcd_probe_member_raft_term{etcd_cluster="prod",etcd_endpoint="b:2379",instance="x:10379",job="any"}'
        values: '12082x7 12083x128'
      - series: 'etcd_probe_cluster_leader_info{etcd_cluster="prod",leader_id="1f",leader_name="m2",leader_endpoint="b:2379",instance="x:10379",job="any"}'
        values: '_x7 1x128'
    alert_rule_test:
      - eval_time: 2m15s
        alertname: EtcdStaleLeader
      - eval_time: 2m45s
        alertname: EtcdStaleLeader
        exp_alerts:
          - exp_labels: { severity: warning, etcd_problem: EtcdStaleLeader, etcd_cluster: prod, etcd_endpoint: 'a:2379', etcd_member: m-a, node: a }
            exp_annotations:
              summary: "etcd member is a stale leader."
              description: 'Cluster prod: m-a still claims to be the leader after losing leadership. It cannot commit, so this is not a split brain. Do now: Run etcd-probe-exporter check, then follow "Mitigation" in the runbook EtcdStaleLeader.'
              diagnosis: ""
              runbook_url: "etcd-probe-exporter runbook EtcdStaleLeader"
              dashboard_url: ""
      - eval_time: 2m45s
        alertname: EtcdSplitBrain
      - eval_time: 10m
        alertname: EtcdStaleLeader
  - name: 'EtcdNoLeader (critical) fires only for the affected cluster and resolves'
    interval: 15s
    input_series:
      - series: 'etcd_probe_cluster_has_leader{etcd_cluster="prod",instance="x:10379",job="any"}'
        values: '1x7 0x11 1x80'
      - series: 'etcd_probe_cluster_incident_info{etcd_cluster="prod",cause="unresponsive",etcd_endpoint="a:2379",member_name="m-a",instance="x:10379",job="any"}'
        values: '_x7 1x11 _x80'
      - series: 'etcd_probe_cluster_has_leader{etcd_cluster="other",instance="x:10379",job="any"}'
        values: '1x132'
    alert_rule_test:
      - eval_time: 2m45s
        alertname: EtcdNoLeader
      - eval_time: 3m15s
        alertname: EtcdNoLeader
        exp_alerts:
          - exp_labels: { severity: critical, etcd_problem: outage, etcd_cluster: prod }
            exp_annotations:
              summary: "etcd cluster has no leader."
              description: 'Cluster prod has had no leader for 1 minute. Do now: Run etcd-probe-exporter check, and follow its first step. If that does not help, see "Mitigation" in the alert''s runbook. If a page about data is open, follow it first.'
              diagnosis: ""
              runbook_url: "etcd-probe-exporter runbook EtcdNoLeader"
              dashboard_url: ""
      - eval_time: 11m
        alertname: EtcdNoLeader
  - name: 'EtcdFrequentLeaderChanges fires for more than three elections in 15 minutes and resolves'
    interval: 15s
    input_series:
      - series: 'etcd_probe_cluster_raft_term{etcd_cluster="prod",instance="x:10379",job="any"}'
        values: '0x20 1x8 2x8 3x8 4x8 5x200'
      - series: 'etcd_probe_cluster_raft_term{etcd_cluster="other",instance="x:10379",job="any"}'
        values: '0x20 1x8 2x8 3x200'
    alert_rule_test:
      - eval_time: 10m
        alertname: EtcdFrequentLeaderChanges
      - eval_time: 17m
        alertname: EtcdFrequentLeaderChanges
        exp_alerts:
          - exp_labels: { severity: warning, etcd_problem: slowness, etcd_cluster: prod }
            exp_annotations:
              summary: "etcd cluster had frequent leader changes."
              description: 'Cluster prod had 5 elections within 15 minutes. Do now: Run etcd-probe-exporter check, then follow "Mitigation" in the runbook EtcdFrequentLeaderChanges.'
              diagnosis: ""
              runbook_url: "etcd-probe-exporter runbook EtcdFrequentLeaderChanges"
              dashboard_url: ""
      - eval_time: 98m
        alertname: EtcdFrequentLeaderChanges
  - name: 'EtcdTermDivergence (warning) fires only for the affected cluster and resolves'
    interval: 15s
    input_series:
      - series: 'etcd_probe_cluster_term_spread{etcd_cluster="prod",instance="x:10379",job="any"}'
        values: '0x7 1x15 0x80'
      - series: 'etcd_probe_cluster_term_spread{etcd_cluster="other",instance="x:10379",job="any"}'
        values: '0x136'
    alert_rule_test:
      - eval_time: 3m45s
        alertname: EtcdTermDivergence
      - eval_time: 4m15s
        alertname: EtcdTermDivergence
        exp_alerts:
          - exp_labels: { severity: warning, etcd_problem: EtcdTermDivergence, etcd_cluster: prod }
            exp_annotations:
              summary: "etcd members are at different raft terms."
              description: 'Cluster prod: the members'' raft terms have differed for 2 minutes (currently by 1). Do now: Run etcd-probe-exporter check, then follow "Mitigation" in the runbook EtcdTermDivergence.'
              diagnosis: ""
              runbook_url: "etcd-probe-exporter runbook EtcdTermDivergence"
              dashboard_url: ""
      - eval_time: 12m
        alertname: EtcdTermDivergence
  - name: 'EtcdConsistencyViolation fires on the first violation of each kind and resolves after an hour'
    interval: 15s
    input_series:
      - series: 'etcd_probe_consistency_violations_total{etcd_cluster="prod",kind="lost_write",instance="x:10379",job="any"}'
        values: '0x20 1x400'
      - series: 'etcd_probe_consistency_violations_total{etcd_cluster="prod",kind="hash_mismatch",instance="x:10379",job="any"}'
        values: '0x420'
      - series: 'etcd_probe_consistency_violations_total{etcd_cluster="other",kind="lost_write",instance="x:10379",job="any"}'
        values: '0x420'
    alert_rule_test:
      - eval_time: 5m
        alertname: EtcdConsistencyViolation
      - eval_time: 5m45s
        alertname: EtcdConsistencyViolation
        exp_alerts:
          - exp_labels: { severity: critical, etcd_problem: data, etcd_cluster: prod, kind: lost_write }
            exp_annotations:
              summary: "etcd cluster violated a consistency guarantee."
              description: 'Cluster prod violated a consistency guarantee (lost_write) in the last hour. Do now: Do not restart or defragment any member. Back up every member''s data directory, then follow "Mitigation" in the runbook EtcdConsistencyViolation.'
              diagnosis: ""
              runbook_url: "etcd-probe-exporter runbook EtcdConsistencyViolation"
              dashboard_url: ""
      - eval_time: 1h9m
        alertname: EtcdConsistencyViolation
  - name: 'EtcdDataRolledBack fires once for two exporters, resolves after an hour, and ignores a restarted exporter'
    interval: 15s
    input_series:
      - series: 'etcd_probe_cluster_rollbacks_total{etcd_cluster="prod",instance="x:10379",job="any"}'
        values: '0x20 1x280'
      - series: 'etcd_probe_cluster_rollbacks_total{etcd_cluster="prod",instance="y:10379",job="any"}'
        values: '0x20 1x280'
      - series: 'etcd_probe_cluster_rollbacks_total{etcd_cluster="other",instance="z:10379",job="any"}'
        values: '1x10 0x290'
    alert_rule_test:
      - eval_time: 5m
        alertname: EtcdDataRolledBack
      - eval_time: 5m45s
        alertname: EtcdDataRolledBack
        exp_alerts:
          - exp_labels: { severity: critical, etcd_problem: data, etcd_cluster: prod }
            exp_annotations:
              summary: "etcd cluster went back to an earlier revision."
              description: 'Cluster prod went back to an earlier revision in the last hour, and may have lost data. Do now: Check whether the cluster was restored on purpose. If not, stop its clients and check that each member''s data volume is mounted. Do not delete data or start a member with old data. Then follow "Mitigation" in the runbook EtcdDataRolledBack.'
              diagnosis: ""
              runbook_url: "etcd-probe-exporter runbook EtcdDataRolledBack"
              dashboard_url: ""
      - eval_time: 1h9m
        alertname: EtcdDataRolledBack
  - name: 'EtcdFaultToleranceExhausted fires while three voters have become two, and not for a cluster that was always small, whatever its name'
    interval: 15s
    input_series:
      - series: 'etcd_probe_cluster_members{etcd_cluster="prod",role="voter",instance="x:10379",job="any"}'
        values: '3x8 2x40 3x30'
      - series: 'etcd_probe_cluster_failure_tolerance{etcd_cluster="prod",instance="x:10379",job="any"}'
        values: '1x8 0x40 1x30'
      # This exporter probes only the removed member, and keeps its last member list.
      - series: 'etcd_probe_cluster_members{etcd_cluster="prod",role="voter",instance="z:10379",job="any"}'
        values: '3x80'
      - series: 'etcd_probe_cluster_members{etcd_cluster="default",role="voter",instance="x:10379",job="any"}'
        values: '3x80'
      - series: 'etcd_probe_cluster_failure_tolerance{etcd_cluster="default",instance="x:10379",job="any"}'
        values: '1x80'
      - series: 'etcd_probe_cluster_members{etcd_cluster="default",role="voter",instance="y:10379",job="any"}'
        values: '1x80'
      - series: 'etcd_probe_cluster_failure_tolerance{etcd_cluster="default",instance="y:10379",job="any"}'
        values: '0x80'
      - series: 'etcd_probe_cluster_members{etcd_cluster="pair",role="voter",instance="x:10379",job="any"}'
        values: '2x80'
      - series: 'etcd_probe_cluster_failure_tolerance{etcd_cluster="pair",instance="x:10379",job="any"}'
        values: '0x80'
    alert_rule_test:
      - eval_time: 6m
        alertname: EtcdFaultToleranceExhausted
      - eval_time: 9m
        alertname: EtcdFaultToleranceExhausted
        exp_alerts:
          - exp_labels: { severity: warning, etcd_problem: member, etcd_cluster: prod }
            exp_annotations:
              summary: "etcd cluster cannot tolerate another member failure."
              description: 'Cluster prod has had a failure tolerance of 0 for 5 minutes. Do now: Find the unavailable member with etcd-probe-exporter check, then follow "Mitigation" in the runbook EtcdFaultToleranceExhausted. Do not restart any other member.'
              diagnosis: ""
              runbook_url: "etcd-probe-exporter runbook EtcdFaultToleranceExhausted"
              dashboard_url: ""
      - eval_time: 17m
        alertname: EtcdFaultToleranceExhausted
  - name: 'EtcdAlarmNoSpace fires once per member, regardless of which endpoints report the alarm, and resolves'
    interval: 15s
    input_series:
      - series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="a:2379",source="configured",instance="x:10379",job="any"}'
        values: '1x288'
      - series: 'etcd_probe_endpoint_member_info{etcd_cluster="prod",etcd_endpoint="a:2379",member_id="a1",member_name="m-a",instance="x:10379",job="any"}'
        values: '1x288'
      - series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="b:2379",source="configured",instance="x:10379",job="any"}'
        values: '1x288'
      - series: 'etcd_probe_endpoint_member_info{etcd_cluster="prod",etcd_endpoint="b:2379",member_id="b1",member_name="m-b",instance="x:10379",job="any"}'
        values: '1x288'
      - series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="c:2379",source="configured",instance="x:10379",job="any"}'
        values: '1x288'
      - series: 'etcd_probe_endpoint_member_info{etcd_cluster="prod",etcd_endpoint="c:2379",member_id="c1",member_name="m-c",instance="x:10379",job="any"}'
        values: '1x288'
      - series: 'etcd_probe_member_alarm{etcd_cluster="prod",etcd_endpoint="a:2379",alarm="NOSPACE",alarm_member_id="1f",instance="x:10379",job="any"}'
        values: '_x8 1x8'
      - series: 'etcd_probe_member_alarm{etcd_cluster="prod",etcd_endpoint="b:2379",alarm="NOSPACE",alarm_member_id="1f",instance="x:10379",job="any"}'
        values: '_x8 1x8'
      - series: 'etcd_probe_member_alarm{etcd_cluster="prod",etcd_endpoint="c:2379",alarm="NOSPACE",alarm_member_id="1f",instance="x:10379",job="any"}'
        values: '_x8 1x8'
      - series: 'etcd_probe_endpoint_state{etcd_cluster="prod",etcd_endpoint="a:2379",state="healthy",instance="x:10379",job="any"}'
        values: '1x7 0x8 1x79'
      - series: 'etcd_probe_endpoint_state{etcd_cluster="prod",etcd_endpoint="a:2379",state="no_space",instance="x:10379",job="any"}'
        values: '0x7 1x8 0x79'
    alert_rule_test:
      - eval_time: 1m45s
        alertname: EtcdAlarmNoSpace
      - eval_time: 2m30s
        alertname: EtcdAlarmNoSpace
        exp_alerts:
          - exp_labels: { severity: critical, etcd_problem: outage, etcd_cluster: prod, alarm_member_id: 1f }
            exp_annotations:
              summary: "etcd cluster has a NOSPACE alarm."
              description: 'Cluster prod has a NOSPACE alarm on member 1f and rejects all writes. Do now: Run etcd-probe-exporter check, which says what frees the space, then follow "Mitigation" in the runbook EtcdAlarmNoSpace. If a page about data is open, follow it first.'
              diagnosis: ""
              runbook_url: "etcd-probe-exporter runbook EtcdAlarmNoSpace"
              dashboard_url: ""
      - eval_time: 12m
        alertname: EtcdAlarmNoSpace
  - name: 'EtcdAlarmNoSpace fires on rejected writes alone when the alarm list is unavailable'
    interval: 15s
    input_series:
      - series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="a:2379",source="configured",instance="x:10379",job="any"}'
        values: '1x400'
      - series: 'etcd_probe_endpoint_member_info{etcd_cluster="prod",etcd_endpoint="a:2379",member_id="a1",member_name="m-a",instance="x:10379",job="any"}'
        values: '1x400'
      - series: 'etcd_probe_endpoint_state{etcd_cluster="prod",etcd_endpoint="a:2379",state="healthy",instance="x:10379",job="any"}'
        values: '1x7 0x119'
      - series: 'etcd_probe_endpoint_state{etcd_cluster="prod",etcd_endpoint="a:2379",state="no_space",instance="x:10379",job="any"}'
        values: '0x7 1x119'
    alert_rule_test:
      - eval_time: 2m30s
        alertname: EtcdAlarmNoSpace
        exp_alerts:
          - exp_labels: { severity: critical, etcd_problem: outage, etcd_cluster: prod }
            exp_annotations:
              summary: "etcd cluster has a NOSPACE alarm."
              description: 'Cluster prod has a NOSPACE alarm and rejects all writes. Do now: Run etcd-probe-exporter check, which says what frees the space, then follow "Mitigation" in the runbook EtcdAlarmNoSpace. If a page about data is open, follow it first.'
              diagnosis: ""
              runbook_url: "etcd-probe-exporter runbook EtcdAlarmNoSpace"
              dashboard_url: ""
  - name: 'EtcdAlarmCorrupt fires once per member, regardless of which endpoints report the alarm, and resolves'
    interval: 15s
    input_series:
      - series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="a:2379",source="configured",instance="x:10379",job="any"}'
        values: '1x288'
      - series: 'etcd_probe_endpoint_member_info{etcd_cluster="prod",etcd_endpoint="a:2379",member_id="a1",member_name="m-a",instance="x:10379",job="any"}'
        values: '1x288'
      - series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="b:2379",source="configured",instance="x:10379",job="any"}'
        values: '1x288'
      - series: 'etcd_probe_endpoint_member_info{etcd_cluster="prod",etcd_endpoint="b:2379",member_id="b1",member_name="m-b",instance="x:10379",job="any"}'
        values: '1x288'
      - series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="c:2379",source="configured",instance="x:10379",job="any"}'
        values: '1x288'
      - series: 'etcd_probe_endpoint_member_info{etcd_cluster="prod",etcd_endpoint="c:2379",member_id="c1",member_name="m-c",instance="x:10379",job="any"}'
        values: '1x288'
      - series: 'etcd_probe_member_alarm{etcd_cluster="prod",etcd_endpoint="a:2379",alarm="CORRUPT",alarm_member_id="1f",instance="x:10379",job="any"}'
        values: '_x8 1x8'
      - series: 'etcd_probe_member_alarm{etcd_cluster="prod",etcd_endpoint="b:2379",alarm="CORRUPT",alarm_member_id="1f",instance="x:10379",job="any"}'
        values: '_x8 1x8'
      - series: 'etcd_probe_member_alarm{etcd_cluster="prod",etcd_endpoint="c:2379",alarm="CORRUPT",alarm_member_id="1f",instance="x:10379",job="any"}'
        values: '_x8 1x8'
      - series: 'etcd_probe_endpoint_state{etcd_cluster="prod",etcd_endpoint="a:2379",state="healthy",instance="x:10379",job="any"}'
        values: '1x7 0x8 1x79'
      - series: 'etcd_probe_endpoint_state{etcd_cluster="prod",etcd_endpoint="a:2379",state="corrupt",instance="x:10379",job="any"}'
        values: '0x7 1x8 0x79'
    alert_rule_test:
      - eval_time: 1m45s
        alertname: EtcdAlarmCorrupt
      - eval_time: 2m30s
        alertname: EtcdAlarmCorrupt
        exp_alerts:
          - exp_labels: { severity: critical, etcd_problem: data, etcd_cluster: prod, alarm_member_id: 1f }
            exp_annotations:
              summary: "etcd cluster has a CORRUPT alarm."
              description: 'Cluster prod has a CORRUPT alarm on member 1f and rejects all writes. Do now: Do not restart or defragment any member. Back up every member''s data directory, then follow "Mitigation" in the runbook EtcdAlarmCorrupt.'
              diagnosis: ""
              runbook_url: "etcd-probe-exporter runbook EtcdAlarmCorrupt"
              dashboard_url: ""
      - eval_time: 12m
        alertname: EtcdAlarmCorrupt
  - name: 'EtcdAlarmCorrupt fires on rejected writes alone when the alarm list is unavailable'
    interval: 15s
    input_series:
      - series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="a:2379",source="configured",instance="x:10379",job="any"}'
        values: '1x400'
      - series: 'etcd_probe_endpoint_member_info{etcd_cluster="prod",etcd_endpoint="a:2379",member_id="a1",member_name="m-a",instance="x:10379",job="any"}'
        values: '1x400'
      - series: 'etcd_probe_endpoint_state{etcd_cluster="prod",etcd_endpoint="a:2379",state="healthy",instance="x:10379",job="any"}'
        values: '1x7 0x119'
      - series: 'etcd_probe_endpoint_state{etcd_cluster="prod",etcd_endpoint="a:2379",state="corrupt",instance="x:10379",job="any"}'
        values: '0x7 1x119'
    alert_rule_test:
      - eval_time: 2m30s
        alertname: EtcdAlarmCorrupt
        exp_alerts:
          - exp_labels: { severity: critical, etcd_problem: data, etcd_cluster: prod }
            exp_annotations:
              summary: "etcd cluster has a CORRUPT alarm."
              description: 'Cluster prod has a CORRUPT alarm and rejects all writes. Do now: Do not restart or defragment any member. Back up every member''s data directory, then follow "Mitigation" in the runbook EtcdAlarmCorrupt.'
              diagnosis: ""
              runbook_url: "etcd-probe-exporter runbook EtcdAlarmCorrupt"
              dashboard_url: ""
  - name: 'EtcdMemberListMismatch reports the kind and the count'
    interval: 15s
    input_series:
      - series: 'etcd_probe_cluster_member_mismatch{etcd_cluster="prod",kind="foreign_cluster",instance="x:10379",job="any"}'
        values: '0x7 1x68 0x80'
      - series: 'etcd_probe_cluster_member_mismatch{etcd_cluster="prod",kind="not_probed",instance="x:10379",job="any"}'
        values: '0x188'
      - series: 'etcd_probe_cluster_member_mismatch{etcd_cluster="other",kind="foreign_cluster",instance="x:10379",job="any"}'
        values: '0x188'
    alert_rule_test:
      - eval_time: 16m45s
        alertname: EtcdMemberListMismatch
      - eval_time: 17m15s
        alertname: EtcdMemberListMismatch
        exp_alerts:
          - exp_labels: { severity: warning, etcd_problem: EtcdMemberListMismatch, etcd_cluster: prod, kind: foreign_cluster }
            exp_annotations:
              summary: "Probed endpoints do not match the etcd member list."
              description: 'Cluster prod: the probed endpoints do not match the member list (foreign_cluster: 1). Do now: Run etcd-probe-exporter check, then follow "Mitigation" in the runbook EtcdMemberListMismatch.'
              diagnosis: ""
              runbook_url: "etcd-probe-exporter runbook EtcdMemberListMismatch"
              dashboard_url: ""
      - eval_time: 27m
        alertname: EtcdMemberListMismatch
  - name: 'EtcdLearnerLagging fires only for learners'
    interval: 15s
    input_series:
      - series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="a:2379",source="configured",instance="x:10379",job="any"}'
        values: '1x400'
      - series: 'etcd_probe_endpoint_member_info{etcd_cluster="prod",etcd_endpoint="a:2379",member_id="a1",member_name="m-a",instance="x:10379",job="any"}'
        values: '1x400'
      - series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="b:2379",source="configured",instance="x:10379",job="any"}'
        values: '1x400'
      - series: 'etcd_probe_endpoint_member_info{etcd_cluster="prod",etcd_endpoint="b:2379",member_id="b1",member_name="m-b",instance="x:10379",job="any"}'
        values: '1x400'
      - series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="d:2379",source="configured",instance="x:10379",job="any"}'
        values: '1x400'
      - series: 'etcd_probe_endpoint_member_info{etcd_cluster="prod",etcd_endpoint="d:2379",member_id="d1",member_name="m-d",instance="x:10379",job="any"}'
        values: '1x400'
      - series: 'etcd_probe_member_raft_applied_index{etcd_cluster="prod",etcd_endpoint="a:2379",instance="x:10379",job="any"}'
        values: '10000+10x240'
      - series: 'etcd_probe_member_raft_applied_index{etcd_cluster="prod",etcd_endpoint="b:2379",instance="x:10379",job="any"}'
        values: '100+0x240'
      - series: 'etcd_probe_member_raft_applied_index{etcd_cluster="prod",etcd_endpoint="d:2379",instance="x:10379",job="any"}'
        values: '100+0x120 12400+10x120'
      - series: 'etcd_probe_member_is_learner{etcd_cluster="prod",etcd_endpoint="a:2379",instance="x:10379",job="any"}'
        values: '0x240'
      - series: 'etcd_probe_member_is_learner{etcd_cluster="prod",etcd_endpoint="b:2379",instance="x:10379",job="any"}'
        values: '0x240'
      - series: 'etcd_probe_member_is_learner{etcd_cluster="prod",etcd_endpoint="d:2379",instance="x:10379",job="any"}'
        values: '1x240'
    alert_rule_test:
      - eval_time: 14m45s
        alertname: EtcdLearnerLagging
      - eval_time: 15m15s
        alertname: EtcdLearnerLagging
        exp_alerts:
          - exp_labels: { severity: warning, etcd_problem: EtcdLearnerLagging, etcd_cluster: prod, etcd_endpoint: 'd:2379', etcd_member: m-d, node: d }
            exp_annotations:
              summary: "etcd learner is lagging or has not been promoted."
              description: 'm-d on node d (prod) is a learner and is 10510 entries behind (threshold 5000). Do now: Compare its raft index with the leader''s, then follow "Mitigation" in the runbook EtcdLearnerLagging.'
              diagnosis: ""
              runbook_url: "etcd-probe-exporter runbook EtcdLearnerLagging"
              dashboard_url: ""
      - eval_time: 35m
        alertname: EtcdLearnerLagging
  - name: 'EtcdProbeSlowWrites computes the exact fraction of slow writes'
    interval: 15s
    input_series:
      - series: 'etcd_probe_endpoint_configured{etcd_cluster="other",etcd_endpoint="a:2379",source="configured",instance="x:10379",job="any"}'
        values: '1x400'
      - series: 'etcd_probe_endpoint_member_info{etcd_cluster="other",etcd_endpoint="a:2379",member_id="a1",member_name="m-a",instance="x:10379",job="any"}'
        values: '1x400'
      - series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="a:2379",source="configured",instance="x:10379",job="any"}'
        values: '1x400'
      - series: 'etcd_probe_endpoint_member_info{etcd_cluster="prod",etcd_endpoint="a:2379",member_id="a1",member_name="m-a",instance="x:10379",job="any"}'
        values: '1x400'
      - series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="b:2379",source="configured",instance="x:10379",job="any"}'
        values: '1x400'
      - series: 'etcd_probe_endpoint_member_info{etcd_cluster="prod",etcd_endpoint="b:2379",member_id="b1",member_name="m-b",instance="x:10379",job="any"}'
        values: '1x400'
      - series: 'etcd_probe_put_excess_seconds_bucket{etcd_cluster="prod",etcd_endpoint="a:2379",le="0.1",instance="x:10379",job="any"}'
        values: '0+15x20 300+12x80 1260+15x140'
      - series: 'etcd_probe_put_excess_seconds_bucket{etcd_cluster="prod",etcd_endpoint="a:2379",instance="x:10379",job="any",le="+Inf"}'
        values: '0+15x240'
      - series: 'etcd_probe_put_excess_seconds_bucket{etcd_cluster="prod",etcd_endpoint="b:2379",le="0.1",instance="x:10379",job="any"}'
        values: '0+15x20 300+15x80 1500+15x140'
      - series: 'etcd_probe_put_excess_seconds_bucket{etcd_cluster="prod",etcd_endpoint="b:2379",instance="x:10379",job="any",le="+Inf"}'
        values: '0+15x240'
      - series: 'etcd_probe_put_excess_seconds_bucket{etcd_cluster="other",etcd_endpoint="a:2379",le="0.1",instance="x:10379",job="any"}'
        values: '0+15x20 300+15x80 1500+15x140'
      - series: 'etcd_probe_put_excess_seconds_bucket{etcd_cluster="other",etcd_endpoint="a:2379",instance="x:10379",job="any",le="+Inf"}'
        values: '0+15x240'
    alert_rule_test:
      - eval_time: 14m
        alertname: EtcdProbeSlowWrites
      - eval_time: 22m
        alertname: EtcdProbeSlowWrites
        exp_alerts:
          - exp_labels: { severity: warning, etcd_problem: slowness, etcd_cluster: prod, etcd_endpoint: 'a:2379', etcd_member: m-a, node: a }
            exp_annotations:
              summary: "Writes through an etcd endpoint were slow."
              description: 'm-a on node a (prod): at least 20% of recent writes took longer than 100ms, excluding network RTT. Do now: Run etcd-probe-exporter check, then follow "Mitigation" in the runbook EtcdProbeSlowWrites.'
              diagnosis: ""
              runbook_url: "etcd-probe-exporter runbook EtcdProbeSlowWrites"
              dashboard_url: ""
      - eval_time: 98m
        alertname: EtcdProbeSlowWrites
