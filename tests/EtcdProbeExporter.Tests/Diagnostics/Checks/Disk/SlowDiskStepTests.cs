using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Diagnostics;
using EtcdProbeExporter.MemberMetrics;
using EtcdProbeExporter.Runbooks;
using EtcdProbeExporter.Tests.MemberMetrics;
using static EtcdProbeExporter.Tests.Diagnostics.SimulatedCluster;
using static EtcdProbeExporter.Tests.Diagnostics.SimulatedMember;
using static EtcdProbeExporter.Tests.MemberMetrics.TestMemberMetrics;

namespace EtcdProbeExporter.Tests.Diagnostics.Checks.Disk;

/// <summary>Tests that the step for a slow disk begins with the quickest relief. m1 is the leader.</summary>
public sealed class SlowDiskStepTests
{
    private readonly SimulatedCluster _cluster = new();

    [Theory]
    [InlineData(0.4, 0.04, 0.04, "Transfer leadership to m2 *Move clients *member m1 *node m1: find the process*")]
    [InlineData(0.4, 0.045, 0.04, "Transfer leadership to m2 *")]
    [InlineData(0.8, 0.1, 0.001, "Transfer leadership to m3 *")]
    [InlineData(0.4, 2, 0.001, "Move clients *members m1 and m2 *node m2: find the process*")]
    [InlineData(0.8, 0.8, 0.001, "Move clients *members m1 and m2 *may share*")]
    [InlineData(0.04, 0.4, 0.04, "Move clients *member m2 *node m2: find the process*")]
    [InlineData(0.4, 0.2, 0.2, "Reduce other I/O *may share*")]
    [InlineData(0.04, 0.02, 0.02, "Reduce other I/O *")]
    public void Step_moves_work_only_to_a_much_faster_disk(double leader, double second, double third, string step)
    {
        var diagnosis = _cluster.Run(60, Fsyncs(leader), Fsyncs(second), Fsyncs(third))[^1];

        diagnosis.FirstStep!.Text.Should().Match(step);
        diagnosis.ProblemStep!.Text.Should().Be(diagnosis.FirstStep.Text);
    }

    [Theory]
    [InlineData(0.8, 0.1, 0.001, "3", "transfer-leadership")]
    [InlineData(0.04, 0.4, 0.04, "\"${MEMBER_ID:?}\"", "mitigation")]
    public void Runbook_has_the_ID_of_the_successor_only_while_the_step_advises_the_transfer(
        double leader, double second, double third, string argument, string anchor)
    {
        var diagnosis = _cluster.Run(60, Fsyncs(leader), Fsyncs(second), Fsyncs(third))[^1];
        var values = new RunbookSubstitutions(RunbookContext.FromDiagnosis(diagnosis, null, null, null));

        RunbookSection.ForStep(diagnosis.FirstStep!).Should().Be(new RunbookSection("EtcdWalFsyncSlow", anchor));
        Format("EtcdWalFsyncSlow").Should().Contain($"etcdctl move-leader {argument} ").And.NotContain("MEMBER_ID=");
        Format("EtcdMemberListMismatch").Should().Contain("member remove \"${MEMBER_ID:?}\"").And.NotContain("MEMBER_ID=");

        string Format(string runbook) => RunbookTextFormatter.Format(Runbook.Find(runbook)!, values, 100);
    }

    [Theory]
    [InlineData(0, 2)]
    [InlineData(0, 6)]
    [InlineData(1, 6)]
    public void One_stall_among_equally_slow_disks_singles_out_no_member(int stalledMember, double stall)
    {
        var members = Enumerable.Range(0, 3).Select(i => Fsyncs(0.04) with
        {
            Metrics = WithFsyncs(0.04) with { WalFsync = TestMemberMetrics.Disk((0.04, 1000), (stall, i == stalledMember ? 1 : 0)) },
        });

        var diagnosis = _cluster.Run(60, [.. members])[^1];

        AlertDiagnosis.Format(diagnosis).Should().Be("WAL fsync is slow on all members.");
        diagnosis.ProblemStep!.Text.Should().StartWith("Reduce other I/O on the slow disks. ");
    }

    [Fact]
    public void Step_names_the_node_that_the_headline_calls_the_slowest()
    {
        var diagnosis = _cluster.Run(60, Fsyncs(0.11), Fsyncs(0.3), Fsyncs(0.11))[^1];

        AlertDiagnosis.Format(diagnosis).Should().Be("WAL fsync is slow on all members, and slowest on m2.");
        diagnosis.ProblemStep!.Text.Should().Contain("node m2: find the process");
    }

