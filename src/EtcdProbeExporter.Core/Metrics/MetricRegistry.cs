using Prometheus;

namespace EtcdProbeExporter.Metrics;

/// <summary>
/// Wraps the prometheus-net registry and tracks the additional data that the protobuf format needs for each metric family. This class is
/// not thread-safe, so all access goes through <see cref="Updates"/>.
/// </summary>
internal sealed class MetricRegistry
{
    private readonly TimeProvider _time;
    private readonly MetricFactory _factory;
    private readonly Dictionary<string, RegisteredFamily> _families = new(StringComparer.Ordinal);

    /// <param name="time">The clock for the start timestamps of counters and histograms.</param>
    public MetricRegistry(TimeProvider time)
    {
        _time = time;
        Inner = Prometheus.Metrics.NewCustomRegistry();
        _factory = Prometheus.Metrics.WithCustomRegistry(Inner);
        _factory.ExemplarBehavior = ExemplarBehavior.NoExemplars(); // Otherwise, each update looks up the current trace for nothing.
    }

    public CollectorRegistry Inner { get; }

    /// <summary>The queue that serializes all updates and reads of the metrics.</summary>
    public MetricUpdateQueue Updates { get; } = new();

    public IEnumerable<RegisteredFamily> Families => _families.Values;

    /// <summary>The current time, which is used as the start timestamp of new series.</summary>
    public DateTimeOffset Now => _time.GetUtcNow();

    /// <summary>Returns the families of the given tables, and registers the metrics that are new.</summary>
    public MetricFamilySet<T> GetFamilies<T>(params MetricTable<T>[] tables)
    {
        var definitions = tables.SelectMany(table => table.Definitions);
        return new MetricFamilySet<T>(this, [.. definitions.Select(definition => (definition, GetOrRegister(definition)))]);
    }

    /// <summary>Adds a metric to the exposition, which lists the metrics in this order.</summary>
    public RegisteredFamily Register(MetricDefinition definition)
    {
        // A series is not exported until it has a value. Counters are explicitly initialized to 0 when counting starts.
        Collector collector = definition.Type switch
        {
            MetricType.Gauge => _factory.CreateGauge(
                definition.Name, definition.Help, definition.Labels, new GaugeConfiguration { SuppressInitialValue = true }),
            MetricType.Histogram => _factory.CreateHistogram(
                definition.Name, definition.Help, definition.Labels,
                new HistogramConfiguration { Buckets = definition.Bounds, SuppressInitialValue = true }),
            _ => _factory.CreateCounter(
                definition.Name, definition.Help, definition.Labels, new CounterConfiguration { SuppressInitialValue = true }),
        };
        var family = new RegisteredFamily(definition, collector);
        _families.Add(definition.Name, family); // Throws on a duplicate name, which is a bug.
        return family;
    }

    private RegisteredFamily GetOrRegister(MetricDefinition definition) =>
        _families.GetValueOrDefault(definition.Name) ?? Register(definition);
}

/// <summary>Holds the registered families of one or more tables that read from the same source type.</summary>
internal sealed record MetricFamilySet<T>(MetricRegistry Registry, (MetricDefinition<T> Definition, RegisteredFamily Family)[] All);
