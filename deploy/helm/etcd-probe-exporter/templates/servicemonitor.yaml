{{- $members := list }}
{{- if and (include "exporter.enabled" .) (eq (include "exporter.membersKind" .) "ServiceMonitor") }}
  {{- $members = include "exporter.memberTargets" . | fromJsonArray }}
{{- end }}
{{- if and (include "exporter.enabled" .) (or .Values.serviceMonitor.enabled $members) }}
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
  {{- /* OpenShift's CRD lacks this field before 4.18, and its Prometheus does not ingest native histograms. */}}
  {{- if and $values.scrapeClassicHistograms (not (include "exporter.usesUserWorkloadMonitoring" .)) }}
  scrapeClassicHistograms: true
  {{- end }}
  {{- with $values.targetLabels }}
  targetLabels: {{ toJson . }}
  {{- end }}
  endpoints:
    {{- if $values.enabled }}
    - port: metrics
      {{- include "exporter.endpointSettings" (list . $values) | nindent 6 }}
      relabelings:
        # The job label defaults to the Service name, which would match the etcd mixin's job=~".*etcd.*" selector.
        - { action: replace, targetLabel: job, replacement: kv-probe }
        - { action: replace, sourceLabels: [__meta_kubernetes_pod_node_name], targetLabel: node }
        {{- with $values.relabelings }}{{ toYaml . | nindent 8 }}{{ end }}
    {{- end }}
    {{- range $members }}
    - port: metrics
      path: /etcd/metrics
      params: {{ toJson .params }}
      {{- include "exporter.endpointSettings" (list $ $.Values.scrapeConfig) | nindent 6 }}
      relabelings:
        {{- toYaml .relabelings | nindent 8 }}
        - { action: replace, targetLabel: job, replacement: kv-members }
        - { action: replace, sourceLabels: [__param_cluster], targetLabel: etcd_cluster }
        - { action: replace, sourceLabels: [__param_endpoint], targetLabel: etcd_endpoint }
        - { action: replace, sourceLabels: [__param_endpoint], targetLabel: instance }
        # These labels describe the exporter, and a new pod must not start new series for a member.
        - { action: labeldrop, regex: "container|endpoint|namespace|pod|service" }
        {{- with $.Values.scrapeConfig.relabelings }}{{ toYaml . | nindent 8 }}{{ end }}
    {{- end }}
{{- end }}
