using EtcdProbeExporter.Etcd;

namespace EtcdProbeExporter.Tests.Etcd;

/// <summary>Tests when endpoints are allowed to make their first calls.</summary>
public sealed class FirstCallsTests
{
    private readonly ManualTime _time = new();
    private readonly FirstCalls _firstCalls = new();
    private readonly TaskCompletionSource _answers = new();
    private int _begun;

    [Fact]
    public async Task The_next_endpoint_has_its_turn_when_one_has_its_answers()
    {
        var first = new TaskCompletionSource();
        List<Task> all = [MakeAsync(first.Task), .. Enumerable.Range(0, FirstCalls.AtOnce).Select(_ => MakeAsync(_answers.Task))];
        _begun.Should().Be(FirstCalls.AtOnce, "the last endpoint is waiting for a permit");

        first.SetResult();

        await Condition.EventuallyAsync(() => _begun > FirstCalls.AtOnce, "the last endpoint has started");
        _answers.SetResult();
        await Task.WhenAll(all);
    }

    [Fact]
    public async Task Silent_endpoints_hold_up_the_others_for_a_moment_only()
    {
        var all = Enumerable.Range(0, FirstCalls.AtOnce + 1).Select(_ => MakeAsync(_answers.Task)).ToList();

        _time.Advance(FirstCalls.LongestTurn);

        await Condition.EventuallyAsync(() => _begun > FirstCalls.AtOnce, "the last endpoint has started");
        all.Should().OnlyContain(made => !made.IsCompleted, "each endpoint is still waiting for its responses");
        _answers.SetResult();
        await Task.WhenAll(all);
    }

    [Fact]
    public async Task What_goes_wrong_is_the_callers_and_ends_its_turn()
    {
        for (var i = 0; i <= FirstCalls.AtOnce; i++)
        {
            var made = () => MakeAsync(Task.FromException(new InvalidOperationException()));
            await made.Should().ThrowAsync<InvalidOperationException>();
        }
    }

    private Task MakeAsync(Task answers) => _firstCalls.MakeAsync(
        () =>
        {
            Interlocked.Increment(ref _begun);
            return answers;
        },
        _time,
        CancellationToken.None);
}
