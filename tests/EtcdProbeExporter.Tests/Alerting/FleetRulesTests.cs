using System.Text.RegularExpressions;
using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Configuration;
using EtcdProbeExporter.Configuration.Settings;
using EtcdProbeExporter.Parsing;
using EtcdProbeExporter.Tests.Cli;
using YamlDotNet.RepresentationModel;

namespace EtcdProbeExporter.Tests.Alerting;

/// <summary>Tests the rules that are generated for the clusters of a configuration file.</summary>
public sealed class FleetRulesTests
{
    private const string TwoClusters =
        "clusters: [{ name: a, endpoints: a:1, rules: { values: a.yml } }, { name: b, endpoints: b:1, rules: { values: b.yml } }]";

    [Fact]
    public async Task Clusters_that_agree_get_the_rules_of_their_common_values()
    {
        var cli = await RunAsync(
            a: "{ EtcdWalFsyncSlow.page: 1s, labels.x: p, labels.y: q, scrape_interval: 1m, EtcdProbeWatchdog.enabled: false }",
            b: "{ EtcdWalFsyncSlow.page: 1000ms, labels.y: q, labels.x: p, scrape_interval: 60s, EtcdProbeWatchdog.enabled: False }");

        var expected = await CliRun.RunAsync("rules --set EtcdWalFsyncSlow.page=1s --set labels.x=p --set labels.y=q "
            + "--set scrape_interval=1m --set EtcdProbeWatchdog.enabled=false");
        cli.Should().Be(expected);
    }

    [Theory]
    [InlineData("EtcdQuorumLost.for: 1m", "EtcdQuorumLost")]
    [InlineData("EtcdEndpointDown.severity: critical", "EtcdEndpointDown")]
    [InlineData("EtcdWalFsyncSlow.ticket: 50ms", "EtcdWalFsyncSlow")]
    [InlineData("EtcdProbeSlowWrites.slow: 250ms", "etcd_endpoint:etcd_probe_put_slow:ratio5m EtcdProbeSlowWrites")]
    [InlineData("EtcdWriteLatencyBudgetBurn.slow: 250ms",
        "instance:etcd_probe_slow_puts:total EtcdWriteLatencyBudgetBurn EtcdWriteLatencyBudgetBurn")]
    public async Task Only_the_rules_that_differ_are_repeated(string values, string repeated)
    {
        var rules = ParseRules(await RunAsync(a: values));

        string.Join(' ', rules.Where(rule => rule.Matcher == "=\"a\"").Select(rule => rule.Name)).Should().Be(repeated);
        string.Join(' ', rules.Where(rule => rule.Matcher == "!=\"a\"").Select(rule => rule.Name)).Should().Be(repeated);
        rules.Where(rule => rule.Matcher != "=\"a\"").Select(rule => (rule.Group, rule.Name)).Should()
            .Equal(ParseRules(await CliRun.RunAsync("rules")).Select(rule => (rule.Group, rule.Name)), "a rule stays in its group");
    }

    [Theory]
    [InlineData("", "EtcdTermDivergence.enabled: false", "!=\"a\"")]
    [InlineData("--set EtcdTermDivergence.enabled=false", "EtcdTermDivergence.enabled: true", "=\"a\"")]
    public async Task Alert_can_be_disabled_or_enabled_for_one_cluster(string flags, string values, string matcher) =>
        ParseRules(await RunAsync(a: values, flags: flags)).Where(rule => rule.Name == "EtcdTermDivergence")
            .Select(rule => rule.Matcher).Should().Equal(matcher);

    [Theory]
    [InlineData("labels.team: db")]
    [InlineData("runbook_url: https://db/{name}")]
    public async Task Every_alert_is_repeated_except_those_about_the_exporter(string values)
    {
        var alerts = ParseRules(await RunAsync(a: values)).FindAll(rule => !rule.Name.Contains(':'));

        alerts.Where(alert => alert.Matcher == "").Select(alert => alert.Name).Should().Equal(
            "EtcdProbeExporterDown", "EtcdProbeShardMissing", "EtcdProbeShardsDisagree", "EtcdProbeInternalError", "EtcdProbeConfigRefused",
            "EtcdProbeDiskSlow", "EtcdDiskSpaceLow", "EtcdDiskSpaceLow", "EtcdProbeBucketsMissing", "EtcdProbeWatchdog");
        alerts.Where(alert => alert.Matcher != "").Should().HaveCount(2 * (AlertCatalog.All.Count - 10)).And.NotContain(
            alert => Regex.IsMatch(alert.Expression, @"\b(up|etcd_probe_(exporter|disk)_\w+)\{"), "those series have no etcd_cluster");
    }

