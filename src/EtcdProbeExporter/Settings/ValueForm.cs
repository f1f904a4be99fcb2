using System.Globalization;
using EtcdProbeExporter.Common;

namespace EtcdProbeExporter.Settings;

/// <summary>A kind of values. Its name is what the help shows for one: <c>--probe.interval &lt;duration&gt;</c>.</summary>
internal abstract record ValueForm(string Name)
{
    /// <summary>Which of those that can be written are allowed, for people: <c>100ms to 1d</c>.</summary>
    public string? LimitText { get; init; }

    /// <summary>Its flag needs no value: given alone, it means true.</summary>
    public bool IsSwitch { get; init; }

    /// <summary>Never printed, neither in an error nor by check-config.</summary>
    public bool IsSecret { get; init; }

    /// <summary>Of a text that holds this letter, a part may be a password: <c>user:password@host</c>.</summary>
    public char? SecretMark { get; init; }

    /// <summary>The same, without what must not be repeated.</summary>
    public Written Shown(Written written) =>
        IsSecret || (SecretMark is { } mark && written.Shown?.Contains(mark) == true) ? written with { Shown = null } : written;

    /// <summary>Why it cannot be read; null: it can.</summary>
    public abstract string? Objection(Written written);
}

/// <param name="Parse">An objection says what would be right, and the value beside it means nothing.</param>
internal sealed record ValueForm<T>(string Name, Func<Written, (T Value, string? Objection)> Parse) : ValueForm(Name)
{
    public Func<T, string> Print { get; init; } = value => $"{value}";

    /// <summary>Why a value is not allowed. Asked only about the one that is in force.</summary>
    public Func<T, string?> Limit { get; init; } = _ => null;

    /// <summary>Looks into the file that the value names.</summary>
    public Action<Written, NamedFiles>? Inspect { get; init; }

    public override string? Objection(Written written) => Parse(written).Objection;

    public ValueForm<T> Between(T least, T most) => this with
    {
        LimitText = $"{Print(least)} to {Print(most)}",
        Limit = value => Comparer<T>.Default.Compare(value, least) >= 0 && Comparer<T>.Default.Compare(value, most) <= 0 ? null
            : $"must be between {Print(least)} and {Print(most)}",
    };

    /// <summary>The preset where nothing is written and, with an error, where it cannot be read.</summary>
    public T Read(Written? written, T preset, ConfigurationErrors errors) =>
        written is null || errors.Refuse(Shown(written), Objection(written)) ? preset : Parse(written).Value;
}

/// <summary>The forms that several settings share.</summary>
internal static class ValueForms
{
    public static readonly ValueForm<TimeSpan> Duration =
        new("duration", written => PrometheusDuration.Parse(written.Text)) { Print = PrometheusDuration.Format };

    /// <summary>Of a flag that etcdctl has, too.</summary>
    public static readonly ValueForm<TimeSpan> EtcdctlDuration = Duration with
    {
        Parse = written => written.IsInFile ? Duration.Parse(written) : GoDuration.Parse(written.Text),
    };

    /// <summary>As Go's strconv.ParseBool reads it, and with it etcdctl; in the file as YAML 1.2 does.</summary>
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

    /// <summary>As programs in Go read it in a file (go-yaml): the words of YAML 1.1, too.</summary>
    public static readonly ValueForm<bool> GoYamlSwitch = new(Switch.Name, written => written.Text switch
    {
        "yes" or "Yes" or "YES" or "on" or "On" or "ON" or "y" or "Y" => (true, null),
        "no" or "No" or "NO" or "off" or "Off" or "OFF" or "n" or "N" => (false, null),
        _ => Switch.Parse(written),
    });

    public static readonly ValueForm<string> Name = new("name", written =>
        (written.Text, string.IsNullOrWhiteSpace(written.Text) ? "the value is empty" : null));

    /// <summary>The name of a file or a folder.</summary>
    public static readonly ValueForm<string?> File = new("file", written =>
        written.IsNone ? (null, null) : (written.Path, Name.Objection(written)));

    public static readonly ValueForm<int> Number = new("number", written =>
        WholeNumber(written.Text) is { } number ? (number, null) : (0, "expected a whole number"));

    /// <summary>As Prometheus' --web.external-url, always with scheme and host: both stand in the targets of /sd/etcd.</summary>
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

    /// <summary>Digits alone, without sign or blanks; null: it is none.</summary>
    public static int? WholeNumber(string? text) =>
        int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var number) ? number : null;
}
