using System.Diagnostics;
using Google.Protobuf.WellKnownTypes;
using Prometheus;

namespace EtcdProbeExporter.Metrics;

/// <summary>
/// The library's registry, and the families in it with what the library does not keep of them. One thread at a time: see
/// <see cref="Changes"/>.
/// </summary>
internal sealed class MetricRegistry
{
    private readonly TimeProvider _time;
    private readonly MetricFactory _factory;
    private readonly Dictionary<string, Family> _families = new(StringComparer.Ordinal);

    /// <param name="time">Where the times come from at which counting began.</param>
    public MetricRegistry(TimeProvider time)
    {
        _time = time;
        Library = Prometheus.Metrics.NewCustomRegistry();
        _factory = Prometheus.Metrics.WithCustomRegistry(Library);
        _factory.ExemplarBehavior = ExemplarBehavior.NoExemplars(); // else each value looks for a trace, and none is kept
    }

    public CollectorRegistry Library { get; }

    /// <summary>All that changes metrics, and all that reads them.</summary>
    public MetricChanges Changes { get; } = new();

    public IEnumerable<Family> Families => _families.Values;

    /// <summary>From then on counts what begins now.</summary>
    public DateTimeOffset Now => _time.GetUtcNow();

    /// <summary>Registers the metrics of these tables; once only.</summary>
    public Families<T> Add<T>(params MetricTable<T>[] tables) =>
        new(this, [.. tables.SelectMany(table => table.Rows).Select(row => (row, Add(row)))]);

    private Family Add(Metric row)
    {
        // Nothing is shown before it has a value. Counters get their 0 when there is something to count.
        Collector collector = row.Type switch
        {
            MetricType.Gauge => _factory.CreateGauge(
                row.Name, row.Help, row.Labels, new GaugeConfiguration { SuppressInitialValue = true }),
            MetricType.Histogram => _factory.CreateHistogram(
                row.Name, row.Help, row.Labels, new HistogramConfiguration { Buckets = row.Bounds, SuppressInitialValue = true }),
            _ => _factory.CreateCounter(row.Name, row.Help, row.Labels, new CounterConfiguration { SuppressInitialValue = true }),
        };
        var family = new Family(row, collector);
        _families.Add(row.Name, family); // twice the same name is a defect
        return family;
    }
}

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
