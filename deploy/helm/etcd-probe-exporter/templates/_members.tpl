{{- /*
Prometheus scrapes etcd's own metrics through the exporter. A ScrapeConfig gets the members from the exporter's /sd/etcd. Without that CRD,
additional ServiceMonitor endpoints derive the same parameters and labels from the pods or from the configured endpoints.
*/}}

{{- /* Returns ScrapeConfig, ServiceMonitor, or nothing if the members are not scraped. "helm template" knows neither CRD. */}}
{{- define "exporter.membersKind" -}}
{{- if .Values.scrapeConfig.enabled }}
{{- $apis := .Capabilities.APIVersions }}
{{- $lacksCrd := and ($apis.Has "monitoring.coreos.com/v1/ServiceMonitor") (not ($apis.Has "monitoring.coreos.com/v1alpha1/ScrapeConfig")) }}
{{- /* User-workload monitoring ignores ScrapeConfigs, even if another operator has installed the CRD. */}}
{{- $default := ternary "ServiceMonitor" "ScrapeConfig" (or $lacksCrd (not (empty (include "exporter.usesUserWorkloadMonitoring" .)))) }}
{{- default $default .Values.scrapeConfig.kind }}
{{- end }}
{{- end }}

{{- /* Takes an endpoint as a string or mapping. Returns its etcd_endpoint label, as EndpointAddress.Label does. */}}
{{- define "exporter.endpointLabel" -}}
{{- $endpoint := . }}
{{- if not (kindIs "map" .) }}
  {{- $name := regexFind "^[^=/]+=" . }}
  {{- $endpoint = dict "name" (trimSuffix "=" $name | trim) "url" (trimPrefix $name .) }}
{{- end }}
{{- $url := toString $endpoint.url | trim }}
{{- if $endpoint.name }}
  {{- $endpoint.name }}
{{- else if regexMatch "^unixs?:[^0-9]" $url }}
  {{- regexReplaceAll "^unixs?:(//)?" $url "unix://" }}
{{- else }}
  {{- $authority := regexReplaceAll "^https?://" (lower $url) "" | trimSuffix "/" }}
  {{- $authority }}{{ if not (regexMatch ":[0-9]+$" $authority) }}:2379{{ end }}
{{- end }}
{{- end }}

{{- /* The params and relabelings of the ServiceMonitor endpoints for the members, as a JSON list. */}}
{{- define "exporter.memberTargets" -}}
{{- $targets := list }}
{{- $clusters := default (list dict) (include "exporter.config" . | fromYaml).clusters }}
{{- if .Values.etcd.distribution }}
  {{- /* Each pod relays the member on its own node. */}}
  {{- $source := list "__meta_kubernetes_pod_host_ip" }}
  {{- $relabelings := list
    (dict "action" "replace" "sourceLabels" $source "targetLabel" "__param_endpoint" "regex" "([^:]+)" "replacement" "$1:2379")
    (dict "action" "replace" "sourceLabels" $source "targetLabel" "__param_endpoint" "regex" "(.*:.*)" "replacement" "[$1]:2379") }}
  {{- if not (include "exporter.isDaemonSet" .) }}
    {{- /* The sidecar probes the URL in this annotation (deploy/kubernetes/sidecar/patches). */}}
    {{- $source = list "__meta_kubernetes_pod_annotation_kubeadm_kubernetes_io_etcd_advertise_client_urls" }}
    {{- $relabelings = list (dict "action" "replace" "sourceLabels" $source "targetLabel" "__param_endpoint" "regex" "https://([^,]+).*") }}
  {{- end }}
  {{- /* Pods do not reveal the random suffix of a member's name. */}}
  {{- range ternary (list "node" "etcd_member") (list "node") (empty (include "exporter.distribution" . | fromJson).memberSuffix) }}
    {{- $relabelings = append $relabelings (dict "action" "replace" "sourceLabels" (list "__meta_kubernetes_pod_node_name") "targetLabel" .) }}
  {{- end }}
  {{- $name := default "default" (first $clusters).name | toString }}
  {{- $targets = list (dict "params" (dict "cluster" (list $name)) "relabelings" $relabelings) }}
{{- else if not (include "exporter.isSharded" .) }}
  {{- /* With the Service's address, the targets of all replicas are identical, and Prometheus scrapes only one of them. */}}
  {{- $address := printf "%s.%s.svc:%s" (include "exporter.fullname" .) (include "exporter.namespace" .) (include "exporter.servicePort" .) }}
  {{- $relabelings := list (dict "action" "replace" "targetLabel" "__address__" "replacement" $address) }}
  {{- range $cluster := compact $clusters }}
    {{- $endpoints := list }}
    {{- range ternary $cluster.endpoints (list $cluster.endpoints) (kindIs "slice" $cluster.endpoints) | compact }}
      {{- $endpoints = concat $endpoints (ternary (list .) (toString . | splitList ",") (kindIs "map" .)) }}
    {{- end }}
    {{- range compact $endpoints }}
      {{- $params := dict "cluster" (list (default "default" $cluster.name | toString)) "endpoint" (list (include "exporter.endpointLabel" .)) }}
      {{- $targets = append $targets (dict "params" $params "relabelings" $relabelings) }}
    {{- end }}
  {{- end }}
{{- end }}
{{- toJson $targets }}
{{- end }}
