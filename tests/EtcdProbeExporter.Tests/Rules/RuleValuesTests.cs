using EtcdProbeExporter.Commands;
using EtcdProbeExporter.Metrics;
using EtcdProbeExporter.Rules;
using EtcdProbeExporter.Tests.Commands;
using YamlDotNet.RepresentationModel;

namespace EtcdProbeExporter.Tests.Rules;

/// <summary>Tests how overrides are validated and how they affect the generated rules.</summary>
public sealed class SiteTests
{
    [Theory]
    [InlineData("--set EtcdWalFsyncSlow.page=1s", "wal_fsync_duration_seconds_bucket[5m])) > 1\n")]
    [InlineData("--set EtcdWalFsyncSlow.page=1s", "1s).")]
    [InlineData("--set EtcdWalFsyncSlow.page_for=3m",
        "for: 3m\n        keep_firing_for: 2m\n        labels:\n          severity: critical\n          node:")]
    [InlineData("--set EtcdProbeSlowWrites.slow=250ms", "le=\"0.25\"}[5m]")]
    [InlineData("--set EtcdWriteErrorBudgetBurn.allowed=1%", "ratio1h > 14.4 * 0.01\n")]
    [InlineData("--set EtcdEndpointDown.severity=critical",
        "keep_firing_for: 2m\n        labels:\n          severity: critical\n        annotations:\n          summary: etcd endpoint is")]
    [InlineData("--set severity.critical=page", "labels:\n          severity: page\n")]
    [InlineData("--set scrape_interval=30s", "for: 40s")]
    [InlineData("--set scrape_interval=60s", "wal_fsync_duration_seconds_count[4m]")]
    [InlineData("--set scrape_interval=60s", "4 minutes while the cluster keeps committing")]
    [InlineData("--profile slow-disk", "wal_fsync_duration_seconds_bucket[5m])) > 1.25\n")]
    [InlineData("--profile slow-disk --set EtcdWalFsyncSlow.page=2s", "wal_fsync_duration_seconds_bucket[5m])) > 2\n")]
    [InlineData("--set election_timeout=3s", "round_trip_time_seconds_bucket[5m])) > 0.45\n")]
    [InlineData("--set runbook_url=http://x:10379/runbooks/{name}", "runbook_url: http://x:10379/runbooks/EtcdQuorumLost\n")]
    [InlineData("--set dashboard_url=https://grafana.example/", "dashboard_url: https://grafana.example/d/etcd-probe-overview\n")]
    [InlineData("--set cluster_labels=etcd_cluster,env", "min by (etcd_cluster, env) (etcd_probe_cluster_failure_tolerance)")]
    [InlineData("--set labels.team=platform", "severity: critical\n          team: platform\n")]
    [InlineData("--set labels.shift=24/7", "severity: none\n          shift: \"24/7\"\n")]
    [InlineData("--set keep_firing_for=0s", "for: 5m\n        labels:")]
    [InlineData("--set probe_selector=env=\"a\"", "etcd_probe_cluster_failure_tolerance{env=\"a\"}")]
    [InlineData("--set probe_selector=env=\"a\"", "etcd_probe_cluster_members{env=\"a\",role=\"voter\"}")]
    [InlineData("--set etcd_selector=job=\"etcd\",env!~\"t.*\"", "(etcd_server_has_leader{job=\"etcd\",env!~\"t.*\"}[2m]) == 1")]
    public async Task What_is_set_is_in_the_rules(string flags, string expected)
    {
        var cli = await CommandRun.OfAsync($"rules {flags}");

        (cli.ExitCode, cli.Error).Should().Be((0, ""));
        cli.Output.Should().Contain(expected);
        new YamlStream().Load(new StringReader(cli.Output));
        (await CommandRun.OfAsync("rules")).Output.Should().NotContain(expected);
    }

    [Fact]
    public void Labels_of_a_site_are_on_every_alert_and_in_every_matcher_of_the_example_for_Alertmanager()
    {
        var files = ShippedFiles.For(SiteValues.Read(["labels.team=platform"], null, null, new()))
            .ToDictionary(file => file.Path, file => file.Content);

        files["prometheusrule.yaml"].Split("team: platform\n").Should().HaveCount(Alerts.All.Count + 1);
        files["alertmanager.yml"].Split("matchers: ['team = \"platform\"', ").Should()
            .HaveCount(files["alertmanager.yml"].Split("matchers: [").Length).And.HaveCountGreaterThan(10);
    }

