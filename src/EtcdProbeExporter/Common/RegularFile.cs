using System.Runtime.InteropServices;
using System.Text;

namespace EtcdProbeExporter.Common;

/// <summary>
/// Reads the files that an operator names: configuration, certificates, keys, passwords. Anything that is no regular file is refused
/// before it is opened: opening a pipe waits for a writer, for ever, and holds up this reload and every later one. Symbolic links are
/// followed, since that is what the files of a mounted Kubernetes secret are.
/// </summary>
internal static class RegularFile
{
    /// <summary>The longest of these files is a CA bundle, some 300 kB; what is longer was named by mistake.</summary>
    public const int LargestSize = 1024 * 1024;

    /// <summary>
    /// Throws <see cref="IOException"/> or <see cref="UnauthorizedAccessException"/> with a plain text, which never holds content.
    /// </summary>
    public static string ReadAllText(string path)
    {
        var file = new FileInfo(Target(path));
        if (!file.Exists)
        {
            throw Directory.Exists(path) ? new IOException("is a directory") : new FileNotFoundException("no such file");
        }

        if (FileStatus.Of(file.FullName) is { IsRegular: false })
        {
            throw new IOException("not a regular file");
        }

        using var stream = new FileStream(
            file.FullName, FileMode.Open, FileAccess.Read, FileShare.ReadWrite | FileShare.Delete, bufferSize: 0);
        var bytes = new byte[(int)Math.Min(file.Length, LargestSize) + 1]; // one more than it may have, so that the end shows in one call
        var length = 0;
        while (stream.Read(bytes, length, bytes.Length - length) is > 0 and var read)
        {
            length += read;
            if (length > LargestSize)
            {
                throw new IOException($"larger than {LargestSize / 1024} KiB");
            }

            if (length == bytes.Length)
            {
                Array.Resize(ref bytes, Math.Min(bytes.Length * 2, LargestSize + 1));
            }
        }

        return EncodedText.Decode(bytes.AsSpan(0, length));
    }

    /// <summary>Of what the system may or may not have, such as a file in /proc. Null: it cannot be read.</summary>
    public static string? TextOrNull(string path)
    {
        try
        {
            return File.ReadAllText(path);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            return null;
        }
    }

    /// <summary>Why it could not be read, for people.</summary>
    public static string Objection(Exception exception) => exception switch
    {
        FileNotFoundException or DirectoryNotFoundException => "no such file",
        UnauthorizedAccessException => "permission denied, or the path is a directory",
        _ => exception.Message,
    };

    private static string Target(string path)
    {
        try
        {
            return File.ResolveLinkTarget(path, returnFinalTarget: true)?.FullName ?? path;
        }
        catch (Exception e) when (e is FileNotFoundException or DirectoryNotFoundException)
        {
            throw new FileNotFoundException("no such file", e);
        }
    }
}

/// <summary>
/// Text as people, Windows and spreadsheets save it: in the encoding that its byte order mark names, in UTF-8 where it has none. What is
/// neither is refused: a letter that is lost makes another password of a password, without a word.
/// </summary>
internal static class EncodedText
{
    private const string Cure = "save the file as UTF-8 or convert it with iconv -f WINDOWS-1252 -t UTF-8 FILE";

    // UTF-32 comes first: its mark begins with that of UTF-16.
    private static readonly Encoding[] Marked =
    [
        new UTF32Encoding(bigEndian: false, byteOrderMark: true, throwOnInvalidCharacters: true),
        new UTF32Encoding(bigEndian: true, byteOrderMark: true, throwOnInvalidCharacters: true),
        new UnicodeEncoding(bigEndian: false, byteOrderMark: true, throwOnInvalidBytes: true),
        new UnicodeEncoding(bigEndian: true, byteOrderMark: true, throwOnInvalidBytes: true),
        new UTF8Encoding(encoderShouldEmitUTF8Identifier: true, throwOnInvalidBytes: true),
    ];

    /// <summary>Without its mark. Throws <see cref="IOException"/> with a plain text, which names the place and never what stands
    /// there.</summary>
    public static string Decode(ReadOnlySpan<byte> bytes)
    {
        var encoding = Marked[^1];
        var mark = 0;
        foreach (var marked in Marked)
        {
            if (bytes.StartsWith(marked.Preamble))
            {
                (encoding, mark) = (marked, marked.Preamble.Length);
                break;
            }
        }

        try
        {
            var text = encoding.GetString(bytes[mark..]);
            return !text.Contains('\0', StringComparison.Ordinal) ? text
                : throw new IOException("contains NUL characters (binary data, or UTF-16 without a byte order mark); save it as UTF-8");
        }
        catch (DecoderFallbackException e)
        {
            // What stands beside the blocks of a PEM file is for people alone, in old bundles in Latin-1; the blocks are ASCII (RFC 7468).
            return bytes.IndexOf("-----BEGIN "u8) >= 0 ? Encoding.Latin1.GetString(bytes) : throw new IOException(IsDer(bytes)
                ? "binary data, likely a DER certificate or key; convert it to PEM with openssl x509 (or pkey) -inform der -in FILE"
                : $"invalid {encoding.WebName.ToUpperInvariant()} {Place(bytes[..(mark + Math.Max(0, e.Index))])}; {Cure}");
        }
    }

    /// <summary>A sequence with its length, in one byte for a small key (X.690 section 8.1.3).</summary>
    private static bool IsDer(ReadOnlySpan<byte> bytes) =>
        bytes is [0x30, var length, ..] && (length is > 0x80 and < 0x85 || length == bytes.Length - 2);

    private static string Place(ReadOnlySpan<byte> before) =>
        $"at line {before.Count((byte)'\n') + 1}, byte {before.Length - before.LastIndexOf((byte)'\n')}";
}

/// <summary>
/// What Linux says of a file without opening it, and .NET does not pass on: that tells directories and links from the rest and no more,
/// and has no size for a directory.
/// </summary>
internal readonly partial record struct FileStatus(bool IsRegular, long Size)
{
    // All of statx(2), whose structure is the same on every processor.
    private const int WorkingDirectory = -100;
    private const uint TypeAndSize = 0x201;
    private const int ModeAt = 28;
    private const int SizeAt = 40;
    private const int TypeBits = 0xf000;
    private const int Regular = 0x8000;

    /// <summary>Links are followed. Null: it is not there, or the system does not say.</summary>
    public static FileStatus? Of(string path)
    {
        Span<byte> status = stackalloc byte[256];
        return OperatingSystem.IsLinux() && Ask(WorkingDirectory, path, 0, TypeAndSize, status) == 0
            ? new FileStatus((BitConverter.ToUInt16(status[ModeAt..]) & TypeBits) == Regular, BitConverter.ToInt64(status[SizeAt..]))
            : null;
    }

    [LibraryImport("libc", EntryPoint = "statx", StringMarshalling = StringMarshalling.Utf8)]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static partial int Ask(int folder, string path, int flags, uint wanted, Span<byte> status);
}
