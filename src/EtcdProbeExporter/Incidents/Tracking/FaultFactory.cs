using EtcdProbeExporter.Common;
using EtcdProbeExporter.Diagnostics;
using EtcdProbeExporter.Diagnostics.Checks.Consensus;
using EtcdProbeExporter.Diagnostics.Checks.Data;
using EtcdProbeExporter.Diagnostics.Checks.Exporter;
using EtcdProbeExporter.Diagnostics.Checks.Lifecycle;
using EtcdProbeExporter.Diagnostics.Model;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Health;
using EtcdProbeExporter.Probing;
using EtcdProbeExporter.Probing.JsonGateway;
using EtcdProbeExporter.Probing.Optional;
using EtcdProbeExporter.Probing.Results;

namespace EtcdProbeExporter.Incidents.Tracking;

/// <summary>Turns the findings of one diagnosis into the faults that an incident records.</summary>
internal static class FaultFactory
{
    /// <summary>How far back the first symptom of a fault may lie.</summary>
    public static readonly TimeSpan MaxLookback = TimeSpan.FromMinutes(2);

    /// <summary>A degradation stands for the states that it causes on each member. The timeline still has them.</summary>
    /// <param name="notBefore">The end of the previous incident, which covers all earlier symptoms.</param>
    public static List<Fault> FromDiagnosis(Diagnosis diagnosis, TimeSpan elapsed, DateTimeOffset? notBefore = null)
    {
        var state = diagnosis.State;
        var own = diagnosis.Findings.Where(f => f.IsFault && (f.IsClusterImpact || f.CausedBy is not { Cause.IsDegradation: true }));
        var found = own.Where(f => !IsOwnClusterFailure(f, state) && !IsFlapping(f, state))
            .Select(f => Create(f, GetStart(f, diagnosis, notBefore)));
        var momentary = GetMomentaryFindings(state, diagnosis.Memory.Interval).Select(f => Create(f, state.TakenAt) with
        {
            Text = f.Headline ?? f.Summary,
            DoNow = diagnosis.GetStepText(diagnosis.Findings.Last(reported => reported.Cause == f.Cause)),
        });
        return [.. found.Concat(momentary).OrderByDescending(f => f.IsCause).DistinctBy(f => (f.Alert, f.Endpoint))];

        Fault Create(Finding f, DateTimeOffset since)
        {
            var endpoint = state.FindEndpoint(f.Endpoint);
            var isCause = f.Cause == diagnosis.MostUrgentFault?.Cause && f.Endpoint == diagnosis.MostUrgentFault?.Endpoint;
            return new Fault
            {
                Alert = f.Runbook,
                Endpoint = f.Endpoint,
                Member = endpoint is null ? "" : DisplayFormat.GetUniqueMemberName(endpoint.Probes, state.View),
                Level = f.Level.Label(),
                State = endpoint?.State.Label(),
                Stall = endpoint?.Stall?.Label(),
                Cause = f.Cause?.Name,
                Text = Describe(f, state),
                DoNow = diagnosis.GetStepText(f),
                Since = since,
                Seconds = IncidentDuration.Measure(since, state.TakenAt),
                LastSymptomAt = f.IsSlowness ? SlowRequests.GetEnd(f, diagnosis) : null,
                IsInQuietPeriod = f.IsInQuietPeriod,
                IsCause = isCause,
                SecondsAsCause = isCause ? elapsed.TotalSeconds : 0,
            };
        }
    }

    /// <summary>Returns the cluster-wide fault of a time in which no JSON gateway works, or null.</summary>
    public static Fault? FindGatewayOutage(ClusterState state, List<Fault> faults, Incident? incident)
    {
        // After a start or a reload, the gateways that work may only lack their first result.
        var isOngoing = incident?.Faults.Any(fault => fault is { IsGatewayOutage: true, Until: null }) == true;
        var lacksResult = state.Endpoints.Any(endpoint =>
            endpoint.Traits.IsUsable && endpoint.Probes.Kind.RepresentsMember() && JsonGatewayState.FindResult(endpoint) is null);
        if (state.JsonGateways is not { IsOutage: true } || (lacksResult && !isOngoing))
        {
            return null;
        }

        return faults.First(fault => fault.Definition.Kind == CauseKind.JsonGateway) with
        {
            Endpoint = null,
            Member = "",
            State = null,
            Stall = null,
            Text = "the JSON gateway fails on all endpoints, while gRPC works",
            Since = state.TakenAt,
            IsCause = false,
            SecondsAsCause = 0,
        };
    }

