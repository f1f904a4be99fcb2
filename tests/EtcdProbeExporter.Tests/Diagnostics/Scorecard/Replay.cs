using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Diagnostics;
using EtcdProbeExporter.Diagnostics.Model;
using EtcdProbeExporter.FaultInjection.Recorder.Diagnoses;
using EtcdProbeExporter.Incidents.Timeline;
using EtcdProbeExporter.Incidents.Tracking;
using EtcdProbeExporter.Reports;
using EtcdProbeExporter.Reports.Text;

namespace EtcdProbeExporter.Tests.Diagnostics.Scorecard;

/// <summary>What the exporter reports in each evaluation of a recording. All times are seconds since the onset.</summary>
internal sealed class Replay
{
    /// <param name="scrapeInterval">How often Prometheus scrapes the members through the exporter, or null for never.</param>
    /// <param name="ruleValues">The text of the exporter's rules.values file.</param>
    public Replay(InputRecording recording, TimeSpan? scrapeInterval, string ruleValues = "")
    {
        var onset = recording.Marks[InputRecording.Onset];
        Marks = recording.Marks.ToDictionary(mark => mark.Key, mark => (mark.Value - onset).TotalSeconds);
        var replay = new InputReplay(recording, ruleValues);
        Evaluations = replay.Run(scrapeInterval)
            .ConvertAll(report => new Evaluation((report.State.Probes.TakenAt - onset).TotalSeconds, report));
        Events = replay.History.Events;
    }

    public IReadOnlyDictionary<string, double> Marks { get; }

    public IReadOnlyList<Evaluation> Evaluations { get; }

    public IReadOnlyList<TimelineEvent> Events { get; }

    public ClusterReport Last => Evaluations[^1].Report;

    internal sealed record Evaluation(double Time, ClusterReport Report)
    {
        public Diagnosis Diagnosis => Report.Diagnosis;

        /// <summary>The cause and member of the first step, such as "down m2", or empty if there is no step.</summary>
        public string Step => Format(Diagnosis.FirstStep?.Cause.Name, Diagnosis.FirstStep?.Endpoint);

        /// <summary>The findings that require action and that no degradation claims, in the format of <see cref="Step"/>.</summary>
        public IEnumerable<string> Problems =>
            Diagnosis.Findings.Where(f => f is { Level: not Severity.Info, CausedBy: null }).Select(Format);

        /// <summary>The findings that blame a resource, in the format of <see cref="Step"/>.</summary>
        public IEnumerable<string> Blamed => Diagnosis.Findings.Where(f => f.Cause?.IsDegradation == true).Select(Format);

        public IEnumerable<string> Changes => Diagnosis.Changes?.Changes.Select(change => change.Text) ?? [];

        /// <summary>The text of the findings, the first step, the open incident and what changed.</summary>
        public string Text => string.Join(
            '\n', [.. Diagnosis.Findings.Select(f => f.Text), Diagnosis.FirstStep?.Text, Report.Incident?.Sentence, .. Changes]);

        /// <summary>Returns the output of <c>report</c>, without line wrapping.</summary>
        public string FormatIncidents() => IncidentReportFormatter.FormatText(Report.Incidents, Report.State.TakenAt, 1000);

        public string Format(Fault fault) => Format(fault.Cause, fault.Endpoint);

        private string Format(string? cause, string? endpoint) => Report.State.FindEndpoint(endpoint) is { } member
            ? $"{cause} {DisplayFormat.GetShortName(member.Probes, Report.State.View)}"
            : cause ?? "";

        private string Format(Finding finding) => Format(finding.Cause?.Name, finding.Endpoint);
    }
}
