using System.Globalization;
using System.Text.RegularExpressions;
using EtcdProbeExporter.Common.Files;
using EtcdProbeExporter.Parsing;

namespace EtcdProbeExporter.Cli.CheckData;

/// <summary>The files of one member (etcd server/storage/datadir/datadir.go). Every method blocks while the disk hangs.</summary>
/// <param name="Exists">Whether the directory exists. If it does not, etcd creates it.</param>
internal sealed partial record DataLocation(string Database, string WalDirectory, bool Exists)
{
    /// <param name="directory">A data directory, or the <c>member</c> directory of one under any name.</param>
    public static DataLocation Find(string directory, string? walDirectory)
    {
        var names = DirectoryListing.GetNames(directory);
        var isMemberDirectory = names is not null && names.Contains("snap") && !names.Contains("member");
        var member = isMemberDirectory ? directory : Path.Join(directory, "member");
        return new DataLocation(Path.Join(member, "snap", "db"), walDirectory ?? Path.Join(member, "wal"), names is not null);
    }

    /// <summary>Returns a subdirectory that has a database, or null. The shell functions' own copies do not count.</summary>
    public static string? FindNested(string directory) => (DirectoryListing.GetNames(directory) ?? [])
        .Where(name => !OwnDirectoryName().IsMatch(name))
        .Order(StringComparer.Ordinal)
        .Select(name => Path.Join(directory, name))
        .FirstOrDefault(path => DirectoryListing.HasFile(path, "member/snap/db") || DirectoryListing.HasFile(path, "snap/db"));

    /// <summary>Reports damage in the result, and throws if a file cannot be read.</summary>
    public MemberData Read(CancellationToken cancellationToken)
    {
        // A member that is starting creates the database first, and writes to it only once the WAL exists.
        var data = ReadDatabase(cancellationToken);
        var walFiles = ListFiles(WalDirectory, ".wal");
        if (walFiles.Count == 0)
        {
            return DescribeWithoutWal(data);
        }

        data ??= new MemberData { Damage = $"{QuotedText.QuoteIfNeeded(Database)} is missing or empty" };
        try
        {
            using var file = OpenWal(walFiles[^1]);
            data = data with { Wal = WalHeader.Read(file) };
        }
        catch (InvalidDataException e)
        {
            return data with { Damage = $"{QuotedText.QuoteIfNeeded(walFiles[^1])}: {e.Message}" };
        }

        if (!data.Wal.HasNeverJoined)
        {
            return data.Members.Any(member => member.ClientUrls.Count == 0) ? AddPublishedUrls(data, walFiles) : data;
        }

        // A restore of etcd 3.4 leaves the previous cluster's members in the database.
        return data.Members.Any(member => member.ClientUrls.Count > 0) ? data with { Members = [] } : data;
    }

    /// <summary>Returns the paths, oldest first. A name is a sequence number or a term, and then a raft index, in fixed width.</summary>
    private static List<string> ListFiles(string directory, string extension) =>
    [
        .. (DirectoryListing.GetNames(directory) ?? [])
            .Where(name => name.EndsWith(extension, StringComparison.Ordinal) && NumberedName().IsMatch(name))
            .Order(StringComparer.Ordinal)
            .Select(name => Path.Join(directory, name)),
    ];

    private static ulong GetIndex(string path) =>
        ulong.Parse(NumberedName().Match(Path.GetFileName(path)).Groups[1].ValueSpan, NumberStyles.HexNumber, CultureInfo.InvariantCulture);

    private static BufferedStream OpenWal(string path) => new(UnlockedFile.OpenRead(path));

    [GeneratedRegex(@"^[0-9a-f]{16}-([0-9a-f]{16})\.[a-z]+$")]
    private static partial Regex NumberedName();

    [GeneratedRegex(@"^(member$|member\.old-|restore-)")]
    private static partial Regex OwnDirectoryName();

    private MemberData AddPublishedUrls(MemberData data, List<string> walFiles)
    {
        var search = new PublishedUrls(data.Members);
        ulong snapshotIndex = 0;
        if (ListFiles(Path.GetDirectoryName(Database)!, ".snap") is [.., var snapshot])
        {
            using var file = UnlockedFile.OpenRead(snapshot);
            search.SearchSnapshot(file);
            snapshotIndex = GetIndex(snapshot);
        }

        var firstAfterSnapshot = Math.Max(0, walFiles.FindLastIndex(path => GetIndex(path) <= snapshotIndex));
        foreach (var path in walFiles.Skip(firstAfterSnapshot).TakeWhile(_ => !search.HasAll))
        {
            using var file = OpenWal(path);
            search.SearchWal(file);
        }

        // Current releases store the member's own URL. A long WAL must not keep their data from being recognized as emptied.
        var lacksOwnUrl = data.OwnRow is { ClientUrls.Count: 0 };
        var found = data with { Members = search.Members, MayLackClientUrls = lacksOwnUrl && search.IsIncomplete };
        return found with { HasServedOnlyInV2Store = lacksOwnUrl && found.HasServed };
    }

    /// <summary>A start that fails before it has joined a cluster leaves a database without content.</summary>
    private MemberData DescribeWithoutWal(MemberData? data)
    {
        if (data is null or { Damage: null, Revision: 1, Members.Count: 0 })
        {
            return new MemberData();
        }

        var directory = QuotedText.QuoteIfNeeded(WalDirectory);
        return data with { Damage = $"the member has a database, but {directory} has no WAL file; check --wal-dir and its volume" };
    }

    /// <summary>Returns null if there is no database.</summary>
    private MemberData? ReadDatabase(CancellationToken cancellationToken)
    {
        try
        {
            using var file = UnlockedFile.OpenRead(Database);
            if (file.Length == 0)
            {
                return null;
            }

            var data = DatabaseReader.Read(file, cancellationToken);
            return data.Damage is null ? data : data with { Damage = $"{QuotedText.QuoteIfNeeded(Database)}: {data.Damage}" };
        }
        catch (FileNotFoundException)
        {
            return null;
        }
    }
}