    /// <summary>A row is one period, so it does not mention the member's earlier exits.</summary>
    private static string Describe(Finding finding, ClusterState state)
    {
        if (finding.Cause == StartupCauses.RestartingRepeatedly && state.FindEndpoint(finding.Endpoint) is { } endpoint)
        {
            return $"{DisplayFormat.FormatEndpoint(endpoint.Probes, state.View)} {ProcessCauses.Down.PresentTense}: {finding.Evidence}";
        }

        return finding.IsDegradation ? finding.Summary : finding.Text;
    }

    private static DateTimeOffset GetStart(Finding finding, Diagnosis diagnosis, DateTimeOffset? notBefore)
    {
        var state = diagnosis.State;
        var now = state.TakenAt;
        var earliest = notBefore <= now ? notBefore.Value : DateTimeOffset.MinValue; // The system clock may have been set back.
        var endpoint = state.FindEndpoint(finding.Endpoint);
        var since = finding.Impact is null
            ? GetFirstSymptomTime(endpoint?.Probes.Operations ?? state.Probes.Operations, endpoint?.State, state.Probes)
            : now - finding.Age.AtMost(MaxLookback);
        if (!finding.IsSlowness)
        {
            return new[] { since, earliest }.Max();
        }

        // An endpoint becomes slow because of its recent ticks. A degradation's age already covers the time until it was detected.
        var lookback = (OperationState.MaxRecentTicks * diagnosis.Memory.Interval).AtMost(MaxLookback);
        var from = new[] { finding.Impact is null ? now - lookback : since, earliest }.Max();
        return SlowRequests.FindStart(finding, diagnosis, from) ?? (since >= earliest ? since : now);
    }

    /// <summary>Such an endpoint works now, and each of its outages is already a fault.</summary>
    private static bool IsFlapping(Finding finding, ClusterState state) =>
        (finding.Cause == UnclassifiedCauses.Flapping || finding.Cause?.Name == StartupCauses.RestartingRepeatedly.Name)
        && state.FindEndpoint(finding.Endpoint) is { Traits.IsUsable: true };

    /// <summary>Such a finding says that the cluster fails requests, which the probe has not shown.</summary>
    private static bool IsOwnClusterFailure(Finding finding, ClusterState state) =>
        (finding.Cause == ClusterCauses.WritesFailing && OwnFailures.IsOwn(state, ProbeOperation.Put))
        || (finding.Cause == ClusterCauses.ReadsFailing && OwnFailures.IsOwn(state, ProbeOperation.Get));

    /// <summary>
    /// A violation or a rollback is a fault only in the evaluation that detects it, so it keeps no incident open. The diagnosis reports it
    /// for longer, and provides its step.
    /// </summary>
    private static IEnumerable<Finding> GetMomentaryFindings(ClusterState state, TimeSpan probeInterval)
    {
        foreach (var violation in state.Changes.Violations)
        {
            yield return Finding.Create(ConsistencyFindings.ConsistencyViolated, null, violation.Description);
        }

        if (state.Changes.Restore is { IsRollback: true } rollback)
        {
            yield return RestoreFinding.Create(new RecordedRestore(state.TakenAt, rollback), state, probeInterval);
        }
    }

    /// <summary>Returns the time of the first symptom. For a request that timed out, that is when the request was sent.</summary>
    public static DateTimeOffset GetFirstSymptomTime(
        IReadOnlyList<OperationSnapshot> operations, EndpointState? endpointState, ClusterSnapshot snapshot)
    {
        var now = snapshot.TakenAtUtc;
        var isUnreachable = endpointState is { } knownState && EndpointStateTraits.Get(knownState).IsDisconnected;
        var symptoms = operations.Where(o => o.Operation != ProbeOperation.Watch).Select(o => o.Last).OfType<ProbeResult>()
            .Where(r => !r.Succeeded)
            .Select(r => isUnreachable ? GetUnreachableSince(r, snapshot.GetEndTimeUtc(r)) : snapshot.GetEndTimeUtc(r) - r.Duration)
            .OfType<DateTimeOffset>().Where(at => at <= now && now - at <= MaxLookback);
        return symptoms.DefaultIfEmpty(now).Min();
    }

    /// <summary>
    /// Returns since when the result shows the member to be unreachable, or null. A request may have been waiting for a leader that failed
    /// earlier when its own member failed and broke the connection, so the end of that request counts. An etcd error or a timeout does not
    /// show that the member is unreachable.
    /// </summary>
    private static DateTimeOffset? GetUnreachableSince(ProbeResult result, DateTimeOffset endedAt) => result.Failure switch
    {
        FailureReason.Dns or FailureReason.Connect or FailureReason.Tls => endedAt - result.Duration,
        FailureReason.Unavailable => endedAt,
        _ => null,
    };
}
