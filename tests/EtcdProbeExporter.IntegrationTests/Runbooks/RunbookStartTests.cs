using System.Text.RegularExpressions;
using EtcdProbeExporter.Harness;
using EtcdProbeExporter.Harness.Nodes;
using EtcdProbeExporter.IntegrationTests.Support;
using static EtcdProbeExporter.IntegrationTests.Runbooks.RunbookProcedures;

namespace EtcdProbeExporter.IntegrationTests.Runbooks;

/// <summary>Tests how the runbooks tell that a member must not start, and that their blocks then leave it and its data alone.</summary>
public sealed class RunbookStartTests
{
    private const string Forced = "STOP: force-new-cluster is enabled";

    private const string Kill = "kill -KILL $(pgrep -x etcd); while pgrep -x etcd; do sleep 0.1; done";

    /// <summary>What precedes the cluster ID in the log output of each of etcd's loggers.</summary>
    private static readonly string[] LogPrefixes = ["cluster-id", "in cluster"];

    private static readonly NodeLayout[] ThreeNodes = [NodeLayout.Debian, NodeLayout.Debian, NodeLayout.Debian];

    /// <summary>A member that restarted without a quorum serves nothing on its client port, and a login needs a quorum.</summary>
    [NodeFact("curl")]
    [Trait("Run", "each-release")]
    public async Task One_paste_starts_a_dead_member_ends_a_lost_quorum_and_starts_each_member_after_a_power_cut()
    {
        await using var cluster = await NodeCluster.StartAsync([NodeLayout.Debian, NodeLayout.ConfigFile, NodeLayout.SeparateWal]);
        var dead = cluster.Nodes[2];
        await cluster.EtcdctlAsync(dead, "put known before");
        var exporter = await NodeExporter.StartAsync(cluster.Nodes[0], cluster.Nodes);

        await dead.RunAsync(Kill);
        var start = await exporter.FollowStepAsync("^Read the last log lines of member m3");
        (await start.PasteAsync(dead, start.Blocks).SucceedsAsync()).Should().Contain("OK to start");
        await exporter.WaitUntilHealthyAsync();

        await Task.WhenAll(cluster.Nodes.Skip(1).Select(node => node.RunAsync(Kill)));
        await Condition.EventuallyAsync(
            exporter.GetStatusAsync, status => (bool?)status["writable"] == false, Condition.Deadline, "the quorum is lost");
        start = await exporter.FollowStepAsync("^Read the last log lines of member m[23]");
        var named = cluster.Nodes.Single(node => start.Url.Query.Contains(node.Address, StringComparison.Ordinal));
        await start.PasteAsync(named, start.Blocks).SucceedsAsync();
        SimulatedNode[] running = [cluster.Nodes[0], named];
        await cluster.WaitUntilServingAsync(running);
        await exporter.StopAsync();

        await cluster.EnableAuthenticationAsync();
        await Task.WhenAll(running.Select(node => node.RunAsync(Kill)));
        foreach (var node in running)
        {
            await cluster.PasteAsync(node, Start).SucceedsAsync();
        }

        await cluster.WaitUntilServingAsync(running);
        var last = cluster.Nodes.Except(running).Single();
        var logIn = Regex.Match(await last.PasteAsync(Start).StopsAsync("rejects the login"), "read -rsp .*").Value;
        (await last.PasteAsync($"{{ {logIn}; }} <<<{cluster.Password}\n{Start}").SucceedsAsync()).Should().Contain("OK to start: ");
        await cluster.WaitUntilServingAsync(cluster.Nodes);
        await last.PasteAsync(Restart).StopsAsync(logIn);
        (await cluster.EtcdctlAsync(dead, "get known")).Should().Be("known\nbefore\n");
    }

