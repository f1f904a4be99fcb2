using EtcdProbeExporter.Common;
using EtcdProbeExporter.Diagnostics;
using EtcdProbeExporter.Diagnostics.Model;
using EtcdProbeExporter.Reports;

namespace EtcdProbeExporter.StatusPage;

/// <summary>Renders a cluster's findings, most severe first, each with its recommended action and a link to its runbook.</summary>
internal static class FindingList
{
    public static void Write(HtmlBuilder html, Diagnosis diagnosis)
    {
        html.AddLiteral("<h3>Findings</h3>\n").AddLiteral(diagnosis.IsAllClear ? "<p>No problems found.</p>\n" : "");
        if (diagnosis.Findings.Count == 0)
        {
            return;
        }

        html.AddLiteral("<ul class=\"findings\">\n");
        foreach (var (finding, text, step, consequences) in diagnosis.FormatFindings())
        {
            var level = StatusWording.GetLabel(finding);
            html.Add($"<li data-key=\"{finding.Runbook} {finding.Endpoint}\"><span class=\"badge {level}\">{level}</span><div>");
            if (finding is { IsFault: true, Endpoint: not null, DegradedEndpoints: [] } && text != finding.Summary)
            {
                // The endpoint table already shows the evidence as labeled values.
                html.Add($"<details data-key=\"finding {diagnosis.State.Name} {finding.Endpoint} {finding.Runbook}\">");
                html.Add($"<summary>{finding.Summary}</summary><p class=\"muted\">{finding.Evidence}</p></details>");
            }
            else
            {
                html.Add($"{text}");
            }

            if (step.Length > 0)
            {
                html.Add($"<p class=\"now\"><strong>Then:</strong> {step}</p>");
            }

            foreach (var consequence in consequences)
            {
                html.Add($"<p class=\"consequence\">{consequence.Summary}</p>");
            }

            var runbook = RunbookLink.GetPath(finding.Runbook, diagnosis.State.Name, finding.Endpoint);
            html.Add($"</div><a href=\"{runbook}\">{finding.Runbook} runbook</a></li>\n");
        }

        html.AddLiteral("</ul>\n");
    }
}
