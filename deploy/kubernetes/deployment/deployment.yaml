# Each replica probes etcd independently from its own location in the network. Replicas write the same keys, and do not report each
# other's writes as consistency violations.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: etcd-probe-exporter
  labels: { app.kubernetes.io/name: etcd-probe-exporter }
spec:
  replicas: 1
  selector:
    matchLabels: { app.kubernetes.io/name: etcd-probe-exporter }
  template:
    metadata:
      labels: { app.kubernetes.io/name: etcd-probe-exporter }
    spec:
      automountServiceAccountToken: false
      # This and the container's securityContext meet the "restricted" Pod Security Standard. runAsUser is unset because OpenShift
      # rejects UIDs outside the range it assigns to the namespace. Elsewhere, the image's user applies.
      securityContext:
        runAsNonRoot: true
        seccompProfile: { type: RuntimeDefault }
      # Reschedule 30 seconds after a node failure instead of the default 5 minutes.
      tolerations:
        - { key: node.kubernetes.io/not-ready, operator: Exists, effect: NoExecute, tolerationSeconds: 30 }
        - { key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute, tolerationSeconds: 30 }
      containers:
        - name: etcd-probe-exporter
          image: etcd-probe-exporter
          args: [--config.file, /config/clusters.yml]
          ports: [{ name: metrics, containerPort: 10379 }]
          # These probes check only the exporter. An etcd outage must not restart the exporter that reports it.
          livenessProbe:
            httpGet: { path: /-/healthy, port: metrics }
          readinessProbe:
            httpGet: { path: /-/ready, port: metrics }
          resources:
            requests: { cpu: 50m, memory: 96Mi }
            limits: { memory: 1Gi } # no CPU limit, because throttling would be measured as etcd latency
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ALL] }
          volumeMounts:
            - { name: config, mountPath: /config, readOnly: true }
            - { name: tls, mountPath: /tls, readOnly: true }
      volumes:
        - name: config
          configMap: { name: etcd-probe-exporter }
        - name: tls
          secret: { secretName: etcd-client } # ca.crt, tls.crt, tls.key
