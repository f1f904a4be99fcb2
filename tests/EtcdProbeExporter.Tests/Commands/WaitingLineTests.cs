using EtcdProbeExporter.Commands;

namespace EtcdProbeExporter.Tests.Commands;

public sealed class WaitingLineTests
{
    [Theory]
    [InlineData(true, "\r\e[Kwaiting for a:1\r\e[K")]
    [InlineData(false, "")]
    public async Task It_is_shown_on_a_terminal_and_taken_away(bool isTerminal, string expected)
    {
        using var error = new StringWriter();
        var (time, call) = (new ManualTime(), new TaskCompletionSource());
        var showing = WaitingLine.ShowAsync(call.Task, () => "waiting for a:1", Environment(error, time, isTerminal), () =>
        {
            call.SetResult(); // The task completes while the line is visible.
            return false;
        });

        time.Advance(TimeSpan.FromMilliseconds(200));

        (await showing).Should().BeTrue();
        error.ToString().Should().Be(expected);
    }

    [Fact]
    public async Task Nobody_waits_for_ever()
    {
        var time = new ManualTime();
        var showing = WaitingLine.ShowAsync(
            new TaskCompletionSource().Task, () => "", Environment(TextWriter.Null, time, isTerminal: true), () => true);

        time.Advance(TimeSpan.FromMilliseconds(200));

        (await showing).Should().BeFalse();
    }

    private static CliEnvironment Environment(TextWriter error, TimeProvider time, bool isTerminal) =>
        new(TextWriter.Null, error, _ => null, _ => "") { ErrorIsTerminal = isTerminal, Time = time };
}
