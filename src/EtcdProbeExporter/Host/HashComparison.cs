using EtcdProbeExporter.Probes;
using EtcdProbeExporter.Verdicts.Consensus;

namespace EtcdProbeExporter.Host;

/// <summary>
/// Compares the data hashes of all members. A mismatch is reported only if a second comparison confirms it, because a single comparison can
/// coincide with a compaction or with a member that is catching up.
/// </summary>
internal sealed class HashComparison(ClusterProber prober, TimeProvider time)
{
    /// <summary>The delay before a mismatch is confirmed.</summary>
    public static readonly TimeSpan AgainAfter = TimeSpan.FromSeconds(10);

    private static readonly TimeSpan Timeout = TimeSpan.FromMinutes(1); // HashKV scans every key.

    /// <summary>
    /// The comparison interval while the data is known or reported to differ. It is short so that an operator can quickly see whether a
    /// repair worked.
    /// </summary>
    public static readonly TimeSpan Every = TimeSpan.FromSeconds(15);

    /// <summary>The result of the latest comparison, or null if none has run or there were too few comparable hashes.</summary>
    public DataComparison? Newest { get; private set; }

    /// <param name="revision">
    /// Returns a revision that every member has reached, because a future revision cannot be hashed. It returns null if none is known.
    /// </param>
    /// <returns>
    /// The violation, or null if the data matches or could not be compared, and the number of members that returned a hash in the last
    /// comparison.
    /// </returns>
    public async Task<(Violation? Violation, int Members)> CompareAsync(Func<long?> revision, CancellationToken cancellationToken)
    {
        if (await MismatchAsync(revision(), cancellationToken) is { Violation: null } same)
        {
            return same;
        }

        await Task.Delay(AgainAfter, time, cancellationToken);
        return await MismatchAsync(revision(), cancellationToken);
    }

    /// <summary>Runs one comparison only to update <see cref="Newest"/>.</summary>
    public Task LookAsync(long? revision, CancellationToken cancellationToken) => MismatchAsync(revision, cancellationToken);

    private async Task<(Violation? Violation, int Members)> MismatchAsync(long? revision, CancellationToken cancellationToken)
    {
        if (revision is not { } at)
        {
            return (null, 0);
        }

        var hashes = await prober.HashesAsync(at, Timeout, cancellationToken);
        Newest = DataComparison.Of(hashes);
        return (DataComparison.Mismatch(at, hashes), hashes.Count);
    }
}
