using EtcdProbeExporter.Commands;
using EtcdProbeExporter.Rules;
using EtcdProbeExporter.Settings;

namespace EtcdProbeExporter.Tests.Commands;

public sealed class HelpTests
{
    public static TheoryData<string> Commands { get; } = ["", .. new ParsedLine([]).Root.Subcommands.Select(command => command.Name)];

    [Theory]
    [InlineData("--help")]
    [InlineData("-h")]
    [InlineData("--wrong --help")]
    public async Task Help_teaches_every_flag_and_variable(string line)
    {
        var cli = await CommandRun.OfAsync(line);

        cli.ExitCode.Should().Be(0);
        cli.Error.Should().BeEmpty();
        cli.Output.Should().ContainAll(SettingTable.All.Select(setting => setting.Flag).OfType<string>())
            .And.ContainAll(SettingTable.All.Select(setting => setting.Variable).OfType<string>())
            .And.ContainAll(
                "--version", "check-config", "check [flags]", "default 127.0.0.1:2379", "default :10379", "default /metrics", "default 5s",
                "default info");
    }

    [Theory]
    [MemberData(nameof(Commands))]
    public async Task No_line_of_any_help_is_wider_than_a_terminal(string command)
    {
        var cli = await CommandRun.OfAsync($"{command} --help");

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
    public async Task The_help_of_a_command_is_about_it_alone(string command, string own, string foreign)
    {
        var cli = await CommandRun.OfAsync($"{command} --help");

        cli.Output.Should().StartWith("Usage: etcd-probe-exporter ").And.Contain(command).And.Contain($"  {own} ").And.NotContain(foreign);
    }

    [Fact]
    public async Task The_help_of_runbook_has_an_example() => (await CommandRun.OfAsync("runbook --help")).Output.Should()
        .StartWith("Usage: etcd-probe-exporter runbook [NAME] [flags]\n").And.Contain("runbook EtcdDiskStalled")
        .And.Contain("\n  --endpoints ").And.Contain("\n  --exporter ").And.NotContain("--probe");

    /// <summary>An installed binary has no docs directory in which to look up the keys.</summary>
    [Fact]
    public async Task The_help_of_rules_lists_every_key()
    {
        var help = (await CommandRun.OfAsync("rules --help")).Output;
        var unknown = (await CommandRun.OfAsync("rules --set foo=1")).Error;

        var named = Alerts.Settings.Select(setting => setting.Key)
            .Where(key => !key.EndsWith("enabled", StringComparison.Ordinal) && !key.EndsWith(".severity", StringComparison.Ordinal)
                && !key.EndsWith("_severity", StringComparison.Ordinal));
        help.Should().ContainAll(named).And.NotContain("docs/");
        unknown.Should().Contain("etcd-probe-exporter rules --help").And.NotContain("docs/");
    }

    [Fact]
    public void The_page_names_every_option_of_the_parser()
    {
        var syntax = new ParsedLine([]);

        HelpText.Page.Should().ContainAll(
            syntax.Root.Options.Concat(syntax.Root.Subcommands.SelectMany(command => command.Options))
                .SelectMany(option => option.Aliases.Append(option.Name)));
    }

    [Fact]
    public async Task Version_is_one_line()
    {
        var cli = await CommandRun.OfAsync("--version");

        cli.ExitCode.Should().Be(0);
        cli.Output.Should().MatchRegex(@"^etcd-probe-exporter \d+\.\d+\.\d+\S* \(revision \S+\)\n$");
    }

    [Theory]
    [InlineData("1.2.3", "1.2.3", "unknown")]
    [InlineData("1.2.3-rc.1+abc", "1.2.3-rc.1", "abc")]
    public void The_revision_follows_the_plus_sign(string text, string version, string revision) =>
        BuildInformation.Parse(text).Should().Be(new BuildInformation(version, revision));
}
