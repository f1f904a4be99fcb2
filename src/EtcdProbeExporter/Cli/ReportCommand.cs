using System.Text.Json;
using EtcdProbeExporter.Common.Files;
using EtcdProbeExporter.Configuration;
using EtcdProbeExporter.Diagnostics.Model;
using EtcdProbeExporter.Incidents.Journal;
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
        their faults, times and impact. Ends with each cluster's number of incidents,
        time without writes and availability.

        Exit codes: 0 success, 1 the exporter or journal could not be read, 2 invalid
        usage or an unknown cluster.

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
            // A large journal takes a while to read and print, and a signal must end the command at any point.
            return await BlockingCall.Start(() => PrintJournal(journal)).WaitAsync(cancellationToken);
        }

        var (document, error) = await ExporterClient.GetJsonAsync(
            exporter, client, "api/v1/incidents", IncidentJson.Compact.IncidentsDocument, Timeout, cancellationToken);
        return document?.Incidents is null ? context.Fail(error) : Print(document, context.Environment.Time.GetUtcNow(), exporter);

        int PrintJournal(string path)
        {
            // Report as of the last journal entry, because the exporter may have stopped and nothing later is known.
            var (content, readError) = ReadJournal(path);
            if (content?.LastSeen is not { } lastSeen)
            {
                return context.Fail(readError);
            }

            var stored = new IncidentsDocument
            {
                Incidents = content.Incidents,
                RecordedSince = content.RecordedSince,
                Coverage = content.Coverage,
            };
            return Print(stored, lastSeen < now ? lastSeen : now, link: null); // A writer's clock may have been ahead.
        }

        int Print(IncidentsDocument found, DateTimeOffset observedAt, Uri? link)
        {
            var known = GetClusters(found);
            if (cluster is not null && !known.Contains(cluster))
            {
                var source = link is null ? $"journal {journal}" : $"the exporter at {link}";
                var hint = known.Count > 0 ? $"; its clusters are {DisplayFormat.JoinFirst(known)}" : "";
                return context.Fail($"--cluster {QuotedText.Quote(cluster)}: {source} has no record of this cluster{hint}", ExitCode.Usage);
            }

            var report = Select(found, cluster, period, period.GetEnd(observedAt, context.Environment.Time.GetUtcNow()));
            var extent = DescribeExtent(report, observedAt);
            var width = context.Environment.OutputWidth;
            return context.WriteResult(format switch
            {
                ReportFormat.Json => JsonSerializer.Serialize(report, IncidentJson.Indented.IncidentsDocument) + "\n",
                ReportFormat.Markdown => IncidentReportFormatter.FormatMarkdown(report.Incidents, observedAt) + extent
                    + AvailabilityFormatter.FormatMarkdown(report.Summary!),
                _ => IncidentReportFormatter.FormatText(report.Incidents, observedAt, width) + extent
                    + AvailabilityFormatter.FormatText(report.Summary!, width),
            });
        }
    }

    private static List<string> GetClusters(IncidentsDocument found) =>
    [
        .. found.Incidents.Select(incident => incident.Cluster)
            .Union(found.RecordedSince?.Keys ?? [])
            .Union(found.Coverage?.Select(coverage => coverage.Cluster) ?? [])
            .Order(StringComparer.Ordinal),
    ];

    /// <summary>Returns the part of the record that belongs to the cluster and the period, with its totals.</summary>
    private static IncidentsDocument Select(IncidentsDocument found, string? cluster, ReportPeriod period, DateTimeOffset end)
    {
        var incidents = found.Incidents.Where(i => cluster is null || i.Cluster == cluster).Where(period.Overlaps).ToList();
        var coverage = (found.Coverage ?? []).Where(c => cluster is null || c.Cluster == cluster).ToList();
        return new IncidentsDocument
        {
            Incidents = incidents,
            RecordedSince = found.RecordedSince?.Where(entry => cluster is null || entry.Key == cluster).ToDictionary(),
            Coverage = coverage,
            Summary = AvailabilitySummary.Create(incidents, coverage, period.Since, end),
        };
    }

    /// <summary>Says which time the record is about, because the lack of an incident means nothing for any other time.</summary>
    private static string DescribeExtent(IncidentsDocument report, DateTimeOffset observedAt)
    {
        var starts = (report.RecordedSince?.Values ?? report.Coverage!.Select(coverage => coverage.Since)).Order().ToList();
        var until = DisplayFormat.FormatTimestamp(observedAt);
        if (starts.Count == 0)
        {
            return $"\nThe record ends at {until}. Its start is not known.\n";
        }

        var first = DisplayFormat.FormatTimestamp(starts[0]);
        var last = DisplayFormat.FormatTimestamp(starts[^1]);
        var youngest = starts[^1] - starts[0] > TimeSpan.FromMinutes(1) ? $"It has all clusters only since {last}.\n" : "";
        return $"\nThe record runs from {first} to {until}.\n{youngest}";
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
