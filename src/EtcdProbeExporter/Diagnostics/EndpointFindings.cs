using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Common;
using EtcdProbeExporter.Diagnostics.Causes;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Health;
using EtcdProbeExporter.Health.Consensus;
using EtcdProbeExporter.Probing;
using EtcdProbeExporter.Probing.Optional;

namespace EtcdProbeExporter.Diagnostics;

/// <summary>Produces the findings that concern one endpoint.</summary>
internal static class EndpointFindings
{
    public static IEnumerable<Finding> Evaluate(CauseContext context)
    {
        var endpoint = context.Endpoint;
        var state = context.State;
        var thresholds = context.Memory.Thresholds;
        if (IsLeaving(endpoint.Probes, state.View))
        {
            return [];
        }

        return
        [
            .. CheckKind(endpoint, state),
            .. CheckState(context),
            .. CheckRecurrence(endpoint, state),
            .. CheckRestartsDuringAlarm(context),
            .. CheckHash(endpoint, state),
            .. WriteLatencyFinding.Evaluate(endpoint, state, thresholds),
            .. CheckLargeValues(endpoint, state),
            .. CheckWatchDelay(endpoint.Probes, state),
            .. CheckLeases(endpoint.Probes, state),
            .. CertificateFindings.Evaluate(endpoint.Probes, state, thresholds),
            .. CheckQuota(endpoint.Probes, state, thresholds),
        ];
    }

    /// <summary>Whether discovery is about to remove the endpoint, because no member advertises it anymore.</summary>
    private static bool IsLeaving(EndpointSnapshot endpoint, ClusterView view) =>
        endpoint.Source == EndpointSource.Discovered && view.Mismatch.NotInMemberList.Contains(endpoint.Address.Label)
        && !ClusterMember.IsOwnAddress(endpoint.Address.Authority, view.MemberList);

    // These are not problems, but the kind of an endpoint limits what can be reported about it.
    private static IEnumerable<Finding> CheckKind(EndpointHealth endpoint, ClusterState state)
    {
        if (endpoint.Probes.Kind is { } kind && kind.Describe() is { Length: > 0 } explanation)
        {
            yield return Finding.CreateNote(
                AlertCatalog.MemberListMismatch, endpoint.Label,
                $"{DisplayFormat.FormatEndpoint(endpoint.Probes, state.View)} {explanation}");
        }

        foreach (var missing in endpoint.Probes.Unsupported)
        {
            yield return Finding.CreateNote(
                AlertCatalog.MemberListMismatch, endpoint.Label,
                $"{DisplayFormat.FormatEndpoint(endpoint.Probes, state.View)} {missing.Describe()}");
        }

        if (LoopbackWarning.Find(endpoint.Probes, state.View) is { } warning)
        {
            yield return Finding.CreateNote(AlertCatalog.MemberListMismatch, endpoint.Label, $"{endpoint.Label} is {warning}");
        }
    }

    private static IEnumerable<Finding> CheckState(CauseContext context)
    {
        var (endpoint, state, _, _) = context;
        if (endpoint is { Traits.IsUsable: true, Outages.IsFlapping: true })
        {
            yield break; // CheckRecurrence reports it.
        }

        var probes = endpoint.Probes;
        var label = endpoint.Label;
        var endpointName = DisplayFormat.FormatEndpoint(endpoint.Probes, state.View);
        if (EndpointCauses.Find(context) is { } cause)
        {
            // Reported once, for the cluster.
            if (endpoint.State != EndpointState.ApplyStalled || !StallMessages.IsApplyStalledOnAllVoters(state))
            {
                var (summary, evidence) = Describe(cause, endpoint, state);
                var stepTemplate = EndpointCauses.FindStepTemplate(cause, context);
                yield return Finding.CreateFault(cause, label, summary, evidence) with { StepTemplate = stepTemplate };
            }
        }
        else if (endpoint.State == EndpointState.Learner)
        {
            yield return Finding.CreatePendingNote(
                AlertCatalog.LearnerLagging, label, $"{endpointName} is a learner{DescribeLearnerLag(probes, state.View)}");
        }
        else if (probes.FindOperation(ProbeOperation.Status)?.Last is { Failure: { } reason } status)
        {
            yield return Finding.CreateNote(AlertCatalog.EndpointDown, label, ((FailureReason?)reason).IsStatusDenied()
                ? $"{endpointName} denied the status request ({DisplayFormat.FormatFailure(status)}). "
                    + "This etcd release requires the root role for it, so the leader, database size and alarms are unknown for this endpoint"
                : $"the status request to {endpointName} failed ({DisplayFormat.FormatFailure(status)})");
        }
    }

