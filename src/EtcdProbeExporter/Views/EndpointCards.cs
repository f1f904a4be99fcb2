using EtcdProbeExporter.Common;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Findings;
using EtcdProbeExporter.Probes;
using EtcdProbeExporter.Rules;
using EtcdProbeExporter.Verdicts;

namespace EtcdProbeExporter.Views;

/// <summary>
/// The endpoints of a cluster on the page: those that are sick whole, every other one as a line that unfolds; below them, where there is
/// room, the table of <c>etcdctl endpoint status</c>, whose facts each of them has, too.
/// </summary>
internal static class EndpointCards
{
    private const int FirstOperation = 3; // before it stand endpoint, name and state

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

    /// <summary>As bad as the alert on it.</summary>
    public static string Class(EndpointState state, bool isLed) => Class(EndpointCauses.LevelOf(state, isLed));

    private static string Class(Severity level) => level == Severity.Info ? "ok" : level.Label();

    private static void WriteCard(HtmlText html, EndpointVerdict endpoint, Round round)
    {
        var (columns, row, level) = (FactTable.ProbeColumns, FactTable.ProbeRow(endpoint, round), FactTable.LevelOf(endpoint, round));
        var (address, name, isSick) = (row[0].Text, row[1].Text, level != Severity.Info);

        // The key has the level in it, so that one that falls sick unfolds on a page that is open.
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

    /// <summary>The same moment as in the incident, which counts from the first call that failed.</summary>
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
/// The last probes of an endpoint as a strip of bars over an axis of time: height by latency on a logarithmic scale, colour by ok, slow or
/// failed.
/// </summary>
internal static class HistoryStrip
{
    private const int BarWidth = 4;
    private const int Height = 24;
    private const int AxisHeight = 16;
    private const int TimeWidth = 32; // 02:58 in the small type of the axis
    private const int NowWidth = 48; // 02:58:05

    /// <summary>The operation that says most about the endpoint: writes where it takes them.</summary>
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
        var left = width - (probes.Count * BarWidth); // the newest stands at the right edge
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

    /// <summary>A tick where a minute begins, with its time where there is room, and the time of the newest.</summary>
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

    // A tenfold latency is five pixels more: 0.1 ms is the lowest bar, 10 s and failures the highest.
    private static int BarHeight(ProbeResult probe) => probe.Failure is not null
        ? Height
        : Math.Clamp((int)Math.Round((Math.Log10(Math.Max(probe.Duration.TotalMilliseconds, 0.1)) + 1) * 4.5) + 2, 2, Height);

    private static string Class(ProbeResult probe) =>
        probe.Failure is not null ? "failed" : probe.Duration >= EndpointFindings.Slow ? "slow" : "ok";

    private static string Title(ProbeOperation operation, ProbeResult probe) =>
        $"{probe.EndedAt.UtcDateTime:HH:mm:ss} {Wording.Of(operation)} "
            + $"{(probe.Failure is { } reason ? $"{Wording.Of(reason)} after " : "")}{Wording.Of(probe.Duration)}";
}
