# Unless runbook_url and dashboard_url are set, alerts link to an exporter that probes the cluster.
rule_files: [../etcd-probe.rules.yml]
group_eval_order: [etcd-probe-identity, etcd-probe-outage, etcd-probe-cluster, etcd-probe-endpoint, etcd-probe-budget-sources, etcd-probe-error-budget, etcd-probe-upkeep]
evaluation_interval: 15s
tests:
  - name: 'Links point to the exporter that probes the alert''s cluster'
    interval: 15s
    input_series:
      - series: 'etcd_probe_cluster_term_spread{etcd_cluster="prod 1",instance="x:10379",job="any"}'
        values: '1x40'
      - series: 'etcd_probe_cluster_incident_open{etcd_cluster="prod 1",instance="x:10379",job="any"}'
        values: '1x40'
      - series: 'etcd_probe_cluster_incident_open{etcd_cluster="other",instance="y:10379",job="any"}'
        values: '1x40'
    alert_rule_test:
      - eval_time: 5m
        alertname: EtcdTermDivergence
        exp_alerts:
          - exp_labels: { severity: warning, etcd_problem: EtcdTermDivergence, etcd_cluster: prod 1 }
            exp_annotations:
              summary: "etcd members are at different raft terms."
              description: 'Cluster prod 1: the members'' raft terms have differed for 2 minutes (currently by 1). Do now: Run etcd-probe-exporter check, then follow "Mitigation" in the runbook EtcdTermDivergence.'
              diagnosis: ""
              runbook_url: "http://x:10379/runbooks/EtcdTermDivergence?cluster=prod+1"
              dashboard_url: "http://x:10379/"
