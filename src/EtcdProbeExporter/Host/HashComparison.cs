using EtcdProbeExporter.Probes;
using EtcdProbeExporter.Verdicts.Consensus;

namespace EtcdProbeExporter.Host;

/// <summary>
/// Asks all members for the hash of their data. Two comparisons must both fail, at two revisions: one could meet a compaction or a member
/// that is about to catch up.
/// </summary>
internal sealed class HashComparison(ClusterProber prober, TimeProvider time)
{
    /// <summary>Between the two.</summary>
    public static readonly TimeSpan AgainAfter = TimeSpan.FromSeconds(10);

    private static readonly TimeSpan Timeout = TimeSpan.FromMinutes(1); // it scans every key

    /// <summary>
    /// So often while data are known or said to differ: who has repaired a member looks whether it helped.
    /// </summary>
    public static readonly TimeSpan Every = TimeSpan.FromSeconds(15);

    /// <summary>What the newest comparison brought; null: there was none, or too little to compare.</summary>
    public DataComparison? Newest { get; private set; }

    /// <param name="revision">One that every member has by now: none may be asked for one of the future. Null: none is known.</param>
    /// <returns>
    /// Null: they hold the same data, or that is not known; and of how many members the last comparison had a hash.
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

    /// <summary>Compares once more, for <see cref="Newest"/> alone.</summary>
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
