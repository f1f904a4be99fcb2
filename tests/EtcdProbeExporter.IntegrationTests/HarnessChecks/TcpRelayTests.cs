using System.Diagnostics;
using System.Net;
using System.Net.Sockets;
using EtcdProbeExporter.Harness.Faults;
using EtcdProbeExporter.IntegrationTests.Support;

namespace EtcdProbeExporter.IntegrationTests.HarnessChecks;

public sealed class TcpRelayTests
{
    [ToolFact]
    public async Task Relay_listens_again_while_other_tests_start_processes()
    {
        await using var relay = new TcpRelay(RelayMode.Forward);
        var starting = Task.Run(async () =>
        {
            for (var i = 0; i < 100; i++)
            {
                using var child = Process.Start("true");
                await child.WaitForExitAsync();
            }
        });

        do
        {
            await relay.SetModeAsync(RelayMode.Forward);
        }
        while (!starting.IsCompleted);

        await starting;
        using var client = new TcpClient();
        await client.ConnectAsync(IPEndPoint.Parse(relay.Endpoint));
        client.Connected.Should().BeTrue();
    }
}
