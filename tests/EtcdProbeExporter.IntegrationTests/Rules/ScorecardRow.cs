using System.Text.RegularExpressions;
using EtcdProbeExporter.Harness.Alerting;

namespace EtcdProbeExporter.IntegrationTests.Rules;

/// <summary>One scenario of the paging scorecard, with what the rules must do in it.</summary>
/// <param name="Page">The page that must fire, or null if none may.</param>
internal sealed record ScorecardRow(string Scenario, string Description, RequiredPage? Page = null)
{
    public const string StallWarning = "EtcdWalFsyncStalled";
    public const string TimeoutWarning = "EtcdClusterWritesTimedOut";

    private const string AnyAlert = ".";
    private const string DiskAlert = "Fsync|Commit|Disk";

    private static readonly RequiredPage HungDisk = new("EtcdDiskStalled", 60);
    private static readonly RequiredPage SlowDisk = new("EtcdWalFsyncSlow", 150);
    private static readonly RequiredPage NotMonitored = new("EtcdClusterNotMonitored", 195);
    private static readonly RequiredPage WritesFail = new("EtcdClusterWritesFailing", 45);
    private static readonly RequiredPage NewConnectionsFail = new("EtcdClusterWritesFailing", 150);
    private static readonly RequiredPage WritesStall = new("EtcdEndpointWriteStalled", 180);
    private static readonly RequiredPage RolledBack = new("EtcdDataRolledBack", 45);

    private static readonly Dictionary<Deployment, RequiredPage?> UnmonitoredExceptions = new()
    {
        [Deployment.WithoutStalenessMarkers] = NotMonitored with { DeadlineSeconds = 495 }, // The cluster stays visible for five minutes.
        [Deployment.SharedName] = null, // The other cluster's exporter still reports the name.
    };

