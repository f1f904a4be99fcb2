using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Diagnostics.Checks.Evidence;
using EtcdProbeExporter.Diagnostics.Checks.Network;
using EtcdProbeExporter.Diagnostics.Model;
using EtcdProbeExporter.Diagnostics.Tracking;
using static EtcdProbeExporter.Diagnostics.Checks.Evidence.WindowFindings;

namespace EtcdProbeExporter.Diagnostics.Checks.Consensus;

/// <summary>Elections that repeat although no member lacks CPU or has a slow disk.</summary>
internal static class ElectionSearch
{
    private const int MinElections = 3;

    public static readonly Cause RepeatedElections = new("repeated_elections", AlertCatalog.FrequentLeaderChanges, RemediationAction.Investigate)
    {
        RequiredEvidence = "Three elections in about a minute, or two after earlier ones, without an outage or a restart.",
        PresentTense = "keeps electing leaders",
        PastTense = "kept electing leaders",
        Specificity = Specificity.Vague,
        Kind = CauseKind.Degradation,
        StepTemplate = "Check the peer network (port 2380) for latency spikes and packet loss. Then check that --election-timeout is at "
            + "least ten times the highest peer RTT.",
    };

    /// <summary>
    /// The exporter sees elections sooner, and the members count them all. A restart resets a member's counter, so the median stays low
    /// during a rolling restart.
    /// </summary>
    public static IEnumerable<DegradationEvidence> FindRepeatedElections(ClusterWindow window)
    {
        var state = window.State;
        var members = window.Members;
        var seen = state.RecentElections.Where(at => at > window.OutageChangedAt).ToList();
        var counted = members.Select(member => member.Metrics.LeaderChanges ?? 0).Order().ElementAtOrDefault((members.Count - 1) / 2);

        // Without quorum, a member keeps raising its term and elects no leader.
        var isElecting = state.View.HasLeader == true && members.All(member => member.Endpoint.IsResponding);
        var elections = Math.Max(counted, isElecting ? seen.Count(at => at >= window.Start) : 0);
        var required = seen.Count > MinElections ? MinElections - 1 : MinElections;
        var isOngoing = state.IsSingleCheck || (seen is [_, .., var last] && last >= window.OngoingAfter);
        if (elections < required || !isOngoing)
        {
            return [];
        }

        var roundTrip = members.SelectMany(member => member.Metrics.PeerRoundTrips).Max(peer => peer.Latency.P99);
        var period = elections == counted ? members.Max(member => member.Metrics.Window) : state.Probes.TakenAt - window.Start;
        var finding = CreateFinding(
            RepeatedElections,
            suspect: null,
            members,
            $"elections keep repeating: {elections} in {DisplayFormat.FormatDuration(period)}"
                + (roundTrip is null ? "" : $", with a peer round-trip time of up to {Format(roundTrip)}"));

        // Without pre-vote, a member whose link keeps failing forces an election each time that it returns.
        var suspect = PeerNetworkSearch.FindOnlySlowPeer(PeerNetworkSearch.FindSlowLinks(window), window);
        if (suspect is { HasSlowLocalRequests: false } && !CpuEvidence.MayWaitForCpu(suspect, window))
        {
            var node = DisplayFormat.GetNodeName(suspect.Endpoint.Probes, state.View);
            finding = finding with
            {
                Summary = $"{finding.Summary} on the links of {suspect.Name}",
                StepTemplate = $"Check the network between member {suspect.Name} on node {node} and the other members (port 2380) for "
                    + "interruptions, packet loss and latency. Then check that --election-timeout is at least ten times the highest RTT.",
            };
        }

        // An election drops the writes in flight, which then wait for their timeout.
        return [new DegradationEvidence(finding, window.Timeout) { ShowsImpact = true, CoveredAlerts = [AlertCatalog.TermDivergence] }];
    }
}
