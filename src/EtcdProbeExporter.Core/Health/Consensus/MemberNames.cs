using EtcdProbeExporter.Etcd;

namespace EtcdProbeExporter.Health.Consensus;

/// <summary>
/// Chooses the display name of a member: its name, or its ID if it has no name yet. Every member started without --name is called
/// <c>default</c>, so members that share a name are shown by endpoint, or by ID if no endpoint is known.
/// </summary>
internal static class MemberNames
{
    public static string Format(ulong id, IReadOnlyList<ClusterMember>? list) =>
        list?.FirstOrDefault(m => m.Id == id) is { } member
            ? Format(member.Name, id, IsShared(member.Name, list) ? FindUniqueAddress(member, list) : null, list)
            : EtcdId.Format(id);

    // A claim has no name if it was recorded before the member list had one.
    public static string Format(LeaderClaim leader, IReadOnlyList<ClusterMember>? list) =>
        leader.MemberName.Length > 0 ? Format(leader.MemberName, leader.MemberId, leader.Endpoint, list) : Format(leader.MemberId, list);

    public static string Format(string name, ulong id, string? endpoint, IReadOnlyList<ClusterMember>? list) =>
        name.Length > 0 && !IsShared(name, list) ? name
        : name.Length > 0 && endpoint is { Length: > 0 } ? endpoint
        : EtcdId.Format(id);

    public static bool IsShared(string name, IReadOnlyList<ClusterMember>? list) => list is not null && list.Count(m => m.Name == name) > 1;

    // Only a URL that is unique in the list identifies a member. Several members may advertise localhost.
    private static string? FindUniqueAddress(ClusterMember member, IReadOnlyList<ClusterMember> list) =>
        member.ClientUrls.FirstOrDefault(url => list.Count(m => m.ClientUrls.Contains(url)) == 1) is { } uniqueUrl
            && Uri.TryCreate(uniqueUrl, UriKind.Absolute, out var uri) ? uri.Authority : null;
}
