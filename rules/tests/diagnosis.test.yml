# The diagnosis and the links in the annotations.
rule_files: [../etcd-probe.rules.yml, ../etcd-server.rules.yml]
group_eval_order: [etcd-probe-identity, etcd-probe-outage, etcd-probe-cluster, etcd-probe-endpoint, etcd-probe-budget-sources, etcd-probe-error-budget, etcd-probe-upkeep, etcd-server]
evaluation_interval: 15s
tests:
  - name: 'Alerts on probes and on etcd''s own metrics carry their cluster''s diagnosis'
    interval: 15s
    input_series:
      - { series: 'etcd_probe_cluster_incident_open{etcd_cluster="prod",job="any",instance="a:10379"}', values: '1x64' }
      - { series: 'etcd_probe_cluster_diagnosis_rank{etcd_cluster="prod",diagnosis="m0 is slow.",first_step="Step of a.",job="any",instance="a:10379"}', values: '1x64' }
      - { series: 'etcd_probe_cluster_incident_open{etcd_cluster="other",job="any",instance="b:10379"}', values: '1x64' }
      - { series: 'etcd_probe_cluster_diagnosis_rank{etcd_cluster="other",diagnosis="m1 is down.",first_step="Step of b.",job="any",instance="b:10379"}', values: '1x64' }
      - { series: 'etcd_probe_cluster_term_spread{etcd_cluster="prod",job="any",instance="a:10379"}', values: '1x64' }
      - { series: 'etcd_server_heartbeat_send_failures_total{etcd_cluster="prod",job="etcd",instance="m0:2379"}', values: '0+1x64' }
      - { series: 'etcd_probe_backup_listed{etcd_cluster="prod",pattern="/b/*",job="any",instance="a:10379"}', values: '0x64' }
    alert_rule_test:
      - eval_time: 5m
        alertname: EtcdTermDivergence
        exp_alerts:
          - exp_labels: { severity: warning, etcd_problem: EtcdTermDivergence, etcd_cluster: prod }
            exp_annotations:
              summary: "etcd members are at different raft terms."
              description: 'Cluster prod: the members'' raft terms have differed for 2 minutes (currently by 1). Do now: Run etcd-probe-exporter check, then follow "Mitigation" in the runbook EtcdTermDivergence.'
              diagnosis: "m0 is slow."
              runbook_url: "http://a:10379/runbooks/EtcdTermDivergence?cluster=prod"
              dashboard_url: "http://a:10379/"
      - eval_time: 15m
        alertname: EtcdHeartbeatsLate
        exp_alerts:
          - exp_labels: { severity: warning, etcd_problem: slowness, etcd_cluster: prod, job: etcd, instance: 'm0:2379', node: m0 }
            exp_annotations:
              summary: "etcd leader sent heartbeats late."
              description: 'Member m0:2379 (prod) sent 60 heartbeats late within 15 minutes. Do now: Run etcd-probe-exporter check, then follow "Mitigation" in the runbook EtcdHeartbeatsLate.'
              diagnosis: "m0 is slow."
              runbook_url: "http://a:10379/runbooks/EtcdHeartbeatsLate?cluster=prod"
              dashboard_url: "http://a:10379/"
      - eval_time: 15m
        alertname: EtcdBackupOld
        exp_alerts:
          - exp_labels: { severity: warning, etcd_problem: EtcdBackupOld, etcd_cluster: prod, pattern: '/b/*' }
            exp_annotations:
              summary: "etcd cluster has no recent backup."
              description: 'Cluster prod: the exporter cannot list /b/*. Do now: Check the backup job and its directory, then follow "Mitigation" in the runbook EtcdBackupOld.'
              diagnosis: "m0 is slow."
              runbook_url: "http://a:10379/runbooks/EtcdBackupOld?cluster=prod"
              dashboard_url: "http://a:10379/"
  - name: 'The exporter that was scraped last gives the diagnosis, and the links point to it'
    interval: 15s
    input_series:
      - { series: 'etcd_probe_cluster_incident_open{etcd_cluster="prod",job="any",instance="a:10379"}', values: '1x32' }
      - { series: 'etcd_probe_cluster_diagnosis_rank{etcd_cluster="prod",diagnosis="m0 is slow.",first_step="Step of a.",job="any",instance="a:10379"}', values: '1x19' }
      - { series: 'etcd_probe_cluster_incident_open{etcd_cluster="prod",job="any",instance="b:10379"}', values: '1x32' }
      - { series: 'etcd_probe_cluster_diagnosis_rank{etcd_cluster="prod",diagnosis="m0 has a slow disk.",first_step="Step of b.",job="any",instance="b:10379"}', values: '1x32' }
      - { series: 'etcd_probe_cluster_incident_open{etcd_cluster="prod",job="any",instance="c:10379"}', values: '0x32' }
      - { series: 'etcd_probe_cluster_term_spread{etcd_cluster="prod",job="any",instance="a:10379"}', values: '1x32' }
    alert_rule_test:
      - eval_time: 5m
        alertname: EtcdTermDivergence
        exp_alerts:
          - exp_labels: { severity: warning, etcd_problem: EtcdTermDivergence, etcd_cluster: prod }
            exp_annotations:
              summary: "etcd members are at different raft terms."
              description: 'Cluster prod: the members'' raft terms have differed for 2 minutes (currently by 1). Do now: Run etcd-probe-exporter check, then follow "Mitigation" in the runbook EtcdTermDivergence.'
              diagnosis: "m0 has a slow disk."
              runbook_url: "http://b:10379/runbooks/EtcdTermDivergence?cluster=prod"
              dashboard_url: "http://b:10379/"
  - name: 'The diagnosis of an exporter that is isolated from a member is not used'
    interval: 15s
    input_series:
      - { series: 'etcd_probe_cluster_incident_open{etcd_cluster="prod",job="any",instance="a:10379"}', values: '1x32' }
      - { series: 'etcd_probe_cluster_diagnosis_rank{etcd_cluster="prod",diagnosis="m0 is unreachable.",first_step="Step of a.",job="any",instance="a:10379"}', values: '1x32' }
      - { series: 'etcd_probe_cluster_incident_open{etcd_cluster="prod",job="any",instance="b:10379"}', values: '1x32' }
      - { series: 'etcd_probe_cluster_diagnosis_rank{etcd_cluster="prod",diagnosis="m1 has a slow disk.",first_step="Step of b.",job="any",instance="b:10379"}', values: '1x32' }
      - { series: 'etcd_probe_target_success_timestamp_seconds{etcd_cluster="prod",etcd_endpoint="m0:2379",operation="get",cluster_id="c1",member_id="m0",working="true",job="any",instance="a:10379"}', values: '0+15x3 stale' }
      - { series: 'etcd_probe_target_success_timestamp_seconds{etcd_cluster="prod",etcd_endpoint="m0:2379",operation="get",cluster_id="c1",member_id="m0",working="false",job="any",instance="a:10379"}', values: '_x4 55x28' }
      - { series: 'etcd_probe_target_success_timestamp_seconds{etcd_cluster="prod",etcd_endpoint="m0:2379",operation="get",cluster_id="c1",member_id="m0",working="true",job="any",instance="b:10379"}', values: '0+15x32' }
      - { series: 'etcd_probe_cluster_term_spread{etcd_cluster="prod",job="any",instance="a:10379"}', values: '1x32' }
    alert_rule_test:
      - eval_time: 5m
        alertname: EtcdTermDivergence
        exp_alerts:
          - exp_labels: { severity: warning, etcd_problem: EtcdTermDivergence, etcd_cluster: prod }
            exp_annotations:
              summary: "etcd members are at different raft terms."
              description: 'Cluster prod: the members'' raft terms have differed for 2 minutes (currently by 1). Do now: Run etcd-probe-exporter check, then follow "Mitigation" in the runbook EtcdTermDivergence.'
              diagnosis: "m1 has a slow disk."
              runbook_url: "http://b:10379/runbooks/EtcdTermDivergence?cluster=prod"
              dashboard_url: "http://b:10379/"
  - name: 'The diagnosis of a misconfigured exporter is used only if the cluster has no other'
    interval: 15s
    input_series:
      - { series: 'etcd_probe_cluster_diagnosis_rank{etcd_cluster="prod",diagnosis="No quorum.",job="any",instance="a:10379"}', values: '1x3' }
      - { series: 'etcd_probe_cluster_exporter_misconfigured{etcd_cluster="prod",job="any",instance="a:10379"}', values: '0x8' }
      - { series: 'etcd_probe_cluster_diagnosis_rank{etcd_cluster="prod",diagnosis="Denied.",job="any",instance="b:10379"}', values: '1x8' }
      - { series: 'etcd_probe_cluster_exporter_misconfigured{etcd_cluster="prod",job="any",instance="b:10379"}', values: '1x8' }
      - { series: 'etcd_probe_cluster_diagnosis_rank{etcd_cluster="alone",diagnosis="Denied.",job="any",instance="b:10379"}', values: '1x8' }
      - { series: 'etcd_probe_cluster_exporter_misconfigured{etcd_cluster="alone",job="any",instance="b:10379"}', values: '1x8' }
    promql_expr_test:
      - expr: 'group by (etcd_cluster, diagnosis) (etcd:diagnosis:timestamp)'
        eval_time: 2m
        exp_samples:
          - { labels: '{etcd_cluster="prod",diagnosis="No quorum."}', value: 1 }
          - { labels: '{etcd_cluster="alone",diagnosis="Denied."}', value: 1 }
  - name: 'The diagnosis of a sidecar whose own member is down is used'
    interval: 15s
    input_series:
      - { series: 'etcd_probe_cluster_incident_open{etcd_cluster="prod",job="any",instance="a:10379"}', values: '1x32' }
      - { series: 'etcd_probe_cluster_diagnosis_rank{etcd_cluster="prod",diagnosis="m0 is down.",first_step="Step of a.",job="any",instance="a:10379"}', values: '1x32' }
      - { series: 'etcd_probe_target_success_timestamp_seconds{etcd_cluster="prod",operation="get",cluster_id="c1",working="true",job="any",instance="a:10379"}', values: '0+15x3 stale' }
      - { series: 'etcd_probe_target_success_timestamp_seconds{etcd_cluster="prod",operation="get",cluster_id="c1",working="false",job="any",instance="a:10379"}', values: '_x4 55x28' }
      - { series: 'etcd_probe_target_success_timestamp_seconds{etcd_cluster="prod",operation="get",cluster_id="c1",working="true",job="any",instance="b:10379"}', values: '0+15x32' }
      - { series: 'etcd_probe_cluster_incident_open{etcd_cluster="prod",job="any",instance="b:10379"}', values: '0x32' }
      - { series: 'etcd_probe_cluster_term_spread{etcd_cluster="prod",job="any",instance="a:10379"}', values: '1x32' }
    alert_rule_test:
      - eval_time: 5m
        alertname: EtcdTermDivergence
        exp_alerts:
          - exp_labels: { severity: warning, etcd_problem: EtcdTermDivergence, etcd_cluster: prod }
            exp_annotations:
              summary: "etcd members are at different raft terms."
              description: 'Cluster prod: the members'' raft terms have differed for 2 minutes (currently by 1). Do now: Run etcd-probe-exporter check, then follow "Mitigation" in the runbook EtcdTermDivergence.'
              diagnosis: "m0 is down."
              runbook_url: "http://a:10379/runbooks/EtcdTermDivergence?cluster=prod"
              dashboard_url: "http://a:10379/"
  - name: 'An alert has only the current diagnosis, although earlier ones have no staleness markers'
    interval: 15s
    input_series:
      - { series: 'up{job="any",instance="a:10379"}', values: '1x32' }
      - { series: 'etcd_probe_cluster_incident_open{etcd_cluster="prod",job="any",instance="a:10379"}', values: '1x32' }
      - { series: 'etcd_probe_cluster_diagnosis_rank{etcd_cluster="prod",diagnosis="m0 hangs.",first_step="Stop m0, now.",job="any",instance="a:10379"}', values: '_x8 1' }
      - { series: 'etcd_probe_cluster_diagnosis_rank{etcd_cluster="prod",diagnosis="m0 is frozen.",first_step="Restart m0, now.",job="any",instance="a:10379"}', values: '_x9 1' }
      - { series: 'etcd_probe_cluster_diagnosis_rank{etcd_cluster="prod",diagnosis="No quorum.",first_step="Read, then start.",job="any",instance="a:10379"}', values: '_x10 1x3' }
      - { series: 'etcd_probe_cluster_term_spread{etcd_cluster="prod",job="any",instance="a:10379"}', values: '1x32' }
    alert_rule_test:
      - eval_time: 3m
        alertname: EtcdTermDivergence
        exp_alerts:
          - exp_labels: { severity: warning, etcd_problem: EtcdTermDivergence, etcd_cluster: prod }
            exp_annotations:
              summary: "etcd members are at different raft terms."
              description: 'Cluster prod: the members'' raft terms have differed for 2 minutes (currently by 1). Do now: Run etcd-probe-exporter check, then follow "Mitigation" in the runbook EtcdTermDivergence.'
              diagnosis: "No quorum."
              runbook_url: "http://a:10379/runbooks/EtcdTermDivergence?cluster=prod"
              dashboard_url: "http://a:10379/"
      - eval_time: 4m
        alertname: EtcdTermDivergence
        exp_alerts:
          - exp_labels: { severity: warning, etcd_problem: EtcdTermDivergence, etcd_cluster: prod }
            exp_annotations:
              summary: "etcd members are at different raft terms."
              description: 'Cluster prod: the members'' raft terms have differed for 2 minutes (currently by 1). Do now: Run etcd-probe-exporter check, then follow "Mitigation" in the runbook EtcdTermDivergence.'
              diagnosis: ""
              runbook_url: "http://a:10379/runbooks/EtcdTermDivergence?cluster=prod"
              dashboard_url: "http://a:10379/"
  - name: 'An alert without a cluster label links to any exporter, but takes no diagnosis'
    interval: 15s
    input_series:
      - { series: 'etcd_probe_cluster_incident_open{etcd_cluster="prod",job="any",instance="a:10379"}', values: '1x64' }
      - { series: 'etcd_probe_cluster_diagnosis_rank{etcd_cluster="prod",diagnosis="m0 is slow.",first_step="Step of a.",job="any",instance="a:10379"}', values: '1x64' }
      - { series: 'etcd_server_heartbeat_send_failures_total{job="etcd",instance="m0:2379"}', values: '0+1x64' }
    alert_rule_test:
      - eval_time: 15m
        alertname: EtcdHeartbeatsLate
        exp_alerts:
          - exp_labels: { severity: warning, etcd_problem: slowness, job: etcd, instance: 'm0:2379', node: m0 }
            exp_annotations:
              summary: "etcd leader sent heartbeats late."
              description: 'Member m0:2379 (etcd) sent 60 heartbeats late within 15 minutes. Do now: Run etcd-probe-exporter check, then follow "Mitigation" in the runbook EtcdHeartbeatsLate.'
              diagnosis: ""
              runbook_url: "http://a:10379/runbooks/EtcdHeartbeatsLate?cluster="
              dashboard_url: "http://a:10379/"
