using System.Diagnostics;
using Google.Protobuf.WellKnownTypes;
using Prometheus;

namespace EtcdProbeExporter.Metrics;

/// <summary>Pairs a metric definition with its prometheus-net collector and tracks its series.</summary>
internal sealed class RegisteredFamily(MetricDefinition definition, Collector collector)
{
    private readonly HashSet<Series> _series = [];

    public MetricDefinition Definition => definition;

    public IEnumerable<Series> Series => _series;

    /// <summary>Creates a series. The caller must not add the same label set twice.</summary>
    /// <param name="startedAt">The time at which counting started.</param>
    public Series Add(string[] labels, Timestamp startedAt)
    {
        ChildBase child = collector switch
        {
            Gauge gauge => gauge.WithLabels(labels),
            Counter counter => counter.WithLabels(labels),
            Histogram histogram => histogram.WithLabels(labels),
            _ => throw new UnreachableException(),
        };
        var series = new Series(definition, child, labels, startedAt);
        _series.Add(series);
        return series;
    }

    public void Remove(Series series)
    {
        series.Remove();
        _series.Remove(series);
    }
}
