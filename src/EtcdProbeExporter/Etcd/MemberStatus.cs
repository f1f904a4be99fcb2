using System.Globalization;
using System.Text.Json;
using System.Text.Json.Serialization;
using EtcdProbeExporter.Etcd.Connection;
using Etcdserverpb;

namespace EtcdProbeExporter.Etcd;

/// <summary>
/// One member's answer to <c>Status</c>: local knowledge, which may be old. Sizes are bytes; <see cref="DbSizeQuota"/> is null before
/// etcd 3.6, which does not report it. <see cref="Leader"/> is 0 when the member sees none.
/// </summary>
internal sealed record MemberStatus
{
    /// <summary>There are two kinds of alarm, each once per member.</summary>
    public const int MostAlarms = 24;

    private const int MostErrors = 32;

    public required ulong ClusterId { get; init; }

    public required ulong MemberId { get; init; }

    public required long Revision { get; init; }

    public required string Version { get; init; }

    public required ulong Leader { get; init; }

    public required ulong Term { get; init; }

    /// <summary>The commit index this member knows of.</summary>
    public required ulong RaftIndex { get; init; }

    public required ulong RaftAppliedIndex { get; init; }

    public required long DbSize { get; init; }

    public required long DbSizeInUse { get; init; }

    public required long? DbSizeQuota { get; init; }

    /// <summary>Layout of the database file, "3.6.0"; null before etcd 3.6, and where it is not settled yet.</summary>
    public string? StorageVersion { get; init; }

    /// <summary>The version that the cluster is being downgraded to; null while no downgrade is under way, and before etcd 3.6.</summary>
    public string? DowngradeTarget { get; init; }

    public required bool IsLearner { get; init; }

    public required IReadOnlyList<string> Errors { get; init; }

    public required IReadOnlyList<MemberAlarm> Alarms { get; init; }

    public bool HasLeader => Leader != 0;

    /// <summary>The member's own claim. Two members may claim at once: a stalled leader cannot step down.</summary>
    public bool ClaimsLeadership => Leader != 0 && Leader == MemberId;

    /// <summary>Null when the answer has no header: then it says not even who gave it.</summary>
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
            Version = PeerText.Clean(response.Version, PeerText.LongestName),
            Leader = response.Leader,
            Term = response.RaftTerm,
            RaftIndex = response.RaftIndex,
            RaftAppliedIndex = response.RaftAppliedIndex,
            DbSize = response.DbSize,
            DbSizeInUse = response.DbSizeInUse,
            DbSizeQuota = response.DbSizeQuota > 0 ? response.DbSizeQuota : null,
            StorageVersion = response.StorageVersion.Length > 0 ? PeerText.Clean(response.StorageVersion, PeerText.LongestName) : null,
            DowngradeTarget = response.DowngradeInfo is { Enabled: true } downgrade
                ? PeerText.Clean(downgrade.TargetVersion, PeerText.LongestName)
                : null,
            IsLearner = response.IsLearner,
            Errors = [.. response.Errors.Take(MostErrors).Select(line => PeerText.Clean(line, PeerText.MaxLength))],
            Alarms = [.. response.Errors.Select(MemberAlarm.Parse).OfType<MemberAlarm>().Distinct().Take(MostAlarms)],
        };
    }
}

/// <summary>
/// One endpoint's answer to Status, and the span in which it was given: it was true at some instant between <see cref="Sent"/> and
/// <see cref="Received"/> (on one monotonic clock, from an arbitrary start).
/// </summary>
internal sealed record MemberSample(string Endpoint, MemberStatus Status, TimeSpan Sent, TimeSpan Received);

