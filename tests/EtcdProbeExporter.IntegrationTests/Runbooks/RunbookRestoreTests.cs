using System.Globalization;
using System.Text.RegularExpressions;
using EtcdProbeExporter.Harness;
using EtcdProbeExporter.Harness.Etcd;
using EtcdProbeExporter.Harness.Nodes;
using EtcdProbeExporter.IntegrationTests.Support;
using static EtcdProbeExporter.IntegrationTests.Runbooks.RunbookProcedures;

namespace EtcdProbeExporter.IntegrationTests.Runbooks;

/// <summary>Pastes the backup and restore procedures into shells on simulated nodes.</summary>
public sealed class RunbookRestoreTests
{
    private const string UseCopy = $"SNAPSHOT=$(ls {SimulatedNode.SharedDirectory}/*.copy)";

    /// <summary>Matches any report of success, except that for the snapshot's file.</summary>
    private const string Success = "OK: (?!the file has)";

    private const string ShareCopy = $"cp /var/tmp/*.copy {SimulatedNode.SharedDirectory}/";

    private const string ApiServerManifest = "/etc/kubernetes/manifests/kube-apiserver.yaml";

    private const string ReplaceAddresses = @"sed -i 's/10\.0\.0\./10.0.1./g'";

    /// <summary>The replaced nodes start first. If they missed the restored data, they would form an empty cluster.</summary>
    [NodeFact]
    [Trait("Run", "each-release")]
    public async Task Restore_from_a_survivor_keeps_the_data_on_every_systemd_layout_with_password_authentication()
    {
        await using var cluster = await NodeCluster.StartAsync([NodeLayout.Debian, NodeLayout.ConfigFile, NodeLayout.SeparateWal]);
        var survivor = cluster.Nodes[2];
        await cluster.EnableAuthenticationAsync();
        await cluster.EtcdctlAsync(survivor, "put known before");
        await cluster.Nodes[0].RunAsync("pkill -KILL -x etcd; rm -r /var/lib/etcd/default");
        await cluster.Nodes[1].RunAsync("pkill -KILL -x etcd; rm -r /srv/data/member");

        await cluster.PasteAsync(survivor, CopyDatabase).StopsAsync("STOP: etcd is still running");
        await cluster.PasteAsync(survivor, RestoreVariables, Restore).StopsAsync("STOP: etcd is still running");
        await Task.WhenAll(cluster.Nodes.Select(node => cluster.PasteAsync(node, StopForRestore).SucceedsAsync()));
        await cluster.PasteAsync(survivor, CopyDatabase, ShareCopy).SucceedsAsync();
        foreach (var node in cluster.Nodes)
        {
            await cluster.PasteAsync(node, RestoreVariables, UseCopy, Restore).SucceedsAsync();
        }

        await cluster.WaitUntilServingAsync(cluster.Nodes);
        foreach (var node in cluster.Nodes)
        {
            var output = await cluster.PasteAsync(node, UseCopy, VerifyRestore).SucceedsAsync();
            output.Should().Contain($"OK: 1 keys at revision {(EtcdRelease.IsOlderThan("3.5") ? "2" : "1000000002")};");
            (await cluster.EtcdctlAsync(node, "get known")).Should().Be("known\nbefore\n");
        }

        (await cluster.EtcdctlAsync(survivor, "put known after")).Should().StartWith("OK");
        (await cluster.EtcdctlAsync(survivor, "member list")).Should().ContainAll(cluster.Nodes.Select(n => $", {n.Name}, {n.PeerUrl}, "));
        await survivor.RunAsync("ls /var/lib/etcd/default/member.old-*/snap/db /srv/etcd/wal.old-*/*.wal /srv/etcd/wal/*.wal");
    }

