namespace EtcdProbeExporter.Cli.DbUsage;

/// <summary>
/// Estimates the size of a bucket after a defragmentation, which copies the entries in order into pages that it fills to 90% (etcd
/// server/storage/backend/backend.go, defragdb). A leaf keeps at least two entries, and takes whole pages (etcd-io/bbolt node.go,
/// splitIndex and spill). Branch pages add about 1%, and are left out.
/// </summary>
internal sealed class DefragmentedSize(int pageSize)
{
    private const double FillPercent = 0.9;
    private const int MinEntriesPerLeaf = 2;

    private long _finishedBytes;
    private long _leafBytes = BoltFile.PageHeaderSize;
    private int _leafEntries;

    public long Bytes => _finishedBytes + ((_leafBytes + pageSize - 1) / pageSize * pageSize);

    /// <summary>Adds the bucket's next entry, whose key and value together have the given length.</summary>
    public void Add(int length)
    {
        var entryBytes = BoltFile.ElementSize + length;
        if (_leafEntries >= MinEntriesPerLeaf && _leafBytes + entryBytes > FillPercent * pageSize)
        {
            _finishedBytes = Bytes;
            _leafBytes = BoltFile.PageHeaderSize;
            _leafEntries = 0;
        }

        _leafBytes += entryBytes;
        _leafEntries++;
    }
}