    [Theory]
    [InlineData("labels.team: t{0}", false)]
    [InlineData("EtcdQuorumLost.for: {0}m", true)]
    public async Task PrometheusRule_is_written_only_if_the_Operator_would_accept_its_size(string values, bool fits)
    {
        var directory = Directory.CreateTempSubdirectory("etcd-probe-rules-");
        try
        {
            var manifest = Path.Combine(directory.FullName, "prometheusrule.yaml");
            await File.WriteAllTextAsync(manifest, "from an earlier run");
            var numbers = Enumerable.Range(1, 8).ToList();
            var clusters = numbers.Select(number => $"{{ name: c{number}, rules: {{ values: {number}.yml }} }}");
            var files = numbers.ToDictionary(number => $"/conf/{number}.yml", number => values.Replace("{0}", $"{number}"));

            var cli = await CliRun.RunAsync(
                $"rules --config.file {TestConfigurationLoader.Path} --output {directory.FullName}",
                readFile: TestConfigurationLoader.CreateFileReader($"clusters: [{string.Join(", ", clusters)}]", files));

            cli.ExitCode.Should().Be(0, cli.Error);
            File.Exists(manifest).Should().Be(fits);
            Regex.IsMatch(cli.Error, "limit is 524288.*route by etcd_cluster").Should().Be(!fits, cli.Error);
            (await File.ReadAllTextAsync(Path.Combine(directory.FullName, "etcd-probe.rules.yml"))).Should().Contain("\"c8\"");
        }
        finally
        {
            directory.Delete(recursive: true);
        }
    }

    [Fact]
    public async Task Clusters_with_the_same_rule_share_it_and_their_names_are_matched_literally()
    {
        var cli = await RunAsync(a: "EtcdQuorumLost.for: 1m", b: "EtcdQuorumLost.for: 60s", flags: "--set probe_selector=e=\"x\"", file: """
            clusters:
              - { name: a.1, rules: { values: a.yml } }
              - { name: 'b|"2" \', rules: { values: b.yml } }
              - { name: c }
            """);

        const string Names = """
            "a\\.1|b\\|\"2\" \\\\"
            """;
        ParseRules(cli).Where(rule => rule.Name == "EtcdQuorumLost").Select(rule => rule.Matcher).Should()
            .Equal($"!~{Names}", $"=~{Names}");
        cli.Output.Should().Contain("etcd_probe_cluster_failure_tolerance{e=\"x\",etcd_cluster=~");
    }

    [Theory]
    [InlineData("--set EtcdWalFsyncSlow.ticket=50ms", "", "", 0.05, 0.5)]
    [InlineData("--set EtcdWalFsyncSlow.ticket=50ms", "", "EtcdWalFsyncSlow.ticket: 70ms", 0.07, 0.5)]
    [InlineData("--set EtcdWalFsyncSlow.ticket=50ms", "profile: slow-disk", "", 0.1, 1.25)]
    [InlineData("--set EtcdWalFsyncSlow.ticket=50ms --profile slow-disk", "", "", 0.05, 1.25)]
    [InlineData("--set EtcdWalFsyncSlow.page=2s", "profile: slow-disk", "", 0.1, 1.25)]
    [InlineData("--set EtcdWalFsyncSlow.page=2s --profile slow-disk", "", "", 0.1, 2)]
    [InlineData("--profile slow-disk", "profile: default", "", 0.025, 0.5)]
    [InlineData("--profile slow-disk", "", "profile: default", 0.025, 0.5)]
    [InlineData("--set election_timeout=400ms", "", "", 0.025, 0.2)]
    [InlineData("--set election_timeout=400ms", "}, probe: { election_timeout: 1s", "", 0.025, 0.5)]
    public async Task Only_values_that_the_file_states_take_precedence_over_the_flags(
        string flags, string settings, string values, double ticket, double page)
    {
        var cli = await RunAsync(a: values, flags: flags, file: $"clusters: [{{ name: a, rules: {{ values: a.yml, {settings} }} }}]");

        cli.Error.Should().BeEmpty();
        cli.Output.Should().ContainAll($"wal_fsync_seconds:p99 > {ticket}\n", $"wal_fsync_seconds:recent_max >= {page} ");
    }

    [Theory]
    [InlineData("100ms", "default", "")]
    [InlineData("150ms", "default", "")]
    [InlineData("5s", "default", "EtcdWalFsyncSlow.page: 1s")]
    [InlineData("1s", "slow-disk", "")]
    [InlineData("5s", "slow-disk", "election_timeout: 2s")]
    public void Rules_have_the_thresholds_of_the_status_page(string electionTimeout, string profile, string values)
    {
        var file = $"clusters: [{{ endpoints: a:1, probe: {{ election_timeout: {electionTimeout} }}, "
            + $"rules: {{ values: a.yml, profile: {profile} }} }}]";
        var statusPage = TestConfigurationLoader.Load(yaml: file, files: CreateFiles(values, "")).SingleCluster().Rules.Thresholds;

        Load(file, a: values).All.Should().HaveCount(2).And
            .AllSatisfy(rules => rules.GetChangedThresholds().Should().Equal(statusPage));
    }

