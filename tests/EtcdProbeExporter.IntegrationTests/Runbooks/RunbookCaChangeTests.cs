using EtcdProbeExporter.Harness;
using EtcdProbeExporter.Harness.Nodes;
using EtcdProbeExporter.IntegrationTests.Support;
using static EtcdProbeExporter.IntegrationTests.Runbooks.RunbookProcedures;

namespace EtcdProbeExporter.IntegrationTests.Runbooks;

/// <summary>
/// Follows "Change a CA" in the runbook EtcdCertificateExpiring after every member's CA, server and peer files were replaced at once.
/// kubeadm uses one CA file for clients and peers. The cluster's own etcdctl commands keep the API server's old certificate.
/// </summary>
public sealed class RunbookCaChangeTests
{
    private const string Pki = "/etc/kubernetes/pki/etcd";
    private const string OldPki = "/var/tmp/old";
    private const string NewPki = "/var/tmp/new";
    private const string TrustBoth = $"cat {OldPki}/ca.crt {NewPki}/ca.crt >{Pki}/ca.crt";
    private const string UseOldCertificate = $"ETCDCTL_CERT={OldPki}/healthcheck-client.crt ETCDCTL_KEY={OldPki}/healthcheck-client.key";

    /// <summary>
    /// Connects like a running API server, which has loaded only the old CA. "etcdctl watch" cannot play that role, because it exits
    /// if a stopping member ends its stream with an unknown error (isHaltErr in etcd's clientv3/client.go).
    /// </summary>
    private const string ReadAsOldClient = $"{UseOldCertificate} etcdctl --cacert {OldPki}/ca.crt get health";

    private const string ReadAsNewClient =
        $"etcdctl --cacert {Pki}/ca.crt --cert {NewPki}/healthcheck-client.crt --key {NewPki}/healthcheck-client.key get health";

    [NodeFact(Requirements.Kubernetes)]
    [Trait("Run", "each-release")]
    public async Task Members_load_the_new_CA_one_at_a_time_while_the_old_client_keeps_working()
    {
        await using var cluster = await NodeCluster.StartAsync([NodeLayout.Kubeadm, NodeLayout.Kubeadm, NodeLayout.Kubeadm]);
        var first = cluster.Nodes[0];
        await ReplaceCaAsync(cluster);
        await first.PasteAsync(ReadAsOldClient).StopsAsync("context deadline exceeded");
        await first.PasteAsync(ReadAsNewClient).StopsAsync("context deadline exceeded");
        await cluster.PasteAsync(first, Restart).StopsAsync("STOP: cannot list the members");

        await RunOnAllAsync(cluster, $"{TrustBoth}; cp {OldPki}/server.* {OldPki}/peer.* {Pki}");
        foreach (var node in cluster.Nodes)
        {
            await cluster.PasteAsync(node, UseOldCertificate, Restart).SucceedsAsync();
            await Task.WhenAll(cluster.Nodes.Select(member => member.WaitUntilAsync(ReadAsOldClient)));
        }

        await RunOnAllAsync(cluster, $"cp {NewPki}/server.* {NewPki}/peer.* {Pki}");

        // Only a restart makes the member use its new peer certificate.
        await cluster.PasteAsync(first, Restart).SucceedsAsync();
        await cluster.WaitUntilServingAsync(cluster.Nodes);
        await Task.WhenAll(cluster.Nodes.Select(node => node.WaitUntilAsync(ReadAsNewClient)));
    }

    [NodeFact(Requirements.Kubernetes, "curl")]
    public async Task Without_the_old_keys_the_cluster_serves_again_once_a_majority_has_restarted()
    {
        const string Healthy = "curl -s http://127.0.0.1:2381/health | grep '\"health\":\"true\"'";
        await using var cluster = await NodeCluster.StartAsync([NodeLayout.Kubeadm, NodeLayout.Kubeadm, NodeLayout.Kubeadm]);
        await ReplaceCaAsync(cluster);
        var first = cluster.Nodes[0];
        await RunOnAllAsync(cluster, $"{TrustBoth}; {Healthy}");

        await cluster.PasteAsync(first, RestartUnchecked).SucceedsAsync();
        await first.WaitUntilAsync($"grep -F 'remote error: tls' {first.Layout.LogFile}");
        await cluster.WaitUntilServingAsync(cluster.Nodes.Skip(1));
        await cluster.PasteAsync(cluster.Nodes[1], UseOldCertificate, Restart).StopsAsync("STOP: this member is unhealthy");

        await cluster.PasteAsync(cluster.Nodes[1], RestartUnchecked).SucceedsAsync();
        await cluster.WaitUntilServingAsync(cluster.Nodes.Take(2));
        await cluster.PasteAsync(cluster.Nodes[2], RestartUnchecked).SucceedsAsync();

        await cluster.WaitUntilServingAsync(cluster.Nodes);
        await Task.WhenAll(cluster.Nodes.Select(node => node.WaitUntilAsync(ReadAsNewClient)));
    }

    /// <summary>The first node creates the new CA, and the others copy it.</summary>
    private static async Task ReplaceCaAsync(NodeCluster cluster)
    {
        const string Shared = $"{SimulatedNode.SharedDirectory}/new";
        foreach (var node in cluster.Nodes)
        {
            await node.RunAsync($"""
                cp -a {Pki} {OldPki}
                rm {Pki}/*
                [ ! -e {Shared} ] || cp {Shared}/ca.* {Pki}
                for name in ca server peer healthcheck-client; do
                  kubeadm init phase certs etcd-$name --config {NodeCluster.KubeadmConfig}
                done
                cp -a {Pki} {NewPki}
                [ -e {Shared} ] || cp -a {Pki} {Shared}
                """);
        }
    }

    private static Task<string[]> RunOnAllAsync(NodeCluster cluster, string script) =>
        Task.WhenAll(cluster.Nodes.Select(node => node.RunAsync(script)));
}
