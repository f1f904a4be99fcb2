namespace EtcdProbeExporter.Metrics;

/// <summary>Metrics about one kind of thing that are read from the same record.</summary>
/// <typeparam name="T">The record: a round of a cluster, say, or something that happened.</typeparam>
/// <param name="subject">The labels that say which thing.</param>
internal sealed class MetricTable<T>(params string[] subject)
{
    private readonly List<Metric<T>> _rows = [];

    public IReadOnlyList<Metric<T>> Rows => _rows;

    /// <summary>One series; null: there is none.</summary>
    public MetricTable<T> Gauge(string name, string help, Func<T, double?> value) => Add(MetricType.Gauge, name, help, value);

    public MetricTable<T> Gauge(string name, string help, string[] labels, Func<T, IEnumerable<Sample>> series) =>
        Add(MetricType.Gauge, name, help, labels, series);

    /// <summary>A series that is always 1: what it says are its labels. Null: there is none.</summary>
    public MetricTable<T> Info(string name, string help, string[] labels, Func<T, string[]?> values) =>
        Add(MetricType.Gauge, name, help, labels, (record, emit) =>
        {
            if (values(record) is { } known)
            {
                emit(1, known);
            }
        });

    /// <summary>A series for each state, 1 for the present one and 0 for the others. Null: there are none.</summary>
    public MetricTable<T> States(string name, string help, string label, IEnumerable<string> all, Func<T, string?> present)
    {
        string[] states = [.. all];
        return Add(MetricType.Gauge, name, help, [label], (record, emit) =>
        {
            var now = present(record);
            foreach (var state in now is null ? [] : states)
            {
                emit(state == now ? 1 : 0, state);
            }
        });
    }

    /// <inheritdoc cref="Gauge(string, string, Func{T, double?})"/>
    public MetricTable<T> Counter(string name, string help, Func<T, double?> added) => Add(MetricType.Counter, name, help, added);

    public MetricTable<T> Counter(string name, string help, string[] labels, Func<T, IEnumerable<Sample>> added) =>
        Add(MetricType.Counter, name, help, labels, added);

    /// <inheritdoc cref="Gauge(string, string, Func{T, double?})"/>
    public MetricTable<T> Total(string name, string help, Func<T, double?> reached) => Add(MetricType.Total, name, help, reached);

    public MetricTable<T> Total(string name, string help, string[] labels, Func<T, IEnumerable<Sample>> reached) =>
        Add(MetricType.Total, name, help, labels, reached);

    public MetricTable<T> Histogram(
        string name, string help, double[] bounds, string[] labels, Func<T, IEnumerable<Sample>> observed) =>
        Add(MetricType.Histogram, name, help, labels, Each(observed), bounds);

    private static Action<T, Emit> Each(Func<T, IEnumerable<Sample>> series) => (record, emit) =>
    {
        foreach (var sample in series(record))
        {
            emit(sample.Value, sample.Labels);
        }
    };

    private MetricTable<T> Add(MetricType type, string name, string help, string[] labels, Func<T, IEnumerable<Sample>> series) =>
        Add(type, name, help, labels, Each(series));

    private MetricTable<T> Add(MetricType type, string name, string help, Func<T, double?> value) =>
        Add(type, name, help, [], (record, emit) =>
        {
            if (value(record) is { } known)
            {
                emit(known);
            }
        });

    private MetricTable<T> Add(
        MetricType type, string name, string help, string[] labels, Action<T, Emit> read, double[]? bounds = null)
    {
        _rows.Add(new Metric<T>
        {
            Type = type,
            Name = name,
            Help = help,
            Labels = [.. subject, .. labels],
            Bounds = bounds ?? [],
            Read = read,
        });
        return this;
    }
}

/// <summary>
/// A row: all there is to know of one metric. The registry and docs/metrics.md are made from these rows, so that to add a metric is to add
/// a row to its table.
/// </summary>
internal abstract class Metric
{
    public required MetricType Type { get; init; }

    public required string Name { get; init; }

    /// <summary>One sentence or more.</summary>
    public required string Help { get; init; }

    /// <summary>Those that all rows of its table have come first: they say what the metric is about.</summary>
    public required string[] Labels { get; init; }

    /// <summary>The finite upper bounds of a histogram's classic buckets, ascending.</summary>
    public double[] Bounds { get; init; } = [];
}

/// <typeparam name="T">What its values are read from.</typeparam>
internal sealed class Metric<T> : Metric
{
    /// <summary>Says which series there are, and what each of them gets.</summary>
    public required Action<T, Emit> Read { get; init; }
}

/// <summary>Takes what a row says of one series.</summary>
/// <param name="value">
/// What a gauge shows or a total has reached, what is added to a counter, what a histogram observes; null: nothing, and a histogram exists
/// all the same.
/// </param>
/// <param name="labels">Without those of the table.</param>
internal delegate void Emit(double? value, params ReadOnlySpan<string> labels);

/// <summary>What a row says of one series, see <see cref="Emit"/>.</summary>
internal readonly record struct Sample(double? Value, params string[] Labels);

internal enum MetricType
{
    Gauge,

    /// <summary>Rows say what is added to it.</summary>
    Counter,

    /// <summary>A counter that is kept elsewhere: rows say how far it is.</summary>
    Total,

    Histogram,
}

/// <summary>
/// Label names of the product's metrics. <c>cluster</c> and <c>endpoint</c> alone would clash with labels that Prometheus setups attach.
/// </summary>
internal static class Label
{
    public const string Cluster = "etcd_cluster";
    public const string Endpoint = "etcd_endpoint";
    public const string Operation = "operation";
    public const string Reason = "reason";
}

/// <summary>What is no number as the number that a gauge shows.</summary>
internal static class GaugeValue
{
    public static double? Bit(bool? value) => value is { } known ? (known ? 1 : 0) : null;

    /// <summary>Unix time.</summary>
    public static double? Seconds(DateTimeOffset? at) => at is { } known ? known.ToUnixTimeMilliseconds() / 1000.0 : null;
}
