using EtcdProbeExporter.Harness;
using EtcdProbeExporter.Harness.Alerting;
using EtcdProbeExporter.Harness.Etcd;
using EtcdProbeExporter.Harness.Exporter;
using EtcdProbeExporter.Harness.Processes;
using EtcdProbeExporter.IntegrationTests.Support;

namespace EtcdProbeExporter.IntegrationTests.Web;

/// <summary>Tests scraping etcd's own metrics through the exporter.</summary>
public sealed class ServiceDiscoveryTests
{
    [EtcdFact("prometheus")]
    [Trait("Run", "each-release")]
    public async Task Prometheus_scrapes_an_mTLS_cluster_through_the_exporter()
    {
        using var authority = new TestCertificates();
        var server = authority.Sign("server");
        await using var etcd = await EtcdCluster.StartAsync(
            members: 3,
            ["--cert-file", server.CertFile, "--key-file", server.KeyFile, "--trusted-ca-file", authority.CaFile, "--client-cert-auth"],
            "https");
        var client = authority.Sign("client");
        await using var exporter = await ExporterProcess.StartAsync(
            [
                "--endpoints", etcd.Endpoints, "--cacert", authority.CaFile, "--cert", client.CertFile, "--key", client.KeyFile,
                "--probe.interval", "1s", "--probe.timeout", "3s",
            ]);
        await exporter.EventuallyAsync(s => etcd.Members.All(m => s.State(m) == "healthy"), "all members are healthy");

        await using var prometheus = await PrometheusProcess.StartAsync($$"""
            global: { scrape_interval: 1s, scrape_timeout: 1s }
            scrape_configs:
              - job_name: etcd
                http_sd_configs: [{ url: "http://127.0.0.1:{{exporter.Port}}/sd/etcd", refresh_interval: 1s }]
            """);
        var found = await Condition.EventuallyAsync(
            () =>
                prometheus.QueryAsync(
                    "count by (etcd_cluster, etcd_member, etcd_endpoint, instance) (etcd_disk_wal_fsync_duration_seconds_count > 0)"),
            values => values.Count == 3,
            TimeSpan.FromSeconds(60),
            "Prometheus has the fsync metrics of three members");

        found.Should().Equal(1, 1, 1);
        (
            await prometheus.QueryAsync(
            "count(count by (etcd_member) (etcd_server_has_leader{etcd_cluster=\"default\",etcd_member=~\"m[012]\"}))")).Should().Equal(3);
    }

    [EtcdFact]
    public async Task Metrics_request_for_a_killed_member_returns_502_with_the_reason()
    {
        await using var etcd = await EtcdCluster.StartAsync(members: 1);
        await using var exporter = await ExporterProcess.StartAsync(etcd);
        var path = $"/etcd/metrics?cluster=default&endpoint={etcd.Members[0].Endpoint}";
        using (var good = await exporter.GetAsync(path))
        {
            ((int)good.StatusCode).Should().Be(200);
            (await good.Content.ReadAsStringAsync()).Should().Contain("etcd_disk_wal_fsync_duration_seconds_bucket");
        }

        await etcd.Members[0].KillAsync();

        using var bad = await exporter.GetAsync(path);
        ((int)bad.StatusCode).Should().Be(502);
        (await bad.Content.ReadAsStringAsync()).Should()
            .Contain($"failed to fetch metrics from {etcd.Members[0].Endpoint}: Connection refused");
    }

    [EtcdFact]
    public async Task Metrics_request_for_an_untrusted_member_returns_502_with_the_reason()
    {
        using var authority = new TestCertificates();
        var server = authority.Sign("server");
        await using var etcd = await EtcdCluster.StartAsync(1, ["--cert-file", server.CertFile, "--key-file", server.KeyFile], "https");
        await using var exporter = await ExporterProcess.StartAsync(["--endpoints", $"https://{etcd.Endpoints}", "--probe.interval", "1s"]);

        using var response = await exporter.GetAsync($"/etcd/metrics?cluster=default&endpoint={etcd.Endpoints}");

        ((int)response.StatusCode).Should().Be(502);
        (await response.Content.ReadAsStringAsync()).Should().Contain("signed by unknown authority");
    }

    [ToolFact("promtool")]
    public async Task Example_Prometheus_config_passes_promtool_check() => await RunningProcess.RunAsync(
        "promtool", ["check", "config", "--syntax-only", Path.Combine(Repository.Root, "deploy/prometheus/prometheus.yml")]);
}
