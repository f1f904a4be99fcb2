using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Diagnostics.Degradation;
using static EtcdProbeExporter.Diagnostics.DisplayFormat;

namespace EtcdProbeExporter.Diagnostics.Causes;

// A member that does not get the CPU time that it needs. Its CPU usage does not show that, so the evidence is the latency of work that
// needs little else: garbage collection, and serving its metrics.
internal static partial class DegradationCauses
{
    private const int CpuOutlierFactor = 4;

    public static readonly Cause CpuStarvation = new("cpu_starvation", AlertCatalog.ProbeSlowWrites, RemediationAction.Investigate)
    {
        RequiredEvidence = "Requests or fsyncs are slow, and the member has long GC pauses or is by far the slowest to serve its metrics.",
        PresentTense = "lacks CPU",
        PastTense = "lacked CPU",
        Specificity = Specificity.Vague,
        IsDegradation = true,
    };

    private static IEnumerable<DegradationEvidence> FindCpuStarvation(ClusterWindow window)
    {
        var starved = window.Members.Where(member => WaitsForCpu(member, window)
            && (window.IsSlow || MemberThresholds.WalFsync.EvaluateSustained(member.Metrics.RecentWalFsync) is not null)).ToList();
        return
            from suspect in window.SelectSuspects(starved, member => GetCpuDelay(member).TotalSeconds)
            let others = window.Members.Except(starved).Max(member => member.Metrics.ResponseTime)
            let figure = RespondsSlowly(suspect, suspect.Metrics.ResponseTime, window)
                ? $"it serves its metrics from memory in {Format(suspect.Metrics.ResponseTime)} "
                    + (others is null ? "(normal: about 10 ms)" : $"(other members: up to {Format(others)})")
                : $"a GC pause takes {Format(suspect.Metrics.MeanGcPause)} (normal: about 1 ms)"
            let alsoStarved = starved.Where(member => member != suspect).Select(member => member.Name).ToList()
            let finding = CreateFinding(
                CpuStarvation,
                suspect,
                starved,
                $"{suspect.Name} likely lacks CPU: {figure}",
                JoinEvidence(
                    suspect.Metrics.RecentActivity is { } activity ? $"it uses {activity.CpuSeconds:0.00} cores" : "",
                    alsoStarved.Count > 0 ? $"also affected: {JoinNames(alsoStarved)}" : "",
                    DescribeGrowth(suspect)))
            select new DegradationEvidence(finding, GetCpuDelay(suspect, suspect.Metrics.LatestResponseTime));
    }

    private static bool WaitsForCpu(MemberWindow member, ClusterWindow window) =>
        MemberThresholds.HasLongGcPauses(member.Metrics) || RespondsSlowly(member, member.Metrics.ResponseTime, window);

    /// <summary>
    /// Whether a lack of CPU could account for a latency. One slow response is enough not to blame the disk or the network. A
    /// slow disk can also prolong a GC pause, so a far higher latency has its own cause.
    /// </summary>
    private static bool MayBeWaitingForCpu(MemberWindow member, TimeSpan? latency, ClusterWindow window) =>
        (WaitsForCpu(member, window) || RespondsSlowly(member, member.Metrics.LatestResponseTime, window))
        && !(latency > CpuOutlierFactor * GetCpuDelay(member, member.Metrics.LatestResponseTime));

    /// <summary>
    /// A slow path from the exporter delays a small read just as much. A lack of CPU delays the metrics far more. Without a recent read,
    /// the distance is unknown, and the response time shows nothing.
    /// </summary>
    private static bool RespondsSlowly(MemberWindow member, TimeSpan? responseTime, ClusterWindow window) =>
        MemberThresholds.IsSlowResponse(
            MemberThresholds.ExcludeCommitWait(responseTime, member.Metrics), window.Members.Select(other => other.Metrics))
        && member.FastestRead is { } distance && responseTime >= 1.5 * distance;

    private static TimeSpan GetCpuDelay(MemberWindow member, TimeSpan? otherResponseTime = null)
    {
        var responseTime = new[] { member.Metrics.ResponseTime, otherResponseTime }.Max();
        return new[] { member.Metrics.MeanGcPause, MemberThresholds.ExcludeCommitWait(responseTime, member.Metrics) }.Max() ?? default;
    }
}
