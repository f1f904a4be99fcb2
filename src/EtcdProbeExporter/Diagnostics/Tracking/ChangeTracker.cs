using System.Collections.Immutable;
using EtcdProbeExporter.Common;
using EtcdProbeExporter.Diagnostics.Model;
using EtcdProbeExporter.Health;
using EtcdProbeExporter.MemberMetrics;

namespace EtcdProbeExporter.Diagnostics.Tracking;

/// <summary>
/// Compares the beginning of a problem with the time before it, and then keeps the result. A problem that returns keeps its baseline,
/// because the minute before its return would contain its earlier occurrence. The tracker is immutable.
/// </summary>
internal sealed record ChangeTracker(Baseline Baseline, Thresholds Thresholds)
{
    private const int MaxChanges = 8;
    private const int MaxChangesPerGroup = 3;

    /// <summary>Another change becomes the largest once it is this many times as large, so that the first step is stable.</summary>
    private const int OvertakeFactor = 2;

    /// <summary>The mean from which a latency other than the disk's is abnormal.</summary>
    private static readonly TimeSpan MinAbnormalLatency = TimeSpan.FromMilliseconds(25);

    /// <summary>How long the comparison is updated. Another problem that begins later gets a comparison of its own.</summary>
    private static readonly TimeSpan OnsetLength = TimeSpan.FromMinutes(2);

    /// <summary>An event can be counted this long before the probes show the problem that it causes.</summary>
    private static readonly TimeSpan DetectionDelay = TimeSpan.FromSeconds(15);

    /// <summary>How far back a new baseline can reach, at the sampling interval of a healthy cluster.</summary>
    private static readonly TimeSpan Retention = TimeSpan.FromMinutes(3);

    public ChangeSummary Changes { get; private init; } = new();

    /// <summary>The signal among <see cref="Changes"/> that rose most, or null if none can point to a cause.</summary>
    public Signal? Largest { get; private init; }

    /// <summary>The baseline with which slow requests are compared now, or null if they need a new one.</summary>
    public Baseline? BaselineOfFault => AffectsClients && (!IsPaused || LastSeen.ContainsKey(ProblemKey.Slowness)) ? Baseline : null;

    /// <summary>Whether there is no problem now, and the baseline is only kept for its return.</summary>
    public bool IsPaused { get; private init; }

    /// <summary>Whether the problem affected clients when it was last seen.</summary>
    private bool AffectsClients { get; init; }

    /// <summary>Whether it was a fault, and not only a notice.</summary>
    private bool IsFault { get; init; }

    /// <summary>When the comparison began, or began again.</summary>
    private Instant StartedAt { get; init; }

    /// <summary>The time of the latest sample that <see cref="Changes"/> includes.</summary>
    private Instant? SampledAt { get; init; }

    /// <summary>When each problem that uses this baseline was last seen.</summary>
    private ImmutableDictionary<ProblemKey, Instant> LastSeen { get; init; } = [];

    /// <param name="problem">The most urgent fault or degradation, or else the notice about slow requests. Null if there is none.</param>
    public static ChangeTracker? Update(ChangeTracker? tracker, Finding? problem, ClusterState state, Thresholds thresholds)
    {
        var now = state.Probes.TakenAt;
        if (problem is null or { Cause: { IsExporterSide: true, Symptom: SymptomKind.None } })
        {
            return tracker?.Pause(state);
        }

        // A degradation that has long been harmless has a new onset when it begins to affect clients.
        var beginsToAffectClients = problem.IsFault && tracker is { AffectsClients: false } && problem.Age > OnsetLength;
        var onset = beginsToAffectClients ? now : now - problem.Age;
        var key = ProblemKey.Create(problem);
        var next = tracker is not null && tracker.Covers(key, onset, now)
            ? tracker.Continue(problem, state)
            : new ChangeTracker(Baseline.Capture(state, onset), thresholds) { StartedAt = onset }.Compare(state);
        return next with { IsFault = problem.IsFault, AffectsClients = key.AffectsClients, LastSeen = next.LastSeen.SetItem(key, now) };
    }

    private static Instant? GetSampledAt(ClusterState state) => state.Endpoints.Max(endpoint => endpoint.Probes.Metrics?.SampledAt);

    /// <summary>Selects the signals to show. Every group gets its largest change before any gets its second.</summary>
    /// <param name="moved">The signals that moved, largest change first.</param>
    private static List<MovedSignal> SelectShown(IEnumerable<MovedSignal> moved)
    {
        var rankedWithinGroup = moved.GroupBy(signal => signal.Group).SelectMany(group => group.Take(MaxChangesPerGroup).Index());
        var selected = rankedWithinGroup.OrderBy(entry => entry.Index).Take(MaxChanges).Select(entry => entry.Item);
        return [.. selected.OrderBy(signal => signal.Group)];
    }

    /// <summary>Returns the tracker to keep while there is no problem, or null once its baseline is too old.</summary>
    private ChangeTracker? Pause(ClusterState state)
    {
        if (state.Probes.TakenAt - LastSeen.Values.Max() > Retention)
        {
            return null;
        }

        return (HasNewStall(state) ? Compare(state) : this) with { IsPaused = true };
    }

    /// <summary>etcd counts a stalled fsync only when it returns, which can be after the problem that it caused.</summary>
    private bool HasNewStall(ClusterState state) => state.Members.Any(member => member.Probes.Metrics?.LongestFsync?.SampledAt > SampledAt);

