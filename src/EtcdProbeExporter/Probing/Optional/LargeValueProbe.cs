using EtcdProbeExporter.Common;
using EtcdProbeExporter.Etcd;

namespace EtcdProbeExporter.Probing.Optional;

/// <summary>
/// Detects network paths that drop large packets, such as an overlay or VPN with too large an MTU and with ICMP filtered. Small probes
/// succeed on such a path, but any request or response that needs a full-size packet hangs: TCP retransmits the dropped packet and delivers
/// nothing after it.
/// </summary>
/// <remarks>
/// A scheduled put is periodically replaced by a 4 KiB put that is then read back. It uses a separate connection, because that connection
/// may hang. If it does not complete quickly, the regular put is sent as well. On a healthy path, the probe therefore adds no writes.
/// </remarks>
/// <param name="getLastPut">Returns the latest put result on the regular connection.</param>
internal sealed class LargeValueProbe(EndpointContext endpoint, Func<ProbeResult?> getLastPut) : IOptionalProbe
{
    public const int ValueSize = 4096;

    /// <summary>Each attempt opens a connection, so attempts are rate-limited regardless of the probe interval.</summary>
    private static readonly TimeSpan MinInterval = TimeSpan.FromMinutes(1);

    /// <summary>The number of consecutive timeouts required, because a single timeout can be caused by a load spike.</summary>
    private const int FailureThreshold = 2;

    private readonly ClusterContext _cluster = endpoint.Cluster;
    private readonly KeyProbe _keyProbe = new(endpoint.Cluster, endpoint.Cluster.Keys.Large) { ValueSize = ValueSize };
    private Task<ProbeResult?> _attemptTask = Task.FromResult<ProbeResult?>(null);
    private Instant _nextAttemptAt;
    private int _consecutiveTimeouts;
    private volatile Outcome? _latest;

    /// <summary>Whether large values time out while small values succeed, or null if that is not currently known.</summary>
    public bool? AreDropped =>
        _latest is { } latest && !endpoint.Expiry.HasExpired(latest.RecordedAt, OutcomeLifetime) ? latest.IsDropped : null;

    /// <summary>The time for three attempts, because some are inconclusive. Each waits for the rate limit and then for its tick.</summary>
    private TimeSpan OutcomeLifetime => (MinInterval + (_cluster.Probe.Interval * _cluster.Probe.LargeValueEvery)) * 3;

    public void AddResults(OptionalProbeResults results) => results.AreLargeValuesDropped = AreDropped;

    /// <summary>Sends a large put if one is due on this tick.</summary>
    /// <returns>The result if the put succeeded quickly, or null if the caller should send the regular put.</returns>
    public async ValueTask<ProbeResult?> TryPutAsync(Tick tick, CancellationToken cancellationToken)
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
            return await endpoint.Connection.UseSeparateConnectionAsync(client => PutAndReadBackAsync(client, cancellationToken));
        }
        catch (Exception e) when (!cancellationToken.IsCancellationRequested)
        {
            _cluster.CreateErrorBoundary(ExporterComponent.Probe, "large value probe").Report(e);
            return null;
        }
    }

    private async Task<ProbeResult?> PutAndReadBackAsync(EtcdClient client, CancellationToken cancellationToken)
    {
        var startedAt = _cluster.Time.Now();
        var putResult = await new GuardedPut(_cluster, _keyProbe, endpoint.Address.Label).PutAsync(client, cancellationToken);
        var isWritten = putResult.Succeeded;
        var lastResult = isWritten ? await _keyProbe.GetLocalAsync(client, cancellationToken) : putResult;

        // A small request succeeded on this connection and a small put succeeded on the regular one, so the size caused the timeout.
        var isDropped = lastResult.Failure == FailureReason.Timeout && client.ObservedCluster is not null
            && getLastPut() is { Succeeded: true } smallPut && (isWritten || smallPut.EndedAt > startedAt);
        _consecutiveTimeouts = isDropped ? _consecutiveTimeouts + 1 : 0;
        if (_consecutiveTimeouts >= FailureThreshold || lastResult.Succeeded)
        {
            _latest = new Outcome(IsDropped: !lastResult.Succeeded, _cluster.Time.Now());
        }

        _nextAttemptAt = isDropped ? Instant.Origin : _cluster.Time.Now() + MinInterval;
        return isWritten ? putResult : null;
    }

    private sealed record Outcome(bool IsDropped, Instant RecordedAt);
}
