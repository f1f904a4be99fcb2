using System.Globalization;
using EtcdProbeExporter.Common;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Probes;
using EtcdProbeExporter.Verdicts.Consensus;

namespace EtcdProbeExporter.Findings;

/// <summary>Formats values for display, so that the tables, the status page and the findings use the same text.</summary>
internal static class Wording
{
    private static readonly string[] Units = ["B", "kB", "MB", "GB", "TB"];

    /// <summary>Formats a latency with no more precision than is meaningful: 0.42 ms, 4.2 ms, 42 ms, 4.20 s.</summary>
    public static string Of(TimeSpan duration) => duration.TotalMilliseconds switch
    {
        < 1 => $"{duration.TotalMilliseconds:0.00} ms",
        < 10 => $"{duration.TotalMilliseconds:0.0} ms",
        < 1000 => $"{duration.TotalMilliseconds:0} ms",
        _ => $"{duration.TotalSeconds:0.00} s",
    };

    /// <summary>Formats a duration in its two largest units: 42 s, 3 min 5 s, 2 h 10 min, 3 d 4 h.</summary>
    public static string OfSpan(TimeSpan span)
    {
        var seconds = (long)Math.Max(0, Math.Round(span.TotalSeconds));
        return seconds switch
        {
            0 when span > TimeSpan.Zero => "less than a second",
            < 60 => $"{seconds} s",
            < 3600 => Two(seconds, 60, "min", "s"),
            < 86400 => Two(seconds / 60, 60, "h", "min"),
            _ => Two(seconds / 3600, 24, "d", "h"),
        };

        static string Two(long small, long perLarge, string large, string unit) => small % perLarge == 0
            ? $"{small / perLarge} {large}"
            : $"{small / perLarge} {large} {small % perLarge} {unit}";
    }

    /// <summary>Formats a timestamp to the second: 2026-03-01 03:00:05 UTC.</summary>
    public static string OfMoment(DateTimeOffset at) => at.UtcDateTime.ToString("yyyy-MM-dd HH:mm:ss 'UTC'");

    /// <summary>Formats a timestamp to the minute: 2026-03-01 03:00 UTC.</summary>
    public static string OfMinute(DateTimeOffset at) => at.UtcDateTime.ToString("yyyy-MM-dd HH:mm 'UTC'");

    /// <summary>Formats a size in powers of 1000, as etcdctl does: 20 kB, 2.1 GB.</summary>
    public static string OfBytes(long bytes)
    {
        var (value, unit) = ((double)bytes, 0);
        while (value >= 1000 && unit < Units.Length - 1)
        {
            (value, unit) = (value / 1000, unit + 1);
        }

        return value.ToString(value < 10 && unit > 0 ? "0.0" : "0", CultureInfo.InvariantCulture) + " " + Units[unit];
    }

    /// <summary>Joins names into an English list: <c>m1, m2 and m3</c>.</summary>
    public static string List(IReadOnlyList<string> names) =>
        names.Count < 2 ? string.Concat(names) : $"{string.Join(", ", names.SkipLast(1))} and {names[^1]}";

    /// <summary>Formats the member's version, and its storage version if that differs: <c>3.7.3, storage 3.6</c>.</summary>
    public static string OfVersion(MemberStatus status) =>
        status.StorageVersion is { } storage && MajorMinor(storage) is var layout && layout != MajorMinor(status.Version)
            ? $"{status.Version}, storage {layout}"
            : status.Version;

    /// <summary>Formats the database size, and the quota if the member reports it.</summary>
    public static string OfSize(MemberStatus status) =>
        status.DbSizeQuota is { } quota ? $"{OfBytes(status.DbSize)} of {OfBytes(quota)}" : OfBytes(status.DbSize);

    /// <summary>Formats the latency or the failure reason of the latest probe, or "-" if the operation has no result.</summary>
    public static string Of(OperationSnapshot? operation) => operation?.Last switch
    {
        null => "-",
        { Failure: { } reason } => Of(reason),
        { } last => Of(last.Duration),
    };

    /// <summary>
    /// Formats the elapsed time of a probe that has been in flight for more than a second, or otherwise the latest result.
    /// </summary>
    public static string OfRunning(OperationSnapshot? operation) =>
        operation is { InFlight.TotalSeconds: > 1 } ? $"waiting for {Of(operation.InFlight)}" : Of(operation);

    /// <summary>Formats the error of a failed probe: <c>timeout after 5.00 s</c>, <c>connect error: connection refused</c>.</summary>
    public static string Failure(ProbeResult result) => Failure(result, Of);

    /// <summary>Formats the error of a failed probe with the label value of its reason, for scripts that match on it.</summary>
    public static string LabelledFailure(ProbeResult result) => Failure(result, reason => reason.Label());

