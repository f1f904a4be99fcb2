{{- /* Returns JSON with the receivers that the values set, by name. */}}
{{- define "exporter.receivers" -}}
{{- $receivers := dict }}
{{- range $name, $receiver := (.Values.alertmanagerConfig).receivers }}
  {{- if $receiver }}{{ $_ := set $receivers $name $receiver }}{{ end }}
{{- end }}
{{- toJson $receivers }}
{{- end }}

{{- /* Returns a receiver as YAML, with the fields of files/receivers.json that the user has not set. Takes the root context and the receiver. */}}
{{- define "exporter.receiverWithDefaults" -}}
{{- $root := first . }}
{{- $receiver := last . }}
{{- $defaults := $root.Files.Get "files/receivers.json" | fromJson }}

{{- /*
These two fields would link to Alertmanager's address inside the cluster. They get a constant URL, because the CRD of operator 0.88 rejects
a template there (prometheus-community/helm-charts#6529), and later operators parse it without Alertmanager's functions.
*/}}
{{- $link := dict }}
{{- with (include "exporter.ruleSettings" $root | fromJson).texts.dashboard_url }}
  {{- $link = dict "name" "Grafana" "url" (print (regexReplaceAll "/+$" . "") "/d/etcd-probe-overview") }}
{{- end }}
{{- with include "exporter.ingressUrl" $root }}
  {{- $link = dict "name" "etcd-probe-exporter" "url" (print . "/") }}
{{- end }}
{{- with $link }}
  {{- $_ := set $defaults.slackConfigs "titleLink" .url }}
  {{- $_ = merge $defaults.pagerdutyConfigs (dict "client" .name "clientURL" .url) }}
{{- end }}

{{- range $integration, $fields := $defaults }}
  {{- range $config := get $receiver $integration | default list }}
    {{- range $field, $default := $fields }}
      {{- if not (hasKey $config $field) }}
        {{- $_ := set $config $field $default }}
      {{- else if has $field (list "details" "headers") }}
        {{- $_ := set $config $field (include "exporter.addMissingPairs" (list (get $config $field) $default) | fromJsonArray) }}
      {{- end }}
    {{- end }}
  {{- end }}
{{- end }}
{{- toYaml $receiver }}
{{- end }}

{{- /* Takes two lists of key-value pairs. Returns JSON with the first, and the pairs of the second whose keys it lacks in any letter case. */}}
{{- define "exporter.addMissingPairs" -}}
{{- $pairs := first . | default list }}
{{- $keys := list }}
{{- range $pairs }}{{ $keys = append $keys (toString .key | lower) }}{{ end }}
{{- range last . }}
  {{- if not (has (lower .key) $keys) }}{{ $pairs = append $pairs . }}{{ end }}
{{- end }}
{{- toJson $pairs }}
{{- end }}

{{- /* The labels of a test page, as arguments of amtool. They match the same routes as those of a real outage. */}}
{{- define "exporter.testPageLabels" -}}
{{- $settings := include "exporter.ruleSettings" . | fromJson -}}
alertname=EtcdTestPage severity={{ get $settings.texts "severity.critical" }} etcd_problem=outage
{{- $labels := deepCopy $settings.labels }}
{{- if include "exporter.usesUserWorkloadMonitoring" . }}{{ $_ := set $labels "namespace" (include "exporter.namespace" .) }}{{ end }}
{{- range $name, $value := $labels }}
  {{- if regexMatch `^[\w.-]+$` $value }} {{ $name }}={{ $value }}
  {{- else }} {{ printf "%s=%q" $name $value | replace "'" `'\''` | squote }}
  {{- end }}
{{- end }} etcd_cluster=test_$(date +%s)
{{- end }}
