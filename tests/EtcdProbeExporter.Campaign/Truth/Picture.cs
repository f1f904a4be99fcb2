using EtcdProbeExporter.Campaign.Client;

namespace EtcdProbeExporter.Campaign.Truth;

/// <summary>
/// The ground truth for the cluster throughout a window, derived from the independent client and the fault injector. A value is null if it
/// is unknown or changed during the window.
/// </summary>
/// <param name="Leader">The leader that all participating voters agree on, or 0 if they all report no leader.</param>
/// <param name="IsPlain">Whether every member responded in time and accepted the exporter's credentials. If false, the exporter may omit a
/// value, but must not report a wrong one.</param>
/// <param name="Writable">True if writes succeeded throughout, or false if none did.</param>
/// <param name="Tolerance">The accepted range of the failure tolerance.</param>
/// <param name="IsFull">Whether writes fail because the quota is exceeded.</param>
internal sealed record Picture(ulong? Leader, bool IsPlain, bool? Writable, (int Least, int Most)? Tolerance, bool IsFull)
{
    /// <summary>The accepted range of members that claim leadership in their latest status, or null if unknown.</summary>
    public (int Least, int Most)? Claims { get; private init; }

    /// <summary>Whether every member responded too late, so that the exporter cannot distinguish them from stopped members.</summary>
    public bool IsUnheard { get; private init; }

    /// <summary>The leader's endpoint, or an empty string if the leader is not probed.</summary>
    public string LeaderEndpoint { get; private init; } = "";

    /// <summary>Whether the leader's endpoint has no fault, in which case the exporter must report it.</summary>
    public bool IsLeaderWell { get; private init; }

    public static Picture Of(Judged episode, TimeSpan from, TimeSpan to, int voters)
    {
        var endpoints = episode.Ledger.Lives.Where(l => l.Value.From < from && l.Value.To > to && !episode.Others.Contains(l.Key))
            .Select(l => l.Key)
            .Select(e => Seen.In(episode, e, from, to))
            .ToList();
        var comesOrGoes = episode.Ledger.Lives.Any(l =>
            !episode.Others.Contains(l.Key) && ((l.Value.From >= from && l.Value.From <= to) || (l.Value.To >= from && l.Value.To <= to)));
        comesOrGoes |= endpoints.Exists(e => e.Injuries.Exists(i => i.LeadsElsewhere || (i.IsNoMember && !i.Covers(from, to))));
        endpoints.RemoveAll(e => e.Injuries.Exists(i => i.LeadsElsewhere || i.IsNoMember));
        var leader = comesOrGoes ? null : LeaderOf(endpoints, voters);
        var writes = endpoints.SelectMany(e => e.Samples).Where(Evidence.IsOfWrites).ToList();
        bool? writable = endpoints.Exists(e => e.Injuries.Count == 0 && Evidence.IsCalm(e.Samples, episode.Timeout)) ? true
            : Evidence.NothingWrittenSince(writes) is { } since && since <= from
                && endpoints.TrueForAll(e => !episode.HasElected(e.Endpoint, since, to)) && !MayWriteFirst(endpoints, to) ? false
            : null;
        var isRefused = endpoints.Exists(e => e.Injuries.Exists(i => i.States.Contains("unauthorized")));
        // An unauthorized exporter cannot observe whether other clients can write.
        writable = isRefused ? null : writable;
        var isFull = writes.Exists(s => s.Text.Contains("space exceeded", StringComparison.Ordinal))
            || endpoints.Exists(e => e.Injuries.Exists(c => c.States.Contains("no_space")));
        var isLate = endpoints.Exists(e => e.Samples.Any(s => !s.IsWrite && Evidence.IsTooLate(s, episode.Timeout)));
        var isPlain = !isRefused && !isLate;
        var tolerance = comesOrGoes || LedAstray(episode, from)
            ? null
            : ToleranceOf(endpoints, voters, leader, writable, episode.Timeout);
        var leading = endpoints.Find(e => e.Identities.Contains(leader));
        return new Picture(leader, isPlain, writable, tolerance, isFull)
        {
            // The exporter cannot see the claim of a leader whose Status takes longer than the probe timeout.
            Claims = comesOrGoes || leader is null || isLate
                ? null
                : (endpoints.Count(e => e.Claims == true), endpoints.Count(e => e.Claims != false)),
            IsUnheard = endpoints.TrueForAll(e => e.Samples.Any(s => !s.IsWrite && Evidence.IsTooLate(s, episode.Timeout))),
            LeaderEndpoint = leading?.Endpoint ?? "",
            IsLeaderWell = leading is { Injuries.Count: 0 },
        };
    }

    /// <summary>
    /// Returns whether the exporter's writes may succeed while the client's time out. This happens when a fault is repaired while the
    /// client is still waiting on an earlier request, or when the faults only slow writes down.
    /// </summary>
    private static bool MayWriteFirst(List<Seen> endpoints, TimeSpan to)
    {
        var injuries = endpoints.SelectMany(e => e.Injuries).ToList();
        return injuries.Exists(i => i.Ending <= to) || (injuries.Count > 0 && injuries.TrueForAll(i => i.States.Contains("healthy")));
    }