    [Theory]
    [InlineData(0.8, 0.002, "Move clients *member m1 *find the process*")]
    [InlineData(0.002, 0.8, "Move clients *member m2 *find the process*")]
    public void Slow_commits_with_a_fast_WAL_move_only_the_clients(double leader, double follower, string step) =>
        GetStep(Commits(leader), Commits(follower), Commits(0.002)).Should().Match(step);

    [Theory]
    [InlineData(2, "Transfer leadership to m3 *Move clients *members m1 and m2 *")]
    [InlineData(3, "Move clients *members m1, m2 and m3 *")]
    public void Five_members_get_a_transfer_only_if_three_are_fast(int slowMembers, string step)
    {
        var members = Enumerable.Range(0, 5).Select(i => i < slowMembers ? Fsyncs(0.8) : Healthy);

        CreateFiveMembers().Run(60, [.. members])[^1].FirstStep!.Text.Should().Match(step);
    }

    [Theory]
    [InlineData(0.001, true)]
    [InlineData(0.3, false)]
    public void Transfer_must_also_make_up_for_the_round_trip_to_a_quorum(double roundTrip, bool transfers)
    {
        var cluster = new SimulatedCluster(Distant(Healthy), Distant(Healthy), Distant(Healthy));

        var step = cluster.Run(60, Distant(Fsyncs(0.6)), Distant(Healthy), Distant(Healthy))[^1].FirstStep!.Text;

        step.Contains(Phrases.TransferLeadership, StringComparison.Ordinal).Should().Be(transfers);
        step.Should().Contain("Reduce other I/O");

        SimulatedMember Distant(SimulatedMember member) => member with
        {
            Metrics = member.Metrics with
            {
                PeerRoundTrips = [.. Enumerable.Range(1, 3).Select(id => new PeerRoundTrip((ulong)id, Peer((roundTrip, 4)), false))],
            },
        };
    }

    [Theory]
    [InlineData(0.001, "Move clients *member m2 to the faster members. *")]
    [InlineData(0.4, "Move clients *member m2 to m1. *")]
    public void Clients_are_not_sent_to_a_distant_member_with_a_fast_disk(double roundTrip, string step)
    {
        var leader = Healthy with
        {
            Metrics = Healthy.Metrics with { PeerRoundTrips = [new PeerRoundTrip(3, Peer((roundTrip, 4)), false)] },
        };

        new SimulatedCluster(leader, Healthy, Healthy).Run(60, leader, Fsyncs(0.1), Healthy)[^1]
            .GetSingleStep(finding => finding.IsDegradation).Text.Should().Match(step);
    }

    [Theory]
    [InlineData(3, 1)]
    [InlineData(5, 2)]
    public void Member_without_which_the_quorum_needs_a_slow_disk_comes_first(int size, int slowMembers)
    {
        var cluster = size == 5 ? CreateFiveMembers() : _cluster;
        var members = Enumerable.Range(0, size - 1).Select(i => i < slowMembers ? Fsyncs(0.8) : Healthy).Append(Down);

        var diagnosis = cluster.Run(90, [.. members])[^1];

        diagnosis.FirstStep!.Text.Should().Mention($"member m{size}", "Start a member");
        diagnosis.ProblemStep!.Text.Should().Be(diagnosis.FirstStep.Text);
    }

    [Fact]
    public void Member_that_is_down_does_not_delay_the_transfer_if_a_fast_quorum_remains() =>
        CreateFiveMembers().Run(90, Fsyncs(0.8), Healthy, Healthy, Healthy, Down)[^1].FirstStep!.Text
            .Should().StartWith("Transfer leadership to m2 ");

    [Fact]
    public void Relief_precedes_the_search_for_a_client_that_writes_more() =>
        GetStep(Fsyncs(0.4).With("bytes from clients", 5e6), Healthy, Healthy)
            .Should().Match("Transfer leadership *Move clients *Find the client *");

    [Fact]
    public void Voter_that_lacks_CPU_does_not_take_over()
    {
        var starved = Healthy with { Metrics = Healthy.Metrics with { MeanGcPause = Seconds(0.08) } };

        GetStep(Fsyncs(0.8), starved, Healthy).Should().StartWith("Transfer leadership to m3 ");
    }

