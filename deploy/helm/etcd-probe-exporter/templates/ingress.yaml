{{- if and (include "exporter.enabled" .) (.Values.ingress).enabled }}
{{- $values := .Values.ingress }}
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {{- include "exporter.metadata" (dict "root" . "labels" $values.labels "annotations" $values.annotations) | nindent 2 }}
spec:
  {{- with $values.ingressClassName }}
  ingressClassName: {{ quote . }}
  {{- end }}
  {{- with $values.tls }}
  tls: {{- toYaml . | nindent 4 }}
  {{- end }}
  rules:
    {{- range $values.hosts }}
    - host: {{ quote . }}
      http:
        paths:
          - path: /
            pathType: Prefix
            backend:
              service: { name: {{ include "exporter.fullname" $ | quote }}, port: { name: metrics } }
    {{- end }}
{{- end }}
