using System.Net;
using System.Net.Sockets;
using EtcdProbeExporter.Common;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Etcd.Connection;
using EtcdProbeExporter.Probes;
using EtcdProbeExporter.Settings;
using EtcdProbeExporter.Tests.Common;
using EtcdProbeExporter.Tests.Etcd.Connection;
using EtcdProbeExporter.Tests.Verdicts.Consensus;
using EtcdProbeExporter.Verdicts;
using Etcdserverpb;
using Grpc.Core;

namespace EtcdProbeExporter.Tests.Probes;

/// <summary>Tests the detection of an endpoint that blocks new clients while established connections keep working.</summary>
public sealed class NewConnectionsTests
{
    /// <summary>The existing connection keeps using the old credentials, so it does not reveal that the new ones are rejected.</summary>
    [Fact]
    public async Task One_is_tried_soon_after_the_credentials_changed()
    {
        var file = Path.GetTempFileName();
        try
        {
            await File.WriteAllTextAsync(file, "old");
            var cluster = new ClusterConfiguration
            {
                Name = "c",
                Endpoints = [new EndpointAddress("http", "127.0.0.1", 1)],
                Auth = new AuthConfiguration { Username = "probe", PasswordFile = file },
            };
            var time = new ManualTime();
            var context = TestParts.Context(cluster, time);
            using var link = new RotatingLink(cluster.Endpoints[0], context, static _ => { });
            var known = new KnownMember("member", new ClusterIdentity(), new ServerRecognition(static (_, _) => { }));
            var connections = new NewConnections(link, known, context);

            connections.IsDue.Should().BeFalse();
            await File.WriteAllTextAsync(file, "new");
            context.Credentials.Password();

            connections.IsDue.Should().BeTrue();
        }
        finally
        {
            File.Delete(file);
        }
    }

    [Fact]
    public void Those_of_a_fleet_are_spread_over_the_minute()
    {
        var time = new ManualTime();
        var context = TestParts.Context(new ClusterConfiguration { Name = "c", Endpoints = [new("http", "127.0.0.1", 1)] }, time);
        using var link = new RotatingLink(context.Configuration.Endpoints[0], context, static _ => { });
        var fleet = Enumerable.Range(0, 600)
            .Select(i => new KnownMember($"m{i}:2379", new ClusterIdentity(), new ServerRecognition(static (_, _) => { })))
            .Select(member => new NewConnections(link, member, context)).ToList();

        for (var second = 0; second < 120; second++)
        {
            time.Advance(TimeSpan.FromSeconds(1));
            fleet.RemoveAll(connections => connections.IsDue).Should().BeLessThan(30);
        }

        fleet.Should().BeEmpty();
    }

    [Fact]
    public async Task It_is_told_when_three_new_connections_in_a_row_fail_and_until_one_is_let_in()
    {
        await using var member = await GrpcTestServer.StartAsync(
            context => GrpcTestServer.AnswerAsync(context, new MemberListResponse { Header = new ResponseHeader { MemberId = 3 } }),
            listenOn: new IPEndPoint(IPAddress.Parse("127.0.0.3"), 0));
        using var closed = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
        closed.Bind(new IPEndPoint(IPAddress.Parse("127.0.0.2"), member.Address.Port)); // Not listening, so connections are refused.
        var leadsTo = "127.0.0.3";
        var cluster = new ClusterConfiguration
        {
            Name = "c",
            Endpoints = [new EndpointAddress("http", "member", member.Address.Port)],
            Probe = new ProbeConfiguration { Interval = TimeSpan.FromMinutes(1), Timeout = TimeSpan.FromSeconds(30) },
        };
        var context = TestParts.Context(cluster) with { Lookup = (_, _) => Task.FromResult<IPAddress[]>([IPAddress.Parse(leadsTo)]) };
        using var link = new RotatingLink(cluster.Endpoints[0], context, static _ => { });
        var known = new KnownMember("member", new ClusterIdentity(), new ServerRecognition(static (_, _) => { }));
        var connections = new NewConnections(link, known, context);
        (await link.UseAsync(client => client.StatusAsync(cluster.Probe.Timeout, CancellationToken.None))).IsOk.Should().BeTrue();
        (await connections.TryAsync(CancellationToken.None)).Should().Be(TimeSpan.FromMinutes(1));
        connections.Objection.Should().BeNull();

        leadsTo = "127.0.0.2";
        (await connections.TryAsync(CancellationToken.None)).Should().Be(TimeSpan.FromMinutes(1), "the member has not responded at all");
        (await ServesAsync()).Should().BeTrue("the existing connection still works");
        (await connections.TryAsync(CancellationToken.None)).Should().Be(TimeSpan.FromSeconds(3));
        await connections.TryAsync(CancellationToken.None);
        connections.Objection.Should().BeNull("two failures are below the threshold");
        await connections.TryAsync(CancellationToken.None);
        connections.Objection.Should().NotBeNull();
        (await ServesAsync()).Should().BeTrue("the existing connection still works");

        leadsTo = "127.0.0.3";
        (await connections.TryAsync(CancellationToken.None)).Should().Be(TimeSpan.FromMinutes(1));
        connections.Objection.Should().BeNull();

        async Task<bool> ServesAsync()
        {
            var answer = await link.UseAsync(client => client.LocalMemberListAsync(cluster.Probe.Timeout, CancellationToken.None));
            known.Listed([], isSilent: !answer.IsOk, context.Time.Now(), context.Time.Now());
            return answer.IsOk;
        }
    }

    [Fact]
    public void Such_an_endpoint_is_unreachable_and_its_member_takes_part_all_the_same()
    {
        var served = new EndpointEvidence { Put = new ProbeResult(), Get = new ProbeResult(), Status = new ProbeResult() };
        EndpointStates.Of(served).Should().Be(EndpointState.Healthy);
        EndpointStates.Of(served with { IsClosedToNewClients = true }).Should().Be(EndpointState.Unreachable);

        var endpoint = Told.Endpoint("a", null, state: EndpointState.Unreachable);
        var refusal = GrpcFailure.Answered(StatusCode.Unavailable, "");
        endpoint.Answers.Should().BeFalse();
        (endpoint with { Probes = endpoint.Probes with { NewConnectionObjection = refusal } }).Answers.Should().BeTrue();
    }
}
