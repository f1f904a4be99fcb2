using System.Threading.Channels;
using EtcdProbeExporter.Common;
using EtcdProbeExporter.Rules;
using EtcdProbeExporter.Settings;

namespace EtcdProbeExporter.Findings;

/// <summary>
/// Appends events and incidents to a file in the background, so that callers never wait for the disk. If the file cannot be written, up to
/// <see cref="MostWaiting"/> lines are buffered in memory, and the rest of the exporter is unaffected.
/// </summary>
internal sealed partial class Journal : IAsyncDisposable
{
    private const int MostWaiting = 10_000;

    /// <summary>The maximum number of bytes between checkpoints, which is also the maximum size of a checkpoint.</summary>
    private const long MostBetween = 1 << 20;

    /// <summary>The number of bytes read at startup. It is enough to include a full checkpoint, wherever the file was rotated.</summary>
    private const long ReadAtStart = 4 * MostBetween;

    /// <summary>A line is written at least this often, so that the journal shows how long the exporter ran even after a crash.</summary>
    private static readonly TimeSpan SignOfLife = TimeSpan.FromMinutes(1);

    /// <summary>Shutdown stops waiting if no line is written within this time, so that a stalled disk cannot block it.</summary>
    private static readonly TimeSpan Patience = TimeSpan.FromMilliseconds(300);

    private readonly Channel<JournalLine> _lines = Channel.CreateBounded<JournalLine>(MostWaiting);
    private readonly AppendFile _file;
    private readonly TimeProvider _time;
    private readonly InternalErrors _errors;
    private readonly ILogger _logger;
    private readonly Task _writing;
    private readonly LastIncidents _last;
    private JournalContent? _past;
    private readonly Queue<byte[]> _unwritten = []; // Accessed only by the writer task.
    private volatile int _waiting; // The length of the queue, for other threads.
    private volatile JournalBacklog? _broken;
    private long _lost;

    private Journal(AppendFile file, LastIncidents last, InternalErrors errors, TimeProvider time, ILogger logger)
    {
        (_file, _last, _errors, _time, _logger) = (file, last, errors, time, logger);
        _writing = WriteAsync();
    }

    /// <summary>The number of lines not yet written. It can briefly be nonzero in normal operation.</summary>
    public int Pending => _waiting + _lines.Reader.Count;

    /// <summary>The backlog while the file is not writable, or null if writes succeed.</summary>
    public JournalBacklog? Backlog => _broken is { } broken ? broken with { Lines = Pending } : null;

    /// <summary>Returns the journal, or the error that prevents opening it. Both are null if no journal is configured.</summary>
    public static (Journal? Journal, string? Objection) Open(
        JournalConfiguration configuration, InternalErrors errors, TimeProvider time, ILogger logger)
    {
        if (configuration.File is not { } path)
        {
            return (null, null);
        }

        try
        {
            var past = JournalContent.Of(AppendFile.ReadLines(path, ReadAtStart));
            var last = new LastIncidents(past.Incidents, Math.Min(MostBetween, configuration.MaxSize / 8));
            return (new Journal(new AppendFile(path, configuration.MaxSize), last, errors, time, logger) { _past = past }, null);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            return (null, Objection(path, e));
        }
    }

    /// <summary>Returns the error that <see cref="Open"/> would report, or null if there is none. Nothing is written.</summary>
    public static string? ObjectionTo(JournalConfiguration configuration)
    {
        try
        {
            if (configuration.File is { } path)
            {
                AppendFile.Try(path);
            }

            return null;
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            return Objection(configuration.File!, e);
        }
    }

    /// <summary>Returns the content written by earlier processes and releases it. Later calls return null.</summary>
    public JournalContent? TakePast() => Interlocked.Exchange(ref _past, null);

    public void Add(JournalLine line)
    {
        if (!_lines.Writer.TryWrite(line))
        {
            Interlocked.Increment(ref _lost);
        }
    }

    /// <summary>Flushes the pending lines.</summary>
    public async ValueTask DisposeAsync()
    {
        _lines.Writer.TryComplete();
        int waiting;
        do
        {
            waiting = _lines.Reader.Count;
            await Task.WhenAny(_writing, Task.Delay(Patience, _time));
        }
        while (!_writing.IsCompleted && _lines.Reader.Count < waiting);
    }

    private static string Objection(string path, Exception e) =>
        $"journal.file {QuotedText.Of(path)}: cannot write to the file: {RegularFile.Objection(e)}";

    private async Task WriteAsync()
    {
        if (_file.Objection is { } objection)
        {
            Break(objection);
        }

        while (await NextAsync() is { } line)
        {
            try
            {
                foreach (var bytes in _last.With(line))
                {
                    _unwritten.Enqueue(bytes);
                }

                _waiting = _unwritten.Count;
                while (_unwritten.TryPeek(out var next))
                {
                    if (_file.Append(next))
                    {
                        // logrotate may have compressed the old file, so its checkpoint cannot be read at startup.
                        _last.StartAnew();
                    }

                    _unwritten.Dequeue();
                }

                if (_broken is not null || Interlocked.Read(ref _lost) > 0)
                {
                    Log.Written(_logger, Interlocked.Exchange(ref _lost, 0));
                    _broken = null;
                }
            }
            catch (Exception e) when (e is IOException or UnauthorizedAccessException)
            {
                for (; _unwritten.Count > MostWaiting; _unwritten.Dequeue())
                {
                    Interlocked.Increment(ref _lost);
                }

                if (_broken is null)
                {
                    Break(e.Message);
                }
            }
            catch (Exception e)
            {
                Interlocked.Increment(ref _lost);
                _errors.Report(ExporterPart.History, "journal write", e);
            }

            _waiting = _unwritten.Count;
        }
    }

    private void Break(string why)
    {
        Log.NotWritten(_logger, why);
        _broken = new JournalBacklog(0, _time.GetUtcNow(), why);
    }

    /// <summary>Returns the next line, a heartbeat if none arrives in time, or null once the journal is closed.</summary>
    private async Task<JournalLine?> NextAsync()
    {
        using var silence = new CancellationTokenSource(SignOfLife, _time);
        try
        {
            return await _lines.Reader.ReadAsync(silence.Token);
        }
        catch (ChannelClosedException)
        {
            return null;
        }
        catch (OperationCanceledException)
        {
            return new JournalLine { At = _time.GetUtcNow() };
        }
    }

    private static partial class Log
    {
        [LoggerMessage(401, LogLevel.Error, "journal write failed; buffering entries in memory")]
        public static partial void NotWritten(ILogger logger, string error);

        [LoggerMessage(402, LogLevel.Warning, "journal writes resumed")]
        public static partial void Written(ILogger logger, long lost);
    }
}

/// <summary>Describes a journal that cannot be written, for example because the disk is full.</summary>
/// <param name="Lines">The number of lines buffered in memory.</param>
/// <param name="Why">The error message from the operating system.</param>
internal sealed record JournalBacklog(int Lines, DateTimeOffset Since, string Why)
{
    /// <summary>Returns only a note, because etcd is unaffected and nothing is lost while the exporter keeps running.</summary>
    public Finding ToFinding() => Finding.Note(
        Alerts.ProbeInternalError,
        null,
        $"journal writes are failing: the file has not been writable since {Wording.OfMoment(Since)} ({Why}). "
            + $"{Lines} {(Lines == 1 ? "entry is" : "entries are")} buffered in memory "
            + "and will be lost if the exporter exits before the file is writable again");
}
