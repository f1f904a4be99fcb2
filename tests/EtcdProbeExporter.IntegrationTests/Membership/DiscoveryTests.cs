using EtcdProbeExporter.Harness;
using EtcdProbeExporter.Harness.Etcd;
using EtcdProbeExporter.Harness.Exporter;
using EtcdProbeExporter.Harness.Faults;
using EtcdProbeExporter.IntegrationTests.Support;

namespace EtcdProbeExporter.IntegrationTests.Membership;

/// <summary>Tests the discovery of endpoints from the member list.</summary>
public sealed class DiscoveryTests
{
    [EtcdFact]
    [Trait("Run", "quick")]
    public async Task Discovered_members_are_probed_and_series_of_a_removed_member_are_dropped()
    {
        await using var etcd = await EtcdCluster.StartAsync();
        var configured = await etcd.WaitForLeaderAsync();
        await using var file = new ConfigurationFile(
            $"clusters: [{{ endpoints: [{configured.Endpoint}], discover: true, "
            + $"probe: {{ interval: 1s, timeout: {ExporterProcess.LongTimeout} }} }}]");
        await using var exporter = await ExporterProcess.StartAsync(["--config.file", file.Path]);

        var found = await exporter.EventuallyAsync(s =>
                s.Text.Samples("etcd_probe_endpoint_configured").Count() == 3 && s.ClusterMetric("failure_tolerance") == 1
                && s.Text.Samples("etcd_probe_member_info").Count() == 3
                && etcd.Members.All(m => s.State(m) == "healthy"), "all three members are probed");
        found.ClusterMetric("member_mismatch", ("kind", "not_probed")).Should().Be(0);
        found.Text.Value("etcd_probe_endpoint_configured", ("etcd_endpoint", configured.Endpoint), ("source", "configured")).Should().Be(1);

        var leaving = etcd.Members.First(m => m != configured);
        var id = found.Text.Samples("etcd_probe_member_info").Single(s => s.Has(("etcd_endpoint", leaving.Endpoint))).Labels["member_id"];
        await etcd.WaitForEtcdctlAsync(["member", "remove", id], configured);

        var after = await exporter.EventuallyAsync(
            s => !s.HasSeries(leaving)
                && s.ClusterMetric("members", ("role", "voter")) == 2 && s.ClusterMetric("failure_tolerance") == 0,
            "the series of the removed member are gone");
        after.ClusterFailures("put").Should().Be(0);
        await exporter.WaitForLogAsync($"no longer in the member list\" logger=Discovery endpoint={leaving.Endpoint} ");
    }

    [EtcdFact]
    public async Task Discovered_members_count_toward_the_load_ratio()
    {
        await using var etcd = await EtcdCluster.StartAsync();
        await using var exporter = await ExporterProcess.StartAsync(
            ["--endpoints", etcd.Members[0].Endpoint, "--discover", "--probe.interval", "1s"],
            new Dictionary<string, string> { ["DOTNET_PROCESSOR_COUNT"] = "1" });

        await exporter.EventuallyAsync(s => s.Text.Value("etcd_probe_exporter_load_ratio") == 3.0 / 150, "three endpoints count");
    }

    /// <summary>Bitnami's members advertise their Service. The load balancer first keeps to one member, and then moves on.</summary>
    [EtcdTheory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Members_are_discovered_through_a_load_balancer(bool isAdvertised)
    {
        await using var balancer = new TcpRelay(RelayMode.Forward);
        await using var etcd = await EtcdCluster.StartAsync(advertise: own => isAdvertised ? $"{own},http://{balancer.Endpoint}" : own);
        balancer.TargetPort = etcd.Members[0].ClientPort;
        await using var exporter = await ExporterProcess.StartAsync(
            ["--endpoints", balancer.Endpoint, "--discover", "--probe.interval", "1s", "--probe.timeout", "3s"]);

        var expected = etcd.Members.Skip(isAdvertised ? 0 : 1).ToList();
        await exporter.EventuallyAsync(s => IsComplete(s, expected), "every member is probed");
        (await exporter.GetPageAsync("/sd/etcd")).Split("\"targets\"").Should().HaveCount(1 + 3, "each member is scraped once");

        balancer.TargetPort = etcd.Members[1].ClientPort;
        await balancer.SetModeAsync(RelayMode.Forward);
        await exporter.EventuallyAsync(
            s => s.Text.Value("etcd_probe_endpoint_info", ("etcd_endpoint", balancer.Endpoint), ("kind", "gateway")) == 1
                && IsComplete(s, etcd.Members),
            "every member has its own endpoint");
        exporter.Log.Should().NotContain("endpoint removed").And.NotContain("discovery cannot");
        (await exporter.GetPageAsync("/sd/etcd")).Should().ContainAll(etcd.Members.Select(m => m.Endpoint))
            .And.NotContain(balancer.Endpoint);

        static bool IsComplete(Scrape scrape, IEnumerable<EtcdMember> members) => members.All(m => scrape.Success(m, "put") == 1)
            && scrape.ClusterMetric("failure_tolerance") == 1
            && scrape.Text.Samples("etcd_probe_cluster_member_mismatch").All(mismatch => mismatch.Value == 0);
    }

    [EtcdFact]
    public async Task Members_that_advertise_only_their_load_balancer_are_explained()
    {
        await using var balancer = new TcpRelay(RelayMode.Forward);
        await using var etcd = await EtcdCluster.StartAsync(advertise: _ => $"http://{balancer.Endpoint}");
        balancer.TargetPort = etcd.Members[0].ClientPort;
        string[] flags = ["--endpoints", balancer.Endpoint, "--discover"];
        string[] explanation = ["which other members advertise too", "own client address in --endpoints"];
        await using var exporter = await ExporterProcess.StartAsync([.. flags, "--probe.interval", "1s"]);

        var (_, output, _) = await ExporterProcess.RunAsync(["check", .. flags]);

        string.Join(' ', output.Split((char[])[' ', '\n'], StringSplitOptions.RemoveEmptyEntries)).Should().ContainAll(explanation);
        await Condition.EventuallyAsync(
            async () => new[] { await exporter.GetPageAsync("/"), exporter.Log }.All(text => explanation.All(text.Contains)),
            TimeSpan.FromSeconds(60),
            "the status page and the log explain it");
    }
}
