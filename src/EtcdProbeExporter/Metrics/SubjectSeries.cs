using Google.Protobuf.WellKnownTypes;

namespace EtcdProbeExporter.Metrics;

/// <summary>The series of some tables about one thing: an endpoint, a cluster, the exporter itself. They go with it.</summary>
/// <typeparam name="T">What their values are read from.</typeparam>
internal sealed class SubjectSeries<T>
{
    private readonly (Metric<T> Row, Family Family)[] _rows;
    private readonly Series[][] _series; // of each row
    private readonly string[] _subject;
    private readonly Timestamp _began;
    private readonly Emit _count;
    private readonly Emit _show;
    private int _row; // that is being read
    private int _mentioned; // so many of its series, which stand first

    /// <param name="subject">The values of the labels that say what the series are about.</param>
    public SubjectSeries(Families<T> families, params string[] subject)
    {
        (_rows, _subject, _began) = (families.All, subject, families.Registry.Now.ToTimestamp());
        _series = Array.ConvertAll(_rows, _ => Array.Empty<Series>());
        (_count, _show) = (CountValue, ShowValue);
    }

    /// <summary>Adds something that happened. Series stay, whatever happens next.</summary>
    public void Count(T happened)
    {
        for (_row = 0; _row < _rows.Length; _row++)
        {
            _rows[_row].Row.Read(happened, _count);
        }
    }

    /// <summary>Shows what is so now. Series that the record does not mention are gone.</summary>
    public void Show(T record)
    {
        for (_row = 0; _row < _rows.Length; _row++)
        {
            _mentioned = 0;
            _rows[_row].Row.Read(record, _show);
            KeepFirst(_mentioned);
        }
    }

    /// <summary>There is no such thing any more.</summary>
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

        var place = PlaceOf(labels, likely: _mentioned); // most records mention the same series in the same order
        var series = _series[_row];
        series[place].Record(known);
        if (place >= _mentioned)
        {
            (series[_mentioned], series[place]) = (series[place], series[_mentioned]);
            _mentioned++;
        }
    }

    /// <summary>Among the series of the row; one that is not there is made. The library would want an array of all labels.</summary>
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
