using EtcdProbeExporter.Etcd;

namespace EtcdProbeExporter.Verdicts.Consensus;

/// <summary>
/// Detects members whose term or revision decreases, and distinguishes that from a restore of the whole cluster. A member's applied index
/// and term never decrease in normal operation.
/// <list type="bullet">
/// <item>A member has a <b>different raft log</b>, as after a snapshot restore, if its term decreased, if its applied index decreased by
/// more than half or by more than the revision explains, or if its revision was bumped. A restored log starts at an index of about the
/// member count, whatever its revision. One entry creates at most one revision (etcd server/etcdserver/apply), so a log that only lost its
/// tail loses index and revision together.</item>
/// <item>If a quorum of voting members has a different log and no member continues with the old one, the cluster was restored. Nothing is
/// reported for these members until that is decided.</item>
/// <item>If other members continue with the old log, the member that regressed has violated consistency.</item>
/// </list>
/// This class is not thread-safe.
/// </summary>
internal sealed class MemberHistory
{
    /// <summary>
    /// If the revision grows by this much more than the applied index, a restore bumped it. The usual bump is one billion (etcdutl snapshot
    /// restore).
    /// </summary>
    private const long BumpedBy = 1_000_000;

    private readonly Dictionary<ulong, MemberSample> _known = [];
    private readonly Dictionary<ulong, MemberSample> _back = [];

    /// <summary>Responses to requests sent before this time predate the restore and are ignored.</summary>
    private TimeSpan _restoredAt = TimeSpan.MinValue;

    /// <summary>Whether some member has a different log and it is not yet known whether the whole cluster was restored.</summary>
    public bool Undecided => _back.Count > 0;

    /// <summary>Whether no member has reported a revision since the last reset.</summary>
    public bool KnowsNobody => _known.Count == 0;

    /// <summary>Processes the samples of one evaluation and returns the restore or the violations that they prove.</summary>
    public (Restoration? Restored, IReadOnlyList<Violation> Violations) Observe(ClusterView view)
    {
        var violations = new List<Violation>();
        var advanced = new List<MemberSample>();
        foreach (var sample in view.Members.Where(s => s.Sent >= _restoredAt))
        {
            var id = sample.Status.MemberId;
            if (!_known.TryGetValue(id, out var known))
            {
                _known[id] = sample;
                continue;
            }

            if (sample.Sent < known.Received)
            {
                continue; // The member may have served two concurrent requests in either order.
            }

            if (IsAnotherLog(known.Status, sample.Status))
            {
                _back[id] = sample;
                continue;
            }

            _back.Remove(id);
            advanced.Add(sample);
            violations.AddRange(Regressions(known.Status, sample.Status));
            _known[id] = sample;
        }

        // A response received before the first sample of a different log was requested may predate the restore.
        if (_back.Count > 0 && advanced.Exists(s => s.Received > _back.Values.Min(b => b.Sent)))
        {
            foreach (var (id, sample) in _back)
            {
                violations.AddRange(Regressions(_known[id].Status, sample.Status));
                _known[id] = sample;
            }

            _back.Clear();
        }
        else if (_back.Count >= (view.QuorumSize ?? (_known.Count / 2) + 1))
        {
            return (Restored(), violations);
        }

        return (null, violations);
    }

    /// <summary>
    /// Discards the history and uses the current samples as the baseline. Samples older than the first sample of a different log are
    /// skipped, because those members have not been sampled since the restore.
    /// </summary>
    public void Restart(ClusterView view)
    {
        _restoredAt = _back.Count > 0 ? _back.Values.Min(b => b.Sent) : TimeSpan.MinValue;
        _known.Clear();
        _back.Clear();
        foreach (var sample in view.Members.Where(s => s.Sent >= _restoredAt))
        {
            _known[sample.Status.MemberId] = sample;
        }
    }

    internal static bool IsAnotherLog(MemberStatus before, MemberStatus now)
    {
        if (now.Term < before.Term)
        {
            return true;
        }

        var entries = (long)now.RaftAppliedIndex - (long)before.RaftAppliedIndex;
        var revisions = now.Revision - before.Revision;
        return entries < 0
            ? -entries > (long)before.RaftAppliedIndex / 2 || -revisions < -entries / 2
            : revisions - entries > BumpedBy;
    }

    private Restoration Restored() => new(
        _known.Values.Max(s => s.Status.Term),
        _back.Values.Max(s => s.Status.Term),
        _known.Values.Max(s => s.Status.Revision),
        _back.Values.Max(s => s.Status.Revision));

    private static IEnumerable<Violation> Regressions(MemberStatus before, MemberStatus now)
    {
        var member = EtcdId.Format(now.MemberId);
        if (now.Revision < before.Revision)
        {
            yield return new Violation(
                ViolationKind.RevisionRegression, $"the revision of member {member} decreased from {before.Revision} to {now.Revision}");
        }

        if (now.Term < before.Term)
        {
            yield return new Violation(
                ViolationKind.TermRegression, $"the applied term of member {member} decreased from {before.Term} to {now.Term}");
        }
    }
}

/// <summary>
/// Records acknowledged revisions with their times, to determine the revision that a read started at a given time must see. The history
/// covers one minute, which no read exceeds, plus the highest revision before that. Only revisions higher than all earlier ones are stored,
/// so the cost of a lookup or an insertion does not depend on the number of endpoints.
/// </summary>
internal sealed class AcknowledgedWrites
{
    private static readonly TimeSpan Kept = TimeSpan.FromMinutes(1);

    private readonly List<(TimeSpan At, long Revision)> _recent = []; // Times and revisions both ascend.
    private int _first; // Entries before this index have expired.
    private long _before;

    public void Add(TimeSpan at, long revision)
    {
        // Acknowledgments come from many threads and are occasionally out of order.
        var place = _recent.Count;
        while (place > _first && _recent[place - 1].At > at)
        {
            place--;
        }

        if (revision > RevisionBefore(place))
        {
            var next = place;
            while (next < _recent.Count && _recent[next].Revision <= revision)
            {
                next++;
            }

            _recent.RemoveRange(place, next - place);
            _recent.Insert(place, (at, revision));
        }

        while (_first < _recent.Count && at - _recent[_first].At > Kept)
        {
            _before = _recent[_first++].Revision;
        }

        if (_first > _recent.Count / 2)
        {
            _recent.RemoveRange(0, _first);
            _first = 0;
        }
    }

    /// <summary>Returns the highest revision acknowledged at or before <paramref name="time"/>, or 0 if there is none.</summary>
    public long NewestAt(TimeSpan time)
    {
        var (low, high) = (_first, _recent.Count);
        while (low < high)
        {
            var middle = (low + high) / 2;
            (low, high) = _recent[middle].At <= time ? (middle + 1, high) : (low, middle);
        }

        return RevisionBefore(low);
    }

    private long RevisionBefore(int place) => place > _first ? _recent[place - 1].Revision : _before;
}
