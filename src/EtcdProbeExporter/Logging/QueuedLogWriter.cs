using System.Collections.Concurrent;
using System.Text;
using EtcdProbeExporter.Common.Files;

namespace EtcdProbeExporter.Logging;

/// <summary>
/// Writes log lines on a background thread, so that a full pipe or a stalled disk behind standard error never blocks the caller. Each call
/// to <see cref="Write(string)"/> is one line. If the queue is full, the line is dropped and counted. This class is thread-safe.
/// </summary>
/// <remarks>
/// The framework's console logger has a similar queue (<c>ConsoleLoggerQueueFullMode.DropWrite</c>), but it does not expose the number of
/// dropped lines and writes only to <c>Console</c>.
/// </remarks>
internal sealed class QueuedLogWriter : TextWriter
{
    /// <summary>The queue length. It holds the burst of lines when every probe of several hundred endpoints fails at once.</summary>
    public const int Capacity = 4096;

    /// <summary>How long <see cref="DisposeAsync"/> waits for the queued lines to be written.</summary>
    private static readonly TimeSpan FlushTimeout = TimeSpan.FromSeconds(1);

#pragma warning disable CA2213 // The caller owns the output, and a blocked writer thread may use the queue after disposal.
    private readonly TextWriter _output;
    private readonly BlockingCollection<string?> _lines = new(Capacity);
#pragma warning restore CA2213
    private readonly TimeProvider _time;
    private readonly Task _writerTask;
    private readonly Lock _lock = new(); // TryAdd throws after CompleteAdding.
    private long _droppedLines;

    public QueuedLogWriter(TextWriter output, TimeProvider time)
    {
        _output = output;
        _time = time;
        _writerTask = BlockingCall.Start(WriteLines);
    }

    public override Encoding Encoding => _output.Encoding;

    /// <summary>The number of lines that were dropped because the queue was full or the output failed.</summary>
    public long DroppedLines => Interlocked.Read(ref _droppedLines);

    public override void Write(char value) => Write(value.ToString());

    public override void Write(string? value)
    {
        lock (_lock)
        {
            if (_lines.IsAddingCompleted || !_lines.TryAdd(value))
            {
                Interlocked.Increment(ref _droppedLines);
            }
        }
    }

    public override async ValueTask DisposeAsync()
    {
        lock (_lock)
        {
            _lines.CompleteAdding();
        }

        await _writerTask.WaitAsync(FlushTimeout, _time).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        await base.DisposeAsync();
    }

    private void WriteLines()
    {
        foreach (var line in _lines.GetConsumingEnumerable())
        {
            try
            {
                _output.Write(line);
                _output.Flush();
            }
            catch (Exception)
            {
                // There is nowhere to report the error, and the next line may succeed.
                Interlocked.Increment(ref _droppedLines);
            }
        }
    }
}
