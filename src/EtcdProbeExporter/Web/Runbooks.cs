using System.Text;
using System.Text.Json;
using EtcdProbeExporter.Findings;
using EtcdProbeExporter.Rules;
using EtcdProbeExporter.Views;

namespace EtcdProbeExporter.Web;

/// <summary>
/// Serves the embedded runbooks and their index at <c>/runbooks/</c>, so that on-call engineers can read them without internet access. The
/// <c>?cluster=</c> and <c>?endpoint=</c> parameters select the addresses that are filled in. Browsers receive HTML, and other clients
/// receive plain text. <c>NAME.json</c> returns the cluster's <see cref="RunbookFacts"/>, and <c>NAME.md</c> returns the original Markdown.
/// </summary>
/// <param name="reachedAt">Returns the address at which a request reached the exporter, or null if it is unknown.</param>
internal sealed class Runbooks(IServedExporter exporter, Func<HttpRequest, ScrapeAddress?> reachedAt)
{
    private const string List = "README";

    /// <summary>The line width for plain text. The server cannot know the width of the client's terminal.</summary>
    private const int Width = 80;

    public Task AnswerAsync(HttpContext context)
    {
        context.Response.Headers.Vary = "Accept";
        var (asked, form) = Split(context.Request.RouteValues["name"] as string ?? "");
        var name = asked.Length == 0 ? List : asked;
        if (ShippedFiles.Runbook(name) is not { } markdown || (name == List && form == ".json"))
        {
            return Answers.SendAsync(context, StatusCodes.Status404NotFound, "runbook not found; see /runbooks/ for the list\n");
        }

        switch (form)
        {
            case ".md":
                return Answers.SendAsync(context, StatusCodes.Status200OK, markdown);
            case ".json":
                var facts = JsonSerializer.SerializeToUtf8Bytes(FactsFor(name, context.Request), RunbookJsonContext.Default.RunbookFacts);
                return Answers.SendAsync(context, StatusCodes.Status200OK, Answers.Json, facts);
        }

        if (WantsPage(context.Request))
        {
            context.Response.Headers.ContentSecurityPolicy = RunbookPage.ContentSecurityPolicy;
            return Answers.SendAsync(
                context, StatusCodes.Status200OK, "text/html; charset=utf-8", Encoding.UTF8.GetBytes(PageOf(name, context.Request)));
        }

        return Answers.SendAsync(context, StatusCodes.Status200OK, name == List ? RunbookText.List()
            : RunbookText.Of(name, new RunbookValues(FactsFor(name, context.Request)), Width)!);
    }

    private static (string Name, string Form) Split(string path) =>
        Path.GetExtension(path) is ".md" or ".json" ? (Path.GetFileNameWithoutExtension(path), Path.GetExtension(path)) : (path, "");

    /// <summary>Returns whether the client prefers HTML. Browsers list it explicitly, while curl and scripts accept any type.</summary>
    private static bool WantsPage(HttpRequest request)
    {
        var accepted = request.GetTypedHeaders().Accept;
        return WeightOf("text/html") is > 0 and var html && html >= WeightOf("text/plain");

        double WeightOf(string type) => accepted.Where(range => range.MediaType.Equals(type, StringComparison.OrdinalIgnoreCase))
            .Select(range => range.Quality ?? 1).DefaultIfEmpty(0).Max();
    }

    private string PageOf(string name, HttpRequest request)
    {
        var query = RunbookLink.Query(request.Asked("cluster"), request.Asked("endpoint"));

        // Without a trailing slash, relative links in the index would resolve against the root instead of /runbooks/.
        return name == List
            ? RunbookPage.List(query, request.Path.Value!.EndsWith("/runbooks", StringComparison.Ordinal) ? "runbooks/" : "")
            : RunbookPage.Of(name, new RunbookValues(FactsFor(name, request)), query)!;
    }

    private RunbookFacts FactsFor(string name, HttpRequest request)
    {
        var (cluster, endpoint) = (request.Asked("cluster"), request.Asked("endpoint"));
        var rounds = exporter.Rounds();
        var meant = rounds.Where(r => cluster is not null ? r.Name == cluster
            : rounds.Count == 1 || r.Endpoint(endpoint) is not null).ToList();
        if (meant is not [var round])
        {
            List<string> choices = [.. rounds.Select(r => r.Name)];
            return new RunbookFacts
            {
                Choices = choices,
                Notice = choices.Count == 0 ? null
                    : $"Add ?cluster=NAME to the URL to fill in the endpoints (available: {RunbookFacts.Some(choices)}).",
            };
        }

        var finding = FindingOf(round, name, endpoint);
        var configuration = exporter.ContextOf(round.Name)?.Configuration;
        var address = reachedAt(request) is { } at ? $"{at.Scheme}://{at.Authority}{at.PathPrefix}/" : null;
        var url = Uri.TryCreate(address, UriKind.Absolute, out var reached) ? reached : null;
        return RunbookFacts.Of(round, configuration, endpoint ?? finding?.Endpoint, url) with
        {
            Wrong = finding?.Text,
            DoNow = finding?.DoNow,
        };
    }

    /// <summary>
    /// Returns the active finding for an alert, filtered by endpoint if one is given. Returns null unless exactly one matches.
    /// </summary>
    private static Finding? FindingOf(Round round, string name, string? endpoint)
    {
        var found = round.Findings
            .Where(f => f.Runbook == name && f.DoNow.Length > 0 && (endpoint is null || f.Endpoint == endpoint)).ToList();
        return found.Count == 1 ? found[0] : null;
    }
}
