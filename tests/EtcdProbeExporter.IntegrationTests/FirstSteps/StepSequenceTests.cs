using System.Text.Json.Nodes;
using EtcdProbeExporter.Harness;
using EtcdProbeExporter.Harness.Etcd;
using EtcdProbeExporter.Harness.Exporter;
using EtcdProbeExporter.IntegrationTests.Support;

namespace EtcdProbeExporter.IntegrationTests.FirstSteps;

/// <summary>Tests the order of the first steps while the members of a real cluster change state.</summary>
public sealed class StepSequenceTests
{
    /// <summary>Members are sampled at different times, so for up to one interval only some show the alarm as disarmed.</summary>
    [EtcdFact]
    [Trait("Run", "each-release")]
    public async Task Disarming_a_NoSpace_alarm_blames_no_member()
    {
        await using var etcd = await EtcdCluster.StartAsync();
        await using var exporter = await StartAsync(etcd, "2s");
        using var http = new HttpClient();
        using var alarm = new StringContent("""{"action":"ACTIVATE","memberID":"1","alarm":"NOSPACE"}""");
        using var raised = await http.PostAsync(new Uri($"http://{etcd.Members[0].Endpoint}/v3/maintenance/alarm"), alarm);
        raised.EnsureSuccessStatusCode();
        await exporter.EventuallyAsync(s => etcd.Members.All(m => s.State(m) == "no_space"), "all members report the alarm");

        await etcd.EtcdctlAsync(["alarm", "disarm"]);

        (await CollectStepsUntilAsync(exporter, "none")).Should()
            .NotContainMatch("* disk_hangs").And.NotContainMatch("* frozen").And.NotContainMatch("* alarm_is_over");
    }

    [EtcdFact]
    public async Task Member_that_is_down_comes_before_a_frozen_one()
    {
        await using var etcd = await EtcdCluster.StartAsync();
        await using var exporter = await StartAsync(etcd, "500ms");
        var frozen = await etcd.GetFollowerAsync();
        var other = etcd.Members.First(m => m != frozen);

        await frozen.FreezeAsync();
        await CollectStepsUntilAsync(exporter, $"look {frozen.Name} frozen");

        await other.KillAsync();
        await CollectStepsUntilAsync(exporter, $"look {other.Name} down");
    }

    private static async Task<ExporterProcess> StartAsync(EtcdCluster etcd, string interval)
    {
        var exporter = await ExporterProcess.StartAsync(
            ["--endpoints", etcd.Endpoints, "--probe.interval", interval, "--probe.timeout", "2s"]);
        await exporter.EventuallyAsync(s => etcd.Members.All(m => s.State(m) == "healthy"), "all members are healthy");
        return exporter;
    }

    /// <summary>Polls the first step, formatted as its verb, member and cause, until it is the expected one.</summary>
    private static async Task<HashSet<string>> CollectStepsUntilAsync(ExporterProcess exporter, string expected)
    {
        var steps = new HashSet<string>(StringComparer.Ordinal);
        await Condition.EventuallyAsync(
            async () =>
            {
                using var response = await exporter.GetAsync("/api/v1/status");
                var step = JsonNode.Parse(await response.Content.ReadAsStringAsync())!["clusters"]![0]!["first_step"];
                var text = step is null ? "none" : $"{step["verb"]} {step["member"]} {step["cause"]}";
                steps.Add(text);
                return text;
            },
            text => text == expected,
            TimeSpan.FromSeconds(60),
            $"the first step is: {expected}");
        return steps;
    }
}
