using EtcdProbeExporter.Configuration;
using EtcdProbeExporter.Configuration.Srv;

namespace EtcdProbeExporter.Tests.Configuration.Srv;

/// <summary>Endpoints discovered from SRV records are treated like configured endpoints.</summary>
public sealed class SrvDiscoveryTests
{
    private readonly Dictionary<string, SrvTarget[]> _records = new()
    {
        ["_etcd-client-ssl._tcp.example.com"] = [new("m2.example.com", 2379), new("m1.example.com", 2379)],
        ["_etcd-client._tcp.example.com"] = [new("m1.example.com", 2379), new("plain.example.com", 2380)],
        ["_etcd-client-events._tcp.example.com"] = [new("e1.example.com", 2379)],
    };

    private readonly HashSet<string> _failing =
        ["_etcd-client-ssl._tcp.failing.example", "_etcd-client._tcp.failing.example", "_etcd-client-ssl._tcp.half-failing.example"];

    private readonly SrvDiscovery _discovery;

    public SrvDiscoveryTests()
    {
        _discovery = new SrvDiscovery((name, _) => _failing.Contains(name)
            ? throw new SrvLookupException("Connection Timeout")
            : Task.FromResult<IReadOnlyList<SrvTarget>>(
                _records.GetValueOrDefault(name) ?? _records.GetValueOrDefault(name.TrimEnd('.')) ?? []));
    }

    [Fact]
    public async Task Domain_with_a_trailing_dot_is_queried_without_search_domains()
    {
        const string Record = "_etcd-client._tcp.example.com.";
        _records.Clear();
        _records[Record] = [new("absolute.example.com", 2379)];

        (await DiscoverAsync("{discovery_srv: example.com.}")).SingleCluster().Endpoints.Select(endpoint => endpoint.Host).Should()
            .Equal("absolute.example.com");
        ResolverSettings.Parse("search cluster.local\noptions ndots:5", "").GetCandidateNames(Record).Should().Equal(Record);
    }

    [Fact]
    public async Task Tls_and_plaintext_records_produce_endpoints_in_a_stable_order()
    {
        const string Cluster = "{discovery_srv: example.com, discovery_srv_insecure: true}";
        var first = await DiscoverAsync(Cluster);
        Array.Reverse(_records["_etcd-client-ssl._tcp.example.com"]);

        first.SingleCluster().Endpoints.Select(endpoint => endpoint.ToString()).Should().Equal(
            "https://m1.example.com:2379", "https://m2.example.com:2379", "http://plain.example.com:2380");
        (await DiscoverAsync(Cluster)).SingleCluster().Should()
            .Be(first.SingleCluster(), "DNS servers rotate the record order");
    }

    [Fact]
    public async Task Discovered_endpoints_are_appended_to_configured_endpoints()
    {
        var cluster =
            (await DiscoverAsync("{endpoints: [m9, {url: 'https://m1.example.com:2379', name: one}], discovery_srv: Example.Com.}"))
            .SingleCluster();

        cluster.Endpoints.Select(endpoint => endpoint.Label).Should().Equal(
            "m9:2379", "one", "m2.example.com:2379");
    }

    [Fact]
    public async Task Srv_name_selects_one_of_several_clusters_in_a_domain() =>
        (await DiscoverAsync("{discovery_srv: example.com, discovery_srv_name: events}")).SingleCluster()
            .Endpoints.Should().ContainSingle().Which.ToString().Should().Be("http://e1.example.com:2379");

    [Theory]
    [InlineData("nowhere.example", "no endpoints found in SRV records")]
    [InlineData("gone.example", "no endpoints found in SRV records")]
    [InlineData("many.example", "list 300 endpoints; the maximum is 256")]
    [InlineData("bad.example", "invalid SRV target http://m1:0: ")]
    [InlineData("failing.example", "SRV lookup failed: Connection Timeout")]
    [InlineData("half-failing.example", "SRV lookup failed: Connection Timeout")]
    public async Task Empty_invalid_or_failed_lookup_is_a_configuration_error(string domain, string error)
    {
        _records["_etcd-client._tcp.gone.example"] = [new("", 0)]; // This record states that the service is not available (RFC 2782).
        _records["_etcd-client._tcp.many.example"] = [.. Enumerable.Range(1, 300).Select(port => new SrvTarget("m", port))];
        _records["_etcd-client._tcp.bad.example"] = [new("m1", 0)];

        var result = await DiscoverAsync($"{{endpoints: [a], discovery_srv: {domain}}}");

        result.IsValid.Should().BeFalse();
        result.Errors.Should().ContainSingle().Which.ToString().Should()
            .StartWith($"cluster default: discovery_srv \"{domain}\": ").And.Contain(error);
    }

    /// <summary>etcdctl behaves the same way. Some DNS servers return an error for a name that does not exist.</summary>
    [Fact]
    public async Task One_record_is_enough_when_the_other_lookup_fails()
    {
        _failing.Add("_etcd-client-ssl._tcp.half.example");
        _records["_etcd-client._tcp.half.example"] = [new("m1.half.example", 2379)];

        (await DiscoverAsync("{discovery_srv: half.example}")).SingleCluster().Endpoints.Should().ContainSingle();
    }

