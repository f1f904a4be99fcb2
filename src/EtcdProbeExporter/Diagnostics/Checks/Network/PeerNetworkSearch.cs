using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Common;
using EtcdProbeExporter.Diagnostics.Checks.Evidence;
using EtcdProbeExporter.Diagnostics.Model;
using EtcdProbeExporter.Diagnostics.Tracking;
using EtcdProbeExporter.Health;
using EtcdProbeExporter.MemberMetrics;
using EtcdProbeExporter.Probing;
using static EtcdProbeExporter.Diagnostics.Checks.Evidence.WindowFindings;

namespace EtcdProbeExporter.Diagnostics.Checks.Network;

/// <summary>A network between the members that delays or drops messages, or cannot carry them all.</summary>
internal static class PeerNetworkSearch
{
    /// <summary>Applies that take less of a member's time than this delay too few probes to matter.</summary>
    private const double MinStalledApplyShare = 0.05;

    /// <summary>Links with one fault can differ by this factor, because a sample with lost packets includes connection setup.</summary>
    private const int MaxSpread = PeerLink.OutlierFactor * PeerRoundTrip.RoundTripsWithSetup;

    /// <summary>
    /// A write through a follower takes two round trips, and can queue behind others. etcd's round-trip time is a moving average, which
    /// lags behind a new delay. In recordings of a leader whose links were full, the requests took three to six times that figure.
    /// </summary>
    private const int MaxRoundTripsPerRequest = 6;

    public static readonly Cause SlowPeerLink = new("slow_peer_link", AlertCatalog.PeerNetworkSlow, RemediationAction.Investigate)
    {
        RequiredEvidence = "The peer round-trip time has grown, or only this follower's linearizable reads are slow.",
        PresentTense = "has a slow or unreliable peer link",
        PastTense = "had a slow or unreliable peer link",
        Specificity = Specificity.Vague,
        Kind = CauseKind.Degradation,
        StepTemplate = "Check the network between node {node} and the other members (port 2380) for saturation, packet loss and latency. "
            + "Do not restart member {member}.",
    };

    /// <summary>Finds the members whose own link is at fault.</summary>
    public static IEnumerable<DegradationEvidence> FindSlowPeerLink(ClusterWindow window)
    {
        var links = FindSlowLinks(window);
        return
            from member in window.Members
            let figure = DescribeRoundTrips(member, links, window) ?? DescribeSlowReads(member, window)
            where figure is not null && !CpuEvidence.MayWaitForCpu(member, window) && !IsSlowToApply(member, window)
            let finding = CreateLinkFinding(member, [member], figure)
            let latency = GetLinkLatency(member, links)
            select new DegradationEvidence(ClientWork.AddTo(finding, window, ClientWork.IsWriteVolume), latency) { ShowsImpact = true };
    }

    /// <summary>
    /// Finds the remaining slow links, such as those of a member whose clients' link is slow too. Members that all lack CPU look the same,
    /// and none of them stands out, so each must serve its metrics far faster than a round trip. A lack of CPU in short bursts escapes that
    /// test, so the round trips must also be long enough to explain the delay.
    /// </summary>
    public static IEnumerable<DegradationEvidence> FindSlowPeerNetwork(ClusterWindow window)
    {
        var links = FindSlowLinks(window);
        var members = window.Members.Where(member => links.Exists(link => link.Connects(member.Endpoint.LastMemberId))).ToList();
        var waiting = members.FindAll(member =>
            WaitsForPeers(member, links, window) && member.Delay <= MaxRoundTripsPerRequest * links[0].RoundTrip);
        if (waiting.Exists(member => !IsSlowToApply(member, window)) && !members.Exists(MayLackCpu))
        {
            const string Step = "Check the peer network (port 2380) for saturation, packet loss and latency. Do not restart any member.";
            var finding = FindOnlySlowPeer(links, window) is { } suspect
                ? CreateLinkFinding(suspect, members, FormatRoundTrips(links, window))
                : CreateFinding(SlowPeerLink, null, members, $"the peer network is slow: {FormatRoundTrips(links, window)}") with
                {
                    Headline = "The peer network is slow",
                    StepTemplate = Step,
                };
            yield return new(finding, members.Max(m => GetLinkLatency(m, links))) { ShowsImpact = true };
        }

        bool MayLackCpu(MemberWindow member) => CpuEvidence.MayBeCpuDelay(links[0].RoundTrip, member, window)
            || (member is { Metrics.ResponseTime: { } response, FastestRead: { } distance }
                && PeerLink.OutlierFactor * (response - distance.AtLeast(member.Metrics.NetworkDelay)) > links[0].RoundTrip);
    }

    /// <summary>
    /// Returns the common member if two others have measured the delay to it. The members record at different times, so its own figures
    /// may only be the first to show a delay on all links.
    /// </summary>
    public static MemberWindow? FindOnlySlowPeer(List<PeerLink> links, ClusterWindow window) =>
        FindCommonMember(links, window) is { } suspect && window.Members.Count(member => member.Metrics.PeerRoundTrips.Any(peer =>
            peer.PeerId == suspect.Endpoint.LastMemberId && peer.Latency.P99 >= LatencyLimits.DegradedPeerLink)) > 1
            ? suspect
            : null;

