using System.Collections.Concurrent;
using EtcdProbeExporter.Common;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Probes;

namespace EtcdProbeExporter.Host;

/// <summary>
/// Samples the metrics of members that are stalled, or that have no leader while other members do. Sampling repeats every five seconds
/// while the condition lasts. The second sample is taken sooner, because the diagnosis depends on the change between two samples. Members
/// serve metrics from memory in about 10 ms, even when stalled (measured on etcd 3.4, 3.5 and 3.7).
/// </summary>
internal sealed class StorageMetrics(ClusterContext cluster)
{
    /// <summary>The delay between the first and second samples.</summary>
    public static readonly TimeSpan AgainAfter = TimeSpan.FromSeconds(1.5);

    private static readonly TimeSpan Every = TimeSpan.FromSeconds(5);

    private readonly ConcurrentDictionary<(string, bool), (TimeSpan AskedAt, StorageSight Sight)> _asked = [];

    /// <summary>
    /// Returns the stalled endpoints that are due for a sample, and discards the samples of endpoints that are no longer stalled.
    /// </summary>
    public IReadOnlyList<EndpointSnapshot> Due(IReadOnlyList<EndpointSnapshot> hanging)
    {
        var now = cluster.Time.Now();
        foreach (var over in _asked.Keys.Except(hanging.Select(KeyOf)))
        {
            _asked.TryRemove(over, out _);
        }

        var due = hanging.Where(e => !_asked.TryGetValue(KeyOf(e), out var last)
            || now - last.AskedAt >= (last.Sight.IsOpen ? AgainAfter : Every)).ToList();
        due.ForEach(endpoint => _asked[KeyOf(endpoint)] = (now, SightOf(endpoint) ?? StorageSight.None));
        return due;
    }

    public async Task AskAsync(EndpointSnapshot endpoint, CancellationToken cancellationToken)
    {
        var (reading, objection) = await MetricLines.AskAsync(cluster, endpoint.Address, cancellationToken);
        if (_asked.TryGetValue(KeyOf(endpoint), out var last)) // The entry is missing if the member has recovered.
        {
            var sight = reading is null ? last.Sight.Without(objection) : last.Sight.After(reading);
            _asked.TryUpdate(KeyOf(endpoint), last with { Sight = sight }, last);
        }
    }

    /// <summary>Returns the snapshot with each endpoint's samples attached.</summary>
    public ClusterSnapshot AddTo(ClusterSnapshot snapshot) =>
        _asked.IsEmpty ? snapshot : snapshot with { Endpoints = [.. snapshot.Endpoints.Select(e => e with { Storage = SightOf(e) })] };

    /// <summary>
    /// Samples taken without a leader are keyed separately, because they do not explain a stall after the member has a leader again.
    /// </summary>
    private static (string Label, bool IsLeaderless) KeyOf(EndpointSnapshot endpoint) =>
        (endpoint.Address.Label, endpoint.Status is { HasLeader: false });

    private StorageSight? SightOf(EndpointSnapshot endpoint) => _asked.GetValueOrDefault(KeyOf(endpoint)).Sight;
}
