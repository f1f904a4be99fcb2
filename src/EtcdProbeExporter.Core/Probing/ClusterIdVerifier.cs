using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Etcd.Connection;

namespace EtcdProbeExporter.Probing;

/// <summary>
/// Sends a put only to the expected cluster. Before the first write on each connection, it checks the server's cluster ID, because a DNS
/// name, a load balancer or a reassigned address can point to another cluster. A server that reports no cluster ID (kine, some proxies) is
/// assumed to be the expected cluster.
/// </summary>
internal sealed class ClusterIdVerifier(ClusterContext cluster, ProbeKeyClient keyProbe, string endpoint)
{
    public async Task<ProbeResult> PutAsync(EtcdClient client, CancellationToken cancellationToken)
    {
        for (var isSecondAttempt = false; ; isSecondAttempt = true)
        {
            var (failure, connection, isEtcd) = await VerifyClusterAsync(client, cancellationToken);
            var result = failure
                ?? await (isEtcd ? keyProbe.PutAsync(client, connection, cancellationToken)
                    : keyProbe.ConditionalPutAsync(client, connection, cancellationToken));

            // The second iteration does not retry a write: it runs only if the first request was never sent.
            if (isSecondAttempt || result.Detail != GrpcConnection.NotSent.Detail)
            {
                return result;
            }
        }
    }

    /// <summary>
    /// Returns the number of a connection that is verified to reach the expected cluster, or the failure that prevents a write.
    /// </summary>
    public async Task<(ProbeResult? Failure, int Connection, bool IsEtcd)> VerifyClusterAsync(
        EtcdClient client, CancellationToken cancellationToken)
    {
        if (client.ObservedCluster is not { } identity || identity.Connection != client.ConnectionCount)
        {
            (var failure, identity) = await IdentifyConnectionAsync(client, cancellationToken);
            if (failure is not null)
            {
                return (failure.Value with { IsUnsupported = false }, 0, false); // The failure is for a read, not for the put.
            }

            client.ObservedCluster = identity;
            cluster.Identity.Record(endpoint, identity.ClusterId);
        }

        return identity.ClusterId != 0 && cluster.Identity.Id is { } expectedId && expectedId != identity.ClusterId
            ? (ProbeResult.Failed(
                FailureReason.ClusterMismatch,
                $"write skipped because the endpoint belongs to another cluster ({EtcdId.Format(identity.ClusterId)})"), 0, true)
            : (null, identity.Connection, identity.ClusterId != 0);
    }

    /// <summary>Returns the cluster ID and the connection on which it was reported, or the failure of the request.</summary>
    private async Task<(ProbeResult? Failure, (int Connection, ulong ClusterId) Identity)> IdentifyConnectionAsync(
        EtcdClient client, CancellationToken cancellationToken)
    {
        while (true)
        {
            var connection = client.ConnectionCount;
            var (failure, clusterId) = await GetClusterIdAsync(client, cancellationToken);
            if (failure is not null || (connection > 0 && connection == client.ConnectionCount))
            {
                // If a connection was opened during the request, the response could have come from either connection, so the loop repeats.
                return (failure, (connection, clusterId));
            }
        }
    }

    private async Task<(ProbeResult? Failure, ulong ClusterId)> GetClusterIdAsync(EtcdClient client, CancellationToken cancellationToken)
    {
        var status = await client.StatusAsync(cluster.Probe.Timeout, cancellationToken);
        if (status.IsOk)
        {
            return (null, status.Message.Header?.ClusterId ?? 0);
        }

        var statusFailure = ProbeResult.From(status, r => r.Header);
        if (!statusFailure.Failure.IsStatusDenied() && !statusFailure.IsUnsupported)
        {
            return (statusFailure, 0);
        }

        var read = await keyProbe.GetLocalAsync(client, cancellationToken); // Every response header carries the cluster ID.
        read = !read.IsUnsupported ? read : await keyProbe.GetLinearizableAsync(client, cancellationToken);
        return read.Succeeded ? (null, read.Response?.ClusterId ?? 0) : (read, 0);
    }
}
