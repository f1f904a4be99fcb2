using System.Text;
using System.Text.Json;
using EtcdProbeExporter.Findings;
using EtcdProbeExporter.Rules;
using EtcdProbeExporter.Views;

namespace EtcdProbeExporter.Web;

/// <summary>
/// The runbooks from the binary, for people who are woken where there is no way out to the internet: <c>/runbooks/NAME</c>, and their
/// list, with the addresses of the cluster that <c>?cluster=</c> and <c>?endpoint=</c> name. A browser gets a page, every other client the
/// same as text. <c>NAME.json</c> is what is known of that cluster (<see cref="RunbookFacts"/>), <c>NAME.md</c> the Markdown as it is
/// shipped.
/// </summary>
/// <param name="reachedAt">Under which address a request reaches us; null: not known.</param>
internal sealed class Runbooks(IServedExporter exporter, Func<HttpRequest, ScrapeAddress?> reachedAt)
{
    private const string List = "README";

    /// <summary>Of a terminal: what curl writes to is not known here.</summary>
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

    /// <summary>Browsers name HTML; curl and scripts take anything, and are given what can be read without one.</summary>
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

        // Without the slash at its end the address of the list is that of a file beside the status page.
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

    /// <summary>What is wrong now by the alert of that name: at the endpoint, or the one thing in the cluster.</summary>
    private static Finding? FindingOf(Round round, string name, string? endpoint)
    {
        var found = round.Findings
            .Where(f => f.Runbook == name && f.DoNow.Length > 0 && (endpoint is null || f.Endpoint == endpoint)).ToList();
        return found.Count == 1 ? found[0] : null;
    }
}
