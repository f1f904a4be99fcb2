using System.Collections.Immutable;
using EtcdProbeExporter.Common;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Probing;

namespace EtcdProbeExporter.Health;

/// <summary>
/// A time window in which no member's metrics show a slow fsync. From outside, a write that waits for a disk looks the same as one that
/// waits for the peer network. A write that was slow within this window did not wait for a disk.
/// </summary>
/// <param name="Samples">The latest sample of each member, keyed by endpoint.</param>
/// <param name="Start">The start of the window, on the monotonic clock.</param>
/// <param name="End">The end of the window, which is the time of the second-latest samples. etcd counts an fsync only when it completes,
/// and those that were running at that time have completed since.</param>
internal sealed record HealthyFsyncWindow(IReadOnlyDictionary<string, MemberMetricsSample> Samples, Instant Start, Instant End)
{
    /// <summary>A put that takes this long cannot be explained by several normal fsyncs.</summary>
    private static readonly TimeSpan SlowRequestThreshold = TimeSpan.FromMilliseconds(400);

    /// <summary>How long a slow fsync is remembered. A very slow disk does not complete one between every two samples.</summary>
    private static readonly TimeSpan SlowDiskRetention = TimeSpan.FromSeconds(30);

    /// <summary>The endpoints whose member recently counted a slow fsync or backend commit, and the sample that showed it.</summary>
    public ImmutableDictionary<string, MemberMetricsSample> SlowDisks { get; init; } =
        ImmutableDictionary<string, MemberMetricsSample>.Empty;

    /// <summary>
    /// Extends the window. The window restarts if an fsync was slow or may still be running, or if a new endpoint is sampled.
    /// </summary>
    /// <param name="now">The time by which all members had responded.</param>
    public static HealthyFsyncWindow Update(
        HealthyFsyncWindow? previous, IReadOnlyDictionary<string, MemberMetricsSample> samples, Instant now) =>
        previous is not null && samples.All(r => previous.Samples.TryGetValue(r.Key, out var last) && IsDiskHealthy(last, r.Value))
            ? new(samples, previous.Start, previous.Samples.Values.Min(sample => sample.RequestedAt))
            {
                SlowDisks = FindSlowDisks(previous, samples),
            }
            : new(samples, now, now) { SlowDisks = FindSlowDisks(previous, samples) };

    /// <summary>
    /// Returns whether one of the endpoint's recent puts was slow within this window, and not because of the network path to the endpoint.
    /// A backend commit in progress appears in no metric but blocks Status, so Status must be responsive too.
    /// </summary>
    public bool ContainsSlowPut(EndpointSnapshot endpoint) => endpoint.IsNetworkSlow != true
        && endpoint.FindOperation(ProbeOperation.Status) is { Last.Failure: not FailureReason.Timeout } status
        && status.InFlightDuration < SlowRequestThreshold
        && endpoint.FindOperation(ProbeOperation.Put)?.RecentResults.TakeLast(OperationState.MaxRecentTicks)
            .Any(put => put.Duration >= SlowRequestThreshold && put.SentAt >= Start && put.SentAt + SlowRequestThreshold <= End) == true;

    private static ImmutableDictionary<string, MemberMetricsSample> FindSlowDisks(
        HealthyFsyncWindow? previous, IReadOnlyDictionary<string, MemberMetricsSample> samples) =>
        (previous?.SlowDisks ?? ImmutableDictionary<string, MemberMetricsSample>.Empty)
            .Where(slow => samples.GetValueOrDefault(slow.Key)?.RequestedAt - slow.Value.RequestedAt < SlowDiskRetention)
            .ToImmutableDictionary()
            .SetItems(samples.Where(r => r.Value.SlowDiskOperations > previous?.Samples.GetValueOrDefault(r.Key)?.SlowDiskOperations));

    private static bool IsDiskHealthy(MemberMetricsSample previous, MemberMetricsSample current) =>
        current.SlowDiskOperations == previous.SlowDiskOperations
            && (current.HasWalAdvancedSince(previous) || current.HasRespondedToLeaderSince(previous));
}
