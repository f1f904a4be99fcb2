{{- with .Values.serviceMonitor }}
{{- if .enabled }}
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: {{ include "exporter.fullname" $ }}
  namespace: {{ $.Release.Namespace }}
  labels: {{- include "exporter.operatorLabels" (list $ .additionalLabels) | nindent 4 }}
spec:
  selector:
    matchLabels: {{- include "exporter.selector" $ | nindent 6 }}
  {{- if .scrapeClassicHistograms }}
  scrapeClassicHistograms: true
  {{- end }}
  endpoints:
    - port: metrics
      interval: {{ .interval }}
      # The job label defaults to the Service name, which would match the etcd mixin's job=~".*etcd.*" selector.
      relabelings: [{ targetLabel: job, replacement: kv-probe }]
{{- end }}
{{- end }}
