using EtcdProbeExporter.Diagnostics.Model;
using EtcdProbeExporter.Incidents.Tracking;

namespace EtcdProbeExporter.Reports.Text;

/// <summary>The cost of an incident, as the status page and the report list it. What all clients lost comes first.</summary>
internal static class IncidentImpact
{
    public static IEnumerable<(string Label, string Value)> Describe(Incident incident)
    {
        var cost = incident.Cost;
        yield return ("Time without writes", cost.NotWritableSeconds switch
        {
            null => "unknown",
            0 => "none observed",
            { } seconds => IncidentDuration.FormatOutage(incident, seconds),
        });
        if (incident.GatewayOutageSeconds is { } gatewaySeconds)
        {
            yield return ("Time without a JSON gateway", IncidentDuration.FormatOutage(incident, gatewaySeconds));
        }

        foreach (var endpoint in cost.Endpoints)
        {
            var name = endpoint.Member.Length > 0 ? endpoint.Member : endpoint.Endpoint;
            var duration = IncidentDuration.FormatOutage(incident, endpoint.NotWritableSeconds);
            yield return ($"Writes through {name}", $"failed for {duration}{DescribeOtherMembers(endpoint, cost)}");
        }

        if (cost is { WritesFailed: > 0, Endpoints: [], NotWritableSeconds: not > 0 })
        {
            yield return ("Failed probe writes", $"{cost.WritesFailed}");
        }

        if (cost.SlowestWriteSeconds is { } slowest)
        {
            yield return ("Slowest successful write", DisplayFormat.FormatLatency(TimeSpan.FromSeconds(slowest)));
        }

        if (incident.RowsLeftOut > 0)
        {
            yield return ("Omitted", $"{incident.RowsLeftOut} faults and outages between the first and the newest");
        }
    }

    private static string DescribeOtherMembers(EndpointCost endpoint, IncidentCost cost) => cost.NotWritableSeconds switch
    {
        0 => ", while other members served",
        { } outage when 2 * outage < endpoint.NotWritableSeconds => ", while other members served most of that time",
        _ => "",
    };
}
