using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Etcd.Connection;
using EtcdProbeExporter.Settings;
using EtcdProbeExporter.Tests.Settings;

namespace EtcdProbeExporter.Tests.Etcd;

/// <summary>Endpoints discovered from SRV records are treated like configured endpoints.</summary>
public sealed class SrvEndpointsTests
{
    private readonly Dictionary<string, ServiceTarget[]> _records = new()
    {
        ["_etcd-client-ssl._tcp.example.com"] = [new("m2.example.com", 2379), new("m1.example.com", 2379)],
        ["_etcd-client._tcp.example.com"] = [new("m1.example.com", 2379), new("plain.example.com", 2380)],
        ["_etcd-client-events._tcp.example.com"] = [new("e1.example.com", 2379)],
    };

    private readonly HashSet<string> _failing =
        ["_etcd-client-ssl._tcp.failing.example", "_etcd-client._tcp.failing.example", "_etcd-client-ssl._tcp.half-failing.example"];

    private readonly SrvEndpoints _known;

    public SrvEndpointsTests()
    {
        _known = new SrvEndpoints((name, _) => _failing.Contains(name)
            ? throw new ServiceLookupException("Connection Timeout")
            : Task.FromResult<IReadOnlyList<ServiceTarget>>(_records.GetValueOrDefault(name) ?? []));
    }

    [Fact]
    public async Task Records_with_and_without_TLS_name_endpoints_in_an_order_that_stays()
    {
        var first = await AddAsync("{discovery_srv: example.com}");
        Array.Reverse(_records["_etcd-client-ssl._tcp.example.com"]);

        first.Only().Endpoints.Select(endpoint => endpoint.ToString()).Should().Equal(
            "https://m1.example.com:2379", "https://m2.example.com:2379", "http://plain.example.com:2380");
        (await AddAsync("{discovery_srv: example.com}")).Only().Should().Be(first.Only(), "DNS servers rotate the record order");
    }

    [Fact]
    public async Task They_stand_beside_those_that_are_configured()
    {
        var cluster = (await AddAsync("{endpoints: [m9, {url: 'https://m1.example.com:2379', name: one}], discovery_srv: Example.Com.}"))
            .Only();

        cluster.Endpoints.Select(endpoint => endpoint.Label).Should().Equal(
            "m9:2379", "one", "m2.example.com:2379", "plain.example.com:2380");
    }

    [Fact]
    public async Task A_domain_may_have_several_clusters() =>
        (await AddAsync("{discovery_srv: example.com, discovery_srv_name: events}")).Only()
            .Endpoints.Should().ContainSingle().Which.ToString().Should().Be("http://e1.example.com:2379");

    [Theory]
    [InlineData("nowhere.example", "no endpoints found in SRV records")]
    [InlineData("gone.example", "no endpoints found in SRV records")]
    [InlineData("many.example", "list 300 endpoints; the maximum is 256")]
    [InlineData("bad.example", "invalid SRV target http://m1:0: ")]
    [InlineData("failing.example", "SRV lookup failed: Connection Timeout")]
    [InlineData("half-failing.example", "SRV lookup failed: Connection Timeout")]
    public async Task What_names_nothing_is_an_error_and_not_an_empty_cluster(string domain, string error)
    {
        _records["_etcd-client._tcp.gone.example"] = [new("", 0)]; // This record states that the service is not available (RFC 2782).
        _records["_etcd-client._tcp.many.example"] = [.. Enumerable.Range(1, 300).Select(port => new ServiceTarget("m", port))];
        _records["_etcd-client._tcp.bad.example"] = [new("m1", 0)];

        var result = await AddAsync($"{{endpoints: [a], discovery_srv: {domain}}}");

        result.IsValid.Should().BeFalse();
        result.Errors.Should().ContainSingle().Which.ToString().Should()
            .StartWith($"cluster default: discovery_srv \"{domain}\": ").And.Contain(error);
    }

    /// <summary>etcdctl behaves the same way. Some DNS servers return an error for a name that does not exist.</summary>
    [Fact]
    public async Task One_of_the_two_records_is_enough_where_the_other_cannot_be_had()
    {
        _failing.Add("_etcd-client-ssl._tcp.half.example");
        _records["_etcd-client._tcp.half.example"] = [new("m1.half.example", 2379)];

        (await AddAsync("{discovery_srv: half.example}")).Only().Endpoints.Should().ContainSingle();
    }

    /// <summary>Otherwise, part of the cluster would be dropped along with its time series and incidents.</summary>
    [Fact]
    public async Task Endpoints_that_were_there_are_not_given_up_for_a_record_that_cannot_be_had()
    {
        (await AddAsync("{discovery_srv: example.com}")).Only().Endpoints.Should().HaveCount(3);
        _failing.Add("_etcd-client-ssl._tcp.example.com");

        (await AddAsync("{discovery_srv: example.com}")).Errors.Should().ContainSingle()
            .Which.ToString().Should().Contain("SRV lookup failed");

        _failing.Clear();
        (await AddAsync("{discovery_srv: example.com}")).Only().Endpoints.Should().HaveCount(3);
    }

    /// <summary>
    /// This matches ETCDCTL_INSECURE_DISCOVERY=false. A spoofed DNS response could otherwise cause the password to be sent unencrypted.
    /// </summary>
    [Fact]
    public async Task Endpoints_without_TLS_are_left_out_where_that_is_asked_for()
    {
        const string Secure = "discovery_srv_insecure: false";
        const string Events = "discovery_srv: example.com, discovery_srv_name: events";
        var taken = await AddAsync("{discovery_srv: example.com, auth: {username: u, password: secret}}");
        var left = await AddAsync($"{{discovery_srv: example.com, {Secure}, auth: {{username: u, password: secret}}}}");
        var none = await AddAsync($"{{{Events}, {Secure}}}");
        var others = await AddAsync($"{{endpoints: [a], {Events}, {Secure}}}");

        taken.Warnings.Should().ContainMatch("*the password is sent unencrypted to http://m1.example.com:2379");
        left.Only().Endpoints.Should().HaveCount(2).And.OnlyContain(endpoint => endpoint.IsTls);
        left.Warnings.Should().ContainMatch("*ignoring endpoints without TLS: http://m1.example.com:2379, http://plain.example*");
        none.Errors.Should().ContainSingle().Which.ToString().Should().Contain("lists only endpoints without TLS");
        others.Only().Endpoints.Should().ContainSingle().Which.Host.Should().Be("a");
        Loading.Load(new Flags { { "--discovery-srv", "a" } }, variables: new() { ["ETCDCTL_INSECURE_DISCOVERY"] = "false" }).Only()
            .DiscoverySrvInsecure.Should().BeFalse();
    }

    [Theory]
    [InlineData("http://127.0.0.1:2379")]
    [InlineData("http://a:1", "--endpoints", "a:1")]
    [InlineData("", "--discovery-srv", "example.com")]
    [InlineData("http://a:1", "--discovery-srv", "example.com", "--endpoints", "a:1")]
    [InlineData("http://127.0.0.1:2379", "--discovery-srv", "")]
    public void This_machine_is_probed_only_where_nothing_names_endpoints(string endpoints, params string[] flags)
    {
        Flags given = [];
        foreach (var flag in flags.Chunk(2))
        {
            given.Add(flag[0], flag[1]);
        }

        string.Join(' ', Loading.Load(given).Only().Endpoints).Should().Be(endpoints);
    }

    private Task<ConfigurationResult> AddAsync(string cluster) =>
        _known.AddAsync(Loading.Load(yaml: $"clusters: [{cluster}]"), CancellationToken.None);
}
