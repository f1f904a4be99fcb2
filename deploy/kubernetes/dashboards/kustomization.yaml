# Dashboard ConfigMaps for the Grafana sidecar. If you do not use the sidecar, remove this component from the overlay.
# kustomize reads only files below a kustomization, so the ConfigMaps are defined next to the dashboards. To copy deploy/kubernetes into
# another repository, use the self-contained archive from a release or from: ./eng/package.sh packages kubernetes
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
components: [../../../grafana]
