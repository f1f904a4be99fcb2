using System.Text.RegularExpressions;
using EtcdProbeExporter.Diagnostics.Model;

namespace EtcdProbeExporter.Runbooks;

/// <summary>Fills a cluster's values into the Markdown source of a runbook, and keeps the rest of the source as it is.</summary>
internal static partial class RunbookMarkdownFormatter
{
    /// <param name="query">The query string to keep in links, either empty or starting with a question mark.</param>
    public static string Format(string markdown, RunbookSubstitutions values, string query)
    {
        var linked = RunbookLinkRegex().Replace(markdown, link => link.Value + query);
        var filled = CodeRegex().Replace(linked, code => FormatCode(code, values));
        var titleLength = filled.IndexOf('\n', StringComparison.Ordinal) + 1;
        var introduction = GetIntroduction(markdown, values).Select(paragraph => $"\n{paragraph}\n");
        return filled.Insert(titleLength, string.Concat(introduction));
    }

    private static IEnumerable<string> GetIntroduction(string markdown, RunbookSubstitutions values)
    {
        var context = values.Context;
        foreach (var text in new[] { context.DescribeCluster(), context.Headline, context.Notice }.OfType<string>())
        {
            yield return Escape(text);
        }

        if (context is { DoNow: { } step, DoNowSection: { } section })
        {
            var query = RunbookLink.GetQuery(context.Cluster, context.DoNowEndpoint);
            var link = $"[{section.FindHeading()}]({section.Page}.md{query}#{section.Anchor})";
            yield return $"**{Runbook.StepTitle}:** {Escape(step)} {link}";
        }

        if (values.FindMemberList(markdown.Split('\n')) is { } members)
        {
            yield return $"{Escape(members.Request)} `{members.Assignment}`";
        }
    }

    private static string FormatCode(Match code, RunbookSubstitutions values)
    {
        if (code.Groups["inline"] is { Success: true } inline)
        {
            return $"`{values.ExpandInlineCode(inline.Value)}`";
        }

        // In a list item, each line has the indentation of the fence.
        var indent = code.Groups["indent"].Value;
        var lines = code.Value.Split('\n').Select(line => line.StartsWith(indent, StringComparison.Ordinal) ? line[indent.Length..] : line);
        return string.Join('\n', values.ExpandBlock([.. lines]).Select(line => indent + line));
    }

    /// <summary>Keeps the names of a cluster and its members from becoming markup.</summary>
    private static string Escape(string text) => MarkupRegex().Replace(text.ReplaceLineEndings(" "), @"\$0");

    [GeneratedRegex(@"^(?<indent> *)```(?s:.*?)```|`(?<inline>[^`\n]+)`", RegexOptions.Multiline)]
    private static partial Regex CodeRegex();

    [GeneratedRegex(@"\]\(\w+\.md")]
    private static partial Regex RunbookLinkRegex();

    [GeneratedRegex(@"[\\`*_\[\]<>&#|~]")]
    private static partial Regex MarkupRegex();
}
