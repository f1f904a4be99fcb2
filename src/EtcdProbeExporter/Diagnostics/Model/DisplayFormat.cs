using System.Globalization;
using EtcdProbeExporter.Common;
using EtcdProbeExporter.Configuration;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Health.Consensus;
using EtcdProbeExporter.MemberMetrics;
using EtcdProbeExporter.Probing;
using EtcdProbeExporter.Probing.Results;

namespace EtcdProbeExporter.Diagnostics.Model;

/// <summary>Formats values for display, so that the tables, the status page and the findings use the same text.</summary>
internal static class DisplayFormat
{
    private static readonly string[] Units = ["B", "kB", "MB", "GB", "TB"];

    /// <summary>Formats a latency with no more precision than is meaningful: 0.42 ms, 4.2 ms, 42 ms, 4.20 s.</summary>
    public static string FormatLatency(TimeSpan duration) => duration.TotalMilliseconds switch
    {
        < 1 => $"{duration.TotalMilliseconds:0.00} ms",
        < 10 => $"{duration.TotalMilliseconds:0.0} ms",
        < 1000 => $"{duration.TotalMilliseconds:0} ms",
        _ => $"{duration.TotalSeconds:0.00} s",
    };

    /// <summary>Formats a duration in its two largest units: 42 s, 3 min 5 s, 2 h 10 min, 3 d 4 h.</summary>
    public static string FormatDuration(TimeSpan span)
    {
        var seconds = (long)Math.Max(0, Math.Round(span.TotalSeconds));
        return seconds switch
        {
            0 when span > TimeSpan.Zero => "less than a second",
            < 60 => $"{seconds} s",
            < 3600 => FormatTwoUnits(seconds, 60, "min", "s"),
            < 86400 => FormatTwoUnits(seconds / 60, 60, "h", "min"),
            _ => FormatTwoUnits(seconds / 3600, 24, "d", "h"),
        };

        static string FormatTwoUnits(long small, long perLarge, string large, string unit) => small % perLarge == 0
            ? $"{small / perLarge} {large}"
            : $"{small / perLarge} {large} {small % perLarge} {unit}";
    }

    /// <summary>Formats a timestamp to the second: 2026-03-01 03:00:05 UTC.</summary>
    public static string FormatTimestamp(DateTimeOffset at) => at.UtcDateTime.ToString("yyyy-MM-dd HH:mm:ss 'UTC'");

    /// <summary>Formats a timestamp to the minute: 2026-03-01 03:00 UTC.</summary>
    public static string FormatTimestampToMinute(DateTimeOffset at) => at.UtcDateTime.ToString("yyyy-MM-dd HH:mm 'UTC'");

    /// <summary>Formats a size in powers of 1000, as etcdctl does: 20 kB, 2.1 GB.</summary>
    public static string FormatBytes(long bytes)
    {
        var value = (double)bytes;
        var unit = 0;
        while (value >= 1000 && unit < Units.Length - 1)
        {
            value /= 1000;
            unit++;
        }

        return value.ToString(value < 10 && unit > 0 ? "0.0" : "0", CultureInfo.InvariantCulture) + " " + Units[unit];
    }

    /// <summary>Formats a signal with both of its values: <c>bytes from clients 37 kB/s → 1.3 MB/s</c>.</summary>
    public static string FormatChange(SignalChange change) =>
        $"{change.Signal.Name} {FormatSignal(change.Signal, change.Before)} → {FormatSignal(change.Signal, change.After)}";

    /// <summary>Formats a value of a signal with its unit.</summary>
    public static string FormatSignal(Signal signal, double value)
    {
        var suffix = signal.Kind == SignalKind.Rate && signal.Unit != SignalUnit.Cores ? "/s" : "";
        return FormatValue(signal.Unit, value) + suffix;
    }

    /// <summary>Formats a member at the start of a sentence, so that no headline reads "default: default is down".</summary>
    public static string FormatSubject(string member, string cluster) =>
        member == "default" || member == cluster ? $"Member {member}" : member;

    /// <summary>Joins names into an English list: <c>m1, m2 and m3</c>.</summary>
    public static string JoinNames(IReadOnlyList<string> names, string conjunction = "and") =>
        names.Count < 2 ? string.Concat(names) : $"{string.Join(", ", names.SkipLast(1))} {conjunction} {names[^1]}";

    /// <summary>Lists the first items, and counts the rest: <c>m1, m2 and 5 more</c>.</summary>
    public static string JoinFirst(IReadOnlyList<string> items, int count = 7) =>
        string.Join(", ", items.Take(count)) + (items.Count > count ? $" and {items.Count - count} more" : "");

    /// <summary>Joins the measurements of a finding's evidence, and omits the empty ones.</summary>
    public static string JoinEvidence(params IEnumerable<string> items) => string.Join("; ", items.Where(item => item.Length > 0));

    /// <summary>Returns the member's name, or its endpoint if the name is unknown or not unique.</summary>
    public static string GetShortName(EndpointSnapshot endpoint, ClusterView view) =>
        GetUniqueMemberName(endpoint, view) is { Length: > 0 } name ? name : endpoint.Address.Label;

    /// <summary>Formats the member's version, and its storage version if that differs: <c>3.7.3, storage 3.6</c>.</summary>
    public static string FormatVersion(MemberStatus status)
    {
        if (status.StorageVersion is null)
        {
            return status.Version;
        }

        var storageVersion = GetMajorMinor(status.StorageVersion);
        return storageVersion == GetMajorMinor(status.Version) ? status.Version : $"{status.Version}, storage {storageVersion}";
    }

