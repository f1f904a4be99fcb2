using EtcdProbeExporter.Common;
using EtcdProbeExporter.Etcd;
using Etcdserverpb;

namespace EtcdProbeExporter.Tests.Etcd;

/// <summary>The test data is based on the final watch responses observed from etcd 3.4 and 3.5.</summary>
public sealed class WatchEndTests
{
    [Theory]
    [InlineData(
        "rpc error: code = Unauthenticated desc = etcdserver: invalid auth token", 0, "unauthenticated", "etcdserver: invalid auth token")]
    [InlineData("etcdserver: permission denied", 0, "permission_denied", "etcdserver: permission denied")]
    [InlineData("rpc error: code = Unknown", 0, "other", "rpc error: code = Unknown")]
    [InlineData("", 42, "other", "etcdserver: mvcc: required revision has been compacted (compact revision 42)")]
    [InlineData("", 0, "other", "the server canceled the watch without a reason")]
    public void It_has_the_reason_that_its_text_tells_and_never_no_text(string said, long compacted, string reason, string detail)
    {
        var failure = WatchEnd.Why(new WatchResponse { Canceled = true, CancelReason = said, CompactRevision = compacted });

        FailureReasons.Classify(failure).Label().Should().Be(reason);
        failure.Detail.Should().Be(detail);
    }
}
