## A template for a Prometheus rule file. phrases.yml explains the ${...} placeholders. The role of a rule prefixes its settings when several
## rules share an alert name. Comments above the file, a group or a rule are copied to the generated file, unless they start with two hashes.
## A rule's own keep_firing_for is a minimum, which applies unless the setting of that name is 0s.
## Every alert gets keep_firing_for and two links. It gets the diagnosis annotation if its description names the cluster. Its Grafana dashboard
## is then "cluster", and otherwise "overview", unless the key "dashboard" names another.
## A summary and a description use only the alert's labels and value. The description ends with one fixed step, which is read late and on any
## platform. A step therefore never orders a change to a member or to data. It gives a read-only action, and names the runbook's section that acts.
## Mimir allows 20 rules per group. Groups are evaluated concurrently, so a series from another group can be one evaluation old. An urgent alert
## may use such a series only from etcd-probe-identity, whose series rarely change.
# Alerts based on the exporter's probes, which send a put and a get through each endpoint, and through the cluster with failover.
#
# Cluster alerts are aggregated by etcd_cluster, and endpoint alerts by etcd_cluster, etcd_endpoint, etcd_member and node. Two exporters that
# probe one cluster produce one alert, regardless of job name. Three sidecars that each probe 127.0.0.1 produce three alerts.
#
# Three clauses recur:
#   unless ... instance:etcd_probe_failure:ignored   A failure counts if any exporter reports it, except for the three reasons recorded there.
#                                                    A cluster's own series match the entries that have no etcd_endpoint label.
#   * ... etcd_endpoint:etcd_probe_member:info       This adds the etcd_member and node labels. Every probed endpoint has that series.
#   and on (etcd_cluster) METRIC                     Without a comparison, this only limits recorded series to the clusters of this rule set.
#                                                    The setting probe_selector adds label matchers to every metric of the exporter.
#
# A series that the exporter stops reporting stays visible for five minutes if its staleness marker is lost, as with federation or a restart of
# Prometheus. A condition on such a series is therefore confirmed by one that is always present.
#
# Requires Prometheus 2.42+ or vmalert 1.92+. For older versions, run: etcd-probe-exporter rules --output DIR --set keep_firing_for=0s
groups:
  # Names and IDs for the other groups. This group has no alerts.
  - name: etcd-probe-identity
    rules:
      # The node label of the exporter on each host. That of a node that is down is remembered for six hours.
      - record: host:etcd_probe_exporter_node:info
        expr: |-
          topk by (${cluster_labels, host}) (1, max by (${cluster_labels, host, node}) (label_replace(
            2 * etcd_probe_endpoint_configured{${probe_selector},node!=""} or last_over_time(etcd_probe_cluster_incident_open{${probe_selector},node!=""}[6h]),
            "host", "$1", "instance", `${host}`
          )))
      # The member name and the host of each endpoint. For a loopback address or a Unix socket, that is the exporter's node, or else its host.
      # The brackets keep the end of an IPv6 address in the node label from being taken for a port.
      - record: instance:etcd_probe_endpoint_host:info
        expr: |-
          topk by (${series_labels}) (1, group by (${series_labels, etcd_member, host}) (label_replace(
            label_join(
              label_replace(
                label_replace(etcd_probe_endpoint_member_info{${probe_selector}}, "etcd_member", "$1", "member_name", "(.+)")
                  or on (${series_labels}) etcd_probe_endpoint_configured{${probe_selector}},
                "node", "[$1]", "node", "(.+)"
              ),
              "host", ";", "etcd_endpoint", "node", "instance"
            ),
            "host", "$1", "host", `(?:(?:127\.[0-9.]+|localhost|\[::1\]|unixs?:[^;]*)(?::[0-9]+)?;+)?${host}(?:;.*)?`
          )))
      # Adds etcd_member and node to endpoint alerts. The node is the host, unless an exporter there has a node label. The last clause leaves the
      # exporters of another rule set to that set.
      - record: etcd_endpoint:etcd_probe_member:info
        expr: |-
          group by (${job, instance, alert_labels}) (
            instance:etcd_probe_endpoint_host:info * on (${cluster_labels, host}) group_left (node) host:etcd_probe_exporter_node:info
              or on (${series_labels}) label_replace(instance:etcd_probe_endpoint_host:info, "node", "$1", "host", "(.+)")
          ) and on (${exporter_labels}) (etcd_probe_endpoint_configured{${probe_selector}} or etcd_probe_endpoint_member_info{${probe_selector}})
      # One series per member ID. If several endpoints point to the same member, one of them is chosen.
      - record: etcd_member:etcd_probe_member:info
        expr: |-
          topk by (${cluster_labels, alarm_member_id}) (1,
            max by (${cluster_labels, alarm_member_id, etcd_endpoint, etcd_member, node}) (
              label_replace(etcd_probe_endpoint_member_info{${probe_selector}}, "alarm_member_id", "$1", "member_id", "(.+)")
                ${join_member}
            )
          )
      # A restarted exporter does not know its cluster until a member responds. It is compared by its last success in the past six hours, unless
      # it has been given other endpoints.
      - record: instance:etcd_probe_success_before_restart:timestamp
        expr: |-
          max by (${exporter_labels, operation, cluster_id}) (
            last_over_time(etcd_probe_target_success_timestamp_seconds{${probe_selector},etcd_endpoint="",cluster_id!=""}[6h])
          )
            and on (${exporter_labels}) etcd_probe_target_success_timestamp_seconds{${probe_selector},cluster_id=""}
            unless on (${exporter_labels}) etcd_probe_cluster_success{${probe_selector},operation="get"} == 1
            unless on (${exporter_labels}) (
              last_over_time(etcd_probe_endpoint_configured{${probe_selector},source="configured"}[6h])
                unless on (${series_labels}) etcd_probe_endpoint_configured{${probe_selector}}
            )
      ## etcd computes member IDs from the peer URLs and the cluster token, and the cluster ID from the member IDs (member.go and cluster.go in
      ## server/etcdserver/api/membership). The <= excludes a restore. The literal range excludes a sample that lacks its staleness marker.
      # Clusters that were bootstrapped with the same flags have the same ID. One exporter is then behind the revision that another saw 150s ago.
      - record: cluster_id:etcd_probe_shared:info
        expr: |-
          max by (${cluster_labels, cluster_id}) (etcd_probe_cluster_revision{${probe_selector}} offset 150s <= etcd_probe_cluster_revision{${probe_selector}})
            > min by (${cluster_labels, cluster_id}) (last_over_time(etcd_probe_cluster_revision{${probe_selector}}[1m30s]))
      # The exporters of a cluster to whose endpoints no exporter can open a connection. Established connections may still work.
      - record: instance:etcd_probe_cluster:unreachable
        expr: |-
          group by (${exporter_labels}) (
            etcd_probe_target_success_timestamp_seconds{${probe_selector},etcd_endpoint=""} unless on (${cluster_labels, cluster_id}) (
              etcd_probe_target_success_timestamp_seconds{${probe_selector},etcd_endpoint=""}
                and on (${exporter_labels}) etcd_probe_endpoint_state{${probe_selector},state!~"unreachable|tls_error"} == 1
            )
          )
  # The paging alerts for outages, after the exceptions and the diagnosis that they use.
  - name: etcd-probe-outage
    rules:
      # An exporter is isolated if an operation does not work for it, but works for another exporter, which last succeeded over 10s later than
      # it did. The 10s keep a success from just before an outage from counting. EtcdProbeExporterIsolated then warns instead of a page.
      #
      # etcd_probe_target_success_timestamp_seconds is the time of an operation's last success. A series with etcd_endpoint is about one member, and
      # a series without is about the cluster. The working label is "true" if the last probe succeeded within a second and none has been running
      # for longer. For a member, that must hold for every probe of the last minute. The topk line drops the series with the previous label.
      #
      # The other exporter's success must be recent: two minutes plus one scrape interval. Exporters are compared by cluster ID and member ID,
      # because names prove nothing. They are not compared if two clusters were seen with the same ID in the last week.
      - record: instance:etcd_probe_failure:ignored
        expr: |-
          group by (${series_labels, operation}) (
            (
              etcd_probe_target_success_timestamp_seconds{${probe_selector},working="false",cluster_id!=""}
                and topk by (${series_labels, operation}) (1, timestamp(etcd_probe_target_success_timestamp_seconds{${probe_selector}}))
                or instance:etcd_probe_success_before_restart:timestamp
            ) + 10 < on (${cluster_labels, cluster_id, member_id, operation}) group_left () max by (${cluster_labels, cluster_id, member_id, operation}) (
              etcd_probe_target_success_timestamp_seconds{${probe_selector},working="true"} > time() - 120 - ${scrape_interval}
            )
              unless on (${cluster_labels, cluster_id}) last_over_time(cluster_id:etcd_probe_shared:info[7d])
          )
        labels:
          reason: isolated
      # If scrapes are over 30s apart, one bad sample outlasts a short "for" duration. This makes such alerts wait for a second one.
      - record: instance:etcd_probe_failure:ignored
        expr: |-
          group by (${series_labels, operation}) (
            last_over_time(etcd_probe_target_success_timestamp_seconds{${probe_selector},working="true",operation=~"put|get"}[${range_2m}])
              and on (job, instance) count_over_time(up[${range_2m}]) < 4
          )
        labels:
          reason: single_scrape
      # Failures that are due only to the exporter's own user or configuration say nothing about etcd. EtcdProbeExporterMisconfigured pages instead.
      - record: instance:etcd_probe_failure:ignored
        expr: |-
          group by (${exporter_labels, operation}) (etcd_probe_cluster_success{${probe_selector}}
            and on (${exporter_labels}) etcd_probe_cluster_exporter_misconfigured{${probe_selector}} == 1)
        labels:
          reason: misconfigured
      # For the diagnosis annotation, and no condition: each cluster's newest diagnosis, with the time of its scrape as the value. An exporter does
      # not count if it is isolated from a member, or is misconfigured while another is not. The last line drops a diagnosis that has ended
      # without a staleness marker.
      - record: etcd:diagnosis:timestamp
        expr: |-
          topk by (${cluster_labels}) (1, max by (${cluster_labels, instance, diagnosis}) (
            timestamp(etcd_probe_cluster_diagnosis_rank{${probe_selector}})
              unless on (${exporter_labels}) instance:etcd_probe_failure:ignored{reason="isolated",etcd_endpoint!=""}
              unless on (${exporter_labels}) (etcd_probe_cluster_exporter_misconfigured{${probe_selector}} == 1
                and on (${cluster_labels}) etcd_probe_cluster_exporter_misconfigured{${probe_selector}} == 0)
              unless timestamp(etcd_probe_cluster_diagnosis_rank{${probe_selector}}) ${before_last_scrapes}
          ))
      # Pages if no endpoint has acknowledged a write for one probe interval plus timeout. It also pages if no endpoint accepts a new client,
      # as after a firewall change or when the server certificates have expired, although the exporters' established connections still work.
      - alert: EtcdClusterWritesFailing
        expr: |-
          max by (${cluster_labels}) (
            etcd_probe_cluster_writable{${probe_selector}} == 0
              unless on (${series_labels}) instance:etcd_probe_failure:ignored{operation="put"}
          ) or max by (${cluster_labels}) (
            ${closed_to_new_clients}
              unless ${own_certificate_or_dns_fails}
          )
        for: 30s
        labels:
          severity: critical
          etcd_problem: outage
        annotations:
          summary: etcd cluster writes are failing on all endpoints.
          description: >-
            Cluster {{ $labels.etcd_cluster }}: writes or new connections have failed on all endpoints for ${for}.
            Do now: Run etcd-probe-exporter check, and follow its first step. If that does not help, see "Mitigation" in the alert's runbook.
            ${data_first}
      # Pages if the latest linearizable read failed on all endpoints.
      - alert: EtcdClusterReadsFailing
        expr: |-
          max by (${cluster_labels}) (
            etcd_probe_cluster_success{${probe_selector},operation="get"} == 0
              unless on (${series_labels}) instance:etcd_probe_failure:ignored{operation="get"}
          )
        for: 30s
        labels:
          severity: critical
          etcd_problem: outage
        annotations:
          summary: etcd cluster linearizable reads are failing on all endpoints.
          description: >-
            Cluster {{ $labels.etcd_cluster }}: linearizable reads have failed on all endpoints for ${for}.
            Do now: Run etcd-probe-exporter check, and follow its first step. If that does not help, see "Mitigation" in the alert's runbook.
            ${data_first}
      # Pages if fewer than a majority of the voting members can participate in quorum. The gauge is never negative while an exporter's
      # requests succeed, because they prove a quorum. One that cannot reach a member underestimates it, so the highest negative value is reported.
      - alert: EtcdQuorumLost
        expr: |-
          max by (${cluster_labels}) (
            etcd_probe_cluster_failure_tolerance{${probe_selector}} < 0
              unless on (${series_labels}) instance:etcd_probe_failure:ignored{operation="get"}
          )
        for: 30s
        labels:
          severity: critical
          etcd_problem: outage
        annotations:
          summary: etcd cluster has lost quorum.
          description: >-
            Cluster {{ $labels.etcd_cluster }} has no quorum until {{ $value | printf "%.0f" | reReplaceAll "-" "" }} of its unavailable members can vote again.
            Do now: Run etcd-probe-exporter check to find the unavailable members, then follow "Mitigation" in the runbook EtcdQuorumLost. Do not
            delete any data directory. ${data_first}
      # Pages if no majority of the members agrees on a leader. The gauge disappears if the members respond but deny Status, so the last two lines
      # drop it once a later scrape shows a successful linearizable read, which needs a leader.
      - alert: EtcdNoLeader
        expr: |-
          max by (${cluster_labels}) (
            etcd_probe_cluster_has_leader{${probe_selector}} == 0
              unless on (${series_labels}) instance:etcd_probe_failure:ignored{operation="get",reason!="single_scrape"}
              unless on (${exporter_labels}) (etcd_probe_cluster_success{${probe_selector},operation="get"} == 1
                and timestamp(etcd_probe_cluster_success{${probe_selector},operation="get"}) > ignoring (operation) group_left () timestamp(etcd_probe_cluster_has_leader{${probe_selector}}))
          )
        for: 1m
        labels:
          severity: critical
          etcd_problem: outage
        annotations:
          summary: etcd cluster has no leader.
          description: >-
            Cluster {{ $labels.etcd_cluster }} has had no leader for ${for}.
            Do now: Run etcd-probe-exporter check, and follow its first step. If that does not help, see "Mitigation" in the alert's runbook.
            ${data_first}
      # Pages if an exporter's reads or writes fail on all endpoints only because of its own user or configuration, so that it could miss an outage.
      # It also pages if its client certificate, CA or DNS server keeps it from opening new connections. It does not page if another exporter is
      # known to monitor the same cluster. It has its own etcd_problem, so that an acknowledged page about the exporter hides none about etcd.
      - alert: EtcdProbeExporterMisconfigured
        expr: |-
          max by (${cluster_labels}) (
            etcd_probe_cluster_exporter_misconfigured{${probe_selector}} == 1
              unless on (${series_labels}) instance:etcd_probe_failure:ignored{reason="isolated"}
          ) or max by (${cluster_labels}) (
            ${closed_to_new_clients}
              and ${own_certificate_or_dns_fails}
          )
        for: 30s
        labels:
          severity: critical
          etcd_problem: exporter
        annotations:
          summary: etcd-probe-exporter cannot probe a cluster because of its own user, configuration or DNS server.
          description: >-
            Cluster {{ $labels.etcd_cluster }} is not fully monitored: probes or new connections fail because of the exporter's own user,
            configuration or DNS server. Other clients may fail too if they use that DNS server, or if etcd's certificates or users were just changed.
            Do now: Read the error on the exporter's status page, then follow "Mitigation" in the runbook EtcdProbeExporterMisconfigured.
      # Pages if writes through a reachable member stay stalled. The metric is the age of the stall for one kind, and 0 for the others:
      #   disk             Puts time out, and the member's WAL is blocked.
      #   apply            Puts time out, and the member does not apply committed entries.
      #   other            Puts time out for another or an unknown reason.
      #   recurring        Puts succeed again, but stalls took over 40% of the last 5m, and the last one ended under 90s ago.
      #   in_flight        A put is still waiting and has not timed out yet. It counts once it is older than the threshold, and only while some
      #                    exporter can write to the cluster, because all puts wait during an election.
      #   defragmentation  The member is defragmenting, or may be: only its backend is blocked, for under 90s and for the first time in 5m.
      #                    This kind does not page.
      - alert: EtcdEndpointWriteStalled
        expr: |-
          max by (${alert_labels}) (
            (
              etcd_probe_endpoint_write_stall_seconds{${probe_selector},kind=~"disk|apply|other|recurring"} > 0
                or etcd_probe_endpoint_write_stall_seconds{${probe_selector},kind="in_flight"} > ${EtcdEndpointWriteStalled.in_flight} and on (${cluster_labels}) etcd_probe_cluster_writable{${probe_selector}} == 1
            ) ${join_member}
              unless on (${series_labels}) instance:etcd_probe_failure:ignored{reason="isolated",operation="put"}
          )
        for: 1m
        labels:
          severity: critical
          etcd_problem: member
        annotations:
          summary: Writes through an etcd endpoint are stalled.
          description: >-
            ${endpoint} is reachable, but writes through it stall.
            Do now: Check the disk and the peer network of its node, then follow "Diagnosis" in the runbook EtcdEndpointWriteStalled.
      # Pages sooner for a stall of the kind disk. Some exporter must still be able to write to the cluster, because a member also stops writing
      # its WAL if nothing is committed.
      - alert: EtcdDiskStalled
        role: probes
        expr: |-
          max by (${alert_labels}) (
            (etcd_probe_endpoint_write_stall_seconds{${probe_selector},kind="disk"} > 0)
              ${join_member}
              and on (${cluster_labels}) etcd_probe_cluster_writable{${probe_selector}} == 1
              unless on (${series_labels}) instance:etcd_probe_failure:ignored{operation="put"}
          )
        for: 20s
        labels:
          severity: critical
          etcd_problem: member
        annotations:
          summary: etcd member disk is stalled.
          description: >-
            ${endpoint}: a WAL write is blocked, and writes time out.
            Do now: Check the disk and the kernel log of its node, then follow "Mitigation" in the runbook EtcdDiskStalled.
        dashboard: disk
      # Pages if only linearizable reads through an endpoint time out. An endpoint has one state at a time.
      - alert: EtcdEndpointReadStalled
        expr: |-
          max by (${alert_labels}) (
            (etcd_probe_endpoint_state{${probe_selector},state="read_stalled"} == 1)
              ${join_member}
              unless on (${series_labels}) instance:etcd_probe_failure:ignored{reason="isolated",operation="get"}
          )
        for: 1m
        labels:
          severity: critical
          etcd_problem: member
        annotations:
          summary: Linearizable reads through an etcd endpoint are stalled.
          description: >-
            ${endpoint}: linearizable reads have timed out for ${for}.
            Do now: Search its log output for ReadIndex warnings, then follow "Mitigation" in the runbook EtcdEndpointReadStalled.
      # Pages if at least three keep-alives in a row have failed, although writes succeed. The series disappears afterward, so a successful
      # keep-alive ends the condition.
      - alert: EtcdLeaseFailing
        role: page
        expr: |-
          max by (${alert_labels}) (
            (etcd_probe_endpoint_lease_info{${probe_selector},trouble="not_renewed"} == 1)
              ${join_member}
              unless on (${series_labels}) etcd_probe_success{${probe_selector},operation="lease"} == 1
              unless on (${series_labels}) instance:etcd_probe_failure:ignored{reason="isolated",operation="lease"}
          )
        for: 2m
        labels:
          severity: critical
          etcd_problem: member
        annotations:
          summary: Lease renewals through an etcd endpoint are failing.
          description: >-
            ${endpoint}: lease renewals have failed for ${for}, although writes succeed.
            Do now: Run etcd-probe-exporter check, then follow "Mitigation" in the runbook EtcdLeaseFailing.
      # Pages at once when the exporter has conclusive evidence of a split brain. The description lists the kinds.
      - alert: EtcdSplitBrain
        role: page
        expr: |-
          max by (${cluster_labels}) (etcd_probe_cluster_split_brain{${probe_selector},state="confirmed"}) == 1
        labels:
          severity: critical
          etcd_problem: data
        annotations:
          summary: etcd cluster has a confirmed split brain.
          description: >-
            Cluster {{ $labels.etcd_cluster }} has a split brain: two cluster IDs, one member ID with two raft logs, two leaders committing in one term, or a read that missed an acknowledged write.
            Do now: Check that every configured endpoint belongs to the cluster. If they all do, stop all writing clients, and follow "Mitigation"
            in the runbook EtcdSplitBrain. Do not restart or remove any member yet.
      # Pages at once, and for an hour, after a lost write or a stale read, for example. The counters start at 0.
      - alert: EtcdConsistencyViolation
        expr: |-
          sum by (${cluster_labels, kind}) (rate(etcd_probe_consistency_violations_total{${probe_selector}}[1h])) > 0
        labels:
          severity: critical
          etcd_problem: data
        annotations:
          summary: etcd cluster violated a consistency guarantee.
          description: >-
            Cluster {{ $labels.etcd_cluster }} violated a consistency guarantee ({{ $labels.kind }}) in the last hour.
            Do now: Do not restart or defragment any member. Back up every member's data directory, then follow "Mitigation" in the runbook
            EtcdConsistencyViolation.
      # Pages at once, and for an hour, if the whole cluster restarts at a lower revision: with the same ID, or empty with a new one.
      # An exporter that restarts with etcd cannot count that, so resets() finds the first case in the stored revisions. A reboot can rename its pod.
      # The revision is that of a linearizable read, so a lagging member cannot lower it. During a split brain, it alternates between the sides.
      # On VictoriaMetrics, increase() would count an old rollback again after a gap in the scrapes.
      - alert: EtcdDataRolledBack
        expr: |-
          max by (${cluster_labels}) (rate(etcd_probe_cluster_rollbacks_total{${probe_selector}}[1h])) > 0
            or max by (${cluster_labels}) (resets((min without (pod) (
              etcd_probe_cluster_revision{${probe_selector}} unless on (${exporter_labels}) etcd_probe_cluster_split_brain{${probe_selector},state="confirmed"} == 1
            ))[1h:15s])) > 0
        labels:
          severity: critical
          etcd_problem: data
        annotations:
          summary: etcd cluster went back to an earlier revision.
          description: >-
            Cluster {{ $labels.etcd_cluster }} went back to an earlier revision in the last hour, and may have lost data.
            Do now: Check whether the cluster was restored on purpose. If not, stop its clients and check that each member's data volume is mounted.
            Do not delete data or start a member with old data. Then follow "Mitigation" in the runbook EtcdDataRolledBack.
      # Active alarms, with the name and node of the member if it is probed.
      - record: etcd_member:etcd_probe_member_alarm:info
        expr: |-
          max by (${cluster_labels, alarm, alarm_member_id}) (etcd_probe_member_alarm{${probe_selector}})
            * on (${cluster_labels, alarm_member_id}) group_left (etcd_endpoint, etcd_member, node) etcd_member:etcd_probe_member:info
            or on (${cluster_labels, alarm, alarm_member_id}) max by (${cluster_labels, alarm, alarm_member_id}) (etcd_probe_member_alarm{${probe_selector}})
      # Pages at once if a member lists the alarm, or rejects writes because of it. The alarm's series disappears when it is disarmed, so some
      # endpoint that is not healthy must confirm it.
      - alert: EtcdAlarmNoSpace
        expr: |-
          max without (alarm) (etcd_member:etcd_probe_member_alarm:info{alarm="NOSPACE"} == 1)
            and on (${cluster_labels}) (etcd_probe_member_alarm{${probe_selector}} unless on (${series_labels}) etcd_probe_endpoint_state{${probe_selector},state="healthy"} == 1)
            or on (${cluster_labels}) max by (${cluster_labels}) (etcd_probe_endpoint_state{${probe_selector},state="no_space"} == 1)
        labels:
          severity: critical
          etcd_problem: outage
        annotations:
          summary: etcd cluster has a NOSPACE alarm.
          description: >-
            Cluster {{ $labels.etcd_cluster }} has a NOSPACE alarm{{ with or $labels.etcd_member $labels.alarm_member_id }}{{ if ne . "0" }}
            on member {{ . }}{{ end }}{{ end }} and rejects all writes.
            Do now: Run etcd-probe-exporter check, which says what frees the space, then follow "Mitigation" in the runbook EtcdAlarmNoSpace.
            ${data_first}
      # The same for the CORRUPT alarm.
      - alert: EtcdAlarmCorrupt
        expr: |-
          max without (alarm) (etcd_member:etcd_probe_member_alarm:info{alarm="CORRUPT"} == 1)
            and on (${cluster_labels}) (etcd_probe_member_alarm{${probe_selector}} unless on (${series_labels}) etcd_probe_endpoint_state{${probe_selector},state="healthy"} == 1)
            or on (${cluster_labels}) max by (${cluster_labels}) (etcd_probe_endpoint_state{${probe_selector},state="corrupt"} == 1)
        labels:
          severity: critical
          etcd_problem: data
        annotations:
          summary: etcd cluster has a CORRUPT alarm.
          description: >-
            Cluster {{ $labels.etcd_cluster }} has a CORRUPT alarm{{ with or $labels.etcd_member $labels.alarm_member_id }}{{ if ne . "0" }}
            on member {{ . }}{{ end }}{{ end }} and rejects all writes.
            Do now: Do not restart or defragment any member. Back up every member's data directory, then follow "Mitigation" in the runbook
            EtcdAlarmCorrupt.
  - name: etcd-probe-cluster
    rules:
      # For links: the exporter whose diagnosis is used, or else any. The last operand serves alerts that have no etcd_cluster label.
      - record: etcd:exporter:info
        expr: |-
          topk by (${cluster_labels}) (1, max by (${cluster_labels, instance}) (
            etcd:diagnosis:timestamp and on (${cluster_labels}) etcd_probe_cluster_incident_open{${probe_selector}}
              or 0 * etcd_probe_cluster_incident_open{${probe_selector}}
              or group without (etcd_cluster) (etcd_probe_cluster_incident_open{${probe_selector}})
          ))
      # A cluster of one or two never tolerates a failure, so it counts only for a week after it had more voting members. Any exporter of the job
      # may have seen those, because a drained node replaces exporters too. One that still has a tolerance probes another cluster of that name.
      # An isolated exporter underestimates the failure tolerance.
      - alert: EtcdFaultToleranceExhausted
        expr: |-
          max by (${cluster_labels}) (
            etcd_probe_cluster_failure_tolerance{${probe_selector}} == 0
              and on (${job, cluster_labels}) max_over_time(etcd_probe_cluster_members{${probe_selector},role="voter"}[7d]) > 2
              unless on (${exporter_labels}) (
                etcd_probe_cluster_members{${probe_selector},role="voter"} <= 2
                  and on (${job, cluster_labels}) etcd_probe_cluster_failure_tolerance{${probe_selector}} > 0
              )
              unless on (${exporter_labels}) instance:etcd_probe_failure:ignored{reason="isolated"}
          )
        for: 5m
        labels:
          severity: warning
          etcd_problem: member
        annotations:
          summary: etcd cluster cannot tolerate another member failure.
          description: >-
            Cluster {{ $labels.etcd_cluster }} has had a failure tolerance of 0 for ${for}.
            Do now: Find the unavailable member with etcd-probe-exporter check, then follow "Mitigation" in the runbook EtcdFaultToleranceExhausted.
            Do not restart any other member.
      # Warns after an outage that was too short to page, such as a file system that was frozen for a backup. A put of the cluster probe timed
      # out, and so did either a put through every endpoint or a second one of the cluster probe. The puts are spread over the probe interval,
      # so that takes about ten seconds, which is longer than an election. With several exporters, all must have seen it.
      # The subquery checks that every 15s, so that no outage falls between two evaluations that are a minute apart.
      # The offset gives the alerts in the last line a minute to report the same event. The warning for recurring stalls does not count,
      # because one follower can keep it firing for days.
      - alert: EtcdClusterWritesTimedOut
        expr: |-
          max_over_time((
            min by (${cluster_labels}) (rate(etcd_probe_cluster_failures_total{${probe_selector},operation="put",reason="timeout"}[${range_1m}] offset 1m)) > 0
              and (min by (${cluster_labels}) (rate(etcd_probe_failures_total{${probe_selector},operation="put",reason="timeout"}[${range_1m}] offset 1m)) > 0
                or min by (${cluster_labels}) (etcd_probe_cluster_failures_total{${probe_selector},operation="put",reason="timeout"} offset 1m
                  - etcd_probe_cluster_failures_total{${probe_selector},operation="put",reason="timeout"} offset 2m) >= 2)
          )[75s:15s])
            unless on (${cluster_labels}) count_over_time(
              ALERTS{alertstate="firing",alertname=~"EtcdCluster.+Failing|EtcdQuorumLost|EtcdDiskStalled|EtcdWalFsyncStalled",stalls=""}[${range_5m}]
            )
        keep_firing_for: 1h
        labels:
          severity: warning
          etcd_problem: slowness
        annotations:
          summary: etcd cluster writes timed out on all endpoints.
          description: >-
            Cluster {{ $labels.etcd_cluster }}: writes timed out on all endpoints for about ten seconds or longer. Clients may have lost their leases.
            Do now: Run etcd-probe-exporter report --since 6h, then follow "Mitigation" in the runbook EtcdClusterWritesTimedOut.
      - alert: EtcdSplitBrain
        role: ticket
        expr: |-
          max by (${cluster_labels}) (etcd_probe_cluster_split_brain{${probe_selector},state="suspected"}) == 1
        for: 30s
        labels:
          severity: warning
          etcd_problem: EtcdSplitBrain
        annotations:
          summary: etcd cluster may have a split brain.
          description: >-
            Cluster {{ $labels.etcd_cluster }}: two members claim to be the leader.
            Do now: Run etcd-probe-exporter check, then follow "Mitigation" in the runbook EtcdSplitBrain. Do not restart or remove any member yet.
      # Warns if a member claims to be the leader while a quorum follows another. The last line applies if that member has no known endpoint.
      - alert: EtcdStaleLeader
        expr: |-
          max by (${alert_labels}) (
            (
              etcd_probe_member_is_leader{${probe_selector}} == 1
                unless on (${cluster_labels, etcd_endpoint}) label_replace(etcd_probe_cluster_leader_info{${probe_selector}}, "etcd_endpoint", "$1", "leader_endpoint", "(.+)")
            ) ${join_member}
          )
            and on (${cluster_labels}) max by (${cluster_labels}) (etcd_probe_cluster_split_brain{${probe_selector},state="stale_leader"}) == 1
            or on (${cluster_labels}) max by (${cluster_labels}) (etcd_probe_cluster_split_brain{${probe_selector},state="stale_leader"}) == 1
        for: 30s
        labels:
          severity: warning
          etcd_problem: EtcdStaleLeader
        annotations:
          summary: etcd member is a stale leader.
          description: >-
            Cluster {{ $labels.etcd_cluster }}: {{ or $labels.etcd_member $labels.etcd_endpoint "a member" }} still claims to be
            the leader after losing leadership. It cannot commit, so this is not a split brain.
            Do now: Run etcd-probe-exporter check, then follow "Mitigation" in the runbook EtcdStaleLeader.
      # Every election increases the term, including elections between two probes. A rolling restart causes up to one per voting member.
      # The 4m range is shorter than the "for" duration, so a single burst does not fire. The term is absent for a moment after an election.
      - alert: EtcdFrequentLeaderChanges
        expr: |-
          max by (${cluster_labels}) (
            max by (${exporter_labels}) (last_over_time(etcd_probe_cluster_raft_term{${probe_selector}}[${range_1m}]) - min_over_time(etcd_probe_cluster_raft_term{${probe_selector}}[15m]))
              > ${EtcdFrequentLeaderChanges.more_than} + (
                max by (${exporter_labels}) (etcd_probe_cluster_members{${probe_selector},role="voter"} > 3) - 3
                  or 0 * group by (${exporter_labels}) (last_over_time(etcd_probe_cluster_raft_term{${probe_selector}}[${range_1m}]))
              )
              and on (${exporter_labels}) last_over_time(etcd_probe_cluster_raft_term{${probe_selector}}[${range_1m}]) > min_over_time(etcd_probe_cluster_raft_term{${probe_selector}}[${range_4m}])
          )
        for: 5m
        keep_firing_for: 1h
        labels:
          severity: warning
          etcd_problem: slowness
        annotations:
          summary: etcd cluster had frequent leader changes.
          description: >-
            Cluster {{ $labels.etcd_cluster }} had {{ $value | printf "%.0f" }} elections within 15 minutes.
            Do now: Run etcd-probe-exporter check, then follow "Mitigation" in the runbook EtcdFrequentLeaderChanges.
      - alert: EtcdTermDivergence
        expr: |-
          max by (${cluster_labels}) (etcd_probe_cluster_term_spread{${probe_selector}}) > 0
        for: 2m
        labels:
          severity: warning
          etcd_problem: EtcdTermDivergence
        annotations:
          summary: etcd members are at different raft terms.
          description: >-
            Cluster {{ $labels.etcd_cluster }}: the members' raft terms have differed for ${for} (currently by {{ $value }}).
            Do now: Run etcd-probe-exporter check, then follow "Mitigation" in the runbook EtcdTermDivergence.
      - alert: EtcdMemberListMismatch
        expr: |-
          max by (${cluster_labels, kind}) (etcd_probe_cluster_member_mismatch{${probe_selector}}
            unless on (${exporter_labels}) instance:etcd_probe_failure:ignored{reason="isolated"}) > 0
        for: 15m
        labels:
          severity: warning
          etcd_problem: EtcdMemberListMismatch
        annotations:
          summary: Probed endpoints do not match the etcd member list.
          description: >-
            Cluster {{ $labels.etcd_cluster }}: the probed endpoints do not match the member list ({{ $labels.kind }}: {{ $value }}).
            Do now: Run etcd-probe-exporter check, then follow "Mitigation" in the runbook EtcdMemberListMismatch.
      - alert: EtcdVersionsDiffer
        expr: |-
          count by (${cluster_labels}) (max by (${cluster_labels, version}) (etcd_probe_member_info{${probe_selector},version!=""})) > 1
        for: 1h
        labels:
          severity: warning
          etcd_problem: EtcdVersionsDiffer
        annotations:
          summary: etcd members are running different versions.
          description: >-
            Cluster {{ $labels.etcd_cluster }} has been running {{ $value }} different etcd versions for ${for}.
            Do now: Run etcd-probe-exporter check, then follow "Mitigation" in the runbook EtcdVersionsDiffer.
  - name: etcd-probe-endpoint
    rules:
      # Pages if a voting member has no leader and fails linearizable reads, while the cluster serves them. Any exporter can show the latter,
      # because a sidecar probes only its own member. A learner has another state.
      # An outage of the whole cluster has its own page. An exporter with a long probe timeout still reports its last success then.
      - alert: EtcdEndpointNoLeader
        expr: |-
          max by (${alert_labels}) (
            (etcd_probe_endpoint_state{${probe_selector},state="no_leader"} == 1)
              ${join_member}
              and on (${series_labels}) etcd_probe_success{${probe_selector},operation="get"} == 0
              and on (${cluster_labels}) etcd_probe_cluster_success{${probe_selector},operation="get"} == 1
              unless on (${cluster_labels}) ALERTS{alertname="EtcdClusterReadsFailing",alertstate="firing"}
              unless on (${series_labels}) etcd_probe_endpoint_cause_info{${probe_selector},cause="removed"}
          )
        for: 1m
        labels:
          severity: critical
          etcd_problem: member
        annotations:
          summary: etcd member accepts clients but has no leader.
          description: >-
            ${endpoint} has had no leader for ${for}. Requests through it fail, while the rest of the cluster works.
            Do now: Read its log output for peer connection errors, then follow "Mitigation" in the runbook EtcdEndpointNoLeader.
      # Pages if requests through an endpoint succeed, but its watch events keep missing the probe timeout.
      - alert: EtcdWatchStalled
        expr: |-
          max by (${alert_labels}) (
            (etcd_probe_endpoint_state{${probe_selector},state="watch_stalled"} == 1)
              ${join_member}
              unless on (${series_labels}) instance:etcd_probe_failure:ignored{reason="isolated",operation="watch"}
          )
        for: 2m
        labels:
          severity: critical
          etcd_problem: member
        annotations:
          summary: Watches through an etcd endpoint are not delivering events.
          description: >-
            ${endpoint} has delivered no watch events for ${for}, although writes succeed.
            Do now: Try etcdctl watch on that endpoint, then follow "Mitigation" in the runbook EtcdWatchStalled.
      - alert: EtcdProbeExporterIsolated
        expr: |-
          count by (${exporter_labels}) (
            group by (${series_labels}) (instance:etcd_probe_failure:ignored{reason="isolated",etcd_endpoint!=""})
          )
            and on (${exporter_labels}) etcd_probe_endpoint_configured{${probe_selector}}
        for: 5m
        labels:
          severity: warning
          etcd_problem: EtcdProbeExporterIsolated
        annotations:
          summary: etcd-probe-exporter fails to probe endpoints that work for other exporters.
          description: >-
            Exporter {{ $labels.instance }}: probes of {{ $value }} endpoint(s) of cluster {{ $labels.etcd_cluster }} have failed for ${for},
            but the same members respond to another exporter.
            Do now: Check this exporter's network path, credentials and CPU limit, as in "Mitigation" in the runbook EtcdProbeExporterIsolated. Do
            not restart etcd.
      # max_over_time bridges short recoveries, so a flapping endpoint alerts as quickly as one that stays down. A member without a leader counts
      # unless the whole cluster is known to have none. The last line drops an exporter for which EtcdProbeExporterMisconfigured pages.
      - alert: EtcdEndpointDown
        expr: |-
          max by (${alert_labels}) (
            (
              max_over_time(etcd_probe_endpoint_state{${probe_selector},state=~"defragmenting|unresponsive|unreachable|tls_error|unauthorized|unknown"}[${range_1m}]) == 1
                or etcd_probe_endpoint_state{${probe_selector},state="no_leader"} == 1 unless on (${cluster_labels}) max by (${cluster_labels}) (etcd_probe_cluster_has_leader{${probe_selector}}) == 0
            ) ${join_member}
              unless on (${series_labels}) instance:etcd_probe_failure:ignored{reason="isolated"}
              unless on (${exporter_labels}) (etcd_probe_cluster_exporter_misconfigured{${probe_selector}} == 1
                unless on (${series_labels}) instance:etcd_probe_failure:ignored{reason="isolated"})
          )
        for: 5m
        labels:
          severity: warning
          etcd_problem: member
        annotations:
          summary: etcd endpoint is unavailable.
          description: >-
            ${endpoint} has been unavailable or flapping for ${for}.
            Do now: Run etcd-probe-exporter check, then follow "Mitigation" in the runbook EtcdEndpointDown.
      - alert: EtcdLeaseFailing
        role: ticket
        expr: |-
          max by (${alert_labels}) ((etcd_probe_endpoint_lease_info{${probe_selector},trouble=~"ended_early|never_ends"} == 1)
            ${join_member})
        for: 1m
        labels:
          severity: warning
          etcd_problem: EtcdLeaseFailing
        annotations:
          summary: etcd lease expired early or failed to expire.
          description: >-
            ${endpoint}: a probe lease expired before its TTL or failed to expire.
            Do now: Run etcd-probe-exporter check, then follow "Mitigation" in the runbook EtcdLeaseFailing.
      - alert: EtcdLargePacketsLost
        expr: |-
          max by (${alert_labels}) ((etcd_probe_endpoint_large_values_lost{${probe_selector}} == 1)
            ${join_member})
        for: 1m
        labels:
          severity: warning
          etcd_problem: EtcdLargePacketsLost
        annotations:
          summary: Large packets to or from an etcd endpoint are being dropped.
          description: >-
            ${endpoint}: requests with a 4 KiB value fail while small ones succeed. The likely cause is an MTU mismatch on the network path.
            Do now: Find the MTU of that path, then follow "Mitigation" in the runbook EtcdLargePacketsLost.
      # Recorded because the alert reads a 9m range of it.
      - record: etcd_endpoint:etcd_probe_put_slow:ratio5m
        expr: |-
          max by (${alert_labels}) (
            (
              1 - rate(etcd_probe_put_excess_seconds_bucket{${probe_selector},le="${EtcdProbeSlowWrites.slow}"}[${range_5m}])
                / ignoring (le) rate(etcd_probe_put_excess_seconds_bucket{${probe_selector},le="+Inf"}[${range_5m}])
            ) ${join_member}
          )
      # The offset keeps a short history, as after an installation, from standing in for the whole range.
      - alert: EtcdProbeSlowWrites
        expr: |-
          min_over_time(etcd_endpoint:etcd_probe_put_slow:ratio5m[9m]) > ${EtcdProbeSlowWrites.ticket}
            and etcd_endpoint:etcd_probe_put_slow:ratio5m offset 9m ${in_selected_clusters}
            or max by (${alert_labels}) ((etcd_probe_endpoint_state{${probe_selector},state="slow"} == 1)
              ${join_member})
        for: 1m
        keep_firing_for: 1h
        labels:
          severity: warning
          etcd_problem: slowness
        annotations:
          summary: Writes through an etcd endpoint were slow.
          description: >-
            ${endpoint}: {{ if lt $value 1.0 }}at least {{ $value | humanizePercentage }} of recent writes took longer than
            ${EtcdProbeSlowWrites.slow}, excluding network RTT{{ else }}recent probes were slow, timed out or were skipped{{ end }}.
            Do now: Run etcd-probe-exporter check, then follow "Mitigation" in the runbook EtcdProbeSlowWrites.
        dashboard: disk
  # Which exporters' writes count toward the budgets in the next group. This group has no alerts.
  - name: etcd-probe-budget-sources
    rules:
      # Successful cluster writes, and the slow ones among them.
      - record: instance:etcd_probe_puts:total
        expr: |-
          max without (le) (etcd_probe_cluster_put_excess_seconds_bucket{${probe_selector},le="+Inf"})
      # Both operands are scraped series. A recorded one can be an evaluation older, and each dip would count as a counter reset.
      - record: instance:etcd_probe_slow_puts:total
        expr: |-
          etcd_probe_cluster_put_excess_seconds_bucket{${probe_selector},le="+Inf"}
            - ignoring (le) etcd_probe_cluster_put_excess_seconds_bucket{${probe_selector},le="${EtcdWriteLatencyBudgetBurn.slow}"}
      # The fraction of each running exporter's writes that failed or were slow, with the cluster ID by which exporters are compared. The operands
      # of "or" have different labels, so the sum includes both.
      - record: instance:etcd_probe_bad_puts:ratio5m
        expr: |-
          sum by (${exporter_labels}) (increase(etcd_probe_cluster_failures_total{${probe_selector},operation="put"}[${range_5m}])
            or increase(instance:etcd_probe_slow_puts:total[${range_5m}]))
            / sum by (${exporter_labels}) (increase(etcd_probe_cluster_attempts_total{${probe_selector},operation="put"}[${range_5m}]))
            * on (${exporter_labels}) group_right () topk by (${exporter_labels}) (1,
              group by (${exporter_labels, cluster_id}) (etcd_probe_target_success_timestamp_seconds{${probe_selector},cluster_id!=""})
            )
            unless on (${cluster_labels, cluster_id}) last_over_time(cluster_id:etcd_probe_shared:info[7d])
      - record: instance:etcd_probe_bad_puts:ratio30m
        expr: |-
          sum by (${exporter_labels}) (increase(etcd_probe_cluster_failures_total{${probe_selector},operation="put"}[30m])
            or increase(instance:etcd_probe_slow_puts:total[30m]))
            / sum by (${exporter_labels}) (increase(etcd_probe_cluster_attempts_total{${probe_selector},operation="put"}[30m]))
            * on (${exporter_labels}) group_right () topk by (${exporter_labels}) (1,
              group by (${exporter_labels, cluster_id}) (etcd_probe_target_success_timestamp_seconds{${probe_selector},cluster_id!=""})
            )
            unless on (${cluster_labels, cluster_id}) last_over_time(cluster_id:etcd_probe_shared:info[7d])
      - record: instance:etcd_probe_bad_puts:ratio1h
        expr: |-
          sum by (${exporter_labels}) (increase(etcd_probe_cluster_failures_total{${probe_selector},operation="put"}[1h])
            or increase(instance:etcd_probe_slow_puts:total[1h]))
            / sum by (${exporter_labels}) (increase(etcd_probe_cluster_attempts_total{${probe_selector},operation="put"}[1h]))
            * on (${exporter_labels}) group_right () topk by (${exporter_labels}) (1,
              group by (${exporter_labels, cluster_id}) (etcd_probe_target_success_timestamp_seconds{${probe_selector},cluster_id!=""})
            )
            unless on (${cluster_labels, cluster_id}) last_over_time(cluster_id:etcd_probe_shared:info[7d])
      # The exporters whose writes burn the budgets. An exporter does not count if it is isolated or misconfigured, or if its fraction of bad
      # writes is over four times that of another exporter, because the cluster is then not the cause. The other exporter must write about as often
      # as any that is still running, or it could miss intermittent stalls.
      - record: instance:etcd_probe_puts:counted
        expr: |-
          group by (${exporter_labels}) (etcd_probe_cluster_attempts_total{${probe_selector},operation="put"})
            unless on (${series_labels}) instance:etcd_probe_failure:ignored{reason=~"isolated|misconfigured",operation="put"}
            unless on (${exporter_labels}) instance:etcd_probe_bad_puts:ratio1h
              > on (${cluster_labels, cluster_id}) group_left () 0.001 + 4 * min by (${cluster_labels, cluster_id}) (
              instance:etcd_probe_bad_puts:ratio1h and on (${exporter_labels}) 1.5 * increase(etcd_probe_cluster_attempts_total{${probe_selector},operation="put"}[1h])
                > on (${cluster_labels}) group_left () max by (${cluster_labels}) (increase(etcd_probe_cluster_attempts_total{${probe_selector},operation="put"}[1h])
                  and etcd_probe_cluster_attempts_total{${probe_selector}})
            )
      # An earlier outage raises the 1h fractions of all exporters and hides their difference, so each short window has its own comparison. It ignores six
      # bad writes, because one exporter can see that many by chance while another sees none.
      - record: instance:etcd_probe_puts:counted5m
        expr: |-
          instance:etcd_probe_puts:counted and on (${exporter_labels}) etcd_probe_cluster_attempts_total{${probe_selector}}
            unless on (${exporter_labels}) instance:etcd_probe_bad_puts:ratio5m - on (${exporter_labels}) group_left () 6
              / max by (${exporter_labels}) (increase(etcd_probe_cluster_attempts_total{${probe_selector},operation="put"}[${range_5m}]))
              > on (${cluster_labels, cluster_id}) group_left () 0.001 + 4 * min by (${cluster_labels, cluster_id}) (
              instance:etcd_probe_bad_puts:ratio5m and on (${exporter_labels}) 1.5 * increase(etcd_probe_cluster_attempts_total{${probe_selector},operation="put"}[${range_5m}])
                > on (${cluster_labels}) group_left () max by (${cluster_labels}) (increase(etcd_probe_cluster_attempts_total{${probe_selector},operation="put"}[${range_5m}])
                  and etcd_probe_cluster_attempts_total{${probe_selector}})
            )
      - record: instance:etcd_probe_puts:counted30m
        expr: |-
          instance:etcd_probe_puts:counted and on (${exporter_labels}) etcd_probe_cluster_attempts_total{${probe_selector}}
            unless on (${exporter_labels}) instance:etcd_probe_bad_puts:ratio30m - on (${exporter_labels}) group_left () 6
              / max by (${exporter_labels}) (increase(etcd_probe_cluster_attempts_total{${probe_selector},operation="put"}[30m]))
              > on (${cluster_labels, cluster_id}) group_left () 0.001 + 4 * min by (${cluster_labels, cluster_id}) (
              instance:etcd_probe_bad_puts:ratio30m and on (${exporter_labels}) 1.5 * increase(etcd_probe_cluster_attempts_total{${probe_selector},operation="put"}[30m])
                > on (${cluster_labels}) group_left () max by (${cluster_labels}) (increase(etcd_probe_cluster_attempts_total{${probe_selector},operation="put"}[30m])
                  and etcd_probe_cluster_attempts_total{${probe_selector}})
            )
      # The share of the last hour for which each counted exporter has writes, from their number and their current pace. It scales the 1h
      # fractions, so that a page needs as many bad writes in an exporter's first hour as later. rate() underestimates the pace of a series that
      # is younger than its range, and deriv() does not allow for a restart.
      - record: instance:etcd_probe_puts:coverage1h
        expr: |-
          min by (${exporter_labels}) (
            increase(etcd_probe_cluster_attempts_total{${probe_selector},operation="put"}[1h]) / (3600 * (
              deriv(etcd_probe_cluster_attempts_total{${probe_selector},operation="put"}[${range_5m}])
                unless resets(etcd_probe_cluster_attempts_total{${probe_selector},operation="put"}[${range_5m}]) > 0
                or rate(etcd_probe_cluster_attempts_total{${probe_selector},operation="put"}[${range_5m}])
            )) < 1
          ) and on (${exporter_labels}) instance:etcd_probe_puts:counted
            or on (${exporter_labels}) instance:etcd_probe_puts:counted and on (${exporter_labels}) etcd_probe_cluster_attempts_total{${probe_selector}}
  # Multiwindow, multi-burn-rate alerts (Google, The Site Reliability Workbook, table 5-8). A burn rate of 1 uses up the monthly budget in
  # exactly a month. The alerts follow the series that they use.
  - name: etcd-probe-error-budget
    rules:
      # The fraction and number of failed and of slow cluster writes. Each value is the highest of any counted exporter.
      - record: etcd_cluster:etcd_probe_cluster_put_failures:ratio5m
        expr: |-
          max by (${cluster_labels}) (sum without (reason) (increase(etcd_probe_cluster_failures_total{${probe_selector},operation="put"}[${range_5m}]))
            / increase(etcd_probe_cluster_attempts_total{${probe_selector},operation="put"}[${range_5m}]) and on (${exporter_labels}) instance:etcd_probe_puts:counted5m)
      - record: etcd_cluster:etcd_probe_cluster_put_failures:ratio30m
        expr: |-
          max by (${cluster_labels}) (sum without (reason) (increase(etcd_probe_cluster_failures_total{${probe_selector},operation="put"}[30m]))
            / increase(etcd_probe_cluster_attempts_total{${probe_selector},operation="put"}[30m]) and on (${exporter_labels}) instance:etcd_probe_puts:counted30m)
      - record: etcd_cluster:etcd_probe_cluster_put_failures:ratio1h
        expr: |-
          max by (${cluster_labels}) (sum without (reason) (increase(etcd_probe_cluster_failures_total{${probe_selector},operation="put"}[1h]))
            / increase(etcd_probe_cluster_attempts_total{${probe_selector},operation="put"}[1h])
            * on (${exporter_labels}) group_left () max by (${exporter_labels}) (instance:etcd_probe_puts:coverage1h))
      - record: etcd_cluster:etcd_probe_cluster_put_failures:ratio6h
        expr: |-
          max by (${cluster_labels}) (sum without (reason) (increase(etcd_probe_cluster_failures_total{${probe_selector},operation="put"}[6h]))
            / increase(etcd_probe_cluster_attempts_total{${probe_selector},operation="put"}[6h]) and on (${exporter_labels}) instance:etcd_probe_puts:counted)
      - record: etcd_cluster:etcd_probe_cluster_put_failures:increase5m
        expr: |-
          max by (${cluster_labels}) (sum without (reason) (increase(etcd_probe_cluster_failures_total{${probe_selector},operation="put"}[${range_5m}]))
            and on (${exporter_labels}) instance:etcd_probe_puts:counted5m)
      - record: etcd_cluster:etcd_probe_cluster_put_failures:increase30m
        expr: |-
          max by (${cluster_labels}) (sum without (reason) (increase(etcd_probe_cluster_failures_total{${probe_selector},operation="put"}[30m]))
            and on (${exporter_labels}) instance:etcd_probe_puts:counted30m)
      - record: etcd_cluster:etcd_probe_cluster_put_slow:ratio5m
        expr: |-
          max by (${cluster_labels}) (increase(instance:etcd_probe_slow_puts:total[${range_5m}])
            / increase(instance:etcd_probe_puts:total[${range_5m}]) and on (${exporter_labels}) instance:etcd_probe_puts:counted5m)
      - record: etcd_cluster:etcd_probe_cluster_put_slow:ratio30m
        expr: |-
          max by (${cluster_labels}) (increase(instance:etcd_probe_slow_puts:total[30m])
            / increase(instance:etcd_probe_puts:total[30m]) and on (${exporter_labels}) instance:etcd_probe_puts:counted30m)
      - record: etcd_cluster:etcd_probe_cluster_put_slow:ratio1h
        expr: |-
          max by (${cluster_labels}) (increase(instance:etcd_probe_slow_puts:total[1h])
            / increase(instance:etcd_probe_puts:total[1h])
            * on (${exporter_labels}) group_left () max by (${exporter_labels}) (instance:etcd_probe_puts:coverage1h))
      - record: etcd_cluster:etcd_probe_cluster_put_slow:ratio6h
        expr: |-
          max by (${cluster_labels}) (increase(instance:etcd_probe_slow_puts:total[6h])
            / increase(instance:etcd_probe_puts:total[6h]) and on (${exporter_labels}) instance:etcd_probe_puts:counted)
      - record: etcd_cluster:etcd_probe_cluster_put_slow:increase5m
        expr: |-
          max by (${cluster_labels}) (increase(instance:etcd_probe_slow_puts:total[${range_5m}]) and on (${exporter_labels}) instance:etcd_probe_puts:counted5m)
      - record: etcd_cluster:etcd_probe_cluster_put_slow:increase30m
        expr: |-
          max by (${cluster_labels}) (increase(instance:etcd_probe_slow_puts:total[30m]) and on (${exporter_labels}) instance:etcd_probe_puts:counted30m)
      # Above 0 if a write failed, or was slow, in a range shorter than the "for" duration of the page and of the warning. If 90s hold only one
      # scrape, the 5m range is used.
      - record: etcd_cluster:etcd_probe_cluster_put_failures:increase90s
        expr: |-
          max by (${cluster_labels}) (
            (increase(etcd_probe_cluster_failures_total{${probe_selector},operation="put"}[${range_90s}])
              or on (${exporter_labels}) increase(etcd_probe_cluster_failures_total{${probe_selector},operation="put"}[${range_5m}]))
              and on (${exporter_labels}) instance:etcd_probe_puts:counted5m
          )
      - record: etcd_cluster:etcd_probe_cluster_put_failures:increase10m
        expr: |-
          max by (${cluster_labels}) (increase(etcd_probe_cluster_failures_total{${probe_selector},operation="put"}[10m])
            and on (${exporter_labels}) instance:etcd_probe_puts:counted30m)
      - record: etcd_cluster:etcd_probe_cluster_put_slow:increase90s
        expr: |-
          max by (${cluster_labels}) (increase(instance:etcd_probe_slow_puts:total[${range_90s}]) and on (${exporter_labels}) instance:etcd_probe_puts:counted5m)
            or on (${cluster_labels}) etcd_cluster:etcd_probe_cluster_put_slow:increase5m
      - record: etcd_cluster:etcd_probe_cluster_put_slow:increase10m
        expr: |-
          max by (${cluster_labels}) (increase(instance:etcd_probe_slow_puts:total[10m]) and on (${exporter_labels}) instance:etcd_probe_puts:counted30m)
      # Pages if too many of the cluster probe's writes fail. The first four lines of the expression are these conditions:
      #   1. The fraction of failed writes in the last hour is above the burn rate times the allowed fraction.
      #   2. So is the fraction in the last 5m.
      #   3. The number of failed writes in the last 5m reaches a minimum.
      #   4. The failures continue or recur: one was in the last 90s, or the 5m before also reached the minimum. The 90s are shorter than the "for"
      #      duration, so a single short burst does not page.
      # An outage burns the budget too, and has already paged. The alert therefore does not begin during an outage's alert, nor for 15 minutes
      # afterward unless a write failed in the last 90s, or between the last two scrapes if they are further apart. That check cannot use
      # increase90s, whose range grows with the scrape interval, so that the outage's own failures would outlast the "for" duration.
      # If the alert fired before, it continues. It has its own etcd_problem, because it can stay open for days and must hide no outage.
      - alert: EtcdWriteErrorBudgetBurn
        role: page
        expr: |-
          etcd_cluster:etcd_probe_cluster_put_failures:ratio1h > ${EtcdWriteErrorBudgetBurn.page} * ${EtcdWriteErrorBudgetBurn.allowed}
            and etcd_cluster:etcd_probe_cluster_put_failures:ratio5m > ${EtcdWriteErrorBudgetBurn.page} * ${EtcdWriteErrorBudgetBurn.allowed}
            and etcd_cluster:etcd_probe_cluster_put_failures:increase5m >= ${EtcdWriteErrorBudgetBurn.page_at_least}
            and (etcd_cluster:etcd_probe_cluster_put_failures:increase90s > 0 or etcd_cluster:etcd_probe_cluster_put_failures:increase5m offset 5m >= ${EtcdWriteErrorBudgetBurn.page_at_least})
            and on (${cluster_labels}) etcd_probe_cluster_attempts_total{${probe_selector}}
            unless on (${cluster_labels}) ((
              ALERTS{alertstate="firing",etcd_problem="outage"}
                or last_over_time(ALERTS{alertstate="firing",etcd_problem="outage"}[15m])
                  unless on (${cluster_labels}) (
                    (rate(etcd_probe_cluster_failures_total{${probe_selector},operation="put"}[1m30s])
                      or irate(etcd_probe_cluster_failures_total{${probe_selector},operation="put"}[${range_5m}])) > 0
                      and on (${exporter_labels}) instance:etcd_probe_puts:counted5m
                  )
            ) unless on (${cluster_labels}) ALERTS{alertstate="firing",etcd_problem="budget"})
        for: 2m
        labels:
          severity: critical
          etcd_problem: budget
        annotations:
          summary: etcd cluster is burning its write error budget very fast.
          description: >-
            Cluster {{ $labels.etcd_cluster }}: {{ $value | humanizePercentage }} of writes failed on all endpoints in the last hour (budget
            ${EtcdWriteErrorBudgetBurn.allowed}).
            Do now: Run etcd-probe-exporter report --since 6h, then follow "Mitigation" in the runbook EtcdWriteErrorBudgetBurn.
      # Warns on the same four conditions, with a lower burn rate, its own minimum, and 6h, 30m and 10m in place of 1h, 5m and 90s.
      - alert: EtcdWriteErrorBudgetBurn
        role: ticket
        expr: |-
          etcd_cluster:etcd_probe_cluster_put_failures:ratio6h > ${EtcdWriteErrorBudgetBurn.ticket} * ${EtcdWriteErrorBudgetBurn.allowed}
            and etcd_cluster:etcd_probe_cluster_put_failures:ratio30m > ${EtcdWriteErrorBudgetBurn.ticket} * ${EtcdWriteErrorBudgetBurn.allowed}
            and etcd_cluster:etcd_probe_cluster_put_failures:increase30m >= ${EtcdWriteErrorBudgetBurn.ticket_at_least}
            and (etcd_cluster:etcd_probe_cluster_put_failures:increase10m > 0 or etcd_cluster:etcd_probe_cluster_put_failures:increase30m offset 30m >= ${EtcdWriteErrorBudgetBurn.ticket_at_least})
            and on (${cluster_labels}) etcd_probe_cluster_attempts_total{${probe_selector}}
        for: 15m
        labels:
          severity: warning
          etcd_problem: slowness
        annotations:
          summary: etcd cluster is burning its write error budget too fast.
          description: >-
            Cluster {{ $labels.etcd_cluster }}: {{ $value | humanizePercentage }} of writes failed on all endpoints in the last 6 hours
            (budget ${EtcdWriteErrorBudgetBurn.allowed}).
            Do now: Run etcd-probe-exporter report --since 6h, then follow "Mitigation" in the runbook EtcdWriteErrorBudgetBurn.
      # Pages if too many of the cluster probe's successful writes are slow. The four conditions are those of EtcdWriteErrorBudgetBurn, with slow
      # writes in place of failed ones. The description says what counts as slow. For example, compacting a large database can stall writes for
      # seconds at a time. No write fails and no endpoint changes state, but clients are still affected.
      - alert: EtcdWriteLatencyBudgetBurn
        role: page
        expr: |-
          etcd_cluster:etcd_probe_cluster_put_slow:ratio1h > ${EtcdWriteLatencyBudgetBurn.page} * ${EtcdWriteLatencyBudgetBurn.allowed}
            and etcd_cluster:etcd_probe_cluster_put_slow:ratio5m > ${EtcdWriteLatencyBudgetBurn.page} * ${EtcdWriteLatencyBudgetBurn.allowed}
            and etcd_cluster:etcd_probe_cluster_put_slow:increase5m >= ${EtcdWriteLatencyBudgetBurn.page_at_least}
            and (etcd_cluster:etcd_probe_cluster_put_slow:increase90s > 0 or etcd_cluster:etcd_probe_cluster_put_slow:increase5m offset 5m >= ${EtcdWriteLatencyBudgetBurn.page_at_least})
            and on (${cluster_labels}) etcd_probe_cluster_attempts_total{${probe_selector}}
        for: 2m
        keep_firing_for: 30m
        labels:
          severity: critical
          etcd_problem: slowness
        annotations:
          summary: etcd cluster was burning its write latency budget very fast.
          description: >-
            Cluster {{ $labels.etcd_cluster }}: {{ $value | humanizePercentage }} of successful writes within an hour took longer than
            ${EtcdWriteLatencyBudgetBurn.slow}, excluding network RTT (budget ${EtcdWriteLatencyBudgetBurn.allowed}).
            Do now: Run etcd-probe-exporter check, then follow "Mitigation" in the runbook EtcdWriteLatencyBudgetBurn.
        dashboard: disk
      # Warns on the same four conditions, with a lower burn rate, its own minimum, and 6h, 30m and 10m in place of 1h, 5m and 90s.
      - alert: EtcdWriteLatencyBudgetBurn
        role: ticket
        expr: |-
          etcd_cluster:etcd_probe_cluster_put_slow:ratio6h > ${EtcdWriteLatencyBudgetBurn.ticket} * ${EtcdWriteLatencyBudgetBurn.allowed}
            and etcd_cluster:etcd_probe_cluster_put_slow:ratio30m > ${EtcdWriteLatencyBudgetBurn.ticket} * ${EtcdWriteLatencyBudgetBurn.allowed}
            and etcd_cluster:etcd_probe_cluster_put_slow:increase30m >= ${EtcdWriteLatencyBudgetBurn.ticket_at_least}
            and (etcd_cluster:etcd_probe_cluster_put_slow:increase10m > 0 or etcd_cluster:etcd_probe_cluster_put_slow:increase30m offset 30m >= ${EtcdWriteLatencyBudgetBurn.ticket_at_least})
            and on (${cluster_labels}) etcd_probe_cluster_attempts_total{${probe_selector}}
        for: 15m
        keep_firing_for: 1h
        labels:
          severity: warning
          etcd_problem: slowness
        annotations:
          summary: etcd cluster was burning its write latency budget too fast.
          description: >-
            Cluster {{ $labels.etcd_cluster }}: {{ $value | humanizePercentage }} of successful writes within 6 hours took longer than
            ${EtcdWriteLatencyBudgetBurn.slow}, excluding network RTT (budget ${EtcdWriteLatencyBudgetBurn.allowed}).
            Do now: Run etcd-probe-exporter check, then follow "Mitigation" in the runbook EtcdWriteLatencyBudgetBurn.
        dashboard: disk
  - name: etcd-probe-json-gateway
    rules:
      # 1 if an endpoint's JSON gateway has worked in the last day. A restarted exporter has forgotten that.
      # It says nothing about another endpoint, which may be a load balancer that forwards only gRPC.
      - record: etcd_endpoint:etcd_probe_json_gateway:worked
        expr: |-
          max by (${cluster_labels, etcd_endpoint}) (max_over_time(etcd_probe_json_gateway_success{${probe_selector}}[1d]))
      # Pages if a gateway that is expected to work fails, and none works. A rejected common name depends on the exporter's own certificate, so it
      # counts only if probe.json_gateway is true. The second operand keeps the page firing while nothing is known about the gateways, until the
      # cluster has been absent for ten minutes from exporters that are not down.
      - alert: EtcdJsonGatewayFailing
        role: page
        expr: |-
          group by (${cluster_labels}) (
            (
              etcd_probe_json_gateway_failure_info{${probe_selector},expected="configured"}
                or etcd_probe_json_gateway_failure_info{${probe_selector},expected="observed",reason!="common_name"}
                or etcd_probe_json_gateway_failure_info{${probe_selector},expected=~"unknown|no",reason!="common_name"}
                  and on (${cluster_labels, etcd_endpoint}) etcd_endpoint:etcd_probe_json_gateway:worked == 1
            ) and on (${series_labels}) etcd_probe_json_gateway_success{${probe_selector}} == 0
              or ALERTS{alertname="EtcdJsonGatewayFailing",alertstate="firing",etcd_problem="json_gateway"} and on (${cluster_labels}) (
                last_over_time(etcd_probe_json_gateway_enabled{${probe_selector}}[10m])
                  or last_over_time(etcd_probe_json_gateway_enabled{${probe_selector}}[7d]) and on (job, instance) up == 0
              )
          )
            unless on (${cluster_labels}) (etcd_probe_json_gateway_success{${probe_selector}} == 1
              unless timestamp(etcd_probe_json_gateway_success{${probe_selector}}) ${before_last_scrapes})
            unless on (${cluster_labels}) max by (${cluster_labels}) (last_over_time(etcd_probe_json_gateway_enabled{${probe_selector}}[${range_2m}])) == 0
        for: 30s
        labels:
          severity: critical
          etcd_problem: json_gateway
        annotations:
          summary: etcd's JSON gateway works on no endpoint.
          description: >-
            Cluster {{ $labels.etcd_cluster }}: the JSON gateway works on no endpoint, so clients such as Patroni and APISIX cannot reach etcd.
            If no client needs it, set probe.json_gateway to false in the exporter, which ends this alert.
            Do now: Run etcd-probe-exporter check --probe.json-gateway=true, then follow "Mitigation" in the runbook EtcdJsonGatewayFailing.
      # Warns for the same failure on one endpoint, unless the page fires. A rejected common name warns only until the exporter restarts, because
      # enabling authentication causes it even if no client uses the gateway.
      - alert: EtcdJsonGatewayFailing
        role: ticket
        expr: |-
          group by (${alert_labels, reason}) (
            (
              (
                etcd_probe_json_gateway_failure_info{${probe_selector},expected=~"configured|observed"}
                  or etcd_probe_json_gateway_failure_info{${probe_selector},expected=~"unknown|no",reason!="common_name"}
                    and on (${cluster_labels, etcd_endpoint}) etcd_endpoint:etcd_probe_json_gateway:worked == 1
              ) and on (${series_labels}) etcd_probe_json_gateway_success{${probe_selector}} == 0
            ) ${join_member}
          )
            unless on (${cluster_labels}) ALERTS{alertname="EtcdJsonGatewayFailing",alertstate="firing",etcd_problem="json_gateway"}
        for: 2m
        labels:
          severity: warning
          etcd_problem: EtcdJsonGatewayFailing
        annotations:
          summary: etcd's JSON gateway is failing on an endpoint.
          description: >-
            ${endpoint}: reads through the JSON gateway fail, while gRPC works.{{ if eq $labels.reason "common_name" }} etcd rejects the
            exporter's certificate for its common name. That depends on the caller's certificate, so other clients may be unaffected.{{ end }}
            Do now: Run etcd-probe-exporter check --probe.json-gateway=true, then follow "Mitigation" in the runbook EtcdJsonGatewayFailing.
  - name: etcd-probe-upkeep
    rules:
      # Bytes per day, for clusters with data for five of the last seven days. The in-use size is similar on all members and, unlike the file
      # size, barely changes on defragmentation. One sample per hour from any exporter is enough.
      - record: etcd_cluster:etcd_probe_member_db_size_in_use:growth_per_day
        expr: |-
          deriv(max by (${cluster_labels}) (etcd_probe_member_db_size_in_use_bytes{${probe_selector}})[7d:1h]) * 86400
            and on (${cluster_labels}) count_over_time(max by (${cluster_labels}) (etcd_probe_member_db_size_in_use_bytes{${probe_selector}})[7d:1h]) > 120
      # Pages if a member's database file has almost reached its quota. Before etcd 3.6.6, the exporter may know the quota only from
      # the member's metrics, so etcd-server.rules.yml has the same alert for etcd's own metrics.
      - alert: EtcdDatabaseFillingUp
        role: page
        expr: |-
          max by (${alert_labels}) ((etcd_probe_member_db_size_bytes{${probe_selector}} / (etcd_probe_member_db_quota_bytes{${probe_selector}} > 0))
            ${join_member}) > ${EtcdDatabaseFillingUp.page}
        for: 1m
        labels:
          severity: critical
          etcd_problem: resources
        annotations:
          summary: etcd database is at or near its quota.
          description: >-
            ${endpoint}: the database is at {{ $value | humanizePercentage }} of its quota.
            Do now: Find what fills the database, then follow "Mitigation" in the runbook EtcdDatabaseFillingUp.
        dashboard: disk
      # The 15m window suppresses the alert once the growth has stopped.
      - alert: EtcdDatabaseFillingUp
        role: ticket
        expr: |-
          max by (${alert_labels}) (
            (
              ((etcd_probe_member_db_quota_bytes{${probe_selector}} > 0) - etcd_probe_member_db_size_bytes{${probe_selector}}) / (deriv(etcd_probe_member_db_size_bytes{${probe_selector}}[1h]) > 0) < ${EtcdDatabaseFillingUp.within}
                and (etcd_probe_member_db_quota_bytes{${probe_selector}} - etcd_probe_member_db_size_bytes{${probe_selector}}) / (deriv(etcd_probe_member_db_size_bytes{${probe_selector}}[15m]) > 0) < ${EtcdDatabaseFillingUp.within}
            ) ${join_member}
          )
        for: 15m
        labels:
          severity: warning
          etcd_problem: EtcdDatabaseFillingUp
        annotations:
          summary: etcd database is projected to reach its quota within hours.
          description: >-
            ${endpoint}: the database ${reaches_quota}.
            Do now: Find what fills the database, then follow "Mitigation" in the runbook EtcdDatabaseFillingUp.
        dashboard: disk
      # The last day's growth rate must be at least a quarter of the weekly rate, so that a one-time bulk load does not alert.
      - alert: EtcdDatabaseGrowing
        expr: |-
          (
            min by (${cluster_labels}) (last_over_time(etcd_probe_member_db_quota_bytes{${probe_selector}}[15m]) > 0)
              - max by (${cluster_labels}) (last_over_time(etcd_probe_member_db_size_in_use_bytes{${probe_selector}}[15m])) > 0
          ) / (max by (${cluster_labels}) (etcd_cluster:etcd_probe_member_db_size_in_use:growth_per_day) > 0) * 86400 < ${EtcdDatabaseGrowing.within}
            and on (${cluster_labels}) deriv(max by (${cluster_labels}) (etcd_probe_member_db_size_in_use_bytes{${probe_selector}})[1d:1h]) * 86400 * 4
              > max by (${cluster_labels}) (etcd_cluster:etcd_probe_member_db_size_in_use:growth_per_day)
        for: 15m
        labels:
          severity: warning
          etcd_problem: EtcdDatabaseGrowing
        annotations:
          summary: etcd database is projected to reach its quota within days.
          description: >-
            Cluster {{ $labels.etcd_cluster }}: the database will reach its quota in {{ $value | humanizeDuration }} at the last week's
            growth rate.
            Do now: Check that compaction runs, then follow "Mitigation" in the runbook EtcdDatabaseGrowing.
        dashboard: disk
      - alert: EtcdWatchStarved
        expr: |-
          max by (${alert_labels}) ((etcd_probe_endpoint_watch_delay_beside_reads_seconds{${probe_selector}} >= 0.5)
            ${join_member})
        for: 1m
        labels:
          severity: warning
          etcd_problem: EtcdWatchStarved
        annotations:
          summary: Large range reads are delaying watches on an etcd endpoint.
          description: >-
            ${endpoint}: watch events were delayed by {{ $value | humanizeDuration }} during large range reads on the same connection.
            Do now: Check whether the member sets listen-client-http-urls. If not, follow "Mitigation" in the runbook EtcdWatchStarved.
      # Warns if a learner is far behind the highest applied index, or has been a learner for an hour.
      - alert: EtcdLearnerLagging
        expr: |-
          max by (${cluster_labels}) (etcd_probe_member_raft_applied_index{${probe_selector}}) - on (${cluster_labels}) group_right
            max by (${alert_labels}) ((etcd_probe_member_raft_applied_index{${probe_selector}} and etcd_probe_member_is_learner{${probe_selector}} == 1)
              ${join_member})
            > ${EtcdLearnerLagging.more_than}
            or max by (${alert_labels}) (
              (etcd_probe_member_is_learner{${probe_selector}} == 1 and etcd_probe_member_is_learner{${probe_selector}} offset 45m == 1)
                ${join_member}
            )
        for: 15m
        labels:
          severity: warning
          etcd_problem: EtcdLearnerLagging
        annotations:
          summary: etcd learner is lagging or has not been promoted.
          description: >-
            ${endpoint} {{ if gt $value 1.0 }}is a learner and is {{ $value | printf "%.0f" }} entries behind (threshold
            ${EtcdLearnerLagging.more_than}){{ else }}has been a learner for an hour{{ end }}.
            Do now: Compare its raft index with the leader's, then follow "Mitigation" in the runbook EtcdLearnerLagging.
      # The time until the first expiry in a member's chain, which includes its own certificate, and until that of the exporter's certificate.
      # An isolated exporter may still report one that has been renewed.
      - record: etcd_endpoint:etcd_probe_certificate_remaining:seconds
        expr: |-
          min by (${alert_labels, side}) (
            ((etcd_probe_tls_peer_chain_not_after_timestamp_seconds{${probe_selector}} > 0 or etcd_probe_tls_peer_certificate_not_after_timestamp_seconds{${probe_selector}} > 0) - time())
              ${join_member}
              unless on (${series_labels}) instance:etcd_probe_failure:ignored{reason="isolated"}
          ) or min by (${cluster_labels}) ((etcd_probe_exporter_client_certificate_not_after_timestamp_seconds{${probe_selector}} > 0) - time())
      # The total validity of that certificate, absent if a CA expires first.
      - record: etcd_endpoint:etcd_probe_certificate_lifetime:seconds
        expr: |-
          max by (${alert_labels, side}) (
            (
              etcd_probe_tls_peer_certificate_not_after_timestamp_seconds{${probe_selector}} - etcd_probe_tls_peer_certificate_not_before_timestamp_seconds{${probe_selector}}
                unless (etcd_probe_tls_peer_chain_not_after_timestamp_seconds{${probe_selector}} > 0) < etcd_probe_tls_peer_certificate_not_after_timestamp_seconds{${probe_selector}}
            ) ${join_member}
          ) or max by (${cluster_labels}) (etcd_probe_exporter_client_certificate_not_after_timestamp_seconds{${probe_selector}}
            - etcd_probe_exporter_client_certificate_not_before_timestamp_seconds{${probe_selector}})
      # Pages if a certificate is about to expire. The "unless" clause makes a short-lived certificate (Vault, step-ca) alert only when a
      # small fraction of its lifetime is left.
      - alert: EtcdCertificateExpiring
        role: page
        expr: |-
          etcd_endpoint:etcd_probe_certificate_remaining:seconds < ${EtcdCertificateExpiring.page} ${in_selected_clusters}
            unless etcd_endpoint:etcd_probe_certificate_remaining:seconds >= ${EtcdCertificateExpiring.page_share} * etcd_endpoint:etcd_probe_certificate_lifetime:seconds
        for: 5m
        labels:
          severity: critical
          etcd_problem: certificate
        annotations:
          summary: etcd or exporter TLS certificate is about to expire.
          description: >-
            Cluster {{ $labels.etcd_cluster }}: {{ with $labels.side }}the certificate or a CA on the {{ . }} port of
            {{ or $labels.etcd_member $labels.node }}{{ else }}the exporter's client certificate{{ end }} ${expires}.
            Do now: Renew it, as in "Mitigation" in the runbook EtcdCertificateExpiring.
      - alert: EtcdCertificateExpiring
        role: ticket
        expr: |-
          etcd_endpoint:etcd_probe_certificate_remaining:seconds < ${EtcdCertificateExpiring.ticket} ${in_selected_clusters}
            unless etcd_endpoint:etcd_probe_certificate_remaining:seconds >= ${EtcdCertificateExpiring.ticket_share} * etcd_endpoint:etcd_probe_certificate_lifetime:seconds
        for: 1h
        labels:
          severity: warning
          etcd_problem: EtcdCertificateExpiring
        annotations:
          summary: etcd or exporter TLS certificate expires soon.
          description: >-
            Cluster {{ $labels.etcd_cluster }}: {{ with $labels.side }}the certificate or a CA on the {{ . }} port of
            {{ or $labels.etcd_member $labels.node }}{{ else }}the exporter's client certificate{{ end }} ${expires}.
            Do now: Renew it, as in "Mitigation" in the runbook EtcdCertificateExpiring.
      # Applies only to clusters with backups configured. One exporter that sees a backup is enough, because the directory may not be mounted
      # on every node.
      # The value is the age of the newest backup in seconds, 1 if there is no backup, or 0 if the files cannot be listed.
      - alert: EtcdBackupOld
        expr: |-
          time() - max by (${cluster_labels, pattern}) (etcd_probe_backup_newest_timestamp_seconds{${probe_selector}} > 0) > ${EtcdBackupOld.older_than}
            or max by (${cluster_labels, pattern}) (etcd_probe_backup_files{${probe_selector}}) + 1 == 1
            or max by (${cluster_labels, pattern}) (etcd_probe_backup_listed{${probe_selector}}) == 0
        for: 15m
        labels:
          severity: warning
          etcd_problem: EtcdBackupOld
        annotations:
          summary: etcd cluster has no recent backup.
          description: >-
            Cluster {{ $labels.etcd_cluster }}: {{ if gt $value 1.0 }}the newest backup matching {{ $labels.pattern }} is
            {{ $value | humanizeDuration }} old{{ else if eq $value 1.0 }}no complete backup matches {{ $labels.pattern }}{{ else }}the
            exporter cannot list {{ $labels.pattern }}{{ end }}.
            Do now: Check the backup job and its directory, then follow "Mitigation" in the runbook EtcdBackupOld.
      - alert: EtcdBackupSmall
        expr: |-
          max by (${cluster_labels, pattern}) (etcd_probe_backup_newest_size_bytes{${probe_selector}} > 0)
            / max by (${cluster_labels, pattern}) (etcd_probe_backup_usual_size_bytes{${probe_selector}} > 0) < ${EtcdBackupSmall.less_than}
        for: 15m
        labels:
          severity: warning
          etcd_problem: EtcdBackupSmall
        annotations:
          summary: Newest etcd backup is unusually small.
          description: >-
            Cluster {{ $labels.etcd_cluster }}: the newest backup matching {{ $labels.pattern }} is {{ $value | humanizePercentage }} of the
            usual size.
            Do now: Verify the checksum of that backup, then follow "Mitigation" in the runbook EtcdBackupSmall.