    public static IReadOnlyList<ScorecardRow> All { get; } =
    [
        new("hung-follower-disk", "A follower's disk hangs", HungDisk) { OtherPages = ["EtcdEndpointWriteStalled"] },
        new("hung-leader-disk", "The leader's disk hangs", HungDisk)
        {
            OtherPages = ["EtcdEndpointWriteStalled"],
            MustNotFire = "EtcdSplitBrain",
        },
        new(
            "slow-disks",
            "fdatasync takes 8s on the leader and 1s on both followers",
            new("EtcdClusterReadsFailing", 45)),
        new("slow-follower-disk", "fdatasync takes 1.2s on one follower", SlowDisk)
        {
            MustNotFire = "EtcdLargePacketsLost",
            Exceptions = { [Deployment.WithoutMemberMetrics] = WritesStall },
        },
        new("stall-every-minute", "fdatasync takes 600 ms on one follower for 10s each minute", SlowDisk)
        {
            OtherPages = ["EtcdBackendCommitSlow"],
            Exceptions = { [Deployment.WithoutMemberMetrics] = null },
        },

        new(
            "shared-disk-keeps-stalling",
            "A disk that all members share stalls for 2s to 3s about every 20s",
            SlowDisk with { DeadlineSeconds = 195 })
        {
            MustNotFire = StallWarning,
            NeedsMemberMetrics = true,
        },
        new("shared-disk-slow", "fdatasync takes 700 ms on a disk that all members share", SlowDisk) { NeedsMemberMetrics = true },
        new(
            "shared-disk-stalls-three-times",
            "A disk that all members share stalls for 15s three times, four minutes apart",
            new(StallWarning, 525))
        {
            WarningExceptions = { [Deployment.WithoutMemberMetrics] = TimeoutWarning },
            Exceptions = { [Deployment.WithoutMemberMetrics] = null },
        },

        // An exporter that probes one member cannot count the others, or compare their data.
        new("two-frozen", "Two of three members are frozen", new("EtcdQuorumLost", 45))
        {
            MustNotFire = "EtcdEndpointNoLeader",
            Exceptions = { [Deployment.Sidecars] = WritesFail },
        },
        new("two-killed", "Two of three members are killed", new("EtcdQuorumLost", 45))
        {
            MustNotFire = "EtcdEndpointNoLeader",
            Exceptions = { [Deployment.Sidecars] = WritesFail },
        },
        new("split-brain", "A member restarts as a separate cluster", new("EtcdSplitBrain", 30))
        {
            Exceptions = { [Deployment.Sidecars] = null },
        },
        new(
            "revision-bumped-then-stopped",
            "A restore bumps the revision of one member, which then stops",
            new("EtcdConsistencyViolation", 30))
        {
            Exceptions = { [Deployment.Sidecars] = null },
        },
        new("single-member-returns-empty", "A single member returns without its data after 8s", RolledBack)
        {
            MustNotFire = "^(?!EtcdDataRolledBack)",
        },
        new("new-cluster-id", "A single member returns empty, with a new cluster ID", RolledBack)
        {
            MustNotFire = "^(?!EtcdDataRolledBack)",
        },
        new("three-return-empty", "Three members return without their data after 8s", RolledBack)
        {
            MustNotFire = "^(?!EtcdDataRolledBack)",
        },
        new("single-member-keeps-crashing", "A single member is down for 15s of every 35s", new("EtcdWriteErrorBudgetBurn", 255)),
        new("no-space", "The database reaches its quota", new("EtcdAlarmNoSpace", 30)),
        new("hung-disk-during-defragmentation", "A defragmenting follower's disk hangs", HungDisk with { DeadlineSeconds = 150 })
        {
            Exceptions = { [Deployment.WithoutMemberMetrics] = WritesStall },
        },
        new(
            "long-leader-defragmentation",
            "A defragmentation blocks the leader for 4 minutes",
            new("EtcdLeaseFailing", 150)),
        new("backend-blocked-repeatedly", "A follower's backend is blocked for 80s of every 90s", WritesStall),
        new(
            "follower-partitioned-without-status",
            "A follower of five is cut from its peers, and the exporter may not call Status",
            new("EtcdEndpointNoLeader", 75))
        {
            OtherPages = [],
            MustWarn = "EtcdEndpointDown",
        },
        new(
            "large-peer-packets-dropped",
            "A follower's large peer packets are dropped",
            WritesStall with { DeadlineSeconds = 90 })
        {
            MustNotFire = DiskAlert,
            Exceptions = { [Deployment.WithoutMemberMetrics] = new("EtcdEndpointNoLeader", 90) },
        },
        new(
            "new-connections-dropped",
            "A firewall drops new client connections on every node, and keeps the established ones",
            NewConnectionsFail)
        {
            // Every exporter must have seen the failure, and the slow one takes longer to confirm it.
            Exceptions = { [Deployment.WithSlowExporter] = NewConnectionsFail with { DeadlineSeconds = 195 } },
            OtherPages = [],
        },
        new("exporters-die", "All exporters die, and the members' metrics stop with them", NotMonitored)
        {
            Recording = "calm",
            Edit = series => [series.Prolong().FailScrapes()],
            Exceptions = UnmonitoredExceptions,
        },
        new("exporters-cannot-start", "All exporters are replaced by ones that cannot start", NotMonitored)
        {
            Recording = "calm",
            Edit = series => series.IsMember ? [series.FailScrapes()] : series.Prolong().ReplaceWithFailingTarget(),
            Exceptions = UnmonitoredExceptions,
        },
        new("exporters-vanish", "The targets of all exporters vanish from the scrape job", NotMonitored)
        {
            Recording = "calm",
            Edit = series => [series.Prolong().RemoveTarget()],
            Exceptions = UnmonitoredExceptions,
        },
        new(
            "role-revoked",
            "The exporter's user loses its role",
            new("EtcdProbeExporterMisconfigured", 45))
        {
            MustNotFire = "EtcdCluster|EtcdEndpoint|EtcdQuorumLost|EtcdNoLeader|EtcdFaultToleranceExhausted|BudgetBurn",
            MinimalPage = "EtcdClusterReadsFailing", // The minimal rules cannot tell a denied user from failing reads.
        },

        new("calm", "No fault"),
        new("disk-hiccup", "fdatasync takes 600 ms on one follower for 10s, once"),
        new("short-disk-hang", "A follower's disk hangs for 19s, once") { MustNotFire = "EtcdProbeExporterIsolated" },
        new("shared-disk-stalls-once", "A disk that all members share stalls for 15s, once")
        {
            MustWarn = StallWarning,
            WarningDeadline = TimeSpan.FromSeconds(45),
            WarningExceptions = { [Deployment.WithoutMemberMetrics] = TimeoutWarning },
        },
        new("single-member-disk-stalls-once", "A single member's disk stalls for 12s, once")
        {
            MustWarn = StallWarning,
            WarningDeadline = TimeSpan.FromSeconds(45),
            WarningExceptions = { [Deployment.WithoutMemberMetrics] = TimeoutWarning },
        },
        new("file-system-frozen", "The file system of all members is frozen for 12s, once")
        {
            MustWarn = TimeoutWarning,
            WarningExceptions = { [Deployment.SlowScrapes] = null, [Deployment.WithSlowExporter] = null, [Deployment.SharedName] = null },
        },
        new("hiccup-and-transfer", "All disks stall for 3s once, and the leadership is transferred") { MustNotFire = AnyAlert },
        new("cloud-volumes", "One fsync on each cloud volume takes 1s to 2s, every one to four minutes") { MustNotFire = AnyAlert },
        new("nightly-backup", "A backup to the leader's disk prolongs fsyncs to up to 600 ms for 40s") { MustNotFire = DiskAlert },
        new("os-update", "Each node stages an OS update, with fsyncs of up to 350 ms for 60s, and reboots") { MustNotFire = DiskAlert },
        new("commits-below-threshold", "Every backend commit takes 140 ms"),
        new("rolling-restart-of-three", "Three members restart in turn, each as the leader") { MustNotFire = AnyAlert },
        new("rolling-restart-of-five", "Five members restart in turn, each as the leader") { MustNotFire = AnyAlert },
        new("one-member-down", "The leader is killed and stays down") { MustWarn = "EtcdEndpointDown" },
        new("member-removed", "One of three members is removed")
        {
            MustWarn = "EtcdEndpointDown",

            // The member's name stays visible for five minutes. EtcdEndpointDown then loses that label, and starts to wait again.
            WarningExceptions = { [Deployment.WithoutStalenessMarkers] = "EtcdFaultToleranceExhausted" },
        },
        new("compaction-and-replacement", "The history is compacted, and a follower is replaced") { MustNotFire = AnyAlert },
        new("single-member-restart", "A single member is down for 15s, once"),
        new("restore-with-revision-bump", "Three members are restored with a revision bump") { MustNotFire = AnyAlert },
        new("one-member-frozen", "A follower is frozen"),
        new("defragmentation", "A defragmentation blocks a follower for 30s") { MustNotFire = StallWarning },
        new("rolling-defragmentation", "Defragmentations block each member for 60s, 38s apart, the leader last")
        {
            MustNotFire = $"EtcdEndpointDown|{StallWarning}",
        },
        new("exporter-restart", "An exporter is down for 20s") { MustNotFire = "EtcdProbeStale" },
        new("additional-exporter-dies", "An additional exporter dies")
        {
            Recording = "calm",
            Edit = series => series.Target == "second"
                ? [series, series.PrefixInstance("additional-").FailScrapes() with { Target = Deployment.AdditionalExporter }]
                : [series],
        },
        new("additional-exporter-removed", "An additional exporter is removed from the scrape job")
        {
            Recording = "calm",
            Edit = series => series.Target == "second"
                ? [series, series.PrefixInstance("additional-").RemoveTarget() with { Target = Deployment.AdditionalExporter }]
                : [series],
        },
        new("exporter-cut-off", "An additional exporter is cut off from all members") { MustWarn = "EtcdProbeExporterIsolated" },
        new("exporter-cut-off-at-30s", "The same, with a probe interval of 30s") { MustWarn = "EtcdProbeExporterIsolated" },
        new("exporter-cut-off-at-60s", "The same, with a probe interval of 60s") { MustWarn = "EtcdProbeExporterIsolated" },
        new("exporter-cannot-connect-again", "An additional exporter cannot open new connections"),
    ];

