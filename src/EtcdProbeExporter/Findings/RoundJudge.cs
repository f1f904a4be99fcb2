using System.Collections.Immutable;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Probes;
using EtcdProbeExporter.Settings;
using EtcdProbeExporter.Verdicts;
using EtcdProbeExporter.Verdicts.Consensus;

namespace EtcdProbeExporter.Findings;

/// <summary>
/// Turns each snapshot of probe results into a <see cref="Round"/>. It keeps the context that later evaluations need: past leaders,
/// leadership claims, acknowledged writes and the member list. This class performs no I/O and reads no clock. Evaluations must not overlap,
/// but <see cref="Happened"/> may be called from any thread.
/// </summary>
/// <param name="claimMemory">See <see cref="SplitBrainJudge"/>.</param>
/// <param name="patience">See <see cref="EndpointJudge"/>. If null, the maximum grace period is used.</param>
internal sealed class RoundJudge(TimeSpan claimMemory, StallPatience? patience = null)
{
    private const int Remembered = 5;

    private static readonly TimeSpan ElectionIsOver = TimeSpan.FromSeconds(10);

    private readonly EndpointJudge _endpoints = new(patience ?? StallPatience.Longest);
    private readonly SplitBrainJudge _splitBrain = new(claimMemory);
    private readonly LeadershipLedger _ledger = new();
    private readonly ConsistencyChecker _consistency = new();
    private readonly Lock _lock = new(); // Probes report to the consistency checker concurrently.
    private readonly List<Violation> _found = []; // Reported since the latest evaluation.
    private IReadOnlyList<EndpointVerdict> _verdicts = [];
    private ImmutableList<PastViolation> _violations = [];
    private ImmutableList<PastRestoration> _restorations = [];
    private IReadOnlyList<ClusterMember>? _memberList;
    private IReadOnlyList<IReadOnlyList<ClusterMember>> _superseded = [];
    private readonly HashSet<string> _knowMemberList = new(StringComparer.Ordinal);
    private ulong? _clusterId;
    private TimeSpan? _leaderlessSince;

    /// <summary>Whether the latest evaluation found something that needs an immediate status refresh.</summary>
    public bool WantsAnotherLook => _splitBrain.WantsAnotherLook || _verdicts.Any(verdict => verdict.WantsLook);

    /// <param name="now">The current time on the monotonic clock that the samples use.</param>
    public Round Judge(ClusterSnapshot probes, TimeSpan now)
    {
        var changed = _clusterId is { } before && probes.ClusterId is { } after && before != after
            ? new ClusterExchange(before, after)
            : null;
        if (changed is not null)
        {
            _memberList = null;
            Restart();
        }

        _clusterId = probes.ClusterId ?? _clusterId;
        var endpoints = _verdicts = _endpoints.After(_verdicts, probes, now);
        var speaking = endpoints.Where(e => e.Probes.Kind.SpeaksForAMember()).ToList();
        var view = WithoutHope(
            ClusterView.Of(speaking, new ViewContext
            {
                ClusterId = _clusterId,
                MemberList = _memberList,
                Superseded = _superseded,
                KnowMemberList = _knowMemberList,
                ClaimedSince = _splitBrain.ClaimedSince,
                Writable = probes.Writable,
            }),
            now);
        Follow(view.MemberList, speaking);
        ConsistencyFindings findings;
        List<Violation> violations;
        lock (_lock)
        {
            findings = _consistency.Observe(view);
            violations = [.. _found, .. findings.Violations];
            _found.Clear();
        }

        if (findings.Restored is { } restored)
        {
            Restart();
            _restorations = [.. _restorations.TakeLast(Remembered - 1), new PastRestoration(probes.TakenAt, restored)];
        }

        foreach (var violation in findings.Violations.Where(v => v.BreaksLinearizability))
        {
            _splitBrain.LinearizabilityBroken(now, violation.What);
        }

        _violations = [.. _violations.Concat(violations.Select(v => new PastViolation(probes.TakenAt, v))).TakeLast(Remembered)];
        var verdict = _splitBrain.Judge(speaking, view, now);
        var changes = _ledger.Observe(view, now, probes.TakenAt);
        return new Round(probes, endpoints, view, verdict)
        {
            LeaderSince = view.Leader is null ? null : _ledger.Reign?.Since,
            LeaderBefore = view.Leader is null ? _ledger.Reign?.Leader : _ledger.Predecessor,
            Violations = _violations,
            Restorations = _restorations,
            News = new RoundNews(changes, violations) { Restored = findings.Restored, Exchanged = changed },
        };
    }

    /// <summary>Passes an acknowledged write or a linearizable read to the consistency checker.</summary>
    public void Happened(EndpointAddress? endpoint, ProbeEvent happened)
    {
        if (happened is not ProbeEvent.Finished { Result: { Answer: { Evidence: { } evidence } answer } result })
        {
            return;
        }

        lock (_lock)
        {
            if (result.Operation == ProbeOperation.Put)
            {
                _consistency.Acknowledged(answer, evidence.Key, result.Ended);
            }
            else if (evidence.Key is { } key)
            {
                _consistency.LinearizableRead(answer, key, evidence.ModRevision, result.Sent, result.Ended);
            }
        }
    }

    /// <summary>Adds a violation that was detected elsewhere to the next evaluation. May be called from any thread.</summary>
    public void Found(Violation violation)
    {
        lock (_lock)
        {
            _found.Add(violation);
        }
    }

    /// <summary>
    /// Marks the failure tolerance as unknown if there is still no leader after an election should have finished. For example, five members
    /// partitioned into groups of two, two and one all respond, but none accepts writes.
    /// </summary>
    private ClusterView WithoutHope(ClusterView view, TimeSpan now)
    {
        _leaderlessSince = view.HasLeader == false ? _leaderlessSince ?? now : null;
        return view.FailureTolerance >= 0 && now - _leaderlessSince >= ElectionIsOver ? view with { FailureTolerance = null } : view;
    }

    private void Follow(IReadOnlyList<ClusterMember>? list, IEnumerable<EndpointVerdict> endpoints)
    {
        if (_memberList is { } was && list is not null && !ClusterView.AreSame(was, list))
        {
            _superseded = [.. _superseded.Where(old => !ClusterView.AreSame(old, list)).TakeLast(Remembered - 1), was];
            _knowMemberList.Clear();
        }

        _memberList = list;
        _knowMemberList.UnionWith(endpoints
            .Where(e => list is not null && e.Probes.Members is { } told && ClusterView.AreSame(told, list))
            .Select(e => e.Label));
    }

    private void Restart()
    {
        _superseded = []; // A snapshot may contain any of the superseded lists.
        _splitBrain.Restart();
        _ledger.Restart();
    }
}
