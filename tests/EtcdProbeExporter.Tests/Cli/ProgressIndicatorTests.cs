using EtcdProbeExporter.Cli;

namespace EtcdProbeExporter.Tests.Cli;

public sealed class ProgressIndicatorTests
{
    [Theory]
    [InlineData(true, "\r\e[Kwaiting for a:1\r\e[K")]
    [InlineData(false, "")]
    public async Task Progress_is_shown_only_on_a_terminal_and_then_erased(bool isTerminal, string expected)
    {
        using var error = new StringWriter();
        var (time, operation) = (new ManualTimeProvider(), new TaskCompletionSource());
        var showing = ProgressIndicator.ShowAsync(operation.Task, () => "waiting for a:1", CreateEnvironment(error, time, isTerminal), () =>
        {
            operation.SetResult(); // The task completes while the line is visible.
            return false;
        });

        time.Advance(TimeSpan.FromMilliseconds(200));

        (await showing).Should().BeTrue();
        error.ToString().Should().Be(expected);
    }

    [Fact]
    public async Task ShowAsync_returns_false_if_the_caller_stops_waiting()
    {
        var time = new ManualTimeProvider();
        var showing = ProgressIndicator.ShowAsync(
            new TaskCompletionSource().Task, () => "", CreateEnvironment(TextWriter.Null, time, isTerminal: true), () => true);

        time.Advance(TimeSpan.FromMilliseconds(200));

        (await showing).Should().BeFalse();
    }

    private static CliEnvironment CreateEnvironment(TextWriter error, TimeProvider time, bool isTerminal) =>
        new(TextWriter.Null, error, _ => null, (_, _) => "") { ErrorIsTerminal = isTerminal, Time = time };
}