    [Theory]
    [InlineData(0.004, 0.001)]
    [InlineData(0.03, 0.02)]
    public void Leader_that_stalls_with_a_follower_does_not_hand_over(double leader, double follower) =>
        GetStep(Stalls(1.5, leader), Stalls(1.5, follower), Healthy).Should().StartWith("Move clients ");

    [Theory]
    [InlineData(0.4)]
    [InlineData(0.9)]
    public void Leader_that_is_evenly_slow_does_not_hand_over_if_both_followers_stall(double stall) =>
        GetStep(Fsyncs(0.1), Stalls(stall, usual: 0.002), Stalls(stall, usual: 0.002)).Should().NotContain("move-leader");

    [Theory]
    [InlineData(0.06, 0.9, 6, "Reduce other I/O *")]
    [InlineData(0.06, 1.5, 6, "Reduce other I/O *")]
    [InlineData(0.06, 0.9, 1, "Transfer leadership to m2 *Move clients *member m1 to the faster members. *")]
    [InlineData(0.2, 0.7, 6, "Transfer leadership to m2 *Move clients *member m1 to the faster members. *")]
    public void Busy_followers_get_no_work_if_they_keep_stalling_for_much_longer(double leader, double stall, int count, string step) =>
        GetStep(Fsyncs(leader), BusyWithStalls(stall, count), BusyWithStalls(stall, count)).Should().Match(step);

    [Theory]
    [InlineData(1)]
    [InlineData(6)]
    public void Clients_are_sent_to_the_follower_that_does_not_stall(int stalls) =>
        GetStep(Fsyncs(0.06), BusyWithStalls(1.5, stalls), Healthy).Should().Match("*Move clients *member m1 to m3. *");

    [Fact]
    public void One_outlier_of_a_slow_leader_does_not_send_work_to_followers_that_stall()
    {
        var leader = Fsyncs(0.06) with { Metrics = WithFsyncs(0.06) with { WalFsync = TestMemberMetrics.Disk((0.06, 800), (0.15, 1)) } };

        GetStep(leader, BusyWithStalls(0.9, count: 6), BusyWithStalls(0.9, count: 6)).Should().StartWith("Reduce other I/O ");
    }

    [Fact]
    public void Relief_stays_between_the_bursts_of_a_disk()
    {
        var between = Healthy.Metrics with
        {
            WalFsync = TestMemberMetrics.Disk((0.003, 1000), (0.3, 40)),
            RecentWalFsync = TestMemberMetrics.Disk((0.003, 100), (0.3, 4)),
            BackendCommit = TestMemberMetrics.Disk((0.006, 300), (0.6, 15)),
        };
        var step = GetStep(Fsyncs(0.3), Healthy, Healthy);

        GetStep(Fsyncs(0) with { Metrics = between }, Healthy, Healthy).Should().Be(step).And.StartWith(Phrases.TransferLeadership);
    }

    [Fact]
    public void Two_short_stalls_of_a_busy_member_are_not_critical()
    {
        var metrics = Healthy.Metrics with
        {
            WalFsync = TestMemberMetrics.Disk((0.003, 2000), (0.6, 2)),
            RecentWalFsync = TestMemberMetrics.Disk((0.003, 200), (0.6, 1)),
        };

        _cluster.Run(10, Healthy with { Metrics = metrics }, Healthy, Healthy).Should().OnlyContain(diagnosis => diagnosis.IsHealthy);
    }

    [Fact]
    public void Voter_with_slow_commits_does_not_take_over() =>
        GetStep(Commits(0.2, fsync: 0.2), Commits(2), Commits(0.002)).Should().StartWith("Transfer leadership to m3 ");

    [Theory]
    [InlineData(0.06, 0.1, false)]
    [InlineData(0.06, 0.03, true)]
    [InlineData(0.8, 0.1, true)]
    public void Leader_on_a_busy_machine_hands_over_only_if_CPU_cannot_explain_its_fsyncs(double fsync, double response, bool transfers)
    {
        var members = new[] { fsync, 0.005, 0.005 }.Select(Fsyncs)
            .Select(member => member with { Metrics = member.Metrics with { ResponseTime = Seconds(response) } });

        GetStep([.. members]).Contains("move-leader", StringComparison.Ordinal).Should().Be(transfers);
    }

    [Fact]
    public void Leader_on_a_busy_machine_does_not_keep_clients_on_a_much_slower_follower()
    {
        var members = new[] { 0.04, 0.4, 0.04 }.Select(Fsyncs)
            .Select(member => member with { Metrics = member.Metrics with { ResponseTime = Seconds(0.1) } });

        GetStep([.. members]).Should().Match("Move clients *member m2 *");
    }

