using EtcdProbeExporter.Common;

namespace EtcdProbeExporter.Etcd;

/// <summary>
/// Schedules reconnect attempts, so that an unhealthy member is not flooded with connections and logins. The first attempt is immediate,
/// and the delay then doubles from 1 s up to two probe intervals, but to at least 2 s and at most 30 s. A change in the host's DNS
/// addresses allows an immediate attempt. This class is not thread-safe, and the caller supplies the time.
/// </summary>
internal sealed class ReconnectBackoff(TimeSpan probeInterval)
{
    private static readonly TimeSpan MinDelay = TimeSpan.FromSeconds(1);

    private readonly TimeSpan _maxDelay = (probeInterval * 2).AtLeast(TimeSpan.FromSeconds(2)).AtMost(TimeSpan.FromSeconds(30));
    private TimeSpan _delay;
    private Instant? _nextAttemptAt;
    private string? _addresses;

    /// <summary>Resets the backoff after the endpoint responds.</summary>
    public void Reset()
    {
        _delay = TimeSpan.Zero;
        _nextAttemptAt = null;
    }

    /// <summary>Returns whether an attempt is allowed now, and records the attempt if so.</summary>
    /// <param name="now">The current monotonic time.</param>
    public bool TryStartAttempt(Instant now, string addresses)
    {
        var hasAddressChanged = _addresses is not null && addresses.Length > 0 && addresses != _addresses;
        if (addresses.Length > 0)
        {
            _addresses = addresses;
        }

        if (hasAddressChanged)
        {
            _delay = TimeSpan.Zero;
        }
        else if (_nextAttemptAt is { } nextAttemptAt && now < nextAttemptAt)
        {
            return false;
        }

        _delay = (_delay * 2).AtLeast(MinDelay).AtMost(_maxDelay);
        _nextAttemptAt = now + _delay;
        return true;
    }
}
