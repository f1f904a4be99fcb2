# Scrapes etcd's own metrics through the exporter, which holds the client certificate. A ServiceMonitor cannot use HTTP service discovery.
apiVersion: monitoring.coreos.com/v1alpha1
kind: ScrapeConfig
metadata:
  name: etcd
  labels: { app.kubernetes.io/name: etcd-probe-exporter }
spec:
  scrapeInterval: 15s
  httpSDConfigs:
    # Prometheus may run in a different namespace. Each overlay replaces NAMESPACE with its own.
    - url: http://etcd-probe-exporter.NAMESPACE.svc:10379/sd/etcd
  # The CRD adds a missing action, and kubectl apply would then report a change every time.
  relabelings: [{ action: replace, targetLabel: job, replacement: kv-members }]