    [Fact]
    public async Task Other_series_get_the_values_on_which_all_clusters_agree_and_otherwise_the_defaults()
    {
        const string A = "{ election_timeout: 400ms, labels.team: db, labels.env: prod }";
        const string B = "{ EtcdWalFsyncSlow.page: 200ms, labels.team: web, labels.env: prod }";

        var values = Load(TwoClusters, A, B);

        values.Labels.Should().Equal(("env", "prod"));
        values.GetChangedThresholds().Select(pair => (pair.Key, pair.Value)).Should()
            .Equal(("EtcdWalFsyncSlow.page", 0.2), ("EtcdWalFsyncStalled.longer_than", 0.4));
        (await RunAsync(A, B)).Error.Should().Match("warning: *targets without etcd_cluster get election_timeout=1s, *labels.team=\"\"; *")
            .And.NotContain("EtcdWalFsyncSlow.page").And.NotContain("labels.env");
    }

    [Fact]
    public void Alertmanager_example_routes_the_alerts_of_every_cluster()
    {
        var values = Load(TwoClusters, a: "{ labels.team: db, severity.critical: page }", b: "", "labels.team=web", "labels.env=prod");

        ShippedFiles.Generate(values).Single(file => file.Path == "alertmanager.yml").Content.Should().NotContain("team = ")
            .And.Contain("matchers: ['env = \"prod\"', alertname =~ \"Etcd.+\", severity =~ \"critical|page\"]");
    }

    [Theory]
    [InlineData("severity.critical: warning")]
    [InlineData("severity.info: warning")]
    [InlineData("severity.warning: critical")]
    public void Cluster_that_uses_the_word_of_another_severity_changes_no_route(string setting)
    {
        FindRoutes(Load(TwoClusters, a: setting)).Should().Be(FindRoutes(Load(TwoClusters, a: "")));

        static string FindRoutes(RuleValues values) =>
            ShippedFiles.Generate(values).Single(file => file.Path == "alertmanager.yml").Content;
    }

    [Fact]
    public async Task Word_that_two_clusters_use_for_different_severities_is_rejected()
    {
        var cli = await RunAsync(a: "severity.critical: p2", b: "severity.warning: p2");

        cli.ExitCode.Should().Be(2);
        cli.Error.Should().Contain("severity.critical: \"p2\" is also a cluster's severity.warning");
    }

    [Theory]
    [InlineData("scrape_interval", "1m")]
    [InlineData("probe_selector", "env=\"x\"")]
    [InlineData("etcd_selector", "env=\"x\"")]
    [InlineData("cluster_labels", "etcd_cluster,site")]
    [InlineData("object_labels", "release=x")]
    [InlineData("EtcdProbeWatchdog.enabled", "false")]
    [InlineData("EtcdProbeExporterDown.for", "1m")]
    [InlineData("EtcdDiskSpaceLow.page", "2%")]
    public async Task Setting_that_cannot_differ_by_cluster_is_rejected(string key, string value)
    {
        var cli = await RunAsync(a: $"{key}: {value}");

        (cli.ExitCode, cli.Output).Should().Be((2, ""));
        cli.Error.Should().StartWith($"error: {key}: cannot differ by cluster, but cluster \"a\" has {value} and cluster \"b\" has ");
    }

    [Fact]
    public async Task Credentials_DNS_and_environment_variables_are_not_used()
    {
        const string File = """
            clusters:
              - discovery_srv: etcd.invalid
                tls: { ca_file: ca.crt, cert_file: client.crt, key_file: client.key }
                auth: { username: prober, password_file: password }
            journal: { file: /missing/journal }
            disk: { path: /missing }
            """;

        var cli = await CliRun.RunAsync(
            $"rules --config.file {TestConfigurationLoader.Path}",
            new() { ["ETCD_PROBE_RULES_PROFILE"] = "slow-disk", ["ETCDCTL_ENDPOINTS"] = "://" },
            TestConfigurationLoader.CreateFileReader(File));

        cli.Should().Be(await CliRun.RunAsync("rules"));
    }

