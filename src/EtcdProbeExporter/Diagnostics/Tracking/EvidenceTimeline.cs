using EtcdProbeExporter.Common;

namespace EtcdProbeExporter.Diagnostics.Tracking;

/// <summary>
/// When the evidence for one degradation was found. A degradation is <em>established</em> once there has been evidence for a while, and
/// <em>stale</em> once there has been none for a while. It is <em>active</em>, and still reported, until its quiet period has passed.
/// </summary>
/// <param name="Since">When the degradation began, or returned after the quiet period.</param>
/// <param name="LastSeenAt">When evidence was last found.</param>
/// <param name="Now">The time of the latest evaluation.</param>
internal sealed record EvidenceTimeline(Instant Since, Instant LastSeenAt, Instant Now, DegradationTiming Timing)
{
    /// <summary>The total time for which there has been evidence.</summary>
    public TimeSpan Duration { get; private init; }

    /// <summary>The time since evidence was last found. It is zero if the latest evaluation found some.</summary>
    public TimeSpan Pause => Now - LastSeenAt;

    public bool IsEstablished => Duration >= Timing.Confirmation;

    public bool IsStale => Pause >= Timing.Confirmation;

    public bool IsActive => Pause < QuietPeriod;

    /// <summary>
    /// The pause after which the degradation is over. It is short for a single brief event, and outlasts the pauses of a recurring fault.
    /// </summary>
    public TimeSpan QuietPeriod => IsBriefEvent && !AreRequestsStillSlow
        ? Timing.ShortQuietPeriod
        : (2 * LongestPause).AtLeast(Timing.Window).AtMost(Timing.Retention);

    /// <summary>The longest pause after which the evidence returned.</summary>
    private TimeSpan LongestPause { get; init; }

    /// <summary>Whether requests have been slow ever since evidence was last found.</summary>
    private bool AreRequestsStillSlow { get; init; }

    private bool HasReturned => LongestPause >= Timing.ShortQuietPeriod;

    private bool IsBriefEvent => HasReturned ? !IsEstablished : Duration < DegradationTiming.Lasting;

    /// <summary>Returns the timeline with evidence at <see cref="Now"/>.</summary>
    /// <param name="since">When the degradation began, according to that evidence.</param>
    public EvidenceTimeline AddEvidence(Instant since, bool areRequestsSlow) => this with
    {
        Since = IsActive ? Since : since,
        LastSeenAt = Now,
        LongestPause = LongestPause.AtLeast(Pause),
        Duration = Duration + Pause.AtMost(Timing.Interval),
        AreRequestsStillSlow = areRequestsSlow,
    };

    /// <summary>Returns the timeline without evidence at <see cref="Now"/>.</summary>
    public EvidenceTimeline AddPause(bool areRequestsSlow) => this with { AreRequestsStillSlow = AreRequestsStillSlow && areRequestsSlow };

    /// <summary>Returns whether this degradation began about when the other one ended, and has outlasted it.</summary>
    public bool Follows(EvidenceTimeline other) =>
        LastSeenAt - Duration >= other.LastSeenAt - Timing.Confirmation && LastSeenAt - other.LastSeenAt >= Timing.Confirmation;
}
