namespace EtcdProbeExporter.Etcd;

/// <summary>
/// Determines the ID of the monitored cluster from the IDs that its endpoints report. The ID is settled once more than half of the
/// endpoints have reported it. After that, neither unresponsive endpoints nor a single endpoint of another cluster can change it. It
/// changes only when a majority of the endpoints that reported it agree on a different ID, as happens after a restore with a new cluster
/// token. An endpoint is identified by its authority, because a reload can rename it. This class is thread-safe.
/// </summary>
internal sealed class ClusterIdentity
{
    private readonly Lock _lock = new();
    // In configuration order, which breaks ties. During a reload, an endpoint is listed once for each configuration that probes it.
    private readonly List<string> _endpoints = [];
    // The last reported ID is kept while an endpoint is unresponsive.
    private readonly Dictionary<string, ulong> _reportedIds = new(StringComparer.Ordinal);
    // The endpoints that have reported the settled ID, and those that were configured after it was settled.
    private readonly HashSet<string> _voters = new(StringComparer.Ordinal);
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
    public bool Matches(ulong? clusterId) => clusterId is null or 0 || Id is not { } id || clusterId == id;

    /// <summary>Returns whether an ID from this endpoint is outdated, because it has since reported that of the cluster.</summary>
    public bool IsSuperseded(string endpoint, ulong clusterId)
    {
        lock (_lock)
        {
            return clusterId != 0 && clusterId != _id && _reportedIds.GetValueOrDefault(endpoint) == _id;
        }
    }

    /// <summary>Returns whether the endpoint reported the ID of the monitored cluster when it last responded.</summary>
    public bool HasLastReportedId(string endpoint)
    {
        lock (_lock)
        {
            return _reportedIds.TryGetValue(endpoint, out var reportedId) && reportedId == _id;
        }
    }

    /// <param name="isConfigured">
    /// An address that a reload adds gets a vote, so that a lost member that is still listed cannot outvote its restored successors.
    /// </param>
    public void Add(string endpoint, bool isConfigured = false)
    {
        lock (_lock)
        {
            if (isConfigured && _isSettled && !_endpoints.Contains(endpoint))
            {
                _voters.Add(endpoint);
            }

            _endpoints.Add(endpoint);
        }
    }

    public void Remove(params IEnumerable<string> endpoints)
    {
        lock (_lock)
        {
            foreach (var endpoint in endpoints)
            {
                _endpoints.Remove(endpoint);
                if (!_endpoints.Contains(endpoint))
                {
                    _reportedIds.Remove(endpoint);
                    _voters.Remove(endpoint);
                }
            }

            UpdateId();
        }
    }

    /// <summary>Records the cluster ID that an endpoint reported.</summary>
    /// <param name="clusterId">The ID from the response. A value of 0 identifies no cluster and is ignored.</param>
    public void Record(string endpoint, ulong clusterId)
    {
        lock (_lock)
        {
            if (clusterId == 0 || (_reportedIds.TryGetValue(endpoint, out var previousId) && previousId == clusterId))
            {
                return;
            }

            _reportedIds[endpoint] = clusterId;
            UpdateId();
        }
    }

    private void UpdateId()
    {
        if (_isSettled)
        {
            UpdateSettledId();
        }
        else
        {
            UpdateTentativeId();
        }
    }

    private void UpdateTentativeId()
    {
        // The first group wins a tie.
        var endpoints = _endpoints.Distinct().ToList();
        var largestGroup = endpoints.Where(_reportedIds.ContainsKey).GroupBy(e => _reportedIds[e]).MaxBy(g => g.Count());
        if (largestGroup is not null)
        {
            SetId(largestGroup.Key, isSettled: largestGroup.Count() > endpoints.Count / 2);
        }
    }

    private void UpdateSettledId()
    {
        _voters.UnionWith(_endpoints.Where(e => _reportedIds.GetValueOrDefault(e) == _id));
        var votes = _voters.Where(_reportedIds.ContainsKey).Select(e => _reportedIds[e]).ToList();
        var changedGroup = votes.Where(id => id != _id).GroupBy(id => id).MaxBy(g => g.Count());
        if (changedGroup is not null && changedGroup.Count() > votes.Count / 2)
        {
            SetId(changedGroup.Key, isSettled: true);
        }
    }

    private void SetId(ulong id, bool isSettled)
    {
        _id = id;
        _isSettled = isSettled;
        _voters.Clear();
        _voters.UnionWith(_endpoints.Where(e => _reportedIds.GetValueOrDefault(e) == id));
    }
}
