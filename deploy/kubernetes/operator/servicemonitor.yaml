# Scrapes every exporter pod.
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: etcd-probe-exporter
  labels: { app.kubernetes.io/name: etcd-probe-exporter }
spec:
  selector:
    matchLabels: { app.kubernetes.io/name: etcd-probe-exporter }
  # Keeps the classic buckets, which two alerts need, when Prometheus ingests native histograms.
  scrapeClassicHistograms: true
  endpoints:
    - port: metrics
      interval: 15s
      # The CRD adds a missing action, and kubectl apply would then report a change every time.
      relabelings:
        # The job label defaults to the Service name, which would match the etcd mixin's job=~".*etcd.*" selector.
        - { action: replace, targetLabel: job, replacement: kv-probe }
        - { action: replace, sourceLabels: [__meta_kubernetes_pod_node_name], targetLabel: node }
