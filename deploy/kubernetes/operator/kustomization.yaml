# Prometheus Operator resources: scrape targets and alerting rules. If you do not use the operator, remove this component from the overlay.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
resources: [servicemonitor.yaml, scrapeconfig.yaml, prometheusrule.yaml]
labels:
  # kube-prometheus-stack silently ignores resources that are not labeled with its Helm release name (see ruleSelectorNilUsesHelmValues
  # and the related chart values). `helm list -A` shows the release name.
  - pairs: { release: kube-prometheus-stack }
