# Prometheus Operator resources: scrape targets, alerting rules and inhibition rules. If you do not use the operator, remove this component
# from the overlay. The rules omit EtcdProbeWatchdog. To include it or to change other settings, replace prometheusrule.yaml with the output
# of: etcd-probe-exporter rules --output DIR --set labels.namespace=kube-system
# That output lacks the "interval: 15s" of each group, so Prometheus then evaluates the rules at its own interval.
# On k3s and RKE2, also pass --set election_timeout=5s, and remove the patch election-timeout.yaml from ../k3s/kustomization.yaml.
# To install only the default rules without kustomize, apply ../prometheusrule.yaml. It includes EtcdProbeWatchdog.
#
# Critical alerts need their own route in your Alertmanager configuration, or they wait up to 5 minutes behind other alerts of their
# namespace. See "Your own route" in docs/alerting.md.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
resources: [servicemonitor.yaml, scrapeconfig.yaml, prometheusrule.yaml, alertmanagerconfig.yaml]
labels:
  # kube-prometheus-stack silently ignores resources that are not labeled with its Helm release name (see ruleSelectorNilUsesHelmValues
  # and the related chart values). `helm list -A` shows the release name.
  - pairs: { release: kube-prometheus-stack }
