using System.Net;
using System.Text.RegularExpressions;
using EtcdProbeExporter.Harness.Etcd;
using EtcdProbeExporter.Harness.Exporter;
using EtcdProbeExporter.Harness.Nodes;
using EtcdProbeExporter.IntegrationTests.Support;
using static EtcdProbeExporter.IntegrationTests.Runbooks.RunbookProcedures;

namespace EtcdProbeExporter.IntegrationTests.Runbooks;

/// <summary>
/// Checks the log lines that the runbooks quote against real etcd, and the checks that protect a member from a procedure.
/// </summary>
public sealed class RunbookMemberTests
{
    [NodeFact]
    public async Task Member_that_cannot_start_logs_the_line_in_the_table()
    {
        await using var cluster = await NodeCluster.StartWithDefaultsAsync(EtcdRelease.UnderTest);
        var node = cluster.Nodes[0];
        await node.RunAsync("etcdctl put known original-value; etcdctl put other value");
        await node.StopEtcdAsync();
        await node.RunAsync("cp -a --sparse=always /var/lib/etcd/default /srv/intact");
        (string Cause, string Fault)[] cases =
        [
            ("The database file is damaged", "dd if=/dev/zero of=member/snap/db bs=4096 count=2 conv=notrunc"),
            ("The database file is damaged", "dd if=/dev/zero of=member/snap/db bs=4096 seek=2 count=20 conv=notrunc"),
            ("The WAL is damaged", "offset=$(grep -abom1 original-value member/wal/*.wal | cut -d: -f1); "
                + "printf X | dd of=$(echo member/wal/*.wal) bs=1 seek=$offset conv=notrunc"),
            ("wrong owner", "chown root member/snap/db"),
            ("wrong owner", "chown -R root ."),
            ("holds the port", "echo ETCD_LISTEN_PEER_URLS=http://localhost:2379 >/etc/default/etcd"),
            ("does not have the flag", "echo DAEMON_ARGS=--no-such-flag >/etc/default/etcd"),
            ("The disk is full", "mount -o remount,size=$(df -k --output=used . | tail -1 | tr -d ' ')k /var/lib"),
        ];

        foreach (var (cause, fault) in cases)
        {
            await node.RunAsync($": >/etc/default/etcd; cd /var/lib/etcd; rm -r default; cp -a /srv/intact default; cd default; {fault}");
            await StartAndExpectAsync(node, cause);
        }
    }

