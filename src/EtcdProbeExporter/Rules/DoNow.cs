using System.Collections.Concurrent;
using System.Text.RegularExpressions;

namespace EtcdProbeExporter.Rules;

/// <summary>
/// What to do first about an alert, from the section <c>Do now</c> of its runbook: one sentence, or a list of them whose items begin with
/// the cases they are for, the last with <c>otherwise</c>. Findings, alerts and the runbook's page all say it from here.
/// </summary>
internal sealed partial class DoNow
{
    /// <summary>The case of what concerns the cluster and no single endpoint.</summary>
    public const string Cluster = "cluster";

    public const string Section = "Do now";

    private const string Otherwise = "otherwise";

    private static readonly ConcurrentDictionary<string, DoNow> Known = new(StringComparer.Ordinal);

    /// <summary>What a placeholder is in a description: labels, and where an alert has none of them what is next to them.</summary>
    private static readonly Dictionary<string, string> Labels = new(StringComparer.Ordinal)
    {
        ["endpoint"] = "{{ $labels.etcd_endpoint }}",
        ["member"] = "{{ or $labels.etcd_member $labels.etcd_endpoint }}",
        ["node"] = "{{ $labels.node }}",
        ["cluster"] = "{{ $labels.etcd_cluster }}",
    };

    /// <summary>The same where the labels are those of a target, which is the member itself.</summary>
    private static readonly Dictionary<string, string> LabelsOfTarget = new(Labels, StringComparer.Ordinal)
    {
        ["endpoint"] = "{{ $labels.instance }}",
        ["member"] = "{{ or $labels.etcd_member $labels.instance }}",
        ["node"] = RulesText.NodeOfTarget,
        ["cluster"] = "{{ or $labels.etcd_cluster $labels.job }}",
    };

    private DoNow(IReadOnlyList<Advice> cases) => Cases = cases;

    public IReadOnlyList<Advice> Cases { get; }

    /// <summary>By the name of the alert.</summary>
    public static DoNow Of(string alert) => Known.GetOrAdd(alert, static name => Read(ShippedFiles.Runbook(name) ?? ""));

    /// <summary>From the text of a runbook; without the section there is nothing to do.</summary>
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

    /// <summary>The sentence for the first of these cases that it knows, or else the one for all others; with its placeholders.</summary>
    public string For(IEnumerable<string> cases) =>
        cases.Select(one => Cases.FirstOrDefault(c => c.When.Contains(one))).FirstOrDefault(found => found is not null)?.Sentence
            ?? (Cases is [.., var last] ? last.Sentence : "");

    /// <summary>Puts values in place of the placeholders.</summary>
    public static string Fill(string sentence, Func<string, string> valueOf) =>
        Placeholder().Replace(sentence, found => valueOf(found.Groups[1].Value));

    /// <summary>Returns the default sentence as a Prometheus template, for the end of an alert description.</summary>
    public string TemplateFor(Alert alert) => Fill(Cases[^1].Sentence, name => (alert.NodeInLabel ? LabelsOfTarget : Labels)[name]);

    [GeneratedRegex("^- ([a-z_]+(?:, [a-z_]+)*): (.+)$")]
    private static partial Regex Item();

    [GeneratedRegex(@"\{(endpoint|member|node|cluster)\}")]
    private static partial Regex Placeholder();
}

/// <summary>What to do in some cases: where a member hangs, its state, or a kind that an alert distinguishes.</summary>
internal sealed record Advice(IReadOnlyList<string> When, string Sentence);
