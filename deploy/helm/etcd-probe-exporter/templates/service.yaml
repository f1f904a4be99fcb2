apiVersion: v1
kind: Service
metadata:
  name: {{ include "exporter.fullname" . }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "exporter.labels" . | nindent 4 }}
    {{- with .Values.service.labels }}{{ toYaml . | nindent 4 }}{{ end }}
  {{- with .Values.service.annotations }}
  annotations: {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  {{- if eq .Values.etcd.distribution "kubeadm-sidecar" }}
  selector: { component: etcd, tier: control-plane } # labels that kubeadm sets on the etcd pods
  {{- else }}
  selector: {{- include "exporter.selector" . | nindent 4 }}
  {{- end }}
  ports: [{ name: metrics, port: 10379, targetPort: metrics }]
