using System.Text.RegularExpressions;
using EtcdProbeExporter.Harness.Nodes;

namespace EtcdProbeExporter.IntegrationTests.Runbooks;

/// <summary>The command blocks of the runbooks that change a cluster, read from the Markdown files.</summary>
internal static class RunbookProcedures
{
    public static readonly IReadOnlyList<string> Pages =
    [
        "Platforms", "MemberWillNotStart", "DatabaseSpace", "EtcdQuorumLost", "EtcdCertificateExpiring", "EtcdAlarmNoSpace",
        "EtcdAlarmCorrupt", "EtcdBackupOld", "EtcdBackupSmall", "OpenShift", "Restore", "ShellFunctions", "EtcdDataRolledBack",
        "StatefulSet", "EtcdSplitBrain",
    ];

    public static string Functions => ReadBlocks("Platforms").Single(block => block.EndsWith(".sh", StringComparison.Ordinal));

    public static string PastedFunctions => Find("ShellFunctions", "etcd_find() {");

    public static string Preflight => Find("Platforms", "etcd_preflight");

    public static string Connect => Find("Platforms", "unset ");

    public static string LogIn => Find("Platforms", "read -rsp");

    public static string ExporterFunction => Find("Platforms", "crictl exec");

    public static string MoveApiServer => Find("Platforms", "FAST_MEMBERS");

    public static string CheckApiServer => Find("Platforms", "/readyz");

    public static string Restart => Find("Platforms", "is serving");

    public static string RestartUnchecked => Find("Platforms", "has restarted");

    public static string Stop => Find("Platforms", "etcd_check_quorum");

    public static string ShowPageFaults => Find("MemberWillNotStart", "maj_flt");

    public static string ShowClusterIds => Find("EtcdSplitBrain", "endpoint status");

    public static string CopyAndCompare => Find("EtcdSplitBrain", "etcd_copy_data");

    public static string CheckBeforeStart => Find("MemberWillNotStart", "cluster ID %x");

    public static string Start => Find("MemberWillNotStart", "the member is starting");

    public static string NameMember => Find("MemberWillNotStart", "export MEMBER=");

    public static string Replace => Find("MemberWillNotStart", "has rejoined");

    /// <summary>The blocks that are only for a StatefulSet, and need kubectl.</summary>
    public static IEnumerable<string> StatefulSetProcedures =>
    [
        WrapEtcdctl, ConnectToStatefulSet, UseSecrets, PauseRollingUpdates, ReplacePod, UndoEdit, ResumeRollingUpdates,
    ];

    public static string WrapEtcdctl => Find("StatefulSet", "port-forward");

    public static string ConnectToStatefulSet => Find("StatefulSet", "statefulset_connect default");

    public static string UseSecrets => Find("StatefulSet", "export STATEFULSET_TLS");

    public static string NamePod => Find("StatefulSet", "the failed pod");

    public static string UndoEdit => ReadBlocks("StatefulSet").Single(block => Regex.IsMatch(block, "^kubectl .* edit .*$"));

    public static string PauseRollingUpdates => Find("StatefulSet", "\"OnDelete\"");

    public static string ReplacePod => Find("StatefulSet", "delete pvc");

    public static string ResumeRollingUpdates => Find("StatefulSet", "\"RollingUpdate\"");

    /// <summary>The inline commands, after the move that the text describes.</summary>
    public static string ReissueCertificates => ReadPage("MemberWillNotStart").Split('`')
        .Where(code => code.StartsWith("kubeadm init phase", StringComparison.Ordinal))
        .Aggregate("mv /etc/kubernetes/pki/etcd/{server,peer}.* /var/tmp", (script, command) => $"{script} && {command}");

    public static string NameLostMember => Find("MemberWillNotStart", "export LOST_MEMBER");

    public static string RemoveLostMember => Find("MemberWillNotStart", "has been removed");

    public static string SelectCluster => ReadBlocks("DatabaseSpace").First();

    public static string ShowSizesInUse => Find("DatabaseSpace", "Endpoint|dbSizeInUse");

    public static string SaveDatabase => Find("DatabaseSpace", "DB_MEMBERS=");

    public static string ShowUsage => Find("DatabaseSpace", "db-usage");

    public static string ShowWriters => Find("DatabaseSpace", "managedFields");

    public static string Compact => Find("DatabaseSpace", "etcdctl compact");

