using System.Collections.Immutable;
using EtcdProbeExporter.Common;
using EtcdProbeExporter.Diagnostics.Model;

namespace EtcdProbeExporter.Diagnostics.Tracking;

/// <summary>
/// Suppresses evidence that a routine operation may have left, such as the slow commits of a compaction. Evidence passes once it affects
/// clients or has lasted. It must do so again after a pause, so that routine events never add up to a condition. The filter is immutable.
/// </summary>
internal sealed class RoutineFilter(ImmutableDictionary<string, RoutineFilter.Streak> streaksByKey)
{
    public static readonly RoutineFilter None = new(ImmutableDictionary<string, Streak>.Empty);

    /// <summary>Returns the next filter, and the evidence that passes, with the time at which it began.</summary>
    public (RoutineFilter Next, List<DegradationEvidence> Passed) Apply(
        IReadOnlyList<DegradationEvidence> found, ClusterWindow window, DegradationTiming timing)
    {
        var now = window.State.Probes.TakenAt;
        var streaks = streaksByKey.Where(entry => now - entry.Value.LastSeenAt <= timing.ShortQuietPeriod).ToImmutableDictionary();
        foreach (var evidence in found.DistinctBy(evidence => evidence.Key))
        {
            var streak = streaks.GetValueOrDefault(evidence.Key) ?? new Streak(now, now, HasPassed: false);
            var attribution = new Attribution(evidence, window) { EarliestSymptomAt = streak.Since - timing.EvidenceDelay };

            // A one-off check cannot wait to see whether the condition lasts.
            var hasLasted = now - streak.Since >= DegradationTiming.Lasting || window.State.IsSingleCheck;
            var hasPassed = streak.HasPassed || hasLasted || attribution.Impact != Impact.None;
            streaks = streaks.SetItem(evidence.Key, new Streak(streak.Since, now, hasPassed));
        }

        var passed = found.Where(evidence => streaks[evidence.Key].HasPassed).Select(evidence => evidence with
        {
            Since = Instant.Min(streaks[evidence.Key].Since, window.GetFirstSlowRequest(evidence.Affects)),
        });
        return (new RoutineFilter(streaks), [.. passed]);
    }

    /// <summary>A period in which evidence for a cause was found without a pause.</summary>
    internal sealed record Streak(Instant Since, Instant LastSeenAt, bool HasPassed);
}
