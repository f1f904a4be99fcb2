using EtcdProbeExporter.Harness;
using EtcdProbeExporter.Harness.Nodes;
using EtcdProbeExporter.IntegrationTests.Support;
using static EtcdProbeExporter.IntegrationTests.Runbooks.RunbookProcedures;

namespace EtcdProbeExporter.IntegrationTests.Runbooks;

/// <summary>
/// Pastes the repairs of a StatefulSet against real etcd. Kubernetes does not run: kubectl is a stand-in, and the tests restart
/// a deleted pod themselves.
/// </summary>
public sealed class RunbookStatefulSetTests
{
    private const string State = StatefulSetSetup.State;

    /// <summary>The blocks run on the operator's own machine, whose wc may print spaces before a count.</summary>
    private const string PadCountsLikeMacOs = """wc() { printf '%8d\n' "$(command wc "$@")"; }""";

    [NodeFact("perl")]
    [Trait("Run", "each-release")]
    public async Task Failed_member_is_replaced_and_rolling_updates_resume_only_if_no_healthy_pod_would_restart()
    {
        await using var cluster = await NodeCluster.StartStatefulSetAsync();
        var (healthy, failed) = (cluster.Nodes[0], cluster.Nodes[2]);
        await healthy.RunAsync("etcdctl put known before");
        await failed.StopEtcdAsync();
        await cluster.WaitUntilServingAsync(cluster.Nodes.Take(2));

        await PasteAsync(cluster, "etcd-2", ReplacePod).StopsAsync("STOP: follow \"Turn off rolling updates\"");
        await PasteAsync(cluster, "etcd-2", PauseRollingUpdates).SucceedsAsync();
        var output = await ReplaceAsync(cluster, "etcd-2").SucceedsAsync();

        (await cluster.Workstation!.RunAsync($"cat {State}/deleted")).Should().Be("pvc/data-etcd-2\npod/etcd-2\n");
        var release = output.Split("later, run: ")[1].Split('\n')[0];
        (await cluster.Workstation.RunAsync(release)).Should().Be("Delete\n");

        // Until the controller recreates the pod, no port can be forwarded to it.
        await failed.RunAsync("mv /run/shared/etcd-2.sock /run/shared/deleted");
        await PasteAsync(cluster, "etcd-2", ResumeRollingUpdates).StopsAsync("STOP: not every pod is a healthy member");
        await PasteAsync(cluster, "etcd-2", "etcdctl endpoint status").StopsAsync("endpoint etcd-2.etcd.default.svc:2379");
        await failed.RunAsync("mv /run/shared/deleted /run/shared/etcd-2.sock");

        await RecreatePodAsync(cluster, failed);
        (await failed.RunAsync("etcdctl get known")).Should().Be("known\nbefore\n");

        // Until the edit of the flag is undone, only the new pod matches the template. Afterward, only the two others do.
        await cluster.Workstation!.RunAsync($"echo 1 >{State}/updated");
        var advice = await PasteAsync(cluster, "etcd-2", ResumeRollingUpdates).StopsAsync("STOP: several pods would restart");
        advice.Split("STOP: ")[1].Should().NotContain("delete", "no pod has started on this template with its existing data");
        (await cluster.Workstation!.RunAsync($"cat {State}/strategy")).Should().Be("OnDelete\n");

        await cluster.Workstation!.RunAsync($"echo 2 >{State}/updated");
        await PasteAsync(cluster, "etcd-2", ResumeRollingUpdates).SucceedsAsync();
        (await cluster.Workstation!.RunAsync($"cat {State}/strategy")).Should().Be("RollingUpdate\n");
    }

    [NodeFact("perl")]
    [Trait("Run", "each-release")]
    public async Task Claims_are_kept_while_the_new_pod_would_be_forced_or_the_old_one_may_hold_the_only_copy()
    {
        await using var cluster = await NodeCluster.StartStatefulSetAsync();
        var workstation = cluster.Workstation!;
        var emptied = cluster.Nodes.Take(2).ToList();
        await cluster.Nodes[2].RunAsync("etcdctl put known before");
        await Task.WhenAll(cluster.Nodes.Select(node => node.StopEtcdAsync()));
        await Task.WhenAll(emptied.Select(node => node.RunAsync($"rm -r {node.Layout.DataDirectory}; {node.Layout.StartCommand}")));
        await cluster.WaitUntilServingAsync(emptied);
        await PasteAsync(cluster, "etcd-2", PauseRollingUpdates).SucceedsAsync();
        const string Volume = """{"volumes":[{"configMap":{"items":[{"key":"a","path":"a"}],"name":"etcd"},"name":"config"}]}""";
        (string Template, string ConfigMap)[] forced =
        [
            ("""{"containers":[{"args":["--force-new-cluster"]}]}""", ""),
            ("""{"containers":[{"env":[{"name":"ETCD_FORCE_NEW_CLUSTER","value":"true"}]}]}""", ""),
            ("""{"containers":[{"envFrom":[{"configMapRef":{"name":"etcd"}}]}]}""", """{"ETCD_FORCE_NEW_CLUSTER":"1"}"""),
            ("""{"containers":[{"env":[{"name":"ETCD_FORCE_NEW_CLUSTER","valueFrom":{}}]}]}""", ""),
            (Volume, """{"a":"name: etcd\nforce-new-cluster: true\n"}"""),
        ];
        foreach (var (template, configMap) in forced)
        {
            await workstation.RunAsync($"echo '{template}' >{State}/template; echo '{configMap}' >{State}/configmap");
            await PasteAsync(cluster, "etcd-2", ReplacePod).StopsAsync("STOP: force-new-cluster is enabled");
        }

        await workstation.RunAsync($"sed -i 's/force/force-new-cluster: false\\\\n# &/' {State}/configmap");
        var output = await PasteAsync(cluster, "etcd-2", ReplacePod).StopsAsync("STOP: etcd-2 has never served in the running cluster");
        (await workstation.RunAsync($"cat {State}/deleted")).Should().BeEmpty();

        await ReplaceAsync(cluster, $"etcd-2 {output.Split(", set ")[1].Trim()}").SucceedsAsync();
        (await workstation.RunAsync($"cat {State}/deleted")).Should().Be("pvc/data-etcd-2\npod/etcd-2\n");
    }

