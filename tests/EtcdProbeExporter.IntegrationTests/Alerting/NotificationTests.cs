using System.Diagnostics;
using System.Text.RegularExpressions;
using EtcdProbeExporter.Harness;
using EtcdProbeExporter.Harness.Alerting;
using EtcdProbeExporter.Harness.Etcd;
using EtcdProbeExporter.Harness.Network;
using EtcdProbeExporter.IntegrationTests.Support;

namespace EtcdProbeExporter.IntegrationTests.Alerting;

/// <summary>Follows a real fault to the Slack, PagerDuty and email notifications of the example configuration.</summary>
public sealed class NotificationTests(ITestOutputHelper output)
{
    [AlertingFact("strace")]
    public async Task Hung_leader_sends_one_diagnosis_that_names_its_disk()
    {
        await using var inbox = await NotificationInbox.StartAsync();

        // As with the real rules, the alerts fire only after the exporter has confirmed the stall.
        await using var stack = await StartAsync(new AlertingOptions { Inbox = inbox, MinForDuration = TimeSpan.FromSeconds(20) });
        var leader = await stack.Etcd.WaitForLeaderAsync();

        var faultStartedAt = Stopwatch.GetTimestamp();
        await using var hang = await leader.DelayWalFsyncAsync(TimeSpan.FromMinutes(5));

        await AssertNotifiedAsync(
            stack,
            inbox,
            $"etcd default ({leader.Name}): ",
            $"{leader.Name} cannot write its WAL to disk.",
            "EtcdDiskStalled",
            "EtcdEndpointWriteStalled");
        stack.Receiver.GetFiring("pager").Where(d => d.Name is "EtcdEndpointWriteStalled" or "EtcdDiskStalled")
            .Select(d => (d.Labels["etcd_endpoint"], d.Labels["etcd_member"], d.Labels["node"])).Distinct().Should()
            .Equal((leader.Endpoint, leader.Name, "127.0.0.1"));
        await stack.WaitForAlertsAsync("tickets", faultStartedAt, "EtcdFaultToleranceExhausted");
        stack.Receiver.All.Should().NotContain(d => d.Name == "EtcdSplitBrain" && d.Receiver == "pager");
    }

    [AlertingFact]
    public async Task Lost_quorum_sends_one_diagnosis_that_names_both_members_and_resolves()
    {
        await using var inbox = await NotificationInbox.StartAsync();
        await using var stack = await StartAsync(new AlertingOptions { Inbox = inbox });

        var faultStartedAt = Stopwatch.GetTimestamp();
        await stack.Etcd.Members[0].KillAsync();
        await Condition.EventuallyAsync(
            () => stack.Prometheus.QueryAsync("etcd_probe_endpoint_cause_info{cause='down'}"),
            down => down.Count == 1,
            TimeSpan.FromSeconds(60),
            "the first member is known to be down");
        await stack.Etcd.Members[1].KillAsync();

        const string Diagnosis = "m0 is down. m1 has the same problem. The cluster has lost quorum.";
        await AssertNotifiedAsync(
            stack, inbox, $"etcd default: {Diagnosis} [", Diagnosis, "EtcdQuorumLost", "EtcdClusterWritesFailing", "EtcdNoLeader");
        await stack.WaitForAlertsAsync("tickets", faultStartedAt, "EtcdEndpointDown");

        stack.Etcd.Members[0].Start();
        stack.Etcd.Members[1].Start();
        await stack.WaitForResolutionAsync(Stopwatch.GetTimestamp());
    }

    private async Task<AlertingStack> StartAsync(AlertingOptions options) =>
        await AlertingStack.StartAsync(await EtcdCluster.StartAsync(testsElections: true), output.WriteLine, options);

    /// <summary>Asserts that every channel and every firing alert carries the same diagnosis, and that no step is repeated.</summary>
    private async Task AssertNotifiedAsync(
        AlertingStack stack, NotificationInbox inbox, string title, string diagnosis, params string[] alerts)
    {
        var (notifications, _) = await Condition.EventuallyAsync(
            () => Task.FromResult(new Delivery([.. inbox.GetLatest(alerts[0]).Values], stack.Receiver.GetFiring("pager"))),
            seen => seen.Notifications.Count(IsComplete) == 3 && alerts.All(name => seen.Firing.Any(alert => alert.Name == name))
                && seen.Firing.All(alert => alert.Annotations["diagnosis"] == diagnosis),
            TimeSpan.FromSeconds(120),
            $"every channel and every alert says \"{diagnosis}\"");

        output.WriteLine($"{notifications[0].Title}\n{notifications[0].Text}");
        notifications.Should().AllSatisfy(notification =>
            Regex.Matches(notification.Text, "Do now: .*").Select(step => step.Value).Should().HaveCount(2).And.OnlyHaveUniqueItems());
        foreach (var link in (string[])["Status page", "Runbook"])
        {
            var url = Regex.Match(notifications[0].Text, $"(?m)^{link}: (.*)$").Groups[1].Value;
            (await PlainHttp.TryGetAsync(url)).Should().NotBeNullOrEmpty(link);
        }

        bool IsComplete(Notification notification) =>
            notification.Title.StartsWith(title, StringComparison.Ordinal)
            && notification.Text.Contains($"\nDiagnosis: {diagnosis}\n", StringComparison.Ordinal)
            && alerts.All(name => notification.Text.Contains($"- {name} (firing since ", StringComparison.Ordinal));
    }

    /// <summary>The latest notification of each channel, and the alerts that fire at that moment.</summary>
    private sealed record Delivery(IReadOnlyList<Notification> Notifications, IReadOnlyList<WebhookReceiver.DeliveredAlert> Firing)
    {
        public override string ToString() =>
            string.Join('\n', [.. Notifications.Select(n => $"{n.Title}\n{n.Text}"), .. Firing.Select(a => a.Annotations["description"])]);
    }
}
