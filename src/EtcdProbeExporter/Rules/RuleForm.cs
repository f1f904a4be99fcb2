using System.Globalization;
using System.Text.RegularExpressions;
using EtcdProbeExporter.Common;
using EtcdProbeExporter.Settings;

namespace EtcdProbeExporter.Rules;

/// <summary>How the values of one kind are written in what a site sets; <see cref="ByName"/> has all kinds.</summary>
/// <param name="Read">The number that a text stands for, durations in seconds, or what is wrong with it; words are 0.</param>
/// <param name="Limits">Which texts are allowed, where the kind itself says so.</param>
internal sealed partial record RuleForm(Func<string, (double Number, string? Error)> Read, string? Limits = null)
{
    /// <summary>
    /// Where the histograms of this exporter can be asked how many were slower, in seconds. Whole seconds are left out: their label is
    /// written 1 by some Prometheus and 1.0 by others.
    /// </summary>
    public static readonly IReadOnlyList<double> Edges = [0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 2.5];

    /// <summary>Labels by which the rules tell members, endpoints and alerts apart.</summary>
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

    /// <summary>Why a site cannot have a label of that name on every alert; null: it can.</summary>
    public static string? ObjectionToLabel(string name) => !Names().IsMatch(name) || name.Contains(',') ? "invalid label name"
        : name == "etcd_cluster" || OfMembers.Contains(name) ? $"{name} is reserved by the rules"
        : null;

    private static RuleForm Words(Func<string, string?> objection, string? limits = null) => new(text => (0, objection(text)), limits);

    private static (double Number, string? Error) Duration(string text)
    {
        var (duration, error) = PrometheusDuration.Parse(text);
        return (duration.TotalSeconds, error);
    }

    // 14.4 % is 0.144 and not 0.14400000000000002.
    private static (double Number, string? Error) Share(string text) =>
        (text.EndsWith('%') ? Decimal(text[..^1]) / 100 : Decimal(text)) is >= 0 and <= 1 and var share
            ? (Math.Round(share, 9), null) : (0, "expected a value from 0% to 100%, such as 80% or 0.8");

    private static double? Decimal(string text) =>
        double.TryParse(text, NumberStyles.AllowDecimalPoint, CultureInfo.InvariantCulture, out var value) && double.IsFinite(value)
            ? value : null;

    /// <summary>The address of another program's page; may be empty.</summary>
    private static string? Url(string text) =>
        WebAddress().IsMatch(text) ? null : "expected an http:// or https:// URL without spaces or quotes";

    [GeneratedRegex("""^(?:\s*[a-zA-Z_]\w*\s*(?:=~|!~|!=|=)\s*"(?:[^"\\\n]|\\.)*"\s*(?:,(?=.)|$))*$""")]
    private static partial Regex Matchers();

    [GeneratedRegex(@"^[a-zA-Z_]\w*(?:,\s*[a-zA-Z_]\w*)*$")]
    private static partial Regex Names();

    // https://kubernetes.io/docs/concepts/overview/working-with-objects/labels/#syntax-and-character-set; a value that YAML reads as a
    // number is none that Kubernetes takes without quotes, so it begins with a letter here.
    [GeneratedRegex(@"^(?:(?:[a-z0-9.-]+/)?[a-zA-Z0-9](?:[\w.-]*[a-zA-Z0-9])?=[a-zA-Z](?:[\w.-]*[a-zA-Z0-9])?(?:,(?=.)|$))*$")]
    private static partial Regex KubernetesLabels();

    [GeneratedRegex("^[a-zA-Z0-9_-]+$")]
    private static partial Regex Word();

    [GeneratedRegex(@"^(?:https?://[^\s""'<>\\]+)?$")]
    private static partial Regex WebAddress();
}
