using System.Text.RegularExpressions;
using EtcdProbeExporter.Harness;
using EtcdProbeExporter.Harness.Nodes;
using EtcdProbeExporter.IntegrationTests.Support;
using static EtcdProbeExporter.IntegrationTests.Runbooks.RunbookProcedures;

namespace EtcdProbeExporter.IntegrationTests.Runbooks;

/// <summary>Tests the checks before a start on nodes with unusual settings or a missing program.</summary>
public sealed class RunbookUnusualNodeTests
{
    [NodeFact]
    public async Task Member_with_two_peer_URLs_is_checked_and_started()
    {
        await using var cluster = await NodeCluster.StartAsync([NodeLayout.Debian]);
        var node = cluster.Nodes[0];
        await node.StopEtcdAsync();
        await node.ConfigureAsync(("initial-advertise-peer-urls", $"{node.PeerUrl},http://127.0.0.1:2380"));

        (await node.PasteAsync($"{Functions} 2>/dev/null\n{StartAmong(node)}").SucceedsAsync()).Should().Contain("OK to start");

        await cluster.WaitUntilServingAsync(node);
    }

    /// <summary>systemd expands the variables in ExecStart only when it starts the process, so <c>systemctl show</c> prints them.</summary>
    [NodeFact]
    public async Task Variables_in_the_unit_are_expanded_to_find_the_data()
    {
        await using var cluster = await NodeCluster.StartAsync([NodeLayout.Debian]);
        var node = cluster.Nodes[0];
        await node.StopEtcdAsync();
        await node.RunAsync("""
            sed -i 's|^ExecStart=.*|& --name $NODE --data-dir=${ROOT}/${INSTANCE}|' /etc/systemd/system/etcd.service
            printf '%s\n' Environment=ROOT=/var/lib/etcd Environment=INSTANCE=overridden >>/etc/systemd/system/etcd.service
            printf '%s\n' NODE=m1 'INSTANCE="default"' '# INSTANCE=old' >>/etc/default/etcd
            systemctl daemon-reload
            """);

        var output = await cluster.PasteAsync(node, "etcd_check_data").SucceedsAsync();

        output.Should().ContainAll("name=m1 ", $"data={node.Layout.DataDirectory} ", "OK to start");
    }

    [NodeFact]
    public async Task Unexpanded_variables_stop_a_start_only_if_they_hide_the_data_and_can_be_overridden()
    {
        await using var cluster = await NodeCluster.StartAsync([NodeLayout.Debian]);
        var node = cluster.Nodes[0];
        var load = $"export ETCDCTL_ENDPOINTS=127.0.0.1:2379\n{Functions} 2>/dev/null";
        await node.StopEtcdAsync();
        await node.ConfigureAsync(
            ("name", "${NAME}"),
            ("initial-advertise-peer-urls", "http://${ADDRESS}:2380"),
            ("cert-file", "${PKI}/server.crt"),
            ("peer-cert-file", "${PKI}/peer.crt"));

        (await node.PasteAsync($"{load}\netcd_check_data").SucceedsAsync()).Should().Contain("OK to start");
        (await node.PasteAsync($"{load}\netcd_check_restart").SucceedsAsync()).Should().Contain("its dates were not checked");

        await node.ConfigureAsync(("data-dir", "/var/lib/etcd/${NAME}"));
        var refusal = await node.PasteAsync($"{load}\netcd_check_data").StopsAsync("STOP: cannot locate etcd's data");
        await node.PasteAsync($"{load}\n{Regex.Match(refusal, @"SKIP_DATA_CHECK=\S+").Value}\netcd_check_data").SucceedsAsync();
    }

    /// <summary>The front proxy's CA stands for a client CA that differs from the peers' CA.</summary>
    [NodeFact(Requirements.Kubernetes)]
    public async Task Emptied_member_without_a_quorum_is_found_on_a_peer_port_with_another_CA()
    {
        const string UseOtherCa = """
            pki=/etc/kubernetes/pki
            export ETCDCTL_CACERT=$pki/front-proxy-ca.crt ETCDCTL_CERT=$pki/front-proxy-client.crt ETCDCTL_KEY=$pki/front-proxy-client.key
            """;
        await using var cluster = await NodeCluster.StartAsync([NodeLayout.Kubeadm, NodeLayout.Kubeadm, NodeLayout.Kubeadm]);
        var emptied = cluster.Nodes[0];
        var old = cluster.Nodes[1];
        await Task.WhenAll(cluster.Nodes.Select(node => node.StopEtcdAsync()));
        var afterPowerCut = await old.PasteAsync($"{UseOtherCa}\n{Functions}\netcd_check_data").SucceedsAsync();
        await emptied.RunAsync($"rm -r {emptied.Layout.DataDirectory}/member");
        await emptied.StartEtcdAsync();
        await emptied.WaitUntilAsync($"""
            cd /etc/kubernetes/pki/etcd
            curl --http1.1 -fm 2 --noproxy '*' --cacert ca.crt --cert peer.crt --key peer.key {emptied.PeerUrl}/members
            """);

        var refusal = await old.PasteAsync($"{UseOtherCa}\n{Start}").StopsAsync("STOP: m2 was not started");

        refusal.Should().Contain($"{emptied.Address}:2380 has no record");
        afterPowerCut.Should().Contain("no other member responds");
        (await old.PasteAsync($"{UseOtherCa}\netcd-probe-exporter check-data {old.Layout.DataDirectory}").SucceedsAsync()).Should()
            .Match("*no other member responds*: TLS: *", "the functions of 3.0.0 try the peer certificate after these words");
    }

    /// <summary>The manual of 2.0.0 restarts a member with these functions, and operators have copies of it.</summary>
    [NodeFact]
    public async Task Restart_with_etcd_start_leaves_the_member_running_if_the_binary_is_missing()
    {
        const string Block = "(set -e; etcd_find; etcd_check_node; etcd_check_others; etcd_stop; etcd_start; retry etcd_ready)";
        await using var cluster = await NodeCluster.StartAsync([NodeLayout.Debian]);
        var node = cluster.Nodes[0];
        await cluster.PasteAsync(node, Block).SucceedsAsync();
        await node.RunAsync("mount -t tmpfs tmpfs /usr/local/bin; mv /run/node/bin/etcd-probe-exporter /srv/");

        await cluster.PasteAsync(node, Block).StopsAsync("STOP: etcd-probe-exporter is missing");

        (await node.IsEtcdRunningAsync()).Should().BeTrue();
    }

    [NodeFact]
    public async Task Preflight_names_a_missing_openssl_only_if_the_member_has_a_peer_certificate()
    {
        const string HideOpenssl = """command() { [ "$2" != openssl ] && builtin command "$@"; }""";
        await using var cluster = await NodeCluster.StartAsync([NodeLayout.Debian]);
        var node = cluster.Nodes[0];
        await node.StopEtcdAsync();
        (await node.PasteAsync($"{HideOpenssl}\n{Preflight}").SucceedsAsync()).Should().Contain("OK: this node is prepared");

        await node.ConfigureAsync(("peer-cert-file", "/etc/etcd/peer.crt"));

        (await node.PasteAsync($"{HideOpenssl}\n{Preflight}").SucceedsAsync()).Should().Contain("openssl is missing").And.NotContain("OK");
    }
}
