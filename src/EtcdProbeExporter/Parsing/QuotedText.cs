using EtcdProbeExporter.Common;

namespace EtcdProbeExporter.Parsing;

/// <summary>Double-quotes strings with escapes that are valid in YAML, JSON and logfmt. The result is always a single line.</summary>
internal static class QuotedText
{
    public static string Quote(string value) => $"\"{string.Concat(value.Select(Escape))}\"";

    /// <summary>Formats a YAML scalar, omitting the quotes only if the value cannot be mistaken for another type.</summary>
    public static string QuoteIfNeeded(string value) =>
        (char.IsAsciiLetter(value[0]) || value[0] == '/')
        && value is not ("null" or "true" or "false" or "yes" or "no")
        && value.All(c => char.IsAsciiLetterOrDigit(c) || c is '/' or '.' or '-' or '_' or ':')
        && !value.EndsWith(':')
            ? value
            : Quote(value);

    private static string Escape(char c) => c switch
    {
        '"' or '\\' => $"\\{c}",
        '\n' => "\\n",
        '\r' => "\\r",
        '\t' => "\\t",
        _ when UntrustedText.IsControlOrLineSeparator(c) => $"\\u{(int)c:x4}",
        _ => $"{c}",
    };
}
