namespace EtcdProbeExporter.Alerting;

/// <summary>
/// The catalog of all alerts. It is parsed from the embedded rule templates, which are the only definition of the alerts.
/// </summary>
internal static class AlertCatalog
{
    public static IReadOnlyList<RuleFile> Files { get; } =
        [Parse("etcd-probe-exporter.rules.yml"), Parse("etcd-probe.rules.yml"), Parse("etcd-server.rules.yml")];

    public static IReadOnlyList<Alert> All { get; } =
        [.. Files.SelectMany(file => file.Groups).SelectMany(group => group.Rules).OfType<Alert>()];

    /// <summary>The general and per-alert settings that <c>--set</c> accepts.</summary>
    public static IReadOnlyList<RuleSetting> Settings { get; } =
        [.. RuleSettings.General, .. All.SelectMany(alert => alert.Settings).Distinct()];

    // Only the alerts that findings refer to need a field.
    public static readonly Alert ClusterWritesFailing = Get("EtcdClusterWritesFailing");
    public static readonly Alert ClusterReadsFailing = Get("EtcdClusterReadsFailing");
    public static readonly Alert QuorumLost = Get("EtcdQuorumLost");
    public static readonly Alert FaultToleranceExhausted = Get("EtcdFaultToleranceExhausted");
    public static readonly Alert EndpointWriteStalled = Get("EtcdEndpointWriteStalled");
    public static readonly Alert EndpointReadStalled = Get("EtcdEndpointReadStalled");
    public static readonly Alert EndpointNoLeader = Get("EtcdEndpointNoLeader");
    public static readonly Alert WatchStalled = Get("EtcdWatchStalled");
    public static readonly Alert LeaseFailingPage = Get("EtcdLeaseFailing", "page");
    public static readonly Alert LeaseFailingTicket = Get("EtcdLeaseFailing", "ticket");
    public static readonly Alert LargePacketsLost = Get("EtcdLargePacketsLost");
    public static readonly Alert JsonGatewayFailingPage = Get("EtcdJsonGatewayFailing", "page");
    public static readonly Alert JsonGatewayFailingTicket = Get("EtcdJsonGatewayFailing", "ticket");
    public static readonly Alert WatchStarved = Get("EtcdWatchStarved");
    public static readonly Alert EndpointDown = Get("EtcdEndpointDown");
    public static readonly Alert ProbeSlowWrites = Get("EtcdProbeSlowWrites");
    public static readonly Alert SplitBrainPage = Get("EtcdSplitBrain", "page");
    public static readonly Alert SplitBrainTicket = Get("EtcdSplitBrain", "ticket");
    public static readonly Alert StaleLeader = Get("EtcdStaleLeader");
    public static readonly Alert NoLeader = Get("EtcdNoLeader");
    public static readonly Alert TermDivergence = Get("EtcdTermDivergence");
    public static readonly Alert ConsistencyViolation = Get("EtcdConsistencyViolation");
    public static readonly Alert DataRolledBack = Get("EtcdDataRolledBack");
    public static readonly Alert AlarmNoSpace = Get("EtcdAlarmNoSpace");
    public static readonly Alert AlarmCorrupt = Get("EtcdAlarmCorrupt");
    public static readonly Alert MemberListMismatch = Get("EtcdMemberListMismatch");
    public static readonly Alert LearnerLagging = Get("EtcdLearnerLagging");
    public static readonly Alert VersionsDiffer = Get("EtcdVersionsDiffer");
    public static readonly Alert DatabaseFillingUp = Get("EtcdDatabaseFillingUp", "page");
    public static readonly Alert DatabaseQuotaLow = Get("EtcdDatabaseQuotaLow");
    public static readonly Alert CertificateExpiringPage = Get("EtcdCertificateExpiring", "page");
    public static readonly Alert CertificateExpiringTicket = Get("EtcdCertificateExpiring", "ticket");
    public static readonly Alert BackupOld = Get("EtcdBackupOld");
    public static readonly Alert BackupSmall = Get("EtcdBackupSmall");
    public static readonly Alert WalFsyncSlowTicket = Get("EtcdWalFsyncSlow", "ticket");
    public static readonly Alert WalFsyncStalledTicket = Get("EtcdWalFsyncStalled", "ticket");
    public static readonly Alert BackendCommitSlowTicket = Get("EtcdBackendCommitSlow", "ticket");
    public static readonly Alert PeerNetworkSlow = Get("EtcdPeerNetworkSlow");
    public static readonly Alert HeartbeatsLate = Get("EtcdHeartbeatsLate");
    public static readonly Alert SnapshotSendFailing = Get("EtcdSnapshotSendFailing");
    public static readonly Alert WatchersSlow = Get("EtcdWatchersSlow");
    public static readonly Alert FrequentLeaderChanges = Get("EtcdFrequentLeaderChanges");
    public static readonly Alert DatabaseFragmented = Get("EtcdDatabaseFragmented");
    public static readonly Alert DiskStalled = Get("EtcdDiskStalled", "fsyncs");
    public static readonly Alert DiskSpaceLowPage = Get("EtcdDiskSpaceLow", "page");
    public static readonly Alert DiskSpaceLowTicket = Get("EtcdDiskSpaceLow", "ticket");
    public static readonly Alert OpenFilesHigh = Get("EtcdOpenFilesHigh");
    public static readonly Alert ExporterMisconfigured = Get("EtcdProbeExporterMisconfigured");
    public static readonly Alert ProbeStale = Get("EtcdProbeStale");
    public static readonly Alert ProbeInternalError = Get("EtcdProbeInternalError");
    public static readonly Alert ConfigRefused = Get("EtcdProbeConfigRefused");

    /// <summary>Returns the alert with the given name. If several rules share the name, the role selects the rule.</summary>
    public static Alert Get(string name, string role = "") => All.First(alert => alert.Name == name && alert.Role == role);

    private static RuleFile Parse(string fileName) => new RuleFileParser(fileName, ShippedFiles.ReadTemplate(fileName)).Parse();
}

internal static class SeverityExtensions
{
    /// <summary>Returns the most severe level, or null if none is known.</summary>
    public static Severity? MostSevere(this IEnumerable<Severity?> levels) => levels.Min();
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
