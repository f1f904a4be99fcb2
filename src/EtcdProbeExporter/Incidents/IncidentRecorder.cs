using System.Collections.Immutable;
using EtcdProbeExporter.Common;
using EtcdProbeExporter.Configuration;
using EtcdProbeExporter.Diagnostics;
using EtcdProbeExporter.Diagnostics.Checks.Exporter;
using EtcdProbeExporter.Diagnostics.Model;
using EtcdProbeExporter.Incidents.Journal;
using EtcdProbeExporter.Incidents.Timeline;
using EtcdProbeExporter.Incidents.Tracking;
using EtcdProbeExporter.Probing;

namespace EtcdProbeExporter.Incidents;

/// <summary>
/// Records the recent events and incidents of one cluster. Evaluations must be recorded one at a time. Probe results may be reported, and
/// the history may be read, from any thread.
/// </summary>
/// <param name="time">The clock that times the evaluations.</param>
/// <param name="write">Receives every event, and each incident when it changes.</param>
/// <param name="observations">Receives the time until which the cluster's writes have been observed.</param>
internal sealed class IncidentRecorder(string cluster, TimeProvider time, Action<JournalLine> write, ObservationLog? observations = null)
{
    public const int MaxEvents = 250;

    /// <summary>A full journal is read within seconds, so only a stalled disk reaches this limit.</summary>
    private const int MaxWaitingEvaluations = 120;

    /// <summary>
    /// Evaluations are at most three seconds apart. A gap longer than this means that the exporter was paused and has no data.
    /// </summary>
    private static readonly TimeSpan PauseThreshold = TimeSpan.FromSeconds(5);

    /// <summary>The smallest clock jump between evaluations that counts as setting the clock. Gradual adjustments stay below it.</summary>
    private static readonly TimeSpan ClockJumpThreshold = TimeSpan.FromSeconds(2);

    /// <summary>
    /// An open incident is rewritten after a tenth of its age, within these limits. A killed process then loses little of the recorded
    /// impact, and an outage of several days does not fill the journal.
    /// </summary>
    private static readonly (TimeSpan Min, TimeSpan Max) WriteIntervalLimits = (TimeSpan.FromSeconds(15), TimeSpan.FromHours(1));

    /// <summary>Beyond the limit on rows, changes wait this long. A cluster that flaps for days would fill the journal otherwise.</summary>
    private static readonly TimeSpan LongIncidentWriteDelay = TimeSpan.FromMinutes(10);

    private readonly Lock _lock = new();
    private readonly Queue<(Diagnosis Diagnosis, Instant At)> _waiting = [];

    /// <summary>The writes that belong to no incident yet. Some faults are detected only after several writes have failed.</summary>
    private readonly Queue<(DateTimeOffset At, TimeSpan? Latency)> _recentWrites = [];
    private ImmutableList<TimelineEvent> _events = [];
    private ImmutableList<Incident> _closedIncidents = [];
    private IncidentTracker _tracker = IncidentTracker.Default;
    private Diagnosis? _previous;
    private IReadOnlyList<EndpointSnapshot> _endpoints = []; // As of the latest evaluation, even if it was not recorded.
    private Instant _evaluatedAt;
    private DateTimeOffset _takenAt;
    private Incident? _written; // The open incident as it is in the journal.
    private Instant _writtenAt;
    private DateTimeOffset? _exporterDownSince;
    private DateTimeOffset? _observedSince;
    private Coverage? _coverage;

    public string Cluster => cluster;

    /// <inheritdoc cref="IncidentTracker.RecoveryPeriod"/>
    public TimeSpan RecoveryPeriod { init => _tracker = new(value); }

    /// <summary>Completes once the history of earlier processes is restored. Evaluations wait until then.</summary>
    public Task Restoring { get; set; } = Task.CompletedTask;

    /// <summary>The most recent events, oldest first.</summary>
    public IReadOnlyList<TimelineEvent> Events => Volatile.Read(ref _events);

    /// <summary>The most recent incidents, oldest first. An open incident is last.</summary>
    public IReadOnlyList<Incident> Incidents
    {
        get
        {
            lock (_lock)
            {
                return _tracker.IsOpen ? _closedIncidents.Add(_tracker.Incident!) : _closedIncidents;
            }
        }
    }

    /// <summary>The time since which <see cref="Incidents"/> has every incident, or null before the first evaluation.</summary>
    public DateTimeOffset? RecordedSince => _closedIncidents.Count < Incident.MaxRetained ? _observedSince : _closedIncidents[0].Began;

    /// <summary>The period that <see cref="Incidents"/> covers, or null if writes were never probed.</summary>
    public Coverage? Coverage
    {
        get
        {
            lock (_lock)
            {
                var coverage = time.Now() - _evaluatedAt > PauseThreshold ? _coverage?.Suspend(_tracker.Writes.Until) : _coverage;
                return _closedIncidents.Count < Incident.MaxRetained ? coverage : coverage?.DropBefore(_closedIncidents[0].Began);
            }
        }
    }