    [NodeFact(Requirements.Kubernetes)]
    public async Task One_paste_ends_a_lost_quorum_on_kubeadm_even_with_a_rejected_certificate_and_then_maintains_the_member()
    {
        const string UseOtherCertificate =
            "export ETCDCTL_CERT=/etc/kubernetes/pki/front-proxy-client.crt ETCDCTL_KEY=/etc/kubernetes/pki/front-proxy-client.key";
        await using var cluster = await NodeCluster.StartAsync([NodeLayout.Kubeadm, NodeLayout.Kubeadm, NodeLayout.Kubeadm]);
        await Task.WhenAll(cluster.Nodes.Skip(1).Select(node => node.StopEtcdAsync()));

        var fresh = await cluster.Nodes[1].PasteAsync(Start).SucceedsAsync();
        await cluster.WaitUntilServingAsync(cluster.Nodes.Take(2));
        var rejected = await cluster.Nodes[2].PasteAsync($"{UseOtherCertificate}\n{Start}").SucceedsAsync();

        await cluster.WaitUntilServingAsync(cluster.Nodes);
        fresh.Should().Contain("OK to start");
        rejected.Should().Contain("OK to start");
        foreach (var block in new[] { DefragmentNode, CopyAndCompare, Restart })
        {
            await cluster.Nodes[2].PasteAsync(block).SucceedsAsync();
        }
    }

    [NodeFact]
    public async Task Start_finds_the_binary_behind_the_function_and_outside_the_path_or_says_how_to_go_on()
    {
        await using var cluster = await NodeCluster.StartAsync([NodeLayout.Debian]);
        var node = cluster.Nodes[0];
        var start = $"{ExporterFunction}\n{StartAmong(node)}";
        await node.RunAsync("mount -t tmpfs tmpfs /usr/local/bin; mv /run/node/bin/etcd-probe-exporter /srv/");

        // A member that serves needs no check of its data.
        await cluster.PasteAsync(node, Restart).SucceedsAsync();
        await node.StopEtcdAsync();
        var missing = await node.PasteAsync(start).StopsAsync("Copy the binary from the release archive");
        await node.RunAsync("printf '#!/bin/sh\\necho an older release' | install /dev/stdin /usr/local/bin/etcd-probe-exporter");
        await node.PasteAsync(start).StopsAsync("has no check-data command");
        (await node.IsEtcdRunningAsync()).Should().BeFalse();

        await node.PasteAsync($"{Regex.Match(missing, @"SKIP_DATA_CHECK=\w+").Value}\n{start}").SucceedsAsync();
        await cluster.WaitUntilServingAsync(node);
        await node.StopEtcdAsync();
        await node.RunAsync("mv /srv/etcd-probe-exporter /usr/local/bin/");
        (await node.PasteAsync(start).SucceedsAsync()).Should().Contain("OK to start");
    }

    [NodeFact]
    public Task Force_new_cluster_in_the_unit_or_its_variables_stops_every_start() => AssertForcedStartsStopAsync(
        NodeLayout.Debian,
        "/etc/default/etcd /etc/systemd/system/etcd.service",
        """echo 'DAEMON_ARGS="--force-new-cluster"' >>/etc/default/etcd""",
        """echo 'DAEMON_ARGS="-force-new-cluster --snapshot-count 5000"' >>/etc/default/etcd""",
        """printf '%s\n' 'DAEMON_ARGS="--snapshot-count 5000' '  --force-new-cluster"' >>/etc/default/etcd""",
        """echo 'DAEMON_ARGS="--force-new-cluster false"' >>/etc/default/etcd""",
        "echo ETCD_FORCE_NEW_CLUSTER=1 >>/etc/default/etcd",
        "echo Environment=ETCD_FORCE_NEW_CLUSTER=True >>/etc/systemd/system/etcd.service");

    [NodeFact]
    public Task Force_new_cluster_in_the_configuration_file_stops_every_start() =>
        AssertForcedStartsStopAsync(NodeLayout.ConfigFile, "/etc/etcd/etcd.yml", "echo 'force-new-cluster: true' >>/etc/etcd/etcd.yml");

