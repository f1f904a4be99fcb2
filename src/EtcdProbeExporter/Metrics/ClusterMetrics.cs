using EtcdProbeExporter.Common;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Etcd.Connection;
using EtcdProbeExporter.Findings;
using EtcdProbeExporter.Probes;
using EtcdProbeExporter.Verdicts.Consensus;
using static EtcdProbeExporter.Metrics.GaugeValue;

namespace EtcdProbeExporter.Metrics;

/// <summary>The metrics of a cluster as a whole.</summary>
internal static class ClusterMetrics
{
    /// <summary>Fed by what happens in probes over all endpoints, with failover.</summary>
    public static readonly MetricTable<ProbeEvent> Probes = new MetricTable<ProbeEvent>(Label.Cluster)
        .Counter(
            "etcd_probe_cluster_attempts_total",
            "Cluster probes, successful or not, counted when they end. One probe may ask several endpoints. Probes that a pause of the "
                + "exporter itself made meaningless count as skipped.",
            [Label.Operation],
            ProbeCounts.Attempts)
        .Counter(
            "etcd_probe_cluster_failures_total",
            "Cluster probes that no endpoint served within the probe timeout, by the most specific reason that an endpoint gave.",
            [Label.Operation, Label.Reason],
            ProbeCounts.Failures)
        .Counter(
            "etcd_probe_cluster_skipped_total",
            "Cluster probe slots that were due and not started: in_flight, the previous probe still ran; alarm or quota_guard, a write was "
                + "held back; paused, the exporter had too much to do or stood still when it was due, or while its probe was running.",
            [Label.Operation, Label.Reason],
            ProbeCounts.Skipped)
        .Histogram(
            "etcd_probe_cluster_duration_seconds",
            "Time from handing the request to the connection to the complete answer, of successful cluster probes only, of the call that "
                + "succeeded: time spent waiting for other endpoints before it is not included.",
            EndpointMetrics.DurationBounds,
            [Label.Operation],
            ProbeCounts.Durations)
        .Histogram(
            "etcd_probe_cluster_put_excess_seconds",
            "By how much successful cluster puts took longer than the fastest of the last sixty linearizable reads through the endpoint "
                + "that served them: what is left is not distance.",
            EndpointMetrics.ExcessBounds,
            [],
            ProbeCounts.Excesses);

