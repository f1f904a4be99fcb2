using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Settings;
using Etcdserverpb;
using Google.Protobuf;

namespace EtcdProbeExporter.Probes;

/// <summary>Sends the put and get requests for one probe key. Endpoint probes and the cluster probe each have their own key.</summary>
internal sealed class KeyProbe(ClusterContext cluster, ByteString key)
{
    /// <summary>
    /// The maximum number of attempts for a conditional put. When several exporters write the same key concurrently, one of them wins each
    /// attempt.
    /// </summary>
    private const int MostWriters = 10;

    private readonly string _name = key.ToStringUtf8();
    private readonly ProbeConfiguration _probe = cluster.Probe;

    /// <summary>The size of the written value, in bytes.</summary>
    public int ValueSize { get; init; } = cluster.Probe.ValueSize;

    private long _sequence;
    private long _changed; // The key's last known mod revision, used by conditional puts.

    /// <summary>Writes the key. Must not be called in write mode <see cref="WriteMode.None"/>.</summary>
    /// <param name="onlyOn">The number of the connection that the request must use. See <see cref="GuardedPut"/>.</param>
    public async Task<ProbeResult> PutAsync(EtcdClient client, int onlyOn, CancellationToken cancellationToken)
    {
        var target = cluster.Keys.Checked(key);
        var value = NextValue();
        return _probe.Write switch
        {
            WriteMode.Put => ProbeResult.From(
                await client.PutAsync(target, value, onlyOn, _probe.Timeout, cancellationToken),
                r => r.Header,
                new KeyEvidence(_name, null)),
            WriteMode.Commit => ProbeResult.From(
                await client.CommitNothingAsync(target, value, onlyOn, _probe.Timeout, cancellationToken),
                r => r.Header,
                new KeyEvidence(null, null)),
            _ => throw new InvalidOperationException("write probes are disabled"),
        };
    }

    /// <summary>
    /// Writes the key with the conditional transaction that Kubernetes uses, which is the write that kine supports. kine 0.14.3 and earlier
    /// reject a plain put. kine 0.16.4 acknowledges one but keeps the old value if any other key was written in the meantime.
    /// </summary>
    public async Task<ProbeResult> PutAsKubernetesAsync(EtcdClient client, int onlyOn, CancellationToken cancellationToken)
    {
        if (_probe.Write != WriteMode.Put)
        {
            return await PutAsync(client, onlyOn, cancellationToken);
        }

        var target = cluster.Keys.Checked(key);
        var began = cluster.Time.GetTimestamp();
        for (var tries = 1; ; tries++)
        {
            var value = NextValue();
            var left = _probe.Timeout - cluster.Time.GetElapsedTime(began);
            var answer = await client.PutIfUnchangedAsync(target, value, Interlocked.Read(ref _changed), onlyOn, left, cancellationToken);
            var isWritten = answer.IsOk && answer.Message.Succeeded;
            if (answer.IsOk)
            {
                Interlocked.Exchange(ref _changed, isWritten ? answer.Message.Header?.Revision ?? 0 : ChangeOf(answer.Message));
            }

            // If the comparison failed, another exporter wrote first. Nothing was written, so the loop retries with the revision from the
            // response.
            if (!answer.IsOk || isWritten)
            {
                return ProbeResult.From(answer, r => r.Header);
            }

            if (tries == MostWriters)
            {
                return ProbeResult.Failed(FailureReason.Other, $"all {tries} write attempts conflicted with another writer");
            }
        }
    }

    /// <summary>Sends a linearizable read, which the member serves after a quorum confirms that its data is current.</summary>
    public async Task<ProbeResult> GetLinearizableAsync(EtcdClient client, CancellationToken cancellationToken)
    {
        var answer = await client.GetAsync(key, serializable: false, _probe.Timeout, cancellationToken);
        return ProbeResult.From(answer, r => r.Header, new KeyEvidence(_name, answer.Message?.Kvs.FirstOrDefault()?.ModRevision));
    }

    /// <summary>Sends a serializable read, which the member serves from its local data, even if that data is stale.</summary>
    public async Task<ProbeResult> GetLocalAsync(EtcdClient client, CancellationToken cancellationToken) =>
        ProbeResult.From(await client.GetAsync(key, serializable: true, _probe.Timeout, cancellationToken), r => r.Header);

    private ByteString NextValue() =>
        ProbeKeys.Value(cluster.Exporter, Interlocked.Increment(ref _sequence), cluster.Time.GetUtcNow(), ValueSize);

    private static long ChangeOf(TxnResponse unwritten) =>
        unwritten.Responses.SelectMany(r => r.ResponseRange?.Kvs ?? []).FirstOrDefault()?.ModRevision ?? 0;
}
