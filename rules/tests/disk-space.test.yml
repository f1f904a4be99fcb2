# Free space and inodes on the file system that contains disk.path.
rule_files: [../etcd-probe-exporter.rules.yml]
evaluation_interval: 30s
tests:
  - name: 'EtcdDiskSpaceLow: a filling disk warns, then pages, and resolves when space is freed'
    interval: 1m
    input_series:
      - { series: 'etcd_probe_disk_free_bytes{job="any",instance="x:10379"}', values: '5e9 8e8x11 2e8x3 5e9x5' }
      - { series: 'etcd_probe_disk_size_bytes{job="any",instance="x:10379"}', values: '1e10x22' }
    alert_rule_test:
      - eval_time: 10m30s
        alertname: EtcdDiskSpaceLow
      - eval_time: 11m
        alertname: EtcdDiskSpaceLow
        exp_alerts:
          - exp_labels: { severity: warning, etcd_problem: EtcdDiskSpaceLow, job: any, instance: 'x:10379', resource: space }
            exp_annotations:
              summary: "etcd disk is running out of space."
              description: 'Exporter x:10379: etcd''s file system has 8% of its space free. Do now: Free up space or expand the file system, as in "Mitigation" in the runbook EtcdDiskSpaceLow. Do not delete files in etcd''s data directory.'
              runbook_url: "etcd-probe-exporter runbook EtcdDiskSpaceLow"
              dashboard_url: ""
      - eval_time: 13m30s
        alertname: EtcdDiskSpaceLow
        exp_alerts:
          - exp_labels: { severity: warning, etcd_problem: EtcdDiskSpaceLow, job: any, instance: 'x:10379', resource: space }
            exp_annotations:
              summary: "etcd disk is running out of space."
              description: 'Exporter x:10379: etcd''s file system has 2% of its space free. Do now: Free up space or expand the file system, as in "Mitigation" in the runbook EtcdDiskSpaceLow. Do not delete files in etcd''s data directory.'
              runbook_url: "etcd-probe-exporter runbook EtcdDiskSpaceLow"
              dashboard_url: ""
      - eval_time: 14m
        alertname: EtcdDiskSpaceLow
        exp_alerts:
          - exp_labels: { severity: warning, etcd_problem: EtcdDiskSpaceLow, job: any, instance: 'x:10379', resource: space }
            exp_annotations:
              summary: "etcd disk is running out of space."
              description: 'Exporter x:10379: etcd''s file system has 2% of its space free. Do now: Free up space or expand the file system, as in "Mitigation" in the runbook EtcdDiskSpaceLow. Do not delete files in etcd''s data directory.'
              runbook_url: "etcd-probe-exporter runbook EtcdDiskSpaceLow"
              dashboard_url: ""
          - exp_labels: { severity: critical, etcd_problem: resources, job: any, instance: 'x:10379', resource: space }
            exp_annotations:
              summary: "etcd disk is almost full."
              description: 'Exporter x:10379: etcd''s file system has 2% of its space free. Do now: Free up space or expand the file system, as in "Mitigation" in the runbook EtcdDiskSpaceLow. Do not delete files in etcd''s data directory.'
              runbook_url: "etcd-probe-exporter runbook EtcdDiskSpaceLow"
              dashboard_url: ""
      - eval_time: 20m
        alertname: EtcdDiskSpaceLow
  - name: 'EtcdDiskSpaceLow: thresholds for the free fraction, free bytes and inodes'
    interval: 1m
    input_series:
      - { series: 'etcd_probe_disk_free_bytes{job="any",instance="free-11"}', values: '11e9x10' }
      - { series: 'etcd_probe_disk_size_bytes{job="any",instance="free-11"}', values: '1e11x10' }
      - { series: 'etcd_probe_disk_free_bytes{job="any",instance="free-9"}', values: '9e9x10' }
      - { series: 'etcd_probe_disk_size_bytes{job="any",instance="free-9"}', values: '1e11x10' }
      - { series: 'etcd_probe_disk_free_bytes{job="any",instance="free-6"}', values: '6e9x10' }
      - { series: 'etcd_probe_disk_size_bytes{job="any",instance="free-6"}', values: '1e11x10' }
      - { series: 'etcd_probe_disk_free_bytes{job="any",instance="free-4"}', values: '4e9x10' }
      - { series: 'etcd_probe_disk_size_bytes{job="any",instance="free-4"}', values: '1e11x10' }
      - { series: 'etcd_probe_disk_free_bytes{job="any",instance="mb-260"}', values: '26e7x10' }
      - { series: 'etcd_probe_disk_size_bytes{job="any",instance="mb-260"}', values: '1e9x10' }
      - { series: 'etcd_probe_disk_free_bytes{job="any",instance="mb-250"}', values: '25e7x10' }
      - { series: 'etcd_probe_disk_size_bytes{job="any",instance="mb-250"}', values: '1e9x10' }
      - { series: 'etcd_probe_disk_free_bytes{job="any",instance="mb-130"}', values: '13e7x10' }
      - { series: 'etcd_probe_disk_size_bytes{job="any",instance="mb-130"}', values: '1e9x10' }
      - { series: 'etcd_probe_disk_free_bytes{job="any",instance="mb-120"}', values: '12e7x10' }
      - { series: 'etcd_probe_disk_size_bytes{job="any",instance="mb-120"}', values: '1e9x10' }
      - { series: 'etcd_probe_disk_free_bytes{job="any",instance="no-size"}', values: '0x10' }
      - { series: 'etcd_probe_disk_size_bytes{job="any",instance="no-size"}', values: '0x10' }
      - { series: 'etcd_probe_disk_free_inodes{job="any",instance="inodes-11"}', values: '110x10' }
      - { series: 'etcd_probe_disk_inodes{job="any",instance="inodes-11"}', values: '1000x10' }
      - { series: 'etcd_probe_disk_free_bytes{job="any",instance="inodes-11"}', values: '5e10x10' }
      - { series: 'etcd_probe_disk_free_inodes{job="any",instance="inodes-9"}', values: '90x10' }
      - { series: 'etcd_probe_disk_inodes{job="any",instance="inodes-9"}', values: '1000x10' }
      - { series: 'etcd_probe_disk_free_bytes{job="any",instance="inodes-9"}', values: '5e10x10' }
      - { series: 'etcd_probe_disk_free_inodes{job="any",instance="inodes-6"}', values: '60x10' }
      - { series: 'etcd_probe_disk_inodes{job="any",instance="inodes-6"}', values: '1000x10' }
      - { series: 'etcd_probe_disk_free_bytes{job="any",instance="inodes-6"}', values: '5e10x10' }
      - { series: 'etcd_probe_disk_free_inodes{job="any",instance="inodes-4"}', values: '40x10' }
      - { series: 'etcd_probe_disk_inodes{job="any",instance="inodes-4"}', values: '1000x10' }
      - { series: 'etcd_probe_disk_free_bytes{job="any",instance="inodes-4"}', values: '5e10x10' }
    promql_expr_test:
      - expr: 'group by (instance, resource, severity) (ALERTS{alertname="EtcdDiskSpaceLow",alertstate="firing"})'
        eval_time: 10m
        exp_samples:
          - { labels: '{instance="free-9",resource="space",severity="warning"}', value: 1 }
          - { labels: '{instance="free-6",resource="space",severity="warning"}', value: 1 }
          - { labels: '{instance="free-4",resource="space",severity="warning"}', value: 1 }
          - { labels: '{instance="free-4",resource="space",severity="critical"}', value: 1 }
          - { labels: '{instance="mb-250",resource="space",severity="warning"}', value: 1 }
          - { labels: '{instance="mb-130",resource="space",severity="warning"}', value: 1 }
          - { labels: '{instance="mb-120",resource="space",severity="warning"}', value: 1 }
          - { labels: '{instance="mb-120",resource="space",severity="critical"}', value: 1 }
          - { labels: '{instance="inodes-9",resource="inodes",severity="warning"}', value: 1 }
          - { labels: '{instance="inodes-6",resource="inodes",severity="warning"}', value: 1 }
          - { labels: '{instance="inodes-4",resource="inodes",severity="warning"}', value: 1 }
          - { labels: '{instance="inodes-4",resource="inodes",severity="critical"}', value: 1 }
