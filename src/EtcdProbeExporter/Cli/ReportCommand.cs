using System.Text.Json;
using EtcdProbeExporter.Common.Files;
using EtcdProbeExporter.Configuration;
using EtcdProbeExporter.Incidents.Journal;
using EtcdProbeExporter.Incidents.Tracking;
using EtcdProbeExporter.Parsing;
using EtcdProbeExporter.Reports;
using EtcdProbeExporter.Reports.Json;
using EtcdProbeExporter.Reports.Text;

namespace EtcdProbeExporter.Cli;

/// <summary>The <c>report</c> subcommand, which lists the incidents from a running exporter or a journal file.</summary>
internal sealed class ReportCommand() : CliCommand("report", Url, HttpConfigFile, JournalFile, Since, Until, Cluster, Output)
{
    private const string DefaultExporterUrl = "http://127.0.0.1:10379";

    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(10);

    private static readonly CommandFlag<Uri?> Url = new(
        "--url", ValueParsers.ExporterUrl, $"exporter to query [default: {DefaultExporterUrl}]");

    private static readonly CommandFlag<string?> HttpConfigFile = new(
        "--http.config.file", ValueParsers.File,
        "HTTP client configuration for the exporter (basic_auth, tls_config), as in promtool; --cacert, --cert, --key, --user and --password override it");

    private static readonly CommandFlag<string?> JournalFile = new(
        "--journal", ValueParsers.File, "read incidents from this journal file instead of querying an exporter");

    private static readonly CommandFlag<ReportTime?> Since = new(
        "--since", ReportTime.Parser,
        "start of the period: a duration before now (2h), a date (2026-03-01, 00:00 UTC) or an RFC 3339 time");

    private static readonly CommandFlag<ReportTime?> Until = new(
        "--until", ReportTime.Parser, "end of the period, which is excluded, in the same forms as --since [default: now]");

    private static readonly CommandFlag<string?> Cluster =
        new("--cluster", ValueParsers.Text("name"), "show only incidents in this cluster");

    private static readonly CommandFlag<ReportFormat> Output = new(
        "--output -o", ValueParsers.OneOf<ReportFormat>("format"), "text, markdown or json [default: text]");

    protected override string Usage => """
        Usage: etcd-probe-exporter report [flags]

        Lists the incidents recorded by a running exporter or in a journal file, with
        their cause, duration and impact. Ends with each cluster's number of incidents,
        time without writes and availability.

        Exit codes: 0 success, 1 the exporter or journal could not be read, 2 invalid
        usage.

        """;

    public override async Task<int> RunAsync(CommandContext context, CancellationToken cancellationToken)
    {
        var exporter = context.ReadFlag(Url) ?? new Uri(DefaultExporterUrl);
        var client = HttpClientConfiguration.Read(context.GetRawValue(HttpConfigFile), context.Files)
            .WithFlags(context.Flags, context.Files);
        var now = context.Environment.Time.GetUtcNow();
        var period = new ReportPeriod(context.ReadFlag(Since)?.Resolve(now), context.ReadFlag(Until)?.Resolve(now));
        var cluster = context.ReadFlag(Cluster);
        var format = context.ReadFlag(Output);
        var journal = context.ReadFlag(JournalFile);
        if (context.Errors.HasErrors)
        {
            return context.ReportErrors();
        }

        if (period.Since >= period.Until || period.Since > now)
        {
            return context.Fail("--since must be in the past, and before --until", ExitCode.Usage);
        }

        if (journal is not null)
        {
            // Report as of the last journal entry, because the exporter may have stopped and nothing later is known.
            var (content, readError) = ReadJournal(journal);
            return content?.LastSeen is { } observedAt
                ? Print(content.Incidents, content.Coverage, observedAt, link: null)
                : context.Fail(readError);
        }

        var (document, error) = await ExporterClient.GetJsonAsync(
            exporter, client, "api/v1/incidents", IncidentJson.Compact.IncidentsDocument, Timeout, cancellationToken);
        return document?.Incidents is { } fetched
            ? Print(fetched, document.Coverage ?? [], context.Environment.Time.GetUtcNow(), exporter)
            : context.Fail(error);

        int Print(IEnumerable<Incident> found, IEnumerable<Coverage> covered, DateTimeOffset observedAt, Uri? link)
        {
            var incidents = found.Where(i => cluster is null || i.Cluster == cluster).Where(period.Overlaps).ToList();
            var coverage = covered.Where(c => cluster is null || c.Cluster == cluster).ToList();
            var end = period.GetEnd(observedAt, context.Environment.Time.GetUtcNow());
            var summary = AvailabilitySummary.Create(incidents, coverage, period.Since, end);
            var width = context.Environment.OutputWidth;
            return context.WriteResult(format switch
            {
                ReportFormat.Json => JsonSerializer.Serialize(
                    new IncidentsDocument { Incidents = incidents, Coverage = coverage, Summary = summary },
                    IncidentJson.Indented.IncidentsDocument) + "\n",
                ReportFormat.Markdown =>
                    IncidentReportFormatter.FormatMarkdown(incidents, observedAt, link) + AvailabilityFormatter.FormatMarkdown(summary),
                _ => IncidentReportFormatter.FormatText(incidents, observedAt, link, width)
                    + AvailabilityFormatter.FormatText(summary, width),
            });
        }
    }

    private static (JournalContent? Content, string? Error) ReadJournal(string path)
    {
        try
        {
            var content = JournalContent.Parse(RotatingFile.ReadLines(path));
            return content.LastSeen is null ? (null, $"journal {path} does not exist or has no entries") : (content, null);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            return (null, $"cannot read journal {path}: {RegularFile.DescribeError(e)}");
        }
    }
}

internal enum ReportFormat
{
    Text,
    Markdown,
    Json,
}
