using System.Text;

namespace EtcdProbeExporter.Common.Files;

/// <summary>
/// Decodes text in the encoding indicated by its byte order mark, or as UTF-8 if it has none. Invalid bytes are an error because replacing
/// them could silently change a password.
/// </summary>
internal static class TextDecoder
{
    private const string ConversionHint = "save the file as UTF-8 or convert it with iconv -f WINDOWS-1252 -t UTF-8 FILE";

    // UTF-32 must come first because its little-endian byte order mark starts with that of UTF-16.
    private static readonly Encoding[] Encodings =
    [
        new UTF32Encoding(bigEndian: false, byteOrderMark: true, throwOnInvalidCharacters: true),
        new UTF32Encoding(bigEndian: true, byteOrderMark: true, throwOnInvalidCharacters: true),
        new UnicodeEncoding(bigEndian: false, byteOrderMark: true, throwOnInvalidBytes: true),
        new UnicodeEncoding(bigEndian: true, byteOrderMark: true, throwOnInvalidBytes: true),
        new UTF8Encoding(encoderShouldEmitUTF8Identifier: true, throwOnInvalidBytes: true),
    ];

    /// <summary>
    /// Decodes the bytes and removes the byte order mark. Throws <see cref="IOException"/> with a message that gives the position of
    /// invalid data but never its content.
    /// </summary>
    public static string Decode(ReadOnlySpan<byte> bytes)
    {
        var encoding = Encodings[^1];
        var preambleLength = 0;
        foreach (var candidate in Encodings)
        {
            if (bytes.StartsWith(candidate.Preamble))
            {
                encoding = candidate;
                preambleLength = candidate.Preamble.Length;
                break;
            }
        }

        try
        {
            var text = encoding.GetString(bytes[preambleLength..]);
            if (text.Contains('\0', StringComparison.Ordinal))
            {
                throw new IOException("contains NUL characters (binary data, or UTF-16 without a byte order mark); save it as UTF-8");
            }

            return text;
        }
        catch (DecoderFallbackException e)
        {
            // Old CA bundles have Latin-1 comments between their PEM blocks. The blocks themselves are ASCII (RFC 7468).
            if (bytes.IndexOf("-----BEGIN "u8) >= 0)
            {
                return Encoding.Latin1.GetString(bytes);
            }

            if (IsDer(bytes))
            {
                throw new IOException(
                    "binary data, likely a DER certificate or key; convert it to PEM with openssl x509 (or pkey) -inform der -in FILE");
            }

            var position = FormatPosition(bytes[..(preambleLength + Math.Max(0, e.Index))]);
            throw new IOException($"invalid {encoding.WebName.ToUpperInvariant()} {position}; {ConversionHint}");
        }
    }

    /// <summary>Detects an ASN.1 SEQUENCE header. A small key uses the one-byte length form (X.690 section 8.1.3).</summary>
    private static bool IsDer(ReadOnlySpan<byte> bytes) =>
        bytes is [0x30, var length, ..] && (length is > 0x80 and < 0x85 || length == bytes.Length - 2);

    private static string FormatPosition(ReadOnlySpan<byte> before) =>
        $"at line {before.Count((byte)'\n') + 1}, byte {before.Length - before.LastIndexOf((byte)'\n')}";
}
