using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Diagnostics.Checks.Disk;
using EtcdProbeExporter.Diagnostics.Checks.Load;
using EtcdProbeExporter.Diagnostics.Checks.Network;
using EtcdProbeExporter.Diagnostics.Model;
using EtcdProbeExporter.Health;

namespace EtcdProbeExporter.Diagnostics;

/// <summary>Runs the checks that compare the members' own metrics with the thresholds of the alerts.</summary>
internal static class MemberMetricsFindings
{
    public static IEnumerable<Finding> Evaluate(ClusterState state, Thresholds thresholds)
    {
        var members = state.Members.Where(e => e.Probes.Metrics is not null).ToList();
        return members.Count == 0 ? [] :
        [
            .. SlowDiskSearch.CheckDisk(thresholds.WalFsync, AlertCatalog.WalFsyncSlowTicket, members, state),
            .. PeerNetworkSearch.CheckPeerNetwork(members, state, thresholds),
            .. SlowDiskSearch.CheckDisk(thresholds.BackendCommit, AlertCatalog.BackendCommitSlowTicket, members, state),
            .. DiskStallFindings.Evaluate(members, state, thresholds),
            .. members.SelectMany(member => MemberLoadFindings.Evaluate(member, state, thresholds)),
        ];
    }
}
