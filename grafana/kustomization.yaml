# Dashboard ConfigMaps for the Grafana sidecar, which loads them from any namespace in kube-prometheus-stack. If you do not use the
# sidecar, remove this component from the overlay.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
generatorOptions:
  disableNameSuffixHash: true # a new ConfigMap name would duplicate the dashboard
  labels: { grafana_dashboard: "1" }
configMapGenerator:
  - name: etcd-probe-exporter-etcd-overview
    files: [dashboards/etcd-overview.json]
  - name: etcd-probe-exporter-etcd-cluster
    files: [dashboards/etcd-cluster.json]
  - name: etcd-probe-exporter-etcd-disk-network
    files: [dashboards/etcd-disk-network.json]
