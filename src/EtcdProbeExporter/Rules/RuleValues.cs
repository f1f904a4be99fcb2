using EtcdProbeExporter.Settings;

namespace EtcdProbeExporter.Rules;

/// <summary>The values in force for one site: what it set, by key, and the defaults of the rest.</summary>
internal sealed class RuleValues(IReadOnlyDictionary<string, string> given)
{
    /// <summary>What the keys of a site's own labels begin with.</summary>
    public const string LabelPrefix = "labels.";

    /// <summary>What the rules in the repository are made with, and what page and <c>check</c> judge by.</summary>
    public static RuleValues Default { get; } = new(new Dictionary<string, string>());

    /// <summary>As it was written.</summary>
    public string Text(RuleSetting setting) => given.GetValueOrDefault(setting.Key, setting.Default);

    public string Text(string key) => Text(RuleSettings.Of(key));

    /// <summary>Those that a site wants on every alert.</summary>
    public IEnumerable<(string Name, string Value)> Labels =>
        from pair in given
        where pair.Key.StartsWith(LabelPrefix, StringComparison.Ordinal) && pair.Value.Length > 0
        select (pair.Key[LabelPrefix.Length..], pair.Value);

    /// <summary>Durations in seconds, shares of one.</summary>
    public double Of(RuleSetting setting) => setting.Form.Read(Text(setting)).Number
        * (setting.GrowsWith is { } other && !given.ContainsKey(setting.Key) ? Of(other) : 1);

    public double Of(string key) => Of(RuleSettings.Of(key));

    /// <summary>As a site writes it.</summary>
    public string Print(RuleSetting setting) =>
        setting.Kind is "duration" or "edge" ? PrometheusDuration.Format(TimeSpan.FromSeconds(Of(setting))) : Text(setting);

    /// <summary>As PromQL writes it.</summary>
    public string Number(RuleSetting setting) => Of(setting).ToString("0.#########");

    /// <summary>
    /// A range for rate() and the like: no shorter than four scrapes, so that one that is late or lost leaves enough to judge by (as the
    /// mixin of etcd has it).
    /// </summary>
    public string Range(string least) => Span(least) >= Scrape * 4 ? least : PrometheusDuration.Format(Scrape * 4);

    /// <summary>
    /// How long the condition must hold: never so short that one scrape alone decides. A sample stays in force until the next scrape.
    /// </summary>
    public string For(Alert alert)
    {
        var (span, twoScrapes) = (Span(alert.For is null ? "0s" : Text(alert.For)), Scrape * 4 / 3);
        return PrometheusDuration.Format(span == TimeSpan.Zero || span > twoScrapes ? span : twoScrapes);
    }

    /// <summary>Formats a value for a description: <c>25ms</c>, <c>80%</c>, <c>5000</c>.</summary>
    public string Words(RuleSetting setting) => setting.Kind switch
    {
        "duration" or "edge" => Words(Print(setting)),
        "share" => $"{Of(setting) * 100:0.###}%",
        _ => Number(setting),
    };

    /// <summary>A duration for a sentence: <c>5 minutes</c>.</summary>
    public static string Words(string duration) => Span(duration) switch
    {
        { TotalSeconds: < 1 } span => $"{span.TotalMilliseconds:0.##}ms",
        { TotalSeconds: < 60 } span => $"{span.TotalSeconds:0.##}s",
        { TotalMinutes: < 60 } span => Plural(span.TotalMinutes, "minute", "minutes"),
        { TotalHours: < 48 } span => Plural(span.TotalHours, "hour", "hours"),
        var span => Plural(span.TotalDays, "day", "days"),
    };

    private TimeSpan Scrape => TimeSpan.FromSeconds(Of("scrape_interval"));

    private static TimeSpan Span(string duration) =>
        PrometheusDuration.Parse(duration) is (var span, null) ? span : throw new FormatException($"invalid duration: {duration}");

    private static string Plural(double count, string one, string many) => $"{count:0.##} {(count == 1 ? one : many)}";
}