    [NodeFact("3.4")]
    public async Task Backup_is_checked_and_restored_with_Debian_defaults_and_a_damaged_backup_changes_nothing()
    {
        const string OnlyMember = "INITIAL_CLUSTER=m1=http://localhost:2380";
        await using var cluster = await NodeCluster.StartWithDefaultsAsync(EtcdRelease.Get("3.4"));
        var node = cluster.Nodes[0];
        await node.RunAsync("etcdctl put known before");
        await cluster.PasteAsync(node, NameSnapshotSource, "ONE=127.0.0.1:2379", SaveSnapshot).SucceedsAsync();
        await node.RunAsync("""
            etcdctl put known after
            cd /var/tmp
            mv /var/backups/etcd/etcd-*.db snapshot.db
            head -c 8192 snapshot.db >truncated.db
            sed s/before/BEFORE/ snapshot.db >altered.db
            sha256sum *.db >sums
            """);
        await cluster.PasteAsync(node, NameSnapshot, CheckSnapshot).SucceedsAsync();
        await cluster.PasteAsync(node, "SNAPSHOT=/var/tmp/none.db", CheckSnapshot).StopsAsync("STOP: /var/tmp/none.db");
        await cluster.PasteAsync(node, StopForRestore).SucceedsAsync();

        foreach (var (file, error) in new[] { ("truncated.db", "snapshot missing hash"), ("altered.db", "expected sha256") })
        {
            await cluster.PasteAsync(node, $"SNAPSHOT=/var/tmp/{file}", CheckSnapshot).StopsAsync("STOP: the checksum is wrong");
            await cluster.PasteAsync(node, $"SNAPSHOT=/var/tmp/{file}", RestoreVariables, OnlyMember, Restore).StopsAsync(error);
        }

        await cluster.PasteAsync(node, OnlyMember, Restore).StopsAsync("STOP: SNAPSHOT is not a file");
        await cluster.PasteAsync(node, InspectSnapshot, RestoreVariables, Restore).StopsAsync("STOP: INITIAL_CLUSTER lacks m1=");
        (await node.IsEtcdRunningAsync()).Should().BeFalse();
        (await node.RunAsync("cd /var/tmp; sha256sum --quiet -c sums; ls /var/lib/etcd/default")).Should().Be("member\n");

        await cluster.PasteAsync(node, InspectSnapshot, RestoreVariables, OnlyMember, Restore).SucceedsAsync();
        await cluster.WaitUntilServingAsync(node);
        await cluster.PasteAsync(node, InspectSnapshot, VerifyRestore).SucceedsAsync();
        (await node.RunAsync("etcdctl get known")).Should().Be("known\nbefore\n");

        await node.StopEtcdAsync();
        await node.RunAsync("rm -r /var/lib/etcd/default");
        await node.StartEtcdAsync();
        await cluster.WaitUntilServingAsync(node);
        await node.RunAsync("etcdctl put /etcd-probe/cluster value");
        await cluster.PasteAsync(node, InspectSnapshot, VerifyRestore).StopsAsync("0 keys do not match the snapshot");
    }

    [NodeFact(Requirements.Kubernetes)]
    public async Task Rebooted_kubeadm_survivor_is_restored_alone_and_every_node_gets_its_member_and_API_server_back()
    {
        await using var cluster = await NodeCluster.StartAsync([NodeLayout.Kubeadm, NodeLayout.Kubeadm, NodeLayout.Kubeadm]);
        var survivor = cluster.Nodes[0];
        await cluster.EtcdctlAsync(survivor, "put known before");
        await Task.WhenAll(cluster.Nodes.Skip(1).Select(node => node.StopEtcdAsync()));
        await Task.WhenAll(cluster.Nodes.Select(node => node.CutOffKubeletAsync()));
        await survivor.StartContainerAsync("kube-apiserver");

        await Task.WhenAll(cluster.Nodes.Select(node => cluster.PasteAsync(node, StopForRestore).SucceedsAsync()));
        await Task.WhenAll(cluster.Nodes.Select(node => node.RunAsync($"test ! -e {ApiServerManifest}")));
        (await survivor.RunAsync("crictl ps -q --name kube-apiserver")).Should().BeEmpty("its caches must not outlive the restore");
        await cluster.PasteAsync(survivor, CopyDatabase, ShareCopy).SucceedsAsync();
        await cluster.PasteAsync(survivor, UseCopy, RestoreVariables, $"INITIAL_CLUSTER=m1={survivor.PeerUrl}", Restore).SucceedsAsync();
        await cluster.WaitUntilServingAsync(survivor);
        var output = await cluster.PasteAsync(survivor, UseCopy, VerifyRestore).SucceedsAsync();

        long.Parse(Regex.Match(output, @"OK: 1 keys at revision (\d+)").Groups[1].Value, CultureInfo.InvariantCulture).Should()
            .BeGreaterThan(1_000_000_000, "Kubernetes caches must not see the revision go back");
        (await cluster.EtcdctlAsync(survivor, "member list")).Trim().Split('\n').Should().ContainSingle();

        await cluster.ReplaceMemberAsync(cluster.Nodes[1], survivor);
        await cluster.ReplaceMemberAsync(cluster.Nodes[2], survivor);

        (await cluster.EtcdctlAsync(survivor, "member list")).Trim().Split('\n').Should().HaveCount(3)
            .And.OnlyContain(member => member.EndsWith(", false", StringComparison.Ordinal), "no learner is left");
        await Task.WhenAll(cluster.Nodes.Select(node => node.RunAsync($"test ! -e {ApiServerManifest}")));
        await Task.WhenAll(cluster.Nodes.Select(node => cluster.PasteAsync(node, StartApiServer).SucceedsAsync()));
        foreach (var node in cluster.Nodes)
        {
            (await cluster.EtcdctlAsync(node, "get known")).Should().Be("known\nbefore\n");
            (await node.RunAsync("ls /etc/kubernetes/manifests")).Should().Be("etcd.yaml\nkube-apiserver.yaml\n", "of {0}", node.Name);
        }

        await cluster.PasteAsync(survivor, TestWrite).SucceedsAsync();
    }

