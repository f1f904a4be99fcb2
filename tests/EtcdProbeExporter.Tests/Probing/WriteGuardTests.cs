using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Probing;
using Etcdserverpb;

namespace EtcdProbeExporter.Tests.Probing;

public sealed class WriteGuardTests
{
    [Theory]
    [InlineData(949, 1000, null)]
    [InlineData(950, 1000, SkipReason.QuotaGuard)]
    [InlineData(2000, 1000, SkipReason.QuotaGuard)]
    [InlineData(2000, 0, null)] // etcd does not report the quota before 3.6.
    internal void Writes_are_skipped_from_95_percent_of_the_quota(long size, long quota, SkipReason? expected)
    {
        WriteGuard.GetSkipReason(CreateStatus(size, quota), tick: 3).Should().Be(expected);
    }

    [Theory]
    [InlineData("memberID:1 alarm:NOSPACE ")]
    [InlineData("alarm:CORRUPT ")]
    public void Every_tenth_write_is_sent_during_an_alarm(string error)
    {
        var used = Enumerable.Range(0, 30).Where(tick => WriteGuard.GetSkipReason(CreateStatus(1, 0, error), tick) is null);

        used.Should().Equal(0, 10, 20);
        WriteGuard.GetSkipReason(CreateStatus(1, 0, error), 1).Should().Be(SkipReason.Alarm);
    }

    [Fact]
    public void Writes_are_allowed_without_a_status_or_an_alarm()
    {
        WriteGuard.GetSkipReason(null, 1).Should().BeNull();
        WriteGuard.GetSkipReason(CreateStatus(1, 0, "etcdserver: no leader"), 1).Should().BeNull();
    }

    private static MemberStatus CreateStatus(long size, long quota, params string[] errors) => MemberStatus.From(new StatusResponse
    {
        Header = new ResponseHeader { MemberId = 1 },
        DbSize = size,
        DbSizeQuota = quota,
        Errors = { errors },
    })!;
}
