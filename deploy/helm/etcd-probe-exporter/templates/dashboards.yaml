{{- if and (include "exporter.enabled" .) .Values.dashboards.enabled }}
{{- $values := .Values.dashboards }}
{{- $labels := merge (dict $values.label $values.labelValue) (default dict $values.additionalLabels) }}
{{- $runbookUrl := (include "exporter.ruleSettings" . | fromJson).texts.runbook_url }}
{{- range $path, $_ := .Files.Glob "files/dashboards/*.json" }}
{{- $json := $.Files.Get $path }}
{{- with $runbookUrl }}
  {{- /* Replace the links to the runbooks and to their index, and hide the "exporter" variable, which only those links use. */}}
  {{- $json = regexReplaceAll `http://\$\{exporter:raw\}/runbooks/(\w+)` $json (replace "$" "$$" . | replace "{name}" "${1}") }}
  {{- $json = replace "http://${exporter:raw}/runbooks/" (splitList "{name}" . | first) $json }}
  {{- $json = regexReplaceAll `(?s)("name": "exporter",.*?"hide": )\d` $json "${1}2" }}
{{- end }}
{{- $name := printf "%s-%s" (include "exporter.fullname" $) (base $path | trimSuffix ".json") }}
---
apiVersion: v1
kind: ConfigMap
metadata: {{- include "exporter.metadata" (dict "root" $ "name" $name "namespace" $values.namespace "labels" $labels "annotations" $values.annotations) | nindent 2 }}
data:
  {{ base $path }}: |-
    {{- $json | trimSuffix "\n" | nindent 4 }}
{{- end }}
{{- end }}