    /// <summary>
    /// Returns whether an endpoint pointed to another cluster and has not responded for long enough since. The exporter then cannot know
    /// which member, if any, is behind it.
    /// </summary>
    private static bool LedAstray(Judged episode, TimeSpan from) => episode.Ledger.Injuries.Any(i => i.LeadsElsewhere && i.To < from
        && !episode.In(i.Endpoint, i.To, from).Any(s => s.Ending == Ending.Done && s.Start > i.To + (2 * episode.Interval)));

    private static ulong? LeaderOf(List<Seen> endpoints, int voters)
    {
        var partakers = endpoints.Where(e => e.Part != Part.TakesNone).ToList();
        var statuses = partakers.SelectMany(e => e.Statuses).Where(s => !s.IsLearner).ToList();
        // The exporter may see a new leader first, so each member's next response must also agree.
        var next = partakers.Select(e => e.Next).OfType<StatusAnswer>().Where(s => !s.IsLearner);
        if (partakers.Exists(e => e.IsChanging) || statuses.Count == 0
            || statuses.Concat(next).Select(s => (s.Leader, s.Leader == 0 ? 0 : s.Term)).Distinct().Count() > 1)
        {
            return null;
        }

        var members = statuses.Select(s => s.MemberId).Distinct().Count();
        var leader = statuses[0].Leader;
        var silentVoters = partakers.Count(e => !e.Statuses.Any());
        // A member that resumes after a freeze reports the leader that it knew before.
        var wakes = endpoints.Exists(e => e.Part == Part.TakesNone && e.IsChanging);
        return leader == 0 && silentVoters == 0 ? wakes ? null : 0
            : leader != 0 && members > voters / 2 ? leader
            : null;
    }

    private static (int, int)? ToleranceOf(List<Seen> endpoints, int voters, ulong? leader, bool? writable, TimeSpan timeout)
    {
        var asked = endpoints.Where(e => !e.IsLearner).ToList();
        if (leader is null || asked.Count != voters || asked.Exists(e => e.IsChanging))
        {
            return null;
        }

        var quorum = (voters / 2) + 1;
        if (leader == 0)
        {
            var answering = asked.Count(e => e.Injuries.TrueForAll(c => c.Answers));
            return (answering - quorum, answering - quorum);
        }

        // If a member without a fault is degraded by another member's fault, its participation in quorum is unknown.
        if (asked.Exists(e => e.Injuries.Count == 0 && !Evidence.IsCalm(e.Samples, timeout)))
        {
            return null;
        }

        var most = voters - asked.Count(e => e.Part == Part.TakesNone) - quorum;
        var least = most - asked.Count(e => e.Part == Part.Either);
        return writable == true ? (Math.Max(0, least), Math.Max(0, most)) : (least, most);
    }

    /// <summary>The samples and fault effects of one endpoint in one window.</summary>
    private sealed record Seen(
        string Endpoint, IReadOnlyList<Sample> Samples, StatusAnswer? Next, List<Injury> Injuries, TimeSpan From, TimeSpan To)
    {
        /// <summary>The last status before the window. It is the latest status of a member that has not responded since.</summary>
        public StatusAnswer? Before { get; private init; }

        public static Seen In(Judged episode, string endpoint, TimeSpan from, TimeSpan to) => new(
            endpoint,
            episode.In(endpoint, from, to),
            episode.StatusAfter(endpoint, to),
            [.. episode.Ledger.Injuries.Where(c => c.Endpoint == endpoint && c.Touches(from, to))],
            from,
            to)
        {
            Before = episode.StatusBefore(endpoint, from),
        };

        /// <summary>
        /// Whether the member claims leadership in its latest status, or null if that depends on when the exporter polled.
        /// </summary>
        public bool? Claims => Said() is [var one] && (!one || (Injuries.Count == 0 && Statuses.Any())) ? one : null;

        private List<bool> Said() =>
            [.. Statuses.Append(Before).Append(Next).OfType<StatusAnswer>().Select(s => s.ClaimsLeadership).Distinct()];

        public IEnumerable<StatusAnswer> Statuses => Samples.Select(s => s.Status).OfType<StatusAnswer>();

        /// <summary>
        /// The member IDs seen in and around the window. This identifies a leader that stopped responding because its backend hangs.
        /// </summary>
        public IEnumerable<ulong?> Identities =>
            [.. Statuses.Append(Before).Append(Next).OfType<StatusAnswer>().Select(s => (ulong?)s.MemberId)];

        public bool IsLearner => Statuses.Any(s => s.IsLearner);

        public Part Part => Injuries.Exists(c => c.Part == Part.TakesNone) ? Part.TakesNone
            : Injuries.Exists(c => c.Part == Part.Either) ? Part.Either
            : Part.Takes;

        /// <summary>Whether an effect that matters for quorum began or ended within the window.</summary>
        public bool IsChanging => Injuries.Exists(c => (c.Part != Part.Takes || !c.Answers) && !c.Covers(From, To));
    }
}
