# Backup alerts. Test time and file timestamps both start at 0.
rule_files: [../etcd-probe.rules.yml]
group_eval_order: [etcd-probe-identity, etcd-probe-outage, etcd-probe-cluster, etcd-probe-endpoint, etcd-probe-budget-sources, etcd-probe-error-budget, etcd-probe-upkeep]
evaluation_interval: 1m
tests:
  - name: 'EtcdBackupOld fires for missing or unlistable backups, unless another exporter sees a backup'
    interval: 1m
    input_series:
      - series: 'etcd_probe_backup_listed{etcd_cluster="none",pattern="/b/*.db",instance="x:10379",job="any"}'
        values: '1x60'
      - series: 'etcd_probe_backup_files{etcd_cluster="none",pattern="/b/*.db",instance="x:10379",job="any"}'
        values: '0x40 1x20'
      - series: 'etcd_probe_backup_newest_timestamp_seconds{etcd_cluster="none",pattern="/b/*.db",instance="x:10379",job="any"}'
        values: '_x41 2400x20'
      - series: 'etcd_probe_backup_listed{etcd_cluster="hangs",pattern="/b/*.db",instance="x:10379",job="any"}'
        values: '0x60'
      - series: 'etcd_probe_backup_listed{etcd_cluster="two",pattern="/b/*.db",instance="x:10379",job="any"}'
        values: '0x60'
      - series: 'etcd_probe_backup_listed{etcd_cluster="two",pattern="/b/*.db",instance="y:10379",job="any"}'
        values: '1x60'
      - series: 'etcd_probe_backup_files{etcd_cluster="two",pattern="/b/*.db",instance="y:10379",job="any"}'
        values: '1x60'
      - series: 'etcd_probe_backup_newest_timestamp_seconds{etcd_cluster="two",pattern="/b/*.db",instance="y:10379",job="any"}'
        values: '60x60'
      - series: 'etcd_probe_backup_files{etcd_cluster="mounted",pattern="/b/*.db",instance="x:10379",job="any"}'
        values: '0x60'
      - series: 'etcd_probe_backup_files{etcd_cluster="mounted",pattern="/b/*.db",instance="y:10379",job="any"}'
        values: '1x60'
      - series: 'etcd_probe_backup_newest_timestamp_seconds{etcd_cluster="mounted",pattern="/b/*.db",instance="y:10379",job="any"}'
        values: '60x60'
    alert_rule_test:
      - eval_time: 14m
        alertname: EtcdBackupOld
      - eval_time: 20m
        alertname: EtcdBackupOld
        exp_alerts:
          - exp_labels: { severity: warning, etcd_problem: EtcdBackupOld, etcd_cluster: none, pattern: '/b/*.db' }
            exp_annotations:
              summary: "etcd cluster has no recent backup."
              description: 'Cluster none: no complete backup matches /b/*.db. Do now: Check the backup job and its directory, then follow "Mitigation" in the runbook EtcdBackupOld.'
              diagnosis: ""
              runbook_url: "etcd-probe-exporter runbook EtcdBackupOld"
              dashboard_url: ""
          - exp_labels: { severity: warning, etcd_problem: EtcdBackupOld, etcd_cluster: hangs, pattern: '/b/*.db' }
            exp_annotations:
              summary: "etcd cluster has no recent backup."
              description: 'Cluster hangs: the exporter cannot list /b/*.db. Do now: Check the backup job and its directory, then follow "Mitigation" in the runbook EtcdBackupOld.'
              diagnosis: ""
              runbook_url: "etcd-probe-exporter runbook EtcdBackupOld"
              dashboard_url: ""
      - eval_time: 50m
        alertname: EtcdBackupOld
        exp_alerts:
          - exp_labels: { severity: warning, etcd_problem: EtcdBackupOld, etcd_cluster: hangs, pattern: '/b/*.db' }
            exp_annotations:
              summary: "etcd cluster has no recent backup."
              description: 'Cluster hangs: the exporter cannot list /b/*.db. Do now: Check the backup job and its directory, then follow "Mitigation" in the runbook EtcdBackupOld.'
              diagnosis: ""
              runbook_url: "etcd-probe-exporter runbook EtcdBackupOld"
              dashboard_url: ""
  - name: 'EtcdBackupSmall fires below half the usual size until a full backup follows, and ignores a slightly smaller or first backup'
    interval: 1m
    input_series:
      - series: 'etcd_probe_backup_newest_size_bytes{etcd_cluster="prod",pattern="/b/*.db",instance="x:10379",job="any"}'
        values: '480000000x60 1000000000x60'
      - series: 'etcd_probe_backup_usual_size_bytes{etcd_cluster="prod",pattern="/b/*.db",instance="x:10379",job="any"}'
        values: '1000000000x120'
      - series: 'etcd_probe_backup_newest_size_bytes{etcd_cluster="other",pattern="/b/*.db",instance="x:10379",job="any"}'
        values: '520000000x120'
      - series: 'etcd_probe_backup_usual_size_bytes{etcd_cluster="other",pattern="/b/*.db",instance="x:10379",job="any"}'
        values: '1000000000x120'
      - series: 'etcd_probe_backup_newest_size_bytes{etcd_cluster="new",pattern="/b/*.db",instance="x:10379",job="any"}'
        values: '5000x120'
    alert_rule_test:
      - eval_time: 14m
        alertname: EtcdBackupSmall
      - eval_time: 20m
        alertname: EtcdBackupSmall
        exp_alerts:
          - exp_labels: { severity: warning, etcd_problem: EtcdBackupSmall, etcd_cluster: prod, pattern: '/b/*.db' }
            exp_annotations:
              summary: "Newest etcd backup is unusually small."
              description: 'Cluster prod: the newest backup matching /b/*.db is 48% of the usual size. Do now: Verify the checksum of that backup, then follow "Mitigation" in the runbook EtcdBackupSmall.'
              diagnosis: ""
              runbook_url: "etcd-probe-exporter runbook EtcdBackupSmall"
              dashboard_url: ""
      - eval_time: 65m
        alertname: EtcdBackupSmall
