using System.Text.Json;
using EtcdProbeExporter.Common;
using EtcdProbeExporter.Findings;
using EtcdProbeExporter.Settings;
using EtcdProbeExporter.Views;

namespace EtcdProbeExporter.Commands;

/// <summary>The <c>report</c> subcommand, which lists the incidents from a running exporter or a journal file.</summary>
internal sealed class ReportCommand() : Verb("report", Url, HttpConfigFile, JournalFile, Since, Cluster, Output)
{
    private const string DefaultExporter = "http://127.0.0.1:10379";

    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(10);

    private static readonly VerbFlag<Uri?> Url = new(
        "--url", ValueForms.ExporterUrl, $"exporter to query [default {DefaultExporter}]");

    private static readonly VerbFlag<string?> HttpConfigFile = new(
        "--http.config.file", ValueForms.File,
        "HTTP client configuration for the exporter (basic_auth, tls_config), as in promtool; --cacert, --cert, --key, --user and "
            + "--password override it");

    private static readonly VerbFlag<string?> JournalFile = new(
        "--journal", ValueForms.File, "read incidents from this journal file instead of querying an exporter");

    private static readonly VerbFlag<TimeSpan> Since = new(
        "--since", ValueForms.Duration, "show only incidents that are open or ended within this duration, such as 2h");

    private static readonly VerbFlag<string?> Cluster = new("--cluster", ValueForms.Text("name"), "show only incidents in this cluster");

    private static readonly VerbFlag<ReportFormat> Output = new(
        "--output -o", ValueForms.OneOf<ReportFormat>("format"), "text, markdown or json [default text]");

    protected override string Usage => """
        Usage: etcd-probe-exporter report [flags]

        Lists the incidents recorded by a running exporter or in a journal file, with
        their cause, duration and impact.

        Exit codes: 0 success, 1 the exporter or journal could not be read, 2 invalid
        usage.

        """;

    public override async Task<int> RunAsync(CommandCall call, CancellationToken cancellationToken)
    {
        var exporter = call.Read(Url) ?? new Uri(DefaultExporter);
        var client = HttpClientConfiguration.Read(call.Given(HttpConfigFile), call.Files).With(call.Flags, call.Files);
        var (since, cluster, format) = (call.Read(Since), call.Read(Cluster), call.Read(Output));
        var journal = call.Read(JournalFile);
        if (call.Errors.HasErrors)
        {
            return call.Refuse();
        }

        var now = call.Environment.Time.GetUtcNow();
        if (journal is not null)
        {
            // Report as of the last journal entry, because the exporter may have stopped and nothing later is known.
            var (content, unreadable) = Read(journal);
            return content?.LastSeen is { } seen ? Print(content.Incidents, seen, link: null) : call.Fail(unreadable);
        }

        var (document, objection) = await ExporterCall.ReadAsync(
            exporter, client, "api/v1/incidents", HistoryJson.Compact.IncidentsDocument, Timeout, cancellationToken);
        return document?.Incidents is { } told ? Print(told, now, exporter) : call.Fail(objection);

        int Print(IEnumerable<Incident> found, DateTimeOffset seen, Uri? link)
        {
            var incidents = found.Where(i => cluster is null || i.Cluster == cluster)
                .Where(i => since == TimeSpan.Zero || i.Ended is null || i.Ended >= now - since).ToList();
            return call.Answer(format switch
            {
                ReportFormat.Json => JsonSerializer.Serialize(
                    new IncidentsDocument { Incidents = incidents }, HistoryJson.Indented.IncidentsDocument) + "\n",
                ReportFormat.Markdown => IncidentText.Markdown(incidents, seen, link),
                _ => IncidentText.Of(incidents, seen, link, call.Environment.OutputWidth),
            });
        }
    }

    private static (JournalContent? Content, string? Objection) Read(string path)
    {
        try
        {
            var content = JournalContent.Of(AppendFile.ReadLines(path));
            return content.LastSeen is null ? (null, $"journal {path} does not exist or has no entries") : (content, null);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            return (null, $"cannot read journal {path}: {RegularFile.Objection(e)}");
        }
    }
}

internal enum ReportFormat
{
    Text,
    Markdown,
    Json,
}
