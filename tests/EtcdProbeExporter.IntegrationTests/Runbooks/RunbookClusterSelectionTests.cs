using System.Net;
using System.Text.RegularExpressions;
using EtcdProbeExporter.Harness.Nodes;
using EtcdProbeExporter.IntegrationTests.Support;
using static EtcdProbeExporter.IntegrationTests.Runbooks.RunbookProcedures;

namespace EtcdProbeExporter.IntegrationTests.Runbooks;

/// <summary>
/// Pastes what the exporter prints for a cluster whose members it cannot fill in. The reader's node runs an unrelated etcd on the default
/// port, which no command may reach.
/// </summary>
public sealed class RunbookClusterSelectionTests
{
    private const string Configuration = """
        clusters:
        - { name: full, endpoints: [10.0.0.1:2379], discover: true }
        - { name: other, endpoints: [127.0.0.1:2379], discover: true }
        """;

    private const string ConfigurationFlag = "--config.file /var/tmp/clusters.yml";

    private const string UnrelatedEndpoint = "127.0.0.1:2379";

    [NodeFact]
    public async Task Neither_a_new_nor_a_connected_shell_compacts_the_etcd_on_the_default_port()
    {
        const string Connected = $"export ETCDCTL_ENDPOINTS={UnrelatedEndpoint}";
        (string Connection, string Runbook)[] cases =
            [("", "EtcdAlarmNoSpace"), (Connected, "EtcdAlarmNoSpace"), (Connected, "EtcdDatabaseQuotaLow"), (Connected, "DatabaseSpace")];
        await using var cluster = await NodeCluster.StartAsync([NodeLayout.Debian]);
        var reader = await AddReaderAsync(cluster);
        foreach (var (connection, runbook) in cases)
        {
            var page = await PrintAsync(reader, runbook, "full", connection);

            var result = await reader.PasteAsync(string.Join('\n', connection, GetPrintedBlock(page), Compact));

            (await reader.PasteAsync("etcdctl get known --rev 2")).Output.Should()
                .EndWith("known\nold\n", "the history must be intact, and the paste printed {0}", result.Output);
            result.Output.Should().Contain("STOP: ");
            result.Succeeded.Should().BeFalse();
        }
    }

    [NodeFact]
    public async Task Backup_does_not_use_the_member_of_an_earlier_paste()
    {
        await using var cluster = await NodeCluster.StartAsync([NodeLayout.Debian]);
        var node = cluster.Nodes[0];
        var page = await node.RunAsync("etcd-probe-exporter runbook EtcdBackupOld");

        await node.PasteAsync(string.Join('\n', $"export ONE={UnrelatedEndpoint}", GetPrintedBlock(page), SaveSnapshot))
            .StopsAsync("STOP: set ONE");
    }

    [NodeFact]
    public async Task Members_listed_for_one_cluster_are_not_used_for_another()
    {
        await using var cluster = await NodeCluster.StartAsync([NodeLayout.Debian]);
        var reader = await AddReaderAsync(cluster);
        var other = await PrintAsync(reader, "EtcdQuorumLost", "other");
        var full = await PrintAsync(reader, "EtcdQuorumLost", "full");
        var assignment = Regex.Match(other, @"`(\w+=)`").Groups[1].Value;

        var result = await reader.PasteAsync(
            string.Join('\n', assignment + UnrelatedEndpoint, GetPrintedBlock(other), "echo MARKER", GetPrintedBlock(full)));

        var outputs = result.Output.Split("MARKER\n");
        outputs[0].Should().Contain($" {UnrelatedEndpoint} ").And.NotContain("STOP: ");
        outputs[1].Should().Contain("STOP: ").And.NotContain(UnrelatedEndpoint);
    }

    /// <summary>A reader forwards the same port to one installation after another, and both use the default name.</summary>
    [NodeFact("curl")]
    public async Task Members_listed_for_one_installation_are_not_used_for_another_at_the_same_URL()
    {
        await using var cluster = await NodeCluster.StartAsync([NodeLayout.Debian]);
        var node = cluster.Nodes[0];
        var variables = new List<string>();
        foreach (var seed in new[] { "127.0.0.1:1", "127.0.0.1:2" })
        {
            await node.RunAsync($"echo 'clusters: [{{ name: full, endpoints: [{seed}], discover: true }}]' >/var/tmp/clusters.yml");
            await node.RunAsync($"etcd-probe-exporter {ConfigurationFlag} </dev/null >/var/tmp/exporter.log 2>&1 & echo $! >/var/tmp/pid");
            await node.WaitUntilAsync("curl -sf 127.0.0.1:10379/-/ready");
            variables.Add(Regex.Match(await FetchAsync(node, "EtcdQuorumLost"), @"<code>(\w+)=</code>").Groups[1].Value);
            await node.RunAsync("kill -9 $(cat /var/tmp/pid)");
            await node.WaitUntilAsync("! curl -s 127.0.0.1:10379/-/ready");
        }

        variables.Should().OnlyHaveUniqueItems().And.AllSatisfy(variable => variable.Should().StartWith("MEMBERS_"));
    }

