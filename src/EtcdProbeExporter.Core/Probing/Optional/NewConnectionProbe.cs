using EtcdProbeExporter.Common;
using EtcdProbeExporter.Common.Scheduling;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Etcd.Connection;
using EtcdProbeExporter.Probing.Servers;

namespace EtcdProbeExporter.Probing.Optional;

/// <summary>
/// Checks that an endpoint still accepts new clients. The probe connection lives for ten minutes, and a firewall rule or a full connection
/// tracking table on the node blocks only new connections. This probe therefore opens another connection once a minute and sends a
/// MemberList request, which the member serves from memory.
/// </summary>
internal sealed class NewConnectionProbe(EndpointContext endpoint) : IOptionalProbe
{
    private static readonly TimeSpan CheckInterval = TimeSpan.FromMinutes(1);

    /// <summary>The delay after a failure. It is short because the first successful connection clears the error.</summary>
    private static readonly TimeSpan RetryInterval = TimeSpan.FromSeconds(3);

    /// <summary>The number of consecutive failures required, because load spikes and packet loss cause isolated failures.</summary>
    private const int FailureThreshold = 3;

    private readonly ClusterContext _cluster = endpoint.Cluster;
    private volatile NewConnectionFailure? _failure;
    private int _consecutiveFailures;
    private int _credentialsVersion = endpoint.Cluster.Credentials.Version;

    // Endpoints are staggered over the minute, because a thousand simultaneous handshakes would inflate the measured etcd latency.
    private Instant _nextAttemptAt = endpoint.Cluster.Time.Now()
        + (CheckInterval * (1 + TickSchedule.ComputePhase($"{endpoint.Address.Label} new connections")));

    /// <summary>
    /// Whether an attempt is due. A credential change also makes one due, because the existing connection does not reveal that the new
    /// credentials are rejected.
    /// </summary>
    public bool IsDue => _cluster.Time.Now() >= _nextAttemptAt || _cluster.Credentials.Version != _credentialsVersion;

    public void AddLoops(LoopGroup loops) =>
        loops.AddRecurring(endpoint.CreateErrorBoundary(ExporterComponent.Connection, "new connection check"), CheckIfDueAsync);

    /// <summary>Returns the reason that recent connections failed, or null if they succeed or the failure is not confirmed.</summary>
    public object? GetResult() =>
        _failure is { } failure && !endpoint.Expiry.HasExpired(failure.RecordedAt, CheckInterval) ? failure : null;

    /// <summary>Opens a connection if an attempt is due. Returns the delay before this method should be called again.</summary>
    public async Task<TimeSpan> CheckIfDueAsync(CancellationToken cancellationToken)
    {
        if (IsDue)
        {
            _credentialsVersion = _cluster.Credentials.Version;
            _nextAttemptAt = _cluster.Time.Now() + await CheckAsync(cancellationToken);
        }

        return RetryInterval;
    }

    /// <summary>Opens a connection and records the outcome. Returns the delay until the next attempt.</summary>
    public async Task<TimeSpan> CheckAsync(CancellationToken cancellationToken)
    {
        var startedAt = _cluster.Time.Now();

        // The handshake shows a renewed certificate long before the probe connection is replaced. Behind a load balancer, it would show
        // another member's certificate each time, and an alert about one of them would never last long enough to fire.
        var response = await endpoint.Connection.UseSeparateConnectionAsync(
            client => client.LocalMemberListAsync(_cluster.Probe.Timeout, cancellationToken),
            updatesCertificate: endpoint.Kind != EndpointKind.Gateway);
        var isAccepted = response.IsOk || response.Failure.Kind == GrpcFailureKind.Status; // An error status is also a response.
        var isBlocked = !isAccepted && IsExistingConnectionResponsive(startedAt);
        _consecutiveFailures = isBlocked ? _consecutiveFailures + 1 : 0;
        _failure = _consecutiveFailures >= FailureThreshold ? new NewConnectionFailure(response.Failure!, _cluster.Time.Now()) : null;
        return isBlocked ? RetryInterval : CheckInterval;
    }

    /// <summary>
    /// Returns whether the member responded recently on the existing connection. If it did not, a failure is not specific to new
    /// connections.
    /// </summary>
    private bool IsExistingConnectionResponsive(Instant startedAt) =>
        endpoint.Member.MemberList is { UnresponsiveSince: null, ReceivedAt: { } receivedAt }
        && receivedAt >= startedAt - (MemberListProbe.GetPollInterval(_cluster.Probe.Interval) * 2);
}

/// <summary>A confirmed failure of new connections to an endpoint whose existing connection works.</summary>
internal sealed record NewConnectionFailure(GrpcFailure Error, Instant RecordedAt);
