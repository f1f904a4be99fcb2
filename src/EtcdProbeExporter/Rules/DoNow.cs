using System.Collections.Concurrent;
using System.Text.RegularExpressions;

namespace EtcdProbeExporter.Rules;

/// <summary>
/// The first steps for an alert, parsed from the <c>Do now</c> section of its runbook. The section contains either a single step or a list.
/// Each list item starts with the cases that it applies to, and the last item starts with <c>otherwise</c>. Findings, alert descriptions
/// and runbook pages take their first step from this class.
/// </summary>
internal sealed partial class DoNow
{
    /// <summary>The case for a problem that affects the cluster rather than a single endpoint.</summary>
    public const string Cluster = "cluster";

    public const string Section = "Do now";

    private const string Otherwise = "otherwise";

    private static readonly ConcurrentDictionary<string, DoNow> Known = new(StringComparer.Ordinal);

    /// <summary>Maps each placeholder to the Prometheus template that replaces it in an alert description.</summary>
    private static readonly Dictionary<string, string> Labels = new(StringComparer.Ordinal)
    {
        ["endpoint"] = "{{ $labels.etcd_endpoint }}",
        ["member"] = "{{ or $labels.etcd_member $labels.etcd_endpoint }}",
        ["node"] = "{{ $labels.node }}",
        ["cluster"] = "{{ $labels.etcd_cluster }}",
    };

    /// <summary>The templates for alerts on etcd's own metrics, where the scrape target is the member itself.</summary>
    private static readonly Dictionary<string, string> LabelsOfTarget = new(Labels, StringComparer.Ordinal)
    {
        ["endpoint"] = "{{ $labels.instance }}",
        ["member"] = "{{ or $labels.etcd_member $labels.instance }}",
        ["node"] = RulesText.NodeOfTarget,
        ["cluster"] = "{{ or $labels.etcd_cluster $labels.job }}",
    };

    private DoNow(IReadOnlyList<Advice> cases) => Cases = cases;

    public IReadOnlyList<Advice> Cases { get; }

    /// <summary>Returns the cached steps for the alert with the given name.</summary>
    public static DoNow Of(string alert) => Known.GetOrAdd(alert, static name => Read(ShippedFiles.Runbook(name) ?? ""));

    /// <summary>Parses the Markdown of a runbook. The result has no steps if the section is missing.</summary>
    public static DoNow Read(string runbook)
    {
        var begin = runbook.IndexOf($"\n## {Section}\n", StringComparison.Ordinal);
        var section = begin < 0 ? "" : runbook[(begin + Section.Length + 5)..];
        var end = section.IndexOf("\n## ", StringComparison.Ordinal);
        var lines = (end < 0 ? section : section[..end])
            .Split('\n', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries);
        return new DoNow([.. lines.Select(line => Item().Match(line) is { Success: true } item
            ? new Advice(item.Groups[1].Value.Split(", "), item.Groups[2].Value)
            : new Advice([Otherwise], line))]);
    }

    /// <summary>
    /// Returns the text for the first of the given cases that has a step, or the default text if none does. Placeholders are not replaced.
    /// </summary>
    public string For(IEnumerable<string> cases) =>
        cases.Select(one => Cases.FirstOrDefault(c => c.When.Contains(one))).FirstOrDefault(found => found is not null)?.Sentence
            ?? (Cases is [.., var last] ? last.Sentence : "");

    /// <summary>Replaces placeholders such as <c>{member}</c> with their values.</summary>
    public static string Fill(string sentence, Func<string, string> valueOf) =>
        Placeholder().Replace(sentence, found => valueOf(found.Groups[1].Value));

    /// <summary>Returns the default step as a Prometheus template, for the end of an alert description.</summary>
    public string TemplateFor(Alert alert) => Fill(Cases[^1].Sentence, name => (alert.NodeInLabel ? LabelsOfTarget : Labels)[name]);

    [GeneratedRegex("^- ([a-z_]+(?:, [a-z_]+)*): (.+)$")]
    private static partial Regex Item();

    [GeneratedRegex(@"\{(endpoint|member|node|cluster)\}")]
    private static partial Regex Placeholder();
}

/// <summary>
/// A first step and the cases that it applies to. A case is a stall location, an endpoint state or a kind that the alert distinguishes.
/// </summary>
internal sealed record Advice(IReadOnlyList<string> When, string Sentence);
