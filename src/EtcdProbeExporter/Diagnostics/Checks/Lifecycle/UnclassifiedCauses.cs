using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Diagnostics.Model;
using EtcdProbeExporter.Health;

namespace EtcdProbeExporter.Diagnostics.Checks.Lifecycle;

/// <summary>Causes for an endpoint whose state is unknown or keeps changing.</summary>
internal static class UnclassifiedCauses
{
    public static readonly Cause NotEvaluated = new("not_judged", AlertCatalog.EndpointDown, RemediationAction.Wait)
    {
        RequiredEvidence = "The first probes have not completed.",
        PresentTense = "has not been evaluated yet",
        PastTense = "had not been evaluated yet",
        ShortText = "not evaluated yet",
        State = EndpointState.Unknown,
        Specificity = Specificity.Vague,
        NoticePeriod = Cause.JoinDuration,
        Condition = static (endpoint, _) => !endpoint.Probes.IsFirstRoundComplete && endpoint.StateDuration < Cause.JoinDuration,
        StepTemplate = "Wait for the first probes of {endpoint}. If they do not complete within one interval plus the timeout, read the "
            + "exporter's log output.",
    };

    public static readonly Cause Unknown = new("unknown", AlertCatalog.EndpointDown, RemediationAction.Investigate)
    {
        PresentTense = "is in an unknown state",
        PastTense = "was in an unknown state",
        State = EndpointState.Unknown,
        Specificity = Specificity.Vague,
        StepTemplate = "Cause not determined. Check the latest probe results of {endpoint}, and read the log output of member {member}.",
    };

    public static readonly Cause Flapping = new("comes_and_goes", AlertCatalog.EndpointDown, RemediationAction.Investigate)
    {
        PresentTense = "is flapping",
        PastTense = "was flapping",
        Symptom = SymptomKind.Failure,
        StepTemplate = "Read the log output of member {member} on node {node} to find out why it is flapping. Do not restart the other "
            + "members.",
    };
}
