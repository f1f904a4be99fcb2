using EtcdProbeExporter.Common;
using EtcdProbeExporter.Diagnostics.Model;
using EtcdProbeExporter.Health;

namespace EtcdProbeExporter.Diagnostics.Tracking;

/// <summary>
/// Diagnoses degradation from about the last minute. The findings about the latest probes change with every tick while a resource cannot
/// keep up. The tracker adds one finding for each independent problem, and marks the findings that it explains. It is immutable, and has
/// four parts: the caller's search finds evidence, <see cref="RoutineFilter"/> admits it, <see cref="TrackedDegradation"/>
/// keeps the finding stable, and <see cref="Attribution"/> finds the consequences.
/// </summary>
internal sealed record DegradationTracker
{
    public static readonly DegradationTracker None = new();

    /// <summary>The degradations that the latest evaluation reported, and what they explain.</summary>
    private List<Attribution> Reported { get; init; } = [];

    /// <summary>The reported degradations, and those that ended recently, so that their return is recognized.</summary>
    private List<TrackedDegradation> Remembered { get; init; } = [];

    private RoutineFilter Filter { get; init; } = RoutineFilter.None;

    /// <summary>The number of endpoints that had an outage in the previous evaluation.</summary>
    private int OutageCount { get; init; }

    private Instant OutageChangedAt { get; init; }

    /// <summary>Returns the next tracker, and the findings with the degradations and their consequences.</summary>
    public (DegradationTracker Next, List<Finding> Findings) Update(
        ClusterState state, List<Finding> findings, DiagnosisMemory memory, Func<ClusterWindow, IReadOnlyList<DegradationEvidence>> search)
    {
        var now = state.Probes.TakenAt;
        var timing = new DegradationTiming(memory.Interval);
        var outages = findings.Where(finding => IsOutage(finding, state)).Select(finding => finding.Endpoint).Distinct().ToList();
        var next = this with { OutageCount = outages.Count, OutageChangedAt = outages.Count != OutageCount ? now : OutageChangedAt };
        if (!MayBeDegraded(state, findings, outages, timing))
        {
            return (next, findings);
        }

        var window = new ClusterWindow(state, findings, memory, outages, next.OutageChangedAt);
        var allEvidence = search(window);
        var (filter, evidence) = Filter.Apply(allEvidence, window, timing);
        var degradations = MergeWithRemembered(evidence, window, timing);
        return (next with { Filter = filter }).ReportIndependent(degradations, findings, window);
    }

    /// <summary>Spares a cluster that is healthy, or only lacks a member, the cost of building a window.</summary>
    private bool MayBeDegraded(ClusterState state, List<Finding> findings, List<string?> outages, DegradationTiming timing)
    {
        // A latency above an alert's threshold starts as a note that alerts if it lasts.
        var hasPendingAlert = findings.Exists(finding => finding.AlertsIfLasting);
        var hasSymptom = findings.Exists(finding =>
            finding is { Cause.Symptom: not SymptomKind.None, Endpoint: not null } && !outages.Contains(finding.Endpoint));
        var hasLongFsyncs = state.Members.Any(static member => member.Probes.Metrics?.HasRecurringLongFsyncs == true);
        return Reported.Count > 0 || hasPendingAlert || hasSymptom || hasLongFsyncs || HasRecentElection(state, timing);
    }

    private static bool HasRecentElection(ClusterState state, DegradationTiming timing) =>
        state.RecentElections is [.., var last] && state.Probes.TakenAt - last < timing.Window;

    /// <summary>Whether the finding is about a member that is out of service for a reason of its own.</summary>
    private bool IsOutage(Finding finding, ClusterState state)
    {
        if (!finding.IsFault || finding.Cause is null)
        {
            return false;
        }

        var endpoint = state.FindEndpoint(finding.Endpoint);
        if (endpoint is null || endpoint.Traits.IsUsable)
        {
            return false;
        }

        var hasOwnReason = endpoint.Traits.HasNoResponse || finding.Cause.IsDetermined;
        return hasOwnReason && !Reported.Exists(attribution => attribution.Explains(finding, state));
    }

