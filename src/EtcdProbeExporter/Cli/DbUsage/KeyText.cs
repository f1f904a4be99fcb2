using System.Buffers;
using System.Globalization;
using System.Text;

namespace EtcdProbeExporter.Cli.DbUsage;

/// <summary>Converts between a key, which is any sequence of bytes, and text that is safe in a terminal.</summary>
internal static class KeyText
{
    /// <summary>
    /// Writes a backslash, invalid UTF-8, and each character that is invisible or controls the terminal or the text direction as
    /// <c>\xNN</c>. A key beyond the limit is cut, and its length is appended.
    /// </summary>
    public static string Format(ReadOnlySpan<byte> key, int maxBytes = 200)
    {
        var text = new StringBuilder();
        var rest = key[..Math.Min(key.Length, maxBytes)];
        while (!rest.IsEmpty)
        {
            if (Rune.DecodeFromUtf8(rest, out var rune, out var length) == OperationStatus.Done && IsPrintable(rune))
            {
                text.Append(rune);
                rest = rest[length..];
                continue;
            }

            text.Append(CultureInfo.InvariantCulture, $"\\x{rest[0]:x2}");
            rest = rest[1..];
        }

        return key.Length > maxBytes ? $"{text}...({key.Length} bytes)" : text.ToString();
    }

    /// <summary>Reverses <see cref="Format"/>, so that a printed prefix can be passed to <c>--prefix</c>.</summary>
    public static byte[] Parse(string text)
    {
        var key = new List<byte>();
        ReadOnlySpan<byte> rest = Encoding.UTF8.GetBytes(text);
        while (!rest.IsEmpty)
        {
            if (rest is [(byte)'\\', (byte)'x', _, _, ..]
                && byte.TryParse(rest[2..4], NumberStyles.AllowHexSpecifier, CultureInfo.InvariantCulture, out var escaped))
            {
                key.Add(escaped);
                rest = rest[4..];
                continue;
            }

            key.Add(rest[0]);
            rest = rest[1..];
        }

        return [.. key];
    }

    private static bool IsPrintable(Rune rune) =>
        rune.Value != '\\' && (rune.Value == ' ' || Rune.IsLetterOrDigit(rune) || Rune.IsPunctuation(rune) || Rune.IsSymbol(rune));
}