    [NodeFact]
    public async Task Systemd_members_with_new_addresses_are_restored_from_the_newest_copy()
    {
        await using var cluster = await NodeCluster.StartAsync([NodeLayout.Debian, NodeLayout.Debian, NodeLayout.Debian]);

        await RestoreAtNewAddressesAsync(cluster, $"{ReplaceAddresses} /etc/default/etcd");
    }

    [NodeFact(Requirements.Kubernetes)]
    public async Task Kubeadm_members_with_new_addresses_are_restored_with_new_certificates()
    {
        await using var cluster = await NodeCluster.StartAsync([NodeLayout.Kubeadm, NodeLayout.Kubeadm, NodeLayout.Kubeadm]);

        await RestoreAtNewAddressesAsync(cluster, $"""
            {ReplaceAddresses} /etc/kubernetes/etcd.yaml.stopped
            {ReissueCertificates}
            """);
    }

    /// <summary>Releases differ in whether a restore marks the revision as compacted.</summary>
    [NodeFact("curl")]
    [Trait("Run", "each-release")]
    public async Task Restore_of_a_snapshot_with_an_alarm_stops_until_the_alarm_is_cleared()
    {
        await using var cluster = await NodeCluster.StartAsync([NodeLayout.Debian]);
        var node = cluster.Nodes[0];
        string[] variables = [InspectSnapshot, RestoreVariables, $"INITIAL_CLUSTER=m1={node.PeerUrl}"];
        await node.RunAsync($"etcdctl put known before; mkdir /etc/kubernetes/manifests; touch {ApiServerManifest}");
        (string Alarm, string[] Remedy)[] cases = [("NOSPACE", [Compact, Defragment, DisarmNoSpace]), ("CORRUPT", [DisarmCorrupt])];

        foreach (var (alarm, remedy) in cases)
        {
            await node.RunAsync($$"""
                curl -sf 127.0.0.1:2379/v3/maintenance/alarm -d '{"action": "ACTIVATE", "memberID": 1, "alarm": "{{alarm}}"}'
                etcdctl snapshot save /var/tmp/snapshot.db
                """);
            await cluster.PasteAsync(node, StopForRestore).SucceedsAsync();
            (await cluster.PasteAsync(node, [.. variables, Restore]).SucceedsAsync()).Should().NotMatchRegex(Success);

            var output = await cluster.PasteAsync(node, [.. variables, VerifyRestore]).StopsAsync($"alarm:{alarm}");
            output += await cluster.PasteAsync(node, TestWrite).StopsAsync($"alarm:{alarm}");

            output.Should().NotMatchRegex(Success);
            await node.RunAsync($"test ! -e {ApiServerManifest}");
            await cluster.PasteAsync(node, [.. remedy, .. variables, VerifyRestore, TestWrite, StartApiServer]).SucceedsAsync();
            await node.RunAsync($"test -e {ApiServerManifest}; etcdctl put known after");
        }
    }

