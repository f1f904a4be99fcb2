using System.Text.Json.Nodes;
using EtcdProbeExporter.Probing;
using EtcdProbeExporter.Probing.Results;
using EtcdProbeExporter.Reports;

namespace EtcdProbeExporter.FaultInjection.Exporters;

/// <summary>The headline of one evaluation, and the latest put of each probe at that time.</summary>
/// <param name="At">The time of the evaluation. The times of the puts use the same clock.</param>
/// <param name="ClusterPut">The put of the cluster probe, or null if it has no result.</param>
internal sealed record HeadlineSample(TimeSpan At, string Headline, PutSample? ClusterPut, IReadOnlyList<PutSample> EndpointPuts)
{
    public static HeadlineSample FromReport(TimeSpan at, ClusterReport report)
    {
        var probes = report.State.Probes;
        var endpointPuts = probes.Endpoints.Select(endpoint => FindPut(endpoint.Operations)).OfType<PutSample>();
        return new HeadlineSample(at, StatusWording.GetProblem(report) ?? "", FindPut(probes.Operations), [.. endpointPuts]);

        PutSample? FindPut(IEnumerable<OperationSnapshot> operations) =>
            operations.FirstOrDefault(operation => operation.Operation == ProbeOperation.Put)?.Last is { } put
                ? new PutSample(at + (put.SentAt - probes.TakenAt), at + (put.EndedAt - probes.TakenAt), put.Succeeded)
                : null;
    }

    /// <summary>Parses the first cluster in a response from <c>/api/v1/status</c>.</summary>
    /// <param name="origin">The wall-clock time from which the times are measured.</param>
    public static HeadlineSample Parse(string status, DateTimeOffset origin)
    {
        var cluster = JsonNode.Parse(status)!["clusters"]![0]!;
        var endpointPuts = cluster["endpoints"]!.AsArray().Select(FindPut).OfType<PutSample>();
        return new HeadlineSample(GetTime(cluster["taken_at"]!), (string?)cluster["headline"] ?? "", FindPut(cluster), [.. endpointPuts]);

        TimeSpan GetTime(JsonNode timestamp) => (DateTimeOffset)timestamp - origin;

        PutSample? FindPut(JsonNode? owner)
        {
            if (owner!["operations"]!["put"] is not { } put || put["ended_at"] is not { } timestamp)
            {
                return null;
            }

            var endedAt = GetTime(timestamp);
            return new PutSample(endedAt - TimeSpan.FromSeconds((double)put["duration_seconds"]!), endedAt, (bool)put["success"]!);
        }
    }
}

/// <summary>The result of one of the exporter's puts.</summary>
internal sealed record PutSample(TimeSpan SentAt, TimeSpan EndedAt, bool Succeeded);
