using EtcdProbeExporter.Common;
using EtcdProbeExporter.Common.Scheduling;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Etcd.Connection;
using EtcdProbeExporter.Probing.Scheduling;

namespace EtcdProbeExporter.Probing.Optional;

/// <summary>
/// Detects network paths that drop large packets, such as an overlay or VPN with too large an MTU and with ICMP filtered. Small probes
/// succeed on such a path, but any request or response that needs a full-size packet hangs: TCP retransmits the dropped packet and delivers
/// nothing after it.
/// </summary>
/// <remarks>
/// A scheduled put is periodically replaced by a write with a 4 KiB value, followed by a read of such a value. Only the first write stores
/// its value, so the others add no revision. The probe uses a separate connection, because that connection may hang. If the write does not
/// complete quickly, the regular put is sent as well. On a healthy path, the probe therefore adds no writes.
/// <para>
/// A timeout alone is not evidence, because the put and the read both wait for the disk. The evidence is a pair of identical requests that
/// the member serves from memory: one follows the large value on its connection, and the other uses the regular connection. HTTP/2 lets the
/// first overtake a request that waits in the member, but TCP does not let it overtake a dropped packet in either direction.
/// </para>
/// </remarks>
internal sealed class LargeValueProbe(EndpointContext endpoint) : IOptionalProbe
{
    public const int ValueSize = 4096;

    /// <summary>Each attempt opens a connection, so attempts are rate-limited regardless of the probe interval.</summary>
    private static readonly TimeSpan MinInterval = TimeSpan.FromMinutes(1);

    private readonly ClusterContext _cluster = endpoint.Cluster;
    private readonly ProbeKeyClient _key =
        new(endpoint.Cluster, endpoint.Writes, endpoint.Cluster.Keys.Large) { ValueSize = ValueSize, IsStoredOnce = true };
    private Task<ProbeResult?> _attemptTask = Task.FromResult<ProbeResult?>(null);
    private Instant _nextAttemptAt;
    private volatile LargeValueResult? _latest;

    /// <summary>Whether large values block their connection while small requests succeed, or null if that is not currently known.</summary>
    public bool? AreDropped => Current?.IsDropped;

    private LargeValueResult? Current =>
        _latest is { } latest && !endpoint.Expiry.HasExpired(latest.RecordedAt, OutcomeLifetime) ? latest : null;

    /// <summary>The time for three attempts, because some are inconclusive. Each waits for the rate limit and then for its tick.</summary>
    private TimeSpan OutcomeLifetime => (MinInterval + (_cluster.Probe.Interval * _cluster.Probe.LargeValueEvery)) * 3;

    public object? GetResult() => Current;

    /// <summary>Sends a large put if one is due on this tick.</summary>
    /// <returns>The result if the put succeeded quickly, or null if the caller should send the regular put.</returns>
    public async ValueTask<ProbeResult?> TryReplacePutAsync(Tick tick, CancellationToken cancellationToken)
    {
        var ticksPerMinute = (int)(MinInterval / _cluster.Probe.Interval);
        var isTurn = ProbeTimetable.IsTurn(endpoint.Position, tick, _cluster.Probe.LargeValueEvery, ticksPerMinute);
        if (!isTurn || endpoint.Kind != EndpointKind.Member || _cluster.Time.Now() < _nextAttemptAt || !_attemptTask.IsCompleted)
        {
            return null;
        }

        _attemptTask = RunAsync(cancellationToken);
        var delayTask = Task.Delay(_cluster.Probe.Timeout / 4, _cluster.Time, cancellationToken);
        return await Task.WhenAny(_attemptTask, delayTask) == delayTask ? null : await _attemptTask;
    }

    // This task can outlive its tick, and its exceptions would then go unobserved, so they are reported here.
    private async Task<ProbeResult?> RunAsync(CancellationToken cancellationToken)
    {
        try
        {
            var attempt = await AttemptAsync();
            var put = attempt.Put;
            if (attempt.IsDropped == true && AreDropped != true)
            {
                attempt = await AttemptAsync(); // A burst of packet loss can block one connection, so a second one must confirm it.
            }

            if (attempt.IsDropped is { } isDropped)
            {
                _latest = new LargeValueResult(isDropped, _cluster.Time.Now());
            }

            _nextAttemptAt = attempt.IsDropped == true ? Instant.Origin : _cluster.Time.Now() + MinInterval;
            return put;
        }
        catch (Exception e) when (!cancellationToken.IsCancellationRequested)
        {
            _cluster.CreateErrorBoundary(ExporterComponent.Probe, "large value probe").Report(e);
            return null;
        }

        Task<Attempt> AttemptAsync() =>
            endpoint.Connection.UseSeparateConnectionAsync(client => PutAndReadBackAsync(client, cancellationToken));
    }

    private async Task<Attempt> PutAndReadBackAsync(EtcdClient client, CancellationToken cancellationToken)
    {
        var putResult = await _key.PutAsync(client, endpoint.Member.Authority, _cluster.Probe.Timeout, cancellationToken);
        var lastResult = putResult.Succeeded ? await _key.GetLocalAsync(client, _cluster.Probe.Timeout, cancellationToken) : putResult;
        if (lastResult.Succeeded)
        {
            return new Attempt(putResult, IsDropped: false);
        }

        // A known cluster ID shows that the connection carried small requests before the large one.
        var isDropped = lastResult.Failure == FailureReason.Timeout && client.ObservedCluster is not null
            && await IsOnlyThisConnectionBlockedAsync(client, cancellationToken);
        ProbeResult? put = putResult.Succeeded ? putResult : null;
        return new Attempt(put, isDropped ? true : null);
    }

    /// <summary>
    /// Returns whether the member responds on the regular connection but not on this one. The request on this connection is sent first and
    /// gets twice as long, so that a member that delays both requests does not pass for a blocked connection.
    /// </summary>
    private async Task<bool> IsOnlyThisConnectionBlockedAsync(EtcdClient client, CancellationToken cancellationToken)
    {
        var timeout = _cluster.Probe.Timeout;
        var responses = await Task.WhenAll(
            client.PingAsync(timeout / 2, cancellationToken),
            endpoint.Connection.UseAsync(regular => regular.PingAsync(timeout / 4, cancellationToken)));
        return responses is [{ Kind: GrpcFailureKind.Deadline }, null];
    }

    /// <param name="Put">The result of the large put if it succeeded, otherwise null.</param>
    /// <param name="IsDropped">Whether the large value blocked the connection, or null if the attempt was inconclusive.</param>
    private sealed record Attempt(ProbeResult? Put, bool? IsDropped);
}

/// <summary>The latest conclusive attempt of <see cref="LargeValueProbe"/>.</summary>
internal sealed record LargeValueResult(bool IsDropped, Instant RecordedAt);
