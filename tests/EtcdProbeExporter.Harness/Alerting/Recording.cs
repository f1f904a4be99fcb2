using System.Globalization;
using System.IO.Compression;

namespace EtcdProbeExporter.Harness.Alerting;

/// <summary>
/// The samples that Prometheus would have stored during one scenario. The file is gzip-compressed text with one series per line: the
/// scrape target, the offset of its scrapes in seconds, the series and its values, separated by tabs.
/// </summary>
internal sealed record Recording(IReadOnlyList<RecordedSeries> Series)
{
    public static readonly TimeSpan ScrapeInterval = TimeSpan.FromSeconds(15);

    /// <summary>Prometheus spreads its scrapes over the interval. Here, the offset of each target is a multiple of this step.</summary>
    public static readonly TimeSpan OffsetStep = TimeSpan.FromSeconds(5);

    /// <summary>The time from the start of every recording to its fault.</summary>
    public static readonly TimeSpan FaultAt = TimeSpan.FromMinutes(2);

    /// <summary>The length of the history that was added before the recorded samples. The fault is that much later.</summary>
    public TimeSpan History { get; init; }

    public TimeSpan Duration => ScrapeInterval * (Series.Max(series => series.Values.Count) - 1);

    public static Recording Load(string scenario)
    {
        using var reader = new StreamReader(new GZipStream(File.OpenRead(GetPath(scenario)), CompressionMode.Decompress));
        return new([.. reader.ReadToEnd().Split('\n', StringSplitOptions.RemoveEmptyEntries).Select(line => line.Split('\t')).Select(
            fields => new RecordedSeries(
                fields[0], TimeSpan.FromSeconds(int.Parse(fields[1], CultureInfo.InvariantCulture)), fields[2], fields[3].Split(' ')))]);
    }

    public void Save(string scenario)
    {
        using var writer = new StreamWriter(new GZipStream(File.Create(GetPath(scenario)), CompressionLevel.SmallestSize));
        foreach (var series in Series)
        {
            writer.Write($"{series.Target}\t{(int)series.Offset.TotalSeconds}\t{series.Name}\t{string.Join(' ', series.Values)}\n");
        }
    }

    private static string GetPath(string scenario) => Path.Combine(Repository.Root, "tests", "recordings", scenario + ".tsv.gz");
}

/// <param name="Target">The name of the exporter, or <see cref="MemberTarget"/>.</param>
/// <param name="Offset">The time of the target's first scrape.</param>
/// <param name="Name">The metric name and all labels.</param>
/// <param name="Values">One value per scrape, in promtool's notation: a number, <c>stale</c>, or <c>_</c> for no sample.</param>
internal sealed record RecordedSeries(string Target, TimeSpan Offset, string Name, IReadOnlyList<string> Values)
{
    /// <summary>The target name of etcd's own metrics.</summary>
    public const string MemberTarget = "member";

    public string Metric => Name[..Name.IndexOf('{', StringComparison.Ordinal)];

    public bool IsMember => Target == MemberTarget;
}
