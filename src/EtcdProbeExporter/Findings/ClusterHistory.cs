using System.Collections.Immutable;
using EtcdProbeExporter.Common;
using EtcdProbeExporter.Probes;
using EtcdProbeExporter.Settings;

namespace EtcdProbeExporter.Findings;

/// <summary>
/// Records the recent events and incidents of one cluster. Evaluations must be recorded one at a time. Probe results may be reported, and
/// the history may be read, from any thread.
/// </summary>
/// <param name="time">The clock that times the evaluations.</param>
/// <param name="write">Receives every event, and each incident when it changes.</param>
internal sealed class ClusterHistory(string cluster, TimeProvider time, Action<JournalLine> write)
{
    public const int MostEvents = 250;

    public const int MostIncidents = 20;

    /// <summary>
    /// Evaluations are at most one second apart. A gap longer than this means that the exporter was paused and has no data.
    /// </summary>
    private static readonly TimeSpan StoodStill = TimeSpan.FromSeconds(5);

    /// <summary>The smallest clock jump between evaluations that counts as setting the clock. Gradual adjustments stay below it.</summary>
    private static readonly TimeSpan ClockWasSet = TimeSpan.FromSeconds(2);

    /// <summary>
    /// An open incident is rewritten after a tenth of its age, within these limits. A killed process then loses little of the recorded
    /// impact, and an outage of several days does not fill the journal.
    /// </summary>
    private static readonly (TimeSpan Least, TimeSpan Most) WriteEvery = (TimeSpan.FromSeconds(15), TimeSpan.FromHours(1));

    private readonly Lock _lock = new();
    private readonly WritesBefore _earlier = new();
    private ImmutableList<TimelineEvent> _events = [];
    private ImmutableList<Incident> _closed = [];
    private IncidentFold _fold = new(TimeSpan.FromMinutes(1));
    private WriteTally _writes;
    private Round? _before;
    private TimeSpan _roundAt;
    private DateTimeOffset _takenAt;
    private TimeSpan _writtenAt;
    private DateTimeOffset? _awaySince;
    private DateTimeOffset? _knownSince;

    public string Cluster => cluster;

    /// <summary>Provides the findings about the exporter itself and its node.</summary>
    public Func<IReadOnlyList<Finding>> OfExporter { private get; init; } = static () => [];

    /// <summary>The most recent events, oldest first.</summary>
    public IReadOnlyList<TimelineEvent> Events => Volatile.Read(ref _events);

    /// <summary>The most recent incidents, oldest first. An open incident is last.</summary>
    public IReadOnlyList<Incident> Incidents
    {
        get
        {
            lock (_lock)
            {
                return _fold.IsOpen ? _closed.Add(_fold.Incident!) : _closed;
            }
        }
    }

    /// <summary>Starts or resumes recording. The previous cluster state is discarded, because it may be out of date.</summary>
    /// <param name="probe">The probe settings. An incident closes after ten successful ticks, as a slow endpoint recovers.</param>
    public void Begin(ProbeConfiguration probe)
    {
        var calm = TimeSpan.FromSeconds(Math.Clamp(probe.Interval.TotalSeconds * OperationState.JudgedSlots, 10, 60));
        lock (_lock)
        {
            _fold = _fold with { Calm = calm };
            _before = null;
        }
    }

    /// <summary>Restores the history that an earlier process wrote. Call this before any other method.</summary>
    /// <param name="firstSeen">The start of the period that the journal covers. If null, the time of the first event is used.</param>
    public void Restore(
        IReadOnlyList<TimelineEvent> events, IReadOnlyList<Incident> incidents, DateTimeOffset lastSeen, DateTimeOffset? firstSeen = null)
    {
        lock (_lock)
        {
            _events = [.. events.TakeLast(MostEvents)];
            _closed = [.. incidents.Where(i => i.Ended is not null).TakeLast(MostIncidents)];
            _fold = _fold with { Incident = incidents.LastOrDefault(i => i.Ended is null) };
            _awaySince = lastSeen;
            _knownSince = firstSeen ?? (events.Count > 0 ? events[0].At : lastSeen);
        }
    }

    /// <summary>Closes the open incident because the cluster is no longer monitored.</summary>
    public void End(string why)
    {
        lock (_lock)
        {
            if (_fold.IsOpen)
            {
                var at = time.GetUtcNow();
                _fold = _fold.Closed(at, why);
                WriteIncident(at, time.Now());
            }
        }
    }

    /// <summary>Writes the open incident to the journal.</summary>
    public void Save()
    {
        lock (_lock)
        {
            if (_fold.IsOpen && _awaySince is null)
            {
                WriteIncident(time.GetUtcNow(), time.Now());
            }
        }
    }

