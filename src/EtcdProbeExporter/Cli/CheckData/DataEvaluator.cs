using EtcdProbeExporter.Configuration;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Runbooks;

namespace EtcdProbeExporter.Cli.CheckData;

/// <summary>
/// Decides, without I/O, whether a member may start with its data. Each test runs against every member that responded, so one side of a
/// split brain cannot approve a member of the other.
/// </summary>
internal static class DataEvaluator
{
    private const string MountOrReplace = "mount its volume, or replace the member";
    private const string NewCluster = "A new cluster is started without etcd_start or this check";

    /// <param name="peerUrl">The member's peer URL, or null if it is unknown.</param>
    public static DataVerdict Evaluate(MemberData data, ClusterEvidence cluster, EndpointAddress? peerUrl)
    {
        if (!cluster.HasQuorum && cluster.Reads.FirstOrDefault(read => read.IsLoginRejected) is { } rejected)
        {
            return new DataVerdict(
                VerdictReason.Login,
                $"{rejected.Address} rejects the login ({rejected.Error}), so the data cannot be compared; set --user or ETCDCTL_USER",
                RefusalSections.LogIn);
        }

        var members = ExcludeJoining(cluster);
        if (data.IsEmpty)
        {
            return TestEmpty(members, peerUrl) with { IsSafeToReplace = true };
        }

        if (data.Wal is not { } wal)
        {
            return RefuseDamaged(data, isSafeToReplace: false);
        }

        var refusal = FindRefusal(data, wal, members, cluster, peerUrl);
        var isRowServed = members.Exists(member => member.IsVerified)
            && members.TrueForAll(member => IsServed(member.FindRow(wal.MemberId)));
        var hasNothingToLose = wal.HasNeverJoined && data.Revision == 1;
        var isRevisionCompared = data.NewestPut is null || cluster.HasQuorum;
        var isSafeToReplace = hasNothingToLose || (refusal is null && isRowServed && isRevisionCompared);
        var verdict = refusal ?? (data.Damage is null ? Approve(members) : RefuseDamaged(data, isSafeToReplace));
        return verdict with { IsSafeToReplace = isSafeToReplace, NotTested = refusal is null ? FindSkippedTests(data, cluster) : [] };
    }

    /// <summary>Decides whether a snapshot is worth restoring. After a loss of the keys, it has only those of the probes.</summary>
    public static DataVerdict EvaluateFile(string? damage, DataSummary? summary)
    {
        if (damage is not null)
        {
            return new DataVerdict(VerdictReason.Damaged, damage, RefusalSections.ChooseData);
        }

        return summary is { ApplicationKeys: > 0 and var keys }
            ? new DataVerdict(VerdictReason.HasKeys, $"the file has {keys} application {(keys == 1 ? "key" : "keys")}")
            : new DataVerdict(VerdictReason.NoKeys, "the file has no keys other than the probes'", RefusalSections.ChooseData);
    }

    /// <summary>
    /// A member that is still copying the data knows no client URLs yet, like one that was emptied. Its list counts unless members that
    /// have served in the same cluster have a quorum.
    /// </summary>
    private static List<RunningMember> ExcludeJoining(ClusterEvidence cluster)
    {
        var served = cluster.Members.Where(member => member.HasServed).Select(member => member.ClusterId).ToHashSet();
        return [.. cluster.Members.Where(member => member.HasServed || !cluster.HasQuorum || !served.Contains(member.ClusterId))];
    }

    private static DataVerdict? FindRefusal(
        MemberData data, WalHeader wal, List<RunningMember> members, ClusterEvidence cluster, EndpointAddress? peerUrl)
    {
        // The database of a release that keeps client URLs only in the v2 store can still call a promoted member a learner.
        var mayHavePromoted = data is { HasServedOnlyInV2Store: true, Members.Count: > 1 };
        if (members.Count == 0 && data.ListsNoOtherVoter && !mayHavePromoted && cluster.EndpointsNameOthers)
        {
            return new DataVerdict(
                VerdictReason.SingleMember,
                "the data lists no other voting member, but the endpoints name others, so it would likely run as a separate cluster; "
                    + "if the cluster has only this member, pass only its own address",
                RefusalSections.SplitBrain);
        }

        return FindFirst(members, member => TestClusterId(wal, member))
            ?? FindFirst(members, member => TestMemberId(data, wal, member))
            ?? TestOwner(wal, members.Count > 0 ? members[0].Members : data.Members, peerUrl)
            ?? FindFirst(members, member => TestSingleMember(data, member))
            ?? (cluster.HasQuorum || cluster.Reads.Any(read => read.IsDenied) ? TestRemoved(data, members) : null)
            ?? FindFirst(members, member => TestNeverJoined(wal, member.FindRow(wal.MemberId), member.Address, cluster))
            ?? FindFirst(members, member => cluster.MayLackClientUrls ? null : TestServed(data, wal, member))
            ?? FindFirst(members, member => cluster.HasQuorum ? null : TestOtherServed(data, member))
            ?? FindFirst(cluster.Reads, read => TestRevision(data.NewestPut, read))
            ?? FindFirst(cluster.Reads, read => TestLastPut(data.NewestPut, read))
            ?? FindFirst(cluster.Reads, read => TestRestore(data, read));
    }