    /// <summary>The name of the recording from which the scenario is derived.</summary>
    public string Recording { get; init; } = Scenario;

    /// <summary>Whether the scenario is about a disk. Such a row must also hold after a <see cref="BusyHistory"/>.</summary>
    public bool IsAboutDisk => Regex.IsMatch(Description, "disk|fsync|fdatasync|backend");

    /// <summary>Whether only the latency budget pages without the members' metrics, at a time that depends on the history.</summary>
    public bool NeedsMemberMetrics { get; init; }

    /// <summary>Turns a series of the recording into those of the scenario.</summary>
    public Func<RecordedSeries, IEnumerable<RecordedSeries>> Edit { get; init; } = series => [series];

    /// <summary>The only other alerts that page with one exporter, or null if the row does not limit them.</summary>
    public string[]? OtherPages { get; init; }

    /// <summary>The alert that must page with rules/minimal.yml.</summary>
    public string? MinimalPage { get; init; } = Page?.Alert;

    public string? MustWarn { get; init; }

    public TimeSpan WarningDeadline { get; init; } = TimeSpan.MaxValue;

    /// <summary>The alert that must warn instead of <see cref="MustWarn"/> in a deployment.</summary>
    public Dictionary<Deployment, string?> WarningExceptions { get; } = [];

    /// <summary>A regular expression for the names of alerts that must not fire.</summary>
    public string MustNotFire { get; init; } = "^$";

    /// <summary>The page, or null for none, in each deployment that lacks the evidence for <see cref="Page"/>.</summary>
    public Dictionary<Deployment, RequiredPage?> Exceptions { get; init; } = [];

    public static ScorecardRow Get(string scenario) => All.Single(row => row.Scenario == scenario);

    public Recording Load() => new([.. Harness.Alerting.Recording.Load(Recording).Series.SelectMany(Edit)]);

    /// <summary>Returns the recording with each history after which the row must hold.</summary>
    public IReadOnlyList<Recording> LoadWithHistories() => IsAboutDisk ? [Load(), BusyHistory.Add(Load())] : [Load()];
}

/// <param name="Alert">The critical alert that must fire by the deadline.</param>
internal sealed record RequiredPage(string Alert, int DeadlineSeconds);
