using System.Text;
using EtcdProbeExporter.Metrics;

namespace EtcdProbeExporter.Tests.Metrics;

/// <summary>Scrapes a registry without going through HTTP.</summary>
internal static class MetricRegistryExtensions
{
    public static async Task<string> GetTextAsync(this MetricRegistry registry)
    {
        using var text = new MemoryStream();
        await registry.Updates.ReadAsync(() => registry.Inner.CollectAndExportAsTextAsync(text), default);
        return Encoding.UTF8.GetString(text.ToArray());
    }

    /// <summary>Returns the value of each series, keyed by <c>name{label=value,…}</c>. A histogram is represented by its count.</summary>
    public static async Task<Dictionary<string, double>> GetSeriesAsync(this MetricRegistry registry) =>
        ExpositionText.Parse(await registry.GetTextAsync()).Families
            .SelectMany(f => f.Samples.Where(s => f.Type != "histogram" || s.Name.EndsWith("_count", StringComparison.Ordinal))
                .Select(s => (f.Name, s.Labels, s.Value)))
            .ToDictionary(s => $"{s.Name}{{{string.Join(',', s.Labels.Select(l => $"{l.Key}={l.Value}"))}}}", s => s.Value);
}
