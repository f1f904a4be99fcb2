using EtcdProbeExporter.Harness.Etcd;
using EtcdProbeExporter.Harness.Nodes;
using EtcdProbeExporter.IntegrationTests.Support;
using static EtcdProbeExporter.IntegrationTests.Runbooks.RunbookProcedures;

namespace EtcdProbeExporter.IntegrationTests.Runbooks;

/// <summary>
/// Pastes the generic procedures where OpenShift's operator manages etcd. The paths and the metrics proxy follow
/// bindata/etcd/pod.gotpl.yaml in openshift/cluster-etcd-operator. The operator itself does not run.
/// </summary>
public sealed class RunbookOpenShiftTests
{
    private const string Pointer = "STOP: an operator manages etcd here; see the runbook OpenShift";

    private const string Resources = "/etc/kubernetes/static-pod-resources";

    /// <summary>Prints the etcd processes, the raft index if etcd is running, and the files that a procedure could change.</summary>
    private const string PrintState = """
        pgrep -x etcd || true
        ! pgrep -xf /usr/bin/etcd || etcdctl endpoint status -w fields | grep RaftIndex
        find /etc/kubernetes /var/lib/etcd /var/tmp -printf '%p %i\n' | sort
        """;

    /// <summary>The blocks that change nothing, apart from a test lease. Any other block, including a new one, must stop.</summary>
    private static string[] HarmlessBlocks =>
    [
        Connect, LogIn, NameMember, NamePod, ShowUsage, ShowStatus, RestoreVariables, TestWrite, ShowCertificate, ShowAlarms, ShowHashes,
        NameSnapshotSource, NameSnapshot, CheckSnapshot, NameLostMember, ExporterFunction, ChooseSnapshot, ShowRevisions, CompareOldData,
        CheckApiServer, ShowWriters, CheckBeforeStart, SelectCluster, ShowSizesInUse, ShowPageFaults, ShowClusterIds,
        InspectChosenSnapshot, NameOldData, NameOldDataAndSnapshot,
    ];

    [NodeFact]
    public async Task Every_procedure_stops_on_a_node_and_changes_nothing_even_if_the_manifest_is_parked()
    {
        await using var cluster = await NodeCluster.StartWithDefaultsAsync(EtcdRelease.UnderTest);
        var node = cluster.Nodes[0];

        await node.RunAsync($$"""
            mkdir -p /etc/kubernetes/{manifests,pki} {{Resources}}/{etcd-pod-7,etcd-certs/secrets/etcd-all-certs}
            echo '{"kind":"Pod","metadata":{"name":"etcd","namespace":"openshift-etcd"} }' >/etc/kubernetes/manifests/etcd-pod.yaml
            touch /etc/kubernetes/manifests/kube-apiserver-pod.yaml
            etcd grpc-proxy start --endpoints 127.0.0.1:2379 --listen-addr 127.0.0.1:9977 --advertise-client-url '' \
              </dev/null >/dev/null 2>&1 &
            """);
        await node.WaitUntilAsync("etcdctl --endpoints 127.0.0.1:9977 get health");

        // After a restart of the member, the proxy has the lower process ID.
        await node.RunAsync("systemctl stop etcd");
        await node.StartEtcdAsync();
        await cluster.WaitUntilServingAsync(node);
        await node.RunAsync("etcdctl put known before; touch /run/node/no-unit; test $(pgrep -cx etcd) = 2");

        await AssertProceduresStopAsync(cluster);
        var findProcess = ReadPage("EtcdProbeSlowWrites").Split('\n').Single(line => line.StartsWith("pid=", StringComparison.Ordinal));
        (await node.RunAsync($"{findProcess}; echo $pid")).Should().Be(await node.RunAsync("cat /run/etcd.pid"), "the proxy is no member");

        await node.RunAsync($"{ReadRow("OpenShift", "| Stop |")[0]}; kill -KILL $(pgrep -x etcd)");
        await node.WaitUntilAsync("! pgrep -x etcd");
        await AssertProceduresStopAsync(cluster);

        await node.RunAsync($"{ReadRow("OpenShift", "| Start |")[0]}; test -s /etc/kubernetes/manifests/etcd-pod.yaml");
    }

    /// <summary>The container mounts one revision's resources at the node's path, and the certificates elsewhere.</summary>
    [NodeFact("curl")]
    public async Task NoSpace_is_fixed_in_the_etcdctl_container_but_a_backup_stops()
    {
        await using var cluster = await NodeCluster.StartAsync([NodeLayout.Debian]);
        var node = cluster.Nodes[0];
        await node.RunAsync($$"""
            mkdir -p {{Resources}}/configmaps /etc/kubernetes/static-pod-certs
            printf %0200000d 0 | etcdctl put /kubernetes.io/secrets/noisy/a
            curl -sf 127.0.0.1:2379/v3/maintenance/alarm -d '{"action": "ACTIVATE", "memberID": 1, "alarm": "NOSPACE"}'
            """);

        await node.PasteAsync(SaveDatabase).StopsAsync(Pointer);
        await node.PasteAsync(SaveSnapshot).StopsAsync(Pointer);
        await node.PasteAsync(TestWrite).StopsAsync("alarm:NOSPACE");
        (await node.PasteAsync(string.Join('\n', Compact, Defragment, DisarmNoSpace, TestWrite)).SucceedsAsync()).Should()
            .Contain("Finished defragmenting").And.NotContain("Snapshot saved", "the container may be read-only");
    }

    private static async Task AssertProceduresStopAsync(NodeCluster cluster)
    {
        var node = cluster.Nodes[0];
        var before = await node.RunAsync(PrintState);

        var procedures = Pages.SelectMany(ReadBlocks).Except(HarmlessBlocks).Except(StatefulSetProcedures);
        foreach (var block in procedures.Concat(["etcd_stop", "etcd_start"]))
        {
            // Loading the functions prints the pointer too, so only the output after the marker counts.
            var result = await cluster.PasteAsync(node, NameMember, RestoreVariables, "echo MARKER", block);

            result.Output.Split("MARKER\n")[^1].Trim().Split('\n').Should().AllBe(Pointer, "this block was pasted: {0}", block);
            result.Succeeded.Should().BeFalse("this block was pasted: {0}", block);
        }

        (await node.RunAsync(PrintState)).Should().Be(before);
    }
}
