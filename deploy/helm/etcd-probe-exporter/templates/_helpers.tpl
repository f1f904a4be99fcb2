{{- /*
"helm upgrade --reuse-values" ignores this chart's values.yaml. The templates must therefore work without the values that older versions
of the chart did not have, which is why they use the nil-safe form (.Values.a).b and repeat some defaults.

A template that answers a question returns "true" or nothing.
*/}}

{{- define "exporter.enabled" -}}
{{- if ne (toString .Values.enabled) "false" }}true{{ end }}
{{- end }}

{{- define "exporter.hasPods" -}}
{{- if and (include "exporter.enabled" .) (ne .Values.etcd.distribution "kubeadm-sidecar") }}true{{ end }}
{{- end }}

{{- define "exporter.isSharded" -}}
{{- if and (include "exporter.hasPods" .) (gt (int .Values.shards) 1) }}true{{ end }}
{{- end }}

{{- /* The name of the resources in at most 46 characters, for the kinds whose names Kubernetes extends. */}}
{{- define "exporter.shortName" -}}
{{- $name := include "exporter.fullname" . }}
{{- if gt (len $name) 46 }}{{ $name = printf "%s-%s" (trunc 37 $name | trimSuffix "-") (sha256sum $name | trunc 8) }}{{ end }}
{{- $name }}
{{- end }}

{{- /*
The name of the StatefulSet and of its headless Service. It has at most 52 characters, because each pod gets a controller-revision-hash label
that appends up to 11 more, and a label value is limited to 63.
*/}}
{{- define "exporter.shardsName" -}}
{{- include "exporter.shortName" . }}-shard
{{- end }}

{{- define "exporter.name" -}}
{{- default .Chart.Name .Values.nameOverride | trunc 63 | trimSuffix "-" }}
{{- end }}

{{- define "exporter.namespace" -}}
{{- default .Release.Namespace .Values.namespaceOverride }}
{{- end }}

{{- /*
The name of the resources. It is cut at 40 characters if the release already has that short name, or if the short name is valid and still
identifies the release. Otherwise, the name is kept whole or made unique with a hash.
*/}}
{{- define "exporter.fullname" -}}
{{- if not (hasKey . "exporterFullname") }}
  {{- $name := include "exporter.name" . }}
  {{- $identity := default .Release.Name .Values.fullnameOverride }}
  {{- $whole := ternary $identity (printf "%s-%s" $identity $name) (or (not (empty .Values.fullnameOverride)) (contains $name $identity)) }}
  {{- if ne .Chart.Name "etcd-probe-exporter" }}
    {{- /* Aliases of a subchart share the release name. */}}
    {{- $identity = $whole }}
  {{- end }}
  {{- $serviceName := "^[a-z]([-a-z0-9]{0,61}[a-z0-9])?$" }}
  {{- $short := $whole | trunc 40 | trimSuffix "-" }}
  {{- $unique := trimSuffix "-" $whole }}
  {{- if not (regexMatch $serviceName $unique) }}
    {{- $unique = regexReplaceAll "[^a-z0-9]+" (lower $whole) "-" }}
    {{- $unique = print (ternary "" "etcd-" (regexMatch "^[a-z]" $unique)) $unique | trunc 54 | trimSuffix "-" }}
    {{- $unique = printf "%s-%s" $unique (sha256sum $whole | trunc 8) }}
  {{- end }}
  {{- $result := $unique }}
  {{- if and (ne $short $unique) (ne (include "exporter.serviceOwner" (list . $unique)) "this") }}
    {{- $owner := include "exporter.serviceOwner" (list . $short) }}
    {{- if or (eq $owner "this") (and (not $owner) (le (len $identity) 40) (regexMatch $serviceName $short)) }}
      {{- $result = $short }}
    {{- end }}
  {{- end }}
  {{- $_ := set . "exporterFullname" $result }}
{{- end }}
{{- .exporterFullname }}
{{- end }}

{{- /* Takes the root context and a Service name. Returns "this", "other", or nothing if the Service or the cluster is absent. */}}
{{- define "exporter.serviceOwner" -}}
{{- $root := first . }}
{{- with lookup "v1" "Service" (include "exporter.namespace" $root) (last .) }}
{{- ternary "this" "other" (eq (dig "metadata" "annotations" "meta.helm.sh/release-name" "" .) $root.Release.Name) }}
{{- end }}
{{- end }}

{{- define "exporter.selector" -}}
app.kubernetes.io/name: {{ include "exporter.name" . | quote }}
app.kubernetes.io/instance: {{ .Release.Name | quote }}
{{- end }}

{{- /* Takes a dict with the root context and optionally name, namespace, labels and annotations. */}}
{{- define "exporter.metadata" -}}
{{- $root := .root }}
{{- $labels := dict "app.kubernetes.io/version" $root.Chart.AppVersion "app.kubernetes.io/managed-by" $root.Release.Service }}
{{- $_ := set $labels "helm.sh/chart" (printf "%s-%s" $root.Chart.Name $root.Chart.Version | replace "+" "_" | trunc 63) }}
{{- $labels = mergeOverwrite $labels (default dict $root.Values.commonLabels) (include "exporter.selector" $root | fromYaml) -}}
name: {{ default (include "exporter.fullname" $root) .name | quote }}
namespace: {{ default (include "exporter.namespace" $root) .namespace | quote }}
labels: {{- mergeOverwrite $labels (default dict .labels) | toYaml | nindent 2 }}
{{- with mergeOverwrite dict (default dict $root.Values.commonAnnotations) (default dict .annotations) }}
annotations: {{- toYaml . | nindent 2 }}
{{- end }}
{{- end }}

