using System.Threading.RateLimiting;
using EtcdProbeExporter.Web;

namespace EtcdProbeExporter.Tests.Web;

public sealed class MemberMetricsLimiterTests : IDisposable
{
    private readonly PartitionedRateLimiter<(string, string)> _limiter = MemberMetricsEndpoint.CreateLimiter();

    [Fact]
    public async Task Limiter_allows_one_fetch_per_member_with_a_bounded_queue()
    {
        var first = await AcquireAsync("a");
        var waiting = Enumerable.Range(0, MemberMetricsEndpoint.MaxQueuedRequests).Select(_ => AcquireAsync("a")).ToList();

        waiting.Should().OnlyContain(lease => !lease.IsCompleted);
        (await AcquireAsync("a")).IsAcquired.Should().BeFalse("the queue is full");
        first.Dispose();
        foreach (var lease in waiting)
        {
            using var next = await lease;
            next.IsAcquired.Should().BeTrue();
        }
    }

    [Fact]
    public async Task Fetches_for_different_members_do_not_block_each_other()
    {
        using var first = await AcquireAsync("a");
        using var other = await AcquireAsync("b");

        other.IsAcquired.Should().BeTrue();
    }

    public void Dispose() => _limiter.Dispose();

    private Task<RateLimitLease> AcquireAsync(string member) => _limiter.AcquireAsync(("c", member)).AsTask();
}
