using System.Text.RegularExpressions;
using Markdig;
using Markdig.Extensions.AutoIdentifiers;
using Markdig.Extensions.Tables;
using Markdig.Parsers;
using Markdig.Parsers.Inlines;
using Markdig.Renderers.Html;
using Markdig.Syntax;
using Markdig.Syntax.Inlines;

namespace EtcdProbeExporter.Runbooks;

/// <summary>
/// Configures Markdig for the Markdown that the runbooks use: headings, paragraphs, lists, command blocks, tables, code, bold text and
/// links.
/// </summary>
internal static partial class MarkdownParser
{
    private static readonly MarkdownPipeline Pipeline = CreatePipeline();

    public static MarkdownDocument Parse(string text)
    {
        var document = Markdown.Parse(text, Pipeline);

        // GitHub requires a backslash before a pipe in a table, even in code. Markdig would leave it in the command.
        foreach (var code in document.Descendants<Table>().SelectMany(table => table.Descendants<CodeInline>()))
        {
            code.Content = code.Content.Replace(@"\|", "|", StringComparison.Ordinal);
        }

        return document;
    }

    public static string[] GetCommands(this CodeBlock block) => block.Lines.ToString().Split('\n');

    /// <summary>Returns the content of each cell, starting with the header row.</summary>
    public static List<List<Inline?>> GetRows(this Table table) =>
        [.. table.Cast<TableRow>().Select(row => row.Cast<TableCell>().Select(GetContent).ToList())];

    /// <summary>Returns the anchor that GitHub generates for a heading, so that the same link works there and on the exporter.</summary>
    public static string? GetAnchor(this HeadingBlock heading) => heading.TryGetAttributes()?.Id;

    /// <summary>Returns the text of an element without its markup.</summary>
    public static string GetText(this Inline? inline) => inline switch
    {
        LiteralInline literal => literal.Content.ToString(),
        CodeInline code => code.Content,
        LineBreakInline => " ",
        ContainerInline container => string.Concat(container.Select(GetText)),
        _ => "",
    };

    public static bool IsExternal(this LinkInline link) => link.Url?.StartsWith("https://", StringComparison.Ordinal) == true;

    /// <summary>Returns the runbook and heading that a link points to. The page is empty for a link within the same page.</summary>
    public static (string Page, string Anchor) GetTarget(this LinkInline link)
    {
        var groups = RunbookLinkRegex().Match(link.Url ?? "").Groups;
        return (groups["page"].Value, groups["anchor"].Value);
    }

    private static Inline? GetContent(TableCell cell) => cell.OfType<ParagraphBlock>().FirstOrDefault()?.Inline;

    private static MarkdownPipeline CreatePipeline()
    {
        var builder = new MarkdownPipelineBuilder().DisableHtml().UsePipeTables().UseAutoIdentifiers(AutoIdentifierOptions.GitHub);

        // The page and the terminal do not render these elements, so their syntax stays plain text.
        builder.BlockParsers.RemoveAll(parser => parser is QuoteBlockParser);
        builder.InlineParsers.RemoveAll(parser => parser is AutolinkInlineParser or HtmlEntityParser);
        return builder.Build();
    }

    [GeneratedRegex(@"^(?:(?<page>\w+)\.md)?(?:#(?<anchor>[\w-]+))?$")]
    private static partial Regex RunbookLinkRegex();
}
