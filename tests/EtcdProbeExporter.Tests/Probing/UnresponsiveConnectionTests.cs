using System.Net;
using System.Net.Sockets;
using EtcdProbeExporter.Configuration;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Etcd.Connection;
using EtcdProbeExporter.Probing;
using EtcdProbeExporter.Probing.Optional;
using EtcdProbeExporter.Tests.Common;
using EtcdProbeExporter.Tests.Etcd.Connection;
using Etcdserverpb;

namespace EtcdProbeExporter.Tests.Probing;

/// <summary>Tests reconnection when an address accepts connections but never responds, and the DNS name may have moved.</summary>
public sealed class UnresponsiveConnectionTests : IDisposable
{
    private static readonly TimeSpan RequestTimeout = Condition.Deadline;

    private readonly TcpListener _unresponsiveListener = new(IPAddress.Parse("127.0.0.2"), 0);
    private readonly List<Socket> _accepted = [];
    private readonly ManualTimeProvider _time = new();
    private readonly CancellationTokenSource _stop = new();
    private volatile string _resolvedAddress = "127.0.0.2";
    private int _validationCount;

    public UnresponsiveConnectionTests()
    {
        _unresponsiveListener.Start();
    }

    [LinuxFact]
    public async Task Moved_member_is_reached_while_its_old_address_is_unresponsive()
    {
        using var connection = CreateConnection();
        await StayIdleForTwoTimeoutsAsync(connection);
        await using var moved = await GrpcTestServer.StartAsync(
            context => GrpcTestServer.RespondAsync(context, new StatusResponse { Header = new ResponseHeader { MemberId = 3 } }),
            listenOn: new IPEndPoint(IPAddress.Parse("127.0.0.3"), Port));
        _resolvedAddress = "127.0.0.3";

        await connection.RotateIfNeededAsync(ValidateAsync, _stop.Token).WaitAsync(Condition.Deadline);

        (await StatusAsync(connection).WaitAsync(Condition.Deadline)).IsOk.Should().BeTrue();
    }

    [LinuxFact]
    public async Task Moved_member_with_a_hung_backend_is_reached_through_MemberList()
    {
        using var connection = CreateConnection();
        await StayIdleForTwoTimeoutsAsync(connection);
        await using var moved = await GrpcTestServer.StartAsync(
            context => context.Request.Path.Value!.EndsWith("MemberList", StringComparison.Ordinal)
                ? GrpcTestServer.RespondAsync(context, new MemberListResponse())
                : Task.Delay(Timeout.Infinite, context.RequestAborted),
            listenOn: new IPEndPoint(IPAddress.Parse("127.0.0.3"), Port));
        _resolvedAddress = "127.0.0.3";

        var rotation = connection.RotateIfNeededAsync(ValidateAsync, _stop.Token);
        await Condition.EventuallyAsync(() => Volatile.Read(ref _validationCount) == 1, "the member list has been received");
        await TimeOutAsync(rotation);

        var memberList = connection.UseAsync(client => client.LocalMemberListAsync(RequestTimeout, _stop.Token));
        (await memberList.WaitAsync(Condition.Deadline)).IsOk.Should().BeTrue();
    }

    [LinuxFact]
    public async Task Reconnects_to_an_unresponsive_member_are_rate_limited()
    {
        using var connection = CreateConnection();
        await StayIdleForTwoTimeoutsAsync(connection);

        var reconnectedAtMs = new List<int>();
        for (var elapsedMs = 0; elapsedMs < 4000; elapsedMs += 500)
        {
            // The check completes synchronously unless it opens a connection.
            var rotation = connection.RotateIfNeededAsync(ValidateAsync, _stop.Token);
            if (!rotation.IsCompleted)
            {
                await AcceptAsync();
                reconnectedAtMs.Add(elapsedMs);
            }

            await TimeOutAsync(rotation);
            _time.Advance(TimeSpan.FromMilliseconds(500));
        }

        reconnectedAtMs.Should().Equal([0, 1000, 3000], "reconnects occur after two timeouts, 1s later and 2s after that");
        _validationCount.Should().Be(0, "only the member list is requested until the member responds");
    }

