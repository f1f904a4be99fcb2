namespace EtcdProbeExporter.Metrics;

/// <summary>
/// Holds the series that features outside the core add to one cluster and its endpoints. <see cref="ClusterInstruments"/> removes them
/// together with the core's series.
/// </summary>
/// <param name="isProbed">Returns whether the endpoint with the given label is currently probed.</param>
internal sealed class FeatureSeries(MetricRegistry registry, string cluster, Func<string, bool> isProbed)
{
    private readonly Dictionary<(object Table, string? Endpoint), ISeriesSet> _series = [];

    public void UpdateCluster<T>(MetricTable<T> table, T source) => GetOrAdd(table, endpoint: null).Update(source);

    /// <summary>Updates the series of an endpoint, unless the endpoint was removed after the source was evaluated.</summary>
    public void UpdateEndpoint<T>(MetricTable<T> table, string endpoint, T source)
    {
        if (isProbed(endpoint))
        {
            GetOrAdd(table, endpoint).Update(source);
        }
    }

    public void RemoveEndpoint(string endpoint)
    {
        foreach (var (key, series) in _series.Where(entry => entry.Key.Endpoint == endpoint).ToList())
        {
            series.Remove();
            _series.Remove(key);
        }
    }

    public void ExpireGauges()
    {
        foreach (var series in _series.Values)
        {
            series.ExpireGauges();
        }
    }

    public void RemoveAll()
    {
        foreach (var series in _series.Values)
        {
            series.Remove();
        }

        _series.Clear();
    }

    private SeriesSet<T> GetOrAdd<T>(MetricTable<T> table, string? endpoint)
    {
        if (!_series.TryGetValue((table, endpoint), out var series))
        {
            series = new SeriesSet<T>(registry.GetFamilies(table), endpoint is null ? [cluster] : [cluster, endpoint]);
            _series.Add((table, endpoint), series);
        }

        return (SeriesSet<T>)series;
    }
}
