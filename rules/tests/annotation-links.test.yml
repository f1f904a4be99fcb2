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
              description: "Cluster prod 1: the members' raft terms have differed for 2 minutes (currently by 1). Do now: Run etcd-probe-exporter check."
              diagnosis: ""
              first_step: ""
              runbook_url: "http://x:10379/runbooks/EtcdTermDivergence?cluster=prod+1"
              dashboard_url: "http://x:10379/"
  - name: 'Without an exporter, the dashboard link encodes the cluster name'
    interval: 15s
    input_series:
      - series: 'etcd_probe_cluster_term_spread{etcd_cluster="prod (eu+1)",instance="x:10379",job="any"}'
        values: '1x40'
    alert_rule_test:
      - eval_time: 2m
        alertname: EtcdTermDivergence
        exp_alerts:
          - exp_labels: { severity: warning, etcd_problem: EtcdTermDivergence, etcd_cluster: prod (eu+1) }
            exp_annotations:
              summary: "etcd members are at different raft terms."
              description: "Cluster prod (eu+1): the members' raft terms have differed for 2 minutes (currently by 1). Do now: Run etcd-probe-exporter check."
              diagnosis: ""
              first_step: ""
              runbook_url: "etcd-probe-exporter runbook EtcdTermDivergence"
              dashboard_url: "/d/etcd-probe-cluster?var-etcd_cluster=prod+%28eu%2B1%29"
