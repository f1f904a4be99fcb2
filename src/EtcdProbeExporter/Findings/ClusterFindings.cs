using EtcdProbeExporter.Common;
using EtcdProbeExporter.Probes;
using EtcdProbeExporter.Rules;
using EtcdProbeExporter.Verdicts;
using EtcdProbeExporter.Verdicts.Consensus;

namespace EtcdProbeExporter.Findings;

/// <summary>Produces the findings that concern a whole cluster.</summary>
internal static class ClusterFindings
{
    /// <summary>
    /// How long a violation or a restore is reported. Its effects remain, but the status page must show the current state.
    /// </summary>
    private static readonly TimeSpan Memory = TimeSpan.FromHours(1);

    /// <summary>The lowest throttled ratio that is reported. Startup alone stays below it.</summary>
    private const double ThrottledEnough = 0.01;

    private const int MostNames = 12;

    private static readonly TimeSpan OldestBackup = TimeSpan.FromSeconds(RuleValues.Default.Of("EtcdBackupOld.older_than"));

    private static readonly double SmallestBackup = RuleValues.Default.Of("EtcdBackupSmall.less_than");

    public static IEnumerable<Finding> Of(Round round)
    {
        var view = round.View;
        return
        [
            .. SplitBrain(round), .. Violations(round), .. Service(round), .. QuorumWords.Reserve(round), .. Restorations(round),
            .. Mismatches(view), .. TooMany(round), .. Differences(round), .. Releases(round), .. Credentials(round),
            .. Backups(round), .. Throttling(round),
        ];
    }

    // This is only a note, because throttling does not affect etcd. Throttled probes are excluded, so latency alerts have fewer samples.
    private static IEnumerable<Finding> Throttling(Round round) => round.ThrottledShare < ThrottledEnough ? [] :
    [
        Note(
            Alerts.ProbeStale,
            $"the exporter's CPU limit is too low: the exporter was throttled for {round.ThrottledShare:0%} of the last few minutes. "
            + "Throttled probes are excluded from the latency metrics. Remove the limit or at least double it. On Kubernetes, check "
            + "resources.limits.cpu and any LimitRange, which sets a default limit"),
    ];

    // This is not a fault yet. The previously loaded credentials work until etcd stops accepting them.
    private static IEnumerable<Finding> Credentials(Round round) => round.CredentialObjections.Select(objection => Finding.Of(
        Conditions.CredentialsUnusable, null,
        "the credential files are unusable, so the previously loaded credentials remain in use", objection));

    /// <summary>Reports missing, old or truncated backups, using the thresholds of the alerts.</summary>
    private static IEnumerable<Finding> Backups(Round round) => round.Backups.SelectMany(backup => Backups(backup, round.At));

    private static IEnumerable<Finding> Backups(BackupState backup, DateTimeOffset now)
    {
        if (backup.Objection is { } objection)
        {
            yield return Of(Conditions.BackupsNotListed, $"cannot list the backups matching {backup.Pattern}", objection);
        }
        else if (backup.Newest is not { } newest)
        {
            yield return Of(Conditions.BackupOld, "no backup found", $"no complete file matches {backup.Pattern}");
        }
        else
        {
            if (now - newest.ModifiedAt > OldestBackup)
            {
                yield return Of(
                    Conditions.BackupOld, $"the newest backup is {Wording.OfSpan(now - newest.ModifiedAt)} old", newest.Path);
            }

            if (backup.UsualSize is { } usual && newest.Size < SmallestBackup * usual)
            {
                yield return Of(
                    Conditions.BackupSmall,
                    $"the newest backup is only {Wording.OfBytes(newest.Size)}, compared with {Wording.OfBytes(usual)} for earlier backups",
                    newest.Path);
            }
        }
    }

    private static IEnumerable<Finding> SplitBrain(Round round)
    {
        var (verdict, view) = (round.SplitBrain, round.View);
        switch (verdict.State)
        {
            case SplitBrainState.Confirmed:
                yield return Fault(ClusterCauses.SplitBrain, $"split brain confirmed: {verdict.Evidence}");
                break;
            case SplitBrainState.Suspected:
                yield return Fault(ClusterCauses.SplitSuspected, $"split brain suspected: {verdict.Evidence}");
                break;
            case SplitBrainState.StaleLeader:
                foreach (var claim in verdict.StaleClaims)
                {
                    var follows = verdict.TrueLeader is { } leader ? $"{leader.Endpoint} ({leader.MemberName}) at term {leader.Term}"
                        : view.Leader is { } named ? $"{named.Endpoint} ({named.MemberName})" : "another member";
                    yield return Finding.Fault(
                        EndpointCauses.StaleLeader,
                        claim.Endpoint,
                        $"{claim.Endpoint} ({claim.MemberName}) is a stale leader at term {claim.Term}, and the cluster follows {follows}",
                        Cause(round, claim));
                }

                break;
        }
    }

