namespace EtcdProbeExporter.Parsing;

/// <summary>Finds hard-to-see causes of YAML syntax errors. The parser reports where parsing failed, but not why.</summary>
internal static class YamlHints
{
    /// <summary>Finds the number of the first line with a tab in its indentation. Returns null if there is none.</summary>
    public static long? FindTabIndentedLine(string text)
    {
        var index = Array.FindIndex(text.Split('\n'), line => line.TakeWhile(char.IsWhiteSpace).Contains('\t'));
        return index < 0 ? null : index + 1;
    }

    /// <summary>Gets a hint to append to a syntax error. It starts with a semicolon, or is empty if no known cause was found.</summary>
    /// <param name="errorLine">The line at which parsing failed. This line and the previous one are checked.</param>
    public static string GetHint(string text, long errorLine)
    {
        foreach (var (index, line) in text.Split('\n').Index().Where(line => line.Index + 1 == errorLine || line.Index + 2 == errorLine))
        {
            if (line.StartsWith("```", StringComparison.Ordinal))
            {
                return $"; line {index + 1} is a Markdown code fence, which must be removed";
            }

            if (line.Any(c => c > '\x7f' && char.IsWhiteSpace(c)))
            {
                return $"; line {index + 1} contains a non-breaking space, likely pasted from a web page; replace it with a regular space";
            }
        }

        return "";
    }
}