    /// <summary>Returns the display name of an operation.</summary>
    public static string Of(ProbeOperation operation) => operation switch
    {
        ProbeOperation.GetLocal => "serializable read",
        var other => other.Label(),
    };

    /// <summary>Returns a display name that fits in a table cell. Alerts use the label value instead.</summary>
    public static string Of(FailureReason reason) => reason switch
    {
        FailureReason.Dns => "DNS error",
        FailureReason.Connect => "connect error",
        FailureReason.Tls => "TLS error",
        FailureReason.Unauthenticated => "auth failed",
        FailureReason.PermissionDenied => "permission denied",
        FailureReason.NoLeader => "no leader",
        FailureReason.LeaderChanged => "leader changed",
        FailureReason.NoSpace => "no space",
        FailureReason.Corrupt => "corrupt",
        FailureReason.Learner => "learner",
        FailureReason.TooManyRequests => "too many requests",
        FailureReason.ClusterMismatch => "cluster mismatch",
        FailureReason.Protocol => "protocol error",
        FailureReason.Internal => "internal error",
        FailureReason.Other => "other error",
        _ => reason.Label(),
    };

    /// <summary>Formats the endpoint with the name of its member, if known: <c>10.0.0.1:2379 (m1)</c>.</summary>
    public static string Who(EndpointSnapshot endpoint, ClusterView view) =>
        NameOf(endpoint, view) is { Length: > 0 } name ? $"{endpoint.Address.Label} ({name})" : endpoint.Address.Label;

    /// <summary>Returns the name of the member that last responded at the endpoint, or empty if it is unknown.</summary>
    public static string NameOf(EndpointSnapshot endpoint, ClusterView view) => view.MemberAt(endpoint)?.Name ?? "";

    /// <summary>Returns the name of the endpoint's member, or empty if it is unknown or another member has the same name.</summary>
    public static string OwnNameOf(EndpointSnapshot endpoint, ClusterView view) =>
        NameOf(endpoint, view) is var name && MemberNames.IsShared(name, view.MemberList) ? "" : name;

    /// <summary>Describes the server at an endpoint for a table: the member's name, or the kind of server.</summary>
    public static string Behind(EndpointSnapshot endpoint, ClusterView view) => endpoint.Kind switch
    {
        EndpointKind.Gateway => $"gateway to {NameOf(endpoint, view)}",
        EndpointKind.Proxy => "(gRPC proxy)",
        EndpointKind.Compatible => "(not a member)",
        _ => NameOf(endpoint, view),
    };

    /// <summary>Summarizes the cluster in one line: whether it is writable, its leader and its failure tolerance.</summary>
    public static string Summary(Round round)
    {
        var view = round.View;
        var usable = round.Probes.Writable switch { true => "writable", false => "NOT WRITABLE", null => "writes not probed" };
        if (!round.Probes.HasMembers)
        {
            return $"{usable}, member status unknown (probed only through "
                + $"{string.Join(" and ", round.Probes.Endpoints.Select(e => Plural(e.Kind)).Distinct())})";
        }

        var leader = view.Leader is { } l
            ? $"leader {MemberNames.Of(l, view.MemberList)}"
                + (l.Endpoint.Length > 0 && !MemberNames.IsShared(l.MemberName, view.MemberList) ? $" ({l.Endpoint})" : "")
            : view.HasLeader is null && view.Members.Count > 0 ? "leader unknown" : "no leader";
        var term = view.MaxTerm is { } t ? $" at term {t}" : "";
        var tolerance = view.FailureTolerance switch
        {
            null => "failure tolerance unknown",
            < 0 => "quorum lost",
            1 => "tolerates 1 failure",
            { } n => $"tolerates {n} failures",
        };
        var split = round.SplitBrain.State is SplitBrainState.Suspected or SplitBrainState.Confirmed
            ? $", split brain {round.SplitBrain.State.Label()}"
            : "";
        return $"{usable}, {leader}{term}, {tolerance}{split}";
    }

    private static string Failure(ProbeResult result, Func<FailureReason, string> say) => result.Failure switch
    {
        null => "",
        FailureReason.Timeout => $"timeout after {Of(result.Duration)}",
        { } reason when result.Detail.StartsWith(reason.Label() + ":", StringComparison.OrdinalIgnoreCase) =>
            say(reason) + result.Detail[reason.Label().Length..],
        { } reason when result.Detail.Length > 0 => $"{say(reason)}: {result.Detail}",
        { } reason => say(reason),
    };

    private static string MajorMinor(string version) => string.Join('.', version.Split('.').Take(2));

    private static string Plural(EndpointKind? kind) => kind == EndpointKind.Proxy ? "gRPC proxies" : "etcd-compatible servers";
}
