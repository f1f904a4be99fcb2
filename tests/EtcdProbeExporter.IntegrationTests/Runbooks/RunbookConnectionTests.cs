using EtcdProbeExporter.Harness.Nodes;
using EtcdProbeExporter.IntegrationTests.Support;
using static EtcdProbeExporter.IntegrationTests.Runbooks.RunbookProcedures;

namespace EtcdProbeExporter.IntegrationTests.Runbooks;

/// <summary>Pastes every <see cref="EtcdctlBlock"/> after each way to connect, and checks that no connection outlasts the next.</summary>
public sealed class RunbookConnectionTests
{
    private const string ExampleEndpoints = "10.0.0.1:2379,10.0.0.2:2379,10.0.0.3:2379";

    private const string PrintMember = "etcdctl member list | cut -d' ' -f3 | sort | head -1";

    [NodeFact]
    public async Task Every_block_runs_on_systemd_with_a_password()
    {
        await using var cluster = await NodeCluster.StartAsync(Enumerable.Repeat(NodeLayout.Debian, 3), NodeCluster.SignedTokens);
        await cluster.EnableAuthenticationAsync();

        await PasteBlocksAsync(cluster, EtcdctlBlock.All, text => cluster.PasteAsync(cluster.Nodes[0], text));
    }

    [NodeFact(Harness.Requirements.Kubernetes)]
    public async Task Every_block_runs_on_kubeadm()
    {
        await using var cluster = await NodeCluster.StartAsync(Enumerable.Repeat(NodeLayout.Kubeadm, 3));

        await PasteBlocksAsync(cluster, EtcdctlBlock.All, text => cluster.PasteAsync(cluster.Nodes[0], text));
    }

    /// <summary>The container has its own variables and no shell functions. OpenShift's own script takes the backups.</summary>
    [NodeFact]
    public async Task Every_block_but_the_backups_runs_in_the_etcdctl_container_of_OpenShift()
    {
        await using var cluster = await NodeCluster.StartAsync(Enumerable.Repeat(NodeLayout.Debian, 3));
        var node = cluster.Nodes[0];
        await node.RunAsync("mkdir -p /etc/kubernetes/static-pod-resources/configmaps /etc/kubernetes/static-pod-certs");
        var blocks = EtcdctlBlock.All.Where(block => block.Text != SaveDatabase && block.Text != SaveSnapshot);

        await PasteBlocksAsync(cluster, blocks, text => node.PasteAsync($"export ETCDCTL_ENDPOINTS={ExampleEndpoints}\n{text}"));
    }

    /// <summary>As in Bitnami's chart, the members also advertise their Service.</summary>
    [NodeFact("perl")]
    public async Task Every_block_runs_in_a_StatefulSet_with_a_password()
    {
        await using var cluster = await NodeCluster.StartStatefulSetAsync(
            settings: node => [("advertise-client-urls", $"http://{node.Endpoint},http://etcd.default.svc:2379")]);

        await PasteBlocksOnWorkstationAsync(cluster, "http");
    }

    [NodeFact("openssl", "perl")]
    [Trait("Run", "release")]
    public async Task Every_block_runs_in_a_StatefulSet_with_the_root_certificate_of_Kamaji()
    {
        await using var cluster = await NodeCluster.StartStatefulSetAsync(hasTls: true);

        await PasteBlocksOnWorkstationAsync(cluster, "https");
    }

