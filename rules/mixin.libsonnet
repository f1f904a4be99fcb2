// The rules and dashboards as a monitoring mixin. Requires go-jsonnet 0.20 or later.
//   local etcd = import 'mixin.libsonnet';  etcd.prometheusAlerts, etcd.grafanaDashboards
// To change thresholds or selectors, regenerate the files: etcd-probe-exporter rules --output DIR --set KEY=VALUE
{
  local groups(text) = std.parseYaml(text).groups,
  prometheusAlerts+:: {
    groups+:
      groups(importstr 'etcd-probe-exporter.rules.yml')
      + groups(importstr 'etcd-probe.rules.yml')
      + groups(importstr 'etcd-server.rules.yml'),
  },
  prometheusRules+:: { groups+: [] },  // Recording rules are in the same groups as the alerts that use them.
  grafanaDashboards+:: {
    'etcd-overview.json': import 'dashboards/etcd-overview.json',
    'etcd-cluster.json': import 'dashboards/etcd-cluster.json',
    'etcd-disk-network.json': import 'dashboards/etcd-disk-network.json',
  },
}
