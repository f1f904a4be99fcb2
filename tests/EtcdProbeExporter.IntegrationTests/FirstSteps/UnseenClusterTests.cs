using EtcdProbeExporter.Harness.Etcd;
using EtcdProbeExporter.Harness.Exporter;
using EtcdProbeExporter.IntegrationTests.Support;

namespace EtcdProbeExporter.IntegrationTests.FirstSteps;

/// <summary>Tests the view from a node whose exporter starts while its only configured member is down.</summary>
public sealed class UnseenClusterTests
{
    private const string Unknown = "state is unknown";

    private const string Outage = "on all endpoints";

    [EtcdFact]
    public async Task Views_report_an_outage_only_after_discovery_and_the_metrics_report_it_from_the_start()
    {
        await using var etcd = await EtcdCluster.StartAsync();
        var local = await etcd.GetFollowerAsync();
        await local.KillAsync();
        string[] flags = ["--endpoints", local.Endpoint, "--discover"];
        await using var exporter = await ExporterProcess.StartAsync([.. flags, "--probe.interval", "1s", "--probe.timeout", "5s"]);

        var scrape = await exporter.EventuallyAsync(
            s => s.State(local) == "unreachable" && s.ClusterMetric("incident_open") == 1, "the endpoint is down");
        var check = await ExporterProcess.RunAsync(["check", .. flags, "--fail-on", "critical"]);

        check.ExitCode.Should().Be(1);
        check.Output.Should().ContainAll("is down", Unknown, "another node", "CRITICAL").And.NotContainAny("NOT WRITABLE", Outage);
        (await exporter.GetPageAsync("/")).Should().ContainAll(Unknown, "another node").And.NotContainAny(Outage, "No endpoint ack");
        (await exporter.GetPageAsync("/api/v1/status")).Should().MatchRegex("\"writable\": ?null");

        // A total outage looks the same from every node, and must page with a diagnosis.
        scrape.ClusterMetric("success", ("operation", "put")).Should().Be(0);
        scrape.ClusterMetric("writable").Should().Be(0);
        scrape.ClusterMetric("exporter_misconfigured").Should().Be(0);
        scrape.Text.Samples("etcd_probe_cluster_diagnosis_rank").Should().ContainSingle();

        local.Start();
        await exporter.EventuallyAsync(
            s => etcd.Members.All(m => s.Success(m, "put") == 1) && s.ClusterMetric("success", ("operation", "put")) == 1,
            "all members are discovered");
        await IncidentQueries.WaitUntilRecoveredAsync(exporter);
        (await exporter.GetPageAsync("/api/v1/incidents")).Should().MatchRegex("\"not_writable_seconds\": ?null");

        await Task.WhenAll(etcd.Members.Select(member => member.KillAsync()));
        await exporter.EventuallyAsync(s => s.ClusterMetric("writable") == 0, "writes fail");

        (await exporter.GetFindingsAsync()).Should().ContainMatch($"*{Outage}*").And.NotContainMatch($"*{Unknown}*");
        (await ExporterProcess.RunAsync(["check", "--endpoints", etcd.Endpoints, "--discover"])).Output.Should().Contain("NOT WRITABLE");
        (await ExporterProcess.RunAsync(["check", "--endpoints", local.Endpoint])).Output.Should().Contain("NOT WRITABLE");
    }
}
