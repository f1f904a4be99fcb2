# Values for the kube-prometheus-stack chart. See docs/kubernetes.md.
# Helm replaces lists. For an existing stack, merge these entries into your own values instead, as step 3 there shows.

# The exporter's chart scrapes etcd, so each member would count twice. This also removes the stack's own etcd alerts.
kubeEtcd:
  enabled: false

alertmanager:
  config:
    route:
      routes:
        # Keep this route first. The stack groups alerts by namespace, so a page would wait up to 5 minutes behind a warning.
        - matchers: ['alertname =~ "Etcd.+"', 'severity = "critical"']
          receiver: pager
          group_by: [etcd_cluster, cluster]
          group_wait: 10s
          group_interval: 30s
          routes:
            # Outages, slowness and resources that run out each form a group, so that an acknowledged page hides no other problem.
            - matchers: ['alertname =~ "EtcdClusterWritesFailing|EtcdClusterReadsFailing|EtcdQuorumLost|EtcdNoLeader|EtcdWriteErrorBudgetBurn|EtcdAlarmNoSpace|EtcdClusterNotMonitored|EtcdSplitBrain|EtcdConsistencyViolation|EtcdDataRolledBack|EtcdAlarmCorrupt"']
            - matchers: ['alertname =~ "EtcdWalFsyncSlow|EtcdWalFsyncStalled|EtcdBackendCommitSlow|EtcdWriteLatencyBudgetBurn"']
            - matchers: ['alertname =~ "EtcdCertificateExpiring|EtcdDatabaseFillingUp|EtcdDiskSpaceLow"']
        # The stack's default route.
        - matchers: ['alertname = "Watchdog"']
          receiver: "null"
    receivers:
      # The stack's default receiver, which discards all other alerts, including etcd's warnings.
      - name: "null"
      # Use this receiver only for etcd's alerts. Its text is in rules/etcd.tmpl. rules/alertmanager.yml has receivers for Slack and email.
      - name: pager
        pagerduty_configs:
          - routing_key: YOUR-INTEGRATION-KEY # EDIT
            description: '{{ block "etcd.title" . }}{{ end }} [{{ (index (or .Alerts.Firing .Alerts) 0).Labels.alertname }}{{ if not .CommonLabels.alertname }} and others{{ end }} in {{ with .CommonLabels.cluster }}{{ urlquery . }}/{{ end }}{{ urlquery (or .CommonLabels.etcd_cluster .CommonLabels.job) }}]'
            details: { firing: '{{ block "etcd.text" . }}{{ end }}', resolved: "" }
