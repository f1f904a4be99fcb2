using EtcdProbeExporter.Common;
using EtcdProbeExporter.Incidents.Tracking;
using EtcdProbeExporter.Reports.Text;

namespace EtcdProbeExporter.StatusPage;

/// <summary>
/// Draws each row of some incidents as one band, in a lane for its endpoint. The rest of a lane is empty, because no row says anything
/// about that time. Only the bands are stretched to the screen width, because stretched text would be unreadable.
/// </summary>
internal static class IncidentChart
{
    private const int Width = 1000;
    private const int Height = 12;

    /// <summary>Keeps a short row visible.</summary>
    private const int MinBandWidth = 4;

    public static void Write(
        HtmlBuilder html, IEnumerable<Incident> incidents, DateTimeOffset from, DateTimeOffset to, Func<DateTimeOffset, string> formatTime)
    {
        var bands = incidents.SelectMany(incident => IncidentRow.Create(incident, formatTime).Select(row => (incident.Id, Row: row)))
            .Where(band => band.Row.Until >= from)
            .ToList();
        html.AddLiteral("<div class=\"drawing\">\n");
        foreach (var lane in bands.GroupBy(band => band.Row.Fault?.Endpoint ?? GetLaneName(band.Row)))
        {
            var name = GetLaneName(lane.Last().Row);
            html.Add($"<span>{name}</span><svg viewBox=\"0 0 {Width} {Height}\" preserveAspectRatio=\"none\" role=\"img\" ");
            html.Add($"aria-label=\"{name} over time\">");
            foreach (var (id, row) in lane.OrderBy(band => band.Row.Kind))
            {
                // A slow band is half as high, so that the difference does not depend on color.
                var height = row.Kind == RowKind.Slow ? Height / 2 : Height;
                var width = Math.Max(MinBandWidth, GetX(row.Until) - GetX(row.Since));
                var x = Math.Min(GetX(row.Since), Width - width);
                html.Add($"<a href=\"#{Uri.EscapeDataString(id)}\"><rect class=\"{row.Kind.Label()}\" ");
                html.Add($"x=\"{x}\" y=\"{Height - height}\" width=\"{width}\" height=\"{height}\">");
                html.Add($"<title>{row.Period}: {row.Text}</title></rect></a>");
            }

            html.AddLiteral("</svg>\n");
        }

        html.Add($"<span></span><span class=\"axis\"><span>{formatTime(from)}</span><span>{formatTime(to)}</span></span>\n");
        html.AddLiteral("<span></span><span class=\"key\"><span class=\"failing\">failing</span> <span class=\"slow\">slow</span> ");
        html.AddLiteral("<span class=\"other\">other fault</span> <span>none recorded</span></span></div>\n");

        int GetX(DateTimeOffset at) =>
            (int)Math.Round(Width * Math.Clamp((at - from) / (to - from).AtLeast(TimeSpan.FromSeconds(1)), 0, 1));
    }

    private static string GetLaneName(IncidentRow row) => row.Fault switch
    {
        null => "all writes",
        { IsGatewayOutage: true } => "all JSON gateways",
        { } fault => fault.Subject ?? "cluster",
    };
}