    [LinuxFact]
    public async Task Network_delay_is_not_measured_on_a_connection_that_stays_unresponsive()
    {
        var cluster = ClusterConfiguration.Default with { Probe = new ProbeConfiguration { Timeout = RequestTimeout } };
        using var endpoint = TestDependencies.CreateEndpointContext(
            TestDependencies.CreateClusterContext(cluster, _time), new EndpointAddress("http", "127.0.0.2", Port));
        var (probe, pendingCall) = (new NetworkDelayProbe(endpoint), new TaskCompletionSource<ProbeResult>());
        var client = endpoint.Connection.Current.Client;
        _time.Advance(TimeSpan.FromSeconds(1));
        _ = client.StatusAsync(RequestTimeout, _stop.Token);

        probe.RaceAsync(pendingCall.Task, client, _stop.Token).IsCompleted.Should().BeFalse("the first slow call is raced");
        _time.Advance(RequestTimeout);
        await probe.RaceAsync(pendingCall.Task, client, _stop.Token).WaitAsync(Condition.Deadline);
    }

    [LinuxFact]
    public void Backoff_doubles_and_resets_when_the_address_changes()
    {
        var backoff = new ReconnectBackoff(probeInterval: TimeSpan.FromMinutes(1));
        var attempts = Enumerable.Range(0, 100).Where(s => backoff.TryStartAttempt(At(s), "10.0.0.1")).ToList();

        attempts.Should().Equal(0, 1, 3, 7, 15, 31, 61, 91);
        backoff.TryStartAttempt(At(100), "").Should().BeFalse("a failed DNS lookup is not an address change");
        backoff.TryStartAttempt(At(100), "10.0.0.2").Should().BeTrue("the address changed");
        backoff.TryStartAttempt(At(100.5), "10.0.0.2").Should().BeFalse();
        backoff.Reset();
        backoff.TryStartAttempt(At(100.6), "10.0.0.2").Should().BeTrue();
    }

    [LinuxTheory]
    [InlineData(100)]
    [InlineData(1000)]
    public void Backoff_is_capped_at_two_seconds_for_short_intervals(int intervalMilliseconds)
    {
        var backoff = new ReconnectBackoff(TimeSpan.FromMilliseconds(intervalMilliseconds));

        Enumerable.Range(0, 10).Where(s => backoff.TryStartAttempt(At(s), "")).ToList().Should().Equal(0, 1, 3, 5, 7, 9);
    }

    public void Dispose()
    {
        _stop.Cancel();
        _stop.Dispose();
        _accepted.ForEach(socket => socket.Dispose());
        _unresponsiveListener.Dispose();
    }

    private int Port => ((IPEndPoint)_unresponsiveListener.LocalEndpoint).Port;

    private static Task<GrpcCallResult<StatusResponse>> StatusAsync(RotatingConnection connection) =>
        connection.UseAsync(client => client.StatusAsync(RequestTimeout, CancellationToken.None));

    /// <summary>Waits until the client has connected and sent data. An earlier timeout would count as a connection failure.</summary>
    private async Task AcceptAsync()
    {
        var socket = await _unresponsiveListener.AcceptSocketAsync().WaitAsync(Condition.Deadline);
        _accepted.Add(socket);
        await Condition.EventuallyAsync(() => socket.Available > 0, "the client has sent data");
    }

    private async Task<T> TimeOutAsync<T>(Task<T> call)
    {
        await _time.FireTimersUntilAsync(RequestTimeout, () => call.IsCompleted, "the request times out");
        return await call;
    }

    private async Task StayIdleForTwoTimeoutsAsync(RotatingConnection connection)
    {
        var status = StatusAsync(connection);
        await AcceptAsync();
        (await TimeOutAsync(status)).Failure!.Kind.Should().Be(GrpcFailureKind.Deadline);
        _time.Advance(RequestTimeout * 2);
    }

    private RotatingConnection CreateConnection()
    {
        var cluster = new ClusterConfiguration
        {
            Name = "c",
            Endpoints = [new EndpointAddress("http", "etcd.test", Port)],
            Probe = new ProbeConfiguration { Interval = TimeSpan.FromMilliseconds(100), Timeout = RequestTimeout },
        };
        var context = TestDependencies.CreateClusterContext(cluster, _time) with
        {
            Resolver = (_, _) => Task.FromResult<IPAddress[]>([IPAddress.Parse(_resolvedAddress)]),
        };
        return new RotatingConnection(cluster.Endpoints[0], context, static _ => { });
    }

    private async Task<string?> ValidateAsync(EtcdClient client, CancellationToken cancellationToken)
    {
        Interlocked.Increment(ref _validationCount);
        return (await client.StatusAsync(RequestTimeout, cancellationToken)).Failure?.Detail;
    }
}
