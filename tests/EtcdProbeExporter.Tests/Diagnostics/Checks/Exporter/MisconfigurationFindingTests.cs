using EtcdProbeExporter.Diagnostics;
using EtcdProbeExporter.Diagnostics.Checks.Credentials;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Etcd.Connection;
using EtcdProbeExporter.Health;
using EtcdProbeExporter.Probing;
using EtcdProbeExporter.Probing.Optional;
using EtcdProbeExporter.Probing.Results;
using EtcdProbeExporter.Tests.Health.Consensus;
using EtcdProbeExporter.Tests.Incidents;
using EtcdProbeExporter.Tests.Reports;

namespace EtcdProbeExporter.Tests.Diagnostics.Checks.Exporter;

/// <summary>Tests which failures count as the exporter's own problem.</summary>
public sealed class MisconfigurationFindingTests
{
    [Theory]
    [InlineData(FailureReason.Tls, ConnectionProblem.CertificateUntrusted, false, true)]
    [InlineData(FailureReason.Tls, ConnectionProblem.CertificateUntrusted, true, false)]
    [InlineData(FailureReason.Tls, ConnectionProblem.ClientCertificateExpired, true, true)]
    [InlineData(FailureReason.Tls, ConnectionProblem.CertificateNameMismatch, false, true)]
    [InlineData(FailureReason.Tls, ConnectionProblem.CertificateNameMismatch, true, false)]
    [InlineData(FailureReason.Protocol, ConnectionProblem.NotEtcd, false, true)]
    [InlineData(FailureReason.Protocol, ConnectionProblem.NotEtcd, true, false)]
    [InlineData(FailureReason.Tls, ConnectionProblem.CertificateExpired, false, false)]
    [InlineData(FailureReason.Connect, ConnectionProblem.ConnectionRefused, false, false)]
    [InlineData(FailureReason.Dns, ConnectionProblem.HostNotFound, false, false)]
    [InlineData(FailureReason.Timeout, ConnectionProblem.LoginTimeout, false, false)]
    internal void Connection_failure_counts_only_if_other_clients_are_likely_unaffected(
        FailureReason reason, ConnectionProblem problem, bool hasWorked, bool expected) =>
        DiagnoseFailure(reason, problem, e => e with { Kind = hasWorked ? EndpointKind.Member : null }).IsExporterMisconfigured.Should()
            .Be(expected);

    [Theory]
    [InlineData(FailureReason.Unavailable, ConnectionProblem.ClosedWithoutResponse)]
    [InlineData(FailureReason.Tls, ConnectionProblem.NoClientCertificate)]
    [InlineData(FailureReason.Tls, ConnectionProblem.ClientCertificateRejected)]
    internal void Closed_connection_counts_only_after_a_handshake_rules_out_a_missing_backend(
        FailureReason reason, ConnectionProblem problem)
    {
        DiagnoseFailure(reason, problem, e => e with { Kind = null }).IsExporterMisconfigured.Should().BeFalse();

        var confirmed = DiagnoseFailure(reason, problem, e => Confirm(e) with { Kind = null });
        (confirmed.IsExporterMisconfigured, confirmed.IsWritable).Should().Be((true, null));
        DiagnoseFailure(reason, problem, e => Confirm(e) with { Kind = EndpointKind.Member }).IsExporterMisconfigured.Should()
            .BeFalse("the endpoint used to work");

        EndpointSnapshot Confirm(EndpointSnapshot e) => e with { OptionalResults = e.OptionalResults.With(new ConfirmedProblem(problem)) };
    }

    [Fact]
    public void Untrusted_certificate_is_reported_as_possibly_affecting_other_clients() =>
        DiagnoseFailure(FailureReason.Tls, ConnectionProblem.CertificateUntrusted, e => e with { Kind = null }).Findings
            .Single(f => f.IsClusterImpact).Summary.Should().Mention("other clients may fail too");

