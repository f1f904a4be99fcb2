# Values for the etcd-probe-exporter chart on kubeadm with kube-prometheus-stack. See docs/kubernetes.md.
image:
  registry: registry.example.com # EDIT: the registry that has the exporter's image

etcd:
  distribution: kubeadm
  name: prod # the etcd_cluster label, which must be unique for each etcd cluster

kubePrometheusStack:
  release: kube-prometheus-stack # EDIT: the stack's Helm release name (helm list -A)

prometheusRule:
  settings:
    dashboard_url: https://grafana.example.com # EDIT: Grafana's URL, for the links in alerts
