using EtcdProbeExporter.Configuration;
using EtcdProbeExporter.Tests.Cli;

namespace EtcdProbeExporter.Tests.Configuration.Settings;

/// <summary>The configuration file wins over etcdctl's variables, which a shell may have set for another cluster.</summary>
public sealed class EtcdctlPrecedenceTests
{
    private const string User = "auth: {username: prober, password_file: /secret/a}";
    private const string KeyPair = "tls: {cert_file: /pki/a, key_file: /pki/a}";

    [Theory]
    [InlineData("endpoints: [a]", "ETCDCTL_ENDPOINTS", "other")]
    [InlineData("endpoints: [{url: a}]", "ETCDCTL_PEERS", "other")]
    [InlineData("endpoints: a", "ETCDCTL_ENDPOINTS", "ftp://invalid")]
    [InlineData("endpoints: [a]", "ETCDCTL_DISCOVERY_SRV", "other.example")]
    [InlineData("discovery_srv: a.example", "ETCDCTL_ENDPOINTS", "other")]
    [InlineData("discovery_srv: a.example", "ETCDCTL_DISCOVERY_SRV_NAME", "events")]
    [InlineData("discovery_srv: a.example, discovery_srv_insecure: false", "ETCDCTL_INSECURE_DISCOVERY", "true")]
    [InlineData("endpoints: ['https://a']", "ETCDCTL_INSECURE_SKIP_TLS_VERIFY", "true")]
    [InlineData("discovery_srv: a.example", "ETCDCTL_INSECURE_SKIP_TLS_VERIFY", "true")]
    [InlineData("endpoints: [a], tls: {ca_file: /pki/a}", "ETCDCTL_CACERT", "/missing")]
    [InlineData($"endpoints: [a], {KeyPair}", "ETCDCTL_CERT", "/pki/other")]
    [InlineData($"endpoints: [a], {KeyPair}", "ETCDCTL_KEY_FILE", "/pki/other")]
    [InlineData($"endpoints: ['https://a'], {User}", "ETCDCTL_USER", "root:hunter2")]
    [InlineData($"endpoints: ['https://a'], {User}", "ETCDCTL_PASSWORD", "hunter2")]
    [InlineData($"endpoints: ['https://a'], {User}", "ETCDCTL_AUTH_JWT_TOKEN", "hunter2")]
    [InlineData("endpoints: ['https://a'], auth: {username: prober, password: own}", "ETCDCTL_PASSWORD", "hunter2")]
    [InlineData("endpoints: [a], probe: {timeout: 2s}", "ETCDCTL_COMMAND_TIMEOUT", "9s")]
    public void Variable_for_what_the_file_sets_is_ignored_with_one_warning(string cluster, string variable, string value)
    {
        var result = Load($"{{{cluster}}}", (variable, value));

        result.SingleCluster().Should().Be(Load($"{{{cluster}}}").SingleCluster());
        result.Warnings.Should().ContainSingle().Which.Should().StartWith($"{variable}: ").And.NotContain("hunter2");
    }

    [Fact]
    public void Variables_fill_in_what_the_file_leaves_out()
    {
        var result = Load(
            "{auth: {username: prober}}",
            ("ETCDCTL_ENDPOINTS", "a"), ("ETCDCTL_PASSWORD", "hunter2"), ("ETCDCTL_CERT", "/pki/a"), ("ETCDCTL_KEY", "/pki/a"),
            ("ETCDCTL_INSECURE_SKIP_TLS_VERIFY", "true"));

        var cluster = result.SingleCluster();
        cluster.Endpoints.Should().ContainSingle().Which.Host.Should().Be("a");
        cluster.Auth.Should().Be(new AuthConfiguration { Username = "prober", Password = "hunter2" });
        cluster.Tls.Should().Be(new TlsConfiguration { CertFile = "/pki/a", KeyFile = "/pki/a", InsecureSkipVerify = true });
        result.Warnings.Should().BeEmpty();
    }

    [Fact]
    public void Password_inside_an_ignored_user_is_not_used_for_the_user_of_the_file() =>
        Load("{endpoints: [a], auth: {username: prober}}", ("ETCDCTL_USER", "root:hunter2"))
            .Errors.Should().ContainSingle().Which.Message.Should().StartWith("no password is set");

