using System.Diagnostics;
using System.Text.RegularExpressions;
using EtcdProbeExporter.Harness;
using EtcdProbeExporter.Harness.Alerting;
using EtcdProbeExporter.Harness.Etcd;
using EtcdProbeExporter.Harness.Processes;
using EtcdProbeExporter.IntegrationTests.Support;
using Xunit.Abstractions;

namespace EtcdProbeExporter.IntegrationTests.Alerting;

/// <summary>Tests the shipped rules with VictoriaMetrics instead of Prometheus. One etcd release is enough.</summary>
public sealed class VictoriaMetricsTests(ITestOutputHelper output)
{
    /// <summary>Shorter than the five minutes for which a series without a staleness marker stays visible.</summary>
    private static readonly TimeSpan WaitTimeout = TimeSpan.FromSeconds(120);

    [ToolTheory("vmalert")]
    [InlineData(AcceleratedRules.FullSet)]
    [InlineData(AcceleratedRules.MinimalSet)]
    public async Task Vmalert_loads_every_rule(string files) => await RunningProcess.RunAsync(
        Tools.GetUnpackedPath("vmalert"), [$"-rule={Repository.Root}/rules/{files}", "-dryRun"]);

    /// <summary>Exercises recording rules, joins and the queries in the alert description.</summary>
    [EtcdFact("victoria-metrics", "prometheus-alertmanager", "strace")]
    public async Task Follower_with_stalled_WAL_pages_with_its_member_labels()
    {
        // VictoriaMetrics shows a new series up to 10s late. The diagnosis passes through two, and the stall through none.
        var options = new AlertingOptions { UseVictoriaMetrics = true, MinForDuration = TimeSpan.FromSeconds(30) };
        await using var stack = await AlertingStack.StartAsync(await EtcdCluster.StartAsync(), output.WriteLine, options);
        var hung = await stack.Etcd.GetFollowerAsync();

        var faultStartedAt = Stopwatch.GetTimestamp();
        await using var hang = await hung.DelayWalFsyncAsync(TimeSpan.FromMinutes(5));
        await stack.WaitForAlertsAsync("pager", faultStartedAt, "EtcdEndpointWriteStalled", "EtcdDiskStalled");
        await stack.WaitForAlertsAsync("tickets", faultStartedAt, "EtcdFaultToleranceExhausted");

        var page = stack.Receiver.GetFiring("pager").First(d => d.Name == "EtcdEndpointWriteStalled");
        (page.Labels["etcd_member"], page.Labels["node"]).Should().Be((hung.Name, "127.0.0.1"));
        page.Annotations["description"].Should().Contain("writes through it stall (write_stalled)");
        page.Annotations["diagnosis"].Should().StartWith(hung.Name);
    }

    /// <summary>vmalert writes no valid staleness marker for a recorded series if a label contains a comma, as these steps do.</summary>
    [EtcdFact("victoria-metrics", "prometheus-alertmanager")]
    public async Task Page_has_only_the_current_diagnosis_while_it_changes_twice_and_ends()
    {
        const string QuorumLost = "m1 is down. m2 has the same problem. The cluster has lost quorum.";

        // A notification is not repeated when only its annotations change, so the page must not precede the diagnosis.
        var options = new AlertingOptions { UseVictoriaMetrics = true, MinForDuration = TimeSpan.FromSeconds(30) };
        await using var stack = await AlertingStack.StartAsync(await EtcdCluster.StartAsync(), output.WriteLine, options);
        var members = stack.Etcd.Members;

        await members[1].KillAsync();
        await WaitForDiagnosesAsync(stack, "m1 is down.");
        await members[2].KillAsync();
        await WaitForDiagnosesAsync(stack, QuorumLost);

        var page = await Condition.EventuallyAsync(
            () => Task.FromResult(stack.Receiver.GetFiring("pager").FirstOrDefault(alert => alert.Name == "EtcdQuorumLost")),
            alert => alert?.Annotations["diagnosis"] == QuorumLost,
            WaitTimeout,
            "the page for the lost quorum has only the current diagnosis");
        Regex.Count(page!.Annotations["description"], "Start member").Should().Be(1);
        page.Annotations["first_step"].Should().Contain(", ");

        members[1].Start();
        await WaitForDiagnosesAsync(stack, "m2 is down.");
        members[2].Start();
        await WaitForDiagnosesAsync(stack);
    }

    private static Task<IReadOnlyList<string>> WaitForDiagnosesAsync(AlertingStack stack, params string[] expected) =>
        Condition.EventuallyAsync(
            () => stack.Prometheus.QueryLabelValuesAsync("etcd:diagnosis:info > 0", "diagnosis"),
            diagnoses => diagnoses.SequenceEqual(expected),
            WaitTimeout,
            $"the current diagnoses are [{string.Join(", ", expected)}]");
}
