using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.MemberMetrics;

namespace EtcdProbeExporter.Diagnostics.Model;

/// <summary>The p99 latencies at which an alert warns and pages.</summary>
internal sealed record LatencyThreshold(TimeSpan Warning, TimeSpan Critical)
{
    /// <summary>
    /// Returns the severity of the p99, or null if it is below the thresholds. A window has so few observations that the p99 is often the
    /// slowest one, so a single outlier counts only if it raises the mean to the warning threshold.
    /// </summary>
    public Severity? Evaluate(LatencyHistogram? latency) =>
        latency?.P99 is { } p99 && (latency.Mean >= Warning || IsRepeatedlyAbove(latency, Warning)) ? Evaluate(p99) : null;

    /// <summary>Returns the severity that does not rest on a single outlier, or null if there is none.</summary>
    public Severity? EvaluateSustained(LatencyHistogram? latency) => latency switch
    {
        null => null,
        _ when IsRepeatedlyAbove(latency, Critical) => Severity.Critical,
        _ when IsRepeatedlyAbove(latency, Warning) => Severity.Warning,
        _ => null,
    };

    private Severity? Evaluate(TimeSpan p99) => p99 switch
    {
        _ when p99 >= Critical => Severity.Critical,
        _ when p99 >= Warning => Severity.Warning,
        _ => null,
    };

    // A very slow disk may complete only one operation. The mean without the slowest covers the bucket that contains the threshold.
    private static bool IsRepeatedlyAbove(LatencyHistogram latency, TimeSpan threshold) => latency.P99 >= threshold
        && (latency.Count == 1 || latency.CountAbove(threshold) > 1 || latency.MeanWithoutSlowest >= threshold);
}
