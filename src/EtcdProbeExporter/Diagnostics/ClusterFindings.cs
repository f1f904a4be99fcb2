using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Common;
using EtcdProbeExporter.Diagnostics.Causes;
using EtcdProbeExporter.Health;
using EtcdProbeExporter.Health.Consensus;
using EtcdProbeExporter.Monitoring;
using EtcdProbeExporter.Probing;
using EtcdProbeExporter.Probing.Optional;

namespace EtcdProbeExporter.Diagnostics;

/// <summary>Produces the findings that concern a whole cluster.</summary>
internal static class ClusterFindings
{
    /// <summary>
    /// How long a violation or a restore is reported. Its effects remain, but the status page must show the current state.
    /// </summary>
    public static readonly TimeSpan ReportingDuration = TimeSpan.FromHours(1);

    /// <summary>The lowest throttled ratio that is reported. Startup alone stays below it.</summary>
    private const double MinThrottledRatio = 0.01;

    private const int MaxListedNames = 12;

    private static readonly TimeSpan TermSettlingTime = TimeSpan.FromSeconds(30);

    /// <summary>The time without an election after which the alert's condition no longer holds.</summary>
    private static readonly TimeSpan ElectionQuietPeriod = TimeSpan.FromMinutes(4);

    public static IEnumerable<Finding> Evaluate(ClusterState state, DiagnosisMemory memory)
    {
        var thresholds = memory.Thresholds;
        return
        [
            .. CheckSplitBrain(state), .. CheckViolations(state), .. CheckAvailability(state),
            .. QuorumMessages.CheckFailureTolerance(state), .. CheckRestores(state, memory.Interval),
            .. CheckMembership(state), .. CheckUnprobed(state), .. CheckElections(state, thresholds),
            .. CheckDiscoveryLimit(state), .. CheckTermsAndVersions(state), .. CheckKnownBugs(state),
            .. CheckCredentials(state),
            .. state.Backups.SelectMany(backup => CheckBackup(backup, state.TakenAt, thresholds)),
            .. CheckThrottling(state), .. DistantLeaderFinding.Evaluate(state, thresholds),
        ];
    }

    // This is only a note, because throttling does not affect etcd. Throttled probes are excluded, so latency alerts have fewer samples.
    private static IEnumerable<Finding> CheckThrottling(ClusterState state) => state.ThrottledRatio < MinThrottledRatio ? [] :
    [
        CreateNote(
            AlertCatalog.ProbeStale,
            $"the exporter's CPU limit is too low: the exporter was throttled for {state.ThrottledRatio:0%} of the last few minutes. "
            + "Throttled probes are excluded from the latency metrics. Remove the limit or at least double it. "
            + "On Kubernetes, check resources.limits.cpu and any LimitRange, which sets a default limit"),
    ];

    // This is not a fault yet. The previously loaded credentials work until etcd stops accepting them.
    private static IEnumerable<Finding> CheckCredentials(ClusterState state) => state.CredentialErrors.Select(error => Finding.Create(
        LatentCauses.CredentialsUnusable, null,
        "the credential files are unusable, so the previously loaded credentials remain in use", error));

    /// <summary>Reports missing, old or truncated backups, using the thresholds of the alerts.</summary>
    private static IEnumerable<Finding> CheckBackup(BackupState backup, DateTimeOffset now, Thresholds thresholds)
    {
        if (backup.Error is { } error)
        {
            yield return CreateFinding(LatentCauses.BackupListingFailed, $"cannot list the backups matching {backup.Pattern}", error);
        }
        else if (backup.Latest is not { } latest)
        {
            yield return CreateFinding(LatentCauses.BackupOld, "no backup found", $"no complete file matches {backup.Pattern}");
        }
        else
        {
            if ((now - latest.ModifiedAt).TotalSeconds > thresholds["EtcdBackupOld.older_than"])
            {
                yield return CreateFinding(
                    LatentCauses.BackupOld, $"the newest backup is {DisplayFormat.FormatDuration(now - latest.ModifiedAt)} old",
                    latest.Path);
            }

            if (backup.MedianSize is { } usualSize && latest.Size < thresholds["EtcdBackupSmall.less_than"] * usualSize)
            {
                yield return CreateFinding(
                    LatentCauses.BackupSmall,
                    $"the newest backup is only {DisplayFormat.FormatBytes(latest.Size)}, compared with {DisplayFormat.FormatBytes(usualSize)} for earlier backups",
                    latest.Path);
            }
        }
    }

