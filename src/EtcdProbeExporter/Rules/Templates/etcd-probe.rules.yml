## Rules as they stand in Prometheus, but for what a site sets: phrases.yml says what ${...} stands for. What follows a name is what the keys of that
## rule begin with, where others make the same alert. Comments with two hashes, as this one, are not written.
## Mimir takes 20 rules in a group. Groups are evaluated side by side, so recorded series stand in that of the alerts that read them; those of
## etcd-probe-upkeep wait for minutes, and may read the labels of endpoints an evaluation later.
# Alerts and recording rules from the exporter's own probes: complete with the exporter scraped alone. What is about a cluster is
# aggregated by etcd_cluster, what is about an endpoint by etcd_cluster, etcd_endpoint, etcd_member and node: two exporters on one cluster, and
# any job name, make one alert, and three sidecars that all call their member 127.0.0.1 make three.
# severity: critical pages, warning is a ticket, info is not routed. Needs Prometheus 2.42 or vmalert 1.90, or newer; older ones take what
# etcd-probe-exporter rules --output DIR --set keep_firing_for=0s writes.
groups:
  - name: etcd-probe-cluster
    rules:
      # Scraped once a minute, a sample stays in force for longer than these alerts wait: then the one before it must have been as bad.
      - alert: EtcdClusterWritesFailing
        expr: |-
          max by (etcd_cluster) (etcd_probe_cluster_writable) == 0
            unless on (etcd_cluster) (
              etcd_probe_cluster_writable == 0
                and max_over_time(etcd_probe_cluster_writable[2m]) > 0 and count_over_time(etcd_probe_cluster_writable[2m]) < 4
            )
        for: 30s
        keep_firing_for: ${keep_firing_for}
        labels:
          severity: critical
        annotations:
          summary: No write through any endpoint of the etcd cluster succeeds.
          description: >-
            Cluster {{ $labels.etcd_cluster }}: no endpoint, and no client that fails over between all of them, has had a write acknowledged
            within the last probe interval and timeout.{{ range printf "count(max by (etcd_endpoint)
            (etcd_probe_endpoint_state{etcd_cluster=%q,state=\"apply_stalled\"}) == 1) > 1" $labels.etcd_cluster | query }} {{ .Value }}
            members persist committed entries but do not apply them: a request that deletes or compacts very much, or slow CPUs, not a
            disk.{{ end }}${first_cause}
            Do now: ${step_of_cluster}${do_now}{{ end }}
          runbook_url: ${runbook_url}
          dashboard_url: /d/etcd-probe-cluster?var-etcd_cluster={{ $labels.etcd_cluster }}
      - alert: EtcdClusterReadsFailing
        expr: |-
          max by (etcd_cluster) (etcd_probe_cluster_success{operation="get"}) == 0
            unless on (etcd_cluster) (
              etcd_probe_cluster_success{operation="get"} == 0
                and max_over_time(etcd_probe_cluster_success{operation="get"}[2m]) > 0
                and count_over_time(etcd_probe_cluster_success{operation="get"}[2m]) < 4
            )
        for: 30s
        keep_firing_for: ${keep_firing_for}
        labels:
          severity: critical
        annotations:
          summary: No linearizable read through any endpoint of the etcd cluster succeeds.
          description: >-
            Cluster {{ $labels.etcd_cluster }}: a linearizable read that tries every endpoint fails. Kubernetes API servers and locks depend
            on these.${first_cause}
            Do now: ${step_of_cluster}${do_now}{{ end }}
          runbook_url: ${runbook_url}
          dashboard_url: /d/etcd-probe-cluster?var-etcd_cluster={{ $labels.etcd_cluster }}
      - alert: EtcdQuorumLost
        expr: |-
          min by (etcd_cluster) (etcd_probe_cluster_failure_tolerance) < 0
            unless on (etcd_cluster) (
              etcd_probe_cluster_failure_tolerance < 0
                and max_over_time(etcd_probe_cluster_failure_tolerance[2m]) >= 0
                and count_over_time(etcd_probe_cluster_failure_tolerance[2m]) < 4
            )
        for: 30s
        keep_firing_for: ${keep_firing_for}
        labels:
          severity: critical
        annotations:
          summary: The etcd cluster has lost its quorum.
          description: >-
            Cluster {{ $labels.etcd_cluster }} needs {{ $value | printf "%.0f" | reReplaceAll "-" "" }} more voting member(s) for a quorum:
            writes and linearizable reads fail until they are back.${first_cause}
            Do now: ${step_of_cluster}${do_now}{{ end }}
          runbook_url: ${runbook_url}
          dashboard_url: /d/etcd-probe-cluster?var-etcd_cluster={{ $labels.etcd_cluster }}
      - alert: EtcdNoLeader
        expr: |-
          max by (etcd_cluster) (etcd_probe_cluster_has_leader) == 0
        for: 1m
        keep_firing_for: ${keep_firing_for}
        labels:
          severity: critical
        annotations:
          summary: No quorum of the etcd members names a leader.
          description: >-
            Cluster {{ $labels.etcd_cluster }} has had no leader for ${for}: nothing can be written, and no linearizable read
            answered.${first_cause}
            Do now: ${step_of_cluster}${do_now}{{ end }}
          runbook_url: ${runbook_url}
          dashboard_url: /d/etcd-probe-cluster?var-etcd_cluster={{ $labels.etcd_cluster }}
      - alert: EtcdFaultToleranceExhausted
        expr: |-
          min by (etcd_cluster) (etcd_probe_cluster_failure_tolerance) == 0
            and on (etcd_cluster) max by (etcd_cluster) (etcd_probe_cluster_members{role="voter"}) > 2
        for: 5m
        keep_firing_for: ${keep_firing_for}
        labels:
          severity: warning
        annotations:
          summary: One more failure stops the etcd cluster.
          description: >-
            Cluster {{ $labels.etcd_cluster }} still works, but has no voting member to spare: one more failure stops all writes.
            Do now: ${step_of_cluster}${do_now}{{ end }}
          runbook_url: ${runbook_url}
          dashboard_url: /d/etcd-probe-cluster?var-etcd_cluster={{ $labels.etcd_cluster }}
      - alert: EtcdSplitBrain # page
        expr: |-
          max by (etcd_cluster) (etcd_probe_cluster_split_brain{state="confirmed"}) == 1
        keep_firing_for: ${keep_firing_for}
        labels:
          severity: critical
        annotations:
          summary: The etcd cluster has split.
          description: >-
            Cluster {{ $labels.etcd_cluster }}: hard evidence of two histories: two cluster ids behind one configured cluster, two members
            that lead and commit in one term, or a read that missed an acknowledged write.
            Do now: ${do_now}
          runbook_url: ${runbook_url}
          dashboard_url: /d/etcd-probe-cluster?var-etcd_cluster={{ $labels.etcd_cluster }}
      - alert: EtcdSplitBrain # ticket
        expr: |-
          max by (etcd_cluster) (etcd_probe_cluster_split_brain{state="suspected"}) == 1
        for: 30s
        keep_firing_for: ${keep_firing_for}
        labels:
          severity: warning
        annotations:
          summary: The etcd cluster may have split.
          description: >-
            Cluster {{ $labels.etcd_cluster }}: two members claim leadership and no quorum says which of them leads, or both go on
            committing. This is not yet proof.
            Do now: {{ $case := "suspected" }}${do_now}
          runbook_url: ${runbook_url}
          dashboard_url: /d/etcd-probe-cluster?var-etcd_cluster={{ $labels.etcd_cluster }}
      - alert: EtcdConsistencyViolation
        expr: |-
          sum by (etcd_cluster, kind) (increase(etcd_probe_consistency_violations_total[1h])) > 0
        keep_firing_for: ${keep_firing_for}
        labels:
          severity: critical
        annotations:
          summary: The etcd cluster violated a consistency guarantee.
          description: >-
            Cluster {{ $labels.etcd_cluster }}: etcd violated a consistency guarantee in the last hour ({{ $labels.kind }}). Its answers may
            be wrong; the exporter's log has the revisions.
            Do now: ${do_now}
          runbook_url: ${runbook_url}
          dashboard_url: /d/etcd-probe-cluster?var-etcd_cluster={{ $labels.etcd_cluster }}
      - alert: EtcdFrequentLeaderChanges
        expr: |-
          max by (etcd_cluster) (increase(etcd_probe_cluster_leader_changes_total[15m])) > ${EtcdFrequentLeaderChanges.more_than}
        for: 5m
        keep_firing_for: ${keep_firing_for}
        labels:
          severity: warning
        annotations:
          summary: The etcd cluster changes its leader too often.
          description: >-
            Cluster {{ $labels.etcd_cluster }} changed its leader {{ $value | printf "%.0f" }} times in 15 minutes; a rolling restart of
            three members makes three changes at most.
            Do now: ${do_now}
          runbook_url: ${runbook_url}
          dashboard_url: /d/etcd-probe-cluster?var-etcd_cluster={{ $labels.etcd_cluster }}
      - alert: EtcdTermDivergence
        expr: |-
          max by (etcd_cluster) (etcd_probe_cluster_term_spread) > 0
        for: 2m
        keep_firing_for: ${keep_firing_for}
        labels:
          severity: warning
        annotations:
          summary: Members of the etcd cluster are at different raft terms.
          description: >-
            Cluster {{ $labels.etcd_cluster }}: the highest and the lowest applied term differ by {{ $value }}: some member has not applied
            anything since the last election.
            Do now: ${do_now}
          runbook_url: ${runbook_url}
          dashboard_url: /d/etcd-probe-cluster?var-etcd_cluster={{ $labels.etcd_cluster }}
      - alert: EtcdMemberListMismatch
        expr: |-
          max by (etcd_cluster, kind) (etcd_probe_cluster_member_mismatch) > 0
        for: 15m
        keep_firing_for: ${keep_firing_for}
        labels:
          severity: warning
        annotations:
          summary: The probed endpoints do not match the etcd member list.
          description: >-
            Cluster {{ $labels.etcd_cluster }}: the probed endpoints and the member list do not match ({{ $labels.kind }}: {{ $value }}).
            Until they do, the failure tolerance may be unknown or wrong.
            Do now: {{ $case := $labels.kind }}${do_now}
          runbook_url: ${runbook_url}
          dashboard_url: /d/etcd-probe-cluster?var-etcd_cluster={{ $labels.etcd_cluster }}
      - alert: EtcdVersionsDiffer
        expr: |-
          count by (etcd_cluster) (max by (etcd_cluster, version) (etcd_probe_member_info{version!=""})) > 1
        for: 1h
        keep_firing_for: ${keep_firing_for}
        labels:
          severity: warning
        annotations:
          summary: Members of the etcd cluster run different versions.
          description: >-
            Cluster {{ $labels.etcd_cluster }} has run {{ $value }} versions of etcd side by side for ${for}: an upgrade was started and not
            finished. The table of etcd-probe-exporter check says who runs which.
            Do now: ${do_now}
          runbook_url: ${runbook_url}
          dashboard_url: /d/etcd-probe-cluster?var-etcd_cluster={{ $labels.etcd_cluster }}
  - name: etcd-probe-endpoint
    rules:
      ## 1 for each endpoint of each exporter. The node is the endpoint's host. Of a loopback address that would be no node: there it is the one on
      ## which the exporter runs, by the label node that its target has, or else by its instance.
      - record: etcd_endpoint:etcd_probe_member:info
        expr: |-
          topk by (${series}) (1, max by (job, instance, ${who}) (
            label_replace(
              label_replace(
                label_replace(
                  label_replace(
                    label_join(
                      etcd_probe_endpoint_configured
                        * on (${series}) group_left (member_name)
                          topk by (${series}) (1, etcd_probe_endpoint_member_info)
                        or on (${series}) etcd_probe_endpoint_configured,
                      "seen_from", ";", "node", "instance", "etcd_endpoint"
                    ),
                    "etcd_member", "$1", "member_name", "(.+)"
                  ),
                  "node", "$1", "etcd_endpoint", "\\[?(.+?)\\]?(?::[0-9]+)?"
                ),
                "node", "$1", "seen_from", ";\\[?([^;]+?)\\]?(?::[0-9]+)?;(?:127\\.[0-9.]+|localhost|\\[::1\\])(?::[0-9]+)?"
              ),
              "node", "$1", "seen_from", "([^;]+);[^;]*;(?:127\\.[0-9.]+|localhost|\\[::1\\])(?::[0-9]+)?"
            )
          ))
      ## 1 for each member, by its id; of several endpoints that lead to it, one.
      - record: etcd_member:etcd_probe_member:info
        expr: |-
          topk by (etcd_cluster, alarm_member_id) (1,
            max by (etcd_cluster, alarm_member_id, etcd_endpoint, etcd_member, node) (
              label_replace(etcd_probe_endpoint_member_info, "alarm_member_id", "$1", "member_id", "(.+)")
                ${named}
            )
          )
      ## Recorded, because the alert looks at nine minutes of it. Exporters of 0.1 do not tell the way from the rest.
      - record: etcd_endpoint:etcd_probe_put_slow:ratio5m
        expr: |-
          1 - sum by (${who}) (rate(etcd_probe_put_excess_seconds_bucket{le="${EtcdProbeSlowWrites.slow}"}[5m]) ${named})
            / sum by (${who}) (rate(etcd_probe_put_excess_seconds_count[5m]) ${named})
            or
          1 - sum by (${who}) (rate(etcd_probe_duration_seconds_bucket{operation="put",le="${EtcdProbeSlowWrites.slow}"}[5m]) ${named})
            / sum by (${who}) (rate(etcd_probe_duration_seconds_count{operation="put"}[5m]) ${named})
      # All members that save and do not apply: EtcdClusterWritesFailing says so, once. Where it is not known whether a backend defragments, it
      # is given the time of a long defragmentation. A write that hangs now counts before its first timeout; no election lasts that long. Stalls
      # that come and go count together.
      - alert: EtcdEndpointWriteStalled
        expr: |-
          max by (${who}) (
            (
              (
                etcd_probe_endpoint_state{state=~"write_stalled|apply_stalled"} == 1
                  or avg_over_time(etcd_probe_endpoint_state{state=~"write_stalled|apply_stalled"}[5m]) > 0.4
              )
                unless on (${series}) (
                  etcd_probe_endpoint_stall_info{where="backend"} == 1
                    unless on (${series}) last_over_time(etcd_probe_endpoint_stall_info{where!="backend"}[2m])
                )
                unless on (etcd_cluster) (
                  count by (etcd_cluster) (max by (${who}) ((etcd_probe_endpoint_state{state="apply_stalled"} == 1) ${named}))
                    >= on (etcd_cluster) (max by (etcd_cluster) (etcd_probe_cluster_members{role="voter"}) > 1)
                )
                or on (${series}) (
                  etcd_probe_endpoint_stall_info{where="backend"} == 1
                    and on (${series}) etcd_probe_endpoint_stall_info{where="backend"} offset 90s == 1
                )
                or on (${series}) (
                  etcd_probe_in_flight_seconds{operation="put"} > ${EtcdEndpointWriteStalled.in_flight}
                    and on (${series}) etcd_probe_success{operation="get_local"} == 1
                    and on (${series}) etcd_probe_in_flight_seconds{operation="get_local"} < ${EtcdEndpointWriteStalled.in_flight}
                    and on (etcd_cluster) max by (etcd_cluster) (etcd_probe_cluster_writable) == 1
                    and on (${series}) etcd_probe_endpoint_state{state="healthy"} == 1
                )
            ) ${named}
          )
        for: 1m
        keep_firing_for: ${keep_firing_for}
        labels:
          severity: critical
        annotations:
          summary: Writes through one etcd endpoint hang although it answers.
          description: >-
            ${subject} {{ range printf "max by (state) ((etcd_probe_endpoint_state{state!=\"healthy\"} == 1) ${here})" ${here_is} | query }}is
            {{ .Labels.state }} (where: {{ range printf "max by (where) ((etcd_probe_endpoint_stall_info == 1) ${here})" ${here_is} | query
            }}{{ .Labels.where }}{{ if eq .Labels.where "backend" }}: defragmentation, snapshot or disk, its own metrics cannot be had{{ end
            }}{{ end }}): something of it answers, and writes through it do not end. Every client that is wired to it, such as an API server
            to its local member, loses its writes, whatever the rest of the cluster does.{{ else }}has ended no writes again and again in the
            last minutes, and is healthy at this moment: clients that are wired to it lost writes.{{ end }}
            Do now: ${step_of_endpoint}
          runbook_url: ${runbook_url}
          dashboard_url: /d/etcd-probe-cluster?var-etcd_cluster={{ $labels.etcd_cluster }}
      # While a stall lasts, what it looks like changes: the disk was the reason if it was so a moment ago. Scraped once a minute, two samples
      # must say that it hangs.
      - alert: EtcdDiskStalled # probes
        expr: |-
          max by (${who}) (
            (
              last_over_time(etcd_probe_endpoint_stall_info{where=~"log|disk"}[2m]) == 1
                and on (${series}) etcd_probe_endpoint_state{state="write_stalled"} == 1
                unless on (${series}) etcd_probe_member_has_leader == 0
                unless on (${series}) (
                  min_over_time(etcd_probe_endpoint_state{state="write_stalled"}[2m]) == 0
                    and count_over_time(etcd_probe_endpoint_state{state="write_stalled"}[2m]) < 4
                )
            ) ${named}
          )
            and on (etcd_cluster) max by (etcd_cluster) (etcd_probe_cluster_writable) == 1
        for: 20s
        keep_firing_for: ${keep_firing_for}
        labels:
          severity: critical
        annotations:
          summary: The disk of one etcd member hangs.
          description: >-
            ${subject} takes no writes while the cluster does, and its log stands still behind the others': a write to its disk does not
            return.
            Do now: ${step_of_endpoint}
          runbook_url: ${runbook_url}
          dashboard_url: /d/etcd-probe-disk?var-etcd_cluster={{ $labels.etcd_cluster }}
      - alert: EtcdEndpointReadStalled
        expr: |-
          max by (${who}) ((etcd_probe_endpoint_state{state="read_stalled"} == 1) ${named})
        for: 1m
        keep_firing_for: ${keep_firing_for}
        labels:
          severity: critical
        annotations:
          summary: Linearizable reads through one etcd endpoint hang although it takes writes.
          description: >-
            ${subject} takes writes and answers local reads, and has ended no linearizable read for ${for}. Every client that reads through
            it hangs, such as an API server that is wired to it. Most likely no process reads this member's log any more: see who holds the
            other end of its standard error, bring that back, or restart this one member.
            Do now: ${step_of_endpoint}
          runbook_url: ${runbook_url}
          dashboard_url: /d/etcd-probe-cluster?var-etcd_cluster={{ $labels.etcd_cluster }}
      - alert: EtcdWatchStalled
        expr: |-
          max by (${who}) ((etcd_probe_endpoint_state{state="watch_stalled"} == 1) ${named})
        for: 2m
        keep_firing_for: ${keep_firing_for}
        labels:
          severity: critical
        annotations:
          summary: Watches through one etcd endpoint deliver no events.
          description: >-
            ${subject} takes writes and answers reads, and has delivered none of the events that were due on its watch for ${for}. An API
            server that is wired to it works on old data.
            Do now: ${step_of_endpoint}
          runbook_url: ${runbook_url}
          dashboard_url: /d/etcd-probe-cluster?var-etcd_cluster={{ $labels.etcd_cluster }}
      - alert: EtcdLeaseFailing # page
        expr: |-
          max by (${who}) ((etcd_probe_endpoint_lease_info{trouble="not_renewed"} == 1) ${named})
        for: 2m
        keep_firing_for: ${keep_firing_for}
        labels:
          severity: critical
        annotations:
          summary: Leases through one etcd endpoint are not renewed.
          description: >-
            ${subject} takes writes, and has renewed no lease for ${for}. Clients that hold a lock or a leadership through it lose it when
            its time is over.
            Do now: ${step_of_cause}{{ $case := "not_renewed" }}${do_now}{{ end }}
          runbook_url: ${runbook_url}
          dashboard_url: /d/etcd-probe-cluster?var-etcd_cluster={{ $labels.etcd_cluster }}
      - alert: EtcdLeaseFailing # ticket
        expr: |-
          max by (${who}) ((etcd_probe_endpoint_lease_info{trouble=~"ended_early|never_ends"} == 1) ${named})
        for: 1m
        keep_firing_for: ${keep_firing_for}
        labels:
          severity: warning
        annotations:
          summary: An etcd lease ended before its time, or does not end.
          description: >-
            ${subject} showed that etcd keeps a lease for another time than it promises (trouble: {{ range printf "max by (trouble)
            ((etcd_probe_endpoint_lease_info == 1) ${here})" ${here_is} | query }}{{ .Labels.trouble }}{{ end }}): two clients may hold one
            lock, or none can take it.
            Do now: {{ $case := "" }}{{ range printf "max by (trouble) ((etcd_probe_endpoint_lease_info == 1) ${here})" ${here_is} | query
            }}{{ $case = .Labels.trouble }}{{ end }}${do_now}
          runbook_url: ${runbook_url}
          dashboard_url: /d/etcd-probe-cluster?var-etcd_cluster={{ $labels.etcd_cluster }}
      - alert: EtcdLargePacketsLost
        expr: |-
          max by (${who}) ((etcd_probe_endpoint_large_values_lost == 1) ${named})
        for: 1m
        keep_firing_for: ${keep_firing_for}
        labels:
          severity: warning
        annotations:
          summary: Large requests to an etcd endpoint, or its large answers, are lost.
          description: >-
            ${subject} takes small values and no large ones: a value of 4 KiB does not get through. Something between the exporter and the
            endpoint drops large packets; clients on the same way hang as soon as they read or write more.
            Do now: ${do_now}
          runbook_url: ${runbook_url}
          dashboard_url: /d/etcd-probe-cluster?var-etcd_cluster={{ $labels.etcd_cluster }}
      - alert: EtcdWatchStarved
        expr: |-
          max by (${who}) ((etcd_probe_endpoint_watch_delay_beside_reads_seconds >= 0.5) ${named})
        for: 1m
        keep_firing_for: ${keep_firing_for}
        labels:
          severity: warning
        annotations:
          summary: Watches through one etcd endpoint wait while large ranges are read.
          description: >-
            ${subject} leaves a watch waiting for {{ $value | humanizeDuration }} while large ranges are read on the same connection. API
            servers that list many objects there see changes late.
            Do now: ${do_now}
          runbook_url: ${runbook_url}
          dashboard_url: /d/etcd-probe-cluster?var-etcd_cluster={{ $labels.etcd_cluster }}
      # An outage ends when the endpoint has been well for a while: what comes and goes is told as soon as what stays away.
      - alert: EtcdEndpointDown
        expr: |-
          max by (${who}) (
            (
              max_over_time(etcd_probe_endpoint_state{state=~"defragmenting|unresponsive|unreachable|tls_error|unauthorized|unknown"}[1m]) == 1
                or on (${series}) (
                  etcd_probe_endpoint_state{state="no_leader"} == 1
                    and on (etcd_cluster) max by (etcd_cluster) (etcd_probe_cluster_has_leader) == 1
                )
            ) ${named}
          )
        for: 5m
        keep_firing_for: ${keep_firing_for}
        labels:
          severity: warning
        annotations:
          summary: An etcd endpoint cannot be used.
          description: >-
            ${subject} has been unusable for clients for ${for}, all the time or again and again; it is {{ range printf "max by (state)
            ((etcd_probe_endpoint_state == 1) ${here})" ${here_is} | query }}{{ .Labels.state }} {{ end }}now.
            Do now: ${step_of_endpoint}
          runbook_url: ${runbook_url}
          dashboard_url: /d/etcd-probe-cluster?var-etcd_cluster={{ $labels.etcd_cluster }}
      - alert: EtcdProbeSlowWrites
        expr: |-
          min_over_time(etcd_endpoint:etcd_probe_put_slow:ratio5m[9m]) > ${EtcdProbeSlowWrites.ticket}
            or max by (${who}) ((etcd_probe_endpoint_state{state="slow"} == 1) ${named})
        for: 1m
        keep_firing_for: ${keep_firing_for}
        labels:
          severity: warning
        annotations:
          summary: Writes through an etcd endpoint are slow.
          description: >-
            ${subject} answers slowly: {{ range printf "etcd_endpoint:etcd_probe_put_slow:ratio5m{etcd_cluster=%q,etcd_endpoint=%q,node=%q}"
            ${here_is} | query }}{{ .Value | humanizePercentage }}{{ end }} of the successful writes of the last five minutes took longer
            than ${EtcdProbeSlowWrites.slow}, distance not counted{{ range printf "max by (state)
            ((etcd_probe_endpoint_state{state=\"slow\"} == 1) ${here})" ${here_is} | query }}; some of its last ten slots ran out of time or
            were skipped while others succeeded{{ end }}.
            Do now: ${step_of_cause}${do_now}{{ end }}
          runbook_url: ${runbook_url}
          dashboard_url: /d/etcd-probe-disk?var-etcd_cluster={{ $labels.etcd_cluster }}
      - alert: EtcdStaleLeader
        expr: |-
          max by (${who}) (
            (
              etcd_probe_member_is_leader == 1
                unless on (etcd_cluster, etcd_endpoint) label_replace(etcd_probe_cluster_leader_info, "etcd_endpoint", "$1", "leader_endpoint", "(.+)")
            ) ${named}
          )
            and on (etcd_cluster) max by (etcd_cluster) (etcd_probe_cluster_split_brain{state="stale_leader"}) == 1
            or on (etcd_cluster) max by (etcd_cluster) (etcd_probe_cluster_split_brain{state="stale_leader"}) == 1
        for: 30s
        keep_firing_for: ${keep_firing_for}
        labels:
          severity: warning
        annotations:
          summary: An etcd member still claims leadership that it has lost.
          description: >-
            Cluster {{ $labels.etcd_cluster }}: {{ with $labels.etcd_endpoint }}endpoint {{ . }}{{ with $labels.etcd_member }} (member {{ .
            }}){{ end }} on node {{ $labels.node }}{{ else }}a member{{ end }} claims leadership that it has lost. Claims: {{ range printf
            "sort(max by (etcd_endpoint) (etcd_probe_member_raft_term{etcd_cluster=%q} and on (etcd_cluster, etcd_endpoint)
            (etcd_probe_member_is_leader == 1)))" $labels.etcd_cluster | query }}{{ .Labels.etcd_endpoint }} at term {{ .Value }}; {{ end
            }}the quorum follows {{ range printf "max by (leader_endpoint, leader_name) (etcd_probe_cluster_leader_info{etcd_cluster=%q})"
            $labels.etcd_cluster | query }}{{ .Labels.leader_endpoint }}{{ with .Labels.leader_name }} ({{ . }}){{ end }}{{ end }}. The
            stale one cannot step down, most likely because its disk hangs; it cannot commit, so this is no split brain.
            Do now: {{ $case := "" }}{{ if not $labels.etcd_endpoint }}{{ $case = "cluster" }}{{ end }}${do_now}
          runbook_url: ${runbook_url}
          dashboard_url: /d/etcd-probe-cluster?var-etcd_cluster={{ $labels.etcd_cluster }}
      - alert: EtcdAlarmNoSpace
        expr: |-
          max by (etcd_cluster, alarm_member_id) (etcd_probe_member_alarm{alarm="NOSPACE"} == 1)
            * on (etcd_cluster, alarm_member_id) group_left (etcd_endpoint, etcd_member, node) etcd_member:etcd_probe_member:info
            or on (etcd_cluster, alarm_member_id) max by (etcd_cluster, alarm_member_id) (etcd_probe_member_alarm{alarm="NOSPACE"} == 1)
            or on (etcd_cluster) max by (etcd_cluster) (etcd_probe_endpoint_state{state="no_space"} == 1)
        keep_firing_for: ${keep_firing_for}
        labels:
          severity: critical
        annotations:
          summary: The etcd cluster is under a NOSPACE alarm.
          description: >-
            Cluster {{ $labels.etcd_cluster }}: NOSPACE alarm for {{ with $labels.etcd_member }}member {{ . }} (endpoint {{
            $labels.etcd_endpoint }}, node {{ $labels.node }}){{ else }}member {{ with $labels.alarm_member_id }}{{ . }}{{ else }}(not
            reported){{ end }}{{ end }}. Its database has reached its quota; every write to the cluster is refused until space is freed and
            the alarm disarmed.
            Do now: ${do_now}
          runbook_url: ${runbook_url}
          dashboard_url: /d/etcd-probe-cluster?var-etcd_cluster={{ $labels.etcd_cluster }}
      - alert: EtcdAlarmCorrupt
        expr: |-
          max by (etcd_cluster, alarm_member_id) (etcd_probe_member_alarm{alarm="CORRUPT"} == 1)
            * on (etcd_cluster, alarm_member_id) group_left (etcd_endpoint, etcd_member, node) etcd_member:etcd_probe_member:info
            or on (etcd_cluster, alarm_member_id) max by (etcd_cluster, alarm_member_id) (etcd_probe_member_alarm{alarm="CORRUPT"} == 1)
            or on (etcd_cluster) max by (etcd_cluster) (etcd_probe_endpoint_state{state="corrupt"} == 1)
        keep_firing_for: ${keep_firing_for}
        labels:
          severity: critical
        annotations:
          summary: The etcd cluster is under a CORRUPT alarm.
          description: >-
            Cluster {{ $labels.etcd_cluster }}: CORRUPT alarm for {{ with $labels.etcd_member }}member {{ . }} (endpoint {{
            $labels.etcd_endpoint }}, node {{ $labels.node }}){{ else }}member {{ with $labels.alarm_member_id }}{{ . }}{{ else }}(not
            reported){{ end }}{{ end }}. Its data differ from the others'; every write to the cluster is refused. Do not restart or
            defragment before reading the runbook.
            Do now: ${do_now}
          runbook_url: ${runbook_url}
          dashboard_url: /d/etcd-probe-cluster?var-etcd_cluster={{ $labels.etcd_cluster }}
  - name: etcd-probe-error-budget
    rules:
      ## A page and a ticket on one budget, by burn rates over several windows: Google, The Site Reliability Workbook, table 5-8.
      - record: etcd_cluster:etcd_probe_cluster_put_failures:ratio5m
        expr: |-
          sum by (etcd_cluster) (rate(etcd_probe_cluster_failures_total{operation="put"}[5m]))
            / (sum by (etcd_cluster) (rate(etcd_probe_cluster_attempts_total{operation="put"}[5m])) > 0)
      - record: etcd_cluster:etcd_probe_cluster_put_failures:ratio30m
        expr: |-
          sum by (etcd_cluster) (rate(etcd_probe_cluster_failures_total{operation="put"}[30m]))
            / (sum by (etcd_cluster) (rate(etcd_probe_cluster_attempts_total{operation="put"}[30m])) > 0)
      - record: etcd_cluster:etcd_probe_cluster_put_failures:ratio1h
        expr: |-
          sum by (etcd_cluster) (rate(etcd_probe_cluster_failures_total{operation="put"}[1h]))
            / (sum by (etcd_cluster) (rate(etcd_probe_cluster_attempts_total{operation="put"}[1h])) > 0)
      - record: etcd_cluster:etcd_probe_cluster_put_failures:ratio6h
        expr: |-
          sum by (etcd_cluster) (rate(etcd_probe_cluster_failures_total{operation="put"}[6h]))
            / (sum by (etcd_cluster) (rate(etcd_probe_cluster_attempts_total{operation="put"}[6h])) > 0)
      - record: etcd_cluster:etcd_probe_cluster_put_failures:increase5m
        expr: |-
          sum by (etcd_cluster) (max by (job, instance, etcd_cluster, reason) (increase(etcd_probe_cluster_failures_total{operation="put"}[5m])))
      - record: etcd_cluster:etcd_probe_cluster_put_failures:increase30m
        expr: |-
          sum by (etcd_cluster) (max by (job, instance, etcd_cluster, reason) (increase(etcd_probe_cluster_failures_total{operation="put"}[30m])))
      ## Of the successful writes: those that failed are in the budget of errors. Exporters of 0.1 do not tell the way from the rest.
      - record: etcd_cluster:etcd_probe_cluster_put_slow:ratio5m
        expr: |-
          1 - sum by (etcd_cluster) (rate(etcd_probe_cluster_put_excess_seconds_bucket{le="${EtcdWriteLatencyBudgetBurn.slow}"}[5m]))
            / (sum by (etcd_cluster) (rate(etcd_probe_cluster_put_excess_seconds_count[5m])) > 0)
            or
          1 - sum by (etcd_cluster) (rate(etcd_probe_cluster_duration_seconds_bucket{operation="put",le="${EtcdWriteLatencyBudgetBurn.slow}"}[5m]))
            / (sum by (etcd_cluster) (rate(etcd_probe_cluster_duration_seconds_count{operation="put"}[5m])) > 0)
      - record: etcd_cluster:etcd_probe_cluster_put_slow:ratio30m
        expr: |-
          1 - sum by (etcd_cluster) (rate(etcd_probe_cluster_put_excess_seconds_bucket{le="${EtcdWriteLatencyBudgetBurn.slow}"}[30m]))
            / (sum by (etcd_cluster) (rate(etcd_probe_cluster_put_excess_seconds_count[30m])) > 0)
            or
          1 - sum by (etcd_cluster) (rate(etcd_probe_cluster_duration_seconds_bucket{operation="put",le="${EtcdWriteLatencyBudgetBurn.slow}"}[30m]))
            / (sum by (etcd_cluster) (rate(etcd_probe_cluster_duration_seconds_count{operation="put"}[30m])) > 0)
      - record: etcd_cluster:etcd_probe_cluster_put_slow:ratio1h
        expr: |-
          1 - sum by (etcd_cluster) (rate(etcd_probe_cluster_put_excess_seconds_bucket{le="${EtcdWriteLatencyBudgetBurn.slow}"}[1h]))
            / (sum by (etcd_cluster) (rate(etcd_probe_cluster_put_excess_seconds_count[1h])) > 0)
            or
          1 - sum by (etcd_cluster) (rate(etcd_probe_cluster_duration_seconds_bucket{operation="put",le="${EtcdWriteLatencyBudgetBurn.slow}"}[1h]))
            / (sum by (etcd_cluster) (rate(etcd_probe_cluster_duration_seconds_count{operation="put"}[1h])) > 0)
      - record: etcd_cluster:etcd_probe_cluster_put_slow:ratio6h
        expr: |-
          1 - sum by (etcd_cluster) (rate(etcd_probe_cluster_put_excess_seconds_bucket{le="${EtcdWriteLatencyBudgetBurn.slow}"}[6h]))
            / (sum by (etcd_cluster) (rate(etcd_probe_cluster_put_excess_seconds_count[6h])) > 0)
            or
          1 - sum by (etcd_cluster) (rate(etcd_probe_cluster_duration_seconds_bucket{operation="put",le="${EtcdWriteLatencyBudgetBurn.slow}"}[6h]))
            / (sum by (etcd_cluster) (rate(etcd_probe_cluster_duration_seconds_count{operation="put"}[6h])) > 0)
      - record: etcd_cluster:etcd_probe_cluster_put_slow:increase5m
        expr: |-
          sum by (etcd_cluster) (max by (job, instance, etcd_cluster) (increase(etcd_probe_cluster_put_excess_seconds_count[5m])))
            - sum by (etcd_cluster) (max by (job, instance, etcd_cluster) (increase(etcd_probe_cluster_put_excess_seconds_bucket{le="${EtcdWriteLatencyBudgetBurn.slow}"}[5m])))
            or
          sum by (etcd_cluster) (max by (job, instance, etcd_cluster) (increase(etcd_probe_cluster_duration_seconds_count{operation="put"}[5m])))
            - sum by (etcd_cluster) (max by (job, instance, etcd_cluster) (increase(etcd_probe_cluster_duration_seconds_bucket{operation="put",le="${EtcdWriteLatencyBudgetBurn.slow}"}[5m])))
      - record: etcd_cluster:etcd_probe_cluster_put_slow:increase30m
        expr: |-
          sum by (etcd_cluster) (max by (job, instance, etcd_cluster) (increase(etcd_probe_cluster_put_excess_seconds_count[30m])))
            - sum by (etcd_cluster) (max by (job, instance, etcd_cluster) (increase(etcd_probe_cluster_put_excess_seconds_bucket{le="${EtcdWriteLatencyBudgetBurn.slow}"}[30m])))
            or
          sum by (etcd_cluster) (max by (job, instance, etcd_cluster) (increase(etcd_probe_cluster_duration_seconds_count{operation="put"}[30m])))
            - sum by (etcd_cluster) (max by (job, instance, etcd_cluster) (increase(etcd_probe_cluster_duration_seconds_bucket{operation="put",le="${EtcdWriteLatencyBudgetBurn.slow}"}[30m])))
      - alert: EtcdWriteErrorBudgetBurn # page
        expr: |-
          etcd_cluster:etcd_probe_cluster_put_failures:ratio1h > ${EtcdWriteErrorBudgetBurn.page} * ${EtcdWriteErrorBudgetBurn.allowed}
            and on (etcd_cluster) etcd_cluster:etcd_probe_cluster_put_failures:ratio5m > ${EtcdWriteErrorBudgetBurn.page} * ${EtcdWriteErrorBudgetBurn.allowed}
            and on (etcd_cluster) etcd_cluster:etcd_probe_cluster_put_failures:increase5m >= ${EtcdWriteErrorBudgetBurn.page_at_least}
        for: 2m
        keep_firing_for: ${keep_firing_for}
        labels:
          severity: critical
        annotations:
          summary: Writes to the etcd cluster fail so often that a month's error budget lasts two days.
          description: >-
            Cluster {{ $labels.etcd_cluster }}: {{ $value | humanizePercentage }} of the writes of the last hour failed on every endpoint;
            ${EtcdWriteErrorBudgetBurn.allowed} are allowed.
            Do now: ${do_now}
          runbook_url: ${runbook_url}
          dashboard_url: /d/etcd-probe-cluster?var-etcd_cluster={{ $labels.etcd_cluster }}
      - alert: EtcdWriteErrorBudgetBurn # ticket
        expr: |-
          etcd_cluster:etcd_probe_cluster_put_failures:ratio6h > ${EtcdWriteErrorBudgetBurn.ticket} * ${EtcdWriteErrorBudgetBurn.allowed}
            and on (etcd_cluster) etcd_cluster:etcd_probe_cluster_put_failures:ratio30m > ${EtcdWriteErrorBudgetBurn.ticket} * ${EtcdWriteErrorBudgetBurn.allowed}
            and on (etcd_cluster) etcd_cluster:etcd_probe_cluster_put_failures:increase30m >= ${EtcdWriteErrorBudgetBurn.ticket_at_least}
        for: 15m
        keep_firing_for: ${keep_firing_for}
        labels:
          severity: warning
        annotations:
          summary: Writes to the etcd cluster fail so often that a month's error budget lasts five days.
          description: >-
            Cluster {{ $labels.etcd_cluster }}: {{ $value | humanizePercentage }} of the writes of the last six hours failed on every
            endpoint; ${EtcdWriteErrorBudgetBurn.allowed} are allowed.
            Do now: ${do_now}
          runbook_url: ${runbook_url}
          dashboard_url: /d/etcd-probe-cluster?var-etcd_cluster={{ $labels.etcd_cluster }}
      ## A stall of four seconds every five minutes, as compactions of large databases make it, fails no write and is no state of an endpoint;
      ## users feel it all the same.
      - alert: EtcdWriteLatencyBudgetBurn # page
        expr: |-
          etcd_cluster:etcd_probe_cluster_put_slow:ratio1h > ${EtcdWriteLatencyBudgetBurn.page} * ${EtcdWriteLatencyBudgetBurn.allowed}
            and on (etcd_cluster) etcd_cluster:etcd_probe_cluster_put_slow:ratio5m > ${EtcdWriteLatencyBudgetBurn.page} * ${EtcdWriteLatencyBudgetBurn.allowed}
            and on (etcd_cluster) etcd_cluster:etcd_probe_cluster_put_slow:increase5m >= ${EtcdWriteLatencyBudgetBurn.page_at_least}
        for: 2m
        keep_firing_for: ${keep_firing_for}
        labels:
          severity: critical
        annotations:
          summary: Writes to the etcd cluster are so often slow that a month's latency budget lasts two days.
          description: >-
            Cluster {{ $labels.etcd_cluster }}: {{ $value | humanizePercentage }} of the successful writes of the last hour took longer than
            ${EtcdWriteLatencyBudgetBurn.slow}, distance not counted; ${EtcdWriteLatencyBudgetBurn.allowed} are allowed.
            Do now: ${do_now}
          runbook_url: ${runbook_url}
          dashboard_url: /d/etcd-probe-disk?var-etcd_cluster={{ $labels.etcd_cluster }}
      - alert: EtcdWriteLatencyBudgetBurn # ticket
        expr: |-
          etcd_cluster:etcd_probe_cluster_put_slow:ratio6h > ${EtcdWriteLatencyBudgetBurn.ticket} * ${EtcdWriteLatencyBudgetBurn.allowed}
            and on (etcd_cluster) etcd_cluster:etcd_probe_cluster_put_slow:ratio30m > ${EtcdWriteLatencyBudgetBurn.ticket} * ${EtcdWriteLatencyBudgetBurn.allowed}
            and on (etcd_cluster) etcd_cluster:etcd_probe_cluster_put_slow:increase30m >= ${EtcdWriteLatencyBudgetBurn.ticket_at_least}
        for: 15m
        keep_firing_for: ${keep_firing_for}
        labels:
          severity: warning
        annotations:
          summary: Writes to the etcd cluster are so often slow that a month's latency budget lasts five days.
          description: >-
            Cluster {{ $labels.etcd_cluster }}: {{ $value | humanizePercentage }} of the successful writes of the last six hours took longer
            than ${EtcdWriteLatencyBudgetBurn.slow}, distance not counted; ${EtcdWriteLatencyBudgetBurn.allowed} are allowed.
            Do now: ${do_now}
          runbook_url: ${runbook_url}
          dashboard_url: /d/etcd-probe-disk?var-etcd_cluster={{ $labels.etcd_cluster }}
  - name: etcd-probe-upkeep
    rules:
      ## Bytes a day, of clusters that were seen for five of the last seven days. What is in use is much the same on all members and, unlike the
      ## file, hardly changes when one is defragmented. A value an hour is enough, and does not care which exporter it came from.
      - record: etcd_cluster:etcd_probe_member_db_size_in_use:growth_per_day
        expr: |-
          deriv(max by (etcd_cluster) (etcd_probe_member_db_size_in_use_bytes)[7d:1h]) * 86400
            and on (etcd_cluster) count_over_time(max by (etcd_cluster) (etcd_probe_member_db_size_in_use_bytes)[7d:1h]) > 120
      - alert: EtcdDatabaseFillingUp # page
        expr: |-
          max by (${who}) ((etcd_probe_member_db_size_bytes / (etcd_probe_member_db_quota_bytes > 0)) ${named}) > ${EtcdDatabaseFillingUp.page}
        for: 1m
        keep_firing_for: ${keep_firing_for}
        labels:
          severity: critical
        annotations:
          summary: An etcd database is about to reach its quota.
          description: >-
            ${subject} has a database that fills {{ $value | humanizePercentage }} of its quota. At 100 % etcd raises the NOSPACE alarm and
            the whole cluster refuses writes until an operator frees space and disarms it.
            Do now: ${do_now}
          runbook_url: ${runbook_url}
          dashboard_url: /d/etcd-probe-disk?var-etcd_cluster={{ $labels.etcd_cluster }}
      # Two windows: what grew an hour ago and grows no more is no news.
      - alert: EtcdDatabaseFillingUp # ticket
        expr: |-
          max by (${who}) (
            (
              ((etcd_probe_member_db_quota_bytes > 0) - etcd_probe_member_db_size_bytes) / (deriv(etcd_probe_member_db_size_bytes[1h]) > 0) < ${EtcdDatabaseFillingUp.within}
                and on (${series})
                  ((etcd_probe_member_db_quota_bytes > 0) - etcd_probe_member_db_size_bytes) / (deriv(etcd_probe_member_db_size_bytes[15m]) > 0) < ${EtcdDatabaseFillingUp.within}
            ) ${named}
          )
        for: 15m
        keep_firing_for: ${keep_firing_for}
        labels:
          severity: warning
        annotations:
          summary: An etcd database grows so fast that it reaches its quota within hours.
          description: >-
            ${subject} has a database that reaches its quota in {{ $value | humanizeDuration }} if it goes on growing as in the last hour,
            and it still grew in the last 15 minutes.
            Do now: ${do_now}
          runbook_url: ${runbook_url}
          dashboard_url: /d/etcd-probe-disk?var-etcd_cluster={{ $labels.etcd_cluster }}
      # The last day must still show a quarter of the week's growth: what was loaded once is no news.
      - alert: EtcdDatabaseGrowing
        expr: |-
          (
            min by (etcd_cluster) (last_over_time(etcd_probe_member_db_quota_bytes[15m]) > 0)
              - max by (etcd_cluster) (last_over_time(etcd_probe_member_db_size_in_use_bytes[15m])) > 0
          ) / (max by (etcd_cluster) (etcd_cluster:etcd_probe_member_db_size_in_use:growth_per_day) > 0) * 86400 < ${EtcdDatabaseGrowing.within}
            and on (etcd_cluster) deriv(max by (etcd_cluster) (etcd_probe_member_db_size_in_use_bytes)[1d:1h]) * 86400 * 4
              > max by (etcd_cluster) (etcd_cluster:etcd_probe_member_db_size_in_use:growth_per_day)
        for: 15m
        keep_firing_for: ${keep_firing_for}
        labels:
          severity: warning
        annotations:
          summary: What an etcd database holds grows steadily and reaches the quota within days.
          description: >-
            Cluster {{ $labels.etcd_cluster }}: the database reaches its quota in {{ $value | humanizeDuration }} if it goes on growing as
            in the last week{{ range printf "max(etcd_cluster:etcd_probe_member_db_size_in_use:growth_per_day{etcd_cluster=%q})"
            $labels.etcd_cluster | query }}, by {{ .Value | humanize1024 }}B a day{{ end }}. Most often nothing compacts its history.
            Do now: ${do_now}
          runbook_url: ${runbook_url}
          dashboard_url: /d/etcd-probe-disk?var-etcd_cluster={{ $labels.etcd_cluster }}
      - alert: EtcdLearnerLagging
        expr: |-
          max by (etcd_cluster) (etcd_probe_member_raft_applied_index) - on (etcd_cluster) group_right
            max by (${who}) ((etcd_probe_member_raft_applied_index and on (${series}) etcd_probe_member_is_learner == 1) ${named})
            > ${EtcdLearnerLagging.more_than}
            or max by (${who}) (
              (etcd_probe_member_is_learner == 1 and on (${series}) etcd_probe_member_is_learner offset 45m == 1) ${named}
            )
        for: 15m
        keep_firing_for: ${keep_firing_for}
        labels:
          severity: warning
        annotations:
          summary: An etcd learner does not catch up, or was never promoted.
          description: >-
            ${subject} is a learner {{ if gt $value 1.0 }}and has been more than ${EtcdLearnerLagging.more_than} entries behind for ${for},
            {{ $value | printf "%.0f" }} now: it cannot be promoted{{ else }}and has been one for an hour: it has no vote until it is
            promoted{{ end }}.
            Do now: {{ $case := "" }}{{ if gt $value 1.0 }}{{ $case = "behind" }}{{ end }}${do_now}
          runbook_url: ${runbook_url}
          dashboard_url: /d/etcd-probe-cluster?var-etcd_cluster={{ $labels.etcd_cluster }}
      ## By what is left of their life: a certificate of a year is a ticket a month before its end, one that is renewed every few hours (Vault,
      ## step-ca) when its renewal is overdue. Of a CA only the end is known.
      - alert: EtcdCertificateExpiring # page
        expr: |-
          min by (${who}, side) (
            (
              (etcd_probe_tls_peer_certificate_not_after_timestamp_seconds > 0) - time() < ${EtcdCertificateExpiring.page}
                and (etcd_probe_tls_peer_certificate_not_after_timestamp_seconds - time())
                  / (etcd_probe_tls_peer_certificate_not_after_timestamp_seconds - etcd_probe_tls_peer_certificate_not_before_timestamp_seconds) < ${EtcdCertificateExpiring.page_share}
                or (etcd_probe_tls_peer_chain_not_after_timestamp_seconds > 0) - time() < ${EtcdCertificateExpiring.page}
                  and etcd_probe_tls_peer_chain_not_after_timestamp_seconds < etcd_probe_tls_peer_certificate_not_after_timestamp_seconds
            ) ${named}
          )
            or min by (etcd_cluster) (
              (etcd_probe_exporter_client_certificate_not_after_timestamp_seconds > 0) - time() < ${EtcdCertificateExpiring.page}
                and (etcd_probe_exporter_client_certificate_not_after_timestamp_seconds - time())
                  / (etcd_probe_exporter_client_certificate_not_after_timestamp_seconds - etcd_probe_exporter_client_certificate_not_before_timestamp_seconds) < ${EtcdCertificateExpiring.page_share}
            )
        for: 5m
        keep_firing_for: ${keep_firing_for}
        labels:
          severity: critical
        annotations:
          summary: A certificate of the etcd cluster, or of its prober, is about to expire.
          description: >-
            Cluster {{ $labels.etcd_cluster }}: the certificate of {{ with $labels.etcd_endpoint }}endpoint {{ . }}{{ with
            $labels.etcd_member }} (member {{ . }}){{ end }} on node {{ $labels.node }} ({{ $labels.side }} side), or of a CA in its
            chain,{{ else }}the exporter itself{{ end }} is valid for another {{ $value | humanizeDuration }}. After that, connections that
            need it fail; members that cannot connect to each other lose the quorum.
            Do now: {{ $case := $labels.side }}${do_now}
          runbook_url: ${runbook_url}
          dashboard_url: /d/etcd-probe-cluster?var-etcd_cluster={{ $labels.etcd_cluster }}
      - alert: EtcdCertificateExpiring # ticket
        expr: |-
          min by (${who}, side) (
            (
              (etcd_probe_tls_peer_certificate_not_after_timestamp_seconds > 0) - time() < ${EtcdCertificateExpiring.ticket}
                and (etcd_probe_tls_peer_certificate_not_after_timestamp_seconds - time())
                  / (etcd_probe_tls_peer_certificate_not_after_timestamp_seconds - etcd_probe_tls_peer_certificate_not_before_timestamp_seconds) < ${EtcdCertificateExpiring.ticket_share}
                or (etcd_probe_tls_peer_chain_not_after_timestamp_seconds > 0) - time() < ${EtcdCertificateExpiring.ticket}
                  and etcd_probe_tls_peer_chain_not_after_timestamp_seconds < etcd_probe_tls_peer_certificate_not_after_timestamp_seconds
            ) ${named}
          )
            or min by (etcd_cluster) (
              (etcd_probe_exporter_client_certificate_not_after_timestamp_seconds > 0) - time() < ${EtcdCertificateExpiring.ticket}
                and (etcd_probe_exporter_client_certificate_not_after_timestamp_seconds - time())
                  / (etcd_probe_exporter_client_certificate_not_after_timestamp_seconds - etcd_probe_exporter_client_certificate_not_before_timestamp_seconds) < ${EtcdCertificateExpiring.ticket_share}
            )
        for: 1h
        keep_firing_for: ${keep_firing_for}
        labels:
          severity: warning
        annotations:
          summary: A certificate of the etcd cluster, or of its prober, expires soon.
          description: >-
            Cluster {{ $labels.etcd_cluster }}: the certificate of {{ with $labels.etcd_endpoint }}endpoint {{ . }}{{ with
            $labels.etcd_member }} (member {{ . }}){{ end }} on node {{ $labels.node }} ({{ $labels.side }} side), or of a CA in its
            chain,{{ else }}the exporter itself{{ end }} is valid for another {{ $value | humanizeDuration }}.
            Do now: {{ $case := $labels.side }}${do_now}
          runbook_url: ${runbook_url}
          dashboard_url: /d/etcd-probe-cluster?var-etcd_cluster={{ $labels.etcd_cluster }}
      ## Only of clusters whose configuration says where their backups are. Of several exporters, one that sees a backup is enough: a folder need
      ## not be mounted everywhere.
      # The value is the age of the newest one; without any it is 1, and 0 where the files cannot be listed.
      - alert: EtcdBackupOld
        expr: |-
          time() - max by (etcd_cluster, pattern) (etcd_probe_backup_newest_timestamp_seconds > 0) > ${EtcdBackupOld.older_than}
            or max by (etcd_cluster, pattern) (etcd_probe_backup_files) + 1 == 1
            or max by (etcd_cluster, pattern) (etcd_probe_backup_listed) == 0
        for: 15m
        keep_firing_for: ${keep_firing_for}
        labels:
          severity: warning
        annotations:
          summary: There is no recent backup of the etcd cluster.
          description: >-
            Cluster {{ $labels.etcd_cluster }}: {{ if gt $value 1.0 }}the newest backup among {{ $labels.pattern }} is {{ $value |
            humanizeDuration }} old.{{ else if eq $value 1.0 }}no complete file matches {{ $labels.pattern }}.{{ else }}the files {{
            $labels.pattern }} cannot be listed, so it is not known whether there is a backup.{{ end }}
            Do now: {{ $case := "" }}{{ if eq $value 0.0 }}{{ $case = "not_listed" }}{{ end }}${do_now}
          runbook_url: ${runbook_url}
          dashboard_url: /d/etcd-probe-cluster?var-etcd_cluster={{ $labels.etcd_cluster }}
      - alert: EtcdBackupSmall
        expr: |-
          max by (etcd_cluster, pattern) (etcd_probe_backup_newest_size_bytes > 0)
            / max by (etcd_cluster, pattern) (etcd_probe_backup_usual_size_bytes > 0) < ${EtcdBackupSmall.less_than}
        for: 15m
        keep_firing_for: ${keep_firing_for}
        labels:
          severity: warning
        annotations:
          summary: The newest backup of the etcd cluster is much smaller than those before it.
          description: >-
            Cluster {{ $labels.etcd_cluster }}: the newest backup among {{ $labels.pattern }} has {{ $value | humanizePercentage }} of the
            usual size. It was cut off, or much has been deleted from the database since.
            Do now: ${do_now}
          runbook_url: ${runbook_url}
          dashboard_url: /d/etcd-probe-cluster?var-etcd_cluster={{ $labels.etcd_cluster }}
