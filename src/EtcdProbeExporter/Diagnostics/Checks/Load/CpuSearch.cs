using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Common;
using EtcdProbeExporter.Diagnostics.Degradation;
using static EtcdProbeExporter.Diagnostics.DisplayFormat;

namespace EtcdProbeExporter.Diagnostics.Causes;

// A member that does not get the CPU time that it needs. Its CPU usage does not show that, so the evidence is the latency of work that
// needs little else: garbage collection, and serving its metrics. A member that waits for evicted pages looks the same.
internal static partial class DegradationCauses
{
    public static readonly Cause CpuStarvation = new("cpu_starvation", AlertCatalog.ProbeSlowWrites, RemediationAction.Investigate)
    {
        RequiredEvidence = "Requests or fsyncs are slow, and the member has long GC pauses or is by far the slowest to serve its metrics.",
        PresentTense = "lacks CPU or memory",
        PastTense = "lacked CPU or memory",
        Specificity = Specificity.Vague,
        Kind = CauseKind.Degradation,
        OtherAlerts = AlertCatalog.DiskLatencyAlerts,
    };

    private static IEnumerable<DegradationEvidence> FindCpuStarvation(ClusterWindow window)
    {
        var starved = window.Members.Where(member => WaitsForCpu(member, window)
            && (window.IsSlow || window.Thresholds.WalFsync.EvaluateRecent(member.Metrics) is not null)).ToList();
        return
            from suspect in window.SelectSuspects(starved, member => GetCpuDelay(member).TotalSeconds)
            let alsoStarved = starved.Where(member => member != suspect).Select(member => member.Name).ToList()
            let finding = CreateFinding(
                CpuStarvation,
                suspect,
                starved,
                $"{suspect.Name} likely lacks CPU or memory: {DescribeCpuWait(suspect, window)}",
                alsoStarved.Count > 0 ? $"also affected: {JoinNames(alsoStarved)}" : "")
            select new DegradationEvidence(AddClientWork(finding, window, IsClientWork), GetCpuDelay(suspect));
    }

    private static bool WaitsForCpu(MemberWindow member, ClusterWindow window) => DescribeCpuWait(member, window) is not null;

    /// <summary>Returns the evidence that the member waits for CPU, or null if there is none.</summary>
    private static string? DescribeCpuWait(MemberWindow member, ClusterWindow window)
    {
        var metrics = member.Metrics;
        var cluster = window.Members.Select(other => other.Metrics);
        var fastest = $"(fastest member: {Format(cluster.Min(other => other.ResponseTime))})";
        if (RespondsSlowly(member, metrics.ResponseTime, window))
        {
            return $"it takes {Format(metrics.ResponseTime)} to serve its metrics {fastest}";
        }

        if (CpuEvidence.HasLongGcPauses(metrics))
        {
            return $"a GC pause takes {Format(metrics.MeanGcPause)} (normal: about 1 ms)";
        }

        var keepsPausing = CpuEvidence.KeepsPausing(metrics, cluster)
            && metrics.WalFsync?.Mean < window.Thresholds.WalFsync.Threshold.Warning;
        return keepsPausing ? $"it often takes {Format(metrics.RecurringResponseTime)} to serve its metrics {fastest}" : null;
    }

    /// <summary>One slow response is enough not to blame the disk or the network.</summary>
    private static bool MayWaitForCpu(MemberWindow member, ClusterWindow window) =>
        WaitsForCpu(member, window) || RespondsSlowly(member, member.Metrics.LatestResponseTime, window);

    /// <summary>A slow disk can also prolong a GC pause, so a far higher latency has its own cause.</summary>
    private static bool MayBeCpuDelay(TimeSpan latency, MemberWindow member, ClusterWindow window) =>
        MayWaitForCpu(member, window) && latency <= CpuEvidence.OutlierFactor * GetCpuDelay(member);

    /// <summary>
    /// A slow path from the exporter delays a small read and the TCP handshake just as much. A lack of CPU delays the metrics far more.
    /// Without a recent read, the distance is unknown, and the response time shows nothing.
    /// </summary>
    private static bool RespondsSlowly(MemberWindow member, TimeSpan? responseTime, ClusterWindow window) =>
        responseTime is { } time && member.FastestRead is { } distance
        && time >= 1.5 * distance.AtLeast(member.Metrics.NetworkDelay)
        && CpuEvidence.IsSlowResponse(time, member.Metrics, window.Members.Select(other => other.Metrics));

    /// <summary>Returns the longest wait that the member's figures show, or zero if they are unknown.</summary>
    private static TimeSpan GetCpuDelay(MemberWindow member)
    {
        var metrics = member.Metrics;
        var response = new[] { metrics.ResponseTime, metrics.RecurringResponseTime, metrics.LatestResponseTime }.Max();
        return new[] { CpuEvidence.ExcludeCommitWait(response, metrics), metrics.MeanGcPause }.Max() ?? TimeSpan.Zero;
    }
}
