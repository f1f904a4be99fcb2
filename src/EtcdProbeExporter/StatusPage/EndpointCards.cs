using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Common;
using EtcdProbeExporter.Diagnostics.Causes;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Health;
using EtcdProbeExporter.Incidents;
using EtcdProbeExporter.Reports;

namespace EtcdProbeExporter.StatusPage;

/// <summary>
/// Renders a cluster's endpoints as cards. Unhealthy endpoints are expanded and the others are collapsed to one line. Wide screens also
/// show the <c>etcdctl endpoint status</c> table, and narrow screens show its values in each card.
/// </summary>
internal static class EndpointCards
{
    private const int FirstOperationColumn = 3; // The preceding columns are endpoint, name and state.

    public static void Write(HtmlBuilder html, ClusterReport cluster)
    {
        foreach (var endpoint in EndpointTable.OrderBySeverity(cluster.State))
        {
            WriteCard(html, endpoint, cluster);
            if (endpoint.Probes.Kind.RepresentsMember())
            {
                WriteDefinitionList(
                    html, "facts narrow", EndpointTable.MemberColumns,
                    EndpointTable.CreateMemberRow(endpoint.Probes, cluster.State.View), 1);
            }

            html.AddLiteral("</details>\n");
        }

        if (cluster.State.Probes.HasMembers)
        {
            WriteTable(html, EndpointTable.CreateMemberTable(cluster.State));
        }
    }

    /// <summary>Returns the CSS class for the severity of the state's alert.</summary>
    public static string GetCssClass(EndpointState state, bool hasLeader) => GetCssClass(EndpointCauses.GetSeverity(state, hasLeader));

    private static string GetCssClass(Severity level) => level == Severity.Info ? "ok" : level.Label();

    private static void WriteCard(HtmlBuilder html, EndpointHealth endpoint, ClusterReport cluster)
    {
        var columns = EndpointTable.ProbeColumns;
        var row = EndpointTable.CreateProbeRow(endpoint, cluster.State);
        var level = EndpointTable.GetSeverity(endpoint, cluster.State);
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
    private static DateTimeOffset GetStateSince(EndpointHealth endpoint, ClusterReport cluster) =>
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
