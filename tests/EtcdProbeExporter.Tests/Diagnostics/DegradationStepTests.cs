using EtcdProbeExporter.Configuration;
using EtcdProbeExporter.Diagnostics;
using EtcdProbeExporter.Health;
using EtcdProbeExporter.Health.Stalls;
using EtcdProbeExporter.MemberMetrics;
using EtcdProbeExporter.Probing;
using EtcdProbeExporter.Probing.Results;
using static EtcdProbeExporter.Tests.Diagnostics.SimulatedCluster;
using static EtcdProbeExporter.Tests.Diagnostics.SimulatedMember;
using static EtcdProbeExporter.Tests.MemberMetrics.TestMemberMetrics;

namespace EtcdProbeExporter.Tests.Diagnostics;

/// <summary>Tests that the step and the headline of a degradation agree with what the exporter knows. m1 is the leader.</summary>
public sealed class DegradationStepTests
{
    private static readonly SimulatedMember SlowDisk = new(2) { Metrics = WithFsyncs(1) };

    private readonly SimulatedCluster _cluster = new();

    [Fact]
    public void Leader_with_a_slow_disk_hands_over_to_a_member_with_a_fast_one() =>
        GetStep(SlowDisk, Healthy, Healthy).Should().Mention(Phrases.TransferLeadership, "m2", "m1");

    [Fact]
    public void Two_slow_disks_of_three_get_no_transfer_because_a_quorum_includes_one() =>
        GetStep(SlowDisk, SlowDisk, Healthy).Should().Mention(Phrases.MoveClients, "m1 and m2").And.NotContain("leader");

    [Fact]
    public void Follower_with_a_slow_disk_needs_no_leadership_transfer() =>
        GetStep(Healthy, SlowDisk, Healthy).Should().Mention("I/O", "node m2").And.NotContain("leader");

    [Fact]
    public void Leadership_is_not_transferred_if_every_disk_is_slow() =>
        GetStep(SlowDisk, SlowDisk, SlowDisk).Should().Mention("I/O", "share", "host").And.NotContainAny("leader", "clients");

    [Fact]
    public void Step_is_only_the_repair_if_the_other_disks_are_unknown()
    {
        var unknown = Healthy with { Metrics = new MemberMetricsSummary() };

        GetStep(SlowDisk, unknown, unknown).Should().StartWith("Reduce other I/O on the disk of member m1 ");
    }

    [Fact]
    public void Member_that_is_failing_is_no_reason_to_transfer_leadership() =>
        _cluster.Run(30, SlowDisk, SlowDisk, new(5, 5) { Stall = StallLocation.Disk })[^1].GetStepTexts()
            .Should().NotContain(step => step.Contains(Phrases.TransferLeadership));

    /// <summary>A no-op write leaves the backend nothing to commit.</summary>
    [Theory]
    [InlineData(WriteMode.Put, 0, false)]
    [InlineData(WriteMode.Commit, 0, true)]
    [InlineData(WriteMode.Commit, 20, false)]
    internal void Window_without_commits_is_a_problem_of_its_own_only_if_commits_are_due(WriteMode mode, int otherCommits, bool isExplained)
    {
        var other = Healthy with { Metrics = Healthy.Metrics with { BackendCommit = Disk((0.001, otherCommits)) } };
        var slow = SlowDisk with { Metrics = SlowDisk.Metrics with { BackendCommit = Disk((0.001, 0)) } };
        _cluster.WriteMode = mode;
        _cluster.Run(30, other, slow, other);

        var stalled = slow with { Put = 5, State = EndpointState.ApplyStalled, Stall = StallLocation.Apply };
        var stall = _cluster.Run(30, other, stalled, other)[^1].Findings.Single(f => f.Cause?.State == EndpointState.ApplyStalled);

        (stall.CausedBy is not null).Should().Be(isExplained);
    }

    [Fact]
    public void Step_stays_the_same_in_the_pauses_of_a_slow_disk()
    {
        _cluster.Run(60, Healthy, SlowDisk, Healthy);

        _cluster.Run(40, Healthy, Healthy, Healthy)[^1].FirstStep!.Text.Should().Mention("I/O", "node m2").And.NotContain("leader");
    }

    [Fact]
    public void Step_omits_fast_disks_but_keeps_the_CPU_whose_limit_the_metrics_do_not_show()
    {
        var diagnosis = _cluster.Run(30, new(2, 2), new(2, 2), new(2, 2))[^1];

        diagnosis.MostUrgent!.Evidence.Should().Mention(Phrases.RuledOut, "disks", "CPU");
        diagnosis.FirstStep!.Text.Should().Mention(Phrases.CauseNotDetermined, "log output", "m1", "CPU", "peer network")
            .And.NotContain("disk");
    }