    /// <summary>Returns whether a counted event last occurred before this problem, such as messages dropped during a restart.</summary>
    private bool EndedEarlier(Signal signal, SignalHistory history) =>
        signal.Kind is SignalKind.Count or SignalKind.CountAbove
        && history.Readings.LastOrDefault(reading => reading.At <= StartedAt - DetectionDelay) is { } start
        && new SignalPeriod(start, history.Readings[^1]).Measure(signal) == 0;

    /// <summary>
    /// Returns whether the problem has used the baseline lately, or began soon after the baseline's own. A baseline without earlier samples
    /// is not worth keeping for a problem that follows a pause.
    /// </summary>
    private bool Covers(ProblemKey key, Instant onset, Instant now) =>
        (LastSeen.TryGetValue(key, out var seenAt) && now - seenAt <= Retention)
        || (onset - Baseline.Onset <= OnsetLength && !(IsPaused && Baseline.EndedAt is null));

    /// <summary>Compares again with the same baseline if there are new samples, until the problem's first minutes have passed.</summary>
    private ChangeTracker Continue(Finding problem, ClusterState state)
    {
        var now = state.Probes.TakenAt;
        var hasReturnedOrWorsened = IsPaused || (problem.IsFault && !IsFault);
        if (hasReturnedOrWorsened)
        {
            return (this with { Baseline = Baseline.AddMissingMembers(state), StartedAt = now, IsPaused = false }).Compare(state);
        }

        return now - StartedAt <= OnsetLength && GetSampledAt(state) != SampledAt ? Compare(state) : this;
    }

    /// <summary>Compares each member's signals with the baseline, and returns the tracker with the result.</summary>
    private ChangeTracker Compare(ClusterState state)
    {
        var comparedMembers = new List<string>();
        var changes = new List<MemberChange>();
        foreach (var endpoint in state.Members)
        {
            var history = endpoint.Probes.Metrics?.Signals ?? SignalHistory.Empty;
            if (Baseline.FindPeriod(endpoint.Label) is { } before && history.Readings is [.., var latest] && latest.At > Baseline.Onset)
            {
                var name = DisplayFormat.GetShortName(endpoint.Probes, state.View);
                comparedMembers.Add(name);

                // The whole time since the baseline includes a single event, and the last few seconds show the full size of a change.
                var sinceBaseline = new SignalPeriod(before.End, latest);
                var moved = Baseline.Compare(before, sinceBaseline, state.MayHaveBacklog ? null : history.Recent)
                    .Where(change => change.Signal != Signals.MeanRoundTrip || !endpoint.Probes.Metrics!.MeanRoundTripIncludesSilence);
                changes.AddRange(moved.Select(change => new MemberChange(name, change, history)));
            }
        }

        var signals = changes.OrderByDescending(entry => entry.Change.Factor)
            .GroupBy(entry => (entry.Change.Signal, entry.Change.IsRise))
            .Select(members => new MovedSignal([.. members]));
        var shown = SelectShown(signals);
        return this with
        {
            Changes = new ChangeSummary
            {
                Since = Baseline.EndedAt,
                ComparedFrom = Baseline.StartedAt,
                Members = comparedMembers,
                Changes = [.. shown.Select(signal => Change.Create(signal.LargestChange, signal.MemberNames, state.View))],
            },
            Largest = FindLargest(shown),
            SampledAt = GetSampledAt(state),
        };
    }

    private Signal? FindLargest(List<MovedSignal> shown)
    {
        var candidates = shown
            .Select(signal => signal.Members.Find(member => !EndedEarlier(member.Change.Signal, member.History)))
            .OfType<MemberChange>()
            .Select(member => member.Change)
            .Where(MayPointToCause);
        return candidates.MaxBy(change => change.Factor * (change.Signal == Largest ? OvertakeFactor : 1))?.Signal;
    }

    /// <summary>A latency that has doubled but is still normal points to nothing.</summary>
    private bool MayPointToCause(SignalChange change) => change is { IsRise: true, Signal.IsSymptom: false }
        && (change.Signal.Kind != SignalKind.Mean || change.After >= GetAbnormalLatency(change.Signal).TotalSeconds);

    private TimeSpan GetAbnormalLatency(Signal signal) => signal.Series switch
    {
        "etcd_disk_wal_fsync_duration_seconds" => Thresholds.WalFsync.Threshold.Warning,
        "etcd_disk_backend_commit_duration_seconds" => Thresholds.BackendCommit.Threshold.Warning,
        _ => MinAbnormalLatency,
    };

    private sealed record MemberChange(string Name, SignalChange Change, SignalHistory History);

    /// <summary>A signal that moved in the same direction on these members, largest change first.</summary>
    private sealed record MovedSignal(List<MemberChange> Members)
    {
        public SignalChange LargestChange => Members[0].Change;

        public SignalGroup Group => LargestChange.Signal.Group;

        public List<string> MemberNames => Members.ConvertAll(member => member.Name);
    }

    /// <summary>
    /// Identifies a problem when it returns. Slow and timed-out requests are all one problem, because the diagnosis of a stall depends on
    /// which probes it happens to hit.
    /// </summary>
    private readonly record struct ProblemKey(string? Cause, string? Endpoint, bool AffectsClients)
    {
        public static ProblemKey Slowness => new(null, null, AffectsClients: true);

        public static ProblemKey Create(Finding problem) =>
            problem is { IsSlowness: false, Cause: { Symptom: not SymptomKind.Failure } cause }
                ? new(cause.Name, problem.Endpoint, problem.IsFault)
                : Slowness with { AffectsClients = problem.IsFault || problem.IsNotice };
    }
}
