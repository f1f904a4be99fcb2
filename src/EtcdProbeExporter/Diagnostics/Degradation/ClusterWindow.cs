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

    /// <summary>When the latest outage ended. Earlier slow requests and elections are attributed to that outage.</summary>
    public Instant OutageEndedAt { get; init; }

    /// <summary>The time after which an event shows that a pattern has not ended.</summary>
    public Instant OngoingAfter { get; init; }

    /// <summary>Whether requests through any member keep being slow.</summary>
    public bool IsSlow => Members.Any(member => member.IsSlow);

    /// <summary>The median duration of the slow requests through the slowest member, or null if no request was slow lately.</summary>
    public TimeSpan? Delay => Members.Where(member => member.SlowRequests.Any(request => request.EndedAt >= OngoingAfter))
        .Max(member => MemberWindow.GetMedian(member.SlowRequests));

    public MemberWindow? Leader => Members.FirstOrDefault(member => member.Label == State.View.Leader?.Endpoint);

    /// <summary>Returns whether no write can commit without one of the endpoints.</summary>
    public bool IncludesLeaderOrQuorum(IReadOnlyList<string> endpoints) =>
        endpoints.Contains((State.View.Leader ?? State.PreviousLeader)?.Endpoint)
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
