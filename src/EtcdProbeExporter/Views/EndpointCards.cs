using EtcdProbeExporter.Common;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Findings;
using EtcdProbeExporter.Probes;
using EtcdProbeExporter.Rules;
using EtcdProbeExporter.Verdicts;

namespace EtcdProbeExporter.Views;

/// <summary>
/// Renders a cluster's endpoints as cards. Unhealthy endpoints are expanded and the others are collapsed to one line. Wide screens also
/// show the <c>etcdctl endpoint status</c> table, and narrow screens show its values in each card.
/// </summary>
internal static class EndpointCards
{
    private const int FirstOperationColumn = 3; // The preceding columns are endpoint, name and state.

    public static void Write(HtmlBuilder html, ClusterState cluster)
    {
        foreach (var endpoint in EndpointTable.OrderBySeverity(cluster))
        {
            WriteCard(html, endpoint, cluster);
            if (endpoint.Probes.Kind.RepresentsMember())
            {
                WriteDefinitionList(
                    html, "facts narrow", EndpointTable.MemberColumns, EndpointTable.CreateMemberRow(endpoint.Probes, cluster.View), 1);
            }

            html.AddLiteral("</details>\n");
        }

        if (cluster.Probes.HasMembers)
        {
            WriteTable(html, EndpointTable.CreateMemberTable(cluster));
        }
    }

    /// <summary>Returns the CSS class for the severity of the state's alert.</summary>
    public static string GetCssClass(EndpointState state, bool hasLeader) => GetCssClass(EndpointCauses.GetSeverity(state, hasLeader));

    private static string GetCssClass(Severity level) => level == Severity.Info ? "ok" : level.Label();

    private static void WriteCard(HtmlBuilder html, EndpointHealth endpoint, ClusterState cluster)
    {
        var (columns, row, level) =
            (EndpointTable.ProbeColumns, EndpointTable.CreateProbeRow(endpoint, cluster), EndpointTable.GetSeverity(endpoint, cluster));
        var (address, name, isUnhealthy) = (row[0].Text, row[1].Text, level != Severity.Info);

        // The key includes the severity, so that a card expands on an already open page when its endpoint becomes unhealthy.
        var (displayName, label) = (endpoint.Traits.DisplayName, endpoint.State.Label());
        html.Add($"<details class=\"endpoint {GetCssClass(level)}\" data-key=\"{GetCssClass(level)} {cluster.Name} {address}\"")
            .AddLiteral(isUnhealthy ? " open" : "");
        html.Add($"><summary><span class=\"badge {GetCssClass(level)}\">{displayName}</span> ");
        html.Add($"<strong>{(name.Length > 0 ? name : address)}</strong> ");
        if (isUnhealthy)
        {
            html.Add($"<span class=\"muted\">{(name.Length > 0 ? address : "")} ");
            html.Add(
                $"<small>{(displayName == label ? "" : label)}</small> since "
                    + $"{TimeFormat.FormatRecent(GetStateSince(endpoint, cluster), cluster.TakenAt)}</span>");
        }
        else
        {
            foreach (var (cell, column) in row.Zip(columns).Skip(FirstOperationColumn).Take(2))
            {
                html.Add($"<span class=\"{(cell.Level is null ? "" : "bad")}\">{column.ToLowerInvariant()} {cell.Text}</span>, ");
            }

            html.Add($"<span class=\"muted\">{address}</span>");
        }

        html.AddLiteral("</summary>\n");
        WriteDefinitionList(html, "facts", columns, row, FirstOperationColumn);
        LatencyStrip.Write(html, LatencyStrip.SelectOperation(endpoint.Probes));
    }

    /// <summary>
    /// Returns when the endpoint's state began. The open incident's time is preferred, because it counts from the first failed request.
    /// </summary>
    private static DateTimeOffset GetStateSince(EndpointHealth endpoint, ClusterState cluster) =>
        cluster.Incident?.Faults.FirstOrDefault(f => f.Until is null && f.Endpoint == endpoint.Label)?.Since ?? endpoint.Since;

    private static void WriteDefinitionList(
        HtmlBuilder html, string cssClass, IReadOnlyList<string> columns, IReadOnlyList<TableCell> row, int firstColumn)
    {
        html.Add($"<dl class=\"{cssClass}\">");
        foreach (var (cell, column) in row.Zip(columns).Skip(firstColumn).Where(f => f.First.Text is not ("" or "-")))
        {
            html.Add($"<div><dt>{column}</dt><dd class=\"{(cell.Level is null ? "" : "bad")}\">{cell.Text}</dd></div>");
        }

        html.AddLiteral("</dl>\n");
    }

    private static void WriteTable(HtmlBuilder html, EndpointTable table)
    {
        html.AddLiteral("<table class=\"wide\">\n<thead><tr>");
        foreach (var column in table.Columns)
        {
            html.Add($"<th>{column}</th>");
        }

        html.AddLiteral("</tr></thead>\n<tbody>\n");
        foreach (var row in table.Rows)
        {
            html.AddLiteral("<tr>");
            foreach (var cell in row)
            {
                html.Add($"<td class=\"{(cell.Level is null ? "" : "bad")}\">{cell.Text}</td>");
            }

            html.AddLiteral("</tr>\n");
        }

        html.AddLiteral("</tbody></table>\n");
    }
}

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
