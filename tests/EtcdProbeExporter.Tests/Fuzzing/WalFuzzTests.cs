using EtcdProbeExporter.Cli.CheckData;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Tests.Cli.CheckData;
using EtcdProbeExporter.Tests.Cli.DbUsage;

namespace EtcdProbeExporter.Tests.Fuzzing;

/// <summary>Runs the readers of <c>check-data</c> on random and on randomly damaged files.</summary>
public sealed class WalFuzzTests
{
    [Fact]
    public void Intact_WAL_yields_its_IDs_and_whether_a_leader_wrote_to_it() => Fuzz.Run(2000, random =>
    {
        var (file, expected) = CreateWal(random);

        using var stream = new MemoryStream([.. file, .. new byte[random.Next(20)]]);

        WalHeader.Read(stream).Should().Be(expected);
    });

    [Fact]
    public void Damaged_WAL_is_reported_or_yields_the_right_IDs() => Fuzz.Run(20_000, random =>
    {
        var (file, expected) = CreateWal(random);
        using var stream = new MemoryStream(Damage(random, file));

        WalHeader? header = null;
        var error = Record.Exception(() => header = WalHeader.Read(stream));

        if (header is null)
        {
            error.Should().BeOfType<InvalidDataException>();
            return;
        }

        (header.ClusterId, header.MemberId).Should().Be((expected.ClusterId, expected.MemberId));
    });

    [Fact]
    public void Search_for_client_URLs_survives_any_damage() => Fuzz.Run(20_000, random =>
    {
        var file = new TestWal(1, 2).Entry(term: 1).Publish(2, "http://a:1").State(term: 2).Publish(3, "http://b:1").Build();
        using var stream = new MemoryStream(Damage(random, file));
        var search = new PublishedUrls([new(2, "a", [], IsLearner: false), new(3, "b", [], IsLearner: false)]);

        search.SearchWal(stream);
        stream.Position = 0;
        search.SearchSnapshot(stream);

        search.Members.Select(member => member.Id).Should().Equal(2, 3);
    });

    [Fact]
    public void Damaged_database_yields_a_revision_or_its_damage() => Fuzz.Run(3000, random =>
    {
        var database = new TestDatabase(pageSize: 1024).Put("/a", random.Next(400));
        for (var remaining = random.Next(10); remaining > 0; remaining--)
        {
            database.Delete("/b");
        }

        var file = database.Build();
        file[(random.Next(file.Length / 1024) * 1024) + random.Next(120)] = (byte)random.Next(256);
        using var stream = new MemoryStream(file);

        var data = DatabaseReader.Read(stream, CancellationToken.None);

        (data.Revision is null).Should().Be(data.Damage is not null);
    });

    private static (byte[] File, WalHeader Header) CreateWal(Random random)
    {
        var clusterId = (ulong)random.NextInt64(1, long.MaxValue) << random.Next(2);
        var memberId = (ulong)random.NextInt64(1, long.MaxValue) << random.Next(2);
        var wal = new TestWal(clusterId, memberId, (uint)random.Next()).Snapshot(term: 0);
        var bootstrapEntries = random.Next(4);
        for (var i = 0; i < bootstrapEntries; i++)
        {
            wal.Entry(term: 1, new byte[random.Next(30)]).State((ulong)random.Next(9));
        }

        var hasJoined = random.Next(2) == 0;
        if (hasJoined)
        {
            _ = random.Next(2) == 0 ? wal.Snapshot(term: 2) : wal.Entry(term: 2, new byte[random.Next(50) == 0 ? 70_000 : 5]);
        }

        return (wal.Build(), new WalHeader(new EtcdId(clusterId), new EtcdId(memberId), bootstrapEntries > 0 && !hasJoined));
    }

    private static byte[] Damage(Random random, byte[] file)
    {
        for (var remaining = random.Next(1, 4); remaining > 0; remaining--)
        {
            file[random.Next(Math.Min(file.Length, 300))] = random.GetItems<byte>([0, 1, 0x80, 0xff, (byte)random.Next(256)], 1)[0];
        }

        return random.Next(4) == 0 ? file[..random.Next(file.Length)] : file;
    }
}
