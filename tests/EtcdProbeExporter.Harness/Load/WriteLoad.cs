using System.Text;
using EtcdProbeExporter.Harness.Etcd;

namespace EtcdProbeExporter.Harness.Load;

/// <summary>Runs clients that each overwrite one key at a steady pace until it is disposed. The members must serve plain HTTP.</summary>
internal sealed class WriteLoad : IAsyncDisposable
{
    private readonly CancellationTokenSource _stop = new();
    private readonly HttpClient _http = new() { Timeout = TimeSpan.FromSeconds(10) };
    private readonly Task _clients;

    /// <param name="members">The members that the clients are spread across.</param>
    /// <param name="clients">The number of clients.</param>
    /// <param name="valueBytes">The size of each value.</param>
    /// <param name="interval">The pause between two writes of a client.</param>
    public WriteLoad(IReadOnlyList<EtcdMember> members, int clients, int valueBytes, TimeSpan interval)
    {
        var value = Convert.ToBase64String(new byte[valueBytes]);
        _clients = Task.WhenAll(Enumerable.Range(0, clients).Select(client => RunClientAsync(
            new Uri($"http://{members[client % members.Count].Endpoint}/v3/kv/put"),
            $$"""{"key":"{{Convert.ToBase64String(Encoding.UTF8.GetBytes($"/load/{client}"))}}","value":"{{value}}"}""",
            interval)));
    }

    public async ValueTask DisposeAsync()
    {
        if (!_stop.IsCancellationRequested)
        {
            await _stop.CancelAsync();
            await _clients;
            _http.Dispose();
            _stop.Dispose();
        }
    }

    private async Task RunClientAsync(Uri url, string request, TimeSpan interval)
    {
        while (!_stop.IsCancellationRequested)
        {
            try
            {
                await Task.Delay(interval, _stop.Token);
                using var body = new StringContent(request);
                using var response = await _http.PostAsync(url, body, _stop.Token);
            }
            catch (Exception e) when (e is HttpRequestException or OperationCanceledException)
            {
                // The member has a fault, or the load is stopping.
            }
        }
    }
}
