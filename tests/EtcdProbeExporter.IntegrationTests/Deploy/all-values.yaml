# Sets the chart's optional values for a Deployment. The unit tests and the integration tests share this file.
etcd:
  endpoints: [https://10.90.4.97:2379]
  existingSecret: etcd-client
  metricsUrl: "http://{host}:2381/metrics"
  auth: { username: prober, existingSecret: etcd-password }
journal: { enabled: true, maxSize: 8MiB, storageClass: fast, size: 100Mi }
backups: { volume: { persistentVolumeClaim: { claimName: backups } }, patterns: [/backup/*.db] }
disk: { volume: { emptyDir: {} }, interval: 30s }
web:
  tlsSecret: web
  config:
    basic_auth_users: { prometheus: $2y$10$aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa }
  scrape:
    basicAuth: { username: { name: scrape, key: username }, password: { name: scrape, key: password } }
global: { imageRegistry: registry.example.com, imagePullSecrets: [registry] }
commonLabels: { team: platform }
commonAnnotations: { owner: platform }
annotations: { a: b }
revisionHistoryLimit: 2
podDisruptionBudget: { maxUnavailable: 1 }
serviceAccount: { create: true, annotations: { a: b } }
extraEnvFrom: [{ secretRef: { name: environment } }]
extraVolumes: [{ name: scratch, emptyDir: {} }]
extraVolumeMounts: [{ name: scratch, mountPath: /scratch }]
extraContainers:
  - &container
    name: proxy
    image: registry.example.com/proxy:1
    securityContext: { allowPrivilegeEscalation: false, capabilities: { drop: [ALL] } }
initContainers: [{ <<: *container, name: setup }]
extraManifests:
  - { apiVersion: v1, kind: ConfigMap, metadata: { name: "{{ .Release.Name }}-extra", namespace: "{{ .Release.Namespace }}" } }
topologySpreadConstraints: [{ maxSkew: 1, topologyKey: topology.kubernetes.io/zone, whenUnsatisfiable: ScheduleAnyway }]
dnsConfig: { options: [{ name: ndots, value: "1" }] }
hostAliases: [{ ip: 10.90.4.97, hostnames: [etcd-1] }]
service: { type: NodePort, port: 443, nodePort: 30379, ipFamilyPolicy: PreferDualStack }
ingress: { enabled: true, ingressClassName: nginx, hosts: [probe.example.com], tls: [{ secretName: ingress }] }
networkPolicy:
  enabled: true
  from: [{ namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: default } } }]
  egress: [{ ports: [{ port: 2379 }] }]
serviceMonitor: &monitor
  namespace: default
  scrapeTimeout: 10s
  annotations: { a: b }
  relabelings: [{ targetLabel: env, replacement: prod }]
  metricRelabelings: [{ action: drop, sourceLabels: [__name__], regex: dotnet_.* }]
scrapeConfig: *monitor
prometheusRule: { namespace: default, watchdog: true, interval: 30s, settings: { object_labels: a=b } }
alertmanagerConfig:
  namespace: default
  additionalLabels: { a: b }
  receivers: { pages: { pagerdutyConfigs: [{ routingKey: { name: receivers, key: pagerduty } }] } }
dashboards: { namespace: default, additionalLabels: { a: b } }
