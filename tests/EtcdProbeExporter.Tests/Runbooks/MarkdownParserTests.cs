using System.Text.RegularExpressions;
using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Runbooks;
using EtcdProbeExporter.Tests.StatusPage;

namespace EtcdProbeExporter.Tests.Runbooks;

/// <summary>Tests parsing and rendering of the runbooks' Markdown.</summary>
public sealed class MarkdownParserTests
{
    public static TheoryData<string> RunbookNames { get; } = [.. Runbook.All.Select(runbook => runbook.Name)];

    [Fact]
    public void Document_is_parsed_into_blocks() => MarkdownParser.Parse(
        "# A\n\n## B\none\ntwo\n- x\n  more\n- y\n```\n# z  \n\n- z\n```\n| a | b |\n|---|---|\n| 1 | `2` |\nend").Select(
            block => $"{block.Kind}: {string.Join('/', block.Lines)}")
        .Should().Equal(
            "Title: A", "Section: B", "Text: one two", "List: x more/y", "Commands: # z  //- z", "Table: | a | b |/| 1 | `2` |",
            "Text: end");

    [Fact]
    public void Line_is_parsed_into_inline_spans() =>
        MarkdownParser.ParseSpans("see `a **b**`, **c** and EtcdNoLeader or [x](EtcdX.md) at 2 * 3")
        .Select(span => $"{span.Kind}:{span.Text}").Should().Equal(
            "Text:see ", "Code:a **b**", "Text:, ", "Bold:c", "Text: and ", "Runbook:EtcdNoLeader", "Text: or ", "Runbook:x",
            "Text: at 2 * 3");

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

        // Every command appears on the page.
        var pageText = System.Net.WebUtility.HtmlDecode(HtmlInspector.ExtractText(page));
        MarkdownParser.Parse(runbook).Where(block => block.Kind == MarkdownBlockKind.Commands).SelectMany(block => block.Lines)
            .SelectMany(new RunbookSubstitutions(new RunbookContext()).ExpandCommand)
            .Select(line => line.Split("  ")[0].TrimStart('#', ' '))
            .Should().NotContain(command => !pageText.Contains(command));
    }
}
