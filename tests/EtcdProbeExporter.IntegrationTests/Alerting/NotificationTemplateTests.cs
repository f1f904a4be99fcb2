using System.Text.RegularExpressions;
using EtcdProbeExporter.Harness;
using EtcdProbeExporter.Harness.Alerting;
using EtcdProbeExporter.Harness.Exporter;
using EtcdProbeExporter.IntegrationTests.Deploy;
using EtcdProbeExporter.IntegrationTests.Support;

namespace EtcdProbeExporter.IntegrationTests.Alerting;

/// <summary>Sends prepared alerts through Alertmanager, to test the notification template on cases that are hard to cause.</summary>
public sealed class NotificationTemplateTests
{
    private const string Since = "(firing since Mar 1 10:42 UTC)";

    private static readonly DateTime Start = new(2026, 3, 1, 10, 42, 0, DateTimeKind.Utc);

    [ToolFact("prometheus-alertmanager")]
    [Trait("Run", "quick")]
    public async Task Outage_without_a_diagnosis_or_an_exporter_shows_its_summary_and_the_runbook_command()
    {
        var alert = CreateAlert("EtcdA", "Writes fail. Do now: Step.", diagnosis: "");
        alert.Annotations["runbook_url"] = "etcd-probe-exporter runbook EtcdA";
        alert.Annotations["dashboard_url"] = "";

        (await NotifyAsync(alert)).Values.Should().AllBeEquivalentTo(new Notification(
            "etcd prod: Summary of EtcdA. [EtcdA in prod]",
            $"- EtcdA {Since}: Writes fail.\n  Do now: Step.\n\nRunbook: etcd-probe-exporter runbook EtcdA"));
    }

    /// <summary>An alert keeps its last annotations during keep_firing_for.</summary>
    [ToolFact("prometheus-alertmanager")]
    [Trait("Run", "quick")]
    public async Task Outage_has_each_step_once_and_the_diagnosis_and_links_of_its_newest_alert()
    {
        var notifications = await NotifyAsync(
            CreateAlert("EtcdA", "First. Do now: Shared step.", "Old diagnosis.") with { StartsAt = Start.AddMinutes(-2) },
            CreateAlert("EtcdB", "Second. Do now: Own step.", "New diagnosis."),
            CreateAlert("EtcdC", "Third. Do now: Shared step.", "Old diagnosis.") with { StartsAt = Start.AddMinutes(-1) });

        notifications[NotificationInbox.Slack].TitleLink.Should().Be("http://x:10379/");
        notifications.Values.Should().AllBeEquivalentTo(new Notification(
            "etcd prod: New diagnosis. [EtcdA and others in prod]",
            $"- EtcdA (firing since Mar 1 10:40 UTC): First.\n  Do now: Shared step.\n- EtcdB {Since}: Second.\n  Do now: Own step.\n"
                + "- EtcdC (firing since Mar 1 10:41 UTC): Third.\n\n"
                + "Diagnosis: New diagnosis.\nStatus page: http://x:10379/\nRunbook: http://x:10379/runbooks/EtcdB\n"
                + "In a terminal: etcd-probe-exporter runbook EtcdB"),
            options => options.Excluding(notification => notification.TitleLink));
    }

    /// <summary>The first disk was repaired, and its alert keeps firing. A second one is slow while a member is down.</summary>
    [ToolFact("prometheus-alertmanager")]
    [Trait("Run", "quick")]
    public async Task Title_of_any_other_page_is_the_summary_and_the_member_of_its_newest_alert()
    {
        var repaired = CreateAlert("EtcdA", "m0 was slow. Do now: Step.", "WAL fsync is slow on m0.");
        var current = CreateAlert("EtcdB", "m1 was slow. Do now: Step.", "m2 is down.");
        repaired.Labels["etcd_problem"] = "slowness";
        current.Labels["etcd_problem"] = "slowness";
        current.Labels["etcd_member"] = "m1";

        var notifications = await NotifyAsync(repaired with { StartsAt = Start.AddMinutes(-19) }, current);

        notifications.Values.Should().AllSatisfy(notification =>
        {
            notification.Title.Should().StartWith("etcd prod (m1): Summary of EtcdB.");
            notification.Text.Should().Contain("Diagnosis: m2 is down.").And.NotContain("slow on m0");
        });
    }

