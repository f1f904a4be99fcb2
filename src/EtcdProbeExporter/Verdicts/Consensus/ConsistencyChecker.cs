using EtcdProbeExporter.Common;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Probes;

namespace EtcdProbeExporter.Verdicts.Consensus;

/// <summary>
/// Records acknowledged writes and reports later responses that contradict them. A write that timed out may or may not have been applied,
/// so it is ignored. All checks compare revisions, never values. Several exporters can therefore write the same keys without false
/// positives, because another writer only increases revisions. This class is not thread-safe.
/// <para>A suspected violation is held back until the members have been sampled again. If the whole cluster has regressed, it was restored
/// from a snapshot (see <see cref="MemberHistory"/>) and all earlier acknowledgments are discarded. The same happens if the cluster ID
/// changes.</para>
/// </summary>
internal sealed class ConsistencyChecker
{
    /// <summary>
    /// The number of sample pairs in which two members must show the same revision difference at equal applied indexes. One pair is not
    /// enough, because Status does not read the revision and the index atomically (etcd server/etcdserver/api/v3rpc/maintenance.go,
    /// Status).
    /// </summary>
    private const int AnswersThatProveDivergence = 3;

    /// <summary>
    /// After this many evaluations without any Status response, pending violations are reported anyway. Otherwise an etcd user without
    /// permission for Status would never see a violation.
    /// </summary>
    private const int RoundsThatProveSilence = 10;

    private readonly Dictionary<string, AcknowledgedWrites> _keys = new(StringComparer.Ordinal);
    private readonly MemberHistory _history = new();
    private readonly Dictionary<(ulong, ulong), (long Offset, int Answers, TimeSpan Until)> _offsets = [];
    private readonly List<Suspicion> _suspicions = [];
    private AcknowledgedWrites _writes = new();
    private ulong? _clusterId;
    private int _roundsWithoutStatus;

    /// <param name="answer">The response header, which identifies the member and the revision.</param>
    /// <param name="key">The key that was written, or null if the request wrote no key (commit mode).</param>
    /// <param name="at">When the acknowledgment was received.</param>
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

    /// <param name="answer">The response header, which identifies the member and the revision.</param>
    /// <param name="modRevision">The key's mod revision, or null if the key does not exist. A missing key is not a violation, because a
    /// user may have deleted it.</param>
    /// <param name="started">When the read was sent.</param>
    /// <param name="ended">When the response was received.</param>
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

    /// <summary>Processes the samples of one evaluation and returns the violations or the restore that they confirm.</summary>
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
                var isCounted = answers > 0 && (voters[i].Sent <= until || voters[j].Sent <= until); // A sample can be seen again.
                if (isCounted || a.RaftAppliedIndex != b.RaftAppliedIndex || IsApplying(a) || IsApplying(b))
                {
                    continue; // This pair is inconclusive, but earlier observations still count.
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

    // The revision changes while an entry is being applied, and the applied index only afterward. For an entry that deletes a million keys,
    // the gap spans many evaluations.
    private static bool IsApplying(MemberStatus status) => status.RaftIndex > status.RaftAppliedIndex;

    /// <summary>
    /// Removes and returns the pending violations that are now confirmed, because a member was sampled afterward and the cluster was not
    /// restored. If Status has never been available, they are confirmed immediately. If it was available before, the members may only be
    /// down, as they all are during a snapshot restore, so confirmation waits for a limited time.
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

/// <summary>What one evaluation confirmed: consistency violations, or a restore from a snapshot.</summary>
internal sealed record ConsistencyFindings(IReadOnlyList<Violation> Violations, Restoration? Restored)
{
    public static readonly ConsistencyFindings None = new([], null);
}

/// <summary>A violated guarantee, with a description of the expected and the observed values.</summary>
internal sealed record Violation(ViolationKind Kind, string What)
{
    /// <summary>Whether the violation proves that reads or writes were served from two different histories.</summary>
    public bool BreaksLinearizability => Kind is ViolationKind.StaleLinearizableRead or ViolationKind.LostWrite;
}

/// <summary>The etcd consistency guarantee that was violated. The member names are the values of the <c>kind</c> label.</summary>
internal enum ViolationKind
{
    /// <summary>A linearizable read started after a write was acknowledged but returned an earlier revision.</summary>
    StaleLinearizableRead,

    /// <summary>The store revision includes an acknowledged write, but the key has an older value.</summary>
    LostWrite,

    /// <summary>The revision of a member decreased.</summary>
    RevisionRegression,

    /// <summary>The applied term of a member decreased.</summary>
    TermRegression,

    /// <summary>Two members have the same applied index but different revisions.</summary>
    RevisionDivergence,

    /// <summary>Two members have different data at the same revision.</summary>
    HashMismatch,
}

/// <summary>
/// A restore of the whole cluster from a snapshot. The terms and revisions are the highest ones seen before and after the restore.
/// </summary>
internal sealed record Restoration(ulong TermBefore, ulong TermAfter, long RevisionBefore, long RevisionAfter)
{
    /// <summary>
    /// A lower bound on the number of lost revisions, because writes continue after the restore. Null if the revision did not decrease, as
    /// when the restore bumps it.
    /// </summary>
    public long? Lost => RevisionAfter < RevisionBefore ? RevisionBefore - RevisionAfter : null;

    /// <summary>Formats the restore for display, as in <c>term 7 → 2, revision 270 → 36, at least 234 revisions lost</c>.</summary>
    public override string ToString() => $"term {TermBefore} → {TermAfter}, revision {RevisionBefore} → "
        + $"{RevisionAfter}{(Lost is { } lost ? $", at least {lost} revisions lost" : "")}";
}

/// <summary>
/// The result of comparing the members' data hashes at one revision. The majority is taken to be correct, because it holds the committed
/// data.
/// </summary>
/// <param name="Members">The number of members whose hashes were comparable.</param>
/// <param name="Differing">The endpoints whose hash differs from the majority. Empty if all hashes match or there is no majority.</param>
/// <param name="AreSame">Whether all compared hashes match.</param>
internal sealed record DataComparison(int Members, IReadOnlyList<string> Differing, bool AreSame)
{
    /// <summary>Compares the hashes. Returns null if fewer than two are comparable.</summary>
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

    /// <summary>Returns a violation if the comparable hashes at the revision differ, or null otherwise.</summary>
    public static Violation? Mismatch(long revision, IReadOnlyList<MemberHash> hashes) => Of(hashes) is { AreSame: false }
        ? new Violation(
            ViolationKind.HashMismatch,
            $"data hashes differ at revision {revision}: {string.Join(", ", Comparable(hashes).Select(h => $"{h.Endpoint} {h.Hash:x8}"))}")
        : null;

    // Compaction changes the hash, so only hashes with the most common compact revision are compared.
    private static List<MemberHash> Comparable(IReadOnlyList<MemberHash> hashes) =>
        hashes.GroupBy(h => h.CompactRevision).MaxBy(g => g.Count())?.ToList() ?? [];
}