    public static string Defragment => Find("DatabaseSpace", "Skipping learner");

    public static string DefragmentNode => Find("DatabaseSpace", "is defragmented");

    public static string DefragmentLearner => Find("DatabaseSpace", "defrag --data-dir");

    public static string DisarmNoSpace => Find("DatabaseSpace", "alarm disarm");

    public static string ShowStatus => Find("EtcdQuorumLost", "endpoint status");

    public static string PrepareRestore => ReadBlocks("Restore").First();

    public static string StopForRestore => Find("Restore", "etcd_stop");

    public static string CopyDatabase => Find("Restore", "etcd_copy_database");

    public static string ChooseSnapshot => Find("Restore", "export SNAPSHOT");

    public static string InspectChosenSnapshot => Find("Restore", "etcd_inspect");

    public static string InspectSnapshot => $"{ChooseSnapshot}\n{InspectChosenSnapshot}";

    public static string RestoreVariables => Find("Restore", "export INITIAL_CLUSTER");

    public static string Restore => Find("Restore", "etcd_restore");

    public static string VerifyRestore => Find("Restore", "etcd_verify_restore");

    public static string StartApiServer => Find("Restore", "apiserver_start");

    public static string TestWrite => Find("Restore", "the cluster accepts writes");

    public static string ShowRevisions => Find("EtcdDataRolledBack", "endpoint status");

    public static string NameOldData => ReadBlocks("EtcdDataRolledBack").First(block => block.Contains("export OLD_DATA"));

    public static string NameOldDataAndSnapshot => Find("EtcdDataRolledBack", "export SNAPSHOT");

    public static string PutBack => Find("EtcdDataRolledBack", "etcd_put_back");

    public static string CompareOldData => Find("EtcdDataRolledBack", "etcd_inspect");

    public static string ShowCertificate => Find("EtcdCertificateExpiring", "s_client");

    public static string RenewCertificates => Find("EtcdCertificateExpiring", "certs renew");

    public static string ShowAlarms => Find("EtcdAlarmNoSpace", "alarm list");

    public static string ShowHashes => Find("EtcdAlarmCorrupt", "alarm list");

    public static string DisarmCorrupt => Find("EtcdAlarmCorrupt", "alarm disarm");

    public static string NameSnapshotSource => Find("EtcdBackupOld", "export ONE");

    public static string SaveSnapshot => Find("EtcdBackupOld", "snapshot save");

    public static string NameSnapshot => Find("EtcdBackupSmall", "export SNAPSHOT");

    public static string CheckSnapshot => Find("EtcdBackupSmall", "sha256sum");

    /// <summary>Returns the block that starts a member, with these members in place of the three examples.</summary>
    public static string StartAmong(params IEnumerable<SimulatedNode> members) => Regex.Replace(
        Start, "^export ETCDCTL_ENDPOINTS=.*", $"export ETCDCTL_ENDPOINTS={string.Join(',', members.Select(member => member.Endpoint))}");

    public static string ReadPage(string page) => File.ReadAllText(Path.Combine(Repository.Root, "rules/runbooks", page + ".md"));

    /// <summary>Returns the page's blocks, with the nodes in place of the examples and placeholders that the reader replaces.</summary>
    public static IEnumerable<string> ReadBlocks(string page) => Regex.Replace(ReadPage(page), @"etcd(\d)\.invalid", "10.0.0.$1")
        .Replace("=MEMBER_NAME", "=m1", StringComparison.Ordinal).Replace("=MEMBER_URL", "=10.0.0.1:2379", StringComparison.Ordinal)
        .Split("```").Where((_, i) => i % 2 == 1).Select(Unindent);

    /// <summary>Returns whether the block calls a shell function, which only a member's node has.</summary>
    public static bool NeedsNode(string block) => Regex.IsMatch(block, @"(^|[ (])(etcd|apiserver)_[a-z]", RegexOptions.Multiline);

    /// <summary>Returns the inline code of the page's only table row that contains the text.</summary>
    public static string[] ReadRow(string page, string text) =>
    [
        .. ReadPage(page).Split('\n').Single(line => line.StartsWith('|') && line.Contains(text, StringComparison.Ordinal))
            .Split('`').Where((_, i) => i % 2 == 1),
    ];

