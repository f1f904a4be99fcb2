using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Verdicts.Consensus;
using static EtcdProbeExporter.Metrics.GaugeValue;

namespace EtcdProbeExporter.Metrics;

/// <summary>
/// The metrics that repeat what a member says of itself in <c>Status</c>. A member whose newest status probe failed has none of them: an
/// old value would look like a present one. Where Status is withheld from our user, other answers still say who answers, at which term and
/// revision; nothing on leaders.
/// </summary>
internal static class StatusMetrics
{
    public static readonly MetricTable<RoundEndpoint> Round = new MetricTable<RoundEndpoint>(Label.Cluster, Label.Endpoint)
        .Info(
            "etcd_probe_member_info",
            "1 for the member that answers on this endpoint, with its ids (hex), its name in the member list and its version.",
            ["member_id", "member_name", "version", "cluster_id"],
            e => e.Probes.Status is { } status ? Member(e, status.MemberId, status.Version, status.ClusterId)
                : e.Probes.Headers is { } headers ? Member(e, headers.MemberId, "", headers.ClusterId)
                : null)
        .Info(
            "etcd_probe_member_leader_info",
            "1 for the leader as this member sees it. Absent when it sees none.",
            ["leader_id", "leader_name"],
            e => e.Probes.Status is { HasLeader: true, Leader: var leader } ? [EtcdId.Format(leader), NameOf(e, leader)] : null)
        .Gauge(
            "etcd_probe_member_is_leader",
            "Whether this member claims to be the leader: 1 or 0.",
            e => Bit(e.Probes.Status?.ClaimsLeadership))
        .Gauge(
            "etcd_probe_member_is_learner",
            "Whether this member is a learner, which has no vote: 1 or 0.",
            e => Bit(e.Probes.Status?.IsLearner))
        .Gauge(
            "etcd_probe_member_has_leader",
            "Whether this member sees a leader: 1 or 0.",
            e => Bit(e.Probes.Status?.HasLeader))
        .Gauge(
            "etcd_probe_member_raft_term",
            "Raft term of the last entry that this member applied; it stays old on a member that does not apply.",
            e => e.Endpoint.Facts?.Term)
        .Gauge(
            "etcd_probe_member_raft_index",
            "Raft commit index that this member knows of.",
            e => e.Probes.Status?.RaftIndex)
        .Gauge(
            "etcd_probe_member_raft_applied_index",
            "Raft index up to which this member has applied entries.",
            e => e.Probes.Status?.RaftAppliedIndex)
        .Gauge(
            "etcd_probe_member_revision",
            "Revision of this member's key-value store.",
            e => e.Endpoint.Facts?.Revision)
        .Gauge(
            "etcd_probe_member_db_size_bytes",
            "Size of this member's database file.",
            e => e.Probes.Status?.DbSize)
        .Gauge(
            "etcd_probe_member_db_size_in_use_bytes",
            "Part of this member's database file that is in use.",
            e => e.Probes.Status?.DbSizeInUse)
        .Gauge(
            "etcd_probe_member_db_quota_bytes",
            "Size at which this member raises the NOSPACE alarm. Absent before etcd 3.6, which does not report it.",
            e => e.Probes.Status?.DbSizeQuota)
        .Info(
            "etcd_probe_member_storage_info",
            "1, with the storage version of this member's database file; it follows the cluster's version in an upgrade or downgrade. "
                + "Absent before etcd 3.6, which does not report it.",
            ["storage_version"],
            e => e.Probes.Status?.StorageVersion is { } version ? [version] : null)
        .Info(
            "etcd_probe_member_downgrade_info",
            "1 while a downgrade of the cluster is in progress according to this member, with its target version. Absent while there is "
                + "none, and before etcd 3.6.",
            ["target_version"],
            e => e.Probes.Status?.DowngradeTarget is { } target ? [target] : null)
        .Counter(
            "etcd_probe_member_term_changes_total",
            "How often the term of the member behind this endpoint was seen to rise; several elections between two observations count "
                + "once.",
            e => e.Round.News.Leadership.TermRoseOn.Contains(e.Probes.Address.Label) ? 1 : e.Probes.Kind.SpeaksForAMember() ? 0 : null)
        .Gauge(
            "etcd_probe_member_alarm",
            "1 for each alarm that is active according to this member; alarm_member_id (hex) is the member it names, 0 when it names none.",
            ["alarm", "alarm_member_id"],
            e => e.Probes.Status?.Alarms.Distinct().Select(alarm => new Sample(1, alarm.Label, EtcdId.Format(alarm.MemberId))) ?? []);

    private static string[] Member(RoundEndpoint e, ulong id, string version, ulong cluster) =>
        [EtcdId.Format(id), NameOf(e, id), version, EtcdId.Format(cluster)];

    private static string NameOf(RoundEndpoint e, ulong id) => ClusterView.NameOf(e.Round.View.MemberList, id);
}
