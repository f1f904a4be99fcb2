using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Tests.Verdicts.Consensus;
using EtcdProbeExporter.Tests.Views;
using EtcdProbeExporter.Verdicts;
using static EtcdProbeExporter.Tests.Verdicts.SimulatedEndpoint;

namespace EtcdProbeExporter.Tests.Verdicts;

/// <summary>Member 1 sees no leader, member 2 leads. The metrics of member 1 were read at 10 s and at 15 s.</summary>
public sealed class HangWithoutLeaderTests
{
    [Theory]
    [InlineData(2000, 0, 15.3, "log")]
    [InlineData(2000, 0, 15.1, "undecided")] // the heartbeats may have come in the last moment
    [InlineData(2000, 0, 14, "undecided")]
    [InlineData(0, 0, 15.3, "ask")] // cut off
    [InlineData(150, 0, 15.3, "ask")] // a few requests for votes
    [InlineData(2000, 1, 15.3, "ask")] // its disk is only slow
    public void It_hangs_where_heartbeats_arrive_nothing_is_written_and_it_names_nobody_afterwards(
        double received, double synced, double asked, string expected) => Judge(received, synced, asked).Should().Be(expected);

    [Fact]
    public void What_was_found_stays_while_the_next_status_is_awaited_and_ends_with_a_sync()
    {
        Judge(2000, 0, asked: 14, wasFound: true).Should().Be("log");
        Judge(2000, 1, asked: 14, wasFound: true).Should().Be("ask");
    }

    [Fact]
    public void Only_a_leader_that_is_named_now_counts()
    {
        Judge(2000, 0, 15.3, named: 0).Should().Be("nothing");
        Judge(2000, 0, 15.3, named: 3).Should().Be("ask");
        Judge(2000, 0, 15.3, namedAt: 9).Should().Be("undecided");
    }

    /// <summary>Without pre-vote a member that comes back makes the leader step down, which the followers notice seconds later.</summary>
    [Fact]
    public void A_leader_whom_only_followers_still_name_does_not_count() => Judge(2000, 0, 15.3, namedBy: 3).Should().Be("ask");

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
            null => "nothing",
            { Site: StallSite.Log } => "log",
            { IsUndecided: true } => "undecided",
            _ => "ask",
        };
    }

    private static MemberReading Reading(double at, double received, double synced) =>
        new(Seconds(at), false, 100 + synced) { ReceivedFromPeers = new Dictionary<ulong, double> { [2] = 5000 + received } };

    private static MemberSample Sample(ulong member, ulong leader, double at) =>
        new($"m{member}:2379", Told.Status(member, leader), Seconds(at), Seconds(at + 0.01));
}