    /// <summary>Tallies completed probe writes.</summary>
    public void Happened(EndpointAddress? endpoint, ProbeEvent happened)
    {
        if (happened is ProbeEvent.Finished { Result: { Operation: ProbeOperation.Put } put })
        {
            lock (_lock)
            {
                _writes = _writes.With(put);
            }
        }
    }

    /// <summary>Diagnoses and records the next cluster state.</summary>
    /// <returns>A copy of the state with its findings, incidents and events.</returns>
    public Round After(Round seen)
    {
        var round = Diagnosis.Of(seen, OfExporter());
        lock (_lock)
        {
            if (_before is not null || round.Probes.RoundDone) // Wait for the first complete set of probe results.
            {
                Record(round, time.Now());
            }

            // Once the event list is full, events before the oldest one may have been dropped.
            var knownSince = _events.Count < MostEvents ? _knownSince : _events[0].At;
            return round with { Incidents = Incidents, Events = _events, KnownSince = knownSince };
        }
    }

    private void Record(Round round, TimeSpan now)
    {
        var elapsed = _before is null ? TimeSpan.Zero : now - _roundAt;
        var passed = _awaySince is { } seen ? round.At - seen : _roundAt > TimeSpan.Zero ? now - _roundAt : elapsed;
        var events = new List<TimelineEvent>();
        var set = _roundAt > TimeSpan.Zero && _awaySince is null
            ? round.At - _takenAt - (now - _roundAt)
            : TimeSpan.Zero;
        if (set.Duration() >= ClockWasSet)
        {
            var way = set > TimeSpan.Zero ? "forward" : "back";
            events.Add(Exporter(round, $"the system clock was set {way} by {Wording.OfSpan(set.Duration())}"));
            _fold = _fold.Shifted(set);
        }

        if (_awaySince is { } away)
        {
            events.Add(Exporter(round, $"no data since {Wording.OfMoment(away)}: the exporter was not running") with
            {
                NothingKnownSince = away,
            });
        }

        if (elapsed > StoodStill)
        {
            events.Add(Exporter(round, $"the exporter was paused for {Wording.OfSpan(elapsed)} and has no data for that time") with
            {
                NothingKnownSince = round.At - elapsed,
            });
            elapsed = TimeSpan.Zero;
        }

        _knownSince ??= round.At;
        events.AddRange(_before is null ? RoundChanges.First(round, _fold.Incident?.Faults ?? []) : RoundChanges.Between(_before, round));
        var since = new SinceLastRound(events, elapsed, _fold.IsOpen ? _writes : _earlier.Sum.With(_writes))
        {
            Earlier = _events,
            Passed = passed.AtLeast(TimeSpan.Zero),
        };
        var before = _fold.Incident;
        _fold = _awaySince is null ? _fold.After(round, since) : _fold.AfterAbsence(round, since);
        if (_fold.IsOpen)
        {
            _earlier.Clear();
        }
        else
        {
            _earlier.Add(_writes, now);
        }

        (_before, _roundAt, _takenAt, _writes, _awaySince) = (round, now, round.At, default, null);
        if (events.Count > 0)
        {
            _events = [.. _events.Concat(events).TakeLast(MostEvents)];
            events.ForEach(happened => write(new JournalLine { At = round.At, Event = happened }));
        }

        if (_fold.Before is { } over)
        {
            write(new JournalLine { At = round.At, Incident = over });
            _closed = [.. _closed.Add(over).TakeLast(MostIncidents)];
        }

        Keep(before, round.At, now);
    }

    private void Keep(Incident? before, DateTimeOffset at, TimeSpan now)
    {
        var incident = _fold.Incident;
        if (incident is not null && !ReferenceEquals(incident, before)
            && (incident.Ended is not null || incident.Faults.Count != before?.Faults.Count || now - _writtenAt >= Every(incident.Lasted)))
        {
            WriteIncident(at, now);
        }
    }

    private void WriteIncident(DateTimeOffset at, TimeSpan now)
    {
        var incident = _fold.Incident!;
        _writtenAt = now;
        write(new JournalLine { At = at, Incident = incident });
        if (incident.Ended is not null)
        {
            _closed = [.. _closed.Add(incident).TakeLast(MostIncidents)];
            _fold = _fold with { Incident = null };
        }
    }

    private static TimeSpan Every(TimeSpan age) => (age / 10).AtLeast(WriteEvery.Least).AtMost(WriteEvery.Most);

    private static TimelineEvent Exporter(Round round, string text) => RoundChanges.Of(round, EventKind.Exporter, text);
}
