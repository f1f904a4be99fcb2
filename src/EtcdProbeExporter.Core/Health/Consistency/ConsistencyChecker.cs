using EtcdProbeExporter.Common;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Health.Consensus;

namespace EtcdProbeExporter.Health.Consistency;

/// <summary>
/// Records acknowledged writes and reports later responses that contradict them. A write that timed out may or may not have been applied,
/// so it is ignored. All checks compare revisions, never values. Several exporters can therefore write the same keys without false
/// positives, because another writer only increases revisions. This class is not thread-safe.
/// <para>A suspected violation is held back until the members have been sampled again. If the whole cluster has regressed (see
/// <see cref="RegressionDetector"/>), or no other member has the revision that a read missed, the members agree. That is one rollback, and
/// all earlier acknowledgments are discarded, as they are if the cluster ID changes. Without Status,
/// <see cref="HeaderRegressionDetector"/> compares the members.</para>
/// </summary>
internal sealed class ConsistencyChecker
{
    /// <summary>
    /// The number of sample pairs in which two members must show the same revision difference at equal applied indexes. One pair is not
    /// enough, because Status does not read the revision and the index atomically (etcd server/etcdserver/api/v3rpc/maintenance.go,
    /// Status).
    /// </summary>
    private const int DivergenceThreshold = 3;

    /// <summary>
    /// After a suspected violation or restore has waited this many evaluations for a Status response, the response headers decide.
    /// Otherwise an etcd user who loses the permission for Status would never see a violation.
    /// </summary>
    private const int MaxEvaluationsWithoutStatus = 10;

    private readonly Dictionary<string, AcknowledgedWrites> _writesByKey = new(StringComparer.Ordinal);
    private readonly RegressionDetector _regressionDetector = new();
    private readonly HeaderRegressionDetector _headerDetector = new();
    private readonly Dictionary<(ulong, ulong), (long Offset, int Count, Instant Until)> _revisionOffsets = [];
    private readonly List<PendingViolation> _pendingViolations = [];

    /// <summary>The members whose reads have been stale ever since another member confirmed the revision that they missed.</summary>
    private readonly HashSet<ulong> _divergedMembers = [];

    private AcknowledgedWrites _writes = new();
    private IReadOnlyList<ClusterMember>? _memberList;
    private ulong? _clusterId;
    private LastWriter _lastWriter;
    private ulong _acknowledgedTerm;
    private int _evaluationsWithoutStatus;
    private bool _hasMemberGoneBack;

    /// <summary>Whether a suspected violation is waiting for an evaluation.</summary>
    public bool HasPendingViolations => _pendingViolations.Count > 0;

    /// <param name="response">The response header, which identifies the member and the revision.</param>
    /// <param name="key">The key that was written, or null if the request wrote no key (commit mode).</param>
    /// <param name="at">When the acknowledgment was received.</param>
    public void OnWriteAcknowledged(ResponseMetadata response, string? key, Instant at)
    {
        if (!IsThisCluster(response.ClusterId))
        {
            return;
        }

        if (response.Revision > _writes.GetHighestRevisionAt(at))
        {
            _lastWriter = new LastWriter(response.MemberId, _memberList);
        }

        _writes.Add(at, response.Revision);
        _acknowledgedTerm = Math.Max(_acknowledgedTerm, response.Term);
        if (key is not null)
        {
            if (!_writesByKey.TryGetValue(key, out var writes))
            {
                _writesByKey[key] = writes = new AcknowledgedWrites();
            }

            writes.Add(at, response.Revision);
        }
    }

