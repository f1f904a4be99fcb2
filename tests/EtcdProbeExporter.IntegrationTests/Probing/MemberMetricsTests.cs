using System.Text.Json;
using EtcdProbeExporter.Harness;
using EtcdProbeExporter.Harness.Etcd;
using EtcdProbeExporter.Harness.Exporter;
using EtcdProbeExporter.Harness.Load;
using EtcdProbeExporter.Harness.Network;
using EtcdProbeExporter.IntegrationTests.Support;

namespace EtcdProbeExporter.IntegrationTests.Probing;

/// <summary>Tests the figures that the exporter derives from the metrics of real members.</summary>
public sealed class MemberMetricsTests
{
    /// <summary>The names and bucket bounds of etcd's metrics depend on the release.</summary>
    [EtcdFact("strace")]
    [Trait("Run", "each-release")]
    public async Task Check_reports_the_figures_of_slow_disks()
    {
        await using var etcd = await EtcdCluster.StartAsync();
        await using var first = await etcd.Members[0].DelayFdatasyncAsync(TimeSpan.FromMilliseconds(400));
        await using var second = await etcd.Members[1].DelayFdatasyncAsync(TimeSpan.FromMilliseconds(400));
        await using var third = await etcd.Members[2].DelayFdatasyncAsync(TimeSpan.FromMilliseconds(400));

        // etcd records the first peer RTT five seconds after it starts.
        await Task.WhenAll(etcd.Members.Select(m => WaitForMetricAsync(m, "etcd_network_peer_round_trip_time_seconds_count", above: 0)));

        var (_, output, errors) = await ExporterProcess.RunAsync(["check", "-o", "json", "--endpoints", etcd.Endpoints]);

        output.Should().NotBeEmpty(errors);
        GetFigures(output).Should().HaveCount(3).And.AllSatisfy(member =>
        {
            member.GetProperty("wal_fsync_p99_seconds").GetDouble().Should().BeGreaterThan(0.35);
            member.GetProperty("backend_commit_p99_seconds").GetDouble().Should().BeGreaterThan(0.7, "a commit has two fsyncs");
            string[] others = ["window_seconds", "cpu_cores", "resident_memory_bytes", "writes_per_second", "open_files", "max_open_files"];
            others.Should().AllSatisfy(name => member.GetProperty(name).GetDouble().Should().BePositive(name));
            member.GetProperty("leader_changes").ValueKind.Should().Be(JsonValueKind.Number);
            member.GetProperty("peers")[0].GetProperty("round_trip_p99_seconds").ValueKind.Should().Be(JsonValueKind.Number);
        });
    }

    [EtcdFact]
    [Trait("Run", "each-release")]
    public async Task Database_that_is_full_of_old_revisions_needs_compaction()
    {
        await using var etcd = await EtcdCluster.StartAsync(1, ["--quota-backend-bytes", "20971520"]);
        await BulkKeys.PutRepeatedlyAsync(etcd.Members[0], "key", 170, new string('x', 100_000));
        await WaitForMetricAsync(etcd.Members[0], "etcd_mvcc_db_total_size_in_use_in_bytes", above: 170 * 100_000);

        var (_, output, _) = await ExporterProcess.RunAsync(["check", "-o", "json", "--endpoints", etcd.Endpoints]);

        output.Should().Contain("\"not_compacted\"");
    }

    /// <summary>Such a member responds only to MemberList, so check never learns what kind of server it is.</summary>
    [EtcdFact("strace")]
    public async Task Check_has_the_figures_of_a_member_whose_disk_blocks_Status()
    {
        await using var etcd = await EtcdCluster.StartAsync();
        var member = await etcd.GetFollowerAsync();
        await using var hang = await member.DelayBackendFsyncAsync(TimeSpan.FromMinutes(5));
        await etcd.EtcdctlAsync(["put", "a", "b"], etcd.Members.First(other => other != member).Endpoint);

        await Condition.EventuallyAsync(
            async () => await EtcdCluster.TryGetRevisionAsync(member) is null, TimeSpan.FromSeconds(60), "Status is blocked");

        var (_, output, _) = await ExporterProcess.RunAsync(
            ["check", "-o", "json", "--endpoints", etcd.Endpoints, "--probe.timeout", "2s"]);

        output.Should().Contain("\"kind\": null");
        GetFigures(output).Should().HaveCount(3).And.OnlyContain(figures => figures.ValueKind == JsonValueKind.Object, output);
    }

    [EtcdFact]
    public async Task Relayed_scrapes_update_the_figures_between_the_exporters_own_samples()
    {
        await using var etcd = await EtcdCluster.StartAsync(1);
        await using var exporter = await ExporterProcess.StartAsync(["--endpoints", etcd.Endpoints]);

        // The exporter itself samples at the start, five seconds later, and then not for a minute.
        await Condition.EventuallyAsync(
            async () =>
            {
                await exporter.GetPageAsync($"/etcd/metrics?cluster=default&endpoint={etcd.Members[0].Endpoint}");
                return GetFigures(await exporter.GetPageAsync("/api/v1/status")) is [{ ValueKind: JsonValueKind.Object } member]
                    && member.GetProperty("window_seconds") is { ValueKind: JsonValueKind.Number } window && window.GetDouble() > 9;
            },
            TimeSpan.FromSeconds(60),
            "the window grows");
    }

    [EtcdFact]
    public async Task Unreadable_metrics_are_reported_with_the_setting_and_fail_nothing()
    {
        await using var etcd = await EtcdCluster.StartAsync(1);
        await using var file = new ConfigurationFile(
            $"clusters: [{{name: a, endpoints: [{{url: '{etcd.Endpoints}', metrics_url: 'http://{etcd.Endpoints}/missing'}}]}}]");
        await using var values = ConfigurationFile.CreateHighThresholds();

        var (code, output, _) = await ExporterProcess.RunAsync(["check", "--config.file", file.Path, "--rules.values", values.Path]);

        code.Should().Be(0, output);
        output.Should().Contain("HTTP 404").And.Contain("metrics_url");
    }

    private static Task WaitForMetricAsync(EtcdMember member, string metric, double above) => Condition.EventuallyAsync(
        async () => ExpositionText.Parse(await PlainHttp.TryGetAsync($"http://{member.Endpoint}/metrics") ?? "")
            .Samples(metric).Any(sample => sample.Value > above),
        TimeSpan.FromSeconds(60),
        $"{metric} of {member.Name} exceeds {above}");

    private static List<JsonElement> GetFigures(string status) =>
    [
        .. JsonElement.Parse(status).GetProperty("clusters")[0].GetProperty("endpoints").EnumerateArray()
            .Select(endpoint => endpoint.GetProperty("member_metrics")),
    ];
}
