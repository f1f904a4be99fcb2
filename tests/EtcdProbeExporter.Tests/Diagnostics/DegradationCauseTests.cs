using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Diagnostics;
using EtcdProbeExporter.Diagnostics.Model;
using EtcdProbeExporter.MemberMetrics;
using static EtcdProbeExporter.Tests.Diagnostics.SimulatedCluster;
using static EtcdProbeExporter.Tests.Diagnostics.SimulatedMember;
using static EtcdProbeExporter.Tests.MemberMetrics.TestMemberMetrics;

namespace EtcdProbeExporter.Tests.Diagnostics;

/// <summary>Tests which cause and member the figures of half a minute select.</summary>
public sealed class DegradationCauseTests
{
    private static readonly MemberMetricsSummary Normal = Healthy.Metrics;

    private readonly SimulatedCluster _cluster = new();

    [Fact]
    public void Starved_leader_is_named_although_it_also_looks_far_away()
    {
        var follower = new SimulatedMember(0.8, 0.4) { Metrics = WithPeers((1, 0.04)) };
        var leader = new SimulatedMember(0.8, 0.4, 0.1)
        {
            Metrics = WithPeers((2, 0.07), (3, 0.07)) with { ResponseTime = Seconds(0.577) },
        };

        var (cause, member, summary) = Diagnose(leader, follower, follower);

        (cause, member).Should().Be(("cpu_starvation", "m1"));
        summary.Should().Mention("m1", "likely", "577 ms", "10 ms");
    }

    [Theory]
    [InlineData(0.29, 0.001)]
    [InlineData(1.1, 0.03)]
    public void Metrics_that_wait_for_a_backend_commit_are_not_a_lack_of_CPU(double response, double gcPause)
    {
        var metrics = WithCommits(0.3, 0.6) with
        {
            ResponseTime = Seconds(response),
            LatestResponseTime = Seconds(response),
            MeanGcPause = Seconds(gcPause),
        };

        var (cause, member, summary) = Diagnose(Healthy, new(0.7, 0.6) { Metrics = metrics }, Healthy);

        (cause, member).Should().Be(("slow_disk", "m2"));
        summary.Should().Mention("WAL fsync", "m2 300 ms", "25 ms");
    }

    [Theory]
    [InlineData(0.09, 0.18, false)]
    [InlineData(0.4, 0.8, true)]
    public void Slow_disk_is_critical_if_its_commits_would_page(double fsync, double commit, bool isCritical) =>
        _cluster.Run(60, Healthy, new(fsync) { Metrics = WithCommits(fsync, commit) }, Healthy)[^1].MostUrgent!.Level.Should()
            .Be(isCritical ? Severity.Critical : Severity.Warning);

    [Theory]
    [InlineData(0.3, 0.2, "WAL fsync is slow on m2")] // The leader lacks CPU.
    [InlineData(0.01, 0.2, "WAL fsync is slow on m1 and m2")] // Only its latest response was slow.
    [InlineData(0.3, 2, "WAL fsync is slow on m1 and m2")] // Its fsyncs take far longer than it waits for CPU.
    public void Member_counts_among_the_slow_disks_unless_a_lack_of_CPU_explains_its_fsyncs(double response, double fsync, string headline)
    {
        var metrics = WithFsyncs(fsync) with { ResponseTime = Seconds(response), LatestResponseTime = Seconds(0.3) };
        var leader = new SimulatedMember(0.8, 0.4) { Metrics = metrics };
        var follower = new SimulatedMember(0.8, 0.4) { Metrics = WithFsyncs(fsync) };

        var findings = _cluster.Run(30, leader, follower, new(0.8, 0.4))[^1].Findings;

        findings.Where(finding => finding.Cause?.Name == "slow_disk").Select(finding => finding.Headline).Should().Equal(headline);
    }

    [Theory]
    [InlineData(true, 0.01, true)]
    [InlineData(true, 0.8, false)] // An earlier response was late too.
    [InlineData(false, 0.01, false)] // A lack of CPU may have just begun, and the service's next sample shows that.
    public void Late_last_metrics_response_alone_does_not_hide_a_slow_disk_from_a_check(bool isCheck, double secondSlowest, bool namesDisk)
    {
        var metrics = WithFsyncs(0.3) with { LatestResponseTime = Seconds(0.8), RecurringResponseTime = Seconds(secondSlowest) };
        var state = _cluster.Run(30, Healthy, new(1.2) { Metrics = metrics }, Healthy)[^1].State;

        var diagnosis = Diagnosis.Diagnose(state with { IsSingleCheck = isCheck });

        diagnosis.Findings.Any(finding => finding.Cause?.Name == "slow_disk").Should().Be(namesDisk);
    }

