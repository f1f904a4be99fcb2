using System.Globalization;
using System.Text;
using EtcdProbeExporter.Harness.Etcd;

namespace EtcdProbeExporter.Harness.Load;

/// <summary>
/// Runs clients that write keys and read whole ranges through etcd's JSON gateway until disposed. The clients are spread across the
/// members.
/// </summary>
internal sealed class LoadGenerator : IAsyncDisposable
{
    private readonly CancellationTokenSource _stop = new();
    private readonly List<HttpClient> _members;
    private readonly Task _clients;
    private int _successCount;

    private LoadGenerator(EtcdCluster etcd, int clients)
    {
        _members = [.. etcd.Members.Select(m =>
            new HttpClient { BaseAddress = new Uri($"http://{m.Endpoint}"), Timeout = TimeSpan.FromSeconds(30) })];
        _clients = Task.WhenAll(Enumerable.Range(0, clients).Select(i => Task.Run(() => RunClientAsync(i))));
    }

    /// <summary>The number of requests that have succeeded so far.</summary>
    public int SuccessCount => Volatile.Read(ref _successCount);

    public static LoadGenerator Start(EtcdCluster etcd, int clients) => new(etcd, clients);

    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync();
        await _clients;
        _members.ForEach(m => m.Dispose());
        _stop.Dispose();
    }

    private async Task RunClientAsync(int client)
    {
        var http = _members[client % _members.Count];
        for (var call = 0; !_stop.IsCancellationRequested; call++)
        {
            // Every fourth request is a write. The others read all keys under bulk/.
            var (path, json) = call % 4 == 0
                ? (
                    "/v3/kv/put",
                    $$"""{"key":"{{ToBase64(string.Create(CultureInfo.InvariantCulture, $"bulk/{client:d9}"))}}","value":"dmFsdWU="}""")
                : ("/v3/kv/range", $$"""{"key":"{{ToBase64("bulk/")}}","range_end":"{{ToBase64("bulk0")}}"}""");
            try
            {
                using var body = new StringContent(json);
                using var response = await http.PostAsync(new Uri(path, UriKind.Relative), body, _stop.Token);
                Interlocked.Add(ref _successCount, response.IsSuccessStatusCode ? 1 : 0);
            }
            catch (Exception e) when (e is HttpRequestException or OperationCanceledException)
            {
                // Failures are expected, because the goal is to overload the members.
            }
        }
    }

    private static string ToBase64(string text) => Convert.ToBase64String(Encoding.UTF8.GetBytes(text));
}