    [Theory]
    [InlineData("severity", "severity is reserved by the rules")]
    [InlineData("etcd_cluster", "etcd_cluster is reserved by the rules")]
    [InlineData("on-call", "invalid label name")]
    public async Task Labels_that_would_change_what_an_alert_is_about_are_refused(string name, string why) =>
        (await CommandRun.OfAsync($"rules --set labels.{name}=x")).Error.Should().StartWith($"error: --set labels.{name} \"x\": {why}\n");

    /// <summary>Relative links do not work in an email, and only the user knows the Grafana URL.</summary>
    [Fact]
    public async Task Writing_rules_asks_for_the_addresses_that_links_need()
    {
        var folder = Directory.CreateTempSubdirectory("etcd-probe-rules-");
        try
        {
            (await CommandRun.OfAsync($"rules --output {folder.FullName}")).Output.Should()
                .Contain("dashboard_url=").And.Contain("runbook_url=");
            (await CommandRun.OfAsync($"rules --output {folder.FullName} --set dashboard_url=http://g --set runbook_url=http://r/{{name}}"))
                .Output.Should().NotContain("url=");
        }
        finally
        {
            folder.Delete(recursive: true);
        }
    }

    [Fact]
    public async Task A_rule_can_be_left_out()
    {
        var cli = await CommandRun.OfAsync("rules --set EtcdTermDivergence.enabled=false");

        cli.Output.Should().NotContain("- alert: EtcdTermDivergence").And.Contain("- alert: EtcdStaleLeader");
    }

    [Fact]
    public async Task The_file_says_the_same_and_a_flag_beats_it()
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
        var file = await CommandRun.OfAsync("rules --values v.yml", null, _ => Yaml);
        var flags = await CommandRun.OfAsync(
            "rules --profile slow-disk --set scrape_interval=30s --set EtcdWalFsyncSlow.ticket=50ms --set EtcdWalFsyncSlow.page=2s "
            + "--set EtcdWatchStalled.for=4m --set probe_selector=env=\"a\" --set EtcdStaleLeader.enabled=false");
        var both = await CommandRun.OfAsync("rules --values v.yml --set EtcdWalFsyncSlow.page=3s", null, _ => Yaml);

