using EtcdProbeExporter.Common;
using EtcdProbeExporter.Configuration;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Etcd.Connection;
using EtcdProbeExporter.Health;
using EtcdProbeExporter.Health.Consensus;
using EtcdProbeExporter.Health.Consistency;
using EtcdProbeExporter.Health.SplitBrain;
using EtcdProbeExporter.Probing;
using static EtcdProbeExporter.Metrics.GaugeValue;

namespace EtcdProbeExporter.Metrics;

/// <summary>Defines the cluster-level metrics.</summary>
internal static class ClusterMetrics
{
    /// <summary>The metrics that are updated from the events of cluster probes, which fail over between endpoints.</summary>
    public static readonly MetricTable<ProbeEvent> Probes = new MetricTable<ProbeEvent>(Label.Cluster)
        .Counter(
            "etcd_probe_cluster_attempts_total",
            "Total number of completed cluster probes, successful or failed. "
                + "A cluster probe that fails over between endpoints counts once. "
                + "Probes invalidated by an exporter pause are counted as skipped instead.",
            [Label.Operation],
            ProbeCounters.Attempts)
        .Counter(
            "etcd_probe_cluster_failures_total",
            "Total number of cluster probes that did not succeed on any endpoint within the probe timeout, by the most specific failure reason among the endpoints.",
            [Label.Operation, Label.Reason],
            ProbeCounters.Failures)
        .Counter(
            "etcd_probe_cluster_skipped_total",
            "Total number of scheduled cluster probes that were skipped and not counted as attempts, by reason. "
                + "in_flight: the previous probe was still running. "
                + "alarm: the write was suppressed because a NOSPACE or CORRUPT alarm is active. "
                + "quota_guard: the write was suppressed because the database is close to its quota. "
                + "paused: the exporter was overloaded or paused, so the probe was not started or its result was discarded.",
            [Label.Operation, Label.Reason],
            ProbeCounters.Skipped)
        .Histogram(
            "etcd_probe_cluster_duration_seconds",
            "Latency of the request that succeeded in each successful cluster probe, from handing it to the connection until the full response arrives. "
                + "Excludes time spent on other endpoints before failover, and probes delayed by CPU throttling of the exporter.",
            EndpointMetrics.DurationBounds,
            [Label.Operation],
            ProbeCounters.Durations)
        .Histogram(
            "etcd_probe_cluster_put_excess_seconds",
            "Latency of successful cluster puts in excess of the network baseline. "
                + "The baseline is that of etcd_probe_put_excess_seconds for the endpoint that served the put. "
                + "Absent if writes are disabled.",
            EndpointMetrics.ExcessBounds,
            [],
            ProbeCounters.PutExcesses);

