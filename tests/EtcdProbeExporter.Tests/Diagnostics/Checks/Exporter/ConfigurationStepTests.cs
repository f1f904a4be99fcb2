using EtcdProbeExporter.Diagnostics;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Etcd.Connection;
using EtcdProbeExporter.Health;
using EtcdProbeExporter.Reports.Text;
using EtcdProbeExporter.Tests.Health.Consensus;
using EtcdProbeExporter.Tests.Reports;
using static EtcdProbeExporter.Tests.Diagnostics.TestEndpoints;

namespace EtcdProbeExporter.Tests.Diagnostics.Checks.Exporter;

/// <summary>Tests that no step asks for a setting that is already set or looks right.</summary>
public sealed class ConfigurationStepTests
{
    [Theory]
    [InlineData(ConnectionProblem.CertificateUntrusted, "set ca_file", "intermediate CA")]
    [InlineData(ConnectionProblem.CertificateNameMismatch, "set server_name", "applies to all endpoints")]
    internal void Step_asks_for_a_TLS_setting_only_while_it_is_unset(ConnectionProblem problem, string request, string explanation)
    {
        var unset = TestClusters.CreateState([Failing(1, FailureReason.Tls, problem, hasWorked: false)]);
        var set = unset with { Tls = new() { CaFile = "ca.crt", ServerName = "etcd" } };

        GetStep(unset).Should().Contain(request);
        GetStep(set).Should().Contain(explanation).And.NotContain(request);
    }

    [Theory]
    [InlineData(ConnectionProblem.CertificateUntrusted, "another issuer")]
    [InlineData(ConnectionProblem.ClientCertificateRejected, "--trusted-ca-file")]
    [InlineData(ConnectionProblem.CertificateNameMismatch, "reissue")]
    [InlineData(ConnectionProblem.TlsRequired, "--listen-client-urls")]
    [InlineData(ConnectionProblem.NotEtcd, "which process listens")]
    internal void Step_points_to_the_member_if_the_address_has_worked_or_is_advertised(ConnectionProblem problem, string explanation)
    {
        var advertised = Failing(3, FailureReason.Tls, problem, hasWorked: false);
        var mistyped = advertised with { Address = new("http", "typo", 2380) };

        GetStep(TestClusters.CreateState([Failing(3, FailureReason.Tls, problem)])).Should().Contain(explanation);
        GetStep(TestClusters.CreateState([Running(1), Running(2), advertised])).Should().Contain(explanation);
        GetStep(TestClusters.CreateState([Running(1), Running(2), mistyped])).Should().StartWith("Correct");
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Step_for_a_rejected_certificate_names_the_runbook_and_says_nothing_about_a_restart(bool hasWorked)
    {
        var rejecting = Failing(1, FailureReason.Tls, ConnectionProblem.ClientCertificateRejected, hasWorked);

        GetStep(TestClusters.CreateState([rejecting])).Should()
            .ContainAll("reads its trusted CA only at startup", "runbook EtcdCertificateExpiring").And.NotContainEquivalentOf("restart");
    }

    [Fact]
    public void Advertised_name_that_does_not_resolve_is_not_to_be_corrected()
    {
        var unresolved = Enumerable.Range(2, 2).Select(i => Failing(i, FailureReason.Dns, ConnectionProblem.HostNotFound, false));

        GetStep(TestClusters.CreateState([Running(1), .. unresolved])).Should().StartWith("Check the DNS record");
    }

    [Fact]
    public void Rejected_token_is_not_blamed_on_the_password()
    {
        var rejecting = Failing(1, FailureReason.Unauthenticated, null, detail: EtcdErrors.InvalidAuthToken);

        GetStep(TestClusters.CreateState([rejecting])).Should().Contain("--auth-token");
    }

    [Theory]
    [InlineData(false, "set metrics_url")]
    [InlineData(true, "serves the configured metrics_url")]
    public void Unreadable_metrics_ask_for_the_URL_only_while_it_is_unset(bool isSet, string advice)
    {
        var member = Running(1, members: 1) with { MetricsError = new(default, "Connection refused"), HasMetricsUrl = isSet };
        var report = TestClusters.CreateReport(TestClusters.CreateState([member]));

        StatusTextFormatter.Format(report, useColor: false).Should().MatchRegex(advice.Replace(" ", @"\s+", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Replaced_CA_explains_the_outage_of_the_member_that_has_the_old_one(bool hasWorked)
    {
        var leaderless = TestClusters.CreateEndpoint(1, TestMembers.Status(1, 0));
        var others = Enumerable.Range(2, 2).Select(i => Failing(i, FailureReason.Tls, ConnectionProblem.CertificateUntrusted, hasWorked));
        var state = TestClusters.CreateState([leaderless, .. others], writable: false, clusterFailure: FailureReason.Timeout);

        var diagnosis = Diagnosis.Diagnose(state);

        diagnosis.ProblemStep!.Text.Should().Contain("--peer-trusted-ca-file");
        diagnosis.IsExporterMisconfigured.Should().BeFalse("the outage must still page");
    }

    [Fact]
    public void Wrong_name_in_one_certificate_does_not_explain_a_missing_leader()
    {
        var leaderless = Enumerable.Range(1, 2).Select(i => TestClusters.CreateEndpoint(i, TestMembers.Status((ulong)i, 0)));
        var misnamed = Failing(3, FailureReason.Tls, ConnectionProblem.CertificateNameMismatch);
        var state = TestClusters.CreateState([.. leaderless, misnamed], writable: false, clusterFailure: FailureReason.Timeout);

        GetStep(state).Should().NotContain("reissue");
    }

    private static string GetStep(ClusterState state) => Diagnosis.Diagnose(state).FirstStep!.Text;
}
