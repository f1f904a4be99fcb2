using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Cli.Check;
using EtcdProbeExporter.Common;
using EtcdProbeExporter.Configuration;
using EtcdProbeExporter.Diagnostics;
using EtcdProbeExporter.Diagnostics.Checks.Consensus;
using EtcdProbeExporter.Diagnostics.Checks.Credentials;
using EtcdProbeExporter.Diagnostics.Checks.Lifecycle;
using EtcdProbeExporter.Diagnostics.Model;
using EtcdProbeExporter.Health;
using EtcdProbeExporter.Reports;
using EtcdProbeExporter.Tests.Reports;

namespace EtcdProbeExporter.Tests.Cli.Check;

/// <summary>Verifies that scripts can choose to fail only on critical findings and to ignore warnings.</summary>
public sealed class CheckExitCodeTests
{
    [Theory]
    [InlineData("page", 1, 1)]
    [InlineData("ticket", 1, 0)]
    [InlineData("note", 0, 0)]
    [InlineData("nothing", 0, 0)]
    public void Exit_code_depends_on_the_worst_finding_and_the_fail_on_setting(string worst, int defaultExitCode, int criticalOnlyExitCode)
    {
        Finding[] findings = worst switch
        {
            "page" => [Finding.Create(ClusterCauses.QuorumLost, null, "x"), Finding.Create(ProcessCauses.Down, null, "x")],
            "ticket" =>
                [Finding.Create(CertificateFindings.CertificateExpiring, null, "x"),
                    Finding.CreateNote(AlertCatalog.QuorumLost, null, "x")],
            "note" => [Finding.CreateNote(AlertCatalog.QuorumLost, null, "x")],
            _ => [],
        };
        ClusterReport[] reports =
            [new(new Diagnosis(TestClusters.Healthy(), [], null)), new(new Diagnosis(TestClusters.Healthy(), findings, null))];

        CheckRunner.GetExitCode(reports, FailOn.Warning).Should().Be(defaultExitCode);
        CheckRunner.GetExitCode(reports, FailOn.Critical).Should().Be(criticalOnlyExitCode);
    }

    [Theory]
    [InlineData(1, 1, null)]
    [InlineData(2, 1, null)]
    [InlineData(null, null, null)]
    [InlineData(1, 2, "the failure tolerance is 1")]
    [InlineData(0, 1, "the failure tolerance is 0")]
    [InlineData(-1, 0, "quorum is lost")]
    [InlineData(null, 0, "the failure tolerance is unknown")]
    public void Failure_tolerance_must_be_known_and_reach_the_required_one(int? tolerance, int? required, string? problem)
    {
        var healthy = TestClusters.Healthy();
        var state = healthy with { View = healthy.View with { FailureTolerance = tolerance } };

        var error = CheckRunner.GetToleranceError(new ClusterReport(new Diagnosis(state, [], null)), required);

        (error?.Split(": ")[^1].Split(". ")[0]).Should().Be(problem);
    }

    [Theory]
    [InlineData(true, 1, "*m3 rejected the credentials*")]
    [InlineData(true, 0, "none")]
    [InlineData(false, 1, "none")]
    public void Required_failure_tolerance_fails_while_a_member_rejects_logins(bool rejectsLogins, int required, string expected)
    {
        var third = rejectsLogins ? EndpointState.Unauthorized : EndpointState.Slow;
        var state = TestClusters.CreateState(TestClusters.Healthy().Probes.Endpoints, stateOverrides: (3, third, null));

        var error = CheckRunner.GetToleranceError(new ClusterReport(new Diagnosis(state, [], null)), required);

        state.View.FailureTolerance.Should().Be(1);
        (error ?? "none").Should().Match(expected);
    }

    [Fact]
    public void Fail_on_defaults_to_warning() => new CheckConfiguration().FailOn.Should().Be(FailOn.Warning);

    [Theory]
    [InlineData("EtcdEndpointDown", "warning")]
    [InlineData("EtcdStaleLeader", "warning")]
    [InlineData("EtcdQuorumLost", "critical")]
    public void Alerts_that_check_reports_have_the_expected_severity(string alert, string severity) =>
        AlertCatalog.All.Where(a => a.Name == alert).Select(a => a.Severity.Label()).Should().Equal(severity);
}
