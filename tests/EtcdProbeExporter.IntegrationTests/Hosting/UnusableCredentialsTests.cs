using System.Net;
using EtcdProbeExporter.Harness;
using EtcdProbeExporter.Harness.Alerting;
using EtcdProbeExporter.Harness.Etcd;
using EtcdProbeExporter.Harness.Exporter;
using EtcdProbeExporter.Harness.Network;
using EtcdProbeExporter.IntegrationTests.Support;

namespace EtcdProbeExporter.IntegrationTests.Hosting;

/// <summary>Tests an exporter of several clusters, some of which lack a certificate, key or password file.</summary>
public sealed class UnusableCredentialsTests : IDisposable
{
    private readonly DirectoryInfo _directory = Directory.CreateTempSubdirectory("credentials-");

    private string ConfigurationPath => GetPath("clusters.yml");

    [HistoryFact("3.5", "prometheus")]
    public async Task Cluster_without_its_files_pages_alone_and_recovers_when_they_are_back()
    {
        using var authority = new TestCertificates();
        var server = authority.Sign("server");
        var client = authority.Sign("client");
        await using var plain = await EtcdCluster.StartAsync(1);
        await using var secure = await EtcdCluster.StartAsync(
            1, ["--cert-file", server.CertFile, "--key-file", server.KeyFile, "--trusted-ca-file", authority.CaFile], "https");
        var withCertificate = $"endpoints: [{secure.Endpoints}], tls: {{ cert_file: {client.CertFile}";
        WriteClusters(
            $"name: good, endpoints: [{plain.Endpoints}]",
            $"name: ca, {withCertificate}, key_file: {client.KeyFile}, ca_file: ca }}, discover: true",
            $"name: key, {withCertificate}, key_file: key, ca_file: {authority.CaFile} }}, probe: {{ write: none }}",
            $"name: password, endpoints: [{plain.Endpoints}], auth: {{ username: a, password_file: password }}, "
                + "probe: { key_prefix: /b/ }");
        await File.WriteAllTextAsync(GetPath("key"), "");

        await using var exporter = await StartExporterAsync();
        await using var current = await StartPrometheusAsync(exporter, "current", RuleFilesOf(AcceleratedRules.FullSet));
        await using var previous = await StartPrometheusAsync(exporter, "previous", PreviousRelease.ReadRules());
        await using var minimal = await StartPrometheusAsync(exporter, "minimal", RuleFilesOf(AcceleratedRules.MinimalSet));

        foreach (var prometheus in new[] { current, previous })
        {
            await WaitForPagesAsync(prometheus, "EtcdProbeExporterMisconfigured");
            (await prometheus.QueryLabelValuesAsync("ALERTS{alertstate='firing',severity='critical'}", "alertname")).Should()
                .OnlyContain(alert => alert == "EtcdProbeExporterMisconfigured");
        }

        await WaitForPagesAsync(minimal, "EtcdClusterWritesFailing");
        (await exporter.GetPageAsync("/api/v1/status")).Should().ContainAll($"{GetPath("ca")}: no such file", "credentials_not_loaded");
        exporter.Log.Should().ContainAll("cannot load the credential files", GetPath("password")).And.NotContain("config reload");

        PolledFile.Copy(authority.CaFile, GetPath("ca"));
        PolledFile.Copy(client.KeyFile, GetPath("key"));
        PolledFile.Write(GetPath("password"), "secret");

        await exporter.EventuallyAsync(
            s => s.Text.Samples("etcd_probe_cluster_exporter_misconfigured").All(gauge => gauge.Value == 0)
                && s.Text.Samples("etcd_probe_endpoint_state").Count(state => state.Labels["state"] == "healthy" && state.Value == 1) == 4,
            "all clusters are healthy");
    }

