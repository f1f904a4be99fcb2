using EtcdProbeExporter.Common;

namespace EtcdProbeExporter.Settings;

/// <summary>Reads files that a setting names; a failure is an error at that setting and never shows content.</summary>
internal sealed class NamedFiles(Func<string, string> read, ConfigurationErrors errors)
{
    public ConfigurationErrors Errors => errors;

    /// <summary>Only the paths of certificates and keys are wanted: the files may be for somebody else alone.</summary>
    public bool SkipsPem { get; init; }

    /// <summary>Null: the path is empty, which names none, or, with an error, the file cannot be read.</summary>
    public string? Read(Written path)
    {
        try
        {
            return path.Text.Length == 0 ? null : read(path.Path);
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException or ArgumentException
            or NotSupportedException)
        {
            // A relative path of the file was resolved: say where it was looked for.
            var resolved = path.Text == path.Path ? "" : $" {path.Path}";
            errors.Refuse(path, exception is FileNotFoundException or DirectoryNotFoundException
                ? $"{RegularFile.Objection(exception)}{resolved}"
                : $"the file cannot be read: {RegularFile.Objection(exception)}");
            return null;
        }
    }
}
