{{- define "exporter.name" -}}
{{- default .Chart.Name .Values.nameOverride | trunc 63 | trimSuffix "-" }}
{{- end }}

{{- define "exporter.fullname" -}}
{{- $name := include "exporter.name" . }}
{{- if .Values.fullnameOverride }}
{{- .Values.fullnameOverride | trunc 40 | trimSuffix "-" }}
{{- else if contains $name .Release.Name }}
{{- .Release.Name | trunc 40 | trimSuffix "-" }}
{{- else }}
{{- printf "%s-%s" .Release.Name $name | trunc 40 | trimSuffix "-" }}
{{- end }}
{{- end }}

{{- define "exporter.selector" -}}
app.kubernetes.io/name: {{ include "exporter.name" . }}
app.kubernetes.io/instance: {{ .Release.Name }}
{{- end }}

{{- define "exporter.labels" -}}
{{ include "exporter.selector" . }}
app.kubernetes.io/version: {{ .Chart.AppVersion | quote }}
app.kubernetes.io/managed-by: {{ .Release.Service }}
helm.sh/chart: {{ printf "%s-%s" .Chart.Name .Chart.Version | replace "+" "_" }}
{{- end }}

{{- /* Labels for Prometheus Operator resources. Takes a list of the root context and the resource's additionalLabels. */}}
{{- define "exporter.operatorLabels" -}}
{{- $chart := index . 0 }}
{{- $labels := include "exporter.labels" $chart | fromYaml }}
{{- with $chart.Values.kubePrometheusStack.release }}
{{- $_ := set $labels "release" . }}
{{- end }}
{{- toYaml (mergeOverwrite $labels (index . 1)) }}
{{- end }}

{{- define "exporter.image" -}}
{{- with .Values.image }}
{{- with .registry }}{{ . }}/{{ end }}{{ .repository }}
{{- if .digest }}@{{ .digest }}{{ else }}:{{ default $.Chart.AppVersion .tag }}{{ end }}
{{- end }}
{{- end }}

{{- /* The host directory that holds the etcd certificates. Empty unless the exporter runs as a DaemonSet. */}}
{{- define "exporter.pki" -}}
{{- get (dict
  "kubeadm" "/etc/kubernetes/pki/etcd"
  "k3s" "/var/lib/rancher/k3s/server/tls/etcd"
  "rke2" "/var/lib/rancher/rke2/server/tls/etcd") .Values.etcd.distribution }}
{{- end }}

{{- /* The exporter's configuration file. */}}
{{- define "exporter.config" -}}
{{- $etcd := .Values.etcd }}
{{- $cluster := dict "name" $etcd.name }}
{{- if include "exporter.pki" . }}
  {{- /* The DaemonSet passes the local member's endpoint as a flag. The other members are discovered. */}}
  {{- $_ := set $cluster "discover" true }}
  {{- if eq $etcd.distribution "kubeadm" }}
    {{- $_ := set $cluster "tls" (dict "ca_file" (print (include "exporter.pki" .) "/ca.crt") "cert_file" (print (include "exporter.pki" .) "/healthcheck-client.crt") "key_file" (print (include "exporter.pki" .) "/healthcheck-client.key")) }}
  {{- else }}
    {{- /* In k3s and RKE2, the etcd client port serves only gRPC, so metrics come from port 2381. */}}
    {{- $_ := set $cluster "metrics_url" "http://{host}:2381/metrics" }}
    {{- $_ := set $cluster "tls" (dict "ca_file" (print (include "exporter.pki" .) "/server-ca.crt") "cert_file" (print (include "exporter.pki" .) "/client.crt") "key_file" (print (include "exporter.pki" .) "/client.key")) }}
  {{- end }}
{{- else if not .Values.config }}
  {{- if not $etcd.endpoints }}
    {{- fail "no etcd endpoints are configured. Set etcd.endpoints to the client URLs, such as {https://10.90.4.97:2379}, or set etcd.distribution to kubeadm, k3s or rke2" }}
  {{- end }}
  {{- $_ := set $cluster "endpoints" $etcd.endpoints }}
  {{- if $etcd.existingSecret }}
    {{- $_ := set $cluster "tls" (dict "ca_file" "/tls/ca.crt" "cert_file" "/tls/tls.crt" "key_file" "/tls/tls.key") }}
  {{- end }}
{{- end }}
{{- with $etcd.probe }}
  {{- $_ := set $cluster "probe" . }}
{{- end }}
{{- toYaml (default (dict "clusters" (list $cluster)) .Values.config) }}
{{- end }}
