using System.Diagnostics;
using Google.Protobuf.WellKnownTypes;
using Prometheus;

namespace EtcdProbeExporter.Metrics;

/// <summary>Tables of metrics that are read from the same record, as a registry has them.</summary>
internal sealed record Families<T>(MetricRegistry Registry, (Metric<T> Row, Family Family)[] All);

/// <summary>A row as the library has it, with its series.</summary>
internal sealed class Family(Metric row, Collector collector)
{
    private readonly HashSet<Series> _series = [];

    public Metric Row => row;

    public IEnumerable<Series> Series => _series;

    /// <summary>A new one; each label set once.</summary>
    /// <param name="began">When counting began.</param>
    public Series Add(string[] labels, Timestamp began)
    {
        ChildBase child = collector switch
        {
            Gauge gauge => gauge.WithLabels(labels),
            Counter counter => counter.WithLabels(labels),
            Histogram histogram => histogram.WithLabels(labels),
            _ => throw new UnreachableException(),
        };
        var series = new Series(row, child, labels, began);
        _series.Add(series);
        return series;
    }

    public void Remove(Series series)
    {
        series.Remove();
        _series.Remove(series);
    }
}
