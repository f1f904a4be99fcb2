using System.Diagnostics;
using EtcdProbeExporter.Harness;
using EtcdProbeExporter.Harness.Alerting;
using EtcdProbeExporter.Harness.Exporter;
using EtcdProbeExporter.Harness.Kubernetes;
using EtcdProbeExporter.IntegrationTests.Support;

namespace EtcdProbeExporter.IntegrationTests.Kubernetes;

/// <summary>Follows a hung disk on a kubeadm control plane from the kubelet's failed renewals to the page.</summary>
[Collection(ExclusiveTests.Name)]
public sealed class KubernetesIncidentTests(ITestOutputHelper output)
{
    /// <summary>The probes run at their default rate. With faster rules, alerts could fire in an order that production cannot.</summary>
    private const int Speedup = 3;

    private static readonly TimeSpan Deadline = TimeSpan.FromSeconds(120);

    private readonly long _startedAt = Stopwatch.GetTimestamp();

    [AlertingFact(Requirements.Root, Requirements.Kubernetes, "ip", "strace")]
    [Trait("Run", "release")]
    public async Task Hung_disk_fails_one_API_server_and_pages_once_with_advice_for_it()
    {
        await using var cluster = await KubeadmCluster.StartAsync();
        var chart = await RenderedChart.RenderAsync();
        var kubelets = (await cluster.StartOnEachNodeAsync(node => node.StartApiServerAsync()))
            .Zip(cluster.Nodes).ToDictionary(pair => pair.Second, pair => cluster.Add(new LeaseRenewer(pair.First, pair.Second.Name)));
        var pods = await cluster.StartOnEachNodeAsync(node => ExporterPod.StartAsync(chart, node));
        var stack = await OperatorStack.StartAsync(cluster, pods, new OperatorConfiguration(chart, Speedup));
        await WaitForAsync(
            pods, scrape => scrape.ClusterMetric("members_healthy") == cluster.Nodes.Count, "every pod sees three healthy members");
        await WaitForRenewalsAsync(kubelets.Values, _startedAt, succeeded: true, "every kubelet renews its Lease");

        // Hanging the leader also interrupts the other API servers, until the election.
        var hung = await cluster.WaitForLeaderAsync();
        var others = cluster.Nodes.Where(node => node != hung).ToList();
        await using var hang = await hung.Etcd.DelayFdatasyncAsync(TimeSpan.FromMinutes(10));
        var hungAt = Stopwatch.GetTimestamp();

        await WaitForAsync(
            pods,
            scrape => scrape.State(hung.Etcd) == "write_stalled" && others.TrueForAll(node => scrape.Success(node.Etcd, "put") == 1),
            "every pod identifies the stalled member");
        await WaitForRenewalsAsync([kubelets[hung]], hungAt, succeeded: false, "a renewal through the hung member's API server fails");
        await WaitForRenewalsAsync(others.Select(node => kubelets[node]), hungAt, succeeded: true, "the other API servers recover");

        // Three rules detect this fault. All of them must have fired before a single page proves that the other two are inhibited.
        await Condition.EventuallyAsync(
            async () => string.Join(' ', await stack.GetCriticalAlertsAsync()),
            alerts => alerts.Contains("EtcdDiskStalled EtcdDiskStalled EtcdEndpointWriteStalled", StringComparison.Ordinal)
                && GetStallPages().Any(),
            Deadline,
            "Alertmanager has all three alerts and has sent a page");
        await Condition.ThroughoutAsync(OperatorConfiguration.GroupInterval * 4, () =>
        {
            GetStallPages().Select(d => $"{d.Name} {d.Status}: {d.Annotations["description"]}").Should().ContainSingle();
            return Task.CompletedTask;
        });

        var page = GetStallPages().Single();
        Report(page.Annotations["description"]);
        (page.Name, page.Labels["etcd_member"], page.Labels["etcd_endpoint"])
            .Should().Be(("EtcdDiskStalled", hung.Name, hung.Etcd.Endpoint));
        page.Annotations["description"].Should().ContainAll(hung.Name, "\"Mitigation\" in the runbook EtcdDiskStalled");
        kubelets[hung].GetRenewalsSince(hungAt).Should().OnlyContain(renewal => !renewal.Succeeded);

        IEnumerable<WebhookReceiver.DeliveredAlert> GetStallPages() =>
            stack.Receiver.All.Where(d => d.Name is "EtcdDiskStalled" or "EtcdEndpointWriteStalled");
    }

    private async Task WaitForAsync(IEnumerable<ExporterPod> pods, Func<Scrape, bool> predicate, string description)
    {
        foreach (var pod in pods)
        {
            await Condition.EventuallyAsync(pod.ScrapeAsync, predicate, Deadline, description);
        }

        Report(description);
    }

    private async Task WaitForRenewalsAsync(IEnumerable<LeaseRenewer> kubelets, long since, bool succeeded, string description)
    {
        foreach (var kubelet in kubelets)
        {
            await Condition.EventuallyAsync(
                () => Task.FromResult(kubelet.GetRenewalsSince(since) is [.., var latest] ? latest : null),
                renewal => renewal?.Succeeded == succeeded,
                Deadline,
                description);
        }

        Report(description);
    }

    private void Report(string step) =>
        output.WriteLine(FormattableString.Invariant($"{Stopwatch.GetElapsedTime(_startedAt).TotalSeconds:0} s: {step}"));
}
