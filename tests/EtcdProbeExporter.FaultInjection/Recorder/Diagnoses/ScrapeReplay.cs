using System.Text;
using EtcdProbeExporter.Common;
using EtcdProbeExporter.Diagnostics.Model;
using EtcdProbeExporter.Harness.Alerting;
using EtcdProbeExporter.Hosting;
using EtcdProbeExporter.Metrics;
using EtcdProbeExporter.Reports;

namespace EtcdProbeExporter.FaultInjection.Recorder.Diagnoses;

/// <summary>Continues an <see cref="InputReplay"/> through today's metrics, to the samples that Prometheus would store.</summary>
internal static class ScrapeReplay
{
    private const string Exporter = "first";

    /// <summary>
    /// Returns the scrapes of the exporter and the members, with the onset at <see cref="Recording.FaultAt"/>. Before the recording,
    /// the targets are up without any series, because some rules wait longer for a target that has just appeared.
    /// </summary>
    public static async Task<Recording> RunAsync(InputRecording inputs)
    {
        var replay = new InputReplay(inputs);
        var cluster = replay.Cluster;
        var metrics = new MetricsCollector(replay, ("1", "replay"), cluster.Errors, cluster.Pauses.Throttling, FeatureMetrics.Definitions);
        using var instruments = new ClusterInstruments(metrics, cluster.Configuration);
        metrics.RecordConfigLoad(succeeded: true);
        metrics.RecordClusterCount(1);
        replay.Observer = instruments;

        var exporter = new ScrapeLog(Exporter, TimeSpan.Zero, ScrapeLog.FormatExporterLabels(Exporter));
        List<Instant> scrapeTimes = [];
        var nextScrape = inputs.Marks[InputRecording.Onset] - Recording.FaultAt;
        ClusterReport? last = null;
        foreach (var report in replay.EvaluateAll(Recording.ScrapeInterval))
        {
            FeatureMetrics.Publish(instruments, report);
            last = report;
            for (; nextScrape <= report.State.Probes.TakenAt; nextScrape += Recording.ScrapeInterval)
            {
                exporter.Add(report.State.Probes.IsFirstRoundComplete ? await ScrapeAsync(metrics) : "");
                scrapeTimes.Add(nextScrape);
            }
        }

        var members =
            from endpoint in last!.State.Probes.Endpoints
            let labels = ScrapeLog.FormatMemberLabels(endpoint.Address.Label, DisplayFormat.GetShortName(endpoint, last.State.View))
            from series in ScrapeMember(inputs.Metrics[endpoint.Address.Label], labels, scrapeTimes)
            select series;
        return new Recording([.. exporter.GetSeries(), .. members]);
    }

    private static async Task<string> ScrapeAsync(MetricsCollector metrics)
    {
        using var text = new MemoryStream();
        await metrics.Registry.Updates.ReadAsync(
            () =>
            {
                metrics.Refresh();
                return metrics.Registry.Inner.CollectAndExportAsTextAsync(text);
            },
            CancellationToken.None);
        return Encoding.UTF8.GetString(text.ToArray());
    }

    /// <summary>Serves each scrape with the latest recorded fetch, which is up to two seconds earlier.</summary>
    private static IEnumerable<RecordedSeries> ScrapeMember(RecordedMetrics member, string labels, List<Instant> scrapeTimes)
    {
        var scrapes = new ScrapeLog(RecordedSeries.MemberTarget, TimeSpan.Zero, labels);
        foreach (var time in scrapeTimes)
        {
            var index = member.Fetches.Count(fetch => fetch.RequestedAt <= time) - 1;
            if (index < 0)
            {
                scrapes.Add("");
                continue;
            }

            scrapes.Add(member.Fetches[index].Error is null ? member.GetResponse(index) : null);
        }

        return scrapes.GetSeries();
    }
}
