using EtcdProbeExporter.Harness.Nodes;
using EtcdProbeExporter.IntegrationTests.Support;
using static EtcdProbeExporter.IntegrationTests.Runbooks.RunbookProcedures;

namespace EtcdProbeExporter.IntegrationTests.Runbooks;

/// <summary>Pastes each block where it would do harm, and again once that reason is gone.</summary>
public sealed class RunbookHazardTests
{
    private const string PrintProcess = "pgrep -x etcd";

    private static readonly NodeLayout[] ThreeNodes = [NodeLayout.Debian, NodeLayout.Debian, NodeLayout.Debian];

    [NodeFact("curl", "strace")]
    public async Task Frozen_member_is_restarted_and_a_member_is_stopped_only_while_its_disk_hangs_and_the_others_have_a_quorum()
    {
        await using var cluster = await NodeCluster.StartAsync(ThreeNodes);
        var exporter = await NodeExporter.StartAsync(cluster.Nodes[0], cluster.Nodes);
        var leader = await cluster.GetLeaderAsync();
        var frozen = cluster.Nodes.First(node => node != leader);
        var hung = cluster.Nodes.Last(node => node != leader);

        await frozen.RunAsync($"kill -STOP $({PrintProcess})");
        await cluster.PasteAsync(leader, Stop).StopsAsync("STOP: a quorum needs 2 voting members, and the others have only 1 healthy");
        (await leader.IsEtcdRunningAsync()).Should().BeTrue();
        var restart = await exporter.FollowStepAsync($"^Check the process state and the log output of member {frozen.Name}");
        await restart.PasteAsync(frozen, restart.Blocks[0]).SucceedsAsync();
        await cluster.WaitUntilServingAsync(frozen);

        await hung.RunAsync($"""
            strace -f -qq -o /dev/null -e trace=fdatasync -e inject=fdatasync:delay_enter=600000000 -p $({PrintProcess}) &>/run/strace.log &
            echo $! >/run/strace.pid
            """);
        var moveClients = await exporter.FollowStepAsync($"blocks the WAL of member {hung.Name}");
        var stop = await ServedSection.OpenAsync(exporter, new Uri(moveClients.Url, "#stop-a-member"));
        var stopping = stop.PasteAsync(hung, stop.Blocks);

        // The process can exit only once its disk returns.
        await hung.WaitUntilAsync("test -e /etc/systemd/system/etcd.service.d/stopped-by-etcd_stop.conf");
        await hung.RunAsync("kill $(cat /run/strace.pid)");
        await stopping.SucceedsAsync();
        (await hung.IsEtcdRunningAsync()).Should().BeFalse();
        var start = await exporter.FollowStepAsync($"member {hung.Name}.*\"Start a member\"");
        await start.PasteAsync(hung, start.Blocks).SucceedsAsync();
        await hung.WaitUntilAsync("etcdctl put known after");

        await stop.PasteAsync(hung, stop.Blocks).StopsAsync("its disk does not hang now");
        (await hung.IsEtcdRunningAsync()).Should().BeTrue();
    }

    [NodeFact]
    [Trait("Run", "each-release")]
    public async Task Snapshot_and_defragmentation_stop_unless_the_volume_has_room_for_the_copy()
    {
        await using var cluster = await NodeCluster.StartAsync([NodeLayout.ConfigFile]);
        var node = cluster.Nodes[0];
        await node.RunAsync("""
            for key in a b c; do printf %01000000d 0 | etcdctl put $key; done
            etcdctl snapshot save /var/tmp/committed.db # A pending commit would need the space that the next line takes away.
            mount -o remount,size=$(($(df -k --output=used /srv/data | tail -1) + 1500))k /srv/data
            """);

        (await cluster.PasteAsync(node, DefragmentNode).StopsAsync("bytes free, and the copy needs")).Should().NotContain("Finished");
        foreach (var block in new[] { SaveDatabase, Compact })
        {
            await cluster.PasteAsync(node, "COPY_DIR=/srv/data", block).StopsAsync("STOP: the snapshot needs");
        }

        await node.RunAsync("mount -o remount,size=1g /srv/data");
        (await cluster.PasteAsync(node, DefragmentNode).SucceedsAsync()).Should().Contain("Finished defragmenting", Exactly.Once());
    }

