using System.Globalization;

namespace EtcdProbeExporter.Etcd;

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

        var rest = error.AsSpan(start + Name.Length).TrimStart();
        var end = rest.IndexOfAnyExceptInRange('0', '9');
        var digits = end < 0 ? rest : rest[..end];
        return ulong.TryParse(digits, NumberStyles.None, CultureInfo.InvariantCulture, out var id) ? id : 0;
    }
}
