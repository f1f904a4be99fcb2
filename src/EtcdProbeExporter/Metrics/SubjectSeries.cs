using Google.Protobuf.WellKnownTypes;

namespace EtcdProbeExporter.Metrics;

/// <summary>
/// Holds the series of one subject, such as an endpoint, a cluster or the exporter itself, so that they can be updated and removed
/// together. Keep the overhead per series low, because series account for more than half of the exporter's retained objects.
/// </summary>
/// <typeparam name="T">The type of the source object that the values are read from.</typeparam>
internal sealed class SubjectSeries<T>
{
    private readonly (Metric<T> Row, Family Family)[] _rows;
    private readonly Series[][] _series; // One array per metric.
    private readonly string[] _subject;
    private readonly Timestamp _began;
    private readonly Emit _count;
    private readonly Emit _show;
    private int _row; // The metric that is currently being read.
    private int _mentioned; // The number of its series that were just updated. They are at the front of its array.

    /// <param name="subject">The values of the labels that identify the subject.</param>
    public SubjectSeries(Families<T> families, params string[] subject)
    {
        (_rows, _subject, _began) = (families.All, subject, families.Registry.Now.ToTimestamp());
        _series = Array.ConvertAll(_rows, _ => Array.Empty<Series>());
        (_count, _show) = (CountValue, ShowValue);
    }

    /// <summary>Records an event. This can create series, but never removes any.</summary>
    public void Count(T happened)
    {
        for (_row = 0; _row < _rows.Length; _row++)
        {
            _rows[_row].Row.Read(happened, _count);
        }
    }

    /// <summary>Updates the series from the current state, and removes those for which the state has no value.</summary>
    public void Show(T record)
    {
        for (_row = 0; _row < _rows.Length; _row++)
        {
            _mentioned = 0;
            _rows[_row].Row.Read(record, _show);
            KeepFirst(_mentioned);
        }
    }

    /// <summary>Removes all series of the subject.</summary>
    public void Remove()
    {
        for (_row = 0; _row < _rows.Length; _row++)
        {
            KeepFirst(0);
        }
    }

    private void CountValue(double? value, ReadOnlySpan<string> labels)
    {
        var place = PlaceOf(labels, likely: 0);
        if (value is { } known)
        {
            _series[_row][place].Record(known);
        }
        else
        {
            _series[_row][place].Publish();
        }
    }

    private void ShowValue(double? value, ReadOnlySpan<string> labels)
    {
        if (value is not { } known)
        {
            return;
        }

        var place = PlaceOf(labels, likely: _mentioned); // Most updates list the same series in the same order.
        var series = _series[_row];
        series[place].Record(known);
        if (place >= _mentioned)
        {
            (series[_mentioned], series[place]) = (series[place], series[_mentioned]);
            _mentioned++;
        }
    }

    /// <summary>
    /// Returns the index of a series of the current metric, and creates the series if necessary. A lookup in prometheus-net would need a
    /// new array with all label values.
    /// </summary>
    private int PlaceOf(ReadOnlySpan<string> labels, int likely)
    {
        var series = _series[_row];
        for (var i = 0; i < series.Length; i++)
        {
            var place = (likely + i) % series.Length;
            if (labels.SequenceEqual(series[place].Labels.AsSpan(_subject.Length)))
            {
                return place;
            }
        }

        _series[_row] = [.. series, _rows[_row].Family.Add([.. _subject, .. labels], _began)];
        return series.Length;
    }

    private void KeepFirst(int count)
    {
        if (count < _series[_row].Length)
        {
            Array.ForEach(_series[_row][count..], _rows[_row].Family.Remove);
            _series[_row] = _series[_row][..count];
        }
    }
}
