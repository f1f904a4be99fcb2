using System.Collections.Immutable;
using EtcdProbeExporter.Common;
using EtcdProbeExporter.Etcd.Connection;
using EtcdProbeExporter.Health;
using EtcdProbeExporter.MemberMetrics;
using EtcdProbeExporter.Probing.Optional;

namespace EtcdProbeExporter.Diagnostics.Tracking;

/// <summary>
/// Remembers when each member did not respond, and discards the peer round-trip times that such a silence explains. It is immutable.
/// </summary>
/// <remarks>
/// etcd's prober can wait for a paused peer without a timeout (etcd server/etcdserver/api/rafthttp/util.go, NewRoundTripper), and then
/// counts the whole pause as one round trip (xiang90/probing prober.go). etcd records only the moving average, in which that value fades
/// over minutes (rafthttp/probing_status.go). On etcd 3.5, a pause of 45 s was recorded as 4 s, and 90 s later still as 190 ms.
/// </remarks>
internal sealed class PeerSilences(ImmutableDictionary<ulong, PeerSilences.Silence> byMember)
{
    public static readonly PeerSilences None = new([]);

    /// <summary>By then, a silence of a day has faded from etcd's average and has left every window.</summary>
    private static readonly TimeSpan Retention = TimeSpan.FromMinutes(10);

    /// <summary>A smaller remainder of a silence cannot move a mean round-trip time enough to count as a change.</summary>
    private static readonly TimeSpan NegligibleRemainder = TimeSpan.FromMilliseconds(1);

    /// <param name="detectionDelay">The longest time for which a member can be silent before its state shows it.</param>
    public PeerSilences Update(ClusterState state, TimeSpan detectionDelay)
    {
        var now = state.Probes.TakenAt;
        var silences = byMember.RemoveRange(byMember.Where(entry => now - entry.Value.Until > Retention).Select(entry => entry.Key));
        foreach (var endpoint in state.Endpoints)
        {
            if (endpoint.LastMemberId is { } id && IsSilent(endpoint, state))
            {
                var earlier = silences.GetValueOrDefault(id)?.GetRemainder(now) ?? TimeSpan.Zero;
                var average = PeerRoundTrip.AverageWeight * (endpoint.StateDuration + detectionDelay);
                silences = silences.SetItem(id, new Silence(average.AtLeast(earlier), now));
            }
        }

        return silences.IsEmpty ? None : new PeerSilences(silences);
    }

    /// <summary>Returns the state without the round-trip times that a silence of either end explains. A longer one remains.</summary>
    public ClusterState DiscardRoundTrips(ClusterState state) =>
        byMember.IsEmpty ? state : state with { Endpoints = [.. state.Endpoints.Select(DiscardRoundTrips)] };

    /// <summary>A refused connection fails at once, and leaves the average unchanged. A member that its peers hear is not silent.</summary>
    private static bool IsSilent(EndpointHealth endpoint, ClusterState state) => endpoint.Traits.HasNoResponse
        && !endpoint.Probes.Operations.Any(operation => operation.Last is { Problem: ConnectionProblem.ConnectionRefused })
        && state.PeerTraffic?.IsAlive(endpoint) != true;

    private EndpointHealth DiscardRoundTrips(EndpointHealth endpoint)
    {
        if (endpoint is not { LastMemberId: { } id, Probes.Metrics: { } metrics })
        {
            return endpoint;
        }

        var windowStart = metrics.SampledAt - metrics.Window;
        var kept = metrics.PeerRoundTrips
            .Where(peer => !Explains(id, peer, windowStart) && !Explains(peer.PeerId, peer, windowStart)).ToList();
        var includesSilence = byMember.Values.Any(silence => silence.GetRemainder(windowStart) > NegligibleRemainder);
        var filtered = metrics with { PeerRoundTrips = kept, MeanRoundTripIncludesSilence = includesSilence };
        return endpoint with { Probes = endpoint.Probes with { Metrics = filtered } };
    }

    private bool Explains(ulong member, PeerRoundTrip peer, Instant windowStart) => byMember.TryGetValue(member, out var silence)
        && !peer.IsSinceStart
        && peer.Latency.P99 >= LatencyLimits.DegradedPeerLink
        && peer.Latency.LongestAtLeast > peer.Usual
        && peer.Latency.LongestAtLeast <= peer.Usual + silence.GetRemainder(windowStart);

    /// <param name="Average">The most that the silence adds to etcd's average when it ends.</param>
    internal sealed record Silence(TimeSpan Average, Instant Until)
    {
        public TimeSpan GetRemainder(Instant at) => PeerRoundTrip.Fade(Average, (at - Until).AtLeast(TimeSpan.Zero));
    }
}
