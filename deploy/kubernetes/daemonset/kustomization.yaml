# Runs one exporter on every kubeadm control plane node. The etcd pods are not modified.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
# The pods use hostNetwork and a hostPath volume. Any other namespace needs the label pod-security.kubernetes.io/enforce: privileged.
namespace: kube-system
resources: [daemonset.yaml]
components: [../common, ../operator, ../dashboards]
configMapGenerator:
  - name: etcd-probe-exporter
    files: [clusters.yml]
    options: { disableNameSuffixHash: true } # the exporter reloads changes automatically
replacements: # insert the namespace into the ScrapeConfig's service discovery URL
  - source: { kind: Service, name: etcd-probe-exporter, fieldPath: metadata.namespace }
    targets:
      - select: { kind: ScrapeConfig, name: etcd }
        fieldPaths: [spec.httpSDConfigs.0.url]
        options: { delimiter: ".", index: 1 }
