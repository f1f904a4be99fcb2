using System.Net.Sockets;
using System.Runtime.ExceptionServices;
using Google.Protobuf;
using Grpc.Core;

namespace EtcdProbeExporter.Etcd.Connection;

/// <summary>
/// Converts an exception from a gRPC call to a <see cref="GrpcFailure"/>. The whole exception chain is inspected, because the outermost
/// type says little. A failure recorded in the <see cref="ConnectionTrace"/> takes precedence over the exception from an aborted stream,
/// which depends on which call notices the failure first. Any other exception is a bug in the exporter and is rethrown, so the probe fails
/// with reason <c>internal</c>.
/// </summary>
internal static class CallExceptionClassifier
{
    private const string StatusHeader = "grpc-status";

    private static readonly GrpcFailure ClosedLocally =
        GrpcFailure.Unreachable(GrpcFailureKind.ConnectionLost, "the exporter closed the connection");

    /// <param name="exception">The exception from the call. It must not be the result of cancellation by the caller.</param>
    /// <param name="response">The HTTP response, or null if no headers were received.</param>
    /// <param name="connection">The connection that carried the call, or null if there was none.</param>
    public static GrpcFailure ToFailure(Exception exception, HttpResponseMessage? response, ConnectionTrace? connection)
    {
        if (exception is not RpcException { Status: var status })
        {
            return exception is ObjectDisposedException ? ClosedLocally : FromHttpException(exception, connection);
        }

        // Grpc.Net.Client reports every failure as a status. Only the headers show whether the server sent that status.
        var statusHeader = GetStatusHeader(response);
        if (statusHeader is not null && !int.TryParse(statusHeader, out _))
        {
            return GrpcFailure.FromStatus(StatusCode.Unknown, $"grpc-status is not a number: {statusHeader}");
        }

        if (status.DebugException is { } cause)
        {
            // A non-network exception while reading means that the response is invalid, such as a malformed message or header name.
            if (response is not null && (Find<InvalidProtocolBufferException>(cause) is not null || !IsNetworkException(cause)))
            {
                return GrpcFailure.Protocol(StatusCode.Internal, "failed to read the response: " + cause.GetBaseException().Message);
            }

            return FromHttpException(cause, connection);
        }

        if (response is null)
        {
            return ClosedLocally;
        }

        return statusHeader is null or "0"
            ? GrpcFailure.Protocol(status.StatusCode, status.Detail)
            : GrpcFailure.FromStatus(status.StatusCode, status.Detail);
    }

    private static string? GetStatusHeader(HttpResponseMessage? response)
    {
        if (response is null)
        {
            return null;
        }

        if (response.TrailingHeaders.NonValidated.TryGetValues(StatusHeader, out var trailer))
        {
            return trailer.ToString();
        }

        return response.Headers.NonValidated.TryGetValues(StatusHeader, out var header) ? header.ToString() : null;
    }

    private static GrpcFailure FromHttpException(Exception exception, ConnectionTrace? connection)
    {
        if (Find<ConnectionEndedException>(exception) is { } ended)
        {
            return ended.Failure;
        }

        if (Find<HiddenRetryException>(exception) is { } retry)
        {
            return connection?.GetGoAwayFailure() ?? GrpcFailure.Unreachable(GrpcFailureKind.ConnectionLost, retry.Message);
        }

        if (Find<HttpProtocolException>(exception) is { } protocol)
        {
            return FromHttp2Error(protocol, connection);
        }

        if (TlsAlert.FindMessage(exception) is { } alert)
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

        if (!IsNetworkException(exception))
        {
            ExceptionDispatchInfo.Throw(exception); // Neither the server nor the network caused this, so it is a bug in the exporter.
        }

        var message = exception.GetBaseException() is HttpIOException { HttpRequestError: HttpRequestError.ResponseEnded }
            ? "the server closed the connection before it completed the response"
            : exception.GetBaseException().Message;
        return connection?.GetFinalFailure() ?? GrpcFailure.Unreachable(GrpcFailureKind.ConnectionLost, message);
    }

    // ObjectDisposedException: the handler disposed the stream during a read and reported the cause to another call.
    // OperationCanceledException without caller cancellation: the handler canceled the request body because the response failed.
    // HPack and OverflowException: undecodable headers or an overflowing flow control window close the connection, and a call that is
    // being sent gets the unwrapped exception (Http2Connection.SendHeadersAsync). The HPack exception type is internal.
    private static bool IsNetworkException(Exception exception) =>
        Find<IOException>(exception) is not null
        || Find<SocketException>(exception) is not null
        || Find<HttpRequestException>(exception) is not null
        || Find<ObjectDisposedException>(exception) is not null
        || Find<OperationCanceledException>(exception) is not null
        || exception is OverflowException
        || exception.GetType().Namespace == "System.Net.Http.HPack";

    private static GrpcFailure FromHttp2Error(HttpProtocolException e, ConnectionTrace? connection)
    {
        if (connection?.GetGoAwayFailure() is { } goAway)
        {
            return goAway;
        }

        // The handler reports "the server closed the connection" even when the handler itself detected the protocol violation.
        return connection is { Meter.HasStreamReset: false }
            ? GrpcFailure.Protocol(StatusCode.Internal, $"the server violated the HTTP/2 protocol (error {e.ErrorCode})")
            : GrpcFailure.Reset(e.ErrorCode, e.Message);
    }

    private static TException? Find<TException>(Exception? exception)
        where TException : Exception
    {
        for (var current = exception; current is not null; current = current.InnerException)
        {
            if (current is TException found)
            {
                return found;
            }
        }

        return null;
    }
}

/// <summary>Thrown when the HTTP handler tries to resend a request that the server refused or abandoned.</summary>
internal sealed class HiddenRetryException() : IOException("the server dropped the request, and the exporter does not retry");

/// <summary>
/// Thrown to the HTTP handler by the connect callback and the underlying stream, so that all calls on a connection fail for the same
/// reason. This is more reliable than <see cref="HttpRequestError"/>, which reports a TLS handshake with a plaintext port as
/// "ConnectionError".
/// </summary>
internal sealed class ConnectionEndedException(GrpcFailure failure, Exception? inner) : IOException(failure.Detail, inner)
{
    public GrpcFailure Failure { get; } = failure;
}
