using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Metrics;
using EtcdProbeExporter.Parsing;
using EtcdProbeExporter.Tests.Cli;
using YamlDotNet.RepresentationModel;

namespace EtcdProbeExporter.Tests.Alerting;

/// <summary>Tests how overrides are validated and how they affect the generated rules.</summary>
public sealed class RuleValuesTests
{
    [Theory]
    [InlineData("--set EtcdWalFsyncSlow.page=1s", "wal_fsync_seconds:p99 > 1\n")]
    [InlineData("--set EtcdWalFsyncSlow.page=1s", "1s).")]
    [InlineData("--set EtcdWalFsyncSlow.page_for=3m",
        "for: 3m\n    keep_firing_for: 30m\n    labels:\n      severity: critical\n      etcd_problem: slowness\n")]
    [InlineData("--set EtcdProbeSlowWrites.slow=250ms", "le=\"0.25\"}[5m]")]
    [InlineData("--set EtcdWriteErrorBudgetBurn.allowed=1%", "ratio1h > 14.4 * 0.01\n")]
    [InlineData("--set EtcdEndpointDown.severity=critical",
        "severity: critical\n      etcd_problem: member\n    annotations:\n      summary: etcd endpoint is")]
    [InlineData("--set severity.critical=page", "labels:\n      severity: page\n")]
    [InlineData("--set scrape_interval=30s", "for: 40s")]
    [InlineData("--set scrape_interval=60s", "proposals_committed_total[4m]")]
    [InlineData("--set scrape_interval=60s", "has completed no WAL fsync for 4")]
    [InlineData("--profile slow-disk", "wal_fsync_seconds:p99 > 1.25\n")]
    [InlineData("--profile slow-disk --set EtcdWalFsyncSlow.page=2s", "wal_fsync_seconds:p99 > 2\n")]
    [InlineData("--profile slow-disk --set election_timeout=5s", "wal_fsync_seconds:p99 > 1.25\n")]
    [InlineData("--set election_timeout=500ms", "wal_fsync_seconds:p99 > 0.25\n")]
    [InlineData("--set election_timeout=5s", "backend_commit_seconds:p99 > 1.25\n")]
    [InlineData("--set election_timeout=3s", "round_trip_time_seconds_count[5m]) > 0.45\n")]
    [InlineData("--set runbook_url=http://x:10379/runbooks/{name}", "runbook_url: http://x:10379/runbooks/EtcdQuorumLost\n")]
    [InlineData("--set dashboard_url=https://grafana.example/", "dashboard_url: https://grafana.example/d/etcd-probe-overview\n")]
    [InlineData("--set cluster_labels=etcd_cluster,env", "max by (etcd_cluster, env) (etcd_probe_cluster_term_spread)")]
    [InlineData("--set EtcdWalFsyncSlow.page=256ms", "wal_fsyncs_above:increase2m{le=\"0.256\"}")]
    [InlineData("--set EtcdWalFsyncSlow.page=600ms", "wal_fsyncs_above:increase2m{le=\"1.024\"}")]
    [InlineData("--set election_timeout=50s", "backend_commits_above:increase2m{le=\"8.192\"}")]
    [InlineData("--set cluster_labels=etcd_cluster,env", "timestamp{etcd_cluster=%q,env=%q})\" $labels.etcd_cluster $labels.env |")]
    [InlineData("--set labels.team=platform", "etcd_problem: outage\n      team: platform\n")]
    [InlineData("--set labels.shift=24/7", "severity: none\n      shift: \"24/7\"\n")]
    [InlineData("--set labels.on=NO", "severity: none\n      \"on\": \"NO\"\n")]
    [InlineData("--set severity.critical=1", "severity: \"1\"\n")]
    [InlineData("--set runbook_url=http://x/{name}:", "runbook_url: \"http://x/EtcdQuorumLost:\"\n")]
    [InlineData("--set keep_firing_for=0s", "for: 5m\n    labels:")]
    [InlineData("--set probe_selector=env=\"a\"", "etcd_probe_cluster_failure_tolerance{env=\"a\"}")]
    [InlineData("--set probe_selector=env=\"a\"", "etcd_probe_cluster_members{env=\"a\",role=\"voter\"}")]
    [InlineData("--set etcd_selector=job=\"etcd\",env!~\"t.*\"", "(etcd_server_has_leader{job=\"etcd\",env!~\"t.*\"}[2m]) == 1")]
    public async Task Override_appears_in_the_generated_rules(string flags, string expected)
    {
        var cli = await CliRun.RunAsync($"rules {flags}");

        (cli.ExitCode, cli.Error).Should().Be((0, ""));
        cli.Output.Should().Contain(expected);
        new YamlStream().Load(new StringReader(cli.Output));
        (await CliRun.RunAsync("rules")).Output.Should().NotContain(expected);
    }

