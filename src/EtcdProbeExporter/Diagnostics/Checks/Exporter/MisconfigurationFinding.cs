using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Diagnostics.Checks.Consensus;
using EtcdProbeExporter.Diagnostics.Checks.Credentials;
using EtcdProbeExporter.Diagnostics.Model;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Etcd.Connection;
using EtcdProbeExporter.Health;
using EtcdProbeExporter.Probing;
using EtcdProbeExporter.Probing.Optional;
using EtcdProbeExporter.Probing.Results;

namespace EtcdProbeExporter.Diagnostics.Checks.Exporter;

/// <summary>
/// Recognizes that the cluster probe fails only because of the exporter's own user or configuration. Alerts about an outage then ignore
/// this exporter, so every failure needs positive evidence, and any sign of a fault in etcd rules the finding out.
/// </summary>
internal static class MisconfigurationFinding
{
    /// <summary>An exporter that has just started, and <c>check</c>, cannot know whether the same connection used to work.</summary>
    private const string NeverConnectedCaveat = ". If etcd's certificates or listeners were just changed, its other clients may fail too";

    public static readonly Cause ExporterMisconfigured =
        new("exporter_misconfigured", AlertCatalog.ExporterMisconfigured, RemediationAction.Investigate)
        {
            RequiredEvidence = "Every failure is due to the exporter's user, certificates, scheme or port, and etcd shows no fault.",
            PresentTense = "is not fully monitored because of the exporter's own user or configuration",
            PastTense = "was not fully monitored because of the exporter's own user or configuration",
            Specificity = Specificity.Consequence,
            Symptom = SymptomKind.Failure,
            Kind = CauseKind.ExporterSide,
            StepTemplate = CredentialCauses.CredentialsNotLoaded.StepTemplate,
        };

    /// <summary>Replaces the findings that reads and writes fail with one that blames the exporter, if the evidence allows that.</summary>
    public static IReadOnlyList<Finding> Apply(ClusterState state, IReadOnlyList<Finding> findings)
    {
        if (!findings.Any(IsFailedClusterProbe) || !IsOnlyProblem(state, findings))
        {
            return findings;
        }

        var failed = state.Probes.Operations.Where(o => o.Last is { Succeeded: false }).ToList();
        var probes = DisplayFormat.JoinNames([.. failed.Select(o => o.Operation == ProbeOperation.Put ? "write" : "read")]);
        var finding = Finding.CreateFault(
            ExporterMisconfigured,
            null,
            $"the exporter's {probes} probes fail because of its own user or configuration, so the cluster is not fully monitored"
            + (GetFailures(failed).All(IsCertainlyOwn) ? "" : NeverConnectedCaveat));
        return
        [
            finding with { StepTemplate = PermissionGrant.FindStepTemplate(failed) ?? CredentialCauses.UserRejected.StepTemplate },
            .. findings.Where(other => !IsFailedClusterProbe(other)),
        ];
    }

    public static bool IsFailedClusterProbe(Finding finding) =>
        finding.Cause == ClusterCauses.WritesFailing || finding.Cause == ClusterCauses.ReadsFailing;

    private static bool IsOnlyProblem(ClusterState state, IReadOnlyList<Finding> findings)
    {
        var faults = findings.Where(f => (f.IsFault || ClusterCauses.IsConclusive(f.Cause)) && !IsFailedClusterProbe(f)).ToList();

        // The endpoints are probed at other moments than the cluster and use other keys, so they may not show a rejected user.
        return faults.TrueForAll(fault => fault.IsExporterSide && fault.Endpoint is not null)
            && state.Endpoints.All(endpoint => HasOnlyOwnFailures(endpoint, state.TakenAt))
            && GetFailures(state.Probes.Operations).All(failure => IsUserRejected(failure)
                || (faults.Count > 0 && state.Endpoints.Any(endpoint => IsOwnFailure(failure, endpoint.Probes))));
    }

    private static bool HasOnlyOwnFailures(EndpointHealth endpoint, DateTimeOffset now) =>
        endpoint.Probes.Status is not { HasLeader: false }
        && !(endpoint.Probes.ServerCertificate?.ChainNotAfter < now)
        && GetFailures(endpoint.Probes.Operations)
            .All(failure => failure.Failure == FailureReason.Learner || IsOwnFailure(failure, endpoint.Probes));

    // The watch depends on the cluster probe's put.
    private static IEnumerable<ProbeResult> GetFailures(IEnumerable<OperationSnapshot> operations) => operations
        .Where(o => o.Operation != ProbeOperation.Watch).Select(o => o.Last).OfType<ProbeResult>().Where(last => !last.Succeeded);

    // DNS failures do not count, because a headless Service has no records while its pods are down. If an address used to work and now has
    // another scheme, protocol or certificate, or rejects the exporter's, the server may have changed for all of its clients.
    public static bool IsOwnFailure(ProbeResult failure, EndpointSnapshot endpoint) => failure.Problem switch
    {
        ConnectionProblem.ClientCertificateExpired or ConnectionProblem.CredentialsNotLoaded => true,
        ConnectionProblem.TlsRequired or ConnectionProblem.PlaintextRequired or ConnectionProblem.NotEtcd
            or ConnectionProblem.CertificateNameMismatch or ConnectionProblem.CertificateUntrusted => endpoint.Kind is null,
        ConnectionProblem.ClosedWithoutResponse or ConnectionProblem.NoClientCertificate or ConnectionProblem.ClientCertificateRejected =>
            endpoint.Kind is null && endpoint.OptionalResults.Find<ConfirmedProblem>()?.Problem == failure.Problem,
        _ => IsUserRejected(failure),
    };

    private static bool IsCertainlyOwn(ProbeResult failure) =>
        IsUserRejected(failure) || failure.Problem == ConnectionProblem.CredentialsNotLoaded;

    // A member that keeps rejecting the tokens that it has just issued does so for every client.
    private static bool IsUserRejected(ProbeResult failure) =>
        failure.Failure is FailureReason.PermissionDenied or FailureReason.Unauthenticated
        && !failure.Detail.Contains(EtcdErrors.InvalidAuthToken, StringComparison.Ordinal)
        && !failure.Detail.Contains(EtcdErrors.AuthOldRevision, StringComparison.Ordinal);
}
