using System.Threading.Channels;
using EtcdProbeExporter.Common;
using EtcdProbeExporter.Rules;
using EtcdProbeExporter.Settings;

namespace EtcdProbeExporter.Findings;

/// <summary>
/// Writes what happens into a file, by itself: what reports something never waits for a disk. What cannot be written waits until it can,
/// up to <see cref="MostWaiting"/> lines; nothing else suffers.
/// </summary>
internal sealed partial class Journal : IAsyncDisposable
{
    private const int MostWaiting = 10_000;

    /// <summary>The last incidents are written again after so many bytes at most, and take no more than that themselves.</summary>
    private const long MostBetween = 1 << 20;

    /// <summary>Has the last incidents of all clusters for certain, wherever the file was put aside.</summary>
    private const long ReadAtStart = 4 * MostBetween;

    /// <summary>A line at least so often shows until when the exporter ran, however it ended.</summary>
    private static readonly TimeSpan SignOfLife = TimeSpan.FromMinutes(1);

    /// <summary>A disk that hangs must not hold up the end of the process: without one more line in that time it ends.</summary>
    private static readonly TimeSpan Patience = TimeSpan.FromMilliseconds(300);

    private readonly Channel<JournalLine> _lines = Channel.CreateBounded<JournalLine>(MostWaiting);
    private readonly AppendFile _file;
    private readonly TimeProvider _time;
    private readonly InternalErrors _errors;
    private readonly ILogger _logger;
    private readonly Task _writing;
    private readonly LastIncidents _last;
    private JournalContent? _past;
    private readonly Queue<byte[]> _unwritten = []; // used by the writing task alone
    private volatile int _waiting; // how many they are
    private volatile JournalBacklog? _broken;
    private long _lost;

    private Journal(AppendFile file, LastIncidents last, InternalErrors errors, TimeProvider time, ILogger logger)
    {
        (_file, _last, _errors, _time, _logger) = (file, last, errors, time, logger);
        _writing = WriteAsync();
    }

    /// <summary>Lines that are not in the file yet; for a moment there may always be some.</summary>
    public int Pending => _waiting + _lines.Reader.Count;

    /// <summary>Null: it is written as things happen.</summary>
    public JournalBacklog? Backlog => _broken is { } broken ? broken with { Lines = Pending } : null;

    /// <summary>The journal, or why it cannot be written; neither where none is configured.</summary>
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

    /// <summary>Why <see cref="Open"/> would refuse it; null: it would not. Nothing is written.</summary>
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

    /// <summary>What an earlier process wrote, once: it is not needed for longer.</summary>
    public JournalContent? TakePast() => Interlocked.Exchange(ref _past, null);

    public void Add(JournalLine line)
    {
        if (!_lines.Writer.TryWrite(line))
        {
            Interlocked.Increment(ref _lost);
        }
    }

    /// <summary>Writes what waits.</summary>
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
                        _last.StartAnew(); // logrotate may have packed what was written so far, and then no start finds it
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

    /// <summary>Null: there will be no more.</summary>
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

/// <summary>The journal cannot be written, because its disk is full, say.</summary>
/// <param name="Lines">That wait in memory until it can.</param>
/// <param name="Why">By the system's word.</param>
internal sealed record JournalBacklog(int Lines, DateTimeOffset Since, string Why)
{
    /// <summary>It is nothing of etcd's, and nothing is lost as long as the exporter runs.</summary>
    public Finding ToFinding() => Finding.Note(
        Alerts.ProbeInternalError,
        null,
        $"journal writes are failing: the file has not been writable since {Wording.OfMoment(Since)} ({Why}). "
            + $"{Lines} {(Lines == 1 ? "entry is" : "entries are")} buffered in memory "
            + "and will be lost if the exporter exits before the file is writable again");
}