    [NodeFact]
    public async Task Member_that_cannot_join_logs_the_line_in_the_table_and_is_replaced()
    {
        const string Wipe = "rm -rf /var/lib/etcd/default";
        await using var cluster = await NodeCluster.StartAsync([NodeLayout.Debian, NodeLayout.Debian, NodeLayout.Debian]);
        var leader = await cluster.GetLeaderAsync();
        var node = cluster.Nodes.First(n => n != leader);
        var others = cluster.Nodes.Where(n => n != node).ToList();
        await cluster.EtcdctlAsync(node, "put known before");
        await node.StopEtcdAsync();

        (await leader.PasteAsync(ShowStatus).StopsAsync($"status of endpoint {node.Endpoint}")).Should().Contain($" {leader.Endpoint} ");
        await cluster.PasteAsync(leader, Restart).StopsAsync("STOP: this member is unhealthy");
        await cluster.PasteAsync(leader, $"MEMBER={leader.Name}", Replace).StopsAsync("STOP: this member is unhealthy");
        await node.RunAsync("mv /var/lib/etcd/default /srv/intact");
        await StartAndExpectAsync(node, "lost its data");
        await node.RunAsync(Wipe);
        await node.ConfigureAsync(("initial-cluster-state", "existing"));
        await StartAndExpectAsync(node, "lost its data");
        await node.RunAsync(Wipe);
        await node.ConfigureAsync(("initial-cluster", $"{node.Name}={node.PeerUrl},{leader.Name}={leader.PeerUrl}"));
        await StartAndExpectAsync(node, "differs from the member list");
        await node.RunAsync(Wipe);
        await node.ConfigureAsync(("initial-cluster", $"{node.Name}={node.PeerUrl}"), ("initial-cluster-state", "new"));
        await StartAndExpectAsync(node, "another cluster");
        await node.RunAsync($"{Wipe}; mv /srv/intact /var/lib/etcd/default");
        await leader.WaitUntilAsync($"etcdctl member remove $(etcdctl member list | grep {node.PeerUrl} | cut -d, -f1)");
        await StartAndExpectAsync(node, "was removed");
        await node.RunAsync(Wipe);
        await node.ConfigureAsync(("initial-cluster", string.Join(',', cluster.Nodes.Select(n => $"{n.Name}={n.PeerUrl}"))));
        await leader.WaitUntilAsync($"etcdctl member add {node.Name} --peer-urls {node.PeerUrl}");
        await cluster.WaitUntilServingAsync(others);
        await node.ConfigureAsync(("initial-cluster-state", "existing"));
        await cluster.PasteAsync(node, "etcd_check_data").SucceedsAsync();
        await node.ConfigureAsync(("initial-cluster-state", "new"));
        await node.PasteAsync(Start).StopsAsync("has no data, so it needs initial-cluster-state=existing");
        await StartAndExpectAsync(node, "was removed", "was added again");

        // The failed start left a database that has never joined a cluster, so giving it up needs no confirmation.
        await node.ConfigureAsync(("initial-cluster-state", "existing"));
        string[] replacement = [$"ETCDCTL_ENDPOINTS={string.Join(',', others.Select(n => n.Endpoint))}", $"MEMBER={node.Name}", Replace];
        await cluster.PasteAsync(node, replacement).SucceedsAsync();

        (await cluster.EtcdctlAsync(node, "get known")).Should().Be("known\nbefore\n");
        await Task.WhenAll(cluster.Nodes.Select(n => n.StopEtcdAsync()));
        await StartAndExpectAsync(node, "waiting for a quorum");
    }

    [NodeFact("openssl")]
    public async Task Peer_URLs_changed_to_https_log_the_line_in_the_table_and_work_once_the_member_list_has_them()
    {
        const string Certificate = "/etc/etcd/peer.crt";
        await using var cluster = await NodeCluster.StartAsync([NodeLayout.Debian, NodeLayout.Debian]);
        var (first, second) = (cluster.Nodes[0], cluster.Nodes[1]);
        await first.RunAsync($"""
            cd {SimulatedNode.SharedDirectory}
            openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=peer -keyout peer.key -out peer.crt \
              -addext subjectAltName=IP:{first.Address},IP:{second.Address}
            """);
        foreach (var node in cluster.Nodes)
        {
            await node.RunAsync($"install -o etcd -t /etc/etcd {SimulatedNode.SharedDirectory}/peer.*");
            await node.ConfigureAsync(
                ("peer-cert-file", Certificate), ("peer-key-file", "/etc/etcd/peer.key"), ("peer-trusted-ca-file", Certificate));
            await SetPeerUrlAsync(node, "https");
            await node.StopEtcdAsync();
        }

        await first.StartEtcdAsync();
        await StartAndExpectAsync(second, "from `http` to `https`");

        await Task.WhenAll(cluster.Nodes.Select(node => SetPeerUrlAsync(node, "http")));
        await Task.WhenAll(cluster.Nodes.Select(node => cluster.PasteAsync(node, "etcd_stop && etcd_start").SucceedsAsync()));
        await cluster.WaitUntilServingAsync(cluster.Nodes);
        foreach (var node in cluster.Nodes)
        {
            var id = $"$(etcdctl member list | grep {node.PeerUrl} | cut -d, -f1)";
            await node.RunAsync($"etcdctl member update {id} --peer-urls https://{node.Address}:2380");
            await SetPeerUrlAsync(node, "https");
            await cluster.PasteAsync(node, "etcd_stop && etcd_start").SucceedsAsync();
            await cluster.WaitUntilServingAsync(cluster.Nodes);
        }

        (await first.RunAsync("etcdctl member list")).Should().Contain("https://", Exactly.Twice());

        static Task SetPeerUrlAsync(SimulatedNode node, string scheme) => node.ConfigureAsync(
            ("listen-peer-urls", $"{scheme}://{node.Address}:2380"), ("initial-advertise-peer-urls", $"{scheme}://{node.Address}:2380"));
    }

