{{- /*
Where a distribution keeps the etcd client certificate, as YAML. Empty unless the exporter runs as a DaemonSet.

A mount of a single file keeps showing the old file if that is replaced instead of overwritten. Renewal overwrites the files in kubeadm
(client-go, util/keyutil: WriteKey), Talos (controllers/etcd/pki.go) and k3s and RKE2 (pkg/daemons/control/deps), but "certificate rotate"
in k3s and RKE2 deletes them first (k3s, pkg/cli/cert/cert.go).
*/}}
{{- define "exporter.node" -}}
{{- $distribution := .Values.etcd.distribution }}
{{- if eq $distribution "kubeadm" -}}
directory: /etc/kubernetes/pki/etcd
files: { ca: ca.crt, cert: healthcheck-client.crt, key: healthcheck-client.key }
fileType: File
user: 0
selector: { node-role.kubernetes.io/control-plane: "" }
{{- else if has $distribution (list "k3s" "rke2") -}}
directory: /var/lib/rancher/{{ $distribution }}/server/tls/etcd
files: { ca: server-ca.crt, cert: client.crt, key: client.key }
fileType: File
user: 0
selector: { node-role.kubernetes.io/etcd: "true" }
metricsUrl: "http://{host}:2381/metrics" # the client port serves only gRPC
{{- else if eq $distribution "talos" -}}
directory: /system/secrets/etcd
files: { ca: ca.crt, cert: admin.crt, key: admin.key }
fileType: "" # the kubelet would check the type, but it runs in a container that does not mount this directory
user: 60 # the files have mode 0400 and belong to etcd's user (pkg/machinery/constants: EtcdUserID)
selector: { node-role.kubernetes.io/control-plane: "" }
{{- end }}
{{- end }}

{{- /*
The files under /pki that the values refer to, separated by spaces. Older versions of the chart mounted the node's whole certificate
directory there.
*/}}
{{- define "exporter.pkiFiles" -}}
{{- $files := list }}
{{- range regexFindAll `["= ]/pki/[\w.-]+"` (toJson (list .Values.config .Values.extraArgs .Values.extraEnv)) -1 }}
  {{- $file := trimSuffix `"` . | base }}
  {{- if hasSuffix "ca.key" $file }}{{ fail (printf "/pki/%s is the private key of a CA, which the chart does not mount. Use the client key" $file) }}{{ end }}
  {{- $files = append $files $file }}
{{- end }}
{{- $files | uniq | sortAlpha | join " " }}
{{- end }}

{{- /* The exporter's configuration file. */}}
{{- define "exporter.config" -}}
{{- $etcd := .Values.etcd }}
{{- $config := deepCopy (default dict .Values.config) }}
{{- if not $config }}
  {{- $cluster := dict "name" $etcd.name }}
  {{- with $node := include "exporter.node" . | fromYaml }}
    {{- /* The DaemonSet passes the local member's endpoint as a flag. The other members are discovered. */}}
    {{- $_ := set $cluster "discover" true }}
    {{- $tls := dict }}
    {{- range $role, $file := $node.files }}{{ $_ := set $tls (print $role "_file") (print $node.directory "/" $file) }}{{ end }}
    {{- $_ = set $cluster "tls" $tls }}
    {{- with $node.metricsUrl }}{{ $_ := set $cluster "metrics_url" . }}{{ end }}
  {{- else }}
    {{- $_ := set $cluster "endpoints" $etcd.endpoints }}
    {{- if $etcd.existingSecret }}
      {{- $_ := set $cluster "tls" (dict "ca_file" "/tls/ca.crt" "cert_file" "/tls/tls.crt" "key_file" "/tls/tls.key") }}
    {{- end }}
  {{- end }}
  {{- with $etcd.probe }}{{ $_ := set $cluster "probe" . }}{{ end }}
  {{- with $etcd.metricsUrl }}{{ $_ := set $cluster "metrics_url" . }}{{ end }}
  {{- with ($etcd.auth).username }}{{ $_ := set $cluster "auth" (dict "username" . "password_file" "/auth/password") }}{{ end }}
  {{- with (.Values.backups).patterns }}{{ $_ := set $cluster "backups" . }}{{ end }}
  {{- $config = dict "clusters" (list $cluster) }}
{{- end }}
{{- if (.Values.journal).enabled }}
  {{- $_ := set $config "journal" (merge dict (default dict $config.journal) (dict "file" "/journal/journal")) }}
  {{- with .Values.journal.maxSize }}{{ $_ := set $config.journal "max_size" . }}{{ end }}
{{- end }}
{{- if (.Values.disk).volume }}
  {{- $_ := set $config "disk" (merge dict (default dict $config.disk) (dict "path" "/disk")) }}
  {{- with .Values.disk.interval }}{{ $_ := set $config.disk "interval" . }}{{ end }}
{{- end }}
{{- toYaml $config }}
{{- end }}

{{- /* The file for --web.config.file, or nothing. */}}
{{- define "exporter.webConfig" -}}
{{- $config := deepCopy (default dict (.Values.web).config) }}
{{- if (.Values.web).tlsSecret }}
  {{- $tls := dict "cert_file" "/web-tls/tls.crt" "key_file" "/web-tls/tls.key" }}
  {{- $_ := set $config "tls_server_config" (merge dict (default dict $config.tls_server_config) $tls) }}
{{- end }}
{{- with $config }}{{ toYaml . }}{{ end }}
{{- end }}
