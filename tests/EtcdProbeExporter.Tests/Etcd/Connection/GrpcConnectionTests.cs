using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Etcd.Connection;
using EtcdProbeExporter.TestSupport.Hostile;
using Etcdserverpb;
using Grpc.Core;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Server.Kestrel.Core;

namespace EtcdProbeExporter.Tests.Etcd.Connection;

/// <summary>Tests the wire format of calls and how a connection recovers from failures.</summary>
public sealed class GrpcConnectionTests
{
    private static readonly TimeSpan LongTimeout = TimeSpan.FromSeconds(20);

    [Fact]
    public async Task Request_conforms_to_the_grpc_wire_protocol()
    {
        var requestHeaders = new Dictionary<string, string>();
        byte[] body = [];
        var result = await GrpcTestServer.CallAsync(async context =>
        {
            foreach (var header in context.Request.Headers)
            {
                requestHeaders[header.Key.ToLowerInvariant()] = header.Value.ToString();
            }

            requestHeaders[":path"] = context.Request.Path;
            requestHeaders[":version"] = context.Request.Protocol;
            using var copy = new MemoryStream();
            await context.Request.Body.CopyToAsync(copy);
            body = copy.ToArray();
            await GrpcTestServer.RespondAsync(context, new StatusResponse { Version = "x" });
        }, headers: new Metadata { { "token", "secret" } });

        result.Message!.Version.Should().Be("x");
        body.Should().Equal(0, 0, 0, 0, 0);
        requestHeaders.Should().Contain(":path", "/etcdserverpb.Maintenance/Status").And.Contain(":version", "HTTP/2")
            .And.Contain("te", "trailers").And.Contain("content-type", "application/grpc").And.Contain("grpc-accept-encoding", "identity,")
            .And.Contain("grpc-timeout", "21000m").And.Contain("token", "secret").And.ContainKey("user-agent");
        requestHeaders.Should().NotContainKey("traceparent").And.NotContainKey("content-length").And.NotContainKey("accept-encoding");
    }

    /// <summary>A port that requires TLS and a frozen member both send nothing. The frozen member can still respond later.</summary>
    [Fact]
    public async Task Plaintext_request_is_not_sent_before_the_first_frame_of_the_server()
    {
        var time = new ManualTimeProvider();
        RawConnection? accepted = null;
        var requestReceived = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        using var server = new RawServer(peer =>
        {
            peer.ReadPreface();
            accepted = peer;
            while (true)
            {
                var stream = peer.WaitForRequest();
                requestReceived.TrySetResult();
                peer.Send(
                    RawFrames.Frame(RawFrames.Headers, RawFrames.EndHeaders, stream, RawFrames.OkHeaders),
                    RawFrames.Frame(RawFrames.Data, 0, stream, RawFrames.Message([])),
                    RawFrames.Frame(RawFrames.Headers, RawFrames.EndHeaders | RawFrames.EndStream, stream, RawFrames.OkTrailers));
            }
        });
        using var connection = new GrpcConnection(server.Address, null, LongTimeout, _ => { }, time);

        var call = connection.StatusAsync(LongTimeout);
        await Condition.EventuallyAsync(() => accepted is not null, "the server has the preface");
        await Task.Delay(300); // Nothing signals that a request is being held back.
        requestReceived.Task.IsCompleted.Should().BeFalse();
        time.Advance(LongTimeout);
        (await call).Failure.Should().Be(GrpcFailure.DeadlineExceeded("no response within 20s"));

        accepted!.Send(RawFrames.EmptySettings, RawFrames.Frame(RawFrames.Settings, RawFrames.Ack));

        (await connection.StatusAsync(LongTimeout)).Failure.Should().BeNull();
        server.AcceptedCount.Should().Be(1);
    }

