{{- if and (include "exporter.enabled" .) .Values.scrapeConfig.enabled }}
{{- $values := .Values.scrapeConfig }}
{{- $credentials := include "exporter.scrapeCredentials" . }}
apiVersion: monitoring.coreos.com/v1alpha1
kind: ScrapeConfig
metadata: {{- include "exporter.operatorMetadata" (list . $values) | nindent 2 }}
spec:
  scrapeInterval: {{ $values.interval }}
  {{- with $values.scrapeTimeout }}
  scrapeTimeout: {{ . }}
  {{- end }}
  {{- with $credentials }}{{ nindent 2 . }}{{ end }}
  httpSDConfigs:
    - url: {{ include "exporter.scheme" . }}://{{ include "exporter.fullname" . }}.{{ include "exporter.namespace" . }}.svc:{{ include "exporter.servicePort" . }}/sd/etcd
      {{- with $credentials }}{{ nindent 6 . }}{{ end }}
  relabelings:
    - { action: replace, targetLabel: job, replacement: kv-members }
    {{- if has .Values.etcd.distribution (list "k3s" "rke2") }}
    # A member's name is its Node's name and a random suffix (k3s, pkg/etcd/etcd.go: setName).
    - { action: replace, sourceLabels: [etcd_member], regex: "(.+)-[0-9a-f]{8}", targetLabel: node }
    {{- else if .Values.etcd.distribution }}
    # A member is named after its Node.
    - { action: replace, sourceLabels: [etcd_member], targetLabel: node }
    {{- end }}
    {{- with $values.relabelings }}{{ toYaml . | nindent 4 }}{{ end }}
  {{- with $values.metricRelabelings }}
  metricRelabelings: {{- toYaml . | nindent 4 }}
  {{- end }}
{{- end }}
