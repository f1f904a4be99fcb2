using EtcdProbeExporter.Common;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Etcd.Connection;
using EtcdProbeExporter.TestSupport.Hostile;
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

    private static readonly TimeSpan LongTimeout = TimeSpan.FromSeconds(20);

    /// <summary>Every response must produce either a message or a sanitized failure that is attributed to the server.</summary>
    [Fact]
    public async Task Random_responses_produce_a_message_or_a_sanitized_failure()
    {
        var random = new Random(Seed);
        byte[] headers = [], body = [], trailers = [];
        using var server = new RawServer(connection => connection.Serve(stream => connection.Send(
            RawFrames.Frame(RawFrames.Headers, RawFrames.EndHeaders, stream, headers),
            RawFrames.Frame(RawFrames.Data, 0, stream, body),
            RawFrames.Frame(RawFrames.Headers, RawFrames.EndHeaders | RawFrames.EndStream, stream, trailers))));
        using var connection = new GrpcConnection(server.Address, null, LongTimeout, _ => { }, TimeProvider.System);
        var cases = TestEffort.GetCaseCount(10_000);
        var messages = 0;
        for (var i = 0; i < cases; i++)
        {
            headers = RawFrames.EncodeHeaders([
                (":status", random.Next(10) == 0 ? $"{random.Next(200, 600)}" : "200"),
                ("content-type", random.Next(10) == 0 ? "text/html" : "application/grpc"),
                .. random.Next(3) == 0 ? RandomHeaders(random) : []]);
            body = RandomBody(random);
            trailers = RawFrames.EncodeHeaders([("x", "y"), .. random.Next(3) == 0 ? RandomHeaders(random) : [("grpc-status", "0")]]);

            var result = await connection.StatusAsync(LongTimeout);

            messages += result.IsOk ? 1 : 0;
            if (result.Failure is { } failure)
            {
                failure.Kind.Should().BeOneOf([GrpcFailureKind.Status, GrpcFailureKind.Protocol], "seed {0}, case {1}", Seed, i);
                IsSanitized(failure.Detail).Should().BeTrue("seed {0}, case {1}: {2}", Seed, i, failure);
            }
        }

        messages.Should().BeGreaterThan(cases / 100, "some of the responses are valid");
        server.AcceptedCount.Should().Be(1, "no response closes the connection");
    }

    [Fact]
    public void Any_status_code_and_message_is_classified_and_sanitized() =>
        CheckProperty(100_000, ArbMap.Default.ArbFor<(int Code, NonNull<string> Text)>(), input =>
        {
            var failure = GrpcFailure.FromStatus((StatusCode)input.Code, input.Text.Get);
            _ = FailureReasons.Classify(failure).Label();
            return IsSanitized(failure.Detail);
        });

    [Fact]
    public void Random_initial_bytes_and_frames_produce_sanitized_failures()
    {
        CheckProperty(30_000, ArbMap.Default.ArbFor<byte[]>(), bytes =>
        {
            var (http2Error, tlsError) =
                (ProtocolSniffer.CheckHttp2(bytes, isClosed: true)?.Detail ?? "", ProtocolSniffer.CheckTls(bytes)?.Reason ?? "");
            return IsSanitized(http2Error) && IsSanitized(tlsError);
        });
        var random = new Random(Seed);
        for (var i = 0; i < TestEffort.GetCaseCount(30_000); i++)
        {
            var trace = new ConnectionTrace(usesTls: false, dialedAt: 0);
            var bytes = RandomFrames(random);
            for (var offset = 0; offset < bytes.Length;)
            {
                var chunkSize = Math.Min(random.Next(1, 40), bytes.Length - offset);
                trace.OnDataReceived(bytes.AsSpan(offset, chunkSize));
                offset += chunkSize;
            }

            trace.Meter.Bytes.Should().BeLessThanOrEqualTo(bytes.Length, "seed {0}, case {1}", Seed, i);
            IsSanitized(trace.OnClosed(null).Detail).Should().BeTrue("seed {0}, case {1}", Seed, i);
        }
    }

    private static void CheckProperty<T>(int cases, Arbitrary<T> arbitrary, Func<T, bool> predicate) =>
        Check.One(
            Config.QuickThrowOnFailure.WithMaxTest(TestEffort.GetCaseCount(cases)).WithReplay(Seed, 1),
            Prop.ForAll(arbitrary, predicate));

    private static bool IsSanitized(string text) => text.Length <= UntrustedText.MaxLength && !text.Any(char.IsControl);

    private static byte[] RandomBody(Random random)
    {
        var body = new List<byte>();
        for (var n = random.Next(4); n > 0; n--)
        {
            var message = random.Next(3) == 0
                ? RandomBytes(random, 60)
                : Mutate(random, new StatusResponse { Header = new ResponseHeader { MemberId = 7 }, Leader = 7, Errors = { "e" } });
            body.AddRange(
                RawFrames.Message(
                    message, (byte)(random.Next(20) == 0 ? random.Next(256) : 0), random.Next(6) == 0 ? RandomLength(random) : null));
        }

        return [.. random.Next(4) == 0 ? body.Take(random.Next(body.Count + 1)) : body];
    }

    private static uint RandomLength(Random random) => random.Next(3) switch
    {
        0 => uint.MaxValue - (uint)random.Next(10),
        1 => (uint)random.Next(MaxMessage - 5, MaxMessage + 5),
        _ => (uint)random.Next(100),
    };

    private static byte[] Mutate(Random random, Google.Protobuf.IMessage message)
    {
        var bytes = Google.Protobuf.MessageExtensions.ToByteArray(message);
        for (var n = random.Next(4); n > 0; n--)
        {
            bytes[random.Next(bytes.Length)] = (byte)random.Next(256);
        }

        return bytes;
    }

    private static byte[] RandomBytes(Random random, int maxLength)
    {
        var bytes = new byte[random.Next(maxLength)];
        random.NextBytes(bytes);
        return bytes;
    }

    private static byte[] RandomFrames(Random random)
    {
        var bytes = new List<byte>(RawFrames.EmptySettings);
        for (var n = random.Next(6); n > 0; n--)
        {
            bytes.AddRange(
                RawFrames.Frame(
                    (byte)random.Next(12),
                    (byte)random.Next(256),
                    random.Next(),
                    RandomBytes(random, 30),
                    random.Next(8) == 0 ? random.Next(1 << 24) : null));
        }

        return [.. bytes];
    }

    private static IEnumerable<(string Name, string Value)> RandomHeaders(Random random) =>
        Enumerable.Range(0, random.Next(4)).Select(_ => random.Next(7) switch
        {
            0 => ("grpc-status", $"{random.Next(-3, 20)}"),
            1 => ("grpc-status", RandomHeaderValue(random)),
            2 => ("grpc-encoding", random.Next(2) == 0 ? "gzip" : "identity"),
            3 => ("x-bin", RandomHeaderValue(random)), // The value of a -bin header must be base64.
            4 => ("x$y", "the name is not a valid metadata key"),
            _ => ("grpc-message", RandomHeaderValue(random)),
        });

    // Limit the length so that several values fit in one frame.
    private static string RandomHeaderValue(Random random) =>
        RandomEncodedText(random) is var text && text.Length > 4_000 ? text[..4_000] : text;

    private static string RandomEncodedText(Random random) =>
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
