{{- if include "exporter.isSharded" . }}
apiVersion: v1
kind: Service
metadata: {{- include "exporter.metadata" (dict "root" . "name" (include "exporter.shardsName" .)) | nindent 2 }}
spec:
  clusterIP: None
  {{- with .Values.service.ipFamilyPolicy }}
  ipFamilyPolicy: {{ . }}
  {{- end }}
  publishNotReadyAddresses: true # a restarted shard is reachable by name before it has probed every cluster
  selector: {{- include "exporter.selector" . | nindent 4 }}
  ports:
    # The ServiceMonitor also selects this Service, and would scrape every pod twice if this port were named "metrics".
    - { name: shard, port: 10379, targetPort: metrics }
{{- end }}
