using System.Globalization;
using System.Text.Json;
using EtcdProbeExporter.Harness;
using EtcdProbeExporter.Harness.Etcd;
using EtcdProbeExporter.Harness.Exporter;
using EtcdProbeExporter.Harness.Load;
using EtcdProbeExporter.IntegrationTests.Support;
using EtcdProbeExporter.Probing.Quota;

namespace EtcdProbeExporter.IntegrationTests.Probing;

/// <summary>Tests that the probes do not fill the database of a cluster that is not compacted.</summary>
public sealed class PausedPutsTests
{
    private const string Notice = "info EtcdDatabaseQuotaLow: etcd is not being compacted";

    private static readonly string[] SmallQuota = ["--quota-backend-bytes=4194304"];

    [EtcdFact]
    [Trait("Run", "each-release")]
    public async Task Puts_pause_above_a_tenth_of_the_quota_and_resume_after_a_compaction()
    {
        await using var etcd = await EtcdCluster.StartAsync(members: 1, SmallQuota);
        var member = etcd.Members[0];
        await WriteRevisionsAsync(member);
        await BulkKeys.PutRepeatedlyAsync(member, "/etcd-probe/large", 1, new string('x', 4096)); // The first exporter stores it.
        var revision = await etcd.GetRevisionAsync();

        var check = await ExporterProcess.RunAsync(["check", "--endpoints", etcd.Endpoints]);
        check.ExitCode.Should().Be(0, check.Output);
        check.Output.Should().Contain("notice ").And.NotContain("No problems found");

        await using var exporter = await ExporterProcess.StartAsync(
            ["--endpoints", etcd.Endpoints, "--probe.interval", "300ms", "--probe.timeout", "3s"]);
        var findings = await WaitForNoticeAsync(exporter);
        var paused = await exporter.EventuallyAsync(
            s => s.Success(member, "put") == 1 && s.Success(member, "lease") == 1 && s.State(member) == "healthy"
                && s.Text.Samples("etcd_probe_endpoint_large_values_lost").Any(sample => sample.Value == 0),
            "writes, leases and large values are still probed");

        findings.Single(IsNotice).Should().ContainAll("watch probe is paused", "--auto-compaction-mode=periodic");
        (await exporter.GetPageAsync("/")).Should().Contain("<title>NOTICE: ");
        paused.Attempts(member, "watch").Should().Be(0);
        paused.ClusterMetric("puts_paused").Should().Be(1);
        (await etcd.GetRevisionAsync()).Should().Be(revision, "neither check nor the exporter's startup adds a revision");

        await etcd.EtcdctlAsync(["compact", revision.ToString(CultureInfo.InvariantCulture)]);
        var resumed = await exporter.EventuallyAsync(s => s.Success(member, "watch") == 1, "puts produce watch events again");

        (await exporter.GetFindingsAsync()).Should().NotContain(f => IsNotice(f));
        resumed.ClusterMetric("puts_paused").Should().Be(0);
        (resumed.TotalFailures(member) + resumed.Violations).Should().Be(0);
    }

    [EtcdFact]
    [Trait("Run", "each-release")]
    public async Task Running_exporter_with_a_role_for_only_the_prefix_pauses_its_own_puts()
    {
        await using var etcd = await EtcdCluster.StartAsync(members: 1, SmallQuota);
        foreach (var command in ProbeUser.SetupCommands)
        {
            await etcd.EtcdctlAsync(command);
        }

        await using var file = new ConfigurationFile(
            $"clusters: [{{endpoints: [{etcd.Endpoints}], probe: {{interval: 300ms, timeout: 3s, value_size: 16384}}}}]");
        await using var exporter = await ExporterProcess.StartAsync(
            ["--config.file", file.Path, "--user", ProbeUser.Credentials]);

        await WaitForNoticeAsync(exporter);

        var paused = await exporter.EventuallyAsync(s => s.Success(etcd.Members[0], "watch") is null, "the watch probe is paused");
        (paused.Success(etcd.Members[0], "put"), paused.State(etcd.Members[0]), paused.Violations).Should().Be((1, "healthy", 0));
    }

    [EtcdFact]
    public async Task Large_value_is_stored_only_once()
    {
        await using var etcd = await EtcdCluster.StartAsync();
        await using var exporter = await ExporterProcess.StartAsync(
            ["--endpoints", etcd.Endpoints, "--probe.interval", "300ms", "--probe.timeout", "3s"]);

        await exporter.EventuallyAsync(
            s => s.Text.Samples("etcd_probe_endpoint_large_values_lost").Count() == 3, "each endpoint has carried a large value", 90);

        using var large = JsonDocument.Parse(await etcd.EtcdctlAsync(["get", "/etcd-probe/large", "-w", "json"]));
        var stored = large.RootElement.GetProperty("kvs")[0];
        (stored.GetProperty("version").GetInt64(), stored.GetProperty("value").GetBytesFromBase64().Length).Should().Be((1, 4096));
    }

