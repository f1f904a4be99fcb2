# It probes from one place in the network; a second replica is a second, independent witness (both write the same keys and do not accuse
# each other).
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
      # What the Pod Security Standard "restricted" asks for, here and in the container. The user is the image's, or one of the range that
      # OpenShift gives each namespace: it refuses pods that name another.
      securityContext:
        runAsNonRoot: true
        seccompProfile: { type: RuntimeDefault }
      # When its node is lost it starts elsewhere after half a minute, not after the five that Kubernetes gives a pod by default.
      tolerations:
        - { key: node.kubernetes.io/not-ready, operator: Exists, effect: NoExecute, tolerationSeconds: 30 }
        - { key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute, tolerationSeconds: 30 }
      containers:
        - name: etcd-probe-exporter
          image: etcd-probe-exporter
          args: [--config.file, /config/clusters.yml]
          ports: [{ name: metrics, containerPort: 10379 }]
          # Both speak of the exporter alone: a sick etcd must never restart the one who reports it.
          livenessProbe:
            httpGet: { path: /-/healthy, port: metrics }
          readinessProbe:
            httpGet: { path: /-/ready, port: metrics }
          resources:
            requests: { cpu: 50m, memory: 96Mi }
            limits: { memory: 1Gi } # no CPU limit: throttling would be measured as latency of etcd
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