    [NodeFact("perl")]
    public async Task Member_whose_volume_cannot_be_retained_is_replaced_only_if_the_deletion_is_accepted()
    {
        await using var cluster = await NodeCluster.StartStatefulSetAsync();
        var workstation = cluster.Workstation!;
        await cluster.Nodes[2].StopEtcdAsync();
        await cluster.WaitUntilServingAsync(cluster.Nodes.Take(2));
        var members = await cluster.Nodes[0].RunAsync("etcdctl member list");
        await PasteAsync(cluster, "etcd-2", PauseRollingUpdates).SucceedsAsync();
        await workstation.RunAsync($"touch {State}/no-volume-access");

        await ReplaceAsync(cluster, "etcd-2 DELETE_VOLUMES=etcd-1").StopsAsync("set DELETE_VOLUMES=etcd-2");

        (await cluster.Nodes[0].RunAsync("etcdctl member list")).Should().Be(members);
        (await workstation.RunAsync($"cat {State}/deleted")).Should().BeEmpty();
        await ReplaceAsync(cluster, "etcd-2 DELETE_VOLUMES=etcd-2").SucceedsAsync();
        (await workstation.RunAsync($"cat {State}/deleted")).Should().Contain("pv/volume-of-data-etcd-2");
    }

    /// <summary>A hung member keeps its peer connections open, so etcd's own check of the quorum allows the removal.</summary>
    [NodeFact("perl")]
    public async Task Naming_the_wrong_pod_changes_nothing_while_another_member_hangs()
    {
        await using var cluster = await NodeCluster.StartStatefulSetAsync();
        var (healthy, hung) = (cluster.Nodes[0], cluster.Nodes[2]);
        await PasteAsync(cluster, "etcd-1", PauseRollingUpdates).SucceedsAsync();
        var members = await healthy.RunAsync("etcdctl member list");
        await hung.RunAsync("pkill -STOP -x etcd");
        await cluster.WaitUntilServingAsync(cluster.Nodes.Take(2));

        await ReplaceAsync(cluster, "etcd-1").StopsAsync("STOP: two or more members other than etcd-1");

        (await healthy.RunAsync("etcdctl member list")).Should().Be(members);
        (await cluster.Workstation!.RunAsync($"cat {State}/deleted")).Should().BeEmpty();
        (await healthy.RunAsync("etcdctl put known after")).Should().StartWith("OK");
    }

    /// <summary>From etcd 3.5, "endpoint health" fails for every member during an alarm.</summary>
    [NodeFact("curl", "perl")]
    [Trait("Run", "each-release")]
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
        await cluster.EnableAuthenticationAsync();
        await PasteAsync(cluster, "etcd-2", PauseRollingUpdates).SucceedsAsync();

        await PasteAsync(cluster, "etcd-2", DisarmCorrupt).StopsAsync("STOP: the hashes differ");
        await ReplaceAsync(cluster, "etcd-1").StopsAsync("STOP: the other pods' hashes differ");
        await ReplaceAsync(cluster, "etcd-2").SucceedsAsync();
        await PasteAsync(cluster, "etcd-2", DisarmCorrupt).StopsAsync("STOP: a voting member is down");
        await RecreatePodAsync(cluster, damaged);
        await PasteAsync(cluster, "etcd-2", $"{PadCountsLikeMacOs}\n{DisarmCorrupt}").SucceedsAsync();

