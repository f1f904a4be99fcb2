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
    private const int FirstOperation = 3; // The preceding columns are endpoint, name and state.

    public static void Write(HtmlText html, Round round)
    {
        foreach (var endpoint in FactTable.WorstFirst(round))
        {
            WriteCard(html, endpoint, round);
            if (endpoint.Probes.Kind.SpeaksForAMember())
            {
                WriteFacts(html, "facts narrow", FactTable.MemberColumns, FactTable.MemberRow(endpoint.Probes, round.View), 1);
            }

            html.AddLiteral("</details>\n");
        }

        if (round.Probes.HasMembers)
        {
            WriteTable(html, FactTable.OfMembers(round));
        }
    }

    /// <summary>Returns the CSS class for the severity of the state's alert.</summary>
    public static string Class(EndpointState state, bool isLed) => Class(EndpointCauses.LevelOf(state, isLed));

    private static string Class(Severity level) => level == Severity.Info ? "ok" : level.Label();

    private static void WriteCard(HtmlText html, EndpointVerdict endpoint, Round round)
    {
        var (columns, row, level) = (FactTable.ProbeColumns, FactTable.ProbeRow(endpoint, round), FactTable.LevelOf(endpoint, round));
        var (address, name, isSick) = (row[0].Text, row[1].Text, level != Severity.Info);

        // The key includes the severity, so that a card expands on an already open page when its endpoint becomes unhealthy.
        var (word, label) = (endpoint.Traits.Word, endpoint.State.Label());
        html.Add($"<details class=\"endpoint {Class(level)}\" data-key=\"{Class(level)} {round.Name} {address}\"")
            .AddLiteral(isSick ? " open" : "");
        html.Add($"><summary><span class=\"badge {Class(level)}\">{word}</span> ");
        html.Add($"<strong>{(name.Length > 0 ? name : address)}</strong> ");
        if (isSick)
        {
            html.Add($"<span class=\"muted\">{(name.Length > 0 ? address : "")} ");
            html.Add($"<small>{(word == label ? "" : label)}</small> since {PageClock.Moment(Since(endpoint, round), round.At)}</span>");
        }
        else
        {
            foreach (var (fact, column) in row.Zip(columns).Skip(FirstOperation).Take(2))
            {
                html.Add($"<span class=\"{(fact.Level is null ? "" : "bad")}\">{column.ToLowerInvariant()} {fact.Text}</span>, ");
            }

            html.Add($"<span class=\"muted\">{address}</span>");
        }

        html.AddLiteral("</summary>\n");
        WriteFacts(html, "facts", columns, row, FirstOperation);
        HistoryStrip.Write(html, HistoryStrip.Telling(endpoint.Probes));
    }

    /// <summary>
    /// Returns when the endpoint's state began. The open incident's time is preferred, because it counts from the first failed request.
    /// </summary>
    private static DateTimeOffset Since(EndpointVerdict endpoint, Round round) =>
        round.Incident?.Faults.FirstOrDefault(f => f.Until is null && f.Endpoint == endpoint.Label)?.Since ?? endpoint.Since;

    private static void WriteFacts(HtmlText html, string style, IReadOnlyList<string> columns, IReadOnlyList<Fact> row, int first)
    {
        html.Add($"<dl class=\"{style}\">");
        foreach (var (fact, column) in row.Zip(columns).Skip(first).Where(f => f.First.Text is not ("" or "-")))
        {
            html.Add($"<div><dt>{column}</dt><dd class=\"{(fact.Level is null ? "" : "bad")}\">{fact.Text}</dd></div>");
        }

        html.AddLiteral("</dl>\n");
    }

    private static void WriteTable(HtmlText html, FactTable table)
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
            foreach (var fact in row)
            {
                html.Add($"<td class=\"{(fact.Level is null ? "" : "bad")}\">{fact.Text}</td>");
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
internal static class HistoryStrip
{
    private const int BarWidth = 4;
    private const int Height = 24;
    private const int AxisHeight = 16;
    private const int TimeWidth = 32; // Fits "02:58" in the axis font.
    private const int NowWidth = 48; // Fits "02:58:05".

    /// <summary>Returns the most informative operation that has results, preferring put, or null if there is none.</summary>
    public static OperationSnapshot? Telling(EndpointSnapshot endpoint) =>
        new[] { ProbeOperation.Put, ProbeOperation.Get, ProbeOperation.GetLocal }
            .Select(endpoint.Operation)
            .FirstOrDefault(o => o is { Recent.Count: > 0 });

    public static void Write(HtmlText html, OperationSnapshot? operation)
    {
        if (operation is null)
        {
            return;
        }

        var probes = operation.Recent;
        var failed = probes.Count(p => p.Failure is not null);
        var width = Math.Max(probes.Count * BarWidth, NowWidth);
        html.Add($"<p class=\"recent\">Recent {Wording.Of(operation.Operation)} probes by completion time (UTC)</p>");
        html.Add($"<svg class=\"strip\" width=\"{width}\" height=\"{Height + AxisHeight}\" role=\"img\" ");
        html.Add($"aria-label=\"last {probes.Count} {Wording.Of(operation.Operation)} probes, {failed} failed\">");
        var left = width - (probes.Count * BarWidth); // The latest probe is at the right edge.
        for (var i = 0; i < probes.Count; i++)
        {
            var height = BarHeight(probes[i]);
            html.Add(
                $"<rect class=\"{Class(probes[i])}\" x=\"{left + (i * BarWidth)}\" y=\"{Height - height}\" width=\"{BarWidth - 1}\" "
                + $"height=\"{height}\">");
            html.Add($"<title>{Title(operation.Operation, probes[i])}</title></rect>");
        }

        WriteAxis(html, probes, width);
        html.AddLiteral("</svg>\n");
    }

    /// <summary>Writes the time of the latest probe and a tick mark for each minute, labeled where there is room.</summary>
    private static void WriteAxis(HtmlText html, IReadOnlyList<ProbeResult> probes, int width)
    {
        var (left, free) = (width - (probes.Count * BarWidth), width - NowWidth);
        html.Add($"<path d=\"M{left} {Height}H{width}\"/>");
        html.Add($"<text class=\"end\" x=\"{width}\" y=\"{Height + 13}\">{PageClock.OfDay(probes[^1].EndedAt)}</text>");
        for (var i = probes.Count - 1; i > 0; i--)
        {
            var (at, x) = (probes[i].EndedAt.UtcDateTime, left + (i * BarWidth));
            if (at.Minute == probes[i - 1].EndedAt.UtcDateTime.Minute)
            {
                continue;
            }

            html.Add($"<path d=\"M{x} {Height}v4\"/>");
            if (x + (TimeWidth / 2) <= free && x >= TimeWidth / 2)
            {
                html.Add($"<text x=\"{x}\" y=\"{Height + 13}\">{at.ToString("HH:mm")}</text>");
                free = x - (TimeWidth / 2);
            }
        }
    }

    // Each tenfold increase in latency adds 4.5 pixels. The lowest bar is 0.1 ms. Failures and 10 s have the full height.
    private static int BarHeight(ProbeResult probe) => probe.Failure is not null
        ? Height
        : Math.Clamp((int)Math.Round((Math.Log10(Math.Max(probe.Duration.TotalMilliseconds, 0.1)) + 1) * 4.5) + 2, 2, Height);

    private static string Class(ProbeResult probe) =>
        probe.Failure is not null ? "failed" : probe.Duration >= EndpointFindings.Slow ? "slow" : "ok";

    private static string Title(ProbeOperation operation, ProbeResult probe) =>
        $"{probe.EndedAt.UtcDateTime:HH:mm:ss} {Wording.Of(operation)} "
            + $"{(probe.Failure is { } reason ? $"{Wording.Of(reason)} after " : "")}{Wording.Of(probe.Duration)}";
}
