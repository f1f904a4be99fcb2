{{- /* The entry of files/distributions.yaml for etcd.distribution, as JSON. It is empty for an external etcd. */}}
{{- define "exporter.distribution" -}}
{{- if not (hasKey . "exporterDistribution") }}
  {{- $table := .Files.Get "files/distributions.yaml" | fromYaml }}
  {{- $_ := set . "exporterDistribution" (get $table (default "" .Values.etcd.distribution) | default dict | toJson) }}
{{- end }}
{{- .exporterDistribution }}
{{- end }}

{{- define "exporter.isDaemonSet" -}}
{{- if (include "exporter.distribution" . | fromJson).selector }}true{{ end }}
{{- end }}

{{- define "exporter.usesUserWorkloadMonitoring" -}}
{{- if eq (include "exporter.distribution" . | fromJson | dig "monitoring" "") "user-workload" }}true{{ end }}
{{- end }}

{{- /* Whether a job copies the etcd credentials from the Kubernetes API. */}}
{{- define "exporter.syncsCredentials" -}}
{{- if and (include "exporter.hasPods" .) (include "exporter.distribution" . | fromJson).apiObjects (not .Values.etcd.existingSecret) }}true{{ end }}
{{- end }}

{{- /* The name of the Secret that is mounted at /tls, or nothing. */}}
{{- define "exporter.tlsSecret" -}}
{{- if include "exporter.syncsCredentials" . }}{{ include "exporter.fullname" . }}-etcd-client{{ else }}{{ default "" .Values.etcd.existingSecret }}{{ end }}
{{- end }}
