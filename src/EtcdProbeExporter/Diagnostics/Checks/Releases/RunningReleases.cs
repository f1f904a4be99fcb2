using EtcdProbeExporter.Configuration;
using EtcdProbeExporter.Diagnostics.Model;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Health;
using EtcdProbeExporter.Health.Consensus;
using EtcdProbeExporter.Probing.Quota;

namespace EtcdProbeExporter.Diagnostics.Checks.Releases;

/// <summary>The etcd release of each member that reports a valid version.</summary>
internal sealed record RunningReleases(IReadOnlyList<RunningRelease> Members)
{
    public Version Lowest => Members.Min(m => m.Release)!;

    public Version Highest => Members.Max(m => m.Release)!;

    /// <summary>The members grouped by release, oldest release first.</summary>
    public IEnumerable<IGrouping<Version, RunningRelease>> Groups => Members.GroupBy(m => m.Release).OrderBy(group => group.Key);

    public static RunningReleases FromState(ClusterState state) => new(
    [
        .. from member in state.View.Members
           let release = EtcdVersion.Parse(member.Status.Version)
           where release is not null
           let name = MemberNames.Format(member.Status.MemberId, state.View.MemberList)
           let quota = state.Probes.Endpoints.Where(e => e.Status?.MemberId == member.Status.MemberId).Min(DatabaseQuota.Find)
           orderby name
           select new RunningRelease(name, release, member.Status, quota),
    ]);

    /// <summary>Formats a group of members: <c>m1 and m2 run etcd 3.5.16</c>.</summary>
    public static string FormatGroup(IGrouping<Version, RunningRelease> group) =>
        $"{DisplayFormat.JoinNames([.. group.Select(m => m.Name)])} {(group.Count() == 1 ? "runs" : "run")} etcd {group.Key}";

    /// <summary>Whether all members run the same minor version.</summary>
    public bool IsSameMinorVersion => UpgradeTarget.ToMinorVersion(Lowest) == UpgradeTarget.ToMinorVersion(Highest);
}
