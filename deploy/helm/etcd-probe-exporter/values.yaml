# Most installations set only image.registry, etcd.distribution (or etcd.endpoints and etcd.existingSecret), kubePrometheusStack.release,
# alertmanagerConfig.receivers and the two links in prometheusRule.settings.

# Set to false to install nothing. A parent chart can use this value as the condition of its dependency.
enabled: true

etcd:
  # Selects which etcd to probe and how the exporter is deployed:
  #   kubeadm, k3s, rke2, talos  This Kubernetes cluster's own etcd. Runs a DaemonSet on the etcd nodes and mounts their CA certificate and
  #                              client key pair. The namespace must allow privileged pods.
  #   talos-1.14                 The same for Talos 1.14 and later.
  #   openshift                  OpenShift's or OKD's own etcd. Runs an unprivileged DaemonSet on the etcd nodes (see docs/openshift.md).
  #   kubeadm-sidecar            The exporter runs as a sidecar in kubeadm's etcd static pods (see docs/kubernetes.md).
  #   ""                         Any other etcd cluster. Runs a Deployment that probes etcd.endpoints.
  distribution: ""
  # etcd client URLs, such as https://10.90.4.97:2379.
  endpoints: []
  # Name of a Secret that contains ca.crt, tls.crt and tls.key. It is mounted at /tls. If empty, no client certificate is used.
  # On OpenShift, it replaces credentialSync.
  existingSecret: ""
  # Value of the etcd_cluster label. Must be unique for each etcd cluster.
  name: prod
  # Probe settings, such as interval, timeout and write. See docs/configuration.md.
  # On k3s, RKE2 and OpenShift, election_timeout defaults to that of the distribution, and some alert thresholds follow it.
  probe: {}
  # URL of the members' own metrics, such as http://{host}:2381/metrics, if the client port does not serve them.
  metricsUrl: ""
  # etcd authentication. The Secret contains the key "password" and is mounted at /auth.
  auth:
    username: ""
    existingSecret: ""

# OpenShift only. A job copies the etcd client certificate and CA bundle from openshift-config, at installation and then on a schedule.
credentialSync:
  # An image with sh, base64, tr and kubectl. If empty, the cluster's own CLI image is used. In a disconnected cluster, run helm upgrade
  # before you prune that image's release from the mirror. helm template and Argo CD cannot look it up, and use the internal registry.
  image: ""
  schedule: "*/5 * * * *"

kubePrometheusStack:
  # Helm release name of kube-prometheus-stack (helm list -A). Sets the "release" label, without which the stack's Prometheus ignores the
  # ServiceMonitor, ScrapeConfig and PrometheusRule. If empty, the label is omitted.
  release: kube-prometheus-stack

# Complete exporter configuration, for example for multiple clusters. It replaces the generated one, so it cannot be combined with
# etcd.name, etcd.endpoints, etcd.probe, etcd.metricsUrl, etcd.auth.username or backups.patterns. A DaemonSet probes only one cluster.
# Repeat the distribution's metrics_url, probe.election_timeout and tls files from files/distributions.yaml, and set discover: true
# and probe.json_gateway: false. On OpenShift, the files are /tls/ca.crt, /tls/tls.crt and /tls/tls.key.
config: {}

# Keeps events and incidents across restarts.
journal:
  enabled: false
  # Such as 64MiB. If empty, the exporter's default applies.
  maxSize: ""
  # DaemonSet only: the directory on each node. On OpenShift, the journal is in an emptyDir volume and lasts as long as the pod.
  hostPath: /var/lib/etcd-probe-exporter
  # Deployment only: a PersistentVolumeClaim. If empty, the chart creates one, and deletes it on uninstall.
  # A pod with a claim stays on a failed node, and EtcdClusterNotMonitored pages. If another node can mount the claim meanwhile, add
  # tolerations with tolerationSeconds for node.kubernetes.io/not-ready and node.kubernetes.io/unreachable.
  existingClaim: ""
  storageClass: ""
  size: 1Gi

# Monitors the age and size of etcd backups.
backups:
  # A volume source that is mounted read-only at /backup, such as {persistentVolumeClaim: {claimName: etcd-backups}}. The exporter drops
  # all capabilities, so even root needs permission to list the directory.
  volume: {}
  # Such as [/backup/etcd-*.db].
  patterns: []