    [Fact]
    public void Slow_path_from_the_exporter_is_not_a_lack_of_CPU() =>
        Diagnose(Healthy, new(0.4, 0.4, 0.4) { Metrics = Normal with { ResponseTime = Seconds(0.41) } }, Healthy).Cause.Should().Be("slow");

    [Fact]
    public void Saturated_link_is_that_of_the_member_that_all_slow_round_trips_have_in_common()
    {
        var other = Healthy with { Metrics = WithPeers((3, 0.2)) };

        var (cause, member, summary) = Diagnose(other, other, new(5, 5) { Metrics = WithPeers((1, 0.2), (2, 0.2)) });

        (cause, member).Should().Be(("slow_peer_link", "m3"));
        summary.Should().Mention("m1 to m3 200 ms", "m2 to m3 200 ms", "1.0 ms");
    }

    [Fact]
    public void Slow_link_without_an_end_that_stands_out_blames_no_member()
    {
        var (cause, member, summary) = Diagnose(new(0.4) { Metrics = WithPeers((3, 0.2)) }, new(0.4), new(0.4, 0.3));

        (cause, member).Should().Be(("slow_peer_link", ""));
        summary.Should().Mention("peer network", "m1 to m3 200 ms", "1.0 ms");
    }

    [Theory]
    [InlineData(0.021, 0.35, "slow")]
    [InlineData(0.072, 0.6, "slow")]
    [InlineData(0.072, 0.35, "slow_peer_link")]
    public void Peer_network_is_blamed_only_if_its_round_trips_can_explain_the_delay(double roundTrip, double put, string cause)
    {
        var leader = new SimulatedMember(put) { Metrics = WithPeers((3, roundTrip)) with { ResponseTime = Seconds(0.002) } };
        var follower = new SimulatedMember(put) { Metrics = Normal with { ResponseTime = Seconds(0.002) } };

        Diagnose(leader, follower, follower).Cause.Should().Be(cause);
    }

    [Fact]
    public void Member_that_all_slow_links_have_in_common_is_named_once_they_show()
    {
        var leader = new SimulatedMember(0.4, 0.3) { Metrics = WithPeers((3, 0.2)) };
        Diagnose(leader, new(0.4), new(0.4)).Member.Should().BeEmpty();

        var other = Healthy with { Metrics = leader.Metrics };
        Diagnose(other, other, new(0.4)).Member.Should().Be("m3");
    }

    [Theory]
    [InlineData(0.001, "slow_peer_link")]
    [InlineData(0.3, "slow")] // The leader's own reads are slow too, which has many possible causes.
    public void Slow_linearizable_reads_through_one_follower_point_to_its_link(double leaderRead, string cause) =>
        Diagnose(new(Get: leaderRead), new(0.4, 0.3), Healthy).Cause.Should().Be(cause);

    /// <summary>The values are the shares of the time that the follower and the others spend applying.</summary>
    [Theory]
    [InlineData(0.4, 0.001, 0.001, "slow")]
    [InlineData(0.4, 0.001, 0.2, "slow")] // One measurement of the round-trip time has fallen into a stall.
    [InlineData(0.4, 0.3, 0.001, "slow_peer_link")] // The whole cluster is busy.
    [InlineData(0.01, 0.001, 0.2, "slow_peer_link")]
    public void Follower_that_is_slow_to_apply_is_not_blamed_for_its_link(double own, double others, double roundTrip, string cause)
    {
        var other = Healthy.With("time applying Put", others) with { Metrics = WithPeers((2, roundTrip)) };

        Diagnose(other, new SimulatedMember(0.4, 0.3).With("time applying Put", own), other).Cause.Should().Be(cause);
    }

    [Theory]
    [InlineData(0.01, "slow_peer_link")]
    [InlineData(0.3, "slow")]
    public void Slow_links_between_all_members_point_to_the_network_only_if_no_member_may_lack_CPU(double response, string cause)
    {
        var metrics = WithPeers((1, 0.25), (2, 0.25), (3, 0.25)) with { ResponseTime = Seconds(response) };
        var member = new SimulatedMember(0.6, 0.5) { Metrics = metrics };

        Diagnose(member, member, member).Cause.Should().Be(cause);
    }

