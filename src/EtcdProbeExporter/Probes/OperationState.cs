using EtcdProbeExporter.Common;
using EtcdProbeExporter.Etcd;

namespace EtcdProbeExporter.Probes;

/// <summary>
/// Records the results of one operation, for one endpoint or for the cluster probe. Every attempt begins and ends here, whether a tick or a
/// watch event triggered it, and is published as a <see cref="ProbeEvent"/>. Probes write the state, and evaluations and scrapes read it on
/// other threads.
/// </summary>
/// <param name="tell">Receives each event as it occurs.</param>
internal sealed class OperationState(ProbeOperation operation, Action<ProbeEvent> tell, TimeProvider time)
{
    /// <summary>The number of recent results that are kept for display and for the baseline latency.</summary>
    public const int Remembered = 60;

    /// <summary>The number of recent ticks that are kept for health evaluation.</summary>
    public const int JudgedSlots = 10;

    private readonly Lock _lock = new();
    private readonly Pauses _pauses = Pauses.Of(time);
    private readonly Queue<ProbeResult> _recent = new(Remembered);
    private PastSlot[] _slots = []; // Copy-on-write, because snapshots share the array.
    private TimeSpan? _runningSince;
    private ProbeResult? _last;
    private bool _heldBack;
    private DateTimeOffset? _lastSuccessAt;
    private TimeSpan? _lastSuccess;

    public ProbeOperation Operation => operation;

    /// <summary>The latest result, or null if no attempt has completed.</summary>
    public ProbeResult? Last
    {
        get
        {
            lock (_lock)
            {
                return _last;
            }
        }
    }

    /// <summary>The lowest latency among the recent successful attempts, or zero if there are none.</summary>
    public TimeSpan Fastest
    {
        get
        {
            lock (_lock)
            {
                TimeSpan? fastest = null;
                foreach (var probe in _recent)
                {
                    fastest = probe.Succeeded && !(probe.Duration >= fastest) ? probe.Duration : fastest;
                }

                return fastest ?? TimeSpan.Zero;
            }
        }
    }

    /// <summary>Records the start of an attempt.</summary>
    /// <param name="began">When the attempt started. Its in-flight age is measured from this time.</param>
    /// <param name="lag">How long after its tick the attempt started, or null if it was not triggered by a tick.</param>
    public void Begin(TimeSpan began, TimeSpan? lag = null)
    {
        _pauses.Throttling.Look();
        lock (_lock)
        {
            _runningSince = began;
        }

        if (lag is { } late)
        {
            tell(new ProbeEvent.Started(operation, late));
        }
    }

    /// <summary>Ends the in-flight attempt without recording a result.</summary>
    public void Abandon()
    {
        lock (_lock)
        {
            _runningSince = null;
        }
    }

    /// <summary>
    /// Records the result of an attempt. <paramref name="began"/> and <paramref name="ended"/> are on the monotonic clock. If an exporter
    /// pause makes the result unreliable, the attempt is counted as skipped instead.
    /// </summary>
    public void End(ProbeResult result, TimeSpan began, TimeSpan ended)
    {
        if (_pauses.Spoils(began, ended, result.Failure == FailureReason.Timeout))
        {
            Abandon();
            Skip(SkipReason.Paused);
            return;
        }

        result = result.Sent > TimeSpan.Zero ? result : result with { Sent = began, Duration = ended - began };
        result = result with
        {
            Operation = operation,
            EndedAt = time.GetUtcNow(),
            IsThrottled = _pauses.Throttling.Touched(result.Sent, result.Ended),
        };
        tell(new ProbeEvent.Finished(result) { IsNews = Keep(result) });
    }

    /// <summary>
    /// Records that the operation does not currently apply, such as a put on a learner, so that readiness does not wait for it.
    /// </summary>
    public void LeaveOut()
    {
        lock (_lock)
        {
            _heldBack = true;
        }
    }

    /// <summary>Records a tick that was due but was not run, or whose result was discarded.</summary>
    public void Skip(SkipReason reason)
    {
        lock (_lock)
        {
            if (reason == SkipReason.InFlight)
            {
                Add(new PastSlot(SlotEnd.Skipped, time.Now()));
            }

            _heldBack |= reason is SkipReason.Alarm or SkipReason.QuotaGuard;
        }

        tell(new ProbeEvent.Skipped(operation, reason));
    }

    /// <summary>Returns the age of the in-flight attempt, or zero if there is none.</summary>
    public TimeSpan Age()
    {
        lock (_lock)
        {
            return time.Now() - _runningSince is { Ticks: > 0 } age ? age : TimeSpan.Zero;
        }
    }

