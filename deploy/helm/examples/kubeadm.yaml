# Values for the etcd-probe-exporter chart on kubeadm with kube-prometheus-stack. See docs/kubernetes.md.
image:
  registry: registry.example.com # EDIT: the registry that has the exporter's image

etcd:
  distribution: kubeadm
  name: prod # the etcd_cluster label, which must be unique for each etcd cluster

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