    /// <summary>Returns the links that are much slower than usual. A cluster that spans regions is not degraded.</summary>
    public static List<PeerLink> FindSlowLinks(ClusterWindow window)
    {
        // A busy member also responds late to its peers, and only its own figures tell that from a slow link.
        if (window.State.View.Mismatch.NotProbed.Count > 0)
        {
            return [];
        }

        var links = PeerLink.FindAll(window.State);
        return links.FindAll(link => link.RoundTrip >= LatencyLimits.DegradedPeerLink
            && link.RoundTrip >= PeerLink.OutlierFactor * GetUsual(link, window)
            && MaxSpread * link.RoundTrip >= links[0].RoundTrip);
    }

    public static IEnumerable<Finding> CheckPeerNetwork(List<EndpointHealth> members, ClusterState state, Thresholds thresholds)
    {
        if (members.Exists(member => member.Probes.Metrics!.PeerRoundTrips.Any(peer => thresholds.EvaluatePeerRoundTrip(peer) is not null))
            && PeerLink.FindAll(state).FindAll(link => thresholds.PeerRoundTrip.Evaluate(link.Latency) is not null) is { Count: > 0 } links)
        {
            yield return CreateLatencyNote(
                AlertCatalog.PeerNetworkSlow, "the peer round-trip time is high", PeerLink.Format(links, state),
                thresholds.PeerRoundTrip, members);
        }
    }

    /// <summary>
    /// Puts and linearizable reads wait until the member has applied the committed entries, so slow applies look like a slow link. All
    /// members apply the same entries, and a link does not change how long that takes.
    /// </summary>
    private static bool IsSlowToApply(MemberWindow member, ClusterWindow window)
    {
        var share = GetApplyShare(member);
        return share >= MinStalledApplyShare && share >= PeerLink.OutlierFactor * window.Members.Min(GetApplyShare);

        static double? GetApplyShare(MemberWindow one) =>
            one.Metrics.Signals.LastMinute is { } period ? Signals.Applies.Sum(period.Measure) : null;
    }

    private static Finding CreateLinkFinding(MemberWindow suspect, IEnumerable<MemberWindow> degraded, string figure) =>
        CreateFinding(SlowPeerLink, suspect, degraded, $"the peer link of {suspect.Name} is slow or unreliable: {figure}");

    /// <summary>Returns the member at one end of all links, or null if there is none or only one link.</summary>
    private static MemberWindow? FindCommonMember(List<PeerLink> links, ClusterWindow window) =>
        window.Members.FirstOrDefault(member => links.Count > 1 && links.TrueForAll(link => link.Connects(member.Endpoint.LastMemberId)));

    /// <summary>Returns the higher of the two ends' values. A member records zeros while it waits for its peer to start.</summary>
    private static TimeSpan GetUsual(PeerLink link, ClusterWindow window)
    {
        var ends =
            from member in window.Members
            where link.Connects(member.Endpoint.LastMemberId)
            let earlier = window.Baseline.Members.GetValueOrDefault(member.Label)?.PeerRoundTrips ?? []
            select earlier.Concat(member.Metrics.PeerRoundTrips).FirstOrDefault(peer => link.Connects(peer.PeerId))?.Usual;
        return ends.Max() ?? link.RoundTrip;
    }

    private static TimeSpan GetLinkLatency(MemberWindow member, List<PeerLink> links) => links
        .Where(link => link.Connects(member.Endpoint.LastMemberId)).Select(link => link.RoundTrip).Append(member.Delay).Max();

    /// <summary>
    /// The round-trip time stays high for minutes after a fault, so it counts only while requests are slow too. A lasting delay becomes the
    /// probes' baseline, so reads are also compared with two usual round trips: to the leader, and from there to a quorum.
    /// </summary>
    private static bool WaitsForPeers(MemberWindow member, List<PeerLink> links, ClusterWindow window)
    {
        var limit = (2 * links.Max(link => GetUsual(link, window))) + window.Thresholds.SlowRequest;
        return !member.HasSlowLocalRequests && (member.IsSlow || member.LinearizableRead - member.SerializableRead >= limit);
    }

    private static string? DescribeRoundTrips(MemberWindow member, List<PeerLink> links, ClusterWindow window) =>
        member == FindCommonMember(links, window) && WaitsForPeers(member, links, window) ? FormatRoundTrips(links, window) : null;

    private static string FormatRoundTrips(List<PeerLink> links, ClusterWindow window) =>
        $"round-trip time {PeerLink.Format(links, window.State)} (usual: up to {Format(links.Max(link => GetUsual(link, window)))})";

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
        if (reads.Count < 2 || member is not { IsSlow: true, HasSlowLocalRequests: false, SerializableRead: { } localRead }
            || member == window.Leader || window.Leader?.LinearizableRead is not { } leaderRead
            || window.State.View.Mismatch.NotProbed.Count > 0)
        {
            return null;
        }

        var delay = MemberWindow.GetMedian(reads)!.Value;
        var areOthersFast = PeerLink.OutlierFactor * leaderRead < delay
            && window.Members.All(other =>
                other == member || PeerLink.OutlierFactor * other.SlowRequests.Count <= member.SlowRequests.Count);
        var isFastAlone = PeerLink.OutlierFactor * localRead < delay && DiskEvidence.HasFastDisk(member, delay);
        return areOthersFast && isFastAlone && member.Metrics.LeaderChanges is null or <= 1
            ? $"linearizable reads through it take up to {Format(reads.Max(read => read.Duration))} "
                + $"(serializable reads: {Format(localRead)})"
            : null;
    }
}
