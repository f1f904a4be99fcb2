# /etc/kubernetes/manifests/etcd.yaml as kubeadm writes it (cmd/kubeadm/app/phases/etcd/local.go), on a node with IPv6 alone, shortened.
apiVersion: v1
kind: Pod
metadata:
  annotations:
    kubeadm.kubernetes.io/etcd.advertise-client-urls: https://[fd00::1]:2379
  labels:
    component: etcd
    tier: control-plane
  name: etcd
  namespace: kube-system
spec:
  containers:
    - name: etcd
      command: [etcd, "--advertise-client-urls=https://[fd00::1]:2379"]
      image: registry.k8s.io/etcd:3.6.5-0
      livenessProbe:
        httpGet: { host: "::1", path: /livez, port: probe-port, scheme: HTTP }
      ports:
        - { containerPort: 2381, name: probe-port, protocol: TCP }
      volumeMounts:
        - { mountPath: /var/lib/etcd, name: etcd-data }
        - { mountPath: /etc/kubernetes/pki/etcd, name: etcd-certs }
  hostNetwork: true
  priority: 2000001000
  priorityClassName: system-node-critical
  securityContext:
    seccompProfile: { type: RuntimeDefault }
  volumes:
    - hostPath: { path: /etc/kubernetes/pki/etcd, type: DirectoryOrCreate }
      name: etcd-certs
    - hostPath: { path: /var/lib/etcd, type: DirectoryOrCreate }
      name: etcd-data
