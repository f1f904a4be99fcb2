using System.Net;
using System.Net.Sockets;
using EtcdProbeExporter.Common;
using EtcdProbeExporter.Etcd.Connection;
using EtcdProbeExporter.Settings;

namespace EtcdProbeExporter.Etcd;

/// <summary>
/// The current connection to one endpoint, replaced from time to time, and soon after the credentials changed, by a fresh one that has
/// proved itself before any probe uses it. So a renewed certificate on either side, or a name that moved, is seen without a restart, no
/// probe pays for the new handshake, and a connection that works is never given up for one that does not. One on which nothing has come for
/// two timeouts while calls were made is replaced as well when a fresh one, to wherever the name leads now, does better: a silent address,
/// unlike one that refuses, does not make the system look the name up again.
/// </summary>
internal sealed partial class RotatingLink : IDisposable
{
    private static readonly TimeSpan Lifetime = TimeSpan.FromMinutes(10);
    private static readonly TimeSpan LookEvery = TimeSpan.FromSeconds(5);

    /// <summary>After a fresh connection that did not prove itself.</summary>
    private static readonly TimeSpan PauseAfterFailure = TimeSpan.FromMinutes(1);

    private readonly ILogger _logger;
    private readonly EndpointAddress _address;
    private readonly ClusterContext _cluster;
    private readonly Action<ConnectAttempt> _onConnectAttempt;
    private readonly SilenceBackoff _backoff = new();
    private readonly Lock _attempts = new();
    private readonly double _spread;
    private EndpointLink _current;
    private TimeSpan _next; // when its age and the credentials are looked at again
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

    /// <summary>What the peer showed on the newest connection; null on plain text or before the first.</summary>
    public ShownCertificate? PeerCertificate => _peerCertificate;

    /// <summary>
    /// While nothing comes on the connection: whether one that was tried since was accepted. Null: something comes, or none was tried.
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

    /// <summary>To be looked at; calls are made by <see cref="Use"/>.</summary>
    public EndpointLink Current => Volatile.Read(ref _current);

    /// <summary>
    /// The current connection, to be disposed of when the calls on it have ended: until then it stays open, even if it is replaced. Calls
    /// on one whose endpoint is no longer probed fail as on a lost connection.
    /// </summary>
    public EndpointLink Use()
    {
        var link = Current;
        while (!link.TryUse() && link != Current)
        {
            link = Current; // retired between reading and using it: its successor is already in place
        }

        return link;
    }

    /// <summary>Runs calls on the current connection.</summary>
    public async Task<T> UseAsync<T>(Func<EtcdClient, Task<T>> calls)
    {
        using var link = Use();
        return await calls(link.Client);
    }

    /// <summary>Runs what has no end on the current connection, and on each that replaces it, until cancelled.</summary>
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
                // replaced: it goes on on the new one
            }
        }
    }

    /// <summary>Runs calls on a further connection, which is closed when they end.</summary>
    public async Task<T> UseAnotherAsync<T>(Func<EtcdClient, Task<T>> calls, bool takesLargeAnswers = false)
    {
        using var another = new EndpointLink(_address, _cluster, static _ => { }, takesLargeAnswers);
        return await calls(another.Client);
    }

    /// <summary>
    /// Replaces the connection if it is silent, ten minutes old, spread by up to a tenth over the endpoints, or older than the credentials.
    /// Returns after how long another look is due.
    /// </summary>
    /// <param name="prove">Uses the fresh connection as probes would; returns why it must not replace the old one, or null.</param>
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

        // A silence that has not begun is long enough two timeouts from now, at the earliest.
        var (interval, timeout) = (_cluster.Probe.Interval, _cluster.Probe.Timeout);
        var next = _current.Connection.SilentSince is null && timeout > interval ? timeout : interval;
        return next.AtMost(LookEvery) * _spread;
    }

    public void Dispose() => Current.Retire();

    /// <summary>The old connection is probed all the while: a frozen member that thaws is healthy on it at once.</summary>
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
    /// What answers only from its memory, because its database hangs, is still more than silence: kept off for not serving, it would look
    /// frozen in one round and stalled in the next.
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
        return now - since - Pauses.Of(_cluster.Time).During(since, now); // what came while we slept is unread
    }

    /// <summary>Where the name leads now; empty when it is an address, or cannot be looked up.</summary>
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
        var retired = fresh; // whichever is not needed in the end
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
/// When a silent endpoint is tried on a fresh connection: at once, after 1 s, 2 s, 4 s and so on up to 30 s, so that a frozen member is not
/// hammered; and at once whenever its name leads elsewhere. Used by one loop; no clock of its own.
/// </summary>
internal sealed class SilenceBackoff
{
    private static readonly TimeSpan First = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan Longest = TimeSpan.FromSeconds(30);

    private TimeSpan _pause;
    private TimeSpan _notBefore = TimeSpan.MinValue;
    private string? _addresses;

    /// <summary>Something was heard.</summary>
    public void Reset() => (_pause, _notBefore) = (TimeSpan.Zero, TimeSpan.MinValue);

    /// <summary>Whether to try now; yes counts as a try.</summary>
    /// <param name="now">On a monotonic clock.</param>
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
