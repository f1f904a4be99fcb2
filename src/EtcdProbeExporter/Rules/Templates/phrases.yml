# What ${...} stands for in the templates beside this file. There, too: ${KEY} is a value of settings.yml, as a number in an expression and in words in a
# description; ${for} and ${range_5m} are in words how long the condition must hold and how long a range of [5m] is here; ${do_now} is the section
# "Do now" of the runbook, which chooses by $case where a template sets it.

# By what series about endpoints are distinguished before anything is aggregated, and by what alerts about endpoints are: two exporters that probe one
# endpoint make one alert, and three sidecars that all call their member 127.0.0.1 make three. A series may stand twice, where two Prometheus servers are
# read as one: what a match takes labels from is always aggregated to one series first, because Prometheus fails the whole rule otherwise.
series: job, instance, etcd_cluster, etcd_endpoint
who: etcd_cluster, etcd_endpoint, etcd_member, node

# Behind a series about an endpoint: gives it the labels of who.
named: '* on (${series}) group_left (etcd_member, node) etcd_endpoint:etcd_probe_member:info'

# Begins a sentence about an endpoint.
subject: >-
  Endpoint {{ $labels.etcd_endpoint }}{{ with $labels.etcd_member }} (member {{ . }}){{ end }} on node {{ $labels.node }}, cluster
  {{ $labels.etcd_cluster }},

# Make a query in a description about the very endpoint of the alert: "... ${here}" ${here_is}.
here: '${named}{etcd_cluster=%q,etcd_endpoint=%q,node=%q}'
here_is: $labels.etcd_cluster $labels.etcd_endpoint $labels.node

# What to do first about an endpoint that fails: what the exporter says, which knows the cause. Older exporters say nothing, nor is there anything to say
# once it is over.
step_of_endpoint: >-
  ${step_of_cause}Run etcd-probe-exporter check, and do what it says first.{{ end }}

# Its first half. It stands before what speaks where the exporter does not, such as ${do_now}, and {{ end }}.
step_of_cause: >-
  {{ range printf "topk(1, max by (first_step) ((etcd_probe_endpoint_cause_info == 1) ${here}))" ${here_is} | query }}{{ .Labels.first_step
  }}{{ else }}

# The same of a cluster.
step_of_cluster: >-
  {{ range printf "topk(1, max by (first_step) (etcd_probe_cluster_cause_info{etcd_cluster=%q}))" $labels.etcd_cluster | query }}{{
  .Labels.first_step }}{{ else }}

# Ends what is said of a cluster as a whole: which endpoint failed first, by the exporter's incident. Nothing while that is not known.
first_cause: >-
  {{ range printf "topk(1, max by (cause, etcd_endpoint, member_name)
  (etcd_probe_cluster_incident_info{etcd_cluster=%q,etcd_endpoint!=\"\"}))" $labels.etcd_cluster | query }} First, {{ .Labels.etcd_endpoint
  }}{{ with .Labels.member_name }} (member {{ . }}){{ end }} was {{ .Labels.cause }}.{{ end }}

# Where the series are those of a target, which is the member itself: its node, and the beginning of a sentence. Annotations do not see the label that
# a rule adds.
node: '{{ with $labels.node }}{{ . }}{{ else }}{{ $labels.instance | reReplaceAll ":[0-9]+$" "" }}{{ end }}'
member: >-
  Member {{ $labels.instance }}{{ with $labels.etcd_member }} ({{ . }}){{ end }} on node ${node} of
  {{ with $labels.etcd_cluster }}cluster {{ . }}{{ else }}job {{ $labels.job }}{{ end }}

# The links of an alert where a site has not said where its own pages are: those of an exporter that knows the cluster, which speaks HTTP at the
# address where Prometheus scrapes it. Only while no exporter is there do they lead to what is published, and to a path of Grafana's.
exporter: >-
  {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%q})" (or $labels.etcd_cluster ".+") | query
  }}http://{{ .Labels.instance }}/
runbook_page: >-
  ${exporter}runbooks/${name}{{ with $labels.etcd_cluster }}?cluster={{ . | urlquery }}{{ end }}{{ else }}${published}${name}.md{{ end }}
published: https://github.com/etcd-probe-exporter/etcd-probe-exporter/blob/main/rules/runbooks/
