namespace EtcdProbeExporter.Web;

/// <summary>Serves a route whose response grows with the fleet, and depends only on the request's URL.</summary>
internal sealed class FleetRoute(string contentType)
{
    // Each route has its own queue, so that the pollers of one do not delay the readers of another.
    private readonly ResponseQueue _queue = new(maxPause: TimeSpan.FromSeconds(1));

    public Task ServeAsync(HttpContext context, Action<CompressedResponse> render)
    {
        var request = context.Request;
        var url = $"{request.Scheme}://{request.Host.Value}{request.QueryString}";
        return _queue.ServeAsync(context, url, contentType, response =>
        {
            render(response);
            return Task.CompletedTask;
        });
    }
}
