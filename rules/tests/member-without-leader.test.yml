# EtcdEndpointNoLeader. The cluster's name is the case. The paging scorecard has real elections, restarts and a lost quorum.
rule_files: [../etcd-probe.rules.yml]
group_eval_order: [etcd-probe-identity, etcd-probe-outage, etcd-probe-cluster, etcd-probe-endpoint, etcd-probe-budget-sources, etcd-probe-error-budget, etcd-probe-upkeep]
evaluation_interval: 15s
tests:
  - name: 'A voter without a leader pages after a minute, and resolves'
    interval: 15s
    input_series:
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="a:2379",job="any",instance="x:10379"}', values: '1x40' }
      - { series: 'etcd_probe_endpoint_state{etcd_cluster="prod",etcd_endpoint="a:2379",state="no_leader",job="any",instance="x:10379"}', values: '0x3 1x11 0x24' }
      - { series: 'etcd_probe_success{etcd_cluster="prod",etcd_endpoint="a:2379",operation="get",job="any",instance="x:10379"}', values: '1x3 0x11 1x24' }
      - { series: 'etcd_probe_cluster_success{etcd_cluster="prod",operation="get",job="any",instance="x:10379"}', values: '1x40' }
    alert_rule_test:
      - { eval_time: 1m45s, alertname: EtcdEndpointNoLeader }
      - eval_time: 2m
        alertname: EtcdEndpointNoLeader
        exp_alerts:
          - exp_labels: { severity: critical, etcd_problem: member, etcd_cluster: prod, etcd_endpoint: 'a:2379', node: a }
            exp_annotations:
              summary: "etcd member accepts clients but has no leader."
              description: 'a:2379 on node a (prod) has had no leader for 1 minute. Requests through it fail, while the rest of the cluster works. Do now: Read its log output for peer connection errors, then follow "Mitigation" in the runbook EtcdEndpointNoLeader.'
              diagnosis: ""
              runbook_url: "etcd-probe-exporter runbook EtcdEndpointNoLeader"
              dashboard_url: ""
      - { eval_time: 7m, alertname: EtcdEndpointNoLeader }
  - name: 'A learner, a removed member, an election and a lost quorum do not page as a voter without a leader'
    interval: 15s
    input_series:
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="voter",etcd_endpoint="a:2379",job="any",instance="x:10379"}', values: '1x40' }
      - { series: 'etcd_probe_endpoint_state{etcd_cluster="voter",etcd_endpoint="a:2379",state="no_leader",job="any",instance="x:10379"}', values: '0x3 1x36' }
      - { series: 'etcd_probe_success{etcd_cluster="voter",etcd_endpoint="a:2379",operation="get",job="any",instance="x:10379"}', values: '1x3 0x36' }
      - { series: 'etcd_probe_cluster_success{etcd_cluster="voter",operation="get",job="any",instance="x:10379"}', values: '1x40' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="learner",etcd_endpoint="a:2379",job="any",instance="x:10379"}', values: '1x40' }
      - { series: 'etcd_probe_endpoint_state{etcd_cluster="learner",etcd_endpoint="a:2379",state="learner",job="any",instance="x:10379"}', values: '0x3 1x36' }
      - { series: 'etcd_probe_success{etcd_cluster="learner",etcd_endpoint="a:2379",operation="get",job="any",instance="x:10379"}', values: '1x3 0x36' }
      - { series: 'etcd_probe_cluster_success{etcd_cluster="learner",operation="get",job="any",instance="x:10379"}', values: '1x40' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="removed",etcd_endpoint="a:2379",job="any",instance="x:10379"}', values: '1x40' }
      - { series: 'etcd_probe_endpoint_state{etcd_cluster="removed",etcd_endpoint="a:2379",state="no_leader",job="any",instance="x:10379"}', values: '0x3 1x36' }
      - { series: 'etcd_probe_success{etcd_cluster="removed",etcd_endpoint="a:2379",operation="get",job="any",instance="x:10379"}', values: '1x3 0x36' }
      - { series: 'etcd_probe_cluster_success{etcd_cluster="removed",operation="get",job="any",instance="x:10379"}', values: '1x40' }
      - { series: 'etcd_probe_endpoint_cause_info{etcd_cluster="removed",etcd_endpoint="a:2379",cause="removed",job="any",instance="x:10379"}', values: '_x4 1x36' }
      # With a probe interval of a minute, one election leaves the state for that long.
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="election",etcd_endpoint="a:2379",job="any",instance="x:10379"}', values: '1x40' }
      - { series: 'etcd_probe_endpoint_state{etcd_cluster="election",etcd_endpoint="a:2379",state="no_leader",job="any",instance="x:10379"}', values: '0x3 1x4 0x31' }
      - { series: 'etcd_probe_success{etcd_cluster="election",etcd_endpoint="a:2379",operation="get",job="any",instance="x:10379"}', values: '1x3 0x3 1x32' }
      - { series: 'etcd_probe_cluster_success{etcd_cluster="election",operation="get",job="any",instance="x:10379"}', values: '1x40' }
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="quorum-lost",etcd_endpoint="a:2379",job="any",instance="x:10379"}', values: '1x40' }
      - { series: 'etcd_probe_endpoint_state{etcd_cluster="quorum-lost",etcd_endpoint="a:2379",state="no_leader",job="any",instance="x:10379"}', values: '0x3 1x36' }
      - { series: 'etcd_probe_success{etcd_cluster="quorum-lost",etcd_endpoint="a:2379",operation="get",job="any",instance="x:10379"}', values: '1x3 0x36' }
      - { series: 'etcd_probe_cluster_success{etcd_cluster="quorum-lost",operation="get",job="any",instance="x:10379"}', values: '1x3 0x36' }
    promql_expr_test:
      - expr: 'group by (etcd_cluster) (last_over_time(ALERTS{alertstate="firing",alertname="EtcdEndpointNoLeader"}[1d]))'
        eval_time: 9m
        exp_samples:
          - { labels: '{etcd_cluster="voter"}', value: 1 }
  - name: 'The page has the step of a diagnosis that explains it'
    interval: 15s
    input_series:
      - { series: 'etcd_probe_endpoint_configured{etcd_cluster="prod",etcd_endpoint="a:2379",job="any",instance="x:10379"}', values: '1x12' }
      - { series: 'etcd_probe_endpoint_state{etcd_cluster="prod",etcd_endpoint="a:2379",state="no_leader",job="any",instance="x:10379"}', values: '1x12' }
      - { series: 'etcd_probe_success{etcd_cluster="prod",etcd_endpoint="a:2379",operation="get",job="any",instance="x:10379"}', values: '0x12' }
      - { series: 'etcd_probe_cluster_success{etcd_cluster="prod",operation="get",job="any",instance="x:10379"}', values: '1x12' }
      - { series: 'etcd_probe_cluster_diagnosis_rank{etcd_cluster="prod",diagnosis="a has no leader.",first_step="Repair the peer connection.",job="any",instance="x:10379"}', values: '3x12' }
    alert_rule_test:
      - eval_time: 2m
        alertname: EtcdEndpointNoLeader
        exp_alerts:
          - exp_labels: { severity: critical, etcd_problem: member, etcd_cluster: prod, etcd_endpoint: 'a:2379', node: a }
            exp_annotations:
              summary: "etcd member accepts clients but has no leader."
              description: 'a:2379 on node a (prod) has had no leader for 1 minute. Requests through it fail, while the rest of the cluster works. Do now: Read its log output for peer connection errors, then follow "Mitigation" in the runbook EtcdEndpointNoLeader.'
              diagnosis: "a has no leader."
              runbook_url: "etcd-probe-exporter runbook EtcdEndpointNoLeader"
              dashboard_url: ""
