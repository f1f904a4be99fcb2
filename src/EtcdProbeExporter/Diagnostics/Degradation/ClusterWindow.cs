using EtcdProbeExporter.Common;
using EtcdProbeExporter.Health;

namespace EtcdProbeExporter.Diagnostics.Degradation;

/// <summary>About the last minute of a cluster, with the members side by side. The causes of degradation search it for evidence.</summary>
/// <param name="Findings">The findings about the latest probes.</param>
/// <param name="Members">The members that belong to the cluster, each once.</param>
internal sealed record ClusterWindow(ClusterState State, IReadOnlyList<Finding> Findings, IReadOnlyList<MemberWindow> Members)
{
    /// <summary>A member stays among the suspects until another one is this many times worse.</summary>
    private const int SuspectFactor = 3;

    public Instant Start { get; init; }

    /// <summary>The probe timeout.</summary>
    public TimeSpan Timeout { get; init; }

    /// <summary>When an outage last began or ended. Earlier slow requests and elections are attributed to that outage.</summary>
    public Instant OutageChangedAt { get; init; }

    /// <summary>The time after which an event shows that a pattern has not ended.</summary>
    public Instant OngoingAfter { get; init; }

    /// <summary>Whether requests through any member keep being slow.</summary>
    public bool IsSlow => Members.Any(member => member.IsSlow);

    /// <summary>The median duration of the slow requests through the slowest member, or null if no request was slow lately.</summary>
    public TimeSpan? Delay => Members.Max(member => member.Delay);

    public MemberWindow? Leader => FindMember(State.View.Leader?.Endpoint);

    public MemberWindow? FindMember(string? endpoint) => Members.FirstOrDefault(member => member.Label == endpoint);

    /// <summary>Returns whether no write can commit without one of the endpoints, or none could until a recent election.</summary>
    public bool IncludesLeaderOrQuorum(IReadOnlyList<string> endpoints) =>
        endpoints.Contains(State.View.Leader?.Endpoint)
        || (endpoints.Contains(State.PreviousLeader?.Endpoint)
            && (State.LeaderSince is not { } since || State.TakenAt - since < 3 * Timeout))
        || Members.Count(member => member.Endpoint.IsResponding && !endpoints.Contains(member.Label)) < State.View.QuorumSize;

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
