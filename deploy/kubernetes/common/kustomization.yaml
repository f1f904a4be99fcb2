# Shared by all overlays: the image name and the Service.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
resources: [service.yaml]
images:
  - name: etcd-probe-exporter
    newName: etcd-probe-exporter # prefix with your registry: registry.example.com/etcd-probe-exporter
    newTag: 0.1.0
