using EtcdProbeExporter.Diagnostics.Checks.Exporter;
using EtcdProbeExporter.Diagnostics.Model;
using EtcdProbeExporter.Health;
using EtcdProbeExporter.Probing;

namespace EtcdProbeExporter.Incidents.Tracking;

/// <summary>Measures for how long writes failed through each endpoint, in total and during each of its faults.</summary>
/// <param name="Costs">The totals as measured, before they are fitted into the incident.</param>
/// <param name="Failing">The endpoints through which writes failed at the latest evaluation.</param>
internal sealed record EndpointOutages(IReadOnlyList<EndpointCost> Costs, IReadOnlyList<string> Failing)
{
    /// <summary>A stalled endpoint does not count until a put has failed, because it may still complete each one in time.</summary>
    public static bool FailsWrites(EndpointHealth endpoint)
    {
        var put = endpoint.Probes.FindOperation(ProbeOperation.Put)?.Last;
        var hasFailed = put is { Succeeded: false } && !OwnFailures.IsOwn(put, endpoint);
        return endpoint.Traits.HasAlarm || (endpoint.Traits.FailsWrites && hasFailed);
    }

    /// <param name="incident">The incident with the faults of this evaluation.</param>
    public (EndpointOutages Outages, Incident Incident) Update(Incident incident, ClusterState state, TimeSpan elapsed)
    {
        var costs = Costs.ToList();
        var faults = incident.Faults.ToList();
        foreach (var endpoint in state.Endpoints.Where(e => FailsWrites(e) || Failing.Contains(e.Label)))
        {
            // An endpoint was failing until the evaluation that finds it recovered.
            var fault = faults.Where(f => f.Endpoint == endpoint.Label && !(f.Until < state.TakenAt))
                .OrderBy(f => f.Definition.IsDegradation).ThenBy(f => f.Until is not null).ThenByDescending(f => f.FailsWrites)
                .FirstOrDefault();
            var firstSymptom = FaultFactory.GetFirstSymptomTime(endpoint.Probes.Operations, endpointState: null, state.Probes);
            var seconds = Failing.Contains(endpoint.Label)
                ? elapsed.TotalSeconds
                : Math.Min(IncidentDuration.Measure(firstSymptom, state.TakenAt), fault?.Seconds ?? incident.DurationSeconds);
            if (fault is not null)
            {
                var earlier = fault.NotWritableSeconds ?? 0;
                seconds = Math.Min(seconds, Math.Max(0, fault.Seconds - earlier));
                faults[faults.IndexOf(fault)] = fault with { NotWritableSeconds = Math.Round(earlier + seconds, 3) };
            }

            Add(costs, endpoint.Label, DisplayFormat.GetUniqueMemberName(endpoint.Probes, state.View), seconds);
        }

        var cost = (incident.Cost with { Endpoints = costs }).FitInto(incident.DurationSeconds);
        return (new(costs, [.. state.Endpoints.Where(FailsWrites).Select(e => e.Label)]), incident with { Faults = faults, Cost = cost });
    }

    private static void Add(List<EndpointCost> costs, string endpoint, string member, double seconds)
    {
        var index = costs.FindIndex(cost => cost.Endpoint == endpoint);
        if (index >= 0)
        {
            var total = Math.Round(costs[index].NotWritableSeconds + seconds, 3);
            costs[index] = costs[index] with { Member = member.Length > 0 ? member : costs[index].Member, NotWritableSeconds = total };
        }
        else if (costs.Count < IncidentFactory.MaxRows)
        {
            costs.Add(new EndpointCost { Endpoint = endpoint, Member = member, NotWritableSeconds = seconds });
        }
    }
}
