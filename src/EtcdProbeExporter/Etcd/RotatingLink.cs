using System.Net;
using System.Net.Sockets;
using EtcdProbeExporter.Common;
using EtcdProbeExporter.Etcd.Connection;
using EtcdProbeExporter.Settings;

namespace EtcdProbeExporter.Etcd;

/// <summary>
/// Holds the current connection to one endpoint and replaces it periodically and after the credentials change. This picks up renewed client
/// and server certificates and DNS changes without a restart. A new connection is validated before any probe uses it, so probes never
/// include the handshake and a working connection is never replaced by a broken one.
/// </summary>
/// <remarks>
/// A connection whose calls have received no data for two timeouts is also replaced if a new connection responds. An unresponsive address,
/// unlike one that refuses connections, would otherwise never trigger a new DNS lookup.
/// </remarks>
internal sealed partial class RotatingLink : IDisposable
{
    private static readonly TimeSpan Lifetime = TimeSpan.FromMinutes(10);
    private static readonly TimeSpan LookEvery = TimeSpan.FromSeconds(5);

    /// <summary>The delay after a new connection fails validation.</summary>
    private static readonly TimeSpan PauseAfterFailure = TimeSpan.FromMinutes(1);

    private readonly ILogger _logger;
    private readonly EndpointAddress _address;
    private readonly ClusterContext _cluster;
    private readonly Action<ConnectAttempt> _onConnectAttempt;
    private readonly SilenceBackoff _backoff = new();
    private readonly Lock _attempts = new();
    private readonly double _spread;
    private EndpointLink _current;
    private TimeSpan _next; // The next time to check the connection's age and credentials.
    private string? _loggedObjection;
    private volatile ShownCertificate? _peerCertificate;
    private (TimeSpan At, bool IsAccepted)? _newestAttempt;

    public RotatingLink(EndpointAddress address, ClusterContext cluster, Action<ConnectAttempt> onConnectAttempt)
    {
        _address = address;
        _cluster = cluster;
        _logger = cluster.LoggerFactory.CreateLogger(LogCategories.Etcd);
        _onConnectAttempt = onConnectAttempt;
        _current = Open();
        _spread = 1 + (SlotSchedule.PhaseOf(address.Label) * 0.1);
        _next = cluster.Time.Now() + (LookEvery * _spread);
    }

    /// <summary>The most recent server certificate, or null for plaintext and before the first handshake.</summary>
    public ShownCertificate? PeerCertificate => _peerCertificate;

    /// <summary>
    /// Whether the latest TCP connection attempt succeeded while the current connection has been unresponsive. The value is null if the
    /// current connection is receiving data, or if no attempt has been made since it stopped.
    /// </summary>
    public bool? AcceptsConnections
    {
        get
        {
            lock (_attempts)
            {
                return Current.Connection.SilentSince is { } since && _newestAttempt is var (at, isAccepted) && at >= since
                    ? isAccepted
                    : null;
            }
        }
    }

    /// <summary>The current connection, for inspection only. Call <see cref="Use"/> to make calls.</summary>
    public EndpointLink Current => Volatile.Read(ref _current);

    /// <summary>
    /// Adds a reference to the current connection, which keeps it open even if it is replaced. The caller must dispose the result after its
    /// calls complete. If the endpoint is no longer probed, calls fail as they would on a lost connection.
    /// </summary>
    public EndpointLink Use()
    {
        var link = Current;
        while (!link.TryUse() && link != Current)
        {
            link = Current; // The connection was retired concurrently, and its replacement is already in place.
        }

        return link;
    }

    /// <summary>Runs calls on the current connection.</summary>
    public async Task<T> UseAsync<T>(Func<EtcdClient, Task<T>> calls)
    {
        using var link = Use();
        return await calls(link.Client);
    }

