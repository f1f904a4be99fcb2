using System.Collections.Immutable;
using EtcdProbeExporter.Common;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Probes;
using EtcdProbeExporter.Rules;
using EtcdProbeExporter.Verdicts;

namespace EtcdProbeExporter.Findings;

/// <summary>What happened between the previous evaluation and the current one.</summary>
/// <param name="Elapsed">The observed time on the monotonic clock. Zero if the exporter was not probing in between.</param>
internal sealed record SinceLastRound(IReadOnlyList<TimelineEvent> Events, TimeSpan Elapsed, WriteTally Writes)
{
    public static readonly SinceLastRound Nothing = new([], TimeSpan.Zero, default);

    /// <summary>The events recorded by earlier evaluations, oldest first.</summary>
    public IReadOnlyList<TimelineEvent> Earlier { get; init; } = [];

    /// <summary>The total time since the previous evaluation, including any time in which the exporter was not probing.</summary>
    public TimeSpan Passed { get; init; }
}

/// <summary>
/// Tracks the current incident of a cluster. The tracker is immutable and performs no I/O: each evaluation returns a new tracker. An
/// incident opens with the first fault and closes after <paramref name="Calm"/> without faults. After repeated recent outages of an
/// endpoint, that period is one minute, so that flapping is a single incident. An unrelated fault starts a new incident once the original
/// faults have cleared.
/// </summary>
internal sealed record IncidentFold(TimeSpan Calm)
{
    /// <summary>The maximum length of a timeline. A longer timeline keeps its first and its latest events.</summary>
    public const int MostEvents = 120;

    /// <summary>The number of events that are always kept at the start of a timeline. Excess events are dropped after them.</summary>
    public const int FirstEvents = 60;

    public const int MostFaults = 60;

    private static readonly TimeSpan MostCalm = TimeSpan.FromMinutes(1);

    /// <summary>How far back the first symptom of a fault may lie.</summary>
    public static readonly TimeSpan Longest = TimeSpan.FromMinutes(2);

    /// <summary>The kinds of event that can end an incident, most informative first.</summary>
    private static readonly EventKind[] Ends = [EventKind.State, EventKind.Leader, EventKind.Verdict, EventKind.Alarm];

    /// <summary>The latest incident, which has an end time once it is closed. Null if there is none.</summary>
    public Incident? Incident { get; init; }

    public bool IsOpen => Incident is { Ended: null };

    /// <summary>The incident that this evaluation closed when it split off a new one, or null.</summary>
    public Incident? Before { get; init; }

    /// <summary>When the last fault cleared, and the age of the incident in seconds at that time. Null while there is a fault.</summary>
    private (DateTimeOffset At, double Age)? Healthy { get; init; }

    private TimeSpan HealthyFor { get; init; }

    private string? Recovery { get; init; }

    /// <summary>See <see cref="IncidentCosts"/>.</summary>
    private DateTimeOffset? Acknowledged { get; init; }

    /// <summary>The number of seconds that each endpoint has spent in each faulty state.</summary>
    private ImmutableDictionary<StateOfFault, double> States { get; init; } = ImmutableDictionary<StateOfFault, double>.Empty;

    public IncidentFold After(Round round, SinceLastRound since)
    {
        var faults = FaultsOf(round);
        if (!IsOpen && faults.Count == 0)
        {
            return this with { Before = null };
        }

        var next = Next(round, since, faults);
        return IsOpen && IsAnother(next.Incident!, round.At) ? next.Split(round.At) : next;
    }

    private IncidentFold Next(Round round, SinceLastRound since, List<Fault> faults)
    {
        var begins = !IsOpen;
        var before = begins ? Begin(round, since, faults) : Incident!;
        var costs = new IncidentCosts(before.Cost, begins ? null : Acknowledged).After(round, since, begins);
        var states = Lasted(begins ? States.Clear() : States, before.Faults, faults, since.Elapsed);
        var incident = Grown(before, (round.At, since), faults, states) with { Cost = costs.Cost };
        var next = this with { Before = null, Incident = incident, Acknowledged = costs.Acknowledged, States = states };
        if (faults.Count > 0)
        {
            return next with { Healthy = null, HealthyFor = TimeSpan.Zero, Recovery = null };
        }

        var healthy = Healthy ?? (round.At, incident.DurationSeconds);
        var calm = Healthy is null ? TimeSpan.Zero : HealthyFor + since.Elapsed;
        var recovery = Recovery ?? Ends.Select(kind => incident.Timeline.LastOrDefault(e => e.Kind == kind && e.At == round.At))
            .FirstOrDefault(e => e is not null)?.Text
            // A removed endpoint is no longer probed, so it has no recovery event.
            ?? incident.Timeline.LastOrDefault(e => e is { Kind: EventKind.Membership, Endpoint: null })?.Text
            ?? "all faults cleared";
        return next with
        {
            Incident = calm < (ComesAndGoes(round) ? MostCalm : Calm) ? incident
                : incident with { Ended = healthy.At, EndedBy = recovery, DurationSeconds = healthy.Age },
            Healthy = healthy,
            HealthyFor = calm,
            Recovery = recovery,
        };
    }

