# Shared snippets for the ${...} placeholders in the rule templates. The generator also provides these placeholders:
#   ${KEY}       a value from settings.yml, as a number in expressions and with its unit in descriptions
#   ${name}      the alert name
#   ${for}       the rule's "for" duration, in words
#   ${range_5m}  the effective length of a [5m] range, in words (ranges grow with scrape_interval)
#   ${do_now}    the default sentence from the "Do now" section of the alert's runbook
#
# A description must not advise stopping or restarting a member, because a static text cannot know whether the cluster would keep quorum. Use
# ${endpoint_first_step} or ${cluster_first_step} for such alerts.

# The labels that identify an endpoint's series before aggregation, and the labels that identify an endpoint alert. Two exporters that probe one
# endpoint produce one alert. Three sidecars that each probe 127.0.0.1 produce three.
series_labels: job, instance, etcd_cluster, etcd_endpoint
alert_labels: etcd_cluster, etcd_endpoint, etcd_member, node

# Adds the etcd_member and node labels to an endpoint's series. Series can be duplicated when two Prometheus servers are queried as one, and
# duplicates on the "one" side of a join fail the whole rule. That side must therefore always be aggregated first.
join_member: '* on (${series_labels}) group_left (etcd_member, node) etcd_endpoint:etcd_probe_member:info'

# The subject of a description about an endpoint.
endpoint: >-
  Endpoint {{ $labels.etcd_endpoint }} ({{ with $labels.etcd_member }}member {{ . }}, {{ end }}node {{ $labels.node }}, cluster
  {{ $labels.etcd_cluster }})

# Restricts a query in a description to the alert's endpoint: printf "... ${this_endpoint}" ${this_endpoint_args}. The node is needed because
# sidecars share the same loopback address.
this_endpoint: 'and on (${series_labels}) etcd_endpoint:etcd_probe_member:info{etcd_cluster=%q,etcd_endpoint=%q,node=%q}'
this_endpoint_args: $labels.etcd_cluster $labels.etcd_endpoint $labels.node

# The first step that the exporter recommends. The series is absent with older exporters and after recovery, so there is a read-only fallback.
endpoint_first_step: >-
  {{ range printf "topk(1, etcd_probe_endpoint_cause_info ${this_endpoint})" ${this_endpoint_args} | query }}${first_step_or_fallback}
cluster_first_step: >-
  {{ range printf "topk(1, etcd_probe_cluster_cause_info{etcd_cluster=%q})" $labels.etcd_cluster | query }}${first_step_or_fallback}
first_step_or_fallback: '{{ .Labels.first_step }}{{ else }}Run etcd-probe-exporter check to find the cause.{{ end }}'

# For rules on etcd's own metrics, where the scrape target is the member. Annotations cannot read labels that the rule adds, so the description
# derives the node again.
node: '{{ with $labels.node }}{{ . }}{{ else }}{{ $labels.instance | reReplaceAll ":[0-9]+$" "" }}{{ end }}'
member: >-
  Member {{ $labels.instance }} ({{ with $labels.etcd_member }}{{ . }}, {{ end }}node ${node},
  {{ with $labels.etcd_cluster }}cluster {{ . }}{{ else }}job {{ $labels.job }}{{ end }})

# Default links, used unless runbook_url or dashboard_url is set. They point to the scrape address of an exporter that probes the cluster. Without
# such an exporter, runbook_url is the command that prints the runbook, and dashboard_url is a Grafana path.
# exporter_url opens a range action, so it must be followed by {{ else }} ... {{ end }}.
exporter_url: >-
  {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%q})" (or $labels.etcd_cluster ".+") | query
  }}http://{{ .Labels.instance }}/
default_runbook_url: >-
  ${exporter_url}runbooks/${name}{{ with $labels.etcd_cluster }}?cluster={{ . | urlquery }}{{ end }}{{ else }}etcd-probe-exporter runbook
  ${name}{{ end }}
