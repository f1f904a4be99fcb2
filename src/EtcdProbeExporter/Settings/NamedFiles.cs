using EtcdProbeExporter.Common;

namespace EtcdProbeExporter.Settings;

/// <summary>Reads files that a setting names; a failure is an error at that setting and never shows content.</summary>
internal sealed class NamedFiles(Func<string, string> read, ConfigurationErrors errors)
{
    private readonly HashSet<(string Path, string? Text)> _seen = [];

    public ConfigurationErrors Errors => errors;

    /// <summary>Only the paths of certificates and keys are wanted: the files may be for somebody else alone.</summary>
    public bool SkipsPem { get; init; }

    /// <summary>Whether each file that was asked for says the same, or still cannot be read.</summary>
    public bool AreUnchanged()
    {
        var now = new NamedFiles(read, new ConfigurationErrors());
        return _seen.All(seen => now.Read(new Written(seen.Path, new Origin(""))) == seen.Text);
    }

    /// <summary>Null: the path is empty, which names none, or, with an error, the file cannot be read.</summary>
    public string? Read(Written path)
    {
        try
        {
            if (path.Text.Length == 0)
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

            // A relative path of the file was resolved: say where it was looked for.
            var resolved = path.Text == path.Path ? "" : $" (resolved to {path.Path})";
            errors.Refuse(path, exception is FileNotFoundException or DirectoryNotFoundException
                ? $"{RegularFile.Objection(exception)}{resolved}"
                : $"cannot read the file: {RegularFile.Objection(exception)}");
            return null;
        }
    }
}
