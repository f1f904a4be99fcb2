# Certificate alerts. Test time starts at 0, so a certificate's expiry timestamp equals its remaining lifetime at the start.
rule_files: [../etcd-probe.rules.yml]
group_eval_order: [etcd-probe-identity, etcd-probe-outage, etcd-probe-cluster, etcd-probe-endpoint, etcd-probe-budget-sources, etcd-probe-error-budget, etcd-probe-upkeep]
evaluation_interval: 1m
tests:
  - name: 'Long-lived certificates warn 30 days and page one day before expiry; an expiring CA alerts until it is renewed'
    interval: 1m
    input_series:
      - series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="a:2379",source="configured",instance="x:10379",job="any"}'
        values: '1x800'
      - series: 'etcd_probe_endpoint_member_info{etcd_cluster="prod",etcd_endpoint="a:2379",member_id="a1",member_name="m-a",instance="x:10379",job="any"}'
        values: '1x800'
      - series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="b:2379",source="configured",instance="x:10379",job="any"}'
        values: '1x800'
      - series: 'etcd_probe_endpoint_member_info{etcd_cluster="prod",etcd_endpoint="b:2379",member_id="b1",member_name="m-b",instance="x:10379",job="any"}'
        values: '1x800'
      - series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="c:2379",source="configured",instance="x:10379",job="any"}'
        values: '1x800'
      - series: 'etcd_probe_endpoint_member_info{etcd_cluster="prod",etcd_endpoint="c:2379",member_id="c1",member_name="m-c",instance="x:10379",job="any"}'
        values: '1x800'
      - series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="d:2379",source="configured",instance="x:10379",job="any"}'
        values: '1x800'
      - series: 'etcd_probe_endpoint_member_info{etcd_cluster="prod",etcd_endpoint="d:2379",member_id="d1",member_name="m-d",instance="x:10379",job="any"}'
        values: '1x800'
      - series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="e:2379",source="configured",instance="x:10379",job="any"}'
        values: '1x800'
      - series: 'etcd_probe_endpoint_member_info{etcd_cluster="prod",etcd_endpoint="e:2379",member_id="e1",member_name="m-e",instance="x:10379",job="any"}'
        values: '1x800'
      # a: 10 of 90 days left. b: 31 of 365 days. c: its CA has 20 days. d: 25 hours of 365 days. e: peer certificate, 5 of 365 days.
      - series: 'etcd_probe_tls_peer_certificate_not_after_timestamp_seconds{etcd_cluster="prod",etcd_endpoint="a:2379",side="client",instance="x:10379",job="any"}'
        values: '864000x800'
      - series: 'etcd_probe_tls_peer_certificate_not_before_timestamp_seconds{etcd_cluster="prod",etcd_endpoint="a:2379",side="client",instance="x:10379",job="any"}'
        values: '-6912000x800'
      - series: 'etcd_probe_tls_peer_chain_not_after_timestamp_seconds{etcd_cluster="prod",etcd_endpoint="a:2379",side="client",instance="x:10379",job="any"}'
        values: '864000x800'
      - series: 'etcd_probe_tls_peer_certificate_not_after_timestamp_seconds{etcd_cluster="prod",etcd_endpoint="b:2379",side="client",instance="x:10379",job="any"}'
        values: '2678400x800'
      - series: 'etcd_probe_tls_peer_certificate_not_before_timestamp_seconds{etcd_cluster="prod",etcd_endpoint="b:2379",side="client",instance="x:10379",job="any"}'
        values: '-28857600x800'
      - series: 'etcd_probe_tls_peer_chain_not_after_timestamp_seconds{etcd_cluster="prod",etcd_endpoint="b:2379",side="client",instance="x:10379",job="any"}'
        values: '2678400x800'
      - series: 'etcd_probe_tls_peer_certificate_not_after_timestamp_seconds{etcd_cluster="prod",etcd_endpoint="c:2379",side="client",instance="x:10379",job="any"}'
        values: '25920000x800'
      - series: 'etcd_probe_tls_peer_certificate_not_before_timestamp_seconds{etcd_cluster="prod",etcd_endpoint="c:2379",side="client",instance="x:10379",job="any"}'
        values: '-5616000x800'
      - series: 'etcd_probe_tls_peer_chain_not_after_timestamp_seconds{etcd_cluster="prod",etcd_endpoint="c:2379",side="client",instance="x:10379",job="any"}'
        values: '1728000x800'
      - series: 'etcd_probe_tls_peer_certificate_not_after_timestamp_seconds{etcd_cluster="prod",etcd_endpoint="d:2379",side="client",instance="x:10379",job="any"}'
        values: '90000x800'
      - series: 'etcd_probe_tls_peer_certificate_not_before_timestamp_seconds{etcd_cluster="prod",etcd_endpoint="d:2379",side="client",instance="x:10379",job="any"}'
        values: '-31446000x800'
      - series: 'etcd_probe_tls_peer_chain_not_after_timestamp_seconds{etcd_cluster="prod",etcd_endpoint="d:2379",side="client",instance="x:10379",job="any"}'
        values: '90000x800'
      - series: 'etcd_probe_tls_peer_certificate_not_after_timestamp_seconds{etcd_cluster="prod",etcd_endpoint="e:2379",side="peer",instance="x:10379",job="any"}'
        values: '432000x800'
      - series: 'etcd_probe_tls_peer_certificate_not_before_timestamp_seconds{etcd_cluster="prod",etcd_endpoint="e:2379",side="peer",instance="x:10379",job="any"}'
        values: '-31104000x800'
      - series: 'etcd_probe_tls_peer_chain_not_after_timestamp_seconds{etcd_cluster="prod",etcd_endpoint="e:2379",side="peer",instance="x:10379",job="any"}'
        values: '432000x800'
      - series: 'etcd_probe_exporter_client_certificate_not_after_timestamp_seconds{etcd_cluster="prod",instance="x:10379",job="any"}'
        values: '432000x90 31968000x700'
      - series: 'etcd_probe_exporter_client_certificate_not_before_timestamp_seconds{etcd_cluster="prod",instance="x:10379",job="any"}'
        values: '-31104000x90 0x700'
    alert_rule_test:
      - eval_time: 59m
        alertname: EtcdCertificateExpiring
      - eval_time: 1h1m
        alertname: EtcdCertificateExpiring
        exp_alerts:
          - exp_labels: { severity: warning, etcd_problem: EtcdCertificateExpiring, etcd_cluster: prod, etcd_endpoint: 'a:2379', etcd_member: m-a, node: a, side: client }
            exp_annotations:
              summary: "etcd or exporter TLS certificate expires soon."
              description: 'Cluster prod: the certificate or a CA on the client port of m-a expires in 9d 22h 59m 0s. Do now: Renew it, as in "Mitigation" in the runbook EtcdCertificateExpiring.'
              diagnosis: ""
              runbook_url: "etcd-probe-exporter runbook EtcdCertificateExpiring"
              dashboard_url: ""
          - exp_labels: { severity: warning, etcd_problem: EtcdCertificateExpiring, etcd_cluster: prod, etcd_endpoint: 'c:2379', etcd_member: m-c, node: c, side: client }
            exp_annotations:
              summary: "etcd or exporter TLS certificate expires soon."
              description: 'Cluster prod: the certificate or a CA on the client port of m-c expires in 19d 22h 59m 0s. Do now: Renew it, as in "Mitigation" in the runbook EtcdCertificateExpiring.'
              diagnosis: ""
              runbook_url: "etcd-probe-exporter runbook EtcdCertificateExpiring"
              dashboard_url: ""
          - exp_labels: { severity: warning, etcd_problem: EtcdCertificateExpiring, etcd_cluster: prod, etcd_endpoint: 'd:2379', etcd_member: m-d, node: d, side: client }
            exp_annotations:
              summary: "etcd or exporter TLS certificate expires soon."
              description: 'Cluster prod: the certificate or a CA on the client port of m-d expires in 23h 59m 0s. Do now: Renew it, as in "Mitigation" in the runbook EtcdCertificateExpiring.'
              diagnosis: ""
              runbook_url: "etcd-probe-exporter runbook EtcdCertificateExpiring"
              dashboard_url: ""
          - exp_labels: { severity: warning, etcd_problem: EtcdCertificateExpiring, etcd_cluster: prod, etcd_endpoint: 'e:2379', etcd_member: m-e, node: e, side: peer }
            exp_annotations:
              summary: "etcd or exporter TLS certificate expires soon."
              description: 'Cluster prod: the certificate or a CA on the peer port of m-e expires in 4d 22h 59m 0s. Do now: Renew it, as in "Mitigation" in the runbook EtcdCertificateExpiring.'
              diagnosis: ""
              runbook_url: "etcd-probe-exporter runbook EtcdCertificateExpiring"
              dashboard_url: ""
          - exp_labels: { severity: warning, etcd_problem: EtcdCertificateExpiring, etcd_cluster: prod }
            exp_annotations:
              summary: "etcd or exporter TLS certificate expires soon."
              description: 'Cluster prod: the exporter''s client certificate expires in 4d 22h 59m 0s. Do now: Renew it, as in "Mitigation" in the runbook EtcdCertificateExpiring.'
              diagnosis: ""
              runbook_url: "etcd-probe-exporter runbook EtcdCertificateExpiring"
              dashboard_url: ""
      - eval_time: 2h
        alertname: EtcdCertificateExpiring
        exp_alerts:
          - exp_labels: { severity: warning, etcd_problem: EtcdCertificateExpiring, etcd_cluster: prod, etcd_endpoint: 'a:2379', etcd_member: m-a, node: a, side: client }
            exp_annotations:
              summary: "etcd or exporter TLS certificate expires soon."
              description: 'Cluster prod: the certificate or a CA on the client port of m-a expires in 9d 22h 0m 0s. Do now: Renew it, as in "Mitigation" in the runbook EtcdCertificateExpiring.'
              diagnosis: ""
              runbook_url: "etcd-probe-exporter runbook EtcdCertificateExpiring"
              dashboard_url: ""
          - exp_labels: { severity: warning, etcd_problem: EtcdCertificateExpiring, etcd_cluster: prod, etcd_endpoint: 'c:2379', etcd_member: m-c, node: c, side: client }
            exp_annotations:
              summary: "etcd or exporter TLS certificate expires soon."
              description: 'Cluster prod: the certificate or a CA on the client port of m-c expires in 19d 22h 0m 0s. Do now: Renew it, as in "Mitigation" in the runbook EtcdCertificateExpiring.'
              diagnosis: ""
              runbook_url: "etcd-probe-exporter runbook EtcdCertificateExpiring"
              dashboard_url: ""
          - exp_labels: { severity: warning, etcd_problem: EtcdCertificateExpiring, etcd_cluster: prod, etcd_endpoint: 'd:2379', etcd_member: m-d, node: d, side: client }
            exp_annotations:
              summary: "etcd or exporter TLS certificate expires soon."
              description: 'Cluster prod: the certificate or a CA on the client port of m-d expires in 23h 0m 0s. Do now: Renew it, as in "Mitigation" in the runbook EtcdCertificateExpiring.'
              diagnosis: ""
              runbook_url: "etcd-probe-exporter runbook EtcdCertificateExpiring"
              dashboard_url: ""
          - exp_labels: { severity: warning, etcd_problem: EtcdCertificateExpiring, etcd_cluster: prod, etcd_endpoint: 'e:2379', etcd_member: m-e, node: e, side: peer }
            exp_annotations:
              summary: "etcd or exporter TLS certificate expires soon."
              description: 'Cluster prod: the certificate or a CA on the peer port of m-e expires in 4d 22h 0m 0s. Do now: Renew it, as in "Mitigation" in the runbook EtcdCertificateExpiring.'
              diagnosis: ""
              runbook_url: "etcd-probe-exporter runbook EtcdCertificateExpiring"
              dashboard_url: ""
          - exp_labels: { severity: critical, etcd_problem: certificate, etcd_cluster: prod, etcd_endpoint: 'd:2379', etcd_member: m-d, node: d, side: client }
            exp_annotations:
              summary: "etcd or exporter TLS certificate is about to expire."
              description: 'Cluster prod: the certificate or a CA on the client port of m-d expires in 23h 0m 0s. Do now: Renew it, as in "Mitigation" in the runbook EtcdCertificateExpiring.'
              diagnosis: ""
              runbook_url: "etcd-probe-exporter runbook EtcdCertificateExpiring"
              dashboard_url: ""
  - name: 'Short-lived certificates do not warn permanently, and page when renewal is long overdue'
    interval: 1m
    input_series:
      - series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="a:2379",source="configured",instance="x:10379",job="any"}'
        values: '1x800'
      - series: 'etcd_probe_endpoint_member_info{etcd_cluster="prod",etcd_endpoint="a:2379",member_id="a1",member_name="m-a",instance="x:10379",job="any"}'
        values: '1x800'
      - series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="b:2379",source="configured",instance="x:10379",job="any"}'
        values: '1x800'
      - series: 'etcd_probe_endpoint_member_info{etcd_cluster="prod",etcd_endpoint="b:2379",member_id="b1",member_name="m-b",instance="x:10379",job="any"}'
        values: '1x800'
      # a is valid for one day and has twelve hours left. b is the same kind of certificate, but renewed.
      - series: 'etcd_probe_tls_peer_certificate_not_after_timestamp_seconds{etcd_cluster="prod",etcd_endpoint="a:2379",side="client",instance="x:10379",job="any"}'
        values: '43200x800'
      - series: 'etcd_probe_tls_peer_certificate_not_before_timestamp_seconds{etcd_cluster="prod",etcd_endpoint="a:2379",side="client",instance="x:10379",job="any"}'
        values: '-43200x800'
      - series: 'etcd_probe_tls_peer_chain_not_after_timestamp_seconds{etcd_cluster="prod",etcd_endpoint="a:2379",side="client",instance="x:10379",job="any"}'
        values: '43200x800'
      - series: 'etcd_probe_tls_peer_certificate_not_after_timestamp_seconds{etcd_cluster="prod",etcd_endpoint="b:2379",side="client",instance="x:10379",job="any"}'
        values: '86400x800'
      - series: 'etcd_probe_tls_peer_certificate_not_before_timestamp_seconds{etcd_cluster="prod",etcd_endpoint="b:2379",side="client",instance="x:10379",job="any"}'
        values: '0x800'
      - series: 'etcd_probe_tls_peer_chain_not_after_timestamp_seconds{etcd_cluster="prod",etcd_endpoint="b:2379",side="client",instance="x:10379",job="any"}'
        values: '86400x800'
    alert_rule_test:
      - eval_time: 3h
        alertname: EtcdCertificateExpiring
      - eval_time: 6h
        alertname: EtcdCertificateExpiring
        exp_alerts:
          - exp_labels: { severity: warning, etcd_problem: EtcdCertificateExpiring, etcd_cluster: prod, etcd_endpoint: 'a:2379', etcd_member: m-a, node: a, side: client }
            exp_annotations:
              summary: "etcd or exporter TLS certificate expires soon."
              description: 'Cluster prod: the certificate or a CA on the client port of m-a expires in 6h 0m 0s. Do now: Renew it, as in "Mitigation" in the runbook EtcdCertificateExpiring.'
              diagnosis: ""
              runbook_url: "etcd-probe-exporter runbook EtcdCertificateExpiring"
              dashboard_url: ""
      - eval_time: 10h
        alertname: EtcdCertificateExpiring
        exp_alerts:
          - exp_labels: { severity: warning, etcd_problem: EtcdCertificateExpiring, etcd_cluster: prod, etcd_endpoint: 'a:2379', etcd_member: m-a, node: a, side: client }
            exp_annotations:
              summary: "etcd or exporter TLS certificate expires soon."
              description: 'Cluster prod: the certificate or a CA on the client port of m-a expires in 2h 0m 0s. Do now: Renew it, as in "Mitigation" in the runbook EtcdCertificateExpiring.'
              diagnosis: ""
              runbook_url: "etcd-probe-exporter runbook EtcdCertificateExpiring"
              dashboard_url: ""
          - exp_labels: { severity: critical, etcd_problem: certificate, etcd_cluster: prod, etcd_endpoint: 'a:2379', etcd_member: m-a, node: a, side: client }
            exp_annotations:
              summary: "etcd or exporter TLS certificate is about to expire."
              description: 'Cluster prod: the certificate or a CA on the client port of m-a expires in 2h 0m 0s. Do now: Renew it, as in "Mitigation" in the runbook EtcdCertificateExpiring.'
              diagnosis: ""
              runbook_url: "etcd-probe-exporter runbook EtcdCertificateExpiring"
              dashboard_url: ""
