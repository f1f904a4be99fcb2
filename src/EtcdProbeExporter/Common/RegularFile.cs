using System.Runtime.InteropServices;
using System.Text;

namespace EtcdProbeExporter.Common;

/// <summary>
/// Reads operator-supplied files: configuration, certificates, keys and passwords. Anything other than a regular file is rejected before it
/// is opened, because opening a FIFO blocks until it has a writer and would hang this and every later reload. Symbolic links are followed
/// because Kubernetes mounts secrets as symbolic links.
/// </summary>
internal static class RegularFile
{
    /// <summary>The size limit in bytes. The largest expected file is a CA bundle of about 300 kB, so a larger one is a mistake.</summary>
    public const int MaxSize = 1024 * 1024;

    /// <summary>
    /// Reads and decodes a file. Throws <see cref="IOException"/> or <see cref="UnauthorizedAccessException"/> with a message that never
    /// includes file content.
    /// </summary>
    public static string ReadAllText(string path)
    {
        var file = new FileInfo(ResolveLinks(path));
        if (!file.Exists)
        {
            throw Directory.Exists(path) ? new IOException("is a directory") : new FileNotFoundException("no such file");
        }

        if (FileStatus.FromPath(file.FullName) is { IsRegular: false })
        {
            throw new IOException("not a regular file");
        }

        using var stream = new FileStream(
            file.FullName, FileMode.Open, FileAccess.Read, FileShare.ReadWrite | FileShare.Delete, bufferSize: 0);
        // The extra byte allows the end of the file to be detected without growing the buffer.
        var bytes = new byte[(int)Math.Min(file.Length, MaxSize) + 1];
        var length = 0;
        while (stream.Read(bytes, length, bytes.Length - length) is > 0 and var read)
        {
            length += read;
            if (length > MaxSize)
            {
                throw new IOException($"larger than {MaxSize / 1024} KiB");
            }

            if (length == bytes.Length)
            {
                Array.Resize(ref bytes, Math.Min(bytes.Length * 2, MaxSize + 1));
            }
        }

        return TextDecoder.Decode(bytes.AsSpan(0, length));
    }

    /// <summary>Reads an optional system file, such as one in /proc. Returns null if the file cannot be read.</summary>
    public static string? ReadTextOrNull(string path)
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

    /// <summary>Converts a read exception to a message for the operator.</summary>
    public static string DescribeError(Exception exception) => exception switch
    {
        FileNotFoundException or DirectoryNotFoundException => "no such file",
        UnauthorizedAccessException => "permission denied, or the path is a directory",
        _ => exception.Message,
    };

    private static string ResolveLinks(string path)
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
                (encoding, preambleLength) = (candidate, candidate.Preamble.Length);
                break;
            }
        }

        try
        {
            var text = encoding.GetString(bytes[preambleLength..]);
            return !text.Contains('\0', StringComparison.Ordinal) ? text
                : throw new IOException("contains NUL characters (binary data, or UTF-16 without a byte order mark); save it as UTF-8");
        }
        catch (DecoderFallbackException e)
        {
            // Old CA bundles have Latin-1 comments between their PEM blocks. The blocks themselves are ASCII (RFC 7468).
            return bytes.IndexOf("-----BEGIN "u8) >= 0 ? Encoding.Latin1.GetString(bytes) : throw new IOException(IsDer(bytes)
                ? "binary data, likely a DER certificate or key; convert it to PEM with openssl x509 (or pkey) -inform der -in FILE"
                : $"invalid {encoding.WebName.ToUpperInvariant()} {FormatPosition(bytes[..(preambleLength + Math.Max(0, e.Index))])}; "
                    + $"{ConversionHint}");
        }
    }

    /// <summary>Detects an ASN.1 SEQUENCE header. A small key uses the one-byte length form (X.690 section 8.1.3).</summary>
    private static bool IsDer(ReadOnlySpan<byte> bytes) =>
        bytes is [0x30, var length, ..] && (length is > 0x80 and < 0x85 || length == bytes.Length - 2);

    private static string FormatPosition(ReadOnlySpan<byte> before) =>
        $"at line {before.Count((byte)'\n') + 1}, byte {before.Length - before.LastIndexOf((byte)'\n')}";
}

/// <summary>
/// The type and size of a file, read without opening it. .NET cannot tell regular files from FIFOs, sockets and devices, and it does not
/// report the size of a directory.
/// </summary>
internal readonly partial record struct FileStatus(bool IsRegular, long Size)
{
    // These values are from statx(2), whose structure has the same layout on every architecture.
    private const int WorkingDirectoryDescriptor = -100;
    private const uint TypeAndSizeMask = 0x201;
    private const int ModeOffset = 28;
    private const int SizeOffset = 40;
    private const int FileTypeMask = 0xf000;
    private const int RegularFileType = 0x8000;

    /// <summary>Gets the status of a file, following symbolic links. Returns null if it does not exist or statx is unavailable.</summary>
    public static FileStatus? FromPath(string path)
    {
        Span<byte> status = stackalloc byte[256];
        return OperatingSystem.IsLinux() && Statx(WorkingDirectoryDescriptor, path, 0, TypeAndSizeMask, status) == 0
            ? new FileStatus(
                (BitConverter.ToUInt16(status[ModeOffset..]) & FileTypeMask) == RegularFileType, BitConverter.ToInt64(status[SizeOffset..]))
            : null;
    }

    [LibraryImport("libc", EntryPoint = "statx", StringMarshalling = StringMarshalling.Utf8)]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static partial int Statx(int directoryDescriptor, string path, int flags, uint mask, Span<byte> status);
}
