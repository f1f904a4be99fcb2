namespace EtcdProbeExporter.Metrics;

/// <summary>Series that are fed by what happens: they stay, whatever happens next.</summary>
internal sealed class CountedSeries<T>(Families<T> families, params string[] subject) : SubjectSeries<T>(families, subject)
{
    private readonly Dictionary<Family, List<Series>> _series = [];

    public override void Remove()
    {
        foreach (var (family, all) in _series)
        {
            all.ForEach(family.Remove);
        }

        _series.Clear();
    }

    protected override void Record(Family family, double? value, ReadOnlySpan<string> labels)
    {
        var series = Find(family, labels) ?? Add(family, labels);
        if (value is { } known)
        {
            series.Record(known);
        }
        else
        {
            series.Publish();
        }
    }

    /// <summary>Asked for with each probe: the library would take an array of all labels for an answer.</summary>
    private Series? Find(Family family, ReadOnlySpan<string> labels)
    {
        if (_series.TryGetValue(family, out var all))
        {
            foreach (var series in all)
            {
                if (labels.SequenceEqual(series.Labels.AsSpan(family.Row.SubjectLabels)))
                {
                    return series;
                }
            }
        }

        return null;
    }

    private Series Add(Family family, ReadOnlySpan<string> labels)
    {
        if (!_series.TryGetValue(family, out var all))
        {
            _series.Add(family, all = []);
        }

        all.Add(Make(family, labels));
        return all[^1];
    }
}
