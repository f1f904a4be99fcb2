using System.Collections.Immutable;
using EtcdProbeExporter.Common;

namespace EtcdProbeExporter.Diagnostics.Degradation;

/// <summary>
/// Suppresses evidence that a routine operation may have left, such as the slow commits of a compaction. Evidence passes once it affects
/// clients or has lasted. It must do so again after a pause, so that routine events never add up to a condition. The filter is immutable.
/// </summary>
internal sealed class RoutineFilter(ImmutableDictionary<int, RoutineFilter.Streak> streaksBySearch)
{
    public static readonly RoutineFilter None = new(ImmutableDictionary<int, Streak>.Empty);

    /// <summary>Returns the next filter, and the evidence that passes, in its original order.</summary>
    /// <param name="found">One list for each cause that has evidence, with an entry per suspect.</param>
    public (RoutineFilter Next, List<IReadOnlyList<DegradationEvidence>> Passed) Apply(
        IReadOnlyList<IReadOnlyList<DegradationEvidence>> found, ClusterWindow window, DegradationTiming timing)
    {
        var now = window.State.Probes.TakenAt;
        var streaks = streaksBySearch.Where(entry => now - entry.Value.LastSeenAt <= timing.ShortQuietPeriod).ToImmutableDictionary();
        foreach (var evidence in found.Select(suspects => suspects[0]))
        {
            var streak = streaks.GetValueOrDefault(evidence.Priority) ?? new Streak(now, now, HasPassed: false);
            var attribution = new Attribution(evidence, window) { EarliestSymptomAt = streak.Since - timing.EvidenceDelay };

            // A one-off check cannot wait to see whether the condition lasts.
            var hasLasted = now - streak.Since >= DegradationTiming.Lasting || window.State.IsSingleCheck;
            var hasPassed = streak.HasPassed || hasLasted || attribution.AffectsClients;
            streaks = streaks.SetItem(evidence.Priority, new Streak(streak.Since, now, hasPassed));
        }

        return (new RoutineFilter(streaks), [.. found.Where(suspects => streaks[suspects[0].Priority].HasPassed)]);
    }

    /// <summary>A period in which a search has found evidence without a pause.</summary>
    internal sealed record Streak(Instant Since, Instant LastSeenAt, bool HasPassed);
}
