namespace EtcdProbeExporter.Parsing;

/// <summary>
/// Parses, validates and formats one kind of setting value. Its name is the placeholder on the help page, as in <c>--probe.interval
/// &lt;duration&gt;</c>.
/// </summary>
internal abstract record ValueParser(string Name)
{
    /// <summary>A description of the allowed values, such as <c>100ms to 1d</c>.</summary>
    public string? ConstraintDescription { get; init; }

    /// <summary>Whether <see cref="ConstraintDescription"/> states which values are forbidden instead.</summary>
    public bool DescribesForbiddenValues { get; init; }

    /// <summary>Whether the flag can be given without a value, which means true.</summary>
    public bool IsSwitch { get; init; }

    /// <summary>Whether the value is a secret, which is never printed in errors or by check-config.</summary>
    public bool IsSecret { get; init; }

    /// <summary>Characters that indicate that the value may contain a secret, such as the @ in <c>user:password@host</c>.</summary>
    public string SecretMarkers { get; init; } = "";

    /// <summary>Returns the value with its display text removed if it may contain a secret.</summary>
    public RawSetting Redact(RawSetting raw) =>
        IsSecret || raw.DisplayText.AsSpan().ContainsAny(SecretMarkers) ? raw with { DisplayText = null } : raw;

    /// <summary>Returns the parse error, or null if the value can be parsed.</summary>
    public abstract string? GetParseError(RawSetting raw);
}

/// <param name="Parse">Parses a value. On failure, the error describes the expected input and the returned value is meaningless.</param>
internal sealed record ValueParser<T>(string Name, Func<RawSetting, (T Value, string? Error)> Parse) : ValueParser(Name)
{
    public Func<T, string> Format { get; init; } = value => $"{value}";

    /// <summary>Returns an error if a parsed value is not allowed. It is called only for values that take effect.</summary>
    public Func<T, string?> Constraint { get; init; } = _ => null;

    /// <summary>Validates the content of the file that the value references.</summary>
    public Action<RawSetting, SettingFileReader>? ValidateFile { get; init; }

    public override string? GetParseError(RawSetting raw) => Parse(raw).Error;

    public ValueParser<T> Between(T min, T max) => this with
    {
        ConstraintDescription = $"{Format(min)} to {Format(max)}",
        Constraint = value => Comparer<T>.Default.Compare(value, min) >= 0 && Comparer<T>.Default.Compare(value, max) <= 0 ? null
            : $"must be between {Format(min)} and {Format(max)}",
    };

    /// <summary>Parses a value. Returns the default if the value is not set, or if it is invalid, which also records an error.</summary>
    public T ParseOrDefault(RawSetting? raw, T defaultValue, ConfigurationErrors errors) =>
        raw is null || errors.Add(Redact(raw), GetParseError(raw)) ? defaultValue : Parse(raw).Value;
}