# Measures fsync latency on etcd's disk.
disk:
  # A volume source that is mounted at /disk, such as {hostPath: {path: /var/lib/etcd/etcd-probe-exporter, type: DirectoryOrCreate}}.
  volume: {}
  # Such as 10s. If empty, the exporter's default applies.
  interval: ""

# TLS and passwords for the exporter's own port. The kubelet's probes and the scrape configuration are adjusted to match.
web:
  # Name of a Secret that contains tls.crt, tls.key and ca.crt. It is mounted at /web-tls. Prometheus expects the certificate to be valid
  # for the Service's name, NAME.NAMESPACE.svc.
  tlsSecret: ""
  # Contents of --web.config.file, such as basic_auth_users or tls_server_config.client_auth_type. See docs/configuration.md.
  config: {}
  # Prometheus Operator tlsConfig and basicAuth for both jobs. Their Secrets, including tlsSecret, must be in the monitors' namespace.
  scrape:
    tlsConfig: {}
    basicAuth: {}

image:
  # The chart of a release defaults to the registry of its image. Without a registry the image is never pulled, so the nodes must have it.
  registry: ""
  repository: etcd-probe-exporter
  # Defaults to the chart's appVersion. Pin the image to the chart's own version, because an older one may reject the chart's settings.
  tag: ""
  # Selects the image instead of the tag.
  digest: ""
  pullPolicy: IfNotPresent
imagePullSecrets: []

global:
  # Overrides image.registry.
  imageRegistry: ""
  # Used if imagePullSecrets is empty.
  imagePullSecrets: []

nameOverride: ""
fullnameOverride: ""
namespaceOverride: ""
# Added to every resource. The labels are also added to the pods.
commonLabels: {}
commonAnnotations: {}

# Number of replicas (Deployment only). Each replica probes etcd independently.
replicas: 1
# Number of shards that config.clusters is divided among. Above 1, a StatefulSet with one pod per shard replaces the Deployment, and the other
# "Deployment only" values apply to it. The Service and the Ingress then lead to an arbitrary shard. Each shard gets its own journal claim,
# which outlives the release. Kubernetes rejects later changes to journal.enabled, size and storageClass until the StatefulSet is deleted.
# While the number shrinks, moved clusters are not probed until their new shard restarts.
shards: 1
# Annotations of the Deployment, StatefulSet or DaemonSet.
annotations: {}
# The updateStrategy of the DaemonSet or StatefulSet, or the Deployment's strategy.
updateStrategy: {}
revisionHistoryLimit: null
# Deployment only. Fields of a PodDisruptionBudget, such as {maxUnavailable: 1}.
podDisruptionBudget: {}

# The exporter does not use the Kubernetes API, so no token is mounted.
serviceAccount:
  create: false
  name: ""
  annotations: {}

extraArgs: []
extraEnv: []
extraEnvFrom: []
# Additional Secrets to mount. Each item has the form {name: volume, secretName: secret, mountPath: /path}.
extraSecretMounts: []
extraVolumes: []
extraVolumeMounts: []
extraContainers: []
initContainers: []
# Additional resources, as objects or strings. They are rendered as templates.
extraManifests: []

podAnnotations: {}
podLabels: {}
# If set, each of these six values replaces the chart's default for the selected etcd.distribution. A DaemonSet keeps running as the owner
# of the client key, and with the distribution's SELinux type, unless you choose another user or set seLinuxOptions.
# On OpenShift, a nodeSelector or a required node affinity turns off the default placement on arbiter nodes.
podSecurityContext: {}
securityContext: {}
nodeSelector: {}
tolerations: []
affinity: {}
priorityClassName: ""
topologySpreadConstraints: []
dnsConfig: {}
hostAliases: []

resources:
  requests: { cpu: 50m, memory: 96Mi }
  limits: { memory: 1Gi } # no CPU limit, because throttling would be measured as etcd latency

# These probes check only the exporter. An etcd outage must not restart the exporter that reports it.
livenessProbe:
  httpGet: { path: /-/healthy, port: metrics }
readinessProbe:
  httpGet: { path: /-/ready, port: metrics }

service:
  type: ClusterIP
  port: 10379
  nodePort: null
  ipFamilyPolicy: ""
  annotations: {}
  labels: {}

# Exposes the status page and the runbooks. They require no password unless web.config sets one.
ingress:
  enabled: false
  ingressClassName: ""
  # Host names. The first is the default for prometheusRule.settings.runbook_url.
  hosts: []
  tls: []
  annotations: {}
  labels: {}

