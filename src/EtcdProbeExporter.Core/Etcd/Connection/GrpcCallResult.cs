using System.Diagnostics.CodeAnalysis;
using EtcdProbeExporter.Common;

namespace EtcdProbeExporter.Etcd.Connection;

/// <summary>The result of one gRPC call. It holds exactly one of a response message and a failure.</summary>
internal readonly record struct GrpcCallResult<TResponse>
    where TResponse : class
{
    private GrpcCallResult(TResponse? message, GrpcFailure? failure)
    {
        Message = message;
        Failure = failure;
    }

    public TResponse? Message { get; }

    public GrpcFailure? Failure { get; }

    /// <summary>
    /// The monotonic times at which the request was passed to the HTTP handler and at which the call completed or was abandoned. The value
    /// is null if the request never reached the handler.
    /// </summary>
    public (Instant SentAt, Instant EndedAt)? Timing { get; init; }

    [MemberNotNullWhen(true, nameof(Message))]
    [MemberNotNullWhen(false, nameof(Failure))]
    public bool IsOk => Message is not null;

    public static implicit operator GrpcCallResult<TResponse>(TResponse message) => new(message, null);

    public static implicit operator GrpcCallResult<TResponse>(GrpcFailure failure) => new(null, failure);
}
