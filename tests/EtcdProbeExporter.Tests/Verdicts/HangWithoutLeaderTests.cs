using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Tests.Verdicts.Consensus;
using EtcdProbeExporter.Tests.Views;
using EtcdProbeExporter.Verdicts;
using static EtcdProbeExporter.Tests.Verdicts.SimulatedEndpoint;

namespace EtcdProbeExporter.Tests.Verdicts;

/// <summary>Member 1 reports no leader, and member 2 is the leader. The metrics of member 1 were sampled at 10 s and 15 s.</summary>
public sealed class HangWithoutLeaderTests
{
    [Theory]
    [InlineData(2000, 0, 15.3, "log")]
    [InlineData(2000, 0, 15.1, "undecided")] // The heartbeats may have arrived at the last moment.
    [InlineData(2000, 0, 14, "undecided")]
    [InlineData(0, 0, 15.3, "metrics")] // The member is partitioned.
    [InlineData(150, 0, 15.3, "metrics")] // Only a few vote requests arrived.
    [InlineData(2000, 1, 15.3, "metrics")] // The disk is only slow.
    public void It_hangs_where_heartbeats_arrive_nothing_is_written_and_it_names_nobody_afterwards(
        double received, double synced, double asked, string expected) => Judge(received, synced, asked).Should().Be(expected);

    [Fact]
    public void What_was_found_stays_while_the_next_status_is_awaited_and_ends_with_a_sync()
    {
        Judge(2000, 0, asked: 14, wasFound: true).Should().Be("log");
        Judge(2000, 1, asked: 14, wasFound: true).Should().Be("metrics");
    }

    [Fact]
    public void Only_a_leader_that_is_named_now_counts()
    {
        Judge(2000, 0, 15.3, named: 0).Should().Be("none");
        Judge(2000, 0, 15.3, named: 3).Should().Be("metrics");
        Judge(2000, 0, 15.3, namedAt: 9).Should().Be("undecided");
    }

    /// <summary>Without pre-vote, a rejoining member forces the leader to step down, and the followers notice only seconds later.</summary>
    [Fact]
    public void A_leader_whom_only_followers_still_name_does_not_count() => Judge(2000, 0, 15.3, namedBy: 3).Should().Be("metrics");

    private static string Judge(
        double received, double synced, double asked, bool wasFound = false, ulong named = 2, double namedAt = 15.3, ulong namedBy = 2)
    {
        var endpoint = Reported.Endpoint(1, null) with
        {
            Kind = EndpointKind.Member,
            Sample = Sample(1, leader: 0, asked),
            Storage = StorageSight.None.After(Reading(10, 0, 0)).After(Reading(15, received, synced)),
        };
        var other = MemberProgress.After(null, Sample(namedBy, named, namedAt))!;
        return StallEvidence.WithoutLeader(endpoint, [other], wasFound) switch
        {
            null => "none",
            { Site: StallSite.Log } => "log",
            { IsUndecided: true } => "undecided",
            _ => "metrics",
        };
    }

    private static MemberReading Reading(double at, double received, double synced) =>
        new(Seconds(at), false, 100 + synced) { ReceivedFromPeers = new Dictionary<ulong, double> { [2] = 5000 + received } };

    private static MemberSample Sample(ulong member, ulong leader, double at) =>
        new($"m{member}:2379", Told.Status(member, leader), Seconds(at), Seconds(at + 0.01));
}
