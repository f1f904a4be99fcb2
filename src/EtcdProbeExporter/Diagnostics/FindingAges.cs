using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Common;
using EtcdProbeExporter.Diagnostics.Causes;
using EtcdProbeExporter.Health;

namespace EtcdProbeExporter.Diagnostics;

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

        var (now, next) = (state.Probes.TakenAt, new Dictionary<(string, string?), Instant>());
        return (new FindingAges(next), findings.ConvertAll(finding => finding.Cause is { } cause ? AddAge(finding, cause) : finding));

        Finding AddAge(Finding finding, Cause cause)
        {
            var key = (cause.Name, finding.Endpoint);
            var since = next[key] = Instant.Min(foundSince.GetValueOrDefault(key, now), now);
            var age = now - since;

            // A cause that takes over within a state is as serious as that state was when it did. A one-off check cannot wait.
            var duration = cause.State is null ? age : (state.FindEndpoint(finding.Endpoint)?.StateDuration - age)?.AtLeast(TimeSpan.Zero);
            return duration < cause.NoticePeriod && !state.IsSingleCheck
                ? finding with { Age = age, Level = Severity.Info, IsFault = false, AlertsIfLasting = true }
                : finding with { Age = age };
        }
    }
}
