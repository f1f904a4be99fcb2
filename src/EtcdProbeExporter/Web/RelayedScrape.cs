using EtcdProbeExporter.Common;
using EtcdProbeExporter.MemberMetrics;
using EtcdProbeExporter.Monitoring;

namespace EtcdProbeExporter.Web;

/// <summary>
/// Parses a member's metrics while they are relayed to Prometheus, so that the exporter need not fetch them itself. It never fails the
/// relay: a response that it cannot read yields no sample.
/// </summary>
internal sealed class RelayedScrape
{
    /// <summary>Scrapes that follow a sample sooner are ignored, so that frequent scrapes do not fill the history.</summary>
    private static readonly TimeSpan MinSpacing = TimeSpan.FromSeconds(2);

    private readonly MemberMetricsParser _parser = new();
    private readonly LineSplitter _lines;

    public RelayedScrape() => _lines = new LineSplitter(_parser.AddLine);

    /// <summary>
    /// Returns a parser for the response, or null if it is not plain text or the history does not need it. A response that took longer than
    /// the exporter's own fetches may is not used either, because it is unknown when its values were read.
    /// </summary>
    public static RelayedScrape? Start(MemberMetricsResponse response, MemberMetricsHistory history)
    {
        var isUsable = response.IsText && response.RespondedAt - response.RequestedAt <= MetricLineReader.FetchTimeout;
        if (!isUsable)
        {
            return null;
        }

        var isTooSoon = history.Latest is { } latest && response.RequestedAt - latest.RequestedAt < MinSpacing;
        return isTooSoon ? null : new RelayedScrape();
    }

    public void Append(ReadOnlySpan<byte> block) => _lines.Append(block);

    /// <summary>Parses the last line and returns the parser. Call it after the last block.</summary>
    public MemberMetricsParser Complete()
    {
        _lines.EndLine();
        return _parser;
    }
}
