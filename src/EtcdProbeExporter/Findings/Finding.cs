using EtcdProbeExporter.Common;
using EtcdProbeExporter.Probes;
using EtcdProbeExporter.Rules;
using EtcdProbeExporter.Verdicts.Consensus;

namespace EtcdProbeExporter.Findings;

/// <summary>
/// Something worth saying, in a sentence with its evidence. <paramref name="Endpoint"/> is null when it concerns the cluster;
/// <paramref name="Runbook"/> names the alert of the same matter, whose page in <c>rules/runbooks</c> says what to do.
/// </summary>
internal sealed record Finding(FindingLevel Level, string? Endpoint, string Text, string Runbook)
{
    /// <summary>Where the runbook is: at the exporter's own address, or where they are published if that is not known.</summary>
    public Uri RunbookUrl(Uri? exporter) => exporter is null ? RunbookUrl(Runbook, null) : new(RunbookUrl(Runbook, exporter) + Query);

    /// <summary>The same of any alert.</summary>
    public static Uri RunbookUrl(string alert, Uri? exporter) =>
        new(exporter is null ? $"{RulesText.PublishedRunbooks}{alert}.md" : $"{exporter.ToString().TrimEnd('/')}/runbooks/{alert}");

    /// <summary>On the exporter's own pages, relative to the status page: a proxy may serve it under a path of its own.</summary>
    public string RunbookPath => "runbooks/" + Runbook;

    /// <summary>The cluster that it is about; null: not known yet.</summary>
    public string? Cluster { get; init; }

    /// <summary>What is wrong; null of a note, which gives no reason to act.</summary>
    public Cause? Cause { get; init; }

    /// <summary>By this the exporter's page of a runbook knows whose addresses belong into its commands.</summary>
    private string Query => Cluster is null ? ""
        : $"?cluster={Uri.EscapeDataString(Cluster)}{(Endpoint is null ? "" : $"&endpoint={Uri.EscapeDataString(Endpoint)}")}";

    /// <summary>What to do first; null: nothing.</summary>
    public FirstStep? Step { get; init; }

    /// <summary>The same in one sentence with the endpoint and the member in it; empty: nothing.</summary>
    public string DoNow => Step?.Text ?? "";

    /// <summary>
    /// Something fails now, or would with the next failure: it opens an incident. False: a condition to be mended that no client feels yet,
    /// such as a certificate that ends soon.
    /// </summary>
    public bool IsFault { get; init; }

    /// <summary>What an alert is about, by whatever severity that alert has: a page here is a page there.</summary>
    public static Finding Of(Cause cause, string? endpoint, string text) => new(cause.Level, endpoint, text, cause.Alert.Name)
    {
        Cause = cause,
    };

    /// <summary>The same of something that fails now.</summary>
    public static Finding Fault(Cause cause, string? endpoint, string text) => Of(cause, endpoint, text) with { IsFault = true };

    /// <summary>Worth knowing, and no reason to act; more is in the alert's runbook.</summary>
    public static Finding Note(Alert alert, string? endpoint, string text) => new(FindingLevel.Info, endpoint, text, alert.Name);

    public static FindingLevel LevelOf(Severity severity) => severity switch
    {
        Severity.Critical => FindingLevel.Critical,
        Severity.Warning => FindingLevel.Warning,
        _ => FindingLevel.Info,
    };
}

/// <summary>
/// Whether clients should be sent to an endpoint, or may count on the cluster: for load balancers, keepalived, Patroni. Pure.
/// </summary>
/// <param name="Line">State and reason in one line.</param>
internal sealed record WriteHealth(bool Serves, string Line)
{
    /// <summary>Of the cluster as a whole.</summary>
    public static WriteHealth Of(Round round) => round.Probes.Writable switch
    {
        true => new WriteHealth(true, "writable"),
        false => new WriteHealth(false, $"not writable: {Reason(round)}"),
        null when Last(round, ProbeOperation.Get) is { Succeeded: true } => new WriteHealth(true, "readable; writes are not probed"),
        null => new WriteHealth(false, "unknown: no probe has ended well"),
    };

    /// <summary>Of one endpoint.</summary>
    public static WriteHealth Of(MonitoredEndpoint endpoint)
    {
        var failures = StallWords.LabelledFailures(endpoint.Probes);
        return new WriteHealth(
            endpoint.Traits.IsUsable,
            failures.Length == 0 ? endpoint.State.Label() : $"{endpoint.State.Label()}: {failures}");
    }

    private static string Reason(Round round) =>
        Last(round, ProbeOperation.Put) is { Succeeded: false } put ? Wording.LabelledFailure(put)
            : "no endpoint acknowledged a write lately";

    private static ProbeResult? Last(Round round, ProbeOperation operation) =>
        round.Probes.Operations.FirstOrDefault(o => o.Operation == operation)?.Last;
}

/// <summary>How much a finding matters. Order is that of reporting: the worst first.</summary>
internal enum FindingLevel
{
    /// <summary>Users of the cluster feel it, or its data is in danger.</summary>
    Critical,

    /// <summary>It works, with less in reserve than it should have.</summary>
    Warning,

    /// <summary>Worth knowing; <c>check</c> still calls the cluster healthy.</summary>
    Info,
}
