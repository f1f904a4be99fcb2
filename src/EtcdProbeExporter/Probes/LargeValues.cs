using EtcdProbeExporter.Common;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Settings;

namespace EtcdProbeExporter.Probes;

/// <summary>
/// Detects network paths that drop large packets, such as an overlay or VPN with too large an MTU and with ICMP filtered. Small probes
/// succeed on such a path, but any request or response that needs a full-size packet hangs: TCP retransmits the dropped packet and delivers
/// nothing after it.
/// </summary>
/// <remarks>
/// A scheduled put is periodically replaced by a 4 KiB put that is then read back. It uses a separate connection, because that connection
/// may hang. If it does not complete quickly, the regular put is sent as well. On a healthy path, the probe therefore adds no writes.
/// </remarks>
/// <param name="place">The endpoint's position in the cluster's <see cref="Timetable"/>.</param>
/// <param name="lastPut">Returns the latest put result on the regular connection.</param>
internal sealed class LargeValues(RotatingLink link, string endpoint, int place, ClusterContext cluster, Func<ProbeResult?> lastPut)
{
    public const int Size = 4096;

    /// <summary>Each attempt opens a connection, so attempts are rate-limited regardless of the probe interval.</summary>
    private static readonly TimeSpan AtMostEvery = TimeSpan.FromMinutes(1);

    /// <summary>The number of consecutive timeouts required, because a single timeout can be caused by a load spike.</summary>
    private const int LossesThatTell = 2;

    private readonly KeyProbe _key = new(cluster, cluster.Keys.Large) { ValueSize = Size };
    private Task<ProbeResult?> _running = Task.FromResult<ProbeResult?>(null);
    private TimeSpan _next;
    private int _losses;
    private volatile bool _isLost;
    private volatile bool _isKnown; // Written last, because evaluations read both flags on other threads.

    /// <summary>Whether large values time out while small values succeed, or null if that is not known yet.</summary>
    public bool? AreLost => _isKnown ? _isLost : null;

    /// <summary>Sends a large put if one is due on this tick.</summary>
    /// <returns>The result if the put succeeded quickly, or null if the caller should send the regular put.</returns>
    public async ValueTask<ProbeResult?> PutAsync(Slot slot, CancellationToken cancellationToken)
    {
        var every = cluster.Probe.Write == WriteMode.Put ? cluster.Probe.LargeValueEvery : 0;
        var perMinute = (int)(AtMostEvery / cluster.Probe.Interval);
        if (!Timetable.IsTurnOf(place, slot, every, perMinute) || cluster.Time.Now() < _next || !_running.IsCompleted)
        {
            return null;
        }

        _running = RunAsync(cancellationToken);
        var patience = Task.Delay(cluster.Probe.Timeout / 4, cluster.Time, cancellationToken);
        return await Task.WhenAny(_running, patience) == patience ? null : await _running;
    }

    // This task can outlive its tick, and its exceptions would then go unobserved, so they are reported here.
    private async Task<ProbeResult?> RunAsync(CancellationToken cancellationToken)
    {
        try
        {
            return await link.UseAnotherAsync(client => TryAsync(client, cancellationToken));
        }
        catch (Exception e) when (!cancellationToken.IsCancellationRequested)
        {
            cluster.Part(ExporterPart.Probe, "large value probe").Failed(e);
            return null;
        }
    }

    private async Task<ProbeResult?> TryAsync(EtcdClient client, CancellationToken cancellationToken)
    {
        var began = cluster.Time.Now();
        var written = await new GuardedPut(cluster, _key, endpoint).PutAsync(client, cancellationToken);
        var isWritten = written.Succeeded;
        var last = isWritten ? await _key.GetLocalAsync(client, cancellationToken) : written;

        // A small request succeeded on this connection and a small put succeeded on the regular one, so the size caused the timeout.
        var isLost = last.Failure == FailureReason.Timeout && client.Found is not null
            && lastPut() is { Succeeded: true } small && (isWritten || small.Ended > began);
        _losses = isLost ? _losses + 1 : 0;
        if (_losses >= LossesThatTell || last.Succeeded)
        {
            _isLost = !last.Succeeded;
            _isKnown = true;
        }

        _next = isLost ? TimeSpan.Zero : cluster.Time.Now() + AtMostEvery;
        return isWritten ? written : null;
    }
}
