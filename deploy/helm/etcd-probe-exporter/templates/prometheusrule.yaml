{{- with .Values.prometheusRule }}
{{- if .enabled }}
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: {{ include "exporter.fullname" $ }}
  namespace: {{ $.Release.Namespace }}
  labels: {{- include "exporter.operatorLabels" (list $ .additionalLabels) | nindent 4 }}
{{- $spec := ($.Files.Get "files/prometheusrule.yaml" | fromYaml).spec }}
{{- range $group := $spec.groups }}
{{- $rules := list }}
{{- range .rules }}
{{- if and .alert $.Values.alertmanagerConfig.enabled }}{{ $_ := set .labels "namespace" $.Release.Namespace }}{{ end }}
{{- if or $.Values.prometheusRule.watchdog (ne (toString .alert) "EtcdProbeWatchdog") }}{{ $rules = append $rules . }}{{ end }}
{{- end }}
{{- $_ := set $group "rules" $rules }}
{{- end }}
spec: {{- toYaml $spec | nindent 2 }}
{{- end }}
{{- end }}