    /// <summary>Runs a long-lived stream on the current connection and restarts it on each replacement, until canceled.</summary>
    public async Task StreamAsync(Func<EtcdClient, CancellationToken, Task> stream, CancellationToken cancellationToken)
    {
        while (!cancellationToken.IsCancellationRequested)
        {
            using var link = Use();
            using var linked = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken, link.Retired);
            try
            {
                await stream(link.Client, linked.Token);
            }
            catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
            {
                // The connection was replaced. Restart the stream on the new one.
            }
        }
    }

    /// <summary>Runs calls on a separate connection, which is closed when they complete.</summary>
    public async Task<T> UseAnotherAsync<T>(Func<EtcdClient, Task<T>> calls, bool takesLargeAnswers = false)
    {
        using var another = new EndpointLink(_address, _cluster, static _ => { }, takesLargeAnswers);
        return await calls(another.Client);
    }

    /// <summary>
    /// Replaces the connection if it is unresponsive, uses outdated credentials or is ten minutes old. Up to 10% of per-endpoint jitter is
    /// added to that age. Returns the delay until the next check.
    /// </summary>
    /// <param name="prove">
    /// Exercises the new connection as probes would. Returns an error if it must not be used, or null if it is valid.
    /// </param>
    public async Task<TimeSpan> LookAsync(Func<EtcdClient, CancellationToken, Task<string?>> prove, CancellationToken cancellationToken)
    {
        await ReplaceSilentAsync(prove, cancellationToken);
        if (_cluster.Time.Now() >= _next)
        {
            var isOld = _cluster.Time.Now() - _current.OpenedAt >= Lifetime * _spread;
            var isGood = (!isOld && _current.CredentialsVersion == _cluster.Credentials.Version)
                || await ReplaceAsync(prove, cancellationToken);
            _next = _cluster.Time.Now() + ((isGood ? LookEvery : PauseAfterFailure) * _spread);
        }

        // If the connection is not idle now, it cannot reach the idle limit for at least two timeouts.
        var (interval, timeout) = (_cluster.Probe.Interval, _cluster.Probe.Timeout);
        var next = _current.Connection.SilentSince is null && timeout > interval ? timeout : interval;
        return next.AtMost(LookEvery) * _spread;
    }

    public void Dispose() => Current.Retire();

    /// <summary>
    /// Tries to replace an unresponsive connection. Probes keep using the old one meanwhile, so a frozen member that resumes is immediately
    /// reported as healthy.
    /// </summary>
    private async Task ReplaceSilentAsync(Func<EtcdClient, CancellationToken, Task<string?>> prove, CancellationToken cancellationToken)
    {
        var link = _current;
        if (SilentFor(link) is not { } silence)
        {
            _backoff.Reset();
        }
        else if (silence >= _cluster.Probe.Timeout * 2 && _backoff.MayTry(_cluster.Time.Now(), await AddressesAsync(cancellationToken)))
        {
            if (await ReplaceAsync((fresh, token) => ProveAliveAsync(prove, fresh, token), cancellationToken))
            {
                link.Connection.GiveUp($"the connection received no data for {silence.TotalSeconds:0.#}s and was replaced");
            }
        }
    }

    /// <summary>
    /// Validates the replacement for an unresponsive connection, and also accepts it if it returns only the member list. A member with a
    /// hung backend can still respond from memory. Rejecting its connection would make it alternate between frozen and stalled.
    /// </summary>
    private async Task<string?> ProveAliveAsync(
        Func<EtcdClient, CancellationToken, Task<string?>> prove, EtcdClient fresh, CancellationToken cancellationToken)
    {
        var list = fresh.LocalMemberListAsync(_cluster.Probe.Timeout, cancellationToken);
        var objection = await prove(fresh, cancellationToken);
        return (await list).IsOk ? null : objection;
    }

    private TimeSpan? SilentFor(EndpointLink link)
    {
        if (link.Connection.SilentSince is not { } since)
        {
            return null;
        }

        var now = _cluster.Time.Now();
        return now - since - Pauses.Of(_cluster.Time).During(since, now); // Data that arrived during a process pause has not been read yet.
    }

    /// <summary>
    /// Returns the host's current addresses, sorted and joined. The result is empty if the host is an IP address or the lookup fails.
    /// </summary>
    private async Task<string> AddressesAsync(CancellationToken cancellationToken)
    {
        if (IPAddress.TryParse(_address.Uri.DnsSafeHost, out _))
        {
            return "";
        }

        using var deadline = new CancellationTokenSource(_cluster.Probe.Timeout, _cluster.Time);
        using var linked = CancellationTokenSource.CreateLinkedTokenSource(deadline.Token, cancellationToken);
        try
        {
            var addresses = await _cluster.Lookup(_address.Uri.DnsSafeHost, linked.Token);
            return string.Join(' ', addresses.Select(address => address.ToString()).Order(StringComparer.Ordinal));
        }
        catch (Exception e) when (e is SocketException or ArgumentException
            || (e is OperationCanceledException && !cancellationToken.IsCancellationRequested))
        {
            return "";
        }
    }

    private async Task<bool> ReplaceAsync(Func<EtcdClient, CancellationToken, Task<string?>> prove, CancellationToken cancellationToken)
    {
        var fresh = Open();
        var retired = fresh; // This ends up as whichever connection is no longer needed.
        try
        {
            var objection = await prove(fresh.Client, cancellationToken);
            if (objection is null)
            {
                retired = Interlocked.Exchange(ref _current, fresh);
            }
            else if (objection != _loggedObjection)
            {
                Log.NotReplaced(_logger, _address.Label, _cluster.Name, objection);
            }

            _loggedObjection = objection;
            return objection is null;
        }
        finally
        {
            retired.Retire();
        }
    }

    private EndpointLink Open() => new(_address, _cluster, Attempted);

    private void Attempted(ConnectAttempt attempt)
    {
        if (attempt.FailedPhase != ConnectPhase.Dns)
        {
            lock (_attempts)
            {
                _newestAttempt = (_cluster.Time.Now(), attempt.FailedPhase != ConnectPhase.Connect);
            }
        }

        _peerCertificate = attempt.Certificate ?? _peerCertificate;
        _onConnectAttempt(attempt);
    }

    private static partial class Log
    {
        [LoggerMessage(101, LogLevel.Warning, "new connection failed validation; keeping the current connection")]
        public static partial void NotReplaced(ILogger logger, string endpoint, string cluster, string why);
    }
}

