using EtcdProbeExporter.Harness.Etcd;
using EtcdProbeExporter.Harness.Exporter;
using EtcdProbeExporter.Harness.Load;
using EtcdProbeExporter.IntegrationTests.Support;

namespace EtcdProbeExporter.IntegrationTests.FirstSteps;

/// <summary>Tests the first step when a NOSPACE alarm outlasts the quota that caused it.</summary>
[Trait("EachRelease", "yes")]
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
        recorder.Steps.Should().NotContain(s => s.IsDisruptive);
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
