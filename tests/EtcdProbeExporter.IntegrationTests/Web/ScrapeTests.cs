using EtcdProbeExporter.Harness;
using EtcdProbeExporter.Harness.Exporter;
using EtcdProbeExporter.Harness.Network;
using EtcdProbeExporter.Harness.Processes;
using EtcdProbeExporter.IntegrationTests.Support;

namespace EtcdProbeExporter.IntegrationTests.Web;

/// <summary>Tests the exporter's HTTP interface as Prometheus and other clients use it, including config reloads.</summary>
public sealed class ScrapeTests(SharedCluster shared) : IClassFixture<SharedCluster>
{
    [EtcdFact("promtool")]
    public async Task Live_scrape_passes_promtool_check_metrics()
    {
        var etcd = await shared.GetAsync();
        await using var exporter = await ExporterProcess.StartAsync(etcd);
        using var response = await exporter.GetAsync("/metrics");
        var file = Path.GetTempFileName();
        await File.WriteAllTextAsync(file, await response.Content.ReadAsStringAsync());

        var lint = await RunningProcess.RunAsync("sh", ["-c", $"promtool check metrics < {file} 2>&1"]);

        File.Delete(file);
        lint.Trim().Should().BeEmpty();
        response.Content.Headers.ContentType!.ToString().Should().Be("text/plain; version=0.0.4; charset=utf-8");
    }

    [ToolFact]
    public async Task Counters_and_endpoint_series_exist_before_the_endpoint_responds()
    {
        await using var exporter = await ExporterProcess.StartAsync(
            ["--endpoints", $"127.0.0.1:{Ports.Next()}", "--probe.interval", "1s", "--probe.timeout", "1s"]);

        var scrape = await exporter.ScrapeAsync();

        scrape.Text.Value("etcd_probe_endpoint_configured", ("source", "configured")).Should().Be(1);
        scrape.Text.Samples("etcd_probe_failures_total").Should()
            .HaveCount(15 + 14 + 9 + 8 + 9 + 15, "DNS and TLS reasons do not apply, and write errors apply only to puts");
        scrape.Text.Samples("etcd_probe_skipped_total").Should().HaveCount(4 + (4 * 2) + 1);
        scrape.Text.Samples("etcd_probe_member_info").Should().BeEmpty("no member has responded");
        scrape.Text.Samples("etcd_probe_last_success_timestamp_seconds").Should().BeEmpty("nothing has succeeded");
        scrape.ClusterMetric("writable").Should().Be(0);
    }

    [EtcdFact]
    [Trait("Run", "quick")]
    public async Task Reload_adds_a_cluster_keeps_existing_counters_and_rejects_an_invalid_file()
    {
        var etcd = await shared.GetAsync();
        var member = etcd.Members[0];
        var first = $"clusters:\n  - {{ name: a, endpoints: [{member.Endpoint}], probe: {{ interval: 1s, timeout: 2s }} }}\n";
        await using var file = new ConfigurationFile(first);
        await using var exporter = await ExporterProcess.StartAsync(["--config.file", file.Path, "--web.enable-lifecycle"]);
        double CountPuts(Scrape s, string cluster) => s.Text.Value(
            "etcd_probe_attempts_total", ("etcd_cluster", cluster), ("operation", "put"), ("etcd_endpoint", member.Endpoint)) ?? -1;
        await exporter.EventuallyAsync(s => CountPuts(s, "a") >= 3, "three puts");

        file.Write(first + $"  - {{ name: b, endpoints: [{member.Endpoint}], probe: {{ interval: 1s, timeout: 2s }} }}\n");
        using (var reloaded = await exporter.PostAsync("/-/reload"))
        {
            ((int)reloaded.StatusCode).Should().Be(200);
        }

        var both = await exporter.EventuallyAsync(s => CountPuts(s, "b") >= 1, "the new cluster is probed");
        CountPuts(both, "a").Should().BeGreaterThanOrEqualTo(3, "the counters of the existing cluster are kept");

        file.Write(first + "    unknown_key: 1\n");
        using (var rejected = await exporter.PostAsync("/-/reload"))
        {
            ((int)rejected.StatusCode).Should().Be(500);
            (await rejected.Content.ReadAsStringAsync()).Should().Contain("config reload failed; keeping the previous config");
        }

        (await exporter.ScrapeAsync()).Text.Value("etcd_probe_exporter_config_last_reload_successful").Should().Be(0);
        await Condition.EventuallyAsync(
            exporter.GetFindingsAsync,
            findings => findings.Any(f => f.StartsWith("info EtcdProbeConfigRefused: ", StringComparison.Ordinal)),
            Condition.Deadline,
            "a finding reports the failed reload");
        await exporter.EventuallyAsync(s => CountPuts(s, "b") >= 2, "the previous config is still in effect");

        file.Write(first);
        await exporter.SignalAsync("HUP");
        await exporter.EventuallyAsync(s =>
                CountPuts(s, "b") == -1
                && s.Text.Value("etcd_probe_exporter_config_last_reload_successful") == 1, "the series of the removed cluster are gone");
    }
}
