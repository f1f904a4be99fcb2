namespace EtcdProbeExporter.Campaign.Client;

/// <summary>The outcome of a request by the independent client.</summary>
internal enum Ending
{
    Done,

    /// <summary>No response arrived within the timeout.</summary>
    Silence,

    /// <summary>The connection could not be established, or broke before the response.</summary>
    NoConnection,

    /// <summary>etcd responded with an error.</summary>
    Refused,
}

/// <summary>One put or Status request by the independent client. The error text is empty if the request succeeded.</summary>
internal sealed record Sample(string Endpoint, bool IsWrite, TimeSpan Start, TimeSpan End, Ending Ending, string Text)
{
    /// <summary>The error text of a request that timed out during authentication, before it was sent.</summary>
    public const string InLogin = "login";

    /// <summary>The member's status, or null unless this is a successful Status request.</summary>
    public StatusAnswer? Status { get; init; }

    public TimeSpan Duration => End - Start;

    public bool Overlaps(TimeSpan from, TimeSpan to) => Start <= to && End >= from;

    public override string ToString() => FormattableString.Invariant(
        $"{Start.TotalSeconds:0.00}-{End.TotalSeconds:0.00} {Endpoint} {(IsWrite ? "put" : "status")} {Ending} {Text}{Status}");
}

/// <summary>The fields of etcd's Status response that are compared with the exporter's output.</summary>
internal sealed record StatusAnswer(ulong MemberId, ulong Leader, ulong Term, ulong RaftIndex, bool IsLearner, string Errors)
{
    public bool ClaimsLeadership => Leader == MemberId;
}
