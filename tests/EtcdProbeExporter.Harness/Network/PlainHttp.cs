namespace EtcdProbeExporter.Harness.Network;

/// <summary>Polls HTTP endpoints that may be starting or failing.</summary>
internal static class PlainHttp
{
    /// <summary>Half of <see cref="Condition.Deadline"/>, so that a wait outlasts one request that hangs.</summary>
    public static readonly TimeSpan RequestTimeout = Condition.Deadline / 2;

    /// <summary>Creates a client for a local server.</summary>
    public static HttpClient CreateClient(int port) =>
        new() { BaseAddress = new Uri($"http://127.0.0.1:{port}"), Timeout = RequestTimeout };

    /// <summary>Returns the response body, or null if the request fails, times out or returns an error status.</summary>
    public static async Task<string?> TryGetAsync(string url, TimeSpan? timeout = null)
    {
        try
        {
            using var http = new HttpClient(new SocketsHttpHandler { UseProxy = false }) { Timeout = timeout ?? RequestTimeout };
            return await http.GetStringAsync(new Uri(url));
        }
        catch (Exception e) when (e is HttpRequestException or OperationCanceledException)
        {
            return null;
        }
    }
}
