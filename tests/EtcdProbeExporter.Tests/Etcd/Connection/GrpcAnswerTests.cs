using System.Buffers.Binary;
using System.IO.Compression;
using EtcdProbeExporter.Common;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Etcd.Connection;
using EtcdProbeExporter.Tests.Etcd.Connection.Hostile;
using Etcdserverpb;
using Google.Protobuf;
using Grpc.Core;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;

namespace EtcdProbeExporter.Tests.Etcd.Connection;

/// <summary>Tests how each kind of server response is converted to a message, a status or a failure.</summary>
public sealed class GrpcAnswerTests
{
    [Fact]
    public async Task A_message_split_over_many_data_frames_is_put_together()
    {
        var big = new StatusResponse { Version = new string('v', 300_000) };
        var result = await GrpcTestServer.CallAsync(async context =>
        {
            context.Response.ContentType = "application/grpc+proto";
            foreach (var part in GrpcTestServer.Frame(big).Chunk(7001))
            {
                await context.Response.Body.WriteAsync(part);
                await context.Response.Body.FlushAsync();
            }

            context.Response.AppendTrailer("grpc-status", "0");
        });

        result.Message.Should().Be(big);
    }

    [Fact]
    public async Task An_error_in_the_response_headers_is_read()
    {
        var result = await GrpcTestServer.CallAsync(context =>
        {
            context.Response.ContentType = "application/grpc";
            context.Response.Headers["grpc-status"] = "14";
            context.Response.Headers["grpc-message"] = "etcdserver: no%20leader";
            return Task.CompletedTask;
        });

        result.Failure.Should().Be(GrpcFailure.Answered(StatusCode.Unavailable, "etcdserver: no leader"));
    }

    [Fact]
    public async Task An_error_in_trailers_behind_plain_headers_is_read()
    {
        var result = await GrpcTestServer.CallAsync(async context =>
        {
            context.Response.ContentType = "application/grpc";
            await context.Response.StartAsync();
            await context.Response.Body.FlushAsync();
            context.Response.AppendTrailer("grpc-status", "8");
            context.Response.AppendTrailer("grpc-message", "etcdserver: mvcc: database space exceeded");
        });

        result.Failure!.Kind.Should().Be(GrpcFailureKind.Status);
        FailureReasons.Classify(result.Failure).Should().Be(FailureReason.NoSpace);
    }

    [Fact]
    public async Task A_status_among_the_headers_wins_over_the_http_status()
    {
        var result = await GrpcTestServer.CallAsync(context =>
        {
            context.Response.StatusCode = 503;
            context.Response.Headers["grpc-status"] = "7";
            return Task.CompletedTask;
        });

        result.Failure!.Code.Should().Be(StatusCode.PermissionDenied);
    }

    [Theory]
    [InlineData(503, "text/html", StatusCode.Unavailable)]
    [InlineData(404, "text/html", StatusCode.Unimplemented)]
    [InlineData(200, "text/html", StatusCode.Cancelled)]
    [InlineData(200, "application/grpcx", StatusCode.Cancelled)]
    internal async Task An_answer_of_something_that_is_not_grpc_is_a_protocol_failure(int http, string contentType, StatusCode code)
    {
        var result = await GrpcTestServer.CallAsync(context =>
        {
            context.Response.StatusCode = http;
            context.Response.ContentType = contentType;
            return context.Response.WriteAsync("<html>");
        });

        result.Failure!.Kind.Should().Be(GrpcFailureKind.Protocol);
        result.Failure.Code.Should().Be(code);
    }

    [Fact]
    public async Task Headers_over_our_limit_are_a_protocol_failure()
    {
        var result = await GrpcTestServer.CallAsync(context =>
        {
            context.Response.ContentType = "application/grpc";
            context.Response.Headers["x-large"] = new string('x', 100_000);
            return Task.CompletedTask;
        });

        FailureReasons.Classify(result.Failure!).Should().Be(FailureReason.Protocol);
    }

    [Fact]
    public async Task The_text_of_a_peer_is_cut_and_is_one_line()
    {
        var result = await GrpcTestServer.CallAsync(context =>
        {
            context.Response.ContentType = "application/grpc";
            context.Response.Headers["grpc-status"] = "2";
            context.Response.Headers["grpc-message"] = "%1B[31mred%0Alines" + string.Concat(Enumerable.Repeat("%C3%A9", 9_000));
            return Task.CompletedTask;
        });

        result.Failure!.Detail.Should().StartWith(" [31mred lines\u00e9").And.HaveLength(PeerText.MaxLength).And.EndWith("\u00e9…");
    }

