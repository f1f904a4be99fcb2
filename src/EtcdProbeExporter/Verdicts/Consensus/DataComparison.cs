using EtcdProbeExporter.Probes;

namespace EtcdProbeExporter.Verdicts.Consensus;

/// <summary>
/// Whether members hold the same data, by their hashes at one revision, and whose differ. The majority is right: what most members have was
/// committed. Pure.
/// </summary>
/// <param name="Members">Of how many a hash could be compared.</param>
/// <param name="Differing">Endpoints of those whose data are not those of most; empty: all agree, or nobody has a majority.</param>
/// <param name="AreSame">All that were compared agree.</param>
internal sealed record DataComparison(int Members, IReadOnlyList<string> Differing, bool AreSame)
{
    /// <summary>Null: there are not two hashes that could be compared.</summary>
    public static DataComparison? Of(IReadOnlyList<MemberHash> hashes)
    {
        var comparable = Comparable(hashes);
        if (comparable.Count < 2)
        {
            return null;
        }

        var most = comparable.GroupBy(h => h.Hash).MaxBy(g => g.Count())!;
        var isMajority = most.Count() > comparable.Count / 2;
        return new DataComparison(
            comparable.Count,
            isMajority ? [.. comparable.Where(h => h.Hash != most.Key).Select(h => h.Endpoint)] : [],
            most.Count() == comparable.Count);
    }

    /// <summary>What is to be said of hashes of that revision that differ; null: they do not.</summary>
    public static Violation? Mismatch(long revision, IReadOnlyList<MemberHash> hashes) => Of(hashes) is { AreSame: false }
        ? new Violation(
            ViolationKind.HashMismatch,
            $"different data at revision {revision}: {string.Join(", ", Comparable(hashes).Select(h => $"{h.Endpoint} {h.Hash:x8}"))}")
        : null;

    // Compaction changes a hash: only those with the compact revision that most of them have are compared.
    private static List<MemberHash> Comparable(IReadOnlyList<MemberHash> hashes) =>
        hashes.GroupBy(h => h.CompactRevision).MaxBy(g => g.Count())?.ToList() ?? [];
}
