using EtcdProbeExporter.Logging;
using EtcdProbeExporter.Tests.Common;

namespace EtcdProbeExporter.Tests.Logging;

public sealed class QueuedLogWriterTests
{
    [Fact]
    public async Task Full_queue_drops_and_counts_new_lines_and_keeps_the_order_of_the_rest()
    {
        using var output = new BlockedWriter();
        await using var writer = new QueuedLogWriter(output, TimeProvider.System);
        WriteLines(writer, 0, 1);
        await output.Blocked.WaitAsync(Condition.Deadline);

        WriteLines(writer, 1, QueuedLogWriter.Capacity + 5);

        writer.DroppedLines.Should().Be(5);
        output.Unblock();
        var expected = string.Concat(Enumerable.Range(0, QueuedLogWriter.Capacity + 1).Select(n => $"{n}\n"));
        await Condition.EventuallyAsync(() => output.GetStringBuilder().Length == expected.Length, "the queued lines are written");
        output.ToString().Should().Be(expected);
    }

    [Fact]
    public async Task Dispose_writes_the_queued_lines()
    {
        using var output = new StringWriter();
        await using (var writer = new QueuedLogWriter(output, new ManualTimeProvider()))
        {
            WriteLines(writer, 0, 3);
        }

        output.ToString().Should().Be("0\n1\n2\n");
    }

    private static void WriteLines(TextWriter writer, int first, int count)
    {
        foreach (var n in Enumerable.Range(first, count))
        {
            writer.Write($"{n}\n");
        }
    }
}
