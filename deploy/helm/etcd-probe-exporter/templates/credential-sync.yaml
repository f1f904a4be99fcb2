{{- if include "exporter.syncsCredentials" . }}
{{- $source := (include "exporter.distribution" . | fromJson).apiObjects }}
{{- $name := include "exporter.syncName" . }}
{{- $namespace := include "exporter.namespace" . }}
{{- $secret := include "exporter.tlsSecret" . }}
# The job fills this Secret. Because the chart creates it, the job needs no permission to create Secrets, and uninstalling deletes the key.
apiVersion: v1
kind: Secret
metadata: {{- include "exporter.metadata" (dict "root" . "name" $secret) | nindent 2 }}
---
apiVersion: v1
kind: ServiceAccount
metadata: {{- include "exporter.metadata" (dict "root" . "name" $name) | nindent 2 }}
{{- /* Releases in all namespaces share the source namespace, so that Role's name includes the release's namespace. */}}
{{- range list
  (dict "namespace" $source.namespace "name" (printf "%s:%s" $namespace $name) "verbs" (list "get")
    "objects" (dict "secrets" $source.secret "configmaps" $source.configMap))
  (dict "namespace" $namespace "name" $name "verbs" (list "get" "patch") "objects" (dict "secrets" $secret)) }}
{{- $role := . }}
{{- $metadata := include "exporter.metadata" (dict "root" $ "name" .name "namespace" .namespace) }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {{- nindent 2 $metadata }}
rules:
  {{- range $resource, $object := .objects }}
  - { apiGroups: [""], resources: [{{ $resource }}], resourceNames: [{{ quote $object }}], verbs: {{ toJson $role.verbs }} }
  {{- end }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {{- nindent 2 $metadata }}
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: Role, name: {{ quote .name }} }
subjects:
  - { kind: ServiceAccount, name: {{ quote $name }}, namespace: {{ quote $namespace }} }
{{- end }}
{{- $pod := include "exporter.syncPod" . }}
---
# The first copy. A post-install hook would never run with "helm install --wait", because the exporter's pods wait for the copy. A Job's
# template is immutable, so a changed template gets a new name.
apiVersion: batch/v1
kind: Job
metadata: {{- include "exporter.metadata" (dict "root" . "name" (printf "%s-%s" $name (sha256sum $pod | trunc 8))) | nindent 2 }}
spec:
  template: {{- nindent 4 $pod }}
---
apiVersion: batch/v1
kind: CronJob
metadata: {{- include "exporter.metadata" (dict "root" . "name" $name) | nindent 2 }}
spec:
  schedule: {{ default "*/5 * * * *" (.Values.credentialSync).schedule | quote }}
  concurrencyPolicy: Replace # a pod that is stuck on a failed node must not block later copies
  successfulJobsHistoryLimit: 1
  jobTemplate:
    spec:
      backoffLimit: 2
      template: {{- nindent 8 $pod }}
{{- end }}
