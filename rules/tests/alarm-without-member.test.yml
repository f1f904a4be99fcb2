# etcd raises an alarm with the member ID 0 if it cannot tell which member is at fault.
rule_files: [../etcd-probe.rules.yml]
group_eval_order: [etcd-probe-identity, etcd-probe-outage, etcd-probe-cluster, etcd-probe-endpoint, etcd-probe-budget-sources, etcd-probe-error-budget, etcd-probe-upkeep]
evaluation_interval: 15s
tests:
  - name: 'An alarm without a member ID names no member'
    interval: 15s
    input_series:
      - series: 'etcd_probe_member_alarm{etcd_cluster="prod",etcd_endpoint="a:2379",alarm="CORRUPT",alarm_member_id="0",instance="x:10379",job="any"}'
        values: '1x16'
      - series: 'etcd_probe_endpoint_state{etcd_cluster="prod",etcd_endpoint="a:2379",state="corrupt",instance="x:10379",job="any"}'
        values: '1x16'
    alert_rule_test:
      - eval_time: 2m30s
        alertname: EtcdAlarmCorrupt
        exp_alerts:
          - exp_labels: { severity: critical, etcd_problem: data, etcd_cluster: prod, alarm_member_id: '0' }
            exp_annotations:
              summary: "etcd cluster has a CORRUPT alarm."
              description: 'Cluster prod has a CORRUPT alarm and rejects all writes. Do now: Do not restart or defragment any member. Back up every member''s data directory, then follow "Mitigation" in the runbook EtcdAlarmCorrupt.'
              diagnosis: ""
              runbook_url: "etcd-probe-exporter runbook EtcdAlarmCorrupt"
              dashboard_url: ""
