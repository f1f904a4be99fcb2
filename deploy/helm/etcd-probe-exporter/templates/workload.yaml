{{- if include "exporter.hasPods" . }}
{{- $distribution := include "exporter.distribution" . | fromJson }}
{{- $onNodes := include "exporter.isDaemonSet" . }}
{{- $hostFiles := $distribution.hostFiles }}
{{- $name := include "exporter.fullname" . }}
{{- $sharded := include "exporter.isSharded" . }}
{{- $journal := default dict .Values.journal }}
{{- $web := default dict .Values.web }}
{{- $staysOnNode := and (not $onNodes) (or $sharded $journal.enabled) }}

{{- /* Each item has a name, a mountPath, a volume source and optionally "writable". */}}
{{- $volumes := list (dict "name" "config" "mountPath" "/config" "source" (dict "configMap" (dict "name" $name))) }}
{{- if $hostFiles }}
  {{- /* Single files, because the directory also contains the CA's private key. The node's paths make runbook commands work on the node. */}}
  {{- range $role, $file := $hostFiles.names }}
    {{- $path := print $hostFiles.directory "/" $file }}
    {{- $volumes = append $volumes (dict "name" (print "etcd-" $role) "mountPath" $path "source" (dict "hostPath" (dict "path" $path "type" $hostFiles.type))) }}
  {{- end }}
{{- end }}
{{- $secrets := dict "tls" (include "exporter.tlsSecret" .) "auth" (.Values.etcd.auth).existingSecret "web-tls" $web.tlsSecret }}
{{- if include "exporter.webConfig" . }}{{ $_ := set $secrets "web-config" (print $name "-web-config") }}{{ end }}
{{- range $volume, $secret := $secrets }}
  {{- with $secret }}
    {{- $source := dict "secretName" . }}
    {{- if and (eq $volume "tls") (include "exporter.syncsCredentials" $) }}
      {{- /* The kubelet starts the pod only once the listed keys exist, so the exporter does not crash before the first copy. */}}
      {{- $_ := set $source "items" list }}
      {{- range list "ca.crt" "tls.crt" "tls.key" }}{{ $_ := set $source "items" (append $source.items (dict "key" . "path" .)) }}{{ end }}
    {{- end }}
    {{- $volumes = append $volumes (dict "name" $volume "mountPath" (print "/" $volume) "source" (dict "secret" $source)) }}
  {{- end }}
{{- end }}
{{- if $journal.enabled }}
  {{- $source := dict "persistentVolumeClaim" (dict "claimName" (default (print $name "-journal") $journal.existingClaim)) }}
  {{- if $hostFiles }}
    {{- $source = dict "hostPath" (dict "path" (default "/var/lib/etcd-probe-exporter" $journal.hostPath) "type" "DirectoryOrCreate") }}
  {{- else if $onNodes }}
    {{- /* These pods have no access to the host, and the pods of a DaemonSet cannot each have a claim. */}}
    {{- $source = dict "emptyDir" dict }}
  {{- else if $sharded }}
    {{- /* The StatefulSet adds the volume from its claim template. */}}
    {{- $source = dict }}
  {{- end }}
  {{- $volumes = append $volumes (dict "name" "journal" "mountPath" "/journal" "source" $source "writable" true) }}
{{- end }}
{{- with (.Values.backups).volume }}{{ $volumes = append $volumes (dict "name" "backup" "mountPath" "/backup" "source" .) }}{{ end }}
{{- with (.Values.disk).volume }}{{ $volumes = append $volumes (dict "name" "disk" "mountPath" "/disk" "source" . "writable" true) }}{{ end }}
{{- range .Values.extraSecretMounts }}
  {{- $volumes = append $volumes (dict "name" .name "mountPath" .mountPath "source" (dict "secret" (dict "secretName" .secretName))) }}
{{- end }}

