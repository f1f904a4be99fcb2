using EtcdProbeExporter.Common;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Probes;

namespace EtcdProbeExporter.Verdicts.Consensus;

/// <summary>
/// Remembers acknowledged writes and reports later answers that contradict them. A write that timed out may have happened or not, and does
/// not count. Everything is judged by revision, never by value, so several exporters that write the same keys do not accuse each
/// other: a foreign write only makes revisions newer. Not safe for use by two threads at once.
/// <para>A finding is held back until the members have been asked again. If the whole cluster has gone back, it was restored from a
/// snapshot (<see cref="MemberHistory"/>): nothing that was acknowledged before counts any more. If it has another id, it is another
/// cluster.</para>
/// </summary>
internal sealed class ConsistencyChecker
{
    /// <summary>
    /// Pairs of answers in which two members must show the same difference at equal applied indexes: revision and index are not read at
    /// one instant (etcd server/etcdserver/api/v3rpc/maintenance.go, Status).
    /// </summary>
    private const int AnswersThatProveDivergence = 3;

    /// <summary>
    /// Rounds without any Status after which none will come: waiting longer would hide every violation from a user who may not ask for it.
    /// </summary>
    private const int RoundsThatProveSilence = 10;

    private readonly Dictionary<string, AcknowledgedWrites> _keys = new(StringComparer.Ordinal);
    private readonly MemberHistory _history = new();
    private readonly Dictionary<(ulong, ulong), (long Offset, int Answers, TimeSpan Until)> _offsets = [];
    private readonly List<Suspicion> _suspicions = [];
    private AcknowledgedWrites _writes = new();
    private ulong? _clusterId;
    private int _roundsWithoutStatus;

    /// <param name="answer">Who acknowledged, and at which revision.</param>
    /// <param name="key">The key that was written; null when the write was never carried out (commit mode).</param>
    /// <param name="at">When the acknowledgement was here.</param>
    public void Acknowledged(ResponseFacts answer, string? key, TimeSpan at)
    {
        if (!IsThisCluster(answer.ClusterId))
        {
            return;
        }

        _writes.Add(at, answer.Revision);
        if (key is not null)
        {
            if (!_keys.TryGetValue(key, out var writes))
            {
                _keys[key] = writes = new AcknowledgedWrites();
            }

            writes.Add(at, answer.Revision);
        }
    }

    /// <param name="answer">Who answered, and at which revision.</param>
    /// <param name="modRevision">Revision of the key's last change; null when the key is not there: a user may have deleted it.</param>
    /// <param name="started">When the read was sent.</param>
    /// <param name="ended">When the answer was here.</param>
    public void LinearizableRead(ResponseFacts answer, string key, long? modRevision, TimeSpan started, TimeSpan ended)
    {
        if (!IsThisCluster(answer.ClusterId))
        {
            return;
        }

        var acknowledged = _writes.NewestAt(started);
        if (answer.Revision < acknowledged)
        {
            Suspect(new Violation(
                ViolationKind.StaleLinearizableRead,
                $"a linearizable read through member {EtcdId.Format(answer.MemberId)} returned revision {answer.Revision}, but "
                + $"revision {acknowledged} had been acknowledged before the read began"));
            return;
        }

        var written = _keys.TryGetValue(key, out var writes) ? writes.NewestAt(started) : 0;
        if (modRevision < written)
        {
            Suspect(new Violation(
                ViolationKind.LostWrite,
                $"member {EtcdId.Format(answer.MemberId)} returned {key} with mod revision {modRevision} at store revision "
                + $"{answer.Revision}, but a write to that key had been acknowledged at revision {written}"));
        }

        void Suspect(Violation violation) => _suspicions.Add(new Suspicion(violation, ended));
    }

    /// <summary>Takes a round of samples, and returns what is certain now.</summary>
    public ConsistencyFindings Observe(ClusterView view)
    {
        if (view.MainClusterId is not { } cluster)
        {
            return ConsistencyFindings.None;
        }

        if (_clusterId != cluster)
        {
            Restart(view, cluster);
            return ConsistencyFindings.None;
        }

        var (restored, violations) = _history.Observe(view);
        if (restored is not null)
        {
            Restart(view, cluster);
            return new ConsistencyFindings([], restored);
        }

        return _history.Undecided
            ? new ConsistencyFindings(violations, null)
            : new ConsistencyFindings([.. violations, .. Divergences(view), .. Settled(view)], null);
    }

    private void Restart(ClusterView view, ulong cluster)
    {
        _clusterId = cluster;
        _writes = new AcknowledgedWrites();
        _keys.Clear();
        _offsets.Clear();
        _suspicions.Clear();
        _history.Restart(view);
    }

    private IEnumerable<Violation> Divergences(ClusterView view)
    {
        var voters = view.Members.OrderBy(s => s.Status.MemberId).ToList();
        for (var i = 0; i < voters.Count; i++)
        {
            for (var j = i + 1; j < voters.Count; j++)
            {
                var (a, b) = (voters[i].Status, voters[j].Status);
                var pair = (a.MemberId, b.MemberId);
                var (known, answers, until) = _offsets.GetValueOrDefault(pair);
                var isCounted = answers > 0 && (voters[i].Sent <= until || voters[j].Sent <= until); // in an earlier round
                if (isCounted || a.RaftAppliedIndex != b.RaftAppliedIndex || IsApplying(a) || IsApplying(b))
                {
                    continue; // nothing can be said; what was seen before still counts
                }

                var offset = a.Revision - b.Revision;
                answers = offset != 0 && offset == known ? answers + 1 : 1;
                _offsets[pair] = (offset, answers, voters[i].Sent.AtLeast(voters[j].Sent));
                if (answers == AnswersThatProveDivergence)
                {
                    yield return new Violation(
                        ViolationKind.RevisionDivergence,
                        $"members {EtcdId.Format(a.MemberId)} and {EtcdId.Format(b.MemberId)} have both applied entry {a.RaftAppliedIndex} "
                        + $"but are at revisions {a.Revision} and {b.Revision}");
                }
            }
        }
    }

