using EtcdProbeExporter.Harness;
using EtcdProbeExporter.Harness.Etcd;
using EtcdProbeExporter.Harness.Exporter;
using EtcdProbeExporter.Harness.Network;
using EtcdProbeExporter.IntegrationTests.Support;

namespace EtcdProbeExporter.IntegrationTests.Membership;

/// <summary>
/// Tests a configured endpoint that belongs to another cluster. The exporter must not write to it or mistake it for the monitored cluster.
/// </summary>
public sealed class ForeignClusterTests
{
    private const string ProtectSurvivor = "look m0 original_cluster";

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
            && s.Failures(foreign, "put", "cluster_mismatch") > 2 && s.SplitBrain == "confirmed"
            && s.ClusterMetric("failure_tolerance") == 1 && s.ClusterMetric("leaders_claimed") == 1,
            "the endpoint is foreign, its puts are not sent, and it counts neither as a voter nor as a leader");
        during.ClusterMetric("writable").Should().Be(1);
        during.ClusterFailures("put").Should().Be(0);
        during.ClusterMetric("cluster_ids").Should().Be(2);
        during.ClusterMetric("member_mismatch", ("kind", "foreign_cluster")).Should().Be(1);
        during.Violations.Should().Be(0, "revisions of different clusters are not compared");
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

    [EtcdFact]
    public async Task Wrong_address_that_responds_first_is_still_to_be_corrected()
    {
        await using var etcd = await EtcdCluster.StartAsync();
        await using var other = await EtcdCluster.StartAsync(1);

        await using var exporter = await StartWithLateMembersAsync($"{etcd.Endpoints},{other.Endpoints}", etcd.Members);

        await exporter.EventuallyAsync(s => etcd.Members.All(m => s.State(m) == "healthy"), "the members respond");
        await FirstStepQueries.WaitForStepAsync(exporter, step => step == "correct  foreign", "the step is to correct the address");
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

    /// <summary>Only m0 still has the data. The step names it only if it responds before the others.</summary>
    [EtcdFact]
    public async Task Check_and_a_new_exporter_stop_all_writers_if_the_majority_has_lost_its_data()
    {
        string[] stopAllWriters = ["look  split_brain", ProtectSurvivor];
        await using var etcd = await EtcdCluster.StartAsync();
        var emptied = etcd.Members.Skip(1).ToList();
        await Task.WhenAll(emptied.Select(member => member.KillAsync()));
        await StartEmptyAsync(etcd, emptied, GetOwnClusterArguments(etcd, emptied));

        var check = await ExporterProcess.RunAsync(["check", "--endpoints", etcd.Endpoints, "-o", "json"]);
        await using var exporter = await ExporterProcess.StartAsync(etcd);

        FirstStepQueries.FormatStep(check.Output).Should().BeOneOf(stopAllWriters);
        check.Output.Should().Contain("stop all writing clients");
        await FirstStepQueries.WaitForStepAsync(exporter, stopAllWriters.Contains, "the step is to stop all writers");
    }

    /// <summary>The long interval keeps the first probe round open, and the survivor's first status still has a leader.</summary>
    [EtcdFact]
    public async Task Survivor_is_protected_if_the_others_return_empty_in_the_first_probe_round()
    {
        await using var etcd = await EtcdCluster.StartAsync();
        var emptied = etcd.Members.Skip(1).ToList();
        var port = Ports.Next();
        await using var exporter = await StartDuringAsync(
            ["--endpoints", etcd.Endpoints, "--probe.interval", "15s"], port, ReplaceDataAsync());

        await VerifySurvivorIsProtectedAsync(exporter, emptied);

        async Task ReplaceDataAsync()
        {
            await WaitForEvaluatedMembersAsync(port, etcd.Members.Count);
            await Task.WhenAll(emptied.Select(member => member.KillAsync()));
            await StartEmptyAsync(etcd, emptied, GetOwnClusterArguments(etcd, emptied));
        }
    }

    /// <summary>Follows the runbook until the empty members are stopped. No step may then start them.</summary>
    private static async Task VerifySurvivorIsProtectedAsync(ExporterProcess exporter, List<EtcdMember> emptied)
    {
        await FirstStepQueries.WaitForStepAsync(exporter, step => step == ProtectSurvivor, "the step protects the survivor");
        await Task.WhenAll(emptied.Select(member => member.KillAsync()));
        await exporter.EventuallyAsync(s => emptied.All(m => s.State(m) == "unreachable"), "the empty members are stopped");
        FirstStepQueries.FormatStep(await exporter.GetPageAsync("/api/v1/status")).Should().Be(ProtectSurvivor);
    }

    /// <summary>Starts an exporter whose first probes of the given members succeed only after it has evaluated another endpoint.</summary>
    private static async Task<ExporterProcess> StartWithLateMembersAsync(string endpoints, IReadOnlyList<EtcdMember> late)
    {
        await Task.WhenAll(late.Select(member => member.FreezeAsync()));
        var port = Ports.Next();
        return await StartDuringAsync(["--endpoints", endpoints, "--probe.interval", "2s", "--probe.timeout", "20s"], port, ThawAsync());

        async Task ThawAsync()
        {
            await WaitForEvaluatedMembersAsync(port, 1);
            await Task.WhenAll(late.Select(member => member.ThawAsync()));
        }
    }

    /// <summary>Starts an exporter, and waits for a task that runs during its first probe round.</summary>
    private static async Task<ExporterProcess> StartDuringAsync(string[] arguments, int port, Task task)
    {
        var exporter = await ExporterProcess.StartAsync(arguments, listenPort: port);
        try
        {
            await task;
            return exporter;
        }
        catch
        {
            await exporter.DisposeAsync();
            throw;
        }
    }

    private static Task<string> WaitForEvaluatedMembersAsync(int port, int count) => Condition.EventuallyAsync(
        async () => await PlainHttp.TryGetAsync($"http://127.0.0.1:{port}/metrics") ?? "",
        metrics => metrics.AsSpan().Count("etcd_probe_member_info{") >= count,
        Condition.Deadline,
        $"{count} or more members have been evaluated");

    private static string[] GetOwnClusterArguments(EtcdCluster etcd, List<EtcdMember> members) =>
        ["--initial-cluster", string.Join(',', members.Select(m => $"{m.Name}={etcd.GetNode(m).PeerUrl}"))];

    private static async Task StartEmptyAsync(EtcdCluster etcd, List<EtcdMember> members, string[] arguments)
    {
        foreach (var member in members)
        {
            Directory.Delete(etcd.GetDataDirectory(member), recursive: true);
            member.ExtraArguments = arguments;
            member.Start();
        }

        await Task.WhenAll(members.Select(member => etcd.WaitForEtcdctlAsync(["get", "health"], member)));
    }
}
