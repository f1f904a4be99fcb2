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
        await FirstStepQueries.WaitForStepAsync(exporter, step => step == "correct  foreign", "the step is to correct the address");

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

    /// <summary>With the default interval, some evaluation sees the put as the endpoint's newest result.</summary>
    [EtcdTheory]
    [InlineData("unreachable")]
    [InlineData("unresponsive")]
    public async Task Foreign_endpoint_that_stops_responding_keeps_one_state(string state)
    {
        await using var etcd = await EtcdCluster.StartAsync(1);
        await using var other = await EtcdCluster.StartAsync(1);
        var foreign = other.Members[0];
        await using var exporter = await ExporterProcess.StartAsync(
            ["--endpoints", $"{etcd.Endpoints},{foreign.Endpoint}"]);
        await exporter.EventuallyAsync(s => s.Failures(foreign, "put", "cluster_mismatch") > 0, "a put is refused");

        await (state == "unreachable" ? foreign.KillAsync() : foreign.FreezeAsync());
        var down = await exporter.EventuallyAsync(s => s.State(foreign) == state, $"the endpoint is {state}");
        await using var recorder = ScrapeRecorder.Start(exporter);
        await exporter.EventuallyAsync(s => s.Attempts(foreign, "put") >= down.Attempts(foreign, "put") + 2, "two more puts begin");

        recorder.GetStates(foreign).Should().NotBeEmpty().And.NotContain("foreign");
    }

    /// <summary>Only m0 still has the data, but nothing shows that without a history.</summary>
    [EtcdFact]
    [Trait("EachRelease", "yes")]
    public async Task Check_and_a_new_exporter_stop_all_writers_if_the_majority_has_lost_its_data()
    {
        await using var etcd = await EtcdCluster.StartAsync();
        var emptied = etcd.Members.Skip(1).ToList();
        await Task.WhenAll(emptied.Select(member => member.KillAsync()));
        foreach (var member in emptied)
        {
            Directory.Delete(etcd.GetDataDirectory(member), recursive: true);
            member.ExtraArguments = ["--initial-cluster", string.Join(',', emptied.Select(m => $"{m.Name}={etcd.GetNode(m).PeerUrl}"))];
            member.Start();
        }

        await Task.WhenAll(emptied.Select(member => etcd.WaitForEtcdctlAsync(["get", "health"], member)));

        var check = await ExporterProcess.RunAsync(["check", "--endpoints", etcd.Endpoints, "-o", "json"]);
        await using var exporter = await ExporterProcess.StartAsync(etcd);

        FirstStepQueries.FormatStep(check.Output).Should().Be("look  split_brain");
        check.Output.Should().Contain("stop all writing clients");
        await FirstStepQueries.WaitForStepAsync(exporter, step => step == "look  split_brain", "the step is to stop all writers");
    }
}