    /// <summary>
    /// Whether the ongoing faults are unrelated to the faults that opened the incident. The original faults must have cleared before the
    /// ongoing ones began, or must have been clear for a while. A stall is detected one timeout after it begins, and its consequences may
    /// have cleared by then.
    /// </summary>
    private bool IsAnother(Incident incident, DateTimeOffset now)
    {
        var faults = incident.Faults.Where(f => f.Row.Explains != Specificity.Follows).ToLookup(f => f.Until is null);
        var over = faults[false].ToList();
        return over.Count > 0
            && faults[true].Any(f => f.Row.Explains == Specificity.Specific)
            && faults[true].All(f => over.TrueForAll(o => o.Endpoint != f.Endpoint))
            && faults[true].All(f => f.Since >= Healthy?.At || f.Since - incident.Began > IncidentCause.ShowsWithin)
            && (Healthy is not null || over.TrueForAll(o => now - o.Until >= Calm));
    }

    /// <summary>Closes the incident and moves the ongoing faults to a new one, which begins with the earliest specific fault.</summary>
    private IncidentFold Split(DateTimeOffset now)
    {
        var (incident, known) = (Incident!, Incident!.Faults);
        var began = known.Where(f => f.Until is null && f.Row.Explains == Specificity.Specific).Min(f => f.Since);
        List<Fault> left = [.. known.Where(f => f.Until is null).Select(f => f.Since >= began ? f : f with
        {
            Since = began, // The consequence now belongs to the new cause.
            Seconds = Math.Min(f.Seconds, (now - began).TotalSeconds),
        })];
        var ended = known.Max(f => f.Until) ?? began;
        var over = incident with
        {
            Ended = ended,
            EndedBy = incident.Timeline.LastOrDefault(e => e.Kind == EventKind.State && e.At <= ended)?.Text
                ?? "the faults of this incident cleared",
            DurationSeconds = Math.Round(Math.Max(0, incident.DurationSeconds - (now - ended).TotalSeconds), 3),
            Faults = [.. known.Where(f => f.Until is not null)],
            Cost = incident.Cost with { Endpoints = [.. incident.Cost.Endpoints.Where(e => !IsLeft(e))] },
        };
        return this with
        {
            Before = over,
            Incident = new Incident
            {
                Id = IdOf(incident.Cluster, began),
                Cluster = incident.Cluster,
                Began = began,
                DurationSeconds = Math.Round(left.Max(f => f.Seconds), 3),
                Faults = left,
                Cost = new IncidentCost
                {
                    NotWritableSeconds = incident.Cost.NotWritableSeconds is null ? null : 0,
                    Endpoints = [.. incident.Cost.Endpoints.Where(IsLeft)],
                },
                Timeline = [.. incident.Timeline.Where(e => e.At >= began)],
            },
            Acknowledged = null,
            States = States.RemoveRange(States.Keys.Where(state => left.TrueForAll(f => StateOfFault.Of(f) != state))),
            Healthy = null,
            HealthyFor = TimeSpan.Zero,
            Recovery = null,
        };

        bool IsLeft(EndpointCost cost) => left.Exists(f => f.Endpoint == cost.Endpoint);
    }

    /// <summary>
    /// Shifts the timestamps of the open incident after the system clock was set, so that an incident of seconds does not appear to last
    /// hours.
    /// </summary>
    public IncidentFold Shifted(TimeSpan by) => Incident is not { Ended: null } open ? this : this with
    {
        Incident = open with
        {
            Began = open.Began + by,
            Faults = [.. open.Faults.Select(f => f with { Since = f.Since + by, Until = f.Until + by })],
            Timeline = [.. open.Timeline.Select(e => e with { At = e.At + by })],
        },
        Acknowledged = Acknowledged is { } last && last > DateTimeOffset.MinValue ? last + by : Acknowledged,
        Healthy = Healthy is var (at, age) ? (at + by, age) : null,
    };

