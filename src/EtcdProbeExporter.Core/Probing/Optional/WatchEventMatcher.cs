using EtcdProbeExporter.Common;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Probing.Results;
using Etcdserverpb;

namespace EtcdProbeExporter.Probing.Optional;

/// <summary>
/// Matches the events of a <see cref="WatchProbe"/> with the cluster puts that caused them, and records the results. This class is
/// thread-safe.
/// </summary>
/// <remarks>
/// A stream that starts at the present cannot deliver earlier puts. They are excused, so that a member that returns from an outage
/// does not fail them. Only the first confirmed stream after a delivery excuses puts. Otherwise, a watch that is canceled again and again
/// would excuse every put and never fail.
/// </remarks>
internal sealed class WatchEventMatcher(EndpointContext endpoint)
{
    /// <summary>
    /// The maximum number of events that are buffered until their put is acknowledged. No put is in flight for longer than this many
    /// events.
    /// </summary>
    private const int MaxBufferedEvents = 64;

    /// <summary>The start revision that makes etcd send only future events.</summary>
    private const long Present = 0;

    private const long UnknownRevision = -1;

    private readonly TimeProvider _time = endpoint.Cluster.Time;
    private readonly OperationState _state = endpoint.CreateOperationState(ProbeOperation.Watch);
    private readonly ErrorBoundary _errorBoundary = endpoint.CreateErrorBoundary(ExporterComponent.Watch, "watch");
    private readonly Lock _lock = new();
    private readonly Dictionary<long, Instant> _expected = []; // Maps each expected revision to the time that its put was sent.
    private readonly Queue<(long Revision, Instant ArrivedAt)> _arrivals = new();
    private WatchResumePoint? _resumePoint;
    private bool _canExcusePuts = true;
    private long _firstRevision; // The current stream has excused the puts before this revision.
    private Instant _idleSince; // The later of the start of the current stream and the last announced put.
    private ProbeResult? _streamFailure = ProbeResult.Failed(FailureReason.Unavailable, "the watch is not open yet");

    public OperationSnapshot GetSnapshot() => _state.GetSnapshot();

    /// <summary>Expects the event for a cluster put that was acknowledged at <paramref name="revision"/>.</summary>
    public void Expect(long revision, Instant sentAt)
    {
        Instant? arrivedAt;
        lock (_lock)
        {
            _idleSince = _time.Now();
            if (revision < _firstRevision)
            {
                return;
            }

            arrivedAt = FindArrivalTime(revision);
            if (arrivedAt is null)
            {
                _expected[revision] = sentAt;
                UpdateInFlight();
            }
            else
            {
                OnDelivered(revision, sentAt);
            }
        }

        if (arrivedAt is { } at)
        {
            RecordResult(sentAt, at, new ProbeResult()); // The default result is a success.
        }
    }

    /// <summary>Pauses the probe until the next put, because a no-op write produces no event.</summary>
    public void Pause()
    {
        lock (_lock)
        {
            StartOver();
        }

        _state.MarkNotApplicable();
    }

    /// <summary>Fails the expected event if it has not arrived.</summary>
    public void FailIfMissing(long revision)
    {
        Instant sentAt;
        ProbeResult result;
        lock (_lock)
        {
            if (!_expected.Remove(revision, out sentAt))
            {
                return;
            }

            UpdateInFlight();
            result = _streamFailure ?? ProbeResult.Failed(
                FailureReason.Timeout, $"no watch event within {endpoint.Cluster.Probe.Timeout.TotalSeconds:0.###}s");
        }

        RecordResult(sentAt, _time.Now(), result);
    }

    /// <summary>Stops expecting events, now and for any later put, so that no attempt stays in flight.</summary>
    public void ExcuseAllPuts()
    {
        lock (_lock)
        {
            SetFirstRevision(long.MaxValue);
        }
    }

    public bool HasRecentDelivery()
    {
        lock (_lock)
        {
            return _resumePoint?.IsRecent(_time) == true;
        }
    }

    /// <summary>Starts over, and returns true, if the current stream has had no put to deliver for the given time.</summary>
    public bool StartOverIfIdle(TimeSpan limit)
    {
        lock (_lock)
        {
            if (_time.Now() - _idleSince < limit)
            {
                return false;
            }

            StartOver();
            return true;
        }
    }

