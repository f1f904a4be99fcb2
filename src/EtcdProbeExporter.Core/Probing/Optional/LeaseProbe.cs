using EtcdProbeExporter.Common;
using EtcdProbeExporter.Common.Scheduling;

namespace EtcdProbeExporter.Probing.Optional;

/// <summary>Sends one lease keep-alive per tick through one endpoint. <see cref="LeaseKeeper"/> manages the lease.</summary>
internal sealed class LeaseProbe : IOptionalProbe
{
    /// <summary>
    /// How long after its expiry a lease must be gone. etcd revokes 1,000 leases per second (etcd server/lease/lessor.go: leaseRevokeRate),
    /// so this is exceeded only if tens of thousands of other leases expired first.
    /// </summary>
    public static readonly TimeSpan ExpiryGracePeriod = TimeSpan.FromSeconds(30);

    private readonly EndpointContext _endpoint;
    private readonly Func<ProbeResult?> _getLastPut;
    private readonly LeaseKeeper _keeper;
    private readonly ScheduledProbe _keepAlives;

    /// <param name="getLastPut">Returns the result of the endpoint's latest regular put.</param>
    public LeaseProbe(EndpointContext endpoint, Func<ProbeResult?> getLastPut)
    {
        _endpoint = endpoint;
        _getLastPut = getLastPut;
        _keeper = new LeaseKeeper(endpoint.Requests.ClusterIdVerifier, endpoint.Cluster.Probe, endpoint.Cluster.Time);
        _keepAlives = endpoint.CreateScheduledProbe(ProbeOperation.Lease, (_, token) => KeepAliveAsync(token), ShouldRun);
    }

    public void AddLoops(LoopGroup loops) =>
        loops.Add(_endpoint.CreateErrorBoundary(ExporterComponent.Probe, "probe scheduler"), _keepAlives.RunAsync);

    public void AddResults(OptionalProbeResults results)
    {
        if (_endpoint.IsKnownMember && _endpoint.Unsupported.IsSupported(ProbeOperation.Lease))
        {
            var overdueDuration = _endpoint.Expiry.HasExpired(_keeper.OverdueConfirmedAt) ? null : _keeper.OverdueDuration;
            results.Lease = new LeaseSnapshot(_keepAlives.State.GetSnapshot(), _keeper.TimeSinceEarlyExpiry, overdueDuration);
        }
    }

    public async Task CleanUpAsync()
    {
        using var connection = _endpoint.Connection.Acquire();
        await _keeper.RevokeAsync(connection.Client);
    }

    // A lease is requested only while puts succeed, so that a grant that cannot succeed does not cost a raft proposal on every tick.
    private bool ShouldRun() =>
        _endpoint.IsKnownMember && _endpoint.ShouldProbe(ProbeOperation.Lease)
        && (!_keeper.NeedsGrant || _getLastPut() is { Succeeded: true });

    private async Task<ProbeResult> KeepAliveAsync(CancellationToken cancellationToken)
    {
        using var connection = _endpoint.Connection.Acquire();
        var call = _endpoint.Requests.SendAndRecordAsync(
            ProbeOperation.Lease, connection.Client, () => _keeper.KeepAliveAsync(connection.Client, cancellationToken));
        await _endpoint.WaitUntilCompletedOrSlowAsync(call);
        if (!call.IsCompleted && !cancellationToken.IsCancellationRequested)
        {
            await _endpoint.MemberList.CheckLivenessAsync(call, _endpoint.SlowCallThreshold, cancellationToken);
        }

        var result = await call;
        _endpoint.Member.RecordIds(result.Response?.ClusterId, result.Response?.MemberId);
        return result;
    }
}

/// <summary>The state of one endpoint's lease probe.</summary>
/// <param name="KeepAlives">The keep-alive results for the held lease.</param>
/// <param name="TimeSinceEarlyExpiry">See <see cref="LeaseKeeper.TimeSinceEarlyExpiry"/>.</param>
/// <param name="OverdueDuration">See <see cref="LeaseKeeper.OverdueDuration"/>.</param>
internal sealed record LeaseSnapshot(OperationSnapshot KeepAlives, TimeSpan? TimeSinceEarlyExpiry, TimeSpan? OverdueDuration);
