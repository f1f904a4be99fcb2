using System.Text;
using EtcdProbeExporter.Configuration;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Tests.Health.Consensus;
using EtcdProbeExporter.Tests.Reports;
using EtcdProbeExporter.Web;

namespace EtcdProbeExporter.Tests.Web;

public sealed class ServiceDiscoveryTests
{
    private static readonly ClusterConfiguration Cluster = new()
    {
        Name = "prod",
        Endpoints = [new EndpointAddress("https", "m1", 2379)],
        MetricsUrl = "http://{host}:2381",
    };

    private static readonly ScrapeAddress Exporter = new("http", "exporter:10379", "");

    [Fact]
    public void Target_uses_the_scheme_and_path_of_the_external_URL() =>
        Encoding.UTF8.GetString(
            ServiceDiscovery.Serialize(CreateExporter(Cluster, 1), new ScrapeAddress("https", "mon.example", "/probe"), direct: false))
                .Should()
            .Contain("\"targets\":[\"mon.example\"]").And.Contain("\"__scheme__\":\"https\"").And.Contain(
                "\"__metrics_path__\":\"/probe/etcd/metrics\"");

    [Fact]
    public void Default_target_is_the_exporter_with_cluster_and_endpoint_parameters()
    {
        var body = ServiceDiscovery.Serialize(CreateExporter(Cluster, 1), Exporter, direct: false);

        Encoding.UTF8.GetString(body).Should().Be(
            """
            [{"targets":["exporter:10379"],"labels":{"__scheme__":"http","__metrics_path__":"/etcd/metrics","__param_cluster":"prod","__param_endpoint":"m1:2379","etcd_cluster":"prod","etcd_endpoint":"m1:2379","etcd_member":"m1","instance":"m1:2379"}}]
            """);
    }

    [Fact]
    public void Direct_target_is_the_members_metrics_address() =>
        Encoding.UTF8.GetString(ServiceDiscovery.Serialize(CreateExporter(Cluster, 1), Exporter, direct: true)).Should()
            .Contain("\"targets\":[\"m1:2381\"]").And.Contain("\"__scheme__\":\"http\"").And.Contain(
                "\"__metrics_path__\":\"/metrics\"").And.NotContain("__param");

    [Fact]
    public void Member_whose_metrics_URL_has_a_query_is_relayed_even_if_a_direct_target_is_requested()
    {
        var exporter = CreateExporter(Cluster with { MetricsUrl = "https://{host}/metrics?token=hunter2" }, 1);

        Encoding.UTF8.GetString(ServiceDiscovery.Serialize(exporter, Exporter, direct: true)).Should()
            .Be(Encoding.UTF8.GetString(ServiceDiscovery.Serialize(exporter, Exporter, direct: false))).And.NotContain("hunter2");
    }

    [Fact]
    public void Member_with_two_endpoints_yields_one_target()
    {
        var body = Encoding.UTF8.GetString(ServiceDiscovery.Serialize(CreateExporter(Cluster, 1, 2, 3, 3), Exporter, direct: false));
        body.Split("\"targets\"").Should().HaveCount(4);
        body.Should().NotContain("m4:2379");
    }

    [Theory]
    [InlineData(true, true, false)]
    [InlineData(true, false, true)]
    [InlineData(false, true, true)]
    public void Load_balancer_is_a_target_until_discovery_reaches_every_member(bool usesDiscovery, bool ownAddressesWork, bool isTarget)
    {
        var members = TestClusters.Healthy().Probes.Endpoints.Select(e => e with { Kind = ownAddressesWork ? EndpointKind.Member : null });
        var balancer = TestClusters.CreateEndpoint(4, TestMembers.Status(1, 1)) with { Kind = EndpointKind.Gateway };
        var state = TestClusters.CreateState([balancer, .. members]) with { UsesDiscovery = usesDiscovery };
        var exporter = new FakeExporter { Cluster = Cluster, State = state };

        var body = Encoding.UTF8.GetString(ServiceDiscovery.Serialize(exporter, Exporter, direct: false));

        body.Contains("m4:2379", StringComparison.Ordinal).Should().Be(isTarget);
    }

    [Theory]
    [InlineData(null, null, "https://m1:2379/metrics")]
    [InlineData("http://{host}:2381", null, "http://m1:2381/metrics")]
    [InlineData("http://{host}:2381/own", null, "http://m1:2381/own")]
    [InlineData("http://{host}:2381", "http://elsewhere:1/m", "http://elsewhere:1/m")]
    public void Most_specific_metrics_URL_setting_takes_precedence(string? clusterUrl, string? endpointUrl, string url)
    {
        var endpoint = Cluster.Endpoints[0] with { MetricsUrl = endpointUrl is null ? null : new Uri(endpointUrl) };

        MetricsUrlTemplate.Resolve(Cluster with { MetricsUrl = clusterUrl }, endpoint).Should().Be(new Uri(url));
    }

    [Fact]
    public void IPv6_host_keeps_its_brackets() =>
        MetricsUrlTemplate.Resolve(Cluster, new EndpointAddress("http", "::1", 2379)).Should().Be(new Uri("http://[::1]:2381/metrics"));

    /// <summary>Creates an exporter with one endpoint for each given member ID.</summary>
    private static FakeExporter CreateExporter(ClusterConfiguration cluster, params ulong[] members) => new()
    {
        Cluster = cluster,
        State =
            TestClusters.CreateState([.. members.Select((member, i) => TestClusters.CreateEndpoint(i + 1, TestMembers.Status(member, 1)))]),
    };
}
