{{- /* The name of the CronJob and its service account. A CronJob's name is limited to 52 characters. */}}
{{- define "exporter.syncName" -}}
{{- include "exporter.shortName" . }}-sync
{{- end }}

{{- /*
The cluster's own CLI image, which provides kubectl (oc, images/cli/Dockerfile.rhel). The image stream refers to the release payload
(cluster-samples-operator, manifests/08-openshift-imagestreams.yaml), which has the cluster's architecture and is mirrored in a disconnected
cluster. "helm template" cannot look it up, and falls back to the internal registry, which not every cluster runs.
*/}}
{{- define "exporter.syncImage" -}}
{{- $image := (.Values.credentialSync).image }}
{{- if and (not $image) (.Capabilities.APIVersions.Has "image.openshift.io/v1/ImageStream") }}
  {{- range ((lookup "image.openshift.io/v1" "ImageStream" "openshift" "cli").spec).tags }}
    {{- if eq .name "latest" }}{{ $image = (.from).name }}{{ end }}
  {{- end }}
{{- end }}
{{- default "image-registry.openshift-image-registry.svc:5000/openshift/cli:latest" $image }}
{{- end }}

{{- /* The pod template that copies the etcd client certificate and CA bundle into the exporter's Secret. */}}
{{- define "exporter.syncPod" -}}
{{- $distribution := include "exporter.distribution" . | fromJson }}
{{- $source := $distribution.apiObjects }}
{{- /* The exporter's Service and DaemonSet must not select these pods. */}}
{{- $labels := dict "app.kubernetes.io/name" "etcd-credential-sync" "app.kubernetes.io/component" "credential-sync" -}}
metadata:
  labels: {{- merge $labels (default dict .Values.commonLabels) | toYaml | nindent 4 }}
spec:
  serviceAccountName: {{ include "exporter.syncName" . | quote }}
  restartPolicy: Never
  {{- with include "exporter.imagePullSecrets" . }}{{ nindent 2 . }}{{ end }}
  securityContext: {{- default (dict "runAsNonRoot" true "seccompProfile" (dict "type" "RuntimeDefault")) .Values.podSecurityContext | toYaml | nindent 4 }}
  {{- /* A kubelet can request the token of any pod on its node, so the job stays on the nodes that already hold etcd's keys. */}}
  nodeSelector: {{- default $distribution.selector .Values.nodeSelector | toYaml | nindent 4 }}
  {{- /* Tolerating every taint would let the scheduler choose an unreachable node. */}}
  tolerations:
    {{- with .Values.tolerations }}
    {{- toYaml . | nindent 4 }}
    {{- else }}
    - { key: node-role.kubernetes.io/master, operator: Exists }
    - { key: node-role.kubernetes.io/control-plane, operator: Exists }
    {{- end }}
  containers:
    - name: sync
      image: {{ include "exporter.syncImage" . | quote }}
      command:
        - /bin/sh
        - -euc
        - |
          # One request returns the certificate and its key, so they always match.
          pair=$(kubectl -n {{ $source.namespace }} get secret {{ $source.secret }} -o 'jsonpath={.data.tls\.crt} {.data.tls\.key}')
          ca=$(kubectl -n {{ $source.namespace }} get configmap {{ $source.configMap }} -o 'jsonpath={.data.{{ replace "." `\.` $source.caKey }}}')
          set -- $pair
          if [ $# -ne 2 ] || [ -z "$ca" ]; then
            echo "tls.crt, tls.key or {{ $source.caKey }} is missing in {{ $source.namespace }}; keeping the previous copy" >&2
            exit 1
          fi
          # The key is passed on stdin, so that it does not appear in the process list.
          printf '{"data":{"tls.crt":"%s","tls.key":"%s","ca.crt":"%s"}}' "$1" "$2" "$(printf '%s\n' "$ca" | base64 | tr -d '\n')" |
            kubectl -n {{ include "exporter.namespace" . }} patch secret {{ include "exporter.tlsSecret" . }} --type=merge --patch-file=/dev/stdin
      env:
        - { name: HOME, value: /tmp } # for kubectl's discovery cache
      resources:
        requests: { cpu: 10m, memory: 64Mi }
        limits: { memory: 512Mi }
      securityContext:
        allowPrivilegeEscalation: false
        readOnlyRootFilesystem: true
        capabilities: { drop: [ALL] }
      volumeMounts:
        - { name: tmp, mountPath: /tmp }
  volumes:
    - { name: tmp, emptyDir: { medium: Memory } } # the node's disk may be etcd's
{{- end }}
