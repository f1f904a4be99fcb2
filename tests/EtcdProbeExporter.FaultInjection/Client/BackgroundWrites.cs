using EtcdProbeExporter.FaultInjection.Clusters;

namespace EtcdProbeExporter.FaultInjection.Client;

/// <summary>Writes up to 20 values of 4 kB per second through each member until it is disposed. Other trials can run alongside.</summary>
internal sealed class BackgroundWrites : IAsyncDisposable
{
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(50);

    private readonly CancellationTokenSource _stop = new();
    private readonly Task _writers;

    public BackgroundWrites(TrialCluster cluster)
    {
        _writers = Task.WhenAll(cluster.Members.Select(m => WriteAsync(cluster.GetClientUrl(m), cluster.Credentials)));
    }

    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync();
        await _writers;
        _stop.Dispose();
    }

    private async Task WriteAsync(string url, TrialCredentials credentials)
    {
        using var gateway = new JsonGatewayClient(url, credentials);
        var request = new { key = JsonGatewayClient.ToBase64("/load/" + url), value = Convert.ToBase64String(new byte[4000]) };
        while (!_stop.IsCancellationRequested)
        {
            try
            {
                await Task.Delay(Interval, _stop.Token);
                await gateway.PostAsync("/v3/kv/put", request, _stop.Token);
            }
            catch (Exception e) when (e is EtcdGatewayException or HttpRequestException or IOException or OperationCanceledException)
            {
                // The member has a fault, or the trial has ended.
            }
        }
    }
}
