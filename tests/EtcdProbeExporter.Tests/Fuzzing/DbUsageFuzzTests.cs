using System.Text.Json.Nodes;
using EtcdProbeExporter.Cli.DbUsage;
using EtcdProbeExporter.Tests.Cli.DbUsage;

namespace EtcdProbeExporter.Tests.Fuzzing;

/// <summary>Runs <c>db-usage</c> on random keys and on randomly damaged files.</summary>
public sealed class DbUsageFuzzTests
{
    [Fact]
    public void Damaged_file_is_reported_or_read_but_never_crashes() => Fuzz.Run(3000, random =>
    {
        var database = new TestDatabase(pageSize: 1024);
        for (var i = 0; i < 20; i++)
        {
            var key = $"/{random.Next(3)}/{random.Next(3)}";
            database.Put(key, random.Next(400)).Delete(key);
        }

        // The headers and element tables are at the start of a page.
        var file = database.Build();
        for (var remaining = random.Next(1, 4); remaining > 0; remaining--)
        {
            var offset = (random.Next(file.Length / 1024) * 1024) + random.Next(120);
            file[offset] = random.GetItems<byte>([0, 1, 2, 3, 0xff, (byte)random.Next(256)], 1)[0];
        }

        var run = TestDatabase.RunAsync(file).GetAwaiter().GetResult();

        run.ExitCode.Should().BeOneOf([0, 2], run.Error);
        run.Output.Should().NotMatchRegex(@"[\p{C}-[\n]]");
    });

    [Fact]
    public void Every_prefix_has_the_totals_of_the_keys_that_start_with_it() => Fuzz.Run(300, random =>
    {
        var database = new TestDatabase();
        var puts = new List<(byte[] Key, int Size)>();
        for (var i = 0; i < 200; i++)
        {
            byte[] key = [.. "/shared/"u8[..(8 * random.Next(2))], .. random.GetItems("aa/-:1\0"u8, random.Next(1, 8))];
            var valueLength = random.Next(50);
            database.Put(key, valueLength);
            puts.Add((key, key.Length + valueLength));
        }

        var run = TestDatabase.RunAsync(database.Build(), "-o", "json").GetAwaiter().GetResult();

        var prefixes = JsonNode.Parse(run.Output)!["prefixes"]!.AsArray();
        prefixes.Select(row => (string?)row!["prefix"]).Should().NotBeEmpty().And.OnlyHaveUniqueItems();
        foreach (var row in prefixes)
        {
            var prefix = KeyText.Parse((string)row!["prefix"]!);
            var matching = puts.FindAll(put => put.Key.AsSpan().StartsWith(prefix));
            var live = matching.GroupBy(put => Convert.ToHexString(put.Key), (_, same) => same.Last().Size).ToList();
            ((int)row["keys"]!, (int)row["live_bytes"]!, (int)row["history_bytes"]!, (int)row["writes"]!).Should()
                .Be((live.Count, live.Sum(), matching.Sum(put => put.Size) - live.Sum(), matching.Count));
        }
    });
}
