using System.Collections.Concurrent;
using EtcdProbeExporter.Common;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Probes;

namespace EtcdProbeExporter.Host;

/// <summary>
/// Asks members that hang, or miss a leader that others have, for their own metrics: every five seconds for as long as that lasts, the
/// second time sooner, because what matters is what has changed. Members answer these from memory, within some ten milliseconds, whatever
/// hangs (measured on 3.4, 3.5 and 3.7).
/// </summary>
internal sealed class StorageMetrics(ClusterContext cluster)
{
    /// <summary>The second time.</summary>
    public static readonly TimeSpan AgainAfter = TimeSpan.FromSeconds(1.5);

    private static readonly TimeSpan Every = TimeSpan.FromSeconds(5);

    private readonly ConcurrentDictionary<(string, bool), (TimeSpan AskedAt, StorageSight Sight)> _asked = [];

    /// <summary>Those of the endpoints that hang now whose turn it is; what was said by the others is forgotten.</summary>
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
        if (_asked.TryGetValue(KeyOf(endpoint), out var last)) // or it hangs no more
        {
            var sight = reading is null ? last.Sight.Without(objection) : last.Sight.After(reading);
            _asked.TryUpdate(KeyOf(endpoint), last with { Sight = sight }, last);
        }
    }

    /// <summary>The same snapshot, with what was said in it.</summary>
    public ClusterSnapshot AddTo(ClusterSnapshot snapshot) =>
        _asked.IsEmpty ? snapshot : snapshot with { Endpoints = [.. snapshot.Endpoints.Select(e => e with { Storage = SightOf(e) })] };

    /// <summary>What was read while it saw no leader says nothing of what hangs when it has one again.</summary>
    private static (string Label, bool IsLeaderless) KeyOf(EndpointSnapshot endpoint) =>
        (endpoint.Address.Label, endpoint.Status is { HasLeader: false });

    private StorageSight? SightOf(EndpointSnapshot endpoint) => _asked.GetValueOrDefault(KeyOf(endpoint)).Sight;
}