    [Fact]
    public void Member_that_keeps_losing_all_its_peers_stands_out_in_what_changed()
    {
        var other = Healthy.With("peer disconnects", 0.1);

        var change = _cluster.Run(30, other, other, new SimulatedMember(0.4).With("peer disconnects", 0.2))[^1].Changes!.Changes.Single();

        (change.Signal, change.Members[0]).Should().Be(("peer disconnects", "m3"));
    }

    [Fact]
    public void Steady_distance_between_the_members_is_not_a_degradation()
    {
        var distant = WithPeers((1, 0.16)).PeerRoundTrips[0] with { Usual = Seconds(0.15) };
        var (leader, member) = (Healthy, new SimulatedMember(0.09, 0.16) { Metrics = Normal with { PeerRoundTrips = [distant] } });

        new SimulatedCluster(leader, member, member).Run(30, leader, member, member)[^1].FirstStep.Should().BeNull();
    }

    [Theory]
    [InlineData("Txn requests", 2000, 0, "Txn requests 0/s → 2000/s")]
    [InlineData("Range requests", 5, 80e6, "bytes to clients 0 B/s → 80 MB/s, Range requests 0.4/s → 5/s")]
    public void Client_load_names_the_kind_of_request_that_grew(string signal, double rate, double sentBytes, string growth)
    {
        var busy = new SimulatedMember(0.4, 0.3, 0.3) { Metrics = Normal with { MeanGcPause = Seconds(0.03) } }
            .With("CPU used", 1.5).With("Put requests", 4).With(signal, rate).With("bytes to clients", sentBytes);

        var (cause, member, summary) = Diagnose(Healthy, busy, Healthy);

        (cause, member).Should().Be(("client_load", "m2"));
        summary.Should().Mention("m2", "likely", growth).And.NotContain("Put requests");
    }

    [Theory]
    [InlineData(6, false)]
    [InlineData(300, true)]
    public void Status_requests_count_as_load_only_beyond_what_exporters_send(double rate, bool isReported) =>
        _cluster.Run(30, Healthy, new SimulatedMember(0.7).With("Status requests", rate), Healthy)[^1].MostUrgent!.Evidence
            .Contains("Status requests", StringComparison.Ordinal).Should().Be(isReported);

    [Fact]
    public void Client_load_is_still_named_when_the_members_history_holds_nothing_else()
    {
        var busy = new SimulatedMember(0.4).With("CPU used", 1.5).With("Range requests", 900);

        _cluster.Run(630, busy, Healthy, Healthy).Skip(6).Should().OnlyContain(d => d.FirstStep!.Cause.Name == "client_load");
    }

    [Theory]
    [InlineData(14, "14 in 1 min")]
    [InlineData(0, "6 in 1 min")]
    public void Repeated_elections_show_their_rate_and_the_round_trip_time(int counted, string rate)
    {
        var member = Healthy with { Metrics = WithPeers((1, 0.09), (2, 0.09), (3, 0.09)) with { LeaderChanges = counted } };
        _cluster.HoldsElections = true;

        var (cause, blamed, summary) = Diagnose(Healthy with { Metrics = Normal with { LeaderChanges = counted } }, member, member);

        (cause, blamed).Should().Be(("repeated_elections", ""));
        summary.Should().Mention(rate, "90 ms");
    }

    [Fact]
    public void Repeated_elections_name_the_member_that_all_slow_links_have_in_common()
    {
        var peer = Healthy with { Metrics = WithPeers((3, 0.6)) };
        _cluster.HoldsElections = true;

        _cluster.Run(30, peer, peer, Healthy)[^1].FirstStep!.Text.Should().Mention("network", "node m3");
    }

    [Theory]
    [InlineData(0.001, "cpu_starvation")]
    [InlineData(0.12, "slow")]
    public void Slow_metrics_show_a_lack_of_CPU_only_if_the_network_to_the_member_is_fast(double handshake, string cause)
    {
        var response = Seconds(0.153);
        var metrics = Normal with { ResponseTime = response, LatestResponseTime = response, NetworkDelay = Seconds(handshake) };

        Diagnose(new(0.4, 0.3) { Metrics = metrics }, new(0.4), new(0.4)).Cause.Should().Be(cause);
    }

    [Fact]
    public void Slow_reads_of_the_leader_do_not_point_to_a_peer_link()
    {
        _cluster.Run(20, new(0.4, 0.3), Healthy, Healthy);

        _cluster.Run(15, new(0.4), Healthy, Healthy).Should().NotContain(diagnosis => diagnosis.FirstStep!.Cause.Name == "slow_peer_link");
    }

