using EtcdProbeExporter.Common;
using EtcdProbeExporter.Diagnostics.Model;
using EtcdProbeExporter.Health;

namespace EtcdProbeExporter.Diagnostics.Tracking;

/// <summary>
/// Decides which findings are consequences of a degradation. Every other finding remains a problem of its own. A consequence passes four
/// tests:
/// <list type="number">
/// <item>Order: the degradation began first.</item>
/// <item>Path: the affected requests wait for a degraded member.</item>
/// <item>Size: the measured latency is large enough for the delay. A failed request was delayed by the whole probe timeout.</item>
/// <item>Progress: if a failure lasts, the evidence is still current and the degraded member still writes to its disk.</item>
/// </list>
/// </summary>
/// <example>
/// Fsyncs of 600 ms explain a delay of up to 9.6s, which covers the default timeout of 5s. They explain the member's own slow and failed
/// requests, and a stall in its WAL or backend. If it is the leader or the quorum needs it, they also explain the other members' slow and
/// failed requests. Fsyncs of 200 ms explain only slow requests.
/// </example>
/// <param name="Window">The window of the evaluation, which may be later than the one in which the evidence was found.</param>
internal sealed record Attribution(DegradationEvidence Evidence, ClusterWindow Window)
{
    /// <summary>A request waits for a few fsyncs or round trips, and behind other requests, but not for more than this many.</summary>
    private const int MaxAmplification = 16;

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
                || Window.Members.Any(member => member.IsSlow && ExplainsSlowRequests(member))
                || Window.Findings.Any(finding => finding.IsFault && Explains(finding, Window.State));
            if (!affectsClients)
            {
                return Impact.None;
            }

            return DelaysAllWrites ? Impact.AllWrites : Impact.SomeRequests;
        }
    }

    private bool DelaysAllWrites => Window.IncludesLeaderOrQuorum(Evidence.Finding.DegradedEndpoints);

    /// <summary>Returns whether other evidence shows no problem of its own. A follower explains only evidence about itself.</summary>
    public bool Explains(DegradationEvidence other)
    {
        var suspect = Window.FindMember(other.Finding.Endpoint);
        if (!other.HasKnownCause)
        {
            return suspect is not null && ExplainsSlowRequests(suspect);
        }

        var affectsSuspect = suspect is not null && Evidence.Affects(suspect.Label);
        var sharesMember = other.Finding.DegradedEndpoints.Any(Evidence.Affects);
        var isOnPath = affectsSuspect || (sharesMember && DelaysAllWrites);
        return isOnPath && IsLargeEnough(other.Latency);
    }

    /// <summary>A lost quorum and the like follow from the degradation only if no member has failed for another reason.</summary>
    public List<Finding> FindConsequences(List<Finding> findings)
    {
        var explained = findings.FindAll(finding => Explains(finding, Window.State));
        var hasOtherFault = findings.Except(explained).Any(finding => finding is { IsFault: true, IsAlwaysConsequence: false });
        return hasOtherFault ? explained.FindAll(finding => !finding.IsAlwaysConsequence) : explained;
    }

    /// <summary>Returns whether the finding is a consequence.</summary>
    public bool Explains(Finding finding, ClusterState state)
    {
        var symptom = finding.Symptom;

        // Slowness is compared with the current figures, so it does not matter what slowed the member down before. Each exit has its own
        // record of what preceded it.
        var cameFirst = symptom is SymptomKind.Slowness or SymptomKind.Exit || state.Probes.TakenAt - finding.Age >= EarliestSymptomAt;
        return cameFirst && GetAffectedEndpoints(finding, state).All(endpoint => ExplainsSymptom(symptom, endpoint, finding.Age));
    }

    /// <summary>A fault of the whole cluster affects the endpoints whose writes fail, or all endpoints if none does.</summary>
    private static IReadOnlyList<EndpointHealth> GetAffectedEndpoints(Finding finding, ClusterState state)
    {
        var affected = state.Endpoints.Where(e => finding.Endpoint is null ? e.Traits.FailsWrites : e.Label == finding.Endpoint).ToList();
        return affected.Count > 0 ? affected : state.Endpoints;
    }

    private bool ExplainsSymptom(SymptomKind symptom, EndpointHealth endpoint, TimeSpan findingAge)
    {
        var duration = endpoint.Traits.IsUsable ? findingAge : endpoint.StateDuration;
        var isBrief = duration < DiskProgress.MaxInterruption;
        return symptom switch
        {
            SymptomKind.Slowness => Window.FindMember(endpoint.Label) is { } member && ExplainsSlowRequests(member),
            SymptomKind.Failure => ExplainsFailedRequests(endpoint, isBrief),
            SymptomKind.InternalStall => CanStall(endpoint) && (isBrief || IsStillCommitting(endpoint)),
            SymptomKind.BlockedWal => CanStall(endpoint) && (isBrief || !IsStale) && GetDisk(endpoint).AreFsyncsCompleting,
            SymptomKind.BriefOutage => CanStall(endpoint) && isBrief,
            SymptomKind.Exit => Evidence.IsAboutDisk && Evidence.Affects(endpoint.Label) && endpoint.Restarts.FollowDiskStalls,
            _ => false,
        };
    }

    private bool ExplainsSlowRequests(MemberWindow member) => IsOnPath(member.Label) && IsLargeEnough(member.Delay);

    private bool ExplainsFailedRequests(EndpointHealth endpoint, bool isBrief)
    {
        if (!CanFailRequests(endpoint))
        {
            return false;
        }

        if (isBrief)
        {
            return true;
        }

        // A lasting failure needs current evidence. A suspect that no longer writes has another problem, and so do healthy members that
        // stay without a leader although they are enough to elect one.
        var disk = GetDisk(Window.FindMember(Evidence.Finding.Endpoint)?.Endpoint);
        var hasSuspectStopped = disk.HasStoppedCommitting && !disk.AreFsyncsCompleting;
        var isHealthyButLeaderless = !Evidence.Affects(endpoint.Label) && endpoint.State == EndpointState.NoLeader;
        var view = Window.State.View;
        var isMajorityDegraded = view.Voters?.Count - Evidence.Finding.DegradedEndpoints.Count < view.QuorumSize;
        return !IsStale && !hasSuspectStopped && (!isHealthyButLeaderless || isMajorityDegraded);
    }

    private bool CanFailRequests(EndpointHealth endpoint)
    {
        if (endpoint.State == EndpointState.NoLeader && !Evidence.CanDelayHeartbeats)
        {
            return false;
        }

        // Slow requests without a known cause explain only their own member.
        var isOnPath = Evidence.HasKnownCause ? IsOnPath(endpoint.Label) : Evidence.Affects(endpoint.Label);
        return isOnPath && IsLargeEnough(Window.Timeout);
    }

    /// <summary>Only a resource of the member itself explains a stall inside it.</summary>
    private bool CanStall(EndpointHealth endpoint) =>
        Evidence.HasKnownCause && Evidence.Affects(endpoint.Label) && CanFailRequests(endpoint);

    private bool IsStillCommitting(EndpointHealth endpoint) => !IsStale && !GetDisk(endpoint).HasStoppedCommitting;

    /// <summary>The path test. A request waits for the member that serves it, for the leader and for a quorum.</summary>
    private bool IsOnPath(string endpoint) => Evidence.Affects(endpoint) || DelaysAllWrites;

    /// <summary>The size test.</summary>
    private bool IsLargeEnough(TimeSpan delay) => MaxAmplification * Evidence.Latency >= delay;

    private DiskProgress GetDisk(EndpointHealth? endpoint) => new(endpoint?.Probes.Metrics, Window);
}
