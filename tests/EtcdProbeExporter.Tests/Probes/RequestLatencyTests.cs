using EtcdProbeExporter.Common;
using EtcdProbeExporter.Etcd.Connection;
using EtcdProbeExporter.Probes;
using EtcdProbeExporter.Tests.Common;
using EtcdProbeExporter.Tests.Etcd.Connection;
using Etcdserverpb;
using Grpc.Core;

namespace EtcdProbeExporter.Tests.Probes;

/// <summary>Runs probes over a real connection, with a clock that advances only where the test simulates a delay.</summary>
public sealed class RequestLatencyTests
{
    private static readonly TimeSpan Servers = TimeSpan.FromMilliseconds(4);
    private static readonly TimeSpan Ours = TimeSpan.FromMilliseconds(30);

    [Fact]
    public async Task A_latency_has_nothing_of_what_we_take_before_the_request_and_after_the_answer()
    {
        var time = new ManualTime();
        await using var server = await GrpcTestServer.StartAsync(context =>
        {
            time.Advance(Servers);
            return GrpcTestServer.AnswerAsync(context, new RangeResponse { Header = new ResponseHeader { ClusterId = 1, MemberId = 2 } });
        });
        using var connection = new GrpcConnection(server.Address, null, TimeSpan.FromSeconds(30), _ => { }, time);
        var state = new OperationState(ProbeOperation.GetLocal, _ => { }, time);
        var probe = new Probe(state, new SlotPace(TimeSpan.FromSeconds(1), 0), TestParts.Part(TestParts.Errors()), time)
        {
            Call = async (_, token) => ProbeResult.From(
                await connection.UnaryAsync(Dawdle, new RangeRequest(), TimeSpan.FromSeconds(5), null, token), answer => answer.Header),
        };

        for (var slot = 0; slot < 10; slot++)
        {
            await probe.ProbeAsync(new Slot(slot, time.Now() - Ours), CancellationToken.None);
        }

        state.Recent().Should().HaveCount(10).And.OnlyContain(result => result.Succeeded);
        state.Fastest.Should().Be(Servers, "only a ping acknowledgment right after a response can add to the latency");

        AsyncUnaryCall<RangeResponse> Dawdle(RangeRequest request, CallOptions options)
        {
            time.Advance(Ours);
            var call = new KV.KVClient(connection.Invoker).RangeAsync(request, options);
            return new(LateAsync(call.ResponseAsync), call.ResponseHeadersAsync, call.GetStatus, call.GetTrailers, call.Dispose);
        }

        async Task<RangeResponse> LateAsync(Task<RangeResponse> coming)
        {
            var answer = await coming;
            time.Advance(Ours);
            return answer;
        }
    }
}
