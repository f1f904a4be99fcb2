using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Diagnostics.Causes;

namespace EtcdProbeExporter.Diagnostics.Degradation;

/// <summary>The result of searching a <see cref="ClusterWindow"/> for one cause: a finding, and how much it can explain.</summary>
/// <param name="Finding">
/// The finding. Its endpoint is the member to start with, and its degraded endpoints are all members that have the problem.
/// </param>
/// <param name="Latency">The delay that was measured in the resource.</param>
internal sealed record DegradationEvidence(Finding Finding, TimeSpan Latency)
{
    public Cause Cause => Finding.Cause!;

    /// <summary>Whether the figures identify a resource. Otherwise, the finding only reports that requests are slow.</summary>
    public bool HasKnownCause => Cause.IsDegradation;

    /// <summary>The position of the search that found the evidence. The lowest number is the highest priority.</summary>
    public int Priority { get; init; }

    /// <summary>Whether the degradation can hold up heartbeats for long enough that a member loses its leader.</summary>
    public bool CanDelayHeartbeats { get; init; } = true;

    /// <summary>Whether the evidence itself shows that requests wait. Otherwise, a routine operation may have left it.</summary>
    public bool ShowsImpact { get; init; }

    /// <summary>Whether the evidence is a comparison with the time before the degradation, which must then be remembered.</summary>
    public bool NeedsBaseline { get; init; }

    /// <summary>The other alerts whose notes would only repeat the finding.</summary>
    public IReadOnlyList<Alert> CoveredAlerts { get; init; } = [];

    public bool Affects(string endpoint) => Finding.DegradedEndpoints.Contains(endpoint);

    /// <summary>Whether the other finding says nothing that this one does not.</summary>
    public bool Repeats(Finding other) => other.Cause is null
        ? other.Endpoint is null && (other.Runbook == Finding.Runbook || CoveredAlerts.Any(alert => alert.Name == other.Runbook))
        : other.Cause == Cause && other.Endpoint == Finding.Endpoint;

    /// <summary>Whether both lead to the same first step.</summary>
    public bool IsSameAs(DegradationEvidence? other) =>
        Cause.Name == other?.Cause.Name && Finding.Endpoint == other.Finding.Endpoint;
}
