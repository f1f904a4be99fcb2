using System.Globalization;
using System.Text.RegularExpressions;
using EtcdProbeExporter.Common;
using EtcdProbeExporter.Parsing;

namespace EtcdProbeExporter.Alerting;

/// <summary>Parses and validates the values of one kind of rule setting. <see cref="ByKind"/> contains the parser for each kind.</summary>
/// <param name="Parse">Returns the numeric value of a text, or an error. Durations are in seconds. Non-numeric kinds return 0.</param>
/// <param name="Limits">Describes the values that the kind allows, or null if no description is needed.</param>
internal sealed partial record RuleValueParser(Func<string, (double Number, string? Error)> Parse, string? Limits = null)
{
    /// <summary>
    /// The bucket bounds of the exporter's histograms that can be used as latency thresholds, in seconds. Whole seconds are excluded,
    /// because their <c>le</c> label is <c>1</c> in some Prometheus versions and <c>1.0</c> in others.
    /// </summary>
    public static readonly IReadOnlyList<double> BucketBounds = [0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 2.5];

    /// <summary>The labels that the rules use to distinguish members, endpoints and alerts.</summary>
    public static readonly IReadOnlyList<string> ReservedLabels =
    [
        "job", "instance", "etcd_endpoint", "etcd_member", "node", "alarm_member_id", "member_id", "member_name", "state", "operation",
        "reason", "side", "kind", "where", "le", "To", "severity", "alertname", "version", "cause", "source", "etcd_problem",
    ];

    private const string KubernetesName = "[a-zA-Z0-9](?:[a-zA-Z0-9_.-]{0,61}[a-zA-Z0-9])?";

    private static readonly string BucketBoundsDescription =
        $"a histogram bucket boundary: {string.Join(", ", BucketBounds.Select(bound => PrometheusDuration.Format(TimeSpan.FromSeconds(bound))))}";

    public static IReadOnlyDictionary<string, RuleValueParser> ByKind { get; } = new Dictionary<string, RuleValueParser>
    {
        ["duration"] = new(ParseDuration),
        ["edge"] = new(ParseBucketBound, BucketBoundsDescription),
        ["share"] = new(ParseRatio),
        ["number"] = new(text => ParseDecimal(text) is { } value ? (value, null) : (0, "expected a number")),
        ["switch"] = FromValidator(text => bool.TryParse(text, out _) ? null : "expected true or false"),
        ["severity"] = FromValidator(text => EnumLabels.Find<Severity>(text.ToLowerInvariant()) is not null ? null
            : $"expected one of {string.Join(", ", EnumLabels.All<Severity>().Select(severity => severity.Label()))}"),
        ["word"] = FromValidator(text => WordRegex().IsMatch(text) ? null : "must contain only letters, digits, - and _"),
        ["matchers"] = FromValidator(text => MatchersRegex().IsMatch(text) ? null
            : "expected PromQL label matchers, such as job=\"etcd\",env!=\"test\""),
        ["cluster_labels"] = FromValidator(ValidateClusterLabels, "no reserved labels, such as instance or node"),
        ["label"] = FromValidator(_ => null),
        ["names"] = FromValidator(_ => null),
        ["object_labels"] = FromValidator(text => KubernetesLabelsRegex().IsMatch(text) ? null
            : "expected Kubernetes labels, such as release=prometheus,team=infra"),
        ["url"] = FromValidator(ValidateUrl),
        ["runbook_url"] = FromValidator(ValidateRunbookUrl, "must contain {name}"),
    };

    /// <summary>Returns an error if the name cannot be used for a custom label on every alert, or null if the name is valid.</summary>
    public static string? ValidateLabelName(string name)
    {
        if (!LabelNamesRegex().IsMatch(name) || name.Contains(','))
        {
            return "invalid label name";
        }

        return name == "etcd_cluster" || ReservedLabels.Contains(name) ? $"{name} is reserved by the rules" : null;
    }

    /// <summary>Returns the label names in a valid list of matchers.</summary>
    public static IEnumerable<string> GetMatchedLabels(string matchers) =>
        MatchersRegex().Match(matchers).Groups["label"].Captures.Select(label => label.Value);

    private static string? ValidateClusterLabels(string text)
    {
        if (!LabelNamesRegex().IsMatch(text))
        {
            return "expected a comma-separated list of label names";
        }

        var labels = RuleValues.SplitList(text);
        if (!labels.Contains("etcd_cluster"))
        {
            return "must include etcd_cluster";
        }

        var reserved = labels.Intersect(ReservedLabels).FirstOrDefault();
        return reserved is null ? null : $"{reserved} is reserved by the rules and cannot identify a cluster";
    }

    private static RuleValueParser FromValidator(Func<string, string?> validate, string? limits = null) =>
        new(text => (0, validate(text)), limits);

    private static (double Number, string? Error) ParseDuration(string text)
    {
        var (duration, error) = PrometheusDuration.Parse(text);
        return (duration.TotalSeconds, error);
    }

    private static (double Number, string? Error) ParseBucketBound(string text)
    {
        var (seconds, error) = ParseDuration(text);
        if (error is null && !BucketBounds.Contains(seconds))
        {
            return (0, $"must be {BucketBoundsDescription}");
        }

        return (seconds, error);
    }

    // Rounding makes 14.4% parse as 0.144 instead of 0.14400000000000002.
    private static (double Number, string? Error) ParseRatio(string text)
    {
        var ratio = text.EndsWith('%') ? ParseDecimal(text[..^1]) / 100 : ParseDecimal(text);
        if (ratio is null or < 0 or > 1)
        {
            return (0, "expected a value from 0% to 100%, such as 80% or 0.8");
        }

        return (Math.Round(ratio.Value, 9), null);
    }

    private static double? ParseDecimal(string text) =>
        double.TryParse(text, NumberStyles.AllowDecimalPoint, CultureInfo.InvariantCulture, out var value) && double.IsFinite(value)
            ? value : null;

    private static string? ValidateRunbookUrl(string text)
    {
        if (ValidateUrl(text) is { } error)
        {
            return error;
        }

        var lacksPlaceholder = text.Length > 0 && !text.Contains("{name}", StringComparison.Ordinal);
        return lacksPlaceholder ? "must contain {name} as a placeholder for the alert name" : null;
    }

    /// <summary>Returns an error unless the text is empty or an HTTP or HTTPS URL.</summary>
    private static string? ValidateUrl(string text) =>
        UrlRegex().IsMatch(text) ? null : "expected an http:// or https:// URL without spaces or quotes";

    [GeneratedRegex("""^(?:\s*(?<label>[a-zA-Z_]\w*)\s*(?:=~|!~|!=|=)\s*"(?:[^"\\\n]|\\.)*"\s*(?:,(?=.)|$))*$""")]
    private static partial Regex MatchersRegex();

    [GeneratedRegex(@"^[a-zA-Z_]\w*(?:,\s*[a-zA-Z_]\w*)*$")]
    private static partial Regex LabelNamesRegex();

    // See https://kubernetes.io/docs/concepts/overview/working-with-objects/labels/#syntax-and-character-set.
    [GeneratedRegex("^(?:(?:[a-z0-9.-]+/)?" + KubernetesName + "=" + KubernetesName + @"(?:,(?=.)|\z))*\z")]
    private static partial Regex KubernetesLabelsRegex();

    [GeneratedRegex(@"^[a-zA-Z0-9_-]+\z")]
    private static partial Regex WordRegex();

    [GeneratedRegex(@"^(?:https?://[^\s""'<>\\]+)?\z")]
    private static partial Regex UrlRegex();
}
