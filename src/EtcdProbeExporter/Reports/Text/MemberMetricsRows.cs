using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Diagnostics.Checks.Evidence;
using EtcdProbeExporter.Diagnostics.Model;
using EtcdProbeExporter.MemberMetrics;

namespace EtcdProbeExporter.Reports.Text;

/// <summary>Defines the label, format and legend of the rows of the member metrics table.</summary>
internal static class MemberMetricsRows
{
    public const string StallLegend = "Stalls: a healthy disk rarely has one. The p99 of a busy member can hide them.";

    private const string CpuWaitLegend =
        "GC pause and /metrics response: a member that is far above the others is likely waiting for CPU or memory. "
        + "That also raises its disk latency and RTT, but not its CPU used.";

    public static MemberMetricsRow Disk(DiskOperation operation, IEnumerable<TableCell> cells)
    {
        var name = char.ToUpperInvariant(operation.Name[0]) + operation.Name[1..];
        return new($"{name} p99", [.. cells], $"{name} (disk): {FormatThreshold(operation.Threshold)}.");
    }

    /// <summary>Creates the row of each member's longest WAL fsync. The cell is empty unless one took over a second.</summary>
    public static MemberMetricsRow LongestStall(IEnumerable<TimeSpan?> lengths) => new(
        "  longest stall",
        [.. lengths.Select(length => length is null ? new TableCell("") : CreateLatencyCell(length, Severity.Warning))],
        StallLegend);

    public static MemberMetricsRow PeerRoundTrip(IEnumerable<TableCell> cells, Thresholds thresholds) => new(
        "Peer RTT p99",
        [.. cells],
        $"Peer RTT (network): {FormatThreshold(thresholds.PeerRoundTrip)}. Look for the member that all slow links have in common.");

    public static MemberMetricsRow[] CpuWait(IReadOnlyList<MemberMetricsSummary?> members)
    {
        return
        [
            CreateRow("GC pause", m => m.MeanGcPause, (m, _) => CpuEvidence.HasLongGcPauses(m)),
            CreateRow("/metrics response", m => m.ResponseTime, (m, all) => CpuEvidence.IsSlowResponse(m.ResponseTime, m, all)),
        ];

        MemberMetricsRow CreateRow(
            string label,
            Func<MemberMetricsSummary, TimeSpan?> getValue,
            Func<MemberMetricsSummary, IEnumerable<MemberMetricsSummary?>, bool> standsOut)
        {
            return new(label, [.. members.Select(CreateCell)], CpuWaitLegend) { ExplainsOtherRows = true };

            TableCell CreateCell(MemberMetricsSummary? member)
            {
                if (member is null)
                {
                    return MemberMetricsRow.Unknown;
                }

                return CreateLatencyCell(getValue(member), standsOut(member, members) ? Severity.Warning : null);
            }
        }
    }

    public static MemberMetricsRow OpenFiles(IEnumerable<MemberMetricsSummary?> members, Thresholds thresholds) => new(
        "Open files",
        [
            .. members.Select(m => m is { OpenFiles: { } open, MaxOpenFiles: { } max }
                ? new TableCell($"{open} of {max}", thresholds.EvaluateOpenFiles(m)) : MemberMetricsRow.Unknown),
        ],
        $"Open files: etcd stops accepting clients about {Thresholds.ReservedFiles} files below the limit.");

    /// <summary>Creates a row that is never highlighted.</summary>
    public static MemberMetricsRow Create<T>(string label, IEnumerable<T?> values, Func<T, string> format)
        where T : struct =>
        new(label, [.. values.Select(v => v is { } value and not (double.NaN or double.PositiveInfinity)
            ? new TableCell(format(value)) : MemberMetricsRow.Unknown)]);

    public static TableCell CreateLatencyCell(TimeSpan? latency, Severity? level) =>
        latency is { } value ? new(DisplayFormat.FormatLatency(value), level) : MemberMetricsRow.Unknown;

    private static string FormatThreshold(LatencyThreshold threshold)
    {
        var warning = $"warning from {DisplayFormat.FormatLatency(threshold.Warning)}";
        if (threshold.Critical == TimeSpan.MaxValue)
        {
            return warning;
        }

        var marker = MemberMetricsTable.GetMarker(Severity.Critical);
        return $"{warning}, critical ({marker}) from {DisplayFormat.FormatLatency(threshold.Critical)}";
    }
}
