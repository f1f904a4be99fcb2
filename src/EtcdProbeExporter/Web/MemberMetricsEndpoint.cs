using System.Buffers;
using System.Globalization;
using EtcdProbeExporter.Common;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Monitoring;
using EtcdProbeExporter.Probing;

namespace EtcdProbeExporter.Web;

/// <summary>
/// Serves <c>/etcd/metrics</c>, which fetches a member's own metrics with the cluster's TLS credentials and relays them unchanged. The
/// caller selects a probed endpoint and cannot supply an arbitrary address, so this is not an open proxy. The body is streamed in blocks.
/// If the member's response is truncated or too large, the client connection is aborted so that a partial scrape is not mistaken for a
/// complete one. A complete response also becomes a sample in the member's history.
/// </summary>
internal sealed class MemberMetricsEndpoint(IExporterStatus exporter)
{
    private const int BlockSize = 64 * 1024;
    private const int MaxErrorLength = 300;

    private static readonly TimeSpan DefaultTimeout = TimeSpan.FromSeconds(10); // The default scrape timeout of Prometheus.

    /// <summary>The part of the scrape timeout that is reserved for the response to reach Prometheus.</summary>
    private static readonly TimeSpan TimeoutMargin = TimeSpan.FromMilliseconds(250);

    private static readonly TimeSpan MinTimeout = TimeSpan.FromMilliseconds(100);

    /// <summary>The upper limit for the timeout. It also limits how long one request can block the others in the queue.</summary>
    private static readonly TimeSpan MaxTimeout = TimeSpan.FromMinutes(2);

    private readonly MemberFetchLimiter _limiter = new();

    public async Task HandleAsync(HttpContext context)
    {
        var cluster = context.Request.Query["cluster"].ToString();
        var endpoint = context.Request.Query["endpoint"].ToString();
        if (exporter.FindClusterContext(cluster) is not { } clusterContext
            || exporter.GetClusterReports().FirstOrDefault(r => r.Name == cluster)?.State.FindEndpoint(endpoint) is not { } probed)
        {
            var hint = exporter.Shard.DescribeOtherOwner(context.Request.GetQueryValue("cluster"))
                ?? "see /sd/etcd for the available targets";
            await SendErrorAsync(context, StatusCodes.Status404NotFound, $"cluster or endpoint not found; {hint}");
            return;
        }

        var timeout = GetTimeout(context.Request.Headers["X-Prometheus-Scrape-Timeout-Seconds"].ToString());
        using var deadline = CancellationTokenSource.CreateLinkedTokenSource(context.RequestAborted);
        deadline.CancelAfter(timeout);
        try
        {
            await FetchAndRelayAsync(context, clusterContext, probed.Probes, deadline.Token);
        }
        catch (OperationCanceledException) when (!context.RequestAborted.IsCancellationRequested)
        {
            await FailAsync(
                context,
                StatusCodes.Status504GatewayTimeout,
                $"failed to fetch metrics from {endpoint}: timed out after {timeout.TotalSeconds:0.##} s");
        }
        catch (OperationCanceledException)
        {
            // The client disconnected.
        }
        catch (Exception e) when (e is HttpRequestException or IOException)
        {
            var message = e.GetBaseException().Message; // May contain untrusted text from the peer.
            await FailAsync(
                context,
                StatusCodes.Status502BadGateway,
                $"failed to fetch metrics from {endpoint}: {(message.Length > MaxErrorLength ? message[..MaxErrorLength] : message)}");
        }
    }

    /// <summary>Returns the timeout for the fetch, which is the scraper's timeout minus a margin.</summary>
    internal static TimeSpan GetTimeout(string header)
    {
        var isValid = double.TryParse(header, NumberStyles.AllowDecimalPoint, CultureInfo.InvariantCulture, out var seconds)
            && seconds is > 0 and < 3600;
        if (!isValid)
        {
            return DefaultTimeout;
        }

        return (TimeSpan.FromSeconds(seconds) - TimeoutMargin).AtLeast(MinTimeout).AtMost(MaxTimeout);
    }

    private async Task FetchAndRelayAsync(
        HttpContext context, ClusterContext cluster, EndpointSnapshot probed, CancellationToken cancellationToken)
    {
        var endpoint = probed.Address;
        using var lease = await _limiter.AcquireAsync(cluster.Name, endpoint.Label, cancellationToken);
        if (!lease.IsAcquired)
        {
            context.Response.Headers.RetryAfter = "1";
            await SendErrorAsync(
                context, StatusCodes.Status503ServiceUnavailable, $"too many concurrent requests for the metrics of {endpoint.Label}");
            return;
        }

        using var upstream =
            await MemberMetricsResponse.FetchAsync(cluster, endpoint, context.Request.Headers.Accept.ToString(), cancellationToken);
        if (upstream.Error is { } error)
        {
            await SendErrorAsync(context, StatusCodes.Status502BadGateway, $"failed to fetch metrics from {endpoint.Label}: {error}");
            return;
        }

        using var block = MemoryPool<byte>.Shared.Rent(BlockSize);
        var scrape = RelayedScrape.Start(upstream, cluster.MemberMetrics.Get(endpoint.Label));
        await RelayAsync(context.Response, upstream, scrape, block.Memory[..BlockSize], cancellationToken);
        if (scrape is not null && upstream.CreateSample(scrape.Complete()) is { } sample)
        {
            cluster.MemberMetrics.Add(endpoint.Label, sample with { Status = probed.GetReportedLeader() });
        }
    }

    private static async Task RelayAsync(
        HttpResponse response, MemberMetricsResponse upstream, RelayedScrape? scrape, Memory<byte> block,
        CancellationToken cancellationToken)
    {
        var total = 0L;
        int length;
        do
        {
            // Read a full block before sending anything. Most errors occur early and can then be reported with a status code.
            length = await upstream.Body.ReadAtLeastAsync(block, block.Length, throwOnEndOfStream: false, cancellationToken);
            total += length;
            if (total > MemberMetricsResponse.MaxBodySize)
            {
                throw new IOException($"response exceeds {MemberMetricsResponse.MaxBodySize / 1024 / 1024} MiB");
            }

            if (total == length)
            {
                response.ContentType = upstream.ContentType;
                response.ContentLength = upstream.Length;
                if (upstream.ContentEncoding is { } encoding)
                {
                    response.Headers.ContentEncoding = encoding;
                }

                // The compression middleware sets its headers on the first write, even if that write is canceled. From this point on, an
                // error can no longer be reported with a status code.
                await response.StartAsync(CancellationToken.None);
            }

            scrape?.Append(block.Span[..length]);
            await response.Body.WriteAsync(block[..length], cancellationToken);
        }
        while (length == block.Length);
    }

    /// <summary>Sends an error response, or aborts the connection if the response has already started.</summary>
    private static Task FailAsync(HttpContext context, int status, string message)
    {
        if (context.Response.HasStarted)
        {
            context.Abort();
            return Task.CompletedTask;
        }

        context.Response.Headers.ContentEncoding = default;
        return SendErrorAsync(context, status, message);
    }

    private static Task SendErrorAsync(HttpContext context, int status, string message) =>
        HttpResponseExtensions.SendAsync(context, status, message + "\n");
}
