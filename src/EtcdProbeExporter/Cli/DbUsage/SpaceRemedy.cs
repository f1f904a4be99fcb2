using static EtcdProbeExporter.Diagnostics.Model.DisplayFormat;

namespace EtcdProbeExporter.Cli.DbUsage;

/// <summary>Says what would free space in a database. A file does not reveal the quota, so the text never assumes a problem.</summary>
/// <param name="Cause">The value of the JSON field <c>cause</c>.</param>
internal sealed record SpaceRemedy(string Cause, string Text)
{
    /// <summary>The approximate bytes that a revision needs besides its key and value. They dominate if values are tiny.</summary>
    private const int RevisionOverhead = 50;

    /// <summary>The share of the database from which history counts as the cause, even next to more live data.</summary>
    private const double MinHistoryShare = 0.2;

    /// <summary>Stopping a client is an outage for someone, and is needless if the database took months to fill.</summary>
    private const string WriterAdvice =
        "If the database filled up within hours, or fills up again after a repair, slow or stop the writer.";

    /// <summary>Chooses a remedy for the whole database. Live data is the cause only if there is little history.</summary>
    public static SpaceRemedy Choose(DatabaseContents contents, UsageRanking ranking)
    {
        var size = contents.Meta.DatabaseBytes;

        // No quota is this small, and the shares of a few pages mean nothing.
        if (size < 100_000)
        {
            return new SpaceRemedy("none", "The database is nearly empty, so there is no space to free.");
        }

        var liveSpace = (long)(contents.RevisionBytes * GetLiveShare(ranking.Scope));
        var historySpace = contents.RevisionBytes - liveSpace;
        var metadataSpace = size - contents.RevisionBytes - contents.ReclaimableBytes;
        var gain = $"Compacting and then defragmenting would free about {FormatBytes(historySpace + contents.ReclaimableBytes)}.";
        if (metadataSpace > size / 2)
        {
            var metadata = "Most of the space is etcd's own records, likely leases. Defragmenting would free it after they have expired.";
            return new SpaceRemedy("metadata", $"{metadata} {WriterAdvice}");
        }

        var isMostlyLive = liveSpace > size / 2;
        var liveLocation = Locate(ranking, prefix => prefix.LiveBytes, key => key.LiveBytes);
        var liveData = $"The rest is live data and its overhead{liveLocation}, which only deleting keys would free "
            + "(with kubectl if an API server owns them).";
        var rest = isMostlyLive ? $" {liveData}" : "";

        // A cluster's ordinary data can take most of the quota, and a busy writer's history the rest.
        if (isMostlyLive && historySpace < MinHistoryShare * size)
        {
            return new SpaceRemedy("live_data", $"{gain}{rest} {WriterAdvice}");
        }

        var (cause, description) = contents.ReclaimableBytes > historySpace ? DescribeFreeSpace(contents) : DescribeHistory(ranking);
        return new SpaceRemedy(cause, $"{gain} {description}{rest} {WriterAdvice}");
    }

    private static double GetLiveShare(PrefixUsage all)
    {
        double liveWeight = all.LiveBytes + ((long)all.LiveKeys * RevisionOverhead);
        double totalWeight = all.Bytes + (all.Writes * RevisionOverhead);
        return liveWeight / Math.Max(totalWeight, 1);
    }

    /// <summary>
    /// This text names no key. A version counts the puts of a key's whole life, so an old leader election lease would take the blame.
    /// </summary>
    private static (string Cause, string Description) DescribeFreeSpace(DatabaseContents contents) =>
        ("free_pages", $"Defragmenting alone would free {FormatBytes(contents.ReclaimableBytes)} in free and partly empty pages.");

    private static (string Cause, string Description) DescribeHistory(UsageRanking ranking)
    {
        const string AutoCompaction = "Unless an API server compacts this cluster, auto-compaction would limit the history.";
        if (ranking.Scope.DeletedBytes > ranking.Scope.HistoryBytes / 2)
        {
            var deletedLocation = Locate(ranking, prefix => prefix.DeletedBytes, key => key.Exists ? 0 : key.HistoryBytes);
            return ("deleted_keys", $"Most of that is the history of deleted keys{deletedLocation}. {AutoCompaction}");
        }

        var location = Locate(ranking, prefix => prefix.HistoryBytes, key => key.HistoryBytes);
        return ("history", $"Most of that is history{location}. {AutoCompaction}");
    }

    /// <summary>Names the key, or else the longest prefix, that has more than half of some kind of bytes.</summary>
    private static string Locate(UsageRanking ranking, Func<PrefixUsage, long> measurePrefix, Func<KeyUsage, long> measureKey)
    {
        var half = measurePrefix(ranking.Scope) / 2;
        if (ranking.LargestKeys.Find(key => measureKey(key) > half) is { } dominantKey)
        {
            return $", mainly in the key {KeyText.Format(dominantKey.Key)}";
        }

        var dominant = ranking.Prefixes.Where(prefix => measurePrefix(prefix) > half).MaxBy(prefix => prefix.Prefix.Length);
        return dominant is null ? "" : $", mainly under {KeyText.Format(dominant.Prefix.Span)}";
    }
}
