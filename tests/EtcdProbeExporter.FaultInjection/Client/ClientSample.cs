namespace EtcdProbeExporter.FaultInjection.Client;

/// <summary>The outcome of a request by the independent client.</summary>
internal enum RequestOutcome
{
    Succeeded,

    /// <summary>No response arrived within the timeout.</summary>
    TimedOut,

    /// <summary>The connection could not be established, or broke before the response.</summary>
    ConnectionFailed,

    /// <summary>etcd responded with an error.</summary>
    Rejected,
}

/// <summary>One put or Status request by the independent client. The error text is empty if the request succeeded.</summary>
internal sealed record ClientSample(string Endpoint, bool IsWrite, TimeSpan SentAt, TimeSpan EndedAt, RequestOutcome Outcome, string Error)
{
    /// <summary>The error text of a request that timed out during authentication, before it was sent.</summary>
    public const string LoginTimeoutError = "login";

    /// <summary>The member's status, or null unless this is a successful Status request.</summary>
    public ObservedStatus? Status { get; init; }

    public TimeSpan Duration => EndedAt - SentAt;

    public bool Overlaps(TimeSpan from, TimeSpan to) => SentAt <= to && EndedAt >= from;

    public override string ToString() => FormattableString.Invariant(
        $"{SentAt.TotalSeconds:0.00}-{EndedAt.TotalSeconds:0.00} {Endpoint} {(IsWrite ? "put" : "status")} {Outcome} {Error}{Status}");
}

/// <summary>The fields of etcd's Status response that are compared with the exporter's output.</summary>
internal sealed record ObservedStatus(ulong MemberId, ulong Leader, ulong Term, ulong RaftIndex, bool IsLearner, string Errors)
{
    public bool ClaimsLeadership => Leader == MemberId;
}