{{- $podContext := deepCopy (default dict .Values.podSecurityContext) }}
{{- $context := deepCopy (default dict .Values.securityContext) }}
{{- $setsUser := and $context (or (hasKey $context "runAsUser") (hasKey $podContext "runAsUser") $context.runAsNonRoot $podContext.runAsNonRoot) }}
{{- $writes := or $journal.enabled (.Values.disk).volume }}
{{- if not $podContext }}
  {{- $podContext = dict "seccompProfile" (dict "type" "RuntimeDefault") }}
  {{- if not $hostFiles }}{{ $_ := set $podContext "runAsNonRoot" true }}{{ end }}
{{- end }}
{{- if not $context }}
  {{- $context = dict "allowPrivilegeEscalation" false "readOnlyRootFilesystem" true "capabilities" (dict "drop" (list "ALL")) }}
{{- end }}
{{- if and $distribution.seLinuxType (not (hasKey $podContext "seLinuxOptions")) (not (hasKey $context "seLinuxOptions")) }}
  {{- /* A confined type cannot use the host directories for the journal, the disk probe or backups. */}}
  {{- $needsHost := or $journal.enabled ((.Values.disk).volume).hostPath ((.Values.backups).volume).hostPath }}
  {{- $_ := set $podContext "seLinuxOptions" (dict "type" (ternary $distribution.seLinuxType "spc_t" (empty $needsHost))) }}
{{- end }}
{{- if and $hostFiles (not $setsUser) }}
  {{- /* Only the owner can read the private key. */}}
  {{- $_ := set $context "runAsUser" (int $hostFiles.user) }}
  {{- if and $writes $hostFiles.user }}
    {{- /* Only root can write to a host directory that the kubelet creates, and root needs this capability to read another user's key. */}}
    {{- $_ := set $context "runAsUser" 0 }}
    {{- $_ := set $context "capabilities" (merge dict (default dict $context.capabilities) (dict "add" (list "DAC_READ_SEARCH"))) }}
  {{- end }}
{{- end }}
{{- if and $writes (not $onNodes) (not (hasKey $podContext "fsGroup")) (not (.Capabilities.APIVersions.Has "security.openshift.io/v1")) }}
  {{- /* Makes the volumes writable for the image's user. OpenShift assigns a group itself. */}}
  {{- $_ := set $podContext "fsGroup" 1654 }}
{{- end }}
{{- $nodeSelector := default $distribution.selector .Values.nodeSelector }}
{{- $affinity := deepCopy (default dict .Values.affinity) }}
{{- if and $distribution.extraNodeLabel (not .Values.nodeSelector) (not ($affinity.nodeAffinity).requiredDuringSchedulingIgnoredDuringExecution) }}
  {{- /* A nodeSelector cannot express alternatives. The user's own required terms would be alternatives too, so they keep the selector. */}}
  {{- $terms := list }}
  {{- range append (keys $nodeSelector) $distribution.extraNodeLabel }}
    {{- $terms = append $terms (dict "matchExpressions" (list (dict "key" . "operator" "Exists"))) }}
  {{- end }}
  {{- $required := dict "requiredDuringSchedulingIgnoredDuringExecution" (dict "nodeSelectorTerms" $terms) }}
  {{- $_ := set $affinity "nodeAffinity" (merge $required (default dict $affinity.nodeAffinity)) }}
  {{- $nodeSelector = dict }}
{{- end }}
apiVersion: apps/v1
kind: {{ if $onNodes }}DaemonSet{{ else if $sharded }}StatefulSet{{ else }}Deployment{{ end }}
{{- $workloadName := ternary $name (include "exporter.shardsName" .) (empty $sharded) }}
metadata: {{- include "exporter.metadata" (dict "root" . "name" $workloadName "annotations" .Values.annotations) | nindent 2 }}
spec:
  {{- if $sharded }}
  replicas: {{ int .Values.shards }}
  serviceName: {{ quote $workloadName }}
  podManagementPolicy: Parallel # the shards are independent, so one that cannot start must not block the others
  {{- if $journal.enabled }}
  volumeClaimTemplates:
    - metadata: { name: journal }
      spec:
        accessModes: [ReadWriteOnce]
        {{- with $journal.storageClass }}
        storageClassName: {{ quote . }}
        {{- end }}
        resources:
          requests: { storage: {{ default "1Gi" $journal.size | quote }} }
  {{- end }}
  {{- else if not $onNodes }}
  replicas: {{ .Values.replicas }}
  {{- end }}
  {{- if not (kindIs "invalid" .Values.revisionHistoryLimit) }}
  revisionHistoryLimit: {{ .Values.revisionHistoryLimit }}
  {{- end }}
  {{- if .Values.updateStrategy }}
  {{ if or $onNodes $sharded }}updateStrategy{{ else }}strategy{{ end }}: {{- toYaml .Values.updateStrategy | nindent 4 }}
  {{- else if and $journal.enabled (not $onNodes) (not $sharded) }}
  # The old pod must release the volume first. Server-side apply cannot change an existing Deployment to Recreate.
  strategy:
    rollingUpdate: { maxSurge: 0, maxUnavailable: 1 }
  {{- end }}
  selector:
    matchLabels: {{- include "exporter.selector" . | nindent 6 }}
  template:
    metadata:
      labels: {{- mergeOverwrite dict (default dict .Values.commonLabels) (default dict .Values.podLabels) (include "exporter.selector" . | fromYaml) | toYaml | nindent 8 }}
      {{- with .Values.podAnnotations }}
      annotations: {{- toYaml . | nindent 8 }}
      {{- end }}
    spec:
      automountServiceAccountToken: false
      {{- if or (.Values.serviceAccount).create (.Values.serviceAccount).name }}
      serviceAccountName: {{ default $name .Values.serviceAccount.name | quote }}
      {{- end }}
      {{- with include "exporter.imagePullSecrets" . }}{{ nindent 6 . }}{{ end }}
      {{- if $hostFiles }}
      hostNetwork: true # etcd listens on the node's address
      dnsPolicy: ClusterFirstWithHostNet
      {{- end }}
      securityContext: {{- toYaml $podContext | nindent 8 }}
      {{- with $nodeSelector }}
      nodeSelector: {{- toYaml . | nindent 8 }}
      {{- end }}
      tolerations:
        {{- if .Values.tolerations }}
        {{- toYaml .Values.tolerations | nindent 8 }}
        {{- else if $onNodes }}
        - { operator: Exists }
        {{- else if not $staysOnNode }}
        # Reschedule 30 seconds after a node failure instead of the default 5 minutes.
        - { key: node.kubernetes.io/not-ready, operator: Exists, effect: NoExecute, tolerationSeconds: 30 }
        - { key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute, tolerationSeconds: 30 }
        {{- end }}
        {{- if $staysOnNode }}
        # Kubernetes cannot replace this pod while its node is down: a StatefulSet waits for the pod to stop, and so does a ReadWriteOnce
        # volume. An eviction would only remove the scrape target, whose failure is what makes EtcdClusterNotMonitored page.
        {{- range list "node.kubernetes.io/not-ready" "node.kubernetes.io/unreachable" }}
        {{- if not (contains . (toJson $.Values.tolerations)) }}
        - { key: {{ . }}, operator: Exists, effect: NoExecute }
        {{- end }}
        {{- end }}
        {{- end }}
      {{- range $field, $value := set (pick .Values.AsMap "topologySpreadConstraints" "dnsConfig" "hostAliases" "initContainers") "affinity" $affinity }}
      {{- with $value }}
      {{ $field }}: {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- end }}
      {{- with default (ternary "" "system-node-critical" (empty $onNodes)) .Values.priorityClassName }}
      priorityClassName: {{ quote . }}
      {{- end }}
      containers:
        - name: etcd-probe-exporter
          image: {{ include "exporter.image" . | quote }}
          {{- if include "exporter.imageIsLocal" . }}
          imagePullPolicy: Never # image.registry is not set, and this project does not own the name on Docker Hub
          {{- else if ne .Values.image.pullPolicy "IfNotPresent" }}
          imagePullPolicy: {{ .Values.image.pullPolicy }}
          {{- end }}
          args:
            - --config.file
            - /config/clusters.yml
            {{- if $onNodes }}
            - --endpoints=https://[$(HOST_IP)]:2379 # the brackets allow an IPv6 address
            {{- end }}
            {{- if $sharded }}
            - --shard=$(POD_NAME) # the apps.kubernetes.io/pod-index label would require Kubernetes 1.28
            - --total-shards={{ int .Values.shards }}
            {{- end }}
            {{- if include "exporter.webConfig" . }}
            - --web.config.file=/web-config/web.yml
            {{- end }}
            {{- with .Values.extraArgs }}{{ toYaml . | nindent 12 }}{{ end }}
          {{- $ruleValues := include "exporter.ruleValues" . }}
          {{- if or $onNodes $sharded $ruleValues .Values.extraEnv }}
          env:
            {{- if $onNodes }}
            - name: HOST_IP
              valueFrom: { fieldRef: { fieldPath: status.hostIP } }
            {{- else if $sharded }}
            - name: POD_NAME
              valueFrom: { fieldRef: { fieldPath: metadata.name } }
            {{- end }}
            {{- if $ruleValues }}
            - name: ETCD_PROBE_RULES_VALUES # "kubectl exec" inherits a variable, but not a flag
              value: /config/rule-values.yml
            {{- end }}
            {{- with .Values.extraEnv }}{{ toYaml . | nindent 12 }}{{ end }}
          {{- end }}
          {{- with .Values.extraEnvFrom }}
          envFrom: {{- toYaml . | nindent 12 }}
          {{- end }}
          ports: [{ name: metrics, containerPort: 10379 }]
          {{- range $field, $probe := pick .Values.AsMap "livenessProbe" "readinessProbe" }}
          {{- with $probe }}
          {{ $field }}: {{- include "exporter.probe" (list $ .) | nindent 12 }}
          {{- end }}
          {{- end }}
          resources: {{- toYaml .Values.resources | nindent 12 }}
          securityContext: {{- toYaml $context | nindent 12 }}
          volumeMounts:
            {{- range $volumes }}
            - { name: {{ quote .name }}, mountPath: {{ quote .mountPath }}{{ if not .writable }}, readOnly: true{{ end }} }
            {{- end }}
            {{- with .Values.extraVolumeMounts }}{{ toYaml . | nindent 12 }}{{ end }}
        {{- with .Values.extraContainers }}{{ toYaml . | nindent 8 }}{{ end }}
      volumes:
        {{- range $volumes }}
        {{- if .source }}
        - name: {{ quote .name }}
          {{- toYaml .source | nindent 10 }}
        {{- end }}
        {{- end }}
        {{- with .Values.extraVolumes }}{{ toYaml . | nindent 8 }}{{ end }}
{{- end }}
