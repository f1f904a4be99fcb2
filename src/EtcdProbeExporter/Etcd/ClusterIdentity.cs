namespace EtcdProbeExporter.Etcd;

/// <summary>
/// Determines the ID of the monitored cluster from the IDs that its endpoints report. The ID is settled once more than half of the
/// endpoints have reported it. After that, neither unresponsive endpoints nor a single endpoint of another cluster can change it. It
/// changes only when a majority of the endpoints that reported it agree on a different ID, as happens after a restore with a new cluster
/// token. This class is thread-safe.
/// </summary>
internal sealed class ClusterIdentity
{
    private readonly Lock _lock = new();
    private readonly List<string> _endpoints = []; // In configuration order, which breaks ties.
    // The last reported ID is kept while an endpoint is unresponsive.
    private readonly Dictionary<string, ulong> _shown = new(StringComparer.Ordinal);
    private readonly HashSet<string> _belonging = new(StringComparer.Ordinal); // Endpoints that have reported the settled ID.
    private bool _isSettled;
    private ulong? _id;

    /// <summary>The cluster ID, or null until an endpoint reports one.</summary>
    public ulong? Id
    {
        get
        {
            lock (_lock)
            {
                return _id;
            }
        }
    }

    /// <summary>Returns true if the ID is that of the monitored cluster, or if either ID is unknown (null or 0).</summary>
    public bool Means(ulong? clusterId) => clusterId is null or 0 || Id is not { } id || clusterId == id;

    public void Add(string endpoint)
    {
        lock (_lock)
        {
            _endpoints.Add(endpoint);
        }
    }

    public void Remove(string endpoint)
    {
        lock (_lock)
        {
            _endpoints.Remove(endpoint);
            _shown.Remove(endpoint);
            _belonging.Remove(endpoint);
        }
    }

    /// <summary>Records the cluster ID that an endpoint reported.</summary>
    /// <param name="clusterId">The ID from the response. A value of 0 identifies no cluster and is ignored.</param>
    public void Shows(string endpoint, ulong clusterId)
    {
        lock (_lock)
        {
            if (clusterId == 0 || (_shown.TryGetValue(endpoint, out var before) && before == clusterId))
            {
                return;
            }

            _shown[endpoint] = clusterId;
            if (_isSettled)
            {
                Follow();
            }
            else
            {
                Settle();
            }
        }
    }

    private void Settle()
    {
        var most = _endpoints.Where(_shown.ContainsKey).GroupBy(e => _shown[e]).MaxBy(g => g.Count()); // The first group wins a tie.
        if (most is not null)
        {
            Adopt(most.Key, isSettled: most.Count() > _endpoints.Count / 2);
        }
    }

    private void Follow()
    {
        _belonging.UnionWith(_endpoints.Where(e => _shown.GetValueOrDefault(e) == _id));
        var moved = _belonging.Where(e => _shown[e] != _id).GroupBy(e => _shown[e]).MaxBy(g => g.Count());
        if (moved?.Count() > _belonging.Count / 2)
        {
            Adopt(moved.Key, isSettled: true);
        }
    }

    private void Adopt(ulong id, bool isSettled)
    {
        (_id, _isSettled) = (id, isSettled);
        _belonging.Clear();
        _belonging.UnionWith(_endpoints.Where(e => _shown.GetValueOrDefault(e) == id));
    }
}
