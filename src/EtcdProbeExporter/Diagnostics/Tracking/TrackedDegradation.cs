using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Common;
using EtcdProbeExporter.Diagnostics.Model;

namespace EtcdProbeExporter.Diagnostics.Tracking;

/// <summary>
/// One cause, followed from one evaluation to the next. Evidence is often intermittent, and the suspect can differ between two samples.
/// This type keeps the finding stable meanwhile.
/// </summary>
/// <param name="Evidence">The latest evidence for the current suspect.</param>
internal sealed record TrackedDegradation(DegradationEvidence Evidence, EvidenceTimeline Timeline)
{
    /// <summary>The latest effect on clients, or null. The degradation is a fault for a quiet period after that.</summary>
    public (Impact Impact, Instant At)? LastImpact { get; init; }

    /// <summary>Whether the evidence was just found, and is more than a few slow requests without a cause.</summary>
    public bool IsCertain =>
        Timeline.Pause == TimeSpan.Zero && (Evidence.HasKnownCause || Timeline.Duration >= 2 * Timeline.Timing.Confirmation);

    /// <summary>The endpoint of the member that the finding blames, or null if it blames none.</summary>
    private string? Suspect => Evidence.Finding.Endpoint;

    /// <summary>Returns the degradation after another evaluation.</summary>
    /// <param name="found">The evidence for this cause in that evaluation, most likely suspect first. It may be empty.</param>
    public TrackedDegradation Update(List<DegradationEvidence> found, ClusterWindow window, DegradationTiming timing)
    {
        var timeline = Timeline with { Now = window.State.Probes.TakenAt, Timing = timing };
        return SelectEvidence(found, timeline) is { } evidence
            ? this with { Evidence = evidence, Timeline = timeline.AddEvidence(evidence.Since, window.IsSlow) }
            : this with { Timeline = timeline.AddPause(window.IsSlow) };
    }

    /// <summary>Whether this cause began on the same member as the other one ended, so that it is not left over from it.</summary>
    public bool Replaces(TrackedDegradation other) =>
        Evidence.HasKnownCause && Timeline.IsEstablished && Suspect == other.Suspect && Timeline.Follows(other.Timeline);

    /// <param name="consequences">The findings that the degradation explains. It is as severe as they are.</param>
    public Finding CreateFinding(IEnumerable<Finding> consequences, ClusterWindow window)
    {
        var finding = Timeline.IsStale ? DescribeStaleEvidence() : Evidence.Finding;
        var impact = LastImpact is { } last && Timeline.Now - last.At < Timeline.QuietPeriod ? last.Impact : Impact.None;
        var step = Evidence.Step?.Format(finding, window);
        return finding with
        {
            Level = consequences.Select(consequence => (Severity?)consequence.Level).Append(finding.Level).MostSevere()!.Value,
            Impact = impact,
            IsFault = impact != Impact.None && (Evidence.HasKnownCause || !Timeline.IsStale),
            IsInQuietPeriod = LastImpact?.At != Timeline.Now,
            Age = Timeline.Now - Timeline.Since,
            StepTemplate = step?.Template ?? finding.StepTemplate,
            Successor = step?.Successor,
        };
    }

    /// <summary>Prefers evidence about the current suspect. An established suspect is replaced only once its evidence is stale.</summary>
    private DegradationEvidence? SelectEvidence(List<DegradationEvidence> found, EvidenceTimeline timeline)
    {
        // Several searches can find one cause, and the first of them has the best evidence.
        var best = found.FindAll(evidence => evidence.Position == found[0].Position);
        var keepsSuspect = Suspect is not null && timeline is { IsEstablished: true, IsStale: false };
        return best.Find(evidence => evidence.Finding.Endpoint == Suspect) ?? (keepsSuspect ? null : best.FirstOrDefault());
    }

    private Finding DescribeStaleEvidence() => Evidence.Finding with
    {
        Level = Severity.Warning,
        Summary = $"{Evidence.Finding.Summary}, last observed {DisplayFormat.FormatDuration(Timeline.Pause)} ago",
        Evidence = $"it counts as resolved after {DisplayFormat.FormatDuration(Timeline.QuietPeriod)} without a recurrence",
    };
}
