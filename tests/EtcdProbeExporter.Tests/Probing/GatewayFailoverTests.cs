using EtcdProbeExporter.Configuration;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Probing;
using EtcdProbeExporter.Tests.Common;
using EtcdProbeExporter.Tests.Hosting;

namespace EtcdProbeExporter.Tests.Probing;

public sealed class GatewayFailoverTests
{
    /// <summary>A load balancer can send the replacement for a hung connection to the same member several times in a row.</summary>
    [Fact]
    public async Task Cluster_probe_succeeds_on_a_new_connection_while_the_gateway_connection_hangs()
    {
        await using var gateway = await FakeEtcdMember.StartAsync(1);
        await using var otherMember = await FakeEtcdMember.StartAsync(2);
        gateway.MemberList = [gateway, otherMember];
        var configuration = ClusterConfiguration.Default with
        {
            Endpoints = [gateway.Address],
            Probe = new ProbeConfiguration { Write = WriteMode.None, Timeout = TimeSpan.FromSeconds(3) },
        };
        using var prober = new ClusterProber(TestDependencies.CreateClusterContext(configuration), static (_, _) => { });
        await prober.RefreshStatusAsync(TimeSpan.FromSeconds(30), CancellationToken.None);
        var hungConnection = gateway.Requests[0].Connection;
        gateway.IsReadBlocked = request => request.Connection == hungConnection;
        await prober.CheckAsync(static _ => { }, CancellationToken.None);
        prober.Endpoints.Single().Member.KindDetector.RecordResponse(connection: -1, memberId: 2);
        prober.Endpoints.Single().Kind.Should().Be(EndpointKind.Gateway);

        await prober.CheckAsync(static _ => { }, CancellationToken.None);

        prober.GetSnapshot().GetLastResult(ProbeOperation.Get)!.Value.Failure.Should().BeNull();
    }
}
