using System.Text.Json.Nodes;
using EtcdProbeExporter.Harness;
using EtcdProbeExporter.Harness.Exporter;

namespace EtcdProbeExporter.IntegrationTests.Support;

/// <summary>Reads the first step and the findings from the exporter's API.</summary>
internal static class FirstStepQueries
{
    /// <summary>Waits until the first step, formatted as its verb, member and cause, satisfies the predicate.</summary>
    public static Task<string> WaitForStepAsync(ExporterProcess exporter, Func<string, bool> predicate, string description) =>
        Condition.EventuallyAsync(
            async () => FormatStep(await exporter.GetPageAsync("/api/v1/status")), predicate, Condition.Deadline, description);

    /// <summary>Waits until the findings, one per line, satisfy the predicate.</summary>
    public static Task<string> WaitForFindingsAsync(ExporterProcess exporter, Func<string, bool> predicate, string description) =>
        Condition.EventuallyAsync(
            async () => string.Join('\n', await exporter.GetFindingsAsync()), predicate, Condition.Deadline, description);

    /// <summary>Formats the first step of a status document as its verb, member and cause.</summary>
    public static string FormatStep(string status) => JsonNode.Parse(status)!["clusters"]![0]!["first_step"] is { } step
        ? $"{step["verb"]} {step["member"]} {step["cause"]}" : "none";
}
