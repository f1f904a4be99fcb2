using System.Globalization;
using System.Text;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using EtcdProbeExporter.Reports.Json;
using EtcdProbeExporter.Reports.Text;

namespace EtcdProbeExporter.FaultInjection.Recorder.Diagnoses;

/// <summary>Lists what an exporter reported whenever more than a figure changed, for a person to read.</summary>
internal sealed partial class Transcript
{
    private readonly StringBuilder _text = new();
    private string _previous = "";

    /// <summary>Returns the transcript of a replay, and the report at its end. Its times are seconds since the onset.</summary>
    public static string Replay(InputRecording recording, TimeSpan? scrapeInterval = null)
    {
        var (transcript, onset) = (new Transcript(), recording.Marks[InputRecording.Onset]);
        var marks = new Queue<KeyValuePair<string, Common.Instant>>(recording.Marks.OrderBy(mark => mark.Value));
        var reports = InputReplay.Run(recording, scrapeInterval);
        foreach (var report in reports)
        {
            while (marks.TryPeek(out var mark) && mark.Value <= report.State.Probes.TakenAt)
            {
                transcript.AddLine(marks.Dequeue().Value - onset, $"--- {mark.Key}");
            }

            transcript.AddStatus(report.State.Probes.TakenAt - onset, new StatusDocument([report], _ => null).ToString());
        }

        var last = reports[^1];
        return $"{transcript}\n{IncidentReportFormatter.FormatText(last.Incidents, last.State.TakenAt, width: 140)}";
    }

    /// <param name="json">A response of <c>/api/v1/status</c>.</param>
    public void AddStatus(TimeSpan at, string json)
    {
        var cluster = JsonNode.Parse(json)!["clusters"]![0]!;
        var findings = cluster["findings"]!.AsArray().Select(
            finding =>
                $"\n{"",10}{finding!["level"]} {finding["cause"]}{(finding["caused_by"] is { } root ? $" <- {root}" : "")}"
                    + $": {finding["text"]}");
        var changes = cluster["what_changed"]?["changes"]!.AsArray().Select(change => $"\n{"",12}changed: {change!["text"]}") ?? [];
        var step = cluster["first_step"] is { } first ? $"{first["cause"]} {first["member"]}" : "no step";
        var text = $"{((bool)cluster["healthy"]! ? "healthy" : "UNHEALTHY")} | {step} | {cluster["headline"]}"
            + string.Concat(findings.Concat(changes));
        if (Figure().Replace(text, "") is var words && words != _previous)
        {
            _previous = words;
            AddLine(at, text);
        }
    }

    public void AddLine(TimeSpan at, string text) => _text.AppendLine(CultureInfo.InvariantCulture, $"{at.TotalSeconds,6:0}  {text}");

    public override string ToString() => _text.ToString();

    [GeneratedRegex(@"\b\d[\d.]*( (ms|s|min|[kMG]?B)\b)? ?")]
    private static partial Regex Figure();
}
