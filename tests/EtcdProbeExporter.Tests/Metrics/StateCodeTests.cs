using EtcdProbeExporter.Common;
using EtcdProbeExporter.Configuration;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Health;
using EtcdProbeExporter.Metrics;
using EtcdProbeExporter.Probing;
using EtcdProbeExporter.Tests.Common;
using EtcdProbeExporter.Tests.Health.Consensus;
using EtcdProbeExporter.Tests.Reports;

namespace EtcdProbeExporter.Tests.Metrics;

/// <summary>Tests <c>etcd_probe_endpoint_state_code</c>, from which the dashboards take each member's state and name.</summary>
public sealed class StateCodeTests
{
    [Fact]
    public void Every_state_has_its_own_code() => EnumLabels.All<EndpointState>().Select(EndpointMetrics.GetCode).Should()
        .BeEquivalentTo(Enumerable.Range(1, EnumLabels.All<EndpointState>().Count));

    [Fact]
    public async Task Member_keeps_its_name_while_it_is_down() =>
        (await GetNamesAsync(Endpoint(1), TestClusters.CreateEndpoint(2, null))).Should().Equal("m1", "m2");

    [Fact]
    public async Task Two_endpoints_of_one_member_are_named_by_address() =>
        (await GetNamesAsync(Endpoint(1), Endpoint(2), TestClusters.CreateEndpoint(3, TestMembers.Status(2, 1)))).Should()
            .Equal("m1", "m2:2379", "m3:2379");

    [Fact]
    public async Task Gateway_is_named_by_address_and_does_not_rename_its_member() => (await GetNamesAsync(
        Endpoint(1), TestClusters.CreateEndpoint(2, TestMembers.Status(1, 1)) with { Kind = EndpointKind.Gateway })).Should()
        .Equal("m1", "m2:2379");

    [Fact]
    public async Task Members_that_share_a_name_are_named_by_address()
    {
        ClusterMember[] list = [.. TestMembers.MemberList(3).Select(member => member with { Name = "default" })];

        (await GetNamesAsync(Endpoint(1) with { Members = list }, Endpoint(2) with { Members = list })).Should()
            .Equal("m1:2379", "m2:2379");
    }

    [Fact]
    public async Task Local_endpoint_without_a_member_name_is_named_after_the_host()
    {
        var address = EndpointAddress.Parse("127.0.0.1:2379", false).Address!;

        (await GetNamesAsync(TestClusters.CreateEndpoint(1, null) with { Address = address })).Should()
            .Equal($"127.0.0.1:2379 on {Environment.MachineName}");
    }

    private static EndpointSnapshot Endpoint(int number) => TestClusters.CreateEndpoint(number, TestMembers.Status((ulong)number, 1));

    private static async Task<IEnumerable<string>> GetNamesAsync(params EndpointSnapshot[] endpoints)
    {
        var metrics = TestDependencies.CreateMetrics();
        var configuration = new ClusterConfiguration { Name = "prod", Endpoints = [.. endpoints.Select(endpoint => endpoint.Address)] };
        using var instruments = new ClusterInstruments(metrics, configuration);
        foreach (var address in configuration.Endpoints)
        {
            instruments.OnProbeEvent(address, new ProbeEvent.ProbingStarted(EndpointProber.GetOperations(new()), address));
        }

        instruments.Update(TestClusters.CreateState(endpoints));
        instruments.Refresh();
        return ExpositionText.Parse(await metrics.Registry.GetTextAsync()).Samples("etcd_probe_endpoint_state_code")
            .OrderBy(sample => sample.Labels["etcd_endpoint"], StringComparer.Ordinal).Select(sample => sample.Labels["display_name"]);
    }
}
