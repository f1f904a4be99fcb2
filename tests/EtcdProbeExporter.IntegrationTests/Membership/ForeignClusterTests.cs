using EtcdProbeExporter.Harness.Etcd;
using EtcdProbeExporter.Harness.Exporter;
using EtcdProbeExporter.IntegrationTests.Support;

namespace EtcdProbeExporter.IntegrationTests.Membership;

/// <summary>
/// Tests a configured endpoint that belongs to another cluster. The exporter must not write to it or mistake it for the monitored cluster.
/// </summary>
public sealed class ForeignClusterTests
{
    [EtcdFact]
    public async Task Foreign_endpoint_is_never_written_to_and_stays_foreign_during_an_outage()
    {
        await using var etcd = await EtcdCluster.StartAsync();
        await using var other = await EtcdCluster.StartAsync(1);
        var foreign = other.Members[0];
        var before = await other.GetRevisionAsync();
        await using var exporter = await ExporterProcess.StartAsync(
            ["--endpoints", $"{foreign.Endpoint},{etcd.Endpoints}", "--probe.interval", "1s", "--probe.timeout", "3s"]);

        var during = await exporter.EventuallyAsync(s =>
                s.State(foreign) == "foreign" && etcd.Members.All(m => s.State(m) == "healthy")
                && s.Failures(foreign, "put", "cluster_mismatch") > 2,
            "the endpoint is foreign and its puts are not sent");
        during.ClusterMetric("writable").Should().Be(1);
        during.ClusterFailures("put").Should().Be(0);

        foreach (var member in etcd.Members)
        {
            await member.KillAsync();
        }

        await exporter.EventuallyAsync(
            s => s.ClusterMetric("writable") == 0 && s.ClusterMetric("failure_tolerance") == -2 && s.State(foreign) == "foreign",
            "all are down");
        (await other.GetRevisionAsync()).Should().Be(before);
        (await other.EtcdctlAsync(["get", "--prefix", "/etcd-probe", "--keys-only"])).Trim().Should().BeEmpty();
    }
}
