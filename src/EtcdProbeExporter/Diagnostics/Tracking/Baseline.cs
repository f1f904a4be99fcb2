using EtcdProbeExporter.Common;
using EtcdProbeExporter.Health;
using EtcdProbeExporter.MemberMetrics;

namespace EtcdProbeExporter.Diagnostics.Tracking;

/// <summary>The members' metrics as they were when a problem began. A long problem would become usual in the later ones.</summary>
/// <param name="Members">The metrics by endpoint.</param>
internal sealed record Baseline(Instant Onset, DateTimeOffset OnsetUtc, IReadOnlyDictionary<string, MemberMetricsSummary> Members)
{
    /// <summary>When the earliest of the members' periods began, or null if no member was sampled before the onset.</summary>
    public DateTimeOffset? StartedAt => OnsetUtc - (Onset - Members.Keys.Min(endpoint => FindPeriod(endpoint)?.Start.At));

    /// <summary>When the earliest of the members' periods ended, or null if no member was sampled before the onset.</summary>
    public DateTimeOffset? EndedAt => OnsetUtc - (Onset - Members.Keys.Min(endpoint => FindPeriod(endpoint)?.End.At));

    public static Baseline Capture(ClusterState state, Instant onset) => new(
        state.IsSingleCheck ? Instant.Origin : onset, // A one-off check began during the problem.
        state.TakenAt - (state.Probes.TakenAt - onset),
        state.Members.Where(e => e.Probes.Metrics is not null).ToDictionary(e => e.Label, e => e.Probes.Metrics!));

    /// <summary>Adds the members that had no metrics at the onset, such as one that was down. Their readings go back further.</summary>
    public Baseline AddMissingMembers(ClusterState state) =>
        this with { Members = Members.UnionBy(Capture(state, Onset).Members, member => member.Key).ToDictionary() };

    /// <summary>Returns the signals that moved from one period to any of the later ones, largest change first.</summary>
    public static IEnumerable<SignalChange> Compare(SignalPeriod before, params SignalPeriod?[] later)
    {
        var periods = later.OfType<SignalPeriod>();
        return Signals.All.Select(FindLargestChange).OfType<SignalChange>().OrderByDescending(change => change.Factor);

        SignalChange? FindLargestChange(Signal signal) =>
            periods.Select(after => signal.Compare(before, after)).MaxBy(change => change?.Factor);
    }

    /// <summary>Returns the member's time before the onset, or null if it was not sampled then.</summary>
    public SignalPeriod? FindPeriod(string endpoint) => Members.GetValueOrDefault(endpoint)?.Signals.GetPeriodBefore(Onset);
}
