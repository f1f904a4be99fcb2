using System.Text.RegularExpressions;
using EtcdProbeExporter.Common;

namespace EtcdProbeExporter.Rules;

/// <summary>
/// The catalog of all alerts. It is parsed from the embedded rule templates, which are the only definition of the alerts.
/// </summary>
internal static partial class Alerts
{
    /// <summary>The rule templates, each with the name of the file that is generated from it in the <c>rules</c> directory.</summary>
    public static IReadOnlyList<(string Name, string Template)> Files { get; } =
    [
        .. new[] { "etcd-probe-exporter.rules.yml", "etcd-probe.rules.yml", "etcd-server.rules.yml" }
            .Select(name => (name, ShippedFiles.Template(name))),
    ];

    public static IReadOnlyList<Alert> All { get; } =
    [
        .. Files.SelectMany(file => Rule().Matches(file.Template)).Select(rule => rule.Value)
            .Where(rule => rule.Contains("- alert: ", StringComparison.Ordinal)).Select(rule => new Alert(rule)),
    ];

    /// <summary>The general and per-alert settings that <c>--set</c> accepts.</summary>
    public static IReadOnlyList<RuleSetting> Settings { get; } =
        [.. RuleSettings.General, .. All.SelectMany(alert => alert.Settings).Distinct()];

    // Findings refer to these alerts.
    public static readonly Alert ClusterWritesFailing = Of("EtcdClusterWritesFailing");
    public static readonly Alert ClusterReadsFailing = Of("EtcdClusterReadsFailing");
    public static readonly Alert QuorumLost = Of("EtcdQuorumLost");
    public static readonly Alert FaultToleranceExhausted = Of("EtcdFaultToleranceExhausted");
    public static readonly Alert EndpointWriteStalled = Of("EtcdEndpointWriteStalled");
    public static readonly Alert EndpointReadStalled = Of("EtcdEndpointReadStalled");
    public static readonly Alert WatchStalled = Of("EtcdWatchStalled");
    public static readonly Alert LeaseNotRenewed = Of("EtcdLeaseFailing", "page");
    public static readonly Alert LeaseEndsWrongly = Of("EtcdLeaseFailing", "ticket");
    public static readonly Alert LargePacketsLost = Of("EtcdLargePacketsLost");
    public static readonly Alert WatchStarved = Of("EtcdWatchStarved");
    public static readonly Alert EndpointDown = Of("EtcdEndpointDown");
    public static readonly Alert ProbeSlowWrites = Of("EtcdProbeSlowWrites");
    public static readonly Alert SplitBrainPage = Of("EtcdSplitBrain", "page");
    public static readonly Alert SplitBrainTicket = Of("EtcdSplitBrain", "ticket");
    public static readonly Alert StaleLeader = Of("EtcdStaleLeader");
    public static readonly Alert NoLeader = Of("EtcdNoLeader");
    public static readonly Alert TermDivergence = Of("EtcdTermDivergence");
    public static readonly Alert ConsistencyViolation = Of("EtcdConsistencyViolation");
    public static readonly Alert AlarmNoSpace = Of("EtcdAlarmNoSpace");
    public static readonly Alert AlarmCorrupt = Of("EtcdAlarmCorrupt");
    public static readonly Alert MemberListMismatch = Of("EtcdMemberListMismatch");
    public static readonly Alert LearnerLagging = Of("EtcdLearnerLagging");
    public static readonly Alert VersionsDiffer = Of("EtcdVersionsDiffer");
    public static readonly Alert DatabaseFillingUp = Of("EtcdDatabaseFillingUp", "page");
    public static readonly Alert DatabaseQuotaLow = Of("EtcdDatabaseQuotaLow");
    public static readonly Alert CertificateExpiringPage = Of("EtcdCertificateExpiring", "page");
    public static readonly Alert CertificateExpiringTicket = Of("EtcdCertificateExpiring", "ticket");
    public static readonly Alert BackupOld = Of("EtcdBackupOld");
    public static readonly Alert BackupSmall = Of("EtcdBackupSmall");
    public static readonly Alert WalFsyncSlowTicket = Of("EtcdWalFsyncSlow", "ticket");
    public static readonly Alert DiskStalled = Of("EtcdDiskStalled", "fsyncs");
    public static readonly Alert ProbeStale = Of("EtcdProbeStale");
    public static readonly Alert ProbeInternalError = Of("EtcdProbeInternalError");
    public static readonly Alert ConfigRefused = Of("EtcdProbeConfigRefused");

