using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Probes;
using EtcdProbeExporter.Settings;
using EtcdProbeExporter.Tests.Common;
using EtcdProbeExporter.Tests.Etcd;
using Etcdserverpb;
using Mvccpb;

namespace EtcdProbeExporter.Tests.Probes;

public sealed class KeyProbeTests
{
    [Fact]
    public async Task A_put_as_Kubernetes_makes_it_is_carried_out_whoever_wrote_before()
    {
        var time = new ManualTime();
        var (revision, changed) = (100L, 90L); // Another exporter has written the key.
        await using var peer = await RecordingPeer.StartAsync(time);
        peer.Answers["Txn"] = request =>
        {
            var txn = TxnRequest.Parser.ParseFrom(request.Message);
            if (txn.Compare[0].ModRevision == changed)
            {
                changed = ++revision;
                return new TxnResponse { Succeeded = true, Header = new ResponseHeader { Revision = revision } };
            }

            var kept = new RangeResponse { Kvs = { new KeyValue { Key = txn.Compare[0].Key, ModRevision = changed } } };
            return new TxnResponse
            {
                Header = new ResponseHeader { Revision = revision },
                Responses = { new ResponseOp { ResponseRange = kept } },
            };
        };
        var cluster = TestParts.Context(ClusterConfiguration.Default, time);
        var probe = new KeyProbe(cluster, cluster.Keys.Cluster);

        async Task<long?> PutAsync() => (await probe.PutAsKubernetesAsync(peer.Client, 1, default)).Answer?.Revision;

        await peer.Client.StatusAsync(TimeSpan.FromSeconds(5), default);
        (await PutAsync()).Should().Be(101);
        (await PutAsync()).Should().Be(102);
        changed = revision = 110;
        (await PutAsync()).Should().Be(111);
        peer.Methods.Should().Equal("Status", "Txn", "Txn", "Txn", "Txn", "Txn");
    }

    [Fact]
    public async Task A_server_that_never_carries_it_out_is_not_asked_without_end()
    {
        var time = new ManualTime();
        await using var peer = await RecordingPeer.StartAsync(time);
        peer.Answers["Txn"] = _ => new TxnResponse { Header = new ResponseHeader { Revision = 1 } };
        var cluster = TestParts.Context(ClusterConfiguration.Default, time);
        var probe = new KeyProbe(cluster, cluster.Keys.Cluster);
        await peer.Client.StatusAsync(TimeSpan.FromSeconds(5), default);

        (await probe.PutAsKubernetesAsync(peer.Client, 1, default)).Failure.Should().Be(FailureReason.Other);

        peer.Methods.Count(method => method == "Txn").Should().Be(10);
    }
}
