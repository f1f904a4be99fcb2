using EtcdProbeExporter.Diagnostics;
using EtcdProbeExporter.Diagnostics.Model;

namespace EtcdProbeExporter.Metrics;

/// <summary>Defines the metrics that report causes and first steps.</summary>
internal static class DiagnosisMetrics
{
    private static readonly MetricTable<Diagnosis> Cluster = new MetricTable<Diagnosis>(Label.Cluster)
        .Info(
            "etcd_probe_cluster_cause_info",
            "1 while the cluster needs operator action, and absent otherwise. "
                + "The first_step label is the most urgent action, as shown by the status page and the check subcommand. "
                + "The cause label is the problem that this action addresses.",
            ["cause", "first_step"],
            diagnosis => diagnosis.FirstStep is { } step ? [step.Cause.Name, step.Text] : null)
        .Gauge(
            "etcd_probe_cluster_diagnosis_rank",
            "Present while requests fail or are slow, or data may differ, labeled with the diagnosis and its first step. "
                + "The value is 6 for evidence that data differs or was lost, and 1 otherwise.",
            ["diagnosis", "first_step"],
            diagnosis => AlertDiagnosis.Format(diagnosis) is { } headline
                ? [new(diagnosis.Problem!.IsAboutData ? 6 : 1, headline, diagnosis.ProblemStep!.Text)]
                : [])
        .Gauge(
            "etcd_probe_cluster_exporter_misconfigured",
            "1 while reads or writes fail on all endpoints only because of the exporter's own user or configuration, and 0 otherwise. "
                + "It is 0 whenever the exporter also sees a fault in etcd.",
            diagnosis => diagnosis.IsExporterMisconfigured ? 1 : 0);

    // The source is the most severe fault of the endpoint.
    private static readonly MetricTable<EndpointFault?> Endpoint = new MetricTable<EndpointFault?>(Label.Cluster, Label.Endpoint)
        .Info(
            "etcd_probe_endpoint_cause_info",
            "1 while the endpoint has a problem, and absent otherwise. "
                + "The cause label is the diagnosis, which is more specific than the endpoint state. "
                + "The first_step label is the recommended action, as shown by the status page and the check subcommand.",
            ["cause", "first_step"],
            fault => fault is { Finding.ReportedCause: { } cause } ? [cause.Name, fault.StepText] : null);

    public static IEnumerable<MetricDefinition> Definitions => [.. Cluster.Definitions, .. Endpoint.Definitions];

    public static void Update(FeatureSeries series, Diagnosis diagnosis)
    {
        series.UpdateCluster(Cluster, diagnosis);
        foreach (var endpoint in diagnosis.State.Endpoints)
        {
            var fault = diagnosis.FindFault(endpoint);
            series.UpdateEndpoint(Endpoint, endpoint.Label, fault is null ? null : new EndpointFault(fault, diagnosis.GetStepText(fault)));
        }
    }

    private sealed record EndpointFault(Finding Finding, string StepText);
}
