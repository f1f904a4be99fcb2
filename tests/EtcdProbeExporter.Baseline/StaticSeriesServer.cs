using System.Globalization;
using Prometheus;

namespace EtcdProbeExporter.Baseline;

/// <summary>
/// The baseline for the memory and scrape cost of series. prometheus-net stores and serves the series, and their values never change.
/// </summary>
internal static class StaticSeriesServer
{
    /// <summary>Serves the series at every path on loopback until the process is terminated.</summary>
    /// <param name="path">
    /// A file with one line per series. The tab-separated fields are the type, name, label names, label values and bucket bounds.
    /// </param>
    /// <param name="port">The port to listen on.</param>
    public static async Task ServeAsync(string path, int port)
    {
        var registry = Prometheus.Metrics.NewCustomRegistry();
        var factory = Prometheus.Metrics.WithCustomRegistry(registry);
        foreach (var line in File.ReadLines(path))
        {
            Add(factory, line.Split('\t'));
        }

        await using var app = BareServer.Build(port);
        app.MapMetrics("/{**path}", registry);
        await app.RunAsync();
    }

    private static void Add(MetricFactory factory, string[] series)
    {
        var (type, name, labels) = (series[0], series[1], SplitList(series[2]));
        // The exporter also stores each label value only once.
        string[] values = labels is [] ? [] : [.. series[3].Split('|').Select(string.Intern)];
        switch (type)
        {
            case "gauge":
                factory.CreateGauge(name, name, labels).WithLabels(values).Publish();
                break;
            case "counter":
                factory.CreateCounter(name, name, labels).WithLabels(values).Publish();
                break;
            default:
                var bounds = new HistogramConfiguration
                {
                    Buckets = [.. SplitList(series[4]).Select(bound => double.Parse(bound, CultureInfo.InvariantCulture))],
                };
                factory.CreateHistogram(name, name, labels, bounds).WithLabels(values).Publish();
                break;
        }
    }

    private static string[] SplitList(string list) => list.Split('|', StringSplitOptions.RemoveEmptyEntries);
}
