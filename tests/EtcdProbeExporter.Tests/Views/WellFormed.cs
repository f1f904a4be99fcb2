using System.Text.RegularExpressions;

namespace EtcdProbeExporter.Tests.Views;

/// <summary>Checks that a page's elements are properly nested and closed, and extracts its text.</summary>
internal static partial class WellFormed
{
    private static readonly string[] Empty = ["meta", "br", "!doctype"];

    public static void Check(string html)
    {
        var open = new Stack<string>();
        foreach (Match tag in Tag().Matches(Code().Replace(html, "")))
        {
            var (isEnd, name) = (tag.Groups[1].Length > 0, tag.Groups[2].Value);
            if (isEnd && (open.Count == 0 || open.Pop() != name))
            {
                throw new InvalidOperationException($"</{name}> has no matching start tag: {html}");
            }

            if (!isEnd && !Empty.Contains(name))
            {
                open.Push(name);
            }
        }

        if (open.Count > 0)
        {
            throw new InvalidOperationException($"<{open.Peek()}> is not closed: {html}");
        }
    }

    public static string Text(string html) => Tag().Replace(Code().Replace(html, ""), "");

    [GeneratedRegex("(?s)<(style|script)>.*?</\\1>")]
    private static partial Regex Code();

    [GeneratedRegex("<(/?)([a-z0-9!]+)[^>]*>")]
    private static partial Regex Tag();
}
