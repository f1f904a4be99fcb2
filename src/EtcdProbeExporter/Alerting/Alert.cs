using EtcdProbeExporter.Common;

namespace EtcdProbeExporter.Alerting;

/// <summary>
/// An alerting rule from the templates. It also determines the severity of the corresponding findings on the status page and in
/// <c>check</c>. Its runbook is the file with the same name in <c>rules/runbooks</c>.
/// </summary>
internal sealed class Alert : Rule
{
    /// <summary>The annotation with the exporter's diagnosis, which every alert about a cluster has.</summary>
    public static RuleText Diagnosis { get; } = new RuleTextParser("diagnosis").ParseAnnotation("${diagnosis}");

    /// <summary>The link of every alert if the <c>dashboard_url</c> setting is empty.</summary>
    public static RuleText DefaultDashboardUrl { get; } = new RuleTextParser("dashboard_url").ParseAnnotation("${default_dashboard_url}");

    /// <summary>
    /// Distinguishes rules that share an alert name, and prefixes their setting names (<c>page</c> in <c>page_for</c>). It is empty if the
    /// template specifies no role.
    /// </summary>
    public required string Role { get; init; }

    /// <summary>The <c>for</c> duration in the template, or null if the alert fires immediately.</summary>
    public required string? DefaultFor { get; init; }

    /// <summary>The <c>keep_firing_for</c> duration in the template, or null if only the setting of that name applies.</summary>
    public required string? MinKeepFiringFor { get; init; }

    public required Severity Severity { get; init; }

    /// <summary>The summary annotation. It is the same for all clusters, so that a paging system can group by it.</summary>
    public required string Summary { get; init; }

    public required RuleText Description { get; init; }

    /// <summary>Whether the alert has the <c>etcd_cluster</c> label. The other alerts are about the exporter.</summary>
    public required bool IsAboutCluster { get; init; }

    /// <summary>The path of the alert's dashboard, relative to the <c>dashboard_url</c> setting.</summary>
    public required string DashboardPath { get; init; }

    /// <summary>The link that is used if the <c>runbook_url</c> setting is empty.</summary>
    public required RuleText DefaultRunbookUrl { get; init; }

    /// <summary>The setting for the rule's <c>for</c> duration, or null if the alert fires immediately.</summary>
    public RuleSetting? ForSetting => DefaultFor is null ? null
        : CreateSetting("for", "duration", DefaultFor, "How long the condition must hold before the alert fires.") with
        {
            Limits = "at most 1d",
        };

    public RuleSetting EnabledSetting => CreateSetting("enabled", "switch", "true", "Set to false to omit the rule.");

    public RuleSetting SeveritySetting => CreateSetting(
        "severity",
        "severity",
        Severity.Label(),
        "Alert severity: critical (page), warning (ticket), info (not routed) or none (dead man's switch).");

    /// <summary>The threshold settings of this alert name that this rule uses. The argument of a bucket bound starts with the key.</summary>
    public IEnumerable<RuleSetting> Thresholds => RuleSettings.All.Where(setting =>
        setting.Key.StartsWith(Name + ".", StringComparison.Ordinal)
        && Expression.Parts.Concat(Description.Parts).Any(part => part.Argument.Split(',')[0] == setting.Key));

    public IEnumerable<RuleSetting> Settings =>
        [.. Thresholds, .. ForSetting is null ? Array.Empty<RuleSetting>() : [ForSetting], EnabledSetting, SeveritySetting];

    public static string GetSettingKey(string name, string role, string suffix) => $"{name}.{(role.Length > 0 ? role + "_" : "")}{suffix}";

    private RuleSetting CreateSetting(string suffix, string kind, string defaultValue, string help) =>
        new(GetSettingKey(Name, Role, suffix), kind, defaultValue, help);
}
