using EtcdProbeExporter.Settings;

namespace EtcdProbeExporter.Rules;

/// <summary>
/// The effective values of the rule settings for one deployment: the user's overrides by key, and otherwise the defaults.
/// </summary>
internal sealed class RuleValues(IReadOnlyDictionary<string, string> given)
{
    /// <summary>The prefix of the keys that define custom labels.</summary>
    public const string LabelPrefix = "labels.";

    /// <summary>The default values. The rules in the repository, the status page and <c>check</c> use them.</summary>
    public static RuleValues Default { get; } = new(new Dictionary<string, string>());

    /// <summary>Returns the unparsed override or default.</summary>
    public string Text(RuleSetting setting) => given.GetValueOrDefault(setting.Key, setting.Default);

    public string Text(string key) => Text(RuleSettings.Of(key));

    /// <summary>The custom labels to add to every alert.</summary>
    public IEnumerable<(string Name, string Value)> Labels =>
        from pair in given
        where pair.Key.StartsWith(LabelPrefix, StringComparison.Ordinal) && pair.Value.Length > 0
        select (pair.Key[LabelPrefix.Length..], pair.Value);

    /// <summary>Returns the numeric value. Durations are in seconds, and percentages are ratios from 0 to 1.</summary>
    public double Of(RuleSetting setting) => setting.Form.Read(Text(setting)).Number
        * (setting.GrowsWith is { } other && !given.ContainsKey(setting.Key) ? Of(other) : 1);

    public double Of(string key) => Of(RuleSettings.Of(key));

    /// <summary>Formats a value in the syntax that <c>--set</c> accepts.</summary>
    public string Print(RuleSetting setting) =>
        setting.Kind is "duration" or "edge" ? PrometheusDuration.Format(TimeSpan.FromSeconds(Of(setting))) : Text(setting);

    /// <summary>Formats a value as a PromQL number.</summary>
    public string Number(RuleSetting setting) => Of(setting).ToString("0.#########");

    /// <summary>
    /// Extends a range for <c>rate()</c> and similar functions to at least four scrape intervals, as the etcd mixin does. The range then
    /// contains enough samples even if a scrape is late or fails.
    /// </summary>
    public string Range(string least) => Span(least) >= Scrape * 4 ? least : PrometheusDuration.Format(Scrape * 4);

    /// <summary>
    /// Returns the alert's <c>for</c> duration. A nonzero duration is extended to at least 4/3 of the scrape interval. A sample remains
    /// current until the next scrape, so a shorter duration would let a single scrape fire the alert.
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

    /// <summary>Formats a duration for a description: <c>5 minutes</c>.</summary>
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
