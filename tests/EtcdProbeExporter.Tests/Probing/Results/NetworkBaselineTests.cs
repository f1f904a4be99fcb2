using EtcdProbeExporter.MemberMetrics;
using EtcdProbeExporter.Probing.Results;
using EtcdProbeExporter.Tests.Health.Consensus;
using static EtcdProbeExporter.Tests.MemberMetrics.TestMemberMetrics;

namespace EtcdProbeExporter.Tests.Probing.Results;

/// <summary>The fastest read took 176 ms, and the round trip to the member takes 1 ms.</summary>
public sealed class NetworkBaselineTests
{
    [Theory]
    [InlineData(0.09, 0.01, 0.0005, 2)] // The read waited for the disk.
    [InlineData(0.001, 0.6, 0.0005, 2)] // The read waited for CPU.
    [InlineData(0.09, 0.01, 0.04, 81)] // Part of the delay is real distance.
    [InlineData(0.09, 0.01, 0.1, 176)]
    [InlineData(0.001, 0.01, 0.0005, 176)] // Nothing delays reads, and etcd's RTT may still be catching up.
    public void Time_that_reads_wait_in_a_member_is_not_network_latency(double fsync, double response, double peer, double expectedMs)
    {
        var store = new MemberMetricsStore();
        store.Register("m1");
        foreach (var i in new[] { 1, 2 })
        {
            var sample = Sample(5 * i, (fsync, i));
            store.Add(
                "m1",
                sample with { ResponseTime = Seconds(response), PeerRoundTrips = [new(2, Peer((peer, 4))) { Usual = Seconds(peer) }] });
        }

        NetworkBaseline.Estimate(Seconds(0.176), Seconds(0.001), status: null, store, memberList: null).TotalMilliseconds
            .Should().BeApproximately(expectedMs, 0.01);
    }

    /// <summary>The distant peers may be learners or removed members, which no write waits for.</summary>
    [Theory]
    [InlineData(0.2, 201)]
    [InlineData(0.001, 176)]
    public void Baseline_of_the_leader_is_at_least_the_distance_to_its_nearest_peer(double nearest, double expectedMs)
    {
        var store = new MemberMetricsStore();
        store.Register("m1");
        store.Add("m1", Sample(5) with { MemberId = 1, PeerRoundTrips = [CreatePeer(2, nearest), CreatePeer(3, 0.3), CreatePeer(4, 0.3)] });

        NetworkBaseline.Estimate(Seconds(0.176), Seconds(0.001), TestMembers.Status(1, leader: 1), store, memberList: null).TotalMilliseconds
            .Should().BeApproximately(expectedMs, 0.01);

        static PeerRoundTrip CreatePeer(ulong id, double seconds) => PeerRoundTrip.SinceStart(id, Peer((seconds, 1000)));
    }

    [Fact]
    public void Fastest_read_is_the_baseline_without_member_metrics() =>
        NetworkBaseline.Estimate(Seconds(0.176), Seconds(0.001), status: null, new MemberMetricsStore(), TestMembers.MemberList(3))
            .Should().Be(Seconds(0.176));

    [Theory]
    [InlineData(0.0005, 0.0005, 2)] // The read waited for the other member's disk.
    [InlineData(0.1, 0.1, 176)] // The members are far apart.
    [InlineData(0.0005, 0.1, 176)] // The peer network has become slower.
    public void Only_measured_round_trips_are_network_latency_while_a_voter_has_no_figures(double usual, double current, double expectedMs)
    {
        var store = new MemberMetricsStore();
        store.Register("m1");
        var peer = PeerRoundTrip.SinceStart(2, Peer((current, 1000))) with { Usual = Seconds(usual) };
        store.Add("m1", Sample(5) with { MemberId = 1, PeerRoundTrips = [peer] });

        NetworkBaseline.Estimate(Seconds(0.176), Seconds(0.001), status: null, store, TestMembers.MemberList(2)).TotalMilliseconds
            .Should().BeApproximately(expectedMs, 0.01);
    }
}
