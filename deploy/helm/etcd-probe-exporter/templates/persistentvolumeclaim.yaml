{{- $journal := default dict .Values.journal }}
{{- if and (include "exporter.hasPods" .) (not .Values.etcd.distribution) (not (include "exporter.isSharded" .)) $journal.enabled (not $journal.existingClaim) }}
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {{- include "exporter.metadata" (dict "root" . "name" (print (include "exporter.fullname" .) "-journal")) | nindent 2 }}
spec:
  accessModes: [ReadWriteOnce]
  {{- with $journal.storageClass }}
  storageClassName: {{ quote . }}
  {{- end }}
  resources:
    requests: { storage: {{ default "1Gi" $journal.size | quote }} }
{{- end }}
