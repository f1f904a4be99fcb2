using System.Text;
using EtcdProbeExporter.Common;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Etcd.Connection;
using EtcdProbeExporter.TestSupport.Hostile;
using static EtcdProbeExporter.TestSupport.Hostile.RawFrames;

namespace EtcdProbeExporter.Tests.Etcd.Connection.Hostile;

/// <summary>
/// The same server behavior must always produce the same failure reason, whichever layer detects the closed connection first. A flapping
/// reason would add log lines and time series.
/// </summary>
[Collection(nameof(RunsAlone))]
public sealed class StableFailureReasonTests
{
    private static readonly TimeSpan LongTimeout = TimeSpan.FromSeconds(20);

    private static readonly Dictionary<string, (Action<RawConnection> Script, string Reason, string Text)> Servers = new()
    {
        ["resets at once"] = (server => server.Reset(), "unavailable", "closed without a response"),
        ["closes at once"] = (_ => { }, "unavailable", "closed without a response"),
        ["closes after the preface"] = (server => server.ReadPreface(), "unavailable", "closed without a response"),
        ["resets after the preface"] = (server =>
            {
                server.ReadPreface();
                server.Reset();
            },
            "unavailable",
            "closed without a response"),
        ["closes after its SETTINGS"] = (server => server.Send(EmptySettings), "unavailable", "closed the connection"),
        ["closes after a request"] = (server => server.AcceptFirstRequest(), "unavailable", "closed the connection"),
        ["sends GOAWAY and closes"] = (server => server.Send(EmptySettings, GoAwayFrame(0, 0)), "unavailable", "GOAWAY"),
        ["sends GOAWAY and stays open"] = (server =>
            {
                server.Send(EmptySettings, GoAwayFrame(0, 0));
                server.Hang();
            },
            "unavailable",
            "GOAWAY"),
        ["SSH, closed"] = (server => server.Send(Encoding.ASCII.GetBytes("SSH-2.0-OpenSSH_9.6\r\n")), "protocol", "SSH banner"),
        ["SSH, open"] = (server =>
            {
                server.Send(Encoding.ASCII.GetBytes("SSH-2.0-OpenSSH_9.6\r\n"));
                server.Hang();
            },
            "protocol",
            "SSH banner"),
        ["HTTP/1.1"] = (server =>
            {
                server.ReadPreface();
                server.Send(Encoding.ASCII.GetBytes("HTTP/1.1 400 Bad Request\r\nConnection: close\r\n\r\n"));
            },
            "protocol",
            "HTTP/1"),
        ["a TLS port"] = (server => server.Send([0x15, 3, 1, 0, 2, 2, 70]), "tls", "use https"),
        ["broken frames"] = (server =>
            {
                server.AcceptFirstRequest();
                server.Send(Frame(RawFrames.Settings, payload: [1, 2, 3]));
            },
            "protocol",
            "violated the HTTP/2 protocol"),
    };

    public static TheoryData<string> Names => [.. Servers.Keys];

    [Theory]
    [MemberData(nameof(Names))]
    public async Task Same_server_behavior_always_produces_the_same_failure_reason(string name)
    {
        var (script, reason, text) = Servers[name];
        using var server = new RawServer(script);
        var failures = new List<GrpcFailure>();

        using (var shared = Connect(server))
        {
            failures.AddRange(await Task.WhenAll(Enumerable.Range(0, 50).Select(_ => CallAsync(shared))));
            for (var i = 0; i < 50; i++)
            {
                failures.Add(await CallAsync(shared));
            }
        }

        for (var i = 0; i < 50; i++)
        {
            using var fresh = Connect(server);
            failures.AddRange(await Task.WhenAll(CallAsync(fresh), CallAsync(fresh), WatchAsync(fresh)));
        }

        failures.Select(f => FailureReasons.Classify(f).Label() + ": " + f.Detail).Should()
            .OnlyContain(f => f.StartsWith(reason + ": ") && f.Contains(text));
    }

    /// <summary>By default, the handler's pool redials up to three times per call when a connection does not accept the request.</summary>
    [Fact]
    public async Task Server_that_sends_goaway_immediately_is_dialed_only_once()
    {
        using var server = new RawServer(connection =>
        {
            connection.Send(EmptySettings, GoAwayFrame(0, 0));
            connection.Hang();
        });

        // The clock does not advance, so the redial delay cannot elapse between the calls.
        using var connection = new GrpcConnection(server.Address, null, LongTimeout, _ => { }, new ManualTimeProvider());

        var failure = await CallAsync(connection).WaitAsync(Condition.Deadline);
        var secondFailure = await CallAsync(connection).WaitAsync(Condition.Deadline);

        failure.Kind.Should().Be(GrpcFailureKind.ConnectionLost);
        secondFailure.Detail.Should().Be(failure.Detail, "the second call fails immediately with the known failure");
        server.AcceptedCount.Should().Be(1);
    }

    private static GrpcConnection Connect(RawServer server) => new(server.Address, null, LongTimeout, _ => { }, TimeProvider.System);

    private static async Task<GrpcFailure> CallAsync(GrpcConnection connection) =>
        (await connection.StatusAsync(LongTimeout)).Failure!;

    private static async Task<GrpcFailure> WatchAsync(GrpcConnection connection) =>
        (await connection.WatchAsync(LongTimeout)).Failure!;
}
