using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Common;
using EtcdProbeExporter.Configuration;
using EtcdProbeExporter.Diagnostics.Causes;
using EtcdProbeExporter.Etcd.Sampling;
using EtcdProbeExporter.Health;

namespace EtcdProbeExporter.Diagnostics.Degradation;

/// <summary>
/// Decides which findings are consequences of a degradation. The degradation must have come first, lie on the path of the affected requests
/// and be large enough. Every other finding remains a problem of its own.
/// </summary>
/// <param name="Window">The window of the evaluation, which may be later than the one in which the evidence was found.</param>
internal sealed record Attribution(DegradationEvidence Evidence, ClusterWindow Window)
{
    /// <summary>A request waits for a few fsyncs or round trips, and behind other requests, but not for more than this many.</summary>
    private const int MaxAmplification = 16;

    /// <summary>A degraded member responds or writes to its disk at least this often. A longer gap is an outage.</summary>
    private static readonly TimeSpan MaxInterruption = TimeSpan.FromSeconds(15);

    /// <summary>The earliest time at which a symptom can have begun.</summary>
    public Instant EarliestSymptomAt { get; init; }

    /// <summary>Whether the evidence is no longer found, and is only kept for the quiet period.</summary>
    public bool IsStale { get; init; }

    /// <summary>Clients are affected if the evidence itself shows it, or if it explains a fault or requests that keep being slow.</summary>
    public Impact Impact
    {
        get
        {
            var affectsClients = Evidence.ShowsImpact
                || Window.Members.Any(member => member.IsSlow && ExplainsSlowness(member))
                || Window.Findings.Any(finding => finding.IsFault && Explains(finding, Window.State));
            if (!affectsClients)
            {
                return Impact.None;
            }

            return Window.IncludesLeaderOrQuorum(Evidence.Finding.DegradedEndpoints) ? Impact.AllWrites : Impact.SomeRequests;
        }
    }

    /// <summary>Returns whether other evidence shows no problem of its own. A follower explains only evidence about itself.</summary>
    public bool Explains(DegradationEvidence other)
    {
        var suspect = Window.FindMember(other.Finding.Endpoint);
        var isOnSameMembers = (suspect is not null && Evidence.Affects(suspect.Label))
            || (other.Finding.DegradedEndpoints.Any(Evidence.Affects) && Window.IncludesLeaderOrQuorum(Evidence.Finding.DegradedEndpoints));
        return other.HasKnownCause ? isOnSameMembers && IsLargeEnough(other.Latency) : suspect is not null && ExplainsSlowness(suspect);
    }

    /// <summary>A lost quorum and the like follow from the degradation only if no member has failed for another reason.</summary>
    public List<Finding> FindConsequences(List<Finding> findings)
    {
        var explained = findings.FindAll(finding => Explains(finding, Window.State));
        return findings.Except(explained).Any(finding => finding is { IsFault: true, IsAlwaysConsequence: false })
            ? explained.FindAll(finding => !finding.IsAlwaysConsequence)
            : explained;
    }

    /// <summary>Returns whether the finding is a consequence.</summary>
    public bool Explains(Finding finding, ClusterState state)
    {
        if (finding.Cause is not { } cause)
        {
            // These are the notes about an endpoint's latest puts.
            var isAboutPuts = finding.Runbook == AlertCatalog.ProbeSlowWrites.Name
                || finding.Runbook == AlertCatalog.EndpointWriteStalled.Name;
            return isAboutPuts && IsSymptom(SymptomKind.Slowness, finding.Endpoint, state, finding.Age);
        }

        // Slowness is compared with the current figures, so it does not matter what slowed the member down before.
        var cameFirst = cause.Symptom == SymptomKind.Slowness || state.Probes.TakenAt - finding.Age >= EarliestSymptomAt;
        return cameFirst && IsSymptom(cause.Symptom, finding.Endpoint, state, finding.Age);
    }

    /// <summary>A fault of the whole cluster must be a symptom on every failing endpoint.</summary>
    private bool IsSymptom(SymptomKind kind, string? endpoint, ClusterState state, TimeSpan age)
    {
        var affected = state.Endpoints.Where(e => endpoint is null ? e.Traits.FailsWrites : e.Label == endpoint).ToList();
        return (affected.Count > 0 ? affected : state.Endpoints).All(candidate => IsSymptomOn(kind, candidate, age));
    }

