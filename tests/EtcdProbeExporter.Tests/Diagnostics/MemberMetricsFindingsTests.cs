using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Diagnostics;
using EtcdProbeExporter.Diagnostics.Causes;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Health;
using EtcdProbeExporter.Monitoring;
using EtcdProbeExporter.Probing;
using EtcdProbeExporter.Tests.Reports;
using static EtcdProbeExporter.Tests.Etcd.TestMemberMetrics;

namespace EtcdProbeExporter.Tests.Diagnostics;

/// <summary>Tests the findings about three members whose probes succeed. m1 is the leader.</summary>
public sealed class MemberMetricsFindingsTests
{
    private static readonly MemberMetricsSummary Normal = WithFsyncs((0.002, 60));

    [Fact]
    public void Normal_figures_give_no_finding() => Diagnose(Normal, Normal, Normal).Findings.Should().BeEmpty();

    [Fact]
    public void Slow_disks_give_one_finding_that_starts_with_the_worst_member()
    {
        var diagnosis = Diagnose(WithFsyncs((1, 20)), WithFsyncs((1, 20)), WithFsyncs((8, 3)));

        diagnosis.Findings.Select(f => (f.Level, f.Text)).Should().Equal((
            Severity.Critical,
            "WAL fsync is slow on all members: m3 8.00 s, m1 1.00 s, m2 1.00 s (p99 over 1 min; alert threshold 25 ms)"));
        diagnosis.FirstStep!.Member.Should().Be("m3");
        diagnosis.State.Endpoints.Should().OnlyContain(endpoint => diagnosis.IsDegraded(endpoint));
    }

    [Fact]
    public void Step_names_the_leader_if_the_disks_are_about_equally_slow() =>
        Diagnose(WithFsyncs((0.09, 20)), WithFsyncs((0.095, 20)), WithFsyncs((0.1, 20))).FirstStep!.Member.Should().Be("m1");

    [Theory]
    [InlineData(0.002, 0.04, true)]
    [InlineData(0.017, 0.035, true)] // 17 ms shares a bucket with the threshold.
    [InlineData(0.017, 0.7, false)]
    public void Single_outlier_needs_no_action(double usual, double outlier, bool isAllClear)
    {
        var diagnosis = Diagnose(WithFsyncs((usual, 20), (outlier, 1)), Normal, Normal);

        (diagnosis.IsHealthy, diagnosis.IsAllClear).Should().Be((true, isAllClear));
    }

    [Fact]
    public void Single_outlier_does_not_make_a_slow_disk_critical() =>
        Diagnose(WithFsyncs((0.04, 20), (0.7, 1)), Normal, Normal).Findings.Single().Level.Should().Be(Severity.Warning);

    [Theory]
    [InlineData(0.002, "slow")]
    [InlineData(0.02, "slow_disk")]
    public void Slow_commits_point_to_the_disk_only_if_fsyncs_are_slow_too(double fsync, string cause)
    {
        var member = WithFsyncs((fsync, 20)) with { BackendCommit = Disk((0.1, 9)), RecentBackendCommit = Disk((0.1, 9)) };

        var finding = Diagnose(member, Normal, Normal).Findings.Single();

        (finding.Cause!.Name, finding.Runbook).Should().Be((cause, "EtcdBackendCommitSlow"));
    }

    [Fact]
    public void Long_GC_pauses_do_not_excuse_a_far_slower_disk() =>
        Diagnose(WithFsyncs((8, 3)) with { MeanGcPause = Seconds(0.05) }, Normal, Normal).FirstStep!.Cause.Name.Should().Be("slow_disk");

    [Theory]
    [InlineData(0, null)]
    [InlineData(3, "cpu_starvation")]
    public void Member_that_waits_for_CPU_is_reported_once_puts_are_slow(int slowPuts, string? cause)
    {
        var put = new ProbeResult { Duration = Seconds(0.4) };
        var history = Enumerable.Repeat(put, slowPuts).Aggregate(default(SlowPutHistory), (puts, next) => puts.Add(next));
        var endpoints = CreateState(Normal, Normal with { ResponseTime = Seconds(0.577) }, Normal).Probes.Endpoints
            .Select(e => e with { Operations = [e.Operations[0] with { SlowPuts = history }, .. e.Operations.Skip(1)] });

        var step = Diagnosis.Diagnose(TestClusters.CreateState([.. endpoints])).FirstStep;

        (step?.Cause.Name, step?.Member).Should().Be((cause, cause is null ? null : "m2"));
    }

    [Fact]
    public void Disk_that_has_recovered_needs_no_action_but_is_not_all_clear()
    {
        var diagnosis = Diagnose(WithFsyncs((0.002, 50), (1, 10)) with { RecentWalFsync = Disk((0.002, 9)) }, Normal, Normal);

        (diagnosis.IsHealthy, diagnosis.IsAllClear, diagnosis.FirstStep).Should().Be((true, false, null));
    }

    [Theory]
    [InlineData(0.079, 0.01)]
    [InlineData(0.001, 0.577)]
    public void Disk_is_not_blamed_on_a_member_that_waits_for_CPU(double gcPause, double response)
    {
        var starved = WithFsyncs((0.1, 20)) with { MeanGcPause = Seconds(gcPause), ResponseTime = Seconds(response) };

        var diagnosis = Diagnose(starved, Normal, Normal);

        diagnosis.FirstStep!.Cause.Name.Should().Be("cpu_starvation");
        EndpointCauses.HasSlowDisk(diagnosis.State.Endpoints[0], diagnosis.State).Should().BeFalse();
    }

