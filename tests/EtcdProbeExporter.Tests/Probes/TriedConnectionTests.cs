using System.Net;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Probes;
using EtcdProbeExporter.Settings;
using EtcdProbeExporter.Tests.Common;
using EtcdProbeExporter.Tests.Etcd.Connection;
using Etcdserverpb;
using Microsoft.AspNetCore.Http;

namespace EtcdProbeExporter.Tests.Probes;

/// <summary>
/// Tests the validation of a new connection alongside the current one. Without a quorum, authentication hangs and the new connection serves
/// nothing, while the current one still shows that the member has no leader. A fault-injection run (seed 811, trial 99) briefly
/// misclassified this as write_stalled.
/// </summary>
public sealed class TriedConnectionTests
{
    private volatile bool _answers = true;
    private long _size;
    private int _puts;

    [Fact]
    public async Task What_it_does_not_bring_says_nothing_of_the_member()
    {
        await using var server = await GrpcTestServer.StartAsync(AnswerAsync);
        var (calls, member, link) = Prober(server.Address.Port);
        using var inUse = link;
        await link.UseAsync(client => calls.ReadAsync(client, CancellationToken.None));
        var (status, list) = (member.Sample, member.List);
        status!.Status.Leader.Should().Be(0);
        list.List.Should().ContainSingle();

        _answers = false;
        (await link.UseAsync(client => calls.ProveAsync(client, CancellationToken.None))).Should().NotBeNull();
        (member.Sample, member.List).Should().Be((status, list));

        await link.UseAsync(client => calls.ReadAsync(client, CancellationToken.None));
        (member.Sample, member.List.List).Should().Be((null, null), "failures on the current connection do clear the member's state");
    }

    /// <summary>Any put that exceeds the quota raises the alarm, whether it is scheduled or not.</summary>
    [Theory]
    [InlineData(949, true)]
    [InlineData(950, false)]
    public async Task Near_the_quota_neither_a_start_nor_a_fresh_connection_writes(long size, bool writes)
    {
        _size = size;
        await using var server = await GrpcTestServer.StartAsync(AnswerAsync);
        var (calls, _, link) = Prober(server.Address.Port, WriteMode.Put);
        using var inUse = link;
        await link.UseAsync(client => calls.ReadAsync(client, CancellationToken.None));

        await link.UseAsync(async client =>
        {
            await calls.FirstPutAsync(client, CancellationToken.None);
            return true;
        });
        _puts.Should().Be(writes ? 1 : 0);
        (await link.UseAsync(client => calls.ProveAsync(client, CancellationToken.None))).Should().BeNull();
        _puts.Should().Be(writes ? 2 : 0);
    }

    private static (EndpointCalls Calls, KnownMember Member, RotatingLink Link) Prober(int port, WriteMode write = WriteMode.None)
    {
        var cluster = new ClusterConfiguration
        {
            Name = "c",
            Endpoints = [new EndpointAddress("http", "127.0.0.1", port)],
            Probe = new ProbeConfiguration { Timeout = TimeSpan.FromMilliseconds(500), Write = write },
        };
        var context = TestParts.Context(cluster) with
        {
            Lookup = (host, _) => Task.FromResult<IPAddress[]>([IPAddress.Parse(host)]),
        };
        var link = new RotatingLink(cluster.Endpoints[0], context, static _ => { });
        var member = new KnownMember("a", context.Identity, new ServerRecognition(static (_, _) => { }));
        var life = new MemberListProbe(link, member, cluster.Probe.Timeout, context.Time);
        return (new EndpointCalls(context, member, life, new UnsupportedOperations("a", context, member.Server)), member, link);
    }

    private Task AnswerAsync(HttpContext context)
    {
        var header = new ResponseHeader { ClusterId = 1, MemberId = 3 };
        if (context.Request.Path.Value!.EndsWith("/Put", StringComparison.Ordinal))
        {
            Interlocked.Increment(ref _puts);
        }

        return !_answers ? Task.Delay(Timeout.Infinite, context.RequestAborted)
            : GrpcTestServer.AnswerAsync(context, context.Request.Path.Value.Split('/')[^1] switch
            {
                "Status" => new StatusResponse { Header = header, DbSize = _size, DbSizeQuota = 1000 },
                "Put" => new PutResponse { Header = header },
                "MemberList" => new MemberListResponse { Header = header, Members = { new Member { ID = 3 } } },
                _ => new RangeResponse { Header = header },
            });
    }
}
