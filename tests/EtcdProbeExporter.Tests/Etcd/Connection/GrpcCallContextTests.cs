using EtcdProbeExporter.Etcd.Connection;
using EtcdProbeExporter.TestSupport.Hostile;
using Etcdserverpb;
using Grpc.Core;
using Grpc.Net.Client;

namespace EtcdProbeExporter.Tests.Etcd.Connection;

/// <summary>
/// Tests the undocumented behavior of SocketsHttpHandler and Grpc.Net.Client that <see cref="GrpcCallContext"/> relies on. If one of these
/// tests fails after an update, read the remarks of that class.
/// </summary>
public sealed class GrpcCallContextTests
{
    private const uint NoError = 0;
    private const uint RefusedStream = 7;

    private static readonly TimeSpan LongTimeout = TimeSpan.FromSeconds(20);

    [Fact]
    public async Task Request_dropped_by_goaway_is_not_resent()
    {
        var requests = 0;
        using var server = new RawServer(peer => peer.Serve(stream =>
        {
            if (Interlocked.Increment(ref requests) == 2)
            {
                // The last processed stream is the first request's, so the second request would be safe to resend.
                peer.Send(RawFrames.GoAwayFrame(lastStream: 1, NoError));
                return;
            }

            Respond(peer, stream);
        }));
        using var connection = Connect(server);
        (await connection.StatusAsync(LongTimeout)).IsOk.Should().BeTrue();

        var dropped = await connection.StatusAsync(LongTimeout);

        dropped.IsOk.Should().BeFalse("the server responds to a resent request");
        dropped.Failure!.Kind.Should().Be(GrpcFailureKind.ConnectionLost);
        requests.Should().Be(2);
    }

    [Fact]
    public async Task Preventing_a_resend_leaves_the_connection_usable()
    {
        var requests = 0;
        using var server = new RawServer(peer => peer.Serve(stream =>
        {
            if (Interlocked.Increment(ref requests) == 1)
            {
                peer.Send(RawFrames.ResetFrame(stream, RefusedStream));
                return;
            }

            Respond(peer, stream);
        }));
        using var connection = Connect(server);

        var refused = await connection.StatusAsync(LongTimeout);
        var next = await connection.StatusAsync(LongTimeout);

        refused.IsOk.Should().BeFalse("the server responds to a resent request");
        next.IsOk.Should().BeTrue();
        server.AcceptedCount.Should().Be(1);
    }

    [Fact]
    public async Task Pinned_call_is_checked_against_the_connection_that_is_dialed_for_it()
    {
        var requests = 0;
        using var server = new RawServer(peer => peer.Serve(stream =>
        {
            if (Interlocked.Increment(ref requests) == 2)
            {
                // GOAWAY precedes the response, so the client has retired the connection when the call completes.
                peer.Send(RawFrames.GoAwayFrame(lastStream: (uint)stream, NoError));
            }

            Respond(peer, stream);
        }));
        using var connection = Connect(server);
        (await CallPinnedAsync(connection, requiredConnection: 1)).IsOk.Should().BeTrue("this call opens the first connection");
        (await CallPinnedAsync(connection, requiredConnection: 1)).IsOk.Should().BeTrue();

        var pinnedToRetired = await CallPinnedAsync(connection, requiredConnection: 1);
        var pinnedToNew = await CallPinnedAsync(connection, requiredConnection: 2);

        pinnedToRetired.Failure.Should().Be(GrpcConnection.NotSent);
        pinnedToNew.IsOk.Should().BeTrue();
        requests.Should().Be(3);
    }

    [Fact]
    public async Task Timed_out_call_is_canceled_on_the_server()
    {
        var received = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        var aborted = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        await using var server = await StartUnresponsiveServerAsync(received, aborted);
        var time = new ManualTimeProvider();
        using var connection = new GrpcConnection(server.Address, null, LongTimeout, _ => { }, time);
        var call = connection.StatusAsync(LongTimeout);
        await received.Task.WaitAsync(LongTimeout);

        time.Advance(LongTimeout);

        (await call).Failure!.Kind.Should().Be(GrpcFailureKind.Deadline);
        var waitForAbort = () => aborted.Task.WaitAsync(LongTimeout);
        await waitForAbort.Should().NotThrowAsync("the client resets the stream");
    }

    /// <summary>The test cancels the request without disposing the call, so that the call's outcome remains observable.</summary>
    [Fact]
    public async Task Abandoned_request_ends_with_a_response_instead_of_an_exception()
    {
        var received = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        await using var server = await StartUnresponsiveServerAsync(received, aborted: null);
        using var httpInvoker = new HttpMessageInvoker(new SocketsHttpHandler { UseProxy = false });
        using var httpClient = new HttpClient(new GrpcCallContext.Handler());
        using var channel = GrpcChannel.ForAddress(server.Address, new GrpcChannelOptions { HttpClient = httpClient });
        var callContext = new GrpcCallContext(httpInvoker, new DialThrottle(TimeProvider.System), TimeProvider.System);
        callContext.AttachToCurrentThread();
        using var call = new Maintenance.MaintenanceClient(channel).StatusAsync(new StatusRequest());
        await received.Task.WaitAsync(LongTimeout);

        callContext.Abandon();
        httpClient.CancelPendingRequests();

        var readHeaders = () => call.ResponseHeadersAsync.WaitAsync(LongTimeout);
        await readHeaders.Should().NotThrowAsync();
        var error = await Assert.ThrowsAsync<RpcException>(() => call.ResponseAsync.WaitAsync(LongTimeout));
        error.StatusCode.Should().Be(StatusCode.Cancelled);
        error.Status.Detail.Should().BeEmpty("the gRPC client describes a response that it rejects");
        error.Status.DebugException.Should().BeNull();
    }

    private static GrpcConnection Connect(RawServer server) => new(server.Address, null, LongTimeout, _ => { }, TimeProvider.System);

    private static Task<GrpcCallResult<StatusResponse>> CallPinnedAsync(GrpcConnection connection, int requiredConnection)
    {
        var client = new Maintenance.MaintenanceClient(connection.Invoker);
        return connection.UnaryAsync(
            client.StatusAsync, new StatusRequest(), LongTimeout, headers: null, CancellationToken.None, requiredConnection);
    }

    private static void Respond(RawConnection peer, int stream) => peer.Send(
        RawFrames.Frame(RawFrames.Headers, RawFrames.EndHeaders, stream, RawFrames.OkHeaders),
        RawFrames.Frame(RawFrames.Data, flags: 0, stream, GrpcTestServer.EncodeMessage(new StatusResponse())),
        RawFrames.Frame(RawFrames.Headers, RawFrames.EndHeaders | RawFrames.EndStream, stream, RawFrames.OkTrailers));

    private static Task<GrpcTestServer> StartUnresponsiveServerAsync(TaskCompletionSource received, TaskCompletionSource? aborted) =>
        GrpcTestServer.StartAsync(async context =>
        {
            received.TrySetResult();
            await Task.Delay(Timeout.Infinite, context.RequestAborted).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            aborted?.TrySetResult();
        });
}
