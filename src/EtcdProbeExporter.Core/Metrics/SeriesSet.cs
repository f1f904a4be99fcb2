using Google.Protobuf.WellKnownTypes;

namespace EtcdProbeExporter.Metrics;

/// <summary>
/// Holds the series of one subject, such as an endpoint, a cluster or the exporter itself, so that they can be updated and removed
/// together. Keep the overhead per series low, because series account for more than half of the exporter's retained objects.
/// </summary>
/// <typeparam name="T">The type of the source object that the values are read from.</typeparam>
internal sealed class SeriesSet<T> : ISeriesSet
{
    private readonly (MetricDefinition<T> Definition, RegisteredFamily Family)[] _metrics;
    private readonly Series[][] _series; // One array per metric.
    private readonly string[] _subjectLabels;
    private readonly Timestamp _startedAt;
    private readonly SampleWriter _recordSample;
    private readonly SampleWriter _updateSample;
    private int _metricIndex; // The metric that is currently being read.
    private int _updatedCount; // The number of its series that were just updated. They are at the front of its array.

    /// <param name="subjectLabels">The values of the labels that identify the subject.</param>
    public SeriesSet(MetricFamilySet<T> families, params string[] subjectLabels)
    {
        _metrics = families.All;
        _subjectLabels = subjectLabels;
        _startedAt = families.Registry.Now.ToTimestamp();
        _series = Array.ConvertAll(_metrics, _ => Array.Empty<Series>());
        _recordSample = RecordSample;
        _updateSample = UpdateSample;
    }

    /// <summary>Records an event. This can create series, but never removes any.</summary>
    public void Record(T source)
    {
        for (_metricIndex = 0; _metricIndex < _metrics.Length; _metricIndex++)
        {
            _metrics[_metricIndex].Definition.Collect(source, _recordSample);
        }
    }

    /// <summary>Updates the series from the current state, and removes those for which the state has no value.</summary>
    public void Update(T source)
    {
        for (_metricIndex = 0; _metricIndex < _metrics.Length; _metricIndex++)
        {
            _updatedCount = 0;
            _metrics[_metricIndex].Definition.Collect(source, _updateSample);
            Truncate(_updatedCount);
        }
    }

    /// <summary>Removes all series of the subject.</summary>
    public void Remove()
    {
        for (_metricIndex = 0; _metricIndex < _metrics.Length; _metricIndex++)
        {
            Truncate(0);
        }
    }

    /// <inheritdoc/>
    public void ExpireGauges()
    {
        for (_metricIndex = 0; _metricIndex < _metrics.Length; _metricIndex++)
        {
            if (_metrics[_metricIndex].Definition is { Type: MetricType.Gauge, NeverExpires: false })
            {
                Truncate(0);
            }
        }
    }

    private void RecordSample(double? value, ReadOnlySpan<string> labels)
    {
        var index = FindOrAddSeries(labels, startIndex: 0);
        if (value is { } known)
        {
            _series[_metricIndex][index].Record(known);
        }
        else
        {
            _series[_metricIndex][index].Publish();
        }
    }

    private void UpdateSample(double? value, ReadOnlySpan<string> labels)
    {
        if (value is not { } known)
        {
            return;
        }

        var index = FindOrAddSeries(labels, startIndex: _updatedCount); // Most updates list the same series in the same order.
        var series = _series[_metricIndex];
        series[index].Record(known);
        if (index >= _updatedCount)
        {
            (series[_updatedCount], series[index]) = (series[index], series[_updatedCount]);
            _updatedCount++;
        }
    }

    /// <summary>
    /// Returns the index of a series of the current metric, and creates the series if necessary. A lookup in prometheus-net would need a
    /// new array with all label values.
    /// </summary>
    private int FindOrAddSeries(ReadOnlySpan<string> labels, int startIndex)
    {
        var series = _series[_metricIndex];
        for (var i = 0; i < series.Length; i++)
        {
            var index = (startIndex + i) % series.Length;
            if (labels.SequenceEqual(series[index].Labels.AsSpan(_subjectLabels.Length)))
            {
                return index;
            }
        }

        _series[_metricIndex] = [.. series, _metrics[_metricIndex].Family.Add([.. _subjectLabels, .. labels], _startedAt)];
        return series.Length;
    }

    private void Truncate(int count)
    {
        if (count < _series[_metricIndex].Length)
        {
            Array.ForEach(_series[_metricIndex][count..], _metrics[_metricIndex].Family.Remove);
            _series[_metricIndex] = _series[_metricIndex][..count];
        }
    }
}

/// <summary>Allows series sets with different source types to be stored and removed together.</summary>
internal interface ISeriesSet
{
    void Remove();

    /// <summary>Removes the gauges until the next update. Counters keep their values.</summary>
    void ExpireGauges();
}
