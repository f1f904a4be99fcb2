# Three values are enough: where etcd is, the secret with a client certificate for it, and the release of kube-prometheus-stack.

etcd:
  # Whose etcd: kubeadm, k3s or rke2 is that of this Kubernetes. The exporter then runs on each of its nodes, with their certificates, and the
  # release belongs into the namespace kube-system. kubeadm-sidecar: it runs in etcd's own pods, which kubeadm makes (docs/kubernetes.md).
  # Empty: any other, at the endpoints below.
  distribution: ""
  # https://10.90.4.97:2379 and so on
  endpoints: []
  # A secret in the namespace of the release, with ca.crt, tls.crt and tls.key. Empty: etcd is spoken to without a client certificate.
  existingSecret: ""
  # The label etcd_cluster: another one for each cluster.
  name: prod
  # interval, timeout, write and the others of docs/configuration.md
  probe: {}

kubePrometheusStack:
  # The name of its release (helm list -A), whose operator ignores objects without it. Empty: no such label.
  release: kube-prometheus-stack

# The exporter's whole configuration file, where the values above do not say enough: several clusters, users, backups.
config: {}

image:
  registry: ""
  repository: etcd-probe-exporter
  # The chart's appVersion, unless set.
  tag: ""
  digest: ""
  pullPolicy: IfNotPresent
imagePullSecrets: []

nameOverride: ""
fullnameOverride: ""

# Of the Deployment; a second one is a second, independent witness.
replicas: 1

extraArgs: []
extraEnv: []
# Secrets beside the one above: {name: volume, secretName: secret, mountPath: /folder}
extraSecretMounts: []

podAnnotations: {}
podLabels: {}
# Each of these replaces what the way of running needs by itself.
podSecurityContext: {}
securityContext: {}
nodeSelector: {}
tolerations: []
affinity: {}
priorityClassName: ""

resources:
  requests: { cpu: 50m, memory: 96Mi }
  limits: { memory: 1Gi } # no CPU limit: throttling would be measured as latency of etcd

# Both speak of the exporter alone: a sick etcd must never restart the one who reports it.
livenessProbe:
  httpGet: { path: /-/healthy, port: metrics }
readinessProbe:
  httpGet: { path: /-/ready, port: metrics }

service:
  annotations: {}
  labels: {}

# The Prometheus operator's objects. The exporter itself:
serviceMonitor:
  enabled: true
  interval: 15s
  additionalLabels: {}
  # Where Prometheus stores native histograms, it would drop the classic buckets, which two alerts need. An old operator does not know the field.
  scrapeClassicHistograms: true

# Etcd's own metrics, which come through the exporter:
scrapeConfig:
  enabled: true
  interval: 15s
  additionalLabels: {}

# The alert rules. They are for all clusters: one release is enough to bring them.
prometheusRule:
  enabled: true
  additionalLabels: {}

# The dashboards, as ConfigMaps that Grafana's sidecar loads. One release is enough here, too.
dashboards:
  enabled: true
  label: grafana_dashboard
  labelValue: "1"
  annotations: {}
