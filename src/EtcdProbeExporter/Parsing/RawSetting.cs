using EtcdProbeExporter.Common.Files;

namespace EtcdProbeExporter.Parsing;

/// <summary>An unparsed value and its location, so that errors found after merging still point to the right source.</summary>
internal sealed record RawSetting(string Text, SettingOrigin Origin)
{
    /// <summary>Whether there is a scalar value. If false, this instance only records the location of a key.</summary>
    public bool HasText { get; init; } = true;

    /// <summary>The text to show in error messages, or null if the value may contain a secret.</summary>
    public string? DisplayText { get; init; } = Text;

    public bool IsInFile => Origin.File is not null;

    /// <summary>
    /// The value as a path. As in Prometheus, a path in a file is resolved against that file's directory, so that it does not depend on the
    /// working directory.
    /// </summary>
    public string Path
    {
        get
        {
            if (string.IsNullOrWhiteSpace(Text) || Text.Contains('\0'))
            {
                return Text;
            }

            if (Origin.File is null)
            {
                return PhysicalPath.ResolveParentSegments(Text);
            }

            var directory = System.IO.Path.GetDirectoryName(Origin.File) ?? "/";
            return GetFullPath(System.IO.Path.Combine(directory, Text));
        }
    }

    /// <summary>
    /// Whether this is an empty flag, which clears the value from an environment variable or the file. An empty value in the file is
    /// treated as a mistake instead.
    /// </summary>
    public bool IsEmptyFlag => Text.Length == 0 && !IsInFile;

    public ConfigurationError CreateError(string message) => new(Origin, DisplayText, message);

    // The generated ToString would print Text, which may be a password.
    public override string ToString() => $"{Origin.Key} {DisplayText}";

    /// <summary>
    /// Resolves <c>..</c> after a symbolic link as the kernel does. Prometheus removes it textually instead (prometheus/common
    /// config/config.go: JoinDir), so that result is used if only it leads to an existing file or directory.
    /// </summary>
    private static string GetFullPath(string path)
    {
        var textual = System.IO.Path.GetFullPath(path);
        var physical = System.IO.Path.GetFullPath(PhysicalPath.ResolveParentSegments(path));
        return textual != physical && CountExisting(textual) > CountExisting(physical) ? textual : physical;

        static int CountExisting(string file) => new[] { file, System.IO.Path.GetDirectoryName(file) }.Count(System.IO.Path.Exists);
    }
}
