using EtcdProbeExporter.Common;
using EtcdProbeExporter.Common.Scheduling;
using EtcdProbeExporter.Configuration;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Etcd.Connection;
using Etcdserverpb;

namespace EtcdProbeExporter.Probing.Optional;

/// <summary>
/// Watches the cluster's probe key through one endpoint and measures the time from sending a cluster put to receiving its event. Both times
/// come from the exporter's clock. Every acknowledged cluster put must produce an event on every endpoint. If the event does not arrive
/// within the timeout, the attempt fails with the stream's error, or with <c>timeout</c> if the stream is open.
/// </summary>
/// <remarks>
/// A closed stream is reopened at the revision after the last one seen, so a reconnect loses no events. After a compaction, it is reopened
/// at the compact revision. No event is expected for a put that precedes the first watched revision.
/// </remarks>
internal sealed class WatchProbe(EndpointContext endpoint) : IOptionalProbe
{
    /// <summary>
    /// The maximum number of events that are buffered until their put is acknowledged. No put is in flight for longer than this many
    /// events.
    /// </summary>
    private const int MaxBufferedEvents = 64;

    /// <summary>The maximum delay before a closed stream is reopened.</summary>
    private static readonly TimeSpan MaxReopenDelay = TimeSpan.FromSeconds(1);

    private readonly ProbeConfiguration _options = endpoint.Cluster.Probe;
    private readonly TimeProvider _time = endpoint.Cluster.Time;
    private readonly OperationState _state = endpoint.CreateOperationState(ProbeOperation.Watch);
    private readonly ErrorBoundary _errorBoundary = endpoint.CreateErrorBoundary(ExporterComponent.Watch, "watch");
    private readonly Lock _lock = new();
    private readonly Dictionary<long, Instant> _expected = []; // Maps each expected revision to the time that its put was sent.
    private readonly Queue<(long Revision, Instant ArrivedAt)> _arrivals = new();
    private long _nextRevision;
    private long _firstRevision; // 0 until it is known.
    private volatile bool _isPaused;
    private ProbeResult? _streamFailure = ProbeResult.Failed(FailureReason.Unavailable, "the watch is not open yet");

    public void AddLoops(LoopGroup loops) => loops.Add(_errorBoundary, token => endpoint.Connection.RunStreamAsync(WatchAsync, token));

    public object GetResult() => _state.GetSnapshot();

    /// <summary>Stops expecting events, now and for any later put, so that no attempt stays in flight.</summary>
    public Task CleanUpAsync()
    {
        lock (_lock)
        {
            SetFirstRevision(long.MaxValue);
        }

        return Task.CompletedTask;
    }

    /// <summary>
    /// Opens one watch stream and reads it until it ends. The method then waits briefly, so that a server that rejects watches is not
    /// retried in a tight loop. It throws only on cancellation.
    /// </summary>
    public async Task WatchAsync(EtcdClient client, CancellationToken cancellationToken)
    {
        try
        {
            await OpenAndReadAsync(client, cancellationToken);
        }
        catch (Exception e) when (e is not OperationCanceledException || !cancellationToken.IsCancellationRequested)
        {
            _errorBoundary.Report(e);
            RecordStreamFailure(ProbeResult.FromException(e));
        }

        await Task.Delay(_options.Interval.AtMost(MaxReopenDelay), _time, cancellationToken);
    }

    /// <summary>Expects the event for a cluster put that was acknowledged at <paramref name="revision"/>.</summary>
    public void OnClusterPut(long revision, Instant sentAt)
    {
        _isPaused = false;
        if (!endpoint.ShouldProbe(ProbeOperation.Watch))
        {
            return;
        }

        Instant? arrivedAt;
        lock (_lock)
        {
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
        }

        if (arrivedAt is { } at)
        {
            RecordResult(sentAt, at, new ProbeResult()); // The default result is a success.
        }
    }

    /// <summary>Pauses the probe until the next put, because a no-op write produces no event.</summary>
    public void OnClusterNoOp()
    {
        _isPaused = true;
        _state.MarkNotApplicable();
    }

