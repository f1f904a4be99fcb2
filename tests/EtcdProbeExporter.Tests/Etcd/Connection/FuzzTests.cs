using EtcdProbeExporter.Common;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Etcd.Connection;
using EtcdProbeExporter.Tests.Etcd.Connection.Hostile;
using Etcdserverpb;
using FsCheck;
using FsCheck.Fluent;
using Grpc.Core;

namespace EtcdProbeExporter.Tests.Etcd.Connection;

/// <summary>
/// Feeds random server data to all code that parses it. Only documented exceptions may be thrown, and memory use must stay within the
/// declared and allowed sizes. A fixed seed makes failures reproducible.
/// </summary>
public sealed class FuzzTests
{
    private const int Seed = 20_261_121;
    private const int MaxMessage = 4096;

    private static readonly TimeSpan Long = TimeSpan.FromSeconds(20);

    /// <summary>Every response must produce either a message or a sanitized failure that is attributed to the server.</summary>
    [Fact]
    public async Task Any_answer_to_a_call()
    {
        var random = new Random(Seed);
        byte[] headers = [], body = [], trailers = [];
        using var peer = new RawPeer(connection => connection.Serve(stream => connection.Send(
            RawFrames.Frame(RawFrames.Headers, RawFrames.EndHeaders, stream, headers),
            RawFrames.Frame(RawFrames.Data, 0, stream, body),
            RawFrames.Frame(RawFrames.Headers, RawFrames.EndHeaders | RawFrames.EndStream, stream, trailers))));
        using var connection = new GrpcConnection(peer.Address, null, Long, _ => { }, TimeProvider.System);
        var messages = 0;
        for (var i = 0; i < 10_000; i++)
        {
            headers = RawFrames.Literals([
                (":status", random.Next(10) == 0 ? $"{random.Next(200, 600)}" : "200"),
                ("content-type", random.Next(10) == 0 ? "text/html" : "application/grpc"),
                .. random.Next(3) == 0 ? Fields(random) : []]);
            body = Body(random);
            trailers = RawFrames.Literals([("x", "y"), .. random.Next(3) == 0 ? Fields(random) : [("grpc-status", "0")]]);

            var result = await connection.StatusAsync(Long);

            messages += result.IsOk ? 1 : 0;
            if (result.Failure is { } failure)
            {
                failure.Kind.Should().BeOneOf([GrpcFailureKind.Status, GrpcFailureKind.Protocol], "seed {0}, case {1}", Seed, i);
                IsPlain(failure.Detail).Should().BeTrue("seed {0}, case {1}: {2}", Seed, i, failure);
            }
        }

        messages.Should().BeGreaterThan(100, "some of the responses are valid");
        peer.Accepted.Should().Be(1, "no response closes the connection");
    }

    [Fact]
    public void Messages_that_are_garbage()
    {
        var random = new Random(Seed);
        for (var i = 0; i < 60_000; i++)
        {
            var bytes = Mutated(random, new StatusResponse { Header = new ResponseHeader { MemberId = 7 }, Version = "3.5.0", Leader = 7 });
            var text = Record.Exception(() => StatusResponse.Parser.ParseFrom(bytes));
            text?.Should().BeOfType<Google.Protobuf.InvalidProtocolBufferException>("seed {0}, case {1}", Seed, i);
        }
    }

    [Fact]
    public void Any_status_and_any_text() =>
        Run(100_000, ArbMap.Default.ArbFor<(int Code, NonNull<string> Text)>(), given =>
        {
            var failure = GrpcFailure.Answered((StatusCode)given.Code, given.Text.Get);
            _ = FailureReasons.Classify(failure).Label();
            return IsPlain(failure.Detail);
        });

