using System.Text.Json;
using EtcdProbeExporter.Harness;
using EtcdProbeExporter.Harness.Etcd;
using EtcdProbeExporter.Harness.Exporter;
using EtcdProbeExporter.Incidents.Tracking;
using EtcdProbeExporter.Reports.Json;

namespace EtcdProbeExporter.IntegrationTests.Support;

/// <summary>Reads incidents from the exporter's API.</summary>
internal static class IncidentQueries
{
    /// <summary>Waits until the open incident has the given member as its cause.</summary>
    /// <param name="exporter">The exporter to query.</param>
    /// <param name="cause">The member that failed first.</param>
    /// <param name="state">The expected state of that member in the incident.</param>
    /// <param name="headlineText">The text that must follow the member's name in the headline.</param>
    public static async Task<Incident> WaitForCauseAsync(ExporterProcess exporter, EtcdMember cause, string state, string headlineText)
    {
        var incident = await Condition.EventuallyAsync(
            () => GetLatestAsync(exporter),
            i => i is { Ended: null } && i.Cause.Endpoint == cause.Endpoint && i.Cause.State == state
                && i.Sentence.Contains($"{cause.Name} {headlineText}", StringComparison.Ordinal), // The stall location may be added later.
            Condition.Deadline,
            $"an incident headline contains: {cause.Name} {headlineText}");
        incident!.Timeline.Should().Contain(e => e.Endpoint == cause.Endpoint && e.After == state);
        return incident;
    }

    /// <summary>Waits until the latest incident has no ongoing fault, which is a minute before it ends.</summary>
    public static async Task<Incident> WaitUntilRecoveredAsync(ExporterProcess exporter) => (await Condition.EventuallyAsync(
        () => GetLatestAsync(exporter), i => i is { RecoveredAt: not null }, Condition.Deadline, "all faults have ended"))!;

    public static async Task<IReadOnlyList<Incident>> GetAllAsync(ExporterProcess exporter)
    {
        using var response = await exporter.GetAsync("/api/v1/incidents");
        return JsonSerializer.Deserialize(
            await response.Content.ReadAsByteArrayAsync(), IncidentJson.Compact.IncidentsDocument)!.Incidents;
    }

    public static async Task<Incident?> GetLatestAsync(ExporterProcess exporter)
    {
        var incidents = await GetAllAsync(exporter);
        return incidents.Count > 0 ? incidents[^1] : null;
    }
}
