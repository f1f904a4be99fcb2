using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using EtcdProbeExporter.Harness;
using EtcdProbeExporter.IntegrationTests.Support;

namespace EtcdProbeExporter.IntegrationTests.Deploy;

/// <summary>Checks the routes and receivers that the chart installs for <c>alertmanagerConfig.receivers</c>.</summary>
public sealed class ChartRouteTests
{
    private const string DaemonSet = "etcd: { distribution: kubeadm }\n";
    private const string Webhook = "{ webhookConfigs: [{ url: 'http://127.0.0.1:9099/' }] }";
    private const string Pages = $"alertmanagerConfig: {{ receivers: {{ pages: {Webhook} }} }}\n";
    private const string Both = $"alertmanagerConfig: {{ receivers: {{ pages: {Webhook}, tickets: {Webhook} }} }}\n";

    [HelmFact]
    public void Chart_without_receivers_installs_no_route() =>
        ChartRoutes.GetRoutes(Helm.TemplateValues(DaemonSet)).Should().BeEmpty();

    /// <summary>The operator skips a whole object if one of its Secrets is missing.</summary>
    [HelmFact]
    public void Pages_tickets_and_inhibition_rules_are_separate_objects() => Helm.TemplateValues(DaemonSet + Both)
        .Where(o => $"{o["kind"]}" == "AlertmanagerConfig")
        .Select(o => $"{o["metadata"]!["name"]}: {string.Join(' ', o["spec"]!.AsObject().Select(field => field.Key))}")
        .Should().BeEquivalentTo(
            "etcd-probe-exporter: inhibitRules",
            "etcd-probe-exporter-pages: route receivers",
            "etcd-probe-exporter-tickets: route receivers");

    [ToolTheory(Requirements.Kubernetes, "amtool")]
    [InlineData(Both, "tickets")]
    [InlineData(Pages, "default")]
    public async Task Alerts_without_a_receiver_in_the_chart_reach_the_default_receiver_of_the_site(string values, string warnings)
    {
        var routes = ChartRoutes.GetRoutes(Helm.TemplateValues(DaemonSet + values));
        var receivers = new Dictionary<string, string>
        {
            ["alertname=EtcdQuorumLost severity=critical etcd_problem=outage"] = "pages",
            ["alertname=EtcdEndpointDown severity=warning etcd_problem=member"] = warnings,
            ["alertname=EtcdProbeWatchdog severity=none"] = "default",
            ["alertname=EtcdBackupOld severity=info"] = "default",
            ["alertname=etcdNoLeader severity=critical"] = "default",
            ["alertname=KubePodCrashLooping severity=warning"] = "default",
        };

        foreach (var (labels, receiver) in receivers)
        {
            (await ChartRoutes.FindReceiversAsync(routes, labels + " namespace=monitoring")).Should().Be(receiver, labels);
        }
    }

    [ToolFact(Requirements.Kubernetes, "amtool")]
    public async Task Routes_and_the_test_page_follow_the_rule_settings()
    {
        string[] settings =
        [
            "--set=alertmanagerConfig.namespace=observability",
            "--set=prometheusRule.settings.severity.critical=page,prometheusRule.settings.severity.warning=ticket",
            @"--set=prometheusRule.settings.labels.team=Joe's team,prometheusRule.settings.cluster_labels=env\,etcd_cluster",
        ];
        var objects = Helm.TemplateValues(DaemonSet + Both, settings);
        var routes = ChartRoutes.GetRoutes(objects);
        var notes = Helm.Run(["install", "x", Helm.ChartDirectory, "--dry-run=client", "--set=etcd.distribution=kubeadm", .. settings]);
        var testPage = Regex.Match(notes.Output, @"(alertname=EtcdTestPage .*) \\").Groups[1].Value;

        (await ChartRoutes.FindReceiversAsync(routes, testPage)).Should().Be("pages");
        (await ChartRoutes.FindReceiversAsync(routes, FormatLabels("EtcdQuorumLost"))).Should().Be("pages");
        (await ChartRoutes.FindReceiversAsync(routes, FormatLabels("EtcdEndpointDown"))).Should().Be("tickets");
        (await ChartRoutes.FindReceiversAsync(routes, FormatLabels("EtcdQuorumLost") + " team=other")).Should().Be("default");
        routes.Items().Should().AllSatisfy(route =>
        {
            route["group_by"]!.ToJsonString().Should().Be("""["etcd_problem","env","etcd_cluster","cluster"]""");
            route["routes"].Items().Last()["group_by"]!.ToJsonString().Should().Be("""["alertname","env","etcd_cluster","cluster"]""");
        });

        string FormatLabels(string alert)
        {
            var labels = objects.GetAlerts().Single(rule => $"{rule["alert"]}" == alert)["labels"]!.AsObject();
            return $"alertname={alert}" + string.Concat(labels.Select(label => $" \"{label.Key}={label.Value}\""));
        }
    }

