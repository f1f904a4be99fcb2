using System.Text;
using EtcdProbeExporter.Configuration;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Monitoring;
using EtcdProbeExporter.Runbooks;
using EtcdProbeExporter.Tests.Health.Consensus;
using EtcdProbeExporter.Tests.Reports;
using EtcdProbeExporter.Tests.Web;
using EtcdProbeExporter.Web;

namespace EtcdProbeExporter.Tests.Configuration;

public sealed class UnixSocketUrlTests
{
    [Theory]
    [InlineData("unix:///run/Etcd.sock", false, "unix:///run/Etcd.sock", "etcd.sock")]
    [InlineData("unix:/run/etcd.sock", false, "unix:///run/etcd.sock", "etcd.sock")]
    [InlineData("unix:etcd.sock", false, "unix://etcd.sock", "etcd.sock")]
    [InlineData("unix://localhost:2379", false, "unix://localhost:2379", "localhost")]
    [InlineData("unix:///run/etcd@a/kine.sock:12379", true, "unixs:///run/etcd@a/kine.sock:12379", "kine.sock")]
    [InlineData("unixs://../m1:0", false, "unixs://../m1:0", "m1")]
    public void Socket_URL_is_interpreted_as_in_etcdctl(string text, bool hasTlsOption, string canonical, string serverName)
    {
        var address = EndpointAddress.Parse(text, hasTlsOption).Address!;

        (address.ToString(), address.Socket!.ServerName).Should().Be((canonical, serverName));
        address.Label.Should().Be(canonical.Replace("unixs:", "unix:", StringComparison.Ordinal));
        EndpointAddress.Parse(canonical, tlsByDefault: false).Address.Should().Be(address);
    }

    [Fact]
    public void Path_that_the_kernel_cannot_accept_is_rejected() =>
        EndpointAddress.Parse("unix://" + new string('a', 108), false).Error.Should().Contain("107 bytes");

    [Fact]
    public void Sockets_are_accepted_in_flags_variables_and_the_file()
    {
        const string Endpoints = "unix:///run/a=1.sock,b=unixs:///run/b.sock";
        ConfigurationResult[] results =
        [
            TestConfigurationLoader.Load(new Flags { { "--endpoints", Endpoints } }),
            TestConfigurationLoader.Load(variables: new() { ["ETCDCTL_ENDPOINTS"] = Endpoints }),
            TestConfigurationLoader.Load(yaml: "clusters: [{endpoints: ['unix:///run/a=1.sock', {name: b, url: 'unixs:///run/b.sock'}]}]"),
        ];

        results.Should().AllSatisfy(result => result.SingleCluster().Endpoints.Select(e => $"{e.Label} {e}").Should()
            .Equal("unix:///run/a=1.sock unix:///run/a=1.sock", "b unixs:///run/b.sock"));
    }

    [Theory]
    [InlineData(null, "exporter:10379")]
    [InlineData("http://{host}:2381", "127.0.0.1:2381")]
    public void Direct_scrape_target_is_the_exporter_unless_there_is_a_metrics_URL(string? metricsUrl, string target)
    {
        var exporter = FakeExporter.ForCluster(CreateCluster("unix:///run/etcd.sock") with { MetricsUrl = metricsUrl });

        Encoding.UTF8.GetString(ServiceDiscovery.Serialize(exporter, new ScrapeAddress("http", "exporter:10379", ""), direct: true))
            .Should().Contain($"[\"{target}\"]");
    }

    [Theory]
    [InlineData("unix:///run/m1", "unix:///run/m2", "unix:///run/m2")]
    [InlineData("unix:///run/m1", "unix:///run/m1 http://m2:2379", "http://m2:2379")]
    [InlineData("127.0.0.1:2379", "unix:///run/m2", "")]
    public void Advertised_socket_is_discovered_only_from_a_socket_and_as_a_last_resort(string seed, string advertised, string expected)
    {
        var cluster = CreateCluster(seed);
        var endpoint = TestClusters.CreateEndpoint(1, TestMembers.Status(1, 1)) with
        {
            Address = cluster.Endpoints[0],
            Members = [.. TestMembers.MemberList(1), new ClusterMember(2, "m2", advertised.Split(' '), false)],
        };

        var view = TestClusters.CreateState([endpoint]).View;
        var discovery = new MemberDiscovery(cluster);
        foreach (var address in discovery.GetDueCandidates(view, [endpoint]))
        {
            discovery.OnCandidateChecked(address, failure: null);
        }

        var changes = discovery.Update(view, [endpoint]);

        string.Join(' ', changes.Added).Should().Be(expected);
    }

    [Theory]
    [InlineData("curl -s \"$METRICS\"", "curl -s --cacert \"$ETCDCTL_CACERT\" --unix-socket /run/m1:0 \"$METRICS\"")]
    [InlineData("export METRICS=http://10.0.0.1:2379/metrics", "export METRICS=https://m1/metrics")]
    [InlineData("export ENDPOINT=10.0.0.1:2379", "export ENDPOINT=unixs:///run/m1:0")]
    [InlineData("openssl s_client -connect ${ENDPOINT#*://} </dev/null", "openssl s_client -unix \"${ENDPOINT#*://}\" </dev/null")]
    public void Runbook_commands_connect_to_the_socket(string command, string expected)
    {
        var cluster = CreateCluster("unixs:///run/m1:0") with { Tls = new TlsConfiguration { CaFile = "/pki/ca" } };

        new RunbookSubstitutions(RunbookContext.FromConfiguration(cluster, cluster.Endpoints[0])).ExpandCommand(command).Should()
            .Equal(expected);
    }

    private static ClusterConfiguration CreateCluster(string endpoint) =>
        new() { Name = "prod", Endpoints = [EndpointAddress.Parse(endpoint, tlsByDefault: false).Address!] };
}