    [Theory]
    [InlineData("", "", "*defines no clusters*")]
    [InlineData("clusters: [{ name: a, rule: {} }]", "", "*clusters[0].rule: unknown key*")]
    [InlineData("clusters: [{ name: a }, { name: a }]", "", "*already used*")]
    [InlineData("clusters: [{ rules: { values: missing.yml } }]", "", "*missing.yml*")]
    [InlineData("clusters: [{ rules: { profile: fast } }]", "", "*unknown profile*")]
    [InlineData("clusters: [{ probe: { election_timeout: 1h } }]", "", "*between 100ms and 50s*")]
    [InlineData("clusters: [{ rules: { values: a.yml } }]", "", "*/conf/a.yml:1*did you mean EtcdWalFsyncSlow.page?*")]
    [InlineData("clusters: [{ name: a, rules: { profile: slow-disk } }]", "--set EtcdBackendCommitSlow.page=80ms",
        "*(80ms) for cluster \"a\"*")]
    public async Task Invalid_file_is_rejected(string file, string flags, string error)
    {
        var cli = await RunAsync(a: "EtcdWalFsyncSlow.pag: 1s", flags: flags, file: file);

        (cli.ExitCode, cli.Output).Should().Be((2, ""));
        cli.Error.Should().Match(error);
    }

    [Fact]
    public async Task Every_flag_that_rules_would_ignore_is_rejected()
    {
        var flags = SettingCatalog.All.Where(setting => setting != ConfigurationFile.Location).Select(setting => setting.Flag)
            .OfType<string>().Except(["--output"]);
        foreach (var flag in flags)
        {
            var cli = await CliRun.RunAsync($"rules {flag}=true");

            (cli.ExitCode, cli.Output).Should().Be((2, ""), flag);
            cli.Error.Should().StartWith($"error: {flag}: ");
        }

        (await CliRun.RunAsync("rules --rules.values=a.yml")).Error.Should().Contain("did you mean --values?");
    }

    [Theory]
    [InlineData("etcd_cluster=\"a\"", 2)]
    [InlineData("env=\"x\",etcd_cluster!~\"a|b\"", 2)]
    [InlineData("old_etcd_cluster=\"a\",env=\"etcd_cluster=\"", 0)]
    public async Task Probe_selector_cannot_match_etcd_cluster(string selector, int exitCode)
    {
        var values = $"probe_selector: '{selector}'";

        CliRun[] runs = [await CliRun.RunAsync($"rules --set probe_selector={selector}"), await RunAsync(values, values)];

        runs.Should().OnlyContain(cli => cli.ExitCode == exitCode && cli.Error.Contains("use --config.file") == (exitCode == 2));
        TestConfigurationLoader.Load(yaml: TwoClusters, files: CreateFiles(values, values)).Errors.Should()
            .BeEmpty("the exporter must start");
    }

    private static Dictionary<string, string> CreateFiles(string a, string b) => new() { ["/conf/a.yml"] = a, ["/conf/b.yml"] = b };

    private static Task<CliRun> RunAsync(string a, string b = "", string flags = "", string file = TwoClusters) => CliRun.RunAsync(
        $"rules --config.file {TestConfigurationLoader.Path} {flags}",
        readFile: TestConfigurationLoader.CreateFileReader(file, CreateFiles(a, b)));

    private static RuleValues Load(string file, string a, string b = "", params string[] sets)
    {
        var errors = new ConfigurationErrors();
        var defaults = RuleValuesLoader.Load(sets, null, null, errors);
        var files = new SettingFileReader(TestConfigurationLoader.CreateFileReader(file, CreateFiles(a, b)), errors);
        var clusters = ClusterRulesReader.Read(new RawSetting(TestConfigurationLoader.Path, new SettingOrigin("file")), defaults, files);
        var values = FleetValues.Combine(defaults, clusters, errors);
        errors.Errors.Should().BeEmpty();
        return values;
    }

    private static List<ParsedRule> ParseRules(CliRun cli)
    {
        cli.ExitCode.Should().Be(0, cli.Error);
        var yaml = new YamlStream();
        yaml.Load(new StringReader(cli.Output));
        return
        [
            .. from ruleGroup in (YamlSequenceNode)yaml.Documents[0].RootNode["groups"]
               from rule in ((YamlSequenceNode)ruleGroup["rules"]).Cast<YamlMappingNode>()
               select new ParsedRule($"{ruleGroup["name"]}", $"{rule.Children[0].Value}", $"{rule["expr"]}"),
        ];
    }

    private sealed record ParsedRule(string Group, string Name, string Expression)
    {
        /// <summary>The operator and the value of the matcher that limits the rule to some clusters, or an empty string.</summary>
        public string Matcher => Regex.Match(Expression, """etcd_cluster([=!~]+"(?:[^"\\]|\\.)+")""").Groups[1].Value;
    }
}
