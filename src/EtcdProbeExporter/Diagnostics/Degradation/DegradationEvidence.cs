using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Diagnostics.Causes;
using EtcdProbeExporter.Health;

namespace EtcdProbeExporter.Diagnostics.Degradation;

/// <summary>The result of searching a <see cref="ClusterWindow"/> for one cause: a finding, and how much it can explain.</summary>
/// <param name="Finding">
/// The finding. Its endpoint is the member to start with, and its degraded endpoints are all members that have the problem.
/// </param>
internal sealed record DegradationEvidence(Finding Finding)
{
    /// <summary>A request waits for a few fsyncs or round trips, and behind other requests, but not for more than this many.</summary>
    private const int MaxAmplification = 16;

    public Cause Cause => Finding.Cause!;

    /// <summary>Whether the figures identify a resource. Otherwise, the finding only reports that requests are slow.</summary>
    public bool HasKnownCause => Cause.IsDegradation;

    /// <summary>The position of the search that found the evidence. The lowest number is the highest priority.</summary>
    public int Priority { get; init; }

    /// <summary>The latency that was measured, or null if the cause can delay a request for any time.</summary>
    public TimeSpan? Latency { get; init; }

    /// <summary>Whether the evidence is a comparison with the time before the degradation, which must then be remembered.</summary>
    public bool NeedsBaseline { get; init; }

    /// <summary>Whether the degraded members include the leader or are needed for quorum, so that every write waits for them.</summary>
    public bool DelaysAllWrites { get; init; }

    /// <summary>Whether the evidence is no longer found, and is only kept for the quiet period.</summary>
    public bool IsStale { get; init; }

    /// <summary>The other alerts whose notes would only repeat the finding.</summary>
    public IReadOnlyList<Alert> CoveredAlerts { get; init; } = [];

    /// <summary>Whether the latency is high enough to explain the slow requests. A slightly slow disk does not explain timeouts.</summary>
    public bool AccountsFor(ClusterWindow window) => !(MaxAmplification * Latency < window.Delay);

    public bool Affects(EndpointHealth endpoint) => Finding.DegradedEndpoints.Contains(endpoint.Label);

    /// <summary>
    /// Whether a fault with the given cause is a symptom of this degradation. A fault of the whole cluster must be one on every endpoint.
    /// </summary>
    public bool Explains(Cause cause, string? endpoint, ClusterState state) => cause.IsSymptomOf is { } isSymptom
        && state.Endpoints.All(candidate => (endpoint ?? candidate.Label) != candidate.Label || isSymptom(this, candidate));

    /// <summary>Whether the finding is a symptom. A note about an endpoint's puts has no cause, and always is one.</summary>
    public bool Explains(Finding finding, ClusterState state) => finding.Cause is { } cause
        ? Explains(cause, finding.Endpoint, state)
        : finding.Runbook == AlertCatalog.ProbeSlowWrites.Name || finding.Runbook == AlertCatalog.EndpointWriteStalled.Name;

    /// <summary>Whether the other finding says nothing that this one does not.</summary>
    public bool Repeats(Finding other) => other.Cause is null
        ? other.Endpoint is null && (other.Runbook == Finding.Runbook || CoveredAlerts.Any(alert => alert.Name == other.Runbook))
        : other.Cause == Cause && other.Endpoint == Finding.Endpoint;

    /// <summary>Whether both lead to the same first step.</summary>
    public bool IsSameAs(DegradationEvidence? other) =>
        Cause.Name == other?.Cause.Name && Finding.Endpoint == other.Finding.Endpoint;
}