    [Fact]
    public void Expired_server_certificate_outweighs_an_expired_client_certificate()
    {
        var expired = new CertificateValidity(TestClusters.Now.AddYears(-1), TestClusters.Now.AddDays(-1), TestClusters.Now.AddDays(-1));

        DiagnoseFailure(FailureReason.Tls, ConnectionProblem.ClientCertificateExpired, e => e with { ServerCertificate = expired })
            .IsExporterMisconfigured.Should().BeFalse();
    }

    [Fact]
    public void Denied_exporter_gets_one_critical_finding_with_the_grant_command()
    {
        var diagnosis = Diagnosis.Diagnose(Denied(leader: 1) with { Access = new ProbeAccess("/p/", NeedsWrite: false, "bob", false) });

        diagnosis.Findings.Where(f => f.IsClusterImpact).Should().ContainSingle().Which.Text.Should().Mention("own user or configuration");
        diagnosis.ProblemStep!.Text.Should()
            .Mention("read on the key prefix /p/", "etcd-probe-read read /p/", "grant-role bob etcd-probe-read");
    }

    [Fact]
    public void Denied_exporter_that_sees_no_leader_is_not_the_only_problem() =>
        Diagnosis.Diagnose(Denied(leader: 0)).IsExporterMisconfigured.Should().BeFalse();

    [Fact]
    public void Denied_exporter_that_sees_a_member_down_is_not_the_only_problem()
    {
        var state = TestClusters.CreateState(
            [.. Denied(leader: 1).Probes.Endpoints.Take(2), TestEndpoints.Refusing(3)],
            writable: null,
            clusterFailure: FailureReason.PermissionDenied);

        Diagnosis.Diagnose(state).IsExporterMisconfigured.Should().BeFalse();
    }

    [Fact]
    public void Rejected_tokens_are_not_the_exporters_problem() =>
        Diagnosis.Diagnose(Denied(leader: 1, FailureReason.Unauthenticated, EtcdErrors.AuthOldRevision)).IsExporterMisconfigured.Should()
            .BeFalse();

    [Fact]
    public void Incident_after_a_revoked_role_makes_no_claim_about_other_clients()
    {
        var recorder = new TestIncidentRecorder();
        recorder.Record(TestClusters.Healthy());
        recorder.RecordResampled(Denied(leader: 1), 10);

        recorder.LatestIncident.Sentence.Should().Mention("own user or configuration", "not known").And.NotContain("all endpoints");
    }

    [Fact]
    public void Unprintable_prefix_is_left_to_a_required_variable() =>
        PermissionGrant.FormatCommand(new ProbeAccess("/a\nb", NeedsWrite: true, "bob", false)).Should()
            .Contain("\"${KEY_PREFIX:?}\"").And.NotContain("\n");

    private static ClusterState Denied(
        ulong leader, FailureReason reason = FailureReason.PermissionDenied, string detail = EtcdErrors.PermissionDenied) =>
        TestClusters.CreateState(
            [
                .. Enumerable.Range(1, 3).Select(i => TestClusters.CreateEndpoint(
                    i, TestMembers.Status((ulong)i, leader), 3,
                    (ProbeOperation.Put, reason, detail), (ProbeOperation.Get, reason, detail))),
            ],
            writable: null,
            clusterFailure: reason);

    private static Diagnosis DiagnoseFailure(
        FailureReason reason, ConnectionProblem problem, Func<EndpointSnapshot, EndpointSnapshot> change)
    {
        var endpoint = TestClusters.CreateEndpoint(1, null);
        var state = TestClusters.CreateState([change(endpoint with { Operations = Fail(endpoint.Operations) })], writable: false);
        return Diagnosis.Diagnose(state with { Probes = state.Probes with { Operations = Fail(state.Probes.Operations) } });

        List<OperationSnapshot> Fail(IEnumerable<OperationSnapshot> operations) =>
            [.. operations.Select(o => o with { Last = o.Last!.Value with { Failure = reason, Problem = problem } })];
    }
}
