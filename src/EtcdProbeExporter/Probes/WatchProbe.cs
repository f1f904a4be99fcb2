using EtcdProbeExporter.Common;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Etcd.Connection;
using EtcdProbeExporter.Settings;
using Etcdserverpb;
using Google.Protobuf;

namespace EtcdProbeExporter.Probes;

/// <summary>
/// Watches the cluster's probe key through one endpoint and measures the time from sending a cluster put to receiving its event. Both times
/// come from the exporter's clock. Every acknowledged cluster put must produce an event on every endpoint. If the event does not arrive
/// within the timeout, the attempt fails with the stream's error, or with <c>timeout</c> if the stream is open.
/// </summary>
/// <remarks>
/// A closed stream is reopened at the revision after the last one seen, so a reconnect loses no events. After a compaction, it is reopened
/// at the compact revision. No event is expected for a put that precedes the first watched revision.
/// </remarks>
internal sealed class WatchProbe(ByteString key, ProbeConfiguration probe, OperationState state, SupervisedPart part, TimeProvider time)
{
    /// <summary>
    /// The maximum number of events that are buffered until their put is acknowledged. No put is in flight for longer than this many
    /// events.
    /// </summary>
    private const int KeptArrivals = 64;

    /// <summary>The maximum delay before a closed stream is reopened.</summary>
    private static readonly TimeSpan LongestPause = TimeSpan.FromSeconds(1);

    private readonly Lock _lock = new();
    private readonly Dictionary<long, TimeSpan> _expected = []; // Maps each expected revision to the time that its put was sent.
    private readonly Queue<(long Revision, TimeSpan At)> _arrivals = new();
    private long _nextRevision;
    private long _firstRevision; // 0 until it is known.
    private ProbeResult? _down = ProbeResult.Failed(FailureReason.Unavailable, "the watch is not open yet");

    /// <summary>The results of the expected events.</summary>
    public OperationState State => state;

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
            part.Failed(e);
            Down(ProbeResult.Defect(e));
        }

        await Task.Delay(probe.Interval.AtMost(LongestPause), time, cancellationToken);
    }

    /// <summary>Expects the event for a cluster put that was acknowledged at <paramref name="revision"/>.</summary>
    /// <param name="sent">When the put was sent, on the monotonic clock.</param>
    public void Expect(long revision, TimeSpan sent)
    {
        TimeSpan? arrived;
        lock (_lock)
        {
            if (revision < _firstRevision)
            {
                return;
            }

            arrived = Arrival(revision);
            if (arrived is null)
            {
                _expected[revision] = sent;
                state.Begin(sent);
            }
        }

        if (arrived is { } at)
        {
            End(sent, at, new ProbeResult()); // The default result is a success.
        }
    }

    /// <summary>Fails the expected event if it has not arrived. Called when its timeout has elapsed.</summary>
    public void Expire(long revision)
    {
        TimeSpan sent;
        ProbeResult result;
        lock (_lock)
        {
            if (!_expected.Remove(revision, out sent))
            {
                return;
            }

            result = _down ?? ProbeResult.Failed(
                FailureReason.Timeout, $"no watch event within {probe.Timeout.TotalSeconds:0.###}s");
        }

        End(sent, time.Now(), result);
    }

    // The stream's read loop calls this, so an exception must not propagate. An event can appear to precede its put only if the clock was
    // changed in between.
    private void End(TimeSpan sent, TimeSpan ended, ProbeResult result) =>
        part.Run(() => state.End(result, sent, ended >= sent ? ended : time.Now()));

    private async Task OpenAndReadAsync(EtcdClient client, CancellationToken cancellationToken)
    {
        var opened = await client.WatchAsync(key, _nextRevision, probe.Timeout, cancellationToken);
        if (!opened.IsOk)
        {
            Down(opened.Failure);
            return;
        }

        using var stream = opened.Message;
        while (true)
        {
            var read = await stream.ReadAsync(cancellationToken);
            if (!read.IsOk)
            {
                Down(read.Failure);
                return;
            }

            var message = read.Message;
            if (message.Canceled)
            {
                // If the requested revision was compacted, resume at the oldest available revision. Other cancellations carry their own
                // reason.
                _nextRevision = message.CompactRevision > 0 ? message.CompactRevision : _nextRevision;
                Down(WatchEnd.Why(message));
                return;
            }

            if (message.Created && message.Header?.Revision is { } revision && revision + 1 < _nextRevision)
            {
                GoBackTo(revision);
                return;
            }

            var arrived = client.HeardAt ?? time.Now();
            foreach (var sent in Deliver(message, arrived))
            {
                End(sent, arrived, new ProbeResult());
            }
        }
    }

    /// <summary>
    /// Restarts the watch at the member's lower revision. After a snapshot restore, the cluster reuses revisions, and the watch would
    /// receive nothing until the cluster passed the last revision seen. If the member is only lagging, it resends known events, which is
    /// harmless.
    /// </summary>
    private void GoBackTo(long revision)
    {
        lock (_lock)
        {
            _nextRevision = revision + 1;
            BeginAt(_nextRevision);
            _arrivals.Clear(); // These events belong to the discarded history.
            _down = ProbeResult.Failed(
                FailureReason.Unavailable,
                $"the member's revision ({revision}) is lower than that of the last event; restarting the watch from that revision");
        }
    }

    /// <summary>Processes a watch response. Returns the send times of the puts whose expected events it contains.</summary>
    private List<TimeSpan> Deliver(WatchResponse message, TimeSpan now)
    {
        var delivered = new List<TimeSpan>(message.Events.Count);
        lock (_lock)
        {
            _down = null;
            if (message.Created && _nextRevision == 0 && message.Header is { Revision: > 0 and var revisionThen })
            {
                _nextRevision = revisionThen + 1;
                BeginAt(_nextRevision);
            }

            foreach (var revision in message.Events.Select(e => e.Kv?.ModRevision ?? 0))
            {
                if (_firstRevision == 0)
                {
                    // A gRPC proxy confirms a watch before it has contacted a member, so its confirmation has no revision.
                    BeginAt(revision);
                }

                _nextRevision = Math.Max(_nextRevision, revision + 1);
                if (_expected.Remove(revision, out var sent))
                {
                    delivered.Add(sent);
                    continue;
                }

                _arrivals.Add((revision, now), KeptArrivals);
            }
        }

        return delivered;
    }

    /// <summary>Sets the first watched revision and stops expecting events for earlier puts.</summary>
    private void BeginAt(long revision)
    {
        _firstRevision = revision;
        foreach (var earlier in _expected.Keys.Where(expected => expected < revision).ToList())
        {
            _expected.Remove(earlier);
            state.Abandon();
        }
    }

    /// <summary>Returns when the event arrived, or null if it has not. An event can arrive before its put is acknowledged.</summary>
    private TimeSpan? Arrival(long revision)
    {
        foreach (var (arrived, at) in _arrivals)
        {
            if (arrived == revision)
            {
                return at;
            }
        }

        return null;
    }

    private void Down(GrpcFailure failure) => Down(ProbeResult.Failed(FailureReasons.Classify(failure), failure.Detail));

    private void Down(ProbeResult why)
    {
        lock (_lock)
        {
            _down = why;
        }
    }
}
