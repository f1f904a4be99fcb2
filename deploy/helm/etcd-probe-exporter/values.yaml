# Most installations set only etcd.distribution (or etcd.endpoints and etcd.existingSecret) and kubePrometheusStack.release.

etcd:
  # Selects which etcd to probe and how the exporter is deployed:
  #   kubeadm, k3s, rke2  This Kubernetes cluster's own etcd. Runs a DaemonSet on the etcd nodes and uses their certificates.
  #                       Install the release in the kube-system namespace.
  #   kubeadm-sidecar     The exporter runs as a sidecar in kubeadm's etcd static pods (see docs/kubernetes.md).
  #   ""                  Any other etcd cluster. Runs a Deployment that probes etcd.endpoints.
  distribution: ""
  # etcd client URLs, such as https://10.90.4.97:2379.
  endpoints: []
  # Name of a Secret in the release namespace that contains ca.crt, tls.crt and tls.key. If empty, no client certificate is used.
  existingSecret: ""
  # Value of the etcd_cluster label. Must be unique for each etcd cluster.
  name: prod
  # Probe settings, such as interval, timeout and write. See docs/configuration.md.
  probe: {}

kubePrometheusStack:
  # Helm release name of kube-prometheus-stack (helm list -A). Sets the "release" label, without which the stack's Prometheus ignores the
  # ServiceMonitor, ScrapeConfig and PrometheusRule. If empty, the label is omitted.
  release: kube-prometheus-stack

# Complete exporter configuration, which replaces the generated one. Use it for multiple clusters, authentication or backup monitoring.
config: {}

image:
  registry: ""
  repository: etcd-probe-exporter
  # Defaults to the chart's appVersion.
  tag: ""
  digest: ""
  pullPolicy: IfNotPresent
imagePullSecrets: []

nameOverride: ""
fullnameOverride: ""

# Number of replicas (Deployment only). Each replica probes etcd independently.
replicas: 1

extraArgs: []
extraEnv: []
# Additional Secrets to mount. Each item has the form {name: volume, secretName: secret, mountPath: /path}.
extraSecretMounts: []

podAnnotations: {}
podLabels: {}
# If set, each of these six values replaces the chart's default for the selected etcd.distribution.
podSecurityContext: {}
securityContext: {}
nodeSelector: {}
tolerations: []
affinity: {}
priorityClassName: ""

resources:
  requests: { cpu: 50m, memory: 96Mi }
  limits: { memory: 1Gi } # no CPU limit, because throttling would be measured as etcd latency

# These probes check only the exporter. An etcd outage must not restart the exporter that reports it.
livenessProbe:
  httpGet: { path: /-/healthy, port: metrics }
readinessProbe:
  httpGet: { path: /-/ready, port: metrics }

service:
  annotations: {}
  labels: {}

# Prometheus Operator ServiceMonitor for the exporter's metrics.
serviceMonitor:
  enabled: true
  interval: 15s
  additionalLabels: {}
  # Keeps the classic buckets, which two alerts need, when Prometheus ingests native histograms. Set to false for older Prometheus Operator
  # versions that do not support this field.
  scrapeClassicHistograms: true

# Prometheus Operator ScrapeConfig for etcd's own metrics, proxied through the exporter.
scrapeConfig:
  enabled: true
  interval: 15s
  additionalLabels: {}

# PrometheusRule with the alerting rules. The rules cover all etcd clusters, so enable them in only one release.
alertmanagerConfig:
  enabled: true
prometheusRule:
  enabled: true
  watchdog: false
  additionalLabels: {}

# Dashboard ConfigMaps for the Grafana sidecar. Enable them in only one release.
dashboards:
  enabled: true
  label: grafana_dashboard
  labelValue: "1"
  annotations: {}
