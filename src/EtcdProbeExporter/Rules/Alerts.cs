using System.Text.RegularExpressions;
using EtcdProbeExporter.Common;

namespace EtcdProbeExporter.Rules;

/// <summary>All alerts, as they stand in the templates.</summary>
internal static partial class Alerts
{
    /// <summary>Files of rules, by their names in the folder <c>rules</c>.</summary>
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

    /// <summary>Everything that <c>--set</c> takes.</summary>
    public static IReadOnlyList<RuleSetting> Settings { get; } =
        [.. RuleSettings.General, .. All.SelectMany(alert => alert.Settings).Distinct()];

    // Those that findings refer to.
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

    /// <summary>The one of that name, or of several the one with that role.</summary>
    public static Alert Of(string name, string role = "") => All.First(alert => alert.Name == name && alert.Role == role);

    /// <summary>A rule, with the comment before it.</summary>
    [GeneratedRegex(@"^(?: {6}#.*\n)* {6}- (?:alert|record): .*\n(?: {8}.*\n)*", RegexOptions.Multiline)]
    public static partial Regex Rule();
}

/// <summary>Who is woken by an alert, and how much a finding of the same matter weighs: the worst first.</summary>
internal enum Severity
{
    /// <summary>Pages: users of the cluster feel it, or its data is in danger.</summary>
    Critical,

    /// <summary>A ticket: it works, with less in reserve than it should have.</summary>
    Warning,

    /// <summary>Is not routed. Worth knowing; <c>check</c> still calls the cluster healthy.</summary>
    Info,

    /// <summary>Always fires, for a dead-man's switch. Its own word, because kube-prometheus-stack mutes what is info and alone.</summary>
    None,
}

/// <summary>
/// One alert of the templates: what Prometheus evaluates, whom it wakes, and what findings on the page and in <c>check</c> of the same
/// matter weigh. The runbook is the page of that name in <c>rules/runbooks</c>.
/// </summary>
/// <param name="template">As it stands in its file, with the comment before it.</param>
internal sealed partial class Alert(string template)
{
    public string Template => template;

    public string Name { get; } = NameLine().Match(template).Groups[1].Value;

    /// <summary>Where several rules make the same alert: what the keys of this one begin with, such as page; else empty.</summary>
    public string Role { get; } = NameLine().Match(template).Groups[2].Value;

    public Severity Severity { get; } = EnumLabels.Find<Severity>(Fact("severity", template))
        ?? throw new FormatException($"rule template has no valid severity: {template}");

    /// <summary>The same for all clusters, so that a pager can group by it.</summary>
    public string Summary { get; } = Fact("summary", template)!;

    /// <summary>Its series are a target's own: the node is the target's label of that name, or else the host in its instance.</summary>
    public bool NodeInLabel { get; } = Fact("node", template) is not null;

    /// <summary>Null: it fires at once.</summary>
    public RuleSetting? For => Fact("for", template) is not { } lasting ? null
        : Own("for", "duration", lasting, "How long the condition must hold before the alert fires.") with { Limits = "at most 1d" };

    public RuleSetting Enabled => Own("enabled", "switch", "true", "Set to false to omit the rule.");

    public RuleSetting SeverityInForce => Own(
        "severity",
        "severity",
        Severity.Label(),
        "Alert severity: critical (page), warning (ticket), info (not routed) or none (dead man's switch).");

    /// <summary>What the template names of the thresholds that belong to alerts of this name.</summary>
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
