using System.Text.RegularExpressions;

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
