using EtcdProbeExporter.Common;

namespace EtcdProbeExporter.Verdicts;

/// <summary>Summarizes the backup files of a cluster that match one pattern. This type performs no I/O.</summary>
/// <param name="Files">The number of complete backup files, or null if the files could not be listed.</param>
internal sealed record BackupState(string Pattern, int? Files)
{
    /// <summary>A file that was modified more recently than this may still be incomplete.</summary>
    private static readonly TimeSpan Settled = TimeSpan.FromMinutes(1);

    /// <summary>The number of earlier backups in the median. One truncated or manual backup among this many does not skew it.</summary>
    private const int Compared = 7;

    /// <summary>The most recently modified complete backup, or null if there is none.</summary>
    public ListedFile? Newest { get; init; }

    /// <summary>The median size in bytes of the backups before the latest one, or null if there are none.</summary>
    public long? UsualSize { get; init; }

    /// <summary>The reason that the files could not be listed, or null if they were listed.</summary>
    public string? Objection { get; init; }

    /// <param name="files">All files that match the pattern.</param>
    /// <param name="now">The wall-clock time, because file timestamps use that clock.</param>
    public static BackupState Of(string pattern, IEnumerable<ListedFile> files, DateTimeOffset now)
    {
        List<ListedFile> complete =
            [.. files.Where(file => file.Size > 0 && now - file.ModifiedAt >= Settled).OrderByDescending(file => file.ModifiedAt)];
        List<long> before = [.. complete.Skip(1).Take(Compared).Select(file => file.Size).Order()];
        return new BackupState(pattern, complete.Count)
        {
            Newest = complete.FirstOrDefault(),
            UsualSize = before.Count == 0 ? null : before[before.Count / 2],
        };
    }
}
