using System.Buffers.Binary;
using System.Globalization;
using System.Text.Json;
using EtcdProbeExporter.Cli.DbUsage;
using EtcdProbeExporter.Etcd;

namespace EtcdProbeExporter.Cli.CheckData;

/// <summary>
/// Reads the member list, the revision and the newest put from a few pages of a database (etcd server/storage/schema/bucket.go). A bucket
/// that is missing counts as empty, because etcd creates the buckets in several transactions.
/// </summary>
internal static class DatabaseReader
{
    /// <summary>Limits the search for the newest put, which a mass deletion buries under tombstones.</summary>
    private const int MaxSearchBytes = 16 << 20;

    /// <summary>A running member commits every 100 ms, and an attempt takes about 1 ms.</summary>
    private const int MaxAttempts = 50;

    /// <summary>Reports damage in the result. Throws <see cref="IOException"/> if the file cannot be read.</summary>
    public static MemberData Read(Stream file, CancellationToken cancellationToken)
    {
        try
        {
            // bbolt reuses a transaction's pages only after the next commit, so an unchanged meta page proves a consistent read.
            var meta = ReadMeta(file);
            for (var attempt = 0; attempt < MaxAttempts; attempt++)
            {
                var data = ReadTransaction(file, meta, cancellationToken);
                var latest = ReadMeta(file);
                if (latest.Transaction == meta.Transaction)
                {
                    return data;
                }

                meta = latest;
            }
        }
        catch (InvalidDataException)
        {
            return new MemberData { Damage = "the file is damaged: it has no valid meta page" };
        }

        throw new IOException("the database changes faster than it can be read; stop the member first");
    }

    public static BoltMeta ReadMeta(Stream file)
    {
        file.Position = 0;
        return BoltMeta.Read(file);
    }

    private static MemberData ReadTransaction(Stream file, BoltMeta meta, CancellationToken cancellationToken)
    {
        var data = new MemberData();
        try
        {
            meta.CheckLength(file.Length);
            var bolt = new BoltFile(file, meta, cancellationToken);
            var buckets = bolt.ReadBuckets();
            data = data with { Members = FindBucket(buckets, "members"u8) is { } members ? ReadMembers(bolt, members) : [] };
            data = data with { RemovedIds = FindBucket(buckets, "members_removed"u8) is { } removed ? ReadRemovedIds(bolt, removed) : [] };
            var compactedRevision = FindBucket(buckets, "meta"u8) is { } state ? ReadCompactedRevision(bolt, state) : 0;
            var (lastRevision, newestPut) = ReadNewest(bolt, FindBucket(buckets, "key"u8));

            // A compaction can remove the last revisions, if they are tombstones (etcd server/storage/mvcc/kvstore.go, restore).
            return data with { Revision = Math.Max(lastRevision, compactedRevision), NewestPut = newestPut };
        }
        catch (InvalidDataException e)
        {
            return data with { Damage = e.Message };
        }
    }

    private static byte[]? FindBucket(List<(byte[] Name, byte[] Header)> buckets, ReadOnlySpan<byte> name)
    {
        foreach (var bucket in buckets)
        {
            if (name.SequenceEqual(bucket.Name))
            {
                return bucket.Header;
            }
        }

        return null;
    }

    private static List<ClusterMember> ReadMembers(BoltFile bolt, byte[] bucket)
    {
        var members = new List<ClusterMember>();
        try
        {
            bolt.VisitBucket(bucket, (_, json) => members.Add(MemberJson.Parse(json)));
        }
        catch (JsonException)
        {
            throw BoltFile.Damaged("the member list has an invalid entry");
        }

        return [.. members.Take(ClusterMember.MaxMembers)];
    }

    /// <summary>Each key is an ID in hexadecimal (etcd server/storage/schema/membership.go, MustDeleteMemberFromBackend).</summary>
    private static List<ulong> ReadRemovedIds(BoltFile bolt, byte[] bucket)
    {
        var ids = new List<ulong>();
        bolt.VisitBucket(bucket, (key, _) =>
        {
            if (!ulong.TryParse(key, NumberStyles.AllowHexSpecifier, CultureInfo.InvariantCulture, out var id))
            {
                throw BoltFile.Damaged("the list of removed members has an invalid entry");
            }

            ids.Add(id);
        });
        return ids;
    }

    private static long ReadCompactedRevision(BoltFile bolt, byte[] bucket)
    {
        long revision = 0;
        bolt.VisitBucket(bucket, (key, value) =>
        {
            if (key.SequenceEqual("finishedCompactRev"u8) && value.Length == StoredRevision.RevisionLength)
            {
                revision = BinaryPrimitives.ReadInt64BigEndian(value);
            }
        });
        return revision;
    }

    private static (long Revision, StoredPut? Put) ReadNewest(BoltFile bolt, byte[]? bucket)
    {
        long revision = 1;
        StoredPut? put = null;
        if (bucket is null)
        {
            return (revision, put);
        }

        bolt.FindLast(bucket, (key, message) =>
        {
            var stored = StoredRevision.Parse(key, message);
            revision = Math.Max(revision, stored.Revision);
            put = stored.IsPut ? new StoredPut(stored.Revision, stored.Key.ToArray(), stored.Value.ToArray()) : null;
            return stored.IsPut || bolt.VisitedBytes > MaxSearchBytes;
        });
        return (revision, put);
    }
}
