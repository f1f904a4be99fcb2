using EtcdProbeExporter.Etcd;

namespace EtcdProbeExporter.Health.Consensus;

/// <summary>
/// The member that acknowledged the highest revision. A load balancer may never lead to it again, so the member lists must show whether a
/// member that lacks this revision is in the same cluster.
/// </summary>
/// <param name="Members">The member list at the time of the write, or null if it was unknown.</param>
internal readonly record struct LastWriter(ulong Id, IReadOnlyList<ClusterMember>? Members)
{
    /// <summary>A new or restored cluster elects its first leader at this term. <c>--force-new-cluster</c> continues the old terms.</summary>
    private const ulong FirstTerm = 2;

    /// <summary>Whether no endpoint reaches this member, or did so last.</summary>
    public bool IsOutOfSight(ClusterView view) => !view.ReachedMemberIds.Contains(Id);

    /// <summary>Whether the reader has formed a cluster without this member, which may still be running.</summary>
    public bool IsLeftBehindBy(ulong readerId, ulong readerTerm, ClusterView view)
    {
        // Names are compared, because a member that was once replaced gets another ID when the whole cluster starts again.
        var id = Id;
        var name = Members?.FirstOrDefault(member => member.Id == id)?.Name;
        if (name is null || !IsOutOfSight(view) || view.MemberList is not { } list || list.Any(member => member.Name == name))
        {
            return false;
        }

        // When a cluster that grew from one member loses its data, that member starts alone and the others cannot join.
        var hasStartedOver = readerTerm <= FirstTerm && Members!.Any(member => member.Id == readerId);
        return !hasStartedOver;
    }
}
