using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Cli;
using EtcdProbeExporter.Common;
using EtcdProbeExporter.Configuration.Settings;

namespace EtcdProbeExporter.Tests.Cli;

public sealed class HelpTests
{
    public static TheoryData<string> Commands { get; } =
        ["", .. new ParsedCommandLine([]).Root.Subcommands.Select(command => command.Name)];

    [Theory]
    [InlineData("--help")]
    [InlineData("-h")]
    [InlineData("--wrong --help")]
    public async Task Help_lists_all_flags_and_environment_variables(string line)
    {
        var cli = await CliRun.RunAsync(line);

        cli.ExitCode.Should().Be(0);
        cli.Error.Should().BeEmpty();
        cli.Output.Should().ContainAll(SettingCatalog.All.Select(setting => setting.Flag).OfType<string>())
            .And.ContainAll(SettingCatalog.All.Select(setting => setting.Variable).OfType<string>())
            .And.ContainAll(
                "--version", "check-config", "check [flags]", "default: 127.0.0.1:2379", "default: :10379", "default: /metrics",
                "default: 5s", "default: info", "[default: put;", "allowed: put, commit or none]");
    }

    [Theory]
    [MemberData(nameof(Commands))]
    public async Task Help_fits_80_columns(string command)
    {
        var cli = await CliRun.RunAsync($"{command} --help");

        cli.ExitCode.Should().Be(0);
        cli.Output.Should().NotBeEmpty();
        cli.Output.Split('\n').Should().OnlyContain(text => text.Length <= 80);
    }

    [Theory]
    [InlineData("run", "--web.listen-address", "--fail-on")]
    [InlineData("check", "--fail-on", "--web.listen-address")]
    [InlineData("check-config", "--config.file", "--fail-on")]
    [InlineData("healthcheck", "--web.listen-address", "--endpoints")]
    [InlineData("rules", "--profile", "--endpoints")]
    [InlineData("report", "--since", "--endpoints")]
    public async Task Subcommand_help_lists_only_its_own_flags(string command, string ownFlag, string unrelatedFlag)
    {
        var cli = await CliRun.RunAsync($"{command} --help");

        cli.Output.Should().StartWith("Usage: etcd-probe-exporter ").And.Contain(command).And.Contain($"  {ownFlag} ")
            .And.NotContain(unrelatedFlag);
    }

    [Fact]
    public async Task Runbook_help_includes_an_example() => (await CliRun.RunAsync("runbook --help")).Output.Should()
        .StartWith("Usage: etcd-probe-exporter runbook [NAME] [flags]\n").And.Contain("runbook EtcdDiskStalled")
        .And.Contain("\n  --endpoints ").And.Contain("\n  --exporter ").And.NotContain("--probe");

    /// <summary>An installed binary has no docs directory in which to look up the keys.</summary>
    [Fact]
    public async Task Rules_help_lists_all_keys()
    {
        var help = (await CliRun.RunAsync("rules --help")).Output;
        var unknown = (await CliRun.RunAsync("rules --set foo=1")).Error;

        var named = AlertCatalog.Settings.Select(setting => setting.Key)
            .Where(key => !key.EndsWith("enabled", StringComparison.Ordinal) && !key.EndsWith(".severity", StringComparison.Ordinal)
                && !key.EndsWith("_severity", StringComparison.Ordinal));
        help.Should().ContainAll(named).And.NotContain("docs/");
        unknown.Should().Contain("etcd-probe-exporter rules --help").And.NotContain("docs/");
    }

    [Fact]
    public void Main_help_lists_all_parser_options()
    {
        var syntax = new ParsedCommandLine([]);

        HelpText.MainPage.Should().ContainAll(
            syntax.Root.Options.Concat(syntax.Root.Subcommands.SelectMany(command => command.Options))
                .SelectMany(option => option.Aliases.Append(option.Name)));
    }

    [Fact]
    public async Task Version_prints_one_line()
    {
        var cli = await CliRun.RunAsync("--version");

        cli.ExitCode.Should().Be(0);
        cli.Output.Should().MatchRegex(@"^etcd-probe-exporter \d+\.\d+\.\d+\S* \(revision \S+\)\n$");
    }

    [Theory]
    [InlineData("1.2.3", "1.2.3", "unknown")]
    [InlineData("1.2.3-rc.1+abc", "1.2.3-rc.1", "abc")]
    public void Revision_is_parsed_from_the_informational_version(string text, string version, string revision) =>
        BuildInformation.Parse(text).Should().Be(new BuildInformation(version, revision));
}
