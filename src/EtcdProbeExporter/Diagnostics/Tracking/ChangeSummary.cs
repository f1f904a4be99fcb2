using System.ComponentModel;
using EtcdProbeExporter.Diagnostics.Model;
using EtcdProbeExporter.Health.Consensus;
using EtcdProbeExporter.MemberMetrics;

namespace EtcdProbeExporter.Diagnostics.Tracking;

[Description("The members' metrics that moved most in the first two minutes of a problem, compared with about a minute before it.")]
internal sealed record ChangeSummary
{
    [Description("End of the time before the problem (RFC 3339). Null if there is no sample from before the problem.")]
    public DateTimeOffset? Since { get; init; }

    [Description("Members that have samples from before and during the problem.")]
    public IReadOnlyList<string> Members { get => field ?? []; init; }

    [Description("The changes. Work comes before the delays that it causes.")]
    public IReadOnlyList<Change> Changes { get => field ?? []; init => field = value?.Where(c => c is { Text: { }, Check: { } }).ToList(); }

    /// <summary>The start of the time before the problem. Null if it was not sampled, or the summary was read from JSON.</summary>
    internal DateTimeOffset? ComparedFrom { get; init; }

    /// <summary>
    /// Returns this comparison with the largest value that each signal has had. A problem is still reported for a while after its repair,
    /// and the healthy samples of that time dilute the later values.
    /// </summary>
    public ChangeSummary KeepLargerChanges(ChangeSummary earlier)
    {
        var largest = Changes.Concat(earlier.Changes)
            .GroupBy(change => (change.Signal, IsRise: change.After > change.Before))
            .Select(changes => changes.MaxBy(change => Math.Abs(change.After - change.Before))!)
            .OrderBy(change => Signals.All.FirstOrDefault(signal => signal.Name == change.Signal)?.Group);
        return this with { Members = [.. Members.Union(earlier.Members)], Changes = [.. largest] };
    }
}

[Description("A signal that moved. The values are those of the first member.")]
internal sealed record Change(
    [property: Description("Name of the signal, as listed in docs/metrics.md.")] string Signal,
    [property: Description("Value before the problem, in the signal's unit.")] double Before,
    [property: Description("Value during the problem.")] double After,
    [property: Description("Members on which the signal moved, largest change first.")] IReadOnlyList<string> Members,
    [property: Description("The signal with both values and the members. Human-readable; the wording may change.")] string Text,
    [property: Description("What to check. Human-readable; the wording may change.")] string Check)
{
    public static Change Create(SignalChange change, IReadOnlyList<string> members, ClusterView view)
    {
        var names = members.Count == view.MemberList?.Count ? "all members" : DisplayFormat.JoinFirst(members);
        var scope = members.Count == 1 ? members[0] : $"{names}; values of {members[0]}";
        var text = $"{DisplayFormat.FormatChange(change)} ({scope})";
        return new(change.Signal.Name, Math.Round(change.Before, 6), Math.Round(change.After, 6), members, text, change.Check);
    }
}
