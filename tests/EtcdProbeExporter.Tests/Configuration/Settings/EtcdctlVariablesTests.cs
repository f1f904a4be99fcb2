namespace EtcdProbeExporter.Tests.Configuration.Settings;

/// <summary>Each etcdctl environment variable must have the same meaning, be rejected, or cause a warning that it has no effect.</summary>
public sealed class EtcdctlVariablesTests
{
    [Fact]
    public void Legacy_v2_variables_are_used_only_if_the_current_ones_are_not_set()
    {
        Dictionary<string, string> variables = new()
        {
            ["ETCDCTL_PEERS"] = "http://peers:1",
            ["ETCDCTL_ENDPOINT"] = "https://old:1",
            ["ETCDCTL_CA_FILE"] = "/pki/ca",
            ["ETCDCTL_CERT_FILE"] = "/pki/cert",
            ["ETCDCTL_KEY_FILE"] = "/pki/key",
        };

        var cluster = TestConfigurationLoader.Load(variables: variables).SingleCluster();
        variables["ETCDCTL_ENDPOINTS"] = "https://new:1";
        variables["ETCDCTL_CACERT"] = "/pki/ca";
        var newer = TestConfigurationLoader.Load(variables: variables);

        cluster.Endpoints.Should().ContainSingle().Which.Host.Should().Be("old");
        (cluster.Tls.CaFile, cluster.Tls.CertFile, cluster.Tls.KeyFile).Should().Be(("/pki/ca", "/pki/cert", "/pki/key"));
        newer.SingleCluster().Endpoints.Should().ContainSingle().Which.Host.Should().Be("new");
        newer.Warnings.Should().Equal(
            "ETCDCTL_ENDPOINT: ignored because ETCDCTL_ENDPOINTS is also set",
            "ETCDCTL_PEERS: ignored because ETCDCTL_ENDPOINTS is also set");
    }

    [Theory]
    [InlineData("2s", 2000)]
    [InlineData("1.5s", 1500)]
    [InlineData("1m0s", 50_000)] // Capped at ten intervals.
    public void Command_timeout_variable_sets_the_probe_timeout(string text, int milliseconds) =>
        TestConfigurationLoader.Load(variables: new() { ["ETCDCTL_COMMAND_TIMEOUT"] = text }).SingleCluster()
            .Probe.Timeout.TotalMilliseconds.Should().Be(milliseconds);

    [Theory]
    [InlineData("ETCDCTL_AUTH_JWT_TOKEN", "secret", "ETCDCTL_AUTH_JWT_TOKEN: token authentication is not supported; use --user")]
    [InlineData("ETCDCTL_INSECURE_TRANSPORT", "false", "ETCDCTL_INSECURE_TRANSPORT \"false\": select TLS with the endpoint's scheme: "
        + "https://HOST:PORT or http://HOST:PORT")]
    public void Unsupported_variable_that_changes_what_is_probed_is_rejected(string name, string value, string error)
    {
        TestConfigurationLoader.Load(variables: new() { [name] = value }).Errors.Select(e => e.ToString()).Should().Equal(error);

        TestConfigurationLoader.Load(new Flags { { "--endpoints", "https://a" }, { "--user", "u:p" } }, variables: new() { [name] = value })
            .Errors.Should().BeEmpty("flags override environment variables");
    }

    [Theory]
    [InlineData("ETCDCTL_API", "3", null)]
    [InlineData("ETCDCTL_API", "2", "ETCDCTL_API \"2\": ignored because the exporter always uses the v3 API")]
    [InlineData("ETCDCTL_INSECURE_TRANSPORT", "true", null)]
    [InlineData("ETCDCTL_HEX", "", null)]
    [InlineData("ETCDCTL_HEX", "true", "ETCDCTL_HEX: has no effect; this option applies only to etcdctl")]
    [InlineData("ETCDCTL_DIAL_TIMEOUT", "2s",
        "ETCDCTL_DIAL_TIMEOUT: has no effect; use --probe.timeout, which includes the time to connect")]
    [InlineData("ETCDCTL_FOO", "1", "ETCDCTL_FOO: unrecognized environment variable")]
    [InlineData("ETCDCTL_ENDPONTS", "a", "ETCDCTL_ENDPONTS: unrecognized environment variable; did you mean ETCDCTL_ENDPOINTS?")]
    [InlineData("ETCD_DATA_DIR", "x", null)]
    public void Ignored_or_unknown_etcdctl_variable_causes_a_warning(string name, string value, string? warning) =>
        TestConfigurationLoader.Load(variables: new() { [name] = value }).Warnings.Should().Equal(warning is null ? [] : [warning]);
}
