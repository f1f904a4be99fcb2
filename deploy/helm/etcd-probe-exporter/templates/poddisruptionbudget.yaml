{{- if and (include "exporter.hasPods" .) .Values.podDisruptionBudget }}
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {{- include "exporter.metadata" (dict "root" .) | nindent 2 }}
spec:
  selector:
    matchLabels: {{- include "exporter.selector" . | nindent 6 }}
  {{- toYaml .Values.podDisruptionBudget | nindent 2 }}
{{- end }}
