{{- if and (include "exporter.enabled" .) .Values.serviceMonitor.enabled }}
{{- $values := .Values.serviceMonitor }}
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata: {{- include "exporter.operatorMetadata" (list . $values) | nindent 2 }}
spec:
  selector:
    matchLabels: {{- include "exporter.selector" . | nindent 6 }}
  {{- if $values.namespace }}
  namespaceSelector:
    matchNames: [{{ include "exporter.namespace" . | quote }}]
  {{- end }}
  {{- if $values.scrapeClassicHistograms }}
  scrapeClassicHistograms: true
  {{- end }}
  {{- with $values.targetLabels }}
  targetLabels: {{ toJson . }}
  {{- end }}
  endpoints:
    - port: metrics
      interval: {{ $values.interval }}
      {{- with $values.scrapeTimeout }}
      scrapeTimeout: {{ . }}
      {{- end }}
      {{- if eq (include "exporter.scheme" .) "https" }}
      scheme: https
      {{- end }}
      {{- with include "exporter.scrapeCredentials" . }}{{ nindent 6 . }}{{ end }}
      relabelings:
        # The job label defaults to the Service name, which would match the etcd mixin's job=~".*etcd.*" selector.
        - { action: replace, targetLabel: job, replacement: kv-probe }
        - { action: replace, sourceLabels: [__meta_kubernetes_pod_node_name], targetLabel: node }
        {{- with $values.relabelings }}{{ toYaml . | nindent 8 }}{{ end }}
      {{- with $values.metricRelabelings }}
      metricRelabelings: {{- toYaml . | nindent 8 }}
      {{- end }}
{{- end }}
