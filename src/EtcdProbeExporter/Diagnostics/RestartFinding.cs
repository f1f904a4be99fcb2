using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Diagnostics.Causes;
using EtcdProbeExporter.Health;

namespace EtcdProbeExporter.Diagnostics;

/// <summary>Reports a member that works now but was restarted repeatedly, with outages too short to count as flapping.</summary>
internal static class RestartFinding
{
    public static IEnumerable<Finding> Evaluate(EndpointHealth endpoint, ClusterState state)
    {
        if (endpoint is { Restarts: { IsRepeated: true } restarts, Traits.IsUsable: true, Outages.IsFlapping: false })
        {
            var cause = EndpointCauses.MayBeRollingRestarts(endpoint, state)
                ? EndpointCauses.RestartedInTurn
                : EndpointCauses.RestartingRepeatedly;
            var summary = $"{DisplayFormat.FormatEndpoint(endpoint.Probes, state.View)} {cause.PresentTense}";
            var duration = DisplayFormat.FormatDuration(restarts.LastExitAt - restarts.FirstExitAt);
            yield return Finding.Create(cause, endpoint.Label, summary, $"at least {restarts.Exits} restarts within {duration}") with
            {
                Level = Severity.Warning,
            };
        }
    }
}
