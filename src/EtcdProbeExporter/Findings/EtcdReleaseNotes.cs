using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Settings;
using EtcdProbeExporter.Verdicts.Consensus;

namespace EtcdProbeExporter.Findings;

/// <summary>The kind of problem that a release note describes.</summary>
internal enum ReleaseMatter
{
    /// <summary>Members that run the release can lose data or become inconsistent.</summary>
    LosesData,

    /// <summary>An upgrade from the release to the next minor version can go wrong.</summary>
    BlocksNext,

    /// <summary>The release may fail to start after an upgrade from the previous minor version.</summary>
    FailsToStart,

    /// <summary>An upgrade from the previous minor version requires preparation.</summary>
    Changes,
}

/// <summary>A known issue of a range of etcd releases.</summary>
/// <param name="From">The first affected release.</param>
/// <param name="To">The last affected release, or null if all later releases of the minor version are affected.</param>
/// <param name="What">The description, as a clause that can be embedded in a sentence.</param>
/// <param name="Source">The URL of the etcd source.</param>
internal sealed record EtcdReleaseNote(Version From, Version? To, ReleaseMatter Matter, string What, string Source)
{
    /// <summary>Whether the issue applies only if authentication is enabled.</summary>
    public bool WithAuth { get; init; }

    /// <summary>
    /// Whether the issue requires a crash at a precise moment. Such an issue is only a note, so that a cluster is not reported as unhealthy
    /// for years.
    /// </summary>
    public bool IsRare { get; init; }

    /// <summary>The first patch release with the fix, or null if there is none.</summary>
    public Version? FixedIn => To is null ? null : new(To.Major, To.Minor, To.Build + 1);

    public bool IsOf(Version release) =>
        release >= From && (To is null ? UpgradeTarget.Minor(release) == UpgradeTarget.Minor(From) : release <= To);
}

/// <summary>
/// The known issues from etcd's changelogs, guides and announcements that matter when running or upgrading a release. Issues that only
/// fault injection has reproduced are omitted, such as a defragmentation while a snapshot is received (etcd issue 20271, up to 3.5.22 and
/// 3.6.4).
/// </summary>
internal static class EtcdReleaseNotes
{
    private const string Pull = "https://github.com/etcd-io/etcd/pull/";

    private const string Docs = "https://etcd.io/docs/";

    private const string AddedMember = "with auth enabled, a newly added member can miss writes";

    private const string LostRevision = "a crash during compaction can revert a member to an earlier revision";

    private const string StatusForRoot =
        "with auth enabled, only root can request member status. Give the exporter a user with the root role, or use a later patch release";

    /// <summary>The date of the latest release in the changelogs when the notes were last reviewed.</summary>
    public static readonly DateOnly AsOf = new(2026, 10, 22);

    /// <summary>How long the notes are considered up to date. etcd publishes a patch release every month.</summary>
    public static readonly TimeSpan Believed = TimeSpan.FromDays(180);

    public static readonly IReadOnlyList<EtcdReleaseNote> All =
    [
        Row("3.5.0", "3.5.2", ReleaseMatter.LosesData, "a member that crashes under load can lose acknowledged writes",
            "https://github.com/etcd-io/etcd/blob/main/Documentation/postmortems/v3.5-data-inconsistency.md"),
        Row("3.5.0", "3.5.5", ReleaseMatter.LosesData, "a member that crashes during defragmentation can become inconsistent",
            Pull + "14733"),
        Row("3.4.20", "3.4.21", ReleaseMatter.LosesData, AddedMember, Pull + "14649"),
        Row("3.5.5", "3.5.5", ReleaseMatter.LosesData, AddedMember, Pull + "14648"),
        Row("3.4.0", "3.4.31", ReleaseMatter.LosesData, LostRevision, Pull + "17864") with { IsRare = true },
        Row("3.5.0", "3.5.13", ReleaseMatter.LosesData, LostRevision, Pull + "17865") with { IsRare = true },

        Row("3.5.0", "3.5.25", ReleaseMatter.BlocksNext, "members that were removed long ago can reappear",
            "https://etcd.io/blog/2025/zombie_members_upgrade/"),
        Row("3.5.1", "3.5.23", ReleaseMatter.BlocksNext, "promoted members can revert to learners", Pull + "20797"),
        Row("3.5.0", "3.5.31", ReleaseMatter.BlocksNext, "v2 API data that prevents 3.6 from starting can go undetected",
            "https://github.com/etcd-io/website/pull/1203"),
        Row("3.6.0", "3.6.10", ReleaseMatter.BlocksNext, "members that run the two versions may be incompatible",
            Docs + "v3.7/upgrades/upgrade_3_7/"),

        Row("3.6.0", "3.6.3", ReleaseMatter.FailsToStart, "a member may fail to start if a learner was promoted", Pull + "20387"),
        Row("3.7.0", "3.7.3", ReleaseMatter.FailsToStart, "a member fails to start if its WAL has entries from 3.5", Pull + "22804"),
        Row("3.5.0", null, ReleaseMatter.FailsToStart,
            "with auth enabled, a rolling upgrade from 3.4 is not possible. Stop all members, then start them all with the new release",
            Docs + "v3.5/upgrades/upgrade_3_5/") with { WithAuth = true },

        Row("3.5.0", null, ReleaseMatter.Changes,
            "a member fails to start with any of the flags --debug, --log-output, --log-package-levels, --logger=capnslog, "
            + "--experimental-backend-bbolt-freelist-type or --next-cluster-version-compatible",
            Docs + "v3.5/upgrades/upgrade_3_5/"),
        Row("3.6.0", null, ReleaseMatter.Changes,
            "a member fails to start with --enable-v2, --experimental-enable-v2v3, --v2-deprecation=not-yet or any flag that begins "
            + "with --proxy",
            Docs + "v3.6/upgrades/upgrade_3_6/"),
        Row("3.6.0", null, ReleaseMatter.Changes,
            "a member fails to start if it still has v2 API data. Check each member with etcdutl check v2store from 3.5.32 or later",
            "https://github.com/etcd-io/etcd/issues/20809"),
        Row("3.7.0", null, ReleaseMatter.Changes,
            "a member fails to start with --discovery, --discovery-proxy or any flag that begins with --experimental-. etcd 3.6 already "
            + "accepts the new flag names",
            Docs + "v3.7/upgrades/upgrade_3_7/"),
        Row("3.5.28", "3.5.31", ReleaseMatter.Changes, StatusForRoot, Pull + "21815") with { WithAuth = true },
        Row("3.6.0", "3.6.11", ReleaseMatter.Changes, StatusForRoot, Pull + "21811") with { WithAuth = true },
    ];

