# Alerts and recording rules based on the exporter's probes. They need only the exporter's metrics.
# Cluster alerts are aggregated by etcd_cluster, and endpoint alerts by etcd_cluster, etcd_endpoint, etcd_member and node. Two exporters that
# probe one cluster produce one alert, regardless of job name. Three sidecars that each probe 127.0.0.1 produce three alerts.
# A failure counts if any exporter reports it, unless another exporter provably succeeds at the same operation on the same cluster.
# EtcdProbeExporterIsolated then fires instead.
# Severities: critical pages, warning opens a ticket, info is not routed.
# Requires Prometheus 2.42+ or vmalert 1.90+. For older versions, run: etcd-probe-exporter rules --output DIR --set keep_firing_for=0s
groups:
  # Which cluster each exporter probes. The etcd_cluster label is no proof, because it is "default" for every unnamed cluster.
  - name: etcd-probe-identity
    rules:
      # The current revision according to each exporter whose linearizable reads work.
      - record: instance:etcd_probe_member_revision:max
        expr: |-
          max by (job, instance, etcd_cluster, cluster_id) (
            etcd_probe_member_info * on (job, instance, etcd_cluster, etcd_endpoint) group_left () max by (job, instance, etcd_cluster, etcd_endpoint) (etcd_probe_member_revision)
              and on (job, instance, etcd_cluster) etcd_probe_cluster_success{operation="get"} == 1
              unless on (job, instance, etcd_cluster, etcd_endpoint) irate(etcd_probe_attempts_total{operation="get"}[5m]) == 0
          )
      # The time at which an exporter read from a cluster, labeled with one of its configured endpoints. Clusters that were bootstrapped with the
      # same flags have the same ID. The cluster_id label is therefore left out if one exporter is behind the revision that another saw 90s ago.
      - record: instance:etcd_probe_cluster_id:timestamp
        expr: |-
          time() * topk by (job, instance, etcd_cluster) (1,
            group by (job, instance, etcd_cluster, cluster_id) (
              etcd_probe_member_info
                unless on (job, instance, etcd_cluster, etcd_endpoint) etcd_probe_endpoint_state{state="foreign"} == 1
                unless on (etcd_cluster, cluster_id)
                  max by (etcd_cluster, cluster_id) (instance:etcd_probe_member_revision:max offset 90s)
                    > min by (etcd_cluster, cluster_id) (instance:etcd_probe_member_revision:max)
            )
              or on (job, instance, etcd_cluster) group by (job, instance, etcd_cluster) (etcd_probe_member_info)
          )
            * on (job, instance, etcd_cluster) group_left (etcd_endpoint) topk by (job, instance, etcd_cluster) (1,
              etcd_probe_endpoint_configured{source="configured"} or on (job, instance, etcd_cluster) group by (job, instance, etcd_cluster) (etcd_probe_member_info)
            )
            and on (job, instance, etcd_cluster) etcd_probe_cluster_success{operation="get"} == 1
      - record: instance:etcd_probe_cluster_id:last_timestamp
        expr: |-
          topk by (job, instance, etcd_cluster) (1, last_over_time(instance:etcd_probe_cluster_id:timestamp[24h]))
      # The cluster that an exporter last read from, unless the exporter has been given other endpoints since.
      - record: instance:etcd_probe_cluster_id:info
        expr: |-
          group by (job, instance, etcd_cluster, cluster_id) (
            instance:etcd_probe_cluster_id:last_timestamp{cluster_id!=""}
              unless (
                instance:etcd_probe_cluster_id:last_timestamp{etcd_endpoint!=""}
                  and on (job, instance, etcd_cluster) etcd_probe_endpoint_configured
                  unless on (job, instance, etcd_cluster, etcd_endpoint) etcd_probe_endpoint_configured
              )
          )
      # The member behind each endpoint. Gateways and proxies are excluded, because each exporter may reach a different member through them.
      - record: instance:etcd_probe_member_id:info
        expr: |-
          topk by (job, instance, etcd_cluster, etcd_endpoint) (1, group by (job, instance, etcd_cluster, etcd_endpoint, member_id) (etcd_probe_endpoint_member_info)) * on (job, instance, etcd_cluster) group_left (cluster_id) instance:etcd_probe_cluster_id:info
            unless on (job, instance, etcd_cluster, etcd_endpoint) etcd_probe_endpoint_info{kind=~"gateway|proxy"}
  - name: etcd-probe-cluster
    rules:
      # The current time, for exporters that report an outage.
      - record: instance:etcd_probe_cluster_failing:timestamp
        expr: |-
          time() * group by (job, instance, etcd_cluster) (
            etcd_probe_cluster_writable == 0 or etcd_probe_cluster_success{operation="get"} == 0
              or etcd_probe_cluster_failure_tolerance < 0 or etcd_probe_cluster_has_leader == 0
          )
      # Operations that succeeded within a second for an exporter between its last two scrapes. The gauge alone is not enough: it stays 1 for
      # minutes into an outage if the interval or timeout is long, or if the scrapes stop. A linearizable read proves leader and quorum.
      - record: cluster_id:etcd_probe_cluster_success:fresh
        expr: |-
          group by (etcd_cluster, cluster_id, operation) (
            (
              etcd_probe_cluster_success == 1
                unless on (job, instance, etcd_cluster) instance:etcd_probe_cluster_failing:timestamp
                unless irate(etcd_probe_cluster_attempts_total[5m]) == 0
                unless ignoring (le) irate(etcd_probe_cluster_duration_seconds_bucket{le="1.0"}[5m]) == 0
                unless timestamp(etcd_probe_cluster_success)
                  < on (etcd_cluster) group_left () min by (etcd_cluster) (min_over_time(instance:etcd_probe_cluster_failing:timestamp[2m]))
            ) * on (job, instance, etcd_cluster) group_left (cluster_id) instance:etcd_probe_cluster_id:info
          )
      # Exporters whose linearizable reads fail on all endpoints while those of another exporter succeed.
      - record: instance:etcd_probe_cluster_reads_isolated:info
        expr: |-
          group by (job, instance, etcd_cluster) (
            (etcd_probe_cluster_success{operation="get"} == 0) * on (job, instance, etcd_cluster) group_left (cluster_id) instance:etcd_probe_cluster_id:info
              and on (etcd_cluster, cluster_id, operation) cluster_id:etcd_probe_cluster_success:fresh
          )
      # With a 1m scrape interval, a single sample outlasts the "for" duration. The first "unless" clause then requires two bad samples in a row.
      # The second one drops an exporter if the operation works for another exporter of the same cluster. The other exporter's latest success may
      # predate the outage, so it counts only once the failure is as old as the "for" duration. Exporters that fail in turn, as sidecars do in a
      # rolling restart, keep one alert pending, so the first recent failure sets that age. The next three alerts work in the same way.
      - alert: EtcdClusterWritesFailing
        expr: |-
          max by (etcd_cluster) (
            etcd_probe_cluster_writable == 0
              unless (max_over_time(etcd_probe_cluster_writable[2m]) > 0 and count_over_time(etcd_probe_cluster_writable[2m]) < 4)
              unless on (job, instance, etcd_cluster) (
                instance:etcd_probe_cluster_id:info
                and on (job, instance, etcd_cluster) (
                  instance:etcd_probe_cluster_failing:timestamp offset 30s
                    or instance:etcd_probe_cluster_id:info and on (etcd_cluster)
                      (instance:etcd_probe_cluster_failing:timestamp offset 30s unless instance:etcd_probe_cluster_failing:timestamp offset 2m)
                )
                and on (etcd_cluster, cluster_id) cluster_id:etcd_probe_cluster_success:fresh{operation="put"}
              )
          )
        for: 30s
        keep_firing_for: 2m
        labels:
          severity: critical
        annotations:
          summary: etcd cluster writes are failing on all endpoints.
          description: >-
            Cluster {{ $labels.etcd_cluster }}: writes have failed on all endpoints for 30s, even with failover. Do now: {{ range
            printf "topk(1, etcd_probe_cluster_cause_info{etcd_cluster=%q} unless on (job, instance, etcd_cluster)
            instance:etcd_probe_endpoint_isolated:info)" $labels.etcd_cluster | query }}{{ .Labels.first_step }}{{ else }}Run
            etcd-probe-exporter check to find the cause.{{ end }}
          runbook_url: >-
            {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q,node!=%[2]q} + 2 or
            etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q})" (or $labels.etcd_cluster ".+") (or $labels.node "") | query
            }}http://{{ .Labels.instance }}/runbooks/EtcdClusterWritesFailing{{ with $labels.etcd_cluster }}?cluster={{ . | urlquery }}{{ end }}{{ else }}etcd-probe-exporter
            runbook EtcdClusterWritesFailing{{ end }}
          dashboard_url: >-
            {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q,node!=%[2]q} + 2 or
            etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q})" (or $labels.etcd_cluster ".+") (or $labels.node "") | query
            }}http://{{ .Labels.instance }}/{{ else }}/d/etcd-probe-cluster?var-etcd_cluster={{ $labels.etcd_cluster | urlquery }}{{ end }}
      - alert: EtcdClusterReadsFailing
        expr: |-
          max by (etcd_cluster) (
            etcd_probe_cluster_success{operation="get"} == 0
              unless (max_over_time(etcd_probe_cluster_success{operation="get"}[2m]) > 0 and count_over_time(etcd_probe_cluster_success{operation="get"}[2m]) < 4)
              unless on (job, instance, etcd_cluster) (
                instance:etcd_probe_cluster_id:info
                and on (job, instance, etcd_cluster) (
                  instance:etcd_probe_cluster_failing:timestamp offset 30s
                    or instance:etcd_probe_cluster_id:info and on (etcd_cluster)
                      (instance:etcd_probe_cluster_failing:timestamp offset 30s unless instance:etcd_probe_cluster_failing:timestamp offset 2m)
                )
                and on (etcd_cluster, cluster_id) cluster_id:etcd_probe_cluster_success:fresh{operation="get"}
              )
          )
        for: 30s
        keep_firing_for: 2m
        labels:
          severity: critical
        annotations:
          summary: etcd cluster linearizable reads are failing on all endpoints.
          description: >-
            Cluster {{ $labels.etcd_cluster }}: linearizable reads have failed on all endpoints for 30s, even with failover. Do
            now: {{ range printf "topk(1, etcd_probe_cluster_cause_info{etcd_cluster=%q} unless on (job, instance, etcd_cluster)
            instance:etcd_probe_endpoint_isolated:info)" $labels.etcd_cluster | query }}{{ .Labels.first_step }}{{ else }}Run
            etcd-probe-exporter check to find the cause.{{ end }}
          runbook_url: >-
            {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q,node!=%[2]q} + 2 or
            etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q})" (or $labels.etcd_cluster ".+") (or $labels.node "") | query
            }}http://{{ .Labels.instance }}/runbooks/EtcdClusterReadsFailing{{ with $labels.etcd_cluster }}?cluster={{ . | urlquery }}{{ end }}{{ else }}etcd-probe-exporter
            runbook EtcdClusterReadsFailing{{ end }}
          dashboard_url: >-
            {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q,node!=%[2]q} + 2 or
            etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q})" (or $labels.etcd_cluster ".+") (or $labels.node "") | query
            }}http://{{ .Labels.instance }}/{{ else }}/d/etcd-probe-cluster?var-etcd_cluster={{ $labels.etcd_cluster | urlquery }}{{ end }}
      # An exporter that cannot reach a member underestimates the failure tolerance, so the highest negative value is reported.
      - alert: EtcdQuorumLost
        expr: |-
          max by (etcd_cluster) (
            etcd_probe_cluster_failure_tolerance < 0
              unless (max_over_time(etcd_probe_cluster_failure_tolerance[2m]) >= 0 and count_over_time(etcd_probe_cluster_failure_tolerance[2m]) < 4)
              unless on (job, instance, etcd_cluster) (
                instance:etcd_probe_cluster_id:info
                and on (job, instance, etcd_cluster) (
                  instance:etcd_probe_cluster_failing:timestamp offset 30s
                    or instance:etcd_probe_cluster_id:info and on (etcd_cluster)
                      (instance:etcd_probe_cluster_failing:timestamp offset 30s unless instance:etcd_probe_cluster_failing:timestamp offset 2m)
                )
                and on (etcd_cluster, cluster_id) cluster_id:etcd_probe_cluster_success:fresh{operation="get"}
              )
          )
        for: 30s
        keep_firing_for: 2m
        labels:
          severity: critical
        annotations:
          summary: etcd cluster has lost quorum.
          description: >-
            Cluster {{ $labels.etcd_cluster }} needs {{ $value | printf "%.0f" | reReplaceAll "-" "" }} more voting member(s) for
            quorum. Writes and linearizable reads fail until quorum is restored. Do now: {{ range printf "topk(1,
            etcd_probe_cluster_cause_info{etcd_cluster=%q} unless on (job, instance, etcd_cluster)
            instance:etcd_probe_endpoint_isolated:info)" $labels.etcd_cluster | query }}{{ .Labels.first_step }}{{ else }}Run
            etcd-probe-exporter check to find the cause.{{ end }}
          runbook_url: >-
            {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q,node!=%[2]q} + 2 or
            etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q})" (or $labels.etcd_cluster ".+") (or $labels.node "") | query
            }}http://{{ .Labels.instance }}/runbooks/EtcdQuorumLost{{ with $labels.etcd_cluster }}?cluster={{ . | urlquery }}{{ end }}{{ else }}etcd-probe-exporter
            runbook EtcdQuorumLost{{ end }}
          dashboard_url: >-
            {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q,node!=%[2]q} + 2 or
            etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q})" (or $labels.etcd_cluster ".+") (or $labels.node "") | query
            }}http://{{ .Labels.instance }}/{{ else }}/d/etcd-probe-cluster?var-etcd_cluster={{ $labels.etcd_cluster | urlquery }}{{ end }}
      - alert: EtcdNoLeader
        expr: |-
          max by (etcd_cluster) (
            etcd_probe_cluster_has_leader == 0
              unless on (job, instance, etcd_cluster) (
                instance:etcd_probe_cluster_id:info
                and on (job, instance, etcd_cluster) (
                  instance:etcd_probe_cluster_failing:timestamp offset 1m
                    or instance:etcd_probe_cluster_id:info and on (etcd_cluster)
                      (instance:etcd_probe_cluster_failing:timestamp offset 1m unless instance:etcd_probe_cluster_failing:timestamp offset 2m)
                )
                and on (etcd_cluster, cluster_id) cluster_id:etcd_probe_cluster_success:fresh{operation="get"}
              )
          )
        for: 1m
        keep_firing_for: 2m
        labels:
          severity: critical
        annotations:
          summary: etcd cluster has no leader.
          description: >-
            Cluster {{ $labels.etcd_cluster }} has had no leader for 1 minute. Writes and linearizable reads fail until a leader
            is elected. Do now: {{ range printf "topk(1, etcd_probe_cluster_cause_info{etcd_cluster=%q} unless on (job, instance,
            etcd_cluster) instance:etcd_probe_endpoint_isolated:info)" $labels.etcd_cluster | query
            }}{{ .Labels.first_step }}{{ else }}Run etcd-probe-exporter check to find the cause.{{ end }}
          runbook_url: >-
            {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q,node!=%[2]q} + 2 or
            etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q})" (or $labels.etcd_cluster ".+") (or $labels.node "") | query
            }}http://{{ .Labels.instance }}/runbooks/EtcdNoLeader{{ with $labels.etcd_cluster }}?cluster={{ . | urlquery }}{{ end }}{{ else }}etcd-probe-exporter
            runbook EtcdNoLeader{{ end }}
          dashboard_url: >-
            {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q,node!=%[2]q} + 2 or
            etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q})" (or $labels.etcd_cluster ".+") (or $labels.node "") | query
            }}http://{{ .Labels.instance }}/{{ else }}/d/etcd-probe-cluster?var-etcd_cluster={{ $labels.etcd_cluster | urlquery }}{{ end }}
      # An exporter that cannot reach a member underestimates the failure tolerance, so a higher value for the same cluster takes precedence.
      - alert: EtcdFaultToleranceExhausted
        expr: |-
          max by (etcd_cluster) (
            etcd_probe_cluster_failure_tolerance == 0
              and on (job, instance, etcd_cluster) etcd_probe_cluster_members{role="voter"} > 2
              unless on (job, instance, etcd_cluster) (
                instance:etcd_probe_cluster_id:info and on (etcd_cluster, cluster_id) (etcd_probe_cluster_failure_tolerance > 0) * on (job, instance, etcd_cluster) group_left (cluster_id) instance:etcd_probe_cluster_id:info
              )
          )
        for: 5m
        keep_firing_for: 2m
        labels:
          severity: warning
        annotations:
          summary: etcd cluster cannot tolerate another member failure.
          description: >-
            Cluster {{ $labels.etcd_cluster }} has had a failure tolerance of 0 for 5 minutes. It will lose quorum if one more
            voting member fails. Do now: {{ range printf "topk(1, etcd_probe_cluster_cause_info{etcd_cluster=%q} unless on (job,
            instance, etcd_cluster) instance:etcd_probe_endpoint_isolated:info)" $labels.etcd_cluster | query
            }}{{ .Labels.first_step }}{{ else }}Run etcd-probe-exporter check to find the cause.{{ end }}
          runbook_url: >-
            {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q,node!=%[2]q} + 2 or
            etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q})" (or $labels.etcd_cluster ".+") (or $labels.node "") | query
            }}http://{{ .Labels.instance }}/runbooks/EtcdFaultToleranceExhausted{{ with $labels.etcd_cluster }}?cluster={{ . | urlquery }}{{ end }}{{ else }}etcd-probe-exporter
            runbook EtcdFaultToleranceExhausted{{ end }}
          dashboard_url: >-
            {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q,node!=%[2]q} + 2 or
            etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q})" (or $labels.etcd_cluster ".+") (or $labels.node "") | query
            }}http://{{ .Labels.instance }}/{{ else }}/d/etcd-probe-cluster?var-etcd_cluster={{ $labels.etcd_cluster | urlquery }}{{ end }}
      - alert: EtcdSplitBrain
        expr: |-
          max by (etcd_cluster) (etcd_probe_cluster_split_brain{state="confirmed"}) == 1
        keep_firing_for: 2m
        labels:
          severity: critical
        annotations:
          summary: etcd cluster has a confirmed split brain.
          description: >-
            Cluster {{ $labels.etcd_cluster }} has a split brain: the exporter observed two cluster IDs, two leaders committing in
            one term, or a read that missed an acknowledged write. Do now: Check first that every configured endpoint belongs to
            cluster {{ $labels.etcd_cluster }}. If they all do, stop all writing clients and back up every data directory before
            you restart anything.
          runbook_url: >-
            {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q,node!=%[2]q} + 2 or
            etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q})" (or $labels.etcd_cluster ".+") (or $labels.node "") | query
            }}http://{{ .Labels.instance }}/runbooks/EtcdSplitBrain{{ with $labels.etcd_cluster }}?cluster={{ . | urlquery }}{{ end }}{{ else }}etcd-probe-exporter
            runbook EtcdSplitBrain{{ end }}
          dashboard_url: >-
            {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q,node!=%[2]q} + 2 or
            etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q})" (or $labels.etcd_cluster ".+") (or $labels.node "") | query
            }}http://{{ .Labels.instance }}/{{ else }}/d/etcd-probe-cluster?var-etcd_cluster={{ $labels.etcd_cluster | urlquery }}{{ end }}
      - alert: EtcdSplitBrain
        expr: |-
          max by (etcd_cluster) (etcd_probe_cluster_split_brain{state="suspected"}) == 1
        for: 30s
        keep_firing_for: 2m
        labels:
          severity: warning
        annotations:
          summary: etcd cluster may have a split brain.
          description: >-
            Cluster {{ $labels.etcd_cluster }}: two members claim to be the leader. Either no quorum agrees on one of them, or
            both keep committing. Do now: Wait a minute in case an election is in progress, then run etcd-probe-exporter check.
          runbook_url: >-
            {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q,node!=%[2]q} + 2 or
            etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q})" (or $labels.etcd_cluster ".+") (or $labels.node "") | query
            }}http://{{ .Labels.instance }}/runbooks/EtcdSplitBrain{{ with $labels.etcd_cluster }}?cluster={{ . | urlquery }}{{ end }}{{ else }}etcd-probe-exporter
            runbook EtcdSplitBrain{{ end }}
          dashboard_url: >-
            {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q,node!=%[2]q} + 2 or
            etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q})" (or $labels.etcd_cluster ".+") (or $labels.node "") | query
            }}http://{{ .Labels.instance }}/{{ else }}/d/etcd-probe-cluster?var-etcd_cluster={{ $labels.etcd_cluster | urlquery }}{{ end }}
      - alert: EtcdConsistencyViolation
        expr: |-
          sum by (etcd_cluster, kind) (increase(etcd_probe_consistency_violations_total[1h])) > 0
        keep_firing_for: 2m
        labels:
          severity: critical
        annotations:
          summary: etcd cluster violated a consistency guarantee.
          description: >-
            Cluster {{ $labels.etcd_cluster }} violated a consistency guarantee ({{ $labels.kind }}) in the last hour. Do now: Do
            not restart or defragment any member. Back up every member's data directory, then compare the members at one revision
            with etcdctl endpoint hashkv --rev.
          runbook_url: >-
            {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q,node!=%[2]q} + 2 or
            etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q})" (or $labels.etcd_cluster ".+") (or $labels.node "") | query
            }}http://{{ .Labels.instance }}/runbooks/EtcdConsistencyViolation{{ with $labels.etcd_cluster }}?cluster={{ . | urlquery }}{{ end }}{{ else }}etcd-probe-exporter
            runbook EtcdConsistencyViolation{{ end }}
          dashboard_url: >-
            {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q,node!=%[2]q} + 2 or
            etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q})" (or $labels.etcd_cluster ".+") (or $labels.node "") | query
            }}http://{{ .Labels.instance }}/{{ else }}/d/etcd-probe-cluster?var-etcd_cluster={{ $labels.etcd_cluster | urlquery }}{{ end }}
      # Every election increases the term, including elections between two probes. A rolling restart causes up to one per voting member.
      # The 4m range is shorter than the "for" duration, so a single burst does not fire. The term is absent for a moment after an election.
      - alert: EtcdFrequentLeaderChanges
        expr: |-
          max by (etcd_cluster) (
            max by (job, instance, etcd_cluster) (last_over_time(etcd_probe_cluster_raft_term[1m]) - min_over_time(etcd_probe_cluster_raft_term[15m]))
              > 3.5 + (
                max by (job, instance, etcd_cluster) (etcd_probe_cluster_members{role="voter"} > 3) - 3 or 0 * group by (job, instance, etcd_cluster) (last_over_time(etcd_probe_cluster_raft_term[1m]))
              )
              and on (job, instance, etcd_cluster) last_over_time(etcd_probe_cluster_raft_term[1m]) > min_over_time(etcd_probe_cluster_raft_term[4m])
          )
        for: 5m
        keep_firing_for: 2m
        labels:
          severity: warning
        annotations:
          summary: etcd cluster has frequent leader changes.
          description: >-
            Cluster {{ $labels.etcd_cluster }} had {{ $value | printf "%.0f" }} leader elections (raft term increases) in the last
            15 minutes. Do now: Cause not determined. Compare the members' WAL fsync latency and peer RTT on the Disk and network
            dashboard, then check their CPU load and throttling.
          runbook_url: >-
            {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q,node!=%[2]q} + 2 or
            etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q})" (or $labels.etcd_cluster ".+") (or $labels.node "") | query
            }}http://{{ .Labels.instance }}/runbooks/EtcdFrequentLeaderChanges{{ with $labels.etcd_cluster }}?cluster={{ . | urlquery }}{{ end }}{{ else }}etcd-probe-exporter
            runbook EtcdFrequentLeaderChanges{{ end }}
          dashboard_url: >-
            {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q,node!=%[2]q} + 2 or
            etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q})" (or $labels.etcd_cluster ".+") (or $labels.node "") | query
            }}http://{{ .Labels.instance }}/{{ else }}/d/etcd-probe-cluster?var-etcd_cluster={{ $labels.etcd_cluster | urlquery }}{{ end }}
      - alert: EtcdTermDivergence
        expr: |-
          max by (etcd_cluster) (etcd_probe_cluster_term_spread) > 0
        for: 2m
        keep_firing_for: 2m
        labels:
          severity: warning
        annotations:
          summary: etcd members are at different raft terms.
          description: >-
            Cluster {{ $labels.etcd_cluster }}: the members' raft terms have differed for 2 minutes (currently by {{ $value }}).
            Do now: Find the member with the lowest term with etcd-probe-exporter check, and read its log output. Do not remove
            it.
          runbook_url: >-
            {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q,node!=%[2]q} + 2 or
            etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q})" (or $labels.etcd_cluster ".+") (or $labels.node "") | query
            }}http://{{ .Labels.instance }}/runbooks/EtcdTermDivergence{{ with $labels.etcd_cluster }}?cluster={{ . | urlquery }}{{ end }}{{ else }}etcd-probe-exporter
            runbook EtcdTermDivergence{{ end }}
          dashboard_url: >-
            {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q,node!=%[2]q} + 2 or
            etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q})" (or $labels.etcd_cluster ".+") (or $labels.node "") | query
            }}http://{{ .Labels.instance }}/{{ else }}/d/etcd-probe-cluster?var-etcd_cluster={{ $labels.etcd_cluster | urlquery }}{{ end }}
      - alert: EtcdMemberListMismatch
        expr: |-
          max by (etcd_cluster, kind) (etcd_probe_cluster_member_mismatch unless on (job, instance, etcd_cluster) instance:etcd_probe_cluster_reads_isolated:info) > 0
        for: 15m
        keep_firing_for: 2m
        labels:
          severity: warning
        annotations:
          summary: Probed endpoints do not match the etcd member list.
          description: >-
            Cluster {{ $labels.etcd_cluster }}: the probed endpoints do not match the member list ({{ $labels.kind }}:
            {{ $value }}). The reported failure tolerance may be unknown or wrong. Do now: Run etcd-probe-exporter check to see
            which members are affected.
          runbook_url: >-
            {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q,node!=%[2]q} + 2 or
            etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q})" (or $labels.etcd_cluster ".+") (or $labels.node "") | query
            }}http://{{ .Labels.instance }}/runbooks/EtcdMemberListMismatch{{ with $labels.etcd_cluster }}?cluster={{ . | urlquery }}{{ end }}{{ else }}etcd-probe-exporter
            runbook EtcdMemberListMismatch{{ end }}
          dashboard_url: >-
            {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q,node!=%[2]q} + 2 or
            etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q})" (or $labels.etcd_cluster ".+") (or $labels.node "") | query
            }}http://{{ .Labels.instance }}/{{ else }}/d/etcd-probe-cluster?var-etcd_cluster={{ $labels.etcd_cluster | urlquery }}{{ end }}
      - alert: EtcdVersionsDiffer
        expr: |-
          count by (etcd_cluster) (max by (etcd_cluster, version) (etcd_probe_member_info{version!=""})) > 1
        for: 1h
        keep_firing_for: 2m
        labels:
          severity: warning
        annotations:
          summary: etcd members are running different versions.
          description: >-
            Cluster {{ $labels.etcd_cluster }} has been running {{ $value }} different etcd versions for 1 hour. Do now: Finish
            the upgrade one member at a time, as the runbook describes. Wait until each member is healthy before you continue.
          runbook_url: >-
            {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q,node!=%[2]q} + 2 or
            etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q})" (or $labels.etcd_cluster ".+") (or $labels.node "") | query
            }}http://{{ .Labels.instance }}/runbooks/EtcdVersionsDiffer{{ with $labels.etcd_cluster }}?cluster={{ . | urlquery }}{{ end }}{{ else }}etcd-probe-exporter
            runbook EtcdVersionsDiffer{{ end }}
          dashboard_url: >-
            {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q,node!=%[2]q} + 2 or
            etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q})" (or $labels.etcd_cluster ".+") (or $labels.node "") | query
            }}http://{{ .Labels.instance }}/{{ else }}/d/etcd-probe-cluster?var-etcd_cluster={{ $labels.etcd_cluster | urlquery }}{{ end }}
  - name: etcd-probe-endpoint
    rules:
      - record: etcd_endpoint:etcd_probe_member:info
        expr: |-
          topk by (job, instance, etcd_cluster, etcd_endpoint) (1, max by (job, instance, etcd_cluster, etcd_endpoint, etcd_member, node) (
            label_replace(
              label_replace(
                label_replace(
                  label_replace(
                    label_join(
                      etcd_probe_endpoint_configured
                        * on (job, instance, etcd_cluster, etcd_endpoint) group_left (member_name)
                          topk by (job, instance, etcd_cluster, etcd_endpoint) (1, etcd_probe_endpoint_member_info)
                        or on (job, instance, etcd_cluster, etcd_endpoint) etcd_probe_endpoint_configured,
                      "seen_from", ";", "node", "instance", "etcd_endpoint"
                    ),
                    "etcd_member", "$1", "member_name", "(.+)"
                  ),
                  "host", "$1", "etcd_endpoint", "\\[?(.+?)\\]?(?::[0-9]+)?"
                ) * on (etcd_cluster, host) group_left (node) topk by (etcd_cluster, host) (1, group by (etcd_cluster, host, node) (
                  label_replace(etcd_probe_cluster_incident_open{node!=""}, "host", "$1", "instance", "\\[?(.+?)\\]?(?::[0-9]+)?")
                    or on (etcd_cluster, host)
                      label_replace(last_over_time(etcd_probe_cluster_incident_open{node!=""}[6h]), "host", "$1", "instance", "\\[?(.+?)\\]?(?::[0-9]+)?")
                    or on (etcd_cluster, host) label_replace(
                      label_replace(etcd_probe_endpoint_configured, "host", "$1", "etcd_endpoint", "\\[?(.+?)\\]?(?::[0-9]+)?"), "node", "$1", "host", "(.+)"
                    )
                )),
                "node", "$1", "seen_from", ";\\[?([^;]+?)\\]?(?::[0-9]+)?;(?:127\\.[0-9.]+|localhost|\\[::1\\]|unixs?:.*)(?::[0-9]+)?"
              ),
              "node", "$1", "seen_from", "([^;]+);[^;]*;(?:127\\.[0-9.]+|localhost|\\[::1\\]|unixs?:.*)(?::[0-9]+)?"
            )
          ))
      - record: etcd_member:etcd_probe_member:info
        expr: |-
          topk by (etcd_cluster, alarm_member_id) (1,
            max by (etcd_cluster, alarm_member_id, etcd_endpoint, etcd_member, node) (
              label_replace(etcd_probe_endpoint_member_info, "alarm_member_id", "$1", "member_id", "(.+)")
                * on (job, instance, etcd_cluster, etcd_endpoint) group_left (etcd_member, node) etcd_endpoint:etcd_probe_member:info
            )
          )
      - record: etcd_endpoint:etcd_probe_put_slow:ratio5m
        expr: |-
          1 - sum by (etcd_cluster, etcd_endpoint, etcd_member, node) (rate(etcd_probe_put_excess_seconds_bucket{le="0.1"}[5m]) * on (job, instance, etcd_cluster, etcd_endpoint) group_left (etcd_member, node) etcd_endpoint:etcd_probe_member:info)
            / sum by (etcd_cluster, etcd_endpoint, etcd_member, node) (rate(etcd_probe_put_excess_seconds_count[5m]) * on (job, instance, etcd_cluster, etcd_endpoint) group_left (etcd_member, node) etcd_endpoint:etcd_probe_member:info)
            or
          1 - sum by (etcd_cluster, etcd_endpoint, etcd_member, node) (rate(etcd_probe_duration_seconds_bucket{operation="put",le="0.1"}[5m]) * on (job, instance, etcd_cluster, etcd_endpoint) group_left (etcd_member, node) etcd_endpoint:etcd_probe_member:info)
            / sum by (etcd_cluster, etcd_endpoint, etcd_member, node) (rate(etcd_probe_duration_seconds_count{operation="put"}[5m]) * on (job, instance, etcd_cluster, etcd_endpoint) group_left (etcd_member, node) etcd_endpoint:etcd_probe_member:info)
      # Endpoints that an exporter finds unavailable. max_over_time bridges short recoveries, so a flapping endpoint alerts as quickly as one
      # that stays down.
      - record: instance:etcd_probe_endpoint_down:info
        expr: |-
          max by (job, instance, etcd_cluster, etcd_endpoint, etcd_member, node) (
            (
              max_over_time(etcd_probe_endpoint_state{state=~"defragmenting|unresponsive|unreachable|tls_error|unauthorized|unknown"}[1m]) == 1
                or on (job, instance, etcd_cluster, etcd_endpoint) (
                  etcd_probe_endpoint_state{state="no_leader"} == 1
                    and on (etcd_cluster) max by (etcd_cluster) (etcd_probe_cluster_has_leader) == 1
                )
            ) * on (job, instance, etcd_cluster, etcd_endpoint) group_left (etcd_member, node) etcd_endpoint:etcd_probe_member:info
          )
      # The subset whose member is available to another exporter.
      - record: instance:etcd_probe_endpoint_isolated:info
        expr: |-
          instance:etcd_probe_endpoint_down:info
            and on (job, instance, etcd_cluster, etcd_endpoint) (
              instance:etcd_probe_member_id:info and on (etcd_cluster, cluster_id, member_id)
                (etcd_probe_endpoint_state == 1 unless on (job, instance, etcd_cluster, etcd_endpoint) instance:etcd_probe_endpoint_down:info) * on (job, instance, etcd_cluster, etcd_endpoint) group_left (cluster_id, member_id) instance:etcd_probe_member_id:info
            )
      # Operations on a member that have succeeded for two minutes for some exporter, each time within a second, and did so again between its
      # last two scrapes. The value is that exporter's probe rate.
      - record: etcd_endpoint:etcd_probe_success:steady
        expr: |-
          max by (etcd_cluster, etcd_endpoint, etcd_member, node, cluster_id, member_id, operation) (
            (
              rate(etcd_probe_attempts_total[2m])
                and min_over_time(etcd_probe_success[2m]) == 1
                and irate(etcd_probe_attempts_total[2m]) > 0
                and time() - timestamp(etcd_probe_success) < 30
                unless rate(etcd_probe_duration_seconds_count[2m]) > ignoring (le) rate(etcd_probe_duration_seconds_bucket{le="1.0"}[2m])
            ) * on (job, instance, etcd_cluster, etcd_endpoint) group_left (cluster_id, member_id) instance:etcd_probe_member_id:info * on (job, instance, etcd_cluster, etcd_endpoint) group_left (etcd_member, node) etcd_endpoint:etcd_probe_member:info
          )
      # Operations that fail for an exporter but are steady for another. The offset ensures that the other exporter's latest success is newer
      # than the failure. It must also probe about as often, or it could miss intermittent stalls.
      - record: instance:etcd_probe_failure_isolated:info
        expr: |-
          group by (job, instance, etcd_cluster, etcd_endpoint, operation) (
            (rate(etcd_probe_attempts_total[2m]) and min_over_time(etcd_probe_success[90s] offset 30s) == 0) * on (job, instance, etcd_cluster, etcd_endpoint) group_left (cluster_id, member_id) instance:etcd_probe_member_id:info
              < on (etcd_cluster, cluster_id, member_id, operation) group_left ()
                1.5 * max by (etcd_cluster, cluster_id, member_id, operation) (etcd_endpoint:etcd_probe_success:steady)
          )
      - alert: EtcdProbeExporterIsolated
        expr: |-
          count by (job, instance, etcd_cluster) (
            group by (job, instance, etcd_cluster, etcd_endpoint) (instance:etcd_probe_endpoint_isolated:info or instance:etcd_probe_failure_isolated:info)
          )
        for: 5m
        keep_firing_for: 2m
        labels:
          severity: warning
        annotations:
          summary: etcd-probe-exporter fails to probe endpoints that work for other exporters.
          description: >-
            Exporter {{ $labels.instance }}: probes of {{ $value }} endpoint(s) of cluster {{ $labels.etcd_cluster }} have failed
            for 5 minutes, but the same members respond to another exporter. Do now: Read the failure reasons on this exporter's
            status page, then check its network path, credentials and CPU limit. Do not restart etcd because of this alert.
          runbook_url: >-
            {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q,node!=%[2]q} + 2 or
            etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q})" (or $labels.etcd_cluster ".+") (or $labels.node "") | query
            }}http://{{ .Labels.instance }}/runbooks/EtcdProbeExporterIsolated{{ with $labels.etcd_cluster }}?cluster={{ . | urlquery }}{{ end }}{{ else }}etcd-probe-exporter
            runbook EtcdProbeExporterIsolated{{ end }}
          dashboard_url: >-
            {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q,node!=%[2]q} + 2 or
            etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q})" (or $labels.etcd_cluster ".+") (or $labels.node "") | query
            }}http://{{ .Labels.instance }}/{{ else }}/d/etcd-probe-cluster?var-etcd_cluster={{ $labels.etcd_cluster | urlquery }}{{ end }}
      # If every voting member is apply_stalled, EtcdClusterWritesFailing fires once instead. A backend stall may be a defragmentation, so it gets
      # an extra 90s. A put that has been in flight for longer than an election counts even before it times out. Intermittent stalls count when
      # they continue and cover more than 40% of the range. A single stall does not, or this alert would outlast the EtcdDiskStalled that
      # inhibits it.
      # An in-flight put counts on an endpoint that is slow because of its latency alone, but not on one that is slow because probes timed out
      # or were skipped. The offset bridges the time from the first timeout of a stall until the exporter reports the stall.
      - alert: EtcdEndpointWriteStalled
        expr: |-
          max by (etcd_cluster, etcd_endpoint, etcd_member, node) (
            (
              (
                etcd_probe_endpoint_state{state=~"write_stalled|apply_stalled"} == 1
                  or avg_over_time(etcd_probe_endpoint_state{state=~"write_stalled|apply_stalled"}[5m]) > 0.4
                    and changes(etcd_probe_endpoint_state{state=~"write_stalled|apply_stalled"}[15m]) > 2
                    and max_over_time(etcd_probe_endpoint_state{state=~"write_stalled|apply_stalled"}[90s]) == 1
              )
                unless on (job, instance, etcd_cluster, etcd_endpoint) (
                  etcd_probe_endpoint_stall_info{where="backend"} == 1
                    unless on (job, instance, etcd_cluster, etcd_endpoint) last_over_time(etcd_probe_endpoint_stall_info{where!="backend"}[2m])
                )
                unless on (etcd_cluster) (
                  count by (etcd_cluster) (max by (etcd_cluster, etcd_endpoint, etcd_member, node) ((etcd_probe_endpoint_state{state="apply_stalled"} == 1) * on (job, instance, etcd_cluster, etcd_endpoint) group_left (etcd_member, node) etcd_endpoint:etcd_probe_member:info))
                    >= on (etcd_cluster) (max by (etcd_cluster) (etcd_probe_cluster_members{role="voter"}) > 1)
                    and on (etcd_cluster) max by (etcd_cluster) (etcd_probe_cluster_writable) == 0
                )
                or on (job, instance, etcd_cluster, etcd_endpoint) (
                  etcd_probe_endpoint_stall_info{where="backend"} == 1
                    and on (job, instance, etcd_cluster, etcd_endpoint) etcd_probe_endpoint_stall_info{where="backend"} offset 90s == 1
                )
                or on (job, instance, etcd_cluster, etcd_endpoint) (
                  etcd_probe_in_flight_seconds{operation="put"} > 3
                    and on (job, instance, etcd_cluster, etcd_endpoint) etcd_probe_success{operation="get_local"} == 1
                    and on (job, instance, etcd_cluster, etcd_endpoint) etcd_probe_in_flight_seconds{operation="get_local"} < 3
                    and on (etcd_cluster) max by (etcd_cluster) (etcd_probe_cluster_writable) == 1
                    and on (job, instance, etcd_cluster, etcd_endpoint) (
                      etcd_probe_endpoint_state{state="healthy"} == 1
                        or etcd_probe_endpoint_state{state="slow"} == 1
                          and on (job, instance, etcd_cluster, etcd_endpoint)
                            max by (job, instance, etcd_cluster, etcd_endpoint) (increase(etcd_probe_failures_total{operation!="watch",reason="timeout"}[1m] offset 15s)) == 0
                          and on (job, instance, etcd_cluster, etcd_endpoint) max by (job, instance, etcd_cluster, etcd_endpoint) (increase(etcd_probe_skipped_total{reason="in_flight"}[1m])) < 3
                    )
                )
            ) * on (job, instance, etcd_cluster, etcd_endpoint) group_left (etcd_member, node) etcd_endpoint:etcd_probe_member:info
              unless on (job, instance, etcd_cluster, etcd_endpoint) instance:etcd_probe_failure_isolated:info{operation="put"}
          )
        for: 1m
        keep_firing_for: 2m
        labels:
          severity: critical
        annotations:
          summary: Writes through an etcd endpoint are stalled.
          description: >-
            Endpoint {{ $labels.etcd_endpoint }} ({{ with $labels.etcd_member }}member {{ . }}, {{ end }}node {{ $labels.node }},
            cluster {{ $labels.etcd_cluster }}) {{ range printf "topk(1,
            etcd_probe_endpoint_state{state=~\"write_stalled|apply_stalled\"} == 1 and on (job, instance, etcd_cluster,
            etcd_endpoint) etcd_endpoint:etcd_probe_member:info{etcd_cluster=%q,etcd_endpoint=%q,node=%q})" $labels.etcd_cluster
            $labels.etcd_endpoint $labels.node | query }}is {{ .Labels.state }}. The member is reachable, but writes through it
            time out.{{ else }}has had stalled writes in the last few minutes.{{ end }} Do now: {{ range printf "topk(1,
            etcd_probe_endpoint_cause_info and on (job, instance, etcd_cluster, etcd_endpoint)
            etcd_endpoint:etcd_probe_member:info{etcd_cluster=%q,etcd_endpoint=%q,node=%q} unless on (job, instance, etcd_cluster)
            instance:etcd_probe_endpoint_isolated:info)" $labels.etcd_cluster $labels.etcd_endpoint $labels.node | query
            }}{{ .Labels.first_step }}{{ else }}Run etcd-probe-exporter check to find the cause.{{ end }}
          runbook_url: >-
            {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q,node!=%[2]q} + 2 or
            etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q})" (or $labels.etcd_cluster ".+") (or $labels.node "") | query
            }}http://{{ .Labels.instance }}/runbooks/EtcdEndpointWriteStalled{{ with $labels.etcd_cluster }}?cluster={{ . | urlquery }}{{ end }}{{ else }}etcd-probe-exporter
            runbook EtcdEndpointWriteStalled{{ end }}
          dashboard_url: >-
            {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q,node!=%[2]q} + 2 or
            etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q})" (or $labels.etcd_cluster ".+") (or $labels.node "") | query
            }}http://{{ .Labels.instance }}/{{ else }}/d/etcd-probe-cluster?var-etcd_cluster={{ $labels.etcd_cluster | urlquery }}{{ end }}
      # The reported stall location can change during a stall, so any recent "log" or "disk" location counts. With a 1m scrape interval, two
      # samples must report the stall.
      - alert: EtcdDiskStalled
        expr: |-
          max by (etcd_cluster, etcd_endpoint, etcd_member, node) (
            (
              last_over_time(etcd_probe_endpoint_stall_info{where=~"log|disk"}[2m]) == 1
                and on (job, instance, etcd_cluster, etcd_endpoint) etcd_probe_endpoint_state{state="write_stalled"} == 1
                unless on (job, instance, etcd_cluster, etcd_endpoint) etcd_probe_member_has_leader == 0
                unless on (job, instance, etcd_cluster, etcd_endpoint) (
                  min_over_time(etcd_probe_endpoint_state{state="write_stalled"}[2m]) == 0
                    and count_over_time(etcd_probe_endpoint_state{state="write_stalled"}[2m]) < 4
                )
                unless on (job, instance, etcd_cluster, etcd_endpoint) instance:etcd_probe_failure_isolated:info{operation="put"}
            ) * on (job, instance, etcd_cluster, etcd_endpoint) group_left (etcd_member, node) etcd_endpoint:etcd_probe_member:info
          )
            and on (etcd_cluster) max by (etcd_cluster) (etcd_probe_cluster_writable) == 1
        for: 20s
        keep_firing_for: 2m
        labels:
          severity: critical
        annotations:
          summary: etcd member disk is stalled.
          description: >-
            Endpoint {{ $labels.etcd_endpoint }} ({{ with $labels.etcd_member }}member {{ . }}, {{ end }}node {{ $labels.node }},
            cluster {{ $labels.etcd_cluster }}): a WAL write is blocked, and writes through this endpoint time out. The cluster is
            still writable. Do now: {{ range printf "topk(1, etcd_probe_endpoint_cause_info and on (job, instance, etcd_cluster,
            etcd_endpoint) etcd_endpoint:etcd_probe_member:info{etcd_cluster=%q,etcd_endpoint=%q,node=%q} unless on (job,
            instance, etcd_cluster) instance:etcd_probe_endpoint_isolated:info)" $labels.etcd_cluster $labels.etcd_endpoint
            $labels.node | query }}{{ .Labels.first_step }}{{ else }}Run etcd-probe-exporter check to find the cause.{{ end }}
          runbook_url: >-
            {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q,node!=%[2]q} + 2 or
            etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q})" (or $labels.etcd_cluster ".+") (or $labels.node "") | query
            }}http://{{ .Labels.instance }}/runbooks/EtcdDiskStalled{{ with $labels.etcd_cluster }}?cluster={{ . | urlquery }}{{ end }}{{ else }}etcd-probe-exporter
            runbook EtcdDiskStalled{{ end }}
          dashboard_url: >-
            {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q,node!=%[2]q} + 2 or
            etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q})" (or $labels.etcd_cluster ".+") (or $labels.node "") | query
            }}http://{{ .Labels.instance }}/{{ else }}/d/etcd-probe-disk?var-etcd_cluster={{ $labels.etcd_cluster | urlquery }}{{ end }}
      - alert: EtcdEndpointReadStalled
        expr: |-
          max by (etcd_cluster, etcd_endpoint, etcd_member, node) (
            (etcd_probe_endpoint_state{state="read_stalled"} == 1) * on (job, instance, etcd_cluster, etcd_endpoint) group_left (etcd_member, node) etcd_endpoint:etcd_probe_member:info
              unless on (job, instance, etcd_cluster, etcd_endpoint) instance:etcd_probe_failure_isolated:info{operation="get"}
          )
        for: 1m
        keep_firing_for: 2m
        labels:
          severity: critical
        annotations:
          summary: Linearizable reads through an etcd endpoint are stalled.
          description: >-
            Endpoint {{ $labels.etcd_endpoint }} ({{ with $labels.etcd_member }}member {{ . }}, {{ end }}node {{ $labels.node }},
            cluster {{ $labels.etcd_cluster }}): linearizable reads have timed out for 1 minute. Writes and serializable reads
            still succeed. Do now: {{ range printf "topk(1, etcd_probe_endpoint_cause_info and on (job, instance, etcd_cluster,
            etcd_endpoint) etcd_endpoint:etcd_probe_member:info{etcd_cluster=%q,etcd_endpoint=%q,node=%q} unless on (job,
            instance, etcd_cluster) instance:etcd_probe_endpoint_isolated:info)" $labels.etcd_cluster $labels.etcd_endpoint
            $labels.node | query }}{{ .Labels.first_step }}{{ else }}Run etcd-probe-exporter check to find the cause.{{ end }}
          runbook_url: >-
            {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q,node!=%[2]q} + 2 or
            etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q})" (or $labels.etcd_cluster ".+") (or $labels.node "") | query
            }}http://{{ .Labels.instance }}/runbooks/EtcdEndpointReadStalled{{ with $labels.etcd_cluster }}?cluster={{ . | urlquery }}{{ end }}{{ else }}etcd-probe-exporter
            runbook EtcdEndpointReadStalled{{ end }}
          dashboard_url: >-
            {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q,node!=%[2]q} + 2 or
            etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q})" (or $labels.etcd_cluster ".+") (or $labels.node "") | query
            }}http://{{ .Labels.instance }}/{{ else }}/d/etcd-probe-cluster?var-etcd_cluster={{ $labels.etcd_cluster | urlquery }}{{ end }}
      - alert: EtcdWatchStalled
        expr: |-
          max by (etcd_cluster, etcd_endpoint, etcd_member, node) (
            (etcd_probe_endpoint_state{state="watch_stalled"} == 1) * on (job, instance, etcd_cluster, etcd_endpoint) group_left (etcd_member, node) etcd_endpoint:etcd_probe_member:info
              unless on (job, instance, etcd_cluster, etcd_endpoint) instance:etcd_probe_failure_isolated:info{operation="watch"}
          )
        for: 2m
        keep_firing_for: 2m
        labels:
          severity: critical
        annotations:
          summary: Watches through an etcd endpoint are not delivering events.
          description: >-
            Endpoint {{ $labels.etcd_endpoint }} ({{ with $labels.etcd_member }}member {{ . }}, {{ end }}node {{ $labels.node }},
            cluster {{ $labels.etcd_cluster }}) has delivered no watch events for 2 minutes, although writes succeed. Clients that
            watch through it have stale data. Do now: {{ range printf "topk(1, etcd_probe_endpoint_cause_info and on (job,
            instance, etcd_cluster, etcd_endpoint) etcd_endpoint:etcd_probe_member:info{etcd_cluster=%q,etcd_endpoint=%q,node=%q}
            unless on (job, instance, etcd_cluster) instance:etcd_probe_endpoint_isolated:info)" $labels.etcd_cluster
            $labels.etcd_endpoint $labels.node | query }}{{ .Labels.first_step }}{{ else }}Run etcd-probe-exporter check to find
            the cause.{{ end }}
          runbook_url: >-
            {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q,node!=%[2]q} + 2 or
            etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q})" (or $labels.etcd_cluster ".+") (or $labels.node "") | query
            }}http://{{ .Labels.instance }}/runbooks/EtcdWatchStalled{{ with $labels.etcd_cluster }}?cluster={{ . | urlquery }}{{ end }}{{ else }}etcd-probe-exporter
            runbook EtcdWatchStalled{{ end }}
          dashboard_url: >-
            {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q,node!=%[2]q} + 2 or
            etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q})" (or $labels.etcd_cluster ".+") (or $labels.node "") | query
            }}http://{{ .Labels.instance }}/{{ else }}/d/etcd-probe-cluster?var-etcd_cluster={{ $labels.etcd_cluster | urlquery }}{{ end }}
      - alert: EtcdLeaseFailing
        expr: |-
          max by (etcd_cluster, etcd_endpoint, etcd_member, node) (
            (etcd_probe_endpoint_lease_info{trouble="not_renewed"} == 1) * on (job, instance, etcd_cluster, etcd_endpoint) group_left (etcd_member, node) etcd_endpoint:etcd_probe_member:info
              unless on (job, instance, etcd_cluster, etcd_endpoint) instance:etcd_probe_failure_isolated:info{operation="lease"}
          )
        for: 2m
        keep_firing_for: 2m
        labels:
          severity: critical
        annotations:
          summary: Lease renewals through an etcd endpoint are failing.
          description: >-
            Endpoint {{ $labels.etcd_endpoint }} ({{ with $labels.etcd_member }}member {{ . }}, {{ end }}node {{ $labels.node }},
            cluster {{ $labels.etcd_cluster }}): lease renewals have failed for 2 minutes, although writes succeed. Its clients
            lose their locks when their leases expire. Do now: {{ range printf "topk(1, etcd_probe_endpoint_cause_info and on
            (job, instance, etcd_cluster, etcd_endpoint)
            etcd_endpoint:etcd_probe_member:info{etcd_cluster=%q,etcd_endpoint=%q,node=%q} unless on (job, instance, etcd_cluster)
            instance:etcd_probe_endpoint_isolated:info)" $labels.etcd_cluster $labels.etcd_endpoint $labels.node | query
            }}{{ .Labels.first_step }}{{ else }}Run etcd-probe-exporter check to find the cause.{{ end }}
          runbook_url: >-
            {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q,node!=%[2]q} + 2 or
            etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q})" (or $labels.etcd_cluster ".+") (or $labels.node "") | query
            }}http://{{ .Labels.instance }}/runbooks/EtcdLeaseFailing{{ with $labels.etcd_cluster }}?cluster={{ . | urlquery }}{{ end }}{{ else }}etcd-probe-exporter
            runbook EtcdLeaseFailing{{ end }}
          dashboard_url: >-
            {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q,node!=%[2]q} + 2 or
            etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q})" (or $labels.etcd_cluster ".+") (or $labels.node "") | query
            }}http://{{ .Labels.instance }}/{{ else }}/d/etcd-probe-cluster?var-etcd_cluster={{ $labels.etcd_cluster | urlquery }}{{ end }}
      - alert: EtcdLeaseFailing
        expr: |-
          max by (etcd_cluster, etcd_endpoint, etcd_member, node) ((etcd_probe_endpoint_lease_info{trouble=~"ended_early|never_ends"} == 1) * on (job, instance, etcd_cluster, etcd_endpoint) group_left (etcd_member, node) etcd_endpoint:etcd_probe_member:info)
        for: 1m
        keep_firing_for: 2m
        labels:
          severity: warning
        annotations:
          summary: etcd lease expired early or failed to expire.
          description: >-
            Endpoint {{ $labels.etcd_endpoint }} ({{ with $labels.etcd_member }}member {{ . }}, {{ end }}node {{ $labels.node }},
            cluster {{ $labels.etcd_cluster }}): a probe lease expired before its TTL or failed to expire. Two clients may hold
            the same lock, or a lock may never be released. Do now: {{ range printf "topk(1, etcd_probe_endpoint_cause_info and on
            (job, instance, etcd_cluster, etcd_endpoint)
            etcd_endpoint:etcd_probe_member:info{etcd_cluster=%q,etcd_endpoint=%q,node=%q} unless on (job, instance, etcd_cluster)
            instance:etcd_probe_endpoint_isolated:info)" $labels.etcd_cluster $labels.etcd_endpoint $labels.node | query
            }}{{ .Labels.first_step }}{{ else }}Run etcd-probe-exporter check to find the cause.{{ end }}
          runbook_url: >-
            {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q,node!=%[2]q} + 2 or
            etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q})" (or $labels.etcd_cluster ".+") (or $labels.node "") | query
            }}http://{{ .Labels.instance }}/runbooks/EtcdLeaseFailing{{ with $labels.etcd_cluster }}?cluster={{ . | urlquery }}{{ end }}{{ else }}etcd-probe-exporter
            runbook EtcdLeaseFailing{{ end }}
          dashboard_url: >-
            {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q,node!=%[2]q} + 2 or
            etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q})" (or $labels.etcd_cluster ".+") (or $labels.node "") | query
            }}http://{{ .Labels.instance }}/{{ else }}/d/etcd-probe-cluster?var-etcd_cluster={{ $labels.etcd_cluster | urlquery }}{{ end }}
      - alert: EtcdLargePacketsLost
        expr: |-
          max by (etcd_cluster, etcd_endpoint, etcd_member, node) ((etcd_probe_endpoint_large_values_lost == 1) * on (job, instance, etcd_cluster, etcd_endpoint) group_left (etcd_member, node) etcd_endpoint:etcd_probe_member:info)
        for: 1m
        keep_firing_for: 2m
        labels:
          severity: warning
        annotations:
          summary: Large packets to or from an etcd endpoint are being dropped.
          description: >-
            Endpoint {{ $labels.etcd_endpoint }} ({{ with $labels.etcd_member }}member {{ . }}, {{ end }}node {{ $labels.node }},
            cluster {{ $labels.etcd_cluster }}): requests with a 4 KiB value fail while small ones succeed. The likely cause is an
            MTU mismatch on the network path. Do now: Restore connectivity to {{ $labels.node }} for large packets: lower the
            interface MTU on both sides to the path MTU, and allow ICMP, as the runbook describes.
          runbook_url: >-
            {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q,node!=%[2]q} + 2 or
            etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q})" (or $labels.etcd_cluster ".+") (or $labels.node "") | query
            }}http://{{ .Labels.instance }}/runbooks/EtcdLargePacketsLost{{ with $labels.etcd_cluster }}?cluster={{ . | urlquery }}{{ end }}{{ else }}etcd-probe-exporter
            runbook EtcdLargePacketsLost{{ end }}
          dashboard_url: >-
            {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q,node!=%[2]q} + 2 or
            etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q})" (or $labels.etcd_cluster ".+") (or $labels.node "") | query
            }}http://{{ .Labels.instance }}/{{ else }}/d/etcd-probe-cluster?var-etcd_cluster={{ $labels.etcd_cluster | urlquery }}{{ end }}
      - alert: EtcdEndpointDown
        expr: |-
          max by (etcd_cluster, etcd_endpoint, etcd_member, node) (instance:etcd_probe_endpoint_down:info unless instance:etcd_probe_endpoint_isolated:info)
        for: 5m
        keep_firing_for: 2m
        labels:
          severity: warning
        annotations:
          summary: etcd endpoint is unavailable.
          description: >-
            Endpoint {{ $labels.etcd_endpoint }} ({{ with $labels.etcd_member }}member {{ . }}, {{ end }}node {{ $labels.node }},
            cluster {{ $labels.etcd_cluster }}) has been unavailable or flapping for 5 minutes.{{ range printf "topk(1,
            etcd_probe_endpoint_state == 1 and on (job, instance, etcd_cluster, etcd_endpoint)
            etcd_endpoint:etcd_probe_member:info{etcd_cluster=%q,etcd_endpoint=%q,node=%q})" $labels.etcd_cluster
            $labels.etcd_endpoint $labels.node | query }} Its current state is {{ .Labels.state }}.{{ end }} Do now: {{ range
            printf "topk(1, etcd_probe_endpoint_cause_info and on (job, instance, etcd_cluster, etcd_endpoint)
            etcd_endpoint:etcd_probe_member:info{etcd_cluster=%q,etcd_endpoint=%q,node=%q} unless on (job, instance, etcd_cluster)
            instance:etcd_probe_endpoint_isolated:info)" $labels.etcd_cluster $labels.etcd_endpoint $labels.node | query
            }}{{ .Labels.first_step }}{{ else }}Run etcd-probe-exporter check to find the cause.{{ end }}
          runbook_url: >-
            {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q,node!=%[2]q} + 2 or
            etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q})" (or $labels.etcd_cluster ".+") (or $labels.node "") | query
            }}http://{{ .Labels.instance }}/runbooks/EtcdEndpointDown{{ with $labels.etcd_cluster }}?cluster={{ . | urlquery }}{{ end }}{{ else }}etcd-probe-exporter
            runbook EtcdEndpointDown{{ end }}
          dashboard_url: >-
            {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q,node!=%[2]q} + 2 or
            etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q})" (or $labels.etcd_cluster ".+") (or $labels.node "") | query
            }}http://{{ .Labels.instance }}/{{ else }}/d/etcd-probe-cluster?var-etcd_cluster={{ $labels.etcd_cluster | urlquery }}{{ end }}
      # The offset keeps a short history, as after an installation, from standing in for the whole range.
      - alert: EtcdProbeSlowWrites
        expr: |-
          min_over_time(etcd_endpoint:etcd_probe_put_slow:ratio5m[9m]) > 0.05
            and etcd_endpoint:etcd_probe_put_slow:ratio5m offset 9m
            or max by (etcd_cluster, etcd_endpoint, etcd_member, node) ((etcd_probe_endpoint_state{state="slow"} == 1) * on (job, instance, etcd_cluster, etcd_endpoint) group_left (etcd_member, node) etcd_endpoint:etcd_probe_member:info)
        for: 1m
        keep_firing_for: 2m
        labels:
          severity: warning
        annotations:
          summary: Writes through an etcd endpoint are slow.
          description: >-
            Endpoint {{ $labels.etcd_endpoint }} ({{ with $labels.etcd_member }}member {{ . }}, {{ end }}node {{ $labels.node }},
            cluster {{ $labels.etcd_cluster }}): {{ if lt $value 1.0 }}at least {{ $value | humanizePercentage }} of recent writes
            took longer than 100ms, excluding network RTT{{ else }}recent probes were slow, timed out or were skipped{{ end }}. Do
            now: {{ range printf "topk(1, etcd_probe_endpoint_cause_info and on (job, instance, etcd_cluster, etcd_endpoint)
            etcd_endpoint:etcd_probe_member:info{etcd_cluster=%q,etcd_endpoint=%q,node=%q} unless on (job, instance, etcd_cluster)
            instance:etcd_probe_endpoint_isolated:info)" $labels.etcd_cluster $labels.etcd_endpoint $labels.node | query
            }}{{ .Labels.first_step }}{{ else }}Run etcd-probe-exporter check to find the cause.{{ end }}
          runbook_url: >-
            {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q,node!=%[2]q} + 2 or
            etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q})" (or $labels.etcd_cluster ".+") (or $labels.node "") | query
            }}http://{{ .Labels.instance }}/runbooks/EtcdProbeSlowWrites{{ with $labels.etcd_cluster }}?cluster={{ . | urlquery }}{{ end }}{{ else }}etcd-probe-exporter
            runbook EtcdProbeSlowWrites{{ end }}
          dashboard_url: >-
            {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q,node!=%[2]q} + 2 or
            etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q})" (or $labels.etcd_cluster ".+") (or $labels.node "") | query
            }}http://{{ .Labels.instance }}/{{ else }}/d/etcd-probe-disk?var-etcd_cluster={{ $labels.etcd_cluster | urlquery }}{{ end }}
      - alert: EtcdStaleLeader
        expr: |-
          max by (etcd_cluster, etcd_endpoint, etcd_member, node) (
            (
              etcd_probe_member_is_leader == 1
                unless on (etcd_cluster, etcd_endpoint) label_replace(etcd_probe_cluster_leader_info, "etcd_endpoint", "$1", "leader_endpoint", "(.+)")
            ) * on (job, instance, etcd_cluster, etcd_endpoint) group_left (etcd_member, node) etcd_endpoint:etcd_probe_member:info
          )
            and on (etcd_cluster) max by (etcd_cluster) (etcd_probe_cluster_split_brain{state="stale_leader"}) == 1
            or on (etcd_cluster) max by (etcd_cluster) (etcd_probe_cluster_split_brain{state="stale_leader"}) == 1
        for: 30s
        keep_firing_for: 2m
        labels:
          severity: warning
        annotations:
          summary: etcd member is a stale leader.
          description: >-
            {{ if $labels.etcd_endpoint }}Endpoint {{ $labels.etcd_endpoint }} ({{ with $labels.etcd_member }}member {{ . }},
            {{ end }}node {{ $labels.node }}, cluster {{ $labels.etcd_cluster }}){{ else }}A member of cluster
            {{ $labels.etcd_cluster }}{{ end }} still claims to be the leader after losing leadership. It cannot commit, so this
            is not a split brain. Do now: {{ range printf "topk(1, etcd_probe_cluster_cause_info{etcd_cluster=%q} unless on (job,
            instance, etcd_cluster) instance:etcd_probe_endpoint_isolated:info)" $labels.etcd_cluster | query
            }}{{ .Labels.first_step }}{{ else }}Run etcd-probe-exporter check to find the cause.{{ end }}
          runbook_url: >-
            {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q,node!=%[2]q} + 2 or
            etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q})" (or $labels.etcd_cluster ".+") (or $labels.node "") | query
            }}http://{{ .Labels.instance }}/runbooks/EtcdStaleLeader{{ with $labels.etcd_cluster }}?cluster={{ . | urlquery }}{{ end }}{{ else }}etcd-probe-exporter
            runbook EtcdStaleLeader{{ end }}
          dashboard_url: >-
            {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q,node!=%[2]q} + 2 or
            etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q})" (or $labels.etcd_cluster ".+") (or $labels.node "") | query
            }}http://{{ .Labels.instance }}/{{ else }}/d/etcd-probe-cluster?var-etcd_cluster={{ $labels.etcd_cluster | urlquery }}{{ end }}
      - alert: EtcdAlarmNoSpace
        expr: |-
          max by (etcd_cluster, alarm_member_id) (etcd_probe_member_alarm{alarm="NOSPACE"} == 1)
            * on (etcd_cluster, alarm_member_id) group_left (etcd_endpoint, etcd_member, node) etcd_member:etcd_probe_member:info
            or on (etcd_cluster, alarm_member_id) max by (etcd_cluster, alarm_member_id) (etcd_probe_member_alarm{alarm="NOSPACE"} == 1)
            or on (etcd_cluster) max by (etcd_cluster) (etcd_probe_endpoint_state{state="no_space"} == 1)
        keep_firing_for: 2m
        labels:
          severity: critical
        annotations:
          summary: etcd cluster has a NOSPACE alarm.
          description: >-
            Cluster {{ $labels.etcd_cluster }} has a NOSPACE alarm{{ if $labels.etcd_member }} on member {{ $labels.etcd_member }}
            (endpoint {{ $labels.etcd_endpoint }}, node {{ $labels.node }}){{ else if $labels.alarm_member_id }} on member
            {{ $labels.alarm_member_id }}{{ end }} and rejects all writes. Do now: Find what fills the database. Raise the quota
            as the runbook describes, or delete data (on Kubernetes, with kubectl), compact and defragment. Then disarm the alarm.
          runbook_url: >-
            {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q,node!=%[2]q} + 2 or
            etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q})" (or $labels.etcd_cluster ".+") (or $labels.node "") | query
            }}http://{{ .Labels.instance }}/runbooks/EtcdAlarmNoSpace{{ with $labels.etcd_cluster }}?cluster={{ . | urlquery }}{{ end }}{{ else }}etcd-probe-exporter
            runbook EtcdAlarmNoSpace{{ end }}
          dashboard_url: >-
            {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q,node!=%[2]q} + 2 or
            etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q})" (or $labels.etcd_cluster ".+") (or $labels.node "") | query
            }}http://{{ .Labels.instance }}/{{ else }}/d/etcd-probe-cluster?var-etcd_cluster={{ $labels.etcd_cluster | urlquery }}{{ end }}
      - alert: EtcdAlarmCorrupt
        expr: |-
          max by (etcd_cluster, alarm_member_id) (etcd_probe_member_alarm{alarm="CORRUPT"} == 1)
            * on (etcd_cluster, alarm_member_id) group_left (etcd_endpoint, etcd_member, node) etcd_member:etcd_probe_member:info
            or on (etcd_cluster, alarm_member_id) max by (etcd_cluster, alarm_member_id) (etcd_probe_member_alarm{alarm="CORRUPT"} == 1)
            or on (etcd_cluster) max by (etcd_cluster) (etcd_probe_endpoint_state{state="corrupt"} == 1)
        keep_firing_for: 2m
        labels:
          severity: critical
        annotations:
          summary: etcd cluster has a CORRUPT alarm.
          description: >-
            Cluster {{ $labels.etcd_cluster }} has a CORRUPT alarm{{ if $labels.etcd_member }} on member {{ $labels.etcd_member }}
            (endpoint {{ $labels.etcd_endpoint }}, node {{ $labels.node }}){{ else if $labels.alarm_member_id }} on member
            {{ $labels.alarm_member_id }}{{ end }} and rejects all writes. Do now: Do not restart or defragment any member. Back
            up every member's data directory, then run etcdctl endpoint hashkv to find the member whose data differs.
          runbook_url: >-
            {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q,node!=%[2]q} + 2 or
            etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q})" (or $labels.etcd_cluster ".+") (or $labels.node "") | query
            }}http://{{ .Labels.instance }}/runbooks/EtcdAlarmCorrupt{{ with $labels.etcd_cluster }}?cluster={{ . | urlquery }}{{ end }}{{ else }}etcd-probe-exporter
            runbook EtcdAlarmCorrupt{{ end }}
          dashboard_url: >-
            {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q,node!=%[2]q} + 2 or
            etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q})" (or $labels.etcd_cluster ".+") (or $labels.node "") | query
            }}http://{{ .Labels.instance }}/{{ else }}/d/etcd-probe-cluster?var-etcd_cluster={{ $labels.etcd_cluster | urlquery }}{{ end }}
  - name: etcd-probe-error-budget
    rules:
      # Each exporter's cluster writes, by window and result. The results overlap: fast writes also count as succeeded and attempted.
      # The sum includes the pods that had the same address before, and the copies from two Prometheus replicas count once.
      - record: instance:etcd_probe_cluster_puts:increase
        expr: |-
          sum by (job, instance, etcd_cluster, window, result) (
            max without (prometheus_replica, replica) (
              label_replace(
                label_replace(increase(etcd_probe_cluster_attempts_total{operation="put"}[5m]), "window", "5m", "", "")
                  or label_replace(increase(etcd_probe_cluster_attempts_total{operation="put"}[30m]), "window", "30m", "", "")
                  or label_replace(increase(etcd_probe_cluster_attempts_total{operation="put"}[1h]), "window", "1h", "", "")
                  or label_replace(increase(etcd_probe_cluster_attempts_total{operation="put"}[6h]), "window", "6h", "", ""),
                "result", "attempted", "", ""
              ) or label_replace(
                label_replace(increase(etcd_probe_cluster_failures_total{operation="put"}[5m]), "window", "5m", "", "")
                  or label_replace(increase(etcd_probe_cluster_failures_total{operation="put"}[30m]), "window", "30m", "", "")
                  or label_replace(increase(etcd_probe_cluster_failures_total{operation="put"}[1h]), "window", "1h", "", "")
                  or label_replace(increase(etcd_probe_cluster_failures_total{operation="put"}[6h]), "window", "6h", "", ""),
                "result", "failed", "", ""
              ) or label_replace(
                label_replace(increase(etcd_probe_cluster_put_excess_seconds_count[5m]), "window", "5m", "", "")
                  or label_replace(increase(etcd_probe_cluster_put_excess_seconds_count[30m]), "window", "30m", "", "")
                  or label_replace(increase(etcd_probe_cluster_put_excess_seconds_count[1h]), "window", "1h", "", "")
                  or label_replace(increase(etcd_probe_cluster_put_excess_seconds_count[6h]), "window", "6h", "", ""),
                "result", "succeeded", "", ""
              ) or label_replace(
                label_replace(increase(etcd_probe_cluster_put_excess_seconds_bucket{le="0.5"}[5m]), "window", "5m", "", "")
                  or label_replace(increase(etcd_probe_cluster_put_excess_seconds_bucket{le="0.5"}[30m]), "window", "30m", "", "")
                  or label_replace(increase(etcd_probe_cluster_put_excess_seconds_bucket{le="0.5"}[1h]), "window", "1h", "", "")
                  or label_replace(increase(etcd_probe_cluster_put_excess_seconds_bucket{le="0.5"}[6h]), "window", "6h", "", ""),
                "result", "fast", "", ""
              )
            )
          ) or sum by (job, instance, etcd_cluster, window, result) (
            max without (prometheus_replica, replica) (
              label_replace(
                label_replace(increase(etcd_probe_cluster_duration_seconds_count{operation="put"}[5m]), "window", "5m", "", "")
                  or label_replace(increase(etcd_probe_cluster_duration_seconds_count{operation="put"}[30m]), "window", "30m", "", "")
                  or label_replace(increase(etcd_probe_cluster_duration_seconds_count{operation="put"}[1h]), "window", "1h", "", "")
                  or label_replace(increase(etcd_probe_cluster_duration_seconds_count{operation="put"}[6h]), "window", "6h", "", ""),
                "result", "succeeded", "", ""
              ) or label_replace(
                label_replace(increase(etcd_probe_cluster_duration_seconds_bucket{operation="put",le="0.5"}[5m]), "window", "5m", "", "")
                  or label_replace(increase(etcd_probe_cluster_duration_seconds_bucket{operation="put",le="0.5"}[30m]), "window", "30m", "", "")
                  or label_replace(increase(etcd_probe_cluster_duration_seconds_bucket{operation="put",le="0.5"}[1h]), "window", "1h", "", "")
                  or label_replace(increase(etcd_probe_cluster_duration_seconds_bucket{operation="put",le="0.5"}[6h]), "window", "6h", "", ""),
                "result", "fast", "", ""
              )
            )
          )
      # Exporters whose fraction of failed or slow writes is over four times that of another exporter of the same cluster, so that the cluster
      # is not the cause. The other exporter must be running and have about as many writes in the window as any.
      - record: instance:etcd_probe_cluster_puts_isolated:info
        expr: |-
          group by (job, instance, etcd_cluster, window) (
            (1 - instance:etcd_probe_cluster_puts:increase{result="fast"} / ignoring (result) instance:etcd_probe_cluster_puts:increase{result="attempted"}) * on (job, instance, etcd_cluster) group_left (cluster_id) instance:etcd_probe_cluster_id:info
              > on (etcd_cluster, cluster_id, window) group_left () 0.001 + 4 * min by (etcd_cluster, cluster_id, window) (
                (1 - instance:etcd_probe_cluster_puts:increase{result="fast"} / ignoring (result) instance:etcd_probe_cluster_puts:increase{result="attempted"}) * on (job, instance, etcd_cluster) group_left (cluster_id) instance:etcd_probe_cluster_id:info
                  and on (job, instance, etcd_cluster) etcd_probe_cluster_success{operation="put"}
                  and on (job, instance, etcd_cluster, window) instance:etcd_probe_cluster_puts:increase{result="attempted"} * on (job, instance, etcd_cluster) group_left (cluster_id) instance:etcd_probe_cluster_id:info
                    > on (etcd_cluster, cluster_id, window) group_left ()
                      max by (etcd_cluster, cluster_id, window) (instance:etcd_probe_cluster_puts:increase{result="attempted"} * on (job, instance, etcd_cluster) group_left (cluster_id) instance:etcd_probe_cluster_id:info) / 1.5
              )
          )
      # The writes of the remaining exporters. A running exporter inherits those of the same cluster's exporters that are gone, so that a
      # restart does not shorten the window.
      - record: instance:etcd_probe_cluster_puts:counted
        expr: |-
          (
            (instance:etcd_probe_cluster_puts:increase and on (job, instance, etcd_cluster) etcd_probe_cluster_attempts_total) * on (job, instance, etcd_cluster) group_left (cluster_id) instance:etcd_probe_cluster_id:info
              + on (etcd_cluster, cluster_id, window, result) group_left () sum by (etcd_cluster, cluster_id, window, result) (
                instance:etcd_probe_cluster_puts:increase * on (job, instance, etcd_cluster) group_left (cluster_id) instance:etcd_probe_cluster_id:info
                  unless on (job, instance, etcd_cluster) etcd_probe_cluster_attempts_total
                  unless on (job, instance, etcd_cluster, window) instance:etcd_probe_cluster_puts_isolated:info
              )
              or on (job, instance, etcd_cluster, window, result) instance:etcd_probe_cluster_puts:increase
          )
            unless on (job, instance, etcd_cluster, window) instance:etcd_probe_cluster_puts_isolated:info
      # Each value is the highest of any exporter.
      - record: etcd_cluster:etcd_probe_cluster_put_failures:ratio5m
        expr: |-
          max by (etcd_cluster) (
            instance:etcd_probe_cluster_puts:counted{window="5m",result="failed"}
              / ignoring (result) (instance:etcd_probe_cluster_puts:counted{window="5m",result="attempted"} > 0)
          )
      - record: etcd_cluster:etcd_probe_cluster_put_failures:ratio30m
        expr: |-
          max by (etcd_cluster) (
            instance:etcd_probe_cluster_puts:counted{window="30m",result="failed"}
              / ignoring (result) (instance:etcd_probe_cluster_puts:counted{window="30m",result="attempted"} > 0)
          )
      - record: etcd_cluster:etcd_probe_cluster_put_failures:ratio1h
        expr: |-
          max by (etcd_cluster) (
            instance:etcd_probe_cluster_puts:counted{window="1h",result="failed"}
              / ignoring (result) (instance:etcd_probe_cluster_puts:counted{window="1h",result="attempted"} > 0)
          )
      - record: etcd_cluster:etcd_probe_cluster_put_failures:ratio6h
        expr: |-
          max by (etcd_cluster) (
            instance:etcd_probe_cluster_puts:counted{window="6h",result="failed"}
              / ignoring (result) (instance:etcd_probe_cluster_puts:counted{window="6h",result="attempted"} > 0)
          )
      - record: etcd_cluster:etcd_probe_cluster_put_failures:increase5m
        expr: |-
          max by (etcd_cluster) (
            instance:etcd_probe_cluster_puts:counted{window="5m",result="failed"}
          )
      - record: etcd_cluster:etcd_probe_cluster_put_failures:increase30m
        expr: |-
          max by (etcd_cluster) (
            instance:etcd_probe_cluster_puts:counted{window="30m",result="failed"}
          )
      - record: etcd_cluster:etcd_probe_cluster_put_slow:ratio5m
        expr: |-
          max by (etcd_cluster) (
            1 - instance:etcd_probe_cluster_puts:counted{window="5m",result="fast"}
              / ignoring (result) (instance:etcd_probe_cluster_puts:counted{window="5m",result="succeeded"} > 0)
          )
      - record: etcd_cluster:etcd_probe_cluster_put_slow:ratio30m
        expr: |-
          max by (etcd_cluster) (
            1 - instance:etcd_probe_cluster_puts:counted{window="30m",result="fast"}
              / ignoring (result) (instance:etcd_probe_cluster_puts:counted{window="30m",result="succeeded"} > 0)
          )
      - record: etcd_cluster:etcd_probe_cluster_put_slow:ratio1h
        expr: |-
          max by (etcd_cluster) (
            1 - instance:etcd_probe_cluster_puts:counted{window="1h",result="fast"}
              / ignoring (result) (instance:etcd_probe_cluster_puts:counted{window="1h",result="succeeded"} > 0)
          )
      - record: etcd_cluster:etcd_probe_cluster_put_slow:ratio6h
        expr: |-
          max by (etcd_cluster) (
            1 - instance:etcd_probe_cluster_puts:counted{window="6h",result="fast"}
              / ignoring (result) (instance:etcd_probe_cluster_puts:counted{window="6h",result="succeeded"} > 0)
          )
      - record: etcd_cluster:etcd_probe_cluster_put_slow:increase5m
        expr: |-
          max by (etcd_cluster) (
            instance:etcd_probe_cluster_puts:counted{window="5m",result="succeeded"}
              - ignoring (result) instance:etcd_probe_cluster_puts:counted{window="5m",result="fast"}
          )
      - record: etcd_cluster:etcd_probe_cluster_put_slow:increase30m
        expr: |-
          max by (etcd_cluster) (
            instance:etcd_probe_cluster_puts:counted{window="30m",result="succeeded"}
              - ignoring (result) instance:etcd_probe_cluster_puts:counted{window="30m",result="fast"}
          )
      # Each "unless" clause drops a single burst that has ended: no bad write in a range shorter than the "for" duration, and no burn in the
      # previous short window.
      - alert: EtcdWriteErrorBudgetBurn
        expr: |-
          etcd_cluster:etcd_probe_cluster_put_failures:ratio1h > 14.4 * 0.001
            and on (etcd_cluster) etcd_cluster:etcd_probe_cluster_put_failures:ratio5m > 14.4 * 0.001
            and on (etcd_cluster) etcd_cluster:etcd_probe_cluster_put_failures:increase5m >= 3
            unless on (etcd_cluster) (
              sum by (etcd_cluster) (increase(etcd_probe_cluster_failures_total{operation="put"}[90s])) == 0
                unless on (etcd_cluster) etcd_cluster:etcd_probe_cluster_put_failures:increase5m offset 5m >= 3
            )
        for: 2m
        keep_firing_for: 2m
        labels:
          severity: critical
        annotations:
          summary: etcd cluster is burning its write error budget very fast.
          description: >-
            Cluster {{ $labels.etcd_cluster }}: {{ $value | humanizePercentage }} of writes failed on all endpoints in the last
            hour (budget 0.1%). Do now: Run etcd-probe-exporter report --since 6h, and repair the member that appears in the most
            incidents.
          runbook_url: >-
            {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q,node!=%[2]q} + 2 or
            etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q})" (or $labels.etcd_cluster ".+") (or $labels.node "") | query
            }}http://{{ .Labels.instance }}/runbooks/EtcdWriteErrorBudgetBurn{{ with $labels.etcd_cluster }}?cluster={{ . | urlquery }}{{ end }}{{ else }}etcd-probe-exporter
            runbook EtcdWriteErrorBudgetBurn{{ end }}
          dashboard_url: >-
            {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q,node!=%[2]q} + 2 or
            etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q})" (or $labels.etcd_cluster ".+") (or $labels.node "") | query
            }}http://{{ .Labels.instance }}/{{ else }}/d/etcd-probe-cluster?var-etcd_cluster={{ $labels.etcd_cluster | urlquery }}{{ end }}
      - alert: EtcdWriteErrorBudgetBurn
        expr: |-
          etcd_cluster:etcd_probe_cluster_put_failures:ratio6h > 6 * 0.001
            and on (etcd_cluster) etcd_cluster:etcd_probe_cluster_put_failures:ratio30m > 6 * 0.001
            and on (etcd_cluster) etcd_cluster:etcd_probe_cluster_put_failures:increase30m >= 5
            unless on (etcd_cluster) (
              sum by (etcd_cluster) (increase(etcd_probe_cluster_failures_total{operation="put"}[10m])) == 0
                unless on (etcd_cluster) etcd_cluster:etcd_probe_cluster_put_failures:increase30m offset 30m >= 5
            )
        for: 15m
        keep_firing_for: 2m
        labels:
          severity: warning
        annotations:
          summary: etcd cluster is burning its write error budget too fast.
          description: >-
            Cluster {{ $labels.etcd_cluster }}: {{ $value | humanizePercentage }} of writes failed on all endpoints in the last 6
            hours (budget 0.1%). Do now: Run etcd-probe-exporter report --since 6h, and repair the member that appears in the most
            incidents.
          runbook_url: >-
            {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q,node!=%[2]q} + 2 or
            etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q})" (or $labels.etcd_cluster ".+") (or $labels.node "") | query
            }}http://{{ .Labels.instance }}/runbooks/EtcdWriteErrorBudgetBurn{{ with $labels.etcd_cluster }}?cluster={{ . | urlquery }}{{ end }}{{ else }}etcd-probe-exporter
            runbook EtcdWriteErrorBudgetBurn{{ end }}
          dashboard_url: >-
            {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q,node!=%[2]q} + 2 or
            etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q})" (or $labels.etcd_cluster ".+") (or $labels.node "") | query
            }}http://{{ .Labels.instance }}/{{ else }}/d/etcd-probe-cluster?var-etcd_cluster={{ $labels.etcd_cluster | urlquery }}{{ end }}
      - alert: EtcdWriteLatencyBudgetBurn
        expr: |-
          etcd_cluster:etcd_probe_cluster_put_slow:ratio1h > 14.4 * 0.001
            and on (etcd_cluster) etcd_cluster:etcd_probe_cluster_put_slow:ratio5m > 14.4 * 0.001
            and on (etcd_cluster) etcd_cluster:etcd_probe_cluster_put_slow:increase5m >= 3
            unless on (etcd_cluster) (
              max by (etcd_cluster) (
                increase(etcd_probe_cluster_put_excess_seconds_count[90s])
                  - ignoring (le) increase(etcd_probe_cluster_put_excess_seconds_bucket{le="0.5"}[90s])
              ) < 0.5
                unless on (etcd_cluster) etcd_cluster:etcd_probe_cluster_put_slow:increase5m offset 5m >= 3
            )
        for: 2m
        keep_firing_for: 2m
        labels:
          severity: critical
        annotations:
          summary: etcd cluster is burning its write latency budget very fast.
          description: >-
            Cluster {{ $labels.etcd_cluster }}: {{ $value | humanizePercentage }} of successful writes in the last hour took
            longer than 500ms, excluding network RTT (budget 0.1%). Do now: Cause not determined. Starting with the leader,
            compare the members' CPU load and throttling, WAL fsync latency and peer RTT.
          runbook_url: >-
            {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q,node!=%[2]q} + 2 or
            etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q})" (or $labels.etcd_cluster ".+") (or $labels.node "") | query
            }}http://{{ .Labels.instance }}/runbooks/EtcdWriteLatencyBudgetBurn{{ with $labels.etcd_cluster }}?cluster={{ . | urlquery }}{{ end }}{{ else }}etcd-probe-exporter
            runbook EtcdWriteLatencyBudgetBurn{{ end }}
          dashboard_url: >-
            {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q,node!=%[2]q} + 2 or
            etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q})" (or $labels.etcd_cluster ".+") (or $labels.node "") | query
            }}http://{{ .Labels.instance }}/{{ else }}/d/etcd-probe-disk?var-etcd_cluster={{ $labels.etcd_cluster | urlquery }}{{ end }}
      - alert: EtcdWriteLatencyBudgetBurn
        expr: |-
          etcd_cluster:etcd_probe_cluster_put_slow:ratio6h > 6 * 0.001
            and on (etcd_cluster) etcd_cluster:etcd_probe_cluster_put_slow:ratio30m > 6 * 0.001
            and on (etcd_cluster) etcd_cluster:etcd_probe_cluster_put_slow:increase30m >= 4
            unless on (etcd_cluster) (
              max by (etcd_cluster) (
                increase(etcd_probe_cluster_put_excess_seconds_count[10m])
                  - ignoring (le) increase(etcd_probe_cluster_put_excess_seconds_bucket{le="0.5"}[10m])
              ) < 0.5
                unless on (etcd_cluster) etcd_cluster:etcd_probe_cluster_put_slow:increase30m offset 30m >= 4
            )
        for: 15m
        keep_firing_for: 2m
        labels:
          severity: warning
        annotations:
          summary: etcd cluster is burning its write latency budget too fast.
          description: >-
            Cluster {{ $labels.etcd_cluster }}: {{ $value | humanizePercentage }} of successful writes in the last 6 hours took
            longer than 500ms, excluding network RTT (budget 0.1%). Do now: Cause not determined. Starting with the leader,
            compare the members' CPU load and throttling, WAL fsync latency and peer RTT.
          runbook_url: >-
            {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q,node!=%[2]q} + 2 or
            etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q})" (or $labels.etcd_cluster ".+") (or $labels.node "") | query
            }}http://{{ .Labels.instance }}/runbooks/EtcdWriteLatencyBudgetBurn{{ with $labels.etcd_cluster }}?cluster={{ . | urlquery }}{{ end }}{{ else }}etcd-probe-exporter
            runbook EtcdWriteLatencyBudgetBurn{{ end }}
          dashboard_url: >-
            {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q,node!=%[2]q} + 2 or
            etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q})" (or $labels.etcd_cluster ".+") (or $labels.node "") | query
            }}http://{{ .Labels.instance }}/{{ else }}/d/etcd-probe-disk?var-etcd_cluster={{ $labels.etcd_cluster | urlquery }}{{ end }}
  - name: etcd-probe-upkeep
    rules:
      # A copy of etcd_endpoint:etcd_probe_member:info, so that this group does not depend on the order in which groups are evaluated.
      - record: etcd_endpoint:etcd_probe_member:upkeep_info
        expr: |-
          topk by (job, instance, etcd_cluster, etcd_endpoint) (1, max by (job, instance, etcd_cluster, etcd_endpoint, etcd_member, node) (
            label_replace(
              label_replace(
                label_replace(
                  label_replace(
                    label_join(
                      etcd_probe_endpoint_configured
                        * on (job, instance, etcd_cluster, etcd_endpoint) group_left (member_name)
                          topk by (job, instance, etcd_cluster, etcd_endpoint) (1, etcd_probe_endpoint_member_info)
                        or on (job, instance, etcd_cluster, etcd_endpoint) etcd_probe_endpoint_configured,
                      "seen_from", ";", "node", "instance", "etcd_endpoint"
                    ),
                    "etcd_member", "$1", "member_name", "(.+)"
                  ),
                  "host", "$1", "etcd_endpoint", "\\[?(.+?)\\]?(?::[0-9]+)?"
                ) * on (etcd_cluster, host) group_left (node) topk by (etcd_cluster, host) (1, group by (etcd_cluster, host, node) (
                  label_replace(etcd_probe_cluster_incident_open{node!=""}, "host", "$1", "instance", "\\[?(.+?)\\]?(?::[0-9]+)?")
                    or on (etcd_cluster, host)
                      label_replace(last_over_time(etcd_probe_cluster_incident_open{node!=""}[6h]), "host", "$1", "instance", "\\[?(.+?)\\]?(?::[0-9]+)?")
                    or on (etcd_cluster, host) label_replace(
                      label_replace(etcd_probe_endpoint_configured, "host", "$1", "etcd_endpoint", "\\[?(.+?)\\]?(?::[0-9]+)?"), "node", "$1", "host", "(.+)"
                    )
                )),
                "node", "$1", "seen_from", ";\\[?([^;]+?)\\]?(?::[0-9]+)?;(?:127\\.[0-9.]+|localhost|\\[::1\\]|unixs?:.*)(?::[0-9]+)?"
              ),
              "node", "$1", "seen_from", "([^;]+);[^;]*;(?:127\\.[0-9.]+|localhost|\\[::1\\]|unixs?:.*)(?::[0-9]+)?"
            )
          ))
      - record: etcd_cluster:etcd_probe_member_db_size_in_use:growth_per_day
        expr: |-
          deriv(max by (etcd_cluster) (etcd_probe_member_db_size_in_use_bytes)[7d:1h]) * 86400
            and on (etcd_cluster) count_over_time(max by (etcd_cluster) (etcd_probe_member_db_size_in_use_bytes)[7d:1h]) > 120
      - alert: EtcdDatabaseFillingUp
        expr: |-
          max by (etcd_cluster, etcd_endpoint, etcd_member, node) ((etcd_probe_member_db_size_bytes / (etcd_probe_member_db_quota_bytes > 0)) * on (job, instance, etcd_cluster, etcd_endpoint) group_left (etcd_member, node) etcd_endpoint:etcd_probe_member:upkeep_info) > 0.95
        for: 1m
        keep_firing_for: 2m
        labels:
          severity: critical
        annotations:
          summary: etcd database is about to reach its quota.
          description: >-
            Endpoint {{ $labels.etcd_endpoint }} ({{ with $labels.etcd_member }}member {{ . }}, {{ end }}node {{ $labels.node }},
            cluster {{ $labels.etcd_cluster }}): the database is at {{ $value | humanizePercentage }} of its quota, and etcd
            rejects all writes at 100%. Do now: Find what fills the database, and stop its growth. Defragmentation helps only if
            the size in use is well below the quota.
          runbook_url: >-
            {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q,node!=%[2]q} + 2 or
            etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q})" (or $labels.etcd_cluster ".+") (or $labels.node "") | query
            }}http://{{ .Labels.instance }}/runbooks/EtcdDatabaseFillingUp{{ with $labels.etcd_cluster }}?cluster={{ . | urlquery }}{{ end }}{{ else }}etcd-probe-exporter
            runbook EtcdDatabaseFillingUp{{ end }}
          dashboard_url: >-
            {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q,node!=%[2]q} + 2 or
            etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q})" (or $labels.etcd_cluster ".+") (or $labels.node "") | query
            }}http://{{ .Labels.instance }}/{{ else }}/d/etcd-probe-disk?var-etcd_cluster={{ $labels.etcd_cluster | urlquery }}{{ end }}
      # The 15m window suppresses the alert once the growth has stopped.
      - alert: EtcdDatabaseFillingUp
        expr: |-
          max by (etcd_cluster, etcd_endpoint, etcd_member, node) (
            (
              ((etcd_probe_member_db_quota_bytes > 0) - etcd_probe_member_db_size_bytes) / (deriv(etcd_probe_member_db_size_bytes[1h]) > 0) < 14400
                and on (job, instance, etcd_cluster, etcd_endpoint)
                  ((etcd_probe_member_db_quota_bytes > 0) - etcd_probe_member_db_size_bytes) / (deriv(etcd_probe_member_db_size_bytes[15m]) > 0) < 14400
            ) * on (job, instance, etcd_cluster, etcd_endpoint) group_left (etcd_member, node) etcd_endpoint:etcd_probe_member:upkeep_info
          )
        for: 15m
        keep_firing_for: 2m
        labels:
          severity: warning
        annotations:
          summary: etcd database is projected to reach its quota within hours.
          description: >-
            Endpoint {{ $labels.etcd_endpoint }} ({{ with $labels.etcd_member }}member {{ . }}, {{ end }}node {{ $labels.node }},
            cluster {{ $labels.etcd_cluster }}): the database will reach its quota in {{ $value | humanizeDuration }} at the last
            hour's growth rate. Do now: Find what fills the database, and stop its growth. Defragmentation helps only if the size
            in use is well below the quota.
          runbook_url: >-
            {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q,node!=%[2]q} + 2 or
            etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q})" (or $labels.etcd_cluster ".+") (or $labels.node "") | query
            }}http://{{ .Labels.instance }}/runbooks/EtcdDatabaseFillingUp{{ with $labels.etcd_cluster }}?cluster={{ . | urlquery }}{{ end }}{{ else }}etcd-probe-exporter
            runbook EtcdDatabaseFillingUp{{ end }}
          dashboard_url: >-
            {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q,node!=%[2]q} + 2 or
            etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q})" (or $labels.etcd_cluster ".+") (or $labels.node "") | query
            }}http://{{ .Labels.instance }}/{{ else }}/d/etcd-probe-disk?var-etcd_cluster={{ $labels.etcd_cluster | urlquery }}{{ end }}
      # The last day's growth rate must be at least a quarter of the weekly rate, so that a one-time bulk load does not alert.
      - alert: EtcdDatabaseGrowing
        expr: |-
          (
            min by (etcd_cluster) (last_over_time(etcd_probe_member_db_quota_bytes[15m]) > 0)
              - max by (etcd_cluster) (last_over_time(etcd_probe_member_db_size_in_use_bytes[15m])) > 0
          ) / (max by (etcd_cluster) (etcd_cluster:etcd_probe_member_db_size_in_use:growth_per_day) > 0) * 86400 < 604800
            and on (etcd_cluster) deriv(max by (etcd_cluster) (etcd_probe_member_db_size_in_use_bytes)[1d:1h]) * 86400 * 4
              > max by (etcd_cluster) (etcd_cluster:etcd_probe_member_db_size_in_use:growth_per_day)
        for: 15m
        keep_firing_for: 2m
        labels:
          severity: warning
        annotations:
          summary: etcd database is projected to reach its quota within days.
          description: >-
            Cluster {{ $labels.etcd_cluster }}: the database will reach its quota in {{ $value | humanizeDuration }} at the last
            week's growth rate. Do now: Check that compaction is running, and if it is, find the client whose data keeps growing.
          runbook_url: >-
            {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q,node!=%[2]q} + 2 or
            etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q})" (or $labels.etcd_cluster ".+") (or $labels.node "") | query
            }}http://{{ .Labels.instance }}/runbooks/EtcdDatabaseGrowing{{ with $labels.etcd_cluster }}?cluster={{ . | urlquery }}{{ end }}{{ else }}etcd-probe-exporter
            runbook EtcdDatabaseGrowing{{ end }}
          dashboard_url: >-
            {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q,node!=%[2]q} + 2 or
            etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q})" (or $labels.etcd_cluster ".+") (or $labels.node "") | query
            }}http://{{ .Labels.instance }}/{{ else }}/d/etcd-probe-disk?var-etcd_cluster={{ $labels.etcd_cluster | urlquery }}{{ end }}
      - alert: EtcdWatchStarved
        expr: |-
          max by (etcd_cluster, etcd_endpoint, etcd_member, node) ((etcd_probe_endpoint_watch_delay_beside_reads_seconds >= 0.5) * on (job, instance, etcd_cluster, etcd_endpoint) group_left (etcd_member, node) etcd_endpoint:etcd_probe_member:upkeep_info)
        for: 1m
        keep_firing_for: 2m
        labels:
          severity: warning
        annotations:
          summary: Large range reads are delaying watches on an etcd endpoint.
          description: >-
            Endpoint {{ $labels.etcd_endpoint }} ({{ with $labels.etcd_member }}member {{ . }}, {{ end }}node {{ $labels.node }},
            cluster {{ $labels.etcd_cluster }}): watch events were delayed by {{ $value | humanizeDuration }} during large range
            reads on the same connection. Do now: Configure a separate HTTP listener (listen-client-http-urls) as the runbook
            describes, one member at a time, starting on {{ $labels.node }}. /health and /metrics move to that listener.
          runbook_url: >-
            {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q,node!=%[2]q} + 2 or
            etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q})" (or $labels.etcd_cluster ".+") (or $labels.node "") | query
            }}http://{{ .Labels.instance }}/runbooks/EtcdWatchStarved{{ with $labels.etcd_cluster }}?cluster={{ . | urlquery }}{{ end }}{{ else }}etcd-probe-exporter
            runbook EtcdWatchStarved{{ end }}
          dashboard_url: >-
            {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q,node!=%[2]q} + 2 or
            etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q})" (or $labels.etcd_cluster ".+") (or $labels.node "") | query
            }}http://{{ .Labels.instance }}/{{ else }}/d/etcd-probe-cluster?var-etcd_cluster={{ $labels.etcd_cluster | urlquery }}{{ end }}
      - alert: EtcdLearnerLagging
        expr: |-
          max by (etcd_cluster) (etcd_probe_member_raft_applied_index) - on (etcd_cluster) group_right
            max by (etcd_cluster, etcd_endpoint, etcd_member, node) ((etcd_probe_member_raft_applied_index and on (job, instance, etcd_cluster, etcd_endpoint) etcd_probe_member_is_learner == 1) * on (job, instance, etcd_cluster, etcd_endpoint) group_left (etcd_member, node) etcd_endpoint:etcd_probe_member:upkeep_info)
            > 5000
            or max by (etcd_cluster, etcd_endpoint, etcd_member, node) (
              (etcd_probe_member_is_learner == 1 and on (job, instance, etcd_cluster, etcd_endpoint) etcd_probe_member_is_learner offset 45m == 1) * on (job, instance, etcd_cluster, etcd_endpoint) group_left (etcd_member, node) etcd_endpoint:etcd_probe_member:upkeep_info
            )
        for: 15m
        keep_firing_for: 2m
        labels:
          severity: warning
        annotations:
          summary: etcd learner is lagging or has not been promoted.
          description: >-
            Endpoint {{ $labels.etcd_endpoint }} ({{ with $labels.etcd_member }}member {{ . }}, {{ end }}node {{ $labels.node }},
            cluster {{ $labels.etcd_cluster }}) {{ if gt $value 1.0 }}is a learner and is {{ $value | printf "%.0f" }} entries
            behind (threshold 5000){{ else }}has been a learner for an hour{{ end }}. Do now: Check that the learner has caught up
            with the leader, then promote it as the runbook describes.
          runbook_url: >-
            {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q,node!=%[2]q} + 2 or
            etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q})" (or $labels.etcd_cluster ".+") (or $labels.node "") | query
            }}http://{{ .Labels.instance }}/runbooks/EtcdLearnerLagging{{ with $labels.etcd_cluster }}?cluster={{ . | urlquery }}{{ end }}{{ else }}etcd-probe-exporter
            runbook EtcdLearnerLagging{{ end }}
          dashboard_url: >-
            {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q,node!=%[2]q} + 2 or
            etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q})" (or $labels.etcd_cluster ".+") (or $labels.node "") | query
            }}http://{{ .Labels.instance }}/{{ else }}/d/etcd-probe-cluster?var-etcd_cluster={{ $labels.etcd_cluster | urlquery }}{{ end }}
      - alert: EtcdCertificateExpiring
        expr: |-
          min by (etcd_cluster, etcd_endpoint, etcd_member, node, side) (
            (
              (etcd_probe_tls_peer_certificate_not_after_timestamp_seconds > 0) - time() < 86400
                and (etcd_probe_tls_peer_certificate_not_after_timestamp_seconds - time())
                  / (etcd_probe_tls_peer_certificate_not_after_timestamp_seconds - etcd_probe_tls_peer_certificate_not_before_timestamp_seconds) < 0.1
                or (etcd_probe_tls_peer_chain_not_after_timestamp_seconds > 0) - time() < 86400
                  and etcd_probe_tls_peer_chain_not_after_timestamp_seconds < etcd_probe_tls_peer_certificate_not_after_timestamp_seconds
            ) * on (job, instance, etcd_cluster, etcd_endpoint) group_left (etcd_member, node) etcd_endpoint:etcd_probe_member:upkeep_info
              unless on (job, instance, etcd_cluster, etcd_endpoint) (
                (etcd_probe_endpoint_state{state=~"unreachable|unresponsive"} == 1) * on (job, instance, etcd_cluster, etcd_endpoint) group_left (etcd_member, node) etcd_endpoint:etcd_probe_member:upkeep_info
                  and on (etcd_cluster, etcd_endpoint, etcd_member, node) (etcd_probe_endpoint_state{state=~"healthy|slow"} == 1) * on (job, instance, etcd_cluster, etcd_endpoint) group_left (etcd_member, node) etcd_endpoint:etcd_probe_member:upkeep_info
              )
          )
            or min by (etcd_cluster) (
              (etcd_probe_exporter_client_certificate_not_after_timestamp_seconds > 0) - time() < 86400
                and (etcd_probe_exporter_client_certificate_not_after_timestamp_seconds - time())
                  / (etcd_probe_exporter_client_certificate_not_after_timestamp_seconds - etcd_probe_exporter_client_certificate_not_before_timestamp_seconds) < 0.1
            )
        for: 5m
        keep_firing_for: 2m
        labels:
          severity: critical
        annotations:
          summary: etcd or exporter TLS certificate is about to expire.
          description: >-
            {{ if $labels.etcd_endpoint }}Endpoint {{ $labels.etcd_endpoint }} ({{ with $labels.etcd_member }}member {{ . }},
            {{ end }}node {{ $labels.node }}, cluster {{ $labels.etcd_cluster }}): the certificate on its {{ $labels.side }} port,
            or a CA in its chain,{{ else }}Cluster {{ $labels.etcd_cluster }}: the exporter's client certificate{{ end }} expires
            in {{ $value | humanizeDuration }}. New TLS connections will then fail. Do now: Renew the expiring certificate, as the
            runbook describes for your platform.
          runbook_url: >-
            {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q,node!=%[2]q} + 2 or
            etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q})" (or $labels.etcd_cluster ".+") (or $labels.node "") | query
            }}http://{{ .Labels.instance }}/runbooks/EtcdCertificateExpiring{{ with $labels.etcd_cluster }}?cluster={{ . | urlquery }}{{ end }}{{ else }}etcd-probe-exporter
            runbook EtcdCertificateExpiring{{ end }}
          dashboard_url: >-
            {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q,node!=%[2]q} + 2 or
            etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q})" (or $labels.etcd_cluster ".+") (or $labels.node "") | query
            }}http://{{ .Labels.instance }}/{{ else }}/d/etcd-probe-cluster?var-etcd_cluster={{ $labels.etcd_cluster | urlquery }}{{ end }}
      - alert: EtcdCertificateExpiring
        expr: |-
          min by (etcd_cluster, etcd_endpoint, etcd_member, node, side) (
            (
              (etcd_probe_tls_peer_certificate_not_after_timestamp_seconds > 0) - time() < 2592000
                and (etcd_probe_tls_peer_certificate_not_after_timestamp_seconds - time())
                  / (etcd_probe_tls_peer_certificate_not_after_timestamp_seconds - etcd_probe_tls_peer_certificate_not_before_timestamp_seconds) < 0.333
                or (etcd_probe_tls_peer_chain_not_after_timestamp_seconds > 0) - time() < 2592000
                  and etcd_probe_tls_peer_chain_not_after_timestamp_seconds < etcd_probe_tls_peer_certificate_not_after_timestamp_seconds
            ) * on (job, instance, etcd_cluster, etcd_endpoint) group_left (etcd_member, node) etcd_endpoint:etcd_probe_member:upkeep_info
              unless on (job, instance, etcd_cluster, etcd_endpoint) (
                (etcd_probe_endpoint_state{state=~"unreachable|unresponsive"} == 1) * on (job, instance, etcd_cluster, etcd_endpoint) group_left (etcd_member, node) etcd_endpoint:etcd_probe_member:upkeep_info
                  and on (etcd_cluster, etcd_endpoint, etcd_member, node) (etcd_probe_endpoint_state{state=~"healthy|slow"} == 1) * on (job, instance, etcd_cluster, etcd_endpoint) group_left (etcd_member, node) etcd_endpoint:etcd_probe_member:upkeep_info
              )
          )
            or min by (etcd_cluster) (
              (etcd_probe_exporter_client_certificate_not_after_timestamp_seconds > 0) - time() < 2592000
                and (etcd_probe_exporter_client_certificate_not_after_timestamp_seconds - time())
                  / (etcd_probe_exporter_client_certificate_not_after_timestamp_seconds - etcd_probe_exporter_client_certificate_not_before_timestamp_seconds) < 0.333
            )
        for: 1h
        keep_firing_for: 2m
        labels:
          severity: warning
        annotations:
          summary: etcd or exporter TLS certificate expires soon.
          description: >-
            {{ if $labels.etcd_endpoint }}Endpoint {{ $labels.etcd_endpoint }} ({{ with $labels.etcd_member }}member {{ . }},
            {{ end }}node {{ $labels.node }}, cluster {{ $labels.etcd_cluster }}): the certificate on its {{ $labels.side }} port,
            or a CA in its chain,{{ else }}Cluster {{ $labels.etcd_cluster }}: the exporter's client certificate{{ end }} expires
            in {{ $value | humanizeDuration }}. Do now: Renew the expiring certificate, as the runbook describes for your
            platform.
          runbook_url: >-
            {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q,node!=%[2]q} + 2 or
            etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q})" (or $labels.etcd_cluster ".+") (or $labels.node "") | query
            }}http://{{ .Labels.instance }}/runbooks/EtcdCertificateExpiring{{ with $labels.etcd_cluster }}?cluster={{ . | urlquery }}{{ end }}{{ else }}etcd-probe-exporter
            runbook EtcdCertificateExpiring{{ end }}
          dashboard_url: >-
            {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q,node!=%[2]q} + 2 or
            etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q})" (or $labels.etcd_cluster ".+") (or $labels.node "") | query
            }}http://{{ .Labels.instance }}/{{ else }}/d/etcd-probe-cluster?var-etcd_cluster={{ $labels.etcd_cluster | urlquery }}{{ end }}
      # The value is the age of the newest backup in seconds, 1 if there is no backup, or 0 if the files cannot be listed.
      - alert: EtcdBackupOld
        expr: |-
          time() - max by (etcd_cluster, pattern) (etcd_probe_backup_newest_timestamp_seconds > 0) > 93600
            or max by (etcd_cluster, pattern) (etcd_probe_backup_files) + 1 == 1
            or max by (etcd_cluster, pattern) (etcd_probe_backup_listed) == 0
        for: 15m
        keep_firing_for: 2m
        labels:
          severity: warning
        annotations:
          summary: etcd cluster has no recent backup.
          description: >-
            Cluster {{ $labels.etcd_cluster }}: {{ if gt $value 1.0 }}the newest backup matching {{ $labels.pattern }} is
            {{ $value | humanizeDuration }} old{{ else if eq $value 1.0 }}no complete backup matches
            {{ $labels.pattern }}{{ else }}the exporter cannot list {{ $labels.pattern }}{{ end }}. Do now: Check the backup job
            and its directory, and take a backup as the runbook describes if there is no recent one.
          runbook_url: >-
            {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q,node!=%[2]q} + 2 or
            etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q})" (or $labels.etcd_cluster ".+") (or $labels.node "") | query
            }}http://{{ .Labels.instance }}/runbooks/EtcdBackupOld{{ with $labels.etcd_cluster }}?cluster={{ . | urlquery }}{{ end }}{{ else }}etcd-probe-exporter
            runbook EtcdBackupOld{{ end }}
          dashboard_url: >-
            {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q,node!=%[2]q} + 2 or
            etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q})" (or $labels.etcd_cluster ".+") (or $labels.node "") | query
            }}http://{{ .Labels.instance }}/{{ else }}/d/etcd-probe-cluster?var-etcd_cluster={{ $labels.etcd_cluster | urlquery }}{{ end }}
      - alert: EtcdBackupSmall
        expr: |-
          max by (etcd_cluster, pattern) (etcd_probe_backup_newest_size_bytes > 0)
            / max by (etcd_cluster, pattern) (etcd_probe_backup_usual_size_bytes > 0) < 0.5
        for: 15m
        keep_firing_for: 2m
        labels:
          severity: warning
        annotations:
          summary: Newest etcd backup is unusually small.
          description: >-
            Cluster {{ $labels.etcd_cluster }}: the newest backup matching {{ $labels.pattern }} is
            {{ $value | humanizePercentage }} of the usual size. Do now: Verify the checksum of the latest backup of cluster
            {{ $labels.etcd_cluster }}. If it is wrong, take a new backup.
          runbook_url: >-
            {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q,node!=%[2]q} + 2 or
            etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q})" (or $labels.etcd_cluster ".+") (or $labels.node "") | query
            }}http://{{ .Labels.instance }}/runbooks/EtcdBackupSmall{{ with $labels.etcd_cluster }}?cluster={{ . | urlquery }}{{ end }}{{ else }}etcd-probe-exporter
            runbook EtcdBackupSmall{{ end }}
          dashboard_url: >-
            {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q,node!=%[2]q} + 2 or
            etcd_probe_cluster_incident_open{etcd_cluster=~%[1]q})" (or $labels.etcd_cluster ".+") (or $labels.node "") | query
            }}http://{{ .Labels.instance }}/{{ else }}/d/etcd-probe-cluster?var-etcd_cluster={{ $labels.etcd_cluster | urlquery }}{{ end }}