    [Theory]
    [InlineData(0.001, "slow_disk")]
    [InlineData(2, "slow")]
    public void Rare_long_fsyncs_are_a_slow_disk_unless_local_reads_stall_too(double localRead, string cause)
    {
        var metrics = Normal with { WalFsync = Disk((0.001, 5000), (2, 1)), HasRecurringLongFsyncs = true };

        Diagnose(Healthy, new(2, 2, localRead) { Metrics = metrics }, Healthy).Cause.Should().Be(cause);
    }

    [Fact]
    public void Elections_of_a_rolling_restart_are_not_a_degradation()
    {
        foreach (var restarted in new[] { 1, 2, 1, 2 })
        {
            _cluster.HoldsElections = true;
            _cluster.Run(5, [.. Enumerable.Range(0, 3).Select(i => i == restarted ? Down : Healthy)]);
            _cluster.HoldsElections = false;

            _cluster.Run(5, Healthy, Healthy, Healthy)[0].FirstStep.Should().BeNull();
        }
    }

    [Fact]
    public void Slightly_slow_disk_does_not_explain_timeouts()
    {
        var member = new SimulatedMember(5) { Metrics = WithFsyncs(0.03) };

        Diagnose(member, member, member).Cause.Should().Be("nothing_committed");
    }

    [Fact]
    public void Undetermined_cause_says_what_the_figures_rule_out()
    {
        var diagnosis = _cluster.Run(30, new(2), new(2), new(2))[^1];

        diagnosis.FirstStep!.Text.Should().StartWith(Phrases.CauseNotDetermined);
        diagnosis.MostUrgent!.Evidence.Should()
            .Mention(Phrases.RuledOut, "disks", "1.0 ms", "CPU", "10 ms", "client requests", "elections");
        diagnosis.FormatFindings().Should().ContainSingle().Which.Consequences.Should().HaveCount(2);
    }

    [Fact]
    public void Nothing_is_ruled_out_while_a_voter_is_not_probed()
    {
        _cluster.UnprobedVoters = 2;
        _cluster.Leader = 2;

        var diagnosis = _cluster.Run(30, new SimulatedMember(2))[^1];

        diagnosis.MostUrgent!.Evidence.Should().Mention("not probed", "m2", "m3").And.NotContain(Phrases.RuledOut);
        diagnosis.FirstStep!.Text.Should().StartWith(Phrases.CauseNotDetermined).And.Mention("disks", "--discover");
    }

    [Theory]
    [InlineData("round trips")]
    [InlineData("reads")]
    [InlineData("load")]
    public void Cause_that_needs_the_other_members_to_be_healthy_is_not_inferred_while_a_voter_is_not_probed(string sign)
    {
        SimulatedMember[] members = sign switch
        {
            "round trips" => [new(0.7, 0.7) { Metrics = WithPeers((2, 0.2), (3, 0.2)) }],
            "reads" => [Healthy, new(0.4, 0.3)],
            _ => [new SimulatedMember(0.4).With("CPU used", 1.5).With("Range requests", 900)],
        };
        _cluster.UnprobedVoters = 3 - members.Length;

        Diagnose(members).Cause.Should().Be("slow");
    }

    [Fact]
    public void Step_for_repeated_elections_includes_the_disks_while_a_voter_is_not_probed()
    {
        _cluster.UnprobedVoters = 2;
        _cluster.HoldsElections = true;

        _cluster.Run(30, Healthy)[^1].FirstStep!.Text.Should().Mention("--discover", "WAL fsync");
    }

    private static MemberMetricsSummary WithCommits(double fsync, double commit) =>
        WithFsyncs(fsync) with { BackendCommit = Disk((commit, 20)), RecentBackendCommit = Disk((commit, 4)) };

    private static MemberMetricsSummary WithPeers(params (ulong Id, double Seconds)[] peers) => Normal with
    {
        PeerRoundTrips = [.. peers.Select(peer => new PeerRoundTrip(peer.Id, Peer((peer.Seconds, 4))) { Usual = Seconds(0.001) })],
    };

    private (string? Cause, string? Member, string? Summary) Diagnose(params SimulatedMember[] members) =>
        _cluster.Run(30, members)[^1] is { FirstStep: { } step, MostUrgent: Finding finding }
            ? (step.Cause.Name, step.Member, finding.Summary)
            : default;
}
