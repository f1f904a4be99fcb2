namespace EtcdProbeExporter.Settings;

/// <summary>
/// The value of a flag or a variable without what belongs to the way in which it was written: docker run --env-file and the lists of a
/// manifest keep the quotes that a shell would take away, and a file from Windows leaves its carriage return.
/// </summary>
internal static class TypedText
{
    // Those of text processors come from instructions that were copied.
    private static readonly string[] Quotes = ["\"\"", "''", "\u201c\u201d", "\u201e\u201c", "\u2018\u2019"];

    public static bool IsQuote(char c) => Quotes.Any(pair => pair.Contains(c, StringComparison.Ordinal));

    /// <summary>Without line ends, blanks around it, and the quotes that belong together around all of it.</summary>
    public static string Of(string text) => InQuotes(text.Trim()) ?? text.Trim();

    /// <summary>What is taken as part of a password and probably is none; null: nothing.</summary>
    public static string? Oddity(string password) =>
        password.Length > 1 && Quotes.Any(pair => password[0] == pair[0] && password[^1] == pair[1])
            ? "begins and ends with a quote, which is taken as part of it"
        : password.Length > 0 && (char.IsWhiteSpace(password[0]) || char.IsWhiteSpace(password[^1]))
            ? "begins or ends with a blank, which is taken as part of it"
        : null;

    /// <summary>Null: there are no quotes around all of it, which <c>"a" "b"</c> has not.</summary>
    public static string? InQuotes(string text) =>
        text.Length > 1 && Quotes.FirstOrDefault(pair => text[0] == pair[0] && text[^1] == pair[1]) is { } quotes
        && text.AsSpan(1, text.Length - 2).IndexOfAny(quotes) < 0
            ? text[1..^1]
            : null;
}
