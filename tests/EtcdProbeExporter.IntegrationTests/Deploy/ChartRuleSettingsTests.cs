using System.Globalization;
using System.Text.Json.Nodes;
using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.IntegrationTests.Support;
using EtcdProbeExporter.Parsing;

namespace EtcdProbeExporter.IntegrationTests.Deploy;

/// <summary>
/// The chart applies rule settings in its own templates, so its output is compared with that of the <c>rules</c> subcommand.
/// </summary>
public sealed class ChartRuleSettingsTests
{
    /// <summary>Turns off the two defaults in which the chart differs from the subcommand.</summary>
    private const string Plain = "etcd: { distribution: kubeadm }\nalertmanagerConfig: { enabled: false }\n";

    [HelmFact]
    public void Default_settings_produce_the_same_rules_and_dashboards() => AssertSameOutput("");

    [HelmFact]
    public void General_settings_produce_the_same_rules_and_dashboards()
    {
        AssertSameOutput("""
            profile: slow-disk
            scrape_interval: 1m10s
            keep_firing_for: 90s
            probe_selector: env="prod",team=~"a\\.b|c"
            etcd_selector: job="kv-members"
            cluster_labels: env, etcd_cluster,cluster
            runbook_url: https://wiki.example.com/$1/{name}?alert={name}
            dashboard_url: https://example.com/grafana/
            labels: { team: "site: reliability", tier: 1, country: "NO" }
            severity.critical: page
            severity: { warning: ticket, none: heartbeat }
            """);
        AssertSameOutput("{ scrape_interval: 2m, keep_firing_for: 0s, election_timeout: 250ms, EtcdQuorumLost.for: 0s }");
        AssertSameOutput("{ scrape_interval: 1s, EtcdDatabaseFragmented: { at_least: 2000000000, ticket: 0.125, for: 67m30s } }");
    }

    [HelmFact]
    public void Every_setting_of_every_alert_produces_the_same_rules() => AssertSameOutput(string.Join(
        '\n',
        AlertCatalog.Settings.Except(RuleSettings.General).DistinctBy(setting => setting.Key)
            .Select((setting, index) => $"{setting.Key}: {GetOtherValue(setting, index)}")));

    [HelmFact]
    public void Keys_for_all_rules_of_an_alert_produce_the_same_rules() => AssertSameOutput("""
        EtcdWalFsyncSlow.enabled: false
        EtcdSplitBrain: { enabled: false, page_enabled: true }
        EtcdDatabaseGrowing.enabled: false
        EtcdDatabaseFillingUp: { severity: info, page_severity: critical }
        """);

    /// <summary>Helm parses YAML with the library that Kubernetes and the Prometheus Operator use, and serializes it as they do.</summary>
    [HelmFact]
    public void Generated_object_has_only_strings_as_labels_and_the_measured_size()
    {
        string[] sets = ["severity.critical=1", "object_labels=prometheus=true,on=1.10", "labels.country=NO", "labels.y=Off"];
        var values = RuleValuesLoader.Load(sets, null, null, new());
        var chart = Directory.CreateTempSubdirectory("etcd-probe-chart-");
        try
        {
            File.WriteAllText(Path.Combine(chart.FullName, "Chart.yaml"), "{ apiVersion: v2, name: parse, version: 1.0.0 }");
            File.WriteAllText(Path.Combine(chart.FullName, "rule.yaml"), RuleGenerator.GenerateManifest(values));
            File.WriteAllText(Path.Combine(chart.CreateSubdirectory("templates").FullName, "result.yaml"), """
                {{- $rule := .Files.Get "rule.yaml" | fromYaml }}
                object: {{ toJson $rule.metadata.labels | quote }}
                bytes: {{ toYaml $rule.spec | len }}
                {{- range (first $rule.spec.groups).rules }}{{ if eq (toString .alert) "EtcdClusterNotMonitored" }}
                alert: {{ toJson .labels | quote }}
                {{- end }}{{ end }}
                """);

            var result = Yaml.ParseDocuments(Helm.Run("template", chart.FullName).Output).Single();

            $"{result["object"]}".Should().Be("""{"app.kubernetes.io/name":"etcd-probe-exporter","on":"1.10","prometheus":"true"}""");
            $"{result["alert"]}".Should().Be("""{"country":"NO","etcd_problem":"outage","severity":"1","y":"Off"}""");
            var bytes = int.Parse($"{result["bytes"]}", CultureInfo.InvariantCulture);
            OperatorLimit.Measure("groups:\n" + RuleGenerator.GenerateGroups(values)).Should().BeInRange(bytes, bytes + bytes / 100);
        }
        finally
        {
            chart.Delete(recursive: true);
        }
    }

    [HelmFact]
    public void Disabling_an_alert_omits_all_of_its_rules()
    {
        var all = GetAlertNames("");

        all.Should().Contain(["EtcdDiskStalled", "EtcdNoLeader"]).And.NotContain("EtcdProbeWatchdog");
        GetAlertNames("disabled: { EtcdDiskStalled: true, EtcdNoLeader: false }").Should().Equal(all.Where(a => a != "EtcdDiskStalled"));
        Helm.Render(Plain + "prometheusRule: { disabled: { EtcdDiskStaled: true } }").Errors.Should().Contain("no alert has this name");

        static List<string> GetAlertNames(string values) =>
            [.. Helm.TemplateValues(Plain + $"prometheusRule: {{ {values} }}").GetAlerts().Select(rule => $"{rule["alert"]}")];
    }

