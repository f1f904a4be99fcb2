using System.Text;
using System.Text.Json;
using EtcdProbeExporter.Alerting;
using EtcdProbeExporter.Diagnostics;
using EtcdProbeExporter.Diagnostics.Model;
using EtcdProbeExporter.Metrics;
using EtcdProbeExporter.Reports;
using EtcdProbeExporter.Runbooks;

namespace EtcdProbeExporter.Web;

/// <summary>
/// Serves the embedded runbooks and their index at <c>/runbooks/</c>, so that on-call engineers can read them without internet access. The
/// <c>?cluster=</c> and <c>?endpoint=</c> parameters select the addresses that are filled in. Browsers receive HTML, and other clients
/// receive plain text. <c>NAME.json</c> returns the cluster's <see cref="RunbookContext"/>, and <c>NAME.md</c> returns
/// Markdown.
/// </summary>
/// <param name="getAddress">Returns the address at which a request reached the exporter, or null if it is unknown.</param>
internal sealed class RunbookEndpoints(IExporterStatus exporter, Func<HttpRequest, ScrapeAddress?> getAddress)
{
    /// <summary>The line width for plain text. The server cannot know the width of the client's terminal.</summary>
    private const int TextWidth = 80;

    public Task HandleAsync(HttpContext context)
    {
        context.Response.Headers.Vary = "Accept";
        var (requested, extension) = SplitExtension(context.Request.RouteValues["name"] as string ?? "");
        var name = requested.Length == 0 ? Runbook.IndexName : requested;
        if (ShippedFiles.FindRunbook(name) is not { } markdown || (name == Runbook.IndexName && extension == ".json"))
        {
            return HttpResponseExtensions.SendAsync(
                context, StatusCodes.Status404NotFound, "runbook not found; see /runbooks/ for the list\n");
        }

        var request = context.Request;
        var values = new RunbookSubstitutions(CreateContext(name, request));
        var query = RunbookLink.GetQuery(request.GetQueryValue("cluster") ?? values.Context.Cluster, request.GetQueryValue("endpoint"));
        switch (extension)
        {
            case ".md":
                return HttpResponseExtensions.SendAsync(
                    context, StatusCodes.Status200OK, RunbookMarkdownFormatter.Format(markdown, values, query));
            case ".json":
                var json = JsonSerializer.SerializeToUtf8Bytes(values.Context, RunbookJsonContext.Default.RunbookContext);
                return HttpResponseExtensions.SendAsync(context, StatusCodes.Status200OK, HttpResponseExtensions.Json, json);
        }

        if (!PrefersHtml(request))
        {
            return HttpResponseExtensions.SendAsync(context, StatusCodes.Status200OK, Runbook.Find(name) is { } runbook
                ? RunbookTextFormatter.Format(runbook, values, TextWidth)
                : RunbookTextFormatter.FormatIndex());
        }

        // The page's links would resolve below it. The redirect is relative too, because a proxy may serve the exporter under a prefix.
        if (requested.Length > 0 && request.Path.Value!.EndsWith('/'))
        {
            context.Response.Redirect($"../{name}{query}");
            return Task.CompletedTask;
        }

        context.Response.Headers.ContentSecurityPolicy = RunbookPage.ContentSecurityPolicy;
        return HttpResponseExtensions.SendAsync(
            context, StatusCodes.Status200OK, "text/html; charset=utf-8", Encoding.UTF8.GetBytes(RenderPage(name, values, query, request)));
    }

    private static (string Name, string Extension) SplitExtension(string path) =>
        Path.GetExtension(path) is ".md" or ".json" ? (Path.GetFileNameWithoutExtension(path), Path.GetExtension(path)) : (path, "");

    /// <summary>Returns whether the client prefers HTML. Browsers list it explicitly, while curl and scripts accept any type.</summary>
    private static bool PrefersHtml(HttpRequest request)
    {
        var accepted = request.GetTypedHeaders().Accept;
        var htmlQuality = GetQuality("text/html");
        return htmlQuality > 0 && htmlQuality >= GetQuality("text/plain");

        double GetQuality(string type) => accepted.Where(range => range.MediaType.Equals(type, StringComparison.OrdinalIgnoreCase))
            .Select(range => range.Quality ?? 1).DefaultIfEmpty(0).Max();
    }

    private static string RenderPage(string name, RunbookSubstitutions values, string query, HttpRequest request)
    {
        if (Runbook.Find(name) is { } runbook)
        {
            return RunbookPage.Render(runbook, values, query);
        }

        // Without a trailing slash, relative links in the index would resolve against the root instead of /runbooks/.
        var linkPrefix = request.Path.Value!.EndsWith("/runbooks", StringComparison.Ordinal) ? "runbooks/" : "";
        return RunbookPage.RenderIndex(values.Context, query, linkPrefix);
    }

    private RunbookContext CreateContext(string name, HttpRequest request)
    {
        var cluster = request.GetQueryValue("cluster");
        var endpoint = request.GetQueryValue("endpoint");
        var reports = exporter.GetClusterReports();
        var hasSingleCluster = reports.Count == 1 && !exporter.Shard.IsSharded; // Otherwise, the alert may be about another shard's.
        var matches = cluster is not null
            ? reports.Where(r => r.Name == cluster).ToList()
            : reports.Where(r => hasSingleCluster || r.State.FindEndpoint(endpoint) is not null).ToList();
        if (matches is not [var report])
        {
            var notice = exporter.Shard.DescribeOtherOwner(cluster) is { } owner ? $"The endpoints are not filled in: {owner}." : null;
            return new RunbookContext { Choices = [.. reports.Select(r => r.Name)], Notice = notice };
        }

        var configuration = exporter.FindClusterContext(report.Name)?.Configuration;
        var address = getAddress(request) is { } at ? $"{at.Scheme}://{at.Authority}{at.PathPrefix}/" : null;
        var url = Uri.TryCreate(address, UriKind.Absolute, out var parsed) ? parsed : null;

        // Port forwarding gives every exporter the same URL, and the sidecars of different clusters have the same endpoints.
        var installation = $"{EndpointMetrics.MachineName} {string.Join(',', configuration?.Endpoints ?? [])}";
        var affected = endpoint ?? FindAffectedEndpoint(report.Diagnosis, name);
        return RunbookContext.FromDiagnosis(report.Diagnosis, configuration, affected, url) with
        {
            Fingerprint = MemberListVariable.Hash(installation),
            Headline = FormatHeadline(report),
        };
    }

    /// <summary>Returns the status page's headline with its time, because a runbook does not refresh while the reader follows it.</summary>
    private static string FormatHeadline(ClusterReport report)
    {
        // An alert on etcd's own metrics can report a fault that no probe sees.
        var problem = StatusWording.GetProblem(report) ?? "The probes show no problem.";
        return $"Diagnosis at {report.State.Probes.TakenAtUtc.UtcDateTime:HH:mm:ss} UTC: {problem}";
    }

    /// <summary>Returns the endpoint to fill in if the link names none: the only one with a finding for this runbook, or null.</summary>
    private static string? FindAffectedEndpoint(Diagnosis diagnosis, string name)
    {
        // A stalled disk has an alert of its own, but its finding is that of a write stall.
        var found = diagnosis.Findings.Where(f => f.Runbook == name || (name, f.Runbook) is ("EtcdDiskStalled", "EtcdEndpointWriteStalled"))
            .Where(f => diagnosis.GetStep(f) is not null).ToList();
        return found is [var only] ? only.Endpoint : null;
    }
}
