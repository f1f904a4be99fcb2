# Shared snippets for the ${...} placeholders in the rule templates. A YAML list defines a label set or bounds. The generator also provides these
# placeholders, and rejects any other:
#   ${KEY}                        a value from settings.yml, as a number in expressions and with its unit in descriptions. A list of names
#                                 becomes a quoted regular expression.
#   ${KEY in disk_bounds}         the first number in a list that is not below the setting, or else the last. ${4 * KEY in ...} multiplies it first.
#   METRIC{${probe_selector}}     the user's matchers for a metric of the exporter. Further matchers follow a comma: {${probe_selector},a="b"}
#   METRIC{${etcd_selector}}      the same for a metric of etcd, or a recorded measurement of a disk. Other recorded series lack the labels.
#   by (${cluster_labels, kind})  a list of labels and label sets, without duplicates. Use cluster_labels instead of etcd_cluster.
#   [${range_5m}]                 a range of 5m, or four scrape intervals if that is longer. In descriptions, the same in words.
#                                 Ranges of 8m or more are long enough for every scrape_interval.
#   ${cluster_matchers}           etcd_cluster=%q and so on, for printf in an annotation. ${cluster_values} are the alert's values for it.
#   ${name}                       the alert name
#   ${for}                        the rule's "for" duration, in words
#
# Routes group alerts by the constant label etcd_problem, whose values docs/alerting.md defines.

# The labels that identify one exporter's series for a cluster and for an endpoint, and the labels that identify an endpoint alert. Two exporters
# that probe one endpoint produce one alert. Three sidecars that each probe 127.0.0.1 produce three.
exporter_labels: [job, instance, cluster_labels]
series_labels: [job, instance, cluster_labels, etcd_endpoint]
alert_labels: [cluster_labels, etcd_endpoint, etcd_member, node]

# The labels that identify one set of exporters, such as shards. All releases of the Helm chart share a job, so the Prometheus Operator's
# namespace and service labels are needed too. The exporter's own series have no etcd_cluster label, but they can have the other cluster_labels.
shard_labels: [job, namespace, service, cluster_labels]

# Arguments for label_replace. The Helm chart overwrites the namespace label of every alert, and a rule fails if two of its alerts end up with
# the same labels.
keep_namespace: '"exporter_namespace", "$1", "namespace", "(.+)"'

# The subject of a description about a set of shards.
shards: >-
  Job {{ $labels.job }}{{ with $labels.service }}, service {{ . }}{{ end }}{{ with $labels.exporter_namespace }}, namespace {{ . }}{{ end }}

# Adds the etcd_member and node labels to an endpoint's series. Series can be duplicated when two Prometheus servers are queried as one, and
# duplicates on the "one" side of a join fail the whole rule. That side must therefore always be aggregated first.
join_member: '* on (${series_labels}) group_left (etcd_member, node) etcd_endpoint:etcd_probe_member:info'

# Recorded series take no selector, so an alert that reads nothing else would also fire for the clusters of another rule set.
in_selected_clusters: 'and on (${cluster_labels}) etcd_probe_endpoint_configured{${probe_selector}}'

# The endpoints that serve only an exporter's established connection, while no exporter can connect to any endpoint of their cluster.
closed_to_new_clients: |-
  etcd_probe_endpoint_state{${probe_selector},state="unreachable"} == 1
      and on (${series_labels}) etcd_probe_success{${probe_selector},operation="get"} == 1
      and on (${exporter_labels}) instance:etcd_probe_cluster:unreachable

# Follows "and" or "unless", and matches the exporters whose client certificate has expired or is rejected, whose CA does not fit, or whose DNS
# server does not respond.
own_certificate_or_dns_fails: |-
  on (${exporter_labels})
      etcd_probe_endpoint_cause_info{${probe_selector},cause=~"client_certificate_expired|client_certificate_refused|certificate_untrusted|name_server_silent"}

# Follows "unless timestamp(METRIC)", and drops a series that has disappeared without a staleness marker. With remote write, the samples of a
# scrape arrive at different times, so this allows for one more scrape.
before_last_scrapes: '+ 1.5 * ${scrape_interval} < on (job, instance) group_left () max by (job, instance) (timestamp(up))'

# Captures the host of an address, in a regular expression.
host: '\[?([^;]+?)\]?(?::[0-9]+)?'

