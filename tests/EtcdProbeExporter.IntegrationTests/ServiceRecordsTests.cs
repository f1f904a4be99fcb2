using System.Net;
using EtcdProbeExporter.Harness;

namespace EtcdProbeExporter.IntegrationTests;

/// <summary>Tests that SRV discovery succeeds exactly when etcdctl --discovery-srv does, for various resolver configurations.</summary>
public sealed class ServiceRecordsTests
{
    private const string Good = "127.53.0.1";
    private const string Silent = "127.53.0.2";
    private const string Failing = "127.53.0.3";

    /// <summary>Each case has the domain, resolv.conf, ETCDCTL_INSECURE_DISCOVERY, and whether etcdctl reaches etcd with them.</summary>
    private static readonly (string Domain, string Resolver, string Insecure, bool Works)[] Cases =
    [
        ("plain.test", $"nameserver {Good}", "true", true),
        ("plain.test", $"nameserver {Silent}\nnameserver {Good}", "true", true),
        ("plain.test", $"nameserver {Good}\nnameserver {Silent}", "true", true),
        ("plain.test", $"nameserver {Failing}\nnameserver {Good}", "true", true),
        ("half.test", $"nameserver {Good}", "true", true),
        ("plain", $"nameserver {Good}\nsearch corp.test test", "true", true),
        ("plain", $"nameserver {Good}\nsearch test\noptions ndots:5", "true", true),
        ("plain.test", $"nameserver {Good}", "false", false),
        ("none.test", $"nameserver {Good}", "true", false),
        ("plain.test", $"nameserver {Silent}", "true", false),
        ("plain.test", $"nameserver {Failing}", "true", false),
    ];

    [RootFact("unshare", "mount")]
    public async Task Domains_are_found_where_etcdctl_finds_them()
    {
        await using var etcd = await EtcdCluster.StartAsync(members: 1);
        await using var good = new NameServer(new IPEndPoint(IPAddress.Parse(Good), 53));
        await using var silent = new NameServer(new IPEndPoint(IPAddress.Parse(Silent), 53)) { IsSilent = true };
        await using var failing = new NameServer(new IPEndPoint(IPAddress.Parse(Failing), 53)) { Failures = { [""] = 2 } };
        good.Services["_etcd-client._tcp.plain.test"] = [("m0.plain.test", etcd.Members[0].ClientPort)];
        good.Services["_etcd-client._tcp.half.test"] = [("m0.plain.test", etcd.Members[0].ClientPort)];
        good.Failures["_etcd-client-ssl._tcp.half.test"] = 2;
        var release = EtcdRelease.All.FirstOrDefault(r => r.Name == "3.6") ?? EtcdRelease.UnderTest;

        foreach (var (domain, resolver, insecure, works) in Cases)
        {
            var file = Path.GetTempFileName();
            await File.WriteAllTextAsync(file, $"{resolver}\noptions timeout:1\n");

            var etcdctl = await RunAsync(file, insecure, [release.Etcdctl, "-d", domain, "get", "a"]);
            var exporter = await RunAsync(
                file, insecure, [.. ExporterProcess.Command, "check", "-d", domain, "--write", "none", "--fail-on", "critical"]);

            File.Delete(file);
            etcdctl.Works.Should().Be(works, "{0} with {1}: {2}", domain, resolver, etcdctl.Said);
            exporter.Works.Should().Be(works, "{0} with {1}: {2}", domain, resolver, exporter.Said);
        }
    }

    /// <summary>Runs the command in a mount namespace in which the given file replaces /etc/resolv.conf.</summary>
    private static async Task<(bool Works, string Said)> RunAsync(string resolver, string insecure, string[] command)
    {
        await using var process = RunningProcess.Start(
            "unshare",
            ["-m", "sh", "-c", "mount --bind \"$0\" /etc/resolv.conf && exec \"$@\"", resolver, .. command],
            new Dictionary<string, string> { ["ETCDCTL_INSECURE_DISCOVERY"] = insecure, ["ETCDCTL_API"] = "3" });
        await process.WaitAsync(TimeSpan.FromSeconds(60));
        return (process.ExitCode == 0, process.Output + process.Errors);
    }
}