    /// <summary>No alert would have the literal value that the routes and the inhibition rules match.</summary>
    [HelmFact]
    public void Template_in_a_label_is_rejected()
    {
        const string Labels = """prometheusRule: { settings: { labels: { env: "{{ $externalLabels.env }}" } } }""";

        Helm.Render(DaemonSet + Pages + Labels).Errors.Should().Contain("prometheusRule.settings.labels.env must not contain {{");
    }

    [HelmFact]
    public void Fields_that_the_user_sets_are_kept_and_the_others_are_filled_in()
    {
        var objects = Helm.TemplateValues(DaemonSet + """
            ingress: { enabled: true, hosts: [probe.example.com] }
            prometheusRule: { settings: { dashboard_url: "https://grafana.example.com" } }
            alertmanagerConfig:
              receivers:
                pages:
                  pagerdutyConfigs: [{ routingKey: { name: a, key: b }, description: mine, details: [{ key: site, value: east }] }]
                  slackConfigs: [{ apiURL: { name: a, key: b }, sendResolved: false }, { apiURL: { name: a, key: c } }]
                  emailConfigs: [{ to: a@example.com, headers: [{ key: subject, value: mine }] }]
                  opsgenieConfigs: [{ apiKey: { name: a, key: b } }]
            """);
        var receiver = ChartRoutes.GetReceiver(objects, "pages");
        var pagerDuty = receiver["pagerdutyConfigs"]![0]!;

        objects.SelectMany(ManifestSchema.Validate).Should().BeEmpty();
        $"{pagerDuty["description"]}".Should().Be("mine");
        GetValues(pagerDuty["details"], "key").Should().Equal("site", "firing", "resolved");
        $"{pagerDuty["clientURL"]}".Should().Be("http://probe.example.com/");
        GetValues(receiver["slackConfigs"], "sendResolved").Should().Equal("false", "true");
        GetValues(receiver["slackConfigs"], "titleLink").Should().AllBe("http://probe.example.com/");
        GetValues(receiver["emailConfigs"]![0]!["headers"], "value").Should().Equal("mine");
        receiver["opsgenieConfigs"]![0]!.AsObject().Select(field => field.Key).Should().Equal("apiKey");

        static IEnumerable<string> GetValues(JsonNode? list, string field) => list.Items().Select(item => $"{item[field]}");
    }

    [HelmFact]
    public void Receiver_that_could_not_work_is_rejected() => new (string Argument, string Error)[]
    {
        ("--set=prometheusRule.enabled=false", "requires prometheusRule.enabled=true"),
        ("--set=alertmanagerConfig.enabled=false", "requires alertmanagerConfig.enabled=true"),
        ("--api-versions=monitoring.coreos.com/v1/PrometheusRule", "requires the AlertmanagerConfig CRD"),
        (@"--set=prometheusRule.settings.cluster_labels=etcd_cluster\,namespace", "namespace in cluster_labels"),
        ("--set=etcd.distribution=openshift", "user-workload monitoring"),
        ("--set=alertmanagerConfig.receivers.page.webhookConfigs[0].url=a", "'page' not allowed"),
        ("--set=alertmanagerConfig.receivers.tickets.slack_configs[0].channel=a", "'slack_configs' not allowed"),
        ("--set=alertmanagerConfig.receivers.tickets.slackConfigs[0].api_url=a", "api_url"),
        ("--set-json=alertmanagerConfig.receivers.tickets.slackConfigs=[]", "minItems"),
    }.Should().AllSatisfy(mistake => Helm.Render(DaemonSet + Pages, mistake.Argument).Errors.Should().Contain(mistake.Error));

    /// <summary>A null removes the default, as <c>helm upgrade --reuse-values</c> from an older chart does.</summary>
    [HelmFact]
    public void Rules_are_evaluated_every_15s_unless_a_value_overrides_it() =>
        new[] { "{}", "{ interval: null }", "{ interval: 1m }", "{ interval: '' }" }
            .Select(values => Helm.TemplateValues($"{DaemonSet}prometheusRule: {values}").Get("PrometheusRule")["spec"]!["groups"])
            .Select(groups => groups.Items().Select(group => (string?)group["interval"]).Distinct().Single())
            .Should().Equal("15s", "15s", "1m", null);
}
