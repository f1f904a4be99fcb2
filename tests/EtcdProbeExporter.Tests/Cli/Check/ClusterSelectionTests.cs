namespace EtcdProbeExporter.Tests.Cli.Check;

/// <summary>Tests that <c>check --cluster.name</c> selects one cluster of the configuration file.</summary>
public sealed class ClusterSelectionTests
{
    private const string ThreeClusters = """
        clusters:
          - { name: a, endpoints: a:1, auth: { username: prober, password_file: unreadable } }
          - { name: b, endpoints: b:1 }
          - { endpoints: c:1 }
        """;

    [Theory]
    [InlineData("--cluster.name b", "b:1")]
    [InlineData("--cluster.name b --upgrade-to 3.6", "b:1")]
    [InlineData("--cluster.name default", "c:1")]
    [InlineData("--cluster.name b --endpoints b:2", "b:2")]
    public async Task Named_cluster_is_checked_without_the_credentials_of_the_others(string flags, string endpoints) =>
        (await RunAsync($"check {flags}", ThreeClusters)).Should().Be(new CliRun(0, "", "", $"check Table {endpoints}"));

    [Fact]
    public async Task Selected_cluster_still_ignores_the_shells_etcdctl_variables()
    {
        var cli = await RunAsync("check --cluster.name b", ThreeClusters, new() { ["ETCDCTL_USER"] = "root:secret" });

        cli.Error.Should().Be("warning: ETCDCTL_USER: ignored because the configuration file defines several clusters\n");
    }

    [Theory]
    [InlineData(ThreeClusters, "\"a\", \"b\", \"default\"")]
    [InlineData("clusters: [{ name: prod, endpoints: a:1 }]", "\"prod\"")]
    public async Task Unknown_name_is_rejected_with_the_names_in_the_file(string file, string names)
    {
        var cli = await RunAsync("check --cluster.name x", file);

        (cli.ExitCode, cli.Called).Should().Be((2, null));
        cli.Error.Should().StartWith($"error: --cluster.name \"x\": the configuration file has no such cluster; it has {names}\nRun ");
    }

    [Theory]
    [InlineData("check", "clusters: [{ endpoints: a:1 }]")]
    [InlineData("run", "clusters: [{ name: prod, endpoints: a:1 }]")]
    public async Task Flag_still_sets_the_name_if_the_file_has_none_and_for_other_subcommands(string command, string file)
    {
        var cli = await RunAsync($"{command} --cluster.name x", file);

        (cli.ExitCode, cli.Error).Should().Be((0, ""));
        cli.Called.Should().StartWith(command);
    }

    private static Task<CliRun> RunAsync(string line, string file, Dictionary<string, string>? variables = null) =>
        CliRun.RunAsync($"{line} --config.file {TestConfigurationLoader.Path}", variables, TestConfigurationLoader.CreateFileReader(file));
}
