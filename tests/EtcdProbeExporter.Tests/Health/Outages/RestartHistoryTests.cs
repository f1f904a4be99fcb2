using EtcdProbeExporter.Diagnostics;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Health;
using EtcdProbeExporter.Health.Outages;
using EtcdProbeExporter.MemberMetrics;
using EtcdProbeExporter.Probing;
using EtcdProbeExporter.Probing.Servers;
using EtcdProbeExporter.Tests.Diagnostics;
using EtcdProbeExporter.Tests.Reports;

namespace EtcdProbeExporter.Tests.Health.Outages;

public sealed class RestartHistoryTests
{
    /// <summary>Each character is ten seconds: d (down), u (unresponsive), ? (unknown), or a digit (healthy, with that process).</summary>
    [Theory]
    [InlineData("1111", 0)]
    [InlineData("1ddd22", 1)]
    [InlineData("1d12", 1)]
    [InlineData("1d?d", 1)]
    [InlineData("1uu1uu1", 0)]
    [InlineData("1234567", 6)]
    [InlineData("1d23d4", 3)]
    [InlineData("1dudud", 3)]
    public void Each_exit_is_counted_once(string states, int exits) => Simulate(states).Exits.Should().Be(exits);

    [Fact]
    public void Count_survives_the_longest_kubelet_backoff_and_is_reset_after_a_quiet_period()
    {
        var backoff = new string('d', 30);

        Simulate($"1{backoff}u{backoff}u{backoff}").IsRepeated.Should().BeTrue();
        Simulate($"1234{new string('4', 40)}").Exits.Should().Be(0);
    }

    [Fact]
    public void Restarts_between_probes_leave_a_finding_that_opens_no_incident()
    {
        var state = TestClusters.Healthy();
        state = state with { Endpoints = [state.Endpoints[0] with { Restarts = Simulate("1234567") }, .. state.Endpoints.Skip(1)] };

        var diagnosis = Diagnosis.Diagnose(state);
        var finding = diagnosis.Findings.Should().ContainSingle().Which;

        finding.Text.Should().Contain("at least 6 restarts within 50");
        diagnosis.GetStepText(finding).Should().Contain("Check the kernel log of node m1");
        finding.IsFault.Should().BeFalse();
    }

    [Theory]
    [InlineData("hhh hh- hhh hh-", "down")]
    [InlineData("hhh hh- hhh hh- hhh hh-", "restarting")]
    public void Member_that_keeps_exiting_is_investigated_instead_of_started(string incident, string cause) =>
        new DataIncident().Run(incident).FirstStep!.Cause.Name.Should().Be(cause);

    /// <summary>An s is ten healthy seconds in which an fsync of six seconds returned.</summary>
    [Theory]
    [InlineData("1sd2sd3sd4", true)]
    [InlineData("1d2sd3sd4", true)]
    [InlineData("1sd2", false)]
    [InlineData("1d2d3d4", false)]
    [InlineData("1sd2d3d4", false)]
    [InlineData("1s1111111111d2d3d4", false)]
    public void Exits_follow_disk_stalls_only_if_most_come_soon_after_one(string states, bool followStalls) =>
        Simulate(states).FollowDiskStalls.Should().Be(followStalls);

    [Fact]
    public void Members_behind_a_gateway_are_not_counted_as_restarts() => Simulate("1234", EndpointKind.Gateway).Exits.Should().Be(0);

    private static RestartHistory Simulate(string states, EndpointKind kind = EndpointKind.Member)
    {
        var down = TestClusters.CreateEndpoint(1, null, 3, (ProbeOperation.Put, FailureReason.Connect, "connection refused"));
        var history = RestartHistory.None;
        for (var i = 0; i < states.Length; i++)
        {
            var (state, endpoint) = states[i] switch
            {
                'd' => (EndpointState.Unreachable, down),
                'u' => (EndpointState.Unresponsive, TestClusters.CreateEndpoint(1, null)),
                's' => (EndpointState.Healthy, TestClusters.CreateEndpoint(1, null) with
                {
                    Metrics = new MemberMetricsSummary { LongestFsync = new LongFsync(Seconds(6), At(i * 10)) },
                }),
                '?' => (EndpointState.Unknown, down),
                var process => (EndpointState.Healthy,
                    TestClusters.CreateEndpoint(1, null) with { Process = new ProcessSample { StartTimeSeconds = process * 10 } }),
            };
            history = history.Update(state, endpoint with { Kind = kind }, At(i * 10));
        }

        return history;
    }
}
