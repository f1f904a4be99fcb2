using EtcdProbeExporter.Alerting;

namespace EtcdProbeExporter.Runbooks;

/// <summary>Splits a runbook into sections and puts those needed first (what to do and what not to do) at the top.</summary>
internal static class RunbookSections
{
    private const string VariablesTitle = "Set these variables first";

    private static readonly string[] LeadingTitles = [RunbookSteps.SectionTitle, VariablesTitle, "Remedy", "Do not"];

    public static IReadOnlyList<RunbookSection> Parse(string runbook)
    {
        var sections = new List<RunbookSection>();
        foreach (var block in MarkdownParser.Parse(runbook).Where(block => block.Kind != MarkdownBlockKind.Title))
        {
            if (block.Kind == MarkdownBlockKind.Section)
            {
                sections.Add(new RunbookSection(block.Lines[0], []));
            }
            else if (sections.Count > 0)
            {
                sections[^1].Blocks.Add(block);
            }
        }

        MoveVariables(sections);
        return [.. sections.OrderBy(section => Array.IndexOf(LeadingTitles, section.Title) is >= 0 and var rank
            ? rank : LeadingTitles.Length)];
    }

    /// <summary>
    /// Moves the first block of variable assignments into its own section. The remedy uses them too, and would otherwise precede them.
    /// </summary>
    private static void MoveVariables(List<RunbookSection> sections)
    {
        foreach (var blocks in sections.Select(section => section.Blocks))
        {
            var index = blocks.FindIndex(block => block.Kind == MarkdownBlockKind.Commands && IsExport(block.Lines[0]));
            if (index >= 0)
            {
                var lines = blocks[index].Lines;
                var (assignments, commands) = (lines.TakeWhile(IsExport), lines.SkipWhile(IsExport));
                sections.Add(new RunbookSection(VariablesTitle, [new MarkdownBlock(MarkdownBlockKind.Commands, [.. assignments])]));
                blocks.RemoveAt(index);
                blocks.InsertRange(index, commands.Any() ? [new MarkdownBlock(MarkdownBlockKind.Commands, [.. commands])] : []);
                return;
            }
        }

        static bool IsExport(string line) => line.StartsWith("export ", StringComparison.Ordinal);
    }
}
