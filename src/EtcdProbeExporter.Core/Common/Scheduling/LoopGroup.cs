namespace EtcdProbeExporter.Common.Scheduling;

/// <summary>
/// Runs background loops that share a lifetime. Loops can be added and stopped while the group is running. If a loop throws, the exception
/// is reported and the loop is restarted after a delay. Other loops are not affected.
/// </summary>
internal sealed class LoopGroup(TimeProvider time)
{
    /// <summary>The delay before a failed loop restarts. It prevents a loop that fails immediately from spinning.</summary>
    private static readonly TimeSpan RestartDelay = TimeSpan.FromSeconds(1);

    private readonly Lock _lock = new();
    private readonly List<Loop> _loops = [];
    private bool _isRunning;

    /// <summary>
    /// Adds a loop, which starts with the group, or immediately if the group is running. The loop may return at any time.
    /// </summary>
    public Loop Add(ErrorBoundary boundary, Func<CancellationToken, Task> body) => Add(new Loop(boundary, body, restartsOnFailure: true));

    /// <summary>Adds a recurring operation. Each run returns the delay until the next run.</summary>
    /// <param name="initialDelay">The delay before the first run. Use it to stagger operations that have the same interval.</param>
    public Loop AddRecurring(ErrorBoundary boundary, Func<CancellationToken, Task<TimeSpan>> body, TimeSpan initialDelay = default) =>
        Add(boundary, async cancellationToken =>
        {
            for (var delay = initialDelay; ; delay = await body(cancellationToken))
            {
                await Task.Delay(delay, time, cancellationToken);
            }
        });

    /// <summary>Adds an operation that runs once and is not restarted if it throws.</summary>
    public Loop AddOnce(ErrorBoundary boundary, Func<CancellationToken, Task> body) =>
        Add(new Loop(boundary, body, restartsOnFailure: false));

    private Loop Add(Loop loop)
    {
        lock (_lock)
        {
            _loops.Add(loop);
            if (_isRunning)
            {
                loop.Task = RunAsync(loop);
            }
        }

        return loop;
    }

    /// <summary>Runs until canceled, and then waits for all loops to stop.</summary>
    public async Task RunAsync(CancellationToken cancellationToken)
    {
        lock (_lock)
        {
            _isRunning = true;
            foreach (var loop in _loops.ToList())
            {
                loop.Task = RunAsync(loop);
            }
        }

        // ForceYielding returns control to the canceling thread, which may have other groups to stop.
        await Task.Delay(Timeout.InfiniteTimeSpan, time, cancellationToken)
            .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing | ConfigureAwaitOptions.ForceYielding);
        List<Loop> remaining;
        lock (_lock)
        {
            _isRunning = false;
            remaining = [.. _loops];
        }

        await Task.WhenAll(remaining.Select(l => l.StopAsync()));
        cancellationToken.ThrowIfCancellationRequested();
    }

    private async Task RunAsync(Loop loop)
    {
        var stoppingToken = loop.StoppingToken;
        await Task.Yield(); // The body must not run under the caller's lock.
        try
        {
            while (!await TryRunAsync(loop, stoppingToken) && loop.RestartsOnFailure)
            {
                await Task.Delay(RestartDelay, time, stoppingToken);
            }
        }
        catch (OperationCanceledException) when (stoppingToken.IsCancellationRequested)
        {
            // The group or this loop was stopped.
        }
        finally
        {
            lock (_lock)
            {
                _loops.Remove(loop);
            }

            loop.Dispose();
        }
    }

    private static async Task<bool> TryRunAsync(Loop loop, CancellationToken cancellationToken)
    {
        try
        {
            await loop.Body(cancellationToken);
            return true;
        }
        catch (Exception e) when (e is not OperationCanceledException || !cancellationToken.IsCancellationRequested)
        {
            loop.Boundary.Report(e);
            return false;
        }
    }

    /// <summary>One loop of a group. The group disposes it when it ends.</summary>
    internal sealed class Loop(ErrorBoundary boundary, Func<CancellationToken, Task> body, bool restartsOnFailure) : IDisposable
    {
        private readonly Lock _lock = new();
        private readonly CancellationTokenSource _stop = new();
        private bool _isDisposed;

        internal ErrorBoundary Boundary { get; } = boundary;

        internal Func<CancellationToken, Task> Body { get; } = body;

        internal bool RestartsOnFailure { get; } = restartsOnFailure;

        internal CancellationToken StoppingToken => _stop.Token;

        internal Task Task { get; set; } = Task.CompletedTask;

        /// <summary>Stops only this loop and waits for it to end.</summary>
        public Task StopAsync()
        {
            lock (_lock)
            {
                if (!_isDisposed)
                {
                    _stop.Cancel();
                }
            }

            return Task;
        }

        public void Dispose()
        {
            lock (_lock)
            {
                _isDisposed = true;
                _stop.Dispose();
            }
        }
    }
}
