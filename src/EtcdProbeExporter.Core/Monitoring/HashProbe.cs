using System.Diagnostics.CodeAnalysis;
using EtcdProbeExporter.Common;
using EtcdProbeExporter.Common.Scheduling;
using EtcdProbeExporter.Configuration;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Health;
using EtcdProbeExporter.Health.Consistency;
using EtcdProbeExporter.Probing;
using EtcdProbeExporter.Probing.Scheduling;

namespace EtcdProbeExporter.Monitoring;

/// <summary>
/// Compares the data hashes of all members. A mismatch is reported only if a second comparison confirms it, because a single comparison can
/// coincide with a compaction or with a member that is catching up.
/// </summary>
/// <remarks>
/// HashKV scans the whole keyspace, so comparisons never overlap. Each CORRUPT alarm causes one comparison, which is repeated with
/// backoff until it has a result. Each member that starts to respond and is not covered by the result causes at most one more. Otherwise,
/// comparisons are repeated only if <c>probe.hash_check_interval</c> is set.
/// </remarks>
/// <param name="getRevision">
/// Returns a revision that every member has reached, because a future revision cannot be hashed. It returns null if none is known.
/// </param>
/// <param name="onViolation">Receives each confirmed mismatch.</param>
[SuppressMessage("Design", "CA1001", Justification = "SemaphoreSlim needs no disposal unless its AvailableWaitHandle is used.")]
internal sealed class HashProbe(
    ClusterContext cluster, ClusterProber prober, Func<long?> getRevision, Action<ConsistencyViolation> onViolation) : IEvidenceCollector
{
    /// <summary>The delay before a mismatch is confirmed.</summary>
    public static readonly TimeSpan ConfirmationDelay = TimeSpan.FromSeconds(10);

    private static readonly TimeSpan HashTimeout = TimeSpan.FromMinutes(1); // HashKV scans every key.

    /// <summary>
    /// The pause between comparisons while the data is known or reported to differ, if periodic comparisons are enabled. It is short so
    /// that an operator can quickly see whether a repair worked.
    /// </summary>
    public static readonly TimeSpan RecheckInterval = TimeSpan.FromSeconds(15);

    /// <summary>The longest pause before a comparison without a result is repeated. The pause doubles from the recheck interval.</summary>
    private static readonly TimeSpan MaxRetryDelay = TimeSpan.FromMinutes(4);

    private readonly HashSet<ulong> _respondingSinceReservation = []; // The members that have responded without interruption.
    private readonly HashSet<ulong> _retriedMembers = []; // The members that have caused an extra comparison during this alarm.
    private SemaphoreSlim _scanLock = new(1, 1);
    private volatile Comparison? _latest;
    private volatile int _alarmEpoch; // Incremented when a CORRUPT alarm is raised or cleared, so it is odd during an alarm.
    private volatile bool _isRefreshPending;
    private int _reservedEpoch;
    private TimeSpan _retryDelay = RecheckInterval;
    private long _lastScanEndedAt; // A timestamp.

    private IEnumerable<EndpointAddress> Addresses => prober.Endpoints.Select(e => e.Endpoint.Address);

    private bool IsPeriodic => cluster.Probe.HashCheckInterval > TimeSpan.Zero;

    private bool IsAlarmActive => int.IsOddInteger(_alarmEpoch);

    /// <summary>
    /// Keeps the scans of two probes from overlapping while both run during a reload. An active alarm and its comparison are carried over
    /// if the compared endpoints are still probed at the same addresses. Call this before any comparison.
    /// </summary>
    public void ContinueFrom(HashProbe previous)
    {
        _scanLock = previous._scanLock;
        if (previous._latest is { } latest && latest.AlarmEpoch == previous._alarmEpoch && int.IsOddInteger(latest.AlarmEpoch)
            && latest.Hashes.All(hash => Addresses.Any(a => a.Label == hash.Endpoint && previous.Addresses.Any(a.IsSameEndpoint))))
        {
            _latest = latest;
            _alarmEpoch = latest.AlarmEpoch;
            _reservedEpoch = latest.AlarmEpoch;
            _lastScanEndedAt = Interlocked.Read(ref previous._lastScanEndedAt);
        }
    }

    void IEvidenceCollector.ContinueFrom(ClusterMonitor previous) => ContinueFrom(previous.GetCollector<HashProbe>());

    public ClusterState Attach(ClusterState state) => state with { HashComparison = Update(state) };

    public void StartFollowUps(LoopGroup loops, ClusterState state)
    {
        if (TryReserveComparison(state))
        {
            loops.AddOnce(cluster.CreateErrorBoundary(ExporterComponent.Hash, "hash comparison"), RefreshAsync);
        }
    }

    /// <summary>
    /// Tracks the CORRUPT alarm, and returns the latest comparison if it still describes the cluster. Call this once per evaluation.
    /// </summary>
    public HashComparisonResult? Update(ClusterState state)
    {
        // The alarm counts as cleared only when a member is healthy again. Unreachable members may still have it.
        var isAlarmActive = state.Endpoints.Any(e => e.NeedsHashes) || (IsAlarmActive && !state.Endpoints.Any(e => e.IsHealthy));
        if (isAlarmActive != IsAlarmActive)
        {
            _alarmEpoch++;
            _retriedMembers.Clear();
            _retryDelay = RecheckInterval;
        }

        if (isAlarmActive)
        {
            _respondingSinceReservation.IntersectWith(GetRespondingVoters(state));
        }

        return _latest is { } latest && IsCurrent(latest, state) ? latest.Result : null;
    }

    /// <summary>Returns whether a comparison is due outside the schedule. If so, the caller must run <see cref="RefreshAsync"/>.</summary>
    public bool TryReserveComparison(ClusterState state)
    {
        var isNewAlarm = IsAlarmActive && _reservedEpoch != _alarmEpoch;
        if (_isRefreshPending || state.View.MinRevision is null
            || !(isNewAlarm || IsRecheckDue(state) || TryReserveRetry(state) || TryReserveAfterFailure(state)))
        {
            return false;
        }

        _respondingSinceReservation.Clear();
        _respondingSinceReservation.UnionWith(GetRespondingVoters(state));
        _reservedEpoch = _alarmEpoch;
        _isRefreshPending = true;
        return true;
    }

    /// <summary>Adds the periodic comparison, if one is configured.</summary>
    public void AddLoops(LoopGroup loops, double phase)
    {
        if (cluster.Probe.HashCheckInterval is { Ticks: > 0 } interval)
        {
            var errorBoundary = cluster.CreateErrorBoundary(ExporterComponent.Hash, "hash comparison");
            ProbeScheduler.AddPeriodicTask(loops, errorBoundary, new(interval, phase), CompareAsync, cluster.Time, cluster.Pauses);
        }
    }

    /// <summary>Compares the hashes and reports a confirmed mismatch.</summary>
    /// <returns>The number of members that returned a hash in the last comparison.</returns>
    public async Task<int> CompareAsync(CancellationToken cancellationToken)
    {
        var result = await CompareOnceAsync(unconfirmed: null, cancellationToken);
        if (result.Violation is not null)
        {
            result = await ConfirmAsync(result, cancellationToken);
        }

        if (result.Violation is { } confirmed)
        {
            onViolation(confirmed);
        }

        return result.MemberCount;
    }

    /// <summary>Compares the hashes only to update the result that <see cref="Update"/> returns.</summary>
    public async Task RefreshAsync(CancellationToken cancellationToken)
    {
        try
        {
            if (await CompareOnceAsync(unconfirmed: null, cancellationToken) is { Unconfirmed: not null } result)
            {
                await ConfirmAsync(result, cancellationToken);
            }
        }
        finally
        {
            _isRefreshPending = false;
        }
    }

    // Learners do not serve HashKV.
    private static IEnumerable<ulong> GetRespondingVoters(ClusterState state) =>
        state.View.Voters?.Where(v => v.IsResponding).Select(v => v.Member.Id) ?? [];

    private bool HasBeenIdleFor(TimeSpan duration) =>
        _scanLock.CurrentCount > 0 && cluster.Time.GetElapsedTime(Interlocked.Read(ref _lastScanEndedAt)) >= duration;

    /// <summary>
    /// Returns whether to repeat an alarm's comparison because it had no result, as happens while the members compact. A result needs two
    /// members.
    /// </summary>
    private bool TryReserveAfterFailure(ClusterState state)
    {
        if (!IsAlarmActive || _latest?.AlarmEpoch == _alarmEpoch || GetRespondingVoters(state).Count() < 2 || !HasBeenIdleFor(_retryDelay))
        {
            return false;
        }

        _retryDelay = (2 * _retryDelay).AtMost(MaxRetryDelay);
        return true;
    }

    private bool IsRecheckDue(ClusterState state) =>
        IsPeriodic && (IsAlarmActive || state.HashComparison is { AllMatch: false }) && HasBeenIdleFor(RecheckInterval);

    /// <summary>
    /// Returns whether a member has started to respond that the current result does not cover, such as a replacement. Each member counts
    /// once per alarm, so a flapping member cannot cause repeated scans.
    /// </summary>
    private bool TryReserveRetry(ClusterState state)
    {
        if (!IsAlarmActive || !HasBeenIdleFor(RecheckInterval))
        {
            return false;
        }

        var covered = _latest is { } latest && IsCurrent(latest, state) ? latest.Hashes.Select(hash => hash.MemberId) : [];
        var retriedCount = _retriedMembers.Count;
        _retriedMembers.UnionWith(GetRespondingVoters(state).Except(_respondingSinceReservation).Except(covered));
        return _retriedMembers.Count > retriedCount;
    }

    /// <summary>
    /// A match from before an alarm must not justify disarming it, and a mismatch must not be blamed on the member's replacement. A
    /// mismatch outlasts its alarm only if a later comparison can clear it.
    /// </summary>
    private bool IsCurrent(Comparison comparison, ClusterState state) =>
        (comparison.AlarmEpoch == _alarmEpoch || (IsPeriodic && !comparison.Result.AllMatch))
        && !comparison.Hashes.Any(hash => comparison.Result.DifferingEndpoints.Contains(hash.Endpoint)
            && state.FindEndpoint(hash.Endpoint)?.LastMemberId is { } memberId && memberId != hash.MemberId);

    private async Task<Outcome> ConfirmAsync(Outcome first, CancellationToken cancellationToken)
    {
        await Task.Delay(ConfirmationDelay, cluster.Time, cancellationToken);
        return await CompareOnceAsync(first.Unconfirmed, cancellationToken);
    }

    /// <summary>
    /// Runs one comparison. A mismatch is published only if <paramref name="unconfirmed"/> or the published result shows the same one,
    /// because a published mismatch can lead to the advice to replace a member.
    /// </summary>
    private async Task<Outcome> CompareOnceAsync(Comparison? unconfirmed, CancellationToken cancellationToken)
    {
        await _scanLock.WaitAsync(cancellationToken);
        try
        {
            if (getRevision() is not { } revision)
            {
                return new Outcome(null, 0, null);
            }

            var alarmEpoch = _alarmEpoch;
            var hashes = await GetHashesAsync(revision, cancellationToken);
            var comparison = HashComparisonResult.Compare(hashes) is { } result ? new Comparison(result, hashes, alarmEpoch) : null;
            var latest = IsPeriodic || _latest?.AlarmEpoch == alarmEpoch ? _latest : null;
            var isUnconfirmed = comparison is { Result.AllMatch: false } && !comparison.RepeatsMismatch(unconfirmed ?? latest);
            _latest = isUnconfirmed ? null : comparison;
            return new Outcome(HashComparisonResult.FindMismatch(revision, hashes), hashes.Count, isUnconfirmed ? comparison : null);
        }
        finally
        {
            Interlocked.Exchange(ref _lastScanEndedAt, cluster.Time.GetTimestamp());
            _scanLock.Release();
        }
    }

    /// <summary>
    /// Requests the data hash of each member. The requests are sequential because HashKV scans all keys and delays the member's commits
    /// while it runs.
    /// </summary>
    private async Task<IReadOnlyList<MemberHash>> GetHashesAsync(long revision, CancellationToken cancellationToken)
    {
        var hashes = new List<MemberHash>();
        foreach (var endpoint in prober.Endpoints.Select(e => e.Endpoint).Where(e => e.Kind.RepresentsMember()))
        {
            if (await GetHashAsync(endpoint, revision, cancellationToken) is { } hash
                && hashes.TrueForAll(h => h.MemberId != hash.MemberId))
            {
                hashes.Add(hash);
            }
        }

        return hashes;
    }

    /// <summary>
    /// Returns the hash of a member's data up to <paramref name="revision"/>, or null if the request fails (for example, on a timeout, a
    /// denied permission or a compacted revision).
    /// </summary>
    private static async Task<MemberHash?> GetHashAsync(EndpointContext endpoint, long revision, CancellationToken cancellationToken)
    {
        var response = await endpoint.Connection.UseAsync(client => client.HashKVAsync(revision, HashTimeout, cancellationToken));
        return response.IsOk && ResponseMetadata.From(response.Message.Header) is { } metadata
            ? new MemberHash(endpoint.Address.Label, metadata.MemberId, response.Message.Hash, response.Message.CompactRevision)
            : null;
    }

    private sealed record Comparison(HashComparisonResult Result, IReadOnlyList<MemberHash> Hashes, int AlarmEpoch)
    {
        public IEnumerable<ulong> DifferingMembers =>
            Hashes.Where(hash => Result.DifferingEndpoints.Contains(hash.Endpoint)).Select(hash => hash.MemberId);

        public bool RepeatsMismatch(Comparison? earlier) =>
            earlier is { Result.AllMatch: false } && earlier.DifferingMembers.SequenceEqual(DifferingMembers);
    }

    private sealed record Outcome(ConsistencyViolation? Violation, int MemberCount, Comparison? Unconfirmed);
}
