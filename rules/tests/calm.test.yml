# Routine operations that must not trigger alerts. In promtool notation, 1x7 is eight samples of 1, one per interval.
rule_files: [../etcd-probe.rules.yml, ../etcd-server.rules.yml, ../etcd-probe-exporter.rules.yml]
evaluation_interval: 15s
tests:
  - name: 'A rolling restart of three members, two minutes each, triggers no alert'
    interval: 15s
    input_series:
      - series: 'etcd_probe_endpoint_member_info{etcd_cluster="prod",etcd_endpoint="a:2379",member_id="a1",member_name="m-a",instance="x:10379",job="any"}'
        values: '1x400'
      - series: 'etcd_probe_endpoint_member_info{etcd_cluster="prod",etcd_endpoint="b:2379",member_id="b1",member_name="m-b",instance="x:10379",job="any"}'
        values: '1x400'
      - series: 'etcd_probe_endpoint_member_info{etcd_cluster="prod",etcd_endpoint="c:2379",member_id="c1",member_name="m-c",instance="x:10379",job="any"}'
        values: '1x400'
      - series: 'etcd_probe_endpoint_state{etcd_cluster="prod",etcd_endpoint="a:2379",state="healthy",instance="x:10379",job="any"}'
        values: '1x19 0x6 0x0 1x111'
      - series: 'etcd_probe_endpoint_state{etcd_cluster="prod",etcd_endpoint="a:2379",state="unreachable",instance="x:10379",job="any"}'
        values: '0x19 1x6 0x0 0x111'
      - series: 'etcd_probe_endpoint_state{etcd_cluster="prod",etcd_endpoint="a:2379",state="no_leader",instance="x:10379",job="any"}'
        values: '0x19 0x6 1x0 0x111'
      - series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="a:2379",source="configured",instance="x:10379",job="any"}'
        values: '1x140'
      - series: 'etcd_probe_attempts_total{etcd_cluster="prod",etcd_endpoint="a:2379",operation="put",instance="x:10379",job="any"}'
        values: '0+3x140'
      - series: 'etcd_probe_member_has_leader{etcd_cluster="prod",etcd_endpoint="a:2379",instance="x:10379",job="any"}'
        values: '1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 _ _ _ _ _ _ _ _ 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1'
      - series: 'etcd_probe_endpoint_state{etcd_cluster="prod",etcd_endpoint="b:2379",state="healthy",instance="x:10379",job="any"}'
        values: '1x35 0x6 0x0 1x95'
      - series: 'etcd_probe_endpoint_state{etcd_cluster="prod",etcd_endpoint="b:2379",state="unreachable",instance="x:10379",job="any"}'
        values: '0x35 1x6 0x0 0x95'
      - series: 'etcd_probe_endpoint_state{etcd_cluster="prod",etcd_endpoint="b:2379",state="no_leader",instance="x:10379",job="any"}'
        values: '0x35 0x6 1x0 0x95'
      - series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="b:2379",source="configured",instance="x:10379",job="any"}'
        values: '1x140'
      - series: 'etcd_probe_attempts_total{etcd_cluster="prod",etcd_endpoint="b:2379",operation="put",instance="x:10379",job="any"}'
        values: '0+3x140'
      - series: 'etcd_probe_member_has_leader{etcd_cluster="prod",etcd_endpoint="b:2379",instance="x:10379",job="any"}'
        values: '1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 _ _ _ _ _ _ _ _ 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1'
      - series: 'etcd_probe_endpoint_state{etcd_cluster="prod",etcd_endpoint="c:2379",state="healthy",instance="x:10379",job="any"}'
        values: '1x51 0x6 0x0 1x79'
      - series: 'etcd_probe_endpoint_state{etcd_cluster="prod",etcd_endpoint="c:2379",state="unreachable",instance="x:10379",job="any"}'
        values: '0x51 1x6 0x0 0x79'
      - series: 'etcd_probe_endpoint_state{etcd_cluster="prod",etcd_endpoint="c:2379",state="no_leader",instance="x:10379",job="any"}'
        values: '0x51 0x6 1x0 0x79'
      - series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="c:2379",source="configured",instance="x:10379",job="any"}'
        values: '1x140'
      - series: 'etcd_probe_attempts_total{etcd_cluster="prod",etcd_endpoint="c:2379",operation="put",instance="x:10379",job="any"}'
        values: '0+3x140'
      - series: 'etcd_probe_member_has_leader{etcd_cluster="prod",etcd_endpoint="c:2379",instance="x:10379",job="any"}'
        values: '1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 _ _ _ _ _ _ _ _ 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1'
      - series: 'etcd_probe_cluster_failure_tolerance{etcd_cluster="prod",instance="x:10379",job="any"}'
        values: '1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 0 0 0 0 0 0 0 0 1 1 1 1 1 1 1 1 0 0 0 0 0 0 0 0 1 1 1 1 1 1 1 1 0 0 0 0 0 0 0 0 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1'
      - series: 'etcd_probe_cluster_term_spread{etcd_cluster="prod",instance="x:10379",job="any"}'
        values: '0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 1 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 1 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 1 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0'
      - series: 'etcd_probe_cluster_has_leader{etcd_cluster="prod",instance="x:10379",job="any"}'
        values: '1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 0 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 0 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 0 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1'
      - series: 'etcd_probe_cluster_success{etcd_cluster="prod",operation="get",instance="x:10379",job="any"}'
        values: '1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 0 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 0 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 0 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1'
      - series: 'etcd_probe_cluster_writable{etcd_cluster="prod",instance="x:10379",job="any"}'
        values: '1x140'
      - series: 'etcd_probe_cluster_leader_changes_total{etcd_cluster="prod",instance="x:10379",job="any"}'
        values: '0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 2 2 2 2 2 2 2 2 2 2 2 2 2 2 2 2 3 3 3 3 3 3 3 3 3 3 3 3 3 3 3 3 3 3 3 3 3 3 3 3 3 3 3 3 3 3 3 3 3 3 3 3 3 3 3 3 3 3 3 3 3 3 3 3 3 3 3 3 3 3 3 3 3 3 3 3 3 3 3 3 3 3 3 3 3 3 3 3 3 3 3 3 3 3 3 3 3 3 3 3 3 3 3 3'
      - series: 'etcd_probe_cluster_members{etcd_cluster="prod",role="voter",instance="x:10379",job="any"}'
        values: '3x140'
      - series: 'etcd_probe_cluster_member_mismatch{etcd_cluster="prod",kind="not_probed",instance="x:10379",job="any"}'
        values: '0x140'
      - series: 'etcd_probe_consistency_violations_total{etcd_cluster="prod",kind="lost_write",instance="x:10379",job="any"}'
        values: '0x140'
      - series: 'etcd_probe_exporter_build_info{etcd_cluster="prod",version="1",revision="r",instance="x:10379",job="any"}'
        values: '1x140'
      - series: 'up{instance="x:10379",job="any"}'
        values: '1x140'
      - series: 'etcd_probe_cluster_attempts_total{etcd_cluster="prod",operation="put",instance="x:10379",job="any"}'
        values: '0+3x140'
      - series: 'etcd_probe_cluster_failures_total{etcd_cluster="prod",operation="put",reason="leader_changed",instance="x:10379",job="any"}'
        values: '0x20 1x16 2x16 3x90'
      - series: 'etcd_probe_duration_seconds_bucket{etcd_cluster="prod",etcd_endpoint="a:2379",operation="put",le="0.1",instance="x:10379",job="any"}'
        values: '0+3x140'
      - series: 'etcd_probe_duration_seconds_count{etcd_cluster="prod",etcd_endpoint="a:2379",operation="put",instance="x:10379",job="any"}'
        values: '0+3x140'
      - series: 'etcd_probe_duration_seconds_bucket{etcd_cluster="prod",etcd_endpoint="b:2379",operation="put",le="0.1",instance="x:10379",job="any"}'
        values: '0+3x140'
      - series: 'etcd_probe_duration_seconds_count{etcd_cluster="prod",etcd_endpoint="b:2379",operation="put",instance="x:10379",job="any"}'
        values: '0+3x140'
      - series: 'etcd_probe_duration_seconds_bucket{etcd_cluster="prod",etcd_endpoint="c:2379",operation="put",le="0.1",instance="x:10379",job="any"}'
        values: '0+3x140'
      - series: 'etcd_probe_duration_seconds_count{etcd_cluster="prod",etcd_endpoint="c:2379",operation="put",instance="x:10379",job="any"}'
        values: '0+3x140'
      - series: 'etcd_probe_cluster_split_brain{etcd_cluster="prod",state="none",instance="x:10379",job="any"}'
        values: '1x139'
      - series: 'etcd_probe_cluster_split_brain{etcd_cluster="prod",state="stale_leader",instance="x:10379",job="any"}'
        values: '0x139'
      - series: 'etcd_probe_cluster_split_brain{etcd_cluster="prod",state="suspected",instance="x:10379",job="any"}'
        values: '0x139'
      - series: 'etcd_probe_cluster_split_brain{etcd_cluster="prod",state="confirmed",instance="x:10379",job="any"}'
        values: '0x139'
    alert_rule_test:
      - eval_time: 5m30s
        alertname: EtcdClusterWritesFailing
      - eval_time: 5m30s
        alertname: EtcdClusterReadsFailing
      - eval_time: 5m30s
        alertname: EtcdQuorumLost
      - eval_time: 5m30s
        alertname: EtcdFaultToleranceExhausted
      - eval_time: 5m30s
        alertname: EtcdEndpointWriteStalled
      - eval_time: 5m30s
        alertname: EtcdDiskStalled
      - eval_time: 5m30s
        alertname: EtcdEndpointDown
      - eval_time: 5m30s
        alertname: EtcdSplitBrain
      - eval_time: 5m30s
        alertname: EtcdStaleLeader
      - eval_time: 5m30s
        alertname: EtcdNoLeader
      - eval_time: 5m30s
        alertname: EtcdFrequentLeaderChanges
      - eval_time: 5m30s
        alertname: EtcdTermDivergence
      - eval_time: 5m30s
        alertname: EtcdConsistencyViolation
      - eval_time: 5m30s
        alertname: EtcdAlarmNoSpace
      - eval_time: 5m30s
        alertname: EtcdAlarmCorrupt
      - eval_time: 5m30s
        alertname: EtcdMemberListMismatch
      - eval_time: 5m30s
        alertname: EtcdLearnerLagging
      - eval_time: 5m30s
        alertname: EtcdCertificateExpiring
      - eval_time: 5m30s
        alertname: EtcdProbeSlowWrites
      - eval_time: 5m30s
        alertname: EtcdWatchStalled
      - eval_time: 5m30s
        alertname: EtcdWriteErrorBudgetBurn
      - eval_time: 5m30s
        alertname: EtcdProbeStale
      - eval_time: 5m30s
        alertname: EtcdProbeInternalError
      - eval_time: 5m30s
        alertname: EtcdProbeExporterDown
      - eval_time: 6m30s
        alertname: EtcdClusterWritesFailing
      - eval_time: 6m30s
        alertname: EtcdClusterReadsFailing
      - eval_time: 6m30s
        alertname: EtcdQuorumLost
      - eval_time: 6m30s
        alertname: EtcdFaultToleranceExhausted
      - eval_time: 6m30s
        alertname: EtcdEndpointWriteStalled
      - eval_time: 6m30s
        alertname: EtcdDiskStalled
      - eval_time: 6m30s
        alertname: EtcdEndpointDown
      - eval_time: 6m30s
        alertname: EtcdSplitBrain
      - eval_time: 6m30s
        alertname: EtcdStaleLeader
      - eval_time: 6m30s
        alertname: EtcdNoLeader
      - eval_time: 6m30s
        alertname: EtcdFrequentLeaderChanges
      - eval_time: 6m30s
        alertname: EtcdTermDivergence
      - eval_time: 6m30s
        alertname: EtcdConsistencyViolation
      - eval_time: 6m30s
        alertname: EtcdAlarmNoSpace
      - eval_time: 6m30s
        alertname: EtcdAlarmCorrupt
      - eval_time: 6m30s
        alertname: EtcdMemberListMismatch
      - eval_time: 6m30s
        alertname: EtcdLearnerLagging
      - eval_time: 6m30s
        alertname: EtcdCertificateExpiring
      - eval_time: 6m30s
        alertname: EtcdProbeSlowWrites
      - eval_time: 6m30s
        alertname: EtcdWatchStalled
      - eval_time: 6m30s
        alertname: EtcdWriteErrorBudgetBurn
      - eval_time: 6m30s
        alertname: EtcdProbeStale
      - eval_time: 6m30s
        alertname: EtcdProbeInternalError
      - eval_time: 6m30s
        alertname: EtcdProbeExporterDown
      - eval_time: 7m
        alertname: EtcdClusterWritesFailing
      - eval_time: 7m
        alertname: EtcdClusterReadsFailing
      - eval_time: 7m
        alertname: EtcdQuorumLost
      - eval_time: 7m
        alertname: EtcdFaultToleranceExhausted
      - eval_time: 7m
        alertname: EtcdEndpointWriteStalled
      - eval_time: 7m
        alertname: EtcdDiskStalled
      - eval_time: 7m
        alertname: EtcdEndpointDown
      - eval_time: 7m
        alertname: EtcdSplitBrain
      - eval_time: 7m
        alertname: EtcdStaleLeader
      - eval_time: 7m
        alertname: EtcdNoLeader
      - eval_time: 7m
        alertname: EtcdFrequentLeaderChanges
      - eval_time: 7m
        alertname: EtcdTermDivergence
      - eval_time: 7m
        alertname: EtcdConsistencyViolation
      - eval_time: 7m
        alertname: EtcdAlarmNoSpace
      - eval_time: 7m
        alertname: EtcdAlarmCorrupt
      - eval_time: 7m
        alertname: EtcdMemberListMismatch
      - eval_time: 7m
        alertname: EtcdLearnerLagging
      - eval_time: 7m
        alertname: EtcdCertificateExpiring
      - eval_time: 7m
        alertname: EtcdProbeSlowWrites
      - eval_time: 7m
        alertname: EtcdWatchStalled
      - eval_time: 7m
        alertname: EtcdWriteErrorBudgetBurn
      - eval_time: 7m
        alertname: EtcdProbeStale
      - eval_time: 7m
        alertname: EtcdProbeInternalError
      - eval_time: 7m
        alertname: EtcdProbeExporterDown
      - eval_time: 9m30s
        alertname: EtcdClusterWritesFailing
      - eval_time: 9m30s
        alertname: EtcdClusterReadsFailing
      - eval_time: 9m30s
        alertname: EtcdQuorumLost
      - eval_time: 9m30s
        alertname: EtcdFaultToleranceExhausted
      - eval_time: 9m30s
        alertname: EtcdEndpointWriteStalled
      - eval_time: 9m30s
        alertname: EtcdDiskStalled
      - eval_time: 9m30s
        alertname: EtcdEndpointDown
      - eval_time: 9m30s
        alertname: EtcdSplitBrain
      - eval_time: 9m30s
        alertname: EtcdStaleLeader
      - eval_time: 9m30s
        alertname: EtcdNoLeader
      - eval_time: 9m30s
        alertname: EtcdFrequentLeaderChanges
      - eval_time: 9m30s
        alertname: EtcdTermDivergence
      - eval_time: 9m30s
        alertname: EtcdConsistencyViolation
      - eval_time: 9m30s
        alertname: EtcdAlarmNoSpace
      - eval_time: 9m30s
        alertname: EtcdAlarmCorrupt
      - eval_time: 9m30s
        alertname: EtcdMemberListMismatch
      - eval_time: 9m30s
        alertname: EtcdLearnerLagging
      - eval_time: 9m30s
        alertname: EtcdCertificateExpiring
      - eval_time: 9m30s
        alertname: EtcdProbeSlowWrites
      - eval_time: 9m30s
        alertname: EtcdWatchStalled
      - eval_time: 9m30s
        alertname: EtcdWriteErrorBudgetBurn
      - eval_time: 9m30s
        alertname: EtcdProbeStale
      - eval_time: 9m30s
        alertname: EtcdProbeInternalError
      - eval_time: 9m30s
        alertname: EtcdProbeExporterDown
      - eval_time: 11m
        alertname: EtcdClusterWritesFailing
      - eval_time: 11m
        alertname: EtcdClusterReadsFailing
      - eval_time: 11m
        alertname: EtcdQuorumLost
      - eval_time: 11m
        alertname: EtcdFaultToleranceExhausted
      - eval_time: 11m
        alertname: EtcdEndpointWriteStalled
      - eval_time: 11m
        alertname: EtcdDiskStalled
      - eval_time: 11m
        alertname: EtcdEndpointDown
      - eval_time: 11m
        alertname: EtcdSplitBrain
      - eval_time: 11m
        alertname: EtcdStaleLeader
      - eval_time: 11m
        alertname: EtcdNoLeader
      - eval_time: 11m
        alertname: EtcdFrequentLeaderChanges
      - eval_time: 11m
        alertname: EtcdTermDivergence
      - eval_time: 11m
        alertname: EtcdConsistencyViolation
      - eval_time: 11m
        alertname: EtcdAlarmNoSpace
      - eval_time: 11m
        alertname: EtcdAlarmCorrupt
      - eval_time: 11m
        alertname: EtcdMemberListMismatch
      - eval_time: 11m
        alertname: EtcdLearnerLagging
      - eval_time: 11m
        alertname: EtcdCertificateExpiring
      - eval_time: 11m
        alertname: EtcdProbeSlowWrites
      - eval_time: 11m
        alertname: EtcdWatchStalled
      - eval_time: 11m
        alertname: EtcdWriteErrorBudgetBurn
      - eval_time: 11m
        alertname: EtcdProbeStale
      - eval_time: 11m
        alertname: EtcdProbeInternalError
      - eval_time: 11m
        alertname: EtcdProbeExporterDown
      - eval_time: 13m30s
        alertname: EtcdClusterWritesFailing
      - eval_time: 13m30s
        alertname: EtcdClusterReadsFailing
      - eval_time: 13m30s
        alertname: EtcdQuorumLost
      - eval_time: 13m30s
        alertname: EtcdFaultToleranceExhausted
      - eval_time: 13m30s
        alertname: EtcdEndpointWriteStalled
      - eval_time: 13m30s
        alertname: EtcdDiskStalled
      - eval_time: 13m30s
        alertname: EtcdEndpointDown
      - eval_time: 13m30s
        alertname: EtcdSplitBrain
      - eval_time: 13m30s
        alertname: EtcdStaleLeader
      - eval_time: 13m30s
        alertname: EtcdNoLeader
      - eval_time: 13m30s
        alertname: EtcdFrequentLeaderChanges
      - eval_time: 13m30s
        alertname: EtcdTermDivergence
      - eval_time: 13m30s
        alertname: EtcdConsistencyViolation
      - eval_time: 13m30s
        alertname: EtcdAlarmNoSpace
      - eval_time: 13m30s
        alertname: EtcdAlarmCorrupt
      - eval_time: 13m30s
        alertname: EtcdMemberListMismatch
      - eval_time: 13m30s
        alertname: EtcdLearnerLagging
      - eval_time: 13m30s
        alertname: EtcdCertificateExpiring
      - eval_time: 13m30s
        alertname: EtcdProbeSlowWrites
      - eval_time: 13m30s
        alertname: EtcdWatchStalled
      - eval_time: 13m30s
        alertname: EtcdWriteErrorBudgetBurn
      - eval_time: 13m30s
        alertname: EtcdProbeStale
      - eval_time: 13m30s
        alertname: EtcdProbeInternalError
      - eval_time: 13m30s
        alertname: EtcdProbeExporterDown
      - eval_time: 14m30s
        alertname: EtcdClusterWritesFailing
      - eval_time: 14m30s
        alertname: EtcdClusterReadsFailing
      - eval_time: 14m30s
        alertname: EtcdQuorumLost
      - eval_time: 14m30s
        alertname: EtcdFaultToleranceExhausted
      - eval_time: 14m30s
        alertname: EtcdEndpointWriteStalled
      - eval_time: 14m30s
        alertname: EtcdDiskStalled
      - eval_time: 14m30s
        alertname: EtcdEndpointDown
      - eval_time: 14m30s
        alertname: EtcdSplitBrain
      - eval_time: 14m30s
        alertname: EtcdStaleLeader
      - eval_time: 14m30s
        alertname: EtcdNoLeader
      - eval_time: 14m30s
        alertname: EtcdFrequentLeaderChanges
      - eval_time: 14m30s
        alertname: EtcdTermDivergence
      - eval_time: 14m30s
        alertname: EtcdConsistencyViolation
      - eval_time: 14m30s
        alertname: EtcdAlarmNoSpace
      - eval_time: 14m30s
        alertname: EtcdAlarmCorrupt
      - eval_time: 14m30s
        alertname: EtcdMemberListMismatch
      - eval_time: 14m30s
        alertname: EtcdLearnerLagging
      - eval_time: 14m30s
        alertname: EtcdCertificateExpiring
      - eval_time: 14m30s
        alertname: EtcdProbeSlowWrites
      - eval_time: 14m30s
        alertname: EtcdWatchStalled
      - eval_time: 14m30s
        alertname: EtcdWriteErrorBudgetBurn
      - eval_time: 14m30s
        alertname: EtcdProbeStale
      - eval_time: 14m30s
        alertname: EtcdProbeInternalError
      - eval_time: 14m30s
        alertname: EtcdProbeExporterDown
      - eval_time: 16m
        alertname: EtcdClusterWritesFailing
      - eval_time: 16m
        alertname: EtcdClusterReadsFailing
      - eval_time: 16m
        alertname: EtcdQuorumLost
      - eval_time: 16m
        alertname: EtcdFaultToleranceExhausted
      - eval_time: 16m
        alertname: EtcdEndpointWriteStalled
      - eval_time: 16m
        alertname: EtcdDiskStalled
      - eval_time: 16m
        alertname: EtcdEndpointDown
      - eval_time: 16m
        alertname: EtcdSplitBrain
      - eval_time: 16m
        alertname: EtcdStaleLeader
      - eval_time: 16m
        alertname: EtcdNoLeader
      - eval_time: 16m
        alertname: EtcdFrequentLeaderChanges
      - eval_time: 16m
        alertname: EtcdTermDivergence
      - eval_time: 16m
        alertname: EtcdConsistencyViolation
      - eval_time: 16m
        alertname: EtcdAlarmNoSpace
      - eval_time: 16m
        alertname: EtcdAlarmCorrupt
      - eval_time: 16m
        alertname: EtcdMemberListMismatch
      - eval_time: 16m
        alertname: EtcdLearnerLagging
      - eval_time: 16m
        alertname: EtcdCertificateExpiring
      - eval_time: 16m
        alertname: EtcdProbeSlowWrites
      - eval_time: 16m
        alertname: EtcdWatchStalled
      - eval_time: 16m
        alertname: EtcdWriteErrorBudgetBurn
      - eval_time: 16m
        alertname: EtcdProbeStale
      - eval_time: 16m
        alertname: EtcdProbeInternalError
      - eval_time: 16m
        alertname: EtcdProbeExporterDown
      - eval_time: 25m
        alertname: EtcdClusterWritesFailing
      - eval_time: 25m
        alertname: EtcdClusterReadsFailing
      - eval_time: 25m
        alertname: EtcdQuorumLost
      - eval_time: 25m
        alertname: EtcdFaultToleranceExhausted
      - eval_time: 25m
        alertname: EtcdEndpointWriteStalled
      - eval_time: 25m
        alertname: EtcdDiskStalled
      - eval_time: 25m
        alertname: EtcdEndpointDown
      - eval_time: 25m
        alertname: EtcdSplitBrain
      - eval_time: 25m
        alertname: EtcdStaleLeader
      - eval_time: 25m
        alertname: EtcdNoLeader
      - eval_time: 25m
        alertname: EtcdFrequentLeaderChanges
      - eval_time: 25m
        alertname: EtcdTermDivergence
      - eval_time: 25m
        alertname: EtcdConsistencyViolation
      - eval_time: 25m
        alertname: EtcdAlarmNoSpace
      - eval_time: 25m
        alertname: EtcdAlarmCorrupt
      - eval_time: 25m
        alertname: EtcdMemberListMismatch
      - eval_time: 25m
        alertname: EtcdLearnerLagging
      - eval_time: 25m
        alertname: EtcdCertificateExpiring
      - eval_time: 25m
        alertname: EtcdProbeSlowWrites
      - eval_time: 25m
        alertname: EtcdWatchStalled
      - eval_time: 25m
        alertname: EtcdWriteErrorBudgetBurn
      - eval_time: 25m
        alertname: EtcdProbeStale
      - eval_time: 25m
        alertname: EtcdProbeInternalError
      - eval_time: 25m
        alertname: EtcdProbeExporterDown
      - eval_time: 34m
        alertname: EtcdClusterWritesFailing
      - eval_time: 34m
        alertname: EtcdClusterReadsFailing
      - eval_time: 34m
        alertname: EtcdQuorumLost
      - eval_time: 34m
        alertname: EtcdFaultToleranceExhausted
      - eval_time: 34m
        alertname: EtcdEndpointWriteStalled
      - eval_time: 34m
        alertname: EtcdDiskStalled
      - eval_time: 34m
        alertname: EtcdEndpointDown
      - eval_time: 34m
        alertname: EtcdSplitBrain
      - eval_time: 34m
        alertname: EtcdStaleLeader
      - eval_time: 34m
        alertname: EtcdNoLeader
      - eval_time: 34m
        alertname: EtcdFrequentLeaderChanges
      - eval_time: 34m
        alertname: EtcdTermDivergence
      - eval_time: 34m
        alertname: EtcdConsistencyViolation
      - eval_time: 34m
        alertname: EtcdAlarmNoSpace
      - eval_time: 34m
        alertname: EtcdAlarmCorrupt
      - eval_time: 34m
        alertname: EtcdMemberListMismatch
      - eval_time: 34m
        alertname: EtcdLearnerLagging
      - eval_time: 34m
        alertname: EtcdCertificateExpiring
      - eval_time: 34m
        alertname: EtcdProbeSlowWrites
      - eval_time: 34m
        alertname: EtcdWatchStalled
      - eval_time: 34m
        alertname: EtcdWriteErrorBudgetBurn
      - eval_time: 34m
        alertname: EtcdProbeStale
      - eval_time: 34m
        alertname: EtcdProbeInternalError
      - eval_time: 34m
        alertname: EtcdProbeExporterDown
  - name: 'A planned leadership transfer triggers no alert'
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
      - series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="c:2379",source="configured",instance="x:10379",job="any"}'
        values: '1x400'
      - series: 'etcd_probe_endpoint_member_info{etcd_cluster="prod",etcd_endpoint="c:2379",member_id="c1",member_name="m-c",instance="x:10379",job="any"}'
        values: '1x400'
      - series: 'etcd_probe_cluster_has_leader{etcd_cluster="prod",instance="x:10379",job="any"}'
        values: '1x100'
      - series: 'etcd_probe_cluster_leader_changes_total{etcd_cluster="prod",instance="x:10379",job="any"}'
        values: '0x20 1x80'
      - series: 'etcd_probe_cluster_term_spread{etcd_cluster="prod",instance="x:10379",job="any"}'
        values: '0x20 1x1 0x80'
      - series: 'etcd_probe_cluster_writable{etcd_cluster="prod",instance="x:10379",job="any"}'
        values: '1x100'
      - series: 'etcd_probe_cluster_success{etcd_cluster="prod",operation="get",instance="x:10379",job="any"}'
        values: '1x100'
      - series: 'etcd_probe_cluster_failure_tolerance{etcd_cluster="prod",instance="x:10379",job="any"}'
        values: '1x100'
      - series: 'etcd_probe_cluster_members{etcd_cluster="prod",role="voter",instance="x:10379",job="any"}'
        values: '3x100'
      - series: 'etcd_probe_cluster_split_brain{etcd_cluster="prod",state="none",instance="x:10379",job="any"}'
        values: '1x19 0x0 1x79'
      - series: 'etcd_probe_cluster_split_brain{etcd_cluster="prod",state="stale_leader",instance="x:10379",job="any"}'
        values: '0x19 1x0 0x79'
      - series: 'etcd_probe_cluster_split_brain{etcd_cluster="prod",state="suspected",instance="x:10379",job="any"}'
        values: '0x19 0x0 0x79'
      - series: 'etcd_probe_cluster_split_brain{etcd_cluster="prod",state="confirmed",instance="x:10379",job="any"}'
        values: '0x19 0x0 0x79'
      - series: 'etcd_probe_endpoint_state{etcd_cluster="prod",etcd_endpoint="a:2379",state="healthy",instance="x:10379",job="any"}'
        values: '1x99'
      - series: 'etcd_probe_endpoint_state{etcd_cluster="prod",etcd_endpoint="b:2379",state="healthy",instance="x:10379",job="any"}'
        values: '1x99'
      - series: 'etcd_probe_endpoint_state{etcd_cluster="prod",etcd_endpoint="c:2379",state="healthy",instance="x:10379",job="any"}'
        values: '1x99'
    alert_rule_test:
      - eval_time: 5m15s
        alertname: EtcdClusterWritesFailing
      - eval_time: 5m15s
        alertname: EtcdClusterReadsFailing
      - eval_time: 5m15s
        alertname: EtcdQuorumLost
      - eval_time: 5m15s
        alertname: EtcdFaultToleranceExhausted
      - eval_time: 5m15s
        alertname: EtcdEndpointWriteStalled
      - eval_time: 5m15s
        alertname: EtcdDiskStalled
      - eval_time: 5m15s
        alertname: EtcdEndpointDown
      - eval_time: 5m15s
        alertname: EtcdSplitBrain
      - eval_time: 5m15s
        alertname: EtcdStaleLeader
      - eval_time: 5m15s
        alertname: EtcdNoLeader
      - eval_time: 5m15s
        alertname: EtcdFrequentLeaderChanges
      - eval_time: 5m15s
        alertname: EtcdTermDivergence
      - eval_time: 5m15s
        alertname: EtcdConsistencyViolation
      - eval_time: 5m15s
        alertname: EtcdAlarmNoSpace
      - eval_time: 5m15s
        alertname: EtcdAlarmCorrupt
      - eval_time: 5m15s
        alertname: EtcdMemberListMismatch
      - eval_time: 5m15s
        alertname: EtcdLearnerLagging
      - eval_time: 5m15s
        alertname: EtcdCertificateExpiring
      - eval_time: 5m15s
        alertname: EtcdProbeSlowWrites
      - eval_time: 5m15s
        alertname: EtcdWatchStalled
      - eval_time: 5m15s
        alertname: EtcdWriteErrorBudgetBurn
      - eval_time: 5m30s
        alertname: EtcdClusterWritesFailing
      - eval_time: 5m30s
        alertname: EtcdClusterReadsFailing
      - eval_time: 5m30s
        alertname: EtcdQuorumLost
      - eval_time: 5m30s
        alertname: EtcdFaultToleranceExhausted
      - eval_time: 5m30s
        alertname: EtcdEndpointWriteStalled
      - eval_time: 5m30s
        alertname: EtcdDiskStalled
      - eval_time: 5m30s
        alertname: EtcdEndpointDown
      - eval_time: 5m30s
        alertname: EtcdSplitBrain
      - eval_time: 5m30s
        alertname: EtcdStaleLeader
      - eval_time: 5m30s
        alertname: EtcdNoLeader
      - eval_time: 5m30s
        alertname: EtcdFrequentLeaderChanges
      - eval_time: 5m30s
        alertname: EtcdTermDivergence
      - eval_time: 5m30s
        alertname: EtcdConsistencyViolation
      - eval_time: 5m30s
        alertname: EtcdAlarmNoSpace
      - eval_time: 5m30s
        alertname: EtcdAlarmCorrupt
      - eval_time: 5m30s
        alertname: EtcdMemberListMismatch
      - eval_time: 5m30s
        alertname: EtcdLearnerLagging
      - eval_time: 5m30s
        alertname: EtcdCertificateExpiring
      - eval_time: 5m30s
        alertname: EtcdProbeSlowWrites
      - eval_time: 5m30s
        alertname: EtcdWatchStalled
      - eval_time: 5m30s
        alertname: EtcdWriteErrorBudgetBurn
      - eval_time: 6m
        alertname: EtcdClusterWritesFailing
      - eval_time: 6m
        alertname: EtcdClusterReadsFailing
      - eval_time: 6m
        alertname: EtcdQuorumLost
      - eval_time: 6m
        alertname: EtcdFaultToleranceExhausted
      - eval_time: 6m
        alertname: EtcdEndpointWriteStalled
      - eval_time: 6m
        alertname: EtcdDiskStalled
      - eval_time: 6m
        alertname: EtcdEndpointDown
      - eval_time: 6m
        alertname: EtcdSplitBrain
      - eval_time: 6m
        alertname: EtcdStaleLeader
      - eval_time: 6m
        alertname: EtcdNoLeader
      - eval_time: 6m
        alertname: EtcdFrequentLeaderChanges
      - eval_time: 6m
        alertname: EtcdTermDivergence
      - eval_time: 6m
        alertname: EtcdConsistencyViolation
      - eval_time: 6m
        alertname: EtcdAlarmNoSpace
      - eval_time: 6m
        alertname: EtcdAlarmCorrupt
      - eval_time: 6m
        alertname: EtcdMemberListMismatch
      - eval_time: 6m
        alertname: EtcdLearnerLagging
      - eval_time: 6m
        alertname: EtcdCertificateExpiring
      - eval_time: 6m
        alertname: EtcdProbeSlowWrites
      - eval_time: 6m
        alertname: EtcdWatchStalled
      - eval_time: 6m
        alertname: EtcdWriteErrorBudgetBurn
      - eval_time: 10m
        alertname: EtcdClusterWritesFailing
      - eval_time: 10m
        alertname: EtcdClusterReadsFailing
      - eval_time: 10m
        alertname: EtcdQuorumLost
      - eval_time: 10m
        alertname: EtcdFaultToleranceExhausted
      - eval_time: 10m
        alertname: EtcdEndpointWriteStalled
      - eval_time: 10m
        alertname: EtcdDiskStalled
      - eval_time: 10m
        alertname: EtcdEndpointDown
      - eval_time: 10m
        alertname: EtcdSplitBrain
      - eval_time: 10m
        alertname: EtcdStaleLeader
      - eval_time: 10m
        alertname: EtcdNoLeader
      - eval_time: 10m
        alertname: EtcdFrequentLeaderChanges
      - eval_time: 10m
        alertname: EtcdTermDivergence
      - eval_time: 10m
        alertname: EtcdConsistencyViolation
      - eval_time: 10m
        alertname: EtcdAlarmNoSpace
      - eval_time: 10m
        alertname: EtcdAlarmCorrupt
      - eval_time: 10m
        alertname: EtcdMemberListMismatch
      - eval_time: 10m
        alertname: EtcdLearnerLagging
      - eval_time: 10m
        alertname: EtcdCertificateExpiring
      - eval_time: 10m
        alertname: EtcdProbeSlowWrites
      - eval_time: 10m
        alertname: EtcdWatchStalled
      - eval_time: 10m
        alertname: EtcdWriteErrorBudgetBurn
      - eval_time: 20m
        alertname: EtcdClusterWritesFailing
      - eval_time: 20m
        alertname: EtcdClusterReadsFailing
      - eval_time: 20m
        alertname: EtcdQuorumLost
      - eval_time: 20m
        alertname: EtcdFaultToleranceExhausted
      - eval_time: 20m
        alertname: EtcdEndpointWriteStalled
      - eval_time: 20m
        alertname: EtcdDiskStalled
      - eval_time: 20m
        alertname: EtcdEndpointDown
      - eval_time: 20m
        alertname: EtcdSplitBrain
      - eval_time: 20m
        alertname: EtcdStaleLeader
      - eval_time: 20m
        alertname: EtcdNoLeader
      - eval_time: 20m
        alertname: EtcdFrequentLeaderChanges
      - eval_time: 20m
        alertname: EtcdTermDivergence
      - eval_time: 20m
        alertname: EtcdConsistencyViolation
      - eval_time: 20m
        alertname: EtcdAlarmNoSpace
      - eval_time: 20m
        alertname: EtcdAlarmCorrupt
      - eval_time: 20m
        alertname: EtcdMemberListMismatch
      - eval_time: 20m
        alertname: EtcdLearnerLagging
      - eval_time: 20m
        alertname: EtcdCertificateExpiring
      - eval_time: 20m
        alertname: EtcdProbeSlowWrites
      - eval_time: 20m
        alertname: EtcdWatchStalled
      - eval_time: 20m
        alertname: EtcdWriteErrorBudgetBurn
  - name: 'A four-minute scrape gap triggers no alert'
    interval: 15s
    input_series:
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
      - series: 'etcd_probe_cluster_leader_changes_total{etcd_cluster="prod",instance="x:10379",job="any"}'
        values: '2x20 _x16 2x80'
      - series: 'etcd_probe_cluster_failure_tolerance{etcd_cluster="prod",instance="x:10379",job="any"}'
        values: '1x20 _x16 1x80'
      - series: 'etcd_probe_consistency_violations_total{etcd_cluster="prod",kind="lost_write",instance="x:10379",job="any"}'
        values: '3x20 _x16 3x80'
    alert_rule_test:
      - eval_time: 5m30s
        alertname: EtcdClusterWritesFailing
      - eval_time: 5m30s
        alertname: EtcdClusterReadsFailing
      - eval_time: 5m30s
        alertname: EtcdQuorumLost
      - eval_time: 5m30s
        alertname: EtcdFaultToleranceExhausted
      - eval_time: 5m30s
        alertname: EtcdEndpointWriteStalled
      - eval_time: 5m30s
        alertname: EtcdDiskStalled
      - eval_time: 5m30s
        alertname: EtcdEndpointDown
      - eval_time: 5m30s
        alertname: EtcdSplitBrain
      - eval_time: 5m30s
        alertname: EtcdStaleLeader
      - eval_time: 5m30s
        alertname: EtcdNoLeader
      - eval_time: 5m30s
        alertname: EtcdFrequentLeaderChanges
      - eval_time: 5m30s
        alertname: EtcdTermDivergence
      - eval_time: 5m30s
        alertname: EtcdConsistencyViolation
      - eval_time: 5m30s
        alertname: EtcdAlarmNoSpace
      - eval_time: 5m30s
        alertname: EtcdAlarmCorrupt
      - eval_time: 5m30s
        alertname: EtcdMemberListMismatch
      - eval_time: 5m30s
        alertname: EtcdLearnerLagging
      - eval_time: 5m30s
        alertname: EtcdCertificateExpiring
      - eval_time: 5m30s
        alertname: EtcdProbeSlowWrites
      - eval_time: 5m30s
        alertname: EtcdWatchStalled
      - eval_time: 5m30s
        alertname: EtcdWriteErrorBudgetBurn
      - eval_time: 5m30s
        alertname: EtcdProbeStale
      - eval_time: 5m30s
        alertname: EtcdProbeInternalError
      - eval_time: 5m30s
        alertname: EtcdProbeExporterDown
      - eval_time: 7m
        alertname: EtcdClusterWritesFailing
      - eval_time: 7m
        alertname: EtcdClusterReadsFailing
      - eval_time: 7m
        alertname: EtcdQuorumLost
      - eval_time: 7m
        alertname: EtcdFaultToleranceExhausted
      - eval_time: 7m
        alertname: EtcdEndpointWriteStalled
      - eval_time: 7m
        alertname: EtcdDiskStalled
      - eval_time: 7m
        alertname: EtcdEndpointDown
      - eval_time: 7m
        alertname: EtcdSplitBrain
      - eval_time: 7m
        alertname: EtcdStaleLeader
      - eval_time: 7m
        alertname: EtcdNoLeader
      - eval_time: 7m
        alertname: EtcdFrequentLeaderChanges
      - eval_time: 7m
        alertname: EtcdTermDivergence
      - eval_time: 7m
        alertname: EtcdConsistencyViolation
      - eval_time: 7m
        alertname: EtcdAlarmNoSpace
      - eval_time: 7m
        alertname: EtcdAlarmCorrupt
      - eval_time: 7m
        alertname: EtcdMemberListMismatch
      - eval_time: 7m
        alertname: EtcdLearnerLagging
      - eval_time: 7m
        alertname: EtcdCertificateExpiring
      - eval_time: 7m
        alertname: EtcdProbeSlowWrites
      - eval_time: 7m
        alertname: EtcdWatchStalled
      - eval_time: 7m
        alertname: EtcdWriteErrorBudgetBurn
      - eval_time: 7m
        alertname: EtcdProbeStale
      - eval_time: 7m
        alertname: EtcdProbeInternalError
      - eval_time: 7m
        alertname: EtcdProbeExporterDown
      - eval_time: 8m45s
        alertname: EtcdClusterWritesFailing
      - eval_time: 8m45s
        alertname: EtcdClusterReadsFailing
      - eval_time: 8m45s
        alertname: EtcdQuorumLost
      - eval_time: 8m45s
        alertname: EtcdFaultToleranceExhausted
      - eval_time: 8m45s
        alertname: EtcdEndpointWriteStalled
      - eval_time: 8m45s
        alertname: EtcdDiskStalled
      - eval_time: 8m45s
        alertname: EtcdEndpointDown
      - eval_time: 8m45s
        alertname: EtcdSplitBrain
      - eval_time: 8m45s
        alertname: EtcdStaleLeader
      - eval_time: 8m45s
        alertname: EtcdNoLeader
      - eval_time: 8m45s
        alertname: EtcdFrequentLeaderChanges
      - eval_time: 8m45s
        alertname: EtcdTermDivergence
      - eval_time: 8m45s
        alertname: EtcdConsistencyViolation
      - eval_time: 8m45s
        alertname: EtcdAlarmNoSpace
      - eval_time: 8m45s
        alertname: EtcdAlarmCorrupt
      - eval_time: 8m45s
        alertname: EtcdMemberListMismatch
      - eval_time: 8m45s
        alertname: EtcdLearnerLagging
      - eval_time: 8m45s
        alertname: EtcdCertificateExpiring
      - eval_time: 8m45s
        alertname: EtcdProbeSlowWrites
      - eval_time: 8m45s
        alertname: EtcdWatchStalled
      - eval_time: 8m45s
        alertname: EtcdWriteErrorBudgetBurn
      - eval_time: 8m45s
        alertname: EtcdProbeStale
      - eval_time: 8m45s
        alertname: EtcdProbeInternalError
      - eval_time: 8m45s
        alertname: EtcdProbeExporterDown
      - eval_time: 9m15s
        alertname: EtcdClusterWritesFailing
      - eval_time: 9m15s
        alertname: EtcdClusterReadsFailing
      - eval_time: 9m15s
        alertname: EtcdQuorumLost
      - eval_time: 9m15s
        alertname: EtcdFaultToleranceExhausted
      - eval_time: 9m15s
        alertname: EtcdEndpointWriteStalled
      - eval_time: 9m15s
        alertname: EtcdDiskStalled
      - eval_time: 9m15s
        alertname: EtcdEndpointDown
      - eval_time: 9m15s
        alertname: EtcdSplitBrain
      - eval_time: 9m15s
        alertname: EtcdStaleLeader
      - eval_time: 9m15s
        alertname: EtcdNoLeader
      - eval_time: 9m15s
        alertname: EtcdFrequentLeaderChanges
      - eval_time: 9m15s
        alertname: EtcdTermDivergence
      - eval_time: 9m15s
        alertname: EtcdConsistencyViolation
      - eval_time: 9m15s
        alertname: EtcdAlarmNoSpace
      - eval_time: 9m15s
        alertname: EtcdAlarmCorrupt
      - eval_time: 9m15s
        alertname: EtcdMemberListMismatch
      - eval_time: 9m15s
        alertname: EtcdLearnerLagging
      - eval_time: 9m15s
        alertname: EtcdCertificateExpiring
      - eval_time: 9m15s
        alertname: EtcdProbeSlowWrites
      - eval_time: 9m15s
        alertname: EtcdWatchStalled
      - eval_time: 9m15s
        alertname: EtcdWriteErrorBudgetBurn
      - eval_time: 9m15s
        alertname: EtcdProbeStale
      - eval_time: 9m15s
        alertname: EtcdProbeInternalError
      - eval_time: 9m15s
        alertname: EtcdProbeExporterDown
      - eval_time: 10m
        alertname: EtcdClusterWritesFailing
      - eval_time: 10m
        alertname: EtcdClusterReadsFailing
      - eval_time: 10m
        alertname: EtcdQuorumLost
      - eval_time: 10m
        alertname: EtcdFaultToleranceExhausted
      - eval_time: 10m
        alertname: EtcdEndpointWriteStalled
      - eval_time: 10m
        alertname: EtcdDiskStalled
      - eval_time: 10m
        alertname: EtcdEndpointDown
      - eval_time: 10m
        alertname: EtcdSplitBrain
      - eval_time: 10m
        alertname: EtcdStaleLeader
      - eval_time: 10m
        alertname: EtcdNoLeader
      - eval_time: 10m
        alertname: EtcdFrequentLeaderChanges
      - eval_time: 10m
        alertname: EtcdTermDivergence
      - eval_time: 10m
        alertname: EtcdConsistencyViolation
      - eval_time: 10m
        alertname: EtcdAlarmNoSpace
      - eval_time: 10m
        alertname: EtcdAlarmCorrupt
      - eval_time: 10m
        alertname: EtcdMemberListMismatch
      - eval_time: 10m
        alertname: EtcdLearnerLagging
      - eval_time: 10m
        alertname: EtcdCertificateExpiring
      - eval_time: 10m
        alertname: EtcdProbeSlowWrites
      - eval_time: 10m
        alertname: EtcdWatchStalled
      - eval_time: 10m
        alertname: EtcdWriteErrorBudgetBurn
      - eval_time: 10m
        alertname: EtcdProbeStale
      - eval_time: 10m
        alertname: EtcdProbeInternalError
      - eval_time: 10m
        alertname: EtcdProbeExporterDown
      - eval_time: 14m
        alertname: EtcdClusterWritesFailing
      - eval_time: 14m
        alertname: EtcdClusterReadsFailing
      - eval_time: 14m
        alertname: EtcdQuorumLost
      - eval_time: 14m
        alertname: EtcdFaultToleranceExhausted
      - eval_time: 14m
        alertname: EtcdEndpointWriteStalled
      - eval_time: 14m
        alertname: EtcdDiskStalled
      - eval_time: 14m
        alertname: EtcdEndpointDown
      - eval_time: 14m
        alertname: EtcdSplitBrain
      - eval_time: 14m
        alertname: EtcdStaleLeader
      - eval_time: 14m
        alertname: EtcdNoLeader
      - eval_time: 14m
        alertname: EtcdFrequentLeaderChanges
      - eval_time: 14m
        alertname: EtcdTermDivergence
      - eval_time: 14m
        alertname: EtcdConsistencyViolation
      - eval_time: 14m
        alertname: EtcdAlarmNoSpace
      - eval_time: 14m
        alertname: EtcdAlarmCorrupt
      - eval_time: 14m
        alertname: EtcdMemberListMismatch
      - eval_time: 14m
        alertname: EtcdLearnerLagging
      - eval_time: 14m
        alertname: EtcdCertificateExpiring
      - eval_time: 14m
        alertname: EtcdProbeSlowWrites
      - eval_time: 14m
        alertname: EtcdWatchStalled
      - eval_time: 14m
        alertname: EtcdWriteErrorBudgetBurn
      - eval_time: 14m
        alertname: EtcdProbeStale
      - eval_time: 14m
        alertname: EtcdProbeInternalError
      - eval_time: 14m
        alertname: EtcdProbeExporterDown
      - eval_time: 20m
        alertname: EtcdClusterWritesFailing
      - eval_time: 20m
        alertname: EtcdClusterReadsFailing
      - eval_time: 20m
        alertname: EtcdQuorumLost
      - eval_time: 20m
        alertname: EtcdFaultToleranceExhausted
      - eval_time: 20m
        alertname: EtcdEndpointWriteStalled
      - eval_time: 20m
        alertname: EtcdDiskStalled
      - eval_time: 20m
        alertname: EtcdEndpointDown
      - eval_time: 20m
        alertname: EtcdSplitBrain
      - eval_time: 20m
        alertname: EtcdStaleLeader
      - eval_time: 20m
        alertname: EtcdNoLeader
      - eval_time: 20m
        alertname: EtcdFrequentLeaderChanges
      - eval_time: 20m
        alertname: EtcdTermDivergence
      - eval_time: 20m
        alertname: EtcdConsistencyViolation
      - eval_time: 20m
        alertname: EtcdAlarmNoSpace
      - eval_time: 20m
        alertname: EtcdAlarmCorrupt
      - eval_time: 20m
        alertname: EtcdMemberListMismatch
      - eval_time: 20m
        alertname: EtcdLearnerLagging
      - eval_time: 20m
        alertname: EtcdCertificateExpiring
      - eval_time: 20m
        alertname: EtcdProbeSlowWrites
      - eval_time: 20m
        alertname: EtcdWatchStalled
      - eval_time: 20m
        alertname: EtcdWriteErrorBudgetBurn
      - eval_time: 20m
        alertname: EtcdProbeStale
      - eval_time: 20m
        alertname: EtcdProbeInternalError
      - eval_time: 20m
        alertname: EtcdProbeExporterDown
  - name: 'A rolling restart triggers no alert based on etcd''s own metrics'
    interval: 15s
    input_series:
      - series: 'etcd_disk_wal_fsync_duration_seconds_count{job="etcd",instance="a:2379"}'
        values: '0+10x20 _x8 0+10x100'
      - series: 'etcd_server_proposals_committed_total{job="etcd",instance="a:2379"}'
        values: '1000+10x20 _x8 1200+10x100'
      - series: 'etcd_server_has_leader{job="etcd",instance="a:2379"}'
        values: '1x20 _x8 0 1x100'
      - series: 'etcd_server_heartbeat_send_failures_total{job="etcd",instance="a:2379"}'
        values: '0x20 _x8 0x100'
      - series: 'etcd_mvcc_db_total_size_in_bytes{job="etcd",instance="a:2379"}'
        values: '100x20 _x8 100x100'
      - series: 'etcd_server_quota_backend_bytes{job="etcd",instance="a:2379"}'
        values: '1000x20 _x8 1000x100'
      - series: 'etcd_disk_wal_fsync_duration_seconds_count{job="etcd",instance="b:2379"}'
        values: '0+10x36 _x8 0+10x100'
      - series: 'etcd_server_proposals_committed_total{job="etcd",instance="b:2379"}'
        values: '1000+10x36 _x8 1360+10x100'
      - series: 'etcd_server_has_leader{job="etcd",instance="b:2379"}'
        values: '1x36 _x8 0 1x100'
      - series: 'etcd_server_heartbeat_send_failures_total{job="etcd",instance="b:2379"}'
        values: '0x36 _x8 0x100'
      - series: 'etcd_mvcc_db_total_size_in_bytes{job="etcd",instance="b:2379"}'
        values: '100x36 _x8 100x100'
      - series: 'etcd_server_quota_backend_bytes{job="etcd",instance="b:2379"}'
        values: '1000x36 _x8 1000x100'
      - series: 'etcd_disk_wal_fsync_duration_seconds_count{job="etcd",instance="c:2379"}'
        values: '0+10x52 _x8 0+10x100'
      - series: 'etcd_server_proposals_committed_total{job="etcd",instance="c:2379"}'
        values: '1000+10x52 _x8 1520+10x100'
      - series: 'etcd_server_has_leader{job="etcd",instance="c:2379"}'
        values: '1x52 _x8 0 1x100'
      - series: 'etcd_server_heartbeat_send_failures_total{job="etcd",instance="c:2379"}'
        values: '0x52 _x8 0x100'
      - series: 'etcd_mvcc_db_total_size_in_bytes{job="etcd",instance="c:2379"}'
        values: '100x52 _x8 100x100'
      - series: 'etcd_server_quota_backend_bytes{job="etcd",instance="c:2379"}'
        values: '1000x52 _x8 1000x100'
    alert_rule_test:
      - eval_time: 6m
        alertname: EtcdWalFsyncSlow
      - eval_time: 6m
        alertname: EtcdBackendCommitSlow
      - eval_time: 6m
        alertname: EtcdDiskStalled
      - eval_time: 6m
        alertname: EtcdHeartbeatsLate
      - eval_time: 6m
        alertname: EtcdPeerNetworkSlow
      - eval_time: 6m
        alertname: EtcdDatabaseQuotaLow
      - eval_time: 7m30s
        alertname: EtcdWalFsyncSlow
      - eval_time: 7m30s
        alertname: EtcdBackendCommitSlow
      - eval_time: 7m30s
        alertname: EtcdDiskStalled
      - eval_time: 7m30s
        alertname: EtcdHeartbeatsLate
      - eval_time: 7m30s
        alertname: EtcdPeerNetworkSlow
      - eval_time: 7m30s
        alertname: EtcdDatabaseQuotaLow
      - eval_time: 9m
        alertname: EtcdWalFsyncSlow
      - eval_time: 9m
        alertname: EtcdBackendCommitSlow
      - eval_time: 9m
        alertname: EtcdDiskStalled
      - eval_time: 9m
        alertname: EtcdHeartbeatsLate
      - eval_time: 9m
        alertname: EtcdPeerNetworkSlow
      - eval_time: 9m
        alertname: EtcdDatabaseQuotaLow
      - eval_time: 11m
        alertname: EtcdWalFsyncSlow
      - eval_time: 11m
        alertname: EtcdBackendCommitSlow
      - eval_time: 11m
        alertname: EtcdDiskStalled
      - eval_time: 11m
        alertname: EtcdHeartbeatsLate
      - eval_time: 11m
        alertname: EtcdPeerNetworkSlow
      - eval_time: 11m
        alertname: EtcdDatabaseQuotaLow
      - eval_time: 13m
        alertname: EtcdWalFsyncSlow
      - eval_time: 13m
        alertname: EtcdBackendCommitSlow
      - eval_time: 13m
        alertname: EtcdDiskStalled
      - eval_time: 13m
        alertname: EtcdHeartbeatsLate
      - eval_time: 13m
        alertname: EtcdPeerNetworkSlow
      - eval_time: 13m
        alertname: EtcdDatabaseQuotaLow
      - eval_time: 15m
        alertname: EtcdWalFsyncSlow
      - eval_time: 15m
        alertname: EtcdBackendCommitSlow
      - eval_time: 15m
        alertname: EtcdDiskStalled
      - eval_time: 15m
        alertname: EtcdHeartbeatsLate
      - eval_time: 15m
        alertname: EtcdPeerNetworkSlow
      - eval_time: 15m
        alertname: EtcdDatabaseQuotaLow
      - eval_time: 20m
        alertname: EtcdWalFsyncSlow
      - eval_time: 20m
        alertname: EtcdBackendCommitSlow
      - eval_time: 20m
        alertname: EtcdDiskStalled
      - eval_time: 20m
        alertname: EtcdHeartbeatsLate
      - eval_time: 20m
        alertname: EtcdPeerNetworkSlow
      - eval_time: 20m
        alertname: EtcdDatabaseQuotaLow
      - eval_time: 25m
        alertname: EtcdWalFsyncSlow
      - eval_time: 25m
        alertname: EtcdBackendCommitSlow
      - eval_time: 25m
        alertname: EtcdDiskStalled
      - eval_time: 25m
        alertname: EtcdHeartbeatsLate
      - eval_time: 25m
        alertname: EtcdPeerNetworkSlow
      - eval_time: 25m
        alertname: EtcdDatabaseQuotaLow