    [EtcdFact]
    public async Task Reload_is_refused_only_if_it_adds_a_credential_error()
    {
        await using var etcd = await EtcdCluster.StartAsync(1);
        const string Missing = "auth: { username: a, password_file: password }";
        var good = $"name: good, endpoints: [{etcd.Endpoints}]";
        var down = $"name: down, endpoints: [127.0.0.1:{Ports.Next()}], {Missing}";
        WriteClusters(down);
        (await ExporterProcess.RunAsync(["--config.file", ConfigurationPath])).ExitCode.Should().Be(2, "no cluster can be probed");
        WriteClusters(good, $"{down}, typo: 1");
        (await ExporterProcess.RunAsync(["--config.file", ConfigurationPath])).Errors.Should().ContainAll("unknown key", "no such file");
        WriteClusters(good, down);
        (await ExporterProcess.RunAsync(["check-config", "--config.file", ConfigurationPath])).ExitCode.Should().Be(2);
        await using var exporter = await StartExporterAsync();

        var added = $"name: added, endpoints: [127.0.0.1:{Ports.Next()}]";
        (await ReloadAsync(good, down, $"{added}, {Missing}")).Should().Be(HttpStatusCode.InternalServerError);
        (await ReloadAsync(good, $"{down}, tls: {{ ca_file: typo }}")).Should().Be(HttpStatusCode.InternalServerError);
        (await ReloadAsync(added, good, $"{down}, probe: {{ watch: false }}")).Should().Be(HttpStatusCode.OK);
        (await ReloadAsync(good, down, added)).Should().Be(HttpStatusCode.OK);
        (await ReloadAsync($"{good}, {Missing}", down, added)).Should().NotBe(HttpStatusCode.OK);
        (await ReloadAsync($"name: renamed, endpoints: [{etcd.Endpoints}], {Missing}", down, added)).Should().NotBe(HttpStatusCode.OK);
        (await ReloadAsync(down)).Should().NotBe(HttpStatusCode.OK);
        (await exporter.ScrapeAsync()).ClusterMetric("exporter_misconfigured", ("etcd_cluster", "good")).Should().Be(0);

        PolledFile.Write(GetPath("password"), "secret");

        await exporter.EventuallyAsync(
            s => s.ClusterMetric("exporter_misconfigured", ("etcd_cluster", "down")) == 0
                && s.ClusterMetric("writable", ("etcd_cluster", "down")) == 0,
            "the outage that the missing file hid is reported");

        async Task<HttpStatusCode> ReloadAsync(params string[] clusters)
        {
            WriteClusters(clusters);
            using var response = await exporter.PostAsync("/-/reload");
            return response.StatusCode;
        }
    }

    public void Dispose() => _directory.Delete(recursive: true);

    private static IEnumerable<(string Name, string Content)> RuleFilesOf(string pattern) =>
        Directory.GetFiles(RuleFiles.RulesDirectory, pattern).Select(path => (Path.GetFileName(path), File.ReadAllText(path)));

    private static Task<IReadOnlyList<string>> WaitForPagesAsync(PrometheusProcess prometheus, string alert) => Condition.EventuallyAsync(
        () => prometheus.QueryLabelValuesAsync($"ALERTS{{alertname='{alert}',alertstate='firing',severity='critical'}}", "etcd_cluster"),
        clusters => clusters.Order().SequenceEqual(["ca", "key", "password"]),
        Condition.Deadline,
        $"{alert} fires for the clusters that lack a file");

    private Task<ExporterProcess> StartExporterAsync() => ExporterProcess.StartAsync(
    [
        "--config.file", ConfigurationPath, "--probe.interval", "1s", "--probe.timeout", ExporterProcess.LongTimeout,
        "--web.enable-lifecycle", "--config.auto-reload-interval", "1s",
    ]);

    private async Task<PrometheusProcess> StartPrometheusAsync(
        ExporterProcess exporter, string name, IEnumerable<(string Name, string Content)> rules)
    {
        var directory = _directory.CreateSubdirectory(name).FullName;
        foreach (var (file, content) in rules)
        {
            var accelerated = AcceleratedRules.Accelerate(content, TimeSpan.FromSeconds(10), AcceleratedRules.DefaultFactor);
            File.WriteAllText(Path.Combine(directory, file), accelerated);
        }

        var prometheus = await PrometheusProcess.StartAsync($$"""
            global: { scrape_interval: 1s, scrape_timeout: 1s, evaluation_interval: 1s }
            rule_files: ['{{directory}}/*']
            scrape_configs: [{ job_name: exporter, static_configs: [{ targets: ['127.0.0.1:{{exporter.Port}}'] }] }]
            """);
        await Condition.EventuallyAsync(() => prometheus.QueryAsync("up"), up => up.Count > 0, Condition.Deadline, "Prometheus is ready");
        return prometheus;
    }

    private void WriteClusters(params string[] clusters) =>
        PolledFile.Write(ConfigurationPath, "clusters:\n" + string.Concat(clusters.Select(cluster => $"  - {{ {cluster} }}\n")));

    private string GetPath(string name) => Path.Combine(_directory.FullName, name);
}