    /// <param name="response">The response header, which identifies the member and the revision.</param>
    /// <param name="modRevision">The key's mod revision, or null if the key does not exist. A missing key is not a violation, because a
    /// user may have deleted it.</param>
    /// <param name="sentAt">When the read was sent.</param>
    /// <param name="receivedAt">When the response was received.</param>
    public void OnLinearizableRead(ResponseMetadata response, string key, long? modRevision, Instant sentAt, Instant receivedAt)
    {
        if (!IsThisCluster(response.ClusterId))
        {
            return;
        }

        var violation = FindViolation(response, key, modRevision, sentAt);
        _headerDetector.OnLinearizableRead(response, violation is not null, sentAt, receivedAt);
        if (violation is null)
        {
            _divergedMembers.Remove(response.MemberId);
            return;
        }

        var change = new SnapshotRestore(_acknowledgedTerm, response.Term, _writes.GetHighestRevisionAt(sentAt), response.Revision);
        var rollback = change.IsRollback ? change : null;
        _pendingViolations.Add(new PendingViolation(violation, receivedAt, response.MemberId, rollback, _lastWriter));
    }

    /// <summary>Processes the samples of one evaluation and returns the violations or the restore that they confirm.</summary>
    public ConsistencyResult Evaluate(ClusterView view)
    {
        _memberList = view.MemberList ?? _memberList;
        if (view.MainClusterId is not { } clusterId)
        {
            return ConsistencyResult.None;
        }

        if (_clusterId != clusterId)
        {
            Reset(view, clusterId);
            return ConsistencyResult.None;
        }

        if (view.Members.Count == 0)
        {
            return EvaluateWithoutStatus(view, clusterId);
        }

        _evaluationsWithoutStatus = 0;
        _headerDetector.Dismiss(); // Status is better evidence, because it includes the applied index.
        var (restore, violations) = _regressionDetector.Evaluate(view);
        _hasMemberGoneBack |= violations.Any(violation => violation.Kind == ViolationKind.RevisionRegression);
        var unconfirmed = _pendingViolations.Find(pending => IsMissingEverywhere(pending, view));
        if (unconfirmed is not null && IsLeftFromSplitBrain(unconfirmed, view))
        {
            Reset(view, clusterId);
            return new ConsistencyResult(violations, null);
        }

        if (restore is not null || unconfirmed is not null)
        {
            return StartNewHistory(view, clusterId, restore);
        }

        return _regressionDetector.IsUndecided
            ? new ConsistencyResult(violations, null)
            : new ConsistencyResult([.. violations, .. FindDivergences(view), .. TakeConfirmedViolations(view)], null);
    }

    /// <inheritdoc cref="RegressionDetector.ForgetUnprobed"/>
    public void ForgetUnprobed(IReadOnlyList<EndpointHealth> endpoints) => _regressionDetector.ForgetUnprobed(endpoints);

    private string GetName(ulong memberId) => MemberNames.Format(memberId, _memberList);

    private ConsistencyViolation? FindViolation(ResponseMetadata response, string key, long? modRevision, Instant sentAt)
    {
        var acknowledged = _writes.GetHighestRevisionAt(sentAt);
        if (response.Revision < acknowledged)
        {
            return new ConsistencyViolation(
                ViolationKind.StaleLinearizableRead,
                $"a linearizable read through member {GetName(response.MemberId)} returned revision {response.Revision}, but revision {acknowledged} had been acknowledged before the read began");
        }

        var writtenRevision = _writesByKey.TryGetValue(key, out var writes) ? writes.GetHighestRevisionAt(sentAt) : 0;
        return modRevision < writtenRevision
            ? new ConsistencyViolation(
                ViolationKind.LostWrite,
                $"member {GetName(response.MemberId)} returned {key} with mod revision {modRevision} at store revision {response.Revision}, but a write to that key had been acknowledged at revision {writtenRevision}")
            : null;
    }

