# One exporter per node, with the node target label that the Helm chart and the kustomizations add.
rule_files: [../etcd-probe.rules.yml]
group_eval_order: [etcd-probe-identity, etcd-probe-outage, etcd-probe-cluster, etcd-probe-endpoint, etcd-probe-budget-sources, etcd-probe-error-budget, etcd-probe-upkeep]
evaluation_interval: 15s
tests:
  - name: 'An alert names the Node and links to an exporter'
    interval: 15s
    input_series:
      - series: 'etcd_probe_cluster_diagnosis_rank{etcd_cluster="prod",diagnosis="m1 is stalled.",first_step="Check it.",instance="10.0.0.1:10379",node="cp-1",job="any"}'
        values: '2x80'
      - series: 'etcd_probe_cluster_incident_open{etcd_cluster="prod",instance="10.0.0.1:10379",node="cp-1",job="any"}'
        values: '0x80'
      - series: 'etcd_probe_cluster_incident_open{etcd_cluster="prod",instance="10.0.0.2:10379",node="cp-2",job="any"}'
        values: '1x80'
      - series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="10.0.0.2:2379",instance="10.0.0.1:10379",node="cp-1",job="any"}'
        values: '1x80'
      - series: 'etcd_probe_endpoint_write_stall_seconds{etcd_cluster="prod",etcd_endpoint="10.0.0.2:2379",kind="other",instance="10.0.0.1:10379",node="cp-1",job="any"}'
        values: '0x4 1x76'
    alert_rule_test:
      - eval_time: 5m
        alertname: EtcdEndpointWriteStalled
        exp_alerts:
          - exp_labels: { severity: critical, etcd_problem: member, etcd_cluster: prod, etcd_endpoint: '10.0.0.2:2379', node: cp-2 }
            exp_annotations:
              summary: "Writes through an etcd endpoint are stalled."
              description: '10.0.0.2:2379 on node cp-2 (prod) is reachable, but writes through it stall. Do now: Check the disk and the peer network of its node, then follow "Diagnosis" in the runbook EtcdEndpointWriteStalled.'
              diagnosis: "m1 is stalled."
              runbook_url: "http://10.0.0.1:10379/runbooks/EtcdEndpointWriteStalled?cluster=prod"
              dashboard_url: "http://10.0.0.1:10379/"
  - name: 'An alert names the Node after the exporter on that node has disappeared'
    interval: 15s
    input_series:
      - series: 'etcd_probe_cluster_incident_open{etcd_cluster="prod",instance="10.0.0.1:10379",node="cp-1",job="any"}'
        values: '0x80'
      - series: 'etcd_probe_cluster_incident_open{etcd_cluster="prod",instance="10.0.0.2:10379",node="cp-2",job="any"}'
        values: '1x3 stale'
      - series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="10.0.0.2:2379",instance="10.0.0.1:10379",node="cp-1",job="any"}'
        values: '1x80'
      - series: 'etcd_probe_endpoint_write_stall_seconds{etcd_cluster="prod",etcd_endpoint="10.0.0.2:2379",kind="other",instance="10.0.0.1:10379",node="cp-1",job="any"}'
        values: '0x4 1x76'
    alert_rule_test:
      - eval_time: 5m
        alertname: EtcdEndpointWriteStalled
        exp_alerts:
          - exp_labels: { severity: critical, etcd_problem: member, etcd_cluster: prod, etcd_endpoint: '10.0.0.2:2379', node: cp-2 }
            exp_annotations:
              summary: "Writes through an etcd endpoint are stalled."
              description: '10.0.0.2:2379 on node cp-2 (prod) is reachable, but writes through it stall. Do now: Check the disk and the peer network of its node, then follow "Diagnosis" in the runbook EtcdEndpointWriteStalled.'
              diagnosis: ""
              runbook_url: "http://10.0.0.1:10379/runbooks/EtcdEndpointWriteStalled?cluster=prod"
              dashboard_url: "http://10.0.0.1:10379/"
  - name: 'A single stall resolves two minutes after it ends'
    interval: 15s
    input_series:
      - series: 'etcd_probe_cluster_diagnosis_rank{etcd_cluster="prod",diagnosis="m1 is stalled.",first_step="Check it.",instance="10.0.0.1:10379",node="cp-1",job="any"}'
        values: '2x80'
      - series: 'etcd_probe_cluster_incident_open{etcd_cluster="prod",instance="10.0.0.1:10379",node="cp-1",job="any"}'
        values: '0x80'
      - series: 'etcd_probe_cluster_incident_open{etcd_cluster="prod",instance="10.0.0.2:10379",node="cp-2",job="any"}'
        values: '1x80'
      - series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="10.0.0.2:2379",instance="10.0.0.1:10379",node="cp-1",job="any"}'
        values: '1x80'
      - series: 'etcd_probe_endpoint_write_stall_seconds{etcd_cluster="prod",etcd_endpoint="10.0.0.2:2379",kind="other",instance="10.0.0.1:10379",node="cp-1",job="any"}'
        values: '0x4 1x19 0x56'
    alert_rule_test:
      - eval_time: 5m
        alertname: EtcdEndpointWriteStalled
        exp_alerts:
          - exp_labels: { severity: critical, etcd_problem: member, etcd_cluster: prod, etcd_endpoint: '10.0.0.2:2379', node: cp-2 }
            exp_annotations:
              summary: "Writes through an etcd endpoint are stalled."
              description: '10.0.0.2:2379 on node cp-2 (prod) is reachable, but writes through it stall. Do now: Check the disk and the peer network of its node, then follow "Diagnosis" in the runbook EtcdEndpointWriteStalled.'
              diagnosis: "m1 is stalled."
              runbook_url: "http://10.0.0.1:10379/runbooks/EtcdEndpointWriteStalled?cluster=prod"
              dashboard_url: "http://10.0.0.1:10379/"
      - eval_time: 8m45s
        alertname: EtcdEndpointWriteStalled
  - name: 'A loopback endpoint gets the whole node label of its own exporter'
    interval: 15s
    input_series:
      - series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",instance="gateway:10379",node="cp-1",job="any"}'
        values: '1x8'
      - series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",instance="gateway:10380",node="fd00::2",job="any"}'
        values: '1x8'
    promql_expr_test:
      - expr: group by (instance, node) (etcd_endpoint:etcd_probe_member:info)
        eval_time: 1m
        exp_samples:
          - { labels: '{instance="gateway:10379",node="cp-1"}', value: 1 }
          - { labels: '{instance="gateway:10380",node="fd00::2"}', value: 1 }
  - name: 'EtcdDataRolledBack fires if the exporter restarts with an emptied cluster, and not after routine restarts'
    interval: 15s
    input_series:
      - series: 'etcd_probe_cluster_revision{etcd_cluster="sidecar",cluster_id="c1",job="kv-probe",namespace="kube-system",instance="10.0.0.1:10379",node="cp-1",pod="etcd-cp-1"}'
        values: '1000+12x19 stale _x11 5+12x280'
      - series: 'etcd_probe_cluster_revision{etcd_cluster="daemonset",cluster_id="c1",job="kv-probe",namespace="kube-system",instance="10.0.0.1:10379",node="cp-1",pod="probe-a"}'
        values: '1000+12x19 stale'
      - series: 'etcd_probe_cluster_revision{etcd_cluster="daemonset",cluster_id="c1",job="kv-probe",namespace="kube-system",instance="10.0.0.1:10379",node="cp-1",pod="probe-b"}'
        values: '_x32 5+12x280'
      - series: 'etcd_probe_cluster_revision{etcd_cluster="no-staleness-marker",cluster_id="c1",job="kv-probe",namespace="kube-system",instance="10.0.0.1:10379",node="cp-1",pod="probe-a"}'
        values: '1000+12x19'
      - series: 'etcd_probe_cluster_revision{etcd_cluster="no-staleness-marker",cluster_id="c1",job="kv-probe",namespace="kube-system",instance="10.0.0.1:10379",node="cp-1",pod="probe-b"}'
        values: '_x32 5+12x280'
      - series: 'etcd_probe_cluster_split_brain{etcd_cluster="sidecar",state="confirmed",job="kv-probe",instance="10.0.0.1:10379"}'
        values: '1x5 0x300'
      - series: 'etcd_probe_cluster_split_brain{etcd_cluster="split",state="confirmed",job="kv-probe",instance="10.0.0.1:10379"}'
        values: '0 1x3 0x300'
      - series: 'etcd_probe_cluster_revision{etcd_cluster="split",cluster_id="c1",job="kv-probe",instance="10.0.0.1:10379"}'
        values: '450 562 463 584 471 600+12x300'
      - series: 'etcd_probe_cluster_revision{etcd_cluster="rebooted",cluster_id="c1",job="kv-probe",namespace="kube-system",instance="10.0.0.1:10379",node="cp-1",pod="etcd-cp-1"}'
        values: '1000+12x19 stale _x11 1228+12x280'
      - series: 'etcd_probe_cluster_revision{etcd_cluster="new-pod",cluster_id="c1",job="kv-probe",namespace="kube-system",instance="10.0.0.1:10379",node="cp-1",pod="probe-a"}'
        values: '1000+12x19'
      - series: 'etcd_probe_cluster_revision{etcd_cluster="new-pod",cluster_id="c1",job="kv-probe",namespace="kube-system",instance="10.0.0.1:10379",node="cp-1",pod="probe-b"}'
        values: '_x22 1230+12x280'
      - series: 'etcd_probe_cluster_revision{etcd_cluster="scrape-gap",cluster_id="c1",job="kv-probe",namespace="kube-system",instance="10.0.0.1:10379",node="cp-1",pod="etcd-cp-1"}'
        values: '1000+12x4 _x25 1360+12x280'
      - series: 'etcd_probe_cluster_revision{etcd_cluster="lagging",cluster_id="c1",job="kv-probe",namespace="kube-system",instance="10.0.0.1:10379",node="cp-1",pod="etcd-cp-1"}'
        values: '1000+12x19 stale'
      - series: 'etcd_probe_cluster_revision{etcd_cluster="lagging",cluster_id="c1",job="kv-probe",namespace="kube-system",instance="10.0.0.2:10379",node="cp-2",pod="etcd-cp-2"}'
        values: '_x10 900+12x280'
      - series: 'etcd_probe_cluster_revision{etcd_cluster="new-id",cluster_id="c1",job="kv-probe",namespace="kube-system",instance="10.0.0.1:10379",node="cp-1",pod="etcd-cp-1"}'
        values: '1000+12x19 stale'
      - series: 'etcd_probe_cluster_revision{etcd_cluster="new-id",cluster_id="c2",job="kv-probe",namespace="kube-system",instance="10.0.0.1:10379",node="cp-1",pod="etcd-cp-1"}'
        values: '_x32 5+12x280'
    promql_expr_test:
      - eval_time: 7m45s
        expr: 'count by (etcd_cluster) (ALERTS{alertname=~"EtcdDataRolledBack",alertstate="firing"})'
        exp_samples: []
      - eval_time: 8m
        expr: 'count by (etcd_cluster) (ALERTS{alertname=~"EtcdDataRolledBack",alertstate="firing"})'
        exp_samples:
          - { labels: '{etcd_cluster="sidecar"}', value: 1 }
          - { labels: '{etcd_cluster="daemonset"}', value: 1 }
          - { labels: '{etcd_cluster="no-staleness-marker"}', value: 1 }
      - eval_time: 1h
        expr: 'count by (etcd_cluster) (ALERTS{alertname=~"EtcdDataRolledBack",alertstate="firing"})'
        exp_samples:
          - { labels: '{etcd_cluster="sidecar"}', value: 1 }
          - { labels: '{etcd_cluster="daemonset"}', value: 1 }
          - { labels: '{etcd_cluster="no-staleness-marker"}', value: 1 }
      - eval_time: 1h12m
        expr: 'count by (etcd_cluster) (ALERTS{alertname=~"EtcdDataRolledBack",alertstate="firing"})'
        exp_samples: []
