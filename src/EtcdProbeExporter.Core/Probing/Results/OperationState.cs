using EtcdProbeExporter.Common;
using EtcdProbeExporter.Common.Scheduling;
using EtcdProbeExporter.Configuration;
using EtcdProbeExporter.Etcd;

namespace EtcdProbeExporter.Probing.Results;

/// <summary>
/// Records the results of one operation, for one endpoint or for the cluster probe. Every attempt begins and ends here, whether a tick or a
/// watch event triggered it, and is published as a <see cref="ProbeEvent"/>. Probes write the state, and evaluations and scrapes read it on
/// other threads.
/// </summary>
/// <remarks>
/// The latest result is dropped as soon as the operation is held back. It also expires if nothing replaces it, and so do the recent ticks.
/// </remarks>
internal sealed class OperationState(
    ProbeOperation operation, IProbeObserver observer, ResultExpiry expiry, TimeProvider time, PauseDetector pauses)
{
    /// <summary>The number of recent results that are kept for display and for the baseline latency.</summary>
    public const int MaxRecentResults = 60;

    /// <summary>The number of recent ticks that are kept for health evaluation.</summary>
    public const int MaxRecentTicks = 10;

    private const long NotInFlight = -1;

    private readonly Lock _lock = new();
    private readonly ResultHistory.Builder _recent = new(MaxRecentResults);
    private TickRecord[] _recentTicks = []; // Copy-on-write, because snapshots share the array.
    private SlowPutHistory _slowPuts;
    private long _inFlightSinceTicks = NotInFlight;
    private ProbeResult? _last;
    private FailureReason? _lastFailure; // Outlives _last, so that an expired failure is not logged again when it recurs.
    private Instant? _confirmedAt; // When _last was recorded, confirmed or deliberately dropped. Null before the first tick.
    private Instant _lastTickAt;
    private bool _isOverdue;
    private bool _isFirstTickComplete;
    private DateTimeOffset? _lastSuccessAtUtc;
    private Instant? _lastSuccessAt;
    private int? _timeoutsSinceSuccess;

    public ProbeOperation Operation => operation;

    /// <summary>The probed endpoint, or null for the cluster probe.</summary>
    public EndpointAddress? Endpoint { get; init; }

    /// <summary>The latest result, or null if no attempt has completed or the result is no longer current.</summary>
    public ProbeResult? Last
    {
        get
        {
            lock (_lock)
            {
                DropExpired();
                return _last;
            }
        }
    }

    /// <summary>The lowest latency among the recent successful attempts, or zero if there are none.</summary>
    public TimeSpan MinLatency
    {
        get
        {
            lock (_lock)
            {
                TimeSpan? min = null;
                var recent = _recent.Current;
                for (var i = 0; i < recent.Count; i++) // Avoids allocating an enumerator for each put.
                {
                    var result = recent[i];
                    if (result.Succeeded && (min is null || result.Duration < min.Value))
                    {
                        min = result.Duration;
                    }
                }

                return min ?? TimeSpan.Zero;
            }
        }
    }

    private Instant? InFlightSince
    {
        get
        {
            var ticks = Volatile.Read(ref _inFlightSinceTicks);
            return ticks == NotInFlight ? null : new Instant(ticks);
        }
    }

    /// <summary>Records the start of an attempt.</summary>
    /// <param name="startedAt">When the attempt started. Its in-flight age is measured from this time.</param>
    /// <param name="lag">How long after its tick the attempt started, or null if it was not triggered by a tick.</param>
    public void Begin(Instant startedAt, TimeSpan? lag = null)
    {
        pauses.Throttling.Sample();
        lock (_lock)
        {
            SetInFlightSince(startedAt);
        }

        if (lag is { } value)
        {
            observer.OnProbeEvent(Endpoint, new ProbeEvent.Started(value));
        }
    }

    /// <summary>Ends the in-flight attempt without recording a result.</summary>
    public void Abandon()
    {
        lock (_lock)
        {
            SetInFlightSince(null);
        }
    }

    /// <summary>
    /// Records the result of an attempt. <paramref name="startedAt"/> and <paramref name="endedAt"/> are on the monotonic clock. If an
    /// exporter pause makes the result unreliable, the attempt is counted as skipped instead.
    /// </summary>
    /// <param name="keepInFlight">True if attempts overlap. The caller must then maintain the in-flight age itself.</param>
    /// <returns>The result as it was recorded, or null if it was discarded.</returns>
    public ProbeResult? End(ProbeResult result, Instant startedAt, Instant endedAt, bool keepInFlight = false)
    {
        if (pauses.InvalidatesCall(startedAt, endedAt, result.Failure == FailureReason.Timeout))
        {
            DiscardAttempt(startedAt, keepInFlight);
            Skip(SkipReason.Paused);
            return null;
        }

        result = result.SentAt > Instant.Origin ? result : result with { SentAt = startedAt, Duration = endedAt - startedAt };
        result = result with
        {
            Operation = operation,
            EndedAtUtc = time.GetUtcNow(),
            IsThrottled = pauses.Throttling.WasThrottledDuring(result.SentAt, result.EndedAt),
        };
        observer.OnProbeEvent(Endpoint, new ProbeEvent.Finished(result) { HasOutcomeChanged = Record(result, keepInFlight) });
        return result;
    }

    /// <summary>
    /// Records that the operation does not currently apply, such as a put on a learner, which drops its latest result. Readiness
    /// does not wait for such an operation.
    /// </summary>
    public void MarkNotApplicable()
    {
        lock (_lock)
        {
            HoldBack(keepResult: false);
        }
    }

    /// <summary>Records a tick that was due but was not run, or whose result was discarded.</summary>
    public void Skip(SkipReason reason)
    {
        lock (_lock)
        {
            DropExpired();
            switch (reason)
            {
                case SkipReason.InFlight:
                    AddTick(new TickRecord(TickOutcome.Skipped, time.Now()));
                    if (_last is { Failure: FailureReason.Timeout })
                    {
                        _confirmedAt = time.Now(); // The next attempt hangs too.
                    }

                    break;
                case SkipReason.Alarm:
                    // The member still reports the alarm, which confirms a rejection that the alarm caused.
                    HoldBack(keepResult: _last is { Failure: FailureReason.NoSpace or FailureReason.Corrupt });
                    break;
                case SkipReason.QuotaGuard:
                    HoldBack(keepResult: false);
                    break;
            }
        }

        observer.OnProbeEvent(Endpoint, new ProbeEvent.Skipped(operation, reason));
    }

    /// <summary>
    /// Returns the age of the in-flight attempt, or zero if there is none. It takes no lock, so that a stuck probe cannot block a scrape.
    /// </summary>
    public TimeSpan GetInFlightDuration() => InFlightSince is { } since ? (time.Now() - since).AtLeast(TimeSpan.Zero) : TimeSpan.Zero;

    /// <summary>Returns the recent results, oldest first.</summary>
    public ResultHistory GetRecentResults()
    {
        lock (_lock)
        {
            return _recent.Current;
        }
    }

    public OperationSnapshot GetSnapshot()
    {
        lock (_lock)
        {
            DropExpired();
            return new OperationSnapshot(operation, _last, _lastSuccessAtUtc, GetInFlightDuration())
            {
                IsFirstTickComplete = _isFirstTickComplete,
                IsOverdue = _isOverdue,
                LastSuccessAt = _lastSuccessAt,
                TimeoutsSinceSuccess = _timeoutsSinceSuccess,
                RecentResults = _recent.Current,
                RecentTicks = _recentTicks,
                SlowPuts = _slowPuts,
            };
        }
    }

    /// <summary>Stores a result. Returns whether its outcome (success or failure reason) differs from the previous one.</summary>
    private bool Record(ProbeResult result, bool keepInFlight)
    {
        lock (_lock)
        {
            DropExpired();
            SetInFlightSince(keepInFlight ? InFlightSince : null);
            var changed = _lastFailure != result.Failure;
            _last = result;
            _lastFailure = result.Failure;
            _timeoutsSinceSuccess = result.Failure switch
            {
                null => 0,
                FailureReason.Timeout => _timeoutsSinceSuccess + 1,
                _ => null,
            };
            Confirm();

            // Only the latest result needs its response metadata. Keeping it for all 60 would double the memory.
            _recent.Add(result with { Response = null });
            if (result.Failure != FailureReason.Internal)
            {
                AddTick(new TickRecord(GetOutcome(result.Failure), result.SentAt)); // An exporter bug is not evidence about etcd.
            }

            _slowPuts = operation == ProbeOperation.Put ? _slowPuts.Add(result) : default;
            if (result.Succeeded)
            {
                _lastSuccessAtUtc = result.EndedAtUtc;
                _lastSuccessAt = pauses.GetUnpausedTime();
            }

            return changed;
        }
    }

    private void DiscardAttempt(Instant startedAt, bool keepInFlight)
    {
        lock (_lock)
        {
            SetInFlightSince(keepInFlight ? InFlightSince : null);
            if (_confirmedAt is { } confirmedAt && expiry.HasExpiredDespitePauses(confirmedAt, startedAt))
            {
                MarkOverdue();
                ForgetTicks();
            }
        }
    }

    private void SetInFlightSince(Instant? startedAt)
    {
        if (InFlightSince is null && startedAt is not null)
        {
            pauses.OnProbeStarted();
        }
        else if (InFlightSince is not null && startedAt is null)
        {
            pauses.OnProbeEnded();
        }

        Volatile.Write(ref _inFlightSinceTicks, startedAt?.Ticks ?? NotInFlight);
    }

    /// <summary>Records that an attempt was deliberately not made.</summary>
    private void HoldBack(bool keepResult)
    {
        _last = keepResult ? _last : null;
        Confirm();
    }

    private void Confirm()
    {
        _confirmedAt = time.Now();
        _isOverdue = false;
        _isFirstTickComplete = true;
    }

    private void DropExpired()
    {
        if (!_isOverdue && _confirmedAt is { } confirmedAt && expiry.HasExpired(confirmedAt))
        {
            MarkOverdue();
        }

        // Ticks expire separately, because a blocked attempt produces no result but keeps adding skipped ticks.
        if (_recentTicks.Length > 0 && expiry.HasExpired(_lastTickAt))
        {
            ForgetTicks();
        }
    }

    private void ForgetTicks()
    {
        _recentTicks = [];
        _slowPuts = default;
    }

    private void MarkOverdue()
    {
        _last = null;
        _isOverdue = true;
    }

    private void AddTick(TickRecord tick)
    {
        _recentTicks = [.. _recentTicks.AsSpan(_recentTicks.Length < MaxRecentTicks ? 0 : 1), tick];
        _lastTickAt = time.Now();
    }

    private static TickOutcome GetOutcome(FailureReason? failure) => failure switch
    {
        null => TickOutcome.Succeeded,
        FailureReason.Timeout => TickOutcome.TimedOut,
        _ => TickOutcome.Failed,
    };
}

/// <summary>The outcome of a tick or of an expected watch event.</summary>
internal enum TickOutcome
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
/// A recent tick of an operation. <paramref name="StartedAt"/> is when the request was sent or the tick was skipped, on the monotonic
/// clock.
/// </summary>
internal readonly record struct TickRecord(TickOutcome Outcome, Instant StartedAt);
