using System.Globalization;
using System.Text.RegularExpressions;
using EtcdProbeExporter.Common;
using EtcdProbeExporter.Settings;

namespace EtcdProbeExporter.Rules;

/// <summary>Parses and validates the values of one kind of rule setting. <see cref="ByName"/> contains the parser for each kind.</summary>
/// <param name="Read">Returns the numeric value of a text, or an error. Durations are in seconds. Non-numeric kinds return 0.</param>
/// <param name="Limits">Describes the values that the kind allows, or null if no description is needed.</param>
internal sealed partial record RuleForm(Func<string, (double Number, string? Error)> Read, string? Limits = null)
{
    /// <summary>
    /// The bucket bounds of the exporter's histograms that can be used as latency thresholds, in seconds. Whole seconds are excluded,
    /// because their <c>le</c> label is <c>1</c> in some Prometheus versions and <c>1.0</c> in others.
    /// </summary>
    public static readonly IReadOnlyList<double> Edges = [0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 2.5];

    /// <summary>The labels that the rules use to distinguish members, endpoints and alerts.</summary>
    private static readonly string[] OfMembers =
    [
        "job", "instance", "etcd_endpoint", "etcd_member", "node", "alarm_member_id", "member_id", "member_name", "state", "operation",
        "reason", "side", "kind", "where", "le", "To", "severity", "alertname", "version", "cause", "source",
    ];

    private static readonly string AllEdges =
        $"a histogram bucket boundary: {string.Join(", ", Edges.Select(edge => PrometheusDuration.Format(TimeSpan.FromSeconds(edge))))}";

    public static IReadOnlyDictionary<string, RuleForm> ByName { get; } = new Dictionary<string, RuleForm>
    {
        ["duration"] = new(Duration),
        ["edge"] = new(
            text => Duration(text) is var (value, error) && (error is not null || Edges.Contains(value)) ? (value, error)
                : (0, $"must be {AllEdges}"),
            AllEdges),
        ["share"] = new(Share),
        ["number"] = new(text => Decimal(text) is { } value ? (value, null) : (0, "expected a number")),
        ["switch"] = Words(text => bool.TryParse(text, out _) ? null : "expected true or false"),
        ["severity"] = Words(text => EnumLabels.Find<Severity>(text.ToLowerInvariant()) is not null ? null
            : $"expected one of {string.Join(", ", EnumLabels.All<Severity>().Select(severity => severity.Label()))}"),
        ["word"] = Words(text => Word().IsMatch(text) ? null : "must contain only letters, digits, - and _"),
        ["matchers"] = Words(text => Matchers().IsMatch(text) ? null
            : "expected PromQL label matchers, such as job=\"etcd\",env!=\"test\""),
        ["cluster_labels"] = Words(
            text => !Names().IsMatch(text) ? "expected a comma-separated list of label names"
                : !Selection.Split(text).Contains("etcd_cluster") ? "must include etcd_cluster"
                : Selection.Split(text).Intersect(OfMembers).FirstOrDefault() is { } other
                    ? $"{other} is reserved by the rules and cannot identify a cluster"
                : null,
            "no reserved labels, such as instance or node"),
        ["label"] = Words(_ => null),
        ["object_labels"] = Words(text => KubernetesLabels().IsMatch(text) ? null
            : "expected Kubernetes labels, such as release=prometheus,team=infra"),
        ["url"] = Words(Url),
        ["runbook_url"] = Words(
            text => Url(text) ?? (text.Length == 0 || text.Contains("{name}", StringComparison.Ordinal) ? null
                : "must contain {name} as a placeholder for the alert name"),
            "must contain {name}"),
    };

    /// <summary>Returns an error if the name cannot be used for a custom label on every alert, or null if the name is valid.</summary>
    public static string? ObjectionToLabel(string name) => !Names().IsMatch(name) || name.Contains(',') ? "invalid label name"
        : name == "etcd_cluster" || OfMembers.Contains(name) ? $"{name} is reserved by the rules"
        : null;

    private static RuleForm Words(Func<string, string?> objection, string? limits = null) => new(text => (0, objection(text)), limits);

    private static (double Number, string? Error) Duration(string text)
    {
        var (duration, error) = PrometheusDuration.Parse(text);
        return (duration.TotalSeconds, error);
    }

    // Rounding makes 14.4% parse as 0.144 instead of 0.14400000000000002.
    private static (double Number, string? Error) Share(string text) =>
        (text.EndsWith('%') ? Decimal(text[..^1]) / 100 : Decimal(text)) is >= 0 and <= 1 and var share
            ? (Math.Round(share, 9), null) : (0, "expected a value from 0% to 100%, such as 80% or 0.8");

    private static double? Decimal(string text) =>
        double.TryParse(text, NumberStyles.AllowDecimalPoint, CultureInfo.InvariantCulture, out var value) && double.IsFinite(value)
            ? value : null;

    /// <summary>Returns an error unless the text is empty or an HTTP or HTTPS URL.</summary>
    private static string? Url(string text) =>
        WebAddress().IsMatch(text) ? null : "expected an http:// or https:// URL without spaces or quotes";

    [GeneratedRegex("""^(?:\s*[a-zA-Z_]\w*\s*(?:=~|!~|!=|=)\s*"(?:[^"\\\n]|\\.)*"\s*(?:,(?=.)|$))*$""")]
    private static partial Regex Matchers();

    [GeneratedRegex(@"^[a-zA-Z_]\w*(?:,\s*[a-zA-Z_]\w*)*$")]
    private static partial Regex Names();

    // See https://kubernetes.io/docs/concepts/overview/working-with-objects/labels/#syntax-and-character-set. Values must also start with a
    // letter here, because they are written without quotes and Kubernetes rejects a value that YAML parses as a number.
    [GeneratedRegex(@"^(?:(?:[a-z0-9.-]+/)?[a-zA-Z0-9](?:[\w.-]*[a-zA-Z0-9])?=[a-zA-Z](?:[\w.-]*[a-zA-Z0-9])?(?:,(?=.)|$))*$")]
    private static partial Regex KubernetesLabels();

    [GeneratedRegex("^[a-zA-Z0-9_-]+$")]
    private static partial Regex Word();

    [GeneratedRegex(@"^(?:https?://[^\s""'<>\\]+)?$")]
    private static partial Regex WebAddress();
}
