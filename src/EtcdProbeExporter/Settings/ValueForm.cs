using System.Globalization;
using EtcdProbeExporter.Common;

namespace EtcdProbeExporter.Settings;

/// <summary>
/// Parses, validates and formats one kind of setting value. Its name is the placeholder on the help page, as in <c>--probe.interval
/// &lt;duration&gt;</c>.
/// </summary>
internal abstract record ValueParser(string Name)
{
    /// <summary>A description of the allowed values, such as <c>100ms to 1d</c>.</summary>
    public string? ConstraintDescription { get; init; }

    /// <summary>Whether the flag can be given without a value, which means true.</summary>
    public bool IsSwitch { get; init; }

    /// <summary>Whether the value is a secret, which is never printed in errors or by check-config.</summary>
    public bool IsSecret { get; init; }

    /// <summary>A character that indicates that the value may contain a password, such as the @ in <c>user:password@host</c>.</summary>
    public char? SecretMarker { get; init; }

    /// <summary>Returns the value with its display text removed if it may contain a secret.</summary>
    public RawSetting Redact(RawSetting raw) =>
        IsSecret || (SecretMarker is { } marker && raw.DisplayText?.Contains(marker) == true) ? raw with { DisplayText = null } : raw;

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

/// <summary>The parsers that multiple settings share.</summary>
internal static class ValueParsers
{
    public static readonly ValueParser<TimeSpan> Duration =
        new("duration", raw => PrometheusDuration.Parse(raw.Text)) { Format = PrometheusDuration.Format };

    /// <summary>A duration for a flag that etcdctl also has. Flags and environment variables accept Go syntax as well.</summary>
    public static readonly ValueParser<TimeSpan> EtcdctlDuration = Duration with
    {
        Parse = raw => raw.IsInFile ? Duration.Parse(raw) : GoDuration.Parse(raw.Text),
    };

    /// <summary>
    /// A Boolean. Flags and environment variables follow Go's strconv.ParseBool, like etcdctl. The file follows YAML 1.2.
    /// </summary>
    public static readonly ValueParser<bool> Switch = new("true|false", raw => raw.Text switch
    {
        "true" or "True" or "TRUE" => (true, null),
        "false" or "False" or "FALSE" => (false, null),
        "1" or "t" or "T" when !raw.IsInFile => (true, null),
        "0" or "f" or "F" when !raw.IsInFile => (false, null),
        _ => (false, "expected true or false"),
    })
    {
        Format = value => value ? "true" : "false",
        IsSwitch = true,
    };

    /// <summary>A Boolean as Go programs read it from a file (go-yaml), including YAML 1.1 words such as yes and on.</summary>
    public static readonly ValueParser<bool> GoYamlSwitch = new(Switch.Name, raw => raw.Text switch
    {
        "yes" or "Yes" or "YES" or "on" or "On" or "ON" or "y" or "Y" => (true, null),
        "no" or "No" or "NO" or "off" or "Off" or "OFF" or "n" or "N" => (false, null),
        _ => Switch.Parse(raw),
    });

    public static readonly ValueParser<string> Name = new("name", raw =>
        (raw.Text, string.IsNullOrWhiteSpace(raw.Text) ? "the value is empty" : null));

    /// <summary>The path of a file or directory.</summary>
    public static readonly ValueParser<string?> File = new("file", raw =>
        raw.IsEmptyFlag ? (null, null) : (raw.Path, Name.GetParseError(raw)));

    public static readonly ValueParser<int> Number = new("number", raw =>
        ParseWholeNumber(raw.Text) is { } number ? (number, null) : (0, "expected a whole number"));

    /// <summary>
    /// A URL like that of Prometheus's --web.external-url. The scheme and host are required because /sd/etcd targets use both.
    /// </summary>
    public static readonly ValueParser<Uri?> ExporterUrl = new("url", raw => HostAndPort.ParseHttpUrl(raw.Text) switch
    {
        _ when raw.IsEmptyFlag => (null, null),
        null => (null, "expected an http:// or https:// URL, such as https://monitoring.example.com/etcd-probe"),
        { UserInfo: "", Query: "", Fragment: "" } url => (url, null),
        _ => (null, "the URL must not contain credentials, a query or a fragment"),
    })
    {
        SecretMarker = '@',
    };

    public static ValueParser<string?> Text(string name) => new(name, raw =>
        (raw.IsEmptyFlag ? null : raw.Text, raw.IsInFile ? Name.GetParseError(raw) : null));

    public static ValueParser<TimeSpan> OffOrBetween(TimeSpan min, TimeSpan max) => Duration with
    {
        ConstraintDescription = $"0s (off), or {Duration.Format(min)} to {Duration.Format(max)}",
        Constraint = value => value == TimeSpan.Zero || (value >= min && value <= max) ? null
            : $"must be 0s (off), or between {Duration.Format(min)} and {Duration.Format(max)}",
    };

    public static ValueParser<T> OneOf<T>(string name)
        where T : struct, Enum => OneOf(name, [.. EnumLabels.All<T>().Select(member => (member.Label(), member))]);

    public static ValueParser<T> OneOf<T>(string name, IReadOnlyList<(string Word, T Value)> choices) => new(name, raw =>
    {
        var (word, value) = choices.FirstOrDefault(choice => choice.Word.Equals(raw.Text, StringComparison.OrdinalIgnoreCase));
        return (value, word is null ? $"expected one of {string.Join(", ", choices.Select(choice => choice.Word))}" : null);
    })
    {
        Format = value => choices.First(choice => Equals(choice.Value, value)).Word,
    };

    /// <summary>Parses digits without a sign or whitespace. Returns null for anything else.</summary>
    public static int? ParseWholeNumber(string? text) =>
        int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var number) ? number : null;
}