    [EtcdFact("strace")]
    public async Task Hung_disk_is_detected_while_puts_are_paused()
    {
        await using var etcd = await EtcdCluster.StartAsync(arguments: SmallQuota);
        var follower = await etcd.GetFollowerAsync();
        await WriteRevisionsAsync(follower);
        await using var exporter = await ExporterProcess.StartAsync(etcd, timeout: "2s");
        await WaitForNoticeAsync(exporter);

        await using var hang = await follower.DelayFdatasyncAsync(TimeSpan.FromMinutes(1));

        await exporter.EventuallyAsync(
            s => s.State(follower) == "write_stalled" && s.StallLocation(follower) is not null && s.ClusterMetric("writable") == 1,
            "the follower is stalled");
    }

    [EtcdFact]
    [Trait("Run", "each-release")]
    public async Task Write_guard_and_upgrade_check_know_the_quota()
    {
        await using var etcd = await EtcdCluster.StartAsync(members: 1);
        var member = etcd.Members[0];
        await BulkKeys.PutLargeAsync(member, 12);
        await BulkKeys.PutRepeatedlyAsync(member, "small", 100); // Otherwise, the next put would copy a leaf with megabytes of values.
        var quota = await GetDefragmentedSizeAsync(etcd) * 100 / 96;
        await member.StopAsync();
        member.ExtraArguments = [$"--quota-backend-bytes={quota}"];
        member.Start();
        await etcd.WaitForLeaderAsync();
        await using var exporter = await ExporterProcess.StartAsync(etcd);

        await exporter.EventuallyAsync(
            s => s.Text.Samples("etcd_probe_skipped_total").Any(x => x.Has(("reason", "quota_guard")) && x.Value > 0), "puts are skipped");
        await exporter.EventuallyAsync(
            s => s.Text.Value("etcd_probe_member_db_quota_bytes") == quota, "EtcdDatabaseFillingUp can fire without etcd's own metrics");
        var upgrade = await ExporterProcess.RunAsync(["check", "--endpoints", etcd.Endpoints, "--upgrade-to", "3.7.999"]);
        upgrade.Output.Should().MatchRegex(@"9\d%\s+of\s+its\s+quota,\s+and\s+etcd\s+rejects");
    }

    [EtcdTheory]
    [InlineData(64, 2000)]
    [InlineData(4096, 200)]
    public async Task Estimate_matches_the_growth_of_the_database(int valueSize, int count)
    {
        const string Key = "/etcd-probe/endpoint/10.0.0.1:2379";
        const int Writers = 10;
        await using var etcd = await EtcdCluster.StartAsync(members: 1);
        var before = await GetDefragmentedSizeAsync(etcd);

        await Task.WhenAll(Enumerable.Range(0, Writers)
            .Select(_ => BulkKeys.PutRepeatedlyAsync(etcd.Members[0], Key, count / Writers, new string('x', valueSize))));

        var bytesPerPut = (double)(await GetDefragmentedSizeAsync(etcd) - before) / count;
        (RevisionMeter.EstimatePutBytes(Key.Length, valueSize) / bytesPerPut).Should().BeInRange(0.8, 1.25);
    }

    private static bool IsNotice(string finding) => finding.StartsWith(Notice, StringComparison.Ordinal);

    /// <summary>Overwrites a probe key until its revisions, at about 150 bytes each, count as over a tenth of the small quota.</summary>
    private static Task WriteRevisionsAsync(EtcdMember member) =>
        Task.WhenAll(Enumerable.Range(0, 30).Select(_ => BulkKeys.PutRepeatedlyAsync(member, "/etcd-probe/cluster", 100)));

    private static Task<IReadOnlyList<string>> WaitForNoticeAsync(ExporterProcess exporter) => Condition.EventuallyAsync(
        exporter.GetFindingsAsync, findings => findings.Any(IsNotice), TimeSpan.FromSeconds(60), "puts are paused");

    /// <summary>Returns the size after a defragmentation, which commits all writes and drops the free pages.</summary>
    private static async Task<long> GetDefragmentedSizeAsync(EtcdCluster etcd)
    {
        await etcd.EtcdctlAsync(["defrag"]);
        using var status = JsonDocument.Parse(await etcd.EtcdctlAsync(["endpoint", "status", "-w", "json"]));
        return status.RootElement[0].GetProperty("Status").GetProperty("dbSize").GetInt64();
    }
}
