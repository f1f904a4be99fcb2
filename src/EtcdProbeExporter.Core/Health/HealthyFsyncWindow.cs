using EtcdProbeExporter.Common;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Etcd.Sampling;
using EtcdProbeExporter.Health.Consensus;
using EtcdProbeExporter.Probing;

namespace EtcdProbeExporter.Health;

/// <summary>
/// A time window in which no member's metrics show a slow fsync. From outside, a write that waits for a disk looks the same as one that
/// waits for the peer network. A write that was slow within this window did not wait for a disk.
/// </summary>
/// <param name="Start">The start of the window, on the monotonic clock.</param>
/// <param name="End">The end of the window, which is the time of the second-latest samples. etcd counts an fsync only when it completes,
/// and those that were running at that time have completed since.</param>
internal sealed record HealthyFsyncWindow(Instant Start, Instant End)
{
    /// <summary>A put that takes this long cannot be explained by several normal fsyncs.</summary>
    private static readonly TimeSpan SlowRequestThreshold = TimeSpan.FromMilliseconds(400);

    /// <summary>
    /// Returns the endpoints of the members that a write may wait for: the leader and the responsive voting members. Returns null unless
    /// every voting member is probed directly and at least two qualify, because a single member has no peers to wait for.
    /// </summary>
    public static IReadOnlyList<string>? FindVoters(ClusterView view) =>
        view.Voters is { Count: > 1 } voters && voters.All(v => v.Endpoint?.Probes.Kind == EndpointKind.Member)
            && voters.Where(v => v.IsResponding || v.Member.Id == view.Leader?.MemberId).ToList() is { Count: > 1 } selected
            ? [.. selected.Select(v => v.Endpoint!.Label)]
            : null;

    /// <summary>Returns the latest window that the histories of all voters share, or null if there is none.</summary>
    public static HealthyFsyncWindow? From(IEnumerable<MemberMetricsHistory> voters)
    {
        var (start, end) = (Instant.Origin, (Instant?)null);
        foreach (var history in voters)
        {
            var samples = history.GetNewestFirst(StorageSamples.SecondSampleDelay).ToList();
            var healthyIntervals = samples.Zip(samples.Skip(1)).TakeWhile(pair => IsDiskHealthy(pair.Second, pair.First)).Count();
            if (history.Error is not null || healthyIntervals == 0)
            {
                return null;
            }

            start = Instant.Max(start, samples[healthyIntervals].RespondedAt);
            end = Instant.Min(end ?? samples[1].RequestedAt, samples[1].RequestedAt);
        }

        return end is { } knownEnd ? new HealthyFsyncWindow(start, knownEnd) : null;
    }

    /// <summary>
    /// Returns whether one of the endpoint's recent puts was slow within this window, and not because of the network path to the endpoint.
    /// A backend commit in progress appears in no metric but blocks Status, so Status must be responsive too.
    /// </summary>
    public bool ContainsSlowPut(EndpointSnapshot endpoint) => endpoint.IsNetworkSlow != true
        && endpoint.FindOperation(ProbeOperation.Status) is { Last.Failure: not FailureReason.Timeout } status
        && status.InFlightDuration < SlowRequestThreshold
        && endpoint.FindOperation(ProbeOperation.Put)?.RecentResults.TakeLast(OperationState.MaxRecentTicks)
            .Any(put => put.Duration >= SlowRequestThreshold && put.SentAt >= Start && put.SentAt + SlowRequestThreshold <= End) == true;

    private static bool IsDiskHealthy(MemberMetricsSample previous, MemberMetricsSample current) =>
        current.WalFsync is not null && current.SlowDiskOperations == previous.SlowDiskOperations
            && (current.HasWalAdvancedSince(previous) || current.HasRespondedToLeaderSince(previous));
}
