using EtcdProbeExporter.Common;
using EtcdProbeExporter.Diagnostics;
using EtcdProbeExporter.Health;
using EtcdProbeExporter.Reports;

namespace EtcdProbeExporter.StatusPage;

/// <summary>Renders a cluster's findings, most severe first, each with its recommended action and a link to its runbook.</summary>
internal static class FindingList
{
    public static void Write(HtmlBuilder html, ClusterState state)
    {
        if (state.IsHealthy)
        {
            html.AddLiteral("<p>No problems found.</p>\n");
        }

        if (state.Findings.Count == 0)
        {
            return;
        }

        html.AddLiteral("<ul class=\"findings\">\n");
        foreach (var (finding, text, step) in Diagnosis.FormatFindings(state))
        {
            var level = finding.Level.Label();
            html.Add($"<li class=\"{level}\"><strong>{level}</strong> {text}");
            if (step.Length > 0)
            {
                html.Add($"<p class=\"now\"><strong>Then:</strong> {step}</p>");
            }

            var runbook = RunbookLink.GetPath(finding.Runbook, state.Name, finding.Endpoint);
            html.Add($" <a href=\"{runbook}\">Runbook</a> <small class=\"muted\">{finding.Runbook}</small></li>\n");
        }

        html.AddLiteral("</ul>\n");
    }
}
