using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Etcd.Connection;
using Etcdserverpb;
using Grpc.Core;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Server.Kestrel.Core;

namespace EtcdProbeExporter.Tests.Etcd.Connection;

/// <summary>Tests the wire format of calls and how a connection recovers from failures.</summary>
public sealed class GrpcConnectionTests
{
    private static readonly TimeSpan Long = TimeSpan.FromSeconds(20);
    private static readonly TimeSpan Short = TimeSpan.FromMilliseconds(300);

    [Fact]
    public async Task A_request_is_what_the_specification_asks_for()
    {
        var seen = new Dictionary<string, string>();
        byte[] body = [];
        var result = await GrpcTestServer.CallAsync(async context =>
        {
            foreach (var header in context.Request.Headers)
            {
                seen[header.Key.ToLowerInvariant()] = header.Value.ToString();
            }

            seen[":path"] = context.Request.Path;
            seen[":version"] = context.Request.Protocol;
            using var copy = new MemoryStream();
            await context.Request.Body.CopyToAsync(copy);
            body = copy.ToArray();
            await GrpcTestServer.AnswerAsync(context, new StatusResponse { Version = "x" });
        }, headers: new Metadata { { "token", "secret" } });

        result.Message!.Version.Should().Be("x");
        body.Should().Equal(0, 0, 0, 0, 0);
        seen.Should().Contain(":path", "/etcdserverpb.Maintenance/Status").And.Contain(":version", "HTTP/2")
            .And.Contain("te", "trailers").And.Contain("content-type", "application/grpc").And.Contain("grpc-accept-encoding", "identity,")
            .And.Contain("grpc-timeout", "21000m").And.Contain("token", "secret").And.ContainKey("user-agent");
        seen.Should().NotContainKey("traceparent").And.NotContainKey("content-length").And.NotContainKey("accept-encoding");
    }

    /// <summary>Sequential and concurrent responses of the maximum size must not be mistaken for a flood.</summary>
    [Fact]
    public async Task Full_sized_answers_are_not_cut_off()
    {
        var big = new StatusResponse { Version = new string('v', GrpcConnection.LongestMessage - 10) };
        var dials = 0;
        await using var server = await GrpcTestServer.StartAsync(context => GrpcTestServer.AnswerAsync(context, big));
        using var connection = new GrpcConnection(server.Address, null, Long, _ => dials++, TimeProvider.System);

        for (var i = 0; i < 5; i++)
        {
            var results = await Task.WhenAll(Enumerable.Range(0, 3).Select(_ => connection.StatusAsync(Long)));
            results.Should().OnlyContain(r => r.IsOk);
        }

        dials.Should().Be(1);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Silence_ends_at_the_deadline_and_the_connection_stays_usable(bool headersFirst)
    {
        var hang = true;
        var dials = 0;
        await using var server = await GrpcTestServer.StartAsync(async context =>
        {
            if (!hang)
            {
                await GrpcTestServer.AnswerAsync(context, new StatusResponse());
                return;
            }

            if (headersFirst)
            {
                context.Response.ContentType = "application/grpc";
                await context.Response.StartAsync();
                await context.Response.Body.FlushAsync();
            }

            await Task.Delay(Timeout.Infinite, context.RequestAborted).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        });
        using var connection = new GrpcConnection(server.Address, null, Long, _ => dials++, TimeProvider.System);

        var silent = await connection.StatusAsync(Short);
        hang = false;
        var after = await connection.StatusAsync(Long);

        silent.Failure!.Kind.Should().Be(GrpcFailureKind.Deadline);
        silent.Failure.Detail.Should().Be("no response within 0.3s");
        after.IsOk.Should().BeTrue();
        dials.Should().Be(1);
    }

    [Fact]
    public async Task The_caller_giving_up_throws_and_is_no_result()
    {
        using var stop = new CancellationTokenSource();
        await using var server = await GrpcTestServer.StartAsync(async context =>
        {
            await stop.CancelAsync();
            await Task.Delay(Timeout.Infinite, context.RequestAborted).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        });
        using var connection = new GrpcConnection(server.Address, null, Long, _ => { }, TimeProvider.System);

        var act = () => connection.StatusAsync(Long, cancellationToken: stop.Token);

        await act.Should().ThrowAsync<OperationCanceledException>();
    }

    /// <summary>An endpoint can be removed, or its connection replaced, while a caller still holds the connection.</summary>
    [Fact]
    public async Task A_call_on_a_connection_that_we_closed_fails_as_on_a_lost_one()
    {
        await using var server = await GrpcTestServer.StartAsync(context => GrpcTestServer.AnswerAsync(context, new StatusResponse()));
        using var connection = new GrpcConnection(server.Address, null, Long, _ => { }, TimeProvider.System);
        (await connection.StatusAsync(Long)).IsOk.Should().BeTrue();

        connection.Dispose();

        (await connection.StatusAsync(Long)).Failure!.Kind.Should().Be(GrpcFailureKind.ConnectionLost);
        (await connection.WatchAsync(Long)).Failure!.Kind.Should().Be(GrpcFailureKind.ConnectionLost);
    }

    [Fact]
    public async Task Whoever_is_given_up_has_run_out_of_time()
    {
        using var asked = new SemaphoreSlim(0);
        await using var server = await GrpcTestServer.StartAsync(async context =>
        {
            asked.Release();
            await Task.Delay(Timeout.Infinite, context.RequestAborted).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        });
        using var connection = new GrpcConnection(server.Address, null, Long, _ => { }, TimeProvider.System);
        var call = connection.StatusAsync(Long);
        (await asked.WaitAsync(Long)).Should().BeTrue();

        connection.GiveUp("the connection was replaced");

        (await call).Failure.Should().Be(GrpcFailure.DeadlineExceeded("the connection was replaced"));
        (await connection.StatusAsync(Long)).Failure.Should().Be(GrpcFailure.DeadlineExceeded("the connection was replaced"));
    }

    [Fact]
    public async Task A_port_that_speaks_only_http_1_is_a_protocol_failure()
    {
        var result = await GrpcTestServer.CallAsync(context => context.Response.WriteAsync("hello"), HttpProtocols.Http1);

        FailureReasons.Classify(result.Failure!).Should().BeOneOf(FailureReason.Protocol);
    }

    [Fact]
    public async Task A_server_that_goes_away_costs_one_call_and_the_next_one_dials_again()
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

            await GrpcTestServer.AnswerAsync(context, new StatusResponse());
        });
        using var connection = new GrpcConnection(server.Address, null, Long, _ => dials++, TimeProvider.System);
        (await connection.StatusAsync(Long)).IsOk.Should().BeTrue();
        close = true;

        var during = await connection.StatusAsync(Long);
        var after = await connection.StatusAsync(Long);

        FailureReasons.Classify(during.Failure!).Should().BeOneOf(FailureReason.Unavailable, FailureReason.Protocol);
        after.IsOk.Should().BeTrue();
    }
}