    /// <summary>The workstation runs its own etcd, as a control plane node does. That member is the wrong cluster.</summary>
    [NodeFact("perl")]
    public async Task Commands_reach_only_the_cluster_that_was_connected_last()
    {
        await using var cluster = await NodeCluster.StartStatefulSetAsync();
        var workstation = cluster.Workstation!;
        await workstation.StartEtcdAsync();
        await workstation.WaitUntilAsync("etcdctl get health");
        var connectToNode = Connect.Replace(ExampleEndpoints, "127.0.0.1:2379", StringComparison.Ordinal);
        const string StaleSettings = "export ETCDCTL_CACERT=/none ETCDCTL_USER=root:old STATEFULSET_TLS=CERT=none/none";

        (await PasteAsync(StaleSettings, WrapEtcdctl, ConnectToStatefulSet, PrintMember).SucceedsAsync()).Should().EndWith("etcd-0,\n");
        (await PasteAsync(StaleSettings, Functions, connectToNode, Functions, PrintMember)).Output.Should().EndWith("m9,\n");

        const string Alias = "shopt -s expand_aliases; alias etcdctl='env ETCDCTL_ENDPOINTS=127.0.0.1:2379 etcdctl'";
        (await PasteAsync(Alias, WrapEtcdctl, ConnectToStatefulSet, PrintMember).SucceedsAsync()).Should().EndWith("etcd-0,\n");

        await PasteAsync("export ETCDCTL_ENDPOINTS=127.0.0.1:2379", TestWrite).StopsAsync("STOP: 127.0.0.1:2379 is not etcd-N");
        await PasteAsync("export ETCDCTL_ENDPOINTS=etcd-0.etcd.other.svc:2379", TestWrite).StopsAsync("is not etcd-N.SERVICE.default");
        await PasteAsync("ETCDCTL_ENDPOINTS= etcdctl member list").StopsAsync("STOP: list the pods");
        await PasteAsync("etcdctl defrag --cluster").StopsAsync("omit --cluster");
        await PasteAsync("statefulset_connect default typo", TestWrite).StopsAsync("typo");
        await PasteAsync($"echo second >{StatefulSetSetup.State}/uid", TestWrite).StopsAsync("STOP: kubectl now reaches another");

        var nodeProcedures = Pages.SelectMany(ReadBlocks).Where(NeedsNode)
            .Except([PastedFunctions, Connect, InspectChosenSnapshot, CompareOldData]);
        nodeProcedures.Should().Contain([Restart, Replace, Restore, RenewCertificates]);
        foreach (var block in nodeProcedures.Concat(["etcd_stop", "etcd_start", "etcd_check_others"]))
        {
            string[] session = [Functions, WrapEtcdctl, ConnectToStatefulSet, "echo MARKER", block];

            var result = await workstation.PasteAsync(string.Join('\n', session));

            result.Output.Split("MARKER\n")[^1].Trim().Split('\n').Should()
                .AllSatisfy(line => line.Should().StartWith("STOP: this shell is connected to a StatefulSet"), "of {0}", block);
        }

        (await workstation.RunAsync("etcdctl lease list")).Should().Be("found 0 leases\n");

        Task<PasteResult> PasteAsync(params string[] blocks) => cluster.PasteAsync(workstation, blocks);
    }

    /// <summary>The workstation runs its own etcd, which the plain etcdctl would reach by default.</summary>
    [NodeFact("dash", "perl")]
    public async Task Connecting_stops_if_the_wrapper_cannot_run_or_the_shell_is_not_Bash()
    {
        await using var cluster = await NodeCluster.StartStatefulSetAsync();
        var workstation = cluster.Workstation!;
        await workstation.StartEtcdAsync();
        await workstation.WaitUntilAsync("etcdctl get health");
        await workstation.RunAsync("mount -t tmpfs -o noexec tmpfs /srv");
        var session = string.Join('\n', WrapEtcdctl, ConnectToStatefulSet, "etcdctl lease grant 600");

        var noexec = await workstation.PasteAsync($"export TMPDIR=/srv\n{session}").StopsAsync("STOP: etcdctl does not run as /srv/");
        var dash = await workstation.PasteAsync($"dash <<'SESSION'\n{session}\necho still open; false\nSESSION")
            .StopsAsync("STOP: run bash");

        noexec.Should().NotContain("Connected");
        dash.Should().NotContain("Connected").And.EndWith("still open\n");
        (await workstation.RunAsync("etcdctl lease list")).Should().Be("found 0 leases\n");
    }

    /// <summary>macOS has Bash 3.2 and BSD's tools. The tests run neither, so this looks for constructs that fail there.</summary>
    [Theory]
    [Trait("Run", "quick")]
    [InlineData(@"//""\$\{")]
    [InlineData(@"(?<![-\w])timeout \d")]
    [InlineData(@"head -c -\d")]
    [InlineData(@"sha256sum(?!.*shasum)")]
    [InlineData(@"grep -\w*P")]
    public void Blocks_for_a_workstation_avoid_what_macOS_lacks(string pattern) =>
        EtcdctlBlock.All.Select(block => block.Text).Concat(StatefulSetProcedures).Append(CheckSnapshot).Should()
            .AllSatisfy(block => block.Should().NotMatchRegex(pattern));

