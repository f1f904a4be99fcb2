using System.Text.RegularExpressions;
using YamlDotNet.RepresentationModel;

namespace EtcdProbeExporter.Alerting;

/// <summary>
/// The first steps for an alert, from <c>first_steps</c> in its template. Findings, alert descriptions and runbook pages take their first
/// step from this class.
/// </summary>
internal sealed partial class RunbookSteps
{
    /// <summary>The case for a problem that affects the cluster rather than a single endpoint.</summary>
    public const string ClusterCase = "cluster";

    public const string SectionTitle = "Do now";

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
        ["node"] = "${node}",
        ["cluster"] = "{{ or $labels.etcd_cluster $labels.job }}",
    };

    private RunbookSteps(IReadOnlyList<RunbookStep> steps) => Steps = steps;

    public IReadOnlyList<RunbookStep> Steps { get; }

    /// <summary>Returns the steps for the alert with the given name. An unknown name has no steps.</summary>
    public static RunbookSteps ForAlert(string alertName) => AlertCatalog.FirstSteps.GetValueOrDefault(alertName) ?? new RunbookSteps([]);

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

    /// <summary>Returns the default step as a template for the end of an alert description.</summary>
    /// <param name="hasNodeLabel">Whether the rule sets a <c>node</c> label, as the rules on etcd's own metrics do.</param>
    public string GetDescriptionTemplate(bool hasNodeLabel) =>
        FillPlaceholders(Steps[^1].Text, name => (hasNodeLabel ? TargetLabelTemplates : ProbeLabelTemplates)[name]);

    public static RunbookSteps FromYaml(YamlMappingNode steps) =>
        new([.. steps.Select(step => new RunbookStep(step.Key.ToString().Split(", "), step.Value.ToString()))]);

    [GeneratedRegex(@"\{(endpoint|member|node|cluster)\}")]
    private static partial Regex PlaceholderRegex();
}

/// <summary>
/// A first step and the cases that it applies to. A case is a stall location, an endpoint state or a kind that the alert distinguishes.
/// </summary>
internal sealed record RunbookStep(IReadOnlyList<string> Cases, string Text);
