using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Diagnostics.Model;
using EtcdProbeExporter.Etcd.Connection;
using EtcdProbeExporter.Health;
using static EtcdProbeExporter.Diagnostics.Checks.Evidence.EndpointConditions;

namespace EtcdProbeExporter.Diagnostics.Checks.Exporter;

/// <summary>Causes for an endpoint that is configured with the wrong scheme or port.</summary>
internal static class AddressCauses
{
    public static readonly Cause WrongScheme =
        new("wrong_scheme", AlertCatalog.EndpointDown, RemediationAction.Reconfigure, RemediationTarget.Configuration)
        {
            RequiredEvidence = "The TLS handshake shows the other scheme, or the endpoint has closed every connection.",
            PresentTense = "is configured with the wrong scheme (http or https)",
            PastTense = "was configured with the wrong scheme (http or https)",
            ShortText = "wrong scheme",
            State = EndpointState.Unreachable,
            Kind = CauseKind.ExporterSide,
            // The kind is unknown if the endpoint has never responded.
            Condition = static (endpoint, _) => HasProblem(endpoint, ConnectionProblem.ClosedWithoutResponse)
                && endpoint.Probes.Kind is null,
            StepTemplate = "Correct the scheme of {endpoint} in the exporter's configuration: https:// if it uses TLS, otherwise http://. "
                + "A load balancer without a backend can look the same.",
        };

    public static readonly Cause TlsSchemeMismatch = WrongScheme with
    {
        State = EndpointState.TlsError,
        Condition = WhenProblemIs(ConnectionProblem.TlsRequired, ConnectionProblem.PlaintextRequired),
    };

    public static readonly Cause TlsPeerNotEtcd =
        new("not_etcd", AlertCatalog.EndpointDown, RemediationAction.Reconfigure, RemediationTarget.Configuration)
        {
            RequiredEvidence = "The response is not from etcd.",
            PresentTense = "is not an etcd client port",
            PastTense = "was not an etcd client port",
            ShortText = "not etcd",
            State = EndpointState.TlsError,
            Kind = CauseKind.ExporterSide,
            Condition = WhenProblemIs(ConnectionProblem.NotEtcd),
            StepTemplate = "Correct the port of {endpoint} in the exporter's configuration. It must be etcd's client port, usually 2379.",
        };

    public static readonly Cause NotEtcd = TlsPeerNotEtcd with
    {
        State = EndpointState.Unknown,
        Condition = WhenProblemIs(ConnectionProblem.NotEtcd),
    };
}
