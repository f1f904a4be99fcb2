{{- if ne .Values.etcd.distribution "kubeadm-sidecar" }}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "exporter.fullname" . }}
  namespace: {{ .Release.Namespace }}
  labels: {{- include "exporter.labels" . | nindent 4 }}
data: # the exporter reloads changes automatically
  clusters.yml: |
    {{- include "exporter.config" . | nindent 4 }}
{{- end }}
