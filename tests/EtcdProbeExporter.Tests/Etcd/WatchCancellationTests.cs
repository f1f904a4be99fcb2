using EtcdProbeExporter.Common;
using EtcdProbeExporter.Etcd;
using Etcdserverpb;

namespace EtcdProbeExporter.Tests.Etcd;

/// <summary>The test data is based on the final watch responses observed from etcd 3.4 and 3.5.</summary>
public sealed class WatchCancellationTests
{
    [Theory]
    [InlineData(
        "rpc error: code = Unauthenticated desc = etcdserver: invalid auth token", 0, "unauthenticated", "etcdserver: invalid auth token")]
    [InlineData("etcdserver: permission denied", 0, "permission_denied", "etcdserver: permission denied")]
    [InlineData("rpc error: code = Unknown", 0, "other", "rpc error: code = Unknown")]
    [InlineData("", 42, "other", "etcdserver: mvcc: required revision has been compacted (compact revision 42)")]
    [InlineData("", 0, "other", "the server canceled the watch without a reason")]
    public void Canceled_watch_is_classified_by_its_reason_and_always_has_a_detail(
        string cancelReason, long compactRevision, string reason, string detail)
    {
        var failure = WatchCancellation.ToFailure(
            new WatchResponse { Canceled = true, CancelReason = cancelReason, CompactRevision = compactRevision });

        FailureReasons.Classify(failure).Label().Should().Be(reason);
        failure.Detail.Should().Be(detail);
    }
}
