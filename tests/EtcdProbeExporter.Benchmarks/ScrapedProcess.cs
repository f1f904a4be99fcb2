using System.Diagnostics;
using System.IO.Compression;
using EtcdProbeExporter.Harness;
using EtcdProbeExporter.Metrics;

namespace EtcdProbeExporter.Benchmarks;

/// <summary>Scrapes a process with gzip, as Prometheus does, and reads its CPU time and memory usage from the kernel.</summary>
internal sealed class ScrapedProcess(int processId, int port) : IDisposable
{
    public const string TextFormat = "application/openmetrics-text;version=1.0.0";
    public const string ProtobufFormat = ProtobufWriter.ContentType;

    /// <summary>The number of series to scrape per measurement, which takes about half a second of CPU time.</summary>
    private const int SeriesPerMeasurement = 2_000_000;

    private readonly Process _process = Process.GetProcessById(processId);
    private readonly HttpClient _http = new() { BaseAddress = new UriBuilder("http", "127.0.0.1", port).Uri };

    public TimeSpan CpuTime => ProcessUsage.GetCpuTime(processId);

    /// <summary>The resident memory in thousands of KiB, the unit that the Go prober uses.</summary>
    public double Memory => RefreshedProcess.WorkingSet64 / 1024 / 1000.0;

    private Process RefreshedProcess
    {
        get
        {
            _process.Refresh();
            return _process;
        }
    }

    public static MemoryStream Decompress(byte[] scrape)
    {
        using var gzip = new GZipStream(new MemoryStream(scrape), CompressionMode.Decompress);
        var decompressed = new MemoryStream();
        gzip.CopyTo(decompressed);
        decompressed.Position = 0;
        return decompressed;
    }

    public Task WaitUntilReadyAsync() => Condition.EventuallyAsync(IsReadyAsync, TimeSpan.FromSeconds(60), "the process is ready");

    public Task<string> GetMetricsTextAsync() => _http.GetStringAsync("/metrics");

    /// <summary>
    /// Scrapes the given number of times and returns the last response. The response stays compressed, because decompressing it would take
    /// CPU from the measured process.
    /// </summary>
    public async Task<byte[]> ScrapeAsync(string format, int times = 1)
    {
        byte[] body = [];
        for (var i = 0; i < times; i++)
        {
            using var request = new HttpRequestMessage(HttpMethod.Get, "/metrics");
            request.Headers.Add("Accept", format);
            request.Headers.Add("Accept-Encoding", "gzip");
            using var response = await _http.SendAsync(request);
            body = await response.EnsureSuccessStatusCode().Content.ReadAsByteArrayAsync();
        }

        return body;
    }

    /// <summary>Returns the CPU time per scraped series in microseconds.</summary>
    /// <param name="backgroundCpu">The fraction of a core that the process spends on other work during the measurement.</param>
    public async Task<double> MeasureCpuPerSeriesAsync(string format, int series, double backgroundCpu)
    {
        var times = (SeriesPerMeasurement / series) + 1;
        await ScrapeAsync(format); // The first scrape builds the labels of all series.
        var (before, startedAt) = (CpuTime, Stopwatch.GetTimestamp());
        await ScrapeAsync(format, times);
        return (CpuTime - before - (backgroundCpu * Stopwatch.GetElapsedTime(startedAt))).TotalMicroseconds / times / series;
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
            using var response = await _http.GetAsync("/-/ready");
            return response.IsSuccessStatusCode;
        }
        catch (HttpRequestException)
        {
            return false;
        }
    }
}
