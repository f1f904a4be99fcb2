using EtcdProbeExporter.Configuration;
using EtcdProbeExporter.Etcd;

namespace EtcdProbeExporter.Diagnostics.Checks.Releases;

/// <summary>The kind of problem that a release note describes.</summary>
internal enum ReleaseNoteKind
{
    /// <summary>Members that run the release can lose data or become inconsistent.</summary>
    DataLoss,

    /// <summary>An upgrade from the release to the next minor version can go wrong.</summary>
    BlocksNextUpgrade,

    /// <summary>The release may fail to start after an upgrade from the previous minor version.</summary>
    StartupFailure,

    /// <summary>An upgrade from an unaffected release requires preparation.</summary>
    BreakingChange,
}

/// <summary>A known issue of a range of etcd releases.</summary>
/// <param name="From">The first affected release.</param>
/// <param name="To">The last affected release, or null if all later releases of the minor version are affected.</param>
/// <param name="Description">The description, as a clause that can be embedded in a sentence.</param>
/// <param name="Source">The URL of the etcd source.</param>
internal sealed record EtcdReleaseNote(Version From, Version? To, ReleaseNoteKind Kind, string Description, string Source)
{
    /// <summary>Whether the issue applies only if authentication is enabled.</summary>
    public bool RequiresAuth { get; init; }

    /// <summary>
    /// Whether the issue requires a crash at a precise moment. Such an issue is only a note, so that a cluster is not reported as unhealthy
    /// for years.
    /// </summary>
    public bool IsRare { get; init; }

    /// <summary>The first patch release with the fix, or null if there is none.</summary>
    public Version? FixedIn => To is null ? null : new(To.Major, To.Minor, To.Build + 1);

    public bool AppliesTo(Version release) =>
        release >= From && (To is null ? UpgradeTarget.ToMinorVersion(release) == UpgradeTarget.ToMinorVersion(From) : release <= To);
}

/// <summary>
/// The known issues from etcd's changelogs, guides and announcements that matter when running or upgrading a release. Issues that only
/// fault injection has reproduced are omitted, such as a defragmentation while a snapshot is received (etcd issue 20271, up to 3.5.22 and
/// 3.6.4).
/// </summary>
internal static class EtcdReleaseNotes
{
    private const string PullRequestUrl = "https://github.com/etcd-io/etcd/pull/";

    private const string DocsUrl = "https://etcd.io/docs/";

    private const string AddedMemberMissesWrites = "with auth enabled, a newly added member can miss writes";

    private const string CompactionRevertsRevision = "a crash during compaction can revert a member to an earlier revision";

    private const string StatusRequiresRoot =
        "with auth enabled, only root can request member status. Give the exporter a user with the root role, or use a later patch release";

    /// <summary>The date of the latest release in the changelogs when the notes were last reviewed.</summary>
    public static readonly DateOnly LastUpdated = new(2026, 10, 22);

    /// <summary>How long the notes are considered up to date. etcd publishes a patch release every month.</summary>
    public static readonly TimeSpan MaxAge = TimeSpan.FromDays(180);

