using System.Buffers;
using EtcdProbeExporter.Common;
using EtcdProbeExporter.Configuration;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.MemberMetrics;

namespace EtcdProbeExporter.Monitoring;

/// <summary>Reads a member's metrics line by line, with bounded memory regardless of what the member sends.</summary>
internal static class MetricLineReader
{
    private const int BufferSize = 64 * 1024;

    private const int MaxErrorLength = 200;

    public static readonly TimeSpan FetchTimeout = TimeSpan.FromSeconds(2);

    /// <summary>Fetches the metrics of the member behind an endpoint. Returns either the sample or the error.</summary>
    public static async Task<(MemberMetricsSample? Sample, MemberMetricsError? Error)> FetchSampleAsync(
        ClusterContext cluster, EndpointAddress endpoint, CancellationToken cancellationToken)
    {
        var requestedAt = cluster.Time.Now();
        var parser = new MemberMetricsParser();
        using var timeout = new CancellationTokenSource(FetchTimeout, cluster.Time);
        using var deadline = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken, timeout.Token);
        try
        {
            using var response = await MemberMetricsResponse.FetchAsync(cluster, endpoint, accept: "", deadline.Token);
            if (response.Error is { } responseError)
            {
                return (null, new(requestedAt, responseError));
            }

            if (response.ContentEncoding is not null)
            {
                return (null, new(requestedAt, "returned an unexpected Content-Encoding"));
            }

            await ReadAsync(response.Body, parser.AddLine, deadline.Token);
            return response.CreateSample(parser) is { } sample
                ? (sample, null)
                : (null, new(requestedAt, "returned a response without etcd metrics"));
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            return (null, new(requestedAt, $"did not respond within {FetchTimeout.TotalSeconds:0}s", IsTimeout: true));
        }
        catch (Exception e) when (e is HttpRequestException or IOException)
        {
            var error = e.GetBaseException().Message; // This may contain text from the server.
            return (null, new(requestedAt, error[..Math.Min(error.Length, MaxErrorLength)]));
        }
    }

    /// <param name="onLine">Receives each line without its line terminator.</param>
    /// <exception cref="IOException">The response was truncated, or the response or one of its lines exceeds the size limit.</exception>
    public static async Task ReadAsync(Stream body, Action<ReadOnlySpan<byte>> onLine, CancellationToken cancellationToken)
    {
        using var buffer = MemoryPool<byte>.Shared.Rent(BufferSize);
        var lines = new LineSplitter(onLine);
        var total = 0L;
        int read;
        while ((read = await body.ReadAsync(buffer.Memory, cancellationToken)) > 0)
        {
            total += read;
            lines.Append(buffer.Memory.Span[..read]);
            if (lines.IsFull || total > MemberMetricsResponse.MaxBodySize)
            {
                throw new IOException("the metrics response or one of its lines exceeds the size limit");
            }
        }

        lines.EndLine();
    }
}