    [Theory]
    [InlineData("", "1.024")]
    [InlineData("--set election_timeout=500ms", "0.512")]
    [InlineData("--set election_timeout=2s500ms", "1.024")]
    [InlineData("--set election_timeout=5s", "1.024")]
    [InlineData("--set election_timeout=5s --set EtcdWalFsyncSlow.page=1s", "2.048")]
    [InlineData("--profile slow-disk", "4.096")]
    [InlineData("--profile slow-disk --set election_timeout=5s", "4.096")]
    [InlineData("--profile slow-disk --set election_timeout=1s", "4.096")]
    [InlineData("--profile slow-disk --set EtcdWalFsyncSlow.page=4s", "8.192")]
    [InlineData("--set EtcdWalFsyncSlow.page=500ms --set EtcdWalFsyncStalled.longer_than=2s", "2.048")]
    public async Task Length_of_a_recurring_stall_does_not_grow_with_the_election_timeout(string flags, string bound)
    {
        var cli = await CliRun.RunAsync($"rules {flags}".Trim());

        cli.Output.Should().Contain($"wal_fsyncs_above:increase1h{{le=\"{bound}\"}} >= 30");
    }

    [Fact]
    public void Custom_labels_are_added_to_every_alert_and_every_Alertmanager_matcher_list()
    {
        var files = ShippedFiles.Generate(RuleValuesLoader.Load(["labels.team=platform"], null, null, new()))
            .ToDictionary(file => file.Path, file => file.Content);

        files["prometheusrule.yaml"].Split("team: platform\n").Should().HaveCount(AlertCatalog.All.Count + 1);
        files["alertmanager.yml"].Split("matchers: ['team = \"platform\"', ").Should()
            .HaveCount(files["alertmanager.yml"].Split("matchers: [").Length).And.HaveCountGreaterThan(10);
    }

    [Theory]
    [InlineData("severity", "severity is reserved by the rules")]
    [InlineData("etcd_problem", "etcd_problem is reserved by the rules")]
    [InlineData("etcd_cluster", "etcd_cluster is reserved by the rules")]
    [InlineData("on-call", "invalid label name")]
    public async Task Reserved_or_invalid_custom_label_is_rejected(string name, string reason) =>
        (await CliRun.RunAsync($"rules --set labels.{name}=x")).Error.Should().StartWith($"error: --set labels.{name} \"x\": {reason}\n");

    /// <summary>Relative links do not work in an email, and only the user knows the Grafana URL.</summary>
    [Fact]
    public async Task Output_suggests_dashboard_url_and_runbook_url_unless_they_are_set()
    {
        var directory = Directory.CreateTempSubdirectory("etcd-probe-rules-");
        try
        {
            (await CliRun.RunAsync($"rules --output {directory.FullName}")).Output.Should()
                .Contain("dashboard_url=").And.Contain("runbook_url=");
            (await CliRun.RunAsync($"rules --output {directory.FullName} --set dashboard_url=http://g --set runbook_url=http://r/{{name}}"))
                .Output.Should().NotContain("url=");
        }
        finally
        {
            directory.Delete(recursive: true);
        }
    }

