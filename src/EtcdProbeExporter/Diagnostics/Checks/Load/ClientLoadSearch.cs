using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Diagnostics.Changes;
using EtcdProbeExporter.Diagnostics.Degradation;
using EtcdProbeExporter.Etcd.Sampling;

namespace EtcdProbeExporter.Diagnostics.Causes;

// Clients that ask for more than the members can do. A member that is slow for another reason does less work than usual, not more.
internal static partial class DegradationCauses
{
    private const int GrowthFactor = 3;

    /// <summary>The bytes per second from clients below which they exhaust no disk or peer link.</summary>
    private const double MinWriteVolume = 500e3;

    public static readonly Cause ClientLoad = new("client_load", AlertCatalog.ProbeSlowWrites, RemediationAction.Investigate)
    {
        RequiredEvidence =
            "Requests through the member are slow, and both its CPU usage and one kind of client traffic have at least tripled.",
        PresentTense = "is overloaded by clients",
        PastTense = "was overloaded by clients",
        Specificity = Specificity.Vague,
        Kind = CauseKind.Degradation,
        OtherAlerts = AlertCatalog.DiskLatencyAlerts,
    };

    /// <summary>
    /// Load that grew does not excuse a disk that is slow enough to page. Clients that fail over or retry add load too, so a member is
    /// overloaded only if its own requests are slow, although a leader and a quorum are available.
    /// </summary>
    private static IEnumerable<DegradationEvidence> FindClientLoad(ClusterWindow window)
    {
        if (!window.IsSlow || HasCriticalFsyncs(window) || window.State.View.HasLeader == false)
        {
            return [];
        }

        // Every member applies every write, so members without additional clients can be busy too.
        var growth = window.Members.ToDictionary(member => member, member => FindGrowth(member, window));
        var busy = window.Members.Where(member => growth[member].Exists(IsCpu)).ToList();
        var overloaded = busy.FindAll(member => member.IsSlow && growth[member].Exists(IsClientWork));
        return
            from suspect in window.SelectSuspects(overloaded, member => growth[member].Find(IsClientWork)!.Factor)
            let work = growth[suspect].Where(IsClientWork).DistinctBy(change => change.Signal.Unit).Select(DisplayFormat.FormatChange)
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

    private static bool IsClientWork(SignalChange change) => change.Signal.Group == SignalGroup.ClientWork;

    private static bool IsWriteVolume(SignalChange change) => change.Signal == Signals.BytesFromClients && change.After >= MinWriteVolume;

    /// <summary>Returns the signals that have tripled, largest change first.</summary>
    private static List<SignalChange> FindGrowth(MemberWindow member, ClusterWindow window) =>
        FindRises(member, window)?.FindAll(change => change.Factor >= GrowthFactor) ?? [];

    /// <summary>Returns the signals that have risen, largest change first, or null if the member lacks the samples.</summary>
    private static List<SignalChange>? FindRises(MemberWindow member, ClusterWindow window)
    {
        var before = window.Baseline.FindPeriod(member.Label)
            ?? window.Baseline.Members.GetValueOrDefault(member.Label)?.Signals.SinceStart;
        var history = member.Metrics.Signals;
        return before is not null && (window.State.MayHaveBacklog ? history.LastMinute : history.Recent) is { } recent
            ? [.. Baseline.Compare(before, recent).Where(change => change.IsRise)]
            : null;
    }

    /// <summary>Adds the client work that grew most to the evidence and the step, because it may be what exhausts the resource.</summary>
    private static Finding AddClientWork(Finding finding, ClusterWindow window, Func<SignalChange, bool> usesResource)
    {
        var changes =
            from member in window.Members
            where !window.HasOutage // Clients that fail over add load too.
            from change in FindGrowth(member, window)
            where usesResource(change)
            orderby change.Factor descending
            select (Text: $"{DisplayFormat.FormatChange(change)} on {member.Name}", change.Check, change.Signal);
        if (changes.ToList() is not [var work, ..])
        {
            return finding;
        }

        return finding with
        {
            Evidence = DisplayFormat.JoinEvidence(work.Text, finding.Evidence),
            GrownWork = work.Signal,
            StepTemplate = AddCheckToStep(finding, work.Check),
        };
    }

    private static string? AddCheckToStep(Finding finding, string check)
    {
        var cause = finding.Cause!;
        if (EndpointCauses.IsUndeterminedSlowness(cause))
        {
            return null; // UndeterminedStep can start from the work.
        }

        var step = finding.StepTemplate ?? cause.StepTemplate;
        return $"{step} Client traffic has also grown. {check}";
    }
}
