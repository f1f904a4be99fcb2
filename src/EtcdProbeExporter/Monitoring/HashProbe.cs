using EtcdProbeExporter.Common;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Health.Consensus;
using EtcdProbeExporter.Probing;

namespace EtcdProbeExporter.Monitoring;

/// <summary>
/// Compares the data hashes of all members. A mismatch is reported only if a second comparison confirms it, because a single comparison can
/// coincide with a compaction or with a member that is catching up.
/// </summary>
/// <param name="getRevision">
/// Returns a revision that every member has reached, because a future revision cannot be hashed. It returns null if none is known.
/// </param>
/// <param name="onViolation">Receives each confirmed mismatch.</param>
internal sealed class HashProbe(
    ClusterContext cluster, ClusterProber prober, Func<long?> getRevision, Action<ConsistencyViolation> onViolation)
{
    /// <summary>The delay before a mismatch is confirmed.</summary>
    public static readonly TimeSpan ConfirmationDelay = TimeSpan.FromSeconds(10);

    private static readonly TimeSpan HashTimeout = TimeSpan.FromMinutes(1); // HashKV scans every key.

    /// <summary>
    /// The comparison interval while the data is known or reported to differ. It is short so that an operator can quickly see whether a
    /// repair worked.
    /// </summary>
    public static readonly TimeSpan RecheckInterval = TimeSpan.FromSeconds(15);

    /// <summary>The result of the latest comparison, or null if none has run or there were too few comparable hashes.</summary>
    public HashComparisonResult? Latest { get; private set; }

    /// <summary>Adds the periodic comparison, if one is configured.</summary>
    /// <param name="phase">The point in the interval at which comparisons start, from 0 to 1.</param>
    public void AddLoops(LoopGroup loops, double phase)
    {
        if (cluster.Probe.HashCheckInterval is { Ticks: > 0 } interval)
        {
            var errorBoundary = cluster.CreateErrorBoundary(ExporterComponent.Hash, "hash comparison");
            ProbeScheduler.AddPeriodicTask(loops, errorBoundary, new(interval, phase), CompareAsync, cluster.Time, cluster.Pauses);
        }
    }

    /// <summary>Compares the hashes and reports a confirmed mismatch.</summary>
    /// <returns>The number of members that returned a hash in the last comparison.</returns>
    public async Task<int> CompareAsync(CancellationToken cancellationToken)
    {
        var result = await CompareOnceAsync(getRevision(), cancellationToken);
        if (result.Violation is not null)
        {
            await Task.Delay(ConfirmationDelay, cluster.Time, cancellationToken);
            result = await CompareOnceAsync(getRevision(), cancellationToken);
        }

        if (result.Violation is { } confirmed)
        {
            onViolation(confirmed);
        }

        return result.MemberCount;
    }

    /// <summary>Runs one comparison only to update <see cref="Latest"/>.</summary>
    public Task RefreshAsync(long? revision, CancellationToken cancellationToken) => CompareOnceAsync(revision, cancellationToken);

    private async Task<(ConsistencyViolation? Violation, int MemberCount)> CompareOnceAsync(
        long? revision, CancellationToken cancellationToken)
    {
        if (revision is not { } knownRevision)
        {
            return (null, 0);
        }

        var hashes = await GetHashesAsync(knownRevision, cancellationToken);
        Latest = HashComparisonResult.Compare(hashes);
        return (HashComparisonResult.FindMismatch(knownRevision, hashes), hashes.Count);
    }

    /// <summary>
    /// Requests the data hash of each member. The requests are sequential because HashKV scans all keys and delays the member's commits
    /// while it runs.
    /// </summary>
    private async Task<IReadOnlyList<MemberHash>> GetHashesAsync(long revision, CancellationToken cancellationToken)
    {
        var hashes = new List<MemberHash>();
        foreach (var endpoint in prober.Endpoints.Where(e => e.Kind.RepresentsMember()))
        {
            if (await GetHashAsync(endpoint, revision, cancellationToken) is { } hash
                && hashes.TrueForAll(h => h.MemberId != hash.MemberId))
            {
                hashes.Add(hash);
            }
        }

        return hashes;
    }

    /// <summary>
    /// Returns the hash of a member's data up to <paramref name="revision"/>, or null if the request fails (for example, on a timeout, a
    /// denied permission or a compacted revision).
    /// </summary>
    private static async Task<MemberHash?> GetHashAsync(EndpointContext endpoint, long revision, CancellationToken cancellationToken)
    {
        var response = await endpoint.Connection.UseAsync(client => client.HashKVAsync(revision, HashTimeout, cancellationToken));
        return response.IsOk && ResponseMetadata.From(response.Message.Header) is { } metadata
            ? new MemberHash(endpoint.Address.Label, metadata.MemberId, response.Message.Hash, response.Message.CompactRevision)
            : null;
    }
}
