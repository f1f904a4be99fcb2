using System.Text.Json.Nodes;
using EtcdProbeExporter.Harness.Etcd;
using EtcdProbeExporter.Harness.Exporter;
using EtcdProbeExporter.Harness.Load;
using EtcdProbeExporter.IntegrationTests.Support;

namespace EtcdProbeExporter.IntegrationTests.Cli;

/// <summary>Tests the db-usage subcommand on the files that etcd writes.</summary>
public sealed class DbUsageTests
{
    [EtcdFact]
    [Trait("Run", "quick")]
    [Trait("Run", "each-release")]
    public async Task Figures_match_the_writes_in_a_snapshot_and_in_the_database_file()
    {
        await using var etcd = await EtcdCluster.StartAsync(1);
        var member = etcd.Members[0];
        var snapshot = Path.Combine(etcd.DataDirectory, "snapshot.db");
        var database = Path.Combine(etcd.GetDataDirectory(member), "member/snap/db");

        // bbolt stores a bucket this small inline.
        await etcd.EtcdctlAsync(["put", "/live/a", "12345"]);
        await etcd.EtcdctlAsync(["snapshot", "save", snapshot]);
        GetPrefixes(await RunAsync(snapshot)).Should().Equal(("/live/", 1, 12, 0, 1));

        // These values need overflow pages, and their leaves need a branch page.
        for (var i = 0; i < 6; i++)
        {
            await etcd.EtcdctlAsync(["put", "/busy/a", new string('v', 100_000)]);
        }

        await etcd.EtcdctlAsync(["put", "/gone/a", new string('v', 1000)]);
        await etcd.EtcdctlAsync(["del", "/gone/a"]);
        await etcd.EtcdctlAsync(["snapshot", "save", snapshot]);
        (string, int, int, int, int)[] expected = [("/busy/", 1, 100_007, 500_035, 6), ("/gone/", 0, 0, 1014, 2), ("/live/", 1, 12, 0, 1)];
        GetPrefixes(await RunAsync(snapshot)).Should().Equal(expected);

        var locked = await ExporterProcess.RunAsync(["db-usage", database]);
        locked.ExitCode.Should().Be(2);
        locked.Errors.Should().Contain("locked, likely by a running member");

        await etcd.EtcdctlAsync(["compact", "--physical", $"{await etcd.GetRevisionAsync()}"]);
        await member.StopAsync();
        var compacted = await RunAsync(database);
        GetPrefixes(compacted).Should().StartWith(("/busy/", 1, 100_007, 0, 1));
        ((string?)compacted["cause"]).Should().Be("free_pages");
        ((int)compacted["largest_keys"]![0]!["version"]!).Should().Be(6);
    }

    [EtcdFact]
    [Trait("Run", "each-release")]
    public async Task Snapshot_is_read_after_each_procedure_of_the_runbooks()
    {
        await using var etcd = await EtcdCluster.StartAsync(1);
        var member = etcd.Members[0];
        await etcd.EtcdctlAsync(["put", "/live/a", "12345"]);

        var revisionBump = EtcdRelease.IsOlderThan("3.5") ? 0 : 1_000_000_000;
        await ClusterRestore.RestoreAsync(etcd, await ClusterRestore.SaveSnapshotAsync(etcd), revisionBump);
        await AssertReadAsync("a restore");

        await member.StopAsync();
        member.ExtraArguments = ["--force-new-cluster"];
        member.Start();
        await etcd.WaitForLeaderAsync();
        await AssertReadAsync("forcing a new cluster");

        await etcd.EtcdctlAsync(["put", "/live/a", "54321"]);
        await CompactAsync(etcd);
        await AssertReadAsync("a compaction");

        await etcd.EtcdctlAsync(["defrag"]);
        await AssertReadAsync("a defragmentation");

        async Task AssertReadAsync(string procedure)
        {
            var report = await AnalyzeSnapshotAsync(etcd);
            GetPrefixes(report).Should().Equal([("/live/", 1, 12, 0, 1)], $"the key is the same after {procedure}");
            ((int)report["total"]!["writes"]!).Should().Be(1, $"there is no other key after {procedure}");
        }
    }

    [EtcdFact]
    [Trait("Run", "each-release")]
    public async Task Partly_empty_pages_count_toward_the_space_that_a_defragmentation_frees()
    {
        await using var etcd = await EtcdCluster.StartAsync(1);

        // A compaction removes the lease's revisions from between the values. bbolt merges only pages that are nearly empty.
        for (var round = 0; round < 5; round++)
        {
            for (var i = 0; i < 100; i++)
            {
                await BulkKeys.PutRepeatedlyAsync(etcd.Members[0], $"/data/{round}/{i}", times: 1, new string('v', 200 + (3 * i)));
                await BulkKeys.PutRepeatedlyAsync(etcd.Members[0], "/lease", times: 1, new string('v', 500));
            }

            await CompactAsync(etcd);
        }

        var before = await AnalyzeSnapshotAsync(etcd);
        await etcd.EtcdctlAsync(["defrag"]);
        var after = await AnalyzeSnapshotAsync(etcd);

        var size = (long)before["database_bytes"]!;
        var freed = size - (long)after["database_bytes"]!;
        freed.Should().BeGreaterThan((long)before["free_bytes"]! + (size / 5), "the pages in use must be partly empty");
        ((long)before["reclaimable_bytes"]!).Should().BeCloseTo(freed, (ulong)size / 10);
        ((string?)before["cause"]).Should().Be("free_pages");
        ((string?)before["remedy"]).Should().NotContain("delet");
        ((string?)after["cause"]).Should().Be("live_data");
    }

    private static async Task CompactAsync(EtcdCluster etcd) =>
        await etcd.EtcdctlAsync(["compact", "--physical", $"{await etcd.GetRevisionAsync()}"]);

    private static async Task<JsonNode> AnalyzeSnapshotAsync(EtcdCluster etcd) =>
        await RunAsync(await ClusterRestore.SaveSnapshotAsync(etcd));

    private static async Task<JsonNode> RunAsync(string file)
    {
        var (code, output, errors) = await ExporterProcess.RunAsync(["db-usage", file, "-o", "json"]);
        (code, errors).Should().Be((0, ""));
        return JsonNode.Parse(output)!;
    }

    private static IEnumerable<(string Prefix, int Keys, int Live, int History, int Writes)> GetPrefixes(JsonNode report) =>
        report["prefixes"]!.AsArray().Select(row =>
            ((string)row!["prefix"]!, (int)row["keys"]!, (int)row["live_bytes"]!, (int)row["history_bytes"]!, (int)row["writes"]!));
}
