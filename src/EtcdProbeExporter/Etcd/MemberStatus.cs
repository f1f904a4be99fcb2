using System.Globalization;
using System.Text.Json;
using System.Text.Json.Serialization;
using EtcdProbeExporter.Etcd.Connection;
using Etcdserverpb;

namespace EtcdProbeExporter.Etcd;

/// <summary>
/// One member's response to <c>Status</c>. It reflects the member's local state, which may be stale. Sizes are in bytes.
/// <see cref="DbSizeQuota"/> is null before etcd 3.6, which is the first release to report it. <see cref="Leader"/> is 0 if the member has
/// no leader.
/// </summary>
internal sealed record MemberStatus
{
    /// <summary>The maximum number of alarms kept. There are two alarm types, and each can be raised once per member.</summary>
    public const int MaxAlarms = 24;

    private const int MaxErrors = 32;

    public required ulong ClusterId { get; init; }

    public required ulong MemberId { get; init; }

    public required long Revision { get; init; }

    public required string Version { get; init; }

    public required ulong Leader { get; init; }

    public required ulong Term { get; init; }

    /// <summary>The commit index known to this member.</summary>
    public required ulong RaftIndex { get; init; }

    public required ulong RaftAppliedIndex { get; init; }

    public required long DbSize { get; init; }

    public required long DbSizeInUse { get; init; }

    public required long? DbSizeQuota { get; init; }

    /// <summary>
    /// The schema version of the database file, such as "3.6.0". It is null before etcd 3.6 and until the version has been determined.
    /// </summary>
    public string? StorageVersion { get; init; }

    /// <summary>
    /// The version that the cluster is being downgraded to. It is null if no downgrade is in progress, and before etcd 3.6.
    /// </summary>
    public string? DowngradeTarget { get; init; }

    public required bool IsLearner { get; init; }

    public required IReadOnlyList<string> Errors { get; init; }

    public required IReadOnlyList<MemberAlarm> Alarms { get; init; }

    public bool HasLeader => Leader != 0;

    /// <summary>
    /// Whether the member reports itself as the leader. Two members can do so at once, because a stalled leader cannot step down.
    /// </summary>
    public bool ClaimsLeadership => Leader != 0 && Leader == MemberId;

    /// <summary>Converts a response. Returns null if the response has no header, because the member then cannot be identified.</summary>
    public static MemberStatus? From(StatusResponse response)
    {
        if (response.Header is not { } header)
        {
            return null;
        }

        return new MemberStatus
        {
            ClusterId = header.ClusterId,
            MemberId = header.MemberId,
            Revision = header.Revision,
            Version = UntrustedText.Sanitize(response.Version, UntrustedText.MaxNameLength),
            Leader = response.Leader,
            Term = response.RaftTerm,
            RaftIndex = response.RaftIndex,
            RaftAppliedIndex = response.RaftAppliedIndex,
            DbSize = response.DbSize,
            DbSizeInUse = response.DbSizeInUse,
            DbSizeQuota = response.DbSizeQuota > 0 ? response.DbSizeQuota : null,
            StorageVersion = response.StorageVersion.Length > 0
                ? UntrustedText.Sanitize(response.StorageVersion, UntrustedText.MaxNameLength) : null,
            DowngradeTarget = response.DowngradeInfo is { Enabled: true } downgrade
                ? UntrustedText.Sanitize(downgrade.TargetVersion, UntrustedText.MaxNameLength)
                : null,
            IsLearner = response.IsLearner,
            Errors = [.. response.Errors.Take(MaxErrors).Select(line => UntrustedText.Sanitize(line, UntrustedText.MaxLength))],
            Alarms = [.. response.Errors.Select(MemberAlarm.Parse).OfType<MemberAlarm>().Distinct().Take(MaxAlarms)],
        };
    }
}

/// <summary>
/// One endpoint's status, which was accurate at some instant between <see cref="SentAt"/> and <see cref="ReceivedAt"/>. Both times are on
/// the same monotonic clock, which has an arbitrary origin.
/// </summary>
internal sealed record StatusSample(string Endpoint, MemberStatus Status, TimeSpan SentAt, TimeSpan ReceivedAt);

/// <summary>
/// An active alarm and the member that it applies to. The member ID is 0 if the alarm names no member, which can happen with CORRUPT.
/// </summary>
internal readonly record struct MemberAlarm(AlarmKind Kind, ulong MemberId)
{
    /// <summary>The name that etcd uses for the alarm.</summary>
    public string Label => Kind == AlarmKind.NoSpace ? "NOSPACE" : "CORRUPT";

    /// <summary>
    /// Parses one entry of <c>Status.errors</c>, such as <c>memberID:123 alarm:NOSPACE </c>. The spacing of the protobuf text format is not
    /// stable, so only the alarm name and the digits after <c>memberID:</c> are matched. Returns null if the entry is not an alarm.
    /// </summary>
    public static MemberAlarm? Parse(string error)
    {
        if (error.Contains("NOSPACE", StringComparison.Ordinal))
        {
            return new MemberAlarm(AlarmKind.NoSpace, ParseMemberId(error));
        }

        return error.Contains("CORRUPT", StringComparison.Ordinal) ? new MemberAlarm(AlarmKind.Corrupt, ParseMemberId(error)) : null;
    }

    private static ulong ParseMemberId(string error)
    {
        const string Name = "memberID:";
        var start = error.IndexOf(Name, StringComparison.Ordinal);
        if (start < 0)
        {
            return 0;
        }

        var digits = error.AsSpan(start + Name.Length).TrimStart();
        var length = digits.IndexOfAnyExceptInRange('0', '9');
        return ulong.TryParse(length < 0 ? digits : digits[..length], NumberStyles.None, CultureInfo.InvariantCulture, out var id) ? id : 0;
    }
}

