using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Common;

namespace EtcdProbeExporter.StatusPage;

/// <summary>A short fact on the status page, such as the leader or a raft index.</summary>
/// <param name="Level">The severity to highlight the value with, or null for no highlighting.</param>
/// <param name="Note">Secondary text that follows the value, or empty.</param>
internal sealed record LabeledValue(string Label, string Value, Severity? Level = null, string Note = "")
{
    /// <summary>Writes the values as a description list, or nothing if there are none.</summary>
    public static void WriteList(HtmlBuilder html, string cssClass, IEnumerable<LabeledValue> values)
    {
        if (values.ToList() is not { Count: > 0 } list)
        {
            return;
        }

        html.Add($"<dl class=\"{cssClass}\">");
        foreach (var (label, value, level, note) in list)
        {
            // Without the space, a double click would select the label and the value as one word.
            html.Add($"<div data-key=\"{label}\"><dt>{label}</dt> <dd class=\"{SeverityStyle.GetCssClass(level)}\">{value}</dd>");
            if (note.Length > 0)
            {
                html.Add($"<dd class=\"note\">{note}</dd>");
            }

            html.AddLiteral("</div>");
        }

        html.AddLiteral("</dl>\n");
    }
}
