using System.Threading.RateLimiting;
using EtcdProbeExporter.Web;

namespace EtcdProbeExporter.Tests.Web;

public sealed class TurnsAtMembersTests : IDisposable
{
    private readonly PartitionedRateLimiter<(string, string)> _turns = MemberMetricsEndpoint.TurnsAtMembers();

    [Fact]
    public async Task A_member_is_asked_by_one_at_a_time_and_a_few_wait()
    {
        var first = await TakeAsync("a");
        var waiting = Enumerable.Range(0, MemberMetricsEndpoint.MostWaiting).Select(_ => TakeAsync("a")).ToList();

        waiting.Should().OnlyContain(turn => !turn.IsCompleted);
        (await TakeAsync("a")).IsAcquired.Should().BeFalse("the queue is full");
        first.Dispose();
        foreach (var turn in waiting)
        {
            using var next = await turn;
            next.IsAcquired.Should().BeTrue();
        }
    }

    [Fact]
    public async Task Members_do_not_wait_for_each_other()
    {
        using var first = await TakeAsync("a");
        using var other = await TakeAsync("b");

        other.IsAcquired.Should().BeTrue();
    }

    public void Dispose() => _turns.Dispose();

    private Task<RateLimitLease> TakeAsync(string member) => _turns.AcquireAsync(("c", member)).AsTask();
}