    [Theory]
    [InlineData("rules", false)]
    [InlineData("rules --set EtcdWalFsyncSlow.page=1s", true)]
    [InlineData("rules --profile slow-disk", true)]
    public async Task Output_says_that_the_minimal_rules_ignore_changed_settings(string command, bool hasNote)
    {
        var directory = Directory.CreateTempSubdirectory("etcd-probe-rules-");
        try
        {
            var cli = await CliRun.RunAsync($"{command} --output {directory.FullName}");

            cli.ExitCode.Should().Be(0);
            cli.Output.Contains("minimal.yml ignores", StringComparison.Ordinal).Should().Be(hasNote);
        }
        finally
        {
            directory.Delete(recursive: true);
        }
    }

    [Fact]
    public async Task Disabled_rule_is_omitted()
    {
        var cli = await CliRun.RunAsync("rules --set EtcdTermDivergence.enabled=false");

        cli.Output.Should().NotContain("- alert: EtcdTermDivergence").And.Contain("- alert: EtcdStaleLeader");
    }

    [Fact]
    public void Every_alert_has_the_keys_enabled_and_severity_for_all_of_its_rules()
    {
        var errors = new ConfigurationErrors();
        var sets = AlertCatalog.All.SelectMany(alert => new[] { $"{alert.Name}.enabled=false", $"{alert.Name}.severity=info" });

        var values = RuleValuesLoader.Load([.. sets], null, null, errors);

        errors.Errors.Should().BeEmpty();
        AlertCatalog.All.Select(alert => (values.GetText(alert.EnabledSetting), values.GetText(alert.SeveritySetting))).Distinct()
            .Should().Equal(("false", "info"));
    }

    [Theory]
    [InlineData("", "--set EtcdWalFsyncSlow.page_enabled=true --set EtcdWalFsyncSlow.enabled=false", 1)]
    [InlineData("EtcdWalFsyncSlow.enabled: false", "--set EtcdWalFsyncSlow.page_enabled=true", 1)]
    [InlineData("EtcdWalFsyncSlow.page_enabled: true", "--set EtcdWalFsyncSlow.enabled=false", 0)]
    public async Task Key_of_one_rule_wins_over_that_of_its_alert_but_not_over_a_flag(string yaml, string flags, int rules)
    {
        var cli = await CliRun.RunAsync($"rules --values v.yml {flags}", null, (_, _) => yaml);

        (cli.ExitCode, cli.Error).Should().Be((0, ""));
        cli.Output.Split("- alert: EtcdWalFsyncSlow\n").Should().HaveCount(rules + 1);
    }

    [Theory]
    [InlineData("labels.team", "{{oops")]
    [InlineData("runbook_url", "http://x/{{name}}")]
    [InlineData("dashboard_url", "http://x/{{")]
    public async Task Template_in_a_label_or_link_is_rejected(string key, string value)
    {
        var cli = await CliRun.RunAsync($"rules --set {key}={value}");

        (cli.ExitCode, cli.Output).Should().Be((2, ""));
        cli.Error.Should().StartWith($"error: {key} \"{value}\": must not contain {{{{");
    }

    [Fact]
    public async Task Values_file_is_equivalent_to_flags_and_flags_take_precedence()
    {
        const string Yaml = """
            profile: slow-disk
            scrape_interval: 30s
            EtcdWalFsyncSlow:
              ticket: 50ms
              page: 2s
            EtcdWatchStalled.for: 4m
            probe_selector: env="a"
            EtcdStaleLeader: { enabled: false }
            """;
        var file = await CliRun.RunAsync("rules --values v.yml", null, (_, _) => Yaml);
        var flags = await CliRun.RunAsync(
            "rules --profile slow-disk --set scrape_interval=30s --set EtcdWalFsyncSlow.ticket=50ms --set EtcdWalFsyncSlow.page=2s "
            + "--set EtcdWatchStalled.for=4m --set probe_selector=env=\"a\" --set EtcdStaleLeader.enabled=false");
        var both = await CliRun.RunAsync("rules --values v.yml --set EtcdWalFsyncSlow.page=3s", null, (_, _) => Yaml);

        (file.ExitCode, file.Error).Should().Be((0, ""));
        file.Output.Should().Be(flags.Output);
        both.Output.Should().NotBe(file.Output)
            .And.Be((await CliRun.RunAsync("rules --values v.yml", null, (_, _) => Yaml.Replace("page: 2s", "page: 3s"))).Output);
    }

