using System.Collections.Immutable;
using EtcdProbeExporter.Common;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Probes;

namespace EtcdProbeExporter.Verdicts;

/// <summary>
/// The result of evaluating one endpoint: its probe results, its state, and the data that <see cref="EndpointJudge"/> carries over to the
/// next evaluation.
/// </summary>
internal sealed record EndpointVerdict(EndpointSnapshot Probes, EndpointState State)
{
    public EndpointSnapshot Probes
    {
        get;
        init => (field, Facts) = (value, value.Facts);
    } = Probes;

    public string Label => Probes.Address.Label;

    public StateTraits Traits => StateTraits.Of(State);

    public bool IsHealthy => State == EndpointState.Healthy;

    /// <summary>Whether the process is alive, as shown by any response, even an error.</summary>
    public bool Answers => State switch
    {
        EndpointState.Unresponsive => false,
        EndpointState.Unreachable => Probes.NewConnectionObjection is not null,
        EndpointState.Unknown => Facts is not null,
        _ => true,
    };

    /// <summary>A cached copy of <see cref="EndpointSnapshot.Facts"/>, which every cluster view reads many times.</summary>
    public ResponseFacts? Facts { get; private init; } = Probes.Facts;

    /// <summary>
    /// The ID of the member that last responded at this endpoint, even if it is not responding now. Null if no member has responded, or if
    /// the endpoint is a gateway, which may route the next request to a different member.
    /// </summary>
    public ulong? LastMemberId => Probes.Kind == EndpointKind.Gateway ? null : Probes.LastMemberId;

    /// <summary>The stall location, or null if the member is not stalled.</summary>
    public StallSite? Stall { get; init; }

    /// <summary>The state before the current one, or null if the endpoint has had no other state.</summary>
    public EndpointState? CameFrom { get; init; }

    /// <summary>The wall-clock time at which this exporter saw the endpoint enter its current state.</summary>
    public DateTimeOffset Since { get; init; }

    /// <summary>The same instant as <see cref="Since"/> on the monotonic clock, for computing durations.</summary>
    public TimeSpan Entered { get; init; }

    /// <summary>How long the endpoint has been in its current state.</summary>
    public TimeSpan Lasted { get; init; }

    /// <summary>The recent periods in which the endpoint was failing.</summary>
    public Outages Outages { get; init; } = Outages.None;

    /// <summary>Whether the member hangs and another Status response would help to locate the stall.</summary>
    public bool WantsLook { get; init; }

    /// <summary>Whether the member's own metrics would help to locate the stall.</summary>
    public bool WantsMetrics { get; init; }

    /// <summary>Whether the endpoint reports corruption. Comparing the hashes of all members would show which member differs.</summary>
    public bool WantsHashes => State == EndpointState.Corrupt;

    public MemberProgress? Progress { get; init; }

    /// <summary>The ongoing hang with its original start time, or null if nothing hangs.</summary>
    public Hang? Hang { get; init; }

    /// <summary>Whether the stall has been classified. If so, <see cref="Stall"/> is carried forward while the hang lasts.</summary>
    public bool IsStallKnown { get; init; }

    /// <summary>
    /// For a hang that is not classified yet, the time of the first evaluation that saw it and the time at which it was noticed. Otherwise
    /// null.
    /// </summary>
    public (TimeSpan First, TimeSpan Noticed)? Suspected { get; init; }

    /// <summary>When the endpoint last entered the slow state, or null if it never has.</summary>
    public TimeSpan? SlowEntered { get; init; }

    /// <summary>Ticks that were missed before this time are ignored, because an earlier state or an election explains them.</summary>
    public TimeSpan SlotsCountFrom { get; init; }

    /// <summary>Watch events that were due before this time are ignored, because more than the watch was failing then.</summary>
    public TimeSpan EventsCountFrom { get; init; }

    /// <summary>
    /// Returns whether the endpoint points to the member. The current or last reported member ID decides. If there is none, the member's
    /// advertised addresses decide.
    /// </summary>
    public bool LeadsTo(ClusterMember member) =>
        (Facts?.MemberId ?? LastMemberId) is { } id ? id == member.Id : member.Advertises(Probes.Address.Authority);
}

/// <summary>
/// An immutable record of when an endpoint was failing in the last five minutes, used to detect flapping. An endpoint that is down for 30
/// of every 40 seconds can look healthy at a given moment and still be useless to its clients.
/// </summary>
/// <param name="Spans">The outages, oldest first, on the monotonic clock. An ongoing outage has no end time.</param>
/// <param name="Now">The time of the latest evaluation.</param>
internal sealed record Outages(ImmutableArray<(TimeSpan Began, TimeSpan? Ended)> Spans, TimeSpan Now)
{
    public static readonly TimeSpan Window = TimeSpan.FromMinutes(5);

    public static readonly Outages None = new([], TimeSpan.Zero);

    /// <summary>A restart causes one outage, and a member may be restarted twice in a row, so flapping starts at three.</summary>
    private const int Several = 3;

    private const double GoodPart = 0.25;

    /// <summary>The state of the endpoint during the most recent outage.</summary>
    public EndpointState LastState { get; init; }

    /// <summary>Whether the endpoint failed repeatedly, and for a significant fraction of the time since the first outage.</summary>
    public bool ComeAndGo => Spans.Length >= Several && Share >= GoodPart;

    private double Share =>
        Spans.Sum(s => ((s.Ended ?? Now) - s.Began.AtLeast(Now - Window)).TotalSeconds) / Math.Max(1, Watched.TotalSeconds);

    /// <summary>The time since the first outage began, limited to <see cref="Window"/>.</summary>
    private TimeSpan Watched => (Now - Spans[0].Began).AtMost(Window);

    public Outages After(EndpointState state, TimeSpan now)
    {
        var isOut = StateTraits.Of(state).IsOut;
        if (Spans.Length == 0 && !isOut)
        {
            return this;
        }

        var spans = Spans.RemoveAll(s => s.Ended < now - Window);
        var goesOn = spans is [.., (_, null)];
        spans = isOut == goesOn ? spans
            : isOut ? spans.Add((now, null))
            : spans.SetItem(spans.Length - 1, (spans[^1].Began, now));
        return new Outages(spans, now) { LastState = isOut ? state : LastState };
    }

    public override string ToString() =>
        $"{Spans.Length} outages in the last {Math.Ceiling(Watched.TotalMinutes):0} minutes ({Share * 100:0}% of the time)";
}
