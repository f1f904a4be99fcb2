using EtcdProbeExporter.Tests.Cli;

namespace EtcdProbeExporter.Tests.Configuration.Settings;

/// <summary>Tests the sharding flags. Of three shards, shard 0 owns the name "b", shard 2 owns "a", and shard 1 owns neither.</summary>
public sealed class ShardSettingsTests
{
    private const string TwoClusters = "clusters: [{ name: a, endpoints: a:1 }, { name: b, endpoints: b:1 }]";
    private const string InvalidOrdinal = "expected a whole number from 0, or a StatefulSet pod name such as exporter-2";

    [Theory]
    [InlineData("0", "b")]
    [InlineData("1", "")]
    [InlineData("2", "a")]
    [InlineData("etcd-0-probe-shard-2", "a")]
    public void Configuration_contains_only_the_clusters_of_the_shard(string shard, string expected) =>
        string.Concat(TestConfigurationLoader.Load(CreateFlags(shard), TwoClusters).Configuration!.Clusters.Select(cluster => cluster.Name))
            .Should().Be(expected);

    [Theory]
    [InlineData("--shard 1", "--shard \"1\": must be less than --total-shards, which is 1; shards are numbered from 0")]
    [InlineData("--shard 4 --total-shards 4", "--shard \"4\": must be less than --total-shards, which is 4; shards are numbered from 0")]
    [InlineData("--shard -1 --total-shards 4", $"--shard \"-1\": {InvalidOrdinal}")]
    [InlineData("--shard 0-3 --total-shards 4", $"--shard \"0-3\": {InvalidOrdinal}")]
    [InlineData("--shard= --total-shards 4", $"--shard \"\": {InvalidOrdinal}")]
    [InlineData("--shard $(POD_NAME) --total-shards 4", $"--shard \"$(POD_NAME)\": {InvalidOrdinal}")]
    [InlineData("--shard 2 --total-shards 0", "--total-shards \"0\": must be between 1 and 10000")]
    [InlineData("--shard 2 --total-shards -4", "--total-shards \"-4\": expected a whole number")]
    [InlineData("--shard a --total-shards b", $"--shard \"a\": {InvalidOrdinal}", "--total-shards \"b\": expected a whole number")]
    public async Task Invalid_flags_exit_with_code_2(string flags, params string[] errors)
    {
        var cli = await CliRun.RunAsync(flags);

        cli.ExitCode.Should().Be(2);
        cli.Error.Split('\n').Where(line => line.StartsWith("error: ", StringComparison.Ordinal)).Should()
            .Equal(errors.Select(error => $"error: {error}"));
    }

    [Theory]
    [InlineData("shard")]
    [InlineData("total_shards")]
    public void Key_in_the_file_is_rejected_with_a_hint(string key) =>
        TestConfigurationLoader.Load(yaml: $"{key}: 2\n{TwoClusters}").Errors.Should().ContainSingle().Which.Message.Should()
            .Be("unknown key; all shards read the same file, so use the --shard and --total-shards flags");

    [Fact]
    public void Errors_in_the_clusters_of_other_shards_are_reported() => TestConfigurationLoader.Load(
            CreateFlags("0"),
            "clusters: [{ name: a, endpoints: a:1, probe: { interval: 1ms, timeout: 1ms } }, { name: a, endpoints: b:1 }]")
        .Errors.Select(error => error.Key).Should().BeEquivalentTo("clusters[0].probe.interval", "clusters[1].name");

    [Theory]
    [InlineData("0", 0)]
    [InlineData("2", 2)]
    public void Only_the_owning_shard_needs_the_credential_files(string shard, int errors) => TestConfigurationLoader.Load(
            CreateFlags(shard),
            "clusters: [{ name: a, endpoints: a:1, tls: { ca_file: /missing }, auth: { username: u, password_file: /missing } }]")
        .Errors.Should().HaveCount(errors);

    [Theory]
    [InlineData("", 0, "check Table a:1", "")]
    [InlineData("--shard 0 --total-shards 3", 0, "check Table b:1", "")]
    [InlineData("--shard 1 --total-shards 3", 2, null, "error: shard 1 of 3 has no clusters to check\n")]
    public async Task Check_is_limited_to_a_shard_only_by_the_flags(string flags, int exitCode, string? called, string error) =>
        (await CliRun.RunAsync($"check --config.file c.yml {flags}", readFile: (_, _) => TwoClusters)).Should()
            .Be(new CliRun(exitCode, "", error, called));

    [Fact]
    public async Task Check_config_prints_the_shard_and_its_clusters() =>
        (await CliRun.RunAsync("check-config --config.file c.yml --shard 2 --total-shards 3", readFile: (_, _) => TwoClusters))
            .Output.Should()
            .Contain("# --shard=2\n# --total-shards=3\n").And.Contain("name: a\n").And.NotContain("name: b\n");

    private static Flags CreateFlags(string shard) => new() { { "--shard", shard }, { "--total-shards", "3" } };
}
