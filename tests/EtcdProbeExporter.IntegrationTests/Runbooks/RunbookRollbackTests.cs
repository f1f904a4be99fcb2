using EtcdProbeExporter.Harness.Etcd;
using EtcdProbeExporter.Harness.Nodes;
using EtcdProbeExporter.IntegrationTests.Support;
using static EtcdProbeExporter.IntegrationTests.Runbooks.RunbookProcedures;

namespace EtcdProbeExporter.IntegrationTests.Runbooks;

/// <summary>Tests the checks that keep a procedure from replacing good data with an empty or older database.</summary>
public sealed class RunbookRollbackTests
{
    private const string OnlyMember = "INITIAL_CLUSTER=m1=http://10.0.0.1:2380";

    private const string Save = "etcdctl snapshot save /var/tmp/snapshot.db";

    [NodeFact]
    public async Task Snapshot_with_only_probe_keys_replaces_no_data()
    {
        await using var cluster = await NodeCluster.StartAsync([NodeLayout.Debian]);
        var node = cluster.Nodes[0];
        await node.RunAsync($"etcdctl put /etcd-probe/cluster value; etcdctl lease grant 600; {Save}");
        await cluster.PasteAsync(node, PrepareRestore, StopForRestore).SucceedsAsync();

        await cluster.PasteAsync(node, NameSnapshot, RestoreVariables, OnlyMember, Restore).StopsAsync("no keys other than the probes'");

        (await node.RunAsync("ls /var/lib/etcd/default")).Should().Be("member\n");
    }

    [NodeFact]
    [Trait("Run", "each-release")]
    public async Task Snapshot_from_after_a_mass_deletion_is_refused()
    {
        await using var cluster = await NodeCluster.StartAsync([NodeLayout.Debian]);
        var node = cluster.Nodes[0];
        await node.RunAsync($"""
            for i in $(seq 8); do (echo; printf "put /app/$i/%s value\n" $(seq 128); echo; echo) | etcdctl txn; done
            etcdctl put /etcd-probe/cluster value
            {Save}
            """);
        (await cluster.PasteAsync(node, InspectSnapshot).SucceedsAsync()).Should().Contain("has 1024 application keys");
        await node.RunAsync($"etcdctl del --prefix /app/; etcdctl put /etcd-probe/cluster value; etcdctl compaction --physical 12; {Save}");

        await cluster.PasteAsync(node, InspectSnapshot).StopsAsync("no keys other than the probes'");
    }

    [NodeFact]
    [Trait("Run", "quick")]
    public async Task Second_restore_of_a_snapshot_gets_another_cluster_ID_and_higher_revisions()
    {
        const string PrintClusterId = "etcdctl get known -w fields | grep ClusterID";
        await using var cluster = await NodeCluster.StartAsync([NodeLayout.Debian]);
        var node = cluster.Nodes[0];
        await node.RunAsync($"etcdctl put known before; {Save}");
        string[] preparation = [StopForRestore, InspectSnapshot, RestoreVariables, OnlyMember];
        await cluster.PasteAsync(node, [.. preparation, Restore, VerifyRestore]).SucceedsAsync();
        var firstId = await node.RunAsync(PrintClusterId);

        await cluster.PasteAsync(node, [.. preparation, Restore]).StopsAsync("STOP: attempt 1 already restored this file");
        var output = await cluster.PasteAsync(node, [.. preparation, "ATTEMPT=2", Restore, VerifyRestore]).SucceedsAsync();

        output.Should().Contain($"OK: 1 keys at revision {(EtcdRelease.IsOlderThan("3.5") ? "2" : "2000000002")};");
        (await node.RunAsync(PrintClusterId)).Should().NotBe(firstId);
    }

    [NodeFact("curl")]
    [Trait("Run", "each-release")]
    public async Task Old_data_shows_that_only_probes_wrote_after_the_snapshot_and_is_put_back()
    {
        await using var cluster = await NodeCluster.StartAsync([NodeLayout.Debian]);
        var node = cluster.Nodes[0];

        // From 128, a revision and a key's length take two bytes.
        await node.RunAsync($"""
            for i in $(seq 130); do etcdctl put $(printf %0$i"d" 0) value; done
            etcdctl put 0 before
            {Save}
            """);
        var exporter = await NodeExporter.StartAsync(node, cluster.Nodes);
        await node.StopEtcdAsync();
        await node.RunAsync("mount -t tmpfs tmpfs /mnt; mv /var/lib/etcd/default /mnt/old");
        await node.StartEtcdAsync();
        await cluster.WaitUntilServingAsync(node);

        var diagnosis = await exporter.FollowStepAsync("^Check whether the cluster was restored on purpose");
        (await diagnosis.PasteAsync(node, diagnosis.Blocks).SucceedsAsync()).Should()
            .MatchRegex(@"""Count"" : \d\b", "only the probes' keys exist");
        (await node.PasteAsync($"{NameOldDataAndSnapshot}\n{CompareOldData}").SucceedsAsync()).Should()
            .MatchRegex(@"(?s) (?!132)\d+ +130 +132\b.* 132 +130 +132\b", "the keys and the last application put are the same");

        var volume = await diagnosis.FollowAsync("a-volume-was-not-mounted");
        await diagnosis.PasteAsync(node, volume.Blocks).StopsAsync("STOP: etcd is still running");
        await diagnosis.PasteAsync(node, ["etcd_stop", .. volume.Blocks]).SucceedsAsync();
        var start = await volume.FollowAsync("start-a-member");
        await start.PasteAsync(node, start.Blocks).SucceedsAsync();

        await cluster.WaitUntilServingAsync(node);
        (await node.RunAsync("etcdctl get 0")).Should().Be("0\nbefore\n");
        await node.RunAsync("ls /mnt/old/member/snap/db /var/lib/etcd/default/member.old-*/snap/db");
    }

    /// <summary>Like kubeadm's first node, the emptied member lists only itself. The probes take it past the survivor's revision.</summary>
    [NodeFact]
    public async Task Member_with_the_only_copy_joins_an_emptied_cluster_only_if_its_data_is_given_up()
    {
        await using var cluster = await NodeCluster.StartAsync([NodeLayout.Debian, NodeLayout.Debian]);
        var survivor = cluster.Nodes[0];
        var emptied = cluster.Nodes[1];
        await survivor.RunAsync("etcdctl put known before");
        await Task.WhenAll(cluster.Nodes.Select(node => node.StopEtcdAsync()));
        await emptied.RunAsync("rm -r /var/lib/etcd/default");
        await emptied.ConfigureAsync(("initial-cluster", $"m2={emptied.PeerUrl}"));
        await emptied.StartEtcdAsync();
        await cluster.WaitUntilServingAsync(emptied);
        await emptied.RunAsync("for i in $(seq 5); do etcdctl put /etcd-probe/cluster $i; done");
        await survivor.ConfigureAsync(("initial-cluster-state", "existing"));
        string[] replacement = [$"ETCDCTL_ENDPOINTS={emptied.Endpoint}", NameMember, Replace];

        await cluster.PasteAsync(survivor, replacement).StopsAsync("STOP: m1 may hold data that the running cluster lacks");

        (await survivor.RunAsync("ls /var/lib/etcd/default")).Should().Be("member\n");
        (await emptied.RunAsync("etcdctl member list")).Should().NotContain(survivor.PeerUrl);
        await cluster.PasteAsync(survivor, ["DISCARD_MEMBER=m1", .. replacement]).SucceedsAsync();
    }
}