    [Fact]
    public void Slow_disk_is_not_the_cause_while_another_is_much_slower()
    {
        var state = Diagnose(WithFsyncs((1, 20)), WithFsyncs((1, 20)), WithFsyncs((8, 3))).State;

        state.Endpoints.Select(endpoint => EndpointCauses.HasSlowDisk(endpoint, state)).Should().Equal(false, false, true);
    }

    [Theory]
    [InlineData(false, nameof(Severity.Info), null)]
    [InlineData(true, nameof(Severity.Warning), "m3:2379")]
    public void High_peer_RTT_names_the_common_member_once_its_writes_are_slow(bool isSlow, string level, string? endpoint)
    {
        var state = CreateState(WithPeers((2, 0.001), (3, 0.21)), WithPeers((1, 0.001), (3, 0.2)), WithPeers((1, 0.2), (2, 0.2)));
        var last = state.Endpoints[2] with { State = isSlow ? EndpointState.Slow : EndpointState.Healthy };

        var finding = MemberMetricsFindings.Evaluate(state with { Endpoints = [.. state.Endpoints.Take(2), last] }).Single();

        (finding.Level.ToString(), finding.Endpoint, finding.AlertsIfLasting).Should().Be((level, endpoint, !isSlow));
        finding.Text.Should().StartWith("the peer round-trip time is high: m1 to m3 210 ms, m2 to m3 200 ms (");
    }

    [Fact]
    public void RTT_to_a_removed_member_is_ignored() => Diagnose(WithPeers((9, 1)), Normal, Normal).IsAllClear.Should().BeTrue();

    [Theory]
    [InlineData(852, 1024, false)]
    [InlineData(600, 1024, true)]
    [InlineData(110, 256, false)] // etcd stops accepting clients at 106 connections.
    public void Open_files_warn_before_clients_are_locked_out(long open, long max, bool isHealthy) =>
        Diagnose(Normal, Normal with { OpenFiles = open, MaxOpenFiles = max }, Normal).IsHealthy.Should().Be(isHealthy);

    [Fact]
    public void Quota_comes_from_the_metrics_if_Status_lacks_it()
    {
        var state = CreateState(Normal with { QuotaBytes = 1000 }, Normal, Normal);
        var first = state.Probes.Endpoints[0];
        first = first with { Sample = first.Sample! with { Status = first.Status! with { DbSize = 900, DbSizeQuota = null } } };

        Diagnosis.Diagnose(TestClusters.CreateState([first, .. state.Probes.Endpoints.Skip(1)])).FirstStep!.Cause.Name
            .Should().Be("quota_low");
    }

    [Fact]
    public void Other_alerts_on_etcd_metrics_give_notes_that_are_not_all_clear()
    {
        var diagnosis =
            Diagnose(Normal with { LateHeartbeats = 4 }, Normal with { SnapshotSendFailures = 1 }, Normal with { SlowWatchers = 1 });

        diagnosis.Findings.Select(f => f.Runbook).Should().Equal("EtcdHeartbeatsLate", "EtcdSnapshotSendFailing", "EtcdWatchersSlow");
        diagnosis.Findings.Should().OnlyContain(f => f.Level == Severity.Info && f.AlertsIfLasting);
    }

    [Theory]
    [InlineData(3, 10, true)]
    [InlineData(4, 10, false)]
    [InlineData(4, 300, true)]
    public void Frequent_elections_are_not_all_clear_until_they_stop(int elections, int secondsAgo, bool isAllClear)
    {
        var state = TestClusters.Healthy();
        state = state with { Probes = state.Probes with { TakenAt = At(1000) } };

        Diagnosis.Diagnose(state with { RecentElections = [.. Enumerable.Repeat(At(1000 - secondsAgo), elections)] })
            .IsAllClear.Should().Be(isAllClear);
    }

    /// <summary>The core cannot read the rule settings, so it has its own copies.</summary>
    [Fact]
    public void Core_reacts_no_later_than_the_alerts()
    {
        SamplingPolicy.SlowDiskLatency.Should().BeLessThanOrEqualTo(MemberThresholds.WalFsync.Warning)
            .And.BeLessThanOrEqualTo(MemberThresholds.BackendCommit.Warning);
        SamplingPolicy.SlowPeerLatency.Should().BeLessThanOrEqualTo(MemberThresholds.PeerRoundTrip.Warning);
        SlowPutHistory.DelayedLatency.Should().Be(Seconds(RuleValues.Default.GetNumber("EtcdProbeSlowWrites.slow")));
    }

    private static MemberMetricsSummary WithFsyncs(params (double Seconds, int Count)[] fsyncs) => new()
    {
        Window = Seconds(60),
        WalFsync = Disk(fsyncs),
        RecentWalFsync = Disk(fsyncs),
        HasSlowDiskOperations = fsyncs.Any(fsync => fsync.Seconds > 0.064),
        ResponseTime = Seconds(0.01),
    };

    private static MemberMetricsSummary WithPeers(params (ulong Id, double Seconds)[] peers) =>
        Normal with { PeerRoundTrips = [.. peers.Select(peer => new PeerRoundTrip(peer.Id, Peer((peer.Seconds, 4))))] };

    private static ClusterState CreateState(params MemberMetricsSummary[] members) =>
        TestClusters.CreateState([.. TestClusters.Healthy().Probes.Endpoints.Zip(members, (e, metrics) => e with { Metrics = metrics })]);

    private static Diagnosis Diagnose(params MemberMetricsSummary[] members) => Diagnosis.Diagnose(CreateState(members));
}