    /// <summary>
    /// Opens a shell on a node or the workstation, connects to the cluster and pastes the blocks. A block for a node keeps the shell's
    /// endpoints, as on a page that does not know the cluster.
    /// </summary>
    public static Task<PasteResult> PasteAsync(this NodeCluster cluster, SimulatedNode node, params string[] blocks)
    {
        List<string> connect = node == cluster.Workstation ? [WrapEtcdctl, ConnectToStatefulSet] : [Functions, Connect];
        if (cluster.Nodes.Count == 1)
        {
            connect.Add("ETCDCTL_ENDPOINTS=127.0.0.1:2379");
        }

        if (cluster.HasPodTls)
        {
            connect.Add(UseSecrets);
        }
        else if (cluster.Password is { } password)
        {
            connect.Add($"{{ {LogIn}; }} <<<{password}");
        }

        var unfilled = blocks.Select(block => NeedsNode(block) ? Regex.Replace(block, "^export ETCDCTL_ENDPOINTS=.*\n", "") : block);
        return node.PasteAsync(string.Join('\n', [.. connect, .. unfilled]));
    }

    /// <summary>Asserts that the last block succeeded and that no block stopped. Returns the output.</summary>
    public static async Task<string> SucceedsAsync(this Task<PasteResult> paste)
    {
        var result = await paste;
        result.Succeeded.Should().BeTrue("the procedure should succeed, but it printed {0}", result.Output);
        result.Output.Should().NotContainAny("STOP: ", "command not found", "syntax error", "event not found");
        return result.Output;
    }

    /// <summary>Asserts that the last block failed with the message. Returns the output.</summary>
    public static async Task<string> StopsAsync(this Task<PasteResult> paste, string message)
    {
        var result = await paste;
        result.Output.Should().Contain(message);
        result.Succeeded.Should().BeFalse("the procedure should stop, but it printed {0}", result.Output);
        return result.Output;
    }

    /// <summary>Replaces the member with the blocks in the Markdown.</summary>
    public static Task ReplaceMemberAsync(this NodeCluster cluster, SimulatedNode node, params IEnumerable<SimulatedNode> healthy)
    {
        string[] blocks =
        [
            $"ETCDCTL_ENDPOINTS={string.Join(',', healthy.Select(other => other.Endpoint))}",
            NameMember.Replace("m1", node.Name, StringComparison.Ordinal), Replace,
        ];
        return PasteReplacementAsync(node, blocks, text => cluster.PasteAsync(node, text));
    }

    /// <summary>Replaces the member with the served blocks, whose endpoints include that member.</summary>
    public static Task ReplaceMemberAsync(this ServedSection section, SimulatedNode node)
    {
        string[] blocks = [.. section.Blocks.Select(block => block.Replace("MEMBER_NAME", node.Name, StringComparison.Ordinal))];
        return PasteReplacementAsync(node, blocks, text => section.PasteAsync(node, text));
    }

    /// <summary>Pastes the replacement, gives the confirmation and the settings that it asks for, and pastes it again.</summary>
    private static async Task PasteReplacementAsync(SimulatedNode node, string[] blocks, Func<string[], Task<PasteResult>> paste)
    {
        const string Request = "STOP: set initial-cluster-state=existing and initial-cluster=";
        var output = await paste(blocks).StopsAsync("STOP: ");
        if (Regex.Match(output, @"DISCARD_MEMBER=\w+") is { Success: true } confirmation)
        {
            blocks = [confirmation.Value, .. blocks];
            output = await paste(blocks).StopsAsync("STOP: ");
        }

        output.Should().Contain(Request);
        await node.ConfigureAsync(("initial-cluster", output.Split(Request)[1].Trim()), ("initial-cluster-state", "existing"));
        (await paste(blocks).SucceedsAsync()).Should().Contain($"OK: {node.Name} has rejoined");
    }

    /// <summary>In a list item, Markdown removes the indentation of the fence from each line of the block.</summary>
    private static string Unindent(string block)
    {
        var fenceIndentation = block[(block.LastIndexOf('\n') + 1)..];
        var code = block[block.IndexOf('\n')..]; // The first line can name the language.
        return code.Replace($"\n{fenceIndentation}", "\n", StringComparison.Ordinal).Trim('\n');
    }

    private static string Find(string page, string text) =>
        ReadBlocks(page).Single(block => block.Contains(text, StringComparison.Ordinal));
}
