# Turns Prometheus's /api/v1/alerts into one line for each alert of eng/demo.sh: its name, state and description, separated by tabs.
# The watchdog always fires, and EtcdProbeStale is pending until the exporter's second scrape.
# Several rules can raise the same alert, and "firing" sorts before "pending".
[
  .data.alerts[]
  | select(.labels.alertname != "EtcdProbeWatchdog")
  | select(.state == "firing" or .labels.alertname != "EtcdProbeStale")
  | ([.labels.severity, .labels.etcd_member // empty] | join(", ")) as $details
  | { name: "\(.labels.alertname) (\($details))", state, description: .annotations.description }
]
| group_by(.name)[]
| min_by(.state)
| [.name, .state, .description]
| @tsv