    /// <summary>Returns the alert with the given name. If several rules share the name, the role selects the rule.</summary>
    public static Alert Of(string name, string role = "") => All.First(alert => alert.Name == name && alert.Role == role);

    /// <summary>Matches an alerting or recording rule, including the comment that precedes it.</summary>
    [GeneratedRegex(@"^(?: {6}#.*\n)* {6}- (?:alert|record): .*\n(?: {8}.*\n)*", RegexOptions.Multiline)]
    public static partial Regex Rule();
}

/// <summary>The severity of an alert and of the corresponding findings. The values are ordered from most to least severe.</summary>
internal enum Severity
{
    /// <summary>The alert pages. Clients of the cluster are affected, or its data is at risk.</summary>
    Critical,

    /// <summary>The alert opens a ticket. The cluster works, but with a reduced safety margin.</summary>
    Warning,

    /// <summary>The alert is informational and is not routed. <c>check</c> still reports the cluster as healthy.</summary>
    Info,

    /// <summary>
    /// The alert always fires, for a dead man's switch. It cannot use <c>info</c>, because kube-prometheus-stack inhibits info alerts that
    /// fire on their own.
    /// </summary>
    None,
}

/// <summary>
/// An alerting rule from the templates. It also determines the severity of the corresponding findings on the status page and in
/// <c>check</c>. Its runbook is the file with the same name in <c>rules/runbooks</c>.
/// </summary>
/// <param name="template">The text of the rule in its template file, including the comment that precedes it.</param>
internal sealed partial class Alert(string template)
{
    public string Template => template;

    public string Name { get; } = NameLine().Match(template).Groups[1].Value;

    /// <summary>
    /// Distinguishes rules that share an alert name, and prefixes their setting names (<c>page</c> in <c>page_for</c>). It is empty if the
    /// template specifies no role.
    /// </summary>
    public string Role { get; } = NameLine().Match(template).Groups[2].Value;

    public Severity Severity { get; } = EnumLabels.Find<Severity>(Fact("severity", template))
        ?? throw new FormatException($"rule template has no valid severity: {template}");

    /// <summary>The summary annotation. It is the same for all clusters, so that a paging system can group by it.</summary>
    public string Summary { get; } = Fact("summary", template)!;

    /// <summary>
    /// Whether the rule sets a <c>node</c> label. Such a rule uses the series of a scrape target, so the node is the target's <c>node</c>
    /// label or, if there is none, the host in its <c>instance</c> label.
    /// </summary>
    public bool NodeInLabel { get; } = Fact("node", template) is not null;

    /// <summary>The setting for the rule's <c>for</c> duration, or null if the alert fires immediately.</summary>
    public RuleSetting? For => Fact("for", template) is not { } lasting ? null
        : Own("for", "duration", lasting, "How long the condition must hold before the alert fires.") with { Limits = "at most 1d" };

    public RuleSetting Enabled => Own("enabled", "switch", "true", "Set to false to omit the rule.");

    public RuleSetting SeverityInForce => Own(
        "severity",
        "severity",
        Severity.Label(),
        "Alert severity: critical (page), warning (ticket), info (not routed) or none (dead man's switch).");

    /// <summary>The threshold settings of this alert name that this rule's template uses.</summary>
    public IEnumerable<RuleSetting> Numbers => RuleSettings.All.Where(setting =>
        setting.Key.StartsWith(Name + ".", StringComparison.Ordinal) && template.Contains($"${{{setting.Key}}}", StringComparison.Ordinal));

    public IEnumerable<RuleSetting> Settings => [.. Numbers, .. For is null ? Array.Empty<RuleSetting>() : [For], Enabled, SeverityInForce];

    private RuleSetting Own(string word, string kind, string value, string help) =>
        new($"{Name}.{(Role.Length > 0 ? Role + "_" : "")}{word}", kind, value, help);

    private static string? Fact(string key, string template) =>
        Regex.Match(template, $"^ +{key}: (.+)$", RegexOptions.Multiline) is { Success: true } line ? line.Groups[1].Value : null;

    [GeneratedRegex(@"^ +- alert: (\w+)(?: # (\w+))?$", RegexOptions.Multiline)]
    private static partial Regex NameLine();
}
