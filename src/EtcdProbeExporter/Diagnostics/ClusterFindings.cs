using EtcdProbeExporter.Diagnostics.Checks.Consensus;
using EtcdProbeExporter.Diagnostics.Checks.Credentials;
using EtcdProbeExporter.Diagnostics.Checks.Data;
using EtcdProbeExporter.Diagnostics.Checks.Exporter;
using EtcdProbeExporter.Diagnostics.Checks.Membership;
using EtcdProbeExporter.Diagnostics.Checks.Network;
using EtcdProbeExporter.Diagnostics.Checks.Releases;
using EtcdProbeExporter.Diagnostics.Model;
using EtcdProbeExporter.Diagnostics.Tracking;
using EtcdProbeExporter.Health;
using EtcdProbeExporter.Probing.Optional;

namespace EtcdProbeExporter.Diagnostics;

/// <summary>Runs the checks of a whole cluster, in the order in which their findings are listed.</summary>
internal static class ClusterFindings
{
    public static IEnumerable<Finding> Evaluate(ClusterState state, DiagnosisMemory memory)
    {
        var thresholds = memory.Thresholds;
        return
        [
            .. SplitBrainFindings.Evaluate(state),
            .. ConsistencyFindings.CheckViolations(state),
            .. AvailabilityFindings.Evaluate(state, CauseCatalog.Find),
            .. QuorumMessages.CheckFailureTolerance(state, CauseCatalog.Find),
            .. RestoreFinding.Evaluate(state, memory.Interval),
            .. MembershipFindings.CheckMembership(state),
            .. MembershipFindings.CheckUnprobed(state),
            .. ElectionFindings.CheckElections(state, thresholds),
            .. MembershipFindings.CheckDiscoveryLimit(state),
            .. ElectionFindings.CheckTerms(state),
            .. ReleaseFindings.CheckVersions(state),
            .. ReleaseFindings.CheckKnownBugs(state),
            .. CertificateFindings.CheckCredentials(state),
            .. state.Backups.SelectMany(backup => BackupFindings.Evaluate(backup, state.TakenAt, thresholds)),
            .. ThrottlingFinding.Evaluate(state),
            .. DistantLeaderFinding.Evaluate(state, thresholds),
        ];
    }
}