    [Fact]
    public void Password_of_the_file_wins_over_one_inside_the_user_variable()
    {
        var result = Load("{endpoints: ['https://a'], auth: {password_file: /secret/a}}", ("ETCDCTL_USER", "prober:hunter2"));

        result.SingleCluster().Auth.Should().Be(new AuthConfiguration { Username = "prober", PasswordFile = "/secret/a" });
        result.Warnings.Should().ContainSingle().Which.Should().StartWith("ETCDCTL_USER: the password is ignored");
    }

    [Fact]
    public void Variable_does_not_complete_half_a_key_pair_in_the_file() =>
        Load("{endpoints: [a], tls: {cert_file: /pki/a}}", ("ETCDCTL_KEY", "/pki/a"))
            .Errors.Should().ContainSingle().Which.Message.Should().EndWith("set --key or tls.key_file");

    [Fact]
    public void With_several_clusters_only_the_timeout_is_filled_in()
    {
        var result = Load(
            "{name: a, endpoints: [a]}, {name: b, endpoints: [b], probe: {timeout: 2s}}, {name: c, endpoints: [c], probe: {timeout: 2s}}",
            ("ETCDCTL_ENDPOINTS", "other"), ("ETCDCTL_CACERT", "/pki/a"), ("ETCDCTL_USER", "root:hunter2"),
            ("ETCDCTL_AUTH_JWT_TOKEN", "hunter2"), ("ETCDCTL_COMMAND_TIMEOUT", "9s"));

        result.Errors.Should().BeEmpty();
        result.Configuration!.Clusters.Select(c => $"{c.Endpoints.Single()} {c.Auth is null} {c.Probe.Timeout.TotalSeconds}").Should()
            .Equal("http://a:2379 True 9", "http://b:2379 True 2", "http://c:2379 True 2");
        result.Warnings.Select(warning => warning.Split(':')[0]).Should().BeEquivalentTo(
            "ETCDCTL_ENDPOINTS", "ETCDCTL_CACERT", "ETCDCTL_USER", "ETCDCTL_AUTH_JWT_TOKEN", "ETCDCTL_COMMAND_TIMEOUT");
    }

    [Fact]
    public void Flags_and_the_exporters_own_variables_override_the_file()
    {
        var cluster = TestConfigurationLoader.Load(
            new Flags { { "--endpoints", "https://flag" }, { "--user", "root:flag" } },
            $"clusters: [{{endpoints: [a], {User}, rules: {{profile: default}}}}]",
            new() { ["ETCDCTL_PASSWORD"] = "hunter2", ["ETCD_PROBE_RULES_PROFILE"] = "slow-disk" }).SingleCluster();

        cluster.Endpoints.Single().Host.Should().Be("flag");
        cluster.Auth.Should().Be(new AuthConfiguration { Username = "root", Password = "flag" });
        cluster.Rules.Profile.Should().Be("slow-disk");
    }

    [Theory]
    [InlineData("check-config", "")]
    [InlineData("runbook EtcdEndpointDown --cluster prod", "")]
    [InlineData("runbook EtcdEndpointDown --cluster prod", ", {name: b, endpoints: [b]}")]
    public async Task Command_uses_the_file_and_warns_of_each_ignored_variable(string command, string otherClusters)
    {
        var cli = await CliRun.RunAsync(
            $"{command} --config.file c.yml",
            new Dictionary<string, string> { ["ETCDCTL_ENDPOINTS"] = "leftover", ["ETCDCTL_USER"] = "leftover:leftover" },
            (_, _) => $"clusters: [{{name: prod, endpoints: ['https://own'], auth: {{username: prober, password: p}}}}{otherClusters}]");

        cli.Output.Should().Contain("https://own:2379").And.NotContain("leftover");
        cli.Error.Split('\n', StringSplitOptions.RemoveEmptyEntries).Select(line => line.Split(" because")[0]).Should()
            .Equal("warning: ETCDCTL_ENDPOINTS: ignored", "warning: ETCDCTL_USER: ignored");
    }

    private static ConfigurationResult Load(string clusters, params (string Name, string Value)[] variables) =>
        TestConfigurationLoader.Load(yaml: $"clusters: [{clusters}]", variables: variables.ToDictionary());
}
