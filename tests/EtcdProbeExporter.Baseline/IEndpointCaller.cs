namespace EtcdProbeExporter.Baseline;

/// <summary>Sends the exporter's requests to one endpoint, using either plain HTTP/2 or the exporter's libraries.</summary>
internal interface IEndpointCaller : IDisposable
{
    /// <summary>The number of requests per probe interval.</summary>
    const int CallsPerInterval = 6;

    /// <param name="call">
    /// The request index: 0 is put, 1 is get, 2 is get_local, 3 is status, 4 is member list and 5 is lease renewal.
    /// </param>
    Task CallAsync(int call);

    /// <summary>Receives events for <see cref="BaselineProber.WatchedKey"/> until canceled.</summary>
    Task WatchAsync(CancellationToken cancellationToken);
}
