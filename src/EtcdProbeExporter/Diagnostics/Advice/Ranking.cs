using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Diagnostics.Checks.Consensus;
using EtcdProbeExporter.Diagnostics.Checks.Credentials;
using EtcdProbeExporter.Diagnostics.Checks.Evidence;
using EtcdProbeExporter.Diagnostics.Checks.Exporter;
using EtcdProbeExporter.Diagnostics.Checks.Lifecycle;
using EtcdProbeExporter.Diagnostics.Checks.Membership;
using EtcdProbeExporter.Diagnostics.Checks.Space;
using EtcdProbeExporter.Diagnostics.Model;
using EtcdProbeExporter.Health;

namespace EtcdProbeExporter.Diagnostics.Advice;

/// <summary>
/// Ranks the problems of a cluster. The first one provides the headline, the first step and the cause of the incident.
/// </summary>
internal static class Ranking
{
    /// <summary>Returns the findings that require action and that no other finding explains, most urgent first.</summary>
    public static List<Finding> Rank(IReadOnlyList<Finding> findings, IReadOnlyDictionary<Finding, FirstStep> steps, ClusterState state)
    {
        var hasOutage = HasOutage(state);
        var problems = findings.Where(finding => finding is { Cause: not null, CausedBy: null, Level: not Severity.Info }).ToList();

        // A consequence is fixed at its cause, and a fault that resolves itself must not hold up another step.
        var critical = problems.FindAll(finding =>
            finding is { IsCriticalFault: true, IsAlwaysConsequence: false } && steps[finding].Action != RemediationAction.Wait);
        if (problems.Exists(finding => finding is { IsCriticalFault: true, IsAboutJsonGateway: false }))
        {
            critical.RemoveAll(finding => finding.IsAboutJsonGateway); // Repairing the gateway ends no other page.
        }

        return problems

            // Evidence that the members' data differs.
            .OrderByDescending(finding => finding.IsAboutData)

            // A problem that keeps failed members from coming back.
            .ThenByDescending(finding => GetUrgency(finding, steps[finding], findings, state) <= Urgency.BlocksRecovery)

            // Critical faults, and the faults that may explain them.
            .ThenByDescending(finding => !finding.HasOtherHistory
                && critical.Exists(fault => fault == finding || MayExplain(finding, fault, state)))

            // The urgency, which also orders the critical faults among themselves.
            .ThenBy(finding => GetUrgency(finding, steps[finding], findings, state))

            // The other keys break ties. Slowness that delays every write precedes slowness on one member.
            .ThenByDescending(finding => finding.Impact == Impact.AllWrites)

            // The more severe problem, except during an outage, when only the time that it takes to bring a member back matters.
            .ThenBy(finding => hasOutage ? Severity.Critical : finding.Level)

            // A resource that is known to be slow precedes slowness without a known cause, and a standing warning such as an old backup.
            .ThenByDescending(finding => finding.IsDegradation)

            // The cause that says more about what is wrong.
            .ThenBy(finding => steps[finding].Cause.Specificity)

            // The quickest and safest action. For example, a member that only needs to be started is brought back first.
            .ThenBy(finding => steps[finding].Action)

            // The older problem, so that a new one does not change the step while an operator follows it.
            .ThenByDescending(finding => finding.Age)

            // The leader, because every write waits for it.
            .ThenByDescending(finding => finding.Endpoint is not null && finding.Endpoint == state.View.Leader?.Endpoint)
            .ToList();
    }

