using System.Collections.Concurrent;
using System.Text.RegularExpressions;

namespace EtcdProbeExporter.Alerting;

/// <summary>
/// The first steps for an alert, parsed from the <c>Do now</c> section of its runbook. The section contains either a single step or a list.
/// Each list item starts with the cases that it applies to, and the last item starts with <c>otherwise</c>. Findings, alert descriptions
/// and runbook pages take their first step from this class.
/// </summary>
internal sealed partial class RunbookSteps
{
    /// <summary>The case for a problem that affects the cluster rather than a single endpoint.</summary>
    public const string ClusterCase = "cluster";

    public const string SectionTitle = "Do now";

    private const string DefaultCase = "otherwise";

    private static readonly ConcurrentDictionary<string, RunbookSteps> Cache = new(StringComparer.Ordinal);

    /// <summary>Maps each placeholder to the Prometheus template that replaces it in an alert description.</summary>
    private static readonly Dictionary<string, string> ProbeLabelTemplates = new(StringComparer.Ordinal)
    {
        ["endpoint"] = "{{ $labels.etcd_endpoint }}",
        ["member"] = "{{ or $labels.etcd_member $labels.etcd_endpoint }}",
        ["node"] = "{{ $labels.node }}",
        ["cluster"] = "{{ $labels.etcd_cluster }}",
    };

    /// <summary>The templates for alerts on etcd's own metrics, where the scrape target is the member itself.</summary>
    private static readonly Dictionary<string, string> TargetLabelTemplates = new(ProbeLabelTemplates, StringComparer.Ordinal)
    {
        ["endpoint"] = "{{ $labels.instance }}",
        ["member"] = "{{ or $labels.etcd_member $labels.instance }}",
        ["node"] = RuleGenerator.TargetNodeTemplate,
        ["cluster"] = "{{ or $labels.etcd_cluster $labels.job }}",
    };

    private RunbookSteps(IReadOnlyList<RunbookStep> steps) => Steps = steps;

    public IReadOnlyList<RunbookStep> Steps { get; }

    /// <summary>Returns the cached steps for the alert with the given name.</summary>
    public static RunbookSteps ForAlert(string alertName) =>
        Cache.GetOrAdd(alertName, static name => Parse(ShippedFiles.FindRunbook(name) ?? ""));

    /// <summary>Parses the Markdown of a runbook. The result has no steps if the section is missing.</summary>
    public static RunbookSteps Parse(string runbook)
    {
        var start = runbook.IndexOf($"\n## {SectionTitle}\n", StringComparison.Ordinal);
        var section = start < 0 ? "" : runbook[(start + SectionTitle.Length + 5)..];
        var end = section.IndexOf("\n## ", StringComparison.Ordinal);
        var lines = (end < 0 ? section : section[..end])
            .Split('\n', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries);
        return new RunbookSteps([.. lines.Select(line => ListItemRegex().Match(line) is { Success: true } item
            ? new RunbookStep(item.Groups[1].Value.Split(", "), item.Groups[2].Value)
            : new RunbookStep([DefaultCase], line))]);
    }

    /// <summary>
    /// Returns the text for the first of the given cases that has a step, or the default text if none does. Placeholders are not replaced.
    /// </summary>
    public string GetText(IEnumerable<string> cases) =>
        cases.Select(candidate => Steps.FirstOrDefault(step => step.Cases.Contains(candidate)))
            .FirstOrDefault(step => step is not null)?.Text
            ?? (Steps is [.., var last] ? last.Text : "");

    /// <summary>Replaces placeholders such as <c>{member}</c> with their values.</summary>
    public static string FillPlaceholders(string text, Func<string, string> getValue) =>
        PlaceholderRegex().Replace(text, match => getValue(match.Groups[1].Value));

    /// <summary>Returns the default step as a Prometheus template, for the end of an alert description.</summary>
    public string GetDescriptionTemplate(Alert alert) =>
        FillPlaceholders(Steps[^1].Text, name => (alert.HasNodeLabel ? TargetLabelTemplates : ProbeLabelTemplates)[name]);

    [GeneratedRegex("^- ([a-z_]+(?:, [a-z_]+)*): (.+)$")]
    private static partial Regex ListItemRegex();

    [GeneratedRegex(@"\{(endpoint|member|node|cluster)\}")]
    private static partial Regex PlaceholderRegex();
}

/// <summary>
/// A first step and the cases that it applies to. A case is a stall location, an endpoint state or a kind that the alert distinguishes.
/// </summary>
internal sealed record RunbookStep(IReadOnlyList<string> Cases, string Text);
