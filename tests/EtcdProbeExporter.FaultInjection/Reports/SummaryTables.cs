using System.Globalization;
using EtcdProbeExporter.FaultInjection.Trials;

namespace EtcdProbeExporter.FaultInjection.Reports;

/// <summary>Formats totals across trials as Markdown tables.</summary>
internal static class SummaryTables
{
    /// <summary>Formats the number of scrapes by ground truth and reported state, counting only stable periods.</summary>
    public static IReadOnlyList<string> FormatConfusionMatrix(IReadOnlyList<TrialResult> results)
    {
        var cells = results.SelectMany(r => r.ConfusionMatrix).GroupBy(c => (c.GroundTruth, c.State))
            .ToDictionary(g => g.Key, g => g.Sum(c => c.Scrapes));
        var states = cells.Keys.Select(c => c.State).Distinct().Order(StringComparer.Ordinal).ToList();
        var groundTruths = cells.Keys.Select(c => c.GroundTruth).Distinct().Order(StringComparer.Ordinal).ToList();
        return
        [
            $"| ground truth | {string.Join(" | ", states)} |",
            $"|---|{string.Concat(states.Select(_ => "---:|"))}",
            .. groundTruths.Select(
                t => $"| {t} | {string.Join(" | ", states.Select(s => FormatCount(cells.GetValueOrDefault((t, s)))))} |"),
        ];
    }

    /// <summary>Formats the detection times of each fault.</summary>
    public static IReadOnlyList<string> FormatDetectionTimes(IReadOnlyList<TrialResult> results) =>
    [
        "| fault | detected | expected | p50 (s) | max (s) | max deadline (s) |",
        "|---|---:|---:|---:|---:|---:|",
        .. results.SelectMany(r => r.Detections).GroupBy(d => d.Fault).OrderBy(g => g.Key, StringComparer.Ordinal).Select(FormatRow),
    ];

    private static string FormatRow(IGrouping<string, FaultDetection> detections)
    {
        var times = detections.Select(d => d.Seconds).OfType<double>().Order().ToList();
        return string.Create(
            CultureInfo.InvariantCulture,
            $"| {detections.Key} | {times.Count} | {detections.Count()} | {(times.Count > 0 ? times[times.Count / 2] : double.NaN):0.0} | "
                + $"{times.LastOrDefault():0.0} | {detections.Max(d => d.DeadlineSeconds):0.0} |");
    }

    private static string FormatCount(int count) => count == 0 ? "" : count.ToString(CultureInfo.InvariantCulture);
}
