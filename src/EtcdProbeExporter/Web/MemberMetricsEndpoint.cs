using System.Buffers;
using System.Diagnostics.CodeAnalysis;
using System.Globalization;
using System.Threading.RateLimiting;
using EtcdProbeExporter.Common;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Settings;

namespace EtcdProbeExporter.Web;

/// <summary>
/// <c>/etcd/metrics</c>: a member's own metrics, fetched with the cluster's TLS identity and passed through unchanged. Only members that
/// are probed can be asked for: the caller names an endpoint, never an address, so this is no proxy to anywhere else. The body goes through
/// in blocks; when the member breaks off or says too much the connection is broken too, so that half an exposition is not taken for a whole
/// one.
/// </summary>
[SuppressMessage("Design", "CA1001", Justification = "There is one, for as long as the process serves.")]
internal sealed class MemberMetricsEndpoint(IServedExporter exporter)
{
    private const int BlockSize = 64 * 1024;
    private const int LongestReason = 300;

    /// <summary>Two Prometheus servers and two people; what is more is a mistake or an attack.</summary>
    public const int MostWaiting = 4;

    private static readonly TimeSpan DefaultTimeout = TimeSpan.FromSeconds(10); // Prometheus' own

    /// <summary>What is left of Prometheus' timeout for the answer to reach it.</summary>
    private static readonly TimeSpan Margin = TimeSpan.FromMilliseconds(250);

    private static readonly TimeSpan ShortestTimeout = TimeSpan.FromMilliseconds(100);

    /// <summary>No scraper waits longer, and for so long the others wait for their turn.</summary>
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
            // the client has gone
        }
        catch (Exception e) when (e is HttpRequestException or IOException)
        {
            var why = (e.InnerException ?? e).Message; // may hold what the peer wrote
            await EndAsync(
                context,
                StatusCodes.Status502BadGateway,
                $"failed to fetch metrics from {endpoint}: {(why.Length > LongestReason ? why[..LongestReason] : why)}");
        }
    }

    /// <summary>
    /// One fetch per member at a time: fifty scrapers at once must not load a member that answers one in ten seconds. A few wait for their
    /// turn, more are turned away.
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

    /// <summary>What may be spent on the member: what the scraper said it waits, less a margin for our own part.</summary>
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
            // A whole block before anything is sent: most of what can go wrong does so before, and is then reported with a status.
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

                // The compression has headers of its own from the first write on, even one that is given up: from here on there is no way
                // back to an error with a status.
                await response.StartAsync(CancellationToken.None);
            }

            await response.Body.WriteAsync(block[..length], cancellationToken);
        }
        while (length == block.Length);
    }

    /// <summary>An error with its reason, or a broken connection where part of the body is out already.</summary>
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