    /// <summary>The exporter starts while its only seed is down, so it never learns the members.</summary>
    [NodeFact("curl")]
    public async Task Members_listed_once_during_an_outage_serve_the_blocks_of_two_pages()
    {
        await using var cluster = await NodeCluster.StartAsync(Enumerable.Repeat(NodeLayout.Debian, 3));
        var reader = await AddReaderAsync(cluster);
        var survivor = cluster.Nodes[2];
        await Task.WhenAll(cluster.Nodes.Take(2).Select(node => node.StopEtcdAsync()));
        await reader.RunAsync($"etcd-probe-exporter {ConfigurationFlag} </dev/null >/var/tmp/exporter.log 2>&1 &");
        await reader.WaitUntilAsync("curl -sf 127.0.0.1:10379/-/ready");
        var quorumLost = await FetchAsync(reader, "EtcdQuorumLost");
        var first = CopyAll(quorumLost);
        var second = CopyAll(await FetchAsync(reader, "EtcdAlarmNoSpace"));
        var assignment = Regex.Match(quorumLost, @"<code>(\w+=)</code>").Groups[1].Value;

        var unlisted = await reader.PasteAsync(first);
        var listed = await reader.PasteAsync(string.Join('\n', assignment + survivor.Endpoint, first, second));

        unlisted.Output.Should().Contain("STOP: ").And.NotContain(UnrelatedEndpoint);
        listed.Output.Should().Contain($" {survivor.Endpoint} ", Exactly.Twice()).And.NotContainAny("STOP: ", UnrelatedEndpoint);
    }

    [NodeFact]
    public async Task Certificate_paths_replace_those_of_the_reader_only_if_all_are_readable()
    {
        const string Own = "export ETCDCTL_CACERT=own-ca ETCDCTL_CERT=own-cert ETCDCTL_KEY=own-key";
        const string PrintPaths = "echo $ETCDCTL_CACERT $ETCDCTL_CERT $ETCDCTL_KEY";
        await using var cluster = await NodeCluster.StartAsync([NodeLayout.Debian]);
        var node = cluster.Nodes[0];
        await node.RunAsync("touch /srv/ca /srv/cert /srv/key");
        var page = await node.RunAsync(
            "etcd-probe-exporter runbook EtcdQuorumLost --endpoints 10.0.0.1 --cacert /srv/ca --cert /srv/cert --key /srv/key");
        var session = string.Join('\n', "etcdctl() { :; }", Own, GetPrintedBlock(page), PrintPaths);

        (await node.PasteAsync(session).SucceedsAsync()).Should().EndWith("/srv/ca /srv/cert /srv/key\n");
        await node.RunAsync("rm /srv/key");
        (await node.PasteAsync(session).SucceedsAsync()).Should().EndWith("own-ca own-cert own-key\n");
    }

    /// <summary>Adds a node with the exporter's binary, and with an etcd of its own that has a history.</summary>
    private static async Task<SimulatedNode> AddReaderAsync(NodeCluster cluster)
    {
        var reader = await cluster.AddNodeAsync(NodeLayout.Debian);
        await reader.StartEtcdAsync();
        await cluster.WaitUntilServingAsync(reader);
        await reader.RunAsync($"etcdctl put known old; etcdctl put known new; echo '{Configuration}' >/var/tmp/clusters.yml");
        return reader;
    }

    private static Task<string> PrintAsync(SimulatedNode reader, string runbook, string cluster, string connection = "") =>
        reader.RunAsync($"{connection}\netcd-probe-exporter runbook {runbook} {ConfigurationFlag} --cluster {cluster}");

    private static Task<string> FetchAsync(SimulatedNode reader, string runbook) =>
        reader.RunAsync($"curl -sf -H 'Accept: text/html' '127.0.0.1:10379/runbooks/{runbook}?cluster=full'");

    /// <summary>Returns the first block of a runbook in the terminal, where commands are indented further than prose.</summary>
    private static string GetPrintedBlock(string page) => Regex.Match(page, @"\n\n(    .*\n)+").Value;

    /// <summary>Returns what the first "Copy all" button copies: the code elements of its block, without the comments.</summary>
    private static string CopyAll(string html)
    {
        var block = html.Split("<button>Copy all</button>")[1].Split("</div>")[0];
        return string.Join('\n', Regex.Matches(block, "<code>([^<]*)</code>").Select(code => WebUtility.HtmlDecode(code.Groups[1].Value)));
    }
}