    /// <summary>Fails the expected event if it has not arrived.</summary>
    public void OnClusterPutDeadline(long revision)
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
                FailureReason.Timeout, $"no watch event within {_options.Timeout.TotalSeconds:0.###}s");
        }

        RecordResult(sentAt, _time.Now(), result);
    }

    // The stream's read loop calls this, so an exception must not propagate. An event can appear to precede its put only if the clock was
    // changed in between.
    private void RecordResult(Instant sentAt, Instant endedAt, ProbeResult result) =>
        _errorBoundary.Run(() => _state.End(result, sentAt, endedAt >= sentAt ? endedAt : _time.Now(), keepInFlight: true));

    private async Task OpenAndReadAsync(EtcdClient client, CancellationToken cancellationToken)
    {
        // The last event can be months old during a pause. Resuming there would make the member scan every revision since, on each
        // reconnect (etcd server/storage/mvcc/watchable_store.go, syncWatchers).
        _nextRevision = _isPaused ? 0 : _nextRevision;
        var opened = await client.WatchAsync(endpoint.Cluster.Keys.Cluster, _nextRevision, _options.Timeout, cancellationToken);
        if (!opened.IsOk)
        {
            RecordStreamFailure(opened.Failure);
            return;
        }

        using var stream = opened.Message;
        while (true)
        {
            var read = await stream.ReadAsync(cancellationToken);
            if (!read.IsOk)
            {
                RecordStreamFailure(read.Failure);
                return;
            }

            var message = read.Message;
            if (message.Canceled)
            {
                // If the requested revision was compacted, resume at the oldest available revision. Other cancellations carry their own
                // reason.
                _nextRevision = message.CompactRevision > 0 ? message.CompactRevision : _nextRevision;
                RecordStreamFailure(WatchCancellation.ToFailure(message));
                return;
            }

            if (message.Created && message.Header?.Revision is { } revision && revision + 1 < _nextRevision)
            {
                RewindTo(revision);
                return;
            }

            var arrivedAt = client.LastReceivedAt ?? _time.Now();
            foreach (var sentAt in ProcessResponse(message, arrivedAt))
            {
                RecordResult(sentAt, arrivedAt, new ProbeResult());
            }
        }
    }

    /// <summary>
    /// Restarts the watch at the member's lower revision. After a snapshot restore, the cluster reuses revisions, and the watch would
    /// receive nothing until the cluster passed the last revision seen. If the member is only lagging, it resends known events, which is
    /// harmless.
    /// </summary>
    private void RewindTo(long revision)
    {
        lock (_lock)
        {
            _nextRevision = revision + 1;
            SetFirstRevision(_nextRevision);
            _arrivals.Clear(); // These events belong to the discarded history.
            _streamFailure = ProbeResult.Failed(
                FailureReason.Unavailable,
                $"the member's revision ({revision}) is lower than that of the last event; restarting the watch from that revision");
        }
    }

    /// <summary>Processes a watch response. Returns the send times of the puts whose expected events it contains.</summary>
    private List<Instant> ProcessResponse(WatchResponse message, Instant now)
    {
        var delivered = new List<Instant>(message.Events.Count);
        lock (_lock)
        {
            _streamFailure = null;
            if (message.Created && _nextRevision == 0 && message.Header is { Revision: > 0 } header)
            {
                _nextRevision = header.Revision + 1;
                SetFirstRevision(_nextRevision);
            }

            foreach (var revision in message.Events.Select(e => e.Kv?.ModRevision ?? 0))
            {
                if (_firstRevision == 0)
                {
                    // A gRPC proxy confirms a watch before it has contacted a member, so its confirmation has no revision.
                    SetFirstRevision(revision);
                }

                _nextRevision = Math.Max(_nextRevision, revision + 1);
                if (_expected.Remove(revision, out var sentAt))
                {
                    UpdateInFlight();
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

    private void RecordStreamFailure(GrpcFailure failure) =>
        RecordStreamFailure(ProbeResult.Failed(FailureReasons.Classify(failure), failure.Detail));

    private void RecordStreamFailure(ProbeResult result)
    {
        lock (_lock)
        {
            _streamFailure = result;
        }
    }
}