    [NodeFact]
    public async Task Member_is_removed_only_once_it_is_gone_and_can_then_be_replaced()
    {
        await using var cluster = await NodeCluster.StartAsync([NodeLayout.Debian, NodeLayout.Debian, NodeLayout.Debian]);
        var leader = await cluster.GetLeaderAsync();
        var lost = cluster.Nodes.First(node => node != leader);
        var others = cluster.Nodes.Where(node => node != lost).ToList();
        string[] removal =
        [
            $"ETCDCTL_ENDPOINTS={string.Join(',', others.Select(node => node.Endpoint))}",
            NameLostMember.Replace("m1", lost.Name, StringComparison.Ordinal), RemoveLostMember,
        ];

        // etcdctl fails if any of a member's addresses does, even though another one responds.
        await lost.StopEtcdAsync();
        await lost.ConfigureAsync(("advertise-client-urls", $"http://{lost.Endpoint},http://127.0.0.1:1"));
        await lost.StartEtcdAsync();
        await cluster.WaitUntilServingAsync(lost);
        await cluster.PasteAsync(leader, removal).StopsAsync($"STOP: {lost.Name} still responds");

        await lost.StopEtcdAsync();
        await lost.RunAsync("rm -rf /var/lib/etcd/default");
        await lost.ConfigureAsync(("advertise-client-urls", $"http://{lost.Endpoint}"));

        (await cluster.PasteAsync(leader, removal).SucceedsAsync()).Should().Contain($"OK: {lost.Name} has been removed");
        await cluster.PasteAsync(leader, removal).StopsAsync("STOP: the member list must have exactly one member named");
        await cluster.ReplaceMemberAsync(lost, others);
    }

    /// <summary>The block can be pasted long after the member list was read, when the member has joined after all.</summary>
    [NodeFact]
    public async Task Member_that_has_started_is_not_removed_as_a_failed_join()
    {
        await using var cluster = await NodeCluster.StartAsync([NodeLayout.Debian]);
        var learner = await cluster.AddLearnerAsync();
        var id = await cluster.EtcdctlAsync(cluster.Nodes[0], $"member list | grep {learner.PeerUrl} | cut -d, -f1");
        var remove = ReadBlocks("EtcdMemberListMismatch").Single(block => block.Contains("member remove", StringComparison.Ordinal));

        var result = await cluster.Nodes[0].PasteAsync($"MEMBER_ID={id}{remove}");

        result.Succeeded.Should().BeFalse();
        (await cluster.EtcdctlAsync(cluster.Nodes[0], "member list")).Should().Contain(learner.PeerUrl);
    }

    [NodeFact("3.4", "3.5", "strace")]
    public async Task Slow_disk_logs_the_line_that_the_runbook_names_with_both_loggers()
    {
        foreach (var (release, line) in new[] { ("3.4", "sync duration of"), ("3.5", "slow fdatasync") })
        {
            await using var cluster = await NodeCluster.StartWithDefaultsAsync(EtcdRelease.Get(release));
            var node = cluster.Nodes[0];
            await node.RunAsync(
                "strace -f -p $(pgrep -x etcd) -e trace=fdatasync -e inject=fdatasync:delay_enter=1100000 </dev/null >/dev/null 2>&1 &");

            await node.WaitUntilAsync($"etcdctl put a b; {ReadRow("Platforms", "| systemd |")[0]} | grep -F '{line}'");

            ReadPage("Platforms").Should().Contain($"`{line}`");
        }
    }

