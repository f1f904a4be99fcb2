using System.ComponentModel;
using EtcdProbeExporter.FaultInjection.GroundTruth;
using EtcdProbeExporter.Harness.Exporter;

namespace EtcdProbeExporter.FaultInjection.Exporters;

/// <summary>An exporter process that is scraped five times per second and can be restarted or paused.</summary>
internal sealed class ScrapedExporter : IAsyncDisposable
{
    private static readonly TimeSpan ScrapeInterval = TimeSpan.FromMilliseconds(200);

    /// <summary>The status is requested with one in this many scrapes, which is about once per evaluation.</summary>
    private const int ScrapesPerHeadline = 5;

    private readonly Func<Task<ExporterProcess>> _start;
    private readonly TrialClock _clock;
    private readonly CancellationTokenSource _stop = new();
    private readonly List<ScrapeSample> _scrapes = [];
    private readonly List<HeadlineSample> _headlines = [];
    private readonly List<string> _failures = [];
    private readonly List<(TimeSpan From, TimeSpan To)> _downtimes = [];
    private readonly List<string> _logs = [];
    private FirstScrape? _firstScrape;
    private volatile bool _isProcessDisposed;
    private Task _scrapeLoop = Task.CompletedTask;
    private ExporterProcess _process;
    private volatile bool _isDown;

    private ScrapedExporter(ExporterProcess process, Func<Task<ExporterProcess>> start, TrialClock clock)
    {
        (_process, _start, _clock) = (process, start, clock);
        StartedAt = clock.Now;
    }

    /// <summary>The time at which the first process became ready.</summary>
    public TimeSpan StartedAt { get; }

    /// <summary>The recorded scrapes and log output. Read this only after scraping has stopped.</summary>
    public ExporterRecording Recording =>
        new() { StartedAt = StartedAt, Scrapes = _scrapes, Headlines = _headlines, Downtimes = _downtimes, Log = Log };

    public ExporterProcess Process => _process;

    public ScrapeSample? LatestScrape
    {
        get
        {
            lock (_scrapes)
            {
                return _scrapes.Count == 0 ? null : _scrapes[^1];
            }
        }
    }

    /// <summary>Failures of the exporter itself, such as failed scrapes and an unexpected exit.</summary>
    public IReadOnlyList<string> Failures
    {
        get
        {
            lock (_failures)
            {
                return HasExited && !_isDown ? [.. _failures, "exited unexpectedly"] : [.. _failures];
            }
        }
    }

    /// <summary>The first scrape of the current process, or null if there is none yet. It is the baseline for checking counters.</summary>
    public FirstScrape? InitialScrape => _firstScrape;

    public string Log => string.Join('\n', _logs.Append(_process.Log));

    public static async Task<ScrapedExporter> StartAsync(Func<Task<ExporterProcess>> start, TrialClock clock)
    {
        var exporter = new ScrapedExporter(await StartProcessAsync(start), start, clock);
        exporter._scrapeLoop = exporter.RunScrapeLoopAsync();
        return exporter;
    }

    /// <summary>Sends SIGTERM and starts a new process with the same configuration.</summary>
    public async Task RestartAsync()
    {
        using var downtime = new DowntimeScope(this);
        var code = await StopProcessAsync();
        if (code != 0)
        {
            AddFailure(FormattableString.Invariant($"exit code {code} after SIGTERM"));
        }

        _logs.Add(_process.Log);
        _isProcessDisposed = true;
        await _process.DisposeAsync();
        _process = await StartProcessAsync(_start);
        (_isProcessDisposed, _firstScrape) = (false, null); // Scraping is suspended until the downtime scope ends.
    }

    /// <summary>Sends a GET request to the exporter and returns the response body.</summary>
    /// <exception cref="ExporterFailureException">The request failed or returned an error status.</exception>
    public async Task<string> GetStringAsync(string path)
    {
        try
        {
            using var response = await _process.GetAsync(path);
            response.EnsureSuccessStatusCode();
            return await response.Content.ReadAsStringAsync();
        }
        catch (Exception e) when (e is HttpRequestException or IOException or OperationCanceledException or ObjectDisposedException)
        {
            throw new ExporterFailureException($"GET {path} failed: {e.Message}{(HasExited ? "; the process exited" : "")}", e);
        }
    }

    /// <summary>Suspends the process with SIGSTOP for the given time.</summary>
    public async Task PauseAsync(TimeSpan duration)
    {
        using var downtime = new DowntimeScope(this);
        await _process.SignalAsync("STOP");
        await Task.Delay(duration);
        await _process.SignalAsync("CONT");
    }

    /// <summary>Stops scraping. The process keeps running until this object is disposed.</summary>
    public async Task StopScrapingAsync()
    {
        await _stop.CancelAsync();
        await _scrapeLoop;
    }

    public async ValueTask DisposeAsync()
    {
        await StopScrapingAsync();
        await _process.DisposeAsync();
        _stop.Dispose();
    }

    private bool HasExited => _isProcessDisposed || _process.HasExited;

    private static async Task<ExporterProcess> StartProcessAsync(Func<Task<ExporterProcess>> start)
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

    private async Task<int> StopProcessAsync()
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

    private void AddFailure(string message)
    {
        lock (_failures)
        {
            _failures.Add(message);
        }
    }

    private async Task RunScrapeLoopAsync()
    {
        using var ticks = new PeriodicTimer(ScrapeInterval);
        try
        {
            while (await ticks.WaitForNextTickAsync(_stop.Token))
            {
                if (!_isDown)
                {
                    await ScrapeAsync();
                }
            }
        }
        catch (OperationCanceledException)
        {
            // The trial has ended.
        }
    }

    private async Task ScrapeAsync()
    {
        var sentAt = _clock.Now;
        try
        {
            using var response = await _process.GetAsync("/metrics");
            var text = await response.Content.ReadAsStringAsync();
            var scrape = ScrapeSampleParser.Parse(text, _clock, sentAt, _clock.Now);
            _firstScrape ??= new FirstScrape(text, sentAt);
            lock (_scrapes)
            {
                _scrapes.Add(scrape);
            }

            if (_scrapes.Count % ScrapesPerHeadline == 0)
            {
                using var status = await _process.GetAsync("/api/v1/status");
                _headlines.Add(HeadlineSample.Parse(await status.Content.ReadAsStringAsync(), _clock.StartedAt));
            }
        }
        catch (Exception e) when (e is HttpRequestException or OperationCanceledException or ObjectDisposedException && !_isDown)
        {
            var suffix = HasExited ? "; the process exited" : "";
            AddFailure(FormattableString.Invariant($"{sentAt.TotalSeconds:0.0} s: scrape failed: {e.Message}{suffix}"));
        }
        catch (Exception e) when (e is HttpRequestException or OperationCanceledException or ObjectDisposedException)
        {
            // The exporter was paused or restarted during the scrape.
        }
    }

    private sealed class DowntimeScope : IDisposable
    {
        private readonly ScrapedExporter _exporter;
        private readonly TimeSpan _startedAt;

        public DowntimeScope(ScrapedExporter exporter)
        {
            (_exporter, _startedAt) = (exporter, exporter._clock.Now);
            exporter._isDown = true;
        }

        public void Dispose()
        {
            _exporter._downtimes.Add((_startedAt, _exporter._clock.Now));
            _exporter._isDown = false;
        }
    }
}

/// <summary>The first scrape of a process, and the time at which it was requested.</summary>
internal sealed record FirstScrape(string Text, TimeSpan SentAt);
