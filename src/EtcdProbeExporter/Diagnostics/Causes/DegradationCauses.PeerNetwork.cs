using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Diagnostics.Degradation;
using EtcdProbeExporter.Probing;
using static EtcdProbeExporter.Diagnostics.DisplayFormat;

namespace EtcdProbeExporter.Diagnostics.Causes;

// A network between the members that delays or drops messages, or cannot carry them all.
internal static partial class DegradationCauses
{
    private const int LinkOutlierFactor = 4;

    /// <summary>This is far below the alert threshold, because etcd smooths the delays that lost packets cause.</summary>
    private static readonly TimeSpan MinSlowRoundTrip = TimeSpan.FromMilliseconds(20);

    public static readonly Cause SlowPeerLink = new("slow_peer_link", AlertCatalog.PeerNetworkSlow, RemediationAction.Investigate)
    {
        RequiredEvidence = "The peer round-trip time has grown, only this follower's linearizable reads are slow, or the member keeps losing all its peers.",
        PresentTense = "has a slow or unreliable peer link",
        PastTense = "had a slow or unreliable peer link",
        Specificity = Specificity.Vague,
        IsDegradation = true,
    };

    /// <summary>Finds the members whose own link is at fault.</summary>
    private static IEnumerable<DegradationEvidence> FindSlowPeerLink(ClusterWindow window)
    {
        var links = FindSlowLinks(window);
        return
            from member in window.Members
            let figure = DescribeRoundTrips(member, links, window)
                ?? DescribeSlowReads(member, window) ?? DescribeDisconnects(member, window)
            where figure is not null && !MayBeWaitingForCpu(member, latency: null, window)
            select CreateEvidence(
                SlowPeerLink,
                member,
                [member],
                $"the peer link of {member.Name} is slow or unreliable: {figure}",
                JoinEvidence($"its WAL fsync p99 is {Format(member.Metrics.WalFsync?.P99)}", DescribeGrowth(member))) with
            {
                NeedsBaseline = true,
            };
    }

    /// <summary>
    /// Finds slow links that have no member in common. Members that all lack CPU look the same, and none of them stands out, so each must
    /// serve its metrics far faster than a round trip.
    /// </summary>
    private static IEnumerable<DegradationEvidence> FindSlowPeerNetwork(ClusterWindow window)
    {
        var links = FindSlowLinks(window);
        var members = window.Members.Where(member => CountLinks(member) > 0).ToList();
        return !members.Exists(WaitsForPeers) || members.Exists(MayLackCpu) ? [] :
            from suspect in window.SelectSuspects(members, CountLinks)
            select CreateEvidence(SlowPeerLink, suspect, members, $"the peer network is slow: {FormatRoundTrips(links, window)}") with
            {
                NeedsBaseline = true,
            };

        bool MayLackCpu(MemberWindow member) => MayBeWaitingForCpu(member, links[0].RoundTrip, window)
            || LinkOutlierFactor * (member.Metrics.ResponseTime - member.FastestRead) > links[0].RoundTrip;

        double CountLinks(MemberWindow member) => links.Count(link => link.Connects(member.Endpoint.LastMemberId));
    }

    /// <summary>Returns the links that are much slower than usual. A cluster that spans regions is not degraded.</summary>
    private static List<PeerLink> FindSlowLinks(ClusterWindow window)
    {
        var links = PeerLink.FindAll(window.State);
        return links.FindAll(link => link.RoundTrip >= MinSlowRoundTrip && link.RoundTrip >= LinkOutlierFactor * GetUsual(link, window)
            && 2 * LinkOutlierFactor * link.RoundTrip >= links[0].RoundTrip);
    }

    private static TimeSpan? GetUsual(PeerLink link, ClusterWindow window) =>
        window.Members.Where(member => link.Connects(member.Endpoint.LastMemberId)).Min(member => member.UsualRoundTrip);

    /// <summary>The round-trip time stays high for minutes after a fault, so it counts only while requests are slow too.</summary>
    private static bool WaitsForPeers(MemberWindow member) => !member.HasSlowLocalReads
        && (member.IsSlow || member.LinearizableRead - member.SerializableRead >= SlowPutHistory.DelayedLatency);

    private static string? DescribeRoundTrips(MemberWindow member, List<PeerLink> links, ClusterWindow window) =>
        links.Count > 1 && links.TrueForAll(link => link.Connects(member.Endpoint.LastMemberId)) && WaitsForPeers(member)
            ? FormatRoundTrips(links, window)
            : null;

    private static string FormatRoundTrips(List<PeerLink> links, ClusterWindow window) =>
        $"round-trip time {PeerLink.Format(links, window.State)} (usual: {Format(links.Min(link => GetUsual(link, window)))})";

    /// <summary>
    /// A follower serves a linearizable read like a serializable one, after one exchange with the leader (etcd
    /// server/etcdserver/v3_server.go, linearizableReadLoop). If the other members and the follower's disk are fast, the exchange
    /// takes the time. This shows sooner than the round-trip time, which etcd records every 30 seconds.
    /// </summary>
    private static string? DescribeSlowReads(MemberWindow member, ClusterWindow window)
    {
        // A read that ended after the latest sample may have waited for an fsync that the metrics do not show yet.
        var reads = member.SlowRequests
            .Where(read => read is { Operation: ProbeOperation.Get, Succeeded: true } && read.EndedAt <= member.Metrics.SampledAt).ToList();
        var delay = MemberWindow.GetMedian(reads);
        return member.IsSlow && reads.Count > 1 && window.Leader is { } leader
            && window.Members.All(other => other == member || LinkOutlierFactor * other.SlowRequests.Count <= member.SlowRequests.Count)
            && LinkOutlierFactor * leader.LinearizableRead < delay && LinkOutlierFactor * member.SerializableRead < delay
            && HasFastDisk(member, delay) && !(member.Metrics.LeaderChanges > 1)
            ? $"linearizable reads through it take up to {Format(reads.Max(read => read.Duration))} (serializable reads: {Format(member.SerializableRead)})"
            : null;
    }

    /// <summary>A member that is cut off loses all its peers each time, and each of them loses only one.</summary>
    private static string? DescribeDisconnects(MemberWindow member, ClusterWindow window)
    {
        var others = window.Members.Where(other => other != member).ToList();
        var times = others.Count < 2 ? null : member.Metrics.PeerDisconnects / others.Count;
        return times > 1 && others.TrueForAll(other => 3 * other.Metrics.PeerDisconnects <= 2 * member.Metrics.PeerDisconnects)
            ? $"it lost the connections to its peers {times} times in {FormatDuration(member.Metrics.Window)}"
            : null;
    }
}
