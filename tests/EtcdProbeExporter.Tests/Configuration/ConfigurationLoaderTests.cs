using EtcdProbeExporter.Configuration;
using EtcdProbeExporter.Logging;
using Microsoft.Extensions.Logging;

namespace EtcdProbeExporter.Tests.Configuration;

public sealed class ConfigurationLoaderTests
{
    [Fact]
    public void Reload_parses_files_only_if_one_was_changed_or_removed()
    {
        var files = new Dictionary<string, string> { ["/c.yml"] = "clusters: [{ endpoints: [a:1], tls: { ca_file: /ca } }]" };
        files["/ca"] = TestConfigurationLoader.Pem;
        var loader = new ConfigurationLoader(
            new Flags { { "--config.file", "/c.yml" } }, _ => null, TestConfigurationLoader.CreateFileReader(null, files));
        var first = loader.Load();
        loader.Reload().Should().BeSameAs(first);

        files["/c.yml"] = files["/c.yml"].Replace("a:1", "b:1", StringComparison.Ordinal);
        loader.Reload().SingleCluster().Endpoints[0].Host.Should().Be("b");

        files.Remove("/ca");
        loader.Reload().Errors.Should().ContainSingle();

        files["/ca"] = TestConfigurationLoader.Pem;
        loader.Reload().Errors.Should().BeEmpty();
    }

    [Theory]
    [InlineData(null)]
    [InlineData("clusters:\n  - endpoints: [127.0.0.1:2379]\n")]
    public void Empty_configuration_probes_localhost_with_the_documented_defaults(string? yaml)
    {
        var result = TestConfigurationLoader.Load(yaml: yaml);

        result.SingleCluster().Should()
            .Be(new ClusterConfiguration { Name = "default", Endpoints = [new EndpointAddress("http", "127.0.0.1", 2379)] });
        result.Configuration!.Web.Should().Be(new WebConfiguration());
        result.Configuration.Log.Should().Be(new LogConfiguration());
        result.Configuration.Check.Should().Be(new CheckConfiguration());
        result.Warnings.Should().BeEmpty();
    }

    /// <summary>If a template renders an empty file, falling back to the default endpoint could write to an unrelated etcd.</summary>
    [Theory]
    [InlineData("", "is empty or contains only comments")]
    [InlineData("\n\n", "is empty or contains only comments")]
    [InlineData("---\n...\n", "is empty or contains only comments")]
    [InlineData("# written by a template\r\n", "is empty or contains only comments")]
    [InlineData("{}", "defines no clusters")]
    [InlineData("journal: { file: /var/lib/journal }", "defines no clusters")]
    public void File_without_clusters_is_rejected_unless_a_flag_or_variable_sets_endpoints(string yaml, string reason)
    {
        TestConfigurationLoader.Load(yaml: yaml).Errors.Select(error => error.ToString()).Should().Equal(
            $"/conf/etcd.yml: clusters: the file {reason}, so there are no endpoints to probe; "
                + "set them in the file, with --endpoints or in ETCDCTL_ENDPOINTS");

        TestConfigurationLoader.Load(new Flags { { "--endpoints", "a" } }, yaml).SingleCluster().Endpoints.Should().ContainSingle();
        TestConfigurationLoader.Load(yaml: yaml, variables: new() { ["ETCDCTL_ENDPOINTS"] = "a" }).SingleCluster().Endpoints.Should()
            .ContainSingle();
    }

    [Fact]
    public void File_keys_populate_the_cluster_configuration()
    {
        var cluster = TestConfigurationLoader.Load(yaml: """
            clusters:
              - name: prod
                endpoints: [10.0.0.1, "https://[::1]:2380"]
                discover: true
                tls: { ca_file: /pki/ca, cert_file: /pki/cert, key_file: ../pki/key, server_name: etcd, insecure_skip_verify: true }
                auth: { username: root, password_file: /secret/password }
                probe: { interval: 1s, timeout: 10s, key_prefix: probe/, write: commit, watch: false, hash_check_interval: 1m }
            """).SingleCluster();

        cluster.Should().Be(new ClusterConfiguration
        {
            Name = "prod",
            Endpoints = [new EndpointAddress("https", "10.0.0.1", 2379), new EndpointAddress("https", "::1", 2380)],
            Discover = true,
            Tls = new TlsConfiguration
            {
                CaFile = "/pki/ca",
                CertFile = "/pki/cert",
                KeyFile = "/pki/key",
                ServerName = "etcd",
                InsecureSkipVerify = true,
            },
            Auth = new AuthConfiguration { Username = "root", PasswordFile = "/secret/password" },
            Probe = new ProbeConfiguration
            {
                Interval = TimeSpan.FromSeconds(1),
                Timeout = TimeSpan.FromSeconds(10),
                KeyPrefix = "probe/",
                Write = WriteMode.Commit,
                Watch = false,
                HashCheckInterval = TimeSpan.FromMinutes(1),
            },
        });
    }

