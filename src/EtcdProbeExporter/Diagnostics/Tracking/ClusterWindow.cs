using EtcdProbeExporter.Common;
using EtcdProbeExporter.Diagnostics.Model;
using EtcdProbeExporter.Health;

namespace EtcdProbeExporter.Diagnostics.Tracking;

/// <summary>About the last minute of a cluster, with the members side by side. The causes of degradation search it for evidence.</summary>
internal sealed class ClusterWindow
{
    /// <summary>A member stays among the suspects until another one is this many times worse.</summary>
    private const int SuspectFactor = 3;

    /// <param name="outages">The endpoints that are out of service for a reason of their own.</param>
    public ClusterWindow(ClusterState state, List<Finding> findings, DiagnosisMemory memory, List<string?> outages, Instant outageChangedAt)
    {
        var now = state.Probes.TakenAt;
        var timing = new DegradationTiming(memory.Interval);
        State = state;
        Findings = findings;
        Thresholds = memory.Thresholds;
        Timeout = memory.Timeout;
        HasOutage = outages.Count > 0;
        OutageChangedAt = outageChangedAt;
        Start = Instant.Max(outageChangedAt, now - timing.Window);
        OngoingAfter = now - timing.Confirmation;
        Members = [.. state.Members.Select(e => MemberWindow.Create(e, this, start: outages.Contains(e.Label) ? now : Start))];
        Baseline = memory.Changes?.BaselineOfFault ?? Baseline.Capture(state, GetFirstSlowRequest(_ => true));
    }

    public ClusterState State { get; }

    /// <summary>The findings about the latest probes.</summary>
    public IReadOnlyList<Finding> Findings { get; }

    public IReadOnlyList<MemberWindow> Members { get; }

    public Baseline Baseline { get; }

    public Thresholds Thresholds { get; }

    /// <summary>The probe timeout.</summary>
    public TimeSpan Timeout { get; }

    public Instant Start { get; }

    public bool HasOutage { get; }

    /// <summary>When an outage last began or ended. Earlier slow requests and elections are attributed to that outage.</summary>
    public Instant OutageChangedAt { get; }

    /// <summary>The time after which an event shows that a pattern has not ended.</summary>
    public Instant OngoingAfter { get; }

    /// <summary>Whether requests through any member keep being slow.</summary>
    public bool IsSlow => Members.Any(member => member.IsSlow);

    /// <summary>The median duration of the slow requests through the slowest member, or null if no request was slow lately.</summary>
    public TimeSpan? Delay => Members.Where(member => member.Delay > TimeSpan.Zero).Max(member => (TimeSpan?)member.Delay);

    public MemberWindow? Leader => FindMember(State.View.Leader?.Endpoint);

    public MemberWindow? FindMember(string? endpoint) => Members.FirstOrDefault(member => member.Label == endpoint);

    /// <summary>Returns when the first slow request through one of the endpoints was sent, or the current time if none was slow.</summary>
    public Instant GetFirstSlowRequest(Func<string, bool> isIncluded) => Members.Where(member => isIncluded(member.Label))
        .SelectMany(member => member.SlowRequests).Select(request => request.SentAt).Append(State.Probes.TakenAt).Min();

    /// <summary>Returns whether no write can commit without one of the endpoints, or none could until a recent election.</summary>
    public bool IncludesLeaderOrQuorum(IReadOnlyList<string> endpoints)
    {
        var followsElection = State.LeaderSince is not { } since || State.TakenAt - since < 3 * Timeout;
        var others = Members.Count(member => member.Endpoint.IsResponding && !endpoints.Contains(member.Label));
        return endpoints.Contains(State.View.Leader?.Endpoint)
            || (followsElection && endpoints.Contains(State.PreviousLeader?.Endpoint))
            || (State.View.QuorumSize is { } quorum && others < quorum);
    }

    /// <summary>
    /// Returns the members that are about as bad as the worst one. The leader comes first, because every write waits for it.
    /// </summary>
    public IReadOnlyList<MemberWindow> SelectSuspects(IReadOnlyList<MemberWindow> members, Func<MemberWindow, double> getFigure)
    {
        var worst = members.Select(getFigure).DefaultIfEmpty().Max();
        return
        [
            .. members.Where(member => SuspectFactor * getFigure(member) >= worst)
                .OrderByDescending(member => member == Leader && 2 * getFigure(member) >= worst).ThenByDescending(getFigure),
        ];
    }
}
