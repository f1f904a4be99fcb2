using EtcdProbeExporter.Harness.Etcd;
using EtcdProbeExporter.Harness.Exporter;
using EtcdProbeExporter.Harness.Network;
using EtcdProbeExporter.IntegrationTests.Support;

namespace EtcdProbeExporter.IntegrationTests.Membership;

/// <summary>Tests members that advertise host names, which resolve only while the test lists them in the exporter's hosts file.</summary>
public sealed class AdvertisedNameTests
{
    private static readonly string[] Timing = ["--probe.interval", "1s", "--probe.timeout", "3s"];

    /// <summary>As in a StatefulSet, a member that is not running has no DNS record.</summary>
    [RootFact]
    public async Task Members_without_a_DNS_record_are_down_even_at_startup()
    {
        await using var etcd = await StartClusterAsync();
        var survivor = await etcd.WaitForLeaderAsync();
        var lost = etcd.Members.Where(member => member != survivor).ToList();
        await lost[0].KillAsync();
        var hosts = await WriteHostsAsync(etcd, [survivor, lost[1]]);
        string[] flags = ["--endpoints", survivor.Endpoint, "--discover", .. Timing];
        await using var exporter = await ExporterProcess.StartAsync(flags, hostsFile: hosts);
        await using var steps = new FirstStepRecorder(exporter);

        await FirstStepQueries.WaitForStepAsync(exporter, step => step == $"look {lost[0].Name} down", "the lost member is down");
        await exporter.EventuallyAsync(s => s.ClusterMetric("failure_tolerance") == 0, "the failure tolerance is 0");

        await lost[1].KillAsync();
        await WriteHostsAsync(etcd, [survivor]);
        await exporter.EventuallyAsync(s => s.ClusterMetric("failure_tolerance") == -1, "quorum is lost");
        var (_, status, _) = await ExporterProcess.RunAsync(["check", "-o", "json", .. flags], hostsFile: hosts);

        status.Should().Contain("quorum lost");
        FirstStepQueries.FormatStep(status).Should().MatchRegex($"^look ({lost[0].Name}|{lost[1].Name}) down$");
        steps.Steps.Should().NotContain(step => step.Mentions("configuration"));
    }

    /// <summary>As on the host of a Compose file, the names resolve only inside the members' network.</summary>
    [RootFact(HaProxy.Tool, "ss")]
    public async Task Members_whose_names_do_not_resolve_here_are_not_probed()
    {
        await using var etcd = await StartClusterAsync();
        await using var balancer = await HaProxy.StartAsync(etcd, etcd.Members);
        var hosts = await WriteHostsAsync(etcd, []);
        await using var exporter =
            await ExporterProcess.StartAsync(["--endpoints", balancer.Endpoint, "--discover", .. Timing], hostsFile: hosts);

        var (_, status, _) = await ExporterProcess.RunAsync(
            ["check", "-o", "json", "--endpoints", etcd.Members[0].Endpoint, "--discover"], hostsFile: hosts);

        status.Should().Contain("do not work from here").And.NotContain("EtcdEndpointDown");
        var findings = await FirstStepQueries.WaitForFindingsAsync(
            exporter, text => text.Contains("do not work from here", StringComparison.Ordinal), "a notice says why");
        findings.Should().Contain("--endpoints").And.NotContain("EtcdEndpointDown");
        var scrape = await exporter.ScrapeAsync();
        scrape.ClusterMetric("failure_tolerance").Should().BeNull();
        scrape.Text.Samples("etcd_probe_endpoint_configured").Should().ContainSingle();
        (await exporter.GetPageAsync("/sd/etcd")).Should().Contain(balancer.Endpoint).And.NotContain(".test");
        await ShouldHaveNoOutageAsync(exporter);
    }

    private static Task<EtcdCluster> StartClusterAsync() =>
        EtcdCluster.StartAsync(advertise: own => own.Replace("127.0.0.1", GetHost(new Uri(own).Port), StringComparison.Ordinal));

    private static string GetHost(int clientPort) => $"etcd-{clientPort}.test";

    private static async Task<string> WriteHostsAsync(EtcdCluster etcd, IEnumerable<EtcdMember> members)
    {
        var hosts = Path.Combine(etcd.DataDirectory, "hosts");
        await File.WriteAllLinesAsync(hosts, members.Select(member => $"127.0.0.1 {GetHost(member.ClientPort)}"));
        return hosts;
    }

    // Other tests may load the machine enough to make a member slow.
    private static async Task ShouldHaveNoOutageAsync(ExporterProcess exporter) =>
        (await IncidentQueries.GetAllAsync(exporter)).Where(incident => incident.Cause.State != "slow").Should().BeEmpty();
}
