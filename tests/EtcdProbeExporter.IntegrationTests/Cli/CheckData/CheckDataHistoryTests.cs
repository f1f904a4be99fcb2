using EtcdProbeExporter.Cli.CheckData;
using EtcdProbeExporter.Harness;
using EtcdProbeExporter.Harness.Etcd;
using EtcdProbeExporter.Harness.Load;
using EtcdProbeExporter.IntegrationTests.Support;
using static EtcdProbeExporter.IntegrationTests.Cli.CheckData.CheckDataRun;

namespace EtcdProbeExporter.IntegrationTests.Cli.CheckData;

/// <summary>Tests <c>check-data</c> where the running members have another history than the data, under the same cluster ID.</summary>
[Trait("Run", "each-release")]
public sealed class CheckDataHistoryTests
{
    private const string RolledBack = "EtcdDataRolledBack#diagnosis";
    private const string SplitBrain = "EtcdSplitBrain#mitigation";
    private const string Replace = "MemberWillNotStart#replace-a-member";

    [EtcdFact]
    public async Task Old_and_emptied_members_are_kept_apart_in_either_order()
    {
        await using var etcd = await EtcdCluster.StartAsync();
        var (old, first, second) = (etcd.Members[0], etcd.Members[1], etcd.Members[2]);
        await PutAndStopAsync(etcd, old, "/a");
        await Task.WhenAll(first.KillAsync(), second.KillAsync());
        Empty(etcd, first);
        Empty(etcd, second);

        await StartWithoutQuorumAsync(first);
        (await RunAsync(etcd, old)).ShouldRefuse("served", RolledBack);
        await first.KillAsync();
        var bootstrapped = await CopyAsync(etcd, first);

        await StartServingAsync(etcd, first, second);
        await etcd.EtcdctlAsync(["put", "/etcd-probe/cluster", "1"], first);
        var onlyCopy = await RunAsync(etcd, old, LongTimeout);
        onlyCopy.ShouldRefuse("served", RolledBack);
        onlyCopy.IsSafeToReplace.Should().BeFalse();
        ((int)onlyCopy.Json["data"]!["application_keys"]!).Should().Be(1);
        onlyCopy.Members.Select(member => (int?)member!["running_application_keys"]).Should().Equal(0, 0);

        await first.StopAsync();
        await second.KillAsync();
        (await RunAsync(etcd, old)).ShouldApprove("no_response");
        await StartWithoutQuorumAsync(old);
        (await RunAsync(etcd, first)).ShouldRefuse("served", RolledBack);
        (await RunAsync(bootstrapped, etcd.Endpoints)).ShouldRefuse("empty", Replace);
    }

    [EtcdFact]
    public async Task Neither_side_of_a_forced_cluster_approves_a_member_of_the_other()
    {
        await using var etcd = await EtcdCluster.StartAsync();
        var (forced, first, second) = (etcd.Members[0], etcd.Members[1], etcd.Members[2]);
        await PutAndStopAsync(etcd, first, "/a");
        await Task.WhenAll(forced.StopAsync(), second.KillAsync());
        forced.ExtraArguments = ["--force-new-cluster"];
        await StartServingAsync(etcd, forced);
        (await RunAsync(etcd, first, LongTimeout)).ShouldRefuse("member_id", SplitBrain);

        await PutAndStopAsync(etcd, forced, "/b");
        (await RunAsync(etcd, forced)).ShouldRefuse("single_member", SplitBrain);
        await StartServingAsync(etcd, first, second);
        (await RunAsync(etcd, forced, LongTimeout)).ShouldRefuse("single_member", SplitBrain);

        // The emptied node runs next to the majority. Only the data's own list names it.
        Empty(etcd, forced);
        forced.ExtraArguments = ["--initial-cluster", $"{forced.Name}={etcd.GetNode(forced).PeerUrl}"];
        await StartServingAsync(etcd, forced);
        (await RunAsync(etcd.GetDataDirectory(first), second.Endpoint, LongTimeout)).ShouldRefuse("cluster_id", SplitBrain);
        await forced.StopAsync();
        (await RunAsync(etcd, forced, LongTimeout)).ShouldRefuse("cluster_id", SplitBrain);
    }

    /// <summary>After a crash, the database is ahead of the WAL's commit index, and etcd 3.5.16 then skips the first removal.</summary>
    [EtcdFact]
    public async Task Member_that_was_forced_after_a_crash_is_refused()
    {
        await using var etcd = await EtcdCluster.StartAsync();
        var forced = etcd.Members[0];
        await etcd.EtcdctlAsync(["put", "/a", "1"], forced);
        await Condition.EventuallyAsync(
            () => Task.FromResult(ReadData().Revision == 2), Condition.Deadline, "the database has the put");
        await Task.WhenAll(etcd.Members.Select(member => member.KillAsync()));
        forced.ExtraArguments = ["--force-new-cluster"];
        await StartServingAsync(etcd, forced);
        await forced.StopAsync();
        await StartServingAsync(etcd, etcd.Members[1], etcd.Members[2]);

        var run = await RunAsync(etcd, forced, LongTimeout);

        run.ShouldRefuse(etcd.Release.Name == "3.5" ? "removed_member" : "single_member", SplitBrain);
        run.IsSafeToReplace.Should().BeFalse();
        (ReadData().Members.Count + ReadData().RemovedIds.Count).Should().Be(3, "every release records the members that it has removed");

        MemberData ReadData() => DataLocation.Find(etcd.GetDataDirectory(forced), walDirectory: null).Read(CancellationToken.None);
    }

