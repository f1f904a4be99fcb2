using System.Collections.Immutable;
using EtcdProbeExporter.Configuration;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Health.Consensus;
using EtcdProbeExporter.Probing;

namespace EtcdProbeExporter.Health;

/// <summary>
/// Turns each snapshot of probe results into a <see cref="ClusterState"/>. It keeps the context that later evaluations need: past leaders,
/// leadership claims, acknowledged writes and the member list. This class performs no I/O and reads no clock. Evaluations must not overlap,
/// but <see cref="OnProbeEvent"/> may be called from any thread.
/// </summary>
/// <param name="claimRetention">See <see cref="SplitBrainDetector"/>.</param>
/// <param name="stallGracePeriod">See <see cref="EndpointHealthEvaluator"/>. If null, the maximum grace period is used.</param>
internal sealed class ClusterEvaluator(TimeSpan claimRetention, StallGracePeriod? stallGracePeriod = null)
{
    private const int MaxRetained = 5;

    private static readonly TimeSpan MaxElectionDuration = TimeSpan.FromSeconds(10);

    private readonly EndpointHealthEvaluator _endpointEvaluator = new(stallGracePeriod ?? StallGracePeriod.Max);
    private readonly SplitBrainDetector _splitBrain = new(claimRetention);
    private readonly LeadershipTracker _leadership = new();
    private readonly ConsistencyChecker _consistency = new();
    private readonly Lock _lock = new(); // Probes report to the consistency checker concurrently.
    private readonly List<ConsistencyViolation> _pendingViolations = []; // Reported since the latest evaluation.
    private IReadOnlyList<EndpointHealth> _endpointHealth = [];
    private ImmutableList<RecordedViolation> _violations = [];
    private ImmutableList<RecordedRestore> _restores = [];
    private IReadOnlyList<ClusterMember>? _memberList;
    private IReadOnlyList<IReadOnlyList<ClusterMember>> _supersededLists = [];
    private readonly HashSet<string> _endpointsWithCurrentList = new(StringComparer.Ordinal);
    private ulong? _clusterId;
    private TimeSpan? _leaderlessSince;

    /// <summary>Whether the latest evaluation found something that needs an immediate status refresh.</summary>
    public bool NeedsStatusRefresh => _splitBrain.NeedsStatusRefresh || _endpointHealth.Any(health => health.NeedsStatusRefresh);

    /// <param name="now">The current time on the monotonic clock that the samples use.</param>
    public ClusterState Evaluate(ClusterSnapshot probes, TimeSpan now)
    {
        var idChange = _clusterId is { } before && probes.ClusterId is { } after && before != after
            ? new ClusterIdChange(before, after)
            : null;
        if (idChange is not null)
        {
            _memberList = null;
            Reset();
        }

        _clusterId = probes.ClusterId ?? _clusterId;
        var endpoints = _endpointHealth = _endpointEvaluator.Evaluate(_endpointHealth, probes, now);
        var memberEndpoints = endpoints.Where(e => e.Probes.Kind.RepresentsMember()).ToList();
        var view = ClearToleranceIfLeaderless(
            ClusterView.Create(memberEndpoints, new ClusterViewContext
            {
                ClusterId = _clusterId,
                MemberList = _memberList,
                SupersededMemberLists = _supersededLists,
                UpToDateEndpoints = _endpointsWithCurrentList,
                ClaimedSince = _splitBrain.ClaimedSince,
                IsWritable = probes.IsWritable,
            }),
            now);
        UpdateMemberList(view.MemberList, memberEndpoints);
        ConsistencyResult consistency;
        List<ConsistencyViolation> violations;
        lock (_lock)
        {
            consistency = _consistency.Evaluate(view);
            violations = [.. _pendingViolations, .. consistency.Violations];
            _pendingViolations.Clear();
        }

        if (consistency.Restore is { } restored)
        {
            Reset();
            _restores = [.. _restores.TakeLast(MaxRetained - 1), new RecordedRestore(probes.TakenAtUtc, restored)];
        }

        foreach (var violation in consistency.Violations.Where(v => v.BreaksLinearizability))
        {
            _splitBrain.OnLinearizabilityViolation(now, violation.Description);
        }

        _violations = [.. _violations.Concat(violations.Select(v => new RecordedViolation(probes.TakenAtUtc, v))).TakeLast(MaxRetained)];
        var splitBrain = _splitBrain.Evaluate(memberEndpoints, view, now);
        var changes = _leadership.Update(view, now, probes.TakenAtUtc);
        return new ClusterState(probes, endpoints, view, splitBrain)
        {
            LeaderSince = view.Leader is null ? null : _leadership.LastLeader?.Since,
            PreviousLeader = view.Leader is null ? _leadership.LastLeader?.Leader : _leadership.PreviousLeader,
            Violations = _violations,
            Restores = _restores,
            Changes = new ClusterStateChanges(changes, violations) { Restore = consistency.Restore, ClusterIdChange = idChange },
        };
    }

    /// <summary>Passes an acknowledged write or a linearizable read to the consistency checker.</summary>
    public void OnProbeEvent(EndpointAddress? endpoint, ProbeEvent probeEvent)
    {
        if (probeEvent is not ProbeEvent.Finished { Result: { Response: { Evidence: { } evidence } response } result })
        {
            return;
        }

        lock (_lock)
        {
            if (result.Operation == ProbeOperation.Put)
            {
                _consistency.OnWriteAcknowledged(response, evidence.Key, result.EndedAt);
            }
            else if (evidence.Key is { } key)
            {
                _consistency.OnLinearizableRead(response, key, evidence.ModRevision, result.SentAt, result.EndedAt);
            }
        }
    }

    /// <summary>Adds a violation that was detected elsewhere to the next evaluation. May be called from any thread.</summary>
    public void ReportViolation(ConsistencyViolation violation)
    {
        lock (_lock)
        {
            _pendingViolations.Add(violation);
        }
    }

    /// <summary>
    /// Marks the failure tolerance as unknown if there is still no leader after an election should have finished. For example, five members
    /// partitioned into groups of two, two and one all respond, but none accepts writes.
    /// </summary>
    private ClusterView ClearToleranceIfLeaderless(ClusterView view, TimeSpan now)
    {
        _leaderlessSince = view.HasLeader == false ? _leaderlessSince ?? now : null;
        return view.FailureTolerance >= 0 && now - _leaderlessSince >= MaxElectionDuration ? view with { FailureTolerance = null } : view;
    }

    private void UpdateMemberList(IReadOnlyList<ClusterMember>? list, IEnumerable<EndpointHealth> endpoints)
    {
        if (_memberList is { } previous && list is not null && !ClusterView.HaveSameMembers(previous, list))
        {
            _supersededLists =
                [.. _supersededLists.Where(old => !ClusterView.HaveSameMembers(old, list)).TakeLast(MaxRetained - 1), previous];
            _endpointsWithCurrentList.Clear();
        }

        _memberList = list;
        _endpointsWithCurrentList.UnionWith(endpoints
            .Where(e => list is not null && e.Probes.Members is { } reported && ClusterView.HaveSameMembers(reported, list))
            .Select(e => e.Label));
    }

    private void Reset()
    {
        _supersededLists = []; // A snapshot may contain any of the superseded lists.
        _splitBrain.Reset();
        _leadership.Reset();
    }
}
