# Prometheus uses this Service to discover the etcd members and scrape their metrics. Any pod can respond, because all probe the same members.
apiVersion: v1
kind: Service
metadata:
  name: etcd-probe-exporter
  labels: { app.kubernetes.io/name: etcd-probe-exporter }
spec:
  selector: { app.kubernetes.io/name: etcd-probe-exporter }
  ports: [{ name: metrics, port: 10379, targetPort: metrics }]
