namespace EtcdProbeExporter.Runbooks;

/// <summary>Recognizes the shell syntax that determines how a block of commands can be displayed and copied.</summary>
internal static class CommandBlock
{
    /// <summary>Returns whether a command spans several lines. A single line of such a block is not safe to run.</summary>
    public static bool IsScript(IEnumerable<string> lines) =>
        lines.Any(line => line.StartsWith(' ') || line.EndsWith('\\') || line.EndsWith('|') || line.EndsWith('&') || line.EndsWith('(')
            || StartsHereDocument(line));

    public static bool StartsHereDocument(string line) =>
        line.Replace("<<<", "", StringComparison.Ordinal).Contains("<<", StringComparison.Ordinal);

    /// <summary>
    /// Splits off a comment that starts the line or follows at least two spaces. A <c>#</c> inside quotes is part of a value, and cutting
    /// the line there would leave the quote open.
    /// </summary>
    public static (string Command, string? Comment) SplitComment(string line)
    {
        var quote = '\0';
        for (var i = 0; i < line.Length; i++)
        {
            if (line[i] == '\\' && quote != '\'')
            {
                i++;
            }
            else if (quote != '\0')
            {
                quote = line[i] == quote ? '\0' : quote;
            }
            else if (line[i] is '\'' or '"')
            {
                quote = line[i];
            }
            else if (line[i] == '#' && (i == 0 || line.AsSpan(0, i).EndsWith("  ", StringComparison.Ordinal)))
            {
                return (line[..i].TrimEnd(), line[(i + 1)..].Trim());
            }
        }

        return (line, null);
    }
}
