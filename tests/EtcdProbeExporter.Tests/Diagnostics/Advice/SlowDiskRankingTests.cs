using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Diagnostics;
using EtcdProbeExporter.Diagnostics.Checks.Load;
using EtcdProbeExporter.Health;
using EtcdProbeExporter.Health.Consistency;
using EtcdProbeExporter.Reports;
using static EtcdProbeExporter.Tests.Diagnostics.SimulatedCluster;
using static EtcdProbeExporter.Tests.Diagnostics.SimulatedMember;

namespace EtcdProbeExporter.Tests.Diagnostics.Advice;

/// <summary>Tests where a slow disk ranks among other problems. m1 is the leader.</summary>
public sealed class SlowDiskRankingTests
{
    private static readonly SimulatedMember SlowDisk = new(2) { Metrics = WithFsyncs(0.8) };

    private readonly SimulatedCluster _cluster = new();

    [Fact]
    public void Critical_disk_of_a_follower_precedes_a_leader_that_lacks_or_lacked_CPU()
    {
        var starved = new SimulatedMember(0.3) { Metrics = Healthy.Metrics with { MeanGcPause = Seconds(0.08) } };
        var failing = new SimulatedMember(5) { Metrics = WithFsyncs(4) };
        _cluster.Run(60, starved, new(0.3), new(0.3));

        var diagnoses = _cluster.Run(60, starved, failing, new(0.3)).Concat(_cluster.Run(35, Healthy, failing, Healthy));

        diagnoses.Should().AllSatisfy(diagnosis =>
        {
            diagnosis.Findings.Should().Contain(finding => finding.Cause == CpuSearch.CpuStarvation);
            diagnosis.FirstStep!.Member.Should().Be("m2");
        });
        _cluster.Incident!.Cause.Cause.Should().Be("slow_disk");
    }

    [Theory]
    [InlineData(0.8, "slow_disk", "WAL fsync is slow")]
    [InlineData(0.2, "rolled_back", "The cluster's revision went back")]
    public void Disk_precedes_a_rollback_only_if_it_is_critical(double fsync, string cause, string headline)
    {
        RollBack();

        var diagnosis = _cluster.Run(30, Healthy, SlowDisk with { Metrics = WithFsyncs(fsync) }, Healthy)[^1];

        diagnosis.FirstStep!.Cause.Name.Should().Be(cause);
        AlertDiagnosis.Format(diagnosis).Should().StartWith(headline);
        StatusWording.GetHeadline(_cluster.Incident!, diagnosis).Should().StartWith(headline).And.Contain("went back");
    }

    [Fact]
    public void Member_that_is_down_comes_first_if_the_quorum_would_need_the_slow_leader_after_a_transfer() =>
        _cluster.Run(30, SlowDisk, new(2), Down)[^1].FirstStep!.Member.Should().Be("m3");

    [Fact]
    public void Member_that_is_down_comes_first_if_the_quorum_therefore_waits_for_a_slow_follower() =>
        _cluster.Run(30, new(2), SlowDisk, Down).Should().OnlyContain(diagnosis => diagnosis.FirstStep!.Member == "m3");

    [Fact]
    public void Lost_quorum_precedes_a_critical_disk_at_once()
    {
        _cluster.Run(60, SlowDisk, new(2), new(2));

        _cluster.Run(5, SlowDisk, Down, Down)[0].FirstStep!.Action.Should().Be(RemediationAction.Start);
    }

    [Fact]
    public void Slow_disk_moves_neither_the_leadership_nor_clients_while_data_may_differ()
    {
        var before = _cluster.Run(60, SlowDisk, Healthy, Healthy)[^1];
        _cluster.Violations = [new RecordedViolation(before.State.TakenAt, new ConsistencyViolation(ViolationKind.LostWrite, "gone"))];

        var after = _cluster.Run(5, SlowDisk, Healthy, Healthy)[^1];

        before.FirstStep!.Text.Should().StartWith("Transfer leadership");
        after.GetSingleStep(finding => finding.IsDegradation).Text.Should().StartWith("Reduce other I/O");
    }

    private void RollBack()
    {
        var now = _cluster.Run(5, Healthy, Healthy, Healthy)[0].State.TakenAt;
        _cluster.Restores = [new RecordedRestore(now, new SnapshotRestore(7, 2, 3101, 11))];
    }
}
