# Made by etcd-probe-exporter rules.
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: etcd-probe-exporter
  labels: { app.kubernetes.io/name: etcd-probe-exporter }
spec:
  groups:
    - name: etcd-probe-exporter
      rules:
        # A target that is gone was replaced, as a pod is, if its job has an exporter that came since. Then each member must still be probed
        # by another one.
        - alert: EtcdProbeExporterDown
          expr: |-
            max by (job, instance) (up == 0 and on (job, instance) last_over_time(etcd_probe_exporter_build_info[7d])) == 0
              or max by (job, instance) (
                last_over_time(etcd_probe_exporter_build_info[1h])
                  unless on (job, instance) etcd_probe_exporter_build_info
                  unless on (job) (etcd_probe_exporter_build_info unless on (job, instance) etcd_probe_exporter_build_info offset 1h)
              )
              or max by (job, instance) (
                last_over_time(etcd_probe_endpoint_member_info[1h])
                  unless on (job, instance) etcd_probe_exporter_build_info
                  unless on (etcd_cluster, member_id) etcd_probe_endpoint_member_info
                  unless on (etcd_cluster) (
                    count by (etcd_cluster) (count by (etcd_cluster, member_id) (etcd_probe_endpoint_member_info))
                      >= on (etcd_cluster) max by (etcd_cluster) (etcd_probe_cluster_members{role="voter"})
                  )
              )
              or absent(last_over_time(etcd_probe_exporter_build_info[7d]))
          for: 5m
          keep_firing_for: 2m
          labels:
            severity: warning
          annotations:
            summary: The etcd probe exporter is down.
            description: >-
              The exporter {{ with $labels.instance }}{{ . }} (job {{ $labels.job }}){{ else }}is unknown to this Prometheus{{ end
              }}: no metrics for five minutes, so no probe alert can fire. Do now: Start the exporter again; if it ends at once, its
              log names the setting that it refuses.
            runbook_url: >-
              {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%q})" (or $labels.etcd_cluster ".+") | query
              }}http://{{ .Labels.instance }}/runbooks/EtcdProbeExporterDown{{ with $labels.etcd_cluster }}?cluster={{ . | urlquery
              }}{{ end }}{{ else
              }}https://github.com/etcd-probe-exporter/etcd-probe-exporter/blob/main/rules/runbooks/EtcdProbeExporterDown.md{{ end
              }}
            dashboard_url: >-
              {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%q})" (or $labels.etcd_cluster ".+") | query
              }}http://{{ .Labels.instance }}/{{ else }}/d/etcd-probe-overview{{ end }}
        - alert: EtcdProbeStale
          expr: |-
            max by (job, instance, etcd_cluster, etcd_endpoint, source) (etcd_probe_endpoint_configured)
              unless on (job, instance, etcd_cluster, etcd_endpoint) sum by (job, instance, etcd_cluster, etcd_endpoint) (increase(etcd_probe_attempts_total[5m])) > 0
          for: 5m
          keep_firing_for: 2m
          labels:
            severity: warning
          annotations:
            summary: The exporter runs but does not probe.
            description: >-
              Exporter {{ $labels.instance }} has started no probe of endpoint {{ $labels.etcd_endpoint }} of cluster {{
              $labels.etcd_cluster }} for five minutes: what its metrics say of that endpoint is old. Do now: Take the exporter's
              CPU limit away or double it; if it has none, restart the exporter.
            runbook_url: >-
              {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%q})" (or $labels.etcd_cluster ".+") | query
              }}http://{{ .Labels.instance }}/runbooks/EtcdProbeStale{{ with $labels.etcd_cluster }}?cluster={{ . | urlquery }}{{
              end }}{{ else
              }}https://github.com/etcd-probe-exporter/etcd-probe-exporter/blob/main/rules/runbooks/EtcdProbeStale.md{{ end }}
            dashboard_url: >-
              {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%q})" (or $labels.etcd_cluster ".+") | query
              }}http://{{ .Labels.instance }}/{{ else }}/d/etcd-probe-overview{{ end }}
        - alert: EtcdProbeInternalError
          expr: |-
            sum by (job, instance, where) (increase(etcd_probe_exporter_internal_errors_total[15m])) > 0
          for: 0s
          keep_firing_for: 2m
          labels:
            severity: warning
          annotations:
            summary: The exporter reports internal errors.
            description: >-
              Exporter {{ $labels.instance }} reported internal errors in {{ $labels.where }} within the last 15 minutes. They are
              bugs of the exporter, not faults of etcd; everything else goes on. Do now: Leave etcd alone, restart the exporter if
              the errors go on, and report the line with the internal error from its log.
            runbook_url: >-
              {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%q})" (or $labels.etcd_cluster ".+") | query
              }}http://{{ .Labels.instance }}/runbooks/EtcdProbeInternalError{{ with $labels.etcd_cluster }}?cluster={{ . | urlquery
              }}{{ end }}{{ else
              }}https://github.com/etcd-probe-exporter/etcd-probe-exporter/blob/main/rules/runbooks/EtcdProbeInternalError.md{{ end
              }}
            dashboard_url: >-
              {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%q})" (or $labels.etcd_cluster ".+") | query
              }}http://{{ .Labels.instance }}/{{ else }}/d/etcd-probe-overview{{ end }}
        - alert: EtcdProbeConfigRefused
          expr: |-
            max by (job, instance) (etcd_probe_exporter_config_last_reload_successful) == 0
          for: 5m
          keep_firing_for: 2m
          labels:
            severity: warning
          annotations:
            summary: The exporter refuses its changed configuration.
            description: >-
              Exporter {{ $labels.instance }} has refused its configuration file for 5 minutes and goes on with the one before: what
              was changed is not in force, and at a restart the exporter would not start. Do now: Correct the configuration file as
              the exporter's log says; it is loaded by itself within half a minute, and needs no restart.
            runbook_url: >-
              {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%q})" (or $labels.etcd_cluster ".+") | query
              }}http://{{ .Labels.instance }}/runbooks/EtcdProbeConfigRefused{{ with $labels.etcd_cluster }}?cluster={{ . | urlquery
              }}{{ end }}{{ else
              }}https://github.com/etcd-probe-exporter/etcd-probe-exporter/blob/main/rules/runbooks/EtcdProbeConfigRefused.md{{ end
              }}
            dashboard_url: >-
              {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%q})" (or $labels.etcd_cluster ".+") | query
              }}http://{{ .Labels.instance }}/{{ else }}/d/etcd-probe-overview{{ end }}
        - alert: EtcdProbeDiskSlow
          expr: |-
            histogram_quantile(0.9, sum by (job, instance, le) (rate(etcd_probe_disk_sync_duration_seconds_bucket[30m]))) > 0.025
              or max by (job, instance) (etcd_probe_disk_in_flight_seconds) > 5
          for: 10m
          keep_firing_for: 2m
          labels:
            severity: warning
          annotations:
            summary: The disk beside the exporter, which is etcd's, is slow.
            description: >-
              Exporter {{ $labels.instance }} writes to etcd's disk as etcd writes its log, and one write in ten takes {{ $value |
              humanizeDuration }} or longer, above 25 ms: it is the disk that is slow, and not etcd. Do now: Find what else writes
              to the disk of that node, and stop it or move it elsewhere.
            runbook_url: >-
              {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%q})" (or $labels.etcd_cluster ".+") | query
              }}http://{{ .Labels.instance }}/runbooks/EtcdProbeDiskSlow{{ with $labels.etcd_cluster }}?cluster={{ . | urlquery }}{{
              end }}{{ else
              }}https://github.com/etcd-probe-exporter/etcd-probe-exporter/blob/main/rules/runbooks/EtcdProbeDiskSlow.md{{ end }}
            dashboard_url: >-
              {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%q})" (or $labels.etcd_cluster ".+") | query
              }}http://{{ .Labels.instance }}/{{ else }}/d/etcd-probe-overview{{ end }}
        - alert: EtcdProbeBucketsMissing
          expr: |-
            max by (job, instance, version, revision) (etcd_probe_exporter_build_info) unless on (job, instance) etcd_probe_duration_seconds_bucket{le="+Inf"}
          for: 15m
          keep_firing_for: 2m
          labels:
            severity: warning
          annotations:
            summary: Prometheus keeps no classic histograms of the exporter.
            description: >-
              Exporter {{ $labels.instance }}: its histograms are not stored, or only as native ones, so the alerts about slow probe
              writes, EtcdProbeSlowWrites and EtcdWriteLatencyBudgetBurn, cannot fire. Do now: Set always_scrape_classic_histograms:
              true in the job of Prometheus that scrapes them; before Prometheus 3 it is scrape_classic_histograms.
            runbook_url: >-
              {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%q})" (or $labels.etcd_cluster ".+") | query
              }}http://{{ .Labels.instance }}/runbooks/EtcdProbeBucketsMissing{{ with $labels.etcd_cluster }}?cluster={{ . |
              urlquery }}{{ end }}{{ else
              }}https://github.com/etcd-probe-exporter/etcd-probe-exporter/blob/main/rules/runbooks/EtcdProbeBucketsMissing.md{{ end
              }}
            dashboard_url: >-
              {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%q})" (or $labels.etcd_cluster ".+") | query
              }}http://{{ .Labels.instance }}/{{ else }}/d/etcd-probe-overview{{ end }}
        - alert: EtcdProbeWatchdog
          expr: |-
            vector(1)
          keep_firing_for: 2m
          labels:
            severity: none
          annotations:
            summary: Alerting works.
            description: >-
              This alert always fires. Route it to a service that pages when it stops: only that notices when Prometheus or
              Alertmanager is down. Do now: Leave it: this alert always fires, and only its absence is a fault.
            runbook_url: >-
              {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%q})" (or $labels.etcd_cluster ".+") | query
              }}http://{{ .Labels.instance }}/runbooks/EtcdProbeWatchdog{{ with $labels.etcd_cluster }}?cluster={{ . | urlquery }}{{
              end }}{{ else
              }}https://github.com/etcd-probe-exporter/etcd-probe-exporter/blob/main/rules/runbooks/EtcdProbeWatchdog.md{{ end }}
            dashboard_url: >-
              {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%q})" (or $labels.etcd_cluster ".+") | query
              }}http://{{ .Labels.instance }}/{{ else }}/d/etcd-probe-overview{{ end }}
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
          keep_firing_for: 2m
          labels:
            severity: critical
          annotations:
            summary: No write through any endpoint of the etcd cluster succeeds.
            description: >-
              Cluster {{ $labels.etcd_cluster }}: no endpoint, and no client that fails over between all of them, has had a write
              acknowledged within the last probe interval and timeout.{{ range printf "count(max by (etcd_endpoint)
              (etcd_probe_endpoint_state{etcd_cluster=%q,state=\"apply_stalled\"}) == 1) > 1" $labels.etcd_cluster | query }} {{
              .Value }} members persist committed entries but do not apply them: a request that deletes or compacts very much, or
              slow CPUs, not a disk.{{ end }}{{ range printf "topk(1, max by (cause, etcd_endpoint, member_name)
              (etcd_probe_cluster_incident_info{etcd_cluster=%q,etcd_endpoint!=\"\"}))" $labels.etcd_cluster | query }} First, {{
              .Labels.etcd_endpoint }}{{ with .Labels.member_name }} (member {{ . }}){{ end }} was {{ .Labels.cause }}.{{ end }} Do
              now: {{ range printf "topk(1, max by (first_step) (etcd_probe_cluster_cause_info{etcd_cluster=%q}))"
              $labels.etcd_cluster | query }}{{ .Labels.first_step }}{{ else }}Repair what the status page or etcd-probe-exporter
              check names first, and never restart more than one member at a time.{{ end }}
            runbook_url: >-
              {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%q})" (or $labels.etcd_cluster ".+") | query
              }}http://{{ .Labels.instance }}/runbooks/EtcdClusterWritesFailing{{ with $labels.etcd_cluster }}?cluster={{ . |
              urlquery }}{{ end }}{{ else
              }}https://github.com/etcd-probe-exporter/etcd-probe-exporter/blob/main/rules/runbooks/EtcdClusterWritesFailing.md{{
              end }}
            dashboard_url: >-
              {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%q})" (or $labels.etcd_cluster ".+") | query
              }}http://{{ .Labels.instance }}/{{ else }}/d/etcd-probe-cluster?var-etcd_cluster={{ $labels.etcd_cluster }}{{ end }}
        - alert: EtcdClusterReadsFailing
          expr: |-
            max by (etcd_cluster) (etcd_probe_cluster_success{operation="get"}) == 0
              unless on (etcd_cluster) (
                etcd_probe_cluster_success{operation="get"} == 0
                  and max_over_time(etcd_probe_cluster_success{operation="get"}[2m]) > 0
                  and count_over_time(etcd_probe_cluster_success{operation="get"}[2m]) < 4
              )
          for: 30s
          keep_firing_for: 2m
          labels:
            severity: critical
          annotations:
            summary: No linearizable read through any endpoint of the etcd cluster succeeds.
            description: >-
              Cluster {{ $labels.etcd_cluster }}: a linearizable read that tries every endpoint fails. Kubernetes API servers and
              locks depend on these.{{ range printf "topk(1, max by (cause, etcd_endpoint, member_name)
              (etcd_probe_cluster_incident_info{etcd_cluster=%q,etcd_endpoint!=\"\"}))" $labels.etcd_cluster | query }} First, {{
              .Labels.etcd_endpoint }}{{ with .Labels.member_name }} (member {{ . }}){{ end }} was {{ .Labels.cause }}.{{ end }} Do
              now: {{ range printf "topk(1, max by (first_step) (etcd_probe_cluster_cause_info{etcd_cluster=%q}))"
              $labels.etcd_cluster | query }}{{ .Labels.first_step }}{{ else }}Repair what the status page or etcd-probe-exporter
              check names first, and never restart more than one member at a time.{{ end }}
            runbook_url: >-
              {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%q})" (or $labels.etcd_cluster ".+") | query
              }}http://{{ .Labels.instance }}/runbooks/EtcdClusterReadsFailing{{ with $labels.etcd_cluster }}?cluster={{ . |
              urlquery }}{{ end }}{{ else
              }}https://github.com/etcd-probe-exporter/etcd-probe-exporter/blob/main/rules/runbooks/EtcdClusterReadsFailing.md{{ end
              }}
            dashboard_url: >-
              {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%q})" (or $labels.etcd_cluster ".+") | query
              }}http://{{ .Labels.instance }}/{{ else }}/d/etcd-probe-cluster?var-etcd_cluster={{ $labels.etcd_cluster }}{{ end }}
        - alert: EtcdQuorumLost
          expr: |-
            min by (etcd_cluster) (etcd_probe_cluster_failure_tolerance) < 0
              unless on (etcd_cluster) (
                etcd_probe_cluster_failure_tolerance < 0
                  and max_over_time(etcd_probe_cluster_failure_tolerance[2m]) >= 0
                  and count_over_time(etcd_probe_cluster_failure_tolerance[2m]) < 4
              )
          for: 30s
          keep_firing_for: 2m
          labels:
            severity: critical
          annotations:
            summary: The etcd cluster has lost its quorum.
            description: >-
              Cluster {{ $labels.etcd_cluster }} needs {{ $value | printf "%.0f" | reReplaceAll "-" "" }} more voting member(s) for
              a quorum: writes and linearizable reads fail until they are back.{{ range printf "topk(1, max by (cause,
              etcd_endpoint, member_name) (etcd_probe_cluster_incident_info{etcd_cluster=%q,etcd_endpoint!=\"\"}))"
              $labels.etcd_cluster | query }} First, {{ .Labels.etcd_endpoint }}{{ with .Labels.member_name }} (member {{ . }}){{
              end }} was {{ .Labels.cause }}.{{ end }} Do now: {{ range printf "topk(1, max by (first_step)
              (etcd_probe_cluster_cause_info{etcd_cluster=%q}))" $labels.etcd_cluster | query }}{{ .Labels.first_step }}{{ else
              }}Bring back the members that are missing, the easiest first, and delete no data directory: the cluster goes on as
              soon as more than half of them are there.{{ end }}
            runbook_url: >-
              {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%q})" (or $labels.etcd_cluster ".+") | query
              }}http://{{ .Labels.instance }}/runbooks/EtcdQuorumLost{{ with $labels.etcd_cluster }}?cluster={{ . | urlquery }}{{
              end }}{{ else
              }}https://github.com/etcd-probe-exporter/etcd-probe-exporter/blob/main/rules/runbooks/EtcdQuorumLost.md{{ end }}
            dashboard_url: >-
              {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%q})" (or $labels.etcd_cluster ".+") | query
              }}http://{{ .Labels.instance }}/{{ else }}/d/etcd-probe-cluster?var-etcd_cluster={{ $labels.etcd_cluster }}{{ end }}
        - alert: EtcdNoLeader
          expr: |-
            max by (etcd_cluster) (etcd_probe_cluster_has_leader) == 0
          for: 1m
          keep_firing_for: 2m
          labels:
            severity: critical
          annotations:
            summary: No quorum of the etcd members names a leader.
            description: >-
              Cluster {{ $labels.etcd_cluster }} has had no leader for 1 minute: nothing can be written, and no linearizable read
              answered.{{ range printf "topk(1, max by (cause, etcd_endpoint, member_name)
              (etcd_probe_cluster_incident_info{etcd_cluster=%q,etcd_endpoint!=\"\"}))" $labels.etcd_cluster | query }} First, {{
              .Labels.etcd_endpoint }}{{ with .Labels.member_name }} (member {{ . }}){{ end }} was {{ .Labels.cause }}.{{ end }} Do
              now: {{ range printf "topk(1, max by (first_step) (etcd_probe_cluster_cause_info{etcd_cluster=%q}))"
              $labels.etcd_cluster | query }}{{ .Labels.first_step }}{{ else }}Repair the network between the members, port 2380, or
              renew their expired peer certificates; if a member is down, start that first.{{ end }}
            runbook_url: >-
              {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%q})" (or $labels.etcd_cluster ".+") | query
              }}http://{{ .Labels.instance }}/runbooks/EtcdNoLeader{{ with $labels.etcd_cluster }}?cluster={{ . | urlquery }}{{ end
              }}{{ else }}https://github.com/etcd-probe-exporter/etcd-probe-exporter/blob/main/rules/runbooks/EtcdNoLeader.md{{ end
              }}
            dashboard_url: >-
              {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%q})" (or $labels.etcd_cluster ".+") | query
              }}http://{{ .Labels.instance }}/{{ else }}/d/etcd-probe-cluster?var-etcd_cluster={{ $labels.etcd_cluster }}{{ end }}
        - alert: EtcdFaultToleranceExhausted
          expr: |-
            min by (etcd_cluster) (etcd_probe_cluster_failure_tolerance) == 0
              and on (etcd_cluster) max by (etcd_cluster) (etcd_probe_cluster_members{role="voter"}) > 2
          for: 5m
          keep_firing_for: 2m
          labels:
            severity: warning
          annotations:
            summary: One more failure stops the etcd cluster.
            description: >-
              Cluster {{ $labels.etcd_cluster }} still works, but has no voting member to spare: one more failure stops all writes.
              Do now: {{ range printf "topk(1, max by (first_step) (etcd_probe_cluster_cause_info{etcd_cluster=%q}))"
              $labels.etcd_cluster | query }}{{ .Labels.first_step }}{{ else }}Repair the member that is missing, and restart or
              upgrade none of the others until it is back.{{ end }}
            runbook_url: >-
              {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%q})" (or $labels.etcd_cluster ".+") | query
              }}http://{{ .Labels.instance }}/runbooks/EtcdFaultToleranceExhausted{{ with $labels.etcd_cluster }}?cluster={{ . |
              urlquery }}{{ end }}{{ else
              }}https://github.com/etcd-probe-exporter/etcd-probe-exporter/blob/main/rules/runbooks/EtcdFaultToleranceExhausted.md{{
              end }}
            dashboard_url: >-
              {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%q})" (or $labels.etcd_cluster ".+") | query
              }}http://{{ .Labels.instance }}/{{ else }}/d/etcd-probe-cluster?var-etcd_cluster={{ $labels.etcd_cluster }}{{ end }}
        - alert: EtcdSplitBrain
          expr: |-
            max by (etcd_cluster) (etcd_probe_cluster_split_brain{state="confirmed"}) == 1
          keep_firing_for: 2m
          labels:
            severity: critical
          annotations:
            summary: The etcd cluster has split.
            description: >-
              Cluster {{ $labels.etcd_cluster }}: hard evidence of two histories: two cluster ids behind one configured cluster, two
              members that lead and commit in one term, or a read that missed an acknowledged write. Do now: Check first that every
              configured endpoint belongs to cluster {{ $labels.etcd_cluster }}; if all do, stop what writes, and copy every data
              directory before you restart anything.
            runbook_url: >-
              {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%q})" (or $labels.etcd_cluster ".+") | query
              }}http://{{ .Labels.instance }}/runbooks/EtcdSplitBrain{{ with $labels.etcd_cluster }}?cluster={{ . | urlquery }}{{
              end }}{{ else
              }}https://github.com/etcd-probe-exporter/etcd-probe-exporter/blob/main/rules/runbooks/EtcdSplitBrain.md{{ end }}
            dashboard_url: >-
              {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%q})" (or $labels.etcd_cluster ".+") | query
              }}http://{{ .Labels.instance }}/{{ else }}/d/etcd-probe-cluster?var-etcd_cluster={{ $labels.etcd_cluster }}{{ end }}
        - alert: EtcdSplitBrain
          expr: |-
            max by (etcd_cluster) (etcd_probe_cluster_split_brain{state="suspected"}) == 1
          for: 30s
          keep_firing_for: 2m
          labels:
            severity: warning
          annotations:
            summary: The etcd cluster may have split.
            description: >-
              Cluster {{ $labels.etcd_cluster }}: two members claim leadership and no quorum says which of them leads, or both go on
              committing. This is not yet proof. Do now: {{ $case := "suspected" }}{{ if eq $case "suspected" }}Wait a minute,
              restart and remove no member, and run etcd-probe-exporter check again: an election that is under way may settle it.{{
              else }}Check first that every configured endpoint belongs to cluster {{ $labels.etcd_cluster }}; if all do, stop what
              writes, and copy every data directory before you restart anything.{{ end }}
            runbook_url: >-
              {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%q})" (or $labels.etcd_cluster ".+") | query
              }}http://{{ .Labels.instance }}/runbooks/EtcdSplitBrain{{ with $labels.etcd_cluster }}?cluster={{ . | urlquery }}{{
              end }}{{ else
              }}https://github.com/etcd-probe-exporter/etcd-probe-exporter/blob/main/rules/runbooks/EtcdSplitBrain.md{{ end }}
            dashboard_url: >-
              {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%q})" (or $labels.etcd_cluster ".+") | query
              }}http://{{ .Labels.instance }}/{{ else }}/d/etcd-probe-cluster?var-etcd_cluster={{ $labels.etcd_cluster }}{{ end }}
        - alert: EtcdConsistencyViolation
          expr: |-
            sum by (etcd_cluster, kind) (increase(etcd_probe_consistency_violations_total[1h])) > 0
          keep_firing_for: 2m
          labels:
            severity: critical
          annotations:
            summary: The etcd cluster violated a consistency guarantee.
            description: >-
              Cluster {{ $labels.etcd_cluster }}: etcd violated a consistency guarantee in the last hour ({{ $labels.kind }}). Its
              answers may be wrong; the exporter's log has the revisions. Do now: Restart and defragment nothing, and copy every
              member's data directory; then compare the members with etcdctl endpoint hashkv.
            runbook_url: >-
              {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%q})" (or $labels.etcd_cluster ".+") | query
              }}http://{{ .Labels.instance }}/runbooks/EtcdConsistencyViolation{{ with $labels.etcd_cluster }}?cluster={{ . |
              urlquery }}{{ end }}{{ else
              }}https://github.com/etcd-probe-exporter/etcd-probe-exporter/blob/main/rules/runbooks/EtcdConsistencyViolation.md{{
              end }}
            dashboard_url: >-
              {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%q})" (or $labels.etcd_cluster ".+") | query
              }}http://{{ .Labels.instance }}/{{ else }}/d/etcd-probe-cluster?var-etcd_cluster={{ $labels.etcd_cluster }}{{ end }}
        - alert: EtcdFrequentLeaderChanges
          expr: |-
            max by (etcd_cluster) (increase(etcd_probe_cluster_leader_changes_total[15m])) > 3.5
          for: 5m
          keep_firing_for: 2m
          labels:
            severity: warning
          annotations:
            summary: The etcd cluster changes its leader too often.
            description: >-
              Cluster {{ $labels.etcd_cluster }} changed its leader {{ $value | printf "%.0f" }} times in 15 minutes; a rolling
              restart of three members makes three changes at most. Do now: Compare disk and network of the members on the dashboard
              Disk and network, and take load off the slowest one.
            runbook_url: >-
              {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%q})" (or $labels.etcd_cluster ".+") | query
              }}http://{{ .Labels.instance }}/runbooks/EtcdFrequentLeaderChanges{{ with $labels.etcd_cluster }}?cluster={{ . |
              urlquery }}{{ end }}{{ else
              }}https://github.com/etcd-probe-exporter/etcd-probe-exporter/blob/main/rules/runbooks/EtcdFrequentLeaderChanges.md{{
              end }}
            dashboard_url: >-
              {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%q})" (or $labels.etcd_cluster ".+") | query
              }}http://{{ .Labels.instance }}/{{ else }}/d/etcd-probe-cluster?var-etcd_cluster={{ $labels.etcd_cluster }}{{ end }}
        - alert: EtcdTermDivergence
          expr: |-
            max by (etcd_cluster) (etcd_probe_cluster_term_spread) > 0
          for: 2m
          keep_firing_for: 2m
          labels:
            severity: warning
          annotations:
            summary: Members of the etcd cluster are at different raft terms.
            description: >-
              Cluster {{ $labels.etcd_cluster }}: the highest and the lowest applied term differ by {{ $value }}: some member has
              not applied anything since the last election. Do now: Find the member with the lowest term in etcd-probe-exporter
              check, and repair its disk or its network, but do not remove it.
            runbook_url: >-
              {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%q})" (or $labels.etcd_cluster ".+") | query
              }}http://{{ .Labels.instance }}/runbooks/EtcdTermDivergence{{ with $labels.etcd_cluster }}?cluster={{ . | urlquery
              }}{{ end }}{{ else
              }}https://github.com/etcd-probe-exporter/etcd-probe-exporter/blob/main/rules/runbooks/EtcdTermDivergence.md{{ end }}
            dashboard_url: >-
              {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%q})" (or $labels.etcd_cluster ".+") | query
              }}http://{{ .Labels.instance }}/{{ else }}/d/etcd-probe-cluster?var-etcd_cluster={{ $labels.etcd_cluster }}{{ end }}
        - alert: EtcdMemberListMismatch
          expr: |-
            max by (etcd_cluster, kind) (etcd_probe_cluster_member_mismatch) > 0
          for: 15m
          keep_firing_for: 2m
          labels:
            severity: warning
          annotations:
            summary: The probed endpoints do not match the etcd member list.
            description: >-
              Cluster {{ $labels.etcd_cluster }}: the probed endpoints and the member list do not match ({{ $labels.kind }}: {{
              $value }}). Until they do, the failure tolerance may be unknown or wrong. Do now: {{ $case := $labels.kind }}{{ if eq
              $case "not_probed" "learner_not_probed" }}Add the missing member to the exporter's endpoints of cluster {{
              $labels.etcd_cluster }}, or let it follow the member list with discover: true.{{ else if eq $case "not_in_member_list"
              }}Correct the exporter's configuration: take the endpoint of the removed member out.{{ else if eq $case
              "never_started" }}Start the member that was added, or remove it from the member list: until then the quorum counts it
              and it does not vote.{{ else if eq $case "learner_disagrees" }}Wait some minutes, for a promotion takes a moment; if
              the member still disagrees, restart it once all others are healthy.{{ else if eq $case "duplicate_member" }}Correct
              the exporter's configuration: name each member once, by its own address and not by that of a load balancer.{{ else if
              eq $case "foreign" "foreign_cluster" }}Correct the address in the exporter's configuration; if it is right, stop that
              member before clients write to it, for it was started as a cluster of its own.{{ else }}Compare etcdctl member list
              with the exporter's endpoints, and correct the configuration, not the member list.{{ end }}
            runbook_url: >-
              {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%q})" (or $labels.etcd_cluster ".+") | query
              }}http://{{ .Labels.instance }}/runbooks/EtcdMemberListMismatch{{ with $labels.etcd_cluster }}?cluster={{ . | urlquery
              }}{{ end }}{{ else
              }}https://github.com/etcd-probe-exporter/etcd-probe-exporter/blob/main/rules/runbooks/EtcdMemberListMismatch.md{{ end
              }}
            dashboard_url: >-
              {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%q})" (or $labels.etcd_cluster ".+") | query
              }}http://{{ .Labels.instance }}/{{ else }}/d/etcd-probe-cluster?var-etcd_cluster={{ $labels.etcd_cluster }}{{ end }}
        - alert: EtcdVersionsDiffer
          expr: |-
            count by (etcd_cluster) (max by (etcd_cluster, version) (etcd_probe_member_info{version!=""})) > 1
          for: 1h
          keep_firing_for: 2m
          labels:
            severity: warning
          annotations:
            summary: Members of the etcd cluster run different versions.
            description: >-
              Cluster {{ $labels.etcd_cluster }} has run {{ $value }} versions of etcd side by side for 1 hour: an upgrade was
              started and not finished. The table of etcd-probe-exporter check says who runs which. Do now: Finish the upgrade, one
              member after the other, and wait until each is healthy before you go on.
            runbook_url: >-
              {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%q})" (or $labels.etcd_cluster ".+") | query
              }}http://{{ .Labels.instance }}/runbooks/EtcdVersionsDiffer{{ with $labels.etcd_cluster }}?cluster={{ . | urlquery
              }}{{ end }}{{ else
              }}https://github.com/etcd-probe-exporter/etcd-probe-exporter/blob/main/rules/runbooks/EtcdVersionsDiffer.md{{ end }}
            dashboard_url: >-
              {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%q})" (or $labels.etcd_cluster ".+") | query
              }}http://{{ .Labels.instance }}/{{ else }}/d/etcd-probe-cluster?var-etcd_cluster={{ $labels.etcd_cluster }}{{ end }}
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
                    "node", "$1", "etcd_endpoint", "\\[?(.+?)\\]?(?::[0-9]+)?"
                  ),
                  "node", "$1", "seen_from", ";\\[?([^;]+?)\\]?(?::[0-9]+)?;(?:127\\.[0-9.]+|localhost|\\[::1\\])(?::[0-9]+)?"
                ),
                "node", "$1", "seen_from", "([^;]+);[^;]*;(?:127\\.[0-9.]+|localhost|\\[::1\\])(?::[0-9]+)?"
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
        # All members that save and do not apply: EtcdClusterWritesFailing says so, once. Where it is not known whether a backend defragments, it
        # is given the time of a long defragmentation. A write that hangs now counts before its first timeout; no election lasts that long. Stalls
        # that come and go count together.
        - alert: EtcdEndpointWriteStalled
          expr: |-
            max by (etcd_cluster, etcd_endpoint, etcd_member, node) (
              (
                (
                  etcd_probe_endpoint_state{state=~"write_stalled|apply_stalled"} == 1
                    or avg_over_time(etcd_probe_endpoint_state{state=~"write_stalled|apply_stalled"}[5m]) > 0.4
                )
                  unless on (job, instance, etcd_cluster, etcd_endpoint) (
                    etcd_probe_endpoint_stall_info{where="backend"} == 1
                      unless on (job, instance, etcd_cluster, etcd_endpoint) last_over_time(etcd_probe_endpoint_stall_info{where!="backend"}[2m])
                  )
                  unless on (etcd_cluster) (
                    count by (etcd_cluster) (max by (etcd_cluster, etcd_endpoint, etcd_member, node) ((etcd_probe_endpoint_state{state="apply_stalled"} == 1) * on (job, instance, etcd_cluster, etcd_endpoint) group_left (etcd_member, node) etcd_endpoint:etcd_probe_member:info))
                      >= on (etcd_cluster) (max by (etcd_cluster) (etcd_probe_cluster_members{role="voter"}) > 1)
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
                      and on (job, instance, etcd_cluster, etcd_endpoint) etcd_probe_endpoint_state{state="healthy"} == 1
                  )
              ) * on (job, instance, etcd_cluster, etcd_endpoint) group_left (etcd_member, node) etcd_endpoint:etcd_probe_member:info
            )
          for: 1m
          keep_firing_for: 2m
          labels:
            severity: critical
          annotations:
            summary: Writes through one etcd endpoint hang although it answers.
            description: >-
              Endpoint {{ $labels.etcd_endpoint }}{{ with $labels.etcd_member }} (member {{ . }}){{ end }} on node {{ $labels.node
              }}, cluster {{ $labels.etcd_cluster }}, {{ range printf "max by (state)
              ((etcd_probe_endpoint_state{state!=\"healthy\"} == 1) * on (job, instance, etcd_cluster, etcd_endpoint) group_left
              (etcd_member, node) etcd_endpoint:etcd_probe_member:info{etcd_cluster=%q,etcd_endpoint=%q,node=%q})"
              $labels.etcd_cluster $labels.etcd_endpoint $labels.node | query }}is {{ .Labels.state }} (where: {{ range printf "max
              by (where) ((etcd_probe_endpoint_stall_info == 1) * on (job, instance, etcd_cluster, etcd_endpoint) group_left
              (etcd_member, node) etcd_endpoint:etcd_probe_member:info{etcd_cluster=%q,etcd_endpoint=%q,node=%q})"
              $labels.etcd_cluster $labels.etcd_endpoint $labels.node | query }}{{ .Labels.where }}{{ if eq .Labels.where "backend"
              }}: defragmentation, snapshot or disk, its own metrics cannot be had{{ end }}{{ end }}): something of it answers, and
              writes through it do not end. Every client that is wired to it, such as an API server to its local member, loses its
              writes, whatever the rest of the cluster does.{{ else }}has ended no writes again and again in the last minutes, and
              is healthy at this moment: clients that are wired to it lost writes.{{ end }} Do now: {{ range printf "topk(1, max by
              (first_step) ((etcd_probe_endpoint_cause_info == 1) * on (job, instance, etcd_cluster, etcd_endpoint) group_left
              (etcd_member, node) etcd_endpoint:etcd_probe_member:info{etcd_cluster=%q,etcd_endpoint=%q,node=%q}))"
              $labels.etcd_cluster $labels.etcd_endpoint $labels.node | query }}{{ .Labels.first_step }}{{ else }}Run
              etcd-probe-exporter check, and do what it says first.{{ end }}
            runbook_url: >-
              {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%q})" (or $labels.etcd_cluster ".+") | query
              }}http://{{ .Labels.instance }}/runbooks/EtcdEndpointWriteStalled{{ with $labels.etcd_cluster }}?cluster={{ . |
              urlquery }}{{ end }}{{ else
              }}https://github.com/etcd-probe-exporter/etcd-probe-exporter/blob/main/rules/runbooks/EtcdEndpointWriteStalled.md{{
              end }}
            dashboard_url: >-
              {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%q})" (or $labels.etcd_cluster ".+") | query
              }}http://{{ .Labels.instance }}/{{ else }}/d/etcd-probe-cluster?var-etcd_cluster={{ $labels.etcd_cluster }}{{ end }}
        # While a stall lasts, what it looks like changes: the disk was the reason if it was so a moment ago. Scraped once a minute, two samples
        # must say that it hangs.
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
              ) * on (job, instance, etcd_cluster, etcd_endpoint) group_left (etcd_member, node) etcd_endpoint:etcd_probe_member:info
            )
              and on (etcd_cluster) max by (etcd_cluster) (etcd_probe_cluster_writable) == 1
          for: 20s
          keep_firing_for: 2m
          labels:
            severity: critical
          annotations:
            summary: The disk of one etcd member hangs.
            description: >-
              Endpoint {{ $labels.etcd_endpoint }}{{ with $labels.etcd_member }} (member {{ . }}){{ end }} on node {{ $labels.node
              }}, cluster {{ $labels.etcd_cluster }}, takes no writes while the cluster does, and its log stands still behind the
              others': a write to its disk does not return. Do now: {{ range printf "topk(1, max by (first_step)
              ((etcd_probe_endpoint_cause_info == 1) * on (job, instance, etcd_cluster, etcd_endpoint) group_left (etcd_member,
              node) etcd_endpoint:etcd_probe_member:info{etcd_cluster=%q,etcd_endpoint=%q,node=%q}))" $labels.etcd_cluster
              $labels.etcd_endpoint $labels.node | query }}{{ .Labels.first_step }}{{ else }}Run etcd-probe-exporter check, and do
              what it says first.{{ end }}
            runbook_url: >-
              {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%q})" (or $labels.etcd_cluster ".+") | query
              }}http://{{ .Labels.instance }}/runbooks/EtcdDiskStalled{{ with $labels.etcd_cluster }}?cluster={{ . | urlquery }}{{
              end }}{{ else
              }}https://github.com/etcd-probe-exporter/etcd-probe-exporter/blob/main/rules/runbooks/EtcdDiskStalled.md{{ end }}
            dashboard_url: >-
              {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%q})" (or $labels.etcd_cluster ".+") | query
              }}http://{{ .Labels.instance }}/{{ else }}/d/etcd-probe-disk?var-etcd_cluster={{ $labels.etcd_cluster }}{{ end }}
        - alert: EtcdEndpointReadStalled
          expr: |-
            max by (etcd_cluster, etcd_endpoint, etcd_member, node) ((etcd_probe_endpoint_state{state="read_stalled"} == 1) * on (job, instance, etcd_cluster, etcd_endpoint) group_left (etcd_member, node) etcd_endpoint:etcd_probe_member:info)
          for: 1m
          keep_firing_for: 2m
          labels:
            severity: critical
          annotations:
            summary: Linearizable reads through one etcd endpoint hang although it takes writes.
            description: >-
              Endpoint {{ $labels.etcd_endpoint }}{{ with $labels.etcd_member }} (member {{ . }}){{ end }} on node {{ $labels.node
              }}, cluster {{ $labels.etcd_cluster }}, takes writes and answers local reads, and has ended no linearizable read for 1
              minute. Every client that reads through it hangs, such as an API server that is wired to it. Most likely no process
              reads this member's log any more: see who holds the other end of its standard error, bring that back, or restart this
              one member. Do now: {{ range printf "topk(1, max by (first_step) ((etcd_probe_endpoint_cause_info == 1) * on (job,
              instance, etcd_cluster, etcd_endpoint) group_left (etcd_member, node)
              etcd_endpoint:etcd_probe_member:info{etcd_cluster=%q,etcd_endpoint=%q,node=%q}))" $labels.etcd_cluster
              $labels.etcd_endpoint $labels.node | query }}{{ .Labels.first_step }}{{ else }}Run etcd-probe-exporter check, and do
              what it says first.{{ end }}
            runbook_url: >-
              {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%q})" (or $labels.etcd_cluster ".+") | query
              }}http://{{ .Labels.instance }}/runbooks/EtcdEndpointReadStalled{{ with $labels.etcd_cluster }}?cluster={{ . |
              urlquery }}{{ end }}{{ else
              }}https://github.com/etcd-probe-exporter/etcd-probe-exporter/blob/main/rules/runbooks/EtcdEndpointReadStalled.md{{ end
              }}
            dashboard_url: >-
              {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%q})" (or $labels.etcd_cluster ".+") | query
              }}http://{{ .Labels.instance }}/{{ else }}/d/etcd-probe-cluster?var-etcd_cluster={{ $labels.etcd_cluster }}{{ end }}
        - alert: EtcdWatchStalled
          expr: |-
            max by (etcd_cluster, etcd_endpoint, etcd_member, node) ((etcd_probe_endpoint_state{state="watch_stalled"} == 1) * on (job, instance, etcd_cluster, etcd_endpoint) group_left (etcd_member, node) etcd_endpoint:etcd_probe_member:info)
          for: 2m
          keep_firing_for: 2m
          labels:
            severity: critical
          annotations:
            summary: Watches through one etcd endpoint deliver no events.
            description: >-
              Endpoint {{ $labels.etcd_endpoint }}{{ with $labels.etcd_member }} (member {{ . }}){{ end }} on node {{ $labels.node
              }}, cluster {{ $labels.etcd_cluster }}, takes writes and answers reads, and has delivered none of the events that were
              due on its watch for 2 minutes. An API server that is wired to it works on old data. Do now: {{ range printf "topk(1,
              max by (first_step) ((etcd_probe_endpoint_cause_info == 1) * on (job, instance, etcd_cluster, etcd_endpoint)
              group_left (etcd_member, node) etcd_endpoint:etcd_probe_member:info{etcd_cluster=%q,etcd_endpoint=%q,node=%q}))"
              $labels.etcd_cluster $labels.etcd_endpoint $labels.node | query }}{{ .Labels.first_step }}{{ else }}Run
              etcd-probe-exporter check, and do what it says first.{{ end }}
            runbook_url: >-
              {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%q})" (or $labels.etcd_cluster ".+") | query
              }}http://{{ .Labels.instance }}/runbooks/EtcdWatchStalled{{ with $labels.etcd_cluster }}?cluster={{ . | urlquery }}{{
              end }}{{ else
              }}https://github.com/etcd-probe-exporter/etcd-probe-exporter/blob/main/rules/runbooks/EtcdWatchStalled.md{{ end }}
            dashboard_url: >-
              {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%q})" (or $labels.etcd_cluster ".+") | query
              }}http://{{ .Labels.instance }}/{{ else }}/d/etcd-probe-cluster?var-etcd_cluster={{ $labels.etcd_cluster }}{{ end }}
        - alert: EtcdLeaseFailing
          expr: |-
            max by (etcd_cluster, etcd_endpoint, etcd_member, node) ((etcd_probe_endpoint_lease_info{trouble="not_renewed"} == 1) * on (job, instance, etcd_cluster, etcd_endpoint) group_left (etcd_member, node) etcd_endpoint:etcd_probe_member:info)
          for: 2m
          keep_firing_for: 2m
          labels:
            severity: critical
          annotations:
            summary: Leases through one etcd endpoint are not renewed.
            description: >-
              Endpoint {{ $labels.etcd_endpoint }}{{ with $labels.etcd_member }} (member {{ . }}){{ end }} on node {{ $labels.node
              }}, cluster {{ $labels.etcd_cluster }}, takes writes, and has renewed no lease for 2 minutes. Clients that hold a lock
              or a leadership through it lose it when its time is over. Do now: {{ range printf "topk(1, max by (first_step)
              ((etcd_probe_endpoint_cause_info == 1) * on (job, instance, etcd_cluster, etcd_endpoint) group_left (etcd_member,
              node) etcd_endpoint:etcd_probe_member:info{etcd_cluster=%q,etcd_endpoint=%q,node=%q}))" $labels.etcd_cluster
              $labels.etcd_endpoint $labels.node | query }}{{ .Labels.first_step }}{{ else }}{{ $case := "not_renewed" }}{{ if eq
              $case "not_renewed" }}Repair the way from node {{ $labels.node }} to the leader's peer port (2380): a firewall, or a
              peer certificate that has ended, keeps {{ or $labels.etcd_member $labels.etcd_endpoint }} from renewing leases.{{ else
              if eq $case "ended_early" }}Make whoever holds a lock or a leadership in etcd take it again, for two may hold the same
              one; etcd before 3.4.31 and 3.5.13 ends leases early by itself: upgrade it.{{ else if eq $case "leader_hangs" }}Wait
              for the leader, which renews the leases of all members: repair it first, and leave the network between them alone.{{
              else }}Count the leases with etcdctl lease list: stop what takes tens of thousands, or, if there are few, move the
              leadership to another member.{{ end }}{{ end }}
            runbook_url: >-
              {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%q})" (or $labels.etcd_cluster ".+") | query
              }}http://{{ .Labels.instance }}/runbooks/EtcdLeaseFailing{{ with $labels.etcd_cluster }}?cluster={{ . | urlquery }}{{
              end }}{{ else
              }}https://github.com/etcd-probe-exporter/etcd-probe-exporter/blob/main/rules/runbooks/EtcdLeaseFailing.md{{ end }}
            dashboard_url: >-
              {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%q})" (or $labels.etcd_cluster ".+") | query
              }}http://{{ .Labels.instance }}/{{ else }}/d/etcd-probe-cluster?var-etcd_cluster={{ $labels.etcd_cluster }}{{ end }}
        - alert: EtcdLeaseFailing
          expr: |-
            max by (etcd_cluster, etcd_endpoint, etcd_member, node) ((etcd_probe_endpoint_lease_info{trouble=~"ended_early|never_ends"} == 1) * on (job, instance, etcd_cluster, etcd_endpoint) group_left (etcd_member, node) etcd_endpoint:etcd_probe_member:info)
          for: 1m
          keep_firing_for: 2m
          labels:
            severity: warning
          annotations:
            summary: An etcd lease ended before its time, or does not end.
            description: >-
              Endpoint {{ $labels.etcd_endpoint }}{{ with $labels.etcd_member }} (member {{ . }}){{ end }} on node {{ $labels.node
              }}, cluster {{ $labels.etcd_cluster }}, showed that etcd keeps a lease for another time than it promises (trouble: {{
              range printf "max by (trouble) ((etcd_probe_endpoint_lease_info == 1) * on (job, instance, etcd_cluster,
              etcd_endpoint) group_left (etcd_member, node)
              etcd_endpoint:etcd_probe_member:info{etcd_cluster=%q,etcd_endpoint=%q,node=%q})" $labels.etcd_cluster
              $labels.etcd_endpoint $labels.node | query }}{{ .Labels.trouble }}{{ end }}): two clients may hold one lock, or none
              can take it. Do now: {{ $case := "" }}{{ range printf "max by (trouble) ((etcd_probe_endpoint_lease_info == 1) * on
              (job, instance, etcd_cluster, etcd_endpoint) group_left (etcd_member, node)
              etcd_endpoint:etcd_probe_member:info{etcd_cluster=%q,etcd_endpoint=%q,node=%q})" $labels.etcd_cluster
              $labels.etcd_endpoint $labels.node | query }}{{ $case = .Labels.trouble }}{{ end }}{{ if eq $case "not_renewed"
              }}Repair the way from node {{ $labels.node }} to the leader's peer port (2380): a firewall, or a peer certificate that
              has ended, keeps {{ or $labels.etcd_member $labels.etcd_endpoint }} from renewing leases.{{ else if eq $case
              "ended_early" }}Make whoever holds a lock or a leadership in etcd take it again, for two may hold the same one; etcd
              before 3.4.31 and 3.5.13 ends leases early by itself: upgrade it.{{ else if eq $case "leader_hangs" }}Wait for the
              leader, which renews the leases of all members: repair it first, and leave the network between them alone.{{ else
              }}Count the leases with etcdctl lease list: stop what takes tens of thousands, or, if there are few, move the
              leadership to another member.{{ end }}
            runbook_url: >-
              {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%q})" (or $labels.etcd_cluster ".+") | query
              }}http://{{ .Labels.instance }}/runbooks/EtcdLeaseFailing{{ with $labels.etcd_cluster }}?cluster={{ . | urlquery }}{{
              end }}{{ else
              }}https://github.com/etcd-probe-exporter/etcd-probe-exporter/blob/main/rules/runbooks/EtcdLeaseFailing.md{{ end }}
            dashboard_url: >-
              {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%q})" (or $labels.etcd_cluster ".+") | query
              }}http://{{ .Labels.instance }}/{{ else }}/d/etcd-probe-cluster?var-etcd_cluster={{ $labels.etcd_cluster }}{{ end }}
        - alert: EtcdLargePacketsLost
          expr: |-
            max by (etcd_cluster, etcd_endpoint, etcd_member, node) ((etcd_probe_endpoint_large_values_lost == 1) * on (job, instance, etcd_cluster, etcd_endpoint) group_left (etcd_member, node) etcd_endpoint:etcd_probe_member:info)
          for: 1m
          keep_firing_for: 2m
          labels:
            severity: warning
          annotations:
            summary: Large requests to an etcd endpoint, or its large answers, are lost.
            description: >-
              Endpoint {{ $labels.etcd_endpoint }}{{ with $labels.etcd_member }} (member {{ . }}){{ end }} on node {{ $labels.node
              }}, cluster {{ $labels.etcd_cluster }}, takes small values and no large ones: a value of 4 KiB does not get through.
              Something between the exporter and the endpoint drops large packets; clients on the same way hang as soon as they read
              or write more. Do now: Open the way to {{ $labels.node }} for large packets: lower the MTU of the network interfaces
              on both sides to what the way carries, and let ICMP through.
            runbook_url: >-
              {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%q})" (or $labels.etcd_cluster ".+") | query
              }}http://{{ .Labels.instance }}/runbooks/EtcdLargePacketsLost{{ with $labels.etcd_cluster }}?cluster={{ . | urlquery
              }}{{ end }}{{ else
              }}https://github.com/etcd-probe-exporter/etcd-probe-exporter/blob/main/rules/runbooks/EtcdLargePacketsLost.md{{ end }}
            dashboard_url: >-
              {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%q})" (or $labels.etcd_cluster ".+") | query
              }}http://{{ .Labels.instance }}/{{ else }}/d/etcd-probe-cluster?var-etcd_cluster={{ $labels.etcd_cluster }}{{ end }}
        - alert: EtcdWatchStarved
          expr: |-
            max by (etcd_cluster, etcd_endpoint, etcd_member, node) ((etcd_probe_endpoint_watch_delay_beside_reads_seconds >= 0.5) * on (job, instance, etcd_cluster, etcd_endpoint) group_left (etcd_member, node) etcd_endpoint:etcd_probe_member:info)
          for: 1m
          keep_firing_for: 2m
          labels:
            severity: warning
          annotations:
            summary: Watches through one etcd endpoint wait while large ranges are read.
            description: >-
              Endpoint {{ $labels.etcd_endpoint }}{{ with $labels.etcd_member }} (member {{ . }}){{ end }} on node {{ $labels.node
              }}, cluster {{ $labels.etcd_cluster }}, leaves a watch waiting for {{ $value | humanizeDuration }} while large ranges
              are read on the same connection. API servers that list many objects there see changes late. Do now: Give the members a
              listener of their own for HTTP (listen-client-http-urls, from etcd 3.4.25 and 3.5.8 on), one member after the other,
              beginning with {{ $labels.node }}.
            runbook_url: >-
              {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%q})" (or $labels.etcd_cluster ".+") | query
              }}http://{{ .Labels.instance }}/runbooks/EtcdWatchStarved{{ with $labels.etcd_cluster }}?cluster={{ . | urlquery }}{{
              end }}{{ else
              }}https://github.com/etcd-probe-exporter/etcd-probe-exporter/blob/main/rules/runbooks/EtcdWatchStarved.md{{ end }}
            dashboard_url: >-
              {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%q})" (or $labels.etcd_cluster ".+") | query
              }}http://{{ .Labels.instance }}/{{ else }}/d/etcd-probe-cluster?var-etcd_cluster={{ $labels.etcd_cluster }}{{ end }}
        # An outage ends when the endpoint has been well for a while: what comes and goes is told as soon as what stays away.
        - alert: EtcdEndpointDown
          expr: |-
            max by (etcd_cluster, etcd_endpoint, etcd_member, node) (
              (
                max_over_time(etcd_probe_endpoint_state{state=~"defragmenting|unresponsive|unreachable|tls_error|unauthorized|unknown"}[1m]) == 1
                  or on (job, instance, etcd_cluster, etcd_endpoint) (
                    etcd_probe_endpoint_state{state="no_leader"} == 1
                      and on (etcd_cluster) max by (etcd_cluster) (etcd_probe_cluster_has_leader) == 1
                  )
              ) * on (job, instance, etcd_cluster, etcd_endpoint) group_left (etcd_member, node) etcd_endpoint:etcd_probe_member:info
            )
          for: 5m
          keep_firing_for: 2m
          labels:
            severity: warning
          annotations:
            summary: An etcd endpoint cannot be used.
            description: >-
              Endpoint {{ $labels.etcd_endpoint }}{{ with $labels.etcd_member }} (member {{ . }}){{ end }} on node {{ $labels.node
              }}, cluster {{ $labels.etcd_cluster }}, has been unusable for clients for 5 minutes, all the time or again and again;
              it is {{ range printf "max by (state) ((etcd_probe_endpoint_state == 1) * on (job, instance, etcd_cluster,
              etcd_endpoint) group_left (etcd_member, node)
              etcd_endpoint:etcd_probe_member:info{etcd_cluster=%q,etcd_endpoint=%q,node=%q})" $labels.etcd_cluster
              $labels.etcd_endpoint $labels.node | query }}{{ .Labels.state }} {{ end }}now. Do now: {{ range printf "topk(1, max by
              (first_step) ((etcd_probe_endpoint_cause_info == 1) * on (job, instance, etcd_cluster, etcd_endpoint) group_left
              (etcd_member, node) etcd_endpoint:etcd_probe_member:info{etcd_cluster=%q,etcd_endpoint=%q,node=%q}))"
              $labels.etcd_cluster $labels.etcd_endpoint $labels.node | query }}{{ .Labels.first_step }}{{ else }}Run
              etcd-probe-exporter check, and do what it says first.{{ end }}
            runbook_url: >-
              {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%q})" (or $labels.etcd_cluster ".+") | query
              }}http://{{ .Labels.instance }}/runbooks/EtcdEndpointDown{{ with $labels.etcd_cluster }}?cluster={{ . | urlquery }}{{
              end }}{{ else
              }}https://github.com/etcd-probe-exporter/etcd-probe-exporter/blob/main/rules/runbooks/EtcdEndpointDown.md{{ end }}
            dashboard_url: >-
              {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%q})" (or $labels.etcd_cluster ".+") | query
              }}http://{{ .Labels.instance }}/{{ else }}/d/etcd-probe-cluster?var-etcd_cluster={{ $labels.etcd_cluster }}{{ end }}
        - alert: EtcdProbeSlowWrites
          expr: |-
            min_over_time(etcd_endpoint:etcd_probe_put_slow:ratio5m[9m]) > 0.05
              or max by (etcd_cluster, etcd_endpoint, etcd_member, node) ((etcd_probe_endpoint_state{state="slow"} == 1) * on (job, instance, etcd_cluster, etcd_endpoint) group_left (etcd_member, node) etcd_endpoint:etcd_probe_member:info)
          for: 1m
          keep_firing_for: 2m
          labels:
            severity: warning
          annotations:
            summary: Writes through an etcd endpoint are slow.
            description: >-
              Endpoint {{ $labels.etcd_endpoint }}{{ with $labels.etcd_member }} (member {{ . }}){{ end }} on node {{ $labels.node
              }}, cluster {{ $labels.etcd_cluster }}, answers slowly: {{ range printf
              "etcd_endpoint:etcd_probe_put_slow:ratio5m{etcd_cluster=%q,etcd_endpoint=%q,node=%q}" $labels.etcd_cluster
              $labels.etcd_endpoint $labels.node | query }}{{ .Value | humanizePercentage }}{{ end }} of the successful writes of
              the last five minutes took longer than 100 ms, distance not counted{{ range printf "max by (state)
              ((etcd_probe_endpoint_state{state=\"slow\"} == 1) * on (job, instance, etcd_cluster, etcd_endpoint) group_left
              (etcd_member, node) etcd_endpoint:etcd_probe_member:info{etcd_cluster=%q,etcd_endpoint=%q,node=%q})"
              $labels.etcd_cluster $labels.etcd_endpoint $labels.node | query }}; some of its last ten slots ran out of time or were
              skipped while others succeeded{{ end }}. Do now: {{ range printf "topk(1, max by (first_step)
              ((etcd_probe_endpoint_cause_info == 1) * on (job, instance, etcd_cluster, etcd_endpoint) group_left (etcd_member,
              node) etcd_endpoint:etcd_probe_member:info{etcd_cluster=%q,etcd_endpoint=%q,node=%q}))" $labels.etcd_cluster
              $labels.etcd_endpoint $labels.node | query }}{{ .Labels.first_step }}{{ else }}Relieve the disk of node {{
              $labels.node }}: find what else keeps it busy, such as a backup or a neighbour, and stop that; if all endpoints are
              slow, begin with the leader's node.{{ end }}
            runbook_url: >-
              {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%q})" (or $labels.etcd_cluster ".+") | query
              }}http://{{ .Labels.instance }}/runbooks/EtcdProbeSlowWrites{{ with $labels.etcd_cluster }}?cluster={{ . | urlquery
              }}{{ end }}{{ else
              }}https://github.com/etcd-probe-exporter/etcd-probe-exporter/blob/main/rules/runbooks/EtcdProbeSlowWrites.md{{ end }}
            dashboard_url: >-
              {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%q})" (or $labels.etcd_cluster ".+") | query
              }}http://{{ .Labels.instance }}/{{ else }}/d/etcd-probe-disk?var-etcd_cluster={{ $labels.etcd_cluster }}{{ end }}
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
            summary: An etcd member still claims leadership that it has lost.
            description: >-
              Cluster {{ $labels.etcd_cluster }}: {{ with $labels.etcd_endpoint }}endpoint {{ . }}{{ with $labels.etcd_member }}
              (member {{ . }}){{ end }} on node {{ $labels.node }}{{ else }}a member{{ end }} claims leadership that it has lost.
              Claims: {{ range printf "sort(max by (etcd_endpoint) (etcd_probe_member_raft_term{etcd_cluster=%q} and on
              (etcd_cluster, etcd_endpoint) (etcd_probe_member_is_leader == 1)))" $labels.etcd_cluster | query }}{{
              .Labels.etcd_endpoint }} at term {{ .Value }}; {{ end }}the quorum follows {{ range printf "max by (leader_endpoint,
              leader_name) (etcd_probe_cluster_leader_info{etcd_cluster=%q})" $labels.etcd_cluster | query }}{{
              .Labels.leader_endpoint }}{{ with .Labels.leader_name }} ({{ . }}){{ end }}{{ end }}. The stale one cannot step down,
              most likely because its disk hangs; it cannot commit, so this is no split brain. Do now: {{ $case := "" }}{{ if not
              $labels.etcd_endpoint }}{{ $case = "cluster" }}{{ end }}{{ if eq $case "cluster" }}Stop the member that claims to lead
              at the lowest term, as etcd-probe-exporter check shows it: it commits nothing, so stopping it costs nothing.{{ else
              }}Stop member {{ or $labels.etcd_member $labels.etcd_endpoint }} on node {{ $labels.node }} if it goes on claiming to
              lead: it commits nothing and counts for no quorum, so stopping it costs nothing.{{ end }}
            runbook_url: >-
              {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%q})" (or $labels.etcd_cluster ".+") | query
              }}http://{{ .Labels.instance }}/runbooks/EtcdStaleLeader{{ with $labels.etcd_cluster }}?cluster={{ . | urlquery }}{{
              end }}{{ else
              }}https://github.com/etcd-probe-exporter/etcd-probe-exporter/blob/main/rules/runbooks/EtcdStaleLeader.md{{ end }}
            dashboard_url: >-
              {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%q})" (or $labels.etcd_cluster ".+") | query
              }}http://{{ .Labels.instance }}/{{ else }}/d/etcd-probe-cluster?var-etcd_cluster={{ $labels.etcd_cluster }}{{ end }}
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
            summary: The etcd cluster is under a NOSPACE alarm.
            description: >-
              Cluster {{ $labels.etcd_cluster }}: NOSPACE alarm for {{ with $labels.etcd_member }}member {{ . }} (endpoint {{
              $labels.etcd_endpoint }}, node {{ $labels.node }}){{ else }}member {{ with $labels.alarm_member_id }}{{ . }}{{ else
              }}(not reported){{ end }}{{ end }}. Its database has reached its quota; every write to the cluster is refused until
              space is freed and the alarm disarmed. Do now: Free space: compact the history, defragment one member after the other,
              the leader last, and only then disarm the alarm.
            runbook_url: >-
              {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%q})" (or $labels.etcd_cluster ".+") | query
              }}http://{{ .Labels.instance }}/runbooks/EtcdAlarmNoSpace{{ with $labels.etcd_cluster }}?cluster={{ . | urlquery }}{{
              end }}{{ else
              }}https://github.com/etcd-probe-exporter/etcd-probe-exporter/blob/main/rules/runbooks/EtcdAlarmNoSpace.md{{ end }}
            dashboard_url: >-
              {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%q})" (or $labels.etcd_cluster ".+") | query
              }}http://{{ .Labels.instance }}/{{ else }}/d/etcd-probe-cluster?var-etcd_cluster={{ $labels.etcd_cluster }}{{ end }}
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
            summary: The etcd cluster is under a CORRUPT alarm.
            description: >-
              Cluster {{ $labels.etcd_cluster }}: CORRUPT alarm for {{ with $labels.etcd_member }}member {{ . }} (endpoint {{
              $labels.etcd_endpoint }}, node {{ $labels.node }}){{ else }}member {{ with $labels.alarm_member_id }}{{ . }}{{ else
              }}(not reported){{ end }}{{ end }}. Its data differ from the others'; every write to the cluster is refused. Do not
              restart or defragment before reading the runbook. Do now: Restart and defragment nothing, and copy every member's data
              directory; then find the member whose data differ with etcdctl endpoint hashkv.
            runbook_url: >-
              {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%q})" (or $labels.etcd_cluster ".+") | query
              }}http://{{ .Labels.instance }}/runbooks/EtcdAlarmCorrupt{{ with $labels.etcd_cluster }}?cluster={{ . | urlquery }}{{
              end }}{{ else
              }}https://github.com/etcd-probe-exporter/etcd-probe-exporter/blob/main/rules/runbooks/EtcdAlarmCorrupt.md{{ end }}
            dashboard_url: >-
              {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%q})" (or $labels.etcd_cluster ".+") | query
              }}http://{{ .Labels.instance }}/{{ else }}/d/etcd-probe-cluster?var-etcd_cluster={{ $labels.etcd_cluster }}{{ end }}
    - name: etcd-probe-error-budget
      rules:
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
        - record: etcd_cluster:etcd_probe_cluster_put_slow:ratio5m
          expr: |-
            1 - sum by (etcd_cluster) (rate(etcd_probe_cluster_put_excess_seconds_bucket{le="0.5"}[5m]))
              / (sum by (etcd_cluster) (rate(etcd_probe_cluster_put_excess_seconds_count[5m])) > 0)
              or
            1 - sum by (etcd_cluster) (rate(etcd_probe_cluster_duration_seconds_bucket{operation="put",le="0.5"}[5m]))
              / (sum by (etcd_cluster) (rate(etcd_probe_cluster_duration_seconds_count{operation="put"}[5m])) > 0)
        - record: etcd_cluster:etcd_probe_cluster_put_slow:ratio30m
          expr: |-
            1 - sum by (etcd_cluster) (rate(etcd_probe_cluster_put_excess_seconds_bucket{le="0.5"}[30m]))
              / (sum by (etcd_cluster) (rate(etcd_probe_cluster_put_excess_seconds_count[30m])) > 0)
              or
            1 - sum by (etcd_cluster) (rate(etcd_probe_cluster_duration_seconds_bucket{operation="put",le="0.5"}[30m]))
              / (sum by (etcd_cluster) (rate(etcd_probe_cluster_duration_seconds_count{operation="put"}[30m])) > 0)
        - record: etcd_cluster:etcd_probe_cluster_put_slow:ratio1h
          expr: |-
            1 - sum by (etcd_cluster) (rate(etcd_probe_cluster_put_excess_seconds_bucket{le="0.5"}[1h]))
              / (sum by (etcd_cluster) (rate(etcd_probe_cluster_put_excess_seconds_count[1h])) > 0)
              or
            1 - sum by (etcd_cluster) (rate(etcd_probe_cluster_duration_seconds_bucket{operation="put",le="0.5"}[1h]))
              / (sum by (etcd_cluster) (rate(etcd_probe_cluster_duration_seconds_count{operation="put"}[1h])) > 0)
        - record: etcd_cluster:etcd_probe_cluster_put_slow:ratio6h
          expr: |-
            1 - sum by (etcd_cluster) (rate(etcd_probe_cluster_put_excess_seconds_bucket{le="0.5"}[6h]))
              / (sum by (etcd_cluster) (rate(etcd_probe_cluster_put_excess_seconds_count[6h])) > 0)
              or
            1 - sum by (etcd_cluster) (rate(etcd_probe_cluster_duration_seconds_bucket{operation="put",le="0.5"}[6h]))
              / (sum by (etcd_cluster) (rate(etcd_probe_cluster_duration_seconds_count{operation="put"}[6h])) > 0)
        - record: etcd_cluster:etcd_probe_cluster_put_slow:increase5m
          expr: |-
            sum by (etcd_cluster) (max by (job, instance, etcd_cluster) (increase(etcd_probe_cluster_put_excess_seconds_count[5m])))
              - sum by (etcd_cluster) (max by (job, instance, etcd_cluster) (increase(etcd_probe_cluster_put_excess_seconds_bucket{le="0.5"}[5m])))
              or
            sum by (etcd_cluster) (max by (job, instance, etcd_cluster) (increase(etcd_probe_cluster_duration_seconds_count{operation="put"}[5m])))
              - sum by (etcd_cluster) (max by (job, instance, etcd_cluster) (increase(etcd_probe_cluster_duration_seconds_bucket{operation="put",le="0.5"}[5m])))
        - record: etcd_cluster:etcd_probe_cluster_put_slow:increase30m
          expr: |-
            sum by (etcd_cluster) (max by (job, instance, etcd_cluster) (increase(etcd_probe_cluster_put_excess_seconds_count[30m])))
              - sum by (etcd_cluster) (max by (job, instance, etcd_cluster) (increase(etcd_probe_cluster_put_excess_seconds_bucket{le="0.5"}[30m])))
              or
            sum by (etcd_cluster) (max by (job, instance, etcd_cluster) (increase(etcd_probe_cluster_duration_seconds_count{operation="put"}[30m])))
              - sum by (etcd_cluster) (max by (job, instance, etcd_cluster) (increase(etcd_probe_cluster_duration_seconds_bucket{operation="put",le="0.5"}[30m])))
        - alert: EtcdWriteErrorBudgetBurn
          expr: |-
            etcd_cluster:etcd_probe_cluster_put_failures:ratio1h > 14.4 * 0.001
              and on (etcd_cluster) etcd_cluster:etcd_probe_cluster_put_failures:ratio5m > 14.4 * 0.001
              and on (etcd_cluster) etcd_cluster:etcd_probe_cluster_put_failures:increase5m >= 3
          for: 2m
          keep_firing_for: 2m
          labels:
            severity: critical
          annotations:
            summary: Writes to the etcd cluster fail so often that a month's error budget lasts two days.
            description: >-
              Cluster {{ $labels.etcd_cluster }}: {{ $value | humanizePercentage }} of the writes of the last hour failed on every
              endpoint; 0.1 % are allowed. Do now: Run etcd-probe-exporter report --since 6h, and repair the member that its
              incidents name most often.
            runbook_url: >-
              {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%q})" (or $labels.etcd_cluster ".+") | query
              }}http://{{ .Labels.instance }}/runbooks/EtcdWriteErrorBudgetBurn{{ with $labels.etcd_cluster }}?cluster={{ . |
              urlquery }}{{ end }}{{ else
              }}https://github.com/etcd-probe-exporter/etcd-probe-exporter/blob/main/rules/runbooks/EtcdWriteErrorBudgetBurn.md{{
              end }}
            dashboard_url: >-
              {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%q})" (or $labels.etcd_cluster ".+") | query
              }}http://{{ .Labels.instance }}/{{ else }}/d/etcd-probe-cluster?var-etcd_cluster={{ $labels.etcd_cluster }}{{ end }}
        - alert: EtcdWriteErrorBudgetBurn
          expr: |-
            etcd_cluster:etcd_probe_cluster_put_failures:ratio6h > 6 * 0.001
              and on (etcd_cluster) etcd_cluster:etcd_probe_cluster_put_failures:ratio30m > 6 * 0.001
              and on (etcd_cluster) etcd_cluster:etcd_probe_cluster_put_failures:increase30m >= 5
          for: 15m
          keep_firing_for: 2m
          labels:
            severity: warning
          annotations:
            summary: Writes to the etcd cluster fail so often that a month's error budget lasts five days.
            description: >-
              Cluster {{ $labels.etcd_cluster }}: {{ $value | humanizePercentage }} of the writes of the last six hours failed on
              every endpoint; 0.1 % are allowed. Do now: Run etcd-probe-exporter report --since 6h, and repair the member that its
              incidents name most often.
            runbook_url: >-
              {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%q})" (or $labels.etcd_cluster ".+") | query
              }}http://{{ .Labels.instance }}/runbooks/EtcdWriteErrorBudgetBurn{{ with $labels.etcd_cluster }}?cluster={{ . |
              urlquery }}{{ end }}{{ else
              }}https://github.com/etcd-probe-exporter/etcd-probe-exporter/blob/main/rules/runbooks/EtcdWriteErrorBudgetBurn.md{{
              end }}
            dashboard_url: >-
              {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%q})" (or $labels.etcd_cluster ".+") | query
              }}http://{{ .Labels.instance }}/{{ else }}/d/etcd-probe-cluster?var-etcd_cluster={{ $labels.etcd_cluster }}{{ end }}
        - alert: EtcdWriteLatencyBudgetBurn
          expr: |-
            etcd_cluster:etcd_probe_cluster_put_slow:ratio1h > 14.4 * 0.001
              and on (etcd_cluster) etcd_cluster:etcd_probe_cluster_put_slow:ratio5m > 14.4 * 0.001
              and on (etcd_cluster) etcd_cluster:etcd_probe_cluster_put_slow:increase5m >= 3
          for: 2m
          keep_firing_for: 2m
          labels:
            severity: critical
          annotations:
            summary: Writes to the etcd cluster are so often slow that a month's latency budget lasts two days.
            description: >-
              Cluster {{ $labels.etcd_cluster }}: {{ $value | humanizePercentage }} of the successful writes of the last hour took
              longer than 500 ms, distance not counted; 0.1 % are allowed. Do now: Find the member with the slowest disk on the
              dashboard Disk and network; if it leads, move the leadership to a healthy one with etcdctl move-leader.
            runbook_url: >-
              {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%q})" (or $labels.etcd_cluster ".+") | query
              }}http://{{ .Labels.instance }}/runbooks/EtcdWriteLatencyBudgetBurn{{ with $labels.etcd_cluster }}?cluster={{ . |
              urlquery }}{{ end }}{{ else
              }}https://github.com/etcd-probe-exporter/etcd-probe-exporter/blob/main/rules/runbooks/EtcdWriteLatencyBudgetBurn.md{{
              end }}
            dashboard_url: >-
              {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%q})" (or $labels.etcd_cluster ".+") | query
              }}http://{{ .Labels.instance }}/{{ else }}/d/etcd-probe-disk?var-etcd_cluster={{ $labels.etcd_cluster }}{{ end }}
        - alert: EtcdWriteLatencyBudgetBurn
          expr: |-
            etcd_cluster:etcd_probe_cluster_put_slow:ratio6h > 6 * 0.001
              and on (etcd_cluster) etcd_cluster:etcd_probe_cluster_put_slow:ratio30m > 6 * 0.001
              and on (etcd_cluster) etcd_cluster:etcd_probe_cluster_put_slow:increase30m >= 4
          for: 15m
          keep_firing_for: 2m
          labels:
            severity: warning
          annotations:
            summary: Writes to the etcd cluster are so often slow that a month's latency budget lasts five days.
            description: >-
              Cluster {{ $labels.etcd_cluster }}: {{ $value | humanizePercentage }} of the successful writes of the last six hours
              took longer than 500 ms, distance not counted; 0.1 % are allowed. Do now: Find the member with the slowest disk on the
              dashboard Disk and network; if it leads, move the leadership to a healthy one with etcdctl move-leader.
            runbook_url: >-
              {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%q})" (or $labels.etcd_cluster ".+") | query
              }}http://{{ .Labels.instance }}/runbooks/EtcdWriteLatencyBudgetBurn{{ with $labels.etcd_cluster }}?cluster={{ . |
              urlquery }}{{ end }}{{ else
              }}https://github.com/etcd-probe-exporter/etcd-probe-exporter/blob/main/rules/runbooks/EtcdWriteLatencyBudgetBurn.md{{
              end }}
            dashboard_url: >-
              {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%q})" (or $labels.etcd_cluster ".+") | query
              }}http://{{ .Labels.instance }}/{{ else }}/d/etcd-probe-disk?var-etcd_cluster={{ $labels.etcd_cluster }}{{ end }}
    - name: etcd-probe-upkeep
      rules:
        - record: etcd_cluster:etcd_probe_member_db_size_in_use:growth_per_day
          expr: |-
            deriv(max by (etcd_cluster) (etcd_probe_member_db_size_in_use_bytes)[7d:1h]) * 86400
              and on (etcd_cluster) count_over_time(max by (etcd_cluster) (etcd_probe_member_db_size_in_use_bytes)[7d:1h]) > 120
        - alert: EtcdDatabaseFillingUp
          expr: |-
            max by (etcd_cluster, etcd_endpoint, etcd_member, node) ((etcd_probe_member_db_size_bytes / (etcd_probe_member_db_quota_bytes > 0)) * on (job, instance, etcd_cluster, etcd_endpoint) group_left (etcd_member, node) etcd_endpoint:etcd_probe_member:info) > 0.95
          for: 1m
          keep_firing_for: 2m
          labels:
            severity: critical
          annotations:
            summary: An etcd database is about to reach its quota.
            description: >-
              Endpoint {{ $labels.etcd_endpoint }}{{ with $labels.etcd_member }} (member {{ . }}){{ end }} on node {{ $labels.node
              }}, cluster {{ $labels.etcd_cluster }}, has a database that fills {{ $value | humanizePercentage }} of its quota. At
              100 % etcd raises the NOSPACE alarm and the whole cluster refuses writes until an operator frees space and disarms it.
              Do now: Find and stop what writes so much, then compact, and defragment one member after the other, the leader last,
              before etcd refuses all writes.
            runbook_url: >-
              {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%q})" (or $labels.etcd_cluster ".+") | query
              }}http://{{ .Labels.instance }}/runbooks/EtcdDatabaseFillingUp{{ with $labels.etcd_cluster }}?cluster={{ . | urlquery
              }}{{ end }}{{ else
              }}https://github.com/etcd-probe-exporter/etcd-probe-exporter/blob/main/rules/runbooks/EtcdDatabaseFillingUp.md{{ end
              }}
            dashboard_url: >-
              {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%q})" (or $labels.etcd_cluster ".+") | query
              }}http://{{ .Labels.instance }}/{{ else }}/d/etcd-probe-disk?var-etcd_cluster={{ $labels.etcd_cluster }}{{ end }}
        # Two windows: what grew an hour ago and grows no more is no news.
        - alert: EtcdDatabaseFillingUp
          expr: |-
            max by (etcd_cluster, etcd_endpoint, etcd_member, node) (
              (
                ((etcd_probe_member_db_quota_bytes > 0) - etcd_probe_member_db_size_bytes) / (deriv(etcd_probe_member_db_size_bytes[1h]) > 0) < 14400
                  and on (job, instance, etcd_cluster, etcd_endpoint)
                    ((etcd_probe_member_db_quota_bytes > 0) - etcd_probe_member_db_size_bytes) / (deriv(etcd_probe_member_db_size_bytes[15m]) > 0) < 14400
              ) * on (job, instance, etcd_cluster, etcd_endpoint) group_left (etcd_member, node) etcd_endpoint:etcd_probe_member:info
            )
          for: 15m
          keep_firing_for: 2m
          labels:
            severity: warning
          annotations:
            summary: An etcd database grows so fast that it reaches its quota within hours.
            description: >-
              Endpoint {{ $labels.etcd_endpoint }}{{ with $labels.etcd_member }} (member {{ . }}){{ end }} on node {{ $labels.node
              }}, cluster {{ $labels.etcd_cluster }}, has a database that reaches its quota in {{ $value | humanizeDuration }} if it
              goes on growing as in the last hour, and it still grew in the last 15 minutes. Do now: Find and stop what writes so
              much, then compact, and defragment one member after the other, the leader last, before etcd refuses all writes.
            runbook_url: >-
              {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%q})" (or $labels.etcd_cluster ".+") | query
              }}http://{{ .Labels.instance }}/runbooks/EtcdDatabaseFillingUp{{ with $labels.etcd_cluster }}?cluster={{ . | urlquery
              }}{{ end }}{{ else
              }}https://github.com/etcd-probe-exporter/etcd-probe-exporter/blob/main/rules/runbooks/EtcdDatabaseFillingUp.md{{ end
              }}
            dashboard_url: >-
              {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%q})" (or $labels.etcd_cluster ".+") | query
              }}http://{{ .Labels.instance }}/{{ else }}/d/etcd-probe-disk?var-etcd_cluster={{ $labels.etcd_cluster }}{{ end }}
        # The last day must still show a quarter of the week's growth: what was loaded once is no news.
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
            summary: What an etcd database holds grows steadily and reaches the quota within days.
            description: >-
              Cluster {{ $labels.etcd_cluster }}: the database reaches its quota in {{ $value | humanizeDuration }} if it goes on
              growing as in the last week{{ range printf
              "max(etcd_cluster:etcd_probe_member_db_size_in_use:growth_per_day{etcd_cluster=%q})" $labels.etcd_cluster | query }},
              by {{ .Value | humanize1024 }}B a day{{ end }}. Most often nothing compacts its history. Do now: Find out whether
              anything compacts cluster {{ $labels.etcd_cluster }}, and turn on automatic compaction if nothing does; otherwise find
              what writes more every day.
            runbook_url: >-
              {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%q})" (or $labels.etcd_cluster ".+") | query
              }}http://{{ .Labels.instance }}/runbooks/EtcdDatabaseGrowing{{ with $labels.etcd_cluster }}?cluster={{ . | urlquery
              }}{{ end }}{{ else
              }}https://github.com/etcd-probe-exporter/etcd-probe-exporter/blob/main/rules/runbooks/EtcdDatabaseGrowing.md{{ end }}
            dashboard_url: >-
              {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%q})" (or $labels.etcd_cluster ".+") | query
              }}http://{{ .Labels.instance }}/{{ else }}/d/etcd-probe-disk?var-etcd_cluster={{ $labels.etcd_cluster }}{{ end }}
        - alert: EtcdLearnerLagging
          expr: |-
            max by (etcd_cluster) (etcd_probe_member_raft_applied_index) - on (etcd_cluster) group_right
              max by (etcd_cluster, etcd_endpoint, etcd_member, node) ((etcd_probe_member_raft_applied_index and on (job, instance, etcd_cluster, etcd_endpoint) etcd_probe_member_is_learner == 1) * on (job, instance, etcd_cluster, etcd_endpoint) group_left (etcd_member, node) etcd_endpoint:etcd_probe_member:info)
              > 5000
              or max by (etcd_cluster, etcd_endpoint, etcd_member, node) (
                (etcd_probe_member_is_learner == 1 and on (job, instance, etcd_cluster, etcd_endpoint) etcd_probe_member_is_learner offset 45m == 1) * on (job, instance, etcd_cluster, etcd_endpoint) group_left (etcd_member, node) etcd_endpoint:etcd_probe_member:info
              )
          for: 15m
          keep_firing_for: 2m
          labels:
            severity: warning
          annotations:
            summary: An etcd learner does not catch up, or was never promoted.
            description: >-
              Endpoint {{ $labels.etcd_endpoint }}{{ with $labels.etcd_member }} (member {{ . }}){{ end }} on node {{ $labels.node
              }}, cluster {{ $labels.etcd_cluster }}, is a learner {{ if gt $value 1.0 }}and has been more than 5000 entries behind
              for 15 minutes, {{ $value | printf "%.0f" }} now: it cannot be promoted{{ else }}and has been one for an hour: it has
              no vote until it is promoted{{ end }}. Do now: {{ $case := "" }}{{ if gt $value 1.0 }}{{ $case = "behind" }}{{ end
              }}{{ if eq $case "behind" }}Watch whether member {{ or $labels.etcd_member $labels.etcd_endpoint }} catches up; if it
              does not, look at the disk of node {{ $labels.node }} and at its way to the leader.{{ else }}Promote member {{ or
              $labels.etcd_member $labels.etcd_endpoint }} with etcdctl member promote, or remove it if it is not needed.{{ end }}
            runbook_url: >-
              {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%q})" (or $labels.etcd_cluster ".+") | query
              }}http://{{ .Labels.instance }}/runbooks/EtcdLearnerLagging{{ with $labels.etcd_cluster }}?cluster={{ . | urlquery
              }}{{ end }}{{ else
              }}https://github.com/etcd-probe-exporter/etcd-probe-exporter/blob/main/rules/runbooks/EtcdLearnerLagging.md{{ end }}
            dashboard_url: >-
              {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%q})" (or $labels.etcd_cluster ".+") | query
              }}http://{{ .Labels.instance }}/{{ else }}/d/etcd-probe-cluster?var-etcd_cluster={{ $labels.etcd_cluster }}{{ end }}
        - alert: EtcdCertificateExpiring
          expr: |-
            min by (etcd_cluster, etcd_endpoint, etcd_member, node, side) (
              (
                (etcd_probe_tls_peer_certificate_not_after_timestamp_seconds > 0) - time() < 86400
                  and (etcd_probe_tls_peer_certificate_not_after_timestamp_seconds - time())
                    / (etcd_probe_tls_peer_certificate_not_after_timestamp_seconds - etcd_probe_tls_peer_certificate_not_before_timestamp_seconds) < 0.1
                  or (etcd_probe_tls_peer_chain_not_after_timestamp_seconds > 0) - time() < 86400
                    and etcd_probe_tls_peer_chain_not_after_timestamp_seconds < etcd_probe_tls_peer_certificate_not_after_timestamp_seconds
              ) * on (job, instance, etcd_cluster, etcd_endpoint) group_left (etcd_member, node) etcd_endpoint:etcd_probe_member:info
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
            summary: A certificate of the etcd cluster, or of its prober, is about to expire.
            description: >-
              Cluster {{ $labels.etcd_cluster }}: the certificate of {{ with $labels.etcd_endpoint }}endpoint {{ . }}{{ with
              $labels.etcd_member }} (member {{ . }}){{ end }} on node {{ $labels.node }} ({{ $labels.side }} side), or of a CA in
              its chain,{{ else }}the exporter itself{{ end }} is valid for another {{ $value | humanizeDuration }}. After that,
              connections that need it fail; members that cannot connect to each other lose the quorum. Do now: {{ $case :=
              $labels.side }}{{ if eq $case "client" }}Renew the certificate that {{ $labels.etcd_endpoint }} shows its clients, or
              the CA behind it if that is what ends; for a renewed certificate etcd needs no restart.{{ else if eq $case "peer"
              }}Renew the certificate that member {{ or $labels.etcd_member $labels.etcd_endpoint }} shows the other members, or the
              CA behind it if that is what ends; for a renewed certificate etcd needs no restart.{{ else if eq $case "credentials"
              }}Correct the exporter's credential files: CA, certificate and key must belong together; it reads them again by
              itself.{{ else }}Renew the exporter's client certificate for cluster {{ $labels.etcd_cluster }}; it reads the files
              again by itself.{{ end }}
            runbook_url: >-
              {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%q})" (or $labels.etcd_cluster ".+") | query
              }}http://{{ .Labels.instance }}/runbooks/EtcdCertificateExpiring{{ with $labels.etcd_cluster }}?cluster={{ . |
              urlquery }}{{ end }}{{ else
              }}https://github.com/etcd-probe-exporter/etcd-probe-exporter/blob/main/rules/runbooks/EtcdCertificateExpiring.md{{ end
              }}
            dashboard_url: >-
              {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%q})" (or $labels.etcd_cluster ".+") | query
              }}http://{{ .Labels.instance }}/{{ else }}/d/etcd-probe-cluster?var-etcd_cluster={{ $labels.etcd_cluster }}{{ end }}
        - alert: EtcdCertificateExpiring
          expr: |-
            min by (etcd_cluster, etcd_endpoint, etcd_member, node, side) (
              (
                (etcd_probe_tls_peer_certificate_not_after_timestamp_seconds > 0) - time() < 2592000
                  and (etcd_probe_tls_peer_certificate_not_after_timestamp_seconds - time())
                    / (etcd_probe_tls_peer_certificate_not_after_timestamp_seconds - etcd_probe_tls_peer_certificate_not_before_timestamp_seconds) < 0.333
                  or (etcd_probe_tls_peer_chain_not_after_timestamp_seconds > 0) - time() < 2592000
                    and etcd_probe_tls_peer_chain_not_after_timestamp_seconds < etcd_probe_tls_peer_certificate_not_after_timestamp_seconds
              ) * on (job, instance, etcd_cluster, etcd_endpoint) group_left (etcd_member, node) etcd_endpoint:etcd_probe_member:info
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
            summary: A certificate of the etcd cluster, or of its prober, expires soon.
            description: >-
              Cluster {{ $labels.etcd_cluster }}: the certificate of {{ with $labels.etcd_endpoint }}endpoint {{ . }}{{ with
              $labels.etcd_member }} (member {{ . }}){{ end }} on node {{ $labels.node }} ({{ $labels.side }} side), or of a CA in
              its chain,{{ else }}the exporter itself{{ end }} is valid for another {{ $value | humanizeDuration }}. Do now: {{
              $case := $labels.side }}{{ if eq $case "client" }}Renew the certificate that {{ $labels.etcd_endpoint }} shows its
              clients, or the CA behind it if that is what ends; for a renewed certificate etcd needs no restart.{{ else if eq $case
              "peer" }}Renew the certificate that member {{ or $labels.etcd_member $labels.etcd_endpoint }} shows the other members,
              or the CA behind it if that is what ends; for a renewed certificate etcd needs no restart.{{ else if eq $case
              "credentials" }}Correct the exporter's credential files: CA, certificate and key must belong together; it reads them
              again by itself.{{ else }}Renew the exporter's client certificate for cluster {{ $labels.etcd_cluster }}; it reads the
              files again by itself.{{ end }}
            runbook_url: >-
              {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%q})" (or $labels.etcd_cluster ".+") | query
              }}http://{{ .Labels.instance }}/runbooks/EtcdCertificateExpiring{{ with $labels.etcd_cluster }}?cluster={{ . |
              urlquery }}{{ end }}{{ else
              }}https://github.com/etcd-probe-exporter/etcd-probe-exporter/blob/main/rules/runbooks/EtcdCertificateExpiring.md{{ end
              }}
            dashboard_url: >-
              {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%q})" (or $labels.etcd_cluster ".+") | query
              }}http://{{ .Labels.instance }}/{{ else }}/d/etcd-probe-cluster?var-etcd_cluster={{ $labels.etcd_cluster }}{{ end }}
        # The value is the age of the newest one; without any it is 1, and 0 where the files cannot be listed.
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
            summary: There is no recent backup of the etcd cluster.
            description: >-
              Cluster {{ $labels.etcd_cluster }}: {{ if gt $value 1.0 }}the newest backup among {{ $labels.pattern }} is {{ $value |
              humanizeDuration }} old.{{ else if eq $value 1.0 }}no complete file matches {{ $labels.pattern }}.{{ else }}the files
              {{ $labels.pattern }} cannot be listed, so it is not known whether there is a backup.{{ end }} Do now: {{ $case := ""
              }}{{ if eq $value 0.0 }}{{ $case = "not_listed" }}{{ end }}{{ if eq $case "not_listed" }}Find out why the exporter
              cannot list the backups of cluster {{ $labels.etcd_cluster }}: a mount that hangs or is gone, a path that was changed,
              or its permissions.{{ else }}Take a backup of cluster {{ $labels.etcd_cluster }} by hand with etcdctl snapshot save,
              then find out why the regular one did not come.{{ end }}
            runbook_url: >-
              {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%q})" (or $labels.etcd_cluster ".+") | query
              }}http://{{ .Labels.instance }}/runbooks/EtcdBackupOld{{ with $labels.etcd_cluster }}?cluster={{ . | urlquery }}{{ end
              }}{{ else }}https://github.com/etcd-probe-exporter/etcd-probe-exporter/blob/main/rules/runbooks/EtcdBackupOld.md{{ end
              }}
            dashboard_url: >-
              {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%q})" (or $labels.etcd_cluster ".+") | query
              }}http://{{ .Labels.instance }}/{{ else }}/d/etcd-probe-cluster?var-etcd_cluster={{ $labels.etcd_cluster }}{{ end }}
        - alert: EtcdBackupSmall
          expr: |-
            max by (etcd_cluster, pattern) (etcd_probe_backup_newest_size_bytes > 0)
              / max by (etcd_cluster, pattern) (etcd_probe_backup_usual_size_bytes > 0) < 0.5
          for: 15m
          keep_firing_for: 2m
          labels:
            severity: warning
          annotations:
            summary: The newest backup of the etcd cluster is much smaller than those before it.
            description: >-
              Cluster {{ $labels.etcd_cluster }}: the newest backup among {{ $labels.pattern }} has {{ $value | humanizePercentage
              }} of the usual size. It was cut off, or much has been deleted from the database since. Do now: Check the newest
              backup of cluster {{ $labels.etcd_cluster }} with etcdutl snapshot status, and take another one by hand if it is
              damaged.
            runbook_url: >-
              {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%q})" (or $labels.etcd_cluster ".+") | query
              }}http://{{ .Labels.instance }}/runbooks/EtcdBackupSmall{{ with $labels.etcd_cluster }}?cluster={{ . | urlquery }}{{
              end }}{{ else
              }}https://github.com/etcd-probe-exporter/etcd-probe-exporter/blob/main/rules/runbooks/EtcdBackupSmall.md{{ end }}
            dashboard_url: >-
              {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%q})" (or $labels.etcd_cluster ".+") | query
              }}http://{{ .Labels.instance }}/{{ else }}/d/etcd-probe-cluster?var-etcd_cluster={{ $labels.etcd_cluster }}{{ end }}
    - name: etcd-server
      rules:
        - alert: EtcdWalFsyncSlow
          expr: |-
            histogram_quantile(0.99, rate(etcd_disk_wal_fsync_duration_seconds_bucket[5m])) > 0.025
          for: 10m
          keep_firing_for: 2m
          labels:
            severity: warning
            node: '{{ with $labels.node }}{{ . }}{{ else }}{{ $labels.instance | reReplaceAll ":[0-9]+$" "" }}{{ end }}'
          annotations:
            summary: Fdatasync of the write-ahead log is slow on an etcd member.
            description: >-
              Member {{ $labels.instance }}{{ with $labels.etcd_member }} ({{ . }}){{ end }} on node {{ with $labels.node }}{{ .
              }}{{ else }}{{ $labels.instance | reReplaceAll ":[0-9]+$" "" }}{{ end }} of {{ with $labels.etcd_cluster }}cluster {{
              . }}{{ else }}job {{ $labels.job }}{{ end }}: the 99th percentile of fdatasync of the write-ahead log over 5 minutes
              is {{ $value | humanizeDuration }}, above 25 ms. Do now: Find what else uses the disk of node {{ with $labels.node
              }}{{ . }}{{ else }}{{ $labels.instance | reReplaceAll ":[0-9]+$" "" }}{{ end }}, and stop that; if member {{ or
              $labels.etcd_member $labels.instance }} leads, move the leadership to one with a healthy disk with etcdctl
              move-leader.
            runbook_url: >-
              {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%q})" (or $labels.etcd_cluster ".+") | query
              }}http://{{ .Labels.instance }}/runbooks/EtcdWalFsyncSlow{{ with $labels.etcd_cluster }}?cluster={{ . | urlquery }}{{
              end }}{{ else
              }}https://github.com/etcd-probe-exporter/etcd-probe-exporter/blob/main/rules/runbooks/EtcdWalFsyncSlow.md{{ end }}
            dashboard_url: >-
              {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%q})" (or $labels.etcd_cluster ".+") | query
              }}http://{{ .Labels.instance }}/{{ else }}/d/etcd-probe-disk?var-etcd_cluster={{ $labels.etcd_cluster }}{{ end }}
        - alert: EtcdWalFsyncSlow
          expr: |-
            histogram_quantile(0.99, rate(etcd_disk_wal_fsync_duration_seconds_bucket[5m])) > 0.5
          for: 2m
          keep_firing_for: 2m
          labels:
            severity: critical
            node: '{{ with $labels.node }}{{ . }}{{ else }}{{ $labels.instance | reReplaceAll ":[0-9]+$" "" }}{{ end }}'
          annotations:
            summary: Fdatasync of the write-ahead log is slow on an etcd member.
            description: >-
              Member {{ $labels.instance }}{{ with $labels.etcd_member }} ({{ . }}){{ end }} on node {{ with $labels.node }}{{ .
              }}{{ else }}{{ $labels.instance | reReplaceAll ":[0-9]+$" "" }}{{ end }} of {{ with $labels.etcd_cluster }}cluster {{
              . }}{{ else }}job {{ $labels.job }}{{ end }}: the 99th percentile of fdatasync of the write-ahead log over 5 minutes
              is {{ $value | humanizeDuration }}, above 500 ms. Leaders lose their term over a disk like this. Do now: Find what
              else uses the disk of node {{ with $labels.node }}{{ . }}{{ else }}{{ $labels.instance | reReplaceAll ":[0-9]+$" ""
              }}{{ end }}, and stop that; if member {{ or $labels.etcd_member $labels.instance }} leads, move the leadership to one
              with a healthy disk with etcdctl move-leader.
            runbook_url: >-
              {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%q})" (or $labels.etcd_cluster ".+") | query
              }}http://{{ .Labels.instance }}/runbooks/EtcdWalFsyncSlow{{ with $labels.etcd_cluster }}?cluster={{ . | urlquery }}{{
              end }}{{ else
              }}https://github.com/etcd-probe-exporter/etcd-probe-exporter/blob/main/rules/runbooks/EtcdWalFsyncSlow.md{{ end }}
            dashboard_url: >-
              {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%q})" (or $labels.etcd_cluster ".+") | query
              }}http://{{ .Labels.instance }}/{{ else }}/d/etcd-probe-disk?var-etcd_cluster={{ $labels.etcd_cluster }}{{ end }}
        - alert: EtcdBackendCommitSlow
          expr: |-
            histogram_quantile(0.99, rate(etcd_disk_backend_commit_duration_seconds_bucket[5m])) > 0.025
          for: 10m
          keep_firing_for: 2m
          labels:
            severity: warning
            node: '{{ with $labels.node }}{{ . }}{{ else }}{{ $labels.instance | reReplaceAll ":[0-9]+$" "" }}{{ end }}'
          annotations:
            summary: Commits of the database are slow on an etcd member.
            description: >-
              Member {{ $labels.instance }}{{ with $labels.etcd_member }} ({{ . }}){{ end }} on node {{ with $labels.node }}{{ .
              }}{{ else }}{{ $labels.instance | reReplaceAll ":[0-9]+$" "" }}{{ end }} of {{ with $labels.etcd_cluster }}cluster {{
              . }}{{ else }}job {{ $labels.job }}{{ end }}: the 99th percentile of commits of the database over 5 minutes is {{
              $value | humanizeDuration }}, above 25 ms. Do now: Find what else uses the disk of node {{ with $labels.node }}{{ .
              }}{{ else }}{{ $labels.instance | reReplaceAll ":[0-9]+$" "" }}{{ end }}, and stop that; if member {{ or
              $labels.etcd_member $labels.instance }} leads, move the leadership to one with a healthy disk with etcdctl
              move-leader.
            runbook_url: >-
              {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%q})" (or $labels.etcd_cluster ".+") | query
              }}http://{{ .Labels.instance }}/runbooks/EtcdBackendCommitSlow{{ with $labels.etcd_cluster }}?cluster={{ . | urlquery
              }}{{ end }}{{ else
              }}https://github.com/etcd-probe-exporter/etcd-probe-exporter/blob/main/rules/runbooks/EtcdBackendCommitSlow.md{{ end
              }}
            dashboard_url: >-
              {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%q})" (or $labels.etcd_cluster ".+") | query
              }}http://{{ .Labels.instance }}/{{ else }}/d/etcd-probe-disk?var-etcd_cluster={{ $labels.etcd_cluster }}{{ end }}
        - alert: EtcdBackendCommitSlow
          expr: |-
            histogram_quantile(0.99, rate(etcd_disk_backend_commit_duration_seconds_bucket[5m])) > 0.25
          for: 2m
          keep_firing_for: 2m
          labels:
            severity: critical
            node: '{{ with $labels.node }}{{ . }}{{ else }}{{ $labels.instance | reReplaceAll ":[0-9]+$" "" }}{{ end }}'
          annotations:
            summary: Commits of the database are slow on an etcd member.
            description: >-
              Member {{ $labels.instance }}{{ with $labels.etcd_member }} ({{ . }}){{ end }} on node {{ with $labels.node }}{{ .
              }}{{ else }}{{ $labels.instance | reReplaceAll ":[0-9]+$" "" }}{{ end }} of {{ with $labels.etcd_cluster }}cluster {{
              . }}{{ else }}job {{ $labels.job }}{{ end }}: the 99th percentile of commits of the database over 5 minutes is {{
              $value | humanizeDuration }}, above 250 ms. Leaders lose their term over a disk like this. Do now: Find what else uses
              the disk of node {{ with $labels.node }}{{ . }}{{ else }}{{ $labels.instance | reReplaceAll ":[0-9]+$" "" }}{{ end }},
              and stop that; if member {{ or $labels.etcd_member $labels.instance }} leads, move the leadership to one with a
              healthy disk with etcdctl move-leader.
            runbook_url: >-
              {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%q})" (or $labels.etcd_cluster ".+") | query
              }}http://{{ .Labels.instance }}/runbooks/EtcdBackendCommitSlow{{ with $labels.etcd_cluster }}?cluster={{ . | urlquery
              }}{{ end }}{{ else
              }}https://github.com/etcd-probe-exporter/etcd-probe-exporter/blob/main/rules/runbooks/EtcdBackendCommitSlow.md{{ end
              }}
            dashboard_url: >-
              {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%q})" (or $labels.etcd_cluster ".+") | query
              }}http://{{ .Labels.instance }}/{{ else }}/d/etcd-probe-disk?var-etcd_cluster={{ $labels.etcd_cluster }}{{ end }}
        # With --unsafe-no-fsync a member counts no fsync at all, and its own proposals go on.
        # Nor does one to which no entries come: where it is probed, the exporter says so, and EtcdEndpointWriteStalled pages.
        - alert: EtcdDiskStalled
          expr: |-
            increase(etcd_disk_wal_fsync_duration_seconds_count[2m]) == 0
              and on (job, cluster, etcd_cluster) max by (job, cluster, etcd_cluster) (delta(etcd_server_proposals_committed_total[2m])) > 0
              and on (job, instance, etcd_member) min_over_time(etcd_server_has_leader[2m]) == 1
              unless on (job, instance, etcd_member) delta(etcd_server_proposals_committed_total[2m]) > 0
              unless on (etcd_cluster, etcd_endpoint) last_over_time(etcd_probe_endpoint_cause_info{cause=~"entries_lost|log_unread"}[2m])
          for: 30s
          keep_firing_for: 2m
          labels:
            severity: critical
            node: '{{ with $labels.node }}{{ . }}{{ else }}{{ $labels.instance | reReplaceAll ":[0-9]+$" "" }}{{ end }}'
          annotations:
            summary: The disk of one etcd member hangs.
            description: >-
              Member {{ $labels.instance }}{{ with $labels.etcd_member }} ({{ . }}){{ end }} on node {{ with $labels.node }}{{ .
              }}{{ else }}{{ $labels.instance | reReplaceAll ":[0-9]+$" "" }}{{ end }} of {{ with $labels.etcd_cluster }}cluster {{
              . }}{{ else }}job {{ $labels.job }}{{ end }} has completed no fdatasync for 2 minutes while the cluster commits, and
              still says that it has a leader: a write to its disk does not return. Its latency histograms are silent for the same
              reason. Do now: Stop member {{ or $labels.etcd_member $labels.instance }} on node {{ with $labels.node }}{{ . }}{{
              else }}{{ $labels.instance | reReplaceAll ":[0-9]+$" "" }}{{ end }}: its disk hangs, it serves no writes and counts
              for no quorum, so stopping it costs nothing and lets clients move on.
            runbook_url: >-
              {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%q})" (or $labels.etcd_cluster ".+") | query
              }}http://{{ .Labels.instance }}/runbooks/EtcdDiskStalled{{ with $labels.etcd_cluster }}?cluster={{ . | urlquery }}{{
              end }}{{ else
              }}https://github.com/etcd-probe-exporter/etcd-probe-exporter/blob/main/rules/runbooks/EtcdDiskStalled.md{{ end }}
            dashboard_url: >-
              {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%q})" (or $labels.etcd_cluster ".+") | query
              }}http://{{ .Labels.instance }}/{{ else }}/d/etcd-probe-disk?var-etcd_cluster={{ $labels.etcd_cluster }}{{ end }}
        - alert: EtcdProbeBucketsMissing
          expr: |-
            etcd_server_has_leader unless on (job, instance) etcd_disk_wal_fsync_duration_seconds_bucket{le="+Inf"}
          for: 15m
          keep_firing_for: 2m
          labels:
            severity: warning
            node: '{{ with $labels.node }}{{ . }}{{ else }}{{ $labels.instance | reReplaceAll ":[0-9]+$" "" }}{{ end }}'
          annotations:
            summary: Prometheus keeps no classic histograms of etcd.
            description: >-
              Member {{ $labels.instance }}{{ with $labels.etcd_member }} ({{ . }}){{ end }} on node {{ with $labels.node }}{{ .
              }}{{ else }}{{ $labels.instance | reReplaceAll ":[0-9]+$" "" }}{{ end }} of {{ with $labels.etcd_cluster }}cluster {{
              . }}{{ else }}job {{ $labels.job }}{{ end }}: its histograms are not stored, or only as native ones, so
              EtcdWalFsyncSlow, EtcdBackendCommitSlow, EtcdPeerNetworkSlow and EtcdDiskStalled cannot fire for it. Do now: Set
              always_scrape_classic_histograms: true in the job of Prometheus that scrapes them; before Prometheus 3 it is
              scrape_classic_histograms.
            runbook_url: >-
              {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%q})" (or $labels.etcd_cluster ".+") | query
              }}http://{{ .Labels.instance }}/runbooks/EtcdProbeBucketsMissing{{ with $labels.etcd_cluster }}?cluster={{ . |
              urlquery }}{{ end }}{{ else
              }}https://github.com/etcd-probe-exporter/etcd-probe-exporter/blob/main/rules/runbooks/EtcdProbeBucketsMissing.md{{ end
              }}
            dashboard_url: >-
              {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%q})" (or $labels.etcd_cluster ".+") | query
              }}http://{{ .Labels.instance }}/{{ else }}/d/etcd-probe-disk?var-etcd_cluster={{ $labels.etcd_cluster }}{{ end }}
        - alert: EtcdHeartbeatsLate
          expr: |-
            increase(etcd_server_heartbeat_send_failures_total[15m]) > 3
          for: 5m
          keep_firing_for: 2m
          labels:
            severity: warning
            node: '{{ with $labels.node }}{{ . }}{{ else }}{{ $labels.instance | reReplaceAll ":[0-9]+$" "" }}{{ end }}'
          annotations:
            summary: An etcd leader sends its heartbeats late.
            description: >-
              Member {{ $labels.instance }}{{ with $labels.etcd_member }} ({{ . }}){{ end }} on node {{ with $labels.node }}{{ .
              }}{{ else }}{{ $labels.instance | reReplaceAll ":[0-9]+$" "" }}{{ end }} of {{ with $labels.etcd_cluster }}cluster {{
              . }}{{ else }}job {{ $labels.job }}{{ end }} failed to send {{ $value | printf "%.0f" }} heartbeats on time in 15
              minutes: its disk or its CPU is overloaded, and followers are about to call elections. Do now: Take other load off the
              disk and the CPU of node {{ with $labels.node }}{{ . }}{{ else }}{{ $labels.instance | reReplaceAll ":[0-9]+$" "" }}{{
              end }}, and take away etcd's CPU limit if it has one.
            runbook_url: >-
              {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%q})" (or $labels.etcd_cluster ".+") | query
              }}http://{{ .Labels.instance }}/runbooks/EtcdHeartbeatsLate{{ with $labels.etcd_cluster }}?cluster={{ . | urlquery
              }}{{ end }}{{ else
              }}https://github.com/etcd-probe-exporter/etcd-probe-exporter/blob/main/rules/runbooks/EtcdHeartbeatsLate.md{{ end }}
            dashboard_url: >-
              {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%q})" (or $labels.etcd_cluster ".+") | query
              }}http://{{ .Labels.instance }}/{{ else }}/d/etcd-probe-disk?var-etcd_cluster={{ $labels.etcd_cluster }}{{ end }}
        - alert: EtcdPeerNetworkSlow
          expr: |-
            histogram_quantile(0.99, rate(etcd_network_peer_round_trip_time_seconds_bucket[5m])) > 0.15
          for: 10m
          keep_firing_for: 2m
          labels:
            severity: warning
            node: '{{ with $labels.node }}{{ . }}{{ else }}{{ $labels.instance | reReplaceAll ":[0-9]+$" "" }}{{ end }}'
          annotations:
            summary: The network between two etcd members is slow.
            description: >-
              Member {{ $labels.instance }}{{ with $labels.etcd_member }} ({{ . }}){{ end }} on node {{ with $labels.node }}{{ .
              }}{{ else }}{{ $labels.instance | reReplaceAll ":[0-9]+$" "" }}{{ end }} of {{ with $labels.etcd_cluster }}cluster {{
              . }}{{ else }}job {{ $labels.job }}{{ end }}: the 99th percentile of the round trip to peer {{ $labels.To }} over 5
              minutes is {{ $value | humanizeDuration }}, above 150 ms. Do now: Look at the network link of node {{ with
              $labels.node }}{{ . }}{{ else }}{{ $labels.instance | reReplaceAll ":[0-9]+$" "" }}{{ end }}: a speed of 100 Mbit,
              errors or a full uplink slow every write down.
            runbook_url: >-
              {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%q})" (or $labels.etcd_cluster ".+") | query
              }}http://{{ .Labels.instance }}/runbooks/EtcdPeerNetworkSlow{{ with $labels.etcd_cluster }}?cluster={{ . | urlquery
              }}{{ end }}{{ else
              }}https://github.com/etcd-probe-exporter/etcd-probe-exporter/blob/main/rules/runbooks/EtcdPeerNetworkSlow.md{{ end }}
            dashboard_url: >-
              {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%q})" (or $labels.etcd_cluster ".+") | query
              }}http://{{ .Labels.instance }}/{{ else }}/d/etcd-probe-disk?var-etcd_cluster={{ $labels.etcd_cluster }}{{ end }}
        - alert: EtcdWatchersSlow
          expr: |-
            etcd_debugging_mvcc_slow_watcher_total > 0
              or etcd_debugging_mvcc_pending_events_total > 10000
          for: 15m
          keep_firing_for: 2m
          labels:
            severity: warning
            node: '{{ with $labels.node }}{{ . }}{{ else }}{{ $labels.instance | reReplaceAll ":[0-9]+$" "" }}{{ end }}'
          annotations:
            summary: Watchers of an etcd member do not keep up.
            description: >-
              Member {{ $labels.instance }}{{ with $labels.etcd_member }} ({{ . }}){{ end }} on node {{ with $labels.node }}{{ .
              }}{{ else }}{{ $labels.instance | reReplaceAll ":[0-9]+$" "" }}{{ end }} of {{ with $labels.etcd_cluster }}cluster {{
              . }}{{ else }}job {{ $labels.job }}{{ end }}: {{ $value | printf "%.0f" }} watchers that are behind, or events that
              wait for them, for 15 minutes. Their clients see an old state of the keys, and the member keeps the events in memory.
              Do now: Find the client on node {{ with $labels.node }}{{ . }}{{ else }}{{ $labels.instance | reReplaceAll ":[0-9]+$"
              "" }}{{ end }} that does not read its watches, by a full Send-Q in ss -tn, and restart that client, not the member.
            runbook_url: >-
              {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%q})" (or $labels.etcd_cluster ".+") | query
              }}http://{{ .Labels.instance }}/runbooks/EtcdWatchersSlow{{ with $labels.etcd_cluster }}?cluster={{ . | urlquery }}{{
              end }}{{ else
              }}https://github.com/etcd-probe-exporter/etcd-probe-exporter/blob/main/rules/runbooks/EtcdWatchersSlow.md{{ end }}
            dashboard_url: >-
              {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%q})" (or $labels.etcd_cluster ".+") | query
              }}http://{{ .Labels.instance }}/{{ else }}/d/etcd-probe-cluster?var-etcd_cluster={{ $labels.etcd_cluster }}{{ end }}
        # The series appears with the first failure, and then has not increased yet.
        - alert: EtcdSnapshotSendFailing
          expr: |-
            increase(etcd_network_snapshot_send_failures[15m]) > 0
              or etcd_network_snapshot_send_failures > 0 unless etcd_network_snapshot_send_failures offset 15m
          keep_firing_for: 2m
          labels:
            severity: warning
            node: '{{ with $labels.node }}{{ . }}{{ else }}{{ $labels.instance | reReplaceAll ":[0-9]+$" "" }}{{ end }}'
          annotations:
            summary: An etcd leader cannot send its snapshot to a member that needs it.
            description: >-
              Member {{ $labels.instance }}{{ with $labels.etcd_member }} ({{ . }}){{ end }} on node {{ with $labels.node }}{{ .
              }}{{ else }}{{ $labels.instance | reReplaceAll ":[0-9]+$" "" }}{{ end }} of {{ with $labels.etcd_cluster }}cluster {{
              . }}{{ else }}job {{ $labels.job }}{{ end }} failed to send a snapshot of the database to peer {{ $labels.To }} within
              the last 15 minutes: that member is too far behind to follow by the log alone, and cannot take part until it has one.
              Do now: Make room on the disk of the member that receives the snapshot: it needs the size of the database twice.
            runbook_url: >-
              {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%q})" (or $labels.etcd_cluster ".+") | query
              }}http://{{ .Labels.instance }}/runbooks/EtcdSnapshotSendFailing{{ with $labels.etcd_cluster }}?cluster={{ . |
              urlquery }}{{ end }}{{ else
              }}https://github.com/etcd-probe-exporter/etcd-probe-exporter/blob/main/rules/runbooks/EtcdSnapshotSendFailing.md{{ end
              }}
            dashboard_url: >-
              {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%q})" (or $labels.etcd_cluster ".+") | query
              }}http://{{ .Labels.instance }}/{{ else }}/d/etcd-probe-disk?var-etcd_cluster={{ $labels.etcd_cluster }}{{ end }}
        - alert: EtcdDatabaseQuotaLow
          expr: |-
            last_over_time(etcd_mvcc_db_total_size_in_bytes[5m])
              / on (job, instance, etcd_member) group_left max by (job, instance, etcd_member) (last_over_time(etcd_server_quota_backend_bytes[5m]) > 0) > 0.8
          for: 10m
          keep_firing_for: 2m
          labels:
            severity: warning
            node: '{{ with $labels.node }}{{ . }}{{ else }}{{ $labels.instance | reReplaceAll ":[0-9]+$" "" }}{{ end }}'
          annotations:
            summary: An etcd database is about to reach its quota.
            description: >-
              Member {{ $labels.instance }}{{ with $labels.etcd_member }} ({{ . }}){{ end }} on node {{ with $labels.node }}{{ .
              }}{{ else }}{{ $labels.instance | reReplaceAll ":[0-9]+$" "" }}{{ end }} of {{ with $labels.etcd_cluster }}cluster {{
              . }}{{ else }}job {{ $labels.job }}{{ end }}: the database fills {{ $value | humanizePercentage }} of its quota; at
              100 % etcd refuses all writes. Do now: Compact, and defragment one member after the other, the leader last; if the
              data are wanted, raise the quota.
            runbook_url: >-
              {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%q})" (or $labels.etcd_cluster ".+") | query
              }}http://{{ .Labels.instance }}/runbooks/EtcdDatabaseQuotaLow{{ with $labels.etcd_cluster }}?cluster={{ . | urlquery
              }}{{ end }}{{ else
              }}https://github.com/etcd-probe-exporter/etcd-probe-exporter/blob/main/rules/runbooks/EtcdDatabaseQuotaLow.md{{ end }}
            dashboard_url: >-
              {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%q})" (or $labels.etcd_cluster ".+") | query
              }}http://{{ .Labels.instance }}/{{ else }}/d/etcd-probe-disk?var-etcd_cluster={{ $labels.etcd_cluster }}{{ end }}
        # Where the probes know the quota, they report it.
        - alert: EtcdDatabaseFillingUp
          expr: |-
            last_over_time(etcd_mvcc_db_total_size_in_bytes[5m])
              / on (job, instance, etcd_member) group_left max by (job, instance, etcd_member) (last_over_time(etcd_server_quota_backend_bytes[5m]) > 0) > 0.95
              unless on (etcd_cluster, etcd_endpoint) etcd_probe_member_db_quota_bytes
          for: 1m
          keep_firing_for: 2m
          labels:
            severity: critical
            node: '{{ with $labels.node }}{{ . }}{{ else }}{{ $labels.instance | reReplaceAll ":[0-9]+$" "" }}{{ end }}'
          annotations:
            summary: An etcd database is about to reach its quota.
            description: >-
              Member {{ $labels.instance }}{{ with $labels.etcd_member }} ({{ . }}){{ end }} on node {{ with $labels.node }}{{ .
              }}{{ else }}{{ $labels.instance | reReplaceAll ":[0-9]+$" "" }}{{ end }} of {{ with $labels.etcd_cluster }}cluster {{
              . }}{{ else }}job {{ $labels.job }}{{ end }}: the database fills {{ $value | humanizePercentage }} of its quota. At
              100 % etcd raises the NOSPACE alarm and the whole cluster refuses writes until an operator frees space and disarms it.
              Do now: Find and stop what writes so much, then compact, and defragment one member after the other, the leader last,
              before etcd refuses all writes.
            runbook_url: >-
              {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%q})" (or $labels.etcd_cluster ".+") | query
              }}http://{{ .Labels.instance }}/runbooks/EtcdDatabaseFillingUp{{ with $labels.etcd_cluster }}?cluster={{ . | urlquery
              }}{{ end }}{{ else
              }}https://github.com/etcd-probe-exporter/etcd-probe-exporter/blob/main/rules/runbooks/EtcdDatabaseFillingUp.md{{ end
              }}
            dashboard_url: >-
              {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%q})" (or $labels.etcd_cluster ".+") | query
              }}http://{{ .Labels.instance }}/{{ else }}/d/etcd-probe-disk?var-etcd_cluster={{ $labels.etcd_cluster }}{{ end }}
        - alert: EtcdDatabaseFillingUp
          expr: |-
            (max by (job, instance, etcd_member) (etcd_server_quota_backend_bytes > 0) - on (job, instance, etcd_member) group_right etcd_mvcc_db_total_size_in_bytes)
              / (deriv(etcd_mvcc_db_total_size_in_bytes[1h]) > 0) < 14400
              and (max by (job, instance, etcd_member) (etcd_server_quota_backend_bytes > 0) - on (job, instance, etcd_member) group_right etcd_mvcc_db_total_size_in_bytes)
                / (deriv(etcd_mvcc_db_total_size_in_bytes[15m]) > 0) < 14400
              unless on (etcd_cluster, etcd_endpoint) etcd_probe_member_db_quota_bytes
          for: 15m
          keep_firing_for: 2m
          labels:
            severity: warning
            node: '{{ with $labels.node }}{{ . }}{{ else }}{{ $labels.instance | reReplaceAll ":[0-9]+$" "" }}{{ end }}'
          annotations:
            summary: An etcd database grows so fast that it reaches its quota within hours.
            description: >-
              Member {{ $labels.instance }}{{ with $labels.etcd_member }} ({{ . }}){{ end }} on node {{ with $labels.node }}{{ .
              }}{{ else }}{{ $labels.instance | reReplaceAll ":[0-9]+$" "" }}{{ end }} of {{ with $labels.etcd_cluster }}cluster {{
              . }}{{ else }}job {{ $labels.job }}{{ end }}: the database reaches its quota in {{ $value | humanizeDuration }} if it
              goes on growing as in the last hour, and it still grew in the last 15 minutes. Do now: Find and stop what writes so
              much, then compact, and defragment one member after the other, the leader last, before etcd refuses all writes.
            runbook_url: >-
              {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%q})" (or $labels.etcd_cluster ".+") | query
              }}http://{{ .Labels.instance }}/runbooks/EtcdDatabaseFillingUp{{ with $labels.etcd_cluster }}?cluster={{ . | urlquery
              }}{{ end }}{{ else
              }}https://github.com/etcd-probe-exporter/etcd-probe-exporter/blob/main/rules/runbooks/EtcdDatabaseFillingUp.md{{ end
              }}
            dashboard_url: >-
              {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%q})" (or $labels.etcd_cluster ".+") | query
              }}http://{{ .Labels.instance }}/{{ else }}/d/etcd-probe-disk?var-etcd_cluster={{ $labels.etcd_cluster }}{{ end }}
        # Where the probes know the quota, they report it.
        - alert: EtcdDatabaseGrowing
          expr: |-
            (
              max by (job, instance, etcd_member) (last_over_time(etcd_server_quota_backend_bytes[15m]) > 0)
                - on (job, instance, etcd_member) group_right last_over_time(etcd_mvcc_db_total_size_in_use_in_bytes[15m]) > 0
            ) / (deriv(etcd_mvcc_db_total_size_in_use_in_bytes[7d:1h]) > 0) < 604800
              and deriv(etcd_mvcc_db_total_size_in_use_in_bytes[1d:1h]) * 4 > deriv(etcd_mvcc_db_total_size_in_use_in_bytes[7d:1h])
              and count_over_time(etcd_mvcc_db_total_size_in_use_in_bytes[7d:1h]) > 120
              unless on (etcd_cluster, etcd_endpoint) etcd_probe_member_db_quota_bytes
          for: 15m
          keep_firing_for: 2m
          labels:
            severity: warning
            node: '{{ with $labels.node }}{{ . }}{{ else }}{{ $labels.instance | reReplaceAll ":[0-9]+$" "" }}{{ end }}'
          annotations:
            summary: What an etcd database holds grows steadily and reaches the quota within days.
            description: >-
              Member {{ $labels.instance }}{{ with $labels.etcd_member }} ({{ . }}){{ end }} on node {{ with $labels.node }}{{ .
              }}{{ else }}{{ $labels.instance | reReplaceAll ":[0-9]+$" "" }}{{ end }} of {{ with $labels.etcd_cluster }}cluster {{
              . }}{{ else }}job {{ $labels.job }}{{ end }}: the database reaches its quota in {{ $value | humanizeDuration }} if it
              goes on growing as in the last week.{{ range printf "max(etcd_debugging_mvcc_current_revision{job=%q,instance=%q} -
              etcd_debugging_mvcc_compact_revision{job=%q,instance=%q})" $labels.job $labels.instance $labels.job $labels.instance |
              query }} Its history goes back {{ .Value | printf "%.0f" }} revisions.{{ end }} Most often nothing compacts it. Do
              now: Find out whether anything compacts cluster {{ or $labels.etcd_cluster $labels.job }}, and turn on automatic
              compaction if nothing does; otherwise find what writes more every day.
            runbook_url: >-
              {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%q})" (or $labels.etcd_cluster ".+") | query
              }}http://{{ .Labels.instance }}/runbooks/EtcdDatabaseGrowing{{ with $labels.etcd_cluster }}?cluster={{ . | urlquery
              }}{{ end }}{{ else
              }}https://github.com/etcd-probe-exporter/etcd-probe-exporter/blob/main/rules/runbooks/EtcdDatabaseGrowing.md{{ end }}
            dashboard_url: >-
              {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%q})" (or $labels.etcd_cluster ".+") | query
              }}http://{{ .Labels.instance }}/{{ else }}/d/etcd-probe-disk?var-etcd_cluster={{ $labels.etcd_cluster }}{{ end }}
        - alert: EtcdDatabaseFragmented
          expr: |-
            (last_over_time(etcd_mvcc_db_total_size_in_use_in_bytes[5m]) > 0)
              / last_over_time(etcd_mvcc_db_total_size_in_bytes[5m]) < 0.25
              and last_over_time(etcd_mvcc_db_total_size_in_bytes[5m]) > 100000000
          for: 1h
          keep_firing_for: 2m
          labels:
            severity: warning
            node: '{{ with $labels.node }}{{ . }}{{ else }}{{ $labels.instance | reReplaceAll ":[0-9]+$" "" }}{{ end }}'
          annotations:
            summary: An etcd database file is mostly empty.
            description: >-
              Member {{ $labels.instance }}{{ with $labels.etcd_member }} ({{ . }}){{ end }} on node {{ with $labels.node }}{{ .
              }}{{ else }}{{ $labels.instance | reReplaceAll ":[0-9]+$" "" }}{{ end }} of {{ with $labels.etcd_cluster }}cluster {{
              . }}{{ else }}job {{ $labels.job }}{{ end }}: only {{ $value | humanizePercentage }} of the database file are in use.
              The rest counts against the quota until an operator defragments the member. Do now: Defragment member {{ or
              $labels.etcd_member $labels.instance }} at a quiet hour, when all others are healthy: it answers nothing meanwhile.
            runbook_url: >-
              {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%q})" (or $labels.etcd_cluster ".+") | query
              }}http://{{ .Labels.instance }}/runbooks/EtcdDatabaseFragmented{{ with $labels.etcd_cluster }}?cluster={{ . | urlquery
              }}{{ end }}{{ else
              }}https://github.com/etcd-probe-exporter/etcd-probe-exporter/blob/main/rules/runbooks/EtcdDatabaseFragmented.md{{ end
              }}
            dashboard_url: >-
              {{ range printf "topk(1, etcd_probe_cluster_incident_open{etcd_cluster=~%q})" (or $labels.etcd_cluster ".+") | query
              }}http://{{ .Labels.instance }}/{{ else }}/d/etcd-probe-disk?var-etcd_cluster={{ $labels.etcd_cluster }}{{ end }}
