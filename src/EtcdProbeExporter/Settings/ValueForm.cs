using System.Globalization;
using EtcdProbeExporter.Common;

namespace EtcdProbeExporter.Settings;

/// <summary>
/// Parses, validates and formats one kind of setting value. Its name is the placeholder on the help page, as in <c>--probe.interval
/// &lt;duration&gt;</c>.
/// </summary>
internal abstract record ValueForm(string Name)
{
    /// <summary>A description of the allowed values, such as <c>100ms to 1d</c>.</summary>
    public string? LimitText { get; init; }

    /// <summary>Whether the flag can be given without a value, which means true.</summary>
    public bool IsSwitch { get; init; }

    /// <summary>Whether the value is a secret, which is never printed in errors or by check-config.</summary>
    public bool IsSecret { get; init; }

    /// <summary>A character that indicates that the value may contain a password, such as the @ in <c>user:password@host</c>.</summary>
    public char? SecretMark { get; init; }

    /// <summary>Returns the value with its display text removed if it may contain a secret.</summary>
    public Written Shown(Written written) =>
        IsSecret || (SecretMark is { } mark && written.Shown?.Contains(mark) == true) ? written with { Shown = null } : written;

    /// <summary>Returns the parse error, or null if the value can be parsed.</summary>
    public abstract string? Objection(Written written);
}

/// <param name="Parse">Parses a value. On failure, the error describes the expected input and the returned value is meaningless.</param>
internal sealed record ValueForm<T>(string Name, Func<Written, (T Value, string? Objection)> Parse) : ValueForm(Name)
{
    public Func<T, string> Print { get; init; } = value => $"{value}";

    /// <summary>Returns an error if a parsed value is not allowed. It is called only for values that take effect.</summary>
    public Func<T, string?> Limit { get; init; } = _ => null;

    /// <summary>Validates the content of the file that the value references.</summary>
    public Action<Written, NamedFiles>? Inspect { get; init; }

    public override string? Objection(Written written) => Parse(written).Objection;

    public ValueForm<T> Between(T least, T most) => this with
    {
        LimitText = $"{Print(least)} to {Print(most)}",
        Limit = value => Comparer<T>.Default.Compare(value, least) >= 0 && Comparer<T>.Default.Compare(value, most) <= 0 ? null
            : $"must be between {Print(least)} and {Print(most)}",
    };

    /// <summary>Parses a value. Returns the default if the value is not set, or if it is invalid, which also records an error.</summary>
    public T Read(Written? written, T preset, ConfigurationErrors errors) =>
        written is null || errors.Refuse(Shown(written), Objection(written)) ? preset : Parse(written).Value;
}

/// <summary>The parsers that multiple settings share.</summary>
internal static class ValueForms
{
    public static readonly ValueForm<TimeSpan> Duration =
        new("duration", written => PrometheusDuration.Parse(written.Text)) { Print = PrometheusDuration.Format };

    /// <summary>A duration for a flag that etcdctl also has. Flags and environment variables accept Go syntax as well.</summary>
    public static readonly ValueForm<TimeSpan> EtcdctlDuration = Duration with
    {
        Parse = written => written.IsInFile ? Duration.Parse(written) : GoDuration.Parse(written.Text),
    };

    /// <summary>
    /// A Boolean. Flags and environment variables follow Go's strconv.ParseBool, like etcdctl. The file follows YAML 1.2.
    /// </summary>
    public static readonly ValueForm<bool> Switch = new("true|false", written => written.Text switch
    {
        "true" or "True" or "TRUE" => (true, null),
        "false" or "False" or "FALSE" => (false, null),
        "1" or "t" or "T" when !written.IsInFile => (true, null),
        "0" or "f" or "F" when !written.IsInFile => (false, null),
        _ => (false, "expected true or false"),
    })
    {
        Print = value => value ? "true" : "false",
        IsSwitch = true,
    };

    /// <summary>A Boolean as Go programs read it from a file (go-yaml), including YAML 1.1 words such as yes and on.</summary>
    public static readonly ValueForm<bool> GoYamlSwitch = new(Switch.Name, written => written.Text switch
    {
        "yes" or "Yes" or "YES" or "on" or "On" or "ON" or "y" or "Y" => (true, null),
        "no" or "No" or "NO" or "off" or "Off" or "OFF" or "n" or "N" => (false, null),
        _ => Switch.Parse(written),
    });

    public static readonly ValueForm<string> Name = new("name", written =>
        (written.Text, string.IsNullOrWhiteSpace(written.Text) ? "the value is empty" : null));

    /// <summary>The path of a file or directory.</summary>
    public static readonly ValueForm<string?> File = new("file", written =>
        written.IsNone ? (null, null) : (written.Path, Name.Objection(written)));

    public static readonly ValueForm<int> Number = new("number", written =>
        WholeNumber(written.Text) is { } number ? (number, null) : (0, "expected a whole number"));

    /// <summary>
    /// A URL like that of Prometheus's --web.external-url. The scheme and host are required because /sd/etcd targets use both.
    /// </summary>
    public static readonly ValueForm<Uri?> ExporterUrl = new("url", written => HostAndPort.HttpUrl(written.Text) switch
    {
        _ when written.IsNone => (null, null),
        null => (null, "expected an http:// or https:// URL, such as https://monitoring.example.com/etcd-probe"),
        { UserInfo: "", Query: "", Fragment: "" } url => (url, null),
        _ => (null, "the URL must not contain credentials, a query or a fragment"),
    })
    {
        SecretMark = '@',
    };

    public static ValueForm<string?> Text(string name) => new(name, written =>
        (written.IsNone ? null : written.Text, written.IsInFile ? Name.Objection(written) : null));

    public static ValueForm<TimeSpan> OffOrBetween(TimeSpan least, TimeSpan most) => Duration with
    {
        LimitText = $"0s (off), or {Duration.Print(least)} to {Duration.Print(most)}",
        Limit = value => value == TimeSpan.Zero || (value >= least && value <= most) ? null
            : $"must be 0s (off), or between {Duration.Print(least)} and {Duration.Print(most)}",
    };

    public static ValueForm<T> OneOf<T>(string name)
        where T : struct, Enum => OneOf(name, [.. EnumLabels.All<T>().Select(member => (member.Label(), member))]);

    public static ValueForm<T> OneOf<T>(string name, IReadOnlyList<(string Word, T Value)> known) => new(name, written =>
    {
        var (word, value) = known.FirstOrDefault(one => one.Word.Equals(written.Text, StringComparison.OrdinalIgnoreCase));
        return (value, word is null ? $"expected one of {string.Join(", ", known.Select(one => one.Word))}" : null);
    })
    {
        Print = value => known.First(one => Equals(one.Value, value)).Word,
    };

    /// <summary>Parses digits without a sign or whitespace. Returns null for anything else.</summary>
    public static int? WholeNumber(string? text) =>
        int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var number) ? number : null;
}
