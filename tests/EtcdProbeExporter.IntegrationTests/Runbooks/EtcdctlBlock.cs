using System.Text.RegularExpressions;

namespace EtcdProbeExporter.IntegrationTests.Runbooks;

/// <summary>A runbook block that needs only etcdctl, and so must work after every way to connect.</summary>
/// <param name="Page">The first runbook that contains the block.</param>
/// <param name="Text">The block. If it also runs other tools on their own lines, those lines are left out.</param>
/// <param name="Setup">The page's blocks that only set variables.</param>
internal sealed partial record EtcdctlBlock(string Page, string Text, string Setup)
{
    public static IReadOnlyList<EtcdctlBlock> All { get; } =
    [
        .. Directory.GetFiles(Path.Combine(Repository.Root, "rules/runbooks"), "*.md").Order(StringComparer.Ordinal)
            .Select(file => Path.GetFileNameWithoutExtension(file)).SelectMany(Read).DistinctBy(block => block.Text),
    ];

    /// <summary>Ends a watch with a timeout, where the operator presses Ctrl-C.</summary>
    public static string EndWatch(string commands) =>
        commands.Replace("etcdctl watch", "timeout 15 etcdctl watch", StringComparison.Ordinal);

    private static IEnumerable<EtcdctlBlock> Read(string page)
    {
        var blocks = RunbookProcedures.ReadBlocks(page).Except(RunbookProcedures.StatefulSetProcedures).ToList();
        var setup = string.Join('\n', blocks.Where(block => block.Split('\n').All(IsExport)));
        return blocks.Select(KeepEtcdctlLines)
            .Where(block => EtcdctlRegex().IsMatch(block) && !RunbookProcedures.NeedsNode(block))
            .Select(block => new EtcdctlBlock(page, block, setup));
    }

    private static string KeepEtcdctlLines(string block)
    {
        var isScript = block.Contains("\n  ", StringComparison.Ordinal);
        return isScript ? block : string.Join('\n', block.Split('\n').Where(line => IsExport(line) || EtcdctlRegex().IsMatch(line)));
    }

    private static bool IsExport(string line) => line.StartsWith("export ", StringComparison.Ordinal);

    [GeneratedRegex(@"\betcdctl [a-z]")]
    private static partial Regex EtcdctlRegex();
}