    // A partitioned leader steps down within two election timeouts. A leader that cannot write its WAL cannot step down.
    private static string Cause(Round round, LeaderClaim claim) =>
        round.Endpoint(claim.Endpoint)?.Stall is StallSite.Log or StallSite.Disk
            ? "its disk is likely stalled"
            : "it is likely stalled or partitioned from its peers";

    private static IEnumerable<Finding> Violations(Round round) =>
        round.Violations.Where(v => round.At - v.At < Memory).Select(v => Of(
            ClusterCauses.Inconsistent,
            $"a consistency guarantee was violated at {v.At.UtcDateTime:yyyy-MM-dd HH:mm:ss} UTC ({v.Violation.Kind.Label()})",
            v.Violation.What));

    private static IEnumerable<Finding> Service(Round round)
    {
        var view = round.View;
        var (put, get) = (round.Probes.Last(ProbeOperation.Put), round.Probes.Last(ProbeOperation.Get));
        if (view.FailureTolerance < 0)
        {
            yield return Fault(ClusterCauses.QuorumLost, "quorum lost", QuorumWords.Lost(round));
        }

        if (StallWords.OfAll(round) is { } nothingApplied)
        {
            yield return Fault(ClusterCauses.NothingApplied, nothingApplied);
        }

        if (StallWords.OfNoneCommitted(round) is { } nothingCommitted)
        {
            yield return Fault(ClusterCauses.NothingCommitted, nothingCommitted);
        }

        if (put is { Succeeded: false } write)
        {
            yield return Fault(ClusterCauses.WritesFail, "writes fail on all endpoints", Wording.Failure(write));
        }

        if (get is { Succeeded: false } read)
        {
            yield return Fault(ClusterCauses.ReadsFail, "linearizable reads fail on all endpoints", Wording.Failure(read));
        }

        if (view.Members.Count > 0 && view.HasLeader == false)
        {
            yield return Fault(ClusterCauses.NoLeader, "the cluster has no leader", "no quorum of members agrees on one");
        }
    }

    // A restore is not a fault. The note explains why terms and revisions are lower than before.
    private static IEnumerable<Finding> Restorations(Round round) =>
        round.Restorations.Where(r => round.At - r.At < Memory).Select(r => Note(
            Alerts.ConsistencyViolation, $"the cluster was restored at {r.At.UtcDateTime:yyyy-MM-dd HH:mm:ss} UTC: {r.Restoration}"));

    private static IEnumerable<Finding> Mismatches(ClusterView view)
    {
        var mismatch = view.Mismatch;
        foreach (var endpoint in mismatch.NotInMemberList)
        {
            yield return Of(Conditions.NotInMemberList,
                $"{endpoint} points to a member that is not in the member list", "the member was removed or belongs to another cluster");
        }

        foreach (var name in mismatch.NeverStarted)
        {
            yield return Of(Conditions.NeverStarted,
                $"member {name} was added but has never started", "it counts toward the quorum size but cannot vote until it starts");
        }

        foreach (var endpoint in mismatch.LearnerDisagrees)
        {
            yield return Of(Conditions.LearnerDisagrees,
                $"the member at {endpoint} and the member list disagree on whether it is a learner");
        }

        foreach (var endpoint in mismatch.DuplicateMember)
        {
            yield return Of(Conditions.DuplicateMember, $"{endpoint} points to the same member as another endpoint");
        }

        if (view.MemberListViews > 1)
        {
            yield return Of(Conditions.ListsDiffer,
                $"members disagree on the cluster membership: they report {view.MemberListViews} different member lists");
        }

        if (mismatch.NotProbed.Count > 0)
        {
            yield return Note(Alerts.MemberListMismatch,
                $"members that are in the member list but are not probed: {Few(mismatch.NotProbed)}");
        }

        if (mismatch.LearnerNotProbed.Count > 0)
        {
            yield return Note(Alerts.MemberListMismatch, $"learners that are not probed: {Few(mismatch.LearnerNotProbed)}");
        }
    }

    private static IEnumerable<Finding> TooMany(Round round)
    {
        if (round.LeftUndiscovered is > 0 and var left)
        {
            yield return Of(
                Conditions.ListsDiffer,
                $"the member list exceeds the discovery limit: {Discovery.MostDiscovered} discovered members are probed and {left} are "
                + "not");
        }
    }

    // The list is truncated so that a long member list still fits on a line of the status page.
    private static string Few(IReadOnlyList<string> names) =>
        names.Count <= MostNames
            ? string.Join(", ", names)
            : $"{string.Join(", ", names.Take(MostNames))} and {names.Count - MostNames} more";

