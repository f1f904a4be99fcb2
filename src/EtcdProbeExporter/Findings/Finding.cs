using EtcdProbeExporter.Rules;

namespace EtcdProbeExporter.Findings;

/// <summary>
/// Something worth saying, in a sentence with its evidence. <paramref name="Endpoint"/> is null when it concerns the cluster;
/// <paramref name="Runbook"/> names the alert of the same matter, whose page in <c>rules/runbooks</c> says what to do.
/// </summary>
internal sealed record Finding(Severity Level, string? Endpoint, string Summary, string Runbook)
{
    /// <summary>The evidence for <see cref="Summary"/>, or empty. Views omit it for a repeated or secondary finding.</summary>
    public string Evidence { get; init; } = "";

    /// <summary>The summary followed by its evidence.</summary>
    public string Text => Evidence.Length == 0 ? Summary : $"{Summary}: {Evidence}";

    /// <summary>The certificate that the finding warns about, or null for any other finding.</summary>
    public CertificateExpiry? Expiry { get; init; }

    public string RunbookUrl(Uri? exporter) => RunbookLink.UrlOrCommand(exporter, Runbook, Cluster, Endpoint);

    /// <summary>The cluster that it is about; null: not known yet.</summary>
    public string? Cluster { get; init; }

    /// <summary>What is wrong; null of a note, which gives no reason to act.</summary>
    public Cause? Cause { get; init; }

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
    public static Finding Of(Cause cause, string? endpoint, string summary, string evidence = "") =>
        new(cause.Level, endpoint, summary, cause.Alert.Name) { Cause = cause, Evidence = evidence };

    /// <summary>The same of something that fails now.</summary>
    public static Finding Fault(Cause cause, string? endpoint, string summary, string evidence = "") =>
        Of(cause, endpoint, summary, evidence) with { IsFault = true };

    /// <summary>Worth knowing, and no reason to act; more is in the alert's runbook.</summary>
    public static Finding Note(Alert alert, string? endpoint, string text) => new(Severity.Info, endpoint, text, alert.Name);
}

/// <summary>Identifies a certificate warning across evaluations, so that the timeline records it once.</summary>
internal sealed record CertificateExpiry(string Cause, bool IsCa, DateTimeOffset NotAfter, bool HasExpired);

/// <summary>Where the runbook of an alert is.</summary>
internal static class RunbookLink
{
    /// <summary>The URL of the runbook on the exporter, or the command that prints it if the exporter's address is unknown.</summary>
    public static string UrlOrCommand(Uri? exporter, string alert, string? cluster, string? endpoint) => exporter is null
        ? Command(alert)
        : $"{exporter.AbsoluteUri.TrimEnd('/')}/{Path(alert, cluster, endpoint)}";

    /// <summary>The command that prints the runbook embedded in the binary.</summary>
    public static string Command(string alert) => $"etcd-probe-exporter runbook {alert}";

    /// <summary>Relative to the status page: a proxy may serve it under a path of its own.</summary>
    public static string Path(string alert, string? cluster, string? endpoint) => $"runbooks/{alert}{Query(cluster, endpoint)}";

    /// <summary>By this the exporter's page of a runbook knows whose addresses belong into its commands.</summary>
    public static string Query(string? cluster, string? endpoint) => cluster is null ? ""
        : $"?cluster={Uri.EscapeDataString(cluster)}{(endpoint is null ? "" : $"&endpoint={Uri.EscapeDataString(endpoint)}")}";
}