    [Fact]
    public void Doubt_about_pauses_ends_with_clearly_slow_fsyncs_even_if_the_other_disks_are_unknown()
    {
        var unknown = Healthy with { Metrics = new MemberMetricsSummary() };
        var someSlow = Healthy.Metrics with
        {
            WalFsync = TestMemberMetrics.Disk((0.003, 200), (0.1, 10)),
            RecentWalFsync = TestMemberMetrics.Disk((0.003, 40), (0.1, 4)),
        };
        GetStep(Fsyncs(0) with { Metrics = someSlow }, unknown, unknown).Should().Contain("a process that pauses");

        GetStep(Fsyncs(0.7), unknown, unknown).Should().Contain("Reduce other I/O");
    }

    [Fact]
    public void Busy_leader_with_slow_commits_and_fast_fsyncs_does_not_hand_over() =>
        GetStep(Commits(0.4).With("CPU used", 1), Commits(0.002), Commits(0.002)).Should().NotContain("move-leader");

    [Fact]
    public void One_slow_metrics_response_does_not_withdraw_the_transfer()
    {
        var step = GetStep(Fsyncs(0.04), Healthy, Healthy);
        var delayed = Fsyncs(0.04) with { Metrics = WithFsyncs(0.04) with { LatestResponseTime = Seconds(0.05) } };

        GetStep(delayed, Healthy, Healthy).Should().Be(step).And.StartWith(Phrases.TransferLeadership);
    }

    [Theory]
    [InlineData(0.8, "critical from 500 ms")]
    [InlineData(0.4, "backend commit on m1 800 ms, critical from 250 ms")]
    public void Critical_finding_cites_the_critical_threshold(double fsync, string threshold)
    {
        var finding = _cluster.Run(30, Commits(0.8, fsync), Healthy, Healthy)[^1].MostUrgent!;

        finding.Level.Should().Be(Severity.Critical);
        finding.Summary.Should().Contain(threshold);
    }

    [Fact]
    public void Transfer_leaves_the_rest_of_the_step()
    {
        var before = GetStep(Fsyncs(0.4), Fsyncs(0.04), Fsyncs(0.04));

        _cluster.Leader = 2;

        GetStep(Fsyncs(0.4), Fsyncs(0.04), Fsyncs(0.04))
            .Should().Be(before[before.IndexOf(Phrases.MoveClients, StringComparison.Ordinal)..]);
    }

    [Fact]
    public void Step_is_steady_while_the_figures_of_a_clear_case_vary() =>
        GetStep(Fsyncs(0.4), Fsyncs(0.03), Fsyncs(0.05)).Should().Be(GetStep(Fsyncs(0.3), Fsyncs(0.05), Fsyncs(0.03)));

    [Fact]
    public void GC_pause_that_a_followers_disk_explains_does_not_change_the_step()
    {
        var paused = Fsyncs(0) with { Metrics = WithFsyncs(0.04) with { MeanGcPause = Seconds(0.03) } };

        GetStep(Fsyncs(0.4), Fsyncs(0.04), Fsyncs(0.04)).Should().Be(GetStep(Fsyncs(0.4), paused, Fsyncs(0.04)));
    }

    [Fact]
    public void Stalling_member_keeps_its_step_after_a_local_read_waited_for_a_commit()
    {
        var metrics = KeepsStalling(2, count: 4).Metrics with { BackendCommit = TestMemberMetrics.Disk((0.002, 600), (2, 2)) };
        _cluster.Run(5, Healthy, new(2, 2, 2) { Metrics = metrics }, Healthy);

        _cluster.Run(60, Healthy, Healthy with { Metrics = metrics }, Healthy).Select(diagnosis => diagnosis.FirstStep?.Text)
            .Distinct().Should().ContainSingle().Which.Should().StartWith("Move clients that are pinned to member m2 ");
    }

    [Fact]
    public void Voter_whose_disk_stalls_does_not_take_over() =>
        GetStep(Fsyncs(0.4), BusyWithStalls(2, count: 1), Healthy).Should().StartWith("Transfer leadership to m3 ");

    [Fact]
    public void Similar_members_on_both_sides_of_the_margin_are_both_destinations() =>
        GetStep(Fsyncs(0.09), Fsyncs(0.4), Fsyncs(0.12)).Should().Contain("member m2 to the faster members. ");

