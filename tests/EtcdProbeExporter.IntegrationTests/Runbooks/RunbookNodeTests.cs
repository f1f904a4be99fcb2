using EtcdProbeExporter.Harness;
using EtcdProbeExporter.Harness.Etcd;
using EtcdProbeExporter.Harness.Nodes;
using EtcdProbeExporter.IntegrationTests.Support;
using static EtcdProbeExporter.IntegrationTests.Runbooks.RunbookProcedures;

namespace EtcdProbeExporter.IntegrationTests.Runbooks;

/// <summary>Pastes the procedures on nodes whose kubelet, container runtime or client URLs cannot be relied on.</summary>
public sealed class RunbookNodeTests
{
    [NodeFact(Requirements.Kubernetes)]
    public async Task Damaged_member_is_replaced_after_a_reboot_and_is_not_removed_if_its_node_cannot_start_it()
    {
        await using var cluster = await NodeCluster.StartAsync([NodeLayout.Kubeadm, NodeLayout.Kubeadm, NodeLayout.Kubeadm]);
        var damaged = cluster.Nodes[0];
        var healthy = cluster.Nodes[1];
        await cluster.EtcdctlAsync(healthy, "put known before");
        await damaged.StopEtcdAsync();
        await damaged.RunAsync("dd if=/dev/zero of=/var/lib/etcd/member/snap/db bs=4096 count=2 conv=notrunc");
        await damaged.CutOffKubeletAsync();
        await damaged.StartEtcdAsync();
        await damaged.WaitUntilAsync($"grep 'invalid database' {damaged.Layout.LogFile}");
        await damaged.ConfigureAsync(("initial-cluster-state", "existing"));
        await cluster.WaitUntilServingAsync(cluster.Nodes.Skip(1));
        await damaged.WaitUntilAsync("! pgrep -x etcd");
        var members = await cluster.EtcdctlAsync(healthy, "member list");
        string[] replacement = [$"ETCDCTL_ENDPOINTS={healthy.Endpoint}", NameMember, Replace];

        await damaged.RunAsync("touch /run/node/no-runtime");
        await cluster.PasteAsync(damaged, replacement).StopsAsync("STOP: crictl cannot list containers");
        await damaged.RunAsync("mv /run/node/no-runtime /run/node/kubelet-paused");
        await cluster.PasteAsync(damaged, replacement).StopsAsync("STOP: the kubelet is not running");
        (await cluster.EtcdctlAsync(healthy, "member list")).Should().Be(members);
        await damaged.RunAsync("rm /run/node/kubelet-paused");

        await cluster.PasteAsync(damaged, replacement).SucceedsAsync();

        (await cluster.EtcdctlAsync(damaged, "get known")).Should().Be("known\nbefore\n");
    }

    /// <summary>A restarted kubelet waits about two minutes for an API server whose member is down before it starts that member.</summary>
    [NodeFact(Requirements.Kubernetes)]
    public async Task Restart_of_a_member_restarts_only_a_kubelet_that_is_cut_off()
    {
        await using var cluster = await NodeCluster.StartAsync([NodeLayout.Kubeadm]);
        var node = cluster.Nodes[0];
        (await cluster.PasteAsync(node, Restart).SucceedsAsync()).Should().NotContain("restarting the kubelet");
        await node.StartContainerAsync("kube-apiserver");
        (await cluster.PasteAsync(node, Restart).SucceedsAsync()).Should().NotContain("restarting the kubelet");

        await node.CutOffKubeletAsync();

        (await cluster.PasteAsync(node, "apiserver_stop", Restart).SucceedsAsync()).Should().Contain("restarting the kubelet");
    }

    [NodeFact(Requirements.Kubernetes)]
    public async Task API_server_is_moved_to_other_members_and_back_without_any_other_change()
    {
        const string Manifest = "/etc/kubernetes/manifests/kube-apiserver.yaml";
        const string PrintState = $"ls /etc/kubernetes /etc/kubernetes/manifests; stat -c %a {Manifest}; cat {Manifest}";
        const string Local = "https://127.0.0.1:2379";
        const string Others = "https://10.0.0.2:2379,https://10.0.0.3:2379";
        await using var cluster = await NodeCluster.StartAsync([NodeLayout.Kubeadm]);
        var node = cluster.Nodes[0];
        var before = await node.RunAsync(PrintState);
        before.Should().Contain($"--etcd-servers={Local}\n");

        await cluster.PasteAsync(node, MoveApiServer).StopsAsync("STOP: set FAST_MEMBERS");
        await cluster.PasteAsync(node, $"FAST_MEMBERS={Others}", MoveApiServer).SucceedsAsync();
        (await node.RunAsync(PrintState)).Should().Be(before.Replace(Local, Others, StringComparison.Ordinal));

        await cluster.PasteAsync(node, $"FAST_MEMBERS={Local}", MoveApiServer).SucceedsAsync();
        (await node.RunAsync(PrintState)).Should().Be(before);
    }

