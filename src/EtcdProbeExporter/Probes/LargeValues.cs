using EtcdProbeExporter.Common;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Settings;

namespace EtcdProbeExporter.Probes;

/// <summary>
/// Whether large packets get through to the endpoint and back. A path that drops them (an overlay or a VPN with an MTU that is too large,
/// and ICMP filtered) passes every small probe, and hangs each client whose request or answer does not fit one packet: TCP sends the lost
/// one again and again, and nothing behind it. So now and then a put carries 4 KiB and is read back, on a connection of its own, which may
/// hang. What is not there soon is put again the usual way, so that this costs no put where all is well.
/// </summary>
/// <param name="place">Of the endpoint, in the cluster's <see cref="Timetable"/>.</param>
/// <param name="lastPut">The newest put on the usual connection.</param>
internal sealed class LargeValues(RotatingLink link, string endpoint, int place, ClusterContext cluster, Func<ProbeResult?> lastPut)
{
    public const int Size = 4096;

    /// <summary>Each takes a new connection: no more often, however short the interval is.</summary>
    private static readonly TimeSpan AtMostEvery = TimeSpan.FromMinutes(1);

    /// <summary>One may be lost to a busy moment.</summary>
    private const int LossesThatTell = 2;

    private readonly KeyProbe _key = new(cluster, cluster.Keys.Large) { ValueSize = Size };
    private Task<ProbeResult?> _running = Task.FromResult<ProbeResult?>(null);
    private TimeSpan _next;
    private int _losses;
    private volatile bool _isLost;
    private volatile bool _isKnown; // set after the other: rounds read both on other threads

    /// <summary>Whether large values are lost and small ones are not; null: none was tried.</summary>
    public bool? AreLost => _isKnown ? _isLost : null;

    /// <summary>The put of this slot, where it is to carry a large value and that gets through soon; null: put as usual.</summary>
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

    // It may go on when its slot is over: no one else would hear of an exception then.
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

        // A small question was answered on this very connection, and a small put was made on the usual one: it is the size.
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