    /// <summary>Resets the state of the previous stream, and returns the revision at which the next one starts.</summary>
    public long BeginStream()
    {
        lock (_lock)
        {
            _idleSince = _time.Now();
            _firstRevision = 0;
            if (_resumePoint is { } point && point.IsRecent(_time))
            {
                return point.Revision;
            }

            _resumePoint = null;
            _arrivals.Clear(); // A restored cluster reuses their revisions.
            return Present;
        }
    }

    /// <summary>Excuses the puts that a newly confirmed stream skips, if the stream is the first since a delivery.</summary>
    /// <param name="memberRevision">The revision in the confirmation, or 0 if it has none.</param>
    public void OnConfirmed(long startRevision, long memberRevision)
    {
        lock (_lock)
        {
            var excusesPuts = _canExcusePuts && startRevision == Present;
            _canExcusePuts = false;
            if (!excusesPuts)
            {
                return;
            }

            if (memberRevision > 0)
            {
                SetFirstRevision(memberRevision + 1);
                return;
            }

            // A gRPC proxy confirms a watch before it has contacted a member, so only the first event shows where the stream starts.
            _firstRevision = UnknownRevision;
            _expected.Clear();
            UpdateInFlight();
        }
    }

    /// <summary>
    /// Starts over because the member does not have the revision of the resume point. Without a resume point, that explains nothing, and
    /// the stream has failed like any other.
    /// </summary>
    public void DiscardResumePoint()
    {
        lock (_lock)
        {
            if (_resumePoint is not null)
            {
                StartOver();
            }
        }
    }

    public void OnResponse(WatchResponse message, Instant arrivedAt)
    {
        foreach (var sentAt in ProcessResponse(message, arrivedAt))
        {
            RecordResult(sentAt, arrivedAt, new ProbeResult());
        }
    }

    public void OnStreamFailure(ProbeResult result)
    {
        lock (_lock)
        {
            _streamFailure = result;
        }
    }

    // The stream's read loop calls this, so an exception must not propagate. An event can appear to precede its put only if the clock was
    // changed in between.
    private void RecordResult(Instant sentAt, Instant endedAt, ProbeResult result) =>
        _errorBoundary.Run(() => _state.End(result, sentAt, endedAt >= sentAt ? endedAt : _time.Now(), keepInFlight: true));

    private void OnDelivered(long revision, Instant sentAt)
    {
        _resumePoint = WatchResumePoint.AfterPut(revision, sentAt, _time);
        _canExcusePuts = true;
    }

    /// <summary>Makes the next stream behave like the first: it starts at the present and excuses earlier puts.</summary>
    private void StartOver()
    {
        _resumePoint = null;
        _canExcusePuts = true;
    }

    /// <summary>Processes a watch response. Returns the send times of the puts whose expected events it contains.</summary>
    private List<Instant> ProcessResponse(WatchResponse message, Instant now)
    {
        var delivered = new List<Instant>(message.Events.Count);
        lock (_lock)
        {
            _streamFailure = null;
            foreach (var revision in message.Events.Select(e => e.Kv?.ModRevision ?? 0))
            {
                if (_firstRevision == UnknownRevision)
                {
                    SetFirstRevision(revision);
                }

                if (_expected.Remove(revision, out var sentAt))
                {
                    UpdateInFlight();
                    OnDelivered(revision, sentAt);
                    delivered.Add(sentAt);
                    continue;
                }

                _arrivals.EnqueueBounded((revision, now), MaxBufferedEvents);
            }
        }

        return delivered;
    }

    /// <summary>Sets the first watched revision and stops expecting events for earlier puts.</summary>
    private void SetFirstRevision(long revision)
    {
        _firstRevision = revision;
        foreach (var earlier in _expected.Keys.Where(expected => expected < revision).ToList())
        {
            _expected.Remove(earlier);
            UpdateInFlight();
        }
    }

    /// <summary>Reports the oldest expected event as in flight. Several can be pending if the timeout exceeds the interval.</summary>
    private void UpdateInFlight()
    {
        if (_expected.Count == 0)
        {
            _state.Abandon();
            return;
        }

        _state.Begin(_expected.Values.Min());
    }

    /// <summary>Returns when the event arrived, or null if it has not. An event can arrive before its put is acknowledged.</summary>
    private Instant? FindArrivalTime(long revision)
    {
        foreach (var (arrivedRevision, at) in _arrivals)
        {
            if (arrivedRevision == revision)
            {
                return at;
            }
        }

        return null;
    }
}