    // The revision moves while an entry is applied, the index after it: with a million keys deleted by one entry that is many rounds.
    private static bool IsApplying(MemberStatus status) => status.RaftIndex > status.RaftAppliedIndex;

    /// <summary>
    /// Suspicions after which members have been asked, and the cluster is still what it was. Where Status is withheld they cannot be asked;
    /// where it was given before, the members are only away, as all of them are while a snapshot is restored.
    /// </summary>
    private List<Violation> Settled(ClusterView view)
    {
        _roundsWithoutStatus = view.Members.Count == 0 ? _roundsWithoutStatus + 1 : 0;
        var nobodyTells = view.Members.Count == 0 && (_history.KnowsNobody || _roundsWithoutStatus >= RoundsThatProveSilence);
        var settled = _suspicions.Where(s => nobodyTells || view.Members.Any(m => m.Sent >= s.At)).ToList();
        settled.ForEach(s => _suspicions.Remove(s));
        return [.. settled.Select(s => s.Violation)];
    }

    private bool IsThisCluster(ulong clusterId) => (_clusterId ??= clusterId) == clusterId;

    private sealed record Suspicion(Violation Violation, TimeSpan At);
}

/// <summary>What one round made certain: guarantees that were violated, or that the cluster was restored and begins anew.</summary>
internal sealed record ConsistencyFindings(IReadOnlyList<Violation> Violations, Restoration? Restored)
{
    public static readonly ConsistencyFindings None = new([], null);
}

/// <summary>One violated guarantee, and a sentence that says what was expected and what came.</summary>
internal sealed record Violation(ViolationKind Kind, string What)
{
    /// <summary>It proves that reads or writes were served by two histories at once.</summary>
    public bool BreaksLinearizability => Kind is ViolationKind.StaleLinearizableRead or ViolationKind.LostWrite;
}

/// <summary>A consistency guarantee of etcd that was violated; the label <c>kind</c>.</summary>
internal enum ViolationKind
{
    /// <summary>A linearizable read began after a write was acknowledged and answered from before that write.</summary>
    StaleLinearizableRead,

    /// <summary>The store is newer than an acknowledged write and has an older value under its key.</summary>
    LostWrite,

    /// <summary>The revision of one member went back.</summary>
    RevisionRegression,

    /// <summary>The applied term of one member went back.</summary>
    TermRegression,

    /// <summary>Two members have applied the same entries and do not agree how many changes these made.</summary>
    RevisionDivergence,

    /// <summary>Two members have different data at the same revision.</summary>
    HashMismatch,
}

/// <summary>
/// The whole cluster went back to an older state: it was restored from a snapshot. Terms and revisions are the highest that were seen
/// before and after. <see cref="Lost"/> is null where revisions do not show it (a restore may bump them).
/// </summary>
internal sealed record Restoration(ulong TermBefore, ulong TermAfter, long RevisionBefore, long RevisionAfter)
{
    /// <summary>How many revisions are gone; at least, since writes go on after the restore.</summary>
    public long? Lost => RevisionAfter < RevisionBefore ? RevisionBefore - RevisionAfter : null;

    /// <summary>For people: <c>term 7 → 2, revision 270 → 36, at least 234 revisions lost</c>.</summary>
    public override string ToString() => $"term {TermBefore} → {TermAfter}, revision {RevisionBefore} → "
        + $"{RevisionAfter}{(Lost is { } lost ? $", at least {lost} revisions lost" : "")}";
}

/// <summary>
/// Whether members hold the same data, by their hashes at one revision, and whose differ. The majority is right: what most members have was
/// committed. Pure.
/// </summary>
/// <param name="Members">Of how many a hash could be compared.</param>
/// <param name="Differing">Endpoints of those whose data are not those of most; empty: all agree, or nobody has a majority.</param>
/// <param name="AreSame">All that were compared agree.</param>
internal sealed record DataComparison(int Members, IReadOnlyList<string> Differing, bool AreSame)
{
    /// <summary>Null: there are not two hashes that could be compared.</summary>
    public static DataComparison? Of(IReadOnlyList<MemberHash> hashes)
    {
        var comparable = Comparable(hashes);
        if (comparable.Count < 2)
        {
            return null;
        }

        var most = comparable.GroupBy(h => h.Hash).MaxBy(g => g.Count())!;
        var isMajority = most.Count() > comparable.Count / 2;
        return new DataComparison(
            comparable.Count,
            isMajority ? [.. comparable.Where(h => h.Hash != most.Key).Select(h => h.Endpoint)] : [],
            most.Count() == comparable.Count);
    }

    /// <summary>What is to be said of hashes of that revision that differ; null: they do not.</summary>
    public static Violation? Mismatch(long revision, IReadOnlyList<MemberHash> hashes) => Of(hashes) is { AreSame: false }
        ? new Violation(
            ViolationKind.HashMismatch,
            $"data hashes differ at revision {revision}: {string.Join(", ", Comparable(hashes).Select(h => $"{h.Endpoint} {h.Hash:x8}"))}")
        : null;

    // Compaction changes a hash: only those with the compact revision that most of them have are compared.
    private static List<MemberHash> Comparable(IReadOnlyList<MemberHash> hashes) =>
        hashes.GroupBy(h => h.CompactRevision).MaxBy(g => g.Count())?.ToList() ?? [];
}
