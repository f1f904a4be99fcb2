using EtcdProbeExporter.Common;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Health.Consensus;

namespace EtcdProbeExporter.Health.Consistency;

/// <summary>
/// Detects members whose term or revision decreases, and distinguishes that from a restore of the whole cluster. A member's applied index
/// and term never decrease in normal operation.
/// <list type="bullet">
/// <item>A member has a <b>different raft log</b> if its term, applied index or revision decreased by any amount, or if its revision was
/// bumped. One entry creates at most one revision (etcd server/etcdserver/apply).</item>
/// <item>If a quorum of voting members has a different log and no member continues with the old one, the cluster was restored. Nothing is
/// reported for these members until that is decided.</item>
/// <item>If other members continue with the old log, the member that regressed has violated consistency.</item>
/// </list>
/// This class is not thread-safe.
/// </summary>
internal sealed class RegressionDetector
{
    /// <summary>
    /// If the revision grows by this much more than the applied index, a restore bumped it. The usual bump is one billion (etcdutl snapshot
    /// restore).
    /// </summary>
    public const long RevisionBumpThreshold = 1_000_000;

    private readonly Dictionary<ulong, StatusSample> _baselines = [];
    private readonly Dictionary<ulong, StatusSample> _regressed = [];

    /// <summary>Responses to requests sent before this time predate the restore and are ignored.</summary>
    private Instant? _restoredAt;

    /// <summary>Whether some member has a different log and it is not yet known whether the whole cluster was restored.</summary>
    public bool IsUndecided => _regressed.Count > 0;

    /// <summary>Whether no member has reported a revision since the last reset.</summary>
    public bool IsEmpty => _baselines.Count == 0;

    /// <summary>Processes the samples of one evaluation and returns the restore or the violations that they prove.</summary>
    public (SnapshotRestore? Restore, IReadOnlyList<ConsistencyViolation> Violations) Evaluate(ClusterView view)
    {
        var violations = new List<ConsistencyViolation>();
        var advanced = new List<StatusSample>();
        foreach (var sample in view.Members.Where(IsAfterRestore))
        {
            var id = sample.Status.MemberId;
            if (!_baselines.TryGetValue(id, out var baseline))
            {
                _baselines[id] = sample;
                continue;
            }

            if (sample.SentAt < baseline.ReceivedAt)
            {
                continue; // The member may have served two concurrent requests in either order.
            }

            if (IsDifferentRaftLog(baseline.Status, sample.Status))
            {
                _regressed[id] = sample;
                continue;
            }

            _regressed.Remove(id);
            advanced.Add(sample);
            _baselines[id] = sample;
        }

        if (_regressed.Count > 0 && advanced.Exists(ContinuesOldLog))
        {
            foreach (var (id, sample) in _regressed)
            {
                violations.AddRange(FindRegressions(_baselines[id].Status, sample.Status, view));
                _baselines[id] = sample;
            }

            _regressed.Clear();
        }
        else if (HasQuorumRegressed(view))
        {
            return (CreateRestore(), violations);
        }

        ForgetRemovedMembers(view);
        return (null, violations);
    }

    /// <summary>
    /// Discards the history and uses the current samples as the baseline. Samples older than the first sample of a different log are
    /// skipped, because those members have not been sampled since the restore.
    /// </summary>
    public void Reset(ClusterView view)
    {
        _restoredAt = _regressed.Count > 0 ? _regressed.Values.Min(b => b.SentAt) : null;
        _baselines.Clear();
        _regressed.Clear();
        foreach (var sample in view.Members.Where(IsAfterRestore))
        {
            _baselines[sample.Status.MemberId] = sample;
        }
    }

    /// <summary>Forgets the members that a reload has left without an endpoint, because they can never confirm a restore.</summary>
    public void ForgetUnprobed(IReadOnlyList<EndpointHealth> endpoints)
    {
        foreach (var (id, baseline) in _baselines.ToList())
        {
            if (!endpoints.Any(endpoint => endpoint.Label == baseline.Endpoint || endpoint.LastMemberId == id))
            {
                _baselines.Remove(id);
                _regressed.Remove(id);
            }
        }
    }

    internal static bool IsDifferentRaftLog(MemberStatus previous, MemberStatus current)
    {
        var indexDelta = (long)current.RaftAppliedIndex - (long)previous.RaftAppliedIndex;
        var revisionDelta = current.Revision - previous.Revision;
        var hasDecreased = current.Term < previous.Term || indexDelta < 0 || revisionDelta < 0;
        return hasDecreased || revisionDelta - indexDelta > RevisionBumpThreshold;
    }

    /// <summary>If a load balancer reaches a removed member again, its new log says nothing about the cluster that it left.</summary>
    private void ForgetRemovedMembers(ClusterView view)
    {
        if (view.MemberList is not { } list || IsUndecided)
        {
            return;
        }

        foreach (var id in _baselines.Keys.Except(list.Select(member => member.Id)).Except(view.ReachedMemberIds).ToList())
        {
            _baselines.Remove(id);
        }
    }

    private bool ContinuesOldLog(StatusSample sample)
    {
        // A response received before the first sample of a different log was requested may predate the restore.
        var isLater = sample.ReceivedAt > _regressed.Values.Min(regressed => regressed.SentAt);

        // A member that has a new ID, or that was last sampled before the snapshot, advances on the new log too.
        var hasOldRevision = sample.Status.Revision >= _regressed.Keys.Min(id => _baselines[id].Status.Revision);
        return isLater && hasOldRevision;
    }

    private bool HasQuorumRegressed(ClusterView view)
    {
        var quorumSize = view.QuorumSize ?? (_baselines.Count / 2) + 1;
        if (_regressed.Count >= quorumSize)
        {
            return true;
        }

        // An exporter may probe fewer members than a quorum. If they have a leader, a quorum shares their log. Endpoints are compared,
        // because a load balancer or a replacement leaves the baselines of members that are no longer sampled.
        var unchanged = _baselines.Values.Select(sample => sample.Endpoint).Except(_regressed.Values.Select(sample => sample.Endpoint));
        var haveAllRegressed = _regressed.Count > 0 && !unchanged.Any();
        return haveAllRegressed && _regressed.Values.All(sample => sample.Status.HasLeader);
    }

    private bool IsAfterRestore(StatusSample sample) => _restoredAt is not { } restoredAt || sample.SentAt >= restoredAt;

    private SnapshotRestore CreateRestore() => new(
        _regressed.Keys.Max(id => _baselines[id].Status.Term),
        _regressed.Values.Max(s => s.Status.Term),
        _baselines.Values.Max(s => s.Status.Revision),
        _regressed.Values.Max(s => s.Status.Revision));

    private static IEnumerable<ConsistencyViolation> FindRegressions(MemberStatus previous, MemberStatus current, ClusterView view)
    {
        var member = MemberNames.Format(current.MemberId, view.MemberList);
        if (current.Revision < previous.Revision)
        {
            yield return new ConsistencyViolation(
                ViolationKind.RevisionRegression,
                $"the revision of member {member} decreased from {previous.Revision} to {current.Revision}");
        }

        if (current.Term < previous.Term)
        {
            yield return new ConsistencyViolation(
                ViolationKind.TermRegression, $"the applied term of member {member} decreased from {previous.Term} to {current.Term}");
        }
    }
}
