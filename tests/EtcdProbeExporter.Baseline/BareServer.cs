using System.Globalization;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.Extensions.Logging;

namespace EtcdProbeExporter.Baseline;

/// <summary>The baseline for scrape cost. Kestrel sends a prerecorded scrape from memory in blocks.</summary>
internal static class BareServer
{
    private const int BlockSize = 64 * 1024;

    /// <summary>Serves a file on loopback until the process is terminated.</summary>
    public static async Task RunAsync(string path, int port)
    {
        var text = await File.ReadAllBytesAsync(path);
        await using var app = Build(port);
        app.Run(async context =>
        {
            for (var offset = 0; offset < text.Length; offset += BlockSize)
            {
                await context.Response.BodyWriter.WriteAsync(text.AsMemory(offset, Math.Min(BlockSize, text.Length - offset)));
            }
        });
        await app.RunAsync();
    }

    /// <summary>Builds a loopback server with no routes.</summary>
    public static WebApplication Build(int port)
    {
        var builder = WebApplication.CreateSlimBuilder();
        builder.Logging.ClearProviders();
        builder.WebHost.UseUrls(string.Create(CultureInfo.InvariantCulture, $"http://127.0.0.1:{port}"));
        return builder.Build();
    }
}
