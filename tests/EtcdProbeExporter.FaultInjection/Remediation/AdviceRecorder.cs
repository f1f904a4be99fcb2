using System.Collections.Concurrent;
using System.Text.Json;
using EtcdProbeExporter.FaultInjection.Exporters;
using EtcdProbeExporter.FaultInjection.Faults;

namespace EtcdProbeExporter.FaultInjection.Remediation;

/// <summary>
/// Records every disruptive step that any exporter of a trial shows. It polls independently of the operator, which sees nothing while it
/// carries out a step.
/// </summary>
internal sealed class AdviceRecorder : IAsyncDisposable
{
    /// <summary>This gives at least five polls per second, even if a tick is missed now and then.</summary>
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(180);

    private readonly FaultContext _context;
    private readonly ConcurrentQueue<(TimeSpan At, ReportedStep Step)> _steps = [];
    private readonly CancellationTokenSource _stop = new();
    private readonly Task _loops;
    private int _pollCount;

    public AdviceRecorder(FaultContext context)
    {
        _context = context;
        _loops = Task.WhenAll(PollAsync(() => context.Exporter), PollAsync(() => context.SecondExporter));
    }

    public int PollCount => _pollCount;

    /// <summary>Stops polling and scraping. Returns the disruptive steps, each with the time at which it was requested.</summary>
    public async Task<IReadOnlyList<(TimeSpan At, ReportedStep Step)>> StopAsync()
    {
        await _stop.CancelAsync();
        await _loops;
        List<(TimeSpan At, ReportedStep Step)> steps = [.. _steps];
        foreach (var exporter in new[] { _context.Exporter, _context.SecondExporter }.OfType<ScrapedExporter>())
        {
            // Alerts and the status page also show the step of each endpoint, even if another step is first.
            await exporter.StopScrapingAsync();
            steps.AddRange(exporter.Recording.Scrapes
                .SelectMany(scrape => scrape.EndpointSteps.Select(s => (scrape.SentAt, Step: ReportedStep.FromText(s.Endpoint, s.Text))))
                .Where(s => s.Step.IsDisruptive));
        }

        return steps;
    }

    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync();
        await _loops;
        _stop.Dispose();
    }

    private async Task PollAsync(Func<ScrapedExporter?> getExporter)
    {
        using var ticks = new PeriodicTimer(PollInterval);
        while (await ticks.WaitForNextTickAsync(CancellationToken.None) && !_stop.IsCancellationRequested)
        {
            if (getExporter() is { } exporter)
            {
                await RecordAsync(exporter);
            }
        }
    }

    private async Task RecordAsync(ScrapedExporter exporter)
    {
        var sentAt = _context.Clock.Now;
        try
        {
            if (ReportedAdvice.Parse(await exporter.GetStringAsync("/api/v1/status")).Step is { IsDisruptive: true } step)
            {
                _steps.Enqueue((sentAt, step));
            }

            Interlocked.Increment(ref _pollCount);
        }
        catch (Exception e) when (e is ExporterFailureException or JsonException or InvalidOperationException)
        {
            // A paused or restarting exporter shows no step. The scrapes detect a crash, and the operator detects an invalid response.
            _context.FaultLog.Write("advice poll failed: " + e.Message);
        }
    }
}
