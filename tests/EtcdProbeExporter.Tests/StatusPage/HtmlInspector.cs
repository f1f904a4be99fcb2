using System.Text.RegularExpressions;

namespace EtcdProbeExporter.Tests.StatusPage;

/// <summary>Checks that a page's elements are properly nested and closed, and extracts its text.</summary>
internal static partial class HtmlInspector
{
    private static readonly string[] VoidElements = ["meta", "br", "!doctype"];

    public static void EnsureWellFormed(string html)
    {
        var openElements = new Stack<string>();
        foreach (Match tag in TagRegex().Matches(StyleOrScriptRegex().Replace(html, "")))
        {
            var (isEndTag, name) = (tag.Groups[1].Length > 0, tag.Groups[2].Value);
            if (isEndTag && (openElements.Count == 0 || openElements.Pop() != name))
            {
                throw new InvalidOperationException($"</{name}> has no matching start tag: {html}");
            }

            if (!isEndTag && !VoidElements.Contains(name))
            {
                openElements.Push(name);
            }
        }

        if (openElements.Count > 0)
        {
            throw new InvalidOperationException($"<{openElements.Peek()}> is not closed: {html}");
        }
    }

    public static string ExtractText(string html) => TagRegex().Replace(StyleOrScriptRegex().Replace(html, ""), "");

    [GeneratedRegex("(?s)<(style|script)>.*?</\\1>")]
    private static partial Regex StyleOrScriptRegex();

    [GeneratedRegex("<(/?)([a-z0-9!]+)[^>]*>")]
    private static partial Regex TagRegex();
}
