using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Etcd.Connection;

namespace EtcdProbeExporter.Probes;

/// <summary>
/// Sends a put only to the expected cluster. Before the first write on each connection, it checks the server's cluster ID, because a DNS
/// name, a load balancer or a reassigned address can point to another cluster. A server that reports no cluster ID (kine, some proxies) is
/// assumed to be the expected cluster.
/// </summary>
internal sealed class GuardedPut(ClusterContext cluster, KeyProbe key, string endpoint)
{
    public async Task<ProbeResult> PutAsync(EtcdClient client, CancellationToken cancellationToken)
    {
        for (var isSecond = false; ; isSecond = true)
        {
            var (refusal, connection, isEtcd) = await FindAsync(client, cancellationToken);
            var result = refusal
                ?? await (isEtcd ? key.PutAsync(client, connection, cancellationToken)
                    : key.PutAsKubernetesAsync(client, connection, cancellationToken));

            // The second iteration does not retry a write: it runs only if the first request was never sent.
            if (isSecond || result.Detail != GrpcConnection.NotSent.Detail)
            {
                return result;
            }
        }
    }

    /// <summary>
    /// Returns the number of a connection that is verified to reach the expected cluster, or the failure that prevents a write.
    /// </summary>
    public async Task<(ProbeResult? Refusal, int Connection, bool IsEtcd)> FindAsync(
        EtcdClient client, CancellationToken cancellationToken)
    {
        if (client.Found is not { } found || found.Connection != client.Connections)
        {
            (var failure, found) = await AskAsync(client, cancellationToken);
            if (failure is not null)
            {
                return (failure.Value with { IsUnsupported = false }, 0, false); // The failure is for a read, not for the put.
            }

            client.Found = found;
            cluster.Identity.Shows(endpoint, found.ClusterId);
        }

        return found.ClusterId != 0 && cluster.Identity.Id is { } meant && meant != found.ClusterId
            ? (ProbeResult.Failed(
                FailureReason.ClusterMismatch,
                $"write skipped because the endpoint belongs to another cluster ({EtcdId.Format(found.ClusterId)})"), 0, true)
            : (null, found.Connection, found.ClusterId != 0);
    }

    /// <summary>Returns the cluster ID and the connection on which it was reported, or the failure of the request.</summary>
    private async Task<(ProbeResult? Failure, (int Connection, ulong ClusterId) Found)> AskAsync(
        EtcdClient client, CancellationToken cancellationToken)
    {
        while (true)
        {
            var connection = client.Connections;
            var (failure, clusterId) = await AskOnceAsync(client, cancellationToken);
            if (failure is not null || (connection > 0 && connection == client.Connections))
            {
                // If a connection was opened during the request, the response could have come from either connection, so the loop repeats.
                return (failure, (connection, clusterId));
            }
        }
    }

    private async Task<(ProbeResult? Failure, ulong ClusterId)> AskOnceAsync(EtcdClient client, CancellationToken cancellationToken)
    {
        var status = await client.StatusAsync(cluster.Probe.Timeout, cancellationToken);
        if (status.IsOk)
        {
            return (null, status.Message.Header?.ClusterId ?? 0);
        }

        var refused = ProbeResult.From(status, r => r.Header);
        if (!refused.Failure.IsWithheld() && !refused.IsUnsupported)
        {
            return (refused, 0);
        }

        var read = await key.GetLocalAsync(client, cancellationToken); // Every response header carries the cluster ID.
        read = !read.IsUnsupported ? read : await key.GetLinearizableAsync(client, cancellationToken);
        return read.Succeeded ? (null, read.Answer?.ClusterId ?? 0) : (read, 0);
    }
}

/// <summary>Decides from a member's latest status whether a scheduled write must be skipped.</summary>
internal static class WriteGuard
{
    /// <summary>
    /// The fraction of the backend quota at which probes stop writing. The put that exceeds the quota raises the NOSPACE alarm, which
    /// blocks writes for all clients (etcd server/storage/quota.go). A probe must never be that put.
    /// </summary>
    public const double QuotaShare = 0.95;

    /// <summary>
    /// While an alarm blocks all writes, a put is sent once per this many ticks. That is enough to detect recovery and adds little load to
    /// an unhealthy member.
    /// </summary>
    public const int SlotsPerWriteUnderAlarm = 10;

    /// <summary>Returns the reason to skip the write on this tick, or null if the write is allowed.</summary>
    public static SkipReason? Refusal(MemberStatus? status, long slot)
    {
        if (status is null)
        {
            return null;
        }

        if (status.Alarms.Count > 0)
        {
            return slot % SlotsPerWriteUnderAlarm == 0 ? null : SkipReason.Alarm;
        }

        return status.DbSizeQuota is { } quota && status.DbSize >= quota * QuotaShare ? SkipReason.QuotaGuard : null;
    }
}
