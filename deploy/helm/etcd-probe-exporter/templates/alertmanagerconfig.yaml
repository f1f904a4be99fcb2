{{- if and .Values.prometheusRule.enabled .Values.alertmanagerConfig.enabled }}
apiVersion: monitoring.coreos.com/v1alpha1
kind: AlertmanagerConfig
metadata:
  name: {{ include "exporter.fullname" $ }}
  namespace: {{ $.Release.Namespace }}
  labels: {{- include "exporter.operatorLabels" (list $ dict) | nindent 4 }}
spec:
  inhibitRules:
    {{- range $file := list "files/alertmanager.yml" "files/stall-inhibition.yml" }}
    {{- range ($.Files.Get $file | fromYaml).inhibit_rules }}
    - equal: {{ toJson .equal }}
      {{- range $side, $matchers := dict "sourceMatch" .source_matchers "targetMatch" .target_matchers }}
      {{ $side }}:
        {{- range $matchers }}
        {{- $parts := splitn " " 3 . }}
        - { name: {{ $parts._0 }}, matchType: {{ quote $parts._1 }}, value: {{ trimAll "\"" $parts._2 | quote }} }
        {{- end }}
      {{- end }}
    {{- end }}
    {{- end }}
{{- end }}
