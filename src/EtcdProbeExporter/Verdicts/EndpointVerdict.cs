using System.Collections.Immutable;
using EtcdProbeExporter.Common;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Probes;

namespace EtcdProbeExporter.Verdicts;

/// <summary>
/// An endpoint as a round found it: what probes brought, its state, and what <see cref="EndpointJudge"/> needs of it in the next round.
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

    /// <summary>Something of it answers, be it an error: its process lives.</summary>
    public bool Answers => State switch
    {
        EndpointState.Unresponsive => false,
        EndpointState.Unreachable => Probes.NewConnectionObjection is not null,
        EndpointState.Unknown => Facts is not null,
        _ => true,
    };

    /// <summary>See <see cref="EndpointSnapshot.Facts"/>. Put together once: every view asks for it again and again.</summary>
    public ResponseFacts? Facts { get; private init; } = Probes.Facts;

    /// <summary>
    /// The member that last answered here, even if it does not answer now; null when none ever did, and at a gateway, which leads to
    /// another next time.
    /// </summary>
    public ulong? LastMemberId => Probes.Kind == EndpointKind.Gateway ? null : Probes.LastMemberId;

    /// <summary>Where the member hangs; null: it does not.</summary>
    public StallSite? Stall { get; init; }

    /// <summary>The state that it was in before; null: it has been in no other.</summary>
    public EndpointState? CameFrom { get; init; }

    /// <summary>When it entered this state, as this exporter saw it.</summary>
    public DateTimeOffset Since { get; init; }

    /// <summary>The same on the monotonic clock, which nobody sets: durations are made of it.</summary>
    public TimeSpan Entered { get; init; }

    /// <summary>For how long it has been in this state.</summary>
    public TimeSpan Lasted { get; init; }

    /// <summary>When it could not be used, lately.</summary>
    public Outages Outages { get; init; } = Outages.None;

    /// <summary>It hangs, and its next answer will show where.</summary>
    public bool WantsLook { get; init; }

    /// <summary>The member's own metrics would show where it hangs.</summary>
    public bool WantsMetrics { get; init; }

    /// <summary>An alarm says that data differ: the hashes of all members would show whose.</summary>
    public bool WantsHashes => State == EndpointState.Corrupt;

    public MemberProgress? Progress { get; init; }

    /// <summary>The hang that lasts, as it began.</summary>
    public Hang? Hang { get; init; }

    /// <summary>It is known where it hangs: <see cref="Stall"/> stays so while that lasts.</summary>
    public bool IsStallKnown { get; init; }

    /// <summary>Something hangs here and it is not known where: the first round that met it so, and when it was noticed.</summary>
    public (TimeSpan First, TimeSpan Noticed)? Suspected { get; init; }

    /// <summary>When it became slow last.</summary>
    public TimeSpan? SlowEntered { get; init; }

    /// <summary>Slots that were lost before have another explanation: a state that said so, or an election.</summary>
    public TimeSpan SlotsCountFrom { get; init; }

    /// <summary>Events that were due before went missing while more than the watch was wrong.</summary>
    public TimeSpan EventsCountFrom { get; init; }

    /// <summary>Whether it is this member, or was when it last answered, or has one of its addresses.</summary>
    public bool LeadsTo(ClusterMember member) =>
        (Facts?.MemberId ?? LastMemberId) is { } id ? id == member.Id : member.Advertises(Probes.Address.Authority);
}

/// <summary>
/// When an endpoint could not be used in the last five minutes: a fold over rounds, pure. One that is down for 30 of every 40 seconds is
/// well whenever one looks, and of no use to its clients.
/// </summary>
/// <param name="Spans">Oldest first, on the monotonic clock; the last one has no end while it goes on.</param>
/// <param name="Now">The moment of the last round.</param>
internal sealed record Outages(ImmutableArray<(TimeSpan Began, TimeSpan? Ended)> Spans, TimeSpan Now)
{
    public static readonly TimeSpan Window = TimeSpan.FromMinutes(5);

    public static readonly Outages None = new([], TimeSpan.Zero);

    /// <summary>A restart is one, and a member may be restarted twice in a row.</summary>
    private const int Several = 3;

    private const double GoodPart = 0.25;

    /// <summary>What it was in the newest of them.</summary>
    public EndpointState LastState { get; init; }

    /// <summary>Whether it was away again and again, for a good part of the time since it first was.</summary>
    public bool ComeAndGo => Spans.Length >= Several && Share >= GoodPart;

    private double Share =>
        Spans.Sum(s => ((s.Ended ?? Now) - s.Began.AtLeast(Now - Window)).TotalSeconds) / Math.Max(1, Watched.TotalSeconds);

    /// <summary>Since the first of them, or for the whole time that counts.</summary>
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
