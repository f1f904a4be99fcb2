using EtcdProbeExporter.Rules;
using EtcdProbeExporter.Views;

namespace EtcdProbeExporter.Tests.Views;

/// <summary>Tests parsing and rendering of the runbooks' Markdown.</summary>
public sealed class MarkdownTests
{
    public static TheoryData<string> Names { get; } = [.. Alerts.All.Select(alert => alert.Name).Distinct()];

    [Fact]
    public void Blocks_are_read_like_this() => Markdown.Read(
        "# A\n\n## B\none\ntwo\n- x\n  more\n- y\n```\n# z  \n\n- z\n```\n| a | b |\n|---|---|\n| 1 | `2` |\nend").Select(
            block => $"{block.Kind}: {string.Join('/', block.Lines)}")
        .Should().Equal(
            "Title: A", "Section: B", "Text: one two", "List: x more/y", "Commands: # z  //- z", "Table: | a | b |/| 1 | `2` |",
            "Text: end");

    [Fact]
    public void Lines_are_read_like_this() => Markdown.Spans("see `a **b**`, **c** and EtcdNoLeader or [x](EtcdX.md) at 2 * 3")
        .Select(span => $"{span.Kind}:{span.Text}").Should().Equal(
            "Text:see ", "Code:a **b**", "Text:, ", "Bold:c", "Text: and ", "Runbook:EtcdNoLeader", "Text: or ", "Runbook:EtcdX",
            "Text: at 2 * 3");

    [Theory]
    [MemberData(nameof(Names))]
    public void Every_runbook_is_a_whole_page(string name)
    {
        var runbook = ShippedFiles.Runbook(name)!;
        var page = RunbookPage.Of(name, new RunbookValues(new RunbookFacts()), "")!;

        WellFormed.Check(page);
        page.Should().NotContain("```").And.NotContain("**").And.NotContain("|---");
        var order = new[] { "Do now", "Remedy", "Do not", "What it means", "How sure it is", "Impact", "Diagnosis" }
            .Select(title => page.IndexOf($"<h2>{title}</h2>", StringComparison.Ordinal));
        order.Should().NotContain(-1).And.BeInAscendingOrder();

        // The variables that commands need have a section of their own, before the first command.
        var setsSome = runbook.Contains("```\nexport ", StringComparison.Ordinal);
        page.Split("<h2>").Length.Should().Be(runbook.Split("\n## ").Length + (setsSome ? 1 : 0));
        page.Split("<h2>Remedy")[0].Contains("<h2>Set these variables first", StringComparison.Ordinal).Should().Be(setsSome);

        // Every command appears on the page.
        var words = System.Net.WebUtility.HtmlDecode(WellFormed.Text(page));
        Markdown.Read(runbook).Where(block => block.Kind == MarkdownKind.Commands).SelectMany(block => block.Lines)
            .SelectMany(new RunbookValues(new RunbookFacts()).Commands).Select(line => line.Split("  ")[0].TrimStart('#', ' '))
            .Should().OnlyContain(command => words.Contains(command));
    }
}