    [Fact]
    public void Undetermined_step_is_only_the_check_for_the_signal_that_rose_most()
    {
        var member = new SimulatedMember(2, 2).With("slow watchers", 30).With("pending proposals", 5000).With("Watch requests", 5);

        GetStep(member, new(2, 2), new(2, 2)).Should()
            .StartWith("Cause not determined. The largest change is in slow watchers. Find the client that reads its watches too slowly")
            .And.NotContainAny("log output", "Watch requests");
    }

    [Theory]
    [InlineData(0.025, true)]
    [InlineData(0.1, false)]
    public void Undetermined_step_starts_from_fsyncs_only_above_the_configured_threshold(double threshold, bool isLead)
    {
        const string Fsync = "mean WAL fsync";
        var cluster = new SimulatedCluster(Healthy.With(Fsync, 0.002), Healthy, Healthy)
        {
            Thresholds = new(new Dictionary<string, double> { ["EtcdWalFsyncSlow.ticket"] = threshold }),
        };

        var diagnosis = cluster.Run(30, new SimulatedMember(2, 2).With(Fsync, 0.05), new(2, 2), new(2, 2))[^1];

        diagnosis.FirstStep!.Text.Contains(Fsync, StringComparison.Ordinal).Should().Be(isLead);
    }

    [Fact]
    public void Undetermined_step_keeps_its_signal_while_another_is_only_somewhat_larger()
    {
        var member = new SimulatedMember(2, 2).With("slow watchers", 2);
        _cluster.Run(30, member, new(2, 2), new(2, 2));

        GetStep(member.With("open files", 300), new(2, 2), new(2, 2)).Should().Contain("largest change is in slow watchers");
        GetStep(member.With("open files", 900), new(2, 2), new(2, 2)).Should().Contain("largest change is in open files");
    }

    [Theory]
    [InlineData(0, false)]
    [InlineData(20, true)]
    public void Undetermined_step_starts_from_dropped_messages_only_if_they_are_still_dropped(double rateNow, bool isLead)
    {
        const string Dropped = "messages dropped for peers";
        _cluster.Run(15, Healthy.With(Dropped, 20), Healthy, Healthy with { State = EndpointState.Unreachable });
        _cluster.Run(25, Healthy, Healthy, Healthy);

        var diagnosis = _cluster.Run(30, new SimulatedMember(2, 2).With(Dropped, rateNow), new(2, 2), new(2, 2))[^1];

        diagnosis.Changes!.Changes.Should().Contain(change => change.Signal == Dropped);
        diagnosis.FirstStep!.Text.Contains(Dropped, StringComparison.Ordinal).Should().Be(isLead);
    }

    [Fact]
    public void Undetermined_step_addresses_client_load_that_grew_before_the_first_sample()
    {
        var cluster = new SimulatedCluster([.. Enumerable.Repeat(new SimulatedMember(2, 2).With("Watch requests", 50), 3)]);

        cluster.Run(10, [.. Enumerable.Repeat(new SimulatedMember(2, 2).With("Watch requests", 50), 3)])[^1].FirstStep!.Text.Should()
            .Contain("Find the client that sends the additional Watch requests");
    }

    /// <summary>The members have been idle since they started, and the check sends each of them four gets per second.</summary>
    [Theory]
    [InlineData(4, false)]
    [InlineData(12, true)]
    public void Check_blames_a_client_only_for_requests_beyond_its_own(double rangesPerSecond, bool blamesClient)
    {
        var member = new SimulatedMember(2, 2).With("Range requests", rangesPerSecond);
        var state = new SimulatedCluster(member, member, member).Run(10, member, member, member)[^1].State;
        var endpoints = state.Endpoints
            .Select(e => e with { Probes = e.Probes with { Operations = [.. e.Probes.Operations.Select(Repeat)] } });

        var step = Diagnosis.Diagnose(state with { Endpoints = [.. endpoints], IsSingleCheck = true }).FirstStep!;

        step.Text.Contains("Find the client", StringComparison.Ordinal).Should().Be(blamesClient, step.Text);

        static OperationSnapshot Repeat(OperationSnapshot probe) => probe.Operation == ProbeOperation.Get
            ? probe with { RecentResults = [.. probe.RecentResults.TakeLast(2).SelectMany(result => Enumerable.Repeat(result, 20))] }
            : probe;
    }

