using EtcdProbeExporter.Common;
using EtcdProbeExporter.Findings;
using EtcdProbeExporter.Host;
using EtcdProbeExporter.Rules;
using EtcdProbeExporter.Settings;
using EtcdProbeExporter.Tests.Views;

namespace EtcdProbeExporter.Tests.Commands;

/// <summary>Verifies that scripts can choose to fail only on critical findings and to ignore warnings.</summary>
public sealed class CheckExitCodeTests
{
    [Theory]
    [InlineData("page", 1, 1)]
    [InlineData("ticket", 1, 0)]
    [InlineData("note", 0, 0)]
    [InlineData("nothing", 0, 0)]
    public void It_fails_for_what_is_as_bad_as_it_was_told(string worst, int byDefault, int forPages)
    {
        Finding[] findings = worst switch
        {
            "page" => [Finding.Of(ClusterCauses.QuorumLost, null, "x"), Finding.Of(EndpointCauses.Down, null, "x")],
            "ticket" => [Finding.Of(Conditions.CertificateEnds, null, "x"), Finding.Note(Alerts.QuorumLost, null, "x")],
            "note" => [Finding.Note(Alerts.QuorumLost, null, "x")],
            _ => [],
        };
        Round[] rounds = [Reported.Healthy(), Reported.Healthy() with { Findings = findings }];

        CheckRound.ExitCodeOf(rounds, FailOn.Warning).Should().Be(byDefault);
        CheckRound.ExitCodeOf(rounds, FailOn.Critical).Should().Be(forPages);
    }

    [Fact]
    public void The_default_is_tickets_too() => new CheckConfiguration().FailOn.Should().Be(FailOn.Warning);

    [Theory]
    [InlineData("EtcdEndpointDown", "warning")]
    [InlineData("EtcdStaleLeader", "warning")]
    [InlineData("EtcdQuorumLost", "critical")]
    public void What_was_called_worse_than_its_alert_is_not_any_more(string alert, string severity) =>
        Alerts.All.Where(a => a.Name == alert).Select(a => a.Severity.Label()).Should().Equal(severity);
}