    private static IEnumerable<Finding> CheckSplitBrain(ClusterState state)
    {
        var splitBrain = state.SplitBrain;
        switch (splitBrain.State)
        {
            case SplitBrainState.Confirmed:
                yield return CreateFault(ClusterCauses.SplitBrain, $"split brain confirmed: {splitBrain.Evidence}");
                break;
            case SplitBrainState.Suspected:
                yield return CreateFault(ClusterCauses.SplitBrainSuspected, $"split brain suspected: {splitBrain.Evidence}");
                break;
            case SplitBrainState.StaleLeader:
                foreach (var claim in splitBrain.StaleClaims)
                {
                    yield return Finding.CreateFault(
                        EndpointCauses.StaleLeader,
                        claim.Endpoint,
                        $"{claim.Endpoint} ({claim.MemberName}) is a stale leader at term {claim.Term}, and the cluster follows "
                            + DescribeActualLeader(state));
                }

                break;
        }
    }

    private static string DescribeActualLeader(ClusterState state)
    {
        if (state.SplitBrain.ActualLeader is { } leader)
        {
            return $"{leader.Endpoint} ({leader.MemberName}) at "
                + SplitBrainDetector.FormatSuccessorTerm(leader.Term, state.SplitBrain.StaleClaims);
        }

        return state.View.Leader is { } agreedLeader ? $"{agreedLeader.Endpoint} ({agreedLeader.MemberName})" : "another member";
    }

    private static IEnumerable<Finding> CheckViolations(ClusterState state) =>
        state.Violations.Where(v => state.TakenAt - v.At < ReportingDuration).Select(v => CreateFinding(
            ClusterCauses.ConsistencyViolated,
            $"a consistency guarantee was violated at {v.At.UtcDateTime:yyyy-MM-dd HH:mm:ss} UTC ({v.Violation.Kind.Label()})",
            v.Violation.Description));

    private static IEnumerable<Finding> CheckAvailability(ClusterState state)
    {
        var view = state.View;
        var put = state.Probes.GetClusterFailure(ProbeOperation.Put);
        var get = state.Probes.GetClusterFailure(ProbeOperation.Get);
        if (StallMessages.DescribeClusterApplyStall(state) is { } nothingApplied)
        {
            yield return CreateFault(ClusterCauses.ApplyStalled, nothingApplied);
        }

        if (StallMessages.DescribeClusterCommitStall(state) is { } nothingCommitted)
        {
            yield return CreateFault(ClusterCauses.CommitStalled, nothingCommitted);
        }

        if (put is { Succeeded: false } write)
        {
            yield return CreateFault(ClusterCauses.WritesFailing, "writes fail on all endpoints", DisplayFormat.FormatFailure(write));
        }

        if (get is { Succeeded: false } read)
        {
            yield return CreateFault(
                ClusterCauses.ReadsFailing, "linearizable reads fail on all endpoints", DisplayFormat.FormatFailure(read));
        }

        if (view.FailureTolerance < 0)
        {
            // A member that responds and completes no write may only be overloaded, and may still vote.
            var summary = view.RespondingVoterCount < view.QuorumSize ? "quorum lost" : "quorum may be lost";
            yield return CreateFault(ClusterCauses.QuorumLost, summary, QuorumMessages.DescribeQuorumLoss(state));
        }

        if (view.Members.Count > 0 && view.HasLeader == false)
        {
            yield return CreateFault(ClusterCauses.NoLeader, "the cluster has no leader", "no quorum of members agrees on one");
        }
    }

