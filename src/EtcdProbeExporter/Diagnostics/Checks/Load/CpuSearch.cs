using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Diagnostics.Checks.Evidence;
using EtcdProbeExporter.Diagnostics.Model;
using EtcdProbeExporter.Diagnostics.Tracking;
using static EtcdProbeExporter.Diagnostics.Checks.Evidence.WindowFindings;
using static EtcdProbeExporter.Diagnostics.Model.DisplayFormat;

namespace EtcdProbeExporter.Diagnostics.Checks.Load;

/// <summary>
/// A member that does not get the CPU time that it needs. Its CPU usage does not show that, so the evidence is the latency of work that
/// needs little else: garbage collection, and serving its metrics. A member that waits for evicted pages looks the same.
/// </summary>
internal static class CpuSearch
{
    public static readonly Cause CpuStarvation = new("cpu_starvation", AlertCatalog.ProbeSlowWrites, RemediationAction.Investigate)
    {
        RequiredEvidence = "Requests or fsyncs are slow, and the member has long GC pauses or is by far the slowest to serve its metrics.",
        PresentTense = "lacks CPU or memory",
        PastTense = "lacked CPU or memory",
        Specificity = Specificity.Vague,
        Kind = CauseKind.Degradation,
        StepTemplate = "Check the CPU limit and throttling of member {member}, and the CPU load, steal time and memory pressure of node "
            + "{node}. A member that waits for CPU or memory also logs slow disk warnings.",
    };

    public static IEnumerable<DegradationEvidence> FindCpuStarvation(ClusterWindow window)
    {
        var starved = window.Members.Where(member => CpuEvidence.WaitsForCpu(member, window)
            && (window.IsSlow || window.Thresholds.WalFsync.EvaluateRecent(member.Metrics) is not null)).ToList();
        return
            from suspect in window.SelectSuspects(starved, member => CpuEvidence.GetCpuDelay(member).TotalSeconds)
            let alsoStarved = starved.Where(member => member != suspect).Select(member => member.Name).ToList()
            let finding = CreateFinding(
                CpuStarvation,
                suspect,
                starved,
                $"{suspect.Name} likely lacks CPU or memory: {CpuEvidence.DescribeCpuWait(suspect, window)}",
                alsoStarved.Count > 0 ? $"also affected: {JoinNames(alsoStarved)}" : "")
            select new DegradationEvidence(ClientWork.AddTo(finding, window, ClientWork.Includes), CpuEvidence.GetCpuDelay(suspect));
    }
}
