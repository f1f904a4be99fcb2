using EtcdProbeExporter.Configuration;
using EtcdProbeExporter.Diagnostics.Checks.Exporter;
using EtcdProbeExporter.Diagnostics.Model;
using EtcdProbeExporter.Health;
using EtcdProbeExporter.Incidents.Timeline;
using EtcdProbeExporter.Probing;
using EtcdProbeExporter.Probing.Results;

namespace EtcdProbeExporter.Incidents.Tracking;

/// <summary>The number of failed probe writes in a period, and the latency of the slowest acknowledged write.</summary>
internal readonly record struct WriteTally(long Failed, TimeSpan? Slowest)
{
    public WriteTally Add(ProbeResult put)
    {
        if (!put.Succeeded)
        {
            return Add(new WriteTally(Failed: OwnFailures.IsOwn(put) ? 0 : 1, Slowest: null));
        }

        return Add(new WriteTally(Failed: 0, Slowest: put.IsThrottled ? null : put.Duration));
    }

    public WriteTally Add(WriteTally other) => new(
        Failed + other.Failed, Slowest is null || other.Slowest > Slowest ? other.Slowest : Slowest);
}

/// <summary>Accumulates the impact of an incident on clients, one evaluation at a time.</summary>
/// <param name="LastAcknowledgedAt">
/// During a write outage, the time of the last acknowledged write, or <see cref="DateTimeOffset.MinValue"/> if there never was one. Null if
/// writes succeed or their status is unknown.
/// </param>
internal readonly record struct IncidentCostAccumulator(IncidentCost Cost, DateTimeOffset? LastAcknowledgedAt)
{
    /// <summary>The latest evaluation of this incident in which the exporter's own failures hid whether clients could write.</summary>
    public DateTimeOffset? HiddenUntil { get; init; }

    /// <param name="delta">What happened since the previous evaluation.</param>
    /// <param name="isFirst">Whether this is the first evaluation of the incident.</param>
    public IncidentCostAccumulator Update(ClusterState state, EvaluationDelta delta, bool isFirst)
    {
        var cost = Cost with { Endpoints = UpdateEndpointCosts(state, delta, isFirst) };
        if (OwnFailures.HideWritability(state))
        {
            cost = cost with { NotObservedSeconds = Math.Round(cost.NotObservedSeconds + delta.Elapsed.TotalSeconds, 3) };
            return new IncidentCostAccumulator(cost.WithoutZeroOutage(), LastAcknowledgedAt: null) { HiddenUntil = state.TakenAt };
        }

        var (seconds, acknowledged) = GetNotWritableTime(state, delta.Elapsed);
        cost = cost with
        {
            NotWritableSeconds = seconds is { } known ? Math.Round(known, 3) : null,
            WriteOutages = Cost.WriteOutages + (IsNewOutage(acknowledged) ? 1 : 0),
        };
        return this with { Cost = cost, LastAcknowledgedAt = acknowledged };
    }

    public IncidentCostAccumulator ShiftTimestamps(TimeSpan offset) => this with
    {
        LastAcknowledgedAt = LastAcknowledgedAt > DateTimeOffset.MinValue ? LastAcknowledgedAt + offset : LastAcknowledgedAt,
        HiddenUntil = HiddenUntil + offset,
    };

    /// <summary>An exporter that restarts during an outage has seen no acknowledged write, and continues the same outage.</summary>
    private bool IsNewOutage(DateTimeOffset? acknowledged) => acknowledged is not null
        && acknowledged != LastAcknowledgedAt
        && (Cost.WriteOutages == 0 || acknowledged > DateTimeOffset.MinValue);

    private List<EndpointCost> UpdateEndpointCosts(ClusterState state, EvaluationDelta delta, bool isFirst)
    {
        // An endpoint was failing until the evaluation that finds it recovered.
        var endpoints = Cost.Endpoints.Select(e => delta.Events.Any(change => IsRecovery(change, e.Endpoint))
            ? e with { NotWritableSeconds = Math.Round(e.NotWritableSeconds + delta.Elapsed.TotalSeconds, 3) }
            : e).ToList();
        foreach (var endpoint in state.Endpoints.Where(FailsWrites))
        {
            var label = endpoint.Label;
            var index = endpoints.FindIndex(e => e.Endpoint == label);
            var added = isFirst || HasJustStartedFailing(delta, label)
                ? state.TakenAt - GetFailingSince(endpoint, state, delta)
                : delta.Elapsed;
            var seconds = (index < 0 ? 0 : endpoints[index].NotWritableSeconds) + added.TotalSeconds;
            var name = DisplayFormat.GetUniqueMemberName(endpoint.Probes, state.View);
            var updated = new EndpointCost
            {
                Endpoint = label,
                Member = name.Length == 0 && index >= 0 ? endpoints[index].Member : name,
                NotWritableSeconds = Math.Round(seconds, 3),
            };
            if (index >= 0)
            {
                endpoints[index] = updated;
            }
            else if (endpoints.Count < IncidentFactory.MaxFaults)
            {
                endpoints.Add(updated);
            }
        }

        return endpoints;
    }

    private static bool FailsWrites(EndpointHealth endpoint) => endpoint.Traits.HasAlarm
        || (endpoint.Traits.FailsWrites && !OwnFailures.IsOwn(endpoint.Probes.FindOperation(ProbeOperation.Put)?.Last, endpoint));

    /// <summary>A request can span two outages of a flapping endpoint. The time until the first one ended is already counted.</summary>
    private static DateTimeOffset GetFailingSince(EndpointHealth endpoint, ClusterState state, EvaluationDelta delta) => delta.EarlierEvents
        .Where(e => IsRecovery(e, endpoint.Label) && e.At <= state.TakenAt)
        .Select(e => e.At)
        .Append(FaultFactory.GetFirstSymptomTime(endpoint.Probes.Operations, endpointState: null, state.Probes))
        .Max();

    private static bool IsRecovery(TimelineEvent change, string endpoint) => change.Kind == EventKind.State && change.Endpoint == endpoint
        && EndpointStateTraits.FailsWritesIn(change.Before) && !EndpointStateTraits.FailsWritesIn(change.After);

    /// <summary>The cluster probe has nowhere to fail over to then, but it shows that only at its next tick.</summary>
    private static bool HaveAllEndpointsFailedSince(DateTimeOffset at, ClusterState state) => state.Endpoints.All(endpoint =>
        FailsWrites(endpoint) && endpoint.Traits.IsOutage
        && endpoint.Probes.Operations.Any(o => o.Last is { Succeeded: false } last && state.Probes.GetEndTimeUtc(last) > at));

    /// <summary>Whether the endpoint accepted writes until this evaluation.</summary>
    private static bool HasJustStartedFailing(EvaluationDelta delta, string endpoint) =>
        delta.Events.Any(e => e.Kind == EventKind.State && e.Endpoint == endpoint && !EndpointStateTraits.FailsWritesIn(e.Before));

    /// <summary>
    /// Returns the total time without writes. Once the cluster probe's put has failed, the outage is measured from the last acknowledged
    /// write to the next. That probe tries every endpoint, so no other client could write either. The cluster is marked not writable only
    /// one interval plus one timeout after the last acknowledgment, which would miss short outages.
    /// </summary>
    private (double? Seconds, DateTimeOffset? LastAcknowledgedAt) GetNotWritableTime(ClusterState state, TimeSpan elapsed)
    {
        var probes = state.Probes;
        if (GetWritability(state) is not { } writable || UnseenCluster.IsUnseen(state))
        {
            return (Cost.NotWritableSeconds, null);
        }

        var puts = probes.Endpoints.SelectMany(e => e.Operations).Concat(probes.Operations)
            .Where(o => o.Operation == ProbeOperation.Put).ToList();
        var acknowledged = puts.Select(o => o.LastSuccessAtUtc).OfType<DateTimeOffset>().Where(at => at <= state.TakenAt).ToList();
        var latest = acknowledged.Count > 0 ? acknowledged.Max() : DateTimeOffset.MinValue;
        var seconds = Cost.NotWritableSeconds ?? 0;
        var put = probes.GetClusterFailure(ProbeOperation.Put);
        var hasClusterPutFailed = put is { } failed && !OwnFailures.IsOwn(failed) && probes.GetEndTimeUtc(failed) > latest;
        var isFailing = !writable || hasClusterPutFailed || HaveAllEndpointsFailedSince(latest, state);
        if (LastAcknowledgedAt is { } last)
        {
            var next = acknowledged.Where(at => at > last).DefaultIfEmpty(state.TakenAt).Min();
            seconds += Math.Max(0, (elapsed - (state.TakenAt - next)).TotalSeconds);
            if (isFailing && latest <= last)
            {
                return (seconds, last);
            }
        }

        if (!isFailing)
        {
            return (seconds, null);
        }

        return (seconds + (state.TakenAt - GetOutageStart(state, puts, latest)).TotalSeconds, latest);
    }

    /// <summary>An exporter that starts during an alarm sends no put, so the probes have no result.</summary>
    private static bool? GetWritability(ClusterState state)
    {
        var isBlockedByAlarm = state.Probes.WriteMode != WriteMode.None && state.Endpoints.Any(endpoint => endpoint.Traits.HasAlarm);
        return state.Probes.IsWritable is null && isBlockedByAlarm ? false : state.Probes.IsWritable;
    }

    private DateTimeOffset GetOutageStart(ClusterState state, List<OperationSnapshot> puts, DateTimeOffset acknowledgedAt)
    {
        // Puts that are skipped near the quota have no result. Other clients could still write until the alarm was raised.
        var werePutsSkipped = puts.Exists(o => o is { Last: null, LastSuccessAtUtc: not null });
        if (!werePutsSkipped && !(HiddenUntil > acknowledgedAt) && state.TakenAt - acknowledgedAt <= FaultFactory.MaxLookback)
        {
            return acknowledgedAt;
        }

        var failingSince = state.Endpoints.Where(e => e.Traits.HasAlarm).Select(e => state.TakenAt - e.StateDuration)
            .Append(FaultFactory.GetFirstSymptomTime(puts, endpointState: null, state.Probes))
            .Min();
        return failingSince > acknowledgedAt ? failingSince : acknowledgedAt;
    }
}
