using EtcdProbeExporter.Common.Files;

namespace EtcdProbeExporter.Parsing;

/// <summary>
/// Reads the files that settings reference. A failure is recorded as an error of that setting and never includes file content.
/// </summary>
internal sealed class SettingFileReader(Func<string, string> read, ConfigurationErrors errors)
{
    private readonly HashSet<(string Path, string? Text)> _seen = [];

    public ConfigurationErrors Errors => errors;

    /// <summary>
    /// Whether to skip reading certificates and keys, and to accept a user without a password. Set it if only the paths and the user name
    /// are needed, because the files may be readable only by another user.
    /// </summary>
    public bool SkipsCredentials { get; init; }

    /// <summary>Whether to skip all files, so that settings are validated without the files that they reference.</summary>
    public bool SkipsAll { get; init; }

    /// <summary>Rereads every requested file, and returns whether each has the same content or is still unreadable.</summary>
    public bool AreUnchanged()
    {
        var reader = new SettingFileReader(read, new ConfigurationErrors());
        return _seen.All(seen => reader.Read(new RawSetting(seen.Path, new SettingOrigin(""))) == seen.Text);
    }

    /// <summary>
    /// Reads a file. Returns null if the path is empty or files are skipped. Records an error and returns null if the file cannot be read.
    /// </summary>
    public string? Read(RawSetting path)
    {
        try
        {
            if (SkipsAll || path.Text.Length == 0)
            {
                return null;
            }

            var text = read(path.Path);
            _seen.Add((path.Path, text));
            return text;
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException or ArgumentException
            or NotSupportedException)
        {
            _seen.Add((path.Path, null));

            // If a relative path was resolved, include the full path in the message.
            var resolved = path.Text == path.Path ? "" : $" (resolved to {path.Path})";
            errors.Add(path, exception is FileNotFoundException or DirectoryNotFoundException
                ? $"{RegularFile.DescribeError(exception)}{resolved}"
                : $"cannot read the file: {RegularFile.DescribeError(exception)}");
            return null;
        }
    }
}
