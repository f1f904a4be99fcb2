using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Health.SplitBrain;

namespace EtcdProbeExporter.Health.Consensus;

/// <summary>
/// Chooses the display name of a member: its name, or its ID if it has no name yet. Every member started without --name is called
/// <c>default</c>, so members that share a name are shown by endpoint, or by ID if no endpoint is known.
/// </summary>
internal static class MemberNames
{
    public static string Format(ulong id, IReadOnlyList<ClusterMember>? list)
    {
        if (list?.FirstOrDefault(m => m.Id == id) is not { } member)
        {
            return EtcdId.Format(id);
        }

        var address = IsShared(member.Name, list) ? FindUniqueAddress(member, list) : null;
        return Format(member.Name, id, address, list);
    }

    /// <summary>etcd raises an alarm with the member ID 0 if it cannot tell which member is at fault.</summary>
    public static string Format(MemberAlarm alarm, IReadOnlyList<ClusterMember>? list) =>
        alarm.MemberId == 0 ? "the cluster" : Format(alarm.MemberId, list);

    // A claim has no name if it was recorded before the member list had one.
    public static string Format(LeaderClaim leader, IReadOnlyList<ClusterMember>? list) =>
        leader.MemberName.Length > 0 ? Format(leader.MemberName, leader.MemberId, leader.Endpoint, list) : Format(leader.MemberId, list);

    public static string Format(string name, ulong id, string? endpoint, IReadOnlyList<ClusterMember>? list)
    {
        if (name.Length == 0)
        {
            return EtcdId.Format(id);
        }

        if (!IsShared(name, list))
        {
            return name;
        }

        return string.IsNullOrEmpty(endpoint) ? EtcdId.Format(id) : endpoint;
    }

    public static bool IsShared(string name, IReadOnlyList<ClusterMember>? list) => list is not null && list.Count(m => m.Name == name) > 1;

    // Only a URL that is unique in the list identifies a member. Several members may advertise localhost.
    private static string? FindUniqueAddress(ClusterMember member, IReadOnlyList<ClusterMember> list) =>
        member.ClientUrls.FirstOrDefault(url => list.Count(m => m.ClientUrls.Contains(url)) == 1) is { } uniqueUrl
            && Uri.TryCreate(uniqueUrl, UriKind.Absolute, out var uri) ? uri.Authority : null;
}
