using System.Collections.Immutable;
using EtcdProbeExporter.Common;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Probes;
using EtcdProbeExporter.Rules;
using EtcdProbeExporter.Verdicts;

namespace EtcdProbeExporter.Findings;

/// <summary>What lies between a round and the one before.</summary>
/// <param name="Elapsed">On the monotonic clock; zero where the exporter did not look in between.</param>
internal sealed record SinceLastRound(IReadOnlyList<TimelineEvent> Events, TimeSpan Elapsed, WriteTally Writes)
{
    public static readonly SinceLastRound Nothing = new([], TimeSpan.Zero, default);

    /// <summary>What happened before, oldest first.</summary>
    public IReadOnlyList<TimelineEvent> Earlier { get; init; } = [];

    /// <summary>On the same clock, whether the exporter looked or not.</summary>
    public TimeSpan Passed { get; init; }
}

/// <summary>
/// The incident of a cluster, as a fold over its rounds: opens with the first fault, closes when there has been none for
/// <paramref name="Calm"/>, or for a minute where an endpoint was away more than once lately: what comes and goes is one incident. When
/// nothing is left of what began it and something else fails, that is another one. Pure.
/// </summary>
internal sealed record IncidentFold(TimeSpan Calm)
{
    /// <summary>What matters most of a long incident is how it began and how it is now.</summary>
    public const int MostEvents = 120;

    /// <summary>Behind so many of its events those are missing that are not kept.</summary>
    public const int FirstEvents = 60;

    public const int MostFaults = 60;

    private static readonly TimeSpan MostCalm = TimeSpan.FromMinutes(1);

    /// <summary>A first sign is looked for so far back.</summary>
    public static readonly TimeSpan Longest = TimeSpan.FromMinutes(2);

    /// <summary>What can end an incident, the most telling first.</summary>
    private static readonly EventKind[] Ends = [EventKind.State, EventKind.Leader, EventKind.Verdict, EventKind.Alarm];

    /// <summary>The newest incident; it has an end once it is closed. Null: there was none.</summary>
    public Incident? Incident { get; init; }

    public bool IsOpen => Incident is { Ended: null };

    /// <summary>The one before, where another one began in this round.</summary>
    public Incident? Before { get; init; }

    /// <summary>Since when nothing fails, and how old the incident was then; null: something does.</summary>
    private (DateTimeOffset At, double Age)? Healthy { get; init; }

    private TimeSpan HealthyFor { get; init; }

    private string? Recovery { get; init; }

    /// <summary>See <see cref="IncidentCosts"/>.</summary>
    private DateTimeOffset? Acknowledged { get; init; }

    /// <summary>For how many seconds each endpoint was in each state that is a fault.</summary>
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
            // An endpoint that was removed is not asked any more.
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
    /// Whether what fails now by itself has nothing to do with what began the incident: all of that was over before anything of this began,
    /// or has been over for a while. A hang shows a timeout after it began: what it caused meanwhile may be over by then.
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

    /// <summary>What fails now goes on as an incident of its own, from the moment at which it began.</summary>
    private IncidentFold Split(DateTimeOffset now)
    {
        var (incident, known) = (Incident!, Incident!.Faults);
        var began = known.Where(f => f.Until is null && f.Row.Explains == Specificity.Specific).Min(f => f.Since);
        List<Fault> left = [.. known.Where(f => f.Until is null).Select(f => f.Since >= began ? f : f with
        {
            Since = began, // what follows from the one follows from the other now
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
    /// The machine's clock was set: all moments are told by the new one, so that what lasted for seconds does not last for hours.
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
    /// The first round after a time in which no exporter watched: what went on may have ended in it. It takes as long as ever to be sure of
    /// that: slow endpoints and silent watches show only after several slots.
    /// </summary>
    public IncidentFold AfterAbsence(Round round, SinceLastRound since)
    {
        var now = After(round, since);
        return now is { IsOpen: true, Recovery: not null } ? now with { Recovery = "recovered while the exporter was down" } : now;
    }

    /// <summary>The cluster is not watched any more.</summary>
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
            // A leader that froze is replaced before the first call to it has run out of time.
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

        // What shows later may have begun earlier.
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

    /// <summary>The fault of the incident that goes on with this one; its alert may be another while its state is the same.</summary>
    private static Fault? Known(Fault now, IReadOnlyList<Fault> faults) =>
        faults.FirstOrDefault(f => f.Alert == now.Alert && f.Endpoint == now.Endpoint && !IsLeftBehind(f, now))
            ?? faults.FirstOrDefault(f => f.Endpoint == now.Endpoint && f.State == now.State && f.State is not null
                && f.Row.State == now.Row.State && f.Row.State is not null);

    /// <summary>Who was down and now sees no leader is down no more, though that says more: one has ended, the other begins.</summary>
    private static bool IsLeftBehind(Fault known, Fault now) =>
        known.State != now.State && known.Row.Explains == Specificity.Specific && now.Row.Explains != Specificity.Specific;

    private static ImmutableDictionary<StateOfFault, double> Lasted(
        ImmutableDictionary<StateOfFault, double> states, IReadOnlyList<Fault> known, List<Fault> faults, TimeSpan elapsed)
    {
        foreach (var fault in known.Where(f => !states.ContainsKey(StateOfFault.Of(f)))) // from the journal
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
    /// What was known more exactly stays, and of states that say as much the one that lasted longest: who restarts a member that hung has
    /// it refuse connections for a moment. The name of a member that has been removed stays too, and the worst level.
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

    /// <summary>When the first sign was seen or, of a call that is judged when its time is over, sent.</summary>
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
    /// Since when a member is gone, as far as this result shows it. A call may have waited for the leader, whose end came first, before its
    /// own member went and broke the connection: then that moment counts, not when it was sent. What etcd answered or kept waiting says
    /// nothing.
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
