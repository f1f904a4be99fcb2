# A backup that ages for more than a day. Test time and file timestamps both start at 0.
rule_files: [../etcd-probe.rules.yml]
group_eval_order: [etcd-probe-identity, etcd-probe-outage, etcd-probe-cluster, etcd-probe-endpoint, etcd-probe-budget-sources, etcd-probe-error-budget, etcd-probe-upkeep]
evaluation_interval: 5m
tests:
  - name: 'EtcdBackupOld fires after 26 hours, resolves with the next backup, and ignores a backup that is two hours late'
    interval: 1m
    input_series:
      - series: 'etcd_probe_backup_listed{etcd_cluster="prod",pattern="/b/*.db",instance="x:10379",job="any"}'
        values: '1x2000'
      - series: 'etcd_probe_backup_files{etcd_cluster="prod",pattern="/b/*.db",instance="x:10379",job="any"}'
        values: '7x2000'
      - series: 'etcd_probe_backup_newest_timestamp_seconds{etcd_cluster="prod",pattern="/b/*.db",instance="x:10379",job="any"}'
        values: '60x1650 99000x350'
      - series: 'etcd_probe_backup_listed{etcd_cluster="late",pattern="/b/*.db",instance="x:10379",job="any"}'
        values: '1x2000'
      - series: 'etcd_probe_backup_files{etcd_cluster="late",pattern="/b/*.db",instance="x:10379",job="any"}'
        values: '7x2000'
      - series: 'etcd_probe_backup_newest_timestamp_seconds{etcd_cluster="late",pattern="/b/*.db",instance="x:10379",job="any"}'
        values: '60x1560 93600x440'
    alert_rule_test:
      - eval_time: 26h14m
        alertname: EtcdBackupOld
      - eval_time: 26h30m
        alertname: EtcdBackupOld
        exp_alerts:
          - exp_labels: { severity: warning, etcd_problem: EtcdBackupOld, etcd_cluster: prod, pattern: '/b/*.db' }
            exp_annotations:
              summary: "etcd cluster has no recent backup."
              description: 'Cluster prod: the newest backup matching /b/*.db is 1d 2h 29m 0s old. Do now: Check the backup job and its directory, then follow "Mitigation" in the runbook EtcdBackupOld.'
              diagnosis: ""
              runbook_url: "etcd-probe-exporter runbook EtcdBackupOld"
              dashboard_url: ""
      - eval_time: 28h
        alertname: EtcdBackupOld
