using System.Diagnostics;
using System.IO.Compression;
using EtcdProbeExporter.Harness;
using EtcdProbeExporter.Metrics;

namespace EtcdProbeExporter.Benchmarks;

/// <summary>A process that serves metrics: it is scraped as Prometheus does, with gzip, and the kernel tells what it costs.</summary>
internal sealed class ScrapedProcess(int id, int port) : IDisposable
{
    public const string Text = "application/openmetrics-text;version=1.0.0";
    public const string Protobuf = ProtobufWriter.ContentType;

    /// <summary>The kernel tells CPU in steps of 10 ms: so many series take fifty of them.</summary>
    private const int EnoughSeries = 2_000_000;

    private readonly Process _process = Process.GetProcessById(id);
    private readonly HttpClient _http = new() { BaseAddress = new UriBuilder("http", "127.0.0.1", port).Uri };

    public TimeSpan Cpu => Now.TotalProcessorTime;

    /// <summary>Resident, in thousands of KiB, as the peer counts.</summary>
    public double Memory => Now.WorkingSet64 / 1024 / 1000.0;

    private Process Now
    {
        get
        {
            _process.Refresh();
            return _process;
        }
    }

    public static MemoryStream Unpack(byte[] scrape)
    {
        using var packed = new GZipStream(new MemoryStream(scrape), CompressionMode.Decompress);
        var plain = new MemoryStream();
        packed.CopyTo(plain);
        plain.Position = 0;
        return plain;
    }

    public Task ReadyAsync() => Condition.EventuallyAsync(IsReadyAsync, TimeSpan.FromSeconds(60), "the process is ready");

    public Task<string> ReadAsync() => _http.GetStringAsync("/metrics");

    /// <summary>The last of so many, still packed: reading it would take the processors from what is being measured.</summary>
    public async Task<byte[]> ScrapeAsync(string format, int times = 1)
    {
        byte[] body = [];
        for (var i = 0; i < times; i++)
        {
            using var request = new HttpRequestMessage(HttpMethod.Get, "/metrics");
            request.Headers.Add("Accept", format);
            request.Headers.Add("Accept-Encoding", "gzip");
            using var answer = await _http.SendAsync(request);
            body = await answer.EnsureSuccessStatusCode().Content.ReadAsByteArrayAsync();
        }

        return body;
    }

    /// <summary>Microseconds of CPU for each series of a scrape.</summary>
    /// <param name="busy">The part of a core that it takes for something else meanwhile.</param>
    public async Task<double> CostAsync(string format, int series, double busy)
    {
        var times = (EnoughSeries / series) + 1;
        await ScrapeAsync(format); // the first one makes the labels of all series
        var (before, began) = (Cpu, Stopwatch.GetTimestamp());
        await ScrapeAsync(format, times);
        return (Cpu - before - (busy * Stopwatch.GetElapsedTime(began))).TotalMicroseconds / times / series;
    }

    public void Dispose()
    {
        _http.Dispose();
        _process.Dispose();
    }

    private async Task<bool> IsReadyAsync()
    {
        try
        {
            using var answer = await _http.GetAsync("/-/ready");
            return answer.IsSuccessStatusCode;
        }
        catch (HttpRequestException)
        {
            return false;
        }
    }
}
