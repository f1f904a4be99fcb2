namespace EtcdProbeExporter.Metrics;

/// <summary>
/// Builds a list of metric definitions that describe the same kind of subject, such as a cluster or an endpoint, and read their values from
/// the same source object.
/// </summary>
/// <typeparam name="T">The type of the source object, such as a cluster state or a probe event.</typeparam>
/// <param name="subjectLabels">The names of the labels that identify the subject.</param>
internal sealed class MetricTable<T>(params string[] subjectLabels)
{
    private readonly List<MetricDefinition<T>> _definitions = [];

    public IReadOnlyList<MetricDefinition<T>> Definitions => _definitions;

    /// <summary>Adds a gauge with one series. The series is absent while the callback returns null.</summary>
    public MetricTable<T> Gauge(string name, string help, Func<T, double?> value) => Add(MetricType.Gauge, name, help, value);

    /// <summary>Exempts the gauge that was added last from expiry. See <see cref="MetricDefinition.NeverExpires"/>.</summary>
    public MetricTable<T> NeverExpires()
    {
        _definitions[^1].NeverExpires = true;
        return this;
    }

    public MetricTable<T> Gauge(string name, string help, string[] labels, Func<T, IEnumerable<Sample>> series) =>
        Add(MetricType.Gauge, name, help, labels, series);

    /// <summary>
    /// Adds an info metric, which is always 1 and carries its data in labels. It is absent while the callback returns null.
    /// </summary>
    public MetricTable<T> Info(string name, string help, string[] labels, Func<T, string[]?> values) =>
        Add(MetricType.Gauge, name, help, labels, (source, write) =>
        {
            if (values(source) is { } known)
            {
                write(1, known);
            }
        });

    /// <summary>
    /// Adds a gauge with one series per state: 1 for the current state and 0 for the others. All series are absent while the callback
    /// returns null.
    /// </summary>
    public MetricTable<T> States(string name, string help, IEnumerable<string> all, Func<T, string?> getCurrent)
    {
        string[] states = [.. all];
        return Add(MetricType.Gauge, name, help, ["state"], (source, write) =>
        {
            if (getCurrent(source) is not { } current)
            {
                return;
            }

            foreach (var state in states)
            {
                write(state == current ? 1 : 0, state);
            }
        });
    }

    /// <summary>Adds a counter with one series. The callback returns the increment, or null for no value.</summary>
    public MetricTable<T> Counter(string name, string help, Func<T, double?> getIncrement) =>
        Add(MetricType.Counter, name, help, getIncrement);

    public MetricTable<T> Counter(string name, string help, string[] labels, Func<T, IEnumerable<Sample>> getIncrement) =>
        Add(MetricType.Counter, name, help, labels, getIncrement);

    /// <summary>Adds a counter that is maintained elsewhere. The callback returns the running total, or null for no value.</summary>
    public MetricTable<T> Total(string name, string help, Func<T, double?> getTotal) => Add(MetricType.Total, name, help, getTotal);

    public MetricTable<T> Total(string name, string help, string[] labels, Func<T, IEnumerable<Sample>> getTotal) =>
        Add(MetricType.Total, name, help, labels, getTotal);

    public MetricTable<T> Histogram(
        string name, string help, double[] bounds, string[] labels, Func<T, IEnumerable<Sample>> getObservations) =>
        Add(MetricType.Histogram, name, help, labels, WriteEach(getObservations), bounds);

    private static Action<T, SampleWriter> WriteEach(Func<T, IEnumerable<Sample>> series) => (source, write) =>
    {
        foreach (var sample in series(source))
        {
            write(sample.Value, sample.Labels);
        }
    };

    private MetricTable<T> Add(MetricType type, string name, string help, string[] labels, Func<T, IEnumerable<Sample>> series) =>
        Add(type, name, help, labels, WriteEach(series));

    private MetricTable<T> Add(MetricType type, string name, string help, Func<T, double?> value) =>
        Add(type, name, help, [], (source, write) =>
        {
            if (value(source) is { } known)
            {
                write(known);
            }
        });

    private MetricTable<T> Add(
        MetricType type, string name, string help, string[] labels, Action<T, SampleWriter> collect, double[]? bounds = null)
    {
        _definitions.Add(new MetricDefinition<T>
        {
            Type = type,
            Name = name,
            Help = help,
            Labels = [.. subjectLabels, .. labels],
            Bounds = bounds ?? [],
            Collect = collect,
        });
        return this;
    }
}

/// <summary>
/// Defines one metric. Both the registry and docs/metrics.md are generated from these definitions, so adding a metric only requires adding
/// a definition to a table.
/// </summary>
internal abstract class MetricDefinition
{
    public required MetricType Type { get; init; }

    public required string Name { get; init; }

    /// <summary>The help text, in complete sentences.</summary>
    public required string Help { get; init; }

    /// <summary>The label names, starting with the table's subject labels.</summary>
    public required string[] Labels { get; init; }

    /// <summary>The finite upper bounds of a histogram's classic buckets, in ascending order.</summary>
    public double[] Bounds { get; init; } = [];

    /// <summary>Whether a gauge remains when its cluster's evaluations have stopped, because it does not report an observation.</summary>
    public bool NeverExpires { get; set; }
}

/// <typeparam name="T">The type of the source object that the values are read from.</typeparam>
internal sealed class MetricDefinition<T> : MetricDefinition
{
    /// <summary>The callback that writes one sample for each series of the metric.</summary>
    public required Action<T, SampleWriter> Collect { get; init; }
}

/// <summary>Receives the sample for one series.</summary>
/// <param name="value">
/// The value of a gauge, the running total of a total, the increment of a counter, or the observation of a histogram. Null records nothing,
/// but can be used to create an empty histogram.
/// </param>
/// <param name="labels">The label values, excluding the table's subject labels.</param>
internal delegate void SampleWriter(double? value, params ReadOnlySpan<string> labels);

/// <summary>Holds the value and label values for one series. See <see cref="SampleWriter"/>.</summary>
internal readonly record struct Sample(double? Value, params string[] Labels);

internal enum MetricType
{
    Gauge,

    /// <summary>A counter whose samples are increments.</summary>
    Counter,

    /// <summary>A counter that is maintained elsewhere. Its samples are running totals.</summary>
    Total,

    Histogram,
}

/// <summary>
/// Defines the shared label names. The etcd_ prefix avoids a conflict with the <c>cluster</c> and <c>endpoint</c> labels that many
/// Prometheus setups attach.
/// </summary>
internal static class Label
{
    public const string Cluster = "etcd_cluster";
    public const string Endpoint = "etcd_endpoint";
    public const string Operation = "operation";
    public const string Reason = "reason";
}

/// <summary>Converts non-numeric values to gauge values.</summary>
internal static class GaugeValue
{
    public static double? FromBoolean(bool? value) => value switch
    {
        true => 1,
        false => 0,
        null => null,
    };

    public static double? ToUnixSeconds(DateTimeOffset? at) => at is { } known ? known.ToUnixTimeMilliseconds() / 1000.0 : null;
}
