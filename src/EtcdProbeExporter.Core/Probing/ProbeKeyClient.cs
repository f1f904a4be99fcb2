using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Etcd.Connection;
using EtcdProbeExporter.Probing.Quota;
using EtcdProbeExporter.Probing.Servers;
using Etcdserverpb;
using Google.Protobuf;

namespace EtcdProbeExporter.Probing;

/// <summary>Sends the put and get requests for one probe key. Endpoint probes and the cluster probe each have their own key.</summary>
internal sealed class ProbeKeyClient(ClusterContext cluster, WritePolicy writes, ByteString key)
{
    /// <summary>
    /// The maximum number of attempts for a conditional put. When several exporters write the same key concurrently, one of them wins each
    /// attempt.
    /// </summary>
    private const int MaxConflictAttempts = 10;

    private readonly string _keyName = key.ToStringUtf8();
    private readonly ClusterIdVerifier _verifier = new(cluster, key);
    private long _sequence;
    private long _modRevision; // The key's last known mod revision, used by conditional puts.

    /// <summary>The size of the written value, in bytes.</summary>
    public int ValueSize { get; init; } = cluster.Probe.ValueSize;

    /// <summary>Whether the value is stored only if the key does not exist. Later writes carry it through raft as a no-op.</summary>
    public bool IsStoredOnce { get; init; }

    /// <summary>Writes the key, but only to the expected cluster. The caller has asked the policy whether to skip the write.</summary>
    /// <param name="endpoint">The authority of the endpoint that the client is connected to.</param>
    public async Task<ProbeResult> PutAsync(EtcdClient client, string endpoint, TimeSpan timeout, CancellationToken cancellationToken)
    {
        for (var isSecondPass = false; ; isSecondPass = true)
        {
            var (failure, connection, isEtcd) = await _verifier.VerifyAsync(client, endpoint, timeout, cancellationToken);
            if (failure is not null)
            {
                return failure.Value;
            }

            var action = writes.DecideRequest(isEtcd, IsStoredOnce).Action;
            var target = cluster.Keys.EnsureUnderPrefix(key);
            var (result, isNotSent) = action switch
            {
                WriteAction.Put => ToWriteResult(
                    await client.PutAsync(target, CreateNextValue(), connection, timeout, cancellationToken),
                    r => r.Header,
                    new KeyEvidence(_keyName, null)),
                WriteAction.NoOp => ToWriteResult(
                    await client.CommitNoOpAsync(target, CreateNextValue(), connection, timeout, cancellationToken),
                    r => r.Header,
                    new KeyEvidence(null, null)),
                WriteAction.PutIfMissing => ToWriteResult(
                    await client.PutIfMissingAsync(target, CreateNextValue(), connection, timeout, cancellationToken),
                    r => r.Header,
                    new KeyEvidence(null, null)),
                WriteAction.ConditionalPut => await ConditionalPutAsync(client, connection, timeout, cancellationToken),
                _ => throw new InvalidOperationException("write probes are disabled"),
            };

            // The second pass does not retry a write. It runs only if the verified connection was replaced before the request was sent.
            if (isSecondPass || !isNotSent)
            {
                return result;
            }
        }
    }

    /// <summary>
    /// Writes the key with the conditional transaction that Kubernetes uses, which is the write that kine supports. kine 0.14.3 and earlier
    /// reject a plain put. kine 0.16.4 acknowledges one but keeps the old value if any other key was written in the meantime.
    /// </summary>
    /// <param name="requiredConnection">The number of the connection that the request must use.</param>
    internal async Task<(ProbeResult Result, bool IsNotSent)> ConditionalPutAsync(
        EtcdClient client, int requiredConnection, TimeSpan timeout, CancellationToken cancellationToken)
    {
        var target = cluster.Keys.EnsureUnderPrefix(key);
        var startedAt = cluster.Time.GetTimestamp();
        for (var attempts = 1; ; attempts++)
        {
            var value = CreateNextValue();
            var remaining = timeout - cluster.Time.GetElapsedTime(startedAt);
            var response = await client.PutIfUnchangedAsync(
                target, value, Interlocked.Read(ref _modRevision), requiredConnection, remaining, cancellationToken);
            var isWritten = response.IsOk && response.Message.Succeeded;
            if (response.IsOk)
            {
                var modRevision = isWritten ? response.Message.Header?.Revision ?? 0 : GetModRevision(response.Message);
                Interlocked.Exchange(ref _modRevision, modRevision);
            }

            // If the comparison failed, another exporter wrote first. Nothing was written, so the loop retries with the revision from the
            // response.
            if (!response.IsOk || isWritten)
            {
                return ToWriteResult(response, r => r.Header);
            }

            if (attempts == MaxConflictAttempts)
            {
                return (ProbeResult.Failed(FailureReason.Other, $"all {attempts} write attempts conflicted with another writer"), false);
            }
        }
    }

    /// <summary>Sends a linearizable read, which the member serves after a quorum confirms that its data is current.</summary>
    public async Task<ProbeResult> GetLinearizableAsync(EtcdClient client, TimeSpan timeout, CancellationToken cancellationToken)
    {
        var response = await client.GetAsync(key, serializable: false, timeout, cancellationToken);
        return ProbeResult.From(response, r => r.Header, new KeyEvidence(_keyName, response.Message?.Kvs.FirstOrDefault()?.ModRevision));
    }

    /// <summary>Sends a serializable read, which the member serves from its local data, even if that data is stale.</summary>
    public async Task<ProbeResult> GetLocalAsync(EtcdClient client, TimeSpan timeout, CancellationToken cancellationToken) =>
        ProbeResult.From(await client.GetAsync(key, serializable: true, timeout, cancellationToken), r => r.Header);

    private ByteString CreateNextValue() =>
        ProbeKeys.CreateValue(cluster.ExporterId, Interlocked.Increment(ref _sequence), cluster.Time.GetUtcNow(), ValueSize);

    private static (ProbeResult Result, bool IsNotSent) ToWriteResult<TResponse>(
        GrpcCallResult<TResponse> call, Func<TResponse, ResponseHeader?> getHeader, KeyEvidence? evidence = null)
        where TResponse : class => (ProbeResult.From(call, getHeader, evidence), call.Failure is { IsNotSent: true });

    private static long GetModRevision(TxnResponse failedTxn) =>
        failedTxn.Responses.SelectMany(r => r.ResponseRange?.Kvs ?? []).FirstOrDefault()?.ModRevision ?? 0;
}
