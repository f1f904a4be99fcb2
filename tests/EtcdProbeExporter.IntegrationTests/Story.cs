using System.Text.Json;
using EtcdProbeExporter.Findings;
using EtcdProbeExporter.Harness;

namespace EtcdProbeExporter.IntegrationTests;

/// <summary>Reads incidents from the exporter's API.</summary>
internal static class Story
{
    /// <summary>Waits until the open incident has the given member as its cause.</summary>
    /// <param name="exporter">The exporter to query.</param>
    /// <param name="cause">The member that failed first.</param>
    /// <param name="state">The expected state of that member in the incident.</param>
    /// <param name="sentence">The text that must follow the member's name in the headline.</param>
    public static async Task<Incident> EventuallyAsync(ExporterProcess exporter, EtcdMember cause, string state, string sentence)
    {
        var incident = await Condition.EventuallyAsync(
            () => NewestAsync(exporter),
            i => i is { Ended: null } && i.Cause.Endpoint == cause.Endpoint && i.Cause.State == state
                && i.Sentence.Contains($"{cause.Name} {sentence}", StringComparison.Ordinal), // The stall location may be added later.
            TimeSpan.FromSeconds(20),
            $"an incident headline contains: {cause.Name} {sentence}");
        incident!.Timeline.Should().Contain(e => e.Endpoint == cause.Endpoint && e.After == state);
        return incident;
    }

    /// <summary>Waits until the latest incident has ended, and returns it.</summary>
    public static async Task<Incident> OverAsync(ExporterProcess exporter) => (await Condition.EventuallyAsync(
        () => NewestAsync(exporter), i => i is { Ended: not null }, TimeSpan.FromSeconds(40), "the incident has ended"))!;

    public static async Task<IReadOnlyList<Incident>> AllAsync(ExporterProcess exporter)
    {
        using var answer = await exporter.GetAsync("/api/v1/incidents");
        return JsonSerializer.Deserialize(
            await answer.Content.ReadAsByteArrayAsync(), HistoryJson.Compact.IncidentsDocument)!.Incidents;
    }

    public static async Task<Incident?> NewestAsync(ExporterProcess exporter)
    {
        var incidents = await AllAsync(exporter);
        return incidents.Count > 0 ? incidents[^1] : null;
    }
}
