namespace EtcdProbeExporter.Common;

/// <summary>
/// Sanitizes text received from a server. The text appears in labels, log lines and web pages, so it is truncated and reduced to one line
/// on receipt. etcd stays well within these limits, but another server at the same address may not. A single 1 MB label makes Prometheus
/// drop the whole scrape.
/// </summary>
internal static class UntrustedText
{
    /// <summary>The maximum length of a message.</summary>
    public const int MaxLength = 300;

    /// <summary>
    /// The maximum length of a name or version. A name is usually a host name, whose first label has at most 63 characters.
    /// </summary>
    public const int MaxNameLength = 128;

    /// <summary>
    /// The maximum length of a URL, which allows for a scheme, a 253-character host name and a port. Longer URLs are dropped, because a
    /// truncated URL would be a different address.
    /// </summary>
    public const int MaxUrlLength = 300;

    private const char Ellipsis = '…';

    /// <summary>
    /// Replaces control characters, line separators and unpaired surrogates with spaces. Text over the maximum length is truncated, and the
    /// ellipsis counts toward that length.
    /// </summary>
    public static string Sanitize(string text, int maxLength = MaxLength)
    {
        var truncated = Truncate(text, maxLength);
        if (!truncated.AsSpan().ContainsAnyExceptInRange(' ', '~'))
        {
            return truncated;
        }

        return string.Concat(truncated.Select((c, i) => IsUnsafe(truncated, i) ? ' ' : c));
    }

    /// <summary>
    /// Returns whether a character could forge a line or start an escape sequence. YAML and some viewers break lines at U+2028 and U+2029.
    /// </summary>
    public static bool IsControlOrLineSeparator(char c) => char.IsControl(c) || c is '\u2028' or '\u2029';

    /// <summary>Formats the first line of unexpected data as printable ASCII.</summary>
    public static string FormatFirstLine(ReadOnlySpan<byte> bytes)
    {
        var end = bytes.IndexOfAny((byte)'\r', (byte)'\n');
        var line = end < 0 ? bytes : bytes[..end];
        return string.Concat(line.ToArray().Select(b => b is >= 0x20 and < 0x7F and not (byte)'"' ? (char)b : '.'));
    }

    private static string Truncate(string text, int maxLength)
    {
        if (text.Length <= maxLength)
        {
            return text;
        }

        var end = maxLength - 1;
        if (char.IsHighSurrogate(text[end - 1]))
        {
            end--; // Do not split a surrogate pair.
        }

        return text[..end] + Ellipsis;
    }

    private static bool IsUnsafe(string text, int i)
    {
        var c = text[i];
        if (char.IsHighSurrogate(c))
        {
            return i + 1 == text.Length || !char.IsLowSurrogate(text[i + 1]);
        }

        if (char.IsLowSurrogate(c))
        {
            return i == 0 || !char.IsHighSurrogate(text[i - 1]);
        }

        return IsControlOrLineSeparator(c);
    }
}
