namespace EtcdProbeExporter.Metrics;

/// <summary>Series that show a record of what is so now: what the newest one does not mention is gone.</summary>
internal sealed class ShownSeries<T>(Families<T> families, params string[] subject) : SubjectSeries<T>(families, subject)
{
    private readonly List<Shown> _shown = [];
    private int _record; // the number of the newest one
    private int _next;
    private int _mentioned;

    public override void Update(T record)
    {
        (_record, _next, _mentioned) = (_record + 1, 0, 0);
        base.Update(record);
        if (_mentioned < _shown.Count)
        {
            _shown.RemoveAll(shown =>
            {
                var isGone = shown.Record != _record;
                if (isGone)
                {
                    shown.Family.Remove(shown.Series);
                }

                return isGone;
            });
        }
    }

    public override void Remove()
    {
        _shown.ForEach(shown => shown.Family.Remove(shown.Series));
        _shown.Clear();
    }

    protected override void Record(Family family, double? value, ReadOnlySpan<string> labels)
    {
        if (value is { } known)
        {
            var shown = Find(family, labels) ?? Add(family, labels);
            shown.Series.Record(known);
            shown.Record = _record;
            _mentioned++;
        }
    }

    /// <summary>Most records mention the same series in the same order: the next one is the one that is wanted.</summary>
    private Shown? Find(Family family, ReadOnlySpan<string> labels)
    {
        for (var i = 0; i < _shown.Count; i++)
        {
            var at = (_next + i) % _shown.Count;
            if (_shown[at].Family == family && labels.SequenceEqual(_shown[at].Series.Labels.AsSpan(family.Row.SubjectLabels)))
            {
                _next = at + 1;
                return _shown[at];
            }
        }

        return null;
    }

    private Shown Add(Family family, ReadOnlySpan<string> labels)
    {
        var made = new Shown(family, Make(family, labels));
        _shown.Insert(_next++, made);
        return made;
    }

    private sealed class Shown(Family family, Series series)
    {
        public Family Family => family;

        public Series Series => series;

        /// <summary>The newest one that mentioned it.</summary>
        public int Record { get; set; }
    }
}
