namespace EtcdProbeExporter.Common.Files;

/// <summary>The metadata of a file in a directory listing.</summary>
internal sealed record ListedFile(string Path, DateTimeOffset ModifiedAt, long Size);

/// <summary>
/// Finds the files that match a pattern. The wildcards <c>*</c> and <c>?</c> match within a file or directory name. Hidden files are
/// skipped, as in a shell. So are the temporary files that copy tools write before renaming them. A call can block indefinitely on a hung
/// network file system; see <see cref="BlockingCall"/>.
/// </summary>
internal static class FileGlob
{
    private static readonly char[] Wildcards = ['*', '?'];

    /// <summary>
    /// Suffixes of files left by an interrupted copy. <c>etcdctl snapshot save</c>, and therefore k3s, uses <c>.part</c> (etcd,
    /// client/v3/snapshot/v3_snapshot.go: SaveWithVersion). rclone uses <c>.partial</c>.
    /// </summary>
    private static readonly string[] TemporarySuffixes = [".part", ".partial", ".tmp"];

    private static readonly EnumerationOptions StrictOptions = new() { IgnoreInaccessible = false };

    /// <summary>Used below a wildcard, which may match an unrelated and unreadable directory such as lost+found.</summary>
    private static readonly EnumerationOptions LenientOptions = new() { IgnoreInaccessible = true };

    /// <summary>
    /// Lists the matching files. Throws <see cref="IOException"/> or <see cref="UnauthorizedAccessException"/> if a directory that the
    /// pattern names explicitly cannot be listed.
    /// </summary>
    /// <param name="pattern">An absolute path.</param>
    public static IReadOnlyList<ListedFile> Find(string pattern)
    {
        var segments = pattern.Split('/', StringSplitOptions.RemoveEmptyEntries);
        IEnumerable<string> directories = ["/"];
        var options = StrictOptions;
        foreach (var segment in segments.SkipLast(1))
        {
            var parents = directories;
            var parentOptions = options; // The queries below run later, when options may have changed.
            if (segment.IndexOfAny(Wildcards) >= 0)
            {
                directories = parents.SelectMany(directory => Directory.EnumerateDirectories(directory, segment, parentOptions));
                options = LenientOptions;
            }
            else
            {
                directories = parents.Select(directory => Path.Combine(directory, segment))
                    .Where(directory => parentOptions == StrictOptions || Directory.Exists(directory));
            }
        }

        return
        [
            .. directories.SelectMany(directory => Directory.EnumerateFiles(directory, segments[^1], options))
                .Where(path => !TemporarySuffixes.Any(suffix => path.EndsWith(suffix, StringComparison.OrdinalIgnoreCase)))
                .Select(path => (Listed: new FileInfo(path), Target: PhysicalPath.Resolve(path)))
                .Where(file => file.Target is not null)
                .DistinctBy(file => file.Target) // A symbolic link to the latest backup must not count as a second file.
                .Select(file => file.Listed.LinkTarget is null ? file.Listed : new FileInfo(file.Target!))
                .Where(file => file.Exists) // The file may have been deleted since it was listed.
                .Select(file => new ListedFile(file.FullName, new DateTimeOffset(file.LastWriteTimeUtc), file.Length)),
        ];
    }
}
