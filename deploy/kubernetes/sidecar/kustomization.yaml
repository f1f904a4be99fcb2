# The Service, monitoring resources and dashboards for exporters that run as sidecars in the etcd pods. This overlay creates no pods.
# kubeadm adds the sidecar by applying the patch in the patches directory.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: kube-system # the namespace of the etcd pods
components: [../common, ../operator, ../dashboards]
patches:
  - target: { kind: Service, name: etcd-probe-exporter }
    patch: |-
      # Labels that kubeadm sets on the etcd pods.
      - op: replace
        path: /spec/selector
        value: { component: etcd, tier: control-plane }
      # The pods are not ready while etcd is unhealthy.
      - { op: add, path: /spec/publishNotReadyAddresses, value: true }
  - target: { kind: ScrapeConfig, name: etcd }
    patch: |-
      # A member is named after its Node.
      - { op: add, path: /spec/relabelings/-, value: { action: replace, sourceLabels: [etcd_member], targetLabel: node } }
replacements:
  # Inserts the namespace into the service discovery URL, and into the alert label that the operator requires for the AlertmanagerConfig.
  - source: { kind: Service, name: etcd-probe-exporter, fieldPath: metadata.namespace }
    targets:
      - select: { kind: ScrapeConfig, name: etcd }
        fieldPaths: [spec.httpSDConfigs.0.url]
        options: { delimiter: ".", index: 1 }
      - select: { kind: PrometheusRule, name: etcd-probe-exporter }
        fieldPaths: [spec.groups.*.rules.*.labels.namespace]