    /// <summary>The metrics that are derived from the evaluated cluster state.</summary>
    public static readonly MetricTable<ClusterState> State = new MetricTable<ClusterState>(Label.Cluster)
        .Gauge(
            "etcd_probe_cluster_success",
            "Whether the last completed cluster probe succeeded on any endpoint (1) or failed (0). "
                + "Absent until the first probe completes, while the probe is suppressed, and if the result has expired.",
            [Label.Operation],
            c => c.Probes.Operations.Select(o => new Sample(FromBoolean(o.Last?.Succeeded), o.Operation.Label())))
        .Gauge(
            "etcd_probe_cluster_last_success_timestamp_seconds",
            "Unix time when the last successful cluster probe completed. Absent until the first success.",
            [Label.Operation],
            c => c.Probes.Operations.Select(o => new Sample(ToUnixSeconds(o.LastSuccessAtUtc), o.Operation.Label())))
        .Gauge(
            "etcd_probe_target_success_timestamp_seconds",
            "Unix time of the last successful probe of the cluster or of a member, or 0 if none has succeeded. "
                + "The alert rules compare it between exporters by the last known cluster_id and member_id (hex). "
                + "For the cluster probe, etcd_endpoint and member_id are empty, and so is cluster_id until a member has responded. "
                + "The working label is true if the last probe succeeded within a second and none has been running for longer. "
                + "For a member, all probes of the last minute must have. Absent while etcd_probe_success or etcd_probe_cluster_success is.",
            [Label.Endpoint, Label.Operation, "cluster_id", "member_id", "working"],
            c => ProbeTarget.FindAll(c).Select(target => new Sample(
                ToUnixSeconds(target.Operation.LastSuccessAtUtc) ?? 0,
                target.Endpoint ?? "",
                target.Operation.Operation.Label(),
                FormatId(GetClusterId(c)),
                FormatId(target.MemberId),
                target.IsWorking ? "true" : "false")))
        .Gauge(
            "etcd_probe_cluster_revision",
            "Revision that the last linearizable read of the cluster probe returned, labeled with the cluster ID (hex). "
                + "Absent if that read failed or is more than 30s old.",
            ["cluster_id"],
            c => FindRecentRead(c) is { } response ? [new(response.Revision, FormatId(response.ClusterId))] : [])
        .Gauge(
            "etcd_probe_cluster_writable",
            "Whether any endpoint probe or cluster probe had a write acknowledged within the last probe interval plus timeout (1) or not (0). "
                + "Absent before the first result, while probe writes are disabled or suppressed, and if writes fail only because the exporter is denied access.",
            c => FromBoolean(c.Probes.IsWritable))
        .Gauge(
            "etcd_probe_cluster_puts_paused",
            "Whether the probes send no-op writes instead of puts (1) or not (0). "
                + "Puts are paused while their uncompacted history exceeds a tenth of the quota. Absent unless probe.write is put.",
            c => c.Probes.WriteMode == WriteMode.Put ? FromBoolean(c.Probes.ExcessRevisions is not null) : null)
        .Info(
            "etcd_probe_cluster_leader_info",
            "Always 1, labeled with the leader that a quorum of members agrees on. "
                + "The leader_endpoint label is empty if the leader is not probed or does not respond. "
                + "Absent if there is no such leader.",
            ["leader_id", "leader_name", "leader_endpoint"],
            c => GetView(c)?.Leader is { } leader ? [EtcdId.Format(leader.MemberId), leader.MemberName, leader.Endpoint] : null)
        .Gauge(
            "etcd_probe_cluster_leader_since_timestamp_seconds",
            "Unix time when this exporter first saw a quorum agree on the current leader. "
                + "Reelection of the same leader does not reset it. Absent if there is no leader.",
            c => GetView(c) is null ? null : ToUnixSeconds(c.LeaderSince))
        .Gauge(
            "etcd_probe_cluster_has_leader",
            "Whether a quorum of members agrees on a leader (1) or not (0). Also 0 if no member of a known cluster responds. "
                + "Absent if the result depends on voting members that respond but do not report their status.",
            c => FromBoolean(GetView(c)?.HasLeader))
        .Gauge(
            "etcd_probe_cluster_raft_term",
            "Raft term of the leader, or the highest term that any member reports while no leader is known. "
                + "Absent if no member responds, and after an election until a member has applied an entry of the new term.",
            c => GetView(c) is null ? null : c.Term)
        .Counter(
            "etcd_probe_cluster_leader_changes_total",
            "Total number of observed changes of the leader that a quorum agrees on. Reelection of the same leader is not counted.",
            c => c.Probes.HasMembers ? FromBoolean(c.Changes.Leadership.LeaderChanged) : null)
        .Counter(
            "etcd_probe_cluster_term_changes_total",
            "Total number of observed increases of the cluster's highest raft term. "
                + "Multiple elections between two observations count as one.",
            c => c.Probes.HasMembers ? FromBoolean(c.Changes.Leadership.TermIncreased) : null)
        .Counter(
            "etcd_probe_cluster_leaderless_seconds_total",
            "Total time during which members responded but no quorum agreed on a leader.",
            c => c.Probes.HasMembers ? c.Changes.Leadership.LeaderlessDuration.TotalSeconds : null)
        .Gauge(
            "etcd_probe_cluster_leaders_claimed",
            "Number of members that report themselves as the leader in their latest status. Absent if no member reports its status.",
            c => GetReportedView(c)?.Claims.Count)
        .Gauge(
            "etcd_probe_cluster_leaders_claimed_in_max_term",
            "Number of members that report themselves as the leader in the cluster's highest raft term. "
                + "Absent if no member reports its status.",
            c => GetReportedView(c)?.ClaimsInMaxTerm)
        .Gauge(
            "etcd_probe_cluster_leader_views",
            "Number of distinct leaders reported by members. Members without a leader are ignored. Absent if no member reports its status.",
            c => GetReportedView(c)?.DistinctLeaderCount)
        .Gauge(
            "etcd_probe_cluster_cluster_ids",
            "Number of distinct cluster IDs reported by the endpoints. Absent if no member responds.",
            c => GetView(c)?.ClusterIds is { Count: > 0 } ids ? ids.Count : null)
        .Gauge(
            "etcd_probe_cluster_member_list_views",
            "Number of distinct member lists reported by members, compared by member ID, role and client URL. "
                + "Absent if no member reports a member list.",
            c => GetView(c) is { DistinctMemberListCount: > 0 } view ? view.DistinctMemberListCount : null)
        .Gauge(
            "etcd_probe_cluster_term_spread",
            "Difference between the highest and lowest raft term reported by members. Absent if no member responds.",
            c => GetView(c)?.MaxTerm - GetView(c)?.MinTerm)
        .Gauge(
            "etcd_probe_cluster_revision_spread",
            "Difference between the highest and lowest revision reported by members. "
                + "Members are queried at different times, so a nonzero value is normal during writes. Absent if no member responds.",
            c => GetView(c)?.MaxRevision - GetView(c)?.MinRevision)
        .States(
            "etcd_probe_cluster_split_brain",
            "Debounced result of split-brain detection: 1 for the current state and 0 for the others. none: at most one leader. "
                + "stale_leader: a former leader still claims leadership. suspected: conflicting leaders without proof of a split brain. "
                + "confirmed: there is conclusive evidence of a split brain.",
            EnumLabels.All<SplitBrainState>().Select(state => state.Label()),
            c => GetView(c) is null ? null : c.SplitBrain.State.Label())
        .Gauge(
            "etcd_probe_cluster_members",
            "Number of members in the last known member list, by role (voter or learner). Absent until a member list has been retrieved.",
            ["role"],
            c => [new(GetView(c)?.Voters?.Count, "voter"), new(GetView(c)?.LearnerCount, "learner")])
        .Gauge(
            "etcd_probe_cluster_members_healthy",
            "Number of voting members whose endpoint is in the healthy state. Absent until a member list has been retrieved.",
            c => GetCurrentView(c)?.HealthyVoterCount)
        .Gauge(
            "etcd_probe_cluster_members_answering",
            "Number of voting members that respond to requests, even if only with an error. "
                + "A responding member may still be unable to participate in quorum (see etcd_probe_cluster_failure_tolerance). "
                + "Absent until a member list has been retrieved.",
            c => GetCurrentView(c)?.RespondingVoterCount)
        .Gauge(
            "etcd_probe_cluster_quorum_size",
            "Number of voting members required to commit a write. Absent until a member list has been retrieved.",
            c => GetView(c)?.QuorumSize)
        .Gauge(
            "etcd_probe_cluster_failure_tolerance",
            "Number of additional voting members that can fail without loss of quorum: the voting members able to participate in quorum, minus the quorum size. "
                + "A negative value is the number of members missing for quorum. "
                + "Absent if a voting member is not probed, or if the cluster remains leaderless although enough members appear able to participate. "
                + "Never positive while there is neither a leader nor a healthy voting member.",
            c => GetView(c)?.FailureTolerance)
        .Gauge(
            "etcd_probe_cluster_member_mismatch",
            "Number of discrepancies between the probed endpoints and the member list, by kind. "
                + "not_in_member_list: an endpoint's member is not listed. "
                + "not_probed, learner_not_probed: no endpoint points to a listed voting member or learner. "
                + "never_started: a member was added but has not started. "
                + "learner_disagrees: a member reports a different role than the list. "
                + "duplicate_member: an additional endpoint points to the same member. "
                + "foreign_cluster: an endpoint belongs to another cluster.",
            ["kind"],
            c => GetView(c)?.Mismatch.Kinds.Select(mismatch => new Sample(mismatch.Names.Count, mismatch.Kind)) ?? [])
        .Total(
            "etcd_probe_cluster_rollbacks_total",
            "Total number of times that the whole cluster restarted at a lower revision: with empty data directories, "
                + "or from a restore that keeps the cluster ID and does not bump the revision.",
            c => c.Probes.HasMembers ? c.RollbackCount : null)
        .Total(
            "etcd_probe_consistency_violations_total",
            "Total number of observed violations of etcd's consistency guarantees, by kind. "
                + "stale_linearizable_read: a read missed an earlier acknowledged write. "
                + "lost_write: an acknowledged write is gone (a write that timed out never counts). "
                + "revision_regression, term_regression: a member's revision or term decreased. "
                + "revision_divergence: members have different revisions at the same applied index. "
                + "hash_mismatch: members have different data at the same revision.",
            ["kind"],
            c => c.Probes.HasMembers
                ? EnumLabels.All<ViolationKind>().Select(kind => new Sample(c.ViolationCounts.GetValueOrDefault(kind), kind.Label()))
                : [])
        .Gauge(
            "etcd_probe_exporter_client_certificate_not_before_timestamp_seconds",
            "Start of validity (NotBefore) of the exporter's client certificate for the cluster, in Unix time. "
                + "If several are in use, refers to the one that expires first. Absent if no client certificate is in use.",
            c => ToUnixSeconds(FindFirstToExpire(c)?.NotBefore))
        .Gauge(
            "etcd_probe_exporter_client_certificate_not_after_timestamp_seconds",
            "Expiry time (NotAfter) of the exporter's client certificate for the cluster, in Unix time. "
                + "If several are in use, refers to the one that expires first. Absent if no client certificate is in use.",
            c => ToUnixSeconds(FindFirstToExpire(c)?.NotAfter));

