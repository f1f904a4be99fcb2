using System.IO.Compression;
using Microsoft.AspNetCore.ResponseCompression;

namespace EtcdProbeExporter.Web;

/// <summary>
/// A response in memory, which several clients can read at once. A fleet's response has several megabytes. Gzip reduces that to about a
/// tenth, and Prometheus and browsers request gzip anyway.
/// </summary>
#pragma warning disable CA1001 // MemoryStream needs no disposal.
internal sealed class CompressedResponse
#pragma warning restore CA1001
{
    /// <summary>The body is sent in blocks, because Kestrel copies each write in full before it waits for a slow client.</summary>
    private const int BlockSize = 1 << 14;

    private readonly MemoryStream _body = new();
    private int _status;
    private int _readerCount;

    public bool HasReaders => Volatile.Read(ref _readerCount) > 0;

    public void AddReader() => Interlocked.Increment(ref _readerCount);

    public void RemoveReader() => Interlocked.Decrement(ref _readerCount);

    /// <summary>Discards any earlier content, and returns a stream for the body. The body is complete once that is disposed.</summary>
    public Stream Begin(int status = StatusCodes.Status200OK)
    {
        _status = status;
        _body.SetLength(0);
        return new BufferedStream(new GZipStream(_body, CompressionLevel.Fastest, leaveOpen: true), BlockSize);
    }

    public async Task SendAsync(HttpContext context, string contentType)
    {
        context.Response.StatusCode = _status;
        context.Response.ContentType = contentType;
        context.Response.Headers.Vary = "Accept, Accept-Encoding";
        if (HttpMethods.IsHead(context.Request.Method))
        {
            return;
        }

        using var compressed = new MemoryStream(_body.GetBuffer(), 0, (int)_body.Length, writable: false);
        var encodings = context.RequestServices.GetRequiredService<IResponseCompressionProvider>();
        if (encodings.GetCompressionProvider(context) is GzipCompressionProvider)
        {
            context.Response.Headers.ContentEncoding = "gzip";
            await SendBlocksAsync(context, compressed);
            return;
        }

        await using var plain = new GZipStream(compressed, CompressionMode.Decompress);
        await SendBlocksAsync(context, plain);
    }

    // MemoryStream.CopyToAsync would write everything at once.
    private static async Task SendBlocksAsync(HttpContext context, Stream body)
    {
        var block = new byte[BlockSize];
        while (body.Read(block) is > 0 and var length)
        {
            await context.Response.Body.WriteAsync(block.AsMemory(0, length), context.RequestAborted);
        }
    }
}