    /// <summary>
    /// Returns whether the fault is that of a missing member, without which the quorum needs a degraded one. Every write then waits for
    /// the degraded member, even after a leadership transfer.
    /// </summary>
    private static bool MakesQuorumWait(Finding fault, Finding degradation, ClusterState state)
    {
        var missingVoter = state.View.Voters?.FirstOrDefault(voter => IsMissing(voter.Endpoint) && voter.Endpoint!.Label == fault.Endpoint);
        if (missingVoter is null || fault.IsExporterSide)
        {
            return false;
        }

        var slow = degradation.DegradedEndpoints;
        var fastVoters = state.View.Voters?.Count(voter => !IsMissing(voter.Endpoint) && !slow.Contains(voter.Endpoint?.Label));
        return state.View.FailureTolerance == 0 || fastVoters == state.View.QuorumSize - 1;

        static bool IsMissing(EndpointHealth? endpoint) => endpoint is { IsResponding: false } or { State: EndpointState.NoLeader };
    }

    private static bool HasOutage(ClusterState state) => state.View.FailureTolerance < 0 || state.Probes.IsWritable == false;

    /// <summary>Returns whether the finding is a fault on the path of the requests that the critical fault affects.</summary>
    private static bool MayExplain(Finding finding, Finding critical, ClusterState state)
    {
        // Attribution has already marked everything that slowness explains.
        if (!finding.IsFault || finding.IsSlowness)
        {
            return false;
        }

        if (finding.IsAboutJsonGateway || critical.IsAboutJsonGateway)
        {
            return false;
        }

        // Any member can be the reason for a fault of the whole cluster, or of a proxy.
        if (HasOutage(state) || state.View.HasLeader == false || !state.Members.Any(member => member.Label == critical.Endpoint))
        {
            return true;
        }

        if (finding.Endpoint is null || finding.IsExporterSide)
        {
            return false;
        }

        if (critical.IsDegradation)
        {
            return MakesQuorumWait(finding, critical, state);
        }

        // Requests that were sent before an election still wait for the previous leader.
        var isOnLeader = finding.Endpoint == state.View.Leader?.Endpoint || finding.Endpoint == state.PreviousLeader?.Endpoint;
        return finding.Endpoint == critical.Endpoint || (isOnLeader && critical.Symptom == SymptomKind.Failure);
    }

    private static Urgency GetUrgency(Finding finding, FirstStep step, IReadOnlyList<Finding> findings, ClusterState state)
    {
        // Of all the evidence about data, the members that still hold the original data come first, and then those that
        // have split off.
        if (finding.Cause == MembershipCauses.InOriginalCluster)
        {
            return Urgency.DataAtRisk;
        }

        if (finding.Cause == SplitMemberCauses.SplitOff)
        {
            return Urgency.SplitMember;
        }

        // A problem that keeps failed members from coming back. A member that never started is likely the one with another history.
        var isSameMember = MembershipCauses.IsNeverStarted(finding.Cause) && findings.Any(other => other.HasOtherHistory);
        if (!isSameMember && BlocksRecovery(finding, findings, state))
        {
            return Urgency.BlocksRecovery;
        }

        // Other faults, then a rollback, an unlisted member, slowness that affects clients, and a member with another history.
        if (finding.IsRollback)
        {
            return Urgency.Rollback;
        }

        if (finding.HasOtherHistory)
        {
            return Urgency.OtherHistory;
        }

        if (finding.IsFault)
        {
            return GetFaultUrgency(finding, step, state);
        }

        // A problem that does not affect clients yet. Certificates that were issued together expire together. etcd's own come
        // first, because all of its clients depend on them.
        return finding.Cause == CertificateFindings.ClientCertificateExpiring && findings.Any(other => ExpiresWith(finding, other))
            ? Urgency.ExporterCertificateAfterEtcd
            : Urgency.Prevention;
    }