    private static IEnumerable<Finding> CheckRestores(ClusterState state, TimeSpan probeInterval) =>
        state.Restores.Where(r => state.TakenAt - r.At < ReportingDuration).Select(r => RestoreFinding.Create(r, state, probeInterval));

    private static IEnumerable<Finding> CheckMembership(ClusterState state)
    {
        var view = state.View;
        var mismatch = view.Mismatch;

        // Discovery removes its own outdated and duplicate endpoints.
        var configured = state.Endpoints.Where(e => e.Probes.Source == EndpointSource.Configured).Select(e => e.Label);
        foreach (var endpoint in mismatch.NotInMemberList.Intersect(configured))
        {
            yield return CreateFinding(LatentCauses.NotInMemberList,
                $"{endpoint} points to a member that is not in the member list", "the member was removed or belongs to another cluster");
        }

        foreach (var member in view.MemberList?.Where(m => m.NeverStarted) ?? [])
        {
            var role = member.IsLearner ? "learner" : "member";

            // The member has no name until it starts, so only its peer URL tells an operator which node it is.
            yield return CreateFinding(
                member.IsLearner ? LatentCauses.LearnerNeverStarted : LatentCauses.NeverStarted,
                $"{role} {MemberNames.Format(member.Id, view.MemberList)} was added but has never started",
                member.PeerUrls.Count > 0 ? $"peer URL {string.Join(", ", member.PeerUrls)}" : "");
        }

        foreach (var endpoint in mismatch.LearnerDisagrees)
        {
            yield return CreateFinding(LatentCauses.LearnerStatusMismatch,
                $"the member at {endpoint} and the member list disagree on whether it is a learner");
        }

        foreach (var endpoint in mismatch.DuplicateMember.Intersect(configured))
        {
            yield return CreateFinding(LatentCauses.DuplicateMember, $"{endpoint} points to the same member as another endpoint");
        }

        if (view.DistinctMemberListCount > 1 && !state.IsMembershipChanging)
        {
            yield return CreateFinding(LatentCauses.MemberListsDiffer,
                $"members disagree on the cluster membership: they report {view.DistinctMemberListCount} different member lists");
        }
    }

    // The endpoints of a one-off check are the user's choice, and no alert sees them.
    private static IEnumerable<Finding> CheckUnprobed(ClusterState state)
    {
        var mismatch = state.View.Mismatch;
        if (state.DiscoveryProblem is { } problem)
        {
            List<string> names = [.. mismatch.NotProbed, .. mismatch.LearnerNotProbed];
            var note = names.Count > 0
                ? Create($"discovery cannot probe every member (not probed: {FormatNames(names)})")
                : CreateNote(AlertCatalog.MemberListMismatch, "discovery cannot probe every member");
            yield return note with { Evidence = problem, NoticeAdvice = "List each member's own address as an endpoint of the exporter." };
            yield break;
        }

        if (mismatch.NotProbed.Count > 0)
        {
            yield return Create($"members that are in the member list but are not probed: {FormatNames(mismatch.NotProbed)}");
        }

        if (mismatch.LearnerNotProbed.Count > 0)
        {
            yield return Create($"learners that are not probed: {FormatNames(mismatch.LearnerNotProbed)}");
        }

        Finding Create(string text) => CreateNote(AlertCatalog.MemberListMismatch, text) with { AlertsIfLasting = !state.IsSingleCheck };
    }

    /// <summary>Applies the condition of the alert, which allows one election per voting member for a rolling restart.</summary>
    private static IEnumerable<Finding> CheckElections(ClusterState state, Thresholds thresholds)
    {
        if (state.RecentElections is [var first, .., var last] elections && state.Probes.TakenAt - last <= ElectionQuietPeriod
            && elections.Count > thresholds["EtcdFrequentLeaderChanges.more_than"] + Math.Max(0, (state.View.Voters?.Count ?? 0) - 3))
        {
            yield return CreatePendingNote(
                AlertCatalog.FrequentLeaderChanges,
                $"the cluster held {elections.Count} elections in the last {DisplayFormat.FormatDuration(state.Probes.TakenAt - first)}");
        }
    }

