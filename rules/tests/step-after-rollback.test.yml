# The exporter restarts together with the cluster, so only the stored revisions show a rollback.
rule_files: [../etcd-probe.rules.yml]
group_eval_order: [etcd-probe-identity, etcd-probe-outage, etcd-probe-cluster, etcd-probe-endpoint, etcd-probe-budget-sources, etcd-probe-error-budget, etcd-probe-upkeep]
evaluation_interval: 15s
tests:
  - name: 'The step that starts a member is held back after a rollback'
    interval: 15s
    input_series:
      - { series: 'etcd_probe_cluster_incident_open{etcd_cluster="prod",job="any",instance="a:10379"}', values: '1x28' }
      - { series: 'etcd_probe_cluster_revision{etcd_cluster="prod",job="any",instance="a:10379",cluster_id="c1"}', values: '300+1x3 1+1x24' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",job="any",instance="a:10379",etcd_endpoint="m2:2379"}', values: '1x28' }
      - { series: 'etcd_probe_endpoint_state{etcd_cluster="prod",job="any",instance="a:10379",etcd_endpoint="m2:2379",state="unreachable"}', values: '_x4 1x24' }
      - { series: 'etcd_probe_cluster_diagnosis_rank{etcd_cluster="prod",job="any",instance="a:10379",diagnosis="m2 is down.",first_step="Start member m2."}', values: '_x4 3x24' }
      - { series: 'etcd_probe_cluster_diagnosis_explains{etcd_cluster="prod",job="any",instance="a:10379",diagnosis="m2 is down.",alert="EtcdEndpointDown",subject="m2:2379"}', values: '_x4 1x24' }
      - { series: 'etcd_probe_cluster_diagnosis_unsafe_after_rollback{etcd_cluster="prod",job="any",instance="a:10379"}', values: '0x3 1x24' }
    alert_rule_test:
      - eval_time: 7m
        alertname: EtcdEndpointDown
        exp_alerts:
          - exp_labels: { severity: warning, etcd_problem: member, etcd_cluster: prod, etcd_endpoint: 'm2:2379', node: m2 }
            exp_annotations:
              summary: "etcd endpoint is unavailable."
              description: "m2:2379 on node m2 (prod) has been unavailable or flapping for 5 minutes. Do now: Do not start or change any member until you have followed the runbook EtcdDataRolledBack. The cluster went back to an earlier revision. A member that is down may hold the only copy of the old data. Run etcd-probe-exporter check to find other problems."
              diagnosis: ""
              first_step: "Do not start or change any member until you have followed the runbook EtcdDataRolledBack. The cluster went back to an earlier revision. A member that is down may hold the only copy of the old data. Run etcd-probe-exporter check to find other problems."
              runbook_url: "http://a:10379/runbooks/EtcdEndpointDown?cluster=prod"
              dashboard_url: "http://a:10379/"
  - name: 'The same step is given if the revision continued'
    interval: 15s
    input_series:
      - { series: 'etcd_probe_cluster_incident_open{etcd_cluster="prod",job="any",instance="a:10379"}', values: '1x28' }
      - { series: 'etcd_probe_cluster_revision{etcd_cluster="prod",job="any",instance="a:10379",cluster_id="c1"}', values: '300+1x28' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",job="any",instance="a:10379",etcd_endpoint="m2:2379"}', values: '1x28' }
      - { series: 'etcd_probe_endpoint_state{etcd_cluster="prod",job="any",instance="a:10379",etcd_endpoint="m2:2379",state="unreachable"}', values: '_x4 1x24' }
      - { series: 'etcd_probe_cluster_diagnosis_rank{etcd_cluster="prod",job="any",instance="a:10379",diagnosis="m2 is down.",first_step="Start member m2."}', values: '_x4 3x24' }
      - { series: 'etcd_probe_cluster_diagnosis_explains{etcd_cluster="prod",job="any",instance="a:10379",diagnosis="m2 is down.",alert="EtcdEndpointDown",subject="m2:2379"}', values: '_x4 1x24' }
      - { series: 'etcd_probe_cluster_diagnosis_unsafe_after_rollback{etcd_cluster="prod",job="any",instance="a:10379"}', values: '0x3 1x24' }
    alert_rule_test:
      - eval_time: 7m
        alertname: EtcdEndpointDown
        exp_alerts:
          - exp_labels: { severity: warning, etcd_problem: member, etcd_cluster: prod, etcd_endpoint: 'm2:2379', node: m2 }
            exp_annotations:
              summary: "etcd endpoint is unavailable."
              description: "m2:2379 on node m2 (prod) has been unavailable or flapping for 5 minutes. Do now: Start member m2."
              diagnosis: "m2 is down."
              first_step: "Start member m2."
              runbook_url: "http://a:10379/runbooks/EtcdEndpointDown?cluster=prod"
              dashboard_url: "http://a:10379/"
  - name: 'A diagnosed step that starts no member is given after a rollback'
    interval: 15s
    input_series:
      - { series: 'etcd_probe_cluster_incident_open{etcd_cluster="prod",job="any",instance="a:10379"}', values: '1x28' }
      - { series: 'etcd_probe_cluster_revision{etcd_cluster="prod",job="any",instance="a:10379",cluster_id="c1"}', values: '300+1x3 1+1x24' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",job="any",instance="a:10379",etcd_endpoint="m2:2379"}', values: '1x28' }
      - { series: 'etcd_probe_endpoint_state{etcd_cluster="prod",job="any",instance="a:10379",etcd_endpoint="m2:2379",state="unreachable"}', values: '_x4 1x24' }
      - { series: 'etcd_probe_cluster_diagnosis_rank{etcd_cluster="prod",job="any",instance="a:10379",diagnosis="m2 is down.",first_step="Repair the DNS server."}', values: '_x4 3x24' }
      - { series: 'etcd_probe_cluster_diagnosis_explains{etcd_cluster="prod",job="any",instance="a:10379",diagnosis="m2 is down.",alert="EtcdEndpointDown",subject="m2:2379"}', values: '_x4 1x24' }
      - { series: 'etcd_probe_cluster_diagnosis_unsafe_after_rollback{etcd_cluster="prod",job="any",instance="a:10379"}', values: '0x3 0x24' }
    alert_rule_test:
      - eval_time: 7m
        alertname: EtcdEndpointDown
        exp_alerts:
          - exp_labels: { severity: warning, etcd_problem: member, etcd_cluster: prod, etcd_endpoint: 'm2:2379', node: m2 }
            exp_annotations:
              summary: "etcd endpoint is unavailable."
              description: "m2:2379 on node m2 (prod) has been unavailable or flapping for 5 minutes. Do now: Repair the DNS server."
              diagnosis: "m2 is down."
              first_step: "Repair the DNS server."
              runbook_url: "http://a:10379/runbooks/EtcdEndpointDown?cluster=prod"
              dashboard_url: "http://a:10379/"
