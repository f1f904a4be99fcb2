using System.Collections.Immutable;
using EtcdProbeExporter.Common;
using EtcdProbeExporter.Probes;
using EtcdProbeExporter.Settings;

namespace EtcdProbeExporter.Findings;

/// <summary>
/// What happened to one cluster: its last events and incidents. Gets rounds one at a time and probe results from any thread; may be read by
/// any thread.
/// </summary>
/// <param name="time">The clock that rounds are timed by.</param>
/// <param name="write">Gets every event, and an incident whenever it has changed.</param>
internal sealed class ClusterHistory(string cluster, TimeProvider time, Action<JournalLine> write)
{
    public const int MostEvents = 250;

    public const int MostIncidents = 20;

    /// <summary>Rounds are a second apart at most: the exporter itself stood still, and knows nothing of that time.</summary>
    private static readonly TimeSpan StoodStill = TimeSpan.FromSeconds(5);

    /// <summary>A clock that is only adjusted is off by less from one round to the next.</summary>
    private static readonly TimeSpan ClockWasSet = TimeSpan.FromSeconds(2);

    /// <summary>
    /// An incident that goes on is written anew after a tenth of its age, within these limits: then a process that is killed takes little
    /// of its cost along, and a cluster that is dead for days does not fill the journal.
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

    /// <summary>What is to be said of the exporter itself, and of where it runs.</summary>
    public Func<IReadOnlyList<Finding>> OfExporter { private get; init; } = static () => [];

    /// <summary>The last ones, oldest first.</summary>
    public IReadOnlyList<TimelineEvent> Events => Volatile.Read(ref _events);

    /// <summary>The last ones, oldest first; one that goes on is the last.</summary>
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

    /// <summary>
    /// It is watched from now on, for the first time or once more: what is known of it by now may be old.
    /// </summary>
    /// <param name="probe">How. An incident is over after ten good slots, as an endpoint is that was slow.</param>
    public void Begin(ProbeConfiguration probe)
    {
        var calm = TimeSpan.FromSeconds(Math.Clamp(probe.Interval.TotalSeconds * OperationState.JudgedSlots, 10, 60));
        lock (_lock)
        {
            _fold = _fold with { Calm = calm };
            _before = null;
        }
    }

    /// <summary>What an earlier process wrote down. To be called before anything else.</summary>
    /// <param name="firstSeen">And first; null: not before the first of the events.</param>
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

    /// <summary>It is not watched any more.</summary>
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

    /// <summary>Writes down the incident that goes on.</summary>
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

    /// <summary>Takes note of writes that ended.</summary>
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

    /// <summary>Takes the next round down.</summary>
    /// <returns>The same with its findings and its past.</returns>
    public Round After(Round seen)
    {
        var round = Diagnosis.Of(seen, OfExporter());
        lock (_lock)
        {
            if (_before is not null || round.Probes.RoundDone) // nothing can be said before
            {
                Record(round, time.Now());
            }

            // What was before the oldest event may be forgotten, once there are as many as are remembered.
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