    /// <summary>Whether the version that a member reports has a known data loss bug.</summary>
    public static bool MayLoseData(string told) => Parse(told) is { } release && Of(release, ReleaseMatter.LosesData).Any();

    /// <summary>Returns the notes of the given kinds that apply to a release.</summary>
    public static IEnumerable<EtcdReleaseNote> Of(Version release, params IEnumerable<ReleaseMatter> matters) =>
        All.Where(note => note.IsOf(release) && matters.Contains(note.Matter));

    /// <summary>
    /// Returns the first patch release of a minor version that has all known fixes for data loss, startup and further upgrades.
    /// </summary>
    public static Version Recommended(Version minor) =>
        All.Where(note => UpgradeTarget.Minor(note.From) == minor && note.Matter != ReleaseMatter.Changes)
            .Select(note => note.FixedIn).OfType<Version>()
            .Append(new Version(minor.Major, minor.Minor, 0))
            .Max()!;

    /// <summary>Returns the URL of the upgrade guide for a new minor version, or of the changelog for a patch upgrade.</summary>
    public static string Guide(Version minor, bool isNewMinor) => isNewMinor
        ? $"{Docs}v{minor}/upgrades/upgrade_{minor.ToString().Replace('.', '_')}/"
        : $"https://github.com/etcd-io/etcd/blob/main/CHANGELOG/CHANGELOG-{minor}.md";

    /// <summary>
    /// Parses a member's version and ignores any suffix, as in <c>3.6.0-rc.1</c>. Returns null if it is not a valid version.
    /// </summary>
    public static Version? Parse(string told)
    {
        var end = told.AsSpan().IndexOfAny('-', '+');
        return Version.TryParse(end < 0 ? told : told[..end], out var release) && release is { Build: >= 0, Revision: < 0 }
            ? release
            : null;
    }

    private static EtcdReleaseNote Row(string from, string? to, ReleaseMatter matter, string what, string source) =>
        new(Version.Parse(from), to is null ? null : Version.Parse(to), matter, what, source);
}

/// <summary>The etcd release of each member that reports a valid version.</summary>
internal sealed record RunningReleases(IReadOnlyList<RunningRelease> Members)
{
    public Version Lowest => Members.Min(m => m.Release)!;

    public Version Highest => Members.Max(m => m.Release)!;

    /// <summary>The members grouped by release, oldest release first.</summary>
    public IEnumerable<IGrouping<Version, RunningRelease>> Groups => Members.GroupBy(m => m.Release).OrderBy(group => group.Key);

    public static RunningReleases Of(Round round) => new(
    [
        .. from member in round.View.Members
           let release = EtcdReleaseNotes.Parse(member.Status.Version)
           where release is not null
           let name = MemberNames.Of(member.Status.MemberId, round.View.MemberList)
           orderby name
           select new RunningRelease(name, release, member.Status),
    ]);

    /// <summary>Formats a group of members: <c>m1 and m2 run etcd 3.5.16</c>.</summary>
    public static string Say(IGrouping<Version, RunningRelease> group) =>
        $"{Wording.List([.. group.Select(m => m.Name)])} {(group.Count() == 1 ? "runs" : "run")} etcd {group.Key}";

    /// <summary>Whether all members run the same minor version.</summary>
    public bool IsOneMinor => UpgradeTarget.Minor(Lowest) == UpgradeTarget.Minor(Highest);
}

/// <summary>The display name, release and status of one member.</summary>
internal sealed record RunningRelease(string Name, Version Release, MemberStatus Status);
