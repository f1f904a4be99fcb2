using System.ComponentModel;
using EtcdProbeExporter.Campaign.Truth;
using EtcdProbeExporter.Harness;

namespace EtcdProbeExporter.Campaign.Exporters;

/// <summary>An exporter process that is scraped five times per second and can be restarted or paused.</summary>
internal sealed class WatchedExporter : IAsyncDisposable
{
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(200);

    private readonly Func<Task<ExporterProcess>> _start;
    private readonly EpisodeClock _clock;
    private readonly CancellationTokenSource _stop = new();
    private readonly List<Look> _looks = [];
    private readonly List<string> _problems = [];
    private readonly List<(TimeSpan From, TimeSpan To)> _absences = [];
    private readonly List<string> _logs = [];
    private FirstScrape? _first;
    private volatile bool _gone;
    private Task _watching = Task.CompletedTask;
    private ExporterProcess _process;
    private volatile bool _absent;

    private WatchedExporter(ExporterProcess process, Func<Task<ExporterProcess>> start, EpisodeClock clock)
    {
        (_process, _start, _clock) = (process, start, clock);
        Started = clock.Now;
    }

    /// <summary>The time at which the first process became ready.</summary>
    public TimeSpan Started { get; }

    /// <summary>The recorded scrapes and log output. Read this only after scraping has stopped.</summary>
    public ExporterRecord Record => new() { Started = Started, Looks = _looks, Absences = _absences, Log = Log };

    public ExporterProcess Process => _process;

    public Look? Newest
    {
        get
        {
            lock (_looks)
            {
                return _looks.Count == 0 ? null : _looks[^1];
            }
        }
    }

    /// <summary>Failures of the exporter itself, such as failed scrapes and an unexpected exit.</summary>
    public IReadOnlyList<string> Problems
    {
        get
        {
            lock (_problems)
            {
                return HasEnded && !_absent ? [.. _problems, "exited unexpectedly"] : [.. _problems];
            }
        }
    }

    /// <summary>The first scrape of the current process, or null if there is none yet. It is the baseline for checking counters.</summary>
    public FirstScrape? First => _first;

    public string Log => string.Join('\n', _logs.Append(_process.Log));

    public static async Task<WatchedExporter> StartAsync(Func<Task<ExporterProcess>> start, EpisodeClock clock)
    {
        var exporter = new WatchedExporter(await BeginAsync(start), start, clock);
        exporter._watching = exporter.WatchAsync();
        return exporter;
    }

    /// <summary>Sends SIGTERM and starts a new process with the same configuration.</summary>
    public async Task RestartAsync()
    {
        using var absence = new Absence(this);
        var code = await EndAsync();
        if (code != 0)
        {
            Problem(FormattableString.Invariant($"exit code {code} after SIGTERM"));
        }

        _logs.Add(_process.Log);
        _gone = true;
        await _process.DisposeAsync();
        _process = await BeginAsync(_start);
        (_gone, _first) = (false, null); // Scraping is suspended until the downtime scope ends.
    }

    /// <summary>Sends a GET request to the exporter and returns the response body.</summary>
    /// <exception cref="ExporterFailureException">The request failed or returned an error status.</exception>
    public async Task<string> AskAsync(string path)
    {
        try
        {
            using var answer = await _process.GetAsync(path);
            answer.EnsureSuccessStatusCode();
            return await answer.Content.ReadAsStringAsync();
        }
        catch (Exception e) when (e is HttpRequestException or IOException or OperationCanceledException or ObjectDisposedException)
        {
            throw new ExporterFailureException($"GET {path} failed: {e.Message}{(HasEnded ? "; the process exited" : "")}", e);
        }
    }

    /// <summary>Suspends the process with SIGSTOP for the given time.</summary>
    public async Task PauseAsync(TimeSpan time)
    {
        using var absence = new Absence(this);
        await _process.SignalAsync("STOP");
        await Task.Delay(time);
        await _process.SignalAsync("CONT");
    }

    /// <summary>Stops scraping. The process keeps running until this object is disposed.</summary>
    public async Task EndWatchAsync()
    {
        await _stop.CancelAsync();
        await _watching;
    }

    public async ValueTask DisposeAsync()
    {
        await EndWatchAsync();
        await _process.DisposeAsync();
        _stop.Dispose();
    }

    private bool HasEnded => _gone || _process.HasExited;

    private static async Task<ExporterProcess> BeginAsync(Func<Task<ExporterProcess>> start)
    {
        try
        {
            return await start();
        }
        catch (Exception e) when (e is InvalidOperationException or OperationCanceledException or Win32Exception)
        {
            throw new ExporterFailureException($"failed to start: {e.Message}", e);
        }
    }

    private async Task<int> EndAsync()
    {
        try
        {
            return await _process.StopAsync();
        }
        catch (Exception e) when (e is InvalidOperationException or OperationCanceledException)
        {
            throw new ExporterFailureException($"did not exit after SIGTERM: {e.Message}", e);
        }
    }

    private void Problem(string what)
    {
        lock (_problems)
        {
            _problems.Add(what);
        }
    }

    private async Task WatchAsync()
    {
        using var ticks = new PeriodicTimer(Interval);
        try
        {
            while (await ticks.WaitForNextTickAsync(_stop.Token))
            {
                if (!_absent)
                {
                    await LookAsync();
                }
            }
        }
        catch (OperationCanceledException)
        {
            // The trial has ended.
        }
    }

    private async Task LookAsync()
    {
        var sent = _clock.Now;
        try
        {
            using var answer = await _process.GetAsync("/metrics");
            var text = await answer.Content.ReadAsStringAsync();
            var look = LookReader.Read(text, _clock, sent, _clock.Now);
            _first ??= new FirstScrape(text, sent);
            lock (_looks)
            {
                _looks.Add(look);
            }
        }
        catch (Exception e) when (e is HttpRequestException or OperationCanceledException or ObjectDisposedException && !_absent)
        {
            var ended = HasEnded ? "; the process exited" : "";
            Problem(FormattableString.Invariant($"{sent.TotalSeconds:0.0} s: scrape failed: {e.Message}{ended}"));
        }
        catch (Exception e) when (e is HttpRequestException or OperationCanceledException or ObjectDisposedException)
        {
            // The exporter was paused or restarted during the scrape.
        }
    }

    private sealed class Absence : IDisposable
    {
        private readonly WatchedExporter _exporter;
        private readonly TimeSpan _from;

        public Absence(WatchedExporter exporter)
        {
            (_exporter, _from) = (exporter, exporter._clock.Now);
            exporter._absent = true;
        }

        public void Dispose()
        {
            _exporter._absences.Add((_from, _exporter._clock.Now));
            _exporter._absent = false;
        }
    }
}

/// <summary>The first scrape of a process, and the time at which it was requested.</summary>
internal sealed record FirstScrape(string Text, TimeSpan At);
