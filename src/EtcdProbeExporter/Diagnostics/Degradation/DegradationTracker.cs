using EtcdProbeExporter.Common;
using EtcdProbeExporter.Diagnostics.Causes;
using EtcdProbeExporter.Health;

namespace EtcdProbeExporter.Diagnostics.Degradation;

/// <summary>
/// Diagnoses degradation from about the last minute. The findings about the latest probes change with every tick while a resource cannot
/// keep up. The tracker adds one finding for each independent problem, and marks the findings that it explains. It is immutable.
/// </summary>
internal sealed record DegradationTracker
{
    public static readonly DegradationTracker None = new();

    /// <summary>The degradations that are being reported, and what they explain.</summary>
    private List<Attribution> Current { get; init; } = [];

    private IReadOnlyList<TrackedDegradation> Tracked { get; init; } = [];

    private RoutineFilter Filter { get; init; } = RoutineFilter.None;

    /// <summary>The number of endpoints that had an outage in the previous evaluation.</summary>
    private int OutageCount { get; init; }

    private Instant OutageChangedAt { get; init; }

    /// <summary>Returns the next tracker, and the findings with the degradations and their consequences.</summary>
    public (DegradationTracker Next, List<Finding> Findings) Update(ClusterState state, List<Finding> findings, DiagnosisMemory memory)
    {
        var now = state.Probes.TakenAt;
        var timing = new DegradationTiming(memory.Interval);
        var outages = findings.Where(finding => IsOutage(finding, state)).Select(finding => finding.Endpoint).Distinct().ToList();
        var next = this with { OutageCount = outages.Count, OutageChangedAt = outages.Count != OutageCount ? now : OutageChangedAt };
        var mayBeDegraded = Current.Count > 0
            || findings.Exists(finding => MayShowDegradation(finding, outages))
            || HasRecentElection(state, timing)
            || state.Members.Any(static member => member.Probes.Metrics?.HasRecurringLongFsyncs == true);
        if (!mayBeDegraded)
        {
            return (next, findings);
        }

        var window = new ClusterWindow(state, findings, memory, outages, next.OutageChangedAt);
        var (filter, found) = Filter.Apply(DegradationCauses.FindEvidence(window), window, timing);
        var tracked = new List<TrackedDegradation>();
        var current = new List<Attribution>();
        var roots = new List<Finding>();
        var otherFindings = findings;
        foreach (var degradation in Track(found, window, timing))
        {
            var attribution = new Attribution(degradation.Evidence, window)
            {
                EarliestSymptomAt = degradation.Timeline.Since - timing.EvidenceDelay,
                IsStale = degradation.Timeline.IsStale,
            };
            if (degradation.Timeline.IsActive && !current.Exists(other => other.Explains(degradation.Evidence)))
            {
                var report = Report(degradation, attribution, otherFindings);
                tracked.Add(report.Degradation);
                current.Add(attribution);
                roots.Add(report.Root);
                otherFindings = report.OtherFindings;
            }
            else if (!degradation.Timeline.IsActive || degradation.Timeline.LastSeenAt == now)
            {
                tracked.Add(degradation); // An explained one gets no quiet period, in which it would outlast its explanation.
            }
        }

        return (next with { Filter = filter, Tracked = tracked, Current = current }, [.. roots, .. otherFindings]);
    }

    /// <summary>Spares a cluster that is healthy, or only lacks a member, the cost of building a window.</summary>
    private static bool MayShowDegradation(Finding finding, List<string?> outages) =>
        finding.AlertsIfLasting
            || (finding is { Cause.Symptom: not SymptomKind.None, Endpoint: not null } && !outages.Contains(finding.Endpoint));

    private static bool HasRecentElection(ClusterState state, DegradationTiming timing) =>
        state.RecentElections is [.., var last] && state.Probes.TakenAt - last < timing.Window;

    /// <summary>Whether the finding is about a member that is out of service for a reason of its own.</summary>
    private bool IsOutage(Finding finding, ClusterState state) =>
        finding is { IsFault: true, Cause: { } cause } && state.FindEndpoint(finding.Endpoint) is { Traits.IsUsable: false } endpoint
        && (endpoint.Traits.HasNoResponse || cause.IsDetermined) && !Current.Exists(degradation => degradation.Explains(finding, state));

    /// <summary>Returns the remembered and the new degradations. Each can explain only those that follow it.</summary>
    private IEnumerable<TrackedDegradation> Track(List<DegradationEvidence> found, ClusterWindow window, DegradationTiming timing)
    {
        var now = window.State.Probes.TakenAt;
        var started = found.Select(evidence => new TrackedDegradation(evidence, new EvidenceTimeline(evidence.Since, now, now, timing)));
        var all = Tracked.Where(known => now - known.Timeline.LastSeenAt <= timing.Retention)
            .UnionBy(started, known => known.Evidence.Key)
            .Select(known => known.Update(found.FindAll(evidence => evidence.Key == known.Evidence.Key), window, timing))
            .Where(known => known.Evidence.Finding.Endpoint is not { } label || window.State.FindEndpoint(label) is not null)
            .ToList();
        return all.Where(known => !all.Exists(other => other.Replaces(known)))
            .OrderByDescending(known => known.Evidence.HasKnownCause)
            .ThenByDescending(known => known.Timeline.IsEstablished)
            .ThenBy(known => known.Evidence.Position);
    }

    /// <summary>Returns the degradation with its impact, its finding, and the other findings with its consequences marked.</summary>
    private static (TrackedDegradation Degradation, Finding Root, List<Finding> OtherFindings) Report(
        TrackedDegradation degradation, Attribution attribution, List<Finding> findings)
    {
        var state = attribution.Window.State;
        var others = findings.FindAll(finding => !degradation.Evidence.Repeats(finding));
        var consequences = attribution.FindConsequences(others.FindAll(finding => finding.CausedBy is null));
        var hasFault = consequences.Concat(findings.Except(others)).Any(finding => finding.IsFault);
        var impact = hasFault || degradation.IsCertain ? attribution.Impact : Impact.None;
        if (impact != Impact.None)
        {
            degradation = degradation with { LastImpact = (impact, state.Probes.TakenAt) };
        }

        var root = degradation.CreateFinding(consequences, state);
        return (degradation, root, others.ConvertAll(other => consequences.Contains(other) ? other with { CausedBy = root } : other));
    }
}
