using EtcdProbeExporter.Common;

namespace EtcdProbeExporter.Diagnostics.Degradation;

/// <summary>
/// One degradation, followed from one evaluation to the next. It keeps the diagnosis stable while the evidence is intermittent.
/// </summary>
/// <param name="Evidence">The latest evidence for the current cause and member.</param>
/// <param name="Since">When the evidence for that cause was first found, or returned after the quiet period.</param>
/// <param name="LastSeenAt">When <paramref name="Evidence"/> was found.</param>
internal sealed record TrackedDegradation(DegradationEvidence Evidence, Instant Since, Instant LastSeenAt)
{
    /// <summary>When the degradation last explained a fault, or null. It keeps the incident open for a quiet period after that.</summary>
    public Instant? LastFaultAt { get; init; }

    /// <summary>The total time for which there has been evidence.</summary>
    private TimeSpan Duration { get; init; }

    /// <summary>The longest time after which the evidence returned.</summary>
    private TimeSpan LongestGap { get; init; }

    /// <summary>Whether requests have been slow ever since the evidence was last found, so that the event is not over.</summary>
    private bool IsStillSlow { get; init; }

    /// <summary>Another cause or member that has had the best evidence in every evaluation since the given time.</summary>
    private (DegradationEvidence Evidence, Instant Since)? Challenger { get; init; }

    /// <summary>Returns the degradation after another evaluation, or null if there is none to remember.</summary>
    /// <param name="found">The evidence in the window: one list for each cause that has any, best first, with an entry per suspect.</param>
    public static TrackedDegradation? Update(
        TrackedDegradation? tracked,
        IReadOnlyList<IReadOnlyList<DegradationEvidence>> found,
        ClusterWindow window,
        DegradationTiming timing)
    {
        var now = window.State.Probes.TakenAt;
        var next = Select(tracked, found, now, timing);
        return next is null ? null : next with { IsStillSlow = window.IsSlow && (next.IsStillSlow || next.LastSeenAt == now) };
    }

    /// <summary>Whether the quiet period has not passed.</summary>
    public bool IsActive(Instant now, DegradationTiming timing) => now - LastSeenAt < GetQuietPeriod(timing);

    /// <summary>
    /// Returns the time without evidence after which the degradation is over. It is short for a hiccup, and outlasts the pauses of a
    /// recurring fault.
    /// </summary>
    public TimeSpan GetQuietPeriod(DegradationTiming timing)
    {
        var hasReturned = LongestGap >= timing.ShortQuietPeriod;
        var isShort = Duration < (hasReturned ? timing.Confirmation : DegradationTiming.Lasting);
        return isShort && !IsStillSlow ? timing.ShortQuietPeriod : (2 * LongestGap).AtLeast(timing.Window).AtMost(timing.Retention);
    }

    private static TrackedDegradation? Select(
        TrackedDegradation? tracked, IReadOnlyList<IReadOnlyList<DegradationEvidence>> found, Instant now, DegradationTiming timing)
    {
        if (tracked is null || now - tracked.LastSeenAt > timing.Retention)
        {
            return found is [[var first, ..], ..] ? new(first, now, now) : null;
        }

        if (found is not [[var best, ..] suspects, ..])
        {
            return tracked with { Challenger = null };
        }

        if (suspects.FirstOrDefault(tracked.Evidence.IsSameAs) is { } same)
        {
            return tracked.Continue(same, now, timing) with { Challenger = null };
        }

        var since = tracked.Challenger is var (rival, rivalSince) && suspects.Any(rival.IsSameAs) ? rivalSince : now;
        var support = found.SelectMany(evidence => evidence).FirstOrDefault(tracked.Evidence.IsSameAs);
        if (!tracked.IsActive(now, timing))
        {
            return new(best, now, now);
        }

        if (tracked.YieldsTo(best, isStillFound: support is not null, hasLasted: now - since >= timing.Confirmation, timing))
        {
            var isSameCause = best.Cause.Name == tracked.Evidence.Cause.Name || !tracked.Evidence.HasKnownCause;
            return tracked with { Evidence = best, Since = isSameCause ? tracked.Since : since, LastSeenAt = now, Challenger = null };
        }

        return (support is null ? tracked : tracked.Continue(support, now, timing)) with { Challenger = (best, since) };
    }

    /// <summary>Whether other evidence, which is the best in this evaluation, becomes the diagnosis.</summary>
    private bool YieldsTo(DegradationEvidence other, bool isStillFound, bool hasLasted, DegradationTiming timing)
    {
        if (other.Priority > Evidence.Priority)
        {
            // Load and a lack of CPU also raise the peer RTT, which stays high after they end.
            var isElsewhere = other.HasKnownCause
                && !other.Finding.DegradedEndpoints.Intersect(Evidence.Finding.DegradedEndpoints).Any();
            return hasLasted && (isStillFound || isElsewhere);
        }

        // A diagnosis that is new, or that blames no member, gives way to a known cause at once.
        var isTentative = !Evidence.HasKnownCause || Evidence.Finding.Endpoint is null || Duration < timing.Confirmation;
        return hasLasted || (other.HasKnownCause && isTentative);
    }

    private TrackedDegradation Continue(DegradationEvidence evidence, Instant now, DegradationTiming timing) => this with
    {
        Evidence = evidence,
        Since = IsActive(now, timing) ? Since : now,
        LastSeenAt = now,
        LongestGap = LongestGap.AtLeast(now - LastSeenAt),
        Duration = Duration + (now - LastSeenAt).AtMost(timing.Interval),
    };
}
