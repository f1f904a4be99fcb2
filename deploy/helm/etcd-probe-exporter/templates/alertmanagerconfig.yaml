{{- if and (include "exporter.enabled" .) (include "exporter.hasInhibition" .) }}
{{- $settings := include "exporter.ruleSettings" . | fromJson }}
# Adds inhibition rules to Alertmanager. kube-prometheus-stack selects every AlertmanagerConfig by default.
# The operator restricts each rule to alerts whose namespace label is this object's namespace (pkg/alertmanager/amcfg.go,
# namespaceEnforcer), so the PrometheusRule adds that label.
apiVersion: monitoring.coreos.com/v1alpha1
kind: AlertmanagerConfig
metadata: {{- include "exporter.operatorMetadata" (list . .Values.alertmanagerConfig) | nindent 2 }}
spec:
  inhibitRules:
    {{- range $file := list "files/alertmanager.yml" "files/stall-inhibition.yml" }}
    {{- range ($.Files.Get $file | fromYaml).inhibit_rules }}
    {{- $equal := list }}
    {{- range .equal }}
      {{- $equal = concat $equal (ternary $settings.texts.cluster_labels . (eq . "etcd_cluster") | nospace | splitList ",") }}
    {{- end }}
    - equal: {{ uniq $equal | toJson }}
      {{- range $side, $matchers := dict "sourceMatch" .source_matchers "targetMatch" .target_matchers }}
      {{ $side }}:
        {{- range $name, $value := omit $settings.labels "namespace" }}
        - { name: {{ quote $name }}, matchType: "=", value: {{ quote $value }} }
        {{- end }}
        {{- range $matchers }}
        {{- $parts := splitn " " 3 . }}
        {{- $value := trimAll `"` $parts._2 }}
        {{- if eq $parts._0 "severity" }}{{ $value = get $settings.texts (print "severity." $value) }}{{ end }}
        - { name: {{ $parts._0 }}, matchType: {{ quote $parts._1 }}, value: {{ quote $value }} }
        {{- end }}
      {{- end }}
    {{- end }}
    {{- end }}
{{- end }}