    [HistoryFact("prometheus-alertmanager")]
    public async Task Template_of_the_previous_release_prints_the_step()
    {
        await using var template = new ConfigurationFile(PreviousRelease.ReadFile("rules/etcd.tmpl"));

        var notifications = await NotifyAsync(
            example => example.Replace($"{RuleFiles.RulesDirectory}/etcd.tmpl", template.Path, StringComparison.Ordinal),
            [CreateAlert("EtcdA", "First. Do now: Step.", "Diagnosis.")]);

        notifications.Values.Should().AllSatisfy(notification => notification.Text.Should().StartWith("Do now: Step."));
    }

    [ToolFact("prometheus-alertmanager")]
    [Trait("Run", "quick")]
    public async Task Title_names_an_alert_that_still_fires()
    {
        var first = CreateAlert("EtcdA", "First. Do now: Old step.", diagnosis: "");
        await using var inbox = await NotificationInbox.StartAsync();
        await using var webhook = await WebhookReceiver.StartAsync();
        await using var alertmanager =
            await AlertmanagerProcess.StartAsync(inbox.Connect(AcceleratedRules.CreateAlertmanagerConfig(webhook.Url)));
        await PostAsync(alertmanager, first, CreateAlert("EtcdB", "Second. Do now: Step.", diagnosis: ""));
        await AwaitTitleAsync("[EtcdA and others in prod]");

        await PostAsync(alertmanager, first with { EndsAt = DateTime.UtcNow });

        await AwaitTitleAsync("(1 resolved, 1 still firing) [EtcdB and others in prod]");

        Task AwaitTitleAsync(string ending) => Condition.EventuallyAsync(
            () => Task.FromResult(inbox.Latest),
            latest => latest.Values.Count(notification => notification.Title.EndsWith(ending, StringComparison.Ordinal)) == 3,
            Condition.Deadline,
            $"every title ends with {ending}");
    }

    [ToolFact("prometheus-alertmanager")]
    [Trait("Run", "quick")]
    public async Task Member_name_stays_text_in_each_format()
    {
        const string Name = "<!channel> &amp; {{ .X }}\r\nBcc: <b>";
        var alert = CreateAlert("EtcdA", $"{Name} fails. Do now: Stop {Name}.", $"{Name} is down.");

        var notifications = await NotifyAsync(alert);

        notifications.Should().AllSatisfy(pair =>
        {
            var shown = pair.Key == NotificationInbox.Slack
                ? "&lt;!channel&gt; &amp;amp; {{ .X }} Bcc: &lt;b&gt;"
                : "<!channel> &amp; {{ .X }} Bcc: <b>";
            pair.Value.Title.Should().Be($"etcd prod: {shown} is down. [EtcdA in prod]");
            pair.Value.Text.Should()
                .StartWith($"- EtcdA {Since}: {shown} fails.\n  Do now: Stop {shown}.\n\nDiagnosis: {shown} is down.\n");
        });
    }

    [ToolFact("prometheus-alertmanager")]
    [Trait("Run", "quick")]
    public async Task Test_page_has_no_empty_runbook_line()
    {
        var alert = CreateAlert("EtcdTestPage", "This is a test.", diagnosis: "");
        alert.Annotations.Remove("runbook_url");

        (await NotifyAsync(alert)).Values.Should().AllSatisfy(notification => notification.Text.Should().NotContain("Runbook"));
    }

    [ToolFact(Requirements.Kubernetes, "prometheus-alertmanager")]
    public async Task Receivers_of_the_chart_send_the_same_text_without_the_template_file()
    {
        var objects = Helm.TemplateValues("""
            etcd: { distribution: kubeadm }
            alertmanagerConfig:
              receivers:
                pages:
                  slackConfigs: [{ apiURL: "https://hooks.slack.com/a" }]
                  pagerdutyConfigs: [{ routingKey: a }]
                  emailConfigs: [{ to: a@example.com, from: b@example.com, smarthost: "smtp.example.com:587" }]
            """);
        var receiver = ChartRoutes.GetReceiver(objects, "pages");
        PostedAlert[] alerts =
        [
            CreateAlert("EtcdA", "<m0> fails. Do now: Stop <m0>.", "<m0> is down."),
            CreateAlert("EtcdB", "Second. Do now: Own step.", "<m0> is down."),
        ];

        var fromChart = await NotifyAsync(UseChartReceivers, alerts);

        fromChart.Should().BeEquivalentTo(await NotifyAsync(alerts), options => options.Excluding(member => member.Name == "TitleLink"));

        string UseChartReceivers(string example)
        {
            var withoutReceivers = example[..example.IndexOf("    slack_configs:", StringComparison.Ordinal)];
            return Regex.Replace(withoutReceivers, "(?m)^templates:.*", "") + Format("slack") + Format("pagerduty") + Format("email");
        }

        string Format(string name) =>
            $"    {name}_configs: [{ChartRoutes.ConvertIntegration(receiver[$"{name}Configs"]![0]!).ToJsonString()}]\n";
    }

