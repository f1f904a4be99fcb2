using System.Collections.Immutable;
using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Common;
using EtcdProbeExporter.Diagnostics.Causes;
using EtcdProbeExporter.Etcd.Sampling;
using EtcdProbeExporter.Health;

namespace EtcdProbeExporter.Diagnostics.Degradation;

/// <summary>
/// Diagnoses degradation from about the last minute. The findings about the latest probes change with every tick while a resource cannot
/// keep up. The tracker adds one finding for the resource, and marks the findings that it explains as consequences. It is immutable.
/// </summary>
internal sealed record DegradationTracker
{
    public static readonly DegradationTracker None = new();

    /// <summary>The degradation that is being reported, and what it explains. Null if there is none.</summary>
    public Attribution? Current { get; private init; }

    private TrackedDegradation? Tracked { get; init; }

    private RoutineFilter Filter { get; init; } = RoutineFilter.None;

    /// <summary>The number of endpoints that had an outage in the previous evaluation.</summary>
    private int OutageCount { get; init; }

    private Instant OutageChangedAt { get; init; }

    /// <summary>Each endpoint's first measurements in the degradation. A long degradation would become usual in the later ones.</summary>
    private ImmutableDictionary<string, MemberMetricsSummary> Baselines { get; init; } =
        ImmutableDictionary<string, MemberMetricsSummary>.Empty;

    /// <summary>Returns the next tracker, and the findings with the degradation and its consequences.</summary>
    public (DegradationTracker Next, List<Finding> Findings) Update(ClusterState state, List<Finding> findings, DegradationTiming timing)
    {
        var now = state.Probes.TakenAt;
        var outages = findings.Where(finding => IsOutage(finding, state)).Select(finding => finding.Endpoint).Distinct().ToList();
        var next = this with { OutageCount = outages.Count, OutageChangedAt = outages.Count != OutageCount ? now : OutageChangedAt };
        if (Current is null && !findings.Exists(finding => MayShowDegradation(finding, outages)) && !HasRecentElection(state, timing))
        {
            return (next, findings);
        }

        var window = next.CreateWindow(state, findings, outages, timing);
        var (filter, found) = Filter.Apply(DegradationCauses.FindEvidence(window), window, timing);
        var tracked = TrackedDegradation.Update(Tracked, found, window, timing);
        if (tracked?.IsActive(now, timing) != true || (tracked.Evidence.Finding.Endpoint is { } label && state.FindEndpoint(label) is null))
        {
            return (next with { Filter = filter, Tracked = tracked, Current = null, Baselines = Baselines.Clear() }, findings);
        }

        var evidence = tracked.Evidence;
        var attribution = new Attribution(evidence, window)
        {
            EarliestSymptomAt = tracked.Since - timing.EvidenceDelay,
            IsStale = now - tracked.LastSeenAt >= timing.Confirmation,
        };
        var others = findings.FindAll(finding => !evidence.Repeats(finding));
        var consequences = FindConsequences(attribution, others, state);
        var hasFault = consequences.Concat(findings.Except(others)).Any(finding => finding.IsFault);

        // The degradation keeps its incident open between two faults, but it must not become the cause of an unrelated outage.
        var hasOtherFault = others.Except(consequences).Any(finding => finding is { IsFault: true, Level: Severity.Critical });
        tracked = tracked with { LastFaultAt = hasFault ? now : hasOtherFault ? null : tracked.LastFaultAt };
        var root = CreateFinding(tracked, consequences, state, timing);
        next = next with
        {
            Filter = filter,
            Tracked = tracked,
            Current = attribution,
            Baselines = window.Members.Where(member => evidence.NeedsBaseline && member.UsualActivity is not null)
                .ToImmutableDictionary(member => member.Label, member => member.Baseline ?? member.Metrics),
        };
        return (next, [root, .. others.Select(finding => consequences.Contains(finding) ? finding with { CausedBy = root } : finding)]);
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
        && (endpoint.Traits.HasNoResponse || cause.IsDetermined) && Current?.Explains(finding, state) != true;

    private ClusterWindow CreateWindow(ClusterState state, List<Finding> findings, List<string?> outages, DegradationTiming timing)
    {
        var now = state.Probes.TakenAt;
        var (start, ongoingAfter) = (Instant.Max(OutageChangedAt, now - timing.Window), now - timing.Confirmation);
        var members = state.Endpoints.Where(e => e.State != EndpointState.Foreign).DistinctBy(e => (object?)e.LastMemberId ?? e.Label)
            .Select(e => MemberWindow.Create(e, state, outages.Contains(e.Label) ? now : start, ongoingAfter) with
            {
                Baseline = Baselines.GetValueOrDefault(e.Label),
            });
        return new ClusterWindow(state, findings, [.. members])
        {
            Start = start,
            Timeout = timing.Timeout,
            OutageChangedAt = OutageChangedAt,
            OngoingAfter = ongoingAfter,
        };
    }

    /// <summary>A lost quorum and the like follow from the degradation only if no member has failed for another reason.</summary>
    private static List<Finding> FindConsequences(Attribution attribution, List<Finding> findings, ClusterState state)
    {
        var explained = findings.FindAll(finding => attribution.Explains(finding, state));
        return findings.Except(explained).Any(finding => finding is { IsFault: true, IsAlwaysConsequence: false })
            ? explained.FindAll(finding => !finding.IsAlwaysConsequence)
            : explained;
    }

    private static Finding CreateFinding(
        TrackedDegradation tracked, List<Finding> consequences, ClusterState state, DegradationTiming timing)
    {
        var now = state.Probes.TakenAt;
        var (finding, age, quietPeriod) = (tracked.Evidence.Finding, now - tracked.LastSeenAt, tracked.GetQuietPeriod(timing));
        finding = age < timing.Confirmation ? finding : finding with
        {
            Level = Severity.Warning,
            Summary = $"{finding.Summary}, last observed {DisplayFormat.FormatDuration(age)} ago",
            Evidence = $"it counts as resolved after {DisplayFormat.FormatDuration(quietPeriod)} without a recurrence",
        };
        return finding with
        {
            Level = consequences.Append(finding).Min(f => f.Level),
            IsFault = now - tracked.LastFaultAt < quietPeriod,
            StepTemplate = state.TakenAt - state.LeaderSince < age ? null : finding.StepTemplate, // It was written for another leader.
        };
    }
}
