using EtcdProbeExporter.Common;
using EtcdProbeExporter.Probes;
using EtcdProbeExporter.Rules;
using EtcdProbeExporter.Verdicts;
using EtcdProbeExporter.Verdicts.Consensus;

namespace EtcdProbeExporter.Findings;

/// <summary>What is to be said of a cluster as a whole. Pure.</summary>
internal static class ClusterFindings
{
    /// <summary>
    /// How long a violation is reported. What was served wrongly stays wrong, but the page must show what is so now.
    /// </summary>
    private static readonly TimeSpan Memory = TimeSpan.FromHours(1);

    /// <summary>A start alone takes less.</summary>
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

    // It changes nothing for etcd, and what is measured meanwhile is left out: only alerts on latency have less to go by.
    private static IEnumerable<Finding> Throttling(Round round) => round.ThrottledShare < ThrottledEnough ? [] :
    [
        Note(
            Alerts.ProbeStale,
            $"the exporter's CPU limit is too low: for {round.ThrottledShare:0%} of the last minutes it kept "
                + "the exporter from running. What probes took meanwhile is left out of the latencies. Take the limit away, or at least "
                + "double it (on Kubernetes resources.limits.cpu; a LimitRange gives one to pods that name none)"),
    ];

    // Nothing fails yet: what was read before is in force. It will, when the old secret is no longer accepted.
    private static IEnumerable<Finding> Credentials(Round round) => round.CredentialObjections.Select(objection => Finding.Of(
        Conditions.CredentialsUnusable, null,
            $"credential files cannot be used, what was read before stays in use until they are repaired", objection));

    /// <summary>Backups that are missing, old or cut off, by the thresholds of the alerts.</summary>
    private static IEnumerable<Finding> Backups(Round round) => round.Backups.SelectMany(backup => Backups(backup, round.At));

    private static IEnumerable<Finding> Backups(BackupState backup, DateTimeOffset now)
    {
        if (backup.Objection is { } objection)
        {
            yield return Of(Conditions.BackupsNotListed, $"the backups {backup.Pattern} cannot be listed", objection);
        }
        else if (backup.Newest is not { } newest)
        {
            yield return Of(Conditions.BackupOld, "there is no backup", $"no complete file matches {backup.Pattern}");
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
                    $"the newest backup has {Wording.OfBytes(newest.Size)}, those before it {Wording.OfBytes(usual)}",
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
                        $"{claim.Endpoint} ({claim.MemberName}) claims leadership at term {claim.Term}; the cluster follows {follows}",
                        "stale leader, "
                        + Cause(round, claim));
                }