    [NodeFact("faketime", "openssl")]
    public async Task Member_is_restarted_only_while_its_peer_certificate_is_valid()
    {
        const string Create = "openssl req -x509 -days 1 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=peer "
            + "-keyout /etc/etcd/peer.key -out /etc/etcd/peer.crt";
        await using var cluster = await NodeCluster.StartAsync([NodeLayout.Debian]);
        var node = cluster.Nodes[0];
        await node.RunAsync($"faketime -f -2d {Create}");
        await node.ConfigureAsync(("peer-cert-file", "/etc/etcd/peer.crt"), ("peer-key-file", "/etc/etcd/peer.key"));
        var process = await node.RunAsync(PrintProcess);

        foreach (var block in new[] { Restart, RestartUnchecked, Replace })
        {
            await cluster.PasteAsync(node, NameMember, block).StopsAsync("STOP: the peer certificate /etc/etcd/peer.crt has expired");
        }

        (await node.RunAsync(PrintProcess)).Should().Be(process);
        await node.RunAsync($"{Create}; chown etcd /etc/etcd/peer.*");
        (await cluster.PasteAsync(node, Restart, ShowPageFaults).SucceedsAsync()).Should().Contain("MAJFL", Exactly.Twice());
    }

    [NodeFact]
    [Trait("Run", "each-release")]
    public async Task During_a_split_brain_the_data_is_copied_and_the_other_blocks_change_nothing()
    {
        await using var cluster = await NodeCluster.StartAsync(ThreeNodes);
        var first = cluster.Nodes[0];
        var stray = cluster.Nodes[2];
        await first.RunAsync("etcdctl put known old; etcdctl put known before; etcdctl put other before");
        await stray.StopEtcdAsync();
        await stray.RunAsync($"rm -r {stray.Layout.DataDirectory}");
        await stray.ConfigureAsync(("initial-cluster", $"{stray.Name}={stray.PeerUrl}"), ("initial-cluster-token", "another"));
        await stray.StartEtcdAsync();
        await stray.WaitUntilAsync("etcdctl put stray value");
        await cluster.WaitUntilServingAsync(cluster.Nodes);
        var process = await first.RunAsync(PrintProcess);

        foreach (var block in new[] { Stop, Restart, Replace, RemoveLostMember, DefragmentNode })
        {
            await cluster.PasteAsync(first, NameMember, "LOST_MEMBER=m3", block).StopsAsync("STOP: the endpoints have different member");
        }

        await cluster.PasteAsync(first, Compact).StopsAsync("STOP: the members report different clusters");
        await cluster.PasteAsync(first, $"ETCDCTL_ENDPOINTS={stray.Endpoint}", Restart).StopsAsync("do not list m1");
        await cluster.PasteAsync(first, "ETCDCTL_ENDPOINTS=etcd1.invalid:2379", Start).StopsAsync("STOP: set ETCDCTL_ENDPOINTS");
        var running = await cluster.PasteAsync(first, CopyAndCompare).SucceedsAsync();
        await stray.StopEtcdAsync();
        var stopped = await cluster.PasteAsync(stray, CopyAndCompare).SucceedsAsync();

        running.Should().MatchRegex(@"this data .* 4 +2 +4\b", "its revision, keys and last put are shown");
        stopped.Should().MatchRegex(@"this data .* 2 +1 +2\b");
        (await first.RunAsync(PrintProcess)).Should().Be(process);
        await first.RunAsync("etcdctl get known --rev 2; grep before /var/tmp/etcd-m1-*/snapshot.db");
        await stray.RunAsync($"diff -r /var/tmp/etcd-m3-*/member {stray.Layout.DataDirectory}/member");
    }

    /// <summary>The older file is today's, without the version, and with an <c>etcd_start</c> that checks nothing.</summary>
    [NodeFact]
    public async Task Block_stops_before_its_first_change_if_the_node_has_older_functions_or_none()
    {
        const string File = "/usr/share/etcd-probe-exporter/etcd-functions.sh";
        await using var cluster = await NodeCluster.StartAsync([NodeLayout.Debian]);
        var node = cluster.Nodes[0];
        await node.RunAsync($$"""
            { grep -v ^etcd_functions_match {{File}}; echo 'etcd_start() { unit_start; }'; } >/srv/older.sh
            mount --bind /srv/older.sh {{File}}
            """);
        await node.StopEtcdAsync();
        string[] blocks = [Preflight, Stop, Restart, RestartUnchecked, Replace, RemoveLostMember, DefragmentNode, DefragmentLearner];

        foreach (var block in blocks.Concat([CopyAndCompare, Start, PrepareRestore]))
        {
            await cluster.PasteAsync(node, NameMember, block).StopsAsync("outdated; copy the file again");
        }

        await cluster.PasteAsync(node, PastedFunctions, Functions, Restart).StopsAsync("outdated; copy the file again");
        await node.RunAsync("mount -t tmpfs tmpfs /usr/share/etcd-probe-exporter");
        (await node.PasteAsync(Restart).StopsAsync("STOP: etcd-functions.sh is missing")).Should().NotContainAny("not found", "No such");
        (await node.IsEtcdRunningAsync()).Should().BeFalse();
        (await node.RunAsync("ls /etc/systemd/system /var/tmp")).Should().NotContain("etcd.service.d").And.NotContain("etcd-m1");
    }
}