    /// <summary>The restored cluster has no alarm until its first write exceeds the quota.</summary>
    [NodeFact]
    public async Task Restore_of_a_snapshot_above_the_quota_stops_at_the_test_write()
    {
        await using var cluster = await NodeCluster.StartAsync([NodeLayout.Debian]);
        var node = cluster.Nodes[0];
        await node.RunAsync("printf %0500000d 0 | etcdctl put large; etcdctl snapshot save /var/tmp/snapshot.db");
        await node.ConfigureAsync(("quota-backend-bytes", "200000"));
        await cluster.PasteAsync(node, StopForRestore).SucceedsAsync();

        var output = await cluster
            .PasteAsync(node, InspectSnapshot, RestoreVariables, $"INITIAL_CLUSTER=m1={node.PeerUrl}", Restore, VerifyRestore)
            .StopsAsync("STOP: the cluster rejects writes");

        output.Should().Contain("database space exceeded").And.NotMatchRegex(Success);
    }

    /// <summary>Moves the nodes to another subnet after the first member has missed a write, and follows the runbook.</summary>
    private static async Task RestoreAtNewAddressesAsync(NodeCluster cluster, string changeSettings)
    {
        var first = cluster.Nodes[0];
        await cluster.EtcdctlAsync(first, "put known old");
        await first.StopEtcdAsync();
        await cluster.Nodes[1].WaitUntilAsync($"{cluster.Etcdctl} put known newest");
        await Task.WhenAll(cluster.Nodes.Select(node => node.RunAsync($"""
            ip address flush dev eth0
            ip address add 10.0.1.{node.Number}/24 dev eth0
            ip route replace default via 10.0.1.254
            """)));
        var logLines = ReadRow("MemberWillNotStart", "cannot connect to the peer address").Select(line => $"-e '{line}'");
        await cluster.Nodes[1].WaitUntilAsync($"grep -ahF {string.Join(' ', logLines)} {first.Layout.LogFile} | grep -F 10.0.0.");

        await Task.WhenAll(cluster.Nodes.Select(node => cluster.PasteAsync(node, PrepareRestore, StopForRestore).SucceedsAsync()));
        await Task.WhenAll(cluster.Nodes.Select(node => node.RunAsync(changeSettings)));
        var copies = await Task.WhenAll(cluster.Nodes.Select(node => cluster.PasteAsync(node, CopyDatabase, ShareCopy).SucceedsAsync()));
        var newest = copies.Select(output => Regex.Match(output, @"(?s)this data +(\d+).*OK: saved /var/tmp/(\S+)"))
            .MaxBy(match => long.Parse(match.Groups[1].Value, CultureInfo.InvariantCulture))!;
        var useNewest = $"SNAPSHOT={SimulatedNode.SharedDirectory}/{newest.Groups[2].Value}";
        var oldUrls = string.Join(',', cluster.Nodes.Select(node => $"{node.Name}={node.PeerUrl}"));
        var newUrls = oldUrls.Replace("10.0.0.", "10.0.1.", StringComparison.Ordinal);
        await cluster.PasteAsync(first, useNewest, RestoreVariables, $"INITIAL_CLUSTER={oldUrls}", Restore)
            .StopsAsync("STOP: INITIAL_CLUSTER lacks m1=");
        await Task.WhenAll(cluster.Nodes.Select(node =>
            cluster.PasteAsync(node, useNewest, RestoreVariables, $"INITIAL_CLUSTER={newUrls}", Restore).SucceedsAsync()));

        await cluster.WaitUntilServingAsync(cluster.Nodes);
        foreach (var node in cluster.Nodes)
        {
            await cluster.PasteAsync(node, useNewest, VerifyRestore).SucceedsAsync();
            (await cluster.EtcdctlAsync(node, $"--endpoints 10.0.1.{node.Number}:2379 get known")).Should().Be("known\nnewest\n");
        }

        (await cluster.EtcdctlAsync(first, "member list")).Should().NotContain("10.0.0.");
    }
}
