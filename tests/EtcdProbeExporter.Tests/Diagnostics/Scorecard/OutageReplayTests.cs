using EtcdProbeExporter.FaultInjection.GroundTruth;
using EtcdProbeExporter.FaultInjection.Recorder.Diagnoses;
using EtcdProbeExporter.Health;
using EtcdProbeExporter.Health.SplitBrain;
using EtcdProbeExporter.Health.Stalls;
using EtcdProbeExporter.MemberMetrics;

namespace EtcdProbeExporter.Tests.Diagnostics.Scorecard;

/// <summary>Checks what must not happen during a recorded fault. With real etcd, that would depend on the speed of the machine.</summary>
public sealed class OutageReplayTests
{
    [Theory]
    [InlineData("freeze", EndpointState.Unresponsive)]
    [InlineData("kill", EndpointState.Unreachable)]
    [InlineData("wal-hangs", EndpointState.WriteStalled)]
    [InlineData("backend-hangs", EndpointState.WriteStalled)]
    [InlineData("long-defragmentation", EndpointState.Defragmenting)]
    internal void Fault_of_a_follower_changes_its_state_once_and_affects_nothing_else(string scenario, EndpointState expected)
    {
        var reports = InputReplay.Run(InputRecording.Load(scenario));
        var states = reports.ConvertAll(report => report.State);

        states.Select(state => state.Endpoints[2].State).SkipWhile(state => state == EndpointState.Healthy).Distinct().Should()
            .Equal(expected);
        states.SelectMany(state => state.Endpoints.Take(2)).Should().OnlyContain(endpoint => endpoint.State == EndpointState.Healthy);
        states.Select(state => (state.View.Leader?.MemberId, state.Term, state.SplitBrain.State)).Distinct().Should().ContainSingle()
            .Which.State.Should().Be(SplitBrainState.None);
        reports[^1].Incidents.Should().ContainSingle().Which.Cost.NotWritableSeconds.Should().Be(0);
    }

    /// <summary>The stopped raft index points to the WAL for a few seconds, until the member's metrics arrive.</summary>
    [Theory]
    [InlineData("large-peer-packets-dropped", WriteStallKind.Other)]
    [InlineData("wal-hangs", WriteStallKind.Disk)]
    [InlineData("disk-hangs", WriteStallKind.Disk)]
    internal void Stall_of_a_follower_has_its_final_kind_within_five_seconds(string scenario, WriteStallKind expected)
    {
        var stalls =
            from report in InputReplay.Run(InputRecording.Load(scenario))
            let follower = report.State.Endpoints[2]
            where follower.State == EndpointState.WriteStalled && follower.StateDuration >= TimeSpan.FromSeconds(5)
            select follower.WriteStalls.FindCurrent(follower, report.State.Probes.TakenAt);

        stalls.Select(stall => stall?.Kind).Distinct().Should().Equal(expected);
    }

    [Fact]
    public void Stall_location_stays_backend_when_member_metrics_are_unavailable()
    {
        var recording = InputRecording.Load("backend-hangs");
        var refused = recording.Metrics.ToDictionary(member => member.Key, member => member.Value with
        {
            Fetches = [.. member.Value.Fetches.Select(f => f with { Error = new MemberMetricsError(f.RequestedAt, "connection refused") })],
        });

        var reports = InputReplay.Run(recording with { Metrics = refused });

        reports.Select(report => report.State.Endpoints[2].Stall).SkipWhile(stall => stall is null).Distinct().Should()
            .Equal(StallLocation.Backend);
        reports[^1].Diagnosis.Findings.Select(f => f.Text).Should().ContainMatch("*backend blocked; member metrics unavailable (*");
    }

    /// <summary>The quorum is gone although the cluster still counts as writable, and one member's status still names a leader.</summary>
    [Theory]
    [InlineData("partition-on-slow-disks")]
    [InlineData("two-members-killed")]
    public void Outage_is_in_the_headline_as_soon_as_a_member_has_no_leader_and_no_quorum_names_one(string scenario)
    {
        var leaderless = InputReplay.Run(InputRecording.Load(scenario)).FindAll(report =>
            report.State.View.HasLeader != true && report.State.Endpoints.Any(endpoint => endpoint.State == EndpointState.NoLeader));

        leaderless.Should().NotBeEmpty().And.OnlyContain(report => HeadlineChecker.ClaimsOutage(report.Incident!.Sentence));
    }

    [Fact]
    public void Hung_leader_is_replaced_once_and_is_at_worst_a_stale_leader()
    {
        var reports = InputReplay.Run(InputRecording.Load("leader-disk-hangs"));
        var states = reports.ConvertAll(report => report.State);

        states.Select(state => state.View.Leader?.MemberId).OfType<ulong>().Distinct().Should().HaveCount(2);
        states.Select(state => state.SplitBrain.State).Should().BeSubsetOf([SplitBrainState.None, SplitBrainState.StaleLeader]);
        reports[^1].Incidents.Should().ContainSingle().Which.Cost.NotWritableSeconds.Should().BeLessThan(15);
    }

    [Fact]
    public void Slow_disk_of_a_follower_does_not_flap_or_affect_other_members()
    {
        var states = InputReplay.Run(InputRecording.Load("slow-disk")).ConvertAll(report => report.State);

        states.Select(state => state.Endpoints[2].State).SkipWhile(state => state == EndpointState.Healthy).Distinct().Should()
            .Equal(EndpointState.Slow);
        states.SelectMany(state => state.Endpoints.Take(2)).Should().OnlyContain(endpoint => endpoint.State == EndpointState.Healthy);
        states.Should().OnlyContain(state => state.View.FailureTolerance == 1);
    }
}