    [Fact]
    public async Task All_errors_are_reported_together_with_key_and_value()
    {
        var cli = await CliRun.RunAsync(
            "rules --profile slow --values v.yml --set EtcdWalFsyncSlow.page=1 --set EtcdWalFsyncSlow.pge=1s --set nonsense --set "
                + "EtcdProbeSlowWrites.slow=120ms"
            + " --set EtcdQuorumLost.threshold=1 --set EtcdBackendCommitSlow.ticket=1s --set probe_selector=job= --set cluster_labels=a "
                + "--wat",
            null,
            (_, _) => "scrape_interval: soon\nEtcdEndpointDown: { severity: loud }\n? [x]\n: 1\n");

        (cli.ExitCode, cli.Output).Should().Be((2, ""));
        cli.Error.Should().Be(
            """
            error: --wat: unknown flag
            error: --set "nonsense": expected KEY=VALUE, such as EtcdWalFsyncSlow.page=1s
            error: --profile "slow": unknown profile; expected one of default, slow-disk
            error: --set EtcdWalFsyncSlow.page "1": the duration has no unit; use 1s or 1ms, for example
            error: --set EtcdWalFsyncSlow.pge: unknown key; did you mean EtcdWalFsyncSlow.page?
            error: --set EtcdProbeSlowWrites.slow "120ms": must be a histogram bucket boundary: 5ms, 10ms, 25ms, 50ms, 100ms, 250ms, 500ms, 2s500ms
            error: --set EtcdQuorumLost.threshold: unknown key; expected one of EtcdQuorumLost.for, EtcdQuorumLost.enabled, EtcdQuorumLost.severity
            error: --set probe_selector "job=": expected PromQL label matchers, such as job="etcd",env!="test"
            error: --set cluster_labels "a": must include etcd_cluster
            error: --set EtcdBackendCommitSlow.ticket "1s": must be less than EtcdBackendCommitSlow.page (250ms)
            error: v.yml:1: scrape_interval "soon": expected a duration such as 500ms, 5s or 1m30s
            error: v.yml:2: EtcdEndpointDown.severity "loud": expected one of critical, warning, info, none
            error: v.yml:3: ?: unknown key; keys must be strings
            Run 'etcd-probe-exporter --help' for usage.

            """);
    }

    [Theory]
    [InlineData("--set", "error: --set: missing value\n")]
    [InlineData("--output", "error: --output: missing value\n")]
    [InlineData("--profile a --profile b", "error: --profile: specified more than once\n")]
    [InlineData("--values nowhere.yml", "error: --values \"nowhere.yml\": no such file\n")]
    public async Task Invalid_usage_exits_with_code_2(string flags, string error)
    {
        var cli = await CliRun.RunAsync($"rules {flags}");

        (cli.ExitCode, cli.Output).Should().Be((2, ""));
        cli.Error.Should().StartWith(error);
    }

    [Theory]
    [InlineData("[1, 2]", "error: v.yml:1: (file): expected a mapping, found a list\n")]
    [InlineData("a: b: c", "error: v.yml:1:5: syntax:")]
    [InlineData("scrape_interval: [1]", "error: v.yml:1: scrape_interval: expected a single value, found a list\n")]
    [InlineData("scrape_interval: 30s\nscrape_interval: 40s", "error: v.yml:2: scrape_interval: duplicate key\n")]
    public async Task Malformed_values_file_is_rejected(string yaml, string error)
    {
        var cli = await CliRun.RunAsync("rules --values v.yml", null, (_, _) => yaml);

        cli.ExitCode.Should().Be(2);
        cli.Error.Should().StartWith(error);
    }

    [Fact]
    public async Task Empty_values_file_generates_the_default_rules() =>
        (await CliRun.RunAsync("rules --values v.yml", null, (_, _) => "# none\n")).Output.Should()
            .Be((await CliRun.RunAsync("rules")).Output);

