using System.Buffers.Binary;
using System.Security.Cryptography;
using System.Text;
using EtcdProbeExporter.Cli;
using Google.Protobuf;

namespace EtcdProbeExporter.Tests.Cli.DbUsage;

/// <summary>
/// Builds a bbolt file with etcd's bucket <c>key</c>. Page 2 is the root bucket, page 3 is a branch, and the leaves start at page 4.
/// The integration tests check the format against real files.
/// </summary>
internal sealed class TestDatabase(int pageSize = TestDatabase.DefaultPageSize)
{
    public const int DefaultPageSize = 4096;
    public const int Branch = 3 * DefaultPageSize;
    public const int FirstLeaf = 4 * DefaultPageSize;

    private readonly List<(byte[] Key, byte[] Value)> _revisions = [];

    public int FreePages { get; init; }

    public string BucketName { get; init; } = "key";

    public static async Task<CliRun> RunAsync(byte[] file, params string[] arguments)
    {
        var path = Path.GetTempFileName();
        try
        {
            await File.WriteAllBytesAsync(path, file);
            using StringWriter output = new();
            using StringWriter error = new();
            var environment = new CliEnvironment(output, error, _ => null, (_, _) => "") { OutputWidth = int.MaxValue };
            var (code, _) = await CliRun.RunAsync(["db-usage", path, .. arguments], environment);
            return new CliRun(code, output.ToString(), error.ToString(), null);
        }
        finally
        {
            File.Delete(path);
        }
    }

    public static byte[] AppendChecksum(byte[] file) => [.. file, .. SHA256.HashData(file)];

    public TestDatabase Put(string key, int valueLength, long version = 1) => Put(Encoding.UTF8.GetBytes(key), valueLength, version);

    public TestDatabase Put(byte[] key, int valueLength, long version = 1) => Add(key, "", message =>
    {
        message.WriteTag(4, WireFormat.WireType.Varint);
        message.WriteInt64(version);
        message.WriteTag(5, WireFormat.WireType.LengthDelimited);
        message.WriteString(new string('V', valueLength));
    });

    public TestDatabase Delete(string key) => Add(Encoding.UTF8.GetBytes(key), "t", _ => { });

    public byte[] Build()
    {
        var leaves = new List<byte>();
        var children = new List<byte>();
        foreach (var entries in _revisions.Chunk(Math.Max(4, _revisions.Count / 50)))
        {
            var id = 4 + (leaves.Count / pageSize);
            children.AddRange([.. new byte[8], .. BitConverter.GetBytes((long)id)]);
            leaves.AddRange(FormatLeaf(id, entries));
        }

        var pageCount = 4 + (leaves.Count / pageSize) + FreePages;
        byte[] bucket = [.. BitConverter.GetBytes(3L), .. new byte[8]];
        return
        [
            .. FormatMeta(0, pageCount), .. FormatMeta(1, pageCount), .. FormatLeaf(2, [(Encoding.UTF8.GetBytes(BucketName), bucket)]),
            .. FormatPage(3, flags: 1, children.Count / 16, [.. children]), .. leaves, .. new byte[FreePages * pageSize],
        ];
    }

    private TestDatabase Add(byte[] key, string mark, Action<CodedOutputStream> writeFields)
    {
        using var bytes = new MemoryStream();
        using var message = new CodedOutputStream(bytes);
        message.WriteTag(1, WireFormat.WireType.LengthDelimited);
        message.WriteBytes(ByteString.CopyFrom(key));
        writeFields(message);
        message.Flush();
        byte[] revision = [.. new byte[8], (byte)'_', .. new byte[8], .. Encoding.UTF8.GetBytes(mark)];
        BinaryPrimitives.WriteInt64BigEndian(revision, _revisions.Count + 2);
        _revisions.Add((revision, bytes.ToArray()));
        return this;
    }

    private byte[] FormatMeta(int id, long pageCount)
    {
        uint[] header = [0xED0CDAED, 2, (uint)pageSize, 0];
        long[] pages = [2, 0, -1, pageCount, id];
        byte[] fields = [.. header.SelectMany(BitConverter.GetBytes), .. pages.SelectMany(BitConverter.GetBytes)];
        var checksum = fields.Aggregate(14695981039346656037, (hash, value) => unchecked((hash ^ value) * 1099511628211));
        return FormatPage(id, flags: 4, count: 0, [.. fields, .. BitConverter.GetBytes(checksum)]);
    }

    private byte[] FormatLeaf(int id, (byte[] Key, byte[] Value)[] entries)
    {
        var elements = new List<int>();
        var data = new List<byte>();
        foreach (var (index, (key, value)) in entries.Index())
        {
            elements.AddRange([0, ((entries.Length - index) * 16) + data.Count, key.Length, value.Length]);
            data.AddRange([.. key, .. value]);
        }

        return FormatPage(id, flags: 2, entries.Length, [.. elements.SelectMany(BitConverter.GetBytes), .. data]);
    }

    private byte[] FormatPage(long id, int flags, int count, byte[] body)
    {
        var overflow = (16 + body.Length - 1) / pageSize;
        byte[] page =
            [.. BitConverter.GetBytes(id), .. BitConverter.GetBytes(flags | (count << 16)), .. BitConverter.GetBytes(overflow), .. body];
        Array.Resize(ref page, (overflow + 1) * pageSize);
        return page;
    }
}
