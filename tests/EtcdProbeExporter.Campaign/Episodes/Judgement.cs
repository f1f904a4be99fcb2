using System.Globalization;
using EtcdProbeExporter.Campaign.Exporters;
using EtcdProbeExporter.Campaign.Truth;

namespace EtcdProbeExporter.Campaign.Episodes;

/// <summary>Runs all checkers on a finished trial and builds its result and evidence.</summary>
internal sealed class Judgement(EpisodePlan plan, Stage stage, Alerting? alerting)
{
    /// <summary>The total host lag above which etcd may record slow commits.</summary>
    private static readonly TimeSpan Busy = TimeSpan.FromSeconds(0.5);

    private static readonly string[] ClockFaults = ["clock stepped"];

    public (EpisodeResult Result, string Evidence) Of(
        EpisodeResult result, IReadOnlyList<string> problems, IReadOnlyList<ReportedIncident> incidents)
    {
        var scene = stage.Scene;
        var judged = Judged(scene.Exporter.Record);
        var states = new StateJudge(judged);
        var cluster = new ClusterJudge(judged);
        var troubles = new TroubleJudge(judged);
        var wrong = states.Judge().Concat(cluster.Judge()).Concat(troubles.Judge()).Select(m => m.ToString())
            .Concat(problems.Select(p => "exporter: " + p)).ToList();
        if (scene.Second is { } second)
        {
            var other = Judged(second.Record);
            wrong.AddRange(new StateJudge(other).Judge().Concat(new ClusterJudge(other).Judge()).Select(m => "second exporter: " + m));
        }

        // Incident timestamps are unreliable after a clock step.
        if (!plan.Faults.Any(f => ClockFaults.Contains(f.Fault.Name)))
        {
            wrong.AddRange(IncidentJudge.Judge(judged, incidents));
        }

        var alerts = AlertsOf(judged, result.NotApplied.Count > 0);
        if (alerting is not null)
        {
            wrong.AddRange(alerts.Judge(alerting.Pages, alerting.Tickets));
        }

        var told = result with
        {
            Misjudged = wrong,
            Matrix = [.. states.Matrix.Select(m => new MatrixCell(m.Key.Truth, m.Key.State, m.Value))],
            Detections =
            [
                .. states.Detections().Select(d => new Detection(d.Injury.Fault, d.Seen?.TotalSeconds, plan.Bound.TotalSeconds)),
                .. troubles.Detections
                    .Select(d => new Detection(d.Trouble.Fault, d.Seen?.TotalSeconds, d.Trouble.Patience.TotalSeconds)),
            ],
            Compared = cluster.Compared,
            Pages = alerting?.Pages ?? [],
            Tickets = alerting?.Tickets ?? [],
            DemandedPages = alerting is null ? 0 : alerts.DemandedPages.Count,
            DemandedTickets = alerting is null ? 0 : alerts.DemandedTickets.Count,
            Incidents = incidents.Count,
            IncidentsOfTheInjured = incidents.Count(i => IncidentJudge.NamesTheInjured(judged, i)),
            LagSeconds = stage.Lag.Total.TotalSeconds,
        };
        return (told, Evidence(wrong, incidents));
    }

    private AlertJudge AlertsOf(Judged judged, bool notAllApplied) => new()
    {
        Faults = [.. plan.Faults.Select(f => f.Fault.Alerts)],
        MayPage = [.. stage.Ledger.MayPage, .. stage.Lag.Total >= Busy ? AlertJudge.OfABusyMachine : []],
        Tickets = stage.Ledger.Tickets,
        Outage = AlertJudge.LongestOutage(
            judged.Samples.Where(s => !judged.Others.Contains(s.Key)).SelectMany(s => s.Value), stage.Scene.Exporter.Started),
        Bound = plan.Bound,
        MayMiss = notAllApplied,
    };

    private Judged Judged(ExporterRecord exporter) => new(stage.Ledger, exporter, plan.Interval, plan.Timeout)
    {
        Samples = stage.Ledger.Lives.Keys.ToDictionary(e => e, stage.Client.SamplesOf),
        Late = stage.Lag.Late,
        StatusWithheld = plan.StatusWithheld,
        Others = stage.Scene.Others,
    };

    private string Evidence(List<string> wrong, IReadOnlyList<ReportedIncident> incidents) => EvidenceText.Of(
        stage,
        ("plan", [plan.ToString()]),
        ("misclassifications", wrong),
        ("injected faults", stage.Ledger.Injuries.Select(c => string.Create(
            CultureInfo.InvariantCulture,
            $"{c.From.TotalSeconds:0.0}/{c.Confirmed.TotalSeconds:0.0} - {c.Ending.TotalSeconds:0.0}/{c.To.TotalSeconds:0.0}  {c.Endpoint} "
                + $"{c.Fault}: {string.Join('|', c.States)}"))),
        ("incidents", incidents.Select(i => FormattableString.Invariant($"{i.Since.TotalSeconds,7:0.0}  {i.Endpoint}: {i.Sentence}"))),
        ("alerts", [.. (alerting?.Pages ?? []).Select(p => "page " + p), .. (alerting?.Tickets ?? []).Select(t => "ticket " + t)]));
}
