using EtcdProbeExporter.Common;
using EtcdProbeExporter.Common.Files;

namespace EtcdProbeExporter.Web;

/// <summary>
/// Serves one route whose response grows with the fleet, so that its readers do not change what the probes measure. Responses are rendered
/// to memory one at a time, and requests that waited for the same response share it. A response is sent after it has left the queue, so a
/// slow client delays no other request. This class is thread-safe.
/// </summary>
/// <param name="maxPause">The limit of the pause between two renderings.</param>
#pragma warning disable CA1001 // SemaphoreSlim needs no disposal unless its AvailableWaitHandle is used.
internal sealed class ResponseQueue(TimeSpan maxPause)
#pragma warning restore CA1001
{
    /// <summary>A pause is this many times as long as the rendering before it, so that a busy route uses a quarter of a core.</summary>
    private const int PauseRatio = 3;

    private readonly SemaphoreSlim _turn = new(1, 1);
    private CompressedResponse _latest = new();
    private string? _latestKey; // Null unless the latest response is complete.
    private long _renderCount;
    private long _renderedAt;
    private TimeSpan _pause;

    /// <param name="key">Everything in the request that the response depends on.</param>
    /// <param name="render">Renders the response. It must read the exporter's state itself, because the request may have waited.</param>
    public async Task ServeAsync(HttpContext context, string key, string contentType, Func<CompressedResponse, Task> render)
    {
        var response = await GetResponseAsync(context, key, render);
        try
        {
            await response.SendAsync(context, contentType);
        }
        finally
        {
            response.RemoveReader();
        }
    }

    private async Task<CompressedResponse> GetResponseAsync(HttpContext context, string key, Func<CompressedResponse, Task> render)
    {
        var countOnArrival = Interlocked.Read(ref _renderCount);
        await _turn.WaitAsync(context.RequestAborted);
        try
        {
            // A rendering that began before the request arrived could miss a change that the client has already seen.
            if (_latestKey != key || _renderCount == countOnArrival)
            {
                await RenderAsync(context, key, render);
            }

            _latest.AddReader();
            return _latest;
        }
        finally
        {
            _turn.Release();
        }
    }

    private async Task RenderAsync(HttpContext context, string key, Func<CompressedResponse, Task> render)
    {
        var time = context.RequestServices.GetRequiredService<TimeProvider>();
        var remainingPause = _pause - time.GetElapsedTime(_renderedAt);
        if (remainingPause > TimeSpan.Zero)
        {
            await Task.Delay(remainingPause, time, context.RequestAborted);
        }

        _latestKey = null;
        Interlocked.Increment(ref _renderCount);
        if (_latest.HasReaders) // Otherwise its buffer is reused. With many endpoints, it would be the largest source of garbage.
        {
            _latest = new CompressedResponse();
        }

        // The thread pool has one thread per CPU. Probe responses would queue behind a rendering, and the delay would be measured as etcd
        // latency.
        var startedAt = time.GetTimestamp();
        await BlockingCall.Start(() => render(_latest)).Unwrap();
        _latestKey = key;
        _renderedAt = time.GetTimestamp();
        _pause = (PauseRatio * time.GetElapsedTime(startedAt)).AtMost(maxPause);
    }
}
