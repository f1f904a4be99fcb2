namespace EtcdProbeExporter.Parsing;

/// <summary>
/// Removes quoting and line-ending artifacts from the value of a flag or an environment variable. docker run --env-file and the argument
/// lists in manifests keep quotes that a shell would remove, and files from Windows leave a carriage return.
/// </summary>
internal static class FlagValueCleaner
{
    // Typographic quotes come from instructions that were copied from a word processor.
    private static readonly string[] QuotePairs = ["\"\"", "''", "\u201c\u201d", "\u201e\u201c", "\u2018\u2019"];

    public static bool IsQuote(char c) => QuotePairs.Any(pair => pair.Contains(c, StringComparison.Ordinal));

    /// <summary>Removes surrounding whitespace and one pair of enclosing quotes.</summary>
    public static string Clean(string text) => Unquote(text.Trim()) ?? text.Trim();

    /// <summary>Returns a warning if a password has quotes or whitespace that are likely unintended, or null otherwise.</summary>
    public static string? GetPasswordWarning(string password)
    {
        if (password.Length > 1 && QuotePairs.Any(pair => password[0] == pair[0] && password[^1] == pair[1]))
        {
            return "begins and ends with a quote; the quotes are treated as part of the password";
        }

        if (password.Length > 0 && (char.IsWhiteSpace(password[0]) || char.IsWhiteSpace(password[^1])))
        {
            return "begins or ends with whitespace, which is treated as part of the password";
        }

        return null;
    }

    /// <summary>Returns the text inside one pair of enclosing quotes, or null if there is no such pair, as in <c>"a" "b"</c>.</summary>
    public static string? Unquote(string text) =>
        text.Length > 1 && QuotePairs.FirstOrDefault(pair => text[0] == pair[0] && text[^1] == pair[1]) is { } quotes
        && text.AsSpan(1, text.Length - 2).IndexOfAny(quotes) < 0
            ? text[1..^1]
            : null;
}
