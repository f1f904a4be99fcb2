using System.Collections.Immutable;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Probes;
using EtcdProbeExporter.Settings;
using EtcdProbeExporter.Verdicts;
using EtcdProbeExporter.Verdicts.Consensus;

namespace EtcdProbeExporter.Findings;

/// <summary>
/// Makes one record of everything that is known of a cluster, round by round, with what earlier rounds have to say to it: who led, which
/// claims were seen when, what was acknowledged, which members there are. A fold: no I/O, no clock of its own. Rounds come one at a time;
/// <see cref="Happened"/> may be called by any thread.
/// </summary>
/// <param name="claimMemory">See <see cref="SplitBrainJudge"/>.</param>
/// <param name="patience">See <see cref="EndpointJudge"/>; null: the longest.</param>
internal sealed class RoundJudge(TimeSpan claimMemory, StallPatience? patience = null)
{
    private const int Remembered = 5;

    private static readonly TimeSpan ElectionIsOver = TimeSpan.FromSeconds(10);

    private readonly EndpointJudge _endpoints = new(patience ?? StallPatience.Longest);
    private readonly SplitBrainJudge _splitBrain = new(claimMemory);
    private readonly LeadershipLedger _ledger = new();
    private readonly ConsistencyChecker _consistency = new();
    private readonly Lock _lock = new(); // the checker hears of many probes
    private readonly List<Violation> _found = []; // since the newest round
    private IReadOnlyList<EndpointVerdict> _verdicts = [];
    private ImmutableList<PastViolation> _violations = [];
    private ImmutableList<PastRestoration> _restorations = [];
    private IReadOnlyList<ClusterMember>? _memberList;
    private IReadOnlyList<IReadOnlyList<ClusterMember>> _superseded = [];
    private readonly HashSet<string> _knowMemberList = new(StringComparer.Ordinal);
    private ulong? _clusterId;
    private TimeSpan? _leaderlessSince;

    /// <summary>Whether the newest round shows anything that wants a second look at once.</summary>
    public bool WantsAnotherLook => _splitBrain.WantsAnotherLook || _verdicts.Any(verdict => verdict.WantsLook);

    /// <param name="now">On the monotonic clock of the samples.</param>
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

    /// <summary>Takes note of what an answered probe proves.</summary>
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

    /// <summary>A violation that was found in another way than by rounds: the next one tells of it. May be called by any thread.</summary>
    public void Found(Violation violation)
    {
        lock (_lock)
        {
            _found.Add(violation);
        }
    }

    /// <summary>
    /// Where no member leads although an election should be over, it is not known how many more may fail: five that are cut into two,
    /// two and one all answer, and none of them takes a write.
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
        _superseded = []; // a snapshot may hold any of them
        _splitBrain.Restart();
        _ledger.Restart();
    }
}
