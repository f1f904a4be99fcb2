{{- if and (include "exporter.hasPods" .) (include "exporter.webConfig" .) }}
apiVersion: v1
kind: Secret
metadata: {{- include "exporter.metadata" (dict "root" . "name" (print (include "exporter.fullname" .) "-web-config")) | nindent 2 }}
data:
  web.yml: {{ include "exporter.webConfig" . | b64enc }}
{{- end }}
