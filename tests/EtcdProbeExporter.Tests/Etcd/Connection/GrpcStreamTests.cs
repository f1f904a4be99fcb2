using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Etcd.Connection;
using Etcdserverpb;
using Microsoft.AspNetCore.Http;

namespace EtcdProbeExporter.Tests.Etcd.Connection;

/// <summary>Tests streaming calls, using a watch.</summary>
public sealed class GrpcStreamTests
{
    private static readonly TimeSpan Long = TimeSpan.FromSeconds(20);

    [Fact]
    public async Task A_stream_gives_message_after_message_and_then_the_status()
    {
        await using var server = await GrpcTestServer.StartAsync(async context =>
        {
            context.Response.ContentType = "application/grpc";
            for (var i = 1; i <= 3; i++)
            {
                await context.Response.Body.WriteAsync(GrpcTestServer.Frame(new WatchResponse { WatchId = i }));
                await context.Response.Body.FlushAsync();
            }

            context.Response.AppendTrailer("grpc-status", "14");
            context.Response.AppendTrailer("grpc-message", "etcdserver: no leader");
        });
        using var connection = new GrpcConnection(server.Address, null, Long, _ => { }, TimeProvider.System);
        var opened = await connection.WatchAsync(Long);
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

    /// <summary>Simulates a watch on a key that is written at etcd's maximum rate.</summary>
    [Fact]
    public async Task A_busy_watch_is_not_cut_off()
    {
        const int Events = 5_000;
        await using var server = await GrpcTestServer.StartAsync(async context =>
        {
            context.Response.ContentType = "application/grpc";
            var message = GrpcTestServer.Frame(new WatchResponse { CancelReason = new string('e', 250) });
            for (var i = 0; i < Events; i++)
            {
                await context.Response.Body.WriteAsync(message);
                await context.Response.Body.FlushAsync();
            }

            context.Response.AppendTrailer("grpc-status", "0");
        });
        using var connection = new GrpcConnection(server.Address, null, Long, _ => { }, TimeProvider.System);
        var opened = await connection.WatchAsync(Long);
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
    public async Task A_stream_for_which_no_time_is_left_fails_as_a_call_does(int milliseconds)
    {
        using var port = new ClosedPort();
        using var connection = new GrpcConnection(new Uri($"http://{port.Address}"), null, Long, _ => { }, TimeProvider.System);

        var opened = await connection.WatchAsync(TimeSpan.FromMilliseconds(milliseconds));

        opened.Failure!.Detail.Should().Be("the timeout expired before the request was sent");
    }

    [Fact]
    public async Task A_stream_that_nobody_answers_fails_at_its_opening_deadline()
    {
        await using var server = await GrpcTestServer.StartAsync(context =>
            Task.Delay(Timeout.Infinite, context.RequestAborted).ContinueWith(_ => { }, TaskScheduler.Default));
        using var connection = new GrpcConnection(server.Address, null, Long, _ => { }, TimeProvider.System);

        var opened = await connection.WatchAsync(TimeSpan.FromMilliseconds(300));

        opened.Failure!.Kind.Should().Be(GrpcFailureKind.Deadline);
    }
}
