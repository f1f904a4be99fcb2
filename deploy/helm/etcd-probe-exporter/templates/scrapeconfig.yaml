{{- if and (include "exporter.enabled" .) (eq (include "exporter.membersKind" .) "ScrapeConfig") }}
{{- $values := .Values.scrapeConfig }}
{{- $credentials := include "exporter.scrapeCredentials" . }}
{{- $domain := printf "%s.svc" (include "exporter.namespace" .) }}
{{- $addresses := list (printf "%s.%s:%s" (include "exporter.fullname" .) $domain (include "exporter.servicePort" .)) }}
{{- if include "exporter.isSharded" . }}
  {{- /* A shard lists and proxies only the members of its own clusters, so Prometheus must query each pod. */}}
  {{- $name := include "exporter.shardsName" . }}
  {{- $addresses = list }}
  {{- range until (int .Values.shards) }}{{ $addresses = append $addresses (printf "%s-%d.%s.%s:10379" $name . $name $domain) }}{{ end }}
{{- end }}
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
    {{- range $addresses }}
    - url: {{ include "exporter.scheme" $ }}://{{ . }}/sd/etcd
      {{- with $credentials }}{{ nindent 6 . }}{{ end }}
    {{- end }}
  relabelings:
    - { action: replace, targetLabel: job, replacement: kv-members }
    {{- $suffix := (include "exporter.distribution" . | fromJson).memberSuffix }}
    {{- if $suffix }}
    # A member's name is its Node's name and a random suffix.
    - { action: replace, sourceLabels: [etcd_member], regex: {{ print "(.+)" $suffix | quote }}, targetLabel: node }
    {{- else if .Values.etcd.distribution }}
    # A member is named after its Node.
    - { action: replace, sourceLabels: [etcd_member], targetLabel: node }
    {{- end }}
    {{- with $values.relabelings }}{{ toYaml . | nindent 4 }}{{ end }}
  {{- with $values.metricRelabelings }}
  metricRelabelings: {{- toYaml . | nindent 4 }}
  {{- end }}
{{- end }}
