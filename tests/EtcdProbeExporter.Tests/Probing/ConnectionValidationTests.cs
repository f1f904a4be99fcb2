using System.Net;
using EtcdProbeExporter.Configuration;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Probing;
using EtcdProbeExporter.Probing.Quota;
using EtcdProbeExporter.Probing.Servers;
using EtcdProbeExporter.Tests.Common;
using EtcdProbeExporter.Tests.Etcd.Connection;
using Etcdserverpb;
using Microsoft.AspNetCore.Http;

namespace EtcdProbeExporter.Tests.Probing;

/// <summary>
/// Tests the validation of a new connection alongside the current one. Without a quorum, authentication hangs and the new connection serves
/// nothing, while the current one still shows that the member has no leader. That must not be misclassified as write_stalled.
/// </summary>
public sealed class ConnectionValidationTests
{
    private readonly ManualTimeProvider _time = new();
    private volatile bool _isResponding = true;
    private long _dbSize;
    private int _putCount;

    [Fact]
    public async Task Failed_validation_does_not_change_the_member_state()
    {
        await using var server = await GrpcTestServer.StartAsync(RespondAsync);
        var (requests, member, connection) = CreateRequests(server.Address.Port);
        using var inUse = connection;
        await connection.UseAsync(client => requests.SendReadsAsync(client, CancellationToken.None));
        var (status, list) = (member.Sample, member.MemberList);
        status!.Status.Leader.Should().Be(0);
        list.Members.Should().ContainSingle();

        _isResponding = false;
        (await connection.UseAsync(client => requests.ValidateConnectionAsync(client, CancellationToken.None))).Should().NotBeNull();
        (member.Sample, member.MemberList).Should().Be((status, list));

        await connection.UseAsync(client => requests.SendReadsAsync(client, CancellationToken.None));
        (member.Sample, member.MemberList.Members).Should()
            .Be((null, null), "failures on the current connection do clear the member's state");
    }

    /// <summary>Any put that exceeds the quota raises the alarm, whether it is scheduled or not.</summary>
    [Theory]
    [InlineData(949, true)]
    [InlineData(950, false)]
    public async Task Warm_up_and_validation_do_not_write_near_the_quota(long size, bool expectsWrites)
    {
        _dbSize = size;
        await using var server = await GrpcTestServer.StartAsync(RespondAsync);
        var (requests, _, connection) = CreateRequests(server.Address.Port, WriteMode.Put);
        using var inUse = connection;
        await connection.UseAsync(client => requests.SendReadsAsync(client, CancellationToken.None));

        await connection.UseAsync(async client =>
        {
            await requests.SendWarmUpPutAsync(client, CancellationToken.None);
            return true;
        });
        _putCount.Should().Be(expectsWrites ? 1 : 0);
        (await connection.UseAsync(client => requests.ValidateConnectionAsync(client, CancellationToken.None))).Should().BeNull();
        _putCount.Should().Be(expectsWrites ? 2 : 0);
    }

    private (EndpointRequests Requests, MemberTracker Member, RotatingConnection Connection) CreateRequests(
        int port, WriteMode write = WriteMode.None)
    {
        var cluster = new ClusterConfiguration
        {
            Name = "c",
            Endpoints = [new EndpointAddress("http", "127.0.0.1", port)],
            Probe = new ProbeConfiguration { Write = write },
        };
        var context = TestDependencies.CreateClusterContext(cluster, _time) with
        {
            Resolver = (host, _) => Task.FromResult<IPAddress[]>([IPAddress.Parse(host)]),
        };
        var connection = new RotatingConnection(cluster.Endpoints[0], context, static _ => { });
        var address = new EndpointAddress("http", "a", EndpointAddress.DefaultPort);
        var member = new MemberTracker(address, context.Identity, new EndpointKindDetector("a:2379", static (_, _) => { }));
        var errorBoundary = TestDependencies.CreateErrorBoundary(TestDependencies.CreateErrorReporter());
        var memberList = new MemberListProbe(
            connection, member, cluster.Probe.Timeout, call => context.UnawaitedCalls.Add(call, errorBoundary), context.Time);
        var unsupported = new UnsupportedOperations("a", context, member.KindDetector);
        var writes = new WritePolicy(context, () => [member]);
        return (new EndpointRequests(context, writes, member, memberList, unsupported), member, connection);
    }

    /// <summary>The client starts its timer after it has sent the request, so one step of the clock may come too early.</summary>
    private Task TimeOutAsync(CancellationToken requestAborted) => Condition.EventuallyAsync(
        () =>
        {
            _time.Advance(new ProbeConfiguration().Timeout);
            return requestAborted.IsCancellationRequested;
        },
        "the client gives up");

    private Task RespondAsync(HttpContext context)
    {
        var header = new ResponseHeader { ClusterId = 1, MemberId = 3 };
        if (context.Request.Path.Value!.EndsWith("/Put", StringComparison.Ordinal))
        {
            Interlocked.Increment(ref _putCount);
        }

        if (!_isResponding)
        {
            return TimeOutAsync(context.RequestAborted);
        }

        return GrpcTestServer.RespondAsync(context, context.Request.Path.Value.Split('/')[^1] switch
        {
            "Status" => new StatusResponse { Header = header, DbSize = _dbSize, DbSizeQuota = 1000 },
            "Put" => new PutResponse { Header = header },
            "MemberList" => new MemberListResponse { Header = header, Members = { new Member { ID = 3 } } },
            _ => new RangeResponse { Header = header },
        });
    }
}