{{- /* Metadata of a Prometheus Operator resource. Takes the root context and the resource's values. */}}
{{- define "exporter.operatorMetadata" -}}
{{- $root := first . }}
{{- $values := default dict (last .) }}
{{- $labels := dict }}
{{- with $root.Values.kubePrometheusStack.release }}
  {{- $_ := set $labels "release" . }}
{{- end }}
{{- $labels = mergeOverwrite $labels (default dict $values.additionalLabels) }}
{{- include "exporter.metadata" (dict "root" $root "name" $values.name "namespace" $values.namespace "labels" $labels "annotations" $values.annotations) }}
{{- end }}

{{- define "exporter.image" -}}
{{- with .Values.image }}
{{- with default .registry ($.Values.global).imageRegistry }}{{ . }}/{{ end }}{{ .repository }}
{{- if .digest }}@{{ .digest }}{{ else }}:{{ default $.Chart.AppVersion .tag }}{{ end }}
{{- end }}
{{- end }}

{{- /* A name without a registry or an account resolves to docker.io/library, which this project does not control. */}}
{{- define "exporter.imageIsLocal" -}}
{{- if not (include "exporter.image" . | contains "/") }}true{{ end }}
{{- end }}

{{- define "exporter.imagePullSecrets" -}}
{{- with default (.Values.global).imagePullSecrets .Values.imagePullSecrets -}}
imagePullSecrets:
  {{- range . }}
  - name: {{ if kindIs "map" . }}{{ quote .name }}{{ else }}{{ quote . }}{{ end }}
  {{- end }}
{{- end }}
{{- end }}

{{- define "exporter.servicePort" -}}
{{- default 10379 .Values.service.port | int }}
{{- end }}

{{- define "exporter.scheme" -}}
{{- $web := default dict .Values.web }}
{{- $tls := default dict ($web.config).tls_server_config }}
{{- if or $web.tlsSecret $tls.cert_file $tls.cert ($web.scrape).tlsConfig }}https{{ else }}http{{ end }}
{{- end }}

{{- /* The tlsConfig and basicAuth with which Prometheus connects to the exporter. */}}
{{- define "exporter.scrapeCredentials" -}}
{{- $web := default dict .Values.web }}
{{- $result := dict }}
{{- $tls := deepCopy (default dict ($web.scrape).tlsConfig) }}
{{- if and $web.tlsSecret (not $tls.insecureSkipVerify) }}
  {{- if not $tls.ca }}
    {{- $_ := set $tls "ca" (dict "secret" (dict "name" $web.tlsSecret "key" "ca.crt")) }}
  {{- end }}
  {{- $_ := set $tls "serverName" (default (printf "%s.%s.svc" (include "exporter.fullname" .) (include "exporter.namespace" .)) $tls.serverName) }}
{{- end }}
{{- with $tls }}{{ $_ := set $result "tlsConfig" . }}{{ end }}
{{- with ($web.scrape).basicAuth }}{{ $_ := set $result "basicAuth" . }}{{ end }}
{{- with $result }}{{ toYaml . }}{{ end }}
{{- end }}

{{- /* The fields that all ServiceMonitor endpoints have. Takes the root context and the values of serviceMonitor or scrapeConfig. */}}
{{- define "exporter.endpointSettings" -}}
{{- $root := first . }}
{{- $values := last . -}}
interval: {{ $values.interval }}
{{- with $values.scrapeTimeout }}
scrapeTimeout: {{ . }}
{{- end }}
{{- if eq (include "exporter.scheme" $root) "https" }}
scheme: https
{{- end }}
{{- with include "exporter.scrapeCredentials" $root }}{{ nindent 0 . }}{{ end }}
{{- with $values.metricRelabelings }}
metricRelabelings: {{- toYaml . | nindent 2 }}
{{- end }}
{{- end }}

{{- /* Takes the root context and a liveness or readiness probe. */}}
{{- define "exporter.probe" -}}
{{- $root := first . }}
{{- $probe := deepCopy (default dict (last .)) }}
{{- if or $probe.exec $probe.tcpSocket }}
  {{- /* Helm merges the default handler into the user's probe, and a probe may have only one. */}}
  {{- $probe = omit $probe "httpGet" }}
{{- else if and $probe.httpGet (include "exporter.requiresClientCertificate" $root) }}
  {{- /* The kubelet has no client certificate. The subcommand allows itself 2 seconds for each of HTTP and HTTPS. */}}
  {{- $probe = merge (omit $probe "httpGet") (dict "timeoutSeconds" 5 "exec" (dict "command" (list "/app/etcd-probe-exporter" "healthcheck"))) }}
{{- else if and $probe.httpGet (eq (include "exporter.scheme" $root) "https") }}
  {{- $_ := merge $probe.httpGet (dict "scheme" "HTTPS") }}
{{- end }}
{{- toYaml $probe }}
{{- end }}

{{- define "exporter.requiresClientCertificate" -}}
{{- if (((.Values.web).config).tls_server_config).client_auth_type | toString | hasPrefix "Require" }}true{{ end }}
{{- end }}

{{- /*
Whether to create the AlertmanagerConfig. It is left out if the cluster has the PrometheusRule CRD but not its own. "helm template" knows
neither CRD.
*/}}
{{- define "exporter.hasInhibition" -}}
{{- $apis := .Capabilities.APIVersions }}
{{- $lacksCrd := and ($apis.Has "monitoring.coreos.com/v1/PrometheusRule") (not ($apis.Has "monitoring.coreos.com/v1alpha1/AlertmanagerConfig")) }}
{{- if and .Values.prometheusRule.enabled (ne (toString (.Values.alertmanagerConfig).enabled) "false") (not $lacksCrd) }}true{{ end }}
{{- end }}
