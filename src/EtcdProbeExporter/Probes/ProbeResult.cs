using EtcdProbeExporter.Common;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Etcd.Connection;
using Etcdserverpb;

namespace EtcdProbeExporter.Probes;

/// <summary>
/// How one call ended, from that moment until it is counted and judged: an answer, or a reason from a closed set with a sentence. A value
/// of 56 bytes, because an exporter of a thousand endpoints remembers 360 000 of them; small fields before the times are packed together.
/// </summary>
internal readonly record struct ProbeResult
{
    private readonly long _endedAt; // a DateTimeOffset has twice the size

    public ProbeOperation Operation { get; init; }

    /// <summary>Null: success.</summary>
    public FailureReason? Failure { get; init; }

    /// <summary>See <see cref="GrpcFailure.Obstacle"/>.</summary>
    public Obstacle? Obstacle { get; init; }

    /// <summary>Unavailable because the connection broke, and not by a word of etcd's.</summary>
    public bool IsConnectionLost { get; init; }

    /// <summary>The server said that it does not have this call at all, in the words of <see cref="Detail"/>.</summary>
    public bool IsUnsupported { get; init; }

    /// <summary>The exporter had used up its own CPU limit meanwhile: the duration is not etcd's alone.</summary>
    public bool IsThrottled { get; init; }

    /// <summary>
    /// Monotonic clock: when the request was handed to the connection. Where it never was, the probe failed before that, and this is when
    /// it began; until <see cref="OperationState.End"/> it is zero.
    /// </summary>
    public TimeSpan Sent { get; init; }

    /// <summary>From handing the request to the connection to the end: it is etcd's, what we were late is not in it.</summary>
    public TimeSpan Duration { get; init; }

    /// <summary>Monotonic clock: when the answer was complete, or it was given up.</summary>
    public TimeSpan Ended => Sent + Duration;

    /// <summary>Wall-clock time of the end, for people: nothing is judged by it.</summary>
    public DateTimeOffset EndedAt { get => new(_endedAt, TimeSpan.Zero); init => _endedAt = value.UtcTicks; }

    /// <summary>
    /// Of a put: what of its duration is distance, <see cref="OperationState.Fastest"/> of the linearizable reads there. They go the
    /// same way, to the member, on to the leader and from there to a quorum and back, and wait for no disk.
    /// </summary>
    public TimeSpan Way { get; init; }

    /// <summary>What is left of the duration: by this a put is slow, wherever members and exporter are.</summary>
    public TimeSpan Excess => (Duration - Way).AtLeast(TimeSpan.Zero);

    /// <summary>A sentence for people on why it failed; empty on success. Never a label value: it is not from a closed set.</summary>
    public string Detail { get => field ?? ""; init; }

    /// <summary>Who answered, and what that proves. Null when nobody did, or without saying.</summary>
    public ResponseFacts? Answer { get; init; }

    public bool Succeeded => Failure is null;

    /// <summary>It failed because of who we are, or of how we ask: whether others are served is not known.</summary>
    public bool IsOurs => Failure is FailureReason.Unauthenticated or FailureReason.PermissionDenied
        || Obstacle is Etcd.Connection.Obstacle.NameUnknown or Etcd.Connection.Obstacle.NameServerSilent
            or Etcd.Connection.Obstacle.NeedsTls or Etcd.Connection.Obstacle.NeedsPlainText or Etcd.Connection.Obstacle.NotEtcd
            or Etcd.Connection.Obstacle.NoClientCertificate or Etcd.Connection.Obstacle.ClientCertificateExpired
            or Etcd.Connection.Obstacle.ClientCertificateRefused or Etcd.Connection.Obstacle.CertificateUntrusted;

    public static ProbeResult Failed(FailureReason reason, string detail) => new() { Failure = reason, Detail = detail };

    /// <summary>The probe failed by a defect of ours: nothing is known of etcd.</summary>
    public static ProbeResult Defect(Exception e) =>
        Failed(FailureReason.Internal, $"exporter bug ({e.GetType().Name}); see the exporter's log output");

    /// <param name="evidence">What the answer proves, if there is one.</param>
    public static ProbeResult From<TResponse>(
        GrpcCallResult<TResponse> call, Func<TResponse, ResponseHeader?> header, KeyEvidence? evidence = null)
        where TResponse : class
    {
        var result = !call.IsOk ? From(call.Failure)
            : ResponseFacts.From(header(call.Message), evidence) is { } answer ? new ProbeResult { Answer = answer }
            : Failed(FailureReason.Protocol, ResponseFacts.Missing);
        return call.Span is var (sent, ended) ? result with { Sent = sent, Duration = ended - sent } : result;
    }

    public static ProbeResult From(GrpcFailure failure)
    {
        var missing = EtcdErrors.UnsupportedBy(failure);
        return Failed(FailureReasons.Classify(failure), missing ?? failure.Detail) with
        {
            IsConnectionLost = failure.Kind == GrpcFailureKind.ConnectionLost,
            Obstacle = failure.Obstacle,
            IsUnsupported = missing is not null,
        };
    }

    /// <summary>
    /// Why a connection on which calls ended so is not worth having: nothing was served on it, or its user was refused. Null: it is. What
    /// was served and refused is then the member's matter.
    /// </summary>
    public static string? WhyNothingServed(IReadOnlyList<ProbeResult> results)
    {
        var refused = results.FirstOrDefault(r => r.Failure == FailureReason.Unauthenticated);
        return refused.Failure is not null ? refused.Detail
            : results.Any(r => r.Succeeded) ? null
            : results[0].Detail;
    }

    /// <summary>The same from a server that speaks for no member: its answers prove nothing.</summary>
    public ProbeResult WithoutEvidence() =>
        Answer is { Evidence: not null } answer ? this with { Answer = answer with { Evidence = null } } : this;
}