                break;
        }
    }

    // A leader that is only cut off steps down within two election timeouts; one that cannot write its log cannot even do that.
    private static string Cause(Round round, LeaderClaim claim) =>
        round.Endpoint(claim.Endpoint)?.Stall is StallSite.Log or StallSite.Disk
            ? "most likely a stalled disk"
            : "cut off from its peers, or stalled";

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
            yield return Fault(ClusterCauses.QuorumLost, $"quorum lost: {QuorumWords.Lost(round)}");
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
            yield return Fault(ClusterCauses.WritesFail, "writes through any endpoint fail", Wording.Failure(write));
        }

        if (get is { Succeeded: false } read)
        {
            yield return Fault(ClusterCauses.ReadsFail, "linearizable reads through any endpoint fail", Wording.Failure(read));
        }

        if (view.Members.Count > 0 && view.HasLeader == false)
        {
            yield return Fault(ClusterCauses.NoLeader, "no quorum of the members names a leader");
        }
    }

    // What was restored is not wrong: it explains why terms and revisions are lower than before.
    private static IEnumerable<Finding> Restorations(Round round) =>
        round.Restorations.Where(r => round.At - r.At < Memory).Select(r => Note(
            Alerts.ConsistencyViolation, $"restored at {r.At.UtcDateTime:yyyy-MM-dd HH:mm:ss} UTC: {r.Restoration}"));

    private static IEnumerable<Finding> Mismatches(ClusterView view)
    {
        var mismatch = view.Mismatch;
        foreach (var endpoint in mismatch.NotInMemberList)
        {
            yield return Of(Conditions.NotInMemberList,
                $"{endpoint} leads to a member that is not on the member list", "it was removed, or belongs to another cluster");
        }

        foreach (var name in mismatch.NeverStarted)
        {
            yield return Of(Conditions.NeverStarted,
                $"member {name} was added and has never started", "until it does, the quorum counts it and it does not vote");
        }

        foreach (var endpoint in mismatch.LearnerDisagrees)
        {
            yield return Of(Conditions.LearnerDisagrees,
                $"the member at {endpoint} and the member list disagree on whether it is a learner");
        }

        foreach (var endpoint in mismatch.DuplicateMember)
        {
            yield return Of(Conditions.DuplicateMember, $"{endpoint} leads to the same member as another endpoint");
        }

        if (view.MemberListViews > 1)
        {
            yield return Of(Conditions.ListsDiffer,
                $"members disagree about who is a member: {view.MemberListViews} different member lists");
        }

        if (mismatch.NotProbed.Count > 0)
        {
            yield return Note(Alerts.MemberListMismatch,
                $"not probed, though the member list names {Them(mismatch.NotProbed)}: {Few(mismatch.NotProbed)}");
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
                $"the member list is too long to follow: {Discovery.MostDiscovered} discovered members are probed, {left} are not");
        }
    }

    // A member list may be long, a line on a page may not.
    private static string Few(IReadOnlyList<string> names) =>
        names.Count <= MostNames
            ? string.Join(", ", names)
            : $"{string.Join(", ", names.Take(MostNames))} and {names.Count - MostNames} more";

    private static IEnumerable<Finding> Differences(Round round)
    {
        var view = round.View;
        if (view.MaxTerm != view.MinTerm && round.SplitBrain.State == SplitBrainState.None)
        {
            var behind = view.Members.Where(m => m.Status.Term < view.MaxTerm).Select(m => $"{m.Endpoint} shows term {m.Status.Term}");
            yield return Note(Alerts.TermDivergence, $"terms differ: {string.Join(", ", behind)}, the highest is {view.MaxTerm}");
        }

        foreach (var target in view.Members.Select(m => m.Status.DowngradeTarget).OfType<string>().Distinct())
        {
            yield return Note(Alerts.MemberListMismatch, $"a downgrade to etcd {target} is under way");
        }

        var versions = view.Members.Select(m => m.Status.Version).Distinct().Order(StringComparer.Ordinal).ToList();
        if (versions.Count > 1)
        {
            yield return Note(Alerts.VersionsDiffer, $"members run different versions: {string.Join(", ", versions)}");
        }
    }

    // They run for years, and whoever runs them has no other sign of it before data are gone.
    private static IEnumerable<Finding> Releases(Round round) =>
        round.View.Members.All(member => !EtcdReleaseNotes.MayLoseData(member.Status.Version)) ? [] : // nearly always
        from release in RunningReleases.Of(round).Groups
        let notes = EtcdReleaseNotes.Of(release.Key, ReleaseMatter.LosesData).OrderBy(note => note.IsRare).ToList()
        where notes.Count > 0
        let summary = $"{RunningReleases.Say(release)}, which can lose data or let members differ"
        let evidence = $"{string.Join("; ", notes.Select(note => note.What))}. It is mended in {notes.Max(note => note.FixedIn)}"
        select notes.TrueForAll(note => note.IsRare)
            ? Note(Alerts.VersionsDiffer, summary) with { Evidence = evidence }
            : Of(Conditions.MayLoseData, summary, evidence);

    private static string Them(IReadOnlyList<string> names) => names.Count == 1 ? "it" : "them";

    private static Finding Fault(Cause cause, string summary, string evidence = "") => Finding.Fault(cause, null, summary, evidence);

    private static Finding Of(Cause cause, string summary, string evidence = "") => Finding.Of(cause, null, summary, evidence);

    private static Finding Note(Alert alert, string text) => Finding.Note(alert, null, text);
}

/// <summary>What is said of the quorum: how many are there, how many are needed, and whom to bring back. Pure.</summary>
internal static class QuorumWords
{
    /// <summary><c>1 of 3 members answers, 2 are needed: bring back m1 (refuses connections) or m2 (frozen)</c>.</summary>
    public static string Lost(Round round)
    {
        var view = round.View;
        var voters = view.Voters!;
        var (answering, quorum) = (view.AnsweringVoters, view.QuorumSize);
        var missing = Missing(round).ToList();
        return answering < quorum
            ? $"{answering} of {voters.Count} members {(answering == 1 ? "answers" : "answer")}, {quorum} are needed: bring back "
                + (quorum - answering == 1 ? string.Join(" or ", missing)
                    : $"{quorum - answering} of {string.Join(", ", missing)}")
            : $"{answering} of {voters.Count} members answer, and too few of them take part, {quorum} are needed: check "
                + string.Join(" or ", missing);
    }

    /// <summary>
    /// One more failure would stop all writes. One or two voters never had any reserve: that is how the cluster was built.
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
                part < quorum ? "one more failure may stop all writes" : "one more failure stops all writes",
                part < quorum
                    ? $"they are still acknowledged, without {string.Join(" and ", missing)}"
                    : $"{part} of {count} voting members take part, {quorum} are needed"
                        + (missing.Count > 0 ? $"; missing: {string.Join(", ", missing)}" : ""));
        }
    }

    private static IEnumerable<string> Missing(Round round) => round.View.Voters!
        .Where(v => !v.TakesPart(round.View.IsLed))
        .OrderBy(v => v.DisplayName, StringComparer.Ordinal) // the list is in the order of ids, which mean nothing to people
        .Select(v => $"{v.DisplayName} ({Why(v, round)})");

    private static string Why(Voter voter, Round round) =>
        voter.Endpoint is not { } endpoint ? "never started"
            : EndpointCauses.Of(endpoint, round) is { } cause ? cause.Brief ?? cause.Now : endpoint.Traits.Word;
}
