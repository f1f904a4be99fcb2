using EtcdProbeExporter.Common;
using EtcdProbeExporter.Etcd;

namespace EtcdProbeExporter.Probes;

/// <summary>
/// What became of the probes of one operation through one endpoint, or through any. Every probe begins and ends here, whatever started it,
/// and is told. Written by the probes, read by rounds and scrapes on other threads.
/// </summary>
/// <param name="tell">Gets all that happens, as it happens.</param>
internal sealed class OperationState(ProbeOperation operation, Action<ProbeEvent> tell, TimeProvider time)
{
    /// <summary>How many ended probes are kept for people to look at.</summary>
    public const int Remembered = 60;

    /// <summary>How many slots are kept to judge by.</summary>
    public const int JudgedSlots = 10;

    private readonly Lock _lock = new();
    private readonly Pauses _pauses = Pauses.Of(time);
    private readonly Queue<ProbeResult> _recent = new(Remembered);
    private PastSlot[] _slots = []; // replaced as a whole: snapshots keep it
    private TimeSpan? _runningSince;
    private ProbeResult? _last;
    private bool _heldBack;
    private DateTimeOffset? _lastSuccessAt;
    private TimeSpan? _lastSuccess;

    public ProbeOperation Operation => operation;

    /// <summary>How the newest probe ended; null: none has.</summary>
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

    /// <summary>The shortest duration of the probes that are remembered; zero while none succeeded.</summary>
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

    /// <param name="began">When the probe was started: its age while it runs counts from there.</param>
    /// <param name="lag">How long after its slot was due; null: it belongs to no slot.</param>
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

    /// <summary>The probe was given up by ourselves: nothing is known.</summary>
    public void Abandon()
    {
        lock (_lock)
        {
            _runningSince = null;
        }
    }

    /// <summary>
    /// The probe has ended, <paramref name="began"/> and <paramref name="ended"/> on the monotonic clock. It counts for nothing where we
    /// stood still ourselves meanwhile.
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

    /// <summary>This is not done there now, as a learner takes no writes: there is nothing to wait for.</summary>
    public void LeaveOut()
    {
        lock (_lock)
        {
            _heldBack = true;
        }
    }

    /// <summary>A slot was due, and was not used or does not count.</summary>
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

    /// <summary>Age of the probe that is running at this moment; zero when none runs.</summary>
    public TimeSpan Age()
    {
        lock (_lock)
        {
            return time.Now() - _runningSince is { Ticks: > 0 } age ? age : TimeSpan.Zero;
        }
    }

    /// <summary>The probes that ended last, oldest first.</summary>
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

    /// <summary>Returns whether the verdict differs from the one before: success, or failure for a certain reason.</summary>
    private bool Keep(ProbeResult result)
    {
        lock (_lock)
        {
            _runningSince = null;
            var changed = _last is { } last ? last.Failure != result.Failure : !result.Succeeded;
            _last = result;
            _recent.Add(result with { Answer = null }, Remembered); // only the newest is asked for it: sixty would weigh as much again
            if (result.Failure != FailureReason.Internal)
            {
                Add(new PastSlot(EndOf(result.Failure), result.Sent)); // a defect of ours says nothing of etcd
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

/// <summary>
/// One operation at one moment: its last result (null before the first), the wall-clock time of its last success, and the age of the probe
/// that is running now (zero when none runs).
/// </summary>
internal sealed record OperationSnapshot(
    ProbeOperation Operation, ProbeResult? Last, DateTimeOffset? LastSuccessAt, TimeSpan InFlight)
{
    /// <summary>
    /// When the last success ended, on the clock of <see cref="Pauses.AwakeNow"/>: its age is how long we have been without one while we
    /// could have had one. The wall-clock time is for people; a wall clock may be set.
    /// </summary>
    public TimeSpan? LastSuccess { get; init; }

    /// <summary>A slot has ended, well or not, or was held back for the sake of the cluster: there is nothing to wait for.</summary>
    public bool SlotDone { get => field || Last is not null; init; }

    /// <summary>
    /// The age at this very moment instead of that of the snapshot: the one thing that a scrape must not take from the last round, because
    /// a probe that ended since would look as if it hung.
    /// </summary>
    public TimeSpan InFlightNow => Live?.Age() ?? InFlight;

    /// <summary>
    /// Where <see cref="InFlightNow"/> and <see cref="Recent"/> are read; null in snapshots that were not taken of a running prober.
    /// </summary>
    public OperationState? Live { private get; init; }

    /// <summary>
    /// The probes that ended last, as of this very moment, oldest first, up to <see cref="OperationState.Remembered"/>. A copy each time:
    /// few rounds are looked at.
    /// </summary>
    public IReadOnlyList<ProbeResult> Recent { get => Live?.Recent() ?? field; init; } = [];

    /// <summary>
    /// The last slots, those included that were skipped because a probe still ran; oldest first, up to
    /// <see cref="OperationState.JudgedSlots"/>.
    /// </summary>
    public IReadOnlyList<PastSlot> Slots { get; init; } = [];
}

/// <summary>What became of a slot, or of an event that was due.</summary>
internal enum SlotEnd
{
    Succeeded,

    /// <summary>Not answered within the probe timeout.</summary>
    TimedOut,

    /// <summary>Not started, because the probe of an earlier slot still ran.</summary>
    Skipped,

    /// <summary>Answered with an error, or there was no connection.</summary>
    Failed,
}

/// <summary>
/// One of the last slots of an operation. <paramref name="Began"/> is on the monotonic clock: when its request was sent, or when it was
/// skipped.
/// </summary>
internal readonly record struct PastSlot(SlotEnd End, TimeSpan Began);
