namespace EtcdProbeExporter.Configuration;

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
    public string Path => Origin.File is null || string.IsNullOrWhiteSpace(Text) || Text.Contains('\0') ? Text
        : System.IO.Path.GetFullPath(Text, System.IO.Path.GetDirectoryName(System.IO.Path.GetFullPath(Origin.File)) ?? "/");

    /// <summary>
    /// Whether this is an empty flag, which clears the value from an environment variable or the file. An empty value in the file is
    /// treated as a mistake instead.
    /// </summary>
    public bool IsEmptyFlag => Text.Length == 0 && !IsInFile;

    public ConfigurationError CreateError(string message) => new(Origin, DisplayText, message);

    // The generated ToString would print Text, which may be a password.
    public override string ToString() => $"{Origin.Key} {DisplayText}";
}
