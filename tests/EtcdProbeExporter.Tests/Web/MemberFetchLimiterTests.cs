using System.Threading.RateLimiting;
using EtcdProbeExporter.Web;

namespace EtcdProbeExporter.Tests.Web;

public sealed class MemberFetchLimiterTests
{
    private readonly MemberFetchLimiter _limiter = new();

    [Fact]
    public async Task Limiter_allows_one_fetch_per_member_with_a_bounded_queue()
    {
        var first = await AcquireAsync("a");
        var waiting = Enumerable.Range(0, MemberFetchLimiter.MaxQueuedRequests).Select(_ => AcquireAsync("a")).ToList();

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
        AcquireAsync("a").IsCompleted.Should().BeFalse("adding a member must not reset the limit of a busy one");
    }

    private Task<RateLimitLease> AcquireAsync(string member) => _limiter.AcquireAsync("c", member, default).AsTask();
}
