# Values for the etcd-probe-exporter chart, for an etcd cluster in a StatefulSet. See docs/kubernetes.md.
image:
  registry: registry.example.com # EDIT: the registry that has the exporter's image

etcd:
  name: app # the etcd_cluster label, which must be unique for each etcd cluster
  # EDIT: one URL for each pod, as POD.SERVICE.NAMESPACE.svc.cluster.local, where SERVICE is the StatefulSet's serviceName.
  # Do not use the Service's own name, which leads to an arbitrary member.
  endpoints:
    - http://etcd-0.etcd.default.svc.cluster.local:2379
    - http://etcd-1.etcd.default.svc.cluster.local:2379
    - http://etcd-2.etcd.default.svc.cluster.local:2379
  # With TLS, change the URLs to https, and name a Secret in the exporter's namespace that has ca.crt, tls.crt and tls.key.
  # With authentication, the certificate's common name must be a user that can read and write /etcd-probe/.
  # existingSecret: etcd-client
  # Bitnami's chart enables authentication by default, and generates a password for root. Create a user that can read and write
  # /etcd-probe/, and put its password under the key "password" of a Secret in the exporter's namespace.
  # auth: {username: prober, existingSecret: etcd-prober}
  # Milvus sets etcd's election timeout to 2.5s. Repeat it here, and as election_timeout in prometheusRule.settings.
  # probe: {election_timeout: 2500ms}

kubePrometheusStack:
  release: kube-prometheus-stack # EDIT: the stack's Helm release name (helm list -A)

# EDIT: where pages and tickets go. Remove this section if your Alertmanager's own routes match these alerts.
alertmanagerConfig:
  receivers:
    pages:
      pagerdutyConfigs: [{ routingKey: { name: etcd-receivers, key: pagerduty } }]
    tickets:
      slackConfigs: [{ apiURL: { name: etcd-receivers, key: slack } }]

# The links in a notification. Use addresses that the on-call engineer's phone can open.
prometheusRule:
  settings:
    dashboard_url: https://grafana.example.com # EDIT: Grafana's URL
    runbook_url: https://git.example.com/etcd-probe-exporter/blob/main/rules/runbooks/{name}.md # EDIT: your copy of this repository

# With an Ingress, PagerDuty and Slack also link to the status page. It has no login by default, so use an internal host name.
# ingress: { enabled: true, hosts: [etcd-probe.example.com] }
