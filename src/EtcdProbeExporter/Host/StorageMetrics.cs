using System.Collections.Concurrent;
using EtcdProbeExporter.Common;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Probes;
using EtcdProbeExporter.Settings;

namespace EtcdProbeExporter.Host;

/// <summary>
/// Asks members that hang for their own metrics, every five seconds for as long as they do, and never else; the second time sooner, because
/// what matters is what has changed. Members answer these from memory, within some ten milliseconds, whatever hangs (measured on 3.4, 3.5
/// and 3.7).
/// </summary>
internal sealed class StorageMetrics(ClusterContext cluster)
{
    /// <summary>The second time.</summary>
    public static readonly TimeSpan AgainAfter = TimeSpan.FromSeconds(1.5);

    private static readonly TimeSpan Every = TimeSpan.FromSeconds(5);

    private readonly ConcurrentDictionary<string, (TimeSpan AskedAt, StorageSight Sight)> _asked = new(StringComparer.Ordinal);

    /// <summary>Those of the endpoints that hang now whose turn it is; what was said by the others is forgotten.</summary>
    public IReadOnlyList<EndpointSnapshot> Due(IReadOnlyList<EndpointSnapshot> hanging)
    {
        var now = cluster.Time.Now();
        foreach (var over in _asked.Keys.Except(hanging.Select(e => e.Address.Label)))
        {
            _asked.TryRemove(over, out _);
        }

        var due = hanging.Where(e => !_asked.TryGetValue(e.Address.Label, out var last)
            || now - last.AskedAt >= (last.Sight.IsOpen ? AgainAfter : Every)).ToList();
        foreach (var endpoint in due)
        {
            _asked[endpoint.Address.Label] = (
                now, _asked.TryGetValue(endpoint.Address.Label, out var last) ? last.Sight : StorageSight.None);
        }

        return due;
    }

    public async Task AskAsync(EndpointAddress endpoint, CancellationToken cancellationToken)
    {
        var (reading, objection) = await MetricLines.AskAsync(cluster, endpoint, cancellationToken);
        if (_asked.TryGetValue(endpoint.Label, out var last)) // or it hangs no more
        {
            var sight = reading is null ? last.Sight.Without(objection) : last.Sight.After(reading);
            _asked.TryUpdate(endpoint.Label, last with { Sight = sight }, last);
        }
    }

    /// <summary>The same snapshot, with what was said in it.</summary>
    public ClusterSnapshot AddTo(ClusterSnapshot snapshot) => _asked.IsEmpty ? snapshot : snapshot with
    {
        Endpoints =
        [
            .. snapshot.Endpoints.Select(e => _asked.TryGetValue(e.Address.Label, out var asked) ? e with { Storage = asked.Sight } : e),
        ],
    };
}
