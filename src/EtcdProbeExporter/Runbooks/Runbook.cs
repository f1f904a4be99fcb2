using EtcdProbeExporter.Alerting;
using Markdig.Syntax;

namespace EtcdProbeExporter.Runbooks;

/// <summary>An embedded page: the runbook of an alert, or a shared procedure that runbooks link to.</summary>
/// <param name="Name">The file name without its extension, which is also the last segment of the page's URL.</param>
/// <param name="Alert">The alert with that name, or null for a shared procedure.</param>
/// <param name="Summary">The summary of the alert, or the title of a shared procedure.</param>
/// <param name="Blocks">The content after the title.</param>
internal sealed record Runbook(string Name, Alert? Alert, string Summary, MarkdownDocument Blocks)
{
    public const string IndexName = "README";

    /// <summary>The heading of the cluster's first step.</summary>
    public const string StepTitle = "Do now";

    private const string MissingCommandHint =
        "If a Kubernetes node has no `etcd-probe-exporter` command, [define it first](Platforms.md#run-the-exporters-commands).";

    /// <summary>All pages except the index, ordered by name.</summary>
    public static IReadOnlyList<Runbook> All { get; } =
    [
        .. ShippedFiles.GetRunbookNames().Where(name => name != IndexName).Order(StringComparer.Ordinal)
            .Select(name => Parse(name, ShippedFiles.FindRunbook(name)!)),
    ];

    public static Runbook? Find(string name) => All.FirstOrDefault(runbook => runbook.Name == name);

    public static Runbook Parse(string name, string markdown)
    {
        var alert = AlertCatalog.All.FirstOrDefault(candidate => candidate.Name == name);
        var blocks = MarkdownParser.Parse(markdown);
        var title = name;
        if (blocks is [HeadingBlock { Level: 1 } heading, ..])
        {
            title = heading.Inline.GetText();
            blocks.Remove(heading);
        }

        if (blocks.Descendants<CodeBlock>().FirstOrDefault(RunsExporter) is { Parent: { } parent } firstUse)
        {
            var hint = MarkdownParser.Parse(MissingCommandHint)[0];
            hint.Parent!.Remove(hint); // A block can have only one parent.
            parent.Insert(parent.IndexOf(firstUse) + 1, hint);
        }

        return new Runbook(name, alert, alert?.Summary ?? title, blocks);
    }

    /// <summary>Returns the heading with the given anchor, or null if there is none.</summary>
    public string? FindHeading(string anchor) =>
        Blocks.OfType<HeadingBlock>().FirstOrDefault(heading => heading.GetAnchor() == anchor)?.Inline.GetText();

    private static bool RunsExporter(CodeBlock block) =>
        block.GetCommands().Any(line => line.StartsWith("etcd-probe-exporter ", StringComparison.Ordinal));
}
