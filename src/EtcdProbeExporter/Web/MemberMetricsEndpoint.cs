using System.Buffers;
using System.Diagnostics.CodeAnalysis;
using System.Globalization;
using System.Threading.RateLimiting;
using EtcdProbeExporter.Common;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Settings;

namespace EtcdProbeExporter.Web;

/// <summary>
/// Serves <c>/etcd/metrics</c>, which fetches a member's own metrics with the cluster's TLS credentials and relays them unchanged. The
/// caller selects a probed endpoint and cannot supply an arbitrary address, so this is not an open proxy. The body is streamed in blocks.
/// If the member's response is truncated or too large, the client connection is aborted so that a partial scrape is not mistaken for a
/// complete one.
/// </summary>
[SuppressMessage("Design", "CA1001", Justification = "The single instance lives as long as the process.")]
internal sealed class MemberMetricsEndpoint(IServedExporter exporter)
{
    private const int BlockSize = 64 * 1024;
    private const int LongestReason = 300;

    /// <summary>
    /// The queue limit per member. It allows for two Prometheus servers and two users. More is likely a mistake or abuse.
    /// </summary>
    public const int MostWaiting = 4;

    private static readonly TimeSpan DefaultTimeout = TimeSpan.FromSeconds(10); // The default scrape timeout of Prometheus.

    /// <summary>The part of the scrape timeout that is reserved for the response to reach Prometheus.</summary>
    private static readonly TimeSpan Margin = TimeSpan.FromMilliseconds(250);

    private static readonly TimeSpan ShortestTimeout = TimeSpan.FromMilliseconds(100);

    /// <summary>The upper limit for the timeout. It also limits how long one request can block the others in the queue.</summary>
    private static readonly TimeSpan LongestTimeout = TimeSpan.FromMinutes(2);

    private readonly PartitionedRateLimiter<(string Cluster, string Endpoint)> _turns = TurnsAtMembers();

    public async Task HandleAsync(HttpContext context)
    {
        var (cluster, endpoint) = (context.Request.Query["cluster"].ToString(), context.Request.Query["endpoint"].ToString());
        if (exporter.ContextOf(cluster) is not { } reached
            || exporter.Rounds().FirstOrDefault(round => round.Name == cluster)?.Endpoint(endpoint) is not { } probed)
        {
            await RefuseAsync(
                context, StatusCodes.Status404NotFound, "cluster or endpoint not found; see /sd/etcd for the available targets");
            return;
        }

        var timeout = TimeoutOf(context.Request.Headers["X-Prometheus-Scrape-Timeout-Seconds"].ToString());
        using var deadline = CancellationTokenSource.CreateLinkedTokenSource(context.RequestAborted);
        deadline.CancelAfter(timeout);
        try
        {
            await InTurnAsync(context, reached, probed.Probes.Address, deadline.Token);
        }
        catch (OperationCanceledException) when (!context.RequestAborted.IsCancellationRequested)
        {
            await EndAsync(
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
            var why = (e.InnerException ?? e).Message; // May contain untrusted text from the peer.
            await EndAsync(
                context,
                StatusCodes.Status502BadGateway,
                $"failed to fetch metrics from {endpoint}: {(why.Length > LongestReason ? why[..LongestReason] : why)}");
        }
    }

    /// <summary>
    /// Creates a limiter that allows one fetch per member at a time, so that many concurrent scrapers cannot overload a slow member. A few
    /// requests are queued, and the rest are rejected.
    /// </summary>
    internal static PartitionedRateLimiter<(string Cluster, string Endpoint)> TurnsAtMembers() =>
        PartitionedRateLimiter.Create(static ((string Cluster, string Endpoint) member) => RateLimitPartition.GetConcurrencyLimiter(
            member,
            static _ => new ConcurrencyLimiterOptions
            {
                PermitLimit = 1,
                QueueLimit = MostWaiting,
                QueueProcessingOrder = QueueProcessingOrder.OldestFirst,
            }));

    /// <summary>Returns the timeout for the fetch, which is the scraper's timeout minus a margin.</summary>
    internal static TimeSpan TimeoutOf(string header)
    {
        if (!double.TryParse(header, NumberStyles.AllowDecimalPoint, CultureInfo.InvariantCulture, out var seconds)
            || seconds is not (> 0 and < 3600))
        {
            return DefaultTimeout;
        }

        return (TimeSpan.FromSeconds(seconds) - Margin).AtLeast(ShortestTimeout).AtMost(LongestTimeout);
    }

    private async Task InTurnAsync(
        HttpContext context, ClusterContext cluster, EndpointAddress endpoint, CancellationToken cancellationToken)
    {
        using var turn = await _turns.AcquireAsync((cluster.Name, endpoint.Label), cancellationToken: cancellationToken);
        if (!turn.IsAcquired)
        {
            context.Response.Headers.RetryAfter = "1";
            await RefuseAsync(
                context, StatusCodes.Status503ServiceUnavailable, $"too many concurrent requests for the metrics of {endpoint.Label}");
            return;
        }

        using var fetch = await MemberFetch.StartAsync(cluster, endpoint, context.Request.Headers.Accept.ToString(), cancellationToken);
        if (fetch.Objection is { } objection)
        {
            await RefuseAsync(context, StatusCodes.Status502BadGateway, $"failed to fetch metrics from {endpoint.Label}: {objection}");
            return;
        }

        using var block = MemoryPool<byte>.Shared.Rent(BlockSize);
        await PassOnAsync(context.Response, fetch, block.Memory[..BlockSize], cancellationToken);
    }

    private static async Task PassOnAsync(HttpResponse response, MemberFetch fetch, Memory<byte> block, CancellationToken cancellationToken)
    {
        var total = 0L;
        int length;
        do
        {
            // Read a full block before sending anything. Most errors occur early and can then be reported with a status code.
            length = await fetch.Body.ReadAtLeastAsync(block, block.Length, throwOnEndOfStream: false, cancellationToken);
            total += length;
            if (total > MemberFetch.LargestBody)
            {
                throw new IOException($"response exceeds {MemberFetch.LargestBody / 1024 / 1024} MiB");
            }

            if (total == length)
            {
                response.ContentType = fetch.ContentType;
                response.ContentLength = fetch.Length;
                if (fetch.ContentEncoding is { } encoding)
                {
                    response.Headers.ContentEncoding = encoding;
                }

                // The compression middleware sets its headers on the first write, even if that write is canceled. From this point on, an
                // error can no longer be reported with a status code.
                await response.StartAsync(CancellationToken.None);
            }

            await response.Body.WriteAsync(block[..length], cancellationToken);
        }
        while (length == block.Length);
    }

    /// <summary>Sends an error response, or aborts the connection if the response has already started.</summary>
    private static Task EndAsync(HttpContext context, int status, string why)
    {
        if (context.Response.HasStarted)
        {
            context.Abort();
            return Task.CompletedTask;
        }

        context.Response.Headers.ContentEncoding = default;
        return RefuseAsync(context, status, why);
    }

    private static Task RefuseAsync(HttpContext context, int status, string why) => Answers.SendAsync(context, status, why + "\n");
}
