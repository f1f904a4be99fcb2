# Shared snippets for the ${...} placeholders in the rule templates. A YAML list defines a label set. The generator also provides these
# placeholders, and rejects any other:
#   ${KEY}                        a value from settings.yml, as a number in expressions and with its unit in descriptions
#   METRIC{${probe_selector}}     the user's matchers for a metric of the exporter. Further matchers follow a comma: {${probe_selector},a="b"}
#   METRIC{${etcd_selector}}      the same for a metric of etcd. Recorded series take neither selector.
#   by (${cluster_labels, kind})  a list of labels and label sets, without duplicates. Use cluster_labels instead of etcd_cluster.
#   [${range_5m}]                 a range of 5m, or four scrape intervals if that is longer. In descriptions, the same in words.
#                                 Ranges of 8m or more are long enough for every scrape_interval.
#   ${name}                       the alert name
#   ${for}                        the rule's "for" duration, in words
#   ${before_for}                 an offset modifier for the rule's "for" duration, or nothing if that is 0s
#   ${do_now}                     the default among the alert's first_steps
#
# A description must not advise stopping or restarting a member, because a static text cannot know whether the cluster would keep quorum. Use
# ${endpoint_first_step} or ${cluster_first_step} for such alerts.

# The labels that identify one exporter's series for a cluster and for an endpoint, and the labels that identify an endpoint alert. Two exporters
# that probe one endpoint produce one alert. Three sidecars that each probe 127.0.0.1 produce three.
exporter_labels: [job, instance, cluster_labels]
series_labels: [job, instance, cluster_labels, etcd_endpoint]
alert_labels: [cluster_labels, etcd_endpoint, etcd_member, node]

# The labels that identify one set of shards. All releases of the Helm chart share a job, so the Prometheus Operator's namespace and service
# labels are needed too. The exporter's own series have no etcd_cluster label, but they can have the other cluster_labels.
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

# The same join for the etcd-probe-upkeep group, which records its own copy of the labels.
join_upkeep_member: '* on (${series_labels}) group_left (etcd_member, node) etcd_endpoint:etcd_probe_member:upkeep_info'

# One series per exporter and endpoint. The node label is the node label of the exporter that runs on the endpoint's host, or else the host
# itself. For a loopback address or a Unix socket, it is the exporter's node instead, taken from the target's node label or else from its
# instance label.
member_labels: |-
  topk by (${series_labels}) (1, max by (${job, instance, alert_labels}) (
    label_replace(
      label_replace(
        label_replace(
          label_replace(
            label_join(
              etcd_probe_endpoint_configured{${probe_selector}}
                * on (${series_labels}) group_left (member_name)
                  topk by (${series_labels}) (1, etcd_probe_endpoint_member_info{${probe_selector}})
                or on (${series_labels}) etcd_probe_endpoint_configured{${probe_selector}},
              "seen_from", ";", "node", "instance", "etcd_endpoint"
            ),
            "etcd_member", "$1", "member_name", "(.+)"
          ),
          "host", "$1", "etcd_endpoint", ${host}
        ) * on (${cluster_labels, host}) group_left (node) ${host_nodes},
        "node", "$1", "seen_from", ";\\[?([^;]+?)\\]?(?::[0-9]+)?;(?:127\\.[0-9.]+|localhost|\\[::1\\]|unixs?:.*)(?::[0-9]+)?"
      ),
      "node", "$1", "seen_from", "([^;]+);[^;]*;(?:127\\.[0-9.]+|localhost|\\[::1\\]|unixs?:.*)(?::[0-9]+)?"
    )
  ))

# Captures the host of an address.
host: '"\\[?(.+?)\\]?(?::[0-9]+)?"'

# One series per host, with its node label. The name of a node that is down is remembered for six hours.
host_nodes: |-
  topk by (${cluster_labels, host}) (1, group by (${cluster_labels, host, node}) (
          label_replace(etcd_probe_cluster_incident_open{${probe_selector},node!=""}, "host", "$1", "instance", ${host})
            or on (${cluster_labels, host})
              label_replace(last_over_time(etcd_probe_cluster_incident_open{${probe_selector},node!=""}[6h]), "host", "$1", "instance", ${host})
            or on (${cluster_labels, host}) label_replace(
              label_replace(etcd_probe_endpoint_configured{${probe_selector}}, "host", "$1", "etcd_endpoint", ${host}), "node", "$1", "host", "(.+)"
            )
        ))

# Adds the cluster_id label to an exporter's series, and drops the series of an exporter whose cluster is not identified.
join_cluster_id: '* on (${exporter_labels}) group_left (cluster_id) instance:etcd_probe_cluster_id:info'

# The same for an endpoint's series, with the member_id label as well.
join_member_id: '* on (${series_labels}) group_left (cluster_id, member_id) instance:etcd_probe_member_id:info'

# Drops an exporter's cluster series if an operation works for another exporter of the same cluster: (${vouched_for}{operation="put"}).
# EtcdClusterWritesFailing explains the offsets. For the etcd-probe-cluster group.
vouched_for: |-
  instance:etcd_probe_cluster_id:info
        and on (${exporter_labels}) (
          instance:etcd_probe_cluster_failing:timestamp ${before_for}
            or instance:etcd_probe_cluster_id:info and on (${cluster_labels})
              (instance:etcd_probe_cluster_failing:timestamp ${before_for} unless instance:etcd_probe_cluster_failing:timestamp offset 2m)
        )
        and on (${cluster_labels, cluster_id}) cluster_id:etcd_probe_cluster_success:fresh

