# Each pod probes the local member at the node's IP address and discovers the other members. With 127.0.0.1, every member would get the
# same etcd_endpoint label. The alerting rules aggregate across pods, so one problem fires one alert.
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
          # The brackets allow an IPv6 address.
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
            limits: { memory: 1Gi } # no CPU limit, because throttling would be measured as etcd latency
          securityContext:
            runAsUser: 0 # the private keys are readable only by root
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ALL] }
          volumeMounts:
            - { name: config, mountPath: /config, readOnly: true }
            # Single files, because the directory also contains the CA's private key. The node's paths make runbook commands work on the node.
            - { name: etcd-ca, mountPath: /etc/kubernetes/pki/etcd/ca.crt, readOnly: true }
            - { name: etcd-cert, mountPath: /etc/kubernetes/pki/etcd/healthcheck-client.crt, readOnly: true }
            - { name: etcd-key, mountPath: /etc/kubernetes/pki/etcd/healthcheck-client.key, readOnly: true }
      volumes:
        - name: config
          configMap: { name: etcd-probe-exporter }
        - name: etcd-ca
          hostPath: { path: /etc/kubernetes/pki/etcd/ca.crt, type: File }
        - name: etcd-cert
          hostPath: { path: /etc/kubernetes/pki/etcd/healthcheck-client.crt, type: File }
        - name: etcd-key
          hostPath: { path: /etc/kubernetes/pki/etcd/healthcheck-client.key, type: File }
