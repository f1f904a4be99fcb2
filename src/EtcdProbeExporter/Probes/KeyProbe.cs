using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Settings;
using Etcdserverpb;
using Google.Protobuf;

namespace EtcdProbeExporter.Probes;

/// <summary>The calls of put and get probes on one key, the same for an endpoint's own key and for the cluster's.</summary>
internal sealed class KeyProbe(ClusterContext cluster, ByteString key)
{
    /// <summary>Exporters that write the same key in the same moment: one of them is always the first.</summary>
    private const int MostWriters = 10;

    private readonly string _name = key.ToStringUtf8();
    private readonly ProbeConfiguration _probe = cluster.Probe;

    /// <summary>Of what is written; in bytes.</summary>
    public int ValueSize { get; init; } = cluster.Probe.ValueSize;

    private long _sequence;
    private long _changed; // the key's last change, as far as the puts that need it know

    /// <summary>Not called in mode <see cref="WriteMode.None"/>.</summary>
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
    /// The write that kine has, being made for Kubernetes. A plain put is unknown to its releases up to 0.14.3, and 0.16.4 acknowledges one
    /// and keeps the old value when any other key was written since.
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

            // Another exporter was first: nothing was written, and the answer says what to expect now.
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

    /// <summary>Answered after a quorum has confirmed that it is not old.</summary>
    public async Task<ProbeResult> GetLinearizableAsync(EtcdClient client, CancellationToken cancellationToken)
    {
        var answer = await client.GetAsync(key, serializable: false, _probe.Timeout, cancellationToken);
        return ProbeResult.From(answer, r => r.Header, new KeyEvidence(_name, answer.Message?.Kvs.FirstOrDefault()?.ModRevision));
    }

    /// <summary>Answered from the member's own data, however old.</summary>
    public async Task<ProbeResult> GetLocalAsync(EtcdClient client, CancellationToken cancellationToken) =>
        ProbeResult.From(await client.GetAsync(key, serializable: true, _probe.Timeout, cancellationToken), r => r.Header);

    private ByteString NextValue() =>
        ProbeKeys.Value(cluster.Exporter, Interlocked.Increment(ref _sequence), cluster.Time.GetUtcNow(), ValueSize);

    private static long ChangeOf(TxnResponse unwritten) =>
        unwritten.Responses.SelectMany(r => r.ResponseRange?.Kvs ?? []).FirstOrDefault()?.ModRevision ?? 0;
}
