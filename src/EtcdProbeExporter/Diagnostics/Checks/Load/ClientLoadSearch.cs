using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Diagnostics.Checks.Evidence;
using EtcdProbeExporter.Diagnostics.Model;
using EtcdProbeExporter.Diagnostics.Tracking;
using EtcdProbeExporter.MemberMetrics;
using static EtcdProbeExporter.Diagnostics.Checks.Evidence.WindowFindings;

namespace EtcdProbeExporter.Diagnostics.Checks.Load;

/// <summary>
/// Clients that ask for more than the members can do. A member that is slow for another reason does less work than usual, not more.
/// </summary>
internal static class ClientLoadSearch
{
    public static readonly Cause ClientLoad = new("client_load", AlertCatalog.ProbeSlowWrites, RemediationAction.Investigate)
    {
        RequiredEvidence =
            "Requests through the member are slow, and both its CPU usage and one kind of client traffic have at least tripled.",
        PresentTense = "is overloaded by clients",
        PastTense = "was overloaded by clients",
        Specificity = Specificity.Vague,
        Kind = CauseKind.Degradation,
        StepTemplate = "Find the client that sends the additional requests to member {member}, and throttle or fix it. On node {node}, ss "
            + "-tin shows the bytes for each connection.",
    };

    /// <summary>
    /// Load that grew does not excuse a disk that is slow enough to page. Clients that fail over or retry add load too, so a member is
    /// overloaded only if its own requests are slow, although a leader and a quorum are available.
    /// </summary>
    public static IEnumerable<DegradationEvidence> FindClientLoad(ClusterWindow window)
    {
        var mayHaveSlowDisk = DiskEvidence.HasCriticalFsyncs(window) || window.State.View.Mismatch.NotProbed.Count > 0;
        if (!window.IsSlow || mayHaveSlowDisk || window.State.View.HasLeader == false)
        {
            return [];
        }

        // Every member applies every write, so members without additional clients can be busy too.
        var growth = window.Members.ToDictionary(member => member, member => ClientWork.FindGrowth(member, window));
        var busy = window.Members.Where(member => growth[member].Exists(IsCpu)).ToList();
        var overloaded = busy.FindAll(member => member.IsSlow && growth[member].Exists(ClientWork.Includes));
        return
            from suspect in window.SelectSuspects(overloaded, member => growth[member].Find(ClientWork.Includes)!.Factor)
            let work = growth[suspect].Where(ClientWork.Includes).DistinctBy(change => change.Signal.Unit)
                .Select(DisplayFormat.FormatChange)
            let finding = CreateFinding(
                ClientLoad,
                suspect,
                busy,
                $"{suspect.Name} is likely overloaded by clients: {string.Join(", ", work)}",
                DisplayFormat.JoinEvidence(
                    DisplayFormat.FormatChange(growth[suspect].Find(IsCpu)!),
                    window.Baseline.FindPeriod(suspect.Label) is null ? "the earlier values are averages since the member started" : ""))
            select new DegradationEvidence(finding, overloaded.Max(member => member.Delay)) { ShowsImpact = true };

        static bool IsCpu(SignalChange change) => change.Signal == Signals.Cpu;
    }
}
