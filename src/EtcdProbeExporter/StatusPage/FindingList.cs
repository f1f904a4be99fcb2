using EtcdProbeExporter.Common;
using EtcdProbeExporter.Diagnostics;

namespace EtcdProbeExporter.StatusPage;

/// <summary>Renders a cluster's findings, most severe first, each with its recommended action and a link to its runbook.</summary>
internal static class FindingList
{
    public static void Write(HtmlBuilder html, Diagnosis diagnosis)
    {
        if (diagnosis.IsHealthy)
        {
            html.AddLiteral("<p>No problems found.</p>\n");
        }

        if (diagnosis.Findings.Count == 0)
        {
            return;
        }

        html.AddLiteral("<ul class=\"findings\">\n");
        foreach (var (finding, text, step) in diagnosis.FormatFindings())
        {
            var level = finding.Level.Label();
            html.Add($"<li class=\"{level}\"><strong>{level}</strong> {text}");
            if (step.Length > 0)
            {
                html.Add($"<p class=\"now\"><strong>Then:</strong> {step}</p>");
            }

            var runbook = RunbookLink.GetPath(finding.Runbook, diagnosis.State.Name, finding.Endpoint);
            html.Add($" <a href=\"{runbook}\">Runbook</a> <small class=\"muted\">{finding.Runbook}</small></li>\n");
        }

        html.AddLiteral("</ul>\n");
    }
}