    [Fact]
    public void Errors_in_flags_variables_and_the_file_are_reported_together()
    {
        var flags = new Flags
        {
            { "--endpoints", "a:0,b" },
            { "--probe.interval", "5" },
            { "--log.level", "loud" },
            { "--log.format", "xml" },
            { "--web.listen-address", "nowhere" },
            { "--web.telemetry-path", "/" },
            { "--web.config.file", "web.yml" },
            { "--web.enable-lifecycle", "maybe" },
        };
        Dictionary<string, string> variables = new() { ["ETCDCTL_INSECURE_DISCOVERY"] = "yes", ["ETCDCTL_CERT"] = "/missing" };

        var result =
            TestConfigurationLoader.Load(flags, "clusters:\n  - endpoints: [a]\n    probe: { timeout: 0s, write: never }\n", variables);

        result.Configuration.Should().BeNull();
        result.Errors.Select(error => error.ToString()).Should().BeEquivalentTo(
            "--endpoints \"a:0\": the port must be a number from 1 to 65535",
            "ETCDCTL_INSECURE_DISCOVERY \"yes\": expected true or false",
            "--probe.interval \"5\": the duration has no unit; use 5s or 5ms, for example",
            "--web.config.file \"web.yml\": no such file",
            "--web.listen-address \"nowhere\": expected an address such as :10379, 127.0.0.1:10379 or [::1]:10379",
            "--web.telemetry-path \"/\": the path is reserved for the status page",
            "--web.enable-lifecycle \"maybe\": expected true or false",
            "--log.level \"loud\": expected one of debug, info, warn, error",
            "--log.format \"xml\": expected one of logfmt, json",
            "ETCDCTL_CERT \"/missing\": no such file",
            "ETCDCTL_CERT \"/missing\": the certificate requires a private key; set --key, ETCDCTL_KEY or tls.key_file",
            "/conf/etcd.yml:3: clusters[0].probe.write \"never\": expected one of put, commit, none",
            "/conf/etcd.yml:3: clusters[0].probe.timeout \"0s\": must be at least 1ms");
    }

    [Fact]
    public void Single_cluster_flags_are_rejected_if_the_file_has_multiple_clusters()
    {
        const string yaml = "clusters:\n  - {name: a, endpoints: [a]}\n  - {name: b, endpoints: [b]}\n";

        var rejected = TestConfigurationLoader.Load(new Flags { { "--endpoints", "c" }, { "--user", "root:hunter2" } }, yaml);
        var allowed = TestConfigurationLoader.Load(new Flags { { "--probe.interval", "1s" } }, yaml);

        rejected.Errors.Select(error => error.ToString()).Should().Equal(
            "--endpoints: ambiguous because the configuration file defines 2 clusters; set it per cluster in the file",
            "--user: ambiguous because the configuration file defines 2 clusters; set it per cluster in the file");
        allowed.Configuration!.Clusters.Should().OnlyContain(cluster => cluster.Probe.Interval == TimeSpan.FromSeconds(1));
    }

    [Fact]
    public void Missing_file_error_names_the_flag() =>
        TestConfigurationLoader.Load(new Flags { { "--config.file", "/nowhere.yml" } }).Errors.Should().ContainSingle()
            .Which.ToString().Should().Be("--config.file \"/nowhere.yml\": no such file");

    [Theory]
    [InlineData("debug", LogLevel.Debug)]
    [InlineData("info", LogLevel.Information)]
    [InlineData("warn", LogLevel.Warning)]
    [InlineData("error", LogLevel.Error)]
    public void Log_levels_use_the_Prometheus_names(string text, LogLevel level) =>
        TestConfigurationLoader.Load(new Flags { { "--log.level", text } }).Configuration!.Log.Level.Should().Be(level);

    [Fact]
    public void Yaml_anchors_and_aliases_are_resolved()
    {
        var result = TestConfigurationLoader.Load(yaml: """
            clusters:
              - { name: a, endpoints: [a], probe: &probe { interval: 1s } }
              - { name: b, endpoints: [b], probe: *probe }
            """);

        result.Configuration!.Clusters.Select(cluster => cluster.Probe.Interval.TotalSeconds).Should().Equal(1, 1);
    }

    [Fact]
    public void Second_load_rereads_the_file()
    {
        var name = "one";
        var loader = new ConfigurationLoader(
            new Flags { { "--config.file", "/conf" } }, _ => null, (_, _) => $"clusters: [{{name: {name}, endpoints: [a]}}]");
        loader.Load().SingleCluster().Name.Should().Be("one");

        name = "two";

        loader.Load().SingleCluster().Name.Should().Be("two");
    }
}
