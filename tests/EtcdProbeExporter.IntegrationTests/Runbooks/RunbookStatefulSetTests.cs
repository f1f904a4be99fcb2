using EtcdProbeExporter.Harness;
using EtcdProbeExporter.Harness.Nodes;
using EtcdProbeExporter.IntegrationTests.Support;
using static EtcdProbeExporter.IntegrationTests.Runbooks.RunbookProcedures;

namespace EtcdProbeExporter.IntegrationTests.Runbooks;

/// <summary>
/// Pastes the replacement of a StatefulSet's member against real etcd. Kubernetes does not run: kubectl is a stand-in, and the tests
/// restart a deleted pod themselves.
/// </summary>
[Trait("EachRelease", "yes")]
public sealed class RunbookStatefulSetTests
{
    private const string State = "/run/node/statefulset";

    [NodeFact]
    public async Task Failed_member_is_replaced_and_rolling_updates_resume_only_if_no_healthy_pod_would_restart()
    {
        await using var cluster = await NodeCluster.StartStatefulSetAsync();
        var (healthy, failed) = (cluster.Nodes[0], cluster.Nodes[2]);
        await healthy.RunAsync("etcdctl put known before");
        await failed.StopEtcdAsync();
        await cluster.WaitUntilServingAsync(cluster.Nodes.Take(2));

        await PasteAsync(cluster, "etcd-2", ReplacePod).StopsAsync("STOP: do step 2 first");
        await PasteAsync(cluster, "etcd-2", PauseRollingUpdates).SucceedsAsync();
        await ReplaceAsync(cluster, "etcd-2").SucceedsAsync();

        (await healthy.RunAsync($"cat {State}/deleted")).Should().Be("pvc/data-etcd-2\npod/etcd-2\n");
        await PasteAsync(cluster, "etcd-2", ResumeRollingUpdates).StopsAsync("STOP: not every pod is a healthy member");

        await RecreatePodAsync(cluster, failed);
        (await failed.RunAsync("etcdctl get known")).Should().Be("known\nbefore\n");

        // Until the edit of the flag is undone, only the new pod matches the template. Afterward, only the two others do.
        await healthy.RunAsync($"echo 1 >{State}/updated");
        await PasteAsync(cluster, "etcd-2", ResumeRollingUpdates).StopsAsync("STOP: several pods would restart");
        (await healthy.RunAsync($"cat {State}/strategy")).Should().Be("OnDelete\n");

        await healthy.RunAsync($"echo 2 >{State}/updated");
        await PasteAsync(cluster, "etcd-2", ResumeRollingUpdates).SucceedsAsync();
        (await healthy.RunAsync($"cat {State}/strategy")).Should().Be("RollingUpdate\n");
    }

    /// <summary>A hung member keeps its peer connections open, so etcd's own check of the quorum allows the removal.</summary>
    [NodeFact]
    public async Task Naming_the_wrong_pod_changes_nothing_while_another_member_hangs()
    {
        await using var cluster = await NodeCluster.StartStatefulSetAsync();
        var (healthy, hung) = (cluster.Nodes[0], cluster.Nodes[2]);
        await PasteAsync(cluster, "etcd-1", PauseRollingUpdates).SucceedsAsync();
        var members = await healthy.RunAsync("etcdctl member list");
        await hung.RunAsync("pkill -STOP -x etcd");
        await cluster.WaitUntilServingAsync(cluster.Nodes.Take(2));

        await PasteAsync(cluster, "etcd-0", ReplacePod).StopsAsync("STOP: MEMBER and HEALTHY_POD must be different pods");
        await ReplaceAsync(cluster, "etcd-1").StopsAsync("STOP: a pod other than etcd-1 is not healthy");

        (await healthy.RunAsync("etcdctl member list")).Should().Be(members);
        (await healthy.RunAsync($"cat {State}/deleted")).Should().BeEmpty();
        (await healthy.RunAsync("etcdctl put known after")).Should().StartWith("OK");
    }