# Drops an endpoint's series if an operation on the same member works for another exporter: ${unless_working}{operation="put"}. For the
# etcd-probe-endpoint group.
unless_working: unless on (${series_labels}) instance:etcd_probe_failure_isolated:info

# An exporter keeps reporting the last certificate that it saw. This drops that certificate if the exporter can no longer connect while another
# exporter can, because the certificate may have been renewed since.
unless_certificate_outdated: |-
  unless on (${series_labels}) (
        (etcd_probe_endpoint_state{${probe_selector},state=~"unreachable|unresponsive"} == 1) ${join_upkeep_member}
          and on (${alert_labels}) (etcd_probe_endpoint_state{${probe_selector},state=~"healthy|slow"} == 1) ${join_upkeep_member}
      )

# The subject of a description about an endpoint.
endpoint: >-
  Endpoint {{ $labels.etcd_endpoint }} ({{ with $labels.etcd_member }}member {{ . }}, {{ end }}node {{ $labels.node }}, cluster
  {{ $labels.etcd_cluster }})

# Restricts a query in a description to the alert's endpoint: printf "... ${this_endpoint}" ${this_endpoint_args}. The node is needed because
# sidecars share the same loopback address.
this_endpoint: 'and on (job, instance, etcd_cluster, etcd_endpoint) etcd_endpoint:etcd_probe_member:info{etcd_cluster=%q,etcd_endpoint=%q,node=%q}'
this_endpoint_args: $labels.etcd_cluster $labels.etcd_endpoint $labels.node

# The first step that the exporter recommends. The series is absent with older exporters and after recovery, so there is a read-only fallback.
# An exporter that is cut off misdiagnoses healthy members, so its advice is not used.
endpoint_first_step: >-
  {{ range printf "topk(1, etcd_probe_endpoint_cause_info{${probe_selector}} ${this_endpoint}
  ${unless_advice_isolated})" ${this_endpoint_args} | query }}${first_step_or_fallback}
cluster_first_step: >-
  {{ range printf "topk(1, etcd_probe_cluster_cause_info{${probe_selector},etcd_cluster=%q}
  ${unless_advice_isolated})" $labels.etcd_cluster | query }}${first_step_or_fallback}
unless_advice_isolated: unless on (job, instance, etcd_cluster) instance:etcd_probe_endpoint_isolated:info
first_step_or_fallback: '{{ .Labels.first_step }}{{ else }}Run etcd-probe-exporter check to find the cause.{{ end }}'

# For rules on etcd's own metrics, where the scrape target is the member. Annotations cannot read labels that the rule adds, so the description
# derives the node again.
node: '{{ with $labels.node }}{{ . }}{{ else }}{{ $labels.instance | reReplaceAll ":[0-9]+$" "" }}{{ end }}'
member: >-
  Member {{ $labels.instance }} ({{ with $labels.etcd_member }}{{ . }}, {{ end }}node ${node},
  {{ with $labels.etcd_cluster }}cluster {{ . }}{{ else }}job {{ $labels.job }}{{ end }})

# Default links, used unless runbook_url or dashboard_url is set. They point to the scrape address of an exporter that probes the cluster,
# preferably on another node than the alert's. Without such an exporter, runbook_url is the command that prints the runbook, and dashboard_url
# is a Grafana path.
# exporter_url opens a range action, so it must be followed by {{ else }} ... {{ end }}.
exporter_url: >-
  {{ range printf "topk(1, etcd_probe_cluster_incident_open{${probe_selector},etcd_cluster=~%[1]q,node!=%[2]q} + 2 or
  etcd_probe_cluster_incident_open{${probe_selector},etcd_cluster=~%[1]q})" (or $labels.etcd_cluster ".+") (or $labels.node "") | query
  }}http://{{ .Labels.instance }}/
default_runbook_url: >-
  ${exporter_url}runbooks/${name}{{ with $labels.etcd_cluster }}?cluster={{ . | urlquery }}{{ end }}{{ else }}etcd-probe-exporter runbook
  ${name}{{ end }}

# The lowest bucket bound of the disk probe's histogram that is not below the threshold.
disk_probe_bound: |-
  scalar(
        vector(0.001) >= ${EtcdWalFsyncSlow.ticket} or vector(0.005) >= ${EtcdWalFsyncSlow.ticket} or vector(0.01) >= ${EtcdWalFsyncSlow.ticket}
          or vector(0.025) >= ${EtcdWalFsyncSlow.ticket} or vector(0.05) >= ${EtcdWalFsyncSlow.ticket} or vector(0.1) >= ${EtcdWalFsyncSlow.ticket}
          or vector(0.25) >= ${EtcdWalFsyncSlow.ticket} or vector(0.5) >= ${EtcdWalFsyncSlow.ticket} or vector(1) >= ${EtcdWalFsyncSlow.ticket}
          or vector(2.5) >= ${EtcdWalFsyncSlow.ticket} or vector(5)
      )
