using EtcdProbeExporter.Harness.Processes;

namespace EtcdProbeExporter.Harness.Alerting;

/// <summary>
/// Records the conditions that an <see cref="AlertOracle"/> reports and, while a fault holds, what the status page, its JSON and
/// <c>check</c> say. The exporter must monitor a single cluster.
/// </summary>
internal sealed class AgreementRecorder : IAsyncDisposable
{
    private static readonly TimeSpan PollInterval = TimeSpan.FromSeconds(1);

    private readonly CancellationTokenSource _stop = new();
    private readonly Lock _lock = new();
    private readonly List<AlertSample> _samples = [];
    private readonly List<HealthClaim> _claims = [];
    private readonly HashSet<(int FaultNumber, string Alert)> _checkedAlerts = [];
    private readonly AlertOracle _oracle;
    private readonly HttpClient _exporter;
    private readonly Func<RunningProcess>? _startCheck;
    private readonly Func<TimeSpan> _now;
    private readonly Task _loops;
    private volatile bool _isFaultActive;
    private volatile FormatException? _error;
    private int _faultNumber;

    private AgreementRecorder(AlertOracle oracle, int exporterPort, Func<RunningProcess>? startCheck, Func<TimeSpan> now)
    {
        (_oracle, _startCheck, _now) = (oracle, startCheck, now);
        _exporter = new HttpClient { BaseAddress = new Uri($"http://127.0.0.1:{exporterPort}"), Timeout = TimeSpan.FromSeconds(5) };
        _exporter.DefaultRequestHeaders.Add("Accept", "text/html");
        _loops = Task.WhenAll(RepeatAsync(SampleAlertsAsync), RepeatAsync(ReadViewsAsync), RepeatAsync(RunCheckAsync));
    }

    /// <param name="exporterPort">The port of the running exporter.</param>
    /// <param name="startCheck">Starts <c>check</c> with the exporter's configuration, or is null to leave it out.</param>
    /// <param name="now">The clock for the recorded times.</param>
    public static async Task<AgreementRecorder> StartAsync(int exporterPort, Func<RunningProcess>? startCheck, Func<TimeSpan> now) =>
        new(await AlertOracle.StartAsync(exporterPort), exporterPort, startCheck, now);

    public void BeginFault()
    {
        Interlocked.Increment(ref _faultNumber);
        _isFaultActive = true;
    }

    public void EndFault() => _isFaultActive = false;

    /// <summary>Compares everything that has been recorded so far. Throws if the output of a view could not be interpreted.</summary>
    public IReadOnlyList<AlertComparison> Compare(TimeSpan detectionTime)
    {
        lock (_lock)
        {
            return _error is null ? new AgreementChecker(detectionTime).Compare(_samples, _claims) : throw _error;
        }
    }

    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync();
        await _loops;
        await _oracle.DisposeAsync();
        _exporter.Dispose();
        _stop.Dispose();
    }

    private async Task RepeatAsync(Func<Task> poll)
    {
        while (!_stop.IsCancellationRequested)
        {
            try
            {
                await Task.Delay(PollInterval, _stop.Token);
                await poll();
            }
            catch (Exception e) when (e is HttpRequestException or OperationCanceledException)
            {
                // The exporter is paused or restarting, or the recording has ended.
            }
            catch (FormatException e)
            {
                _error = e;
            }
        }
    }

    private async Task SampleAlertsAsync()
    {
        var sample = new AlertSample(_now(), await _oracle.GetActiveAlertsAsync());
        lock (_lock)
        {
            _samples.Add(sample);
        }
    }

    private async Task ReadViewsAsync()
    {
        await RecordAsync(async () => HealthClaim.FromPage(await _exporter.GetStringAsync("/", _stop.Token)));
        await RecordAsync(async () => HealthClaim.FromJson(await _exporter.GetStringAsync("/api/v1/status", _stop.Token)));
    }

    // Each run adds load, so check runs once for each alert of a fault. An operator does not get a second result either.
    private async Task RunCheckAsync()
    {
        List<(int, string)> alerts;
        lock (_lock)
        {
            alerts = [.. _samples.TakeLast(1).SelectMany(sample => sample.Alerts)
                .Where(alert => AgreementChecker.CanShow(HealthView.Check, alert)).Select(alert => (_faultNumber, alert))];
        }

        if (_startCheck is not null && !_checkedAlerts.IsSupersetOf(alerts) && await RecordAsync(ReadCheckAsync) is not null)
        {
            _checkedAlerts.UnionWith(alerts);
        }
    }

    private async Task<HealthClaim> ReadCheckAsync()
    {
        await using var check = _startCheck!();
        await check.WaitForExitAsync(_stop.Token);
        return HealthClaim.FromCheck(check.ExitCode, check.Output + check.Errors);
    }

    /// <summary>Records a claim and returns it, or returns null unless the same fault held throughout.</summary>
    private async Task<HealthClaim?> RecordAsync(Func<Task<HealthClaim>> read)
    {
        var (from, faultNumber) = (_now(), Volatile.Read(ref _faultNumber));
        if (!_isFaultActive)
        {
            return null;
        }

        var claim = await read() with { From = from, To = _now() };
        if (!_isFaultActive || faultNumber != Volatile.Read(ref _faultNumber))
        {
            return null;
        }

        lock (_lock)
        {
            _claims.Add(claim);
        }

        return claim;
    }
}
