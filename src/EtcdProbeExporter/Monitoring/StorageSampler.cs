using System.Collections.Concurrent;
using EtcdProbeExporter.Common;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Probing;

namespace EtcdProbeExporter.Monitoring;

/// <summary>
/// Samples the metrics of members that are stalled, or that have no leader while other members do. Sampling repeats every five seconds
/// while the condition lasts. The second sample is taken sooner, because the diagnosis depends on the change between two samples. Members
/// serve metrics from memory in about 10 ms, even when stalled (measured on etcd 3.4, 3.5 and 3.7).
/// </summary>
internal sealed class StorageSampler(ClusterContext cluster)
{
    /// <summary>The delay between the first and second samples.</summary>
    public static readonly TimeSpan SecondSampleDelay = TimeSpan.FromSeconds(1.5);

    private static readonly TimeSpan SampleInterval = TimeSpan.FromSeconds(5);

    private readonly ConcurrentDictionary<(string, bool, bool), (Instant FetchedAt, StorageSamples Samples)> _entries = [];

    /// <summary>
    /// Returns the stalled endpoints that are due for a sample, and discards the samples of endpoints that are no longer stalled.
    /// </summary>
    public IReadOnlyList<EndpointSnapshot> GetDueEndpoints(IReadOnlyList<EndpointSnapshot> stalled)
    {
        var now = cluster.Time.Now();
        foreach (var recovered in _entries.Keys.Except(stalled.Select(GetKey)))
        {
            _entries.TryRemove(recovered, out _);
        }

        var due = stalled.Where(e => !_entries.TryGetValue(GetKey(e), out var last)
            || now - last.FetchedAt >= (last.Samples.NeedsMoreSamples ? SecondSampleDelay : SampleInterval)).ToList();
        due.ForEach(endpoint => _entries[GetKey(endpoint)] = (now, FindSamples(endpoint) ?? StorageSamples.None));
        return due;
    }

    public async Task SampleAsync(EndpointSnapshot endpoint, CancellationToken cancellationToken)
    {
        var (sample, error) = await MetricLineReader.FetchSampleAsync(cluster, endpoint.Address, cancellationToken);
        if (_entries.TryGetValue(GetKey(endpoint), out var last)) // The entry is missing if the member has recovered.
        {
            var samples = sample is null ? last.Samples.WithError(error) : last.Samples.WithSample(sample);
            _entries.TryUpdate(GetKey(endpoint), last with { Samples = samples }, last);
        }
    }

    /// <summary>Returns the snapshot with each endpoint's samples attached.</summary>
    public ClusterSnapshot AttachSamples(ClusterSnapshot snapshot) =>
        _entries.IsEmpty
            ? snapshot : snapshot with { Endpoints = [.. snapshot.Endpoints.Select(e => e with { Storage = FindSamples(e) })] };

    /// <summary>
    /// Samples taken without a leader or during an alarm are keyed separately, because they do not explain a later stall.
    /// </summary>
    private static (string Label, bool IsLeaderless, bool HasAlarm) GetKey(EndpointSnapshot endpoint) =>
        (endpoint.Address.Label, endpoint.Status is { HasLeader: false }, endpoint.Status is { Alarms.Count: > 0 });

    private StorageSamples? FindSamples(EndpointSnapshot endpoint) => _entries.GetValueOrDefault(GetKey(endpoint)).Samples;
}