    private static IEnumerable<Finding> Differences(Round round)
    {
        var view = round.View;
        if (view.MaxTerm != view.MinTerm && round.SplitBrain.State == SplitBrainState.None)
        {
            var behind = view.Members.Where(m => m.Status.Term < view.MaxTerm).Select(m => $"{m.Endpoint} is at term {m.Status.Term}");
            yield return Note(Alerts.TermDivergence, $"raft terms differ: {string.Join(", ", behind)}. The highest term is {view.MaxTerm}");
        }

        foreach (var target in view.Members.Select(m => m.Status.DowngradeTarget).OfType<string>().Distinct())
        {
            yield return Note(Alerts.MemberListMismatch, $"a downgrade to etcd {target} is in progress");
        }

        var versions = view.Members.Select(m => m.Status.Version).Distinct().Order(StringComparer.Ordinal).ToList();
        if (versions.Count > 1)
        {
            yield return Note(Alerts.VersionsDiffer, $"members run different versions: {string.Join(", ", versions)}");
        }
    }

    // Such releases stay in use for years, and operators get no other warning before data is lost.
    private static IEnumerable<Finding> Releases(Round round) =>
        round.View.Members.All(member => !EtcdReleaseNotes.MayLoseData(member.Status.Version)) ? [] : // The common case.
        from release in RunningReleases.Of(round).Groups
        let notes = EtcdReleaseNotes.Of(release.Key, ReleaseMatter.LosesData).OrderBy(note => note.IsRare).ToList()
        where notes.Count > 0
        let summary = $"{RunningReleases.Say(release)}, which has known data loss or inconsistency bugs"
        let evidence = $"{string.Join("; ", notes.Select(note => note.What))}. Fixed in {notes.Max(note => note.FixedIn)}"
        select notes.TrueForAll(note => note.IsRare)
            ? Note(Alerts.VersionsDiffer, summary) with { Evidence = evidence }
            : Of(Conditions.MayLoseData, summary, evidence);

    private static Finding Fault(Cause cause, string summary, string evidence = "") => Finding.Fault(cause, null, summary, evidence);

    private static Finding Of(Cause cause, string summary, string evidence = "") => Finding.Of(cause, null, summary, evidence);

    private static Finding Note(Alert alert, string text) => Finding.Note(alert, null, text);
}

/// <summary>Describes the quorum: how many members participate, how many are required, and which ones to bring back.</summary>
internal static class QuorumWords
{
    /// <summary>
    /// Describes a lost quorum: <c>1 of 3 voting members responds, and quorum requires 2. Bring back m1 (down) or m2 (unresponsive)</c>.
    /// </summary>
    public static string Lost(Round round)
    {
        var view = round.View;
        var voters = view.Voters!;
        var (answering, quorum) = (view.AnsweringVoters, view.QuorumSize);
        var missing = Missing(round).ToList();
        return answering < quorum
            ? $"{answering} of {voters.Count} voting members {(answering == 1 ? "responds" : "respond")}, and quorum requires {quorum}. "
                + "Bring back "
                + (quorum - answering == 1 ? string.Join(" or ", missing)
                    : $"{quorum - answering} of {string.Join(", ", missing)}")
            : $"{answering} of {voters.Count} voting members respond, but fewer than the required {quorum} participate. Check "
                + string.Join(" or ", missing);
    }

    /// <summary>
    /// Returns a fault if one more member failure would stop all writes. Clusters with one or two voting members are excluded, because they
    /// tolerate no failure by design.
    /// </summary>
    public static IEnumerable<Finding> Reserve(Round round)
    {
        if (round.View is { FailureTolerance: 0, Voters: { Count: > 2 and var count } voters, QuorumSize: { } quorum } view)
        {
            var part = voters.Count(v => v.TakesPart(view.IsLed));
            var missing = Missing(round).ToList();
            yield return Finding.Fault(
                ClusterCauses.NoReserve,
                null,
                part < quorum ? "one more member failure may stop all writes" : "one more member failure will stop all writes",
                part < quorum
                    ? $"writes still succeed, although {Wording.List(missing)} appear to be unavailable"
                    : $"{part} of {count} voting members participate, and quorum requires {quorum}"
                        + (missing.Count > 0 ? $". Unavailable: {string.Join(", ", missing)}" : ""));
        }
    }

    private static IEnumerable<string> Missing(Round round) => round.View.Voters!
        .Where(v => !v.TakesPart(round.View.IsLed))
        .OrderBy(v => v.DisplayName, StringComparer.Ordinal) // The member list is ordered by ID.
        .Select(v => $"{v.DisplayName} ({Why(v, round)})");

    private static string Why(Voter voter, Round round) =>
        voter.Endpoint is not { } endpoint ? "never started"
        : EndpointCauses.Of(endpoint, round)?.Brief ?? endpoint.Traits.Word;
}
