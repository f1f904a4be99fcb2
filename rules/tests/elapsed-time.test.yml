# Descriptions of alerts whose value is the time that is left, after that time has run out.
rule_files: [../etcd-probe.rules.yml, ../etcd-server.rules.yml]
group_eval_order: [etcd-probe-identity, etcd-probe-outage, etcd-probe-cluster, etcd-probe-endpoint, etcd-probe-budget-sources, etcd-probe-error-budget, etcd-probe-upkeep, etcd-server]
evaluation_interval: 1m
tests:
  - name: 'An expired certificate is described without a negative duration'
    interval: 1m
    input_series:
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="a:2379",job="any",instance="x:10379"}', values: '1x12' }
      - { series: 'etcd_probe_exporter_client_certificate_not_after_timestamp_seconds{etcd_cluster="prod",job="any",instance="x:10379"}', values: '120x12' }
    alert_rule_test:
      - eval_time: 10m
        alertname: EtcdCertificateExpiring
        exp_alerts:
          - exp_labels: { severity: critical, etcd_problem: certificate, etcd_cluster: prod }
            exp_annotations:
              summary: "etcd or exporter TLS certificate is about to expire."
              description: 'Cluster prod: the exporter''s client certificate has expired. Do now: Renew it, as in "Mitigation" in the runbook EtcdCertificateExpiring.'
              diagnosis: ""
              runbook_url: "etcd-probe-exporter runbook EtcdCertificateExpiring"
              dashboard_url: ""
  - name: 'A database that has outgrown its quota is described without a negative duration'
    interval: 1m
    input_series:
      - { series: 'etcd_server_quota_backend_bytes{job="etcd",instance="a:2379"}', values: '1000x22' }
      - { series: 'etcd_mvcc_db_total_size_in_bytes{job="etcd",instance="a:2379"}', values: '900+10x22' }
    alert_rule_test:
      - eval_time: 20m
        alertname: EtcdDatabaseFillingUp
        exp_alerts:
          - exp_labels: { severity: warning, etcd_problem: EtcdDatabaseFillingUp, job: etcd, instance: 'a:2379', node: a }
            exp_annotations:
              summary: "etcd database is projected to reach its quota within hours."
              description: 'Member a:2379 (etcd): the database has reached its quota. Do now: Find what fills the database, then follow "Mitigation" in the runbook EtcdDatabaseFillingUp.'
              diagnosis: ""
              runbook_url: "etcd-probe-exporter runbook EtcdDatabaseFillingUp"
              dashboard_url: ""
          - exp_labels: { severity: critical, etcd_problem: resources, job: etcd, instance: 'a:2379', node: a }
            exp_annotations:
              summary: "etcd database is at or near its quota."
              description: 'Member a:2379 (etcd): the database is at 110% of its quota. Do now: Find what fills the database, then follow "Mitigation" in the runbook EtcdDatabaseFillingUp.'
              diagnosis: ""
              runbook_url: "etcd-probe-exporter runbook EtcdDatabaseFillingUp"
              dashboard_url: ""
