using System.Globalization;
using System.Text;
using System.Text.RegularExpressions;
using EtcdProbeExporter.Common;
using EtcdProbeExporter.MemberMetrics;

namespace EtcdProbeExporter.FaultInjection.Recorder.Diagnoses;

/// <summary>The responses from one member's <c>/metrics</c>. A replay passes them through the exporter's parser.</summary>
/// <param name="Series">For each series, the change at each fetch, or null if the response lacked it. Changes compress well.</param>
internal sealed partial record RecordedMetrics(IReadOnlyList<MetricsFetch> Fetches, IReadOnlyDictionary<string, decimal?[]> Series)
{
    private readonly Lazy<string[]> _responses = new(() => FormatResponses(Fetches.Count, Series));

    public static RecordedMetrics Create(IReadOnlyList<(MetricsFetch Fetch, Dictionary<string, decimal> Values)> responses) => new(
        [.. responses.Select(response => response.Fetch)],
        responses.SelectMany(response => response.Values.Keys).Distinct().ToDictionary(name => name, name =>
        {
            var (changes, previous) = (new decimal?[responses.Count], 0m);
            for (var i = 0; i < changes.Length; i++)
            {
                if (responses[i].Values.TryGetValue(name, out var value))
                {
                    (changes[i], previous) = (value - previous, value);
                }
            }

            return changes;
        }));

    /// <summary>Returns the series and value of a line, or null if the series is left out to keep the files small.</summary>
    public static (string Series, decimal Value)? ParseLine(string line) =>
        KeptLine().Match(line) is { Success: true } match
            ? (match.Groups["series"].Value,
                Math.Round((decimal)double.Parse(match.Groups["value"].ValueSpan, CultureInfo.InvariantCulture), 5))
            : null;

    /// <summary>Returns the body of a fetch, in the text format.</summary>
    public string GetResponse(int index) => _responses.Value[index];

    /// <summary>Returns the sample that the exporter would have made of a successful fetch.</summary>
    public MemberMetricsSample? GetSample(int index)
    {
        var (parser, fetch) = (new MemberMetricsParser(), Fetches[index]);
        ReadOnlySpan<byte> response = Encoding.UTF8.GetBytes(GetResponse(index));
        foreach (var line in response.Split((byte)'\n'))
        {
            parser.AddLine(response[line]);
        }

        return parser.Build(fetch.RequestedAt) is { } sample
            ? sample with
            {
                RespondedAt = fetch.RequestedAt + fetch.Duration,
                ResponseTime = fetch.ResponseTime,
                HandshakeTime = fetch.Duration - fetch.ResponseTime, // The recordings do not use TLS.
                Uptime = fetch.Uptime,
            }
            : null;
    }

    private static string[] FormatResponses(int count, IReadOnlyDictionary<string, decimal?[]> series)
    {
        StringBuilder[] responses = [.. Enumerable.Range(0, count).Select(_ => new StringBuilder())];
        foreach (var (name, changes) in series)
        {
            var value = 0m;
            for (var i = 0; i < count; i++)
            {
                if (changes[i] is { } change)
                {
                    value += change;
                    responses[i].Append(CultureInfo.InvariantCulture, $"{name} {value}\n");
                }
            }
        }

        return Array.ConvertAll(responses, response => response.ToString());
    }

    [GeneratedRegex("""
        ^(?<series>(?:
          (?:etcd_disk_wal_fsync|etcd_disk_backend_commit|etcd_network_peer_round_trip_time)_\S+
          | (?!\S+_bucket\{)(?:etcd_(?:disk|server|network|mvcc|debugging_(?:mvcc|server))|process_(?:cpu|start|resident|open|max))_\S+
          | go_gc_duration_seconds_(?:sum|count)
          | grpc_server_started_total\S+(?!\S|\ 0$)
          | grpc_server_handled_total\S+"Snapshot"\S+(?!\S|\ 0$)
        ))\ (?<value>[-\d.e+]+)$
        """, RegexOptions.IgnorePatternWhitespace)]
    private static partial Regex KeptLine();
}

/// <summary>One request for a member's metrics.</summary>
/// <param name="Duration">The time until the response headers arrived or the request failed.</param>
internal sealed record MetricsFetch(Instant RequestedAt, TimeSpan Duration, MemberMetricsError? Error)
{
    /// <inheritdoc cref="MemberMetricsSample.ResponseTime"/>
    public TimeSpan ResponseTime { get; init; }

    /// <inheritdoc cref="MemberMetricsSample.Uptime"/>
    public TimeSpan? Uptime { get; init; }
}
