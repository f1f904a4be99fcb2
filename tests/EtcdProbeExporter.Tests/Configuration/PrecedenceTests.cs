using EtcdProbeExporter.Configuration;

namespace EtcdProbeExporter.Tests.Configuration;

public sealed class PrecedenceTests
{
    private const string Yaml = """
        clusters:
          - endpoints: [https://file:1]
            tls: { ca_file: /pki/file, cert_file: /pki/file, key_file: /pki/file, insecure_skip_verify: false }
            auth: { username: file, password_file: /secret/file }
            probe: { interval: 1s, timeout: 1s }
        """;

    private static readonly Dictionary<string, string> Variables = new()
    {
        ["ETCDCTL_ENDPOINTS"] = "https://variable:1",
        ["ETCDCTL_CACERT"] = "/pki/variable",
        ["ETCDCTL_CERT"] = "/pki/variable",
        ["ETCDCTL_KEY"] = "/pki/variable",
        ["ETCDCTL_USER"] = "variable",
        ["ETCDCTL_PASSWORD"] = "variable-password",
        ["ETCDCTL_INSECURE_SKIP_TLS_VERIFY"] = "T",
    };

    private static readonly Flags Flags = new()
    {
        { "--endpoints", "https://flag:1" },
        { "--cacert", "/pki/flag" },
        { "--cert", "/pki/flag" },
        { "--key", "/pki/flag" },
        { "--user", "flag" },
        { "--password", "flag-password" },
        { "--insecure-skip-tls-verify", "false" },
        { "--probe.interval", "2s" },
        { "--probe.timeout", "2s" },
    };

    [Theory]
    [InlineData(false, false, "file", 1)]
    [InlineData(false, true, "file", 1)]
    [InlineData(true, false, "flag", 2)]
    [InlineData(true, true, "flag", 2)]
    public void Flags_override_the_file_and_both_override_etcdctl_variables(bool withFlags, bool withVariables, string winner, int seconds)
    {
        var cluster = TestConfigurationLoader.Load(withFlags ? Flags : null, Yaml, withVariables ? Variables : null).SingleCluster();

        cluster.Endpoints.Should().ContainSingle().Which.Host.Should().Be(winner);
        cluster.Tls.Should().Be(new TlsConfiguration
        {
            CaFile = $"/pki/{winner}",
            CertFile = $"/pki/{winner}",
            KeyFile = $"/pki/{winner}",
        });
        cluster.Auth.Should().Be(winner == "file"
            ? new AuthConfiguration { Username = winner, PasswordFile = "/secret/file" }
            : new AuthConfiguration { Username = winner, Password = $"{winner}-password" });
        cluster.Probe.Interval.TotalSeconds.Should().Be(seconds);
        cluster.Probe.Timeout.TotalSeconds.Should().Be(seconds);
    }

    [Fact]
    public void Empty_variable_is_ignored_and_an_empty_flag_clears_the_variable()
    {
        TestConfigurationLoader.Load(variables: new() { ["ETCDCTL_ENDPOINTS"] = "", ["ETCDCTL_CERT"] = "" }).SingleCluster().Tls.Should()
            .Be(new TlsConfiguration());
        TestConfigurationLoader.Load(new Flags { { "--cacert", "" } }, variables: new() { ["ETCDCTL_CACERT"] = "/pki/ca" }).SingleCluster()
            .Tls.CaFile.Should().BeNull();
    }

    [Theory]
    [InlineData("root:pass:word", null, "root", "pass:word")]
    [InlineData("root", "word", "root", "word")]
    [InlineData("ro:ot", "word", "ro:ot", "word")]
    public void User_and_password_are_split_as_in_etcdctl(string user, string? password, string username, string expected) =>
        TestConfigurationLoader.Load(new Flags { { "--user", user }, { "--password", password } }).SingleCluster()
            .Auth.Should().Be(new AuthConfiguration { Username = username, Password = expected });

    [Fact]
    public void Endpoints_can_be_comma_separated_or_repeated() =>
        TestConfigurationLoader.Load(new Flags { { "--endpoints", "a,b:1", "http://c" }, { "--cacert", "/pki/ca" } }).SingleCluster()
            .Endpoints.Select(endpoint => endpoint.ToString()).Should().Equal("https://a:2379", "https://b:1", "http://c:2379");
}