    /// <summary>Otherwise, part of the cluster would be dropped along with its time series and incidents.</summary>
    [Fact]
    public async Task Failed_lookup_of_a_previously_resolved_record_is_an_error()
    {
        (await DiscoverAsync("{discovery_srv: example.com}")).SingleCluster().Endpoints.Should().HaveCount(2);
        _failing.Add("_etcd-client-ssl._tcp.example.com");

        (await DiscoverAsync("{discovery_srv: example.com}")).Errors.Should().ContainSingle()
            .Which.ToString().Should().Contain("SRV lookup failed");

        _failing.Clear();
        (await DiscoverAsync("{discovery_srv: example.com}")).SingleCluster().Endpoints.Should().HaveCount(2);
    }

    /// <summary>
    /// This matches ETCDCTL_INSECURE_DISCOVERY=false. A spoofed DNS response could otherwise cause the password to be sent unencrypted.
    /// </summary>
    [Fact]
    public async Task Plaintext_endpoints_are_ignored_when_insecure_discovery_is_disabled()
    {
        const string Secure = "discovery_srv_insecure: false";
        const string Events = "discovery_srv: example.com, discovery_srv_name: events";
        var insecureAllowed = await DiscoverAsync(
            "{discovery_srv: example.com, discovery_srv_insecure: true, auth: {username: u, password: secret}}");
        var secureOnly = await DiscoverAsync($"{{discovery_srv: example.com, {Secure}, auth: {{username: u, password: secret}}}}");
        var plaintextOnly = await DiscoverAsync($"{{{Events}, {Secure}}}");
        var withConfigured = await DiscoverAsync($"{{endpoints: [a], {Events}, {Secure}}}");

        insecureAllowed.Warnings.Should().ContainMatch("*the password is sent unencrypted to http://m1.example.com:2379");
        secureOnly.SingleCluster().Endpoints.Should().HaveCount(2).And.OnlyContain(endpoint => endpoint.IsTls);
        secureOnly.Warnings.Should().ContainMatch("*ignoring endpoints without TLS: http://m1.example.com:2379, http://plain.example*");
        plaintextOnly.Errors.Should().ContainSingle().Which.ToString().Should().Contain("lists only endpoints without TLS");
        withConfigured.SingleCluster().Endpoints.Should().ContainSingle().Which.Host.Should().Be("a");
        TestConfigurationLoader.Load(
            new Flags { { "--discovery-srv", "a" } }, variables: new() { ["ETCDCTL_INSECURE_DISCOVERY"] = "false" }).SingleCluster()
            .DiscoverySrvInsecure.Should().BeFalse();
    }

    [Theory]
    [InlineData("")]
    [InlineData("tls: {ca_file: /pki/ca}")]
    public async Task Plaintext_record_is_ignored_by_default_if_a_TLS_record_exists(string options)
    {
        var result = await DiscoverAsync($"{{discovery_srv: example.com, {options}}}");

        result.SingleCluster().Endpoints.Should().HaveCount(2).And.OnlyContain(endpoint => endpoint.IsTls);
        result.Warnings.Should().ContainSingle().Which.Should().Match("*ignoring endpoints without TLS*discovery_srv_insecure*");
    }

    [Theory]
    [InlineData("ca_file: /pki/ca")]
    [InlineData("cert_file: /pki/a, key_file: /pki/a")]
    [InlineData("server_name: etcd")]
    [InlineData("insecure_skip_verify: true")]
    public async Task With_a_TLS_option_a_plaintext_record_is_an_error_unless_it_is_allowed(string option)
    {
        var cluster = $"discovery_srv: example.com, discovery_srv_name: events, tls: {{{option}}}";

        (await DiscoverAsync($"{{{cluster}}}")).Errors.Should().ContainSingle().Which.Message.Should().Contain("discovery_srv_insecure");
        (await DiscoverAsync($"{{{cluster}, discovery_srv_insecure: true}}")).SingleCluster().Endpoints.Should().ContainSingle();
    }

    [Fact]
    public async Task TLS_record_that_disappears_does_not_allow_plaintext()
    {
        await DiscoverAsync("{discovery_srv: example.com}");
        _records.Remove("_etcd-client-ssl._tcp.example.com");

        (await DiscoverAsync("{discovery_srv: example.com}")).Errors.Should().ContainSingle()
            .Which.Message.Should().Contain("discovery_srv_insecure");
    }

    [Fact]
    public async Task Failed_lookup_of_an_ignored_plaintext_record_is_not_an_error()
    {
        await DiscoverAsync("{discovery_srv: example.com}");
        _failing.Add("_etcd-client._tcp.example.com");

        (await DiscoverAsync("{discovery_srv: example.com}")).SingleCluster().Endpoints.Should().HaveCount(2);
    }

    [Theory]
    [InlineData("http://127.0.0.1:2379")]
    [InlineData("http://a:1", "--endpoints", "a:1")]
    [InlineData("", "--discovery-srv", "example.com")]
    [InlineData("http://a:1", "--discovery-srv", "example.com", "--endpoints", "a:1")]
    [InlineData("http://127.0.0.1:2379", "--discovery-srv", "")]
    public void Localhost_is_the_default_only_without_endpoints_or_srv_discovery(string endpoints, params string[] flags)
    {
        Flags given = [];
        foreach (var flag in flags.Chunk(2))
        {
            given.Add(flag[0], flag[1]);
        }

        string.Join(' ', TestConfigurationLoader.Load(given).SingleCluster().Endpoints).Should().Be(endpoints);
    }

    private Task<ConfigurationResult> DiscoverAsync(string cluster) =>
        _discovery.AddEndpointsAsync(TestConfigurationLoader.Load(yaml: $"clusters: [{cluster}]"), CancellationToken.None);
}