    private bool IsSymptomOn(SymptomKind kind, EndpointHealth endpoint, TimeSpan age)
    {
        var isBrief = (endpoint.Traits.IsUsable ? age : endpoint.StateDuration) < MaxInterruption;
        var canStall = Evidence.HasKnownCause && Evidence.Affects(endpoint.Label) && CanCauseFailure(endpoint);
        var metrics = endpoint.Probes.Metrics;
        return kind switch
        {
            SymptomKind.Slowness => Window.FindMember(endpoint.Label) is { } member && ExplainsSlowness(member),
            SymptomKind.Failure => CanCauseFailure(endpoint) && (isBrief || CanProlongFailure(endpoint)),
            SymptomKind.Stall => canStall && (isBrief || (!IsStale && !HasStoppedCommitting(metrics))),
            SymptomKind.BlockedWal => canStall && (isBrief || !IsStale) && AreFsyncsCompleting(metrics),
            SymptomKind.BriefOutage => canStall && isBrief,
            _ => false,
        };
    }

    /// <summary>A request waits for the member that serves it, for the leader and for a quorum.</summary>
    private bool IsOnPath(string endpoint) =>
        Evidence.Affects(endpoint) || Window.IncludesLeaderOrQuorum(Evidence.Finding.DegradedEndpoints);

    private bool IsLargeEnough(TimeSpan delay) => MaxAmplification * Evidence.Latency >= delay;

    private bool ExplainsSlowness(MemberWindow member) => IsOnPath(member.Label) && IsLargeEnough(member.Delay);

    /// <summary>
    /// A failed request has waited for the whole timeout. Slow requests without a known cause explain only their own member.
    /// </summary>
    private bool CanCauseFailure(EndpointHealth endpoint) =>
        (Evidence.HasKnownCause ? IsOnPath(endpoint.Label) : Evidence.Affects(endpoint.Label))
        && IsLargeEnough(Window.Timeout)
        && (endpoint.State != EndpointState.NoLeader || Evidence.CanDelayHeartbeats);

    /// <summary>Healthy members that stay without a leader have another problem, and so does a member that no longer writes.</summary>
    private bool CanProlongFailure(EndpointHealth endpoint)
    {
        var suspect = Window.FindMember(Evidence.Finding.Endpoint)?.Endpoint.Probes.Metrics;
        var hasStopped = HasStoppedCommitting(suspect) && !AreFsyncsCompleting(suspect);
        return !IsStale && !hasStopped && (Evidence.Affects(endpoint.Label) || endpoint.State != EndpointState.NoLeader);
    }

    private bool AreFsyncsCompleting(MemberMetricsSummary? metrics) =>
        metrics is { TimeSinceFsync: { } gap } && gap < (2 * Window.Thresholds.WalFsync.GetP99(metrics)).AtLeast(MaxInterruption);

    /// <summary>Only puts cause a commit on each probe. Without them, a member has nothing to commit unless others commit too.</summary>
    private bool HasStoppedCommitting(MemberMetricsSummary? metrics)
    {
        var isCommitDue = Window.State.Probes is { WriteMode: WriteMode.Put, ExcessRevisions: null }
            || Window.Members.Any(member => member.Metrics.BackendCommit is not null && !HasCommitGap(member.Metrics));
        return isCommitDue && HasCommitGap(metrics);
    }

    /// <summary>A backend commit makes two fsyncs, so it gets twice the time of one.</summary>
    private bool HasCommitGap(MemberMetricsSummary? metrics)
    {
        if (metrics?.BackendCommit is not { } commits)
        {
            return false;
        }

        var gap = commits.Count == 0 ? metrics.Window : metrics.TimeSinceCommit ?? TimeSpan.Zero;
        var usual = Window.Thresholds.BackendCommit.GetP99(metrics).AtLeast(2 * Window.Thresholds.WalFsync.GetP99(metrics));
        return gap >= (2 * usual).AtLeast(MaxInterruption);
    }
}
