using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Health.Consensus;

namespace EtcdProbeExporter.Probing.Optional;

/// <summary>
/// Compares the data hashes of all members. A mismatch is reported only if a second comparison confirms it, because a single comparison can
/// coincide with a compaction or with a member that is catching up.
/// </summary>
internal sealed class HashProbe(ClusterProber prober, TimeProvider time)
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

    /// <param name="getRevision">
    /// Returns a revision that every member has reached, because a future revision cannot be hashed. It returns null if none is known.
    /// </param>
    /// <returns>
    /// The violation, or null if the data matches or could not be compared, and the number of members that returned a hash in the last
    /// comparison.
    /// </returns>
    public async Task<(ConsistencyViolation? Violation, int MemberCount)> CompareAsync(
        Func<long?> getRevision, CancellationToken cancellationToken)
    {
        if (await CompareOnceAsync(getRevision(), cancellationToken) is { Violation: null } result)
        {
            return result;
        }

        await Task.Delay(ConfirmationDelay, time, cancellationToken);
        return await CompareOnceAsync(getRevision(), cancellationToken);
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
