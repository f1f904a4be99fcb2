using EtcdProbeExporter.Common;
using EtcdProbeExporter.Parsing;

namespace EtcdProbeExporter.Alerting;

/// <summary>
/// The effective values of the rule settings for one deployment: the user's overrides by key, and otherwise the defaults.
/// </summary>
internal sealed record RuleValues(IReadOnlyDictionary<string, string> Overrides)
{
    /// <summary>The prefix of the keys that define custom labels.</summary>
    public const string LabelPrefix = "labels.";

    /// <summary>The placeholder key that represents any custom label in the list of settings.</summary>
    public const string CustomLabelKey = LabelPrefix + "NAME";

    public const string ClusterLabelsKey = "cluster_labels";

    public const string ProbeSelectorKey = "probe_selector";

    public const string EtcdSelectorKey = "etcd_selector";

    /// <summary>The default values, which the rules in the repository use.</summary>
    public static RuleValues Default { get; } = new(new Dictionary<string, string>());

    public static IReadOnlyDictionary<string, double> DefaultThresholds { get; } = Default.GetThresholds();

    /// <summary>The keys of the overrides that are presets, such as those of a profile, and that the user has not set.</summary>
    public IReadOnlyList<string> PresetKeys { get; init; } = [];

    /// <summary>The name of the profile that the presets come from, or null if none was named.</summary>
    public string? Profile { get; init; }

    /// <summary>The final numeric value of every setting, or null if the values follow from the overrides.</summary>
    public IReadOnlyDictionary<string, double>? ResolvedNumbers { get; init; }

    /// <summary>The clusters of the configuration file, which have their own values. See <see cref="FleetValues"/>.</summary>
    public IReadOnlyList<ClusterValues> Clusters { get; init; } = [];

    /// <summary>These values, followed by those of the <see cref="Clusters"/>.</summary>
    public IEnumerable<RuleValues> All => Clusters.Select(cluster => cluster.Values).Prepend(this);

    public bool HasOverrides => All.Any(values => values.Overrides.Count > 0);

    /// <summary>Returns the unparsed override or default.</summary>
    public string GetText(RuleSetting setting) => Overrides.GetValueOrDefault(setting.Key, setting.Default);

    public string GetText(string key) => GetText(RuleSettings.Get(key));

    /// <summary>The custom labels to add to every alert.</summary>
    public IEnumerable<(string Name, string Value)> Labels =>
        from pair in Overrides
        where pair.Key.StartsWith(LabelPrefix, StringComparison.Ordinal) && pair.Value.Length > 0
        select (pair.Key[LabelPrefix.Length..], pair.Value);

    /// <summary>The labels that identify a cluster.</summary>
    public IEnumerable<string> ClusterLabels => SplitList(GetText(ClusterLabelsKey)).Distinct();

    /// <summary>Returns the numeric value. Durations are in seconds, and percentages are ratios from 0 to 1.</summary>
    public double GetNumber(RuleSetting setting)
    {
        if (ResolvedNumbers is not null)
        {
            return ResolvedNumbers[setting.Key];
        }

        var number = setting.Parser.Parse(GetText(setting)).Number;
        if (Overrides.ContainsKey(setting.Key))
        {
            return number;
        }

        return setting switch
        {
            { TwiceKey: { } key } => 2 * GetNumber(key),
            { ScalesWithKey: { } key } => number * GetNumber(key),
            { ShrinksWithKey: { } key } => number * Math.Min(1, GetNumber(key)),
            _ => number,
        };
    }

    public double GetNumber(string key) => GetNumber(RuleSettings.Get(key));

    public bool IsSetByUser(string key) => Overrides.ContainsKey(key) && !PresetKeys.Contains(key);

    /// <summary>Returns the matchers of a selector setting, without a trailing comma.</summary>
    public string GetMatchers(string key) => GetText(key).Trim().TrimEnd(',');

    /// <summary>Returns these values with a further matcher in both selectors.</summary>
    public RuleValues WithMatcher(string matcher) => this with
    {
        Overrides = new Dictionary<string, string>(Overrides)
        {
            [ProbeSelectorKey] = $"{GetMatchers(ProbeSelectorKey)},{matcher}".TrimStart(','),
            [EtcdSelectorKey] = $"{GetMatchers(EtcdSelectorKey)},{matcher}".TrimStart(','),
        },
    };