    [Fact]
    public void Undetermined_step_does_not_start_from_memory_that_fell()
    {
        var loaded = Healthy.With("memory", 900e6);
        var member = new SimulatedMember(2, 2).With("memory", 200e6);

        new SimulatedCluster(loaded, loaded, loaded).Run(30, member, member, member)[^1].FirstStep!.Text.Should()
            .StartWith("Cause not determined. Read the log output");
    }

    [Theory]
    [InlineData(3_006_005, 0.4, false)]
    [InlineData(3_006_006, 0.4, true)]
    [InlineData(3_005_021, 0.4, true)]
    [InlineData(3_005_021, 0, false)]
    public void Request_counters_rule_out_a_surge_only_if_they_are_complete(double version, double ranges, bool isRuledOut)
    {
        var healthy = Healthy.With("version", version).With("Range requests", ranges);
        var slow = new SimulatedMember(2, 2).With("version", version).With("Range requests", ranges);

        var evidence = new SimulatedCluster(healthy, healthy, healthy).Run(30, slow, slow, slow)[^1].MostUrgent!.Evidence;

        evidence.Should().Contain(Phrases.RuledOut);
        evidence.Contains("surge in client requests", StringComparison.Ordinal).Should().Be(isRuledOut);
    }

    [Fact]
    public void Disk_with_a_long_fsync_earlier_in_the_window_is_not_ruled_out()
    {
        var member = new SimulatedMember(2, 2) { Metrics = Healthy.Metrics with { WalFsync = Disk((0.001, 5000), (2, 1)) } };

        _cluster.Run(30, member, new(2, 2), new(2, 2))[^1].MostUrgent!.Evidence.Should().Contain(Phrases.RuledOut).And.NotContain("disks");
    }

    [Fact]
    public void Disk_whose_fsyncs_have_stopped_completing_is_not_ruled_out()
    {
        var waiting = new SimulatedMember(2, 2) { Metrics = Healthy.Metrics with { TimeSinceFsync = TimeSpan.FromSeconds(5) } };

        GetStep(waiting, new(2, 2), new(2, 2)).Should().Mention("disk", "node m1");
    }

    [Fact]
    public void Nothing_is_ruled_out_until_the_figures_cover_the_slow_requests() =>
        _cluster.Run(10, new(2, 2), new(2, 2), new(2, 2))[^1].MostUrgent!.Evidence.Should().NotContain(Phrases.RuledOut);

    [Fact]
    public void Step_says_how_to_enable_metrics_that_cannot_be_read()
    {
        var unreadable = new SimulatedMember(2) { Metrics = new(), MetricsError = new MemberMetricsError(At(0), "connection refused") };

        GetStep(Healthy, unreadable, Healthy).Should().Mention("metrics_url");
    }

    [Fact]
    public void Writes_that_succeed_again_on_a_slow_disk_leave_the_headline()
    {
        _cluster.Run(30, Healthy, SlowDisk with { Put = 5, State = EndpointState.WriteStalled }, Healthy);
        _cluster.Incident!.Sentence.Should().Mention("through m2", Phrases.HaveFailed);

        _cluster.Run(15, Healthy, SlowDisk, Healthy);

        _cluster.Incident.Sentence.Should().NotContain("failed");
    }

    [Fact]
    public void Headline_omits_a_past_failure_of_another_member()
    {
        _cluster.Run(30, SlowDisk, new(2), new(2));
        _cluster.Run(5, SlowDisk, new(5), new(2));

        _cluster.Run(15, SlowDisk, new(2), new(2));

        _cluster.Incident!.Cost.Endpoints.Should().ContainSingle().Which.Member.Should().Be("m2");
        _cluster.Incident.Sentence.Should().Contain("m1").And.NotContain("m2");
    }

    [Theory]
    [InlineData("default", "Member default is")]
    [InlineData("prod", "Member prod is")]
    [InlineData("m2", "m2 is")]
    public void Headline_says_that_it_is_about_a_member_if_the_name_does_not(string name, string start)
    {
        _cluster.Run(10, Healthy, Down, Healthy);

        var incident = _cluster.Incident! with { Faults = [.. _cluster.Incident.Faults.Select(fault => fault with { Member = name })] };

        incident.Sentence.Should().StartWith(start);
    }

    [Fact]
    public void Fast_put_after_slow_ones_is_not_presented_as_one_of_them()
    {
        _cluster.Run(15, Healthy, new(0.3), Healthy);

        _cluster.Run(5, Healthy, Healthy, Healthy)[0].Findings
            .Should().Contain(finding => finding.Summary.Mentions("3", "10", "slow", "latest", "2.0 ms"));
    }

    private string GetStep(params SimulatedMember[] members) => _cluster.Run(30, members)[^1].FirstStep!.Text;
}
