using System.Globalization;
using EtcdProbeExporter.Common;
using EtcdProbeExporter.Harness;
using EtcdProbeExporter.Harness.Etcd;
using EtcdProbeExporter.Harness.Exporter;
using EtcdProbeExporter.Harness.Kubernetes;
using EtcdProbeExporter.Harness.Network;
using EtcdProbeExporter.Harness.Processes;
using EtcdProbeExporter.IntegrationTests.Support;

namespace EtcdProbeExporter.IntegrationTests.Hosting;

/// <summary>
/// Tests the binary as it runs in the container image, with a read-only file system and a non-root user, while etcd has faults.
/// </summary>
public sealed class ContainerTests
{
    [RootFact("setpriv", "chroot", "strace")]
    [Trait("Run", "quick")]
    public async Task Exporter_on_a_read_only_root_reports_every_fault_without_internal_errors()
    {
        using var authority = new TestCertificates();
        await using var etcd = await StartTlsAsync(authority);
        await using var container = await SimulatedContainer.CreateAsync();
        Install(container, authority, etcd.Members.Select(m => m.Endpoint).Append($"127.0.0.1:{Ports.Next()}"));
        var port = Ports.Next();
        await using var exporter =
            container.Start(["--config.file", "/config/clusters.yml", "--web.listen-address", FormatListenAddress(port)]);
        using var http = PlainHttp.CreateClient(port);
        var members = etcd.Members;

        await WaitForStatesAsync(["healthy", "healthy", "healthy"], "all members are healthy");
        await members[2].KillAsync();
        await WaitForStatesAsync(["healthy", "healthy", "unreachable"], "one member refuses connections");
        members[2].Start();
        await WaitForStatesAsync(["healthy", "healthy", "healthy"], "the killed member has recovered");
        await members[1].FreezeAsync();
        await WaitForStatesAsync(["healthy", "unresponsive", "healthy"], "one member is frozen");
        await members[1].ThawAsync();
        await WaitForStatesAsync(["healthy", "healthy", "healthy"], "the frozen member has recovered");
        await using (await members[0].DelayWalFsyncAsync(TimeSpan.FromSeconds(60)))
        {
            await WaitForStatesAsync(["write_stalled", "healthy", "healthy"], "one member has a stalled WAL");
        }

        var last = await WaitForStatesAsync(["healthy", "healthy", "healthy"], "all members have recovered");
        last.Text.Samples("etcd_probe_exporter_internal_errors_total").Should()
            .HaveCount(EnumLabels.All<ExporterComponent>().Count).And.OnlyContain(s => s.Value == 0);
        (await container.RunAsync(["healthcheck", "--web.listen-address", FormatListenAddress(port)])).ExitCode.Should().Be(0);
        exporter.HasExited.Should().BeFalse(exporter.Errors);
        await exporter.SignalAsync("TERM");
        await exporter.WaitForExitAsync();
        exporter.ExitCode.Should().Be(0, exporter.Errors);

        Task<Scrape> WaitForStatesAsync(string[] states, string description) => Condition.EventuallyAsync(
            () => ScrapeAsync(exporter, http),
            s => s.Series.Count > 0 && members.Zip(states).All(p => s.State(p.First) == p.Second),
            TimeSpan.FromSeconds(60),
            $"{description}\n{exporter.Errors}");
    }

    [RootFact("setpriv", "chroot", "strace")]
    public async Task No_subcommand_opens_a_file_for_writing()
    {
        using var authority = new TestCertificates();
        await using var etcd = await StartTlsAsync(authority);
        await using var container = await SimulatedContainer.CreateAsync();
        Install(container, authority, etcd.Members.Select(m => m.Endpoint).Append($"127.0.0.1:{Ports.Next()}"));
        await etcd.Members[1].FreezeAsync();
        var port = Ports.Next();
        var traces = Directory.CreateTempSubdirectory("etcd-probe-trace-");
        try
        {
            string GetTracePath(string subcommand) => Path.Combine(traces.FullName, subcommand);

            await using var run = container.Start(
                ["--config.file", "/config/clusters.yml", "--web.listen-address", FormatListenAddress(port)], GetTracePath("run"));
            try
            {
                using var http = new HttpClient { BaseAddress = new Uri($"http://127.0.0.1:{port}") };
                await Condition.EventuallyAsync(
                    () => ScrapeAsync(run, http),
                    s => s.Series.Count > 0 && s.State(etcd.Members[0]) == "healthy" && s.State(etcd.Members[1]) == "unresponsive",
                    TimeSpan.FromSeconds(60),
                    "the frozen member is unresponsive");
                (await container.RunAsync(["healthcheck", "--web.listen-address", FormatListenAddress(port)], GetTracePath("healthcheck")))
                    .ExitCode.Should()
                    .Be(0);
                (
                    await container.RunAsync(
                        ["check-config", "--config.file", "/config/clusters.yml"], GetTracePath("check-config"))).ExitCode.Should().Be(0);
                var check = await container.RunAsync(["check", "--config.file", "/config/clusters.yml"], GetTracePath("check"));
                check.ExitCode.Should().Be(1, check.Errors);
                check.Output.Should().Contain("unresponsive").And.Contain("unreachable").And.NotContain("   at ", "no stack trace");
            }
            finally
            {
                await SimulatedContainer.StopTracedAsync(run); // Stopping only strace would leave the exporter running.
            }

            run.ExitCode.Should().Be(0, run.Errors);
            foreach (var subcommand in new[] { "check-config", "check", "run", "healthcheck" })
            {
                (await FileTrace.ReadModificationsAsync(GetTracePath(subcommand))).Should().BeEmpty(subcommand);
            }
        }
        finally
        {
            traces.Delete(recursive: true);
        }
    }

    private static async Task<Scrape> ScrapeAsync(RunningProcess exporter, HttpClient http)
    {
        exporter.HasExited.Should().BeFalse(exporter.Errors);
        try
        {
            return new Scrape(ExpositionText.Parse(await http.GetStringAsync("/metrics")));
        }
        catch (HttpRequestException)
        {
            return new Scrape(ExpositionText.Parse("")); // The exporter is not listening yet.
        }
    }

    private static async Task<EtcdCluster> StartTlsAsync(TestCertificates authority)
    {
        var server = authority.Sign("server");
        return await EtcdCluster.StartAsync(
            3,
            [
                "--cert-file", server.CertFile, "--key-file", server.KeyFile, "--trusted-ca-file", authority.CaFile, "--client-cert-auth",
            ], "https", testsElections: true);
    }

    private static string FormatListenAddress(int port) => string.Create(CultureInfo.InvariantCulture, $"127.0.0.1:{port}");

    /// <summary>Writes the certificates and the configuration to the paths that the manifest mounts.</summary>
    private static void Install(SimulatedContainer container, TestCertificates authority, IEnumerable<string> endpoints)
    {
        var client = authority.Sign("client");
        File.Copy(authority.CaFile, Path.Combine(container.SecretsDirectory, "ca.crt"));
        File.Copy(client.CertFile, Path.Combine(container.SecretsDirectory, "tls.crt"));
        File.Copy(client.KeyFile, Path.Combine(container.SecretsDirectory, "tls.key"));
        File.WriteAllText(Path.Combine(container.ConfigDirectory, "clusters.yml"), $$"""
            clusters:
              - name: prod
                endpoints: [{{string.Join(", ", endpoints.Select(e => "https://" + e))}}]
                tls: { ca_file: /tls/ca.crt, cert_file: /tls/tls.crt, key_file: /tls/tls.key }
                probe: { interval: 1s, timeout: 2s }
            """);
    }
}
