using EtcdProbeExporter.Etcd;
using Google.Protobuf;

namespace EtcdProbeExporter.Probing.Servers;

/// <summary>
/// Keeps writes from reaching the wrong cluster. Before the first write on each connection, it checks the server's cluster ID, because a
/// DNS name, a load balancer or a reassigned address can point to another cluster. A server that reports no cluster ID (kine, some proxies)
/// is assumed to be the expected cluster.
/// </summary>
/// <param name="key">The key to read if the server denies Status requests.</param>
internal sealed class ClusterIdVerifier(ClusterContext cluster, ByteString key)
{
    /// <summary>
    /// Returns the number of a connection that is verified to reach the expected cluster, or the failure that prevents a write.
    /// </summary>
    /// <param name="endpoint">The authority of the endpoint that the client is connected to.</param>
    public async ValueTask<(ProbeResult? Failure, int Connection, bool IsEtcd)> VerifyAsync(
        EtcdClient client, string endpoint, TimeSpan timeout, CancellationToken cancellationToken)
    {
        // A refusal counts as a response from the endpoint, so it never rests on an earlier response. The server may have stopped since.
        if (client.ObservedCluster is not { } identity
            || identity.Connection != client.ConnectionCount
            || !cluster.Identity.Matches(identity.ClusterId))
        {
            (var failure, identity) = await IdentifyConnectionAsync(client, timeout, cancellationToken);
            if (failure is not null)
            {
                return (failure.Value with { IsUnsupported = false }, 0, false); // The failure is for a read, not for the put.
            }

            client.ObservedCluster = identity;
            cluster.Identity.Record(endpoint, identity.ClusterId);
        }

        var isEtcd = identity.ClusterId != 0;
        if (isEtcd && cluster.Identity.Id is { } expectedId && expectedId != identity.ClusterId)
        {
            var detail = $"write skipped because the endpoint belongs to another cluster ({EtcdId.Format(identity.ClusterId)})";
            return (ProbeResult.Failed(FailureReason.ClusterMismatch, detail), Connection: 0, IsEtcd: true);
        }

        return (Failure: null, identity.Connection, isEtcd);
    }

    /// <summary>Returns the cluster ID and the connection on which it was reported, or the failure of the request.</summary>
    private async Task<(ProbeResult? Failure, (int Connection, ulong ClusterId) Identity)> IdentifyConnectionAsync(
        EtcdClient client, TimeSpan timeout, CancellationToken cancellationToken)
    {
        while (true)
        {
            var connection = client.ConnectionCount;
            var (failure, clusterId) = await GetClusterIdAsync(client, timeout, cancellationToken);
            if (failure is not null || (connection > 0 && connection == client.ConnectionCount))
            {
                // If a connection was opened during the request, the response could have come from either connection, so the loop repeats.
                return (failure, (connection, clusterId));
            }
        }
    }

    private async Task<(ProbeResult? Failure, ulong ClusterId)> GetClusterIdAsync(
        EtcdClient client, TimeSpan timeout, CancellationToken cancellationToken)
    {
        var status = await client.StatusAsync(timeout, cancellationToken);
        if (status.IsOk)
        {
            return (null, status.Message.Header?.ClusterId ?? 0);
        }

        var statusFailure = ProbeResult.From(status, r => r.Header);
        if (!statusFailure.Failure.IsStatusDenied() && !statusFailure.IsUnsupported)
        {
            return (statusFailure, 0);
        }

        var read = await ReadAsync(serializable: true); // Every response header carries the cluster ID.
        if (read.IsUnsupported)
        {
            read = await ReadAsync(serializable: false);
        }

        return read.Succeeded ? (null, read.Response?.ClusterId ?? 0) : (read, 0);

        async Task<ProbeResult> ReadAsync(bool serializable) =>
            ProbeResult.From(await client.GetAsync(key, serializable, timeout, cancellationToken), r => r.Header);
    }
}
