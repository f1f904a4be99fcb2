# Runs one exporter on every kubeadm control plane node. The etcd pods are not modified.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
# The pods use hostNetwork and hostPath volumes, so Pod Security admission must allow privileged pods in this namespace.
namespace: kube-system
resources: [daemonset.yaml]
components: [../common, ../operator, ../dashboards]
configMapGenerator:
  - name: etcd-probe-exporter
    files: [clusters.yml]
    options: { disableNameSuffixHash: true } # the exporter reloads changes automatically
patches:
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
