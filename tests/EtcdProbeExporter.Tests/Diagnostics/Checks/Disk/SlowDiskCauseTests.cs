using EtcdProbeExporter.Diagnostics;
using EtcdProbeExporter.FaultInjection.Recorder.Diagnoses;
using EtcdProbeExporter.Health;
using EtcdProbeExporter.Tests.Diagnostics.Scorecard;
using EtcdProbeExporter.Tests.MemberMetrics;
using static EtcdProbeExporter.Tests.Diagnostics.SimulatedCluster;
using static EtcdProbeExporter.Tests.Diagnostics.SimulatedMember;

namespace EtcdProbeExporter.Tests.Diagnostics.Checks.Disk;

/// <summary>Tests what a slow disk explains, and what it does not.</summary>
public sealed class SlowDiskCauseTests
{
    [Theory]
    [InlineData(8, "Reduce other I/O *")]
    [InlineData(120, "*member m0*Start a member*")]
    public void Member_that_exits_after_stalls_must_be_started_if_it_stays_down(int secondsDown, string step)
    {
        var down = new Replay(InputRecording.Load("member-exits-after-stalls"), scrapeInterval: null).Evaluations
            .Select(evaluation => evaluation.Diagnosis)
            .Last(diagnosis => diagnosis.State.Endpoints[0] is { State: EndpointState.Unreachable, Restarts.FollowDiskStalls: true });
        var state = down.State with { Endpoints = [down.State.Endpoints[0] with { StateDuration = Seconds(secondsDown) }] };

        Diagnosis.Diagnose(state, down.Memory).ProblemStep!.Text.Should().Match(step);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Slow_disks_explain_a_lost_leader_only_under_a_majority(bool isMajority)
    {
        var leaderless = new SimulatedMember(5, 5) { State = EndpointState.NoLeader, Stall = null };
        var slow = leaderless with { Metrics = WithFsyncs(10) };
        var cluster = new SimulatedCluster { Leader = 0, IsWritable = false };

        var diagnosis = cluster.Run(60, leaderless, slow, isMajority ? slow : leaderless)[^1];

        diagnosis.ProblemStep!.Text.Should().StartWith(isMajority ? "Reduce other I/O " : Phrases.CauseNotDetermined);
    }

    [Theory]
    [InlineData(6, true, true)]
    [InlineData(6, false, false)]
    [InlineData(1.5, true, false)]
    public void Second_stall_of_several_seconds_names_the_disk_even_if_local_reads_waited(double stall, bool isSecond, bool namesDisk)
    {
        var metrics = Healthy.Metrics with
        {
            WalFsync = TestMemberMetrics.Disk((0.001, 1000), (stall, 1)),
            HasRecurringLongFsyncs = isSecond,
        };
        var cluster = new SimulatedCluster(Healthy);
        cluster.Run(5, new SimulatedMember(stall, stall, stall));

        cluster.Run(35, Healthy with { Metrics = metrics })
            .Select(diagnosis => diagnosis.FirstStep?.Cause.Name == "slow_disk").Distinct().Should().Equal(namesDisk);
    }
}