    /// <summary>
    /// Processes the first evaluation after exporter downtime, during which the incident may have ended. The usual recovery period still
    /// applies, because slow endpoints and stalled watches are detected only after several ticks.
    /// </summary>
    public IncidentFold AfterAbsence(Round round, SinceLastRound since)
    {
        var now = After(round, since);
        return now is { IsOpen: true, Recovery: not null } ? now with { Recovery = "recovered while the exporter was down" } : now;
    }

    /// <summary>Closes the open incident because the cluster is no longer monitored.</summary>
    public IncidentFold Closed(DateTimeOffset at, string why) =>
        IsOpen ? this with { Incident = Incident! with { Ended = at, EndedBy = why } } : this;

    private static bool ComesAndGoes(Round round) => round.Endpoints.Any(e => e.Outages.Spans.Length > 1);

    private static Incident Begin(Round round, SinceLastRound since, List<Fault> faults)
    {
        var (cluster, began) = (round.Name, faults.Min(f => f.Since));
        return new Incident
        {
            Id = IdOf(cluster, began),
            Cluster = cluster,
            Began = began,
            DurationSeconds = (round.At - began - since.Passed).TotalSeconds,
            Faults = [],
            // Earlier events are included, because a hung leader is replaced before the first request to it times out.
            Timeline = [.. since.Earlier.Where(e => e.At >= began).TakeLast(FirstEvents)],
        };
    }

    private static string IdOf(string cluster, DateTimeOffset began) => $"{cluster}-{began.UtcDateTime:yyyyMMdd'T'HHmmss'Z'}";

    private static Incident Grown(
        Incident incident,
        (DateTimeOffset At, SinceLastRound Since) now,
        List<Fault> faults,
        ImmutableDictionary<StateOfFault, double> states)
    {
        var known = incident.Faults.Select(f => faults.Find(n => Known(n, incident.Faults) == f) is { } still
            ? Continued(f, still, states) with { Seconds = f.Seconds + now.Since.Elapsed.TotalSeconds }
            : f with { Until = f.Until ?? now.At });
        var added = faults.Where(n => Known(n, incident.Faults) is null);
        var events = incident.Timeline.Concat(now.Since.Events).ToList();
        var surplus = events.Count - MostEvents;
        if (surplus > 0)
        {
            events.RemoveRange(FirstEvents, surplus);
        }

        // A fault that is detected later may have begun earlier.
        var began = faults.Select(f => f.Since).Append(incident.Began).Min();
        return incident with
        {
            Began = began,
            DurationSeconds = Math.Round(incident.DurationSeconds + (incident.Began - began + now.Since.Passed).TotalSeconds, 3),
            Faults = [.. known.Concat(added).Take(MostFaults)],
            Timeline = now.Since.Events.Count == 0 ? incident.Timeline : events,
            EventsLeftOut = incident.EventsLeftOut + Math.Max(0, surplus),
        };
    }

    /// <summary>
    /// Returns the recorded fault that the current fault continues, or null. The alert may differ if the state is the same.
    /// </summary>
    private static Fault? Known(Fault now, IReadOnlyList<Fault> faults) =>
        faults.FirstOrDefault(f => f.Alert == now.Alert && f.Endpoint == now.Endpoint && !IsLeftBehind(f, now))
            ?? faults.FirstOrDefault(f => f.Endpoint == now.Endpoint && f.State == now.State && f.State is not null
                && f.Row.State == now.Row.State && f.Row.State is not null);

    /// <summary>
    /// Whether a specific fault has given way to a less specific one in another state. For example, a member that was down and now has no
    /// leader is no longer down, so one fault ends and another begins.
    /// </summary>
    private static bool IsLeftBehind(Fault known, Fault now) =>
        known.State != now.State && known.Row.Explains == Specificity.Specific && now.Row.Explains != Specificity.Specific;