    /// <summary>Returns the numeric value of each alert's thresholds, by key.</summary>
    public Dictionary<string, double> GetThresholds() =>
        RuleSettings.All.Except(RuleSettings.General).ToDictionary(setting => setting.Key, GetNumber);

    /// <summary>Returns the thresholds that differ from their defaults.</summary>
    public Dictionary<string, double> GetChangedThresholds() => GetThresholds().Except(DefaultThresholds).ToDictionary();

    /// <summary>Formats a value in the syntax that <c>--set</c> accepts.</summary>
    public string Format(RuleSetting setting) =>
        setting.Kind is "duration" or "edge" ? PrometheusDuration.Format(TimeSpan.FromSeconds(GetNumber(setting))) : GetText(setting);

    /// <summary>Formats a value as a PromQL number.</summary>
    public string FormatNumber(RuleSetting setting) => GetNumber(setting).ToString("0.#########");

    /// <summary>
    /// Formats a comma-separated label list, with one name replaced by all the labels that identify a cluster. PromQL and Alertmanager
    /// allow a label only once in a list.
    /// </summary>
    public string FormatLabels(string list, string clusterLabelsName) => string.Join(
        ", ", SplitList(list).SelectMany(name => name == clusterLabelsName ? ClusterLabels : [name]).Distinct());

    public static IReadOnlyList<string> SplitList(string names) =>
        names.Split(',', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries);

    /// <summary>
    /// Extends a range for <c>rate()</c> and similar functions to at least four scrape intervals, as the etcd mixin does. The range then
    /// contains enough samples even if a scrape is late or fails.
    /// </summary>
    public string ClampRange(string range) =>
        ParseDuration(range) >= ScrapeInterval * 4 ? range : PrometheusDuration.Format(ScrapeInterval * 4);

    /// <summary>
    /// Returns the alert's <c>for</c> duration. A nonzero duration is extended to at least 4/3 of the scrape interval. A sample remains
    /// current until the next scrape, so a shorter duration would let a single scrape fire the alert.
    /// </summary>
    public string GetForDuration(Alert alert)
    {
        var span = ParseDuration(alert.ForSetting is null ? "0s" : GetText(alert.ForSetting));
        var minDuration = ScrapeInterval * 4 / 3;
        return PrometheusDuration.Format(span == TimeSpan.Zero || span > minDuration ? span : minDuration);
    }

    /// <summary>Returns the alert's <c>keep_firing_for</c> duration, or null to omit the field for a ruler that rejects it.</summary>
    public string? GetKeepFiringFor(Alert alert)
    {
        var configured = TimeSpan.FromSeconds(GetNumber("keep_firing_for"));
        if (configured == TimeSpan.Zero)
        {
            return null;
        }

        var minimum = ParseDuration(alert.MinKeepFiringFor ?? "0s");
        return PrometheusDuration.Format(configured.AtLeast(minimum));
    }

    /// <summary>Formats a value for a description: <c>25ms</c>, <c>80%</c>, <c>5000</c>.</summary>
    public string FormatForDescription(RuleSetting setting) => setting.Kind switch
    {
        "duration" or "edge" => FormatForDescription(Format(setting)),
        "share" => $"{GetNumber(setting) * 100:0.###}%",
        _ => FormatNumber(setting),
    };

    /// <summary>Formats a duration for a description: <c>5 minutes</c>.</summary>
    public static string FormatForDescription(string duration) => ParseDuration(duration) switch
    {
        { TotalSeconds: < 1 } span => $"{span.TotalMilliseconds:0.##}ms",
        { TotalSeconds: < 60 } span => $"{span.TotalSeconds:0.##}s",
        { TotalMinutes: < 60 } span => Pluralize(span.TotalMinutes, "minute", "minutes"),
        { TotalHours: < 48 } span => Pluralize(span.TotalHours, "hour", "hours"),
        var span => Pluralize(span.TotalDays, "day", "days"),
    };

    private TimeSpan ScrapeInterval => TimeSpan.FromSeconds(GetNumber("scrape_interval"));

    private static TimeSpan ParseDuration(string duration) =>
        PrometheusDuration.Parse(duration) is (var span, null) ? span : throw new FormatException($"invalid duration: {duration}");

    private static string Pluralize(double count, string singular, string plural) => $"{count:0.##} {(count == 1 ? singular : plural)}";
}