    [Fact]
    public void Fast_fsyncs_from_before_the_onset_do_not_delay_the_move()
    {
        GetStep(TurnsSlow(0.1), TurnsSlow(0.6), TurnsSlow(0.1)).Should().StartWith("Move clients that are pinned to member m2 ");

        static SimulatedMember TurnsSlow(double seconds) => new(0.5)
        {
            Metrics = WithFsyncs(seconds) with { WalFsync = TestMemberMetrics.Disk((0.001, 100), (seconds, (int)(9 / seconds))) },
        };
    }

    [Fact]
    public void Near_successor_is_preferred_to_a_distant_one()
    {
        var metrics = WithFsyncs(0.8) with { PeerRoundTrips = [new PeerRoundTrip(2, Peer((0.07, 4)), false)] };

        GetStep(Fsyncs(0) with { Metrics = metrics }, Healthy, Healthy).Should().StartWith("Transfer leadership to m3 ");
    }

    [Fact]
    public void One_slow_fsync_of_a_healthy_member_does_not_move_its_clients() =>
        GetStep(Healthy, KeepsStalling(2, count: 4), BusyWithStalls(0.15, count: 1))
            .Should().StartWith("Move clients that are pinned to member m2 to the faster members. ");

    [Theory]
    [InlineData(4.2, 4)]
    [InlineData(7, 3)]
    public void Disks_that_stall_together_get_no_move(double longest, double others) =>
        GetStep(KeepsStalling(others, 1), KeepsStalling(longest, 1), KeepsStalling(others, 1)).Should().StartWith("Reduce other I/O ");

    [Fact]
    public void Shared_stall_that_is_left_in_only_one_window_gets_no_move()
    {
        // The signal's series counts the short fsyncs: 99 of the 100 in each reading.
        var stalled = KeepsStalling(5, count: 1).With("mean WAL fsync", 0.05).With(Signals.LongFsyncs.Name, 99 / 5.0);
        _cluster.Run(10, stalled, stalled, stalled);

        GetStep(Healthy, KeepsStalling(5, count: 1), Healthy).Should().StartWith("Reduce other I/O ");
    }

    [Fact]
    public void Clients_are_not_sent_to_a_member_that_died_between_two_bursts()
    {
        var between = Healthy with { Metrics = Healthy.Metrics with { WalFsync = TestMemberMetrics.Disk((0.4, 20)) } };
        GetStep(Fsyncs(0.4), BusyWithStalls(3, count: 1), Healthy).Should().Contain("member m1 to m3. ");

        var diagnosis = _cluster.Run(5, between, BusyWithStalls(3, count: 1), Down)[0];

        diagnosis.GetSingleStep(finding => finding.IsDegradation).Text.Should().StartWith("Reduce other I/O ");
    }

    [Fact]
    public void Nothing_moves_while_no_write_succeeds()
    {
        _cluster.IsWritable = false;

        GetStep(Fsyncs(4), Fsyncs(4), Healthy).Should().StartWith("Reduce other I/O ");
    }

    private static SimulatedMember KeepsStalling(double seconds, int count) =>
        Healthy with { Metrics = BusyWithStalls(seconds, count).Metrics with { HasRecurringLongFsyncs = true } };

    private static SimulatedCluster CreateFiveMembers() => new([.. Enumerable.Repeat(Healthy, 5)]);

    private static SimulatedMember Fsyncs(double seconds) => new(0.5) { Metrics = WithFsyncs(seconds) };

    private static SimulatedMember Stalls(double seconds, double usual) => new(0.5)
    {
        Metrics = Healthy.Metrics with
        {
            WalFsync = TestMemberMetrics.Disk((usual, 100), (seconds, 8)),
            RecentWalFsync = TestMemberMetrics.Disk((usual, 20), (seconds, 2)),
        },
    };

    /// <summary>The stalls are so few among the fsyncs that they barely raise the mean.</summary>
    private static SimulatedMember BusyWithStalls(double seconds, int count) =>
        Healthy with { Metrics = Healthy.Metrics with { WalFsync = TestMemberMetrics.Disk((0.001, 3000), (seconds, count)) } };

    private static SimulatedMember Commits(double seconds, double fsync = 0.001) => new(0.5)
    {
        Metrics = WithFsyncs(fsync) with
        {
            BackendCommit = TestMemberMetrics.Disk((seconds, 20)),
            RecentBackendCommit = TestMemberMetrics.Disk((seconds, 4)),
            Deletes = 0,
        },
    };

    private string GetStep(params SimulatedMember[] members) => _cluster.Run(60, members)[^1].FirstStep!.Text;
}