    /// <summary>Returns a copy of the recent results, oldest first.</summary>
    public ProbeResult[] Recent()
    {
        lock (_lock)
        {
            return _recent.ToArray();
        }
    }

    public OperationSnapshot Snapshot()
    {
        lock (_lock)
        {
            return new OperationSnapshot(operation, _last, _lastSuccessAt, Age())
            {
                Live = this,
                SlotDone = _last is not null || _heldBack,
                LastSuccess = _lastSuccess,
                Slots = _slots,
            };
        }
    }

    /// <summary>Stores a result. Returns whether its outcome (success or failure reason) differs from the previous one.</summary>
    private bool Keep(ProbeResult result)
    {
        lock (_lock)
        {
            _runningSince = null;
            var changed = _last is { } last ? last.Failure != result.Failure : !result.Succeeded;
            _last = result;

            // Only the latest result needs its response metadata. Keeping it for all 60 would double the memory.
            _recent.Add(result with { Answer = null }, Remembered);
            if (result.Failure != FailureReason.Internal)
            {
                Add(new PastSlot(EndOf(result.Failure), result.Sent)); // An exporter bug is not evidence about etcd.
            }

            if (result.Succeeded)
            {
                _lastSuccessAt = result.EndedAt;
                _lastSuccess = _pauses.AwakeNow();
            }

            return changed;
        }
    }

    private void Add(PastSlot slot) => _slots = [.. _slots.AsSpan(_slots.Length < JudgedSlots ? 0 : 1), slot];

    private static SlotEnd EndOf(FailureReason? failure) => failure switch
    {
        null => SlotEnd.Succeeded,
        FailureReason.Timeout => SlotEnd.TimedOut,
        _ => SlotEnd.Failed,
    };
}

/// <summary>The state of one operation at one point in time.</summary>
/// <param name="Last">The latest result, or null if no attempt has completed.</param>
/// <param name="LastSuccessAt">The wall-clock time of the latest success, or null if there is none.</param>
/// <param name="InFlight">The age of the in-flight attempt, or zero if there is none.</param>
internal sealed record OperationSnapshot(
    ProbeOperation Operation, ProbeResult? Last, DateTimeOffset? LastSuccessAt, TimeSpan InFlight)
{
    /// <summary>
    /// When the latest success ended, on the clock of <see cref="Pauses.AwakeNow"/>, so that its age excludes exporter pauses. The
    /// wall-clock time is for display only, because the system time can change.
    /// </summary>
    public TimeSpan? LastSuccess { get; init; }

    /// <summary>Whether at least one tick has completed, successfully or not, or was deliberately skipped.</summary>
    public bool SlotDone { get => field || Last is not null; init; }

    /// <summary>
    /// The current age of the in-flight attempt, rather than its age at snapshot time. Scrapes must use this live value, because an attempt
    /// that completed after the latest evaluation would otherwise appear to be hung.
    /// </summary>
    public TimeSpan InFlightNow => Live?.Age() ?? InFlight;

    /// <summary>
    /// The source of <see cref="InFlightNow"/> and <see cref="Recent"/>, or null if the snapshot was not taken from a running prober.
    /// </summary>
    public OperationState? Live { private get; init; }

    /// <summary>
    /// The current recent results, oldest first, up to <see cref="OperationState.Remembered"/>. They are copied on access instead of at
    /// snapshot time, because most snapshots are never displayed.
    /// </summary>
    public IReadOnlyList<ProbeResult> Recent { get => Live?.Recent() ?? field; init; } = [];

    /// <summary>
    /// The recent ticks, oldest first, up to <see cref="OperationState.JudgedSlots"/>. This includes ticks that were skipped because an
    /// attempt was still in flight.
    /// </summary>
    public IReadOnlyList<PastSlot> Slots { get; init; } = [];
}

/// <summary>The outcome of a tick or of an expected watch event.</summary>
internal enum SlotEnd
{
    Succeeded,

    /// <summary>No response arrived within the probe timeout.</summary>
    TimedOut,

    /// <summary>The tick was skipped because the previous attempt was still in flight.</summary>
    Skipped,

    /// <summary>The server returned an error, or the connection failed.</summary>
    Failed,
}

/// <summary>
/// A recent tick of an operation. <paramref name="Began"/> is when the request was sent or the tick was skipped, on the monotonic clock.
/// </summary>
internal readonly record struct PastSlot(SlotEnd End, TimeSpan Began);