        (await cluster.Workstation!.RunAsync($"cat {State}/deleted")).Should().Be("pvc/data-etcd-2\npod/etcd-2\n");
        (await cluster.EtcdctlAsync(damaged, "get known")).Should().Be("known\noriginal-value\n");
        (await cluster.EtcdctlAsync(damaged, "put known after")).Should().StartWith("OK");
    }

    /// <summary>The members also advertise a Service, for which the loopback address stands in.</summary>
    [NodeFact("perl")]
    public async Task Pod_of_Bitnami_is_left_to_add_itself()
    {
        await using var cluster = await NodeCluster.StartStatefulSetAsync(
            settings: node => [("advertise-client-urls", $"http://{node.Endpoint},http://127.0.0.1:2379")]);
        await cluster.Workstation!.RunAsync($"echo '    - name: BITNAMI_DEBUG' >{State}/pod.yaml");
        await cluster.Nodes[2].StopEtcdAsync();
        await cluster.WaitUntilServingAsync(cluster.Nodes.Take(2));
        await PasteAsync(cluster, "etcd-2", PauseRollingUpdates).SucceedsAsync();

        await ReplaceAsync(cluster, "etcd-2").SucceedsAsync();

        await cluster.Nodes[0].WaitUntilAsync("[ $(etcdctl member list | wc -l) = 2 ]");
        (await cluster.Workstation.RunAsync($"cat {State}/deleted")).Should().Be("pvc/data-etcd-2\npod/etcd-2\n");
    }

    [NodeFact("curl", "perl")]
    public Task Volume_of_Bitnami_is_deleted_only_after_a_corrupt_alarm_has_ended() => ReplaceBitnamiPodAsync("CORRUPT", DisarmCorrupt);

    [NodeFact("curl", "perl")]
    [Trait("Run", "each-release")]
    public Task Volume_of_Bitnami_is_deleted_only_after_NoSpace_has_ended() =>
        ReplaceBitnamiPodAsync("NOSPACE", Compact, Defragment, DisarmNoSpace);

    [NodeFact("openssl", "perl")]
    public async Task NoSpace_is_analyzed_and_fixed_from_the_workstation()
    {
        await using var cluster = await NodeCluster.StartStatefulSetAsync(hasTls: true, _ => [("quota-backend-bytes", "3000000")]);
        var (pod, workstation) = (cluster.Nodes[0], cluster.Workstation!);
        await pod.RunAsync($"for i in $(seq 200); do printf %0200000d 0 | {cluster.Etcdctl} put /app/events/e || break; done");
        await pod.WaitUntilAsync($"{cluster.Etcdctl} alarm list | grep NOSPACE");
        await workstation.InstallExporterAsync();

        var output = await cluster.PasteAsync(workstation, SaveDatabase, ShowUsage, Compact, Defragment, DisarmNoSpace).SucceedsAsync();

        output.Should().Contain("/app/events/").And.Contain("Finished defragmenting", Exactly.Thrice());
        (await cluster.EtcdctlAsync(pod, "put known after")).Should().StartWith("OK");
    }

    /// <summary>Bitnami's libetcd.sh adds the member only once "endpoint health" passes on a majority, which an alarm prevents.</summary>
    private static async Task ReplaceBitnamiPodAsync(string alarm, params string[] remedy)
    {
        await using var cluster = await NodeCluster.StartStatefulSetAsync();
        var healthy = cluster.Nodes[0];
        var workstation = cluster.Workstation!;
        await workstation.RunAsync($"echo '    - name: BITNAMI_DEBUG' >{State}/pod.yaml");
        await healthy.RunAsync("etcdctl put known before");
        await cluster.Nodes[2].StopEtcdAsync();
        await cluster.WaitUntilServingAsync(cluster.Nodes.Take(2));
        await healthy.RunAsync($$"""
            curl -sf 127.0.0.1:2379/v3/maintenance/alarm -d '{"action": "ACTIVATE", "memberID": 1, "alarm": "{{alarm}}"}'
            """);
        await PasteAsync(cluster, "etcd-2", PauseRollingUpdates).SucceedsAsync();

        var interrupted = await ReplaceAsync(cluster, "etcd-2").StopsAsync("STOP: etcd-2 is removed");

        interrupted.Should().Contain("kubectl patch pv volume-of-data-etcd-2", "a later paste may no longer find the claim");
        (await workstation.RunAsync($"cat {State}/deleted")).Should().BeEmpty();
        await Task.WhenAll(cluster.Nodes.Take(2).Select(node => node.WaitUntilAsync("[ $(etcdctl member list | wc -l) = 2 ]")));

        await cluster.PasteAsync(workstation, remedy).SucceedsAsync();
        await ReplaceAsync(cluster, "etcd-2").SucceedsAsync();

        (await workstation.RunAsync($"cat {State}/deleted")).Should().Be("pvc/data-etcd-2\npod/etcd-2\n");
        await healthy.RunAsync("etcdctl endpoint health --cluster");
    }

    /// <summary>Opens a shell, connects to the StatefulSet, names the pod and pastes the block.</summary>
    private static Task<PasteResult> PasteAsync(NodeCluster cluster, string pod, string block) =>
        cluster.PasteAsync(cluster.Workstation!, $"export MEMBER={pod}", block);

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