        (file.ExitCode, file.Error).Should().Be((0, ""));
        file.Output.Should().Be(flags.Output);
        both.Output.Should()
            .Be(file.Output.Replace("wal_fsync_duration_seconds_bucket[5m])) > 2\n", "wal_fsync_duration_seconds_bucket[5m])) > 3\n")
                .Replace(" 2s).", " 3s)."));
    }

    [Fact]
    public async Task Everything_wrong_is_said_at_once_with_key_and_value()
    {
        var cli = await CommandRun.OfAsync(
            "rules --profile slow --values v.yml --set EtcdWalFsyncSlow.page=1 --set EtcdWalFsyncSlow.pge=1s --set nonsense --set "
                + "EtcdProbeSlowWrites.slow=120ms"
            + " --set EtcdQuorumLost.threshold=1 --set EtcdBackendCommitSlow.ticket=1s --set probe_selector=job= --set cluster_labels=a "
                + "--wat",
            null,
            _ => "scrape_interval: soon\nEtcdEndpointDown: { severity: loud }\n? [x]\n: 1\n");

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
    public async Task Wrong_usage_exits_with_2(string flags, string error)
    {
        var cli = await CommandRun.OfAsync($"rules {flags}");

        (cli.ExitCode, cli.Output).Should().Be((2, ""));
        cli.Error.Should().StartWith(error);
    }

    [Theory]
    [InlineData("[1, 2]", "error: v.yml:1: (file): expected a mapping, found a list\n")]
    [InlineData("a: b: c", "error: v.yml:1:5: syntax:")]
    [InlineData("scrape_interval: [1]", "error: v.yml:1: scrape_interval: expected a single value, found a list\n")]
    [InlineData("scrape_interval: 30s\nscrape_interval: 40s", "error: v.yml:2: scrape_interval: duplicate key\n")]
    public async Task A_file_that_is_no_list_of_values_is_refused(string yaml, string error)
    {
        var cli = await CommandRun.OfAsync("rules --values v.yml", null, _ => yaml);

        cli.ExitCode.Should().Be(2);
        cli.Error.Should().StartWith(error);
    }

    [Fact]
    public async Task An_empty_file_changes_nothing() =>
        (await CommandRun.OfAsync("rules --values v.yml", null, _ => "# none\n")).Output.Should()
            .Be((await CommandRun.OfAsync("rules")).Output);

    [Fact]
    public async Task Files_are_written_into_the_folder()
    {
        var folder = Directory.CreateTempSubdirectory("etcd-probe-rules-");
        try
        {
            var target = Path.Combine(folder.FullName, "new");
            var cli = await CommandRun
                .OfAsync($"rules --output {target} --set severity.critical=page --set cluster_labels=etcd_cluster,env");

            (cli.ExitCode, cli.Error).Should().Be((0, ""));
            Directory.GetFiles(target, "*", SearchOption.AllDirectories).Select(file => Path.GetRelativePath(target, file))
                .Should().BeEquivalentTo(ShippedFiles.For(RuleValues.Default).Select(file => file.Path));
            var routing = await File.ReadAllTextAsync(Path.Combine(target, "alertmanager.yml"));
            routing.Should().Contain("matchers: [severity = page]").And.Contain("equal: [etcd_cluster, env, cluster]").And
                .NotContain("severity = critical");
        }
        finally
        {
            folder.Delete(recursive: true);
        }
    }

    [Fact]
    public void Dashboards_lead_to_the_runbooks_of_the_site()
    {
        var site = SiteValues.Read(["runbook_url=http://x:10379/runbooks/{name}"], null, null, new());

        ShippedFiles.For(site).Where(file => file.Path.EndsWith(".json", StringComparison.Ordinal)).Should().HaveCount(3).And
            .OnlyContain(file => file.Content.Contains("\"http://x:10379/runbooks/\"") && !file.Content.Contains("github.com"));
    }

    [Fact]
    public async Task The_manifest_carries_the_labels_that_the_operator_selects_by()
    {
        var site = SiteValues.Read(["object_labels=release=stack,example.com/team=infra"], null, null, new());

        ShippedFiles.For(site).Single(file => file.Path == "prometheusrule.yaml").Content.Should()
            .Contain("labels: { app.kubernetes.io/name: etcd-probe-exporter, release: stack, example.com/team: infra }\n");
        (await CommandRun.OfAsync("rules --set object_labels=release:stack")).Error.Should().Contain("such as release=prometheus");
    }

    [Theory]
    [InlineData("node")]
    [InlineData("etcd_endpoint")]
    public async Task Labels_that_tell_members_apart_distinguish_no_clusters(string label) =>
        (await CommandRun.OfAsync($"rules --set cluster_labels=etcd_cluster,{label}")).Error.Should()
            .StartWith($"error: --set cluster_labels \"etcd_cluster,{label}\": {label} is reserved by the rules and cannot identify a");

    [Fact]
    public async Task One_file_that_cannot_be_replaced_leaves_all_others_as_they_were()
    {
        var folder = Directory.CreateTempSubdirectory("etcd-probe-rules-");
        try
        {
            var first = Path.Combine(folder.FullName, ShippedFiles.For(RuleValues.Default)[0].Path);
            await File.WriteAllTextAsync(first, "old content");
            // A directory at the path of the last temporary file makes writing that file fail.
            Directory.CreateDirectory(Path.Combine(folder.FullName, ShippedFiles.For(RuleValues.Default)[^1].Path + ".new"));

            var cli = await CommandRun.OfAsync($"rules --output {folder.FullName}");

            cli.ExitCode.Should().Be(2);
            (await File.ReadAllTextAsync(first)).Should().Be("old content");
            Directory.GetFiles(folder.FullName, "*", SearchOption.AllDirectories).Should().Equal(first);
        }
        finally
        {
            folder.Delete(recursive: true);
        }
    }

    [Fact]
    public async Task A_folder_that_cannot_be_written_is_an_error_that_names_it()
    {
        var cli = await CommandRun.OfAsync("rules --output /proc/none");

        cli.ExitCode.Should().Be(2);
        cli.Error.Should().StartWith("error: --output \"/proc/none\": cannot write /proc/none/");
    }

    [Fact]
    public void Probes_can_be_asked_at_every_edge_that_may_be_set()
    {
        EndpointMetrics.DurationBounds.Should()
            .Contain(RuleForm.Edges);
        EndpointMetrics.ExcessBounds.Should()
            .Equal(RuleForm.Edges);
    }
}