    [NodeFact]
    public async Task Member_that_answers_at_the_URL_of_another_is_not_taken_for_it()
    {
        await using var cluster = await NodeCluster.StartAsync([NodeLayout.Debian, NodeLayout.Debian, NodeLayout.Debian]);
        var lost = cluster.Nodes[0];
        var node = cluster.Nodes[1];
        var connect = $"ETCDCTL_ENDPOINTS={node.Endpoint}";

        // Only one member advertises the loopback URL, so that nothing but the ID tells who answers there.
        await lost.ConfigureAsync(("advertise-client-urls", $"http://127.0.0.1:2379,http://{lost.Endpoint}"));
        await cluster.PasteAsync(lost, Restart).SucceedsAsync();
        await cluster.PasteAsync(node, "etcd_check_others").SucceedsAsync();
        await cluster.PasteAsync(node, NameLostMember, RemoveLostMember).StopsAsync("STOP: m1 still responds");
        var output = await cluster.PasteAsync(node, Defragment).SucceedsAsync();
        output.Should().Contain("Finished defragmenting", Exactly.Thrice());

        // The loopback URL stands for a load balancer, which can answer in place of the damaged member.
        var balanced = $"ETCDCTL_ENDPOINTS=127.0.0.1:2379,{node.Endpoint},{cluster.Nodes[2].Endpoint}";
        await cluster.PasteAsync(node, balanced, DisarmCorrupt).StopsAsync("does not list each one once");

        await lost.StopEtcdAsync();
        await cluster.WaitUntilServingAsync(cluster.Nodes.Skip(1));

        (await cluster.PasteAsync(node, connect, Restart).StopsAsync("STOP: this member is unhealthy")).Should().Contain(lost.PeerUrl);
        await cluster.PasteAsync(node, Defragment).StopsAsync("STOP: a voting member is down");
        await cluster.PasteAsync(node, connect, NameLostMember, RemoveLostMember).SucceedsAsync();

        // A member has no name until it starts.
        await node.WaitUntilAsync($"etcdctl member add m1 --peer-urls {lost.PeerUrl}");
        await cluster.PasteAsync(node, connect, RemoveLostMember).StopsAsync("STOP: LOST_MEMBER is not set");
    }

    [NodeFact]
    public async Task Members_that_advertise_only_a_shared_URL_are_reached_at_the_listed_endpoints()
    {
        await using var cluster = await NodeCluster.StartAsync([NodeLayout.Debian, NodeLayout.Debian, NodeLayout.Debian]);
        var connect = $"ETCDCTL_ENDPOINTS={string.Join(',', cluster.Nodes.Select(node => node.Endpoint))}";

        // One member after another loses its own URL, so the blocks also run while only some have one.
        foreach (var node in cluster.Nodes)
        {
            await node.ConfigureAsync(("advertise-client-urls", "http://127.0.0.1:2379"));
            await cluster.PasteAsync(node, connect, Restart).SucceedsAsync();

            var output = await cluster.PasteAsync(node, connect, Compact, Defragment, DisarmCorrupt).SucceedsAsync();

            output.Should().Contain("Finished defragmenting", Exactly.Thrice());
        }
    }

    [NodeFact]
    public async Task Member_whose_only_URL_reaches_another_member_is_restarted_and_is_not_removed()
    {
        await using var cluster = await NodeCluster.StartAsync([NodeLayout.Debian, NodeLayout.Debian, NodeLayout.Debian]);
        var connect = $"ETCDCTL_ENDPOINTS={string.Join(',', cluster.Nodes.Select(node => node.Endpoint))}";
        var member = cluster.Nodes[0];
        var other = cluster.Nodes[1];

        // This is how a virtual IP looks while another member holds it.
        await member.ConfigureAsync(("advertise-client-urls", $"http://{other.Endpoint}"));
        await cluster.PasteAsync(member, connect, Restart).SucceedsAsync();

        await member.ConfigureAsync(("advertise-client-urls", "http://127.0.0.1:2379"));
        await cluster.PasteAsync(member, connect, Restart).SucceedsAsync();
        await cluster.PasteAsync(other, connect, NameLostMember, RemoveLostMember).StopsAsync("STOP: m1 has no client URL of its own");
    }

    [NodeFact]
    public async Task Exporter_command_runs_in_the_container_and_checks_all_members()
    {
        await using var cluster = await NodeCluster.StartWithDefaultsAsync(EtcdRelease.UnderTest);
        var node = cluster.Nodes[0];
        string[] blocks =
        [
            Connect, ExporterFunction, "etcd-probe-exporter check --config.file /etc/on-the-host.yml", "etcd-probe-exporter check",
            "etcd-probe-exporter runbook EtcdNoLeader",
        ];
        await cluster.PasteAsync(node, blocks).StopsAsync("STOP: the exporter is not running on this node");

        await node.StartContainerAsync("etcd-probe-exporter");

        (await cluster.PasteAsync(node, blocks).SucceedsAsync()).Should().EndWith("""
            exec: /app/etcd-probe-exporter check --config.file /config/clusters.yml --endpoints 10.0.0.1:2379,10.0.0.2:2379,10.0.0.3:2379
            exec: /app/etcd-probe-exporter check --config.file /config/clusters.yml --endpoints 10.0.0.1:2379,10.0.0.2:2379,10.0.0.3:2379
            exec: /app/etcd-probe-exporter runbook EtcdNoLeader

            """);
    }
}
