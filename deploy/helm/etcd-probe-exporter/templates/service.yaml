{{- if include "exporter.enabled" . }}
{{- $values := .Values.service }}
apiVersion: v1
kind: Service
metadata: {{- include "exporter.metadata" (dict "root" . "labels" $values.labels "annotations" $values.annotations) | nindent 2 }}
spec:
  {{- if ne (default "ClusterIP" $values.type) "ClusterIP" }}
  type: {{ $values.type }}
  {{- end }}
  {{- with $values.ipFamilyPolicy }}
  ipFamilyPolicy: {{ . }}
  {{- end }}
  {{- if include "exporter.hasPods" . }}
  selector: {{- include "exporter.selector" . | nindent 4 }}
  {{- else }}
  selector: { component: etcd, tier: control-plane } # labels that kubeadm sets on the etcd pods
  publishNotReadyAddresses: true # the pods are not ready while etcd is unhealthy
  {{- end }}
  ports:
    - name: metrics
      port: {{ include "exporter.servicePort" . }}
      targetPort: metrics
      {{- with $values.nodePort }}
      nodePort: {{ int . }}
      {{- end }}
{{- end }}
