{{- if and (include "exporter.hasPods" .) (.Values.serviceAccount).create }}
apiVersion: v1
kind: ServiceAccount
metadata: {{- include "exporter.metadata" (dict "root" . "name" .Values.serviceAccount.name "annotations" .Values.serviceAccount.annotations) | nindent 2 }}
automountServiceAccountToken: false
{{- end }}