    [Fact]
    public async Task A_missing_status_fails_a_call_that_had_its_message()
    {
        var result = await GrpcTestServer.CallAsync(async context =>
        {
            context.Response.ContentType = "application/grpc";
            await context.Response.Body.WriteAsync(GrpcTestServer.Frame(new StatusResponse()));
        });

        result.Failure!.Kind.Should().Be(GrpcFailureKind.Protocol);
    }

    [Theory]
    [InlineData(new byte[] { 0, 0, 0 })]
    [InlineData(new byte[] { 0, 0, 0, 0, 9, 1 })]
    [InlineData(new byte[] { 0, 0, 0, 0, 1, 0xFF })]
    [InlineData(new byte[] { 0, 0, 0, 0, 0, 0, 0, 0, 0, 0 })]
    [InlineData(new byte[] { })]
    public async Task A_broken_body_is_a_protocol_failure(byte[] body)
    {
        var result = await GrpcTestServer.CallAsync(async context =>
        {
            context.Response.ContentType = "application/grpc";
            await context.Response.Body.WriteAsync(body);
            context.Response.AppendTrailer("grpc-status", "0");
        });

        result.Failure!.Kind.Should().Be(GrpcFailureKind.Protocol);
        result.Failure.Code.Should().Be(StatusCode.Internal);
    }

    [Fact]
    public async Task A_huge_length_is_refused_before_memory_is_taken_for_it()
    {
        var before = GC.GetTotalAllocatedBytes(precise: true);
        var result = await GrpcTestServer.CallAsync(async context =>
        {
            context.Response.ContentType = "application/grpc";
            var header = new byte[GrpcTestServer.FrameHeader];
            BinaryPrimitives.WriteUInt32BigEndian(header.AsSpan(1), 1_500_000_000);
            await context.Response.Body.WriteAsync(header);
        });

        result.Failure!.Code.Should().Be(StatusCode.ResourceExhausted);
        (GC.GetTotalAllocatedBytes(precise: true) - before).Should().BeLessThan(500_000_000);
    }

    /// <summary>A few kilobytes can decompress to gigabytes, and the message size limit would apply only to the compressed size.</summary>
    [Fact]
    public async Task A_compressed_answer_is_refused_and_not_unpacked()
    {
        using var packed = new MemoryStream();
        await using (var gzip = new GZipStream(packed, CompressionLevel.Optimal, leaveOpen: true))
        {
            await gzip.WriteAsync(new StatusResponse { Version = new string('v', 100_000) }.ToByteArray());
        }

        var result = await GrpcTestServer.CallAsync(async context =>
        {
            context.Response.ContentType = "application/grpc";
            context.Response.Headers["grpc-encoding"] = "gzip";
            await context.Response.Body.WriteAsync(RawFrames.Message(packed.ToArray(), flag: 1));
            context.Response.AppendTrailer("grpc-status", "0");
        });

        result.Failure!.Kind.Should().Be(GrpcFailureKind.Protocol);
        result.Failure.Detail.Should().Contain("Unsupported grpc-encoding");
    }

    [Theory]
    [InlineData(7, "unavailable")] // The HTTP handler would retry REFUSED_STREAM up to three times.
    [InlineData(8, "unavailable")]
    [InlineData(11, "too_many_requests")]
    [InlineData(2, "protocol")]
    public async Task A_reset_without_status_is_told_once_and_never_repeated(int errorCode, string reason)
    {
        var calls = 0;
        var result = await GrpcTestServer.CallAsync(context =>
        {
            Interlocked.Increment(ref calls);
            context.Features.Get<IHttpResetFeature>()!.Reset(errorCode);
            return Task.CompletedTask;
        });

        FailureReasons.Classify(result.Failure!).Label().Should().Be(reason);
        calls.Should().Be(1);
    }

    [Fact]
    public async Task A_reset_after_the_message_fails_the_call_although_data_arrived()
    {
        var result = await GrpcTestServer.CallAsync(async context =>
        {
            context.Response.ContentType = "application/grpc";
            await context.Response.Body.WriteAsync(GrpcTestServer.Frame(new StatusResponse()));
            await context.Response.Body.FlushAsync();
            context.Features.Get<IHttpResetFeature>()!.Reset(0);
        });

        result.IsOk.Should().BeFalse();
        result.Failure!.Kind.Should().Be(GrpcFailureKind.Reset);
    }
}
