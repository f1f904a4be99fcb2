using System.Text.RegularExpressions;
using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Runbooks;
using EtcdProbeExporter.Tests.StatusPage;
using Markdig.Syntax;
using Markdig.Syntax.Inlines;

namespace EtcdProbeExporter.Tests.Runbooks;

/// <summary>Tests parsing and rendering of the runbooks' Markdown.</summary>
public sealed class MarkdownParserTests
{
    public static TheoryData<string> RunbookNames { get; } = [.. Runbook.All.Select(runbook => runbook.Name)];

    [Theory]
    [MemberData(nameof(RunbookNames))]
    public void Runbook_renders_as_well_formed_page_with_all_sections_and_commands(string name)
    {
        var runbook = ShippedFiles.FindRunbook(name)!;
        var page = RunbookPage.Render(Runbook.Find(name)!, new RunbookSubstitutions(new RunbookContext()), "");

        HtmlInspector.EnsureWellFormed(page);
        Regex.Replace(page, "(?s)<(code|style|script)>.*?</\\1>", "").Should()
            .NotContainAny(["`", "**", "|---", "](", "### "], "the parser supports all Markdown that the runbooks use");
        Regex.Count(page, "<h[23] id=").Should().Be(Regex.Count(runbook, "^###? ", RegexOptions.Multiline));

        MarkdownParser.Parse(runbook).Descendants<LinkInline>().Where(link => !link.IsExternal())
            .Select(link => link.Url!.Replace(".md", "", StringComparison.Ordinal))
            .Should().NotContain(target => !page.Contains($"href=\"{target}\""), "the exporter serves the target of each link");

        // Every command appears on the page.
        var pageText = System.Net.WebUtility.HtmlDecode(HtmlInspector.ExtractText(page));
        MarkdownParser.Parse(runbook).Descendants<CodeBlock>().SelectMany(block => block.GetCommands())
            .SelectMany(new RunbookSubstitutions(new RunbookContext()).ExpandCommand)
            .Select(line => line.Split("  ")[0].TrimStart('#', ' '))
            .Should().NotContain(command => !pageText.Contains(command));
    }
}
