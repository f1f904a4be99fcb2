using System.Text.RegularExpressions;
using EtcdProbeExporter.Common;
using EtcdProbeExporter.Settings;

namespace EtcdProbeExporter.Rules;

/// <summary>Fills the templates in for a site: the YAML that Prometheus and vmalert read.</summary>
internal static partial class RulesText
{
    private const int Width = 118;

    /// <summary>What the texts of several rules have in common, by name.</summary>
    private static readonly Dictionary<string, string> Phrases =
        ShippedFiles.Yaml("phrases.yml").ToDictionary(phrase => phrase.Key, phrase => phrase.Value.ToString());

    /// <summary>As a template: the target's label node, or else the host in its instance.</summary>
    public static string NodeOfTarget => Phrases["node"];

    /// <summary>Where the runbooks are for people with a browser who reach no exporter; the name of one follows, and <c>.md</c>.</summary>
    public static string PublishedRunbooks => Phrases["published"];

    /// <summary>One file for a site.</summary>
    public static string Of(string template, RuleValues site) =>
        OnlyHere().Replace(Alerts.Rule().Replace(template, rule => Filled(rule.Value, site)), "");

    /// <summary>The groups of all files, as they stand below <c>groups:</c>.</summary>
    public static string Groups(RuleValues site) =>
        string.Concat(Alerts.Files.Select(file => Of(file.Template, site).Split("\ngroups:\n")[1]));

    /// <summary>All groups as the manifest of the Prometheus operator.</summary>
    public static string Manifest(RuleValues site) =>
        $$"""
        # Made by etcd-probe-exporter rules.
        apiVersion: monitoring.coreos.com/v1
        kind: PrometheusRule
        metadata:
          name: etcd-probe-exporter
          labels: { app.kubernetes.io/name: etcd-probe-exporter{{ObjectLabels(site)}} }
        spec:
          groups:

        """ + Groups(site).TrimEnd('\n').Replace("\n", "\n  ", StringComparison.Ordinal).Insert(0, "  ") + "\n";

    private static string ObjectLabels(RuleValues site) => string.Concat(
        Selection.Split(site.Text("object_labels")).Select(label => $", {label.Replace("=", ": ", StringComparison.Ordinal)}"));

    private static string Filled(string rule, RuleValues site)
    {
        var alert = Alerts.All.FirstOrDefault(alert => alert.Template == rule);
        if (alert is not null && !bool.Parse(site.Text(alert.Enabled)))
        {
            return "";
        }

        return Entry().Replace(rule, entry =>
        {
            var (indent, key, value) = (entry.Groups[1].Value, entry.Groups[2].Value, entry.Groups[3].Value);
            var written = key switch
            {
                "expr" => Selection.Apply(Range().Replace(Fill(value, site.Number), range => site.Range(range.Value)), site),
                "for" => $" {site.For(alert!)}\n",
                "severity" => $" {site.Text($"severity.{site.Text(alert!.SeverityInForce).ToLowerInvariant()}")}\n"
                    + string.Concat(site.Labels.Select(label => $"{indent}{label.Name}: {QuotedText.WhereNeeded(label.Value)}\n")),
                "description" => $" >-\n{Folded(Description(value.TrimStart(' ', '>', '-')), indent + "  ")}",
                "runbook_url" => Link(site.Text("runbook_url") is { Length: > 0 } pages
                    ? pages.Replace("{name}", alert!.Name, StringComparison.Ordinal) : "${runbook_page}"),
                "dashboard_url" => Link(site.Text("dashboard_url") is { Length: > 0 } grafana
                    ? grafana.TrimEnd('/') + value.Trim() : $"${{exporter}}{{{{ else }}}}{value.Trim()}{{{{ end }}}}"),
                _ => Fill(value, site.Number),
            };
            return key == "keep_firing_for" && written == " 0s\n" ? "" : $"{indent}{key}:{written}";

            string Link(string text) => text.StartsWith('$')
                ? $" >-\n{Folded(Selection.ApplyToText(Fill(text, site.Words), site), indent + "  ")}" : $" {text}\n";
        });

        // It ends with what to do first: on a phone there is nothing else to read.
        string Description(string text) => Selection.ApplyToText(
            Fill(DoNowLine().Replace(text, _ => $"Do now: {DoNow.Of(alert!.Name).TemplateFor(alert)}"), site.Words), site);

        string Fill(string text, Func<RuleSetting, string> print) => Placeholder().Replace(text, found => found.Groups[1].Value switch
        {
            "for" => RuleValues.Words(site.For(alert!)),
            "name" => alert!.Name,
            "keep_firing_for" => site.Print(RuleSettings.Of("keep_firing_for")),
            ['r', 'a', 'n', 'g', 'e', '_', .. var range] => RuleValues.Words(site.Range(range)),
            var name => Phrases.TryGetValue(name, out var phrase) ? Fill(phrase, print) : print(RuleSettings.Of(name)),
        });
    }

    /// <summary>As a folded scalar: line breaks are spaces again when it is read.</summary>
    private static string Folded(string sentence, string indent) => indent + WrappedText.Of(
        sentence.Split((char[])[' ', '\n'], StringSplitOptions.RemoveEmptyEntries), indent.Length, indent, indent.Length + Width);

    /// <summary>What is not for the written files: the role of an alert, and comments with two hashes.</summary>
    [GeneratedRegex(@"(?<=- alert: \w+) # \w+|^ *##.*\n", RegexOptions.Multiline)]
    private static partial Regex OnlyHere();

    /// <summary>A key with its value, be it one line or the deeper lines below it.</summary>
    [GeneratedRegex(
        @"^( +)(expr|for|keep_firing_for|severity|node|description|runbook_url|dashboard_url):(.*\n(?:\1 +.*\n)*)", RegexOptions.Multiline)]
    private static partial Regex Entry();

    [GeneratedRegex(@"\$\{([\w.]+)\}")]
    private static partial Regex Placeholder();

    /// <summary>In brackets, as that of a selector; those of subqueries are longer than any scrape interval asks for.</summary>
    [GeneratedRegex(@"(?<=\[)[0-9]+[smhd](?=\])")]
    private static partial Regex Range();

    [GeneratedRegex(@"Do now:.*\$\{do_now\}", RegexOptions.Singleline)]
    private static partial Regex DoNowLine();
}
