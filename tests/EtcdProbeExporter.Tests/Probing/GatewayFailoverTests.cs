using EtcdProbeExporter.Cli.Check;
using EtcdProbeExporter.Configuration;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Probing;
using EtcdProbeExporter.Tests.Common;
using EtcdProbeExporter.Tests.Hosting;

namespace EtcdProbeExporter.Tests.Probing;

public sealed class GatewayFailoverTests
{
    private static readonly TimeSpan Timeout = Condition.Deadline;
    private static readonly TimeSpan HedgeDelay = ClusterProbe.GetHedgeDelay(Timeout);

    private readonly ManualTimeProvider _time = new();

    /// <summary>A load balancer can send the replacement for a hung connection to the same member several times in a row.</summary>
    [Fact]
    public async Task Cluster_probe_succeeds_on_a_new_connection_while_the_gateway_connection_hangs()
    {
        await using var gateway = await FakeEtcdMember.StartAsync(1);
        await using var otherMember = await FakeEtcdMember.StartAsync(2);
        gateway.MemberList = [gateway, otherMember];
        using var prober = CreateProber(gateway);
        await WarmUpAsync(prober);
        var hungConnection = gateway.Requests[0].Connection;
        gateway.IsReadBlocked = request => request.Connection == hungConnection;
        await TimeOutReadsAsync(prober);

        // The detector remembers four connections, so further ones displace the only one that reached the other member.
        var detector = prober.Endpoints.Single().Endpoint.Member.KindDetector;
        foreach (var (connection, memberId) in new[] { (-1, 2UL), (-2, 1UL) })
        {
            detector.RecordResponse(connection, memberId);
        }

        prober.Endpoints.Single().Endpoint.Kind.Should().Be(EndpointKind.Gateway);

        var probing = prober.ClusterProbes.Single().ProbeNowAsync(CancellationToken.None);
        await _time.FireTimersUntilAsync(HedgeDelay, () => probing.IsCompleted, "the cluster probe completes");
        await probing;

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
        using var prober = CreateProber(gateways);
        await WarmUpAsync(prober);
        first.IsReadBlocked = second.IsReadBlocked = static _ => true;
        await TimeOutReadsAsync(prober);
        foreach (var (endpoint, otherId) in prober.Endpoints.Select(e => e.Endpoint).Zip([2UL, 1UL]))
        {
            endpoint.Member.KindDetector.RecordResponse(connection: -1, otherId);
            endpoint.Kind.Should().Be(EndpointKind.Gateway);
        }

        var firstBefore = CountConnections(first);
        var secondBefore = CountConnections(second);

        var probing = prober.ClusterProbes.Single().ProbeNowAsync(CancellationToken.None);
        await _time.FireTimersUntilAsync(
            HedgeDelay, () => CountConnections(second) == secondBefore + 3, "the last gateway has three new connections");
        await _time.FireTimersUntilAsync(Timeout, () => probing.IsCompleted, "the cluster probe times out");
        await probing;

        CountConnections(first).Should().Be(firstBefore);
    }

    private static int CountConnections(FakeEtcdMember gateway) => gateway.Requests.DistinctBy(request => request.Connection).Count();

    private static Task WarmUpAsync(ClusterProber prober) =>
        new ProbeRound(prober).RunAsync(static _ => { }, CancellationToken.None).WaitAsync(Condition.Deadline);

    private ClusterProber CreateProber(params FakeEtcdMember[] gateways)
    {
        var configuration = ClusterConfiguration.Default with
        {
            Endpoints = [.. gateways.Select(gateway => gateway.Address)],
            Probe = new ProbeConfiguration { Write = WriteMode.None, Timeout = Timeout },
        };
        return new ClusterProber(TestDependencies.CreateClusterContext(configuration, _time), DelegateObserver.None);
    }

    private async Task TimeOutReadsAsync(ClusterProber prober)
    {
        foreach (var probe in prober.Endpoints.SelectMany(e => e.Probes).Where(p => p.Operation == ProbeOperation.Get))
        {
            var reading = probe.ProbeNowAsync(CancellationToken.None);
            await _time.FireTimersUntilAsync(Timeout, () => reading.IsCompleted, "the read times out");
            probe.State.Last!.Value.Failure.Should().Be(FailureReason.Timeout);
        }
    }
}
