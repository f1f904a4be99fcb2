using EtcdProbeExporter.Common;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Etcd.Connection;
using EtcdProbeExporter.Settings;
using Etcdserverpb;
using Google.Protobuf;

namespace EtcdProbeExporter.Probes;

/// <summary>
/// Watches the cluster's probe key through one endpoint, and measures from a cluster put being sent to its event being here, on one clock.
/// Every acknowledged cluster put makes one event due on every endpoint; one that is not here within the timeout has failed, for the reason
/// why the stream is down, or <c>timeout</c> when it is open and silent. The stream is opened again after any end, from the revision behind
/// the last one seen, so a reconnect loses nothing; after a compaction from where the history still goes on. A put from before the first
/// revision that is watched makes no event here, and none is due.
/// </summary>
internal sealed class WatchProbe(ByteString key, ProbeConfiguration probe, OperationState state, SupervisedPart part, TimeProvider time)
{
    /// <summary>
    /// Events that came before the put was acknowledged are kept until it is; no put is under way for longer than this many.
    /// </summary>
    private const int KeptArrivals = 64;

    /// <summary>Between the end of a stream and the next try.</summary>
    private static readonly TimeSpan LongestPause = TimeSpan.FromSeconds(1);

    private readonly Lock _lock = new();
    private readonly Dictionary<long, TimeSpan> _expected = []; // by revision: when the put was sent
    private readonly Queue<(long Revision, TimeSpan At)> _arrivals = new();
    private long _nextRevision;
    private long _firstRevision; // 0: not known yet
    private ProbeResult? _down = ProbeResult.Failed(FailureReason.Unavailable, "the watch is not open yet");

    /// <summary>What became of the events.</summary>
    public OperationState State => state;

    /// <summary>
    /// One life of the stream on one connection; returns when it ends, for whatever reason, after a pause that keeps a refusing server from
    /// being hammered. Throws only when cancelled.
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

    /// <summary>A cluster put was acknowledged at <paramref name="revision"/>: its event is due here.</summary>
    /// <param name="sent">When the put was sent; monotonic.</param>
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
            End(sent, at, new ProbeResult()); // a success
        }
    }

    /// <summary>The time for that event is over: if it is not here, it has failed.</summary>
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

    // A failure here must not end the stream, from whose reading this is called. An event arrives before its put only by a clock that was
    // set meanwhile.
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
                // Compaction took the revisions that we wanted: what is left of the history begins there. Other refusals say why.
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
    /// The member has not got as far as what we wait for: its cluster was restored from a snapshot and gives the same revisions again,
    /// which would not be sent to us before it is past the last one seen. A member that only lags sends again what is known already, which
    /// does no harm.
    /// </summary>
    private void GoBackTo(long revision)
    {
        lock (_lock)
        {
            _nextRevision = revision + 1;
            BeginAt(_nextRevision);
            _arrivals.Clear(); // of the history that was given up
            _down = ProbeResult.Failed(
                FailureReason.Unavailable,
                $"the member's revision ({revision}) is lower than that of the last event; restarting the watch from that revision");
        }
    }

    /// <summary>Returns when the puts were sent whose events are here and were waited for.</summary>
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
                    BeginAt(revision); // a gRPC proxy calls a watch created before it has asked a member for it, and names no revision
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

    /// <summary>What was put before that revision is not delivered by this watch.</summary>
    private void BeginAt(long revision)
    {
        _firstRevision = revision;
        foreach (var earlier in _expected.Keys.Where(expected => expected < revision).ToList())
        {
            _expected.Remove(earlier);
            state.Abandon();
        }
    }

    /// <summary>When the event came, if it did: events may overtake the acknowledgement.</summary>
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
