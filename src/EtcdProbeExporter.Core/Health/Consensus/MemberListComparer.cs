using EtcdProbeExporter.Etcd;

namespace EtcdProbeExporter.Health.Consensus;

/// <summary>
/// Compares member lists by IDs, roles and client URLs, in any order. Names are ignored, because a newly added member has no name until it
/// starts, and getting one is not a membership change.
/// </summary>
internal sealed class MemberListComparer : IEqualityComparer<IReadOnlyList<ClusterMember>>
{
    public static readonly MemberListComparer Instance = new();

    public bool Equals(IReadOnlyList<ClusterMember>? x, IReadOnlyList<ClusterMember>? y)
    {
        if (ReferenceEquals(x, y))
        {
            return true;
        }

        if (x is null || y is null || x.Count != y.Count)
        {
            return false;
        }

        for (var i = 0; i < x.Count; i++)
        {
            if (!IsSame(x[i], y[i]) && !y.Any(m => IsSame(x[i], m))) // Members almost always use the same order.
            {
                return false;
            }
        }

        return true;
    }

    public int GetHashCode(IReadOnlyList<ClusterMember> obj)
    {
        var ids = 0UL;
        for (var i = 0; i < obj.Count; i++)
        {
            ids ^= obj[i].Id;
        }

        return ids.GetHashCode();
    }

    private static bool IsSame(ClusterMember a, ClusterMember b) => a.Id == b.Id && a.IsLearner == b.IsLearner
        && (a.ClientUrls.SequenceEqual(b.ClientUrls)
            || a.ClientUrls.Order(StringComparer.Ordinal).SequenceEqual(b.ClientUrls.Order(StringComparer.Ordinal)));
}