    private static IEnumerable<Finding> CheckDiscoveryLimit(ClusterState state)
    {
        if (state.MembersOverDiscoveryLimit > 0)
        {
            yield return CreateFinding(
                LatentCauses.MemberListsDiffer,
                $"the member list exceeds the discovery limit: {MemberDiscovery.MaxDiscoveredEndpoints} discovered members are probed and {state.MembersOverDiscoveryLimit} are not");
        }
    }

    // The list is truncated so that a long member list still fits on a line of the status page.
    private static string FormatNames(IReadOnlyList<string> names) => DisplayFormat.JoinFirst(names, MaxListedNames);

    private static IEnumerable<Finding> CheckTermsAndVersions(ClusterState state)
    {
        var view = state.View;

        // The members are queried at different times, so their terms differ for a moment after every election. A joining member
        // starts at an older term.
        var followsElection = state.Endpoints.All(endpoint => endpoint.Traits.IsNormal)
            && state.RecentElections is [.., var last] && state.Probes.TakenAt - last < TermSettlingTime;
        var isSettling = followsElection || state.IsMembershipChanging;
        if (view.MaxTerm != view.MinTerm && state.SplitBrain.State == SplitBrainState.None && !isSettling)
        {
            var behind = state.Endpoints.Where(e => e.Metadata?.ClusterId == view.MainClusterId && e.Metadata?.Term < view.MaxTerm)
                .Select(e => $"{e.Label} is at term {e.Metadata!.Term}");
            yield return CreatePendingNote(
                AlertCatalog.TermDivergence, $"raft terms differ: {string.Join(", ", behind)}. The highest term is {view.MaxTerm}");
        }

        foreach (var target in view.Members.Select(m => m.Status.DowngradeTarget).OfType<string>().Distinct())
        {
            yield return CreateNote(AlertCatalog.MemberListMismatch, $"a downgrade to etcd {target} is in progress");
        }

        var versions = view.Members.Select(m => m.Status.Version).Distinct().Order(StringComparer.Ordinal).ToList();
        if (versions.Count > 1)
        {
            yield return CreatePendingNote(AlertCatalog.VersionsDiffer, $"members run different versions: {string.Join(", ", versions)}");
        }
    }

    // Such releases stay in use for years, and operators get no other warning before data is lost.
    private static IEnumerable<Finding> CheckKnownBugs(ClusterState state)
    {
        if (!state.View.Members.Any(member => EtcdReleaseNotes.MayLoseData(member.Status.Version)))
        {
            yield break; // The common case.
        }

        foreach (var release in RunningReleases.FromState(state).Groups)
        {
            var notes = EtcdReleaseNotes.Find(release.Key, ReleaseNoteKind.DataLoss).OrderBy(note => note.IsRare).ToList();
            if (notes.Count == 0)
            {
                continue;
            }

            var summary = $"{RunningReleases.FormatGroup(release)}, which has known data loss or inconsistency bugs";
            var evidence = $"{string.Join("; ", notes.Select(note => note.Description))}. Fixed in {notes.Max(note => note.FixedIn)}";
            yield return notes.TrueForAll(note => note.IsRare)
                ? CreateNote(AlertCatalog.VersionsDiffer, summary) with { Evidence = evidence }
                : CreateFinding(LatentCauses.DataLossBug, summary, evidence);
        }
    }

    private static Finding CreateFault(Cause cause, string summary, string evidence = "") =>
        Finding.CreateFault(cause, null, summary, evidence);

    private static Finding CreateFinding(Cause cause, string summary, string evidence = "") =>
        Finding.Create(cause, null, summary, evidence);

    private static Finding CreateNote(Alert alert, string text) => Finding.CreateNote(alert, null, text);

    private static Finding CreatePendingNote(Alert alert, string text) => Finding.CreatePendingNote(alert, null, text);
}