    [Fact]
    public async Task Output_flag_writes_all_files_to_the_directory()
    {
        var directory = Directory.CreateTempSubdirectory("etcd-probe-rules-");
        try
        {
            var target = Path.Combine(directory.FullName, "new");
            var cli = await CliRun
                .RunAsync($"rules --output {target} --set severity.critical=page --set cluster_labels=etcd_cluster,env");

            (cli.ExitCode, cli.Error).Should().Be((0, ""));
            Directory.GetFiles(target, "*", SearchOption.AllDirectories).Select(file => Path.GetRelativePath(target, file))
                .Should().BeEquivalentTo(ShippedFiles.Generate(RuleValues.Default).Select(file => file.Path));
            var routing = await File.ReadAllTextAsync(Path.Combine(target, "alertmanager.yml"));
            routing.Should().Contain("matchers: [severity = page]").And.Contain("equal: [etcd_cluster, env, cluster]").And
                .NotContain("severity = critical");
        }
        finally
        {
            directory.Delete(recursive: true);
        }
    }

    [Fact]
    public void Dashboards_link_to_the_configured_runbook_url()
    {
        var values = RuleValuesLoader.Load(["runbook_url=http://x:10379/runbooks/{name}"], null, null, new());

        ShippedFiles.Generate(values).Where(file => file.Path.EndsWith(".json", StringComparison.Ordinal)).Should().HaveCount(3).And
            .OnlyContain(file => file.Content.Contains("\"http://x:10379/runbooks/\"") && !file.Content.Contains("github.com"));
    }

    [Fact]
    public async Task Object_labels_are_validated_and_added_to_the_manifest()
    {
        var values = RuleValuesLoader.Load(["object_labels=release=stack,example.com/team=infra"], null, null, new());

        ShippedFiles.Generate(values).Single(file => file.Path == "prometheusrule.yaml").Content.Should()
            .Contain("labels: { app.kubernetes.io/name: etcd-probe-exporter, release: stack, example.com/team: infra }\n");
        (await CliRun.RunAsync("rules --set object_labels=release:stack")).Error.Should().Contain("such as release=prometheus");
    }

    [Theory]
    [InlineData("node")]
    [InlineData("etcd_endpoint")]
    public async Task Reserved_label_is_rejected_as_a_cluster_label(string label) =>
        (await CliRun.RunAsync($"rules --set cluster_labels=etcd_cluster,{label}")).Error.Should()
            .StartWith($"error: --set cluster_labels \"etcd_cluster,{label}\": {label} is reserved by the rules and cannot identify a");

    [Fact]
    public async Task Failure_to_write_one_file_leaves_the_other_files_unchanged()
    {
        var directory = Directory.CreateTempSubdirectory("etcd-probe-rules-");
        try
        {
            var first = Path.Combine(directory.FullName, ShippedFiles.Generate(RuleValues.Default)[0].Path);
            await File.WriteAllTextAsync(first, "old content");
            // A directory at the path of the last temporary file makes writing that file fail.
            Directory.CreateDirectory(Path.Combine(directory.FullName, ShippedFiles.Generate(RuleValues.Default)[^1].Path + ".new"));

            var cli = await CliRun.RunAsync($"rules --output {directory.FullName}");

            cli.ExitCode.Should().Be(2);
            (await File.ReadAllTextAsync(first)).Should().Be("old content");
            Directory.GetFiles(directory.FullName, "*", SearchOption.AllDirectories).Should().Equal(first);
        }
        finally
        {
            directory.Delete(recursive: true);
        }
    }

    [LinuxFact]
    public async Task Unwritable_output_directory_is_named_in_the_error()
    {
        var cli = await CliRun.RunAsync("rules --output /proc/none");

        cli.ExitCode.Should().Be(2);
        cli.Error.Should().StartWith("error: --output \"/proc/none\": cannot write /proc/none/");
    }

    [Fact]
    public void Probe_histograms_have_every_bucket_bound_that_settings_accept()
    {
        EndpointMetrics.DurationBounds.Should()
            .Contain(RuleValueParser.BucketBounds);
        EndpointMetrics.ExcessBounds.Should()
            .Equal(RuleValueParser.BucketBounds);
    }
}
