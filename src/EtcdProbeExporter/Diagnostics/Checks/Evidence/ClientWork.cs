using EtcdProbeExporter.Diagnostics.Model;
using EtcdProbeExporter.Diagnostics.Tracking;
using EtcdProbeExporter.Health;
using EtcdProbeExporter.MemberMetrics;

namespace EtcdProbeExporter.Diagnostics.Checks.Evidence;

/// <summary>Finds the client traffic that has grown since before a problem.</summary>
internal static class ClientWork
{
    private const int GrowthFactor = 3;

    /// <summary>The bytes per second from clients below which they exhaust no disk or peer link.</summary>
    private const double MinWriteVolume = 500e3;

    public static bool Includes(SignalChange change) => change.Signal.Group == SignalGroup.ClientWork;

    public static bool IsWriteVolume(SignalChange change) => change.Signal == Signals.BytesFromClients && change.After >= MinWriteVolume;

    /// <summary>Returns the signals that have tripled, largest change first.</summary>
    public static List<SignalChange> FindGrowth(MemberWindow member, ClusterWindow window) =>
        FindRises(member, window)?.FindAll(change => change.Factor >= GrowthFactor) ?? [];

    /// <summary>Returns the signals that have risen, largest change first, or null if the member lacks the samples.</summary>
    public static List<SignalChange>? FindRises(MemberWindow member, ClusterWindow window)
    {
        var observed = window.Baseline.FindPeriod(member.Label);
        var before = observed ?? window.Baseline.Members.GetValueOrDefault(member.Label)?.Signals.SinceStart;
        var recent = window.State.MayHaveBacklog ? member.Metrics.Signals.LastMinute : member.Metrics.Signals.Recent;
        if (before is null || recent is null)
        {
            return null;
        }

        // The average since the member started lacks this exporter's probes, and a check sends several of them per second.
        var addedProbes = observed is null ? GetProbeRate(member, window.State, recent) : 0;
        return [.. Baseline.Compare(before, recent).Where(change => change.IsRise && RisesWithoutProbes(change, addedProbes))];
    }

    /// <summary>Adds the client work that grew most to the evidence and the step, because it may be what exhausts the resource.</summary>
    public static Finding AddTo(Finding finding, ClusterWindow window, Func<SignalChange, bool> usesResource)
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

    /// <summary>
    /// Returns the probes per second that may have reached the member. All operations count, which leaves room for the few requests that
    /// have no result of their own, such as logins.
    /// </summary>
    private static double GetProbeRate(MemberWindow member, ClusterState state, SignalPeriod period)
    {
        var results = member.Endpoint.Probes.AllOperations.Concat(state.Probes.Operations).SelectMany(probe => probe.RecentResults);
        return results.Count(result => result.EndedAt >= period.Start.At && result.SentAt <= period.End.At) / period.Seconds;
    }

    private static bool RisesWithoutProbes(SignalChange change, double probesPerSecond)
    {
        if (change.Signal is not { Group: SignalGroup.ClientWork, Kind: SignalKind.Rate, Unit: SignalUnit.Number })
        {
            return true;
        }

        var ofClients = change with { After = change.After - probesPerSecond };
        return ofClients.IsRise && ofClients.Factor >= change.Signal.MinFactor;
    }

    private static string? AddCheckToStep(Finding finding, string check)
    {
        if (finding.Cause is not { Kind: not CauseKind.UndeterminedSlowness } cause)
        {
            return null; // UndeterminedStep can start from the work.
        }

        var step = finding.StepTemplate ?? cause.StepTemplate;
        return $"{step} Client traffic has also grown. {check}";
    }
}