/// <summary>
/// The etcd alarm types (api/etcdserverpb/rpc.proto, AlarmType). Either alarm blocks all writes until an operator disarms it.
/// </summary>
internal enum AlarmKind
{
    NoSpace,
    Corrupt,
}

/// <summary>
/// The header fields that identify the sender of a response. <paramref name="Term"/> is the term of the last entry that the member applied,
/// not the current raft term (etcd server/etcdserver/server.go, setTerm in apply). It is stale on a member that has stopped applying
/// entries.
/// </summary>
internal sealed record ResponseMetadata(ulong ClusterId, ulong MemberId, long Revision, ulong Term)
{
    /// <summary>
    /// The error for a put, transaction, range or status response without a header. etcd always sets the header
    /// (server/etcdserver/api/v3rpc/header.go, fill, and earlier in apply.go), and compatible servers such as kine send an empty one.
    /// </summary>
    public const string MissingHeaderMessage = "the response has no etcd response header; the server may not be etcd";

    /// <summary>The evidence from a put or linearizable read that a member served, or null if the response proves nothing.</summary>
    public KeyEvidence? Evidence { get; init; }

    /// <summary>Converts a header. Returns null if there is none, which is possible for alarm and member list responses.</summary>
    public static ResponseMetadata? From(ResponseHeader? header, KeyEvidence? evidence = null) => header is null
        ? null
        : new ResponseMetadata(header.ClusterId, header.MemberId, header.Revision, header.RaftTerm) { Evidence = evidence };

    /// <summary>
    /// Returns the cluster ID reported by the most members. The first ID wins a tie, so that the result does not flap between two.
    /// </summary>
    public static ulong? FindMostCommonClusterId(IEnumerable<ResponseMetadata> responses) => responses
        .GroupBy(f => f.ClusterId)
        .OrderByDescending(g => g.Select(f => f.MemberId).Distinct().Count())
        .FirstOrDefault()?.Key;
}

/// <summary>The result of a successful put or linearizable read, which later reads must be consistent with.</summary>
/// <param name="Key">The key that was written or read, or null for a no-op write (commit mode).</param>
/// <param name="ModRevision">For a read, the key's mod revision, or null if the key does not exist.</param>
internal readonly record struct KeyEvidence(string? Key, long? ModRevision);

/// <summary>
/// An entry in the member list. <see cref="Name"/> and <see cref="ClientUrls"/> are empty if the member was added but never started.
/// </summary>
internal sealed record ClusterMember(ulong Id, string Name, IReadOnlyList<string> ClientUrls, bool IsLearner)
{
    /// <summary>The maximum number of members kept. Real clusters are far smaller, and etcd recommends at most seven members.</summary>
    public const int MaxMembers = 256;

    private const int MaxUrls = 16;

    /// <summary>The URLs at which peers reach this member.</summary>
    public IReadOnlyList<string> PeerUrls { get; init; } = [];

    public bool NeverStarted => Name.Length == 0 && ClientUrls.Count == 0;

    /// <summary>Returns whether one of the member's client URLs has the given host and port.</summary>
    public bool Advertises(string authority) => ClientUrls.Any(url =>
        Uri.TryCreate(url, UriKind.Absolute, out var uri) && string.Equals(uri.Authority, authority, StringComparison.OrdinalIgnoreCase));

    public static ClusterMember From(Member member) => new(
        member.ID, UntrustedText.Sanitize(member.Name, UntrustedText.MaxNameLength), LimitUrls(member.ClientURLs), member.IsLearner)
    {
        PeerUrls = LimitUrls(member.PeerURLs),
    };

    /// <summary>Converts a member list, keeping at most <see cref="MaxMembers"/> entries.</summary>
    public static IReadOnlyList<ClusterMember> FromList(IEnumerable<Member> members) => [.. members.Take(MaxMembers).Select(From)];

    private static IReadOnlyList<string> LimitUrls(IEnumerable<string> urls) =>
        [.. urls.Where(url => url.Length <= UntrustedText.MaxUrlLength).Take(MaxUrls)];
}

/// <summary>
/// A member or cluster ID, formatted as in etcd's logs and metrics: lowercase hexadecimal without padding. It is never used as a JSON
/// number or a sample value, because a double loses the low bits of a 64-bit ID.
/// </summary>
[JsonConverter(typeof(EtcdIdConverter))]
internal readonly record struct EtcdId(ulong Value)
{
    public static EtcdId? FromNullable(ulong? id) => id is { } known ? new(known) : null;

    public static string Format(ulong id) => id.ToString("x");

    public override string ToString() => Format(Value);
}

internal sealed class EtcdIdConverter : JsonConverter<EtcdId>
{
    public override EtcdId Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options) =>
        ulong.TryParse(reader.GetString(), NumberStyles.AllowHexSpecifier, CultureInfo.InvariantCulture, out var id)
            ? new EtcdId(id)
            : throw new JsonException("an etcd ID must be a hexadecimal string");

    public override void Write(Utf8JsonWriter writer, EtcdId value, JsonSerializerOptions options) =>
        writer.WriteStringValue(value.ToString());
}
