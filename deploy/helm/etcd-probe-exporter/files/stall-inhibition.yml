# Added to the inhibition rules in alertmanager.yml. That file groups a hung member's alerts into one page, but an AlertmanagerConfig
# cannot change how the site's own routes group alerts. A hung disk fires three critical alerts, so the first inhibits the later ones.
# Alerts that are based on probes have no instance label.
inhibit_rules:
  # This EtcdDiskStalled fires first, and its description includes the stalled writes.
  - source_matchers: [alertname = EtcdDiskStalled, severity = critical, etcd_endpoint != "", instance = ""]
    target_matchers: [alertname = EtcdEndpointWriteStalled, etcd_endpoint != ""]
    equal: [etcd_cluster, cluster, etcd_endpoint, etcd_member]
  # The EtcdDiskStalled that is based on etcd's own metrics fires last.
  - source_matchers: [alertname =~ "EtcdDiskStalled|EtcdEndpointWriteStalled", severity = critical, etcd_endpoint != "", instance = ""]
    target_matchers: [alertname = EtcdDiskStalled, etcd_endpoint != "", instance != ""]
    equal: [etcd_cluster, cluster, etcd_endpoint, etcd_member]