    /// <summary>Starts or resumes recording. The previous cluster state is discarded, because it may be out of date.</summary>
    /// <param name="configuration">
    /// The configuration from now on. If it keeps none of the probed addresses, the open incident is closed, because the new endpoints
    /// cannot show whether the old ones recovered.
    /// </param>
    public void Start(ClusterConfiguration configuration)
    {
        lock (_lock)
        {
            var probed = _endpoints.Select(e => e.Address).ToList();
            if (probed.Count > 0 && !configuration.SharesAddressWith(probed))
            {
                Stop("the cluster's endpoints were replaced in the configuration");
                _recentWrites.Clear();
                _waiting.Clear();
            }

            _previous = null;
        }
    }

    /// <summary>Restores the history that an earlier process wrote. Call this before an evaluation is recorded.</summary>
    public void Restore(JournalContent content, DateTimeOffset lastSeen)
    {
        var incidents = content.Incidents.Where(incident => incident.Cluster == cluster).ToList();
        lock (_lock)
        {
            _events = [.. content.Events.Where(e => e.Cluster == cluster).TakeLast(MaxEvents)];
            _closedIncidents = [.. incidents.Where(i => i.Ended is not null).TakeLast(Incident.MaxRetained)];
            _tracker = _tracker.Restore(incidents);
            _exporterDownSince = lastSeen;
            _coverage = content.Coverage.FirstOrDefault(coverage => coverage.Cluster == cluster);
            _observedSince = content.RecordedSince.TryGetValue(cluster, out var since) ? since : null;
        }
    }

    /// <summary>Closes the open incident because the cluster is no longer monitored.</summary>
    public void Stop(string reason)
    {
        lock (_lock)
        {
            var writes = _tracker.Writes;
            _tracker = _tracker with { Writes = WriteObservation.InterruptAt(writes.Until) };
            if (_tracker.IsOpen)
            {
                _tracker = _tracker.Close(_exporterDownSince ?? _takenAt, reason);
                WriteIncident(time.GetUtcNow(), time.Now());
            }

            UpdateCoverage(writes);
        }
    }

    /// <summary>Writes the open incident to the journal.</summary>
    public void SaveOpenIncident()
    {
        lock (_lock)
        {
            if (_tracker.IsOpen && _exporterDownSince is null)
            {
                WriteIncident(time.GetUtcNow(), time.Now());
            }
        }
    }

    /// <summary>Tallies completed probe writes.</summary>
    public void OnProbeEvent(EndpointAddress? endpoint, ProbeEvent probeEvent)
    {
        if (probeEvent is not ProbeEvent.Finished { Result: { Operation: ProbeOperation.Put } put }
            || put is { Succeeded: true, IsThrottled: true } || OwnFailures.IsOwn(put))
        {
            return;
        }

        lock (_lock)
        {
            _recentWrites.Enqueue((put.EndedAtUtc, put.Succeeded ? put.Duration : null));
            while ((put.EndedAtUtc - _recentWrites.Peek().At).Duration() > FaultFactory.MaxLookback)
            {
                _recentWrites.Dequeue();
            }
        }
    }

    /// <summary>Records the diagnosis of the next cluster state.</summary>
    public void Record(Diagnosis diagnosis)
    {
        var probes = diagnosis.State.Probes;
        lock (_lock)
        {
            _endpoints = probes.Endpoints;
            var hasStarted = _previous is not null || _waiting.Count > 0 || probes.IsFirstRoundComplete || IsFirstRoundDelayed(probes);
            if (hasStarted && (_waiting.Count < MaxWaitingEvaluations || Restoring.IsCompleted))
            {
                _waiting.Enqueue((diagnosis, time.Now()));
            }

            while (Restoring.IsCompleted && _waiting.TryDequeue(out var next))
            {
                RecordChanges(next.Diagnosis, next.At);
            }
        }
    }

    /// <summary>During an outage, the first round can take several timeouts. The record waits for it only until a second tick.</summary>
    private static bool IsFirstRoundDelayed(ClusterSnapshot probes)
    {
        var operations = probes.Endpoints.SelectMany(endpoint => endpoint.Operations).ToList();
        return operations.Exists(o => o.RecentResults.Count > 1) && operations.Exists(o => o.Last is { Succeeded: false });
    }

