using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Etcd.Connection;

namespace EtcdProbeExporter.Probes;

/// <summary>
/// A put that only ever reaches the cluster that is meant. On a connection that is new, the server there is asked first: a name, a load
/// balancer or an address that was given to another machine may lead to another cluster. A server that says nothing of its cluster (kine,
/// proxies) is taken for ours.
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

            // The second is no retry of the put: nothing of the first was sent.
            if (isSecond || result.Detail != GrpcConnection.NotSent.Detail)
            {
                return result;
            }
        }
    }

    /// <summary>The connection that leads to the cluster that is meant, or why there is none.</summary>
    public async Task<(ProbeResult? Refusal, int Connection, bool IsEtcd)> FindAsync(
        EtcdClient client, CancellationToken cancellationToken)
    {
        if (client.Found is not { } found || found.Connection != client.Connections)
        {
            (var failure, found) = await AskAsync(client, cancellationToken);
            if (failure is not null)
            {
                return (failure.Value with { IsUnsupported = false }, 0, false); // that was not said of the put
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

    /// <summary>Why there was no answer, or which cluster was found where.</summary>
    private async Task<(ProbeResult? Failure, (int Connection, ulong ClusterId) Found)> AskAsync(
        EtcdClient client, CancellationToken cancellationToken)
    {
        while (true)
        {
            var connection = client.Connections;
            var (failure, clusterId) = await AskOnceAsync(client, cancellationToken);
            if (failure is not null || (connection > 0 && connection == client.Connections))
            {
                // else the question itself opened a connection, or another call did: whose answer was it?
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

        var read = await key.GetLocalAsync(client, cancellationToken); // any answer says whose it is
        read = !read.IsUnsupported ? read : await key.GetLinearizableAsync(client, cancellationToken);
        return read.Succeeded ? (null, read.Answer?.ClusterId ?? 0) : (read, 0);
    }
}

/// <summary>Whether a write slot may be used, from what the members last said of themselves. Pure.</summary>
internal static class WriteGuard
{
    /// <summary>
    /// From here on probes do not write: the put that notices that the quota is exceeded raises the alarm that stops all clients' writes
    /// (etcd server/storage/quota.go). It must not be ours.
    /// </summary>
    public const double QuotaShare = 0.95;

    /// <summary>
    /// While an alarm refuses all writes, one write slot in so many is used: enough to see it end, cheap for a member in trouble.
    /// </summary>
    public const int SlotsPerWriteUnderAlarm = 10;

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
