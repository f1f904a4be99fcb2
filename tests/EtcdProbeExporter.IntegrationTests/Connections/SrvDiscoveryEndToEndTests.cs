using System.Net;
using EtcdProbeExporter.Harness.Etcd;
using EtcdProbeExporter.Harness.Exporter;
using EtcdProbeExporter.Harness.Network;
using EtcdProbeExporter.Harness.Processes;
using EtcdProbeExporter.IntegrationTests.Support;

namespace EtcdProbeExporter.IntegrationTests.Connections;

/// <summary>Tests that SRV discovery succeeds exactly when etcdctl --discovery-srv does, for various resolver configurations.</summary>
public sealed class SrvDiscoveryEndToEndTests
{
    private const string WorkingServer = "127.53.0.1";
    private const string UnresponsiveServer = "127.53.0.2";
    private const string FailingServer = "127.53.0.3";

    /// <summary>Each case has the domain, resolv.conf, ETCDCTL_INSECURE_DISCOVERY, and whether etcdctl reaches etcd with them.</summary>
    private static readonly (string Domain, string Resolver, string Insecure, bool Succeeds)[] Cases =
    [
        ("plain.test", $"nameserver {WorkingServer}", "true", true),
        ("plain.test", $"nameserver {UnresponsiveServer}\nnameserver {WorkingServer}", "true", true),
        ("plain.test", $"nameserver {WorkingServer}\nnameserver {UnresponsiveServer}", "true", true),
        ("plain.test", $"nameserver {FailingServer}\nnameserver {WorkingServer}", "true", true),
        ("half.test", $"nameserver {WorkingServer}", "true", true),
        ("plain", $"nameserver {WorkingServer}\nsearch corp.test test", "true", true),
        ("plain", $"nameserver {WorkingServer}\nsearch test\noptions ndots:5", "true", true),
        ("plain.test", $"nameserver {WorkingServer}", "false", false),
        ("none.test", $"nameserver {WorkingServer}", "true", false),
        ("plain.test", $"nameserver {UnresponsiveServer}", "true", false),
        ("plain.test", $"nameserver {FailingServer}", "true", false),
    ];

    [RootFact("unshare", "mount")]
    public async Task SRV_discovery_succeeds_exactly_when_etcdctl_does()
    {
        await using var etcd = await EtcdCluster.StartAsync(members: 1);
        await using var working = new FakeDnsServer(new IPEndPoint(IPAddress.Parse(WorkingServer), 53));
        await using var unresponsive = new FakeDnsServer(new IPEndPoint(IPAddress.Parse(UnresponsiveServer), 53)) { IsUnresponsive = true };
        await using var failing = new FakeDnsServer(new IPEndPoint(IPAddress.Parse(FailingServer), 53)) { Failures = { [""] = 2 } };
        working.SrvRecords["_etcd-client._tcp.plain.test"] = [("m0.plain.test", etcd.Members[0].ClientPort)];
        working.SrvRecords["_etcd-client._tcp.half.test"] = [("m0.plain.test", etcd.Members[0].ClientPort)];
        working.Failures["_etcd-client-ssl._tcp.half.test"] = 2;
        var release = EtcdRelease.All.FirstOrDefault(r => r.Name == "3.6") ?? EtcdRelease.UnderTest;

        foreach (var (domain, resolver, insecure, succeeds) in Cases)
        {
            var file = Path.GetTempFileName();
            await File.WriteAllTextAsync(file, $"{resolver}\noptions timeout:1\n");

            var etcdctl = await RunAsync(file, insecure, [release.Etcdctl, "-d", domain, "get", "a"]);
            var exporter = await RunAsync(
                file, insecure, [.. ExporterProcess.Command, "check", "-d", domain, "--write", "none", "--fail-on", "critical"]);

            File.Delete(file);
            etcdctl.Succeeds.Should().Be(succeeds, "{0} with {1}: {2}", domain, resolver, etcdctl.Output);
            exporter.Succeeds.Should().Be(succeeds, "{0} with {1}: {2}", domain, resolver, exporter.Output);
        }
    }

    /// <summary>Runs the command in a mount namespace in which the given file replaces /etc/resolv.conf.</summary>
    private static async Task<(bool Succeeds, string Output)> RunAsync(string resolver, string insecure, string[] command)
    {
        await using var process = RunningProcess.Start(
            "unshare",
            ["-m", "sh", "-c", "mount --bind \"$0\" /etc/resolv.conf && exec \"$@\"", resolver, .. command],
            new Dictionary<string, string> { ["ETCDCTL_INSECURE_DISCOVERY"] = insecure, ["ETCDCTL_API"] = "3" });
        await process.WaitForExitAsync();
        return (process.ExitCode == 0, process.Output + process.Errors);
    }
}
