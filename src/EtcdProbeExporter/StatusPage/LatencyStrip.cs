using EtcdProbeExporter.Common;
using EtcdProbeExporter.Diagnostics;
using EtcdProbeExporter.Incidents;
using EtcdProbeExporter.Probing;

namespace EtcdProbeExporter.StatusPage;

/// <summary>
/// Renders an endpoint's recent probes as a bar chart over time. Height shows latency on a logarithmic scale, and color shows whether the
/// probe was ok, slow or failed.
/// </summary>
internal static class LatencyStrip
{
    private const int BarWidth = 4;
    private const int Height = 24;
    private const int AxisHeight = 16;
    private const int MinuteLabelWidth = 32; // Fits "02:58" in the axis font.
    private const int LatestLabelWidth = 48; // Fits "02:58:05".

    /// <summary>Returns the most informative operation that has results, preferring put, or null if there is none.</summary>
    public static OperationSnapshot? SelectOperation(EndpointSnapshot endpoint) =>
        new[] { ProbeOperation.Put, ProbeOperation.Get, ProbeOperation.GetLocal }
            .Select(endpoint.FindOperation)
            .FirstOrDefault(o => o is { RecentResults.Count: > 0 });

    public static void Write(HtmlBuilder html, OperationSnapshot? operation)
    {
        if (operation is null)
        {
            return;
        }

        var probes = operation.RecentResults;
        var failed = probes.Count(p => p.Failure is not null);
        var width = Math.Max(probes.Count * BarWidth, LatestLabelWidth);
        html.Add($"<p class=\"recent\">Recent {DisplayFormat.FormatOperation(operation.Operation)} probes by completion time (UTC)</p>");
        html.Add($"<svg class=\"strip\" width=\"{width}\" height=\"{Height + AxisHeight}\" role=\"img\" ");
        html.Add($"aria-label=\"last {probes.Count} {DisplayFormat.FormatOperation(operation.Operation)} probes, {failed} failed\">");
        var left = width - (probes.Count * BarWidth); // The latest probe is at the right edge.
        for (var i = 0; i < probes.Count; i++)
        {
            var height = GetBarHeight(probes[i]);
            html.Add(
                $"<rect class=\"{GetCssClass(probes[i])}\" x=\"{left + (i * BarWidth)}\" y=\"{Height - height}\" width=\"{BarWidth - 1}\" "
                + $"height=\"{height}\">");
            html.Add($"<title>{FormatTooltip(operation.Operation, probes[i])}</title></rect>");
        }

        WriteAxis(html, probes, width);
        html.AddLiteral("</svg>\n");
    }

    /// <summary>Writes the time of the latest probe and a tick mark for each minute, labeled where there is room.</summary>
    private static void WriteAxis(HtmlBuilder html, IReadOnlyList<ProbeResult> probes, int width)
    {
        var (left, labelLimit) = (width - (probes.Count * BarWidth), width - LatestLabelWidth);
        html.Add($"<path d=\"M{left} {Height}H{width}\"/>");
        html.Add($"<text class=\"end\" x=\"{width}\" y=\"{Height + 13}\">{TimeFormat.FormatTimeOfDay(probes[^1].EndedAtUtc)}</text>");
        for (var i = probes.Count - 1; i > 0; i--)
        {
            var (at, x) = (probes[i].EndedAtUtc.UtcDateTime, left + (i * BarWidth));
            if (at.Minute == probes[i - 1].EndedAtUtc.UtcDateTime.Minute)
            {
                continue;
            }

            html.Add($"<path d=\"M{x} {Height}v4\"/>");
            if (x + (MinuteLabelWidth / 2) <= labelLimit && x >= MinuteLabelWidth / 2)
            {
                html.Add($"<text x=\"{x}\" y=\"{Height + 13}\">{at.ToString("HH:mm")}</text>");
                labelLimit = x - (MinuteLabelWidth / 2);
            }
        }
    }

    // Each tenfold increase in latency adds 4.5 pixels. The lowest bar is 0.1 ms. Failures and 10 s have the full height.
    private static int GetBarHeight(ProbeResult probe) => probe.Failure is not null
        ? Height
        : Math.Clamp((int)Math.Round((Math.Log10(Math.Max(probe.Duration.TotalMilliseconds, 0.1)) + 1) * 4.5) + 2, 2, Height);

    private static string GetCssClass(ProbeResult probe) =>
        probe.Failure is not null ? "failed" : probe.Duration >= EndpointFindings.SlowWriteNoteThreshold ? "slow" : "ok";

    private static string FormatTooltip(ProbeOperation operation, ProbeResult probe) =>
        $"{probe.EndedAtUtc.UtcDateTime:HH:mm:ss} {DisplayFormat.FormatOperation(operation)} "
            + (probe.Failure is { } reason ? $"{DisplayFormat.FormatReason(reason)} after " : "")
            + DisplayFormat.FormatLatency(probe.Duration);
}