    /// <summary>Sequential and concurrent responses of the maximum size must not be mistaken for a flood.</summary>
    [Fact]
    public async Task Maximum_size_responses_do_not_exceed_the_traffic_allowance()
    {
        var big = new StatusResponse { Version = new string('v', GrpcConnection.MaxMessageSize - 10) };
        var dials = 0;
        await using var server = await GrpcTestServer.StartAsync(context => GrpcTestServer.RespondAsync(context, big));
        using var connection = new GrpcConnection(server.Address, null, LongTimeout, _ => dials++, TimeProvider.System);

        for (var i = 0; i < 5; i++)
        {
            var results = await Task.WhenAll(Enumerable.Range(0, 3).Select(_ => connection.StatusAsync(LongTimeout)));
            results.Should().OnlyContain(r => r.IsOk);
        }

        dials.Should().Be(1);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Unresponsive_call_times_out_and_the_connection_stays_usable(bool headersFirst)
    {
        var (time, hang, received, dials) = (new ManualTimeProvider(), true, false, 0);
        await using var server = await GrpcTestServer.StartAsync(async context =>
        {
            if (!hang)
            {
                await GrpcTestServer.RespondAsync(context, new StatusResponse());
                return;
            }

            if (headersFirst)
            {
                context.Response.ContentType = "application/grpc";
                await context.Response.StartAsync();
                await context.Response.Body.FlushAsync();
            }

            received = true;
            await Task.Delay(Timeout.Infinite, context.RequestAborted).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        });
        using var connection = new GrpcConnection(server.Address, null, LongTimeout, _ => dials++, time);

        var call = connection.StatusAsync(LongTimeout);
        await Condition.EventuallyAsync(() => received, "the server has the request");
        time.Advance(LongTimeout);
        var timedOut = await call;
        hang = false;
        var nextResult = await connection.StatusAsync(LongTimeout);

        timedOut.Failure!.Kind.Should().Be(GrpcFailureKind.Deadline);
        timedOut.Failure.Detail.Should().Be("no response within 20s");
        nextResult.IsOk.Should().BeTrue();
        dials.Should().Be(1);
    }

    [Fact]
    public async Task Caller_cancellation_throws_instead_of_returning_a_failure()
    {
        using var stop = new CancellationTokenSource();
        await using var server = await GrpcTestServer.StartAsync(async context =>
        {
            await stop.CancelAsync();
            await Task.Delay(Timeout.Infinite, context.RequestAborted).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        });
        using var connection = new GrpcConnection(server.Address, null, LongTimeout, _ => { }, TimeProvider.System);

        var act = () => connection.StatusAsync(LongTimeout, cancellationToken: stop.Token);

        await act.Should().ThrowAsync<OperationCanceledException>();
    }

    /// <summary>An endpoint can be removed, or its connection replaced, while a caller still holds the connection.</summary>
    [Fact]
    public async Task Call_on_a_disposed_connection_fails_as_connection_lost()
    {
        await using var server = await GrpcTestServer.StartAsync(context => GrpcTestServer.RespondAsync(context, new StatusResponse()));
        using var connection = new GrpcConnection(server.Address, null, LongTimeout, _ => { }, TimeProvider.System);
        (await connection.StatusAsync(LongTimeout)).IsOk.Should().BeTrue();

        connection.Dispose();

        (await connection.StatusAsync(LongTimeout)).Failure!.Kind.Should().Be(GrpcFailureKind.ConnectionLost);
        (await connection.WatchAsync(LongTimeout)).Failure!.Kind.Should().Be(GrpcFailureKind.ConnectionLost);
    }

    [Fact]
    public async Task Aborting_the_connection_fails_pending_and_later_calls_as_timeouts()
    {
        using var requestReceived = new SemaphoreSlim(0);
        await using var server = await GrpcTestServer.StartAsync(async context =>
        {
            requestReceived.Release();
            await Task.Delay(Timeout.Infinite, context.RequestAborted).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        });
        using var connection = new GrpcConnection(server.Address, null, LongTimeout, _ => { }, TimeProvider.System);
        var call = connection.StatusAsync(LongTimeout);
        (await requestReceived.WaitAsync(LongTimeout)).Should().BeTrue();

        connection.AbortAsTimedOut("the connection was replaced");

        (await call).Failure.Should().Be(GrpcFailure.DeadlineExceeded("the connection was replaced"));
        (await connection.StatusAsync(LongTimeout)).Failure.Should().Be(GrpcFailure.DeadlineExceeded("the connection was replaced"));
    }

    [Fact]
    public async Task Http1_only_port_is_a_protocol_failure()
    {
        var result = await GrpcTestServer.CallAsync(context => context.Response.WriteAsync("hello"), HttpProtocols.Http1);

        FailureReasons.Classify(result.Failure!).Should().BeOneOf(FailureReason.Protocol);
    }

    [Fact]
    public async Task Server_abort_fails_one_call_and_the_next_call_succeeds()
    {
        var close = false;
        var dials = 0;
        await using var server = await GrpcTestServer.StartAsync(async context =>
        {
            if (close)
            {
                close = false;
                context.Abort();
                return;
            }

            await GrpcTestServer.RespondAsync(context, new StatusResponse());
        });
        using var connection = new GrpcConnection(server.Address, null, LongTimeout, _ => dials++, TimeProvider.System);
        (await connection.StatusAsync(LongTimeout)).IsOk.Should().BeTrue();
        close = true;

        var abortedResult = await connection.StatusAsync(LongTimeout);
        var nextResult = await connection.StatusAsync(LongTimeout);

        FailureReasons.Classify(abortedResult.Failure!).Should().BeOneOf(FailureReason.Unavailable, FailureReason.Protocol);
        nextResult.IsOk.Should().BeTrue();
    }
}
