using System.Text;

namespace EtcdProbeExporter.Web;

/// <summary>Provides helpers for writing HTTP responses.</summary>
internal static class HttpResponseExtensions
{
    public const string PlainText = "text/plain; charset=utf-8";

    public const string Json = "application/json";

    /// <summary>
    /// Sets the headers that every response must have. Responses describe the current state, so they must not be cached. They can contain
    /// text from a member, which a browser must never interpret as HTML.
    /// </summary>
    public static void SetCommonHeaders(HttpResponse response)
    {
        response.Headers.CacheControl = "no-store";
        response.Headers.XContentTypeOptions = "nosniff";
    }

    public static Task SendAsync(HttpContext context, int status, string text) =>
        SendAsync(context, status, PlainText, Encoding.UTF8.GetBytes(text));

    /// <summary>Sends a complete response. For a HEAD request, Kestrel omits the body and keeps the Content-Length header.</summary>
    public static Task SendAsync(HttpContext context, int status, string contentType, ReadOnlyMemory<byte> body)
    {
        context.Response.StatusCode = status;
        context.Response.ContentType = contentType;
        context.Response.ContentLength = body.Length;
        return context.Response.Body.WriteAsync(body, context.RequestAborted).AsTask();
    }
}
