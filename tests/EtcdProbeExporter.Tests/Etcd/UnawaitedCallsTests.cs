using EtcdProbeExporter.Etcd;
using EtcdProbeExporter.Tests.Common;

namespace EtcdProbeExporter.Tests.Etcd;

public sealed class UnawaitedCallsTests
{
    /// <summary><c>check</c> has printed its result by then, so an exception would replace that result's exit code.</summary>
    [Fact]
    public async Task Cancellation_ends_the_wait_without_an_exception()
    {
        var calls = new UnawaitedCalls();
        calls.Add(new TaskCompletionSource().Task, TestDependencies.CreateErrorBoundary(TestDependencies.CreateErrorReporter()));
        using var interrupt = new CancellationTokenSource();
        var wait = calls.WaitAsync(interrupt.Token);
        wait.IsCompleted.Should().BeFalse("the call is still running");

        await interrupt.CancelAsync();

        await FluentActions.Awaiting(() => wait).Should().NotThrowAsync();
    }
}
