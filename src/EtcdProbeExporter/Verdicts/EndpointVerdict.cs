using System.Collections.Immutable;
using EtcdProbeExporter.Common;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Probes;

namespace EtcdProbeExporter.Verdicts;

/// <summary>
/// The result of evaluating one endpoint: its probe results, its state, and the data that <see cref="EndpointHealthEvaluator"/> carries
/// over to the next evaluation.
/// </summary>
internal sealed record EndpointHealth(EndpointSnapshot Probes, EndpointState State)
{
    public EndpointSnapshot Probes
    {
        get;
        init => (field, Metadata) = (value, value.Metadata);
    } = Probes;

    public string Label => Probes.Address.Label;

    public EndpointStateTraits Traits => EndpointStateTraits.Get(State);

    public bool IsHealthy => State == EndpointState.Healthy;

    /// <summary>Whether the process is alive, as shown by any response, even an error.</summary>
    public bool IsResponding => State switch
    {
        EndpointState.Unresponsive => false,
        EndpointState.Unreachable => Probes.NewConnectionError is not null,
        EndpointState.Unknown => Metadata is not null,
        _ => true,
    };

    /// <summary>A cached copy of <see cref="EndpointSnapshot.Metadata"/>, which every cluster view reads many times.</summary>
    public ResponseMetadata? Metadata { get; private init; } = Probes.Metadata;

    /// <summary>
    /// The ID of the member that last responded at this endpoint, even if it is not responding now. Null if no member has responded, or if
    /// the endpoint is a gateway, which may route the next request to a different member.
    /// </summary>
    public ulong? LastMemberId => Probes.Kind == EndpointKind.Gateway ? null : Probes.LastMemberId;

    /// <summary>The stall location, or null if the member is not stalled.</summary>
    public StallLocation? Stall { get; init; }

    /// <summary>The state before the current one, or null if the endpoint has had no other state.</summary>
    public EndpointState? PreviousState { get; init; }

    /// <summary>The wall-clock time at which this exporter saw the endpoint enter its current state.</summary>
    public DateTimeOffset Since { get; init; }

    /// <summary>The same instant as <see cref="Since"/> on the monotonic clock, for computing durations.</summary>
    public TimeSpan EnteredAt { get; init; }

    /// <summary>How long the endpoint has been in its current state.</summary>
    public TimeSpan StateDuration { get; init; }

    /// <summary>The recent periods in which the endpoint was failing.</summary>
    public OutageHistory Outages { get; init; } = OutageHistory.None;

    /// <summary>Whether the member hangs and another Status response would help to locate the stall.</summary>
    public bool NeedsStatusRefresh { get; init; }

    /// <summary>Whether the member's own metrics would help to locate the stall.</summary>
    public bool NeedsMetrics { get; init; }

    /// <summary>Whether the endpoint reports corruption. Comparing the hashes of all members would show which member differs.</summary>
    public bool NeedsHashes => State == EndpointState.Corrupt;

    public MemberProgress? Progress { get; init; }

    /// <summary>The ongoing hang with its original start time, or null if nothing hangs.</summary>
    public Hang? Hang { get; init; }

    /// <summary>Whether the stall has been classified. If so, <see cref="Stall"/> is carried forward while the hang lasts.</summary>
    public bool IsStallClassified { get; init; }

    /// <summary>
    /// For a hang that is not classified yet, the time of the first evaluation that saw it and the time at which it was noticed. Otherwise
    /// null.
    /// </summary>
    public (TimeSpan FirstEvaluatedAt, TimeSpan NoticedAt)? SuspectedStall { get; init; }

    /// <summary>When the endpoint last entered the slow state, or null if it never has.</summary>
    public TimeSpan? SlowEnteredAt { get; init; }

    /// <summary>Ticks that were missed before this time are ignored, because an earlier state or an election explains them.</summary>
    public TimeSpan TicksCountedSince { get; init; }

    /// <summary>Watch events that were due before this time are ignored, because more than the watch was failing then.</summary>
    public TimeSpan EventsCountedSince { get; init; }

    /// <summary>
    /// Returns whether the endpoint points to the member. The current or last reported member ID decides. If there is none, the member's
    /// advertised addresses decide.
    /// </summary>
    public bool PointsTo(ClusterMember member) =>
        (Metadata?.MemberId ?? LastMemberId) is { } id ? id == member.Id : member.Advertises(Probes.Address.Authority);
}

/// <summary>
/// An immutable record of when an endpoint was failing in the last five minutes, used to detect flapping. An endpoint that is down for 30
/// of every 40 seconds can look healthy at a given moment and still be useless to its clients.
/// </summary>
/// <param name="Spans">The outages, oldest first, on the monotonic clock. An ongoing outage has no end time.</param>
/// <param name="UpdatedAt">The time of the latest evaluation.</param>
internal sealed record OutageHistory(ImmutableArray<(TimeSpan StartedAt, TimeSpan? EndedAt)> Spans, TimeSpan UpdatedAt)
{
    public static readonly TimeSpan Window = TimeSpan.FromMinutes(5);

    public static readonly OutageHistory None = new([], TimeSpan.Zero);

    /// <summary>A restart causes one outage, and a member may be restarted twice in a row, so flapping starts at three.</summary>
    private const int MinFlappingOutages = 3;

    private const double MinFlappingDowntimeRatio = 0.25;

    /// <summary>The state of the endpoint during the most recent outage.</summary>
    public EndpointState LastState { get; init; }

    /// <summary>Whether the endpoint failed repeatedly, and for a significant fraction of the time since the first outage.</summary>
    public bool IsFlapping => Spans.Length >= MinFlappingOutages && DowntimeRatio >= MinFlappingDowntimeRatio;

    private double DowntimeRatio =>
        Spans.Sum(s => ((s.EndedAt ?? UpdatedAt) - s.StartedAt.AtLeast(UpdatedAt - Window)).TotalSeconds) / Math.Max(
            1, ObservedDuration.TotalSeconds);

    /// <summary>The time since the first outage began, limited to <see cref="Window"/>.</summary>
    private TimeSpan ObservedDuration => (UpdatedAt - Spans[0].StartedAt).AtMost(Window);

    public OutageHistory Update(EndpointState state, TimeSpan now)
    {
        var isOutage = EndpointStateTraits.Get(state).IsOutage;
        if (Spans.Length == 0 && !isOutage)
        {
            return this;
        }

        var spans = Spans.RemoveAll(s => s.EndedAt < now - Window);
        var isOngoing = spans is [.., (_, null)];
        spans = isOutage == isOngoing ? spans
            : isOutage ? spans.Add((now, null))
            : spans.SetItem(spans.Length - 1, (spans[^1].StartedAt, now));
        return new OutageHistory(spans, now) { LastState = isOutage ? state : LastState };
    }

    public override string ToString() =>
        $"{Spans.Length} outages in the last {Math.Ceiling(ObservedDuration.TotalMinutes):0} minutes ({DowntimeRatio * 100:0}% of the "
        + $"time)";
}
