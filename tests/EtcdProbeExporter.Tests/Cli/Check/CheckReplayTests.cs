using System.Text.RegularExpressions;
using EtcdProbeExporter.Cli.Check;
using EtcdProbeExporter.Configuration;
using EtcdProbeExporter.FaultInjection.Recorder.Diagnoses;
using EtcdProbeExporter.Reports;
using EtcdProbeExporter.Reports.Text;

namespace EtcdProbeExporter.Tests.Cli.Check;

/// <summary>Replays the runs of <c>check</c> that <see cref="CheckScenarios"/> recorded, and recorded outages.</summary>
public sealed class CheckReplayTests
{
    private const string LoginFinding = "does not complete the exporter's login in time";

    [Theory]
    [InlineData("busy-with-logins", LoginFinding, "write_stalled", "quorum lost", "NOT WRITABLE")]
    [InlineData("only-member-busy-with-logins", LoginFinding, "write_stalled", "quorum lost")]
    [InlineData("expensive-password-hash", LoginFinding)]
    [InlineData("leader-starved-of-cpu", "slow", "write_stalled", "NOT WRITABLE")]
    public void Busy_member_fails_the_check_and_is_not_reported_as_hung(string scenario, string expected, params string[] unexpected)
    {
        var report = InputReplay.RunCheck(InputRecording.Load($"check/{scenario}"));

        Regex.Replace(StatusTextFormatter.Format(report, useColor: false), @"\s+", " ").Should().Contain(expected)
            .And.NotContainAny(["blocked", "does not append entries", "is unresponsive", "no leader", .. unexpected]);
        CheckRunner.GetExitCode([report], FailOn.Warning).Should().Be(1);
    }

    [Theory]
    [InlineData("freeze", "is unresponsive", "tolerates 0 failures")]
    [InlineData("two-members-killed", "NOT WRITABLE", "1 of 3 voting members responds, and quorum requires 2. It needs", " is down")]
    public void Outage_fails_the_check_and_is_described(string scenario, params string[] expected)
    {
        var report = new ClusterReport(InputReplay.Run(InputRecording.Load(scenario))[^1].Diagnosis);

        Regex.Replace(StatusTextFormatter.Format(report, useColor: false), @"\s+", " ").Should().ContainAll(expected);
        CheckRunner.GetExitCode([report], FailOn.Warning).Should().Be(1);
    }
}