    [EtcdFact]
    public async Task Emptied_first_node_with_the_old_cluster_ID_is_refused()
    {
        await using var etcd = await EtcdCluster.StartAsync(1);
        var first = etcd.Members[0];
        var second = await etcd.AddVoterAsync(await etcd.CreateNodeAsync());
        await PutAndStopAsync(etcd, second, "/a");
        await first.KillAsync();
        Empty(etcd, first);
        await StartServingAsync(etcd, first);

        var onlyCopy = await RunAsync(etcd, second, LongTimeout);

        onlyCopy.ShouldRefuse("member_id", SplitBrain);
        onlyCopy.IsSafeToReplace.Should().BeFalse();
    }

    [EtcdFact]
    public async Task Member_is_refused_after_the_others_were_reverted_to_a_disk_snapshot()
    {
        await using var etcd = await EtcdCluster.StartAsync();
        var (newest, first, second) = (etcd.Members[0], etcd.Members[1], etcd.Members[2]);
        await etcd.EtcdctlAsync(["put", "/a", "1"], first);
        await Task.WhenAll(first.FreezeAsync(), second.FreezeAsync());
        var copies = await Task.WhenAll(CopyAsync(etcd, first), CopyAsync(etcd, second));
        await Task.WhenAll(first.ThawAsync(), second.ThawAsync());
        await PutAndStopAsync(etcd, newest, "/a");
        await Task.WhenAll(first.KillAsync(), second.KillAsync());
        PutBack(etcd, first, copies[0]);
        PutBack(etcd, second, copies[1]);
        await StartServingAsync(etcd, first, second);

        (await RunAsync(etcd, newest, LongTimeout)).ShouldRefuse("revision", RolledBack);

        for (var i = 0; i < 3; i++)
        {
            await etcd.EtcdctlAsync(["put", "/a", "another-value"]);
        }

        (await RunAsync(etcd, newest, LongTimeout)).ShouldRefuse("last_put", RolledBack);

        await etcd.WaitForEtcdctlAsync(["get", "/a"], first);
        await second.KillAsync();
        (await RunAsync(etcd, newest)).ShouldRefuse("last_put", RolledBack);
    }

    [EtcdFact]
    public async Task Member_may_start_only_if_it_was_restored_together_with_the_others()
    {
        await using var etcd = await EtcdCluster.StartAsync();
        var (late, first, second) = (etcd.Members[0], etcd.Members[1], etcd.Members[2]);
        await etcd.EtcdctlAsync(["put", "/a", "1"], late);
        var olderSnapshot = await ClusterRestore.SaveSnapshotAsync(etcd);
        await BulkKeys.PutRepeatedlyAsync(late, "/b", times: 50);
        var snapshot = await ClusterRestore.SaveSnapshotAsync(etcd);
        await late.StopAsync();
        var old = await CopyAsync(etcd, late);
        var bump = EtcdRelease.IsOlderThan("3.5") ? 0 : 1_000_000_000;
        await ClusterRestore.RestoreDataAsync(etcd, olderSnapshot, bump);
        var fromOlderFile = await CopyAsync(etcd, late);
        await ClusterRestore.RestoreDataAsync(etcd, snapshot, bump);
        var restored = await CopyAsync(etcd, late);

        (await RunAsync(etcd, first)).ShouldApprove("no_response");
        await StartServingAsync(etcd, first, second);
        (await RunAsync(old, etcd.Endpoints, LongTimeout)).ShouldRefuse("served", RolledBack);
        (await RunAsync(fromOlderFile, etcd.Endpoints, LongTimeout)).ShouldRefuse("restore", Replace);

        // Before 3.6, the row has no name, and only the state "existing" makes the leader send its keys. etcd_start requires that state.
        string[] arguments = ["--peer-url", etcd.GetNode(late).PeerUrl, .. LongTimeout];
        var empty = await RunAsync(Path.Combine(etcd.DataDirectory, "empty"), etcd.Endpoints, arguments);
        ((string?)empty.Json["message"]).Should()
            .Match(EtcdRelease.IsOlderThan("3.6") ? "OK to start: *initial-cluster-state=existing." : "Do not start: *just added*");

        await BulkKeys.PutRepeatedlyAsync(first, "/c", times: 50);
        var afterWrites = await RunAsync(etcd, late, LongTimeout);
        afterWrites.ShouldApprove();
        afterWrites.NotTested.Should().NotContain("restore");

        // Once the member has served, a directory that is restored again would replay the leader's log onto the snapshot.
        await StartServingAsync(etcd, late);
        await late.StopAsync();
        (await RunAsync(etcd, late, LongTimeout)).ShouldApprove();
        var restoredAlone = await RunAsync(restored, etcd.Endpoints, LongTimeout);
        restoredAlone.ShouldRefuse("empty", Replace);
        restoredAlone.IsSafeToReplace.Should().BeFalse();
    }
}