    [Fact]
    public void Any_bytes_as_the_opening_and_the_frames_of_a_connection()
    {
        Run(30_000, ArbMap.Default.ArbFor<byte[]>(), bytes =>
        {
            var (opening, tls) = (PeerOpening.NotHttp2(bytes, ended: true)?.Detail ?? "", PeerOpening.NotTls(bytes)?.Why ?? "");
            return IsPlain(opening) && IsPlain(tls);
        });
        var random = new Random(Seed);
        for (var i = 0; i < 30_000; i++)
        {
            var trace = new ConnectionTrace(secured: false, dialedAt: 0);
            var bytes = Frames(random);
            for (var at = 0; at < bytes.Length;)
            {
                var piece = Math.Min(random.Next(1, 40), bytes.Length - at);
                trace.Received(bytes.AsSpan(at, piece));
                at += piece;
            }

            trace.Meter.Bytes.Should().BeLessThanOrEqualTo(bytes.Length, "seed {0}, case {1}", Seed, i);
            IsPlain(trace.Ended(null).Detail).Should().BeTrue("seed {0}, case {1}", Seed, i);
        }
    }

    private static void Run<T>(int cases, Arbitrary<T> arbitrary, Func<T, bool> holds) =>
        Check.One(
            Config.QuickThrowOnFailure.WithMaxTest(Thorough.Cases(cases)).WithReplay(Seed, 1),
            Prop.ForAll(arbitrary, holds));

    private static bool IsPlain(string text) => text.Length <= PeerText.MaxLength && !text.Any(char.IsControl);

    private static byte[] Body(Random random)
    {
        var body = new List<byte>();
        for (var n = random.Next(4); n > 0; n--)
        {
            var message = random.Next(3) == 0
                ? Bytes(random, 60)
                : Mutated(random, new StatusResponse { Header = new ResponseHeader { MemberId = 7 }, Leader = 7, Errors = { "e" } });
            body.AddRange(
                RawFrames.Message(
                    message, (byte)(random.Next(20) == 0 ? random.Next(256) : 0), random.Next(6) == 0 ? Length(random) : null));
        }

        return [.. random.Next(4) == 0 ? body.Take(random.Next(body.Count + 1)) : body];
    }

    private static uint Length(Random random) => random.Next(3) switch
    {
        0 => uint.MaxValue - (uint)random.Next(10),
        1 => (uint)random.Next(MaxMessage - 5, MaxMessage + 5),
        _ => (uint)random.Next(100),
    };

    private static byte[] Mutated(Random random, Google.Protobuf.IMessage message)
    {
        var bytes = Google.Protobuf.MessageExtensions.ToByteArray(message);
        for (var n = random.Next(4); n > 0; n--)
        {
            bytes[random.Next(bytes.Length)] = (byte)random.Next(256);
        }

        return bytes;
    }

    private static byte[] Bytes(Random random, int most)
    {
        var bytes = new byte[random.Next(most)];
        random.NextBytes(bytes);
        return bytes;
    }

    private static byte[] Frames(Random random)
    {
        var bytes = new List<byte>(RawFrames.EmptySettings);
        for (var n = random.Next(6); n > 0; n--)
        {
            bytes.AddRange(
                RawFrames.Frame(
                    (byte)random.Next(12),
                    (byte)random.Next(256),
                    random.Next(),
                    Bytes(random, 30),
                    random.Next(8) == 0 ? random.Next(1 << 24) : null));
        }

        return [.. bytes];
    }

    private static IEnumerable<(string Name, string Value)> Fields(Random random) =>
        Enumerable.Range(0, random.Next(4)).Select(_ => random.Next(7) switch
        {
            0 => ("grpc-status", $"{random.Next(-3, 20)}"),
            1 => ("grpc-status", Short(random)),
            2 => ("grpc-encoding", random.Next(2) == 0 ? "gzip" : "identity"),
            3 => ("x-bin", Short(random)), // The value of a -bin header must be base64.
            4 => ("x$y", "the name is not a valid metadata key"),
            _ => ("grpc-message", Short(random)),
        });

    // Limit the length so that several values fit in one frame.
    private static string Short(Random random) => EncodedText(random) is var text && text.Length > 4_000 ? text[..4_000] : text;

    private static string EncodedText(Random random) =>
        string.Concat(Enumerable.Range(0, random.Next(10) == 0 ? 3_000 : random.Next(20)).Select(_ => random.Next(6) switch
    {
        0 => $"%{random.Next(256):X2}",
        1 => "%F0%9F%98%88",
        2 => "%",
        3 => ((char)random.Next(32, 0x3000)).ToString(),
        4 => "%E2%80%A8",
        _ => "a",
    }));
}
