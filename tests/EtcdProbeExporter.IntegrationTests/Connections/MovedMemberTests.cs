using System.Globalization;
using System.Net;
using EtcdProbeExporter.Harness.Etcd;
using EtcdProbeExporter.Harness.Exporter;
using EtcdProbeExporter.Harness.Faults;
using EtcdProbeExporter.Harness.Network;
using EtcdProbeExporter.IntegrationTests.Support;

namespace EtcdProbeExporter.IntegrationTests.Connections;

/// <summary>Tests a member that is probed by host name and moves to a new IP address, as when its machine is replaced.</summary>
public sealed class MovedMemberTests
{
    [RootFact]
    public async Task Member_that_moves_to_a_new_IP_address_recovers_while_the_old_one_is_unresponsive()
    {
        await using var etcd = await EtcdCluster.StartAsync();
        var (port, target) = (Ports.Next(), int.Parse(etcd.Members[0].Endpoint.Split(':')[1], CultureInfo.InvariantCulture));
        await using var oldRelay = new TcpRelay(RelayMode.Forward, target, new IPEndPoint(IPAddress.Parse("127.0.0.2"), port));
        var hosts = Path.Combine(etcd.DataDirectory, "hosts");
        await File.WriteAllTextAsync(hosts, "127.0.0.2 moving.test\n");
        var endpoint = $"moving.test:{port}";
        await using var exporter = await ExporterProcess.StartAsync(
            [
                "--endpoints", $"{endpoint},{etcd.Members[1].Endpoint},{etcd.Members[2].Endpoint}", "--probe.interval", "1s",
                "--probe.timeout", "3s",
            ], hostsFile: hosts);
        await exporter.EventuallyAsync(s => s.State(endpoint) == "healthy", "the member is healthy at its old address");

        await oldRelay.SetModeAsync(RelayMode.Silent);
        await exporter.EventuallyAsync(s => s.State(endpoint) == "unresponsive", "the member is unresponsive");
        await using var newRelay = new TcpRelay(RelayMode.Forward, target, new IPEndPoint(IPAddress.Parse("127.0.0.3"), port));
        await File.WriteAllTextAsync(hosts, "127.0.0.3 moving.test\n");
        await exporter.EventuallyAsync(s => s.State(endpoint) == "healthy", "the member is healthy at its new address");
    }
}
