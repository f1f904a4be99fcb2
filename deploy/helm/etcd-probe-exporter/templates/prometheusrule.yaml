{{- if and (include "exporter.enabled" .) .Values.prometheusRule.enabled }}
{{- $labels := deepCopy (default dict .Values.prometheusRule.additionalLabels) }}
{{- if include "exporter.usesUserWorkloadMonitoring" . }}
  {{- /* Otherwise Thanos Ruler evaluates the rules, and its queries fail while the API server is down. */}}
  {{- $_ := merge $labels (dict "openshift.io/prometheus-rule-evaluation-scope" "leaf-prometheus") }}
{{- end }}
{{- range (include "exporter.ruleSettings" . | fromJson).texts.object_labels | splitList "," | compact }}
  {{- $_ := set $labels (splitList "=" . | first) (splitList "=" . | last) }}
{{- end }}
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata: {{- include "exporter.operatorMetadata" (list . (merge (dict "additionalLabels" $labels) .Values.prometheusRule)) | nindent 2 }}
spec:
  groups: {{- include "exporter.ruleGroups" . | nindent 4 }}
{{- end }}