    private static async Task PasteBlocksOnWorkstationAsync(NodeCluster cluster, string scheme)
    {
        var workstation = cluster.Workstation!;
        await cluster.EnableAuthenticationAsync();
        string[] endpoints = [.. Enumerable.Range(0, 3).Select(i => $"{scheme}://etcd-{i}.etcd.default.svc.cluster.local:2379")];

        // The exporter fills in its own endpoints, and the paths of its own certificates.
        var exporterPaths = cluster.HasPodTls ? "export ETCDCTL_CACERT=/tls/ca.crt ETCDCTL_CERT=/tls/tls.crt ETCDCTL_KEY=/tls/tls.key" : "";
        await PasteBlocksAsync(cluster, EtcdctlBlock.All, text => cluster.PasteAsync(
            workstation,
            exporterPaths,
            text.Replace(ExampleEndpoints, string.Join(',', endpoints), StringComparison.Ordinal)
                .Replace("10.0.0.1:2379", endpoints[1], StringComparison.Ordinal)));

        await workstation.RunAsync("ls /var/tmp/etcd-before-compaction-*.db /var/backups/etcd/*.db");
        await workstation.WaitUntilAsync("! pgrep relay.pl");
        (await workstation.RunAsync($"cat {StatefulSetSetup.State}/calls")).Should().NotContain($"root:{cluster.Password}");
    }

    private static async Task PasteBlocksAsync(NodeCluster cluster, IEnumerable<EtcdctlBlock> blocks, Func<string, Task<PasteResult>> paste)
    {
        var node = cluster.Nodes[0];
        await cluster.EtcdctlAsync(node, "user add prober:secret");
        blocks.Select(block => block.Text).Should().HaveCountGreaterThan(15).And.Contain([Compact, Defragment, DisarmCorrupt]);

        foreach (var (page, text, setup) in blocks)
        {
            await cluster.EtcdctlAsync(node, "put /etcd-probe/test 1");
            await cluster.WaitUntilServingAsync(cluster.Nodes);
            var (memberId, check) = await ChooseMemberAsync(cluster, text);

            // An interactive shell reports only the status of a block's last line.
            var pasted = paste($"trap 'echo \"FAILED with $?\"' ERR\nMEMBER_ID={memberId}\n{setup}\n{EtcdctlBlock.EndWatch(text)}");

            if (text.Contains("etcdctl watch", StringComparison.Ordinal))
            {
                await PutUntilDoneAsync(cluster, pasted);
                (await pasted).Output.Should().Contain("PUT\n/etcd-probe/test")
                    .And.Contain("FAILED with 124", "the timeout ends the watch");
            }
            else
            {
                (await pasted.SucceedsAsync()).Should().NotContainAny(["FAILED", "Error"], "{0} has this block: {1}", page, text);
            }

            await node.WaitUntilAsync(check);
        }
    }

    /// <summary>Returns the member that a block acts on, and a command that succeeds once it has.</summary>
    private static async Task<(string Id, string Check)> ChooseMemberAsync(NodeCluster cluster, string block)
    {
        var node = cluster.Nodes[0];
        if (block.Contains("move-leader", StringComparison.Ordinal))
        {
            var statuses = await Task.WhenAll(cluster.Nodes.Select(member => cluster.EtcdctlAsync(member, "endpoint status")));
            var follower = statuses.First(status => status.Contains(", false, false, ", StringComparison.Ordinal)).Split(", ")[1];
            return (follower, $"{cluster.Etcdctl} endpoint status -w fields | grep -x \"\\\"Leader\\\" : $(printf %u 0x{follower})\"");
        }

        if (block.Contains("member remove", StringComparison.Ordinal))
        {
            await node.WaitUntilAsync($"{cluster.Etcdctl} member add failed-join --learner --peer-urls http://10.0.0.4:2380");
            await cluster.WaitUntilServingAsync(cluster.Nodes);
            var learner = await cluster.EtcdctlAsync(node, "member list | grep unstarted | cut -d, -f1");
            return (learner.Trim(), $"[ $({cluster.Etcdctl} member list | wc -l) = 3 ]");
        }

        return ("", "true");
    }

    private static async Task PutUntilDoneAsync(NodeCluster cluster, Task watch)
    {
        while (!watch.IsCompleted)
        {
            await cluster.EtcdctlAsync(cluster.Nodes[0], "put /etcd-probe/test 1; sleep 1");
        }
    }
}