# The bucket bounds of etcd's histograms (server/storage/wal/metrics.go, server/storage/backend/metrics.go and rafthttp/metrics.go), and of the
# disk probe's.
disk_bounds: [0.001, 0.002, 0.004, 0.008, 0.016, 0.032, 0.064, 0.128, 0.256, 0.512, 1.024, 2.048, 4.096, 8.192]
peer_bounds: [0.0016, 0.0032, 0.0064, 0.0128, 0.0256, 0.0512, 0.1024, 0.2048, 0.4096, 0.8192, 1.6384, 3.2768]
disk_probe_bounds: [0.001, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5]

# Selects etcd's gRPC services. Many other servers export grpc_server_handled_total too, and etcd_selector is empty by default.
etcd_services: 'grpc_service=~"(etcdserver|v3lock|v3election)pb.+"'

# One series for each member that has both of etcd's disk histograms.
disk_histograms: >-
  etcd_disk_wal_fsync_duration_seconds_bucket{${etcd_selector},le="+Inf"} and
  etcd_disk_backend_commit_duration_seconds_bucket{${etcd_selector},le="+Inf"}

# A member's total of fsyncs above the highest bucket bound. It is absent while the latest samples of the two buckets are from different scrapes.
stalled_fsyncs: |-
  etcd_disk_wal_fsync_duration_seconds_bucket{${etcd_selector},le="+Inf"}
        - ignoring (le) group_right () etcd_disk_wal_fsync_duration_seconds_bucket{${etcd_selector},le="8.192"}
        and ignoring (le) timestamp(etcd_disk_wal_fsync_duration_seconds_bucket{${etcd_selector},le="+Inf"})
          == ignoring (le) timestamp(etcd_disk_wal_fsync_duration_seconds_bucket{${etcd_selector},le="8.192"})

# Keeps the series whose labels match no probed cluster. The range bridges an exporter's failed scrapes.
outside_probed_clusters: 'unless on (${cluster_labels}) last_over_time(etcd_probe_endpoint_configured{${probe_selector}}[10m])'

# The subject of a description about an endpoint.
endpoint: >-
  {{ or $labels.etcd_member $labels.etcd_endpoint }} on node {{ $labels.node }} ({{ $labels.etcd_cluster }})

# For rules on etcd's own metrics, where the scrape target is the member. This captures the node in "NODE;INSTANCE", or else the host.
node_or_host: '([^;]+);.*|;(?:${host})?'

# This pair encloses an expression, and sets its node label.
with_node: 'label_replace(label_join('
end_with_node: '"node", ";", "node", "instance"), "node", "$1$2", "node", `${node_or_host}`)'

# The subject of a description about such a target.
member: 'Member {{ or $labels.etcd_member $labels.instance }} ({{ or $labels.etcd_cluster $labels.job }})'

# The ends of descriptions whose value is the time that is left, which can be negative.
reaches_quota: >-
  {{ if gt $value 0.0 }}will reach its quota in {{ $value | humanizeDuration }} at the last hour's growth rate{{ else }}has reached its
  quota{{ end }}
expires: '{{ if gt $value 0.0 }}expires in {{ $value | humanizeDuration }}{{ else }}has expired{{ end }}'

# Ends the step for an outage of the whole cluster. The alerts about data arrive in another notification.
data_first: If a page about data is open, follow it first.

# Ends a step whose section moves the leadership or clients.
unless_data_differs: Do not move the leadership or any clients while another alert reports a split brain or inconsistent data.

# The annotation "diagnosis". topk() selects the newest, because vmalert loses the staleness marker of a series whose label contains a comma
# (stringToLabels in app/vmalert/rule/recording.go).
diagnosis: '{{ range printf "topk(1, etcd:diagnosis:timestamp{${cluster_matchers}})" ${cluster_values} | query }}{{ .Labels.diagnosis }}{{ end }}'

# The links, unless runbook_url or dashboard_url is set. They point to the scrape address of an exporter that probes the cluster. Without one,
# runbook_url is the command that prints the runbook.
exporter_url: '{{ range printf "topk(1, etcd:exporter:info{${cluster_matchers}})" ${cluster_values} | query -}} http://{{ .Labels.instance }}/'
default_dashboard_url: '${exporter_url}{{ end }}'
default_runbook_url: >-
  ${exporter_url}runbooks/${name}?cluster={{ urlquery .Labels.etcd_cluster }}{{ else }}etcd-probe-exporter runbook ${name}{{ end }}
runbook_url_without_cluster: >-
  {{ range query `topk(1,etcd:exporter:info)` }}http://{{ .Labels.instance }}/runbooks/${name}{{ else }}etcd-probe-exporter runbook ${name}{{ end }}
