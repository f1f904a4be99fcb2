using EtcdProbeExporter.Etcd;

namespace EtcdProbeExporter.Health.SplitBrain;

/// <summary>A member whose endpoint reports another cluster ID than the main cluster, or did so when it last responded.</summary>
/// <param name="Member">The member as a member list describes it. A restore gives it another ID.</param>
/// <param name="ClusterId">The cluster ID that the endpoint last reported, or null if it had no current status.</param>
internal sealed record SplitMember(ClusterMember Member, ulong? ClusterId)
{
    /// <summary>
    /// Returns whether the entry of a member list stands for this member. A member that is added again gets a new ID, and has only its
    /// peer URLs until it starts.
    /// </summary>
    public bool IsListedAs(ClusterMember entry) => entry.Id == Member.Id || entry.PeerUrls.Intersect(Member.PeerUrls).Any();
}
