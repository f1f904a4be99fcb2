using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Etcd.Connection;
using EtcdProbeExporter.TestSupport.Hostile;
using Etcdserverpb;
using Microsoft.AspNetCore.Http;

namespace EtcdProbeExporter.Tests.Etcd.Connection;

/// <summary>Tests streaming calls, using a watch.</summary>
public sealed class GrpcStreamTests
{
    private static readonly TimeSpan LongTimeout = TimeSpan.FromSeconds(20);

    [Fact]
    public async Task Stream_returns_messages_in_order_and_then_the_final_status()
    {
        await using var server = await GrpcTestServer.StartAsync(async context =>
        {
            context.Response.ContentType = "application/grpc";
            for (var i = 1; i <= 3; i++)
            {
                await context.Response.Body.WriteAsync(GrpcTestServer.EncodeMessage(new WatchResponse { WatchId = i }));
                await context.Response.Body.FlushAsync();
            }

            context.Response.AppendTrailer("grpc-status", "14");
            context.Response.AppendTrailer("grpc-message", "etcdserver: no leader");
        });
        using var connection = new GrpcConnection(server.Address, null, LongTimeout, _ => { }, TimeProvider.System);
        var opened = await connection.WatchAsync(LongTimeout);
        using var stream = opened.Message!;

        var ids = new List<long>();
        for (var i = 0; i < 3; i++)
        {
            ids.Add((await stream.ReadAsync(CancellationToken.None)).Message!.WatchId);
        }

        var end = await stream.ReadAsync(CancellationToken.None);

        ids.Should().Equal(1, 2, 3);
        FailureReasons.Classify(end.Failure!).Should().Be(FailureReason.NoLeader);
    }

    /// <summary>A member that stops gracefully keeps its streams open, and waits for them before it transfers leadership.</summary>
    [Fact]
    public async Task Stream_is_closed_when_the_server_announces_a_graceful_stop()
    {
        using var isOpen = new ManualResetEventSlim();
        using var server = new RawServer(peer => peer.Serve(id =>
        {
            peer.Send(RawFrames.Frame(RawFrames.Headers, RawFrames.EndHeaders, id, RawFrames.OkHeaders));
            isOpen.Wait(LongTimeout);
            peer.Send(RawFrames.GoAwayFrame((uint)id, 0));
        }));
        using var connection = new GrpcConnection(server.Address, null, LongTimeout, _ => { }, TimeProvider.System);
        using var stream = (await connection.WatchAsync(LongTimeout)).Message!;
        using var deadline = new CancellationTokenSource(LongTimeout);

        isOpen.Set();
        var end = await stream.ReadAsync(deadline.Token);

        FailureReasons.Classify(end.Failure!).Should().Be(FailureReason.Unavailable);
    }

    /// <summary>Simulates a watch on a key that is written at etcd's maximum rate.</summary>
    [Fact]
    public async Task Busy_watch_does_not_exceed_the_traffic_allowance()
    {
        const int Events = 5_000;
        await using var server = await GrpcTestServer.StartAsync(async context =>
        {
            context.Response.ContentType = "application/grpc";
            var message = GrpcTestServer.EncodeMessage(new WatchResponse { CancelReason = new string('e', 250) });
            for (var i = 0; i < Events; i++)
            {
                await context.Response.Body.WriteAsync(message);
                await context.Response.Body.FlushAsync();
            }

            context.Response.AppendTrailer("grpc-status", "0");
        });
        using var connection = new GrpcConnection(server.Address, null, LongTimeout, _ => { }, TimeProvider.System);
        var opened = await connection.WatchAsync(LongTimeout);
        using var stream = opened.Message!;
        var read = 0;
        GrpcCallResult<WatchResponse> last;
        while ((last = await stream.ReadAsync(CancellationToken.None)).IsOk)
        {
            read++;
        }

        read.Should().Be(Events, "the stream ended with {0}", last.Failure);
    }

    /// <summary>Authentication can use up the whole timeout, which must not be reported as an internal error.</summary>
    [Theory]
    [InlineData(0)]
    [InlineData(-1)]
    public async Task Opening_a_stream_with_an_expired_timeout_fails_without_sending(int milliseconds)
    {
        using var port = new ClosedPort();
        using var connection = new GrpcConnection(new Uri($"http://{port.Address}"), null, LongTimeout, _ => { }, TimeProvider.System);

        var opened = await connection.WatchAsync(TimeSpan.FromMilliseconds(milliseconds));

        opened.Failure!.Detail.Should().Be("the timeout expired before the request was sent");
    }

    [Fact]
    public async Task Opening_a_stream_times_out_if_the_server_sends_no_headers()
    {
        var time = new ManualTimeProvider();
        await using var server = await RecordingServer.StartAsync(time);
        server.Handlers["Watch"] = _ => null;

        var opening = server.Connection.WatchAsync(LongTimeout);
        await Condition.EventuallyAsync(() => server.Methods.Any(), "the server has received the request");
        await time.FireTimersUntilAsync(LongTimeout, () => opening.IsCompleted, "the watch times out");

        (await opening).Failure!.Kind.Should().Be(GrpcFailureKind.Deadline);
    }
}