    [NodeFact]
    public async Task Force_new_cluster_passes_only_in_a_comment_or_if_it_is_plainly_false()
    {
        const string ConfigurationFile = "/etc/etcd/etcd.yml";
        await using var cluster = await NodeCluster.StartAsync([NodeLayout.ConfigFile]);
        var node = cluster.Nodes[0];
        await node.StopEtcdAsync();
        string[] harmless =
        [
            "force-new-cluster: false", "force-new-cluster: 'false' # never force-new-cluster: true", "  # force-new-cluster: true",
            """{"force-new-cluster" : false}""",
        ];
        string[] harmful =
        [
            """{"name": "a #b", "force-new-cluster": true}""", "force-new-cluster:\n  true", "force-new-cluster: *enabled",
            "force-new-cluster: false\nforce-new-cluster: yes",
        ];

        foreach (var text in harmless)
        {
            await CheckAsync(text).SucceedsAsync();
        }

        foreach (var text in harmful)
        {
            await CheckAsync(text).StopsAsync(Forced);
        }

        await cluster.PasteAsync(node, $"rm {ConfigurationFile}", "etcd_check_not_forced").StopsAsync("STOP: cannot read etcd's settings");

        Task<PasteResult> CheckAsync(string text) =>
            node.PasteAsync($"cat >{ConfigurationFile} <<'END'\n{text}\nEND\n{Functions} 2>/dev/null\netcd_check_not_forced");
    }

    [NodeFact(Requirements.Kubernetes)]
    public Task Force_new_cluster_in_the_manifest_stops_every_start() => AssertForcedStartsStopAsync(
        NodeLayout.Kubeadm,
        "/etc/kubernetes/etcd.yaml.stopped",
        @"sed -i '/^    - etcd$/a\    - --force-new-cluster' /etc/kubernetes/etcd.yaml.stopped",
        """sed -i '/^    image:/i\    env:\n    - name: ETCD_FORCE_NEW_CLUSTER\n      value: "true"' /etc/kubernetes/etcd.yaml.stopped""");

    [NodeFact]
    [Trait("Run", "each-release")]
    public async Task Members_that_a_forced_member_evicted_are_started_with_their_newer_data_and_it_is_replaced()
    {
        await using var cluster = await NodeCluster.StartAsync(ThreeNodes);
        var forced = cluster.Nodes[2];
        var others = cluster.Nodes.Take(2).ToList();
        await forced.StopEtcdAsync();
        await others[0].WaitUntilAsync("etcdctl put known newer");
        await forced.ConfigureAsync(("force-new-cluster", "true"));
        await forced.StartEtcdAsync();
        var row = ReadRow("MemberWillNotStart", "on all members but one");
        await Task.WhenAll(others.Select(node => node.WaitUntilAsync($"! pgrep -x etcd && journalctl -u etcd | grep -aF '{row[0]}'")));
        await forced.WaitUntilAsync($"journalctl -u etcd | grep -aF '{row[2]}'");

        await cluster.PasteAsync(forced, "etcd_stop").SucceedsAsync();
        await Task.WhenAll(others.Select(node => cluster.PasteAsync(node, Start).SucceedsAsync()));
        await cluster.WaitUntilServingAsync(others);
        await cluster.PasteAsync(forced, "MEMBER=m3", Replace).StopsAsync(Forced);
        await forced.RunAsync("sed -i /FORCE_NEW_CLUSTER/d /etc/default/etcd");
        await cluster.ReplaceMemberAsync(forced, others);

        (await forced.RunAsync("etcdctl get known")).Should().Be("known\nnewer\n");
    }

    [NodeFact]
    public async Task Checks_before_a_start_show_the_keys_and_the_cluster_ID_without_a_quorum()
    {
        await using var cluster = await NodeCluster.StartAsync(ThreeNodes);
        var running = cluster.Nodes[0];
        await cluster.EtcdctlAsync(running, "put known before");
        await Task.WhenAll(cluster.Nodes.Skip(1).Select(node => node.StopEtcdAsync()));

        // Only the member list needs a quorum.
        var output = await cluster.PasteAsync(running, $"{CheckBeforeStart.TrimEnd()} || true").SucceedsAsync();

        output.Should().Contain("\"Count\" : 1").And.MatchRegex(@"cluster ID [0-9a-f]{8,}");
    }

