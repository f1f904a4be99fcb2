using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Etcd.Connection;
using Etcdserverpb;
using Google.Protobuf;

namespace EtcdProbeExporter.Probing.Quota;

/// <summary>
/// Estimates how much of etcd's database the uncompacted revisions of the probe keys take, whichever exporter wrote them. A key's version
/// counts its puts, so its history is its current version minus its version at the compact revision (etcd api/mvccpb/kv.proto).
/// </summary>
/// <remarks>
/// etcd's KV API does not report the compact revision, but rejects a read below it (etcd server/storage/mvcc/kvstore_txn.go, rangeKeys).
/// Compactions only shrink the history, so the meter searches for a later one only when the history since the last known one exceeds the
/// limit. A read at an old revision fetches one database entry per key. To find it, etcd walks only that key's revisions, in memory (etcd
/// server/storage/mvcc/key_index.go, get), so other clients' history adds no cost. Calls must not overlap.
/// </remarks>
/// <param name="valueSize">The size of the small values. Reads omit the values, so other exporters are assumed to use the same.</param>
internal sealed class RevisionMeter(ProbeKeys keys, int valueSize)
{
    private const int DatabasePageSize = 4096;

    /// <summary>A response fits in one packet, so that it does not block the connection on a path that drops large packets.</summary>
    private const int KeysPerRead = 8;

    /// <summary>Bounds the cost of a measurement. Endpoint keys beyond the first 1,024 are not counted.</summary>
    private const int MaxReadsPerRange = 128;

    /// <summary>The revision of an empty store, which any compaction that removes data makes unreadable.</summary>
    private const long FirstRevision = 1;

    private Baseline _baseline = Baseline.None;
    private (ulong ClusterId, long Revision) _store;
    private long _countedBytes;
    private long _deletedBytes;

    /// <summary>Sends a range request to the cluster.</summary>
    public delegate Task<GrpcCallResult<RangeResponse>> RangeReader(RangeRequest request);

    /// <summary>
    /// Returns the database space of one put. bbolt stores the key and value with about 50 bytes of headers. It splits a full leaf at 90%,
    /// moves at least two more entries to the next leaf, and leaves at least two (bbolt node.go, splitIndex).
    /// </summary>
    public static long EstimatePutBytes(int keySize, int valueSize)
    {
        var entry = keySize + valueSize + 50L;
        var entriesPerLeaf = Math.Max(2, Math.Min(DatabasePageSize * 9 / 10 / entry, (DatabasePageSize / entry) - 2));
        var pagesPerLeaf = (entriesPerLeaf * entry / DatabasePageSize) + 1;
        return pagesPerLeaf * DatabasePageSize / entriesPerLeaf;
    }

    /// <returns>
    /// The revisions, or the failure of a read. A size within <paramref name="limit"/> is an upper bound, because it may include revisions
    /// that have been compacted.
    /// </returns>
    public async Task<GrpcCallResult<ProbeRevisions>> MeasureAsync(RangeReader read, long limit)
    {
        var current = await ReadVersionsAsync(read, revision: 0);
        if (!current.IsOk)
        {
            return current.Failure;
        }

        var (header, versions) = current.Message;
        if (header.ClusterId != _store.ClusterId || header.Revision < _store.Revision)
        {
            SetBaseline(Baseline.None); // The cluster was replaced or restored.
        }

        _store = (header.ClusterId, header.Revision);
        var revisions = Count(versions);
        if (revisions.Bytes <= limit)
        {
            return revisions;
        }

        var (oldest, failure) = await FindOldestRevisionAsync(read, _baseline.Revision, header.Revision);
        if (failure is not null)
        {
            return failure;
        }

        if (oldest == _baseline.Revision)
        {
            return revisions;
        }

        var compacted = await ReadVersionsAsync(read, oldest);
        if (!compacted.IsOk)
        {
            return compacted.Failure;
        }

        SetBaseline(new Baseline(oldest, compacted.Message.Versions));
        return Count(versions);
    }

