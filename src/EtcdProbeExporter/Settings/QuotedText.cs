namespace EtcdProbeExporter.Settings;

/// <summary>Double quotes with escapes that YAML, JSON and a person read alike; a value never breaks its line.</summary>
internal static class QuotedText
{
    public static string Of(string value) => $"\"{string.Concat(value.Select(Escaped))}\"";

    /// <summary>As a YAML scalar: plain only where no YAML reader could see anything but a string.</summary>
    public static string WhereNeeded(string value) =>
        (char.IsAsciiLetter(value[0]) || value[0] == '/')
        && value is not ("null" or "true" or "false" or "yes" or "no")
        && value.All(c => char.IsAsciiLetterOrDigit(c) || c is '/' or '.' or '-' or '_' or ':')
        && !value.EndsWith(':')
            ? value
            : Of(value);

    private static string Escaped(char c) => c switch
    {
        '"' or '\\' => $"\\{c}",
        '\n' => "\\n",
        '\t' => "\\t",
        // U+0085, U+2028 and U+2029 are line breaks to YAML.
        _ when char.IsControl(c) || c is '\u2028' or '\u2029' => $"\\u{(int)c:x4}",
        _ => $"{c}",
    };
}