/// <summary>An active alarm and the member it names (0 when the alarm names none, as CORRUPT may).</summary>
internal readonly record struct MemberAlarm(AlarmKind Kind, ulong MemberId)
{
    /// <summary>etcd's own word for the alarm.</summary>
    public string Label => Kind == AlarmKind.NoSpace ? "NOSPACE" : "CORRUPT";

    /// <summary>
    /// Reads one line of <c>Status.errors</c>, e.g. <c>memberID:123 alarm:NOSPACE </c>. That is protobuf's text form, whose spacing is
    /// not stable, so only the alarm's name and the digits after <c>memberID:</c> are looked for. Null: the line names no alarm.
    /// </summary>
    public static MemberAlarm? Parse(string error)
    {
        if (error.Contains("NOSPACE", StringComparison.Ordinal))
        {
            return new MemberAlarm(AlarmKind.NoSpace, MemberIdIn(error));
        }

        return error.Contains("CORRUPT", StringComparison.Ordinal) ? new MemberAlarm(AlarmKind.Corrupt, MemberIdIn(error)) : null;
    }

    private static ulong MemberIdIn(string error)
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
/// etcd's alarms (api/etcdserverpb/rpc.proto, AlarmType). Either one stops all writes to the cluster until disarmed by hand.
/// </summary>
internal enum AlarmKind
{
    NoSpace,
    Corrupt,
}

/// <summary>
/// What every answer says about who gave it. <paramref name="Term"/> is the term of the last entry this member applied, not raft's
/// current one (etcd server/etcdserver/server.go, setTerm in apply); it stays old on a member that does not apply.
/// </summary>
internal sealed record ResponseFacts(ulong ClusterId, ulong MemberId, long Revision, ulong Term)
{
    /// <summary>
    /// Said of an answer to a put, a transaction, a range or a status call that has no header: every etcd fills it in (server/etcdserver/
    /// api/v3rpc/header.go, fill, and apply.go before it), and what only resembles etcd (kine) sends an empty one.
    /// </summary>
    public const string Missing = "the response has no etcd response header; the server may not be etcd";

    /// <summary>Of a put or a linearizable get that was answered by a member; null: it proves nothing.</summary>
    public KeyEvidence? Evidence { get; init; }

    /// <summary>Null when the answer carried no header, as those about alarms and members may not.</summary>
    public static ResponseFacts? From(ResponseHeader? header, KeyEvidence? evidence = null) => header is null
        ? null
        : new ResponseFacts(header.ClusterId, header.MemberId, header.Revision, header.RaftTerm) { Evidence = evidence };

    /// <summary>The cluster that most members answer for; among equals the first, so that a lone pair does not flip.</summary>
    public static ulong? MostShown(IEnumerable<ResponseFacts> answers) => answers
        .GroupBy(f => f.ClusterId)
        .OrderByDescending(g => g.Select(f => f.MemberId).Distinct().Count())
        .FirstOrDefault()?.Key;
}

/// <summary>What a successful put or linearizable get lets one demand of later reads.</summary>
/// <param name="Key">The key that was written or read; null for a write that was never carried out (commit mode).</param>
/// <param name="ModRevision">Of a read: the revision of the key's last change, null when the key is not there.</param>
internal readonly record struct KeyEvidence(string? Key, long? ModRevision);

/// <summary>
/// One row of a member list. <see cref="Name"/> and <see cref="ClientUrls"/> are empty for a member that was added and never started.
/// </summary>
internal sealed record ClusterMember(ulong Id, string Name, IReadOnlyList<string> ClientUrls, bool IsLearner)
{
    /// <summary>Raft clusters have some ten members; etcd advises seven at most.</summary>
    public const int MostMembers = 256;

    private const int MostUrls = 16;

    /// <summary>Where the other members reach it.</summary>
    public IReadOnlyList<string> PeerUrls { get; init; } = [];

    public bool NeverStarted => Name.Length == 0 && ClientUrls.Count == 0;

    /// <summary>Whether one of its addresses for clients has this host and port.</summary>
    public bool Advertises(string authority) => ClientUrls.Any(url =>
        Uri.TryCreate(url, UriKind.Absolute, out var uri) && string.Equals(uri.Authority, authority, StringComparison.OrdinalIgnoreCase));

    public static ClusterMember From(Member member) => new(
        member.ID, PeerText.Clean(member.Name, PeerText.LongestName), Bounded(member.ClientURLs), member.IsLearner)
    {
        PeerUrls = Bounded(member.PeerURLs),
    };

    /// <summary>What is kept of a member list.</summary>
    public static IReadOnlyList<ClusterMember> ListFrom(IEnumerable<Member> members) => [.. members.Take(MostMembers).Select(From)];

    private static IReadOnlyList<string> Bounded(IEnumerable<string> urls) =>
        [.. urls.Where(url => url.Length <= PeerText.LongestUrl).Take(MostUrls)];
}

/// <summary>
/// A member's or a cluster's id, written as etcd prints it in its logs and metrics: lower-case hex without padding. Never a number in JSON
/// and never a sample value: a double loses the low bits of a 64-bit id.
/// </summary>
[JsonConverter(typeof(EtcdIdConverter))]
internal readonly record struct EtcdId(ulong Value)
{
    public static EtcdId? Of(ulong? id) => id is { } known ? new(known) : null;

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