    /// <summary>What a round found.</summary>
    public static readonly MetricTable<Round> Round = new MetricTable<Round>(Label.Cluster)
        .Gauge(
            "etcd_probe_cluster_success",
            "Whether the newest ended cluster probe succeeded through some endpoint: 1 or 0.",
            [Label.Operation],
            c => c.Probes.Operations.Select(o => new Sample(Bit(o.Last?.Succeeded), o.Operation.Label())))
        .Gauge(
            "etcd_probe_cluster_last_success_timestamp_seconds",
            "Unix time at which the newest successful cluster probe ended. Absent before the first success.",
            [Label.Operation],
            c => c.Probes.Operations.Select(o => new Sample(Seconds(o.LastSuccessAt), o.Operation.Label())))
        .Gauge(
            "etcd_probe_cluster_writable",
            "Whether some endpoint, or the cluster probe, acknowledged a write within the last interval and timeout: 1 or 0. Absent when "
                + "writes are switched off or held back, so that no endpoint was asked, and when all that is refused is this exporter.",
            c => Bit(c.Probes.Writable))
        .Info(
            "etcd_probe_cluster_leader_info",
            "1 for the leader that a quorum names; leader_endpoint is empty when it is not probed or does not answer. Absent when there is "
                + "none.",
            ["leader_id", "leader_name", "leader_endpoint"],
            c => View(c)?.Leader is { } leader ? [EtcdId.Format(leader.MemberId), leader.MemberName, leader.Endpoint] : null)
        .Gauge(
            "etcd_probe_cluster_leader_since_timestamp_seconds",
            "Unix time at which this exporter first saw a quorum name the current leader; losing a leader and getting the same back is no "
                + "change. Absent when there is none.",
            c => View(c) is null ? null : Seconds(c.LeaderSince))
        .Gauge(
            "etcd_probe_cluster_incident_open",
            "Whether an incident is open: 1 from the first fault until there has been none for ten intervals (10 s to 1 min), else 0.",
            c => Bit(c.Incident is not null))
        .Info(
            "etcd_probe_cluster_incident_info",
            "1 while an incident is open, with its first cause: the state of an endpoint with the name of its member, or the name of an "
                + "alert where it concerns the cluster as a whole.",
            ["cause", Label.Endpoint, "member_name"],
            c => c.Incident?.Cause is { } cause ? [cause.State ?? cause.Alert, cause.Endpoint ?? "", cause.Member] : null)
        .Info(
            "etcd_probe_cluster_cause_info",
            "1 while something has to be done about the cluster: first_step is what to do before anything else, as the page and check say "
                + "it, and cause what is wrong there. Absent while nothing is.",
            ["cause", "first_step"],
            c => c.FirstStep is { } step ? [step.Cause.Name, step.Text] : null)
        .Gauge(
            "etcd_probe_cluster_has_leader",
            "Whether a quorum names one leader: 1 or 0; 0 too when no member of a known cluster answers. Absent where the voters that "
                + "answer but do not report their status could complete a quorum.",
            c => Bit(View(c)?.HasLeader))
        .Gauge("etcd_probe_cluster_raft_term", "Highest raft term that any member shows.", c => View(c)?.MaxTerm)
        .Counter(
            "etcd_probe_cluster_leader_changes_total",
            "How often a quorum was seen to name another leader than before; losing a leader and getting the same back is no change.",
            c => c.Probes.HasMembers ? Bit(c.News.Leadership.LeaderChanged) : null)
        .Counter(
            "etcd_probe_cluster_term_changes_total",
            "How often the highest term of the cluster was seen to rise; several elections between two observations count once.",
            c => c.Probes.HasMembers ? Bit(c.News.Leadership.TermRose) : null)
        .Counter(
            "etcd_probe_cluster_leaderless_seconds_total",
            "Time for which members answered and no quorum of them named a leader.",
            c => c.Probes.HasMembers ? c.News.Leadership.Leaderless.TotalSeconds : null)
        .Gauge(
            "etcd_probe_cluster_leaders_claimed",
            "Members that claim to be the leader, each by its newest status.",
            c => Reported(c)?.Claims.Count)
        .Gauge(
            "etcd_probe_cluster_leaders_claimed_in_max_term",
            "Members that claim to be the leader and show the highest term of all.",
            c => Reported(c)?.ClaimsInMaxTerm)
        .Gauge(
            "etcd_probe_cluster_leader_views",
            "Different leaders that members name; those that see none do not count.",
            c => Reported(c)?.LeaderViews)
        .Gauge(
            "etcd_probe_cluster_cluster_ids",
            "Different cluster ids that the endpoints answer with.",
            c => View(c)?.ClusterIds is { Count: > 0 and var ids } ? ids : null)
        .Gauge(
            "etcd_probe_cluster_member_list_views",
            "Different member lists that the members have.",
            c => View(c) is { MemberListViews: > 0 and var views } ? views : null)
        .Gauge(
            "etcd_probe_cluster_term_spread",
            "Difference between the highest and the lowest term that members show.",
            c => View(c)?.MaxTerm - View(c)?.MinTerm)
        .Gauge(
            "etcd_probe_cluster_revision_spread",
            "Difference between the highest and the lowest revision of members; they are not asked at one instant.",
            c => View(c)?.MaxRevision - View(c)?.MinRevision)
        .States(
            "etcd_probe_cluster_split_brain",
            "1 for the debounced verdict on who leads, 0 for the others: none, stale_leader, suspected, confirmed.",
            "state",
            EnumLabels.All<SplitBrainState>().Select(state => state.Label()),
            c => View(c) is null ? null : c.SplitBrain.State.Label())
        .Gauge(
            "etcd_probe_cluster_members",
            "Members in the member list, by role: voter or learner. The last known list stays in force; absent until one was seen.",
            ["role"],
            c => [new(View(c)?.Voters?.Count, "voter"), new(View(c)?.Learners, "learner")])
        .Gauge(
            "etcd_probe_cluster_members_healthy",
            "Voting members whose endpoint is in state healthy.",
            c => View(c)?.HealthyVoters)
        .Gauge(
            "etcd_probe_cluster_members_answering",
            "Voting members whose process answers anything, be it an error. Not all of them may be able to take part in a quorum: see "
                + "etcd_probe_cluster_failure_tolerance.",
            c => View(c)?.AnsweringVoters)
        .Gauge("etcd_probe_cluster_quorum_size", "Voting members that must agree for a write.", c => View(c)?.QuorumSize)
        .Gauge(
            "etcd_probe_cluster_failure_tolerance",
            "Voters that can take part in a quorum less the quorum: how many more may fail; negative: so many are missing. Absent while "
                + "some voter is not probed.",
            c => View(c)?.FailureTolerance)
        .Gauge(
            "etcd_probe_cluster_member_mismatch",
            "How many endpoints or members do not match the member list: not_in_member_list, not_probed (voters), learner_not_probed, "
                + "never_started, learner_disagrees, duplicate_member, foreign_cluster.",
            ["kind"],
            c => View(c)?.Mismatch.Kinds.Select(mismatch => new Sample(mismatch.Names.Count, mismatch.Kind)) ?? [])
        .Counter(
            "etcd_probe_consistency_violations_total",
            "Violations of etcd's consistency guarantees that were seen, by kind. The result of a timed-out write is unknown and never "
                + "counts as lost.",
            ["kind"],
            c => c.Probes.HasMembers
                ? EnumLabels.All<ViolationKind>().Select(kind => new Sample(c.News.Violations.Count(v => v.Kind == kind), kind.Label()))
                : [])
        .Gauge(
            "etcd_probe_backup_listed",
            "Whether the files that match a pattern of backups could be listed at the newest look, once a minute: 1 or 0.",
            ["pattern"],
            c => c.Backups.Select(backup => new Sample(Bit(backup.Files is not null), backup.Pattern)))
        .Gauge(
            "etcd_probe_backup_files",
            "Backup files that match the pattern; none that is empty, or changed within the last minute and may not be complete.",
            ["pattern"],
            c => c.Backups.Select(backup => new Sample(backup.Files, backup.Pattern)))
        .Gauge(
            "etcd_probe_backup_newest_timestamp_seconds",
            "Unix time at which the newest of these files was last changed. Absent without one.",
            ["pattern"],
            c => c.Backups.Select(backup => new Sample(Seconds(backup.Newest?.ModifiedAt), backup.Pattern)))
        .Gauge(
            "etcd_probe_backup_newest_size_bytes",
            "Size of the newest of these files.",
            ["pattern"],
            c => c.Backups.Select(backup => new Sample(backup.Newest?.Size, backup.Pattern)))
        .Gauge(
            "etcd_probe_backup_usual_size_bytes",
            "Median size of up to seven files before the newest. Absent where there is only one.",
            ["pattern"],
            c => c.Backups.Select(backup => new Sample(backup.UsualSize, backup.Pattern)))
        .Gauge(
            "etcd_probe_exporter_client_certificate_not_before_timestamp_seconds",
            "Unix time from which the exporter's own client certificate for this cluster is valid. Absent without one.",
            c => Seconds(FirstToExpire(c)?.NotBefore))
        .Gauge(
            "etcd_probe_exporter_client_certificate_not_after_timestamp_seconds",
            "Unix time at which the exporter's own client certificate for this cluster expires, the earliest of those in use. Absent "
                + "without one.",
            c => Seconds(FirstToExpire(c)?.NotAfter));

    /// <summary>Null where no endpoint speaks for a member: there is no cluster to judge.</summary>
    private static ClusterView? View(Round round) => round.Probes.HasMembers ? round.View : null;

    /// <summary>Null as well when no member reports its status.</summary>
    private static ClusterView? Reported(Round round) => View(round) is { Members.Count: > 0 } view ? view : null;

    /// <summary>Of our certificates that are in use, if there is one.</summary>
    private static ShownCertificate? FirstToExpire(Round round) =>
        round.Probes.Endpoints.Select(e => e.ClientCertificate).OfType<ShownCertificate>().MinBy(own => own.NotAfter);
}