    [HelmFact]
    public void Chart_rejects_the_settings_that_the_subcommand_rejects() => new[]
    {
        "scrape_intervall: 1s", "scrape_interval: 3m", "scrape_interval: 15", "profile: fast", "EtcdWalFsyncSlow.ticket: 1s",
        "EtcdProbeSlowWrites.slow: 200ms", "EtcdProbeSlowWrites.ticket: 5", "EtcdNoLeader.for: 2d", "EtcdNoLeader.severity: page",
        "EtcdNoLeader.enabled: maybe", "EtcdSplitBrain.enabled: maybe", "probe_selector: env=prod", "cluster_labels: env",
        "cluster_labels: etcd_cluster,node", "labels.instance: a", "labels.a-b: c", "runbook_url: https://example.com",
        "dashboard_url: example.com", "severity.critical: a b", "object_labels: a", "cluster_labels: [etcd_cluster]",
    }.Should().AllSatisfy(setting =>
    {
        var errors = new ConfigurationErrors();
        RuleValuesLoader.Load([], profile: null, ("values.yml", setting), errors);

        errors.HasErrors.Should().BeTrue(setting);
        Helm.Render($"{Plain}prometheusRule:\n  settings:\n    {setting}").Errors.Should().Contain("prometheusRule.settings.", setting);
    });

    [HelmFact]
    public void Rules_follow_a_longer_scrape_interval_and_link_to_the_Ingress() => AssertSameOutput(
        Plain + """
            scrapeConfig: { interval: 1m }
            ingress: { enabled: true, hosts: [probe.example.com], tls: [{ secretName: probe }] }
            prometheusRule: { watchdog: true }
            """,
        "scrape_interval: 1m\nrunbook_url: https://probe.example.com/runbooks/{name}");

    [HelmFact]
    public void Chart_requires_its_own_clusters_and_the_listed_ones() => AssertSameOutput(
        """
        alertmanagerConfig: { enabled: false }
        config: { clusters: [{ name: 'eu.1 "a"', endpoints: [a:2379] }, { name: us, endpoints: [b:2379] }] }
        prometheusRule: { watchdog: true, settings: { required_clusters: "events, (x)" } }
        """,
        settings: "",
        required: "events,(x),eu.1 \"a\",us");

    private static void AssertSameOutput(string settings) => AssertSameOutput(
        $"{Plain}prometheusRule:\n  watchdog: true\n"
            + (settings.Length == 0 ? "" : $"  settings:\n    {settings.Replace("\n", "\n    ", StringComparison.Ordinal)}"),
        settings);

    private static void AssertSameOutput(string chartValues, string settings, string required = "prod")
    {
        var errors = new ConfigurationErrors();
        var files = ShippedFiles.Generate(
            RuleValuesLoader.Load([$"required_clusters={required}"], profile: null, ("values.yml", settings), errors));
        errors.Errors.Select(error => error.ToString()).Should().BeEmpty();
        var objects = Helm.TemplateValues(chartValues);

        Describe(objects.Get("PrometheusRule")).Should()
            .Equal(Describe(Yaml.ParseDocuments(files.Single(file => file.Path == "prometheusrule.yaml").Content).Single()));
        files.Where(file => file.Path.EndsWith(".json", StringComparison.Ordinal)).Should().HaveCount(3).And.AllSatisfy(dashboard =>
            objects.Select(o => $"{o["data"]?[Path.GetFileName(dashboard.Path)]}").Contains(dashboard.Content.TrimEnd('\n')).Should()
                .BeTrue("the chart should contain {0}", dashboard.Path));
    }

    /// <summary>
    /// Lists every field of every rule, so that a failure shows only the field that differs. Only the chart sets a group's interval.
    /// </summary>
    private static List<string> Describe(JsonNode manifest) =>
    [
        .. Flatten(manifest["spec"], "")
            .Where(field => !field.EndsWith("/interval: 15s", StringComparison.Ordinal))
            .Order(StringComparer.Ordinal),
    ];

    private static IEnumerable<string> Flatten(JsonNode? node, string path) => node switch
    {
        JsonObject map => map.SelectMany(entry => Flatten(entry.Value, $"{path}/{entry.Key}")),
        JsonArray list => list.SelectMany((item, index) => Flatten(item, $"{path}/{index}")),
        _ => [$"{path}: {node}"],
    };

    /// <summary>Returns a valid value that differs from the default, except that only some of the rules are disabled.</summary>
    private static string GetOtherValue(RuleSetting setting, int index)
    {
        var number = setting.Parser.Parse(setting.Default).Number;
        string[] candidates = setting.Kind switch
        {
            "switch" => [index % 13 == 0 ? "false" : "true"],
            "severity" => [setting.Default == "warning" ? "critical" : "warning"],
            "edge" => ["2s500ms"],
            "duration" => [.. new[] { 1.04, 0.96 }.Select(factor => $"{Math.Max(1, Math.Round(number * factor * 1000))}ms")],
            _ =>
                [.. new[] { 1.04, 0.96 }.Select(
                    factor => (number == 0 ? 7 : number * factor).ToString("0.#####", CultureInfo.InvariantCulture))],
        };
        return candidates.First(candidate => setting.Validate(candidate) is null);
    }
}