    private static DataVerdict? FindFirst<T>(IEnumerable<T> responses, Func<T, DataVerdict?> test) =>
        responses.Select(test).FirstOrDefault(verdict => verdict is not null);

    private static DataVerdict TestEmpty(List<RunningMember> members, EndpointAddress? peerUrl)
    {
        if (members.Count == 0)
        {
            return Refuse(
                $"no member responds to confirm that this member is new; check its volume. {NewCluster}", RefusalSections.Unmounted);
        }

        if (peerUrl is null)
        {
            return Refuse($"--peer-url is not set; set it for a new member, and otherwise {MountOrReplace}", RefusalSections.Replace);
        }

        if (members.Find(member => IsServed(FindRow(member))) is { } witness)
        {
            return Refuse($"{witness.Address} reports that the member has served; {MountOrReplace}", RefusalSections.Replace);
        }

        // A restore writes the same raft entries as a bootstrap, so a member that starts with the state "new" gets no snapshot (etcd
        // etcdutl/snapshot/v3_snapshot.go, saveWALAndSnap). Before 3.6, a restored cluster's rows have no names, like one just added.
        if (members.Find(member => FindRow(member) is { NeverStarted: false }) is { } founder)
        {
            return Refuse(
                $"{founder.Address} does not list the member as just added; {MountOrReplace}. {NewCluster}", RefusalSections.Replace);
        }

        if (!members.Exists(member => member.IsVerified))
        {
            return Refuse("no member with a trusted certificate confirms that this member is new", RefusalSections.Unmounted);
        }

        if (members.Find(member => member.IsVerified && FindRow(member) is not null) is not { } host)
        {
            return Refuse($"no running member lists the peer URL {peerUrl}; {MountOrReplace}", RefusalSections.Replace);
        }

        if (members.Find(member => member.ClusterId != host.ClusterId) is { } foreign)
        {
            return Refuse($"{host.Address} and {foreign.Address} belong to different clusters", RefusalSections.SplitBrain);
        }

        return new DataVerdict(
            VerdictReason.NewMember,
            $"the directory is empty, and {host.Address} lists the member as new, so it needs initial-cluster-state=existing");

        ClusterMember? FindRow(RunningMember member) =>
            member.Members.FirstOrDefault(row => MemberAddresses.Contains(row.PeerUrls, peerUrl));

        static DataVerdict Refuse(string fact, RunbookSection runbook) =>
            new(VerdictReason.Empty, $"the directory is empty, and {fact}", runbook);
    }

    private static DataVerdict? TestClusterId(WalHeader wal, RunningMember member) => member.ClusterId == wal.ClusterId
        ? null
        : new DataVerdict(
            VerdictReason.ClusterId,
            $"the data belongs to cluster {wal.ClusterId}, but {member.Address} runs in cluster {member.ClusterId}; "
                + "if that address belongs to an unrelated cluster, correct the endpoints",
            RefusalSections.SplitBrain);

    private static DataVerdict? TestMemberId(MemberData data, WalHeader wal, RunningMember member)
    {
        if (member.FindRow(wal.MemberId) is not null)
        {
            return null;
        }

        // force-new-cluster keeps the cluster ID, and so does a first node that bootstraps again after it was emptied.
        var fact = $"{member.Address} does not list member {wal.MemberId}";
        return member.Members.Count == 1 || data is { Members.Count: 1, OwnRow: not null }
            ? new(VerdictReason.MemberId, $"{fact}, and one of the two may have run as a separate cluster", RefusalSections.SplitBrain)
            : new(VerdictReason.MemberId, $"{fact}, so the member was likely removed or added again", RefusalSections.Replace);
    }

    /// <summary>etcd takes its member ID from the WAL, whatever its flags say, so a copy would vote in the name of its source.</summary>
    private static DataVerdict? TestOwner(WalHeader wal, IReadOnlyList<ClusterMember> rows, EndpointAddress? peerUrl)
    {
        var owners = rows.Where(row => peerUrl is not null && MemberAddresses.Contains(row.PeerUrls, peerUrl)).ToList();
        if (owners.Count == 0 || owners.Exists(row => row.Id == wal.MemberId.Value))
        {
            return null;
        }

        return new DataVerdict(
            VerdictReason.MemberId,
            $"the data belongs to member {wal.MemberId}, but {peerUrl} is the peer URL of member {new EtcdId(owners[0].Id)}, "
                + $"so the data was likely copied; {MountOrReplace}",
            RefusalSections.Replace);
    }