# Deployment and OpenShift only. Allows ingress to the exporter's port.
networkPolicy:
  enabled: false
  # Allowed sources. If empty, all are allowed.
  from: []
  # Egress rules. If empty, this policy does not restrict egress. The exporter needs DNS and ports 2379, 2380 and the metrics port.
  egress: []

# Prometheus Operator ServiceMonitor for the exporter's metrics. Here and below, an empty namespace means the exporter's.
serviceMonitor:
  enabled: true
  namespace: ""
  interval: 15s
  scrapeTimeout: ""
  additionalLabels: {}
  annotations: {}
  targetLabels: []
  # Applied after the chart's own, which set job and node.
  relabelings: []
  metricRelabelings: []
  # Keeps the classic buckets, which two alerts need, when Prometheus ingests native histograms. Set to false for older Prometheus Operator
  # versions that do not support this field. It has no effect on OpenShift.
  scrapeClassicHistograms: true

# Prometheus Operator ScrapeConfig for etcd's own metrics, proxied through the exporter.
scrapeConfig:
  enabled: true
  # ScrapeConfig, or ServiceMonitor to add endpoints to the ServiceMonitor instead. The namespace, labels and annotations below then have no
  # effect. If empty, ServiceMonitor is used on OpenShift and on clusters that lack the ScrapeConfig CRD.
  # With ServiceMonitor, a Deployment's discovered members and shards are not scraped. The targets of a Deployment, k3s and RKE2 lack the
  # etcd_member label that the inhibition rules need. For the sidecar, etcd.name must match the name in its clusters.yml.
  kind: ""
  namespace: ""
  interval: 15s
  scrapeTimeout: ""
  additionalLabels: {}
  annotations: {}
  relabelings: []
  metricRelabelings: []

# PrometheusRule with the alerting rules. The rules cover all etcd clusters, so enable them in only one release.
prometheusRule:
  enabled: true
  namespace: ""
  additionalLabels: {}
  annotations: {}
  # How often the rules are evaluated. The published times to a page assume 15s. If "", Prometheus's evaluation interval applies.
  interval: 15s
  # Installs EtcdProbeWatchdog, which always fires. Route it first, because kube-prometheus-stack discards only the alert named Watchdog.
  # If null, helm upgrade keeps the alert if it is installed. helm template and Argo CD cannot check that, so set true to keep it there.
  watchdog: null
  # Alerts to omit, such as {EtcdTermDivergence: true}.
  disabled: {}
  # The keys of "etcd-probe-exporter rules --values", dotted or nested (see docs/rules.md). For example:
  #   profile: slow-disk
  #   EtcdWalFsyncSlow.page: 1s
  #   labels.env: prod
  # The status page and check use the same thresholds. They take precedence over rules.values in "config".
  # election_timeout changes only the thresholds. Prefer etcd.probe.election_timeout on k3s, RKE2 and OpenShift.
  # The chart adds its own clusters to required_clusters. List those of other releases there.
  # scrape_interval follows the two intervals above if one is longer than 15s.
  settings:
    # Grafana's base URL. If empty, alerts link to the status page at a pod's IP address.
    dashboard_url: ""
    # Such as https://etcd-probe.example.com/runbooks/{name}. If empty, alerts link to the Ingress or else to a pod's IP address.
    runbook_url: ""

# AlertmanagerConfig with inhibition rules, so that a hung disk pages once. It is installed with the PrometheusRule, if the cluster has the
# CRD. The operator applies it only to alerts whose namespace label is its own namespace, so every alert gets that label.
alertmanagerConfig:
  enabled: true
  namespace: ""
  additionalLabels: {}
  annotations: {}
  # Each receiver adds an AlertmanagerConfig with a route. Leave them empty if your own routes match these alerts, or both would notify.
  # Write a receiver as in an AlertmanagerConfig, without its name. Its Secrets must be in the namespace above, or else in the release's.
  # For PagerDuty, Slack and email, the chart fills in the notification text and links that you do not set, and enables sendResolved.
  receivers:
    # For critical alerts, such as {pagerdutyConfigs: [{routingKey: {name: etcd-receivers, key: pagerduty}}]}.
    pages: {}
    # For warnings, such as {slackConfigs: [{apiURL: {name: etcd-receivers, key: slack}}]}.
    tickets: {}

# Dashboard ConfigMaps for the Grafana sidecar. Enable them in only one release.
dashboards:
  enabled: true
  namespace: ""
  label: grafana_dashboard
  labelValue: "1"
  additionalLabels: {}
  annotations: {}
