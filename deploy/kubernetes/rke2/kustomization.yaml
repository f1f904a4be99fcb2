# Same as the k3s overlay, with the RKE2 certificate directory and SELinux type.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources: [../k3s]
configMapGenerator:
  - name: etcd-probe-exporter
    namespace: kube-system
    behavior: replace
    files: [clusters.yml]
    options: { disableNameSuffixHash: true }
patches:
  - target: { kind: DaemonSet, name: etcd-probe-exporter }
    patch: |-
      - { op: replace, path: /spec/template/spec/securityContext/seLinuxOptions/type, value: rke2_service_t }
      - { op: replace, path: /spec/template/spec/volumes/1/hostPath/path, value: /var/lib/rancher/rke2/server/tls/etcd/server-ca.crt }
      - { op: replace, path: /spec/template/spec/containers/0/volumeMounts/1/mountPath, value: /var/lib/rancher/rke2/server/tls/etcd/server-ca.crt }
      - { op: replace, path: /spec/template/spec/volumes/2/hostPath/path, value: /var/lib/rancher/rke2/server/tls/etcd/client.crt }
      - { op: replace, path: /spec/template/spec/containers/0/volumeMounts/2/mountPath, value: /var/lib/rancher/rke2/server/tls/etcd/client.crt }
      - { op: replace, path: /spec/template/spec/volumes/3/hostPath/path, value: /var/lib/rancher/rke2/server/tls/etcd/client.key }
      - { op: replace, path: /spec/template/spec/containers/0/volumeMounts/3/mountPath, value: /var/lib/rancher/rke2/server/tls/etcd/client.key }