    private static ImmutableDictionary<StateOfFault, double> Lasted(
        ImmutableDictionary<StateOfFault, double> states, IReadOnlyList<Fault> known, List<Fault> faults, TimeSpan elapsed)
    {
        foreach (var fault in known.Where(f => !states.ContainsKey(StateOfFault.Of(f)))) // Restored from the journal.
        {
            states = states.Add(StateOfFault.Of(fault), fault.Seconds);
        }

        return states.SetItems(faults.Select(f => KeyValuePair.Create(
            StateOfFault.Of(f),
            states.TryGetValue(StateOfFault.Of(f), out var seconds) ? seconds + elapsed.TotalSeconds
                : Known(f, known) is not null ? elapsed.TotalSeconds
                : f.Seconds)));
    }

    /// <summary>
    /// Merges a current fault into the recorded one. The more specific description wins, and between equally specific ones the state that
    /// lasted longest, because restarting a hung member briefly makes it refuse connections. The name of a removed member and the highest
    /// severity are kept.
    /// </summary>
    private static Fault Continued(Fault known, Fault now, ImmutableDictionary<StateOfFault, double> states)
    {
        var (was, tells) = (known.Row.Explains, now.Row.Explains);
        var isBetter = tells < was || (tells == was && states[StateOfFault.Of(now)] >= states[StateOfFault.Of(known)]);
        var better = isBetter && now.Member.Length >= Math.Min(1, known.Member.Length) ? now : known;
        return better with
        {
            Member = now.Member.Length > 0 ? now.Member : known.Member,
            Level = known.IsCritical ? known.Level : now.Level,
            Since = known.Since,
            Until = null,
        };
    }

    private static List<Fault> FaultsOf(Round round)
    {
        var found = round.Findings.Where(f => f.IsFault).Select(f =>
        {
            var endpoint = round.Endpoint(f.Endpoint);
            var since = FirstSign(endpoint?.Probes.Operations ?? round.Probes.Operations, endpoint?.State, round.Probes);
            return new Fault
            {
                Alert = f.Runbook,
                Endpoint = f.Endpoint,
                Member = endpoint is null ? "" : Wording.OwnNameOf(endpoint.Probes, round.View),
                Level = f.Level.Label(),
                State = endpoint?.State.Label(),
                Stall = endpoint?.Stall?.Label(),
                Cause = f.Cause!.Name,
                Text = f.Text,
                DoNow = f.DoNow,
                Since = since,
                Seconds = (round.At - since).TotalSeconds,
            };
        });
        var broken = round.News.Violations.Select(v => new Fault
        {
            Alert = Alerts.ConsistencyViolation.Name,
            Endpoint = null,
            Member = "",
            Level = Severity.Critical.Label(),
            State = null,
            Stall = null,
            Cause = ClusterCauses.Inconsistent.Name,
            Text = v.What,
            DoNow = FirstStep.Of(Finding.Fault(ClusterCauses.Inconsistent, null, v.What), round)!.Text,
            Since = round.At,
            Seconds = 0,
        });
        return [.. found.Concat(broken).DistinctBy(f => (f.Alert, f.Endpoint))];
    }

    /// <summary>Returns the time of the first symptom. For a request that timed out, that is when the request was sent.</summary>
    public static DateTimeOffset FirstSign(IReadOnlyList<OperationSnapshot> operations, EndpointState? state, ClusterSnapshot round)
    {
        var now = round.TakenAt;
        var isGone = state is { } known && StateTraits.Of(known).IsGone;
        var signs = operations.Where(o => o.Operation != ProbeOperation.Watch).Select(o => o.Last).OfType<ProbeResult>()
            .Select(r => isGone ? GoneSince(r, round.EndOf(r)) : r.Succeeded ? null : round.EndOf(r) - r.Duration)
            .OfType<DateTimeOffset>().Where(at => at <= now && now - at <= Longest);
        return signs.DefaultIfEmpty(now).Min();
    }

    /// <summary>
    /// Returns since when the result shows the member to be unreachable, or null. A request may have been waiting for a leader that failed
    /// earlier when its own member failed and broke the connection, so the end of that request counts. An etcd error or a timeout does not
    /// show that the member is unreachable.
    /// </summary>
    private static DateTimeOffset? GoneSince(ProbeResult result, DateTimeOffset ended) => result.Failure switch
    {
        FailureReason.Dns or FailureReason.Connect or FailureReason.Tls => ended - result.Duration,
        FailureReason.Unavailable => ended,
        _ => null,
    };

    private readonly record struct StateOfFault(string Alert, string? Endpoint, string? State)
    {
        public static StateOfFault Of(Fault fault) => new(fault.Alert, fault.Endpoint, fault.State);
    }
}