    public static readonly IReadOnlyList<EtcdReleaseNote> All =
    [
        CreateNote("3.5.0", "3.5.2", ReleaseNoteKind.DataLoss, "a member that crashes under load can lose acknowledged writes",
            "https://github.com/etcd-io/etcd/blob/main/Documentation/postmortems/v3.5-data-inconsistency.md"),
        CreateNote("3.5.0", "3.5.5", ReleaseNoteKind.DataLoss, "a member that crashes during defragmentation can become inconsistent",
            PullRequestUrl + "14733"),
        CreateNote("3.4.20", "3.4.21", ReleaseNoteKind.DataLoss, AddedMemberMissesWrites, PullRequestUrl + "14649"),
        CreateNote("3.5.5", "3.5.5", ReleaseNoteKind.DataLoss, AddedMemberMissesWrites, PullRequestUrl + "14648"),
        CreateNote("3.4.0", "3.4.31", ReleaseNoteKind.DataLoss, CompactionRevertsRevision, PullRequestUrl + "17864") with { IsRare = true },
        CreateNote("3.5.0", "3.5.13", ReleaseNoteKind.DataLoss, CompactionRevertsRevision, PullRequestUrl + "17865") with { IsRare = true },

        CreateNote("3.5.0", "3.5.25", ReleaseNoteKind.BlocksNextUpgrade, "members that were removed long ago can reappear",
            "https://etcd.io/blog/2025/zombie_members_upgrade/"),
        CreateNote(
            "3.5.1", "3.5.23", ReleaseNoteKind.BlocksNextUpgrade, "promoted members can revert to learners", PullRequestUrl + "20797"),
        CreateNote("3.5.0", "3.5.31", ReleaseNoteKind.BlocksNextUpgrade, "v2 API data that prevents 3.6 from starting can go undetected",
            "https://github.com/etcd-io/website/pull/1203"),
        CreateNote("3.6.0", "3.6.10", ReleaseNoteKind.BlocksNextUpgrade, "members that run the two versions may be incompatible",
            DocsUrl + "v3.7/upgrades/upgrade_3_7/"),

        CreateNote("3.6.0", "3.6.3", ReleaseNoteKind.StartupFailure, "a member may fail to start if a learner was promoted", PullRequestUrl
            + "20387"),
        CreateNote("3.7.0", "3.7.3", ReleaseNoteKind.StartupFailure, "a member fails to start if its WAL has entries from 3.5",
            PullRequestUrl + "22804"),
        CreateNote("3.5.0", null, ReleaseNoteKind.StartupFailure,
            "with auth enabled, a rolling upgrade from 3.4 is not possible. Stop all members, then start them all with the new release",
            DocsUrl + "v3.5/upgrades/upgrade_3_5/") with { RequiresAuth = true },

        CreateNote("3.5.0", null, ReleaseNoteKind.BreakingChange,
            "a member fails to start with any of the flags --debug, --log-output, --log-package-levels, --logger=capnslog, --experimental-backend-bbolt-freelist-type or --next-cluster-version-compatible",
            DocsUrl + "v3.5/upgrades/upgrade_3_5/"),
        CreateNote("3.6.0", null, ReleaseNoteKind.BreakingChange,
            "a member fails to start with --enable-v2, --experimental-enable-v2v3, --v2-deprecation=not-yet or any flag that begins with --proxy",
            DocsUrl + "v3.6/upgrades/upgrade_3_6/"),
        CreateNote("3.6.0", null, ReleaseNoteKind.BreakingChange,
            "a member fails to start if it still has v2 API data. Check each member with etcdutl check v2store from 3.5.32 or later",
            "https://github.com/etcd-io/etcd/issues/20809"),
        CreateNote("3.7.0", null, ReleaseNoteKind.BreakingChange,
            "a member fails to start with --discovery, --discovery-proxy or any flag that begins with --experimental-. "
            + "etcd 3.6 already accepts the new flag names",
            DocsUrl + "v3.7/upgrades/upgrade_3_7/"),
        CreateNote("3.5.28", "3.5.31", ReleaseNoteKind.BreakingChange, StatusRequiresRoot, PullRequestUrl + "21815") with
        {
            RequiresAuth = true,
        },
        CreateNote("3.6.0", "3.6.11", ReleaseNoteKind.BreakingChange, StatusRequiresRoot, PullRequestUrl + "21811") with
        {
            RequiresAuth = true,
        },
    ];

    /// <summary>Whether the version that a member reports has a known data loss bug.</summary>
    public static bool MayLoseData(string version) =>
        EtcdVersion.Parse(version) is { } release && Find(release, ReleaseNoteKind.DataLoss).Any();

    /// <summary>Returns the notes of the given kinds that apply to a release.</summary>
    public static IEnumerable<EtcdReleaseNote> Find(Version release, params IEnumerable<ReleaseNoteKind> kinds) =>
        All.Where(note => note.AppliesTo(release) && kinds.Contains(note.Kind));

    /// <summary>
    /// Returns the first patch release of a minor version that has all known fixes for data loss, startup and further upgrades.
    /// </summary>
    public static Version GetRecommendedRelease(Version minor) =>
        All.Where(note => UpgradeTarget.ToMinorVersion(note.From) == minor && note.Kind != ReleaseNoteKind.BreakingChange)
            .Select(note => note.FixedIn).OfType<Version>()
            .Append(new Version(minor.Major, minor.Minor, 0))
            .Max()!;

    /// <summary>Returns the URL of the upgrade guide for a new minor version, or of the changelog for a patch upgrade.</summary>
    public static string GetGuideUrl(Version minor, bool isNewMinor) => isNewMinor
        ? $"{DocsUrl}v{minor}/upgrades/upgrade_{minor.ToString().Replace('.', '_')}/"
        : $"https://github.com/etcd-io/etcd/blob/main/CHANGELOG/CHANGELOG-{minor}.md";

    private static EtcdReleaseNote CreateNote(string from, string? to, ReleaseNoteKind kind, string description, string source) =>
        new(Version.Parse(from), to is null ? null : Version.Parse(to), kind, description, source);
}

/// <summary>The display name, release and status of one member, and its quota if that is known.</summary>
internal sealed record RunningRelease(string Name, Version Release, MemberStatus Status, long? Quota = null);
