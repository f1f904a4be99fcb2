namespace EtcdProbeExporter.Etcd.Connection;

/// <summary>
/// Text that a peer chose. It ends up in labels, log lines and pages, so it is bounded and one line of plain characters from where it
/// enters: etcd keeps these bounds by far; a server that answers in its place need not, and one label of a megabyte makes Prometheus drop
/// the whole scrape.
/// </summary>
internal static class PeerText
{
    /// <summary>A line for people.</summary>
    public const int MaxLength = 300;

    /// <summary>A name or a version. A name is mostly a host name, at most 63 characters in its first label.</summary>
    public const int LongestName = 128;

    /// <summary>
    /// A URL: scheme, a host name of 253 characters, a port. A longer one is left out, since a part of it would be another address.
    /// </summary>
    public const int LongestUrl = 300;

    private const char Cut = '…';

    /// <summary>
    /// Control characters, line separators and halves of characters become a blank; what is over the length is cut off, with an ellipsis
    /// that is within the length.
    /// </summary>
    public static string Clean(string text, int longest = MaxLength)
    {
        var end = longest - 1;
        var clean = text.Length <= longest ? text : text[..(char.IsHighSurrogate(text[end - 1]) ? end - 1 : end)] + Cut;
        return clean.AsSpan().ContainsAnyExceptInRange(' ', '~')
            ? string.Concat(clean.Select((c, i) => IsUnfit(clean, i) ? ' ' : c))
            : clean;
    }

    /// <summary>The first line of bytes that should have been something else, as ASCII.</summary>
    public static string Quote(ReadOnlySpan<byte> bytes)
    {
        var end = bytes.IndexOfAny((byte)'\r', (byte)'\n');
        return string.Concat(bytes[..(end < 0 ? bytes.Length : end)].ToArray()
            .Select(b => b is >= 0x20 and < 0x7F and not (byte)'"' ? (char)b : '.'));
    }

    private static bool IsUnfit(string text, int i)
    {
        var c = text[i];
        return char.IsControl(c) || c is '\u2028' or '\u2029'
            || (char.IsHighSurrogate(c) && (i + 1 == text.Length || !char.IsLowSurrogate(text[i + 1])))
            || (char.IsLowSurrogate(c) && (i == 0 || !char.IsHighSurrogate(text[i - 1])));
    }
}