    /// <summary>The configuration is in a directory of its own, as on Debian.</summary>
    [ToolTheory("prometheus-alertmanager")]
    [InlineData("rules", "etcd prod: Diagnosis. [EtcdA in prod]")]
    [InlineData("missing", "[EtcdA in prod]")]
    [Trait("Run", "quick")]
    public async Task Page_arrives_if_the_template_is_with_the_rules_and_also_if_it_is_missing(string rulesDirectory, string title)
    {
        var example = await File.ReadAllTextAsync(Path.Combine(RuleFiles.RulesDirectory, "alertmanager.yml"));
        await using var inbox = await NotificationInbox.StartAsync();
        await using var webhook = await WebhookReceiver.StartAsync();
        var configuration = inbox.Connect(example)
            .Replace("/etc/prometheus/etcd", Path.Combine(Repository.Root, rulesDirectory), StringComparison.Ordinal)
            .Replace("http://127.0.0.1:9099", webhook.Url, StringComparison.Ordinal)
            .Replace("group_wait: 10s", "group_wait: 0s", StringComparison.Ordinal);
        await using var alertmanager = await AlertmanagerProcess.StartAsync(configuration);

        await PostAsync(alertmanager, CreateAlert("EtcdA", "First. Do now: Step.", "Diagnosis."));

        var notifications = await Condition.EventuallyAsync(
            () => Task.FromResult(inbox.Latest), latest => latest.Count == 3, Condition.Deadline, "every channel is notified");
        notifications.Values.Select(notification => notification.Title.Trim()).Should().AllBe(title);
    }

    private static PostedAlert CreateAlert(string name, string description, string diagnosis) => new(
        new() { ["alertname"] = name, ["severity"] = "critical", ["etcd_problem"] = "outage", ["etcd_cluster"] = "prod" },
        new()
        {
            ["summary"] = $"Summary of {name}.",
            ["description"] = description,
            ["diagnosis"] = diagnosis,
            ["runbook_url"] = $"http://x:10379/runbooks/{name}",
            ["dashboard_url"] = "http://x:10379/",
        },
        Start);

    private static Task<IReadOnlyDictionary<string, Notification>> NotifyAsync(params PostedAlert[] alerts) =>
        NotifyAsync(example => example, alerts);

    private static async Task<IReadOnlyDictionary<string, Notification>> NotifyAsync(Func<string, string> editExample, PostedAlert[] alerts)
    {
        await using var inbox = await NotificationInbox.StartAsync();
        await using var webhook = await WebhookReceiver.StartAsync();
        var configuration = editExample(AcceleratedRules.CreateAlertmanagerConfig(webhook.Url));
        await using var alertmanager = await AlertmanagerProcess.StartAsync(inbox.Connect(configuration));
        await PostAsync(alertmanager, alerts);

        return await Condition.EventuallyAsync(
            () => Task.FromResult(inbox.Latest),
            latest => latest.Values.Count(notification => Regex.Count(notification.Text, "(?m)^- ") == alerts.Length) == 3,
            TimeSpan.FromSeconds(60),
            "every channel lists all alerts");
    }

    private static async Task PostAsync(AlertmanagerProcess alertmanager, params PostedAlert[] alerts)
    {
        using var http = new HttpClient();
        using var response = await http.PostAsJsonAsync($"http://127.0.0.1:{alertmanager.Port}/api/v2/alerts", alerts);
        response.EnsureSuccessStatusCode();
    }

    private sealed record PostedAlert(
        Dictionary<string, string> Labels, Dictionary<string, string> Annotations, DateTime StartsAt, DateTime? EndsAt = null);
}
