# Alerts must identify the right member, regardless of which exporters probe it and where they run.
rule_files: [../etcd-probe.rules.yml, ../etcd-server.rules.yml]
group_eval_order: [etcd-probe-identity, etcd-probe-outage, etcd-probe-cluster, etcd-probe-endpoint, etcd-probe-budget-sources, etcd-probe-error-budget, etcd-probe-upkeep, etcd-server]
evaluation_interval: 15s
tests:
  - name: 'Three sidecars that each probe 127.0.0.1 stay separate, and the alert names the stalled member''s node'
    interval: 15s
    input_series:
      - { series: 'etcd_probe_member_info{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",cluster_id="c1",instance="10.0.0.1:10379",job="any"}', values: '1x160' }
      - { series: 'etcd_probe_member_info{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",cluster_id="c1",instance="10.0.0.2:10379",job="any"}', values: '1x160' }
      - { series: 'etcd_probe_cluster_success{etcd_cluster="prod",operation="put",instance="10.0.0.1:10379",job="any"}', values: '1x160' }
      - series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",source="configured",instance="10.0.0.1:10379",job="any"}'
        values: '1x160'
      - series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",source="configured",instance="10.0.0.2:10379",job="any"}'
        values: '1x160'
      - series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",source="configured",instance="10.0.0.3:10379",job="any"}'
        values: '1x160'
      - series: 'etcd_probe_endpoint_member_info{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",member_id="a1",member_name="m1",instance="10.0.0.1:10379",job="any"}'
        values: '1x160'
      - series: 'etcd_probe_endpoint_member_info{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",member_id="a2",member_name="m2",instance="10.0.0.2:10379",job="any"}'
        values: '1x160'
      - series: 'etcd_probe_endpoint_member_info{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",member_id="a3",member_name="m3",instance="10.0.0.3:10379",job="any"}'
        values: '1x160'
      - series: 'etcd_probe_endpoint_state{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",state="healthy",instance="10.0.0.1:10379",job="any"}'
        values: '1x160'
      - series: 'etcd_probe_endpoint_state{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",state="write_stalled",instance="10.0.0.1:10379",job="any"}'
        values: '0x160'
      - series: 'etcd_probe_endpoint_state{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",state="healthy",instance="10.0.0.2:10379",job="any"}'
        values: '1x7 0x40 1x110'
      - series: 'etcd_probe_endpoint_state{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",state="write_stalled",instance="10.0.0.2:10379",job="any"}'
        values: '0x7 1x40 0x110'
      - series: 'etcd_probe_endpoint_write_stall_seconds{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",kind="disk",instance="10.0.0.2:10379",job="any"}'
        values: '_x7 1x40 stale'
      - series: 'etcd_probe_endpoint_state{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",state="unreachable",instance="10.0.0.3:10379",job="any"}'
        values: '1x160'
      # Each sidecar sees only its own member. Writes through the second member stall while the cluster stays writable.
      - series: 'etcd_probe_cluster_writable{etcd_cluster="prod",instance="10.0.0.1:10379",job="any"}'
        values: '1x160'
      - series: 'etcd_probe_cluster_writable{etcd_cluster="prod",instance="10.0.0.2:10379",job="any"}'
        values: '1x7 0x40 1x110'
      - series: 'etcd_probe_cluster_success{etcd_cluster="prod",operation="get",instance="10.0.0.1:10379",job="any"}'
        values: '1x160'
      - series: 'etcd_probe_cluster_success{etcd_cluster="prod",operation="get",instance="10.0.0.2:10379",job="any"}'
        values: '1x7 0x40 1x110'
    alert_rule_test:
      - eval_time: 2m30s
        alertname: EtcdEndpointWriteStalled
      - eval_time: 4m
        alertname: EtcdEndpointWriteStalled
        exp_alerts:
          - exp_labels: { severity: critical, etcd_problem: member, etcd_cluster: prod, etcd_endpoint: '127.0.0.1:2379', etcd_member: m2, node: 10.0.0.2 }
            exp_annotations:
              summary: "Writes through an etcd endpoint are stalled."
              description: 'm2 on node 10.0.0.2 (prod) is reachable, but writes through it stall. Do now: Check the disk and the peer network of its node, then follow "Diagnosis" in the runbook EtcdEndpointWriteStalled.'
              diagnosis: ""
              runbook_url: "etcd-probe-exporter runbook EtcdEndpointWriteStalled"
              dashboard_url: ""
      - eval_time: 4m
        alertname: EtcdDiskStalled
        exp_alerts:
          - exp_labels: { severity: critical, etcd_problem: member, etcd_cluster: prod, etcd_endpoint: '127.0.0.1:2379', etcd_member: m2, node: 10.0.0.2 }
            exp_annotations:
              summary: "etcd member disk is stalled."
              description: 'm2 on node 10.0.0.2 (prod): a WAL write is blocked, and writes time out. Do now: Check the disk and the kernel log of its node, then follow "Mitigation" in the runbook EtcdDiskStalled.'
              diagnosis: ""
              runbook_url: "etcd-probe-exporter runbook EtcdDiskStalled"
              dashboard_url: ""
      - eval_time: 10m
        alertname: EtcdEndpointDown
        exp_alerts:
          - exp_labels: { severity: warning, etcd_problem: member, etcd_cluster: prod, etcd_endpoint: '127.0.0.1:2379', etcd_member: m3, node: 10.0.0.3 }
            exp_annotations:
              summary: "etcd endpoint is unavailable."
              description: 'm3 on node 10.0.0.3 (prod) has been unavailable or flapping for 5 minutes. Do now: Run etcd-probe-exporter check, then follow "Mitigation" in the runbook EtcdEndpointDown.'
              diagnosis: ""
              runbook_url: "etcd-probe-exporter runbook EtcdEndpointDown"
              dashboard_url: ""
      - eval_time: 30m
        alertname: EtcdEndpointWriteStalled
  - name: 'Sidecars without member names are identified by node, using the target''s node label if present'
    interval: 15s
    input_series:
      - series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",source="configured",instance="etcd-x",node="worker-1",job="any"}'
        values: '1x60'
      - series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="[::1]:2379",source="configured",instance="[fd00::2]:10379",job="any"}'
        values: '1x60'
      - series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="localhost:2379",source="configured",instance="c",job="any"}'
        values: '1x60'
      - series: 'etcd_probe_endpoint_state{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",state="watch_stalled",instance="etcd-x",node="worker-1",job="any"}'
        values: '1x60'
      - series: 'etcd_probe_endpoint_state{etcd_cluster="prod",etcd_endpoint="[::1]:2379",state="watch_stalled",instance="[fd00::2]:10379",job="any"}'
        values: '1x60'
      - series: 'etcd_probe_endpoint_state{etcd_cluster="prod",etcd_endpoint="localhost:2379",state="watch_stalled",instance="c",job="any"}'
        values: '1x60'
    alert_rule_test:
      - eval_time: 5m
        alertname: EtcdWatchStalled
        exp_alerts:
          - exp_labels: { severity: critical, etcd_problem: member, etcd_cluster: prod, etcd_endpoint: '127.0.0.1:2379', node: worker-1 }
            exp_annotations:
              summary: "Watches through an etcd endpoint are not delivering events."
              description: '127.0.0.1:2379 on node worker-1 (prod) has delivered no watch events for 2 minutes, although writes succeed. Do now: Try etcdctl watch on that endpoint, then follow "Mitigation" in the runbook EtcdWatchStalled.'
              diagnosis: ""
              runbook_url: "etcd-probe-exporter runbook EtcdWatchStalled"
              dashboard_url: ""
          - exp_labels: { severity: critical, etcd_problem: member, etcd_cluster: prod, etcd_endpoint: '[::1]:2379', node: 'fd00::2' }
            exp_annotations:
              summary: "Watches through an etcd endpoint are not delivering events."
              description: '[::1]:2379 on node fd00::2 (prod) has delivered no watch events for 2 minutes, although writes succeed. Do now: Try etcdctl watch on that endpoint, then follow "Mitigation" in the runbook EtcdWatchStalled.'
              diagnosis: ""
              runbook_url: "etcd-probe-exporter runbook EtcdWatchStalled"
              dashboard_url: ""
          - exp_labels: { severity: critical, etcd_problem: member, etcd_cluster: prod, etcd_endpoint: 'localhost:2379', node: c }
            exp_annotations:
              summary: "Watches through an etcd endpoint are not delivering events."
              description: 'localhost:2379 on node c (prod) has delivered no watch events for 2 minutes, although writes succeed. Do now: Try etcdctl watch on that endpoint, then follow "Mitigation" in the runbook EtcdWatchStalled.'
              diagnosis: ""
              runbook_url: "etcd-probe-exporter runbook EtcdWatchStalled"
              dashboard_url: ""
  - name: 'The node of a remote endpoint is its host, not the exporter''s; a configured name is used as both endpoint and node'
    interval: 15s
    input_series:
      - series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="[2001:db8::1]:2379",source="configured",instance="x:10379",node="worker-9",job="any"}'
        values: '1x60'
      - series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="node-1",source="configured",instance="x:10379",node="worker-9",job="any"}'
        values: '1x60'
      - series: 'etcd_probe_endpoint_state{etcd_cluster="prod",etcd_endpoint="[2001:db8::1]:2379",state="watch_stalled",instance="x:10379",node="worker-9",job="any"}'
        values: '1x60'
      - series: 'etcd_probe_endpoint_state{etcd_cluster="prod",etcd_endpoint="node-1",state="watch_stalled",instance="x:10379",node="worker-9",job="any"}'
        values: '1x60'
    alert_rule_test:
      - eval_time: 5m
        alertname: EtcdWatchStalled
        exp_alerts:
          - exp_labels: { severity: critical, etcd_problem: member, etcd_cluster: prod, etcd_endpoint: '[2001:db8::1]:2379', node: '2001:db8::1' }
            exp_annotations:
              summary: "Watches through an etcd endpoint are not delivering events."
              description: '[2001:db8::1]:2379 on node 2001:db8::1 (prod) has delivered no watch events for 2 minutes, although writes succeed. Do now: Try etcdctl watch on that endpoint, then follow "Mitigation" in the runbook EtcdWatchStalled.'
              diagnosis: ""
              runbook_url: "etcd-probe-exporter runbook EtcdWatchStalled"
              dashboard_url: ""
          - exp_labels: { severity: critical, etcd_problem: member, etcd_cluster: prod, etcd_endpoint: node-1, node: node-1 }
            exp_annotations:
              summary: "Watches through an etcd endpoint are not delivering events."
              description: 'node-1 on node node-1 (prod) has delivered no watch events for 2 minutes, although writes succeed. Do now: Try etcdctl watch on that endpoint, then follow "Mitigation" in the runbook EtcdWatchStalled.'
              diagnosis: ""
              runbook_url: "etcd-probe-exporter runbook EtcdWatchStalled"
              dashboard_url: ""
  - name: 'Two exporters for one cluster produce one alert of each kind, even when they see different clusters failing'
    interval: 15s
    input_series:
      - series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="10.0.0.1:2379",source="configured",instance="x:10379",job="any"}'
        values: '1x60'
      - series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="10.0.0.1:2379",source="discovered",instance="y:10379",job="other"}'
        values: '1x60'
      - series: 'etcd_probe_endpoint_member_info{etcd_cluster="prod",etcd_endpoint="10.0.0.1:2379",member_id="a1",member_name="m1",instance="x:10379",job="any"}'
        values: '1x60'
      - series: 'etcd_probe_endpoint_member_info{etcd_cluster="prod",etcd_endpoint="10.0.0.1:2379",member_id="a1",member_name="m1",instance="y:10379",job="other"}'
        values: '1x60'
      - series: 'etcd_probe_endpoint_state{etcd_cluster="prod",etcd_endpoint="10.0.0.1:2379",state="slow",instance="x:10379",job="any"}'
        values: '1x60'
      - series: 'etcd_probe_endpoint_state{etcd_cluster="prod",etcd_endpoint="10.0.0.1:2379",state="slow",instance="y:10379",job="other"}'
        values: '1x60'
      - series: 'etcd_probe_member_alarm{etcd_cluster="prod",etcd_endpoint="10.0.0.1:2379",alarm="NOSPACE",alarm_member_id="a1",instance="x:10379",job="any"}'
        values: '1x60'
      - series: 'etcd_probe_member_alarm{etcd_cluster="prod",etcd_endpoint="10.0.0.1:2379",alarm="NOSPACE",alarm_member_id="a1",instance="y:10379",job="other"}'
        values: '1x60'
      - series: 'etcd_probe_cluster_writable{etcd_cluster="prod",instance="x:10379",job="any"}'
        values: '0x60'
      - series: 'etcd_probe_cluster_writable{etcd_cluster="prod",instance="y:10379",job="other"}'
        values: '0x60'
    alert_rule_test:
      - eval_time: 5m
        alertname: EtcdProbeSlowWrites
        exp_alerts:
          - exp_labels: { severity: warning, etcd_problem: slowness, etcd_cluster: prod, etcd_endpoint: '10.0.0.1:2379', etcd_member: m1, node: 10.0.0.1 }
            exp_annotations:
              summary: "Writes through an etcd endpoint were slow."
              description: 'm1 on node 10.0.0.1 (prod): recent probes were slow, timed out or were skipped. Do now: Run etcd-probe-exporter check, then follow "Mitigation" in the runbook EtcdProbeSlowWrites.'
              diagnosis: ""
              runbook_url: "etcd-probe-exporter runbook EtcdProbeSlowWrites"
              dashboard_url: ""
      - eval_time: 5m
        alertname: EtcdAlarmNoSpace
        exp_alerts:
          - exp_labels: { severity: critical, etcd_problem: outage, etcd_cluster: prod, alarm_member_id: a1, etcd_endpoint: '10.0.0.1:2379', etcd_member: m1, node: 10.0.0.1 }
            exp_annotations:
              summary: "etcd cluster has a NOSPACE alarm."
              description: 'Cluster prod has a NOSPACE alarm on member m1 and rejects all writes. Do now: Run etcd-probe-exporter check, which says what frees the space, then follow "Mitigation" in the runbook EtcdAlarmNoSpace. If a page about data is open, follow it first.'
              diagnosis: ""
              runbook_url: "etcd-probe-exporter runbook EtcdAlarmNoSpace"
              dashboard_url: ""
      - eval_time: 5m
        alertname: EtcdClusterWritesFailing
        exp_alerts:
          - exp_labels: { severity: critical, etcd_problem: outage, etcd_cluster: prod }
            exp_annotations:
              summary: "etcd cluster writes are failing on all endpoints."
              description: 'Cluster prod: writes or new connections have failed on all endpoints for 30s. Do now: Run etcd-probe-exporter check, and follow its first step. If that does not help, see "Mitigation" in the alert''s runbook. If a page about data is open, follow it first.'
              diagnosis: ""
              runbook_url: "etcd-probe-exporter runbook EtcdClusterWritesFailing"
              dashboard_url: ""
  - name: 'Two endpoints for one member produce one alert and no evaluation error'
    interval: 15s
    input_series:
      - series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="a:2379",source="configured",instance="x:10379",job="any"}'
        values: '1x60'
      - series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="b:2379",source="configured",instance="x:10379",job="any"}'
        values: '1x60'
      - series: 'etcd_probe_endpoint_member_info{etcd_cluster="prod",etcd_endpoint="a:2379",member_id="a1",member_name="m1",instance="x:10379",job="any"}'
        values: '1x60'
      - series: 'etcd_probe_endpoint_member_info{etcd_cluster="prod",etcd_endpoint="b:2379",member_id="a1",member_name="m1",instance="x:10379",job="any"}'
        values: '1x60'
      - series: 'etcd_probe_member_alarm{etcd_cluster="prod",etcd_endpoint="a:2379",alarm="CORRUPT",alarm_member_id="a1",instance="x:10379",job="any"}'
        values: '1x60'
      - series: 'etcd_probe_member_alarm{etcd_cluster="prod",etcd_endpoint="b:2379",alarm="CORRUPT",alarm_member_id="a1",instance="x:10379",job="any"}'
        values: '1x60'
    promql_expr_test:
      - expr: count(ALERTS{alertname="EtcdAlarmCorrupt",alertstate="firing",etcd_member="m1",etcd_endpoint=~"a:2379|b:2379"})
        eval_time: 5m
        exp_samples:
          - value: 1
  - name: 'Slow writes on one of three sidecars are detected because the ratio is per member'
    interval: 15s
    input_series:
      - series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",source="configured",instance="10.0.0.1:10379",job="any"}'
        values: '1x120'
      - series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",source="configured",instance="10.0.0.2:10379",job="any"}'
        values: '1x120'
      - series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",source="configured",instance="10.0.0.3:10379",job="any"}'
        values: '1x120'
      - series: 'etcd_probe_put_excess_seconds_bucket{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",le="0.1",instance="10.0.0.1:10379",job="any"}'
        values: '0+88x120'
      - series: 'etcd_probe_put_excess_seconds_bucket{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",instance="10.0.0.1:10379",job="any",le="+Inf"}'
        values: '0+100x120'
      - series: 'etcd_probe_put_excess_seconds_bucket{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",le="0.1",instance="10.0.0.2:10379",job="any"}'
        values: '0+100x120'
      - series: 'etcd_probe_put_excess_seconds_bucket{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",instance="10.0.0.2:10379",job="any",le="+Inf"}'
        values: '0+100x120'
      - series: 'etcd_probe_put_excess_seconds_bucket{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",le="0.1",instance="10.0.0.3:10379",job="any"}'
        values: '0+100x120'
      - series: 'etcd_probe_put_excess_seconds_bucket{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",instance="10.0.0.3:10379",job="any",le="+Inf"}'
        values: '0+100x120'
    alert_rule_test:
      - eval_time: 25m
        alertname: EtcdProbeSlowWrites
        exp_alerts:
          - exp_labels: { severity: warning, etcd_problem: slowness, etcd_cluster: prod, etcd_endpoint: '127.0.0.1:2379', node: 10.0.0.1 }
            exp_annotations:
              summary: "Writes through an etcd endpoint were slow."
              description: '127.0.0.1:2379 on node 10.0.0.1 (prod): at least 12% of recent writes took longer than 100ms, excluding network RTT. Do now: Run etcd-probe-exporter check, then follow "Mitigation" in the runbook EtcdProbeSlowWrites.'
              diagnosis: ""
              runbook_url: "etcd-probe-exporter runbook EtcdProbeSlowWrites"
              dashboard_url: ""
  - name: 'EtcdStaleLeader fires for the stale leader and not for the current leader'
    interval: 15s
    input_series:
      - series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="a:2379",source="configured",instance="x:10379",job="any"}'
        values: '1x60'
      - series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="b:2379",source="configured",instance="x:10379",job="any"}'
        values: '1x60'
      - series: 'etcd_probe_endpoint_member_info{etcd_cluster="prod",etcd_endpoint="a:2379",member_id="a1",member_name="m1",instance="x:10379",job="any"}'
        values: '1x60'
      - series: 'etcd_probe_endpoint_member_info{etcd_cluster="prod",etcd_endpoint="b:2379",member_id="b1",member_name="m2",instance="x:10379",job="any"}'
        values: '1x60'
      - series: 'etcd_probe_member_is_leader{etcd_cluster="prod",etcd_endpoint="a:2379",instance="x:10379",job="any"}'
        values: '1x60'
      - series: 'etcd_probe_member_is_leader{etcd_cluster="prod",etcd_endpoint="b:2379",instance="x:10379",job="any"}'
        values: '1x60'
      - series: 'etcd_probe_member_raft_term{etcd_cluster="prod",etcd_endpoint="a:2379",instance="x:10379",job="any"}'
        values: '7x60'
      - series: 'etcd_probe_member_raft_term{etcd_cluster="prod",etcd_endpoint="b:2379",instance="x:10379",job="any"}'
        values: '8x60'
      - series: 'etcd_probe_cluster_leader_info{etcd_cluster="prod",leader_id="b1",leader_name="m2",leader_endpoint="b:2379",instance="x:10379",job="any"}'
        values: '1x60'
      - series: 'etcd_probe_cluster_split_brain{etcd_cluster="prod",state="stale_leader",instance="x:10379",job="any"}'
        values: '1x60'
    alert_rule_test:
      - eval_time: 5m
        alertname: EtcdStaleLeader
        exp_alerts:
          - exp_labels: { severity: warning, etcd_problem: EtcdStaleLeader, etcd_cluster: prod, etcd_endpoint: 'a:2379', etcd_member: m1, node: a }
            exp_annotations:
              summary: "etcd member is a stale leader."
              description: 'Cluster prod: m1 still claims to be the leader after losing leadership. It cannot commit, so this is not a split brain. Do now: Run etcd-probe-exporter check, then follow "Mitigation" in the runbook EtcdStaleLeader.'
              diagnosis: ""
              runbook_url: "etcd-probe-exporter runbook EtcdStaleLeader"
              dashboard_url: ""
  - name: 'A member without a leader warns only if the cluster has one; a leaderless cluster pages separately'
    interval: 15s
    input_series:
      - series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="a:2379",source="configured",instance="x:10379",job="any"}'
        values: '1x100'
      - series: 'etcd_probe_endpoint_configured{etcd_cluster="dark",etcd_endpoint="a:2379",source="configured",instance="x:10379",job="any"}'
        values: '1x100'
      - series: 'etcd_probe_endpoint_state{etcd_cluster="prod",etcd_endpoint="a:2379",state="no_leader",instance="x:10379",job="any"}'
        values: '1x100'
      - series: 'etcd_probe_endpoint_state{etcd_cluster="dark",etcd_endpoint="a:2379",state="no_leader",instance="x:10379",job="any"}'
        values: '1x100'
      - series: 'etcd_probe_cluster_has_leader{etcd_cluster="prod",instance="x:10379",job="any"}'
        values: '1x100'
      - series: 'etcd_probe_cluster_has_leader{etcd_cluster="dark",instance="x:10379",job="any"}'
        values: '0x100'
    alert_rule_test:
      - eval_time: 10m
        alertname: EtcdEndpointDown
        exp_alerts:
          - exp_labels: { severity: warning, etcd_problem: member, etcd_cluster: prod, etcd_endpoint: 'a:2379', node: a }
            exp_annotations:
              summary: "etcd endpoint is unavailable."
              description: 'a:2379 on node a (prod) has been unavailable or flapping for 5 minutes. Do now: Run etcd-probe-exporter check, then follow "Mitigation" in the runbook EtcdEndpointDown.'
              diagnosis: ""
              runbook_url: "etcd-probe-exporter runbook EtcdEndpointDown"
              dashboard_url: ""
      - eval_time: 10m
        alertname: EtcdNoLeader
        exp_alerts:
          - exp_labels: { severity: critical, etcd_problem: outage, etcd_cluster: dark }
            exp_annotations:
              summary: "etcd cluster has no leader."
              description: 'Cluster dark has had no leader for 1 minute. Do now: Run etcd-probe-exporter check, and follow its first step. If that does not help, see "Mitigation" in the alert''s runbook. If a page about data is open, follow it first.'
              diagnosis: ""
              runbook_url: "etcd-probe-exporter runbook EtcdNoLeader"
              dashboard_url: ""
  - name: 'For etcd''s own metrics, the node is the node label or the host, and a shared loopback address causes no evaluation error'
    interval: 15s
    input_series:
      - series: 'etcd_mvcc_db_total_size_in_bytes{job="etcd",instance="127.0.0.1:2379",etcd_cluster="prod",etcd_member="m1"}'
        values: '90x100'
      - series: 'etcd_mvcc_db_total_size_in_bytes{job="etcd",instance="127.0.0.1:2379",etcd_cluster="prod",etcd_member="m2"}'
        values: '10x100'
      - series: 'etcd_server_quota_backend_bytes{job="etcd",instance="127.0.0.1:2379",etcd_cluster="prod",etcd_member="m1"}'
        values: '100x100'
      - series: 'etcd_server_quota_backend_bytes{job="etcd",instance="127.0.0.1:2379",etcd_cluster="prod",etcd_member="m2"}'
        values: '100x100'
      - series: 'etcd_mvcc_db_total_size_in_bytes{job="etcd",instance="10.0.0.3:2379",node="worker-3"}'
        values: '90x100'
      - series: 'etcd_server_quota_backend_bytes{job="etcd",instance="10.0.0.3:2379",node="worker-3"}'
        values: '100x100'
    alert_rule_test:
      - eval_time: 20m
        alertname: EtcdDatabaseQuotaLow
        exp_alerts:
          - exp_labels: { severity: warning, etcd_problem: EtcdDatabaseQuotaLow, job: etcd, instance: '127.0.0.1:2379', etcd_cluster: prod, etcd_member: m1, node: 127.0.0.1 }
            exp_annotations:
              summary: "etcd database is running out of quota."
              description: 'Member m1 (prod): the database is at 90% of its quota. Do now: Find what fills the database, then follow "Mitigation" in the runbook EtcdDatabaseQuotaLow.'
              diagnosis: ""
              runbook_url: "etcd-probe-exporter runbook EtcdDatabaseQuotaLow"
              dashboard_url: ""
          - exp_labels: { severity: warning, etcd_problem: EtcdDatabaseQuotaLow, job: etcd, instance: '10.0.0.3:2379', node: worker-3 }
            exp_annotations:
              summary: "etcd database is running out of quota."
              description: 'Member 10.0.0.3:2379 (etcd): the database is at 90% of its quota. Do now: Find what fills the database, then follow "Mitigation" in the runbook EtcdDatabaseQuotaLow.'
              diagnosis: ""
              runbook_url: "etcd-probe-exporter runbook EtcdDatabaseQuotaLow"
              dashboard_url: ""