    /// <summary>Returns the remembered and the new degradations. Each can explain only those that follow it.</summary>
    private IEnumerable<TrackedDegradation> MergeWithRemembered(
        List<DegradationEvidence> evidence, ClusterWindow window, DegradationTiming timing)
    {
        var now = window.State.Probes.TakenAt;
        var started = evidence.Select(item => new TrackedDegradation(item, new EvidenceTimeline(item.Since, now, now, timing)));
        var all = Remembered.Where(known => now - known.Timeline.LastSeenAt <= timing.Retention)
            .UnionBy(started, known => known.Evidence.Key)
            .Select(known => known.Update(evidence.FindAll(item => item.Key == known.Evidence.Key), window, timing))
            .Where(known => known.Evidence.Finding.Endpoint is not { } label || window.State.FindEndpoint(label) is not null)
            .ToList();
        return all.Where(known => !all.Exists(other => other.Replaces(known)))
            .OrderByDescending(known => known.Evidence.HasKnownCause)
            .ThenByDescending(known => known.Timeline.IsEstablished)
            .ThenBy(known => known.Evidence.Position);
    }

    /// <summary>Adds a finding for each active degradation that no earlier one explains, and marks its consequences.</summary>
    private (DegradationTracker Next, List<Finding> Findings) ReportIndependent(
        IEnumerable<TrackedDegradation> degradations, List<Finding> findings, ClusterWindow window)
    {
        var toRemember = new List<TrackedDegradation>();
        var attributions = new List<Attribution>();
        var rootCauses = new List<Finding>();
        var otherFindings = findings;
        foreach (var degradation in degradations)
        {
            var timeline = degradation.Timeline;
            if (!timeline.IsActive)
            {
                toRemember.Add(degradation);
                continue;
            }

            if (attributions.Exists(earlier => earlier.Explains(degradation.Evidence)))
            {
                // It is forgotten as soon as its evidence ends. With a quiet period, it would outlast its explanation.
                if (timeline.Pause == TimeSpan.Zero)
                {
                    toRemember.Add(degradation);
                }

                continue;
            }

            var attribution = new Attribution(degradation.Evidence, window)
            {
                EarliestSymptomAt = timeline.Since - timeline.Timing.EvidenceDelay,
                IsStale = timeline.IsStale,
            };
            var report = Report(degradation, attribution, otherFindings);
            toRemember.Add(report.Degradation);
            attributions.Add(attribution);
            rootCauses.Add(report.RootCause);
            otherFindings = report.OtherFindings;
        }

        return (this with { Remembered = toRemember, Reported = attributions }, [.. rootCauses, .. otherFindings]);
    }

    /// <summary>Returns the degradation with its impact, its finding, and the other findings with its consequences marked.</summary>
    private static (TrackedDegradation Degradation, Finding RootCause, List<Finding> OtherFindings) Report(
        TrackedDegradation degradation, Attribution attribution, List<Finding> findings)
    {
        var state = attribution.Window.State;
        var repeated = findings.FindAll(degradation.Evidence.Repeats);
        var others = findings.FindAll(finding => !degradation.Evidence.Repeats(finding));
        var consequences = attribution.FindConsequences(others.FindAll(finding => finding.CausedBy is null));
        var hasFault = consequences.Concat(repeated).Any(finding => finding.IsFault);
        var impact = hasFault || degradation.IsCertain ? attribution.Impact : Impact.None;
        if (impact != Impact.None)
        {
            degradation = degradation with { LastImpact = (impact, state.Probes.TakenAt) };
        }

        var rootCause = degradation.CreateFinding(consequences, attribution.Window);
        var marked = others.ConvertAll(other => consequences.Contains(other) ? other with { CausedBy = rootCause } : other);
        return (degradation, rootCause, marked);
    }
}
