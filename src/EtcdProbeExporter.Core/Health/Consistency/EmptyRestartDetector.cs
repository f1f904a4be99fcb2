using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Health.Consensus;

namespace EtcdProbeExporter.Health.Consistency;

/// <summary>
/// Detects a cluster that returns without its data and with a new cluster ID, as a container does that gets another peer address and no
/// volume. A restore with a new token changes the ID too, but has the snapshot's revisions. This class is not thread-safe.
/// </summary>
internal sealed class EmptyRestartDetector
{
    /// <summary>A restored cluster can deny Status for good. An empty one has no users, and so denies nothing.</summary>
    private const int MaxEvaluationsWithoutStatus = 10;

    private (ulong ClusterId, ulong Term, long Revision)? _latest;
    private int _evaluationsWithoutStatus;

    /// <summary>Whether the cluster ID has changed, and no member has reported its status since.</summary>
    public bool NeedsStatusRefresh => _evaluationsWithoutStatus > 0;

    /// <summary>Processes the view of one evaluation, and returns the rollback that it shows, or null.</summary>
    public SnapshotRestore? Update(ClusterView view, IEnumerable<LastResponse> responses)
    {
        if (view is not { MainClusterId: { } id, MaxTerm: { } term, MaxRevision: { } revision })
        {
            return null;
        }

        var before = _latest ?? (id, term, revision);
        var hasNewId = before.ClusterId != id;
        if (hasNewId && view.Members.Count == 0 && ++_evaluationsWithoutStatus < MaxEvaluationsWithoutStatus)
        {
            return null;
        }

        _latest = (id, term, revision);
        _evaluationsWithoutStatus = 0;

        // The ID also changes if a wrong address was the first to respond. No address then goes from one cluster to the other.
        var isReplaced = hasNewId && responses.Any(response => response.ClusterId == id && response.FormerClusterId == before.ClusterId);
        var change = new SnapshotRestore(before.Term, term, before.Revision, revision);
        return isReplaced && change.IsRollback && view.Members.Any(member => HasStartedEmpty(member.Status, view)) ? change : null;
    }

    /// <summary>
    /// A new raft log begins with an entry for each member, and each later entry creates at most one revision. A restore begins a new log
    /// too, but keeps the revision (etcd etcdutl/snapshot/v3_snapshot.go, saveWALAndSnap).
    /// </summary>
    private static bool HasStartedEmpty(MemberStatus status, ClusterView view) =>
        status.Revision + (view.MemberList?.Count ?? 1) < (long)status.RaftIndex;
}
