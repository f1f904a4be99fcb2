# The clients' own requests. The samples are 15s apart, so a step of 15 is one request per second.
rule_files: [../etcd-server.rules.yml]
evaluation_interval: 15s
tests:
  - name: '490 refused logins in two minutes warn if they continue, and the alert resolves'
    interval: 15s
    input_series:
      - series: 'grpc_server_handled_total{job="etcd",instance="a:2379",etcd_cluster="prod",grpc_service="etcdserverpb.Auth",grpc_type="unary",grpc_method="Authenticate",grpc_code="InvalidArgument"}'
        values: '0x8 61.25+61.25x31 1960x40'
      - series: 'grpc_server_handled_total{job="etcd",instance="a:2379",etcd_cluster="prod",grpc_service="etcdserverpb.Auth",grpc_type="unary",grpc_method="Authenticate",grpc_code="OK"}'
        values: '5x80'
      - series: 'grpc_server_handled_total{job="etcd",instance="a:2379",etcd_cluster="prod",grpc_service="etcdserverpb.KV",grpc_type="unary",grpc_method="Range",grpc_code="OK"}'
        values: '0+15000x80'
    alert_rule_test:
      - eval_time: 7m
        alertname: EtcdClientRequestsFailing
      - eval_time: 7m30s
        alertname: EtcdClientRequestsFailing
        exp_alerts:
          - exp_labels: { severity: warning, etcd_problem: EtcdClientRequestsFailing, job: etcd, instance: 'a:2379', etcd_cluster: prod, node: a, grpc_method: Authenticate }
            exp_annotations:
              summary: "etcd member keeps failing or rejecting client requests."
              description: 'Member a:2379 (prod) has failed or rejected Authenticate requests for 5 minutes (at least 4.1 per second). Do now: Find the gRPC code and the client, as in "Diagnosis" in the runbook EtcdClientRequestsFailing. If the method is Authenticate, check the clients'' passwords.'
              diagnosis: ""
              runbook_url: "etcd-probe-exporter runbook EtcdClientRequestsFailing"
              dashboard_url: ""
      - eval_time: 14m
        alertname: EtcdClientRequestsFailing
  - name: 'The same logins warn if they are spread over five members, one of which is down'
    interval: 15s
    input_series:
      - series: 'grpc_server_handled_total{job="etcd",instance="a:2379",etcd_cluster="prod",grpc_service="etcdserverpb.Auth",grpc_type="unary",grpc_method="Authenticate",grpc_code="InvalidArgument"}'
        values: '0+12x80'
      - series: 'etcd_probe_failures_total{job="probe",instance="x:10379",etcd_cluster="prod",etcd_endpoint="a:2379",operation="put",reason="connect"}'
        values: '0+15x80'
      - series: 'etcd_probe_failures_total{job="probe",instance="x:10379",etcd_cluster="prod",etcd_endpoint="a:2379",operation="status",reason="permission_denied"}'
        values: '0+15x80'
      - series: 'etcd_probe_failures_total{job="probe",instance="x:10379",etcd_cluster="prod",etcd_endpoint="a:2379",operation="put",reason="timeout"}'
        values: '0x80'
    alert_rule_test:
      - eval_time: 8m
        alertname: EtcdClientRequestsFailing
        exp_alerts:
          - exp_labels: { severity: warning, etcd_problem: EtcdClientRequestsFailing, job: etcd, instance: 'a:2379', etcd_cluster: prod, node: a, grpc_method: Authenticate }
            exp_annotations:
              summary: "etcd member keeps failing or rejecting client requests."
              description: 'Member a:2379 (prod) has failed or rejected Authenticate requests for 5 minutes (at least 0.8 per second). Do now: Find the gRPC code and the client, as in "Diagnosis" in the runbook EtcdClientRequestsFailing. If the method is Authenticate, check the clients'' passwords.'
              diagnosis: ""
              runbook_url: "etcd-probe-exporter runbook EtcdClientRequestsFailing"
              dashboard_url: ""
  - name: 'The refused logins of a single Patroni warn'
    interval: 15s
    input_series:
      - series: 'grpc_server_handled_total{job="etcd",instance="a:2379",etcd_cluster="prod",grpc_service="etcdserverpb.Auth",grpc_type="unary",grpc_method="Authenticate",grpc_code="InvalidArgument"}'
        values: '0+4.5x80'
    alert_rule_test:
      - eval_time: 8m
        alertname: EtcdClientRequestsFailing
        exp_alerts:
          - exp_labels: { severity: warning, etcd_problem: EtcdClientRequestsFailing, job: etcd, instance: 'a:2379', etcd_cluster: prod, node: a, grpc_method: Authenticate }
            exp_annotations:
              summary: "etcd member keeps failing or rejecting client requests."
              description: 'Member a:2379 (prod) has failed or rejected Authenticate requests for 5 minutes (at least 0.3 per second). Do now: Find the gRPC code and the client, as in "Diagnosis" in the runbook EtcdClientRequestsFailing. If the method is Authenticate, check the clients'' passwords.'
              diagnosis: ""
              runbook_url: "etcd-probe-exporter runbook EtcdClientRequestsFailing"
              dashboard_url: ""
  - name: 'A Patroni whose MemberList requests are rejected warns, although the exporter is denied Status'
    interval: 15s
    input_series:
      - series: 'grpc_server_handled_total{job="etcd",instance="a:2379",etcd_cluster="prod",grpc_service="etcdserverpb.Cluster",grpc_type="unary",grpc_method="MemberList",grpc_code="InvalidArgument"}'
        values: '0+6x32'
      - series: 'grpc_server_handled_total{job="etcd",instance="a:2379",etcd_cluster="prod",grpc_service="etcdserverpb.Cluster",grpc_type="unary",grpc_method="MemberList",grpc_code="OK"}'
        values: '0+3x32'
      - series: 'etcd_probe_failures_total{job="probe",instance="x:10379",etcd_cluster="prod",etcd_endpoint="a:2379",operation="status",reason="permission_denied"}'
        values: '0+3x32'
    alert_rule_test:
      - eval_time: 8m
        alertname: EtcdClientRequestsFailing
        exp_alerts:
          - exp_labels: { severity: warning, etcd_problem: EtcdClientRequestsFailing, job: etcd, instance: 'a:2379', etcd_cluster: prod, node: a, grpc_method: MemberList }
            exp_annotations:
              summary: "etcd member keeps failing or rejecting client requests."
              description: 'Member a:2379 (prod) has failed or rejected MemberList requests for 5 minutes (at least 0.4 per second). Do now: Find the gRPC code and the client, as in "Diagnosis" in the runbook EtcdClientRequestsFailing. If the method is Authenticate, check the clients'' passwords.'
              diagnosis: ""
              runbook_url: "etcd-probe-exporter runbook EtcdClientRequestsFailing"
              dashboard_url: ""
  - name: 'Three exporters without the root role do not warn, even if each is denied a hash and a range every minute'
    interval: 15s
    input_series:
      - series: 'grpc_server_handled_total{job="etcd",instance="a:2379",etcd_cluster="prod",grpc_service="etcdserverpb.Maintenance",grpc_type="unary",grpc_method="Status",grpc_code="PermissionDenied"}'
        values: '0+9x32'
      - series: 'grpc_server_handled_total{job="etcd",instance="a:2379",etcd_cluster="prod",grpc_service="etcdserverpb.Maintenance",grpc_type="unary",grpc_method="HashKV",grpc_code="PermissionDenied"}'
        values: '0+0.75x32'
      - series: 'grpc_server_handled_total{job="etcd",instance="a:2379",etcd_cluster="prod",grpc_service="etcdserverpb.KV",grpc_type="unary",grpc_method="Range",grpc_code="PermissionDenied"}'
        values: '0+0.75x32'
    alert_rule_test:
      - eval_time: 8m
        alertname: EtcdClientRequestsFailing
  - name: 'Refused logins that end after two minutes do not warn'
    interval: 15s
    input_series:
      - series: 'grpc_server_handled_total{job="etcd",instance="a:2379",etcd_cluster="prod",grpc_service="etcdserverpb.Auth",grpc_type="unary",grpc_method="Authenticate",grpc_code="InvalidArgument"}'
        values: '0+61.25x8 490x40'
    alert_rule_test:
      - eval_time: 5m45s
        alertname: EtcdClientRequestsFailing
      - eval_time: 7m
        alertname: EtcdClientRequestsFailing
  - name: 'A low share or a low rate does not warn'
    interval: 15s
    input_series:
      - series: 'grpc_server_handled_total{job="etcd",instance="a:2379",etcd_cluster="prod",grpc_service="etcdserverpb.KV",grpc_type="unary",grpc_method="Range",grpc_code="Unavailable"}'
        values: '0+60x80'
      - series: 'grpc_server_handled_total{job="etcd",instance="a:2379",etcd_cluster="prod",grpc_service="etcdserverpb.KV",grpc_type="unary",grpc_method="Range",grpc_code="OK"}'
        values: '0+1440x80'
      - series: 'grpc_server_handled_total{job="etcd",instance="a:2379",etcd_cluster="prod",grpc_service="etcdserverpb.KV",grpc_type="unary",grpc_method="Put",grpc_code="PermissionDenied"}'
        values: '0+1x80'
      - series: 'grpc_server_handled_total{job="etcd",instance="a:2379",etcd_cluster="prod",grpc_service="etcdserverpb.Auth",grpc_type="unary",grpc_method="Authenticate",grpc_code="InvalidArgument"}'
        values: '0+1x80'
    alert_rule_test:
      - eval_time: 10m
        alertname: EtcdClientRequestsFailing
  - name: 'A rolling restart with a burst of failures every two minutes does not warn'
    interval: 15s
    input_series:
      - series: 'grpc_server_handled_total{job="etcd",instance="a:2379",etcd_cluster="prod",grpc_service="etcdserverpb.KV",grpc_type="unary",grpc_method="Txn",grpc_code="Unavailable"}'
        values: '0x8 3000x7 6000x7 9000x7 12000x7 15000x7 18000x7 21000x7'
      - series: 'grpc_server_handled_total{job="etcd",instance="a:2379",etcd_cluster="prod",grpc_service="etcdserverpb.KV",grpc_type="unary",grpc_method="Txn",grpc_code="OK"}'
        values: '0+150x80'
    alert_rule_test:
      - eval_time: 7m45s
        alertname: EtcdClientRequestsFailing
      - eval_time: 8m30s
        alertname: EtcdClientRequestsFailing
      - eval_time: 10m30s
        alertname: EtcdClientRequestsFailing
      - eval_time: 12m30s
        alertname: EtcdClientRequestsFailing
  - name: 'Routine results do not warn'
    interval: 15s
    input_series:
      - series: 'grpc_server_handled_total{job="etcd",instance="a:2379",etcd_cluster="prod",grpc_service="etcdserverpb.Watch",grpc_type="bidi_stream",grpc_method="Watch",grpc_code="Unavailable"}'
        values: '0+150x80'
      - series: 'grpc_server_handled_total{job="etcd",instance="a:2379",etcd_cluster="prod",grpc_service="etcdserverpb.Lease",grpc_type="bidi_stream",grpc_method="LeaseKeepAlive",grpc_code="Unavailable"}'
        values: '0+150x80'
      - series: 'grpc_server_handled_total{job="etcd",instance="a:2379",etcd_cluster="prod",grpc_service="etcdserverpb.Watch",grpc_type="bidi_stream",grpc_method="Watch",grpc_code="Canceled"}'
        values: '0+150x80'
      - series: 'grpc_server_handled_total{job="etcd",instance="a:2379",etcd_cluster="prod",grpc_service="etcdserverpb.KV",grpc_type="unary",grpc_method="Range",grpc_code="OutOfRange"}'
        values: '0+150x80'
      - series: 'grpc_server_handled_total{job="etcd",instance="a:2379",etcd_cluster="prod",grpc_service="etcdserverpb.Lease",grpc_type="unary",grpc_method="LeaseRevoke",grpc_code="NotFound"}'
        values: '0+150x80'
      - series: 'grpc_server_handled_total{job="etcd",instance="a:2379",etcd_cluster="prod",grpc_service="etcdserverpb.Auth",grpc_type="unary",grpc_method="Authenticate",grpc_code="FailedPrecondition"}'
        values: '0+150x80'
      - series: 'grpc_server_handled_total{job="etcd",instance="a:2379",etcd_cluster="prod",grpc_service="etcdserverpb.Maintenance",grpc_type="unary",grpc_method="Status",grpc_code="PermissionDenied"}'
        values: '0+150x80'
      - series: 'grpc_server_handled_total{job="etcd",instance="a:2379",etcd_cluster="prod",grpc_service="v3lockpb.Lock",grpc_type="unary",grpc_method="Lock",grpc_code="DeadlineExceeded"}'
        values: '0+150x80'
    alert_rule_test:
      - eval_time: 10m
        alertname: EtcdClientRequestsFailing
  - name: 'The rejections of a gRPC server that is not etcd do not warn'
    interval: 15s
    input_series:
      - series: 'grpc_server_handled_total{job="other",instance="o:9090",grpc_service="shop.Orders",grpc_type="unary",grpc_method="Create",grpc_code="InvalidArgument"}'
        values: '0+150x80'
      - series: 'grpc_server_handled_total{job="other",instance="o:9090",grpc_service="shop.Orders",grpc_type="unary",grpc_method="List",grpc_code="Unauthenticated"}'
        values: '0+150x80'
      - series: 'grpc_server_handled_total{job="other",instance="o:9090",grpc_service="shop.Sessions",grpc_type="unary",grpc_method="Authenticate",grpc_code="OK"}'
        values: '0+1x80'
    alert_rule_test:
      - eval_time: 10m
        alertname: EtcdClientRequestsFailing
  - name: 'An expired token warns only if no login follows'
    interval: 15s
    input_series:
      - series: 'grpc_server_handled_total{job="etcd",instance="a:2379",etcd_cluster="prod",grpc_service="etcdserverpb.KV",grpc_type="unary",grpc_method="Range",grpc_code="Unauthenticated"}'
        values: '0+150x80'
      - series: 'grpc_server_handled_total{job="etcd",instance="a:2379",etcd_cluster="prod",grpc_service="etcdserverpb.Auth",grpc_type="unary",grpc_method="Authenticate",grpc_code="OK"}'
        values: '0+30x80'
      - series: 'grpc_server_handled_total{job="etcd",instance="b:2379",etcd_cluster="prod",grpc_service="etcdserverpb.KV",grpc_type="unary",grpc_method="Range",grpc_code="Unauthenticated"}'
        values: '0+150x80'
      - series: 'grpc_server_handled_total{job="etcd",instance="b:2379",etcd_cluster="prod",grpc_service="etcdserverpb.Auth",grpc_type="unary",grpc_method="Authenticate",grpc_code="OK"}'
        values: '0+1x80'
    alert_rule_test:
      - eval_time: 10m
        alertname: EtcdClientRequestsFailing
        exp_alerts:
          - exp_labels: { severity: warning, etcd_problem: EtcdClientRequestsFailing, job: etcd, instance: 'b:2379', etcd_cluster: prod, node: b, grpc_method: Range }
            exp_annotations:
              summary: "etcd member keeps failing or rejecting client requests."
              description: 'Member b:2379 (prod) has failed or rejected Range requests for 5 minutes (at least 10.0 per second). Do now: Find the gRPC code and the client, as in "Diagnosis" in the runbook EtcdClientRequestsFailing. If the method is Authenticate, check the clients'' passwords.'
              diagnosis: ""
              runbook_url: "etcd-probe-exporter runbook EtcdClientRequestsFailing"
              dashboard_url: ""
  - name: 'The failures of the probes do not warn, also on a target without a cluster label'
    interval: 15s
    input_series:
      - series: 'grpc_server_handled_total{job="etcd",instance="a:2379",etcd_cluster="prod",grpc_service="etcdserverpb.KV",grpc_type="unary",grpc_method="Range",grpc_code="DeadlineExceeded"}'
        values: '0+180x80'
      - series: 'grpc_server_handled_total{job="etcd",instance="b:2379",grpc_service="etcdserverpb.KV",grpc_type="unary",grpc_method="Range",grpc_code="DeadlineExceeded"}'
        values: '0+180x80'
      - series: 'etcd_probe_failures_total{job="probe",instance="x:10379",etcd_cluster="prod",etcd_endpoint="a:2379",operation="get",reason="timeout"}'
        values: '0+15x80'
      - series: 'etcd_probe_skipped_total{job="probe",instance="x:10379",etcd_cluster="prod",etcd_endpoint="a:2379",operation="get",reason="in_flight"}'
        values: '0+60x80'
    alert_rule_test:
      - eval_time: 10m
        alertname: EtcdClientRequestsFailing
  - name: 'Timeouts on etcd 3.6 warn, also without a cluster label or an exporter'
    interval: 15s
    input_series:
      - series: 'grpc_server_handled_total{job="etcd",instance="a:2379",grpc_service="etcdserverpb.KV",grpc_type="unary",grpc_method="Put",grpc_code="Canceled"}'
        values: '0+15x80'
    alert_rule_test:
      - eval_time: 10m
        alertname: EtcdClientRequestsFailing
        exp_alerts:
          - exp_labels: { severity: warning, etcd_problem: EtcdClientRequestsFailing, job: etcd, instance: 'a:2379', node: a, grpc_method: Put }
            exp_annotations:
              summary: "etcd member keeps failing or rejecting client requests."
              description: 'Member a:2379 (etcd) has failed or rejected Put requests for 5 minutes (at least 1.0 per second). Do now: Find the gRPC code and the client, as in "Diagnosis" in the runbook EtcdClientRequestsFailing. If the method is Authenticate, check the clients'' passwords.'
              diagnosis: ""
              runbook_url: "etcd-probe-exporter runbook EtcdClientRequestsFailing"
              dashboard_url: ""
  - name: 'Slow requests warn while the probes are fast, and keep the ticket open for an hour'
    interval: 15s
    input_series:
      - series: 'grpc_server_handled_total{job="etcd",instance="a:2379",etcd_cluster="prod",grpc_service="etcdserverpb.KV",grpc_type="unary",grpc_method="Range",grpc_code="OK"}'
        values: '0+150x320'
      - series: 'grpc_server_handling_seconds_bucket{job="etcd",instance="a:2379",etcd_cluster="prod",grpc_service="etcdserverpb.KV",grpc_type="unary",grpc_method="Range",le="+Inf"}'
        values: '0+150x320'
      - series: 'grpc_server_handling_seconds_bucket{job="etcd",instance="a:2379",etcd_cluster="prod",grpc_service="etcdserverpb.KV",grpc_type="unary",grpc_method="Range",le="0.5"}'
        values: '0+120x52 6390+150x267'
    alert_rule_test:
      - eval_time: 10m
        alertname: EtcdClientRequestsSlow
      - eval_time: 12m
        alertname: EtcdClientRequestsSlow
        exp_alerts:
          - exp_labels: { severity: warning, etcd_problem: slowness, job: etcd, instance: 'a:2379', etcd_cluster: prod, node: a, grpc_method: Range }
            exp_annotations:
              summary: "etcd member served client requests slowly."
              description: 'Member a:2379 (prod): at least 2.0 Range requests per second took over 500ms. Do now: Search its log output for took too long, then follow "Mitigation" in the runbook EtcdClientRequestsSlow.'
              diagnosis: ""
              runbook_url: "etcd-probe-exporter runbook EtcdClientRequestsSlow"
              dashboard_url: ""
      - eval_time: 76m
        alertname: EtcdClientRequestsSlow
  - name: 'Slow probes, large probe reads and slow maintenance do not warn'
    interval: 15s
    input_series:
      - series: 'grpc_server_handled_total{job="etcd",instance="a:2379",etcd_cluster="prod",grpc_service="etcdserverpb.KV",grpc_type="unary",grpc_method="Range",grpc_code="OK"}'
        values: '0+60x80'
      - series: 'grpc_server_handling_seconds_bucket{job="etcd",instance="a:2379",etcd_cluster="prod",grpc_service="etcdserverpb.KV",grpc_type="unary",grpc_method="Range",le="+Inf"}'
        values: '0+60x80'
      - series: 'grpc_server_handling_seconds_bucket{job="etcd",instance="a:2379",etcd_cluster="prod",grpc_service="etcdserverpb.KV",grpc_type="unary",grpc_method="Range",le="0.5"}'
        values: '0x80'
      - series: 'grpc_server_handled_total{job="etcd",instance="a:2379",etcd_cluster="prod",grpc_service="etcdserverpb.Maintenance",grpc_type="unary",grpc_method="Defragment",grpc_code="OK"}'
        values: '0+150x80'
      - series: 'grpc_server_handling_seconds_bucket{job="etcd",instance="a:2379",etcd_cluster="prod",grpc_service="etcdserverpb.Maintenance",grpc_type="unary",grpc_method="Defragment",le="+Inf"}'
        values: '0+150x80'
      - series: 'grpc_server_handling_seconds_bucket{job="etcd",instance="a:2379",etcd_cluster="prod",grpc_service="etcdserverpb.Maintenance",grpc_type="unary",grpc_method="Defragment",le="0.5"}'
        values: '0x80'
      - series: 'etcd_probe_attempts_total{job="probe",instance="x:10379",etcd_cluster="prod",etcd_endpoint="a:2379",operation="get"}'
        values: '0+15x80'
      - series: 'etcd_probe_duration_seconds_bucket{job="probe",instance="x:10379",etcd_cluster="prod",etcd_endpoint="a:2379",operation="get",le="0.5"}'
        values: '0x80'
      - series: 'etcd_probe_endpoint_watch_delay_beside_reads_seconds{job="probe",instance="x:10379",etcd_cluster="prod",etcd_endpoint="a:2379"}'
        values: '0.1x80'
    alert_rule_test:
      - eval_time: 15m
        alertname: EtcdClientRequestsSlow
  - name: 'Fast probes do not hide slow requests'
    interval: 15s
    input_series:
      - series: 'grpc_server_handled_total{job="etcd",instance="a:2379",etcd_cluster="prod",grpc_service="etcdserverpb.KV",grpc_type="unary",grpc_method="Range",grpc_code="OK"}'
        values: '0+30x80'
      - series: 'grpc_server_handling_seconds_bucket{job="etcd",instance="a:2379",etcd_cluster="prod",grpc_service="etcdserverpb.KV",grpc_type="unary",grpc_method="Range",le="+Inf"}'
        values: '0+30x80'
      - series: 'grpc_server_handling_seconds_bucket{job="etcd",instance="a:2379",etcd_cluster="prod",grpc_service="etcdserverpb.KV",grpc_type="unary",grpc_method="Range",le="0.5"}'
        values: '0+15x80'
      - series: 'etcd_probe_attempts_total{job="probe",instance="x:10379",etcd_cluster="prod",etcd_endpoint="a:2379",operation="get"}'
        values: '0+15x80'
      - series: 'etcd_probe_duration_seconds_bucket{job="probe",instance="x:10379",etcd_cluster="prod",etcd_endpoint="a:2379",operation="get",le="0.5"}'
        values: '0+15x80'
    alert_rule_test:
      - eval_time: 15m
        alertname: EtcdClientRequestsSlow
        exp_alerts:
          - exp_labels: { severity: warning, etcd_problem: slowness, job: etcd, instance: 'a:2379', etcd_cluster: prod, node: a, grpc_method: Range }
            exp_annotations:
              summary: "etcd member served client requests slowly."
              description: 'Member a:2379 (prod): at least 1.0 Range requests per second took over 500ms. Do now: Search its log output for took too long, then follow "Mitigation" in the runbook EtcdClientRequestsSlow.'
              diagnosis: ""
              runbook_url: "etcd-probe-exporter runbook EtcdClientRequestsSlow"
              dashboard_url: ""
