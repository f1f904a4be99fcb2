using EtcdProbeExporter.Harness.Etcd;
using EtcdProbeExporter.Harness.Exporter;
using EtcdProbeExporter.Harness.Load;
using EtcdProbeExporter.IntegrationTests.Support;

namespace EtcdProbeExporter.IntegrationTests.FirstSteps;

/// <summary>Tests the first step for a NOSPACE alarm that needs no data to be deleted.</summary>
[Trait("Run", "each-release")]
public sealed class RaisedQuotaStepTests
{
    [EtcdFact]
    public async Task NoSpace_alarm_only_needs_disarming_after_the_quota_is_raised()
    {
        await using var etcd = await EtcdCluster.StartAsync(testsElections: true);
        await RestartAsync(etcd, quotaBytes: 16 << 20);
        await using var exporter = await ExporterProcess.StartAsync(etcd, "2s");
        await exporter.EventuallyAsync(s => etcd.Members.All(m => s.State(m) == "healthy"), "all members are healthy");
        await using var recorder = new FirstStepRecorder(exporter);
        await BulkKeys.FillQuotaAsync(etcd.Members[0]);
        await recorder.WaitForAsync(s => s is { Action: "free", Target: "space" }, "the first step is to free database space");

        await RestartAsync(etcd, quotaBytes: 1 << 30);

        var step = await recorder.WaitForAsync(s => s.Action == "disarm", "the first step is to disarm the alarm");
        step.Target.Should().Be("alarm");
        step.Text.Should().ContainEquivalentOf("disarm").And.NotContainEquivalentOf("compact");

        await etcd.EtcdctlAsync(["alarm", "disarm"]);
        await exporter.EventuallyAsync(s => etcd.Members.All(m => s.State(m) == "healthy"), "all members are healthy again");
        recorder.Steps.Should().NotContain(s => s.GivesOrder);
    }

    [EtcdFact]
    public async Task Member_with_a_smaller_quota_is_named_and_no_data_is_to_be_deleted()
    {
        await using var etcd = await EtcdCluster.StartAsync();
        var small = await etcd.GetFollowerAsync();
        await small.StopAsync();
        small.Start(new Dictionary<string, string> { ["ETCD_QUOTA_BACKEND_BYTES"] = $"{16 << 20}" });
        await etcd.WaitForEtcdctlAsync(["get", "health"], small);
        await using var exporter = await ExporterProcess.StartAsync(etcd, "2s");
        await using var recorder = new FirstStepRecorder(exporter);

        await BulkKeys.FillQuotaAsync(small);

        var step = await recorder.WaitForAsync(s => s.Mentions("Raise the quota"), "the first step is to raise the smaller quota");
        step.Member.Should().Be(small.Name);
        (await exporter.GetFindingsAsync()).Where(finding => finding.Contains("out of database space", StringComparison.Ordinal))
            .Should().ContainSingle().Which.Should().ContainAll(small.Endpoint, "smaller quota");
    }

    /// <summary>Restarts all members. The quota is passed in the environment because a member's flags are fixed.</summary>
    private static async Task RestartAsync(EtcdCluster etcd, int quotaBytes)
    {
        await Task.WhenAll(etcd.Members.Select(m => m.KillAsync()));
        foreach (var member in etcd.Members)
        {
            member.Start(new Dictionary<string, string> { ["ETCD_QUOTA_BACKEND_BYTES"] = $"{quotaBytes}" });
        }

        await etcd.WaitForLeaderAsync();
    }
}
