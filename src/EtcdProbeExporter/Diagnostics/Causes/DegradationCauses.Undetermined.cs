using EtcdProbeExporter.Diagnostics.Degradation;
using EtcdProbeExporter.Health;
using static EtcdProbeExporter.Diagnostics.DisplayFormat;

namespace EtcdProbeExporter.Diagnostics.Causes;

// Slow requests for which the figures identify no resource.
internal static partial class DegradationCauses
{
    /// <summary>Promotes the finding of one slow endpoint, preferably the leader, and adds what the figures rule out.</summary>
    private static IEnumerable<DegradationEvidence> FindSlowRequests(ClusterWindow window) =>
        from finding in window.Findings
        where finding is { Cause: { State: EndpointState.Slow, Action: RemediationAction.Investigate }, IsAlwaysConsequence: false }
        let member = window.FindMember(finding.Endpoint)
        where member is { IsSlow: true }
        orderby member != window.Leader
        let promoted =
            finding with { Evidence = JoinEvidence(finding.Evidence, DescribeRuledOut(window)), DegradedEndpoints = [member.Label] }
        select new DegradationEvidence(promoted, GetQueueDelay(member)) { ShowsImpact = true };

    /// <summary>Names a resource only if every member has a figure for it.</summary>
    private static string DescribeRuledOut(ClusterWindow window)
    {
        var members = window.Members;
        if (members.Any(member => member.Metrics.Window == TimeSpan.Zero))
        {
            return "";
        }

        var (fsync, response) = (members.Max(m => m.Metrics.WalFsync?.P99), members.Max(m => m.Metrics.ResponseTime));
        var roundTrip = PeerLink.FindAll(window.State).Max(link => (TimeSpan?)link.RoundTrip);
        string[] resources =
        [
            window.Delay is { } delay && members.All(member => HasFastDisk(member, delay)) && window.State.HealthyFsyncs is not null
                ? $"slow disks (WAL fsync p99 up to {Format(fsync)})" : "",
            RuleOutFactor * response < window.Delay && !members.Any(member => WaitsForCpu(member, window))
                ? $"a lack of CPU (metrics served in up to {Format(response)})" : "",
            members.All(member => member.UsualActivity is not null && FindGrowth(member) is null) ? "increased client load" : "",
            members.All(member => member.Metrics.LeaderChanges == 0) ? "elections" : "",
        ];
        return JoinEvidence(
            resources.Where(text => text.Length > 0).ToList() is { Count: > 0 } excluded
                ? $"the members' metrics rule out {JoinNames(excluded)}" : "",
            roundTrip is null ? "" : $"the peer round-trip time is up to {Format(roundTrip)}");
    }
}