/// <summary>
/// Schedules reconnect attempts to an unresponsive endpoint, so that a frozen member is not flooded. The first attempt is immediate, and
/// the delay then doubles from 1 s up to 30 s. A change in the host's DNS addresses allows an immediate attempt. This class is not
/// thread-safe, and the caller supplies the time.
/// </summary>
internal sealed class SilenceBackoff
{
    private static readonly TimeSpan First = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan Longest = TimeSpan.FromSeconds(30);

    private TimeSpan _pause;
    private TimeSpan _notBefore = TimeSpan.MinValue;
    private string? _addresses;

    /// <summary>Resets the backoff after the endpoint responds.</summary>
    public void Reset() => (_pause, _notBefore) = (TimeSpan.Zero, TimeSpan.MinValue);

    /// <summary>Returns whether an attempt is allowed now, and records the attempt if so.</summary>
    /// <param name="now">The current monotonic time.</param>
    public bool MayTry(TimeSpan now, string addresses)
    {
        var moved = _addresses is not null && addresses.Length > 0 && addresses != _addresses;
        _addresses = addresses.Length > 0 ? addresses : _addresses;
        if (moved)
        {
            _pause = TimeSpan.Zero;
        }
        else if (now < _notBefore)
        {
            return false;
        }

        _pause = (_pause * 2).AtLeast(First).AtMost(Longest);
        _notBefore = now + _pause;
        return true;
    }
}