    /// <summary>The probes' own puts take the emptied members past the survivor's revision within a minute.</summary>
    [NodeFact]
    [Trait("Run", "each-release")]
    public async Task Survivor_of_an_emptied_majority_is_not_started_and_is_replaced_only_if_its_data_is_given_up()
    {
        await using var cluster = await NodeCluster.StartAsync(ThreeNodes);
        var survivor = cluster.Nodes[0];
        var emptied = cluster.Nodes.Skip(1).ToList();
        await survivor.RunAsync("for key in a b c; do etcdctl put $key before; done");
        await survivor.StopEtcdAsync();
        await cluster.WaitUntilServingAsync(emptied);

        var intact = await cluster.PasteAsync(survivor, CheckBeforeStart).SucceedsAsync();
        intact.Should().ContainAll($"http://{survivor.Endpoint}", "\"Count\" : 3");
        var clusterId = Regex.Match(intact, @"cluster ID (\w+)").Groups[1].Value;
        var prefixes = string.Join('|', LogPrefixes);
        ReadPage("MemberWillNotStart").Should().ContainAll(LogPrefixes.Select(prefix => $"`{prefix}`"));
        (await survivor.RunAsync("journalctl -u etcd")).Should().MatchRegex($@"({prefixes})\W+{clusterId}\b");

        await Task.WhenAll(emptied.Select(node => node.StopEtcdAsync()));
        await Task.WhenAll(emptied.Select(node => node.RunAsync($"rm -r {node.Layout.DataDirectory}; {node.Layout.StartCommand}")));
        await cluster.WaitUntilServingAsync(emptied);
        await emptied[0].RunAsync("for i in $(seq 5); do etcdctl put /etcd-probe/cluster $i; done");
        await survivor.ConfigureAsync(("initial-cluster-state", "existing"));
        string[] replacement = [$"ETCDCTL_ENDPOINTS={emptied[0].Endpoint}", NameMember, Replace];

        (await cluster.PasteAsync(survivor, CheckBeforeStart).SucceedsAsync()).Should()
            .Contain("\"Count\" : 1").And.NotContain($"http://{survivor.Endpoint}");
        foreach (var block in new[] { Start, Restart, RestartUnchecked })
        {
            (await cluster.PasteAsync(survivor, "SKIP_DATA_CHECK=m2", block).StopsAsync("STOP: m1 was not started")).Should()
                .ContainAll("Do not start", "EtcdDataRolledBack");
        }

        var output = await cluster.PasteAsync(survivor, ["DISCARD_MEMBER=m2", .. replacement]).StopsAsync("STOP: m1 may hold data");

        output.Should().Contain("this data", "the summary precedes the confirmation").And.NotContainAny("Do not start", "Follow");
        (await survivor.IsEtcdRunningAsync()).Should().BeFalse();
        (await survivor.RunAsync($"ls {survivor.Layout.DataDirectory}")).Should().Be("member\n");
        await cluster.PasteAsync(survivor, [Regex.Match(output, @"DISCARD_MEMBER=\w+").Value, .. replacement]).SucceedsAsync();
    }

    /// <param name="files">The files that the edits change.</param>
    /// <param name="edits">The commands that each enable force-new-cluster.</param>
    private static async Task AssertForcedStartsStopAsync(NodeLayout layout, string files, params string[] edits)
    {
        await using var cluster = await NodeCluster.StartAsync([layout]);
        var node = cluster.Nodes[0];
        await cluster.EtcdctlAsync(node, "put known before");
        await cluster.EtcdctlAsync(node, "snapshot save /var/tmp/snapshot.db");
        await node.StopEtcdAsync();
        await node.RunAsync($"tar -cPf /var/tmp/settings.tar {files}");
        string[] restore = [NameSnapshot, RestoreVariables, $"INITIAL_CLUSTER=m1={node.PeerUrl}", Restore];

        foreach (var edit in edits)
        {
            await node.RunAsync(edit);
            await cluster.PasteAsync(node, "SKIP_DATA_CHECK=m1", Start).StopsAsync(Forced);
            await cluster.PasteAsync(node, NameMember, Replace).StopsAsync(Forced);
            await cluster.PasteAsync(node, restore).StopsAsync(Forced);
            await node.RunAsync("tar -xPf /var/tmp/settings.tar");
        }

        (await node.IsEtcdRunningAsync()).Should().BeFalse();
        (await node.RunAsync($"ls {layout.DataDirectory}")).Should().Be("member\n");
        await node.ConfigureAsync(("force-new-cluster", "false"));
        await cluster.PasteAsync(node, StartAmong(node)).SucceedsAsync();
        await cluster.WaitUntilServingAsync(node);
    }
}
