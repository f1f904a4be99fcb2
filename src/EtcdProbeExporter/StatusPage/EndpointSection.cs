using System.Text.RegularExpressions;
using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Common;
using EtcdProbeExporter.Diagnostics.Model;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Health;
using EtcdProbeExporter.Probing;
using EtcdProbeExporter.Probing.Results;
using EtcdProbeExporter.Reports;
using EtcdProbeExporter.Reports.Text;

namespace EtcdProbeExporter.StatusPage;

/// <summary>
/// Renders a cluster's endpoints as one table, most severe state first, followed by the cluster probe. Each endpoint has a row of probe
/// results and a row of labeled values.
/// </summary>
internal static partial class EndpointSection
{
    private const int FirstOperationColumn = 3; // The preceding columns are endpoint, name and state.

    private static readonly string[] OperationColumns = [.. EndpointTable.ProbeColumns.Skip(FirstOperationColumn)];

    public static void Write(HtmlBuilder html, ClusterReport cluster)
    {
        html.AddLiteral("<table class=\"endpoints\" aria-label=\"Endpoints\">\n<thead><tr>");
        foreach (var column in (string[])["Endpoint", "State", .. OperationColumns, "Recent latency"])
        {
            html.Add($"<th scope=\"col\">{column}</th>");
        }

        html.AddLiteral("</tr></thead>\n");
        foreach (var endpoint in EndpointTable.OrderBySeverity(cluster.Diagnosis))
        {
            WriteEndpoint(html, endpoint, cluster);
        }

        WriteClusterProbe(html, cluster.State.Probes, cluster.Diagnosis.Thresholds);
        html.AddLiteral("</table>\n");
    }

    private static void WriteEndpoint(HtmlBuilder html, EndpointHealth endpoint, ClusterReport cluster)
    {
        var row = EndpointTable.CreateProbeRow(endpoint, cluster.Diagnosis);
        var level = EndpointTable.GetSeverity(endpoint, cluster.Diagnosis);
        var isDegraded = cluster.Diagnosis.IsDegraded(endpoint);
        var address = row[0].Text;
        var name = row[1].Text;
        var cssClass = SeverityStyle.GetCssClass(level);
        html.Add($"<tbody data-level=\"{cssClass}\" data-key=\"{endpoint.Label}\">");
        html.Add($"<tr><th scope=\"row\"><strong>{(name.Length > 0 ? name : address)}</strong>");
        if (GetRole(endpoint, cluster.State) is { } role)
        {
            html.Add($" <span class=\"role\">{role}</span>");
        }

        html.Add($"<small>{(name.Length > 0 ? address : "")}</small></th><td class=\"state\" title=\"{row[2].Text}\">");
        html.Add($"<span class=\"badge {cssClass}\">{(isDegraded ? StatusWording.Degraded : endpoint.Traits.DisplayName)}</span>");
        if (level != Severity.Info && !isDegraded)
        {
            html.Add($"<small>since {TimeFormat.FormatRecent(GetStateSince(endpoint, cluster), cluster.TakenAt)}</small>");
        }

        html.AddLiteral("</td>");
        WriteResults(html, row.Skip(FirstOperationColumn), endpoint.Probes.Operations, cluster.Diagnosis.Thresholds);
        html.Add($"</tr>\n<tr class=\"more\"><td colspan=\"{OperationColumns.Length + 3}\">");
        LabeledValue.WriteList(html, "values evidence", EndpointFacts.GetEvidence(endpoint, cluster.State));
        var memberValues = EndpointFacts.GetMemberStatus(endpoint).Concat(EndpointFacts.GetJsonGateway(endpoint, cluster.State));
        LabeledValue.WriteList(html, "values member", memberValues);
        html.AddLiteral("</td></tr></tbody>\n");
    }

    private static void WriteClusterProbe(HtmlBuilder html, ClusterSnapshot probes, Thresholds thresholds)
    {
        if (probes.Operations.All(o => o.Last is null))
        {
            return;
        }

        ProbeOperation[] kinds = [ProbeOperation.Put, ProbeOperation.Get];
        var operations = kinds.Select(kind => probes.Operations.FirstOrDefault(o => o.Operation == kind));
        var cells = operations.Select(
            o => new TableCell(DisplayFormat.FormatInFlightOrLatest(o), o?.Last is { Succeeded: false } ? Severity.Critical : null));
        html.AddLiteral("<tbody><tr><th scope=\"row\"><strong>Cluster probe</strong><small>with failover</small></th>")
            .AddLiteral("<td class=\"state\"></td>");
        WriteResults(html, cells.Concat(Enumerable.Repeat(new TableCell(""), OperationColumns.Length)), probes.Operations, thresholds);
        html.AddLiteral("</tr></tbody>\n");
    }

    private static void WriteResults(
        HtmlBuilder html, IEnumerable<TableCell> cells, IReadOnlyList<OperationSnapshot> operations, Thresholds thresholds)
    {
        foreach (var (cell, column) in cells.Zip(OperationColumns))
        {
            var text = SpaceBeforeUnit().Replace(cell.Text, "\u00a0"); // A narrow cell must not wrap between a number and its unit.
            html.Add($"<td data-of=\"{column}\" class=\"{SeverityStyle.GetCssClass(cell.Level)}\">{text}</td>");
        }

        html.AddLiteral("<td class=\"recent\">");
        LatencyStrip.Write(html, operations, thresholds);
        html.AddLiteral("</td>");
    }

    private static string? GetRole(EndpointHealth endpoint, ClusterState state) => endpoint.Probes.Status switch
    {
        _ when !endpoint.Probes.Kind.RepresentsMember() => null,
        { ClaimsLeadership: true } status => status.MemberId == state.View.Leader?.MemberId ? "leader" : "claims leadership",
        { IsLearner: true } when endpoint.State != EndpointState.Learner => "learner",
        _ => null,
    };

    /// <summary>
    /// Returns when the endpoint's state began. The open incident's time is preferred, because it counts from the first failed request.
    /// </summary>
    private static DateTimeOffset GetStateSince(EndpointHealth endpoint, ClusterReport cluster) =>
        cluster.Incident?.Faults.Where(f => f.Until is null && f.Endpoint == endpoint.Label).Min(f => (DateTimeOffset?)f.Since)
            ?? endpoint.Since;

    [GeneratedRegex(@"(?<=^waiting for [\d.]+) ")]
    private static partial Regex SpaceBeforeUnit();
}
