using System.Net.Sockets;
using System.Runtime.ExceptionServices;
using System.Security.Authentication;
using Google.Protobuf;
using Grpc.Core;

namespace EtcdProbeExporter.Etcd.Connection;

/// <summary>
/// Turns what a call throws into a <see cref="GrpcFailure"/>. Pure; the whole chain is read, the outermost type says little. What the
/// connection is known to have ended of (<see cref="ConnectionTrace"/>) goes before what a torn-down stream throws: that depends on which
/// call notices first. An exception of another kind is a defect of ours, and comes out as it is: the probe then fails as
/// <c>internal</c>.
/// </summary>
internal static class CallExceptions
{
    private const string StatusHeader = "grpc-status";

    private static readonly GrpcFailure Closed =
        GrpcFailure.Unreachable(GrpcFailureKind.ConnectionLost, "the exporter closed the connection");

    /// <param name="exception">What a call threw, other than because its caller gave up.</param>
    /// <param name="answer">What came of an answer; null when not even its headers did.</param>
    /// <param name="connection">The connection that the call was sent on; null when there was none.</param>
    public static GrpcFailure ToFailure(Exception exception, HttpResponseMessage? answer, ConnectionTrace? connection)
    {
        if (exception is not RpcException { Status: var status })
        {
            return exception is ObjectDisposedException ? Closed : FromHttp(exception, connection);
        }

        // The library makes a status of everything; only the headers say which of them are the server's.
        var said = StatusSaidIn(answer);
        if (said is not null && !int.TryParse(said, out _))
        {
            return GrpcFailure.Answered(StatusCode.Unknown, $"grpc-status is not a number: {said}");
        }

        return status.DebugException switch
        {
            null when answer is null => Closed,
            null when said is null or "0" => GrpcFailure.Protocol(status.StatusCode, status.Detail),
            null => GrpcFailure.Answered(status.StatusCode, status.Detail),
            // Whatever reading an answer throws is the answer's fault: a message that does not parse, a name that no header may have.
            { } cause when answer is not null && (Find<InvalidProtocolBufferException>(cause) is not null || !IsOfTheNetwork(cause)) =>
                GrpcFailure.Protocol(StatusCode.Internal, "failed to read the response: " + cause.GetBaseException().Message),
            { } cause => FromHttp(cause, connection),
        };
    }

    private static string? StatusSaidIn(HttpResponseMessage? answer) =>
        answer is null ? null
        : answer.TrailingHeaders.NonValidated.TryGetValues(StatusHeader, out var last) ? last.ToString()
        : answer.Headers.NonValidated.TryGetValues(StatusHeader, out var first) ? first.ToString()
        : null;

    private static GrpcFailure FromHttp(Exception exception, ConnectionTrace? connection)
    {
        if (Find<ConnectionEndedException>(exception) is { } ended)
        {
            return ended.Failure;
        }

        if (Find<HiddenRetryException>(exception) is { } retry)
        {
            return connection?.GoAwayFailure() ?? GrpcFailure.Unreachable(GrpcFailureKind.ConnectionLost, retry.Message);
        }

        if (Find<HttpProtocolException>(exception) is { } protocol)
        {
            return FromHttp2(protocol, connection);
        }

        if (TlsAlert.TextOf(exception) is { } alert)
        {
            return GrpcFailure.Unreachable(GrpcFailureKind.Tls, alert);
        }

        switch (Find<HttpRequestException>(exception)?.HttpRequestError)
        {
            case HttpRequestError.ConfigurationLimitExceeded:
                return GrpcFailure.Protocol(
                    StatusCode.ResourceExhausted,
                    "the response headers exceed the size limit: " + exception.GetBaseException().Message);
            case HttpRequestError.InvalidResponse or HttpRequestError.VersionNegotiationError:
                return GrpcFailure.Protocol(
                    StatusCode.Internal, "invalid HTTP/2 response: " + exception.GetBaseException().Message);
        }

        if (!IsOfTheNetwork(exception))
        {
            ExceptionDispatchInfo.Throw(exception); // nothing that a peer or a network does: a defect of ours, not the peer's protocol
        }

        return connection?.LastWord() ?? GrpcFailure.Unreachable(GrpcFailureKind.ConnectionLost, exception.GetBaseException().Message);
    }

    // ObjectDisposedException: the handler tore the stream down under a read, and gave another call the reason.
    // OperationCanceledException, when the caller did not give up: the handler cancelled a body that was being sent, because the response
    // failed.
    // HPack: headers that cannot be decoded end the connection, and a call that was just being sent gets that exception bare (seen on .NET
    // 10, in Http2Connection.SendHeadersAsync). Its type is internal.
    private static bool IsOfTheNetwork(Exception exception) =>
        Find<IOException>(exception) is not null
        || Find<SocketException>(exception) is not null
        || Find<HttpRequestException>(exception) is not null
        || Find<ObjectDisposedException>(exception) is not null
        || Find<OperationCanceledException>(exception) is not null
        || exception.GetType().Namespace == "System.Net.Http.HPack";

    private static GrpcFailure FromHttp2(HttpProtocolException e, ConnectionTrace? connection)
    {
        if (connection?.GoAwayFailure() is { } goAway)
        {
            return goAway;
        }

        // The handler says "the server closed the connection" of what it found broken itself.
        return connection is { Meter.AnyReset: false }
            ? GrpcFailure.Protocol(StatusCode.Internal, $"the server violated the HTTP/2 protocol (error {e.ErrorCode})")
            : GrpcFailure.Reset(e.ErrorCode, e.Message);
    }

    private static TException? Find<TException>(Exception? exception)
        where TException : Exception => exception is null ? null : exception as TException ?? Find<TException>(exception.InnerException);
}

/// <summary>The HTTP handler wanted to send a request a second time: the first connection refused or abandoned it.</summary>
internal sealed class HiddenRetryException() : IOException("the server dropped the request, and the exporter does not retry");

/// <summary>
/// Thrown into the HTTP handler by what dials for it and by the stream under it, so that every call on the connection carries the same
/// reason. That is surer than <see cref="HttpRequestError"/>, which calls a failed handshake with a plain-text port "ConnectionError".
/// </summary>
internal sealed class ConnectionEndedException(GrpcFailure failure, Exception? inner) : IOException(failure.Detail, inner)
{
    public GrpcFailure Failure { get; } = failure;
}

/// <summary>Finds TLS's own refusal in a chain of exceptions and says it in words. Pure.</summary>
internal static class TlsAlert
{
    public const string NoHttp2 = "the server does not offer HTTP/2 (ALPN h2); this may not be an etcd client port";

    /// <summary>Null when the chain holds no refusal.</summary>
    public static string? TextOf(Exception exception)
    {
        string? text = null;
        for (var e = exception; e is not null; e = e.InnerException)
        {
            // .NET's OpenSSL binding has no public exception type; its messages carry OpenSSL's "SSL routines" prefix.
            if (e is AuthenticationException || e.Message.Contains("SSL routines", StringComparison.Ordinal))
            {
                text = e.Message; // the innermost says most
            }
        }

        return text is null ? null : "TLS: " + (text.Contains("no application protocol", StringComparison.Ordinal) ? NoHttp2 : text);
    }
}
