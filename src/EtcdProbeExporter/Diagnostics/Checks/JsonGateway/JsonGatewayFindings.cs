using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Diagnostics.Model;
using EtcdProbeExporter.Health;
using EtcdProbeExporter.Probing.JsonGateway;
using EtcdProbeExporter.Probing.Optional;

namespace EtcdProbeExporter.Diagnostics.Checks.JsonGateway;

/// <summary>Reports JSON gateways that fail while gRPC works.</summary>
internal static class JsonGatewayFindings
{
    public static readonly Cause Failing = new("json_gateway_failing", AlertCatalog.JsonGatewayFailingTicket, RemediationAction.Investigate)
    {
        Kind = CauseKind.JsonGateway,
        PresentTense = "is failing JSON gateway requests",
        PastTense = "failed JSON gateway requests",
        StepTemplate = "Read the JSON gateway's response on the status page or with etcd-probe-exporter check. "
            + "Then follow {EtcdJsonGatewayFailing: Mitigation}.",
    };

    public static readonly Cause Disabled = Failing with
    {
        Name = "json_gateway_disabled",
        RequiredEvidence = "The gateway returns 404.",
        StepTemplate = "Check whether the JSON gateway is turned off in the flags or the configuration file of member {member}, "
            + "and pause any rollout of that change. Then follow {EtcdJsonGatewayFailing: Mitigation}.",
    };

    public static readonly Cause Disconnected =
        Failing with { Name = "json_gateway_disconnected", RequiredEvidence = "The gateway returns 503." };

    public static readonly Cause Hung = Failing with
    {
        Name = "json_gateway_hung",
        RequiredEvidence = "The gateway does not respond within the probe timeout.",
        StepTemplate = "Compare the number of watches on member {member} with its max-concurrent-streams. "
            + "Then follow {EtcdJsonGatewayFailing: Mitigation}.",
    };

    public static readonly Cause Unreachable = Failing with
    {
        Name = "json_gateway_unreachable",
        RequiredEvidence = "An HTTP/1.1 connection fails, and a new gRPC one works.",
        StepTemplate = "Check whether listen-client-http-urls has moved the JSON gateway of member {member} to another port. "
            + "Then follow {EtcdJsonGatewayFailing: Mitigation}.",
    };

    public static readonly Cause RejectsCommonName = Failing with
    {
        Name = "json_gateway_common_name",
        RequiredEvidence = "The gateway returns 400 because the exporter's certificate has a common name.",
        PresentTense = "is rejecting JSON gateway requests whose client certificate has a common name",
        PastTense = "rejected JSON gateway requests whose client certificate had a common name",
        StepTemplate = "Check whether the certificates of the JSON gateway's clients have a common name, as the exporter's does. "
            + "Then follow {EtcdJsonGatewayFailing: Mitigation}.",
    };

    public static IEnumerable<Finding> Evaluate(ClusterState state)
    {
        if (state.JsonGateways is not { Failing.Count: > 0 } gateways)
        {
            yield break;
        }

        var alert = gateways.IsOutage ? AlertCatalog.JsonGatewayFailingPage : AlertCatalog.JsonGatewayFailingTicket;
        foreach (var (endpoint, failure, _) in gateways.Problems)
        {
            var (cause, explanation) = Explain(failure);
            var summary = $"{DisplayFormat.FormatEndpoint(endpoint.Probes, state.View)} {cause.PresentTense}";
            var fault = Finding.CreateFault(cause, endpoint.Label, summary, $"{failure}. The same read works over gRPC. {explanation}");
            yield return fault with { Level = alert.Severity, Alert = alert };
        }

        // The members of a cluster without a gateway all fail alike, so they share a notice.
        foreach (var alike in gateways.Failing.Where(gateway => !gateway.IsProblem).GroupBy(gateway => gateway.Failure.Kind))
        {
            yield return CreateNotice([.. alike], state);
        }
    }

    private static Finding CreateNotice(IReadOnlyList<FailingJsonGateway> gateways, ClusterState state)
    {
        var failure = gateways[0].Failure;
        List<string> names = [.. gateways.Select(gateway => DisplayFormat.GetShortName(gateway.Endpoint.Probes, state.View))];
        var summary = $"the JSON gateway is not available on {DisplayFormat.JoinNames(names)}, and is not known to have worked there";
        return Finding.CreateNote(AlertCatalog.JsonGatewayFailingTicket, null, summary) with
        {
            Evidence = $"{failure}. {Explain(failure).Explanation}",
            NoticeAdvice = "If clients such as Patroni or APISIX need the JSON gateway, repair it. "
                + "Otherwise, set probe.json_gateway to false (--probe.json-gateway=false).",
        };
    }

    private static (Cause Cause, string Explanation) Explain(JsonGatewayFailure failure) => failure.Kind switch
    {
        JsonGatewayFailureKind.NotFound => (
            Disabled, "Likely cause: --enable-grpc-gateway is false, which on etcd 3.4 is the default with --config-file"),
        JsonGatewayFailureKind.CommonName => (
            RejectsCommonName,
            "Authentication is enabled, and the exporter's certificate has a common name. "
                + "This depends on the caller's certificate, so clients whose certificate has none may be unaffected"),
        JsonGatewayFailureKind.Unavailable => (Disconnected, "Likely cause: the gateway cannot connect to its own member"),
        JsonGatewayFailureKind.Timeout => (Hung, "Likely cause: watches through the gateway have used up --max-concurrent-streams"),
        JsonGatewayFailureKind.Connect => (
            Unreachable,
            "Likely cause: the port serves only gRPC, as with --listen-client-http-urls, and json_gateway_url does not name the HTTP port"),
        _ => (Failing, "Cause not determined"),
    };
}
