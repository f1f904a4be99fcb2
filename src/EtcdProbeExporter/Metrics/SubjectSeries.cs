using Google.Protobuf.WellKnownTypes;

namespace EtcdProbeExporter.Metrics;

/// <summary>The series of some tables about one thing: an endpoint, a cluster, the exporter itself. They go with it.</summary>
/// <typeparam name="T">What their values are read from.</typeparam>
internal abstract class SubjectSeries<T>
{
    private readonly Families<T> _families;
    private readonly string[] _subject;
    private readonly Timestamp _began;
    private readonly Emit _emit;
    private int _reading; // the number of the family that is being read

    /// <param name="subject">The values of the labels that say what the series are about.</param>
    protected SubjectSeries(Families<T> families, string[] subject)
    {
        (_families, _subject, _began) = (families, subject, families.Registry.Now.ToTimestamp());
        _emit = (value, labels) => Record(_families.All[_reading].Family, value, labels);
    }

    /// <summary>There is no such thing any more.</summary>
    public abstract void Remove();

    /// <summary>Takes the values out of a record.</summary>
    public virtual void Update(T record)
    {
        for (_reading = 0; _reading < _families.All.Length; _reading++)
        {
            _families.All[_reading].Row.Read(record, _emit);
        }
    }

    protected Series Make(Family family, ReadOnlySpan<string> labels) => family.Add([.. _subject, .. labels], _began);

    protected abstract void Record(Family family, double? value, ReadOnlySpan<string> labels);
}
