using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Common;
using EtcdProbeExporter.Diagnostics.Model;

namespace EtcdProbeExporter.Diagnostics.Tracking;

/// <summary>The result of searching a <see cref="ClusterWindow"/> for one cause: a finding, and how much it can explain.</summary>
/// <param name="Finding">
/// The finding. Its endpoint is the member to start with, and its degraded endpoints are all members that have the problem.
/// </param>
/// <param name="Latency">The delay that was measured in the resource.</param>
internal sealed record DegradationEvidence(Finding Finding, TimeSpan Latency)
{
    /// <summary>Whether the figures identify a resource. Otherwise, the finding only reports that requests are slow.</summary>
    public bool HasKnownCause => Finding.IsDegradation;

    public bool IsAboutDisk => Finding.Cause?.Target == RemediationTarget.Disk;

    /// <summary>Identifies the degradation from one evaluation to the next.</summary>
    public string Key => Finding.Cause is { IsDegradation: true } cause ? cause.Name : "";

    /// <summary>The position of the search that found the evidence. A cause precedes those that it can produce.</summary>
    public int Position { get; init; }

    /// <summary>Since when the evidence has been found without a pause, or requests through its members have been slow.</summary>
    public Instant Since { get; init; }

    /// <summary>Whether the degradation can hold up heartbeats for long enough that a member loses its leader.</summary>
    public bool CanDelayHeartbeats { get; init; } = true;

    /// <summary>Whether the evidence itself shows that requests wait. Otherwise, a routine operation may have left it.</summary>
    public bool ShowsImpact { get; init; }

    /// <summary>The other alerts whose notes would only repeat the finding.</summary>
    public IReadOnlyList<Alert> CoveredAlerts { get; init; } = [];

    /// <summary>The proposed step, or null if the finding's own step applies.</summary>
    public IWindowStep? Step { get; init; }

    public bool Affects(string endpoint) => Finding.DegradedEndpoints.Contains(endpoint);

    /// <summary>Whether the other finding says nothing that this one does not.</summary>
    public bool Repeats(Finding other) => other.Cause is null
        ? other.Endpoint is null && (other.Alert == Finding.Alert || CoveredAlerts.Contains(other.Alert))
        : other.Cause == Finding.Cause && other.Endpoint == Finding.Endpoint;
}