    /// <summary>Reports an endpoint that works now, but keeps failing or being restarted. Only flapping is a fault.</summary>
    private static IEnumerable<Finding> CheckRecurrence(EndpointHealth endpoint, ClusterState state)
    {
        var restarts = endpoint.Restarts;
        var outages = endpoint.Outages;
        if (endpoint.Traits.IsUsable && (restarts.IsRepeated || outages.IsFlapping))
        {
            var cause = restarts.IsRepeated ? EndpointCauses.FindForRestarts(endpoint, state) : EndpointCauses.Flapping;
            var summary = $"{DisplayFormat.FormatEndpoint(endpoint.Probes, state.View)} {cause.PresentTense}";
            var evidence = outages.IsFlapping
                ? $"{outages}. Its last failure state was {outages.LastState.Label()}"
                : $"at least {restarts.Exits} restarts within {DisplayFormat.FormatDuration(restarts.LastExitAt - restarts.FirstExitAt)}";
            yield return Finding.Create(cause, endpoint.Label, summary, evidence) with { IsFault = outages.IsFlapping };
        }
    }

    /// <summary>No space can be freed on a member that keeps being stopped, so its restarts are reported next to the alarm.</summary>
    private static IEnumerable<Finding> CheckRestartsDuringAlarm(CauseContext context)
    {
        if (context.Endpoint is { State: EndpointState.NoSpace, Restarts.IsRepeated: true } endpoint)
        {
            var cause = EndpointCauses.RestartingRepeatedly;
            var summary = $"{DisplayFormat.FormatEndpoint(endpoint.Probes, context.State.View)} {cause.PresentTense}";
            yield return Finding.Create(cause, endpoint.Label, summary) with { StepTemplate = UnreachableStep.Find(cause, context) };
        }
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
                DescribeDatabaseSize(probes)),
            EndpointState.Corrupt => (
                $"{endpointName} has a CORRUPT alarm ({DescribeAlarm(probes, AlarmKind.Corrupt, state)})",
                "etcd reported inconsistent data between members"),
            EndpointState.Foreign => (
                summary,
                $"its cluster ID is {FormatClusterId(probes.Status?.ClusterId)}, and that of the other endpoints is "
                + FormatClusterId(state.View.MainClusterId)),
            _ => (summary, DescribeFailures(endpoint, state)),
        };
    }

    public static string DescribeFailures(EndpointHealth endpoint, ClusterState state) =>
        endpoint.Probes.NewConnectionError is { } error ? error.Detail : StallMessages.FormatFailures(endpoint.Probes);

    private static string DescribeAlarm(EndpointSnapshot probes, AlarmKind kind, ClusterState state)
    {
        var members = probes.Status?.Alarms.Where(a => a.Kind == kind)
            .Select(a => MemberNames.Format(a.MemberId, state.View.MemberList)).Distinct().ToList() ?? [];
        return members.Count > 0 ? $"raised for {string.Join(", ", members)}" : "reported by a rejected write";
    }

    public static string DescribeDatabaseSize(EndpointSnapshot probes)
    {
        if (probes.Status is not { } status)
        {
            return "";
        }

        var size = $"database size {DisplayFormat.FormatBytes(status.DbSize)}, in use {DisplayFormat.FormatBytes(status.DbSizeInUse)}";
        return DatabaseQuota.Find(probes) is { } quota ? $"{size}, quota {DisplayFormat.FormatBytes(quota)}" : size;
    }

    private static string FormatClusterId(ulong? id) => id is { } known ? EtcdId.Format(known) : "unknown";

    private static string DescribeLearnerLag(EndpointSnapshot probes, ClusterView view)
    {
        if (probes.Status is not { } learner || view.Members.Count == 0)
        {
            return "";
        }

        var maxAppliedIndex = view.Members.Max(m => m.Status.RaftAppliedIndex);
        return maxAppliedIndex > learner.RaftAppliedIndex
            ? $", {maxAppliedIndex - learner.RaftAppliedIndex} entries behind" : " and has caught up";
    }

    private static IEnumerable<Finding> CheckHash(EndpointHealth endpoint, ClusterState state)
    {
        if (endpoint.State != EndpointState.Corrupt && EndpointCauses.HasHashMismatch(endpoint, state))
        {
            yield return Finding.CreateFault(
                EndpointCauses.HashMismatchWithoutAlarm,
                endpoint.Label,
                $"{DisplayFormat.FormatEndpoint(endpoint.Probes, state.View)} has data that differs from the {state.HashComparison!.MemberCount - 1} members it was compared with",
                "reads through this endpoint can return incorrect results");
        }
    }

    private static IEnumerable<Finding> CheckLargeValues(EndpointHealth endpoint, ClusterState state)
    {
        var probes = endpoint.Probes;
        // An unauthorized endpoint does not attempt large values.
        if (probes.AreLargeValuesDropped == true && endpoint.State != EndpointState.Unauthorized)
        {
            yield return Finding.CreateFault(
                EndpointCauses.LargePacketsLost,
                probes.Address.Label,
                $"4 KiB values fail to reach or return from {DisplayFormat.FormatEndpoint(probes, state.View)}, but small values succeed",
                "the network path likely drops large packets, for example in an overlay or VPN with a smaller MTU. "
                + "Clients on the same path hang when a request or response exceeds one packet");
        }
    }

    private static IEnumerable<Finding> CheckWatchDelay(EndpointSnapshot probes, ClusterState state)
    {
        if (probes.OptionalResults.Find<WatchStarvationResult>()?.Delay is { } delay
            && delay >= WatchStarvationProbe.StarvationThreshold)
        {
            yield return Finding.CreateFault(
                EndpointCauses.WatchStarved,
                probes.Address.Label,
                $"a watch event through {DisplayFormat.FormatEndpoint(probes, state.View)} was delayed by {DisplayFormat.FormatLatency(delay)} during large range reads on the same connection",
                "another connection was served during that time. "
                + "API servers that list many objects through this endpoint see changes late");
        }
    }

    public static IEnumerable<Finding> CheckLeases(EndpointSnapshot probes, ClusterState state)
    {
        if (LeaseProblemDetector.Detect(probes) is not { } problem)
        {
            return [];
        }

        var endpointName = DisplayFormat.FormatEndpoint(probes, state.View);
        var lease = probes.Lease!;
        return
        [
            problem switch
            {
                LeaseProblem.NotRenewed => Finding.CreateFault(
                    IsLeaderStalled(state) ? EndpointCauses.LeasesWaitingForLeader : EndpointCauses.LeasesNotRenewed,
                    probes.Address.Label,
                    $"{endpointName} is not renewing leases, although it accepts writes",
                    $"keep-alives fail ({(lease.KeepAlives.Last is { } last ? DisplayFormat.FormatFailure(last) : "no response")}). "
                        + "Clients that hold a lock or a leader election through this endpoint lose it when their lease expires"),
                LeaseProblem.ExpiredEarly => Finding.Create(
                    EndpointCauses.LeaseExpiredEarly,
                    probes.Address.Label,
                    $"a lease held through {endpointName} expired early, {DisplayFormat.FormatDuration(lease.TimeSinceEarlyExpiry!.Value)} ago",
                    "unless it was revoked manually, other clients may also have lost leases, and locks that they believe they hold"),
                _ => Finding.Create(
                    EndpointCauses.LeaseNotExpiring,
                    probes.Address.Label,
                    $"a lease granted through {endpointName} still exists {DisplayFormat.FormatDuration(lease.OverdueDuration!.Value + LeaseProbe.ExpiryGracePeriod)} after it should have expired",
                    "locks held by clients that have exited are not released"),
            },
        ];
    }

    /// <summary>
    /// Whether the leader is stalled, even intermittently. A leader with a slow backend fails its own puts while puts through other members
    /// succeed.
    /// </summary>
    private static bool IsLeaderStalled(ClusterState state) => state.FindEndpoint(state.View.Leader?.Endpoint) is { } leader
        && (!leader.Traits.IsUsable || (leader.Probes.IsNetworkSlow != true && MissedTicks.HasAny(leader.Probes, since: Instant.Origin)));

    private static IEnumerable<Finding> CheckQuota(EndpointSnapshot probes, ClusterState state, Thresholds thresholds)
    {
        if (probes.Status is not { DbSize: var size, DbSizeInUse: var inUse })
        {
            yield break;
        }

        if (DatabaseQuota.Find(probes) is { } quota && thresholds.EvaluateQuota(size, quota) is { } severity)
        {
            var history = DatabaseQuota.DescribeUncompactedHistory(probes);
            var isCritical = severity == Severity.Critical;
            var cause = history switch
            {
                null => isCritical ? LatentCauses.DatabaseFillingUp : LatentCauses.DatabaseQuotaLow,
                _ => isCritical ? LatentCauses.FillingUpWithoutCompaction : LatentCauses.NotCompacted,
            };
            yield return Finding.Create(
                cause,
                probes.Address.Label,
                $"the database of {DisplayFormat.FormatEndpoint(probes, state.View)} uses {DisplayFormat.FormatBytes(size)} of its {DisplayFormat.FormatBytes(quota)} quota",
                $"{DisplayFormat.FormatBytes(inUse)} in use{history}");
        }
        else if (thresholds.IsFragmented(size, inUse))
        {
            yield return Finding.CreatePendingNote(
                AlertCatalog.DatabaseFragmented,
                probes.Address.Label,
                $"the database of {DisplayFormat.FormatEndpoint(probes, state.View)} is fragmented: only {DisplayFormat.FormatBytes(inUse)} of {DisplayFormat.FormatBytes(size)} is in use");
        }
    }
}