    /// <summary>
    /// Evaluates the response headers. If Status was available before, the members may only have been down, as they all are during a
    /// snapshot restore. The evaluation then waits a limited time for Status to return.
    /// </summary>
    private ConsistencyResult EvaluateWithoutStatus(ClusterView view, ulong clusterId)
    {
        if (!_headerDetector.HasSuspicion && _pendingViolations.Count == 0)
        {
            return ConsistencyResult.None;
        }

        if (!_regressionDetector.IsEmpty && ++_evaluationsWithoutStatus < MaxEvaluationsWithoutStatus)
        {
            return ConsistencyResult.None;
        }

        if (view.MemberList is { Count: > 0 } members && _headerDetector.AreEarlierMembersGone(members))
        {
            return StartNewHistory(view, clusterId, restore: null);
        }

        var (isDecided, regression) = _headerDetector.Evaluate(view.QuorumSize);
        var isMissingEverywhere = isDecided && !_headerDetector.IsOldHistoryContinued && FindRollbackInReads() is not null;
        if (regression is not null || isMissingEverywhere)
        {
            return StartNewHistory(view, clusterId, regression);
        }

        if (!isDecided || _regressionDetector.IsUndecided)
        {
            return ConsistencyResult.None;
        }

        var result = new ConsistencyResult([.. _pendingViolations.Select(s => s.Violation)], null);
        _pendingViolations.Clear();
        _headerDetector.Dismiss();
        return result;
    }

    /// <summary>
    /// Whether every member that responds has been sampled since a stale read, and nothing confirms it. This needs no earlier sample of the
    /// members, whose IDs and permissions can be lost with the data.
    /// </summary>
    private static bool IsMissingEverywhere(PendingViolation pending, ClusterView view)
    {
        // After a load balancer has moved, the member list is still that of the previous member.
        var awaitsMemberList = !pending.Writer.IsProbed(view) && view.MemberListReceivedAt < pending.DetectedAt;
        return !awaitsMemberList && view.Members.All(sample => sample.SentAt >= pending.DetectedAt) && !pending.IsConfirmedBy(view);
    }

    /// <summary>
    /// Whether the read only missed the writes of another side, which has now stopped. That is how a split brain is repaired, and the
    /// remaining members have lost nothing. If only one remains, it is more likely the one that split off.
    /// </summary>
    private bool IsLeftFromSplitBrain(PendingViolation pending, ClusterView view)
    {
        var mayHaveLostData = _hasMemberGoneBack || _regressionDetector.IsUndecided || view.Members.Count == 1;
        return _divergedMembers.Contains(pending.MemberId) && !mayHaveLostData;
    }

    private SnapshotRestore? FindRollbackInReads() => _pendingViolations.Find(pending => pending.Rollback is not null)?.Rollback;

    /// <param name="restore">What the members' samples show, or null. New writes can pass the old revision before the next sample.</param>
    private ConsistencyResult StartNewHistory(ClusterView view, ulong clusterId, SnapshotRestore? restore)
    {
        if (restore is not { IsRollback: true })
        {
            restore = FindRollbackInReads() ?? restore;
        }

        Reset(view, clusterId);
        return new ConsistencyResult([], restore);
    }

    private void Reset(ClusterView view, ulong clusterId)
    {
        _clusterId = clusterId;
        _writes = new AcknowledgedWrites();
        _acknowledgedTerm = 0;
        _writesByKey.Clear();
        _revisionOffsets.Clear();
        _pendingViolations.Clear();
        _divergedMembers.Clear();
        _hasMemberGoneBack = false;
        _regressionDetector.Reset(view);
        _headerDetector.Reset();
        _evaluationsWithoutStatus = 0;
    }

    private IEnumerable<ConsistencyViolation> FindDivergences(ClusterView view)
    {
        var samples = view.Members.OrderBy(s => s.Status.MemberId).ToList();
        for (var i = 0; i < samples.Count; i++)
        {
            for (var j = i + 1; j < samples.Count; j++)
            {
                var a = samples[i].Status;
                var b = samples[j].Status;
                var pair = (a.MemberId, b.MemberId);
                var (previousOffset, count, until) = _revisionOffsets.GetValueOrDefault(pair);
                // A sample can be seen again.
                var isAlreadyCounted = count > 0 && (samples[i].SentAt <= until || samples[j].SentAt <= until);
                if (isAlreadyCounted || a.RaftAppliedIndex != b.RaftAppliedIndex || IsApplying(a) || IsApplying(b))
                {
                    continue; // This pair is inconclusive, but earlier observations still count.
                }

                var offset = a.Revision - b.Revision;
                count = offset != 0 && offset == previousOffset ? count + 1 : 1;
                _revisionOffsets[pair] = (offset, count, Instant.Max(samples[i].SentAt, samples[j].SentAt));
                if (count == DivergenceThreshold)
                {
                    yield return new ConsistencyViolation(
                        ViolationKind.RevisionDivergence,
                        $"members {GetName(a.MemberId)} and {GetName(b.MemberId)} have both applied entry {a.RaftAppliedIndex} but are at revisions {a.Revision} and {b.Revision}");
                }
            }
        }
    }

