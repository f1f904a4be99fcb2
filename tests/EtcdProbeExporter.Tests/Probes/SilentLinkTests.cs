using System.Net;
using System.Net.Sockets;
using EtcdProbeExporter.Common;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Etcd.Connection;
using EtcdProbeExporter.Settings;
using EtcdProbeExporter.Tests.Common;
using EtcdProbeExporter.Tests.Etcd.Connection;
using Etcdserverpb;

namespace EtcdProbeExporter.Tests.Probes;

/// <summary>Tests reconnection when an address accepts connections but never responds, and the DNS name may have moved.</summary>
public sealed class SilentLinkTests : IDisposable
{
    private static readonly TimeSpan Limit = TimeSpan.FromMilliseconds(400);

    private readonly TcpListener _silent = new(IPAddress.Parse("127.0.0.2"), 0);
    private readonly CancellationTokenSource _stop = new();
    private volatile string _leadsTo = "127.0.0.2";
    private int _proved;

    public SilentLinkTests()
    {
        _silent.Start();
    }

    [Fact]
    public async Task A_member_that_moved_is_found_while_its_old_address_stays_silent()
    {
        using var link = Start();
        (await StatusAsync(link)).Failure!.Kind.Should().Be(GrpcFailureKind.Deadline);
        await using var moved = await GrpcTestServer.StartAsync(
            context => GrpcTestServer.AnswerAsync(context, new StatusResponse { Header = new ResponseHeader { MemberId = 3 } }),
            listenOn: new IPEndPoint(IPAddress.Parse("127.0.0.3"), Port));
        _leadsTo = "127.0.0.3";

        GrpcCallResult<StatusResponse> answer = default;
        for (var i = 0; i < 20 && !answer.IsOk; i++)
        {
            answer = await StatusAsync(link);
        }

        answer.IsOk.Should().BeTrue();
    }

    [Fact]
    public async Task A_member_that_moved_and_hangs_in_its_database_is_found_by_what_it_answers_from_memory()
    {
        using var link = Start();
        (await StatusAsync(link)).Failure!.Kind.Should().Be(GrpcFailureKind.Deadline);
        await using var moved = await GrpcTestServer.StartAsync(
            context => context.Request.Path.Value!.EndsWith("MemberList", StringComparison.Ordinal)
                ? GrpcTestServer.AnswerAsync(context, new MemberListResponse())
                : Task.Delay(Timeout.Infinite, context.RequestAborted),
            listenOn: new IPEndPoint(IPAddress.Parse("127.0.0.3"), Port));
        _leadsTo = "127.0.0.3";

        GrpcCallResult<MemberListResponse> answer = default;
        for (var i = 0; i < 20 && !answer.IsOk; i++)
        {
            (await StatusAsync(link)).IsOk.Should().BeFalse();
            answer = await link.UseAsync(client => client.LocalMemberListAsync(Limit, CancellationToken.None));
        }

        answer.IsOk.Should().BeTrue();
    }

    [Fact]
    public async Task A_silent_member_is_not_hammered()
    {
        using var link = Start();
        for (var i = 0; i < 10; i++)
        {
            (await StatusAsync(link)).IsOk.Should().BeFalse();
        }

        _proved.Should().BeInRange(1, 3, "reconnects occur after two timeouts, 1s later and 2s after that");
    }

    [Fact]
    public void Tries_are_further_and_further_apart_unless_the_name_leads_elsewhere()
    {
        var backoff = new SilenceBackoff();
        var tries = Enumerable.Range(0, 100).Where(s => backoff.MayTry(TimeSpan.FromSeconds(s), "10.0.0.1")).ToList();

        tries.Should().Equal(0, 1, 3, 7, 15, 31, 61, 91);
        backoff.MayTry(TimeSpan.FromSeconds(100), "").Should().BeFalse("a failed DNS lookup is not an address change");
        backoff.MayTry(TimeSpan.FromSeconds(100), "10.0.0.2").Should().BeTrue("the address changed");
        backoff.MayTry(TimeSpan.FromSeconds(100.5), "10.0.0.2").Should().BeFalse();
        backoff.Reset();
        backoff.MayTry(TimeSpan.FromSeconds(100.6), "10.0.0.2").Should().BeTrue();
    }

    public void Dispose()
    {
        _stop.Cancel();
        _stop.Dispose();
        _silent.Dispose();
    }

    private int Port => ((IPEndPoint)_silent.LocalEndpoint).Port;

    private static Task<GrpcCallResult<StatusResponse>> StatusAsync(RotatingLink link) =>
        link.UseAsync(client => client.StatusAsync(Limit, CancellationToken.None));

    private RotatingLink Start()
    {
        var cluster = new ClusterConfiguration
        {
            Name = "c",
            Endpoints = [new EndpointAddress("http", "etcd.test", Port)],
            Probe = new ProbeConfiguration { Interval = TimeSpan.FromMilliseconds(100), Timeout = Limit },
        };
        var context = TestParts.Context(cluster) with
        {
            Lookup = (_, _) => Task.FromResult<IPAddress[]>([IPAddress.Parse(_leadsTo)]),
        };
        var link = new RotatingLink(cluster.Endpoints[0], context, static _ => { });
        var loops = new LoopGroup(context.Time);
        loops.Repeat(TestParts.Part(TestParts.Errors()), token => link.LookAsync(ProveAsync, token));
        _ = loops.RunAsync(_stop.Token);
        return link;
    }

    private async Task<string?> ProveAsync(EtcdClient client, CancellationToken cancellationToken)
    {
        Interlocked.Increment(ref _proved);
        return (await client.StatusAsync(Limit, cancellationToken)).Failure?.Detail;
    }
}