    private static DataVerdict? TestSingleMember(MemberData data, RunningMember member)
    {
        // etcd 3.5.16 does not store a promotion in the database (etcd issue 19557), so the running list decides who is a learner.
        var otherVoters = member.Members.Where(row => !row.IsLearner && row.Id != data.OwnRow?.Id).ToList();
        if (!data.ListsNoOtherVoter || otherVoters.Count == 0 || otherVoters.Exists(row => data.FindRow(new EtcdId(row.Id)) is not null))
        {
            return null;
        }

        return new DataVerdict(
            VerdictReason.SingleMember,
            $"the data lists no other voting member, but {member.Address} lists {otherVoters.Count}, "
                + "so it likely ran with force-new-cluster",
            RefusalSections.SplitBrain);
    }

    /// <summary>
    /// After a crash, force-new-cluster on etcd 3.5.16 leaves one other member in the database's list, and records the rest as removed.
    /// </summary>
    private static DataVerdict? TestRemoved(MemberData data, List<RunningMember> members) => FindRemoved(data, members) is { } id
        ? new DataVerdict(
            VerdictReason.RemovedMember,
            $"the data has removed member {id}, but {members[0].Address} still lists it, so it likely ran with force-new-cluster",
            RefusalSections.SplitBrain)
        : null;

    /// <summary>Returns a member that only the data has removed. Every list must have it, because a member can miss a removal.</summary>
    private static EtcdId? FindRemoved(MemberData data, IReadOnlyList<RunningMember> members)
    {
        if (members.Count == 0 || data.OwnRow is null)
        {
            return null;
        }

        return data.RemovedIds.Select(id => (EtcdId?)new EtcdId(id))
            .FirstOrDefault(id => data.FindRow(id) is null && members.All(member => member.FindRow(id) is not null));
    }

    /// <summary>A member that was bootstrapped or restored again has a WAL, but has lost its raft log like an empty one.</summary>
    private static DataVerdict? TestNeverJoined(WalHeader wal, ClusterMember? row, string address, ClusterEvidence cluster) =>
        wal.HasNeverJoined && (IsServed(row) || (cluster.MayLackClientUrls && row is { NeverStarted: false }))
            ? new DataVerdict(
                VerdictReason.Empty,
                $"the data has never joined a cluster, but {address} reports that the member has served, "
                    + $"so it was likely emptied or restored alone; {MountOrReplace}",
                RefusalSections.Replace)
            : null;

    private static DataVerdict? TestServed(MemberData data, WalHeader wal, RunningMember member) =>
        data.HasServed && !IsServed(member.FindRow(wal.MemberId))
            ? new DataVerdict(
                VerdictReason.Served,
                $"the member has served, but {member.Address} has no record of that, so the running members were likely emptied or "
                    + "restored, and this data may be the only copy",
                RefusalSections.RolledBack)
            : null;

    /// <summary>
    /// The reverse of <see cref="TestServed"/>. A row without a name is that of a member that was added later, and may simply have
    /// started after this one stopped.
    /// </summary>
    private static DataVerdict? TestOtherServed(MemberData data, RunningMember member) =>
        data is { HasServed: true, MayLackClientUrls: false } && member.HasServed
        && data.FindRow(member.MemberId) is { Name.Length: > 0, ClientUrls.Count: 0 }
            ? new DataVerdict(
                VerdictReason.Served,
                $"{member.Address} has served, but this data has no record of that, so this member was likely emptied or restored, "
                    + "and the running member may have the only copy",
                RefusalSections.RolledBack)
            : null;

    private static DataVerdict? TestRevision(StoredPut? put, LinearizableRead read)
    {
        if (put is null || !(read.Revision < put.Revision || read.Put == PutComparison.FutureRevision))
        {
            return null;
        }

        var position = read.Revision is { } revision ? $"is at revision {revision}" : "has not reached it";
        return new DataVerdict(
            VerdictReason.Revision,
            $"the data has a put at revision {put.Revision}, but the cluster at {read.Address} {position}, "
                + "so this data may be the only copy",
            RefusalSections.RolledBack);
    }

    private static DataVerdict? TestLastPut(StoredPut? put, LinearizableRead read)
    {
        if (put is null || !(read.Put == PutComparison.Different || read.HasOtherWrite))
        {
            return null;
        }

        return new DataVerdict(
            VerdictReason.LastPut,
            $"the cluster at {read.Address} has another write at revision {put.Revision}, so this data may be the only copy of its history",
            RefusalSections.RolledBack);
    }

