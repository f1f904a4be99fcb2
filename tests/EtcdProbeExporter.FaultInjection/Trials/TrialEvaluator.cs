using System.Globalization;
using EtcdProbeExporter.FaultInjection.Exporters;
using EtcdProbeExporter.FaultInjection.GroundTruth;
using EtcdProbeExporter.Harness.Alerting;

namespace EtcdProbeExporter.FaultInjection.Trials;

/// <summary>Runs all checkers on a finished trial and builds its result and evidence.</summary>
internal sealed class TrialEvaluator(
    TrialPlan plan, TrialFixture fixture, TrialAlertingStack? alerting, IReadOnlyList<AlertComparison> comparisons)
{
    /// <summary>The total host lag above which etcd may record slow commits.</summary>
    private static readonly TimeSpan HostLagThreshold = TimeSpan.FromSeconds(0.5);

    private static readonly string[] ClockFaults = ["clock stepped"];

    public (TrialResult Result, string Evidence) Evaluate(
        TrialResult result, IReadOnlyList<string> exporterFailures, IReadOnlyList<ReportedIncident> incidents)
    {
        var context = fixture.Context;
        var data = CreateTrialData(context.Exporter.Recording);
        var stateChecker = new EndpointStateChecker(data);
        var clusterChecker = new ClusterChecker(data);
        var problemChecker = new ProblemChecker(data);
        var misclassifications = stateChecker.Check().Concat(clusterChecker.Check()).Concat(problemChecker.Check())
            .Select(m => m.ToString())
            .Concat(exporterFailures.Select(p => "exporter: " + p)).ToList();
        if (context.SecondExporter is { } second)
        {
            var secondData = CreateTrialData(second.Recording);
            misclassifications.AddRange(new EndpointStateChecker(secondData).Check().Concat(new ClusterChecker(secondData).Check())
                .Select(m => "second exporter: " + m));
        }

        // The timestamps of incidents and puts are unreliable after a clock step.
        if (!plan.Faults.Any(f => ClockFaults.Contains(f.Fault.Name)))
        {
            misclassifications.AddRange(IncidentChecker.Check(data, incidents));
            misclassifications.AddRange(IncidentImpactChecker.Check(data, incidents));
            misclassifications.AddRange(HeadlineChecker.Check(data.Exporter.Headlines).Select(m => m.ToString()));
        }

        var alertChecker = CreateAlertChecker(data, result.SkippedFaults.Count > 0);
        if (alerting is not null)
        {
            misclassifications.AddRange(alertChecker.Check(alerting.Pages, alerting.Tickets));
        }

        misclassifications.AddRange(comparisons.Where(c => c.Disagrees && !IsTransient(c)).Select(c => $"agreement: {c}"));
        var evaluated = result with
        {
            Misclassifications = misclassifications,
            ConfusionMatrix =
                [.. stateChecker.ConfusionMatrix.Select(m => new ConfusionMatrixCell(m.Key.GroundTruth, m.Key.State, m.Value))],
            Detections =
            [
                .. stateChecker.GetDetections()
                    .Select(d => new FaultDetection(d.Effect.FaultName, d.Latency?.TotalSeconds, plan.Deadline.TotalSeconds)),
                .. problemChecker.Detections
                    .Select(d => new FaultDetection(d.Problem.FaultName, d.Latency?.TotalSeconds, d.Problem.Deadline.TotalSeconds)),
            ],
            ComparisonCounts = clusterChecker.ComparisonCounts,
            Pages = alerting?.Pages ?? [],
            Tickets = alerting?.Tickets ?? [],
            RequiredPageCount = alerting is null ? 0 : alertChecker.RequiredPages.Count,
            RequiredTicketCount = alerting is null ? 0 : alertChecker.RequiredTickets.Count,
            IncidentCount = incidents.Count,
            AttributedIncidentCount = incidents.Count(i => IncidentChecker.BlamesFaultyEndpoint(data, i)),
            HostLagSeconds = fixture.HostLag.Total.TotalSeconds,
        };
        return (evaluated, FormatEvidence(misclassifications, incidents));
    }

    private bool IsTransient(AlertComparison comparison) =>
        comparison is { View: HealthView.Check, Alert: "EtcdProbeSlowWrites" } && plan.Faults.Any(f => f.Fault.AddsNetworkDelay);

    private AlertChecker CreateAlertChecker(TrialData data, bool hasSkippedFaults) => new()
    {
        Faults = [.. plan.Faults.Select(f => f.Fault.Alerts)],
        AllowedPages = [.. fixture.FaultLog.AllowedPages, .. fixture.HostLag.Total >= HostLagThreshold ? AlertChecker.HostLagPages : []],
        Tickets = fixture.FaultLog.RequiredTickets,
        OutageDuration = AlertChecker.GetLongestOutage(data.GetMemberWrites(), fixture.Context.Exporter.StartedAt),
        Deadline = plan.Deadline,
        IgnoresMissingAlerts = hasSkippedFaults,
    };

    private TrialData CreateTrialData(ExporterRecording exporter) => new(fixture.FaultLog, exporter, plan.Interval, plan.Timeout)
    {
        Samples = fixture.FaultLog.EndpointLifetimes.Keys.ToDictionary(e => e, fixture.Client.GetSamples),
        HostStalls = fixture.HostLag.Stalls,
        IsStatusDenied = plan.IsStatusDenied,
        NonMemberEndpoints = fixture.Context.NonMemberEndpoints,
    };

    private string FormatEvidence(List<string> misclassifications, IReadOnlyList<ReportedIncident> incidents) =>
        TrialEvidenceFormatter.Format(
        fixture,
        ("plan", [plan.ToString()]),
        ("misclassifications", misclassifications),
        ("injected faults", fixture.FaultLog.Effects.Select(c => string.Create(
            CultureInfo.InvariantCulture,
            $"{c.StartedAt.TotalSeconds:0.0}/{c.ConfirmedAt.TotalSeconds:0.0} - "
                + $"{c.RepairStartedAt.TotalSeconds:0.0}/{c.EndedAt.TotalSeconds:0.0}  {c.Endpoint} "
                + $"{c.FaultName}: {string.Join('|', c.States)}"))),
        ("incidents", incidents.Select(i => FormattableString.Invariant($"{i.Since.TotalSeconds,7:0.0}  {i.Endpoint}: {i.Summary}"))),
        ("agreement", comparisons.Select(c => c.ToString())),
        ("alerts", [.. (alerting?.Pages ?? []).Select(p => "page " + p), .. (alerting?.Tickets ?? []).Select(t => "ticket " + t)]));
}
