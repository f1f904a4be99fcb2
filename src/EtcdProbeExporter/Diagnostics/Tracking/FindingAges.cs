using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Common;
using EtcdProbeExporter.Diagnostics.Model;
using EtcdProbeExporter.Health;

namespace EtcdProbeExporter.Diagnostics.Tracking;

/// <summary>Remembers since when each cause has been found in every evaluation. It is immutable.</summary>
internal sealed class FindingAges(IReadOnlyDictionary<(string Cause, string? Endpoint), Instant> foundSince)
{
    public static readonly FindingAges None = new(new Dictionary<(string, string?), Instant>());

    /// <summary>
    /// Returns the next memory, and the findings with their ages. One within its <see cref="Cause.NoticePeriod"/> is a notice.
    /// </summary>
    public (FindingAges Next, List<Finding> Findings) Update(ClusterState state, List<Finding> findings)
    {
        if (findings.TrueForAll(finding => finding.Cause is null))
        {
            return (None, findings);
        }

        var now = state.Probes.TakenAt;
        var nextFoundSince = new Dictionary<(string, string?), Instant>();
        var aged = new List<Finding>(findings.Count);
        foreach (var finding in findings)
        {
            if (finding.Cause is not { } cause)
            {
                aged.Add(finding);
                continue;
            }

            var key = (cause.Name, finding.Endpoint);
            var since = Instant.Min(foundSince.GetValueOrDefault(key, now), now);
            nextFoundSince[key] = since;
            var age = now - since;
            aged.Add(IsWithinNoticePeriod(cause, finding.Endpoint, age, state)
                ? finding with { Age = age, Level = Severity.Info, IsFault = false, AlertsIfLasting = true }
                : finding with { Age = age });
        }

        return (new FindingAges(nextFoundSince), aged);
    }

    private static bool IsWithinNoticePeriod(Cause cause, string? label, TimeSpan age, ClusterState state)
    {
        if (state.IsSingleCheck)
        {
            return false; // A one-off check cannot wait.
        }

        if (cause.State is null)
        {
            return age < cause.NoticePeriod;
        }

        // A cause that takes over within a state is as serious as that state was when it did.
        return state.FindEndpoint(label) is { } endpoint && (endpoint.StateDuration - age).AtLeast(TimeSpan.Zero) < cause.NoticePeriod;
    }
}
