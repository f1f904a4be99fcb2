using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Diagnostics.Checks.Credentials;
using EtcdProbeExporter.Diagnostics.Checks.Data;
using EtcdProbeExporter.Diagnostics.Checks.Evidence;
using EtcdProbeExporter.Diagnostics.Checks.Exporter;
using EtcdProbeExporter.Diagnostics.Checks.Latency;
using EtcdProbeExporter.Diagnostics.Checks.LeasesAndWatches;
using EtcdProbeExporter.Diagnostics.Checks.Lifecycle;
using EtcdProbeExporter.Diagnostics.Checks.Membership;
using EtcdProbeExporter.Diagnostics.Checks.Network;
using EtcdProbeExporter.Diagnostics.Checks.Space;
using EtcdProbeExporter.Diagnostics.Model;
using EtcdProbeExporter.Diagnostics.Tracking;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Health;
using EtcdProbeExporter.Health.Consensus;
using EtcdProbeExporter.Probing;

namespace EtcdProbeExporter.Diagnostics;

/// <summary>Runs the checks of one endpoint, in the order in which their findings are listed.</summary>
internal static class EndpointFindings
{
    public static IEnumerable<Finding> Evaluate(
        EndpointHealth endpoint, ClusterState state, DiagnosisMemory memory, IReadOnlyList<Finding> exporterFindings)
    {
        var thresholds = memory.Thresholds;
        if (MembershipFindings.IsLeaving(endpoint.Probes, state.View))
        {
            return [];
        }

        var context = new CauseContext(endpoint, state)
        {
            Thresholds = thresholds,
            ExporterFindings = exporterFindings,
            FailingDisk = memory.FailingDisks.GetValueOrDefault(endpoint.Label),
        };
        return
        [
            .. MembershipFindings.CheckKind(endpoint, state),
            .. CheckState(context),
            .. RestartFindings.CheckRecurrence(endpoint, state),
            .. ConsistencyFindings.CheckHash(endpoint, state),
            .. WriteLatencyFinding.Evaluate(endpoint, state, thresholds),
            .. LargePacketFinding.Evaluate(endpoint, state),
            .. WatchFindings.CheckWatchDelay(endpoint.Probes, state),
            .. LeaseFindings.Evaluate(endpoint.Probes, state),
            .. CertificateFindings.Evaluate(endpoint.Probes, state, thresholds),
            .. QuotaFindings.Evaluate(endpoint.Probes, state, thresholds),
        ];
    }

    /// <summary>Returns a step that fits the evidence better than that of the cause, or null if there is none.</summary>
    private static string? FindStepTemplate(Cause cause, CauseContext context)
    {
        if (cause == SplitMemberCauses.SplitOff)
        {
            return SplitMemberCauses.FindStepWithoutQuorum(context.State.View);
        }

        return UnreachableStep.Find(cause, context) ?? ConfigurationStep.Find(cause, context.Endpoint, context.State);
    }

    private static IEnumerable<Finding> CheckState(CauseContext context)
    {
        var (endpoint, state) = context;
        if (endpoint is { Traits.IsUsable: true, Outages.IsFlapping: true })
        {
            yield break; // RestartFindings reports it.
        }

        var probes = endpoint.Probes;
        var label = endpoint.Label;
        var endpointName = DisplayFormat.FormatEndpoint(endpoint.Probes, state.View);
        if (CauseCatalog.Find(context) is { } cause)
        {
            // Reported once, for the cluster.
            if (endpoint.State != EndpointState.ApplyStalled || !StallMessages.IsApplyStalledOnAllVoters(state))
            {
                yield return CreateFault(cause, context);
            }
        }
        else if (endpoint.State == EndpointState.Learner)
        {
            var lag = MembershipFindings.DescribeLearnerLag(probes, state.View);
            yield return Finding.CreatePendingNote(AlertCatalog.LearnerLagging, label, $"{endpointName} is a learner{lag}");
        }
        else if (probes.FindOperation(ProbeOperation.Status)?.Last is { Failure: { } reason } status)
        {
            yield return Finding.CreateNote(AlertCatalog.EndpointDown, label, ((FailureReason?)reason).IsStatusDenied()
                ? $"{endpointName} denied the status request ({DisplayFormat.FormatFailure(status)}). "
                    + "This etcd release requires the root role for it, so the leader, database size and alarms are unknown for this endpoint"
                : $"the status request to {endpointName} failed ({DisplayFormat.FormatFailure(status)})");
        }
    }

    private static Finding CreateFault(Cause cause, CauseContext context)
    {
        var (endpoint, state) = context;
        var (summary, evidence) = Describe(cause, endpoint, state);
        var fault = Finding.CreateFault(cause, endpoint.Label, summary, evidence) with
        {
            StepTemplate = FindStepTemplate(cause, context),
            IsUnlisted = cause == MembershipCauses.Removed || UnreachableStep.MayBeRemoved(cause, context),
        };

        // The views always show the summary, but not the evidence.
        return OtherHistoryEvidence.Find(endpoint, state) is { } history
            ? fault with { Summary = $"{summary}, and {history}", HasOtherHistory = true }
            : fault;
    }

    /// <summary>Returns the summary and the evidence for the cause of an endpoint's state.</summary>
    private static (string Summary, string Evidence) Describe(Cause cause, EndpointHealth endpoint, ClusterState state)
    {
        var probes = endpoint.Probes;
        var endpointName = DisplayFormat.FormatEndpoint(endpoint.Probes, state.View);
        var summary = $"{endpointName} {cause.PresentTense}";
        return cause.State switch
        {
            _ when cause.FormatEvidence is { } format => (summary, format(endpoint, state)),
            { } stalled when EndpointStateTraits.Get(stalled).HasStallLocation => StallMessages.DescribeWriteStall(endpoint, state),
            EndpointState.Slow => StallMessages.DescribeSlowEndpoint(endpoint, state),
            EndpointState.ReadStalled => StallMessages.DescribeReadStall(endpoint, state),
            EndpointState.WatchStalled => StallMessages.DescribeWatchStall(endpoint, state),
            EndpointState.NoSpace => (
                $"{endpointName} has a NOSPACE alarm ({DescribeAlarm(probes, AlarmKind.NoSpace, state)})",
                QuotaFindings.DescribeDatabaseSize(probes)),
            EndpointState.Corrupt => (
                $"{endpointName} has a CORRUPT alarm ({DescribeAlarm(probes, AlarmKind.Corrupt, state)})",
                "etcd reported inconsistent data between members"),
            EndpointState.Foreign => (
                summary,
                $"its cluster ID is {FormatClusterId(probes.Status?.ClusterId)}, and that of the other endpoints is "
                + FormatClusterId(state.View.MainClusterId)),
            _ => (summary, StallMessages.DescribeFailures(endpoint, state)),
        };
    }

    private static string DescribeAlarm(EndpointSnapshot probes, AlarmKind kind, ClusterState state)
    {
        var members = probes.Status?.Alarms.Where(a => a.Kind == kind)
            .Select(a => MemberNames.Format(a, state.View.MemberList)).Distinct().ToList() ?? [];
        return members.Count > 0 ? $"raised for {string.Join(", ", members)}" : "reported by a rejected write";
    }

    private static string FormatClusterId(ulong? id) => id is { } known ? EtcdId.Format(known) : "unknown";
}
