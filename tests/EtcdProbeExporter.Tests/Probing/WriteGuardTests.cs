using EtcdProbeExporter.Common;
using EtcdProbeExporter.Configuration;
using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Etcd.Sampling;
using EtcdProbeExporter.Probing;
using EtcdProbeExporter.Tests.Common;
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
        WriteGuard.GetSkipReason(CreateStatus(size, quota), metrics: null, tick: 3).Should().Be(expected);
    }

    [Fact]
    public void Quota_from_the_member_metrics_applies_until_the_sample_expires()
    {
        var time = new ManualTimeProvider();
        var cluster = TestDependencies.CreateClusterContext(ClusterConfiguration.Default, time);
        using var endpoint = TestDependencies.CreateEndpointContext(cluster);
        var label = endpoint.Address.Label;
        endpoint.Member.RecordStatus(new StatusSample(label, CreateStatus(950, quota: 0), time.Now(), time.Now()));
        cluster.MemberMetrics.Register(label);
        cluster.MemberMetrics.Add(label, new MemberMetricsSample(time.Now(), false, 0) { QuotaBytes = 1000 });

        endpoint.Writes.GetSkipReason(endpoint.Member, 1).Should().Be(SkipReason.QuotaGuard);

        time.Advance(MemberMetricsSummary.Lifetime * 2);
        endpoint.Writes.GetSkipReason(endpoint.Member, 1).Should().BeNull("the quota may have been raised");
    }

    [Theory]
    [InlineData(1000, SkipReason.QuotaGuard)]
    [InlineData(1100, null)]
    internal void Quota_of_another_member_applies_to_every_endpoint(long otherQuota, SkipReason? expected)
    {
        var time = new ManualTimeProvider();
        var cluster = TestDependencies.CreateClusterContext(ClusterConfiguration.Default, time);
        using var own = TestDependencies.CreateEndpointContext(cluster);
        using var other = TestDependencies.CreateEndpointContext(cluster, new EndpointAddress("http", "127.0.0.1", 2));
        own.Member.RecordStatus(new StatusSample(own.Address.Label, CreateStatus(950, quota: 4000), time.Now(), time.Now()));
        other.Member.RecordStatus(new StatusSample(other.Address.Label, CreateStatus(950, otherQuota), time.Now(), time.Now()));

        new WriteGuard(cluster, () => [own.Member, other.Member]).GetSkipReason(own.Member, tick: 3).Should().Be(expected);
    }

    [Theory]
    [InlineData("memberID:1 alarm:NOSPACE ")]
    [InlineData("alarm:CORRUPT ")]
    public void Every_tenth_write_is_sent_during_an_alarm(string error)
    {
        var used = Enumerable.Range(0, 30).Where(tick => WriteGuard.GetSkipReason(CreateStatus(1, 0, error), null, tick) is null);

        used.Should().Equal(0, 10, 20);
        WriteGuard.GetSkipReason(CreateStatus(1, 0, error), null, 1).Should().Be(SkipReason.Alarm);
    }

    [Fact]
    public void Writes_are_allowed_without_a_status_or_an_alarm()
    {
        WriteGuard.GetSkipReason(status: null, null, 1).Should().BeNull();
        WriteGuard.GetSkipReason(CreateStatus(1, 0, "etcdserver: no leader"), null, 1).Should().BeNull();
    }

    private static MemberStatus CreateStatus(long size, long quota, params string[] errors) => MemberStatus.From(new StatusResponse
    {
        Header = new ResponseHeader { MemberId = 1 },
        DbSize = size,
        DbSizeQuota = quota,
        Errors = { errors },
    })!;
}
