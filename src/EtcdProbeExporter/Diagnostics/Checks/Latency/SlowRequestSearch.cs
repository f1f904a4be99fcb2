using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Common;
using EtcdProbeExporter.Diagnostics.Checks.Evidence;
using EtcdProbeExporter.Diagnostics.Checks.Exporter;
using EtcdProbeExporter.Diagnostics.Model;
using EtcdProbeExporter.Diagnostics.Tracking;
using EtcdProbeExporter.Health;
using EtcdProbeExporter.MemberMetrics;
using static EtcdProbeExporter.Diagnostics.Checks.Evidence.WindowFindings;
using static EtcdProbeExporter.Diagnostics.Model.DisplayFormat;

namespace EtcdProbeExporter.Diagnostics.Checks.Latency;

/// <summary>Slow requests for which the figures identify no resource.</summary>
internal static class SlowRequestSearch
{
    /// <summary>Promotes the finding of one slow endpoint, preferably the leader, and adds what the figures do not show.</summary>
    public static IEnumerable<DegradationEvidence> FindSlowRequests(ClusterWindow window) =>
        from finding in window.Findings
        where finding is { Cause: { State: EndpointState.Slow, Action: RemediationAction.Investigate }, IsAlwaysConsequence: false }
        let member = window.FindMember(finding.Endpoint)
        where member is { IsSlow: true }
        orderby member != window.Leader
        let described = ClientWork.AddTo(AddRuledOut(finding, member, window), window, ClientWork.Includes)
        select new DegradationEvidence(described, member.Delay) { ShowsImpact = true };

    /// <summary>Adds the resources for which no member's figures show a problem.</summary>
    private static Finding AddRuledOut(Finding finding, MemberWindow suspect, ClusterWindow window)
    {
        finding = finding with { DegradedEndpoints = [suspect.Label] };
        var members = window.Members;
        if (suspect.Endpoint.Probes.MetricsError is { IsTimeout: false })
        {
            var fix = ConfigurationStep.ForMetrics(suspect.Endpoint.Probes);
            return finding with { Evidence = JoinEvidence(finding.Evidence, $"the member's metrics cannot be read, so {fix}") };
        }

        if (window.State.View.Mismatch.NotProbed is { Count: > 0 } notProbed)
        {
            var unseen = $"the cause may be on a member that is not probed: {JoinFirst(notProbed)}";
            return finding with { Evidence = JoinEvidence(finding.Evidence, unseen) };
        }

        // Figures that partly predate the slow requests rule out nothing.
        var coveredFrom = window.GetFirstSlowRequest(_ => true) + MemberMetricsSummarizer.RecentWindow;
        if (window.Delay is not { } delay || members.Any(member => member.Metrics.SampledAt < coveredFrom))
        {
            return finding;
        }

        // An fsync or commit that is still running appears in no metric, so a slow request must have completed before the sample.
        var fsync = members.Max(m => m.Metrics.WalFsync?.P99);
        var response = members.Max(m => m.Metrics.ResponseTime);
        var completedAt = suspect.SlowRequests.Where(request => request.Succeeded).Min(request => (Instant?)request.EndedAt);
        var areDisksFast = members.All(member => member.Metrics.SampledAt >= completedAt
            && DiskEvidence.HasFastDisk(member, delay) && member.Metrics.TimeSinceFsync == TimeSpan.Zero && !member.HasSlowLocalRequests);
        var hasEnoughCpu = response is { } time && DiskEvidence.RuleOutFactor * time < delay
            && !members.Any(member => CpuEvidence.WaitsForCpu(member, window));
        var ruledOut = Select(
            (areDisksFast, $"slow disks (WAL fsync p99 up to {Format(fsync)})"),
            (hasEnoughCpu, $"a lack of CPU (metrics served in up to {Format(response)})"),
            (members.All(HasUsualRequests), "a surge in client requests"),
            (members.All(member => member.Metrics.LeaderChanges == 0), "elections"));
        var nodes = suspect == window.Leader ? "node {node}" : "node {node} and of the leader";
        var absent = ruledOut.Count > 0 ? $"the members' metrics show no sign of {JoinNames(ruledOut, "or")}" : "";
        return finding with
        {
            NotRuledOut = Select(
                (!areDisksFast && finding.Cause == SlownessCauses.Slow, $"the disk of {nodes}"),
                (true, $"the CPU load and memory of {nodes}"), // A member at its CPU limit can still serve its metrics quickly.
                (window.State.View.MemberList is not [_], "the peer network (port 2380)")),
            Evidence = JoinEvidence(finding.Evidence, absent),
        };

        // Any rise that the list of changes would show counts, although a finding about load needs a larger one.
        bool HasUsualRequests(MemberWindow member) => member.Metrics.Signals.Readings is [.., { CountsAllRequests: true }]
            && ClientWork.FindRises(member, window) is { } rises && !rises.Exists(ClientWork.Includes);

        static List<string> Select(params (bool Applies, string Text)[] items) => [.. items.Where(i => i.Applies).Select(i => i.Text)];
    }
}
