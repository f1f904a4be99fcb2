using EtcdProbeExporter.Etcd;

namespace EtcdProbeExporter.Tests.Etcd;

/// <summary>Tests when endpoints are allowed to make their first calls.</summary>
public sealed class WarmUpLimiterTests
{
    private readonly ManualTimeProvider _time = new();
    private readonly WarmUpLimiter _limiter = new();
    private readonly TaskCompletionSource _responses = new();
    private int _startedCount;

    [Fact]
    public async Task Next_endpoint_starts_when_a_warm_up_completes()
    {
        var first = new TaskCompletionSource();
        List<Task> all =
            [RunAsync(first.Task), .. Enumerable.Range(0, WarmUpLimiter.MaxConcurrency).Select(_ => RunAsync(_responses.Task))];
        _startedCount.Should().Be(WarmUpLimiter.MaxConcurrency, "the last endpoint is waiting for a permit");

        first.SetResult();

        await Condition.EventuallyAsync(() => _startedCount > WarmUpLimiter.MaxConcurrency, "the last endpoint has started");
        _responses.SetResult();
        await Task.WhenAll(all);
    }

    [Fact]
    public async Task Unresponsive_endpoints_release_their_permits_after_the_maximum_hold_duration()
    {
        var all = Enumerable.Range(0, WarmUpLimiter.MaxConcurrency + 1).Select(_ => RunAsync(_responses.Task)).ToList();

        _time.Advance(WarmUpLimiter.MaxHoldDuration);

        await Condition.EventuallyAsync(() => _startedCount > WarmUpLimiter.MaxConcurrency, "the last endpoint has started");
        all.Should().OnlyContain(warmUp => !warmUp.IsCompleted, "each endpoint is still waiting for its responses");
        _responses.SetResult();
        await Task.WhenAll(all);
    }

    [Fact]
    public async Task Exception_propagates_to_the_caller_and_releases_the_permit()
    {
        for (var i = 0; i <= WarmUpLimiter.MaxConcurrency; i++)
        {
            var warmUp = () => RunAsync(Task.FromException(new InvalidOperationException()));
            await warmUp.Should().ThrowAsync<InvalidOperationException>();
        }
    }

    private Task RunAsync(Task responses) => _limiter.RunAsync(
        () =>
        {
            Interlocked.Increment(ref _startedCount);
            return responses;
        },
        _time,
        CancellationToken.None);
}
