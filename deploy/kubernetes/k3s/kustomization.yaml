# Runs one exporter on every k3s server that runs etcd.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources: [../daemonset]
configMapGenerator:
  - name: etcd-probe-exporter
    namespace: kube-system
    behavior: replace
    files: [clusters.yml]
    options: { disableNameSuffixHash: true }
patches:
  - target: { kind: DaemonSet, name: etcd-probe-exporter }
    patch: |-
      # Select by the etcd role: a k3s server can run without etcd, or run etcd without an API server (--disable-apiserver).
      - op: replace
        path: /spec/template/spec/nodeSelector
        value: { node-role.kubernetes.io/etcd: "true" }
      # With SELinux enabled, the default type cannot read the certificates.
      - { op: add, path: /spec/template/spec/securityContext/seLinuxOptions, value: { type: spc_t } }
      - { op: replace, path: /spec/template/spec/volumes/1/hostPath/path, value: /var/lib/rancher/k3s/server/tls/etcd/server-ca.crt }
      - { op: replace, path: /spec/template/spec/containers/0/volumeMounts/1/mountPath, value: /var/lib/rancher/k3s/server/tls/etcd/server-ca.crt }
      - { op: replace, path: /spec/template/spec/volumes/2/hostPath/path, value: /var/lib/rancher/k3s/server/tls/etcd/client.crt }
      - { op: replace, path: /spec/template/spec/containers/0/volumeMounts/2/mountPath, value: /var/lib/rancher/k3s/server/tls/etcd/client.crt }
      - { op: replace, path: /spec/template/spec/volumes/3/hostPath/path, value: /var/lib/rancher/k3s/server/tls/etcd/client.key }
      - { op: replace, path: /spec/template/spec/containers/0/volumeMounts/3/mountPath, value: /var/lib/rancher/k3s/server/tls/etcd/client.key }
  - target: { kind: PrometheusRule, name: etcd-probe-exporter }
    path: election-timeout.yaml
  - target: { kind: ScrapeConfig, name: etcd }
    patch: |-
      # A member's name is its Node's name and a random suffix (k3s, pkg/etcd/etcd.go: setName).
      - { op: add, path: /spec/relabelings/1/regex, value: "(.+)-[0-9a-f]{8}" }
