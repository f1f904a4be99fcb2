{{- $onNodes := include "exporter.pki" . }}
{{- $files := dict "etcd-ca" "server-ca.crt" "etcd-cert" "client.crt" "etcd-key" "client.key" }}
{{- if eq .Values.etcd.distribution "kubeadm" }}
{{- $files = dict "etcd-ca" "ca.crt" "etcd-cert" "healthcheck-client.crt" "etcd-key" "healthcheck-client.key" }}
{{- end }}
{{- if ne .Values.etcd.distribution "kubeadm-sidecar" }}
apiVersion: apps/v1
kind: {{ ternary "DaemonSet" "Deployment" (ne $onNodes "") }}
metadata:
  name: {{ include "exporter.fullname" . }}
  namespace: {{ .Release.Namespace }}
  labels: {{- include "exporter.labels" . | nindent 4 }}
spec:
  {{- if not $onNodes }}
  replicas: {{ .Values.replicas }}
  {{- end }}
  selector:
    matchLabels: {{- include "exporter.selector" . | nindent 6 }}
  template:
    metadata:
      labels:
        {{- include "exporter.selector" . | nindent 8 }}
        {{- with .Values.podLabels }}{{ toYaml . | nindent 8 }}{{ end }}
      {{- with .Values.podAnnotations }}
      annotations: {{- toYaml . | nindent 8 }}
      {{- end }}
    spec:
      automountServiceAccountToken: false
      {{- with .Values.imagePullSecrets }}
      imagePullSecrets: {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- if $onNodes }}
      hostNetwork: true # etcd listens on the node's address
      dnsPolicy: ClusterFirstWithHostNet
      {{- end }}
      securityContext:
        {{- if .Values.podSecurityContext }}
        {{- toYaml .Values.podSecurityContext | nindent 8 }}
        {{- else }}
        {{- if not $onNodes }}
        runAsNonRoot: true
        {{- end }}
        seccompProfile: { type: RuntimeDefault }
        {{- end }}
      {{- if .Values.nodeSelector }}
      nodeSelector: {{- toYaml .Values.nodeSelector | nindent 8 }}
      {{- else if eq .Values.etcd.distribution "kubeadm" }}
      nodeSelector: { node-role.kubernetes.io/control-plane: "" }
      {{- else if $onNodes }}
      nodeSelector: { node-role.kubernetes.io/etcd: "true" }
      {{- end }}
      tolerations:
        {{- if .Values.tolerations }}
        {{- toYaml .Values.tolerations | nindent 8 }}
        {{- else if $onNodes }}
        - { operator: Exists }
        {{- else }}
        # Reschedule 30 seconds after a node failure instead of the default 5 minutes.
        - { key: node.kubernetes.io/not-ready, operator: Exists, effect: NoExecute, tolerationSeconds: 30 }
        - { key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute, tolerationSeconds: 30 }
        {{- end }}
      {{- with .Values.affinity }}
      affinity: {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- with default (ternary "system-node-critical" "" (ne $onNodes "")) .Values.priorityClassName }}
      priorityClassName: {{ . }}
      {{- end }}
      containers:
        - name: etcd-probe-exporter
          image: {{ include "exporter.image" . | quote }}
          {{- if ne .Values.image.pullPolicy "IfNotPresent" }}
          imagePullPolicy: {{ .Values.image.pullPolicy }}
          {{- end }}
          args:
            - --config.file
            - /config/clusters.yml
            {{- if $onNodes }}
            - --endpoints=https://[$(HOST_IP)]:2379 # the brackets allow an IPv6 address
            {{- end }}
            {{- with .Values.extraArgs }}{{ toYaml . | nindent 12 }}{{ end }}
          {{- if or $onNodes .Values.extraEnv }}
          env:
            {{- if $onNodes }}
            - name: HOST_IP
              valueFrom: { fieldRef: { fieldPath: status.hostIP } }
            {{- end }}
            {{- with .Values.extraEnv }}{{ toYaml . | nindent 12 }}{{ end }}
          {{- end }}
          ports: [{ name: metrics, containerPort: 10379 }]
          livenessProbe: {{- toYaml .Values.livenessProbe | nindent 12 }}
          readinessProbe: {{- toYaml .Values.readinessProbe | nindent 12 }}
          resources: {{- toYaml .Values.resources | nindent 12 }}
          securityContext:
            {{- if .Values.securityContext }}
            {{- toYaml .Values.securityContext | nindent 12 }}
            {{- else }}
            {{- if $onNodes }}
            runAsUser: 0 # the private keys are readable only by root
            {{- end }}
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ALL] }
            {{- end }}
          volumeMounts:
            - { name: config, mountPath: /config, readOnly: true }
            {{- if $onNodes }}
            {{- range $name, $file := $files }}
            - { name: {{ $name }}, mountPath: {{ $onNodes }}/{{ $file }}, readOnly: true }
            {{- end }}
            {{- else if .Values.etcd.existingSecret }}
            - { name: tls, mountPath: /tls, readOnly: true }
            {{- end }}
            {{- range .Values.extraSecretMounts }}
            - { name: {{ .name }}, mountPath: {{ .mountPath }}, readOnly: true }
            {{- end }}
      volumes:
        - name: config
          configMap: { name: {{ include "exporter.fullname" . }} }
        {{- if $onNodes }}
        {{- range $name, $file := $files }}
        - name: {{ $name }}
          hostPath: { path: {{ $onNodes }}/{{ $file }}, type: File }
        {{- end }}
        {{- else if .Values.etcd.existingSecret }}
        - name: tls
          secret: { secretName: {{ .Values.etcd.existingSecret }} }
        {{- end }}
        {{- range .Values.extraSecretMounts }}
        - name: {{ .name }}
          secret: { secretName: {{ .secretName }} }
        {{- end }}
{{- end }}