    /// <summary>From etcd 3.5, "endpoint health" fails for every member during an alarm.</summary>
    [NodeFact("curl")]
    public async Task Only_the_damaged_member_is_replaced_during_a_corrupt_alarm()
    {
        await using var cluster = await NodeCluster.StartStatefulSetAsync();
        var (healthy, damaged) = (cluster.Nodes[0], cluster.Nodes[2]);
        await damaged.RunAsync("etcdctl put known original-value");
        await damaged.StopEtcdAsync();
        await cluster.WaitUntilServingAsync(cluster.Nodes.Take(2)); // Removing the leader would make the block's next request time out.
        await damaged.RunAsync($"sed -i s/original-value/modified-value/g {damaged.Layout.DataDirectory}/member/snap/db");
        await damaged.StartEtcdAsync();
        await cluster.WaitUntilServingAsync(cluster.Nodes);
        await healthy.RunAsync("""curl -sf 127.0.0.1:2379/v3/maintenance/alarm -d '{"action": "ACTIVATE", "alarm": "CORRUPT"}'""");
        await healthy.RunAsync("etcdctl user add reader:secret");
        await cluster.EnableAuthenticationAsync();
        await PasteAsync(cluster, "etcd-2", PauseRollingUpdates).SucceedsAsync();

        await PasteAsync(cluster, "etcd-2", DisarmStatefulSet).StopsAsync("STOP: the hashes differ");
        await ReplaceAsync(cluster, "etcd-1").StopsAsync("STOP: the pods other than etcd-1 did not report the same hash");
        await ReplaceAsync(cluster, "etcd-2").SucceedsAsync();
        await PasteAsync(cluster, "etcd-2", DisarmStatefulSet).StopsAsync("STOP: not every pod has joined");
        await RecreatePodAsync(cluster, damaged);
        await PasteAsync(cluster, "etcd-2", DisarmStatefulSet).SucceedsAsync();

        (await healthy.RunAsync($"cat {State}/deleted")).Should().Be("pvc/data-etcd-2\npod/etcd-2\n");
        (await cluster.EtcdctlAsync(damaged, "get known")).Should().Be("known\noriginal-value\n");
        (await cluster.EtcdctlAsync(damaged, "put known after")).Should().StartWith("OK");
    }

    /// <summary>On each node, the loopback address stands in for a Service that can reach any member.</summary>
    [NodeFact]
    public async Task Members_that_advertise_their_IP_address_and_a_service_are_counted_once()
    {
        await using var cluster = await NodeCluster.StartStatefulSetAsync(node => $"http://{node.Endpoint},http://127.0.0.1:2379");
        var failed = cluster.Nodes[2];
        await failed.StopEtcdAsync();
        await cluster.WaitUntilServingAsync(cluster.Nodes.Take(2));
        await PasteAsync(cluster, "etcd-2", PauseRollingUpdates).SucceedsAsync();

        await ReplaceAsync(cluster, "etcd-1").StopsAsync("STOP: a pod other than etcd-1 is not healthy");
        await ReplaceAsync(cluster, "etcd-2").SucceedsAsync();
        await RecreatePodAsync(cluster, failed);

        await PasteAsync(cluster, "etcd-2", ResumeRollingUpdates).SucceedsAsync();
    }

    /// <summary>Opens a shell, connects to the StatefulSet, names the pod and pastes the block.</summary>
    private static Task<PasteResult> PasteAsync(NodeCluster cluster, string pod, string block)
    {
        // As with Kamaji, only ROOT_ETCDCTL has root's permissions.
        var logIn = cluster.Password is { } password
            ? $"ROOT_ETCDCTL=\"$ETCDCTL --user root:{password}\"; ETCDCTL+=' --user reader:secret'"
            : "";
        return cluster.Nodes[0].PasteAsync(string.Join('\n', ConnectToStatefulSet, logIn, $"export MEMBER={pod}", block));
    }

    /// <summary>etcd rejects a change of the members until its peers have been connected for five seconds.</summary>
    private static Task<PasteResult> ReplaceAsync(NodeCluster cluster, string pod) => Condition.EventuallyAsync(
        () => PasteAsync(cluster, pod, ReplacePod),
        result => !result.Output.Contains("etcdserver: unhealthy cluster", StringComparison.Ordinal),
        TimeSpan.FromMinutes(1),
        "etcd accepts the change");

    /// <summary>Does what the StatefulSet's controller does after the flag was edited and the pod and its volume were deleted.</summary>
    private static async Task RecreatePodAsync(NodeCluster cluster, SimulatedNode node)
    {
        await node.StopEtcdAsync();
        await node.RunAsync($"rm -r {node.Layout.DataDirectory}");
        await node.ConfigureAsync(("initial-cluster-state", "existing"));
        await node.StartEtcdAsync();
        await cluster.WaitUntilServingAsync(cluster.Nodes);
    }
}
