using EtcdProbeExporter.Diagnostics;
using EtcdProbeExporter.Health;
using EtcdProbeExporter.MemberMetrics;
using static EtcdProbeExporter.Tests.Diagnostics.SimulatedMember;
using static EtcdProbeExporter.Tests.MemberMetrics.TestMemberMetrics;

namespace EtcdProbeExporter.Tests.Diagnostics.Tracking;

/// <summary>Tests the round-trip times after m3 was frozen for 45 seconds. etcd 3.5 then recorded 4 s, 1.4 s, 540 ms and 190 ms.</summary>
public sealed class PeerSilencesTests
{
    private static readonly SimulatedMember Frozen = new(5, 5, 5) { State = EndpointState.Unresponsive, Stall = null };

    private readonly SimulatedCluster _cluster = new();

    [Fact]
    public void Fading_round_trips_to_a_thawed_member_are_no_finding()
    {
        _cluster.Run(45, Healthy, Healthy, Frozen);

        var diagnoses = ((double[])[4, 4, 1.4, 0.54, 0.19]).SelectMany(seconds => RunWithRoundTrips(30, seconds, put: 0.002)).ToList();

        diagnoses.SelectMany(diagnosis => diagnosis.Findings).Should().NotContain(finding => finding.Runbook == "EtcdPeerNetworkSlow");
        _cluster.Incident!.MemberMetrics.Should().OnlyContain(member => !(member.PeerRoundTripP99Seconds > 0.01));
    }

    [Theory]
    [InlineData(true, 100, 0.54, false)]
    [InlineData(true, 100, 4, true)] // The silence no longer explains that much.
    [InlineData(true, 300, 0.54, true)]
    [InlineData(false, 100, 0.54, true)] // The port of a stopped member refuses connections, so no probe waited.
    public void Link_is_blamed_for_slow_requests_unless_a_silence_explains_its_round_trips(
        bool wasFrozen, int pause, double roundTrip, bool isBlamed)
    {
        _cluster.Run(45, Healthy, Healthy, wasFrozen ? Frozen : Down);
        _cluster.Run(pause, Healthy, Healthy, Healthy);

        var diagnoses = RunWithRoundTrips(20, roundTrip, put: 0.6);

        diagnoses.Exists(diagnosis => diagnosis.Findings.Any(finding => finding.Cause?.Name == "slow_peer_link")).Should().Be(isBlamed);
    }

    [Theory]
    [InlineData(100, true)]
    [InlineData(400, false)]
    public void Mean_round_trip_is_no_evidence_until_the_silence_has_faded(int pause, bool includesSilence)
    {
        _cluster.Run(45, Healthy, Healthy, Frozen);
        _cluster.Run(pause, Healthy, Healthy, Healthy);

        var diagnosis = RunWithRoundTrips(5, 0.015, put: 0.002)[^1];

        diagnosis.State.Endpoints[0].Probes.Metrics!.MeanRoundTripIncludesSilence.Should().Be(includesSilence);
    }

    [Fact]
    public void Slow_switch_is_named_although_a_member_was_just_frozen()
    {
        _cluster.Run(45, Healthy, Healthy, Frozen);

        var diagnosis = _cluster.Run(30, WithPeers(0.6, (2, 0.2), (3, 4)), WithPeers(0.6, (1, 0.2), (3, 4)), new(0.6))[^1];

        diagnosis.MostUrgent!.Summary.Should().StartWith("the peer network is slow: round-trip time m1 to m2 200 ms (");
    }

    private static SimulatedMember WithPeers(double put, params (ulong Id, double Seconds)[] peers)
    {
        var roundTrips = peers.Select(peer => new PeerRoundTrip(peer.Id, Peer((peer.Seconds, 4))) { Usual = Seconds(0.001) });
        return new(put) { Metrics = Healthy.Metrics with { PeerRoundTrips = [.. roundTrips] } };
    }

    private List<Diagnosis> RunWithRoundTrips(int seconds, double toThird, double put) =>
        _cluster.Run(seconds, WithPeers(put, (2, 0.001), (3, toThird)), WithPeers(put, (1, 0.001), (3, toThird)), new(put));
}
