using System.Net;
using EtcdProbeExporter.Etcd.Connection;
using EtcdProbeExporter.Harness;

namespace EtcdProbeExporter.Tests.Etcd.Connection;

/// <summary>These tests use in-process DNS servers on the loopback interface.</summary>
public sealed class SrvRecordsTests : IAsyncDisposable
{
    private const string Name = "_etcd-client._tcp.example.com";

    private readonly NameServer _server = new();
    private readonly NameServer _other = new();

    public SrvRecordsTests()
    {
        _server.Services[Name] = [("m1.example.com", 2379), ("m2.example.com", 12379)];
    }

    [Fact]
    public async Task Targets_are_read_from_the_answer() =>
        (await LookUpAsync(Name)).Should().Equal(new ServiceTarget("m1.example.com", 2379), new ServiceTarget("m2.example.com", 12379));

    [Fact]
    public async Task A_name_that_is_not_there_has_no_targets() =>
        (await LookUpAsync("_etcd-client-ssl._tcp.example.com")).Should().BeEmpty();

    /// <summary>A failed lookup must not be treated as an empty result, which would drop the probed endpoints.</summary>
    [Theory]
    [InlineData(2)]
    [InlineData(5)]
    [InlineData(null)]
    public async Task Failure_refusal_and_silence_are_no_answer(int? code)
    {
        Break(_server, code);

        await FluentActions.Awaiting(() => LookUpAsync(Name)).Should().ThrowAsync<ServiceLookupException>()
            .WithMessage($"{_server.Address}: *");
    }

    /// <summary>One of a cluster's two SRV names normally does not exist.</summary>
    [Theory]
    [InlineData(2, true)]
    [InlineData(2, false)]
    [InlineData(null, true)]
    [InlineData(null, false)]
    public async Task One_name_server_is_enough_for_a_name_that_is_there_and_for_one_that_is_not(int? code, bool isFirst)
    {
        Break(_other, code);
        var settings = Settings(isFirst ? [_other, _server] : [_server, _other]);

        (await SrvRecords.LookUpAsync(settings, Name, default)).Should().HaveCount(2);
        (await SrvRecords.LookUpAsync(settings, "_etcd-client-ssl._tcp.example.com", default)).Should().BeEmpty();
        _other.Asked.Should().HaveCountLessThanOrEqualTo(2, "a failing server is queried at most once per lookup");
    }

    [Fact]
    public async Task A_name_is_completed_by_the_search_domains()
    {
        var settings = Settings(_server) with { Search = ["corp.example", "example.com"] };

        (await SrvRecords.LookUpAsync(settings, "_etcd-client._tcp", default)).Should().HaveCount(2);
        _server.Asked.Should().Equal("_etcd-client._tcp", "_etcd-client._tcp.corp.example", Name);
    }

    public async ValueTask DisposeAsync()
    {
        await _server.DisposeAsync();
        await _other.DisposeAsync();
    }

    private static void Break(NameServer server, int? code)
    {
        server.IsSilent = code is null;
        server.Failures[""] = code ?? 0;
    }

    private Task<IReadOnlyList<ServiceTarget>> LookUpAsync(string name) => SrvRecords.LookUpAsync(Settings(_server), name, default);

    private static ResolverSettings Settings(params NameServer[] servers) => new()
    {
        Servers = [.. servers.Select(server => server.Address)],
        Timeout = TimeSpan.FromSeconds(servers.Any(server => server.IsSilent) ? 0.3 : 20),
    };
}

public sealed class ResolverSettingsTests
{
    [Fact]
    public void The_file_is_read_as_resolv_conf_describes_it()
    {
        var settings = ResolverSettings.Parse(
            "# made by hand\r\nnameserver 10.0.0.1 # one\r\nnameserver fe80::1%lo\nnameserver dns.example\nnameserver 10.0.0.2\n"
                + "nameserver 10.0.0.3\ndomain old.example\nsearch  a.example\tb.example.\noptions ndots:5 timeout:0 attempts:3 rotate\n",
            "node1.host.example");

        settings.Servers.Select(server => server.ToString()).Should().HaveCount(3).And.StartWith("10.0.0.1:53").And.EndWith("10.0.0.2:53");
        (settings.Dots, settings.Timeout, settings.Attempts).Should().Be((5, TimeSpan.FromSeconds(1), 3));
        settings.NamesFor("_x._tcp.etcd").Should().Equal("_x._tcp.etcd.a.example", "_x._tcp.etcd.b.example", "_x._tcp.etcd");
    }

    /// <summary>The defaults are a DNS server on loopback and the domain of the local host name.</summary>
    [Theory]
    [InlineData("", "node1.host.example", "x.y x.y.host.example")]
    [InlineData("search .", "node1", "x.y")]
    public void What_it_does_not_say_has_a_default(string text, string hostName, string names)
    {
        var settings = ResolverSettings.Parse(text, hostName);

        settings.Servers.Should().Equal(new IPEndPoint(IPAddress.Loopback, 53), new IPEndPoint(IPAddress.IPv6Loopback, 53));
        settings.NamesFor("x.y").Should().Equal(names.Split(' '));
    }
}