    private void SetBaseline(Baseline baseline)
    {
        _baseline = baseline;
        _countedBytes = 0;
        _deletedBytes = 0;
    }

    private ProbeRevisions Count(Dictionary<KeyGeneration, long> versions)
    {
        var bytes = (long)versions.Sum(key =>
            (double)key.Key.PutBytes * Math.Max(0, key.Value - _baseline.Versions.GetValueOrDefault(key.Key)));

        // Deleting a key resets its version, but frees no space until the next compaction.
        _deletedBytes += Math.Max(0, _countedBytes - bytes);
        _countedBytes = bytes;
        return new ProbeRevisions(bytes + _deletedBytes, _baseline.Revision > FirstRevision ? _baseline.Revision : null);
    }

    /// <summary>Returns the oldest readable revision in a range. That takes one read if it is still the first, or else about 30.</summary>
    private async Task<(long Revision, GrpcFailure? Failure)> FindOldestRevisionAsync(RangeReader read, long low, long high)
    {
        for (var revision = low; low < high; revision = low + ((high - low) / 2))
        {
            var response = await read(new RangeRequest { Key = keys.Cluster, Revision = revision, KeysOnly = true });
            if (!response.IsOk && !response.Failure.Detail.StartsWith(EtcdErrors.Compacted, StringComparison.Ordinal))
            {
                return (0, response.Failure);
            }

            if (response.IsOk)
            {
                high = revision;
            }
            else
            {
                low = revision + 1;
            }
        }

        return (low, null);
    }

    /// <summary>Reads the versions of the probe keys. The prefix may hold other keys, which are not read.</summary>
    /// <param name="revision">The revision to read at, or 0 for the current one.</param>
    private async Task<GrpcCallResult<KeyVersions>> ReadVersionsAsync(RangeReader read, long revision)
    {
        var versions = new Dictionary<KeyGeneration, long>();
        ResponseHeader? header = null;
        (ByteString From, ByteString End)[] ranges = [(keys.Cluster, ByteString.Empty), keys.EndpointRange];
        foreach (var range in ranges)
        {
            var from = range.From;
            for (var reads = 0; from is not null && reads < MaxReadsPerRange; reads++)
            {
                var response = await read(
                    new RangeRequest { Key = from, RangeEnd = range.End, Revision = revision, Limit = KeysPerRead, KeysOnly = true });
                if (!response.IsOk)
                {
                    return response.Failure;
                }

                header = response.Message.Header;
                foreach (var kv in response.Message.Kvs.Take(KeysPerRead))
                {
                    var putBytes = EstimatePutBytes(kv.Key.Length, valueSize);
                    versions[new KeyGeneration(kv.Key.GetHashCode(), kv.CreateRevision, putBytes)] = kv.Version;
                }

                from = response.Message is { More: true, Kvs: [.., var last] } ? ByteString.CopyFrom([.. last.Key.Span, 0]) : null;
            }
        }

        return new KeyVersions(header ?? new ResponseHeader(), versions);
    }

    /// <summary>Identifies a key from creation to deletion. It holds only a hash, because the server controls the key's size.</summary>
    private readonly record struct KeyGeneration(int KeyHash, long CreateRevision, long PutBytes);

    private sealed record KeyVersions(ResponseHeader Header, Dictionary<KeyGeneration, long> Versions);

    /// <summary>The last known compact revision, and the versions of the keys at that revision.</summary>
    private sealed record Baseline(long Revision, Dictionary<KeyGeneration, long> Versions)
    {
        public static Baseline None => new(FirstRevision, []);
    }
}

/// <summary>The uncompacted revisions of the probe keys.</summary>
/// <param name="Bytes">Their estimated size in the database.</param>
/// <param name="CompactRevision">The last known compact revision, or null if no compaction is known.</param>
internal sealed record ProbeRevisions(long Bytes, long? CompactRevision);