    /// <summary>The first matching case applies. <see cref="Urgency"/> defines the order of the results.</summary>
    private static Urgency GetFaultUrgency(Finding fault, FirstStep step, ClusterState state) => fault switch
    {
        { IsAboutJsonGateway: true } => Urgency.JsonGateway,
        _ when fault.Cause == ClusterCauses.NoLeader => Urgency.NoLeader,
        { IsClusterImpact: true, Level: Severity.Critical } => Urgency.UnexplainedOutage,
        { IsAlwaysConsequence: true } => Urgency.Consequence,
        { IsSlowness: true } => Urgency.Degradation,
        { Cause.IsExporterSide: true } when MayAffectPeers(fault, state) => Urgency.RepairExporter,
        { Cause: { IsExporterSide: true } or { Target: RemediationTarget.Configuration } }
            when EndpointConditions.IsAnyMemberLeaderless(state) =>
            Urgency.ExporterWhileLeaderless,
        { IsUnlisted: true } => Urgency.UnlistedMember,
        _ when step.Action is RemediationAction.Investigate or RemediationAction.Wait => Urgency.Investigate,
        { Cause.IsExporterSide: true } => Urgency.RepairExporter,
        _ => Urgency.Repair,
    };

    private static bool MayAffectPeers(Finding fault, ClusterState state) =>
        fault.Cause is { } cause && state.FindEndpoint(fault.Endpoint) is { } endpoint
        && ConfigurationStep.IsCaChangedOnMember(cause, endpoint.Probes, state);

    private static bool BlocksRecovery(Finding finding, IReadOnlyList<Finding> findings, ClusterState state)
    {
        if (finding.Cause == DiskSpaceFinding.DiskFull)
        {
            return MayFullDiskKeepMemberDown(findings, state);
        }

        if (finding.Cause == CertificateFindings.PeerCertificateExpiring)
        {
            return finding.Expiry is { HasExpired: true } && MayPeerCertificateExplainFaults(findings);
        }

        return MembershipCauses.IsNeverStarted(finding.Cause) && IsMissingForQuorum(findings, state);
    }

    private static bool MayFullDiskKeepMemberDown(IReadOnlyList<Finding> findings, ClusterState state) =>
        findings.Any(other => other is { IsFault: true, Cause.IsConnectionFailure: true })
        && !findings.Any(other => other.Cause == ProcessCauses.DownWithFullDisk)
        && state.View is not { FailureTolerance: < 0, Voters.Count: > 1 }; // Members on other nodes can restore quorum sooner.

    /// <summary>
    /// Existing peer connections keep working, so the first symptoms are failed lease renewals or a member that cannot rejoin.
    /// </summary>
    private static bool MayPeerCertificateExplainFaults(IReadOnlyList<Finding> findings) =>
        findings.Any(other => other is { IsFault: true, IsAboutJsonGateway: false })
        && !findings.Any(other => other.Cause == ProcessCauses.Down || other.Cause is { StopsWrites: true, IsDetermined: true });

    /// <summary>Whether the member that never started explains a lost quorum, or is the only one that is missing.</summary>
    private static bool IsMissingForQuorum(IReadOnlyList<Finding> findings, ClusterState state)
    {
        if (state.View.FailureTolerance < 0 && IsLeaderlessWithAllRunning(findings, state))
        {
            return true;
        }

        var otherFaults = findings.Where(other => other is { IsFault: true, IsAlwaysConsequence: false, IsAboutJsonGateway: false });
        return state.View.FailureTolerance <= 0
            && otherFaults.All(fault => fault.Endpoint is { } endpoint && state.View.Mismatch.NotInMemberList.Contains(endpoint));
    }

    /// <summary>A member that is down must be started in any case, so that step stays first.</summary>
    private static bool IsLeaderlessWithAllRunning(IReadOnlyList<Finding> findings, ClusterState state) =>
        !state.View.HasEffectiveLeader && (state.View.HasLeader == false || state.Probes.IsWritable == false)
        && !findings.Any(other => other.Cause == ProcessCauses.Down);

    /// <summary>Returns whether the other finding is about a certificate of etcd that expires at most a day after the exporter's.</summary>
    private static bool ExpiresWith(Finding exporterCertificate, Finding other) =>
        other.Cause?.Target is RemediationTarget.Certificate or RemediationTarget.PeerCertificate
        && other.Level <= exporterCertificate.Level
        && other.Expiry?.NotAfter - exporterCertificate.Expiry?.NotAfter <= TimeSpan.FromDays(1);
}
