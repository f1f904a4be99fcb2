# Alerts about the exporter itself. In promtool notation, 1x7 is eight samples of 1, one per interval.
rule_files: [../etcd-probe-exporter.rules.yml]
evaluation_interval: 15s
tests:
  - name: 'EtcdProbeExporterDown fires when the scrape fails, with or without a target, and resolves'
    interval: 15s
    input_series:
      - series: 'etcd_probe_exporter_build_info{version="1",revision="r",job="any",instance="x:10379"}'
        values: '1x20 stale _x80 1x100'
      - series: 'up{job="any",instance="x:10379"}'
        values: '1x20 0x81 1x100'
    alert_rule_test:
      - eval_time: 5m
        alertname: EtcdProbeExporterDown
      - eval_time: 9m45s
        alertname: EtcdProbeExporterDown
      - eval_time: 10m30s
        alertname: EtcdProbeExporterDown
        exp_alerts:
          - exp_labels: { severity: warning, etcd_problem: EtcdProbeExporterDown, job: any, instance: 'x:10379' }
            exp_annotations:
              summary: "etcd-probe-exporter is down."
              description: 'Exporter x:10379 (job any) has been down for 5 minutes, so its probe alerts cannot fire. Do now: Read the exporter''s log output, then follow "Mitigation" in the runbook EtcdProbeExporterDown.'
              runbook_url: "etcd-probe-exporter runbook EtcdProbeExporterDown"
              dashboard_url: ""
      - eval_time: 40m
        alertname: EtcdProbeExporterDown
  - name: 'EtcdProbeExporterDown fires when the target is gone'
    interval: 15s
    input_series:
      - series: 'etcd_probe_exporter_build_info{version="1",revision="r",job="any",instance="x:10379"}'
        values: '1x20 stale'
      - series: 'up{job="any",instance="x:10379"}'
        values: '1x20 stale'
    alert_rule_test:
      - eval_time: 11m
        alertname: EtcdProbeExporterDown
        exp_alerts:
          - exp_labels: { severity: warning, etcd_problem: EtcdProbeExporterDown, job: any, instance: 'x:10379' }
            exp_annotations:
              summary: "etcd-probe-exporter is down."
              description: 'Exporter x:10379 (job any) has been down for 5 minutes, so its probe alerts cannot fire. Do now: Read the exporter''s log output, then follow "Mitigation" in the runbook EtcdProbeExporterDown.'
              runbook_url: "etcd-probe-exporter runbook EtcdProbeExporterDown"
              dashboard_url: ""
  - name: 'EtcdProbeExporterDown fires when no exporter was ever scraped, and ignores other targets that are down'
    interval: 15s
    input_series:
      - series: 'up{job="else",instance="y:1"}'
        values: '0x100'
    alert_rule_test:
      - eval_time: 6m
        alertname: EtcdProbeExporterDown
        exp_alerts:
          - exp_labels: { severity: warning, etcd_problem: EtcdProbeExporterDown }
            exp_annotations:
              summary: "etcd-probe-exporter is down."
              description: 'Prometheus has no metrics from any etcd-probe-exporter, so its probe alerts cannot fire. Do now: Read the exporter''s log output, then follow "Mitigation" in the runbook EtcdProbeExporterDown.'
              runbook_url: "etcd-probe-exporter runbook EtcdProbeExporterDown"
              dashboard_url: ""
  - name: 'A replaced pod counts as a missing exporter only if its members are no longer probed'
    interval: 15s
    input_series:
      - series: 'up{job="any",instance="10.1.0.1:10379"}'
        values: '1x80 stale'
      - series: 'etcd_probe_exporter_build_info{version="1",revision="r",job="any",instance="10.1.0.1:10379"}'
        values: '1x80 stale'
      - series: 'etcd_probe_endpoint_member_info{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",member_id="a1",member_name="m-a",instance="10.1.0.1:10379",job="any"}'
        values: '1x80 stale'
      - series: 'up{job="any",instance="10.1.0.2:10379"}'
        values: '_x82 1x318'
      - series: 'etcd_probe_exporter_build_info{version="1",revision="r",job="any",instance="10.1.0.2:10379"}'
        values: '_x82 1x318'
      - series: 'etcd_probe_endpoint_member_info{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",member_id="a1",member_name="m-a",instance="10.1.0.2:10379",job="any"}'
        values: '_x82 1x318'
      - series: 'up{job="any",instance="10.1.0.3:10379"}'
        values: '1x80 stale'
      - series: 'etcd_probe_exporter_build_info{version="1",revision="r",job="any",instance="10.1.0.3:10379"}'
        values: '1x80 stale'
      - series: 'etcd_probe_endpoint_member_info{etcd_cluster="prod",etcd_endpoint="127.0.0.1:2379",member_id="a3",member_name="m-c",instance="10.1.0.3:10379",job="any"}'
        values: '1x80 stale'
      - series: 'etcd_probe_cluster_members{etcd_cluster="prod",role="voter",instance="10.1.0.2:10379",job="any"}'
        values: '_x82 3x318'
    alert_rule_test:
      - eval_time: 40m
        alertname: EtcdProbeExporterDown
        exp_alerts:
          - exp_labels: { severity: warning, etcd_problem: EtcdProbeExporterDown, job: any, instance: '10.1.0.3:10379' }
            exp_annotations:
              summary: "etcd-probe-exporter is down."
              description: 'Exporter 10.1.0.3:10379 (job any) has been down for 5 minutes, so its probe alerts cannot fire. Do now: Read the exporter''s log output, then follow "Mitigation" in the runbook EtcdProbeExporterDown.'
              runbook_url: "etcd-probe-exporter runbook EtcdProbeExporterDown"
              dashboard_url: ""
  - name: 'An upgrade does not count as a missing exporter'
    interval: 15s
    input_series:
      - series: 'etcd_probe_exporter_build_info{version="1",revision="r",job="any",instance="x:10379"}'
        values: '1x20 stale'
      - series: 'etcd_probe_exporter_build_info{version="2",revision="r",job="any",instance="x:10379"}'
        values: '_x20 1x200'
      - series: 'up{job="any",instance="x:10379"}'
        values: '1x240'
    alert_rule_test:
      - eval_time: 6m
        alertname: EtcdProbeExporterDown
      - eval_time: 10m
        alertname: EtcdProbeExporterDown
      - eval_time: 20m
        alertname: EtcdProbeExporterDown
      - eval_time: 30m
        alertname: EtcdProbeExporterDown
  - name: 'EtcdProbeStale fires a minute after evaluations stop or results expire, and resolves'
    interval: 15s
    input_series:
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="unevaluated",etcd_endpoint="a:2379",job="any",instance="x:10379",source="configured"}', values: '1x7 stale _x11 1x20' }
      - { series: 'etcd_probe_success{etcd_cluster="unevaluated",etcd_endpoint="a:2379",job="any",instance="x:10379",operation="get"}', values: '1x7 stale _x11 1x20' }
      - { series: 'etcd_probe_attempts_total{etcd_cluster="unevaluated",etcd_endpoint="a:2379",job="any",instance="x:10379",operation="get"}', values: '0+3x40' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="unprobed",etcd_endpoint="a:2379",job="any",instance="x:10379",source="configured"}', values: '1x40' }
      - { series: 'etcd_probe_success{etcd_cluster="unprobed",etcd_endpoint="a:2379",job="any",instance="x:10379",operation="get"}', values: '1x7 stale _x11 1x20' }
      - { series: 'etcd_probe_attempts_total{etcd_cluster="unprobed",etcd_endpoint="a:2379",job="any",instance="x:10379",operation="get"}', values: '0+3x7 21x11 24+3x20' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="failing",etcd_endpoint="a:2379",job="any",instance="x:10379",source="configured"}', values: '1x40' }
      - { series: 'etcd_probe_success{etcd_cluster="failing",etcd_endpoint="a:2379",job="any",instance="x:10379",operation="get"}', values: '0x40' }
      - { series: 'etcd_probe_attempts_total{etcd_cluster="failing",etcd_endpoint="a:2379",job="any",instance="x:10379",operation="get"}', values: '0+3x40' }
    alert_rule_test:
      - eval_time: 2m45s
        alertname: EtcdProbeStale
      - eval_time: 3m
        alertname: EtcdProbeStale
        exp_alerts:
          - exp_labels: { severity: warning, etcd_problem: EtcdProbeStale, etcd_cluster: unevaluated, etcd_endpoint: 'a:2379', job: any, instance: 'x:10379' }
            exp_annotations:
              summary: "etcd-probe-exporter has stopped probing or evaluating an endpoint."
              description: 'Exporter x:10379 has had no current probe result for endpoint a:2379 (cluster unevaluated) for 1 minute. Its alerts may resolve although an outage continues. Do now: Check whether the exporter''s CPU is throttled, then follow "Mitigation" in the runbook EtcdProbeStale.'
              diagnosis: ""
              runbook_url: "etcd-probe-exporter runbook EtcdProbeStale"
              dashboard_url: ""
          - exp_labels: { severity: warning, etcd_problem: EtcdProbeStale, etcd_cluster: unprobed, etcd_endpoint: 'a:2379', source: configured, job: any, instance: 'x:10379' }
            exp_annotations:
              summary: "etcd-probe-exporter has stopped probing or evaluating an endpoint."
              description: 'Exporter x:10379 has had no current probe result for endpoint a:2379 (cluster unprobed) for 1 minute. Its alerts may resolve although an outage continues. Do now: Check whether the exporter''s CPU is throttled, then follow "Mitigation" in the runbook EtcdProbeStale.'
              diagnosis: ""
              runbook_url: "etcd-probe-exporter runbook EtcdProbeStale"
              dashboard_url: ""
      - eval_time: 9m
        alertname: EtcdProbeStale
  - name: 'EtcdProbeInternalError fires for the component with new errors, ignores old errors, and resolves'
    interval: 15s
    input_series:
      - series: 'etcd_probe_exporter_internal_errors_total{where="round",instance="x:10379",job="any"}'
        values: '0x20 3x160'
      - series: 'etcd_probe_exporter_internal_errors_total{where="probe",instance="x:10379",job="any"}'
        values: '7x180'
    alert_rule_test:
      - eval_time: 5m
        alertname: EtcdProbeInternalError
      - eval_time: 6m
        alertname: EtcdProbeInternalError
        exp_alerts:
          - exp_labels: { severity: warning, etcd_problem: EtcdProbeInternalError, where: round, job: any, instance: 'x:10379' }
            exp_annotations:
              summary: "etcd-probe-exporter is reporting internal errors."
              description: 'Exporter x:10379 reported internal errors in the last 15 minutes (component: round). Do now: Report the error, as in "Mitigation" in the runbook EtcdProbeInternalError. etcd needs no action.'
              runbook_url: "etcd-probe-exporter runbook EtcdProbeInternalError"
              dashboard_url: ""
      - eval_time: 30m
        alertname: EtcdProbeInternalError
  - name: 'EtcdProbeBucketsMissing fires when only native histograms are stored, and not on a restart'
    interval: 15s
    input_series:
      - series: 'etcd_probe_exporter_build_info{version="1",revision="r",job="any",instance="native:10379"}'
        values: '1x120'
      - series: 'etcd_probe_exporter_clusters{job="any",instance="native:10379"}'
        values: '1x120'
      - series: 'etcd_probe_exporter_build_info{version="1",revision="r",job="any",instance="x:10379"}'
        values: '1x120'
      - series: 'etcd_probe_duration_seconds_bucket{operation="put",le="+Inf",job="any",instance="x:10379"}'
        values: '0x40 stale _x10 0x70'
    alert_rule_test:
      - eval_time: 14m45s
        alertname: EtcdProbeBucketsMissing
      - eval_time: 15m
        alertname: EtcdProbeBucketsMissing
        exp_alerts:
          - exp_labels: { severity: warning, etcd_problem: EtcdProbeBucketsMissing, version: '1', revision: r, job: any, instance: 'native:10379' }
            exp_annotations:
              summary: "Classic histogram buckets are missing for etcd-probe-exporter."
              description: 'Exporter native:10379 has no classic histogram buckets in Prometheus, which the write latency alerts need. Do now: Enable classic histograms in the scrape job, as in "Mitigation" in the runbook EtcdProbeBucketsMissing.'
              runbook_url: "etcd-probe-exporter runbook EtcdProbeBucketsMissing"
              dashboard_url: ""
  - name: 'EtcdProbeWatchdog always fires'
    interval: 15s
    input_series:
      - series: 'up{job="any",instance="x:10379"}'
        values: '1x10'
    alert_rule_test:
      - eval_time: 1m
        alertname: EtcdProbeWatchdog
        exp_alerts:
          - exp_labels: { severity: none }
            exp_annotations:
              summary: "Alerting pipeline is working."
              description: 'This alert always fires to show that Prometheus and Alertmanager are working. Do now: Route it to a dead man''s switch, as in "Mitigation" in the runbook EtcdProbeWatchdog.'
              runbook_url: "etcd-probe-exporter runbook EtcdProbeWatchdog"
              dashboard_url: ""
