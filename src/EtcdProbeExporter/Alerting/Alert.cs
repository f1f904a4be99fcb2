using System.Text.RegularExpressions;
using EtcdProbeExporter.Common;

namespace EtcdProbeExporter.Alerting;

/// <summary>
/// An alerting rule from the templates. It also determines the severity of the corresponding findings on the status page and in
/// <c>check</c>. Its runbook is the file with the same name in <c>rules/runbooks</c>.
/// </summary>
/// <param name="template">The text of the rule in its template file, including the comment that precedes it.</param>
internal sealed partial class Alert(string template)
{
    public string Template => template;

    public string Name { get; } = NameLineRegex().Match(template).Groups[1].Value;

    /// <summary>
    /// Distinguishes rules that share an alert name, and prefixes their setting names (<c>page</c> in <c>page_for</c>). It is empty if the
    /// template specifies no role.
    /// </summary>
    public string Role { get; } = NameLineRegex().Match(template).Groups[2].Value;

    public Severity Severity { get; } = EnumLabels.Find<Severity>(FindValue("severity", template))
        ?? throw new FormatException($"rule template has no valid severity: {template}");

    /// <summary>The summary annotation. It is the same for all clusters, so that a paging system can group by it.</summary>
    public string Summary { get; } = FindValue("summary", template)!;

    /// <summary>
    /// Whether the rule sets a <c>node</c> label. Such a rule uses the series of a scrape target, so the node is the target's <c>node</c>
    /// label or, if there is none, the host in its <c>instance</c> label.
    /// </summary>
    public bool HasNodeLabel { get; } = FindValue("node", template) is not null;

    /// <summary>The setting for the rule's <c>for</c> duration, or null if the alert fires immediately.</summary>
    public RuleSetting? ForSetting => FindValue("for", template) is not { } duration ? null
        : CreateSetting("for", "duration", duration, "How long the condition must hold before the alert fires.") with
        {
            Limits = "at most 1d",
        };

    public RuleSetting EnabledSetting => CreateSetting("enabled", "switch", "true", "Set to false to omit the rule.");

    public RuleSetting SeveritySetting => CreateSetting(
        "severity",
        "severity",
        Severity.Label(),
        "Alert severity: critical (page), warning (ticket), info (not routed) or none (dead man's switch).");

    /// <summary>The threshold settings of this alert name that this rule's template uses.</summary>
    public IEnumerable<RuleSetting> Thresholds => RuleSettings.All.Where(setting =>
        setting.Key.StartsWith(Name + ".", StringComparison.Ordinal) && template.Contains($"${{{setting.Key}}}", StringComparison.Ordinal));

    public IEnumerable<RuleSetting> Settings =>
        [.. Thresholds, .. ForSetting is null ? Array.Empty<RuleSetting>() : [ForSetting], EnabledSetting, SeveritySetting];

    private RuleSetting CreateSetting(string suffix, string kind, string defaultValue, string help) =>
        new($"{Name}.{(Role.Length > 0 ? Role + "_" : "")}{suffix}", kind, defaultValue, help);

    private static string? FindValue(string key, string template) =>
        Regex.Match(template, $"^ +{key}: (.+)$", RegexOptions.Multiline) is { Success: true } line ? line.Groups[1].Value : null;

    [GeneratedRegex(@"^ +- alert: (\w+)(?: # (\w+))?$", RegexOptions.Multiline)]
    private static partial Regex NameLineRegex();
}