    /// <summary>Returns the last known cluster ID, or null if there is none or no endpoint represents an etcd member.</summary>
    private static ulong? GetClusterId(ClusterState state) => state.Probes.HasMembers ? state.Probes.ClusterId : null;

    /// <summary>Returns the cluster probe's last read, or null if it failed, is too old or was served by another cluster.</summary>
    private static ResponseMetadata? FindRecentRead(ClusterState state)
    {
        if (state.Probes.GetLastResult(ProbeOperation.Get) is not { Succeeded: true, Response: { } response } read)
        {
            return null;
        }

        var isRecent = state.Probes.TakenAt - read.EndedAt < TimeSpan.FromSeconds(30);
        return isRecent && GetClusterId(state) == response.ClusterId ? response : null;
    }

    private static string FormatId(ulong? id) => id is { } known ? EtcdId.Format(known) : "";

    /// <summary>Returns the cluster view, or null if no endpoint represents an etcd member.</summary>
    private static ClusterView? GetView(ClusterState state) => state.Probes.HasMembers ? state.View : null;

    /// <summary>Returns the cluster view, or null if no member reports its status.</summary>
    private static ClusterView? GetReportedView(ClusterState state) => GetView(state) is { Members.Count: > 0 } view ? view : null;

    /// <summary>Returns the cluster view, or null if the results of a voting member have expired.</summary>
    private static ClusterView? GetCurrentView(ClusterState state) =>
        GetView(state) is { Voters: { } voters } view && !voters.Any(v => v.LacksResults) ? view : null;

    /// <summary>Returns the client certificate that expires first, or null if none is in use.</summary>
    private static CertificateValidity? FindFirstToExpire(ClusterState state) =>
        state.Probes.Endpoints.Select(e => e.ClientCertificate).OfType<CertificateValidity>().MinBy(certificate => certificate.NotAfter);
}
