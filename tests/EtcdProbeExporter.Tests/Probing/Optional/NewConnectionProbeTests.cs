using System.Net;
using System.Net.Sockets;
using EtcdProbeExporter.Common;
using EtcdProbeExporter.Configuration;
using EtcdProbeExporter.Etcd.Connection;
using EtcdProbeExporter.Health;
using EtcdProbeExporter.Probing;
using EtcdProbeExporter.Probing.Optional;
using EtcdProbeExporter.Tests.Common;
using EtcdProbeExporter.Tests.Etcd.Connection;
using EtcdProbeExporter.Tests.Health.Consensus;
using Etcdserverpb;
using Grpc.Core;

namespace EtcdProbeExporter.Tests.Probing.Optional;

/// <summary>Tests the detection of an endpoint that blocks new clients while established connections keep working.</summary>
public sealed class NewConnectionProbeTests
{
    /// <summary>The existing connection keeps using the old credentials, so it does not reveal that the new ones are rejected.</summary>
    [Fact]
    public async Task Check_is_due_after_credentials_change()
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
            var time = new ManualTimeProvider();
            var context = TestDependencies.CreateClusterContext(cluster, time);
            using var endpoint = TestDependencies.CreateEndpointContext(context, cluster.Endpoints[0]);
            var probe = new NewConnectionProbe(endpoint);

            probe.IsDue.Should().BeFalse();
            await File.WriteAllTextAsync(file, "new");
            context.Credentials.GetPassword();

            probe.IsDue.Should().BeTrue();
        }
        finally
        {
            File.Delete(file);
        }
    }

    [Fact]
    public void Checks_of_many_endpoints_are_spread_over_a_minute()
    {
        var time = new ManualTimeProvider();
        var context =
            TestDependencies.CreateClusterContext(new ClusterConfiguration { Name = "c", Endpoints = [new("http", "127.0.0.1", 1)] }, time);
        var fleet = Enumerable.Range(0, 600)
            .Select(i => TestDependencies.CreateEndpointContext(context, new EndpointAddress("http", $"m{i}", 2379)))
            .Select(endpoint => new NewConnectionProbe(endpoint)).ToList();

        for (var second = 0; second < 120; second++)
        {
            time.Advance(TimeSpan.FromSeconds(1));
            fleet.RemoveAll(probe => probe.IsDue).Should().BeLessThan(30);
        }

        fleet.Should().BeEmpty();
    }

    [LinuxFact]
    public async Task Error_is_set_after_three_consecutive_failures_and_cleared_on_success()
    {
        await using var member = await GrpcTestServer.StartAsync(
            context => GrpcTestServer.RespondAsync(context, new MemberListResponse { Header = new ResponseHeader { MemberId = 3 } }),
            listenOn: new IPEndPoint(IPAddress.Parse("127.0.0.3"), 0));
        using var closed = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
        closed.Bind(new IPEndPoint(IPAddress.Parse("127.0.0.2"), member.Address.Port)); // Not listening, so connections are refused.
        var resolvedAddress = "127.0.0.3";
        var cluster = new ClusterConfiguration
        {
            Name = "c",
            Endpoints = [new EndpointAddress("http", "member", member.Address.Port)],
            Probe = new ProbeConfiguration { Interval = TimeSpan.FromMinutes(1), Timeout = TimeSpan.FromSeconds(30) },
        };
        var context = TestDependencies.CreateClusterContext(cluster) with
        {
            Resolver = (_, _) => Task.FromResult<IPAddress[]>([IPAddress.Parse(resolvedAddress)]),
        };
        using var endpoint = TestDependencies.CreateEndpointContext(context, cluster.Endpoints[0]);
        var probe = new NewConnectionProbe(endpoint);
        (await endpoint.Connection.UseAsync(client => client.StatusAsync(cluster.Probe.Timeout, CancellationToken.None)))
            .IsOk.Should().BeTrue();
        (await probe.CheckAsync(CancellationToken.None)).Should().Be(TimeSpan.FromMinutes(1));
        probe.GetResult().Should().BeNull();

        resolvedAddress = "127.0.0.2";
        (await probe.CheckAsync(CancellationToken.None)).Should().Be(TimeSpan.FromMinutes(1), "the member has not responded at all");
        (await PollExistingConnectionAsync()).Should().BeTrue("the existing connection still works");
        (await probe.CheckAsync(CancellationToken.None)).Should().Be(TimeSpan.FromSeconds(3));
        await probe.CheckAsync(CancellationToken.None);
        probe.GetResult().Should().BeNull("two failures are below the threshold");
        await probe.CheckAsync(CancellationToken.None);
        probe.GetResult().Should().NotBeNull();
        (await PollExistingConnectionAsync()).Should().BeTrue("the existing connection still works");

        resolvedAddress = "127.0.0.3";
        (await probe.CheckAsync(CancellationToken.None)).Should().Be(TimeSpan.FromMinutes(1));
        probe.GetResult().Should().BeNull();

        async Task<bool> PollExistingConnectionAsync()
        {
            var response = await endpoint.Connection.UseAsync(
                client => client.LocalMemberListAsync(cluster.Probe.Timeout, CancellationToken.None));
            endpoint.Member.RecordMemberList([], isUnresponsive: !response.IsOk, context.Time.Now(), context.Time.Now());
            return response.IsOk;
        }
    }

    [Fact]
    public async Task Check_reports_the_current_server_certificate()
    {
        using var authority = new TestCertificates();
        var certificate = authority.Sign("server").Certificate;
        await using var member = await GrpcTestServer.StartAsync(
            context => GrpcTestServer.RespondAsync(context, new MemberListResponse()), certificate: certificate);
        var cluster = new ClusterConfiguration
        {
            Name = "c",
            Endpoints = [new EndpointAddress("https", "127.0.0.1", member.Address.Port)],
            Tls = new TlsConfiguration { CaFile = authority.CaFile },
            Probe = new ProbeConfiguration { Interval = TimeSpan.FromMinutes(1), Timeout = TimeSpan.FromSeconds(30) },
        };
        using var endpoint = TestDependencies.CreateEndpointContext(TestDependencies.CreateClusterContext(cluster), cluster.Endpoints[0]);

        await new NewConnectionProbe(endpoint).CheckAsync(CancellationToken.None);

        endpoint.Connection.ServerCertificate!.NotAfter.Should().Be(certificate.NotAfter);
    }

    [Fact]
    public void Endpoint_that_blocks_new_clients_is_unreachable_but_counts_as_responsive()
    {
        var healthy = new EndpointEvidence { Put = new ProbeResult(), Get = new ProbeResult(), Status = new ProbeResult() };
        EndpointStateClassifier.Classify(healthy).Should().Be(EndpointState.Healthy);
        EndpointStateClassifier.Classify(healthy with { RejectsNewConnections = true }).Should().Be(EndpointState.Unreachable);

        var endpoint = TestMembers.Endpoint("a", null, state: EndpointState.Unreachable);
        var failure = GrpcFailure.FromStatus(StatusCode.Unavailable, "");
        endpoint.IsResponding.Should().BeFalse();
        var results = endpoint.Probes.OptionalResults.With(new NewConnectionFailure(failure, default));
        (endpoint with { Probes = endpoint.Probes with { OptionalResults = results } }).IsResponding.Should().BeTrue();
    }
}