    // The revision changes while an entry is being applied, and the applied index only afterward. For an entry that deletes a million keys,
    // the gap spans many evaluations.
    private static bool IsApplying(MemberStatus status) => status.RaftIndex > status.RaftAppliedIndex;

    /// <summary>Removes and returns the pending violations that the view confirms.</summary>
    private List<ConsistencyViolation> TakeConfirmedViolations(ClusterView view)
    {
        var confirmed = _pendingViolations.Where(s => s.IsConfirmedBy(view)).ToList();
        confirmed.ForEach(s => _pendingViolations.Remove(s));
        _divergedMembers.UnionWith(confirmed.Where(s => s.Rollback is not null).Select(s => s.MemberId));
        return [.. confirmed.Select(s => s.Violation)];
    }

    private bool IsThisCluster(ulong clusterId) => (_clusterId ??= clusterId) == clusterId;

    /// <param name="MemberId">The member that served the read.</param>
    /// <param name="Rollback">What a stale read means if no other member has the missed revision. Null for any other violation.</param>
    private sealed record PendingViolation(
        ConsistencyViolation Violation, Instant DetectedAt, ulong MemberId, SnapshotRestore? Rollback, LastWriter Writer)
    {
        public bool IsConfirmedBy(ClusterView view) =>
            view.Members.Any(IsConfirmedBy) || (Rollback is not null && Writer.IsSeparateFrom(MemberId, view));

        private bool IsConfirmedBy(StatusSample sample)
        {
            if (sample.SentAt < DetectedAt)
            {
                return false;
            }

            return Rollback is null || (sample.Status.MemberId != MemberId && sample.Status.Revision >= Rollback.RevisionBefore);
        }
    }
}

/// <summary>What one evaluation confirmed: consistency violations, or a restore from a snapshot.</summary>
internal sealed record ConsistencyResult(IReadOnlyList<ConsistencyViolation> Violations, SnapshotRestore? Restore)
{
    public static readonly ConsistencyResult None = new([], null);
}

/// <summary>A violated guarantee, with a description of the expected and the observed values.</summary>
internal sealed record ConsistencyViolation(ViolationKind Kind, string Description)
{
    /// <summary>Whether the violation proves that reads or writes were served from two different histories.</summary>
    public bool BreaksLinearizability => Kind is ViolationKind.StaleLinearizableRead or ViolationKind.LostWrite;
}

/// <summary>
/// A restart of the whole cluster with another raft log, from a snapshot or with empty data directories. A restore that changes the
/// cluster ID does not count. The terms and revisions are the highest ones seen before and after the restart.
/// </summary>
internal sealed record SnapshotRestore(ulong TermBefore, ulong TermAfter, long RevisionBefore, long RevisionAfter)
{
    /// <summary>
    /// A lower bound on the number of lost revisions, because writes continue after the restore. Null if the revision did not decrease, as
    /// when the restore bumps it.
    /// </summary>
    public long? LostRevisions => RevisionAfter < RevisionBefore ? RevisionBefore - RevisionAfter : null;

    /// <summary>Whether the revision went back, so that acknowledged writes are gone and their revisions will be used again.</summary>
    public bool IsRollback => LostRevisions is not null;

    /// <summary>Formats the restore for display, as in <c>term 7 → 2, revision 270 → 36, at least 234 revisions lost</c>.</summary>
    public override string ToString() => $"term {TermBefore} → {TermAfter}, revision {RevisionBefore} → {RevisionAfter}{(LostRevisions is { } lost ? $", at least {lost} revisions lost" : "")}";
}