    /// <summary>Formats the database size, and the quota if the member reports it.</summary>
    public static string FormatDatabaseSize(MemberStatus status) =>
        status.DbSizeQuota is { } quota ? $"{FormatBytes(status.DbSize)} of {FormatBytes(quota)}" : FormatBytes(status.DbSize);

    /// <summary>Formats the latency or the failure reason of the latest probe, or "-" if the operation has no result.</summary>
    public static string FormatLatestResult(OperationSnapshot? operation) => operation?.Last switch
    {
        null => "-",
        { Failure: { } reason } => FormatReason(reason),
        { } last => FormatLatency(last.Duration),
    };

    /// <summary>
    /// Formats the elapsed time of a probe that has been in flight for more than a second, or otherwise the latest result.
    /// </summary>
    public static string FormatInFlightOrLatest(OperationSnapshot? operation) =>
        operation is { InFlightDuration.TotalSeconds: > 1 }
            ? $"waiting for {FormatLatency(operation.InFlightDuration)}" : FormatLatestResult(operation);

    /// <summary>Formats the error of a failed probe: <c>timeout after 5.00 s</c>, <c>connect error: connection refused</c>.</summary>
    public static string FormatFailure(ProbeResult result) => FormatFailure(result, FormatReason);

    /// <summary>Formats the error of a failed probe with the label value of its reason, for scripts that match on it.</summary>
    public static string FormatLabeledFailure(ProbeResult result) => FormatFailure(result, reason => reason.Label());

    /// <summary>Returns the display name of an operation.</summary>
    public static string FormatOperation(ProbeOperation operation) => operation switch
    {
        ProbeOperation.GetLocal => "serializable read",
        var other => other.Label(),
    };

    /// <summary>Returns a display name that fits in a table cell. Alerts use the label value instead.</summary>
    public static string FormatReason(FailureReason reason) => reason switch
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
    public static string FormatEndpoint(EndpointSnapshot endpoint, ClusterView view) =>
        GetOwnMemberName(endpoint, view) is { Length: > 0 } name ? $"{endpoint.Address.Label} ({name})" : endpoint.Address.Label;

    /// <summary>Returns the name of the member that last responded at the endpoint, or empty if it is unknown.</summary>
    public static string GetMemberName(EndpointSnapshot endpoint, ClusterView view) =>
        view.FindSplitMember(endpoint)?.Member.Name ?? view.FindMember(endpoint)?.Name ?? "";

    /// <summary>Returns the name of the endpoint's member, or empty if it is unknown or another member has the same name.</summary>
    public static string GetUniqueMemberName(EndpointSnapshot endpoint, ClusterView view)
    {
        var name = GetOwnMemberName(endpoint, view);
        return MemberNames.IsShared(name, view.MemberList) ? "" : name;
    }

    /// <summary>Describes the server at an endpoint for a table: the member's name, or the kind of server.</summary>
    public static string DescribeServer(EndpointSnapshot endpoint, ClusterView view) => endpoint.Kind switch
    {
        EndpointKind.Gateway => $"gateway to {GetMemberName(endpoint, view)}",
        EndpointKind.Proxy => "(gRPC proxy)",
        EndpointKind.Compatible => "(not a member)",
        _ => GetMemberName(endpoint, view),
    };

    /// <summary>
    /// Returns the host of the endpoint. A loopback address is meaningless on another machine, so it is replaced with the host of the
    /// member's peer URL or, failing that, the configured endpoint name.
    /// </summary>
    public static string GetNodeName(EndpointSnapshot endpoint, ClusterView view)
    {
        if (!endpoint.Address.IsLoopback)
        {
            return endpoint.Address.Host;
        }

        var member = view.FindMember(endpoint)?.Id;
        var peer =
            view.MemberList?.FirstOrDefault(m => m.Id == member)?.PeerUrls.FirstOrDefault(url => !EndpointAddress.IsLoopbackUrl(url));
        if (Uri.TryCreate(peer, UriKind.Absolute, out var url))
        {
            return url.Host.Trim('[', ']');
        }

        return endpoint.Address.Name ?? endpoint.Address.Host;
    }

    /// <summary>The limits keep a value from a broken member within the range of its type.</summary>
    private static string FormatValue(SignalUnit unit, double value) => unit switch
    {
        SignalUnit.Bytes => FormatBytes((long)value),
        SignalUnit.Seconds => FormatLatency(TimeSpan.FromSeconds(Math.Min(value, int.MaxValue))),
        SignalUnit.Cores => $"{value:0.00} cores",
        SignalUnit.UnixTime => FormatTimestamp(DateTimeOffset.UnixEpoch.AddSeconds(Math.Min(value, uint.MaxValue))),
        SignalUnit.Version => $"{Math.Floor(value / 1e6)}.{Math.Floor(value / 1e3) % 1e3}.{value % 1e3}",
        _ => value < 10 ? $"{value:0.#}" : $"{value:0}",
    };

    private static string FormatFailure(ProbeResult result, Func<FailureReason, string> formatReason) => result.Failure switch
    {
        null => "",
        FailureReason.Timeout => $"timeout after {FormatLatency(result.Duration)}",
        { } reason when result.Detail.StartsWith(reason.Label() + ":", StringComparison.OrdinalIgnoreCase) =>
            formatReason(reason) + result.Detail[reason.Label().Length..],
        { } reason when result.Detail.Length > 0 => $"{formatReason(reason)}: {result.Detail}",
        { } reason => formatReason(reason),
    };

    private static string GetMajorMinor(string version) => string.Join('.', version.Split('.').Take(2));

    /// <summary>A load balancer has no member of its own. The one that last responded is not the one whose requests failed.</summary>
    private static string GetOwnMemberName(EndpointSnapshot endpoint, ClusterView view) =>
        endpoint.Kind == EndpointKind.Gateway ? "" : GetMemberName(endpoint, view);
}