    /// <summary>
    /// A member that has never joined applies the leader's whole log to the keys that it has. Each raft entry adds at most one revision, so
    /// a larger gap shows that the others began with other keys.
    /// </summary>
    private static DataVerdict? TestRestore(MemberData data, LinearizableRead read)
    {
        if (data.Wal is not { HasNeverJoined: true } || read.RaftIndex is not { } index || read.Revision - data.Revision is not { } gap)
        {
            return null;
        }

        if (gap >= 0 && (ulong)gap <= index)
        {
            return null;
        }

        return new DataVerdict(
            VerdictReason.Restore,
            $"the data has never joined a cluster and is at revision {data.Revision}, but the cluster at {read.Address} is at revision "
                + $"{read.Revision} after {index} raft entries, so the members were likely not restored from the same file and flags",
            RefusalSections.Replace);
    }

    private static DataVerdict Approve(List<RunningMember> members)
    {
        var count = members.DistinctBy(member => member.MemberId).Count();
        return count switch
        {
            0 => new DataVerdict(VerdictReason.NoResponse, "no other member responds, so nothing can be compared"),
            1 => new DataVerdict(VerdictReason.Passed, "no test found a conflict with the 1 member that responds"),
            _ => new DataVerdict(VerdictReason.Passed, $"no test found a conflict with the {count} members that respond"),
        };
    }

    private static DataVerdict RefuseDamaged(MemberData data, bool isSafeToReplace) =>
        new(VerdictReason.Damaged, data.Damage!, isSafeToReplace ? RefusalSections.Replace : RefusalSections.FindCause);

    private static List<SkippedTest> FindSkippedTests(MemberData data, ClusterEvidence cluster)
    {
        if (cluster.Members.Count == 0)
        {
            VerdictReason[] comparisons =
                [VerdictReason.ClusterId, VerdictReason.MemberId, VerdictReason.Served, VerdictReason.Revision, VerdictReason.LastPut];
            return [.. Skip("no other member responds", comparisons)];
        }

        List<SkippedTest> skipped = [.. FindSkippedLists(data, cluster), .. FindSkippedReads(data, cluster)];
        if (!cluster.HasQuorum && FindRemoved(data, cluster.Members) is not null)
        {
            skipped.Add(new(VerdictReason.RemovedMember, "without a quorum, the running members may have missed a removal"));
        }

        if (data.Wal is { HasNeverJoined: true } && cluster.Reads.All(read => read.RaftIndex is null))
        {
            skipped.Add(new(VerdictReason.Restore, "it needs a quorum, and permission to read the members' status"));
        }

        return skipped;
    }

    private static IEnumerable<SkippedTest> FindSkippedLists(MemberData data, ClusterEvidence cluster)
    {
        if (data.OwnRow is null)
        {
            return Skip("the database does not list the member", VerdictReason.SingleMember, VerdictReason.Served);
        }

        return cluster.MayLackClientUrls ? Skip("the member lists lack client URLs, as after an upgrade to 3.6", VerdictReason.Served) : [];
    }

    private static IEnumerable<SkippedTest> FindSkippedReads(MemberData data, ClusterEvidence cluster)
    {
        if (data.NewestPut is null)
        {
            return Skip("no recent put was found in the database", VerdictReason.Revision, VerdictReason.LastPut);
        }

        if (cluster.Reads.Any(read => read.Put == PutComparison.Same))
        {
            return [];
        }

        if (cluster.Reads.Any(read => read.Put == PutComparison.Compacted))
        {
            return Skip("the cluster has compacted that revision", VerdictReason.LastPut);
        }

        if (cluster.Reads.FirstOrDefault(read => read.Revision is not null) is { } partial)
        {
            return Skip($"the read through {partial.Address} failed: {partial.Error}", VerdictReason.LastPut);
        }

        var rejections = cluster.Failures.Where(failure => failure.Kind != FailureKind.NoResponse);
        var causes = cluster.Reads.Select(read => $" ({read.Address}: {read.Error})")
            .Concat(rejections.Select(failure => $" ({failure.Address}: {failure.Error})"));
        var why = $"no linearizable read succeeded, which needs a quorum and permission{causes.FirstOrDefault()}";
        return Skip(why, VerdictReason.Revision, VerdictReason.LastPut);
    }

    private static IEnumerable<SkippedTest> Skip(string why, params VerdictReason[] tests) =>
        tests.Select(test => new SkippedTest(test, why));

    private static bool IsServed(ClusterMember? row) => row is { ClientUrls.Count: > 0 };
}