    [NodeFact]
    public async Task Procedures_stop_if_the_settings_cannot_be_trusted()
    {
        await using var cluster = await NodeCluster.StartWithDefaultsAsync(EtcdRelease.UnderTest);
        var node = cluster.Nodes[0];
        await cluster.PasteAsync(node, NameMember, Replace).StopsAsync("STOP: there is no other voting member");

        await node.ConfigureAsync(("data-dir", "/srv/elsewhere"));
        (await cluster.PasteAsync(node).SucceedsAsync()).Should().Contain("data=/var/lib/etcd/default ", "the process takes precedence");
        await cluster.PasteAsync(node, NameMember, Replace).StopsAsync("STOP: etcd is not using /srv/elsewhere");

        await node.RunAsync("touch /run/node/no-unit");
        await cluster.PasteAsync(node, StopForRestore).StopsAsync("STOP: found no manifest and no unit");

        // A copy of sleep would not run as "etcd", because Rust coreutils select the utility by the file name.
        await node.RunAsync("rm /run/node/no-unit; cp /bin/bash /srv/etcd; /srv/etcd -c 'sleep 600 & wait' </dev/null >/dev/null 2>&1 &");
        await node.WaitUntilAsync("[ $(pgrep -cx etcd) = 2 ]");
        await cluster.PasteAsync(node, StopForRestore).StopsAsync("STOP: several etcd processes");
        await node.RunAsync("etcdctl get health; kill $(pgrep -xn etcd)");

        await node.StopEtcdAsync();
        foreach (var directory in new[] { "m1.etcd", "/srv/${DISK}/etcd" })
        {
            await node.ConfigureAsync(("data-dir", directory));
            await cluster.PasteAsync(node, RestoreVariables, Restore).StopsAsync("STOP: need absolute paths");
        }
    }

    [Fact]
    [Trait("Run", "quick")]
    public void Every_block_of_the_procedure_pages_is_known_to_the_tests()
    {
        var known = typeof(RunbookProcedures).GetProperties().Select(property => property.GetValue(null)).OfType<string>();

        Pages.SelectMany(ReadBlocks).Except(known).Should().BeEmpty();
    }

    /// <summary>
    /// The other tests paste the Markdown, but operators copy from the exporter, which adds guards to required variables.
    /// </summary>
    [EtcdFact]
    public async Task Exporter_serves_the_scripts_as_they_are_tested()
    {
        await using var etcd = await EtcdCluster.StartAsync(1);
        await using var exporter = await ExporterProcess.StartAsync(etcd);
        foreach (var page in Pages)
        {
            var text = WebUtility.HtmlDecode(Regex.Replace(await exporter.GetPageAsync($"/runbooks/{page}"), "<[^>]*>", ""));
            text = Regex.Replace(text, @"\$\{(\w+):\?\}", "$$$1");

            ReadBlocks(page).Where(block => block.Contains("\n  ", StringComparison.Ordinal))
                .Where(script => !script.Contains("export ETCDCTL_ENDPOINTS=", StringComparison.Ordinal))
                .Select(script => Regex.Replace(script, "(?<=^export KEY_PREFIX=).*", "/etcd-probe/"))
                .Where(script => !text.Contains(script, StringComparison.Ordinal)).Should().BeEmpty();
        }
    }

    /// <summary>Starts etcd, waits for one of the log lines in the table rows with these causes, and stops etcd.</summary>
    private static async Task StartAndExpectAsync(SimulatedNode node, params string[] causes)
    {
        var rows = ReadPage("MemberWillNotStart").Split("## Find the cause")[1].Split("\n## ")[0].Split('\n');
        var cells = causes.Select(cause => rows.Single(row => row.Contains(cause, StringComparison.Ordinal)).Split('|')[1]);
        var patterns = cells.SelectMany(cell => cell.Split('`').Where((_, i) => i % 2 == 1)).Select(line => $"-e '{line}'");
        await node.RunAsync($": >{node.Layout.LogFile}");
        await node.StartEtcdAsync();

        // Info lines are excluded because a healthy member logs them too.
        await node.WaitUntilAsync($"journalctl -u etcd | grep -av '\"level\":\"info\"' | grep -aF {string.Join(' ', patterns)}");
        await node.StopEtcdAsync();
    }
}
