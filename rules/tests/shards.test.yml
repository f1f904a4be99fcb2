# Alerts about sharded exporters. In promtool notation, 1x7 is eight samples of 1, one per interval.
rule_files: [../etcd-probe-exporter.rules.yml]
evaluation_interval: 1m
tests:
  - name: 'EtcdProbeShardMissing fires when a target disappears, and resolves'
    interval: 1m
    input_series:
      - { series: 'etcd_probe_exporter_shard_ordinal{job="any",instance="a:10379"}', values: '0x60' }
      - { series: 'etcd_probe_exporter_total_shards{job="any",instance="a:10379"}', values: '3x60' }
      - { series: 'etcd_probe_exporter_shard_ordinal{job="any",instance="b:10379"}', values: '1x10 stale _x18 1x30' }
      - { series: 'etcd_probe_exporter_total_shards{job="any",instance="b:10379"}', values: '3x10 stale _x18 3x30' }
      - { series: 'etcd_probe_exporter_shard_ordinal{job="any",instance="c:10379"}', values: '2x60' }
      - { series: 'etcd_probe_exporter_total_shards{job="any",instance="c:10379"}', values: '3x60' }
    alert_rule_test:
      - { eval_time: 16m, alertname: EtcdProbeShardMissing }
      - eval_time: 18m
        alertname: EtcdProbeShardMissing
        exp_alerts:
          - exp_labels: { severity: warning, etcd_problem: EtcdProbeShardMissing, job: any }
            exp_annotations:
              summary: "etcd-probe-exporter shards are missing."
              description: 'Job any: Prometheus has had no metrics from 1 shard(s) for at least 5 minutes, so their clusters are not monitored. Do now: Find the missing shard, then follow "Mitigation" in the runbook EtcdProbeShardMissing.'
              runbook_url: "etcd-probe-exporter runbook EtcdProbeShardMissing"
              dashboard_url: ""
      - { eval_time: 18m, alertname: EtcdProbeShardsDisagree }
      - { eval_time: 35m, alertname: EtcdProbeShardMissing }
  - name: 'EtcdProbeShardMissing fires for shards that never existed, despite a second replica of another shard and an unsharded exporter'
    interval: 1m
    input_series:
      - { series: 'etcd_probe_exporter_shard_ordinal{job="any",instance="a:10379"}', values: '1x60' }
      - { series: 'etcd_probe_exporter_total_shards{job="any",instance="a:10379"}', values: '3x60' }
      - { series: 'etcd_probe_exporter_shard_ordinal{job="any",instance="b:10379"}', values: '1x60' }
      - { series: 'etcd_probe_exporter_total_shards{job="any",instance="b:10379"}', values: '3x60' }
      - { series: 'etcd_probe_exporter_shard_ordinal{job="any",instance="unsharded:10379"}', values: '0x60' }
      - { series: 'etcd_probe_exporter_total_shards{job="any",instance="unsharded:10379"}', values: '1x60' }
    alert_rule_test:
      - { eval_time: 4m, alertname: EtcdProbeShardMissing }
      - eval_time: 5m
        alertname: EtcdProbeShardMissing
        exp_alerts:
          - exp_labels: { severity: warning, etcd_problem: EtcdProbeShardMissing, job: any }
            exp_annotations:
              summary: "etcd-probe-exporter shards are missing."
              description: 'Job any: Prometheus has had no metrics from 2 shard(s) for at least 5 minutes, so their clusters are not monitored. Do now: Find the missing shard, then follow "Mitigation" in the runbook EtcdProbeShardMissing.'
              runbook_url: "etcd-probe-exporter runbook EtcdProbeShardMissing"
              dashboard_url: ""
      - { eval_time: 40m, alertname: EtcdProbeShardsDisagree }
  - name: 'Losing one of two replicas of a shard fires nothing'
    interval: 1m
    input_series:
      - { series: 'etcd_probe_exporter_shard_ordinal{job="any",instance="a:10379"}', values: '0x60' }
      - { series: 'etcd_probe_exporter_total_shards{job="any",instance="a:10379"}', values: '2x60' }
      - { series: 'etcd_probe_exporter_shard_ordinal{job="any",instance="b:10379"}', values: '1x60' }
      - { series: 'etcd_probe_exporter_total_shards{job="any",instance="b:10379"}', values: '2x60' }
      - { series: 'etcd_probe_exporter_shard_ordinal{job="any",instance="c:10379"}', values: '1x10 stale' }
      - { series: 'etcd_probe_exporter_total_shards{job="any",instance="c:10379"}', values: '2x10 stale' }
    alert_rule_test:
      - { eval_time: 8m, alertname: EtcdProbeShardMissing }
      - { eval_time: 40m, alertname: EtcdProbeShardMissing }
      - { eval_time: 40m, alertname: EtcdProbeShardsDisagree }
  - name: 'A rolling update in which some shard is always down fires nothing'
    interval: 1m
    input_series:
      - { series: 'etcd_probe_exporter_shard_ordinal{job="any",instance="s0:10379"}', values: '0x5 stale 0x30' }
      - { series: 'etcd_probe_exporter_total_shards{job="any",instance="s0:10379"}', values: '8x5 stale 8x30' }
      - { series: 'etcd_probe_exporter_shard_ordinal{job="any",instance="s1:10379"}', values: '1x6 stale 1x30' }
      - { series: 'etcd_probe_exporter_total_shards{job="any",instance="s1:10379"}', values: '8x6 stale 8x30' }
      - { series: 'etcd_probe_exporter_shard_ordinal{job="any",instance="s2:10379"}', values: '2x7 stale 2x30' }
      - { series: 'etcd_probe_exporter_total_shards{job="any",instance="s2:10379"}', values: '8x7 stale 8x30' }
      - { series: 'etcd_probe_exporter_shard_ordinal{job="any",instance="s3:10379"}', values: '3x8 stale 3x30' }
      - { series: 'etcd_probe_exporter_total_shards{job="any",instance="s3:10379"}', values: '8x8 stale 8x30' }
      - { series: 'etcd_probe_exporter_shard_ordinal{job="any",instance="s4:10379"}', values: '4x9 stale 4x30' }
      - { series: 'etcd_probe_exporter_total_shards{job="any",instance="s4:10379"}', values: '8x9 stale 8x30' }
      - { series: 'etcd_probe_exporter_shard_ordinal{job="any",instance="s5:10379"}', values: '5x10 stale 5x30' }
      - { series: 'etcd_probe_exporter_total_shards{job="any",instance="s5:10379"}', values: '8x10 stale 8x30' }
      - { series: 'etcd_probe_exporter_shard_ordinal{job="any",instance="s6:10379"}', values: '6x11 stale 6x30' }
      - { series: 'etcd_probe_exporter_total_shards{job="any",instance="s6:10379"}', values: '8x11 stale 8x30' }
      - { series: 'etcd_probe_exporter_shard_ordinal{job="any",instance="s7:10379"}', values: '7x12 stale 7x30' }
      - { series: 'etcd_probe_exporter_total_shards{job="any",instance="s7:10379"}', values: '8x12 stale 8x30' }
    alert_rule_test:
      - { eval_time: 12m, alertname: EtcdProbeShardMissing }
      - { eval_time: 14m, alertname: EtcdProbeShardMissing }
  - name: 'Unsharded exporters fire nothing, even if one disappears'
    interval: 1m
    input_series:
      - { series: 'etcd_probe_exporter_shard_ordinal{job="any",instance="a:10379"}', values: '0x60' }
      - { series: 'etcd_probe_exporter_total_shards{job="any",instance="a:10379"}', values: '1x60' }
      - { series: 'etcd_probe_exporter_shard_ordinal{job="any",instance="b:10379"}', values: '0x60' }
      - { series: 'etcd_probe_exporter_total_shards{job="any",instance="b:10379"}', values: '1x60' }
      - { series: 'etcd_probe_exporter_shard_ordinal{job="any",instance="c:10379"}', values: '0x10 stale' }
      - { series: 'etcd_probe_exporter_total_shards{job="any",instance="c:10379"}', values: '1x10 stale' }
    alert_rule_test:
      - { eval_time: 40m, alertname: EtcdProbeShardMissing }
      - { eval_time: 40m, alertname: EtcdProbeShardsDisagree }
  - name: 'Sets of shards in different jobs, namespaces or services are evaluated separately'
    interval: 1m
    input_series:
      - { series: 'etcd_probe_exporter_shard_ordinal{job="any",namespace="x",service="s",instance="a0:10379"}', values: '0x60' }
      - { series: 'etcd_probe_exporter_total_shards{job="any",namespace="x",service="s",instance="a0:10379"}', values: '2x60' }
      - { series: 'etcd_probe_exporter_shard_ordinal{job="any",namespace="x",service="s",instance="a1:10379"}', values: '1x60' }
      - { series: 'etcd_probe_exporter_total_shards{job="any",namespace="x",service="s",instance="a1:10379"}', values: '2x60' }
      - { series: 'etcd_probe_exporter_shard_ordinal{job="other",namespace="x",service="s",instance="b:10379"}', values: '0x60' }
      - { series: 'etcd_probe_exporter_total_shards{job="other",namespace="x",service="s",instance="b:10379"}', values: '3x60' }
      - { series: 'etcd_probe_exporter_shard_ordinal{job="any",namespace="y",service="s",instance="c:10379"}', values: '0x60' }
      - { series: 'etcd_probe_exporter_total_shards{job="any",namespace="y",service="s",instance="c:10379"}', values: '4x60' }
      - { series: 'etcd_probe_exporter_shard_ordinal{job="any",namespace="x",service="t",instance="d:10379"}', values: '0x60' }
      - { series: 'etcd_probe_exporter_total_shards{job="any",namespace="x",service="t",instance="d:10379"}', values: '5x60' }
    alert_rule_test:
      - eval_time: 40m
        alertname: EtcdProbeShardMissing
        exp_alerts:
          - exp_labels: { severity: warning, etcd_problem: EtcdProbeShardMissing, job: other, namespace: "x", exporter_namespace: "x", service: s }
            exp_annotations:
              summary: "etcd-probe-exporter shards are missing."
              description: 'Job other, service s, namespace x: Prometheus has had no metrics from 2 shard(s) for at least 5 minutes, so their clusters are not monitored. Do now: Find the missing shard, then follow "Mitigation" in the runbook EtcdProbeShardMissing.'
              runbook_url: "etcd-probe-exporter runbook EtcdProbeShardMissing"
              dashboard_url: ""
          - exp_labels: { severity: warning, etcd_problem: EtcdProbeShardMissing, job: any, namespace: "y", exporter_namespace: "y", service: s }
            exp_annotations:
              summary: "etcd-probe-exporter shards are missing."
              description: 'Job any, service s, namespace y: Prometheus has had no metrics from 3 shard(s) for at least 5 minutes, so their clusters are not monitored. Do now: Find the missing shard, then follow "Mitigation" in the runbook EtcdProbeShardMissing.'
              runbook_url: "etcd-probe-exporter runbook EtcdProbeShardMissing"
              dashboard_url: ""
          - exp_labels: { severity: warning, etcd_problem: EtcdProbeShardMissing, job: any, namespace: "x", exporter_namespace: "x", service: t }
            exp_annotations:
              summary: "etcd-probe-exporter shards are missing."
              description: 'Job any, service t, namespace x: Prometheus has had no metrics from 4 shard(s) for at least 5 minutes, so their clusters are not monitored. Do now: Find the missing shard, then follow "Mitigation" in the runbook EtcdProbeShardMissing.'
              runbook_url: "etcd-probe-exporter runbook EtcdProbeShardMissing"
              dashboard_url: ""
      - { eval_time: 40m, alertname: EtcdProbeShardsDisagree }
  - name: 'EtcdProbeShardsDisagree fires when a rollout stalls, and resolves'
    interval: 1m
    input_series:
      - { series: 'etcd_probe_exporter_shard_ordinal{job="any",instance="a:10379"}', values: '0x60' }
      - { series: 'etcd_probe_exporter_total_shards{job="any",instance="a:10379"}', values: '2x40 3x20' }
      - { series: 'etcd_probe_exporter_shard_ordinal{job="any",instance="b:10379"}', values: '1x60' }
      - { series: 'etcd_probe_exporter_total_shards{job="any",instance="b:10379"}', values: '3x60' }
      - { series: 'etcd_probe_exporter_shard_ordinal{job="any",instance="c:10379"}', values: '2x60' }
      - { series: 'etcd_probe_exporter_total_shards{job="any",instance="c:10379"}', values: '3x60' }
    alert_rule_test:
      - { eval_time: 29m, alertname: EtcdProbeShardsDisagree }
      - eval_time: 30m
        alertname: EtcdProbeShardsDisagree
        exp_alerts:
          - exp_labels: { severity: warning, etcd_problem: EtcdProbeShardsDisagree, job: any }
            exp_annotations:
              summary: "etcd-probe-exporter shards disagree on the number of shards."
              description: 'Job any: the exporters have used 2 different values of --total-shards for 30 minutes, so clusters may be probed twice or not at all. Do now: Complete or roll back the rollout, as in "Mitigation" in the runbook EtcdProbeShardsDisagree.'
              runbook_url: "etcd-probe-exporter runbook EtcdProbeShardsDisagree"
              dashboard_url: ""
      - { eval_time: 30m, alertname: EtcdProbeShardMissing }
      - { eval_time: 50m, alertname: EtcdProbeShardMissing }
      - { eval_time: 50m, alertname: EtcdProbeShardsDisagree }
  - name: 'Removing a shard in a rolling update fires nothing'
    interval: 1m
    input_series:
      - { series: 'etcd_probe_exporter_shard_ordinal{job="any",instance="a:10379"}', values: '0x60' }
      - { series: 'etcd_probe_exporter_total_shards{job="any",instance="a:10379"}', values: '3x14 2x45' }
      - { series: 'etcd_probe_exporter_shard_ordinal{job="any",instance="b:10379"}', values: '1x60' }
      - { series: 'etcd_probe_exporter_total_shards{job="any",instance="b:10379"}', values: '3x10 2x49' }
      - { series: 'etcd_probe_exporter_shard_ordinal{job="any",instance="c:10379"}', values: '2x10 stale' }
      - { series: 'etcd_probe_exporter_total_shards{job="any",instance="c:10379"}', values: '3x10 stale' }
    alert_rule_test:
      - { eval_time: 18m, alertname: EtcdProbeShardMissing }
      - { eval_time: 45m, alertname: EtcdProbeShardMissing }
      - { eval_time: 45m, alertname: EtcdProbeShardsDisagree }
  - name: 'EtcdProbeBucketsMissing does not fire for a shard without clusters'
    interval: 1m
    input_series:
      - { series: 'etcd_probe_exporter_build_info{version="1",revision="r",job="any",instance="a:10379"}', values: '1x30' }
      - { series: 'etcd_probe_exporter_clusters{job="any",instance="a:10379"}', values: '0x30' }
    alert_rule_test:
      - { eval_time: 20m, alertname: EtcdProbeBucketsMissing }
