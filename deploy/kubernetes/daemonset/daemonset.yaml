# It probes its node's member under the node's address and discovers the others; three witnesses of one cluster make one alert. Under
# 127.0.0.1 every node's member would be called the same.
apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: etcd-probe-exporter
  labels: { app.kubernetes.io/name: etcd-probe-exporter }
spec:
  selector:
    matchLabels: { app.kubernetes.io/name: etcd-probe-exporter }
  template:
    metadata:
      labels: { app.kubernetes.io/name: etcd-probe-exporter }
    spec:
      automountServiceAccountToken: false
      hostNetwork: true # etcd listens on the node's address
      dnsPolicy: ClusterFirstWithHostNet
      securityContext:
        seccompProfile: { type: RuntimeDefault }
      nodeSelector: { node-role.kubernetes.io/control-plane: "" }
      tolerations:
        - { operator: Exists }
      priorityClassName: system-node-critical
      containers:
        - name: etcd-probe-exporter
          image: etcd-probe-exporter
          # In brackets, since the address may be one of IPv6.
          args: [--config.file, /config/clusters.yml, "--endpoints=https://[$(HOST_IP)]:2379"]
          env:
            - name: HOST_IP
              valueFrom: { fieldRef: { fieldPath: status.hostIP } }
          ports: [{ name: metrics, containerPort: 10379 }]
          livenessProbe:
            httpGet: { path: /-/healthy, port: metrics }
          readinessProbe:
            httpGet: { path: /-/ready, port: metrics }
          resources:
            requests: { cpu: 50m, memory: 96Mi }
            limits: { memory: 1Gi } # no CPU limit: throttling would be measured as latency of etcd
          securityContext:
            runAsUser: 0 # the keys belong to root, and nobody else may read them
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ALL] }
          volumeMounts:
            - { name: config, mountPath: /config, readOnly: true }
            - { name: pki, mountPath: /pki, readOnly: true }
      volumes:
        - name: config
          configMap: { name: etcd-probe-exporter }
        - name: pki
          hostPath: { path: /etc/kubernetes/pki/etcd, type: Directory }
