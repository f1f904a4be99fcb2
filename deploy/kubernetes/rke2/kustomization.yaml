# Same as the k3s overlay, with the RKE2 certificate directory.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources: [../k3s]
patches:
  - target: { kind: DaemonSet, name: etcd-probe-exporter }
    patch: |-
      - op: replace
        path: /spec/template/spec/volumes/1/hostPath/path
        value: /var/lib/rancher/rke2/server/tls/etcd
