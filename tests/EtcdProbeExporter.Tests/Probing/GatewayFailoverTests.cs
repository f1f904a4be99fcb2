using EtcdProbeExporter.Cli.Check;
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
        using var prober = new ClusterProber(TestDependencies.CreateClusterContext(configuration), DelegateObserver.None);
        await prober.RefreshStatusAsync(TimeSpan.FromSeconds(30), CancellationToken.None);
        var hungConnection = gateway.Requests[0].Connection;
        gateway.IsReadBlocked = request => request.Connection == hungConnection;
        await new ProbeRound(prober).RunAsync(static _ => { }, CancellationToken.None);

        // The detector remembers four connections, so further ones displace the only one that reached the other member.
        var detector = prober.Endpoints.Single().Endpoint.Member.KindDetector;
        foreach (var (connection, memberId) in new[] { (-1, 2UL), (-2, 1UL) })
        {
            detector.RecordResponse(connection, memberId);
        }

        prober.Endpoints.Single().Endpoint.Kind.Should().Be(EndpointKind.Gateway);

        await new ProbeRound(prober).RunAsync(static _ => { }, CancellationToken.None);

        prober.GetSnapshot().GetLastResult(ProbeOperation.Get)!.Value.Failure.Should().BeNull();
        prober.Endpoints.Single().Endpoint.Kind.Should().Be(EndpointKind.Gateway, "the winning connections say nothing about the others");
    }

    /// <summary>More attempts would cancel the running ones, which a slow cluster may still complete within the timeout.</summary>
    [Fact]
    public async Task Cluster_probe_opens_new_connections_to_only_one_of_several_gateways()
    {
        await using var first = await FakeEtcdMember.StartAsync(1);
        await using var second = await FakeEtcdMember.StartAsync(2);
        FakeEtcdMember[] gateways = [first, second];
        first.MemberList = second.MemberList = gateways;
        var configuration = ClusterConfiguration.Default with
        {
            Endpoints = [first.Address, second.Address],
            Probe = new ProbeConfiguration { Write = WriteMode.None, Timeout = TimeSpan.FromSeconds(3) },
        };
        using var prober = new ClusterProber(TestDependencies.CreateClusterContext(configuration), DelegateObserver.None);
        await prober.RefreshStatusAsync(TimeSpan.FromSeconds(30), CancellationToken.None);
        first.IsReadBlocked = second.IsReadBlocked = static _ => true;
        await new ProbeRound(prober).RunAsync(static _ => { }, CancellationToken.None);
        foreach (var (endpoint, otherId) in prober.Endpoints.Select(e => e.Endpoint).Zip([2UL, 1UL]))
        {
            endpoint.Member.KindDetector.RecordResponse(connection: -1, otherId);
            endpoint.Kind.Should().Be(EndpointKind.Gateway);
        }

        await new ProbeRound(prober).RunAsync(static _ => { }, CancellationToken.None);

        gateways.Should().ContainSingle(gateway => gateway.Requests.DistinctBy(request => request.Connection).Count() > 3);
    }
}
