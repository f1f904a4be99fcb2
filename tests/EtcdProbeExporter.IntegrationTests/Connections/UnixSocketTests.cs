using System.Net;
using EtcdProbeExporter.Harness;
using EtcdProbeExporter.Harness.Etcd;
using EtcdProbeExporter.Harness.Exporter;
using EtcdProbeExporter.Harness.Network;
using EtcdProbeExporter.Harness.Processes;
using EtcdProbeExporter.IntegrationTests.Support;

namespace EtcdProbeExporter.IntegrationTests.Connections;

/// <summary>Probes a real member that serves clients only on a Unix socket.</summary>
[Trait("Run", "each-release")]
public sealed class UnixSocketTests : IDisposable
{
    // etcd 3.4 requires the form host:port and creates the file in its working directory. The host is also the TLS server name.
    private const string FileName = "127.0.0.1:0";

    private readonly TestCertificates _authority = new();

    public void Dispose() => _authority.Dispose();

    [EtcdTheory]
    [InlineData("unix")]
    [InlineData("unixs")]
    public async Task Member_on_a_socket_is_probed_and_scraped_until_it_stops(string scheme)
    {
        var (directory, peer) = (_authority.DirectoryPath, $"http://127.0.0.1:{Ports.Next()}");
        var (server, client) = (_authority.Sign("server"), _authority.Sign("client"));
        string[] serverTls = scheme == "unix" ? []
            : ["--cert-file", server.CertFile, "--key-file", server.KeyFile, "--trusted-ca-file", _authority.CaFile, "--client-cert-auth"];
        string[] clientTls = scheme == "unix" ? [] : ["--cacert", _authority.CaFile, "--cert", client.CertFile, "--key", client.KeyFile];
        await using var etcd = RunningProcess.Start(
            "env",
            [
                "-C", directory, "ETCD_UNSUPPORTED_ARCH=arm64", EtcdRelease.UnderTest.Etcd, "--name", "m0", "--logger", "zap",
                "--listen-client-urls", $"{scheme}://{FileName}", "--advertise-client-urls", $"{scheme}://{FileName}",
                "--listen-peer-urls", peer, "--initial-advertise-peer-urls", peer, "--initial-cluster", $"m0={peer}", .. serverTls,
            ]);
        await Condition.EventuallyAsync(
            () => Task.FromResult(etcd.Errors),
            log => log.Contains("serving client traffic", StringComparison.Ordinal),
            TimeSpan.FromSeconds(60),
            "the member serves clients");
        var label = $"unix://{directory}/{FileName}";
        string[] flags = ["--endpoints", $"{scheme}://{directory}/{FileName}", "--discover", .. clientTls];

        await using var exporter = await ExporterProcess.StartAsync([.. flags, "--probe.interval", "1s", "--probe.timeout", "3s"]);

        await exporter.EventuallyAsync(s => s.State(label) == "healthy" && s.ClusterMetric("writable") == 1, "the member is healthy");
        (await exporter.GetPageAsync("/sd/etcd")).Should().Contain($"\"__param_endpoint\":\"{label}\"");
        using (var metrics = await exporter.GetAsync($"/etcd/metrics?cluster=default&endpoint={label}"))
        {
            (await metrics.Content.ReadAsStringAsync()).Should().Contain("etcd_server_has_leader 1");
            metrics.StatusCode.Should().Be(HttpStatusCode.OK);
        }

        var (_, output, errors) = await ExporterProcess.RunAsync(["check", .. flags]);
        output.Should().Contain(label, errors).And.Contain("m0");

        await etcd.SignalAsync("TERM");

        await exporter.EventuallyAsync(s => s.State(label) == "unreachable", "the member is unreachable");
        await Condition.EventuallyAsync(
            exporter.GetFindingsAsync,
            findings => findings.Any(finding => finding.Contains("No such file or directory", StringComparison.Ordinal)),
            TimeSpan.FromSeconds(60),
            "a finding reports the missing socket");
    }
}