    private void RecordChanges(Diagnosis diagnosis, Instant now)
    {
        var state = diagnosis.State;
        var elapsed = _takenAt == default ? TimeSpan.Zero : now - _evaluatedAt;
        var previousIncident = _tracker.Incident;
        var previousWrites = _tracker.Writes;
        var events = new List<TimelineEvent>();
        var clockJump = _evaluatedAt > Instant.Origin && _exporterDownSince is null
            ? state.TakenAt - _takenAt - (now - _evaluatedAt)
            : TimeSpan.Zero;
        if (clockJump.Duration() >= ClockJumpThreshold)
        {
            var direction = clockJump > TimeSpan.Zero ? "forward" : "back";
            AddEvent($"the system clock was set {direction} by {DisplayFormat.FormatDuration(clockJump.Duration())}", gapStart: null);

            // The outages move with the clock. The time that they leave behind must not count as available.
            previousWrites = previousIncident?.Outages is [var first, ..] ? WriteObservation.InterruptAt(first.Since) : previousWrites;
            _tracker = _tracker.ShiftTimestamps(clockJump);
        }

        if (_exporterDownSince is { } downSince)
        {
            AddEvent($"no data since {DisplayFormat.FormatTimestamp(downSince)}: the exporter was not running", downSince);
        }

        if (elapsed > PauseThreshold)
        {
            var activity = _previous is null ? "reloading" : "paused";
            var duration = DisplayFormat.FormatDuration(elapsed);
            AddEvent($"the exporter was {activity} for {duration} and has no data for that time", state.TakenAt - elapsed);
            _tracker = _tracker.Interrupt(state.TakenAt - elapsed, resumedAt: state.TakenAt);
            elapsed = TimeSpan.Zero;
        }

        // A fault after a gap in the observation may belong to a new incident.
        _tracker = _tracker.CloseIfRecovered(state);
        if (_tracker.Incident is { Ended: not null })
        {
            WriteIncident(state.TakenAt, now);
            previousIncident = null;
        }

        _observedSince ??= state.TakenAt;
        var ongoingFaults = _tracker.Incident?.Faults.Where(fault => fault.Until is null || fault.EndNotObserved) ?? [];
        var clusterEvents = _previous is null
            ? TimelineEventFactory.FromInitialState(diagnosis, ongoingFaults.Select(fault => fault.Endpoint).OfType<string>())
            : TimelineEventFactory.FromChanges(_previous, diagnosis);
        events.AddRange(clusterEvents);
        _tracker = _tracker.Update(diagnosis, new EvaluationDelta(events, elapsed) { EarlierEvents = _events });

        // Writes during the recovery period count only if a fault follows.
        if (_tracker.Incident is { } incident && (incident.RecoveredAt is null || previousIncident is { RecoveredAt: null }))
        {
            var latencies = _recentWrites.Where(put => put.At >= incident.Began).Select(put => put.Latency).ToList();
            _tracker = _tracker with { Incident = incident with { Cost = incident.Cost.AddWrites(latencies) } };
            _recentWrites.Clear();
        }

        _previous = diagnosis;
        _evaluatedAt = now;
        _takenAt = state.TakenAt;
        _exporterDownSince = null;
        if (events.Count > 0)
        {
            _events = [.. _events.Concat(events).TakeLast(MaxEvents)];
            events.ForEach(timelineEvent => write(new JournalLine { At = state.TakenAt, Event = timelineEvent }));
        }

        // An outage must be in the journal before a checkpoint covers its time.
        WriteIncidentIfDue(state.TakenAt, now);
        UpdateCoverage(previousWrites);

        void AddEvent(string text, DateTimeOffset? gapStart) =>
            events.Add(TimelineEventFactory.Create(state, EventKind.Exporter, text) with { NothingKnownSince = gapStart });
    }

    private void UpdateCoverage(WriteObservation previous)
    {
        var writes = _tracker.Writes;
        if (writes.Since is null || writes.Since != previous.Since)
        {
            _coverage = _coverage?.Suspend(previous.Until);
            observations?.Update(cluster, previous.Until, hasEnded: true);
        }

        if (writes.Since is { } since)
        {
            _coverage = _coverage?.Resume(since) ?? new Coverage { Cluster = cluster, Since = since };
            observations?.Update(cluster, writes.Until);
        }
    }

    private void WriteIncidentIfDue(DateTimeOffset at, Instant now)
    {
        if (_tracker.Incident is not { } incident)
        {
            return;
        }

        var age = now - _writtenAt;
        var interval = (incident.Duration / 10).AtLeast(WriteIntervalLimits.Min).AtMost(WriteIntervalLimits.Max);
        var mayWait = _written is { RowsLeftOut: > 0 } && age < LongIncidentWriteDelay;
        var haveRowsChanged = _written is not { } written || !GetRows(incident).SequenceEqual(GetRows(written));
        if (incident.Ended is not null || (!mayWait && (haveRowsChanged || age >= interval)))
        {
            WriteIncident(at, now);
        }

        static IEnumerable<(DateTimeOffset, DateTimeOffset?, bool)> GetRows(Incident incident) =>
            incident.Faults.Select(f => (f.Since, f.Until, false)).Concat(incident.Outages!.Select(o => (o.Since, o.Until, o.QuorumLost)));
    }

    private void WriteIncident(DateTimeOffset at, Instant now)
    {
        var incident = _tracker.Incident!;
        _written = incident.Ended is null ? incident : null;
        _writtenAt = now;
        write(new JournalLine { At = at, Incident = incident });
        if (incident.Ended is not null)
        {
            _closedIncidents = [.. _closedIncidents.Add(incident).TakeLast(Incident.MaxRetained)];
            _tracker = _tracker with { Incident = null };
        }
    }
}
